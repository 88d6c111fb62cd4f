/* wf_mime.h - reads an email, which may be a stranger's.  gmime_reader.c is the adapter.  For one thread only. */
#ifndef WF_MIME_H
#define WF_MIME_H

#include "wf_bytes.h"

/* What lies deeper, or beyond that many lines that look like a boundary, is ignored.  The caller limits the bytes. */
enum { WF_MIME_DEPTH_MAX = 4, WF_MIME_BOUNDARIES_MAX = 1000 };

struct wf_mime_part;
/* The part is valid during the call, which may read another message. */
typedef void wf_mime_f(void *context, const struct wf_mime_part *part, unsigned depth);
/* Visits the message (depth 0), then its parts in order.  An enclosed message is one part, with that message as
 * its content.  Bytes that do not begin with a header or an empty line are not visited. */
void wf_mime_read(struct wf_bytes message, wf_mime_f *visit, void *context);

/* `subtype` may be "*". */
bool wf_mime_is(const struct wf_mime_part *part, const char *type, const char *subtype);
/* The unfolded values of all headers of that name, joined by spaces; "" if there is none.  Free it with g_free. */
char *wf_mime_header(const struct wf_mime_part *part, const char *name);
/* The same, with encoded words (RFC 2047) turned into UTF-8. */
char *wf_mime_words(const struct wf_mime_part *part, const char *name);
/* Appends the content without its transfer encoding.  A multipart has none. */
void wf_mime_content(const struct wf_mime_part *part, struct wf_buffer *content);

#endif
