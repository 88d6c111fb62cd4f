/* mail_message.h - one mail as bytes: headers and quoted-printable text.  Pure but for memory. */
#ifndef MAIL_MESSAGE_H
#define MAIL_MESSAGE_H

#include "wf_bytes.h"
#include "wf_time.h"

struct mail_parts {
    const char *from_name;   /* UTF-8, one line; NULL: `from` has its own */
    const char *from;        /* an address, or "Name <address>" */
    const char *reply_to;    /* an address, or NULL */
    const char *to;          /* an address */
    const char *id;          /* effect id */
    const char *domain;      /* right side of the Message-ID */
    const char *unsubscribe; /* the link of RFC 8058, or NULL */
    wf_time date;
    int32_t offset_s;        /* of the time zone in which the date is written */
    struct wf_bytes subject; /* UTF-8, one line */
    struct wf_bytes body;    /* UTF-8, lines ended by LF */
    struct wf_bytes html;    /* the same as HTML; may be empty */
};
/* The same parts give the same bytes. */
void mail_message_write(const struct mail_parts *parts, struct wf_buffer *message);

/* The address inside a From header: "Name <a@b>" or "a@b".  False if it is none, or the header holds
 * anything but printable ASCII. */
bool mail_header_address(const char *header, char address[static 255]);

#endif
