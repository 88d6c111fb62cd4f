/* Takes the two parts of an exam.  Part one arrives as a count of correct answers.  Part two is essays, which become
 * a paper that readers score elsewhere. */
#include "application_exam_rules.h"

#include <string.h>

/* ---- part one ---- */

static enum application_reason_id judge_part_one(const struct application_work *work,
                                                 const struct application_part *part, bool *passed)
{
    const struct application_exam *exam = &work->after->exam;
    const struct wf_edition *edition = application_edition(work, exam->sitting_on);
    if (part->part != EXAM_PART_ONE)
        return APPLICATION_REASON_PART_SCORED_HERE;
    if (!is_current(exam, part->exam))
        return APPLICATION_REASON_EXAM_UNKNOWN;
    if (exam->part_one == EXAM_PASSED && exam->sat_one != exam->attempt)
        return APPLICATION_REASON_PART_PASSED;
    if (!edition || part->items != edition->exam_part1_items || part->correct > part->items)
        return APPLICATION_REASON_PART_ITEMS;
    *passed = part->correct >= edition->exam_part1_pass;
    return APPLICATION_REASON_NONE;
}

static struct wf_verdict amend_score(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    if (exam->correct == work->event->is.part.correct)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    exam->correct = work->event->is.part.correct;
    exam->is_one_unreleased = exam->hold != EXAM_NOT_HELD;
    if (!exam->hold)
        application_send_outcome(work, INTAKE_OUTCOME_EXAM_PART);
    return wf_applied();
}

struct wf_verdict application_rule_exam_part(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    const struct application_part *part = &work->event->is.part;
    struct application_attempt *earlier = exam_earlier_attempt(work, part->exam);
    if (earlier && part->part == EXAM_PART_ONE && !work->after->removed_on)
        return exam_score_earlier(work, earlier);
    bool passed = false;
    enum application_reason_id reason = judge_part_one(work, part, &passed);
    /* Staff correct a score in place if its verdict stays, since nothing rests on the number. */
    bool amends = reason == APPLICATION_REASON_NONE && application_by_staff(work) &&
                  exam_parts_in(exam) & EXAM_ONE && passed == (exam->part_one == EXAM_PASSED) &&
                  !work->after->removed_on;
    if (amends)
        return amend_score(work);
    if (work->after->state == APPLICATION_ENDORSED)
        return application_rule_refuse_ended(work);
    if (reason == APPLICATION_REASON_NONE && application_is_ahead(work, exam->sitting_on))
        reason = APPLICATION_REASON_DATE_AHEAD;
    if (reason != APPLICATION_REASON_NONE)
        return application_refuse(reason);
    exam_reopen_if_late(work, EXAM_ONE);
    /* Otherwise a portal could guess a held score, since resending it answers "known". */
    if (exam->is_one_unreleased && exam->hold == EXAM_HELD_BY_OFFICE && !application_by_staff(work))
        return application_refuse(APPLICATION_REASON_HELD_BY_OFFICE);
    if (exam->part_one != EXAM_OPEN)
        return part->correct == exam->correct
                   ? application_unchanged(work, APPLICATION_REASON_KNOWN)
                   : application_refuse(APPLICATION_REASON_PART_DIFFERS);
    exam->part_one = passed ? EXAM_PASSED : EXAM_NOT_PASSED;
    exam->sat_one = exam->attempt;
    exam->correct = part->correct;
    exam->items = part->items;
    exam_begin_scoring(work);
    exam->is_one_unreleased = exam->hold != EXAM_NOT_HELD;
    if (!exam->hold)
        application_send_outcome(work, INTAKE_OUTCOME_EXAM_PART);
    exam_decide(work);
    return wf_applied();
}

/* ---- part two ---- */

static enum application_reason_id judge_form(const struct application_work *work,
                                             const char *scheduled)
{
    const struct application_essay *essay = &work->event->is.essay;
    if (!essay->form_known || !(essay->form_categories >> work->after->registration.category & 1))
        return APPLICATION_REASON_FORM_UNKNOWN;
    const struct wf_material *form = exam_material_named(work, essay->form);
    if (form && !exam_form_is_available(work, form))
        return APPLICATION_REASON_FORM_UNKNOWN;
    if (scheduled[0] && strcmp(scheduled, essay->form) != 0)
        return APPLICATION_REASON_FORM_DIFFERS;
    return (enum application_reason_id)essay->refusal;
}

static enum application_reason_id may_hand_in(const struct application_work *work)
{
    const struct application_exam *exam = &work->after->exam;
    const struct application_essay *essay = &work->event->is.essay;
    if (!is_current(exam, essay->exam))
        return APPLICATION_REASON_EXAM_UNKNOWN;
    if (application_is_ahead(work, exam->sitting_on))
        return APPLICATION_REASON_DATE_AHEAD;
    if (exam->part_two == EXAM_PASSED && !exam->hold && !exam->are_essays_lost)
        return APPLICATION_REASON_PART_PASSED;
    if ((exam->part_two != EXAM_OPEN || exam->paper[0]) && !exam->are_essays_lost)
        return APPLICATION_REASON_ESSAY_TWICE;
    /* In a retake of part one alone, lost essays are those of an earlier sitting. */
    bool is_written_now = (exam_parts_owed(exam) | exam_parts_in(exam)) & EXAM_TWO;
    return judge_form(work, is_written_now ? exam->sitting_form : "");
}

static struct wf_verdict hand_in_earlier(struct application_work *work,
                                         struct application_attempt *attempt)
{
    const struct application_essay *essay = &work->event->is.essay;
    enum application_reason_id reason =
        attempt_lacks_essays(attempt) || attempt->parts & ~attempt_parts_in(attempt) & EXAM_TWO
            ? judge_form(work, attempt->sitting_form)
            : APPLICATION_REASON_ESSAY_TWICE;
    if (reason != APPLICATION_REASON_NONE)
        return application_refuse(reason);
    if (!attempt_lacks_essays(attempt)) {
        exam_reopen_earlier(work, attempt, EXAM_TWO);
        attempt->essays_on = application_today(work);
    }
    memcpy(attempt->essays, essay->handle, sizeof attempt->essays);
    memcpy(attempt->paper, essay->handle, sizeof attempt->paper);
    memcpy(attempt->form, essay->form, sizeof attempt->form);
    attempt->resolution = 0;
    application_push(work, APPLICATION_PAPER);
    return wf_applied();
}

struct wf_verdict application_rule_exam_essay(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    struct application_attempt *earlier = exam_earlier_attempt(work, work->event->is.essay.exam);
    if (earlier)
        return hand_in_earlier(work, earlier);
    exam_reopen_if_late(work, EXAM_TWO);
    enum application_reason_id reason = may_hand_in(work);
    if (reason != APPLICATION_REASON_NONE)
        return application_refuse(reason);
    for (int32_t i = 0; exam->paper[0] && i < work->after->attempts.count; i++) {
        char *essays = work->after->attempts.list[i].essays;
        if (strcmp(essays, exam->paper) == 0) /* the lost essays were this earlier attempt's */
            memcpy(essays, work->event->is.essay.handle, sizeof exam->paper);
    }
    memcpy(exam->paper, work->event->is.essay.handle, sizeof exam->paper);
    memcpy(exam->form, work->event->is.essay.form, sizeof exam->form);
    exam->are_essays_lost = exam->is_paper_gone = false;
    exam->lost_resolutions = exam->resolution;
    if (!exam->resolution) {
        exam->essays_on = application_today(work);
        exam_begin_scoring(work);
    }
    application_push(work, APPLICATION_PAPER);
    application_send_outcome(work, INTAKE_OUTCOME_EXAM_IN_REVIEW);
    return wf_applied();
}
