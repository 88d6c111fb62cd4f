/* Business time, and holding deadlines when the machine's clock has jumped.
 * See proto/SPEC.md, "The clock".
 *
 * Intake writes the last moment when the clock was trusted to wf:clock-anchor once a minute. Sleep, stops, and
 * `clock advance` are not jumps. After a jump of more than an hour, either way, business time continues from where
 * it was. If a reboot finds the clock more than an hour behind the anchor, business time stands still. If nothing
 * ran for more than 45 days, it follows the clock. Deadlines are held in all three cases. */
#include "wf_upkeep.h"

static const wf_time store_every = WF_MINUTE;
static const wf_time reread_every = WF_SECOND;

/* Stops or restarts deadlines as the belief says, and raises or clears the condition. */
static void apply_belief(struct wf_worker *worker, const struct wf_belief *belief)
{
    if (belief->is_stopped != worker->is_clock_stopped) {
        worker->is_clock_stopped = belief->is_stopped;
        worker->next_anchor = 0;
        wf_log(belief->is_stopped ? WF_LOG_CLOCK_MOVED : WF_LOG_CLOCK_RIGHT, "text=%s",
               belief->detail);
    }
    wf_worker_condition(worker, WF_CONDITION_CLOCK_MOVED,
                        belief->is_stopped ? belief->detail : NULL);
}

void wf_clock_guard_read(struct wf_worker *worker)
{
    worker->monotonic = worker->clock->monotonic(worker->clock);
    if (!worker->clock->moment) {
        worker->business = worker->clock->wall(worker->clock) + worker->offset;
        return;
    }
    struct wf_moment now;
    worker->clock->moment(worker->clock, &now);
    struct wf_belief belief = wf_anchor_judge(&worker->anchor, &now);
    if (belief.is_stopped || worker->is_clock_stopped)
        apply_belief(worker, &belief);
    if (!belief.is_stopped && worker->anchor.wall)
        worker->anchor = now; /* so small corrections never add up to a jump */
    worker->business = belief.wall + worker->offset;
}

static int read_anchor(struct wf_worker *worker, struct wf_moment *anchor, struct wf_error *error)
{
    char text[WF_STORE_ANCHOR] = "";
    if (wf_store_clock_anchor(worker->store, text, error))
        return -1;
    (void)wf_anchor_parse(text,
                          anchor); /* callers take anchor->wall == 0 to mean that there is none */
    return 0;
}

/* A program without aggregates has no deadlines, and goes by the clock as it is. */
static bool has_deadlines(const struct wf_worker *worker)
{
    return worker->clock->moment && worker->domain->handler_count > 0;
}

int wf_clock_guard_load(struct wf_worker *worker, struct wf_error *error)
{
    if (has_deadlines(worker) && !worker->anchor.wall) {
        if (read_anchor(worker, &worker->anchor, error))
            return -1;
        if (!worker->anchor.wall) /* the first start */
            worker->clock->moment(worker->clock, &worker->anchor);
    }
    wf_clock_guard_read(worker);
    return 0;
}

/* Only one program writes the anchor, so an older one never overwrites a newer one. */
static int store_anchor(struct wf_worker *worker, struct wf_error *error)
{
    char text[WF_ANCHOR_TEXT];
    if (worker->domain->service != WF_INTAKE || worker->instance != 0)
        return 0;
    wf_anchor_format(&worker->anchor, text);
    return wf_store_set_clock_anchor(worker->store, text, error);
}

int wf_clock_guard_turn(struct wf_worker *worker, struct wf_error *error)
{
    struct wf_moment now;
    struct wf_moment stored;
    if (!has_deadlines(worker) || worker->monotonic < worker->next_anchor)
        return 0;
    worker->next_anchor =
        worker->monotonic + (worker->is_clock_stopped ? reread_every : store_every);
    if (!worker->is_clock_stopped)
        return store_anchor(worker, error);
    /* While the clock is stopped, a stored anchor that agrees with the machine's clock restarts it.  This is how
     * other programs learn of wf_clock_guard_accept. */
    if (read_anchor(worker, &stored, error))
        return -1;
    worker->clock->moment(worker->clock, &now);
    if (stored.wall && !wf_anchor_judge(&stored, &now).is_stopped) {
        worker->anchor = stored;
        wf_clock_guard_read(worker);
    }
    return 0;
}

int wf_clock_guard_accept(struct wf_worker *worker, struct wf_error *error)
{
    struct wf_moment previous = worker->anchor;
    if (!worker->is_clock_stopped)
        return 0;
    worker->clock->moment(worker->clock, &worker->anchor);
    if (store_anchor(worker, error)) {
        worker->anchor = previous;
        return -1;
    }
    wf_clock_guard_read(worker);
    return 0;
}
