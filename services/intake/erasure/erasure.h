/* erasure.h - what an erasure destroys outside the person's own record, and the sealing that lets it.  SPEC.md. */
#ifndef ERASURE_H
#define ERASURE_H

#include "intake_service.h"
#include "wf_personal.h"

#include <glib.h>

/* ---- erasure.c ---- */

/* Destroys the person's free text, ratings, and kept emails at one association, or with "" everywhere, and then
 * their own key too.  Call it on the instance that owns the person, after the commit that erased them, and again
 * after a failure.  What other programs must do is committed before any act that is submitted later. */
int erasure_carry_out(struct intake *intake, const char *person, const char *association,
                      struct wf_error *error) WF_MUST_CHECK;
/* The same for someone whom an earlier release erased.  Their applications keep their evidence, which an upgrade
 * must not take, and the store's log is not rewritten at once. */
int erasure_destroy(struct intake *intake, const char *person, const char *association,
                    struct wf_error *error) WF_MUST_CHECK;

/* From this commit on, erasing anyone whom `ids` (people or applications) lead to destroys the secret of `group`.
 * An erasure at another association does not, unless `association` is "". */
void erasure_list_group(struct wf_plan *plan, const char *group, const char *association,
                        const GPtrArray *ids);

extern const struct wf_machine erasure_machine;
int erasure_decode(void *service, const ProtobufCMessage *payload, void *event,
                   struct wf_error *error);
/* wf_handler.seal of APPLICATION_ERASED. */
int erasure_destroy_application(void *service, const struct wf_event_meta *meta,
                                struct wf_bytes payload, struct wf_buffer *kept,
                                struct wf_error *error);

/* ---- erasure_sweep.c ---- */

/* Completes the erasures of earlier releases, one a turn.  Returns when it wants the next turn. */
wf_time erasure_sweep_turn(struct intake *intake, wf_time now);
void erasure_sweep_close(struct intake *intake);

/* ---- erasure_texts.c ---- */

/* Whom the texts of an application, a paper, a person, or an account are about; nobody for other kinds. */
int erasure_find_owner(struct wf_store *store, const char *kind, const char *id,
                       struct wf_about *about, struct wf_error *error) WF_MUST_CHECK;
/* The same while an event of `self` is sealed.  It knows of a registration that is not stored yet. */
int erasure_find_current_owner(const struct intake *intake, const struct wf_address *self,
                               struct wf_about *about, struct wf_error *error) WF_MUST_CHECK;
/* Appends the sealed text, or nothing if it is empty or its owner was erased. */
int erasure_seal(const struct intake *intake, const struct wf_about *about, const char *text,
                 struct wf_buffer *sealed, struct wf_error *error) WF_MUST_CHECK;

/* wf_domain.seal_text, wf_domain.show, and wf_domain.show_outcome. */
int erasure_seal_text(void *service, const struct wf_event_meta *meta,
                      const ProtobufCMessage *message, const char *text, struct wf_buffer *sealed,
                      struct wf_error *error);
int erasure_show(void *service, const struct wf_address *aggregate, enum wf_shown_as form,
                 struct wf_bytes stored, struct wf_buffer *shown, struct wf_error *error);
int erasure_show_outcome(void *service, struct wf_bytes stored, struct wf_buffer *shown,
                         struct wf_error *error);

/* Opens the reasons in a JSON object for programs that have no key, and answers with that object. */
int erasure_texts_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                         const char *id, const void *state, struct wf_buffer *reply,
                         struct wf_error *error);

#endif
