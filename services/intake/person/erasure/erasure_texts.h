/* erasure_texts.h - seals free text about a person so that their erasure destroys it. */
#ifndef ERASURE_TEXTS_H
#define ERASURE_TEXTS_H

#include "intake.h"
#include "wf_personal.h"

#include <glib.h>
#include <jansson.h>

/* Whom the texts of an application, a paper, a person, or an account are about; nobody for other kinds.  With
 * `is_current`, as while an event is sealed, it knows of a registration that is not stored yet. */
int erasure_find_owner(const struct intake *intake, const char *kind, const char *id,
                       bool is_current, struct wf_about *about,
                       struct wf_error *error) WF_MUST_CHECK;
/* A damaged record names nobody, so that its messages are still sealed and can be parked. */
int erasure_load(struct wf_store *store, const struct wf_machine *machine, const char *id,
                 void *state, struct wf_error *error) WF_MUST_CHECK;
/* Appends the sealed text, or nothing if it is empty or its owner was erased. */
int erasure_seal(const struct intake *intake, const struct wf_about *about, const char *text,
                 struct wf_buffer *sealed, struct wf_error *error) WF_MUST_CHECK;

/* wf_domain.seal_text, wf_domain.show, and wf_domain.show_outcome. */
void erasure_foresee_keys(void *service, const struct wf_address *aggregate, const char *actor,
                          enum wf_message message, struct wf_bytes payload);
int erasure_seal_text(void *service, const struct wf_event_meta *meta,
                      const ProtobufCMessage *message, const char *text, struct wf_buffer *sealed,
                      struct wf_error *error);
int erasure_show(void *service, const struct wf_address *aggregate, enum wf_shown_as form,
                 struct wf_bytes stored, struct wf_buffer *shown, struct wf_error *error);
int erasure_show_outcome(void *service, struct wf_bytes stored, struct wf_buffer *shown,
                         struct wf_error *error);

/* Opens the reasons in a JSON object for programs that have no key, and answers with that object. */
intake_answer_f erasure_texts_answer;

/* ---- the index "<index>:<id>" of sealed texts, such as the details of entries and hours ---- */

/* An empty value drops the member. */
void erasure_texts_write(struct wf_plan *plan, const char *index, const char *id,
                         const char *member, const char *value);
/* A new object with its rows, or NULL. */
json_t *erasure_texts_rows(const struct intake *intake, const char *index, const char *id,
                           struct wf_error *error);
/* Opens each member in place.  A new reference, or NULL. */
json_t *erasure_texts_opened(const struct intake *intake, json_t *sealed, struct wf_error *error);

#endif
