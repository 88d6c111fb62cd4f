/* Makes and checks JSON Web Signatures in compact form (RFC 7515), with Ed25519 or ES256.  A key is derived from a seed
 * of 32 bytes, and its thumbprint (RFC 7638) is the digest of its public JWK.  Verifying takes the algorithm from our
 * own key, and never from the text's header. */
#include "wf_jws.h"

#include "wf_error.h"
#include "wf_es256.h"
#include "wf_seal.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>

enum { BASE64 = sodium_base64_VARIANT_URLSAFE_NO_PADDING };
static_assert(WF_JWS_TEXT == sodium_base64_ENCODED_LEN(32, BASE64), "32 bytes in base64url");

void wf_base64url(struct wf_bytes bytes, struct wf_buffer *text)
{
    size_t room = sodium_base64_encoded_len(bytes.length, BASE64);
    wf_buffer_reserve(text, room);
    WF_ASSERT(sodium_bin2base64((char *)text->data + text->length, room, bytes.data, bytes.length,
                                BASE64));
    text->length += room - 1; /* without the NUL */
}

static void text_of(const uint8_t bytes[static 32], char text[static WF_JWS_TEXT])
{
    WF_ASSERT(sodium_bin2base64(text, WF_JWS_TEXT, bytes, 32, BASE64));
}

void wf_jws_key_make(const uint8_t seed[static 32], enum wf_jws_algorithm algorithm,
                     struct wf_jws_key *key)
{
    uint8_t x[32], y[32], digest[32];
    char jwk[160];
    int length;
    static_assert(sizeof key->secret == crypto_sign_SECRETKEYBYTES, "libsodium's Ed25519");
    *key = (struct wf_jws_key){.algorithm = algorithm};
    if (algorithm == WF_JWS_ES256) {
        wf_es256_make(seed, key->secret, x, y);
        text_of(y, key->y);
    } else {
        WF_ASSERT(crypto_sign_seed_keypair(x, key->secret, seed) == 0);
    }
    text_of(x, key->x);
    if (algorithm == WF_JWS_ES256)
        length = snprintf(jwk, sizeof jwk,
                          "{\"crv\":\"P-256\",\"kty\":\"EC\",\"x\":\"%s\",\"y\":\"%s\"}", key->x,
                          key->y);
    else
        length =
            snprintf(jwk, sizeof jwk, "{\"crv\":\"Ed25519\",\"kty\":\"OKP\",\"x\":\"%s\"}", key->x);
    wf_sha256((struct wf_bytes){.data = (const uint8_t *)jwk, .length = (size_t)length}, digest);
    text_of(digest, key->thumbprint);
}

const char *wf_jws_name(const struct wf_jws_key *key)
{
    return key->algorithm == WF_JWS_ES256 ? "ES256" : "EdDSA";
}

void wf_jws_sign(const struct wf_jws_key *key, struct wf_bytes header, struct wf_bytes payload,
                 struct wf_buffer *text)
{
    uint8_t signature[crypto_sign_BYTES];
    size_t begin = text->length;
    wf_base64url(header, text);
    wf_buffer_text(text, ".");
    wf_base64url(payload, text);
    /* The signature covers "<header>.<payload>", as just encoded. */
    struct wf_bytes said = {text->data + begin, text->length - begin};
    if (key->algorithm == WF_JWS_ES256)
        wf_es256_sign(key->secret, said, signature);
    else
        WF_ASSERT(crypto_sign_detached(signature, NULL, said.data, said.length, key->secret) == 0);
    wf_buffer_text(text, ".");
    wf_base64url((struct wf_bytes){.data = signature, .length = sizeof signature}, text);
}

bool wf_jws_payload(const char *text, struct wf_buffer *payload)
{
    static const char alphabet[] =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.";
    const char *first = strchr(text, '.'), *last = strrchr(text, '.');
    if (first == last || text[strspn(text, alphabet)])
        return false;
    size_t room = (size_t)(last - first), length = 0;
    wf_buffer_reserve(payload, room);
    if (sodium_base642bin(payload->data + payload->length, room, first + 1, room - 1, NULL, &length,
                          NULL, BASE64) != 0)
        return false;
    payload->length += length;
    return true;
}

bool wf_jws_verify(const struct wf_jws_key *key, const char *text)
{
    uint8_t signature[crypto_sign_BYTES], public_key[crypto_sign_PUBLICKEYBYTES];
    size_t length = 0;
    const char *last = strrchr(text, '.');
    if (!last ||
        sodium_base642bin(signature, sizeof signature, last + 1, strlen(last + 1), NULL, &length,
                          NULL, BASE64) != 0 ||
        length != sizeof signature)
        return false;
    struct wf_bytes signed_part = {(const uint8_t *)text, (size_t)(last - text)};
    if (key->algorithm == WF_JWS_ES256)
        return wf_es256_verify(key->secret, signed_part, signature);
    return crypto_sign_ed25519_sk_to_pk(public_key, key->secret) == 0 &&
           crypto_sign_verify_detached(signature, signed_part.data, signed_part.length,
                                       public_key) == 0;
}
