/* Makes and opens the key in an applicant's sign-in link.  The key is the base64url of a 16-byte tag, followed by the
 * link's number, the email address, and perhaps a line with a "move" for a change of address.  The tag is an HMAC of
 * that content, which is then encrypted with the tag as the nonce.  Both keys are derived for one association,
 * from a key on the ring of person-key and the time of the last restore. */
#include "wf_sign_in.h"

#include "wf_entry.h"
#include "wf_keyring.h"
#include "wf_restored.h"
#include "wf_seal.h"

#include <glib.h>
#include <sodium.h>
#include <string.h>

enum { TAG = 16, PLAIN_MAX = sizeof(uint32_t) + WF_EMAIL_MAX + WF_MOVE_TEXT };
#define BASE64 sodium_base64_VARIANT_URLSAFE_NO_PADDING

char *wf_sign_in_watcher(const uint8_t person_key[static 32], const char *association,
                         const char *email)
{
    g_autofree char *named = g_strdup_printf("sign-in %s %s", association, email);
    return wf_watcher_id(person_key, g_strdelimit(named, "+", ' '));
}

static void derive(const uint8_t *secret, const char *use, const char *association,
                   uint8_t key[static 32])
{
    g_autofree char *name = g_strdup_printf("sign-in-%s %s", use, association);
    wf_hmac(secret, wf_bytes_of(name), key);
}

static void tag_of(const uint8_t *secret, const char *association, struct wf_bytes plain,
                   uint8_t tag[static 32])
{
    uint8_t key[32];
    derive(secret, "tag", association, key);
    wf_hmac(key, plain, tag);
}

/* URLs end up in logs and browser histories, so the email address is encrypted. The authentication
 * tag is the nonce. */
static void mask(const uint8_t *secret, const char *association, uint8_t *whole, size_t length)
{
    uint8_t key[32], nonce[crypto_stream_xchacha20_NONCEBYTES] = {0};
    derive(secret, "mask", association, key);
    memcpy(nonce, whole, TAG);
    (void)crypto_stream_xchacha20_xor(whole + TAG, whole + TAG, length - TAG, nonce, key);
}

void wf_sign_in_move(const uint8_t person_key[static 32], const char *person, const char *email,
                     char move[static WF_MOVE_TEXT])
{
    uint8_t digest[32];
    g_autofree char *named = g_strdup_printf("sign-in-move %s %s", person, email);
    wf_hmac(person_key, wf_bytes_of(named), digest);
    (void)sodium_bin2hex(move, WF_MOVE_TEXT, digest, WF_MOVE_TEXT / 2);
}

/* `move` is authenticated together with the address, so it cannot be copied into another link. */
char *wf_sign_in_key(int64_t restored_ms, const uint8_t person_key[static 32],
                     const char *association, const struct wf_sign_in *sign_in)
{
    uint8_t whole[TAG + PLAIN_MAX], tag[32], secret[32];
    uint32_t number = GUINT32_TO_BE(sign_in->number);
    g_autofree char *lines =
        g_strconcat(sign_in->email, sign_in->move[0] ? "\n" : "", sign_in->move, NULL);
    size_t bytes = strlen(lines), length = TAG + sizeof number + bytes;
    size_t size = sodium_base64_encoded_len(length, BASE64);
    memcpy(whole + TAG, &number, sizeof number);
    memcpy(whole + TAG + sizeof number, lines, bytes);
    wf_restored_key(restored_ms, wf_keyring_newest(person_key, WF_KEY_SIGNS), secret);
    tag_of(secret, association, (struct wf_bytes){whole + TAG, length - TAG}, tag);
    memcpy(whole, tag, TAG);
    mask(secret, association, whole, length);
    sodium_memzero(secret, sizeof secret);
    char *key = g_malloc(size);
    (void)sodium_bin2base64(key, size, whole, length, BASE64);
    return key;
}

static bool open_with(const uint8_t *secret, const char *association, const char *key,
                      struct wf_sign_in *sign_in)
{
    uint8_t whole[TAG + PLAIN_MAX], tag[32];
    size_t length = 0, head = TAG + sizeof sign_in->number;
    if (sodium_base642bin(whole, sizeof whole, key, strlen(key), NULL, &length, NULL, BASE64) !=
            0 ||
        length <= head)
        return false;
    mask(secret, association, whole, length);
    tag_of(secret, association, (struct wf_bytes){whole + TAG, length - TAG}, tag);
    *sign_in = (struct wf_sign_in){0};
    memcpy(&sign_in->number, whole + TAG, sizeof sign_in->number);
    sign_in->number = GUINT32_FROM_BE(sign_in->number);
    g_autofree char *lines = g_strndup((const char *)whole + head, length - head);
    char *move = strchr(lines, '\n');
    if (move) {
        *move = '\0';
        (void)g_strlcpy(sign_in->move, move + 1, sizeof sign_in->move);
    }
    (void)g_strlcpy(sign_in->email, lines, sizeof sign_in->email);
    return sodium_memcmp(tag, whole, TAG) == 0;
}

bool wf_sign_in_open(int64_t restored_ms, const uint8_t person_key[static 32],
                     const char *association, const char *key, struct wf_sign_in *sign_in)
{
    struct wf_keyring ring = wf_keyring_of(person_key, WF_KEY_SIGNS);
    uint8_t secret[32];
    bool is_open = false;
    for (unsigned i = 0; i < ring.count && !is_open; i++) {
        wf_restored_key(restored_ms, ring.keys[i], secret);
        is_open = open_with(secret, association, key, sign_in);
    }
    sodium_memzero(secret, sizeof secret);
    return is_open;
}
