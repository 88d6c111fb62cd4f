/* application_judge.h - judges an application without changing it, for refusals, letters, and operators.
 * Pure. */
#ifndef APPLICATION_JUDGE_H
#define APPLICATION_JUDGE_H

#include "requirements_core.h"
#include "wf_material.h"

/* Judges it as if it were submitted today, or tomorrow if a portal on UTC dated a fact so.
 * False: no rules are known for it. */
bool application_judge(const struct intake_policy *policy, const struct application_state *state,
                       wf_time now, struct requirement_list *list);
/* The same for another day; WF_NO_DATE: today. */
bool application_judge_on(const struct intake_policy *policy, const struct application_state *state,
                          wf_date on, wf_time now, struct requirement_list *list);
/* Updates `list` as if the applicant's notices were confirmed and, `with_questions`, as if the
 * coordinator had said yes to each open question.  True if that changes any result. */
bool application_count_waiting(const struct intake_policy *policy,
                               const struct application_state *state, wf_time now,
                               bool with_questions, struct requirement_list *list);
/* Whether the raters who are awaited can meet the requirement at that index of the list. */
bool application_is_coming(const struct intake_policy *policy,
                           const struct application_state *state, wf_time now,
                           const struct requirement_list *list, int32_t index);
/* Judges a submitted application as an approval today would, or an approved one as its approval
 * did, with the corrections since. */
bool application_judge_approval(const struct intake_policy *policy,
                                const struct application_state *state, wf_time now,
                                struct requirement_list *list);
/* Whether an approved application has lost a payment or a scholarship, so that a fee may be owed. */
bool application_may_owe(const struct application_state *state);
/* What such an application still owes, in minor units, leaving out waived fees. */
int64_t application_owed(const struct intake_policy *policy, const struct application_state *state,
                         wf_time now);
struct wf_payment application_fee_money(const struct application_fee *fee);
enum wf_method application_fee_method(const struct application_fee *fee);
/* What a payment brings to its fee.  A portal's refund, and one after the approval, take nothing off that. */
int64_t application_fee_counted(const struct application_fee *fee);
/* In index of a requirement's code, it asks for a scholarship toward all fees. */
#define APPLICATION_ALL_FEES "fees"
bool application_is_scholarship(const struct application_exception *exception);
/* Staff may still waive this requirement, by its code, or undo its waiver. */
bool application_can_waive_late(const struct application_state *state, const char *requirement);

/* Whether it is the applicant's turn to complete and submit the application. */
/* The sealed words that go into a request for more information or a deferral.  Returns their count. */
int32_t application_words_sent(const struct application_state *state,
                               const char *words[static APPLICATION_VOICES]);
bool application_is_draft(enum application_state_id state);
bool application_is_with_reviewers(enum application_state_id state);
/* When emerging status ends; 0: there is none, it has no end, or it waits for the reviewers. */
wf_time application_emerging_ends(const struct application_state *state);
/* Whether a step that needs this kind would wait, because the association has only a sample that it has not chosen. */
bool application_lacks_material(const struct intake_policy *policy,
                                const struct application_state *state, enum wf_material_kind kind,
                                wf_time now);
/* Whether the rater is named, and will be asked once there is a rating form. */
bool application_rater_awaits_form(const struct application_state *state,
                                   const struct application_rater *rater);
/* Whether the requirement at that index of the list is unmet, and the applicant can do no more for it until the
 * association has a material. */
bool application_is_withheld(const struct intake_policy *policy,
                             const struct application_state *state, wf_time now,
                             const struct requirement_list *list, int32_t index);
/* Whether the submission waits, because reviewers here would go by competencies that are not chosen yet. */
bool application_awaits_competencies(const struct intake_policy *policy,
                                     const struct application_state *state, wf_time now);
/* The last day of the applicant's next deadline; WF_NO_DATE: there is none. */
wf_date application_last_day(const struct intake_policy *policy,
                             const struct application_state *state);
/* True from the essays' arrival until the result.  No one outside the exam learns more than
 * this. */
static inline bool application_is_being_scored(const struct application_state *state)
{
    return state->state == APPLICATION_EXAM_ELIGIBLE && state->exam.step == EXAM_SCORING &&
           state->exam.essays_on != 0;
}
/* A submission cannot be dated before the registration or the previous submission. */
wf_date application_earliest_submission(const struct application_state *state);

/* Where a complete submission of that day goes. */
enum application_route { ROUTE_REVIEW, ROUTE_DECISION, ROUTE_EXAM, ROUTE_REGISTRY };
enum application_route application_route(const struct intake_policy *policy,
                                         const struct application_state *state, wf_date on);
/* The edition has an exam for this category, and for an application as old as this one. */
bool application_has_exam(const struct wf_association *association,
                          const struct application_state *state, const struct wf_edition *edition);
/* Whether the edition has such an exam and this applicant still has to pass it. */
bool application_needs_exam(const struct wf_association *association,
                            const struct application_state *state,
                            const struct wf_edition *edition);

/* What an applicant can expect between their submission and the endorsement. */
struct application_outlook {
    int32_t review_weeks; /* 0: there is no review, or it has no due date here */
    bool has_exam;
};
struct application_outlook application_outlook(const struct intake_policy *policy,
                                               const struct application_state *state,
                                               wf_date today);

/* The decisions of the round that count. */
struct application_tally {
    int32_t decided;
    int32_t of[DECIDES_DEFER + 1];
    wf_date last; /* the day of the latest, or of the coordinator's; WF_NO_DATE: none */
    /* The reviewers whom staff have asked, and those of them who have not answered.  Both are 0 once the round is over. */
    int32_t asked, awaited;
};
struct application_tally application_count_decisions(const struct application_state *state);
/* The reviewer is assigned and enrolled, and has decided in this round. */
bool application_decision_counts(const struct application_reviewer *reviewer);
/* The edition that rules a round: that of its latest decision, or else of its submission.  NULL without an association. */
const struct wf_edition *application_review_edition(const struct wf_association *association,
                                                    const struct application_tally *tally,
                                                    wf_date submitted);
/* The joint result of the reviews so far: DECIDES_..., or DECISIONS_DIFFER if they differ. */
int32_t application_advice(const struct wf_edition *edition, const struct application_tally *tally);
/* Whether the coordinator must decide this application, even where reviewers usually do. */
bool application_needs_coordinator(const struct application_state *state);
/* Whether the application is approved, needs no decision, or passed the exam, but is not
 * granted. */
bool application_lacks_only_grant(const struct intake_policy *policy,
                                  const struct application_state *state);
/* Whether it is a return or a transfer that was approved without anyone's decision. */
bool application_passed_undecided(const struct application_state *state);
/* The coordinator may decide now. */
bool application_is_coordinators(const struct intake_policy *policy,
                                 const struct application_state *state);
bool application_awaits_reviewer(const struct intake_policy *policy,
                                 const struct application_state *state, int32_t index);

/* Whom the application waits for.  Lists and reminders both use this, so that they agree. */
struct application_needs {
    bool ratings;   /* a requirement about ratings is not met */
    bool applicant; /* another requirement is unmet, or a request is unanswered */
    bool
        materials; /* it cannot be submitted until the association has one; the others leave that out */
};
static inline bool application_needs_only_materials(struct application_needs needs)
{
    return needs.materials && !needs.ratings && !needs.applicant;
}
struct application_needs application_needs(const struct intake_policy *policy,
                                           const struct application_state *state, wf_time now);

/* Who gets a coordinator's reminder. */
struct application_reminded {
    bool applicant;
    uint32_t raters, reviewers; /* bits by position */
};
struct application_reminded application_whom_to_remind(const struct intake_policy *policy,
                                                       const struct application_state *state,
                                                       wf_time now);
bool application_can_resend(const struct application_rater *rater);
/* Whether this request brought no rating that counts, and the same person was asked again. */
bool application_rater_is_superseded(const struct application_state *state,
                                     const struct application_rater *rater);

/* From when the applicant can remind the rater; WF_NEVER: they cannot. */
wf_time application_remindable_at(const struct application_rater *rater);
/* The topic of the notice that a requirement can be the reason for, or NOTICE_NONE. */
/* Whether the applicant has sent a notice on this topic, which the coordinator must confirm. */
bool application_is_reported(const struct application_state *state, enum application_topic topic);
enum application_topic application_topic_of(enum requirement_id requirement);
/* Since when the oldest notice has waited for staff; 0: none does. */
wf_time application_first_notice(const struct application_state *state);

enum {
    CHECKED_CONSENT = 1 << 30
}; /* in place of APPLICATION_NEWS: they may apply without a degree */
/* The `index` of application-checked has five bits for each topic: one for each stand that a thing
 * has newly taken, and that of STAND_NONE if a thing counted before. */
#define APPLICATION_NEWS(topic, stand) (1 << (5 * ((topic)-NOTICE_FEES) + (stand)-STAND_NONE))

#endif
