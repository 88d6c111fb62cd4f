/* After an upgrade, gives a checkpoint to each aggregate that no message reaches. Its only memory
 * is the list in the store, so it goes on after a crash. See proto/SPEC.md, "Checkpoints". */
#include "wf_member.h"
#include "wf_share.h"
#include "wf_upkeep.h"

#include <stdio.h>

static const wf_time batch_every = 20; /* milliseconds */
static const wf_time recheck_memory_every = 10 * WF_SECOND;

/* A member of the list is "<kind>/<id>". */
static void collect_member(void *addresses, struct wf_bytes member, int64_t index)
{
    (void)index;
    g_ptr_array_add(addresses, g_strndup((const char *)member.data, member.length));
}

static bool parse_member(struct wf_worker *worker, const char *member, struct wf_address *address)
{
    const char *service = wf_service_name(worker->domain->service);
    return wf_address_parse(wf_pool_format(&worker->pool, "%s/%s", service, member), address);
}

/* Writes one batch of checkpoints: for the aggregate at `upgrade.index` in the list of each partition that this
 * worker owns.  The index always moves on, so an aggregate that cannot be committed is skipped until the next start. */
int wf_upgrade_turn(struct wf_worker *worker, struct wf_error *error)
{
    bool owned[WF_PARTITIONS];
    if (worker->monotonic < worker->upgrade.next || worker->is_draining)
        return 0;
    g_autoptr(GPtrArray) members = g_ptr_array_new_with_free_func(g_free);
    for (unsigned p = 0; p < WF_PARTITIONS; p++)
        owned[p] = wf_owns(worker, p);
    if (wf_store_zsets(worker->store, owned, WF_UPGRADE_INDEX, worker->upgrade.index, 1,
                       collect_member, members, error))
        return -1;
    if (!members->len) {
        if (worker->upgrade.index)
            wf_log(WF_LOG_CHECKPOINTS, "state=done");
        worker->upgrade.next = WF_NEVER;
        return 0;
    }
    /* The sweep waits while the store is filling up, because checkpoints stay in it until the audit trims them, and
     * must not take the room of new work.  A `memory_limit` of 0 means that the store has no limit. */
    bool was_waiting = worker->upgrade.waits_for_room;
    json_auto_t *store_figures = NULL;
    if (wf_share_read_store(worker, &store_figures, error))
        return -1;
    json_int_t memory_limit = wf_number_in(store_figures, "most");
    bool is_waiting = memory_limit && wf_number_in(store_figures, "used") >=
                                          memory_limit / 100 * WF_STORE_FILLING_PERCENT;
    worker->upgrade.waits_for_room = is_waiting;
    /* Only a change of state is logged: a wait begins, a wait ends, or the first batch (index 0) is written. */
    if (is_waiting ? !was_waiting : was_waiting || !worker->upgrade.index)
        wf_log(WF_LOG_CHECKPOINTS, "state=%s", is_waiting ? "waiting-for-memory" : "writing");
    worker->upgrade.next = worker->monotonic + (is_waiting ? recheck_memory_every : batch_every);
    if (is_waiting)
        return 0;
    worker->upgrade.index++;
    worker->work_count = 0;
    for (guint i = 0; i < members->len; i++) {
        struct wf_address address;
        if (!parse_member(worker, members->pdata[i], &address))
            continue;
        struct wf_work *work = wf_work_new(worker);
        work->source = WF_WORK_ACT;
        work->is_upgrade = true;
        work->self = address;
        work->machine = wf_work_machine(worker, address.kind);
    }
    return worker->work_count ? wf_batch_run(worker, error) : 0;
}

int wf_upgrade_check(struct wf_worker *worker, struct wf_error *error)
{
    g_autoptr(GPtrArray) members = g_ptr_array_new_with_free_func(g_free);
    if (wf_store_zsets(worker->store, NULL, WF_UPGRADE_INDEX, 0, SIZE_MAX, collect_member, members,
                       error))
        return -1;
    for (guint i = 0; i < members->len; i++) {
        struct wf_address address;
        struct wf_entity *entity = NULL;
        wf_pool_clear(&worker->pool);
        wf_cache_trim(&worker->cache);
        const struct wf_machine *machine = parse_member(worker, members->pdata[i], &address)
                                               ? wf_work_machine(worker, address.kind)
                                               : NULL;
        if (!machine)
            continue;
        /* wf_batch_state() fails if the aggregate cannot be loaded, or if its state cannot be read.  Only a failure
         * to load ends the check.  An unreadable state is damage, so the next call fails on it too, and it is
         * printed. */
        if (wf_batch_state(worker, machine, address.id, &entity, error) && !entity->is_loaded)
            return -1;
        if (wf_step_read_sound(worker, machine, entity, error) || !entity->is_loaded)
            (void)puts(members->pdata[i]);
    }
    return 0;
}
