/* wf_jws.h - texts that are signed for others to verify: compact JWS (RFC 7515) with ES256 or EdDSA, and the public
 * key as a JWK. */
#ifndef WF_JWS_H
#define WF_JWS_H

#include "wf_bytes.h"

#include <stdint.h>

enum { WF_JWS_TEXT = 44 }; /* 32 bytes in base64url, and the NUL */

struct wf_jws_key {
    enum wf_jws_algorithm { WF_JWS_EDDSA, WF_JWS_ES256 } algorithm;
    uint8_t secret[64];           /* libsodium's form of Ed25519; the number of P-256 */
    char x[WF_JWS_TEXT];          /* the public key, as the JWK's member x */
    char y[WF_JWS_TEXT];          /* ES256 */
    char thumbprint[WF_JWS_TEXT]; /* of the JWK, RFC 7638: its name */
};

/* The key of a seed; the same seed gives the same key, and another one for each algorithm. */
void wf_jws_key_make(const uint8_t seed[static 32], enum wf_jws_algorithm algorithm,
                     struct wf_jws_key *key);
/* Its name in a header: "EdDSA", "ES256". */
const char *wf_jws_name(const struct wf_jws_key *key);
/* Appends header, payload and signature; header and payload are JSON.  An ES256 signature differs each time. */
void wf_jws_sign(const struct wf_jws_key *key, struct wf_bytes header, struct wf_bytes payload,
                 struct wf_buffer *text);
/* Appends the payload without checking the signature.  False: the text is no compact JWS. */
bool wf_jws_payload(const char *text, struct wf_buffer *payload);
/* Did this key sign it?  The algorithm is the key's, whatever the header says. */
bool wf_jws_verify(const struct wf_jws_key *key, const char *text);
/* Appends without padding. */
void wf_base64url(struct wf_bytes bytes, struct wf_buffer *text);

#endif
