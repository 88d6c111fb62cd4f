/* The rules in force.  SPEC 9. */
#include "wf_upkeep.h"

#include <stdio.h>

int wf_worker_reload(struct wf_worker *worker, struct wf_error *error)
{
    const struct wf_domain *domain = worker->domain;
    if (!domain->reload)
        return 0;
    worker->next_beat = 0; /* the row says how it went */
    if (domain->reload(worker->service, error)) {
        wf_count(&worker->metrics, WF_METRIC_RELOADS_REFUSED);
        (void)snprintf(worker->rules_error, sizeof worker->rules_error, "%s", error->text);
        worker->refused_at = worker->clock->wall(worker->clock);
        wf_log(WF_LOG_RELOAD_REFUSED, "text=%s", error->text);
        return -1;
    }
    wf_count(&worker->metrics, WF_METRIC_RELOADS);
    worker->rules_error[0] = '\0';
    worker->rules_since = worker->clock->wall(worker->clock);
    wf_log(WF_LOG_RELOAD, "digest=%s",
           domain->rules ? domain->rules->digest(worker->service) : "none");
    return 0;
}
