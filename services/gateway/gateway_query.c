/* Reads queries, and gives every list the same paging.  GATEWAY 2.3. */

#include "gateway.h"
#include "wf_say.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "gateway_texts.def"
#include "request_texts.def"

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

bool gateway_query_number(const struct http_form *query, const char *name, int64_t fallback,
                          int64_t least, int64_t most, int64_t *number)
{
    const char *text = http_form_value(query, name);
    *number = fallback;
    return !text || g_ascii_string_to_signed(text, 10, least, most, number, NULL);
}

void gateway_page_next(json_t *page, const char *cursor)
{
    wf_put(page, "next", cursor && *cursor ? json_string(cursor) : json_null());
}
