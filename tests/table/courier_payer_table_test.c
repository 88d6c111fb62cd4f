/* links: courier_cases wf_courier_core wf_base */
/* The payer's machine, case by case. */
#include "check_main.h"
#include "courier_cases.h"
#include "payer_core.h"

#include <glib.h>
#include <stdlib.h>

#define AT ((wf_time)1700000000000)
#define COORDINATOR "staff/One/staff.1"

static const char *const states[] = {"unknown", "queued",   "creating", "open",
                                     "paid",    "recorded", "ended"};
static const char *const events[] = {
#define WF_TRANSITIONS(event, ...) #event,
#include "payer_transitions.def"
#undef WF_TRANSITIONS
};
static struct case_table table;
static struct payer payer;
static struct payer_effects effects;

static struct order order_of(const char *id, int64_t second_fee)
{
    struct order order = {.fees = {{1, 1500}, {2, second_fee}}, .fee_count = 2, .since = AT};
    (void)g_strlcpy(order.id, id, sizeof order.id);
    return order;
}

static struct payer_event about(const char *order, enum payer_kind kind)
{
    return (struct payer_event){.meta.actor = COORDINATOR,
                                .kind = kind,
                                .association = "One",
                                .order = order_of(order, 2500),
                                .id = "x",
                                .url = "https://stripe.example/x"};
}

static enum wf_step step(struct payer_event event, wf_time now)
{
    struct payer after = {0};
    const char *broken = NULL;
    effects = (struct payer_effects){0};
    enum wf_step verdict = payer_step(NULL, &payer, &event, now, &after, &effects).step;
    if (verdict == WF_APPLIED)
        payer = after;
    ck_assert_msg(payer_is_valid(&payer, &broken), "%s", broken);
    return verdict;
}

static void apply(struct payer_event event, wf_time now)
{
    ck_assert_int_eq(step(event, now), WF_APPLIED);
}

/* The order "a", with a call that is due at AT if its state makes calls.  A queued one waits for the checkout of "z". */
static void given(enum order_state state)
{
    payer = (struct payer){.association = "One", .current = "a", .order_count = state != 0};
    payer.orders[0] = order_of("a", 2500);
    payer.orders[0].state = state;
    payer.orders[0].due = state >= ORDER_CREATING && state <= ORDER_PAID ? AT : 0;
    if (state != ORDER_QUEUED)
        return;
    payer.orders[payer.order_count++] = order_of("z", 100);
    payer.orders[1].state = ORDER_OPEN;
    payer.orders[1].due = AT + WF_DAY;
}

START_TEST(every_cell_has_a_case)
{
    courier_cases_cover(&table, states, G_N_ELEMENTS(states), events, PAYER_KIND_COUNT);
}
END_TEST

START_LOOP_TEST(a_case_holds, 0, table.count)
{
    const struct case_row *row = &table.rows[_i];
    const char *was = row->column[0], *what = row->column[1];
    wf_time now = AT + strtoll(row->column[2], NULL, 10) * WF_SECOND;
    struct payer_event event = about("a", courier_case_word(what, events, PAYER_KIND_COUNT));
    struct order *order = &payer.orders[0];
    given(courier_case_word(was, states, G_N_ELEMENTS(states)));
    if (order->due && event.kind != PAYER_ON_TICK)
        order->due = now + WF_SECOND;
    order->failures = (int32_t)courier_case_number(was, "failures", 0);
    order->fees_sent = (int32_t)courier_case_number(was, "sent", 0);
    order->is_watched = strstr(was, "watched");
    order->must_close = strstr(was, "closing");
    strcpy(order->checkout, strstr(was, "pretend") ? CARD_PRETEND : "cs_1");
    event.place = (int32_t)courier_case_number(what, "fee", 0);
    event.task = (struct card_task){.id = "x", .kind = TASK_REFUND};
    event.task.is_reversed = strstr(what, "reversed");
    strcpy(event.task.reason, strstr(what, "with a reason") ? "No." : "");
    strcpy(event.meta.actor, strstr(what, "stranger") ? "staff/Two/staff.2" : COORDINATOR);
    if (event.kind == PAYER_ON_SETTLED)
        payer.tasks[payer.task_count++] =
            (struct card_task){.id = "x", .order = "a", .kind = TASK_REFUSED, .is_open = true};

    enum wf_step verdict = step(event, now);
    g_autoptr(GString) found = g_string_new(verdict == WF_APPLIED   ? states[order->state]
                                            : verdict == WF_IGNORED ? "ignored"
                                            : verdict == WF_LATER   ? "later"
                                                                    : "refused");
    if (strcmp(effects.called, "a") == 0)
        g_string_append(found, order->must_close ? ", closes" : ", calls");
    else if (verdict == WF_APPLIED && order->due)
        g_string_append_printf(found, ", waits %g", (double)(order->due - now) / WF_SECOND);
    if (verdict == WF_APPLIED && ANY(task, tasks, &payer, task->is_open))
        g_string_append(found, ", task");
    ck_assert_msg(strcmp(found->str, row->column[3]) == 0, "line %d: %s", row->line, found->str);
}
END_TEST

/* ---- a second tab ---- */

START_TEST(a_second_tab_gets_the_same_checkout_for_40_minutes)
{
    given(ORDER_OPEN);
    apply(about("b", PAYER_ON_ORDERED), AT + 40 * WF_MINUTE - 1);
    ck_assert(payer.order_count == 1 && payer.orders[0].is_watched);
    apply(about("b", PAYER_ON_ORDERED), AT + 40 * WF_MINUTE);
    ck_assert(payer.orders[0].must_close && payer.orders[1].state == ORDER_QUEUED);
    ck_assert_str_eq(payer.current, "b");
}
END_TEST

START_LOOP_TEST(another_amount_waits_for_the_old_checkout, 0, 2)
{
    struct payer_event other = about("b", PAYER_ON_ORDERED);
    other.order = order_of("b", 2400);
    given(ORDER_OPEN);
    apply(other, AT);
    ck_assert_str_eq(effects.called, "a");
    apply(about("a", _i ? PAYER_ON_PAID : PAYER_ON_ENDED), AT);
    ck_assert_int_eq(payer.orders[1].state, _i ? ORDER_ENDED : ORDER_CREATING);
    ck_assert_str_eq(payer.current, _i ? "a" : "b");
}
END_TEST

START_TEST(a_payment_that_the_gateway_did_not_see_gets_no_second_checkout)
{
    struct payer_event order = about("b", PAYER_ON_ORDERED);
    given(ORDER_RECORDED);
    apply(order, AT + WF_SECOND);
    ck_assert_int_eq(payer.order_count, 1);
    order.order.since++;
    apply(order, AT + WF_SECOND);
    ck_assert_str_eq(effects.called, "b");
}
END_TEST

START_TEST(an_order_that_waited_over_a_minute_gets_no_checkout)
{
    given(ORDER_QUEUED);
    apply(about("z", PAYER_ON_ENDED), AT + WF_MINUTE + 1);
    ck_assert(payer.orders[0].state == ORDER_ENDED && !effects.called[0]);
    given(ORDER_CREATING);
    apply(about("b", PAYER_ON_ORDERED), AT + WF_MINUTE + 1);
    ck_assert_str_eq(effects.called, "b");
}
END_TEST

START_TEST(a_full_list_gives_up_an_unpaid_order_and_never_one_with_an_open_task)
{
    payer = (struct payer){.order_count = PAYER_ORDERS, .task_count = PAYER_ORDERS};
    for (int i = 0; i < PAYER_ORDERS; i++) {
        payer.orders[i] = order_of((char[]){(char)('A' + i), 0}, 1);
        payer.orders[i].state = ORDER_RECORDED;
        payer.orders[i].since = 0;
        payer.tasks[i] = (struct card_task){.order = {(char)('A' + i)}, .is_open = true};
    }
    ck_assert_int_eq(step(about("b", PAYER_ON_ORDERED), AT), WF_REFUSED);
    payer.tasks[1].is_open = payer.tasks[2].is_open = false;
    payer.orders[2].state = ORDER_ENDED;
    apply(about("b", PAYER_ON_ORDERED), AT);
    ck_assert(WITH_ID(orders, &payer, "B") && !WITH_ID(orders, &payer, "C"));
    apply(about("c", PAYER_ON_PAID), AT);
    ck_assert(WITH_ID(orders, &payer, "A") && !WITH_ID(orders, &payer, "B"));
}
END_TEST

/* ---- money that went back ---- */

/* Pays 1500 and 2500, of which intake refuses the fees whose bits are set. */
static void pay(unsigned refused)
{
    given(ORDER_PAID);
    for (int32_t i = 0; i < 2; i++) {
        struct payer_event event = about("a", PAYER_ON_RECORDED);
        event.place = i;
        strcpy(event.task.reason, refused & (1u << i) ? "No." : "");
        apply(event, AT);
    }
}

/* A negative amount is a dispute. */
static struct payer_event returned(char id, int64_t amount, bool is_reversed)
{
    struct payer_event event = about("a", PAYER_ON_RETURNED);
    event.task = (struct card_task){.id = {id},
                                    .kind = amount < 0 ? TASK_DISPUTE : TASK_REFUND,
                                    .amount_minor = llabs(amount),
                                    .is_reversed = is_reversed};
    return event;
}

static enum wf_step settle(const char *id)
{
    struct payer_event event = about("a", PAYER_ON_SETTLED);
    (void)g_strlcpy(event.id, id, sizeof event.id);
    return step(event, AT);
}

static void tasks_are(const char *expected)
{
    g_autoptr(GString) found = g_string_new(NULL);
    FOR_EACH (task, tasks, &payer)
        g_string_append_printf(found, "%s %d; ", task->is_open ? "open" : "done",
                               (int)task->amount_minor);
    g_string_append_printf(found, "back %d", (int)payer_went_back(&payer, "a"));
    ck_assert_str_eq(found->str, expected);
}

static const struct going_back {
    unsigned refused;
    int64_t amounts[2];
    const char *tasks;
} goings_back[] = {
    {0, {4000}, "open 4000; back 4000"},
    {0, {1000, -3000}, "open 1000; open 3000; back 4000"},
    {1, {1500}, "done 1500; done 1500; back 1500"},
    {1, {1000}, "open 1500; done 1000; back 1000"},
    {1, {2000}, "done 1500; open 2000; back 2000"},
    {3, {2000, 2000}, "done 4000; done 2000; done 2000; back 4000"},
    {2, {-4000}, "open 2500; open 4000; back 4000"},
};

START_LOOP_TEST(a_refund_of_refused_fees_needs_no_one, 0, G_N_ELEMENTS(goings_back))
{
    const struct going_back *one = &goings_back[_i];
    pay(one->refused);
    for (int i = 0; i < 2 && one->amounts[i]; i++) {
        struct payer_event event = returned((char)('r' + i), one->amounts[i], false);
        apply(event, AT);
        ck_assert_int_eq(step(event, AT), WF_IGNORED);
    }
    tasks_are(one->tasks);
}
END_TEST

START_LOOP_TEST(a_reversal_is_a_task_whether_or_not_the_refund_was_dealt_with, 0, 2)
{
    pay(0);
    apply(returned('r', 1500, false), AT);
    for (int again = 0; _i && again < 2; again++)
        ck_assert_int_eq(settle("r"), again ? WF_IGNORED : WF_APPLIED);
    apply(returned('r', 1500, true), AT);
    ck_assert_int_eq(step(returned('r', 1500, true), AT), WF_IGNORED);
    tasks_are("open 1500; back 0");
}
END_TEST

/* Each step is what a sweep reports, as a letter: Pending, Gone, Reversed, or Closed (an inquiry that took nothing). */
static const struct {
    int64_t amount;
    const char *steps, *tasks;
} courses[] = {
    {1500, "P", "open 1500; back 0"},
    {1500, "PG", "open 1500; back 1500"},
    {1500, "PR", "open 1500; back 0"},
    {1500, "GRG", "open 1500; back 0"},
    {-4000, "P", "open 4000; back 0"},
    {-4000, "PC", "done 4000; back 0"},
    {-4000, "PG", "open 4000; back 4000"},
    {-4000, "PCG", "open 4000; back 4000"},
    {-4000, "C", "back 0"},
    {-4000, "R", "back 0"},
};

START_LOOP_TEST(money_has_not_gone_back_while_stripe_holds_it, 0, G_N_ELEMENTS(courses))
{
    pay(0);
    for (const char *news = courses[_i].steps; *news; news++) {
        struct payer_event event = returned('r', courses[_i].amount, strchr("RC", *news));
        event.task.is_pending = strchr("PC", *news);
        (void)step(event, AT);
    }
    tasks_are(courses[_i].tasks);
}
END_TEST

static void load(void)
{
    case_table_read(&table, WF_SOURCE_DIR "/tests/table/courier_payer.cases");
}

static void unload(void)
{
    case_table_free(&table);
}

TEST_MAIN("payer", .load = load, .unload = unload);
