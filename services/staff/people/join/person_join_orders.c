/* Joins that staff have ordered.  Like an erasure, one can be undone until it is due, and is shown meanwhile on Today
 * and on the pages of both records.  One that could not be carried out stays there until it is dismissed. */
#include "people/people.h"

#include "people/people_texts.def"

static json_t *order_model(struct page *page, const json_t *row)
{
    const json_t *ends = json_object_get(row, "ends"), *stays = json_object_get(row, "stays");
    bool has_failed = wf_flag_in(row, "hasFailed");
    const char *title =
        page_format_text(page, has_failed ? TEXT_JOIN_FAILED : TEXT_JOIN_WAITS,
                         {"ends", ends ? people_name(page, ends) : TEXT_JOIN_GONE},
                         {"stays", stays ? people_name(page, stays) : TEXT_JOIN_GONE},
                         {"time", staff_clock(page, wf_number_in(row, "at"))});
    json_t *model = json_pack("{s:s s:s s:s s:b}", "title", title, "ends", wf_text_in(row, "id"),
                              "into", wf_text_in(row, "into"), "has_failed", has_failed);
    wf_put_text(model, "compare",
                ends && stays ? staff_url(page, "/people/%s/join?other=%s", wf_text_in(stays, "id"),
                                          wf_text_in(ends, "id"))
                              : "");
    return model;
}

json_t *person_join_orders(struct page *page, const char *id)
{
    const json_t *joins =
        people_view(page, WF_MESSAGE_PEOPLE_READ, "joins", json_pack("{s:s}", "person", id));
    return staff_models(page, json_object_get(joins, "rows"), order_model);
}

bool person_awaits_join(struct page *page, const char *id)
{
    const json_t *orders = page_keep(page, person_join_orders(page, id));
    return ANY_IN(order, orders, !wf_flag_in(order, "has_failed"));
}

/* The page's ID is that of the record that would end, which may be gone.  The field "back" is the one that was shown. */
void person_undo_join(struct page *page)
{
    const char *into = page_field(page, "into"), *back = page_field(page, "back");
    bool has_failed = page_field(page, "failed")[0];
    staff_record(
        page, &(struct staff_record_entry){
                  .what = has_failed ? TEXT_RECORD_JOIN_FAILED : TEXT_RECORD_JOIN_UNDONE,
                  .about = page_format(page, "person/%s", wf_id_is_valid(into) ? into : page->id),
                  .undoes = TEXT_RECORD_JOIN});
    struct page_call call = {.message = WF_MESSAGE_JOIN_UNDONE,
                             .data = json_pack("{s:s}", "otherPersonId", into)};
    if (people_act(page, page->id, call)->is_ok)
        page_done(page, staff_url(page, "/people/%s", wf_id_is_valid(back) ? back : page->id),
                  TEXT_JOIN_UNDONE);
    else
        page_show(page, "people_not_undone.html", TEXT_JOIN_NOT_UNDONE,
                  json_pack("{s:b}", "narrow", true));
}

void person_joins_today(struct page *page)
{
    const json_t *rows =
        json_object_get(people_view(page, WF_MESSAGE_PEOPLE_READ, "joins", NULL), "rows");
    FOR_EACH_IN (row, rows) {
        const json_t *model = page_keep(page, order_model(page, row));
        const json_t *shown =
            json_object_get(row, json_object_get(row, "stays") ? "stays" : "ends");
        bool has_failed = wf_flag_in(row, "hasFailed");
        wf_time at = wf_number_in(row, "at");
        staff_todo(page,
                   &(struct staff_todo){
                       .key = page_format(page, "join/%s", wf_text_in(row, "id")),
                       .title = wf_text_in(model, "title"),
                       .detail = has_failed ? TEXT_JOIN_FAILED_DETAIL : TEXT_JOIN_WAITS_DETAIL,
                       .url = staff_url(page, "/people/%s", wf_text_in(shown, "id")),
                       .button = TEXT_JOIN_OPEN,
                       .person = wf_text_in(shown, "id"),
                       .name = people_name(page, shown),
                       .since = has_failed ? at : 0,
                       .due = has_failed ? 0 : staff_date_of(page, at)});
    }
}
