/* Decides one work (a message, act, or deadline) for one loaded aggregate, and drafts its commit.  step() validates and
 * seals the payload, reads the state into worker->before, decodes the event, and runs the machine.  The verdict is
 * applied, refused, ignored, or later; for the first two, the machine's plan adds the messages and index changes.  A
 * work that fails goes back to its sender, or is parked for an operator, as is a refusal that no one would hear of.
 *
 * Nothing is committed here.  The cached aggregate (the "entity") is updated as if the commit had succeeded, so that
 * the batch's next work builds on it; wf_settle.c drops the entity if the commit fails. */
#include "wf_commit_path.h"
#include "wf_config.h"
#include "wf_format_text.h"
#include "wf_loading.h"
#include "wf_sealed_fields.h"

#include "endorse/v1/door.pb-c.h"

#include <string.h>

#include "result_texts.def"

int wf_step_read(struct wf_worker *worker, const struct wf_machine *machine,
                 const struct wf_entity *entity, struct wf_error *error)
{
    wf_worker_clear_before(worker, machine);
    if (!entity->fields.count)
        return 0;
    return machine->read(&entity->fields, worker->before, error);
}

int wf_step_read_sound(struct wf_worker *worker, const struct wf_machine *machine,
                       const struct wf_entity *entity, struct wf_error *error)
{
    const char *broken = "";
    if (wf_step_read(worker, machine, entity, error))
        return -1;
    if (entity->fields.count && !machine->is_valid(worker->before, &broken))
        return wf_fail(error, WF_BROKEN, "invariant does not hold: %s", broken);
    return 0;
}

void wf_step_expose_damage(struct wf_worker *worker, const struct wf_entity *entity)
{
    if (!entity->is_parked)
        wf_timers_set(&worker->timers, entity->kind, entity->id, worker->business);
}

void wf_step_report_lost(struct wf_worker *worker, const struct wf_entity *entity,
                         const char *cause)
{
    wf_log(WF_LOG_PARKED, "aggregate=%s/%s cause=%s; it has no dead letter: see endorsectl status",
           entity->kind, entity->id, cause);
    wf_worker_condition(worker, WF_CONDITION_RECORD_LOST,
                        wf_pool_format(&worker->pool, "see PARKED in the log of %s",
                                       wf_service_name(worker->domain->service)));
}

/* ---- verdicts ---- */

/* Puts the aggregate's next deadline in the commit, unless the store has it already.  The store keeps times as doubles,
 * so one beyond 2^53 counts as never. */
static void set_timer(struct wf_work *work, struct wf_commit *commit, wf_time due)
{
    struct wf_entity *entity = work->entity;
    static const wf_time latest = (wf_time)1 << 53;
    due = due < 0 ? 0 : due > latest ? WF_NEVER : due;
    bool has_no_stored_timer =
        entity->stamp == 0 && !entity->has_due && work->source != WF_WORK_TICK;
    if ((entity->has_due && entity->due == due) || (has_no_stored_timer && due == WF_NEVER)) {
        entity->has_due = true;
        entity->due = due;
        return;
    }
    commit->timer = due == WF_NEVER ? WF_TIMER_CLEAR : WF_TIMER_SET;
    commit->due = due == WF_NEVER ? 0 : due;
    entity->has_due = true;
    entity->due = due;
}

static void add_index(struct wf_worker *worker, struct wf_commit *commit, struct wf_index index)
{
    struct wf_index *indexes =
        wf_pool_take(&worker->pool, (commit->index_count + 1) * sizeof *indexes);
    for (size_t i = 0; i < commit->index_count; i++)
        indexes[i] = commit->indexes[i];
    indexes[commit->index_count++] = index;
    commit->indexes = indexes;
}

/* Stores the result of a parked act for which no plan gave one: refused if an operator discarded
 * it, and otherwise unchanged. */
static void end_parked(struct wf_worker *worker, struct wf_commit *commit, const char *act_key,
                       bool is_discarded)
{
    Endorse__V1__EventResult result = ENDORSE__V1__EVENT_RESULT__INIT;
    result.kind = ENDORSE__V1__RESULT_KIND__RESULT_KIND_UNCHANGED;
    if (is_discarded) {
        result.kind = ENDORSE__V1__RESULT_KIND__RESULT_KIND_REFUSED;
        result.reason = "discarded";
        result.text = TEXT_RESULT_DISCARDED;
    }
    add_index(worker, commit, wf_plan_later_result(&worker->pool, act_key, &result.base));
}

/* An ignored work gets no journal line.  It still needs a commit if that advances a lane, stores an act's answer, or
 * removes a parked message. */
static void draft_ignored(struct wf_worker *worker, struct wf_work *work)
{
    work->intent = WF_END_IGNORED;
    work->reason = "ignored";
    if (work->source == WF_WORK_TICK)
        wf_work_hold_tick(worker, work);
    bool needs_commit = (work->source == WF_WORK_LANE && !work->is_from_parked) ||
                        (work->source == WF_WORK_ACT && work->key[0]) || work->is_from_parked;
    if (!needs_commit) {
        work->end = WF_END_IGNORED;
        work->receipt = wf_draft_receipt(worker, work->entity);
        return;
    }
    struct wf_commit *commit = wf_draft_begin(worker, work);
    if (work->is_from_parked && work->key[0]) {
        char act_key[WF_ACT_KEY];
        wf_work_act_key(work->actor, &work->self, work->key, act_key);
        end_parked(worker, commit, act_key, /* is_discarded */ false);
    }
    wf_draft_act_record(worker, work, WF_REPLY_OK);
}

/* Records when the portal last sent an event. It writes at most once a minute, which is exact
 * enough and adds no cost for a busy portal. */
static void note_heard(struct wf_worker *worker, const struct wf_work *work)
{
    const char *portal = work->is_from_parked ? NULL : wf_actor_portal(work->actor);
    gpointer minute = GSIZE_TO_POINTER((gsize)(worker->business / WF_MINUTE));
    if (!portal || g_hash_table_lookup(worker->heard, portal) == minute)
        return;
    (void)g_hash_table_insert(worker->heard, g_strdup(portal), minute);
    add_index(worker, work->commit,
              (struct wf_index){.op = WF_INDEX_ZSET_PUT,
                                .name = wf_bytes_of(WF_HEARD_INDEX),
                                .member = wf_bytes_of(portal),
                                .score = worker->business});
}

static void write_plan(struct wf_worker *worker, struct wf_work *work, struct wf_commit *commit)
{
    struct wf_plan *plan = work->plan;
    work->result = plan->result;
    for (size_t i = 0; i < plan->end_count; i++)
        wf_plan_index(plan, &plan->ends[i]);
    struct wf_outgoing *outgoing =
        wf_pool_take(&worker->pool, (plan->send_count + 1) * sizeof *outgoing);
    for (size_t i = 0; i < plan->send_count; i++)
        outgoing[i] = (struct wf_outgoing){.entry = plan->sends[i].entry,
                                           .envelope = plan->sends[i].envelope};
    commit->outgoing = outgoing;
    commit->outgoing_count = plan->send_count;
    commit->indexes = plan->indexes;
    commit->index_count = plan->index_count;
}

static void need_incarnation(struct wf_worker *worker, struct wf_entity *entity)
{
    /* The incarnation is the creation time in milliseconds plus ten random bits. So a later
     * aggregate with the same ID gets another number, and the number still fits a double. */
    uint16_t random = 0;
    if (entity->incarnation)
        return;
    worker->clock->entropy(worker->clock, &random, sizeof random);
    entity->incarnation = (uint64_t)worker->clock->wall(worker->clock) << 10 | (random & 1023u);
}

static int make_plan(struct wf_worker *worker, struct wf_work *work, struct wf_verdict verdict,
                     struct wf_error *error)
{
    struct wf_entity *entity = work->entity;
    need_incarnation(worker, entity);
    work->plan = wf_plan_begin(&worker->pool, work, entity, worker->business);
    if (worker->config)
        work->plan->restored_ms = (uint64_t)wf_config_number(worker->config, "restored_ms");
    bool is_applied = verdict.step == WF_APPLIED;
    return work->machine->plan(worker->service, worker->before, worker->event, verdict,
                               is_applied ? worker->after : NULL,
                               is_applied ? worker->effects : NULL, work->plan, error);
}

/* Makes the commit delete the aggregate, and leaves the entity cached as one that does not exist. */
static void end_entity(struct wf_entity *entity, struct wf_commit *commit)
{
    commit->end = true;
    commit->timer = WF_TIMER_CLEAR;
    commit->puts = NULL;
    commit->drops = NULL;
    commit->put_count = commit->drop_count = 0;
    wf_entity_forget(entity);
    entity->is_loaded = entity->has_due = true;
    entity->due = WF_NEVER;
}

static int draft_applied(struct wf_worker *worker, struct wf_work *work, struct wf_bytes kept,
                         const uint8_t entropy[32], struct wf_error *error)
{
    const struct wf_machine *machine = work->machine;
    const char *broken = "";
    if (!machine->is_valid(worker->after, &broken))
        return wf_fail(error, WF_BROKEN, "invariant does not hold: %s", broken);
    if (make_plan(worker, work, wf_applied(), error))
        return -1;
    struct wf_commit *commit = wf_draft_begin(worker, work);
    wf_draft_line(worker, work, commit, ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_APPLIED, "", kept,
                  entropy);
    wf_fields_clear(&worker->scratch);
    machine->write(worker->after, &worker->scratch);
    wf_fields_sort(&worker->scratch);
    /* A checkpoint is written after an upgrade. An erasure writes one too, to make the old one unreadable. */
    if (!work->plan->is_ending && (wf_checkpoint_is_due(worker, work->entity) ||
                                   (work->plan->is_erasing && work->entity->has_checkpoint)))
        wf_checkpoint_draft(worker, work->entity, &worker->scratch, commit);
    set_timer(work, commit,
              machine->next_deadline(worker->domain->policy(worker->service), worker->after));
    work->due_after = work->entity->due;
    wf_draft_fields(worker, work->entity, commit, &worker->scratch);
    write_plan(worker, work, commit);
    work->intent = WF_END_APPLIED;
    work->entity->stamp = commit->version_after;
    wf_draft_act_record(worker, work, WF_REPLY_OK);
    if (work->plan->is_ending)
        end_entity(work->entity, commit);
    return 0;
}

static int draft_refused(struct wf_worker *worker, struct wf_work *work, struct wf_verdict verdict,
                         struct wf_bytes kept, const uint8_t entropy[32], struct wf_error *error)
{
    const struct wf_machine *machine = work->machine;
    WF_ASSERT(verdict.reason < machine->reason_count);
    work->reason = machine->reasons[verdict.reason].code;
    work->text = machine->reasons[verdict.reason].text;
    if (make_plan(worker, work, verdict, error) ||
        wf_parking_check_refusal(work, work->plan, verdict, error))
        return -1;
    struct wf_commit *commit = wf_draft_begin(worker, work);
    wf_draft_line(worker, work, commit, ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_REFUSED,
                  work->reason, kept, entropy);
    if (wf_checkpoint_is_due(worker, work->entity) &&
        !wf_step_read_sound(worker, machine, work->entity, &(struct wf_error){0}))
        wf_checkpoint_draft(worker, work->entity, &work->entity->fields, commit);
    wf_draft_fields(worker, work->entity, commit, NULL);
    write_plan(worker, work, commit);
    if (work->source == WF_WORK_TICK)
        wf_work_hold_tick(worker, work);
    work->intent = WF_END_REFUSED;
    work->entity->stamp = commit->version_after;
    wf_draft_act_record(worker, work, WF_REPLY_REFUSED);
    return 0;
}

static int decide(struct wf_worker *worker, struct wf_work *work, struct wf_bytes kept,
                  const uint8_t entropy[32], struct wf_error *error)
{
    const struct wf_machine *machine = work->machine;
    wf_worker_clear_after(worker, machine);
    memset(worker->effects, 0, machine->effects_size - machine->effects_tail);
    struct wf_verdict verdict =
        machine->step(worker->domain->policy(worker->service), worker->before, worker->event,
                      worker->business, worker->after, worker->effects);
    switch (verdict.step) {
    case WF_APPLIED:
        return draft_applied(worker, work, kept, entropy, error);
    case WF_REFUSED:
        return draft_refused(worker, work, verdict, kept, entropy, error);
    case WF_IGNORED:
        draft_ignored(worker, work);
        return 0;
    case WF_LATER:
        break;
    }
    if (work->source == WF_WORK_TICK)
        wf_work_hold_tick(worker, work);
    wf_count(&worker->metrics, WF_METRIC_LATER);
    wf_work_busy(worker, work, verdict.later_ms ? verdict.later_ms : WF_BUSY_MS);
    return 0;
}

/* Returns true if the state has no deadline due although its timer fired. It then drafts a commit that only corrects
 * the timer. */
static bool reset_timer_if_not_due(struct wf_worker *worker, struct wf_work *work)
{
    wf_time due =
        work->entity->stamp == 0
            ? WF_NEVER
            : work->machine->next_deadline(worker->domain->policy(worker->service), worker->before);
    if (due <= worker->business)
        return false;
    struct wf_commit *commit = wf_draft_begin(worker, work);
    work->entity->has_due = true;
    work->entity->due = work->happened;
    set_timer(work, commit, due);
    work->intent = WF_END_IGNORED;
    return true;
}

bool wf_step_return_to_sender(struct wf_worker *worker, struct wf_work *work, const char *path,
                              const struct wf_error *error)
{
    bool is_transient =
        error->code == WF_AGAIN || error->code == WF_UNKNOWN || error->code == WF_LIMIT;
    bool sender_awaits_answer = work->source == WF_WORK_ACT && !work->is_from_parked;
    if (is_transient && work->source == WF_WORK_TICK)
        wf_work_hold_tick(worker, work);
    if (is_transient)
        wf_work_busy(worker, work, WF_BUSY_MS);
    else if (sender_awaits_answer && error->code == WF_INVALID)
        wf_work_end(worker, work, WF_END_INVALID, path, error->text);
    else if (sender_awaits_answer && error->code == WF_NOT_FOUND)
        wf_work_end(worker, work, WF_END_NOT_FOUND, "not-found", error->text);
    else if (sender_awaits_answer && error->code == WF_DENIED)
        wf_work_end(worker, work, WF_END_DENIED, path[0] ? path : "denied", error->text);
    else
        return false;
    if (wf_loading_percent(error->text) >= 0)
        work->text = wf_pool_text(&worker->pool, error->text);
    return true;
}

/* Handles a work whose decision failed: returns it to its sender, or parks it. `kept` has no data
 * if the payload could not be sealed. */
static void handle_failure(struct wf_worker *worker, struct wf_work *work,
                           const struct wf_bytes *kept, const char *path,
                           const struct wf_error *error)
{
    bool is_planned = work->plan != NULL;
    work->plan = NULL;
    if (!wf_step_return_to_sender(worker, work, path, error))
        wf_parking_park(worker, work, kept, error->text);
    if (is_planned)
        wf_entity_forget(work->entity); /* the plan has advanced its lane counters */
}

/* Whether an earlier commit of this act, which got no answer, was written. The program's own acts
 * have no idempotency key. But only the owner writes, so the commit was written if the aggregate
 * has reached the version that it would have set. */
static bool was_done_before(const struct wf_work *work)
{
    return work->slot && !work->key[0] && work->slot->tried_version &&
           wf_stamp_version(work->entity->stamp) >= wf_stamp_version(work->slot->tried_version);
}

/* Drafts the commit that records an operator's act in the journal. Depending on the work, it also writes a repaired
 * state (work->fields), brings back a dead letter (work->restored), or discards one (WF_OPERATOR_DISCARDS). */
static void draft_operator_act(struct wf_worker *worker, struct wf_work *work)
{
    wf_event_fingerprint(worker, work);
    work->reason = work->text = "";
    struct wf_commit *commit = wf_draft_begin(worker, work);
    need_incarnation(worker, work->entity);
    wf_draft_line(worker, work, commit, ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_OPERATOR,
                  work->fields ? "rewritten" : "", work->payload, NULL);
    if (work->fields)
        wf_draft_copy_fields(work->fields, &worker->scratch);
    wf_draft_fields(worker, work->entity, commit, work->fields ? &worker->scratch : NULL);
    commit->indexes = work->indexes;
    commit->index_count = work->index_count;
    commit->dead_id = work->restored.length ? work->dead_id : NULL;
    commit->dead_letter = work->restored;
    work->entity->stamp = commit->version_after;
    work->intent = WF_END_APPLIED;
    wf_draft_act_record(worker, work, WF_REPLY_OK);
    if (work->operator_act != WF_OPERATOR_DISCARDS)
        return;
    if (work->dead_act)
        end_parked(worker, commit, work->dead_act, /* is_discarded */ true);
    commit->dead_id = work->dead_id;
    commit->dead_drop = true;
    commit->unpark = !work->is_unlisted_letter;
    commit->unmark = commit->unpark && work->is_last_parked;
    if (commit->unmark)
        work->entity->is_parked = false;
}

/* Writes an aggregate's checkpoint after an upgrade. A damaged aggregate gets none. It gets a
 * deadline instead, which fails and becomes a dead letter that operators see. */
static void upgrade(struct wf_worker *worker, struct wf_work *work)
{
    struct wf_entity *entity = work->entity;
    struct wf_error damage = {0};
    bool is_due = work->machine && wf_checkpoint_is_due(worker, entity);
    bool is_damaged = is_due && wf_step_read_sound(worker, work->machine, entity, &damage);
    if (is_damaged && !entity->is_parked) {
        work->source = WF_WORK_TICK;
        work->type = wf_message_row(WF_MESSAGE_TICK)->type;
        work->happened = worker->business;
        wf_parking_park(worker, work, NULL, damage.text);
    } else {
        (void)wf_draft_begin(worker, work);
        work->intent = WF_END_IGNORED;
    }
    if (is_due && !is_damaged) {
        wf_checkpoint_draft(worker, entity, &entity->fields, work->commit);
        wf_draft_fields(worker, entity, work->commit, NULL);
        entity->stamp = work->commit->version_after;
    }
    const char *member = wf_pool_format(&worker->pool, "%s/%s", entity->kind, entity->id);
    add_index(worker, work->commit,
              (struct wf_index){.op = WF_INDEX_ZSET_DROP,
                                .name = wf_bytes_of(WF_UPGRADE_INDEX),
                                .member = wf_bytes_of(member)});
}

/* Whether a message that could not be sealed must stay with its sender until its aggregate or its key is repaired.
 * If it were parked, it would either lose its payload or put a personal text into the store unsealed. */
static bool waits_for_repair(struct wf_worker *worker, struct wf_work *work,
                             const struct wf_error *error)
{
    struct wf_error damage = {0};
    if (error->code != WF_BROKEN || work->is_from_parked || !work->handler)
        return false;
    bool has_sealed_fields =
        wf_has_sealed_fields(wf_message_row(work->handler->message)->descriptor);
    if (!work->handler->seal && !has_sealed_fields)
        return false;
    if (wf_step_read(worker, work->machine, work->entity, &damage))
        wf_step_expose_damage(worker, work->entity);
    else if (has_sealed_fields)
        wf_step_report_lost(worker, work->entity, error->text);
    else
        return false;
    wf_work_busy(worker, work, WF_FULL_MS);
    work->reason = WF_REASON_DAMAGED;
    work->text = TEXT_RESULT_DAMAGED;
    return true;
}

static void step(struct wf_worker *worker, struct wf_work *work)
{
    struct wf_error error = {0};
    struct wf_bytes kept = {0};
    char path[WF_PATH_MAX] = "";
    uint8_t *entropy = wf_pool_take(&worker->pool, 32);
    if (work->operator_act) {
        draft_operator_act(worker, work);
        return;
    }
    if (work->stray) {
        wf_parking_dead_letter_only(worker, work, work->stray);
        return;
    }
    if (was_done_before(work)) {
        wf_work_end(worker, work, WF_END_APPLIED, "", "");
        return;
    }
    worker->clock->entropy(worker->clock, entropy, 32);
    if (wf_event_keep(worker, work, entropy, &kept, path, &error)) {
        if (!waits_for_repair(worker, work, &error))
            handle_failure(worker, work, NULL, path, &error);
        return;
    }
    if (work->handler && work->handler->seal)
        work->kept = kept;
    if (work->entity->is_parked && !work->is_from_parked) {
        wf_parking_queue(worker, work, &kept);
        return;
    }
    if (work->park_cause) {
        wf_parking_park(worker, work, &kept, work->park_cause);
        return;
    }
    if (wf_step_read(worker, work->machine, work->entity, &error)) {
        error.code = WF_BROKEN;
        handle_failure(worker, work, &kept, path, &error);
        return;
    }
    if (wf_await_rules(worker, work, kept))
        return;
    if (wf_undo_waits_judge(worker, work, &error)) {
        handle_failure(worker, work, &kept, path, &error);
        return;
    }
    if (work->source == WF_WORK_TICK &&
        (reset_timer_if_not_due(worker, work) || wf_undo_waits_defer(worker, work)))
        return;
    if (wf_event_decode(worker, work, kept, entropy, &error) ||
        decide(worker, work, kept, entropy, &error))
        handle_failure(worker, work, &kept, path, &error);
}

void wf_step_one(struct wf_worker *worker, struct wf_work *work)
{
    work->plan = NULL;
    work->commit = NULL;
    work->kept = work->result = (struct wf_bytes){0};
    if (work->is_upgrade)
        upgrade(worker, work);
    else if (wf_order_admits(worker, work))
        step(worker, work);
    if (work->commit)
        note_heard(worker, work);
    /* Discards before the commit, so a crash cannot leave the key of a refused event behind.  A parked
     * message needs its key until it leaves the list. */
    if (!work->is_kept && !wf_settle_uses_kept(work))
        wf_settle_discard(worker, work);
}
