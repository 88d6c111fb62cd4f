/* links: wf_exam_service */
/* When a reader's time ends, and how they get more. */
#include "check_main.h"
#include "seat_core.h"

enum { FIRST_DAY = 20500, RESPOND = 5, DUE = 21, GRACE = 3 };
static const struct exam_policy policy = {
    .respond_days = RESPOND, .due_days = DUE, .grace_days = GRACE};
static struct seat seat;
static struct seat_event event;
static struct seat_effects effects;

static wf_time at(int day, int hour)
{
    return (FIRST_DAY + day) * WF_DAY + hour * WF_HOUR;
}

static bool applies(enum seat_event_kind kind, wf_time now)
{
    event.kind = kind;
    effects = (struct seat_effects){0};
    return seat_step(&policy, &seat, &event, now, &seat, &effects).step == WF_APPLIED;
}

/* Returns how many emails the deadlines up to then brought. */
static int pass_time(wf_time until)
{
    int emails = 0;
    for (wf_time next; (next = seat_next_deadline(&policy, &seat)) <= until;) {
        ck_assert(applies(SEAT_EVENT_TICK, next));
        emails += effects.notice != 0;
    }
    return emails;
}

static void offer(void)
{
    seat = (struct seat){0};
    event = (struct seat_event){.handle = "P1", .reader = "R1", .by.roles = EXAM_CHIEF_READER};
    ck_assert(applies(SEAT_EVENT_WANTED, at(0, 15)));
}

static void open_and_be_overdue(void)
{
    ck_assert(applies(SEAT_EVENT_OPENED, at(1, 0)));
    pass_time(at(DUE + GRACE + 1, 12));
    ck_assert_int_eq(effects.pool, SEAT_POOL_OVERDUE);
}

START_TEST(an_offer_ends_at_noon_after_its_last_day)
{
    pass_time(at(RESPOND + 1, 12) - 1);
    ck_assert_int_eq(seat.state, SEAT_OFFERED);
    pass_time(at(RESPOND + 1, 12));
    ck_assert_int_eq(seat.state, SEAT_EXPIRED);
}
END_TEST

START_TEST(a_begun_paper_stays_until_the_pool_has_another_reader)
{
    open_and_be_overdue();
    ck_assert(applies(SEAT_EVENT_STAY, at(25, 12)) && seat.overdue_at);
    ck_assert_int_eq(pass_time(at(90, 12)), 0);
    ck_assert(seat.state == SEAT_OPENED && effects.pool == SEAT_POOL_OVERDUE);
    ck_assert(applies(SEAT_EVENT_REPLACE, at(90, 12)));
    ck_assert(seat.state == SEAT_TAKEN_OVER && !seat.overdue_at && effects.notice);
}
END_TEST

START_LOOP_TEST(a_week_outruns_the_pools_answer_and_brings_new_reminders, 0, 2)
{
    seat.calibration = _i;
    ck_assert(applies(SEAT_EVENT_OPENED, at(1, 0)));
    ck_assert_int_eq(pass_time(at(24, 0)), EXAM_REMINDERS_MAX);
    event.due = FIRST_DAY + 31;
    ck_assert(applies(SEAT_EVENT_TIME_TAKEN, at(24, 0)));
    ck_assert(!applies(SEAT_EVENT_REPLACE, at(25, 12)) && !applies(SEAT_EVENT_STAY, at(25, 12)));
    ck_assert_int_eq(pass_time(at(31 + GRACE + 1, 12) - 1), EXAM_REMINDERS_MAX);
    ck_assert_int_eq(seat.state, SEAT_OPENED);
}
END_TEST

START_TEST(given_time_counts_from_the_deadline_or_else_from_today)
{
    event.days = 7;
    open_and_be_overdue();
    ck_assert(applies(SEAT_EVENT_STAY, at(25, 12)));
    ck_assert(applies(SEAT_EVENT_GIVE_TIME, at(40, 9)) && effects.notice && !seat.overdue_at);
    ck_assert_int_eq(seat_late_at(&seat), at(48, 12));
    ck_assert(applies(SEAT_EVENT_GIVE_TIME, at(41, 9)));
    ck_assert_int_eq(seat_late_at(&seat), at(55, 12));
    strcpy(event.handle, "P2");
    ck_assert(!applies(SEAT_EVENT_GIVE_TIME, at(41, 9)));
}
END_TEST

START_TEST(time_for_an_offer_moves_both_deadlines)
{
    event.days = 14;
    ck_assert(applies(SEAT_EVENT_GIVE_TIME, at(2, 0)));
    ck_assert_int_eq(seat_late_at(&seat), at(RESPOND + 15, 12));
    ck_assert_int_eq(seat.due_until, at(DUE + 15, 0));
}
END_TEST

TEST_MAIN("more time", .before_each = offer);
