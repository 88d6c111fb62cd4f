#include "wf_keyring.h"

#include "wf_seal.h"

#include <sodium.h>
#include <string.h>

enum { KEY = 32, RINGS_MAX = 16 };

const char *const wf_key_uses[WF_KEY_USES] = {"signs", "wraps", "seals"};

static struct learned {
    uint8_t first[KEY];
    enum wf_key_use use;
    size_t length;
    uint8_t keys[WF_KEYRING_MAX * KEY];
} rings[RINGS_MAX];
static unsigned ring_count;

static const struct learned *find(const uint8_t *first, enum wf_key_use use)
{
    for (unsigned i = 0; i < ring_count; i++) {
        if (rings[i].use == use && sodium_memcmp(rings[i].first, first, KEY) == 0)
            return &rings[i];
    }
    return NULL;
}

bool wf_keyring_learn(const uint8_t first[static 32], enum wf_key_use use, const char *text)
{
    if (find(first, use))
        return true;
    if (ring_count == RINGS_MAX)
        return false;
    struct learned *ring = &rings[ring_count];
    if (sodium_hex2bin(ring->keys, sizeof ring->keys, text, strlen(text), ",", &ring->length,
                       NULL) != 0 ||
        !ring->length || ring->length % KEY)
        return false;
    memcpy(ring->first, first, KEY);
    ring->use = use;
    ring_count++;
    return true;
}

struct wf_keyring wf_keyring_of(const uint8_t first[static 32], enum wf_key_use use)
{
    const struct learned *learned = find(first, use);
    if (!learned)
        return (struct wf_keyring){.count = 1, .keys = {first}};
    struct wf_keyring ring = {0};
    for (size_t at = 0; at < learned->length; at += KEY)
        ring.keys[ring.count++] = learned->keys + at;
    return ring;
}

const uint8_t *wf_keyring_newest(const uint8_t first[static 32], enum wf_key_use use)
{
    const struct learned *learned = find(first, use);
    return learned ? learned->keys : first;
}

bool wf_keyring_unseal(const uint8_t first[static 32], enum wf_key_use use, const char *scope,
                       struct wf_bytes sealed, struct wf_buffer *text)
{
    struct wf_keyring ring = wf_keyring_of(first, use);
    for (unsigned i = 0; i < ring.count; i++) {
        if (wf_unseal(ring.keys[i], scope, sealed, text))
            return true;
    }
    return false;
}
