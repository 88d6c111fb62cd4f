/* Helps an import avoid entering something twice.  For each row of a list, person_entries() returns what the person
 * already has on record: their membership, hours that share a day with the row, or similar payments and the fees
 * that are owed.  It can also say who has a payment with a given ID.  Strangers to the association and the asker's
 * own records yield nothing.  A struct looking has the current row, and room for one person and one application
 * (`file`).  read_import_repeats.h gives the JSON. */
#include "read_import_repeats.h"

#include "application_codec.h"
#include "application_judge.h"
#include "own_case.h"
#include "person_contact_view.h"
#include "person_directory.h"
#include "person_rules.h"
#include "person_sender.h"
#include "read.h"
#include "wf_views.h"

#include <glib.h>
#include <string.h>

enum { ALIKE_MAX = 8 }; /* so that the answer fits a frame */

struct looking {
    struct intake *intake;
    const char *association;
    const json_t *row;
    json_t *ended; /* by person: the IDs of their applications that have ended */
    struct person_state person;
    struct application_state file;
    struct requirement_list judged;
};

/* Returns the entry if it shares a day with the row, and was added to those that are alike. */
static json_t *add_hours(const struct looking *at, json_t *answer, const char *id, wf_date from,
                         wf_date until, int32_t amount)
{
    json_t *alike = json_object_get(answer, "alike");
    if (amount <= 0 || from > wf_required_number(at->row, "until") ||
        until < wf_required_number(at->row, "on") || json_array_size(alike) == ALIKE_MAX)
        return NULL;
    json_t *entry =
        json_pack("{s:s s:i s:i s:i}", "id", id, "on", from, "until", until, "amount", amount);
    wf_append(alike, entry);
    return entry;
}

/* The terminal has no dry run of a row, so it learns here what would be refused. */
static void put_refusal(const struct looking *at, json_t *answer)
{
    struct person_activity activity = {.rsc = (int32_t)wf_number_in(at->row, "amount"),
                                       .from = (wf_date)wf_required_number(at->row, "on"),
                                       .until = (wf_date)wf_required_number(at->row, "until")};
    (void)g_strlcpy(activity.provider, wf_text_in(at->row, "provider"), sizeof activity.provider);
    enum person_reason_id fault = person_hours_fault(&activity, wf_text_in(at->row, "person"),
                                                     wf_worker_now(at->intake->worker));
    if (fault == PERSON_REASON_NONE && person_hours_are_closed(&at->person, activity.until))
        fault = PERSON_REASON_ACTIVITY_TOO_OLD;
    if (fault != PERSON_REASON_NONE)
        wf_put_text(answer, "refusal", person_reasons[fault].text);
}

static void put_provider(const struct looking *at, json_t *object, const char *provider)
{
    if (!provider[0])
        return;
    const char *id = person_directory_continued(at->intake, provider);
    wf_put_text(object, "provider", id);
    wf_put_optional(object, "providerName", person_directory_name(at->intake, id, at->association));
}

static void put_hours(const struct looking *at, json_t *answer)
{
    bool is_supervision = wf_flag_in(at->row, "isSupervision");
    for (int32_t i = 0; i < at->person.activity_count; i++) {
        const struct person_activity *one = &at->person.activities[i];
        json_t *entry = add_hours(at, answer, one->id, one->from, one->until,
                                  is_supervision ? one->rsc : one->training);
        if (entry)
            put_provider(at, entry, one->provider);
        if (entry && one->provider[0] &&
            strcmp(one->provider, wf_text_in(at->row, "provider")) == 0)
            wf_put_flag(entry, "isSameProvider", true);
    }
    wf_view_removed(answer, &at->person.removed_hours, at->row, true);
    put_refusal(at, answer);
    if (is_supervision)
        put_provider(at, answer, wf_text_in(at->row, "provider"));
    const struct person_link *open = NULL;
    for (int32_t index = 0; (open = person_next_application(&at->person, &index));) {
        if (strcmp(open->association, at->association) == 0)
            wf_put_flag(answer, "isApplying", true);
    }
}

static void put_filed_hours(const struct looking *at, json_t *answer)
{
    int kind = wf_flag_in(at->row, "isSupervision") ? ENTRY_RSC : ENTRY_TRAINING;
    for (int32_t i = 0; i < at->file.entry_count; i++) {
        const struct application_entry *one = &at->file.entries[i];
        wf_date from = kind == ENTRY_RSC ? one->from : one->until;
        if (one->kind == kind && !one->withdrawn)
            (void)add_hours(at, answer, one->id, from, MAX(from, one->until),
                            one->hours_hundredths);
    }
}

static void add_fees(struct looking *at, const char *id, json_t *fees)
{
    static const int32_t kinds[REQUIREMENT_COUNT] = {
        [REQUIREMENT_REGISTRATION_FEE] = FEE_KIND_REGISTRATION,
        [REQUIREMENT_PROCESSING_FEE] = FEE_KIND_PROCESSING,
        [REQUIREMENT_RETURN_FEE] = FEE_KIND_REINSTATEMENT};
    bool is_closed = application_state_is_final(at->file.state);
    if (at->file.removed_on || !application_judge(&at->intake->policy, &at->file,
                                                  wf_worker_now(at->intake->worker), &at->judged))
        return;
    for (int32_t i = 0; i < at->judged.count; i++) {
        const struct requirement_result *result = &at->judged.results[i];
        bool is_settled = is_closed ? result->have >= result->needed : result->met;
        if (kinds[result->id] && !(is_closed && is_settled)) /* a waived fee can still arrive */
            wf_append(fees, json_pack("{s:s s:i s:I s:b s:i s:i s:i s:b s:b}", "application", id,
                                      "kind", kinds[result->id], "owed",
                                      (json_int_t)(is_settled ? 0 : result->needed - result->have),
                                      "isReturn", at->file.registration.returning, "category",
                                      at->file.registration.category, "ageLine",
                                      at->file.registration.age_line, "registeredOn",
                                      at->file.registration.on, "isClosed", is_closed, "isGivenUp",
                                      is_closed && at->file.state != APPLICATION_ENDORSED));
    }
}

/* True if the application was approved, by the test that keeps an import's Undo from its fees. */
static bool was_approved(const struct application_state *file)
{
    if (file->state == APPLICATION_WITHDRAWN || file->state == APPLICATION_EXPIRED)
        return application_is_exempt_from_later_checks(file) || file->decided_on != WF_NO_DATE;
    return file->state == APPLICATION_EXAM_ELIGIBLE || file->state == APPLICATION_ENDORSED;
}

/* Adds a payment that may match the row.  In a full list, the row's amount or entry has
 * priority. */
static void add_payment(const struct looking *at, const char *id, const struct application_fee *fee,
                        json_t *alike)
{
    int64_t amount = wf_number_in(at->row, "amount");
    wf_date on = fee->paid_on == WF_NO_DATE ? 0 : fee->paid_on;
    if (amount &&
        (on < wf_required_number(at->row, "on") || on > wf_required_number(at->row, "until")))
        return;
    bool is_meant =
        fee->amount_minor == amount || strcmp(fee->payment, wf_text_in(at->row, "entry")) == 0;
    (void)json_array_insert_new(
        alike, is_meant ? 0 : json_array_size(alike),
        json_pack("{s:i s:i s:s s:i s:I s:I s:s s:i s:b}", "method", application_fee_method(fee),
                  "returnedOn", fee->returned_on, "id", fee->payment, "on", on, "amount",
                  (json_int_t)fee->amount_minor, "refunded", (json_int_t)fee->refunded_minor,
                  "application", id, "kind", fee->kind, "isApprovedWith",
                  !fee->is_late && was_approved(&at->file)));
    (void)json_array_remove(alike, ALIKE_MAX);
}

/* A person's record forgets an application that has ended, but the money was paid all the same. */
static void note_ended(void *context, const char *id, const struct read_brief *brief)
{
    const struct looking *at = context;
    json_t *theirs =
        json_object_get(at->ended, person_directory_continued(at->intake, brief->applicant));
    if (theirs && application_state_is_final(brief->state))
        wf_put_flag(theirs, id, true);
}

/* A damaged application is left out.  True if it was read into at->file. */
static bool load_file(struct looking *at, const char *id, int *result, struct wf_error *error)
{
    struct wf_load load = {.kind = "application", .id = id};
    *result = wf_store_load(wf_worker_store(at->intake->worker), &load, 1, error);
    memset(&at->file, 0, sizeof at->file);
    bool is_read = !*result && !application_read(&load.fields, &at->file, &(struct wf_error){0}) &&
                   strcmp(at->file.registration.association, at->association) == 0;
    wf_fields_fini(&load.fields);
    return is_read;
}

static int add_application(struct looking *at, const char *id, bool is_hours, json_t *answer,
                           struct wf_error *error)
{
    int result = 0;
    if (!load_file(at, id, &result, error))
        return result;
    if (is_hours) {
        put_filed_hours(at, answer);
        return 0;
    }
    for (int32_t i = 0; i < at->file.fee_count; i++)
        add_payment(at, id, &at->file.fees[i], json_object_get(answer, "alike"));
    wf_view_removed(answer, &at->file.removed_fees, at->row, false);
    add_fees(at, id, json_object_get(answer, "fees"));
    return 0;
}

/* An application that granted an endorsement is closed, but a later list may still have its payments. */
static int put_applications(struct looking *at, bool is_hours, json_t *answer,
                            struct wf_error *error)
{
    json_auto_t *ids = json_object();
    const char *id = NULL;
    const json_t *mark = NULL;
    wf_put(answer, "fees", json_array());
    const struct person_link *open = NULL;
    for (int32_t index = 0; (open = person_next_application(&at->person, &index));)
        wf_put_flag(ids, open->application, true);
    for (int32_t i = 0; i < at->person.standing_count; i++)
        wf_put_flag(ids, at->person.standings[i].application, true);
    (void)json_object_update(ids, json_object_get(at->ended, wf_text_in(at->row, "person")));
    json_object_foreach(ids, id, mark)
    {
        bool is_meant = !is_hours || strcmp(id, wf_text_in(at->row, "application")) == 0;
        if (id[0] && is_meant && add_application(at, id, is_hours, answer, error))
            return -1;
    }
    return 0;
}

/* For an import's Undo: sets "editedFrom" if the hours that it would withdraw were edited since. */
static void put_edited(const struct looking *at, json_t *answer)
{
    int32_t index = person_find_activity(&at->person, wf_text_in(at->row, "entry"));
    const struct person_activity *one = index < 0 ? NULL : &at->person.activities[index];
    if (one && (one->is_edited || one->is_restated))
        wf_put_number(answer, "editedFrom", one->from);
}

static int answer_row(struct looking *at, const struct own *own, const char *of, json_t *answer,
                      struct wf_error *error)
{
    const char *id = wf_text_in(at->row, "person");
    if (!person_entry_is_known_at(person_directory_get(at->intake, id), at->association) ||
        own_person(own, id) != OWN_OTHER)
        return 0;
    if (person_check_read(at->intake, id, &at->person, error))
        return -1;
    put_edited(at, answer);
    bool is_hours = strcmp(of, "hours") == 0, is_payments = strcmp(of, "payments") == 0;
    if (is_hours || is_payments)
        wf_put(answer, "alike", json_array());
    if (is_payments || (is_hours && json_object_get(at->row, "application")))
        return put_applications(at, is_hours, answer, error);
    if (is_hours) {
        put_hours(at, answer);
        return 0;
    }
    struct person_sanction sanction = person_sanction_at(&at->person, at->association);
    if (sanction.state == SANCTION_IN_FORCE)
        wf_put_flag(answer, "isSanctioned", true);
    else if (sanction.ended_on != WF_NO_DATE)
        wf_put_number(answer, "sanctionEnded", sanction.ended_on);
    const struct person_membership *membership = person_membership_at(&at->person, at->association);
    if (membership && membership->until != WF_NO_DATE)
        wf_put_number(answer, "memberUntil", membership->until);
    int result = person_open(at->intake, at->association, person_directory_get(at->intake, id),
                             &at->person, answer, error);
    (void)json_object_del(answer, "ended");
    return result;
}

/* ---- who has a payment with this ID ---- */

struct paying {
    const json_t *rows;
    json_t *files; /* by application: its applicant */
};

static void note_paying(void *context, const char *id, const struct read_brief *brief)
{
    const struct paying *paying = context;
    for (size_t k = 0; k < G_N_ELEMENTS(brief->payments); k++) {
        for (size_t i = 0; brief->payments[k].minor > 0 && i < json_array_size(paying->rows); i++) {
            if (brief->payments[k].on == wf_required_number(json_array_get(paying->rows, i), "on"))
                wf_put_text(paying->files, id, brief->applicant);
        }
    }
}

static void add_payer(const struct looking *at, const struct own *own, const char *person,
                      const char *application, json_t *answer)
{
    const char *id = person_directory_continued(at->intake, person),
               *name = person_directory_name(at->intake, id, at->association);
    if (!person_entry_is_known_at(person_directory_get(at->intake, id), at->association) ||
        own_person(own, id) != OWN_OTHER ||
        json_array_size(json_object_get(answer, "payers")) == ALIKE_MAX)
        return;
    wf_append(json_object_get(answer, "payers"),
              json_pack("{s:s s:s s:s s:s s:I s:I}", "person", id, "name", name[0] ? name : id,
                        "application", application, "id", wf_text_in(at->row, "id"), "on",
                        (json_int_t)wf_required_number(at->row, "on"), "amount",
                        (json_int_t)wf_number_in(at->row, "amount")));
}

static int put_payers(struct looking *at, const struct own *own, const json_t *rows,
                      json_t *answers, struct wf_error *error)
{
    json_auto_t *files = json_object();
    int result = read_files_each(at->intake, at->association, note_paying,
                                 &(struct paying){rows, files}, error);
    for (size_t i = 0; i < json_array_size(rows); i++) {
        at->row = json_array_get(rows, i);
        json_t *people = json_object_get(at->row, "people");
        wf_append(answers, json_pack("{s:[]}", "payers"));
        for (void *one = json_object_iter(people); one; one = json_object_iter_next(people, one))
            add_payer(at, own, json_object_iter_key(one), "", json_array_get(answers, i));
    }
    for (void *one = json_object_iter(files); one && !result;
         one = json_object_iter_next(files, one)) {
        if (!load_file(at, json_object_iter_key(one), &result, error))
            continue;
        for (size_t i = 0; i < json_array_size(rows); i++) {
            at->row = json_array_get(rows, i);
            for (int32_t k = 0; k < at->file.fee_count; k++) {
                if (strcmp(at->file.fees[k].payment, wf_text_in(at->row, "id")) == 0)
                    add_payer(at, own, json_string_value(json_object_iter_value(one)),
                              json_object_iter_key(one), json_array_get(answers, i));
            }
        }
    }
    return result;
}

json_t *person_entries(struct intake *intake, const char *association, const char *account,
                       const json_t *asked, struct wf_error *error)
{
    const json_t *rows = json_object_get(asked, "rows");
    json_auto_t *answers = json_array();
    struct own own;
    if (own_open(&own, intake, account, association, error))
        return NULL;
    struct looking *at = g_new0(struct looking, 1);
    at->intake = intake;
    at->association = association;
    json_auto_t *ended = at->ended = json_object();
    int result = 0;
    if (strcmp(wf_text_in(asked, "of"), "payments") == 0) {
        for (size_t i = 0; i < json_array_size(rows); i++)
            wf_put(ended, wf_text_in(json_array_get(rows, i), "person"), json_object());
        result = read_files_each(intake, association, note_ended, at, error);
    }
    if (strcmp(wf_text_in(asked, "of"), "payers") == 0)
        result = put_payers(at, &own, rows, answers, error);
    for (size_t i = json_array_size(answers); result == 0 && i < json_array_size(rows); i++) {
        at->row = json_array_get(rows, i);
        wf_append(answers, json_object());
        result = answer_row(at, &own, wf_text_in(asked, "of"), json_array_get(answers, i), error);
    }
    g_free(at);
    own_close(&own);
    return result ? NULL : json_pack("{s:O}", "rows", answers);
}
