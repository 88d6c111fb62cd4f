/* An attempt at the exam of an approved application, and how it ends.  An attempt goes from EXAM_SCHEDULED through
 * EXAM_SCORING to EXAM_FAILED or, if passed, EXAM_OVER.  exam_decide() ends it when both parts have a result and
 * nothing, such as a hold on the results, is in the way.  A passed part carries over to the retake.
 *
 * application_exam_rules.h says where the other rules are. */
#include "application_exam_rules.h"

#include <string.h>

/* Extends exam eligibility to at least held_days + more_days from today, so that our own delays do
 * not use it up. */
void exam_extend_eligibility(struct application_work *work, int32_t more_days)
{
    struct application_state *after = work->after;
    wf_date min = application_today(work) + work->policy->held_days + more_days;
    if (after->eligible_until == WF_NO_DATE)
        return;
    if (after->eligible_until < min)
        after->eligible_until = min;
    after->due = application_end_of(work, after->eligible_until);
}

void exam_forget_scores(struct application_exam *exam)
{
    exam->appeals = exam->appealed_on = 0;
    exam->resolution = exam->lost_resolutions = 0;
    exam->is_doubted = exam->is_two_unreleased = exam->are_essays_lost = false;
    exam->resolved_on = WF_NO_DATE;
    exam->criterion_count = exam->comment_count = 0;
    memset(exam->criteria, 0, sizeof exam->criteria);
    memset(exam->comments, 0, sizeof exam->comments);
    exam->score_hundredths = exam->max = exam->pass_percent = 0;
}

void exam_forget_essays(struct application_exam *exam)
{
    memset(exam->paper, 0, sizeof exam->paper);
    exam->essays_on = 0;
    exam->is_paper_gone = false;
    exam_forget_scores(exam);
}

void exam_remember_attempt(struct application_work *work, bool with_paper)
{
    if (work->after->exam.step == EXAM_FAILED)
        application_remember_attempt(work->after, with_paper);
}

/* The earlier attempt with this exam ID, or NULL.  While the current result is from elsewhere, only
 * an attempt that still lacks a part or its essays is found. */
struct application_attempt *exam_earlier_attempt(struct application_work *work, const char *id)
{
    struct application_state *after = work->after;
    if (!id[0] || is_current(&after->exam, id))
        return NULL;
    for (int32_t i = after->attempts.count - 1; i >= 0; i--) {
        struct application_attempt *attempt = &after->attempts.list[i];
        if (strcmp(attempt->id, id) == 0 &&
            (after->exam.id[0] || attempt_parts_owed(attempt) || attempt_lacks_essays(attempt)))
            return attempt;
    }
    return NULL;
}

/* Counts the earlier attempts from 1.  0: none has the ID. */
int32_t exam_earlier_with_id(const struct application_attempts *attempts, const char *id)
{
    int32_t earlier = id[0] ? attempts->count : 0;
    while (earlier && strcmp(attempts->list[earlier - 1].id, id) != 0)
        earlier--;
    return earlier;
}

/* Marks the effects from `first` on as being about the earlier attempt `earlier`. */
void exam_tag_effects_with_attempt(struct application_work *work, int32_t first, int32_t earlier)
{
    for (int32_t i = first; i < work->effects->count; i++)
        work->effects->list[i].attempt = earlier;
}

void exam_call_off_request(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    if (exam->retake_on != WF_NO_DATE)
        application_mail(work, APPLICATION_MAIL_EXAM_CALLED_OFF, exam->retake_on);
    exam->retake_on = WF_NO_DATE;
    exam->retake_parts = exam->admitted_from = 0;
}

/* After a failed attempt, sets the first day for a retake, and restarts the time of eligibility. */
void exam_begin_waiting(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    wf_date today = application_today(work);
    const struct wf_edition *edition = application_edition(work, today);
    if (!edition)
        return;
    exam->retake_from = exam->sitting_on + edition->exam_retake_wait_days;
    work->after->due = 0;
    work->after->eligible_until = WF_NO_DATE;
    if (edition->exam_eligibility_days == 0)
        return;
    wf_date from = exam->retake_from > today ? exam->retake_from : today;
    work->after->eligible_until = from + edition->exam_eligibility_days;
    work->after->due = application_end_of(work, work->after->eligible_until);
}

void exam_date_result(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    exam->result_on = application_today(work);
    /* An attempt that an earlier release finished has no `parts` and no known first result day. */
    if (!exam->first_result_on && (exam->parts || !exam_is_finished(exam)))
        exam->first_result_on = exam->result_on;
}

void exam_send_result(struct application_work *work)
{
    work->after->exam.is_two_unreleased = false;
    application_send_outcome(work, INTAKE_OUTCOME_EXAM_RESULT);
    application_mail(work, APPLICATION_MAIL_EXAM_FEEDBACK, application_today(work));
}

void exam_endorse(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    wf_date today = application_today(work);
    exam_call_off_request(work);
    exam_date_result(work);
    exam->step = EXAM_OVER;
    work->after->due = 0; /* a passed exam does not run out while a sanction holds up the grant */
    exam_send_result(work);
    application_endorse(work, today);
}

/* Once both parts have a result, the applicant is endorsed or waits for a retake. */
void exam_decide(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    if (exam->part_one == EXAM_OPEN || exam->part_two == EXAM_OPEN || exam->hold ||
        exam->is_doubted || exam->appealed_on ||
        (exam->id[0] && exam_awaits_correction(work->after)))
        return;
    exam_date_result(work);
    if (exam->part_one == EXAM_PASSED && exam->part_two == EXAM_PASSED) {
        exam_endorse(work);
        return;
    }
    exam->step = EXAM_FAILED;
    exam_begin_waiting(work);
    /* A requested retake survives a correction, if its day is still allowed. */
    if (exam->retake_on != WF_NO_DATE && exam->retake_on >= exam_first_retake_day(exam))
        exam->retake_parts = exam_parts_to_pass(exam);
    else
        exam_call_off_request(work);
    exam_send_result(work);
}

void exam_begin_scoring(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    if (exam->step == EXAM_ELIGIBLE) { /* the examinee had been reported absent */
        exam->was_absent = true;
        application_mail(work, APPLICATION_MAIL_EXAM_COUNTED, exam->sitting_on);
    }
    exam->step = EXAM_SCORING;
    work->after->due = 0;
}

struct wf_verdict application_rule_tick_exam(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    bool emerging_ended = application_emerging_over(work);
    if (!application_is_over(work->after, work->after->due, work->now))
        return application_remind(work) || emerging_ended ? wf_applied() : wf_ignored();
    /* The application does not expire while an exam, a reading, or a requested retake is pending. */
    bool is_our_wait = exam_is_under_way(exam) || exam_awaits_reading(work->after) ||
                       exam->retake_on != WF_NO_DATE;
    if (!is_our_wait)
        return application_rule_expiry(work);
    work->after->due = 0;
    return wf_applied();
}
