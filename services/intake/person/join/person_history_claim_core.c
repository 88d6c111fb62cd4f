/* A newcomer's claim to have been endorsed, or to have applied, under another name or address.  Anyone can type a name,
 * so a claim links nothing and opens nothing.  It waits for the coordinator, who joins two records or dismisses it.  See
 * SPEC.md, "Two records of one person". */
#include "person_rules.h"
#include "wf_staff.h"

#include <string.h>

struct wf_verdict person_rule_claim_history(struct person_work *work)
{
    work->after->history_claim = work->event->is.history_claim;
    work->after->history_claim.at = work->now;
    return wf_applied();
}

void person_end_history_claim(struct person_state *state, const char *association)
{
    if (!association || strcmp(state->history_claim.association, association) == 0)
        memset(&state->history_claim, 0, sizeof state->history_claim);
}

struct wf_verdict person_rule_dismiss_history(struct person_work *work)
{
    char association[STAFF_SCOPE_MAX + 1];
    person_end_history_claim(work->after,
                             wf_staff_association(work->event->meta.actor, association));
    return wf_applied();
}

/* The claimant has signed in with their address and may have lost the old one, so a join would otherwise lock them out.
 * Only the staff who were asked have confirmed the claim, and a portal's record keeps the portal's address. */
bool person_takes_claimants_address(const struct person_state *stays,
                                    const struct person_state *joined)
{
    return joined->history_claim.at && joined->email.length > 0 && !stays->keeper[0] &&
           strcmp(joined->join_order.into, joined->joined) == 0 &&
           wf_is_staff_of(joined->join_order.actor, joined->history_claim.association);
}

/* A claimant whose address ends needs no letter here, because that address is told of the join anyway. */
void person_settle_history_claims(struct person_work *work, const struct person_state *joined)
{
    struct person_state *after = work->after;
    bool takes_address = person_takes_claimants_address(after, joined);
    const struct person_history_claim *claim =
        takes_address ? &joined->history_claim : &after->history_claim;
    if (takes_address)
        person_set_address(work, &joined->email);
    if (claim->at)
        memcpy(person_push(work, PERSON_NOTIFY_CLAIMANT, 0)->association, claim->association,
               sizeof claim->association);
    person_end_history_claim(after, NULL);
}
