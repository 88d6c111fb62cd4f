/* effect_codec.h - the letter machine's messages, stored fields, and plans (effect_plan.c). */
#ifndef EFFECT_CODEC_H
#define EFFECT_CODEC_H

#include "effect_core.h"
#include "wf_domain.h"

extern const struct wf_machine effect_machine;
extern const struct wf_machine recall_machine; /* effect_recall.c */

int effect_decode_requested(void *service, const ProtobufCMessage *payload, void *event,
                            struct wf_error *error);
int effect_decode_attempted(void *service, const ProtobufCMessage *payload, void *event,
                            struct wf_error *error);
int effect_decode_returned(void *service, const ProtobufCMessage *payload, void *event,
                           struct wf_error *error);
int effect_decode_replaced(void *service, const ProtobufCMessage *payload, void *event,
                           struct wf_error *error);
int recall_decode(void *service, const ProtobufCMessage *payload, void *event,
                  struct wf_error *error);
/* Decodes the messages without a payload: withdrawn, released, and retried. */
int effect_decode_empty(void *service, const ProtobufCMessage *payload, void *event,
                        struct wf_error *error);
/* Whether the message asks for an alert to operations, which may be about the courier's own pause. */
bool effect_is_alert(const char *type, struct wf_bytes payload, struct wf_arena *arena);
const char *effect_state_name(enum effect_state state);

int effect_plan(void *service, const void *before, const void *event, struct wf_verdict verdict,
                const void *after, const void *effects, struct wf_plan *plan,
                struct wf_error *error);
/* Letters to exam readers, and most results.  Operations staff may not learn which of them failed. */
bool effect_is_confidential(const struct effect_mail *mail);
/* Whether the template gives an examinee a result, a correction of one, or feedback. */
bool effect_tells_result(const char *template_name);
/* The confidential letters that are not to examinees.  Coordinators and registrars may not learn of them either. */
bool effect_is_of_desk(const struct effect_mail *mail);
/* The index of confidential letters to examinees that have not left.  It is apart from "mails", which operations staff read. */
#define EFFECT_EXAMINEES_MAILS "examinees-mails"
/* Whether the letter goes to the person's former address. */
bool effect_is_to_former(const struct effect_mail *mail);

#endif
