/* wf_sparse.h - clears, copies, and compares a large state at the cost of what it holds.  Pure.
 *
 * A state has room for its longest lists, and most of that room is zeros.  Its layout names those lists, and these
 * functions skip their unused ends.  A list is in use through its count, and beyond that up to the first item that is all
 * zeros, so an item that was dropped without being cleared is still found.
 *
 * Every state that is passed here must have begun zeroed, and must only ever have held states of this layout. */
#ifndef WF_SPARSE_H
#define WF_SPARSE_H

#include <stddef.h>
#include <stdint.h>
#include <string.h>

enum { WF_SPARSE_LISTS_MAX = 20, WF_SPARSE_CHUNK = 64 };

struct wf_sparse_list {
    size_t offset, item_size, max; /* max 0: the layout has no more lists */
    size_t count_offset;           /* of its int32_t; SIZE_MAX: it has no count */
};
struct wf_sparse {
    size_t size;
    struct wf_sparse_list lists[WF_SPARSE_LISTS_MAX]; /* in the order of the struct */
};

#define WF_SIZE_OF(type, member) sizeof(((struct type *)0)->member)
#define WF_SPARSE_LIST(type, list, count)                                                          \
    {                                                                                              \
        offsetof(struct type, list), WF_SIZE_OF(type, list[0]),                                    \
            WF_SIZE_OF(type, list) / WF_SIZE_OF(type, list[0]), offsetof(struct type, count)       \
    }
/* A long text or a sealed value, which has no run of zeros inside, is a list of chunks. */
#define WF_SPARSE_TEXT(type, text)                                                                 \
    {                                                                                              \
        offsetof(struct type, text), WF_SPARSE_CHUNK, WF_SIZE_OF(type, text) / WF_SPARSE_CHUNK,    \
            SIZE_MAX                                                                               \
    }

static inline bool wf_is_zeros(const uint8_t *bytes, size_t size)
{
    return bytes[0] == 0 && memcmp(bytes, bytes + 1, size - 1) == 0;
}

/* The number of the list's items that are in use. */
static inline size_t wf_sparse_used(const struct wf_sparse_list *list, const uint8_t *state)
{
    uint32_t count = 0;
    if (list->count_offset != SIZE_MAX)
        memcpy(&count, state + list->count_offset, sizeof count);
    size_t used = count < list->max ? count : list->max;
    while (used < list->max &&
           !wf_is_zeros(state + list->offset + used * list->item_size, list->item_size))
        used++;
    return used;
}

/* The parts of a state that can differ from zeros. */
struct wf_sparse_runs {
    size_t count;
    struct {
        size_t offset, size;
    } each[WF_SPARSE_LISTS_MAX + 1];
};

/* The runs that cover what either state uses. */
static inline struct wf_sparse_runs wf_sparse_runs_of(const struct wf_sparse *layout,
                                                      const void *one, const void *other)
{
    struct wf_sparse_runs runs = {0};
    size_t from = 0;
    for (size_t i = 0; i < WF_SPARSE_LISTS_MAX && layout->lists[i].max > 0; i++) {
        const struct wf_sparse_list *list = &layout->lists[i];
        size_t used = wf_sparse_used(list, one),
               other_used = one == other ? 0 : wf_sparse_used(list, other);
        size_t until = list->offset + (used > other_used ? used : other_used) * list->item_size;
        runs.each[runs.count].offset = from;
        runs.each[runs.count++].size = until - from;
        from = list->offset + list->max * list->item_size;
    }
    runs.each[runs.count].offset = from;
    runs.each[runs.count++].size = layout->size - from;
    return runs;
}

static inline void wf_sparse_clear(const struct wf_sparse *layout, void *state)
{
    struct wf_sparse_runs runs = wf_sparse_runs_of(layout, state, state);
    for (size_t i = 0; i < runs.count; i++)
        memset((uint8_t *)state + runs.each[i].offset, 0, runs.each[i].size);
}

static inline void wf_sparse_copy(const struct wf_sparse *layout, void *to, const void *from)
{
    struct wf_sparse_runs runs = wf_sparse_runs_of(layout, to, from);
    for (size_t i = 0; i < runs.count; i++)
        memcpy((uint8_t *)to + runs.each[i].offset, (const uint8_t *)from + runs.each[i].offset,
               runs.each[i].size);
}

static inline bool wf_sparse_equal(const struct wf_sparse *layout, const void *one,
                                   const void *other)
{
    struct wf_sparse_runs runs = wf_sparse_runs_of(layout, one, other);
    bool is_equal = true;
    for (size_t i = 0; is_equal && i < runs.count; i++)
        is_equal = memcmp((const uint8_t *)one + runs.each[i].offset,
                          (const uint8_t *)other + runs.each[i].offset, runs.each[i].size) == 0;
    return is_equal;
}

#endif
