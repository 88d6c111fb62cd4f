/* Records the result of an exam that was taken elsewhere, and takes it back. */
#include "application_exam_rules.h"

#include <string.h>

/* Saves the exam in `exam_here` before a result from elsewhere replaces it.  The paper's handle
 * stays, so that the paper is still ended with the application. */
static void set_exam_aside(struct application_state *after)
{
    struct application_exam *exam = &after->exam;
    after->exam_here = *exam;
    after->exam_here.retake_on = WF_NO_DATE;
    after->exam_here.retake_parts = exam->spared = 0;
    memset(exam->id, 0, sizeof exam->id);
    exam->correct = exam->items = exam->essays_on = exam->parts = exam->missed = 0;
    exam->hold = EXAM_NOT_HELD;
    exam_forget_scores(exam);
}

struct wf_verdict application_rule_exam_recorded(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    const struct application_correction *result = &work->event->is.correction;
    bool was_canceled = exam->step == EXAM_ELIGIBLE && exam->attempt > 0;
    if (exam_is_under_way(exam) || exam->step == EXAM_OVER)
        return application_refuse(APPLICATION_REASON_EXAM_NOT_OURS);
    if (exam->appealed_on)
        return application_refuse(APPLICATION_REASON_APPEAL_OPEN);
    if (result->on > application_today(work))
        return application_refuse(APPLICATION_REASON_DATE_AHEAD);
    if (result->on <= exam->sitting_on && !was_canceled)
        return application_refuse(APPLICATION_REASON_EXAM_NOT_LATER);
    exam_remember_attempt(work, true);
    if (exam->id[0])
        set_exam_aside(work->after);
    for (int32_t part = EXAM_PART_ONE; part <= EXAM_PART_TWO; part++) {
        if (*part_of(exam, part) != EXAM_PASSED)
            *part_of(exam, part) = result->part >> part & 1 ? EXAM_PASSED : EXAM_NOT_PASSED;
    }
    exam->attempt += !was_canceled;
    exam->sitting_on = result->on;
    exam->retake_parts = 0;
    work->after->noticed_at[NOTICE_EXAM] = 0;
    exam_decide(work);
    return wf_applied();
}

/* Rebuilds `exam_here` from the last attempt made here, as is needed after a retake was called
 * off. */
static void find_exam_here(struct application_work *work)
{
    struct application_state *after = work->after;
    struct application_attempts *attempts = &after->attempts;
    while (attempts->count && attempts->list[attempts->count - 1].is_elsewhere)
        memset(&attempts->list[--attempts->count], 0, sizeof attempts->list[0]);
    if (!attempts->count)
        return;
    exam_forget_essays(&after->exam);
    after->exam.part_one = after->exam.part_two = EXAM_OPEN;
    after->exam.retake_from = WF_NO_DATE;
    exam_return_to_last_attempt(work);
    after->exam_here = after->exam;
    after->due = work->before->due;
}

struct wf_verdict application_rule_exam_unrecorded(struct application_work *work)
{
    struct application_state *after = work->after;
    wf_date today = application_today(work);
    if (!application_exam_is_recorded(&after->exam))
        return exam_unrecord_earlier(work);
    exam_call_off_request(work);
    if (!after->exam_here.attempt)
        find_exam_here(work);
    bool has_passed_here = has_passed(&after->exam_here); /* an appeal may have passed it since */
    if (has_passed_here)
        after->exam_here.step = EXAM_OVER;
    else
        exam_take_endorsement_back(work);
    after->exam_here.is_paper_gone |= after->exam.is_paper_gone;
    after->exam = after->exam_here;
    after->exam.is_doubted &= !after->exam.is_paper_gone;
    memset(&after->exam_here, 0, sizeof after->exam_here);
    if (!after->exam.attempt) {
        after->exam.sitting_on = after->exam.retake_on = WF_NO_DATE;
        after->exam.retake_from = after->exam.resolved_on = WF_NO_DATE;
    }
    struct application_attempts *attempts = &after->attempts;
    while (attempts->count && attempts->list[attempts->count - 1].number >= after->exam.attempt)
        memset(&attempts->list[--attempts->count], 0, sizeof attempts->list[0]);
    if (has_passed_here) {
        if (after->state == APPLICATION_EXAM_ELIGIBLE && work->before->exam.step != EXAM_OVER)
            exam_endorse(work);
        return wf_applied();
    }
    exam_extend_eligibility(work, 0);
    if (after->portal[0])
        application_corrected_as(work, APPLICATION_EVENT_PART_WITHDRAWN);
    application_mail(work, APPLICATION_MAIL_EXAM_CORRECTED, today);
    if (attempts->count)
        exam_settle(work);
    return wf_applied();
}
