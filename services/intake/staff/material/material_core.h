/* material_core.h - intake/material/<ID>: one version of a code of ethics, an agreement, a list of competencies, a rating
 * form, or an exam.  Pure. */
#ifndef MATERIAL_CORE_H
#define MATERIAL_CORE_H

#include "wf_materials.h"
#include "wf_staff.h"
#include "wf_step.h"

enum material_reason_id {
#define MATERIAL_REASON(symbol, code, text) MATERIAL_REASON_##symbol,
#include "material_reasons.def"
#undef MATERIAL_REASON
    MATERIAL_REASON_COUNT
};

enum material_part { MATERIAL_OUTLINE, MATERIAL_TEXT, MATERIAL_SPANISH, MATERIAL_PARTS };
enum { MATERIAL_SEAL_ROOM = 64 };

/* The parts of MaterialSaved, one after another. */
struct material_content {
    char title[WF_MATERIAL_TITLE_MAX + 1];
    size_t lengths[MATERIAL_PARTS];
    uint8_t bytes[WF_MATERIAL_BYTES_MAX + MATERIAL_PARTS * MATERIAL_SEAL_ROOM];
};

/* A discarded draft is retired without having been published. */
enum material_state_id {
    MATERIAL_NONE,
    MATERIAL_DRAFT,
    MATERIAL_PUBLISHED,
    MATERIAL_RETIRED,
    MATERIAL_STATE_COUNT
};
struct material_state {
    uint32_t version;
    char scope[STAFF_SCOPE_MAX + 1]; /* an association, STAFF_OPS, or STAFF_NETWORK */
    char saved_by[WF_ID_MAX + 1];
    wf_time saved_at, since, until;
    struct material_content content;
};
enum material_state_id material_state_of(const struct material_state *state);
/* The association that gets what the staff at this scope publish; "" for all. */
const char *material_association(const char *scope);

enum material_event_id {
#define WF_TRANSITIONS(event, ...) MATERIAL_EVENT_##event,
#include "material_transitions.def"
#undef WF_TRANSITIONS
    MATERIAL_EVENT_COUNT
};
struct material_event {
    struct wf_event_meta meta;
    enum material_event_id kind;
    uint32_t version;                      /* that the form showed */
    struct material_content content;       /* SAVE, ADOPT */
    char association[STAFF_SCOPE_MAX + 1]; /* ADOPT */
};
struct wf_verdict material_step(const void *policy, const void *before, const void *event,
                                wf_time now, void *after, void *effects);
bool material_is_valid(const void *state, const char **broken);

#endif
