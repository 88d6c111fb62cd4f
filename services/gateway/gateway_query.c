/* Gives every list the same paging.  GATEWAY 2.3. */

#include "gateway.h"

void gateway_page_next(json_t *page, const char *cursor)
{
    wf_put(page, "next", cursor && *cursor ? json_string(cursor) : json_null());
}
