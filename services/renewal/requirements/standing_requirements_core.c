/* Decides what a designation (one endorsement) still needs for its renewal. standing_lacks() gives that as WF_NEED_...
 * bits, and a renewal is complete when there are none. It checks the form and its hours, the signatures, the audit, and
 * the membership, takes out what is waived or not asked of a first renewal, and checks the fee last. Facts count by
 * their own dates, not by when they arrived. */
#include "standing_rules.h"

bool standing_is_open(const struct standing_designation *one, wf_date due)
{
    return one->term.due == due && (one->status == STANDING_IS_ACTIVE || one->overdue);
}

unsigned standing_first_exemptions(const struct standing_designation *one,
                                   const struct wf_edition *edition)
{
    unsigned own = wf_policy_first_free(edition, one->applied_on, one->endorsed_on, one->term.due);
    /* A corrected date or a join can show that what a transfer brought is no first renewal. */
    int32_t brought = one->endorsed_on >= one->term.hours_from ? one->term.exemptions : 0;
    if (one->term.free_as_of != 0 && one->term.free_as_of == one->endorsed_on)
        own |= WF_NEED_FEE;
    return one->began_earlier ? 0 : own | (unsigned)brought;
}

/* WF_NEED_... bits for a missing form, or for the hours that a submitted form is short. */
static unsigned form_lacks(const struct standing_work *work, const struct standing_designation *one)
{
    if (one->term.renewal_on == 0)
        return WF_NEED_SUBMISSION;
    if (standing_edition(work->association, one->term.due)->renewal_attested)
        return 0;
    struct standing_hours hours =
        standing_hours_for(work->policy, work->after, one, one->term.gives_rsc);
    bool lacks_training = hours.training < hours.needed.training || hours.dei < hours.needed.dei ||
                          hours.rsc_training < hours.needed.rsc_training;
    bool lacks_rsc = hours.rsc < hours.needed.rsc || hours.rsc_months < hours.rsc_months_needed;
    /* Only a new form makes such a lapse take later hours, so an upgrade revives no one. */
    bool needs_new_form =
        hours.lacks != STANDING_BECAUSE_NONE && one->overdue && !one->takes_later_hours;
    return (needs_new_form ? WF_NEED_SUBMISSION : 0u) | (lacks_training ? WF_NEED_TRAINING : 0u) |
           (lacks_rsc ? WF_NEED_RSC : 0u);
}

wf_date standing_member_through(const struct standing_work *work,
                                const struct standing_designation *one)
{
    const struct wf_edition *edition = standing_edition(work->association, one->term.due);
    wf_date form_on = standing_form_day(&one->term);
    if (form_on == 0 && (standing_first_exemptions(one, edition) & WF_NEED_SUBMISSION) == 0)
        form_on = work->today;
    return form_on > one->term.due ? form_on : one->term.due;
}

/* The statement on sanctions is part of the form, so a renewal that needs no form needs no
 * statement.  One that is done late after a lifted sanction needs a new one. */
static bool lacks_attestation(const struct standing_work *work,
                              const struct standing_designation *one, unsigned exemptions)
{
    wf_date from = standing_edition(work->association, one->term.due)->no_sanction_from;
    const struct standing *after = work->after;
    wf_date signed_on = standing_cycle_of(after, one->term.due)->no_sanction_on;
    bool is_void = one->overdue && signed_on < after->lifted_on &&
                   after->cycle.no_sanction_on == 0 &&
                   after->lifted_on <= standing_last_day(work, one->term.due);
    return from != WF_NO_DATE && one->term.due >= from && (exemptions & WF_NEED_SUBMISSION) == 0 &&
           (signed_on == 0 || is_void);
}

uint16_t standing_lacks(const struct standing_work *work, const struct standing_designation *one,
                        int64_t *fee_owed_minor)
{
    wf_date due = one->term.due;
    const struct wf_edition *edition = standing_edition(work->association, due);
    unsigned exemptions = standing_first_exemptions(one, edition);
    /* A waiver of hours lowers only its own figure, in standing_hours_for(). */
    unsigned waived =
        standing_waived(work->after, due) & ~(unsigned)(WF_NEED_TRAINING | WF_NEED_RSC);
    unsigned needs = form_lacks(work, one);
    if (edition->renewal_ethics && standing_cycle_of(work->after, due)->ethics_on == 0)
        needs |= WF_NEED_ETHICS;
    if (lacks_attestation(work, one, exemptions))
        needs |= WF_NEED_NO_SANCTION;
    if (standing_audit_blocks(work->after, one))
        needs |= WF_NEED_AUDIT;
    if (edition->membership_required &&
        (work->after->member_until < standing_member_through(work, one) ||
         standing_cycle_of(work->after, due)->member_from > standing_counts_until(work, due)))
        needs |= WF_NEED_MEMBERSHIP;
    needs &= ~(exemptions | waived);
    int64_t owed =
        (exemptions & WF_NEED_FEE) != 0 ? 0 : standing_fee_line(work, one, needs == 0).owed;
    if (fee_owed_minor != NULL)
        *fee_owed_minor = owed;
    return (uint16_t)(needs | (owed > 0 ? WF_NEED_FEE : 0));
}

uint16_t standing_missing(const struct standing_policy *policy, const struct standing *standing,
                          int32_t designation, wf_date today, int64_t *fee_missing_minor)
{
    struct standing_work work = standing_view(policy, standing, today);
    const struct standing_designation *one = &standing->designations[designation];
    *fee_missing_minor = 0;
    if (work.association == NULL || !standing_is_open(one, one->term.due))
        return 0;
    return standing_lacks(&work, one, fee_missing_minor);
}

enum standing_form standing_form_of(const struct standing_policy *policy,
                                    const struct standing *standing, int32_t designation)
{
    struct standing_work work = standing_view(policy, standing, 0);
    const struct standing_designation *one = &standing->designations[designation];
    if (work.association == NULL || designation >= standing->designation_count ||
        one->term.renewal_on == 0 || !standing_is_open(one, one->term.due))
        return STANDING_FORM_NONE;
    return form_lacks(&work, one) == 0 ? STANDING_FORM_RECEIVED : STANDING_FORM_SHORT;
}
