/* Writes and reads the entries that a page shows under "What happened".  Each is a JSON object in the aggregate's own
 * hash index, and carries the version of the commit that wrote it.  A hash has no order, so reading sorts the entries
 * by version and drops repeats.  "Folding" replaces many entries by one compressed member, to save memory. */
#include "wf_activity.h"

#include "record_squeeze.h"
#include "wf_json.h"
#include "wf_slice.h"

#include <glib.h>
#include <string.h>

/* The member "folded:<version>" holds many entries, one on each line, compressed. */
static const char folded_prefix[] = "folded:";

/* Sets a member of the hash index `name`.  An empty value deletes the member. */
static void write_member(struct wf_plan *plan, const char *name, struct wf_bytes member,
                         struct wf_bytes value)
{
    wf_plan_index(plan,
                  &(struct wf_index){.op = value.length ? WF_INDEX_HASH_PUT : WF_INDEX_HASH_DROP,
                                     .name = wf_bytes_of(name),
                                     .member = member,
                                     .value = value});
}

void wf_activity_put(struct wf_plan *plan, const char *kind, const char *id, const char *member,
                     unsigned max, json_t *entry)
{
    struct wf_buffer value = {0};
    g_autofree char *name = g_strconcat(kind, ":", id, NULL);
    g_autofree char *ring_slot = g_strdup_printf("%u", (unsigned)(wf_plan_version(plan) % max));
    wf_put_number(entry, "at", wf_plan_now(plan));
    wf_put_number(entry, "version", (json_int_t)wf_plan_version(plan));
    wf_json_dump(entry, &value);
    write_member(plan, name, wf_bytes_of(member ? member : ring_slot), wf_buffer_bytes(&value));
    wf_buffer_fini(&value);
}

static void take_row(void *rows, struct wf_bytes member, struct wf_bytes value)
{
    (void)json_object_setn_new(rows, (const char *)member.data, member.length,
                               json_stringn((const char *)value.data, value.length));
}

void wf_activity_fold(struct wf_plan *plan, struct wf_store *store, const char *kind,
                      const char *id, const char *spared)
{
    struct wf_buffer lines = {0}, folded = {0};
    json_auto_t *rows = json_object();
    g_autofree char *name = g_strconcat(kind, ":", id, NULL);
    g_autofree char *folded_member =
        g_strdup_printf("%s%" G_GUINT64_FORMAT, folded_prefix, (guint64)wf_plan_version(plan));
    if (wf_store_hash(store, wf_partition(id), name, take_row, rows, &(struct wf_error){0}))
        return;
    for (void *at = json_object_iter(rows); at; at = json_object_iter_next(rows, at)) {
        const char *member = json_object_iter_key(at);
        if (g_str_has_prefix(member, spared) || g_str_has_prefix(member, folded_prefix))
            continue;
        wf_buffer_text(&lines, json_string_value(json_object_iter_value(at)));
        wf_buffer_text(&lines, "\n");
        write_member(plan, name, wf_bytes_of(member), wf_bytes_of(""));
    }
    if (lines.length > 0) {
        record_squeeze(wf_buffer_bytes(&lines), &folded);
        write_member(plan, name, wf_bytes_of(folded_member), wf_buffer_bytes(&folded));
    }
    wf_buffer_fini(&lines);
    wf_buffer_fini(&folded);
}

static json_int_t version_of(const json_t *entry)
{
    return wf_number_in(entry, "version");
}

/* Inserts an entry so that the newest version comes first, and releases it.  A version that is there already is
 * dropped.  version_of(NULL) is 0, which ends the search at the array's end and drops an entry that did not parse. */
static void add_entry(json_t *entries, json_t *entry)
{
    size_t index = 0;
    while (version_of(json_array_get(entries, index)) > version_of(entry))
        index++;
    if (version_of(json_array_get(entries, index)) != version_of(entry))
        (void)json_array_insert(entries, index, entry);
    json_decref(entry);
}

static void take_entry(void *entries, struct wf_bytes member, struct wf_bytes value)
{
    struct wf_buffer lines = {0};
    if (member.length < sizeof folded_prefix ||
        memcmp(member.data, folded_prefix, sizeof folded_prefix - 1) != 0) {
        add_entry(entries, json_loadb((const char *)value.data, value.length, 0, NULL));
    } else if (record_unsqueeze(value, &lines)) {
        g_auto(GStrv) each = g_strsplit(wf_buffer_string(&lines), "\n", 0);
        for (char **line = each; *line; line++)
            add_entry(entries, json_loads(*line, 0, NULL));
    }
    wf_buffer_fini(&lines);
}

int wf_activity_read(struct wf_store *store, const char *kind, const char *id, json_t *entries,
                     struct wf_error *error)
{
    g_autofree char *name = g_strconcat(kind, ":", id, NULL);
    return wf_store_hash(store, wf_partition(id), name, take_entry, entries, error);
}

int wf_activity_letters(struct wf_store *store, const char *kind, const char *id, wf_time since,
                        json_t *letters, struct wf_error *error)
{
    json_auto_t *entries = json_array();
    int result = wf_activity_read(store, kind, id, entries, error);
    for (size_t i = json_array_size(entries); i-- > 0;) {
        json_t *entry = json_array_get(entries, i);
        if (wf_number_in(entry, "at") >= since)
            (void)json_array_extend(letters, json_object_get(entry, "letters"));
    }
    return result;
}

json_t *wf_activity_slice(const json_t *asked, const json_t *entries, size_t max)
{
    uint32_t mark = (uint32_t)version_of(json_array_get(entries, 0));
    struct wf_slice slice = wf_slice_of(asked, json_array_size(entries), max, mark);
    for (size_t i = slice.from; i < slice.to; i++)
        (void)json_array_append(slice.rows, json_array_get(entries, i));
    return slice.answer;
}
