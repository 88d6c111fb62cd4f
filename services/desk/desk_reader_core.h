/* desk_reader_core.h - the machine `reader`: a reader's own list, sign-in links, sessions.  Pure
 * (wf_step.h).  See SPEC.md, "A reader". */
#ifndef DESK_READER_CORE_H
#define DESK_READER_CORE_H

#include "wf_step.h"

enum {
    DESK_READER_SEATS_MAX = 64,
    DESK_READER_SESSIONS_MAX = 4,
    DESK_READER_LINKS_REMEMBERED = 64,
    DESK_READER_CODE_MAX = 13, /* 12 random characters and one to check */
    DESK_READER_WORD_MAX = 15,
    DESK_READER_FULL_MS = 60 * 1000
};
/* WCAG 2.2.1 requires no warning of a timeout that is longer than 20 hours. */
#define DESK_READER_SESSION WF_DAY
#define DESK_READER_LINK_PAUSE (10 * WF_MINUTE)

enum desk_reader_state_name { DESK_READER_NEW, DESK_READER_KNOWN, DESK_READER_STATE_COUNT };

/* Kind 0 is TICK, so a zeroed event means that a deadline has passed. */
enum desk_reader_event_kind {
#define WF_TRANSITIONS(event, ...) DESK_READER_EVENT_##event,
#include "desk_reader_transitions.def"
#undef WF_TRANSITIONS
    DESK_READER_EVENT_COUNT
};

enum desk_reader_reason {
#define DESK_READER_REASON(symbol, code, text) DESK_READER_##symbol,
#include "desk_reader_reasons.def"
#undef DESK_READER_REASON
    DESK_READER_REASON_COUNT
};

/* A line of the list. */
struct desk_reader_seat {
    char code[DESK_READER_CODE_MAX + 1]; /* empty: this slot is free */
    char state[DESK_READER_WORD_MAX + 1];
    wf_date due, respond_by;
};

struct desk_reader_session {
    uint8_t sha256[32];
    wf_time until; /* 0: this slot is free */
};

struct desk_reader_state {
    enum desk_reader_state_name state;
    struct desk_reader_seat seats[DESK_READER_SEATS_MAX];          /* by code, no gaps */
    struct desk_reader_session sessions[DESK_READER_SESSIONS_MAX]; /* oldest first, no gaps */
    uint32_t link_highest;
    uint64_t links_used; /* bit n is set if link number link_highest - n was used */
    wf_time link_asked_at;
};

struct desk_reader_event {
    struct wf_event_meta meta;
    enum desk_reader_event_kind kind;
    struct desk_reader_seat seat;
    uint32_t link, until_day;
    uint8_t session_sha256[32];
};

struct desk_reader_effects {
    bool want_link;
};

struct wf_verdict desk_reader_step(const void *policy, const void *before, const void *event,
                                   wf_time now, void *after, void *effects);
wf_time desk_reader_next_deadline(const void *policy, const void *state);
bool desk_reader_is_valid(const void *state, const char **broken);

/* Could this link still begin a session?  See SPEC.md, "Sign-in". */
bool desk_reader_link_is_good(const struct desk_reader_state *state, uint32_t link,
                              uint32_t until_day, wf_time now);
/* The unexpired session whose secret has this hash, or NULL. */
const struct desk_reader_session *desk_reader_session_find(const struct desk_reader_state *state,
                                                           const uint8_t sha256[static 32],
                                                           wf_time now);
/* The line of a code in the reader's list, or NULL. */
const struct desk_reader_seat *desk_reader_seat_find(const struct desk_reader_state *state,
                                                     const char *code);

#endif
