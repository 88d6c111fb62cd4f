/* Loads and reloads the rules. See proto/SPEC.md, "Reloading". */
#include "wf_upkeep.h"

#include <stdio.h>
#include <stdlib.h>

void wf_rules_swap(struct wf_worker *worker, void **rules)
{
    void *old = worker->rules;
    worker->rules = *rules;
    worker->domain->use_rules(worker->service, worker->rules);
    *rules = old;
}

int wf_rules_amend(struct wf_worker *worker, void *rules, struct wf_error *error)
{
    const struct wf_rules *kind = worker->domain->rules;
    if (worker->domain->amend && worker->domain->amend(worker->service, worker->store, error))
        return -1;
    return rules && kind->amend ? kind->amend(worker->store, rules, error) : 0;
}

static int amend_if_stale(struct wf_worker *worker, struct wf_error *error)
{
    if (llabs(worker->business - worker->amended_at) < WF_SECOND)
        return 0;
    worker->amended_at = worker->business;
    return wf_rules_amend(worker, worker->rules, error);
}

int wf_rules_turn(struct wf_worker *worker, struct wf_error *error)
{
    return worker->work_count || worker->ask_count ? amend_if_stale(worker, error) : 0;
}

void wf_worker_amend(struct wf_worker *worker)
{
    struct wf_error error = {0};
    if (!worker->is_store_lost && amend_if_stale(worker, &error))
        worker->amended_at = 0; /* The next decision must not take the rules for fresh. */
}

/* The rules change last, because that cannot fail: either all files take effect, or none. */
static int read_files(struct wf_worker *worker, bool with_others, struct wf_error *error)
{
    const struct wf_domain *domain = worker->domain;
    void *rules = NULL;
    int status = domain->rules ? domain->rules->open(worker->config, NULL, &rules, error) : 0;
    bool has_store = worker->store && !worker->is_store_lost; /* otherwise resuming does it */
    if (!status && has_store && rules && domain->rules->withhold)
        status = domain->rules->withhold(worker, rules, error);
    if (!status && has_store)
        status = wf_rules_amend(worker, rules, error);
    if (!status && with_others)
        status = domain->reload(worker->service, error);
    if (!status && rules) {
        wf_rules_swap(worker, &rules);
        /* What waited for rules tries again. */
        worker->catch_up.has_turned_away = false;
        wf_timers_release(&worker->timers, WF_NEVER);
    }
    if (!status && has_store && rules && domain->rules->gone)
        wf_worker_condition(worker, WF_CONDITION_RULES_GONE, domain->rules->gone(worker->rules));
    free(rules);
    return status;
}

int wf_rules_open(struct wf_worker *worker, struct wf_error *error)
{
    return read_files(worker, false, error);
}

int wf_rules_resume(struct wf_worker *worker, struct wf_error *error)
{
    const struct wf_rules *kind = worker->domain->rules;
    return kind && kind->withhold ? read_files(worker, false, error) : 0;
}

/* Deadlines that waited for their rules come again soon, but after the messages that waited for them. */
static void release_deadlines(struct wf_worker *worker)
{
    if (!worker->timers.held_count)
        return;
    wf_timers_release(&worker->timers, WF_NEVER);
    worker->deadlines_from = MAX(worker->deadlines_from, worker->monotonic + 2 * WF_BUSY_MS);
}

int wf_worker_reload(struct wf_worker *worker, struct wf_error *error)
{
    const struct wf_domain *domain = worker->domain;
    if (!domain->reload && !domain->rules)
        return 0;
    worker->next_beat = 0; /* the next heartbeat reports the result */
    if (read_files(worker, domain->reload != NULL, error)) {
        wf_count(&worker->metrics, WF_METRIC_RELOADS_REFUSED);
        if (!worker->rules_error[0])
            worker->refused_at = worker->clock->wall(worker->clock);
        (void)snprintf(worker->rules_error, sizeof worker->rules_error, "%s", error->text);
        wf_log(WF_LOG_RELOAD_REFUSED, "text=%s", error->text);
        return -1;
    }
    release_deadlines(worker);
    wf_count(&worker->metrics, WF_METRIC_RELOADS);
    worker->rules_error[0] = '\0';
    worker->rules_since = worker->clock->wall(worker->clock);
    wf_log(WF_LOG_RELOAD, "digest=%s",
           domain->rules ? domain->rules->digest(worker->rules) : "none");
    return 0;
}
