/* Keeps the attempts at the exam that came before the current one.  state->exam is the current attempt in full, and
 * state->attempts has summaries of up to EXAM_EARLIER earlier ones, oldest first.  An appeal or a correction can
 * still concern those, so the functions here convert in both directions.
 *
 * A parameter `earlier` counts the summaries from 1, and 0 means the current attempt.  Sets of parts are bits
 * (EXAM_ONE, EXAM_TWO).  In a summary, `essays` is the handle of the essays written in that attempt, and `paper` is
 * the handle whose new results go to it. */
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
    attempt->max = exam->max;
    attempt->appeals = exam->appeals;
    attempt->spared = exam->spared;
    attempt->sitting_on = exam->sitting_on;
    attempt->essays_on = exam->essays_on;
    attempt->result_on = exam->result_on;
    attempt->first_result_on = exam->first_result_on;
    attempt->is_elsewhere = application_exam_is_recorded(exam);
    attempt->is_lapsed = exam_parts_lapsed(exam) != 0;
    memcpy(attempt->form, exam->form, sizeof attempt->form);
    if (attempt->parts & EXAM_TWO && !attempt->is_elsewhere)
        memcpy(attempt->sitting_form, exam->sitting_form, sizeof attempt->sitting_form);
}

struct application_attempt application_attempt_as_made(const struct application_attempt *attempt)
{
    struct application_attempt made = *attempt;
    /* A retake that is spared all its parts before its result is called off, so one that is left had failed them. */
    if (attempt->parts || !attempt->spared)
        return made;
    made.parts = attempt->spared;
    if (made.parts & EXAM_ONE) {
        made.part_one = EXAM_NOT_PASSED;
        made.correct = made.items = 0;
    }
    if (made.parts & EXAM_TWO) {
        made.part_two = EXAM_NOT_PASSED;
        made.score_hundredths = made.max = made.appeals = 0;
    }
    return made;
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
            attempt->appeals = exam->appeals;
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
    /* A full list drops its oldest attempt, whose passes go to the next one. */
    if (attempts->count == EXAM_EARLIER) {
        attempts->list[1].gained |= attempt_passes(&attempts->list[0]);
        memmove(attempts->list, attempts->list + 1,
                (size_t)--attempts->count * sizeof attempts->list[0]);
    }
    struct application_attempt *attempt = &attempts->list[attempts->count++];
    application_sum_up_attempt(exam, attempt);
    memcpy(attempt->id, exam->id, sizeof attempt->id);
    /* The parts that are passed, but neither by this attempt nor by an earlier one in the list. */
    attempt->gained = EXAM_BOTH & ~(exam_parts_to_pass(exam) | attempt->parts | passed);
    attempt->resolved_on = exam->resolved_on == WF_NO_DATE ? 0 : exam->resolved_on;
    attempt->resolution = exam->resolution - (exam->is_paper_gone ? 0 : exam->lost_resolutions);
    if (exam_parts_in(exam) & EXAM_TWO)
        memcpy(attempt->essays, exam->paper, sizeof attempt->essays);
    if (!with_paper || !exam->resolution || exam->is_paper_gone)
        return;
    memcpy(attempt->paper, exam->paper, sizeof attempt->paper);
    memcpy(state->feedback.paper, exam->paper, sizeof exam->paper);
    EXAM_COPY_FEEDBACK(&state->feedback, exam);
    attempt->is_doubted = exam->is_doubted;
    attempt->is_appealed = exam_is_appealed(exam);
    attempt->appealed_on = exam->appealed_on;
}

void application_recall_feedback(const struct application_state *state,
                                 struct application_exam *exam)
{
    if (exam->resolution && strcmp(state->feedback.paper, exam->paper) == 0)
        EXAM_COPY_FEEDBACK(exam, &state->feedback);
}

/* Copies part two of the summary `last` into `exam`. */
static void restore_essays(const struct application_state *state, struct application_exam *exam,
                           const struct application_attempt *last)
{
    memcpy(exam->paper, last->paper[0] ? last->paper : last->essays, sizeof exam->paper);
    memcpy(exam->form, last->form, sizeof exam->form);
    exam->part_two = last->part_two;
    exam->are_essays_lost = attempt_lacks_essays(last);
    if (!exam->paper[0])
        return;
    exam->is_paper_gone = !last->paper[0];
    /* Essays that were handed in again keep their result, though the new paper has none yet. */
    exam->lost_resolutions = !last->resolution && last->part_two != EXAM_OPEN;
    exam->resolution = last->resolution + exam->lost_resolutions;
    exam->resolved_on = last->resolved_on ? last->resolved_on : WF_NO_DATE;
    exam->score_hundredths = last->score_hundredths;
    exam->max = last->max;
    exam->appeals = last->appeals;
    exam->appealed_on = last->is_appealed ? last->appealed_on : 0;
    exam->is_two_unreleased = last->unsent_news & EXAM_NEWS_FIRST;
    exam->is_doubted = last->is_doubted;
    application_recall_feedback(state, exam);
}

int32_t application_essays_attempt(const struct application_exam *exam,
                                   const struct application_attempts *attempts, int32_t earlier)
{
    if (!earlier || !attempts->list[earlier - 1].essays[0])
        return earlier;
    const char *essays = attempts->list[earlier - 1].essays;
    for (int32_t i = 0; i < attempts->count; i++) {
        if (strcmp(attempts->list[i].paper, essays) == 0)
            return i + 1;
    }
    return exam->resolution && strcmp(exam->paper, essays) == 0 ? 0 : earlier;
}

bool application_has_failed_reading(const struct application_exam *exam,
                                    const struct application_attempts *attempts, int32_t earlier)
{
    /* A refusal of an appeal must not reveal a result that is not released yet. */
    bool is_released = exam_is_finished(exam) || !(exam_parts_in(exam) & EXAM_TWO);
    if (!earlier)
        return is_released && exam->part_two == EXAM_NOT_PASSED && exam->resolution;
    const struct application_attempt *attempt = &attempts->list[earlier - 1];
    return !(is_released && exam->part_two == EXAM_PASSED) && attempt->id[0] &&
           attempt->part_two == EXAM_NOT_PASSED && !(attempt_parts_open(attempt) & EXAM_TWO) &&
           (attempt->paper[0] || attempt->essays[0]) &&
           application_essays_attempt(exam, attempts, earlier) == earlier;
}

int32_t application_last_failed_reading(const struct application_state *state)
{
    int32_t earlier = application_has_failed_reading(&state->exam, &state->attempts, 0)
                          ? 0
                          : state->attempts.count;
    while (earlier && !application_has_failed_reading(&state->exam, &state->attempts, earlier))
        earlier--;
    return earlier;
}

struct application_exam application_exam_at(const struct application_state *state, int32_t earlier)
{
    if (!earlier)
        return state->exam;
    const struct application_attempt *attempt = &state->attempts.list[earlier - 1];
    struct application_exam exam = {
        .step = EXAM_FAILED,
        .attempt = attempt->number,
        .sitting_on = attempt->sitting_on,
        .part_one = attempt->part_one,
        .sat_one = attempt->parts & EXAM_ONE ? attempt->number : 0,
        .correct = attempt->correct,
        .items = attempt->items,
        .missed = attempt->is_lapsed ? 0 : attempt->parts & ~attempt_parts_in(attempt),
        .retake_from = state->exam.retake_from,
        .resolved_on = WF_NO_DATE,
        .result_on = attempt->result_on};
    memcpy(exam.id, attempt->id, sizeof exam.id);
    restore_essays(state, &exam, attempt);
    if (!application_essays_attempt(&state->exam, &state->attempts, earlier))
        EXAM_COPY_FEEDBACK(&exam, &state->exam);
    return exam;
}

/* Adds the day to the list of absences, or removes it, as `is_absent` says. */
void application_note_absence(struct application_attempts *attempts, wf_date on, bool is_absent)
{
    struct application_absence *list = attempts->absences;
    int32_t index = 0;
    while (index < attempts->absence_count && list[index].on != on)
        index++;
    if (is_absent == (index < attempts->absence_count))
        return; /* the list already agrees */
    if (index == EXAM_EARLIER)
        index = 0; /* the oldest makes room */
    if (index < attempts->absence_count)
        memmove(list + index, list + index + 1,
                (size_t)(--attempts->absence_count - index) * sizeof *list);
    list[attempts->absence_count].on = is_absent ? on : 0;
    attempts->absence_count += is_absent;
}

void application_restore_attempt(struct application_state *state)
{
    struct application_exam *exam = &state->exam;
    struct application_attempt *last = &state->attempts.list[--state->attempts.count];
    /* `spared` has the parts of `last` that it did not pass but that count as passed now.  `open` has its other
     * parts that still await a result. */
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
        restore_essays(state, exam, last);
    bool has_two = exam->paper[0] && strcmp(last->essays, exam->paper) == 0;
    if (exam->part_two == EXAM_PASSED && !has_two)
        spared |= last->parts & EXAM_TWO;
    exam->hold = EXAM_NOT_HELD;
    exam->was_absent = exam->is_one_unreleased = false;
    exam->attempt = last->number;
    exam->spared = last->spared | spared;
    exam->parts = last->is_lapsed ? 0 : last->parts & ~spared;
    exam->missed = exam->parts & ~attempt_parts_in(last) & ~open;
    exam->sitting_on = last->sitting_on;
    exam->result_on = open ? 0 : last->result_on;
    exam->first_result_on = open ? 0 : last->first_result_on;
    exam->essays_on = has_two ? last->essays_on : 0;
    memcpy(exam->id, last->id, sizeof exam->id);
    memcpy(exam->sitting_form, last->sitting_form, sizeof exam->sitting_form);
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
    memset(&state->exam_here, 0, sizeof state->exam_here); /* its attempt numbers are outdated */
    if (attempt == end && !exam_is_finished(exam))
        exam->retake_from = WF_NO_DATE;
    for (; attempt < end; attempt++) {
        memcpy(attempt, attempt + 1, sizeof *attempt);
        attempt->number--;
    }
    memset(attempt, 0, sizeof *attempt);
}
