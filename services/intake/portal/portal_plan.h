/* portal_plan.h - queries about portals (portal_answers.c). */
#ifndef PORTAL_PLAN_H
#define PORTAL_PLAN_H

#include "intake.h"
#include "portal_core.h"

int portal_plan(void *service, const void *before, const void *event, struct wf_verdict verdict,
                const void *after, const void *effects, struct wf_plan *plan,
                struct wf_error *error);

/* The answer to PortalList: every portal of this instance's partitions. */
intake_answer_f portal_list;

/* Reports this instance's failing webhooks and their first undelivered outcomes to operators.  Call at
 * startup and after a portal changes. */
int portal_watch(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;

/* What a commit has changed, of which the door and the cached cards must learn. */
enum portal_job { PORTAL_JOB_CARD, PORTAL_JOB_OUTCOME };

/* Answers WebhookWanted (portal_webhook.c). */
intake_answer_f portal_webhook_answer;

#endif
