/* policy_watch.h - notices policy files that are gone.  See
 * proto/SPEC.md, "Reloading". */
#ifndef POLICY_WATCH_H
#define POLICY_WATCH_H

#include "wf_domain.h"

struct intake;
struct person_state;

/* Call it whenever the files have been read and take effect. */
void policy_watch_reloaded(struct intake *intake);
void policy_watch_person(struct intake *intake, const struct person_state *state);
/* True if the person has a case there, which needs its policy.  A change must reload the record. */
bool policy_watch_is_needed(const struct person_state *state, const char *association);
/* Reads the staff's roles and sets the condition.  Call it only when every person has been noted. */
int policy_watch_look(struct intake *intake, struct wf_error *error) WF_MUST_CHECK;
/* Sets the condition at once after a reload. */
wf_time policy_watch_turn(struct intake *intake, wf_time now);
/* For wf_domain.report: `policies_missing`, if there are any. */
void policy_watch_report(const void *service, struct wf_buffer *json);
/* For `endorsectl policy use-shipped`. */
int policy_watch_give_up(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                         const char *id, const void *state, struct wf_buffer *reply,
                         struct wf_error *error) WF_MUST_CHECK;
void policy_watch_close(struct intake *intake);

#endif
