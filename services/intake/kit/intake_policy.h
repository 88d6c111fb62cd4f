/* intake_policy.h - the policy that intake's machines get: the associations' rules and the
 * installation's settings. */
#ifndef INTAKE_POLICY_H
#define INTAKE_POLICY_H

#include "wf_policy.h"
#include "wf_reach.h"

struct rule_packs;
struct wf_materials;

struct intake_policy {
    const struct wf_policy_book *book;    /* borrowed */
    const struct wf_materials *materials; /* borrowed; may be NULL */
    struct rule_packs *packs;             /* may be NULL */
    int32_t keep_text_days;               /* how long exam keeps a text; 0: forever */
    int32_t held_days;                    /* how long events wait for registration */
    enum wf_reach webhooks;               /* which addresses webhooks may call */
};

#endif
