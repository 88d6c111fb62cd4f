/* The rules for requesting a retake of the exam, and for calling it off. */
#include "application_exam_rules.h"

static enum application_reason_id may_retake(const struct application_work *work,
                                             const struct application_retake *wish)
{
    const struct application_exam *exam = &work->after->exam;
    wf_date today = application_today(work);
    const struct wf_edition *edition = application_edition(work, today);
    if (exam->step != EXAM_FAILED)
        return APPLICATION_REASON_NOTHING_FAILED;
    if (wish->part != EXAM_PART_ONE && wish->part != EXAM_PART_TWO)
        return APPLICATION_REASON_PART_UNKNOWN;
    if (*part_of((struct application_exam *)exam, wish->part) == EXAM_PASSED)
        return APPLICATION_REASON_PART_PASSED;
    if (application_is_ahead(work, wish->requested_on))
        return APPLICATION_REASON_DATE_AHEAD;
    if (wish->has_reason && !application_by_staff(work))
        return APPLICATION_REASON_RETAKE_BY_STAFF;
    /* With a reason, staff can admit someone up to EXAM_EARLY_DAYS before the wait is over. */
    if (!edition || wish->sitting_on + (wish->has_reason ? EXAM_EARLY_DAYS : 0) <
                        (wish->has_reason ? exam->retake_from : exam_first_retake_day(exam)))
        return APPLICATION_REASON_RETAKE_EARLY;
    if (wish->requested_on + edition->exam_retake_notice_days > wish->sitting_on)
        return APPLICATION_REASON_RETAKE_NOTICE;
    if (work->after->eligible_until != WF_NO_DATE && wish->sitting_on > work->after->eligible_until)
        return APPLICATION_REASON_AFTER_ELIGIBILITY;
    return APPLICATION_REASON_NONE;
}

struct wf_verdict application_rule_exam_retake(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    const struct application_retake *wish = &work->event->is.retake;
    enum application_reason_id reason = may_retake(work, wish);
    if (reason != APPLICATION_REASON_NONE)
        return application_refuse(reason);
    bool is_new_day = exam->retake_on != wish->sitting_on;
    if (is_new_day)
        exam->retake_parts = 0;
    exam->retake_on = wish->sitting_on;
    if (wish->sitting_on < exam_first_retake_day(exam))
        exam->admitted_from = wish->sitting_on;
    exam->retake_parts |= 1 << wish->part;
    application_send_outcome(work, INTAKE_OUTCOME_EXAM_RETAKE);
    if (is_new_day)
        application_mail(work, APPLICATION_MAIL_EXAM_RETAKE, wish->sitting_on);
    return wf_applied();
}

struct wf_verdict application_rule_retake_called_off(struct application_work *work)
{
    struct application_state *after = work->after;
    struct application_exam *exam = &after->exam;
    if (exam->retake_on != WF_NO_DATE) {
        exam_call_off_request(work);
    } else if (exam_is_unsat_retake(exam, &after->attempts)) {
        application_mail(work, APPLICATION_MAIL_EXAM_CALLED_OFF, exam->sitting_on);
        exam_return_to_last_attempt(work);
    } else {
        return application_refuse(after->attempts.count && has_results(exam)
                                      ? APPLICATION_REASON_RETAKE_SAT
                                      : APPLICATION_REASON_NO_RETAKE);
    }
    application_corrected_as(work, APPLICATION_EVENT_EXAM_MISSED);
    exam_settle(work);
    return wf_applied();
}
