/* A transfer ties the person to the new association in three ways: by a standing, by the sender's entry in `portals`,
 * and by a claim that vouches for the association.  Its Undo ends all three, unless the association had the person before,
 * or has a case of its own by now. */
#include "person_transfer_core.h"

#include "person_belonging_core.h"
#include "person_rules.h"
#include "wf_staff.h"

#include <string.h>

static struct person_arrival *arrival_at(struct person_state *state, const char *association)
{
    return FIRST(one, arrivals, state, strcmp(one->association, association) == 0);
}

/* An Undo or a repeat must not take what the first transfer gave for something that was there before. */
void person_note_arrival(struct person_state *state, const struct person_event *transfer)
{
    const char *target = transfer->is.fact.target;
    if (transfer->is.fact.undoes_transfer || person_has_status_at(state, target, STANDING_ACTIVE) ||
        !person_has_status_at(state, transfer->is.fact.association, STANDING_ACTIVE))
        return;
    struct person_arrival *arrival = arrival_at(state, target);
    if (!arrival && state->arrival_count == PERSON_PORTALS)
        return;
    if (!arrival)
        arrival = &state->arrivals[state->arrival_count++];
    memcpy(arrival->association, target, strlen(target));
    arrival->tie = person_has_only_account(state, target)
                       ? PERSON_STRANGER
                       : (int32_t)person_tie_to(state, target, &transfer->sender.keeper_serves);
    arrival->other_count = state->other_count;
}

/* An arrival may not be noted.  But a transfer never brings the first standing, and adds only one portal. */
static enum person_tie tie_before(struct person_state *state, const char *association)
{
    const struct person_arrival *arrival = arrival_at(state, association);
    if (arrival && (arrival->other_count == state->other_count || arrival->tie == PERSON_OWN))
        return (enum person_tie)arrival->tie;
    int32_t portals = 0;
    FOR_EACH (one, portals, state)
        portals += strcmp(one->association, association) == 0;
    return portals > 1 || strcmp(state->standings[0].association, association) == 0
               ? PERSON_OWN
               : PERSON_STRANGER;
}

static bool has_own_case(const struct person_state *state, const char *association)
{
    const struct person_link *open = NULL;
    for (int32_t at = 0; (open = person_next_application(state, &at));) {
        if (strcmp(open->association, association) == 0)
            return true;
    }
    return person_membership_at(state, association) || person_has_portal(state, "", association) ||
           person_has_portal(state, STAFF_ACTOR, association);
}

/* What a portal has proved, or an operator has ruled, does not rest on the transfer. */
static void withdraw_proof(struct person_state *state, const char *association)
{
    struct person_known *known = &state->known;
    int32_t index = person_find_claim(state, "", association);
    struct person_claim *claim = index >= 0 ? &known->claims[index] : NULL;
    if (!claim || claim->portal[0] || claim->is_ruled || claim->finding != PERSON_SAME)
        return;
    known->claim_count--;
    memmove(claim, claim + 1, (size_t)(known->claim_count - index) * sizeof *claim);
    memset(&known->claims[known->claim_count], 0, sizeof *claim);
}

void person_undo_arrival(struct person_state *state, const char *association,
                         enum person_remains remains)
{
    enum person_tie tie = tie_before(state, association);
    if (tie == PERSON_UNPROVEN)
        withdraw_proof(state, association);
    if (tie == PERSON_UNPROVEN || tie == PERSON_OWN || has_own_case(state, association))
        return;
    withdraw_proof(state, association);
    for (int32_t i = state->portal_count; i-- > 0;) {
        if (strcmp(state->portals[i].association, association) == 0)
            DROP(&state->portals[i], portals, state);
    }
    FOR_EACH (one, standings, state) {
        if (strcmp(one->association, association) == 0)
            one->remains = remains;
    }
}
