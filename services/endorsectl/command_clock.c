/* endorsectl clock: the business clock.  Advancing stops at each deadline until all programs are idle, so
 * things happen in the same order as in real time. */
#include "ctl_installation.h"

#include "ctl_rows.h"
#include "endorse/v1/internal.pb-c.h"
#include "wf_condition.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { QUIET_POLL_MS = 25, QUIET_MS_MAX = 60000, JUMP_TEXT = 200 };

struct quiet {
    bool is_quiet;
    wf_time next_due; /* earliest of all programs; WF_NEVER: none */
    wf_time offset;   /* the smallest in use, so it shows when all have the new one */
};

static int look(struct ctl *ctl, struct quiet *quiet, struct wf_error *error)
{
    json_t *rows = json_array();
    size_t index = 0;
    json_t *row = NULL;
    *quiet = (struct quiet){.is_quiet = true, .next_due = WF_NEVER, .offset = WF_NEVER};
    if (ctl_rows_collect(ctl, rows, error) < 0) {
        json_decref(rows);
        return -1;
    }
    json_array_foreach(rows, index, row)
    {
        const json_t *due = json_object_get(row, "next_due_ms");
        const json_t *offset = json_object_get(row, "clock_offset_ms");
        quiet->is_quiet = quiet->is_quiet && offset && ctl_is(row, "quiet");
        if (json_integer_value(due) > 0 && json_integer_value(due) < quiet->next_due)
            quiet->next_due = json_integer_value(due);
        if (offset && json_integer_value(offset) < quiet->offset)
            quiet->offset = json_integer_value(offset);
    }
    json_decref(rows);
    return 0;
}

/* Waits until all programs use `offset` and are idle.  That must hold twice in a row, because a message may
 * be between two programs when they are asked. */
static int settle(struct ctl *ctl, wf_time offset, struct quiet *quiet, struct wf_error *error)
{
    int calm = 0;
    for (int waited = 0; waited < QUIET_MS_MAX; waited += QUIET_POLL_MS) {
        if (look(ctl, quiet, error) < 0)
            return -1;
        bool now = quiet->is_quiet && quiet->offset == offset &&
                   quiet->next_due > ctl_wall_clock() + offset;
        calm = now ? calm + 1 : 0;
        if (calm == 2)
            return 0;
        (void)poll(NULL, 0, QUIET_POLL_MS);
    }
    return wf_fail(error, WF_AGAIN,
                   "The programs are still busy after a minute. See `endorsectl queues`.");
}

static int send_clock(struct ctl *ctl, const Endorse__V1__ClockSet *set, struct wf_error *error)
{
    struct ctl_answer answer;
    if (ctl_ask_instance(ctl, WF_MESSAGE_CLOCK_SET, WF_INTAKE, 0, 0, NULL, &set->base, &answer,
                         error) < 0)
        return -1;
    return answer.ok ? 0
                     : wf_fail(error, WF_DENIED, "%s",
                               answer.text[0] ? answer.text : "The clock cannot be moved here.");
}

static int set_offset(struct ctl *ctl, wf_time offset, bool only_asks, struct wf_error *error)
{
    Endorse__V1__ClockSet set = ENDORSE__V1__CLOCK_SET__INIT;
    set.offset_ms = offset;
    set.only_asks = only_asks;
    return send_clock(ctl, &set, error);
}

/* Parses "30d", "12h" or "45m"; 0 for anything else. */
static wf_time parse_duration(const char *text)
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

static int advance(struct ctl *ctl, wf_time by, struct wf_error *error)
{
    struct quiet quiet;
    unsigned stops = 0;
    if (look(ctl, &quiet, error) < 0)
        return -1;
    if (quiet.offset == WF_NEVER)
        return wf_fail(error, WF_AGAIN, "No program answers. Is Endorse running?");
    wf_time offset = quiet.offset;
    wf_time target = ctl_wall_clock() + offset + by;
    /* Ask about the whole distance first, so that a refusal leaves the clock where it was. */
    if (set_offset(ctl, offset + by, true, error) < 0 || settle(ctl, offset, &quiet, error) < 0)
        return -1;
    for (;;) {
        wf_time now = ctl_wall_clock() + offset;
        if (now >= target)
            break;
        /* Programs pick up the new time one by one.  All must reach a deadline before any passes it, or an
         * email would carry the date of the previous stop.  Deadlines within one minute share a stop. */
        wf_time stop = quiet.next_due >= target - WF_MINUTE   ? target
                       : quiet.next_due > now + 2 * WF_MINUTE ? quiet.next_due - WF_MINUTE
                                                              : quiet.next_due + WF_MINUTE;
        offset += stop > now ? stop - now + 1 : 1;
        if (set_offset(ctl, offset, false, error) < 0 || settle(ctl, offset, &quiet, error) < 0)
            return -1;
        stops++;
        if (!ctl->json && isatty(STDERR_FILENO))
            (void)fprintf(stderr, "%s\r", ctl_moment(ctl_wall_clock() + offset));
    }
    if (!ctl->json)
        (void)printf("It is now %s. The clock moved in %s.\n",
                     ctl_moment(ctl_wall_clock() + offset), wf_counted(stops, "step", "steps"));
    return 0;
}

/* How the programs describe the jump; "" if they trust the clock. */
static int look_for_jump(struct ctl *ctl, char detail[static JUMP_TEXT], struct wf_error *error)
{
    size_t i = 0;
    size_t k = 0;
    const json_t *row = NULL;
    const json_t *told = NULL;
    json_t *rows = json_array();
    int result = ctl_rows_collect(ctl, rows, error);
    *detail = '\0';
    json_array_foreach(rows, i, row)
    {
        json_array_foreach(json_object_get(row, "conditions"), k, told)
        {
            if (strcmp(ctl_text(told, "id"), wf_condition_row(WF_CONDITION_CLOCK_MOVED)->id) == 0)
                (void)snprintf(detail, JUMP_TEXT, "%s", ctl_text(told, "detail"));
        }
    }
    json_decref(rows);
    return result;
}

/* Confirms the machine's clock and waits until all programs follow it. */
static int accept_jump(struct ctl *ctl, struct wf_error *error)
{
    char detail[JUMP_TEXT];
    Endorse__V1__ClockSet set = ENDORSE__V1__CLOCK_SET__INIT;
    set.accepts = true;
    if (look_for_jump(ctl, detail, error) < 0)
        return -1;
    if (!*detail)
        return ctl_done(ctl, "The machine's clock has not jumped; there is nothing to accept.");
    for (int waited = 0; waited < QUIET_MS_MAX; waited += QUIET_POLL_MS) {
        /* Repeat every second, because intake may notice the jump later than the others. */
        if ((waited % 1000 == 0 && send_clock(ctl, &set, error) < 0) ||
            look_for_jump(ctl, detail, error) < 0)
            return -1;
        if (!*detail)
            return ctl_done(ctl, "Accepted. All programs now follow the machine's clock, and "
                                 "anything due will happen now.");
        (void)poll(NULL, 0, QUIET_POLL_MS);
    }
    return wf_fail(
        error, WF_AGAIN,
        "The clock is accepted, but one program does not follow it yet. See `endorsectl status`.");
}

int ctl_clock(struct ctl *ctl, int argc, char **argv)
{
    struct wf_error error = {0};
    struct quiet quiet;
    const char *what = argc > 0 ? argv[0] : "show";
    wf_time by = argc == 2 ? parse_duration(argv[1]) : 0;
    if (strcmp(what, "advance") == 0 && by > 0)
        return advance(ctl, by, &error) < 0 ? ctl_complain(&error) : CTL_OK;
    if (strcmp(what, "accept") == 0 && argc == 1)
        return accept_jump(ctl, &error) < 0 ? ctl_complain(&error) : CTL_OK;
    if (strcmp(what, "show") != 0)
        return ctl_usage(ctl);
    if (look(ctl, &quiet, &error) < 0)
        return ctl_complain(&error);
    if (quiet.offset == WF_NEVER)
        quiet.offset = 0;
    json_t *value =
        json_pack("{s:s,s:I,s:s}", "now", ctl_moment(ctl_wall_clock() + quiet.offset), "offset_ms",
                  (json_int_t)quiet.offset, "next_deadline", ctl_moment(quiet.next_due));
    if (ctl->json)
        ctl_json(value);
    else if (quiet.next_due == WF_NEVER)
        (void)printf("It is %s. No deadline is ahead.\n", ctl_text(value, "now"));
    else
        (void)printf("It is %s. The next deadline is %s.\n", ctl_text(value, "now"),
                     ctl_text(value, "next_deadline"));
    json_decref(value);
    return CTL_OK;
}
