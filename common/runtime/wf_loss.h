/* wf_loss.h - work that a program gave up because someone asked it to.  Its heartbeat row lists the latest losses, for
 * operations' history. */
#ifndef WF_LOSS_H
#define WF_LOSS_H

#include "wf_address.h"
#include "wf_time.h"

#define WF_LOSS_DISCARD "discard" /* a dead letter */
#define WF_LOSS_SKIP "skip"       /* updates that a webhook was owed; `who` is the portal */

enum { WF_LOSSES_MAX = 8 };

/* Losses of one kind and name that follow each other within a minute are one. */
struct wf_loss {
    char kind[16], who[WF_ADDRESS_MAX + 1];
    wf_time from, until; /* wall clock */
    int64_t times;       /* 0: the slot is empty */
};

#endif
