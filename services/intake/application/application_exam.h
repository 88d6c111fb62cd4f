/* application_exam.h - what follows from the state of an application's exam; pure.  SPEC 2.10. */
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

/* The parts that a deadline of an earlier release counted as not passed. */
static inline int32_t exam_parts_lapsed(const struct application_exam *exam)
{
    int32_t failed = (exam->part_one == EXAM_NOT_PASSED ? EXAM_ONE : 0) |
                     (exam->part_two == EXAM_NOT_PASSED && !exam->paper[0] ? EXAM_TWO : 0);
    bool has_sat = exam->id[0] && (exam->step == EXAM_SCORING || exam->step == EXAM_FAILED);
    return has_sat && !exam->parts ? failed & ~exam_parts_in(exam) & ~exam->missed : 0;
}

/* Such a deadline failed a part, or ended the application while all of a sitting was missing. */
static inline bool exam_has_lapsed(const struct application_exam *exam,
                                   enum application_state_id state)
{
    return exam_parts_lapsed(exam) ||
           (state == APPLICATION_EXPIRED && exam->step == EXAM_SCHEDULED);
}

/* A part that arrives shows that it was taken.  After a retake of an earlier release, only a person can tell whether it
 * belonged to the attempt. */
static inline int32_t exam_parts_taken_late(const struct application_exam *exam)
{
    return exam->missed | (exam->attempt == 1 ? exam_parts_lapsed(exam) : 0);
}

/* Earlier releases did not keep the day of an appeal. */
static inline bool exam_is_appealed(const struct application_exam *exam)
{
    return exam->step == EXAM_FAILED &&
           (exam->appealed_on || (exam->appeals && exam->resolution == 1 && !exam->is_paper_gone));
}

/* The result of part two can still change. */
static inline bool exam_is_unsettled(const struct application_exam *exam)
{
    return exam->is_doubted || exam->appealed_on || exam_is_appealed(exam);
}

/* The same, for any attempt. */
static inline bool exam_awaits_reading(const struct application_state *state)
{
    for (int32_t i = 0; i < state->attempts.count; i++) {
        if (state->attempts.list[i].is_doubted || state->attempts.list[i].is_appealed)
            return true;
    }
    return exam_is_unsettled(&state->exam);
}

void application_sum_up_attempt(const struct application_exam *exam,
                                struct application_attempt *attempt);

#endif
