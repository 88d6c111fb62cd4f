/* The HTTP/1.1 server of the programs that serve pages or the API.  It has no threads: the worker's loop calls
 * wf_http_turn, which serves the sockets that epoll reports.  A connection reads a header block (HEAD), which
 * http_guard.c must pass, and then the BODY.  It is then HANDLED: the program gets the request with a ticket, and
 * answers through wf_http_answer, at once or in a later turn.
 *
 * Every connection has a slot in a "share", a quota that the program chooses for each request, or in the "lobby" while
 * it has no request.  A full share may evict a connection to make room (http_slots.h). */
#include "wf_http.h"

#include "http_address.h"
#include "http_chunks.h"
#include "http_coding.h"
#include "http_head.h"
#include "http_listen.h"
#include "http_slots.h"
#include "http_text.h"
#include "wf_format_text.h"

#include <errno.h>
#include <malloc.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include "http_texts.def"

enum {
    LOBBY = WF_HTTP_SHARES_MAX, /* connections without a complete header block */
    LOBBY_SLOTS = 512,
    HEAD_MS =
        10 * 1000, /* from the first byte, or from connecting, to the end of the header block */
    IDLE_MS = 75 * 1000,    /* between two requests; proxies give up after 60 s */
    SILENCE_MS = 20 * 1000, /* while reading a body or writing a response */
    BODY_MS = 30 * 1000,
    SLOW_SILENCE_MS = 60 * 1000,
    SLOW_BODY_MS = 20 * 60 * 1000, /* 8 MiB at 56 kbit/s */
    MMAP_THRESHOLD = 1024 * 1024,
    LINGER_MS = 2 * 1000, /* linger time: how long a refused client is drained */
    READ_MIN = 4096,
    KEPT_MAX = 16 * 1024, /* memory that a connection keeps between two requests */
    TURN_EVENTS = 256,
    TURN_ROUNDS = 16 /* pipelined requests per connection and turn */
};

struct connection {
    int fd; /* -1: free */
    enum phase { HEAD, BODY, HANDLED, LINGERING } phase;
    uint32_t generation;   /* tells this connection's events from those of the slot's last one */
    uint32_t interest;     /* what epoll tells us of */
    bool is_in_handler;    /* the handler is on the stack: nothing is freed */
    bool is_queued;        /* in http->queued */
    bool has_unread_input; /* the rest of this request will not be read */
    bool keeps;            /* stays open behind this answer */
    bool has_hung_up;      /* the client has closed its side */
    struct http_address peer;
    wf_time until;       /* when sweep() drops the connection */
    wf_time body_until;  /* the deadline for the whole body */
    struct wf_buffer in; /* what has come and is not used up */
    struct http_frame frame;
    struct http_head head;
    struct http_chunks chunks;
    struct wf_buffer body; /* a chunked one */
    size_t longest_body;
    bool decodes, is_slow;
    char *path;      /* decoded */
    uint64_t ticket; /* 0: nothing is to be answered */
    struct wf_buffer out;
    size_t sent;
    uint64_t client;
};

struct wf_http {
    struct wf_http_front front;
    struct http_networks trusted;
    int epoll;
    int listener; /* -1: takes nothing new */
    uint16_t port;
    bool is_on_loopback; /* otherwise a port forwarder may make any visitor look local */
    wf_time now, sweep_at;
    uint64_t requests;
    struct wf_http_counts counts;
    struct http_slots slots;
    struct connection connections[HTTP_SLOTS_MAX];
    uint16_t free[HTTP_SLOTS_MAX], queued[HTTP_SLOTS_MAX];
    unsigned free_count, queued_count;
};

enum { LISTENER = HTTP_SLOTS_MAX };

static_assert((int)LOBBY < (int)HTTP_SHARES, "each share has its places");

/* ---- slots ---- */

static int number_of(const struct wf_http *http, const struct connection *connection)
{
    return (int)(connection - http->connections);
}

static void wait_until(struct wf_http *http, struct connection *connection, wf_time until)
{
    connection->until = until;
    if (until < http->sweep_at)
        http->sweep_at = until;
}

static void drop(struct wf_http *http, struct connection *connection)
{
    (void)close(connection->fd); /* which takes it out of epoll */
    wf_buffer_fini(&connection->in);
    wf_buffer_fini(&connection->body);
    wf_buffer_fini(&connection->out);
    free(connection->path);
    http_slots_leave(&http->slots, number_of(http, connection));
    *connection = (struct connection){
        .fd = -1, .generation = connection->generation + 1, .is_queued = connection->is_queued};
    http->free[http->free_count++] = (uint16_t)number_of(http, connection);
}

/* Returns false if the share is full and no connection can be evicted. */
static bool take_slot(struct wf_http *http, struct connection *connection, unsigned share,
                      uint64_t client)
{
    int number = number_of(http, connection);
    int yielding = http_slots_take(&http->slots, number, share, client);
    if (yielding >= 0 && yielding != number)
        drop(http, &http->connections[yielding]);
    return yielding != number;
}

static bool wait_in_lobby(struct wf_http *http, struct connection *connection)
{
    return take_slot(http, connection, LOBBY, http_address_client(&connection->peer));
}

static void listen_for(struct wf_http *http, struct connection *connection, uint32_t interest)
{
    struct epoll_event event = {.events = interest,
                                .data.u64 = (uint64_t)connection->generation << 32 |
                                            (uint64_t)number_of(http, connection)};
    if (connection->interest == interest)
        return;
    connection->interest = interest;
    WF_ASSERT(epoll_ctl(http->epoll, EPOLL_CTL_MOD, connection->fd, &event) == 0);
}

/* ---- answers ---- */

/* Closing a socket with unread bytes resets it and may destroy the answer on its way; so the answer
 * is followed by a half close, and what still comes is read and dropped for a moment. */
static void linger(struct wf_http *http, struct connection *connection)
{
    (void)shutdown(connection->fd, SHUT_WR);
    connection->phase = LINGERING;
    connection->in.length = 0;
    wait_until(http, connection, http->now + LINGER_MS);
    listen_for(http, connection, EPOLLIN);
    if (!wait_in_lobby(http, connection))
        drop(http, connection);
}

static void forget_memory(struct wf_buffer *buffer)
{
    buffer->length = 0;
    if (buffer->capacity > KEPT_MAX)
        wf_buffer_fini(buffer);
}

static void queue(struct wf_http *http, struct connection *connection)
{
    if (!connection->is_queued)
        http->queued[http->queued_count++] = (uint16_t)number_of(http, connection);
    connection->is_queued = true;
}

/* Moves the connection on after its response was sent. */
static void finish(struct wf_http *http, struct connection *connection)
{
    bool has_pipelined = connection->in.length > 0;
    forget_memory(&connection->out);
    connection->sent = 0;
    if (!connection->keeps && (has_pipelined || connection->has_unread_input)) {
        linger(http, connection);
    } else if (!connection->keeps || !wait_in_lobby(http, connection)) {
        drop(http, connection);
    } else {
        connection->phase = HEAD;
        wait_until(http, connection, http->now + (has_pipelined ? HEAD_MS : IDLE_MS));
        listen_for(http, connection, EPOLLIN);
        if (has_pipelined)
            queue(http, connection);
    }
}

static void send_out(struct wf_http *http, struct connection *connection)
{
    while (connection->sent < connection->out.length) {
        ssize_t took = send(connection->fd, connection->out.data + connection->sent,
                            connection->out.length - connection->sent, MSG_NOSIGNAL);
        if (took < 0 && errno == EINTR)
            continue;
        if (took < 0 && errno != EAGAIN) {
            drop(http, connection);
            return;
        }
        if (took < 0) {
            http->slots.seats[number_of(http, connection)].yields = true;
            wait_until(http, connection, http->now + SILENCE_MS);
            listen_for(http, connection, EPOLLOUT);
            return;
        }
        connection->sent += (size_t)took;
    }
    finish(http, connection);
}

static struct connection *find_ticket(struct wf_http *http, uint64_t ticket)
{
    struct connection *connection = &http->connections[ticket % HTTP_SLOTS_MAX];
    return ticket && connection->ticket == ticket ? connection : NULL;
}

bool wf_http_is_awaited(struct wf_http *http, uint64_t ticket)
{
    const struct connection *connection = find_ticket(http, ticket);
    return connection && !connection->has_hung_up;
}

void wf_http_answer(struct wf_http *http, uint64_t ticket, const struct wf_http_response *response)
{
    struct connection *connection = find_ticket(http, ticket);
    if (!connection)
        return;
    connection->ticket = 0;
    connection->keeps =
        connection->frame.keeps && !connection->has_unread_input && http->listener >= 0;
    http_head_write(response, connection->keeps, time(NULL), &connection->out);
    if (connection->head.method != WF_HTTP_HEAD && response->status != 304)
        wf_buffer_append(&connection->out, response->body.data, response->body.length);
    http->counts.answered[response->status / 100 % 6]++;
    if (!connection->is_in_handler)
        send_out(http, connection);
}

/* ---- requests ---- */

static const char *field(const struct connection *connection, const char *name)
{
    return http_head_field(&connection->head, (const char *)connection->in.data, name);
}

const char *wf_http_header(const struct wf_http_request *request, const char *name)
{
    return field(request->connection, name);
}

static struct wf_http_request request_of(const struct wf_http *http,
                                         const struct connection *connection)
{
    const char *target = (const char *)connection->in.data + connection->head.target;
    const char *mark = connection->head.target ? strchr(target, '?') : NULL;
    return (struct wf_http_request){
        .ticket = connection->ticket,
        .method = connection->head.method,
        .path = connection->path,
        .query = mark ? mark + 1 : "",
        .local = http->is_on_loopback && http_address_is_loopback(&connection->peer) &&
                 http_head_is_local(&connection->head, (const char *)connection->in.data),
        .client = connection->client,
        .connection = connection};
}

/* Sets connection->path without decoding it, for a request that is being refused.  It stays NULL if the bytes have
 * no target that begins with "/". */
static void keep_raw_path(struct connection *connection)
{
    const char *line = wf_buffer_string(&connection->in), *target = line + strcspn(line, " \r\n");
    if (connection->head.target)
        target = line + connection->head.target;
    else if (*target == ' ')
        target++;
    if (*target == '/')
        connection->path = strndup(target, strcspn(target, "? \r\n"));
}

/* Sends an error and closes the connection without parsing anything further. */
static void refuse(struct wf_http *http, struct connection *connection, unsigned status,
                   const char *text)
{
    struct wf_buffer body = {0};
    struct wf_http_response response = {0};
    http_problem(&response, &body, status, text, NULL, NULL);
    if (status == 405)
        http_field(&response, "Allow", "GET, HEAD, POST");
    if (status == 503)
        http_field(&response, "Retry-After", "1");
    if (http->front.refuse && connection->path) {
        struct wf_http_request request = request_of(http, connection);
        http->front.refuse(http->front.context, &request, &response, &body);
    }
    connection->has_unread_input = true;
    wf_http_answer(http, connection->ticket, &response);
    wf_buffer_fini(&body);
}

/* Keeps any pipelined bytes that follow the request. */
static void forget_request(struct connection *connection, size_t used)
{
    connection->in.length -= used;
    memmove(connection->in.data, connection->in.data + used, connection->in.length);
    if (!connection->in.length)
        forget_memory(&connection->in);
    wf_buffer_fini(&connection->body);
    free(connection->path);
    connection->path = NULL;
}

static void handle(struct wf_http *http, struct connection *connection, struct wf_bytes body,
                   size_t used)
{
    connection->phase = HANDLED;
    connection->has_unread_input = false;
    connection->until = WF_NEVER;
    http->slots.seats[number_of(http, connection)].yields = false;
    struct wf_http_request request = request_of(http, connection);
    request.body = body;
    connection->is_in_handler = true;
    struct wf_buffer room = {0};
    struct wf_http_response refusal = {0};
    if (!body.length || !connection->decodes ||
        http_decode(field(connection, "Content-Encoding"), connection->longest_body, &request.body,
                    &room, &refusal))
        http->front.handler(http->front.context, &request);
    else
        wf_http_answer(http, connection->ticket, &refusal);
    wf_buffer_fini(&room);
    connection->is_in_handler = false;
    forget_request(connection, used);
    if (!connection->ticket) /* it was answered during the call */
        send_out(http, connection);
}

static void wait_for_body(struct wf_http *http, struct connection *connection)
{
    wf_time silence = http->now + (connection->is_slow ? SLOW_SILENCE_MS : SILENCE_MS);
    wait_until(http, connection,
               silence < connection->body_until ? silence : connection->body_until);
}

static void read_chunks(struct wf_http *http, struct connection *connection)
{
    struct wf_buffer *in = &connection->in;
    size_t block = connection->frame.block, used = 0;
    enum http_chunks_step step = http_chunks_read(
        &connection->chunks, (struct wf_bytes){in->data + block, in->length - block},
        &connection->body, &used);
    in->length -= used;
    memmove(in->data + block, in->data + block + used, in->length - block);
    if (connection->body.length > connection->longest_body)
        refuse(http, connection, 413, http_guard_too_large(connection->longest_body));
    else if (step == HTTP_CHUNKS_BAD)
        refuse(http, connection, 400, TEXT_BAD_CHUNKS);
    else if (step == HTTP_CHUNKS_DONE)
        handle(http, connection, wf_buffer_bytes(&connection->body), block);
    else
        wait_for_body(http, connection);
}

static void read_body(struct wf_http *http, struct connection *connection)
{
    size_t block = connection->frame.block, length = connection->frame.length;
    if (connection->frame.chunked)
        read_chunks(http, connection);
    else if (connection->in.length < block + length)
        wait_for_body(http, connection);
    else
        handle(http, connection, (struct wf_bytes){connection->in.data + block, length},
               block + length);
}

/* Lets the program fill in `slot` before the body is read.  Returns false if it answered the request instead. */
static bool admit(struct wf_http *http, struct connection *connection, struct wf_http_slot *slot)
{
    if (!http->front.admit)
        return true;
    struct wf_http_request request = request_of(http, connection);
    connection->is_in_handler = true;
    http->front.admit(http->front.context, &request, slot);
    connection->is_in_handler = false;
    if (connection->ticket)
        return true;
    forget_request(connection, connection->frame.block);
    send_out(http, connection);
    return false;
}

static void set_pace(struct wf_http *http, struct connection *connection, bool is_slow)
{
    connection->is_slow = is_slow;
    connection->body_until = http->now + (is_slow ? SLOW_BODY_MS : BODY_MS);
}

static void begin_body(struct wf_http *http, struct connection *connection)
{
    static const char go_on[] = "HTTP/1.1 100 Continue\r\n\r\n";
    connection->phase = BODY;
    connection->chunks = (struct http_chunks){0};
    /* If the client is not reading, this is dropped and the client times out. */
    if (connection->frame.expects && connection->in.length == connection->frame.block)
        (void)send(connection->fd, go_on, sizeof go_on - 1, MSG_NOSIGNAL);
    read_body(http, connection);
}

static void answer_preflight(struct wf_http *http, struct connection *connection)
{
    static const struct wf_http_response allowed = {
        .status = 200,
        .fields = {{"Access-Control-Allow-Origin", "*"},
                   {"Access-Control-Allow-Methods", "GET, HEAD"},
                   {"Access-Control-Allow-Headers", "*"},
                   {"Access-Control-Max-Age", "86400"}}};
    connection->has_unread_input = true;
    if (http->front.allows_cors && http->front.allows_cors(connection->path))
        wf_http_answer(http, connection->ticket, &allowed);
    else
        refuse(http, connection, 405, TEXT_BAD_METHOD);
}

static void begin_request(struct wf_http *http, struct connection *connection)
{
    char *block = (char *)connection->in.data;
    http_head_open(&connection->head, block, connection->frame.block);
    const char *target = block + connection->head.target;
    struct http_address client =
        http_address_behind(&http->trusted, &connection->peer,
                            http_head_last(&connection->head, block, "X-Forwarded-For"));
    struct wf_http_slot slot = {.client = http_address_client(&client),
                                .longest_body = connection->frame.max};
    connection->client = slot.client;
    connection->has_unread_input = connection->frame.chunked || connection->frame.length;
    connection->path = http_path_decode(target, strcspn(target, "?"));
    if (!connection->path) {
        keep_raw_path(connection);
        refuse(http, connection, 400, TEXT_PATH_NOT_UTF8);
        return;
    }
    if (connection->head.is_options) {
        answer_preflight(http, connection);
        return;
    }
    if (!admit(http, connection, &slot))
        return;
    connection->decodes = slot.decodes;
    set_pace(http, connection, slot.is_slow);
    connection->longest_body = slot.longest_body;
    if (!take_slot(http, connection, slot.share, slot.client))
        refuse(http, connection, 503, TEXT_BUSY);
    else if (connection->frame.length > slot.longest_body)
        refuse(http, connection, 413, http_guard_too_large(slot.longest_body));
    else
        begin_body(http, connection);
}

static void read_head(struct wf_http *http, struct connection *connection)
{
    struct http_guard_verdict verdict =
        http_guard_within(connection->in.data, connection->in.length, http->front.longest_body,
                          http->front.longest_upload);
    if (verdict.step == HTTP_GUARD_MORE)
        return;
    connection->frame = verdict.frame;
    /* A ticket is never 0 and never repeats, and find_ticket gets the connection's index back from it. */
    connection->ticket = ++http->requests * HTTP_SLOTS_MAX + (uint64_t)number_of(http, connection);
    /* An upload that is refused as too large gets the slow limits, so that receive() can drain it. */
    set_pace(http, connection, verdict.status == 413 && verdict.frame.max == HTTP_UPLOAD_MAX);
    if (verdict.step == HTTP_GUARD_PASS) {
        begin_request(http, connection);
        return;
    }
    http->counts.refused++;
    connection->head = (struct http_head){0};
    if (verdict.frame.block)
        http_head_open(&connection->head, (char *)connection->in.data, verdict.frame.block);
    keep_raw_path(connection);
    refuse(http, connection, verdict.status, verdict.text);
}

/* ---- socket events ---- */

static void advance(struct wf_http *http, struct connection *connection)
{
    if (connection->phase == HEAD && connection->in.length)
        read_head(http, connection);
    else if (connection->phase == BODY)
        read_body(http, connection);
}

static void receive(struct wf_http *http, struct connection *connection)
{
    struct wf_buffer *in = &connection->in;
    wf_buffer_reserve(in, READ_MIN);
    ssize_t got = recv(connection->fd, in->data + in->length, in->capacity - in->length, 0);
    if (got == 0 || (got < 0 && errno != EAGAIN && errno != EINTR)) {
        drop(http, connection);
    } else if (got > 0 && connection->phase != LINGERING) {
        if (connection->phase == HEAD && !in->length)
            wait_until(http, connection, http->now + HEAD_MS);
        in->length += (size_t)got;
        advance(http, connection);
    } else if (got > 0 && connection->is_slow) {
        wait_for_body(http, connection); /* a browser reads a refusal only once its file is sent */
    }
}

/* While a request is being handled, the next one can wait, and only a hang-up is news.  The connection stays, because
 * a client that has closed only its sending side looks the same, and may still read the answer. */
static void watch_for_hang_up(struct wf_http *http, struct connection *connection, uint32_t events)
{
    connection->has_hung_up |= (events & EPOLLRDHUP) != 0;
    listen_for(http, connection, connection->has_hung_up ? 0 : EPOLLRDHUP);
}

static void serve_event(struct wf_http *http, struct connection *connection, uint32_t events)
{
    if (events & (EPOLLERR | EPOLLHUP))
        drop(http, connection);
    else if (connection->is_queued)
        return; /* what has come already is served first */
    else if (connection->out.length)
        send_out(http, connection);
    else if (connection->phase == HANDLED)
        watch_for_hang_up(http, connection, events);
    else
        receive(http, connection);
}

static void take_connection(struct wf_http *http, int fd, const struct sockaddr_storage *peer)
{
    struct connection *connection = &http->connections[http->free[--http->free_count]];
    connection->fd = fd;
    connection->phase = HEAD;
    connection->peer = http_address_of(peer);
    struct epoll_event event = {.data.u64 = (uint64_t)connection->generation << 32 |
                                            (uint64_t)number_of(http, connection)};
    WF_ASSERT(epoll_ctl(http->epoll, EPOLL_CTL_ADD, fd, &event) == 0);
    wait_until(http, connection, http->now + HEAD_MS);
    listen_for(http, connection, EPOLLIN);
    if (wait_in_lobby(http, connection))
        receive(http, connection);
    else
        drop(http, connection);
}

static void accept_all(struct wf_http *http)
{
    while (http->listener >= 0 && http->free_count) {
        struct sockaddr_storage peer;
        socklen_t length = sizeof peer;
        int fd = accept4(http->listener, (struct sockaddr *)&peer, &length,
                         SOCK_NONBLOCK | SOCK_CLOEXEC);
        if (fd >= 0) {
            take_connection(http, fd, &peer);
            continue;
        }
        /* When descriptors have run out, a connection in the lobby is dropped to free one. */
        int yielding =
            errno == EMFILE || errno == ENFILE ? http_slots_yield(&http->slots, LOBBY) : -1;
        if (yielding >= 0)
            drop(http, &http->connections[yielding]);
        return;
    }
}

/* Serves each queued connection once; one with more requests is queued again. */
static void serve_queued(struct wf_http *http)
{
    unsigned count = http->queued_count;
    http->queued_count = 0;
    for (unsigned i = 0; i < count; i++) {
        struct connection *connection = &http->connections[http->queued[i]];
        connection->is_queued = false;
        if (connection->fd >= 0)
            advance(http, connection);
    }
}

static void sweep(struct wf_http *http)
{
    http->sweep_at = WF_NEVER;
    for (unsigned i = 0; i < HTTP_SLOTS_MAX; i++) {
        struct connection *connection = &http->connections[i];
        if (connection->fd < 0)
            continue;
        if (connection->until <= http->now)
            drop(http, connection);
        else if (connection->until < http->sweep_at)
            http->sweep_at = connection->until;
    }
}

wf_time wf_http_turn(struct wf_http *http, wf_time now)
{
    struct epoll_event events[TURN_EVENTS];
    http->now = now;
    int count = epoll_wait(http->epoll, events, TURN_EVENTS, 0);
    for (int i = 0; i < count; i++) {
        uint32_t index = (uint32_t)events[i].data.u64,
                 generation = (uint32_t)(events[i].data.u64 >> 32);
        if (index == LISTENER)
            accept_all(http);
        else if (http->connections[index].fd >= 0 &&
                 http->connections[index].generation == generation)
            serve_event(http, &http->connections[index], events[i].events);
    }
    for (unsigned round = 0; round < TURN_ROUNDS && http->queued_count; round++)
        serve_queued(http);
    if (now >= http->sweep_at)
        sweep(http);
    return http->queued_count ? now : http->sweep_at;
}

/* ---- life ---- */

int wf_http_open(struct wf_http **out, const struct wf_http_front *front, struct wf_error *error)
{
    struct http_networks trusted;
    unsigned places = LOBBY_SLOTS;
    for (unsigned i = 0; i < WF_HTTP_SHARES_MAX; i++)
        places += front->slots[i];
    WF_ASSERT(front->slots[0] && places < HTTP_SLOTS_MAX);
    if (http_networks_read(front->trusted_proxies ? front->trusted_proxies : "", &trusted, error))
        return -1;
    int listener = http_listen(front->address, front->port, error);
    if (listener < 0)
        return -1;
    http_listen_room(places);
    /* Left to itself, malloc keeps the memory of large bodies, and copies them as they grow. */
    (void)mallopt(M_MMAP_THRESHOLD, MMAP_THRESHOLD);
    struct wf_http *http = calloc(1, sizeof *http);
    WF_ASSERT(http);
    http->front = *front;
    http->trusted = trusted;
    http->listener = listener;
    http->port = http_listen_port(listener);
    http->is_on_loopback = http_listen_is_loopback(listener);
    http->sweep_at = WF_NEVER;
    memcpy(http->slots.max, front->slots, sizeof front->slots);
    http->slots.max[LOBBY] = LOBBY_SLOTS;
    http->epoll = epoll_create1(EPOLL_CLOEXEC);
    struct epoll_event event = {.events = EPOLLIN, .data.u64 = LISTENER};
    WF_ASSERT(http->epoll >= 0 && epoll_ctl(http->epoll, EPOLL_CTL_ADD, listener, &event) == 0);
    for (unsigned i = 0; i < HTTP_SLOTS_MAX; i++) {
        http->connections[i].fd = -1;
        http->free[http->free_count++] = (uint16_t)(HTTP_SLOTS_MAX - 1 - i);
    }
    *out = http;
    return 0;
}

uint16_t wf_http_port(const struct wf_http *http)
{
    return http->port;
}

int wf_http_fd(const struct wf_http *http)
{
    return http->epoll;
}

struct wf_http_counts wf_http_counts(const struct wf_http *http)
{
    struct wf_http_counts counts = http->counts;
    for (unsigned i = 0; i < WF_HTTP_SHARES_MAX; i++)
        counts.connections += http->slots.used[i];
    return counts;
}

void wf_http_quiesce(struct wf_http *http)
{
    if (http->listener >= 0)
        (void)close(http->listener);
    http->listener = -1;
}

void wf_http_close(struct wf_http **out)
{
    struct wf_http *http = *out;
    if (!http)
        return;
    wf_http_quiesce(http);
    for (unsigned i = 0; i < HTTP_SLOTS_MAX; i++) {
        struct connection *connection = &http->connections[i];
        if (connection->ticket)
            refuse(http, connection, 503, TEXT_STOPPING);
        if (connection->fd >= 0)
            drop(http, connection);
    }
    (void)close(http->epoll);
    free(http);
    *out = NULL;
}
