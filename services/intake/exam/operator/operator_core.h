/* operator_core.h - who may act on exams: keys and roles; pure. */
#ifndef OPERATOR_CORE_H
#define OPERATOR_CORE_H

#include "intake_paper_core.h"

enum { OPERATOR_KEY = 32 };

enum operator_state_id {
#define OPERATOR_STATE(symbol, name) OPERATOR_##symbol,
#include "operator_states.def"
#undef OPERATOR_STATE
    OPERATOR_STATE_COUNT
};
enum operator_event_id {
#define WF_TRANSITIONS(event, ...) OPERATOR_EVENT_##event,
#include "operator_transitions.def"
#undef WF_TRANSITIONS
    OPERATOR_EVENT_COUNT
};
enum operator_reason_id {
#define OPERATOR_REASON(symbol, code, text) OPERATOR_REASON_##symbol,
#include "operator_reasons.def"
#undef OPERATOR_REASON
    OPERATOR_REASON_COUNT
};

struct operator_state {
    enum operator_state_id state;
    int32_t roles; /* one bit for each of the protocol's OperatorRole */
    uint8_t key[OPERATOR_KEY];
    char person[WF_ID_MAX + 1]; /* their person ID; "": none */
    wf_time vouched_at;         /* when they were added as that person, or last confirmed */
    uint32_t confirmations;     /* how often a new address was confirmed */
};
struct operator_event {
    struct wf_event_meta meta;
    enum operator_event_id kind;
    struct intake_paper_signer signer; /* its id is "" when the very first operator is added */
    int32_t roles;
    uint8_t key[OPERATOR_KEY];
    char person[WF_ID_MAX + 1];
};
struct operator_effects {
    bool publishes; /* update exam's card and the list of operators */
};

struct wf_verdict operator_step(const void *policy, const void *before, const void *event,
                                wf_time now, void *after, void *effects);
bool operator_is_valid(const void *state, const char **broken);
/* Whether their roles let them check papers. */
bool operator_redacts(const struct operator_state *state);
/* Whether they are a redactor who can be sent a sign-in link. */
bool operator_checks_at_desk(const struct operator_state *state);
const char *operator_state_name(int state);
extern const struct wf_reason operator_reasons[OPERATOR_REASON_COUNT];

#endif
