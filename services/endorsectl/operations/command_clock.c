/* endorsectl clock: the business clock.  Advancing stops at each deadline until all programs are idle, so
 * things happen in the same order as in real time. */

#include "ctl_record.h"
#include "ctl_rows.h"
#include "endorse/v1/internal.pb-c.h"
#include "wf_advance.h"
#include "wf_condition.h"

#include <glib.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "ctl_staff_texts.def"

enum { QUIET_POLL_MS = 25, QUIET_MS_MAX = 60000, JUMP_TEXT = 200 };

/* Sums up all programs' heartbeat rows in `quiet`. Its offset stays WF_NEVER if no program answers. */
static int read_quiet(struct ctl *ctl, struct wf_quiet *quiet, struct wf_error *error)
{
    json_auto_t *rows = json_array();
    *quiet = WF_QUIET_START;
    if (ctl_rows_collect(ctl, rows, error) < 0)
        return -1;
    for (size_t i = 0; i < json_array_size(rows); i++)
        wf_quiet_add(quiet, json_array_get(rows, i));
    return 0;
}

static int read_quiet_or_fail(struct ctl *ctl, struct wf_quiet *quiet, struct wf_error *error)
{
    if (read_quiet(ctl, quiet, error) < 0)
        return -1;
    return quiet->offset == WF_NEVER
               ? wf_fail(error, WF_AGAIN, "No program answers. Is Endorse running?")
               : 0;
}

/* Waits until all programs use `offset` and are idle. */
static int settle(struct ctl *ctl, wf_time offset, struct wf_quiet *quiet, struct wf_error *error)
{
    int quiet_rounds = 0;
    for (wf_time began = ctl_monotonic_ms(), waited = 0; waited < QUIET_MS_MAX;
         waited = ctl_monotonic_ms() - began) {
        (void)poll(NULL, 0, (int)wf_quiet_pause(waited));
        if (read_quiet(ctl, quiet, error) < 0)
            return -1;
        quiet_rounds = wf_is_all_quiet(quiet, offset, ctl_wall_clock()) ? quiet_rounds + 1 : 0;
        if (quiet_rounds == WF_QUIET_ROUNDS)
            return 0;
    }
    return wf_fail(error, WF_AGAIN,
                   "The programs are still busy after a minute, so the clock stopped at %s. "
                   "`endorsectl status` says why, such as a paused queue.",
                   ctl_moment(ctl_wall_clock() + offset));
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

/* Sets the business clock `offset` ahead of the wall clock. With `only_asks`, intake only checks that it would allow
 * this. */
static int set_offset(struct ctl *ctl, wf_time offset, bool only_asks, struct wf_error *error)
{
    Endorse__V1__ClockSet set = ENDORSE__V1__CLOCK_SET__INIT;
    set.offset_ms = offset;
    set.only_asks = only_asks;
    return send_clock(ctl, &set, error);
}

int ctl_clock_advance(struct ctl *ctl, struct wf_error *error)
{
    struct wf_quiet quiet;
    unsigned stops = 0;
    wf_time by = wf_advance_duration(ctl->words[0]);
    if (by <= 0)
        return ctl_usage(ctl);
    if (read_quiet_or_fail(ctl, &quiet, error) < 0)
        return -1;
    wf_time offset = quiet.offset;
    wf_time target = ctl_wall_clock() + offset + by;
    /* Ask about the whole distance first, so that a refusal leaves the clock where it was. */
    if (set_offset(ctl, offset + by, true, error) < 0 || settle(ctl, offset, &quiet, error) < 0)
        return -1;
    for (;;) {
        wf_time now = ctl_wall_clock() + offset;
        if (now >= target)
            break;
        offset += wf_advance_step(&quiet, now, target);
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
    json_auto_t *rows = json_array();
    int result = ctl_rows_collect(ctl, rows, error);
    *detail = '\0';
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *condition =
            wf_array_find(json_object_get(json_array_get(rows, i), "conditions"), "id",
                          wf_condition_row(WF_CONDITION_CLOCK_MOVED)->id);
        if (condition)
            (void)g_strlcpy(detail, wf_text_in(condition, "detail"), JUMP_TEXT);
    }
    return result;
}

/* Confirms the machine's clock and waits until all programs follow it. */
int ctl_clock_accept(struct ctl *ctl, struct wf_error *error)
{
    char detail[JUMP_TEXT];
    Endorse__V1__ClockSet set = ENDORSE__V1__CLOCK_SET__INIT;
    struct wf_quiet quiet;
    set.accepts = true;
    if (read_quiet_or_fail(ctl, &quiet, error) < 0 || look_for_jump(ctl, detail, error) < 0)
        return -1;
    if (!*detail)
        return ctl_done(ctl, "The machine's clock has not jumped; there is nothing to accept.");
    for (int waited = 0; waited < QUIET_MS_MAX; waited += QUIET_POLL_MS) {
        /* Repeat every second, because intake may notice the jump later than the others. */
        if ((waited % 1000 == 0 && send_clock(ctl, &set, error) < 0) ||
            look_for_jump(ctl, detail, error) < 0)
            return -1;
        if (!*detail) {
            ctl_record(ctl, "ops", TEXT_RECORD_CLOCK, NULL, NULL);
            return ctl_done(ctl, "Accepted. All programs now follow the machine's clock, and "
                                 "anything due will happen now.");
        }
        (void)poll(NULL, 0, QUIET_POLL_MS);
    }
    return wf_fail(
        error, WF_AGAIN,
        "The clock is accepted, but one program does not follow it yet. See `endorsectl status`.");
}

int ctl_clock_show(struct ctl *ctl, struct wf_error *error)
{
    struct wf_quiet quiet;
    if (read_quiet_or_fail(ctl, &quiet, error) < 0)
        return -1;
    json_auto_t *value =
        json_pack("{s:s,s:I,s:s}", "now", ctl_moment(ctl_wall_clock() + quiet.offset), "offset_ms",
                  (json_int_t)quiet.offset, "next_deadline", ctl_moment(quiet.next_due));
    if (ctl->json)
        ctl_json(value);
    else if (quiet.next_due == WF_NEVER)
        (void)printf("It is %s. No deadline is ahead.\n", wf_text_in(value, "now"));
    else
        (void)printf("It is %s. The next deadline is %s.\n", wf_text_in(value, "now"),
                     wf_text_in(value, "next_deadline"));
    return CTL_OK;
}
