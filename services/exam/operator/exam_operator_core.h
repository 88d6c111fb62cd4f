/* exam_operator_core.h - the machine `operator`: the public key and roles of someone who may sign acts.
 * Pure (wf_step.h). */
#ifndef EXAM_OPERATOR_CORE_H
#define EXAM_OPERATOR_CORE_H

#include "wf_step.h"

enum { EXAM_OPERATOR_KEY = 32 };

struct exam_operator_card {
    bool known;
    uint32_t roles; /* bit per proto enum OperatorRole */
    uint8_t public_key[EXAM_OPERATOR_KEY];
    bool revoked;
};
struct exam_operator_event {
    struct wf_event_meta meta;
    struct exam_operator_card card;
};
struct exam_operator_effects {
    bool listed; /* the card goes into the list that seals are checked with */
};

struct wf_verdict exam_operator_step(const void *policy, const void *before, const void *event,
                                     wf_time now, void *after, void *effects);
wf_time exam_operator_next_deadline(const void *policy, const void *state);
bool exam_operator_is_valid(const void *state, const char **broken);

#endif
