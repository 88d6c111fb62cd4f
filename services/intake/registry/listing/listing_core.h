/* listing_core.h - what a person lets the registry show beside their name; pure. */
#ifndef LISTING_CORE_H
#define LISTING_CORE_H

#include "wf_sealed_text.h"
#include "wf_step.h"

enum { LISTING_SEALED = WF_SEALED_MAX(120) + 1 };
#define LISTING_LINK_LASTS (7 * WF_DAY)

enum listing_state_id { LISTING_NONE, LISTING_KNOWN, LISTING_STATE_COUNT };
enum listing_event_id {
#define WF_TRANSITIONS(event, ...) LISTING_EVENT_##event,
#include "listing_transitions.def"
#undef WF_TRANSITIONS
    LISTING_EVENT_COUNT
};
enum listing_reason_id {
    LISTING_REASON_NONE,
#define LISTING_REASON(symbol, code, text) LISTING_REASON_##symbol,
#include "listing_reasons.def"
#undef LISTING_REASON
    LISTING_REASON_COUNT
};

struct listing_choice {
    bool shows_number;
    char location[LISTING_SEALED]; /* sealed; "": none */
};
struct listing {
    uint32_t
        link_until; /* in minutes since 1970, as the link says it too; 0: there never was one */
    bool is_ended;  /* that link went to an address that has changed since */
    struct listing_choice choice;
};
struct listing_event {
    struct wf_event_meta meta;
    enum listing_event_id kind;
    char association[32], person[WF_ID_MAX + 1], language[3];
    uint32_t link_until;
    struct listing_choice choice;
};

struct wf_verdict listing_step(const void *policy, const void *before, const void *event,
                               wf_time now, void *after, void *effects);
bool listing_is_valid(const void *state, const char **broken);
extern const struct wf_reason listing_reasons[LISTING_REASON_COUNT];

#endif
