/* wf_sign_in.h - the link that signs a mailbox in to an association's pages for applicants.  The
 * courier makes its key, the gateway opens it, and the address's watcher lets it work once. */
#ifndef WF_SIGN_IN_H
#define WF_SIGN_IN_H

#include "wf_people.h"

#include <stdint.h>

enum { WF_MOVE_TEXT = 33 };
struct wf_sign_in {
    uint32_t number;
    char email[WF_EMAIL_MAX + 1];
    char move[WF_MOVE_TEXT]; /* from wf_sign_in_move() if the link changes an address; else "" */
};

/* The ID of the watcher that makes an address's sign-in links work once. It follows no registry
 * entries, and a "+tag" gives another ID. Free this and wf_sign_in_key()'s result with g_free(). */
char *wf_sign_in_watcher(const uint8_t person_key[static 32], const char *association,
                         const char *email);
/* A keyed hash of a person and their current address, for the link that changes the address. It
 * reveals neither, so it may outlive an erasure. */
void wf_sign_in_move(const uint8_t person_key[static 32], const char *person, const char *email,
                     char move[static WF_MOVE_TEXT]);
/* The same input gives the same key, so an email sent twice carries one link. */
char *wf_sign_in_key(int64_t restored_ms, const uint8_t person_key[static 32],
                     const char *association, const struct wf_sign_in *sign_in);
/* False unless we made the key for this association, since the last restore (wf_restored.h), and
 * under a key of the ring that has not been retired. */
bool wf_sign_in_open(int64_t restored_ms, const uint8_t person_key[static 32],
                     const char *association, const char *key, struct wf_sign_in *sign_in);

#endif
