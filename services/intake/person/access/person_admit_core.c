/* Decides whether a sender may send an event about a person.  All associations share one record of a person, so
 * person_step() calls person_admit() before any rule runs.  The sender is a portal, staff, an applicant, an operator,
 * or another part of Endorse, and the table `needs` says what each event requires of portals and staff.  The keeper is
 * the one portal that may change who the person is.  A case is an application, a membership, or an endorsement at an
 * association.  See SPEC.md, "Whose person it is". */
#include "person_belonging_core.h"
#include "person_rules.h"
#include "wf_applicant.h"
#include "wf_pick.h"

#include <string.h>

/* The right that an event needs of its sender.  An event missing from `needs` has NEEDS_RECORD. */
enum need {
    NEEDS_RECORD,    /* it changes who the person is, for everyone who has them */
    NEEDS_AUTHORITY, /* it takes something away, or is only for those who have the person */
    NEEDS_CASE,      /* it adds to a case at an association, and may open one */
    NEEDS_NOTHING,   /* it is an association's own word about anyone, or a report */
};
static const enum need needs[PERSON_EVENT_COUNT] = {
    [PERSON_EVENT_ERASURE] = NEEDS_NOTHING, /* its rule judges each association */
    [PERSON_EVENT_SCHEDULED] = NEEDS_NOTHING,
    [PERSON_EVENT_ACTIVITY_WITHDRAWN] = NEEDS_AUTHORITY,
    [PERSON_EVENT_IMPORT_UNDONE] =
        NEEDS_NOTHING, /* it only restores what the association replaced */
    [PERSON_EVENT_CONTACT] = NEEDS_AUTHORITY,
    [PERSON_EVENT_REMARK] = NEEDS_AUTHORITY,
    [PERSON_EVENT_HISTORY_DISMISSED] = NEEDS_AUTHORITY,
    [PERSON_EVENT_MEMBERSHIP_VERIFIED] = NEEDS_CASE,
    [PERSON_EVENT_MEMBERSHIP_EXPIRED] = NEEDS_CASE,
    [PERSON_EVENT_STANDING_FACT] = NEEDS_CASE,
    [PERSON_EVENT_TRANSFERRED] = NEEDS_CASE,
    [PERSON_EVENT_ACTIVITY] = NEEDS_CASE,
    [PERSON_EVENT_ENROLLED] = NEEDS_NOTHING,
    [PERSON_EVENT_VERIFIED] = NEEDS_NOTHING,
    [PERSON_EVENT_RECOGNIZED] = NEEDS_NOTHING,
    [PERSON_EVENT_VERIFIED_WITHDRAWN] = NEEDS_NOTHING,
    [PERSON_EVENT_READER] = NEEDS_NOTHING,
};

/* Returns "" if the event names none. */
static const char *association_of(const struct person_event *event)
{
    switch ((int)event->kind) {
    case PERSON_EVENT_MEMBERSHIP_VERIFIED:
    case PERSON_EVENT_MEMBERSHIP_EXPIRED:
    case PERSON_EVENT_STANDING_FACT:
    case PERSON_EVENT_TRANSFERRED:
    case PERSON_EVENT_IMPORT_UNDONE:
        return event->is.fact.association;
    case PERSON_EVENT_DEATH:
        return event->is.death.entry.association;
    case PERSON_EVENT_CONTACT:
        return event->is.contact.texts.association;
    case PERSON_EVENT_REMARK:
        return event->is.remark.association;
    case PERSON_EVENT_HISTORY_CLAIMED:
        return event->is.history_claim.association;
    case PERSON_EVENT_ENROLLED:
        return event->is.enrolment.association;
    case PERSON_EVENT_VERIFIED:
    case PERSON_EVENT_VERIFIED_WITHDRAWN:
        return event->is.verified.association;
    case PERSON_EVENT_RECOGNIZED:
    case PERSON_EVENT_PICKED:
        return event->is.recognized.entry.association;
    case PERSON_EVENT_ERASURE:
    case PERSON_EVENT_SCHEDULED:
        return event->is.erasure.association;
    default:
        return "";
    }
}

/* Whether the event withdraws an entry of an association that means someone else by this ID.  Such an association
 * may still do that. */
static bool takes_back(const struct person_state *state, const struct person_event *event)
{
    return (event->kind == PERSON_EVENT_VERIFIED_WITHDRAWN ||
            event->kind == PERSON_EVENT_MEMBERSHIP_EXPIRED ||
            (event->kind == PERSON_EVENT_STANDING_FACT && event->is.fact.undoes_import)) &&
           person_association_finding(state, association_of(event)) == PERSON_DIFFERENT;
}

bool person_may_keep(const struct person_state *state, const struct person_event *event)
{
    const char *actor = person_actor_of(event);
    bool is_same = person_portal_finding(state, actor) == PERSON_SAME;
    struct person_associations own;
    if (state->keeper[0])
        return strcmp(state->keeper, actor) == 0;
    if (person_is_unclaimed(state))
        return true;
    person_associations(state, &own);
    if (own.count == 0)
        return is_same;
    return person_associations_have(&event->sender.serves, own.ids[0]) &&
           person_tie_to(state, own.ids[0], &event->sender.keeper_serves) == PERSON_OWN;
}

static bool speaks_for_any(const struct person_state *state, const struct person_event *event)
{
    const struct person_associations *serves = &event->sender.serves;
    bool speaks = person_is_unclaimed(state) || strcmp(state->keeper, person_actor_of(event)) == 0;
    for (int32_t i = 0; i < serves->count && !speaks; i++)
        speaks = person_speaks_for(state, event, serves->ids[i]);
    return speaks;
}

/* True if the sender serves all the record's associations, since a join ends it for them all. */
static bool may_end(const struct person_state *state, const struct person_event *event)
{
    struct person_associations own;
    person_associations(state, &own);
    for (int32_t i = 0; i < own.count; i++) {
        if (!person_associations_have(&event->sender.serves, own.ids[i]))
            return false;
    }
    return true;
}

/* Why the sender may not add to the person's case, or NONE.  An event without an association, such as hours, passes
 * if the sender may enter the person at any association that it serves. */
static enum person_reason_id may_add(const struct person_state *state,
                                     const struct person_event *event)
{
    const struct person_sender *sender = &event->sender;
    const char *actor = person_actor_of(event), *association = association_of(event);
    if (person_needs_case(event) && person_has_only_account(state, association) &&
        person_associations_have(&sender->serves, association))
        return PERSON_REASON_NONE;
    enum person_reason_id reason = person_may_enter(state, actor, sender, association, "");
    for (int32_t i = 0; i < sender->serves.count && reason && !association[0]; i++)
        reason = person_may_enter(state, actor, sender, sender->serves.ids[i], "");
    return reason;
}

/* True if the sender had the person only at associations that have erased them.  The sender then
 * gets `erased`, and cannot tell that another association still has the person. */
static bool is_erased_for(const struct person_state *state, const struct person_event *event)
{
    const struct person_associations *serves = &event->sender.serves;
    const char *association = association_of(event);
    bool is_erased = false, is_still_known = false;
    if (event->kind == PERSON_EVENT_SAID) /* the other record has already ended */
        return false;
    if (association[0])
        return person_is_erased_at(state, association);
    for (int32_t i = 0; i < serves->count; i++) {
        is_erased |= person_is_erased_at(state, serves->ids[i]);
        is_still_known |=
            person_tie_to(state, serves->ids[i], &event->sender.keeper_serves) > PERSON_STRANGER;
    }
    return is_erased && !is_still_known;
}

/* A name stands on certificates, and on the ratings and supervision that its record gave.  Those keep no copy of it, so
 * whoever inherits a mailbox could otherwise put their own name on them.  A joined record may have given some too. */
bool person_may_rename_self(const struct person_state *state)
{
    bool has_helped = state->known.named_count > 0 || state->pages || state->other_count > 0 ||
                      ANY(link, links, state,
                          link->role == LINKED_RATER || link->role == LINKED_PROVIDER ||
                              link->role == LINKED_SUPERVISED);
    return !state->keeper[0] && state->standing_count == 0 &&
           (!has_helped || state->name.length == 0);
}

/* An applicant may enter a new rater's or supervisor's name and address, and otherwise change only
 * their own record, at the association where they signed in.  A keeper locks their name and address. */
static bool applicant_may(const struct person_state *state, const struct person_event *event)
{
    bool is_name = event->kind == PERSON_EVENT_NAME;
    bool is_own = strcmp(wf_applicant_person(event->meta.actor), event->meta.self.id) == 0;
    if (association_of(event)[0])
        is_own = wf_is_applicant_of(event->meta.actor, association_of(event), event->meta.self.id);
    if (!is_name && event->kind != PERSON_EVENT_ADDRESS)
        return is_own && state->state == PERSON_KNOWN;
    if (person_is_same_text(is_name ? &state->name : &state->email, &event->is.sealed))
        return true;
    if (state->keeper[0] || state->state == PERSON_JOINED ||
        (is_name && !person_may_rename_self(state)))
        return false;
    /* In someone else's record, an applicant may only fill in what is missing, and only while it has no name. */
    return is_own || (state->name.length == 0 && (is_name || state->email.length == 0));
}

/* Only a person makes a pick, under a pick's ID that nothing else has taken. */
static bool may_pick(const struct person_state *state, const struct person_event *event)
{
    const char *actor = event->meta.actor;
    return wf_is_applicant_of(actor, association_of(event), wf_applicant_person(actor)) &&
           wf_is_pick(event->meta.self.id) && person_is_unclaimed(state);
}

/* True if the event is an association's answer about a rater or a provider. */
static bool is_answer(const struct person_event *event)
{
    return event->kind == PERSON_EVENT_RECOGNIZED || event->kind == PERSON_EVENT_VERIFIED ||
           event->kind == PERSON_EVENT_VERIFIED_WITHDRAWN;
}

enum person_reason_id person_admit(const struct person_state *state,
                                   const struct person_event *event)
{
    const char *actor = person_actor_of(event), *association = association_of(event);
    bool is_staff = wf_is_staff(actor);
    enum person_reason_id foreign =
        is_staff ? PERSON_REASON_OTHER_ASSOCIATION : PERSON_REASON_OTHER_PORTAL;
    if (event->kind == PERSON_EVENT_INVITED) /* its rule checks the sender's exam office */
        return PERSON_REASON_NONE;
    if (event->kind == PERSON_EVENT_JOIN_UNDONE) /* its rule checks whose order it is */
        return PERSON_REASON_NONE;
    if (event->kind == PERSON_EVENT_HISTORY_CLAIMED && !wf_is_applicant(actor))
        return PERSON_REASON_NOT_OWN_WORD;
    if (event->kind == PERSON_EVENT_PICKED)
        return may_pick(state, event) ? PERSON_REASON_NONE : PERSON_REASON_NOT_OWN_WORD;
    /* No one can turn a pick into a person, and only its association's staff answer it. */
    if (state->pick.by[0] && (is_staff || person_is_portal(actor) || wf_is_applicant(actor)) &&
        !(is_answer(event) && wf_is_staff_of(actor, state->pick.association)))
        return foreign;
    if (person_only_reads(state) && (is_staff || person_is_portal(actor)))
        return foreign;
    if (state->state == PERSON_KNOWN && state->erasure_count > 0 && is_erased_for(state, event))
        return PERSON_REASON_ERASED;
    if (wf_is_applicant(actor))
        return applicant_may(state, event) ? PERSON_REASON_NONE : PERSON_REASON_NOT_OWN_WORD;
    if (event->kind == PERSON_EVENT_FACT_ANSWERED) /* renewal reports it in the sender's name */
        return PERSON_REASON_NONE;
    if (is_staff && association[0] && !wf_is_staff_of(actor, association))
        return foreign;
    if (event->sender.names_different)
        return PERSON_REASON_DIFFERENT_PERSON;
    /* The table limits only portals and staff, and only for a record in the state KNOWN. */
    if ((!is_staff && !person_is_portal(actor)) || state->state != PERSON_KNOWN ||
        takes_back(state, event))
        return PERSON_REASON_NONE;
    if (person_is_mistaken(state, actor, association))
        return PERSON_REASON_DIFFERENT_PERSON;
    bool may = true;
    switch (person_edits_hours(state, event) ? NEEDS_AUTHORITY : needs[event->kind]) {
    case NEEDS_RECORD:
        may = is_staff ? speaks_for_any(state, event) : person_may_keep(state, event);
        if (may && event->kind == PERSON_EVENT_JOINING && strcmp(state->keeper, actor) != 0 &&
            !may_end(state, event))
            return is_staff ? PERSON_REASON_RECORD_SHARED : foreign;
        break;
    case NEEDS_AUTHORITY:
        may = speaks_for_any(state, event) || (!is_staff && person_may_keep(state, event));
        break;
    case NEEDS_CASE:
        return may_add(state, event);
    case NEEDS_NOTHING:
        break;
    }
    return may ? PERSON_REASON_NONE : foreign;
}

bool person_needs_case(const struct person_event *event)
{
    return event->kind == PERSON_EVENT_TRANSFERRED ||
           (event->kind == PERSON_EVENT_STANDING_FACT && !event->is.fact.imports &&
            !event->is.fact.sanctions);
}

void person_note_admitted(struct person_work *work, const struct person_state *before)
{
    const struct person_event *event = work->event;
    const char *actor = person_actor_of(event), *association = association_of(event);
    if (before->state != PERSON_KNOWN || needs[event->kind] != NEEDS_CASE || !association[0] ||
        strcmp(before->keeper, actor) == 0)
        return;
    if (person_needs_case(event) &&
        (!person_belongs_to(before, association) || person_has_only_account(before, association) ||
         (!wf_is_staff(actor) && !person_is_portal(actor))))
        return;
    /* An operator's import has compared the name and the address. */
    if (!wf_is_staff(actor) && !person_is_portal(actor))
        person_vouch(work, association);
    else
        person_note_case(work, actor, association);
    /* Remember the portal, or it would get no outcomes about a case that has no application. */
    if (person_is_portal(actor) && strcmp(work->after->keeper, actor) != 0 &&
        !person_associations_have(&event->sender.keeper_serves, association))
        person_remember_portal(work->after, association, actor);
}
