/* The middle of a worker's turn.  A batch is the turn's "works", each one message, act, or deadline for one aggregate.
 * wf_batch_run loads the aggregates that are not cached, decides the works in order, commits them together, and settles
 * the results.  A work stays "open" until it has ended; if a gate (a check in the store) rejects its commit, it may be
 * decided again in another round.
 *
 * The second half of the file lets the loop go on while the store is still writing: such a batch is "in flight", and
 * "lands" when its results arrive. */
#include "wf_commit_path.h"
#include "wf_store_round.h"

#include <stdlib.h>

static int load(struct wf_worker *worker, struct wf_entity **entities, size_t count,
                struct wf_error *error)
{
    struct wf_load *loads = wf_pool_take(&worker->pool, (count + 1) * sizeof *loads);
    for (size_t i = 0; i < count; i++)
        loads[i] = (struct wf_load){.kind = entities[i]->kind, .id = entities[i]->id};
    int result = wf_store_load(worker->store, loads, count, error);
    for (size_t i = 0; i < count; i++) {
        struct wf_error broken = {0};
        if (!result && wf_entity_fill(entities[i], &loads[i].fields, &broken)) {
            wf_entity_forget(entities[i]);
            wf_step_report_lost(worker, entities[i], broken.text);
        }
        wf_fields_fini(&loads[i].fields);
        wf_count(&worker->metrics, WF_METRIC_LOADS);
    }
    return result;
}

static int load_missing(struct wf_worker *worker, struct wf_error *error)
{
    struct wf_entity **missing =
        wf_pool_take(&worker->pool, (worker->work_count + 1) * sizeof(struct wf_entity *));
    size_t count = 0;
    for (size_t i = 0; i < worker->work_count; i++) {
        struct wf_work *work = &worker->works[i];
        if (work->end != WF_END_OPEN || work->entity->is_loaded || work->entity->is_awaited)
            continue;
        work->entity->is_awaited = true;
        missing[count++] = work->entity;
    }
    worker->has_loaded = count > 0;
    /* The loads may overtake queued commits only if none of these aggregates was loaded before, since a queued
     * commit might then be for it. */
    worker->store->overtakes = worker->has_queued;
    for (size_t i = 0; i < count; i++) {
        missing[i]->is_awaited = false;
        worker->store->overtakes &= !missing[i]->was_loaded;
    }
    int status = count ? load(worker, missing, count, error) : 0;
    worker->store->overtakes = false;
    return status;
}

/* Ends the batch after the store was lost. The result of an unanswered commit is unknown, so every
 * sender is answered BUSY. When they retry, the gates show whether the commit was written. */
static void end_as_lost(struct wf_worker *worker)
{
    for (size_t i = 0; i < worker->commit_count; i++) {
        struct wf_work *work = worker->committed[i];
        if (work->commit->trim_count)
            wf_outbox_trimmed(&worker->outbox, work->entity->partition, false);
        if (work->slot)
            work->slot->tried_version = work->commit->version_after;
    }
    worker->commit_count = 0;
    for (size_t i = 0; i < worker->work_count; i++) {
        struct wf_work *work = &worker->works[i];
        if (work->end != WF_END_OPEN)
            continue;
        wf_work_busy(worker, work, WF_BUSY_MS);
        wf_settle_notify(worker, work);
    }
    worker->work_count = 0;
}

static void step_open(struct wf_worker *worker)
{
    for (size_t i = 0; i < worker->work_count; i++) {
        struct wf_work *work = &worker->works[i];
        /* Not loaded: an earlier work dropped the aggregate from the cache, so this waits for the next
         * round. */
        if (work->end != WF_END_OPEN || !work->entity->is_loaded)
            continue;
        wf_step_one(worker, work);
        if (work->end != WF_END_OPEN)
            wf_settle_notify(worker, work);
    }
}

/* Names the keys that the batch's acts may seal with, so that one round trip reads them all. */
static void foresee_keys(struct wf_worker *worker)
{
    const struct wf_entity *last = NULL;
    for (size_t i = 0;
         worker->domain->foresee_keys && worker->work_count > 1 && i < worker->work_count; i++) {
        const struct wf_work *work = &worker->works[i];
        if (work->end != WF_END_OPEN || work->source != WF_WORK_ACT || !work->handler ||
            work->is_kept || work->entity == last)
            continue;
        last = work->entity;
        worker->domain->foresee_keys(worker->service, &work->self, work->actor,
                                     work->handler->message, work->payload);
    }
}

/* Decides the batch, within a store round (wf_store_round.h) if this is the service's only
 * instance. Another instance could make or destroy a key while the round has it cached. */
static int step_in_round(struct wf_worker *worker, struct wf_error *error)
{
    if (worker->instances > 1) {
        wf_flight_flush(worker);
        step_open(worker);
        return 0;
    }
    wf_store_begin_round(worker->store, worker->monotonic < worker->room_until);
    foresee_keys(worker);
    worker->store->overtakes = true; /* no commit writes a key */
    int status = worker->has_queued ? wf_store_read_foreseen(worker->store, error) : 0;
    worker->store->overtakes = false;
    wf_flight_flush(worker);
    if (!status)
        step_open(worker);
    return wf_store_end_round(worker->store, error) ? -1 : status;
}

static void settle(struct wf_worker *worker)
{
    for (size_t i = 0; i < worker->commit_count; i++)
        wf_settle_commit(worker, worker->committed[i]);
    for (size_t i = 0; i < worker->commit_count; i++) {
        struct wf_work *work = worker->committed[i];
        if (work->end != WF_END_OPEN)
            wf_settle_notify(worker, work);
    }
    worker->commit_count = 0;
}

static bool has_open(const struct wf_worker *worker)
{
    for (size_t i = 0; i < worker->work_count; i++) {
        if (worker->works[i].end == WF_END_OPEN)
            return true;
    }
    return false;
}

static void finish(struct wf_worker *worker)
{
    for (size_t i = 0; i < worker->work_count; i++) {
        struct wf_work *work = &worker->works[i];
        if (work->end == WF_END_OPEN) {
            wf_work_busy(worker, work, WF_BUSY_MS);
            wf_settle_notify(worker, work);
        }
        wf_cache_account(&worker->cache, work->entity);
    }
    worker->work_count = 0;
}

static int decide_open(struct wf_worker *worker, struct wf_error *error)
{
    if (load_missing(worker, error) || step_in_round(worker, error))
        return -1;
    if (worker->commit_count)
        wf_count(&worker->metrics, WF_METRIC_BATCHES);
    return 0;
}

/* Commits what was decided, and waits for the results. A work whose commit a gate rejects is
 * decided again, up to WF_ROUNDS_MAX times. */
static int commit_now(struct wf_worker *worker, struct wf_error *error)
{
    for (unsigned round = 1;; round++) {
        if (worker->commit_count &&
            wf_store_commit(worker->store, worker->commits, worker->commit_count, error))
            return -1;
        settle(worker);
        if (round == WF_ROUNDS_MAX || !has_open(worker))
            break;
        if (decide_open(worker, error))
            return -1;
    }
    finish(worker);
    return 0;
}

/* ---- batches in flight ----
 *
 * The loop goes on reading, deciding, and sending while the store writes, and settles the batches in order as
 * their results come.
 * See proto/SPEC.md, "Commits in flight".
 *
 * A batch keeps its turn's memory.  That is swapped with the worker's own while the batch is worked on, so the
 * code above knows of one batch only. */

/* After this long without a reply, the worker waits for the store with a timeout. */
static const wf_time overdue = WF_SECOND;

/* Swaps the worker's current batch with that of a flight. A second call swaps them back. */
static void swap_batch(struct wf_worker *worker, struct wf_flight *flight)
{
    struct wf_flight own = {.pool = worker->pool,
                            .frames = worker->frames,
                            .works = worker->works,
                            .work_count = worker->work_count,
                            .commits = worker->commits,
                            .committed = worker->committed,
                            .commit_count = worker->commit_count,
                            .since = flight->since};
    worker->pool = flight->pool;
    worker->frames = flight->frames;
    worker->works = flight->works;
    worker->work_count = flight->work_count;
    worker->commits = flight->commits;
    worker->committed = flight->committed;
    worker->commit_count = flight->commit_count;
    *flight = own;
}

static struct wf_flight *flight_at(struct wf_worker *worker, size_t index)
{
    return &worker->flights[(worker->flight_first + index) % WF_FLIGHTS];
}

static const struct wf_commit *last_commit(const struct wf_flight *flight)
{
    return &flight->commits[flight->commit_count - 1];
}

/* ---- memory ---- */

void wf_flight_open(struct wf_worker *worker)
{
    for (size_t i = 0; i < WF_FLIGHTS; i++) {
        struct wf_flight *flight = &worker->flights[i];
        wf_arena_init(&flight->frames, WF_ARENA_FRAMES);
        flight->works = calloc(WF_BATCH_MAX, sizeof *flight->works);
        flight->commits = calloc(WF_BATCH_MAX, sizeof *flight->commits);
        flight->committed = calloc(WF_BATCH_MAX, sizeof(struct wf_work *));
        WF_ASSERT(flight->works && flight->commits && flight->committed);
    }
}

void wf_flight_close(struct wf_worker *worker)
{
    for (size_t i = 0; i < WF_FLIGHTS; i++) {
        struct wf_flight *flight = &worker->flights[i];
        for (size_t k = 0; k < flight->work_count; k++)
            wf_acts_release(&flight->works[k]);
        for (size_t k = 0; flight->commits && k < WF_BATCH_MAX; k++)
            wf_buffer_fini(&flight->commits[k].prior);
        wf_pool_fini(&flight->pool);
        wf_arena_fini(&flight->frames);
        free(flight->works);
        free(flight->commits);
        free(flight->committed);
    }
}

/* ---- beginning ---- */

static bool has_commit_for_each_open_work(const struct wf_worker *worker)
{
    size_t open = 0;
    for (size_t i = 0; i < worker->work_count; i++)
        open += worker->works[i].end == WF_END_OPEN;
    return open == worker->commit_count;
}

/* A batch of at least this many commits that had to load aggregates is queued, and not yet flushed. It is probably
 * followed by another, whose reads Redis would answer only after these commits, so the two programs would take
 * turns. Flushing after those reads lets Redis write while the next batch is decided. */
enum { QUEUED_MIN = 32 };

void wf_flight_flush(struct wf_worker *worker)
{
    if (worker->has_queued)
        wf_store_flush(worker->store);
    worker->has_queued = false;
}

/* Sends the batch's commits without waiting for their results. False if that is not possible, and
 * the caller must commit synchronously. */
static bool send_batch_ahead(struct wf_worker *worker)
{
    /* Questions and retries must see this turn's commits, and a draining worker must finish them. */
    if (worker->flight_count == WF_FLIGHTS || worker->ask_count || worker->is_draining ||
        worker->works[0].is_from_parked || !has_commit_for_each_open_work(worker) ||
        !wf_store_queue(worker->store, worker->commits, worker->commit_count))
        return false;
    worker->has_queued = true;
    if (!worker->has_loaded || worker->commit_count < QUEUED_MIN)
        wf_flight_flush(worker);
    struct wf_flight *flight = flight_at(worker, worker->flight_count++);
    flight->since = worker->monotonic;
    swap_batch(worker, flight);
    wf_pool_clear(&worker->pool);
    wf_arena_clear(&worker->frames);
    worker->work_count = worker->commit_count = 0;
    return true;
}

/* ---- landing ---- */

static int collect(struct wf_worker *worker, enum wf_flight_wait wait, struct wf_error *error)
{
    const struct wf_commit *until = NULL;
    if (wait == WF_FLIGHT_FIRST)
        until = last_commit(flight_at(worker, 0));
    else if (wait == WF_FLIGHT_ALL)
        until = last_commit(flight_at(worker, worker->flight_count - 1));
    return wf_store_collect(worker->store, until, error);
}

/* Settles, in order, the batches from index `first` on whose results have arrived, and returns the index after the
 * last one. Sets `*needs_redo` if a commit was rejected or a work is still open. */
static size_t settle_arrived(struct wf_worker *worker, size_t first, bool *needs_redo)
{
    size_t landed = first;
    for (; landed < worker->flight_count; landed++) {
        struct wf_flight *flight = flight_at(worker, landed);
        if (last_commit(flight)->result == WF_COMMIT_UNKNOWN)
            break;
        for (size_t i = 0; i < flight->commit_count; i++)
            *needs_redo = *needs_redo || flight->commits[i].result != WF_COMMIT_OK;
        swap_batch(worker, flight);
        settle(worker);
        *needs_redo = *needs_redo || has_open(worker);
        swap_batch(worker, flight);
    }
    return landed;
}

int wf_flight_land(struct wf_worker *worker, enum wf_flight_wait wait, struct wf_error *error)
{
    bool needs_redo = false;
    if (!worker->flight_count)
        return 0;
    if (collect(worker, wait, error))
        return -1;
    size_t landed = settle_arrived(worker, 0, &needs_redo);
    /* A rejected commit is decided again only after the results of all later batches have arrived.
     * That holds even for a duplicate: later commits that built on it will be rejected too, and new
     * work must not overtake them. */
    if (needs_redo && landed < worker->flight_count) {
        if (collect(worker, WF_FLIGHT_ALL, error))
            return -1;
        landed = settle_arrived(worker, landed, &needs_redo);
    }
    int status = 0;
    for (; landed > 0 && !status; landed--) {
        struct wf_flight *flight = flight_at(worker, 0);
        swap_batch(worker, flight);
        status = commit_now(worker, error);
        if (status)
            end_as_lost(worker);
        swap_batch(worker, flight);
        worker->flight_first = (worker->flight_first + 1) % WF_FLIGHTS;
        worker->flight_count--;
    }
    return status;
}

void wf_flight_lose(struct wf_worker *worker)
{
    worker->has_queued = false;
    for (; worker->flight_count; worker->flight_count--) {
        struct wf_flight *flight = flight_at(worker, 0);
        swap_batch(worker, flight);
        end_as_lost(worker);
        swap_batch(worker, flight);
        worker->flight_first = (worker->flight_first + 1) % WF_FLIGHTS;
    }
}

/* ---- the turn ---- */

static bool is_overdue(struct wf_worker *worker)
{
    return worker->monotonic >= flight_at(worker, 0)->since + overdue;
}

int wf_flight_turn(struct wf_worker *worker, struct wf_error *error)
{
    if (!worker->flight_count)
        return 0;
    enum wf_flight_wait wait = WF_FLIGHT_ARRIVED;
    /* Deadlines need a timer table that has seen every commit, and a full cache may evict only idle
     * aggregates. */
    bool is_due = wf_timers_next(&worker->timers) <= worker->business;
    if (is_due || worker->is_draining || worker->cache.bytes > worker->cache.budget)
        wait = WF_FLIGHT_ALL;
    else if (worker->flight_count == WF_FLIGHTS || is_overdue(worker))
        wait = WF_FLIGHT_FIRST;
    return wf_flight_land(worker, wait, error);
}

wf_time wf_flight_wake(const struct wf_worker *worker)
{
    if (!worker->flight_count)
        return WF_NEVER;
    if (worker->has_queued)
        return 0;
    /* If the store's descriptor will announce the results, the loop may sleep until they are overdue. Otherwise it
     * must not sleep (0). */
    bool is_announced = wf_store_fd(worker->store) >= 0 && wf_store_under_way(worker->store) > 0;
    return is_announced ? worker->flights[worker->flight_first].since + overdue : 0;
}

int wf_batch_run(struct wf_worker *worker, struct wf_error *error)
{
    worker->commit_count = 0;
    for (size_t i = 0; i < worker->work_count; i++) {
        struct wf_work *work = &worker->works[i];
        work->entity = wf_cache_get(&worker->cache, work->self.kind, work->self.id);
    }
    int status = decide_open(worker, error);
    if (!status && worker->commit_count && send_batch_ahead(worker))
        return 0;
    if (!status && has_open(worker))
        status = wf_flight_land(worker, WF_FLIGHT_ALL, error);
    if (!status)
        status = commit_now(worker, error);
    if (status)
        end_as_lost(worker);
    return status;
}

int wf_batch_state(struct wf_worker *worker, const struct wf_machine *machine, const char *id,
                   struct wf_entity **entity, struct wf_error *error)
{
    *entity = wf_cache_get(&worker->cache, machine->kind, id);
    if (!(*entity)->is_loaded && load(worker, entity, 1, error))
        return -1;
    int result = wf_step_read(worker, machine, *entity, error);
    wf_cache_account(&worker->cache, *entity);
    return result;
}
