/* bounce_mailbox.h - what the settings of the hosted mailbox mean. */
#ifndef BOUNCE_MAILBOX_H
#define BOUNCE_MAILBOX_H

#include "curl_mailbox.h"
#include "wf_config.h"

/* The mailbox of a login at Google's or Microsoft's own relay, or "".  Pure.  Only the host counts, and never
 * mail_provider, because the login of another relay must not go to them. */
const char *mail_default_imap_url(const char *smtp_url, const char *user);
/* The default mailbox always passes. */
int mail_hosted_check(const struct wf_config *config, struct wf_error *error) WF_MUST_CHECK;
/* Call it after the check.  The result borrows from `config`, and its URL is empty if there is no such mailbox. */
struct curl_mailbox_settings mail_hosted_of(const struct wf_config *config);
/* Whether there is a relay whose bounces nothing reads, and the operator has not said that this is meant. */
bool mail_ignores_bounces(const struct wf_config *config);

#endif
