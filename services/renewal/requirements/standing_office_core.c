/* Pauses the deadline of a renewal that waits only for the association's office: for its check of a supervision
 * provider, its decision on a signature, or its answer to a notice about the fee or the membership. What a
 * renewal "lacks" is all that is unmet, and what the person "owes" leaves out those three. A pause is not stored, but
 * computed from that difference. Each applied step calls standing_end_pause() and standing_begin_pause(), which give
 * time if the deadline passed during the wait, and schedule a letter. A wait prevents a lapse, but ends none: whoever
 * has lapsed waits off the registry. */
#include "standing_rules.h"

unsigned standing_owes(const struct standing_work *work, const struct standing_designation *one)
{
    unsigned lacks = standing_lacks(work, one, NULL);
    if (standing_signature_waits(work->after, one->term.due))
        lacks &= ~(unsigned)WF_NEED_ETHICS;
    if ((lacks & WF_NEED_RSC) != 0 && standing_supervision_waits(work, one))
        lacks &= ~(unsigned)WF_NEED_RSC;
    return lacks & ~standing_noticed_needs(standing_cycle_of(work->after, one->term.due));
}

/* Ignores today's date, so that a step and the computation of its next deadline agree. */
bool standing_lacks_only_decision(const struct standing_work *work,
                                  const struct standing_designation *one)
{
    struct standing_work undated = *work;
    undated.today = 0;
    unsigned lacks = standing_lacks(&undated, one, NULL);
    /* After one provider check has extended the cycle, naming another provider starts no wait. */
    if (one->overdue && (lacks & WF_NEED_RSC) != 0 &&
        standing_cycle_of(work->after, one->term.due)->had_check_time)
        return false;
    return lacks != 0 && standing_owes(&undated, one) == 0;
}

/* A quick test, which spares most standings the judging of their renewal. */
static bool has_question(const struct standing *standing, const struct standing_cycle *cycle)
{
    return cycle->doubted.state == STANDING_DOUBTED_WAITS ||
           (cycle->due != 0 &&
            (standing_has_unchecked(standing) || standing_noticed_needs(cycle) != 0));
}

bool standing_is_paused(const struct standing_policy *policy, const struct standing *standing)
{
    if (!has_question(standing, &standing->cycle))
        return false;
    struct standing_work view = standing_view(policy, standing, 0);
    if (view.association == NULL)
        return false;
    if (standing->cycle.due == 0)
        return standing->phase == STANDING_RETURNING && standing->leave_until != 0 &&
               standing_return_needs(policy, standing, standing->leave_until).missing ==
                   WF_NEED_ETHICS;
    return !ANY(one, designations, standing,
                standing_is_due(one, standing->cycle.due) &&
                    !standing_lacks_only_decision(&view, one));
}

/* Whether the renewal was missed, and neither a return, a sanction, nor the next due date has come in its way. */
static bool is_missed(const struct standing_work *work, wf_date due)
{
    const struct standing *standing = work->after;
    return (standing->phase == STANDING_LAPSED || standing->cycle.due != 0) &&
           ANY(one, designations, standing, one->overdue && one->term.due == due) &&
           work->today <= standing_next_due(work, due);
}

bool standing_awaits_office(const struct standing_work *work, wf_date due)
{
    const struct standing *standing = work->after;
    if (due == 0 || work->association == NULL)
        return false;
    if (due == standing->cycle.due)
        return standing_is_paused(work->policy, standing);
    return has_question(standing, standing_cycle_of(standing, due)) && is_missed(work, due) &&
           ANY(one, designations, standing,
               standing_is_open(one, due) && standing_lacks_only_decision(work, one));
}

wf_date standing_awaited_due(const struct standing_work *work)
{
    const struct standing *standing = work->after;
    if (standing_awaits_office(work, standing->last.due))
        return standing->last.due;
    return standing_awaits_office(work, standing->cycle.due) ? standing->cycle.due : 0;
}

bool standing_lapsed_by_accident(const struct standing_work *work,
                                 const struct standing_designation *one)
{
    wf_date due = one->term.due, listed_until = standing_listed_until(work, due);
    return standing_lacks_only_decision(work, one) &&
           (work->event->is_undone || standing_lacks(work, one, NULL) == WF_NEED_ETHICS) &&
           standing_form_day(&one->term) <= listed_until &&
           standing_cycle_of(work->after, due)->doubted.on <= listed_until &&
           standing_noticed_since(work) <= listed_until;
}

/* ---- time lost while waiting ---- */

void standing_give_time_after_wait(struct standing_work *work, bool is_only_today)
{
    struct standing *after = work->after;
    struct standing_cycle *cycle = &after->cycle;
    wf_date until =
        standing_fair_end(work, cycle->doubted.on != 0 ? cycle->doubted.on : work->today);
    if (after->leave_until != 0 && after->leave_until < work->today + STANDING_FAIR_DAYS)
        standing_end_leave_on(after, work->today + STANDING_FAIR_DAYS);
    if (until == 0)
        return;
    wf_date was_until = standing_in_time_until(work, cycle->due);
    bool is_late = after->phase == STANDING_GRACE || cycle->doubted.on > was_until;
    until = is_only_today ? work->today : until;
    standing_add_time(work, cycle->due,
                      (struct standing_time){.cause = STANDING_FOR_OFFICE,
                                             .on_time_until = is_late ? 0 : until,
                                             .held_until = until});
    if (until <= was_until)
        return;
    if (is_late)
        after->phase = STANDING_GRACE;
    else if (after->phase == STANDING_OPEN)
        standing_cycle_open(work);
    standing_report_open(work, cycle->due);
}

/* Whether the pause that this step ended was for a notice. It was if a notice paused the same cycle, and either
 * a notice has stopped doing so, or neither a signature nor a provider was waiting. */
static bool was_for_notice(const struct standing_work *work, const struct standing_cycle *was,
                           const struct standing_cycle *is)
{
    unsigned noticed = standing_noticed_needs(was);
    return noticed != 0 && was->due == is->due &&
           ((noticed & ~standing_noticed_needs(is)) != 0 ||
            (was->doubted.state != STANDING_DOUBTED_WAITS &&
             !standing_has_unchecked(work->before)));
}

/* Gives time to renew after a pause for a notice. Anyone can send the page without paying, so this time forgives no
 * late fee. */
static void give_time_after_notice(struct standing_work *work)
{
    struct standing_cycle *cycle = &work->after->cycle;
    cycle->had_notice_time = true;
    work->after->phase = STANDING_GRACE;
    standing_add_time(work, cycle->due,
                      (struct standing_time){.cause = STANDING_FOR_OFFICE,
                                             .held_until = work->today + STANDING_FAIR_DAYS});
    standing_report_open(work, cycle->due);
    standing_try(work); /* A payment that was dated too late may count now. */
}

bool standing_awaited_office(const struct standing_work *work, wf_date due)
{
    struct standing_work then = standing_view(work->policy, work->before, work->today);
    return standing_awaits_office(&then, due);
}

void standing_begin_pause(struct standing_work *work)
{
    wf_date due = work->after->is_wait_notified ? 0 : standing_awaited_due(work);
    if (due != 0 && !standing_awaited_office(work, due))
        standing_schedule_missing_letter(work);
}

/* If this step ended the wait of someone who has lapsed, and they still owe something, their late period goes on. */
static void end_wait_after_lapse(struct standing_work *work)
{
    struct standing_cycle *missed = &work->after->last;
    const struct standing_cycle *was = &work->before->last;
    if (missed->due != was->due || !standing_awaited_office(work, was->due) ||
        standing_awaits_office(work, missed->due) || !is_missed(work, missed->due))
        return;
    if (was_for_notice(work, was, missed))
        missed->had_notice_time = true;
    else
        missed->had_check_time |= was->doubted.state != STANDING_DOUBTED_WAITS;
    standing_add_time(work, missed->due,
                      (struct standing_time){.cause = STANDING_FOR_OFFICE,
                                             .last_day = work->today + STANDING_FAIR_DAYS});
    standing_schedule_missing_letter(work);
}

/* If this step ended a pause and the deadline has passed meanwhile, gives time and schedules a letter. Anyone
 * can pause a deadline by typing a provider's name, so after the first such pause in a cycle, the time ends
 * today. */
void standing_end_pause(struct standing_work *work)
{
    struct standing *after = work->after;
    end_wait_after_lapse(work);
    if (!standing_is_paused(work->policy, work->before) || standing_is_paused(work->policy, after))
        return;
    wf_date ends = after->cycle.due != 0 ? standing_renew_by(work) : after->leave_until;
    if (ends == 0 || ends >= work->today)
        return;
    bool was_provider_check = !standing_signature_waits(work->before, work->before->cycle.due);
    if (was_for_notice(work, &work->before->cycle, &after->cycle)) {
        give_time_after_notice(work);
    } else {
        standing_give_time_after_wait(work, was_provider_check && after->cycle.had_check_time);
        after->cycle.had_check_time |= was_provider_check;
    }
    standing_schedule_missing_letter(work);
}
