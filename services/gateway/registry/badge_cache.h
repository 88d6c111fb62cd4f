/* badge_cache.h - a 30-second cache of signed documents and a rate limit on misses, so that public
 * traffic cannot overload intake. */
#ifndef BADGE_CACHE_H
#define BADGE_CACHE_H

#include "wf_time.h"

enum { GATEWAY_KEPT_SLOTS = 256, GATEWAY_KEPT_KEY_MAX = 79, GATEWAY_ASKS_A_SECOND = 50 };

struct gateway_kept {
    struct {
        char key[GATEWAY_KEPT_KEY_MAX + 1];
        char *text; /* owned */
        wf_time until;
    } rows[GATEWAY_KEPT_SLOTS]; /* indexed by hash; a collision evicts the older entry */
    wf_time counted_from;
    unsigned asked;
};

/* Returns NULL on a miss.  The text is valid until the next put. */
const char *gateway_kept_find(const struct gateway_kept *kept, const char *key, wf_time now);
void gateway_kept_put(struct gateway_kept *kept, const char *key, const char *text, wf_time now);
/* Counts a request to intake.  Returns false once this second's limit is reached. */
bool gateway_kept_may_ask(struct gateway_kept *kept, wf_time now);
void gateway_kept_fini(struct gateway_kept *kept);

#endif
