/* wf_link.h - secure links without a stored secret. See proto/SPEC.md, "Secure links". */
#ifndef WF_LINK_H
#define WF_LINK_H

#include "wf_address.h"

#include <stdint.h>

enum { WF_LINK_TEXT = 160 };

struct wf_link {
    char id[WF_ID_MAX + 1]; /* whom or what the link is for */
    /* Each kind of link has its own use for this number:
     *   a rater's            the number of the request for a rating
     *   a watcher's          the number of the watch
     *   a listing's          its end, in minutes since 1970
     *   the workspace's      its end, in seconds since 1970
     *   desk's, renewal's    its last day, in days since 1970 */
    uint32_t request;
    uint32_t
        generation; /* tells apart links that are otherwise the same, so that one can be ended */
};
/* The same input gives the same token, so an email sent twice carries one link. */
void wf_link_make(const uint8_t key[static 32], const struct wf_link *link,
                  char token[static WF_LINK_TEXT]);
/* false for every token that this key did not make; constant time in the tag. */
bool wf_link_open(const uint8_t key[static 32], const char *token, struct wf_link *link);

/* The same for a kind of link whose key is derived from each key on a secret's ring, so that its tokens
 * open nothing else.  Tokens are in people's mailboxes, so a kind's derivation never changes. */
struct wf_link_kind {
    void (*derive)(const uint8_t *secret, const char *name, uint8_t key[static 32]);
    const char *name;
};
void wf_link_make_as(struct wf_link_kind kind, const uint8_t secret[static 32],
                     const struct wf_link *link, char token[static WF_LINK_TEXT]);
bool wf_link_open_as(struct wf_link_kind kind, const uint8_t secret[static 32], const char *token,
                     struct wf_link *link);

/* Reads a token's partition for routing, without authenticating it.  Returns false if it is malformed. */
bool wf_link_partition(const char *token, unsigned *partition);

#endif
