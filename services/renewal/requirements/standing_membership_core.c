/* The membership that a renewal or a return needs. */
#include "standing_rules.h"

/* The membership's last day, or 0 if the event has no date. */
static wf_date member_until(const struct standing_work *work)
{
    const struct standing_event *event = work->event;
    if (event->membership.until != 0 || event->membership.bought_on == 0 ||
        work->association == NULL)
        return event->membership.until;
    return wf_policy_membership_end(
        wf_policy_edition(work->association, event->membership.bought_on),
        event->membership.bought_on);
}

/* Records whether the membership was bought after the last late day, and so cannot complete a
 * missed renewal. One without a purchase date is assumed to be in time. True if that record
 * changed. */
static bool record_purchase_date(struct standing_work *work)
{
    const struct standing_event *event = work->event;
    struct standing_cycle *missed = &work->after->last;
    wf_date was = missed->member_from;
    if (event->fact_portal[0] == '\0' || work->association == NULL ||
        !standing_has_overdue(work->after))
        return false;
    if (event->membership.bought_on <= standing_counts_until(work, missed->due))
        missed->member_from = 0;
    else if (work->after->member_until < missed->due)
        missed->member_from = event->membership.bought_on;
    return missed->member_from != was;
}

struct wf_verdict standing_keep_member(struct standing_work *work)
{
    struct standing *after = work->after;
    wf_date until = member_until(work);
    if (until == 0)
        return standing_refuse(STANDING_BECAUSE_MEMBERSHIP_UNDATED);
    if (!record_purchase_date(work) && until <= after->member_until)
        return wf_ignored();
    if (until > after->member_until)
        after->member_until = until;
    if (work->association != NULL)
        standing_try(work);
    return wf_applied();
}

struct wf_verdict standing_cut_member(struct standing_work *work)
{
    wf_date until = work->event->membership_end.expired_on - 1;
    if (until >= work->after->member_until)
        return wf_ignored();
    work->after->member_until = until;
    if (work->association == NULL)
        return wf_applied();
    if (work->event->membership_end.corrects_date)
        standing_recheck_last_renewal(work, STANDING_LOST_MEMBERSHIP);
    standing_try(work);
    return wf_applied();
}
