/* Helps an import avoid entering something twice.  For each row of a list, person_entries() returns what the person
 * already has on record: their membership, hours that share a day with the row, or similar payments and the fees
 * that are owed.  It can also say who has a payment with a given ID.  Strangers to the association and the asker's
 * own records yield nothing.  A struct lookup_state has the current row, and room for one person and one application
 * (`file`).  read_import_repeats.h gives the JSON. */
#include "read_import_repeats.h"

#include "application_codec.h"
#include "application_details.h"
#include "application_judge.h"
#include "application_statement.h"
#include "own_case.h"
#include "person_belonging_core.h"
#include "person_contact_view.h"
#include "person_directory.h"
#include "person_hours_details.h"
#include "person_rules.h"
#include "person_sender.h"
#include "read.h"
#include "wf_titles.h"
#include "wf_views.h"

#include <glib.h>
#include <string.h>

enum { ALIKE_MAX = 8 }; /* so that the answer fits a frame */

struct lookup_state {
    struct intake *intake;
    const char *association;
    bool is_staff;
    const json_t *row;
    struct person_state person;
    struct application_state file;
    struct requirement_list judged;
};

static bool shares_a_day(const struct lookup_state *lookup, wf_date from, wf_date until)
{
    return from <= wf_required_number(lookup->row, "until") &&
           until >= wf_required_number(lookup->row, "on");
}

/* Adds an entry of hours to the answer's "alike", and returns the new element, or NULL if the list is full.  Entries
 * with another title come last, so that the many sessions of a conference cannot crowd out a real repeat. */
static json_t *add_hours(json_t *answer, const char *id, wf_date from, wf_date until,
                         int32_t amount, const char *title, bool is_other_title)
{
    json_t *alike = json_object_get(answer, "alike");
    size_t place = json_array_size(alike);
    while (!is_other_title && place > 0 &&
           wf_flag_in(json_array_get(alike, place - 1), "isOtherTitle"))
        place--;
    if (place == ALIKE_MAX)
        return NULL;
    json_t *entry =
        json_pack("{s:s s:i s:i s:i}", "id", id, "on", from, "until", until, "amount", amount);
    if (is_other_title)
        wf_put_flag(entry, "isOtherTitle", true);
    else
        wf_put_optional(entry, "title", title);
    (void)json_array_insert_new(alike, place, entry);
    (void)json_array_remove(alike, ALIKE_MAX); /* does nothing unless the list is too long */
    return entry;
}

/* A row of training has one, even if it is empty.  For other rows, no titles are unsealed. */
static bool has_title(const struct lookup_state *lookup)
{
    return json_string_value(json_object_get(lookup->row, "title")) != NULL;
}

static bool differs_from_row(const struct lookup_state *lookup, const char *title)
{
    return wf_titles_plainly_differ(title, wf_text_in(lookup->row, "title"));
}

/* Whether the entry's details may be compared and told.  A title that was given to another association counts as none
 * for this one's staff, who could otherwise guess it from which titles are questioned. */
static bool may_use_details(const struct lookup_state *lookup, const struct person_activity *one)
{
    if (!lookup->is_staff)
        return true;
    struct person_associations keeper_serves;
    person_served_by(lookup->intake, lookup->person.keeper, &keeper_serves);
    return person_entry_is_open_to(
               person_directory_get(lookup->intake, wf_text_in(lookup->row, "person")),
               lookup->association) &&
           person_manages_hours(&lookup->person, one, lookup->association, &keeper_serves);
}

/* Sets "refusal" to the reason for which the row's hours would be refused, if any.  An import at the terminal needs
 * this, because it has no dry run of a row. */
static void put_refusal(const struct lookup_state *lookup, json_t *answer)
{
    struct person_activity activity = {.rsc = (int32_t)wf_number_in(lookup->row, "amount"),
                                       .from = (wf_date)wf_required_number(lookup->row, "on"),
                                       .until = (wf_date)wf_required_number(lookup->row, "until")};
    (void)g_strlcpy(activity.provider, wf_text_in(lookup->row, "provider"),
                    sizeof activity.provider);
    enum person_reason_id fault = person_hours_fault(&activity, wf_text_in(lookup->row, "person"),
                                                     wf_worker_now(lookup->intake->worker));
    if (fault == PERSON_REASON_NONE && person_hours_are_closed(&lookup->person, activity.until))
        fault = PERSON_REASON_ACTIVITY_TOO_OLD;
    if (fault != PERSON_REASON_NONE)
        wf_put_text(answer, "refusal", person_reasons[fault].text);
}

static void put_provider(const struct lookup_state *lookup, json_t *object, const char *provider)
{
    if (!provider[0])
        return;
    const char *id = person_directory_continued(lookup->intake, provider);
    wf_put_text(object, "provider", id);
    wf_put_optional(object, "providerName",
                    person_directory_name(lookup->intake, id, lookup->association));
}

static int32_t hours_of(const struct lookup_state *lookup, const struct person_activity *one)
{
    return wf_flag_in(lookup->row, "isSupervision") ? one->rsc : one->training;
}

/* A row with "listed" asks for the entries that it may replace, and any other for the hours of its days. */
static bool is_asked_for(const struct lookup_state *lookup, const struct person_activity *one)
{
    const json_t *listed = json_object_get(lookup->row, "listed");
    if (listed)
        return hours_of(lookup, one) == wf_number_in(lookup->row, "amount") &&
               one->until >= wf_number_in(lookup->row, "since") &&
               !json_object_get(listed, one->id);
    return hours_of(lookup, one) > 0 && shares_a_day(lookup, one->from, one->until);
}

static bool may_be_replaced(const struct lookup_state *lookup, const struct person_activity *one,
                            const char *title)
{
    bool is_supervision = wf_flag_in(lookup->row, "isSupervision");
    struct wf_hours_mark row = {is_supervision, wf_text_in(lookup->row, "title"),
                                wf_text_in(lookup->row, "provider")},
                         old = {is_supervision, title, one->provider};
    return may_use_details(lookup, one) &&
           wf_hours_may_replace(row, old, one->until == wf_required_number(lookup->row, "until"));
}

static int put_overlapping_hours(const struct lookup_state *lookup, json_t *answer,
                                 struct wf_error *error)
{
    g_autoptr(GArray) found = g_array_new(false, false, sizeof(struct person_activity));
    FOR_EACH (one, activities, &lookup->person) {
        if (!is_asked_for(lookup, one))
            continue;
        struct person_activity shown = *one;
        shown.details = has_title(lookup) && may_use_details(lookup, one) ? one->details : 0;
        g_array_append_val(found, shown);
    }
    const struct person_activity *near = (const void *)found->data;
    size_t count = found->len;
    json_auto_t *details =
        count ? person_details_open(lookup->intake, wf_text_in(lookup->row, "person"),
                                    &lookup->person, near, count, error)
              : json_array();
    for (size_t i = 0; details && i < count; i++) {
        const struct person_activity *one = &near[i];
        const char *title = wf_text_in(json_array_get(details, i), "title");
        if (json_object_get(lookup->row, "listed")) {
            if (may_be_replaced(lookup, one, title))
                (void)add_hours(answer, one->id, one->from, one->until, hours_of(lookup, one),
                                title, false);
            continue;
        }
        /* An entry that a join made of two has kept only one of their titles. */
        bool is_joined = memcmp(&one->former, &(struct wf_former){}, sizeof one->former) != 0;
        json_t *entry = add_hours(answer, one->id, one->from, one->until, hours_of(lookup, one),
                                  title, !is_joined && differs_from_row(lookup, title));
        if (entry)
            put_provider(lookup, entry, one->provider);
        if (entry && one->provider[0] &&
            strcmp(one->provider, wf_text_in(lookup->row, "provider")) == 0)
            wf_put_flag(entry, "isSameProvider", true);
    }
    return details ? 0 : -1;
}

static int put_hours(const struct lookup_state *lookup, json_t *answer, struct wf_error *error)
{
    wf_view_removed(answer, &lookup->person.removed_hours, lookup->row, /* is_hours */ true);
    put_refusal(lookup, answer);
    if (wf_flag_in(lookup->row, "isSupervision"))
        put_provider(lookup, answer, wf_text_in(lookup->row, "provider"));
    const struct person_link *open = NULL;
    for (int32_t index = 0; (open = person_next_application(&lookup->person, &index));) {
        if (strcmp(open->association, lookup->association) == 0)
            wf_put_flag(answer, "isApplying", true);
    }
    return put_overlapping_hours(lookup, answer, error);
}

static int put_filed_hours(const struct lookup_state *lookup, const char *id, json_t *answer,
                           struct wf_error *error)
{
    int kind = wf_flag_in(lookup->row, "isSupervision") ? ENTRY_RSC : ENTRY_TRAINING;
    json_auto_t *details =
        has_title(lookup) ? application_trainings_open(lookup->intake, id, &lookup->file, error)
                          : json_object();
    for (int32_t i = 0; details && i < lookup->file.entry_count; i++) {
        const struct application_entry *one = &lookup->file.entries[i];
        const char *title = wf_text_in(json_object_get(details, one->id), "title");
        wf_date from = kind == ENTRY_RSC ? one->from : one->until, until = MAX(from, one->until);
        if (one->kind == kind && !one->withdrawn && one->hours_hundredths > 0 &&
            shares_a_day(lookup, from, until))
            (void)add_hours(answer, one->id, from, until, one->hours_hundredths, title,
                            differs_from_row(lookup, title));
    }
    return details ? 0 : -1;
}

static void add_owed_fees(struct lookup_state *lookup, const char *id, json_t *fees)
{
    static const int32_t kinds[REQUIREMENT_COUNT] = {
        [REQUIREMENT_REGISTRATION_FEE] = FEE_KIND_REGISTRATION,
        [REQUIREMENT_PROCESSING_FEE] = FEE_KIND_PROCESSING,
        [REQUIREMENT_RETURN_FEE] = FEE_KIND_REINSTATEMENT};
    bool is_closed = application_state_is_final(lookup->file.state);
    /* An approved application that lost a payment is judged as its own page judges it. */
    bool may_owe = application_may_owe(&lookup->file);
    if (lookup->file.removed_on || !(may_owe ? application_judge_approval : application_judge)(
                                       &lookup->intake->policy, &lookup->file,
                                       wf_worker_now(lookup->intake->worker), &lookup->judged))
        return;
    for (int32_t i = 0; i < lookup->judged.count; i++) {
        const struct requirement_result *result = &lookup->judged.results[i];
        bool is_settled = is_closed ? result->have >= result->needed : result->met;
        if (kinds[result->id] && !(is_closed && is_settled)) /* a waived fee can still arrive */
            wf_append(fees,
                      json_pack("{s:s s:i s:I s:b s:i s:i s:i s:b s:b s:b}", "application", id,
                                "kind", kinds[result->id], "owed",
                                (json_int_t)(is_settled ? 0 : result->needed - result->have),
                                "isReturn", lookup->file.registration.returning, "category",
                                lookup->file.registration.category, "ageLine",
                                lookup->file.registration.age_line, "registeredOn",
                                lookup->file.registration.on, "isClosed", is_closed, "isGivenUp",
                                is_closed && lookup->file.state != APPLICATION_ENDORSED, "isDebt",
                                may_owe && application_unpaid(result) > 0));
    }
}

/* True if the application was approved, even if it was withdrawn or expired afterward.  A fee that it was approved
 * with cannot be withdrawn, so "isApprovedWith" tells an import's Undo to leave that payment.  The test must agree
 * with the one behind application_rule_fee_withdrawn(). */
static bool was_approved(const struct application_state *file)
{
    if (file->state == APPLICATION_WITHDRAWN || file->state == APPLICATION_EXPIRED)
        return application_is_exempt_from_later_checks(file) || file->decided_on != WF_NO_DATE;
    return file->state == APPLICATION_EXAM_ELIGIBLE || file->state == APPLICATION_ENDORSED;
}

/* Adds the payment to `alike` if it was made within the row's days, or if the row has no amount.  A payment with the
 * row's amount, or with the ID in the row's "entry", goes to the front, and any other to the end.  The list is then
 * cut to ALIKE_MAX, so the likeliest matches stay. */
static void add_payment(const struct lookup_state *lookup, const char *id,
                        const struct application_fee *fee, json_t *alike)
{
    int64_t amount = wf_number_in(lookup->row, "amount");
    wf_date on = fee->paid_on == WF_NO_DATE ? 0 : fee->paid_on;
    if (amount && (on < wf_required_number(lookup->row, "on") ||
                   on > wf_required_number(lookup->row, "until")))
        return;
    bool is_likeliest =
        fee->amount_minor == amount || strcmp(fee->payment, wf_text_in(lookup->row, "entry")) == 0;
    (void)json_array_insert_new(
        alike, is_likeliest ? 0 : json_array_size(alike),
        json_pack("{s:i s:i s:s s:i s:I s:I s:s s:i s:b}", "method", application_fee_method(fee),
                  "returnedOn", fee->returned_on, "id", fee->payment, "on", on, "amount",
                  (json_int_t)fee->amount_minor, "refunded", (json_int_t)fee->refunded_minor,
                  "application", id, "kind", fee->kind, "isApprovedWith",
                  !fee->is_late && was_approved(&lookup->file)));
    (void)json_array_remove(alike, ALIKE_MAX); /* does nothing unless the list is too long */
}

/* A person's record forgets an application that has ended, but the money was paid all the same. */
static void note_ended(void *ids, const char *id, const struct read_brief *brief)
{
    if (application_state_is_final(brief->state))
        wf_put_flag(ids, id, true);
}

/* True if the application was read into lookup->file and belongs to the association.  A damaged one is skipped
 * without an error; `*result` is set only if the store fails. */
static bool load_file(struct lookup_state *lookup, const char *id, int *result,
                      struct wf_error *error)
{
    struct wf_load load = {.kind = "application", .id = id};
    *result = wf_store_load(wf_worker_store(lookup->intake->worker), &load, 1, error);
    memset(&lookup->file, 0, sizeof lookup->file);
    bool is_read = !*result &&
                   !application_read(&load.fields, &lookup->file, &(struct wf_error){0}) &&
                   strcmp(lookup->file.registration.association, lookup->association) == 0;
    wf_fields_fini(&load.fields);
    return is_read;
}

static int add_application(struct lookup_state *lookup, const char *id, bool is_hours,
                           json_t *answer, struct wf_error *error)
{
    int result = 0;
    if (!load_file(lookup, id, &result, error))
        return result;
    if (is_hours)
        return put_filed_hours(lookup, id, answer, error);
    for (int32_t i = 0; i < lookup->file.fee_count; i++)
        add_payment(lookup, id, &lookup->file.fees[i], json_object_get(answer, "alike"));
    wf_view_removed(answer, &lookup->file.removed_fees, lookup->row, /* is_hours */ false);
    add_owed_fees(lookup, id, json_object_get(answer, "fees"));
    return 0;
}

/* Answers from the person's applications: with the hours of the one that the row names (`is_hours`), or else with
 * the payments and fees of all.  These include the ones that have ended or granted an endorsement, since a later
 * list may still have their payments. */
static int put_applications(struct lookup_state *lookup, bool is_hours, json_t *answer,
                            struct wf_error *error)
{
    json_auto_t *ids = json_object();
    const char *id = NULL;
    const json_t *mark = NULL;
    wf_put(answer, "fees", json_array());
    const struct person_link *open = NULL;
    for (int32_t index = 0; (open = person_next_application(&lookup->person, &index));)
        wf_put_flag(ids, open->application, true);
    for (int32_t i = 0; i < lookup->person.standing_count; i++)
        wf_put_flag(ids, lookup->person.standings[i].application, true);
    if (!is_hours)
        read_files_of_as_read(lookup->intake, lookup->association,
                              wf_text_in(lookup->row, "person"), note_ended, ids);
    json_object_foreach(ids, id, mark)
    {
        bool is_included = !is_hours || strcmp(id, wf_text_in(lookup->row, "application")) == 0;
        if (id[0] && is_included && add_application(lookup, id, is_hours, answer, error))
            return -1;
    }
    return 0;
}

/* For an import's Undo: sets "editedFrom" if the hours that it would withdraw were edited since. */
static void put_edited(const struct lookup_state *lookup, json_t *answer)
{
    int32_t index = person_find_activity(&lookup->person, wf_text_in(lookup->row, "entry"));
    const struct person_activity *one = index < 0 ? NULL : &lookup->person.activities[index];
    if (one && (one->is_edited || one->is_restated))
        wf_put_number(answer, "editedFrom", one->from);
}

/* Fills the answer to one row, by `list_kind`:
 *   "payments"     from all of the person's applications
 *   "hours"        from the application that the row names, or else from the person's record
 *   "memberships"  (and any other word) the sanction, the membership, and the contact details */
static int answer_row(struct lookup_state *lookup, const struct own *own, const char *list_kind,
                      json_t *answer, struct wf_error *error)
{
    const char *id = wf_text_in(lookup->row, "person");
    if (!person_entry_is_known_at(person_directory_get(lookup->intake, id), lookup->association) ||
        own_person(own, id) != OWN_OTHER)
        return 0;
    if (person_check_read(lookup->intake, id, &lookup->person, error))
        return -1;
    put_edited(lookup, answer);
    bool is_hours = strcmp(list_kind, "hours") == 0,
         is_payments = strcmp(list_kind, "payments") == 0;
    if (is_hours || is_payments)
        wf_put(answer, "alike", json_array());
    if (is_payments || (is_hours && json_object_get(lookup->row, "application")))
        return put_applications(lookup, is_hours, answer, error);
    if (is_hours)
        return put_hours(lookup, answer, error);
    /* The rest answers "memberships". */
    struct person_sanction sanction = person_sanction_at(&lookup->person, lookup->association);
    if (sanction.state == SANCTION_IN_FORCE)
        wf_put_flag(answer, "isSanctioned", true);
    else if (sanction.ended_on != WF_NO_DATE)
        wf_put_number(answer, "sanctionEnded", sanction.ended_on);
    const struct person_membership *membership =
        person_membership_at(&lookup->person, lookup->association);
    if (membership && membership->until != WF_NO_DATE)
        wf_put_number(answer, "memberUntil", membership->until);
    int result =
        person_open(lookup->intake, lookup->association, person_directory_get(lookup->intake, id),
                    &lookup->person, answer, error);
    /* person_open() also lists the records that were joined into this one, which an import does not need. */
    (void)json_object_del(answer, "ended");
    return result;
}

/* ---- who has a payment with this ID ---- */

struct payer_search {
    const json_t *rows;
    json_t *files; /* by application: its applicant */
};

/* Notes an application that has a payment on the day of any row.  put_payers() then loads only these, to compare the
 * payments' IDs. */
static void note_file_paid_on_row_day(void *context, const char *id, const struct read_brief *brief)
{
    const struct payer_search *payer_search = context;
    for (size_t k = 0; k < G_N_ELEMENTS(brief->payments); k++) {
        for (size_t i = 0; brief->payments[k].minor > 0 && i < json_array_size(payer_search->rows);
             i++) {
            if (brief->payments[k].on ==
                wf_required_number(json_array_get(payer_search->rows, i), "on"))
                wf_put_text(payer_search->files, id, brief->applicant);
        }
    }
}

static void add_payer(const struct lookup_state *lookup, const struct own *own, const char *person,
                      const char *application, json_t *answer)
{
    const char *id = person_directory_continued(lookup->intake, person),
               *name = person_directory_name(lookup->intake, id, lookup->association);
    if (!person_entry_is_known_at(person_directory_get(lookup->intake, id), lookup->association) ||
        own_person(own, id) != OWN_OTHER ||
        json_array_size(json_object_get(answer, "payers")) == ALIKE_MAX)
        return;
    wf_append(json_object_get(answer, "payers"),
              json_pack("{s:s s:s s:s s:s s:I s:I}", "person", id, "name", name[0] ? name : id,
                        "application", application, "id", wf_text_in(lookup->row, "id"), "on",
                        (json_int_t)wf_required_number(lookup->row, "on"), "amount",
                        (json_int_t)wf_number_in(lookup->row, "amount")));
}

static int put_payers(struct lookup_state *lookup, const struct own *own, const json_t *rows,
                      json_t *answers, struct wf_error *error)
{
    json_auto_t *files = json_object();
    int result = 0;
    if (read_files_refresh(lookup->intake, error))
        return -1;
    for (size_t i = 0; i < json_array_size(rows); i++) {
        lookup->row = json_array_get(rows, i);
        read_files_paid(lookup->intake, lookup->association,
                        (wf_date)wf_required_number(lookup->row, "on"),
                        wf_text_in(lookup->row, "id"), note_file_paid_on_row_day,
                        &(struct payer_search){rows, files});
        json_t *people = json_object_get(lookup->row, "people");
        wf_append(answers, json_pack("{s:[]}", "payers"));
        for (void *one = json_object_iter(people); one; one = json_object_iter_next(people, one))
            add_payer(lookup, own, json_object_iter_key(one), "", json_array_get(answers, i));
    }
    for (void *one = json_object_iter(files); one && !result;
         one = json_object_iter_next(files, one)) {
        if (!load_file(lookup, json_object_iter_key(one), &result, error))
            continue;
        for (size_t i = 0; i < json_array_size(rows); i++) {
            lookup->row = json_array_get(rows, i);
            for (int32_t k = 0; k < lookup->file.fee_count; k++) {
                if (strcmp(lookup->file.fees[k].payment, wf_text_in(lookup->row, "id")) == 0)
                    add_payer(lookup, own, json_string_value(json_object_iter_value(one)),
                              json_object_iter_key(one), json_array_get(answers, i));
            }
        }
    }
    return result;
}

json_t *person_entries(struct intake *intake, const char *association, const char *account,
                       bool is_staff, const json_t *asked, struct wf_error *error)
{
    const json_t *rows = json_object_get(asked, "rows");
    json_auto_t *answers = json_array();
    struct own own;
    if (own_open(&own, intake, account, association, error))
        return NULL;
    struct lookup_state *lookup = g_new0(struct lookup_state, 1);
    lookup->intake = intake;
    lookup->association = association;
    lookup->is_staff = is_staff;
    int result = 0;
    if (strcmp(wf_text_in(asked, "of"), "payments") == 0)
        result = read_files_refresh(intake, error);
    if (strcmp(wf_text_in(asked, "of"), "payers") == 0)
        result = put_payers(lookup, &own, rows, answers, error);
    /* This answers the rows one by one.  For "payers", put_payers() has answered them all, so none is left. */
    for (size_t i = json_array_size(answers); result == 0 && i < json_array_size(rows); i++) {
        lookup->row = json_array_get(rows, i);
        wf_append(answers, json_object());
        result =
            answer_row(lookup, &own, wf_text_in(asked, "of"), json_array_get(answers, i), error);
    }
    g_free(lookup);
    own_close(&own);
    return result ? NULL : json_pack("{s:O}", "rows", answers);
}
