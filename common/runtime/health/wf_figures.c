/* Durations and plots, as every view of operations shows them. */
#include "wf_health.h"

#include <glib.h>
#include <stdio.h>

#include "health_texts.def"

enum { PLOT_WIDTH = 150, PLOT_FLOOR = 28, PLOT_HEIGHT = 26 };

/* Units of a duration. Spelled-out durations use nothing smaller than minutes. */
static const struct unit {
    wf_time length;
    const char *sign, *one, *many;
} units[] = {{WF_DAY, "d", TEXT_DAY, TEXT_DAYS},
             {WF_HOUR, "h", TEXT_HOUR, TEXT_HOURS},
             {WF_MINUTE, "min", TEXT_MINUTE, TEXT_MINUTES},
             {WF_SECOND, "s", NULL, NULL}};

static const struct unit *unit_of(wf_time length)
{
    const struct unit *unit = units;
    while (unit->length > WF_SECOND && length < unit->length)
        unit++;
    return unit;
}

const char *wf_age_text(wf_time length, char text[static WF_FIGURE])
{
    const struct unit *unit = unit_of(length / 2); /* "90 s" says more than "1 min" */
    (void)snprintf(text, WF_FIGURE, "%lld %s", (long long)(MAX(length, 0) / unit->length),
                   unit->sign);
    return text;
}

const char *wf_age_in_words(wf_time length, char text[static WF_FIGURE])
{
    const struct unit *unit = unit_of(length);
    return unit->one ? wf_figure(100 * (length / unit->length), unit->one, unit->many, text)
                     : TEXT_UNDER_A_MINUTE;
}

void wf_history_note(struct wf_history *history, wf_time span, wf_time monotonic, int64_t figure)
{
    int64_t slot = monotonic / (span / WF_HISTORY_SLOTS);
    bool is_new = !history->count || slot != history->slot;
    history->slot = slot;
    history->count += is_new;
    int64_t *most = &history->most[(history->count - 1) % WF_HISTORY_SLOTS];
    *most = is_new ? figure : MAX(*most, figure);
}

/* The SVG has no style attribute, because the pages' Content Security Policy forbids it. */
json_t *wf_history_plot(const struct wf_history *history)
{
    int64_t most = 0;
    if (history->count < 2)
        return NULL;
    for (size_t i = 0; i < WF_HISTORY_SLOTS; i++)
        most = MAX(most, history->most[i]);
    g_autoptr(GString) points = g_string_new("");
    for (int age = 0; age < MIN(history->count, WF_HISTORY_SLOTS); age++) {
        int64_t figure = history->most[(history->count - 1 - age) % WF_HISTORY_SLOTS];
        g_string_append_printf(points, "%d,%d ",
                               PLOT_WIDTH - age * PLOT_WIDTH / (WF_HISTORY_SLOTS - 1),
                               PLOT_FLOOR - (int)(figure * PLOT_HEIGHT / MAX(most, 1)));
    }
    return json_sprintf(
        "<svg class=\"plot\" viewBox=\"0 0 150 30\" preserveAspectRatio=\"none\" role=\"img\" "
        "aria-label=\"At most %lld\"><g fill=\"none\" stroke=\"currentColor\">"
        "<path d=\"M0 28H150\" opacity=\".25\"/><polyline points=\"%s\" "
        "stroke-width=\"1.6\"/></g></svg>",
        (long long)most, points->str);
}
