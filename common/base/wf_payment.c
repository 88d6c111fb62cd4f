#include "wf_payment.h"

#include "wf_card.h"
#include "wf_say.h"

#include "wf_payment_texts.def"

static int64_t within(int64_t number, int64_t max)
{
    return number < 0 ? 0 : number > max ? max : number;
}

/* ---- the method ---- */

enum wf_method wf_method_to_store(int32_t sent, const char *actor)
{
    if (wf_is_card_actor(actor))
        return WF_METHOD_CHECKOUT;
    if (sent == WF_METHOD_CHECKOUT && !wf_is_staff(actor))
        return WF_METHOD_CARD;
    return sent == 0 ? WF_METHOD_UNKNOWN : (enum wf_method)sent;
}

/* Before methods were stored, a checkout's payment was known by the prefix of Stripe's ID. */
enum wf_method wf_method_of(int32_t stored, const char *id, bool is_check)
{
    if (stored == WF_METHOD_UNMARKED && strncmp(id, "pi_", strlen("pi_")) == 0)
        return WF_METHOD_CHECKOUT;
    if (stored == WF_METHOD_UNMARKED)
        return is_check ? WF_METHOD_CHECK : WF_METHOD_UNKNOWN;
    return (enum wf_method)stored;
}

bool wf_method_can_bounce(enum wf_method method)
{
    return method != WF_METHOD_CASH && method != WF_METHOD_CARD && method != WF_METHOD_CHECKOUT;
}

const char *wf_method_name(enum wf_method method)
{
    static const char *const names[] = {"",
                                        TEXT_METHOD_CHECK,
                                        TEXT_METHOD_CASH,
                                        TEXT_METHOD_TRANSFER,
                                        TEXT_METHOD_CARD,
                                        TEXT_METHOD_OTHER,
                                        TEXT_METHOD_CHECKOUT};
    return (unsigned)method <= WF_METHOD_CHECKOUT ? names[method] : "";
}

/* ---- refunds ---- */

static int32_t count_of(const struct wf_refunds *refunds)
{
    int32_t count = 0;
    while (count < WF_REFUNDS_MAX && refunds->each[count].minor != 0)
        count++;
    return count;
}

/* What the stored list lacks of the sum. */
static struct wf_refund unlisted(const struct wf_payment *payment)
{
    int64_t rest = payment->refunded_minor;
    for (int32_t i = 0; i < WF_REFUNDS_MAX; i++)
        rest -= payment->refunds.each[i].minor;
    return (struct wf_refund){payment->refunded_on != 0 ? payment->refunded_on : payment->paid_on,
                              (int32_t)rest};
}

/* Refunds can only come back all together, and those that stand are then entered again for that day.  The two are
 * netted, since the bank saw only the difference. */
static void append(struct wf_refunds *refunds, struct wf_refund refund)
{
    int32_t count = count_of(refunds);
    struct wf_refund *last = &refunds->each[count > 0 ? count - 1 : 0];
    if (last->on == refund.on && last->minor < 0) {
        last->minor += refund.minor;
        last->on = last->minor != 0 ? last->on : 0;
    } else if (count < WF_REFUNDS_MAX && refund.minor != 0) {
        refunds->each[count] = refund;
    }
}

struct wf_refunds wf_refunds_with(const struct wf_payment *payment, wf_date on, int64_t minor)
{
    struct wf_refunds refunds = payment->refunds;
    append(&refunds, unlisted(payment));
    append(&refunds, (struct wf_refund){on, (int32_t)minor});
    return refunds;
}

int64_t wf_payment_held(const struct wf_payment *payment)
{
    int64_t fee = payment->amount_minor - payment->set_aside_minor;
    return payment->returned_on != 0 ? 0 : fee - within(payment->refunded_minor, fee);
}

/* ---- the cash book ---- */

static void add_line(struct wf_cash_lines *lines, struct wf_cash_line line)
{
    if (lines->count == 0 || line.on < lines->first_on)
        lines->first_on = line.on;
    if (line.on > lines->last_on)
        lines->last_on = line.on;
    lines->each[lines->count++] = line;
}

struct wf_cash_lines wf_cash_lines_of(const struct wf_payment *payment)
{
    struct wf_cash_lines lines = {0};
    int64_t amount = payment->amount_minor, aside = payment->set_aside_minor, refunded = 0;
    add_line(&lines, (struct wf_cash_line){WF_CASH_PAYMENT, payment->paid_on, amount, aside});
    for (int32_t i = 0; i <= WF_REFUNDS_MAX; i++) {
        struct wf_refund one = i < WF_REFUNDS_MAX ? payment->refunds.each[i] : unlisted(payment);
        int64_t aside_before = within(amount - refunded, aside);
        refunded += one.minor;
        if (one.minor != 0)
            add_line(&lines, (struct wf_cash_line){
                                 one.minor > 0 ? WF_CASH_REFUND : WF_CASH_REVERSAL, one.on,
                                 -one.minor, within(amount - refunded, aside) - aside_before});
    }
    if (payment->returned_on != 0)
        add_line(&lines,
                 (struct wf_cash_line){WF_CASH_RETURNED, payment->returned_on, refunded - amount,
                                       -within(amount - refunded, aside)});
    return lines;
}
