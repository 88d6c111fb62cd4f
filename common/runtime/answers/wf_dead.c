/* Lists dead letters for endorsectl. See proto/SPEC.md, "Parking". */
#include "wf_answers.h"

#include <stdlib.h>
#include <string.h>

enum {
    LETTERS_DEFAULT = 100,
    LETTERS_MAX = 500,
    REPLY_MAX = 100 * 1024 /* of the 128 KiB of a frame */
};

struct letters {
    struct wf_worker *worker;
    const char *cursor;
    struct wf_bytes *rows; /* of one partition, behind the cursor */
    size_t count, capacity;
    uint64_t total;
};

static void take_letter(void *context, const char *dead_id, struct wf_bytes letter)
{
    struct letters *letters = context;
    letters->total++;
    if (strcmp(dead_id, letters->cursor) <= 0)
        return;
    if (letters->count == letters->capacity) {
        size_t capacity = letters->capacity ? letters->capacity * 2 : 64;
        struct wf_bytes *rows = wf_pool_take(&letters->worker->pool, capacity * sizeof *rows);
        if (letters->count)
            memcpy(rows, letters->rows, letters->count * sizeof *rows);
        letters->rows = rows;
        letters->capacity = capacity;
    }
    letters->rows[letters->count++] = wf_pool_copy(&letters->worker->pool, letter);
}

static int compare_letters(const void *one, const void *other)
{
    const Endorse__V1__DeadLetter *const *a = one;
    const Endorse__V1__DeadLetter *const *b = other;
    return strcmp((*a)->id, (*b)->id);
}

static int count_behind(struct wf_worker *worker, Endorse__V1__DeadLetter *letter,
                        struct wf_error *error)
{
    struct wf_address aggregate;
    struct wf_buffer frame = {0};
    size_t count = 0;
    if (!wf_address_parse(letter->aggregate, &aggregate))
        return 0;
    int result =
        wf_store_parked_first(worker->store, aggregate.kind, aggregate.id, &frame, &count, error);
    wf_buffer_fini(&frame);
    letter->behind = count ? (uint32_t)(count - 1) : 0;
    return result;
}

/* Appends a partition's letters, in the order of their ids. */
static int list_partition(struct wf_worker *worker, struct letters *letters,
                          Endorse__V1__DeadPage *page, size_t limit, struct wf_error *error)
{
    size_t count = 0;
    Endorse__V1__DeadLetter **rows =
        wf_pool_take(&worker->pool, (letters->count + 1) * sizeof(Endorse__V1__DeadLetter *));
    for (size_t i = 0; i < letters->count; i++) {
        Endorse__V1__DeadLetter *letter = (Endorse__V1__DeadLetter *)wf_unpack(
            &endorse__v1__dead_letter__descriptor, letters->rows[i], &worker->frames);
        if (letter)
            rows[count++] = letter;
    }
    qsort(rows, count, sizeof(Endorse__V1__DeadLetter *), compare_letters);
    for (size_t i = 0; i < count && page->n_letters < limit; i++) {
        if (count_behind(worker, rows[i], error))
            return -1;
        if (limit > 1) /* only a request for a single letter gets its message */
            rows[i]->frame = (ProtobufCBinaryData){0};
        page->letters[page->n_letters++] = rows[i];
    }
    return 0;
}

int wf_dead_list(struct wf_worker *worker, const struct wf_ask_in *ask, struct wf_buffer *reply,
                 struct wf_error *error)
{
    Endorse__V1__DeadList *list = (Endorse__V1__DeadList *)wf_unpack(
        &endorse__v1__dead_list__descriptor, ask->payload, &worker->frames);
    if (!list)
        return wf_fail(error, WF_INVALID, "the payload cannot be read");
    size_t limit = list->limit ? list->limit : LETTERS_DEFAULT;
    limit = limit > LETTERS_MAX ? LETTERS_MAX : limit;
    struct letters letters = {.worker = worker, .cursor = list->cursor};
    Endorse__V1__DeadPage page = ENDORSE__V1__DEAD_PAGE__INIT;
    page.letters = wf_pool_take(&worker->pool, limit * sizeof(Endorse__V1__DeadLetter *));
    for (unsigned p = 0; p < WF_PARTITIONS; p++) {
        letters.count = 0;
        if (!wf_owns(worker, p))
            continue;
        if (wf_store_dead(worker->store, p, take_letter, &letters, error))
            return -1;
        if (page.n_letters < limit && list_partition(worker, &letters, &page, limit, error))
            return -1;
    }
    page.total = letters.total;
    bool is_full =
        page.n_letters == limit || protobuf_c_message_get_packed_size(&page.base) > REPLY_MAX;
    while (page.n_letters > 1 && protobuf_c_message_get_packed_size(&page.base) > REPLY_MAX)
        page.n_letters--;
    if (is_full)
        page.cursor = page.letters[page.n_letters - 1]->id;
    wf_pack(&page.base, reply);
    return 0;
}
