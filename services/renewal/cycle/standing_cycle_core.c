/* Decides which renewal cycle runs, and renews the designations that lack nothing. A designation is one endorsement of
 * the person, and the running cycle ends on the earliest due date of the active ones. Rules call
 * standing_cycle_settle() after they change a status or a due date, and standing_try() after they store a fact that may
 * complete a renewal or a return. A renewal stores its charge, moves `term` to `last`, and begins the next term. The
 * previous cycle is tried too, since facts that are dated in time can still complete a missed renewal. */
#include "standing_rules.h"

#include "wf_fees.h"

#include <string.h>

/* The day on which an earlier renewal reopened and put the cycle ending on `due` on hold; or 0. */
static wf_date waited_since(const struct standing_work *work, wf_date due)
{
    const struct standing_designation *was =
        FIRST(one, designations, work->before,
              standing_is_reopened(one) && one->reopened.next.due == due);
    return was != NULL ? was->reopened.on : 0;
}

/* Clears the running cycle if a grant or an import is withdrawn and no designation has that cycle's due date any
 * more.  Otherwise the switch to the due date `next` would save it as `last`, in place of the cycle before, which
 * may still be judged. */
static void forget_mistaken_cycle(struct standing_work *work, wf_date next)
{
    const struct standing_event *event = work->event;
    struct standing *after = work->after;
    bool is_withdrawn =
        event->kind == STANDING_ON_GRANT_WITHDRAWN || event->kind == STANDING_ON_IMPORT_WITHDRAWN;
    if (is_withdrawn && after->last.due != 0 && (next == 0 || next > after->cycle.due) &&
        next != after->last.due &&
        !ANY(one, designations, after,
             one->status != STANDING_IS_NOTHING &&
                 (one->term.due == after->cycle.due || one->last.due == after->cycle.due)))
        memset(&after->cycle, 0, sizeof after->cycle);
}

/* A designation can arrive with the due date of a cycle that the person has already finished. The
 * saved facts of that cycle then apply again. */
static void restore_earlier_cycle(struct standing_work *work)
{
    struct standing *after = work->after;
    wf_date due = after->cycle.due;
    if (due != 0 && after->aside.last.due == due &&
        (due < work->before->cycle.due || due < after->last.due))
        memcpy(&after->cycle, &after->aside.last, sizeof after->cycle);
}

/* When an Undo restores a lapse, a signature dated after the late period counts for the return. If
 * the lapse had been ended only today, the earlier progress toward a return is restored too. */
static void resume_way_back(struct standing_work *work)
{
    struct standing *after = work->after;
    if (after->last.ethics_on > standing_last_day(work, after->last.due)) {
        after->cycle.ethics_on = after->last.ethics_on;
        after->last.ethics_on = 0;
    }
    if (after->entered.revival != work->today)
        return;
    after->cycle.ethics_on = standing_later(after->cycle.ethics_on, after->before_grant.ethics_on);
    standing_restore_way_back(after, &after->before_grant.way_back);
}

void standing_cycle_settle(struct standing_work *work)
{
    struct standing *after = work->after;
    wf_date due = standing_earliest_due(after);
    if (due == after->cycle.due)
        return;
    bool returns_to_last_cycle = due == after->last.due;
    forget_mistaken_cycle(work, due);
    standing_switch_cycle(after, due);
    if (!returns_to_last_cycle)
        restore_earlier_cycle(work);
    if (due == 0) {
        standing_audit_suspend(work);
        standing_rest(work);
        if (standing_overdue_due(after) != 0)
            resume_way_back(work);
        return;
    }
    after->phase = STANDING_CURRENT;
    after->lifted_on = 0;
    FOR_EACH (one, designations, after) {
        if (!standing_is_due(one, due))
            continue;
        (void)standing_adopt_extension(work, one->time_brought);
        one->time_brought = 0;
    }
    wf_date since = waited_since(work, due);
    if (since != 0 && since < work->today)
        standing_give_time_as_of(work, since);
    /* The new due date passed while an earlier renewal was still open.  Give time if a tick found that, or if the
     * cycle moved forward to a term that has time back from an Undo (`back_until`). */
    if (since == 0 && due < work->today &&
        (work->event->kind == STANDING_ON_TICK ||
         (work->before->cycle.due != 0 && due > work->before->cycle.due &&
          ANY(one, designations, after, standing_is_open(one, due) && one->term.back_until != 0))))
        standing_give_time(work, work->today);
}

void standing_cycle_open(struct standing_work *work)
{
    work->after->phase = STANDING_OPEN;
    work->after->cycle.reminders = standing_reminders_past(work);
}

/* Whether the time is right to renew.  An overdue designation may until its next due date, unless it was imported as
 * lapsed.  Any other may once the phase has left CURRENT, a form is on record, or the window has opened. */
static bool may_renew(const struct standing_work *work, const struct standing_designation *one)
{
    wf_date opens = standing_opens(work, one->term.due);
    if (one->overdue) /* after the next due date, that renewal is missed too */
        return work->today <= standing_next_due(work, one->term.due) &&
               !standing_is_imported_lapse(one);
    return work->after->phase != STANDING_CURRENT || one->term.renewal_on != 0 ||
           (opens != 0 && work->today >= opens);
}

/* The due date after a renewal. It skips renewals that open within the time that an Undo gave back.
 * A late renewal also skips a due date within its late period, since a payment could be for
 * either. */
static wf_date due_after_renewal(const struct standing_work *work, const struct standing_term *term,
                                 wf_date paid_on)
{
    wf_date next = standing_next_due(work, term->due);
    if ((standing_form_day(term) > term->due || paid_on > term->due) &&
        next <= standing_grace_end(work, term->due))
        next = standing_due_after(work->association, next);
    while (wf_fee_cycle_begins(standing_edition(work->association, next), next) <= term->back_until)
        next = standing_due_after(work->association, next);
    return next;
}

static void renew(struct standing_work *work, struct standing_designation *one)
{
    wf_date due = one->term.due;
    wf_date paid_on = standing_fee_line(work, one, true).paid_on;
    standing_charge_renewal(work, one);
    wf_date endorsed_until =
        standing_valid_until(work->after, INDEX_OF(one, designations, work->after));
    /* A form that attests the hours speaks of those up to its date, and a renewal without one takes none. */
    bool is_counted =
        one->term.renewal_on != 0 && !standing_edition(work->association, due)->renewal_attested;
    wf_date counted_until =
        is_counted ? standing_later(work->today, one->term.renewal_on) : one->term.renewal_on;
    wf_date hours_until = endorsed_until < counted_until ? endorsed_until : counted_until;
    /* Hours from the extension must not count for both renewals. */
    one->last_hours_until = hours_until > due ? hours_until : 0;
    one->last = one->term;
    one->last_done_on = work->today;
    one->last_lapsed_on = one->overdue ? one->since : 0;
    one->is_last_redated =
        one->granted.category != 0 && one->granted.endorsed_on != one->endorsed_on;
    standing_settle_due(one);
    one->term = (struct standing_term){.due = due_after_renewal(work, &one->last, paid_on),
                                       .hours_from = due + 1};
    /* If this renewal had been reopened, resume the term that was set aside then.  After time was given back
     * (`back_until`), do so only if that term's due date is the one just computed. */
    if (one->reopened.due == due && one->reopened.next.due > due &&
        (one->last.back_until == 0 || one->reopened.next.due == one->term.due))
        one->term = one->reopened.next;
    one->reopened.next = (struct standing_term){0};
    if (one->overdue)
        standing_revive(work, one);
    standing_report(work, one);
}

/* Confirms the renewal, unless the person neither sent a form nor was asked for anything. */
static void notify_renewed(struct standing_work *work, unsigned renewed, wf_date due)
{
    bool was_asked =
        work->before->phase != STANDING_CURRENT && work->event->kind != STANDING_ON_GRANTED;
    unsigned with_form = renewed & THOSE(one, work->after, one->last.renewal_on != 0);
    unsigned lapsed = renewed & THOSE(one, work->before, one->overdue);
    int last = 31 - __builtin_clz(renewed); /* the highest index in the set */
    if (with_form == 0 && !was_asked)
        return;
    struct standing_mail *mail = standing_mail_add(work, STANDING_MAIL_ACCEPTED);
    mail->designations = (uint16_t)(was_asked ? renewed : with_form);
    mail->due = work->after->designations[last].term.due;
    mail->until = lapsed == renewed ? work->before->designations[last].since : 0;
    if (with_form != 0)
        standing_audit_draw(work, standing_edition(work->association, due), renewed);
}

void standing_renew_again(struct standing_work *work, struct standing_designation *one,
                          const struct standing_designation *was)
{
    if (!standing_is_reopened(one) || one->reopened.lost != STANDING_LOST_DATE ||
        (standing_lacks(work, was, NULL) & ~STANDING_NEEDS_OF_THE_DAY) == 0 ||
        (standing_lacks(work, one, NULL) & ~STANDING_NEEDS_OF_THE_DAY) != 0)
        return;
    renew(work, one);
    standing_notify(work, STANDING_MAIL_ACCEPTED, standing_bit(work->after, one), one->term.due);
    standing_cycle_settle(work);
}

/* Renews each designation that is due on `due` and lacks nothing. */
static void try_cycle(struct standing_work *work, wf_date due)
{
    unsigned complete = 0;
    FOR_EACH (one, designations, work->after) {
        if (!standing_is_open(one, due) || !may_renew(work, one))
            continue;
        if (standing_lacks(work, one, NULL) == 0)
            complete |= standing_bit(work->after, one);
        else if (one->overdue && standing_lapsed_by_accident(work, one))
            standing_undo_lapse(work, one);
    }
    /* Up to format 7, what was paid after the last late day of a wait became a credit.  The daily round completes such a
     * renewal, which still looks like a wait by its dates, and an upgrade writes no letter. */
    bool is_silent = complete != 0 && work->event->kind == STANDING_ON_INDEXED &&
                     standing_awaits_office(work, due);
    FOR_EACH_OF (one, work->after, complete)
        renew(work, one);
    if (complete != 0 && !is_silent)
        notify_renewed(work, complete, due);
}

/* Whether this step ended a lapse from the previous renewal, which had blocked the current one. */
static bool was_lapsed_meanwhile(const struct standing_work *work)
{
    bool has_ended_lapse = false;
    FOR_EACH (was, designations, work->before) {
        const struct standing_designation *one = STANDING_LIKE(work->after, was);
        has_ended_lapse |= was->overdue && !one->overdue && one->last.due == was->term.due &&
                           standing_is_open(one, work->after->cycle.due);
    }
    return has_ended_lapse;
}

void standing_cycle_try(struct standing_work *work)
{
    struct standing *after = work->after;
    wf_date last = after->last.due;
    wf_date due = after->cycle.due;
    bool runs = after->phase == STANDING_CURRENT || after->phase == STANDING_OPEN ||
                after->phase == STANDING_GRACE || after->phase == STANDING_LAPSED;
    if (!runs || standing_is_unreleased(after))
        return;
    if (last != 0)
        try_cycle(work, last);
    if (due != 0)
        try_cycle(work, due);
    standing_cycle_settle(work);
    if (was_lapsed_meanwhile(work))
        standing_give_time(work, work->today);
    if (after->phase == STANDING_CURRENT && after->cycle.due == last &&
        standing_is_paused(work->policy, after))
        standing_cycle_open(work);
}

void standing_follow_dates(struct standing_work *work, wf_date due)
{
    work->effects->reports |= (uint16_t)THOSE(one, work->after, standing_is_due(one, due));
    standing_try(work);
}

bool standing_renews_now(struct standing_work *work)
{
    wf_date due = work->after->cycle.due;
    standing_cycle_try(work);
    return work->after->cycle.due != due;
}

void standing_try(struct standing_work *work)
{
    standing_cycle_try(work);
    standing_return_try(work);
}
