/* Says when an application has waited long enough that operators should see a condition in `endorsectl status`: for
 * a silent rater, a missing reviewer, or exam results that are missing or held.  Each step gives wf_plan_watch() the
 * time at which the condition begins, as of the states before and after the step.  WF_NEVER means that it does not
 * apply. */
#include "application_overdue.h"

#include "application_exam.h"

static const wf_time reviewer_timeout = 7 * WF_DAY;

wf_time intake_watch_raters(const struct application_state *application)
{
    wf_time since = WF_NEVER;
    /* A submitted application already has its ratings. */
    if (application->state != APPLICATION_REGISTERED &&
        application->state != APPLICATION_MORE_INFORMATION)
        return WF_NEVER;
    FOR_EACH (rater, raters, application) {
        if (rater->state == RATING_IS_SILENT && !rater->replaced && rater->at < since)
            since = rater->at;
    }
    return since;
}

wf_time intake_watch_reviewer(const struct application_state *application)
{
    wf_time since = application->since;
    if (application->state != APPLICATION_SUBMITTED)
        return WF_NEVER;
    if (application->review_opens != WF_NO_DATE &&
        wf_time_from_utc_date(application->review_opens) > since)
        since = wf_time_from_utc_date(application->review_opens);
    return since + reviewer_timeout;
}

static wf_time late_after(wf_date day)
{
    return day ? wf_time_from_utc_date(day + EXAM_LATE_DAYS + 1) : WF_NEVER;
}

void intake_watch_application(struct wf_plan *plan, const struct application_state *before,
                              const struct application_state *after)
{
    wf_plan_watch(plan, WF_CONDITION_RATERS_SILENT, intake_watch_raters(before),
                  intake_watch_raters(after));
    wf_plan_watch(plan, WF_CONDITION_REVIEWER_MISSING, intake_watch_reviewer(before),
                  intake_watch_reviewer(after));
    wf_plan_watch(plan, WF_CONDITION_EXAM_RESULTS_MISSING, late_after(before->exam.owed_on),
                  late_after(after->exam.owed_on));
    wf_plan_watch(plan, WF_CONDITION_EXAM_RESULTS_HELD, late_after(before->exam.ready_on),
                  late_after(after->exam.ready_on));
}

/* The number of waiting papers is secret, because it could reveal the progress of one paper. */
const struct wf_watched intake_watched[] = {
    {.condition = WF_CONDITION_RATERS_SILENT, .noun = "application"},
    {.condition = WF_CONDITION_EXAM_RESULTS_MISSING, .noun = "application"},
    {.condition = WF_CONDITION_EXAM_RESULTS_HELD, .noun = "application", .is_number_secret = true},
    {.condition = WF_CONDITION_REVIEWER_MISSING, .noun = "application"},
    {.condition = WF_CONDITION_PAPER_UNCHECKED,
     .index = "redaction",
     .is_number_secret = true,
     .timeout = 3 * WF_DAY},
    {.condition = WF_CONDITION_PAPER_ON_HOLD,
     .index = "paper-held",
     .is_number_secret = true,
     .timeout = 14 * WF_DAY},
};
const size_t intake_watched_count = sizeof intake_watched / sizeof intake_watched[0];
