/* Works out what earlier releases did not store of an application. */
#include "application_exam.h"
#include "application_rules.h"

int32_t exam_parts_lapsed(const struct application_exam *exam)
{
    int32_t failed = (exam->part_one == EXAM_NOT_PASSED ? EXAM_ONE : 0) |
                     (exam->part_two == EXAM_NOT_PASSED && !exam->paper[0] ? EXAM_TWO : 0);
    bool has_sat = exam->id[0] && (exam->step == EXAM_SCORING || exam->step == EXAM_FAILED);
    return has_sat && !exam->parts && !exam->spared ? failed & ~exam_parts_in(exam) & ~exam->missed
                                                    : 0;
}

struct application_left application_infer_left(const struct application_state *state)
{
    if (state->eligible_until != WF_NO_DATE || state->exam.attempt > 0)
        return (struct application_left){.state = APPLICATION_EXAM_ELIGIBLE};
    /* Releases before 0.9 noted nothing when emerging status ran out. */
    if (state->state == APPLICATION_EXPIRED && state->emerging_until != WF_NO_DATE)
        return (struct application_left){.state = APPLICATION_EMERGING, .emerging = true};
    return (struct application_left){.state = state->round > 0 ? APPLICATION_UNDER_REVIEW
                                                               : APPLICATION_REGISTERED};
}
