/* The one table of queues. */
#include "wf_health.h"

#include "wf_json_array.h"
#include "wf_member.h"

#include <glib.h>

#include "health_texts.def"

static const json_t *share_of(const json_t *row, enum wf_queue queue)
{
    return json_object_get(json_object_get(row, "work"), wf_queue_row(queue)->word);
}

static const json_t *condition_in(const json_t *row, enum wf_condition condition)
{
    return wf_array_find(json_object_get(row, "conditions"), "id", wf_condition_row(condition)->id);
}

/* The courier counts the emails that it no longer tries for two conditions, and neither includes the exam's. */
static int64_t given_up_in(const json_t *row, enum wf_queue queue)
{
    if (queue != WF_QUEUE_EMAIL)
        return wf_number_in(share_of(row, queue), "given_up");
    return wf_number_in(condition_in(row, WF_CONDITION_MAILS_FAILED), "count") +
           wf_number_in(condition_in(row, WF_CONDITION_MAILS_MISADDRESSED), "count");
}

/* Of a webhook that an earlier release gave up, only intake knows until the portal's next outcome.  What a paused intake
 * knows may be outdated. */
static bool knows_dead_webhook(const json_t *row)
{
    return condition_in(row, WF_CONDITION_WEBHOOK_DEAD) && !json_object_get(row, "halt");
}

static void add_share(const json_t *row, enum wf_queue queue, wf_time now,
                      struct wf_queue_health *sum)
{
    const json_t *share = share_of(row, queue);
    wf_time written = wf_number_in(row, "at");
    int64_t given_up = given_up_in(row, queue);
    int64_t ready = wf_number_in(share, "ready"), retry = wf_number_in(share, "retry");
    int64_t hour = wf_number_in(share, "hour");
    sum->ready += ready;
    sum->retry += retry;
    sum->given_up += given_up;
    sum->is_failing |= json_object_size(json_object_get(share, "failing_portals")) ||
                       (wf_flag_in(share, "server_failed") && (ready || retry || given_up)) ||
                       (queue == WF_QUEUE_WEBHOOKS && knows_dead_webhook(row));
    sum->total += wf_number_in(share, "total");
    if (ready || retry)
        sum->oldest = MAX(sum->oldest, wf_number_in(share, "oldest_ms") + now - written);
    sum->oldest_owed = MAX(sum->oldest_owed, sum->oldest);
    const char *portal = NULL;
    const json_t *webhook = NULL;
    json_object_foreach(json_object_get(row, "webhooks"), portal, webhook)
    {
        if (queue == WF_QUEUE_WEBHOOKS)
            sum->oldest_owed =
                MAX(sum->oldest_owed, wf_number_in(webhook, "oldest_ms") + now - written);
    }
    FOR_EACH_IN (count, json_object_get(share, "hours")) {
        if (hour-- > now / WF_HOUR - WF_DONE_HOURS)
            sum->done += json_integer_value(count);
    }
}

static void take_unreleased(const json_t *rows, struct wf_queue_health *sum)
{
    const json_t *count = json_object_get(wf_array_find(rows, "name", "exam.0"), "unreleased");
    sum->unreleased.is_counted = count != NULL;
    sum->unreleased.papers = wf_number_in(count, "papers");
    sum->unreleased.weeks = wf_number_in(count, "weeks");
}

void wf_health_sum_queues(struct wf_health *health)
{
    FOR_EACH_QUEUE (queue) {
        const struct wf_queue_row *its = wf_queue_row(queue);
        struct wf_queue_health *sum = &health->queues[queue];
        const json_t *halt = health->programs[its->first].halt;
        sum->halt = halt ? halt : health->programs[its->last].halt;
        sum->is_running =
            wf_health_is_running(health, its->first) && wf_health_is_running(health, its->last);
        FOR_EACH_IN (row, health->rows)
            add_share(row, queue, health->now, sum);
        if (its->is_blind)
            take_unreleased(health->rows, sum);
    }
}

static json_t *failing_portals(const struct wf_health *health, enum wf_queue queue)
{
    json_t *list = json_array(), *owed = NULL;
    const char *portal = NULL;
    FOR_EACH_IN (row, health->rows) {
        json_object_foreach(json_object_get(share_of(row, queue), "failing_portals"), portal, owed)
            wf_append(list, json_pack("{s:s,s:O}", "portal", portal, "owed", owed));
    }
    return list;
}

static void put_unreleased(const struct wf_queue_health *sum, json_t *row)
{
    json_int_t papers = sum->unreleased.papers, weeks = sum->unreleased.weeks;
    if (!sum->unreleased.is_counted) {
        wf_put(row, "unreleased", json_null());
        wf_put_text(row, "summary", TEXT_UNRELEASED_UNKNOWN);
    } else if (!papers) {
        wf_put(row, "unreleased",
               json_pack("{s:b,s:n,s:n}", "few", true, "papers", "oldest_weeks"));
        wf_put_text(row, "summary", TEXT_UNRELEASED_FEW);
    } else {
        struct wf_buffer summary = {0};
        wf_format_text(&summary, TEXT_UNRELEASED, {"papers", wf_number(papers)},
                       {"weeks", wf_counted(weeks, TEXT_CALENDAR_WEEK, TEXT_CALENDAR_WEEKS)});
        wf_put(row, "unreleased",
               json_pack("{s:b,s:I,s:I}", "few", false, "papers", papers, "oldest_weeks", weeks));
        wf_put(row, "summary", json_stringn((const char *)summary.data, summary.length));
        wf_buffer_fini(&summary);
    }
}

json_t *wf_health_queue(const struct wf_health *health, enum wf_queue queue)
{
    const struct wf_queue_row *its = wf_queue_row(queue);
    const struct wf_queue_health *sum = &health->queues[queue];
    const char *state = !sum->is_running ? "silent"
                        : sum->halt      ? wf_text_in(sum->halt, "mode")
                                         : "running";
    json_t *row = json_pack("{s:s,s:s,s:s}", "queue", its->word, "name", its->name, "state", state);
    bool is_known = health->programs[its->first].own.reported > 0;
    wf_put_text(row, "shown_state",
                sum->is_failing && sum->is_running && !sum->halt ? "failing" : state);
    wf_put_flag(row, "blind", its->is_blind);
    if (its->is_blind) {
        put_unreleased(sum, row);
        return row;
    }
    wf_put_flag(row, "reported", is_known);
    wf_put_number(row, "ready", sum->ready);
    wf_put(row, "retry", is_known ? json_integer(sum->retry) : json_null());
    wf_put(row, "given_up", is_known ? json_integer(sum->given_up) : json_null());
    wf_put_flag(row, "failing", sum->is_failing);
    wf_put(row, "failing_portals", failing_portals(health, queue));
    wf_put_number(row, "oldest_ms", sum->oldest);
    wf_put_text(row, "oldest", sum->ready || sum->retry ? wf_age_words(sum->oldest) : "");
    wf_put_text(row, "oldest_owed",
                sum->ready || sum->retry || sum->oldest_owed ? wf_age_words(sum->oldest_owed) : "");
    wf_put(row, "done_24h", is_known ? json_integer(sum->done) : json_null());
    return row;
}

json_t *wf_health_queues(const struct wf_health *health)
{
    json_t *list = json_array();
    FOR_EACH_QUEUE (queue)
        wf_append(list, wf_health_queue(health, queue));
    return list;
}
