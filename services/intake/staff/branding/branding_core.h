/* branding_core.h - what an association sets in the workspace about its branding.  Pure. */
#ifndef BRANDING_CORE_H
#define BRANDING_CORE_H

#include "wf_branding_data.h"
#include "wf_step.h"

/* The states of a branding, and of a wording. */
enum branding_state_id { BRANDING_STANDARD, BRANDING_OWN, BRANDING_STATE_COUNT };

enum branding_reason_id {
#define BRANDING_REASON(symbol, code, text) BRANDING_REASON_##symbol,
#include "branding_reasons.def"
#undef BRANDING_REASON
    BRANDING_REASON_COUNT
};

/* ---- intake/face/<association>: the state is a struct wf_branding that holds only what was set ---- */

enum branding_event_id {
#define WF_TRANSITIONS(event, ...) BRANDING_EVENT_##event,
#include "branding_transitions.def"
#undef WF_TRANSITIONS
    BRANDING_EVENT_COUNT
};
struct branding_event {
    struct wf_event_meta meta;
    enum branding_event_id kind;
    struct wf_branding branding; /* with the version that the form showed */
    bool keeps_logo;
    size_t logo_length;
    uint8_t logo[WF_BRANDING_LOGO_MAX];
};
struct wf_verdict branding_step(const void *policy, const void *before, const void *event,
                                wf_time now, void *after, void *effects);
bool branding_is_valid(const void *state, const char **broken);

#endif
