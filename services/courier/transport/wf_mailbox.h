/* wf_mailbox.h - a place where bounces arrive, and the thread that watches it. Two adapters:
 * maildir_mailbox and curl_mailbox (IMAP). */
#ifndef WF_MAILBOX_H
#define WF_MAILBOX_H

#include "wf_bytes.h"
#include "wf_time.h"

enum wf_mailbox_fate {
    WF_MAILBOX_LATER,    /* the next scan offers it again */
    WF_MAILBOX_DONE,     /* it may be deleted */
    WF_MAILBOX_NOT_MINE, /* it is left for another reader */
    WF_MAILBOX_UNREAD    /* it is kept, and counted until a person removes it */
};
/* `message` has at most WF_MAIL_RETURN_MAX bytes. */
typedef enum wf_mailbox_fate wf_mailbox_offer_f(void *context, struct wf_bytes message);

/* What a scan found.  The texts hold no personal data and no words of a server; empty: nothing to tell. */
struct wf_mailbox_scan {
    char trouble[64];
    bool is_refused; /* the trouble is with the login */
    char unread[80]; /* how many such messages there are, and where */
};

/* First member of every adapter's own struct. */
struct wf_mailbox {
    /* Offers each message that waits.  It blocks, and `found` comes zeroed. */
    void (*scan)(struct wf_mailbox *, wf_mailbox_offer_f *offer, void *context,
                 struct wf_mailbox_scan *found);
    void (*cut)(struct wf_mailbox *); /* from another thread: ends all scanning, for good */
    void (*destroy)(struct wf_mailbox *);
    bool is_default; /* no one asked for it to be read */
};

struct wf_mailbox_watch;

/* Takes over the mailbox.  The functions below are for the caller's thread, and only the last one blocks. */
struct wf_mailbox_watch *wf_mailbox_watch_create(struct wf_mailbox *mailbox, wf_time pause);
/* An eventfd that counts up when there is a message or the result of a scan to take. */
int wf_mailbox_watch_fd(const struct wf_mailbox_watch *watch);
/* The message is valid, and no other comes, until it is settled. */
bool wf_mailbox_watch_take(struct wf_mailbox_watch *watch, struct wf_bytes *message);
void wf_mailbox_watch_settle(struct wf_mailbox_watch *watch, enum wf_mailbox_fate fate);
/* Returns false, and leaves `found` alone, unless a scan has ended since the last call. */
bool wf_mailbox_watch_result(struct wf_mailbox_watch *watch, struct wf_mailbox_scan *found);
void wf_mailbox_watch_destroy(struct wf_mailbox_watch **watch);

#endif
