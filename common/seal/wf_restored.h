/* wf_restored.h - binds sessions and sign-in links to the time of the last restore.
 *
 * Restored data has forgotten who signed out and which links were used, so a restore ends them all.  `restored_ms` is
 * the setting of that name.  With 0, nothing is mixed in. */
#ifndef WF_RESTORED_H
#define WF_RESTORED_H

#include "wf_bytes.h"
#include "wf_link.h"

void wf_restored_key(int64_t restored_ms, const uint8_t secret[static 32], uint8_t key[static 32]);
/* The digest under which a session's secret is stored. It changes with each restore. */
void wf_restored_digest(int64_t restored_ms, struct wf_bytes secret, uint8_t digest[static 32]);
/* wf_link_make() and wf_link_open() for a link that signs someone in. */
void wf_restored_link_make(int64_t restored_ms, const uint8_t secret[static 32],
                           const struct wf_link *link, char token[static WF_LINK_TEXT]);
bool wf_restored_link_open(int64_t restored_ms, const uint8_t secret[static 32], const char *token,
                           struct wf_link *link);

#endif
