/* links: standing_kit standing_core wf_intake_core wf_kit wf_policy wf_base */
/* What a wallet makes of the credentials of one endorsement, as renewal's reports reach the person's record.  In South
 * Carolina, renewals open on October 1 and are due on December 31, and names stay on the registry through January 31. */
#include "badge_dates_core.h"
#include "check_main.h"
#include "standing_fixture.h"
#include "virtual_clock.h"

#include <string.h>

enum { ACTIVE = STANDING_IS_ACTIVE, LAPSED = STANDING_IS_LAPSED };

static struct person_state person;
static struct person_standing *const held = &person.standings[0];

static void report(wf_time now, int32_t status, wf_date since, wf_date due, wf_date listed)
{
    static struct person_state after;
    static struct person_effects done;
    static struct person_event event = {.kind = PERSON_EVENT_STANDING_CHANGED};
    event.meta.self = wf_address_make(WF_INTAKE, "person", "p1");
    event.is.standing = (struct person_standing){.category = FS,
                                                 .age_line = IMH,
                                                 .status = status,
                                                 .since = since,
                                                 .renewal_due = due,
                                                 .listed_until = listed};
    strcpy(event.is.standing.association, association);
    done.count = 0;
    struct intake_policy rules = {.book = policy.book};
    ck_assert_int_eq(person_step(&rules, &person, &event, now, &after, &done).step, WF_APPLIED);
    person = after;
}

static wf_time midnight(const char *on)
{
    return wf_policy_midnight(policy.book, wf_policy_association(policy.book, association),
                              day(on));
}

static struct badge_dates download(wf_time now)
{
    struct badge_dates dates =
        badge_dates(policy.book, wf_policy_association(policy.book, association), held, now);
    ck_assert_int_le(dates.awarded, dates.from);
    ck_assert_int_le(dates.from, now);
    ck_assert_int_lt(now, dates.until);
    ck_assert_int_eq(dates.from % WF_SECOND, 0);
    return dates;
}

/* Reports the endorsement of June 1, 2022 as active, and downloads its credential. */
static struct badge_dates is_due(const char *on, const char *due)
{
    report(noon(on), ACTIVE, day("2022-06-01"), day(due), 0);
    return download(noon(on));
}

static void endorse(void)
{
    memset(&person, 0, sizeof person);
    struct badge_dates first = is_due("2026-03-01", "2026-12-31");
    ck_assert_int_eq(first.awarded, midnight("2022-06-01"));
    ck_assert_int_eq(first.from, first.awarded);
}

static const char *const renewal_days[] = {"2026-10-01", "2026-10-20", "2026-12-31", "2027-01-20",
                                           "2027-03-15"};

/* Early, on time, late, or after a wait for the office: the public cannot tell which. */
START_LOOP_TEST(a_renewal_gives_the_same_newer_credential_on_any_day, 0, 5)
{
    struct badge_dates old = download(noon(renewal_days[_i]));
    struct badge_dates renewed = is_due(renewal_days[_i], "2027-12-31");
    ck_assert_int_gt(renewed.from, old.from);
    ck_assert_int_eq(renewed.from, midnight("2026-10-01"));
    ck_assert_int_eq(renewed.until, midnight("2028-01-01"));
    ck_assert_int_eq(renewed.awarded, old.awarded);
    ck_assert_int_eq(is_due("2027-11-01", "2027-12-31").from,
                     renewed.from); /* a report without news */
}
END_TEST

static const struct {
    const char *name, *dues[3];
} busy_days[] = {
    {"two renewals after an extension", {"2027-03-01", "2027-12-31", "2028-12-31"}},
    {"a renewal that reopens", {"2027-12-31", "2026-12-31", "2027-12-31"}},
};

START_LOOP_TEST(each_change_of_one_day_is_newer, 0, 2)
{
    wf_time from = download(noon("2026-12-20")).from;
    for (int i = 0; i < 3; i++) {
        wf_time next = is_due("2026-12-20", busy_days[_i].dues[i]).from;
        ck_assert_msg(next > from, "%s, change %d", busy_days[_i].name, i);
        from = next;
    }
}
END_TEST

/* A first renewal that needs nothing is made at the moment when it opens. */
START_TEST(changes_at_midnight_do_not_lie_in_the_future)
{
    wf_time opening = midnight("2026-10-01");
    report(opening + 5, ACTIVE, day("2022-06-01"), day("2027-12-31"), 0);
    report(opening + 9, ACTIVE, day("2022-06-01"), day("2028-12-31"), 0);
    ck_assert_int_eq(download(opening + 20).from, opening);
    ck_assert_int_gt(download(opening + WF_MINUTE).from, opening);
}
END_TEST

/* The person may have renewed since an earlier release gave them a credential, whose validFrom was the day of the award. */
START_TEST(a_record_of_an_earlier_release_gives_a_newer_credential)
{
    held->valid_from = 0;
    struct badge_dates upgraded = download(noon("2026-04-01"));
    ck_assert_int_gt(upgraded.from, midnight("2022-06-01"));
    ck_assert_int_eq(is_due("2026-04-02", "2026-12-31").from, upgraded.from);
    ck_assert_int_eq(is_due("2026-11-02", "2027-12-31").from, midnight("2026-10-01"));
}
END_TEST

static void is_renamed(wf_time now, const char *name)
{
    static struct person_state after;
    static struct person_effects done;
    static struct person_event event = {.kind = PERSON_EVENT_NAME};
    event.meta.self = wf_address_make(WF_INTAKE, "person", "p1");
    event.is.sealed.length = (uint16_t)strlen(name);
    memcpy(event.is.sealed.bytes, name, strlen(name));
    done.count = 0;
    struct intake_policy rules = {.book = policy.book};
    ck_assert_int_eq(person_step(&rules, &person, &event, now, &after, &done).step, WF_APPLIED);
    person = after;
}

/* Before the due date, in the late period, and after it.  The second half has a record of an earlier release. */
START_LOOP_TEST(a_new_name_makes_it_newer_and_the_same_name_does_not, 0, 10)
{
    wf_time now = noon(renewal_days[_i % 5]);
    is_renamed(now, "Ana");
    if (_i >= 5)
        held->valid_from = 0;
    struct badge_dates old = download(now);
    is_renamed(now, "Ana");
    ck_assert_int_eq(download(now).from, old.from);
    is_renamed(now, "Anna");
    struct badge_dates renamed = download(now);
    ck_assert_int_gt(renamed.from, old.from);
    ck_assert_int_eq(renamed.until, old.until);
    ck_assert_int_gt(is_due(renewal_days[_i % 5], "2027-12-31").from, renamed.from);
}
END_TEST

/* The clocks change on November 1. */
START_TEST(the_public_copy_moves_at_midnight)
{
    const struct wf_association *ours = wf_policy_association(policy.book, association);
    wf_time turn = midnight("2026-10-30");
    struct badge_dates before = badge_public_dates(policy.book, ours, held->since, turn - 1),
                       after = badge_public_dates(policy.book, ours, held->since, turn);
    ck_assert_int_eq(before.from, midnight("2026-10-29"));
    ck_assert_int_eq(after.from, turn);
    ck_assert_int_eq(after.until, midnight("2026-11-06"));
    ck_assert_int_eq(after.awarded, download(turn).awarded);
}
END_TEST

static int32_t draw(uint64_t *seed, int32_t below)
{
    return (int32_t)(virtual_random(seed) % (uint64_t)below);
}

/* Reports of any kind, several on some days, and a download before and after each.  LAPSED stands for every way off the
 * registry, a transfer too.  `since` moves both ways, as after a return and its Undo. */
START_LOOP_TEST(a_wallet_always_keeps_the_last_download, 0, 30)
{
    static const char *const associations[] = {"SCIMHA", "VAIMH", "NAIMH"};
    uint64_t seed = (uint64_t)_i + 1;
    association = associations[_i % 3];
    endorse();
    wf_time now = noon("2026-03-01");
    struct badge_dates wallet = download(now);
    int32_t wallet_ended = 0;
    for (int turn = 0; turn < 400; turn++) {
        wf_date today = wf_time_to_utc_date(now), since = held->since, due = held->renewal_due;
        if (turn % 2)
            now += draw(&seed, 2) ? draw(&seed, 60) * WF_DAY : 0;
        else if (draw(&seed, 6) == 0)
            report(now, LAPSED, today, WF_NO_DATE, 0);
        else if (held->status != ACTIVE || draw(&seed, 6) == 0)
            report(now, ACTIVE, draw(&seed, 2) ? today : day("2022-06-01"), today + 30, 0);
        else if (draw(&seed, 3) == 0)
            report(now, ACTIVE, since, due, due + draw(&seed, 60));
        else
            report(now, ACTIVE, since, today - 60 + draw(&seed, 400), 0);
        if (held->status != ACTIVE)
            continue;
        struct badge_dates fresh = download(now);
        bool differs = fresh.until != wallet.until || fresh.awarded != wallet.awarded ||
                       held->ended != wallet_ended;
        ck_assert_msg(differs ? fresh.from > wallet.from : fresh.from >= wallet.from, "turn %d",
                      turn);
        wallet = fresh;
        wallet_ended = held->ended;
    }
}
END_TEST

TEST_MAIN("badge dates", .shared_fixture = add_tests_of_standing, .before_each = endorse);
