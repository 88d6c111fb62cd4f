/* Builds the bitstring of a status list, in which a verifier looks up whether a credential is revoked or suspended.
 * There is a list for each association and partition.  One index gives each credential its number in the list, and
 * another names those whose bit is set.  The bits are compressed with gzip and encoded as base64url.  The one place that knows zlib. */
#include "badge.h"

#include "wf_error.h"

#include <glib.h>
#include <stdlib.h>
#include <zlib.h>

enum { NUMBER_MAX = 1 << 24, GZIP_WINDOW = 15 + 16 }; /* zlib's way to ask for gzip */

static void take_number(void *numbers, struct wf_bytes member, struct wf_bytes value)
{
    g_autofree char *text = g_strndup((const char *)value.data, value.length);
    uint32_t number = text ? (uint32_t)strtoul(text, NULL, 10) : 0;
    if (member.length > 0 && number < NUMBER_MAX) /* we never write another row */
        (void)g_hash_table_replace(numbers, g_strndup((const char *)member.data, member.length),
                                   g_memdup2(&number, sizeof number));
}

/* Each member's index in the list, as a uint32_t.  NULL: see the error. */
static GHashTable *read_numbers(struct wf_store *store, unsigned partition, const char *association,
                                struct wf_error *error)
{
    g_autofree char *name = g_strconcat("badge:", association, NULL);
    g_autoptr(GHashTable) numbers = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    return wf_store_hash(store, partition, name, take_number, numbers, error)
               ? NULL
               : g_steal_pointer(&numbers);
}

int badge_number(struct wf_store *store, unsigned partition, const char *association,
                 const char *member, unsigned *number, struct wf_error *error)
{
    g_autoptr(GHashTable) numbers = read_numbers(store, partition, association, error);
    if (!numbers)
        return -1;
    const uint32_t *found = g_hash_table_lookup(numbers, member);
    if (!found)
        return wf_fail(error, WF_NOT_FOUND, "the entry never was active");
    *number = *found;
    return 0;
}

/* ---- the bits ---- */

struct setting {
    GHashTable *numbers;
    uint8_t *bits;
};

/* Bit 0 is the first one of the first byte. */
static void set_bit(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct setting *setting = context;
    g_autofree char *text = g_strndup((const char *)member.data, member.length);
    const uint32_t *number = text ? g_hash_table_lookup(setting->numbers, text) : NULL;
    (void)value;
    if (number)
        setting->bits[*number / 8] |= (uint8_t)(0x80 >> *number % 8);
}

static size_t bytes_for(GHashTable *numbers)
{
    size_t bits = BADGE_LIST_BITS;
    g_autoptr(GList) all = g_hash_table_get_values(numbers);
    for (const GList *at = all; at; at = at->next) {
        while (*(const uint32_t *)at->data >= bits)
            bits *= 2;
    }
    return bits / 8;
}

static void compress_bits(struct wf_bytes bits, struct wf_buffer *packed)
{
    z_stream stream = {0};
    WF_ASSERT(deflateInit2(&stream, Z_DEFAULT_COMPRESSION, Z_DEFLATED, GZIP_WINDOW, 8,
                           Z_DEFAULT_STRATEGY) == Z_OK);
    uLong bound = deflateBound(&stream, (uLong)bits.length);
    wf_buffer_reserve(packed, bound);
    stream.next_in = (Bytef *)bits.data;
    stream.avail_in = (uInt)bits.length;
    stream.next_out = packed->data;
    stream.avail_out = (uInt)bound;
    WF_ASSERT(deflate(&stream, Z_FINISH) == Z_STREAM_END);
    packed->length = bound - stream.avail_out;
    (void)deflateEnd(&stream);
}

int badge_bits(struct wf_store *store, unsigned partition, const char *association,
               enum badge_purpose purpose, struct wf_buffer *encoded, struct wf_error *error)
{
    g_autofree char *name = g_strconcat(badge_kinds[purpose].index, ":", association, NULL);
    g_autoptr(GHashTable) numbers = read_numbers(store, partition, association, error);
    struct wf_buffer packed = {0};
    if (!numbers)
        return -1;
    size_t length = bytes_for(numbers);
    g_autofree uint8_t *bits = g_malloc0(length);
    if (wf_store_hash(store, partition, name, set_bit, &(struct setting){numbers, bits}, error))
        return -1;
    compress_bits((struct wf_bytes){.data = bits, .length = length}, &packed);
    wf_buffer_text(encoded, "u"); /* multibase: base64url without padding */
    wf_base64url(wf_buffer_bytes(&packed), encoded);
    wf_buffer_append(encoded, "", 1);
    wf_buffer_fini(&packed);
    return 0;
}
