/* relay_settings.h - what the settings of the relay mean. */
#ifndef RELAY_SETTINGS_H
#define RELAY_SETTINGS_H

#include "curl_mailer.h"
#include "wf_config.h"

#define MAIL_NO_SENDER "Endorse <no-reply@endorse.example>"

/* A mistake is found at start, not with the first mail. */
int mail_relay_check(const struct wf_config *config, struct wf_error *error) WF_MUST_CHECK;
/* In lower case, and empty if there is none.  Free it with g_free(). */
char *mail_relay_host(const char *url);
/* Whether its letters stay on this machine, where a certificate proves nothing. */
bool mail_relay_is_here(const char *url);
/* What smtp_tls means for the server at `url`.  With "auto", only one on this machine may have any certificate. */
enum curl_mailer_tls mail_relay_tls(const struct wf_config *config, const char *url);
/* Whether a password or token would leave this machine, and the operator has not waived TLS. */
bool mail_relay_login_needs_tls(const struct wf_config *config);
/* Appends `url` with our name for EHLO as its path, unless it has one: `machine` if that is a full name, or else `domain`. */
void mail_relay_write_url(const char *url, const char *machine, const char *domain,
                          struct wf_buffer *out);
/* How many letters may be on the way at once, from 1 to COURIER_MAILS_AT_ONCE. */
unsigned mail_relay_connections(const struct wf_config *config);
/* All of the above, for the mailer.  The result borrows from `config`, and from `url`, which it fills. */
struct curl_mailer_settings mail_relay_of(const struct wf_config *config, const char *domain,
                                          struct wf_buffer *url);
/* Tells the log how mail will leave. */
void mail_relay_log(const struct wf_config *config);

#endif
