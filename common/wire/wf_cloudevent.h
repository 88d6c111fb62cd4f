/* wf_cloudevent.h - CloudEvents 1.0: what the HTTP door takes and what outcomes are. */
#ifndef WF_CLOUDEVENT_H
#define WF_CLOUDEVENT_H

#include "wf_bytes.h"
#include "wf_error.h"
#include "wf_time.h"
#include "wf_validate.h"

/* Copies of an event's attributes. For their limits, see proto/SPEC.md, "An event". */
struct wf_cloudevent {
    char id[65];
    char source[257];
    char type[129];
    char subject[97];
    char traceparent[56];
    wf_time time; /* 0: none */
};

/* Structured mode: the body is a JSON object "application/cloudevents+json".  The JSON text of the
 * member data is appended to *data.  WF_INVALID names the attribute in path.  Attributes that this
 * program does not know are extensions and skipped, as the specification requires. */
int wf_cloudevent_read_structured(struct wf_bytes body, struct wf_cloudevent *event,
                                  struct wf_buffer *data, char path[static WF_PATH_MAX],
                                  struct wf_error *error) WF_MUST_CHECK;
/* Batched mode: splits a JSON list.  Returns 1 for another element, 0 at the end, or -1 if the body is
 * not a list.  Elements are not parsed here, so a bad one does not affect the others. */
struct wf_cloudevent_list {
    struct wf_bytes rest; /* the body at first */
    bool has_begun;
};
int wf_cloudevent_next(struct wf_cloudevent_list *list, struct wf_bytes *element);
/* Binary mode: attributes come as headers: get(context, "ce-id") gives one or NULL; "content-type"
 * is asked too.  Quotes and percent-encoding are undone. */
typedef const char *wf_header_f(void *context, const char *name);
int wf_cloudevent_read_binary(wf_header_f *get, void *context, struct wf_cloudevent *event,
                              char path[static WF_PATH_MAX], struct wf_error *error) WF_MUST_CHECK;
/* Where outcomes come from, by webhook and by GET /v1/outcomes alike. */
#define WF_OUTCOME_SOURCE "urn:endorse:outcomes"

/* Validates a portal's event: a known portal type, a matching subject, JSON or protobuf data
 * without unknown fields, and every rule of fields.def. Fills in the message number, aggregate ID,
 * and canonical payload. On failure, path is "type", "subject", "data", or "data.<path in the
 * message>". The caller checks whether this portal may send the type. */
struct wf_door_event {
    uint32_t message; /* enum wf_message */
    char kind[17];
    char id[65];
    struct wf_buffer payload; /* canonical packing; owned */
};
int wf_door_event_from_json(const struct wf_cloudevent *event, struct wf_bytes data_json,
                            struct wf_door_event *result, char path[static WF_PATH_MAX],
                            struct wf_error *error) WF_MUST_CHECK;
int wf_door_event_from_protobuf(const char *type, const char *subject, struct wf_bytes data,
                                struct wf_door_event *result, char path[static WF_PATH_MAX],
                                struct wf_error *error) WF_MUST_CHECK;
/* Appends the text of a validation error. If a name was wrong, it adds the right ones: the fields
 * of a message, the values of an enum, or the most similar types. Returns the reason code for the
 * portal. */
const char *wf_door_event_explain(const char *type, const char *path, const struct wf_error *error,
                                  struct wf_buffer *text);
/* Checks with the callback that the sender may act for every association in the data, meaning each
 * string field whose name ends in "association".  Both doors call this before they hand an event over. */
typedef bool wf_association_f(const void *context, const char *association);
bool wf_door_event_is_allowed(const struct wf_door_event *event, wf_association_f *allows,
                              const void *context);
void wf_door_event_fini(struct wf_door_event *event);

#endif
