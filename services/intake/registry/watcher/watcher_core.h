/* watcher_core.h - one email address that asked to hear when registry entries change; pure. */
#ifndef WATCHER_CORE_H
#define WATCHER_CORE_H

#include "wf_step.h"

enum { WATCHES_MAX = 64, WATCHER_UNANSWERED_MAX = 3, WATCHER_SEALED = 300 };
#define WATCH_CONFIRM_WITHIN (3 * WF_DAY)
#define SIGN_IN_WITHIN WF_HOUR
enum { SIGN_IN_UNANSWERED_MAX = 5 };
#define WATCH_LASTS (1096 * WF_DAY)

enum watcher_state_id {
#define WATCHER_STATE(symbol, name) WATCHER_##symbol,
#include "watcher_states.def"
#undef WATCHER_STATE
    WATCHER_STATE_COUNT
};
enum watcher_event_id {
#define WF_TRANSITIONS(event, ...) WATCHER_EVENT_##event,
#include "watcher_transitions.def"
#undef WF_TRANSITIONS
    WATCHER_EVENT_COUNT
};
enum watcher_reason_id {
    WATCHER_REASON_NONE,
#define WATCHER_REASON(symbol, code, text) WATCHER_REASON_##symbol,
#include "watcher_reasons.def"
#undef WATCHER_REASON
    WATCHER_REASON_COUNT
};

struct watch {
    uint32_t number; /* in its links; never used twice */
    char association[32], entry[33], person[WF_ID_MAX + 1], language[3];
    int32_t shown;     /* enum wf_shown, as the registry last had it */
    int32_t announced; /* what the watcher knows, while a letter waits */
    wf_time notify_at; /* when that letter leaves; 0: none waits */
    bool is_confirmed;
    wf_time until;
};
struct watcher_address {
    uint32_t length;
    uint8_t sealed[WATCHER_SEALED];
};
struct watcher {
    enum watcher_state_id state;
    struct watcher_address address;
    uint32_t last_number;
    int32_t unanswered; /* requests to confirm since the last confirmation */
    wf_time
        quiet_at;  /* the last letter has had time to leave and be answered; ENDING: the next try */
    bool has_died; /* the person who has this address, so the courier drops its letters */
    /* Sign-in links up to the first number work no more, and sessions up to the second have ended. */
    uint32_t spent, signed_out;
    wf_time linked_at; /* when the last sign-in link was made */
    int32_t watch_count;
    struct watch watches[WATCHES_MAX];
};
struct watcher_event {
    struct wf_event_meta meta;
    enum watcher_event_id kind;
    struct watch watch; /* STOPPED with number 0: all */
    bool has_died;      /* DIED; false: that was a mistake */
    struct watcher_address address;
    char category[16]; /* LINK: what the visitor wants to apply for, or "" */
};
struct watcher_effects {
    uint32_t ask, notify; /* the number of the watch that gets this letter, or 0 */
    bool mails_link;      /* to sign in, with the last number */
    uint64_t expired;     /* a bit for each confirmed watch of the state before */
    bool forget;          /* destroy the key of the address */
};

struct wf_verdict watcher_step(const void *policy, const void *before, const void *event,
                               wf_time now, void *after, void *effects);
wf_time watcher_next_deadline(const void *policy, const void *state);
bool watcher_is_valid(const void *state, const char **broken);
/* The position of the watch with this number, or -1. */
int32_t watcher_find(const struct watcher *watcher, uint32_t number);
const char *watcher_state_name(int state);
extern const struct wf_reason watcher_reasons[WATCHER_REASON_COUNT];

#endif
