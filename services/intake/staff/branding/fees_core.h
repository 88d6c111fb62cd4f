/* fees_core.h - intake/fees/<association>: every change of its fees, and how to pay.  Pure. */
#ifndef FEES_CORE_H
#define FEES_CORE_H

#include "branding_core.h"

enum { FEES_AMOUNTS_MAX = 29 * sizeof " 1/1=1000000" };

/* Who did it, when, and why. */
struct fees_deed {
    wf_date on; /* 0: it was not done */
    char actor[WF_ID_MAX + 1];
    char reason[201];
};
struct fees_change {
    wf_date from;
    bool
        covers_season; /* its renewal and late fees apply at once, also to renewals that are open */
    char currency[4];
    char amounts[FEES_AMOUNTS_MAX]; /* as they end a line of WF_FEES_INDEX */
    struct fees_deed set, withdrawn;
};
struct fees_state {
    uint32_t version;
    struct wf_paying paying;
    struct fees_deed paying_set;
    int32_t count;
    struct fees_change changes[WF_FEE_CHANGES_MAX]; /* a replay needs each, so none is dropped */
};

enum fees_event_id {
#define WF_TRANSITIONS(event, ...) FEES_EVENT_##event,
#include "fees_transitions.def"
#undef WF_TRANSITIONS
    FEES_EVENT_COUNT
};
struct fees_event {
    struct wf_event_meta meta;
    enum fees_event_id kind;
    uint32_t version; /* that the form showed */
    uint32_t number;  /* WITHDRAW */
    bool covers_season;
    wf_date from;
    char amounts[FEES_AMOUNTS_MAX];
    char reason[201];
    struct wf_paying paying;
};
struct wf_verdict fees_step(const void *policy, const void *before, const void *event, wf_time now,
                            void *after, void *effects);
bool fees_is_valid(const void *state, const char **broken);

#endif
