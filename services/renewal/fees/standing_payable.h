/* standing_payable.h - what payments are for, as the workspace shows it. */
#ifndef STANDING_PAYABLE_H
#define STANDING_PAYABLE_H

#include "standing_ledger.h"
#include "standing_service.h"

/* The due date of a missed renewal, of the running one, or of the one that was next when the person left; or 0. */
wf_date standing_next_paid_due(const struct standing_case *at);
/* A payment through this day may be for an earlier renewal that was never charged here; or 0. */
wf_date standing_earlier_until(const struct standing_case *at);
/* The last day of a leave that has run out; or 0. */
wf_date standing_leave_ended_on(const struct standing *standing);
/* The due date of the renewal that a payment paid, or was probably meant for if it is unused; 0: a return, or none. */
wf_date standing_payment_due(const struct standing_case *at, const struct standing_account *account,
                             int32_t index);

/* Whether the designation lapsed by a missed renewal, and the next due date has passed too. */
bool standing_is_past_renewing(const struct standing_case *at,
                               const struct standing_designation *one);
/* The due date of a missed renewal that facts dated in time can still complete; or 0. */
wf_date standing_missed_due(const struct standing_case *at);
/* The last day of a missed renewal, once it has passed, while facts dated by then can still complete it; or 0. */
wf_date standing_missed_until(const struct standing_case *at);
/* Whether that renewal is still on the account, because a timely check came late. */
bool standing_is_missed_charged(const struct standing_case *at);
/* What a new membership must cover to complete a missed renewal. All 0 if none is needed. */
struct standing_unjoined {
    wf_date through;    /* the day that the membership must reach */
    wf_date member_by;  /* it must have begun by this day; 0: an earlier one shows that it had */
    bool lacks_no_more; /* nothing else is missing, so it ends the lapse */
};
struct standing_unjoined standing_unjoined(const struct standing_case *at);

/* What is still owed for the renewal that is due on a day, with any late fee. */
int64_t standing_owed_for(const struct standing_case *at, wf_date due);
/* What the association still holds of the payments that were entered on or after a day. */
int64_t standing_paid_since(const struct standing *standing, wf_date day);

/* What would follow if a payment or an exception were taken back now. */
struct standing_removal {
    wf_date due; /* of the renewal that would open again; 0: none */
    int64_t owed;
    bool is_late;
    bool lapses; /* instead of opening, since that renewal had ended a lapse */
    /* the person is inactive, so their last renewal is judged when they are back */
    bool is_put_off;
};
struct standing_removal standing_removal(const struct standing_case *at, enum standing_kind kind,
                                         const char *id, wf_time now);

#endif
