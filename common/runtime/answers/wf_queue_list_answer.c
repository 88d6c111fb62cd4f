/* Every program's share of a queue's list: the work that is ready in its outbox, and its dead letters. */
#include "wf_letter.h"
#include "wf_queue_list.h"

#include "timeline_row_texts.def"

static int add_dead_letters(struct wf_worker *worker, struct wf_queue_list *list,
                            struct wf_error *error)
{
    g_autoptr(GArray) letters = g_array_new(FALSE, FALSE, sizeof(struct wf_letter));
    if (worker->dead_count && wf_letters_all(worker, letters, error))
        return -1;
    for (guint i = 0; i < letters->len; i++) {
        const struct wf_letter *letter = &g_array_index(letters, struct wf_letter, i);
        g_autofree char *record = wf_timeline_record(&letter->aggregate);
        if (!record || letter->is_confidential)
            continue;
        json_int_t at = letter->since + worker->offset; /* A dead letter has the machine's time. */
        json_auto_t *rows =
            json_pack("[{s:I s:s s:s s:s}]", "at", at, "what", wf_timeline_name(letter->type),
                      "cause", TEXT_IS_DEAD_LETTER, "column", wf_column_word(WF_COLUMN_GIVEN_UP));
        wf_queue_list_offer(list, record, rows);
    }
    return 0;
}

int wf_queue_list_answer(struct wf_worker *worker, const Endorse__V1__TimelineAsked *asked,
                         struct wf_buffer *reply, struct wf_error *error)
{
    struct wf_queue_list list;
    int result = 0;
    if (wf_queue_list_open(&list, asked, error))
        return -1;
    if (list.column == WF_COLUMN_READY)
        wf_timeline_outbox_list(worker, &list);
    else if (list.column == WF_COLUMN_GIVEN_UP &&
             wf_queue_row(list.queue)->first == worker->domain->service)
        result = add_dead_letters(worker, &list, error);
    json_auto_t *answer = json_object();
    if (!result)
        wf_queue_list_reply(&list, worker->business, answer, reply);
    wf_queue_list_close(&list);
    return result;
}

GPtrArray *wf_queue_list_pending(const struct wf_queue_list *list, const struct wf_worker *worker)
{
    GPtrArray *ids = g_ptr_array_new();
    GSequenceIter *at = g_sequence_get_begin_iter(worker->tallies[list->queue].entries);
    for (; !g_sequence_iter_is_end(at); at = g_sequence_iter_next(at)) {
        struct wf_tally_entry *entry = g_sequence_get(at);
        if (wf_column_of(&entry->pending) == list->column)
            g_ptr_array_add(ids, entry->id);
    }
    return ids;
}
