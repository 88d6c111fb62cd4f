/* The rules for the exam of an approved application: sittings, results, corrections, retakes, and appeals.  They are
 * pure: each application_rule_ function changes work->after and queues outcomes and letters.
 *
 * Part one arrives as a count of correct answers.  Part two is essays, which become a paper that readers score
 * elsewhere; each result of a paper is a numbered `resolution`.  An attempt goes from EXAM_SCHEDULED through
 * EXAM_SCORING to EXAM_FAILED or, if passed, EXAM_OVER.  exam_decide() ends it when both parts have a result and nothing,
 * such as a hold on the results, is in the way.  A passed part carries over to the retake.
 *
 * An appeal or a correction can change an earlier attempt, and exam_settle() then carries its passes into the current
 * one.  An integer `earlier` counts those attempts from 1, with 0 for the current one.  Sets of parts are bits
 * (EXAM_ONE, EXAM_TWO), while EXAM_PART_ONE and EXAM_PART_TWO are the numbers in events.
 * See SPEC-exam.md. */
#include "application_rules.h"

#include "application_exam.h"
#include "wf_material.h"

#include <string.h>

static int32_t *part_of(struct application_exam *exam, int32_t part)
{
    return part == EXAM_PART_ONE ? &exam->part_one : &exam->part_two;
}

static bool is_current(const struct application_exam *exam, const char *id)
{
    return exam->id[0] && strcmp(exam->id, id) == 0;
}

static bool has_results(const struct application_exam *exam)
{
    return exam->step == EXAM_SCORING;
}

/* The kind of hold that the event's sender can set or lift.  Holds are compared as numbers, and the office's
 * outranks a portal's. */
static int32_t senders_hold(const struct application_work *work)
{
    return application_by_staff(work) ? EXAM_HELD_BY_OFFICE : EXAM_HELD_BY_PORTAL;
}

/* Extends exam eligibility to at least held_days + more_days from today, so that our own delays do
 * not use it up. */
static void exam_extend_eligibility(struct application_work *work, int32_t more_days)
{
    struct application_state *after = work->after;
    wf_date min = application_today(work) + work->policy->held_days + more_days;
    if (after->eligible_until == WF_NO_DATE)
        return;
    if (after->eligible_until < min)
        after->eligible_until = min;
    after->due = application_end_of(work, after->eligible_until);
}

static void exam_forget_scores(struct application_exam *exam)
{
    exam->appeals = exam->appealed_on = 0;
    exam->resolution = exam->lost_resolutions = 0;
    exam->is_doubted = exam->is_two_unreleased = exam->are_essays_lost = false;
    exam->resolved_on = WF_NO_DATE;
    exam->criterion_count = exam->comment_count = 0;
    memset(exam->criteria, 0, sizeof exam->criteria);
    memset(exam->comments, 0, sizeof exam->comments);
    exam->score_hundredths = exam->max = exam->pass_percent = 0;
}

static void exam_forget_essays(struct application_exam *exam)
{
    memset(exam->paper, 0, sizeof exam->paper);
    exam->essays_on = 0;
    exam->is_paper_gone = false;
    exam_forget_scores(exam);
}

static void exam_settle(struct application_work *work);

static void exam_remember_attempt(struct application_work *work, bool with_paper)
{
    if (work->after->exam.step == EXAM_FAILED)
        application_remember_attempt(work->after, with_paper);
}

/* The earlier attempt with this exam ID, or NULL.  While the current result is from elsewhere, only
 * an attempt that still lacks a part or its essays is found. */
static struct application_attempt *exam_earlier_attempt(struct application_work *work,
                                                        const char *id)
{
    struct application_state *after = work->after;
    if (!id[0] || is_current(&after->exam, id))
        return NULL;
    for (int32_t i = after->attempts.count - 1; i >= 0; i--) {
        struct application_attempt *attempt = &after->attempts.list[i];
        if (strcmp(attempt->id, id) == 0 &&
            (after->exam.id[0] || attempt_parts_owed(attempt) || attempt_lacks_essays(attempt)))
            return attempt;
    }
    return NULL;
}

/* Counts the earlier attempts from 1.  0: none has the ID. */
static int32_t exam_earlier_with_id(const struct application_attempts *attempts, const char *id)
{
    int32_t earlier = id[0] ? attempts->count : 0;
    while (earlier && strcmp(attempts->list[earlier - 1].id, id) != 0)
        earlier--;
    return earlier;
}

/* Marks the effects from `first` on as being about the earlier attempt `earlier`. */
static void exam_tag_effects_with_attempt(struct application_work *work, int32_t first,
                                          int32_t earlier)
{
    for (int32_t i = first; i < work->effects->count; i++)
        work->effects->list[i].attempt = earlier;
}

static void exam_call_off_request(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    if (exam->retake_on != WF_NO_DATE)
        application_mail(work, APPLICATION_MAIL_EXAM_CALLED_OFF, exam->retake_on);
    exam->retake_on = WF_NO_DATE;
    exam->retake_parts = exam->admitted_from = 0;
}

/* ---- the form of a sitting ---- */

static const struct wf_material *exam_material_named(const struct application_work *work,
                                                     const char *name)
{
    return wf_material_named(work->policy->materials, WF_MATERIAL_EXAM, name, 0);
}

/* Any other form is refused as unknown, so that no one learns that it exists. */
static bool exam_form_is_available(const struct application_work *work,
                                   const struct wf_material *form)
{
    const struct application_registration *registration = &work->after->registration;
    return wf_material_serves(form, registration->association) && form->since <= work->now &&
           form->categories >> registration->category & 1;
}

/* Stores the event's form, if it names a new one.  A form that was retired since can still be
 * entered for a sitting that took place. */
static enum application_reason_id choose_form(const struct application_work *work,
                                              char chosen[static EXAM_FORM + 1])
{
    const struct application_sitting *wish = &work->event->is.sitting;
    if (!wish->form[0] || strcmp(wish->form, chosen) == 0)
        return APPLICATION_REASON_NONE;
    const struct wf_material *form = exam_material_named(work, wish->form);
    if (!form || !exam_form_is_available(work, form))
        return APPLICATION_REASON_FORM_UNKNOWN;
    if (form->until && form->until <= work->now &&
        form->until <= application_end_of(work, wish->on - 1))
        return APPLICATION_REASON_FORM_RETIRED;
    memcpy(chosen, wish->form, EXAM_FORM);
    return APPLICATION_REASON_NONE;
}

static struct wf_verdict correct_form(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    if (exam_parts_in(exam) & EXAM_TWO)
        return strcmp(exam->form, work->event->is.sitting.form) == 0
                   ? application_unchanged(work, APPLICATION_REASON_KNOWN)
                   : application_refuse(APPLICATION_REASON_FORM_ANSWERED);
    enum application_reason_id reason = choose_form(work, exam->sitting_form);
    if (reason != APPLICATION_REASON_NONE)
        return application_refuse(reason);
    application_send_outcome(work, INTAKE_OUTCOME_EXAM_SITTING);
    return wf_applied();
}

static struct wf_verdict correct_earlier_form(struct application_work *work,
                                              struct application_attempt *attempt)
{
    if (strcmp(attempt->sitting_form, work->event->is.sitting.form) == 0)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    enum application_reason_id reason = choose_form(work, attempt->sitting_form);
    return reason == APPLICATION_REASON_NONE ? wf_applied() : application_refuse(reason);
}

/* ---- sittings ---- */

/* After a failed attempt a sitting needs a retake that was asked for in time. */
static enum application_reason_id may_sit(const struct application_work *work,
                                          const struct application_sitting *wish)
{
    const struct application_exam *exam = &work->after->exam;
    if (has_results(exam) || exam->step == EXAM_OVER)
        return APPLICATION_REASON_EXAM_UNDER_WAY;
    if (exam->step == EXAM_FAILED && exam->retake_on != wish->on)
        return APPLICATION_REASON_RETAKE_NOT_REQUESTED;
    if (exam->step == EXAM_FAILED && is_current(exam, wish->exam))
        return APPLICATION_REASON_EXAM_ID_USED;
    /* A new attempt would drop an appeal that waits for lost essays.  So the retake cannot be
     * scheduled before its day, which leaves time to hand them in. */
    if (exam->step == EXAM_FAILED && exam->appealed_on && exam->are_essays_lost &&
        wish->on > application_today(work))
        return APPLICATION_REASON_APPEAL_OPEN;
    if (exam->step != EXAM_FAILED && exam->parts && exam->retake_from != WF_NO_DATE &&
        wish->on < exam_first_retake_day(exam))
        return APPLICATION_REASON_RETAKE_EARLY;
    /* A sitting cannot precede the approval.  A retake is exempt: it has its own first day, and a
     * revoked endorsement may have moved `decided_on`. */
    bool is_retake = exam->step == EXAM_FAILED;
    if (wish->on < work->after->decided_on && !is_retake)
        return APPLICATION_REASON_SITTING_EARLY;
    if (work->after->eligible_until != WF_NO_DATE && wish->on > work->after->eligible_until)
        return APPLICATION_REASON_AFTER_ELIGIBILITY;
    return APPLICATION_REASON_NONE;
}

/* A passed part carries forward; only the parts being retaken are reopened. */
static void begin_attempt(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    exam_remember_attempt(work, exam->retake_parts & EXAM_TWO);
    memset(&work->after->exam_here, 0, sizeof work->after->exam_here);
    int32_t parts = exam->step == EXAM_FAILED ? exam->retake_parts : EXAM_BOTH;
    for (int32_t part = EXAM_PART_ONE; part <= EXAM_PART_TWO; part++) {
        if (parts >> part & 1 && *part_of(exam, part) != EXAM_PASSED)
            *part_of(exam, part) = EXAM_OPEN;
    }
    exam->essays_on = 0;
    /* After a result from elsewhere, `paper` still has an earlier attempt's handle. */
    if (exam->part_two == EXAM_OPEN || (!exam->id[0] && exam->paper[0] && !exam->resolution))
        exam_forget_essays(exam);
    exam->parts = exam_parts_owed(exam);
    exam->missed = exam->spared = exam->result_on = exam->first_result_on = 0;
    exam->attempt++;
    exam->retake_on = WF_NO_DATE;
    exam->retake_parts = 0;
}

/* An omitted time or place stays as it was, but only if the sitting keeps its day. */
static struct application_venue venue_of(const struct application_exam *exam,
                                         const struct application_sitting *wish)
{
    struct application_venue venue = wish->venue;
    if (exam->sitting_on == wish->on && !venue.time[0])
        memcpy(venue.time, exam->venue.time, sizeof venue.time);
    if (exam->sitting_on == wish->on && !venue.location[0])
        memcpy(venue.location, exam->venue.location, sizeof venue.location);
    return venue;
}

/* Serves four cases.  It corrects the form of the current or an earlier sitting, moves a scheduled sitting, gives a
 * new day after a canceled one, or begins a new attempt. */
struct wf_verdict application_rule_exam_scheduled(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    const struct application_sitting *wish = &work->event->is.sitting;
    bool was_scheduled = exam->step == EXAM_SCHEDULED;
    bool was_canceled = exam->step == EXAM_ELIGIBLE && exam->attempt > 0;
    bool adds_hold = wish->is_held && exam->hold < senders_hold(work);
    /* When staff reschedule, the exam ID stays, because a portal or vendor goes on using it. */
    bool keeps_id = (was_scheduled || was_canceled) && application_by_staff(work);
    struct application_venue venue = venue_of(exam, wish);
    bool keeps_day = exam->sitting_on == wish->on;
    bool keeps_day_and_venue = keeps_day && strcmp(venue.time, exam->venue.time) == 0 &&
                               strcmp(venue.location, exam->venue.location) == 0;
    bool is_same_sitting = (keeps_id || is_current(exam, wish->exam)) && keeps_day_and_venue &&
                           !was_canceled && !adds_hold;
    if (is_same_sitting && wish->form[0] && strcmp(wish->form, exam->sitting_form) != 0)
        return correct_form(work);
    if (is_same_sitting && exam->step != EXAM_FAILED)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    struct application_attempt *earlier = exam_earlier_attempt(work, wish->exam);
    if (earlier && wish->form[0] && earlier->sitting_on == wish->on &&
        earlier->parts & ~attempt_parts_in(earlier) & EXAM_TWO)
        return correct_earlier_form(work, earlier);
    enum application_reason_id reason = may_sit(work, wish);
    if (reason == APPLICATION_REASON_NONE && !keeps_id && earlier)
        reason = APPLICATION_REASON_EXAM_ID_USED;
    /* A moved sitting keeps its form.  A retake, or a new day after an absence, starts without one. */
    char form[EXAM_FORM + 1] = "";
    if (was_scheduled || (was_canceled && keeps_day))
        memcpy(form, exam->sitting_form, sizeof form);
    if (reason == APPLICATION_REASON_NONE)
        reason = choose_form(work, form);
    if (reason != APPLICATION_REASON_NONE)
        return application_refuse(reason);
    if (!was_scheduled && !was_canceled)
        begin_attempt(work);
    /* A letter goes out for a sitting after today, or from today on if staff enter it.  None goes out if a scheduled
     * sitting keeps its day and venue. */
    bool needs_letter = wish->on + application_by_staff(work) > application_today(work) &&
                        !(was_scheduled && keeps_day_and_venue);
    exam->owed_on = 0;
    exam->was_absent = false;
    exam->step = EXAM_SCHEDULED;
    if (adds_hold)
        exam->hold = senders_hold(work);
    if (!keeps_id)
        memcpy(exam->id, wish->exam, sizeof exam->id);
    exam->sitting_on = wish->on;
    exam->venue = venue;
    memcpy(exam->sitting_form, form, sizeof form);
    application_send_outcome(work, INTAKE_OUTCOME_EXAM_SITTING);
    if (needs_letter)
        application_mail(work,
                         was_scheduled && !keeps_day ? APPLICATION_MAIL_EXAM_MOVED
                                                     : APPLICATION_MAIL_EXAM_SCHEDULED,
                         wish->on);
    return wf_applied();
}

/* ---- the end of an attempt ---- */

/* After a failed attempt, sets the first day for a retake, and restarts the time of eligibility. */
static void exam_begin_waiting(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    wf_date today = application_today(work);
    const struct wf_edition *edition = application_edition(work, today);
    if (!edition)
        return;
    exam->retake_from = exam->sitting_on + edition->exam_retake_wait_days;
    work->after->due = 0;
    work->after->eligible_until = WF_NO_DATE;
    if (edition->exam_eligibility_days == 0)
        return;
    wf_date from = exam->retake_from > today ? exam->retake_from : today;
    work->after->eligible_until = from + edition->exam_eligibility_days;
    work->after->due = application_end_of(work, work->after->eligible_until);
}

static void exam_date_result(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    exam->result_on = application_today(work);
    /* An attempt that an earlier release finished has no `parts` and no known first result day. */
    if (!exam->first_result_on && (exam->parts || !exam_is_finished(exam)))
        exam->first_result_on = exam->result_on;
}

static void exam_send_result(struct application_work *work)
{
    work->after->exam.is_two_unreleased = false;
    application_send_outcome(work, INTAKE_OUTCOME_EXAM_RESULT);
    application_mail(work, APPLICATION_MAIL_EXAM_FEEDBACK, application_today(work));
}

static void exam_endorse(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    wf_date today = application_today(work);
    exam_call_off_request(work);
    exam_date_result(work);
    exam->step = EXAM_OVER;
    work->after->due = 0; /* a passed exam does not run out while a sanction holds up the grant */
    exam_send_result(work);
    application_endorse(work, today);
}

/* Once both parts have a result, the applicant is endorsed or waits for a retake. */
static void exam_decide(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    if (exam->part_one == EXAM_OPEN || exam->part_two == EXAM_OPEN || exam->hold ||
        exam->is_doubted || exam->appealed_on ||
        (exam->id[0] && exam_awaits_correction(work->after)))
        return;
    exam_date_result(work);
    if (exam->part_one == EXAM_PASSED && exam->part_two == EXAM_PASSED) {
        exam_endorse(work);
        return;
    }
    exam->step = EXAM_FAILED;
    exam_begin_waiting(work);
    /* A requested retake survives a correction, if its day is still allowed. */
    if (exam->retake_on != WF_NO_DATE && exam->retake_on >= exam_first_retake_day(exam))
        exam->retake_parts = exam_parts_to_pass(exam);
    else
        exam_call_off_request(work);
    exam_send_result(work);
}

static void exam_begin_scoring(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    if (exam->step == EXAM_ELIGIBLE) { /* the examinee had been reported absent */
        exam->was_absent = true;
        application_mail(work, APPLICATION_MAIL_EXAM_COUNTED, exam->sitting_on);
    }
    exam->step = EXAM_SCORING;
    work->after->due = 0;
}

struct wf_verdict application_rule_tick_exam(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    bool emerging_ended = application_emerging_over(work);
    if (!application_is_over(work->after, work->after->due, work->now))
        return application_remind(work) || emerging_ended ? wf_applied() : wf_ignored();
    /* The application does not expire while an exam, a reading, or a requested retake is pending. */
    bool is_our_wait = exam_is_under_way(exam) || exam_awaits_reading(work->after) ||
                       exam->retake_on != WF_NO_DATE;
    if (!is_our_wait)
        return application_rule_expiry(work);
    work->after->due = 0;
    return wf_applied();
}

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
static void exam_explain_reading(struct application_work *work, int32_t part_two)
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
    application_send_outcome(work, INTAKE_OUTCOME_EXAM_RESULT);
    application_queue_mail(work, (struct application_mail_effect){
                                     APPLICATION_MAIL_EXAM_FEEDBACK, application_today(work),
                                     .exam_news = answers_appeal ? EXAM_NEWS_APPEAL : 0});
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

/* ---- taking a part back ---- */

static void exam_take_endorsement_back(struct application_work *work)
{
    if (work->after->state != APPLICATION_ENDORSED)
        return;
    application_push(work, APPLICATION_UNGRANT)->ungrant.endorsed_on = work->after->decided_on;
    application_enter(work, APPLICATION_EXAM_ELIGIBLE);
    application_relink_people(work);
}

/* Reopens these parts of the current attempt, and revokes an endorsement that rested on them. */
static void exam_reopen_parts(struct application_work *work, int32_t parts)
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
static void exam_reopen_if_late(struct application_work *work, int32_t part)
{
    if (exam_parts_taken_late(&work->after->exam) & part)
        exam_reopen_parts(work, part);
}

/* ---- correcting an earlier attempt ---- */

static void exam_mail_amendment(struct application_work *work, struct application_attempt *attempt,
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

static void exam_reopen_earlier(struct application_work *work, struct application_attempt *attempt,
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
static struct wf_verdict exam_miss_earlier(struct application_work *work,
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
static struct wf_verdict exam_score_earlier(struct application_work *work,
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
static struct wf_verdict exam_unrecord_earlier(struct application_work *work)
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

/* ---- an absence, and a hold ---- */

static void exam_cancel_sitting(struct application_work *work, enum application_mail_id mail)
{
    struct application_state *after = work->after;
    const struct wf_edition *edition = application_edition(work, application_today(work));
    after->exam.step = EXAM_ELIGIBLE;
    after->exam.was_absent = false;
    after->due = 0;
    /* Taking a result back cleared the last day of eligibility, so it starts anew. */
    if (after->eligible_until == WF_NO_DATE && edition && edition->exam_eligibility_days)
        after->eligible_until = application_today(work) + edition->exam_eligibility_days;
    exam_extend_eligibility(work, 0);
    application_mail(work, mail, after->exam.sitting_on);
    exam_call_off_request(work);
}

struct wf_verdict application_rule_exam_missed(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    struct application_attempt *earlier = exam_earlier_attempt(work, work->event->is.correction.id);
    if (earlier)
        return exam_miss_earlier(work, earlier);
    if (!is_current(exam, work->event->is.correction.id))
        return application_refuse(APPLICATION_REASON_EXAM_UNKNOWN);
    if (exam->step == EXAM_ELIGIBLE || (exam->missed && !exam_parts_owed(exam)))
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    if (!exam_parts_owed(exam))
        return application_refuse(APPLICATION_REASON_NOTHING_MISSING);
    if (exam_parts_owed(exam) & EXAM_TWO)
        exam->are_essays_lost = false;
    if (!exam_parts_in(exam)) {
        exam_reopen_parts(work, exam->missed);
        application_corrected(work);
        exam_cancel_sitting(work, APPLICATION_MAIL_EXAM_CANCELED);
        return wf_applied();
    }
    exam->missed = exam_parts_owed(exam);
    *part_of(exam, exam->missed == EXAM_ONE ? EXAM_PART_ONE : EXAM_PART_TWO) = EXAM_NOT_PASSED;
    if (exam->missed == EXAM_ONE)
        exam->correct = exam->items = 0;
    exam_decide(work);
    return wf_applied();
}

struct wf_verdict application_rule_exam_hold(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    const struct application_sitting *wish = &work->event->is.sitting;
    int32_t hold = senders_hold(work);
    if (!exam->id[0] || exam->sitting_on != wish->on)
        return application_refuse(APPLICATION_REASON_OTHER_SITTING);
    /* Nothing changes if an equal or stronger hold is already set, or if there is no hold to lift. */
    if (wish->is_held ? exam->hold >= hold : !exam->hold)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    if (exam_is_finished(exam))
        return application_refuse(APPLICATION_REASON_RESULT_OUT);
    if (exam->hold > hold)
        return application_refuse(APPLICATION_REASON_HELD_BY_OFFICE);
    exam->hold = wish->is_held ? hold : EXAM_NOT_HELD;
    if (!exam->hold && exam->is_one_unreleased) {
        exam->is_one_unreleased = false;
        application_send_outcome(work, INTAKE_OUTCOME_EXAM_PART);
    }
    exam_decide(work);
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

/* ---- results of the essays ---- */

static bool has_passed(const struct application_exam *exam)
{
    return exam->part_one == EXAM_PASSED && exam->part_two == EXAM_PASSED;
}

static void extend_eligibility_for_retake(struct application_work *work)
{
    const struct wf_edition *edition = application_edition(work, application_today(work));
    if (edition)
        exam_extend_eligibility(work, edition->exam_retake_notice_days);
}

/* Takes the part out of the requested retake.  Returns the retake's day if no part is left, or else
 * WF_NO_DATE. */
static wf_date exam_drop_request(struct application_exam *exam, int32_t part)
{
    wf_date day = exam->retake_on;
    exam->retake_parts &= ~part;
    if (exam->retake_parts || exam->step != EXAM_FAILED)
        return WF_NO_DATE;
    exam->retake_on = WF_NO_DATE;
    return day;
}

static void exam_announce_again(struct application_work *work)
{
    extend_eligibility_for_retake(work);
    if (has_passed(&work->after->exam))
        exam_endorse(work);
    else
        exam_send_result(work);
}

/* Makes the previous attempt current again, since a retake that is called off does not count. */
static void exam_return_to_last_attempt(struct application_work *work)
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
static void exam_settle(struct application_work *work)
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

/* A pass ranks above any failure, because a higher total can fail by a criterion's floor. */
static bool is_lower(const struct application_paper_result *result, int32_t part_two,
                     int32_t score_hundredths)
{
    bool had_passed = part_two == EXAM_PASSED;
    return result->passed == had_passed ? result->score_hundredths < score_hundredths : had_passed;
}

/* Applies a paper's result; false if it is for another paper or outdated.  A new reading never
 * lowers a released result, but replaces an unreleased one. */
static bool take_result(struct application_work *work, struct application_exam *exam)
{
    const struct application_paper_result *result = &work->event->is.paper_result;
    if (strcmp(result->handle, exam->paper) != 0 || application_exam_is_recorded(exam) ||
        exam->is_paper_gone ||
        (result->resolution && exam->lost_resolutions + result->resolution <= exam->resolution))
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
    int32_t news = (is_appeal ? EXAM_NEWS_APPEAL : 0) | (newly_passes ? EXAM_NEWS_PASS : 0);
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
    bool is_open = after->state == APPLICATION_EXAM_ELIGIBLE;
    if (!is_open && after->removed_on)
        return wf_ignored();
    const struct application_attempt *earlier = take_earlier_result(work);
    bool is_current_paper =
        (is_open || after->state == APPLICATION_ENDORSED) && take_result(work, exam);
    if (!earlier && !is_current_paper)
        return wf_ignored();
    (void)take_result(work, &after->exam_here);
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

/* Continues the exam of a reopened application, whose paper was destroyed when it closed.  Essays that were
 * unscored, doubted, or appealed must be handed in again. */
void application_resume_exam(struct application_work *work)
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
    exam_settle(work);
}

/* ---- an exam that was taken elsewhere ---- */

/* Saves the exam in `exam_here` before a result from elsewhere replaces it.  The paper's handle
 * stays, so that the paper is still ended with the application. */
static void set_exam_aside(struct application_state *after)
{
    struct application_exam *exam = &after->exam;
    after->exam_here = *exam;
    after->exam_here.retake_on = WF_NO_DATE;
    after->exam_here.retake_parts = exam->spared = 0;
    memset(exam->id, 0, sizeof exam->id);
    exam->correct = exam->items = exam->essays_on = exam->parts = exam->missed = 0;
    exam->hold = EXAM_NOT_HELD;
    exam_forget_scores(exam);
}

struct wf_verdict application_rule_exam_recorded(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    const struct application_correction *result = &work->event->is.correction;
    bool was_canceled = exam->step == EXAM_ELIGIBLE && exam->attempt > 0;
    if (exam_is_under_way(exam) || exam->step == EXAM_OVER)
        return application_refuse(APPLICATION_REASON_EXAM_NOT_OURS);
    if (exam->appealed_on)
        return application_refuse(APPLICATION_REASON_APPEAL_OPEN);
    if (result->on > application_today(work))
        return application_refuse(APPLICATION_REASON_DATE_AHEAD);
    if (result->on <= exam->sitting_on && !was_canceled)
        return application_refuse(APPLICATION_REASON_EXAM_NOT_LATER);
    exam_remember_attempt(work, true);
    if (exam->id[0])
        set_exam_aside(work->after);
    for (int32_t part = EXAM_PART_ONE; part <= EXAM_PART_TWO; part++) {
        if (*part_of(exam, part) != EXAM_PASSED)
            *part_of(exam, part) = result->part >> part & 1 ? EXAM_PASSED : EXAM_NOT_PASSED;
    }
    exam->attempt += !was_canceled;
    exam->sitting_on = result->on;
    exam->retake_parts = 0;
    work->after->noticed_at[NOTICE_EXAM] = 0;
    exam_decide(work);
    return wf_applied();
}

/* Rebuilds `exam_here` from the last attempt made here, as is needed after a retake was called
 * off. */
static void find_exam_here(struct application_work *work)
{
    struct application_state *after = work->after;
    struct application_attempts *attempts = &after->attempts;
    while (attempts->count && attempts->list[attempts->count - 1].is_elsewhere)
        memset(&attempts->list[--attempts->count], 0, sizeof attempts->list[0]);
    if (!attempts->count)
        return;
    exam_forget_essays(&after->exam);
    after->exam.part_one = after->exam.part_two = EXAM_OPEN;
    after->exam.retake_from = WF_NO_DATE;
    exam_return_to_last_attempt(work);
    after->exam_here = after->exam;
    after->due = work->before->due;
}

struct wf_verdict application_rule_exam_unrecorded(struct application_work *work)
{
    struct application_state *after = work->after;
    wf_date today = application_today(work);
    if (!application_exam_is_recorded(&after->exam))
        return exam_unrecord_earlier(work);
    exam_call_off_request(work);
    if (!after->exam_here.attempt)
        find_exam_here(work);
    bool has_passed_here = has_passed(&after->exam_here); /* an appeal may have passed it since */
    if (has_passed_here)
        after->exam_here.step = EXAM_OVER;
    else
        exam_take_endorsement_back(work);
    after->exam_here.is_paper_gone |= after->exam.is_paper_gone;
    after->exam = after->exam_here;
    after->exam.is_doubted &= !after->exam.is_paper_gone;
    memset(&after->exam_here, 0, sizeof after->exam_here);
    if (!after->exam.attempt) {
        after->exam.sitting_on = after->exam.retake_on = WF_NO_DATE;
        after->exam.retake_from = after->exam.resolved_on = WF_NO_DATE;
    }
    struct application_attempts *attempts = &after->attempts;
    while (attempts->count && attempts->list[attempts->count - 1].number >= after->exam.attempt)
        memset(&attempts->list[--attempts->count], 0, sizeof attempts->list[0]);
    if (has_passed_here) {
        if (after->state == APPLICATION_EXAM_ELIGIBLE && work->before->exam.step != EXAM_OVER)
            exam_endorse(work);
        return wf_applied();
    }
    exam_extend_eligibility(work, 0);
    if (after->portal[0])
        application_corrected_as(work, APPLICATION_EVENT_PART_WITHDRAWN);
    application_mail(work, APPLICATION_MAIL_EXAM_CORRECTED, today);
    if (attempts->count)
        exam_settle(work);
    return wf_applied();
}

/* ---- retakes and appeals ---- */

static enum application_reason_id may_retake(const struct application_work *work,
                                             const struct application_retake *wish)
{
    const struct application_exam *exam = &work->after->exam;
    wf_date today = application_today(work);
    const struct wf_edition *edition = application_edition(work, today);
    if (exam->step != EXAM_FAILED)
        return APPLICATION_REASON_NOTHING_FAILED;
    if (wish->part != EXAM_PART_ONE && wish->part != EXAM_PART_TWO)
        return APPLICATION_REASON_PART_UNKNOWN;
    if (*part_of((struct application_exam *)exam, wish->part) == EXAM_PASSED)
        return APPLICATION_REASON_PART_PASSED;
    if (application_is_ahead(work, wish->requested_on))
        return APPLICATION_REASON_DATE_AHEAD;
    if (wish->has_reason && !application_by_staff(work))
        return APPLICATION_REASON_RETAKE_BY_STAFF;
    /* With a reason, staff can admit someone up to EXAM_EARLY_DAYS before the wait is over. */
    if (!edition || wish->sitting_on + (wish->has_reason ? EXAM_EARLY_DAYS : 0) <
                        (wish->has_reason ? exam->retake_from : exam_first_retake_day(exam)))
        return APPLICATION_REASON_RETAKE_EARLY;
    if (wish->requested_on + edition->exam_retake_notice_days > wish->sitting_on)
        return APPLICATION_REASON_RETAKE_NOTICE;
    if (work->after->eligible_until != WF_NO_DATE && wish->sitting_on > work->after->eligible_until)
        return APPLICATION_REASON_AFTER_ELIGIBILITY;
    return APPLICATION_REASON_NONE;
}

struct wf_verdict application_rule_exam_retake(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    const struct application_retake *wish = &work->event->is.retake;
    enum application_reason_id reason = may_retake(work, wish);
    if (reason != APPLICATION_REASON_NONE)
        return application_refuse(reason);
    bool is_new_day = exam->retake_on != wish->sitting_on;
    if (is_new_day)
        exam->retake_parts = 0;
    exam->retake_on = wish->sitting_on;
    if (wish->sitting_on < exam_first_retake_day(exam))
        exam->admitted_from = wish->sitting_on;
    exam->retake_parts |= 1 << wish->part;
    application_send_outcome(work, INTAKE_OUTCOME_EXAM_RETAKE);
    if (is_new_day)
        application_mail(work, APPLICATION_MAIL_EXAM_RETAKE, wish->sitting_on);
    return wf_applied();
}

struct wf_verdict application_rule_retake_called_off(struct application_work *work)
{
    struct application_state *after = work->after;
    struct application_exam *exam = &after->exam;
    if (exam->retake_on != WF_NO_DATE) {
        exam_call_off_request(work);
    } else if (exam_is_unsat_retake(exam, &after->attempts)) {
        application_mail(work, APPLICATION_MAIL_EXAM_CALLED_OFF, exam->sitting_on);
        exam_return_to_last_attempt(work);
    } else {
        return application_refuse(after->attempts.count && has_results(exam)
                                      ? APPLICATION_REASON_RETAKE_SAT
                                      : APPLICATION_REASON_NO_RETAKE);
    }
    application_corrected_as(work, APPLICATION_EVENT_EXAM_MISSED);
    exam_settle(work);
    return wf_applied();
}

/* endorse-exam keeps the text a week longer, so an appeal accepted here still finds it. */
static bool is_text_gone(const struct application_work *work, wf_date resolved_on)
{
    int32_t days = work->policy->keep_text_days;
    return days && resolved_on != WF_NO_DATE && application_today(work) > resolved_on + days;
}

static enum application_reason_id open_appeal(struct application_work *work,
                                              struct application_exam *exam, int32_t earlier)
{
    int32_t kind = work->event->is.appeal.kind;
    if (exam->appeals >> kind & 1)
        return APPLICATION_REASON_APPEAL_TWICE;
    bool lacks_text =
        (exam->is_paper_gone || kind == APPEAL_RESCORE) && is_text_gone(work, exam->resolved_on);
    if (lacks_text &&
        application_today(work) > exam_appeal_until(exam, work->policy->keep_text_days))
        return APPLICATION_REASON_APPEAL_LATE;
    if (exam->appealed_on) /* endorse-exam takes one at a time */
        return APPLICATION_REASON_APPEAL_OPEN;
    exam->appealed_on = application_today(work);
    exam->appeals |= exam->is_doubted ? EXAM_APPEAL_FREE : 1 << kind;
    /* The appeal is in time because the result was released late, but the text is gone.  The essays
     * must be handed in again. */
    if (lacks_text && !exam->is_paper_gone) {
        application_push(work, APPLICATION_PAPER_END)->attempt = earlier;
        exam->is_paper_gone = true;
    }
    exam->are_essays_lost = exam->is_paper_gone;
    int32_t first = work->effects->count;
    if (!exam->is_paper_gone)
        application_push(work, APPLICATION_PAPER_APPEAL)->appeal_kind = kind;
    application_send_outcome(work, INTAKE_OUTCOME_EXAM_APPEAL)->outcome.appeal_kind = kind;
    application_queue_mail(work, (struct application_mail_effect){APPLICATION_MAIL_EXAM_APPEAL,
                                                                  application_today(work),
                                                                  .appeal_kind = kind});
    exam_tag_effects_with_attempt(work, first, earlier);
    return APPLICATION_REASON_NONE;
}

static enum application_reason_id appeal_earlier(struct application_work *work, int32_t earlier)
{
    struct application_attempt *attempt = &work->after->attempts.list[earlier - 1];
    struct application_exam exam = application_exam_at(work->after, earlier);
    enum application_reason_id reason = open_appeal(work, &exam, earlier);
    if (reason != APPLICATION_REASON_NONE)
        return reason;
    attempt->is_appealed = true;
    attempt->appealed_on = exam.appealed_on;
    attempt->appeals = exam.appeals;
    if (exam.is_paper_gone)
        memset(attempt->paper, 0, sizeof attempt->paper);
    if (strcmp(work->after->exam_here.paper, exam.paper) == 0) /* that copy lacks the appeal */
        memset(&work->after->exam_here, 0, sizeof work->after->exam_here);
    return APPLICATION_REASON_NONE;
}

struct wf_verdict application_rule_exam_appeal(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    const struct application_attempts *attempts = &work->after->attempts;
    const char *id = work->event->is.appeal.exam;
    int32_t earlier = is_current(exam, id) ? 0 : exam_earlier_with_id(attempts, id);
    if (!earlier && !is_current(exam, id))
        return application_refuse(APPLICATION_REASON_EXAM_UNKNOWN);
    earlier = application_essays_attempt(exam, attempts, earlier);
    if (!application_has_failed_reading(exam, attempts, earlier))
        return application_refuse(APPLICATION_REASON_NOTHING_FAILED);
    enum application_reason_id reason =
        earlier ? appeal_earlier(work, earlier) : open_appeal(work, exam, 0);
    return reason == APPLICATION_REASON_NONE ? wf_applied() : application_refuse(reason);
}
