/* Lets operators and staff handle undelivered letters in bulk.  Both questions here scan the index "mails", which has a
 * row for each listed letter.  mail_causes_answer counts the stuck ones by cause, which is their state and the relay's
 * code.  mail_resend_answer retries the chosen ones as a named "run".  The last few runs are kept in memory, so that a
 * later count can say what became of their letters.  A question for an association, which only its staff ask, also
 * covers the confidential letters to its examinees. */
#include "undelivered_causes.h"

#include "courier.h"
#include "effect_codec.h"
#include "last_refusals.h"
#include "pace_wait.h"
#include "undelivered_of_person.h"
#include "wf_arena.h"
#include "wf_config.h"
#include "wf_json.h"

#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/ops.pb-c.h"

#include <glib.h>
#include <jansson.h>
#include <stdlib.h>
#include <string.h>

enum { RUNS_KEPT = 8, RUN_LETTERS_MAX = 2000, CAUSES_MAX = 100, NAMED_MAX = 100 };
enum { ROW_ARENA = 64 * WF_KIB };

/* The letters of one MailResend.  Only memory knows them; the letters do not depend on it. */
struct mail_run {
    char name[WF_ID_MAX + 1];
    wf_time begun;
    size_t count, left_out;
    char ids[RUN_LETTERS_MAX][WF_ID_MAX + 1];
};
struct mail_runs {
    struct mail_run ring[RUNS_KEPT];
    unsigned next;
};

/* ---- the list ---- */

/* Gets a row that lasts only for the call. */
typedef void row_f(void *context, Endorse__V1__MailRow *row);

struct reading {
    row_f *each;
    void *context;
    struct wf_arena arena;
};

static void take_row(void *context, struct wf_bytes id, struct wf_bytes value)
{
    struct reading *reading = context;
    void *row = wf_unpack(&endorse__v1__mail_row__descriptor, value, &reading->arena);
    (void)id;
    if (row)
        reading->each(reading->context, row);
    wf_arena_clear(&reading->arena);
}

/* Calls `each` for every row of "mails" in the partitions of this instance.  No row is kept, because the Today page
 * asks each time that it is shown, and an outage leaves thousands. */
static int each_row(struct wf_worker *worker, bool with_examinees, row_f *each, void *context,
                    struct wf_error *error)
{
    struct reading reading = {.each = each, .context = context};
    const struct wf_config *config = wf_worker_config(worker);
    bool owned[WF_PARTITIONS] = {0};
    unsigned partition = (unsigned)wf_config_number(config, "instance");
    for (; partition < WF_PARTITIONS; partition += wf_config_instances(config, WF_COURIER))
        owned[partition] = true;
    wf_arena_init(&reading.arena, ROW_ARENA);
    int result =
        wf_store_hashes(wf_worker_store(worker), owned, "mails", take_row, &reading, error);
    if (!result && with_examinees)
        result = wf_store_hashes(wf_worker_store(worker), owned, EFFECT_EXAMINEES_MAILS, take_row,
                                 &reading, error);
    wf_arena_fini(&reading.arena);
    return result;
}

static bool is_in(const Endorse__V1__MailRow *row, enum effect_state state)
{
    return strcmp(row->state, effect_state_name(state)) == 0;
}

static bool is_stuck(const Endorse__V1__MailRow *row)
{
    return !is_in(row, EFFECT_HELD) && !is_in(row, EFFECT_PACED) && !is_in(row, EFFECT_SENDING) &&
           !is_in(row, EFFECT_ASKED_ANEW);
}

static bool awaits_retry(const Endorse__V1__MailRow *row)
{
    return is_in(row, EFFECT_WAITING) || is_in(row, EFFECT_REFUSED);
}

static void count_cause(json_t *causes, const Endorse__V1__MailRow *row)
{
    const char *code = json_object_size(causes) < CAUSES_MAX ? row->detail : "";
    g_autofree char *key = g_strconcat(row->state, " ", code, NULL);
    if (!json_object_get(causes, key))
        wf_put(causes, key,
               json_pack("{s:s,s:s,s:I,s:{}}", "state", row->state, "code", code, "since",
                         (json_int_t)row->at_ms, "associations"));
    json_t *cause = json_object_get(causes, key), *since = json_object_get(cause, "since");
    (void)json_integer_set(since, MIN(json_integer_value(since), row->at_ms));
    wf_put_more(cause, "count", 1);
    if (row->association[0])
        wf_put_more(json_object_get(cause, "associations"), row->association, 1);
    if (g_str_has_prefix(row->asker, "reference/"))
        wf_put_more(cause, "raters", 1);
}

/* ---- what became of a run ---- */

static const struct mail_run *find_run(const struct courier *courier, const char *name)
{
    for (size_t i = 0; courier->runs && name[0] && i < RUNS_KEPT; i++) {
        if (strcmp(courier->runs->ring[i].name, name) == 0)
            return &courier->runs->ring[i];
    }
    return NULL;
}

/* A resent letter that is still listed has failed if it got stuck after the run began. */
static const char *fate_of_row(const struct mail_run *run, const Endorse__V1__MailRow *row)
{
    return is_stuck(row) && row->at_ms > run->begun ? "failed" : "underway";
}

/* Only the letter itself knows whether it left the list because it was accepted. */
static const char *fate_of_letter(const struct wf_fields *fields)
{
    struct wf_error unread = {0};
    g_autofree struct effect *letter = g_new0(struct effect, 1);
    if (effect_machine.read(fields, letter, &unread))
        return "failed";
    if (letter->state == EFFECT_SENT)
        return "accepted";
    return letter->state == EFFECT_WITHDRAWN ? "withdrawn" : "underway";
}

struct tally {
    struct courier *courier;
    const char *association; /* "": all */
    const struct mail_run *run;
    GHashTable *fates; /* of the listed letters by ID, if there is a run */
    json_t *causes, *letters;
    json_int_t paced;
};

/* Notes the fate of a listed letter under its ID.  If it was written instead of another letter, its fate also
 * overrides that letter's. */
static void note_fate(const struct tally *tally, const Endorse__V1__MailRow *row)
{
    char *fate = (char *)fate_of_row(tally->run, row);
    if (!g_hash_table_contains(tally->fates, row->id))
        (void)g_hash_table_insert(tally->fates, g_strdup(row->id), fate);
    (void)g_hash_table_insert(tally->fates, g_strdup(row->instead_of), fate);
}

static void count_row(void *context, Endorse__V1__MailRow *row)
{
    struct tally *tally = context;
    if (tally->run)
        note_fate(tally, row);
    mail_pace_correct_row(tally->courier, row);
    if (tally->association[0] && strcmp(tally->association, row->association) != 0)
        return;
    tally->paced += is_in(row, EFFECT_PACED);
    if (!is_stuck(row))
        return;
    count_cause(tally->causes, row);
    if (tally->association[0] && json_array_size(tally->letters) < NAMED_MAX)
        wf_append(tally->letters,
                  json_pack("{s:s,s:s,s:s,s:I,s:b}", "asker", row->asker, "code", row->detail,
                            "state", row->state, "since", (json_int_t)row->at_ms, "tells_result",
                            effect_tells_result(row->template_name)));
}

static void note_failed_result(void *context, Endorse__V1__MailRow *row)
{
    const struct tally *tally = context;
    struct wf_address asker = {0};
    if (!effect_tells_result(row->template_name) || !is_stuck(row) || awaits_retry(row) ||
        (tally->association[0] && strcmp(tally->association, row->association) != 0))
        return;
    if (json_object_size(tally->letters) < NAMED_MAX && wf_address_parse(row->asker, &asker))
        wf_put_number(tally->letters, asker.id,
                      MAX(wf_number_in(tally->letters, asker.id), row->at_ms));
}

static int answer_failed_results(struct wf_worker *worker, const char *association,
                                 struct wf_buffer *reply, struct wf_error *error)
{
    json_auto_t *failed = json_object();
    struct tally tally = {.association = association, .letters = failed};
    if (each_row(worker, /* with_examinees */ true, note_failed_result, &tally, error))
        return -1;
    wf_json_dump(failed, reply);
    return 0;
}

static int count_fates(struct wf_worker *worker, const struct mail_run *run, GHashTable *listed,
                       json_t *fates, struct wf_error *error)
{
    g_autofree struct wf_load *loads = g_new0(struct wf_load, run->count + 1);
    for (size_t i = 0; i < run->count; i++)
        loads[i] = (struct wf_load){.kind = effect_machine.kind, .id = run->ids[i]};
    int result = wf_store_load(wf_worker_store(worker), loads, run->count, error);
    for (size_t i = 0; i < run->count; i++) {
        const char *fate = g_hash_table_lookup(listed, run->ids[i]);
        wf_put_more(fates, fate ? fate : fate_of_letter(&loads[i].fields), 1);
        wf_fields_fini(&loads[i].fields);
    }
    wf_put_number(fates, "asked", (json_int_t)run->count);
    wf_put_number(fates, "leftOut", (json_int_t)run->left_out);
    return result;
}

int mail_causes_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                       const char *id, const void *state, struct wf_buffer *reply,
                       struct wf_error *error)
{
    const Endorse__V1__MailCauses *asked = (const Endorse__V1__MailCauses *)payload;
    if (strcmp(asked->unsent_of, "results") == 0)
        return answer_failed_results(worker, asked->association, reply, error);
    if (asked->unsent_of[0])
        return effect_unsent_answer(worker, asked->unsent_of, reply, error);
    const struct mail_run *run = find_run(service, asked->run);
    json_auto_t *causes = json_object(), *fates = json_object(), *letters = json_array();
    g_autoptr(GHashTable) listed = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    struct tally tally = {service, asked->association, run, listed, causes, letters, 0};
    (void)id;
    (void)state;
    if (each_row(worker, asked->association[0], count_row, &tally, error) ||
        (run && count_fates(worker, run, listed, fates, error)))
        return -1;
    json_auto_t *answer = json_pack("{s:O,s:O,s:O,s:I}", "causes", causes, "letters", letters,
                                    "run", fates, "now", (json_int_t)wf_worker_now(worker));
    wf_put_number(answer, "paced", tally.paced);
    json_t *refusal = last_refusals_of_relay(tally.courier->refusals);
    if (refusal && !asked->association[0]) /* a coordinator always asks for an association */
        wf_put(answer, "refusal", json_incref(refusal));
    wf_json_dump(answer, reply);
    return 0;
}

/* ---- sending again ---- */

/* Whether the request selects this letter.  The first member of the request that is set decides:
 *   association  its stuck letters
 *   id           that letter, if it is stuck
 *   state        the letters with this state and `code`
 *   none         the letters that wait for a retry or were given up
 * A letter that was listed after `until_ms` is selected only if it waits for a retry. */
static bool is_chosen(const Endorse__V1__MailResend *asked, const Endorse__V1__MailRow *row)
{
    bool is_waiting = awaits_retry(row);
    if (!is_waiting && row->at_ms > asked->until_ms)
        return false;
    if (asked->association[0])
        return strcmp(asked->association, row->association) == 0 && is_stuck(row);
    if (asked->id[0])
        return strcmp(asked->id, row->id) == 0 && is_stuck(row);
    if (!asked->state[0])
        return is_waiting || is_in(row, EFFECT_GIVEN_UP);
    return strcmp(asked->state, row->state) == 0 && strcmp(asked->code, row->detail) == 0;
}

struct selection {
    const Endorse__V1__MailResend *asked;
    GPtrArray *ids;
};

static void choose_row(void *context, Endorse__V1__MailRow *row)
{
    const struct selection *selection = context;
    if (is_chosen(selection->asked, row))
        g_ptr_array_add(selection->ids, g_strdup(row->id));
}

static struct mail_run *begin_run(struct courier *courier, const char *name, wf_time now)
{
    if (!courier->runs)
        courier->runs = calloc(1, sizeof *courier->runs);
    WF_ASSERT(courier->runs);
    struct mail_run *run = &courier->runs->ring[courier->runs->next++ % RUNS_KEPT];
    (void)g_strlcpy(run->name, name, sizeof run->name);
    run->begun = now;
    run->count = run->left_out = 0;
    return run;
}

/* The run's name is the idempotency key, so even after a restart it sends no letter twice. */
static void resend(struct wf_worker *worker, struct mail_run *run, const char *actor,
                   const char *id)
{
    struct wf_act act = {.message = WF_MESSAGE_MAIL_RETRIED,
                         .to = wf_address_make(WF_COURIER, effect_machine.kind, id),
                         .actor = actor,
                         .key = run->name,
                         .message_id = run->name,
                         .happened = run->begun};
    if (run->count < RUN_LETTERS_MAX && wf_worker_submit(worker, &act))
        (void)g_strlcpy(run->ids[run->count++], id, sizeof run->ids[0]);
    else
        run->left_out++;
}

int mail_resend_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                       const char *id, const void *state, struct wf_buffer *reply,
                       struct wf_error *error)
{
    const Endorse__V1__MailResend *asked = (const Endorse__V1__MailResend *)payload;
    (void)id;
    (void)state;
    (void)reply;
    if (find_run(service, asked->run))
        return 0;
    if (wf_worker_is_busy(worker))
        return wf_fail(error, WF_AGAIN, "the courier is busy");
    g_autoptr(GPtrArray) ids = g_ptr_array_new_with_free_func(g_free);
    if (each_row(worker, asked->association[0], choose_row, &(struct selection){asked, ids}, error))
        return -1;
    struct mail_run *run = begin_run(service, asked->run, wf_worker_now(worker));
    for (guint i = 0; i < ids->len && !(asked->only_one && run->count); i++)
        resend(worker, run, asked->actor, ids->pdata[i]);
    return 0;
}
