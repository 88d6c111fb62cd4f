/* application_exam_plan.h - the exam of an application in messages and outcomes. */
#ifndef APPLICATION_EXAM_PLAN_H
#define APPLICATION_EXAM_PLAN_H

#include "application_core.h"
#include "wf_domain.h"
#include "wf_exam_form.h"

#include <jansson.h>

/* Turns the event's essays into a paper. */
void application_send_paper(struct wf_plan *plan, const struct application_state *after,
                            const struct application_event *event);
void application_appeal_paper(struct wf_plan *plan, const char *handle, int32_t kind);
void application_end_paper(struct wf_plan *plan, const char *handle,
                           enum application_state_id state);

/* The data of the exam's outcomes. */
json_t *application_exam_outcome(const struct wf_materials *forms,
                                 const struct application_state *state,
                                 const struct application_effect *effect);
/* By EXAM_OPEN, EXAM_PASSED, and EXAM_NOT_PASSED. */
extern const char *const application_part_words[];

#endif
