/* maildir_mailbox.h - bounces in a maildir of our own.  What is done is deleted, and what is unread moves to "cur". */
#ifndef MAILDIR_MAILBOX_H
#define MAILDIR_MAILBOX_H

#include "wf_mailbox.h"

/* Borrows the path. */
struct wf_mailbox *maildir_mailbox_create(const char *path);

#endif
