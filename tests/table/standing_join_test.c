/* links: renewal_witness standing_kit standing_core wf_policy wf_base */
/* Two standings of one person become one: nothing is lost, and nothing counts twice. */
#include "check_main.h"
#include "standing_script.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FA "2026-03-01 grant FA endorsed 2022-06-01"
#define ECFA "2026-03-01 grant FA ECMH endorsed 2021-06-01 app app-2"
#define MEMBER "; 2026-11-01 member 2030-06-30"
#define HOURS "; 2026-11-01 hours h1 training 15 dei 2026-02-01..2026-09-01"
#define SIGNED "; 2026-11-01 ethics; 2026-11-01 attest"
#define PAID "; 2026-11-01 fee renewal 25 pay-1"
#define FORM "; 2026-11-01 submit FA"
#define RENEWED FA MEMBER HOURS SIGNED PAID FORM
#define LAPSED "2025-03-01 grant FS endorsed 2020-06-01"
#define VA "at VAIMH; " /* a first renewal needs only membership there */
#define PASSED VA "2026-03-01 grant FA; 2026-03-01 member 2030-06-30"
#define VA_SENT VA FA HOURS SIGNED "; 2026-11-01 fee renewal 55" FORM

static const struct {
    const char *what, *one, *other, *today, *state;
    int payments, fee_missing;
    bool are_same; /* the answer of whoever joins them */
} cases[] = {
    {"each has a part of the renewal", FA MEMBER HOURS SIGNED, FA HOURS PAID FORM, "2026-11-02",
     "current due 2027-12-31: FA-IMH active", 1, 25, false},
    {"only the payment", FA, FA PAID, "2026-11-02", "open due 2026-12-31: FA-IMH active", 1, 0,
     false},
    {"one payment on both", FA PAID, FA "; 2026-11-01 fee renewal 25 sheet-7", "2026-11-02",
     "open due 2026-12-31: FA-IMH active", 1, 0, true},
    {"one ID on both needs no answer", FA PAID, FA PAID, "2026-11-02",
     "open due 2026-12-31: FA-IMH active", 1, 0, false},
    {"two checks of one day and amount", FA "; 2026-11-01 fee renewal 10 a",
     FA "; 2026-11-01 fee renewal 10 b", "2026-11-02", "open due 2026-12-31: FA-IMH active", 2, 5,
     false},
    {"a twin by ID is no other's twin", FA "; 2026-11-01 fee renewal 10 c",
     FA "; 2026-11-01 fee renewal 10 b; 2026-11-01 fee renewal 10 c", "2026-11-02",
     "open due 2026-12-31: FA-IMH active", 2, 5, true},
    {"two real ones on one day", FA "; 2026-11-01 fee renewal 10 a",
     FA "; 2026-11-01 fee renewal 10 b; 2026-11-01 fee renewal 10 c", "2026-11-02",
     "open due 2026-12-31: FA-IMH active", 2, 5, true},
    {"two payments under one ID", FA "; 2026-11-01 fee renewal 10 a",
     FA "; 2026-10-20 fee renewal 15 a", "2026-11-02", "open due 2026-12-31: FA-IMH active", 2, 0,
     false},
    {"last year's payment does not pay again", RENEWED,
     "2027-03-01 import FA i1 endorsed 2022-06-01 until 2027-12-31; 2027-03-01 release i1",
     "2027-11-02", "open due 2027-12-31: FA-IMH active", 1, 25, false},
    {"nor does one for a renewal that a list shows as made", FA PAID,
     "2027-03-01 import FA i1 endorsed 2022-06-01 until 2027-12-31; 2027-03-01 release i1",
     "2027-11-02", "open due 2027-12-31: FA-IMH active", 1, 25, false},
    {"one has renewed", RENEWED, FA, "2026-11-02", "current due 2027-12-31: FA-IMH active", 1, 25,
     false},
    {"it has ended since", RENEWED "; 2026-11-01 end resignation", FA, "2026-11-02",
     "current due 2027-12-31: FA-IMH active", 1, 25, false},
    {"it has moved since", RENEWED "; 2026-11-01 transfer VAIMH", FA, "2026-11-02",
     "current due 2027-12-31: FA-IMH active", 1, 25, false},
    {"a first renewal that was not the first", VA FA, PASSED, "2026-11-02",
     "open due 2026-12-31: FA-IMH active", 0, -1, false},
    {"unless the other has renewed", VA_SENT MEMBER, PASSED, "2026-11-02",
     "current due 2027-12-31: FA-IMH active", 1, -1, false},
    {"or the two complete it", VA_SENT, PASSED HOURS, "2026-11-02",
     "current due 2027-12-31: FA-IMH active", 1, -1, false},
    {"it is the first by either date", VA "2026-02-01 grant FA", PASSED, "2026-11-02",
     "current due 2027-12-31: FA-IMH active", 0, -1, false},
    {"one has nothing", FA PAID, "2026-11-01 member 2030-06-30", "2026-11-02",
     "open due 2026-12-31: FA-IMH active", 1, 0, false},
    {"a waiver", FA MEMBER HOURS SIGNED FORM, FA HOURS "; 2026-11-01 except x1 waive renewal-fee",
     "2026-11-02", "current due 2027-12-31: FA-IMH active", 0, 25, false},
    {"more time", FA "; 2026-12-20 extend 2027-03-31", FA, "2027-01-10",
     "open due 2026-12-31: FA-IMH active", 0, 25, false},
    {"a lapsed one stays on record", LAPSED, "2026-11-01 member 2030-06-30", "2026-11-02",
     "lapsed: FS-IMH lapsed", 0, -1, false},
    {"an active one beats a lapsed one", LAPSED, "2026-03-01 grant FS endorsed 2022-06-01",
     "2026-11-02", "open due 2026-12-31: FS-IMH active", 0, -1, false},
};

static struct standing live(const char *life, const char *today)
{
    memset(&state, 0, sizeof state);
    script_play(life);
    ticks_until(today);
    return state;
}

/* Leaves the standing that continues in `state`, and returns what is left of the other. */
static struct standing join(const struct standing *stays, const struct standing *ends,
                            const char *today, bool are_same)
{
    struct standing_event event = event_of(STANDING_ON_JOINED, NULL);
    state = *ends;
    strcpy(event.join.continues_as, "p2");
    ck_assert_int_eq(step(&event, noon(today)).step, WF_APPLIED);
    ck_assert(effects.hands_on && effects.mail_count == 0);
    struct standing left = state;
    event = event_of(STANDING_ON_JOINED, NULL);
    strcpy(event.join.ended_person, ends->person);
    event.join.ended = ends;
    event.join.same_payments = are_same;
    state = *stays;
    ck_assert_int_eq(step(&event, noon(today)).step, WF_APPLIED);
    return left;
}

START_LOOP_TEST(whichever_record_stays_has_all_of_both_once, 0, 2 * sizeof cases / sizeof cases[0])
{
    const char *what = cases[_i / 2].what, *today = cases[_i / 2].today;
    struct standing both[] = {live(cases[_i / 2].one, today), live(cases[_i / 2].other, today)};
    char told[200];
    struct standing left = join(&both[_i % 2], &both[1 - _i % 2], today, cases[_i / 2].are_same);
    script_tell_state(told, sizeof told);
    ck_assert_msg(strcmp(told, cases[_i / 2].state) == 0, "%s: %s", what, told);
    ck_assert_msg(state.payment_count == cases[_i / 2].payments, "%s: payments", what);
    ck_assert_msg(cases[_i / 2].fee_missing < 0 ||
                      fee_missing(today) == cases[_i / 2].fee_missing * INT64_C(100),
                  "%s: the fee lacks %d", what, (int)fee_missing(today));
    ck_assert(state.payment_count < 2 || strcmp(state.payments[0].id, state.payments[1].id) != 0);
    ck_assert(left.phase == STANDING_NONE && left.payment_count == 0 &&
              left.designations[0].last.due == 0);
}
END_TEST

START_LOOP_TEST(the_earlier_plan_stays, 0, 2)
{
    struct standing both[] = {
        live(VA FA "; 2026-04-01 leave 2027-05-31 on 2026-12-28 by-staff", "2026-12-20"),
        live(VA FA "; 2026-04-01 end retirement on 2026-12-31 by-staff", "2026-12-20")};
    struct standing left = join(&both[_i], &both[1 - _i], "2026-12-20", false);
    ck_assert(left.planned.on == 0 && state.planned.on == day("2026-12-28"));
    ck_assert_int_ge(standing_valid_until(&state, 0), day("2027-01-19"));
}
END_TEST

START_TEST(the_earlier_start_stays_and_both_categories_renew_with_one_fee)
{
    struct standing one = live(FA MEMBER HOURS SIGNED FORM, "2026-11-02");
    struct standing other =
        live(ECFA "; 2026-03-01 grant FA endorsed 2019-06-01" PAID "; 2026-11-01 submit FA ECMH",
             "2026-11-02");
    (void)join(&one, &other, "2026-11-02", false);
    ck_assert(state.designation_count == 2 && state.cycle.due == day("2027-12-31"));
    ck_assert_int_eq(state.designations[0].since, day("2019-06-01"));
    ck_assert_int_eq(effects.mail_count, 1);
}
END_TEST

START_LOOP_TEST(a_renewal_that_a_join_opens_has_its_letter_and_its_time, 0, 2)
{
    struct standing both[] = {live(VA FA, "2026-12-20"), live(PASSED, "2026-12-20")};
    (void)join(&both[_i], &both[1 - _i], "2026-12-20", false);
    ck_assert(standing_is_reopened(&state.designations[0]));
    ticks_until("2027-01-19");
    ck_assert(state.designations[0].reopened.is_notified && state.phase == STANDING_OPEN);
}
END_TEST

START_LOOP_TEST(a_lapsed_record_gives_its_first_date_but_no_unbroken_time, 0, 2)
{
    struct standing both[] = {live(LAPSED, "2026-11-02"),
                              live("2026-03-01 grant FS endorsed 2022-06-01", "2026-11-02")};
    (void)join(&both[_i], &both[1 - _i], "2026-11-02", false);
    ck_assert_int_eq(state.designations[0].endorsed_on, day("2020-06-01"));
    ck_assert_int_eq(state.designations[0].since, day("2022-06-01"));
}
END_TEST

START_LOOP_TEST(an_import_does_not_hold_up_what_the_other_record_holds_too, 0, 2)
{
    struct standing both[] = {
        live(FA, "2026-11-02"),
        live("2026-11-01 import FA i1 endorsed 2020-06-01 until 2026-12-31", "2026-11-02")};
    (void)join(&both[_i], &both[1 - _i], "2026-11-02", false);
    ck_assert(!state.designations[0].unreleased && state.phase == STANDING_OPEN);
}
END_TEST

START_LOOP_TEST(a_renewal_that_a_list_showed_counts_whichever_record_stays, 0, 2)
{
    struct standing both[] = {
        live(FA, "2026-11-02"),
        live("2026-11-01 import FA i1 endorsed 2020-06-01 until 2027-12-31", "2026-11-02")};
    (void)join(&both[_i], &both[1 - _i], "2026-11-02", false);
    ck_assert_int_eq(state.designations[0].renewed_before, day("2026-12-31"));
}
END_TEST

START_LOOP_TEST(an_import_that_is_not_released_stays_so, 0, 2)
{
    struct standing both[] = {
        live(FA, "2026-11-02"),
        live("2026-11-01 import FS i1 endorsed 2020-06-01 until 2026-12-31", "2026-11-02")};
    (void)join(&both[_i], &both[1 - _i], "2026-11-02", false);
    const struct standing_designation *one = &state.designations[1 - _i];
    ck_assert(one->unreleased && effects.mail_count == 0);
    script_play("2026-11-03 release i1");
    ck_assert(!one->unreleased);
}
END_TEST

START_LOOP_TEST(an_approval_from_before_the_join_can_be_taken_back, 0, 3)
{
    static const char *const others[][2] = {
        {LAPSED, "lapsed: FS-IMH lapsed"},
        {"2026-03-01 import FS i1 endorsed 2011-03-25 until 2026-12-31",
         "current due 2026-12-31: FS-IMH active"},
        {"2026-03-01 member 2030-06-30", "none: FS-IMH none"}};
    struct standing approved = live("2026-03-01 grant FS app app-2 asked", "2026-03-02");
    struct standing other = live(others[_i][0], "2026-03-02");
    struct standing left = join(&other, &approved, "2026-03-02", false), stays = state;
    struct standing_event event = event_of(STANDING_ON_GRANT_WITHDRAWN, "2026-03-01");
    char told[200];
    event.is_of_application = true;
    state = left;
    ck_assert_int_eq(step(&event, noon("2026-03-02")).step, WF_APPLIED);
    state = stays;
    ck_assert_int_eq(step(&event, noon("2026-03-02")).step, WF_APPLIED);
    script_tell_state(told, sizeof told);
    ck_assert_str_eq(told, others[_i][1]);
}
END_TEST

/* Each step checks the invariants. */
START_LOOP_TEST(any_two_states_can_be_joined, 0, STANDING_STATE_COUNT *STANDING_STATE_COUNT)
{
    enum standing_phase phases[] = {_i / STANDING_STATE_COUNT, _i % STANDING_STATE_COUNT};
    struct standing both[2];
    for (int i = 0; i < 2; i++) {
        memset(&state, 0, sizeof state);
        association = "SCIMHA";
        bring_to(phases[i]);
        both[i] = state;
    }
    if (phases[0] == STANDING_ERASED || phases[1] == STANDING_ERASED || !both[1].person[0])
        return; /* nothing is handed on */
    (void)join(&both[0], &both[1], "2026-02-20", false);
    if (phases[0] == STANDING_SANCTIONED)
        ck_assert(state.phase == STANDING_SANCTIONED && state.cycle.due == 0);
    ticks_until("2029-01-01");
}
END_TEST

START_LOOP_TEST(reminders_follow_the_deadline_that_goes_on, 0, 2)
{
    struct standing both[] = {live(VA FA "; 2026-12-20 extend 2027-04-05", "2027-01-10"),
                              live(VA FA, "2027-01-10")};
    (void)join(&both[_i], &both[1 - _i], "2027-01-10", false);
    ticks_until("2027-04-04");
    ck_assert_int_gt(state.reminded_on, day("2027-03-01"));
}
END_TEST

/* One has 25 days of more time.  The other got 12 days back, which also moved its late period to February 12. */
START_LOOP_TEST(more_time_and_lost_days_are_not_added_up, 0, 2)
{
    struct standing both[] = {live(FA "; 2026-12-28 extend 2027-01-25", "2027-01-05"),
                              live(FA "; 2026-12-28 stops; 2027-01-05 starts", "2027-01-05")};
    (void)join(&both[_i], &both[1 - _i], "2027-01-05", false);
    ticks_until("2027-01-25");
    ck_assert_int_eq(state.phase, STANDING_OPEN);
    ticks_until("2027-01-26");
    ck_assert_int_eq(state.phase, STANDING_GRACE);
    ticks_until("2027-02-12");
    ck_assert_int_eq(state.phase, STANDING_GRACE);
    ticks_until("2027-02-13");
    ck_assert_int_eq(state.phase, STANDING_LAPSED);
}
END_TEST

START_TEST(a_letter_about_missing_items_outlasts_a_join)
{
    struct standing stays = live(VA FA, "2026-11-02"), ends = stays;
    strcpy(ends.person, "p2");
    ends.asks_at = noon("2026-11-02") + WF_MINUTE;
    (void)join(&stays, &ends, "2026-11-02", false);
    ck_assert(state.asks_at != 0);
}
END_TEST

START_LOOP_TEST(the_undo_of_a_transfer_leaves_what_the_other_record_had, 0, 8)
{
    static const char *const others[] = {
        VA FA, VA "2025-03-01 grant FA endorsed 2018-06-01",
        VA "2026-03-01 import FA i1 endorsed 2011-03-25 until 2026-08-31",
        VA "2026-03-01 import FA i1 endorsed 2011-03-25 until 2020-12-31 lapsed"};
    struct standing both[] = {live(others[_i / 2], "2026-04-02"),
                              live(VA "2026-04-01 grant FA endorsed 2019-05-20 app far until "
                                      "2028-12-31 transferred out-of MassAIMH",
                                   "2026-04-02")};
    (void)join(&both[_i % 2], &both[1 - _i % 2], "2026-04-02", false);
    script_play("2026-04-03 transfer MassAIMH undone");
    const struct standing_designation *own = &both[0].designations[0],
                                      *left = &state.designations[0];
    ck_assert_int_eq(effects.moves, 1);
    ck_assert_int_eq(left->status, own->status);
    ck_assert_int_eq(left->since, own->since);
    ck_assert_int_eq(left->endorsed_on, own->endorsed_on);
    ck_assert_int_eq(left->term.due, own->term.due);
    ck_assert_str_eq(left->application, own->application);
    ck_assert(left->moved.on == 0 && left->also.on == 0 && state.replaced_count == 0);
}
END_TEST

START_TEST(the_undo_of_a_transfer_leaves_what_was_sanctioned_by_mistake)
{
    struct standing own = live(VA FA "; 2026-03-10 sanction", "2026-04-02");
    struct standing came =
        live(VA "2026-04-01 grant FA endorsed 2019-05-20 app far transferred out-of MassAIMH",
             "2026-04-02");
    (void)join(&own, &came, "2026-04-02", false);
    script_play("2026-04-03 no-change sanction; 2026-04-03 transfer MassAIMH undone");
    ck_assert_int_eq(state.designations[0].status, STANDING_IS_ACTIVE);
    ck_assert_int_eq(state.designations[0].since, day("2022-06-01"));
}
END_TEST

START_TEST(two_records_that_came_together_go_back_as_one)
{
    struct standing one = live(VA FA " transferred out-of MassAIMH", "2026-03-02"), other = one;
    (void)join(&one, &other, "2026-03-02", false);
    script_play("2026-03-03 transfer MassAIMH undone");
    ck_assert(standing_was_sent_back(&state.designations[0]));
}
END_TEST

START_LOOP_TEST(the_undo_of_an_ending_brings_the_renewal_of_either_record, 0, 2)
{
    struct standing both[] = {live(RENEWED "; 2026-11-02 end resignation", "2026-11-04"),
                              live(FA "; 2026-11-03 end resignation", "2026-11-04")};
    (void)join(&both[_i], &both[!_i], "2026-11-04", false);
    script_play("2026-11-05 no-end resignation");
    ck_assert_int_eq(state.cycle.due, day("2027-12-31"));
    ck_assert_int_eq(state.last.ethics_on, day("2026-11-01"));
}
END_TEST

START_LOOP_TEST(an_undone_transfer_does_not_replace_a_lapse, 0, 2)
{
    struct standing both[] = {
        live(VA "2024-03-01 grant FA endorsed 2020-06-01", "2026-03-04"),
        live(VA FA " transferred out-of MassAIMH; 2026-03-03 transfer MassAIMH undone",
             "2026-03-04")};
    (void)join(&both[_i], &both[!_i], "2026-03-04", false);
    ck_assert_int_eq(state.designations[0].status, STANDING_IS_LAPSED);
}
END_TEST

START_TEST(a_leave_that_a_join_ends_has_its_letter)
{
    struct standing away = live(VA FA "; 2026-04-01 leave 2027-03-31", "2026-05-01");
    struct standing active = live(VA FA, "2026-05-01");
    (void)join(&away, &active, "2026-05-01", false);
    ck_assert(effects.mail_count == 1 && effects.mails[0].template == STANDING_MAIL_REINSTATED);
    ck_assert_int_eq(effects.mails[0].due, day("2026-12-31"));
}
END_TEST

START_TEST(a_lapse_keeps_its_dates_when_the_approval_that_covered_it_is_taken_back)
{
    struct standing lapsed = live(LAPSED, "2026-07-01"),
                    approved = live("2026-06-15 grant FS app app-2", "2026-07-01");
    (void)join(&lapsed, &approved, "2026-07-01", false);
    script_play("2026-07-02 no-grant FS app app-2 on 2026-06-15");
    const struct standing_designation *was = &lapsed.designations[0], *is = &state.designations[0];
    ck_assert_int_eq(is->status, STANDING_IS_LAPSED);
    ck_assert_int_eq(is->endorsed_on, was->endorsed_on);
    ck_assert_int_eq(is->active_since, was->active_since);
    ck_assert_int_eq(is->term.due, was->term.due);
}
END_TEST

/* A fork costs more than a case. */
TEST_MAIN("cases", .shared_fixture = add_tests_of_standing, .is_unforked = true);
