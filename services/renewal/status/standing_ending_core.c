/* Ends all of a person's endorsements, after a death, a resignation, a retirement, or a move away. The second half
 * archives one endorsement, or removes it as a mistake. take_out() saves a designation's state in `ended`, and
 * bring_back() restores it for an Undo. Endings are numbered, and an Undo takes back the latest. A death is also kept
 * in `died_on`: while that is set, each step ends whatever has arrived, and sends no letter. */
#include "standing_rules.h"

#include <string.h>

/* ---- endings ---- */

#define CAN_END (~(STANDING_BIT(NOTHING) | STANDING_BIT(ARCHIVED) | STANDING_BIT(ERASED)))

static bool can_end(const struct standing_designation *one)
{
    return (CAN_END >> one->status & 1) != 0;
}

const struct standing_designation *standing_last_ended(const struct standing *standing)
{
    const struct standing_designation *last = NULL;
    FOR_EACH (one, designations, standing) {
        if (one->ended.by != STANDING_ENDED_BY_NOTHING &&
            (last == NULL || one->ended.number > last->ended.number))
            last = one;
    }
    return last;
}

bool standing_has_ended(const struct standing *standing)
{
    return !standing_with_status(standing, CAN_END) &&
           (standing->died_on != 0 || standing_last_ended(standing) != NULL);
}

/* Gives a designation the status `to`, and saves what bring_back() needs to undo that. */
static void take_out(struct standing_work *work, struct standing_designation *one,
                     enum standing_status to, wf_date on)
{
    one->ended.recorded_on = work->today;
    one->ended.status = one->status;
    one->ended.since = one->since;
    one->ended.return_on = work->after->return_on;
    one->ended.was_overdue = one->overdue;
    one->overdue = false;
    standing_stop(work, one, to, on);
}

/* Archives all designations, and returns their bits. A sanction stays in force, so that no one can
 * escape it by resigning. */
static unsigned end_all(struct standing_work *work, enum standing_ending by, wf_date on)
{
    struct standing *after = work->after;
    const struct standing_designation *last = standing_last_ended(after);
    int32_t number = last != NULL ? last->ended.number + 1 : 1;
    unsigned ended = standing_with_status(after, CAN_END);
    FOR_EACH_OF (one, after, ended) {
        one->ended.by = by;
        one->ended.number = number;
        take_out(work, one, STANDING_IS_ARCHIVED, on);
    }
    if (ended == 0)
        return 0;
    after->asks_at = after->reminds_at = 0;
    standing_recompute_phase(work);
    return ended;
}

struct wf_verdict standing_end(struct standing_work *work)
{
    const struct standing_event *event = work->event;
    struct standing *after = work->after;
    if (event->ending == STANDING_ENDED_BY_DEATH) { /* the person's record has judged the date */
        after->died_on = event->dated_on;
        FOR_EACH (one, designations, after) {
            if (one->ended.by == STANDING_ENDED_BY_DEATH &&
                one->since != standing_later(event->dated_on, one->active_since))
                standing_stop(work, one, STANDING_IS_ARCHIVED, event->dated_on);
        }
        return wf_applied(); /* standing_apply_death() ends the rest */
    }
    if (event->ending == STANDING_ENDED_BY_NOTHING || event->dated_on == 0)
        return standing_refuse(STANDING_BECAUSE_ENDING_UNCLEAR);
    if (standing_is_ahead(work))
        return standing_plan_ahead(work);
    if (event->dated_on > work->today)
        return standing_refuse(STANDING_BECAUSE_DATE_IMPLAUSIBLE);
    if (ANY(one, designations, after, can_end(one) && event->dated_on < one->endorsed_on))
        return standing_refuse(STANDING_BECAUSE_ENDS_BEFORE_START);
    unsigned ended = end_all(work, event->ending, event->dated_on);
    if (ended == 0)
        return standing_refuse(STANDING_BECAUSE_NOT_ENDORSED);
    standing_notify(work, STANDING_MAIL_ENDED, ended, event->dated_on);
    return wf_applied();
}

/* After a death, whatever still arrives (a grant in flight, a joined record) is ended at once. */
void standing_apply_death(struct standing_work *work)
{
    if (work->after->died_on == 0)
        return;
    if (work->association != NULL)
        (void)end_all(work, STANDING_ENDED_BY_DEATH, work->after->died_on);
    work->effects->mail_count = 0;
}

/* Refuses an event that needs an endorsement, if all of them have ended. Without this check, the rules would
 * answer as for a lapse, and offer an impossible reinstatement. It also refuses the Undo of a change while an
 * ending covers a sanctioned designation. */
enum standing_reason standing_ended_refusal(const struct standing_work *work)
{
    const struct standing *standing = work->after;
    enum standing_kind kind = work->event->kind;
    if (kind == STANDING_ON_CHANGE_WITHDRAWN &&
        ANY(one, designations, standing, one->ended.status == STANDING_IS_SANCTIONED))
        return STANDING_BECAUSE_UNDO_ENDING_FIRST;
    bool needs_endorsement =
        kind == STANDING_ON_SUBMITTED || kind == STANDING_ON_FEE || kind == STANDING_ON_ETHICS ||
        kind == STANDING_ON_ARCHIVED || kind == STANDING_ON_UNARCHIVED ||
        kind == STANDING_ON_LEAVE || kind == STANDING_ON_RETIRED ||
        kind == STANDING_ON_REINSTATEMENT || kind == STANDING_ON_TRANSFERRED ||
        kind == STANDING_ON_EXTENDED || kind == STANDING_ON_EXCEPTION ||
        kind == STANDING_ON_REMINDED || kind == STANDING_ON_LINK_WANTED ||
        kind == STANDING_ON_AUDIT || kind == STANDING_ON_AUDIT_ORDERED ||
        kind == STANDING_ON_SIGNATURE_DECIDED || kind == STANDING_ON_CORRECTED ||
        kind == STANDING_ON_MISTAKEN ||
        (kind == STANDING_ON_ENDED && work->event->ending != STANDING_ENDED_BY_DEATH);
    if (!needs_endorsement || !standing_has_ended(standing) || standing_is_always_taken(work) ||
        standing_waives_debt(work->event))
        return STANDING_BECAUSE_NONE;
    return standing->died_on != 0 ? STANDING_BECAUSE_DIED : STANDING_BECAUSE_ENDED;
}

/* Undoes take_out(). Returns the date of a request to return that was open then, or 0. */
static wf_date bring_back(struct standing_work *work, struct standing_designation *one)
{
    wf_date return_on = one->ended.return_on;
    one->status = one->ended.status;
    one->since = one->ended.since;
    one->overdue = one->ended.was_overdue;
    standing_note_slip(work, one->ended.recorded_on);
    if (one->status == STANDING_IS_ON_LEAVE)
        standing_give_leave_time(work, one, one->ended.recorded_on);
    memset(&one->ended, 0, sizeof one->ended);
    standing_report(work, one);
    return return_on;
}

/* Tells the person that an ending was undone. If they were never told of it, as after a death
 * recorded by mistake, they only get a reminder of an open renewal. */
static void notify_ending_undone(struct standing_work *work, unsigned back, bool was_silent)
{
    unsigned active = standing_with_status(work->after, STANDING_BIT(ACTIVE));
    if (was_silent) {
        if (work->after->phase == STANDING_OPEN || work->after->phase == STANDING_GRACE)
            (void)standing_cycle_mail(work, STANDING_MAIL_REMINDER, work->after->cycle.due);
        return;
    }
    if ((back & ~active) != 0)
        standing_mail_add(work, STANDING_MAIL_UNENDED)->designations = (uint16_t)(back & ~active);
    if ((back & active) != 0)
        standing_notify(work, STANDING_MAIL_RESTORED, back & active, standing_renew_by(work));
}

/* Resumes the renewal after the Undo of an ending or a removal that was entered on `from`, and sends the letters
 * about the designations in `back`. `was_silent` says that no letter announced what is undone. */
static void resume_after_undo(struct standing_work *work, wf_date from, unsigned back,
                              bool was_silent)
{
    struct standing *after = work->after;
    if (after->cycle.due != work->before->cycle.due)
        standing_resume_cycle(work, from);
    notify_ending_undone(work, back, was_silent);
    if (ANY(one, designations, after,
            one->leave_until !=
                work->before->designations[INDEX_OF(one, designations, after)].leave_until))
        standing_notify_leave(work);
    standing_restore_aside(work);
    standing_try(work);
}

/* No letter is sent while a death is on record, so after its Undo, tell of any sanction. */
static void notify_sanction_again(struct standing_work *work, unsigned back)
{
    const struct standing *after = work->after;
    if (after->phase != STANDING_SANCTIONED)
        return;
    FOR_EACH_OF (one, after, standing_with_status(after, STANDING_BIT(SANCTIONED)))
        standing_notify_sanctioned(work, one);
    const struct standing_sanction *first = FIRST(one, sanctions, after, one->lifted_on == 0);
    if (first != NULL && work->effects->mail_count == 0)
        standing_notify(work, STANDING_MAIL_SANCTION, back, first->on);
}

struct wf_verdict standing_undo_end(struct standing_work *work)
{
    struct standing *after = work->after;
    const struct standing_designation *last = standing_last_ended(after);
    bool is_death = work->event->ending == STANDING_ENDED_BY_DEATH;
    if (is_death && after->died_on == 0)
        return wf_ignored();
    if (!is_death && (after->died_on != 0 || last == NULL))
        return standing_refuse(after->died_on != 0 ? STANDING_BECAUSE_DIED
                                                   : STANDING_BECAUSE_CHANGE_UNKNOWN);
    int32_t number = last != NULL ? last->ended.number : 0;
    wf_date from = work->today, return_on = 0;
    unsigned back = 0;
    after->died_on = 0;
    FOR_EACH (one, designations, after) {
        /* The Undo of a death brings back all that it ended. Any other brings back the latest
         * ending. */
        if (is_death ? one->ended.by != STANDING_ENDED_BY_DEATH : one->ended.number != number)
            continue;
        from = one->ended.recorded_on < from ? one->ended.recorded_on : from;
        return_on = bring_back(work, one);
        if (one->status == STANDING_IS_ARCHIVED)
            continue;                            /* its emerging status has ended since */
        standing_keep_under_sanction(work, one); /* it may have been reported after the ending */
        back |= standing_bit(after, one);
    }
    if (back == 0)
        return wf_applied();
    standing_note_slip(work, from);
    standing_recompute_phase(work);
    if (after->cycle.due == 0 && after->phase != STANDING_SANCTIONED)
        standing_restore_way_back(after,
                                  &(struct standing_way_back){after->lifted_on, 0, return_on});
    if (is_death && !standing_is_unreleased(after))
        notify_sanction_again(work, back);
    resume_after_undo(work, from, back, is_death);
    return wf_applied();
}

/* ---- one endorsement alone ---- */

bool standing_is_taken_out(const struct standing_designation *one)
{
    return one->ended.by == STANDING_ENDED_BY_NOTHING && one->ended.recorded_on != 0;
}

bool standing_is_removable(const struct standing_designation *one)
{
    return one->imported_on != 0 && one->also.on == 0 &&
           (one->status == STANDING_IS_ACTIVE || one->status == STANDING_IS_LAPSED ||
            one->status == STANDING_IS_EMERITUS);
}

/* Archives one designation, or with NOTHING removes it, so that standing_repair() can undo that. */
static void set_apart(struct standing_work *work, struct standing_designation *one,
                      enum standing_status to)
{
    /* A designation that missed its renewal ends on its due date, in place of the lapse, if staff say that it was given
     * up in time.  No one can remove their own lapse. */
    bool is_entered_late =
        to == STANDING_IS_ARCHIVED && one->overdue && !work->event->archive.is_own;
    take_out(work, one, to, is_entered_late ? one->term.due : work->today);
    if (to == STANDING_IS_ARCHIVED)
        standing_notify(work, STANDING_MAIL_GIVEN_UP, standing_bit(work->after, one), one->since);
    standing_recompute_phase(work);
    /* The wait for the release held up the other endorsements too. */
    if (standing_is_unreleased(work->before) && !standing_is_unreleased(work->after))
        standing_give_time(work, work->today);
    standing_try(work);
}

struct wf_verdict standing_repair(struct standing_work *work)
{
    struct standing_designation *one = STANDING_LIKE(work->after, work->event);
    if (!work->event->is_undone) {
        if (one == NULL || one->status == STANDING_IS_NOTHING)
            return standing_refuse(STANDING_BECAUSE_NOT_HELD);
        if (!standing_is_removable(one))
            return standing_refuse(STANDING_BECAUSE_NOT_REMOVABLE);
        set_apart(work, one, STANDING_IS_NOTHING);
        return wf_applied();
    }
    if (one == NULL || !standing_is_taken_out(one))
        return standing_refuse(STANDING_BECAUSE_CHANGE_UNKNOWN);
    if (standing_is_barred(work->after) && one->ended.status != STANDING_IS_LAPSED)
        return standing_refuse(STANDING_BECAUSE_INACTIVE); /* that would get around the sanction */
    wf_date from = one->ended.recorded_on;
    bool was_silent = one->status == STANDING_IS_NOTHING; /* no letter tells of a removal */
    (void)bring_back(work, one);
    standing_recompute_phase(work);
    if (one->status == STANDING_IS_ACTIVE) {
        resume_after_undo(work, from, standing_bit(work->after, one), was_silent);
        return wf_applied();
    }
    if (!was_silent)
        notify_ending_undone(work, standing_bit(work->after, one), was_silent);
    standing_try(work);
    return wf_applied();
}

bool standing_may_give_up(const struct standing *standing, const struct standing_designation *one)
{
    return (one->status == STANDING_IS_ACTIVE || one->overdue) &&
           (standing_with_status(standing, STANDING_BIT(ACTIVE)) & ~standing_bit(standing, one)) !=
               0;
}

struct wf_verdict standing_archive(struct standing_work *work)
{
    struct standing_designation *designation = STANDING_LIKE(work->after, work->event);
    if (designation == NULL || (designation->status != STANDING_IS_ACTIVE &&
                                !(work->event->archive.can_be_undone && designation->overdue)))
        return standing_refuse(STANDING_BECAUSE_NOT_HELD);
    if (work->event->archive.is_own && !standing_may_give_up(work->after, designation))
        return standing_refuse(STANDING_BECAUSE_LAST_ENDORSEMENT);
    if (work->event->archive.can_be_undone) {
        set_apart(work, designation, STANDING_IS_ARCHIVED);
        return wf_applied();
    }
    standing_stop(work, designation, STANDING_IS_ARCHIVED, work->today);
    designation->term.renewal_on = 0;
    standing_cycle_settle(work);
    return wf_applied();
}

/* An archived category can come back until its due date, which it keeps. */
struct wf_verdict standing_unarchive(struct standing_work *work)
{
    struct standing *after = work->after;
    struct standing_designation *designation = STANDING_LIKE(after, work->event);
    if (designation != NULL && designation->status == STANDING_IS_ACTIVE)
        return standing_refuse(STANDING_BECAUSE_IS_ACTIVE);
    if (designation == NULL || designation->status != STANDING_IS_ARCHIVED ||
        designation->ended.by != STANDING_ENDED_BY_NOTHING)
        return standing_refuse(STANDING_BECAUSE_NEEDS_APPLICATION);
    if (designation->term.due < work->today)
        return standing_refuse(STANDING_BECAUSE_ARCHIVE_OVER);
    if (standing_is_barred(after))
        return standing_refuse(STANDING_BECAUSE_INACTIVE);
    struct standing_period last = standing_last_period(designation);
    memset(&designation->ended, 0, sizeof designation->ended);
    designation->status = STANDING_IS_ACTIVE;
    designation->since =
        last.gone == work->today ? last.from : work->today; /* a slip is no break */
    standing_report(work, designation);
    standing_cycle_settle(work);
    standing_restore_aside(work);
    return wf_applied();
}
