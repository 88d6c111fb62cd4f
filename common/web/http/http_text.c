/* Small helpers for HTTP handlers: URL escapes, cookies, entity tags, errors as application/problem+json, and routes.
 * In a route's pattern, the segment "{}" matches any one segment of the path, which becomes a parameter. */
#include "http_text.h"

#include "wf_member.h"

#include <glib.h>
#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

char *http_path_decode(const char *path, size_t length)
{
    char *text =
        g_uri_unescape_segment(path, path + length, NULL); /* refuses a malformed escape, and %00 */
    if (text && !g_utf8_validate(text, -1, NULL))
        g_clear_pointer(&text, g_free);
    return text;
}

void http_url_component(struct wf_buffer *url, const char *text)
{
    g_autofree char *escaped = g_uri_escape_string(text, NULL, FALSE);
    wf_buffer_text(url, escaped);
}

bool http_cookie(const char *header, const char *name, char *value, size_t size)
{
    size_t name_length = strlen(name);
    while (header && *header) {
        header += strspn(header, "; ");
        size_t length = strcspn(header, ";");
        if (length > name_length && header[name_length] == '=' &&
            !memcmp(header, name, name_length)) {
            length -= name_length + 1;
            if (length >= size)
                return false;
            memcpy(value, header + name_length + 1, length);
            value[length] = '\0';
            return true;
        }
        header += length;
    }
    return false;
}

void http_etag(struct wf_bytes bytes, char etag[static HTTP_ETAG_SIZE])
{
    char *digest = g_compute_checksum_for_data(G_CHECKSUM_SHA256, bytes.data, bytes.length);
    (void)snprintf(etag, HTTP_ETAG_SIZE, "\"%.32s\"", digest);
    g_free(digest);
}

bool http_etag_matches(const char *if_none_match, const char *etag)
{
    if (!if_none_match)
        return false;
    return strcmp(if_none_match, "*") == 0 || strstr(if_none_match, etag) != NULL;
}

const char *http_status_phrase(unsigned status)
{
    static const struct {
        unsigned status;
        const char *phrase;
    } phrases[] = {{200, "OK"},
                   {202, "Accepted"},
                   {207, "Multi-Status"},
                   {303, "See Other"},
                   {304, "Not Modified"},
                   {400, "Bad Request"},
                   {401, "Unauthorized"},
                   {403, "Forbidden"},
                   {404, "Not Found"},
                   {405, "Method Not Allowed"},
                   {409, "Conflict"},
                   {413, "Content Too Large"},
                   {414, "URI Too Long"},
                   {415, "Unsupported Media Type"},
                   {417, "Expectation Failed"},
                   {422, "Unprocessable Content"},
                   {429, "Too Many Requests"},
                   {431, "Request Header Fields Too Large"},
                   {500, "Internal Server Error"},
                   {501, "Not Implemented"},
                   {503, "Service Unavailable"},
                   {505, "HTTP Version Not Supported"}};
    for (size_t i = 0; i < sizeof phrases / sizeof phrases[0]; i++) {
        if (phrases[i].status == status)
            return phrases[i].phrase;
    }
    return "Answer";
}

void http_problem(struct wf_http_response *response, struct wf_buffer *body, unsigned status,
                  const char *detail, const char *field, const char *reason)
{
    json_t *object = json_object();
    wf_put_optional(object, "type", "about:blank");
    wf_put_optional(object, "title", http_status_phrase(status));
    wf_put_number(object, "status", status);
    wf_put_optional(object, "detail", detail);
    wf_put_optional(object, "field", field);
    wf_put_optional(object, "reason", reason);
    char *text = json_dumps(object, JSON_COMPACT);
    WF_ASSERT(text);
    wf_buffer_text(body, text);
    wf_buffer_text(body, "\n");
    free(text);
    json_decref(object);
    response->status = status;
    response->type = "application/problem+json";
    response->body = wf_buffer_bytes(body);
}

void http_field(struct wf_http_response *response, const char *name, const char *value)
{
    for (unsigned i = 0; i < WF_HTTP_FIELDS_MAX; i++) {
        if (response->fields[i].name)
            continue;
        response->fields[i] = (struct wf_http_field){.name = name, .value = value};
        return;
    }
    WF_ASSERT(!"room for one more header");
}

/* ---- routes ---- */

static bool segment_matches(const char *pattern, size_t pattern_length, const char *path,
                            size_t length, struct http_params *params, unsigned *used)
{
    if (pattern_length != 2 || memcmp(pattern, "{}", 2) != 0)
        return pattern_length == length && memcmp(pattern, path, length) == 0;
    if (!length || length > HTTP_PARAM_MAX || *used == HTTP_PARAMS_MAX)
        return false;
    memcpy(params->values[*used], path, length);
    params->values[*used][length] = '\0';
    (*used)++;
    return true;
}

static bool path_matches(const char *pattern, const char *path, struct http_params *params)
{
    unsigned used = 0;
    for (unsigned i = 0; i < HTTP_PARAMS_MAX; i++)
        params->values[i][0] = '\0';
    while (*pattern == '/' && *path == '/') {
        size_t pattern_length = strcspn(++pattern, "/");
        size_t length = strcspn(++path, "/");
        if (!segment_matches(pattern, pattern_length, path, length, params, &used))
            return false;
        pattern += pattern_length;
        path += length;
    }
    return !*pattern && !*path;
}

const struct http_route *http_route_find(const struct http_route *routes, size_t count,
                                         enum wf_http_method method, const char *path,
                                         struct http_params *params, unsigned *status)
{
    *status = 404;
    params->pattern = NULL;
    for (size_t i = 0; i < count; i++) {
        if (!path_matches(routes[i].pattern, path, params))
            continue;
        if (routes[i].post == (method == WF_HTTP_POST)) {
            params->pattern = routes[i].pattern;
            return &routes[i];
        }
        *status = 405;
    }
    return NULL;
}
