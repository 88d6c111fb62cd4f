/* Durations, as every view of operations shows them. */
#include "wf_health.h"

#include <glib.h>
#include <stdio.h>

#include "health_texts.def"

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
