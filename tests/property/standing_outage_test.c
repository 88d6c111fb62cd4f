/* links: standing_kit standing_core wf_policy wf_base */
/* Two people meet the same outage, and one of them has more time. */
#include "check_main.h"
#include "standing_rules.h"
#include "standing_script.h"

#include <stdio.h>
#include <stdlib.h>

struct days {
    wf_date on_time, listed, last;
};

static void play_on(wf_date on, const char *verb)
{
    char date[WF_DATE_TEXT], line[80];
    wf_date_format(on, date);
    (void)snprintf(line, sizeof line, "%s %s", date, verb);
    script_play(line);
}

static struct days days_on(wf_date today)
{
    struct standing_work view = standing_view(&policy, &state, today);
    wf_date due = day("2026-12-31");
    return (struct days){standing_in_time_until(&view, due), standing_listed_until(&view, due),
                         standing_last_day(&view, due)};
}

static struct days after_outage(wf_date stops, wf_date starts)
{
    play_on(stops, "stops");
    play_on(starts, "starts");
    play_on(starts, "comes");
    return days_on(starts);
}

static void is_no_worse(struct days with, struct days without)
{
    ck_assert_int_ge(with.on_time, without.on_time);
    ck_assert_int_ge(with.listed, without.listed);
    ck_assert_int_ge(with.last, without.last);
}

START_LOOP_TEST(more_time_undone_or_not_is_no_worse_than_none, 0, 1500)
{
    static const char *const associations[] = {"SCIMHA", "MassAIMH", "AzAIMH"};
    unsigned seed = (unsigned)_i;
    wf_date until = day("2026-12-31") + 1 + rand_r(&seed) % 50;
    wf_date stops = day("2026-12-31") - 60 + rand_r(&seed) % 100;
    wf_date starts = (stops > until || _i >= 300 ? stops : until) + 1 + rand_r(&seed) % 40;
    char extend[7 + WF_DATE_TEXT] = "extend ";
    wf_date_format(until, extend + 7);
    association = associations[_i % 3];
    script_play("2026-03-01 grant FS endorsed 2022-06-01; 2026-10-20 comes");
    const struct standing alike = state;
    struct days without = after_outage(stops, starts);
    state = alike;
    endorse_starts("2026-10-20");
    play_on(day("2026-10-20"), extend);
    is_no_worse(after_outage(stops, starts), without);
    if (state.phase == STANDING_LAPSED)
        return;
    play_on(starts, "no-extend");
    is_no_worse(days_on(starts), without);
}
END_TEST

START_TEST(more_time_for_a_late_renewal_gets_the_week_too)
{
    script_play("at SCIMHA; 2026-03-01 grant FS endorsed 2022-06-01; 2027-01-10 extend 2027-02-05");
    ck_assert_int_eq(after_outage(day("2027-01-30"), day("2027-02-03")).listed, day("2027-02-10"));
    ck_assert_int_eq(state.reminded_on, day("2027-02-03"));
    ck_assert_int_eq(days_on(day("2027-02-03")).on_time, day("2026-12-31"));
}
END_TEST

TEST_MAIN("outage", .shared_fixture = add_tests_of_standing, .is_unforked = true);
