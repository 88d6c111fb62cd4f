/* The arithmetic of one payment: its method, its refunds, what is left of it, and its lines in the cash book.  Amounts
 * are in minor units, such as cents.  Part of a payment may be "set aside" for something other than the fee, such as
 * dues.  A refund comes out of the fee first, unless it is marked as a refund of that part.  Refunds that come back are
 * listed as one negative refund. */
#include "wf_payment.h"

#include "wf_card.h"
#include "wf_format_text.h"

#include <string.h>

#include "wf_payment_texts.def"

static int64_t clamp_to(int64_t number, int64_t max)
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

bool wf_method_has_no_surcharge(enum wf_method method)
{
    return method == WF_METHOD_CHECK || method == WF_METHOD_CASH || method == WF_METHOD_TRANSFER;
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

/* The part of `refunded_minor` that the listed refunds do not account for, as one refund.  Its amount is 0 if the
 * list is complete. */
static struct wf_refund unlisted_refund(const struct wf_payment *payment)
{
    int64_t rest = payment->refunded_minor;
    for (int32_t i = 0; i < WF_REFUNDS_MAX; i++)
        rest -= payment->refunds.each[i].minor;
    return (struct wf_refund){payment->refunded_on != 0 ? payment->refunded_on : payment->paid_on,
                              (int32_t)rest, 0};
}

/* Adds a refund to the list, unless its amount is 0 or the list is full.  If the last entry is a reversal (a
 * negative refund) of the same day, the new refund is added into that entry instead.  Refunds can only be reversed
 * all together, and those that stand are then entered again, while the bank saw only the difference. */
static void append(struct wf_refunds *refunds, struct wf_refund refund)
{
    int32_t count = count_of(refunds);
    struct wf_refund *last = &refunds->each[count > 0 ? count - 1 : 0];
    if (last->on == refund.on && last->minor < 0) {
        last->minor += refund.minor;
        last->set_aside_minor += refund.set_aside_minor;
        last->on = last->minor != 0 ? last->on : 0;
    } else if (count < WF_REFUNDS_MAX && refund.minor != 0) {
        refunds->each[count] = refund;
    }
}

int64_t wf_refunds_set_aside(const struct wf_refunds *refunds)
{
    int64_t sum = 0;
    for (int32_t i = 0; i < WF_REFUNDS_MAX; i++)
        sum += refunds->each[i].set_aside_minor;
    return sum;
}

/* What is left of a payment's fee, and of the part that was set aside, after refunds with these sums. */
struct left {
    int64_t fee, set_aside;
};
static struct left left_after(const struct wf_payment *payment, int64_t refunded,
                              int64_t of_set_aside)
{
    int64_t fee = payment->amount_minor - payment->set_aside_minor;
    fee -= clamp_to(refunded - of_set_aside, fee);
    return (struct left){
        fee, clamp_to(payment->amount_minor - refunded - fee, payment->set_aside_minor)};
}

static struct left left_now(const struct wf_payment *payment)
{
    return left_after(payment, payment->refunded_minor, wf_refunds_set_aside(&payment->refunds));
}

static struct wf_refunds refunds_with(const struct wf_payment *payment, struct wf_refund refund)
{
    struct wf_refunds refunds = payment->refunds;
    append(&refunds, unlisted_refund(payment));
    append(&refunds, refund);
    return refunds;
}

struct wf_refunds wf_refunds_with(const struct wf_payment *payment, wf_date on, int64_t minor,
                                  bool is_of_set_aside)
{
    int64_t part = is_of_set_aside ? clamp_to(minor, left_now(payment).set_aside) : 0;
    return refunds_with(payment, (struct wf_refund){on, (int32_t)minor, (int32_t)part});
}

struct wf_refunds wf_refunds_reversed(const struct wf_payment *payment, wf_date on)
{
    return refunds_with(payment,
                        (struct wf_refund){on, (int32_t)-payment->refunded_minor,
                                           (int32_t)-wf_refunds_set_aside(&payment->refunds)});
}

int64_t wf_payment_net(const struct wf_payment *payment)
{
    return payment->returned_on != 0 ? 0 : left_now(payment).fee;
}

int64_t wf_payment_paid_back(const struct wf_payment *payment)
{
    return payment->returned_on != 0 ? payment->refunded_minor : 0;
}

/* ---- the cash book ---- */

static void add_line(struct wf_cash_lines *lines, struct wf_cash_line line)
{
    if (line.on > lines->last_on)
        lines->last_on = line.on;
    lines->each[lines->count++] = line;
}

struct wf_cash_lines wf_cash_lines_of(const struct wf_payment *payment)
{
    struct wf_cash_lines lines = {0};
    int64_t amount = payment->amount_minor, aside = payment->set_aside_minor, refunded = 0,
            of_set_aside = 0;
    add_line(&lines, (struct wf_cash_line){WF_CASH_PAYMENT, payment->paid_on, amount, aside});
    /* One more pass after the listed refunds takes the unlisted rest. */
    for (int32_t i = 0; i <= WF_REFUNDS_MAX; i++) {
        struct wf_refund one =
            i < WF_REFUNDS_MAX ? payment->refunds.each[i] : unlisted_refund(payment);
        int64_t aside_before = aside;
        refunded += one.minor;
        of_set_aside += one.set_aside_minor;
        aside = left_after(payment, refunded, of_set_aside).set_aside;
        if (one.minor != 0)
            add_line(&lines,
                     (struct wf_cash_line){one.minor > 0 ? WF_CASH_REFUND : WF_CASH_REVERSAL,
                                           one.on, -one.minor, aside - aside_before});
    }
    if (payment->returned_on != 0)
        add_line(&lines,
                 (struct wf_cash_line){WF_CASH_RETURNED, payment->returned_on, -amount, -aside});
    return lines;
}

static char folded(char c)
{
    return c >= 'A' && c <= 'Z' ? (char)(c - 'A' + 'a') : c;
}

const char *wf_check_number_bare(const char *number)
{
    if (folded(number[0]) == 'n' && folded(number[1]) == 'o' && number[2] &&
        strchr(". ", number[2]))
        number += strlen("No.");
    return number + strspn(number, "#0 ");
}

const char *wf_check_number_prefix(unsigned index)
{
    static const char *const marks[] = {"#", "# ", "No. ", "No.", "No "};
    static const char zeros[] = "00000000";
    enum { MARKS = sizeof marks / sizeof *marks };
    if (index < MARKS)
        return marks[index];
    return index - MARKS < sizeof zeros ? &zeros[index - MARKS] : NULL;
}

bool wf_is_same_check_number(const char *one, const char *other)
{
    if (!one[0] || !other[0])
        return false;
    one = wf_check_number_bare(one);
    for (other = wf_check_number_bare(other); *one && folded(*one) == folded(*other); other++)
        one++;
    return !*one && !*other;
}
