/* links: standing_kit wf_renewal wf_policy wf_base */
/* The edges of a standing's rules: the last minutes of a day, a full list, and what an Undo must leave behind. */
#include "check_main.h"
#include "standing_history.h"
#include "standing_registry.h"
#include "standing_rules.h"
#include "standing_script.h"
#include "standing_summary.h"

#include <glib.h>
#include <stdio.h>

static const struct {
    const char *today;
    bool ends_something;
} evenings[] = {{"2026-12-30", false},
                {"2026-12-31", true},
                {"2027-01-01", false},
                {"2027-01-30", false},
                {"2027-01-31", true}};

START_LOOP_TEST(a_reminder_is_urgent_only_in_the_last_minutes_before_a_deadline, 0,
                sizeof evenings / sizeof evenings[0])
{
    script_play("2026-03-01 grant FS endorsed 2019-08-01");
    ticks_until(evenings[_i].today);
    struct standing_work view = standing_view(&policy, &state, day(evenings[_i].today));
    view.now = wf_policy_midnight(policy.book, view.association, view.today + 1) - WF_UNDO_WINDOW;
    ck_assert_int_eq(standing_is_urgent(&view), evenings[_i].ends_something);
    view.now--;
    ck_assert(!standing_is_urgent(&view));
}
END_TEST

START_TEST(a_full_list_of_sanctions_loses_only_its_oldest)
{
    script_play("at VAIMH; 2026-01-05 grant FS");
    for (int year = 2026; year < 2026 + STANDING_SANCTIONS_MAX; year++) {
        char steps[80];
        (void)snprintf(steps, sizeof steps, "%d-03-01 sanction; %d-04-01 lift", year, year);
        script_play(steps);
    }
    script_play("2060-03-01 sanction");
    ck_assert_int_eq(state.phase, STANDING_SANCTIONED);
    ck_assert_int_eq(state.sanction_count, STANDING_SANCTIONS_MAX);
    ck_assert_int_eq(state.sanctions[0].on, day("2027-03-01"));
}
END_TEST

START_LOOP_TEST(undo_is_offered_for_an_ordered_audit_but_not_for_a_drawn_one, 0, 2)
{
    script_play("at NAIMH; 2022-03-01 grant FS; 2024-10-05 member 2035-12-31; 2024-10-05 ethics; "
                "2024-10-05 attest");
    script_play(_i == 0 ? "2024-10-05 order" : "2024-10-05 submit");
    struct standing_case at = standing_case_at(&policy, &state, noon("2024-10-05"));
    struct standing_summary summary = standing_summarize(&at);
    ck_assert(summary.is_audited);
    ck_assert_int_eq(summary.can_undo_audit, _i == 0);
}
END_TEST

START_LOOP_TEST(a_joined_history_has_both_periods_whichever_record_came_first, 0, 2)
{
    const struct standing_point periods[2][2] = {
        {{.status = STANDING_IS_ACTIVE, .on = 100}, {.status = STANDING_IS_LAPSED, .on = 200}},
        {{.status = STANDING_IS_ACTIVE, .on = 300}, {.status = STANDING_IS_LAPSED, .on = 400}}};
    struct standing_point both[4];
    ck_assert_uint_eq(standing_history_join(periods[_i], 2, periods[1 - _i], 2, both), 4);
    for (int i = 0; i < 4; i++)
        ck_assert_int_eq(both[i].on, periods[i / 2][i % 2].on);
}
END_TEST

START_TEST(an_undone_sanction_leaves_no_break_although_the_person_had_returned)
{
    script_play("at MassAIMH; 2026-01-05 grant FA endorsed 2020-03-01; 2026-03-01 sanction; "
                "2026-06-01 lift; "
                "2026-06-02 attest; 2026-06-03 grant FA back asked; 2026-06-04 no-change sanction");
    ck_assert_int_eq(state.designations[0].since, day("2020-03-01"));
    ck_assert_int_eq(state.designations[0].active_since, day("2020-03-01"));
}
END_TEST

static const struct {
    const char *way_back, *undo;
} undone_returns[] = {
    {"2026-05-01 leave 2026-09-01; 2026-06-01 ethics; 2026-06-01 return", "no-change return"},
    {"2026-05-01 end resignation; 2026-06-01 grant FA asked", "no-grant FA on 2026-06-01"},
    {"2026-05-01 sanction; 2026-05-20 lift; 2026-05-21 attest; 2026-06-01 grant FA back asked",
     "no-grant FA on 2026-06-01"}};

START_LOOP_TEST(the_registry_forgets_the_day_of_an_undone_return, 0, G_N_ELEMENTS(undone_returns))
{
    char row[STANDING_VALUE_TEXT];
    script_play("at VAIMH; 2026-03-01 grant FA endorsed 2022-06-01; 2026-03-01 member 2035-06-30");
    script_play(undone_returns[_i].way_back);
    ck_assert_int_eq(state.designations[0].status, STANDING_IS_ACTIVE);
    script_act(undone_returns[_i].undo, "2026-06-02");
    standing_registry_ending(&state, 0, row);
    ck_assert_msg(g_str_has_prefix(row, "ended|2022-06-01|2026-05-01"), "%s", row);
}
END_TEST

/* The stored date is from before the association moved its due day. */
START_TEST(a_tick_with_nothing_else_to_do_follows_a_changed_due_day)
{
    script_play("2026-03-01 grant FS endorsed 2019-08-01");
    state.cycle.due = state.designations[0].term.due = day("2026-11-30");
    script_play("2026-03-02 tick");
    ck_assert_int_eq(state.cycle.due, day("2026-12-31"));
}
END_TEST

#define AT(member) offsetof(struct standing, member)
static const struct {
    size_t at;
    int32_t max;
} limits[] = {{AT(designation_count), 16},
              {AT(replaced_count), 16},
              {AT(returned_count), 16},
              {AT(payment_count), 32},
              {AT(activity_count), 512},
              {AT(sanction_count), 16},
              {AT(exception_count), 16},
              {AT(cycle.reminders), WF_REMINDERS_MAX},
              {AT(phase), STANDING_STATE_COUNT - 1},
              {AT(audit), STANDING_AUDIT_NEXT},
              {AT(leave_until), 0},
              {AT(return_on), 0}};

START_LOOP_TEST(a_record_beyond_a_limit_is_broken, 0, sizeof limits / sizeof limits[0])
{
    const char *broken = NULL;
    for (int32_t value = limits[_i].max; value <= limits[_i].max + 1; value++) {
        memcpy((char *)&state + limits[_i].at, &value, sizeof value);
        ck_assert_int_eq(standing_is_valid(&state, &broken), value == limits[_i].max);
    }
}
END_TEST

START_TEST(only_a_payment_of_a_past_renewal_makes_room)
{
    char words[80];
    script_play(
        "2026-03-01 grant FA endorsed 2022-06-01; 2026-11-01 member 2030-06-30; "
        "2026-11-01 hours h1 training 15 dei 2026-02-01..2026-09-01; 2026-11-01 ethics; "
        "2026-11-01 attest; 2026-11-01 submit FA; 2026-11-01 fee renewal 25; 2027-11-01 comes");
    for (int i = 0; i <= STANDING_PAYMENTS_MAX; i++) {
        (void)snprintf(words, sizeof words, "fee renewal 0.5 part-%02d", i);
        script_act(words, "2027-11-01");
    }
    script_tell(words, sizeof words);
    ck_assert_str_eq(words, "refused payments-full");
    ck_assert_int_eq(fee_missing("2027-11-01"), 2500 - 50 * STANDING_PAYMENTS_MAX);
    ck_assert_str_eq(state.payments[0].id, "part-00");
}
END_TEST

START_LOOP_TEST(of_two_records_joined_into_each_other_the_lower_id_goes_on, 0, 3)
{
    script_play("2026-03-01 grant FS endorsed 2019-08-01");
    struct standing theirs = state;
    struct standing_event event = event_of(STANDING_ON_JOINED, NULL);
    strcpy(theirs.person, _i == 0 ? "p0" : "p2");
    strcpy(event.join.continues_as, _i == 2 ? "p3" : theirs.person);
    ck_assert_int_eq(step(&event, noon("2026-03-02")).step, WF_APPLIED);
    event = event_of(STANDING_ON_JOINED, NULL);
    strcpy(event.join.ended_person, theirs.person);
    event.join.ended = &theirs;
    ck_assert_int_eq(step(&event, noon("2026-03-02")).step, WF_APPLIED);
    ck_assert_int_eq(state.phase, _i == 1 ? STANDING_CURRENT : STANDING_NONE);
    ck_assert_int_eq(effects.hands_on, _i != 1);
}
END_TEST

#define ASKS                                                                                       \
    "2028-05-04 member 2030-12-31; 2028-05-04 ethics; 2028-05-04 return; 2028-05-04 except x1 "    \
    "waive training"

static const struct {
    const char *lapsed, *other, *then;
    int32_t payments;
    enum standing_status status;
} returns[] = {
    {ASKS, "2028-05-01 archive FA", "fee reinstatement 150", 1, STANDING_IS_ACTIVE},
    {"2028-05-04 fee reinstatement 150", "2028-05-01 archive FA", "return", 1, STANDING_IS_LAPSED},
    {"2028-05-04 comes", "2028-05-01 archive FA", "fee reinstatement 150", 0, STANDING_IS_ARCHIVED},
    {ASKS, "2028-05-01 end resignation", "fee reinstatement 150", 1, STANDING_IS_ACTIVE},
    {ASKS, "2028-05-05 end resignation", "fee reinstatement 150", 0, STANDING_IS_ARCHIVED},
};

START_LOOP_TEST(after_a_join_a_return_goes_on_or_takes_no_money, 0,
                2 * (sizeof returns / sizeof returns[0]))
{
    struct standing records[2];
    script_play("at NAIMH; 2028-03-01 grant FA");
    script_play(returns[_i / 2].other);
    records[0] = state;
    state = (struct standing){0};
    script_play("2025-03-01 grant FA endorsed 2020-03-01");
    script_play(returns[_i / 2].lapsed);
    records[1] = state;
    state = records[_i % 2];
    struct standing_event event = event_of(STANDING_ON_JOINED, NULL);
    strcpy(event.join.ended_person, "p2");
    event.join.ended = &records[1 - _i % 2];
    ck_assert_int_eq(step(&event, noon("2028-05-06")).step, WF_APPLIED);
    ck_assert(state.phase != STANDING_RETURNING ||
              state.designations[0].status == STANDING_IS_LAPSED);
    script_act(returns[_i / 2].then, "2028-05-06");
    ck_assert_int_eq(state.payment_count, returns[_i / 2].payments);
    ck_assert_int_eq(state.designations[0].status, returns[_i / 2].status);
}
END_TEST

START_TEST(format_1_gets_the_dates_that_an_undo_needs)
{
    static const char *const stored[][2] = {
        {"d01",
         "1 1 1 3 2025-04-01 2025-12-31 2025-01-10 2025-03-01 0 app-1 2025-01-01 2025-01-01"},
        {"d02",
         "1 2 1 4 2025-04-02 2025-12-31 2025-01-10 2025-03-01 0 app-2 2025-01-01 2025-01-01"},
        {"d03",
         "1 5 1 6 2025-04-03 2025-12-31 2025-01-10 2025-03-01 0 app-3 2025-01-01 2025-01-01"},
        {"head", "1 returning VAIMH p1 0 2026-06-30 0 0 2026-02-01 2025-10-01 0"},
        {"more", "1 0 1 0 3a 2025-10-01"},
        {"p1", "1 pay-1 2500 2025-10-03"}};
    struct wf_fields fields = {0};
    struct wf_error error = {0};
    for (size_t i = 0; i < sizeof stored / sizeof stored[0]; i++)
        wf_fields_add(&fields, wf_bytes_of(stored[i][0]), wf_bytes_of(stored[i][1]));
    ck_assert_msg(standing_read(&fields, &state, &error) == 0, "%s", error.text);
    const struct standing_designation *all = state.designations;
    ck_assert(all[0].leave_on == day("2025-04-01") && all[0].leave_until == day("2026-02-01"));
    ck_assert(all[1].sanctioned_on == day("2025-04-02") && all[2].retired_on == day("2025-04-03"));
    ck_assert(all[0].active_since == day("2025-03-01") && !all[0].term.gives_rsc);
    ck_assert(state.payments[0].kind == STANDING_FEE_REINSTATEMENT && state.charge_count == 0);
    wf_fields_fini(&fields);
}
END_TEST

#define SIGNED_IN_NOVEMBER                                                                         \
    "; 2026-11-01 member 2030-06-30; 2026-11-01 ethics; 2026-11-01 attest; 2026-11-01 submit FA"

/* Loop 0: the person sends the form again.  Loop 1: the coordinator gives more time. */
START_LOOP_TEST(a_lapse_of_format_6_stays_until_someone_acts, 0, 2)
{
    script_play("at MI-AIMH; 2026-03-01 grant FA endorsed 2022-06-01" SIGNED_IN_NOVEMBER
                "; 2026-11-01 fee renewal 30; 2027-02-05 comes");
    ck_assert(state.designations[0].overdue);
    state.designations[0].takes_later_hours = false;
    script_act("hours h1 training 15 dei 2026-12-13..2026-12-13", "2027-02-05");
    struct standing_event round = event_of(STANDING_ON_INDEXED, NULL);
    (void)step(&round, noon("2027-02-06"));
    ck_assert(state.designations[0].overdue && effects.mail_count == 0);
    script_act(_i == 0 ? "submit FA on 2027-01-20" : "extend 2027-03-01", "2027-02-07");
    ck_assert_int_eq(state.cycle.due, day("2027-12-31"));
}
END_TEST

START_LOOP_TEST(hours_after_a_complete_renewal_settle_no_audit, 0, 2)
{
    script_play("at RIAIMH; 2025-03-01 grant FA endorsed 2020-03-01; 2027-10-05 member 2027-12-31; "
                "2027-10-05 ethics; 2027-10-05 attest; "
                "2027-10-05 hours h1 training 6 dei 2027-02-01..2027-09-01; 2027-10-05 submit FA");
    script_act(_i == 0 ? "hours h2 training 39 imh 2027-10-06..2027-11-01"
                       : "hours h2 training 39 imh 2027-09-06..2027-10-01",
               "2027-11-02");
    struct standing_work view = standing_view(&policy, &state, day("2027-11-02"));
    ck_assert_int_eq(standing_audit_is_short(&view), _i == 0);
}
END_TEST

TEST_MAIN("edges", .shared_fixture = add_tests_of_standing);
