/* Takes back or corrects a part of the exam, in the current attempt or an earlier one, with the passes and the
 * endorsement that rested on it. */
#include "application_exam_rules.h"

#include <string.h>

/* ---- taking a part back ---- */

void exam_take_endorsement_back(struct application_work *work)
{
    if (work->after->state != APPLICATION_ENDORSED)
        return;
    application_ungrant(work);
    application_enter(work, APPLICATION_EXAM_ELIGIBLE);
    application_relink_people(work);
}

/* Reopens these parts of the current attempt, and revokes an endorsement that rested on them. */
void exam_reopen_parts(struct application_work *work, int32_t parts)
{
    struct application_state *after = work->after;
    struct application_exam *exam = &after->exam;
    bool was_released = exam_is_finished(exam);
    bool ends_appeal = parts & EXAM_TWO && (exam->appealed_on || exam_is_appealed(exam));
    exam_take_endorsement_back(work);
    if (parts & EXAM_ONE) {
        exam->part_one = EXAM_OPEN;
        exam->correct = exam->items = 0;
        exam->is_one_unreleased = false;
    }
    if (parts & EXAM_TWO) {
        if (exam->paper[0])
            application_push(work, APPLICATION_PAPER_END);
        exam->part_two = EXAM_OPEN;
        exam_forget_essays(exam);
    }
    exam->missed &= ~parts;
    exam->retake_parts = exam->result_on = 0;
    if (parts)
        exam->first_result_on = 0;
    exam->step = exam_parts_in(exam) ? EXAM_SCORING : EXAM_SCHEDULED;
    if (was_released)
        exam->retake_from = after->eligible_until = WF_NO_DATE;
    exam->owed_on = application_today(work);
    if (ends_appeal)
        application_queue_mail(work,
                               (struct application_mail_effect){
                                   APPLICATION_MAIL_EXAM_CORRECTED, application_today(work),
                                   .correction = {.by = work->event->kind, .ends_appeal = true}});
    else if (was_released)
        application_mail(work, APPLICATION_MAIL_EXAM_CORRECTED, application_today(work));
}

/* Reopens the part if it was failed as missed or late, so that the result which has now arrived can count. */
void exam_reopen_if_late(struct application_work *work, int32_t part)
{
    if (exam_parts_taken_late(&work->after->exam) & part)
        exam_reopen_parts(work, part);
}

/* ---- correcting an earlier attempt ---- */

void exam_mail_amendment(struct application_work *work, struct application_attempt *attempt,
                         int32_t news)
{
    if (news & (EXAM_NOW_PASSED | EXAM_NOW_NOT_PASSED))
        attempt->first_result_on = application_today(work);
    application_queue_mail(work, (struct application_mail_effect){APPLICATION_MAIL_EXAM_AMENDED,
                                                                  attempt->sitting_on,
                                                                  .exam_changes = news});
}

/* After an earlier attempt was corrected, removes the passes that the current one carried over from
 * it.  A retake that has not been sat then covers those parts too. */
static void drop_lost_passes(struct application_work *work)
{
    struct application_state *after = work->after;
    struct application_exam *exam = &after->exam;
    int32_t carried = exam->id[0] ? EXAM_BOTH & ~exam->parts & ~exam_parts_in(exam) : 0;
    int32_t lost = carried & ~application_align_attempts(after);
    if (after->attempts.count)
        lost &= ~exam_parts_to_pass(exam);
    bool is_absent = exam->step == EXAM_ELIGIBLE;
    /* Once a retake is sat, only the lost parts that it was spared are reopened.  Before that, or if no earlier
     * attempt is left, all are. */
    int32_t reopened = is_absent || exam->step == EXAM_SCHEDULED || !after->attempts.count
                           ? lost
                           : lost & exam->spared;
    if (lost & EXAM_ONE) {
        exam->part_one = EXAM_NOT_PASSED;
        exam->correct = exam->items = exam->sat_one = 0;
    }
    if (lost & EXAM_TWO) {
        exam->part_two = EXAM_NOT_PASSED;
        exam_forget_essays(exam);
    }
    exam->parts |= reopened;
    exam->spared &= ~reopened;
    if (exam->retake_parts)
        exam->retake_parts |= lost;
    if (reopened || (lost && exam->step == EXAM_OVER))
        exam_reopen_parts(work, reopened);
    if (is_absent)
        exam->step = EXAM_ELIGIBLE;
    exam_settle(work);
}

static void end_earlier_essays(struct application_work *work, struct application_attempt *attempt)
{
    struct application_state *after = work->after;
    application_push(work, APPLICATION_PAPER_END)->attempt =
        (int32_t)(attempt - after->attempts.list) + 1;
    if (strcmp(after->exam.paper, attempt->essays) == 0)
        exam_forget_essays(&after->exam);
    for (int32_t i = 0; i < after->attempts.count; i++) {
        struct application_attempt *holder = &after->attempts.list[i];
        if (holder != attempt && strcmp(holder->paper, attempt->essays) != 0)
            continue;
        memset(holder->paper, 0, sizeof holder->paper);
        holder->is_appealed = holder->is_doubted = false;
        holder->score_hundredths = holder->max = holder->appeals = holder->unsent_news =
            holder->essays_on = 0;
        holder->resolution = 0;
    }
    if (strcmp(after->feedback.paper, attempt->essays) == 0)
        memset(&after->feedback, 0, sizeof after->feedback);
    memset(attempt->essays, 0, sizeof attempt->essays);
}

void exam_reopen_earlier(struct application_work *work, struct application_attempt *attempt,
                         int32_t part)
{
    const struct application_state *after = work->after;
    int32_t holder = application_essays_attempt(&after->exam, &after->attempts,
                                                (int32_t)(attempt - after->attempts.list) + 1);
    bool ends_appeal =
        part == EXAM_TWO && attempt->essays[0] && application_exam_at(after, holder).appealed_on;
    if (!(attempt_parts_open(attempt) & part))
        exam_mail_amendment(work, attempt, part | (ends_appeal ? EXAM_APPEAL_ENDS : 0));
    attempt->is_lapsed = false;
    *(part == EXAM_ONE ? &attempt->part_one : &attempt->part_two) = EXAM_OPEN;
    if (part == EXAM_ONE)
        attempt->correct = attempt->items = 0;
    else if (attempt->essays[0])
        end_earlier_essays(work, attempt);
}

static struct wf_verdict withdraw_earlier(struct application_work *work,
                                          struct application_attempt *attempt, int32_t part)
{
    const struct application_exam *exam = &work->after->exam;
    if (!application_by_staff(work))
        return application_refuse(APPLICATION_REASON_REGISTRAR_ONLY);
    if (!(attempt_parts_in(attempt) & part))
        return application_refuse(APPLICATION_REASON_PART_NOT_KNOWN);
    if (exam->step == EXAM_OVER && !(attempt_passes(attempt) & part))
        return application_refuse(APPLICATION_REASON_PASSED_SINCE);
    exam_reopen_earlier(work, attempt, part);
    application_corrected(work);
    drop_lost_passes(work);
    return wf_applied();
}

/* Handles an absence from the parts that an earlier attempt still owes.  If it has another part, the owed one fails.
 * Otherwise the attempt does not count and is dropped. */
struct wf_verdict exam_miss_earlier(struct application_work *work,
                                    struct application_attempt *attempt)
{
    int32_t owed = attempt_parts_owed(attempt);
    if (!owed)
        return application_refuse(APPLICATION_REASON_NOTHING_MISSING);
    if (attempt_parts_in(attempt) || attempt->gained) {
        *(owed == EXAM_ONE ? &attempt->part_one : &attempt->part_two) = EXAM_NOT_PASSED;
        exam_mail_amendment(work, attempt, owed | EXAM_NOW_NOT_PASSED);
    } else {
        application_mail(work, APPLICATION_MAIL_EXAM_UNCOUNTED, attempt->sitting_on);
        application_note_absence(&work->after->attempts, attempt->sitting_on, true);
        application_drop_attempt(work->after, attempt);
    }
    application_corrected(work);
    drop_lost_passes(work);
    return wf_applied();
}

/* Takes a score of part one for an earlier attempt: its first score, or a correction by staff. */
struct wf_verdict exam_score_earlier(struct application_work *work,
                                     struct application_attempt *attempt)
{
    struct application_exam *exam = &work->after->exam;
    const struct application_part *part = &work->event->is.part;
    const struct wf_edition *edition = application_edition(work, attempt->sitting_on);
    if (!(attempt->parts & EXAM_ONE))
        return application_refuse(APPLICATION_REASON_PART_NOT_KNOWN);
    if (!edition || part->items != edition->exam_part1_items || part->correct > part->items)
        return application_refuse(APPLICATION_REASON_PART_ITEMS);
    int32_t verdict = part->correct >= edition->exam_part1_pass ? EXAM_PASSED : EXAM_NOT_PASSED;
    bool has_score = attempt->items != 0;
    if (has_score && attempt->correct == part->correct)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    /* A corrected score changes the verdict in one step, so no letter reports an open part. */
    bool changes_verdict = has_score && verdict != attempt->part_one;
    if (has_score && (!application_by_staff(work) || (changes_verdict && !exam->id[0])))
        return application_refuse(APPLICATION_REASON_PART_DIFFERS);
    if ((!has_score || (changes_verdict && verdict == EXAM_PASSED)) && exam->step == EXAM_OVER)
        return application_refuse(APPLICATION_REASON_PASSED_SINCE);
    attempt->part_one = verdict;
    attempt->correct = part->correct;
    attempt->items = part->items;
    if (exam->sat_one == attempt->number)
        exam->correct = part->correct;
    if (changes_verdict)
        application_corrected_as(work, APPLICATION_EVENT_PART_WITHDRAWN);
    else if (has_score)
        return wf_applied();
    attempt->is_lapsed = false;
    exam_mail_amendment(
        work, attempt, EXAM_ONE | (verdict == EXAM_PASSED ? EXAM_NOW_PASSED : EXAM_NOW_NOT_PASSED));
    if (changes_verdict)
        drop_lost_passes(work);
    else
        exam_settle(work);
    return wf_applied();
}

/* Drops all earlier attempts whose results came from elsewhere. */
struct wf_verdict exam_unrecord_earlier(struct application_work *work)
{
    struct application_attempts *attempts = &work->after->attempts;
    for (int32_t i = attempts->count - 1; i >= 0; i--) {
        if (!attempts->list[i].is_elsewhere)
            continue;
        exam_mail_amendment(work, &attempts->list[i], EXAM_BOTH);
        application_drop_attempt(work->after, &attempts->list[i]);
    }
    if (attempts->count == work->before->attempts.count)
        return application_refuse(APPLICATION_REASON_PART_NOT_KNOWN);
    application_corrected_as(work, APPLICATION_EVENT_PART_WITHDRAWN);
    drop_lost_passes(work);
    return wf_applied();
}

/* ---- a part that was wrong ---- */

struct wf_verdict application_rule_part_withdrawn(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    const struct application_correction *wish = &work->event->is.correction;
    int32_t part = wish->part == EXAM_PART_ONE ? EXAM_ONE : EXAM_TWO;
    int32_t unsat = exam->missed | exam_parts_lapsed(exam);
    bool has_one = exam->part_one != EXAM_OPEN && exam->sat_one == exam->attempt;
    struct application_attempt *earlier = exam_earlier_attempt(work, wish->id);
    if (earlier && exam->id[0])
        return withdraw_earlier(work, earlier, part);
    if (!is_current(exam, wish->id))
        return application_refuse(APPLICATION_REASON_EXAM_UNKNOWN);
    if (!((exam_parts_in(exam) | unsat | (has_one ? EXAM_ONE : 0)) & part))
        return application_refuse(APPLICATION_REASON_PART_NOT_KNOWN);
    if (work->event->is_by_vendor && (exam_is_finished(exam) || exam->appealed_on))
        return application_refuse(APPLICATION_REASON_REGISTRAR_ONLY);
    /* Reopens a missed part too, since it counts as failed only beside a part that was taken. */
    exam_reopen_parts(work, part | unsat);
    application_corrected(work);
    if (exam->was_absent && !exam_parts_in(exam))
        exam_cancel_sitting(work, APPLICATION_MAIL_EXAM_UNCOUNTED);
    if (work->after->attempts.count)
        exam_settle(work);
    return wf_applied();
}

struct wf_verdict application_rule_lapse_undone(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    if (!exam_has_lapsed(exam, work->after->state))
        return application_rule_refuse_ended(work);
    if (!is_current(exam, work->event->is.correction.id))
        return application_refuse(APPLICATION_REASON_EXAM_UNKNOWN);
    struct wf_verdict verdict = application_rule_reopening(work);
    exam_reopen_parts(work, exam_parts_lapsed(exam));
    return verdict;
}
