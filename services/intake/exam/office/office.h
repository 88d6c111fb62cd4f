/* office.h - what the exam office's accounts may send, and their signatures. */
#ifndef OFFICE_H
#define OFFICE_H

#include "intake_paper_core.h"
#include "own_case.h"

/* office_gate.c: checks a request from the workspace against office_rights.def. */
int office_admit(const struct own *own, const struct wf_staff_request *request,
                 struct wf_error *error) WF_MUST_CHECK;
/* office_relay.c: checks a request that exam answers, and fills `request->passed`. */
int office_pass_on(const struct own *own, struct wf_staff_request *request,
                   struct wf_error *error) WF_MUST_CHECK;

/* office_marks.c.  Marks are the conflict tokens and random names by which exam can tell that a
 * paper belongs to an office, was written by a member, or is barred to them.  This sets "office",
 * "own", and "members" in the question. */
int office_mark_question(const struct own *own, json_t *asked,
                         struct wf_error *error) WF_MUST_CHECK;
/* For an asker who knows the writers, such as a registrar: sets "office", and "chiefs", which has
 * the "office" and "own" marks of each chief reader. */
void office_mark_chiefs(const struct own *own, json_t *asked);
/* office_text.c.  Sets whether the member's own application could need the exam form of this name. */
int office_is_secret(const struct own *own, const char *form, bool *is_secret,
                     struct wf_error *error) WF_MUST_CHECK;
/* The same as a refusal.  An essay gives its questions away, so this guards papers too. */
int office_check_secrecy(const struct own *own, const char *form,
                         struct wf_error *error) WF_MUST_CHECK;
/* Answers PAPER_TEXT_READ. */
intake_answer_f office_text_answer;

/* office_feedback.c.  Opens the "feedback" and the "note" of each of the "sheets", and the "edited"
 * text.  Each becomes a list of {text, isName}, in which the names of the sheets' readers stand
 * apart; with `hides_names`, a placeholder stands there instead. */
json_t *office_open_feedback(struct intake *intake, const struct intake_paper_state *paper,
                             const uint8_t text_key[static 32], const json_t *asked,
                             bool hides_names, struct wf_error *error);
/* Appends the chief reader's text, sealed so that exam can keep it without reading it. */
int office_seal_feedback(const struct intake *intake, const char *handle, const char *text,
                         struct wf_buffer *sealed, struct wf_error *error) WF_MUST_CHECK;
/* wf_handler.seal of FeedbackApproved: seals it anew, so that the courier can open it. */
int office_seal_for_applicant(void *service, const struct wf_event_meta *meta,
                              struct wf_bytes payload, struct wf_buffer *kept,
                              struct wf_error *error);

/* office_seal.c.  Appends the packed act, with the seal of the actor's account in its member "seal". */
void office_sign(const struct intake *intake, const struct wf_staff_request *request,
                 struct wf_buffer *packed);
/* Tells exam the account's public key and its blind roles. */
void office_plan_card(const struct intake *intake, struct wf_plan *plan, const char *id,
                      const struct account_state *account);

#endif
