/* Finds out whether a portal or an association means this person by the record's ID, since two portals may use one ID
 * for different people.  A claim holds the finding for one of them: open, same, or different.  The evidence is the name
 * and address that a portal sends, which intake compares with the stored ones before the core runs (`sender.is_alike`).
 * A match proves the same person, though a name alone does so only if the record has no address.  If both differ, the
 * portal means someone else.  An operator can also rule either way.  See SPEC.md, "One ID, two people". */
#include "person_belonging_core.h"
#include "person_rules.h"

#include <string.h>

/* A portal that changes a name now and the address months later reports two changes, not another person. */
#define COMPARED_WITHIN (7 * WF_DAY)

/* Drops the oldest claim that is not PERSON_DIFFERENT, since those keep a wrong portal out. */
static void make_room(struct person_known *known)
{
    int32_t index = 0;
    while (index < PERSON_CLAIMS - 1 && known->claims[index].finding == PERSON_DIFFERENT)
        index++;
    known->claim_count--;
    memmove(&known->claims[index], &known->claims[index + 1],
            (size_t)(known->claim_count - index) * sizeof known->claims[0]);
}

/* Returns the claim about the association, or with "" about the portal.  A new claim is PERSON_OPEN. */
static struct person_claim *find_or_add_claim(struct person_state *state, const char *portal,
                                              const char *association)
{
    struct person_known *known = &state->known;
    int32_t index = person_find_claim(state, portal, association);
    if (index >= 0)
        return &known->claims[index];
    if (known->claim_count == PERSON_CLAIMS)
        make_room(known);
    struct person_claim *claim = &known->claims[known->claim_count++];
    memset(claim, 0, sizeof *claim);
    memcpy(claim->portal, portal, strlen(portal));
    memcpy(claim->association, association, strlen(association));
    return claim;
}

static void notify_applications(struct person_work *work)
{
    person_notify_links(work, PERSON_FACTS, LINKED_APPLICANT, NULL);
    person_notify_links(work, PERSON_FACTS, LINKED_RATER, NULL);
    person_notify_links(work, PERSON_FACTS, LINKED_PROVIDER, NULL);
    if (work->after->other_count > 0)
        person_push(work, PERSON_SEND_OTHERS, 0);
}

void person_forget_replaced(struct person_state *state)
{
    memset(&state->known.replaced, 0, sizeof state->known.replaced);
    state->known.replaced_at = 0;
}

/* ---- the same person ---- */

static void admit_association(struct person_work *work, const char *portal, const char *association)
{
    if (person_association_finding(work->after, association) != PERSON_OPEN)
        return;
    find_or_add_claim(work->after, portal, association)->finding = PERSON_SAME;
    person_end_hold(work, association);
}

/* Records that the portal means this person, and so do its associations with unproven cases. */
static void recognize(struct person_work *work, const char *portal)
{
    struct person_state *after = work->after;
    const struct person_sender *sender = &work->event->sender;
    struct person_claim *claim = find_or_add_claim(after, portal, "");
    claim->finding = PERSON_SAME;
    claim->name_differs = claim->email_differs = false;
    person_end_holds(work, &sender->serves);
    if (strcmp(after->keeper, portal) == 0) {
        person_forget_replaced(after);
        return;
    }
    for (int32_t i = 0; i < sender->serves.count; i++) {
        if (person_tie_to(after, sender->serves.ids[i], &sender->keeper_serves) == PERSON_UNPROVEN)
            admit_association(work, portal, sender->serves.ids[i]);
    }
}

void person_note_case(struct person_work *work, const char *actor, const char *association)
{
    if (person_portal_finding(work->after, actor) == PERSON_SAME)
        admit_association(work, actor, association);
}

void person_vouch(struct person_work *work, const char *association)
{
    if (person_tie_to(work->after, association, &work->event->sender.keeper_serves) != PERSON_OWN)
        admit_association(work, "", association);
}

/* Adds the association to `named`, once.  A portal's naming counts if the record has no other keeper.  Any other
 * counts if the record has neither a keeper nor a standing, and belongs to the association. */
void person_note_helper(struct person_work *work, const char *portal, const char *association)
{
    struct person_known *known = &work->after->known;
    const char *keeper = work->after->keeper;
    bool may_name = person_is_portal(portal) ? !keeper[0] || strcmp(keeper, portal) == 0
                                             : !keeper[0] && work->after->standing_count == 0 &&
                                                   person_belongs_to(work->after, association);
    bool adds = may_name && known->named_count < PERSON_PORTALS;
    for (int32_t i = 0; i < known->named_count && adds; i++)
        adds = strcmp(known->named[i].association, association) != 0;
    if (adds)
        memcpy(known->named[known->named_count++].association, association, strlen(association));
}

/* Records that the association, and the portal that caused its hold, mean this person.  This is safe, because the
 * name matches what that portal sent, and the address is gone. */
void person_hand_over(struct person_work *work, const char *association)
{
    const char *portal = person_held_by(work->after, association);
    if (portal[0])
        find_or_add_claim(work->after, portal, "")->finding = PERSON_SAME;
    admit_association(work, "", association);
}

void person_take_claims(struct person_state *after, const struct person_state *joined)
{
    person_take_holds(after, joined);
    for (int32_t i = 0; i < joined->known.claim_count; i++) {
        const struct person_claim *theirs = &joined->known.claims[i];
        if (theirs->finding != PERSON_OPEN &&
            person_find_claim(after, theirs->portal, theirs->association) < 0)
            *find_or_add_claim(after, theirs->portal, theirs->association) = *theirs;
    }
}

/* ---- a rater's or supervisor's ID without proof ---- */

void person_note_unproven(struct person_state *state, const char *portal, const char *association)
{
    struct person_known *known = &state->known;
    bool adds = association[0] && known->unproven_count < PERSON_ASSOCIATIONS;
    for (int32_t i = 0; i < known->unproven_count && adds; i++)
        adds = strcmp(known->unproven[i].association, association) != 0;
    if (!adds)
        return;
    struct person_portal *added = &known->unproven[known->unproven_count++];
    memcpy(added->association, association, strlen(association));
    memcpy(added->portal, portal, strlen(portal));
}

/* One portal of an association may name its people, and another describe them, which needs no proof. */
static void trust_own_keeper(struct person_work *work)
{
    struct person_known *known = &work->after->known;
    for (int32_t i = known->unproven_count; i-- > 0;) {
        if (strcmp(known->unproven[i].portal, work->after->keeper) == 0 ||
            !person_associations_have(&work->event->sender.serves, known->unproven[i].association))
            continue;
        known->unproven[i] = known->unproven[--known->unproven_count];
        memset(&known->unproven[known->unproven_count], 0, sizeof known->unproven[0]);
    }
}

/* The links on pages cannot be seen from here, so any of them may be a rater's. */
static bool may_rate_for(const struct person_state *state, const char *association)
{
    return state->pages ||
           ANY(link, links, state,
               link->role == LINKED_RATER && strcmp(link->association, association) == 0);
}

/* Holds the letters of an association whose rater may be a stranger, for as long as there is no proof. */
static void hold_unproven_rater(struct person_work *work, const struct person_state *before,
                                const struct person_portal *named)
{
    const struct person_event *event = work->event;
    const char *association = named->association;
    bool was_unproven = person_is_unproven_at(before, association);
    if (!person_is_unproven_at(work->after, association)) {
        if (was_unproven && !person_is_mistaken_at(work->after, association))
            person_end_hold(work, association);
    } else if (event->kind == PERSON_EVENT_LINKED) {
        if (event->is.linked.is_unproven && event->is.linked.gets_letters &&
            strcmp(event->is.linked.link.association, association) == 0)
            person_hold(work, named->portal, association, false);
    } else if (!was_unproven && person_is_unclaimed(before) &&
               may_rate_for(work->after, association)) {
        /* Others have taken an ID that was still unused when the request was made. */
        person_hold(work, named->portal, association, false);
        person_note_letter_during_hold(work, association);
    } else if (work->after->state == PERSON_JOINED && person_is_held_at(before, association)) {
        /* A joined record has just copied the holds of the continuing one, which was not named. */
        person_hold(work, named->portal, association, false);
    }
}

void person_follow_proof(struct person_work *work, const struct person_state *before)
{
    const struct person_known *known = &work->after->known;
    bool has_changed = false;
    if (person_is_unclaimed(before) && work->after->keeper[0])
        trust_own_keeper(work);
    for (int32_t i = 0; i < known->unproven_count; i++)
        hold_unproven_rater(work, before, &known->unproven[i]);
    person_announce_holds(work, before);
    for (int32_t i = 0; i < before->known.unproven_count; i++) {
        const char *association = before->known.unproven[i].association;
        has_changed |= person_is_unproven_at(before, association) !=
                       person_is_unproven_at(work->after, association);
    }
    if (has_changed && before->span_count > 0)
        person_send_spans(work);
}

/* ---- another person ---- */

/* Records that the portal means someone else by the ID, and holds its associations' letters.  They
 * also lose the person, unless they have them on other grounds. */
static void mark_different_person(struct person_work *work, const char *portal)
{
    struct person_state *after = work->after;
    const struct person_sender *sender = &work->event->sender;
    find_or_add_claim(after, portal, "")->finding = PERSON_DIFFERENT;
    for (int32_t i = 0; i < sender->serves.count; i++) {
        const char *association = sender->serves.ids[i];
        int32_t index = person_find_claim(after, "", association);
        if (person_belongs_to(after, association) &&
            !person_is_home(after, association, &sender->keeper_serves) &&
            (index < 0 || strcmp(after->known.claims[index].portal, portal) == 0))
            find_or_add_claim(after, portal, association)->finding = PERSON_DIFFERENT;
        person_hold(work, portal, association, false);
    }
    notify_applications(work);
}

/* ---- names and addresses ---- */

/* Opens a claim for the new keeper if the record already has a name or an address.  The claim's existence is what
 * makes person_compared_with() compare the keeper's texts. */
void person_note_keeper(struct person_work *work)
{
    struct person_state *after = work->after;
    if (after->name.length > 0 || after->email.length > 0)
        (void)find_or_add_claim(after, after->keeper, "");
}

/* Only a portal whose finding is still open is compared, and a keeper only if it has a claim.  If the keeper has
 * already replaced this text with a different one, the comparison is with the original, which is in `replaced`. */
const struct person_sealed *person_compared_with(const struct person_state *state,
                                                 const char *actor, bool is_name)
{
    int32_t index = person_find_claim(state, actor, "");
    bool is_keeper = strcmp(state->keeper, actor) == 0;
    const struct person_sealed *stored = is_name ? &state->name : &state->email;
    if (!person_is_portal(actor) || person_portal_finding(state, actor) != PERSON_OPEN ||
        (is_keeper && index < 0) || (state->name.length == 0 && state->email.length == 0))
        return NULL;
    if (!is_keeper)
        return stored;
    const struct person_claim *claim = &state->known.claims[index];
    return (is_name ? claim->name_differs : claim->email_differs) ? &state->known.replaced : stored;
}

/* The portal gets a refusal, but the event counts as applied, so that what the comparison found is stored. */
static struct wf_verdict refuse_and_keep(struct person_work *work, enum person_reason_id reason)
{
    person_push(work, PERSON_NOTIFY_REFUSED, 0)->reason = reason;
    return wf_applied();
}

/* Records that the event's name or address differs.  Returns true if both have now differed and the name never
 * agreed. */
static bool note_difference(struct person_work *work)
{
    struct person_claim *claim = find_or_add_claim(work->after, work->event->meta.actor, "");
    *(work->event->kind == PERSON_EVENT_NAME ? &claim->name_differs : &claim->email_differs) = true;
    return claim->name_differs && claim->email_differs && !claim->name_agrees;
}

struct wf_verdict person_compare_only(struct person_work *work)
{
    const struct person_event *event = work->event;
    bool is_name = event->kind == PERSON_EVENT_NAME;
    if (!person_compared_with(work->after, event->meta.actor, is_name))
        return person_refuse(PERSON_REASON_OTHER_PORTAL);
    if (event->sender.is_alike && is_name && work->after->email.length > 0) {
        struct person_claim *claim = find_or_add_claim(work->after, event->meta.actor, "");
        claim->name_agrees = true;
        claim->name_differs = false;
    } else if (event->sender.is_alike) {
        recognize(work, event->meta.actor);
    } else if (note_difference(work)) {
        mark_different_person(work, event->meta.actor);
        return refuse_and_keep(work, PERSON_REASON_DIFFERENT_PERSON);
    }
    bool is_open = person_portal_finding(work->after, event->meta.actor) == PERSON_OPEN;
    for (int32_t i = 0; i < event->sender.serves.count && is_open; i++)
        person_hold(work, event->meta.actor, event->sender.serves.ids[i], !is_name);
    return refuse_and_keep(work, PERSON_REASON_OTHER_PORTAL);
}

/* A new keeper's name and address have both differed, so it means someone else.  Restores the one
 * that it changed first, and removes it as keeper. */
static void roll_back_new_keeper(struct person_work *work)
{
    struct person_state *after = work->after;
    if (work->event->kind == PERSON_EVENT_NAME)
        person_set_address(work, &after->known.replaced);
    else
        person_set_name(work, &after->known.replaced);
    person_forget_replaced(after);
    memset(after->keeper, 0, sizeof after->keeper);
}

/* A match, or any text more than COMPARED_WITHIN after the first difference, proves the same person.  The first
 * text that differs is accepted, and the one that it replaces is saved.  If the other differs too, both are
 * rejected. */
bool person_compare_keepers_text(struct person_work *work)
{
    const struct person_event *event = work->event;
    struct person_known *known = &work->after->known;
    const struct person_sealed *compared =
        person_compared_with(work->after, event->meta.actor, event->kind == PERSON_EVENT_NAME);
    if (!compared)
        return true;
    if (event->sender.is_alike ||
        (known->replaced_at && work->now - known->replaced_at > COMPARED_WITHIN)) {
        recognize(work, event->meta.actor);
    } else if (note_difference(work)) {
        roll_back_new_keeper(work);
        mark_different_person(work, event->meta.actor);
        (void)refuse_and_keep(work, PERSON_REASON_DIFFERENT_PERSON);
        return false;
    } else if (!known->replaced_at) {
        known->replaced = *compared;
        known->replaced_at = work->now;
    }
    return true;
}

/* ---- an operator's word ---- */

static struct wf_verdict rule_on_portal(struct person_work *work, const char *portal, bool is_same)
{
    struct person_known *known = &work->after->known;
    if (!is_same && strcmp(work->after->keeper, portal) == 0) {
        if (!person_is_imported(work->after))
            return person_refuse(PERSON_REASON_OWN_RECORD);
        memset(work->after->keeper, 0, sizeof work->after->keeper);
        person_forget_replaced(work->after);
    }
    find_or_add_claim(work->after, portal, "")->is_ruled = true;
    if (!is_same) {
        mark_different_person(work, portal);
        return wf_applied();
    }
    for (int32_t i = 0; i < known->claim_count; i++) {
        if (strcmp(known->claims[i].portal, portal) == 0)
            known->claims[i].finding = PERSON_SAME;
    }
    recognize(work, portal);
    notify_applications(work);
    return wf_applied();
}

struct wf_verdict person_rule_ruled(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_claim *ruled = &work->event->is.ruled;
    bool is_same = ruled->finding == PERSON_SAME;
    struct person_associations own;
    if (ruled->portal[0])
        return work->event->sender.serves.count > 0 ? rule_on_portal(work, ruled->portal, is_same)
                                                    : person_refuse(PERSON_REASON_PORTAL_UNKNOWN);
    if (!wf_policy_association(work->policy->book, ruled->association))
        return person_refuse(PERSON_REASON_ASSOCIATION_UNKNOWN);
    person_associations(after, &own);
    if (!is_same && (after->keeper[0] || own.count == 1) &&
        person_is_home(after, ruled->association, &work->event->sender.keeper_serves))
        return person_refuse(PERSON_REASON_OWN_RECORD);
    struct person_claim *claim = find_or_add_claim(after, "", ruled->association);
    claim->finding = ruled->finding;
    claim->is_ruled = true;
    if (is_same)
        person_end_hold(work, ruled->association);
    else
        person_hold(work, "", ruled->association, false);
    notify_applications(work);
    return wf_applied();
}
