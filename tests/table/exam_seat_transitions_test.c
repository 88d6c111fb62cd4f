/* links: exam_witness transitions_kit wf_exam_service */
/* SPEC 6.2 of endorse-exam, every cell: what happens to a seat in that state. */
#include "check_main.h"
#include "seat_core.h"

#include "cells.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char *const states[] = {
#define SEAT_STATE(symbol, name) name,
#include "seat_states.def"
#undef SEAT_STATE
    NULL};
static const char *const events[] = {
#define WF_TRANSITIONS(event, ...) #event,
#include "seat_transitions.def"
#undef WF_TRANSITIONS
    NULL};
static const char *const codes[] = {
#define SEAT_REASON(symbol, code, text) code,
#include "seat_reasons.def"
#undef SEAT_REASON
    NULL};

enum { BEGUN_DAY = 100 };
static const struct exam_policy policy = {
    .respond_days = 5, .due_days = 21, .grace_days = 3, .keep_text_days = 20};

static struct seat seat_in(enum seat_state_id state, enum seat_event_kind event)
{
    struct seat seat = {.state = state};
    if (state == SEAT_UNKNOWN)
        return seat;
    (void)strcpy(seat.handle, "P1");
    (void)strcpy(seat.reader, "R1");
    seat.place = seat.round = seat.text_version = 1;
    seat.offered_at = BEGUN_DAY * WF_DAY;
    seat.respond_until = exam_end_of_day(seat.offered_at, policy.respond_days);
    seat.due_until = exam_end_of_day(seat.offered_at, policy.due_days);
    seat.pack.criteria_count = 1;
    (void)strcpy(seat.pack.criteria[0].name, "trait1");
    seat.pack.criteria[0].max = 5;
    if (state >= SEAT_SUBMITTED)
        seat.sheet.version = 1, seat.locked_at = BEGUN_DAY * WF_DAY;
    seat.correction_wanted = state >= SEAT_SUBMITTED && event != SEAT_EVENT_ASKED;
    return seat;
}

static void fill(struct seat_event *event, enum seat_event_kind kind)
{
    event->kind = kind;
    (void)strcpy(event->handle, "P1");
    (void)strcpy(event->reader, "R1");
    event->known = 1;
    event->by.roles = 2; /* coordinator */
    event->sheet = (struct exam_sheet){.version = 1, .text_version = 1};
    event->scores.count = 1;
    (void)strcpy(event->scores.criterion[0], "trait1");
    event->scores.points[0] = 5;
    event->text.version = 2;
    event->delay.waiting = true;
    event->due = BEGUN_DAY + 28;
    event->days = 7;
}

static void play(const struct cell *cell, struct wf_buffer *then)
{
    static struct seat before, after;
    static struct seat_event event;
    struct seat_effects effects = {0};
    const char *broken = "";
    enum seat_state_id state = (enum seat_state_id)cell->state;
    enum seat_event_kind kind = (enum seat_event_kind)cell->event;
    memset(&event, 0, sizeof event);
    before = seat_in(state, kind);
    fill(&event, kind);
    struct wf_verdict verdict =
        seat_step(&policy, &before, &event, (BEGUN_DAY + cell->day) * WF_DAY, &after, &effects);
    cell_verdict(then, verdict, codes, states[after.state]);
    cell_effect(then, effects.pool == SEAT_POOL_OVERDUE, "ask the pool");
    ck_assert_msg(verdict.step != WF_APPLIED || seat_is_valid(&after, &broken), "line %d: %s",
                  cell->line, broken);
}

START_TEST(every_cell)
{
    ck_assert(cells_hold(WF_SOURCE_DIR "/tests/table/exam_seat.cases", states, events, play));
}
END_TEST

static struct seat_effects step_on(struct seat *seat, enum seat_event_kind kind, uint32_t text)
{
    struct seat_event *event = calloc(1, sizeof *event);
    struct seat after = {0};
    struct seat_effects effects = {0};
    fill(event, kind);
    if (kind == SEAT_EVENT_SUBMITTED)
        event->sheet.text_version = text;
    else
        event->text.version = text;
    ck_assert_int_eq(
        seat_step(&policy, seat, event, BEGUN_DAY * WF_DAY + WF_HOUR, &after, &effects).step,
        WF_APPLIED);
    *seat = after;
    free(event);
    return effects;
}

/* The desk had locked it and said so, then heard of the pause, of the new text, or of both: it was refused
 * here, and its reader taken over in the end for a sheet that was never sent. */
START_TEST(a_sheet_that_crossed_a_pause_or_a_new_text_is_locked)
{
    struct seat seat = seat_in(SEAT_OPENED, SEAT_EVENT_SUBMITTED);
    (void)step_on(&seat, SEAT_EVENT_PAUSE, 0);
    ck_assert_int_eq(step_on(&seat, SEAT_EVENT_SUBMITTED, 1).notice_kind, SEAT_NOTICE_SUBMITTED);
    ck_assert_int_eq(seat.state, SEAT_SUBMITTED);
    ck_assert_int_eq(step_on(&seat, SEAT_EVENT_RESUME, 2).desk,
                     SEAT_DESK_TEXT); /* or it waits on */
    ck_assert_uint_eq(seat.sheet.text_version, 1);
    ck_assert_uint_eq(seat.text_version, 2);

    seat = seat_in(SEAT_OPENED, SEAT_EVENT_SUBMITTED);
    (void)step_on(&seat, SEAT_EVENT_RESUME, 2);
    ck_assert_int_eq(step_on(&seat, SEAT_EVENT_SUBMITTED, 1).notice_kind, SEAT_NOTICE_SUBMITTED);
    ck_assert_uint_eq(seat.sheet.text_version, 1);

    seat = seat_in(SEAT_ACCEPTED, SEAT_EVENT_OPENED);
    (void)step_on(&seat, SEAT_EVENT_PAUSE, 0);
    ck_assert_int_eq(step_on(&seat, SEAT_EVENT_OPENED, 1).notice_kind, SEAT_NOTICE_OPENED);
}
END_TEST

static enum wf_step step_at(struct seat *seat, enum seat_event_kind kind, struct exam_delay delay,
                            wf_time now)
{
    static struct seat_event event;
    fill(&event, kind);
    event.delay = delay;
    return seat_step(&policy, seat, &event, now, seat, &(struct seat_effects){0}).step;
}

static void lose_days(struct seat *seat, wf_time now, int32_t days)
{
    struct exam_delay late = {.due = seat->notice.due, .waiting = true};
    struct exam_delay left = {.due = late.due, .days = days};
    struct exam_delay other = {.due = late.due + 1, .days = days};
    wf_time then = now + days * WF_DAY;
    ck_assert_int_eq(step_at(seat, SEAT_EVENT_DELAYED, late, now), WF_APPLIED);
    ck_assert_int_eq(seat_next_deadline(&policy, seat), WF_NEVER);
    ck_assert_int_eq(step_at(seat, SEAT_EVENT_TICK, late, then), WF_IGNORED);
    ck_assert_int_eq(step_at(seat, SEAT_EVENT_DELAYED, other, then), WF_IGNORED);
    ck_assert_int_eq(step_at(seat, SEAT_EVENT_DELAYED, left, then), WF_APPLIED);
    ck_assert_int_eq(step_at(seat, SEAT_EVENT_DELAYED, left, then), WF_IGNORED);
}

/* When a silent reader loses the seat, if their email number `late` (from 0) is that many days late. */
static wf_time end_of_seat(bool accepts, int32_t late, int32_t days)
{
    struct seat seat = {0};
    wf_time now = BEGUN_DAY * WF_DAY + WF_HOUR;
    (void)step_on(&seat, SEAT_EVENT_WANTED, 1);
    if (accepts)
        (void)step_on(&seat, SEAT_EVENT_ACCEPTED, 1);
    while (seat_is_live(&seat)) {
        if (seat.reminders == late)
            lose_days(&seat, now, days);
        now = seat_next_deadline(&policy, &seat);
        ck_assert_int_eq(step_at(&seat, SEAT_EVENT_TICK, (struct exam_delay){0}, now), WF_APPLIED);
    }
    ck_assert_int_eq(seat.reminders, accepts ? 3 : 1);
    return now;
}

/* Each of the four emails of an accepted seat, then the two of an unanswered offer. */
START_LOOP_TEST(a_reader_has_as_many_days_as_without_the_outage, 0, 6)
{
    for (int32_t days = 0; days <= 40; days++)
        ck_assert_int_eq(end_of_seat(_i < 4, _i % 4, days),
                         end_of_seat(_i < 4, -1, 0) + days * WF_DAY);
}
END_TEST

START_LOOP_TEST(a_reader_at_work_hears_that_the_seat_has_ended, 0, 5)
{
    static const enum seat_event_kind ends[] = {SEAT_EVENT_REPLACE, SEAT_EVENT_CLOSE,
                                                SEAT_EVENT_ASIDE, SEAT_EVENT_WITHDRAW,
                                                SEAT_EVENT_CLOSE};
    enum { NOTICE_CLOSED = 6 };
    static struct seat_event ending;
    struct seat seat = {.state = SEAT_OPENED, .handle = "P1", .reader = "R1", .due_until = WF_DAY},
                ended;
    struct seat_effects told = {0};
    ending.kind = ends[_i];
    if (_i == 4) {
        seat.state = SEAT_OFFERED;
        (void)strcpy(ending.why, "not-needed");
    }
    ck_assert_int_eq(seat_step(&policy, &seat, &ending, 40 * WF_DAY, &ended, &told).step,
                     WF_APPLIED);
    ck_assert_int_eq(told.notice, NOTICE_CLOSED);
}
END_TEST

static const char alphabet[] = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

static bool is_valid(const char *code)
{
    size_t sum = 0;
    for (size_t i = 0; i < EXAM_CODE - 1; i++)
        sum += (2 * i + 1) * strcspn(alphabet, (char[]){code[i], '\0'});
    return strspn(code, alphabet) == EXAM_CODE && code[EXAM_CODE - 1] == alphabet[sum % 32];
}

/* A wrong character of a code is noticed, whichever it is. */
START_TEST(a_code_checks_itself)
{
    char code[EXAM_CODE + 1];
    const uint8_t random[8] = {0x5a, 0x11, 0xfe, 0x70, 0x3c, 0x99, 0x08, 0xd3};
    exam_code(random, code);
    ck_assert(is_valid(code));
    for (int i = 0; i < EXAM_CODE; i++) {
        char right = code[i];
        for (const char *wrong = alphabet; *wrong; wrong++) {
            code[i] = *wrong;
            ck_assert_int_eq(is_valid(code), *wrong == right);
        }
        code[i] = right;
    }
}
END_TEST

TEST_MAIN("cells");
