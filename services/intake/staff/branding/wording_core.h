/* wording_core.h - intake/wording/<association>~<language>~<letter>: an association's own text.  Pure. */
#ifndef WORDING_CORE_H
#define WORDING_CORE_H

#include "branding_core.h"

enum { WORDING_KEPT = 10 };

enum wording_event_id {
#define WF_TRANSITIONS(event, ...) WORDING_EVENT_##event,
#include "wording_transitions.def"
#undef WF_TRANSITIONS
    WORDING_EVENT_COUNT
};
struct wording_text {
    uint32_t version;
    wf_time at;
    char actor[WF_ID_MAX + 1];
    char text[WF_BRANDING_WORDING_MAX + 1]; /* "": the standard text */
};
struct wording_state {
    uint32_t version; /* counts all changes, also those of the draft */
    char draft[WF_BRANDING_WORDING_MAX + 1];
    int32_t count;
    struct wording_text texts[WORDING_KEPT]; /* the one in use, then earlier ones */
};
struct wording_event {
    struct wf_event_meta meta;
    enum wording_event_id kind;
    uint32_t version; /* that the form showed */
    char text[WF_BRANDING_WORDING_MAX + 1];
};
struct wf_verdict wording_step(const void *policy, const void *before, const void *event,
                               wf_time now, void *after, void *effects);
bool wording_is_valid(const void *state, const char **broken);
bool wording_belongs_to(const char *id, const char *association);

#endif
