/* An approved application becomes an endorsement, in full or with emerging status.  SPEC 2.8. */
#include "application_rules.h"

static void endorse_emerging(struct application_work *work, wf_date on, int32_t months)
{
    struct application_state *after = work->after;
    after->emerging = true;
    after->emerging_until = months > 0 ? wf_date_add_months(on, months) : WF_NO_DATE;
    after->emerging_ends = months > 0 ? application_end_of(work, after->emerging_until) : 0;
    application_push(work, APPLICATION_GRANT)->day = on;
    application_tell(work, INTAKE_OUTCOME_EMERGING, 0);
    application_mail(work, APPLICATION_MAIL_EMERGING, after->emerging_until);
    application_enter(work, APPLICATION_EMERGING);
}

void application_endorse(struct application_work *work, wf_date on)
{
    struct application_state *after = work->after;
    const struct wf_edition *edition = application_edition(work, after->submitted_on);
    const struct wf_category_policy *category =
        edition ? application_category(work, edition) : NULL;
    after->decided_on = on;
    if (after->partial && category) {
        endorse_emerging(work, on, category->emerging_months);
        return;
    }
    after->emerging = false;
    after->emerging_ends = 0;
    application_push(work, APPLICATION_GRANT)->day = on;
    application_tell(work, INTAKE_OUTCOME_ENDORSED, 0);
    if (!after->registration.returning) /* renewal welcomes them back */
        application_mail(work, APPLICATION_MAIL_ENDORSED, on);
    application_end(work, APPLICATION_ENDORSED, CANCEL_CLOSED);
}

bool application_emerging_over(struct application_work *work)
{
    struct application_state *after = work->after;
    if (!after->emerging || !application_is_over(after, after->emerging_ends, work->now))
        return false;
    struct application_effect *effect = application_push(work, APPLICATION_TELL);
    effect->outcome = INTAKE_OUTCOME_EMERGING_ENDED;
    effect->from = after->state;
    effect->day = after->emerging_until;
    (void)application_push(work, APPLICATION_ARCHIVE);
    application_mail(work, APPLICATION_MAIL_EMERGING_ENDED, after->emerging_until);
    after->emerging = false;
    after->emerging_ends = 0;
    if (after->state == APPLICATION_EMERGING)
        application_end(work, APPLICATION_EXPIRED, CANCEL_CLOSED);
    return true;
}

struct wf_verdict application_rule_tick_emerging(struct application_work *work)
{
    return application_emerging_over(work) ? wf_applied() : wf_ignored();
}
