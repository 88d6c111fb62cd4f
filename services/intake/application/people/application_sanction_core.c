/* Pauses an application while something bars its grant, and resumes it afterward.  A bar (requirements_bar) is a
 * sanction in force, a statement that is still owed after one, or a reinstatement that is not needed because the
 * applicant is still endorsed.  After each step, application_apply_sanction_change() compares the bar with the one
 * that was last announced, and acts on a change at once.  Only the letter waits, since the change may be a slip. */
#include "application_rules.h"

#include "application_judge.h"
#include "application_undo_window.h"

#include <string.h>

bool application_take_sanction(struct application_work *work,
                               const struct application_sanction *sanction)
{
    struct application_sanction *known = &work->after->sanction;
    if (sanction->as_of < known->as_of)
        return false;
    bool is_news = sanction->state != known->state || sanction->ended_on != known->ended_on;
    *known = *sanction;
    return is_news;
}

enum application_reason_id application_why_barred(const struct application_state *state)
{
    int32_t bar = requirements_bar(state);
    return bar == SANCTION_IN_FORCE         ? APPLICATION_REASON_SANCTIONED
           : bar == SANCTION_STATEMENT_OWED ? APPLICATION_REASON_STATEMENT_OWED
           : bar == BAR_NOT_NEEDED          ? APPLICATION_REASON_NOT_NEEDED
                                            : APPLICATION_REASON_NONE;
}

/* Sends the letters that follow the registration.  If a sanction delayed them (`is_late`), the Code
 * of Ethics may be signed already, and is then not sent.  True: they are sent. */
static bool send_welcome(struct application_work *work, bool is_late)
{
    struct application_state *after = work->after;
    const struct wf_edition *edition = application_edition(work, after->registration.on);
    if (!after->owes_welcome || after->sanction.state == SANCTION_BEING_ASKED)
        return false;
    after->owes_welcome = false;
    if (after->state != APPLICATION_REGISTERED)
        return false;
    application_mail(work, APPLICATION_MAIL_REGISTERED,
                     after->materials_held_at ? WF_NO_DATE
                                              : application_last_day(work->policy, after));
    if (edition && edition->code_of_ethics && !(is_late && after->ethics[0]) &&
        !application_lacks_material(work->policy, after, WF_MATERIAL_ETHICS, work->now))
        application_mail(work, APPLICATION_MAIL_ETHICS, WF_NO_DATE);
    return true;
}

/* The first letter asks for the fees, so it waits until the record has shown no sanction. */
void application_welcome(struct application_work *work)
{
    if (requirements_bar(work->after) == SANCTION_NONE &&
        work->after->notified_bar == SANCTION_NONE && !work->after->bar_letter_at)
        (void)send_welcome(work, /*is_late=*/false);
}

/* ---- resuming: lifting a sanction can be a mistake, so the grant is held for Undo ---- */

static void begin_hold(struct application_work *work)
{
    struct application_pending *pending = &work->after->pending;
    if (pending->kind)
        return; /* this is tried again when that act ends */
    pending->kind = PENDING_RESUMPTION;
    pending->until = work->now + WF_UNDO_WINDOW;
}

/* Whether a bar was announced and its end not yet, or it ended less than WF_UNDO_WINDOW ago.  It lasts that
 * long because the approval may come a few steps after the sanction ends. */
bool application_bar_just_ended(const struct application_work *work)
{
    return work->after->notified_bar != SANCTION_NONE ||
           (work->after->free_from &&
            !wf_undo_is_over(&work->event->meta.undo, work->after->free_from, work->now));
}

bool application_is_barred(struct application_work *work)
{
    if (requirements_bar(work->after) != SANCTION_NONE)
        return true;
    if (!application_bar_just_ended(work))
        return false;
    begin_hold(work);
    return true;
}

void application_delay_resumption(struct application_work *work)
{
    if (requirements_bar(work->after) == SANCTION_NONE &&
        application_lacks_only_grant(work->policy, work->after))
        begin_hold(work);
}

void application_resume(struct application_work *work)
{
    struct application_state *after = work->after;
    if (requirements_bar(after) != SANCTION_NONE || !application_association(work))
        return;
    if (after->state == APPLICATION_EXAM_ELIGIBLE && after->exam.step == EXAM_OVER)
        application_endorse(work, application_today(work));
    else if (application_is_with_reviewers(after->state))
        application_conclude(work);
}

static void pause_for_sanction(struct application_work *work)
{
    struct application_pending *pending = &work->after->pending;
    if (pending->kind == PENDING_RESUMPTION)
        memset(pending, 0, sizeof *pending);
    if (work->before->pending.kind == PENDING_RESUMPTION &&
        work->after->state == APPLICATION_UNDER_REVIEW)
        application_resolve(work); /* a portal may have reported decisions meanwhile */
}

/* Pauses a return that is not needed.  If the endorsement ends after all, the coordinator
 * decides. */
static void set_aside(struct application_work *work)
{
    if (application_is_with_reviewers(work->after->state))
        application_leave_to_coordinator(work);
}

/* Resumes the application when its bar has ended.  A held approval gets a new time for Undo.  If the application is
 * submitted or a submission waits, any grant within that time is held too (`free_from`). */
static void resume_after_bar(struct application_work *work)
{
    struct application_pending *pending = &work->after->pending;
    if (pending->ruling.decision == DECIDES_APPROVE)
        pending->until = work->now + WF_UNDO_WINDOW;
    if (!application_is_draft(work->after->state) || work->after->form.event[0])
        work->after->free_from = work->now + WF_UNDO_WINDOW;
    application_resume(work);
}

bool application_mail_about_bar(struct application_work *work)
{
    struct application_state *after = work->after;
    if (!wf_undo_is_over(&work->event->meta.undo, after->bar_letter_at, work->now))
        return false;
    after->bar_letter_at = 0;
    if (application_state_is_final(after->state))
        return true; /* the letter about its end says all */
    if (after->notified_bar == BAR_NOT_NEEDED)
        application_mail(work, APPLICATION_MAIL_NOT_NEEDED, WF_NO_DATE);
    else if (after->notified_bar != SANCTION_NONE)
        application_mail(work, APPLICATION_MAIL_PAUSED, WF_NO_DATE);
    else if (!send_welcome(work, /*is_late=*/true))
        application_mail(work, APPLICATION_MAIL_RESUMED, WF_NO_DATE);
    return true;
}

/* The wait counts from the change of the sanction or the endorsement, so someone who applies after it hears sooner.  If
 * the bar is again the one that the applicant knows of, nothing is left to tell. */
static void schedule_letter(struct application_work *work, int32_t bar)
{
    struct application_state *after = work->after;
    bool is_endorsement_changed = work->event->kind == APPLICATION_EVENT_PERSON_FACTS &&
                                  work->before->member_known &&
                                  (bar == BAR_NOT_NEEDED || after->notified_bar == BAR_NOT_NEEDED);
    wf_time changed_at = is_endorsement_changed ? work->now : after->sanction.as_of;
    if (!after->bar_letter_at)
        after->mailed_bar = after->notified_bar;
    after->notified_bar = bar;
    after->bar_letter_at = bar != after->mailed_bar ? changed_at + WF_UNDO_WINDOW : 0;
    if (!application_mail_about_bar(work))
        application_welcome(work);
}

static int32_t sanction_in(int32_t bar)
{
    return bar == BAR_NOT_NEEDED ? SANCTION_NONE : bar;
}

void application_apply_sanction_change(struct application_work *work)
{
    struct application_state *after = work->after;
    int32_t bar = requirements_bar(after);
    bool is_closed = after->state == APPLICATION_WITHDRAWN || after->state == APPLICATION_EXPIRED;
    if (bar == after->notified_bar || is_closed)
        return;
    if (sanction_in(bar) != sanction_in(after->notified_bar))
        application_send_outcome(work, INTAKE_OUTCOME_SANCTION_CHANGED)->outcome.sanction =
            sanction_in(bar);
    if (bar == BAR_NOT_NEEDED)
        set_aside(work);
    else if (bar != SANCTION_NONE)
        pause_for_sanction(work);
    else
        resume_after_bar(work);
    schedule_letter(work, bar);
}
