/* Pauses the deadline of a renewal that waits only for the association's office: for its check of a supervision
 * provider, its decision on a signature, or its answer to a notice about the fee or the membership. What a
 * renewal "lacks" is all that is unmet, and what the person "owes" leaves out those three. A pause is not stored, but
 * computed from that difference. Each applied step calls standing_end_pause() and standing_begin_pause(), which give
 * time if the deadline passed during the wait, and schedule a letter. See docs/renewing.md, "Waiting for the
 * office". */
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
    /* After one provider check has extended the cycle, naming another provider ends no lapse. */
    if (one->overdue && (lacks & WF_NEED_RSC) != 0 &&
        standing_cycle_of(work->after, one->term.due)->had_check_time)
        return false;
    return lacks != 0 && standing_owes(&undated, one) == 0;
}

bool standing_is_paused(const struct standing_policy *policy, const struct standing *standing)
{
    if (standing->cycle.doubted.state != STANDING_DOUBTED_WAITS &&
        (standing->cycle.due == 0 ||
         (!standing_has_unchecked(standing) && standing_noticed_needs(&standing->cycle) == 0)))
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

/* ---- time lost while waiting ---- */

void standing_give_time_after_wait(struct standing_work *work, bool is_only_today)
{
    struct standing *after = work->after;
    struct standing_cycle *cycle = &after->cycle;
    wf_date was_until = cycle->deadline.extended_until;
    wf_date signed_on = cycle->doubted.on != 0 ? cycle->doubted.on : work->today;
    if (after->leave_until != 0 && after->leave_until < work->today + STANDING_FAIR_DAYS)
        standing_end_leave_on(after, work->today + STANDING_FAIR_DAYS);
    if (cycle->due == 0)
        return;
    bool is_late = after->phase == STANDING_GRACE ||
                   cycle->doubted.on > standing_in_time_until(work, cycle->due);
    standing_give_time(work, signed_on);
    if (cycle->deadline.extended_until == was_until)
        return;
    standing_deadline_end_wait(
        &cycle->deadline, is_only_today ? work->today : cycle->deadline.extended_until, is_late);
    if (is_late)
        after->phase = STANDING_GRACE;
    else if (after->phase == STANDING_OPEN)
        standing_cycle_open(work);
    standing_report_open(work, cycle->due);
}

/* Whether the pause that this step ended was for a notice. It was if a notice paused the same cycle, and either
 * a notice has stopped doing so, or neither a signature nor a provider was waiting. */
static bool was_for_notice(const struct standing_work *work)
{
    const struct standing *before = work->before;
    unsigned noticed = standing_noticed_needs(&before->cycle);
    return noticed != 0 && before->cycle.due == work->after->cycle.due &&
           ((noticed & ~standing_noticed_needs(&work->after->cycle)) != 0 ||
            (!standing_signature_waits(before, before->cycle.due) &&
             !standing_has_unchecked(before)));
}

/* Gives time to renew after a pause for a notice. Anyone can send the page without paying, so this time forgives no
 * late fee. */
static void give_time_after_notice(struct standing_work *work)
{
    work->after->cycle.had_notice_time = true;
    standing_give_late_time(work, work->today);
    standing_report_open(work, work->after->cycle.due);
    standing_try(work); /* A payment that was dated too late may count now. */
}

void standing_begin_pause(struct standing_work *work)
{
    const struct standing *after = work->after;
    if (after->cycle.due != 0 && !after->is_wait_notified &&
        standing_is_paused(work->policy, after) && !standing_is_paused(work->policy, work->before))
        standing_schedule_missing_letter(work);
}

/* If this step ended a pause and the deadline has passed meanwhile, gives time and schedules a letter. Anyone
 * can pause a deadline by typing a provider's name, so after the first such pause in a cycle, the time ends
 * today. */
void standing_end_pause(struct standing_work *work)
{
    struct standing *after = work->after;
    if (!standing_is_paused(work->policy, work->before) || standing_is_paused(work->policy, after))
        return;
    wf_date ends = after->cycle.due != 0 ? standing_renew_by(work) : after->leave_until;
    if (ends == 0 || ends >= work->today)
        return;
    bool was_provider_check = !standing_signature_waits(work->before, work->before->cycle.due);
    if (was_for_notice(work)) {
        give_time_after_notice(work);
    } else {
        standing_give_time_after_wait(work, was_provider_check && after->cycle.had_check_time);
        after->cycle.had_check_time |= was_provider_check;
    }
    standing_schedule_missing_letter(work);
}
