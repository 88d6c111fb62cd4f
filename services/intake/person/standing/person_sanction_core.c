/* What the person's applications must know of a sanction. */
#include "person_rules.h"

#include <string.h>

static int32_t find_sanction(const struct person_state *state, const char *association)
{
    int32_t index = 0;
    while (index < state->sanction_count &&
           strcmp(state->sanctions[index].association, association) != 0)
        index++;
    return index;
}

/* True if the person has standings there but none is active, as a sanction would leave them. */
static bool may_be_sanctioned(const struct person_state *state, const char *association)
{
    return !person_has_status_at(state, association, STANDING_ACTIVE) &&
           person_has_standing_at(state, association, state->standing_count);
}

struct person_sanction person_sanction_at(const struct person_state *state, const char *association)
{
    int32_t index = find_sanction(state, association);
    if (index < state->sanction_count)
        return state->sanctions[index];
    bool must_ask = state->state == PERSON_KNOWN && may_be_sanctioned(state, association);
    return (struct person_sanction){.state = must_ask ? SANCTION_BEING_ASKED : SANCTION_NONE,
                                    .ended_on = WF_NO_DATE};
}

struct wf_verdict person_rule_sanction_notice(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_sanction *told = &work->event->is.sanction;
    int32_t index = find_sanction(after, told->association);
    if (index == PERSON_STANDINGS)
        return person_refuse(PERSON_REASON_STANDINGS_FULL);
    if (index == after->sanction_count)
        after->sanction_count++;
    after->sanctions[index] = *told;
    after->state = PERSON_KNOWN;
    person_notify_links(work, PERSON_FACTS, LINKED_APPLICANT, told->association);
    return wf_applied();
}
