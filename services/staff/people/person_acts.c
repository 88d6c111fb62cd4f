/* The coordinator's forms about one person: payments, hours, renewals on paper, sanctions, their Undo, and the like.
 * Each form is a run of rows in people_forms.def, which staff_form.c draws, reads, and sends.  This file has the
 * readers of their fields, the send_*() functions of acts that need more than sending, and person_act_page(), which
 * serves them all.  The route's `second_id` names the form, and the field "entry" names the payment, waiver, or hours
 * that it is about.
 *
 * `form->facts` is what the form starts from, and also its template's model.  person_of() finds the person in it, as
 * intake and renewal gave them before the act. */
#include "people.h"

#include "applications/applications.h"
#include "book/book.h"
#include "checks/checks.h"
#include "import_person_and_events.h"
#include "payment/payment_entry.h"
#include "people_form.h"
#include "person_payment.h"
#include "wf_hours_form.h"
#include "wf_json.h"
#include "wf_labels.h"
#include "wf_sealed_text.h"

#include "people_texts.def"

const json_t *person_of(const struct staff_form *form)
{
    return json_object_get(form->facts, "record");
}

const struct page_answer *people_send(struct staff_form *form, struct page_call call)
{
    return people_act(form->page, form->id, call);
}

/* ---- fields ---- */

/* The email address may be left empty only if the person had none before. */
static void read_email(struct staff_form *form, const struct staff_row *row)
{
    const char *email = page_field(form->page, row->name),
               *stored = wf_text_in(form->facts, row->source);
    if (email[0] || stored[0])
        email = page_address_field(form->page, row->name);
    bool is_as_stored = strcmp(page_own(form->page, wf_email_read(stored)), email) == 0;
    wf_put_text(form->data, row->name, is_as_stored ? stored : email);
}

/* The payment, waiver, or hours that the form is about. */
static const json_t *chosen_of(struct page *page, const json_t *person, const char *list)
{
    return wf_array_find(json_object_get(person, list), "id", page_field(page, "entry"));
}

/* The day on which a payment was refunded or returned. */
static void read_later_day(struct staff_form *form, const struct staff_row *row)
{
    struct page *page = form->page;
    wf_date on = WF_NO_DATE;
    staff_read_day(form, row);
    if (wf_date_parse(wf_text_in(form->data, row->name), &on) &&
        (on > page->today || on < people_int(chosen_of(page, person_of(form), "payments"), "on")))
        page_problem(page, row->field, TEXT_REFUND_DAY);
}

static bool has_signed_part(struct page *page)
{
    return page_field(page, "ethics")[0] || page_field(page, "statement")[0] ||
           page_field(page, "endorsement")[0] || page_field(page, "request")[0];
}

static void read_parts(struct staff_form *form, const struct staff_row *row)
{
    struct page *page = form->page;
    bool is_renewal = staff_form_is(form, "renewal");
    (void)row;
    if (is_renewal)
        paper_ask_if_late(form);
    if (!has_signed_part(page) && !(is_renewal && paper_has_entries(page)))
        page_problem(page, "parts", TEXT_CHOOSE_PARTS);
    else if (page_field(page, "request")[0] && payment_return_file(person_of(form))[0])
        page_problem(page, "parts",
                     page_format_text(page, TEXT_APPLICATION_OPEN,
                                      {"file", payment_return_file(person_of(form))}));
}

static void read_result(struct staff_form *form, const struct staff_row *row)
{
    wf_put_flag(form->data, row->name, strcmp(staff_typed(form, row, WF_ID_MAX), "satisfied") == 0);
}

/* Adds the category and the age line of a code such as "FS-IMH". */
static json_t *with_kind(struct page *page, json_t *data, const char *code)
{
    const json_t *endorsement = people_kind_read(page, code);
    Endorse__V1__CategoryChanged kind = ENDORSE__V1__CATEGORY_CHANGED__INIT;
    kind.category = (Endorse__V1__Category)people_int(endorsement, "category");
    kind.age_line = (Endorse__V1__AgeLine)people_int(endorsement, "ageLine");
    (void)json_object_update_new(data, wf_json_write(&kind.base));
    return data;
}

static void read_kind(struct staff_form *form, const struct staff_row *row)
{
    (void)with_kind(form->page, form->data, page_field(form->page, row->source));
}

static json_t *formats(const struct staff_form *form, const struct staff_row *row)
{
    (void)form;
    return applications_choices(row->name, "");
}

static const struct staff_field format_field = {staff_read_text, .choices = formats};
static const struct staff_field email_field = {read_email, .input = "email"};
static const struct staff_field later_day_field = STAFF_DAY(read_later_day, WF_ANY_DAY);
static const struct staff_field parts_field = {.read = read_parts};
static const struct staff_field result_field = {.read = read_result};
static const struct staff_field kind_field = {.read = read_kind};

void people_read_hours(const struct staff_form *form, struct wf_hours_form fields,
                       struct import_row *row)
{
    wf_date from =
        people_int(payment_account_of(form->page, wf_text_in(form->facts, "id")), "hoursFrom");
    /* An old entry may be edited without a question about its days. */
    if (!fields.edited || people_int(fields.edited, "until") >= from)
        fields.counts_from = from;
    fields.if_uncounted =
        page_format_text(form->page, TEXT_HOURS_UNCOUNTED, {"date", staff_day(form->page, from)});
    wf_hours_form_read(form->page, &fields, row);
}

/* ---- acts ---- */

/* The next page also says where the account stands. */
static bool send_money(struct staff_form *form, struct page_call call)
{
    if (!staff_form_act(form, call)->is_ok)
        return false;
    const char *effect = payment_effect(form->page, person_of(form));
    form->done = page_format(form->page, "%s%s%s", form->done, effect[0] ? " " : "", effect);
    return !page_is_waiting(form->page);
}

static bool send_return(struct staff_form *form, struct page_call call)
{
    const json_t *payment = chosen_of(form->page, person_of(form), "payments");
    if (!staff_is(payment, "reference", WF_ERASED_TEXT))
        book_put_check_key(call.data, wf_text_in(payment, "reference"));
    return send_money(form, call);
}

static bool send_hours(struct staff_form *form, struct page_call call)
{
    struct page *page = form->page;
    const json_t *edited = json_object_get(form->facts, "edited");
    struct wf_hours_form fields = {"topic",
                                   "amount",
                                   "on",
                                   "until",
                                   "supervisor",
                                   .latest = page->today,
                                   .edited = edited,
                                   .locale = page->locale};
    struct import_row row;
    struct import_act event;
    const char *problem = NULL;
    page_keep(page, call.data);
    people_read_hours(form, fields, &row);
    const char *id = row.provider[0] ? people_supervisor(page, row.provider, &problem) : NULL;
    if (id && !id[0])
        page_problem(page, "supervisor", problem);
    if (page_has_problems(page) || page_is_waiting(page))
        return false;
    if (id)
        (void)g_strlcpy(row.provider_id, id, sizeof row.provider_id);
    (void)g_strlcpy(row.id, wf_text_in(form->facts, "id"), sizeof row.id);
    (void)g_strlcpy(row.whose.entry, edited ? wf_text_in(edited, "id") : page->web.form_id,
                    sizeof row.whose.entry);
    people_ask_again(form, &row);
    import_act_fill(&event, &row, IMPORT_PART_FACT, &(struct import_terms){.kind = IMPORT_HOURS});
    import_hours_event(&event.payload.base, edited, json_incref(call.data));
    return staff_form_act(form, call)->is_ok;
}

/* A form that is short of hours is kept, and the person's page says what it lacks. */
static bool is_form_kept(const struct page_answer *answer)
{
    return answer->is_ok || g_str_has_suffix(answer->reason, "-short") ||
           strcmp(answer->reason, "rsc-spread") == 0;
}

static bool send_renewals(struct staff_form *form, struct page_call call)
{
    const json_t *kinds = page_fields(form->page, "endorsement");
    json_auto_t *data = call.data;
    bool is_kept = true;
    /* The hours or signatures of this very page may have completed a renewal whose form was on record. */
    bool may_be_done = form->has_changed && (wf_flag_in(person_of(form), "isOwing") ||
                                             people_is_overdue(person_of(form)));
    call.is_optional = true;
    for (; is_kept && call.number < json_array_size(kinds); call.number++) {
        call.data = with_kind(form->page, json_copy(data),
                              json_string_value(json_array_get(kinds, call.number)));
        const struct page_answer *answer = staff_form_act(form, call);
        if (may_be_done && strcmp(answer->reason, "already-renewed") == 0)
            continue;
        is_kept = is_form_kept(answer);
        if (is_kept && !answer->is_ok)
            staff_record_kept(form->page, TEXT_FORM_SHORT);
        if (!is_kept && answer->has_come)
            page_problem(form->page, NULL, answer->text);
    }
    return is_kept;
}

static bool holds_endorsement(const json_t *person)
{
    const json_t *endorsements = json_object_get(person, "endorsements");
    return ANY_IN(one, endorsements, people_int(one, "status") != PEOPLE_STATUS(ARCHIVED));
}

/* A sanction is identified by its date, so entering the same date again does not reinstate a
 * sanction that was lifted.  The form then says so. */
static bool send_sanction(struct staff_form *form, struct page_call call)
{
    struct page *page = form->page;
    const json_t *sanctions = json_object_get(person_of(form), "sanctions");
    const char *lifted = "";
    if (!holds_endorsement(person_of(form)))
        form->done = TEXT_DONE_SANCTION_ALONE;
    if (!staff_form_act(form, call)->is_ok)
        return false;
    for (size_t i = 0; !form->has_changed && i < json_array_size(sanctions); i++) {
        const json_t *one = json_array_get(sanctions, i);
        if (people_int(one, "on") == page_date_field(page, "on", page_days(page, WF_ANY_DAY)))
            lifted = people_day(page, one, "liftedOn");
    }
    if (lifted[0])
        page_problem(page, "on",
                     page_format_text(page, TEXT_SANCTION_LIFTED_BEFORE, {"lifted", lifted}));
    return true;
}

static bool send_lift(struct staff_form *form, struct page_call call)
{
    if (!staff_form_act(form, call)->is_ok)
        return false;
    if (!form->has_changed)
        page_problem(form->page, "on", TEXT_LIFTED_BEFORE);
    return true;
}

/* With a later day, renewal only plans the change. */
static bool send_change(struct staff_form *form, struct page_call call)
{
    struct page *page = form->page;
    wf_date on = page_date_field(page, "on", page_days(page, WF_ANY_DAY));
    if (on > page->today)
        form->done = page_format_text(page, TEXT_DONE_PLANNED, {"day", staff_day(page, on)});
    return staff_form_act(form, call)->is_ok;
}

static bool send_link(struct staff_form *form, struct page_call call)
{
    struct page *page = form->page;
    if (!wf_text_in(form->facts, "email")[0] || wf_flag_in(person_of(form), "hasDied"))
        page_problem(page, NULL, people_unreachable(person_of(form)));
    form->has_changed = true;
    call.to = page_format(page, "renewal/standing/%s~%s", page->association, form->id);
    return page_act(page, &call)->is_ok;
}

static const struct staff_row rows[] = {
#include "people_forms.def"
    {0}};

/* ---- the page ---- */

/* Offers the forms of the renewal that is owed and of one that was missed, or else those of the next.  Where one form
 * covers all endorsements, only the first of each renewal is offered. */
static json_t *forms_model(struct page *page, const json_t *person)
{
    const json_t *endorsements = json_object_get(person, "endorsements");
    json_t *forms = json_array();
    bool has_form_each = wf_flag_in(person, "hasFormEach"),
         is_owing = wf_flag_in(person, "isOwing");
    bool has_missed = staff_find(endorsements, "isMissed", json_true()) != NULL;
    FOR_EACH_IN (one, endorsements) {
        json_t *due = page_keep(page, json_integer(people_int(one, "dueOn")));
        bool is_missed = wf_flag_in(one, "isMissed");
        bool is_likely = has_missed && !is_owing ? is_missed : wf_flag_in(one, "isDue");
        if ((is_likely || is_missed) && (has_form_each || !staff_find(forms, "due", due)))
            wf_append(forms, json_pack("{s:s s:s s:O s:i s:b}", "kind", people_kind_of(page, one),
                                       "endorsement",
                                       has_form_each || (is_missed && !wf_flag_in(one, "isDue"))
                                           ? people_title(page, one)
                                           : "",
                                       "due", due, "in_time_until", people_int(one, "inTimeUntil"),
                                       "is_likely", is_likely));
    }
    return forms;
}

/* The payment or the hours that a form removes. */
static const char *entry_words(struct page *page, const json_t *person)
{
    bool is_payment = strcmp(page->second_id, "undo-payment") == 0;
    const json_t *entry = chosen_of(page, person, is_payment ? "payments" : "hours");
    if (!entry)
        return TEXT_ENTRY_UNKNOWN;
    if (is_payment)
        return page_format_text(page, TEXT_ENTRY_PAYMENT,
                                {"amount", staff_money(page, wf_required_number(entry, "amount"))},
                                {"day", people_day(page, entry, "on")});
    return page_format_text(
        page, TEXT_ENTRY_HOURS,
        {"amount", wf_hundredths(people_int(entry, "training") + people_int(entry, "rsc"),
                                 TEXT_HOUR, TEXT_HOURS)},
        {"day", people_day(page, entry, "from")});
}

/* What a form that removes something is about, and the renewal that would open again. */
static void add_removed(struct page *page, json_t *facts, const json_t *person)
{
    const json_t *entry = NULL;
    if (strcmp(page->second_id, "undo-payment") == 0 ||
        g_str_has_suffix(page->second_id, "refund") ||
        g_str_has_suffix(page->second_id, "returned")) {
        entry = chosen_of(page, person, "payments");
        wf_put(facts, "removed_payment", entry ? payment_model(page, person, entry) : NULL);
        wf_put(facts, "setAsideMinor", json_incref(json_object_get(entry, "setAsideMinor")));
        wf_put_flag(facts, "came_with_paper",
                    entry && strcmp(page->second_id, "undo-payment") == 0 &&
                        staff_is(json_object_get(person, "paper"), "id", wf_text_in(entry, "id")));
    } else if (strcmp(page->second_id, "undo-waiver") == 0) {
        entry = chosen_of(page, person, "exceptions");
        wf_put(facts, "removed_waiver", entry ? people_waiver_model(page, person, entry) : NULL);
    } else if (strcmp(page->second_id, "undo-hours") == 0) {
        const json_t *hours = chosen_of(page, person, "hours");
        wf_put(facts, "removed_hours", hours ? people_hours_model(page, person, hours) : NULL);
    }
    int64_t owed = wf_number_in(entry, "reopensOwed");
    bool lapses = wf_flag_in(entry, "reopensLapsed"), waits = wf_flag_in(entry, "reopensOnReturn");
    wf_put_flag(facts, "was_reinstated", people_int(person, "returnedOn") != 0);
    wf_put_flag(facts, "is_foreseen", entry != NULL);
    wf_put_flag(facts, "is_renewed_today", wf_flag_in(person, "isRenewedToday"));
    wf_put_flag(facts, "lapses_again", lapses);
    wf_put_flag(facts, "reopens_on_return", waits);
    wf_put_flag(facts, "reopens_nothing", entry && !waits && people_int(entry, "reopensDue") == 0);
    if (people_int(entry, "reopensDue") != 0 && !lapses)
        wf_put(facts, "reopens",
               json_pack("{s:s s:s s:b}", "due", people_day(page, entry, "reopensDue"), "debt",
                         payment_money(page, owed), "is_late", wf_flag_in(entry, "reopensLate")));
}

static json_t *facts_of(struct page *page, json_t *person)
{
    const json_t *needs = json_object_get(person, "needs");
    json_t *facts = page_keep(page, people_row_model(page, person));
    (void)json_object_update_new(
        facts, json_pack("{s:o s:O}", "forms", forms_model(page, person), "record", person));
    wf_put_flag(facts, "has_standing", holds_endorsement(person));
    wf_put_flag(facts, "has_request", payment_request_of(person).is_open);
    wf_put_flag(facts, "is_shared", wf_flag_in(person, "isShared"));
    wf_put_flag(facts, "has_portal", wf_flag_in(person, "hasPortal"));
    wf_put_flag(facts, "needs_statement", json_object_get(needs, "no-sanction") != NULL);
    wf_put_text(facts, "entry", page_field(page, "entry"));
    wf_put_number(facts, "paid_minor", wf_number_in(chosen_of(page, person, "payments"), "amount"));
    wf_put_text(facts, "member_until", people_day(page, person, "memberUntil"));
    wf_put_number(facts, "member_on", people_int(person, "memberUntil"));
    wf_put_flag(facts, "is_member_elsewhere", wf_flag_in(person, "isMemberElsewhere"));
    wf_put_text(facts, "phone", wf_text_in(person, "phone"));
    wf_put_text(facts, "own_postal", wf_text_in(person, "enteredPostal"));
    wf_put_text(facts, "own_name", wf_text_in(person, "name"));
    wf_put_text(facts, "language_words", wf_label("language", wf_text_in(person, "language"), ""));
    payment_add_facts(page, person, facts);
    people_propose_from_notices(page, person, facts);
    wf_put_text(facts, "currency", staff_edition(page)->currency);
    people_ends_facts(page, facts, person);
    const json_t *targets = json_object_get(facts, "targets");
    wf_put_flag(facts, "has_no_form",
                (targets && !json_array_size(targets)) ||
                    (g_strcmp0(page->second_id, "undo-transfer") == 0 &&
                     !wf_text_in(facts, "moved_from")[0]));
    return facts;
}

/* False: the hours to edit have not come, or there are none such. */
static bool start_hours(const struct staff_form *form, json_t *person)
{
    struct page *page = form->page;
    json_t *typed = NULL;
    if (staff_form_is(form, "edit-hours")) {
        if (!people_open_hours(page, person))
            return false;
        json_t *entry = (json_t *)chosen_of(page, person, "hours");
        typed = wf_flag_in(entry, "isOthers") ? NULL : import_hours_typed(entry);
        if (!typed)
            return false;
        wf_put_text(typed, "on", wf_text_in(typed, "from"));
        (void)json_object_update_missing(typed, entry);
        wf_put(form->facts, "as_entered", typed);
        wf_put(form->facts, "edited", json_incref(entry));
        wf_put_flag(form->facts, "hides_supervisor", import_hours_hide_supervisor(entry));
    }
    json_t *topics = staff_put_list(form->facts, "topics");
    for (enum import_topic topic = IMPORT_TRAINING; topic < IMPORT_TOPIC_COUNT; topic++)
        wf_append(topics,
                  json_pack("{s:s s:b}", "topic", import_topic_name(topic), "is_as_entered",
                            strcmp(import_topic_name(topic), wf_text_in(typed, "topic")) == 0));
    return true;
}

/* Describes the form's entry in the Record.  The Record pairs an Undo with its act by their words, and one form
 * undoes every waiver, so the Undo of a waived debt gets other words here.  `form` is a copy for that reason. */
static void record(struct staff_form form)
{
    static const struct staff_row of_debt = {.did = TEXT_RECORD_UNDO_DEBT,
                                             .undoes = TEXT_RECORD_WAIVE_DEBT};
    const json_t *waiver = chosen_of(form.page, person_of(&form), "exceptions");
    if (staff_form_is(&form, "undo-waiver") && staff_is(waiver, "requirement", "debt"))
        form.row = &of_debt;
    staff_form_record(&form);
}

static bool carry_out(struct staff_form *form)
{
    /* The hours and the check are judged by the form's date, so nothing else is read while it is refused. */
    if (form->page->web.is_post && staff_form_is(form, "renewal") && has_signed_part(form->page) &&
        paper_refuse_early_form(form))
        return false;
    if (!staff_form_read(form))
        return false;
    record(*form);
    if (!staff_form_send(form))
        return false;
    if (wf_flag_in(form->facts, "has_moved") &&
        (form->act->message == WF_MESSAGE_STANDING_FEE_WITHDRAWN ||
         form->act->message == WF_MESSAGE_STANDING_EXCEPTION_WITHDRAWN))
        form->done = TEXT_REMOVED_AFTER_MOVE;
    if (!form->has_changed)
        staff_record_result(form->page, form->done = TEXT_UNCHANGED);
    return !page_has_problems(form->page);
}

/* True if a letter of the standing has a time to leave ("lettersAt") and this form is an Undo that may cancel it.
 * The Undo of a note or of an endorsement held elsewhere cannot, since those are no acts on a standing. */
static bool may_cancel_email(const struct staff_form *form)
{
    const char *name = form->row->name;
    return staff_undo_end(form->page, wf_number_in(person_of(form), "lettersAt"),
                          WF_UNDO_UNTIL_SEEN) > form->page->web.now &&
           (g_str_has_prefix(name, "undo-") || strcmp(name, "put-back") == 0) &&
           strcmp(name, "undo-note") != 0 && strcmp(name, "undo-elsewhere") != 0;
}

void person_act_page(struct page *page)
{
    json_t *person = people_one(page, page->id);
    if (json_object_get(person, "joinedTo")) /* this record passes the act on */
        person = people_one(page, wf_text_in(person, "joinedTo"));
    if (!person)
        return;
    if (!page->web.is_post && g_str_has_suffix(page->second_id, "returned") &&
        book_offers_whole_check(page, wf_text_in(person, "id"),
                                chosen_of(page, person, "payments")))
        return;
    struct staff_form form = {page, facts_of(page, person), "person", page->id,
                              .send = people_send};
    /* form.row[1] is the form's first act, so start_hours() runs only for the forms that enter or edit hours. */
    if (!staff_form_open(&form, rows, page->second_id) ||
        (form.row[1].send == send_hours && !start_hours(&form, person))) {
        page_not_found(page);
    } else if (carry_out(&form)) {
        /* The Undo of a transfer may close the person's page to this association. */
        page_done(page,
                  staff_form_is(&form, "undo-transfer")
                      ? staff_url(page, "/today")
                      : staff_url(page, "/people/%s", wf_text_in(person, "id")),
                  page_format_text(page, form.done, {"entry", entry_words(page, person)},
                                   {"returned", people_day(page, person, "returnedOn")}));
    } else {
        wf_put_formatted(form.facts, "lead", form.row->hint, {"name", people_name(page, person)});
        wf_put_text(form.facts, "version",
                    wf_text_in(json_object_get(person, "signature"), "version"));
        add_removed(page, form.facts, person);
        if (form.act->message == WF_MESSAGE_STANDING_FEE_PAID)
            payment_add_open_files(page, person, form.facts);
        if (staff_form_is(&form, "renewal"))
            paper_add_facts(&form);
        if (staff_form_is(&form, "undo-renewal"))
            paper_add_undo_facts(&form);
        wf_put_flag(form.facts, "may_cancel_email", may_cancel_email(&form));
        staff_form_show(&form, "people_form");
    }
}
