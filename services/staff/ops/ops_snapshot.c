/* The installation as its heartbeats show it, now and over the last day. */
#include "ops.h"
#include "wf_config.h"

enum { SLOTS = 96, PLOT_WIDTH = 150, PLOT_FLOOR = 28, PLOT_HEIGHT = 26 };
static const wf_time slot_length = WF_DAY / SLOTS;
static const wf_time sample_every = 30 * WF_SECOND;

/* The highest backlog of each quarter of an hour, since this program started. */
static struct {
    int64_t most[WF_SERVICE_COUNT][SLOTS];
    int64_t slot, count;
    wf_time next;
} history;

/* ---- now ---- */

static void take_beat(void *beats, const char *field, struct wf_bytes json)
{
    const char *name = g_str_has_prefix(field, "endorse-") ? field + strlen("endorse-") : field;
    wf_put(beats, name, json_loadb((const char *)json.data, json.length, 0, NULL));
}

/* NULL: the store does not answer. */
static json_t *read_rows(struct wf_worker *worker)
{
    struct wf_error error = {0};
    unsigned instances[WF_SERVICE_COUNT];
    json_auto_t *beats = json_object();
    if (wf_worker_is_busy(worker) ||
        wf_store_beats(wf_worker_store(worker), take_beat, beats, &error))
        return NULL;
    for (unsigned i = 0; i < WF_SERVICE_COUNT; i++)
        instances[i] = wf_config_instances(wf_worker_config(worker), (enum wf_service)i);
    return wf_snapshot_rows(beats, instances);
}

void ops_look(struct page *page, struct ops_snapshot *snapshot)
{
    const struct wf_config *config = wf_worker_config(page->web.worker);
    struct wf_clock *clock = wf_worker_clock(page->web.worker);
    json_auto_t *supervisor = wf_snapshot_supervisor(wf_config_text(config, "run_dir"));
    json_t *rows = read_rows(page->web.worker);
    snapshot->rows = page_keep(page, rows ? rows : json_array());
    snapshot->wall = clock->wall(clock);
    struct wf_snapshot seen = {.now = snapshot->wall,
                               .rows = snapshot->rows,
                               .supervisor = supervisor,
                               .is_store_silent = !rows,
                               .disk_free =
                                   wf_snapshot_disk_free(wf_config_text(config, "state_dir"))};
    wf_health_judge(&seen, &snapshot->health);
    /* These follow a change of address or an erasure at once, so they would tell staff who reads exams. */
    snapshot->health.findings[WF_CONDITION_DESK_ADDRESS_WAITS] = (struct wf_finding){0};
    snapshot->health.findings[WF_CONDITION_DESK_NO_REDACTOR] = (struct wf_finding){0};
}

bool ops_holds(const struct ops_snapshot *snapshot, enum wf_condition condition)
{
    return snapshot->health.findings[condition].holds;
}

const json_t *ops_live_row(const struct ops_snapshot *snapshot, enum wf_service service,
                           unsigned instance)
{
    g_autofree char *name = g_strdup_printf("%s.%u", wf_service_name(service), instance);
    size_t i = 0;
    const json_t *row = NULL;
    json_array_foreach(snapshot->rows, i, row)
    {
        if (strcmp(wf_text_in(row, "name"), name) == 0)
            return snapshot->wall - wf_number_in(row, "at") <= WF_HEALTH_STALE_MS ? row : NULL;
    }
    return NULL;
}

bool ops_is_running(struct page *page, const struct ops_snapshot *snapshot, enum wf_service service)
{
    for (unsigned i = 0; i < page_instances(page, service); i++) {
        if (!ops_live_row(snapshot, service, i))
            return false;
    }
    return true;
}

static bool is_of_exam(const char *program)
{
    return g_str_has_prefix(program, wf_service_name(WF_EXAM)) ||
           g_str_has_prefix(program, wf_service_name(WF_DESK));
}

struct ops_backlog ops_backlog(const json_t *rows, enum wf_service service)
{
    struct ops_backlog backlog = {0};
    const char *program = wf_service_name(service);
    size_t i = 0;
    const json_t *row = NULL;
    json_array_foreach(rows, i, row)
    {
        if (is_of_exam(program) || is_of_exam(wf_text_in(row, "name")))
            continue;
        const json_t *queue = json_object_get(json_object_get(row, "queues"), program);
        backlog.count += wf_number_in(queue, "ready") + wf_number_in(queue, "in_flight");
        backlog.oldest = MAX(backlog.oldest, wf_number_in(queue, "oldest_ms"));
    }
    return backlog;
}

/* ---- the last day ---- */

wf_time ops_sample(struct wf_worker *worker, wf_time monotonic)
{
    if (monotonic < history.next)
        return history.next;
    history.next = monotonic + sample_every;
    bool is_new_slot = !history.count || monotonic / slot_length != history.slot;
    history.slot = monotonic / slot_length;
    history.count += is_new_slot;
    json_auto_t *rows = read_rows(worker);
    for (unsigned service = 0; service < WF_SERVICE_COUNT; service++) {
        int64_t *most = &history.most[service][(history.count - 1) % SLOTS];
        int64_t waiting = ops_backlog(rows, (enum wf_service)service).count;
        *most = is_new_slot ? waiting : MAX(*most, waiting);
    }
    return history.next;
}

json_t *ops_plot(enum wf_service service)
{
    const int64_t *samples = history.most[service];
    int64_t most = 0;
    if (history.count < 2)
        return NULL;
    for (size_t i = 0; i < SLOTS; i++)
        most = MAX(most, samples[i]);
    g_autoptr(GString) points = g_string_new("");
    for (int age = 0; age < MIN(history.count, SLOTS); age++) {
        int height = (int)(samples[(history.count - 1 - age) % SLOTS] * PLOT_HEIGHT / MAX(most, 1));
        g_string_append_printf(points, "%d,%d ", PLOT_WIDTH - age * PLOT_WIDTH / (SLOTS - 1),
                               PLOT_FLOOR - height);
    }
    return json_pack("{s:s,s:I}", "points", points->str, "most", (json_int_t)most);
}
