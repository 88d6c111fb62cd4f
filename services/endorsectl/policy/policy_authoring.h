/* policy_authoring.h - help for whoever writes a policy file: a file to begin with, and the values that do nothing. */
#ifndef POLICY_AUTHORING_H
#define POLICY_AUTHORING_H

#include "wf_policy_figures.h"

/* Every value that has no effect: the service does not support it, or another key overrides it.  Such files
 * still load. */
typedef void wf_policy_idle_f(void *context, const char *file, int line, const char *key,
                              const char *why);
void wf_policy_idle(const struct wf_policy_files *files, wf_policy_idle_f *each, void *context);

/* Appends a short policy file for a new association, with the network's values on that date as comments.  It sets
 * the rules that the file of the association `like`, if not NULL, sets then.  WF_NOT_FOUND: `like` has no file. */
int wf_policy_template(const struct wf_policy_files *files, const char *id, const char *like,
                       wf_date on, struct wf_buffer *out, struct wf_error *error) WF_MUST_CHECK;

#endif
