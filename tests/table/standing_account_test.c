/* links: standing_kit wf_kit wf_renewal standing_core wf_policy wf_base */
/* The rules of an account, each with a life and the statement that it leads to.  Virginia: $40, due December 31, no late
 * period.  South Carolina: $25, and $25 more through January 31. */
#include "check_main.h"
#include "standing_payable.h"
#include "standing_roster.h"
#include "standing_rules.h"
#include "standing_script.h"
#include "standing_service.h"
#include "standing_statement.h"
#include "standing_summary.h"

#include <glib.h>

#define NEEDS(year)                                                                                \
    "; " #year "-11-01 hours h" #year " training 15 dei " #year "-02-01.." #year "-09-01; " #year  \
    "-11-01 ethics; " #year "-11-01 attest; " #year "-11-01 submit FA"
#define MEMBER "2026-03-01 grant FA endorsed 2022-06-01; 2026-03-01 member 2035-06-30"
#define VA "at VAIMH; " MEMBER NEEDS(2026)
#define SC MEMBER NEEDS(2026)
#define PAY(on, amount, id) "; " on " fee renewal " #amount " " #id " by-staff"
#define SECOND "2026-03-01 grant FA ECMH endorsed 2022-06-01 app app-2; "
#define ON_LEAVE                                                                                   \
    "at VAIMH; fees 2026-01-01 2026-01-01 - 5/0=3000; " MEMBER                                     \
    "; 2026-04-01 leave 2026-08-31; 2026-05-01 ethics; 2026-05-01 hours r training 15 dei "        \
    "2026-02-01..2026-04-20"
#define RETURNED ON_LEAVE "; 2026-05-01 return; 2026-05-02 fee reinstatement 30 r by-staff"
#define SWITCHED                                                                                   \
    "at VAIMH; 2026-11-10 import FA i1 endorsed 2022-06-01 until 2027-12-31; 2026-11-10 release "  \
    "i1; 2026-11-10 member 2035-06-30; 2026-11-10 fee renewal 40 a for-earlier on 2026-11-03 "     \
    "by-staff"
#define BOUNCED SWITCHED "; 2026-11-20 bounce a by-staff"
#define BOUNCED_ROWS "earlier-renewal 40, payment 0, returned 40"
#define WAIVE "; 2026-11-25 except x waive debt"
#define REFUNDED(amount)                                                                           \
    VA PAY("2026-11-02", 60, a) "; 2026-11-09 refund a renewal " #amount " by-staff"
#define COMES_BACK "; 2026-11-20 bounce a by-staff"
#define COMES_BACK_ROWS "renewal 40, payment -20, refund 0, returned 60"
#define TIMELY(amount)                                                                             \
    "at VAIMH; " MEMBER "; 2027-01-04 fee renewal " #amount " a on 2026-12-29 by-staff"

static const struct {
    const char *life, *today, *state, *rows;
    int64_t on_today; /* dollars that wait for the coordinator's decision */
} lives[] = {
    /* What is left is a credit, and pays the next renewal. */
    {VA PAY("2026-11-02", 40, a) PAY("2026-11-09", 40, b), "2026-12-01", "current due 2027-12-31",
     "renewal 40, payment 0, payment -40", 40},
    {VA PAY("2026-11-02", 80, a) NEEDS(2027), "2027-11-02", "current due 2028-12-31",
     "renewal 40, payment -40, renewal 0", 0},
    {VA PAY("2026-11-02", 25, a), "2026-12-01", "open due 2026-12-31", "renewal 40, payment 15", 0},
    {VA PAY("2026-11-02", 44, a), "2026-12-01", "current due 2027-12-31",
     "renewal 40, payment -4, surcharge 0", 0},
    /* A check, cash, or a transfer has no surcharge.  What a portal sent too much waits for the coordinator. */
    {VA PAY("2026-11-02", 44, a) " as card", "2026-12-01", "current due 2027-12-31",
     "renewal 40, payment -4, surcharge 0", 0},
    {VA PAY("2026-11-02", 44, a) " as other", "2026-12-01", "current due 2027-12-31",
     "renewal 40, payment -4, surcharge 0", 0},
    {VA PAY("2026-11-02", 44, a) " as cash", "2026-12-01", "current due 2027-12-31",
     "renewal 40, payment -4", 0},
    {VA PAY("2026-11-02", 44, a) " as transfer", "2026-12-01", "current due 2027-12-31",
     "renewal 40, payment -4", 0},
    {VA PAY("2026-11-02", 44, a) " as check" NEEDS(2027) PAY("2027-11-02", 36, b), "2027-11-03",
     "current due 2028-12-31", "renewal 40, payment -4, renewal 36, payment 0", 0},
    {VA "; 2026-11-02 fee renewal 44 a as check by-portal" NEEDS(2027) PAY("2027-11-02", 36, b),
     "2027-11-03", "open due 2027-12-31", "renewal 40, payment -4, renewal 36, payment 0", 4},
    {VA PAY("2026-11-02", 45, a) "; 2026-11-03 keep gift by-staff", "2026-12-01",
     "current due 2027-12-31", "renewal 40, payment -5, gift 0", 0},
    /* Of two payments on one day, neither the IDs nor the order of entry decide what is left. */
    {VA PAY("2026-11-02", 44, a) PAY("2026-11-02", 40, b), "2026-12-01", "current due 2027-12-31",
     "renewal 40, payment 0, payment -44", 44},
    {VA PAY("2026-11-02", 40, b) PAY("2026-11-02", 44, a), "2026-12-01", "current due 2027-12-31",
     "renewal 40, payment 0, payment -44", 44},
    /* Two alike stay in the order of their entry. */
    {VA PAY("2026-11-02", 40, b)
         PAY("2026-11-02", 40, a) "; 2026-11-02 refund b renewal 5 by-staff",
     "2026-12-01", "current due 2027-12-31", "renewal 40, payment 0, refund 5, payment -35", 0},
    /* A portal's surplus waits for the coordinator. */
    {VA "; 2026-11-02 fee renewal 80" NEEDS(2027), "2027-11-02", "open due 2027-12-31",
     "renewal 40, payment -40, renewal 0", 40},
    {VA "; 2026-11-02 fee renewal 80" NEEDS(2027) "; 2027-11-02 keep by-staff", "2027-11-02",
     "current due 2028-12-31", "renewal 40, payment -40, renewal 0", 0},
    /* A replacement covers a returned check, whichever is entered first. */
    {VA PAY("2026-12-20", 40, a) PAY("2027-01-10", 40, b) "; 2027-01-10 bounce a by-staff",
     "2027-03-01", "current due 2027-12-31", "renewal 40, payment 0, returned 40, payment 0", 0},
    {VA PAY("2026-12-20", 40, a) "; 2027-01-10 bounce a by-staff" PAY("2027-01-10", 40, b),
     "2027-03-01", "current due 2027-12-31", "renewal 40, payment 0, returned 40, payment 0", 0},
    {SC PAY("2026-12-20", 25, a) PAY("2027-01-10", 25, b) "; 2027-01-10 bounce a by-staff",
     "2027-03-01", "current due 2027-12-31", "renewal 25, payment 0, returned 25, payment 0", 0},
    /* On an earlier renewal it leaves a debt, until that is paid or waived. */
    {VA PAY("2026-11-02", 40, a) PAY("2027-09-01", 40, b)
         NEEDS(2027) "; 2027-12-01 bounce a by-staff",
     "2027-12-02", "current due 2028-12-31",
     "renewal 40, payment 0, payment -40, renewal 0, returned 40", 0},
    {VA PAY("2026-11-02", 40, a) NEEDS(2027)
         PAY("2027-11-02", 40, b) "; 2027-12-01 bounce a by-staff; 2027-12-02 except x waive debt",
     "2027-12-02", "current due 2028-12-31",
     "renewal 40, payment 0, renewal 40, payment 0, returned 40, waiver 0", 0},
    /* So does a check from before the switch, whose renewal this account never charged. */
    {BOUNCED, "2026-12-01", "current due 2027-12-31", BOUNCED_ROWS, 0},
    {BOUNCED "; 2026-11-21 bounce a undone by-staff", "2026-12-01", "current due 2027-12-31",
     "earlier-renewal 40, payment 0", 0},
    {BOUNCED "; 2026-11-21 no-fee a by-staff", "2026-12-01", "current due 2027-12-31", "", 0},
    {SWITCHED "; 2026-11-21 no-fee a by-staff", "2026-12-01", "current due 2027-12-31", "", 0},
    {BOUNCED PAY("2026-11-22", 40, b) NEEDS(2027), "2027-11-02", "open due 2027-12-31",
     BOUNCED_ROWS ", payment 0, renewal 40", 0},
    {BOUNCED "; 2026-11-22 fee renewal 40 b for-earlier by-staff", "2026-12-01",
     "current due 2027-12-31", BOUNCED_ROWS ", payment 0", 0},
    {BOUNCED PAY("2026-11-22", 15, b) WAIVE, "2026-12-01", "current due 2027-12-31",
     BOUNCED_ROWS ", payment 25, waiver 0", 0},
    {BOUNCED WAIVE "; 2026-11-26 no-exception x", "2026-12-01", "current due 2027-12-31",
     BOUNCED_ROWS, 0},
    /* The other half of a fee replaces nothing, and a later renewal keeps its money. */
    {SWITCHED "; 2026-11-10 fee renewal 25 b for-earlier on 2026-11-04 by-staff; 2026-11-20 bounce "
              "a by-staff",
     "2026-12-01", "current due 2027-12-31",
     "earlier-renewal 40, payment 0, earlier-renewal 25, payment 0, returned 40", 0},
    {SWITCHED PAY("2027-09-01", 40, b) NEEDS(2027) "; 2027-12-01 bounce a on 2026-11-20 by-staff",
     "2027-12-02", "current due 2028-12-31", BOUNCED_ROWS ", payment 0, renewal 40", 0},
    /* A waiver does not cover a later bounce. */
    {VA PAY("2026-11-02", 15,
            a) "; 2026-11-03 except x waive renewal-fee; 2026-11-09 bounce a by-staff",
     "2026-11-10", "open due 2026-12-31", "renewal 40, payment 25, waiver 0, returned 15", 0},
    /* A refund comes out of credit, and then leaves the renewal standing, unless it is dated before that. */
    {VA PAY("2026-11-02", 60, a) "; 2026-11-09 refund a renewal 30 by-staff", "2026-12-01",
     "current due 2027-12-31", "renewal 40, payment -20, refund 10, given-back 0", 0},
    {"at VAIMH; " MEMBER PAY("2026-10-05", 40, a)
         NEEDS(2026) "; 2026-11-09 refund a renewal 40 on 2026-10-20 by-staff",
     "2026-11-10", "open due 2026-12-31", "renewal 40, payment 0, refund 40", 0},
    /* Of a refund and a completion on one day, the one that was entered first came first. */
    {"at VAIMH; " MEMBER PAY("2026-10-05", 40,
                             a) "; 2026-11-01 refund a renewal 40 by-staff" NEEDS(2026),
     "2026-11-01", "open due 2026-12-31", "renewal 40, payment 0, refund 40", 0},
    {"at VAIMH; " MEMBER PAY("2026-10-05", 40, a)
         NEEDS(2026) "; 2026-11-01 refund a renewal 40 by-staff",
     "2026-11-01", "current due 2027-12-31", "renewal 40, payment 0, refund 40, given-back 0", 0},
    /* A check that is returned after a refund leaves the fee and the refund owed.  The fee alone renews. */
    {REFUNDED(20) COMES_BACK PAY("2026-11-22", 40, b) NEEDS(2027) PAY("2027-11-02", 20, c),
     "2027-11-03", "open due 2027-12-31", COMES_BACK_ROWS ", payment 20, renewal 60, payment 40",
     0},
    {REFUNDED(20) COMES_BACK PAY("2026-11-22", 60, b) NEEDS(2027) PAY("2027-11-02", 20, c),
     "2027-11-03", "open due 2027-12-31", COMES_BACK_ROWS ", payment 0, renewal 40, payment 20", 0},
    {REFUNDED(20) COMES_BACK WAIVE, "2026-12-01", "open due 2026-12-31",
     COMES_BACK_ROWS ", waiver 40", 0},
    {VA PAY("2026-11-02", 90,
            a) "; 2026-11-02 refund a renewal 50 by-staff; 2026-11-02 bounce a by-staff",
     "2026-12-01", "open due 2026-12-31", "renewal 40, payment -50, refund 0, returned 90", 0},
    {SWITCHED "; 2026-11-12 refund a renewal 15 by-staff" COMES_BACK, "2026-12-01",
     "current due 2027-12-31", "earlier-renewal 25, payment -15, refund 0, returned 40", 0},
    /* Either can be undone, and a fee that was given back is so again. */
    {REFUNDED(20) COMES_BACK "; 2026-11-21 refund a undone by-staff", "2026-12-01",
     "open due 2026-12-31", COMES_BACK_ROWS ", refund 40", 0},
    {REFUNDED(30) COMES_BACK "; 2026-11-21 bounce a undone by-staff", "2026-12-01",
     "current due 2027-12-31", "renewal 40, payment -20, refund 10, given-back 0", 0},
    /* A check that is dated in time and entered after the lapse pays the missed renewal, for 60 days. */
    {TIMELY(40), "2027-03-05", "lapsed", "renewal 40, payment 0", 0},
    {TIMELY(40), "2027-03-06", "lapsed", "payment -40", 40},
    {TIMELY(55), "2027-01-05", "lapsed", "renewal 40, payment -15", 15},
    {TIMELY(55) "; 2027-01-05 keep gift by-staff", "2027-01-05", "lapsed",
     "renewal 40, payment -15, gift 0", 0},
    {TIMELY(40) "; 2027-01-05 bounce a by-staff", "2027-01-05", "lapsed", "payment -40, returned 0",
     0},
    /* A missed renewal is not charged, and staff can record money in any state. */
    {SC PAY("2027-02-10", 50, a), "2027-02-11", "lapsed", "payment -50", 50},
    {VA PAY("2027-06-01", 40, a), "2027-06-02", "lapsed", "payment -40", 40},
    {"at VAIMH; " MEMBER "; 2026-04-01 sanction" PAY("2026-04-02", 40, a), "2026-04-03",
     "sanctioned", "payment -40", 40},
    {"at VAIMH; " MEMBER "; 2026-04-01 end death" PAY("2026-04-02", 40, a), "2026-04-03", "lapsed",
     "payment -40", 40},
    /* A slip that is undone after a transfer leaves the fee owed, and no late fee. */
    {SC PAY("2026-11-02", 25, a) "; 2026-11-02 transfer VAIMH; 2026-11-02 no-fee a by-staff",
     "2026-11-03", "lapsed", "renewal 25", 0},
    /* A slip moves no deadline.  An Undo on a later day does. */
    {SC PAY("2026-12-28", 25, a) "; 2026-12-28 no-fee a by-staff", "2027-01-15",
     "grace due 2026-12-31", "renewal 25, late-fee 50", 0},
    {SC PAY("2026-12-28", 25, a) "; 2026-12-29 no-fee a by-staff", "2027-01-15",
     "open due 2026-12-31", "renewal 25", 0},
    /* Credit pays a return, and is credit again after its Undo. */
    {ON_LEAVE PAY("2026-04-30", 40, a) "; 2026-05-01 return", "2026-05-02",
     "current due 2026-12-31", "reinstatement 30, payment -10", 0},
    {ON_LEAVE PAY("2026-04-30", 40, a) "; 2026-05-01 return; 2026-05-02 no-change return",
     "2026-05-03", "leave", "payment -40", 0},
    /* A return that a slip completed is a request again.  After a later Undo it stands, with a debt. */
    {RETURNED "; 2026-05-02 no-fee r by-staff", "2026-05-03", "returning", "reinstatement 30", 0},
    {RETURNED "; 2026-05-03 no-fee r by-staff", "2026-05-03", "current due 2026-12-31",
     "reinstatement 30", 0},
    /* A waiver serves one return. */
    {ON_LEAVE "; 2026-05-01 return; 2026-05-02 except x waive renewal-fee; 2026-06-01 leave "
              "2026-08-31; 2026-07-01 ethics; 2026-07-01 return",
     "2026-07-02", "returning", "reinstatement 30, waiver 0, reinstatement 30", 0},
    /* The late fee of one endorsement goes with its renewal, and leaves no debt on the other. */
    {SECOND SC PAY("2026-11-02", 25, a) "; 2027-01-05 submit FA ECMH" PAY(
         "2027-01-05", 25, b) "; 2027-01-20 bounce b by-staff",
     "2027-06-01", "current due 2027-12-31", "renewal 25, payment 0, payment -25, returned 0", 0},
    /* A renewal that a corrected due date takes back is no longer charged. */
    {MEMBER "; 2026-11-01 ethics; 2026-11-01 attest; 2026-11-01 except x waive submission" PAY(
         "2026-11-02", 25, a) "; 2026-11-03 correct FA due 2026-11-30",
     "2026-11-04", "open due 2026-11-30", "renewal 25, payment 0", 0},
    /* A form that is entered again with an earlier date has that date. */
    {MEMBER
     "; 2026-11-01 hours h training 15 dei 2026-02-01..2026-09-01; 2026-11-01 ethics; 2026-11-01 "
     "attest" PAY("2026-12-28", 25,
                  a) "; 2027-01-05 submit FA by-staff; 2027-01-06 submit FA on 2026-12-28 by-staff",
     "2027-01-07", "current due 2027-12-31", "renewal 25, payment 0", 0},
};

/* Each row as its item and the balance after it, in dollars. */
static char *rows_on(const char *today)
{
    struct standing_case at = standing_case_at(&policy, &state, noon(today));
    g_autofree struct standing_statement *statement = standing_statement_new(&at);
    GString *rows = g_string_new("");
    for (int32_t i = 0; i < statement->count; i++)
        g_string_append_printf(rows, "%s%s %d", i ? ", " : "", statement->rows[i].item,
                               (int)(statement->rows[i].balance / 100));
    return g_string_free(rows, FALSE);
}

static struct standing_summary summary_on(const char *today)
{
    struct standing_case at = standing_case_at(&policy, &state, noon(today));
    return standing_summarize(&at);
}

START_LOOP_TEST(a_life_leads_to_its_statement, 0, G_N_ELEMENTS(lives))
{
    char told[200];
    script_play(lives[_i].life);
    ticks_until(lives[_i].today);
    script_tell_state(told, sizeof told);
    ck_assert_str_eq(strtok(told, ":"), lives[_i].state);
    g_autofree char *rows = rows_on(lives[_i].today);
    ck_assert_str_eq(rows, lives[_i].rows);
    ck_assert_int_eq(summary_on(lives[_i].today).left_minor, lives[_i].on_today * 100);
}
END_TEST

#define CARD PAY("2026-11-09", 40, card)
#define CHECK(amount, on) "fee renewal " #amount " check on " on " by-staff"

/* A life, and one more payment that is entered on `today`. */
static const struct {
    const char *life, *today, *payment;
    int64_t excess, on_today; /* in dollars */
    bool pays_twice;
} extras[] = {
    {VA, "2026-11-20", CHECK(40, "2026-11-15"), 0, 0, false},
    /* The answer is the same whichever payment has the earlier date. */
    {VA CARD, "2026-11-20", CHECK(40, "2026-11-15"), 40, 40, true},
    {VA CARD, "2026-11-20", CHECK(40, "2026-11-02"), 40, 40, true},
    {VA "; 2026-11-09 fee renewal 40", "2026-11-20", CHECK(40, "2026-11-02"), 40, 40, true},
    {VA PAY("2026-11-09", 25, card), "2026-11-20", CHECK(20, "2026-11-15"), 5, 0, false},
    {VA PAY("2026-11-09", 25, card), "2026-11-20", CHECK(20, "2026-11-02"), 5, 0, false},
    /* It does not matter who enters it, or whether the renewal is complete. */
    {"at VAIMH; " MEMBER CARD, "2026-11-20", CHECK(40, "2026-11-15"), 40, 40, true},
    {"at VAIMH; " MEMBER CARD, "2026-11-20", "fee renewal 40 check by-portal", 40, 40, true},
    /* A surcharge, a late fee, and a fee that was paid in parts hide nothing. */
    {VA PAY("2026-11-09", 44, card), "2026-11-20", CHECK(40, "2026-11-15"), 40, 40, true},
    {SC PAY("2027-01-05", 50, card), "2027-01-10", CHECK(25, "2027-01-08"), 25, 25, true},
    {VA PAY("2026-11-02", 25, a) PAY("2026-11-09", 15, b), "2026-11-20", CHECK(15, "2026-11-15"),
     15, 15, true},
    {RETURNED, "2026-05-10", CHECK(30, "2026-05-01"), 30, 30, true},
    {"at VAIMH; " MEMBER, "2027-01-04", CHECK(40, "2026-12-29"), 0, 0, false},
    {"at VAIMH; " MEMBER CARD, "2027-01-04", CHECK(40, "2026-11-02"), 40, 40, true},
    /* Money that comes much later is for the next renewal. */
    {VA CARD, "2027-03-01", CHECK(40, "2027-03-01"), 40, 40, true},
    {VA CARD, "2027-03-02", CHECK(40, "2027-03-02"), 40, 0, false},
    /* Nor is a small extra a second payment, or the replacement of a check, or a late fee that is owed. */
    {VA CARD, "2026-11-20", CHECK(5, "2026-11-15"), 5, 0, false},
    {VA CARD "; 2026-11-12 bounce card by-staff", "2026-11-20", CHECK(40, "2026-11-15"), 0, 0,
     false},
    {SC PAY("2027-01-05", 25, card), "2027-01-10", CHECK(25, "2027-01-08"), 0, 0, false},
};

static struct standing_account account_on(const char *today)
{
    struct standing_work view = standing_view(&policy, &state, day(today));
    return standing_account(&view);
}

START_LOOP_TEST(a_second_payment_is_told_at_its_entry_and_is_on_today, 0, G_N_ELEMENTS(extras))
{
    const char *today = extras[_i].today;
    script_play(extras[_i].life);
    ticks_until(today);
    struct standing_account was = account_on(today);
    script_act(extras[_i].payment, today);
    struct standing_account is = account_on(today);
    struct standing_excess excess =
        standing_excess(&was, &is, INDEX_OF(WITH_ID(payments, &state, "check"), payments, &state));
    ck_assert_int_eq(excess.minor, extras[_i].excess * 100);
    ck_assert_int_eq(excess.pays_twice, extras[_i].pays_twice);
    ck_assert_int_eq(summary_on(today).left_minor, extras[_i].on_today * 100);
    script_act("keep by-staff", today);
    ck_assert_int_eq(summary_on(today).left_minor, 0);
}
END_TEST

START_TEST(the_debt_of_a_check_from_before_the_switch_outlasts_its_payment)
{
    script_play(BOUNCED);
    ck_assert(summary_on("2026-11-21").has_debt);
    for (int i = 0; i < STANDING_PAYMENTS_MAX; i++) {
        g_autofree char *payment = g_strdup_printf("2026-11-22 fee renewal 1 p%d by-staff", i);
        script_play(payment);
    }
    ck_assert_int_eq(state.payments[0].returned_on, 0);
    g_autofree char *rows = rows_on("2026-11-23");
    ck_assert_msg(g_str_has_prefix(rows, "earlier 40") && g_str_has_suffix(rows, "payment 8"), "%s",
                  rows);
}
END_TEST

START_TEST(a_fee_of_a_portal_that_is_refused_or_sent_again_is_noted)
{
    char told[200];
    script_play(VA "; 2027-06-01 fee renewal 40 a by-portal");
    script_tell(told, sizeof told);
    ck_assert_str_eq(told, "applied lapsed: short lapsed");
    ck_assert(state.payment_count == 0 && state.fee_note.is_refused);
    ck_assert_int_eq(summary_on("2027-07-01").fee_noted_on, day("2027-06-01"));
    ck_assert_int_eq(summary_on("2027-07-02").fee_noted_on, 0);
    script_play("2027-06-02 fee renewal 30 a on 2026-12-01 by-portal");
    ck_assert_int_eq(state.fee_note.on, 0);
    script_play("2027-06-03 no-fee a; 2027-06-04 fee renewal 30 a on 2026-12-01 by-portal");
    ck_assert(state.payment_count == 1 && state.fee_note.on != 0 && !state.fee_note.is_refused);
    script_play("2027-06-05 no-fee a");
    ck_assert_int_eq(state.fee_note.on, 0);
}
END_TEST

START_TEST(a_credit_does_not_lower_the_fee_of_an_application_for_reinstatement)
{
    script_play("2026-03-01 grant FS endorsed 2022-06-01");
    ticks_until("2027-03-01");
    struct standing_return before = standing_return_needs(&policy, &state, day("2027-03-01"));
    ck_assert(before.is_by_application && before.fee_missing_minor > 2500);
    script_play("2027-03-01 fee renewal 25 a by-staff");
    ck_assert_int_eq(standing_return_needs(&policy, &state, day("2027-03-01")).fee_missing_minor,
                     before.fee_missing_minor);
}
END_TEST

START_TEST(a_late_fee_that_is_returned_reopens_only_the_late_renewal)
{
    script_play(SECOND SC PAY("2026-11-02", 25, a) "; 2027-01-05 submit FA ECMH");
    script_play("2027-01-05 fee renewal 25 b by-staff; 2027-01-20 bounce b by-staff");
    ck_assert(standing_is_reopened(&state.designations[0]));
    ck_assert(!standing_is_reopened(&state.designations[1]));
}
END_TEST

START_TEST(settled_years_go_into_one_opening_line)
{
    script_play("at VAIMH; 2026-03-01 grant FA endorsed 2022-06-01; 2026-03-01 member 2090-06-30");
    for (int year = 2026; year < 2066; year++) {
        g_autofree char *season = g_strdup_printf(
            "%d-11-01 hours h%d training 15 dei %d-02-01..%d-09-01; %d-11-01 ethics; "
            "%d-11-01 attest; %d-11-01 submit FA; %d-11-02 fee renewal %d p%d by-staff",
            year, year, year, year, year, year, year, year, year == 2026 ? 47 : 40, year);
        script_play(season);
        ck_assert_int_eq(wf_date_to_civil(state.cycle.due).year, year + 1);
    }
    g_autofree char *rows = rows_on("2065-12-01");
    ck_assert_msg(g_str_has_prefix(rows, "earlier ") && g_str_has_suffix(rows, "payment -7"), "%s",
                  rows);
}
END_TEST

/* The other record has the same life, and a payment with the same ID counts once. */
static void join_a_twin(const char *today)
{
    static struct standing twin;
    struct standing_event event = event_of(STANDING_ON_JOINED, NULL);
    twin = state;
    strcpy(event.join.ended_person, strcpy(twin.person, "p2"));
    event.join.ended = &twin;
    ck_assert_int_eq(step(&event, noon(today)).step, WF_APPLIED);
}

START_TEST(a_return_that_both_records_hold_is_charged_once)
{
    script_play(RETURNED);
    join_a_twin("2026-05-03");
    g_autofree char *rows = rows_on("2026-05-03");
    ck_assert_str_eq(rows, "reinstatement 30, payment 0");
}
END_TEST

/* The statement's waivers, as "FUND DOLLARS"; "-" is no fund. */
static char *waivers_on(const char *today)
{
    struct standing_case at = standing_case_at(&policy, &state, noon(today));
    g_autofree struct standing_statement *statement = standing_statement_new(&at);
    GString *rows = g_string_new("");
    for (const struct standing_row *row = statement->rows; row < statement->rows + statement->count;
         row++) {
        if (strcmp(row->item, "waiver") == 0)
            g_string_append_printf(rows, "%s%s %d", rows->len ? ", " : "",
                                   row->fund ? row->fund : "-", (int)(-row->charged / 100));
    }
    return g_string_free(rows, FALSE);
}

#define FUNDED(on, id, fund) "; " on " except " #id " waive renewal-fee fund " #fund
#define PART_BOUNCED                                                                               \
    PAY("2026-11-02", 15, a) FUNDED("2026-11-03", x, A) "; 2026-11-09 bounce a by-staff"
#define DEBT                                                                                       \
    VA PAY("2026-11-02", 15, a) FUNDED("2026-11-03", x, A) NEEDS(2027)                             \
        PAY("2027-11-02", 40, b) "; 2027-12-01 bounce a by-staff"

static const struct {
    const char *life, *today, *waivers;
} funded[] = {
    {VA FUNDED("2026-11-03", x, A), "2026-12-01", "A 40"},
    {SC FUNDED("2027-01-05", x, A), "2027-01-05", "A 50"},
    {VA FUNDED("2026-11-03", x, A) "; 2026-11-04 no-exception x", "2026-11-04", ""},
    /* Each fund pays what its own waiver forgave. */
    {VA PART_BOUNCED, "2026-11-10", "A 25"},
    {VA PART_BOUNCED FUNDED("2026-11-10", y, B), "2026-11-10", "A 25, B 15"},
    {VA PART_BOUNCED "; 2026-11-10 except y waive renewal-fee", "2026-11-10", "A 25, - 15"},
    {VA PART_BOUNCED FUNDED("2026-11-10", y, B) "; 2026-11-11 no-exception x", "2026-11-11",
     "B 40"},
    {DEBT "; 2027-12-02 except y waive debt fund B", "2027-12-02", "A 25, B 15"},
    {DEBT "; 2027-12-02 except y waive debt", "2027-12-02", "A 25, - 15"},
    {MEMBER FUNDED("2026-11-03", x, A) FUNDED("2026-11-04", y, B), "2026-11-04", "A 25"},
    /* A missed renewal is not charged, so its waiver forgives nothing. */
    {MEMBER FUNDED("2026-11-03", x, A), "2027-03-01", ""},
    {ON_LEAVE "; 2026-05-01 return" FUNDED("2026-05-02", x, A), "2026-05-03", "A 30"},
    {RETURNED "; 2026-05-09 bounce r by-staff; 2026-05-10 except x waive reinstatement-fee fund A",
     "2026-05-10", "A 30"},
};

START_LOOP_TEST(a_fund_pays_what_its_waiver_forgave_and_a_join_doubles_nothing, 0,
                G_N_ELEMENTS(funded))
{
    script_play(funded[_i].life);
    ticks_until(funded[_i].today);
    g_autofree char *alone = waivers_on(funded[_i].today);
    ck_assert_str_eq(alone, funded[_i].waivers);
    join_a_twin(funded[_i].today);
    g_autofree char *joined = waivers_on(funded[_i].today);
    ck_assert_str_eq(joined, funded[_i].waivers);
}
END_TEST

START_TEST(a_refund_that_an_earlier_release_counted_on_the_same_day_still_counts)
{
    script_play(
        "at VAIMH; " MEMBER PAY("2026-10-05", 40, a) "; 2026-11-01 refund a renewal 40 by-staff");
    state.payments[0].refund_open_from = 0;
    script_play(&NEEDS(2026)[2]);
    g_autofree char *rows = rows_on("2026-11-02");
    ck_assert_str_eq(rows, "renewal 40, payment 0, refund 40, given-back 0");
}
END_TEST

START_TEST(only_a_waiver_of_money_names_a_fund)
{
    char told[200];
    script_play(MEMBER);
    script_act("except x waive training fund A", "2026-11-03");
    script_tell(told, sizeof told);
    ck_assert_str_eq(told, "refused not-a-fee");
}
END_TEST

/* The dollars that funds pay on an account.  With `after`, only those that the last step has dropped. */
static int64_t funded_on(const struct standing *standing, const char *today,
                         const struct standing *after)
{
    struct standing_case at = standing_case_at(&policy, standing, noon(today));
    struct standing_account account = standing_account(VIEW_OF(&at));
    int64_t sum = 0;
    FOR_EACH (waiver, exceptions, standing) {
        FOR_EACH (line, lines, &account) {
            if (after == NULL || standing_drops_scholarship(script_kind, after, waiver, line))
                sum += standing_funded(standing, waiver, line);
        }
    }
    return sum / 100;
}

/* Plays a year's renewal, and then `fee`.  Returns the funded dollars that those steps have dropped. */
static int64_t dropped_in(int year, const char *fee)
{
    static struct standing before;
    int64_t dropped = 0;
    g_autofree char *today = g_strdup_printf("%d-11-01", year);
    g_autofree char *season =
        g_strdup_printf("hours h%d training 15 dei %d-02-01..%d-09-01;ethics;attest;submit FA;%s",
                        year, year, year, fee);
    g_auto(GStrv) acts = g_strsplit(season, ";", 0);
    ticks_until(today);
    for (char **act = acts; *act != NULL; act++) {
        before = state;
        script_act(*act, today);
        dropped += funded_on(&before, today, &state);
    }
    return dropped;
}

/* Forty years fill both lists: that of exceptions, and that of charges. */
START_TEST(what_a_fund_paid_is_on_the_account_or_was_dropped_once)
{
    int64_t dropped = 0;
    script_play("at VAIMH; " MEMBER "; 2026-03-01 member 2090-06-30");
    for (int year = 2026; year < 2066; year++) {
        g_autofree char *fee = g_strdup_printf("except x%d waive renewal-fee fund A;no-exception "
                                               "x%d;except y%d waive renewal-fee fund A",
                                               year, year, year);
        dropped += dropped_in(year, fee);
    }
    ck_assert(dropped > 0 && state.charges[0].kind == STANDING_CHARGE_EARLIER);
    ck_assert_int_eq(dropped + funded_on(&state, "2065-11-01", NULL), 1600);
}
END_TEST

START_TEST(a_funded_debt_from_before_the_switch_is_dropped_once_with_its_check)
{
    int64_t dropped = 0;
    script_play(BOUNCED WAIVE " fund A; 2026-11-25 member 2090-06-30");
    ck_assert_int_eq(funded_on(&state, "2026-11-25", NULL), 40);
    for (int year = 2027; year < 2066; year++) {
        g_autofree char *fee = g_strdup_printf("fee renewal 40 p%d by-staff", year);
        dropped += dropped_in(year, fee);
    }
    ck_assert_int_eq(dropped, 40);
    ck_assert_int_eq(funded_on(&state, "2065-11-01", NULL), 0);
}
END_TEST

/* Stores the standing without a ledger, and reads it again.  The caller has set the dates of its cycles' money. */
static void upgrade(void)
{
    struct wf_fields fields = {0};
    memset(state.charges, 0, sizeof state.charges);
    state.charge_count = 0;
    state.has_ledger = false;
    standing_write(&state, &fields);
    memset(&state, 0, sizeof state);
    ck_assert_int_eq(standing_read(&fields, &state, &(struct wf_error){0}), 0);
    wf_fields_fini(&fields);
}

START_TEST(a_payment_in_the_opening_lines_of_both_records_leaves_no_debt)
{
    script_play("at VAIMH; " MEMBER "; 2026-03-02 fee renewal 40 old on 2025-11-02");
    state.cycle.paid_from = day("2026-01-01");
    upgrade();
    join_a_twin("2026-03-03");
    g_autofree char *rows = rows_on("2026-03-03");
    ck_assert_str_eq(rows, "earlier 40, payment 0");
}
END_TEST

START_LOOP_TEST(a_due_date_from_elsewhere_has_the_usual_late_period_unless_another_was_told, 0, 2)
{
    script_play("2026-01-05 import FA i1 endorsed 2022-06-01 until 2026-03-01; 2026-01-05 release "
                "i1; 2026-03-10 comes");
    if (_i)
        upgrade();
    const char *last_day = _i ? "2027-01-31" : "2026-04-01";
    ticks_until(last_day);
    ck_assert_int_eq(state.phase, STANDING_GRACE);
    ticks_until("2027-02-01");
    ck_assert_int_eq(state.designations[0].since, day(last_day) + 1);
}
END_TEST

static void fill(char *text, size_t size)
{
    memset(text, 'x', size - 1);
}

/* Each designation is there three times: as it is, and as a grant and a return found it. */
START_TEST(a_full_account_fits_the_message_of_a_join)
{
    struct wf_fields fields = {0};
    size_t size = 0;
    script_play(VA PAY("2026-11-02", 45, a) "; 2026-11-03 refund a renewal 2 by-staff; 2026-11-03 "
                                            "keep gift; 2026-11-04 except x waive training");
    fill(state.payments[0].id, sizeof state.payments[0].id);
    fill(state.payments[0].check, sizeof state.payments[0].check);
    fill(state.payments[0].check_key, sizeof state.payments[0].check_key);
    memset(&state.payments[0].former, 1, sizeof state.payments[0].former);
    fill(state.exceptions[0].id, sizeof state.exceptions[0].id);
    fill(state.exceptions[0].fund, sizeof state.exceptions[0].fund);
    fill(state.exceptions[0].why, sizeof state.exceptions[0].why);
    fill(state.designations[0].application, sizeof state.designations[0].application);
    for (int32_t i = 0; i < STANDING_PAYMENTS_MAX; i++) {
        state.payments[i] = state.payments[0];
        state.charges[i % STANDING_CHARGES_MAX] = state.charges[0];
        state.exceptions[i % STANDING_EXCEPTIONS_MAX] = state.exceptions[0];
        int32_t place = i % STANDING_DESIGNATIONS_MAX;
        state.replaced[place] = state.returned[place] = state.designations[0];
        state.designations[place] = state.designations[0];
    }
    state.payment_count = STANDING_PAYMENTS_MAX;
    state.charge_count = STANDING_CHARGES_MAX;
    state.exception_count = STANDING_EXCEPTIONS_MAX;
    state.designation_count = state.replaced_count = state.returned_count =
        STANDING_DESIGNATIONS_MAX;
    standing_write(&state, &fields);
    for (size_t i = 0; i < fields.count; i++)
        size += fields.rows[i].name.length + fields.rows[i].value.length;
    wf_fields_fini(&fields);
    ck_assert_uint_lt(size, 48 * 1024); /* STANDING_HANDED takes 64 KiB */
}
END_TEST

/* What an earlier release stored after three years: $40 for 2025, $65 for 2026, and $10 ahead for 2027. */
START_TEST(an_upgrade_invents_no_credit_and_keeps_what_carried_over)
{
    script_play(VA "; 2026-11-02 fee renewal 40 old on 2025-11-02; 2026-11-02 fee renewal 65 last; "
                   "2027-02-01 fee renewal 10 ahead");
    state.last.paid_from = day("2026-01-01");
    state.last.paid_until = day("2026-12-31");
    state.cycle.paid_from = day("2027-01-01");
    upgrade();
    g_autofree char *rows = rows_on("2027-02-02");
    ck_assert_str_eq(rows, "earlier 40, payment 0, renewal 40, payment -25, payment -35");
    ck_assert_int_eq(fee_missing("2027-02-02"), 3000);
    ck_assert_int_eq(summary_on("2027-02-02").left_minor, 2500);
    script_play("2027-02-03 keep by-staff");
    ck_assert_int_eq(fee_missing("2027-02-03"), 500);
}
END_TEST

/* `used_until` is the last day of the money that the earlier release took for 2026.  All ends on April 1, 2027. */
static const struct {
    const char *life, *used_until, *then, *state, *rows;
    int64_t on_today;
} upgrades[] = {
    /* A waiver can still be undone. */
    {SC "; 2026-11-02 except x waive renewal-fee", "2026-11-02", "2027-03-20 no-exception x",
     "open due 2026-12-31", "renewal 25", 0},
    /* A surplus from the time of an extension waits, although there is no late fee. */
    {VA "; 2027-01-05 extend 2027-03-15; 2027-01-25 fee renewal 80", "2027-03-15", "",
     "current due 2027-12-31", "renewal 40, payment -40", 40},
    /* A payment that was removed during a leave brings no late fee. */
    {"at MI-AIMH; " SC "; 2026-12-01 fee renewal 30 a; 2027-02-08 leave 2027-12-05; "
     "2027-03-04 no-fee a",
     "2026-12-31", "", "leave", "renewal 30", 0},
    /* Money for the next renewal pays one that opens again. */
    {SC "; 2026-11-02 fee renewal 25 a; 2027-01-13 fee renewal 25 ahead", "2026-12-31",
     "2027-03-20 no-fee a", "current due 2027-12-31", "renewal 25, payment 0", 0},
    /* The fee of a return that never happened is a surplus. */
    {MEMBER "; 2027-03-01 fee reinstatement 50; 2027-03-02 end resignation", NULL, "", "lapsed",
     "payment -50", 50},
};

START_LOOP_TEST(an_upgrade_changes_no_amount_and_no_undo, 0, G_N_ELEMENTS(upgrades))
{
    char told[200];
    script_play(upgrades[_i].life);
    if (upgrades[_i].used_until != NULL) {
        struct standing_cycle *renewed = state.cycle.due != 0 ? &state.last : &state.aside.last;
        renewed->paid_until = day(upgrades[_i].used_until);
        state.cycle.paid_from = renewed->paid_until + 1;
    }
    for (int32_t i = 0; i < state.payment_count; i++)
        state.payments[i].after_due = strcmp(state.payments[i].id, "ahead") ? 0 : state.last.due;
    upgrade();
    script_play(upgrades[_i].then);
    ticks_until("2027-04-01");
    script_tell_state(told, sizeof told);
    ck_assert_str_eq(strtok(told, ":"), upgrades[_i].state);
    g_autofree char *rows = rows_on("2027-04-01");
    ck_assert_str_eq(rows, upgrades[_i].rows);
    ck_assert_int_eq(summary_on("2027-04-01").left_minor, upgrades[_i].on_today * 100);
}
END_TEST

#define REPLACED                                                                                   \
    VA PAY("2026-11-02", 40, a) "; 2026-11-09 bounce a by-staff" PAY("2026-11-12", 40, b)

static const struct {
    const char *life, *today, *payment, *due;
} purposes[] = {
    /* What replaces a check from before the switch pays a renewal whose date we do not know. */
    {BOUNCED PAY("2026-11-22", 40, b), "2026-12-01", "b", NULL},
    {BOUNCED PAY("2026-11-22", 50, b), "2026-12-01", "b", NULL},
    /* A later lapse lends its date to no older money. */
    {REPLACED, "2028-03-01", "a", NULL},
    {REPLACED, "2028-03-01", "b", "2026-12-31"},
    {VA "; 2026-11-02 fee renewal 40 a; 2026-11-03 fee renewal 80 b by-staff; 2026-11-04 keep gift "
        "by-staff",
     "2028-03-01", "b", NULL},
    {"at VAIMH; " MEMBER "; 2026-10-02 fee renewal 40 a; 2026-10-03 fee renewal 40 b" NEEDS(2026),
     "2028-03-01", "b", "2026-12-31"},
    {VA "; 2026-11-02 fee renewal 40 a; 2026-11-03 fee renewal 5 b", "2028-03-01", "b", NULL},
    /* Money that is still unused was probably meant for the renewal of its season. */
    {VA PAY("2026-11-02", 40, a) PAY("2026-11-09", 40, b), "2026-12-01", "b", "2026-12-31"},
    {VA PAY("2026-11-02", 40, a) PAY("2027-01-05", 40, b), "2027-02-01", "b", "2026-12-31"},
    {VA PAY("2026-11-02", 40, a) PAY("2027-09-01", 40, b), "2027-09-02", "b", "2027-12-31"},
    {VA PAY("2026-11-02", 25, a), "2027-03-01", "a", "2026-12-31"},
};

START_LOOP_TEST(a_payment_names_no_renewal_but_its_own, 0, G_N_ELEMENTS(purposes))
{
    script_play(purposes[_i].life);
    ticks_until(purposes[_i].today);
    struct standing_case at = standing_case_at(&policy, &state, noon(purposes[_i].today));
    struct standing_account account = standing_account(VIEW_OF(&at));
    const struct standing_payment *payment = WITH_ID(payments, &state, purposes[_i].payment);
    ck_assert_ptr_nonnull(payment);
    ck_assert_int_eq(standing_payment_due(&at, &account, INDEX_OF(payment, payments, &state)),
                     purposes[_i].due ? day(purposes[_i].due) : 0);
}
END_TEST

TEST_MAIN("account", .shared_fixture = add_tests_of_standing);
