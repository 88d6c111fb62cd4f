#include "wf_advance.h"

#include "wf_member.h"
#include "wf_worker.h"

#include <stdlib.h>
#include <string.h>

void wf_quiet_add(struct wf_quiet *quiet, const json_t *row)
{
    wf_time due = wf_number_in(row, "next_due_ms");
    const json_t *offset = json_object_get(row, "clock_offset_ms");
    quiet->is_quiet = quiet->is_quiet && offset && wf_flag_in(row, "quiet");
    if (due > 0 && due < quiet->next_due)
        quiet->next_due = due;
    if (offset && json_integer_value(offset) < quiet->offset)
        quiet->offset = json_integer_value(offset);
}

bool wf_is_all_quiet(const struct wf_quiet *quiet, wf_time offset, wf_time wall)
{
    return quiet->is_quiet && quiet->offset == offset && quiet->next_due > wall + offset;
}

/* The pause grows with the wait, because frequent polling would slow down busy programs. */
wf_time wf_quiet_pause(wf_time waited)
{
    return WF_OFFSET_FRESH_MS + waited / 100;
}

/* Programs pick up the new time one by one.  All must reach a deadline before any passes it, or an
 * email would carry the date of the previous stop.  Deadlines within one minute share a stop. */
wf_time wf_advance_step(const struct wf_quiet *quiet, wf_time now, wf_time target)
{
    wf_time stop = quiet->next_due >= target - WF_MINUTE   ? target
                   : quiet->next_due > now + 2 * WF_MINUTE ? quiet->next_due - WF_MINUTE
                                                           : quiet->next_due + WF_MINUTE;
    return stop > now ? stop - now + 1 : 1;
}

wf_time wf_advance_duration(const char *text)
{
    char *end = NULL;
    long count = strtol(text, &end, 10);
    if (end == text || count < 1 || count > 36500 || strlen(end) != 1)
        return 0;
    switch (*end) {
    case 'd':
        return count * WF_DAY;
    case 'h':
        return count * WF_HOUR;
    case 'm':
        return count * WF_MINUTE;
    default:
        return 0;
    }
}
