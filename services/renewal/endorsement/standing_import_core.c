/* Handles the three events of an import, by which an association brings in its existing endorsements. standing_import()
 * stores one endorsement as `unreleased`: the standing then meets no deadline, and its letters are muted, while staff
 * check the list. standing_release() ends that wait, and gives the person time to renew. standing_withdraw_import()
 * takes the endorsement out again, within STANDING_UNDO_DAYS. An imported designation keeps the ID of its import in
 * `application`. */
#include "standing_rules.h"

#include <string.h>

bool standing_is_unreleased(const struct standing *standing)
{
    return ANY(one, designations, standing, one->unreleased && !standing_is_taken_out(one));
}

bool standing_is_undated(const struct standing_designation *one)
{
    return one->imported_as && one->status == one->imported_as && one->since == one->imported_on &&
           (one->status == STANDING_IS_ON_LEAVE || one->term.due >= one->imported_on);
}

bool standing_has_assumed_due(const struct standing_designation *one)
{
    return one->assumed_due != 0 && one->term.due == one->assumed_due &&
           one->status != STANDING_IS_ACTIVE && !one->overdue &&
           one->active_since <= one->imported_on;
}

bool standing_is_assumed_start(const struct standing_designation *one, wf_date day)
{
    return day != 0 && day == one->assumed_start;
}

/* Whether the event lists the designation just as it was imported before: with the same start, status, and due
 * date. A due date that was renewed since still matches. Before the release, another end of a leave is a
 * correction. */
static bool repeats_import(const struct standing_designation *one,
                           const struct standing_event *event)
{
    bool has_same_due =
        event->import.renewed_until == 0
            ? one->assumed_due != 0
            : !standing_has_assumed_due(one) && (one->term.due == event->import.renewed_until ||
                                                 one->last.due == event->import.renewed_until);
    bool corrects_leave = one->unreleased && one->status == STANDING_IS_ON_LEAVE &&
                          one->leave_until != event->import.leave_until;
    return one->imported_on != 0 && one->endorsed_on == event->import.endorsed_on &&
           standing_is_assumed_start(one, event->import.endorsed_on) ==
               event->import.is_start_assumed &&
           one->imported_as == event->import.status && has_same_due && !corrects_leave;
}

/* The leave's first day is unknown, so its length is judged from today. */
static enum standing_reason leave_refusal(const struct standing_work *work)
{
    int32_t months = wf_policy_edition(work->association, work->today)->leave_months_max;
    wf_date until = work->event->import.leave_until;
    if (months == 0)
        return STANDING_BECAUSE_LEAVE_NOT_OFFERED;
    if (work->after->phase == STANDING_SANCTIONED || standing_is_after_sanction(work->after))
        return STANDING_BECAUSE_INACTIVE;
    if (until <= work->today)
        return STANDING_BECAUSE_IMPORT_LEAVE_OVER;
    return until > wf_date_add_months(work->today, months) ? STANDING_BECAUSE_LEAVE_TOO_LONG
                                                           : STANDING_BECAUSE_NONE;
}

static enum standing_reason import_refusal(const struct standing_work *work,
                                           const struct standing_designation *one)
{
    const struct standing_event *event = work->event;
    if (one != NULL && one->status != STANDING_IS_NOTHING && !one->unreleased)
        return STANDING_BECAUSE_IMPORT_KNOWN;
    if (event->import.renewed_until == 0 && !event->import.status)
        return STANDING_BECAUSE_IMPORT_UNDATED;
    wf_date latest = standing_later(event->import.endorsed_on, event->import.reinstated_on);
    if (latest > work->today ||
        (event->import.renewed_until != 0 && latest > event->import.renewed_until))
        return STANDING_BECAUSE_DATE_IMPLAUSIBLE;
    if (event->import.status == STANDING_IS_EMERITUS &&
        !wf_policy_edition(work->association, work->today)->emeritus)
        return STANDING_BECAUSE_EMERITUS_NOT_OFFERED;
    if (event->import.status)
        return event->import.status == STANDING_IS_ON_LEAVE ? leave_refusal(work)
                                                            : STANDING_BECAUSE_NONE;
    wf_date last_day = standing_last_day(work, event->import.renewed_until);
    if (event->import.is_renewing)
        last_day = standing_later(
            last_day, wf_policy_renewing_until(
                          standing_edition(work->association, event->import.renewed_until),
                          event->import.renewed_until));
    return work->today > last_day ? STANDING_BECAUSE_IMPORT_OVER : STANDING_BECAUSE_NONE;
}

bool standing_is_imported_lapse(const struct standing_designation *one)
{
    return one->overdue && one->imported_as && one->last.due == 0 && one->term.renewal_on == 0;
}

/* Makes an imported lapse the miss of the latest renewal, which late facts or an extension can still
 * complete. A standing remembers one earlier cycle, so another designation's must not be lost.
 * After a sanction, the way back is a reinstatement. */
static void arrive_overdue(struct standing_work *work, struct standing_designation *one)
{
    struct standing *after = work->after;
    wf_date due = one->term.due;
    if (one->status != STANDING_IS_LAPSED || after->sanction_count != 0 || due >= work->today ||
        work->today > standing_due_after(work->association, due) ||
        (after->cycle.due != 0 && after->cycle.due <= due) ||
        (after->last.due != 0 && after->last.due != due))
        return;
    one->overdue = true;
    after->last.due = due;
}

/* Imports an endorsement that is not active. The list does not say since when, so the rules assume
 * the day after "renewed until", or today if that is earlier. A leave counts from today. */
static void arrive_ended(struct standing_work *work, struct standing_designation *one)
{
    const struct standing_import *import = &work->event->import;
    bool is_dated = import->status != STANDING_IS_ON_LEAVE && one->term.due < work->today;
    one->imported_as = import->status;
    standing_stop(work, one, import->status, is_dated ? one->term.due + 1 : work->today);
    if (import->status == STANDING_IS_ON_LEAVE)
        one->leave_until = import->leave_until;
}

/* A hash of the facts that serve all of a person's endorsements; 0 if there are none. An import
 * stores it, so that its Undo is blocked only by facts that arrived after the import. */
static uint32_t hash_of_shared_facts(const struct standing *standing)
{
    const struct standing_cycle *cycle = &standing->cycle;
    wf_date used_until = standing->charge_count > 0
                             ? standing->charges[standing->charge_count - 1].in_time_until
                             : 0;
    bool has_paid = standing->payment_count > 0 &&
                    standing->payments[standing->payment_count - 1].paid_on > used_until;
    const int32_t facts[] = {
        standing->return_on,       cycle->ethics_on,
        cycle->no_sanction_on,     standing_dates_of(standing, cycle->due).has_extension,
        standing->exception_count, has_paid ? standing->payment_count : 0};
    uint32_t hash = 0;
    for (size_t i = 0; i < sizeof facts / sizeof facts[0]; i++)
        hash = hash * 65599 + (uint32_t)facts[i];
    /* An audit that staff started inverts the hash, so that hashes already stored stay valid. */
    return standing->ordered.is_so ? ~hash : hash;
}

bool standing_is_of_season(const struct wf_association *association, wf_date due,
                           wf_date imported_on)
{
    const struct wf_edition *edition = standing_edition(association, due);
    return wf_date_to_civil(due).year >= wf_date_to_civil(imported_on).year ||
           standing_calendar_grace_end(edition, due) >= imported_on ||
           wf_policy_renewing_until(edition, due) >= imported_on;
}

/* The due date that an imported person has already met this season, or 0. Counting such renewals
 * keeps a mid-season import from lowering the renewal rate. */
static wf_date renewed_before(const struct standing_work *work,
                              const struct standing_designation *one)
{
    wf_date due = one->term.hours_from - 1;
    const struct wf_edition *edition = standing_edition(work->association, due);
    bool is_of_season = standing_is_of_season(work->association, due, work->today);
    unsigned exemptions = wf_policy_first_free(edition, one->applied_on, one->endorsed_on, due);
    bool was_owed = wf_policy_first_due(edition, one->applied_on, one->endorsed_on) <= due &&
                    (exemptions & WF_NEED_SUBMISSION) == 0;
    return is_of_season && was_owed ? due : 0;
}

/* Stores one imported endorsement. Its "renewed until" date becomes the due date, whatever the policy would
 * give. An `import.status` of 0 (STANDING_IS_NOTHING) means that the endorsement is active. */
struct wf_verdict standing_import(struct standing_work *work)
{
    const struct standing_event *event = work->event;
    struct standing *after = work->after;
    struct standing_designation *one = STANDING_LIKE(after, event);
    bool unlists = event->import.is_unlisted && !after->is_unlisted;
    if (unlists)
        standing_unlist(after, true);
    if (one != NULL && one->status != STANDING_IS_NOTHING && repeats_import(one, event))
        return unlists ? wf_applied() : wf_ignored();
    /* What an Undo puts back was judged when it first came.  Its correction is withdrawn by now, so a refusal would
     * leave the person with neither.  It only yields to a version that has come since. */
    if (event->import.is_restored && one != NULL && one->status != STANDING_IS_NOTHING)
        return wf_ignored();
    enum standing_reason reason =
        event->import.is_restored ? STANDING_BECAUSE_NONE : import_refusal(work, one);
    if (reason != STANDING_BECAUSE_NONE)
        return standing_refuse(reason);
    if (one == NULL)
        one = &after->designations[after->designation_count++];
    const struct standing_approval also = one->also;
    *one = (struct standing_designation){.category = event->category, .age_line = event->age_line};
    one->status = STANDING_IS_ACTIVE;
    one->since = one->active_since =
        standing_later(event->import.endorsed_on, event->import.reinstated_on);
    one->applied_on = one->endorsed_on = event->import.endorsed_on;
    one->assumed_start = event->import.is_start_assumed ? event->import.endorsed_on : 0;
    one->imported_on = work->today;
    one->unreleased = one->is_due_given = true;
    if (event->import.renewed_until == 0)
        one->assumed_due = standing_due_after(work->association, work->today - 1);
    one->term =
        standing_first_term(work, standing_later(event->import.renewed_until, one->assumed_due));
    memcpy(one->application, event->import.id, sizeof one->application);
    one->also = also;
    if (event->import.status)
        arrive_ended(work, one);
    else
        one->renewed_before = renewed_before(work, one);
    if (after->phase == STANDING_SANCTIONED && one->status != STANDING_IS_LAPSED)
        standing_arrive_sanctioned(work, one);
    if (one->status == STANDING_IS_ACTIVE)
        after->leave_until = after->return_on = 0;
    standing_report(work, one);
    standing_cycle_settle(work);
    arrive_overdue(work, one);
    if (after->phase == STANDING_NONE || after->phase == STANDING_LAPSED ||
        after->phase == STANDING_EMERITUS || after->phase == STANDING_LEAVE)
        standing_rest(work);
    one->imported_beside = event->import.spares_changed ? hash_of_shared_facts(after) : 0;
    if (event->import.spares_changed &&
        (after->died_on != 0 || one->status == STANDING_IS_SANCTIONED))
        one->imported_into = after->died_on != 0 ? STANDING_IS_ARCHIVED : STANDING_IS_SANCTIONED;
    return wf_applied();
}

static bool is_of_import(const struct standing_work *work, const struct standing_designation *one)
{
    return one->imported_on != 0 && strcmp(one->application, work->event->import.id) == 0;
}

/* Gives time when an import is released. All designations with one due date share the deadline. If
 * none of them is from this import, the deadline moves only if the wait for the release delayed the
 * first letter or outlasted the deadline. */
static void give_release_time(struct standing_work *work)
{
    struct standing *after = work->after;
    wf_date due = after->cycle.due;
    bool always_gets_time =
        after->phase == STANDING_CURRENT ||
        ANY(one, designations, after, is_of_import(work, one) && standing_is_open(one, due));
    if (due == 0 || (!always_gets_time && work->today <= standing_renew_by(work)))
        return;
    wf_date until = standing_fair_end(work, work->today);
    standing_add_time(
        work, due, (struct standing_time){.cause = STANDING_FOR_RELEASE, .on_time_until = until});
    FOR_EACH (one, designations, after) {
        if (until > due && is_of_import(work, one))
            one->released = (struct standing_released){due, until};
    }
}

/* Takes back the time that an import's release gave, unless the earlier deadline has passed. */
static void take_release_time(struct standing_work *work, const struct standing_released *gave)
{
    struct standing_cycle *cycle = &work->after->cycle;
    const struct standing_deadline longer = cycle->deadline;
    if (gave->due != 0 && gave->due == cycle->due &&
        standing_deadline_remove(&cycle->deadline, STANDING_FOR_RELEASE, gave->until) &&
        work->today > standing_renew_by(work))
        cycle->deadline = longer;
}

/* A leave that ends soon after the release gets as much time as a renewal, and its reminder at once. */
static void give_leave_time(struct standing_work *work, unsigned released)
{
    struct standing *after = work->after;
    unsigned on_leave = standing_with_status(after, STANDING_BIT(ON_LEAVE));
    if (after->phase != STANDING_LEAVE || (on_leave & released) == 0 ||
        after->leave_until > work->today + STANDING_LEAVE_DAYS)
        return;
    standing_end_leave_on(after, work->today + STANDING_LEAVE_DAYS);
    after->reminded_of = after->leave_until;
    standing_notify(work, STANDING_MAIL_LEAVE_ENDING, on_leave, 0);
}

/* Starts letters and deadlines, and leaves at least STANDING_FAIR_DAYS to renew. */
struct wf_verdict standing_release(struct standing_work *work)
{
    struct standing *after = work->after;
    unsigned imported = THOSE(one, after, is_of_import(work, one));
    if (imported == 0)
        return standing_refuse(STANDING_BECAUSE_IMPORT_UNKNOWN);
    if ((imported & THOSE(one, after, one->unreleased)) == 0)
        return wf_ignored();
    FOR_EACH_OF (one, after, imported) {
        if (one->unreleased && after->phase == STANDING_SANCTIONED && !one->imported_as)
            standing_notify_sanctioned(work, one);
        one->unreleased = false;
    }
    give_leave_time(work, imported);
    give_release_time(work);
    standing_try(work);
    return wf_applied();
}

static bool has_changed_since_import(const struct standing *standing,
                                     const struct standing_designation *one)
{
    uint32_t facts = hash_of_shared_facts(standing);
    bool has_imported_status =
        one->status == (one->imported_as ? one->imported_as : STANDING_IS_ACTIVE) ||
        (one->status == one->imported_into && one->moved.on == 0);
    if (one->status == STANDING_IS_NOTHING) /* it was removed as a mistake */
        return false;
    return !has_imported_status || one->term.renewal_on != 0 || one->last.renewal_on != 0 ||
           one->granted.category != 0 || (facts != 0 && facts != one->imported_beside);
}

struct wf_verdict standing_withdraw_import(struct standing_work *work)
{
    struct standing *after = work->after;
    bool has_found_import = false;
    FOR_EACH (one, designations, after) {
        if (!is_of_import(work, one))
            continue;
        if (work->today > one->imported_on + STANDING_UNDO_DAYS)
            return standing_refuse(STANDING_BECAUSE_IMPORT_SETTLED);
        if (!has_found_import)
            take_release_time(work, &one->released);
        /* A transferred designation would stay on the other association's registry. */
        if (one->also.on != 0 || standing_has_moved(one) ||
            (work->event->import.spares_changed && has_changed_since_import(after, one)))
            return standing_refuse(STANDING_BECAUSE_IMPORT_CHANGED);
        has_found_import = true;
        standing_vacate(work, one);
    }
    if (!has_found_import)
        return standing_refuse(STANDING_BECAUSE_IMPORT_UNKNOWN);
    standing_recompute_phase(work);
    if (after->is_unlisted_by_import && standing_with_status(after, ~STANDING_BIT(NOTHING)) == 0)
        after->is_unlisted = after->is_unlisted_by_import = false;
    /* The wait for the release held up the other endorsements too. */
    if (standing_is_unreleased(work->before) && !standing_is_unreleased(after)) {
        give_release_time(work);
        standing_try(work);
    }
    return wf_applied();
}
