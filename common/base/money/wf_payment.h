/* wf_payment.h - what the payments of applications and of accounts share: the method, the refunds, and the lines that
 * a payment puts in the cash book.  Pure. */
#ifndef WF_PAYMENT_H
#define WF_PAYMENT_H

#include "wf_time.h"

#include <stdint.h>

/* Stored.  From CHECK through CHECKOUT, these are the numbers of the protocol's PaymentMethod. */
enum wf_method {
    WF_METHOD_UNMARKED, /* the payment was stored before methods were */
    WF_METHOD_CHECK,
    WF_METHOD_CASH,
    WF_METHOD_TRANSFER,
    WF_METHOD_CARD,
    WF_METHOD_OTHER,
    WF_METHOD_CHECKOUT,
    WF_METHOD_UNKNOWN = 15
};
/* The method to store for a new payment, from the PaymentMethod that the actor sent. */
enum wf_method wf_method_to_store(int32_t sent, const char *actor);
/* The method of a stored payment, which is never UNMARKED.  `is_check`: something else on record shows that it is one. */
enum wf_method wf_method_of(int32_t stored, const char *id, bool is_check);
/* Whether a bank can send such a payment back. */
bool wf_method_can_bounce(enum wf_method method);
/* Whether a payment by this method never includes a card's surcharge.  A new payment stores the answer, because one
 * from an earlier release keeps its surcharge whatever its method. */
bool wf_method_has_no_surcharge(enum wf_method method);
/* "check", or "" if it is not known. */
const char *wf_method_name(enum wf_method method);

/* People write a check's number with or without "#" or "No.", and a bank adds zeros.  This is the rest of it. */
const char *wf_check_number_bare(const char *number);
/* Lists the usual texts before a bare number, for comparing with a number of which only a digest is known.  NULL after
 * the last. */
const char *wf_check_number_prefix(unsigned index);
/* False if either has no number. */
bool wf_is_same_check_number(const char *one, const char *other);

enum { WF_REFUNDS_MAX = 8 };
/* A payment's refunds in the order of their entry, stored as these bytes.  A negative one came back.  The payment keeps
 * their sum as well, which also covers those that an earlier release stored and those that found no room. */
struct wf_refunds {
    struct wf_refund {
        wf_date on;
        int32_t minor;           /* 0: the list ends here */
        int32_t set_aside_minor; /* the part of that which staff took from what was set aside */
    } each[WF_REFUNDS_MAX];
};

/* A stored payment's money.  A day that is not known is 0. */
struct wf_payment {
    wf_date paid_on, returned_on, refunded_on; /* the last is that of the latest refund */
    int64_t amount_minor, set_aside_minor, refunded_minor;
    struct wf_refunds refunds;
};
/* Its refunds after one more.  A refund comes out of the fee first, unless it `is_of_set_aside`. */
struct wf_refunds wf_refunds_with(const struct wf_payment *payment, wf_date on, int64_t minor,
                                  bool is_of_set_aside);
/* Its refunds after all refunded money came back. */
struct wf_refunds wf_refunds_reversed(const struct wf_payment *payment, wf_date on);
/* The sum of the refunds that staff took from what was set aside. */
int64_t wf_refunds_set_aside(const struct wf_refunds *refunds);
/* What the association holds of it for endorsement. */
int64_t wf_payment_net(const struct wf_payment *payment);
/* What was refunded of a check that the bank returned.  That money never came in, so the person owes it. */
int64_t wf_payment_paid_back(const struct wf_payment *payment);

/* Stored. */
enum wf_cash_kind { WF_CASH_PAYMENT = 1, WF_CASH_REFUND, WF_CASH_REVERSAL, WF_CASH_RETURNED };
struct wf_cash_line {
    enum wf_cash_kind kind;
    wf_date on;
    int64_t minor;           /* negative if the money left */
    int64_t set_aside_minor; /* the part of that which is not for endorsement */
};
struct wf_cash_lines {
    int32_t count;
    struct wf_cash_line each[WF_REFUNDS_MAX + 3];
    wf_date last_on;
};
/* The payment comes first.  A line depends on nothing that was entered after it.  What the list of refunds lacks
 * of their sum is one line, on the day of the latest. */
struct wf_cash_lines wf_cash_lines_of(const struct wf_payment *payment);

#endif
