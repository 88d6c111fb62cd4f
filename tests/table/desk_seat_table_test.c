/* links: desk_witness transitions_kit desk_core */
/* Every cell: what happens to a seat and to a reader in that state. */
#include "check_main.h"
#include "desk_reader_core.h"
#include "desk_seat_core.h"

#include "cells.h"
#include "kit/one_material.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const wf_time now = INT64_C(1800000000000);
static struct wf_materials *book;
static struct desk_seat_policy policy;

static const char *const states[] = {
#define DESK_SEAT_STATE(symbol, name) name,
#include "desk_seat_states.def"
#undef DESK_SEAT_STATE
    NULL};
static const char *const events[] = {
#define WF_TRANSITIONS(event, ...) #event,
#include "desk_seat_transitions.def"
#undef WF_TRANSITIONS
    NULL};
static const char *const codes[] = {
#define DESK_SEAT_REASON(symbol, code, text) code,
#include "desk_seat_reasons.def"
#undef DESK_SEAT_REASON
    NULL};
static const char *const reader_states[] = {"new", "known", NULL};
static const char *const reader_events[] = {
#define WF_TRANSITIONS(event, ...) #event,
#include "desk_reader_transitions.def"
#undef WF_TRANSITIONS
    NULL};
static const char *const reader_codes[] = {
#define DESK_READER_REASON(symbol, code, text) code,
#include "desk_reader_reasons.def"
#undef DESK_READER_REASON
    NULL};

static void setup(void)
{
    struct wf_exam_form *form = calloc(1, sizeof *form);
    book = one_material(WF_MATERIAL_EXAM, "small", 0, form);
    form->material = book->all[0];
    strcpy(form->name, "small");
    form->prompt_count = 1;
    strcpy(form->prompts[0].id, "one");
    form->criterion_count = 2;
    form->comment_count = 2;
    for (int i = 0; i < 2; i++) {
        (void)snprintf(form->criteria[i].id, sizeof form->criteria[i].id, "trait%d", i + 1);
        form->criteria[i].max = 5;
        (void)snprintf(form->comments[i].id, sizeof form->comments[i].id, "comment-%d", i + 1);
    }
    policy.book = book;
}

static void teardown(void)
{
    free(book->all[0]->body);
}

static struct desk_seat_state in_state(enum desk_seat_state_name name)
{
    struct desk_seat_state state = {.state = name};
    if (name == DESK_SEAT_UNKNOWN)
        return state;
    strcpy(state.reader, "R1");
    strcpy(state.form, "small");
    strcpy(state.language, "en");
    state.text_version = state.sheet_version = 1;
    state.offered_at = now - WF_DAY;
    if (desk_seat_is_there(&state))
        state.text = (struct desk_seat_paper){.length = 99, .sha256 = {1}};
    else
        state.wipe_at = now;
    if (name == DESK_SEAT_LOCKED) {
        state.sheet.length = 9;
        state.locked_at = state.saved_at = now - 1;
        state.sheet_sha256[0] = 8;
    }
    return state;
}

static struct desk_seat_event event_of(enum desk_seat_event_kind kind)
{
    struct desk_seat_event event = {.kind = kind,
                                    .reader = "R1",
                                    .form = "small",
                                    .language = "en",
                                    .text_version = kind == DESK_SEAT_EVENT_TEXT ? 2 : 1,
                                    .text = {.length = 77},
                                    .sheet_version = kind == DESK_SEAT_EVENT_ALLOWED ? 2 : 1,
                                    .sheet = {.length = 55},
                                    .sheet_sha256 = {9},
                                    .prompt = "one",
                                    .known = DESK_SEAT_KNOWN_NO,
                                    .reason = "other"};
    event.entered.score_count = 2;
    strcpy(event.entered.scores[0].criterion, "trait1");
    strcpy(event.entered.scores[1].criterion, "trait2");
    event.entered.scores[0].points = event.entered.scores[1].points = 5;
    return event;
}

static struct desk_seat_state after;
static struct desk_seat_effects effects;

static struct wf_verdict step(const struct desk_seat_state *before,
                              const struct desk_seat_event *event)
{
    memset(&after, 0, sizeof after);
    memset(&effects, 0, sizeof effects);
    return desk_seat_step(&policy, before, event, now, &after, &effects);
}

static void play_seat(const struct cell *cell, struct wf_buffer *then)
{
    const char *broken = "";
    struct desk_seat_state before = in_state((enum desk_seat_state_name)cell->state), kept = before;
    struct desk_seat_event event = event_of((enum desk_seat_event_kind)cell->event);
    memset(&effects, 0, sizeof effects);
    struct wf_verdict verdict =
        desk_seat_step(&policy, &before, &event, now + cell->day * WF_DAY, &after, &effects);
    cell_verdict(then, verdict, codes, states[after.state]);
    cell_effect(then, effects.list, "list");
    cell_effect(then, effects.report, "report");
    cell_effect(then, effects.text == DESK_SEAT_PUT, "put text");
    cell_effect(then, effects.text == DESK_SEAT_DROP, "drop text");
    cell_effect(then, effects.sheet == DESK_SEAT_PUT, "put sheet");
    cell_effect(then, effects.sheet == DESK_SEAT_DROP, "drop sheet");
    cell_effect(then, effects.forget_below > 0, "forget keys");
    ck_assert(!memcmp(&before, &kept, sizeof kept));
    ck_assert_msg(verdict.step != WF_APPLIED || desk_seat_is_valid(&after, &broken), "line %d: %s",
                  cell->line, broken);
}

START_TEST(every_cell_of_a_seat)
{
    ck_assert(cells_hold(WF_SOURCE_DIR "/tests/table/desk_seat.cases", states, events, play_seat));
}
END_TEST

START_TEST(nobody_else_acts)
{
    for (int state = 0; state < DESK_SEAT_STATE_COUNT; state++)
        for (int kind = DESK_SEAT_EVENT_ACCEPT; kind < DESK_SEAT_EVENT_COUNT; kind++) {
            struct desk_seat_state before = in_state((enum desk_seat_state_name)state);
            struct desk_seat_event event = event_of((enum desk_seat_event_kind)kind);
            strcpy(event.reader, "R2");
            struct wf_verdict verdict = step(&before, &event);
            ck_assert(verdict.step == WF_REFUSED && verdict.reason == DESK_SEAT_GONE);
        }
}
END_TEST

static void sheet_is(enum desk_seat_reason reason, const struct seat_sheet *sheet, bool draft)
{
    enum desk_seat_reason found = desk_seat_check_sheet(book->all[0]->body, sheet, draft);
    ck_assert_msg(found == reason, "%s, not %s", codes[found], codes[reason]);
}

START_TEST(a_sheet_outside_the_rubric_is_refused)
{
    const struct seat_sheet whole = event_of(DESK_SEAT_EVENT_SUBMIT).entered;
    struct seat_sheet sheet = whole;
    sheet_is(DESK_SEAT_NO_REASON, &whole, false);
    sheet.scores[1].points = 6;
    sheet_is(DESK_SEAT_OUT_OF_RUBRIC, &sheet, true);
    sheet.scores[1].points = -2;
    sheet_is(DESK_SEAT_OUT_OF_RUBRIC, &sheet, false);
    sheet.scores[1].points = DESK_SEAT_NO_POINTS;
    sheet_is(DESK_SEAT_NO_REASON, &sheet, true);
    sheet_is(DESK_SEAT_SCORE_MISSING, &sheet, false);
    sheet = whole;
    sheet.score_count = 1;
    sheet_is(DESK_SEAT_SCORE_MISSING, &sheet, false);
    sheet = whole;
    strcpy(sheet.scores[1].criterion, "trait1");
    sheet_is(DESK_SEAT_CRITERION_TWICE, &sheet, false);
    strcpy(sheet.scores[1].criterion, "trait9");
    sheet_is(DESK_SEAT_CRITERION_UNKNOWN, &sheet, true);
    sheet = whole;
    sheet.comment_count = 2;
    strcpy(sheet.comments[0], "comment-1");
    strcpy(sheet.comments[1], "comment-1");
    sheet_is(DESK_SEAT_COMMENT_TWICE, &sheet, true);
    strcpy(sheet.comments[1], "comment-9");
    sheet_is(DESK_SEAT_COMMENT_UNKNOWN, &sheet, true);
}
END_TEST

static void refuses(const struct desk_seat_state *before, const struct desk_seat_event *event,
                    enum desk_seat_reason reason)
{
    struct wf_verdict verdict = step(before, event);
    ck_assert_int_eq(verdict.step, WF_REFUSED);
    ck_assert_msg(verdict.reason == reason, "%s, not %s", codes[verdict.reason], codes[reason]);
}

START_TEST(pauses_versions_and_second_times)
{
    struct desk_seat_state seat = in_state(DESK_SEAT_OPENED);
    struct desk_seat_event submit = event_of(DESK_SEAT_EVENT_SUBMIT),
                           save = event_of(DESK_SEAT_EVENT_SAVE);
    struct desk_seat_event other = event_of(DESK_SEAT_EVENT_QUESTION);
    seat.paused = true;
    refuses(&seat, &submit, DESK_SEAT_PAUSED);
    ck_assert_int_eq(step(&seat, &save).step, WF_APPLIED);
    ck_assert_int_eq(step(&seat, &other).step, WF_IGNORED);
    seat.paused = false;
    strcpy(other.prompt, "nine");
    refuses(&seat, &other, DESK_SEAT_PROMPT_UNKNOWN);
    submit.text_version = 2;
    refuses(&seat, &submit, DESK_SEAT_TEXT_CHANGED);
    submit.sheet_version = 2;
    refuses(&seat, &submit, DESK_SEAT_SHEET_CHANGED);
    seat = in_state(DESK_SEAT_ACCEPTED);
    seat.paused = true;
    other = event_of(DESK_SEAT_EVENT_OPEN);
    refuses(&seat, &other, DESK_SEAT_PAUSED);
    other = event_of(DESK_SEAT_EVENT_TEXT);
    ck_assert_int_eq(step(&seat, &other).step, WF_APPLIED);
    ck_assert(!after.paused && after.text_version == 2);
    seat.text_version = 2;
    ck_assert_int_eq(step(&seat, &other).step, WF_IGNORED);
    other = event_of(DESK_SEAT_EVENT_RECUSE);
    strcpy(other.reason, "because");
    refuses(&seat, &other, DESK_SEAT_REASON_WANTED);
}
END_TEST

START_TEST(what_is_locked_stays_locked)
{
    struct desk_seat_state seat = in_state(DESK_SEAT_LOCKED);
    struct desk_seat_event submit = event_of(DESK_SEAT_EVENT_SUBMIT),
                           known = event_of(DESK_SEAT_EVENT_KNOWN);
    struct desk_seat_event correct = event_of(DESK_SEAT_EVENT_CORRECT),
                           allowed = event_of(DESK_SEAT_EVENT_ALLOWED);
    memcpy(submit.sheet_sha256, seat.sheet_sha256, 32);
    ck_assert_int_eq(step(&seat, &submit).step, WF_IGNORED); /* the button pressed twice */
    known.known = DESK_SEAT_KNOWN_NONE;
    refuses(&seat, &known, DESK_SEAT_KNOWN_WANTED);
    seat.known = DESK_SEAT_KNOWN_YES;
    known.known = DESK_SEAT_KNOWN_NO;
    refuses(&seat, &known, DESK_SEAT_ANSWERED_ALREADY);
    seat.correction_asked = true;
    refuses(&seat, &correct, DESK_SEAT_ASKED_ALREADY);
    allowed.sheet_version = 3;
    ck_assert_int_eq(step(&seat, &allowed).step, WF_IGNORED);
    allowed.sheet_version = 2;
    ck_assert_int_eq(step(&seat, &allowed).step, WF_APPLIED);
    ck_assert(after.sheet_version == 2 && !after.known && !after.correction_asked);
    ck_assert_uint_eq(after.sheet.length, seat.sheet.length);
}
END_TEST

/* ---- readers ---- */

static struct desk_reader_state reader, next;
static struct desk_reader_effects wants;

static struct wf_verdict tell(const struct desk_reader_event *event, wf_time at)
{
    const char *broken = NULL;
    memset(&next, 0, sizeof next);
    memset(&wants, 0, sizeof wants);
    struct wf_verdict verdict = desk_reader_step(NULL, &reader, event, at, &next, &wants);
    if (verdict.step == WF_APPLIED) {
        ck_assert_msg(desk_reader_is_valid(&next, &broken), "%s", broken);
        reader = next;
    }
    return verdict;
}

static enum wf_step sign_in(uint32_t link, uint8_t session, wf_time at)
{
    struct desk_reader_event event = {.kind = DESK_READER_EVENT_SIGNED_IN,
                                      .link = link,
                                      .until_day = (uint32_t)(now / WF_DAY),
                                      .session_sha256 = {session}};
    return tell(&event, at).step;
}

static enum wf_step list(int number, const char *state)
{
    struct desk_reader_event event = {.kind = DESK_READER_EVENT_LISTED, .seat.due = number};
    (void)snprintf(event.seat.code, sizeof event.seat.code, "C%02d", number % 100);
    (void)snprintf(event.seat.state, sizeof event.seat.state, "%s", state);
    return tell(&event, now).step;
}

static void play_reader(const struct cell *cell, struct wf_buffer *then)
{
    struct desk_reader_event event = {.kind = (enum desk_reader_event_kind)cell->event,
                                      .seat = {.code = "C1", .state = "offered"},
                                      .link = 1,
                                      .until_day = (uint32_t)(now / WF_DAY) + 1,
                                      .session_sha256 = {7}};
    memset(&reader, 0, sizeof reader);
    reader.state = (enum desk_reader_state_name)cell->state;
    if (reader.state == DESK_READER_KNOWN)
        reader.sessions[0] = (struct desk_reader_session){.sha256 = {7}, .until = now};
    struct wf_verdict verdict = tell(&event, now + cell->day * WF_DAY);
    cell_verdict(then, verdict, reader_codes, reader_states[reader.state]);
    cell_effect(then, wants.want_link, "ask for link");
}

START_TEST(every_cell_of_a_reader)
{
    ck_assert(cells_hold(WF_SOURCE_DIR "/tests/table/desk_reader.cases", reader_states,
                         reader_events, play_reader));
}
END_TEST

START_TEST(a_link_is_good_once)
{
    memset(&reader, 0, sizeof reader);
    ck_assert_int_eq(sign_in(5, 1, now), WF_APPLIED);
    ck_assert_int_eq(sign_in(5, 2, now), WF_REFUSED);
    ck_assert_int_eq(sign_in(3, 3, now), WF_APPLIED);
    ck_assert_int_eq(sign_in(3, 3, now), WF_REFUSED);
    ck_assert_int_eq(sign_in(0, 3, now), WF_REFUSED);
    ck_assert_int_eq(sign_in(5 + DESK_READER_LINKS_REMEMBERED, 5, now), WF_APPLIED);
    ck_assert_int_eq(sign_in(5, 6, now), WF_REFUSED);
    ck_assert_int_eq(sign_in(4, 6, now), WF_REFUSED); /* older than what is remembered */
    ck_assert_int_eq(sign_in(8, 6, now), WF_APPLIED);
    ck_assert_int_eq(sign_in(9, 7, (now / WF_DAY + 1) * WF_DAY - 1), WF_APPLIED);
    ck_assert_int_eq(sign_in(10, 8, (now / WF_DAY + 1) * WF_DAY), WF_REFUSED);
}
END_TEST

/* A link that was sent after the change may have been used before the desk hears of it. */
START_LOOP_TEST(a_new_address_ends_earlier_links_and_all_sessions, 0, 3)
{
    const uint32_t used[] = {1, 5, 7};
    const struct desk_reader_event ended = {.kind = DESK_READER_EVENT_LINKS_ENDED, .link = 5};
    memset(&reader, 0, sizeof reader);
    ck_assert_int_eq(sign_in(used[_i], 1, now), WF_APPLIED);
    ck_assert_int_eq(tell(&ended, now).step, WF_APPLIED);
    ck_assert_ptr_null(desk_reader_session_find(&reader, (const uint8_t[32]){1}, now));
    for (uint32_t link = 1; link <= 5; link++)
        ck_assert_int_eq(sign_in(link, 2, now), WF_REFUSED);
    ck_assert_int_eq(sign_in(6, 2, now), WF_APPLIED);
}
END_TEST

START_TEST(four_sessions_and_a_day)
{
    memset(&reader, 0, sizeof reader);
    for (uint8_t i = 1; i <= 5; i++)
        ck_assert_int_eq(sign_in(i, i, now), WF_APPLIED);
    const uint8_t first[32] = {1}, last[32] = {5};
    ck_assert_ptr_null(desk_reader_session_find(&reader, first, now));
    ck_assert_ptr_nonnull(desk_reader_session_find(&reader, last, now + DESK_READER_SESSION - 1));
    ck_assert_ptr_null(desk_reader_session_find(&reader, last, now + DESK_READER_SESSION));
    ck_assert_int_eq(desk_reader_next_deadline(NULL, &reader), now + DESK_READER_SESSION);
    struct desk_reader_event tick = {.kind = DESK_READER_EVENT_TICK};
    ck_assert_int_eq(tell(&tick, now + DESK_READER_SESSION).step, WF_APPLIED);
    ck_assert_int_eq(desk_reader_next_deadline(NULL, &reader), WF_NEVER);
    struct desk_reader_event asked = {.kind = DESK_READER_EVENT_LINK_ASKED};
    ck_assert_int_eq(tell(&asked, now).step, WF_APPLIED);
    ck_assert_int_eq(tell(&asked, now + DESK_READER_LINK_PAUSE - 1).step, WF_IGNORED);
    ck_assert_int_eq(tell(&asked, now + DESK_READER_LINK_PAUSE).step, WF_APPLIED);
}
END_TEST

START_TEST(a_list_full_of_work_waits_and_one_with_locked_sheets_goes_on)
{
    memset(&reader, 0, sizeof reader);
    for (int i = DESK_READER_SEATS_MAX; i > 0; i--)
        ck_assert_int_eq(list(i, "offered"), WF_APPLIED);
    ck_assert_int_eq(list(90, "offered"), WF_LATER);
    ck_assert_int_eq(list(9, "locked"), WF_APPLIED);
    ck_assert_int_eq(list(8, "locked"), WF_APPLIED); /* due before 9 */
    ck_assert_int_eq(list(91, "offered"), WF_APPLIED);
    ck_assert_ptr_null(desk_reader_seat_find(&reader, "C08"));
    ck_assert_ptr_nonnull(desk_reader_seat_find(&reader, "C09"));
    ck_assert_ptr_nonnull(desk_reader_seat_find(&reader, "C91"));
    ck_assert_int_eq(list(8, ""), WF_IGNORED);
    ck_assert_int_eq(list(7, ""), WF_APPLIED);
    ck_assert_int_eq(list(7, ""), WF_IGNORED);
    ck_assert_ptr_null(desk_reader_seat_find(&reader, "C07"));
    ck_assert_ptr_nonnull(desk_reader_seat_find(&reader, "C64"));
    ck_assert_int_eq(list(90, "offered"), WF_APPLIED);
}
END_TEST

static void expect_broken(const struct desk_seat_state *one, const struct desk_reader_state *other,
                          const char *words)
{
    const char *broken = "stale";
    const char *said =
        desk_seat_is_valid(one, &broken) && desk_reader_is_valid(other, &broken) ? "sound" : broken;
    ck_assert_msg(strstr(said, words), "%s: %s", words, said);
}

START_TEST(each_invariant_fails_alone)
{
    const struct desk_seat_state locked = {.state = DESK_SEAT_LOCKED,
                                           .reader = "R",
                                           .form = "f",
                                           .sheet_version = 1,
                                           .text_version = 1,
                                           .text.length = 1,
                                           .sheet.length = 1,
                                           .locked_at = 1};
    const struct desk_reader_state known = {.state = DESK_READER_KNOWN};
    struct desk_seat_state one;
    struct desk_reader_state other;
#define AFTER(words, ...)                                                                          \
    (one = locked, other = known, __VA_ARGS__, expect_broken(&one, &other, words))
    AFTER("has a state", one.state = DESK_SEAT_UNKNOWN);
    AFTER("has a state", one.state = DESK_SEAT_STATE_COUNT);
    AFTER("has a reader", one.reader[0] = 0);
    AFTER("has a reader", one.form[0] = 0);
    AFTER("has a reader", one.sheet_version = 0);
    AFTER("has a reader", one.text_version = 0);
    AFTER("a text is there", one.text.length = 0);
    AFTER("a sheet and a time", one.sheet.length = 0);
    AFTER("a sheet and a time", one.locked_at = 0);
    AFTER("no time of locking", one.state = DESK_SEAT_OPENED);
    AFTER("only after locking", one.state = DESK_SEAT_OPENED, one.locked_at = 0,
          one.known = DESK_SEAT_KNOWN_NO);
    AFTER("is wiped", one.wipe_at = 1);
    AFTER("stored is known", other.state = 0);
    AFTER("by code", other.seats[1].code[0] = 'A');
    AFTER("by code", other.seats[0].code[0] = other.seats[1].code[0] = 'A');
    AFTER("oldest first", other.sessions[1].until = 1);
    AFTER("oldest first", other.sessions[0].until = 2, other.sessions[1].until = 1);
    AFTER("sound", other.sessions[0].until = other.sessions[1].until = 1);
    AFTER("highest link", other.link_highest = 1);
}
END_TEST

TEST_MAIN("cells", .before_all = setup, .after_all = teardown);
