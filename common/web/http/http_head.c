/* Reads the header block of a request, and writes that of a response.  http_head_open relies on http_guard.c to have
 * checked the syntax.  It splits the block in place with NULs, and keeps offsets, since the buffer may move while the
 * body arrives.  Every response gets the same security headers, and "no-store" unless it sets Cache-Control. */
#include "http_head.h"

#include "http_text.h"

#include <string.h>
#include <strings.h>
#include <time.h>

/* ---- requests ---- */

static char *skip_blanks(char *at)
{
    return at + strspn(at, " \t");
}

static void end_value(char *value, char *end)
{
    while (end > value && (end[-1] == ' ' || end[-1] == '\t'))
        end--;
    *end = '\0';
}

void http_head_open(struct http_head *head, char *block, size_t length)
{
    char *end = block + length - 2; /* the empty line */
    char *line = memchr(block, '\r', length);
    char *target = memchr(block, ' ', length);
    *target++ = '\0';
    *strchr(target, ' ') = '\0';
    head->method = strcmp(block, "POST") == 0   ? WF_HTTP_POST
                   : strcmp(block, "HEAD") == 0 ? WF_HTTP_HEAD
                                                : WF_HTTP_GET;
    head->is_options = strcmp(block, "OPTIONS") == 0;
    size_t origin = http_guard_origin_length((const uint8_t *)target, strlen(target));
    if (origin && target[origin] != '/')
        target[--origin] = '/'; /* an empty path becomes "/", over the host's last byte */
    head->target = (uint16_t)(target + origin - block);
    head->count = 0;
    for (line += 2; line < end;) {
        char *next = memchr(line, '\r', (size_t)(end - line) + 1);
        char *colon = memchr(line, ':', (size_t)(next - line));
        *colon = '\0';
        char *value = skip_blanks(colon + 1);
        end_value(value, next);
        head->fields[head->count].name = (uint16_t)(line - block);
        head->fields[head->count++].value = (uint16_t)(value - block);
        line = next + 2;
    }
}

static const char *find(const struct http_head *head, const char *block, const char *name,
                        bool last)
{
    const char *found = NULL;
    for (unsigned i = 0; i < head->count && (last || !found); i++) {
        if (strcasecmp(block + head->fields[i].name, name) == 0)
            found = block + head->fields[i].value;
    }
    return found;
}

const char *http_head_field(const struct http_head *head, const char *block, const char *name)
{
    return find(head, block, name, false);
}

const char *http_head_last(const struct http_head *head, const char *block, const char *name)
{
    return find(head, block, name, true);
}

/* Guards against DNS rebinding: a foreign site can point its name at this machine.  The browser then
 * connects locally but sends that name as Host. */
static bool host_is_local(const char *host)
{
    static const char *const names[] = {"localhost", "127.0.0.1", "[::1]"};
    for (size_t i = 0; host && i < sizeof names / sizeof names[0]; i++) {
        size_t length = strlen(names[i]);
        if (strncasecmp(host, names[i], length) == 0 &&
            (host[length] == '\0' || host[length] == ':'))
            return true;
    }
    return false;
}

bool http_head_is_local(const struct http_head *head, const char *block)
{
    return host_is_local(http_head_field(head, block, "Host")) &&
           !http_head_field(head, block, "X-Forwarded-For") &&
           !http_head_field(head, block, "Forwarded") && !http_head_field(head, block, "X-Real-IP");
}

/* ---- answers ---- */

static const char usual_fields[] =
#define HTTP_USUAL(name, value) name ": " value "\r\n"
#include "http_usual.def"
#undef HTTP_USUAL
    ;

/* A field whose value has a line break is dropped, to prevent header injection. */
static void write_field(struct wf_buffer *out, const char *name, const char *value)
{
    if (!strpbrk(value, "\r\n"))
        wf_buffer_format(out, "%s: %s\r\n", name, value);
}

static void write_date(struct wf_buffer *out, time_t now)
{
    char text[40];
    struct tm parts;
    if (gmtime_r(&now, &parts) && strftime(text, sizeof text, "%a, %d %b %Y %H:%M:%S GMT", &parts))
        write_field(out, "Date", text);
}

void http_head_write(const struct wf_http_response *response, bool keeps, time_t now,
                     struct wf_buffer *out)
{
    bool cached = false;
    wf_buffer_format(out, "HTTP/1.1 %u %s\r\n", response->status,
                     http_status_phrase(response->status));
    write_date(out, now);
    wf_buffer_format(out,
                     "Content-Security-Policy: default-src 'self'; frame-ancestors %s; "
                     "form-action 'self'; base-uri 'none'; object-src 'none'\r\n",
                     response->may_be_framed ? "*" : "'none'");
    wf_buffer_text(out, usual_fields);
    for (unsigned i = 0; i < WF_HTTP_FIELDS_MAX && response->fields[i].name; i++) {
        cached |= strcasecmp(response->fields[i].name, "Cache-Control") == 0;
        write_field(out, response->fields[i].name, response->fields[i].value);
    }
    if (!cached)
        write_field(out, "Cache-Control", "no-store");
    if (response->type)
        write_field(out, "Content-Type", response->type);
    if (response->status != 304)
        wf_buffer_format(out, "Content-Length: %zu\r\n", response->body.length);
    wf_buffer_text(out, keeps ? "\r\n" : "Connection: close\r\n\r\n");
}
