/* Encrypts ("seals") texts with XChaCha20-Poly1305, and provides SHA-256 and HMAC.  Sealed bytes are the nonce, the
 * ciphertext, and the tag.  The scope, which says where a text belongs, is authenticated but not stored, so a text that
 * is moved elsewhere does not open.  The deterministic form derives its nonce from the key, the scope, and the text, so
 * that sealing the same text again gives the same bytes. */
#include "wf_seal.h"

#include "wf_error.h"
#include "wf_sealed_text.h"

/* libcrypto's SHA-256 uses the processor's instructions for it, which libsodium's does not.  Its direct
 * functions need no allocation and no provider. */
#define OPENSSL_API_COMPAT 10101
#include <openssl/sha.h>
#include <sodium.h>
#include <string.h>

enum {
    NONCE = crypto_aead_xchacha20poly1305_ietf_NPUBBYTES,
    TAG = crypto_aead_xchacha20poly1305_ietf_ABYTES
};
enum { BASE64 = sodium_base64_VARIANT_URLSAFE_NO_PADDING };
static_assert(WF_SEAL_EXTRA == NONCE + TAG, "the header states what libsodium adds");

static void seal_with(const uint8_t key[static 32], const uint8_t nonce[static NONCE],
                      const char *scope, struct wf_bytes text, struct wf_buffer *sealed)
{
    wf_buffer_reserve(sealed, text.length + WF_SEAL_EXTRA);
    uint8_t *to = memcpy(sealed->data + sealed->length, nonce, NONCE);
    WF_ASSERT(crypto_aead_xchacha20poly1305_ietf_encrypt(to + NONCE, NULL, text.data, text.length,
                                                         (const uint8_t *)scope, strlen(scope),
                                                         NULL, nonce, key) == 0);
    sealed->length += text.length + WF_SEAL_EXTRA;
}

void wf_seal(const uint8_t key[static 32], const char *scope, struct wf_bytes text,
             struct wf_buffer *sealed)
{
    uint8_t nonce[NONCE];
    WF_ASSERT(sodium_init() >= 0);
    randombytes_buf(nonce, NONCE);
    seal_with(key, nonce, scope, text, sealed);
}

void wf_seal_deterministic(const uint8_t key[static 32], const char *scope, struct wf_bytes text,
                           struct wf_buffer *sealed)
{
    uint8_t nonce[NONCE];
    crypto_generichash_state hash;
    WF_ASSERT(sodium_init() >= 0);
    WF_ASSERT(crypto_generichash_init(&hash, key, 32, NONCE) == 0 &&
              crypto_generichash_update(&hash, (const uint8_t *)scope, strlen(scope) + 1) == 0 &&
              crypto_generichash_update(&hash, text.data, text.length) == 0 &&
              crypto_generichash_final(&hash, nonce, NONCE) == 0);
    sodium_memzero(&hash, sizeof hash);
    seal_with(key, nonce, scope, text, sealed);
}

bool wf_unseal(const uint8_t key[static 32], const char *scope, struct wf_bytes sealed,
               struct wf_buffer *text)
{
    WF_ASSERT(sodium_init() >= 0);
    if (sealed.length < WF_SEAL_EXTRA)
        return false;
    size_t length = sealed.length - WF_SEAL_EXTRA;
    wf_buffer_reserve(text, length + 1);
    if (crypto_aead_xchacha20poly1305_ietf_decrypt(
            text->data + text->length, NULL, NULL, sealed.data + NONCE, sealed.length - NONCE,
            (const uint8_t *)scope, strlen(scope), sealed.data, key) != 0)
        return false;
    text->length += length;
    return true;
}

void wf_seal_text(const uint8_t key[static 32], const char *scope, const char *text,
                  struct wf_buffer *sealed)
{
    struct wf_buffer bytes = {0};
    wf_seal_deterministic(key, scope, wf_bytes_of(text), &bytes);
    wf_buffer_text(sealed, WF_SEALED_PREFIX "/");
    size_t size = sodium_base64_ENCODED_LEN(bytes.length, BASE64);
    wf_buffer_reserve(sealed, size);
    sealed->length += strlen(sodium_bin2base64((char *)sealed->data + sealed->length, size,
                                               bytes.data, bytes.length, BASE64));
    wf_buffer_fini(&bytes);
}

bool wf_unseal_text(const uint8_t key[static 32], const char *scope, const char *sealed,
                    struct wf_buffer *text)
{
    struct wf_buffer bytes = {0};
    const char *digits = sealed + wf_sealed_head(sealed);
    wf_buffer_reserve(&bytes, strlen(digits) + 1);
    bool opened = sodium_base642bin(bytes.data, strlen(digits), digits, strlen(digits), NULL,
                                    &bytes.length, NULL, BASE64) == 0 &&
                  wf_unseal(key, scope, wf_buffer_bytes(&bytes), text);
    wf_buffer_fini(&bytes);
    return opened;
}

static void hash_both(struct wf_bytes first, struct wf_bytes second, uint8_t digest[static 32])
{
    SHA256_CTX state;
    WF_ASSERT(SHA256_Init(&state) && SHA256_Update(&state, first.data, first.length) &&
              SHA256_Update(&state, second.data, second.length) && SHA256_Final(digest, &state));
}

void wf_sha256(struct wf_bytes bytes, uint8_t digest[static 32])
{
    hash_both(bytes, (struct wf_bytes){0}, digest);
}

static void hash_keyed(const uint8_t key[static 32], uint8_t pad, struct wf_bytes bytes,
                       uint8_t digest[static 32])
{
    uint8_t block[SHA256_CBLOCK];
    for (size_t i = 0; i < sizeof block; i++)
        block[i] = i < 32 ? key[i] ^ pad : pad;
    hash_both((struct wf_bytes){block, sizeof block}, bytes, digest);
    sodium_memzero(block, sizeof block);
}

/* RFC 2104 */
void wf_hmac(const uint8_t key[static 32], struct wf_bytes bytes, uint8_t digest[static 32])
{
    uint8_t inner[32];
    hash_keyed(key, 0x36, bytes, inner);
    hash_keyed(key, 0x5c, (struct wf_bytes){inner, sizeof inner}, digest);
}
