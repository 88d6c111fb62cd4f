/* bounce_to_letter.h - takes bounces to their letters, from a maildir and from a hosted mailbox
 * alike. */
#ifndef BOUNCE_TO_LETTER_H
#define BOUNCE_TO_LETTER_H

#include "courier.h"

/* Takes over the mailboxes; either may be NULL. */
struct mail_returns *mail_returns_create(struct courier *courier, struct wf_mailbox *maildir,
                                         struct wf_mailbox *hosted);
void mail_returns_turn(struct mail_returns *returns);
void mail_returns_destroy(struct mail_returns **returns);

#endif
