/* application_plan.h - what an application's steps record, and what operators see of it. */
#ifndef APPLICATION_PLAN_H
#define APPLICATION_PLAN_H

#include "application_core.h"
#include "outcome_plan.h"
#include "wf_domain.h"

/* Puts the judgement of a submission, correction, or review, if any, into the journal line. */
void application_record(struct wf_plan *plan, const struct intake_policy *policy,
                        const struct application_state *after,
                        const struct application_effects *effects);

/* Judges as of today, or as of the submission once that is waiting or decided. */
void application_judged(const void *policy, const void *state, wf_time now, struct wf_buffer *json);
void application_charges(const void *policy, const void *state, wf_time now,
                         struct wf_buffer *json);

/* The state holds no documents, so the document of a TranscriptReceived goes straight to the
 * plan. */
void application_lay_aside(const ProtobufCMessage *transcript, struct wf_buffer *aside);

/* A step that was applied. */
struct application_news {
    struct outcome_plan *outcomes;
    const struct intake_policy *policy;
    const struct application_state *before, *after;
    const struct application_effects *effects;
};
static inline bool application_is_unchanged(const struct application_news *news)
{
    return news->effects->count > 0 &&
           application_outcome_of(&news->effects->list[0]) == INTAKE_OUTCOME_EVENT_UNCHANGED;
}
void application_send_news(const struct application_news *news);

#endif
