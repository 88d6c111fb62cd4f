/* The rules for a person who reads exams.  The reader is a separate aggregate under a random name, which the person's
 * record keeps in `reader`.  A portal enrolls the reader, or a chief reader invites them.  If someone other than a
 * portal changes the person's email address, `sign_in` keeps the former one for sign-in links until the change is
 * confirmed, so that changing an address does not take over the reader's account. */
#include "person_belonging_core.h"
#include "person_rules.h"
#include "wf_staff.h"

#include <string.h>

/* Who enrolled the exam reader.  Older records do not say, so their keeper is assumed. */
static const char *enroller_of(const struct person_state *state)
{
    return state->enroller[0] ? state->enroller : state->keeper;
}

/* The first enrollment gives an exam reader their random name, which never changes. */
struct wf_verdict person_rule_reader(struct person_work *work)
{
    struct person_state *after = work->after;
    const char *actor = work->event->meta.actor;
    if (!person_is_portal(actor) || (after->reader[0] && strcmp(enroller_of(after), actor) != 0))
        return person_refuse(PERSON_REASON_READER_ELSEWHERE);
    const char *unproven_at = work->event->sender.unproven_at;
    if (!after->reader[0] && unproven_at[0] && person_needs_proof(after, actor, unproven_at))
        return person_refuse(PERSON_REASON_UNRECOGNIZED);
    person_set_known_and_keeper(work);
    if (!after->reader[0])
        memcpy(after->reader, work->event->is.reader.name, sizeof after->reader);
    memcpy(after->enroller, actor, sizeof after->enroller);
    person_push(work, PERSON_PUT_READER, 0);
    return wf_applied();
}

struct wf_verdict person_rule_reader_amended(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_amendment *amendment = &work->event->is.amendment;
    if (!amendment->is_by_exam_staff)
        return person_refuse(PERSON_REASON_OPERATOR_ROLE);
    if (!after->reader[0])
        return person_refuse(PERSON_REASON_READER_UNKNOWN);
    if (amendment->papers_of[0] && strcmp(amendment->papers_of, STAFF_NETWORK) != 0 &&
        !wf_policy_association(work->policy->book, amendment->papers_of))
        return person_refuse(PERSON_REASON_ASSOCIATION_UNKNOWN);
    if (amendment->enroller[0])
        memcpy(after->enroller, amendment->enroller, sizeof after->enroller);
    if (amendment->confirms_address)
        memset(&after->sign_in, 0, sizeof after->sign_in);
    if (amendment->confirms_address || amendment->enroller[0])
        person_push(work, PERSON_TOUCH_READER, 0);
    if (amendment->sets_active || amendment->sets_capacity || amendment->papers_of[0])
        person_push(work, PERSON_PUT_READER, 0);
    return wf_applied();
}

/* ---- a reader whom a chief reader invited ---- */

bool person_only_reads(const struct person_state *state)
{
    return wf_is_staff(state->enroller);
}

/* Handles three acts on an invited reader.  The first invitation brings the reader's terms (`size` > 0) and needs
 * an unused record.  A later one corrects the name and address, and `erases` erases the reader.  Those two must
 * come from an office that serves the association of whoever invited the reader. */
struct wf_verdict person_rule_invited(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_event *event = work->event;
    char scope[STAFF_SCOPE_MAX + 1], home[STAFF_SCOPE_MAX + 1];
    bool is_first = event->is.reader.size > 0;
    if (is_first ? after->state != PERSON_NONE
                 : !wf_office_serves(wf_staff_association(event->meta.actor, scope),
                                     wf_staff_association(after->enroller, home)))
        return person_refuse(PERSON_REASON_OTHER_ASSOCIATION);
    if (event->is.reader.erases)
        return person_erase_all(work);
    if (is_first) {
        memcpy(after->reader, event->is.reader.name, sizeof after->reader);
        memcpy(after->enroller, event->meta.actor, sizeof after->enroller);
    } else if (!person_is_same_text(&after->email, &event->is.reader.email)) {
        person_push(work, PERSON_NOTIFY_FORMER, 0);
    }
    after->state = PERSON_KNOWN;
    after->name = event->is.reader.known_as;
    after->email = event->is.reader.email;
    person_push(work, is_first ? PERSON_PUT_READER : PERSON_TOUCH_READER, 0);
    return wf_applied();
}

/* ---- where sign-in links go ---- */

/* Saves the former address in `sign_in`, unless one is saved already.  If there was none, it saves a placeholder,
 * so that links do not go to the new address. */
static void keep_sign_in(struct person_state *after, const struct person_state *before)
{
    static const struct person_sealed nowhere = {.length = PERSON_NOWHERE, .bytes = "-"};
    if (after->sign_in.length == 0)
        after->sign_in = before->email.length > 0 ? before->email : nowhere;
}

/* Joined records that share a reader also share its enroller and its address. */
static void share_reader(struct person_state *after, const struct person_state *joined)
{
    after->sign_in = joined->sign_in;
    memcpy(after->enroller, enroller_of(joined), sizeof after->enroller);
}

/* Updates `sign_in` after an event.  A record that gets or mirrors another record's reader copies it.  A join or a
 * new address that does not come from a portal saves the former address.  It is cleared by an erasure, by an
 * address from a portal, or when the address is the saved one again. */
void person_follow_sign_in(struct person_work *work, const struct person_state *before)
{
    const struct person_event *event = work->event;
    struct person_state *after = work->after;
    bool is_portal = person_is_portal(person_actor_of(event));
    bool shares_reader = event->kind == PERSON_EVENT_SAID && after->reader[0] &&
                         strcmp(after->reader, event->joined.reader) == 0 &&
                         (!before->reader[0] || after->state == PERSON_JOINED);
    bool has_new_address =
        event->kind == PERSON_EVENT_JOINING ||
        (after->state == PERSON_KNOWN && !person_is_same_text(&before->email, &after->email));
    if (shares_reader)
        share_reader(after, &event->joined);
    else if (before->reader[0] && has_new_address && !is_portal)
        keep_sign_in(after, before);
    bool is_confirmed = (event->kind == PERSON_EVENT_ADDRESS && is_portal) ||
                        person_is_same_text(&after->sign_in, &after->email);
    if (after->state == PERSON_ERASED || (after->state == PERSON_KNOWN && is_confirmed))
        memset(&after->sign_in, 0, sizeof after->sign_in);
}

static const struct person_sealed *sign_in_of(const struct person_state *state)
{
    return state->sign_in.length > 0 ? &state->sign_in : &state->email;
}

bool person_ends_sign_ins(const struct person_state *before, const struct person_state *after)
{
    return before->reader[0] && (!person_is_same_text(&before->email, &after->email) ||
                                 !person_is_same_text(sign_in_of(before), sign_in_of(after)));
}
