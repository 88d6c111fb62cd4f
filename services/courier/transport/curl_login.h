/* curl_login.h - gives a libcurl handle its login for SMTP or IMAP: a password, or an access token that renews
 * itself.  Threads may share one.  Requiring TLS of the mail server is the caller's job. */
#ifndef CURL_LOGIN_H
#define CURL_LOGIN_H

#include "wf_mail_login.h"
#include "wf_mailer.h"

#include <curl/curl.h>

struct curl_login;

/* Borrows the texts of `settings`.  Call it after curl_global_init. */
struct curl_login *curl_login_create(const struct wf_mail_login *settings);
/* Sets the user, the password or token, and the CA file.  It may wait for the token server, so it is not for the
 * loop's thread.  `serial` names the token, and is 0 for a password; libcurl does not reuse a connection once the
 * token has changed.  Returns false, and fills `failure`, if there is no token. */
bool curl_login_apply(struct curl_login *login, CURL *easy, unsigned *serial,
                      struct wf_mail_answer *failure) WF_MUST_CHECK;
/* With OAuth, asks for a new token at once, and waits like curl_login_apply.  If that fails, it returns false and fills
 * `failure`, although the old token may still serve others. */
bool curl_login_renew(struct curl_login *login, struct wf_mail_answer *failure) WF_MUST_CHECK;
/* Call it after CURLE_LOGIN_DENIED.  Returns whether to apply the login again and try once more. */
bool curl_login_reject(struct curl_login *login, unsigned serial);
/* Aborts the current wait for the token server and all later ones. It never blocks; call it before
 * joining the threads. */
void curl_login_cut(struct curl_login *login);
void curl_login_destroy(struct curl_login **login);

#endif
