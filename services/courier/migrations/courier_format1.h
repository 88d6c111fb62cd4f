/* courier_format1.h - letters and endpoints of format 1, which stored them as JSON. */
#ifndef COURIER_FORMAT1_H
#define COURIER_FORMAT1_H

#include "effect_core.h"
#include "endpoint_core.h"
#include "wf_error.h"
#include "wf_policy.h"
#include "wf_store.h"

/* Both fill a zeroed state.  WF_BROKEN if the fields are not in that format. */
int courier_read_json_mail(const struct wf_fields *fields, struct effect *effect,
                           struct wf_error *error);
int courier_read_json_endpoint(const struct wf_fields *fields, struct endpoint *endpoint,
                               struct wf_error *error);

/* Whether a letter has the arguments of format 1: codes and one-line lists, where the templates expect words.  The
 * record's format does not tell, because the request may have waited, or a later release may have stored it anew. */
bool mail_is_format1(const struct effect_mail *mail);
/* Rewrites those arguments.  `edition` may be NULL. */
void mail_format1_reword(struct effect_mail *mail, const struct wf_edition *edition,
                         const char *locale);

#endif
