/* Writes this instance's heartbeat row: one JSON object with its queues, conditions, rules, and counters, from which
 * the installation's health is judged.  The row is stored every few seconds, and less often while the program is idle.
 * At the start, wf_beat_recall reads the previous process's last row, to carry on its totals and the ages of its
 * conditions, and to learn whether it crashed.  See proto/SPEC.md, "Heartbeat rows".
 *
 * A program that stops cleanly says `draining` in its last row, and any other last row counts as a crash. */
#include "wf_upkeep.h"

#include "wf_member.h"

#include <inttypes.h>
#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const wf_time busy_every = 2 * WF_SECOND;
static const wf_time idle_every = 10 * WF_SECOND;
static const wf_time durable_every = 5 * WF_MINUTE;

/* Appends a member to the row, and releases `value`. */
static void write_member(struct wf_buffer *json, const char *name, json_t *value)
{
    char *text = json_dumps(value, JSON_COMPACT);
    wf_buffer_format(json, ",\"%s\":%s", name, text ? text : "{}");
    free(text);
    json_decref(value);
}

/* Which rules are in force, since when, and why newer ones are not. */
static void write_rules(const struct wf_worker *worker, struct wf_buffer *json)
{
    const struct wf_rules *rules = worker->domain->rules;
    if ((!rules && !worker->rules_error[0]) || !worker->service)
        return;
    json_t *object =
        json_pack("{s:s,s:I,s:s,s:I}", "digest", rules ? rules->digest(worker->rules) : "", "since",
                  (json_int_t)worker->rules_since, "error", worker->rules_error, "refused",
                  (json_int_t)(worker->rules_error[0] ? worker->refused_at : 0));
    write_member(json, "rules", object);
}

static void write_halt(const struct wf_worker *worker, struct wf_buffer *json)
{
    const Endorse__V1__Flow *halt = worker->halt;
    if (!halt)
        return;
    json_t *object = json_pack(
        "{s:s,s:s,s:s,s:I}", "mode", wf_worker_is_paused(worker) ? "paused" : "draining", "reason",
        halt->reason, "actor", halt->actor, "since", (json_int_t)halt->since_ms);
    write_member(json, "halt", object);
}

static void write_conditions(const struct wf_worker *worker, struct wf_buffer *json)
{
    json_t *list = json_array();
    for (unsigned i = 0; i < WF_CONDITION_COUNT; i++) {
        if (worker->conditions[i].since)
            wf_append(list, json_pack("{s:s,s:I,s:s,s:I}", "id", wf_condition_row(i)->id, "since",
                                      (json_int_t)worker->conditions[i].since, "detail",
                                      worker->conditions[i].detail, "count",
                                      (json_int_t)worker->conditions[i].count));
    }
    write_member(json, "conditions", list);
}

/* Writes the start times of conditions that were recalled from the previous process and are not
 * judged yet, so that they survive another restart. */
static void write_earlier(const struct wf_worker *worker, struct wf_buffer *json)
{
    unsigned count = 0;
    for (unsigned i = 0; i < WF_CONDITION_COUNT; i++) {
        if (worker->conditions[i].earlier)
            wf_buffer_format(json, "%s{\"id\":\"%s\",\"since\":%" PRId64 "}",
                             count++ ? "," : ",\"earlier\":[", wf_condition_row(i)->id,
                             worker->conditions[i].earlier);
    }
    if (count)
        wf_buffer_text(json, "]");
}

/* The number of deadlines and the next one.  A discreet program leaves them out, because they reveal its
 * progress. */
static void write_deadlines(const struct wf_worker *worker, struct wf_buffer *json)
{
    wf_time next_due = wf_timers_next(&worker->timers);
    if (!worker->domain->is_discreet)
        wf_buffer_format(json, ",\"timers\":%zu,\"next_due_ms\":%" PRId64, worker->timers.count,
                         next_due == WF_NEVER ? 0 : next_due);
}

static void add_owed_if_failing(void *entry_at, void *owed)
{
    const struct wf_tally_entry *entry = entry_at;
    const struct wf_pending *its = &entry->pending;
    if (its->is_failing)
        wf_put_number(owed, entry->id, its->ready + its->retry + its->given_up);
}

static void put_trouble(const struct wf_tally *tally, enum wf_queue queue, json_t *share)
{
    json_auto_t *owed = json_object();
    if (queue == WF_QUEUE_WEBHOOKS)
        g_sequence_foreach(tally->entries, add_owed_if_failing, owed);
    if (json_object_size(owed))
        wf_put(share, "failing_portals", json_incref(owed));
    if (tally->given_up)
        wf_put_number(share, "given_up", tally->given_up);
    if (tally->server_failed)
        wf_put_flag(share, "server_failed", true);
}

/* This instance's share of each queue: what its outbox holds for that queue, and its own work. */
static void write_work(const struct wf_worker *worker, const struct wf_outbox_totals *outbox,
                       struct wf_buffer *json)
{
    json_t *work = json_object();
    FOR_EACH_QUEUE (queue) {
        const struct wf_tally *tally = &worker->tallies[queue];
        int64_t ready = tally->ready + outbox->queues[queue].count;
        if (!ready && !tally->retry && !tally->given_up && !tally->server_failed && !tally->total)
            continue;
        json_t *share = json_object(), *hours = json_array();
        wf_put_number(share, "ready", ready);
        wf_put_number(share, "retry", tally->retry);
        put_trouble(tally, queue, share);
        wf_put_number(
            share, "oldest_ms",
            MAX(outbox->queues[queue].oldest_ms, worker->business - wf_tally_since(tally)));
        wf_put_number(share, "total", tally->total);
        wf_put_number(share, "hour", tally->hour);
        for (size_t i = 0; tally->total && i < WF_DONE_HOURS; i++)
            wf_append(hours, json_integer(tally->hours[i]));
        wf_put(share, "hours", hours);
        wf_put(work, wf_queue_row(queue)->word, share);
    }
    write_member(json, "work", work);
}

/* The webhooks that fail or were given up.  Times are lengths, counted from this row. */
static void write_webhooks(const struct wf_worker *worker, struct wf_buffer *json)
{
    json_t *failing = json_array(), *webhooks = json_object();
    GSequenceIter *at = g_sequence_get_begin_iter(worker->tallies[WF_QUEUE_WEBHOOKS].entries);
    for (; !g_sequence_iter_is_end(at); at = g_sequence_iter_next(at)) {
        const struct wf_tally_entry *entry = g_sequence_get(at);
        const struct wf_pending *its = &entry->pending;
        if (!its->is_failing)
            continue;
        if (!its->given_up)
            wf_append(failing, json_string(entry->id));
        json_t *webhook = json_object();
        wf_put_number(webhook, "given_up", its->given_up);
        wf_put_text(webhook, "answer", its->answer);
        wf_put_number(webhook, "oldest_ms", worker->business - entry->owed_since);
        wf_put_number(webhook, "next_try_ms", MAX(its->next_try - worker->business, 0));
        if (its->gives_up)
            wf_put_number(webhook, "gives_up_ms",
                          MAX(its->gives_up, its->next_try) - worker->business);
        wf_put(webhooks, entry->id, webhook);
    }
    write_member(json, "failing", failing);
    write_member(json, "webhooks", webhooks);
}

static void write_losses(const struct wf_worker *worker, struct wf_buffer *json)
{
    if (!worker->losses[0].times)
        return;
    json_t *losses = json_array();
    for (size_t i = 0; i < WF_LOSSES_MAX && worker->losses[i].times; i++) {
        const struct wf_loss *loss = &worker->losses[i];
        wf_append(losses, json_pack("{s:s,s:s,s:I,s:I,s:I}", "kind", loss->kind, "who", loss->who,
                                    "from", (json_int_t)loss->from, "until",
                                    (json_int_t)loss->until, "times", (json_int_t)loss->times));
    }
    write_member(json, "losses", losses);
}

static void write_outages(const struct wf_worker *worker, struct wf_buffer *json)
{
    json_auto_t *outages = wf_outages_own(worker);
    if (json_array_size(outages))
        write_member(json, "outages", json_incref(outages));
}

/* What operations' history needs besides the conditions. */
static void write_incidents(const struct wf_worker *worker, struct wf_buffer *json)
{
    json_t *stops = json_array();
    for (size_t i = 0; i < WF_STOPS_MAX && worker->stops[i].until; i++) {
        const struct wf_stop *stop = &worker->stops[i];
        wf_append(stops, json_pack("{s:I,s:I,s:I}", "from", (json_int_t)stop->from, "until",
                                   (json_int_t)stop->until, "crashes", (json_int_t)stop->crashes));
    }
    write_member(json, "stops", stops);
    write_losses(worker, json);
    write_webhooks(worker, json);
    if (worker->has_open_dead && worker->dead_count)
        wf_buffer_text(json, ",\"open_dead\":true");
}

void wf_beat_write(const struct wf_worker *worker, struct wf_buffer *json)
{
    struct wf_outbox_totals totals;
    struct wf_buffer queues = {0};
    wf_outbox_write(&worker->outbox, worker->monotonic, &queues, &totals);
    wf_buffer_format(json,
                     "{\"pid\":%ld,\"started\":%" PRId64 ",\"at\":%" PRId64
                     ",\"business_ms\":%" PRId64 ",\"clock_offset_ms\":%" PRId64
                     ",\"state\":\"%s\",\"healthy\":%s",
                     (long)getpid(), worker->started_wall, worker->clock->wall(worker->clock),
                     worker->business, worker->offset, worker->is_draining ? "draining" : "running",
                     worker->is_store_lost ? "false" : "true");
    wf_buffer_format(json,
                     ",\"ready\":%" PRIu64 ",\"in_flight\":%" PRIu64 ",\"oldest_ms\":%" PRId64
                     ",\"acts\":%zu,\"parked\":%" PRIu64 ",\"dead\":%" PRIu64
                     ",\"stuck_ms\":%" PRId64,
                     totals.ready, totals.in_flight, totals.oldest_ms, worker->act_count,
                     worker->parked_count, worker->dead_count, worker->stuck_since);
    write_deadlines(worker, json);
    wf_buffer_format(json, ",\"progress_ms\":%" PRId64 ",\"version\":\"%s\",\"queues\":",
                     worker->clock->wall(worker->clock) - (worker->monotonic - worker->progress_at),
                     WF_VERSION);
    wf_buffer_append(json, queues.data, queues.length);
    if (worker->is_sandbox)
        wf_buffer_text(json, ",\"sandbox\":true");
    write_work(worker, &totals, json);
    write_incidents(worker, json);
    write_outages(worker, json);
    write_rules(worker, json);
    write_halt(worker, json);
    write_conditions(worker, json);
    write_earlier(worker, json);
    if (worker->domain->report && worker->service)
        worker->domain->report(worker->service, json);
    wf_buffer_text(json, ",\"metrics\":");
    wf_metrics_write(&worker->metrics, worker->domain->is_discreet, json);
    wf_buffer_text(json, "}");
    wf_buffer_fini(&queues);
}

static const char *own_field(struct wf_worker *worker)
{
    return wf_pool_format(&worker->pool, "%s.%u", worker->domain->program, worker->instance);
}

/* Restores the start times of the previous process's conditions.  One that is not raised again yet keeps its time in
 * `earlier`, for wf_worker_condition. */
static void recall_ages(struct wf_worker *worker, const json_t *list)
{
    for (size_t i = 0; i < json_array_size(list); i++) {
        enum wf_condition condition;
        wf_time since = wf_number_in(json_array_get(list, i), "since");
        if (since <= 0 || since > worker->clock->wall(worker->clock) ||
            !wf_condition_find(wf_text_in(json_array_get(list, i), "id"), &condition))
            continue;
        if (worker->conditions[condition].since)
            worker->conditions[condition].since = since;
        else
            worker->conditions[condition].earlier = since;
    }
}

static void recall_done(struct wf_worker *worker, const json_t *work)
{
    FOR_EACH_QUEUE (queue) {
        const json_t *share = json_object_get(work, wf_queue_row(queue)->word);
        struct wf_tally *tally = &worker->tallies[queue];
        tally->server_failed = wf_flag_in(share, "server_failed");
        tally->total = wf_number_in(share, "total");
        tally->hour = wf_number_in(share, "hour");
        for (size_t i = 0; i < WF_DONE_HOURS; i++)
            tally->hours[i] =
                json_integer_value(json_array_get(json_object_get(share, "hours"), i));
    }
}

/* Records the time since the previous process's last row as the newest stop, ahead of that row's own stops.  It was
 * a crash unless the row says "draining", or is from a release without "stops".  Crashes that are less than a day
 * apart add up. */
static void recall_stops(struct wf_worker *worker, const json_t *row)
{
    const json_t *stops = json_object_get(row, "stops");
    struct wf_stop *newest = &worker->stops[0], *before = &worker->stops[1];
    if (!wf_number_in(row, "at"))
        return;
    for (size_t i = 1; i < WF_STOPS_MAX; i++) {
        const json_t *stop = json_array_get(stops, i - 1);
        worker->stops[i] = (struct wf_stop){wf_number_in(stop, "from"), wf_number_in(stop, "until"),
                                            wf_number_in(stop, "crashes")};
    }
    newest->until = worker->clock->wall(worker->clock);
    newest->from = MIN(wf_number_in(row, "at"), newest->until);
    if (stops && strcmp(wf_text_in(row, "state"), "draining") != 0)
        newest->crashes = 1 + (newest->until - before->until < WF_DAY ? before->crashes : 0);
}

static void recall_losses(struct wf_worker *worker, const json_t *losses)
{
    for (size_t i = 0; i < MIN(json_array_size(losses), WF_LOSSES_MAX); i++) {
        const json_t *stored = json_array_get(losses, i);
        struct wf_loss *loss = &worker->losses[i];
        *loss = (struct wf_loss){.from = wf_number_in(stored, "from"),
                                 .until = wf_number_in(stored, "until"),
                                 .times = wf_number_in(stored, "times")};
        (void)g_strlcpy(loss->kind, wf_text_in(stored, "kind"), sizeof loss->kind);
        (void)g_strlcpy(loss->who, wf_text_in(stored, "who"), sizeof loss->who);
    }
}

static void recall_row(void *context, const char *field, struct wf_bytes json)
{
    struct wf_worker *worker = context;
    if (strcmp(field, own_field(worker)) != 0)
        return;
    json_auto_t *row = json_loadb((const char *)json.data, json.length, 0, NULL);
    worker->has_open_dead = wf_flag_in(row, "open_dead");
    recall_done(worker, json_object_get(row, "work"));
    recall_losses(worker, json_object_get(row, "losses"));
    wf_outages_recall(worker, row);
    /* The rest of a row from before a restore is ignored, since its conditions may have ended after the
     * backup. */
    if (worker->config && wf_number_in(row, "at") < wf_config_number(worker->config, "restored_ms"))
        return;
    recall_stops(worker, row);
    recall_ages(worker, json_object_get(row, "conditions"));
    recall_ages(worker, json_object_get(row, "earlier"));
}

int wf_beat_recall(struct wf_worker *worker, struct wf_error *error)
{
    if (worker->recalled_at)
        return 0;
    if (wf_store_beats(worker->store, recall_row, worker, error))
        return -1;
    worker->recalled_at = worker->clock->wall(worker->clock);
    return 0;
}

static uint64_t activity(const struct wf_worker *worker)
{
    return worker->metrics.counts[WF_METRIC_FRAMES_IN] + worker->metrics.counts[WF_METRIC_COMMITS] +
           worker->metrics.counts[WF_METRIC_ACTS];
}

/* Stores the heartbeat row. A row without news stays in memory, except once in each
 * `durable_every`. All programs make that disk write at the same times of day, because each write
 * makes audit read every journal. */
static int store_row(struct wf_worker *worker, bool has_news, struct wf_error *error)
{
    wf_time wall = worker->clock->wall(worker->clock);
    struct wf_bytes row = wf_buffer_bytes(&worker->kept);
    if (!has_news && wall / durable_every == worker->durable_beat / durable_every)
        return wf_store_beat_in_memory(worker->store, own_field(worker), row, error);
    worker->durable_beat = wall;
    return wf_store_beat(worker->store, own_field(worker), row, error);
}

int wf_beat_turn(struct wf_worker *worker, struct wf_error *error)
{
    uint64_t activity_count = activity(worker);
    if (wf_outages_must_report(worker))
        wf_worker_report(worker);
    if (worker->monotonic < worker->next_beat)
        return 0;
    worker->next_beat = worker->monotonic + busy_every;
    bool has_news = activity_count != worker->beat_mark || worker->is_draining;
    if (!has_news && worker->monotonic < worker->latest_beat + idle_every)
        return 0;
    wf_buffer_clear(&worker->kept);
    /* A row that gets written proves that the store works. */
    worker->progress_at = worker->monotonic;
    wf_beat_write(worker, &worker->kept);
    if (store_row(worker, has_news, error))
        return -1;
    wf_outages_reported(worker);
    worker->beat_mark = activity_count;
    worker->latest_beat = worker->monotonic;
    return 0;
}
