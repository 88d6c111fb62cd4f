/* wf_seal.h - sealing texts under a key (XChaCha20-Poly1305, libsodium).  The associated data binds
 * a sealed text to its scope, so that it cannot be moved to another person's record. */
#ifndef WF_SEAL_H
#define WF_SEAL_H

#include "wf_bytes.h"

enum { WF_SEAL_EXTRA = 40 }; /* sealing adds a 24-byte nonce and a 16-byte tag */

/* Appends nonce || ciphertext || tag. */
void wf_seal(const uint8_t key[static 32], const char *scope, struct wf_bytes text,
             struct wf_buffer *sealed);
/* Like wf_seal(), but the same text gives the same bytes, so that a repeat is recognized. */
void wf_seal_deterministic(const uint8_t key[static 32], const char *scope, struct wf_bytes text,
                           struct wf_buffer *sealed);
/* Appends the text; false (and nothing appended) if it was made with another key or for another
 * scope. */
bool wf_unseal(const uint8_t key[static 32], const char *scope, struct wf_bytes sealed,
               struct wf_buffer *text);
/* The same for a text that stays in a text field (wf_sealed_text.h).  It names no owner, and
 * the same text gives the same bytes. */
void wf_seal_text(const uint8_t key[static 32], const char *scope, const char *text,
                  struct wf_buffer *sealed);
bool wf_unseal_text(const uint8_t key[static 32], const char *scope, const char *sealed,
                    struct wf_buffer *text);
/* HMAC-SHA-256 and SHA-256, so that callers need not include libsodium. */
void wf_sha256(struct wf_bytes bytes, uint8_t digest[static 32]);
void wf_hmac(const uint8_t key[static 32], struct wf_bytes bytes, uint8_t digest[static 32]);

#endif
