/* wf_mail_return.h - reads a bounce report (RFC 3464, RFC 6533).  The input is untrusted. */
#ifndef WF_MAIL_RETURN_H
#define WF_MAIL_RETURN_H

#include "wf_address.h"
#include "wf_bytes.h"
#include "wf_mailer.h"

enum {
    WF_MAIL_RETURN_MOST = 256 * 1024
}; /* the rest is ignored: the report comes before the returned letter */

enum wf_mail_return_kind {
    WF_MAIL_RETURN_NONE,    /* no report, or one that names none of our letters */
    WF_MAIL_RETURN_NO_NEWS, /* delayed, delivered, forwarded, or an out-of-office reply */
    WF_MAIL_RETURN_FAILED   /* the letter will not arrive */
};
struct wf_mail_return {
    enum wf_mail_return_kind kind;
    char id[WF_ID_MAX + 1]; /* of the letter: its return path is "<id>@...", as its Message-ID is */
    char detail[WF_MAIL_DETAIL]; /* "550 5.1.1" or "5.4.7" */
};

void wf_mail_return_read(struct wf_bytes message, struct wf_mail_return *result);

#endif
