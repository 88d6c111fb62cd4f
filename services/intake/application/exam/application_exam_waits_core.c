/* Runs after each step of an application.  It releases the changed results of earlier attempts at the exam, and
 * notes since when the exam waits for a part or for its release. */
#include "application_exam_rules.h"

#include <string.h>

static bool is_earlier_part_owed(const struct application_state *state)
{
    for (int32_t i = 0; i < state->attempts.count; i++) {
        if (attempt_parts_owed(&state->attempts.list[i]))
            return state->state == APPLICATION_EXAM_ELIGIBLE;
    }
    return false;
}

static bool awaits_answer(const struct application_attempt *attempt)
{
    return attempt->is_appealed || attempt->unsent_news & EXAM_NEWS_APPEAL;
}

/* Queues the letter that explains why a result comes again, unless this step already has. */
void exam_explain_reading(struct application_work *work, int32_t part_two)
{
    for (int32_t i = 0; i < work->effects->count; i++) {
        const struct application_effect *effect = &work->effects->list[i];
        if (effect->kind == APPLICATION_MAIL && effect->mail.id == APPLICATION_MAIL_EXAM_RESCORED)
            return;
    }
    application_mail_reading(work, part_two == EXAM_PASSED ? EXAM_NEWS_PASS : 0, WF_NO_DATE);
}

/* Compares an earlier attempt with its state before the step.  If its result changed, dates it and
 * releases it with an outcome and a letter. */
static void release_earlier(struct application_work *work, int32_t earlier)
{
    const struct application_state *after = work->after;
    struct application_attempt *attempt = &work->after->attempts.list[earlier - 1];
    int32_t index = exam_earlier_with_id(&work->before->attempts, attempt->id),
            first = work->effects->count;
    if (attempt_parts_open(attempt))
        attempt->result_on = attempt->first_result_on = 0;
    if (!index || attempt_parts_open(attempt))
        return;
    const struct application_attempt *was = &work->before->attempts.list[index - 1];
    bool gains_pass = attempt->parts & attempt_passes(attempt) & ~attempt_passes(was);
    bool answers_appeal = awaits_answer(was) && !awaits_answer(attempt);
    bool has_new_part = attempt_parts_open(was) ||
                        attempt_parts_in(attempt) != attempt_parts_in(was) ||
                        (attempt_parts_in(was) & EXAM_ONE && attempt->part_one != was->part_one);
    bool is_rescored =
        attempt->score_hundredths > was->score_hundredths || was->unsent_news & EXAM_NEWS_SCORE;
    attempt->unsent_news &= ~EXAM_NEWS_SCORE;
    if (is_rescored && after->state != APPLICATION_EXAM_ELIGIBLE &&
        after->state != APPLICATION_ENDORSED) {
        attempt->unsent_news |= EXAM_NEWS_SCORE; /* it goes out when the application is reopened */
        attempt->result_on = 0;
        return;
    }
    if (is_rescored || gains_pass || has_new_part)
        attempt->result_on = application_today(work);
    else if (!answers_appeal)
        return;
    /* Two cases send nothing.  A new score is not sent if the current exam is finished and has the same paper, since
     * its result had that score.  Any other change is not sent if the exam stage is over, the attempt passed both
     * parts, or it gained a pass while the current attempt is failed, whose result exam_settle() sends again. */
    if (is_rescored) {
        const char *paper = attempt->paper[0] ? attempt->paper : attempt->essays;
        if (exam_is_finished(&after->exam) && after->exam.resolution &&
            strcmp(after->exam.paper, paper) == 0)
            return;
        if (!answers_appeal && !attempt_parts_open(was))
            exam_explain_reading(work, attempt->part_two);
    } else if (after->state != APPLICATION_EXAM_ELIGIBLE || after->exam.step == EXAM_OVER ||
               (gains_pass && after->exam.step == EXAM_FAILED) ||
               (attempt->part_one == EXAM_PASSED && attempt->part_two == EXAM_PASSED)) {
        return;
    }
    int32_t news = EXAM_NEWS_APPEAL | (is_rescored || gains_pass ? 0 : EXAM_NEWS_UNCHANGED);
    application_send_outcome(work, INTAKE_OUTCOME_EXAM_RESULT);
    application_queue_mail(work, (struct application_mail_effect){
                                     APPLICATION_MAIL_EXAM_FEEDBACK, application_today(work),
                                     .exam_news = answers_appeal ? news : 0});
    exam_tag_effects_with_attempt(work, first, earlier);
}

void application_update_exam_waits(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    bool is_under_way = work->after->state == APPLICATION_EXAM_ELIGIBLE && exam_is_under_way(exam);
    (void)application_align_attempts(work->after);
    for (int32_t earlier = 1; earlier <= work->after->attempts.count; earlier++)
        release_earlier(work, earlier);
    if (exam->id[0])
        application_note_absence(&work->after->attempts, exam->sitting_on,
                                 exam->step == EXAM_ELIGIBLE);
    if (is_under_way)
        work->after->due = 0;
    /* Sets `owed_on`, the day since which a part of any attempt is missing, or 0. */
    wf_date today = application_today(work), since = work->before->exam.owed_on;
    if (is_earlier_part_owed(work->after))
        exam->owed_on = since && since < today ? since : today;
    else if (!is_under_way || !exam_parts_owed(exam))
        exam->owed_on = 0;
    else if (exam->owed_on < exam->sitting_on)
        exam->owed_on = exam->sitting_on;
    /* Sets `ready_on`, the day since which a whole and settled result waits to be released, or 0. */
    if (!is_under_way || exam->part_one == EXAM_OPEN || exam->part_two == EXAM_OPEN ||
        exam_is_unsettled(exam) || exam_awaits_correction(work->after))
        exam->ready_on = 0;
    else if (!exam->ready_on)
        exam->ready_on = application_today(work);
}
