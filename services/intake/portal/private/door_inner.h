/* door_inner.h - what the files of the ZeroMQ door share. */
#ifndef DOOR_INNER_H
#define DOOR_INNER_H

#include "door.h"
#include "portal_cards.h"
#include "wf_arena.h"

#include "endorse/v1/door.pb-c.h"

#include <glib.h>

enum { DOOR_CREDIT = 256, DOOR_ASK_MS = 10 * 1000, DOOR_CHAINS = 16384 };

#define ACCEPTED ENDORSE__V1__RECEIPT_STATUS__RECEIPT_STATUS_ACCEPTED
#define INVALID ENDORSE__V1__RECEIPT_STATUS__RECEIPT_STATUS_INVALID
#define DENIED ENDORSE__V1__RECEIPT_STATUS__RECEIPT_STATUS_DENIED
#define BUSY ENDORSE__V1__RECEIPT_STATUS__RECEIPT_STATUS_BUSY

struct door {
    struct intake *intake;
    struct wf_worker *worker;
    struct portal_cards cards;
    struct wf_arena arena, results;
    unsigned instance, instances;
    wf_time look_at;     /* monotonic; for cards of other instances */
    const char *speaker; /* the portal whose frame is in hand, or NULL */
    bool stale;          /* cards have changed here */
    GQueue waiting;      /* the requests for outcomes that found none, oldest first */
    /* By the hash of a subject: CHAIN_WHOLE, CHAIN_BROKEN, or a mark. */
    uint32_t chains[DOOR_CHAINS];
};

/* A request that may be answered in a later turn. */
struct door_call {
    struct door *door;
    struct wf_peer peer;
    uint64_t request;
    int portal;            /* the index of its card */
    struct portal_key key; /* with which it came */
};

/* ---- door.c ---- */

/* Whether the call's key still belongs to its portal.  If not, the call has been refused. */
bool door_still_admits(const struct door_call *call);
void door_refuse(const struct door_call *call, Endorse__V1__ReceiptStatus status, const char *field,
                 const char *reason, const char *text);
/* Sends a reply whose field number `body` is already packed. */
void door_reply(const struct door_call *call, unsigned body, const struct wf_buffer *packed);
/* Appends an already packed message as a field of another one.  The field's number is below 16. */
void door_append_field(struct wf_buffer *bytes, unsigned field, struct wf_bytes item);
size_t door_page_size(uint32_t asked);

/* ---- door_outcomes.c ---- */

void door_read_outcomes(const struct door_call *call, const Endorse__V1__OutcomesRequest *request);
/* Answers the waiting requests that are due, and returns when the next one times out. */
wf_time door_outcomes_turn(struct door *door, wf_time now);

/* ---- door_records.c ---- */

void door_read_record(const struct door_call *call, const Endorse__V1__ReadRequest *request);

#endif
