/* relay_login_check.h - the check before an upgrade asks the relay whether we can sign in. */
#ifndef RELAY_LOGIN_CHECK_H
#define RELAY_LOGIN_CHECK_H

#include "courier.h"
#include "curl_mailer.h"

typedef struct wf_mail_answer mail_probe_f(const struct curl_mailer_settings *settings);

/* Fails if the login would be withheld, and prints a note for other trouble.  It does nothing without the setting
 * check_relay, because trouble with email must not keep Endorse from starting. */
int mail_check_relay(const struct courier *courier, mail_probe_f *probe,
                     struct wf_error *error) WF_MUST_CHECK;

#endif
