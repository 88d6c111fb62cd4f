/* The installation as its heartbeats show it. */
#include "ops.h"
#include "ops_alerts.h"

static const wf_time sample_every = 30 * WF_SECOND;

/* Since this program started. */
static wf_time next_sample;
static struct ops_alerts alerts;

static void look(struct wf_worker *worker, json_t *rows, struct wf_health *health)
{
    const struct wf_config *config = wf_worker_config(worker);
    struct wf_clock *clock = wf_worker_clock(worker);
    bool is_heard =
        !wf_worker_is_busy(worker) && wf_snapshot_read(wf_worker_store(worker), config, rows);
    if (!is_heard)
        (void)json_array_clear(rows);
    wf_health_look(
        (struct wf_snapshot){.now = clock->wall(clock), .rows = rows, .is_store_silent = !is_heard},
        wf_config_text(config, "run_dir"), wf_config_text(config, "state_dir"), health);
    if (is_heard)
        ops_alerts_note(&alerts, health);
}

void ops_look(struct page *page, struct wf_health *health)
{
    look(page->web.worker, page_keep(page, json_array()), health);
    /* These conditions appear right after a reader's change of address or erasure, so they would
     * reveal to staff who the exam readers are. */
    health->findings[WF_CONDITION_DESK_ADDRESS_WAITS] = (struct wf_finding){0};
    health->findings[WF_CONDITION_DESK_NO_REDACTOR] = (struct wf_finding){0};
    health->findings[WF_CONDITION_ONLY_DOUBTS_CHECKED] = (struct wf_finding){0};
    /* A registrar who takes essays back would see whose handle goes. */
    health->findings[WF_CONDITION_PAPER_SCALE].detail[0] = '\0';
}

bool ops_needs_person(const struct wf_health *health, enum wf_condition condition)
{
    return json_array_size(health->rows) && ops_alerts_has(&alerts, health, condition);
}

wf_time ops_sample(struct wf_worker *worker, wf_time monotonic)
{
    struct wf_health health;
    if (monotonic < next_sample)
        return next_sample;
    json_auto_t *rows = json_array();
    look(worker, rows, &health);
    next_sample = monotonic + sample_every;
    return next_sample;
}
