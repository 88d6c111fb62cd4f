/* The rules for the hours of training and supervision (`rsc`) that a person enters for renewals.  An entry is a struct
 * person_activity, in hundredths of an hour.  It is stored once, on the person's record, and passed to each of their
 * standings in renewal.  Whether supervision counts depends on what its provider was endorsed as, so such an entry
 * waits (`is_asked`) until the provider's record has sent its periods of endorsement, and is passed again when they
 * change.  The file also archives old entries when the record is full, and merges the hours of two records in a join.
 * See SPEC.md, "Hours for renewals" and "Endorsements of raters and providers". */
#include "person_belonging_core.h"
#include "person_rules.h"
#include "wf_bulk_key.h"
#include "wf_id_numbered.h"
#include "wf_staff.h"

#include <string.h>

enum {
    HUNDREDTHS_OF_A_DAY = 2400,
    KEPT_MONTHS_MIN = 48, /* covers a cycle of three years at an association that they join later */
    SPARE_MONTHS = 6      /* for a renewal that is late or extended */
};

/* ---- hours for renewals ---- */

static void pass_to_all(struct person_work *work, int32_t activity)
{
    if (work->after->standing_count > 0)
        person_push(work, PERSON_PASS_ACTIVITY, activity);
}

void person_pass_activities(struct person_work *work, const char *association)
{
    for (int32_t i = 0; i < work->after->activity_count; i++) {
        if (!work->after->activities[i].is_asked)
            memcpy(person_push(work, PERSON_PASS_ACTIVITY, i)->association, association,
                   strlen(association));
    }
}

int32_t person_find_activity(const struct person_state *state, const char *id)
{
    for (int32_t i = 0; i < state->activity_count; i++) {
        if (strcmp(state->activities[i].id, id) == 0)
            return i;
    }
    return -1;
}

bool person_hours_are_same(const struct person_activity *a, const struct person_activity *b)
{
    return a->topic == b->topic && a->training == b->training && a->rsc == b->rsc &&
           a->peer == b->peer && a->reviewing == b->reviewing && a->from == b->from &&
           a->until == b->until && strcmp(a->provider, b->provider) == 0;
}

int32_t person_find_activity_by_sent_id(const struct person_state *state, const char *sent_to,
                                        const char *id)
{
    if (!sent_to[0] && person_find_activity(state, id) >= 0)
        return person_find_activity(state, id);
    struct wf_former_id former = wf_former_id(sent_to, id);
    for (int32_t i = 0; i < state->activity_count; i++) {
        if (wf_former_has(&state->activities[i].former, former))
            return i;
    }
    return -1;
}

/* The index of the entry that the event means, or -1.  If no ID or former ID matches, an entry with
 * equal figures matches under the ID, even if a join has appended a number to it. */
static int32_t find_activity_of_event(const struct person_state *state,
                                      const struct person_event *event)
{
    const struct person_activity *sent = &event->is.activity;
    int32_t index = person_find_activity_by_sent_id(state, event->sent_to, sent->id);
    if (index >= 0)
        return index;
    char numbered[WF_ID_MAX + 1];
    wf_id_numbered(sent->id, 2, numbered);
    index = person_find_activity(state, sent->id);
    int32_t renamed = person_find_activity(state, numbered);
    if (index < 0 && renamed >= 0 && wf_former_is_set(state->activities[renamed].former.ids[0]))
        index = renamed;
    return index >= 0 && person_hours_are_same(&state->activities[index], sent) ? index : -1;
}

/* True if the event would change an entry on record.  With `replaces`, any difference is an edit.  Without it, the
 * figures must be equal, and the event must bring details that differ. */
bool person_edits_hours(const struct person_state *state, const struct person_event *event)
{
    const struct person_activity *sent = &event->is.activity;
    int32_t index =
        event->kind == PERSON_EVENT_ACTIVITY ? find_activity_of_event(state, event) : -1;
    if (index < 0)
        return false;
    const struct person_activity *kept = &state->activities[index];
    if (event->is.hours.replaces)
        return !person_hours_are_same(kept, sent) || kept->details != sent->details;
    return person_hours_are_same(kept, sent) && sent->details && kept->details != sent->details;
}

/* True if the sender may add hours: the record has no other keeper, or the sender is the person or one of the
 * record's portals. */
static bool may_add(const struct person_work *work)
{
    const struct person_state *after = work->after;
    const char *actor = work->event->meta.actor;
    if (!person_has_other_keeper(work) || strcmp(actor, PERSON_SELF) == 0)
        return true;
    return ANY(portal, portals, after, strcmp(portal->portal, actor) == 0);
}

/* Records who manages a new entry: the keeper, or else the last of the sender's associations that has the person. */
static void note_origin(const struct person_work *work, struct person_activity *activity)
{
    const struct person_event *event = work->event;
    const struct person_associations *serves = &event->sender.serves;
    activity->is_keepers =
        person_is_portal(event->meta.actor) && strcmp(work->after->keeper, event->meta.actor) == 0;
    for (int32_t i = 0; i < serves->count && !activity->is_keepers; i++) {
        if (person_belongs_to(work->after, serves->ids[i]))
            memcpy(activity->association, serves->ids[i], sizeof activity->association);
    }
}

/* Where the ID of a new entry's provider needs proof, or "".  Staff and the person can only repeat an ID that a
 * portal has sent, so their entries follow the portal's. */
static const char *unproven_at_for(const struct person_work *work, const char *provider)
{
    if (person_is_portal(work->event->meta.actor))
        return work->event->sender.unproven_at;
    FOR_EACH (other, activities, work->after) {
        if (other->unproven_at[0] && strcmp(other->provider, provider) == 0)
            return other->unproven_at;
    }
    return "";
}

/* True if the sender may edit or withdraw these hours.  Operators and the person serve no association, and always
 * may. */
static bool sender_manages(const struct person_work *work, const struct person_activity *activity)
{
    const struct person_sender *sender = &work->event->sender;
    bool may = sender->serves.count == 0;
    for (int32_t i = 0; i < sender->serves.count; i++)
        may |= person_manages_hours(work->after, activity, sender->serves.ids[i],
                                    &sender->keeper_serves);
    return may;
}

static struct wf_verdict refuse_foreign(const struct person_work *work)
{
    return person_refuse(wf_is_staff(work->event->meta.actor) ? PERSON_REASON_OTHER_ASSOCIATION
                                                              : PERSON_REASON_OTHER_PORTAL);
}

/* True if another entry than `replaced` has supervision by this provider on any of these days. */
static bool overlaps(const struct person_state *state, const struct person_activity *activity,
                     int32_t replaced)
{
    for (int32_t i = 0; i < state->activity_count && activity->provider[0]; i++) {
        const struct person_activity *other = &state->activities[i];
        if (i != replaced && other->rsc > 0 && strcmp(other->provider, activity->provider) == 0 &&
            other->from <= activity->until && activity->from <= other->until)
            return true;
    }
    return false;
}

enum person_reason_id person_hours_fault(const struct person_activity *activity, const char *person,
                                         wf_time now)
{
    wf_date tomorrow = wf_time_to_utc_date(now) + 1; /* a portal may be east of us */
    int64_t hours = (int64_t)activity->training + activity->rsc;
    if (activity->until < activity->from)
        return PERSON_REASON_DATES_REVERSED;
    if (activity->until > tomorrow)
        return PERSON_REASON_DATE_IMPLAUSIBLE;
    if (activity->training < 0 || activity->rsc < 0 || hours == 0)
        return PERSON_REASON_HOURS_MISSING;
    if (hours > (int64_t)HUNDREDTHS_OF_A_DAY * (activity->until - activity->from + 1))
        return PERSON_REASON_HOURS_IMPLAUSIBLE;
    if (activity->training > 0 && activity->topic == 0)
        return PERSON_REASON_TOPIC_MISSING;
    return strcmp(activity->provider, person) == 0 ? PERSON_REASON_PROVIDER_IS_SELF
                                                   : PERSON_REASON_NONE;
}

bool person_hours_are_closed(const struct person_state *state, wf_date until)
{
    return state->closed_before != 0 && until < state->closed_before;
}

/* Returns why the entry cannot be stored, or NONE.  `replaced` is the index of the entry that it replaces, or -1. */
static enum person_reason_id why_refused(const struct person_work *work,
                                         const struct person_activity *activity, int32_t replaced)
{
    enum person_reason_id fault =
        person_hours_fault(activity, work->event->meta.self.id, work->now);
    if (fault == PERSON_REASON_NONE && person_hours_are_closed(work->after, activity->until))
        return PERSON_REASON_ACTIVITY_TOO_OLD;
    if (fault == PERSON_REASON_NONE && activity->rsc > 0 &&
        overlaps(work->after, activity, replaced))
        return PERSON_REASON_ACTIVITY_OVERLAPS;
    return fault;
}

/* Stops following a provider once no entry names them. */
static void leave_provider(struct person_work *work, const char *provider)
{
    FOR_EACH (activity, activities, work->after) {
        if (strcmp(activity->provider, provider) == 0)
            return;
    }
    if (provider[0])
        memcpy(person_push(work, PERSON_LEAVE_PROVIDER, 0)->portal, provider, strlen(provider));
}

static void cut_activity(struct person_work *work, int32_t index)
{
    struct person_state *after = work->after;
    char provider[WF_ID_MAX + 1];
    memcpy(provider, after->activities[index].provider, sizeof provider);
    after->activity_count--;
    memmove(&after->activities[index], &after->activities[index + 1],
            (size_t)(after->activity_count - index) * sizeof after->activities[0]);
    memset(&after->activities[after->activity_count], 0, sizeof after->activities[0]);
    leave_provider(work, provider);
}

void person_forget_activities(struct person_work *work)
{
    while (work->after->activity_count > 0)
        cut_activity(work, work->after->activity_count - 1);
    memset(&work->after->removed_hours, 0, sizeof work->after->removed_hours);
}

/* ---- the archive ---- */

static int32_t longest_cycle_months(const struct wf_association *association)
{
    int32_t years = 1;
    for (int32_t i = 0; association && i < association->edition_count; i++) {
        if (association->editions[i].cycle_years > years)
            years = association->editions[i].cycle_years;
    }
    return 12 * years;
}

/* The first day whose hours a renewal may still need.  A standing needs those of two cycles, since its last renewal
 * can be audited, corrected, or reopened. */
static wf_date needed_from(const struct person_work *work)
{
    wf_date today = wf_time_to_utc_date(work->now);
    wf_date first = wf_date_add_months(today, -KEPT_MONTHS_MIN);
    FOR_EACH (one, standings, work->after) {
        int32_t cycle =
            longest_cycle_months(wf_policy_association(work->policy->book, one->association));
        wf_date end = one->renewal_due > today ? one->renewal_due : today;
        wf_date from = wf_date_add_months(end, -2 * cycle - SPARE_MONTHS);
        first = from < first ? from : first;
    }
    return first;
}

/* Moves one entry to the archive.  Callers must go from the end of the list to its start, because the plan looks
 * `index` up in the state before the step. */
static void archive(struct person_work *work, int32_t index)
{
    person_push(work, PERSON_ARCHIVE_OWN, index)->details = work->after->activities[index].details;
    work->after->archived_count++;
    cut_activity(work, index);
}

/* Archives all that no renewal needs, in one step, because each cut rewrites the stored entries behind it.  The new
 * entry's own days stay open, so that a long history can be entered from its start.  Returns why there is no room,
 * or NONE. */
static enum person_reason_id make_room(struct person_work *work, wf_date until)
{
    struct person_state *after = work->after;
    wf_date needed = needed_from(work), before = until < needed ? until : needed;
    for (int32_t i = after->activity_count; i-- > 0;) {
        if (after->activities[i].until < before)
            archive(work, i);
    }
    if (after->activity_count == PERSON_ACTIVITIES)
        return until < needed ? PERSON_REASON_ACTIVITY_TOO_OLD : PERSON_REASON_ACTIVITIES_FULL;
    after->closed_before = before;
    return PERSON_REASON_NONE;
}

/* ---- adding and editing ---- */

/* Hours with a provider go to renewal only after the provider's record has answered. */
static void ask_or_pass(struct person_work *work, int32_t index)
{
    struct person_activity *activity = &work->after->activities[index];
    activity->is_asked = activity->is_followed = activity->rsc > 0 && activity->provider[0];
    if (activity->is_asked)
        person_push(work, PERSON_ASK_PROVIDER, index);
    else
        pass_to_all(work, index);
}

static bool is_bulk_step(const struct person_work *work)
{
    return wf_is_bulk_step(work->event->meta.actor, work->event->meta.message_id);
}

/* Edits an entry in place, keeping who entered it.  Renewal is told only if its figures change. */
static struct wf_verdict edit(struct person_work *work, int32_t index)
{
    const struct person_activity *sent = &work->event->is.activity;
    struct person_activity *kept = &work->after->activities[index], was = *kept;
    if (!sender_manages(work, kept))
        return refuse_foreign(work);
    kept->details = sent->details;
    if (person_hours_are_same(kept, sent)) {
        kept->is_restated |= !is_bulk_step(work);
        return wf_applied();
    }
    enum person_reason_id reason = why_refused(work, sent, index);
    if (reason != PERSON_REASON_NONE)
        return person_refuse(reason);
    *kept = *sent;
    memcpy(kept->id, was.id, sizeof kept->id);
    kept->former = was.former;
    kept->is_edited = true;
    kept->is_keepers = was.is_keepers;
    memcpy(kept->association, was.association, sizeof kept->association);
    const char *unproven_at = strcmp(was.provider, sent->provider) == 0
                                  ? was.unproven_at
                                  : unproven_at_for(work, sent->provider);
    memcpy(kept->unproven_at, unproven_at, strlen(unproven_at));
    leave_provider(work, was.provider);
    ask_or_pass(work, index);
    return wf_applied();
}

/* Appends the entry, with a number after its ID if the ID is taken.  For an entry from a joined
 * record, a withdrawn ID counts as taken, since a resent withdrawal would remove the entry. */
static struct person_activity *append(struct person_state *state,
                                      const struct person_activity *activity, bool is_from_join)
{
    struct person_activity *added = &state->activities[state->activity_count];
    *added = *activity;
    for (unsigned number = 2;
         person_find_activity(state, added->id) >= 0 ||
         (is_from_join && number == 2 && wf_removed_has(&state->removed_hours, added->id));
         number++)
        wf_id_numbered(activity->id, number, added->id);
    state->activity_count++;
    return added;
}

struct wf_verdict person_rule_activity(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_activity *activity = &work->event->is.activity;
    if (!may_add(work))
        return person_refuse(PERSON_REASON_OTHER_PORTAL);
    int32_t index = find_activity_of_event(after, work->event);
    if (person_edits_hours(after, work->event))
        return edit(work, index);
    if (index >= 0)
        return person_hours_are_same(&after->activities[index], activity)
                   ? wf_applied()
                   : person_refuse(PERSON_REASON_ACTIVITY_DIFFERS);
    if (work->event->is.hours.replaces && person_find_activity(after, activity->id) >= 0)
        return person_refuse(PERSON_REASON_ENTRY_UNCLEAR);
    enum person_reason_id reason = why_refused(work, activity, -1);
    if (reason == PERSON_REASON_NONE && after->activity_count == PERSON_ACTIVITIES)
        reason = make_room(work, activity->until);
    if (reason != PERSON_REASON_NONE)
        return person_refuse(reason);
    person_set_known_and_keeper(work);
    /* An entry that is sent again after its removal gets back its former IDs, and its ID if that is free. */
    const struct wf_removed_entry *removed =
        wf_removed_joined(&after->removed_hours, work->event->sent_to, activity->id);
    struct person_activity *added = append(after, activity, false);
    if (removed) {
        added->former = removed->former;
        if (person_find_activity(after, removed->id) < 0)
            memcpy(added->id, removed->id, sizeof added->id);
    }
    if (work->event->sent_to[0])
        wf_former_add(&added->former, wf_former_id(work->event->sent_to, activity->id));
    added->is_restated = !is_bulk_step(work) && wf_removed_has(&after->removed_hours, added->id);
    note_origin(work, added);
    const char *unproven_at = unproven_at_for(work, added->provider);
    memcpy(added->unproven_at, unproven_at, strlen(unproven_at));
    ask_or_pass(work, after->activity_count - 1);
    return wf_applied();
}

/* ---- joining ---- */

/* In a join, true if the ending record's entry duplicates one here: overlapping supervision, or
 * equal figures under the same ID (any ID with `same_hours`).  Duplicates pair up one to one. */
static bool is_duplicate_in_join(const struct person_state *state, const struct person_event *event,
                                 const struct person_activity *activity)
{
    int32_t alike = 0, index = person_find_activity(state, activity->id);
    if (activity->rsc > 0 && overlaps(state, activity, -1))
        return true;
    for (int32_t i = 0; i < state->activity_count; i++)
        alike += person_hours_are_same(&state->activities[i], activity);
    if (!event->same_hours)
        return index >= 0 && person_hours_are_same(&state->activities[index], activity);
    /* Each equal entry earlier in the ending record's list has used up one match.  `activity` points into that
     * list. */
    for (const struct person_activity *one = event->joined.activities; one < activity; one++)
        alike -= person_hours_are_same(one, activity);
    return alike > 0;
}

bool person_join_skips(const struct person_state *state, const struct person_event *event,
                       const struct person_activity *theirs)
{
    return is_duplicate_in_join(state, event, theirs) ||
           strcmp(theirs->provider, event->meta.self.id) == 0;
}

/* Copies a duplicate's details, such as its title, to the entry that stays if that has none. */
static void take_details(struct person_state *state, const struct person_activity *activity)
{
    FOR_EACH (one, activities, state) {
        if (!one->details && person_hours_are_same(one, activity)) {
            one->details = activity->details;
            return;
        }
    }
}

static void note_former(struct person_work *work, struct person_activity *own,
                        const struct person_activity *theirs)
{
    wf_former_take(&own->former, work->event->meta.from.id, theirs->id, &theirs->former);
}

/* Gives each entry that both records have its ID on the ending record as a former ID.  Equal entries with the same
 * ID pair up first.  Those with different IDs pair up only with `same_hours`, or if they are supervision by the same
 * provider. */
static void pair_duplicates(struct person_work *work)
{
    const struct person_state *joined = &work->event->joined;
    bool is_own_paired[PERSON_ACTIVITIES] = {0}, is_theirs_paired[PERSON_ACTIVITIES] = {0};
    for (int round = 0; round < 2; round++) {
        for (int32_t i = 0; i < joined->activity_count; i++) {
            const struct person_activity *theirs = &joined->activities[i];
            bool ids_may_differ =
                round > 0 && (work->event->same_hours || (theirs->rsc > 0 && theirs->provider[0]));
            for (int32_t k = 0; k < work->after->activity_count && !is_theirs_paired[i]; k++) {
                struct person_activity *own = &work->after->activities[k];
                if (is_own_paired[k] || !person_hours_are_same(own, theirs) ||
                    (!ids_may_differ && strcmp(own->id, theirs->id) != 0))
                    continue;
                is_own_paired[k] = is_theirs_paired[i] = true;
                note_former(work, own, theirs);
                if (strcmp(own->id, theirs->id) != 0)
                    wf_former_add(&own->former, wf_former_id("", theirs->id));
                if (!own->is_asked) /* An exception in renewal may name the former ID. */
                    pass_to_all(work, k);
            }
        }
    }
}

/* Which entries of both records stay, by their index before the join. */
struct staying {
    bool own[PERSON_ACTIVITIES], theirs[PERSON_ACTIVITIES];
};

/* The index of the entry that ended first among those that stay, or -1.  A full standing drops in the same order. */
static int32_t oldest(const struct person_state *state, const bool *stays)
{
    int32_t first = -1;
    for (int32_t i = 0; i < state->activity_count; i++) {
        const struct person_activity *one = &state->activities[i];
        const struct person_activity *other = &state->activities[first < 0 ? i : first];
        if (stays[i] && (first < 0 || one->until < other->until ||
                         (one->until == other->until && strcmp(one->id, other->id) < 0)))
            first = i;
    }
    return first;
}

/* Archives the `excess` oldest entries of both records.  Of one day, the ending record's go first, since the
 * standings here have not counted them. */
static void archive_excess(struct person_work *work, struct staying *stays, int32_t excess)
{
    struct person_state *after = work->after;
    const struct person_state *joined = &work->event->joined;
    for (; excess > 0; excess--) {
        int32_t own = oldest(after, stays->own), theirs = oldest(joined, stays->theirs);
        if (after->activities[own].until < joined->activities[theirs].until) {
            stays->own[own] = false;
            continue;
        }
        stays->theirs[theirs] = false;
        person_push(work, PERSON_ARCHIVE_THEIRS, theirs);
        after->archived_count++;
    }
    for (int32_t i = after->activity_count; i-- > 0;) {
        if (!stays->own[i])
            archive(work, i);
    }
}

int32_t person_take_activities(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_state *joined = &work->event->joined;
    struct staying stays = {0};
    int32_t total = after->activity_count;
    for (int32_t i = 0; i < after->activity_count; i++)
        stays.own[i] = true;
    for (int32_t i = 0; i < joined->activity_count; i++) {
        stays.theirs[i] = !person_join_skips(after, work->event, &joined->activities[i]);
        total += stays.theirs[i];
        if (!stays.theirs[i])
            take_details(after, &joined->activities[i]);
    }
    archive_excess(work, &stays, total - PERSON_ACTIVITIES);
    pair_duplicates(work);
    int32_t first = after->activity_count;
    for (int32_t i = 0; i < joined->activity_count; i++) {
        const struct person_activity *theirs = &joined->activities[i];
        if (!stays.theirs[i])
            continue;
        if (person_hours_are_closed(after, theirs->until)) /* Their standings may need it. */
            after->closed_before = theirs->until;
        note_former(work, append(after, theirs, true), theirs);
        ask_or_pass(work, after->activity_count - 1);
    }
    return first;
}

/* ---- withdrawing ---- */

static void withdraw(struct person_work *work, int32_t index)
{
    struct person_state *after = work->after;
    const struct person_activity *one = &after->activities[index];
    if (!is_bulk_step(work)) /* an import's Undo leaves no trace */
        wf_removed_add(&after->removed_hours, one->id,
                       (struct wf_removed_entry){.on = one->from,
                                                 .until = one->until,
                                                 .amount = one->training,
                                                 .supervision = one->rsc,
                                                 .former = one->former});
    cut_activity(work, index);
    if (after->standing_count > 0)
        person_push(work, PERSON_PASS_WITHDRAWN, index);
}

/* Withdraws the entries whose IDs begin with the paper renewal's.  It goes backward, because the plan looks `index`
 * up in the state before the step. */
void person_withdraw_paper_hours(struct person_work *work)
{
    const char *paper = work->event->is.fact.undone_paper;
    for (int32_t index = work->after->activity_count; index-- > 0;) {
        const struct person_activity *one = &work->after->activities[index];
        if (strncmp(one->id, paper, strlen(paper)) == 0 && sender_manages(work, one))
            withdraw(work, index);
    }
}

struct wf_verdict person_rule_activity_withdrawn(struct person_work *work)
{
    struct person_state *after = work->after;
    const char *id = work->event->is.withdrawn.activity;
    int32_t index = person_find_activity_by_sent_id(after, work->event->sent_to, id);
    if (index < 0 && person_find_activity(after, id) >= 0)
        return person_refuse(PERSON_REASON_ENTRY_UNCLEAR);
    if (index < 0)
        return person_refuse(PERSON_REASON_ACTIVITY_UNKNOWN);
    /* An import's Undo takes back only what that import brought, whoever made it. */
    if (!may_add(work) && !is_bulk_step(work))
        return person_refuse(PERSON_REASON_OTHER_PORTAL);
    if (!sender_manages(work, &after->activities[index]))
        return refuse_foreign(work);
    withdraw(work, index);
    return wf_applied();
}

/* ---- what a provider was endorsed as ---- */

static uint32_t endorsed_on(const struct person_span *spans, int32_t count, wf_date on)
{
    uint32_t categories = 0;
    for (int32_t i = 0; i < count; i++) {
        if (spans[i].from <= on && (spans[i].until == WF_NO_DATE || on <= spans[i].until))
            categories |= 1u << spans[i].category;
    }
    return categories;
}

/* A category can only be lost on the day after a period ends, so only those days are checked. */
uint32_t person_endorsed_as(const struct person_span *spans, int32_t count, wf_date from,
                            wf_date until)
{
    uint32_t categories = endorsed_on(spans, count, from);
    for (int32_t i = 0; i < count; i++) {
        if (spans[i].until != WF_NO_DATE && spans[i].until >= from && spans[i].until < until)
            categories &= endorsed_on(spans, count, spans[i].until + 1);
    }
    return categories;
}

/* Sends the provider's periods to someone they supervised, and subscribes them to later changes. */
struct wf_verdict person_rule_provider_asked(struct person_work *work)
{
    const struct person_link *link = &work->event->is.asked.link;
    const struct person_portal *unproven = &work->event->is.asked.unproven;
    if (work->event->is.asked.ended)
        return person_drop_link(work, link);
    if (person_keep_link(work, link) == PERSON_LINKS)
        return person_refuse(PERSON_REASON_LINKS_FULL);
    person_note_unproven(work->after, unproven->portal, unproven->association);
    person_push(work, PERSON_FACTS, -1);
    return wf_applied();
}

/* Copies the provider's periods that count for this person, and returns their number.  A linked period or a vetting
 * (category 0) counts only if the person belongs to the association that made it.  With `only_at`, the
 * record may be a stranger's, so only what that association has on it counts. */
static int32_t spans_that_count(const struct person_work *work, const char *only_at,
                                struct person_span spans[static PERSON_SPANS])
{
    int32_t count = 0;
    for (int32_t i = 0; i < work->event->is.provided.span_count; i++) {
        const struct person_span *span = &work->event->is.provided.spans[i];
        if (only_at &&
            strcmp(span->linked_at[0] ? span->linked_at : span->association, only_at) != 0)
            continue;
        if ((!span->linked_at[0] || person_belongs_to(work->after, span->linked_at)) &&
            (span->category > 0 || person_belongs_to(work->after, span->association)))
            spans[count++] = *span;
    }
    return count;
}

/* Applies the periods that a provider's record has sent.  Each entry of supervision by that provider is passed to
 * renewal if it was waiting for them, or if its `categories` or `unchecked_at` change. */
struct wf_verdict person_rule_provider_notice(struct person_work *work)
{
    struct person_state *after = work->after;
    const char *provider = work->event->is.provided.provider;
    bool has_changes = false;
    if (!provider[0])
        return wf_ignored();
    if (work->event->is.provided.linked_at[0])
        return person_take_linked(work);
    struct person_span spans[PERSON_SPANS];
    for (int32_t i = 0; i < after->activity_count; i++) {
        struct person_activity *activity = &after->activities[i];
        if (activity->rsc == 0 || strcmp(activity->provider, provider) != 0)
            continue;
        bool is_unproven =
            person_associations_have(&work->event->is.provided.unproven, activity->unproven_at);
        const char *unchecked_at = is_unproven ? "" : work->event->is.provided.unchecked_at;
        int32_t count = spans_that_count(work, is_unproven ? activity->unproven_at : NULL, spans);
        uint32_t categories = person_endorsed_as(spans, count, activity->from, activity->until);
        if (!activity->is_asked && activity->categories == categories &&
            strcmp(activity->unchecked_at, unchecked_at) == 0)
            continue;
        activity->is_asked = false;
        activity->categories = categories;
        memset(activity->unchecked_at, 0, sizeof activity->unchecked_at);
        memcpy(activity->unchecked_at, unchecked_at, strlen(unchecked_at));
        pass_to_all(work, i);
        has_changes = true;
    }
    return has_changes ? wf_applied() : wf_ignored();
}
