/* wf_sealed_fields.h - reaches the fields that fields.def calls SEALED, in any message. See
 * proto/SPEC.md, "Personal data". */
#ifndef WF_SEALED_FIELDS_H
#define WF_SEALED_FIELDS_H

#include "wf_bytes.h"
#include "wf_error.h"
#include "wf_messages.h"

/* Appends what is to stand in place of `text`, a field of `message`. */
typedef int wf_sealed_field_f(void *context, const ProtobufCMessage *message, const char *text,
                              struct wf_buffer *replacement, struct wf_error *error);

bool wf_has_sealed_fields(const ProtobufCMessageDescriptor *descriptor);

/* Appends the payload with each such field replaced, unless it is empty.  A message that carries an event, as `type`
 * and `data`, is looked into.  A payload that cannot be read is appended as it is. */
int wf_sealed_fields_replace(const ProtobufCMessageDescriptor *descriptor, struct wf_bytes payload,
                             wf_sealed_field_f *replace, void *context, struct wf_buffer *changed,
                             struct wf_error *error) WF_MUST_CHECK;

#endif
