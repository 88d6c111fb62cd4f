/* Secrets and signatures for webhooks, in the form of Standard Webhooks: "v1" is an HMAC with a portal's secret, and
 * "v1a" is Ed25519.  Both sign "<id>.<seconds>.<body>".  A portal's keys are derived from the installation's webhook
 * key, a purpose, and the portal's ID, so they need no storage.  A secret that is given instead is kept sealed. */
#include "wf_webhook.h"

#include "wf_keyring.h"
#include "wf_seal.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>

#define SECRET_PREFIX "whsec_"

enum { BASE64 = sodium_base64_VARIANT_ORIGINAL, DIGEST = 32, SECRET_MIN = 24, SECRET_MAX = 64 };
static_assert(WF_WEBHOOK_SECRET_TEXT == 6 + sodium_base64_ENCODED_LEN(SECRET_MAX, BASE64),
              "the longest secret");
static_assert(WF_WEBHOOK_SEALED_TEXT == 2 * (WF_WEBHOOK_SECRET_TEXT - 1 + WF_SEAL_EXTRA) + 1,
              "the longest secret, sealed");

static void derive(const uint8_t webhook_key[static 32], const char *purpose, const char *portal,
                   uint8_t key[static DIGEST])
{
    struct wf_buffer name = {0};
    wf_buffer_format(&name, "%s/%s", purpose, portal);
    wf_hmac(webhook_key, wf_buffer_bytes(&name), key);
    wf_buffer_fini(&name);
}

static void encode(const char *prefix, const uint8_t *bytes, size_t length, char *text, size_t size)
{
    sodium_bin2base64(stpcpy(text, prefix), size - strlen(prefix), bytes, length, BASE64);
}

/* Returns the length of the key, or 0 if the secret is malformed. */
static size_t decode(const char *secret, uint8_t key[static SECRET_MAX])
{
    size_t length = 0, prefix = strlen(SECRET_PREFIX);
    if (strncmp(secret, SECRET_PREFIX, prefix) != 0 ||
        sodium_base642bin(key, SECRET_MAX, secret + prefix, strlen(secret) - prefix, NULL, &length,
                          NULL, BASE64) != 0)
        return 0;
    return length;
}

bool wf_webhook_secret_is_valid(const char *secret)
{
    uint8_t key[SECRET_MAX];
    size_t length = decode(secret, key);
    sodium_memzero(key, sizeof key);
    return length >= SECRET_MIN;
}

void wf_webhook_seal(const uint8_t webhook_key[static 32], const char *portal, const char *secret,
                     char sealed[static WF_WEBHOOK_SEALED_TEXT])
{
    uint8_t key[DIGEST];
    struct wf_buffer bytes = {0};
    derive(wf_keyring_newest(webhook_key, WF_KEY_SEALS), "webhook-seal/1", portal, key);
    wf_seal(key, portal, wf_bytes_of(secret), &bytes);
    sodium_bin2hex(sealed, WF_WEBHOOK_SEALED_TEXT, bytes.data, bytes.length);
    wf_buffer_fini(&bytes);
    sodium_memzero(key, sizeof key);
}

static bool unseal(const uint8_t webhook_key[static 32], const char *portal, const char *sealed,
                   char text[static WF_WEBHOOK_SECRET_TEXT])
{
    uint8_t key[DIGEST], bytes[WF_WEBHOOK_SEALED_TEXT / 2];
    size_t length = 0;
    struct wf_buffer secret = {0};
    derive(webhook_key, "webhook-seal/1", portal, key);
    bool opens =
        sodium_hex2bin(bytes, sizeof bytes, sealed, strlen(sealed), NULL, &length, NULL) == 0 &&
        wf_unseal(key, portal, (struct wf_bytes){bytes, length}, &secret);
    if (opens) {
        memcpy(text, secret.data, secret.length);
        text[secret.length] = '\0';
        sodium_memzero(secret.data, secret.length);
    }
    wf_buffer_fini(&secret);
    sodium_memzero(key, sizeof key);
    return opens;
}

/* The derivation must never change, not even for number 0, since portals keep their secrets. */
void wf_webhook_derived_secret(const uint8_t ring_key[static 32], const char *portal,
                               uint32_t number, char text[static WF_WEBHOOK_SECRET_TEXT])
{
    uint8_t secret[DIGEST];
    char purpose[32] = "webhook-secret/1";
    if (number)
        (void)snprintf(purpose, sizeof purpose, "webhook-secret/2/%" PRIu32, number);
    derive(ring_key, purpose, portal, secret);
    encode(SECRET_PREFIX, secret, sizeof secret, text, WF_WEBHOOK_SECRET_TEXT);
    sodium_memzero(secret, sizeof secret);
}

static bool open_secret(const uint8_t webhook_key[static 32], const char *portal,
                        const char *sealed, char text[static WF_WEBHOOK_SECRET_TEXT])
{
    struct wf_keyring ring = wf_keyring_of(webhook_key, WF_KEY_SEALS);
    for (unsigned i = 0; sealed[0] && i < ring.count; i++) {
        if (unseal(ring.keys[i], portal, sealed, text))
            return true;
    }
    return false;
}

bool wf_webhook_secret_opens(const uint8_t webhook_key[static 32], const char *portal,
                             const char *sealed)
{
    char text[WF_WEBHOOK_SECRET_TEXT];
    bool opens = open_secret(webhook_key, portal, sealed, text);
    sodium_memzero(text, sizeof text);
    return opens;
}

void wf_webhook_secret(const uint8_t webhook_key[static 32], const char *portal, uint32_t number,
                       const char *sealed, char text[static WF_WEBHOOK_SECRET_TEXT])
{
    if (!open_secret(webhook_key, portal, sealed, text))
        wf_webhook_derived_secret(wf_keyring_newest(webhook_key, WF_KEY_SIGNS), portal, number,
                                  text);
}

static struct wf_buffer signed_content(const char *id, int64_t seconds, struct wf_bytes body)
{
    struct wf_buffer content = {0};
    wf_buffer_format(&content, "%s.%" PRId64 ".", id, seconds);
    wf_buffer_append(&content, body.data, body.length);
    return content;
}

void wf_webhook_sign(const char *secret, const char *id, int64_t seconds, struct wf_bytes body,
                     char signature[static WF_WEBHOOK_SIGNATURE_TEXT])
{
    uint8_t key[SECRET_MAX] = {0}, digest[DIGEST];
    crypto_auth_hmacsha256_state state;
    struct wf_buffer content = signed_content(id, seconds, body);
    crypto_auth_hmacsha256_init(&state, key, decode(secret, key));
    crypto_auth_hmacsha256_update(&state, content.data, content.length);
    crypto_auth_hmacsha256_final(&state, digest);
    encode("v1,", digest, sizeof digest, signature, WF_WEBHOOK_SIGNATURE_TEXT);
    wf_buffer_fini(&content);
    sodium_memzero(key, sizeof key);
}

struct key_pair {
    uint8_t public_key[crypto_sign_PUBLICKEYBYTES], secret_key[crypto_sign_SECRETKEYBYTES];
};

static void derive_pair(const uint8_t webhook_key[static 32], const char *portal,
                        struct key_pair *pair)
{
    uint8_t seed[DIGEST];
    derive(webhook_key, "webhook-ed25519/1", portal, seed);
    crypto_sign_seed_keypair(pair->public_key, pair->secret_key, seed);
    sodium_memzero(seed, sizeof seed);
}

void wf_webhook_public_key(const uint8_t webhook_key[static 32], const char *portal,
                           char text[static WF_WEBHOOK_PUBLIC_KEY_TEXT])
{
    struct key_pair pair;
    derive_pair(wf_keyring_newest(webhook_key, WF_KEY_SIGNS), portal, &pair);
    encode("whpk_", pair.public_key, sizeof pair.public_key, text, WF_WEBHOOK_PUBLIC_KEY_TEXT);
    sodium_memzero(&pair, sizeof pair);
}

void wf_webhook_sign_ed25519(const uint8_t ring_key[static 32], const char *portal, const char *id,
                             int64_t seconds, struct wf_bytes body,
                             char signature[static WF_WEBHOOK_SIGNATURE_TEXT])
{
    struct key_pair pair;
    uint8_t bytes[crypto_sign_BYTES];
    struct wf_buffer content = signed_content(id, seconds, body);
    derive_pair(ring_key, portal, &pair);
    crypto_sign_detached(bytes, NULL, content.data, content.length, pair.secret_key);
    encode("v1a,", bytes, sizeof bytes, signature, WF_WEBHOOK_SIGNATURE_TEXT);
    wf_buffer_fini(&content);
    sodium_memzero(&pair, sizeof pair);
}
