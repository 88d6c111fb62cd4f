/* api_call.h - a portal's request that takes several steps: it asks other programs, waits, and asks again. */
#ifndef API_CALL_H
#define API_CALL_H

#include "gateway.h"

/* After this long, a request that waits for something is answered 202. */
#define GATEWAY_CALL_PATIENCE (20 * WF_SECOND)

struct gateway_call;
typedef void gateway_call_f(struct gateway_call *call);

struct gateway_call_kind {
    size_t size;             /* of a struct that begins with struct gateway_call */
    unsigned cost;           /* in events, toward the portal's rate */
    gateway_call_f *release; /* frees what the struct owns; may be NULL */
};

struct gateway_call {
    const struct gateway_call_kind *kind;
    struct gateway *gateway;
    struct portal_place *place;
    uint64_t ticket;
    char key[WF_ID_MAX + 1]; /* idempotency key of its act, or "" */
    wf_time began, wake;     /* monotonic */
    gateway_call_f *resume;
    struct gateway_call *next;
};

/* Authenticates the portal and returns a zeroed call.  On failure, answers the request and returns NULL. */
void *gateway_call_begin(struct gateway *gateway, const struct wf_http_request *request,
                         const struct gateway_call_kind *kind);
/* `done` gets the call as its context.  `to` is an address, or a service's name with `instance`. */
void gateway_call_ask(struct gateway_call *call, enum wf_message message, const char *to,
                      unsigned instance, const ProtobufCMessage *payload, wf_act_done_f *done);
void gateway_call_later(struct gateway_call *call, wf_time delay, gateway_call_f *resume);
/* How many calls of this kind its portal has, including this one. */
unsigned gateway_call_count(const struct gateway_call *call);

/* Each of these frees the call. */
void gateway_call_end(struct gateway_call *call);
void gateway_call_answer(struct gateway_call *call, unsigned status, json_t *object);
void gateway_call_refuse(struct gateway_call *call, unsigned status, const char *detail,
                         const char *field, const char *reason);
/* 429 or 503; NULL is the usual sentence. */
void gateway_call_busy(struct gateway_call *call, unsigned status, const char *detail);

struct gateway_field {
    const char *name; /* NULL ends a list */
    bool (*is_valid)(const json_t *value);
    const char *rule; /* the answer if it is not */
};
/* Reads a request that has no query and a JSON object of these fields as its body; no body is {}.
 * On failure, answers the request and returns NULL. */
json_t *gateway_body(struct gateway *gateway, const struct wf_http_request *request,
                     const struct gateway_field *fields);
/* These answer the request if they return false. */
bool gateway_has_no_query(struct gateway *gateway, const struct wf_http_request *request);
bool gateway_is_sandbox(struct gateway *gateway, const struct wf_http_request *request);

/* Resumes the calls that are due.  Returns when the next one is. */
wf_time gateway_calls_turn(struct gateway *gateway);
void gateway_calls_close(struct gateway *gateway);

#endif
