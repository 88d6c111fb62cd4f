/* application_outcomes.h - the data of each outcome of an application, as outcomes.def says. */
#ifndef APPLICATION_OUTCOMES_H
#define APPLICATION_OUTCOMES_H

#include "requirements_core.h"

#include <jansson.h>

/* The data of an effect's outcome, as a new object.  `state` is the state after the step. */
json_t *application_outcome(const struct intake_policy *policy,
                            const struct application_state *state,
                            const struct application_effect *effect,
                            const struct application_event *event, wf_time now);
/* The data for an event that was refused or changed nothing.  The effect says which event and why; `type` is
 * its public type.  For an incomplete submission, the effect's day is the submission's. */
json_t *application_answer(const struct intake_policy *policy,
                           const struct application_state *state,
                           const struct application_effect *effect, const char *type, wf_time now);
/* Where the raters' questions can be read beforehand, at the gateway. */
json_t *application_questions_json(const struct application_registration *registration);
/* {request, raterId, role} */
json_t *application_rater_json(const struct application_rater *rater);
/* Stands in for any reason about a rating that the applicant may not see. */
#define REASON_RATING "reference-rating"
bool application_waived_any(const struct application_state *state);
/* Whether a deferral of that day may tell the applicant the reasons about ratings. */
bool application_may_disclose(const struct wf_association *association,
                              const struct application_state *state, wf_date on);
/* The reason codes of the decisions that count, without duplicates. */
json_t *application_decision_reasons(const struct application_state *state);
/* The reasons that the applicant may see.  Codes about a rating ("reference-...") are disclosed
 * only after a deferral, if the policy allows it and the applicant waived no rating.  Otherwise
 * they become "reference-rating" and *withheld (may be NULL) is set. */
json_t *application_sent_reasons(const struct intake_policy *policy,
                                 const struct application_state *state, bool *withheld);

#endif
