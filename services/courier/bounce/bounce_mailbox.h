/* bounce_mailbox.h - what the settings of the hosted mailbox mean. */
#ifndef BOUNCE_MAILBOX_H
#define BOUNCE_MAILBOX_H

#include "curl_mailbox.h"
#include "wf_config.h"

int mail_hosted_check(const struct wf_config *config, struct wf_error *error) WF_MUST_CHECK;
/* Call it after the check.  The result borrows from `config`, and its URL is empty if there is no such mailbox. */
struct curl_mailbox_settings mail_hosted_of(const struct wf_config *config);

#endif
