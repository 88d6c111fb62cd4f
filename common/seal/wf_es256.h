/* wf_es256.h - ECDSA over P-256 with SHA-256, by OpenSSL's libcrypto: libsodium has none. */
#ifndef WF_ES256_H
#define WF_ES256_H

#include "wf_bytes.h"

/* The key pair of a seed. */
void wf_es256_make(const uint8_t seed[static 32], uint8_t secret[static 32], uint8_t x[static 32],
                   uint8_t y[static 32]);
/* r and s, as JWS has them. */
void wf_es256_sign(const uint8_t secret[static 32], struct wf_bytes text,
                   uint8_t signature[static 64]);
bool wf_es256_verify(const uint8_t secret[static 32], struct wf_bytes text,
                     const uint8_t signature[static 64]);

#endif
