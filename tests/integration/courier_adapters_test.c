/* links: wf_kit wf_curl_mailer wf_zmq_bus wf_port wf_base jansson */
/* The HTTP client alone, against a real receiver, driven by the real bus.  The mailers:
 * conformance/mailer_test.c. */
#include "check_main.h"
#include "child_server.h"
#include "curl_engine.h"
#include "curl_http_client.h"
#include "zmq_bus.h"

#include <dlfcn.h>
#include <jansson.h>
#include <netdb.h>
#include <poll.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static char folder[64];
static struct child_server http;
static struct wf_bus *bus;
static struct wf_error error;

static wf_time monotonic(void)
{
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (wf_time)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static void start_servers(void)
{
    strcpy(folder, "/tmp/endorse-courier-XXXXXX");
    ck_assert_ptr_nonnull(mkdtemp(folder));
    http = child_server_start("webhook_server.py", folder);
    ck_assert_msg(http.port, "a server of tests/kit did not come up");
}
static void stop_servers(void)
{
    char command[128];
    child_server_stop(&http);
    (void)snprintf(command, sizeof command, "rm -rf %s", folder);
    (void)!system(command);
}
static void open_bus(void)
{
    struct zmq_bus_settings settings = {.run_dir = folder, .service = WF_COURIER};
    ck_assert_msg(zmq_bus_open(&bus, &settings, &error) == 0, "%s", error.text);
}
static void close_bus(void)
{
    wf_bus_destroy(&bus);
}

/* Lines of a server's file; each a new reference in a list. */
static json_t *lines_of(const char *name)
{
    static char line[2000000];
    char path[128];
    json_t *list = json_array();
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    FILE *file = fopen(path, "r");
    while (file && fgets(line, sizeof line, file))
        json_array_append_new(list, json_loads(line, 0, NULL));
    if (file)
        fclose(file);
    return list;
}
static const char *text_of(json_t *list, size_t index, const char *name)
{
    return json_string_value(json_object_get(json_array_get(list, index), name));
}

/* ---- webhooks ---- */

struct answered {
    unsigned count;
    struct wf_http_answer last;
    char body[8]; /* its beginning, since the answer only lends it */
};
static void http_done(void *context, const struct wf_http_answer *answer)
{
    struct answered *answered = context;
    answered->count++;
    answered->last = *answer;
    if (answer->body.length)
        (void)snprintf(answered->body, sizeof answered->body, "%.*s", (int)answer->body.length,
                       (const char *)answer->body.data);
}

static void call_and_wait(const struct curl_http_settings *settings, struct wf_http_post post,
                          struct answered *answered)
{
    struct wf_http_client *client = NULL;
    wf_time end = monotonic() + 2 * WF_MINUTE;
    *answered = (struct answered){0};
    ck_assert_int_eq(curl_http_client_create(&client, bus, settings, &error), 0);
    ck_assert_int_eq(wf_http_client_post(client, &post, http_done, answered, &error), 0);
    while (!answered->count) {
        wf_time now = monotonic(), next = wf_http_client_turn(client, now);
        ck_assert_msg(now < end, "the client never told how it ended");
        wf_time wait = next == WF_NEVER ? 1000 : next - now;
        if (!answered->count)
            ck_assert_int_eq(wf_bus_wait(bus, wait < 1000 ? wait : 1000, &error), 0);
    }
    wf_http_client_destroy(&client);
}

static void post_and_wait(const struct curl_http_settings *settings, const char *url,
                          struct answered *answered)
{
    static const char *const headers[] = {"Content-Type: application/cloudevents+json",
                                          "webhook-id: msg-1"};
    struct wf_http_post post = {
        .url = url, .headers = headers, .header_count = 2, .body = wf_bytes_of("{\"a\":1}")};
    call_and_wait(settings, post, answered);
}

static const struct http_case {
    const char *path;
    enum wf_http_result result;
    int status;
    uint32_t retry_after_s;
    const char *detail;
} http_cases[] = {
    {"/ok", WF_HTTP_ANSWERED, 204, 0, "204"},
    {"/gone", WF_HTTP_ANSWERED, 410, 0, "410"},
    {"/busy", WF_HTTP_ANSWERED, 429, 120, "429"},
    {"/status/503", WF_HTTP_ANSWERED, 503, 0, "503"},
    {"/redirect", WF_HTTP_ANSWERED, 302, 0, "302"},
    {"/endless", WF_HTTP_ANSWERED, 200, 0, "200"},
    {"/hang", WF_HTTP_FAILED, 0, 0, "timeout"},
};

START_LOOP_TEST(spec_3_3_the_receivers_answers, 0, sizeof http_cases / sizeof http_cases[0])
{
    const struct http_case *expected = &http_cases[_i];
    struct curl_http_settings settings = {.reach = WF_REACH_PRIVATE, .max = 4, .timeout = 1500};
    struct answered answered;
    char url[128];
    (void)snprintf(url, sizeof url, "http://127.0.0.1:%u%s", http.port, expected->path);
    post_and_wait(&settings, url, &answered);
    ck_assert_msg(answered.last.result == expected->result, "result %d, %s",
                  (int)answered.last.result, answered.last.detail);
    ck_assert_int_eq(answered.last.status, expected->status);
    ck_assert_uint_eq(answered.last.retry_after_s, expected->retry_after_s);
    ck_assert_str_eq(answered.last.detail, expected->detail);
}
END_TEST

START_TEST(spec_3_2_headers_and_body_arrive_and_redirects_are_not_followed)
{
    struct curl_http_settings settings = {.reach = WF_REACH_PRIVATE, .max = 4, .timeout = 1500};
    struct answered answered;
    char url[128];
    (void)snprintf(url, sizeof url, "http://127.0.0.1:%u/redirect", http.port);
    post_and_wait(&settings, url, &answered);
    json_t *list = lines_of("received.jsonl");
    size_t last = json_array_size(list) - 1;
    json_t *headers = json_object_get(json_array_get(list, last), "headers");
    ck_assert_str_eq(text_of(list, last, "path"), "/redirect");
    ck_assert_str_eq(text_of(list, last, "body"), "{\"a\":1}");
    ck_assert_str_eq(json_string_value(json_object_get(headers, "webhook-id")), "msg-1");
    ck_assert_ptr_null(json_object_get(headers, "expect"));
    json_decref(list);
}
END_TEST

static const struct kept_case {
    const char *path;
    bool is_get;
    size_t answer_max;
    const char *kept;
} kept_cases[] = {{"/method", true, 3, "GET"},
                  {"/method", false, 100, "POST"},
                  {"/method", false, 0, ""},
                  {"/method", true, 2, "GE"},
                  {"/endless", true, 1000000, "xxxxxxx"}};

START_LOOP_TEST(a_body_is_kept_as_far_as_it_is_wanted, 0, sizeof kept_cases / sizeof kept_cases[0])
{
    const struct kept_case *expected = &kept_cases[_i];
    struct curl_http_settings settings = {.reach = WF_REACH_PRIVATE, .max = 4, .timeout = 5000};
    struct answered answered;
    char url[128];
    (void)snprintf(url, sizeof url, "http://127.0.0.1:%u%s", http.port, expected->path);
    struct wf_http_post post = {.url = url,
                                .body = wf_bytes_of(""),
                                .is_get = expected->is_get,
                                .answer_max = expected->answer_max};
    call_and_wait(&settings, post, &answered);
    ck_assert_int_eq(answered.last.status, 200);
    ck_assert_str_eq(answered.body, expected->kept);
    ck_assert_uint_le(answered.last.body.length, expected->answer_max);
}
END_TEST

START_TEST(spec_3_2_what_may_not_be_called)
{
    struct curl_http_settings settings = {.reach = WF_REACH_PUBLIC, .max = 4, .timeout = 1500};
    struct answered answered;
    char url[128];
    /* Only our own server is named, in every way: nobody else would be called if the guard failed. */
    static const char *const schemes[] = {"http", "gopher", "smtp", "file"};
    for (size_t i = 0; i < sizeof schemes / sizeof schemes[0]; i++) {
        (void)snprintf(url, sizeof url, "%s://127.0.0.1:%u/ok", schemes[i], http.port);
        post_and_wait(&settings, url, &answered);
        ck_assert_msg(answered.last.result == WF_HTTP_REFUSED, "%s: %s", url, answered.last.detail);
    }
    post_and_wait(&settings, "https://", &answered);
    ck_assert_int_eq(answered.last.result, WF_HTTP_REFUSED);
    static const char *const hosts[] = {"127.0.0.1", "localhost", "[::1]", "0x7f000001",
                                        "[::ffff:127.0.0.1]"};
    for (size_t i = 0; i < sizeof hosts / sizeof hosts[0]; i++) {
        (void)snprintf(url, sizeof url, "https://%s:%u/ok", hosts[i], http.port);
        post_and_wait(&settings, url, &answered);
        ck_assert_int_eq(answered.last.result, WF_HTTP_FAILED);
        ck_assert_msg(strcmp(answered.last.detail, "address not allowed") == 0, "%s: %s", url,
                      answered.last.detail);
    }
}
END_TEST

START_TEST(spec_3_2_a_proxy_of_the_environment_is_not_used)
{
    struct curl_http_settings settings = {.reach = WF_REACH_PUBLIC, .max = 4, .timeout = 1500};
    struct answered answered;
    char proxy[64], url[64];
    (void)snprintf(proxy, sizeof proxy, "http://127.0.0.1:%u", http.port);
    ck_assert_int_eq(setenv("https_proxy", proxy, 1), 0);
    ck_assert_int_eq(setenv("ALL_PROXY", proxy, 1), 0);
    (void)snprintf(url, sizeof url, "https://127.0.0.1:%u/ok", http.port);
    post_and_wait(&settings, url, &answered);
    ck_assert_str_eq(answered.last.detail, "address not allowed");
}
END_TEST

TEST_CASE("adapters", .before_all = start_servers, .after_all = stop_servers,
          .before_each = open_bus, .after_each = close_bus, .timeout = 300);

START_TEST(a_client_takes_its_most_and_drops_them_all_at_its_end)
{
    struct curl_http_settings settings = {.reach = WF_REACH_PRIVATE, .max = 3, .timeout = 1500};
    struct wf_http_client *client = NULL;
    struct answered answered = {0};
    char url[64];
    (void)snprintf(url, sizeof url, "http://127.0.0.1:%u/ok", http.port);
    struct wf_http_post post = {.url = url, .body = wf_bytes_of("{}")};
    ck_assert_int_eq(curl_http_client_create(&client, bus, &settings, &error), 0);
    for (int i = 0; i < 4; i++)
        ck_assert_int_eq(wf_http_client_post(client, &post, http_done, &answered, &error),
                         i < 3 ? 0 : -1);
    ck_assert_int_eq(error.code, WF_LIMIT);
    wf_http_client_destroy(&client);
    ck_assert(!client && !answered.count);
}
END_TEST

/* This takes the place of the C library's lookup, also for libcurl.  The slow name is never looked up anywhere: its
 * lookup only waits until the test writes to the pipe, or gives up as a name server would. */
static int lookup_gate[2];
static atomic_bool has_lookup_begun, has_lookup_ended;

int getaddrinfo(const char *name, const char *service, const struct addrinfo *req,
                struct addrinfo **pai)
{
    if (!name || strcmp(name, "slow.invalid") != 0) {
        typeof(getaddrinfo) *real = NULL;
        *(void **)&real = dlsym(RTLD_NEXT, "getaddrinfo");
        return real(name, service, req, pai);
    }
    has_lookup_begun = true;
    (void)poll(&(struct pollfd){.fd = lookup_gate[0], .events = POLLIN}, 1, 30000);
    has_lookup_ended = true;
    return EAI_AGAIN;
}

START_TEST(a_slow_name_lookup_does_not_hold_up_the_loop)
{
    struct curl_http_settings settings = {.reach = WF_REACH_PRIVATE, .max = 1, .timeout = 1500};
    struct answered answered;
    ck_assert_int_eq(pipe(lookup_gate), 0);
    post_and_wait(&settings, "http://slow.invalid/", &answered);
    ck_assert(has_lookup_begun);
    ck_assert_msg(!has_lookup_ended, "the loop waited for the lookup");
    ck_assert_int_eq(answered.last.result, WF_HTTP_FAILED);
    ck_assert_int_eq(write(lookup_gate[1], "", 1), 1);
}
END_TEST

/* This comes last, because nothing undoes it. */
START_TEST(nothing_leaves_a_process_that_is_cut_off)
{
    struct curl_http_settings settings = {.reach = WF_REACH_PRIVATE, .max = 1, .timeout = 1500};
    struct answered answered;
    char url[128];
    (void)snprintf(url, sizeof url, "http://127.0.0.1:%u/ok", http.port);
    curl_engine_cut_off();
    post_and_wait(&settings, url, &answered);
    ck_assert_int_eq(answered.last.result, WF_HTTP_FAILED);
    has_lookup_begun = false;
    post_and_wait(&settings, "http://slow.invalid/", &answered);
    ck_assert(!has_lookup_begun);
}
END_TEST

TEST_MAIN("limits", .before_all = start_servers, .after_all = stop_servers, .before_each = open_bus,
          .after_each = close_bus, .timeout = 60);
