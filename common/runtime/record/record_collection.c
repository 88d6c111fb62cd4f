#include "record_collection.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <zlib.h>

/* It has the size of its content, and then that content through zlib: for each item, the name of its field, a NUL, the
 * size of its record, and the record.  A size is three bytes, the highest first. */
static const char folded_name[] = "folded";
enum { SIZE_BYTES = 3 };

static int32_t count_of(const struct record_collection *collection, const void *state)
{
    int32_t count;
    memcpy(&count, (const uint8_t *)state + collection->count_offset, sizeof count);
    return count;
}

static struct record_table table_of(const struct record_collection *collection)
{
    return (struct record_table){collection->members, collection->member_count};
}

static void add_field(struct wf_fields *fields, const char *name, const struct wf_buffer *bytes)
{
    wf_fields_add(fields, wf_bytes_of(name), wf_buffer_bytes(bytes));
}

void record_write_field(struct record_table table, const char *name, const void *object,
                        struct wf_fields *fields)
{
    struct wf_buffer bytes = {0};
    record_write(table, object, &bytes);
    add_field(fields, name, &bytes);
    wf_buffer_fini(&bytes);
}

static void write_collection(const struct record_collection *collection, const void *state,
                             struct wf_fields *fields)
{
    struct wf_buffer bytes = {0};
    char name[40];
    for (int32_t i = 0; i < count_of(collection, state); i++) {
        const uint8_t *item =
            (const uint8_t *)state + collection->offset + (size_t)i * collection->size;
        wf_buffer_clear(&bytes);
        record_write(table_of(collection), item, &bytes);
        if (collection->more)
            record_write(collection->more(item), item, &bytes);
        (void)snprintf(name, sizeof name, "%s:%03d", collection->name, i);
        add_field(fields, name, &bytes);
    }
    wf_buffer_fini(&bytes);
}

void record_write_collections(const struct record_collection *collections, size_t count,
                              const void *state, struct wf_fields *fields)
{
    for (size_t c = 0; c < count; c++)
        write_collection(&collections[c], state, fields);
}

static void put_size(struct wf_buffer *bytes, size_t size)
{
    WF_ASSERT(size >> 8 * SIZE_BYTES == 0);
    wf_buffer_append(
        bytes, (uint8_t[SIZE_BYTES]){(uint8_t)(size >> 16), (uint8_t)(size >> 8), (uint8_t)size},
        SIZE_BYTES);
}

static size_t size_at(const uint8_t *bytes)
{
    return (size_t)bytes[0] << 16 | (size_t)bytes[1] << 8 | bytes[2];
}

void record_fold_collections(const struct record_collection *collections, size_t count,
                             const void *state, struct wf_fields *fields)
{
    struct wf_fields items = {0};
    struct wf_buffer plain = {0}, folded = {0};
    record_write_collections(collections, count, state, &items);
    wf_fields_sort(&items);
    for (size_t i = 0; i < items.count; i++) {
        wf_buffer_append(&plain, items.rows[i].name.data, items.rows[i].name.length);
        wf_buffer_append(&plain, "", 1);
        put_size(&plain, items.rows[i].value.length);
        wf_buffer_append(&plain, items.rows[i].value.data, items.rows[i].value.length);
    }
    if (items.count > 0) {
        uLongf size = compressBound(plain.length);
        uint8_t *packed = malloc(size);
        bool is_packed = packed && compress(packed, &size, plain.data, plain.length) == Z_OK;
        WF_ASSERT(is_packed);
        put_size(&folded, plain.length);
        wf_buffer_append(&folded, packed, size);
        add_field(fields, folded_name, &folded);
        free(packed);
    }
    wf_fields_fini(&items);
    wf_buffer_fini(&plain);
    wf_buffer_fini(&folded);
}

/* False: the bytes are damaged. */
static bool unfold(struct wf_bytes folded, struct wf_fields *items)
{
    if (folded.length < SIZE_BYTES)
        return false;
    uLongf size = size_at(folded.data);
    uint8_t *plain = malloc(size + 1);
    WF_ASSERT(plain);
    bool is_whole =
        uncompress(plain, &size, folded.data + SIZE_BYTES, folded.length - SIZE_BYTES) == Z_OK;
    for (size_t at = 0; is_whole && at < size;) {
        size_t name = strnlen((const char *)plain + at, size - at),
               value = at + name + 1 + SIZE_BYTES;
        size_t length = value <= size ? size_at(plain + value - SIZE_BYTES) : 0;
        is_whole = value + length <= size;
        if (is_whole)
            wf_fields_add(items, (struct wf_bytes){plain + at, name},
                          (struct wf_bytes){plain + value, length});
        at = value + length;
    }
    wf_fields_sort(items);
    free(plain);
    return is_whole;
}

/* "<name>:<position>", the position as it is written: three digits. */
static bool is_of(const struct record_collection *collection, struct wf_bytes name,
                  int32_t *position)
{
    size_t length = strlen(collection->name);
    if (name.length != length + 4 || memcmp(name.data, collection->name, length) != 0 ||
        name.data[length] != ':')
        return false;
    *position = 0;
    for (size_t i = length + 1; i < name.length; i++) {
        if (name.data[i] < '0' || name.data[i] > '9')
            return false;
        *position = *position * 10 + (name.data[i] - '0');
    }
    return true;
}

static int read_item(const struct record_collection *collection, int32_t position,
                     struct wf_bytes value, void *state, struct wf_error *error)
{
    uint8_t *item = (uint8_t *)state + collection->offset + (size_t)position * collection->size;
    int32_t count = count_of(collection, state);
    if (position != count || position >= collection->most)
        return wf_fail(error, WF_BROKEN, "stored %s %d follows a gap or exceeds the limit",
                       collection->name, position);
    if (record_read(table_of(collection), value, item, error) < 0)
        return -1;
    if (collection->more && record_read(collection->more(item), value, item, error) < 0)
        return -1;
    count++;
    memcpy((uint8_t *)state + collection->count_offset, &count, sizeof count);
    return 0;
}

static int read_items(const struct record_collection *collections, size_t count,
                      const struct wf_fields *fields, void *state, struct wf_error *error)
{
    for (size_t i = 0; i < fields->count; i++) {
        const struct wf_field *field = &fields->rows[i];
        int32_t position = 0;
        for (size_t c = 0; c < count; c++) {
            if (!is_of(&collections[c], field->name, &position))
                continue;
            if (read_item(&collections[c], position, field->value, state, error) < 0)
                return -1;
        }
    }
    return 0;
}

int record_read_collections(const struct record_collection *collections, size_t count,
                            const struct wf_fields *fields, void *state, struct wf_error *error)
{
    const struct wf_field *folded = wf_fields_find(fields, folded_name);
    struct wf_fields items = {0};
    int result = folded && !unfold(folded->value, &items)
                     ? wf_fail(error, WF_BROKEN, "the folded lists are damaged")
                     : read_items(collections, count, folded ? &items : fields, state, error);
    wf_fields_fini(&items);
    return result;
}
