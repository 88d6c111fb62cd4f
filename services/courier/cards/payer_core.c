/* Decides what happens to the card orders of one application or account, without any I/O.  An order is queued, gets a
 * checkout at Stripe, is paid, and is recorded at intake one fee at a time; an unpaid one ends.  Only one checkout can
 * be open.  A "task" is a refused fee, a refund, or a dispute that the coordinator should look at.  payer_step finds
 * the event's order and runs the rule_ function that payer_transitions.def names for the event and the order's state.  Then
 * advance() asks for the next call that is due. */
#include "payer_core.h"

#include "wf_grid.h"

#define COPY(to, from) memcpy(to, from, sizeof(to))

static const wf_time call_lost_after = 15 * WF_SECOND; /* a call times out sooner */
static const wf_time first_retry = 200, longest_retry = 10 * WF_MINUTE, poll_every = 2 * WF_MINUTE;
/* A checkout is reused only while it leaves time to pay.  An old order gets none, since a restore may have lost its
 * first. */
static const wf_time reused_for = 40 * WF_MINUTE, open_for = WF_HOUR, starts_within = WF_MINUTE;

struct work {
    const struct payer_event *event;
    wf_time now;
    struct payer *after;
    struct order *order; /* NULL: the payer has no such order */
};

static int64_t min(int64_t a, int64_t b)
{
    return a < b ? a : b;
}

int64_t order_total(const struct order *order)
{
    int64_t total = 0;
    FOR_EACH (fee, fees, order)
        total += fee->amount_minor;
    return total;
}

const struct card_task *payer_refused(const struct payer *payer, const char *order)
{
    const struct card_task *task = WITH_ID(tasks, payer, order);
    return task && task->is_open ? task : NULL;
}

static bool has_money_left(const struct card_task *task)
{
    return task->kind != TASK_REFUSED && !task->is_reversed && !task->is_pending;
}

int64_t payer_went_back(const struct payer *payer, const char *order)
{
    int64_t total = 0;
    FOR_EACH (task, tasks, payer) {
        if (has_money_left(task) && strcmp(task->order, order) == 0)
            total += task->amount_minor;
    }
    return total;
}

static bool has_open_task(const struct payer *payer, const struct order *order)
{
    return ANY(task, tasks, payer, task->is_open && strcmp(task->order, order->id) == 0);
}

static void enter(struct order *order, enum order_state state, wf_time due)
{
    order->state = state;
    order->due = due;
    order->failures = 0;
    order->is_watched = false;
}

/* Appends the event's order.  A full list first drops an order that was never paid, or else the oldest that is
 * recorded and has no open task.  Returns NULL if there is neither. */
static struct order *add_order(struct work *work)
{
    struct payer *after = work->after;
    if (after->order_count == PAYER_ORDERS) {
        struct order *old = FIRST(one, orders, after, one->state == ORDER_ENDED);
        if (!old)
            old = FIRST(one, orders, after,
                        one->state == ORDER_RECORDED && !has_open_task(after, one));
        if (!old)
            return NULL;
        DROP(old, orders, after);
    }
    COPY(after->association, work->event->association);
    COPY(after->application, work->event->application);
    work->order = &after->orders[after->order_count++];
    *work->order = work->event->order;
    return work->order;
}

static struct card_task *add_task(const struct work *work, struct card_task task)
{
    struct payer *after = work->after;
    if (after->task_count == PAYER_TASKS) {
        struct card_task *old = FIRST(one, tasks, after, !one->is_open);
        if (!old)
            return NULL;
        DROP(old, tasks, after);
    }
    COPY(task.order, work->order->id);
    task.is_open = true;
    after->tasks[after->task_count] = task;
    return &after->tasks[after->task_count++];
}

/* Makes work->order the one that "Pay by card" leads to.  No other order may be paid from now on, so an open
 * checkout is due to be closed at once.  An order without a checkout just ends, since no payer has its address. */
static void make_current(const struct work *work)
{
    COPY(work->after->current, work->order->id);
    FOR_EACH (one, orders, work->after) {
        if (one == work->order || one->state > ORDER_OPEN)
            continue;
        one->must_close = true;
        enter(one, one->state == ORDER_OPEN ? ORDER_OPEN : ORDER_ENDED,
              one->state == ORDER_OPEN ? work->now : 0);
    }
}

/* ---- until it is paid ---- */

static struct wf_verdict rule_nothing(struct work *work)
{
    (void)work;
    return wf_ignored();
}

static struct wf_verdict rule_end(struct work *work)
{
    enter(work->order, ORDER_ENDED, 0);
    return wf_applied();
}

static struct wf_verdict rule_go_on(struct work *work)
{
    (void)work;
    return wf_applied();
}

static struct wf_verdict rule_watch(struct work *work)
{
    if (work->order->is_watched && work->order->failures < CARD_QUICK_TRIES)
        return wf_ignored();
    enter(work->order, ORDER_OPEN, work->now);
    work->order->is_watched = true;
    return wf_applied();
}

static bool can_reuse(const struct work *work, const struct order *one)
{
    const struct order *wanted = &work->event->order;
    bool is_same = one->fee_count == wanted->fee_count;
    for (int32_t i = 0; is_same && i < one->fee_count; i++)
        is_same = one->fees[i].kind == wanted->fees[i].kind &&
                  one->fees[i].amount_minor == wanted->fees[i].amount_minor;
    return is_same && one->state <= ORDER_OPEN && !one->must_close &&
           work->now - one->since < (one->state == ORDER_OPEN ? reused_for : starts_within);
}

/* True if the order was paid, and the gateway could not see that when it read what is owed. */
static bool is_paid_unseen(const struct work *work, const struct order *one)
{
    return one->state == ORDER_PAID || payer_refused(work->after, one->id) ||
           (one->state == ORDER_RECORDED && one->since >= work->event->order.since);
}

/* Answers a request to pay with an order that is already paid, or else an unpaid one for the same fees, or else a
 * new one. */
static struct wf_verdict rule_order(struct work *work)
{
    work->order = FIRST(one, orders, work->after, is_paid_unseen(work, one));
    if (!work->order)
        work->order = FIRST(one, orders, work->after, can_reuse(work, one));
    if (!work->order) {
        if (!add_order(work))
            return wf_refused(PAYER_REASON_FULL);
        work->order->since = work->now;
        enter(work->order, ORDER_QUEUED, 0);
    }
    if (work->order->state == ORDER_OPEN) /* it may have been paid in another tab */
        (void)rule_watch(work);
    make_current(work);
    return wf_applied();
}

static struct wf_verdict rule_unpaid(struct work *work)
{
    enter(work->order, ORDER_OPEN,
          work->now + (work->order->must_close ? first_retry : poll_every));
    return wf_applied();
}

static struct wf_verdict rule_opened(struct work *work)
{
    COPY(work->order->checkout, work->event->id);
    COPY(work->after->url, work->event->url);
    return rule_unpaid(work);
}

/* Retries the call after a wait that doubles each time.  The order ends if its checkout could not be created in
 * CARD_QUICK_TRIES tries, or is still open after a day.  By then Stripe has closed it, and the sweep finds it if it
 * was paid. */
static struct wf_verdict rule_failed(struct work *work)
{
    struct order *order = work->order;
    order->due = work->now + min(first_retry << min(order->failures, 20), longest_retry);
    order->failures++;
    if ((order->state == ORDER_CREATING && order->failures >= CARD_QUICK_TRIES) ||
        (order->state == ORDER_OPEN && work->now - order->since > WF_DAY))
        return rule_end(work);
    return wf_applied();
}

/* ---- recording the payment ---- */

/* Counts the order's next fee as done.  If the event has a reason, the fee was refused, and its amount is added to
 * the order's task.  Returns false if there is no room for that task. */
static bool finish_fee(const struct work *work)
{
    struct order *order = work->order;
    if (work->event->task.reason[0]) {
        struct card_task refused = {.kind = TASK_REFUSED, .on = order->on};
        COPY(refused.reason, work->event->task.reason);
        memcpy(refused.id, order->id, sizeof order->id);
        struct card_task *task = WITH_ID(tasks, work->after, order->id);
        if (!task && !(task = add_task(work, refused)))
            return false;
        task->amount_minor += order->fees[order->fees_sent].amount_minor;
    }
    bool is_last = ++order->fees_sent == order->fee_count;
    enter(order, is_last ? ORDER_RECORDED : ORDER_PAID, is_last ? 0 : work->now);
    order->since = work->now;
    return true;
}

static struct wf_verdict rule_recorded(struct work *work)
{
    return work->event->place == work->order->fees_sent && finish_fee(work) ? wf_applied()
                                                                            : wf_ignored();
}

/* A payment that does not match its order has a reason, and all of it goes to the coordinator. */
static struct wf_verdict rule_paid(struct work *work)
{
    COPY(work->order->payment, work->event->id);
    enter(work->order, ORDER_PAID, work->now);
    make_current(work);
    while (work->event->task.reason[0] && work->order->state == ORDER_PAID) {
        if (!finish_fee(work))
            return wf_ignored();
    }
    return wf_applied();
}

/* A restore has lost the order, and Stripe has kept it. */
static struct wf_verdict rule_found(struct work *work)
{
    return add_order(work) ? rule_paid(work) : wf_ignored();
}

static struct wf_verdict rule_pretend(struct work *work)
{
    return strcmp(work->order->checkout, CARD_PRETEND) == 0 ? rule_paid(work) : wf_ignored();
}

/* ---- money that went back ---- */

/* Adds or updates the task for a refund or a dispute, and returns it.  Returns NULL if there is no room, if the news
 * changes nothing, or if it is the first news of a dispute that is already reversed.
 * A reversal is final unless it is pending, and reopens the task, since the refund may have been entered by hand.
 * Reversed and pending together mean an inquiry that is over, which closes the task.  Stripe does not say when a
 * status changed, so the task gets the day on which we saw that. */
static struct card_task *task_for(const struct work *work, const struct card_task *news)
{
    struct card_task *task = WITH_ID(tasks, work->after, news->id);
    if (!task)
        return news->is_reversed && news->kind == TASK_DISPUTE ? NULL : add_task(work, *news);
    if ((task->is_reversed && !task->is_pending) ||
        (task->is_reversed == news->is_reversed && task->is_pending == news->is_pending))
        return NULL;
    task->is_reversed = news->is_reversed;
    task->is_pending = news->is_pending;
    task->is_open = !(task->is_reversed && task->is_pending);
    task->on = (wf_date)wf_max(task->on, work->event->seen_on);
    return task;
}

/* Records a refund or a dispute; each sweep reports them all again.  A refund is the usual answer to refused fees.
 * So their task closes once enough has gone back, and the refund's own task stays open only if more has. */
static struct wf_verdict rule_went_back(struct work *work)
{
    struct card_task *task = task_for(work, &work->event->task);
    if (!task)
        return wf_ignored();
    task->on = (wf_date)wf_max(task->on, work->order->on);
    struct card_task *refused = WITH_ID(tasks, work->after, work->order->id);
    if (refused && refused->is_open && task->kind == TASK_REFUND && has_money_left(task)) {
        int64_t back = payer_went_back(work->after, work->order->id);
        refused->is_open = back < refused->amount_minor;
        task->is_open = back > refused->amount_minor;
    }
    return wf_applied();
}

static struct wf_verdict rule_foreign(struct work *work)
{
    (void)work;
    return wf_refused(PAYER_REASON_FOREIGN);
}

static struct wf_verdict rule_settle(struct work *work)
{
    struct card_task *task = WITH_ID(tasks, work->after, work->event->id);
    if (!wf_is_staff_of(work->event->meta.actor, work->after->association))
        return rule_foreign(work);
    if (work->order->state == ORDER_PAID) /* its next fee may still join the task */
        return wf_later(WF_SECOND);
    if (!task->is_open)
        return wf_ignored();
    task->is_open = false;
    return wf_applied();
}

/* ---- the machine ---- */

static struct order *due_order(struct payer *payer, wf_time now)
{
    return FIRST(one, orders, payer, one->due && one->due <= now);
}

static struct order *order_of(struct payer *payer, const struct payer_event *event, wf_time now)
{
    if (event->kind == PAYER_ON_TICK)
        return due_order(payer, now);
    if (event->kind != PAYER_ON_SETTLED)
        return WITH_ID(orders, payer, event->order.id);
    const struct card_task *task = WITH_ID(tasks, payer, event->id);
    return task ? WITH_ID(orders, payer, task->order) : NULL;
}

/* Ends every step: starts the order that waited, and makes one call that is due.  If a crash loses the call's result,
 * the deadline repeats the call. */
static void advance(const struct work *work, struct payer_effects *effects)
{
    struct payer *after = work->after;
    if (!ANY(one, orders, after, one->state == ORDER_OPEN)) {
        struct order *next = FIRST(one, orders, after, one->state <= ORDER_CREATING);
        memset(after->url, 0, sizeof after->url);
        if (next && work->now - next->since > starts_within)
            enter(next, ORDER_ENDED, 0);
        else if (next && next->state == ORDER_QUEUED)
            enter(next, ORDER_CREATING, work->now);
    }
    struct order *order = due_order(after, work->now);
    if (!order)
        return;
    order->must_close |= order->state == ORDER_OPEN && work->now - order->since >= open_for;
    order->due = work->now + call_lost_after;
    COPY(effects->called, order->id);
}

struct wf_verdict payer_step(const void *policy, const void *before, const void *event, wf_time now,
                             void *after, void *effects)
{
    static struct wf_verdict (*const transitions[][ORDER_ENDED + 1])(struct work *) = {
#define WF_TRANSITIONS(event, ...) WF_ROW(ORDER_ENDED + 1, rule_, __VA_ARGS__),
#include "payer_transitions.def"
#undef WF_TRANSITIONS
    };
    struct payer payer = *(const struct payer *)before;
    struct work work = {event, now, &payer, order_of(&payer, event, now)};
    (void)policy;
    struct wf_verdict verdict =
        transitions[work.event->kind][work.order ? work.order->state : 0](&work);
    if (verdict.step != WF_APPLIED)
        return verdict;
    COPY(((struct payer_effects *)effects)->changed, work.order->id);
    advance(&work, effects);
    *(struct payer *)after = payer;
    return verdict;
}

wf_time payer_next_deadline(const void *policy, const void *state)
{
    const struct payer *payer = state;
    (void)policy;
    wf_time next = 0;
    FOR_EACH (one, orders, payer)
        next = wf_earlier(next, one->due);
    return next ? next : WF_NEVER;
}

bool payer_is_valid(const void *state, const char **broken)
{
    const struct payer *payer = state;
    *broken = NULL;
    int32_t payable = 0;
    FOR_EACH (one, orders, payer)
        payable += one->state == ORDER_CREATING || one->state == ORDER_OPEN;
    if (payable > 1)
        *broken = "two checkouts can be paid";
    FOR_EACH (one, orders, payer) {
        bool calls = one->state >= ORDER_CREATING && one->state <= ORDER_PAID;
        if (one->state < ORDER_QUEUED || one->state > ORDER_ENDED || calls != (one->due != 0))
            *broken = "an order's deadline does not fit its state";
        if (one->fee_count < 1 || one->fee_count > ORDER_FEES || one->fees_sent < 0 ||
            one->fees_sent + (one->state == ORDER_PAID) > one->fee_count)
            *broken = "an order's fees are miscounted";
    }
    return !*broken;
}
