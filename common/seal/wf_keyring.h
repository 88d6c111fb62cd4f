/* wf_keyring.h - the keys that follow a secret of the installation when it is rotated.  deploy/keys/README.md.
 *
 * A secret's first key never changes, because IDs and addresses are derived from it.  Programs pass it around as the
 * secret's name, and whatever seals or signs looks up its ring here.  Rings belong to the process, which learns them
 * as it reads its secrets, on its main thread. */
#ifndef WF_KEYRING_H
#define WF_KEYRING_H

#include "wf_bytes.h"

#include <stdint.h>

enum { WF_KEYRING_MAX = 32, WF_KEYRING_TEXT = WF_KEYRING_MAX * 65 };

enum wf_key_use {
    WF_KEY_SIGNS, /* links, credentials, webhooks */
    WF_KEY_WRAPS, /* each person's own key */
    WF_KEY_SEALS, /* journaled data, which cannot be resealed, so old keys are never dropped */
    WF_KEY_USES
};
/* A ring's line in a secrets file is "<secret>.<use> <key>,<key>", in hexadecimal, newest first. */
extern const char *const wf_key_uses[WF_KEY_USES];

struct wf_keyring {
    unsigned count;                      /* at least 1 */
    const uint8_t *keys[WF_KEYRING_MAX]; /* 32 bytes each, newest first; borrowed */
};

/* False: the text is malformed, or there are too many rings.  Learning a ring again changes nothing. */
bool wf_keyring_learn(const uint8_t first[static 32], enum wf_key_use use, const char *text);
/* A key that was never rotated is alone on its ring. */
struct wf_keyring wf_keyring_of(const uint8_t first[static 32], enum wf_key_use use);
const uint8_t *wf_keyring_newest(const uint8_t first[static 32], enum wf_key_use use);
/* wf_unseal() with whichever key of the ring fits. */
bool wf_keyring_unseal(const uint8_t first[static 32], enum wf_key_use use, const char *scope,
                       struct wf_bytes sealed, struct wf_buffer *text);

#endif
