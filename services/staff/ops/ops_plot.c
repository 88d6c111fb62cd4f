/* The plots of History.  Positions are percentages, so a plot fits any screen while its labels keep their size. */
#include "ops.h"

static void put_percent(json_t *object, const char *name, int64_t part, int64_t whole)
{
    wf_put(object, name, json_sprintf("%.2f%%", 100.0 * (double)part / (double)whole));
}

/* The top of the axis: a round number whose half is whole. */
static int64_t top_for(int64_t max)
{
    int64_t unit = 2;
    while (max / 5 >= unit)
        unit *= 10;
    return MAX((max + unit - 1) / unit, 1) * unit;
}

/* A label every third of the span, on round times. */
static void add_tick(struct page *page, const struct wf_history_span *span, int64_t slot, int index,
                     json_t *plot)
{
    wf_time time = slot * span->step;
    if (slot % MAX(span->slots / 3, 1))
        return;
    bool is_days = span->step * span->slots > WF_DAY;
    const char *label = is_days ? staff_day_of(page, time) : staff_clock(page, time);
    json_t *tick = ops_add_row(plot, "ticks");
    put_percent(tick, "x", index, span->slots);
    /* The last word is the year or the time zone, for which a phone has no room. */
    const char *end = strchr(label, ',') ? strchr(label, ',') : strrchr(label, ' ');
    wf_put(tick, "label", json_stringn(label, (size_t)(end - label)));
}

static void add_plot(struct page *page, const struct wf_history_span *span, int64_t first,
                     const int64_t *figures, const char *title, json_t *model)
{
    json_t *plot = ops_add_row(model, "plots");
    int peak = 0;
    for (int i = 0; i < span->slots; i++)
        peak = figures[i] > figures[peak] ? i : peak;
    int64_t top = top_for(figures[peak]);
    wf_put_formatted(plot, "caption", title, {"step", wf_age_words(span->step)});
    wf_put_formatted(plot, "peak", figures[peak] > 0 ? TEXT_PLOT_PEAK : TEXT_PLOT_EMPTY,
                     {"count", wf_number(figures[peak])},
                     {"time", ops_moment(page, (first + peak) * span->step)});
    wf_put_text(plot, "top", wf_number(top));
    wf_put_text(plot, "half", wf_number(top / 2));
    put_percent(plot, "width", 101, 100 * (int64_t)span->slots); /* the overlap hides seams */
    for (int i = 0; i < span->slots; i++) {
        add_tick(page, span, first + i, i, plot);
        if (!figures[i])
            continue;
        json_t *bar = ops_add_row(plot, figures[i] < 0 ? "gaps" : "bars");
        int64_t height = MAX(figures[i], top / 60); /* the smallest stays visible */
        put_percent(bar, "x", i, span->slots);
        put_percent(bar, "y", top - height, top);
        put_percent(bar, "height", height, top);
    }
}

void ops_add_plots(struct page *page, const struct wf_history_span *span, enum wf_queue queue,
                   wf_time now, json_t *model)
{
    int64_t first = now / span->step - span->slots + 1;
    g_autofree int64_t *waiting = g_new0(int64_t, (size_t)span->slots);
    g_autofree int64_t *done = g_new0(int64_t, (size_t)span->slots);
    for (int i = 0; i < span->slots; i++) {
        struct wf_history_point point = wf_history_at(ops_recorded(), span, first + i, queue);
        waiting[i] = point.is_known ? point.waiting : -1;
        done[i] = point.is_known ? point.done : -1;
    }
    add_plot(page, span, first, waiting, TEXT_PLOT_WAITING, model);
    add_plot(page, span, first, done, TEXT_PLOT_DONE, model);
}
