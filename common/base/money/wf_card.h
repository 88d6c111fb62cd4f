/* wf_card.h - what programs share about payments by card. */
#ifndef WF_CARD_H
#define WF_CARD_H

#include "wf_staff.h"

/* The courier enters a card payment as a coordinator enters a check, under this account, which no one can sign in to. */
#define CARD_ACCOUNT STAFF_ACCOUNT "00000000000000000000"
/* With the order's ID, the description of a payment at Stripe.  An import knows the rows of Stripe's export by it. */
#define CARD_DESCRIPTION "Endorse order "
#define CARD_FEE_ID                                                                                \
    "%s-%d" /* the ID of a fee on record: Stripe's payment intent, and the FeeKind */
#define CARD_PRETEND_PATH "/sandbox/checkout/"

enum {
    CARD_PAYER_LENGTH = 16, /* an order's ID begins with its payer's */
    CARD_ORDER_LENGTH = 32,
    CARD_MIN_MINOR = 50 /* Stripe takes no smaller payment */
};

static inline bool wf_is_card_actor(const char *actor)
{
    return strcmp(wf_staff_account(actor), CARD_ACCOUNT) == 0;
}

static inline bool wf_is_card_order(const char *id)
{
    return strlen(id) == CARD_ORDER_LENGTH && strspn(id, "0123456789abcdef") == CARD_ORDER_LENGTH;
}

#endif
