/* What a service may see of its worker, and report through it. */
#include "wf_worker_state.h"

#include <stdio.h>
#include <string.h>

bool wf_worker_is_busy(const struct wf_worker *worker)
{
    return worker->is_store_lost || worker->is_draining || worker->is_stopping ||
           worker->full_until > worker->monotonic || worker->act_count >= WF_ACTS_MAX / 4 * 3 ||
           worker->act_bytes >= WF_ACT_BYTES_MAX / 4 * 3;
}

bool wf_worker_is_time(const struct wf_worker *worker, wf_time at)
{
    return worker->monotonic >= at || worker->catch_up.hurries;
}

void wf_worker_still_working(struct wf_worker *worker, bool has_more)
{
    worker->catch_up.is_working |= has_more;
}

bool wf_worker_has_store(const struct wf_worker *worker)
{
    return !worker->is_store_lost;
}

bool wf_worker_is_draining(const struct wf_worker *worker)
{
    return worker->is_draining;
}

bool wf_worker_is_paused(const struct wf_worker *worker)
{
    return worker->halt && worker->halt->mode == ENDORSE__V1__FLOW_MODE__FLOW_PAUSED;
}

const char *wf_actor_portal(const char *actor)
{
    return actor && g_str_has_prefix(actor, "portal/") ? actor + strlen("portal/") : NULL;
}

void wf_worker_clear_before(struct wf_worker *worker, const struct wf_machine *machine)
{
    if (worker->before_machine)
        wf_machine_clear(worker->before_machine, worker->before);
    worker->before_machine = machine;
}

void wf_worker_clear_after(struct wf_worker *worker, const struct wf_machine *machine)
{
    if (worker->after_machine)
        wf_machine_clear(worker->after_machine, worker->after);
    worker->after_machine = machine;
}

void wf_worker_report(struct wf_worker *worker)
{
    worker->next_beat = 0;
    worker->latest_beat = INT64_MIN / 2; /* long ago, so that even an idle worker writes its row */
    worker->durable_beat = 0;
}

wf_time wf_worker_now(const struct wf_worker *worker)
{
    return worker->business;
}

wf_time wf_worker_clock_ahead(const struct wf_worker *worker)
{
    return worker->offset;
}

void wf_worker_count(struct wf_worker *worker, enum wf_metric metric)
{
    wf_count(&worker->metrics, metric);
}

struct wf_store *wf_worker_store(struct wf_worker *worker)
{
    return worker->store;
}

struct wf_clock *wf_worker_clock(struct wf_worker *worker)
{
    return worker->clock;
}

struct wf_bus *wf_worker_bus(struct wf_worker *worker)
{
    return worker->bus;
}

const struct wf_config *wf_worker_config(const struct wf_worker *worker)
{
    return worker->config;
}

const struct wf_domain *wf_worker_domain(const struct wf_worker *worker)
{
    return worker->domain;
}

void wf_worker_condition(struct wf_worker *worker, enum wf_condition condition, const char *detail)
{
    WF_ASSERT((unsigned)condition < WF_CONDITION_COUNT);
    bool was_raised = worker->conditions[condition].since != 0;
    char *stored_detail = worker->conditions[condition].detail;
    wf_time since_before_restart = worker->conditions[condition].earlier;
    worker->conditions[condition].earlier = 0;
    /* A call that changes nothing ends here.  Otherwise `since` becomes the time from before the restart if there is
     * one, now for a newly raised condition, or 0 for a cleared one.  A new detail alone leaves it as it is. */
    if (!since_before_restart && was_raised == (detail != NULL) &&
        (!detail || strcmp(stored_detail, detail) == 0))
        return;
    if (since_before_restart && detail)
        worker->conditions[condition].since = since_before_restart;
    else if (!was_raised || !detail)
        worker->conditions[condition].since = detail ? worker->clock->wall(worker->clock) : 0;
    (void)snprintf(stored_detail, sizeof worker->conditions[condition].detail, "%s",
                   detail ? detail : "");
    wf_condition_trim(stored_detail);
    wf_worker_report(worker);
}
