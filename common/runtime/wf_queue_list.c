#include "wf_queue_list.h"

#include "wf_json.h"

#include <string.h>

int wf_queue_list_open(struct wf_queue_list *list, const Endorse__V1__TimelineAsked *asked,
                       struct wf_error *error)
{
    *list = (struct wf_queue_list){.queue = wf_queue_find(asked->queue),
                                   .column = wf_column_find(asked->column)};
    if (!list->queue || wf_queue_row(list->queue)->is_blind || !list->column)
        return wf_fail(error, WF_INVALID, "queue: it has no such list");
    list->rows = json_object();
    return 0;
}

void wf_queue_list_close(struct wf_queue_list *list)
{
    json_decref(list->rows);
}

static void keep_if_oldest(struct wf_queue_list *list, const char *record, json_t *row)
{
    const json_t *listed = json_object_get(list->rows, record);
    if (listed && wf_number_in(listed, "at") <= wf_number_in(row, "at"))
        return;
    json_t *copy = json_copy(row);
    wf_put_text(copy, "record", record);
    wf_put(list->rows, record, copy);
}

void wf_queue_list_offer(struct wf_queue_list *list, const char *record, const json_t *timeline)
{
    FOR_EACH_IN (row, timeline) {
        if (wf_column_find(wf_text_in(row, "column")) == list->column &&
            wf_timeline_shows(timeline, row))
            keep_if_oldest(list, record, row);
    }
}

/* One row more than is shown proves that there are more. */
bool wf_queue_list_is_full(const struct wf_queue_list *list)
{
    return json_object_size(list->rows) > WF_QUEUE_LIST_MAX;
}

static gint oldest_first(gconstpointer one, gconstpointer other)
{
    const json_t *left = *(json_t *const *)one, *right = *(json_t *const *)other;
    wf_time a = wf_number_in(left, "at"), b = wf_number_in(right, "at");
    return a == b  ? strcmp(wf_text_in(left, "record"), wf_text_in(right, "record"))
           : a > b ? 1
                   : -1;
}

json_t *wf_queue_list_oldest(const struct wf_queue_list *list)
{
    g_autoptr(GPtrArray) all = g_ptr_array_new();
    json_t *oldest = json_array();
    for (void *at = json_object_iter(list->rows); at; at = json_object_iter_next(list->rows, at))
        g_ptr_array_add(all, json_object_iter_value(at));
    g_ptr_array_sort(all, oldest_first);
    for (guint i = 0; i < MIN(all->len, WF_QUEUE_LIST_MAX); i++)
        (void)json_array_append(oldest, all->pdata[i]);
    return oldest;
}

void wf_queue_list_reply(const struct wf_queue_list *list, wf_time now, json_t *answer,
                         struct wf_buffer *reply)
{
    json_t *rows = wf_queue_list_oldest(list);
    FOR_EACH_IN (row, rows)
        wf_put_number(row, "ageMs", MAX(now - wf_number_in(row, "at"), 0));
    wf_put(answer, "rows", rows);
    wf_put_flag(answer, "isCut", list->is_cut || wf_queue_list_is_full(list));
    wf_json_dump(answer, reply);
}

void wf_queue_list_merge(struct wf_queue_list *list, const json_t *answer)
{
    list->is_cut |= wf_flag_in(answer, "isCut");
    FOR_EACH_IN (row, json_object_get(answer, "rows"))
        keep_if_oldest(list, wf_text_in(row, "record"), row);
}
