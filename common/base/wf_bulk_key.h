/* wf_bulk_key.h - how an owner knows a step of a bulk act.  Pure.
 *
 * Its idempotency key is "bulk:<bulk act>:<place>:<import>", where the import is empty unless the step brings in a row.
 * Journals keep the key, so a replay knows it too. */
#ifndef WF_BULK_KEY_H
#define WF_BULK_KEY_H

#include "wf_staff.h"

#define WF_BULK_KEY "bulk:"

/* Whether the act is a step of a bulk act. A portal's never is, even if its key looks like one,
 * because portals choose their own keys. */
static inline bool wf_is_bulk_step(const char *actor, const char *key)
{
    return (wf_is_staff(actor) || strncmp(actor, "operator/", strlen("operator/")) == 0) &&
           strncmp(key, WF_BULK_KEY, strlen(WF_BULK_KEY)) == 0;
}

/* The import whose row the act brings in, or "". */
static inline const char *wf_bulk_import(const char *actor, const char *key)
{
    const char *import = "";
    for (const char *at = wf_is_bulk_step(actor, key) ? key : ""; *at; at++)
        import = *at == ':' ? at + 1 : import;
    return import;
}

/* Whether the act's result must be stored for its sender, who has no log of outcomes to read it
 * from. */
static inline bool wf_awaits_result(const char *actor, const char *key)
{
    return wf_is_staff(actor) || wf_is_bulk_step(actor, key);
}

#endif
