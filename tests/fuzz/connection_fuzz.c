/* links: wf_page wf_http wf_base */
/* All that a client sends on one connection, through the real server to the fields and files of a page. */
#include "fuzz.h"

#include "http_listen.h"
#include "page_site.h"
#include "wf_json.h"

#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>
#define ZLIB_CONST
#include <zlib.h>

enum { BODY_MAX = 600 }; /* low enough to be reached */

static struct wf_http *http;
static struct sockaddr_un own;
static socklen_t own_length = sizeof own;

static struct visit {
    bool answers_later;
    uint64_t waiting;
    size_t handled;
    struct wf_buffer requests, last_body, answers;
} * visit;

/* ---- These replace http_listen.c.  A Unix socket has delivered when send() returns, so nothing waits. ---- */

int http_listen(const char *address, uint16_t port, struct wf_error *error)
{
    (void)address, (void)port, (void)error;
    int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0);
    own.sun_family = AF_UNIX;
    WF_ASSERT(bind(fd, (struct sockaddr *)&own, sizeof own.sun_family) == 0 && listen(fd, 1) == 0);
    WF_ASSERT(getsockname(fd, (struct sockaddr *)&own, &own_length) == 0);
    return fd;
}

uint16_t http_listen_port(int fd)
{
    (void)fd;
    return 0;
}

bool http_listen_is_loopback(int fd)
{
    return fd >= 0;
}

void http_listen_room(unsigned connections)
{
    (void)connections;
}

/* ---- the server's side ---- */

static void read_form(const struct wf_http_request *request)
{
    struct page_base page = {.fields = json_object()};
    bool is_read = page_read((struct page *)&page, request, true);
    g_autoptr(GList) fields = g_hash_table_get_keys(page.uploads);
    size_t bytes = 0;
    for (const GList *field = fields; field; field = field->next) {
        g_autoptr(GArray) files = page_uploads((struct page *)&page, field->data);
        WF_ASSERT(files->len == 1 || g_str_has_suffix(field->data, "[]"));
        for (guint i = 0; i < files->len; i++) {
            const struct page_file *file = &g_array_index(files, struct page_file, i);
            WF_ASSERT(fuzz_is_text(file->name) && !strchr(file->name, '\r'));
            bytes += file->bytes.length;
        }
    }
    WF_ASSERT(bytes <= request->body.length && (!is_read || g_list_length(fields) <= 4));
    wf_json_dump(page.fields, &visit->requests);
    g_hash_table_unref(page.uploads);
    json_decref(page.fields);
    json_decref(page.headers);
    g_free(page.path);
    g_free(page.query);
}

static void answer(void)
{
    uint64_t ticket = visit->waiting;
    visit->waiting = 0;
    wf_http_answer(http, ticket, &(struct wf_http_response){.status = 202});
}

static void handle(void *context, const struct wf_http_request *request)
{
    (void)context;
    WF_ASSERT(!visit->waiting && request->body.length <= BODY_MAX);
    WF_ASSERT(request->path[0] == '/' && fuzz_is_text(request->path) &&
              !strstr(request->path, "/../"));
    wf_buffer_format(&visit->requests, "%d %s?%s %zu\n", (int)request->method, request->path,
                     request->query, request->body.length);
    wf_buffer_append(&visit->requests, request->body.data, request->body.length);
    wf_buffer_clear(&visit->last_body);
    wf_buffer_append(&visit->last_body, request->body.data, request->body.length);
    read_form(request);
    visit->handled++;
    visit->waiting = request->ticket;
    if (!visit->answers_later)
        answer();
}

static void admit(void *context, const struct wf_http_request *request, struct wf_http_slot *place)
{
    (void)context;
    place->decodes = true;
    place->longest_body = BODY_MAX;
    if (strcmp(request->path, "/closed") == 0)
        wf_http_answer(http, request->ticket, &(struct wf_http_response){.status = 401});
}

/* ---- the client's side ---- */

static void settle(int client)
{
    for (bool has_work = true; has_work;) {
        char piece[4096];
        has_work = wf_http_turn(http, 0) == 0 || visit->waiting;
        answer();
        for (ssize_t got; client >= 0 && (got = recv(client, piece, sizeof piece, 0)) > 0;)
            wf_buffer_append(&visit->answers, piece, (size_t)got);
        has_work |= poll(&(struct pollfd){.fd = wf_http_fd(http), .events = POLLIN}, 1, 0) != 0;
    }
}

static void play(struct visit *one, struct wf_bytes bytes, size_t piece)
{
    int client = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0);
    visit = one;
    WF_ASSERT(connect(client, (struct sockaddr *)&own, own_length) == 0);
    for (size_t at = 0; at < bytes.length; at += piece) {
        if (send(client, bytes.data + at, MIN(piece, bytes.length - at), MSG_NOSIGNAL) < 0)
            break;
        settle(client);
    }
    (void)close(client);
    settle(-1);
    WF_ASSERT(wf_http_counts(http).connections == 0);
    WF_ASSERT(fuzz_count(wf_buffer_string(&one->answers), "HTTP/1.1 202") == one->handled);
    visit = NULL;
}

static void forget(struct visit *one)
{
    wf_buffer_fini(&one->requests);
    wf_buffer_fini(&one->last_body);
    wf_buffer_fini(&one->answers);
}

static void write_packed(struct wf_bytes body, struct wf_buffer *request)
{
    uint8_t chunk[64];
    z_stream stream = {.next_in = body.data, .avail_in = (uInt)body.length};
    WF_ASSERT(deflateInit2(&stream, 1, Z_DEFLATED, 16 + 9, 1, Z_DEFAULT_STRATEGY) == Z_OK);
    wf_buffer_text(request, "POST / HTTP/1.1\r\nHost: a\r\nContent-Encoding: gzip\r\n"
                            "Content-Type: multipart/form-data; boundary=b\r\n"
                            "Transfer-Encoding: chunked\r\n\r\n");
    for (int status = Z_OK; status == Z_OK;) {
        stream.next_out = chunk;
        stream.avail_out = sizeof chunk;
        status = deflate(&stream, Z_FINISH);
        if (stream.avail_out == sizeof chunk)
            break;
        wf_buffer_format(request, "%zx\r\n", sizeof chunk - stream.avail_out);
        wf_buffer_append(request, chunk, sizeof chunk - stream.avail_out);
        wf_buffer_text(request, "\r\n");
    }
    wf_buffer_text(request, "0\r\n\r\n");
    (void)deflateEnd(&stream);
}

/* The fuzzer cannot keep lengths and checksums right, so its input is also sent as a packed form. */
static void send_as_body(struct wf_bytes body)
{
    struct wf_buffer request = {0};
    struct visit one = {0};
    write_packed(body, &request);
    play(&one, wf_buffer_bytes(&request), request.length);
    if (one.handled)
        WF_ASSERT(one.handled == 1 && one.last_body.length == body.length &&
                  (!body.length || memcmp(one.last_body.data, body.data, body.length) == 0));
    else
        WF_ASSERT(MAX(body.length, request.length) > BODY_MAX &&
                  g_str_has_prefix(wf_buffer_string(&one.answers), "HTTP/1.1 413"));
    forget(&one);
    wf_buffer_fini(&request);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct wf_http_front front = {.handler = handle, .admit = admit, .slots = {2}};
    const struct wf_bytes bytes = {data, size};
    struct visit whole = {.answers_later = size % 2}, cut = {.answers_later = !(size % 2)};
    WF_ASSERT(http || wf_http_open(&http, &front, NULL) == 0);
    play(&whole, bytes, size);
    play(&cut, bytes, 1 + size / 32 + size % 7);
    fuzz_same(&whole.requests, &cut.requests);
    forget(&whole);
    forget(&cut);
    send_as_body(bytes);
    return 0;
}
