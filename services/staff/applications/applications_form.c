/* The coordinator's small forms about one application (a "file"): entering what came on paper, naming a rater or an
 * advisor, making an exception, and the like.  Each form is a run of rows in applications_forms.def, which staff_form.c draws,
 * reads, and sends.  This file has the readers of their fields, the acts that need more than sending, and the pages.
 *
 * `form->facts` is what the form starts from, and also its template's model; `form->data` is the act being filled.
 * carry_out() gives the order: read the fields, ask about doubts such as a namesake or a second application, add the
 * "newcomer" if a typed person has no record, and send the acts.  A doubt is a problem of the form until the
 * coordinator answers it.  A page function runs again from the top whenever answers arrive (page.h). */
#include "applications.h"

#include "people/payment/payment_entry.h"
#include "people/people.h"
#include "people/people_form.h"

#include "wf_category_names.h"
#include "wf_email.h"
#include "wf_names.h"
#include "wf_payload.h"

#include "applications_texts.def"

enum { TEXT_MAX = 64, FILE_DIGITS = 8 };

/* ---- fields ---- */

static void read_number(struct staff_form *form, const struct staff_row *row)
{
    const char *text = staff_typed(form, row, TEXT_MAX);
    if (g_regex_match_simple("^[0-9]{1,6}$", text, 0, 0))
        wf_put_number(form->data, row->name, g_ascii_strtoll(text, NULL, 10));
    else if (text[0])
        page_problem(form->page, row->name,
                     page_format_text(form->page, TEXT_ENTER_NUMBER, {"field", row->label}));
}

static void read_choice(struct staff_form *form, const struct staff_row *row)
{
    const char *value = staff_typed(form, row, TEXT_MAX);
    if (strcmp(value, "yes") == 0 || strcmp(value, "no") == 0)
        wf_put_flag(form->data, row->name, strcmp(value, "yes") == 0);
    else
        wf_put_optional(form->data, row->name, value);
}

/* Splits a code such as "FS-IMH" into its category and its age line. */
static void read_endorsement(struct staff_form *form, const struct staff_row *row)
{
    const char *code = staff_typed(form, row, TEXT_MAX), *line = strchr(code, '-');
    if (!line)
        return;
    wf_put_text(form->data, row->name, page_format(form->page, "%.*s", (int)(line - code), code));
    if (row->source[0])
        wf_put_optional(form->data, row->source, line + 1);
    else
        wf_put_flag(form->data, "endorsed", true);
}

/* Reads a state or province, such as "US-MI".  "MI" alone is in the country of the page's locale. */
static void read_region(struct staff_form *form, const struct staff_row *row)
{
    char *region = g_ascii_strup(staff_typed(form, row, TEXT_MAX), -1);
    const char *home = form->page->locale + strlen("en-");
    const char *code =
        strchr(region, '-') ? region : page_format(form->page, "%s-%s", home, region);
    if (g_regex_match_simple("^[A-Z]{2}-[A-Z0-9]{1,3}$", code, 0, 0)) {
        wf_put_text(form->data, row->name, code);
        wf_put_text(form->data, "country", page_format(form->page, "%.2s", code));
    } else if (region[0]) {
        page_problem(form->page, row->name, row->hint);
    }
    g_free(region);
}

static json_t *look_up(const struct staff_form *form, const char *name, const char *email,
                       bool by_name)
{
    return applications_ask_list(form->page,
                                 json_pack("{s:s s:s s:s s:b s:O* s:s}", "view", "person", "find",
                                           name, "email", email, "by_name", by_name, "involved",
                                           json_object_get(form->facts, "involved"), "applicant",
                                           wf_text_in(form->facts, "applicant_id")));
}

static const char *new_id_of(const struct staff_form *form)
{
    return page_format(form->page, "P-%s", wf_text_in(form->facts, "new_id"));
}

/* Someone whom the association knows keeps their record, since their endorsements count.  Anyone else is the
 * fact "newcomer", who is added first. */
static void add_newcomer(struct staff_form *form, const struct staff_row *row)
{
    const char *id = new_id_of(form);
    const json_t *typed = json_object_get(form->facts, "entered_person");
    wf_put(form->facts, "newcomer",
           json_pack("{s:s s:s s:s}", "id", id, "name", wf_text_in(typed, "name"), "email",
                     wf_text_in(typed, "email")));
    wf_put_text(form->data, row->name, id);
}

static bool hides_supervisor(const struct staff_form *form)
{
    const char *id = wf_text_in(form->facts, "provider_id");
    return json_object_get(form->facts, "as_sent") && id[0] && !staff_name(form->page, id)[0];
}

/* Reads the fields "name" and "email", and puts the ID of that person's record, or of a newcomer, in the act. The
 * row's `source` is "emailed" if the address is required, "by name" if the look-up may go by the name, and "confirmed"
 * if a name needs the coordinator's word.  With the last two, the field "newcomer" may choose the only namesake. */
static void read_person(struct staff_form *form, const struct staff_row *row)
{
    struct page *page = form->page;
    struct staff_row named = *row;
    named.field = "name";
    /* An edit that leaves the name alone keeps the record, even if someone else has that name too. */
    if (json_object_get(form->facts, "as_sent") && !page_field(page, "email")[0] &&
        (strcmp(page_field(page, "name"), wf_text_in(form->facts, "provider_name")) == 0 ||
         (!page_field(page, "name")[0] && hides_supervisor(form)))) {
        wf_put_optional(form->data, row->name, wf_text_in(form->facts, "provider_id"));
        return;
    }
    const char *name = staff_typed(form, &named, SIZE_MAX)[0] ? page_name_field(page, "name") : "";
    bool has_email = page_field(page, "email")[0] || strcmp(row->source, "emailed") == 0;
    const char *email = has_email ? page_address_field(page, "email") : "";
    if (!name[0] || page_has_problems(page))
        return;
    bool by_name = strcmp(row->source, "by name") == 0;
    json_t *known = look_up(form, name, email, by_name);
    bool may_choose =
        (by_name || strcmp(row->source, "confirmed") == 0) && wf_number_in(known, "namesakes") == 1;
    wf_put(form->facts, "entered_person",
           json_pack("{s:s s:s s:O* s:b}", "name", name, "email", email, "known", known,
                     "may_choose", may_choose));
    if (wf_text_in(known, "person")[0])
        wf_put_text(form->data, row->name, wf_text_in(known, "person"));
    else if (may_choose && staff_is(known, "named", page_field(page, "newcomer")))
        wf_put_text(form->data, row->name, wf_text_in(known, "named"));
    else
        add_newcomer(form, row);
    if (strcmp(form->kind, "person") == 0)
        form->id = page_format(page, "%s", wf_text_in(form->data, row->name));
}

/* Someone who has the role gets the draft, also if their address is typed. */
static void read_advisor(struct staff_form *form, const struct staff_row *row)
{
    struct page *page = form->page;
    const json_t *team = staff_colleagues(page, STAFF_ADVISOR), *found = NULL;
    const char *chosen = page_field(page, "advisor"), *email = page_field(page, "email");
    bool is_typed = email[0] || page_field(page, "name")[0];
    FOR_EACH_IN (one, team) {
        if (staff_is(one, "person", chosen) || wf_email_is_same(wf_text_in(one, "email"), email))
            found = one;
    }
    if (chosen[0] && is_typed)
        page_problem(page, "advisor", TEXT_ONE_ADVISOR);
    else if (found)
        wf_put_text(form->data, row->name, wf_text_in(found, "person"));
    else if (is_typed)
        read_person(form, row);
    else
        page_problem(page, "advisor", TEXT_CHOOSE_ADVISOR);
}

static const json_t *known_of(const struct staff_form *form)
{
    return json_object_get(json_object_get(form->facts, "entered_person"), "known");
}

/* A link to the applicant's mailbox would let them rate themselves under any name. */
static void refuse_applicants_address(struct staff_form *form, const json_t *known)
{
    if (wf_flag_in(known, "is_applicants"))
        page_problem(form->page, "email", TEXT_APPLICANTS_ADDRESS);
}

static void read_rater_address(struct staff_form *form, const struct staff_row *row)
{
    staff_read_address(form, row);
    if (!page_has_problems(form->page))
        refuse_applicants_address(form,
                                  look_up(form, "", wf_text_in(form->data, row->name), false));
}

/* The ratings that are in from this person, or from one of that name.  One that gave way is left out. */
static json_t *earlier_ratings(const struct staff_form *form, const char *id, const char *name)
{
    const json_t *raters = json_object_get(form->facts, "raters");
    return THOSE_IN(rater, raters,
                    wf_flag_in(rater, "is_answered") && !wf_flag_in(rater, "gave_way") &&
                        (staff_is(rater, "rater_id", id) ||
                         wf_names_are_alike(name, wf_text_in(rater, "rater_name"))));
}

/* If the file has a rating under this name, asks whether the new one replaces it. Only the coordinator can tell. The
 * field "same" has the answer: the request number of the rating to replace, which must have come from elsewhere, or
 * "other" for a different person. */
static void ask_whose_rating(struct staff_form *form, const struct staff_row *row)
{
    struct page *page = form->page;
    const char *id = page_format(page, "%s", wf_text_in(form->data, row->name));
    const char *name = wf_text_in(json_object_get(form->facts, "entered_person"), "name");
    const char *same = page_field(page, "same");
    json_t *earlier = page_keep(page, earlier_ratings(form, id, name));
    /* A rater whom this very form added means that it was sent twice. */
    if (json_array_size(earlier) == 0 || wf_array_find(earlier, "rater_id", new_id_of(form)))
        return;
    wf_put(form->facts, "rated_before", json_pack("{s:O}", "earlier", earlier));
    json_t *replaced = staff_find(earlier, "request",
                                  page_keep(page, json_integer(g_ascii_strtoll(same, NULL, 10))));
    if (wf_flag_in(replaced, "elsewhere")) {
        (void)json_object_del(form->facts, "newcomer");
        wf_put_text(form->data, row->name, wf_text_in(replaced, "rater_id"));
        wf_put_number(form->facts, "gives_way", wf_number_in(replaced, "request"));
        form->reason = TEXT_RATED_AGAIN;
    } else if (strcmp(same, "other") != 0) {
        page_problem(page, "same", page_format_text(page, TEXT_RATED_BEFORE, {"name", name}));
    } else if (wf_array_find(earlier, "rater_id", id)) {
        add_newcomer(form, row);
    }
}

/* Reports a problem if the person has died, since an application or a request for a rating would be accepted and end
 * at once. True if the form may go on. */
static bool check_alive(struct page *page, const char *id)
{
    if (people_has_died(page, id))
        page_problem(page, NULL,
                     page_format_text(page, TEXT_PERSON_HAS_DIED, {"name", staff_name(page, id)}));
    return !page_has_problems(page) && !page_is_waiting(page);
}

/* Asks about a rater with the applicant's name, who may be the applicant under another address. */
static void ask_about_applicants_name(struct staff_form *form, const char *id)
{
    struct page *page = form->page;
    const char *applicant = wf_text_in(form->facts, "applicant_id");
    const char *name = wf_text_in(json_object_get(form->facts, "entered_person"), "name");
    if (strcmp(id, applicant) == 0 || !wf_names_are_alike(name, staff_name(page, applicant)))
        return;
    wf_put(form->facts, "same_name", json_pack("{s:s}", "same_person", applicant));
    if (!page_field(page, "newcomer")[0])
        page_problem(page, "newcomer", TEXT_APPLICANTS_NAME);
}

static void read_rater(struct staff_form *form, const struct staff_row *row)
{
    read_person(form, row);
    refuse_applicants_address(form, known_of(form));
    if (!known_of(form))
        return;
    const char *id = wf_text_in(form->data, row->name);
    if (!page_has_problems(form->page))
        ask_about_applicants_name(form, id);
    if (staff_form_is(form, "rating"))
        ask_whose_rating(form, row);
    else
        (void)check_alive(form->page, id);
}

/* Sends a rating. If it replaces one (the fact "gives_way"), a dry run comes first, and then the act that discounts
 * the earlier rating. So that one gives way only to a rating that the file does not refuse. */
static bool send_rating(struct staff_form *form, struct page_call call)
{
    json_auto_t *data = call.data;
    json_int_t request = wf_number_in(form->facts, "gives_way");
    struct page_call trial = {.message = call.message, .is_dry = true};
    struct page_call discount = {.message = WF_MESSAGE_FILE_ACT};
    if (request) {
        trial.data = json_copy(data);
        if (!form->send(form, trial)->is_ok)
            return false;
        discount.data = json_pack("{s:s s:I s:s}", "kind", "FILE_DISCOUNT", "request", request,
                                  "requirement", "rated-again");
        if (!form->send(form, discount)->is_ok)
            return false;
    }
    call.data = json_copy(data);
    return staff_form_act(form, call)->is_ok;
}

/* The fees that the file still owes, as [{kind, paymentId, amountMinor}]. */
static json_t *fees_owed(struct page *page, const json_t *file)
{
    static const struct wf_value kinds[] = {{"reinstatement-fee", "FEE_REINSTATEMENT"},
                                            {"registration-fee", "FEE_REGISTRATION"},
                                            {"processing-fee", "FEE_PROCESSING"}};
    json_t *owed = page_keep(page, json_array());
    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
        const json_t *fee =
            wf_array_find(json_object_get(file, "requirements"), "code", kinds[i].name);
        if (fee && !wf_flag_in(fee, "met"))
            wf_append(owed, json_pack("{s:s s:s s:I}", "kind", kinds[i].value, "paymentId",
                                      page_format(page, "%s-%zu", wf_text_in(file, "new_id"), i),
                                      "amountMinor", (json_int_t)wf_number_in(fee, "unpaid")));
    }
    return owed;
}

int64_t applications_owed(struct page *page, const json_t *file)
{
    const json_t *owed = fees_owed(page, file);
    return SUM_IN(fee, owed, wf_required_number(fee, "amountMinor"));
}

const char *applications_format_owed(struct page *page, const json_t *file)
{
    return page_format(
        page, "%s",
        wf_money(page->locale, wf_text_in(file, "currency"), applications_owed(page, file)));
}

/* Where several forms share a page, the row's `field` begins the names. */
static struct payment_fields fee_fields(const struct staff_form *form, const struct staff_row *row)
{
    struct page *page = form->page;
    const char *stem = row->field ? row->field : "";
    bool has_amount = staff_form_is(form, "payment");
    return (struct payment_fields){.amount = has_amount ? "amountMinor" : NULL,
                                   .day = page_format(page, "%spaidOn", stem),
                                   .method = page_format(page, "%smethod", stem),
                                   .number = page_format(page, "%sreference", stem),
                                   .aside = has_amount ? "aside" : NULL,
                                   .another = page_format(page, "%sanother", stem),
                                   .first_day = staff_iso(page, page->today)};
}

/* A payment counts for one fee, so a check for two would leave the second missing. */
static void ask_two_fees(struct staff_form *form, const struct payment_entry *entry)
{
    struct page *page = form->page;
    const char *kind = wf_text_in(form->data, "kind");
    int64_t owed =
        wf_number_in(wf_array_find(fees_owed(page, form->facts), "kind", kind), "amountMinor");
    if (owed > 0 && entry->amount - entry->aside == entry->owed && owed < entry->owed)
        page_ask_sure(page, "kind", kind, TEXT_MAY_BE_TWO_FEES, TEXT_ALL_FOR_THIS_FEE);
}

static void read_fee(struct staff_form *form, const struct staff_row *row)
{
    const ProtobufCEnumValue *kind = protobuf_c_enum_descriptor_get_value_by_name(
        &endorse__v1__fee_kind__descriptor, wf_text_in(form->data, "kind"));
    struct payment_entry entry = {.person = wf_text_in(form->facts, "applicant_id"),
                                  .application = form->id,
                                  .id = wf_text_in(form->facts, "new_id"),
                                  .kind = kind ? kind->value : 0,
                                  .owed = applications_owed(form->page, form->facts),
                                  .applied_on = people_int(form->facts, "registered_on")};
    if (!payment_read(form->page, fee_fields(form, row), &entry, form->facts))
        return;
    ask_two_fees(form, &entry);
    payment_put(form->page, &entry, form->data);
}

static const char *draw_fee(const struct staff_form *form, const struct staff_row *row)
{
    return payment_draw(form->page, fee_fields(form, row), form->facts);
}

/* Each fee keeps its number when the form is sent again after another fee was saved. */
static bool send_owed(struct staff_form *form, struct page_call call)
{
    json_auto_t *data = call.data;
    const json_t *owed = fees_owed(form->page, form->facts);
    bool is_sent = true;
    form->done = TEXT_NOTHING_OWED;
    for (size_t i = 0; is_sent && i < json_array_size(owed); i++) {
        json_t *fee = json_array_get(owed, i);
        call.number = g_str_hash(wf_text_in(fee, "kind"));
        call.data = json_copy(data);
        (void)json_object_update(call.data, fee);
        is_sent = staff_form_act(form, call)->is_ok;
    }
    return is_sent;
}

/* Sends the membership, unless it has ended. That one would be saved, and the requirement would stay missing. */
static bool send_membership(struct staff_form *form, struct page_call call)
{
    struct page *page = form->page;
    wf_date bought = WF_NO_DATE, until = page->today;
    (void)wf_date_parse(wf_text_in(call.data, "boughtOn"), &bought);
    if (wf_text_in(call.data, "untilOn")[0])
        (void)wf_date_parse(wf_text_in(call.data, "untilOn"), &until);
    else if (page->policy && bought != WF_NO_DATE)
        until = wf_policy_membership_end(wf_policy_edition(page->policy, bought), bought);
    if (until >= page->today)
        return staff_form_act(form, call)->is_ok;
    json_decref(call.data);
    page_problem(page, NULL,
                 page_format_text(page, TEXT_MEMBERSHIP_ENDED, {"date", staff_day(page, until)}));
    return false;
}

/* The endorsement that the file is for, as a code such as "FS-IMH". */
static const char *entered_code(const struct staff_form *form)
{
    return page_format(form->page, "%s-%s", wf_text_in(form->facts, "entered_category"),
                       wf_text_in(form->facts, "entered_age_line"));
}

/* A correction starts with the file's own endorsement, also if that is no longer offered. */
static json_t *endorsements_of(const struct staff_form *form)
{
    json_t *all = applications_endorsements(form->page, "");
    if (!staff_form_is(form, "category"))
        return all;
    json_t *own = wf_array_find(all, "value", entered_code(form));
    if (!own)
        own = staff_add_choice(all, entered_code(form), wf_text_in(form->facts, "endorsement"));
    wf_put_flag(own, "is_as_entered", true);
    return all;
}

static json_t *choices_of(const struct staff_form *form, const struct staff_row *row)
{
    json_t *own = json_object_get(form->facts, row->source);
    if (row->type->read == read_endorsement)
        return endorsements_of(form);
    return json_is_array(own) ? json_incref(own) : applications_choices(row->source, "");
}

static const struct staff_field rater_address_field = {read_rater_address, .input = "email"};
static const struct staff_field rater_field = {read_rater, .section = "is_person"};
static const struct staff_field fee_field = {read_fee, .draw = draw_fee};
static const struct staff_field number_field = {read_number, "text", .is_short = true};
static const struct staff_field region_field = {read_region, "text", .is_short = true};
static const struct staff_field choice_field = {read_choice, .choices = choices_of};
static const struct staff_field endorsement_field = {read_endorsement, .choices = choices_of};
static const struct staff_field person_field = {read_person, .section = "is_person"};
static const struct staff_field advisor_field = {read_advisor, .section = "is_person"};

const struct staff_row applications_forms[] = {
#include "applications_forms.def"
    {0}};

/* ---- acting ---- */

/* Makes a record from an address, if there is one, and a name. The address goes first: it is the likelier to be
 * refused. `*is_begun` says that it was stored, even if the name then is not. */
static bool add_person(struct page *page, const json_t *person, bool *is_begun)
{
    const char *to = page_format(page, "intake/person/%s", wf_text_in(person, "id"));
    const char *email = wf_text_in(person, "email");
    if (email[0] &&
        !page_act(page, &(struct page_call){.message = WF_MESSAGE_PERSON_ADDRESS_CHANGED,
                                            .to = to,
                                            .data = json_pack("{s:s}", "email", email),
                                            .field = "email"})
             ->is_ok)
        return false;
    *is_begun = email[0];
    return page_act(page, &(struct page_call){.message = WF_MESSAGE_PERSON_NAME_CHANGED,
                                              .to = to,
                                              .data = json_pack("{s:s}", "displayName",
                                                                wf_text_in(person, "name")),
                                              .field = "name"})
        ->is_ok;
}

/* Intake writes for portals: it names a field as `paidOn`, and today as 2026-03-01. */
static const char *in_page_words(const struct staff_form *form, const char *text)
{
    g_autoptr(GString) reworded = g_string_new(text);
    for (const struct staff_row *field = form->act + 1; field->kind == STAFF_FIELD; field++) {
        const char *label = page_format(form->page, "“%s”", field->label);
        (void)g_string_replace(reworded, page_format(form->page, "`%s`", field->name), label, 0);
        if (field->type->read == staff_read_day) { /* A FileAct has one member for any day. */
            (void)g_string_replace(reworded, "`refundedOn`", label, 0);
            (void)g_string_replace(reworded, "`changedOn`", label, 0);
        }
    }
    (void)g_string_replace(reworded, staff_iso(form->page, form->page->today),
                           staff_day(form->page, form->page->today), 0);
    return page_format(form->page, "%s", reworded->str);
}

const struct page_answer *applications_send_act(struct staff_form *form, struct page_call call)
{
    struct page *page = form->page;
    const struct staff_row *act = form->act, *field = act + 1;
    call.to = act->source
                  ? page_format(page, "intake/person/%s", wf_text_in(form->facts, act->source))
                  : applications_address(page, form->id);
    call.is_optional = true;
    const struct page_answer *answer = page_act(page, &call);
    if (answer->is_unchanged && answer->text[0])
        form->done = answer->text;
    if (answer->is_ok || !answer->has_come)
        return answer;
    while (field->kind == STAFF_FIELD &&
           !(field->label[0] && g_str_has_suffix(answer->reason, field->name)))
        field++;
    if (answer->reply == WF_REPLY_INVALID && field->kind == STAFF_FIELD)
        page_problem(page, field->field ? field->field : field->name,
                     page_format_text(page, TEXT_CHECK_FIELD, {"field", field->label}));
    else
        page_problem(page, NULL,
                     answer->text[0] ? in_page_words(form, answer->text) : TEXT_NO_ANSWER);
    return answer;
}

/* Refuses a newcomer or applicant who is the coordinator, and asks about an applicant with the coordinator's name.
 * The gate would refuse them only after a record was made. A rater or a supervisor may have that name, since that is
 * no case of the coordinator's. */
static bool check_not_own_case(struct staff_form *form, const json_t *newcomer,
                               const char *applicant)
{
    struct page *page = form->page;
    const char *id = newcomer ? wf_text_in(newcomer, "id") : applicant;
    const char *name = newcomer ? wf_text_in(newcomer, "name") : staff_name(page, id);
    const json_t *all =
        people_askers(page, json_pack("[{s:s s:s s:s}]", "id", id, "name", applicant[0] ? name : "",
                                      "email", wf_text_in(newcomer, "email")));
    const json_t *found = json_object_get(all, id);
    if (staff_is(found, "reason", STAFF_OWN_CASE)) {
        page_problem(page, "email", applicant[0] ? wf_text_in(found, "text") : TEXT_YOUR_ADDRESS);
    } else if (found) {
        wf_put_text(form->facts, "asks_namesake", id);
        if (!page_field(page, "namesake")[0])
            page_problem(page, "namesake", TEXT_YOUR_NAME);
    }
    return all && !page_has_problems(page) && !page_is_waiting(page);
}

/* Asks whether a newcomer is really new if a record has or had their address or their name. They would
 * otherwise get a second record, without their endorsements and sanctions. It does not ask if the coordinator has
 * answered this question, or one about a namesake or an earlier rating. */
static bool check_no_other_record(struct staff_form *form, const json_t *newcomer,
                                  bool is_applicant)
{
    struct page *page = form->page;
    const json_t *known = known_of(form);
    bool matches_by_name =
        wf_number_in(known, "namesakes") && (is_applicant || !wf_text_in(known, "addressed")[0]);
    bool may_choose =
        matches_by_name && wf_flag_in(json_object_get(form->facts, "entered_person"), "may_choose");
    const char *id = wf_text_in(known, matches_by_name ? "named" : "addressed");
    if (!id[0] || strcmp(id, wf_text_in(newcomer, "id")) == 0 ||
        strcmp(page_field(page, "newcomer"), "yes") == 0 ||
        json_object_get(form->facts, "asks_namesake") ||
        strcmp(page_field(page, "same"), "other") == 0)
        return true;
    wf_put(form->facts, "same_name",
           json_pack("{s:s s:b}", "same_person",
                     matches_by_name && wf_number_in(known, "namesakes") > 1 ? "" : id,
                     "may_choose", may_choose));
    page_problem(page, "newcomer",
                 page_format_text(page,
                                  !matches_by_name ? TEXT_ADDRESS_ON_RECORD
                                  : is_applicant   ? TEXT_NAME_ON_RECORD
                                  : may_choose     ? TEXT_NAME_TO_CHOOSE
                                                   : TEXT_NAME_TO_RETYPE,
                                  {"name", staff_name(page, id)}));
    return false;
}

/* Asks for a confirmation ("again") if the applicant already holds the chosen endorsement. The form for a known
 * person says what they hold, but here a typed address has only now led to their record. */
static bool check_not_endorsed_yet(struct staff_form *form, const char *applicant)
{
    struct page *page = form->page;
    json_t *theirs = page_keep(page, json_object());
    applications_add_lapses(page, theirs, applicant);
    const json_t *endorsement =
        wf_array_find(json_object_get(theirs, "holds"), "kind", page_field(page, "category"));
    if (!endorsement || page_field(page, "again")[0])
        return !page_is_waiting(page);
    wf_put_text(form->facts, "asks_held", applicant);
    page_problem(page, "again",
                 page_format_text(page, TEXT_HELD_ALREADY,
                                  {"endorsement", wf_text_in(endorsement, "held")}));
    return false;
}

/* The ID of another open file of the applicant, for that endorsement or with "" for any; "" if they have none. */
static const char *other_open_file(const struct staff_form *form, const char *applicant,
                                   const char *code)
{
    const json_t *open = json_object_get(
        applications_ask_list(form->page, json_pack("{s:s s:s s:s}", "view", "list", "person",
                                                    applicant, "endorsement", code)),
        "rows");
    return wf_text_in(FIRST_IN(other, open, !staff_is(other, "id", form->id)), "id");
}

static bool reopens(const struct staff_form *form)
{
    return staff_form_is(form, "reopen") ||
           (staff_form_is(form, "extend") && staff_is(form->facts, "state", "expired"));
}

/* When a file is reopened or its endorsement is corrected, asks for a confirmation ("second") if the applicant has
 * another open file for that endorsement. A reopening also gets "isSecond" in `data` if they have one for any. */
static bool check_no_second_file(struct staff_form *form, json_t *data)
{
    struct page *page = form->page;
    const json_t *facts = form->facts;
    const char *applicant = wf_text_in(facts, "applicant_id"), *code = page_field(page, "category");
    if (reopens(form)) {
        code = entered_code(form);
        wf_put_flag(data, "isSecond", other_open_file(form, applicant, "")[0]);
    } else if (!staff_form_is(form, "category") || strcmp(code, entered_code(form)) == 0) {
        return true;
    }
    const char *other = other_open_file(form, applicant, code);
    wf_put_optional(form->facts, "asks_second", other);
    if (other[0] && !page_field(page, "second")[0])
        page_problem(page, "second", page_format_text(page, TEXT_OPEN_ALREADY, {"file", other}));
    return !page_has_problems(page) && !page_is_waiting(page);
}

/* Refuses to make an application a return, or to reopen one that is, while the person has requested or paid for a
 * return at renewal. Each way asks for its own fee, so only one may be under way. */
static bool check_no_return_request(struct staff_form *form, const char *applicant)
{
    struct page *page = form->page;
    const json_t *facts = form->facts;
    bool was_return = wf_text_in(facts, "entered_return")[0];
    json_t *theirs = page_keep(page, json_object());
    if (was_return ? !reopens(form) : !page_field(page, "returning")[0])
        return true;
    applications_add_request(page, theirs,
                             applicant[0] ? applicant : wf_text_in(facts, "applicant_id"));
    const json_t *way = json_object_get(theirs, "other_way");
    if (wf_flag_in(way, "is_requested"))
        page_problem(page, NULL, TEXT_REQUEST_OPEN);
    else if (wf_flag_in(way, "is_enough"))
        page_problem(
            page, NULL,
            page_format_text(page, TEXT_REQUEST_PAID, {"amount", wf_text_in(way, "paid_there")}));
    return !page_has_problems(page) && !page_is_waiting(page);
}

static json_t *terms_in_words(struct staff_form *form, const json_t *terms)
{
    const char *locale = form->page->locale, *currency = wf_text_in(form->facts, "currency");
    wf_date last = (wf_date)wf_number_in(terms, "last");
    json_t *words = json_deep_copy(terms);
    wf_put_text(words, "owed", wf_money(locale, currency, wf_number_in(terms, "owed")));
    wf_put_text(words, "surplus", wf_money(locale, currency, wf_number_in(terms, "surplus")));
    wf_put_text(words, "last", last == WF_NO_DATE ? TEXT_NO_LAST_DAY : staff_day(form->page, last));
    return words;
}

/* Shows what a corrected day of registration changes, and asks for a yes, which holds only for those terms.  If the
 * rules refuse the day, the act says why. */
static bool check_new_day(struct staff_form *form, const json_t *data)
{
    struct page *page = form->page;
    const char *day = wf_text_in(data, "untilOn");
    if (!staff_form_is(form, "category") || !day[0] ||
        staff_is(form->facts, "entered_arrival", day))
        return true;
    const json_t *trial = applications_part(
        page, json_pack("{s:s s:i s:i s:b s:s}", "part", "redated", "category",
                        wf_category_find(wf_text_in(data, "category")), "age_line",
                        wf_age_line_find(wf_text_in(data, "ageLine")), "returning",
                        page_field(page, "returning")[0] != '\0', "on", day));
    const json_t *before = json_object_get(trial, "before"),
                 *after = json_object_get(trial, "after");
    if (!before || !after)
        return trial != NULL;
    wf_put(form->facts, "redated",
           json_pack("{s:o s:o s:b}", "before", terms_in_words(form, before), "after",
                     terms_in_words(form, after), "has_surplus",
                     wf_number_in(before, "surplus") > 0 || wf_number_in(after, "surplus") > 0));
    g_autofree char *terms = json_dumps(after, JSON_SORT_KEYS);
    bool is_same = json_equal(before, after);
    page_ask_sure(page, "changes", page_format(page, "%s/%u", day, g_str_hash(terms)),
                  is_same ? TEXT_SAME_TERMS_ASK : TEXT_NEW_DAY_ASK,
                  is_same ? TEXT_SAME_TERMS_YES : TEXT_NEW_DAY_YES);
    return !page_has_problems(page);
}

/* Runs the checks above, each of which returns false if it has a problem to show or waits for an answer. `applicant`
 * is "" unless the form registers an application. For a newcomer it ends with a dry run, so that no one is added for
 * an act that would be refused. */
static bool may_begin(struct staff_form *form, const json_t *newcomer)
{
    json_t *data = json_array_get(form->acts, 0);
    struct page_call trial = {.message = form->act->message, .is_dry = true};
    const char *applicant =
        trial.message == WF_MESSAGE_APPLICATION_REGISTERED ? wf_text_in(data, "personId") : "";
    if ((newcomer || applicant[0]) && !check_not_own_case(form, newcomer, applicant))
        return false;
    if (!newcomer && applicant[0] && !check_alive(form->page, applicant))
        return false;
    if (newcomer && !check_no_other_record(form, newcomer, applicant[0]))
        return false;
    if (applicant[0] && !page_field(form->page, "person")[0] &&
        !check_not_endorsed_yet(form, applicant))
        return false;
    if (!check_no_second_file(form, data) ||
        (!newcomer && !check_no_return_request(form, applicant)) || !check_new_day(form, data))
        return false;
    trial.data = newcomer ? json_incref(data) : NULL;
    return !newcomer || form->send(form, trial)->is_ok;
}

static bool carry_out(struct staff_form *form)
{
    struct page *page = form->page;
    if (json_object_get(form->facts, "as_sent"))
        applications_start_edit(form);
    if (!staff_form_read(form))
        return false;
    const json_t *newcomer = json_object_get(form->facts, "newcomer");
    if (!may_begin(form, newcomer))
        return false;
    const char *namesake = wf_text_in(form->facts, "asks_namesake");
    bool is_added = false;
    if (namesake[0])
        form->reason = page_format_text(page, TEXT_NAMESAKE_DENIED, {"number", namesake});
    staff_form_record(form);
    /* The asker's word that the applicant only has their name is stored, and someone else is asked to confirm it. */
    bool is_ok = (!newcomer || add_person(page, newcomer, &is_added)) &&
                 (!namesake[0] ||
                  staff_send_account_act(page, page->account, ACCOUNT_ACT(UNTIE), namesake, 0));
    /* With its name, the new record is closed to the asker. */
    if (is_ok && newcomer && namesake[0]) {
        page_problem(page, NULL, TEXT_NAMESAKE_WAITS);
        return false;
    }
    if (is_ok && staff_form_send(form))
        return true;
    if ((is_added || (is_ok && newcomer)) && page_has_problems(page))
        page_problem(page, NULL,
                     page_format_text(page, TEXT_PERSON_STAYS, {"id", wf_text_in(newcomer, "id")}));
    return false;
}

/* ---- the pages ---- */

/* An act that changed nothing is not reported as done. */
static const char *result_of(const struct staff_form *form)
{
    const json_t *facts = form->facts;
    const char *done = page_format_text(form->page, TEXT_DONE, {"what", form->row->did});
    wf_date arrived = WF_NO_DATE, corrected = WF_NO_DATE;
    /* Whoever wants to change a correction back needs what it replaced. */
    if (form->has_changed && staff_form_is(form, "category")) {
        (void)wf_date_parse(wf_text_in(facts, "entered_arrival"), &arrived);
        (void)wf_date_parse(wf_text_in(json_array_get(form->acts, 0), "untilOn"), &corrected);
        if (corrected != WF_NO_DATE && corrected != arrived)
            done = page_format_text(form->page, TEXT_COUNTS_FROM, {"done", done},
                                    {"date", staff_day(form->page, corrected)});
        return page_format_text(form->page,
                                wf_text_in(facts, "entered_return")[0] ? TEXT_WAS_ENTERED_RETURN
                                                                       : TEXT_WAS_ENTERED,
                                {"done", done}, {"endorsement", wf_text_in(facts, "endorsement")},
                                {"date", staff_day(form->page, arrived)});
    }
    if (form->has_changed)
        return page_join(form->page, done, " ", wf_text_in(facts, "waiting_done"));
    const char *sentence = form->done ? form->done : TEXT_NOTHING_CHANGED;
    staff_record_result(form->page, sentence);
    return sentence;
}

static void serve(struct page *page, const char *name, json_t *facts)
{
    bool is_of_person = wf_flag_in(facts, "is_of_person");
    struct staff_form form = {page, facts, is_of_person ? "person" : "application",
                              wf_text_in(facts, "id"), .send = applications_send_act};
    if (!staff_form_open(&form, applications_forms, name)) {
        page_not_found(page);
    } else if (carry_out(&form)) {
        /* A pick has no page of its own. */
        const char *picker = wf_text_in(json_object_get(facts, "about_named"), "picked_by");
        page_done(page,
                  staff_url(page, "/%s/%s%s", is_of_person ? "people" : "applications",
                            is_of_person && picker[0] ? picker : form.id, form.row->source),
                  result_of(&form));
    } else {
        wf_put_formatted(facts, "lead", form.row->hint, {"rater", wf_text_in(facts, "rater_name")},
                         {"item", wf_text_in(facts, "text")},
                         {"role", wf_text_in(facts, "rater_role")},
                         {"date", wf_text_in(facts, "last_day")},
                         {"owed", applications_format_owed(page, facts)},
                         {"route", applications_name("route", wf_text_in(facts, "route"))});
        wf_put_text(facts, "back", form.row->source);
        applications_add_if_saved(&form);
        wf_put_flag(facts, "hides_supervisor", hides_supervisor(&form));
        staff_form_show(&form, "applications_form");
    }
}

/* The act goes to the person whom the form names. */
static const struct page_answer *send_to_supervisor(struct staff_form *form, struct page_call call)
{
    json_auto_t *data = call.data;
    call.data = json_copy(data);
    (void)json_object_del(call.data, "personId");
    return people_act(form->page, form->id, call);
}

void applications_supervisor(struct page *page)
{
    struct staff_form form = {page, page_keep(page, json_object()), "person", "",
                              .send = send_to_supervisor};
    if (staff_form_open(&form, applications_forms, "paper-supervisor") && carry_out(&form)) {
        page_done(page, staff_url(page, "/people/%s", form.id), result_of(&form));
        return;
    }
    wf_put_text(form.facts, "lead", form.row->hint);
    wf_put_flag(form.facts, "is_of_person", true);
    staff_form_show(&form, "applications_form");
}

void applications_named(struct page *page)
{
    json_t *facts = page_keep(page, json_pack("{s:s s:b}", "id", page->id, "is_of_person", true));
    if (!applications_is_about_named(page->second_id))
        page_not_found(page);
    else if (applications_add_named(page, facts, page->id,
                                    staff_url(page, "/supervisor/%s", page->id)))
        serve(page, page->second_id, facts);
}

/* The field `item` names a rater by their request, or an entry, payment, exception, or reviewer by ID. */
static void add_item(struct page *page, json_t *file)
{
    const char *id = page_field(page, "item");
    if (!wf_id_is_valid(id))
        return;
    json_t *item = json_string(id),
           *request = page_keep(page, json_integer(g_ascii_strtoll(id, NULL, 10)));
    wf_put(file, "item", item);
    (void)json_object_update_missing(
        file, staff_find(json_object_get(file, "raters"), "request", request));
    if (strcmp(page->second_id, "drop-fee") == 0 || g_str_has_suffix(page->second_id, "refund"))
        (void)json_object_update_missing(
            file, staff_find(json_object_get(file, "fees"), "payment", item));
    else
        (void)json_object_update_missing(
            file, staff_find(json_object_get(file, "entries"), "entry", item));
    if (json_object_get(file, "rater_id")) {
        wf_put_text(file, "rater_email", staff_email(page, wf_text_in(file, "rater_id")));
        wf_put_text(file, "rater_role", wf_text_in(file, "role"));
    }
}

static bool add_advisors(struct page *page, json_t *file)
{
    const json_t *team = staff_colleagues(page, STAFF_ADVISOR);
    json_t *advisors = staff_put_list(file, "advisors");
    FOR_EACH_IN (member, team)
        staff_add_choice(advisors, wf_text_in(member, "person"), wf_text_in(member, "name"));
    return team != NULL;
}

void applications_form(struct page *page)
{
    json_t *file = applications_open(page);
    if (!file || !applications_add_evidence(page, file) ||
        (strcmp(page->second_id, "advisor") == 0 && !add_advisors(page, file)))
        return;
    add_item(page, file);
    wf_put_number(file, "most_owed", applications_owed(page, file));
    const char *named = page_field(page, "person")[0] ? page_field(page, "person")
                                                      : wf_text_in(file, "provider_id");
    if (applications_is_about_named(page->second_id) &&
        !applications_add_named(page, file, named, applications_url(page, "/do")))
        return;
    wf_put_flag(file, "offers_refund",
                strcmp(page->second_id, "drop-fee") == 0 && wf_flag_in(file, "can_refund"));
    if (strcmp(page->second_id, "category") == 0 && !page->web.is_post)
        wf_put_optional(file, "refusal", wf_text_in(file, "why_category_stays"));
    wf_put_text(file, "judged", staff_iso(page, (wf_date)wf_number_in(file, "judged_on")));
    bool edits = g_str_has_prefix(page->second_id, "edit-");
    if (edits && wf_flag_in(file, "dropped")) /* A form that was open keeps what was typed. */
        page_problem(page, NULL, TEXT_DROPPED_MEANWHILE);
    if (g_str_has_prefix(page->second_id, "paper") || /* those make a file */
        (edits && ((wf_flag_in(file, "dropped") && !page->web.is_post) ||
                   !staff_is(file, "kind_of_entry", page->second_id + strlen("edit-")))))
        page_not_found(page);
    else
        serve(page, page->second_id, file);
}

/* The new file's number comes from the form, so sending it twice makes one file. */
void applications_paper(struct page *page)
{
    const char *person = page_field(page, "person");
    json_t *facts = NULL;
    if (wf_id_is_valid(person))
        facts =
            applications_ask_list(page, json_pack("{s:s s:s}", "view", "person", "person", person));
    else
        facts = page_keep(page, json_object());
    if (!facts)
        return;
    wf_put_text(facts, "id",
                page_format(page, "%.4s-%.*s", staff_iso(page, page->today), FILE_DIGITS,
                            page->web.is_post ? page->web.form_id : ""));
    if (json_object_get(facts, "person")) {
        wf_put_text(facts, "text", staff_name(page, person));
        applications_add_lapses(page, facts, person);
        applications_add_request(page, facts, person);
        wf_put_text(facts, "sanction_part", page_render(page, "applications_sanction.html", facts));
    }
    serve(page, person[0] ? "paper-known" : "paper", facts);
}
