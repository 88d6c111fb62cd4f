/* A death, as an association recorded it.  See SPEC-erasure.md, "A death". */
#include "person_rules.h"

#include <string.h>

static int32_t find_death(const struct person_state *state, const char *association)
{
    int32_t place = 0;
    while (place < state->death_count && strcmp(state->deaths[place].association, association) != 0)
        place++;
    return place;
}

wf_date person_died_on(const struct person_state *state, const char *association)
{
    int32_t place = association ? find_death(state, association) : 0;
    return place < state->death_count ? state->deaths[place].on : WF_NO_DATE;
}

void person_pass_death(struct person_work *work, const char *association)
{
    memcpy(person_push(work, PERSON_PASS_DEATH, 0)->association, association, strlen(association));
}

/* An ended application unsubscribes, so the Undo of the death finds it only through `closed`. */
void person_note_closed(struct person_state *state, const struct person_link *link)
{
    if (link->role == LINKED_APPLICANT && person_died_on(state, link->association) != WF_NO_DATE &&
        state->closed_count < PERSON_CLOSED &&
        person_find_link(state->closed, state->closed_count, link) < 0)
        state->closed[state->closed_count++] = *link;
}

void person_drop_death(struct person_state *state, const char *association)
{
    int32_t place = find_death(state, association);
    if (place == state->death_count)
        return;
    for (int32_t i = state->closed_count; i-- > 0;) {
        if (strcmp(state->closed[i].association, association) == 0)
            person_cut_link(state->closed, &state->closed_count, i);
    }
    state->deaths[place] = state->deaths[--state->death_count];
    memset(&state->deaths[state->death_count], 0, sizeof state->deaths[0]);
}

static void tell_death(struct person_work *work, const char *association)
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
        memcpy(effect->portal, after->closed[i].application, sizeof effect->portal);
        memcpy(effect->association, association, strlen(association));
    }
    person_drop_death(after, association);
}

/* A joined record has its own applications, so it too must reopen them when a death is undone. */
void person_follow_deaths(struct person_work *work, const struct person_state *said)
{
    struct person_state *after = work->after;
    for (int32_t i = after->death_count; i-- > 0;) {
        struct person_death death = after->deaths[i];
        if (person_died_on(said, death.association) == WF_NO_DATE)
            undo(work, death.association);
    }
    after->death_count = said->death_count;
    memcpy(after->deaths, said->deaths, sizeof after->deaths);
}

/* A death stops every association's letters to the person, but ends endorsements and applications
 * only at the association that recorded it. */
struct wf_verdict person_rule_death(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_death *death = &work->event->is.death.told;
    const struct wf_association *association =
        wf_policy_association(work->policy->book, death->association);
    int32_t place = find_death(after, death->association);
    if (!association)
        return person_refuse(PERSON_REASON_ASSOCIATION_UNKNOWN);
    if (work->event->is.death.is_undone) {
        if (place == after->death_count)
            return person_refuse(PERSON_REASON_DEATH_UNKNOWN);
        undo(work, death->association);
    } else {
        if (death->on == WF_NO_DATE ||
            death->on > wf_policy_local_date(work->policy->book, association, work->now))
            return person_refuse(PERSON_REASON_DEATH_AHEAD);
        if (place == PERSON_DEATHS)
            return person_refuse(PERSON_REASON_STANDINGS_FULL);
        after->death_count += place == after->death_count;
        after->deaths[place] = *death;
    }
    tell_death(work, death->association);
    if (work->event->is.death.watcher[0])
        person_push(work, PERSON_NOTIFY_WATCHER, 0);
    return wf_applied();
}
