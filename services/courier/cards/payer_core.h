/* payer_core.h - the card orders of one application, or of one person's account at an association.  One record holds
 * them all, so that only one of them can be paid at a time.  Pure. */
#ifndef PAYER_CORE_H
#define PAYER_CORE_H

#include "wf_card.h"
#include "wf_lists.h"
#include "wf_step.h"

enum { ORDER_FEES = 3, PAYER_ORDERS = 16, PAYER_TASKS = 16, CARD_REF = 127, CARD_URL = 1499 };
enum { CARD_QUICK_TRIES = 5 }; /* they take three seconds, for which a payer waits */
#define CARD_PRETEND "pretend" /* a sandbox's key, and the ID of its checkouts */

/* Stored: never change a number.  The same holds for the kind of a task. */
enum order_state {
    ORDER_QUEUED = 1, /* it waits until an earlier checkout has been closed */
    ORDER_CREATING,
    ORDER_OPEN,
    ORDER_PAID, /* its fees are being recorded */
    ORDER_RECORDED,
    ORDER_ENDED
};

struct order_fee {
    int32_t kind;
    int64_t amount_minor;
    char name[81];
};

struct order {
    char id[CARD_ORDER_LENGTH + 1];
    enum order_state state;
    char person[WF_ID_MAX + 1], currency[4], language[3];
    wf_date on; /* the day of the order, which is also that of its payment */
    struct order_fee fees[ORDER_FEES];
    int32_t fee_count, fees_sent;
    char checkout[CARD_REF + 1], payment[CARD_REF + 1]; /* Stripe's IDs */
    wf_time since;    /* of the order, and then of its recording */
    wf_time due;      /* of its next call; 0: none */
    int32_t failures; /* in a row */
    bool is_watched;  /* the payer waits for the answer to the next call */
    bool must_close;
};

/* News that a coordinator has to look at.  What there is to record is not kept here: the workspace works that out from
 * the application or the account, which can also be corrected by hand. */
struct card_task {
    char id[WF_ID_MAX + 1]; /* Stripe's; for refused fees, the order's */
    char order[CARD_ORDER_LENGTH + 1];
    enum { TASK_REFUSED = 1, TASK_REFUND, TASK_DISPUTE } kind;
    bool is_open;
    wf_date on;
    int64_t amount_minor;
    bool is_reversed;
    /* No money has left: it is a refund that Stripe holds, or an inquiry, which is over if it is reversed. */
    bool is_pending;
    char reason[256];
};

struct payer {
    char association[STAFF_SCOPE_MAX + 1], application[WF_ID_MAX + 1];
    char current[CARD_ORDER_LENGTH + 1]; /* the order that "Pay by card" leads to */
    char url[CARD_URL + 1];              /* of the open checkout */
    struct order orders[PAYER_ORDERS];
    struct card_task tasks[PAYER_TASKS];
    int32_t order_count, task_count;
};
#define COUNT_OF_orders order_count
#define COUNT_OF_tasks task_count
#define COUNT_OF_fees fee_count

enum payer_kind {
#define WF_TRANSITIONS(event, ...) PAYER_ON_##event,
#include "payer_transitions.def"
#undef WF_TRANSITIONS
    PAYER_KIND_COUNT
};

struct payer_event {
    struct wf_event_meta meta;
    enum payer_kind kind;
    char association[STAFF_SCOPE_MAX + 1], application[WF_ID_MAX + 1];
    struct order order; /* only its ID, unless it is ordered or paid */
    char id[CARD_REF + 1], url[CARD_URL + 1];
    int32_t place;
    wf_date seen_on;       /* of a refund or a dispute */
    struct card_task task; /* of a refund or a dispute; otherwise only its reason */
};

struct payer_effects {
    char changed[CARD_ORDER_LENGTH + 1]; /* the order that the event was about */
    char called[CARD_ORDER_LENGTH + 1];  /* the order whose next call is made now, or "" */
};

enum { PAYER_REASON_FOREIGN = 1, PAYER_REASON_FULL };

struct wf_verdict payer_step(const void *policy, const void *before, const void *event, wf_time now,
                             void *after, void *effects);
wf_time payer_next_deadline(const void *policy, const void *state);
bool payer_is_valid(const void *state, const char **broken);
int64_t order_total(const struct order *order);
/* What Stripe has given back of the order, in refunds and disputes. */
int64_t payer_went_back(const struct payer *payer, const char *order);
/* The open task about fees of the order that intake refused, or NULL. */
const struct card_task *payer_refused(const struct payer *payer, const char *order);

#endif
