/* wf_sorted_list.h - a long list that is drawn from a mirror and answered in slices (wf_slice.h).
 *
 * Finding and sorting all rows for each slice would take quadratic time.  So the mirror keeps the order of the list
 * that was asked for last, until its view changes.  A first slice always finds the rows anew. */
#ifndef WF_SORTED_LIST_H
#define WF_SORTED_LIST_H

#include "wf_mirror.h"
#include "wf_slice.h"

#include <glib.h>

struct wf_sorted_row {
    const char *key; /* such as an ID */
    int32_t index;   /* tells apart the rows of one key */
};
struct wf_sorted_list {
    GArray *rows;
    json_t *counts; /* for what the owner tallies while it fills the list */
    GStringChunk *keys;
    char *question;
    uint32_t mark;
};

/* Copies the key. */
void wf_sorted_list_add(struct wf_sorted_list *list, const char *key, int32_t index);
/* The rows of one key stay in their order. */
void wf_sorted_list_by_key(struct wf_sorted_list *list);

static inline const struct wf_sorted_row *wf_sorted_list_at(const struct wf_sorted_list *list,
                                                            size_t index)
{
    return &g_array_index(list->rows, struct wf_sorted_row, index);
}

struct wf_sorted_source {
    struct wf_mirror *mirror; /* refreshed */
    const char *asker;        /* all that decides the rows, besides the arguments */
    size_t max;               /* rows in a slice */
    int (*fill)(void *context, struct wf_sorted_list *list, struct wf_error *error);
    void *context;
};
/* Returns a reference to the list, and chooses the slice that is asked for.  NULL: see the error. */
struct wf_sorted_list *wf_sorted_list_slice(const struct wf_sorted_source *source,
                                            const json_t *asked, struct wf_slice *slice,
                                            struct wf_error *error);
void wf_sorted_list_release(void *list);

typedef struct wf_sorted_list wf_sorted_list;
G_DEFINE_AUTOPTR_CLEANUP_FUNC(wf_sorted_list, wf_sorted_list_release)

#endif
