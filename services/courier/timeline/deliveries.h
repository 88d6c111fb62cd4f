/* deliveries.h - the courier's part of a timeline (wf_timeline.h): where each email and each
 * outcome of one record is, and why it has not left. */
#ifndef DELIVERIES_H
#define DELIVERIES_H

#include "courier.h"
#include "wf_queue_list.h"

/* Lists a letter under its application or person for as long as it is stored. */
void deliveries_plan(const struct effect_event *event, const struct effect *after, bool is_removed,
                     struct wf_plan *plan);
/* The row of struct wf_question. */
int deliveries_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                      const char *id, const void *state, struct wf_buffer *reply,
                      struct wf_error *error);
int deliveries_answer_outcomes(struct courier *courier, const Endorse__V1__TimelineAsked *asked,
                               struct wf_buffer *reply, struct wf_error *error) WF_MUST_CHECK;
int deliveries_list_outcomes(struct courier *courier, struct wf_queue_list *list,
                             struct wf_error *error) WF_MUST_CHECK;

/* What keeps all email from leaving right now, or NULL. */
const char *mail_cause_of_all(struct courier *courier);
/* Fills in a letter's state and cause. `holdup` is from mail_cause_of_all. */
void mail_cause_put(json_t *row, const struct effect *letter, const char *holdup, bool is_paused);

#endif
