/* Reads the programs' heartbeats from the store, and works out the installation's health from them.  Pages call
 * ops_look() for that.  The server also calls ops_sample() in each turn, which looks every ten seconds.  Every look
 * feeds the alerts and the history of incidents and queues, which this file keeps in memory and saves to the store. */
#include "ops.h"
#include "ops_alerts.h"
#include "wf_json.h"

static const wf_time sample_every = 10 * WF_SECOND;
static const wf_time save_figures_every = WF_MINUTE;

/* The recorder's state, which lasts as long as this program. */
static wf_time next_sample, next_save;
static bool had_store;
static json_t *history;
static enum wf_history_news unsaved;
static struct ops_alerts alerts;

static void take_history(void *stored, const char *field, struct wf_bytes json)
{
    (void)field;
    (void)json_object_update_new(stored, json_loadb((const char *)json.data, json.length, 0, NULL));
}

/* An unreadable history starts anew. */
static void load_history(struct wf_worker *worker)
{
    json_auto_t *stored = json_object();
    if (!wf_store_history(wf_worker_store(worker), take_history, stored, &(struct wf_error){0}))
        history = json_incref(stored);
}

static void save_history(struct wf_worker *worker, wf_time monotonic)
{
    struct wf_buffer json = {0};
    wf_json_dump(history, &json);
    bool has_failed = wf_store_set_history(wf_worker_store(worker), wf_buffer_bytes(&json),
                                           &(struct wf_error){0});
    unsaved =
        has_failed ? WF_NEWS_FIGURES : WF_NEWS_NONE; /* so that a retry waits for `next_save` */
    next_save = monotonic + save_figures_every;
    wf_buffer_fini(&json);
}

const json_t *ops_recorded(void)
{
    return history;
}

static void look(struct wf_worker *worker, json_t *rows, struct wf_health *health)
{
    const struct wf_config *config = wf_worker_config(worker);
    struct wf_clock *clock = wf_worker_clock(worker);
    bool has_snapshot =
        wf_worker_has_store(worker) && wf_snapshot_read(wf_worker_store(worker), config, rows);
    if (!has_snapshot)
        (void)json_array_clear(rows);
    wf_health_look((struct wf_snapshot){.now = clock->wall(clock),
                                        .rows = rows,
                                        .is_store_silent = !has_snapshot},
                   wf_config_text(config, "run_dir"), wf_config_text(config, "state_dir"), health);
    if (has_snapshot)
        ops_alerts_note(&alerts, health);
    if (has_snapshot && !history)
        load_history(worker);
    json_auto_t *losses = wf_snapshot_losses(wf_config_text(config, "state_dir"));
    if (history && wf_history_note_losses(history, losses, health->now))
        unsaved = WF_NEWS_INCIDENT;
    enum wf_history_news news = history ? wf_history_note(history, health) : WF_NEWS_NONE;
    unsaved = MAX(unsaved, news);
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
    bool has_store = wf_worker_has_store(worker);
    /* Redis may be back before the next sample is due. */
    if (monotonic >= next_sample || has_store != had_store) {
        json_auto_t *rows = json_array();
        look(worker, rows, &health);
        next_sample = monotonic + sample_every;
        had_store = has_store;
    }
    /* An incident is saved at once.  Other changes wait for `next_save`, unless the program is stopping. */
    if (has_store && unsaved &&
        (unsaved == WF_NEWS_INCIDENT || monotonic >= next_save || wf_worker_is_draining(worker)))
        save_history(worker, monotonic);
    return next_sample;
}
