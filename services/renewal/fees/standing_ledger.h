/* standing_ledger.h - works out what is owed from charges and payments. It is pure, and knows no
 * policy. */
#ifndef STANDING_LEDGER_H
#define STANDING_LEDGER_H

#include "standing_core.h"

/* Besides the stored charges: a missed renewal, the running one, a return, and each returned check that was
 * refunded, or had paid a renewal which this account never charged. */
enum { STANDING_LINES_MAX = STANDING_CHARGES_MAX + 3 + STANDING_PAYMENTS_MAX };

/* A check that arrives this long after a renewal's last day was probably still written for it. */
enum { STANDING_LATE_CHECK_DAYS = 60 };

/* How a charge was settled. fee_minor + late = waived + paid + given_back + owed. */
struct standing_line {
    struct standing_charge charge;
    bool is_open; /* its renewal or return is not complete */
    int64_t late, waived, paid, given_back, owed;
    int64_t unmet;     /* still unpaid after the money dated by `last_day` */
    wf_date paid_on;   /* the date of the last payment that it took; 0: it took none */
    int64_t last_part; /* what it took of that payment */
    int64_t
        paid_back; /* BOUNCED: the part of `fee_minor` that is no fee, but the check's refunds */
};

/* How a payment was spent. */
struct standing_use {
    int64_t left, surcharge, gift;
    int64_t earlier;    /* paid a renewal from before the import */
    int64_t debt;       /* what its return left for other money to pay, in the line `debt_line` */
    int64_t given_back; /* was refunded, and still counts for a renewal that stands */
    bool is_undecided;  /* what is left pays nothing until the coordinator says so */
    int32_t repeats;    /* the index + 1 of the line that it would pay a second time; 0: none */
    int32_t debt_line;  /* the index + 1 of the line that its return left owed; 0: none */
    wf_date due;        /* of the first renewal that it paid; 0: it paid none */
};

#define COUNT_OF_lines line_count
struct standing_account {
    int32_t line_count;
    /* stored charges, open ones, and then those of kind BOUNCED; each group oldest first */
    struct standing_line lines[STANDING_LINES_MAX];
    struct standing_use uses[STANDING_PAYMENTS_MAX]; /* in the order of the payments */
    int64_t owed;                                    /* for all charges */
    int64_t debt;                                    /* the part of that for complete ones */
    int64_t credit, undecided;                       /* left over: usable, and not */
    int64_t paid_twice; /* the part of those that second payments left */
};

/* Applies the standing's payments to the charges. The caller fills `charge` and `is_open` of each
 * zeroed line, and this fills the rest and adds those of kind BOUNCED.
 * A portal's fee for a return counts as credit only if it is
 * dated on or after `out_since`, and never if that is 0. */
void standing_settle(const struct standing *standing, wf_date out_since,
                     struct standing_account *account);

/* What a new payment has too much. */
struct standing_excess {
    int64_t minor;
    bool pays_twice;
};
/* Compares the accounts before and after the payment at `index`. Money is spent by its date, so a check that was long in
 * the mail pays the fee, and what is left over is the card payment that overtook it. */
struct standing_excess standing_excess(const struct standing_account *was,
                                       const struct standing_account *is, int32_t index);

struct wf_payment standing_money(const struct standing_payment *payment);
enum wf_method standing_method(const struct standing_payment *payment);
/* What came in for endorsement, and what the association still holds of that. */
int64_t standing_brought(const struct standing_payment *payment);
int64_t standing_payment_net(const struct standing_payment *payment);
/* Its refunds, except those of the part that was set aside. */
int64_t standing_refunded(const struct standing_payment *payment);

#endif
