/* curl_mailbox.h - bounces in a mailbox that people may use too, read over IMAP.  Nothing in it is ever changed. */
#ifndef CURL_MAILBOX_H
#define CURL_MAILBOX_H

#include "curl_mailer.h"
#include "wf_mail_login.h"
#include "wf_mailbox.h"

struct curl_mailbox_settings {
    const char *url;  /* "imaps://host" or "imap://host:143"; a path is ignored */
    char folder[256]; /* printable ASCII without quotes and backslashes */
    bool is_default;  /* no one asked for it to be read, so its account may well forbid IMAP */
    enum curl_mailer_tls tls;
    bool login_needs_tls;
    struct wf_mail_login login;
};

/* Borrows the texts of `settings`. */
struct wf_mailbox *curl_mailbox_create(const struct curl_mailbox_settings *settings);

#endif
