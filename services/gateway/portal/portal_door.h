/* portal_door.h - authenticates portals by bearer token and limits their rate. */
#ifndef PORTAL_DOOR_H
#define PORTAL_DOOR_H

#include "wf_arena.h"
#include "wf_store.h"

#include "endorse/v1/internal.pb-c.h"

enum {
    PORTAL_SLOTS = 64,
    PORTAL_CARD_MS = 2000,
    PORTAL_TOKEN_SECRET = 43, /* characters behind "<portal id>." */
    PORTAL_RATE = 500,        /* events a second, unless it is set */
    PORTAL_BURST_S = 2,       /* the bucket holds the events of so many seconds */
    PORTAL_CREDIT = 256
};

struct portal_slot {
    char id[WF_ID_MAX + 1]; /* "": free */
    /* Empty if there is no such portal.  It is read anew between turns, so a page must not keep it. */
    const Endorse__V1__PortalCard *card;
    struct wf_arena arena; /* has the card */
    wf_time read_at;       /* monotonic */
    int64_t rate;
    wf_time used_at;
    wf_time filled_at; /* when the bucket was last filled */
    int64_t tokens;    /* thousandths of an event */
    unsigned unanswered;
};

struct portal_door {
    struct portal_slot slots[PORTAL_SLOTS];
    int64_t rate; /* 0: PORTAL_RATE */
};

enum portal_answer {
    PORTAL_KNOWN,
    PORTAL_UNKNOWN, /* no, a malformed, or an unknown token */
    PORTAL_REVOKED,
    PORTAL_UNREADABLE /* the store does not answer: nothing is known */
};

/* Parses "Bearer <id>.<secret>".  Returns false if the header is NULL or malformed. */
bool portal_token_read(const char *authorization, char id[static WF_ID_MAX + 1],
                       struct wf_bytes *token);
/* *place is set for PORTAL_KNOWN; it stays while its portal has unanswered events. */
enum portal_answer portal_door_ask(struct portal_door *door, struct wf_store *intake,
                                   const char *authorization, wf_time now,
                                   struct portal_slot **slot, struct wf_error *error);
/* Is the type among those that the portal may send? */
bool portal_may_send(const struct portal_slot *slot, const char *type);
/* May the portal speak for that association? */
bool portal_may_speak_for(const struct portal_slot *slot, const char *association);
/* Takes one credit, which portal_done gives back, and one token per event.  The bucket may go negative.  False: too
 * many. */
bool portal_take_batch(struct portal_slot *slot, wf_time now, unsigned events);
/* What is left in the bucket, for the RateLimit headers. */
struct portal_quota {
    int64_t max, left;              /* events */
    wf_time until_full, until_next; /* ms */
};
struct portal_quota portal_quota(const struct portal_slot *slot, wf_time now);
void portal_done(struct portal_slot *slot);
void portal_door_fini(struct portal_door *door);

#endif
