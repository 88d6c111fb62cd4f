/* Holds an association's letters while its portal may mean someone else by the person's ID, so that they do not reach a
 * stranger.  A hold names the association, and the portal that raised the doubt.  Applications ask no rater who is
 * held.  When it ends, rating requests that it may have stopped are sent again.  `noticed_at` is the time from which
 * a hold may have stopped one.  See SPEC.md, "One ID, two people". */
#include "person_belonging_core.h"
#include "person_rules.h"

#include <string.h>

/* A hold shorter than this, as between a portal's name and address, is taken to stop no letter. */
#define HOLD_GRACE_PERIOD (1 * WF_MINUTE)

static int32_t find(const struct person_known *known, const char *association)
{
    int32_t index = 0;
    while (index < known->hold_count && strcmp(known->holds[index].association, association) != 0)
        index++;
    return index;
}

bool person_is_held_at(const struct person_state *state, const char *association)
{
    return find(&state->known, association) < state->known.hold_count;
}

const char *person_held_by(const struct person_state *state, const char *association)
{
    int32_t index = find(&state->known, association);
    return index < state->known.hold_count ? state->known.holds[index].portal : "";
}

/* With `ends_links`, rating links already sent stop working, since a stranger may have them. */
void person_hold(struct person_work *work, const char *portal, const char *association,
                 bool ends_links)
{
    struct person_known *known = &work->after->known;
    int32_t index = find(known, association);
    if (index == PERSON_ASSOCIATIONS ||
        person_association_finding(work->after, association) == PERSON_SAME ||
        person_is_home(work->after, association, &work->event->sender.keeper_serves))
        return;
    struct person_hold *hold = &known->holds[index];
    if (index == known->hold_count) {
        known->hold_count++;
        memcpy(hold->association, association, strlen(association));
        memcpy(hold->portal, portal, strlen(portal));
        hold->noticed_at = work->now + HOLD_GRACE_PERIOD;
    }
    if (!ends_links || hold->has_ended_links)
        return;
    hold->has_ended_links = true;
    hold->noticed_at = work->now;
    person_notify_links(work, PERSON_ADDRESS_MOVED, LINKED_RATER, association);
}

void person_note_letter_during_hold(struct person_work *work, const char *association)
{
    struct person_known *known = &work->after->known;
    if (person_is_held_at(work->after, association))
        known->holds[find(known, association)].noticed_at = work->now;
}

/* Removes the hold.  Raters are asked again only if `noticed_at` has been reached, so that a request may have found
 * no address, because asking again drops their drafts. */
void person_end_hold(struct person_work *work, const char *association)
{
    struct person_known *known = &work->after->known;
    int32_t index = find(known, association);
    if (index == known->hold_count)
        return;
    if (work->now >= known->holds[index].noticed_at)
        person_notify_links(work, PERSON_ADDRESS_MOVED, LINKED_RATER, association);
    known->holds[index] = known->holds[--known->hold_count];
    memset(&known->holds[known->hold_count], 0, sizeof known->holds[0]);
}

void person_end_holds(struct person_work *work, const struct person_associations *associations)
{
    for (int32_t i = 0; i < associations->count; i++) {
        if (person_association_finding(work->after, associations->ids[i]) != PERSON_DIFFERENT)
            person_end_hold(work, associations->ids[i]);
    }
}

void person_announce_holds(struct person_work *work, const struct person_state *before)
{
    const struct person_known *was = &before->known, *is = &work->after->known;
    bool has_changed = was->hold_count != is->hold_count;
    for (int32_t i = 0; i < was->hold_count; i++)
        has_changed |= !person_is_held_at(work->after, was->holds[i].association);
    if (has_changed)
        person_notify_links(work, PERSON_FACTS, LINKED_RATER, NULL);
}

void person_take_holds(struct person_state *after, const struct person_state *joined)
{
    struct person_known *known = &after->known;
    for (int32_t i = 0; i < joined->known.hold_count && known->hold_count < PERSON_ASSOCIATIONS;
         i++) {
        const char *association = joined->known.holds[i].association;
        if (!person_is_held_at(after, association) && !person_belongs_to(after, association))
            known->holds[known->hold_count++] = joined->known.holds[i];
    }
}
