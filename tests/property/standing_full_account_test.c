/* links: standing_kit wf_kit wf_renewal standing_core wf_policy wf_base */
/* Two records share fifty random years of one account, and are filled to their limits. Whatever their join must sum into
 * the opening line, the balance is that of the years. South Carolina: $25, and $25 more through January 31. */
#include "check_main.h"
#include "standing_rules.h"
#include "standing_script.h"

#include <glib.h>

enum { SEEDS = 300, FIRST_YEAR = 1974, LAST_YEAR = 2023, PARTS_MAX = 3 };
enum { EARLY = -50, IN_TIME = -20, LATE = 10, LONG_AFTER = 100 }; /* days from the due date */
#define TODAY "2026-03-02"

/* What can become of a year's fee, and the balance that it leaves. A payment's dates count from the due date. */
static const struct year {
    const char *name;
    int64_t balance;
    struct standing_payment payments[PARTS_MAX];
    struct standing_charge charge; /* only its waiver, and the day on which it lost money */
    bool is_uncharged;             /* it was renewed before an import */
} years[] = {
#define PAID(minor, on, ...)                                                                       \
    {                                                                                              \
        .amount_minor = minor, .paid_on = on, .is_by_staff = true, __VA_ARGS__                     \
    }
#define BOUNCED(...) PAID(2500, EARLY, .is_for_earlier = true, .returned_on = IN_TIME, __VA_ARGS__)
    {"paid", 0, .payments = {PAID(2500, EARLY)}},
    {"in parts", 0, .payments = {PAID(1000, EARLY), PAID(500, EARLY), PAID(1000, IN_TIME)}},
    {"with a surcharge", 0, .payments = {PAID(2700, EARLY)}},
    {"with dues", 0, .payments = {PAID(6000, EARLY, .set_aside_minor = 3500)}},
    {"with a gift", 0, .payments = {PAID(4000, EARLY, .gift_minor = 1500)}},
    {"late", 0, .payments = {PAID(1000, EARLY), PAID(4000, LATE)}},
    {"late, and the late fee came back", 2500,
     .payments = {PAID(2500, LATE), PAID(2500, LATE, .returned_on = LONG_AFTER)}},
    {"given back", 0,
     .payments = {PAID(2500, EARLY, .refunded_minor = 1000, .refunded_on = LATE,
                       .refund_heard_on = LATE)}},
    {"waived", 0, .charge = {.waived_on = IN_TIME}},
    {"waived in part", 0, .payments = {PAID(1000, EARLY)},
     .charge = {.waived_on = IN_TIME, .unwaived_minor = 1000}},
    {"returned", 2500, .payments = {PAID(2500, EARLY, .returned_on = LONG_AFTER)},
     .charge = {.lost_on = LONG_AFTER}},
    {"earlier", 0, .payments = {PAID(2500, EARLY, .is_for_earlier = true)}, .is_uncharged = true},
    {"earlier, and returned", 2500, .payments = {BOUNCED()}, .is_uncharged = true},
    {"earlier, and replaced", 0, .payments = {BOUNCED(), PAID(2500, LATE, .is_for_earlier = true)},
     .is_uncharged = true},
    {"earlier, and waived in part", 1000,
     .payments = {BOUNCED(.debt = {.waived_on = LATE, .unwaived_minor = 1000})},
     .is_uncharged = true},
};

static wf_date from_due(wf_date due, wf_date days)
{
    return days != 0 ? due + days : 0;
}

static bool has_room(const struct standing *record)
{
    return record->payment_count + PARTS_MAX <= STANDING_PAYMENTS_MAX &&
           record->charge_count < STANDING_CHARGES_MAX - 1;
}

static void add_year(struct standing *record, const struct year *year, wf_date due)
{
    if (!year->is_uncharged)
        record->charges[record->charge_count++] =
            (struct standing_charge){.fee_minor = 2500,
                                     .late_minor = year->charge.lost_on != 0 ? 0 : 2500,
                                     .unwaived_minor = year->charge.unwaived_minor,
                                     .due = due,
                                     .opens = due - 91,
                                     .in_time_until = due,
                                     .last_day = due + 31,
                                     .ready_on = due + EARLY,
                                     .done_on = due + EARLY,
                                     .lost_on = from_due(due, year->charge.lost_on),
                                     .waived_on = from_due(due, year->charge.waived_on)};
    for (int i = 0; i < PARTS_MAX && year->payments[i].amount_minor != 0; i++) {
        struct standing_payment *one = &record->payments[record->payment_count++];
        *one = year->payments[i];
        (void)g_snprintf(one->id, sizeof one->id, "p%d-%d", (int)due, i);
        wf_date *dates[] = {&one->paid_on, &one->returned_on, &one->refunded_on,
                            &one->refund_heard_on, &one->debt.waived_on};
        for (size_t k = 0; k < G_N_ELEMENTS(dates); k++)
            *dates[k] = from_due(due, *dates[k]);
    }
}

/* Gives the record an opening line, which may be money brought forward or a waived debt. Returns its balance. */
static int64_t open_with(struct standing *record, GRand *random)
{
    static const struct {
        int64_t fee, unwaived, balance;
        bool is_waived;
    } lines[] = {{4000, 0, 4000, false}, {4000, 1500, 1500, true}, {4000, 0, 0, true}};
    int index = g_rand_int_range(random, 0, 2 * G_N_ELEMENTS(lines));
    if (index >= (int)G_N_ELEMENTS(lines))
        return 0;
    record->charges[record->charge_count++] =
        (struct standing_charge){.kind = STANDING_CHARGE_EARLIER,
                                 .fee_minor = lines[index].fee,
                                 .unwaived_minor = lines[index].unwaived,
                                 .in_time_until = day("1973-01-31"),
                                 .last_day = day("1973-01-31"),
                                 .waived_on = lines[index].is_waived ? day("1973-06-01") : 0};
    return lines[index].balance;
}

/* Fills the record with dollars that no renewal has used yet, and returns their balance. */
static int64_t fill(struct standing *record)
{
    int64_t balance = 0;
    for (; record->payment_count < STANDING_PAYMENTS_MAX; balance -= 100) {
        struct standing_payment *one = &record->payments[record->payment_count++];
        *one = (struct standing_payment)PAID(100, day(TODAY));
        (void)g_snprintf(one->id, sizeof one->id, "%s-%d", record->person, (int)-balance);
    }
    return balance;
}

static int64_t balance_of(const struct standing *record)
{
    struct standing_work view = standing_view(&policy, record, day(TODAY));
    struct standing_account account = standing_account(&view);
    return account.owed - account.credit - account.undecided;
}

static void begin(struct standing *other)
{
    script_play("2026-03-01 grant FA endorsed 2022-06-01");
    *other = state;
    strcpy(other->person, "p2");
}

static void join(const struct standing *other)
{
    struct standing_event event = event_of(STANDING_ON_JOINED, NULL);
    strcpy(event.join.ended_person, other->person);
    event.join.ended = other;
    ck_assert_int_eq(step(&event, noon(TODAY)).step, WF_APPLIED);
}

START_LOOP_TEST(a_join_of_full_accounts_keeps_the_balance, 0, SEEDS)
{
    static struct standing other;
    g_autoptr(GRand) random = g_rand_new_with_seed((guint32)_i);
    g_autoptr(GString) story = g_string_new("");
    bool has_returned_check = false;
    begin(&other);
    int64_t balance = open_with(&state, random);
    balance += open_with(&other, random);
    for (int number = g_rand_int_range(random, FIRST_YEAR, LAST_YEAR); number <= LAST_YEAR;
         number++) {
        const struct year *year = &years[g_rand_int_range(random, 0, G_N_ELEMENTS(years))];
        wf_date due = wf_date_from_civil((struct wf_civil){number, 12, 31});
        int side = g_rand_int_range(random, 0, 5); /* one year in five is on both records */
        bool is_own = side <= 2 && has_room(&state), is_others = side >= 2 && has_room(&other);
        /* Any later money for an earlier renewal would replace that check. */
        if (has_returned_check && year->is_uncharged && year->balance == 0)
            continue;
        has_returned_check |= year->is_uncharged && year->balance > 0;
        if (is_own)
            add_year(&state, year, due);
        if (is_others)
            add_year(&other, year, due);
        if (!is_own && !is_others)
            continue;
        balance += year->balance;
        g_string_append_printf(story, "\n%d %s%s: %s", number, is_own ? "A" : "",
                               is_others ? "B" : "", year->name);
    }
    balance += g_rand_boolean(random) ? fill(&state) : 0;
    balance += g_rand_boolean(random) ? fill(&other) : 0;
    join(&other);
    ck_assert_msg(balance_of(&state) == balance, "the balance is %d instead of %d:%s",
                  (int)balance_of(&state), (int)balance, story->str);
}
END_TEST

/* Nothing of the record that continues is used up, so no room can be made in the usual way. */
START_LOOP_TEST(a_year_that_finds_no_room_keeps_its_balance, 0, G_N_ELEMENTS(years))
{
    static struct standing other;
    begin(&other);
    int64_t balance = fill(&state) + years[_i].balance;
    add_year(&other, &years[_i], day("2025-12-31"));
    join(&other);
    ck_assert_msg(balance_of(&state) == balance, "%s: the balance is %d instead of %d",
                  years[_i].name, (int)balance_of(&state), (int)balance);
}
END_TEST

TEST_MAIN("full account", .shared_fixture = add_tests_of_standing);
