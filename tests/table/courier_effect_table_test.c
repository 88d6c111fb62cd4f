/* links: courier_witness courier_cases wf_courier_core wf_base */
/* One letter, case by case. */
#include "check_main.h"
#include "courier_cases.h"
#include "effect_core.h"
#include "wf_days.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define AT ((wf_time)1700000000000)

static const struct effect_policy open_policy = {.full = false};

static struct effect given(enum effect_state state, uint32_t attempt)
{
    struct effect effect = {
        .state = state, .attempt = attempt, .due = AT, .requested = AT, .asked = AT};
    strcpy(effect.mail.template_name, "rating-invitation");
    strcpy(effect.mail.to_person, "p1");
    if (state == EFFECT_NONE)
        effect = (struct effect){0};
    return effect;
}

static struct effect_event event_of(enum effect_kind kind, uint32_t attempt)
{
    struct effect_event event = {.kind = kind, .attempt = attempt};
    if (kind == EFFECT_ON_REQUESTED)
        event.mail = given(EFFECT_SENDING, 1).mail;
    else
        strcpy(event.detail, "code");
    event.state = EFFECT_SENT;
    return event;
}

static const char *const states[] = {
#define EFFECT_STATE(symbol, name) name,
#include "effect_states.def"
#undef EFFECT_STATE
};
static const char *const events[] = {
#define WF_TRANSITIONS(event, ...) #event,
#include "effect_transitions.def"
#undef WF_TRANSITIONS
};
static struct case_table table;

START_TEST(every_cell_has_a_case)
{
    courier_cases_cover(&table, states, EFFECT_STATE_COUNT, events, EFFECT_KIND_COUNT);
}
END_TEST

START_LOOP_TEST(a_case_holds, 0, table.count)
{
    const struct case_row *row = &table.rows[_i];
    const char *was = row->column[0], *what = row->column[1];
    enum effect_state state = courier_case_word(was, states, EFFECT_STATE_COUNT);
    enum effect_kind kind = courier_case_word(what, events, EFFECT_KIND_COUNT);
    wf_time now = AT + strtoll(row->column[2], NULL, 10);
    char found[200] = "ignored";
    struct effect before = given(state, 2), after = {0};
    struct effect_event event = event_of(kind, courier_case_number(what, "attempt", 2));
    struct effect_effects effects = {0};
    const char *broken = NULL;
    before.mail.announces = state != EFFECT_NONE;
    enum wf_step step = effect_step(&open_policy, &before, &event, now, &after, &effects).step;
    if (step != WF_IGNORED) {
        ck_assert_int_eq(step, WF_APPLIED);
        ck_assert_msg(effect_is_valid(&after, &broken), "line %d: %s", row->line, broken);
        (void)snprintf(found, sizeof found, "applied %s%s%s%s%s%s", states[after.state],
                       effects.send ? " send" : "", effects.report ? " report" : "",
                       effects.notifies_late ? " late" : "", effects.ask_anew ? " anew" : "",
                       effects.end ? " end" : "");
    }
    ck_assert_msg(strcmp(found, row->column[3]) == 0, "line %d: %s", row->line, found);
}
END_TEST

/* Steps that must be applied, one after the other. */
static void step(struct effect *state, const struct effect_event *event, wf_time now,
                 struct effect_effects *effects)
{
    struct effect after = {0};
    *effects = (struct effect_effects){0};
    ck_assert_int_eq(effect_step(&open_policy, state, event, now, &after, effects).step,
                     WF_APPLIED);
    *state = after;
}

START_TEST(spec_2_10_a_refusal_of_us_is_never_an_attempt_of_the_letter)
{
    struct effect state = {0};
    struct effect_effects effects;
    struct effect_event event = event_of(EFFECT_ON_REQUESTED, 0);
    wf_time now = AT;
    step(&state, &event, now, &effects);
    for (uint32_t i = 1; i <= 3000; i++) { /* ten days, every five minutes */
        event = event_of(EFFECT_ON_REFUSED_US, i);
        step(&state, &event, now, &effects);
        ck_assert_int_eq(state.state, EFFECT_REFUSED);
        ck_assert(!effects.report);
        now += 5 * WF_MINUTE;
        event = event_of(EFFECT_ON_RELEASED, 0);
        step(&state, &event, now, &effects);
        ck_assert(effects.send);
    }
    event = event_of(EFFECT_ON_FAILED, state.attempt); /* the first that counts */
    step(&state, &event, now, &effects);
    ck_assert_int_eq(state.state, EFFECT_WAITING);
    ck_assert(state.due - now <= WF_MINUTE + WF_MINUTE / 4);
    event = event_of(EFFECT_ON_ACCEPTED, state.attempt);
    step(&state, &event, now, &effects);
    ck_assert(state.state == EFFECT_SENT && effects.report);
}
END_TEST

START_TEST(spec_2_11_who_asked_hears_once_that_it_is_late_and_then_by_how_many_days)
{
    struct effect state = {0};
    struct effect_effects effects;
    struct effect_event event = event_of(EFFECT_ON_REQUESTED, 0);
    event.mail.announces = true;
    event.meta.happened = AT - WF_MINUTE;
    step(&state, &event, AT, &effects);
    event = event_of(EFFECT_ON_REFUSED_US, 1);
    step(&state, &event, AT, &effects);
    ck_assert(effects.notifies_late);
    event = event_of(EFFECT_ON_RELEASED, 0);
    step(&state, &event, AT + 10 * WF_DAY - WF_MINUTE, &effects);
    event = event_of(EFFECT_ON_REFUSED_US, 2);
    step(&state, &event, AT + 10 * WF_DAY - WF_MINUTE, &effects);
    ck_assert(!effects.notifies_late);
    event = event_of(EFFECT_ON_RELEASED, 0);
    step(&state, &event, AT + 10 * WF_DAY - WF_MINUTE, &effects);
    event = event_of(EFFECT_ON_ACCEPTED, 3);
    step(&state, &event, AT + 10 * WF_DAY, &effects);
    ck_assert_int_eq(effect_days_late(&state), 10);
}
END_TEST

START_TEST(spec_2_11_half_a_day_is_not_late)
{
    ck_assert_int_eq(wf_days_lost(AT, AT + 12 * WF_HOUR), 0);
    ck_assert_int_eq(wf_days_lost(AT, AT + 12 * WF_HOUR + 1), 1);
    ck_assert_int_eq(wf_days_lost(AT, AT + WF_DAY), 1);
    ck_assert_int_eq(wf_days_lost(AT, AT + 10 * WF_DAY + WF_HOUR), 10);
    ck_assert_int_eq(wf_days_lost(AT, AT + 10 * WF_DAY + 13 * WF_HOUR), 11);
    ck_assert_int_eq(wf_days_lost(AT, AT - WF_DAY), 0);
}
END_TEST

START_TEST(spec_2_12_a_link_is_asked_for_anew)
{
    struct effect state = given(EFFECT_BOUNCED, 1);
    struct effect_effects effects;
    struct effect_event event = event_of(EFFECT_ON_RETRIED, 0);
    strcpy(state.mail.link_application, "MA-1");
    state.mail.asker = wf_address_make(WF_REFERENCE, "ratings", "MA-1");
    step(&state, &event, AT, &effects);
    ck_assert(state.state == EFFECT_ASKED_ANEW && effects.ask_anew && !effects.send);
    event = event_of(EFFECT_ON_REPLACED, 0);
    event.state = EFFECT_WITHDRAWN; /* the other one failed, and is itself in the list */
    step(&state, &event, AT, &effects);
    ck_assert(state.state == EFFECT_WITHDRAWN && !state.listed);
}
END_TEST

START_TEST(spec_2_13_held_until_its_time_and_withdrawn_until_it_has_left)
{
    struct effect state = {0}, other;
    struct effect_effects effects;
    struct effect_event event = event_of(EFFECT_ON_REQUESTED, 0);
    const struct effect_event withdrawn = event_of(EFFECT_ON_WITHDRAWN, 0);
    event.mail.not_before = AT + 30 * WF_MINUTE;
    step(&state, &event, AT, &effects);
    ck_assert(state.state == EFFECT_HELD && !effects.send);
    ck_assert_int_eq(effect_next_deadline(NULL, &state), AT + 30 * WF_MINUTE);
    other = state;
    step(&other, &withdrawn, AT, &effects);
    ck_assert(other.state == EFFECT_WITHDRAWN && effects.report);
    struct effect after = {0};
    ck_assert_int_eq(effect_step(&open_policy, &other, &withdrawn, AT, &after, &effects).step,
                     WF_IGNORED);
    event = event_of(EFFECT_ON_TICK, 0);
    step(&state, &event, AT + 30 * WF_MINUTE, &effects);
    step(&state, &withdrawn, AT + 30 * WF_MINUTE, &effects); /* it may be leaving this moment */
    ck_assert(state.state == EFFECT_SENDING && !effects.report);
    other = state;
    event = event_of(EFFECT_ON_ACCEPTED, 1);
    step(&state, &event, AT + 30 * WF_MINUTE, &effects);
    ck_assert(state.state == EFFECT_SENT && effects.report);
    event = event_of(EFFECT_ON_FAILED, 1);
    step(&other, &event, AT + 30 * WF_MINUTE, &effects);
    ck_assert(other.state == EFFECT_WITHDRAWN && effects.report);
}
END_TEST

START_TEST(spec_2_1_a_result_of_another_attempt_counts_only_if_accepted)
{
    struct effect before = given(EFFECT_SENDING, 2), after = {0};
    struct effect_effects effects = {0};
    for (unsigned kind = EFFECT_ON_FAILED; kind <= EFFECT_ON_UNCERTAIN; kind++) {
        struct effect_event event = event_of((enum effect_kind)kind, 1);
        ck_assert_int_eq(effect_step(&open_policy, &before, &event, AT, &after, &effects).step,
                         WF_IGNORED);
    }
    struct effect_event accepted = event_of(EFFECT_ON_ACCEPTED, 1);
    ck_assert_int_eq(effect_step(&open_policy, &before, &accepted, AT, &after, &effects).step,
                     WF_APPLIED);
    ck_assert_int_eq(after.state, EFFECT_SENT);
    ck_assert_uint_eq(after.possibly_twice, 1);
    struct effect_event unheard = event_of(EFFECT_ON_ACCEPTED, 3);
    ck_assert_int_eq(effect_step(&open_policy, &before, &unheard, AT, &after, &effects).step,
                     WF_IGNORED);
}
END_TEST

START_TEST(spec_2_1_requested_waits_while_the_mailer_is_full)
{
    struct effect_policy full = {.full = true};
    struct effect before = {0}, after = {0};
    struct effect_event event = event_of(EFFECT_ON_REQUESTED, 0);
    struct effect_effects effects = {0};
    struct wf_verdict verdict = effect_step(&full, &before, &event, AT, &after, &effects);
    ck_assert_int_eq(verdict.step, WF_LATER);
    ck_assert_uint_eq(verdict.later_ms, EFFECT_LATER_MS);
    /* but a tick is never put off */
    before = given(EFFECT_WAITING, 1);
    event = event_of(EFFECT_ON_TICK, 0);
    ck_assert_int_eq(effect_step(&full, &before, &event, AT, &after, &effects).step, WF_APPLIED);
}
END_TEST

START_TEST(spec_2_3_schedule_and_jitter)
{
    static const wf_time minutes[] = {1, 5, 30, 120, 300, 600, 840, 1440};
    struct effect state = {0};
    struct effect_event event = event_of(EFFECT_ON_REQUESTED, 0);
    wf_time now = AT;
    for (unsigned attempt = 1; attempt <= EFFECT_ATTEMPTS_MAX; attempt++) {
        struct effect after = {0};
        struct effect_effects effects = {0};
        ck_assert_int_eq(effect_step(&open_policy, &state, &event, now, &after, &effects).step,
                         WF_APPLIED);
        ck_assert(effects.send);
        ck_assert_uint_eq(after.attempt, attempt);
        state = after;
        event = event_of(EFFECT_ON_FAILED, attempt);
        memset(event.meta.entropy, (int)(attempt * 37), sizeof event.meta.entropy);
        effects = (struct effect_effects){0};
        ck_assert_int_eq(effect_step(&open_policy, &state, &event, now, &after, &effects).step,
                         WF_APPLIED);
        state = after;
        if (attempt == EFFECT_ATTEMPTS_MAX)
            break;
        wf_time wait = state.due - now, min = minutes[attempt - 1] * WF_MINUTE;
        ck_assert_msg(wait >= min && wait <= min + min / 4, "attempt %u waits %lld", attempt,
                      (long long)wait);
        now = state.due;
        event = event_of(EFFECT_ON_TICK, 0);
    }
    ck_assert_int_eq(state.state, EFFECT_GIVEN_UP);
}
END_TEST

START_TEST(spec_2_1_an_attempt_begins)
{
    struct effect before = {0}, after = {0};
    struct effect_effects effects = {0};
    struct effect_event event = event_of(EFFECT_ON_REQUESTED, 0);
    (void)effect_step(&open_policy, &before, &event, AT, &after, &effects);
    ck_assert_int_eq(after.requested, AT);
    ck_assert_int_eq(effect_next_deadline(&open_policy, &after), AT + 2 * WF_MINUTE);
    ck_assert_str_eq(after.mail.to_person, "p1");
}
END_TEST

START_TEST(spec_2_4_no_result_is_resent_or_held)
{
    struct effect before = given(EFFECT_SENDING, 1), after = {0};
    struct effect_effects effects = {0};
    struct effect_event tick = event_of(EFFECT_ON_TICK, 0);
    before.due = AT + EFFECT_OVERDUE;
    ck_assert_int_eq(effect_step(&open_policy, &before, &tick, AT, &after, &effects).step,
                     WF_IGNORED);
    wf_time late = before.due;
    ck_assert_int_eq(effect_step(&open_policy, &before, &tick, late, &after, &effects).step,
                     WF_APPLIED);
    ck_assert_int_eq(after.state, EFFECT_WAITING);
    ck_assert_uint_eq(after.possibly_twice, 1);
    ck_assert_str_eq(after.detail, "no result");

    before.mail.never_resends = true;
    ck_assert_int_eq(effect_step(&open_policy, &before, &tick, late, &after, &effects).step,
                     WF_APPLIED);
    ck_assert_int_eq(after.state, EFFECT_UNCERTAIN);
    ck_assert(effects.report);
}
END_TEST

/* The last attempt that counts is still to come after ten days of our own trouble. */
START_TEST(our_own_trouble_uses_up_no_attempt)
{
    struct effect state = given(EFFECT_SENDING, EFFECT_ATTEMPTS_MAX);
    struct effect_effects effects;
    const struct effect_event tick = event_of(EFFECT_ON_TICK, 0);
    wf_time now = AT;
    for (uint32_t stalls = 1; now < AT + 10 * WF_DAY; stalls++) {
        struct effect_event event = event_of(EFFECT_ON_STALLED, state.attempt);
        step(&state, &event, now, &effects);
        ck_assert(state.state == EFFECT_WAITING && !effects.report && !state.possibly_twice);
        ck_assert_int_eq(state.due - now, stalls < 5 ? WF_MINUTE : 15 * WF_MINUTE);
        ck_assert_int_eq(effect_is_stalled(&state), stalls >= 5);
        now = state.due;
        step(&state, &tick, now, &effects);
    }
    struct effect_event failed = event_of(EFFECT_ON_FAILED, state.attempt);
    step(&state, &failed, now, &effects);
    ck_assert(state.state == EFFECT_GIVEN_UP && !effect_is_stalled(&state));
}
END_TEST

START_LOOP_TEST(our_own_trouble_lengthens_no_wait, 0, 2)
{
    struct effect state = given(EFFECT_SENDING, 1);
    struct effect_effects effects;
    const struct effect_event tick = event_of(EFFECT_ON_TICK, 0);
    for (unsigned i = 0; i < 6; i++) {
        struct effect_event event = event_of(EFFECT_ON_STALLED, state.attempt);
        step(&state, _i ? &tick : &event, state.due, &effects);
        step(&state, &tick, state.due, &effects);
    }
    wf_time now = state.begun;
    struct effect_event failed = event_of(EFFECT_ON_FAILED, state.attempt);
    ck_assert(effect_is_stalled(&state));
    step(&state, &failed, now, &effects);
    ck_assert_int_eq(state.due - now, WF_MINUTE);
    ck_assert(!effect_is_stalled(&state));
}
END_TEST

START_TEST(spec_2_4_a_letter_that_always_crashes_the_courier_ends_on_the_list)
{
    struct effect state = given(EFFECT_SENDING, 1);
    struct effect_effects effects;
    const struct effect_event tick = event_of(EFFECT_ON_TICK, 0);
    while (!effect_ended(state.state) && state.attempt <= EFFECT_ATTEMPTS_MAX)
        step(&state, &tick, state.due, &effects);
    ck_assert_uint_eq(state.attempt, EFFECT_ATTEMPTS_MAX);
    ck_assert(state.state == EFFECT_UNCERTAIN && state.listed && effect_failed(state.state));
}
END_TEST

START_TEST(spec_2_5_no_address_three_times)
{
    struct effect before = given(EFFECT_SENDING, 3), after = {0};
    struct effect_effects effects = {0};
    struct effect_event event = event_of(EFFECT_ON_NO_ADDRESS, 3);
    before.missing = 2;
    ck_assert_int_eq(effect_step(&open_policy, &before, &event, AT, &after, &effects).step,
                     WF_APPLIED);
    ck_assert_int_eq(after.state, EFFECT_NO_ADDRESS);
    ck_assert(effects.report);
}
END_TEST

START_TEST(spec_2_5_a_link_does_not_wait_for_an_address)
{
    struct effect before = given(EFFECT_SENDING, 1), after = {0};
    struct effect_effects effects = {0};
    struct effect_event event = event_of(EFFECT_ON_NO_ADDRESS, 1);
    strcpy(before.mail.link_application, "MA-1");
    ck_assert_int_eq(effect_step(&open_policy, &before, &event, AT, &after, &effects).step,
                     WF_APPLIED);
    ck_assert_int_eq(after.state, EFFECT_NO_ADDRESS);
    ck_assert(effects.report);
}
END_TEST

START_TEST(spec_5_5_waiting_costs_no_attempt_and_gives_the_days_back)
{
    struct effect state = {0};
    struct effect_effects effects;
    struct effect_event event = event_of(EFFECT_ON_REQUESTED, 0);
    event.mail.announces = event.is_paced = event.is_delayed = true;
    step(&state, &event, AT, &effects);
    ck_assert(state.state == EFFECT_PACED && effects.notifies_late && !effects.send);
    ck_assert_int_eq(state.due, AT + 30 * WF_DAY);
    for (uint32_t i = 1; i <= 2 * EFFECT_ATTEMPTS_MAX; i++) {
        event = event_of(EFFECT_ON_RELEASED, 0);
        step(&state, &event, AT + 3 * WF_DAY, &effects);
        ck_assert_int_eq(effect_days_late(&state), 3);
        event = event_of(EFFECT_ON_PACED, i);
        step(&state, &event, AT + 3 * WF_DAY, &effects);
    }
    ck_assert(state.uncounted == state.attempt && !state.possibly_twice);
}
END_TEST

START_LOOP_TEST(spec_5_5_a_link_that_would_arrive_dead_is_dropped, 0, 2)
{
    struct effect state = {0};
    struct effect_effects effects;
    struct effect_event event = event_of(EFFECT_ON_REQUESTED, 0);
    event.is_paced = true;
    strcpy(event.mail.template_name, "staff-link");
    step(&state, &event, AT, &effects);
    event = event_of(_i ? EFFECT_ON_TICK : EFFECT_ON_RELEASED, 0);
    step(&state, &event, AT + 10 * WF_MINUTE, &effects);
    ck_assert(state.state == EFFECT_WITHDRAWN && !effects.send);
}
END_TEST

START_TEST(spec_2_7_retention)
{
    struct effect before = given(EFFECT_SENDING, 1), after = {0};
    struct effect_effects effects = {0};
    struct effect_event event = event_of(EFFECT_ON_ACCEPTED, 1);
    (void)effect_step(&open_policy, &before, &event, AT, &after, &effects);
    ck_assert_int_eq(effect_next_deadline(&open_policy, &after), AT + 30 * WF_DAY);
    ck_assert(effect_next_deadline(&open_policy, &(struct effect){0}) == WF_NEVER);
}
END_TEST

START_LOOP_TEST(spec_5_3_a_letter_that_always_comes_back_ends_and_no_day_counts_twice, 0, 2)
{
    struct effect state = given(EFFECT_WAITING, 1);
    struct effect_effects effects = {0};
    int32_t days = 0;
    state.mail.announces = true;
    while (state.state == EFFECT_WAITING && state.attempt < EFFECT_ATTEMPTS_MAX) {
        wf_time now = state.due;
        struct effect_event event = event_of(EFFECT_ON_TICK, 0);
        step(&state, &event, now, &effects);
        event = event_of(EFFECT_ON_ACCEPTED, state.attempt);
        step(&state, &event, now, &effects);
        days += effect_days_late(&state);
        event = event_of(EFFECT_ON_SENT_BACK, 0);
        event.is_our_fault = _i;
        step(&state, &event, now, &effects);
        ck_assert(_i || !effects.notifies_late);
    }
    ck_assert(state.state == EFFECT_GIVEN_UP && state.listed && !state.late);
    ck_assert_uint_eq(state.attempt, EFFECT_ATTEMPTS_MAX);
    ck_assert_int_eq(effects.report, !_i);
    ck_assert_int_eq(days, _i ? wf_days_lost(AT, state.begun) : 0);
}
END_TEST

START_TEST(spec_2_11_after_a_full_mailbox_only_our_own_delay_gives_days_back)
{
    struct effect state = given(EFFECT_SENT, 1);
    struct effect_effects effects = {0};
    struct effect_event event = event_of(EFFECT_ON_SENT_BACK, 0);
    state.mail.announces = true;
    step(&state, &event, AT + 5 * WF_DAY, &effects);
    wf_time due = state.due;
    event = event_of(EFFECT_ON_TICK, 0);
    step(&state, &event, due, &effects);
    event = event_of(EFFECT_ON_REFUSED_US, state.attempt);
    step(&state, &event, due, &effects);
    ck_assert(effects.notifies_late);
    event = event_of(EFFECT_ON_RELEASED, 0);
    step(&state, &event, due + 2 * WF_DAY, &effects);
    ck_assert_int_eq(effect_days_late(&state), 2);
}
END_TEST

static void load(void)
{
    case_table_read(&table, WF_SOURCE_DIR "/tests/table/courier_effect.cases");
}

static void unload(void)
{
    case_table_free(&table);
}

/* A fork costs more than a case. */
TEST_MAIN("SPEC 2", .load = load, .unload = unload, .is_unforked = true);
