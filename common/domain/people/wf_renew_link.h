/* wf_renew_link.h - the link with which an endorsed person renews.  The courier makes it, the
 * gateway opens it, and no one stores it.  It ends on its last day, or when the person's email
 * address changes. */
#ifndef WF_RENEW_LINK_H
#define WF_RENEW_LINK_H

#include "wf_link.h"
#include "wf_time.h"

enum { WF_RENEW_LINK_DAYS = 120 };

/* `standing` is "<association>~<person>". */
void wf_renew_link_make(const uint8_t person_key[static 32], const char *standing,
                        const char *email, wf_time sent, char token[static WF_LINK_TEXT]);
/* False unless we made the token.  The link's ID is the standing. */
bool wf_renew_link_open(const uint8_t person_key[static 32], const char *token,
                        struct wf_link *link);
bool wf_renew_link_is_valid(const struct wf_link *link, const char *email, wf_time now);

#endif
