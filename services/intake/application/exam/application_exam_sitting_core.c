/* The rules for an exam's sitting: its day and form, an absence, and a hold on its results. */
#include "application_exam_rules.h"

#include "application_judge.h"

#include <string.h>

/* The kind of hold that the event's sender can set or lift.  Holds are compared as numbers, and the office's
 * outranks a portal's. */
static int32_t senders_hold(const struct application_work *work)
{
    return application_by_staff(work) ? EXAM_HELD_BY_OFFICE : EXAM_HELD_BY_PORTAL;
}

/* ---- the form of a sitting ---- */

const struct wf_material *exam_material_named(const struct application_work *work, const char *name)
{
    return wf_material_named(work->policy->materials, WF_MATERIAL_EXAM, name, 0);
}

/* Any other form is refused as unknown, so that no one learns that it exists. */
bool exam_form_is_available(const struct application_work *work, const struct wf_material *form)
{
    const struct application_registration *registration = &work->after->registration;
    /* Essays on a withheld sample wait for its choice, which will not come once an own exam has replaced it. */
    bool is_rejected =
        wf_material_is_withheld(work->policy->materials, form, registration->association,
                                work->now) &&
        !application_lacks_material(work->policy, work->after, WF_MATERIAL_EXAM, work->now);
    return wf_material_serves(form, registration->association) && form->since <= work->now &&
           form->categories >> registration->category & 1 && !is_rejected;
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

/* ---- an absence, and a hold ---- */

void exam_cancel_sitting(struct application_work *work, enum application_mail_id mail)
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
