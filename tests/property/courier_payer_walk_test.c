/* links: wf_courier */
/* Random histories of one payer, against small models of Stripe and intake.  Tabs order and pay, calls fail, news is lost
 * or repeated, money goes back, and backups are restored. */
#include "cards.h"
#include "check_main.h"

enum { WALKS = 2000, STEPS = 200, CHECKOUTS = 200, PAYMENTS = 6, RETURNS = 8, NEWS = 8 };

struct checkout {
    struct order order;
    wf_time expires; /* 0: it was closed */
    bool is_paid, differs;
    bool is_shown;     /* a tab has its address */
    bool is_forgotten; /* by a restore, so the courier cannot close it */
    int64_t returned, ever_returned;
};
struct fee_on_record {
    enum { UNASKED, TAKEN, REFUSED } answer; /* a repeat gets the first one */
    int64_t recorded;
};
struct installation {
    struct payer payer;
    struct fee_on_record fees[CHECKOUTS][ORDER_FEES];
    bool is_settled[CHECKOUTS]; /* a coordinator has dealt with its refused fees */
};

static struct world {
    unsigned walk, orders, payments, checkout_count, return_count, news_count;
    wf_time now;
    bool is_calm; /* nothing fails any more */
    struct installation live, backup;
    struct checkout checkouts[CHECKOUTS + 1]; /* an empty one ends the list */
    struct {
        unsigned checkout;
        struct card_task task;
    } returns[RETURNS];
    struct payer_event news[NEWS], heard[NEWS];
} world;
static struct payer *const payer = &world.live.payer;
static uint64_t seed;

#define HOLDS(condition, text)                                                                     \
    ((condition) ? (void)0 : (void)ck_abort_msg("walk %u: %s", world.walk, text))

static uint32_t draw(uint32_t below)
{
    seed = seed * 6364136223846793005u + 1442695040888963407u;
    return (uint32_t)(seed >> 33) % below;
}

static bool fails(uint32_t one_in)
{
    return !world.is_calm && !draw(one_in);
}

/* A checkout, its address, and its payment are all named by the checkout's number. */
static unsigned number_of(const char *id)
{
    return (unsigned)strtoul(id + strcspn(id, "0123456789"), NULL, 10);
}

static const struct order *order_with(const char *id)
{
    const struct order *order = WITH_ID(orders, payer, id);
    if (!order)
        abort();
    return order;
}

static bool is_payable(const struct checkout *checkout)
{
    return !checkout->is_paid && world.now < checkout->expires;
}

static struct payer_event about(const struct order *order, enum payer_kind kind)
{
    struct payer_event event = {.kind = kind, .association = "One", .application = "APP-1"};
    event.order = *order;
    return event;
}

/* ---- Stripe and intake ---- */

static struct payer_event news_of_payment(unsigned number)
{
    struct payer_event news = about(&world.checkouts[number].order, PAYER_ON_PAID);
    (void)g_snprintf(news.id, sizeof news.id, "pi_%u", number);
    strcpy(news.task.reason, world.checkouts[number].differs ? "It differs." : "");
    return news;
}

static struct payer_event create_checkout(const struct order *order)
{
    if (world.checkout_count == CHECKOUTS || fails(20))
        return about(order, PAYER_ON_ENDED);
    struct payer_event news = about(order, PAYER_ON_OPEN);
    (void)g_snprintf(news.id, sizeof news.id, "cs_%u", world.checkout_count);
    (void)g_snprintf(news.url, sizeof news.url, "https://stripe.example/%s", news.id);
    struct checkout *checkout = &world.checkouts[world.checkout_count++];
    *checkout = (struct checkout){.expires = world.now + 2 * WF_HOUR, .differs = fails(10)};
    checkout->order.fee_count = order->fee_count;
    memcpy(checkout->order.id, order->id, sizeof order->id);
    memcpy(checkout->order.fees, order->fees, sizeof order->fees);
    return news;
}

static struct payer_event read_checkout(const struct order *order)
{
    struct checkout *checkout = &world.checkouts[number_of(order->checkout)];
    if (checkout->is_paid)
        return news_of_payment(number_of(order->checkout));
    checkout->expires = order->must_close ? 0 : checkout->expires;
    return about(order, is_payable(checkout) ? PAYER_ON_OPEN : PAYER_ON_ENDED);
}

static struct payer_event send_fee(const struct order *order)
{
    struct fee_on_record *fee = &world.live.fees[number_of(order->payment)][order->fees_sent];
    struct payer_event news = about(order, PAYER_ON_RECORDED);
    if (fee->answer == UNASKED)
        fee->answer = draw(4) ? TAKEN : REFUSED;
    if (fee->answer == TAKEN)
        fee->recorded = order->fees[order->fees_sent].amount_minor;
    news.place = order->fees_sent;
    strcpy(news.task.reason, fee->answer == TAKEN ? "" : "It is not owed.");
    return news;
}

/* A call may fail before or after it has had its effect, and its news may be lost. */
static void call(const struct order *order)
{
    struct payer_event news = fails(10)                        ? about(order, PAYER_ON_FAILED)
                              : order->state == ORDER_CREATING ? create_checkout(order)
                              : order->state == ORDER_OPEN     ? read_checkout(order)
                                                               : send_fee(order);
    if (!fails(10) && world.news_count < NEWS)
        world.news[world.news_count++] = fails(10) ? about(order, PAYER_ON_FAILED) : news;
}

/* ---- what holds after every step ---- */

static void check_stored(void)
{
    static struct payer read;
    struct wf_fields fields = {0};
    memset(&read, 0, sizeof read);
    payer_machine.write(payer, &fields);
    wf_fields_sort(&fields);
    HOLDS(payer_machine.read(&fields, &read, &(struct wf_error){0}) == 0, "it cannot be read");
    HOLDS(memcmp(&read, payer, sizeof read) == 0, "the stored fields differ");
    wf_fields_fini(&fields);
}

static void check_step(void)
{
    const char *broken = NULL;
    unsigned payable = 0;
    HOLDS(payer_is_valid(payer, &broken), broken);
    if (payer->url[0])
        world.checkouts[number_of(payer->url)].is_shown = true;
    for (const struct checkout *one = world.checkouts; one->order.id[0]; one++)
        payable += one->is_shown && !one->is_forgotten && is_payable(one);
    HOLDS(payable <= 1, "two checkouts can be paid");
    HOLDS(!ANY(one, orders, payer, one->state <= ORDER_PAID) ||
              payer_next_deadline(NULL, payer) <= world.now + 10 * WF_MINUTE,
          "an order waits without a deadline");
}

static bool tell(const struct payer_event *event)
{
    static struct payer after;
    struct payer_effects effects = {0};
    memset(&after, 0, sizeof after);
    if (payer_step(NULL, payer, event, world.now, &after, &effects).step != WF_APPLIED) {
        HOLDS(!after.order_count && !effects.called[0], "a step that is not applied wrote");
        return false;
    }
    *payer = after;
    if (effects.called[0])
        call(order_with(effects.called));
    if (!draw(8))
        check_stored();
    return true;
}

/* ---- what happens ---- */

static void hear(void)
{
    if (!world.news_count)
        return;
    struct payer_event *news = &world.heard[draw(NEWS)];
    *news = world.news[0];
    memmove(world.news, world.news + 1, --world.news_count * sizeof *news);
    (void)tell(news);
}

static void hear_again(void)
{
    (void)tell(&world.heard[draw(NEWS)]);
}

/* A call ends before its order is due again, so news that is still on its way is lost. */
static void let_time_pass(void)
{
    static const wf_time spans[] = {0, 0, 0, 0, WF_MINUTE, 41 * WF_MINUTE, WF_HOUR, WF_DAY};
    wf_time due = payer_next_deadline(NULL, payer);
    world.news_count = 0;
    world.now = MAX(world.now, due == WF_NEVER ? 0 : due) + spans[draw(G_N_ELEMENTS(spans))];
    HOLDS(tell(&(struct payer_event){.kind = PAYER_ON_TICK}) == (due != WF_NEVER),
          "a deadline does nothing");
}

static void order_in_a_tab(void)
{
    struct order order = {.person = "PER-1", .currency = "USD", .language = "es", .on = 20000};
    (void)g_snprintf(order.id, sizeof order.id, "%032x", ++world.orders);
    order.since = world.now - draw(2);
    order.fee_count = draw(3) ? 2 : 1 + 2 * (int32_t)draw(2);
    for (int32_t i = 0; i < order.fee_count; i++)
        order.fees[i] = (struct order_fee){i + 1, 1000 + 500 * i, .name = "A fee"};
    struct payer_event event = about(&order, PAYER_ON_ORDERED);
    (void)tell(&event);
}

static void pay_in_a_tab(void)
{
    for (struct checkout *one = world.checkouts; one->order.id[0]; one++) {
        if (!one->is_shown || !is_payable(one) || world.payments == PAYMENTS || draw(2))
            continue;
        struct payer_event back = about(&one->order, PAYER_ON_WATCHED);
        one->is_paid = true;
        world.payments++;
        if (draw(2))
            (void)tell(&back);
    }
}

static void give_back(void)
{
    unsigned number = draw(world.checkout_count + 1), at = world.return_count;
    while (number < world.checkout_count && !world.checkouts[number].is_paid)
        number++;
    struct checkout *checkout = &world.checkouts[number];
    int64_t amount = MIN(500 + 500 * draw(6), order_total(&checkout->order) - checkout->returned);
    if (amount <= 0 || at == RETURNS)
        return;
    world.returns[at].checkout = number;
    world.returns[at].task = (struct card_task){.id = {'r', (char)('0' + world.return_count++)},
                                                .kind = draw(4) ? TASK_REFUND : TASK_DISPUTE,
                                                .amount_minor = amount};
    checkout->returned += amount;
    checkout->ever_returned += amount;
}

static void reverse(void)
{
    unsigned at = draw(2 * RETURNS);
    if (at >= world.return_count || world.returns[at].task.is_reversed)
        return;
    world.returns[at].task.is_reversed = true;
    world.checkouts[world.returns[at].checkout].returned -= world.returns[at].task.amount_minor;
}

static void sweep(void)
{
    for (unsigned i = 0; i < world.checkout_count; i++) {
        struct payer_event news = news_of_payment(i);
        if (world.checkouts[i].is_paid && !fails(10))
            (void)tell(&news);
    }
    for (unsigned i = world.return_count; i-- > 0;) {
        struct payer_event news =
            about(&world.checkouts[world.returns[i].checkout].order, PAYER_ON_RETURNED);
        news.task = world.returns[i].task;
        if (!fails(10))
            (void)tell(&news);
    }
}

static void settle(void)
{
    const struct card_task task = payer->tasks[draw((uint32_t)payer->task_count + 1)];
    struct payer_event event = {.meta.actor = "staff/One/staff.1", .kind = PAYER_ON_SETTLED};
    memcpy(event.id, task.id, sizeof task.id);
    if (tell(&event) && task.kind == TASK_REFUSED)
        world.live.is_settled[number_of(order_with(task.order)->payment)] = true;
}

static void back_up(void)
{
    world.backup = world.live;
}

static void restore(void)
{
    if (draw(3))
        return;
    world.live = world.backup;
    world.now += 2 * WF_MINUTE;
    world.news_count = 0;
    memset(world.heard, 0, sizeof world.heard);
    for (unsigned i = 0; i < world.checkout_count; i++)
        world.checkouts[i].is_forgotten = !payer->url[0] || i != number_of(payer->url);
}

/* ---- what holds once all is calm ---- */

static void check_payment(unsigned number)
{
    const struct checkout *checkout = &world.checkouts[number];
    const struct order *order = WITH_ID(orders, payer, checkout->order.id);
    HOLDS(order && order->state == ORDER_RECORDED && number_of(order->payment) == number,
          "a payment is lost");
    const struct card_task *refused = WITH_ID(tasks, payer, order->id);
    int64_t unrecorded = order_total(order);
    for (int32_t i = 0; i < order->fee_count; i++)
        unrecorded -= world.live.fees[number][i].recorded;
    HOLDS(unrecorded == (refused ? refused->amount_minor : 0),
          "a fee is neither on record nor in a task");
    HOLDS(!refused || refused->is_open || world.live.is_settled[number] ||
              unrecorded <= checkout->ever_returned,
          "a task has ended by itself");
    HOLDS(payer_went_back(payer, order->id) == checkout->returned,
          "what went back differs from Stripe");
}

static void come_to_rest(void)
{
    world.is_calm = true;
    for (unsigned round = 0; round < 2; round++) {
        sweep();
        for (unsigned turn = 0; payer_next_deadline(NULL, payer) != WF_NEVER; turn++) {
            HOLDS(turn < 200, "the payer never comes to rest");
            (world.news_count ? hear : let_time_pass)();
            check_step();
        }
    }
    check_stored();
    for (unsigned i = 0; i < world.checkout_count; i++) {
        if (world.checkouts[i].is_paid)
            check_payment(i);
    }
    for (unsigned i = 0; i < world.return_count; i++) {
        const struct card_task *news = &world.returns[i].task,
                               *task = WITH_ID(tasks, payer, news->id);
        HOLDS(task ? task->is_reversed == news->is_reversed : news->is_reversed,
              "a refund or a dispute has no task");
    }
}

START_TEST(no_payment_is_lost_or_doubled)
{
    static void (*const acts[])(void) = {
        hear,           hear,         hear,          hear,          hear,
        hear,           hear_again,   let_time_pass, let_time_pass, order_in_a_tab,
        order_in_a_tab, pay_in_a_tab, give_back,     reverse,       sweep,
        settle,         settle,       back_up,       restore};
    unsigned payments = 0, returns = 0;
    for (unsigned walk = 1; walk <= WALKS; walk++) {
        memset(&world, 0, sizeof world);
        seed = world.walk = walk;
        world.now = 1700000000000;
        for (unsigned i = 0; i < STEPS; i++) {
            acts[draw(G_N_ELEMENTS(acts))]();
            check_step();
        }
        come_to_rest();
        payments += world.payments;
        returns += world.return_count;
    }
    ck_assert_uint_ge(MIN(payments, returns), WALKS);
}
END_TEST

TEST_MAIN("payer");
