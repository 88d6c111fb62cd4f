/* The single-threaded loop of every service: its creation, one turn, and its shutdown.  A turn (wf_worker_turn) waits
 * for a frame or the next timer, settles the commits whose results have arrived, collects a batch of new work, decides
 * and commits it, sends the outbox, answers questions, and does the periodic upkeep.  If the store fails, the loop
 * keeps turning, answers BUSY, and reconnects.  After a stop it "drains": it finishes the work in hand, within a time
 * limit. */
#include "wf_archive.h"
#include "wf_commit_path.h"
#include "wf_loop.h"
#include "wf_ready.h"

#include <stdlib.h>

static const wf_time offset_every = 200, offset_fresh = 10;
static const wf_time pulse_every = WF_SECOND;
static const wf_time longest_wait = 10 * WF_SECOND;
static const wf_time door_paused_ms = 5; /* how often a paused door is checked again */
enum { DRAIN_TURN_MS = 20 };             /* the longest wait in one turn while draining */

/* ---- creating ---- */

static int take_settings(struct wf_worker *worker, struct wf_error *error)
{
    const struct wf_config *config = worker->config;
    worker->instances = 1;
    for (unsigned service = 0; service < WF_SERVICE_COUNT; service++)
        worker->outbox.instances[service] =
            config ? wf_config_instances(config, (enum wf_service)service) : 1;
    worker->clock->entropy(worker->clock, worker->fingerprint_key, sizeof worker->fingerprint_key);
    if (!config)
        return 0;
    worker->instance = (unsigned)wf_config_number(config, "instance");
    worker->instances = wf_config_instances(config, worker->domain->service);
    worker->is_sandbox = wf_config_flag(config, "sandbox");
    if (worker->instance >= worker->instances)
        return wf_fail(error, WF_CONFIG, "instance %u: there are %u of %s", worker->instance,
                       worker->instances, worker->domain->program);
    if (!worker->domain->handler_count)
        return 0;
    return wf_config_key(config, "fingerprint-key", worker->fingerprint_key, error);
}

int wf_worker_create_bare(struct wf_worker **worker, const struct wf_domain *domain,
                          const struct wf_config *config, struct wf_clock *clock,
                          struct wf_error *error)
{
    struct wf_worker *made = calloc(1, sizeof *made);
    WF_ASSERT(made);
    uint64_t random = 0;
    made->domain = domain;
    made->config = config;
    made->clock = clock;
    made->build = WF_VERSION; /* until main() sets the build ID */
    made->last_act = &made->first_act;
    made->watched_fd = -1;
    made->works = calloc(WF_BATCH_MAX, sizeof *made->works);
    made->commits = calloc(WF_BATCH_MAX, sizeof *made->commits);
    made->committed = calloc(WF_BATCH_MAX, sizeof *made->committed);
    made->asks = calloc(WF_QUESTIONS_MAX, sizeof *made->asks);
    WF_ASSERT(made->works && made->commits && made->committed && made->asks);
    made->heard = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    made->requests = wf_requests_create();
    wf_arena_init(&made->frames, WF_ARENA_FRAMES);
    wf_arena_init(&made->payload, WF_ARENA_PAYLOAD);
    wf_flight_open(made);
    wf_cache_init(&made->cache, WF_CACHE_BYTES);
    wf_timers_init(&made->timers);
    FOR_EACH_QUEUE (queue)
        wf_tally_init(&made->tallies[queue]);
    clock->entropy(clock, &random, sizeof random);
    wf_outbox_init(&made->outbox, WF_OUTBOX_BYTES, random);
    made->outbox.metrics = &made->metrics;
    made->outbox.service = domain->service;
    made->incarnation = random | 1;
    made->started_wall = made->rules_since = clock->wall(clock);
    wf_clock_guard_read(made);
    made->progress_at = made->monotonic;
    *worker = made;
    if (take_settings(made, error) || wf_dispatch_open(made, error) ||
        (domain->open && domain->open(made, &made->service, error)) || wf_rules_open(made, error)) {
        wf_worker_destroy(worker);
        return -1;
    }
    made->outbox.instance = made->instance;
    wf_await_open(made);
    return 0;
}

/* Called when a reader finds a damaged aggregate in the store. Sets a deadline that will fail and
 * become a dead letter, unless the cached copy is readable, in which case the deadline would find
 * no fault. It decodes into its own buffer, because a step may be using worker->before. */
static void on_damage(void *context, const char *kind, const char *id)
{
    struct wf_worker *worker = context;
    const struct wf_machine *machine = wf_work_machine(worker, kind);
    if (!machine || !wf_owns(worker, wf_partition(id)))
        return;
    struct wf_entity *entity = wf_cache_get(&worker->cache, kind, id);
    void *state = g_malloc0(machine->state_size);
    wf_cache_account(&worker->cache, entity);
    if (!entity->is_loaded ||
        (entity->fields.count && machine->read(&entity->fields, state, &(struct wf_error){0})))
        wf_step_expose_damage(worker, entity);
    g_free(state);
}

void wf_worker_attach(struct wf_worker *worker, struct wf_store **store, struct wf_bus **bus)
{
    worker->store = *store;
    if (worker->store) {
        worker->store->on_damage = on_damage;
        worker->store->worker = worker;
    }
    worker->bus = *bus;
    worker->outbox.bus = *bus;
    *store = NULL;
    *bus = NULL;
}

int wf_worker_create(struct wf_worker **worker, const struct wf_domain *domain,
                     const struct wf_config *config, struct wf_store **store, struct wf_bus **bus,
                     struct wf_clock *clock, struct wf_error *error)
{
    if (wf_worker_create_bare(worker, domain, config, clock, error))
        return -1;
    wf_worker_attach(*worker, store, bus);
    return 0;
}

int wf_worker_resume(struct wf_worker *worker, struct wf_error *error)
{
    wf_clock_guard_read(worker);
    if (wf_resume_all(worker, error) || wf_rules_resume(worker, error))
        return -1;
    wf_resume_watch(worker);
    if (worker->domain->start && worker->domain->start(worker->service, worker, error))
        return -1;
    return 0;
}

static void drop_acts(struct wf_worker *worker)
{
    while (worker->first_act) {
        struct wf_act_slot *slot = worker->first_act;
        worker->first_act = slot->next;
        free(slot);
    }
}

void wf_worker_destroy(struct wf_worker **worker)
{
    struct wf_worker *old = *worker;
    if (!old)
        return;
    wf_replay_end(old);
    if (old->domain->close && old->service)
        old->domain->close(&old->service);
    free(old->rules);
    endorse__v1__flow__free_unpacked(old->halt, NULL);
    g_hash_table_destroy(old->heard);
    drop_acts(old);
    for (size_t i = 0; i < WF_BATCH_MAX; i++)
        wf_buffer_fini(&old->commits[i].prior);
    wf_flight_close(old);
    wf_await_close(old);
    wf_undo_waits_close(old);
    wf_dispatch_close(old);
    wf_archive_close(old);
    wf_buffer_fini(&old->over_share);
    wf_requests_destroy(&old->requests);
    wf_cache_fini(&old->cache);
    wf_outbox_fini(&old->outbox);
    wf_timers_fini(&old->timers);
    FOR_EACH_QUEUE (queue)
        wf_tally_fini(&old->tallies[queue]);
    wf_pool_fini(&old->pool);
    wf_arena_fini(&old->frames);
    wf_arena_fini(&old->payload);
    wf_fields_fini(&old->scratch);
    wf_buffer_fini(&old->kept);
    wf_buffer_fini(&old->frame);
    if (old->bus)
        wf_bus_destroy(&old->bus);
    if (old->store)
        wf_store_destroy(&old->store);
    free(old->works);
    free(old->commits);
    free(old->committed);
    free(old->asks);
    free(old->acks);
    free(old);
    *worker = NULL;
}

/* ---- the turn ---- */

static wf_time sooner(wf_time one, wf_time other)
{
    return one < other ? one : other;
}

static wf_time acts_wake(const struct wf_worker *worker)
{
    wf_time wake = WF_NEVER;
    for (const struct wf_act_slot *slot = worker->first_act; slot && wake > 0; slot = slot->next)
        wake = sooner(wake, wf_await_wake(worker, slot));
    return wake;
}

/* How long the loop may sleep: until the next timer, resend, or other job that no frame
 * announces. */
static wf_time wait_time(const struct wf_worker *worker, wf_time timeout)
{
    wf_time wake = wf_archive_is_ready(worker) ? 0 : worker->domain_wake;
    wake = sooner(wake, wf_requests_wake(worker));
    if (worker->is_store_lost) {
        wake = sooner(wake, worker->reconnect_at);
    } else {
        wf_time due = wf_timers_next(&worker->timers);
        if (due != WF_NEVER && !worker->is_draining && !worker->is_clock_stopped)
            wake = sooner(
                wake, MAX(worker->monotonic + (due - worker->business), worker->deadlines_from));
        wake = sooner(wake, acts_wake(worker));
        wake = worker->is_draining ? wake : sooner(wake, worker->upgrade.next);
        wake = sooner(wake, wf_flight_wake(worker));
        wake = sooner(wake, wf_outbox_wake(&worker->outbox, worker->monotonic));
        wake = sooner(wake, sooner(wf_resume_wake(worker), worker->next_beat));
        wake = worker->is_sandbox ? sooner(wake, worker->offset_read_at + offset_every) : wake;
    }
    wf_time wait = wake <= worker->monotonic ? 0 : wake - worker->monotonic;
    return sooner(sooner(wait, timeout), longest_wait);
}

/* Rereads a sandbox's clock offset, unless the last reading is younger than `good_for`. */
static int read_offset(struct wf_worker *worker, wf_time good_for, struct wf_error *error)
{
    if (!worker->is_sandbox || worker->is_store_lost ||
        worker->monotonic < worker->offset_read_at + good_for)
        return 0;
    worker->offset_read_at = worker->monotonic;
    if (wf_store_clock_offset(worker->store, &worker->offset, error))
        return -1;
    wf_clock_guard_read(worker);
    return 0;
}

/* Settles the commits whose results have arrived and passes on what they release, before new work
 * is taken. */
static int settle_commits(struct wf_worker *worker, struct wf_error *error)
{
    if (!worker->flight_count)
        return 0;
    if (wf_flight_turn(worker, error))
        return -1;
    wf_settle_acks(worker);
    wf_outbox_relay(&worker->outbox, worker->monotonic);
    return 0;
}

static int work_with_store(struct wf_worker *worker, struct wf_error *error)
{
    worker->batches += worker->work_count > 0;
    if (!worker->work_count)
        wf_flight_flush(worker);
    if (wf_rules_turn(worker, error) || (worker->work_count && wf_batch_run(worker, error)))
        return -1;
    if (worker->ask_count && wf_flight_land(worker, WF_FLIGHT_ALL, error))
        return -1;
    wf_settle_acks(worker);
    wf_outbox_relay(&worker->outbox, worker->monotonic);
    wf_questions_run(worker);
    if (wf_resume_sweep(worker, error) || wf_clock_guard_turn(worker, error) ||
        wf_watch_turn(worker, error) || wf_flow_turn(worker, error) ||
        wf_repair_turn(worker, error) || wf_upgrade_turn(worker, error) ||
        wf_undo_waits_turn(worker, error))
        return -1;
    return wf_beat_turn(worker, error);
}

/* Sends the supervisor a sign of life. It restarts a program that stops sending them. */
static void pulse(struct wf_worker *worker)
{
    if (!worker->config || worker->monotonic < worker->next_pulse)
        return;
    worker->next_pulse = worker->monotonic + pulse_every;
    wf_ready_notify_alive((int)wf_config_number(worker->config, "pulse_fd"));
}

/* Gives the service its turn.  Whoever asks whether we have caught up may just have moved the clock. */
static void run_jobs(struct wf_worker *worker)
{
    struct wf_error error = {0};
    if (worker->catch_up.is_asked && !worker->flight_count && read_offset(worker, 0, &error))
        wf_resume_lost(worker, &error);
    wf_catch_up_begin_jobs(worker);
    worker->domain_wake = worker->domain->turn
                              ? worker->domain->turn(worker->service, worker, worker->monotonic)
                              : WF_NEVER;
    wf_catch_up_end_jobs(worker);
}

int wf_worker_turn(struct wf_worker *worker, wf_time timeout, struct wf_error *error)
{
    struct wf_error store_error = {0};
    wf_clock_guard_read(worker);
    pulse(worker);
    /* While the outbox is behind, the door takes no new events from portals. */
    bool is_behind = wf_outbox_is_behind(&worker->outbox, worker->monotonic);
    wf_bus_pause_door(worker->bus, is_behind);
    wf_time longest = is_behind ? sooner(timeout, door_paused_ms) : timeout;
    if (wf_bus_wait(worker->bus, wait_time(worker, longest), error))
        return -1;
    wf_clock_guard_read(worker);
    if (wf_resume_try(worker, error))
        return -1;
    /* With commits in flight, the offset is read less often, because the read would wait for them. */
    if (settle_commits(worker, &store_error) ||
        read_offset(worker, worker->flight_count ? offset_every : offset_fresh, &store_error))
        wf_resume_lost(worker, &store_error);
    wf_pool_clear(&worker->pool);
    wf_arena_clear(&worker->frames);
    worker->work_count = worker->ask_count = 0;
    wf_dispatch_collect(worker);
    wf_archive_resume(worker);
    if (!worker->is_store_lost && work_with_store(worker, &store_error))
        wf_resume_lost(worker, &store_error);
    wf_settle_acks(worker);
    wf_requests_turn(worker);
    run_jobs(worker);
    if (!worker->flight_count)
        wf_cache_trim(&worker->cache);
    return 0;
}

/* ---- the life ---- */

static bool is_finished(const struct wf_worker *worker)
{
    if (worker->domain->is_engaged && worker->domain->is_engaged(worker->service))
        return false;
    /* Without the store, the outbox is not waited for.  Otherwise its totals are needed, and not its JSON. */
    bool is_sent = worker->is_store_lost;
    if (!is_sent) {
        struct wf_outbox_totals totals;
        struct wf_buffer json = {0};
        wf_outbox_write(&worker->outbox, worker->monotonic, &json, &totals);
        wf_buffer_fini(&json);
        is_sent = totals.in_flight == 0;
    }
    return is_sent && !worker->act_count && !worker->flight_count && !wf_requests_count(worker);
}

/* Finishes the work in hand before a shutdown. Outbox entries in flight are already on disk, so
 * waiting for their acknowledgments only saves a resend. */
static int drain(struct wf_worker *worker, struct wf_error *error)
{
    static const wf_time default_drain_time = 5 * WF_SECOND;
    worker->is_draining = true;
    worker->next_beat = 0;
    wf_clock_guard_read(worker);
    wf_time until =
        worker->monotonic + (worker->config ? (wf_time)wf_config_number(worker->config, "drain_ms")
                                            : default_drain_time);
    wf_log(WF_LOG_DRAIN, "acts=%zu", worker->act_count);
    do {
        if (wf_worker_turn(worker, DRAIN_TURN_MS, error))
            return -1;
    } while (!is_finished(worker) && worker->monotonic < until);
    for (unsigned p = 0; p < WF_PARTITIONS && !worker->is_store_lost; p++) {
        size_t count = 0;
        const struct wf_entry *rows = wf_outbox_trims(&worker->outbox, p, &count);
        if (rows && wf_store_trim(worker->store, p, rows, count, error))
            break; /* they are resent after the restart, and found to be duplicates */
    }
    return 0;
}

int wf_worker_run(struct wf_worker *worker, struct wf_error *error)
{
    while (!worker->is_stopping) {
        struct wf_error reload_error = {0};
        /* Only the store knows which own files should be there, so a reload waits for it. */
        if (worker->is_reload_wanted && !worker->is_store_lost) {
            worker->is_reload_wanted = false;
            (void)wf_worker_reload(worker,
                                   &reload_error); /* the log and the heartbeat show failure */
        }
        if (wf_worker_turn(worker, WF_NEVER, error))
            return -1;
    }
    return drain(worker, error);
}

void wf_worker_stop(struct wf_worker *worker)
{
    worker->is_stopping = true;
}
