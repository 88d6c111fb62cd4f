/* own_witness.h - who vouches for a staff member's word on their own case, and the gate that keeps them
 * off it.  SPEC.md, "Own cases". */
#ifndef OWN_WITNESS_H
#define OWN_WITNESS_H

#include "own_case.h"

/* Whether the asker may confirm that `person`, a namesake of `member`, is someone else. */
bool own_may_confirm(const struct own *own, const struct account_member *member,
                     const char *person);
/* A new array of the staff who may confirm that `person`, the asker's namesake, is someone else. */
GPtrArray *own_confirmers(const struct own *own, const char *person);
/* Adds copies of the IDs to email when the asker says that a namesake's record is not theirs.
 * True: no colleague can confirm that. */
bool own_notify_of_denial(const struct own *own, const char *person, GPtrArray *ids);
/* Adds the IDs to email when the asker gives a role.  True: the asker has an own case here. */
bool own_notify_of_role(struct own *own, const char *invited, GPtrArray *ids);
/* Keeps the condition up to date, and drops erased names.  Returns the monotonic time of its next turn. */
wf_time own_turn(struct intake *intake, wf_time now);

/* own_gate.c: wf_domain.admit. */
int own_admit(void *service, struct wf_staff_request *request, struct wf_error *error);
/* own_answers.c: the views of a question about an account. */
int own_answer(struct intake *intake, const ProtobufCMessage *payload, const char *account,
               struct wf_buffer *reply, struct wf_error *error);

#endif
