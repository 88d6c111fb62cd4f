/* Reads queries, and gives every list the same paging.  GATEWAY 2.3. */

#include "gateway.h"
#include "wf_say.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "gateway_texts.def"
#include "request_texts.def"

enum { LIMIT_DEFAULT = 100, LIMIT_MAX = 500 };

static bool number_read(const char *text, int64_t *number)
{
    size_t digits = strspn(text, "0123456789");
    if (!digits || digits > 18 || text[digits])
        return false;
    *number = strtoll(text, NULL, 10);
    return true;
}

bool gateway_query_number(const struct http_form *query, const char *name, int64_t fallback,
                          int64_t least, int64_t most, int64_t *number)
{
    const char *text = http_form_value(query, name);
    *number = fallback;
    return !text || (number_read(text, number) && *number >= least && *number <= most);
}

bool gateway_query_time(const struct http_form *query, const char *name, wf_time *time)
{
    const char *text = http_form_value(query, name);
    *time = 0;
    return !text || number_read(text, time) || wf_time_parse(text, time);
}

bool gateway_query_read(struct gateway *gateway, const struct wf_http_request *request,
                        struct http_form *query)
{
    struct wf_error error = {0};
    struct wf_bytes bytes = wf_bytes_of(request->query);
    if (http_form_read(query, bytes, &error) == 0)
        return true;
    gateway_send_problem(gateway, request->ticket, 400, TEXT_QUERY_MALFORMED, "query", "invalid");
    return false;
}

static void send_unknown(struct gateway *gateway, uint64_t ticket, const char *name, char **known)
{
    struct wf_buffer names = {0}, text = {0};
    wf_say_list(&names, (const char *const *)known, g_strv_length(known));
    wf_say(&text, TEXT_QUERY_UNKNOWN, {"names", wf_buffer_string(&names)});
    gateway_send_problem(gateway, ticket, 400, wf_buffer_string(&text), name, "unknown-parameter");
    wf_buffer_fini(&names);
    wf_buffer_fini(&text);
}

bool gateway_query_only(struct gateway *gateway, const struct wf_http_request *request,
                        struct http_form *query, const char *names)
{
    if (!gateway_query_read(gateway, request, query))
        return false;
    g_auto(GStrv) known = g_strsplit(names, " ", 0);
    for (size_t i = 0; i < query->count; i++) {
        const struct http_pair *pair = &query->pairs[i];
        if (strcmp(pair->name, "_") == 0) /* HTTP libraries add it to get past caches */
            continue;
        if (!g_strv_contains((const char *const *)known, pair->name))
            send_unknown(gateway, request->ticket, pair->name, known);
        else if (strcmp(http_form_value(query, pair->name), pair->value) != 0)
            gateway_send_problem(gateway, request->ticket, 400, TEXT_QUERY_REPEATED, pair->name,
                                 "repeated-parameter");
        else
            continue;
        http_form_fini(query);
        return false;
    }
    return true;
}

bool gateway_query_limit(struct gateway *gateway, const struct wf_http_request *request,
                         const struct http_form *query, int64_t *limit)
{
    if (gateway_query_number(query, "limit", LIMIT_DEFAULT, 1, LIMIT_MAX, limit))
        return true;
    gateway_send_problem(gateway, request->ticket, 400, TEXT_BAD_LIMIT, "limit", "invalid");
    return false;
}

void gateway_page_next(json_t *page, const char *cursor)
{
    wf_put(page, "next", cursor && *cursor ? json_string(cursor) : json_null());
}
