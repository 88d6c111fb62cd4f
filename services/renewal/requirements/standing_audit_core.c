/* Audits, in which a person shows the records behind their hours. One opens when a renewal is drawn by lot, when the
 * hours entered for an attested renewal fall short, or when staff order it (`ordered`). `audit` is then ASKED until
 * staff enter a result or its time runs out. Once the `records` have come, it waits for the office, and has no deadline.
 * A satisfied audit goes back to NONE. A FAILED one blocks renewal, or
 * lapses the endorsements if the policy says so. While nothing is active, an audit is put off as NEXT, and `aside`
 * keeps what is needed to resume it. `result` keeps the state before the last result, for its Undo. */
#include "standing_rules.h"

#include <string.h>

enum { PERCENT = 100, SEED_BYTES = 8 };

/* The journal stores these bytes with the event, so anyone can repeat the draw. */
static uint64_t seed_of(const struct standing_event *event)
{
    uint64_t seed = 0;
    for (int i = 0; i < SEED_BYTES; i++)
        seed = seed << 8 | event->meta.entropy[i];
    return seed;
}

/* Whether all hours ended by the day of a reinstatement. They were entered for that, so they are no
 * reason to audit the renewal after it. */
static bool has_only_hours_of_return(const struct standing *standing,
                                     const struct standing_designation *one)
{
    return one->since == standing->before_return.on && one->leave_on == 0 &&
           !ANY(hours, activities, standing,
                hours->until > one->since && hours->until <= one->term.renewal_on);
}

/* Bits of the designations whose last renewal was attested, although the hours entered for it fall short. */
static unsigned short_of_hours(const struct standing_work *work, unsigned designations)
{
    unsigned found = 0;
    for (int32_t i = 0; i < work->after->designation_count; i++) {
        struct standing_designation one = work->after->designations[i];
        one.term = one.last;
        if ((designations >> i & 1) == 0 || one.term.renewal_on == 0 ||
            !standing_edition(work->association, one.term.due)->renewal_attested)
            continue;
        struct standing_hours hours = standing_hours_if_confirmed(work, &one);
        if (hours.is_entered && hours.lacks != STANDING_BECAUSE_NONE &&
            !has_only_hours_of_return(work->after, &one))
            found |= 1u << i;
    }
    return found;
}

bool standing_audit_is_short(const struct standing_work *work)
{
    return work->after->audit >= STANDING_AUDIT_ASKED && work->after->is_audit_short &&
           short_of_hours(work, UINT16_MAX) != 0;
}

/* The designations that an audit is about: those of the audited renewal, or all of them if staff
 * started the audit. */
static unsigned concerned(const struct standing *standing, unsigned designations)
{
    wf_date due = standing->ordered.is_so ? 0 : standing->audited_due;
    unsigned renewed =
        THOSE(one, standing, due != 0 && (one->last.due == due || one->reopened.due == due));
    return (designations & renewed) != 0 ? designations & renewed : designations;
}

/* The first day whose hours are audited: the start of the cycle that was renewed last, or else of
 * the first. For an imported person, that is the cycle before the import's. */
static wf_date audited_from(const struct standing_work *work,
                            const struct standing_designation *one)
{
    if (one->last.due != 0) /* all that the renewal counted */
        return one->last.hours_from;
    wf_date from = one->term.hours_from;
    if (one->imported_on != 0)
        from = standing_hours_begin(work, from - 1);
    while (from > work->today)
        from = standing_hours_begin(work, from - 1);
    /* A leave within a cycle does not shorten it. */
    bool is_whole = one->leave_on >= from && one->since <= one->leave_until;
    wf_date began = is_whole || one->since < one->endorsed_on ? one->endorsed_on : one->since;
    return from > began ? from : began;
}

/* The first day whose hours an audit covers: the earliest among the designations that were renewed last. The
 * others do not count, since they may not be renewed yet. */
wf_date standing_audit_from(const struct standing_work *work, unsigned designations)
{
    wf_date from = 0, due = 0;
    FOR_EACH_OF (one, work->after, designations) {
        if (one->last.due < due)
            continue;
        wf_date own = audited_from(work, one);
        if (from == 0 || one->last.due > due || own < from)
            from = own;
        due = one->last.due;
    }
    return from;
}

wf_date standing_audit_waits_since(const struct standing *standing)
{
    return standing->audit == STANDING_AUDIT_ASKED
               ? (wf_date)wf_earlier(standing->records.uploaded_on, standing->records.marked_on)
               : 0;
}

wf_date standing_audit_last_day(const struct standing *standing)
{
    return standing_audit_waits_since(standing) == 0 ? standing->audit_until : 0;
}

bool standing_audit_is_pending(const struct standing *standing)
{
    return standing->audit == STANDING_AUDIT_ASKED || standing->aside.audit == STANDING_AUDIT_ASKED;
}

/* If the records have come already, the letter says that instead. */
static void ask_for_records(struct standing_work *work, unsigned designations, int32_t days)
{
    work->after->audit_until = work->today + days;
    struct standing_mail *mail = standing_mail_add(
        work, standing_audit_waits_since(work->after) != 0 ? STANDING_MAIL_AUDIT_WAITING
              : work->after->ordered.is_so                 ? STANDING_MAIL_AUDIT_ORDERED
                                                           : STANDING_MAIL_AUDIT);
    mail->designations = (uint16_t)concerned(work->after, designations);
    mail->until = work->after->audit_until;
}

static void open_audit(struct standing_work *work, unsigned designations, bool is_short)
{
    struct standing *after = work->after;
    wf_date due = after->designations[__builtin_ctz(designations)].last.due;
    after->audit = STANDING_AUDIT_ASKED;
    after->audited_due = due;
    after->audit_from = standing_audit_from(work, designations);
    after->is_audit_short = is_short;
    after->records = (struct standing_records){0};
    memset(&after->ordered, 0, sizeof after->ordered);
    work->effects->audit_changed = true;
    ask_for_records(work, designations,
                    standing_edition(work->association, due)->audit_answer_days);
}

static unsigned active_designations(const struct standing *standing)
{
    return standing_with_status(standing, STANDING_BIT(ACTIVE));
}

static unsigned blocked_designations(const struct standing *standing)
{
    return THOSE(one, standing, one->overdue && standing_audit_blocks(standing, one));
}

static void send_audit_letter(struct standing_work *work, enum standing_template letter)
{
    unsigned active = active_designations(work->after);
    standing_mail_add(work, letter)->designations =
        (uint16_t)concerned(work->after, active != 0 ? active : blocked_designations(work->before));
}

/* Resumes an audit that was set aside while nothing was active. */
static void resume_set_aside(struct standing_work *work, unsigned designations)
{
    struct standing *after = work->after;
    int32_t days = after->aside.audit_days;
    if (after->audit != STANDING_AUDIT_NEXT || after->aside.audit < STANDING_AUDIT_ASKED)
        return;
    after->audit = after->aside.audit;
    work->effects->audit_changed = true;
    if (after->audit == STANDING_AUDIT_ASKED)
        ask_for_records(work, designations, standing_fair_days(work, days));
    else
        send_audit_letter(work, STANDING_MAIL_AUDIT_FAILED);
}

bool standing_audit_has_failed(const struct standing *standing)
{
    return standing->audit == STANDING_AUDIT_FAILED ||
           standing->aside.audit == STANDING_AUDIT_FAILED;
}

static bool precedes_failure(const struct standing_designation *one, wf_date due)
{
    return one->reopened.precedes_failure && one->reopened.due == due;
}

/* Opens an audit of the `renewed` designations if the lot falls on them, if one is owed (NEXT), or if their
 * attested hours fall short. An association that draws no audits still audits short hours, also after a
 * postponement. */
void standing_audit_draw(struct standing_work *work, const struct wf_edition *edition,
                         unsigned renewed)
{
    struct standing *after = work->after;
    const struct standing_designation *first = &after->designations[__builtin_ctz(renewed)];
    bool draws = edition->audit_percent > 0;
    /* A new audit of the same renewal would wipe out the result. */
    if (standing_audit_has_failed(after) && precedes_failure(first, first->last.due))
        return;
    if (after->aside.audit == STANDING_AUDIT_ASKED && after->ordered.is_so)
        resume_set_aside(work, renewed);
    if (after->audit == STANDING_AUDIT_ASKED && !after->ordered.is_so)
        return;
    if (draws)
        after->audit_seed = seed_of(work->event);
    bool is_drawn = (int32_t)(after->audit_seed % PERCENT) < edition->audit_percent;
    bool is_owed = after->audit == STANDING_AUDIT_NEXT &&
                   (draws || after->is_audit_short || after->ordered.is_so);
    bool is_short = short_of_hours(work, renewed) != 0;
    /* Hours belong to the person, so a satisfied audit covers every endorsement of that renewal. */
    bool is_confirmed =
        after->audit == STANDING_AUDIT_NONE && after->audited_due == first->last.due;
    if (is_confirmed || !(is_drawn || is_owed || is_short))
        return;
    if (after->audit != STANDING_AUDIT_ASKED) {
        open_audit(work, renewed, is_short);
        after->ordered.was_owed = is_short && (is_drawn || is_owed);
        return;
    }
    /* The audit that staff started now serves this renewal too, so they cannot undo it. */
    after->audited_due = first->last.due;
    after->ordered.was_owed = true;
    after->ordered.was_short = is_short;
}

/* Schedules a recount if the entry ends within the period of an attested renewal. The recount runs with the
 * letter about missing items, since a portal may send the hours after the form, one by one. */
void standing_audit_schedule_recount(struct standing_work *work,
                                     const struct standing_activity *activity)
{
    FOR_EACH (one, designations, work->after) {
        if (activity->until < one->last.hours_from || activity->until > one->last.renewal_on ||
            !standing_edition(work->association, one->last.due)->renewal_attested)
            continue;
        work->after->recounts = true;
        standing_schedule_missing_letter(work);
    }
}

/* Opens an audit if the hours of an attested renewal now fall short. Each is audited only once. */
void standing_audit_recount(struct standing_work *work)
{
    struct standing *after = work->after;
    if (!after->recounts || (after->cycle.due == 0 && after->aside.due != 0))
        return; /* for an inactive person, the recount waits for an Undo */
    after->recounts = false;
    unsigned unaudited =
        active_designations(after) & THOSE(one, after, one->last.due != after->audited_due);
    unsigned found = after->audit < STANDING_AUDIT_ASKED ? short_of_hours(work, unaudited) : 0;
    if (found == 0)
        return;
    bool is_owed = after->audit == STANDING_AUDIT_NEXT;
    open_audit(work, found, true);
    after->ordered.was_owed = is_owed;
}

bool standing_audit_outlasts_lapse(const struct standing *standing)
{
    return standing->phase == STANDING_LAPSED && blocked_designations(standing) != 0;
}

void standing_audit_postpone(struct standing_work *work)
{
    if (work->after->audit != STANDING_AUDIT_ASKED)
        return;
    send_audit_letter(work, STANDING_MAIL_AUDIT_POSTPONED);
    standing_audit_put_off(work->after);
}

void standing_audit_ask_again(struct standing_work *work)
{
    ask_for_records(work, active_designations(work->after), work->after->audit_until - work->today);
}

/* Reactivates the failed audit that blocks a late renewal, so that staff can settle or undo it.
 * False: there is none. */
static bool resume_failed(struct standing_work *work)
{
    if (!standing_audit_outlasts_lapse(work->after))
        return false;
    work->after->audit = STANDING_AUDIT_FAILED;
    work->after->aside.audit = STANDING_AUDIT_NONE;
    return true;
}

/* A failed audit ends the endorsements only if the policy says `audit_lapses`. */
static void fail(struct standing_work *work)
{
    struct standing *after = work->after;
    after->audit = STANDING_AUDIT_FAILED;
    after->audit_until = after->records.late_on = 0;
    FOR_EACH (one, designations, after)
        one->reopened.precedes_failure = false;
    if (wf_policy_edition(work->association, work->today)->audit_lapses)
        standing_lapse_all(work, STANDING_BIT(ACTIVE), work->today);
    else
        send_audit_letter(work, STANDING_MAIL_AUDIT_FAILED);
}

static void keep_for_undo(struct standing_work *work)
{
    struct standing *after = work->after;
    after->result.on = work->today;
    after->result.is_satisfied = work->event->audit.is_satisfied;
    after->result.was_short = after->is_audit_short;
    after->result.audit = after->audit;
    after->result.until = after->audit_until;
    after->result.audited_due = after->audited_due;
    after->result.from = after->audit_from;
    after->result.ordered = after->ordered;
    FOR_EACH (one, designations, after)
        one->due_at_result = one->status == STANDING_IS_ACTIVE || one->overdue ? one->term.due : 0;
}

/* Records that came after the failure do not satisfy the audit either, so it stays as it is.  The letter is only true
 * of someone who is active. */
static struct wf_verdict refuse_late_records(struct standing_work *work)
{
    if (standing_is_future(work))
        return standing_refuse(STANDING_BECAUSE_DATE_IMPLAUSIBLE);
    work->after->records.late_on = 0;
    if (active_designations(work->after) != 0)
        send_audit_letter(work, STANDING_MAIL_AUDIT_FAILED);
    return wf_applied();
}

struct wf_verdict standing_audit_answer(struct standing_work *work)
{
    struct standing *after = work->after;
    if (!work->event->audit.is_satisfied && standing_audit_has_failed(after) &&
        after->records.late_on != 0)
        return refuse_late_records(work);
    if (after->phase == STANDING_LAPSED && !resume_failed(work))
        return standing_refuse(STANDING_BECAUSE_LAPSED);
    if (after->audit != STANDING_AUDIT_ASKED && after->audit != STANDING_AUDIT_FAILED)
        return standing_refuse(STANDING_BECAUSE_NO_AUDIT);
    if (standing_is_future(work))
        return standing_refuse(STANDING_BECAUSE_DATE_IMPLAUSIBLE);
    if (!work->event->audit.is_satisfied && after->audit == STANDING_AUDIT_FAILED)
        return wf_ignored();
    keep_for_undo(work);
    work->effects->audit_changed = true;
    after->audit_until = 0;
    if (!work->event->audit.is_satisfied) {
        fail(work);
        return wf_applied();
    }
    send_audit_letter(work, STANDING_MAIL_AUDIT_CLEARED);
    after->audit = STANDING_AUDIT_NONE;
    memset(&after->ordered, 0, sizeof after->ordered);
    standing_cycle_try(work);
    return wf_applied();
}

static bool has_lapsed_by_result(const struct standing *standing,
                                 const struct standing_designation *one)
{
    return standing->phase == STANDING_LAPSED && !standing_is_barred(standing) &&
           !standing->result.is_satisfied && one->status == STANDING_IS_LAPSED && !one->overdue &&
           one->since == standing->result.on && one->due_at_result != 0;
}

/* Whether the last result settled a failed audit that had blocked this missed renewal. */
static bool was_unblocked(const struct standing *standing, const struct standing_designation *one)
{
    return standing->phase == STANDING_LAPSED && standing->result.is_satisfied &&
           standing->result.audit == STANDING_AUDIT_FAILED && one->overdue &&
           one->due_at_result == one->term.due && one->term.due == standing->last.due &&
           one->since <= standing->result.on;
}

bool standing_audit_can_undo_result(const struct standing *standing)
{
    bool has_active = false, has_renewed = false;
    if (standing->result.on == 0)
        return false;
    FOR_EACH (one, designations, standing) {
        if (has_lapsed_by_result(standing, one) || was_unblocked(standing, one))
            return true;
        if (one->status != STANDING_IS_ACTIVE || one->due_at_result == 0)
            continue;
        if (one->last.due > one->due_at_result)
            return false; /* only the last renewal can reopen */
        has_active = true;
        has_renewed |= one->last.due == one->due_at_result;
    }
    /* Something must be active. A failure can then be undone as long as the audit is still
     * FAILED. */
    if (!has_active || !standing->result.is_satisfied)
        return has_active && standing->audit == STANDING_AUDIT_FAILED;
    /* An open audit blocks the Undo, unless it belongs to the renewal that the Undo reopens. */
    return standing->audit < STANDING_AUDIT_ASKED ||
           (standing->audit == STANDING_AUDIT_ASKED && !standing->ordered.is_so && has_renewed &&
            standing->result.audit == STANDING_AUDIT_FAILED);
}

static void take_back_lapse(struct standing_work *work)
{
    struct standing *after = work->after;
    FOR_EACH (one, designations, after) {
        if (has_lapsed_by_result(after, one))
            standing_undo_lapse(work, one);
    }
    standing_cycle_settle(work);
    standing_resume_cycle(work, after->result.on);
    standing_notify(work, STANDING_MAIL_RESTORED, active_designations(after),
                    standing_renew_by(work));
}

/* Restores a failed audit after an Undo. If the person has lapsed, the lapse letter names it. */
static void fail_again(struct standing_work *work)
{
    struct standing *after = work->after;
    if (after->cycle.due != 0)
        send_audit_letter(work, STANDING_MAIL_AUDIT_FAILED);
    FOR_EACH (one, designations, after)
        one->reopened.precedes_failure |=
            standing_is_reopened(one) && one->term.due < one->due_at_result;
    if (after->cycle.due != 0)
        standing_recheck_last_renewal(work, STANDING_LOST_AUDIT);
    if (after->cycle.due != 0)
        return;
    after->aside.due = after->last.due;
    after->aside.audit = STANDING_AUDIT_FAILED;
    standing_audit_put_off(after);
    unsigned blocked = blocked_designations(after);
    if (work->before->cycle.due == 0 && blocked != 0)
        standing_notify(work, STANDING_MAIL_LAPSED, blocked,
                        after->designations[__builtin_ctz(blocked)].since);
}

struct wf_verdict standing_audit_undo_result(struct standing_work *work)
{
    struct standing *after = work->after;
    int32_t days = after->result.until - after->result.on;
    if (!standing_audit_can_undo_result(after))
        return standing_refuse(STANDING_BECAUSE_RESULT_STAYS);
    standing_note_slip(work, after->result.on);
    if (after->cycle.due == 0 && !after->result.is_satisfied)
        take_back_lapse(work);
    after->audit = after->result.audit;
    after->audit_until = 0;
    after->audited_due = after->result.audited_due;
    after->audit_from = after->result.from;
    after->is_audit_short = after->result.was_short;
    after->ordered = after->result.ordered;
    memset(&after->result, 0, sizeof after->result);
    work->effects->audit_changed = true;
    if (after->audit == STANDING_AUDIT_FAILED) {
        fail_again(work);
    } else {
        ask_for_records(work, active_designations(after), standing_fair_days(work, days));
        standing_cycle_try(work);
    }
    return wf_applied();
}

/* Staff start an audit. It needs no renewal on record, since an imported person has none here. */
struct wf_verdict standing_audit_order(struct standing_work *work)
{
    struct standing *after = work->after;
    if (after->audit >= STANDING_AUDIT_ASKED)
        return standing_refuse(STANDING_BECAUSE_AUDIT_OPEN);
    if (standing_is_unreleased(after))
        return standing_refuse(STANDING_BECAUSE_UNRELEASED);
    after->ordered.is_so = true;
    after->ordered.was_owed = after->audit == STANDING_AUDIT_NEXT;
    after->ordered.was_short = after->is_audit_short;
    after->audit = STANDING_AUDIT_ASKED;
    after->audit_from = standing_audit_from(work, active_designations(after));
    after->is_audit_short = false;
    after->records = (struct standing_records){0};
    work->effects->audit_changed = true;
    ask_for_records(work, active_designations(after),
                    wf_policy_edition(work->association, work->today)->audit_answer_days);
    return wf_applied();
}

/* Whether the audit opened only for short hours, which have since been removed or made up. */
static bool has_lost_its_cause(const struct standing_work *work)
{
    const struct standing *standing = work->after;
    return standing->is_audit_short && !standing->ordered.is_so && !standing->ordered.was_owed &&
           short_of_hours(work, UINT16_MAX) == 0;
}

bool standing_audit_can_withdraw(const struct standing_work *work)
{
    const struct standing *standing = work->after;
    bool serves_draw = standing->audited_due != 0 &&
                       ANY(one, designations, standing, one->last.due == standing->audited_due);
    return has_lost_its_cause(work) ||
           (standing->ordered.is_so && !(standing->ordered.was_owed && serves_draw));
}

struct wf_verdict standing_audit_withdraw(struct standing_work *work)
{
    struct standing *after = work->after;
    if (after->phase == STANDING_LAPSED && !resume_failed(work))
        return standing_refuse(STANDING_BECAUSE_NO_ACTIVE);
    if (after->audit < STANDING_AUDIT_ASKED || !standing_audit_can_withdraw(work))
        return standing_refuse(STANDING_BECAUSE_AUDIT_DRAWN);
    send_audit_letter(work, STANDING_MAIL_AUDIT_WITHDRAWN);
    if (!after->ordered.is_so)
        after->audited_due = 0; /* so that short hours can open an audit again */
    after->audit = after->ordered.was_owed ? STANDING_AUDIT_NEXT : STANDING_AUDIT_NONE;
    after->is_audit_short = after->ordered.was_short;
    after->audit_until = 0;
    memset(&after->ordered, 0, sizeof after->ordered);
    if (!after->result.is_satisfied)
        memset(&after->result, 0, sizeof after->result);
    work->effects->audit_changed = true;
    standing_cycle_try(work);
    return wf_applied();
}

void standing_audit_undo_with_import(struct standing_work *work)
{
    if (work->event->undoes_import && work->after->audit >= STANDING_AUDIT_ASKED &&
        has_lost_its_cause(work))
        (void)standing_audit_withdraw(work);
}

/* An upload does not undo a failure, but staff must look at it.  If they undo the failure, the records have come. */
static struct wf_verdict note_late_records(struct standing_work *work)
{
    struct standing_records *records = &work->after->records;
    if (records->late_on == work->today)
        return wf_ignored();
    records->late_on = work->today;
    records->uploaded_on = (wf_date)wf_earlier(records->uploaded_on, work->today);
    return wf_applied();
}

/* Notes that the records have come, or takes back the mark of staff. An upload counts even if it is removed later. If
 * the deadline applies again, the person gets fair time, since they were told that they had none. */
struct wf_verdict standing_audit_records(struct standing_work *work)
{
    const struct standing_event *event = work->event;
    struct standing *after = work->after;
    wf_date *on =
        event->records.is_upload ? &after->records.uploaded_on : &after->records.marked_on;
    if (event->records.is_upload && standing_audit_has_failed(after))
        return note_late_records(work);
    if (!standing_audit_is_pending(after))
        return event->records.is_upload ? wf_ignored() : standing_refuse(STANDING_BECAUSE_NO_AUDIT);
    if ((*on == 0) == event->is_undone)
        return wf_ignored();
    standing_note_slip(work, *on);
    *on = event->is_undone ? 0 : work->today;
    if (standing_audit_last_day(after) == standing_audit_last_day(work->before))
        return wf_applied();
    work->effects->audit_changed = true;
    if (event->is_undone)
        ask_for_records(work, active_designations(after),
                        standing_fair_days(work, after->audit_until - work->today));
    else
        send_audit_letter(work, STANDING_MAIL_AUDIT_WAITING);
    return wf_applied();
}

wf_time standing_audit_ends(const struct standing_work *work)
{
    if (standing_audit_last_day(work->after) == 0 ||
        standing_waits(work->after, STANDING_END_AUDIT))
        return WF_NEVER;
    return standing_midnight(work, work->after->audit_until + 1);
}

struct wf_verdict standing_audit_overdue(struct standing_work *work)
{
    memset(&work->after->result, 0, sizeof work->after->result); /* it was of an earlier audit */
    work->effects->audit_changed = true;
    fail(work);
    return wf_applied();
}

bool standing_audit_blocks(const struct standing *standing, const struct standing_designation *one)
{
    if (precedes_failure(one, one->term.due))
        return false;
    return standing->audit == STANDING_AUDIT_FAILED ||
           (one->overdue && standing->aside.due == one->term.due &&
            standing->aside.audit == STANDING_AUDIT_FAILED);
}

void standing_audit_put_off(struct standing *standing)
{
    if (standing->audit != STANDING_AUDIT_NONE)
        standing->audit = STANDING_AUDIT_NEXT;
    standing->audit_until = 0;
}

void standing_audit_keep(struct standing_work *work)
{
    const struct standing *before = work->before;
    work->after->aside.audit = before->audit;
    work->after->aside.audit_days =
        before->audit_until != 0 ? before->audit_until - work->today : 0;
}

/* Puts off the audit. If staff started it and a designation has just missed its renewal, it is also set aside
 * and the person is told. Such an audit may be about other hours, so an audit of the next renewal cannot replace
 * it. */
void standing_audit_suspend(struct standing_work *work)
{
    struct standing *after = work->after;
    unsigned lapsed = THOSE(one, after, one->overdue) & active_designations(work->before);
    if (lapsed != 0 && after->audit == STANDING_AUDIT_ASKED && after->ordered.is_so) {
        standing_audit_keep(work);
        standing_mail_add(work, STANDING_MAIL_AUDIT_POSTPONED)->designations = (uint16_t)lapsed;
    }
    standing_audit_put_off(after);
}

void standing_audit_resume(struct standing_work *work, unsigned designations)
{
    resume_set_aside(work, designations);
    if (work->after->asks_at == 0)
        standing_audit_recount(work);
}

/* A transfer back that is not an Undo brings the current audit along, so the one that was set aside
 * here is dropped. */
void standing_audit_come_back(struct standing_work *work)
{
    struct standing *after = work->after;
    if (after->cycle.due == 0 || after->aside.audit < STANDING_AUDIT_ASKED)
        return;
    if (standing_other_association(work->event)[0] == '\0')
        resume_set_aside(work, active_designations(after));
    after->aside.audit = STANDING_AUDIT_NONE;
    after->aside.audit_days = 0;
}
