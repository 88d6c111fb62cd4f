/* Earlier releases did not write inactive endorsements to the registry's index. */
#include "people/people.h"

bool staff_index_old_standings(struct page *page)
{
    g_autoptr(GPtrArray) ids =
        people_ids(page, WF_MESSAGE_RENEWALS_READ, json_pack("{s:s}", "list", "unindexed"));
    bool are_done = ids != NULL && ids->len <= PEOPLE_BULK_MAX;
    for (guint i = 0; ids && i < MIN(ids->len, (guint)PEOPLE_BULK_MAX); i++) {
        struct page_call call = {.message = WF_MESSAGE_STANDING_INDEXED,
                                 .data = json_object(),
                                 .to = page_format(page, "renewal/standing/%s~%s",
                                                   page->association, (const char *)ids->pdata[i])};
        are_done &= page_side_act(page, &call)->is_ok;
    }
    return are_done;
}
