/* wf_mail_login.h - how to sign in at a mail server. A text that is NULL or empty is not set. */
#ifndef WF_MAIL_LOGIN_H
#define WF_MAIL_LOGIN_H

struct wf_mail_login {
    const char *user; /* without one, there is no login */
    const char *password;
    const char *ca_file; /* a private authority for the mail server and the token server */

    const char *client_id; /* with one, OAuth takes the place of the password */
    const char *client_secret;
    const char *refresh_token; /* without one, the grant is client_credentials */
    const char *scope;
    char token_url[512];
};

#endif
