/* Works out how each association stands to a person, from the person's record alone.  The rules use the answers to
 * admit events, and the views to hide names and addresses.  A person belongs to the associations in their lists of
 * portals, standings, and memberships.  Two portals may use one ID for different people, so the record also keeps
 * claims, whose finding says whether a portal or an association means this person.  person_tie_to() combines the two.
 * The keeper is the portal that may change who the person is, and `keeper_serves` lists its associations.  See SPEC.md,
 * "Whose person it is". */
#include "person_belonging_core.h"

#include "person_rules.h"
#include "wf_staff.h"

#include <string.h>

bool person_associations_have(const struct person_associations *list, const char *association)
{
    for (int32_t i = 0; i < list->count; i++) {
        if (strcmp(list->ids[i], association) == 0)
            return true;
    }
    return false;
}

void person_associations_add(struct person_associations *list, const char *association)
{
    size_t size = strlen(association) + 1;
    if (list->count < PERSON_ASSOCIATIONS && size <= sizeof list->ids[0] &&
        !person_associations_have(list, association))
        memcpy(list->ids[list->count++], association, size);
}

/* ---- who means this person by the ID ---- */

int32_t person_find_claim(const struct person_state *state, const char *portal,
                          const char *association)
{
    for (int32_t i = 0; i < state->known.claim_count; i++) {
        const struct person_claim *claim = &state->known.claims[i];
        if (strcmp(claim->association, association) == 0 &&
            (association[0] || strcmp(claim->portal, portal) == 0))
            return i;
    }
    return -1;
}

const char *person_claim_party(const struct person_claim *claim)
{
    return claim->association[0] ? claim->association : claim->portal;
}

static enum person_finding finding_at(const struct person_state *state, int32_t index)
{
    return index < 0 ? PERSON_OPEN : (enum person_finding)state->known.claims[index].finding;
}

enum person_finding person_portal_finding(const struct person_state *state, const char *portal)
{
    return finding_at(state, person_find_claim(state, portal, ""));
}

enum person_finding person_association_finding(const struct person_state *state,
                                               const char *association)
{
    return finding_at(state, association[0] ? person_find_claim(state, "", association) : -1);
}

bool person_is_mistaken(const struct person_state *state, const char *actor,
                        const char *association)
{
    return person_portal_finding(state, actor) == PERSON_DIFFERENT ||
           person_association_finding(state, association) == PERSON_DIFFERENT;
}

bool person_has_portal(const struct person_state *state, const char *portal,
                       const char *association)
{
    return ANY(known, portals, state,
               strcmp(known->portal, portal) == 0 && strcmp(known->association, association) == 0);
}

/* ---- associations ---- */

static void add_unless_erased(const struct person_state *state, struct person_associations *list,
                              const char *association)
{
    if (state->state == PERSON_ERASED || !person_is_erased_at(state, association))
        person_associations_add(list, association);
}

void person_associations_on_record(const struct person_state *state,
                                   struct person_associations *list)
{
    list->count = 0;
    FOR_EACH (portal, portals, state)
        add_unless_erased(state, list, portal->association);
    FOR_EACH (standing, standings, state) {
        if (standing->remains != PERSON_NOTHING_REMAINS)
            add_unless_erased(state, list, standing->association);
    }
    FOR_EACH (membership, memberships, state)
        add_unless_erased(state, list, membership->association);
}

void person_associations(const struct person_state *state, struct person_associations *list)
{
    struct person_associations all;
    person_associations_on_record(state, &all);
    list->count = 0;
    for (int32_t i = 0; i < all.count; i++) {
        if (person_association_finding(state, all.ids[i]) != PERSON_DIFFERENT)
            person_associations_add(list, all.ids[i]);
    }
}

bool person_belongs_to(const struct person_state *state, const char *association)
{
    struct person_associations own;
    person_associations(state, &own);
    return person_associations_have(&own, association);
}

bool person_has_only_account(const struct person_state *state, const char *association)
{
    bool has_account = false;
    FOR_EACH (one, standings, state) {
        if (strcmp(one->association, association) != 0)
            continue;
        if (one->remains != PERSON_ACCOUNT_REMAINS)
            return false;
        has_account = true;
    }
    return has_account && !person_membership_at(state, association) &&
           !ANY(one, portals, state, strcmp(one->association, association) == 0);
}

static bool belongs_to_any(const struct person_state *state, const struct person_associations *list)
{
    struct person_associations own;
    person_associations(state, &own);
    for (int32_t i = 0; i < own.count; i++) {
        if (person_associations_have(list, own.ids[i]) &&
            !person_has_only_account(state, own.ids[i]))
            return true;
    }
    return false;
}

bool person_is_unclaimed(const struct person_state *state)
{
    return !state->keeper[0] && state->name.length == 0 && state->email.length == 0 &&
           state->portal_count == 0 && state->standing_count == 0 && state->membership_count == 0;
}

bool person_is_home(const struct person_state *state, const char *association,
                    const struct person_associations *keeper_serves)
{
    struct person_associations own;
    if (state->keeper[0])
        return person_associations_have(keeper_serves, association);
    if (state->portal_count > 0 && person_is_erased_at(state, state->portals[0].association))
        return false; /* the next association may mean someone else, so it does not inherit */
    person_associations(state, &own);
    return own.count > 0 && strcmp(own.ids[0], association) == 0;
}

/* True if the person is a rater, provider, or enrolled reviewer for the association.  Being
 * assigned a review does not count, because staff can assign any ID that they typed. */
static bool helps(const struct person_state *state, const char *association)
{
    bool does = person_enrolment_at(state, association) != NULL;
    for (int32_t i = 0; i < state->known.named_count; i++)
        does |= strcmp(state->known.named[i].association, association) == 0;
    FOR_EACH (link, links, state)
        does |= (link->role == LINKED_RATER || link->role == LINKED_PROVIDER) &&
                strcmp(link->association, association) == 0;
    return does;
}

bool person_is_only_named(const struct person_state *state, const char *association)
{
    bool is_named = helps(state, association);
    FOR_EACH (span, spans, state)
        is_named |= span->is_verified && strcmp(span->association, association) == 0;
    FOR_EACH (standing, standings, state)
        is_named &= strcmp(standing->association, association) != 0 ||
                    standing->remains == PERSON_NOTHING_REMAINS;
    const struct person_link *open = NULL;
    for (int32_t at = 0; is_named && (open = person_next_application(state, &at));)
        is_named = strcmp(open->association, association) != 0;
    return is_named && !person_membership_at(state, association) &&
           !person_enrolment_at(state, association);
}

const char *person_unchecked_at(const struct person_state *state)
{
    const char *first = state->pick.by[0] ? state->pick.association : state->portals[0].association;
    bool is_named = state->pick.by[0] ||
                    (person_belongs_to(state, first) && person_is_only_named(state, first));
    return state->state == PERSON_KNOWN && state->span_count == 0 && is_named &&
                   !person_recognition_at(state, first)
               ? first
               : "";
}

/* True if the association's portal entered the person, as a rater for example, without a case. */
static bool is_entered_for(const struct person_state *state, const char *association,
                           const struct person_associations *keeper_serves)
{
    return state->keeper[0] && person_associations_have(keeper_serves, association) &&
           !person_is_erased_at(state, association) && !belongs_to_any(state, keeper_serves) &&
           (keeper_serves->count == 1 || helps(state, association));
}

enum person_tie person_tie_to(const struct person_state *state, const char *association,
                              const struct person_associations *keeper_serves)
{
    enum person_finding finding = person_association_finding(state, association);
    if (finding == PERSON_DIFFERENT)
        return PERSON_MISTAKEN;
    if (!person_belongs_to(state, association))
        return is_entered_for(state, association, keeper_serves) ? PERSON_ENTERED : PERSON_STRANGER;
    if (person_has_only_account(state, association))
        return PERSON_UNPROVEN;
    return finding == PERSON_SAME || person_is_home(state, association, keeper_serves)
               ? PERSON_OWN
               : PERSON_UNPROVEN;
}

bool person_is_mistaken_at(const struct person_state *state, const char *association)
{
    return person_is_mistaken(state, person_held_by(state, association), association);
}

/* A stranger's name is shown if they are endorsed, since a registry has published it. */
bool person_shows_name(const struct person_state *state, const char *association,
                       const struct person_associations *keeper_serves)
{
    enum person_tie tie = person_tie_to(state, association, keeper_serves);
    if (person_is_erased_at(state, association) || person_is_mistaken_at(state, association))
        return false;
    if (tie != PERSON_STRANGER)
        return true;
    if (state->keeper[0] && person_associations_have(keeper_serves, association))
        return true;
    return !person_is_unproven_at(state, association) &&
           (state->standing_count > 0 || helps(state, association));
}

/* An ID alone may be mistyped, so it does not reveal the name.  An endorsed person's name is
 * public, but is withheld too while the association's letters to them are held. */
bool person_name_is_in_doubt(const struct person_state *state, const char *association,
                             const struct person_associations *keeper_serves,
                             const struct person_associations *proven)
{
    struct person_associations own;
    if (person_tie_to(state, association, keeper_serves) != PERSON_STRANGER ||
        person_is_home(state, association, keeper_serves))
        return false;
    if (person_is_held_at(state, association))
        return true;
    person_associations(state, &own);
    /* The name is in doubt if the person is someone else's and has no standing, and nothing shows that this
     * association means them. */
    return (state->keeper[0] || own.count > 0) && state->standing_count == 0 &&
           person_association_finding(state, association) != PERSON_SAME &&
           !person_associations_have(proven, association) &&
           !person_enrolment_at(state, association);
}

/* Ignores memberships and enrollments, which a joined record copies from the continuing one. */
bool person_was_known_at(const struct person_state *ended, const char *association,
                         const struct person_associations *keeper_serves)
{
    bool was = keeper_serves->count == 1 && person_associations_have(keeper_serves, association);
    FOR_EACH (portal, portals, ended)
        was |= strcmp(portal->association, association) == 0;
    FOR_EACH (standing, standings, ended)
        was |= strcmp(standing->association, association) == 0 && !standing->remains;
    for (int32_t i = 0; i < ended->known.named_count; i++)
        was |= strcmp(ended->known.named[i].association, association) == 0;
    return was;
}

/* ---- who may act ---- */

const char *person_actor_of(const struct person_event *event)
{
    if (event->kind == PERSON_EVENT_JOINING)
        return event->is.join.portal;
    return event->kind == PERSON_EVENT_FACT_ANSWERED ? event->is.answer.portal : event->meta.actor;
}

bool person_speaks_for(const struct person_state *state, const struct person_event *event,
                       const char *association)
{
    const char *actor = person_actor_of(event);
    enum person_tie tie = person_tie_to(state, association, &event->sender.keeper_serves);
    if (wf_is_staff(actor))
        return wf_is_staff_of(actor, association) && tie >= PERSON_ENTERED;
    if (!person_is_portal(actor))
        return strncmp(actor, "operator/", strlen("operator/")) == 0;
    enum person_finding finding = person_portal_finding(state, actor);
    if (finding == PERSON_DIFFERENT ||
        !person_associations_have(&event->sender.serves, association))
        return false;
    if (strcmp(state->keeper, actor) == 0)
        return tie >= PERSON_ENTERED;
    return tie == PERSON_OWN &&
           (finding == PERSON_SAME || person_has_portal(state, actor, association));
}

bool person_manages_hours(const struct person_state *state, const struct person_activity *activity,
                          const char *association, const struct person_associations *keeper_serves)
{
    if (activity->is_keepers)
        return person_is_home(state, association, keeper_serves) ||
               !belongs_to_any(state, keeper_serves);
    return strcmp(activity->association, association) == 0 ||
           !person_belongs_to(state, activity->association);
}

enum person_reason_id person_may_enter(const struct person_state *state, const char *actor,
                                       const struct person_sender *sender, const char *association,
                                       const char *transfer_from)
{
    int32_t claim = person_find_claim(state, actor, "");
    if (person_is_mistaken(state, actor, association))
        return PERSON_REASON_DIFFERENT_PERSON;
    if (person_is_unclaimed(state) || (claim >= 0 && state->known.claims[claim].name_agrees) ||
        strcmp(state->keeper, actor) == 0 || person_portal_finding(state, actor) == PERSON_SAME ||
        person_association_finding(state, association) == PERSON_SAME ||
        belongs_to_any(state, &sender->serves) ||
        person_has_status_at(state, transfer_from, STANDING_ACTIVE))
        return PERSON_REASON_NONE;
    /* One portal of an association may enter the people, and another their cases. */
    if (state->keeper[0] && person_associations_have(&sender->keeper_serves, association) &&
        !belongs_to_any(state, &sender->keeper_serves))
        return PERSON_REASON_NONE;
    return wf_is_staff(actor) ? PERSON_REASON_OTHER_ASSOCIATION : PERSON_REASON_UNRECOGNIZED;
}

/* ---- records that may mix two people ---- */

bool person_is_undescribed(const struct person_state *state, const char *portal,
                           const char *association, const struct person_associations *keeper_serves)
{
    return person_is_portal(portal) && !person_is_unclaimed(state) &&
           strcmp(state->keeper, portal) != 0 && person_find_claim(state, portal, "") < 0 &&
           !person_is_home(state, association, keeper_serves) &&
           person_tie_to(state, association, keeper_serves) == PERSON_STRANGER;
}

bool person_needs_proof(const struct person_state *state, const char *portal,
                        const char *association)
{
    struct person_associations own;
    /* Only an association that had the person can have erased them, and its portal is no longer the keeper then. */
    if (person_portal_finding(state, portal) == PERSON_SAME ||
        person_association_finding(state, association) == PERSON_SAME ||
        person_is_erased_at(state, association))
        return false;
    if (state->keeper[0])
        return strcmp(state->keeper, portal) != 0;
    if (state->portal_count > 0)
        return strcmp(state->portals[0].association, association) != 0;
    person_associations_on_record(state, &own); /* an operator's import lists no portal */
    return own.count > 0 && strcmp(own.ids[0], association) != 0;
}

bool person_is_unproven_at(const struct person_state *state, const char *association)
{
    for (int32_t i = 0; i < state->known.unproven_count; i++) {
        if (strcmp(state->known.unproven[i].association, association) == 0)
            return person_needs_proof(state, state->known.unproven[i].portal, association);
    }
    return false;
}

static bool has_open_case(const struct person_state *state, const char *association)
{
    bool has = person_has_status_at(state, association, STANDING_ACTIVE);
    FOR_EACH (one, links, state)
        has |= one->role == LINKED_APPLICANT && strcmp(one->association, association) == 0;
    return has;
}

enum person_doubt person_doubt_at(const struct person_state *state, const char *association,
                                  const struct person_associations *keeper_serves)
{
    enum person_tie tie = person_tie_to(state, association, keeper_serves);
    if (state->state != PERSON_KNOWN || person_has_only_account(state, association))
        return PERSON_NO_DOUBT;
    if (tie == PERSON_MISTAKEN && has_open_case(state, association))
        return PERSON_DOUBT_LEFT;
    /* A stranger is awaited if they help here, their letters are held, and the portal behind that has no finding
     * yet.  The links of someone who helps with many applications are on `pages`, which this record cannot see, so
     * having pages counts as helping. */
    bool is_awaited =
        tie == PERSON_STRANGER && person_is_held_at(state, association) &&
        person_portal_finding(state, person_held_by(state, association)) == PERSON_OPEN &&
        (helps(state, association) || state->pages);
    return tie == PERSON_UNPROVEN || is_awaited ? PERSON_DOUBT_UNPROVEN : PERSON_NO_DOUBT;
}
