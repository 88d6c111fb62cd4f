/* reader_core.h - the machine `reader`: a reader's own list, sign-in links, sessions.  Pure
 * (wf_step.h).  See SPEC.md, "A reader". */
#ifndef READER_CORE_H
#define READER_CORE_H

#include "wf_step.h"

enum {
    READER_SEATS_MAX = 64,
    READER_SESSIONS_MAX = 4,
    READER_LINKS_REMEMBERED = 64,
    READER_CODE_MAX = 13, /* 12 random characters and one to check */
    READER_WORD_MAX = 15,
    READER_FULL_MS = 60 * 1000
};
#define READER_SESSION WF_DAY
#define READER_LINK_PAUSE (10 * WF_MINUTE)

enum reader_state_name { READER_NEW, READER_KNOWN, READER_STATE_COUNT };

/* Kind 0 is TICK, so a zeroed event means that a deadline has passed. */
enum reader_event_kind {
#define WF_TRANSITIONS(event, ...) READER_EVENT_##event,
#include "reader_transitions.def"
#undef WF_TRANSITIONS
    READER_EVENT_COUNT
};

enum reader_reason {
#define READER_REASON(symbol, code, text) READER_##symbol,
#include "reader_reasons.def"
#undef READER_REASON
    READER_REASON_COUNT
};

/* A line of the list. */
struct reader_seat {
    char code[READER_CODE_MAX + 1]; /* empty: this slot is free */
    char state[READER_WORD_MAX + 1];
    wf_date due, respond_by;
};

struct reader_session {
    uint8_t sha256[32];
    wf_time until; /* 0: this slot is free */
};

struct reader_state {
    enum reader_state_name state;
    struct reader_seat seats[READER_SEATS_MAX];          /* by code, no gaps */
    struct reader_session sessions[READER_SESSIONS_MAX]; /* oldest first, no gaps */
    uint32_t link_highest;
    uint64_t links_used; /* bit n is set if link number link_highest - n was used */
    wf_time link_asked_at;
};

struct reader_event {
    struct wf_event_meta meta;
    enum reader_event_kind kind;
    struct reader_seat seat;
    uint32_t link, until_day;
    uint8_t session_sha256[32];
};

struct reader_effects {
    bool want_link;
};

struct wf_verdict reader_step(const void *policy, const void *before, const void *event,
                              wf_time now, void *after, void *effects);
wf_time reader_next_deadline(const void *policy, const void *state);
bool reader_is_valid(const void *state, const char **broken);

/* Could this link still begin a session?  See SPEC.md, "Sign-in". */
bool reader_link_is_good(const struct reader_state *state, uint32_t link, uint32_t until_day,
                         wf_time now);
/* The unexpired session whose secret has this hash, or NULL. */
const struct reader_session *reader_session_find(const struct reader_state *state,
                                                 const uint8_t sha256[static 32], wf_time now);
/* The line of a code in the reader's list, or NULL. */
const struct reader_seat *reader_seat_find(const struct reader_state *state, const char *code);

#endif
