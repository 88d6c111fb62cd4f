/* endorsectl clock and queues wait.  Advancing stops at each deadline until all programs have caught up, so things
 * happen in the same order as in real time. */

#include "ctl_installation.h"
#include "ctl_record.h"
#include "ctl_rows.h"
#include "endorse/v1/internal.pb-c.h"
#include "wf_barrier.h"
#include "wf_condition.h"

#include <glib.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>

#include "ctl_staff_texts.def"

enum { ACCEPT_POLL_MS = 25, JUMP_TEXT = 200 };

struct asking {
    struct wf_round round;
    struct ctl_instance instances[CTL_INSTANCES_MAX];
    bool has_answered[CTL_INSTANCES_MAX];
};

static void take_answer(void *context, size_t index, const struct ctl_answer *answer)
{
    struct asking *asking = context;
    Endorse__V1__CaughtUp *said =
        answer->ok
            ? endorse__v1__caught_up__unpack(NULL, answer->payload.length, answer->payload.data)
            : NULL;
    wf_round_add(&asking->round, asking->instances[index].service, said);
    asking->has_answered[index] = true;
    endorse__v1__caught_up__free_unpacked(said, NULL);
}

/* Asks for one round.  Programs that `round` already has as silent stay so, since each silence costs seconds. */
static int ask_programs(struct ctl *ctl, const Endorse__V1__CatchUp *question,
                        struct wf_round *round, struct wf_error *error)
{
    struct asking asking = {.round = WF_ROUND_START};
    if (ctl_installation_reach(ctl, error) < 0)
        return -1;
    size_t count = ctl_list_instances(ctl, round->silent, asking.instances);
    if (ctl_ask_everybody(ctl, WF_MESSAGE_CATCH_UP, asking.instances, count, &question->base,
                          take_answer, &asking, error) < 0)
        return -1;
    for (size_t i = 0; i < count; i++) {
        if (!asking.has_answered[i])
            wf_round_add(&asking.round, asking.instances[i].service, NULL);
    }
    asking.round.silent |= round->silent;
    *round = asking.round;
    return round->offset == WF_NEVER
               ? wf_fail(error, WF_AGAIN, "No program answers. Is Endorse running?")
               : 0;
}

/* Reads the clock's offset and the next deadline into `round`. */
static int read_clock(struct ctl *ctl, struct wf_round *round, struct wf_error *error)
{
    Endorse__V1__CatchUp question = wf_barrier_question();
    *round = WF_ROUND_START;
    return ask_programs(ctl, &question, round, error);
}

/* Waits until the programs that answer have caught up, work is blocked, or WF_BARRIER_PATIENCE has passed since
 * `began`.  `round` is the last one. */
static int wait_for_programs(struct ctl *ctl, wf_time began, struct wf_round *round,
                             struct wf_error *error)
{
    Endorse__V1__CatchUp question = wf_barrier_question();
    *round = WF_ROUND_START;
    for (;;) {
        if (ask_programs(ctl, &question, round, error) < 0)
            return -1;
        wf_time waited = ctl_monotonic_ms() - began;
        if (wf_barrier_is_passed(&question, !round->busy) || round->blocked ||
            (round->busy && waited >= WF_BARRIER_PATIENCE))
            return 0;
        (void)poll(NULL, 0, (int)wf_barrier_pause(&question, waited));
    }
}

static int fail_with_cause(const struct wf_round *round, struct wf_error *error)
{
    struct wf_buffer cause = {0};
    wf_round_explain(round, &cause);
    (void)wf_fail(error, WF_AGAIN, "%s See `endorsectl status`.", wf_buffer_string(&cause));
    wf_buffer_fini(&cause);
    return -1;
}

static json_t *programs_in(unsigned set)
{
    json_t *names = json_array();
    for (size_t i = 0; i < WF_BARRIER_PROGRAMS; i++) {
        if (set & 1U << wf_barrier_programs[i])
            wf_append(names, json_string(wf_service_name(wf_barrier_programs[i])));
    }
    return names;
}

int ctl_queues_wait(struct ctl *ctl, struct wf_error *error)
{
    struct wf_round round;
    if (wait_for_programs(ctl, ctl_monotonic_ms(), &round, error) < 0)
        return -1;
    if (ctl->json)
        ctl_json_new(json_pack("{s:o s:o s:o}", "busy", programs_in(round.busy), "blocked",
                               programs_in(round.blocked), "silent", programs_in(round.silent)));
    if (round.busy || round.silent)
        return fail_with_cause(&round, error);
    if (!ctl->json)
        (void)puts("Endorse has caught up: everything that was due is done.");
    return CTL_OK;
}

/* The clock needs every program, because a silent one may have a deadline on the way. */
static int wait_at_stop(struct ctl *ctl, struct wf_round *round, struct wf_error *error)
{
    wf_time began = ctl_monotonic_ms();
    do {
        if (wait_for_programs(ctl, began, round, error) < 0)
            return -1;
    } while (round->silent && !round->blocked && ctl_monotonic_ms() - began < WF_BARRIER_PATIENCE);
    return round->busy || round->silent ? fail_with_cause(round, error) : 0;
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

/* Adds to an error where the clock stands. */
static int fail_at(wf_time offset, struct wf_error *error)
{
    struct wf_error cause = *error;
    return wf_fail(error, cause.code, "The clock stopped at %s. %s",
                   ctl_moment(ctl_wall_clock() + offset), cause.text);
}

int ctl_clock_advance(struct ctl *ctl, struct wf_error *error)
{
    struct wf_round round;
    unsigned stops = 0;
    wf_time by = wf_advance_duration(ctl->words[0]);
    if (by <= 0)
        return ctl_usage(ctl);
    if (read_clock(ctl, &round, error) < 0)
        return -1;
    wf_time target = ctl_wall_clock() + round.offset + by;
    /* Ask about the whole distance first, so that a refusal leaves the clock where it was. */
    if (set_offset(ctl, round.offset + by, true, error) < 0 || wait_at_stop(ctl, &round, error) < 0)
        return -1;
    for (wf_time now; (now = ctl_wall_clock() + round.offset) < target; stops++) {
        wf_time offset = round.offset + wf_advance_step(round.next_due, now, target);
        if (set_offset(ctl, offset, false, error) < 0)
            return fail_at(round.offset, error);
        if (wait_at_stop(ctl, &round, error) < 0)
            return fail_at(offset, error);
        ctl_progress(ctl, ctl_moment(ctl_wall_clock() + offset));
    }
    if (!ctl->json)
        (void)printf("It is now %s. The clock moved in %s.\n",
                     ctl_moment(ctl_wall_clock() + round.offset),
                     wf_counted(stops, "step", "steps"));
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
    struct wf_round round;
    set.accepts = true;
    if (read_clock(ctl, &round, error) < 0 || look_for_jump(ctl, detail, error) < 0)
        return -1;
    if (!*detail)
        return ctl_done(ctl, "The machine's clock has not jumped; there is nothing to accept.");
    for (int waited = 0; waited < WF_BARRIER_PATIENCE; waited += ACCEPT_POLL_MS) {
        /* Repeat every second, because intake may notice the jump later than the others. */
        if ((waited % 1000 == 0 && send_clock(ctl, &set, error) < 0) ||
            look_for_jump(ctl, detail, error) < 0)
            return -1;
        if (!*detail) {
            ctl_record(ctl, "ops", TEXT_RECORD_CLOCK, NULL, NULL);
            return ctl_done(ctl, "Accepted. All programs now follow the machine's clock, and "
                                 "anything due will happen now.");
        }
        (void)poll(NULL, 0, ACCEPT_POLL_MS);
    }
    return wf_fail(
        error, WF_AGAIN,
        "The clock is accepted, but one program does not follow it yet. See `endorsectl status`.");
}

int ctl_clock_show(struct ctl *ctl, struct wf_error *error)
{
    struct wf_round round;
    if (read_clock(ctl, &round, error) < 0)
        return -1;
    json_auto_t *value =
        json_pack("{s:s,s:I,s:s}", "now", ctl_moment(ctl_wall_clock() + round.offset), "offset_ms",
                  (json_int_t)round.offset, "next_deadline", ctl_moment(round.next_due));
    if (ctl->json)
        ctl_json(value);
    else if (round.next_due == WF_NEVER)
        (void)printf("It is %s. No deadline is ahead.\n", wf_text_in(value, "now"));
    else
        (void)printf("It is %s. The next deadline is %s.\n", wf_text_in(value, "now"),
                     wf_text_in(value, "next_deadline"));
    return CTL_OK;
}
