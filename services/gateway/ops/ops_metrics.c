/* Writes the body of /metrics in the Prometheus text format.  ops_metrics() takes the health of the installation
 * (wf_health.h), whose rows are the workers' heartbeats, and the gateway's own counters.  Each helper appends one or
 * a few families of metrics, and every name gets the prefix "endorse_". */
#include "ops_metrics.h"

#include "wf_member.h"
#include "wf_metrics.h"

#include <stdio.h>

static void write_help(struct wf_buffer *text, const char *name, const char *type, const char *help)
{
    wf_buffer_format(text, "# HELP endorse_%s %s\n# TYPE endorse_%s %s\n", name, help, name, type);
}

static void write_worker_value(struct wf_buffer *text, const char *name, const json_t *row,
                               int64_t value)
{
    wf_buffer_format(text, "endorse_%s{worker=\"%s\"} %lld\n", name, wf_text_in(row, "name"),
                     (long long)value);
}

/* Milliseconds as seconds, exactly. */
static void write_timestamp(struct wf_buffer *text, const char *name, const char *label,
                            const char *value, wf_time ms)
{
    wf_buffer_format(text, "endorse_%s{%s=\"%s\"} %lld.%03lld\n", name, label, value,
                     (long long)(ms / 1000), (long long)(ms % 1000));
}

static void work(const struct wf_health *health, struct wf_buffer *text)
{
    static const struct {
        const char *name, *type, *help;
    } rows[] = {
        {"work_ready", "gauge", "Work that waits for its turn in a queue, or is being done."},
        {"work_retry", "gauge", "Work that waits for a retry."},
        {"work_given_up", "gauge", "Work that is owed, but no longer tried."},
        {"work_failing", "gauge", "1 while a destination of a queue keeps failing."},
        {"work_oldest_age_seconds", "gauge", "How long the oldest work of a queue has waited."},
        {"work_recently_done", "gauge", "Work that a queue has done in the last 24 hours."},
        {"work_done_total", "counter", "Work that a queue has done, also before a restart."}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        write_help(text, rows[i].name, rows[i].type, rows[i].help);
        FOR_EACH_QUEUE (queue) {
            const struct wf_queue_row *its = wf_queue_row(queue);
            const struct wf_queue_health *sum = &health->queues[queue];
            const int64_t values[] = {
                sum->ready, sum->retry, sum->given_up, sum->is_failing, sum->oldest / WF_SECOND,
                sum->done,  sum->total};
            if (!its->is_blind && health->programs[its->first].own.reported)
                wf_buffer_format(text, "endorse_%s{queue=\"%s\"} %lld\n", rows[i].name, its->word,
                                 (long long)values[i]);
        }
    }
}

static void unreleased_papers(const struct wf_health *health, struct wf_buffer *text)
{
    auto count = health->queues[WF_QUEUE_EXAMS].unreleased;
    const struct {
        const char *name, *help;
        bool is_known;
        int64_t value;
    } rows[] = {{"exam_unreleased_few", "1 if the daily count found under three unreleased papers.",
                 count.is_counted, count.papers == 0},
                {"exam_unreleased_papers",
                 "Unreleased papers, counted once a day, if three or more.", count.papers > 0,
                 count.papers},
                {"exam_unreleased_oldest_age_seconds",
                 "The whole calendar weeks that the oldest of them has waited.", count.papers > 0,
                 count.weeks * 7 * WF_DAY / WF_SECOND}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        write_help(text, rows[i].name, "gauge", rows[i].help);
        if (rows[i].is_known)
            wf_buffer_format(text, "endorse_%s %lld\n", rows[i].name, (long long)rows[i].value);
    }
}

static void queue_messages(const struct wf_health *health, struct wf_buffer *text)
{
    static const char *const states[] = {"ready", "inflight", "parked", "dead"};
    write_help(text, "queue_messages", "gauge", "Messages of a program, by what they wait for.");
    for (enum wf_service service = WF_INTAKE; service < WF_ANY; service++) {
        const struct wf_sums *own = &health->programs[service].own;
        const int64_t counts[] = {own->ready, own->in_flight, own->parked, own->dead};
        for (unsigned k = 0; own->reported && k < sizeof counts / sizeof counts[0]; k++)
            wf_buffer_format(text, "endorse_queue_messages{program=\"%s\",state=\"%s\"} %lld\n",
                             wf_service_name(service), states[k], (long long)counts[k]);
    }
}

static void queue_times(const struct wf_health *health, struct wf_buffer *text)
{
    static const char oldest[] = "queue_oldest_timestamp_seconds",
                      due[] = "timer_next_due_timestamp_seconds";
    write_help(text, oldest, "gauge",
               "Since when the oldest waiting message waits; now, if none does.");
    for (enum wf_service service = WF_INTAKE; service < WF_ANY; service++) {
        const struct wf_sums *own = &health->programs[service].own;
        if (own->reported)
            write_timestamp(text, oldest, "program", wf_service_name(service),
                            health->now - own->oldest);
    }
    write_help(text, "timers", "gauge", "Deadlines that a program waits for.");
    for (enum wf_service service = WF_INTAKE; service < WF_ANY; service++) {
        const struct wf_sums *own = &health->programs[service].own;
        if (own->reported && own->timers >= 0)
            wf_buffer_format(text, "endorse_timers{program=\"%s\"} %lld\n",
                             wf_service_name(service), (long long)own->timers);
    }
    write_help(text, due, "gauge",
               "When the next deadline of a program comes, if the clock is not advanced.");
    for (enum wf_service service = WF_INTAKE; service < WF_ANY; service++) {
        const struct wf_sums *own = &health->programs[service].own;
        if (own->next_due != WF_NEVER)
            write_timestamp(text, due, "program", wf_service_name(service), own->next_due);
    }
}

static void worker_instants(const struct wf_health *health, const char *member, const char *name,
                            const char *help, struct wf_buffer *text)
{
    write_help(text, name, "gauge", help);
    FOR_EACH_IN (row, health->rows) {
        if (wf_health_has_reported(row))
            write_timestamp(text, name, "worker", wf_text_in(row, "name"),
                            wf_number_in(row, member));
    }
}

static void workers(const struct wf_health *health, struct wf_buffer *text)
{
    write_help(text, "worker_up", "gauge", "1 if a worker was heard within the last 15 seconds.");
    FOR_EACH_IN (row, health->rows) {
        if (wf_health_has_reported(row))
            write_worker_value(text, "worker_up", row, wf_health_is_live(health, row));
    }
    worker_instants(health, "progress_ms", "worker_last_progress_timestamp_seconds",
                    "When a worker last committed something, or found that nothing waits.", text);
    worker_instants(health, "started", "worker_start_timestamp_seconds",
                    "When a worker was started.", text);
}

/* Inactive conditions are exported too, so that an alert can clear. */
static void conditions(const struct wf_health *health, struct wf_buffer *text)
{
    write_help(text, "condition", "gauge",
               "1 while a condition holds that a person should know of.");
    for (unsigned i = 0; i < WF_CONDITION_COUNT; i++) {
        const struct wf_condition_row *row = wf_condition_row((enum wf_condition)i);
        wf_buffer_format(text, "endorse_condition{id=\"%s\",kind=\"%s\"} %d\n", row->id,
                         row->is_trouble ? "trouble" : "watch", health->findings[i].applies);
    }
}

static void audit(const struct wf_health *health, struct wf_buffer *text)
{
    write_help(text, "audit_alarms", "gauge",
               "Alarms about journals or their copy that nobody has acknowledged.");
    FOR_EACH_IN (row, health->rows) {
        const json_t *copy = json_object_get(row, "audit");
        if (json_is_object(copy))
            write_worker_value(text, "audit_alarms", row, wf_number_in(copy, "alarms"));
    }
}

/* Whole percents: exact bytes would show when a reader hands in scores. */
static void store(const struct wf_health *health, struct wf_buffer *text)
{
    FOR_EACH_IN (row, health->rows) {
        const json_t *memory = json_object_get(row, "store");
        double max = json_number_value(json_object_get(memory, "most"));
        if (max <= 0)
            continue;
        write_help(text, "store_used_ratio", "gauge",
                   "How much of its memory Redis uses, from 0 to 1.");
        wf_buffer_format(text, "endorse_store_used_ratio %.2f\n",
                         json_number_value(json_object_get(memory, "used")) / max);
        return;
    }
}

/* The counters that every worker reports, by the runtime's own table. */
static void worker_counters(const struct wf_health *health, struct wf_buffer *text)
{
    for (unsigned i = 0; i < WF_METRIC_COUNT; i++) {
        const char *name = wf_metric_name((enum wf_metric)i);
        bool has_help = false;
        FOR_EACH_IN (row, health->rows) {
            const json_t *value = json_object_get(json_object_get(row, "metrics"), name);
            if (!json_is_integer(value) || json_integer_value(value) < 0)
                continue;
            if (!has_help)
                write_help(text, name, "counter", wf_metric_help((enum wf_metric)i));
            has_help = true;
            write_worker_value(text, name, row, json_integer_value(value));
        }
    }
}

static void own_counters(const struct ops_own *own, struct wf_buffer *text)
{
    static const struct {
        const char *name, *help;
    } rows[GATEWAY_COUNTER_COUNT] = {
#define X(symbol, its_name, its_help) [symbol] = {its_name, its_help},
        GATEWAY_COUNTERS(X)
#undef X
    };
    for (unsigned i = 0; i < GATEWAY_COUNTER_COUNT; i++) {
        char name[64];
        (void)snprintf(name, sizeof name, "gateway_%s", rows[i].name);
        write_help(text, name, "counter", rows[i].help);
        wf_buffer_format(text, "endorse_%s %llu\n", name, (unsigned long long)own->counters[i]);
    }
    write_help(text, "http_responses_total", "counter", "HTTP answers by class of status.");
    for (unsigned i = 2; i < 6; i++)
        wf_buffer_format(text, "endorse_http_responses_total{class=\"%uxx\"} %llu\n", i,
                         (unsigned long long)own->http.answered[i]);
    write_help(text, "http_refused_total", "counter", "HTTP requests refused as malformed.");
    wf_buffer_format(text, "endorse_http_refused_total %llu\n",
                     (unsigned long long)own->http.refused);
    write_help(text, "http_connections", "gauge", "HTTP requests now in service.");
    wf_buffer_format(text, "endorse_http_connections %llu\n",
                     (unsigned long long)own->http.connections);
    write_help(text, "registry_entries", "gauge", "Endorsements that the public registries show.");
    wf_buffer_format(text, "endorse_registry_entries %llu\n",
                     (unsigned long long)own->registry_entries);
}

void ops_metrics(const struct wf_health *health, const struct ops_own *own, const char *version,
                 struct wf_buffer *text)
{
    write_help(text, "build_info", "gauge", "The version of this program; the value is always 1.");
    wf_buffer_format(text, "endorse_build_info{version=\"%s\"} 1\n", version);
    conditions(health, text);
    work(health, text);
    unreleased_papers(health, text);
    queue_messages(health, text);
    queue_times(health, text);
    workers(health, text);
    audit(health, text);
    store(health, text);
    worker_counters(health, text);
    own_counters(own, text);
}
