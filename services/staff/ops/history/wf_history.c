/* Records the queues' figures over time, from periodic samples of the installation's health.  The history is a JSON
 * object with a series for each span (hour, day, and month), shaped as {slot: {queue: {"waiting", "done"}}}.  A slot is
 * a time divided by the span's step; "waiting" is the highest figure in that slot, and "done" is the sum.  A slot
 * without samples is absent, and so is a queue with nothing to count. */
#include "wf_history.h"

#include "wf_json_array.h"
#include "wf_member.h"

#include <glib.h>

const struct wf_history_span wf_history_spans[WF_SPANS] = {
    {"hour", WF_MINUTE, 60}, {"day", 15 * WF_MINUTE, 96}, {"month", 6 * WF_HOUR, 120}};

static json_t *object_in(json_t *parent, const char *name)
{
    if (!json_is_object(json_object_get(parent, name)))
        wf_put(parent, name, json_object());
    return json_object_get(parent, name);
}

static const char *word_of(enum wf_queue queue)
{
    return queue ? wf_queue_row(queue)->word : "all";
}

struct wf_history_point wf_history_at(const json_t *history, const struct wf_history_span *span,
                                      int64_t slot, enum wf_queue queue)
{
    g_autofree char *key = g_strdup_printf("%lld", (long long)slot);
    const json_t *queues = json_object_get(json_object_get(history, span->word), key);
    const json_t *point = json_object_get(queues, word_of(queue));
    return (struct wf_history_point){queues != NULL, wf_number_in(point, "waiting"),
                                     wf_number_in(point, "done")};
}

static void add_to_slot(json_t *series, int64_t slot, const json_t *waiting, const json_t *done)
{
    g_autofree char *key = g_strdup_printf("%lld", (long long)slot);
    json_t *queues = object_in(series, key);
    for (enum wf_queue queue = WF_QUEUE_NONE; queue < WF_QUEUE_COUNT; queue++) {
        const char *word = word_of(queue);
        if (wf_number_in(waiting, word) > wf_number_in(json_object_get(queues, word), "waiting"))
            wf_put_number(object_in(queues, word), "waiting", wf_number_in(waiting, word));
        if (wf_number_in(done, word))
            wf_put_more(object_in(queues, word), "done", wf_number_in(done, word));
    }
}

/* Enters the history's latest figures in each slot of that time, and drops the slots that are too old. */
static void fill(json_t *history, wf_time from, wf_time until, const json_t *done)
{
    for (const struct wf_history_span *span = wf_history_spans; span < wf_history_spans + WF_SPANS;
         span++) {
        json_t *series = object_in(history, span->word), *queues;
        int64_t last = until / span->step, first = last - span->slots + 1;
        const char *key;
        void *next;
        for (int64_t slot = MAX(from / span->step, first); slot <= last; slot++)
            add_to_slot(series, slot, json_object_get(history, "waiting"), done);
        json_object_foreach_safe(series, next, key, queues)
        {
            int64_t slot = g_ascii_strtoll(key, NULL, 10);
            if (slot < first || slot > last)
                (void)json_object_del(series, key);
        }
    }
}

/* After a restart, fills the slots from the last stored sample up to the last heartbeat of the recorder (staff.0) with
 * that sample's figures. Samples without news are not stored, so the figures are taken to have stayed the same. */
static void catch_up(json_t *history, const struct wf_health *health)
{
    wf_time at = wf_number_in(history, "at"), stopped = 0;
    const json_t *stops = json_object_get(wf_array_find(health->rows, "name", "staff.0"), "stops");
    FOR_EACH_IN (stop, stops) {
        if (wf_number_in(stop, "until") > at && wf_number_in(stop, "until") <= health->now)
            stopped = wf_number_in(stop, "from");
    }
    if (!at || stopped <= at)
        return;
    fill(history, at, stopped, NULL);
    wf_put_number(history, "at", stopped);
}

static bool note_figures(json_t *history, const struct wf_health *health)
{
    json_t *waiting = json_object(), *totals = object_in(history, "totals");
    json_auto_t *done = json_object();
    const char *all = word_of(WF_QUEUE_NONE);
    FOR_EACH_QUEUE (queue) {
        const struct wf_queue_health *figures = &health->queues[queue];
        const char *word = word_of(queue);
        wf_put_number(waiting, word, figures->ready + figures->retry);
        wf_put_more(waiting, all, figures->ready + figures->retry);
        /* What was done since the last sample is the growth of the queue's total, kept between 0 and figures->done. */
        wf_put_number(done, word,
                      CLAMP(figures->total - wf_number_in(totals, word), 0, figures->done));
        wf_put_more(done, all, wf_number_in(done, word));
        wf_put_number(totals, word, figures->total);
    }
    bool has_changed =
        wf_number_in(done, all) || !json_equal(waiting, json_object_get(history, "waiting"));
    wf_put(history, "waiting", waiting);
    fill(history, health->now, health->now, done);
    return has_changed;
}

enum wf_history_news wf_history_note(json_t *history, const struct wf_health *health)
{
    catch_up(history, health);
    bool has_incident = wf_history_note_incidents(history, health);
    bool has_figures = json_array_size(health->rows) && note_figures(history, health);
    wf_put_number(history, "at", health->now);
    return has_incident ? WF_NEWS_INCIDENT : has_figures ? WF_NEWS_FIGURES : WF_NEWS_NONE;
}
