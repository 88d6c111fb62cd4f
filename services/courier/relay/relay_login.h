/* relay_login.h - the settings and secrets for the login. */
#ifndef RELAY_LOGIN_H
#define RELAY_LOGIN_H

#include "wf_config.h"
#include "wf_mail_login.h"

int mail_login_check(const struct wf_config *config, struct wf_error *error) WF_MUST_CHECK;
/* The result borrows from `config`. */
struct wf_mail_login mail_login_of(const struct wf_config *config);

#endif
