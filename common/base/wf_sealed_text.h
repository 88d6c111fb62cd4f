/* wf_sealed_text.h - the format of a sealed text (wf_personal.h), for code that cannot open it. */
#ifndef WF_SEALED_TEXT_H
#define WF_SEALED_TEXT_H

#include "wf_address.h"

#include <string.h>

#define WF_SEALED_PREFIX "sealed:"
/* What readers see in place of a text that an erasure took. */
#define WF_ERASED_TEXT "(erased)"
/* The most bytes that a text of `length` bytes has once it is sealed: three IDs, and base64 of nonce, text, and tag. */
#define WF_SEALED_MAX(length) (7 + 3 * (WF_ID_MAX + 1) + (((length) + 40) * 4 + 2) / 3)

/* The length of the prefix and the owner's IDs; 0 for a text that is not sealed. */
static inline size_t wf_sealed_head(const char *text)
{
    size_t head = strncmp(text, WF_SEALED_PREFIX, strlen(WF_SEALED_PREFIX)) == 0 ? strlen(text) : 0;
    while (head > 0 && text[head - 1] != '/')
        head--;
    return head;
}

/* Whether two texts certainly differ. Their bytes prove nothing if they were sealed for different
 * owners, or if only one of them is sealed. */
static inline bool wf_sealed_surely_differ(const char *one, const char *other)
{
    size_t head = wf_sealed_head(one);
    return head == wf_sealed_head(other) && strncmp(one, other, head) == 0 &&
           strcmp(one, other) != 0;
}

#endif
