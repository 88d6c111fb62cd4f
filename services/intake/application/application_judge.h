/* application_judge.h - judges an application without changing it, for refusals, letters, and operators.
 * Pure. */
#ifndef APPLICATION_JUDGE_H
#define APPLICATION_JUDGE_H

#include "requirements_core.h"

/* Judges it as if it were submitted today.  False: no rules are known for it. */
bool application_judge(const struct intake_policy *policy, const struct application_state *state,
                       wf_time now, struct requirement_list *list);
/* The same for another day; WF_NO_DATE: today. */
bool application_judge_on(const struct intake_policy *policy, const struct application_state *state,
                          wf_date on, wf_time now, struct requirement_list *list);

/* It is the applicant's turn to complete it and submit it. */
bool application_is_draft(enum application_state_id state);
/* A submission cannot be dated before the registration or the previous submission. */
wf_date application_earliest_submission(const struct application_state *state);

/* The decisions of the round that count. */
struct application_tally {
    int32_t decided;
    int32_t of[DECIDES_DEFER + 1];
    wf_date last; /* the day of the latest; WF_NO_DATE: none */
};
struct application_tally application_count_decisions(const struct application_state *state);
/* The reviewer is assigned and enrolled, and has decided in this round. */
bool application_decision_counts(const struct application_reviewer *reviewer);

#endif
