/* The registrar's forms for many examinees at once: scheduling, moving, choosing exam forms, and holding and releasing
 * results.  They are rows of sittings_bulk_forms.def, where a form's `source` names the flag that an examinee needs to
 * be offered.  serve() lists those examinees with checkboxes, and sends the act for the checked ones.  A release goes
 * only to those whose result is still the one that the page showed. */
#include "sittings.h"

#include "sittings_texts.def"

static const struct staff_row forms[] = {
#include "sittings_bulk_forms.def"
    {0}};

/* True if the form was posted to act.  "Check all" and "Check none" (the field "all") post it too, so that it comes
 * back with what was typed.  A hidden button stands before them, since Enter presses the first one. */
static bool is_sent(struct page *page)
{
    return page->web.is_post && !page_field(page, "all")[0];
}

static bool starts_checked(const struct staff_form *form, const json_t *row)
{
    if (page_field(form->page, "all")[0])
        return page_field(form->page, "all")[0] == 'y';
    if (staff_form_is(form, "release"))
        return strcmp(wf_text_in(row, "stage"), "held") == 0;
    return staff_form_is(form, "hold") || staff_form_is(form, "choose");
}

/* A digest of one examinee's result as the page shows it.  The form sends it back. */
static const char *result_mark(struct page *page, const json_t *row)
{
    g_autofree char *shown = g_strjoin("|", wf_text_in(row, "id"), wf_text_in(row, "first_part"),
                                       wf_text_in(row, "second_part"), NULL);
    g_autofree char *sum = g_compute_checksum_for_string(G_CHECKSUM_SHA256, shown, -1);
    return page_format(page, "%.10s", sum);
}

static const char *obstacle_to(const struct staff_form *form, const json_t *row)
{
    if (!wf_flag_in(row, form->row->source))
        return TEXT_MOVED_ON;
    bool is_stale = staff_form_is(form, "release") &&
                    !strstr(page_field(form->page, "shown"), result_mark(form->page, row));
    return is_stale ? TEXT_RESULT_CHANGED : "";
}

static void offer(const struct staff_form *form, const json_t *rows)
{
    struct page *page = form->page;
    json_t *offered = json_array(), *checked = page_keep(page, json_array());
    FOR_EACH_IN (row, rows) {
        if (staff_form_is(form, "release"))
            wf_put_text(row, "result_mark", result_mark(form->page, row));
        wf_put_flag(row, "is_checked", !is_sent(page) && starts_checked(form, row));
        if (wf_flag_in(row, "is_checked"))
            (void)json_array_append(checked, json_object_get(row, "id"));
        if (wf_flag_in(row, form->row->source))
            (void)json_array_append(offered, row);
    }
    /* A form that comes back shows its boxes as they were sent, so "Check all" changes what was sent. */
    if (page->web.is_post && !is_sent(page))
        wf_put(page->web.fields, "examinee", json_incref(checked));
    staff_put_mail_pace(form->page, form->facts, form->row->letter, json_array_size(offered));
    wf_put(form->facts, "offered", offered);
}

static json_t *act_data_of(const struct staff_form *form, const json_t *row)
{
    json_t *data = json_object();
    wf_put_optional(data, "form", sittings_chosen_form(form, row));
    if (staff_form_is(form, "choose"))
        wf_put_text(data, "examId", wf_text_in(row, "examId"));
    return data;
}

static void choose(struct staff_bulk *bulk, const json_t *rows)
{
    const json_t *ids = page_fields(bulk->form.page, "examinee");
    json_auto_t *listed = json_object();
    FOR_EACH_IN (row, rows) {
        if (!wf_flag_in(row, "isEarlier"))
            (void)json_object_set(listed, wf_text_in(row, "id"), row);
    }
    FOR_EACH_IN (one, ids) {
        const char *id = json_string_value(one);
        if (!wf_id_is_valid(id))
            continue;
        json_t *row = json_object_get(listed, id);
        json_auto_t *gone = json_pack("{s:s s:s}", "id", id, "name", id);
        if (row)
            wf_put(row, "act_data", act_data_of(&bulk->form, row));
        staff_bulk_add(bulk, row ? row : gone, obstacle_to(&bulk->form, row));
    }
    if (!bulk->chosen)
        page_problem(bulk->form.page, "examinee", TEXT_CHOOSE_EXAMINEES);
}

/* Sends the act for the chosen examinees.  False: the form has a problem, or waits for an answer. */
static bool act(struct staff_bulk *bulk)
{
    struct staff_form *form = &bulk->form;
    struct page *page = form->page;
    const json_t *rows = staff_bulk_send(bulk, false);
    size_t count = json_array_size(rows);
    if (page_has_problems(page) || page_is_waiting(page))
        return false;
    for (size_t i = 0; !page->policy && i < count; i++)
        staff_record_also(page, wf_text_in(json_array_get(rows, i), "association"));
    const char *on = count ? wf_text_in(form->data, "sittingOn") : wf_text_in(form->facts, "on");
    const char *url = on[0] ? staff_url(page, "/sittings/%s", on) : "";
    const char *done = page_format_text(
        page, form->done,
        {"count", wf_counted((int64_t)count, TEXT_EXAMINEE_ONE, TEXT_EXAMINEE_MANY)});
    if (count == json_object_size(bulk->chosen)) {
        page_done(page, url, done);
        return true;
    }
    (void)staff_bulk_count(bulk);
    const json_t *out = json_object_get(form->facts, "out");
    FOR_EACH_IN (row, out) {
        wf_put_text(row, "refusal", sittings_refusal(page, wf_text_in(row, "refusal")));
    }
    wf_put_text(form->facts, "lead", done);
    wf_put_text(form->facts, "url", url);
    staff_form_show_step(form, "sittings_left_out.html");
    return true;
}

static void serve(struct page *page, const char *name, const char *view, const char *on)
{
    json_t *facts = page_keep(page, json_pack("{s:s}", "on", on));
    struct staff_bulk bulk = {.form = {page, facts, "application", .send = sittings_send},
                              .is_alone_a_form = true};
    if (!staff_form_open(&bulk.form, forms, name)) {
        page_not_found(page);
        return;
    }
    const char *only = is_sent(page)                          ? ""
                       : staff_form_is(&bulk.form, "release") ? "results"
                                                              : "dates";
    const json_t *rows = json_object_get(
        sittings_ask(page, view, json_pack("{s:s s:s}", "on", on, "only", only)), "rows");
    if (!rows)
        return;
    FOR_EACH_IN (row, rows) {
        if (wf_flag_in(row, bulk.form.row->source))
            sittings_offer_forms(&bulk.form, row, staff_form_is(&bulk.form, "move") ? "" : on);
    }
    if (is_sent(page)) {
        choose(&bulk, rows);
        if (act(&bulk))
            return;
    }
    offer(&bulk.form, rows);
    wf_put_text(facts, "lead", bulk.form.row->hint);
    wf_put_text(
        facts, "sitting",
        on[0] ? page_format_text(page, TEXT_SITTING, {"date", staff_day(page, sittings_date(on))})
              : "");
    wf_put_flag(facts, "narrow", false);
    staff_form_show(&bulk.form, "sittings_bulk_form");
}

void sittings_schedule(struct page *page)
{
    const char *on = page_field(page, "on");
    serve(page, "schedule", "waiting", sittings_date(on) ? on : "");
}

void sittings_act_on_many(struct page *page)
{
    if (sittings_date(page->id))
        serve(page, page->second_id, "sitting", page->id);
    else
        page_not_found(page);
}
