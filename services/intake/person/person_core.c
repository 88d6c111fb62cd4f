/* The entry point of the machine for a person's record.  person_step() is pure: it takes a state and an event, and
 * gives the next state and a list of effects, which person_plan.c turns into messages.  It checks that the sender may
 * send the event, runs the rule that person_transitions.def names for the event and the state, and then does what all rules
 * share in finish().  The rules are in the subfolders.  A name or an address from a portal that may not change the
 * record is only compared with the stored one, to learn whether that portal means the same person by the ID. */

#include "person_core.h"

#include "badge_dates_core.h"
#include "person_belonging_core.h"
#include "person_rules.h"
#include "wf_applicant.h"
#include "wf_grid.h"

#include <string.h>

const struct wf_reason person_reasons[PERSON_REASON_COUNT] = {
#define PERSON_REASON(symbol, its_code, its_text)                                                  \
    [PERSON_REASON_##symbol] = {.code = its_code, .text = its_text},
#include "person_reasons.def"
#undef PERSON_REASON
};

const char *person_state_name(enum person_state_id state)
{
    static const char *const names[PERSON_STATE_COUNT] = {
#define PERSON_STATE(symbol, name) [PERSON_##symbol] = name,
#include "person_states.def"
#undef PERSON_STATE
    };
    return names[state];
}

struct person_effect *person_push(struct person_work *work, enum person_effect_id kind,
                                  int32_t index)
{
    struct person_effect *effect = &work->effects->list[work->effects->count++];
    *effect = (struct person_effect){.kind = kind, .index = index};
    return effect;
}

struct wf_verdict person_refuse(enum person_reason_id reason)
{
    return wf_refused((uint16_t)reason);
}

struct wf_verdict person_rule_nothing_new(struct person_work *work)
{
    (void)work;
    return wf_ignored();
}

struct wf_verdict person_rule_refuse_erased(struct person_work *work)
{
    (void)work;
    return person_refuse(PERSON_REASON_ERASED);
}

struct wf_verdict person_rule_refuse_joined(struct person_work *work)
{
    (void)work;
    return person_refuse(PERSON_REASON_JOINED_ELSEWHERE);
}

struct wf_verdict person_rule_refuse_unknown(struct person_work *work)
{
    (void)work;
    return person_refuse(PERSON_REASON_UNKNOWN);
}

static struct wf_verdict person_rule_due(struct person_work *work)
{
    return wf_undo_is_over(&work->event->meta.undo, person_join_due(work->after), work->now)
               ? person_rule_join_due(work)
               : person_rule_erasure_due(work);
}

static person_rule *const transitions[PERSON_EVENT_COUNT][PERSON_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(PERSON_STATE_COUNT, person_rule_, __VA_ARGS__),
#include "person_transitions.def"
#undef WF_TRANSITIONS
};

/* STATES_FACT: the event states a fact about the person, so sending it twice changes nothing.  SHARED:
 * records that were joined into this one get a copy of the change.  STAYS_HERE: no portal and no other record hears of it. */
enum { STATES_FACT = 1, SHARED = 2, STAYS_HERE = 4 };
static const int event_traits[PERSON_EVENT_COUNT] = {
    [PERSON_EVENT_NAME] = STATES_FACT | SHARED,
    [PERSON_EVENT_ADDRESS] = STATES_FACT | SHARED,
    [PERSON_EVENT_RESIDENCE] = STATES_FACT | SHARED,
    [PERSON_EVENT_LANGUAGE] = STATES_FACT | SHARED,
    [PERSON_EVENT_PROFILE] = STATES_FACT | SHARED,
    [PERSON_EVENT_MEMBERSHIP_VERIFIED] = STATES_FACT | SHARED,
    [PERSON_EVENT_MEMBERSHIP_EXPIRED] = STATES_FACT | SHARED,
    [PERSON_EVENT_ENROLLED] = STATES_FACT | SHARED,
    [PERSON_EVENT_VERIFIED] = STATES_FACT | SHARED,
    [PERSON_EVENT_RECOGNIZED] = STATES_FACT | SHARED,
    [PERSON_EVENT_DEATH] = STATES_FACT | SHARED,
    [PERSON_EVENT_CONTACT] = STATES_FACT,
    [PERSON_EVENT_PICKED] = STATES_FACT,
    [PERSON_EVENT_ACTIVITY] = STATES_FACT,
    [PERSON_EVENT_VERIFIED_WITHDRAWN] = SHARED,
    [PERSON_EVENT_STANDING_CHANGED] = SHARED,
    [PERSON_EVENT_SANCTION_TOLD] = SHARED,
    [PERSON_EVENT_ERASURE] = SHARED,
    [PERSON_EVENT_TICK] = SHARED,
    [PERSON_EVENT_SAID] = SHARED,
    [PERSON_EVENT_READER_AMENDED] = SHARED,
    [PERSON_EVENT_IMPORT_UNDONE] = SHARED,
    [PERSON_EVENT_HISTORY_CLAIMED] = STAYS_HERE,
    [PERSON_EVENT_HISTORY_DISMISSED] = STAYS_HERE,
};

/* True if the event changed nothing but `keeper`, `known`, `arrivals`, or `state`.  It sets those back for the
 * comparison, and then restores them. */
static bool says_nothing_new(const struct person_state *before, struct person_state *after)
{
    struct person_portal keeper;
    enum person_state_id state = after->state;
    struct person_known known = after->known;
    struct person_arrival arrivals[PERSON_PORTALS];
    int32_t arrival_count = after->arrival_count;
    memcpy(arrivals, after->arrivals, sizeof arrivals);
    memcpy(after->arrivals, before->arrivals, sizeof arrivals);
    after->arrival_count = before->arrival_count;
    after->known = before->known;
    memcpy(keeper.portal, after->keeper, sizeof keeper.portal);
    memcpy(after->keeper, before->keeper, sizeof after->keeper);
    after->state = before->state;
    /* States start zeroed and are copied whole, so their padding is equal. */
    bool is_unchanged = wf_sparse_equal(&person_layout, before, after);
    memcpy(after->keeper, keeper.portal, sizeof after->keeper);
    after->state = state;
    after->known = known;
    memcpy(after->arrivals, arrivals, sizeof arrivals);
    after->arrival_count = arrival_count;
    return is_unchanged;
}

/* Tells the keeper that its name or address was corrected, or it would send the old one again. */
static void notify_keeper(struct person_work *work)
{
    const char *keeper = work->after->keeper;
    bool is_notified = !keeper[0];
    for (int32_t i = 0; i < work->effects->count; i++)
        is_notified |= work->effects->list[i].kind == PERSON_NOTIFY_STAFF_ACT &&
                       strcmp(work->effects->list[i].portal, keeper) == 0;
    if (!is_notified)
        memcpy(person_push(work, PERSON_NOTIFY_STAFF_ACT, 0)->portal, keeper, strlen(keeper));
}

/* After an act of staff or an applicant: notifies the association's portals if the act took effect,
 * and gives a new record to that association. */
static void finish_staff_act(struct person_work *work, const struct person_state *before,
                             bool is_unchanged)
{
    const struct person_event *event = work->event;
    char association[STAFF_SCOPE_MAX + 1];
    bool is_erasure = event->kind == PERSON_EVENT_SCHEDULED || event->kind == PERSON_EVENT_ERASURE;
    if (is_erasure || work->after->pick.by[0] ||
        !wf_actor_association(person_actor_of(event), association)[0])
        return;
    /* PERSON_EVENT_FACT_ANSWERED is renewal's answer to an act, and its `applied` says whether the act took effect. */
    if (event->kind == PERSON_EVENT_FACT_ANSWERED ? event->is.answer.applied : !is_unchanged)
        person_notify_portals(work, PERSON_NOTIFY_STAFF_ACT, 0, association);
    bool changes_identity = event->kind == PERSON_EVENT_NAME ||
                            event->kind == PERSON_EVENT_ADDRESS ||
                            (event->kind == PERSON_EVENT_IMPORT_UNDONE &&
                             !person_is_same_text(&before->email, &work->after->email));
    if (!is_unchanged && changes_identity)
        notify_keeper(work);
    if (!before->keeper[0] && before->portal_count == 0 && work->after->state == PERSON_KNOWN)
        person_remember_portal(work->after, association, STAFF_ACTOR);
    /* An applicant who changes someone else's record has named that person as a rater or a provider. */
    if (wf_is_applicant(event->meta.actor) && !is_unchanged &&
        strcmp(wf_applicant_person(event->meta.actor), event->meta.self.id) != 0)
        person_note_helper(work, "", association);
}

/* Runs after each applied rule.  If the event only repeats a known fact, its effects are dropped,
 * so rating links stay valid, and the sender is told that nothing changed. */
static void finish(struct person_work *work, const struct person_state *before)
{
    struct person_state *after = work->after;
    int traits = event_traits[work->event->kind];
    if (person_only_reads(after)) /* an invited exam reader is hidden from all associations */
        return;
    if (person_only_orders_join(work->event)) /* no one hears of it, so an Undo leaves no trace */
        return;
    if (traits & STAYS_HERE)
        return;
    person_note_time(work);
    person_follow_corrections(work, before);
    person_follow_import(work);
    person_follow_address(work, before);
    if (before->name.length && after->name.length &&
        !person_is_same_text(&before->name, &after->name))
        badge_note_new_name(work->policy->book, after, work->now);
    bool is_unchanged = says_nothing_new(before, after);
    person_note_admitted(work, before);
    if (!is_unchanged && work->event->kind == PERSON_EVENT_CONTACT) /* redaction needs these */
        person_touch_papers(work);
    person_track_import_changes(work, before);
    if (is_unchanged && traits & STATES_FACT && before->state != PERSON_JOINED &&
        person_portal_finding(after, work->event->meta.actor) != PERSON_DIFFERENT) {
        memset(work->effects->list, 0, (size_t)work->effects->count * sizeof *work->effects->list);
        work->effects->count = 0;
        person_push(work, PERSON_NOTIFY_UNCHANGED, 0);
    }
    if (((!is_unchanged && traits & SHARED) ||
         after->known.hold_count != before->known.hold_count) &&
        after->other_count > 0)
        person_push(work, PERSON_SEND_OTHERS, 0);
    finish_staff_act(work, before, is_unchanged);
    person_follow_providers(work);
    if (after->state == PERSON_ERASED)
        person_forget_replaced(after);
    after->is_listed = after->name.length > 0 || after->email.length > 0 || after->pick.by[0];
}

const struct wf_sparse person_layout = {
    sizeof(struct person_state),
    {WF_SPARSE_TEXT(person_state, profile.bytes),
     WF_SPARSE_LIST(person_state, enrolments, enrolment_count),
     WF_SPARSE_LIST(person_state, links, link_count),
     WF_SPARSE_LIST(person_state, opposed, opposed_count),
     WF_SPARSE_LIST(person_state, standings, standing_count),
     WF_SPARSE_LIST(person_state, sanctions, sanction_count),
     WF_SPARSE_LIST(person_state, activities, activity_count),
     WF_SPARSE_LIST(person_state, contacts, contact_count),
     WF_SPARSE_LIST(person_state, known.claims, known.claim_count),
     WF_SPARSE_LIST(person_state, known.unproven, known.unproven_count),
     WF_SPARSE_LIST(person_state, erasures, erasure_count),
     WF_SPARSE_LIST(person_state, changes, change_count)}};

struct wf_verdict person_step(const void *policy, const void *before, const void *event,
                              wf_time now, void *after, void *effects)
{
    const struct person_state *person = before;
    struct person_work work = {
        .policy = policy, .event = event, .now = now, .after = after, .effects = effects};
    enum person_reason_id reason = person_admit(person, work.event);
    if (reason == PERSON_REASON_NONE && person_undo_follows_join(work.event))
        reason = PERSON_REASON_JOINED_STAYS;
    bool is_only_compared =
        reason == PERSON_REASON_OTHER_PORTAL &&
        (work.event->kind == PERSON_EVENT_NAME || work.event->kind == PERSON_EVENT_ADDRESS);
    if (reason != PERSON_REASON_NONE && !is_only_compared)
        return person_refuse(reason);
    wf_sparse_copy(&person_layout, after, person);
    if (!is_only_compared && (person_is_outdated(&work) || person_precedes_correction(&work))) {
        person_push(&work, PERSON_NOTIFY_UNCHANGED, 0)->is_outdated = true;
        return wf_applied();
    }
    struct wf_verdict verdict = is_only_compared
                                    ? person_compare_only(&work)
                                    : transitions[work.event->kind][person->state](&work);
    if (verdict.step != WF_APPLIED)
        wf_sparse_clear(&person_layout, after);
    else if (!is_only_compared)
        finish(&work, before);
    else if (person->other_count > 0)
        person_push(&work, PERSON_SEND_OTHERS, 0);
    if (verdict.step == WF_APPLIED)
        person_follow_proof(&work, person);
    return verdict;
}

wf_time person_next_deadline(const void *policy, const void *state)
{
    const struct person_state *person = state;
    (void)policy;
    wf_time erasure = person_erasure_deadline(person), join = person_join_due(person);
    return join < erasure ? join : erasure;
}

bool person_is_valid(const void *state, const char **broken)
{
    const struct person_state *p = state;
    bool bounded =
        p->membership_count <= PERSON_MEMBERSHIPS && p->erasure_count <= PERSON_ERASURES &&
        p->enrolment_count <= PERSON_ENROLMENTS && p->contact_count <= PERSON_CONTACTS &&
        p->link_count <= PERSON_LINKS && p->other_count <= PERSON_OTHERS &&
        p->portal_count <= PERSON_PORTALS && p->standing_count <= PERSON_STANDINGS &&
        p->known.claim_count <= PERSON_CLAIMS && p->known.hold_count <= PERSON_ASSOCIATIONS &&
        p->known.unproven_count <= PERSON_ASSOCIATIONS && p->change_count <= PERSON_CHANGES &&
        p->activity_count <= PERSON_ACTIVITIES && p->recognition_count <= PERSON_RECOGNITIONS &&
        p->span_count <= PERSON_SPANS && p->joint_count <= PERSON_JOINT;
    bool blank = p->link_count == 0 && p->name.length == 0 && p->email.length == 0;
    if (!bounded)
        *broken = "every collection is bounded";
    else if (p->state == PERSON_NONE && !blank)
        *broken = "an unknown person has nothing";
    else if (p->state == PERSON_ERASED && (p->name.length > 0 || p->email.length > 0 ||
                                           p->activity_count > 0 || p->membership_count > 0))
        *broken = "nothing is kept of an erased person but references";
    else if ((p->state == PERSON_JOINED) != (p->joined[0] != '\0'))
        *broken = "a record ends in another one, or goes on";
    else if (p->key_due != 0 && p->state != PERSON_ERASED)
        *broken = "only the key of an erased person is destroyed";
    else if (p->name.length > PERSON_SEALED || p->email.length > PERSON_SEALED)
        *broken = "sealed texts are bounded";
    else
        return true;
    return false;
}
