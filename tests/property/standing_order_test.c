/* links: standing_kit standing_core wf_policy wf_base */
/* Facts that only add end in the same state, in any order and with any delay: also when the renewal falls due,
 * lapses and is reminded of between them. */
#include "check_main.h"
#include "standing_script.h"

#include <stdio.h>
#include <string.h>

enum { FACTS_MAX = 10, ORDERS = 60, LATEST = 100 /* days */ };

/* The day of each fact, and its words. */
static const struct life {
    const char *association, *granted, *until;
    const char *end; /* which all orders lead to */
    const char *facts[FACTS_MAX][2];
} lives[] = {
    {"SCIMHA",
     "2026-03-01 grant FS endorsed 2022-06-01",
     "2027-05-01",
     "current due 2027-12-31: FS-IMH active",
     {{"2026-10-05", "hours h1 training 14 imh 2026-02-01..2026-09-01"},
      {"2026-10-20", "hours h2 training 1 dei 2026-10-01..2026-10-20"},
      {"2026-10-05", "hours h3 rsc 12 by MHS 2026-02-01..2026-09-01"},
      {"2026-11-02", "fee renewal 25 pay-1"},
      {"2026-11-03", "fee renewal 25 pay-2"}, /* paid twice by mistake: it pays for no other year */
      {"2026-12-01", "ethics"},
      {"2026-12-02", "attest"},
      {"2026-11-20", "member 2027-06-30"},
      {"2026-12-30", "submit FS"}}},
    {"SCIMHA", /* late, and so with the late fee */
     "2026-03-01 grant FA endorsed 2022-06-01",
     "2027-05-01",
     "current due 2027-12-31: FA-IMH active",
     {{"2026-10-05", "hours h1 training 14 imh 2026-02-01..2026-09-01"},
      {"2026-10-20", "hours h2 training 1 dei 2026-10-01..2026-10-20"},
      {"2027-01-10", "fee renewal 25 pay-1"},
      {"2027-01-12", "fee late 25 pay-2"},
      {"2026-12-01", "ethics"},
      {"2027-01-02", "attest"},
      {"2026-11-20", "member 2027-06-30"},
      {"2027-01-10", "submit FA"}}},
    {"VAIMH", /* no grace: the name leaves on January 1 */
     "2026-03-01 grant FS endorsed 2022-06-01",
     "2027-05-01",
     "current due 2027-12-31: FS-IMH active",
     {{"2026-10-05", "hours h1 training 15 dei 2026-02-01..2026-09-01"},
      {"2026-10-05", "hours h3 rsc 12 by MHS 2026-02-01..2026-09-01"},
      {"2026-12-31", "fee renewal 40 pay-1"},
      {"2026-12-01", "ethics"},
      {"2026-12-31", "attest"},
      {"2026-11-20", "member 2027-06-30"},
      {"2026-12-31", "submit FS"}}},
    {"MassAIMH", /* an hour is missing: nothing renews it */
     "2026-03-01 grant FS endorsed 2022-06-01",
     "2027-05-01",
     "lapsed: FS-IMH lapsed",
     {{"2026-10-05", "hours h1 training 14 dei 2026-02-01..2026-09-01"},
      {"2026-10-05", "hours h3 rsc 12 by MHS 2026-02-01..2026-09-01"},
      {"2026-12-01", "ethics"},
      {"2026-12-31", "attest"},
      {"2026-11-20", "member 2027-06-30"},
      {"2026-12-30", "submit FS"}}},
    {"MI-AIMH", /* just endorsed: membership is all that is owed */
     "2026-12-18 grant FS applied 2026-10-05",
     "2027-05-01",
     "current due 2027-12-31: FS-IMH active",
     {{"2026-12-18", "member 2026-12-31"}}},
};

static uint64_t seed;

static uint32_t draw(uint32_t below)
{
    seed = seed * 6364136223846793005u + 1442695040888963407u;
    return (uint32_t)(seed >> 33) % below;
}

/* The words with their own day, as a portal sends them whenever it does. */
static void tell(const struct life *life, int fact, const char *today)
{
    static const char *const dated[] = {"fee", "ethics", "attest", "submit"};
    char words[200];
    const char *text = life->facts[fact][1];
    bool has_day = false;
    for (size_t i = 0; i < sizeof dated / sizeof dated[0]; i++)
        has_day |= strncmp(text, dated[i], strlen(dated[i])) == 0;
    (void)snprintf(words, sizeof words, "%s%s%s", text, has_day ? " on " : "",
                   has_day ? life->facts[fact][0] : "");
    ticks_until(today);
    script_act(words, today);
}

static int count_of(const struct life *life)
{
    int count = 0;
    while (count < FACTS_MAX && life->facts[count][0] != NULL)
        count++;
    return count;
}

/* What depends on the days of telling, and on nothing that was done, is left out. */
static struct standing end_of(const struct life *life, const wf_date *notified_on)
{
    int count = count_of(life);
    bool is_notified[FACTS_MAX] = {false};
    state = (struct standing){0};
    association = life->association;
    script_play(life->granted);
    for (int n = 0; n < count; n++) {
        int next = -1;
        char today[WF_DATE_TEXT];
        for (int i = 0; i < count; i++) {
            if (!is_notified[i] && (next < 0 || notified_on[i] < notified_on[next]))
                next = i;
        }
        ck_assert_int_ge(next, 0);
        is_notified[next] = true;
        wf_date_format(notified_on[next], today);
        tell(life, next, today);
    }
    ticks_until(life->until);
    struct standing end = state;
    end.phase_since = end.reminded_on = end.asked_on = 0;
    end.cycle.reminders = end.last.reminders = 0;
    end.entered.revival = 0; /* only an Undo reads these two, if the facts ended a lapse */
    memset(&end.before_grant, 0, sizeof end.before_grant);
    for (int32_t i = 0; i < end.payment_count; i++)
        end.payments[i].heard_on = 0; /* only a removal reads it */
    for (int32_t i = 0; i < end.charge_count; i++)
        end.charges[i].done_on = 0; /* only a refund or a removal reads it */
    for (int32_t i = 0; i < end.designation_count; i++) {
        end.designations[i].last_lapsed_on = 0;        /* and this */
        end.designations[i].last_done_on = 0;          /* only Today reads it */
        end.designations[i].takes_later_hours = false; /* a lapse sets it too */
    }
    return end;
}

START_LOOP_TEST(order_and_delay_change_nothing, 0, sizeof lives / sizeof lives[0])
{
    const struct life *life = &lives[_i];
    wf_date notified_on[FACTS_MAX] = {0};
    int count = count_of(life);
    for (int i = 0; i < count; i++)
        notified_on[i] = day(life->facts[i][0]);
    static struct standing expected;
    char told[200];
    expected = end_of(life, notified_on);
    script_tell_state(told, sizeof told);
    ck_assert_str_eq(told, life->end);
    for (int n = 0; n < ORDERS; n++) {
        seed = (uint64_t)n * 1000003u + (uint64_t)_i;
        for (int i = 0; i < count; i++)
            notified_on[i] = day(life->facts[i][0]) + (wf_date)draw(LATEST);
        static struct standing end;
        end = end_of(life, notified_on);
        ck_assert_msg(memcmp(&end, &expected, sizeof end) == 0,
                      "life %d, order %d: due %d, not %d; state %s, not %s", _i, n,
                      (int)end.cycle.due, (int)expected.cycle.due, standing_phase_name(end.phase),
                      standing_phase_name(expected.phase));
    }
}
END_TEST

static void on_day(wf_date date, const char *words)
{
    char today[WF_DATE_TEXT], line[160];
    wf_date_format(date, today);
    (void)snprintf(line, sizeof line, "%s %s", today, words);
    script_play(line);
}

/* Letters and pages take their last day from standing_needs_by().  An import can bring any due date. */
static void renew_on_the_last_day(wf_date due)
{
    char text[WF_DATE_TEXT], words[120];
    wf_date_format(due, text);
    memset(&state, 0, sizeof state);
    (void)snprintf(words, sizeof words, "import FA i1 endorsed 2015-05-20 until %s", text);
    on_day(due - 31, words);
    on_day(due - 31, "release i1");
    on_day(due, "member 2040-12-31");
    (void)snprintf(words, sizeof words, "hours h1 training 99 dei %s..%s", text, text);
    on_day(due, words);
    wf_date last = standing_needs_by(&policy, &state, due, due).until;
    on_day(last, "ethics");
    on_day(last, "attest");
    (void)snprintf(
        words, sizeof words, "fee renewal 500 in %s",
        wf_policy_edition(wf_policy_association(policy.book, association), last)->currency);
    on_day(last, words);
    on_day(last, "submit FA");
    ck_assert_msg(state.cycle.due > last, "%s, due %s: not renewed", association, text);
}

START_TEST(the_last_day_that_is_told_is_accepted)
{
    for (int32_t i = 0; i < policy.book->count; i++) {
        association = policy.book->associations[i].id;
        for (wf_date due = day("2028-01-01"); due <= day("2028-12-31"); due++)
            renew_on_the_last_day(due);
    }
}
END_TEST

TEST_MAIN("order", .shared_fixture = add_tests_of_standing, .timeout = 60);
