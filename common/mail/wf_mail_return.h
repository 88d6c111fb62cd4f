/* wf_mail_return.h - reads a bounce report (RFC 3464, RFC 6533).  The input is untrusted. */
#ifndef WF_MAIL_RETURN_H
#define WF_MAIL_RETURN_H

#include "wf_address.h"
#include "wf_bytes.h"
#include "wf_mail_judge.h"

enum {
    WF_MAIL_RETURN_MAX = 256 * 1024
}; /* the rest is ignored: the report comes before the returned letter */

/* Repeats a letter's Message-ID, which Amazon SES replaces. */
#define WF_MAIL_ID_HEADER "X-Endorse-Letter"

enum wf_mail_return_kind {
    WF_MAIL_RETURN_NONE,    /* no report that we can read, or one that names no letter */
    WF_MAIL_RETURN_NO_NEWS, /* delayed, delivered, forwarded, or an out-of-office reply */
    WF_MAIL_RETURN_FAILED   /* the letter will not arrive */
};
struct wf_mail_return {
    enum wf_mail_return_kind kind;
    char id[WF_ID_MAX + 1]; /* of the letter: its return path is "<id>@...", as its Message-ID is */
    char detail[WF_MAIL_DETAIL]; /* "550 5.1.1" or "5.4.7" */
    enum wf_mail_blame blame;
    char key[WF_ID_MAX +
             1]; /* the same whenever this report is read, and another for the next one */
};

/* Whether a message with these header lines may be a report.  Unlike the rest, it is for any thread. */
#define WF_MAIL_RETURN_HEADERS "Content-Type From X-Failed-Recipients"
bool wf_mail_return_is_likely(struct wf_bytes headers);

/* The ID of a test email begins with this.  No letter is stored for it, so a report about it goes to no aggregate. */
#define WF_MAIL_TEST_ID "7e577e577e577e57"

void wf_mail_return_read(struct wf_bytes message, struct wf_mail_return *result);

/* Encodes the judgment for the courier: the codes, after a prefix if the address is not at fault.
 * The journal thus holds the judgment, and replays the same after wf_mail_codes.def has changed. */
void wf_mail_return_encode(const struct wf_mail_return *found, char detail[static WF_MAIL_DETAIL]);
/* Reads that judgment back: US, LETTER, LATER, or ADDRESS. */
enum wf_mail_blame wf_mail_return_decode(const char *detail);

#endif
