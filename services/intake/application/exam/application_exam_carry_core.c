/* An appeal or a correction can change an earlier attempt at the exam.  exam_settle() then carries its passes into
 * the current one, and calls off a retake that has nothing left to test. */
#include "application_exam_rules.h"

#include <string.h>

static void extend_eligibility_for_retake(struct application_work *work)
{
    const struct wf_edition *edition = application_edition(work, application_today(work));
    if (edition)
        exam_extend_eligibility(work, edition->exam_retake_notice_days);
}

/* Takes the part out of the requested retake.  Returns the retake's day if no part is left, or else
 * WF_NO_DATE. */
wf_date exam_drop_request(struct application_exam *exam, int32_t part)
{
    wf_date day = exam->retake_on;
    exam->retake_parts &= ~part;
    if (exam->retake_parts || exam->step != EXAM_FAILED)
        return WF_NO_DATE;
    exam->retake_on = WF_NO_DATE;
    return day;
}

void exam_announce_again(struct application_work *work)
{
    extend_eligibility_for_retake(work);
    if (has_passed(&work->after->exam))
        exam_endorse(work);
    else
        exam_send_result(work);
}

/* Makes the previous attempt current again, since a retake that is called off does not count. */
void exam_return_to_last_attempt(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    exam_call_off_request(work);
    application_restore_attempt(work->after);
    if (exam->step != EXAM_FAILED)
        exam->retake_from = WF_NO_DATE;
    else if (exam->retake_from == WF_NO_DATE)
        exam_begin_waiting(work);
    else
        extend_eligibility_for_retake(work);
}

/* Drops a part that an earlier attempt has now passed.  Returns the day of a retake that has
 * nothing left to test, or WF_NO_DATE. */
static wf_date drop_passed_part(struct application_work *work, int32_t part)
{
    struct application_exam *exam = &work->after->exam;
    wf_date called_off = exam_drop_request(exam, part);
    exam->spared |= exam->parts & part;
    exam->missed &= ~part;
    exam->parts &= ~part;
    if (!exam_is_finished(exam) && !exam->parts) {
        if (exam_is_under_way(exam))
            called_off = exam->sitting_on;
        exam_return_to_last_attempt(work);
    } else if (exam->step == EXAM_SCORING && exam_parts_owed(exam)) {
        exam->step = exam_parts_in(exam) ? EXAM_SCORING : EXAM_SCHEDULED;
    }
    return called_off;
}

static wf_date carry_score(struct application_work *work, const struct application_attempt *attempt)
{
    struct application_exam *exam = &work->after->exam;
    exam->part_one = EXAM_PASSED;
    exam->sat_one = attempt->number;
    exam->correct = attempt->correct;
    exam->items = attempt->items;
    exam->is_one_unreleased = false;
    return drop_passed_part(work, EXAM_ONE);
}

/* Carries an earlier attempt's passed essays into the current one, and ends any later paper. */
static wf_date carry_essays(struct application_work *work,
                            const struct application_attempt *attempt)
{
    struct application_exam *exam = &work->after->exam;
    if (exam->paper[0] && strcmp(exam->paper, attempt->paper) != 0)
        application_push(work, APPLICATION_PAPER_END);
    exam_forget_essays(exam);
    memcpy(exam->paper, attempt->paper, sizeof exam->paper);
    memcpy(exam->form, attempt->form, sizeof exam->form);
    exam->part_two = EXAM_PASSED;
    exam->resolution = attempt->resolution;
    exam->score_hundredths = attempt->score_hundredths;
    exam->max = attempt->max;
    exam->appeals = attempt->appeals;
    application_recall_feedback(work->after, exam);
    return drop_passed_part(work, EXAM_TWO);
}

static void send_carried_result(struct application_work *work, wf_date called_off)
{
    if (called_off != WF_NO_DATE)
        application_mail(work, APPLICATION_MAIL_EXAM_CALLED_OFF, called_off);
    if (work->after->exam.step != EXAM_FAILED)
        return;
    exam_date_result(work);
    exam_announce_again(work);
}

/* Sends the unsent news of an earlier attempt's essays, and carries their pass into the current attempt.  A first
 * result waits while it is doubted. */
static void settle_essays(struct application_work *work, struct application_attempt *attempt)
{
    const struct application_exam *exam = &work->after->exam;
    int32_t news = attempt->unsent_news & ~EXAM_NEWS_SCORE;
    bool passed = attempt->paper[0] && attempt->part_two == EXAM_PASSED;
    bool carries = passed && (exam->part_two != EXAM_PASSED || (news && exam_is_under_way(exam)));
    if (news & EXAM_NEWS_FIRST && attempt->is_doubted)
        return;
    attempt->unsent_news = 0;
    if (news & EXAM_NEWS_FIRST) {
        exam_mail_amendment(work, attempt,
                            EXAM_TWO | (passed ? EXAM_NOW_PASSED : EXAM_NOW_NOT_PASSED));
        if (carries)
            send_carried_result(work, carry_essays(work, attempt));
    } else if (carries) {
        application_mail_reading(work, news | EXAM_NEWS_PASS, carry_essays(work, attempt));
        send_carried_result(work, WF_NO_DATE);
    } else if (news & EXAM_NEWS_APPEAL) {
        application_mail_reading(work, news, WF_NO_DATE);
    }
}

/* Carries new passes of earlier attempts into the current one.  Then decides the exam, or restarts
 * its deadline if no reading is awaited anymore. */
void exam_settle(struct application_work *work)
{
    struct application_state *after = work->after;
    struct application_exam *exam = &after->exam;
    if (after->state != APPLICATION_EXAM_ELIGIBLE)
        return;
    for (int32_t i = 0; i < after->attempts.count && exam->step != EXAM_OVER; i++) {
        struct application_attempt *attempt = &after->attempts.list[i];
        /* An earlier pass replaces even a held pass, or the letters would reveal the held
         * result. */
        if (attempt_passes(attempt) & EXAM_ONE &&
            (exam->part_one != EXAM_PASSED || exam->is_one_unreleased))
            send_carried_result(work, carry_score(work, attempt));
        if (i < after->attempts.count && exam->step != EXAM_OVER)
            settle_essays(work, attempt);
    }
    if (exam_is_under_way(exam))
        exam_decide(work);
    else if (exam->step != EXAM_OVER && !after->due && !exam_awaits_reading(after))
        extend_eligibility_for_retake(work);
}
