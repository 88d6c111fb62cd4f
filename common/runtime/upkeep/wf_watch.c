/* Conditions that no single event shows: long refusals, and aggregates that wait too long. */
#include "wf_current.h"
#include "wf_plan.h"
#include "wf_upkeep.h"

#include <stdio.h>
#include <string.h>

static const wf_time refusing_long = 10 * WF_SECOND;
static const wf_time crowded_for = 3 * WF_SECOND;
static const wf_time watch_every = 10 * WF_SECOND; /* one condition at a time */
static const wf_time full_for = WF_MINUTE;         /* after the last event that had no room */
enum { INDEX_NAME_SIZE = 64, COUNTED_MAX = 1000 /* of one partition */ };

static void report_count(struct wf_worker *worker, enum wf_condition condition, int64_t count,
                         const char *detail)
{
    if (detail && worker->conditions[condition].count != count)
        wf_worker_report(worker);
    worker->conditions[condition].count = count;
    wf_worker_condition(worker, condition, detail);
}

/* Raises or clears a condition about refused events. One that held before a restart is not cleared
 * in the first minute, because no event may have arrived yet to be refused. */
static void report_refusal(struct wf_worker *worker, enum wf_condition condition, bool holds)
{
    if (holds || !worker->conditions[condition].earlier ||
        worker->clock->wall(worker->clock) - worker->recalled_at >= full_for)
        wf_worker_condition(worker, condition, holds ? "" : NULL);
}

/* A refused commit raises the condition at once.  endorse-audit watches the memory and warns earlier. */
static void watch_store(struct wf_worker *worker)
{
    report_refusal(worker, WF_CONDITION_STORE_FULL,
                   worker->full_until && worker->full_until + full_for > worker->monotonic);
}

/* The doors answer BUSY because queues are full.  A lost or full store has a condition of its own. */
static void watch_doors(struct wf_worker *worker)
{
    /* Each turn has just made room in the queue, so it is rarely full at this point. */
    bool was_crowded = worker->crowded_at && worker->monotonic - worker->crowded_at < crowded_for;
    bool refuses = (was_crowded || wf_worker_is_busy(worker)) && !worker->is_store_lost &&
                   !worker->is_draining && !worker->is_stopping &&
                   worker->full_until <= worker->monotonic;
    if (!refuses)
        worker->refusing_since = 0;
    else if (!worker->refusing_since)
        worker->refusing_since = worker->monotonic;
    report_refusal(worker, WF_CONDITION_EVENTS_REFUSED,
                   refuses && worker->monotonic - worker->refusing_since >= refusing_long);
}

struct waiting {
    wf_time until; /* entries that are due by then have waited too long */
    wf_time next;  /* the earliest due time after that */
    int64_t count;
};

static void count_one(void *context, struct wf_bytes member, int64_t due)
{
    struct waiting *waiting = context;
    (void)member;
    if (due <= waiting->until)
        waiting->count++;
    else if (due < waiting->next)
        waiting->next = due;
}

static void index_name(enum wf_condition condition, char name[static INDEX_NAME_SIZE])
{
    (void)snprintf(name, INDEX_NAME_SIZE, "watch:%s", wf_condition_row(condition)->id);
}

/* Counts the aggregates that have waited too long, and raises or clears their condition.  The count stays good until
 * counted_mark changes, or until counted_until, when the next aggregate becomes overdue. */
static int count_waiting(struct wf_worker *worker, const struct wf_watched *watched,
                         struct wf_error *error)
{
    char own[INDEX_NAME_SIZE];
    const char *name = watched->index ? watched->index : own;
    struct waiting waiting = {.until = worker->business - watched->timeout, .next = WF_NEVER};
    index_name(watched->condition, own);
    bool owned[WF_PARTITIONS];
    for (unsigned p = 0; p < WF_PARTITIONS; p++)
        owned[p] = wf_owns(worker, p);
    if (wf_store_zsets(worker->store, owned, name, 0, COUNTED_MAX, count_one, &waiting, error))
        return -1;
    worker->conditions[watched->condition].counted_mark = wf_current_mark(worker);
    worker->conditions[watched->condition].counted_until =
        waiting.next == WF_NEVER ? WF_NEVER : waiting.next + watched->timeout;
    report_count(worker, watched->condition, watched->is_number_secret ? 0 : waiting.count,
                 !waiting.count              ? NULL
                 : watched->is_number_secret ? ""
                                             : watched->noun);
    return 0;
}

/* Conditions may share a bit of `recount`, because counting one that has not changed does no harm. */
static uint64_t recount_bit(enum wf_condition condition)
{
    return UINT64_C(1) << ((unsigned)condition % 64);
}

/* Recounts the conditions that a commit has changed, at most once a second, so that `status` agrees
 * with the lists. A secret count is left to the periodic check, because the moment of a change
 * could reveal whose case it is. */
static int recount(struct wf_worker *worker, struct wf_error *error)
{
    if (!worker->recount ||
        (worker->monotonic < worker->next_recount && !worker->catch_up.is_asked))
        return 0;
    worker->next_recount = worker->monotonic + WF_SECOND;
    for (size_t i = 0; i < worker->domain->watched_count; i++) {
        const struct wf_watched *watched = &worker->domain->watched[i];
        if ((worker->recount & recount_bit(watched->condition)) && !watched->is_number_secret &&
            count_waiting(worker, watched, error))
            return -1;
    }
    worker->recount = 0;
    return 0;
}

/* Recounts all watched conditions in each new hour of business time, so that `status` follows a
 * sandbox's clock at once. At startup, it recounts only those that held before the restart. */
static int count_hourly(struct wf_worker *worker, struct wf_error *error)
{
    wf_time previous_hour = worker->watched_hour;
    worker->watched_hour = worker->business / WF_HOUR;
    if (previous_hour == worker->watched_hour)
        return 0;
    for (size_t i = 0; i < worker->domain->watched_count; i++) {
        const struct wf_watched *watched = &worker->domain->watched[i];
        if ((previous_hour || worker->conditions[watched->condition].earlier) &&
            count_waiting(worker, watched, error))
            return -1;
    }
    return 0;
}

int wf_watch_turn(struct wf_worker *worker, struct wf_error *error)
{
    const struct wf_domain *domain = worker->domain;
    watch_doors(worker);
    if (domain->service != WF_AUDIT)
        watch_store(worker);
    if (recount(worker, error) || count_hourly(worker, error))
        return -1;
    if (!domain->watched_count || worker->monotonic < worker->next_watch)
        return 0;
    worker->next_watch = worker->monotonic + watch_every;
    worker->watched = (worker->watched + 1) % (unsigned)domain->watched_count;
    const struct wf_watched *watched = &domain->watched[worker->watched];
    bool is_current =
        worker->conditions[watched->condition].counted_mark == wf_current_mark(worker) &&
        worker->business < worker->conditions[watched->condition].counted_until;
    return is_current ? 0 : count_waiting(worker, watched, error);
}

void wf_plan_watch(struct wf_plan *plan, enum wf_condition condition, wf_time was_due, wf_time due)
{
    char name[INDEX_NAME_SIZE];
    const char *id = plan->work->self.id;
    if (was_due == due)
        return;
    if ((was_due <= plan->now) != (due <= plan->now))
        plan->recount |= recount_bit(condition);
    index_name(condition, name);
    struct wf_index index = {.op = due == WF_NEVER ? WF_INDEX_ZSET_DROP : WF_INDEX_ZSET_PUT,
                             .name = wf_bytes_of(name),
                             .member = wf_bytes_of(id),
                             .score = due == WF_NEVER ? 0 : due};
    wf_plan_index(plan, &index);
}
