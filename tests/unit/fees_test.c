/* links: wf_intake PkgConfig::GLIB */
/* An association's fees, from the coordinator's act through the stored form and the index to the amount. */
#include "../kit/shipped_policies.h"
#include "branding_codec.h"
#include "check_main.h"
#include "intake_policy.h"
#include "wf_fees.h"

#include <glib.h>
#include <string.h>

enum { DAY = 20500, FILES = 2500, FA = 1, FS = 2 }; /* the renewal fee of the files */

static struct fees_state state, after;
static struct wf_fees fees;
static const char *actor;
static wf_time before_midnight;

/* Under a sanitizer, the tests share one process. */
static void begin(void)
{
    state = (struct fees_state){0};
    fees.count = 0;
    actor = "staff/SCIMHA/x";
    before_midnight = WF_HOUR;
}

static const struct wf_association *association(void)
{
    return wf_policy_association(shipped_policies(), "SCIMHA");
}

static const char *play(wf_date today, struct fees_event event)
{
    struct intake_policy policy = {.book = shipped_policies()};
    struct wf_fields fields = {0};
    const char *broken;
    (void)g_strlcpy(event.meta.actor, actor, sizeof event.meta.actor);
    strcpy(event.meta.self.id, "SCIMHA");
    event.version += state.version;
    wf_time now = wf_policy_midnight(policy.book, association(), today + 1) - before_midnight;
    struct wf_verdict verdict = fees_machine.step(&policy, &state, &event, now, &after, NULL);
    if (verdict.step != WF_APPLIED)
        return verdict.reason ? fees_machine.reasons[verdict.reason].code : "ignored";
    fees_machine.write(&after, &fields);
    memset(&state, 0, sizeof state);
    ck_assert(fees_machine.read(&fields, &state, NULL) == 0 &&
              fees_machine.is_valid(&state, &broken));
    wf_fields_fini(&fields);
    fees.count = 0;
    for (int32_t i = 2 * state.count; i-- > 0;) { /* an index has no order, and may repeat itself */
        g_autofree char *line = fees_line(&state, i / 2);
        ck_assert(wf_fees_take(&fees, line));
    }
    return "applied";
}

static const char *set(wf_date today, wf_date from, const char *amounts)
{
    struct fees_event event = {.kind = FEES_EVENT_SET, .from = from};
    (void)g_snprintf(event.amounts, sizeof event.amounts, " %s", amounts);
    return play(today, event);
}

static const char *withdraw(wf_date today, uint32_t number)
{
    return play(today, (struct fees_event){.kind = FEES_EVENT_WITHDRAW, .number = number});
}

static int64_t cost(wf_date began, wf_date today, int category)
{
    struct wf_fee_case at = {&fees, wf_policy_edition(association(), DAY), began, today};
    return wf_fee_of(&at, WF_FEE_RENEWAL, category).minor;
}

START_TEST(the_latest_change_that_names_a_fee_wins)
{
    ck_assert_str_eq(set(DAY, DAY + 20, "3/0=5000"), "applied");
    ck_assert_str_eq(set(DAY, DAY + 10, "3/0=4000 3/2=0"), "applied");
    ck_assert_str_eq(set(DAY, DAY + 15, "1/0=100"), "applied");
    ck_assert_int_eq(cost(DAY + 9, DAY + 30, FA), FILES);
    ck_assert_int_eq(cost(DAY + 19, DAY + 30, FA), 4000);
    ck_assert_int_eq(cost(DAY + 19, DAY + 30, FS), 0);
    ck_assert_int_eq(cost(DAY + 20, DAY + 30, FS), 5000);
    strcpy(fees.changes[2].currency, "EUR");
    ck_assert_int_eq(cost(DAY + 20, DAY + 30, FA), 4000);
}
END_TEST

START_TEST(a_renewal_is_priced_by_the_edition_of_its_due_date)
{
    static struct wf_association changed;
    changed = *association();
    changed.editions[0] = changed.editions[1] = *wf_policy_edition(association(), DAY);
    changed.editions[1].from = DAY + 1;
    changed.edition_count = 2;
    ck_assert_ptr_eq(wf_fee_case_on(&changed, &fees, WF_FEE_RENEWAL, DAY).edition,
                     &changed.editions[1]);
    ck_assert_ptr_eq(wf_fee_case_on(&changed, &fees, WF_FEE_PROCESSING, DAY).edition,
                     &changed.editions[0]);
}
END_TEST

START_TEST(a_withdrawn_change_asks_no_one_for_more)
{
    (void)set(DAY, DAY + 10, "3/1=40000 3/2=400");
    (void)set(DAY, DAY + 11, "3/0=1");
    ck_assert_str_eq(withdraw(DAY + 10, 2), "applied");
    ck_assert_int_eq(cost(DAY + 11, DAY + 11, FA), 40000);
    ck_assert_str_eq(withdraw(DAY + 12, 1), "applied");
    ck_assert_str_eq(withdraw(DAY + 13, 1), "ignored");
    ck_assert_int_eq(cost(DAY + 12, DAY + 13, FA), FILES);
    ck_assert_int_eq(cost(DAY + 12, DAY + 13, FS), 400);
    ck_assert_int_eq(cost(DAY + 13, DAY + 13, FS), FILES);
}
END_TEST

START_TEST(what_cannot_be_is_refused)
{
    ck_assert_str_eq(set(DAY, DAY, "3/0=1"), "not-in-future");
    ck_assert_str_eq(withdraw(DAY, 1), "fee-change-unknown");
    ck_assert_str_eq(
        play(DAY, (struct fees_event){.kind = FEES_EVENT_SET, .from = DAY + 1, .version = 1}),
        "changed-meanwhile");
    before_midnight = WF_SECOND;
    ck_assert_str_eq(set(DAY, DAY + 1, "3/0=1"), "not-in-future");
    for (int i = 0; i < WF_FEE_CHANGES_MAX; i++)
        ck_assert_str_eq(set(DAY, DAY + 2, "3/0=1"), "applied");
    ck_assert_str_eq(set(DAY, DAY + 2, "3/0=1"), "fee-changes-full");
    actor = "staff/VAIMH/x";
    ck_assert_str_eq(withdraw(DAY, 1), "other-association");
    ck_assert(!wf_fees_take(&fees, "1 2 3 0 USD 6/0=1") && !wf_fees_take(&fees, "1 2 3 0 USD"));
}
END_TEST

/* This is what lets programs read the fees a moment late, and a replay read them years later. */
START_LOOP_TEST(no_act_changes_an_answer_of_its_own_day_or_an_earlier_one, 0, 20)
{
    enum { DAYS = 24 };
    int64_t answers[DAYS][DAYS];
    g_autoptr(GRand) random = g_rand_new_with_seed((guint32)_i);
    for (int today = 0; today < DAYS; today++) {
        for (int began = 0; began < DAYS; began++)
            answers[today][began] = cost(DAY + began, DAY + today, FA);
        g_autofree char *amounts = g_strdup_printf("3/0=%d", g_rand_int_range(random, 0, 5000));
        if (g_rand_boolean(random))
            (void)set(DAY + today, DAY + today + g_rand_int_range(random, 1, 6), amounts);
        else
            (void)withdraw(DAY + today, (uint32_t)g_rand_int_range(random, 1, state.count + 2));
    }
    for (int today = 0; today < DAYS; today++) {
        for (int began = 0; began < DAYS; began++) {
            ck_assert(cost(DAY + began, DAY + today, FA) == answers[today][began]);
            ck_assert(today == 0 || began >= today ||
                      answers[today][began] <= answers[today - 1][began]);
        }
    }
}
END_TEST

START_TEST(a_damaged_line_of_the_index_and_one_too_many_are_refused)
{
    char line[40] = "1 2 3 0 USD 3/1=5 3/2=5";
    for (char *at = line; (at = strpbrk(at, "0123456789/=")); at++) {
        char good = *at;
        *at = 'x';
        ck_assert_msg(!wf_fees_take(&fees, line), "%s", line);
        *at = good;
    }
    ck_assert(!wf_fees_take(&fees, "1 2 3 0 USD") && !wf_fees_take(&fees, "1 2 3 0 USDX 3/1=5"));
    for (int i = 0; i < 3; i++) {
        (void)g_snprintf(line, sizeof line, "0 2 3 0 USD %d/%d=5", WF_FEE_KINDS - (i != 0),
                         WF_CATEGORIES - (i != 1));
        ck_assert_int_eq(wf_fees_take(&fees, line), i == 2);
    }
    for (int number = WF_FEE_CHANGES_MAX; number > 0; number--) {
        (void)g_snprintf(line, sizeof line, "%d 2 3 0 USD 3/1=5", number);
        ck_assert_int_eq(wf_fees_take(&fees, line), number > 1);
    }
    ck_assert_int_eq(fees.changes[1].number, 2);
}
END_TEST

static void load(void)
{
    (void)shipped_policies();
}

TEST_MAIN("fees", .load = load, .before_each = begin);
