/* The rules for erasing a person: at one association, or everywhere once no other association has them.  A portal's
 * request takes effect at once, and one made by hand first waits out its time for Undo.  An erasure removes data from
 * the record, notifies those who follow the record, and has the key of the sealed texts destroyed.  Portals hear of it
 * only after the key is gone.  In a struct person_erasure, `due` is the time at which it will be carried out, or 0 once
 * it has been; `key_due` is the time to try destroying the key again, or 0; and `is_owed` means that the portals have
 * yet to be told.  See SPEC.md, "Erasure". */
#include "person_belonging_core.h"
#include "person_rules.h"
#include "wf_staff.h"

#include <string.h>

#define KEY_DESTRUCTION_RETRY (1 * WF_MINUTE)

/* Removes the items of a list that are of one association. */
#define DROP_AT(list, count, id)                                                                   \
    do {                                                                                           \
        int32_t kept = 0;                                                                          \
        for (int32_t at = 0; at < (count); at++) {                                                 \
            if (strcmp((list)[at].association, id) != 0)                                           \
                memmove(&(list)[kept++], &(list)[at], sizeof(list)[0]);                            \
        }                                                                                          \
        memset(&(list)[kept], 0, (size_t)((count)-kept) * sizeof(list)[0]);                        \
        (count) = kept;                                                                            \
    } while (0)

static int32_t find_erasure(const struct person_state *state, const char *association)
{
    int32_t index = 0;
    while (index < state->erasure_count &&
           strcmp(state->erasures[index].association, association) != 0)
        index++;
    return index;
}

bool person_is_erased_at(const struct person_state *state, const char *association)
{
    int32_t index = find_erasure(state, association);
    return state->state == PERSON_ERASED ||
           (index < state->erasure_count && state->erasures[index].due == 0);
}

wf_time person_erasure_due(const struct person_state *state, const char *association)
{
    wf_time due = WF_NEVER;
    for (int32_t i = 0; i < state->erasure_count; i++) {
        const struct person_erasure *one = &state->erasures[i];
        if (one->due && one->due < due && (!association || i == find_erasure(state, association)))
            due = one->due;
    }
    return due;
}

wf_time person_erasure_deadline(const struct person_state *state)
{
    wf_time due = person_erasure_due(state, NULL);
    FOR_EACH (erasure, erasures, state) {
        if (erasure->key_due && erasure->key_due < due)
            due = erasure->key_due;
    }
    return state->key_due && state->key_due < due ? state->key_due : due;
}

/* ---- periods of endorsement stay, because the hours and ratings of others rest on them ---- */

static wf_date today_at(const struct person_work *work, const char *association)
{
    const struct wf_association *found = wf_policy_association(work->policy->book, association);
    return found ? wf_policy_local_date(work->policy->book, found, work->now)
                 : wf_time_to_utc_date(work->now);
}

/* Ends the period on `last` at the latest.  False: no day of the period is left. */
static bool cut_span(struct person_span *span, wf_date last)
{
    if (span->until == WF_NO_DATE || span->until > last)
        span->until = last;
    return last != 0 && span->from <= last;
}

bool person_cut_span_for(const struct person_state *state, const char *association,
                         struct person_span *span)
{
    int32_t index = find_erasure(state, association);
    return index == state->erasure_count || state->erasures[index].due != 0 ||
           cut_span(span, state->erasures[index].done_on);
}

/* Ends today the periods that are at the association or were linked by it, or with NULL all periods.  One that has
 * not begun is dropped. */
static void end_spans(struct person_work *work, const char *association)
{
    struct person_state *after = work->after;
    int32_t kept = 0;
    FOR_EACH (span, spans, after) {
        if ((association && strcmp(span->association, association) != 0 &&
             strcmp(span->linked_at, association) != 0) ||
            cut_span(span, today_at(work, span->association)))
            memmove(&after->spans[kept++], span, sizeof *span);
    }
    memset(&after->spans[kept], 0, (size_t)(after->span_count - kept) * sizeof after->spans[0]);
    after->span_count = kept;
}

/* ---- everywhere ---- */

void person_notify_standings(struct person_work *work, enum person_effect_id kind)
{
    const struct person_state *after = work->after;
    for (int32_t i = 0; i < after->standing_count; i++) {
        const char *association = after->standings[i].association;
        if (!person_has_standing_at(after, association, i) &&
            !person_is_erased_at(after, association))
            memcpy(person_push(work, kind, 0)->association, association,
                   sizeof after->standings[i].association);
    }
    FOR_EACH (membership, memberships, after) {
        const char *association = membership->association;
        if (!person_has_standing_at(after, association, after->standing_count))
            memcpy(person_push(work, kind, 0)->association, association,
                   sizeof membership->association);
    }
}

/* Destroys the key of the erasure's association or, with NULL, the person's own.  Sets a retry. */
static void destroy_key(struct person_work *work, struct person_erasure *erasure)
{
    struct person_effect *effect = person_push(work, PERSON_DESTROY_KEY, 0);
    *(erasure ? &erasure->key_due : &work->after->key_due) = work->now + KEY_DESTRUCTION_RETRY;
    if (erasure)
        memcpy(effect->association, erasure->association, sizeof effect->association);
}

struct wf_verdict person_erase_all(struct person_work *work)
{
    struct person_state *after = work->after;
    person_notify_standings(work, PERSON_ERASE_STANDING);
    after->state = PERSON_ERASED;
    FOR_EACH (one, erasures, after) {
        if (one->due != 0)
            one->done_on = today_at(work, one->association);
        one->is_owed |= one->due != 0;
        one->due = one->key_due = 0;
    }
    person_forget_activities(work);
    after->archived_count = after->closed_before = 0;
    memset(&after->name, 0, sizeof after->name);
    memset(&after->email, 0, sizeof after->email);
    memset(&after->profile, 0, sizeof after->profile);
    memset(after->region, 0, sizeof after->region);
    memset(after->country, 0, sizeof after->country);
    memset(after->language, 0, sizeof after->language);
    memset(after->memberships, 0, sizeof after->memberships);
    memset(after->enrolments, 0, sizeof after->enrolments);
    end_spans(work, NULL);
    after->membership_count = after->enrolment_count = 0;
    memset(after->contacts, 0, sizeof after->contacts);
    after->contact_count = 0;
    person_end_history_claim(after, NULL);
    memset(after->recognitions, 0, sizeof after->recognitions);
    after->recognition_count = 0;
    memset(after->sanctions, 0, sizeof after->sanctions);
    memset(after->opposed, 0, sizeof after->opposed);
    memset(after->joint, 0, sizeof after->joint);
    after->sanction_count = after->opposed_count = after->joint_count = 0;
    while (after->death_count > 0)
        person_drop_death(after, after->deaths[0].association);
    /* Their rating links stop working, their own applications end, and other applications get only
     * their periods. */
    person_notify_links(work, PERSON_ADDRESS_MOVED, LINKED_RATER, NULL);
    person_notify_links(work, PERSON_FACTS, LINKED_REVIEWER, NULL);
    person_send_spans(work);
    person_touch_papers(work);
    destroy_key(work, NULL);
    return wf_applied();
}

/* ---- at some associations ---- */

/* Finds or adds the association's erasure.  NULL: there is no room. */
static struct person_erasure *find_or_add_erasure(struct person_state *state,
                                                  const char *association)
{
    int32_t index = find_erasure(state, association);
    if (index == PERSON_ERASURES)
        return NULL;
    if (index == state->erasure_count)
        memcpy(state->erasures[state->erasure_count++].association, association,
               strlen(association));
    return &state->erasures[index];
}

/* True if the association has the person, or means someone else by the ID and still has an open case on this record. */
static bool has_person(const struct person_state *state, const char *association,
                       const struct person_associations *keeper_serves)
{
    return person_tie_to(state, association, keeper_serves) > PERSON_STRANGER ||
           person_doubt_at(state, association, keeper_serves) == PERSON_DOUBT_LEFT;
}

static bool any_has_person(const struct person_state *state, const struct person_associations *list,
                           const struct person_associations *keeper_serves)
{
    bool has_any = false;
    for (int32_t i = 0; i < list->count; i++)
        has_any |= has_person(state, list->ids[i], keeper_serves);
    return has_any;
}

/* True if no association would still have the person after an erasure at those in `erasing`, which must already be
 * in `erasures`.  To find out, it marks their erasures as done (`due` = 0).  It leaves them marked as pending
 * (`due` = 1, a placeholder), so the caller must carry them out. */
static bool are_last_associations(struct person_state *state,
                                  const struct person_associations *erasing,
                                  const struct person_associations *keeper_serves)
{
    struct person_associations others;
    for (int32_t i = 0; i < erasing->count; i++)
        find_or_add_erasure(state, erasing->ids[i])->due = 0;
    person_associations_on_record(state, &others);
    bool is_kept_elsewhere = any_has_person(state, &others, keeper_serves) ||
                             any_has_person(state, keeper_serves, keeper_serves);
    for (int32_t i = 0; i < erasing->count; i++)
        find_or_add_erasure(state, erasing->ids[i])->due = 1;
    return !is_kept_elsewhere;
}

/* Removes the erasing association's membership.  Another association that counted it under
 * `own_or_other` gets a membership of its own with the same end date. */
static void hand_on_membership(struct person_work *work, const char *association)
{
    struct person_state *after = work->after;
    wf_date today = wf_time_to_utc_date(work->now), counted[PERSON_ASSOCIATIONS];
    struct person_associations others;
    person_associations(after, &others);
    for (int32_t i = 0; i < others.count; i++)
        counted[i] = person_member_until(work->policy->book, after, others.ids[i], today);
    DROP_AT(after->memberships, after->membership_count, association);
    for (int32_t i = 0; i < others.count; i++) {
        if (person_member_until(work->policy->book, after, others.ids[i], today) >= counted[i])
            continue;
        DROP_AT(after->memberships, after->membership_count, others.ids[i]);
        struct person_membership *own = &after->memberships[after->membership_count++];
        memcpy(own->association, others.ids[i], strlen(others.ids[i]));
        own->until = counted[i];
    }
}

/* Erases the person at one association.  Its portals and standings stay on the record, so that the
 * portals can be told and the credentials stay revoked. */
static void erase_at(struct person_work *work, struct person_erasure *erasure)
{
    struct person_state *after = work->after;
    const char *association = erasure->association;
    erasure->due = 0;
    erasure->done_on = today_at(work, association);
    erasure->is_owed = true;
    /* A standing can exist only if its ID, "<association>~<person>", fits. */
    if (strlen(association) + 1 + strlen(work->event->meta.self.id) <= WF_ID_MAX)
        memcpy(person_push(work, PERSON_ERASE_STANDING, 0)->association, association,
               sizeof erasure->association);
    hand_on_membership(work, association);
    DROP_AT(after->enrolments, after->enrolment_count, association);
    DROP_AT(after->contacts, after->contact_count, association);
    person_end_history_claim(after, association);
    DROP_AT(after->recognitions, after->recognition_count, association);
    end_spans(work, association);
    DROP_AT(after->sanctions, after->sanction_count, association);
    person_drop_death(after, association);
    DROP_AT(after->opposed, after->opposed_count, association);
    DROP_AT(after->known.named, after->known.named_count, association);
    person_notify_links(work, PERSON_ADDRESS_MOVED, LINKED_RATER, association);
    person_notify_links(work, PERSON_FACTS, LINKED_REVIEWER, association);
    person_notify_links(work, PERSON_TOUCHED, LINKED_PAPER, association);
    destroy_key(work, erasure);
}

/* After an erasure at some of the keeper's associations, lists the keeper as a portal of each.  If none of its
 * associations has the person anymore, removes the profile.  It then removes the keeper too, unless the association
 * that would inherit the record has not proved that it means this person. */
static void release_keeper(struct person_state *after, const struct person_associations *erasing,
                           const struct person_associations *keeper_serves)
{
    struct person_associations others;
    bool is_erased_at_keepers = false, is_proven = true;
    person_associations(after, &others);
    if (others.count > 0) /* without a keeper, the first of them counts as proven */
        is_proven = person_tie_to(after, others.ids[0], keeper_serves) == PERSON_OWN;
    for (int32_t i = 0; i < erasing->count && after->keeper[0]; i++) {
        if (!person_associations_have(keeper_serves, erasing->ids[i]))
            continue;
        is_erased_at_keepers = true;
        person_remember_portal(after, erasing->ids[i], after->keeper);
    }
    if (!is_erased_at_keepers || any_has_person(after, keeper_serves, keeper_serves))
        return;
    memset(&after->profile, 0, sizeof after->profile); /* only the keeper can have told it */
    if (is_proven)
        memset(after->keeper, 0, sizeof after->keeper);
}

/* If only associations with held letters remain, they may mean someone else.  So this removes the
 * address and profile, which they never saw, and gives the record to the first of them. */
static void hand_record_to_held_association(struct person_work *work,
                                            const struct person_associations *keeper_serves)
{
    struct person_state *after = work->after;
    struct person_associations others;
    person_associations_on_record(after, &others);
    bool is_used = others.count == 0 || any_has_person(after, keeper_serves, keeper_serves);
    for (int32_t i = 0; i < others.count; i++)
        is_used |= !person_is_held_at(after, others.ids[i]);
    if (is_used)
        return;
    memset(&after->email, 0, sizeof after->email);
    memset(&after->profile, 0, sizeof after->profile);
    memset(after->region, 0, sizeof after->region);
    memset(after->country, 0, sizeof after->country);
    memset(after->language, 0, sizeof after->language);
    person_notify_links(work, PERSON_ADDRESS_MOVED, LINKED_RATER, NULL);
    person_associations(after, &others);
    if (others.count > 0)
        person_hand_over(work, others.ids[0]);
}

/* Erases the person at each association in `erasing`.  Each must already be in `erasures`. */
static struct wf_verdict erase_some(struct person_work *work,
                                    const struct person_associations *erasing,
                                    const struct person_associations *keeper_serves)
{
    for (int32_t i = 0; i < erasing->count; i++)
        erase_at(work, find_or_add_erasure(work->after, erasing->ids[i]));
    hand_record_to_held_association(work, keeper_serves);
    release_keeper(work->after, erasing, keeper_serves);
    person_send_spans(work);
    return wf_applied();
}

static struct wf_verdict erase(struct person_work *work, const struct person_associations *erasing,
                               const struct person_associations *keeper_serves)
{
    return are_last_associations(work->after, erasing, keeper_serves)
               ? person_erase_all(work)
               : erase_some(work, erasing, keeper_serves);
}

void person_follow_erasures(struct person_work *work, const struct person_state *joined)
{
    FOR_EACH (one, erasures, joined) {
        const char *association = one->association;
        if (one->due || person_is_erased_at(work->after, association))
            continue;
        struct person_erasure *erasure = find_or_add_erasure(work->after, association);
        if (erasure)
            erase_at(work, erasure);
    }
}

/* ---- who asks ---- */

static bool may_erase_at(const struct person_state *state, const struct person_event *event,
                         const char *association)
{
    const char *actor = event->meta.actor;
    enum person_tie tie = person_tie_to(state, association, &event->sender.keeper_serves);
    if (tie != PERSON_UNPROVEN)
        return tie >= PERSON_ENTERED && person_speaks_for(state, event, association);
    /* Even without proof, an association may erase its own case, since the others keep the name. */
    return person_is_portal(actor) ? person_associations_have(&event->sender.serves, association)
                                   : !wf_is_staff(actor) || wf_is_staff_of(actor, association);
}

static bool belongs_to_no_association(struct person_work *work)
{
    static const struct person_associations none;
    return are_last_associations(work->after, &none, &work->event->sender.keeper_serves);
}

static struct wf_verdict erase_for_portal(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_event *event = work->event;
    const struct person_associations *serves = &event->sender.serves;
    const char *named = event->is.erasure.association, *actor = event->meta.actor;
    struct person_associations erasing = {0};
    for (int32_t i = 0; i < serves->count; i++) {
        if ((!named[0] || strcmp(named, serves->ids[i]) == 0) &&
            may_erase_at(after, event, serves->ids[i]))
            person_associations_add(&erasing, serves->ids[i]);
    }
    /* A portal that may erase at no association is refused, unless it keeps a record that no association has. */
    if (erasing.count == 0 &&
        (strcmp(after->keeper, actor) != 0 || !belongs_to_no_association(work)))
        return person_refuse(PERSON_REASON_OTHER_PORTAL);
    for (int32_t i = 0; i < erasing.count; i++) {
        struct person_erasure *erasure = find_or_add_erasure(after, erasing.ids[i]);
        if (!erasure)
            return person_refuse(PERSON_REASON_ERASURES_FULL);
        memcpy(erasure->portal, actor, sizeof erasure->portal);
        memcpy(erasure->event, event->meta.message_id, sizeof erasure->event);
    }
    if (strcmp(after->keeper, actor) == 0)
        memcpy(after->erasure, event->meta.message_id, sizeof after->erasure);
    return erase(work, &erasing, &event->sender.keeper_serves);
}

/* Repeats an erasure after a restore.  An erasure at one association never becomes a full one here,
 * because another association may have had the person in events that the backup lacks. */
static struct wf_verdict repeat_erasure_after_restore(struct person_work *work)
{
    const char *association = work->event->is.erasure.association;
    struct person_associations erasing = {0};
    if (!association[0])
        return person_erase_all(work);
    if (!find_or_add_erasure(work->after, association))
        return person_refuse(PERSON_REASON_ERASURES_FULL);
    person_associations_add(&erasing, association);
    return erase_some(work, &erasing, &work->event->sender.keeper_serves);
}

struct wf_verdict person_rule_erase(struct person_work *work)
{
    const struct person_event *event = work->event;
    const char *actor = event->meta.actor;
    if (strncmp(actor, "operator/", strlen("operator/")) == 0)
        return repeat_erasure_after_restore(work);
    return wf_is_staff(actor) ? person_rule_schedule(work) : erase_for_portal(work);
}

/* After a restore, erases even an ID that the backup lacks, since its portal will resend events. */
struct wf_verdict person_rule_erase_unknown(struct person_work *work)
{
    if (strncmp(work->event->meta.actor, "operator/", strlen("operator/")) != 0)
        return person_refuse(PERSON_REASON_UNKNOWN);
    work->after->state = PERSON_KNOWN;
    return repeat_erasure_after_restore(work);
}

/* ---- an erasure by hand waits for its Undo ---- */

static struct wf_verdict undo(struct person_work *work, const char *association)
{
    if (person_erasure_due(work->after, association) == WF_NEVER)
        return person_refuse(PERSON_REASON_NO_ERASURE);
    DROP_AT(work->after->erasures, work->after->erasure_count, association);
    return wf_applied();
}

/* Stores the keeper's associations, each followed by a space, for when the erasure is due: a
 * deadline has no sender for whom intake would look them up. */
static void save_keeper_serves(struct person_erasure *erasure,
                               const struct person_associations *serves)
{
    size_t at = 0;
    for (int32_t i = 0; i < serves->count; i++) {
        size_t length = strlen(serves->ids[i]);
        if (at + length + 1 >= sizeof erasure->keeper_serves)
            return;
        memcpy(&erasure->keeper_serves[at], serves->ids[i], length);
        erasure->keeper_serves[at + length] = ' ';
        at += length + 1;
    }
}

static void take_keeper_serves(struct person_erasure *erasure, struct person_associations *serves)
{
    for (char *at = erasure->keeper_serves, *end; (end = strchr(at, ' ')); at = end + 1) {
        *end = '\0';
        person_associations_add(serves, at);
    }
    memset(erasure->keeper_serves, 0, sizeof erasure->keeper_serves);
}

/* Schedules or undoes an erasure.  Only an operator can erase someone whom no association has. */
struct wf_verdict person_rule_schedule(struct person_work *work)
{
    const struct person_event *event = work->event;
    const char *association = event->is.erasure.association;
    if (!wf_policy_association(work->policy->book, association))
        return person_refuse(PERSON_REASON_ASSOCIATION_UNKNOWN);
    if (event->is.erasure.is_undone)
        return undo(work, association);
    if (!may_erase_at(work->after, event, association) &&
        (wf_is_staff(event->meta.actor) || !belongs_to_no_association(work)))
        return person_refuse(PERSON_REASON_OTHER_ASSOCIATION);
    struct person_erasure *erasure = find_or_add_erasure(work->after, association);
    if (!erasure)
        return person_refuse(PERSON_REASON_ERASURES_FULL);
    if (erasure->due == 0) {
        erasure->due = work->now + WF_UNDO_WINDOW;
        save_keeper_serves(erasure, &event->sender.keeper_serves);
    }
    return wf_applied();
}

/* Carries out one erasure whose time for Undo is over, or retries keys until their destruction is confirmed. */
struct wf_verdict person_rule_erasure_due(struct person_work *work)
{
    struct person_state *after = work->after;
    if (work->now < person_erasure_deadline(after))
        return wf_ignored();
    FOR_EACH (one, erasures, after) {
        struct person_associations erasing = {0}, keeper_serves = {0};
        if (!wf_undo_is_over(&work->event->meta.undo, one->due, work->now))
            continue;
        person_associations_add(&erasing, one->association);
        take_keeper_serves(one, &keeper_serves);
        return erase(work, &erasing, &keeper_serves);
    }
    for (int32_t i = 0; i < after->erasure_count; i++) {
        if (after->erasures[i].key_due)
            destroy_key(work, &after->erasures[i]);
    }
    if (after->key_due)
        destroy_key(work, NULL);
    return wf_applied();
}

/* ---- when the key is gone ---- */

/* Notifies a portal of the erasure, unless this step has already done so or another erasure that it asked for still
 * waits for its key to be destroyed.  `index` is the index of the erasure that it asked for, or -1. */
static void notify_portal_once(struct person_work *work, const char *portal, int32_t index)
{
    const struct person_state *after = work->after;
    bool skips = !person_is_portal(portal);
    for (int32_t i = 0; i < work->effects->count; i++)
        skips |= strcmp(work->effects->list[i].portal, portal) == 0;
    for (int32_t i = 0; i < after->erasure_count; i++) /* wait for the last key */
        skips |= after->erasures[i].key_due && strcmp(after->erasures[i].portal, portal) == 0;
    if (!skips)
        memcpy(person_push(work, PERSON_NOTIFY_ERASED, index)->portal, portal, strlen(portal));
}

static void notify_portals_of_erasure(struct person_work *work, int32_t index)
{
    struct person_state *after = work->after;
    struct person_erasure *erasure = &after->erasures[index];
    erasure->is_owed = false;
    notify_portal_once(work, erasure->portal, index);
    FOR_EACH (portal, portals, after) {
        if (strcmp(portal->association, erasure->association) == 0)
            notify_portal_once(work, portal->portal, -1);
    }
}

/* Clears the retry time of a key that is now destroyed, and notifies the portals that waited for that.  The event's
 * association names the key, and "" means the person's own.  The event is ignored if that key was not due. */
struct wf_verdict person_rule_key_destroyed(struct person_work *work)
{
    struct person_state *after = work->after;
    const char *association = work->event->is.erasure.association;
    int32_t index = find_erasure(after, association);
    if (association[0] ? index == after->erasure_count || after->erasures[index].key_due == 0
                       : after->key_due == 0)
        return wf_ignored();
    *(association[0] ? &after->erasures[index].key_due : &after->key_due) = 0;
    for (int32_t i = 0; i < after->erasure_count; i++) {
        if (after->erasures[i].is_owed && (!association[0] || i == index))
            notify_portals_of_erasure(work, i);
    }
    if (!association[0])
        notify_portal_once(work, after->keeper, -1);
    memset(after->erasure, 0, sizeof after->erasure);
    return wf_applied();
}
