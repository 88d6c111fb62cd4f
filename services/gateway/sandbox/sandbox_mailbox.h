/* sandbox_mailbox.h - lists and reads the sandbox's maildir.  See SPEC.md, "Sandbox mail, clock, and scores". */
#ifndef SANDBOX_MAILBOX_H
#define SANDBOX_MAILBOX_H

#include "gateway.h"
#include "mail_view.h"

/* A key is "<time of the file>-<its name>", so newer keys compare greater. */
enum { MAIL_KEY_DIGITS = 14 };

/* Gets all keys, newest first, to be freed with g_strfreev(). */
typedef void gateway_mail_keys_f(void *context, char **keys);
/* Calls `done` from a later turn.  Returns false if too many are waiting. */
bool gateway_mail_keys(struct gateway *gateway, gateway_mail_keys_f *done, void *context);
bool gateway_mail_read(const struct gateway *gateway, const char *file, struct mail *mail,
                       struct wf_buffer *body);

#endif
