#include "wf_steps.h"

#include "wf_json.h"
#include "wf_slice.h"

#include <glib.h>

void wf_steps_put(struct wf_plan *plan, const char *kind, const char *id, const char *member,
                  unsigned most, json_t *entry)
{
    struct wf_buffer value = {0};
    g_autofree char *name = g_strconcat(kind, ":", id, NULL);
    g_autofree char *place = g_strdup_printf("%u", (unsigned)(wf_plan_version(plan) % most));
    wf_put_number(entry, "at", wf_plan_now(plan));
    wf_put_number(entry, "version", (json_int_t)wf_plan_version(plan));
    wf_json_dump(entry, &value);
    wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_HASH_PUT,
                                           .name = wf_bytes_of(name),
                                           .member = wf_bytes_of(member ? member : place),
                                           .value = wf_buffer_bytes(&value)});
    wf_buffer_fini(&value);
}

static json_int_t version_of(const json_t *entry)
{
    return wf_number_in(entry, "version");
}

static void take_entry(void *entries, struct wf_bytes member, struct wf_bytes value)
{
    json_t *entry = json_loadb((const char *)value.data, value.length, 0, NULL);
    size_t place = 0;
    (void)member;
    while (version_of(json_array_get(entries, place)) > version_of(entry))
        place++;
    if (version_of(json_array_get(entries, place)) != version_of(entry))
        (void)json_array_insert(entries, place, entry);
    json_decref(entry);
}

int wf_steps_read(struct wf_store *store, const char *kind, const char *id, json_t *entries,
                  struct wf_error *error)
{
    g_autofree char *name = g_strconcat(kind, ":", id, NULL);
    return wf_store_hash(store, wf_partition(id), name, take_entry, entries, error);
}

int wf_steps_letters(struct wf_store *store, const char *kind, const char *id, wf_time since,
                     json_t *letters, struct wf_error *error)
{
    json_auto_t *entries = json_array();
    int result = wf_steps_read(store, kind, id, entries, error);
    for (size_t i = json_array_size(entries); i-- > 0;) {
        json_t *entry = json_array_get(entries, i);
        if (wf_number_in(entry, "at") >= since)
            (void)json_array_extend(letters, json_object_get(entry, "letters"));
    }
    return result;
}

json_t *wf_steps_slice(const json_t *asked, const json_t *entries, size_t most)
{
    uint32_t mark = (uint32_t)version_of(json_array_get(entries, 0));
    struct wf_slice slice = wf_slice_of(asked, json_array_size(entries), most, mark);
    for (size_t i = slice.from; i < slice.to; i++)
        (void)json_array_append(slice.rows, json_array_get(entries, i));
    return slice.answer;
}
