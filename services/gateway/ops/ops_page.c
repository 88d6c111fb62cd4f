/* The page /ops: a model from the view, and the small plots.  GATEWAY 5. */

#include "gateway_labels.h"
#include "gateway_page.h"
#include "ops_view.h"
#include "wf_say.h"

#include <stdio.h>
#include <string.h>

#include "gateway_texts.def"

static const struct ops_history *history_of(const struct ops_view *view, const char *program)
{
    for (unsigned i = 0; i < OPS_PROGRAMS_MAX; i++) {
        if (strcmp(view->history[i].program, program) == 0)
            return &view->history[i];
    }
    return NULL;
}

static int64_t sample_at(const struct ops_history *history, unsigned i)
{
    return history->samples[(history->next + OPS_SAMPLES - history->count + i) % OPS_SAMPLES];
}

void ops_plot(const struct ops_view *view, const char *program, struct wf_buffer *svg)
{
    const struct ops_history *history = history_of(view, program);
    int64_t most = 0;
    if (!history || history->count < 2)
        return;
    for (unsigned i = 0; i < history->count; i++) {
        if (sample_at(history, i) > most)
            most = sample_at(history, i);
    }
    wf_buffer_format(svg,
                     "<svg viewBox=\"0 0 120 24\" preserveAspectRatio=\"none\" role=\"img\" "
                     "aria-label=\"Waiting messages, at most %lld\"><path d=\"M0 22H120\" "
                     "stroke=\"currentColor\" opacity=\".25\"/><polyline fill=\"none\" "
                     "stroke=\"currentColor\" stroke-width=\"1.5\" "
                     "vector-effect=\"non-scaling-stroke\" points=\"",
                     (long long)most);
    most += most == 0;
    for (unsigned i = 0; i < history->count; i++)
        wf_buffer_format(svg, "%u,%.1f ", OPS_SAMPLES - history->count + i,
                         22.0 - 20.0 * (double)sample_at(history, i) / (double)most);
    wf_buffer_text(svg, "\"/></svg>");
}

static void age_field(json_t *object, const char *name, wf_time age, bool there)
{
    char text[GATEWAY_AGE_TEXT] = "\xe2\x80\x93";
    if (there)
        gateway_age_text(age, text);
    wf_put_text(object, name, text);
}

static void due_field(json_t *object, wf_time due, wf_time now)
{
    char age[GATEWAY_AGE_TEXT];
    if (due == WF_NEVER) {
        age_field(object, "next_due", 0, false);
        return;
    }
    gateway_age_text(due > now ? due - now : now - due, age);
    wf_put_said(object, "next_due", due > now ? TEXT_DUE_IN : TEXT_OVERDUE, {"age", age});
}

static void timers_field(json_t *object, int64_t timers)
{
    char text[24] = "\xe2\x80\x93";
    if (timers >= 0)
        (void)snprintf(text, sizeof text, "%lld", (long long)timers);
    wf_put_text(object, "timers", text);
}

static json_t *queue_model(const struct ops_view *view, const struct ops_queue *queue, wf_time now)
{
    char link[64];
    struct wf_buffer plot = {0};
    json_t *object = json_object();
    wf_put_text(object, "program", queue->program);
    wf_put_number(object, "ready", queue->ready);
    wf_put_number(object, "in_flight", queue->in_flight);
    age_field(object, "oldest", queue->oldest_age, queue->oldest_age > 0);
    wf_put_number(object, "parked", queue->parked);
    wf_put_number(object, "dead", queue->dead);
    wf_put_flag(object, "parked_alarm", queue->parked > 0);
    wf_put_flag(object, "dead_alarm", queue->dead > 0);
    (void)snprintf(link, sizeof link, "/ops/dead/%s", queue->program);
    wf_put_optional(object, "dead_link", queue->dead > 0 ? link : NULL);
    timers_field(object, queue->timers);
    due_field(object, queue->next_due, now);
    ops_plot(view, queue->program, &plot);
    wf_buffer_append(&plot, "", 1);
    wf_put_text(object, "plot", (char *)plot.data);
    wf_buffer_fini(&plot);
    return object;
}

static json_t *worker_model(const struct ops_row *row, wf_time now)
{
    bool stale = ops_row_is_stale(row, now);
    json_t *object = json_object();
    wf_put_text(object, "worker", row->worker);
    wf_put_text(object, "state", stale ? TEXT_SILENT : row->state);
    wf_put_text(object, "state_kind", stale ? "bad" : "good");
    age_field(object, "progress", now - row->progress, row->progress > 0);
    age_field(object, "heard", now - row->at, row->at > 0);
    age_field(object, "since", now - row->started, row->started > 0);
    wf_put_text(object, "version", row->version);
    wf_put_number(object, "pid", row->pid);
    return object;
}

/* The first `length` characters of "03:36:59".  Operations span associations, so their times are UTC. */
static const char *time_of_day(wf_time time, size_t length, char text[static WF_TIME_TEXT])
{
    char *clock = text + strlen("2026-12-21T");
    wf_time_format(time, text);
    clock[length] = '\0';
    return clock;
}

/* "courier.0, since December 21, 2026, 03:36 UTC (4 min)" */
static void facts_field(json_t *object, const char *detail, wf_time since, wf_time now)
{
    char at[WF_TIME_TEXT], age[GATEWAY_AGE_TEXT];
    if (!since) {
        wf_put_optional(object, "facts", detail);
        return;
    }
    gateway_age_text(now > since ? now - since : 0, age);
    wf_put_said(object, "facts", *detail ? TEXT_DETAIL_SINCE : TEXT_SINCE, {"detail", detail},
                {"date", wf_day("en-US", wf_time_to_utc_date(since))},
                {"time", time_of_day(since, strlen("03:36"), at)}, {"age", age});
}

static json_t *conditions_model(const struct wf_health *health, wf_time now)
{
    size_t i = 0;
    const json_t *told = NULL;
    json_t *findings = wf_health_list(health);
    json_t *conditions = json_array();
    json_array_foreach(findings, i, told)
    {
        json_t *object = json_object();
        const char *kind = json_string_value(json_object_get(told, "kind"));
        wf_put_text(object, "kind", kind);
        wf_put_text(object, "kind_word", strcmp(kind, "trouble") == 0 ? TEXT_TROUBLE : TEXT_NOTICE);
        wf_put_text(object, "sentence", json_string_value(json_object_get(told, "sentence")));
        wf_put(object, "remedy",
               gateway_paragraph(json_string_value(json_object_get(told, "remedy"))));
        facts_field(object, json_string_value(json_object_get(told, "detail")),
                    wf_number_in(told, "since"), now);
        (void)json_array_append_new(conditions, object);
    }
    json_decref(findings);
    return conditions;
}

json_t *ops_page_model(const struct ops_view *view, const struct ops_facts *facts)
{
    char now[WF_TIME_TEXT];
    json_t *model = json_object();
    json_t *queues = json_array(), *workers = json_array();
    const struct wf_health *health = facts->health;
    wf_put_said(model, "now", TEXT_MOMENT,
                {"date", wf_day("en-US", wf_time_to_utc_date(facts->now))},
                {"time", time_of_day(facts->now, strlen("03:36:59"), now)});
    wf_put_text(model, "tier", facts->tier);
    wf_put_text(model, "tier_kind", facts->tier_known ? "" : "unsure");
    for (unsigned i = 0; i < view->queue_count; i++)
        (void)json_array_append_new(queues, queue_model(view, &view->queues[i], facts->now));
    for (unsigned i = 0; i < view->row_count; i++)
        (void)json_array_append_new(workers, worker_model(&view->rows[i], facts->now));
    wf_put_flag(model, "well", !health->troubles && !health->watches && !*health->starting);
    wf_put_optional(model, "starting", *health->starting ? health->starting : NULL);
    wf_put_flag(model, "queues_any", view->queue_count > 0);
    wf_put_flag(model, "workers_any", view->row_count > 0);
    wf_put(model, "conditions", conditions_model(health, facts->now));
    wf_put(model, "queues", queues);
    wf_put(model, "workers", workers);
    return model;
}
