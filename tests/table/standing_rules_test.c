/* links: renewal_witness case_table_kit standing_kit standing_core wf_policy wf_base */
/* The rules as of December 2026, and what takes back and decides, under the shipped policies. */
#include "wf_bulk_key.h" /* before the fixture's `association`, which a parameter of it would shadow */

#include "case_table.h"
#include "check_main.h"
#include "standing_script.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Each file is a table of its own. */
static const char *const files[] = {"standing_rules.cases", "standing_mends.cases",
                                    "standing_fair.cases", "standing_rulebook.cases",
                                    "standing_planned.cases"};
static struct case_table tables[5];

/* What the running renewal wants, and what there is of it. */
static void tell_owed(const char *words, const char *today, char *told, size_t size)
{
    int64_t fee = 0;
    bool gives = strstr(words, " gives") != NULL;
    struct standing_hours hours = standing_hours_of(&policy, &state, 0, gives);
    (void)standing_missing(&policy, &state, 0, day(today), &fee);
    (void)snprintf(
        told, size, "training %d of %d, dei %d of %d, giving %d of %d, rsc %d of %d, fee %d",
        hours.training / 100, hours.needed.training / 100, hours.dei / 100, hours.needed.dei / 100,
        hours.rsc_training / 100, hours.needed.rsc_training / 100, hours.rsc / 100,
        hours.needed.rsc / 100, (int)(fee / 100));
}

/* The letters of the deadlines that pass, by name. */
static char letters[CASE_COLUMN_MAX];

static void note_letters(const struct standing_event *event, wf_time now)
{
    (void)event, (void)now;
    for (int32_t i = 0; i < effects.mail_count; i++) {
        size_t used = strlen(letters);
        (void)snprintf(letters + used, sizeof letters - used, ", mail %s",
                       standing_template_name(effects.mails[i].template));
    }
}

static void play(const char *file, const struct case_row *row)
{
    const char *then = row->column[2];
    char told[2 * CASE_COLUMN_MAX];
    char today[WF_DATE_TEXT] = "";
    memcpy(today, then, sizeof today - 1);
    then += sizeof today;
    script_play(row->column[1]);
    letters[0] = '\0';
    on_step = note_letters;
    ticks_until(today);
    on_step = NULL;
    if (strncmp(then, "owes ", 5) == 0) {
        tell_owed(then, today, told, sizeof told);
    } else if (strcmp(then, "comes") == 0) {
        script_tell_state(told, sizeof told);
    } else if (strcmp(then, "brings") == 0) {
        script_tell_state(told, CASE_COLUMN_MAX);
        (void)snprintf(told + strlen(told), CASE_COLUMN_MAX, "%s", letters);
    } else {
        script_act(then, today);
        script_tell(told, sizeof told);
    }
    ck_assert_msg(strcmp(told, row->column[3]) == 0, "%s:%d\n  then %s\n   got %s", file, row->line,
                  row->column[3], told);
}

START_LOOP_TEST(the_rule_holds, 0, tables[0].count)
{
    play(files[0], &tables[0].rows[_i]);
}
END_TEST

START_LOOP_TEST(what_was_wrong_is_put_right, 0, tables[1].count)
{
    play(files[1], &tables[1].rows[_i]);
}
END_TEST

START_LOOP_TEST(no_one_loses_what_they_earned, 0, tables[2].count)
{
    play(files[2], &tables[2].rows[_i]);
}
END_TEST

START_LOOP_TEST(the_rulebook_holds, 0, tables[3].count)
{
    play(files[3], &tables[3].rows[_i]);
}
END_TEST

START_LOOP_TEST(a_change_waits_for_its_day, 0, tables[4].count)
{
    play(files[4], &tables[4].rows[_i]);
}
END_TEST

/* Entries of every length around two New Years, with hours that no number of days divides. */
START_TEST(no_hundredth_is_lost_or_doubled)
{
    script_play("at VAIMH; 2026-03-01 grant FS endorsed 2022-06-01; 2026-03-01 hours h1 training "
                "7.01 imh rsc 23.99 by MHM_C 2026-01-05..2026-01-06");
    for (wf_date from = day("2025-12-20"); from <= day("2026-01-02"); from++) {
        for (wf_date until = from; until <= day("2027-01-20"); until += 1 + (until - from) / 20) {
            int32_t training = 0, rsc = 0;
            state.activities[0].from = from;
            state.activities[0].until = until;
            for (int32_t year = 0; year < 3; year++) {
                wf_date first = wf_date_add_months(day("2025-01-01"), 12 * year);
                state.designations[0].term = (struct standing_term){
                    .hours_from = first, .due = wf_date_add_months(first, 12) - 1};
                struct standing_hours hours = standing_hours_of(&policy, &state, 0, false);
                training += hours.training;
                rsc += hours.rsc;
            }
            ck_assert_msg(training == 701 && rsc == 2399, "days %d to %d: %d and %d", (int)from,
                          (int)until, (int)training, (int)rsc);
        }
    }
}
END_TEST

/* This renewal counts hours from 2025 on.  Intake checks the limit, so a full standing refuses nothing. */
START_TEST(the_oldest_hours_make_room)
{
    char words[100];
    script_play("at First3Years; 2025-03-01 grant FS endorsed 2020-03-01; 2027-10-05 comes");
    for (int i = 0; i < STANDING_ACTIVITIES_MAX; i++) {
        struct standing_activity *one = &state.activities[state.activity_count++];
        (void)snprintf(one->id, sizeof one->id, "h%03d", i);
        one->topic = STANDING_TOPIC_IMH;
        one->training_hundredths = 10;
        one->from = one->until = day(i == 0 ? "2023-06-01" : "2025-06-01");
    }
    for (int i = 0; i < 2; i++) {
        (void)snprintf(words, sizeof words, "hours new%d training 0.1 imh 2025-07-01..2025-07-01",
                       i);
        script_act(words, "2027-10-05");
        ck_assert_str_eq(state.activities[0].id, i == 0 ? "h001" : "h002");
        ck_assert_int_eq(standing_hours_of(&policy, &state, 0, false).training,
                         10 * STANDING_ACTIVITIES_MAX);
    }
}
END_TEST

START_TEST(archived_hours_go_unless_an_exception_counts_them)
{
    script_play("2026-03-01 grant FS endorsed 2020-03-01; "
                "2026-03-02 hours old training 1 imh 2020-06-01..2020-06-01; "
                "2026-03-02 hours kept training 1 imh 2020-07-01..2020-07-01; "
                "2026-03-02 except e1 count kept");
    struct standing_event hours = event_of(STANDING_ON_ACTIVITY, NULL);
    hours.hours.entry = state.activities[0];
    strcpy(hours.hours.entry.id, "new");
    hours.hours.entry.from = hours.hours.entry.until = hours.hours.closed_before =
        day("2022-03-02");
    ck_assert_int_eq(step(&hours, noon("2026-03-02")).step, WF_APPLIED);
    ck_assert_int_eq(state.activity_count, 2);
    ck_assert_str_eq(state.activities[0].id, "kept");
}
END_TEST

static struct wf_verdict count_entry(int number, const char *today)
{
    struct standing_event event = event_of(STANDING_ON_EXCEPTION, today);
    char words[100];
    (void)snprintf(words, sizeof words, "hours h%d training 1 imh 2026-02-01..2026-02-01", number);
    ticks_until(today);
    script_act(words, today);
    (void)snprintf(event.exception.id, sizeof event.exception.id, "x%d", number);
    (void)snprintf(event.exception.entry, sizeof event.exception.entry, "h%d", number);
    return step(&event, noon(today));
}

START_TEST(only_exceptions_of_old_cycles_make_room)
{
    script_play("at VAIMH; 2026-03-01 grant FA endorsed 2022-06-01; 2026-03-01 member 2035-06-30");
    for (int i = 0; i < STANDING_EXCEPTIONS_MAX; i++)
        ck_assert_int_eq(count_entry(i, "2026-03-02").step, WF_APPLIED);
    ck_assert_int_eq(count_entry(STANDING_EXCEPTIONS_MAX, "2026-03-02").reason,
                     STANDING_BECAUSE_EXCEPTIONS_FULL);
    state.exceptions[0].due = day("2024-12-31");
    ck_assert_int_eq(count_entry(STANDING_EXCEPTIONS_MAX, "2026-03-02").step, WF_APPLIED);
}
END_TEST

static const struct {
    const char *life;
    enum standing_reason reason;
} kept_payments[] = {
    {"2026-11-02 fee renewal 40 a by-staff; 2026-11-03 refund a renewal 5 by-staff",
     STANDING_BECAUSE_FEE_HAS_REFUND},
    {"fees 2026-01-01 2026-01-01 - 5/0=3000; 2026-04-01 leave 2026-08-31; 2026-05-01 ethics; "
     "2026-05-01 return; 2026-05-02 fee reinstatement 30 a by-staff",
     STANDING_BECAUSE_FEE_SETTLED},
};

START_LOOP_TEST(the_undo_of_an_import_leaves_a_refunded_payment_and_the_fee_of_a_return, 0, 2)
{
    script_play("at VAIMH; 2026-03-01 grant FA endorsed 2022-06-01; 2026-03-01 member 2035-06-30");
    script_play(kept_payments[_i].life);
    ticks_until("2026-11-04");
    struct standing_event undo = event_of(STANDING_ON_FEE_WITHDRAWN, "2026-11-04");
    strcpy(undo.payment.id, "a");
    strcpy(undo.fact_portal, "operator/robin");
    strcpy(undo.fact_event, WF_BULK_KEY "undo");
    ck_assert_int_eq(step(&undo, noon("2026-11-04")).reason, kept_payments[_i].reason);
}
END_TEST

START_TEST(a_shorter_late_period_is_no_outage)
{
    struct standing_event tick = event_of(STANDING_ON_TICK, NULL);
    script_play("2026-03-01 grant FS endorsed 2022-06-01; 2027-01-20 comes");
    tick.meta.happened = standing_next_deadline(&policy, &state);
    struct wf_association *own =
        (struct wf_association *)wf_policy_association(policy.book, association);
    for (int32_t i = 0; i < own->edition_count; i++)
        own->editions[i].grace_until.day = 15;
    ck_assert_int_eq(step(&tick, tick.meta.happened).step, WF_APPLIED);
    ck_assert_int_eq(state.phase, STANDING_LAPSED);
}
END_TEST

START_LOOP_TEST(an_outage_begins_an_hour_after_the_last_day, 0, 2)
{
    bool is_outage = _i == 1;
    struct standing_event tick = event_of(STANDING_ON_TICK, NULL);
    script_play("at MassAIMH; 2026-03-01 grant FS endorsed 2022-06-01; 2026-12-31 comes");
    tick.meta.happened = standing_next_deadline(&policy, &state);
    wf_time now = tick.meta.happened + (is_outage ? WF_HOUR : WF_HOUR - 1);
    ck_assert_int_eq(step(&tick, now).step, WF_APPLIED);
    ck_assert_int_eq(state.phase, is_outage ? STANDING_OPEN : STANDING_LAPSED);
    ck_assert_int_eq(standing_valid_until(&state, 0), day(is_outage ? "2027-01-08" : "2026-12-31"));
}
END_TEST

START_TEST(an_undo_corrects_no_day_that_stays)
{
    script_play(
        "at MassAIMH; 2026-03-01 grant FS endorsed 2022-06-01; 2026-12-20 extend 2027-02-15; "
        "2027-02-10 stops; 2027-02-20 starts; 2027-02-21 no-extend");
    ck_assert_int_eq(effects.mail_count, 1);
    ck_assert_int_eq(effects.mails[0].due, day("2027-02-27"));
    ck_assert_int_eq(effects.mails[0].corrects, 0);
}
END_TEST

static void load(void)
{
    for (size_t i = 0; i < sizeof files / sizeof files[0]; i++) {
        char path[300];
        (void)snprintf(path, sizeof path, "%s/tests/table/%s", WF_SOURCE_DIR, files[i]);
        case_table_read(&tables[i], path);
    }
}

static void unload(void)
{
    for (size_t i = 0; i < sizeof files / sizeof files[0]; i++)
        case_table_free(&tables[i]);
}

/* A fork costs more than a case. */
TEST_MAIN("rules", .load = load, .unload = unload, .shared_fixture = add_tests_of_standing,
          .is_unforked = true);
