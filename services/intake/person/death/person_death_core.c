/* The rules for recording a person's death, and for undoing that.  The record keeps one entry for each association that
 * recorded the death, and notifies that association's standing and applications.  The applications that end while the
 * death is on record are remembered in `closed`, so that an Undo can reopen them. */
#include "person_rules.h"

#include <string.h>

/* Returns the index of the association's entry, or `death_count` if it has none. */
static int32_t find_death(const struct person_state *state, const char *association)
{
    int32_t index = 0;
    while (index < state->death_count && strcmp(state->deaths[index].association, association) != 0)
        index++;
    return index;
}

wf_date person_died_on(const struct person_state *state, const char *association)
{
    int32_t index = association ? find_death(state, association) : 0;
    return index < state->death_count ? state->deaths[index].on : WF_NO_DATE;
}

void person_pass_death(struct person_work *work, const char *association)
{
    memcpy(person_push(work, PERSON_PASS_DEATH, 0)->association, association, strlen(association));
}

/* Remembers an application that ends while the death is on record.  It unsubscribes when it ends, so the Undo of the
 * death can find it only through `closed`. */
void person_note_closed(struct person_state *state, const struct person_link *link)
{
    if (link->role == LINKED_APPLICANT && person_died_on(state, link->association) != WF_NO_DATE &&
        state->closed_count < PERSON_CLOSED &&
        person_find_link(state->closed, state->closed_count, link) < 0)
        state->closed[state->closed_count++] = *link;
}

void person_drop_death(struct person_state *state, const char *association)
{
    int32_t index = find_death(state, association);
    if (index == state->death_count)
        return;
    for (int32_t i = state->closed_count; i-- > 0;) {
        if (strcmp(state->closed[i].association, association) == 0)
            person_cut_link(state->closed, &state->closed_count, i);
    }
    state->deaths[index] = state->deaths[--state->death_count];
    memset(&state->deaths[state->death_count], 0, sizeof state->deaths[0]);
}

static void notify_of_death(struct person_work *work, const char *association)
{
    const struct person_state *after = work->after;
    if (person_has_standing_at(after, association, after->standing_count))
        person_pass_death(work, association);
    person_notify_links(work, PERSON_FACTS, LINKED_APPLICANT, association);
    person_notify_links(work, PERSON_FACTS, LINKED_RATER, association);
}

static void undo(struct person_work *work, const char *association)
{
    struct person_state *after = work->after;
    for (int32_t i = 0; i < after->closed_count; i++) {
        if (strcmp(after->closed[i].association, association) != 0)
            continue;
        struct person_effect *effect = person_push(work, PERSON_NOTIFY_CLOSED, 0);
        /* This effect carries the application's ID in `portal`. */
        memcpy(effect->portal, after->closed[i].application, sizeof effect->portal);
        memcpy(effect->association, association, strlen(association));
    }
    person_drop_death(after, association);
}

/* A joined record has its own applications, so it too must reopen them when a death is undone. */
void person_follow_deaths(struct person_work *work, const struct person_state *joined)
{
    struct person_state *after = work->after;
    for (int32_t i = after->death_count; i-- > 0;) {
        struct person_death death = after->deaths[i];
        if (person_died_on(joined, death.association) == WF_NO_DATE)
            undo(work, death.association);
    }
    after->death_count = joined->death_count;
    memcpy(after->deaths, joined->deaths, sizeof after->deaths);
}

/* A death stops every association's letters to the person, but ends endorsements and applications
 * only at the association that recorded it. */
struct wf_verdict person_rule_death(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_death *death = &work->event->is.death.entry;
    const struct wf_association *association =
        wf_policy_association(work->policy->book, death->association);
    int32_t index = find_death(after, death->association);
    if (!association)
        return person_refuse(PERSON_REASON_ASSOCIATION_UNKNOWN);
    if (work->event->is.death.is_undone) {
        if (index == after->death_count)
            return person_refuse(PERSON_REASON_DEATH_UNKNOWN);
        undo(work, death->association);
    } else {
        if (death->on == WF_NO_DATE ||
            death->on > wf_policy_local_date(work->policy->book, association, work->now))
            return person_refuse(PERSON_REASON_DEATH_AHEAD);
        if (index == PERSON_DEATHS)
            return person_refuse(PERSON_REASON_STANDINGS_FULL);
        after->death_count += index == after->death_count;
        after->deaths[index] = *death;
    }
    notify_of_death(work, death->association);
    if (work->event->is.death.watcher[0])
        person_push(work, PERSON_NOTIFY_WATCHER, 0);
    return wf_applied();
}
