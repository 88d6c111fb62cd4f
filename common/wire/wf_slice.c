/* Both sides of a list in slices. The cursor is [next row, checksum of the list, restarts so
 * far]. */
#include "wf_slice.h"

#include <glib.h>

enum { ANEW_MAX = 4 /* after this many restarts, a changing list is read on as it is */ };

uint32_t wf_slice_mark(uint32_t mark, const char *id)
{
    return mark * 31 + g_str_hash(id);
}

struct wf_slice wf_slice_of(const json_t *asked, size_t count, size_t max, uint32_t mark)
{
    int64_t limit = wf_number_in(asked, "limit"), page = wf_number_in(asked, "page");
    size_t size = limit > 0 ? MIN((size_t)limit, max) : max;
    json_int_t skip = MAX(wf_number_in(asked, "skip"), 0), from = skip, known = mark, anew = 0;
    struct wf_slice slice = {.answer = json_object(), .rows = json_array()};
    if (json_unpack(json_object_get(asked, "after"), "[III]", &from, &known, &anew) && page > 1)
        from = (json_int_t)(MIN((size_t)page - 1, count) * size);
    /* The list has changed, so restart it. The count of restarts also makes each question differ
     * from earlier ones, whose answers a page has cached. */
    if (known != mark && anew < ANEW_MAX) {
        from = skip;
        anew++;
        wf_put_flag(slice.answer, "isAnew", true);
    }
    slice.from = MIN((size_t)from, count);
    slice.to = MIN(slice.from + size, count);
    wf_put(slice.answer, "rows", slice.rows);
    if (slice.to < count)
        wf_put(slice.answer, "next",
               json_pack("[III]", (json_int_t)slice.to, (json_int_t)mark, anew));
    return slice;
}

size_t wf_slice_page(const char *parameter)
{
    guint64 number = *parameter ? 0 : 1;
    (void)g_ascii_string_to_unsigned(parameter, 10, 1, 9999999, &number, NULL);
    return number;
}

json_t *wf_slices_add(json_t *whole, const json_t *first, json_t *slice)
{
    json_t *rows = json_incref(json_object_get(whole, "rows"));
    size_t limit = (size_t)wf_number_in(first, "limit");
    if (!rows || wf_flag_in(slice, "isAnew")) {
        json_decref(rows);
        rows = json_array();
    }
    (void)json_array_extend(rows, json_object_get(slice, "rows"));
    (void)json_object_update(whole, slice);
    (void)json_object_del(whole, "next");
    wf_put(whole, "rows", rows);
    if (!json_object_get(slice, "next") || (limit && json_array_size(rows) >= limit))
        return NULL;
    json_t *asked = json_copy((json_t *)first);
    (void)json_object_set(asked, "after", json_object_get(slice, "next"));
    if (limit)
        wf_put_number(asked, "limit", (int64_t)(limit - json_array_size(rows)));
    return asked;
}

json_t *wf_slices_ask(wf_ask_f *ask, void *context, enum wf_message message, const char *to,
                      json_t *arguments)
{
    json_auto_t *first = arguments, *whole = json_object();
    json_t *asked = json_copy(first);
    do {
        json_t *slice = ask(context, message, to, asked);
        if (!slice)
            return NULL;
        asked = wf_slices_add(whole, first, slice);
    } while (asked);
    return json_incref(whole);
}
