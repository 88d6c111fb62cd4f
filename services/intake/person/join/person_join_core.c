/* The rules for joining two records of one person.  The records share no commit, so a join takes three steps.  The
 * record that will continue asks the other to end (person_rule_join).  The other checks that it may, ends, and sends
 * its data (person_rule_end_in).  The first then merges that data into its own (person_rule_take_over).  From then on,
 * the ended record forwards events to the continuing one, and mirrors its data for the applications that still follow
 * the old ID (person_rule_mirror).  `joined` in an event is the state that the other record sent.
 *
 * A join by staff takes the first two steps twice.  The first time, the other record only keeps the order, which can
 * be undone there.  When that is due, the record sends it to the first one again (person_rule_join_due).  See
 * SPEC.md, "Two records of one person".
 *
 * Both records may have different hours under one ID. The ended record's entry then gets a new ID and remembers its
 * former one, so a withdrawal that is sent to the ended record still removes the right hours. */
#include "person_belonging_core.h"
#include "person_rules.h"
#include "wf_staff.h"

#include <string.h>

/* ---- a join by staff waits for its Undo ---- */

bool person_only_orders_join(const struct person_event *event)
{
    return event->kind == PERSON_EVENT_JOIN_UNDONE ||
           ((event->kind == PERSON_EVENT_JOINED || event->kind == PERSON_EVENT_JOINING) &&
            wf_is_staff(person_actor_of(event)) && !event->is.join.has_waited);
}

wf_time person_join_due(const struct person_state *state)
{
    const struct person_join_order *order = &state->join_order;
    return order->into[0] && !order->asked_at ? order->due : WF_NEVER;
}

/* Each count has four bits.  The statuses take the first eight places. */
int64_t person_holdings(const struct person_state *state, const char *actor)
{
    int64_t counts = (int64_t)state->other_count << 32 | (int64_t)(state->death_count > 0) << 36 |
                     (int64_t)(state->history_claim.at != 0) << 40;
    FOR_EACH (standing, standings, state) {
        if (wf_is_staff_of(actor, standing->association))
            counts += (int64_t)1 << 4 * (standing->status & 7);
    }
    return counts;
}

/* A new order replaces one that has failed. */
static struct wf_verdict keep_order(struct person_work *work)
{
    const struct person_event *event = work->event;
    struct person_join_order *order = &work->after->join_order;
    memcpy(order->into, event->is.join.person, sizeof order->into);
    memcpy(order->actor, event->is.join.portal, sizeof order->actor);
    memcpy(order->event, event->is.join.event, sizeof order->event);
    order->due = work->now + WF_UNDO_WINDOW;
    order->asked_at = 0;
    order->same_payments = event->same_payments;
    order->same_hours = event->same_hours;
    order->holdings = person_holdings(work->after, order->actor);
    order->into_holdings = event->is.join.holdings;
    return wf_applied();
}

/* True if the order that comes back after its wait still stands, and both records hold what they held.  Otherwise
 * the join could, say, override a resignation that no one has weighed. */
static bool is_as_ordered(const struct person_state *state, const struct person_event *event)
{
    const struct person_join_order *order = &state->join_order;
    return order->asked_at && strcmp(order->into, event->is.join.person) == 0 &&
           order->holdings == person_holdings(state, order->actor) &&
           order->into_holdings == event->is.join.holdings;
}

/* Why staff cannot order a join of this record now, or carry out the one that has waited; or NONE. */
static enum person_reason_id why_staff_cannot_join(const struct person_work *work)
{
    if (!wf_is_staff(person_actor_of(work->event)))
        return PERSON_REASON_NONE;
    if (work->after->state == PERSON_NONE) /* as after the Undo of its import */
        return PERSON_REASON_UNKNOWN;
    return person_join_due(work->after) == WF_NEVER ? PERSON_REASON_NONE
                                                    : PERSON_REASON_JOIN_WAITING;
}

struct wf_verdict person_rule_join_due(struct person_work *work)
{
    work->after->join_order.asked_at = work->now;
    person_push(work, PERSON_REPEAT_JOIN, 0);
    return wf_applied();
}

struct wf_verdict person_rule_undo_join(struct person_work *work)
{
    struct person_join_order *order = &work->after->join_order;
    const char *actor = work->event->meta.actor; /* staff, or the operator who restores */
    char association[STAFF_SCOPE_MAX + 1];
    if (strcmp(order->into, work->event->is.join.person) != 0 ||
        (wf_is_staff(actor) &&
         !wf_is_staff_of(actor, wf_staff_association(order->actor, association))))
        return person_refuse(PERSON_REASON_NO_JOIN);
    memset(order, 0, sizeof *order);
    return wf_applied();
}

/* ---- joining two records: the one that continues ---- */

/* Staff and operators can join records whoever keeps them. */
static bool is_another_portals(const struct person_work *work)
{
    return person_is_portal(person_actor_of(work->event)) && person_has_other_keeper(work);
}

struct wf_verdict person_rule_join(struct person_work *work)
{
    const struct person_state *after = work->after;
    const char *other = work->event->is.join.person;
    if (strcmp(other, work->event->meta.self.id) == 0)
        return person_refuse(PERSON_REASON_JOINED_WITH_SELF);
    if (is_another_portals(work))
        return person_refuse(PERSON_REASON_OTHER_PORTAL);
    FOR_EACH (one, others, after) {
        if (strcmp(one->id, other) == 0) {
            person_push(work, PERSON_NOTIFY_UNCHANGED, 0);
            return wf_applied();
        }
    }
    if (person_erasure_due(after, NULL) != WF_NEVER)
        return person_refuse(PERSON_REASON_ERASURE_WAITING);
    if (why_staff_cannot_join(work) != PERSON_REASON_NONE)
        return person_refuse(why_staff_cannot_join(work));
    if (after->other_count == PERSON_OTHERS)
        return person_refuse(PERSON_REASON_OTHERS_FULL);
    person_set_known_and_keeper(work);
    person_push(work, PERSON_JOIN_OTHER, 0);
    return wf_applied();
}

/* Takes the ended record's membership at each association where this record has none, or one that ends earlier. */
static void take_memberships(struct person_work *work, const struct person_state *joined)
{
    struct person_state *after = work->after;
    FOR_EACH (theirs, memberships, joined) {
        int32_t index = 0;
        while (index < after->membership_count &&
               strcmp(after->memberships[index].association, theirs->association) != 0)
            index++;
        if (index == PERSON_MEMBERSHIPS ||
            (index < after->membership_count && after->memberships[index].until >= theirs->until))
            continue;
        if (index == after->membership_count)
            after->membership_count++;
        after->memberships[index] = *theirs;
        if (theirs->until != WF_NO_DATE)
            person_pass_memberships(work, theirs->association, false);
    }
}

/* Adds the ended record's enrollments.  Of two equal ones, the later end date stays, and WF_NO_DATE means no end. */
static void take_enrolments(struct person_state *after, const struct person_state *joined)
{
    FOR_EACH (theirs, enrolments, joined) {
        int32_t index = 0;
        while (index < after->enrolment_count &&
               (after->enrolments[index].category != theirs->category ||
                after->enrolments[index].age_line != theirs->age_line ||
                strcmp(after->enrolments[index].association, theirs->association) != 0))
            index++;
        if (index == PERSON_ENROLMENTS)
            return;
        if (index == after->enrolment_count)
            after->enrolments[after->enrolment_count++] = *theirs;
        else if (after->enrolments[index].until != WF_NO_DATE &&
                 (theirs->until == WF_NO_DATE || theirs->until > after->enrolments[index].until))
            after->enrolments[index].until = theirs->until;
    }
}

static void take_spans(struct person_state *after, const struct person_state *joined)
{
    for (int32_t i = 0; i < joined->span_count && after->span_count < PERSON_SPANS; i++) {
        const struct person_span *theirs = &joined->spans[i];
        bool skips = theirs->linked_at[0]; /* linked periods are not taken over */
        for (int32_t j = 0; j < after->span_count && !skips; j++) {
            const struct person_span *own = &after->spans[j];
            skips = own->category == theirs->category && own->age_line == theirs->age_line &&
                    own->from == theirs->from && own->is_verified == theirs->is_verified &&
                    !own->linked_at[0] && strcmp(own->association, theirs->association) == 0;
        }
        if (!skips)
            after->spans[after->span_count++] = *theirs;
    }
}

static void take_missing_details(struct person_state *after, const struct person_state *joined)
{
    if (after->name.length == 0)
        after->name = joined->name;
    if (after->email.length == 0)
        after->email = joined->email;
    if (after->profile.length == 0)
        after->profile = joined->profile;
    if (!after->region[0] && !after->country[0]) {
        memcpy(after->region, joined->region, sizeof after->region);
        memcpy(after->country, joined->country, sizeof after->country);
    }
    if (!after->language[0])
        memcpy(after->language, joined->language, sizeof after->language);
    if (!after->reader[0])
        memcpy(after->reader, joined->reader, sizeof after->reader);
}

static void take_opposed(struct person_state *after, const struct person_state *joined)
{
    for (int32_t i = 0; i < joined->opposed_count; i++)
        (void)person_note_opposed(after, &joined->opposed[i], true);
}

/* Lists the associations at which the ended record's keeper had the person.  `sender.serves` are that keeper's
 * associations here.  The record's periods stand in for its standings, which are not sent. */
static void list_kept_at(const struct person_work *work, struct person_associations *list)
{
    const struct person_state *joined = &work->event->joined;
    const struct person_associations *serves = &work->event->sender.serves;
    for (int32_t i = 0; i < serves->count; i++) {
        const char *association = serves->ids[i];
        bool had = person_tie_to(joined, association, serves) >= PERSON_ENTERED;
        FOR_EACH (span, spans, joined)
            had |= person_span_is_own(span) && strcmp(span->association, association) == 0;
        if (had && !person_is_erased_at(joined, association))
            person_associations_add(list, association);
    }
}

static void take_keeper(struct person_work *work, const char *association)
{
    struct person_state *after = work->after;
    bool has_portal = false;
    if (!person_belongs_to(after, association)) /* listing a portal would give it the person */
        return;
    FOR_EACH (one, portals, after)
        has_portal |= person_is_portal(one->portal) && strcmp(one->association, association) == 0;
    /* The keeper gets outcomes only while no portal is listed there, so list it before the
     * other. */
    if (!has_portal && person_associations_have(&work->event->sender.keeper_serves, association))
        person_remember_portal(after, association, after->keeper);
    person_remember_portal(after, association, work->event->joined.keeper);
}

/* Carries over the proof that the ended record's associations mean this person, which they had only
 * through its keeper.  That needs one association that owns both records. */
static void take_proofs(struct person_work *work, const struct person_associations *kept_at)
{
    const struct person_sender *sender = &work->event->sender;
    struct person_associations proven = {0};
    bool has_common_owner = false;
    for (int32_t i = 0; i < kept_at->count; i++) {
        if (person_tie_to(&work->event->joined, kept_at->ids[i], &sender->serves) != PERSON_OWN)
            continue;
        person_associations_add(&proven, kept_at->ids[i]);
        has_common_owner |=
            person_tie_to(work->after, kept_at->ids[i], &sender->keeper_serves) == PERSON_OWN;
    }
    for (int32_t i = 0; has_common_owner && i < proven.count; i++)
        person_vouch(work, proven.ids[i]);
}

/* Takes over the ended record's keeper as a portal, and its hours.  Hours that this other keeper
 * entered are assigned to its association, so that this record's keeper does not manage them. */
static void take_keeper_and_hours(struct person_work *work, const struct person_state *joined)
{
    struct person_associations kept_at = {0};
    bool has_other_keeper = strcmp(joined->keeper, work->after->keeper) != 0;
    if (has_other_keeper)
        list_kept_at(work, &kept_at);
    for (int32_t i = 0; i < kept_at.count; i++)
        take_keeper(work, kept_at.ids[i]);
    take_proofs(work, &kept_at);
    if (kept_at.count == 0) /* the keeper may be gone */
        person_associations(joined, &kept_at);
    for (int32_t i = person_take_activities(work); i < work->after->activity_count; i++) {
        struct person_activity *taken = &work->after->activities[i];
        if (taken->is_keepers && has_other_keeper) {
            taken->is_keepers = false;
            memcpy(taken->association, kept_at.ids[0], sizeof taken->association);
        }
    }
}

static void notify_followers(struct person_work *work)
{
    const struct person_state *after = work->after;
    person_send_spans(work);
    FOR_EACH (enrolment, enrolments, after) {
        const char *association = enrolment->association;
        if (person_enrolment_at(after, association) == enrolment)
            person_notify_links(work, PERSON_FACTS, LINKED_REVIEWER, association);
    }
    person_touch_papers(work);
}

struct wf_verdict person_rule_take_over(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_state *joined = &work->event->joined;
    if (strcmp(joined->joined, work->event->meta.self.id) != 0 ||
        after->other_count == PERSON_OTHERS)
        return wf_ignored();
    memcpy(after->others[after->other_count++].id, work->event->meta.from.id,
           sizeof after->others[0].id);
    if (after->reader[0] && joined->reader[0] && strcmp(after->reader, joined->reader) != 0)
        person_push(work, PERSON_END_READER, 0); /* or they could read one paper twice */
    person_take_claims(after, joined);
    person_settle_history_claims(work, joined);
    take_missing_details(after, joined);
    person_take_corrections(after, joined);
    person_take_contacts(after, joined);
    take_memberships(work, joined);
    take_enrolments(after, joined);
    take_spans(after, joined);
    take_opposed(after, joined);
    /* Lists the open applications of both records in `joint`, this record's first. */
    if (joined->joint_count > 0) {
        person_take_applications(after, after);
        person_take_applications(after, joined);
    }
    FOR_EACH (portal, portals, joined) {
        if (!person_is_erased_at(joined, portal->association))
            person_remember_portal(after, portal->association, portal->portal);
    }
    take_keeper_and_hours(work, joined);
    wf_removed_take(&after->removed_hours, &joined->removed_hours);
    notify_followers(work);
    return wf_applied();
}

void person_try_join(const struct intake_policy *policy, const struct person_event *handed,
                     wf_time now, struct person_state *state, struct person_effects *effects)
{
    (void)person_rule_take_over(&(struct person_work){policy, handed, now, state, effects});
}

/* ---- joining two records: the one that ends, and forwards from then on ---- */

/* True if the record has a sanction or a leave.  Such a record must be the one that continues,
 * because the event that ends either goes to the continuing record. */
static bool is_inactive(const struct person_state *state)
{
    FOR_EACH (standing, standings, state) {
        if (standing->status == PERSON_ON_LEAVE || standing->status == PERSON_SANCTIONED)
            return true;
    }
    for (int32_t i = 0; i < state->sanction_count; i++) {
        if (state->sanctions[i].state == SANCTION_IN_FORCE)
            return true;
    }
    return false;
}

enum person_reason_id person_why_cannot_be_joined(const struct person_state *state)
{
    return state->death_count > 0 ? PERSON_REASON_JOINED_DIED
           : is_inactive(state)   ? PERSON_REASON_JOINED_INACTIVE
                                  : PERSON_REASON_COUNT;
}

/* True if the join would move an association's person to a record that the association lacks, and
 * the sender does not serve that association. */
static bool moves_other_associations_person(const struct person_work *work)
{
    const struct person_event *event = work->event;
    struct person_associations own;
    bool moves = false;
    person_associations(work->after, &own);
    for (int32_t i = 0; i < own.count && event->sender.serves.count > 0; i++)
        moves |= !person_associations_have(&event->sender.serves, own.ids[i]) &&
                 !person_associations_have(&event->is.join.own, own.ids[i]);
    return moves;
}

struct wf_verdict person_rule_end_in(struct person_work *work)
{
    struct person_state *after = work->after;
    if (is_another_portals(work))
        return person_refuse(PERSON_REASON_OTHER_PORTAL);
    if (moves_other_associations_person(work))
        return person_refuse(PERSON_REASON_JOINED_SHARED);
    if (person_why_cannot_be_joined(after) != PERSON_REASON_COUNT)
        return person_refuse(person_why_cannot_be_joined(after));
    if (person_erasure_due(after, NULL) != WF_NEVER)
        return person_refuse(PERSON_REASON_ERASURE_WAITING);
    for (int32_t i = 0; i < work->event->is.join.erased.count; i++) {
        if (person_belongs_to(after, work->event->is.join.erased.ids[i]))
            return person_refuse(PERSON_REASON_JOINED_ERASED);
    }
    if (why_staff_cannot_join(work) != PERSON_REASON_NONE)
        return person_refuse(why_staff_cannot_join(work));
    if (person_only_orders_join(work->event))
        return keep_order(work);
    if (work->event->is.join.has_waited && !is_as_ordered(after, work->event))
        return person_refuse(PERSON_REASON_JOIN_OUTDATED);
    /* An order to end in a third record stays, so that staff learn that it has failed. */
    if (strcmp(after->join_order.into, work->event->is.join.person) == 0)
        memset(&after->join_order, 0, sizeof after->join_order);
    person_end_history_claim(after, NULL);
    after->state = PERSON_JOINED;
    memcpy(after->joined, work->event->is.join.person, sizeof after->joined);
    person_push(work, PERSON_SEND_ALL, 0);
    person_notify_standings(work, PERSON_HAND_STANDING);
    person_forget_activities(work);
    return wf_applied();
}

struct wf_verdict person_rule_forward(struct person_work *work)
{
    person_push(work, PERSON_FORWARD, 0);
    return wf_applied();
}

const char *person_continues_as(const struct person_state *state)
{
    return state->joined_last[0] ? state->joined_last : state->joined;
}

static void copy_mirrored_data(struct person_state *after, const struct person_state *joined)
{
    after->name = joined->name;
    after->email = joined->email;
    after->profile = joined->profile;
    memcpy(after->region, joined->region, sizeof after->region);
    memcpy(after->country, joined->country, sizeof after->country);
    memcpy(after->language, joined->language, sizeof after->language);
    after->membership_count = joined->membership_count;
    memcpy(after->memberships, joined->memberships, sizeof after->memberships);
    after->enrolment_count = joined->enrolment_count;
    memcpy(after->enrolments, joined->enrolments, sizeof after->enrolments);
    after->known.claim_count = joined->known.claim_count;
    memcpy(after->known.claims, joined->known.claims, sizeof after->known.claims);
    after->known.hold_count = joined->known.hold_count;
    memcpy(after->known.holds, joined->known.holds, sizeof after->known.holds);
    after->span_count = joined->span_count;
    memcpy(after->spans, joined->spans, sizeof after->spans);
    after->recognition_count = joined->recognition_count;
    memcpy(after->recognitions, joined->recognitions, sizeof after->recognitions);
    after->sanction_count = joined->sanction_count;
    memcpy(after->sanctions, joined->sanctions, sizeof after->sanctions);
    after->joint_count = joined->joint_count;
    memcpy(after->joint, joined->joint, sizeof after->joint);
    take_opposed(after, joined);
}

/* Handles two records that were joined into each other at the same time.  The one with the lower ID comes back into
 * use and takes over the other. */
static struct wf_verdict resolve_mutual_join(struct person_work *work)
{
    struct person_state *after = work->after;
    if (strcmp(work->event->meta.self.id, work->event->meta.from.id) > 0)
        return wf_ignored();
    after->state = PERSON_KNOWN;
    memset(after->joined, 0, sizeof after->joined);
    memset(after->joined_last, 0, sizeof after->joined_last);
    return person_rule_take_over(work);
}

/* An ended record copies the data that the continuing one sends after a change. */
struct wf_verdict person_rule_mirror(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_state *joined = &work->event->joined;
    if (strcmp(work->event->meta.from.id, after->joined) != 0)
        return wf_ignored();
    if (strcmp(joined->joined, work->event->meta.self.id) == 0)
        return resolve_mutual_join(work);
    if (joined->state == PERSON_ERASED) {
        memset(after->joined, 0, sizeof after->joined);
        memset(after->joined_last, 0, sizeof after->joined_last);
        return person_erase_all(work);
    }
    bool has_new_address =
        after->email.length != joined->email.length ||
        memcmp(after->email.bytes, joined->email.bytes, joined->email.length) != 0;
    person_follow_erasures(work, joined);
    person_follow_deaths(work, joined);
    for (int32_t i = after->known.hold_count - 1; i >= 0; i--) {
        struct person_hold hold = after->known.holds[i];
        if (!person_is_held_at(joined, hold.association))
            person_end_hold(work, hold.association);
    }
    copy_mirrored_data(after, joined);
    memcpy(after->joined_last, person_continues_as(joined), sizeof after->joined_last);
    if (has_new_address)
        person_notify_links(work, PERSON_ADDRESS_MOVED, LINKED_RATER, NULL);
    person_notify_links(work, PERSON_FACTS, LINKED_APPLICANT, NULL);
    notify_followers(work);
    return wf_applied();
}
