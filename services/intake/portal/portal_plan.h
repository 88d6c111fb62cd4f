/* portal_plan.h - queries about portals (portal_answers.c). */
#ifndef PORTAL_PLAN_H
#define PORTAL_PLAN_H

#include "portal_core.h"
#include "wf_domain.h"

int portal_plan(void *service, const void *before, const void *event, struct wf_verdict verdict,
                const void *after, const void *effects, struct wf_plan *plan,
                struct wf_error *error);

/* The answer to PortalList: every portal of this instance's partitions. */
int portal_list(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                const char *id, const void *state, struct wf_buffer *reply, struct wf_error *error);

/* Reports this instance's failing webhooks and their first undelivered outcomes to operators.  Call at
 * startup and after a portal changes. */
int portal_watch(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;

/* Answers ReviewerAsked: whether the portal may read this application's ratings for the reviewer. */
int portal_reviewer_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                           const char *id, const void *state, struct wf_buffer *reply,
                           struct wf_error *error);

/* Answer OwnerAsked: WF_DENIED unless the portal gets the outcomes of this application, or of this person's
 * standing at the association. */
int portal_owns_application(void *service, struct wf_worker *worker,
                            const ProtobufCMessage *payload, const char *id, const void *state,
                            struct wf_buffer *reply, struct wf_error *error);
int portal_owns_standing(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                         const char *id, const void *state, struct wf_buffer *reply,
                         struct wf_error *error);

/* Answers WebhookWanted (portal_webhook.c). */
int portal_webhook_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                          const char *id, const void *state, struct wf_buffer *reply,
                          struct wf_error *error);

#endif
