/* Takes the readers' results for the essays; each result of a paper is a numbered `resolution`.  It also resumes the
 * exam of a reopened application, whose paper may be gone. */
#include "application_exam_rules.h"

#include <string.h>

/* A pass ranks above any failure, because a higher total can fail by a criterion's floor. */
static bool is_lower(const struct application_paper_result *result, int32_t part_two,
                     int32_t score_hundredths)
{
    bool had_passed = part_two == EXAM_PASSED;
    return result->passed == had_passed ? result->score_hundredths < score_hundredths : had_passed;
}

static bool is_news(const struct application_exam *exam,
                    const struct application_paper_result *result)
{
    return strcmp(result->handle, exam->paper) == 0 && !application_exam_is_recorded(exam) &&
           !exam->is_paper_gone &&
           (!result->resolution || exam->lost_resolutions + result->resolution > exam->resolution);
}

/* Applies a paper's result; false if it is for another paper or outdated.  A new reading never
 * lowers a released result, but replaces an unreleased one. */
static bool take_result(struct application_work *work, struct application_exam *exam,
                        const struct application_paper_result *result)
{
    if (!is_news(exam, result))
        return false;
    /* Resolution 0 has no scores and only updates `is_doubted`.  Resolution 1 is the paper's first result. */
    if (result->resolution <= 1)
        exam->is_doubted = result->is_doubted;
    if (!result->resolution)
        return true;
    if (!exam->resolution)
        exam->is_two_unreleased = true;
    bool was_released = exam->resolution && !exam->is_two_unreleased;
    exam->resolution = exam->lost_resolutions + result->resolution;
    exam->appealed_on = 0;
    exam->resolved_on = application_today(work);
    bool is_kept = was_released && is_lower(result, exam->part_two, exam->score_hundredths);
    if (result->passed || !was_released)
        exam->part_two = result->passed ? EXAM_PASSED : EXAM_NOT_PASSED;
    if (is_kept)
        return true;
    if (exam_is_finished(exam) && result->score_hundredths != exam->score_hundredths)
        exam->result_on = application_today(work);
    exam->score_hundredths = result->score_hundredths;
    exam->max = result->max;
    EXAM_COPY_FEEDBACK(exam, result);
    return true;
}

/* Keeps the newest result that comes while a withdrawal waits for an Undo, and whether it is doubted. */
static bool keep_result(struct application_state *state,
                        const struct application_paper_result *result)
{
    struct application_paper_result *kept = &state->kept_result;
    if (!state->paper_ends_at || !is_news(&state->exam, result) ||
        (result->resolution && result->resolution <= kept->resolution))
        return false;
    bool was_doubted = kept->handle[0] ? kept->is_doubted : state->exam.is_doubted;
    if (result->resolution || !kept->handle[0])
        *kept = *result;
    kept->is_doubted = result->resolution <= 1 ? result->is_doubted : was_doubted;
    return true;
}

/* Applies a paper's result to the earlier attempt that has that paper, and returns it, or NULL. */
static const struct application_attempt *take_earlier_result(struct application_work *work)
{
    const struct application_paper_result *result = &work->event->is.paper_result;
    for (int32_t i = 0; i < work->after->attempts.count; i++) {
        struct application_attempt *attempt = &work->after->attempts.list[i];
        if (strcmp(result->handle, attempt->paper) != 0 ||
            (result->resolution && result->resolution <= attempt->resolution))
            continue;
        if (result->resolution <= 1)
            attempt->is_doubted = result->is_doubted;
        if (!result->resolution)
            return attempt;
        if (attempt_parts_open(attempt) & EXAM_TWO) {
            attempt->unsent_news = EXAM_NEWS_FIRST;
            attempt->score_hundredths = 0;
            attempt->part_two = EXAM_NOT_PASSED;
            attempt->max = result->max;
        }
        attempt->resolved_on = application_today(work);
        if (attempt->is_appealed)
            attempt->unsent_news |= EXAM_NEWS_APPEAL;
        bool is_kept = is_lower(result, attempt->part_two, attempt->score_hundredths);
        if (result->passed && attempt->part_two != EXAM_PASSED) {
            attempt->unsent_news |= EXAM_NEWS_PASS;
            attempt->part_two = EXAM_PASSED;
        }
        attempt->is_appealed = false;
        attempt->resolution = result->resolution;
        if (!is_kept) {
            attempt->score_hundredths = result->score_hundredths;
            memcpy(work->after->feedback.paper, attempt->paper, sizeof attempt->paper);
            EXAM_COPY_FEEDBACK(&work->after->feedback, result);
        }
        return attempt;
    }
    return NULL;
}

/* Tells the examinee of a new reading of essays that already had a result.  It answers an appeal,
 * unless it followed only a reader's request to correct their scores. */
static void send_later_result(struct application_work *work)
{
    const struct application_exam *was = &work->before->exam;
    struct application_exam *exam = &work->after->exam;
    bool is_appeal = was->appealed_on || exam_is_appealed(was) || !was->is_doubted;
    bool newly_passes = exam->part_two == EXAM_PASSED && was->part_two != EXAM_PASSED;
    int32_t news =
        (is_appeal ? application_appeal_news(work) : 0) | (newly_passes ? EXAM_NEWS_PASS : 0);
    if (!exam_is_finished(exam)) {
        bool is_carried = !(exam_parts_in(was) & EXAM_TWO);
        if (news && (is_carried || was->appealed_on))
            application_mail_reading(work, news, WF_NO_DATE);
    } else if (news && exam->step == EXAM_FAILED) {
        wf_date called_off = newly_passes ? exam_drop_request(exam, EXAM_TWO) : WF_NO_DATE;
        if (newly_passes)
            exam_date_result(work);
        if (!is_appeal || called_off != WF_NO_DATE)
            application_mail_reading(work, news, called_off);
        exam_announce_again(work);
    } else if (exam->score_hundredths != was->score_hundredths) {
        exam_explain_reading(work, exam->part_two);
        exam_send_result(work);
    }
}

struct wf_verdict application_rule_paper_result(struct application_work *work)
{
    struct application_state *after = work->after;
    struct application_exam *exam = &after->exam;
    const struct application_paper_result *result = &work->event->is.paper_result;
    bool is_open = after->state == APPLICATION_EXAM_ELIGIBLE;
    if (!is_open && after->removed_on)
        return wf_ignored();
    const struct application_attempt *earlier = take_earlier_result(work);
    bool is_current_paper = is_open || after->state == APPLICATION_ENDORSED
                                ? take_result(work, exam, result)
                                : keep_result(after, result);
    if (!earlier && !is_current_paper)
        return wf_ignored();
    (void)take_result(work, &after->exam_here, result);
    /* Only in a sandbox does a result have an actor: the portal, in place of the readers. */
    if (work->event->meta.actor[0])
        application_push(work, APPLICATION_PAPER_END);
    if (exam->resolution > work->before->exam.resolution)
        send_later_result(work);
    if (after->state == APPLICATION_EXPIRED && earlier && earlier->unsent_news & EXAM_NEWS_PASS &&
        !after->has_died && !after->ratings_removed_on)
        return application_rule_reopening(work);
    exam_settle(work);
    return wf_applied();
}

/* The paper was destroyed while the application was closed.  Essays that were unscored, doubted, or appealed must be
 * handed in again. */
static void lose_paper(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    bool was_unscored = exam->paper[0] && exam->part_two == EXAM_OPEN;
    if (was_unscored) {
        memset(exam->paper, 0, sizeof exam->paper);
        exam->essays_on = 0;
        work->after->due =
            application_end_of(work, application_today(work) + work->policy->held_days);
    }
    if (exam_is_appealed(exam) && !exam->appealed_on)
        exam->appealed_on = application_today(work);
    exam->is_doubted &= exam->part_two == EXAM_NOT_PASSED || exam->is_two_unreleased;
    exam->is_paper_gone = exam->paper[0];
    exam->are_essays_lost |= was_unscored || exam_is_unsettled(exam);
    for (int32_t i = 0; i < work->after->attempts.count; i++) {
        struct application_attempt *attempt = &work->after->attempts.list[i];
        if (strcmp(attempt->paper, exam->paper) != 0)
            continue;
        attempt->is_doubted = false; /* the paper is gone, so no answer will come */
        if (attempt->part_two == EXAM_NOT_PASSED)
            memset(attempt->paper, 0, sizeof attempt->paper);
    }
}

/* The usual letter about a reopening says that everything is saved. */
static void ask_for_essays(struct application_work *work)
{
    for (int32_t i = 0; i < work->effects->count; i++) {
        struct application_effect *effect = &work->effects->list[i];
        if (effect->kind == APPLICATION_MAIL && effect->mail.id == APPLICATION_MAIL_REOPENED)
            effect->mail.id = APPLICATION_MAIL_ESSAYS_NEEDED;
    }
}

void application_resume_exam(struct application_work *work)
{
    struct application_state *after = work->after;
    struct application_paper_result *kept = &after->kept_result;
    if (kept->handle[0] && take_result(work, &after->exam, kept))
        after->exam.is_doubted = kept->is_doubted;
    memset(kept, 0, sizeof *kept);
    if (!after->paper_ends_at)
        lose_paper(work);
    after->paper_ends_at = 0;
    if (after->exam.resolution > work->before->exam.resolution)
        send_later_result(work);
    exam_settle(work);
    if (exam_lacking_essays(after))
        ask_for_essays(work);
}
