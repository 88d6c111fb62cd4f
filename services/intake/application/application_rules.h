/* application_rules.h - private to the files of the application's core.  A rule changes work->after, which
 * starts as a copy of `before`.  It must check everything before it changes anything: a refused held event may
 * leave no trace. */
#ifndef APPLICATION_RULES_H
#define APPLICATION_RULES_H

#include "requirements_core.h"
#include "wf_applicant.h"

struct application_work {
    const struct intake_policy *policy;
    const struct application_state *before;
    const struct application_event *event;
    wf_time now;
    struct application_state *after;
    struct application_effects *effects;
};
typedef struct wf_verdict application_rule_f(struct application_work *work);

/* The rules that application_transitions.def names, by file. */
/* application_core.c */
application_rule_f application_rule_nothing_new, application_rule_hold, application_rule_tick_held,
    application_rule_registered_again, application_rule_registration, application_rule_category,
    application_rule_confirmation, application_rule_confirmation_early, application_rule_withdrawal,
    application_rule_tick_withdrawn, application_rule_expiry, application_rule_refuse_submitted,
    application_rule_refuse_not_submitted, application_rule_refuse_not_eligible,
    application_rule_refuse_not_withdrawn, application_rule_refuse_decided,
    application_rule_refuse_ended, application_rule_refuse_unregistered,
    application_rule_refuse_moved_on, application_rule_refuse_no_decision,
    application_rule_refuse_early, application_rule_staff_amends;
/* application_waiting_decision_core.c */
application_rule_f application_rule_ruling, application_rule_recall, application_rule_review,
    application_rule_draft, application_rule_undo;
/* application_staff_core.c */
application_rule_f application_rule_note, application_rule_discount, application_rule_resend,
    application_rule_nudge, application_rule_advice, application_rule_dropped;
/* application_corrections_core.c */
application_rule_f application_rule_fee_withdrawn, application_rule_fee_late,
    application_rule_fee_refunded, application_rule_fee_returned, application_rule_reopening,
    application_refuse_late, application_rule_extension, application_rule_extension_late,
    application_rule_extension_undone, application_rule_decision_withdrawn;
bool application_may_come_late(const struct application_work *work);
/* application_waivers_and_confirmations_core.c */
application_rule_f application_rule_exception, application_rule_exception_withdrawn,
    application_rule_exception_late;
/* application_applicant_core.c */
application_rule_f application_rule_notice, application_rule_rater_reminded;
/* application_early_review_core.c */
application_rule_f application_rule_review_early, application_rule_early_withdrawn;
/* application_endorse_core.c */
application_rule_f application_rule_tick_emerging, application_rule_grant_answered;
/* application_evidence_core.c */
application_rule_f application_rule_entry_late, application_rule_entry,
    application_rule_entry_withdrawn, application_rule_entry_restored, application_rule_transcript,
    application_rule_fee, application_rule_ethics, application_rule_agreement,
    application_rule_advisor;
/* application_exam_appeal_core.c */
application_rule_f application_rule_exam_appeal;
/* application_exam_core.c */
application_rule_f application_rule_tick_exam;
/* application_exam_corrections_core.c */
application_rule_f application_rule_part_withdrawn, application_rule_lapse_undone;
/* application_exam_elsewhere_core.c */
application_rule_f application_rule_exam_recorded, application_rule_exam_unrecorded;
/* application_exam_essay_results_core.c */
application_rule_f application_rule_paper_result;
/* migrations/: where a closed application was, if an earlier release did not store that. */
struct application_left application_infer_left(const struct application_state *state);
/* Restores the exam after a reopening.  The closing may have destroyed the current paper, and any
 * paper may have been scored since. */
void application_resume_exam(struct application_work *work);
/* application_exam_parts_core.c */
application_rule_f application_rule_exam_part, application_rule_exam_essay;
/* application_exam_retake_core.c */
application_rule_f application_rule_exam_retake, application_rule_retake_called_off;
/* application_exam_sitting_core.c */
application_rule_f application_rule_exam_scheduled, application_rule_exam_missed,
    application_rule_exam_hold;
/* application_exam_waits_core.c */
/* Runs after each step.  Stops the deadline while the examinee waits for a result, and notes when
 * each wait began. */
void application_update_exam_waits(struct application_work *work);
/* application_written_feedback_core.c */
application_rule_f application_rule_paper_feedback;
/* Mails the feedback once the examinee has its paper's result, and drops it with that paper. */
void application_update_written_feedback(struct application_work *work);
/* Bits of enum exam_news, for a step that answers an appeal of the current attempt. */
int32_t application_appeal_news(const struct application_work *work);
/* Queues the letter about a new reading of the essays.  `news` has bits of enum exam_news, and
 * `called_off` is the day of a retake that is no longer needed, or WF_NO_DATE. */
void application_mail_reading(struct application_work *work, int32_t news, wf_date called_off);
/* Queues a letter that says more than a day, unless the applicant is spared it. */
void application_queue_mail(struct application_work *work, struct application_mail_effect mail);
/* application_letters_core.c */
application_rule_f application_rule_mail_reported;
/* application_people_facts_core.c */
application_rule_f application_rule_person_facts;
/* application_raters_core.c */
application_rule_f application_rule_rater_named, application_rule_rater_replaced,
    application_rule_rating_received, application_rule_rating_late, application_rule_rater_vetted,
    application_rule_waiver, application_rule_rating_reported, application_rule_rater_role;
/* The request that an act of staff names; NULL: there is none. */
struct application_rater *application_rater_of_act(struct application_work *work);
/* application_review_core.c */
application_rule_f application_rule_reviewer_assigned, application_rule_reviewer_withdrawn,
    application_rule_tick_window, application_rule_decision_early, application_rule_decision;
/* application_submission_core.c */
application_rule_f application_rule_submission, application_rule_amendment_noted,
    application_rule_submitted_again;

static inline void application_put_off(wf_date *day, int32_t days)
{
    if (*day != WF_NO_DATE)
        *day += days;
}

static inline struct wf_verdict application_refuse(enum application_reason_id reason)
{
    return wf_refused((uint16_t)reason);
}

static inline bool application_by_staff(const struct application_work *work)
{
    return wf_is_staff(work->event->meta.actor);
}

/* Whether staff or the applicant sent the event.  They get the answer on a page, not as an
 * outcome. */
static inline bool application_by_hand(const struct application_work *work)
{
    return application_by_staff(work) || wf_is_applicant(work->event->meta.actor);
}
/* Why an applicant may not send this event; NONE also for every other sender. */
enum application_reason_id application_why_applicant_may_not(const struct application_work *work);
/* Ends an applied step: closes the notices that it settles, and tells an applicant who can now submit. */
void application_update_notices(struct application_work *work);
void application_send_gathered(struct application_work *work);

/* Applies one event, new or held, to work->after. */
struct wf_verdict application_apply(struct application_work *work);

/* Accepts an event that changes nothing, and tells its sender why. */
struct wf_verdict application_unchanged(struct application_work *work,
                                        enum application_reason_id reason);
/* Judges a waiting submission again, after an event was applied or when its answer is due. */
struct wf_verdict application_judge_form(struct application_work *work, struct wf_verdict verdict);
wf_date application_day_that_judges(const struct application_state *state, enum wf_judged_by by,
                                    wf_date submitted, wf_date decided);
/* Has the next approval judge the submission again, because some evidence was taken back. */
void application_require_recheck(struct application_state *state);
/* False if the submission must be judged again at its approval and now falls short. */
bool application_is_still_enough(struct application_work *work, wf_date on);

/* Appends an effect caused by the current event; the caller fills in the rest. */
struct application_effect *application_push(struct application_work *work,
                                            enum application_effect_id kind);
struct application_effect *application_send_outcome(struct application_work *work,
                                                    enum intake_outcome outcome);
void application_mail(struct application_work *work, enum application_mail_id mail, wf_date day);
/* Tells the applicant that a rating is not coming, if they can still name another rater. */
void application_mail_about_rater(struct application_work *work, int32_t index);
/* Ends each step with the letters and reminders that follow from its result, whichever rule led there. */
struct wf_verdict application_follow_up(struct application_work *work, struct wf_verdict verdict);
/* Sends the reminder if it is due; true if it was. */
bool application_remind(struct application_work *work);
void application_link(struct application_work *work, int32_t role, int32_t index, bool ended);
/* In a zeroed state, every date would be January 1, 1970. */
void application_forget_dates(struct application_state *state);
void application_enter(struct application_work *work, enum application_state_id state);
/* After a reopening, links everyone's record again and repeats the open rating requests. */
void application_relink_people(struct application_work *work);
void application_ask_again(struct application_work *work);
/* Revokes any grant; the review continues as if nothing had been decided. */
void application_undecide(struct application_work *work);
bool application_revokes(const struct application_work *work);
/* Whether this is a return that the endorsement no longer depends on. */
bool application_is_superseded(const struct application_work *work);
/* Why a grant that the event's rule would revoke must stay, or NONE.  Call it after that rule. */
enum application_reason_id application_why_grant_stays(const struct application_work *work);
/* Tells the owner what a correction or an exception has changed. */
void application_corrected(struct application_work *work);
void application_corrected_as(struct application_work *work, enum application_event_id about);
/* Cancels the open rating requests. */
/* Cancels the open request to this person, and tells the portal.  False: there is none. */
bool application_drop_rater(struct application_work *work, const char *person);
void application_close_ratings(struct application_work *work, enum application_cancel cause);
/* A withdrawn or expired application can be reopened where it left off. */
void application_remember_where_it_was(struct application_work *work);
/* Ends all rating requests and links, then enters the state. */
void application_end(struct application_work *work, enum application_state_id state,
                     enum application_cancel cause);

const struct wf_association *application_association(const struct application_work *work);
/* Local day of the association. */
wf_date application_today(const struct application_work *work);
/* Whether a date is in the future.  One day is allowed, for portals farther east or on UTC. */
bool application_is_ahead(const struct application_work *work, wf_date day);
/* The date for an undated event: today, or `day` if a portal dated that one day ahead. */
wf_date application_day_after(const struct application_work *work, wf_date day);
/* The first instant after a day, in the association's time zone. */
wf_time application_end_of(const struct application_work *work, wf_date day);
const struct wf_edition *application_edition(const struct application_work *work, wf_date on);
const struct wf_category_policy *application_category(const struct application_work *work,
                                                      const struct wf_edition *edition);

/* These return a position in the application's list, or -1. */
int32_t application_find_rater(const struct application_state *state, const char *person);
int32_t application_find_reviewer(const struct application_state *state, const char *person);
bool application_is_rater(const struct application_state *state, const char *person);
/* Requests the rating, now that the rater's record has answered. */
struct wf_verdict application_rater_linked(struct application_work *work, const char *person);
/* The round's result: DECIDES_..., or DECISIONS_DIFFER. */
int32_t application_round_result(const struct application_work *work);
/* Acts on that result, if there is one. */
void application_resolve(struct application_work *work);
/* Approved: the exam follows, or the endorsement. */
void application_approve(struct application_work *work, wf_date on);
/* Approves a submitted application that needs no review, or else acts on the round's result. */
void application_conclude(struct application_work *work);
/* Grants the endorsement as of a day, unless a sanction is in the way. */
void application_endorse(struct application_work *work, wf_date on);
/* Revokes the last grant.  If that was the second review of emerging status, the status comes back. */
void application_ungrant(struct application_work *work);
/* Sends the mark of emerging status if it is owed; true if it was. */
bool application_mark(struct application_work *work);
/* Whether a deadline has passed.  It is on hold while its letter has not left. */
bool application_is_over(const struct application_state *state, wf_time ends, wf_time now);
bool application_waits_for_letter(const struct application_state *state, wf_time ends);
/* Ends emerging status if its time is up; true if it did. */
bool application_emerging_over(struct application_work *work);
/* After a review that did not approve, emerging status lasts at least 30 more days, and through the day for an answer. */
void application_resume_emerging(struct application_work *work);
/* Links a provider or supervisor to their record, which answers with their endorsements. */
enum application_reason_id application_add_provider(struct application_work *work,
                                                    const char *person, bool look_only);
/* A reviewer who was assigned earlier has not decided. */
bool application_earlier_waits(const struct application_state *state, int32_t index);
void application_forget_reviews(struct application_state *state);

/* Applies the waiting review events once no submission waits, and refuses those that timed out. */
struct wf_verdict application_settle_early(struct application_work *work,
                                           struct wf_verdict verdict);
/* True if the decision that the event takes back was still waiting. */
bool application_withdraw_early_decision(struct application_work *work);
/* Drops the confirmation of this entry's provider and category.  Call it before replacing the
 * entry. */
void application_unconfirm(struct application_state *state, const struct application_entry *entry);

/* Stores the reported sanction unless a newer report is known.  True if the sanction changed. */
bool application_take_sanction(struct application_work *work,
                               const struct application_sanction *sanction);
enum application_reason_id application_why_barred(const struct application_state *state);
/* Sends the letters that follow the registration, if they are due. */
void application_welcome(struct application_work *work);
/* Whether a bar (requirements_bar) ends in this step, or ended within WF_UNDO_WINDOW. */
bool application_bar_just_ended(const struct application_work *work);
/* True if nothing may be granted now.  If a bar has just ended, this starts the hold for Undo. */
bool application_is_barred(struct application_work *work);
/* Starts the hold for Undo, if the grant waited only for a sanction that has now ended. */
void application_delay_resumption(struct application_work *work);
/* Goes on with an approval or a passed exam that a sanction had blocked, if no bar is left. */
void application_resume(struct application_work *work);
/* Tells applicant and portal that a sanction has come or gone, and resumes. */
void application_apply_sanction_change(struct application_work *work);

/* Tells the applicant's record if application_is_opposed has changed. */
void application_send_opposed(struct application_work *work);

/* Drops the coordinator's decision and what is about to go out, and waits for a new one.  Reviews become advice. */
void application_leave_to_coordinator(struct application_work *work);
/* Takes back a grant or an admission to the exam that no one decided, or else the round's decision. */
void application_recall(struct application_work *work);
/* Puts the pending decision into effect. */
void application_release(struct application_work *work);
/* Drops a pending decision that no longer fits the state after this step. */
void application_check_pending(struct application_work *work);
/* Counts a held review at once, because it no longer ends the round. */
void application_count_held_review(struct application_state *state);
/* A coordinator's reminder, and the due dates of reviews. */
void application_set_staff_timers(struct application_work *work);
wf_time application_next_staff_timer(const struct application_state *state);
void application_fire_staff_timers(struct application_work *work);

/* ---- application_wrong_person_core.c ---- */
/* Returns why the event cannot be applied for the person whom it or the application names, or NONE. */
enum application_reason_id application_admit(struct application_work *work);
/* For a person's facts: true if this application means someone else by their ID. */
bool application_means_another(const struct application_work *work);
/* Forgets what came from the wrong person's record, and sends that person nothing more. */
struct wf_verdict application_drop_person(struct application_work *work);
/* Resumes an application that was stopped for a mistaken ID.  True if it was stopped. */
bool application_end_stop(struct application_work *work);

/* ---- application_removal_core.c ---- */
application_rule_f application_rule_removal, application_rule_removal_early;
/* True if the event needs ratings or contents that have been deleted. */
bool application_is_too_late(const struct application_work *work);

/* ---- a death, and a corrected category ---- */
application_rule_f application_rule_lives, application_rule_category_late;
/* Until the decision, sets aside the ratings that a join shows to be the applicant's, or a rater's second. */
void application_discount_duplicate_raters(struct application_work *work);
/* Ends the open request to a rater who has died.  True if there was one. */
bool application_lose_rater(struct application_work *work, const char *person);
/* Asks the awaited raters anew, before the category changes.  Returns a refusal, or NONE. */
enum application_reason_id application_ask_anew(struct application_work *work);

/* ---- application_questions_core.c ---- */

struct wf_verdict application_take_question(struct application_work *work);
struct wf_verdict application_rule_late_answer(struct application_work *work);
wf_time application_question_timer(const struct application_state *state);
/* Gives the coordinator a question that the advisor has left for a week, or can no longer answer. */
void application_pass_question_on(struct application_work *work);

#endif
