/* The parts of "Enter a renewal" that come with the form and its signatures when someone renews on paper: lines of
 * hours, the membership, and the check.  The form's rows are in people_forms.def.  This file reads these fields, sends
 * their acts, and adds them to the page's model.
 *
 * The parts are separate acts, so a refusal can leave some of them saved, and the page then says which.  The IDs of the
 * hours and the check come from one key that the form carries from try to try, so sending it again enters nothing
 * twice.  The check is sent last, because it may take the form's date, which renewal must accept first. */
#include "checks.h"

#include "import_entries_on_record.h"
#include "import_person_and_events.h"
#include "people/import_trial.h"
#include "people/payment/payment_entry.h"
#include "people/people.h"
#include "people/people_form.h"
#include "people/person_payment.h"
#include "wf_hours_form.h"
#include "wf_titles.h"
#include "wf_validate.h"

#include "checks_texts.def"
#include "people/people_texts.def"

enum { HOURS_LINES = 6, LINES_IN_SIGHT = 2 };

static const struct payment_fields check_fields = {"amount", "received", "method",        "number",
                                                   "aside",  "another",  .meant = "meant"};

static const char *field(struct page *page, const char *name, int line)
{
    return page_format(page, "hours-%s-%d", name, line);
}

static const char *typed(struct page *page, const char *name, int line)
{
    return page_field(page, field(page, name, line));
}

static bool has_hours(struct page *page, int line)
{
    return typed(page, "amount", line)[0] || typed(page, "from", line)[0] ||
           typed(page, "until", line)[0] || typed(page, "what", line)[0];
}

bool paper_has_entries(struct page *page)
{
    bool has = payment_is_typed(page, check_fields) || page_field(page, "until")[0];
    for (int line = 1; line <= HOURS_LINES; line++)
        has |= has_hours(page, line);
    return has;
}

/* ---- reading ---- */

/* Renewal would refuse the form too, but only after its hours were saved, and in words for someone who is early. */
bool paper_refuse_early_form(const struct staff_form *form)
{
    struct page *page = form->page;
    wf_date on = wf_day_to_look_up(page_field(page, "on"));
    wf_date opens = people_int(person_of(form), "opensOn");
    bool is_early = on != WF_NO_DATE && on < opens && opens <= page->today;
    if (is_early)
        page_problem(page, "on",
                     page_format_text(page, TEXT_PAPER_EARLY, {"date", staff_day(page, opens)}));
    return is_early;
}

static bool has_form_on_record(const json_t *person)
{
    const json_t *endorsements = json_object_get(person, "endorsements");
    wf_date opens = people_int(person, "opensOn");
    return opens != 0 && ANY_IN(one, endorsements,
                                wf_flag_in(one, "isDue") && people_int(one, "formOn") >= opens);
}

/* The date starts as today, and December's mail is often entered in January. */
void paper_ask_if_late(const struct staff_form *form)
{
    struct page *page = form->page;
    const json_t *offered = json_object_get(form->facts, "forms"),
                 *chosen = page_fields(page, "endorsement");
    wf_date on = wf_day_to_look_up(page_field(page, "on")),
            paid_on = wf_day_to_look_up(page_field(page, check_fields.day)), due = on;
    if (on == WF_NO_DATE || on > page->today || has_form_on_record(person_of(form)))
        return;
    FOR_EACH_IN (kind, chosen) {
        wf_date its =
            people_int(wf_array_find(offered, "kind", json_string_value(kind)), "in_time_until");
        if (its != 0)
            due = MIN(due, its);
    }
    if (on > due && (on == page->today || (paid_on != WF_NO_DATE && paid_on <= due)))
        page_ask_sure(page, "on", staff_iso(page, on),
                      page_format_text(page, TEXT_PAPER_LATE, {"date", staff_day(page, on)},
                                       {"due", staff_day(page, due)}),
                      page_format_text(page, TEXT_PAPER_IS_DATED, {"date", staff_day(page, on)}));
}

/* A paper form can list hours only through its own date.  For a form dated March 10, "March" ends
 * on March 10, and a later day is an error. */
static bool read_line(const struct staff_form *form, int line, struct import_row *row)
{
    struct page *page = form->page;
    const char *what = typed(page, "what", line), *problem = NULL;
    wf_date form_on =
        wf_typed_day(page_field(page, "on"), page_days(page, WF_ANY_DAY), NULL).days.first;
    struct wf_hours_form fields = {field(page, "topic", line),
                                   field(page, "amount", line),
                                   field(page, "from", line),
                                   field(page, "until", line),
                                   field(page, "what", line),
                                   .latest = form_on != WF_NO_DATE ? MIN(form_on, page->today)
                                                                   : page->today,
                                   .if_late = TEXT_PAPER_HOURS_LATER,
                                   .locale = page->locale};
    people_read_hours(form, fields, row);
    const char *id = row->provider[0] ? people_supervisor(page, row->provider, &problem) : NULL;
    if (id && !id[0])
        page_problem(page, field(page, "what", line), problem);
    (void)g_strlcpy(row->provider_id, id ? id : "", sizeof row->provider_id);
    if (row->topic < IMPORT_SUPERVISION && what[0])
        row->title =
            page_required(page, field(page, "what", line), WF_MAX_activity_added_title, "");
    return row->topic && row->hundredths && row->on && (!row->provider[0] || row->provider_id[0]);
}

/* Hours whose IDs begin with `key` are this form's own, from an earlier try. */
static void doubt_repeat(struct page *page, const struct import_row *row, const char *key,
                         json_t *doubts)
{
    struct import_source source = people_source(page);
    const json_t *alike =
        json_object_get(page_keep(page, import_ask_alike(&source, IMPORT_HOURS, row)), "alike");
    FOR_EACH_IN (one, alike) {
        if (!g_str_has_prefix(wf_text_in(one, "id"), key))
            wf_append(doubts, json_string(page_format_text(
                                  page, TEXT_DOUBT_ON_RECORD,
                                  {"entry", people_describe_hours(page, row, one)})));
    }
}

/* The rule is that for hours on record.  Overlapping hours with one supervisor are refused, so a yes would lead nowhere. */
static bool may_repeat(const struct import_row *row, const struct import_row *other)
{
    bool is_supervision = row->topic >= IMPORT_SUPERVISION;
    if (is_supervision != (other->topic >= IMPORT_SUPERVISION) || row->on > other->until ||
        row->until < other->on)
        return false;
    return is_supervision
               ? !row->provider_id[0] || strcmp(row->provider_id, other->provider_id) != 0
               : !wf_titles_plainly_differ(row->title ? row->title : "",
                                           other->title ? other->title : "");
}

/* `rows` is indexed by line, and a line that was not read has no hours. */
static void doubt_lines_above(struct page *page, const struct import_row *rows, int line,
                              json_t *doubts)
{
    for (int above = 1; above < line; above++) {
        const struct import_row *other = &rows[above];
        if (!other->hundredths || !may_repeat(&rows[line], other))
            continue;
        json_auto_t *entry = json_pack("{s:i s:i s:i s:s*}", "on", other->on, "until", other->until,
                                       "amount", other->hundredths, "title", other->title);
        wf_append(doubts, json_string(page_format_text(
                              page, TEXT_DOUBT_LINE_ABOVE, {"line", wf_number(line)},
                              {"above", wf_number(above)},
                              {"entry", people_describe_hours(page, other, entry)})));
    }
}

static void read_hours(struct staff_form *form, const struct staff_row *field_row)
{
    struct page *page = form->page;
    const char *key = checks_key(page, "paper");
    json_t *doubts = staff_list_in(form->facts, "doubts");
    struct import_row rows[HOURS_LINES + 1] = {};
    for (int line = 1; line <= HOURS_LINES; line++) {
        struct import_row row;
        struct import_act act;
        if (!has_hours(page, line) || !read_line(form, line, &row))
            continue;
        json_t *data = json_object();
        (void)g_strlcpy(row.id, wf_text_in(form->facts, "id"), sizeof row.id);
        (void)g_snprintf(row.whose.entry, sizeof row.whose.entry, "%s-%d", key, line);
        doubt_repeat(page, &row, key, doubts);
        rows[line] = row;
        doubt_lines_above(page, rows, line, doubts);
        import_act_fill(&act, &row, IMPORT_PART_FACT, &(struct import_terms){.kind = IMPORT_HOURS});
        import_hours_event(&act.payload.base, NULL, data);
        wf_append(staff_list_in(form->data, field_row->name),
                  json_pack("{s:i s:o}", "line", line, "event", data));
    }
    if (json_array_size(doubts) == 0)
        return;
    wf_put_text(form->facts, "doubts_mark", checks_mark(page, doubts));
    if (strcmp(page_field(page, "sure"), checks_mark(page, doubts)) != 0)
        page_problem(page, "sure", TEXT_PAPER_DOUBTS);
}

/* This form cannot shorten a membership.  That could reopen a renewal, and only the membership form
 * warns of it. */
static void read_member(struct staff_form *form, const struct staff_row *row)
{
    struct page *page = form->page;
    if (!page_field(page, row->field)[0])
        return;
    wf_date until = page_date_field(page, row->field, page_days(page, WF_MEMBERSHIP));
    if (until == WF_NO_DATE)
        return;
    wf_put_text(form->data, row->name, staff_iso(page, until));
    if (until < people_int(person_of(form), "memberUntil"))
        page_problem(page, row->field,
                     page_format_text(page, TEXT_PAPER_MEMBER_LONGER,
                                      {"date", people_day(page, person_of(form), "memberUntil")}));
}

static void read_check(struct staff_form *form, const struct staff_row *row)
{
    struct page *page = form->page;
    struct payment_fields fields = check_fields;
    struct payment_entry entry = {.person = wf_text_in(form->facts, "id"),
                                  .id = checks_key(page, "paper")};
    (void)row;
    if (!page_field(page, fields.day)[0]) {
        fields.day = "on";
        /* The form's date has its message already, and needs no second one as the check's date. */
        if (wf_typed_day(page_field(page, "on"), page_days(page, WF_RECENT), NULL).verdict ==
            WF_TYPED_PROBLEM)
            return;
    }
    if (payment_is_typed(page, check_fields) && payment_read(page, fields, &entry, form->facts))
        payment_put(page, &entry, form->data);
}

const struct staff_field paper_hours_field = {.read = read_hours};
const struct staff_field paper_member_field = {.read = read_member};
const struct staff_field paper_check_field = {.read = read_check};

/* ---- sending ---- */

/* Sends one part, and lists it as `part` in the fact "saved" if it goes through. A refusal whose reason ends in
 * "-differs" is reworded, because owners refuse a changed entry in words meant for portals. */
static bool send_part(struct staff_form *form, struct page_call call, const char *part)
{
    call.is_optional = true;
    const struct page_answer *answer = staff_form_act(form, call);
    if (answer->is_ok)
        wf_append(staff_list_in(form->facts, "saved"), json_string(part));
    else if (answer->has_come)
        page_problem(form->page, call.field,
                     g_str_has_suffix(answer->reason, "-differs") ? TEXT_PAPER_SAVED_BEFORE
                                                                  : answer->text);
    return answer->is_ok;
}

bool paper_send(struct staff_form *form, struct page_call call)
{
    call.field = form->act->field;
    return send_part(form, call, form->act->label);
}

bool paper_send_hours(struct staff_form *form, struct page_call call)
{
    struct page *page = form->page;
    const json_t *lines = json_object_get(page_keep(page, call.data), "lines");
    FOR_EACH_IN (one, lines) {
        int line = people_int(one, "line");
        call.number = (unsigned)line;
        call.field = field(page, "from", line);
        call.data = json_copy(json_object_get(one, "event"));
        if (!send_part(form, call,
                       page_format_text(page, TEXT_PAPER_HOURS_LINE, {"line", wf_number(line)})))
            return false;
    }
    return true;
}

/* ---- the page ---- */

static json_t *line_model(struct page *page, int line)
{
    static const char *const names[] = {"topic", "amount", "from", "until", "what"};
    json_t *model = json_pack("{s:i}", "line", line);
    g_autoptr(GString) errors = g_string_new(NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        const char *name = field(page, names[i], line);
        wf_put_text(model, names[i], page_field(page, name));
        wf_put_text(model, page_format(page, "%s_marks", names[i]), page_invalid_of(page, name));
        g_string_append(errors, page_error_of(page, name));
    }
    wf_put_text(model, "errors", errors->str);
    return model;
}

/* Tells the coordinator which parts were saved. The acts stop at the first that fails, and those before it stay. */
static void report_saved_parts(const struct staff_form *form)
{
    struct page *page = form->page;
    const json_t *saved = json_object_get(form->facts, "saved");
    g_autoptr(GPtrArray) parts = g_ptr_array_new();
    struct wf_buffer list = {0};
    FOR_EACH_IN (sentence, saved)
        g_ptr_array_add(parts, (char *)json_string_value(sentence));
    if (form->act->message == WF_MESSAGE_STANDING_FEE_PAID && page_field(page, "endorsement")[0])
        g_ptr_array_add(parts, (char *)TEXT_PAPER_FORM);
    if (parts->len == 0)
        return;
    wf_format_list(&list, (const char *const *)parts->pdata, parts->len);
    page_problem(
        page, NULL,
        page_format_text(page, TEXT_PAPER_PARTLY, {"parts", page_own_buffer(page, &list)}));
}

void paper_add_facts(const struct staff_form *form)
{
    struct page *page = form->page;
    const json_t *person = person_of(form);
    for (int line = 1; line <= HOURS_LINES; line++) {
        wf_append(staff_list_in(form->facts, line <= LINES_IN_SIGHT ? "first_hours" : "more_hours"),
                  line_model(page, line));
        if (line > LINES_IN_SIGHT && has_hours(page, line))
            wf_put_flag(form->facts, "has_more_hours", true);
    }
    for (enum import_topic topic = IMPORT_TRAINING; topic < IMPORT_TOPIC_COUNT; topic++)
        wf_append(staff_list_in(form->facts, "kinds_of_hours"),
                  json_string(import_topic_name(topic)));
    wf_put_flag(form->facts, "form_on_record", has_form_on_record(person));
    wf_put_text(form->facts, "owed_now", payment_money(page, payment_sum(person, "owedMinor")));
    wf_put_text(form->facts, "paper_key", checks_key(page, "paper"));
    wf_put_text(form->facts, "payment", payment_draw(page, check_fields, form->facts));
    report_saved_parts(form);
}
