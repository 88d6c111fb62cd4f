/* application_exam.h - what follows from the state of an application's exam; pure. */
#ifndef APPLICATION_EXAM_H
#define APPLICATION_EXAM_H

#include "application_core.h"

enum {
    EXAM_ONE = 1 << EXAM_PART_ONE,
    EXAM_TWO = 1 << EXAM_PART_TWO,
    EXAM_BOTH = EXAM_ONE | EXAM_TWO
};
/* After so many days, a missing part or a held result is late, and a paper or an appeal is slow.  Both are assumed. */
enum { EXAM_LATE_DAYS = 14, EXAM_SLOW_DAYS = 42 };

/* So many days before the wait is over, staff can admit someone to a retake. */
enum { EXAM_EARLY_DAYS = 30 };

/* The first day for a retake, or WF_NO_DATE.  An admission ends if a correction moves the wait too far. */
static inline wf_date exam_first_retake_day(const struct application_exam *exam)
{
    bool is_admitted = exam->admitted_from && exam->admitted_from < exam->retake_from &&
                       exam->admitted_from + EXAM_EARLY_DAYS >= exam->retake_from;
    return is_admitted ? exam->admitted_from : exam->retake_from;
}

static inline bool exam_is_under_way(const struct application_exam *exam)
{
    return exam->step == EXAM_SCHEDULED || exam->step == EXAM_SCORING;
}

static inline bool exam_is_finished(const struct application_exam *exam)
{
    return exam->step == EXAM_FAILED || exam->step == EXAM_OVER;
}

/* The parts that have not arrived. */
static inline int32_t exam_parts_owed(const struct application_exam *exam)
{
    return (exam->part_one == EXAM_OPEN ? EXAM_ONE : 0) |
           (exam->part_two == EXAM_OPEN && !exam->paper[0] ? EXAM_TWO : 0);
}

/* The parts that arrived for this attempt, and were not carried over from an earlier one. */
static inline int32_t exam_parts_in(const struct application_exam *exam)
{
    bool has_one = exam->part_one != EXAM_OPEN && exam->sat_one == exam->attempt && exam->items;
    bool has_two = exam->paper[0] && (exam->essays_on || exam->attempt == 1 || !exam->resolution);
    return exam->id[0] ? (has_one ? EXAM_ONE : 0) | (has_two ? EXAM_TWO : 0) : 0;
}

/* migrations/: the parts that an earlier release failed because they did not arrive in time. */
int32_t exam_parts_lapsed(const struct application_exam *exam);

/* Whether a part has lapsed, or the application expired while both were missing. */
static inline bool exam_has_lapsed(const struct application_exam *exam,
                                   enum application_state_id state)
{
    return exam_parts_lapsed(exam) ||
           (state == APPLICATION_EXPIRED && exam->step == EXAM_SCHEDULED);
}

/* The missed or lapsed parts that are still accepted.  After a retake,
 * only a person can tell to which attempt a late part belongs. */
static inline int32_t exam_parts_taken_late(const struct application_exam *exam)
{
    return exam->missed | (exam->attempt == 1 ? exam_parts_lapsed(exam) : 0);
}

/* Whether an appeal is open.  Earlier releases did not store its day, so `appealed_on` can be 0. */
static inline bool exam_is_appealed(const struct application_exam *exam)
{
    return exam->step == EXAM_FAILED &&
           (exam->appealed_on || (exam->appeals && exam->resolution == 1 && !exam->is_paper_gone));
}

/* Whether the result of part two can still change. */
static inline bool exam_is_unsettled(const struct application_exam *exam)
{
    return exam->is_doubted || exam->appealed_on || exam_is_appealed(exam);
}

static inline int32_t exam_parts_with(int32_t one, int32_t two, enum exam_part_state state)
{
    return (one == (int32_t)state ? EXAM_ONE : 0) | (two == (int32_t)state ? EXAM_TWO : 0);
}

static inline int32_t exam_parts_to_pass(const struct application_exam *exam)
{
    return EXAM_BOTH & ~exam_parts_with(exam->part_one, exam->part_two, EXAM_PASSED);
}

/* A bit in `appeals`: an appeal came while the office checked the scoring, and used up neither
 * kind.  Stored. */
enum { EXAM_APPEAL_FREE = 8 };

static inline bool exam_has_appeal_left(int32_t appeals)
{
    return !(appeals >> APPEAL_CLERICAL & 1) || !(appeals >> APPEAL_RESCORE & 1);
}

/* The last day to ask for a new reading, or WF_NO_DATE.  The time runs from when the examinee got the result. */
static inline wf_date exam_appeal_until(const struct application_exam *exam, int32_t days)
{
    if (!days || exam->resolved_on == WF_NO_DATE)
        return WF_NO_DATE;
    return (exam->result_on > exam->resolved_on ? exam->result_on : exam->resolved_on) + days;
}

/* ---- earlier attempts ---- */

static inline int32_t attempt_parts_in(const struct application_attempt *attempt)
{
    return attempt->parts & ((attempt->items ? EXAM_ONE : 0) | (attempt->essays[0] ? EXAM_TWO : 0));
}

/* The parts of an earlier attempt that a correction has reopened, and that have no result yet. */
static inline int32_t attempt_parts_open(const struct application_attempt *attempt)
{
    return exam_parts_with(attempt->part_one, attempt->part_two, EXAM_OPEN) |
           (attempt->unsent_news & EXAM_NEWS_FIRST ? EXAM_TWO : 0);
}

static inline int32_t attempt_parts_owed(const struct application_attempt *attempt)
{
    return attempt_parts_open(attempt) & ~attempt_parts_in(attempt);
}

/* Whether an appeal waits for essays that were destroyed and must be handed in again. */
static inline bool attempt_lacks_essays(const struct application_attempt *attempt)
{
    return attempt->is_appealed && !attempt->paper[0];
}

/* The ID of the attempt whose essays must be handed in again before the exam can go on, or NULL. */
static inline const char *exam_lacking_essays(const struct application_state *state)
{
    if (state->state != APPLICATION_EXAM_ELIGIBLE)
        return NULL;
    for (int32_t i = 0; i < state->attempts.count; i++) {
        if (attempt_lacks_essays(&state->attempts.list[i]))
            return state->attempts.list[i].id;
    }
    return state->exam.are_essays_lost ? state->exam.id : NULL;
}

/* The parts that this attempt passed, which carry over to later attempts. */
static inline int32_t attempt_passes(const struct application_attempt *attempt)
{
    return attempt->gained | (attempt->parts & ~attempt_parts_open(attempt) &
                              exam_parts_with(attempt->part_one, attempt->part_two, EXAM_PASSED));
}

/* Whether an earlier attempt may yet pass a part that the examinee lacks. */
static inline bool exam_awaits_correction(const struct application_state *state)
{
    for (int32_t i = 0; i < state->attempts.count; i++) {
        if (attempt_parts_open(&state->attempts.list[i]) & exam_parts_to_pass(&state->exam))
            return true;
    }
    return false;
}

/* Whether a retake is scheduled or was missed, and no part of it has arrived. */
static inline bool exam_is_unsat_retake(const struct application_exam *exam,
                                        const struct application_attempts *attempts)
{
    return attempts->count && (exam->step == EXAM_SCHEDULED || exam->step == EXAM_ELIGIBLE);
}

static inline bool exam_has_open_appeal(const struct application_state *state)
{
    for (int32_t i = 0; i < state->attempts.count; i++) {
        if (state->attempts.list[i].is_appealed)
            return true;
    }
    return state->exam.appealed_on || exam_is_appealed(&state->exam);
}

/* Whether the result of any attempt can still change. */
static inline bool exam_awaits_reading(const struct application_state *state)
{
    for (int32_t i = 0; i < state->attempts.count; i++) {
        if (state->attempts.list[i].is_doubted || state->attempts.list[i].is_appealed)
            return true;
    }
    return exam_is_unsettled(&state->exam) || exam_awaits_correction(state);
}

/* Copies the pass mark, criteria, and comments between an exam, a paper's result, and the kept feedback. */
#define EXAM_COPY_FEEDBACK(to, from)                                                               \
    ((to)->criterion_count = (from)->criterion_count, (to)->comment_count = (from)->comment_count, \
     (to)->pass_percent = (from)->pass_percent,                                                    \
     memcpy((to)->criteria, (from)->criteria, sizeof(to)->criteria),                               \
     memcpy((to)->comments, (from)->comments, sizeof(to)->comments))

/* In these four, `earlier` counts the earlier attempts from 1, and 0 is the current one. */
struct application_exam application_exam_at(const struct application_state *state, int32_t earlier);
/* The attempt that gets new results for this attempt's essays.  A retake of part one alone takes
 * the essays over from the attempt before it. */
int32_t application_essays_attempt(const struct application_exam *exam,
                                   const struct application_attempts *attempts, int32_t earlier);
/* Whether the attempt has essays that can be appealed: their failure was released, and no released
 * pass has replaced it. */
bool application_has_failed_reading(const struct application_exam *exam,
                                    const struct application_attempts *attempts, int32_t earlier);
int32_t application_last_failed_reading(const struct application_state *state);

void application_recall_feedback(const struct application_state *state,
                                 struct application_exam *exam);
void application_note_absence(struct application_attempts *attempts, wf_date on, bool is_absent);
void application_sum_up_attempt(const struct application_exam *exam,
                                struct application_attempt *attempt);
/* The attempt as the board's report counts it: a failed retake stays failed when an earlier attempt passes after all. */
struct application_attempt application_attempt_as_made(const struct application_attempt *attempt);
void application_remember_attempt(struct application_state *state, bool with_paper);
/* Makes the last earlier attempt the current one again.  Parts that were passed since stay
 * passed. */
void application_restore_attempt(struct application_state *state);
/* Removes an earlier attempt that turned out not to count, and renumbers the later ones. */
void application_drop_attempt(struct application_state *state, struct application_attempt *attempt);
/* Updates the results that earlier attempts carry over, and returns the parts that they passed. */
int32_t application_align_attempts(struct application_state *state);

/* Added to the parts' bits in the letter about a corrected earlier attempt.  With neither, the
 * parts were taken back. */
enum { EXAM_NOW_PASSED = 8, EXAM_NOW_NOT_PASSED = 16 };
/* For the letters about a correction: the essays that were taken back had an open appeal. */
enum { EXAM_APPEAL_ENDS = 32 };

#endif
