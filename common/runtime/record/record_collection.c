/* Stores the lists in an aggregate's state, each of which is an array with a count.  Every item becomes a field of its
 * own, named "<list>:<position>", so that a commit writes only the items that have changed.  The lists can instead be
 * "folded" into one compressed field, which takes less memory.  The reader accepts both forms. */
#include "record_collection.h"

#include "record_squeeze.h"

#include <stdio.h>
#include <string.h>

/* The field that holds folded lists. It is compressed, and has for each item: the list's name (for
 * its first item only), a NUL, the size of the record, and the record. */
static const char folded_name[] = "folded";

enum { SUFFIX_LENGTH = 4 }; /* of the ":000" after a list's name */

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

void record_fold_collections(const struct record_collection *collections, size_t count,
                             const void *state, struct wf_fields *fields)
{
    struct wf_fields items = {0};
    struct wf_buffer plain = {0}, folded = {0};
    record_write_collections(collections, count, state, &items);
    wf_fields_sort(&items);
    for (size_t i = 0; i < items.count; i++) {
        const struct wf_field *item = &items.rows[i];
        if (memcmp(item->name.data + item->name.length - SUFFIX_LENGTH, ":000", SUFFIX_LENGTH) == 0)
            wf_buffer_append(&plain, item->name.data, item->name.length - SUFFIX_LENGTH);
        wf_buffer_append(&plain, "", 1);
        record_put_size(&plain, item->value.length);
        wf_buffer_append(&plain, item->value.data, item->value.length);
    }
    if (items.count > 0) {
        record_squeeze(wf_buffer_bytes(&plain), &folded);
        add_field(fields, folded_name, &folded);
    }
    wf_fields_fini(&items);
    wf_buffer_fini(&plain);
    wf_buffer_fini(&folded);
}

/* Turns the folded field back into one field for each item.  Returns false if the bytes are damaged. */
static bool unfold(struct wf_bytes folded, struct wf_fields *items)
{
    struct wf_buffer plain = {0};
    bool is_whole = record_unsqueeze(folded, &plain);
    const char *list = "";
    int position = 0;
    char name[40];
    for (size_t at = 0; is_whole && at < plain.length;) {
        const char *list_name = (const char *)plain.data + at;
        size_t record_offset = at + strnlen(list_name, plain.length - at) + 1 + RECORD_SIZE_BYTES;
        size_t length = record_offset <= plain.length
                            ? record_size_at(plain.data + record_offset - RECORD_SIZE_BYTES)
                            : 0;
        is_whole = record_offset + length <= plain.length;
        if (!is_whole)
            break;
        list = list_name[0] ? list_name : list;
        position = list_name[0] ? 0 : position + 1;
        (void)snprintf(name, sizeof name, "%s:%03d", list, position);
        wf_fields_add(items, wf_bytes_of(name),
                      (struct wf_bytes){plain.data + record_offset, length});
        at = record_offset + length;
    }
    wf_fields_sort(items);
    wf_buffer_fini(&plain);
    return is_whole;
}

/* Whether a field's name is "<this list>:<three digits>".  If so, the digits go to `position`. */
static bool is_item_name(const struct record_collection *collection, struct wf_bytes name,
                         int32_t *position)
{
    size_t length = strlen(collection->name);
    if (name.length != length + SUFFIX_LENGTH || memcmp(name.data, collection->name, length) != 0 ||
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
    if (position != count || position >= collection->max)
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
            if (!is_item_name(&collections[c], field->name, &position))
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

int record_read_headless(const struct wf_fields *fields, struct wf_error *error)
{
    for (size_t i = 0; i < fields->count; i++) {
        if (fields->rows[i].name.length == 0 || fields->rows[i].name.data[0] != '_')
            return wf_fail(error, WF_BROKEN, "the record has fields but no head");
    }
    return 0;
}
