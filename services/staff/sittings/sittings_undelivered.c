/* Tells the registrar of results that did not reach their examinees.  The courier knows which emails failed.  Intake
 * says whom this registrar may see, which leaves out their own exam. */
#include "sittings.h"

#include "endorse/v1/ops.pb-c.h"

#include "sittings_texts.def"

enum { TIMEOUT_MS = 2000, NAMED_MAX = 40 }; /* so many IDs fit one question to intake */

/* NULL while the courier has not answered. */
static json_t *ask_courier(struct page *page, const char *unsent_of, unsigned instance)
{
    Endorse__V1__MailCauses question = ENDORSE__V1__MAIL_CAUSES__INIT;
    question.association = page->policy ? page->association : "";
    question.unsent_of = unsent_of;
    struct page_call call = {.message = WF_MESSAGE_MAIL_CAUSES,
                             .to = "courier",
                             .instance = instance,
                             .payload = &question.base,
                             .timeout = TIMEOUT_MS,
                             .is_optional = true};
    return page_query(page, &call)->json;
}

void sittings_add_undelivered(struct page *page)
{
    json_t *failed = page_keep(page, json_object()), *since = NULL;
    const char *id = NULL;
    for (unsigned i = 0; i < page_instances(page, WF_COURIER); i++) {
        json_t *answer = ask_courier(page, "results", i);
        json_object_foreach(answer, id, since)
        {
            if (json_object_size(failed) < NAMED_MAX)
                wf_put(failed, id, json_incref(since));
        }
    }
    if (!json_object_size(failed))
        return;
    const json_t *rows =
        json_object_get(sittings_ask(page, "found", json_pack("{s:O}", "among", failed)), "rows");
    FOR_EACH_IN (row, rows) {
        id = wf_text_in(row, "id");
        staff_todo(
            page, &(struct staff_todo){.key = page_format(page, "result-undelivered/%s", id),
                                       .title = page_format_text(page, TEXT_TODO_UNDELIVERED,
                                                                 {"name", wf_text_in(row, "name")}),
                                       .detail = TEXT_UNDELIVERED_MORE,
                                       .url = staff_url(page, "/examinees/%s", id),
                                       .button = TEXT_DO_SEE_EXAMINEE,
                                       .since = wf_number_in(failed, id)});
    }
}

/* The last letter that was asked for on a day from `from` to before `until`, or NULL.  An office for all associations
 * has another time zone than the examinee, so a letter may seem a day early. */
static const json_t *last_letter(const struct page *page, const json_t *letters, wf_date from,
                                 wf_date until)
{
    const json_t *last = NULL;
    FOR_EACH_IN (letter, letters) {
        wf_time at = wf_number_in(letter, "requested");
        wf_date day = staff_date_of(page, at) + 1;
        if (from <= day && day < until && at >= wf_number_in(last, "requested"))
            last = letter;
    }
    return last;
}

void sittings_mark_undelivered(struct page *page, json_t *attempts)
{
    const json_t *letters =
        json_object_get(ask_courier(page, page_format(page, "results/%s", page->id), 0), "unsent");
    wf_date until = INT32_MAX;
    FOR_EACH_IN (attempt, attempts) {
        wf_date on = sittings_date(wf_text_in(attempt, "resultOn"));
        const json_t *letter = on ? last_letter(page, letters, on, until) : NULL;
        const char *fate = "";
        if (letter && !wf_flag_in(letter, "sent"))
            fate = wf_flag_in(letter, "waiting") ? TEXT_RESULT_WAITS : TEXT_RESULT_UNDELIVERED;
        wf_put_text(attempt, "result_fate", on && !letters ? TEXT_RESULT_FATE_UNKNOWN : fate);
        until = on ? on : until;
    }
}
