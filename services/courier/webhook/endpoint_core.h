/* endpoint_core.h - one webhook receiver: a cursor into its portal's log of outcomes, strictly in
 * order.  Pure. */
#ifndef ENDPOINT_CORE_H
#define ENDPOINT_CORE_H

#include "wf_step.h"

enum {
    ENDPOINT_URL_MAX = 512,
    ENDPOINT_DETAIL_MAX = 39,
    ENDPOINT_TYPE_MAX = 128,
    ENDPOINT_REPORT_EVERY = 8,
    ENDPOINT_NOTIFY_AFTER = 3
};
#define ENDPOINT_OVERDUE (60 * WF_SECOND)
#define ENDPOINT_NOTICE_AFTER WF_HOUR
#define ENDPOINT_TIMEOUT (3 * WF_DAY)
#define ENDPOINT_RETRY_AFTER_MAX WF_DAY

enum endpoint_state {
#define ENDPOINT_STATE(symbol, name) ENDPOINT_##symbol,
#include "endpoint_states.def"
#undef ENDPOINT_STATE
    ENDPOINT_STATE_COUNT
};

enum endpoint_kind {
#define WF_TRANSITIONS(event, ...) ENDPOINT_ON_##event,
#include "endpoint_transitions.def"
#undef WF_TRANSITIONS
    ENDPOINT_KIND_COUNT
};

/* What the portal's contact hears of an outage; numbers of the protocol's WebhookNotice, which are stored. */
enum endpoint_notice {
    ENDPOINT_NOTICE_NONE,
    ENDPOINT_NOTICE_FAILING,
    ENDPOINT_NOTICE_STOPPED,
    ENDPOINT_NOTICE_RECOVERED
};

struct endpoint {
    enum endpoint_state state;
    char url[ENDPOINT_URL_MAX + 1];       /* as last set; the portal's current URL wins */
    uint32_t attempt;                     /* never reset; each result names its attempt */
    uint32_t failures;                    /* of the receiver, in a row */
    wf_time failing_since;                /* the first of these failures; 0 if none */
    wf_time due;                          /* SENDING: overdue; WAITING: next attempt */
    uint64_t delivered;                   /* the cursor: the outcome after it is sent next */
    uint64_t latest;                      /* the newest outcome that we heard of */
    uint32_t unreported;                  /* deliveries since the last report */
    uint64_t requests;                    /* listed so far; numbers the list of deliveries */
    char detail[ENDPOINT_DETAIL_MAX + 1]; /* the receiver's last result */
    wf_time excused;       /* how much of the time since `failing_since` was lost on our side */
    uint32_t stalls;       /* attempts in a row that ended in our own trouble */
    wf_time stalled_since; /* when the first of these began; 0 if none */
    char trouble[ENDPOINT_DETAIL_MAX + 1]; /* the cause of the last of them */
    bool was_failing;            /* when it was set again, and nothing has arrived since */
    enum endpoint_notice notice; /* the latest one */
    wf_time outage_since;        /* the first failure of the outage that it is about */
    wf_time notice_due;          /* WAITING: when the failures will have lasted an hour, or 0 */
};

/* A request that was made, for the list of deliveries. */
struct endpoint_request {
    char id[WF_ID_MAX + 1];
    char type[ENDPOINT_TYPE_MAX + 1];
    wf_time at; /* real time; 0: none was made */
    uint32_t duration_ms, status;
};

struct endpoint_event {
    struct wf_event_meta meta;
    enum endpoint_kind kind;
    char url[ENDPOINT_URL_MAX + 1]; /* set on */
    uint64_t next, latest;          /* set on: where to go on, or 0; the newest outcome */
    uint64_t sequence; /* requested: the new outcome; accepted: the one that was sent */
    uint32_t attempt;  /* results */
    uint32_t retry_after_s;
    struct endpoint_request request; /* results; test: only the ID */
    char detail[ENDPOINT_DETAIL_MAX + 1];
};

struct endpoint_effects {
    bool send; /* the outcome after the cursor */
    bool test;
    bool report;
    bool disabled; /* part of the report: switched off by itself */
    bool failing;  /* part of the report: failed for the third time */
    bool notice;   /* part of the report: the endpoint's `notice` is new */
};

struct wf_verdict endpoint_step(const void *policy, const void *before, const void *event,
                                wf_time now, void *after, void *effects);
wf_time endpoint_next_deadline(const void *policy, const void *state);
/* Whether it is off although the portal still wants it. */
bool endpoint_is_given_up(const struct endpoint *endpoint);
/* A retry by hand does not end this; a delivery does, and so does the webhook's removal. */
bool endpoint_is_failing(const struct endpoint *endpoint);
/* Whether our own trouble has held this webhook long enough to tell operations. */
bool endpoint_is_stalled(const struct endpoint *endpoint);
/* Whether a letter with this notice, which may have waited, is still worth sending. */
bool endpoint_notice_holds(const struct endpoint *endpoint, enum endpoint_notice notice);
bool endpoint_is_valid(const void *state, const char **broken);

#endif
