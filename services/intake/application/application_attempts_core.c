/* The attempts before the current one, which are kept in brief.  SPEC 2.10. */
#include "application_exam.h"

#include <string.h>

void application_sum_up_attempt(const struct application_exam *exam,
                                struct application_attempt *attempt)
{
    memset(attempt, 0, sizeof *attempt);
    attempt->number = exam->attempt;
    attempt->parts =
        exam_parts_in(exam) | exam_parts_owed(exam) | exam_parts_lapsed(exam) | exam->missed;
    attempt->part_one = exam->part_one;
    attempt->part_two = exam->part_two;
    attempt->correct = exam->part_one == EXAM_OPEN ? 0 : exam->correct;
    attempt->items = exam->part_one == EXAM_OPEN ? 0 : exam->items;
    attempt->score_hundredths = exam->score_hundredths;
    attempt->most = exam->most;
    attempt->appeals = exam->appeals;
    attempt->sitting_on = exam->sitting_on;
    attempt->essays_on = exam->essays_on;
    attempt->result_on = exam->result_on;
    attempt->is_elsewhere = application_exam_is_recorded(exam);
    attempt->is_lapsed = exam_parts_lapsed(exam) != 0;
    memcpy(attempt->form, exam->form, sizeof attempt->form);
}

int32_t application_align_attempts(struct application_state *state)
{
    const struct application_exam *exam = &state->exam;
    int32_t passed = 0;
    for (int32_t i = 0; i < state->attempts.count; i++) {
        struct application_attempt *attempt = &state->attempts.list[i];
        if (exam->resolution && exam->paper[0] && strcmp(attempt->essays, exam->paper) == 0) {
            attempt->part_two = exam->part_two;
            attempt->score_hundredths = exam->score_hundredths;
        }
        passed |= attempt_passes(attempt);
        if (!(attempt->parts & EXAM_ONE))
            attempt->part_one = passed & EXAM_ONE ? EXAM_PASSED : EXAM_NOT_PASSED;
        if (!(attempt->parts & EXAM_TWO) && !attempt->paper[0])
            attempt->part_two = passed & EXAM_TWO ? EXAM_PASSED : EXAM_NOT_PASSED;
    }
    return passed;
}

void application_remember_attempt(struct application_state *state, bool with_paper)
{
    const struct application_exam *exam = &state->exam;
    struct application_attempts *attempts = &state->attempts;
    int32_t passed = application_align_attempts(state);
    if (attempts->count == EXAM_EARLIER) {
        attempts->list[1].gained |= attempt_passes(&attempts->list[0]);
        memmove(attempts->list, attempts->list + 1,
                (size_t)--attempts->count * sizeof attempts->list[0]);
    }
    struct application_attempt *attempt = &attempts->list[attempts->count++];
    application_sum_up_attempt(exam, attempt);
    memcpy(attempt->id, exam->id, sizeof attempt->id);
    attempt->gained = EXAM_BOTH & ~(exam_parts_to_pass(exam) | attempt->parts | passed);
    attempt->spared = exam->spared;
    attempt->resolved_on = exam->resolved_on == WF_NO_DATE ? 0 : exam->resolved_on;
    attempt->resolution = exam->resolution - (exam->is_paper_gone ? 0 : exam->lost_resolutions);
    if (exam_parts_in(exam) & EXAM_TWO)
        memcpy(attempt->essays, exam->paper, sizeof attempt->essays);
    if (!with_paper || !exam->resolution || exam->is_paper_gone)
        return;
    memcpy(attempt->paper, exam->paper, sizeof attempt->paper);
    attempt->is_doubted = exam->is_doubted;
    attempt->is_appealed = exam_is_appealed(exam);
    attempt->appealed_on = exam->appealed_on;
}

static void restore_essays(struct application_exam *exam, const struct application_attempt *last)
{
    memcpy(exam->paper, last->paper[0] ? last->paper : last->essays, sizeof exam->paper);
    memcpy(exam->form, last->form, sizeof exam->form);
    exam->part_two = last->part_two;
    exam->are_essays_lost = false;
    if (!exam->paper[0])
        return;
    exam->is_paper_gone = !last->paper[0];
    /* Essays that came a second time have a result, though their new paper has none yet. */
    exam->lost_resolutions = !last->resolution && last->part_two != EXAM_OPEN;
    exam->resolution = last->resolution + exam->lost_resolutions;
    exam->resolved_on = last->resolved_on ? last->resolved_on : WF_NO_DATE;
    exam->score_hundredths = last->score_hundredths;
    exam->most = last->most;
    exam->appeals = last->appeals;
    exam->appealed_on = last->is_appealed ? last->appealed_on : 0;
    exam->is_doubted = last->is_doubted;
}

void application_restore_attempt(struct application_state *state)
{
    struct application_exam *exam = &state->exam;
    struct application_attempt *last = &state->attempts.list[--state->attempts.count];
    int32_t spared = last->parts & ~exam_parts_to_pass(exam) & ~attempt_passes(last);
    int32_t open = attempt_parts_open(last) & ~spared;
    if (exam->part_one != EXAM_PASSED || attempt_passes(last) & EXAM_ONE) {
        bool has_one = attempt_parts_in(last) & EXAM_ONE;
        exam->part_one = last->part_one;
        exam->sat_one = has_one ? last->number : 0;
        exam->correct = last->correct;
        exam->items = last->items;
    }
    if (exam->part_two != EXAM_PASSED && !exam->paper[0])
        restore_essays(exam, last);
    bool has_two = exam->paper[0] && strcmp(last->essays, exam->paper) == 0;
    if (exam->part_two == EXAM_PASSED && !has_two)
        spared |= last->parts & EXAM_TWO;
    exam->hold = EXAM_NOT_HELD;
    exam->was_absent = exam->is_one_untold = false;
    exam->attempt = last->number;
    exam->spared = last->spared | spared;
    exam->parts = last->is_lapsed ? 0 : last->parts & ~spared;
    exam->missed = exam->parts & ~attempt_parts_in(last) & ~open;
    exam->sitting_on = last->sitting_on;
    exam->result_on = open ? 0 : last->result_on;
    exam->essays_on = has_two ? last->essays_on : 0;
    memcpy(exam->id, last->id, sizeof exam->id);
    exam->step = !open ? EXAM_FAILED : exam_parts_in(exam) ? EXAM_SCORING : EXAM_SCHEDULED;
    memset(last, 0, sizeof *last);
}

void application_drop_attempt(struct application_state *state, struct application_attempt *attempt)
{
    struct application_exam *exam = &state->exam;
    const struct application_attempt *end = &state->attempts.list[--state->attempts.count];
    exam->sat_one =
        exam->sat_one == attempt->number ? 0 : exam->sat_one - (exam->sat_one > attempt->number);
    exam->attempt--;
    memset(&state->exam_here, 0, sizeof state->exam_here); /* its numbers are outdated */
    if (attempt == end && !exam_is_finished(exam))
        exam->retake_from = WF_NO_DATE;
    for (; attempt < end; attempt++) {
        memcpy(attempt, attempt + 1, sizeof *attempt);
        attempt->number--;
    }
    memset(attempt, 0, sizeof *attempt);
}
