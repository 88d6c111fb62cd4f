/* The coordinator's acts on the renewals of one or many people, such as reminding them, giving more time, or waiving a
 * requirement.  The forms are rows of people_bulk_forms.def, and the last word of the path names one.  A GET is the
 * check page: it shows who is in, and who is left out by the form's why_*() function, which returns a reason or "".  A
 * POST sends the act for all who were shown. */
#include "lines/people_lines.h"

#include "people_form.h"
#include "wf_json.h"
#include "wf_payload.h"

#include "people_texts.def"

enum { USUAL_EXTENSION_DAYS = 30, LETTER_ARENA = 64 * 1024, NAMES_IN_VIEW = 5 };

/* ---- who is in ---- */

static const char *why_no_reminder(const json_t *person)
{
    const char *why =
        json_object_get(person, "stage") ? wf_text_in(person, "whyNoReminder") : TEXT_NOT_ENDORSED;
    return why[0] ? why : people_unreachable(person);
}

bool people_is_overdue(const json_t *person)
{
    const json_t *endorsements = json_object_get(person, "endorsements");
    return ANY_IN(one, endorsements,
                  wf_flag_in(one, "isOverdue") && !wf_flag_in(one, "isPastRenewing"));
}

static const char *why_no_renewal(const json_t *person)
{
    bool is_returning = wf_text_in(person, "missing")[0] && people_int(person, "missedUntil") == 0;
    if (people_int(person, "due") != 0 || is_returning)
        return "";
    return people_is_overdue(person) ? TEXT_BRING_BACK_FIRST : TEXT_NO_RENEWAL;
}

/* The last day of a leave that runs or has run out; 0: there is none. */
static wf_date leave_end(const json_t *person)
{
    const json_t *endorsements = json_object_get(person, "endorsements");
    return (wf_date)MAX_IN(one, endorsements, people_int(one, "leaveEndsOn"));
}

static const char *why_no_deadline(const json_t *person)
{
    return leave_end(person) != 0 ? "" : why_no_renewal(person);
}

static const char *why_not_back(const json_t *person)
{
    return people_is_overdue(person) ? "" : TEXT_NOT_OVERDUE;
}

const struct staff_field fund_field = {staff_read_text, "text",
                                       .max = WF_MAX_exception_granted_fund};

static const struct staff_row forms[] = {
#include "people_bulk_forms.def"
    {0}};

static GPtrArray *chosen_ids(struct page *page, const struct staff_form *form)
{
    const json_t *ticked = page_fields(page, "person");
    if (staff_form_is(form, "unremind") && !page_field(page, "person")[0])
        return people_list(page, "held");
    if (!page->web.is_post && people_list_title(page, page_field(page, "list")))
        return people_list_on_line(page, page_field(page, "list"));
    GPtrArray *ids = g_ptr_array_new();
    FOR_EACH_IN (value, ticked)
        people_split(page, json_string_value(value), ids);
    if (ids->len > PEOPLE_BULK_MAX) {
        page_problem(page, NULL, TEXT_TOO_MANY);
        g_ptr_array_set_size(ids, PEOPLE_BULK_MAX);
    }
    return ids;
}

/* A debt can be waived whatever the person's state. */
static bool waives_debt(const struct staff_form *form)
{
    const char *requirement = wf_text_in(form->facts, "requirement");
    return staff_form_is(form, "waive") &&
           (strcmp(requirement, "debt") == 0 || strcmp(requirement, "reinstatement-fee") == 0);
}

/* Collects the people that the form is about.  The check page leaves out those to whom the act does
 * not apply.  Once the form is sent, all who were shown are included, and renewal decides for each.
 * False: the answers have not come. */
static bool choose(struct page *page, struct staff_bulk *bulk)
{
    const struct staff_row *form = bulk->form.row;
    g_autoptr(GPtrArray) ids = chosen_ids(page, &bulk->form);
    const json_t *rows = people_bulk_rows(page, ids);
    const json_t *barred = page->web.is_post ? NULL : people_barred(page);
    FOR_EACH_IN (person, rows) {
        const char *why = wf_text_in(barred, wf_text_in(person, "id"));
        /* The form's why_*() function applies only on the check page, and never to the waiver of a debt. */
        if (!why[0] && form->why_not && !page->web.is_post && !waives_debt(&bulk->form))
            why = form->why_not(person);
        if (!why[0] && json_array_size(bulk->in) == PEOPLE_BULK_MAX)
            why = TEXT_TOO_MANY;
        wf_put_text(person, "name", people_name(page, person));
        staff_bulk_add(bulk, person, why);
    }
    wf_put_text(bulk->form.facts, "back",
                json_array_size(rows) == 1
                    ? staff_url(page, "/people/%s", wf_text_in(json_array_get(rows, 0), "id"))
                    : staff_url(page, "/renewals"));
    return rows != NULL;
}

static void release_choice(void *choice)
{
    json_decref(choice);
}

/* The check page runs again for its letter and its pace, so it keeps its choice.  A POST needs the stash for its acts. */
static bool choose_once(struct page *page, struct staff_bulk *bulk)
{
    const json_t *kept = page->web.is_post ? NULL : page_stashed(page);
    if (kept) {
        bulk->chosen = json_object_get(kept, "chosen");
        bulk->in = json_object_get(kept, "in");
        wf_put_text(bulk->form.facts, "back", wf_text_in(kept, "back"));
        return true;
    }
    bool has_come = choose(page, bulk);
    if (has_come && !page->web.is_post && !page_is_waiting(page))
        page_stash(page,
                   json_pack("{s:O* s:O* s:s}", "chosen", bulk->chosen, "in", bulk->in, "back",
                             wf_text_in(bulk->form.facts, "back")),
                   release_choice);
    return has_come;
}

/* ---- the check page ---- */

static const char *whom(struct page *page, const json_t *people)
{
    size_t count = json_array_size(people);
    return count == 1 ? people_name(page, json_array_get(people, 0))
                      : people_counted(page, (int64_t)count);
}

/* The reminder can be sent while the courier is away, so the page does without the letter then. */
static json_t *letter_model(struct page *page, const json_t *person)
{
    Endorse__V1__LetterPreview preview = ENDORSE__V1__LETTER_PREVIEW__INIT;
    struct wf_error error = {0};
    struct wf_arena arena;
    char path[WF_PATH_MAX];
    if (!json_object_get(person, "reminder"))
        return NULL;
    wf_arena_init(&arena, LETTER_ARENA);
    const ProtobufCMessage *mail =
        wf_json_read(json_object_get(person, "reminder"), &endorse__v1__mail_requested__descriptor,
                     &arena, path, &error);
    preview.name = wf_text_in(person, "name");
    const Endorse__V1__LetterShown *shown = staff_preview(page, mail, &preview);
    wf_arena_fini(&arena);
    return shown ? json_pack("{s:s s:s s:s}", "subject", shown->subject, "body", shown->body,
                             "name", people_name(page, person))
                 : NULL;
}

static void add_reminders(struct page *page, json_t *facts, const json_t *in)
{
    size_t count = json_array_size(in);
    const json_t *first =
        count > 0 ? people_one(page, wf_text_in(json_array_get(in, 0), "id")) : NULL;
    for (size_t i = 0; i < count; i++) {
        if (wf_flag_in(json_array_get(in, i), "isUrgent"))
            wf_put_flag(facts, "is_urgent", true);
    }
    wf_put(facts, "letter", letter_model(page, first));
    wf_put_text(facts, "reminders", wf_counted(count, TEXT_ONE_REMINDER, TEXT_REMINDERS));
}

static void add_check(struct page *page, const struct staff_bulk *bulk)
{
    json_t *facts = bulk->form.facts;
    bool is_back = staff_form_is(&bulk->form, "bring-back");
    wf_date ends = page->today, earliest = page->today;
    int64_t owed = 0;
    FOR_EACH_IN (person, bulk->in) {
        wf_date own =
            people_int(person, people_int(person, "due") < page->today ? "lastDay" : "due");
        if (is_back && people_int(person, "missedUntil") != 0)
            continue; /* its last day has passed, and "due" is that of another endorsement */
        earliest = MAX(earliest, own + 1);
        ends = MAX(ends, people_int(person, "due") != 0 ? own : MAX(own, leave_end(person)));
        owed += wf_number_in(person, "feeOwed");
    }
    if (staff_form_is(&bulk->form, "waive") && owed > 0 &&
        staff_is(facts, "requirement", "renewal-fee"))
        wf_put_text(facts, "forgiven", staff_money(page, owed));
    wf_put_text(facts, "usual_end", staff_iso(page, ends + USUAL_EXTENSION_DAYS));
    wf_put_text(facts, "earliest", is_back ? staff_day(page, earliest) : "");
    wf_put_text(facts, "lead", waives_debt(&bulk->form) ? TEXT_WAIVE_DEBT : bulk->form.row->hint);
    wf_put_number(facts, "takes_fund",
                  waives_debt(&bulk->form) || staff_is(facts, "requirement", "renewal-fee"));
    wf_put_flag(facts, "is_undone_singly", bulk->form.row->button[0]);
    if (staff_form_is(&bulk->form, "waive"))
        wf_put_text(facts, "need", people_need(wf_text_in(facts, "requirement")));
    if (staff_form_is(&bulk->form, "remind"))
        add_reminders(page, facts, bulk->in);
    staff_put_mail_pace(page, facts, bulk->form.row->letter, json_array_size(bulk->in));
}

void people_bulk_page(struct page *page)
{
    const char *requirement = page_field(page, "requirement");
    json_t *facts = page_keep(page, json_object());
    struct staff_bulk bulk = {{page, facts, "person", .send = people_send},
                              .is_alone_a_form = true};
    wf_put_text(facts, "requirement", requirement[0] ? requirement : "renewal-fee");
    if (!staff_form_open(&bulk.form, forms, strrchr(page->web.path, '/') + 1)) {
        page_not_found(page);
        return;
    }
    if (!choose_once(page, &bulk))
        return;
    size_t in = json_array_size(bulk.in);
    const json_t *done = in > 0 ? staff_bulk_send(&bulk, false) : NULL;
    if (page->web.is_post && page_is_waiting(page))
        return;
    size_t out = json_object_size(bulk.chosen) - staff_bulk_count(&bulk);
    if (json_array_size(done) == 0) {
        if (page->web.is_post && in > 0 && !page_has_problems(page))
            page_problem(page, NULL, TEXT_NONE_WENT);
        add_check(page, &bulk);
    } else {
        const char *result = page_format_text(page, bulk.form.done, {"people", whom(page, done)});
        /* Renewals shows held reminders by itself, with their Undo. */
        bool is_held =
            staff_form_is(&bulk.form, "remind") && !wf_flag_in(json_array_get(done, 0), "isUrgent");
        if (out == 0) {
            page_done(page, wf_text_in(facts, "back"), is_held ? NULL : result);
            return;
        }
        wf_put_text(facts, "result", result);
    }
    wf_put_text(facts, "whom", in > 0 ? whom(page, bulk.in) : "");
    wf_put_text(facts, "left_out", out > 0 ? people_counted(page, (int64_t)out) : "");
    wf_put_flag(facts, "are_many", in > 1);
    wf_put_flag(facts, "few_out", out <= NAMES_IN_VIEW);
    staff_form_show(&bulk.form, "people_bulk_form");
}
