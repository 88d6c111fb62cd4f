/* After a restore, associations must enter work again, and portals must send events again.  Operations sees here how
 * far they are, in counts and without names, and other pages of operations get the restores that they must mention. */
#include "restores_ops.h"

#include "ops/ops.h"
#include "ops/ops_portals.h"

static void add_association(struct page *page, const struct wf_association *association,
                            json_t *model)
{
    const char *to = page_format(page, "intake/restores/%s", association->id);
    wf_time at = wf_number_in(model, "at");
    const json_t *notices =
        json_object_get(page_ask(page, WF_MESSAGE_RESTORES_ASKED, to, NULL), "rows");
    const json_t *notice = FIRST_IN(one, notices, wf_number_in(one, "at") == at);
    if (!notice)
        return;
    const json_t *acts = staff_ask_rows(page, WF_MESSAGE_RESTORES_ASKED, to,
                                        json_pack("{s:I}", "at", (json_int_t)at));
    json_t *row = ops_add_row(model, "associations");
    wf_put_text(row, "name", association->name);
    wf_put_text(row, "count", wf_number(json_array_size(acts)));
    wf_put_flag(row, "is_whole", wf_flag_in(notice, "isListed"));
    wf_put_flag(row, "is_settled", wf_number_in(notice, "settled") & STAFF_COORDINATOR);
}

/* The notice has some number above `last_kept`.  So a webhook is surely past it only when nothing waits. */
static const char *reach_of(const json_t *portal, int64_t last_kept)
{
    if (!wf_flag_in(portal, "has_webhook"))
        return "is_unknown";
    if (wf_number_in(portal, "delivered") <= last_kept)
        return "is_untold";
    return wf_number_in(portal, "delivered") < wf_number_in(portal, "outcomes") ? "is_behind"
                                                                                : "is_past";
}

void restores_add_others(struct page *page, json_t *notice)
{
    for (int32_t i = 0; i < page->book->count; i++)
        add_association(page, &page->book->associations[i], notice);
    const json_t *last_kept = json_object_get(notice, "lastKept");
    if (!json_object_size(last_kept))
        return;
    const json_t *portals = ops_portals_progress(page);
    wf_put_flag(notice, "lacks_portals", !portals);
    wf_put_text(notice, "resend_from", ops_moment(page, wf_number_in(notice, "resendSince")));
    FOR_EACH_IN (portal, portals) {
        const char *id = wf_text_in(portal, "id");
        if (!json_object_get(last_kept, id))
            continue;
        json_t *row = ops_add_row(notice, "portals");
        wf_put_text(row, "portal", id);
        wf_put_flag(row, reach_of(portal, wf_number_in(last_kept, id)), true);
    }
}

void restores_add_since(struct page *page, wf_time time, json_t *model)
{
    if (wf_config_number(wf_worker_config(page->web.worker), "restored_ms") <= time)
        return;
    const struct page_call call = {.message = WF_MESSAGE_RESTORES_ASKED,
                                   .to = "intake/restores/" STAFF_OPS,
                                   .timeout = OPS_TIMEOUT_MS,
                                   .is_optional = true};
    const json_t *notices = json_object_get(page_query(page, &call)->json, "rows");
    FOR_EACH_IN (notice, notices) {
        wf_time at = wf_number_in(notice, "at");
        if (at <= time)
            continue;
        json_t *row = ops_add_row(model, "restores");
        wf_put_text(row, "id", page_format(page, "%lld", (long long)at));
        wf_put_text(row, "from", ops_moment(page, wf_number_in(notice, "since")));
        wf_put_text(row, "until", ops_moment(page, at));
    }
}
