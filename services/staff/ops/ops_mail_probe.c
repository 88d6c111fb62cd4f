/* A test email to oneself.  The courier finds the address and words the report. */
#include "ops.h"

static const char *list_url(struct page *page)
{
    return staff_url(page, "%s", page->policy ? "/undelivered" : "/mail");
}

static void show(struct page *page, json_t *model)
{
    wf_put_flag(model, "narrow", true);
    wf_put_flag(model, "is_coordinator", page->policy != NULL);
    wf_put_text(model, "list", list_url(page));
    page_show(page, "ops_mail_probe.html", TEXT_TEST_EMAIL, model);
}

void ops_mail_probe_send(struct page *page)
{
    staff_record(page, &(struct staff_record_entry){.what = TEXT_DID_TEST});
    const struct page_answer *answer =
        page_act(page, &(struct page_call){
                           .message = WF_MESSAGE_MAIL_TEST_OWN,
                           .to = "courier",
                           .timeout = OPS_TIMEOUT_MS,
                           .is_optional = true,
                           .data = json_pack("{s:s,s:b}", "key", page->web.form_id, "send", true)});
    if (answer->is_ok || answer->reply == WF_REPLY_BUSY) {
        /* Without an answer it may have left or not, and the report's page finds out. */
        page_done(page, page_format(page, "%s/test/%s", list_url(page), page->web.form_id), NULL);
        return;
    }
    if (answer->has_come)
        page_problem(page, NULL, answer->text);
    show(page, json_object());
}

static void add_step(json_t *step, json_t *model)
{
    static const struct wf_value tones[] = {{"passed", "ok"}, {"failed", "bad"}, {NULL, "none"}};
    json_t *row = ops_add_row(model, "steps");
    (void)json_object_update(row, step);
    wf_put_flag(model, "has_steps", true);
    wf_put_text(row, "tone", staff_look_up(tones, wf_text_in(step, "state")));
}

void ops_mail_probe(struct page *page)
{
    const struct page_answer *answer =
        page_query(page, &(struct page_call){.message = WF_MESSAGE_MAIL_TEST_OWN,
                                             .to = "courier",
                                             .timeout = OPS_TIMEOUT_MS,
                                             .is_optional = true,
                                             .data = json_pack("{s:s}", "key", page->id)});
    const json_t *report = answer->json;
    const char *result = wf_text_in(report, "result");
    const char *lack = answer->reply == WF_REPLY_NOT_FOUND ? answer->text : TEXT_TEST_SILENT;
    bool is_underway = strcmp(result, "underway") == 0;
    bool refreshes = is_underway && !page_field(page, "still")[0];
    json_t *model =
        json_pack("{s:s,s:b,s:b,s:b}", "summary", report ? wf_text_in(report, "summary") : lack,
                  "is_underway", is_underway, "refreshes", refreshes, "is_accepted",
                  strcmp(result, "accepted") == 0);
    FOR_EACH_IN (step, json_object_get(report, "steps"))
        add_step(step, model);
    FOR_EACH_IN (row, json_object_get(report, "advice"))
        wf_put(ops_add_row(model, "advice"), "parts", ops_with_code(json_string_value(row)));
    if (report) {
        wf_put_text(model, "to", wf_text_in(page->me, "email"));
        wf_put_text(model, "asked", ops_moment(page, wf_number_in(report, "askedAtMs")));
    }
    show(page, model);
    if (refreshes && page->web.run.response.status == 200)
        http_field(&page->web.run.response, "Refresh", "2");
}
