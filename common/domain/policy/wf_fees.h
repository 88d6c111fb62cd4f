/* wf_fees.h - what a fee costs: the figure of the files, unless the workspace has changed it.  Pure.
 *
 * Whatever is set or withdrawn on a day counts from the next.  So an answer depends only on acts of earlier days,
 * which every program has had time to read, and a replay gets the answer of its own day.  See
 * services/intake/SPEC.md, "Fees".
 *
 * A change that `covers_season` was set before anyone was charged for a renewal.  No answer depends on the old renewal
 * and late fees then, so its own count at once, and for renewals that are open already. */
#ifndef WF_FEES_H
#define WF_FEES_H

#include "wf_policy.h"

struct wf_fee_case {
    const struct wf_fees *fees;
    const struct wf_edition *edition; /* that judges the case */
    wf_date
        began; /* the application was registered, the renewal opened, or the return was asked for */
    wf_date today;
};
struct wf_fee {
    int64_t minor;
    const struct wf_fee_change *by; /* NULL: the files */
};
struct wf_fee wf_fee_of(const struct wf_fee_case *at, enum wf_fee_kind kind, int category);

/* The day on which the renewal due on `due` opens.  Without a window, that of its first reminder. */
wf_date wf_fee_cycle_begins(const struct wf_edition *edition, wf_date due);
/* The case of someone who asks on a day: for a renewal or late fee the next renewal that falls due, and for any
 * other fee what they begin that day. */
struct wf_fee_case wf_fee_case_on(const struct wf_association *association,
                                  const struct wf_fees *fees, enum wf_fee_kind kind, wf_date on);
/* The fee that a key of the files sets; 0 for any other key. */
enum wf_fee_kind wf_fee_of_key(const char *key);
static inline bool wf_fee_has_categories(enum wf_fee_kind kind)
{
    return kind < WF_FEE_LATE;
}

/* Intake's hash index, in the partition of the association whose ID follows.  Each value is a change as a line:
 * "NUMBER FROM SET_ON WITHDRAWN_ON CURRENCY KIND/CATEGORY=MINOR ...", and then "season" if it covers that.  Stored. */
#define WF_FEES_INDEX "face:fees:"
#define WF_FEES_SEASON "season"
/* Adds the change of such a line, unless its number is there already.  False: the line cannot be read. */
bool wf_fees_take(struct wf_fees *fees, const char *line);

#endif
