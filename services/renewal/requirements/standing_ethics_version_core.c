/* A renewal that waits only for the office does not lapse, whether it waits for a provider, a
 * notice, or a signature on a version of the Code of Ethics that we do not know. The decision on
 * such a signature is here too. See docs/renewing.md, "Waiting for the office". */
#include "standing_rules.h"

#include "wf_ethics.h"

#include <string.h>

/* ---- waiting ---- */

bool standing_knows_version(const struct standing_work *work)
{
    return work->event->is_checked ||
           wf_ethics_was_in_force(work->policy->ethics, work->after->association,
                                  work->event->version);
}

bool standing_signature_waits(const struct standing *standing, wf_date due)
{
    return standing_cycle_of(standing, due)->doubted.state == STANDING_DOUBTED_WAITS;
}

unsigned standing_owes(const struct standing_work *work, const struct standing_designation *one)
{
    unsigned lacks = standing_lacks(work, one, NULL);
    if (standing_signature_waits(work->after, one->term.due))
        lacks &= ~(unsigned)WF_NEED_ETHICS;
    if ((lacks & WF_NEED_RSC) != 0 && standing_supervision_waits(work, one))
        lacks &= ~(unsigned)WF_NEED_RSC;
    return lacks & ~standing_notices_hold(standing_cycle_of(work->after, one->term.due));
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
         (!standing_has_unchecked(standing) && standing_notices_hold(&standing->cycle) == 0)))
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

/* Whether the cycle still needs a signature. It does not after a waiver or an exemption. */
static bool lacks_signature(const struct standing_work *work, const struct standing_cycle *cycle)
{
    const struct standing *standing = work->after;
    if (cycle->due == 0)
        return standing_out_since(standing) != 0 &&
               (standing_return_needs(work->policy, standing, work->today).missing &
                WF_NEED_ETHICS) != 0;
    return ANY(one, designations, standing,
               standing_is_open(one, cycle->due) &&
                   (standing_lacks(work, one, NULL) & WF_NEED_ETHICS) != 0);
}

struct standing_cycle *standing_to_decide(const struct standing_work *work)
{
    struct standing_cycle *cycles[] = {&work->after->cycle, &work->after->last};
    for (size_t i = 0; i < sizeof cycles / sizeof cycles[0]; i++) {
        if (cycles[i]->doubted.state == STANDING_DOUBTED_WAITS && lacks_signature(work, cycles[i]))
            return cycles[i];
    }
    return NULL;
}

struct standing_cycle *standing_doubted_cycle(const struct standing_work *work)
{
    struct standing_cycle *cycle = standing_to_decide(work);
    if (cycle == NULL)
        cycle = work->after->cycle.doubted.on != 0 ? &work->after->cycle : &work->after->last;
    return cycle->doubted.on != 0 ? cycle : NULL;
}

/* Only one signature waits at a time. A refused one (same date and version) is refused again. */
struct wf_verdict standing_doubt_signature(struct standing_work *work, struct standing_cycle *cycle)
{
    const struct standing_event *event = work->event;
    struct standing_doubted *doubted = &cycle->doubted;
    bool is_same = doubted->on == event->on && strcmp(doubted->version, event->version) == 0;
    bool is_later = doubted->state == STANDING_DOUBTED_WAITS && doubted->on <= event->on;
    if (cycle->ethics_on != 0)
        return wf_ignored();
    if (is_same && doubted->state == STANDING_DOUBTED_REFUSED)
        return standing_refuse(STANDING_BECAUSE_SIGNATURE_REFUSED);
    work->effects->told = STANDING_BECAUSE_ETHICS_VERSION;
    work->effects->told_unchanged = true;
    if (is_later)
        return wf_applied();
    *doubted = (struct standing_doubted){
        .state = STANDING_DOUBTED_WAITS, .on = event->on, .heard_on = work->today};
    memcpy(doubted->version, event->version, sizeof doubted->version);
    standing_try(work);
    return wf_applied();
}

/* ---- time lost while waiting for the decision ---- */

static void give_time(struct standing_work *work, bool is_only_today)
{
    struct standing *after = work->after;
    struct standing_cycle *cycle = &after->cycle;
    wf_date was_until = cycle->extended_until;
    wf_date signed_on = cycle->doubted.on != 0 ? cycle->doubted.on : work->today;
    if (after->leave_until != 0 && after->leave_until < work->today + STANDING_FAIR_DAYS)
        standing_end_leave_on(after, work->today + STANDING_FAIR_DAYS);
    if (cycle->due == 0)
        return;
    bool is_late = after->phase == STANDING_GRACE ||
                   cycle->doubted.on > standing_in_time_until(work, cycle->due);
    standing_give_time(work, signed_on);
    if (cycle->extended_until == was_until)
        return;
    if (is_only_today)
        cycle->extended_until = work->today;
    cycle->extended_late = is_late;
    if (is_late)
        after->phase = STANDING_GRACE;
    else if (after->phase == STANDING_OPEN)
        standing_cycle_open(work);
    standing_report_open(work, cycle->due);
}

/* Whether the pause that this step ended was for a notice. */
static bool was_for_notice(const struct standing_work *work)
{
    const struct standing *before = work->before;
    unsigned held = standing_notices_hold(&before->cycle);
    return held != 0 && before->cycle.due == work->after->cycle.due &&
           ((held & ~standing_notices_hold(&work->after->cycle)) != 0 ||
            (!standing_signature_waits(before, before->cycle.due) &&
             !standing_has_unchecked(before)));
}

/* Anyone can say that they have paid, so the time after a notice forgives no late fee. */
static void give_time_after_notice(struct standing_work *work)
{
    work->after->cycle.had_notice_time = true;
    standing_give_late_time(work, work->today);
    standing_report_open(work, work->after->cycle.due);
    standing_try(work); /* A payment that was dated too late may count now. */
}

/* Anyone can pause a deadline by typing a provider's name, so only the first such pause in a cycle
 * earns an extension. */
void standing_end_pause(struct standing_work *work)
{
    struct standing *after = work->after;
    if (!standing_is_paused(work->policy, work->before) || standing_is_paused(work->policy, after))
        return;
    wf_date ends = after->cycle.due != 0 ? standing_renew_by(work) : after->leave_until;
    if (ends == 0 || ends >= work->today)
        return;
    bool is_check = !standing_signature_waits(work->before, work->before->cycle.due);
    if (was_for_notice(work)) {
        give_time_after_notice(work);
    } else {
        give_time(work, is_check && after->cycle.had_check_time);
        after->cycle.had_check_time |= is_check;
    }
    standing_schedule_missing_letter(work);
}

/* ---- the decision ---- */

static void ask_for_another(struct standing_work *work, const struct standing_cycle *cycle)
{
    if (!lacks_signature(work, cycle))
        return;
    if (cycle == &work->after->cycle)
        give_time(work, false);
    if (work->after->phase == STANDING_RETURNING)
        standing_return_mail(work);
    else if (cycle->due != 0 && work->today <= standing_last_day(work, cycle->due))
        (void)standing_cycle_mail(work, STANDING_MAIL_REMINDER, cycle->due);
}

/* Accepts or refuses the signature. Either decision can replace the other, to fix a mistake. */
struct wf_verdict standing_decide_signature(struct standing_work *work)
{
    struct standing_cycle *cycle = standing_doubted_cycle(work);
    bool is_accepted = work->event->satisfied;
    enum standing_doubted_state decided =
        is_accepted ? STANDING_DOUBTED_ACCEPTED : STANDING_DOUBTED_REFUSED;
    if (cycle == NULL)
        return standing_refuse(STANDING_BECAUSE_SIGNATURE_UNKNOWN);
    if (cycle->doubted.state == decided)
        return wf_ignored();
    cycle->doubted.state = decided;
    cycle->ethics_on = is_accepted ? cycle->doubted.on : 0;
    if (is_accepted) {
        standing_try(work);
        return wf_applied();
    }
    ask_for_another(work, cycle);
    standing_recheck_last_renewal(work, STANDING_LOST_SIGNATURE);
    return wf_applied();
}
