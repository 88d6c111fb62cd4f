/* Makes a damaged record anew from its journal, and tries a letter against it.  SPEC 11.2. */
#include "wf_letter.h"

#include <string.h>

enum { OLD_LINES_MOST = 100000 };

int wf_repair_is_needed(struct wf_worker *worker, const struct wf_address *aggregate,
                        bool *is_damaged, struct wf_error *error)
{
    const struct wf_machine *machine = wf_work_machine(worker, aggregate->kind);
    struct wf_entity *entity = NULL;
    const char *broken = "";
    *is_damaged = false;
    if (!machine)
        return 0;
    bool is_unread = wf_batch_state(worker, machine, aggregate->id, &entity, error) != 0;
    if (is_unread && !entity->is_loaded)
        return -1;
    *is_damaged = is_unread || (entity->fields.count && !machine->holds(worker->before, &broken));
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
    wanted.aggregate = (char *)name_of(worker, aggregate);
    wf_archive_keep(worker, ask, &wanted, OLD_LINES_MOST);
    return true;
}

/* ---- the journal, line by line ---- */

struct rebuilding {
    struct wf_worker *worker;
    const struct wf_address *aggregate;
    const char *name;
    struct wf_replayed *state;
    uint8_t head[WF_CHAIN_SIZE];
    struct wf_obstacle obstacle;
    GPtrArray *recent; /* of GBytes: its lines in the store */
};

/* Another release may word a judgement differently, so only its verdict is compared. */
static bool agrees(const Endorse__V1__JournalLine *line, const struct wf_replay_result *again)
{
    bool is_refused = line->step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_REFUSED;
    if (again->problem || again->step != (is_refused ? WF_REFUSED : WF_APPLIED))
        return false;
    if (is_refused || strcmp(line->release, WF_VERSION) != 0)
        return true;
    size_t length = line->judgement.len;
    return strcmp(line->edition, again->edition) == 0 && length == again->judgement.length &&
           (!length || memcmp(line->judgement.data, again->judgement.data, length) == 0);
}

/* A line that does not continue the chain is one that both sources have, or it comes behind a gap.  The
 * comparison of heads at the end tells which. */
static void take_line(struct rebuilding *rebuilding, struct wf_bytes bytes)
{
    struct wf_worker *worker = rebuilding->worker;
    struct wf_replay_result again;
    wf_arena_clear(&worker->frames);
    const Endorse__V1__JournalLine *line = wf_journal_decode(bytes, &worker->frames);
    if (!line || rebuilding->obstacle.code || !wf_journal_follows(bytes, line, rebuilding->head))
        return;
    if (line->step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_OPERATOR) {
        rebuilding->state->version = line->version;
        return;
    }
    wf_replay_line(worker, rebuilding->aggregate, line, rebuilding->state, &again);
    if (!rebuilding->state->has_gap && !agrees(line, &again))
        rebuilding->obstacle = (struct wf_obstacle){MEND_DECIDES_OTHERWISE, ""};
    if (line->ended)
        memset(rebuilding->head, 0, sizeof rebuilding->head);
}

/* Lines are stepped later, because a machine's decoder may read the store too. */
static bool keep_line(void *context, uint64_t ms, uint64_t n, struct wf_bytes bytes)
{
    struct rebuilding *rebuilding = context;
    (void)ms;
    (void)n;
    if (wf_replay_is_line_of(bytes, rebuilding->name))
        g_ptr_array_add(rebuilding->recent, g_bytes_new(bytes.data, bytes.length));
    return true;
}

static enum wf_mend_reason why_lines_lack(const struct wf_archived *old)
{
    if (old && old->is_away)
        return MEND_AUDIT_AWAY;
    if (old && old->is_refused)
        return MEND_JOURNAL_WITHHELD;
    return old && old->has_next ? MEND_JOURNAL_LONG : MEND_JOURNAL_BROKEN;
}

int wf_repair_rebuild(struct wf_worker *worker, const struct wf_address *aggregate,
                      const struct wf_archived *old, struct wf_replayed *state,
                      struct wf_obstacle *obstacle, struct wf_error *error)
{
    g_autoptr(GPtrArray) recent = g_ptr_array_new_with_free_func((GDestroyNotify)g_bytes_unref);
    struct rebuilding rebuilding = {.worker = worker,
                                    .aggregate = aggregate,
                                    .name = name_of(worker, aggregate),
                                    .state = state,
                                    .recent = recent};
    if (wf_store_journal(worker->store, wf_partition(aggregate->id), 0, keep_line, &rebuilding,
                         error))
        return -1;
    for (size_t i = 0; old && i < old->count; i++)
        take_line(&rebuilding, wf_archived_line(old, i));
    for (guint i = 0; i < recent->len; i++) {
        GBytes *line = g_ptr_array_index(recent, i);
        take_line(&rebuilding,
                  (struct wf_bytes){g_bytes_get_data(line, NULL), g_bytes_get_size(line)});
    }
    const struct wf_entity *entity = wf_cache_get(&worker->cache, aggregate->kind, aggregate->id);
    *obstacle = rebuilding.obstacle;
    if (!obstacle->code &&
        (!entity->stamp || memcmp(rebuilding.head, entity->head, WF_CHAIN_SIZE) != 0))
        *obstacle = (struct wf_obstacle){why_lines_lack(old), ""};
    return 0;
}

/* ---- the trial ---- */

struct wf_obstacle wf_repair_try(struct wf_worker *worker, const struct wf_letter *letter,
                                 const struct wf_replayed *rebuilt)
{
    struct wf_work work = wf_work_blank;
    struct wf_replay_result result;
    if (!wf_parking_restore(worker, letter->frame, &work) || work.stray)
        return (struct wf_obstacle){MEND_FAILS_AGAIN, letter->cause};
    const struct wf_entity *entity = wf_cache_get(&worker->cache, work.self.kind, work.self.id);
    struct wf_replayed state = {.version = wf_stamp_version(entity->stamp)};
    wf_draft_copy_fields(rebuilt ? &rebuilt->fields : &entity->fields, &state.fields);
    work.is_dry = worker->store->is_dry = true;
    wf_replay_work(worker, &work, &state, &result);
    worker->store->is_dry = false;
    wf_fields_fini(&state.fields);
    if (result.problem)
        return (struct wf_obstacle){MEND_FAILS_AGAIN, result.problem};
    return (struct wf_obstacle){result.step == WF_LATER ? MEND_BUSY : MEND_NONE, ""};
}
