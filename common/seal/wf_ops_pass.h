/* wf_ops_pass.h - browser sign-in for the operations pages: a one-time link, and the cookie it is
 * exchanged for. Each is a timestamp and its HMAC under the secret `ops-token`, so neither contains
 * the secret. */
#ifndef WF_OPS_PASS_H
#define WF_OPS_PASS_H

#include "wf_time.h"

enum wf_ops_pass { WF_OPS_LINK, WF_OPS_SESSION };
enum { WF_OPS_PASS_TEXT = 20 + 1 + 32 + 1 };
#define WF_OPS_LINK_PATH "/ops/enter/"

void wf_ops_pass_make(const char *token, enum wf_ops_pass pass, wf_time at,
                      char text[static WF_OPS_PASS_TEXT]);
/* Returns false if the pass is forged, or was made with another token or for the other use. */
bool wf_ops_pass_read(const char *token, enum wf_ops_pass pass, const char *text, wf_time *at);

#endif
