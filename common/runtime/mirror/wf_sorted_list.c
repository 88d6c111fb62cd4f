#include "wf_sorted_list.h"

#include <string.h>

void wf_sorted_list_add(struct wf_sorted_list *list, const char *key, int32_t index)
{
    struct wf_sorted_row row = {g_string_chunk_insert(list->keys, key), index};
    g_array_append_val(list->rows, row);
}

static int by_key(const void *left, const void *right)
{
    return strcmp(((const struct wf_sorted_row *)left)->key,
                  ((const struct wf_sorted_row *)right)->key);
}

void wf_sorted_list_by_key(struct wf_sorted_list *list)
{
    g_array_sort(list->rows, by_key); /* GLib's sort is stable. */
}

static void clear(void *thing)
{
    struct wf_sorted_list *list = thing;
    g_array_unref(list->rows);
    json_decref(list->counts);
    g_string_chunk_free(list->keys);
    g_free(list->question);
}

void wf_sorted_list_release(void *list)
{
    g_rc_box_release_full(list, clear);
}

/* A digest of what all slices of one list have in common.  The arguments themselves may hold a name. */
static char *question_of(const char *asker, const json_t *asked)
{
    json_auto_t *common = json_copy((json_t *)asked);
    (void)json_object_del(common, "after");
    (void)json_object_del(common, "limit");
    g_autofree char *arguments = json_dumps(common, JSON_COMPACT);
    g_autofree char *text = g_strconcat(asker, "\n", arguments, NULL);
    return g_compute_checksum_for_string(G_CHECKSUM_SHA256, text, -1);
}

static struct wf_sorted_list *fill(const struct wf_sorted_source *source, const char *question,
                                   struct wf_error *error)
{
    g_autoptr(wf_sorted_list) list = g_rc_box_new0(struct wf_sorted_list);
    list->rows = g_array_new(FALSE, FALSE, sizeof(struct wf_sorted_row));
    list->counts = json_object();
    list->keys = g_string_chunk_new(4096);
    list->question = g_strdup(question);
    if (source->fill(source->context, list, error))
        return NULL;
    for (guint i = 0; i < list->rows->len; i++)
        list->mark = wf_slice_mark(list->mark, wf_sorted_list_at(list, i)->key);
    return g_steal_pointer(&list);
}

struct wf_sorted_list *wf_sorted_list_slice(const struct wf_sorted_source *source,
                                            const json_t *asked, struct wf_slice *slice,
                                            struct wf_error *error)
{
    g_autofree char *question = question_of(source->asker, asked);
    struct wf_sorted_list *list = wf_mirror_stashed(source->mirror);
    bool goes_on = json_object_get(asked, "after") && list && strcmp(list->question, question) == 0;
    list = goes_on ? g_rc_box_acquire(list) : fill(source, question, error);
    if (!list)
        return NULL;
    *slice = wf_slice_of(asked, list->rows->len, source->max, list->mark);
    /* A page of a list is not followed by another slice, so it must not push out the list of a download. */
    if (slice->to - slice->from == source->max)
        wf_mirror_stash(source->mirror, g_rc_box_acquire(list), wf_sorted_list_release);
    return list;
}
