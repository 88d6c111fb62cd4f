/* links: wf_http */
/* The server on a real socket.  Client and server take turns in one thread.
 */
#include "check_main.h"
#include "http_asset.h"
#include "http_guard.h"
#include "http_text.h"
#include "wf_http.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum { PLACES = 16 };

static struct wf_http *http;
static uint64_t waiting; /* ticket of the request that is answered later */
static unsigned handled;
static char seen_path[128], seen_query[128], seen_all[512]; /* the last one's; the paths of all */
static bool seen_local;
static wf_time now;
static bool head_first; /* the first answer has a length and no body */

static const uint8_t style[] = "body {}";
static const struct wf_asset assets[] = {{"style.css", {.data = style, .length = sizeof style - 1}},
                                         {NULL, {NULL, 0}}};

static void on_request(void *context, const struct wf_http_request *request)
{
    (void)context;
    handled++;
    seen_local = request->local;
    (void)snprintf(seen_path, sizeof seen_path, "%s", request->path);
    (void)snprintf(seen_query, sizeof seen_query, "%s", request->query);
    size_t said = strlen(seen_all);
    (void)snprintf(seen_all + said, sizeof seen_all - said, "%s ", request->path);
    if (strcmp(request->path, "/later") == 0) {
        waiting = request->ticket;
        return;
    }
    if (strcmp(request->path, "/style.css") == 0) {
        http_asset_answer(http, request, assets, "style.css", "text/css");
        return;
    }
    struct wf_http_response response = {.status = 200, .type = "text/plain", .body = request->body};
    response.fields[0] = (struct wf_http_field){"X-Seen", "yes"};
    wf_http_answer(http, request->ticket, &response);
}

/* "/portal" has a share of its own; "/closed" is for nobody. */
static void on_head(void *context, const struct wf_http_request *request,
                    struct wf_http_slot *place)
{
    struct wf_http_response response = {.status = 401, .type = "text/plain"};
    (void)context;
    place->share = strcmp(request->path, "/portal") == 0;
    if (strcmp(request->path, "/closed") == 0)
        wf_http_answer(http, request->ticket, &response);
}

static void setup(void)
{
    struct wf_error error = {0};
    const struct wf_http_front front = {.address = "127.0.0.1",
                                        .trusted_proxies = "127.0.0.9",
                                        .handler = on_request,
                                        .admit = on_head,
                                        .slots = {PLACES, PLACES}};
    ck_assert_msg(wf_http_open(&http, &front, &error) == 0, "%s", error.text);
    waiting = handled = 0;
    seen_all[0] = '\0';
    now = 1000;
}

static void teardown(void)
{
    wf_http_close(&http);
}

/* From 127.0.0.`last`: each is a client of its own. */
static int dial_from(unsigned last)
{
    struct sockaddr_in own = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(0x7f000000 + last)};
    struct sockaddr_in address = {.sin_family = AF_INET,
                                  .sin_port = htons(wf_http_port(http)),
                                  .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    int fd = socket(AF_INET, SOCK_STREAM, 0);
    ck_assert_int_eq(bind(fd, (struct sockaddr *)&own, sizeof own), 0);
    ck_assert_int_eq(connect(fd, (struct sockaddr *)&address, sizeof address), 0);
    ck_assert_int_eq(fcntl(fd, F_SETFL, O_NONBLOCK), 0);
    return fd;
}

static int dial(void)
{
    return dial_from(1);
}

static void say(int fd, const char *text)
{
    ck_assert_int_eq(send(fd, text, strlen(text), MSG_NOSIGNAL), (ssize_t)strlen(text));
}

/* Turns the server until the client's connection ends, or is idle for 100 ms; what came. */
static char *hear(int fd, bool *ended)
{
    static char text[8192];
    size_t length = 0;
    *ended = false;
    while (!*ended) {
        struct pollfd fds[2] = {{.fd = fd, .events = POLLIN},
                                {.fd = wf_http_fd(http), .events = POLLIN}};
        if (poll(fds, 2, 100) == 0)
            break;
        (void)wf_http_turn(http, now);
        ssize_t got = recv(fd, text + length, sizeof text - 1 - length, 0);
        *ended = got == 0;
        length += got > 0 ? (size_t)got : 0;
    }
    text[length] = '\0';
    return text;
}

/* All that comes for these bytes, when nothing follows them. */
static char *exchange(const char *request)
{
    bool ended;
    int fd = dial();
    say(fd, request);
    ck_assert_int_eq(shutdown(fd, SHUT_WR), 0);
    char *answer = hear(fd, &ended);
    ck_assert_msg(ended, "the connection stays open after: %s", answer);
    (void)close(fd);
    return answer;
}

START_TEST(a_request_is_answered)
{
    char *answer =
        exchange("POST /a%20b?c=%20 HTTP/1.1\r\nHost: x\r\nContent-Length: 3\r\n\r\nabc");
    ck_assert_int_eq(strncmp(answer, "HTTP/1.1 200 ", 13), 0);
    ck_assert_ptr_nonnull(strstr(answer, "\r\n\r\nabc"));
    ck_assert_ptr_nonnull(strstr(answer, "X-Seen: yes\r\n"));
    ck_assert_str_eq(seen_path, "/a b");
    ck_assert_str_eq(seen_query, "c=%20");
}
END_TEST

START_TEST(a_file_of_the_program_comes_with_its_tag_and_not_twice)
{
    char etag[HTTP_ETAG_SIZE], field[64], request[160];
    http_etag(assets[0].bytes, etag);
    (void)snprintf(field, sizeof field, "\r\nETag: %s\r\n", etag);
    char *answer = exchange("GET /style.css HTTP/1.1\r\nHost: x\r\n\r\n");
    ck_assert_int_eq(strncmp(answer, "HTTP/1.1 200 ", 13), 0);
    ck_assert_ptr_nonnull(strstr(answer, field));
    ck_assert_ptr_nonnull(strstr(answer, "\r\nContent-Type: text/css\r\n"));
    ck_assert_ptr_nonnull(strstr(answer, "\r\n\r\nbody {}"));
    (void)snprintf(request, sizeof request,
                   "GET /style.css HTTP/1.1\r\nHost: x\r\nIf-None-Match: %s\r\n\r\n", etag);
    answer = exchange(request);
    ck_assert_int_eq(strncmp(answer, "HTTP/1.1 304 ", 13), 0);
    ck_assert_ptr_nonnull(strstr(answer, field));
    ck_assert_ptr_null(strstr(answer, "body {}"));
}
END_TEST

START_LOOP_TEST(every_answer_carries_the_usual_fields, 0, 4)
{
    static const char *const requests[] = {
        "GET / HTTP/1.1\r\nHost: x\r\n\r\n", "DELETE / HTTP/1.1\r\nHost: x\r\n\r\n",
        "GET /../etc HTTP/1.1\r\nHost: x\r\n\r\n",
        "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 99999999\r\n\r\n"};
    char *answer = exchange(requests[_i]);
    static const char *const fields[] = {
        "Content-Security-Policy: default-src 'self'; frame-ancestors 'none'",
        "X-Content-Type-Options: nosniff\r\n", "Referrer-Policy: no-referrer\r\n",
        "Cache-Control: no-store\r\n", "Cross-Origin-Opener-Policy: same-origin"};
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++)
        ck_assert_msg(strstr(answer, fields[i]) != NULL, "no %s in %s", fields[i], answer);
}
END_TEST

/* What comes in one connection, and what is served and answered of it, however the bytes are cut on their way. */
#define GET(path) "GET " path " HTTP/1.1\r\nHost: x\r\n\r\n"
#define POST(fields) "POST /p HTTP/1.1\r\nHost: x\r\n" fields "\r\n"
static const struct {
    const char *bytes, *served, *statuses;
} streams[] = {
    {GET("/1") GET("/2") GET("/3"), "/1 /2 /3 ", "200 200 200 "},
    {POST("Content-Length: 3\r\n") "abc" GET("/2"), "/p /2 ", "200 200 "},
    {POST("Content-Length: 0\r\n") GET("/2"), "/p /2 ", "200 200 "},
    {POST("Transfer-Encoding: chunked\r\n") "3\r\nabc\r\n00A;x="
                                            "\"y\"\r\n0123456789\r\n0\r\n\r\n" GET("/2"),
     "/p /2 ", "200 200 "},
    {POST("Transfer-Encoding: chunked\r\n") "0\r\nX-Sum: 1\r\n\r\n" GET("/2"), "/p /2 ",
     "200 200 "},
    {"HEAD /1 HTTP/1.1\r\nHost: x\r\n\r\n" GET("/2"), "/1 /2 ", "200 200 "},
    /* a bad second request ends it, and nothing behind it is read */
    {GET("/1") "GET /../2 HTTP/1.1\r\nHost: x\r\n\r\n" GET("/3"), "/1 ", "200 400 "},
    {GET("/1") "\r\n" GET("/2"), "/1 ", "200 400 "},
    {GET("/1") POST("Content-Length: 1\r\nContent-Length: 2\r\n") "ab" GET("/3"), "/1 ",
     "200 400 "},
    {GET("/1") POST("Content-Length: 4\r\nTransfer-Encoding: chunked\r\n") "0\r\n\r\n" GET("/3"),
     "/1 ", "200 400 "},
    {GET("/1") "GET /2 HTTP/1.1\nHost: x\n\n" GET("/3"), "/1 ", "200 400 "},
    /* bodies that are longer than they say are another request, and a bad one */
    {POST("Content-Length: 2\r\n") "abc" GET("/2"), "/p ", "200 405 "},
    {POST("Content-Length: 2\r\n") "ab\r\n" GET("/2"), "/p ", "200 400 "},
    /* chunks that two readers might read in two ways */
    {POST("Transfer-Encoding: chunked\r\n") "3\nabc\r\n0\r\n\r\n" GET("/2"), "", "400 "},
    {POST("Transfer-Encoding: chunked\r\n") "3;\nabc\r\n0\r\n\r\n" GET("/2"), "", "400 "},
    {POST("Transfer-Encoding: chunked\r\n") "3\r\nabcd\r\n0\r\n\r\n" GET("/2"), "", "400 "},
    {POST("Transfer-Encoding: chunked\r\n") "3\r\nabc\n0\r\n\r\n" GET("/2"), "", "400 "},
    {POST("Transfer-Encoding: chunked\r\n") "0x3\r\nabc\r\n0\r\n\r\n" GET("/2"), "", "400 "},
    {POST("Transfer-Encoding: chunked\r\n") "-3\r\nabc\r\n0\r\n\r\n" GET("/2"), "", "400 "},
    {POST("Transfer-Encoding: chunked\r\n") "\r\n0\r\n\r\n" GET("/2"), "", "400 "},
    {POST("Transfer-Encoding: chunked\r\n") "100000003\r\nabc\r\n0\r\n\r\n" GET("/2"), "", "400 "},
    {POST("Transfer-Encoding: chunked\r\n") "0\r\n" GET("/2"), "", "400 "}, /* no trailer */
    {POST("Transfer-Encoding: chunked\r\n") "0\r\nX: a\nb\r\n\r\n" GET("/2"), "", "400 "},
    /* whoever says that it was the last one is believed */
    {"GET /1 HTTP/1.1\r\nHost: x\r\nConnection: x, Close\r\n\r\n" GET("/2"), "/1 ", "200 "},
    {"GET /1 HTTP/1.0\r\n\r\n" GET("/2"), "/1 ", "200 "},
    {"GET /1 HTTP/1.0\r\nConnection: keep-alive\r\n\r\n" GET("/2"), "/1 ", "200 "},
    /* not admitted: with a body nothing behind it is read */
    {GET("/closed") GET("/2"), "/2 ", "401 200 "},
    {"POST /closed HTTP/1.1\r\nHost: x\r\nContent-Length: 9\r\n\r\n" GET("/2"), "", "401 "},
};

/* The statuses of all answers, each read by its own length: nothing may stand between two. */
static void check_answers(const char *text, const char *statuses)
{
    char found[64] = "";
    while (*text) {
        const char *body = strstr(text, "\r\n\r\n"), *length = strstr(text, "Content-Length: ");
        ck_assert_msg(strncmp(text, "HTTP/1.1 ", 9) == 0 && body && length < body, "%s", text);
        size_t used = strlen(found);
        (void)snprintf(found + used, sizeof found - used, "%.3s ", text + 9);
        text = body + 4 + (head_first ? 0 : atoi(length + 16));
        head_first = false;
    }
    ck_assert_str_eq(found, statuses);
}

START_LOOP_TEST(each_request_of_a_connection_is_judged, 0, sizeof streams / sizeof streams[0])
{
    const char *bytes = streams[_i].bytes;
    for (size_t cut = 0; cut < strlen(bytes); cut++) {
        bool ended;
        int fd = dial();
        seen_all[0] = '\0';
        head_first = strncmp(bytes, "HEAD", 4) == 0;
        if (cut)
            ck_assert_int_eq(send(fd, bytes, cut, MSG_NOSIGNAL), (ssize_t)cut);
        for (unsigned i = 0; i < 3; i++)
            (void)wf_http_turn(http, now);
        (void)send(fd, bytes + cut, strlen(bytes) - cut, MSG_NOSIGNAL);
        (void)shutdown(fd, SHUT_WR);
        char *answer = hear(fd, &ended);
        ck_assert_msg(ended, "stays open, cut at %zu: %s", cut, answer);
        check_answers(answer, streams[_i].statuses);
        ck_assert_str_eq(seen_all, streams[_i].served);
        (void)close(fd);
    }
}
END_TEST

START_TEST(a_connection_serves_one_request_after_the_other)
{
    bool ended;
    int fd = dial();
    for (unsigned i = 1; i <= 3; i++) {
        say(fd, GET("/again"));
        char *answer = hear(fd, &ended);
        ck_assert(!ended && !strstr(answer, "Connection: close"));
        ck_assert_uint_eq(handled, i);
        now += WF_MINUTE; /* idle connections are kept */
        (void)wf_http_turn(http, now);
    }
    now += 16 * WF_SECOND;
    (void)wf_http_turn(http, now);
    (void)hear(fd, &ended);
    ck_assert(ended);
    (void)close(fd);
}
END_TEST

START_TEST(pipelined_requests_are_answered_in_order)
{
    bool ended;
    int fd = dial();
    say(fd, GET("/later") GET("/2"));
    ck_assert_str_eq(hear(fd, &ended), "");
    ck_assert_str_eq(seen_all, "/later ");
    struct wf_http_response response = {.status = 202, .type = "text/plain"};
    wf_http_answer(http, waiting, &response);
    char *answer = hear(fd, &ended);
    ck_assert_int_eq(strncmp(answer, "HTTP/1.1 202 ", 13), 0);
    ck_assert_ptr_nonnull(strstr(answer, "\r\n\r\nHTTP/1.1 200 "));
    ck_assert_str_eq(seen_all, "/later /2 ");
    (void)close(fd);
}
END_TEST

START_TEST(whoever_expects_it_is_told_to_go_on)
{
    bool ended;
    int fd = dial();
    say(fd, POST("Content-Length: 3\r\nExpect: 100-continue\r\n"));
    ck_assert_str_eq(hear(fd, &ended), "HTTP/1.1 100 Continue\r\n\r\n");
    say(fd, "abc");
    ck_assert_int_eq(strncmp(hear(fd, &ended), "HTTP/1.1 200 ", 13), 0);
    (void)close(fd);
}
END_TEST

START_TEST(what_the_guard_refuses_reaches_no_handler)
{
    char *answer = exchange("GET /../etc HTTP/1.1\r\nHost: x\r\n\r\n");
    ck_assert_int_eq(strncmp(answer, "HTTP/1.1 400 Bad Request\r\n", 26), 0);
    ck_assert_ptr_nonnull(strstr(answer, "application/problem+json"));
    ck_assert_uint_eq(handled, 0);
    ck_assert_uint_eq(wf_http_counts(http).refused, 1);
    answer = exchange("DELETE / HTTP/1.1\r\nHost: x\r\n\r\n");
    ck_assert_ptr_nonnull(strstr(answer, "Allow: GET, HEAD, POST\r\n"));
}
END_TEST

START_TEST(a_block_in_pieces_is_put_together)
{
    bool ended;
    int fd = dial();
    say(fd, "GET /pieces HT");
    (void)hear(fd, &ended);
    ck_assert(!ended);
    say(fd, "TP/1.1\r\nHost: x\r\n\r\n");
    char *answer = hear(fd, &ended);
    ck_assert_int_eq(strncmp(answer, "HTTP/1.1 200 ", 13), 0);
    (void)close(fd);
}
END_TEST

START_TEST(a_half_request_is_dropped_in_time)
{
    bool ended;
    int fd = dial();
    say(fd, "GET /slow HT");
    (void)hear(fd, &ended);
    ck_assert(!ended);
    now += 11 * WF_SECOND;
    (void)wf_http_turn(http, now);
    (void)hear(fd, &ended);
    ck_assert(ended);
    (void)close(fd);
}
END_TEST

START_TEST(an_answer_may_come_later)
{
    bool ended;
    int fd = dial();
    say(fd, "GET /later HTTP/1.1\r\nHost: x\r\n\r\n");
    ck_assert_str_eq(hear(fd, &ended), "");
    ck_assert_uint_ne(waiting, 0);
    struct wf_http_response response = {.status = 202, .type = "text/plain"};
    wf_http_answer(http, waiting, &response);
    char *answer = hear(fd, &ended);
    ck_assert_int_eq(strncmp(answer, "HTTP/1.1 202 ", 13), 0);
    (void)close(fd);
    wf_http_answer(http, waiting, &response); /* gone: no error */
}
END_TEST

START_TEST(a_client_that_leaves_is_no_error)
{
    bool ended;
    int fd = dial();
    say(fd, "GET /later HTTP/1.1\r\nHost: x\r\n\r\n");
    (void)hear(fd, &ended);
    (void)close(fd);
    struct wf_http_response response = {.status = 200};
    wf_http_answer(http, waiting, &response);
    (void)wf_http_turn(http, now);
    ck_assert_uint_eq(wf_http_counts(http).connections, 0);
}
END_TEST

START_LOOP_TEST(a_request_is_awaited_until_its_client_hangs_up, 0, 2)
{
    bool ended;
    int fd = dial();
    say(fd, "GET /later HTTP/1.1\r\nHost: x\r\n\r\n");
    (void)hear(fd, &ended);
    if (_i == 1) /* more input is no hang-up, and must not hide one */
        say(fd, "GET /next");
    (void)hear(fd, &ended);
    ck_assert(wf_http_is_awaited(http, waiting));
    ck_assert_int_eq(shutdown(fd, SHUT_WR), 0);
    (void)hear(fd, &ended);
    ck_assert(!wf_http_is_awaited(http, waiting));
    wf_http_answer(http, waiting, &(struct wf_http_response){.status = 202});
    ck_assert_int_eq(strncmp(hear(fd, &ended), "HTTP/1.1 202 ", 13), 0);
    (void)close(fd);
}
END_TEST

START_TEST(a_chunked_body_is_bounded)
{
    bool ended;
    int fd = dial();
    char *chunk = malloc(HTTP_BODY_MAX + 64);
    ck_assert_ptr_nonnull(chunk);
    int head = sprintf(chunk, "%x\r\n", HTTP_BODY_MAX + 1);
    memset(chunk + head, 'x', HTTP_BODY_MAX + 1);
    strcpy(chunk + head + HTTP_BODY_MAX + 1, "\r\n0\r\n\r\n");
    say(fd, "POST / HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n");
    size_t sent = 0, all = strlen(chunk);
    while (sent < all) {
        ssize_t took = send(fd, chunk + sent, all - sent, MSG_NOSIGNAL);
        sent += took > 0 ? (size_t)took : 0;
        (void)wf_http_turn(http, now);
    }
    char *answer = hear(fd, &ended);
    ck_assert_msg(strncmp(answer, "HTTP/1.1 413 ", 13) == 0, "%s", answer);
    ck_assert_uint_eq(handled, 0);
    (void)close(fd);
    free(chunk);
}
END_TEST

START_TEST(half_open_clients_keep_nobody_out)
{
    enum { IDLE = 600 };
    int fds[IDLE];
    for (int i = 0; i < IDLE; i++) {
        fds[i] = dial();
        say(fds[i], "GET / HT");
        (void)wf_http_turn(http, now);
    }
    char *answer = exchange("GET / HTTP/1.1\r\nHost: x\r\n\r\n");
    ck_assert_int_eq(strncmp(answer, "HTTP/1.1 200 ", 13), 0);
    for (int i = 0; i < IDLE; i++)
        (void)close(fds[i]);
}
END_TEST

/* Begins to post to `path` and goes on later. */
static int begin_to_post(unsigned from, const char *path)
{
    char head[160];
    int fd = dial_from(from);
    (void)snprintf(head, sizeof head, "POST %s HTTP/1.1\r\nHost: x\r\nContent-Length: 3\r\n\r\na",
                   path);
    say(fd, head);
    now++;
    (void)wf_http_turn(http, now);
    return fd;
}

static bool is_served(int fd)
{
    bool ended;
    (void)send(fd, "bc", 2, MSG_NOSIGNAL);
    bool served = strncmp(hear(fd, &ended), "HTTP/1.1 200 ", 13) == 0;
    (void)close(fd);
    return served;
}

/* Slow senders of one address, many more than there are places: each loses to another of its own. */
START_TEST(slow_senders_of_one_address_push_out_nobody_else)
{
    int slow[3 * PLACES], other, portal;
    other = begin_to_post(3, "/form");
    portal = begin_to_post(4, "/portal");
    for (unsigned i = 0; i < 3 * PLACES; i++)
        slow[i] = begin_to_post(2, "/form");
    int newcomer = begin_to_post(5, "/form");
    ck_assert(is_served(other));
    ck_assert(is_served(portal));
    ck_assert(is_served(newcomer));
    ck_assert(is_served(slow[3 * PLACES - 1]));
    ck_assert(!is_served(slow[0]));
    for (unsigned i = 1; i < 3 * PLACES - 1; i++)
        (void)close(slow[i]);
}
END_TEST

/* As many addresses as there are places, and more: a newcomer still gets in, and the other share is untouched. */
START_TEST(slow_senders_of_many_addresses_fill_one_share_only)
{
    int slow[2 * PLACES], portal = begin_to_post(3, "/portal");
    for (unsigned i = 0; i < 2 * PLACES; i++)
        slow[i] = begin_to_post(10 + i, "/form");
    ck_assert(is_served(begin_to_post(4, "/form")));
    ck_assert(is_served(portal));
    for (unsigned i = 0; i < 2 * PLACES; i++)
        (void)close(slow[i]);
}
END_TEST

/* What waits for us and not for its client goes for nobody: then the answer is 503, and the next try succeeds. */
START_TEST(a_share_that_waits_for_us_says_so)
{
    bool ended;
    int fds[PLACES];
    for (unsigned i = 0; i < PLACES; i++) {
        fds[i] = dial_from(2);
        say(fds[i], GET("/later"));
        (void)wf_http_turn(http, now);
    }
    char *answer = exchange(GET("/"));
    ck_assert_int_eq(strncmp(answer, "HTTP/1.1 503 ", 13), 0);
    ck_assert_ptr_nonnull(strstr(answer, "Retry-After: 1\r\n"));
    struct wf_http_response response = {.status = 200};
    wf_http_answer(http, waiting, &response);
    (void)hear(fds[PLACES - 1], &ended);
    ck_assert_int_eq(strncmp(exchange(GET("/")), "HTTP/1.1 200 ", 13), 0);
    for (unsigned i = 0; i < PLACES; i++)
        (void)close(fds[i]);
}
END_TEST

/* The proxy's connections are its clients': one of them fills the share, and another is served. */
START_TEST(a_trusted_proxy_says_for_whom_it_asks)
{
    char head[200];
    int slow[2 * PLACES], fd = -1;
    for (unsigned i = 0; i <= 2 * PLACES; i++) {
        fd = dial_from(9);
        (void)snprintf(
            head, sizeof head,
            "POST /form HTTP/1.1\r\nHost: x\r\nX-Forwarded-For: 192.0.2.7, 192.0.2.%u\r\n"
            "Content-Length: 3\r\n\r\na",
            i ? 1 : 2);
        say(fd, head);
        now++;
        (void)wf_http_turn(http, now);
        if (i)
            slow[i - 1] = fd;
        else
            waiting = (uint64_t)fd;
    }
    ck_assert(is_served((int)waiting));
    ck_assert(!is_served(slow[0]));
    for (unsigned i = 1; i < 2 * PLACES; i++)
        (void)close(slow[i]);
}
END_TEST

static const struct {
    const char *headers;
    bool local;
} peers[] = {{"Host: localhost:8080", true},
             {"Host: 127.0.0.1:8080", true},
             {"Host: [::1]", true},
             {"Host: 127.0.0.1.evil.example", false},
             {"Host: evil.example", false}, /* whose name was given our address */
             {"Host: localhost\r\nX-Forwarded-For: 192.0.2.1", false},
             {"Host: localhost\r\nForwarded: for=192.0.2.1", false},
             {"Host: localhost\r\nX-Real-IP: 192.0.2.1", false}};

START_LOOP_TEST(local_is_who_calls_this_machine_by_its_name, 0, sizeof peers / sizeof peers[0])
{
    char request[200];
    (void)snprintf(request, sizeof request, "GET / HTTP/1.1\r\n%s\r\n\r\n", peers[_i].headers);
    (void)exchange(request);
    ck_assert_uint_eq(handled, 1);
    ck_assert_msg(seen_local == peers[_i].local, "%s", peers[_i].headers);
}
END_TEST

TEST_MAIN("server", .before_each = setup, .after_each = teardown);
