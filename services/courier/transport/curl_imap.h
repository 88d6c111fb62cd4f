/* curl_imap.h - a connection to an IMAP server, for curl_mailbox.c.  Its calls block. */
#ifndef CURL_IMAP_H
#define CURL_IMAP_H

#include "curl_mailbox.h"

struct curl_imap;

enum curl_imap_end { CURL_IMAP_OK, CURL_IMAP_NO, CURL_IMAP_BAD, CURL_IMAP_LOST };
/* One untagged response.  `literal` is NULL without one, and is cut at WF_MAIL_RETURN_MAX; `line` is all the rest. */
typedef void curl_imap_response_f(void *context, const char *line, const struct wf_bytes *literal);

struct curl_imap *curl_imap_create(const struct curl_mailbox_settings *settings);
/* Connects and signs in, or says in `found` why not.  Either way, curl_imap_close follows. */
bool curl_imap_open(struct curl_imap *imap, struct wf_mailbox_scan *found);
/* After LOST, every command is LOST until the next curl_imap_open.  `take` may be NULL. */
enum curl_imap_end curl_imap_ask(struct curl_imap *imap, const char *command,
                                 curl_imap_response_f *take, void *context);
void curl_imap_close(struct curl_imap *imap);
/* Called from another thread: aborts the current wait and all later ones. */
void curl_imap_cut(struct curl_imap *imap);
void curl_imap_destroy(struct curl_imap **imap);

#endif
