/* curl_mailer.h - mail to an SMTP relay, each letter on a thread of its own: a relay that is slow to answer stops nothing but
 * its letters. */
#ifndef CURL_MAILER_H
#define CURL_MAILER_H

#include "wf_bus.h"
#include "wf_mail_login.h"
#include "wf_mailer.h"

enum curl_mailer_tls {
    CURL_MAILER_TLS_NEVER,
    CURL_MAILER_TLS_OFFERED,
    CURL_MAILER_TLS_ALWAYS,
    CURL_MAILER_TLS_UNCHECKED /* as OFFERED, whatever the certificate says */
};

struct curl_mailer_settings {
    const char *url; /* "smtp://relay.example:25/our.name" or "smtps://..." */
    enum curl_mailer_tls tls;
    struct wf_mail_login login;
    bool login_needs_tls; /* without TLS, neither the login nor a letter is sent */
    unsigned max;         /* mails on the way at once */
    /* Timeouts for connecting and for one answer; 0: those of RFC 5321 4.5.3.2. */
    wf_time connect_timeout, timeout;
};

/* Copies the settings, but borrows the texts of the login, and the bus. */
int curl_mailer_create(struct wf_mailer **mailer, struct wf_bus *bus,
                       const struct curl_mailer_settings *settings,
                       struct wf_error *error) WF_MUST_CHECK;

/* Signs in at the relay, and sends no letter.  Blocks for about 30 seconds at most. */
struct wf_mail_answer curl_mailer_probe(const struct curl_mailer_settings *settings);

#endif
