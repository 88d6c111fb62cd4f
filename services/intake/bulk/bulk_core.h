/* bulk_core.h - how far a bulk act is; pure.  Its items are in indexes beside it. */
#ifndef BULK_CORE_H
#define BULK_CORE_H

#include "wf_step.h"

#define BULK_STORED_WITHIN WF_HOUR
#define BULK_RESUMES_AFTER (5 * WF_SECOND)
#define BULK_KEPT_FOR (32 * WF_DAY) /* longer than the Undo of an import is offered */

enum bulk_state_id {
#define BULK_STATE(symbol, name) BULK_##symbol,
#include "bulk_states.def"
#undef BULK_STATE
    BULK_STATE_COUNT
};
enum bulk_event_id {
#define WF_TRANSITIONS(event, ...) BULK_EVENT_##event,
#include "bulk_transitions.def"
#undef WF_TRANSITIONS
    BULK_EVENT_COUNT
};
enum bulk_reason_id {
    BULK_REASON_NONE,
#define BULK_REASON(symbol, code, text) BULK_REASON_##symbol,
#include "bulk_reasons.def"
#undef BULK_REASON
    BULK_REASON_COUNT
};

struct bulk_head {
    char association[32], kind[16], title[101], import[WF_ID_MAX + 1];
    int32_t parts, items; /* no parts: it was abandoned before it began */
    int32_t unanswered;   /* rows of an import that are not among its items */
    char layout[701];     /* of an import: how it read its file */
};
struct bulk {
    enum bulk_state_id state;
    char actor[WF_ID_MAX + 1];
    struct bulk_head head;
    int32_t parts_done, items_done, items_refused;
    wf_time begun_at, touched_at;
};
struct bulk_event {
    struct wf_event_meta meta;
    enum bulk_event_id kind;
    struct bulk_head head; /* PART: only the association */
    int32_t number, items, refused;
    const void *payload; /* for the plan; borrowed for the step */
};
struct bulk_effects {
    bool goes_on; /* the run goes on with the next part, or closes */
    bool ends;
};

struct wf_verdict bulk_step(const void *policy, const void *before, const void *event, wf_time now,
                            void *after, void *effects);
wf_time bulk_next_deadline(const void *policy, const void *state);
bool bulk_is_valid(const void *state, const char **broken);
const char *bulk_state_name(int state);
extern const struct wf_reason bulk_reasons[BULK_REASON_COUNT];

#endif
