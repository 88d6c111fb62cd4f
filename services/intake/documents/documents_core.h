/* documents_core.h - the documents of one application, or of one person at one association; pure. */
#ifndef DOCUMENTS_CORE_H
#define DOCUMENTS_CORE_H

#include "wf_sealed_text.h"
#include "wf_step.h"

/* Removed documents count only toward the larger limits, so a removal makes room. */
enum {
    DOCUMENTS_IN_USE = 60,
    DOCUMENTS_MAX = 90,
    DOCUMENTS_BYTES_IN_USE = 40 * 1024 * 1024,
    DOCUMENTS_BYTES_MAX = 2 * DOCUMENTS_BYTES_IN_USE
};
enum { DOCUMENT_HEX = 32, DOCUMENT_NAME = 200 };
#define DOCUMENT_COMES_WITHIN WF_HOUR
#define DOCUMENT_WAY_BACK (30 * WF_DAY)

enum document_state_id {
#define DOCUMENT_STATE(symbol, name) DOCUMENT_##symbol,
#include "documents_states.def"
#undef DOCUMENT_STATE
    DOCUMENT_STATE_COUNT
};
enum documents_event_id {
#define WF_TRANSITIONS(event, ...) DOCUMENTS_EVENT_##event,
#include "documents_transitions.def"
#undef WF_TRANSITIONS
    DOCUMENTS_EVENT_COUNT
};
enum documents_reason_id {
    DOCUMENTS_REASON_NONE,
#define DOCUMENTS_REASON(symbol, code, text) DOCUMENTS_REASON_##symbol,
#include "documents_reasons.def"
#undef DOCUMENTS_REASON
    DOCUMENTS_REASON_COUNT
};

struct document {
    enum document_state_id state;
    char id[WF_ID_MAX + 1], entry[WF_ID_MAX + 1], added_by[WF_ID_MAX + 1];
    char file[DOCUMENT_HEX + 1], media[16];
    int32_t kind, size, reads;
    bool is_official;
    wf_time added_at;
    wf_time until; /* unless it is KEPT: when its file is deleted, or that is tried again */
    char label[WF_SEALED_MAX(DOCUMENT_HEX + DOCUMENT_NAME) + 1]; /* its digest, and then its name */
    char key[WF_SEALED_MAX(64) + 1];
};
struct documents {
    int32_t count;
    struct document list[DOCUMENTS_MAX];
};
struct documents_event {
    struct wf_event_meta meta;
    enum documents_event_id kind;
    struct document document;
    bool lacks_entry; /* BEGIN: the application has no such entry */
    char person[WF_ID_MAX + 1], association[WF_ID_MAX + 1]; /* "" unless the shelf is a person's */
};
struct documents_effects {
    bool deletes;     /* the files of those that are GOING */
    bool is_uploaded; /* the event's document is complete */
};

struct wf_verdict documents_step(const void *policy, const void *before, const void *event,
                                 wf_time now, void *after, void *effects);
wf_time documents_next_deadline(const void *policy, const void *state);
bool documents_is_valid(const void *state, const char **broken);
/* NULL if there is none. */
const struct document *documents_find(const struct documents *documents, const char *id);
const char *document_state_name(int state);
extern const struct wf_reason documents_reasons[DOCUMENTS_REASON_COUNT];

#endif
