/* Tells operators who works at the exam desk, and who cannot sign in there.  A reader's or a redactor's changed email
 * address can need an operator's confirmation before sign-in links go to it.  reader_people_answer() gives endorsectl
 * those people, or one person's roles.  reader_people_turn() runs the same search periodically to raise a condition,
 * and with it the desk's other periodic checks. */
#include "reader_people.h"

#include "application_briefs.h"
#include "exam_tier.h"
#include "intake_paper_queue.h"
#include "operator_desk.h"
#include "operator_seal.h"
#include "person_core.h"
#include "reader_associations.h"
#include "reader_codec.h"
#include "reader_examinees.h"
#include "reader_knows.h"
#include "reader_roll.h"
#include "reader_staff.h"
#include "wf_category_names.h"
#include "wf_config.h"
#include "wf_current.h"
#include "wf_json.h"
#include "wf_people.h"

#include "endorse/v1/exam.pb-c.h"

#include <glib.h>
#include <string.h>

/* This index lists accounts and no person IDs, because the gateway can read intake's indexes. */
static const char waiting_index[] = "desk-unconfirmed";
static const wf_time look_every = 10 * WF_SECOND;

static const char *const access_names[] = {[OPERATOR_CHECKS] = "ok",
                                           [OPERATOR_UNCONFIRMED] = "unconfirmed",
                                           [OPERATOR_ERASED] = "erased",
                                           [OPERATOR_READS] = "reads"};

/* A person's current record, after following any joins. */
struct record {
    char id[WF_ID_MAX + 1];
    struct person_state state;
};

/* Free the result with g_free().  Returns NULL on failure. */
static struct record *load_record(const struct intake *intake, const char *person,
                                  struct wf_error *error)
{
    g_autofree struct record *record = g_new(struct record, 1);
    (void)g_strlcpy(record->id, person, sizeof record->id);
    if (operator_load_record(intake, record->id, &record->state, error) < 0)
        return NULL;
    return g_steal_pointer(&record);
}

int reader_is_unconfirmed(const struct intake *intake, const char *person, bool *is_unconfirmed,
                          struct wf_error *error)
{
    g_autofree struct record *record = load_record(intake, person, error);
    *is_unconfirmed = record && record->state.sign_in.length > 0;
    return record ? 0 : -1;
}

/* Whether a reader's address needs confirming; it does not if their enrollment has ended. */
static bool needs_confirmation(const struct reader_state *reader)
{
    return reader->is_unconfirmed && reader->enrolment.active;
}

void reader_people_plan(struct wf_plan *plan, const char *account,
                        const struct reader_state *before, const struct reader_state *after)
{
    struct wf_index index = {.op =
                                 needs_confirmation(after) ? WF_INDEX_ZSET_PUT : WF_INDEX_ZSET_DROP,
                             .name = wf_bytes_of(waiting_index),
                             .member = wf_bytes_of(account),
                             .score = needs_confirmation(after)};
    if (needs_confirmation(before) != needs_confirmation(after))
        wf_plan_index(plan, &index);
}

/* ---- the rows ---- */

static json_t *reader_row(const struct record *record)
{
    bool is_unconfirmed = record->state.sign_in.length > 0;
    return json_pack("{s:s s:s s:s}", "person", record->id, "role", "reader", "access",
                     access_names[is_unconfirmed ? OPERATOR_UNCONFIRMED : OPERATOR_CHECKS]);
}

/* The index can be a moment behind, so the record decides. */
static int add_waiting_readers(const struct intake *intake, json_t *rows, struct wf_error *error)
{
    g_auto(GStrv) accounts = reader_index(intake, waiting_index, error);
    for (size_t i = 0; accounts && accounts[i]; i++) {
        struct reader_state reader = {0};
        if (reader_load(intake, accounts[i], &reader, error) < 0)
            return -1;
        g_autofree struct record *record = load_record(intake, reader.person, error);
        if (!record)
            return -1;
        if (record->state.sign_in.length > 0)
            wf_append(rows, reader_row(record));
    }
    return accounts ? 0 : -1;
}

/* Adds the redactors of one person's record, or all redactors if `record` is NULL. */
static int add_redactors(const struct intake *intake, const char *record, json_t *rows,
                         struct wf_error *error)
{
    g_auto(GStrv) ids = operator_ids(intake, error);
    for (size_t i = 0; ids && ids[i]; i++) {
        struct operator_redactor one;
        if (operator_load_redactor(intake, ids[i], &one, error) < 0)
            return -1;
        if (one.access != OPERATOR_NO_REDACTOR && (!record || strcmp(one.record, record) == 0))
            wf_append(rows, json_pack("{s:s s:s s:s s:s}", "person", one.record, "role", "redactor",
                                      "operator", ids[i], "access", access_names[one.access]));
    }
    return ids ? 0 : -1;
}

json_t *reader_terms_json(const struct reader_enrolment *terms)
{
    json_t *qualifications = json_array(), *languages = json_array(), *away = json_array();
    FOR_EACH (one, qualifications, terms)
        wf_append(qualifications,
                  json_pack("{s:s s:s* s:o*}", "category", wf_category_code(one->category), "form",
                            one->form[0] ? one->form : NULL, "untilOn", json_date(one->until)));
    for (int32_t i = 0; i < terms->language_count; i++)
        wf_append(languages, json_string(terms->languages[i].code));
    FOR_EACH (span, spans, terms)
        wf_append(away, json_pack("{s:o* s:o*}", "fromOn", json_date(span->from), "untilOn",
                                  json_date(span->until)));
    return json_pack("{s:b s:i s:i s:o s:o s:o}", "isActiveReader", terms->active, "capacity",
                     terms->capacity, "windowDays", terms->window_days, "qualifications",
                     qualifications, "readsLanguages", languages, "unavailable", away);
}

/* Sets "examWork" for a copy.  It never has the reader's random name, which would link the person to their
 * readings, or anything that changes with their papers. */
static int put_held(const struct intake *intake, const struct record *record,
                    const struct reader_state *reader, json_t *held, struct wf_error *error)
{
    struct wf_person_card card = {0};
    memcpy(card.id, record->id, sizeof card.id);
    if (wf_people_read(wf_worker_store(intake->worker), intake->person_key, &card, 1, error))
        return -1;
    json_t *terms = json_pack("{s:s}", "name", card.name);
    const char *portal = strchr(record->state.enroller, '/');
    (void)json_object_update_new(terms, reader_terms_json(&reader->enrolment));
    wf_put_optional(terms, "enrolledBy",
                    portal && !reader->office[0] ? portal + 1 : reader->office);
    wf_put_optional(terms, "signInEmail", card.sign_in);
    wf_put(held, "examWork", terms);
    explicit_bzero(&card, sizeof card);
    wf_put_flag(terms, "isActiveReader", reader_gets_papers(reader));
    return reader_knows_open(intake, &reader->knows, terms, error);
}

int reader_put_own_copy(const struct intake *intake, const struct reader_state *reader,
                        json_t *details, struct wf_error *error)
{
    g_autofree struct record *record = load_record(intake, reader->person, error);
    json_t *held =
        json_pack("{s:o s:s}", "madeOn",
                  json_date(wf_time_to_utc_date(wf_worker_now(intake->worker))), "locale", "en-US");
    wf_put(details, "held", held);
    return record ? put_held(intake, record, reader, held, error) : -1;
}

static int add_reader(const struct intake *intake, const struct record *record, json_t *rows,
                      struct wf_error *error)
{
    struct reader_state reader = {0};
    json_t *row = reader_row(record);
    wf_append(rows, row);
    if (reader_load(intake, record->state.reader, &reader, error) < 0)
        return -1;
    return put_held(intake, record, &reader, row, error);
}

static int add_person(const struct intake *intake, const char *person, json_t *rows,
                      struct wf_error *error)
{
    g_autofree struct record *record = load_record(intake, person, error);
    if (!record)
        return -1;
    if (record->state.state == PERSON_ERASED)
        return 0;
    if (record->state.reader[0] && add_reader(intake, record, rows, error) < 0)
        return -1;
    return add_redactors(intake, record->id, rows, error);
}

/* ---- the conditions ---- */

static bool has_access(const json_t *row, enum operator_access access)
{
    return strcmp(wf_text_in(row, "access"), access_names[access]) == 0;
}

/* Stops the sign-in links of erased redactors.  A person's record does not know that it belongs to
 * a redactor, so the erasure cannot tell the desk account itself. */
static int close_erased(const struct intake *intake, const json_t *rows, struct wf_error *error)
{
    FOR_EACH_IN (row, rows) {
        struct reader_state state = {0};
        char account[WF_ID_MAX + 1];
        if (!has_access(row, OPERATOR_ERASED))
            continue;
        operator_account(intake, wf_text_in(row, "operator"), account);
        if (reader_load(intake, account, &state, error) < 0)
            return -1;
        if (state.state == READER_KNOWN && !state.erased)
            reader_touch(intake, account, state.person, true);
    }
    return 0;
}

/* Adds rows for all redactors and for the readers whose address is unconfirmed.  The instance that owns the door
 * then updates the conditions and runs the desk's other checks.  A condition names no one, because the heartbeat
 * that carries it reaches the workspace. */
static int list_and_check(struct intake *intake, json_t *rows, struct wf_error *error)
{
    bool address_waits = false;
    wf_store_begin_walk(wf_worker_store(intake->worker));
    bool failed =
        add_redactors(intake, NULL, rows, error) || add_waiting_readers(intake, rows, error);
    for (size_t i = 0; i < json_array_size(rows); i++)
        address_waits |= has_access(json_array_get(rows, i), OPERATOR_UNCONFIRMED);
    if (wf_store_end_walk(wf_worker_store(intake->worker), failed ? -1 : 0, error))
        return -1;
    if (!intake->owns_door) /* another instance keeps these conditions */
        return 0;
    wf_worker_condition(intake->worker, WF_CONDITION_DESK_ADDRESS_WAITS, address_waits ? "" : NULL);
    if (close_erased(intake, rows, error) || intake_paper_queue_look(intake, error) ||
        reader_recheck_offices(intake, error))
        return -1;
    return examinee_recheck_readers(intake, error);
}

/* A failed check changes no condition: a lost store and a damaged record raise their own. */
wf_time reader_people_turn(struct intake *intake, wf_time now)
{
    if (!wf_worker_is_time(intake->worker, intake->exam->desk_look_at))
        return intake->exam->desk_look_at;
    json_auto_t *rows = json_array();
    intake->exam->desk_look_at = now + look_every;
    if (!wf_worker_is_busy(intake->worker)) /* preload the roll, and drop erased names */
        (void)reader_roll(intake, &(struct wf_error){0});
    uint64_t mark = wf_current_mark(intake->worker);
    /* The mark follows only this instance's commits, so the check can be skipped only if there is no other instance. */
    bool is_unchanged = mark == intake->exam->desk_look_mark &&
                        wf_config_instances(wf_worker_config(intake->worker), WF_INTAKE) == 1;
    if (!is_unchanged && !wf_worker_is_busy(intake->worker) &&
        list_and_check(intake, rows, &(struct wf_error){0}) == 0)
        intake->exam->desk_look_mark = mark;
    return intake->exam->desk_look_at;
}

/* Adds each row's email address, which an operator must see in order to confirm it. */
static int add_addresses(const struct intake *intake, json_t *rows, struct wf_error *error)
{
    FOR_EACH_IN (row, rows) {
        struct wf_person_card card = {0};
        if (!has_access(row, OPERATOR_UNCONFIRMED))
            continue;
        (void)g_strlcpy(card.id, wf_text_in(row, "person"), sizeof card.id);
        if (wf_people_read(wf_worker_store(intake->worker), intake->person_key, &card, 1, error))
            return -1;
        wf_put_optional(row, "name", card.name);
        wf_put_optional(row, "email", card.email);
        explicit_bzero(&card, sizeof card);
    }
    return 0;
}

int reader_people_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                         const char *id, const void *state, struct wf_buffer *reply,
                         struct wf_error *error)
{
    const char *person = ((const Endorse__V1__DeskPeopleAsked *)payload)->person_id;
    json_auto_t *rows = json_array();
    (void)worker, (void)id, (void)state;
    if (person[0] ? add_person(service, person, rows, error)
                  : list_and_check(service, rows, error) || add_addresses(service, rows, error))
        return -1;
    wf_json_dump(rows, reply);
    return 0;
}
