/* What follows when a person's email address changes, whichever event changes it.  person_follow_address() runs after
 * each applied rule.  It clears a bounce, ends the mailed links to the person's listings, and has the former address
 * notified.  Most of this file picks the association in whose name that letter goes out, since the person may have
 * several and some may not write to them.  PERSON_EVENT_SAID is the event that brings the data of a record that was
 * joined into this one. */
#include "person_belonging_core.h"
#include "person_rules.h"
#include "wf_applicant.h"

#include <string.h>

bool person_is_same_text(const struct person_sealed *one, const struct person_sealed *other)
{
    return one->length == other->length && memcmp(one->bytes, other->bytes, one->length) == 0;
}

/* Ignores the bounce of a letter that was sent before the address changed. */
struct wf_verdict person_rule_bounced(struct person_work *work)
{
    if (work->after->has_bounced || work->event->is.sent_at < work->after->addressed_at)
        return wf_ignored();
    work->after->has_bounced = true;
    return wf_applied();
}

/* ---- the letter to the former address ---- */

/* Returns `association`, or "" if the person is erased there or its letters to them are held. */
static const char *association_if_may_write(const struct person_state *state,
                                            const char *association)
{
    return person_is_erased_at(state, association) || person_is_held_at(state, association)
               ? ""
               : association;
}

/* Writes to `association` the one in whose name the former address is emailed: that of whoever acted, or else the
 * first in `record` that may write to the person.  It stays "" if there is none.  The buffer must be zeroed, as that
 * of a new effect is, because no terminator is copied. */
static void choose_sender(const struct person_work *work, const struct person_state *record,
                          char association[static 32])
{
    const struct person_state *state = work->after;
    const char *found = "";
    if (wf_actor_association(work->event->meta.actor, association)[0])
        return;
    for (int32_t i = 0; !found[0] && i < record->portal_count; i++)
        found = association_if_may_write(state, record->portals[i].association);
    for (int32_t i = 0; !found[0] && i < record->membership_count; i++)
        found = association_if_may_write(state, record->memberships[i].association);
    for (int32_t i = 0; !found[0] && i < record->enrolment_count; i++)
        found = association_if_may_write(state, record->enrolments[i].association);
    for (int32_t i = 0; !found[0] && i < record->link_count; i++)
        found = association_if_may_write(state, record->links[i].association);
    /* Last come the periods in which the person was endorsed (`spans`), since someone who was imported may have
     * nothing else.  Standings would not do: a join brings the periods at once, and the standings only later. */
    for (int32_t i = 0; !found[0] && i < record->span_count; i++)
        found = person_span_is_own(&record->spans[i])
                    ? association_if_may_write(state, record->spans[i].association)
                    : "";
    memcpy(association, found, strlen(found));
}

/* Picks the standing that decides on the letter to the former address, among those whose association may write.
 * NULL: there is none.  `state->unreleased` names the association, if any, that has not released its import of this
 * person.  The order of preference is:
 *   1. the standing at the acting staff's association, unless that is the unreleased one
 *   2. the first standing that is not at the unreleased association
 *   3. the standing at the unreleased association */
static const struct person_standing *standing_to_ask(const struct person_work *work)
{
    const struct person_state *state = work->after;
    const struct person_standing *chosen = NULL;
    FOR_EACH (one, standings, state) {
        if (one->remains || !association_if_may_write(state, one->association)[0])
            continue;
        if (!chosen || (strcmp(one->association, state->unreleased) != 0 &&
                        (wf_is_staff_of(work->event->meta.actor, one->association) ||
                         strcmp(chosen->association, state->unreleased) == 0)))
            chosen = one;
    }
    return chosen;
}

/* True if the record has an address that has not bounced.  While an import of the person is unreleased, they must
 * also have an application (a link). */
static bool may_be_written_to(const struct person_state *state)
{
    return state->email.length > 0 && !state->has_bounced &&
           (!state->unreleased[0] || state->link_count > 0);
}

/* Has the replaced address emailed, in one of two ways:
 *   PERSON_PASS_FORMER    Renewal decides on the letter, because a standing knows of unreleased imports and
 *                         bounces that an older record lacks.  This is the usual way if there is a standing.
 *   PERSON_NOTIFY_FORMER  Intake has the letter sent, if the former address may be written to.
 * Returns the association whose standing was asked, or "". */
static const char *notify_replaced_address(struct person_work *work,
                                           const struct person_state *before)
{
    const struct person_standing *standing = standing_to_ask(work);
    const char *actor = work->event->meta.actor;
    /* A standing is bypassed only if staff of another association acted and the former address may be written to.
     * The letter then comes from their association, so that replies reach them. */
    if (standing && (!wf_is_staff(actor) || wf_is_staff_of(actor, standing->association) ||
                     !may_be_written_to(before))) {
        memcpy(person_push(work, PERSON_PASS_FORMER, 0)->association, standing->association,
               sizeof standing->association);
        return standing->association;
    }
    if (may_be_written_to(before))
        choose_sender(work, work->after, person_push(work, PERSON_NOTIFY_FORMER, 0)->association);
    return "";
}

/* For a join: returns an association that endorsed the `ended` record, also knows the `surviving` one, and may write
 * to it; or "".  One whose endorsement has no end date is preferred. */
static const char *association_of_both(const struct person_state *surviving,
                                       const struct person_state *ended)
{
    const char *found = "";
    FOR_EACH (span, spans, ended) {
        if (person_span_is_own(span) && person_belongs_to(surviving, span->association) &&
            association_if_may_write(surviving, span->association)[0] &&
            (!found[0] || span->until == WF_NO_DATE))
            found = span->association;
    }
    return found;
}

/* After a join, emails the address that is no longer used, if the two differ.  `before` is the surviving record before
 * the join, and `joined` is the record that ended. */
static void notify_joined_address(struct person_work *work, const struct person_state *before)
{
    const struct person_state *joined = &work->event->joined;
    const struct person_state *unused =
        person_takes_claimants_address(before, joined) ? before : joined;
    if (!may_be_written_to(unused) || person_is_same_text(&unused->email, &work->after->email))
        return;
    char *association = person_push(work, PERSON_NOTIFY_FORMER, 0)->association;
    /* An association that knows both records is tried first, since either record may have begun at one that never
     * had the other.  After that, choose_sender() tries the ended record, and then the result of the join. */
    const char *common_association = association_of_both(before, joined);
    memcpy(association, common_association, strlen(common_association));
    if (!association[0])
        choose_sender(work, joined, association);
    if (!association[0])
        choose_sender(work, work->after, association);
}

void person_follow_address(struct person_work *work, const struct person_state *before)
{
    struct person_state *after = work->after;
    person_follow_sign_in(work, before);
    if (after->state == PERSON_KNOWN && work->event->kind == PERSON_EVENT_SAID)
        notify_joined_address(work, before);
    if (person_is_same_text(&before->email, &after->email))
        return;
    after->has_bounced = false;
    if (after->state != PERSON_KNOWN || after->email.length == 0)
        return;
    if (work->event->kind == PERSON_EVENT_ADDRESS) { /* not when a wrong address is rolled back */
        const char *asked = before->email.length > 0 ? notify_replaced_address(work, before) : "";
        if (ANY(one, standings, after, strcmp(one->association, asked) != 0))
            memcpy(person_push(work, PERSON_PASS_ADDRESS, 0)->association, asked, strlen(asked));
    }
    if (before->email.length > 0)
        person_push(work, PERSON_END_LISTING_LINKS, 0);
}
