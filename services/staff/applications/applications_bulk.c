/* The coordinator's pages that assign reviewers to one application (a "file"), and that act on many files from the
 * list: assign a reviewer, send reminders, give scholarships, or take those back.  A reviewer who is involved in a file
 * is refused.  One who only has the name of someone in it (a "namesake") is asked about on that file's own page,
 * and so is one who handed back a file of this applicant.
 *
 * applications_chosen() serves every step for many files.  It asks for the reviewer or the scholarship if the act needs one,
 * shows a check page made from dry runs, and sends the acts once the form comes back "confirmed".
 *
 * The field "act" names a form of applications_bulk_forms.def.  "waive" gives a scholarship. */
#include "applications.h"

#include "people/person_payment.h"
#include "wf_payload.h"

#include "applications_texts.def"

enum { CHOSEN_MAX = 500 }; /* as many as a page awaits of a bulk act */

/* ---- reviewers ---- */

/* An application knows its people by ID; intake also knows which records are a reviewer's own, and their names. */
static const json_t *conflict_of(struct page *page, const json_t *file, const json_t *colleague)
{
    return staff_own_view(page, wf_text_in(colleague, "account"), "conflict",
                          json_pack("{s:O* s:s}", "people", json_object_get(file, "involved"),
                                    "file", wf_text_in(file, "id")));
}

static bool is_involved(struct page *page, const json_t *file, const json_t *colleague)
{
    return wf_required_flag(conflict_of(page, file, colleague), "isInvolved") ||
           wf_array_has(json_object_get(file, "involved"), wf_text_in(colleague, "person"));
}

/* The name of someone in the file who may be this reviewer; "" if there is none. */
static const char *namesake_of(struct page *page, const json_t *file, const json_t *colleague)
{
    const json_t *conflict = conflict_of(page, file, colleague);
    if (!json_object_get(conflict, "namesake") && wf_flag_in(conflict, "isNamed"))
        return wf_text_in(colleague, "name"); /* a supervisor at work has no record */
    return staff_name(page, wf_text_in(conflict, "namesake"));
}

/* A sentence if the reviewer has handed back a file of this applicant; otherwise "". */
static const char *hand_back_of(struct page *page, const json_t *file, const json_t *colleague)
{
    const json_t *rows = json_object_get(
        page_ask(page, WF_MESSAGE_FILE_ASKED, applications_address(page, wf_text_in(file, "id")),
                 json_pack("{s:s}", "part", "handed-back")),
        "rows");
    const json_t *row = FIRST_IN(
        one, rows,
        staff_is(one, "by", wf_text_in(colleague, "account")) &&
            (wf_flag_in(one, "knows") || staff_is(one, "person", wf_text_in(colleague, "person"))));
    if (!row)
        return "";
    return page_format_text(page, wf_flag_in(row, "is_other") ? TEXT_KNEW_BEFORE : TEXT_KNOWS,
                            {"reviewer", wf_text_in(colleague, "name")});
}

static const json_t *colleague_named(struct page *page, const char *person)
{
    return staff_find(staff_colleagues(page, STAFF_REVIEWER), "person",
                      page_keep(page, json_string(person)));
}

void applications_reviewers(struct page *page)
{
    json_t *file = applications_open(page);
    if (!file)
        return;
    const json_t *colleagues = staff_colleagues(page, STAFF_REVIEWER);
    json_t *candidates = staff_put_list(file, "candidates");
    FOR_EACH_IN (colleague, colleagues) {
        json_t *candidate = page_keep(page, json_copy(colleague));
        wf_put_flag(candidate, "is_involved", is_involved(page, file, candidate));
        bool is_offered = !wf_required_flag(candidate, "is_involved");
        wf_put_text(candidate, "namesake", is_offered ? namesake_of(page, file, candidate) : "");
        wf_put_text(candidate, "hand_back", is_offered ? hand_back_of(page, file, candidate) : "");
        if (!staff_find(json_object_get(file, "reviews"), "reviewer_id",
                        json_object_get(candidate, "person")))
            wf_append(candidates, json_incref(candidate));
    }
    wf_put_flag(file, "can_assign",
                wf_flag_in(file, "is_open") && json_object_get(file, "submitted_on"));
    wf_put_flag(file, "can_remind", json_array_size(json_object_get(file, "reminded")) > 0);
    wf_put_flag(file, "narrow", true);
    applications_show(page, "applications_reviewers.html", TEXT_REVIEWERS, file);
}

/* If someone in the file has the reviewer's name, refuses the form until the coordinator confirms that they are two
 * people.  The field for that is "other-<reviewer's ID>", so each chosen reviewer needs a confirmation of their own. */
static void ask_about_namesake(struct page *page, const json_t *file, const json_t *colleague)
{
    const char *namesake = namesake_of(page, file, colleague),
               *field = page_format(page, "other-%s", wf_text_in(colleague, "person"));
    if (namesake[0] && page_field(page, field)[0])
        staff_record_result(page, TEXT_DID_ASSIGN_NAMESAKE);
    else if (namesake[0])
        page_problem(page, field,
                     page_format(page, "%s %s",
                                 page_format_text(page, TEXT_NAMESAKE,
                                                  {"reviewer", wf_text_in(colleague, "name")},
                                                  {"name", namesake}),
                                 TEXT_NAMESAKE_NEXT));
}

/* Likewise for a reviewer who knows the applicant, with the field "anyway-<reviewer's ID>". */
static void ask_about_hand_back(struct page *page, const json_t *file, const json_t *colleague)
{
    const char *said = hand_back_of(page, file, colleague),
               *field = page_format(page, "anyway-%s", wf_text_in(colleague, "person"));
    if (said[0] && !page_field(page, field)[0])
        page_problem(page, field, page_join(page, said, " ", TEXT_KNOWS_NEXT));
}

void applications_assign(struct page *page)
{
    const json_t *file = applications_open(page), *chosen = page_fields(page, "reviewer");
    bool is_done = true;
    if (!file)
        return;
    bool are_assignable = json_array_size(chosen) > 0 && json_array_size(chosen) <= CHOSEN_MAX;
    for (size_t i = 0; are_assignable && i < json_array_size(chosen); i++) {
        const json_t *colleague =
            colleague_named(page, json_string_value(json_array_get(chosen, i)));
        are_assignable = colleague && !is_involved(page, file, colleague);
        if (are_assignable) {
            ask_about_namesake(page, file, colleague);
            ask_about_hand_back(page, file, colleague);
        }
    }
    if (!are_assignable)
        page_problem(page, "reviewer", TEXT_CHOOSE_REVIEWER);
    applications_log(page, (struct staff_record_entry){.what = TEXT_DID_ASSIGN});
    for (size_t i = 0; are_assignable && i < json_array_size(chosen); i++)
        is_done &= page_act(page, &(struct page_call){.message = WF_MESSAGE_REVIEWER_ASSIGNED,
                                                      .to = applications_address(page, page->id),
                                                      .data = json_pack("{s:O}", "reviewerId",
                                                                        json_array_get(chosen, i)),
                                                      .number = (unsigned)i})
                       ->is_ok;
    if (are_assignable && is_done)
        page_done(page, applications_url(page, "/reviewers"), TEXT_ASSIGNED);
    else
        applications_reviewers(page);
}

/* ---- many files ---- */

static const struct staff_row forms[] = {
#include "applications_bulk_forms.def"
    {0}};

static const struct page_answer *send_act(struct staff_form *form, struct page_call call)
{
    call.to = applications_address(form->page, form->id);
    return page_act(form->page, &call);
}

static const char *why_not_assignable(struct page *page, const json_t *file, const json_t *reviewer)
{
    if (!reviewer)
        return "";
    if (is_involved(page, file, reviewer))
        return TEXT_INVOLVED;
    const char *namesake = namesake_of(page, file, reviewer),
               *said = hand_back_of(page, file, reviewer);
    if (said[0])
        return page_join(page, said, " ", TEXT_KNOWS_ALONE);
    return namesake[0] ? page_format_text(page, TEXT_NAMESAKE_ALONE, {"name", namesake}) : "";
}

static bool reaches_no_one(const json_t *row)
{
    const json_t *reminded = json_object_get(row, "reminded");
    return json_array_size(reminded) > 0 && !staff_find(reminded, "has_address", json_true());
}

static json_t *row_of(struct page *page, const json_t *file)
{
    const json_t *people = json_object_get(file, "reminded");
    wf_date last = (wf_date)wf_number_in(file, "last_on");
    json_t *reminded = json_array();
    FOR_EACH_IN (person, people)
        wf_append(reminded, json_pack("{s:O s:b}", "person_id", person, "has_address",
                                      staff_email(page, json_string_value(person))[0] != '\0'));
    json_t *row = json_pack("{s:s s:s s:o}", "id", wf_text_in(file, "id"), "applicant_id",
                            wf_text_in(file, "applicant_id"), "reminded", reminded);
    /* "at_once": the file's last day ends within the time for an Undo, so intake sends a reminder without waiting. */
    wf_put_flag(row, "at_once", last && staff_date_of(page, page->web.now + WF_UNDO_WINDOW) > last);
    applications_dress(page, row);
    return page_keep(page, row);
}

/* A scholarship's amount is judged by the most that one of its files owes. */
static void note_owed(struct page *page, const char *id, json_t *facts)
{
    int64_t owed = applications_owed(page, applications_try(page, id, "evidence", 0)->json);
    wf_put_number(facts, "most_owed", MAX(wf_number_in(facts, "most_owed"), owed));
}

/* Adds one file to the bulk act, with the reason if it is left out.  `chosen` is "<file ID>", or for the form
 * "unwaive", "<file ID>/<scholarship ID>".  `reviewer` is NULL unless the form assigns one. */
static void add_chosen_file(struct staff_bulk *bulk, const char *chosen, const json_t *reviewer)
{
    struct page *page = bulk->form.page;
    const char *id = page_format(page, "%.*s", (int)strcspn(chosen, "/"), chosen),
               *slash = strchr(chosen, '/');
    if (!wf_id_is_valid(id))
        return;
    const struct page_answer *answer = applications_try(page, id, NULL, 0);
    if (staff_is_own_case(answer)) {
        json_auto_t *row = json_pack("{s:s s:s}", "id", id, "applicant_name",
                                     page_format_text(page, TEXT_FILE_NUMBER, {"number", id}));
        staff_bulk_add(bulk, row, answer->text);
        return;
    }
    const json_t *file =
        page_ask(page, WF_MESSAGE_FILE_ASKED, applications_address(page, id), NULL);
    if (!file)
        return;
    json_t *row = row_of(page, file);
    if (staff_form_is(&bulk->form, "waive"))
        note_owed(page, id, bulk->form.facts);
    /* staff_bulk_send() adds a row's "act_data" to the act for that row. */
    if (slash && staff_form_is(&bulk->form, "unwaive")) {
        wf_put_text(row, "scholarship", slash + 1);
        wf_put(row, "act_data", json_pack("{s:s}", "itemId", slash + 1));
    }
    bool is_futile_reminder = staff_form_is(&bulk->form, "remind") && reaches_no_one(row);
    staff_bulk_add(bulk, row,
                   is_futile_reminder ? TEXT_NO_ONE_REACHED
                                      : why_not_assignable(page, file, reviewer));
}

/* Reads the file again to see whether an act that was answered as done is in effect.  A form that is sent again
 * after its Undo gets the same answer as the first time, but does nothing.  The sign of each act is:
 *   waive   the file has the exception that this form made ("new_id")
 *   remind  a reminder waits to be sent ("nudge_at"); this is the only other form that sends a FILE_ACT
 *   assign  the reviewer has a review of the file
 * An Undo is not checked.  In an "at_once" row only a scholarship is, since a reminder has left by now. */
static bool is_act_in_effect(const struct staff_form *form, const json_t *row)
{
    bool gives_scholarship = staff_form_is(form, "waive");
    if (form->row->undoes || (wf_flag_in(row, "at_once") && !gives_scholarship))
        return true;
    const json_t *file = page_ask(form->page, WF_MESSAGE_FILE_ASKED,
                                  applications_address(form->page, wf_text_in(row, "id")),
                                  json_pack("{s:s}", "part", "after"));
    if (gives_scholarship)
        return wf_array_find(json_object_get(file, "exceptions"), "exception",
                             wf_text_in(form->facts, "new_id"));
    return form->act->message == WF_MESSAGE_FILE_ACT
               ? json_object_get(file, "nudge_at")
               : staff_find(json_object_get(file, "reviews"), "reviewer_id",
                            json_object_get(form->facts, "reviewer"));
}

static size_t count_emails(const struct staff_bulk *bulk)
{
    bool reminds = staff_form_is(&bulk->form, "remind");
    size_t count = 0;
    FOR_EACH_IN (row, bulk->in) {
        if (wf_flag_in(row, "is_done"))
            count += reminds ? json_array_size(json_object_get(row, "reminded")) : 1;
    }
    return count;
}

/* Sends the act for each file, as a dry run until the form is "confirmed", and fills the model with the results. */
static void act_on_all(struct staff_bulk *bulk)
{
    struct page *page = bulk->form.page;
    json_t *model = bulk->form.facts;
    bool is_dry = !page_field(page, "confirmed")[0];
    (void)staff_bulk_send(bulk, is_dry);
    FOR_EACH_IN (row, bulk->in) {
        if (!wf_flag_in(row, "is_done") && !json_object_get(row, "refusal"))
            wf_put_text(row, "refusal", TEXT_NO_ANSWER);
        else if (wf_flag_in(row, "is_done") && !is_dry && !is_act_in_effect(&bulk->form, row))
            wf_put_text(row, "refusal", TEXT_FORM_USED);
        else if (wf_flag_in(row, "is_done") && wf_flag_in(row, "at_once"))
            wf_put_flag(model, "any_at_once", true);
    }
    size_t count = staff_bulk_count(bulk);
    if (is_dry)
        staff_put_mail_pace(page, model, bulk->form.row->letter, count_emails(bulk));
    wf_put_flag(model, is_dry ? "is_check" : "is_result", true);
    wf_put_flag(model, "has_any", count > 0);
    wf_put_number(model, "count", (int64_t)count);
    wf_put_number(model, "total", (int64_t)json_object_size(bulk->chosen));
    wf_put_text(model, "clock", staff_clock(page, page->web.now + WF_UNDO_WINDOW));
}

/* Reads the scholarship's amount and fund.  False: they are not given yet or are invalid, and their form is shown. */
static bool read_scholarship(struct staff_bulk *bulk)
{
    struct staff_form *form = &bulk->form;
    struct page *page = form->page;
    if (page_field(page, "asked")[0] && staff_form_read(form)) {
        wf_put_text(form->facts, "each",
                    payment_money(page, wf_number_in(form->data, "amountMinor")));
        return true;
    }
    (void)staff_bulk_count(bulk);
    wf_put_text(
        form->facts, "chosen",
        wf_counted(json_object_size(bulk->chosen), TEXT_APPLICATION_ONE, TEXT_APPLICATION_MANY));
    staff_form_show_step(form, "applications_scholarship.html");
    return false;
}

void applications_chosen(struct page *page)
{
    const json_t *ids = page_fields(page, "file");
    json_t *model = page_keep(page, json_object());
    struct staff_bulk bulk = {.form = {page, model, .send = send_act}};
    wf_put_text(model, "reviewer", page_field(page, "reviewer"));
    if (!staff_form_open(&bulk.form, forms, page_field(page, "act")) || json_array_size(ids) == 0 ||
        json_array_size(ids) > CHOSEN_MAX) {
        page_problem(page, NULL,
                     page_format_text(page, TEXT_CHOOSE_FILES, {"most", wf_number(CHOSEN_MAX)}));
        applications_list(page);
        return;
    }
    bool assigns = staff_form_is(&bulk.form, "assign");
    const json_t *reviewer = colleague_named(page, page_field(page, "reviewer"));
    FOR_EACH_IN (id, ids)
        add_chosen_file(&bulk, json_string_value(id), assigns ? reviewer : NULL);
    if (page_is_waiting(page))
        return;
    if (assigns && !reviewer) {
        if (page_field(page, "asked")[0])
            page_problem(page, "reviewer", TEXT_CHOOSE_REVIEWER);
        wf_put(model, "candidates", json_incref(staff_colleagues(page, STAFF_REVIEWER)));
        (void)staff_bulk_count(&bulk);
        staff_form_show_step(&bulk.form, "applications_choose.html");
        return;
    }
    if (staff_form_is(&bulk.form, "waive") && !read_scholarship(&bulk))
        return;
    wf_put_text(model, "reviewer_name", wf_text_in(reviewer, "name"));
    act_on_all(&bulk);
    staff_form_show(&bulk.form, "applications_bulk_form");
}
