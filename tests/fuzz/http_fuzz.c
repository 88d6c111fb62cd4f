/* links: wf_base wf_wire wf_http */
/* What anybody can send over HTTP: the header block, a path. */
#include "fuzz.h"

#include "http_address.h"
#include "http_chunks.h"
#include "http_guard.h"
#include "http_text.h"
#include "wf_text.h"

/* However the bytes are cut on their way, the verdict is the same. */
static void guard(const uint8_t *data, size_t size)
{
    struct http_guard_verdict whole = http_guard(data, size);
    WF_ASSERT(whole.step != HTTP_GUARD_REFUSE || (whole.status >= 400 && whole.text));
    WF_ASSERT(whole.step != HTTP_GUARD_PASS ||
              (whole.frame.block <= size && whole.frame.length <= whole.frame.max));
    size_t step = size < 200 ? 1 : size / 100;
    for (size_t length = 0; length < size; length += step) {
        struct http_guard_verdict part = http_guard(data, length);
        WF_ASSERT(part.step != HTTP_GUARD_PASS || whole.step == HTTP_GUARD_PASS);
        WF_ASSERT(part.step != HTTP_GUARD_REFUSE || whole.step == HTTP_GUARD_REFUSE);
    }
}

/* However the bytes are cut, one body comes out and ends at one place. */
static void chunks(const uint8_t *data, size_t size)
{
    struct http_chunks one = {0}, many = {0};
    struct wf_buffer body = {0}, again = {0};
    size_t end = 0, used = 0, at = 0;
    enum http_chunks_step whole =
        http_chunks_read(&one, (struct wf_bytes){data, size}, &body, &end);
    enum http_chunks_step part = HTTP_CHUNKS_MORE;
    for (; at < size && part == HTTP_CHUNKS_MORE; at += used)
        part = http_chunks_read(&many, (struct wf_bytes){data + at, 1}, &again, &used);
    WF_ASSERT(part == whole && at == end && body.length == again.length);
    WF_ASSERT(!body.length || memcmp(body.data, again.data, body.length) == 0);
    wf_buffer_fini(&body);
    wf_buffer_fini(&again);
}

static void client(const char *forwarded)
{
    struct http_networks trusted;
    struct wf_error error = {0};
    const struct http_address peer = {{0}};
    if (http_networks_read("::/0, 0.0.0.0/1", &trusted, &error) == 0)
        (void)http_address_behind(&trusted, &peer, forwarded);
    (void)!http_networks_read(forwarded, &trusted, &error);
}

static void route(const char *path)
{
    static const struct http_route routes[] = {{false, "/rate/{}", NULL, 0},
                                               {true, "/rate/{}/decline", NULL, 0},
                                               {false, "/a/{}/{}", NULL, 0}};
    struct http_params params;
    unsigned status = 0;
    const struct http_route *found =
        http_route_find(routes, 3, WF_HTTP_GET, path, &params, &status);
    WF_ASSERT(found || status == 404 || status == 405);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text = fuzz_text(data, size);
    guard(data, size);
    chunks(data, size);
    client(text);
    char *path = http_path_decode(text, strlen(text));
    if (path)
        route(path);
    free(path);
    free(text);
    return 0;
}
