/* branding_core.h - what an association sets in the workspace about its face.  Pure. */
#ifndef BRANDING_CORE_H
#define BRANDING_CORE_H

#include "wf_branding_data.h"
#include "wf_step.h"

/* The states of a face, and of a wording. */
enum face_state_id { FACE_STANDARD, FACE_OWN, FACE_STATE_COUNT };

enum face_reason_id {
#define FACE_REASON(symbol, code, text) FACE_REASON_##symbol,
#include "branding_reasons.def"
#undef FACE_REASON
    FACE_REASON_COUNT
};

/* ---- intake/face/<association>: the state is a struct wf_face that holds only what was set ---- */

enum face_event_id {
#define WF_CELLS(event, ...) FACE_EVENT_##event,
#include "branding_cells.def"
#undef WF_CELLS
    FACE_EVENT_COUNT
};
struct face_event {
    struct wf_event_meta meta;
    enum face_event_id kind;
    struct wf_face face; /* with the version that the form showed */
    bool keeps_logo;
    size_t logo_length;
    uint8_t logo[WF_FACE_LOGO_MAX];
};
struct wf_verdict face_step(const void *policy, const void *before, const void *event, wf_time now,
                            void *after, void *effects);
bool face_holds(const void *state, const char **broken);

#endif
