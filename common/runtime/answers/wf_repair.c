/* Rebuilds a damaged aggregate from its newest checkpoint and the journal lines after it, and tries
 * a dead letter against the result. See proto/SPEC.md, "Mending". */
#include "wf_letter.h"

#include <string.h>

enum { OLD_LINES_MAX = 100000 };

int wf_repair_is_needed(struct wf_worker *worker, const struct wf_address *aggregate,
                        bool *is_damaged, struct wf_error *error)
{
    const struct wf_machine *machine = wf_work_machine(worker, aggregate->kind);
    struct wf_entity *entity = NULL;
    *is_damaged = false;
    if (!machine)
        return 0;
    if (wf_batch_state(worker, machine, aggregate->id, &entity, error) && !entity->is_loaded)
        return -1;
    *is_damaged = wf_step_read_sound(worker, machine, entity, error) != 0;
    return 0;
}

static const char *name_of(struct wf_worker *worker, const struct wf_address *aggregate)
{
    return wf_pool_format(&worker->pool, "%s/%s", aggregate->kind, aggregate->id);
}

bool wf_repair_awaits_lines(struct wf_worker *worker, const struct wf_ask_in *ask,
                            const struct wf_address *aggregate)
{
    Endorse__V1__LinesWanted wanted = ENDORSE__V1__LINES_WANTED__INIT;
    if (ask->archived || !wf_archive_is_there(worker))
        return false;
    wanted.partition = wf_partition(aggregate->id);
    wanted.aggregate = name_of(worker, aggregate);
    wanted.newest_first = true;
    wf_archive_suspend(worker, ask, &wanted, OLD_LINES_MAX);
    return true;
}

/* ---- the journal, line by line ---- */

struct rebuilding {
    struct wf_worker *worker;
    const struct wf_address *aggregate;
    const char *name;
    struct wf_replayed *state;
    uint8_t head[WF_CHAIN_SIZE];
    const struct wf_entity *entity;
    struct wf_buffer pieces; /* of a checkpoint */
    enum wf_repair_reason obstacle;
    GPtrArray *recent; /* of GBytes: the aggregate's lines that are still in the store */
};

static bool agrees(const Endorse__V1__JournalLine *line, const struct wf_replay_result *again)
{
    bool is_refused = line->step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_REFUSED;
    if (again->problem || again->step != (is_refused ? WF_REFUSED : WF_APPLIED))
        return false;
    size_t length = line->judgement.len;
    return is_refused ||
           (strcmp(line->edition, again->edition) == 0 && length == again->judgement.length &&
            (!length || memcmp(line->judgement.data, again->judgement.data, length) == 0));
}

/* Applies one journal line to the state, and returns what prevents the repair so far. A checkpoint
 * replaces the state, so it clears any obstacle found before it. */
static enum wf_repair_reason follow(struct rebuilding *rebuilding,
                                    const Endorse__V1__JournalLine *line)
{
    struct wf_replayed *state = rebuilding->state;
    struct wf_replay_result again;
    if (line->step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_CHECKPOINT) {
        state->has_gap = false;
        return wf_checkpoint_read(rebuilding->entity, line, &rebuilding->pieces, &state->fields)
                   ? REPAIR_NONE
                   : REPAIR_JOURNAL_BROKEN;
    }
    if (rebuilding->obstacle || line->step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_OPERATOR)
        return rebuilding->obstacle;
    if (strcmp(line->build, rebuilding->worker->build) != 0)
        return REPAIR_EARLIER_RELEASE;
    wf_replay_line(rebuilding->worker, rebuilding->aggregate, line, state, &again);
    return state->has_gap || agrees(line, &again) ? REPAIR_NONE : REPAIR_DECIDES_OTHERWISE;
}

/* Takes a line from the audit copy or from Redis. One that does not continue the hash chain is
 * skipped: either both sources have it, or lines before it are missing, which the final comparison
 * with the stored head detects. A checkpoint is accepted even after missing lines. */
static void take_line(struct rebuilding *rebuilding, struct wf_bytes bytes)
{
    struct wf_replayed *state = rebuilding->state;
    wf_arena_clear(&rebuilding->worker->frames);
    const Endorse__V1__JournalLine *line = wf_journal_decode(bytes, &rebuilding->worker->frames);
    if (line && line->step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_CHECKPOINT &&
        line->version > state->version + 1 && line->previous.len == WF_CHAIN_SIZE) {
        memcpy(rebuilding->head, line->previous.data, WF_CHAIN_SIZE);
        wf_buffer_clear(&rebuilding->pieces);
    }
    if (!line || !wf_journal_follows(bytes, line, rebuilding->head))
        return;
    rebuilding->obstacle = follow(rebuilding, line);
    state->version = line->version;
    /* If the aggregate ended here, any later line begins a new one with the same ID. */
    if (!line->ended)
        return;
    memset(rebuilding->head, 0, sizeof rebuilding->head);
    wf_fields_clear(&state->fields);
    state->version = 0;
    rebuilding->obstacle = REPAIR_NONE;
}

/* Only collects the line. It is replayed after the scan, because a machine's decoder may read the
 * store too. */
static bool keep_line(void *context, uint64_t ms, uint64_t n, struct wf_bytes bytes)
{
    struct rebuilding *rebuilding = context;
    (void)ms;
    (void)n;
    if (wf_journal_is_of(bytes, rebuilding->name))
        g_ptr_array_add(rebuilding->recent, g_bytes_new(bytes.data, bytes.length));
    return true;
}

static enum wf_repair_reason why_lines_lack(const struct rebuilding *rebuilding,
                                            const struct wf_archived *old)
{
    if (old && old->is_away)
        return REPAIR_AUDIT_AWAY;
    if (wf_checkpoint_is_due(rebuilding->worker, rebuilding->entity))
        return REPAIR_EARLIER_RELEASE;
    if (old && old->is_refused)
        return REPAIR_JOURNAL_WITHHELD;
    return old && old->has_next ? REPAIR_JOURNAL_LONG : REPAIR_JOURNAL_BROKEN;
}

int wf_repair_rebuild(struct wf_worker *worker, const struct wf_address *aggregate,
                      const struct wf_archived *old, struct wf_replayed *state,
                      struct wf_obstacle *obstacle, struct wf_error *error)
{
    g_autoptr(GPtrArray) recent = g_ptr_array_new_with_free_func((GDestroyNotify)g_bytes_unref);
    const struct wf_entity *entity = wf_cache_get(&worker->cache, aggregate->kind, aggregate->id);
    struct rebuilding rebuilding = {.worker = worker,
                                    .entity = entity,
                                    .aggregate = aggregate,
                                    .name = name_of(worker, aggregate),
                                    .state = state,
                                    .recent = recent};
    if (wf_store_journal(worker->store, wf_partition(aggregate->id), 0, keep_line, &rebuilding,
                         error))
        return -1;
    for (size_t i = old ? old->count : 0; i-- > 0;) /* audit sent the newest first */
        take_line(&rebuilding, wf_archived_line(old, i));
    for (guint i = 0; i < recent->len; i++) {
        GBytes *line = g_ptr_array_index(recent, i);
        take_line(&rebuilding,
                  (struct wf_bytes){g_bytes_get_data(line, NULL), g_bytes_get_size(line)});
    }
    bool is_whole = entity->stamp && memcmp(rebuilding.head, entity->head, WF_CHAIN_SIZE) == 0;
    *obstacle =
        (struct wf_obstacle){is_whole ? rebuilding.obstacle : why_lines_lack(&rebuilding, old), ""};
    wf_buffer_fini(&rebuilding.pieces);
    return 0;
}

/* ---- the trial ---- */

struct wf_obstacle wf_repair_try(struct wf_worker *worker, const struct wf_letter *letter,
                                 const struct wf_replayed *rebuilt)
{
    struct wf_work work = wf_work_blank;
    struct wf_replay_result result;
    if (!wf_parking_restore(worker, letter->frame, &work) || work.stray)
        return (struct wf_obstacle){REPAIR_FAILS_AGAIN, letter->cause};
    const struct wf_entity *entity = wf_cache_get(&worker->cache, work.self.kind, work.self.id);
    struct wf_replayed state = {.version = wf_stamp_version(entity->stamp)};
    wf_draft_copy_fields(rebuilt ? &rebuilt->fields : &entity->fields, &state.fields);
    work.is_dry = worker->store->is_dry = true;
    wf_replay_work(worker, &work, &state, &result);
    worker->store->is_dry = false;
    wf_fields_fini(&state.fields);
    if (result.problem)
        return (struct wf_obstacle){REPAIR_FAILS_AGAIN, result.problem};
    return (struct wf_obstacle){result.step == WF_LATER ? REPAIR_BUSY : REPAIR_NONE, ""};
}
