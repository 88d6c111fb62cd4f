/* wf_removed.h - the payments, hours, or exceptions that were last removed from a record.  A later export often still has
 * them, so an import asks before it brings one back.  A join gives their IDs to no other entry.  Pure. */
#ifndef WF_REMOVED_H
#define WF_REMOVED_H

#include "wf_address.h"
#include "wf_former.h"
#include "wf_time.h"

#include <string.h>

enum { WF_REMOVED_MAX = 16 };

struct wf_removed_entry {
    char id[WF_ID_MAX + 1];
    wf_date on, until;
    int64_t amount;      /* hundredths of the currency, or of hours of training */
    int32_t supervision; /* hundredths of hours */
    struct wf_former former;
};
struct wf_removed {
    int32_t count;
    struct wf_removed_entry entries[WF_REMOVED_MAX]; /* oldest first */
};

/* The members of an entry, for record.h. */
#define WF_REMOVED_RECORD                                                                          \
    RECORD(1, TEXT, wf_removed_entry, id), RECORD(2, INT, wf_removed_entry, on),                   \
        RECORD(3, INT, wf_removed_entry, until), RECORD(4, LONG, wf_removed_entry, amount),        \
        RECORD(5, INT, wf_removed_entry, supervision), RECORD(6, BYTES, wf_removed_entry, former)

/* When the list is full, the oldest entry goes. */
static inline void wf_removed_add(struct wf_removed *list, const char id[static WF_ID_MAX + 1],
                                  struct wf_removed_entry entry)
{
    if (list->count == WF_REMOVED_MAX)
        memmove(list->entries, list->entries + 1, (size_t)--list->count * sizeof entry);
    /* States are compared whole, so the padding stays zero. */
    struct wf_removed_entry *last = memset(&list->entries[list->count++], 0, sizeof *last);
    memcpy(last->id, id, strlen(id));
    last->on = entry.on;
    last->until = entry.until;
    last->amount = entry.amount;
    last->supervision = entry.supervision;
    last->former = entry.former;
}

static inline bool wf_removed_has(const struct wf_removed *list, const char *id)
{
    bool has = false;
    for (int32_t i = 0; i < list->count; i++)
        has |= strcmp(list->entries[i].id, id) == 0;
    return has;
}

/* Finds the removed entry that had this ID on the joined record `record` ("": this record), or
 * NULL. If the entry is sent again, it must get all its former IDs back, or a duplicate that the
 * join merged would count twice. */
static inline const struct wf_removed_entry *wf_removed_joined(const struct wf_removed *list,
                                                               const char *record, const char *id)
{
    for (int32_t i = list->count; i-- > 0;) {
        const struct wf_removed_entry *one = &list->entries[i];
        if (wf_former_has(&one->former, wf_former_id(record, id)) ||
            (wf_former_is_set(one->former.ids[0]) && !record[0] && strcmp(one->id, id) == 0))
            return one;
    }
    return NULL;
}

static inline void wf_removed_take(struct wf_removed *list, const struct wf_removed *joined)
{
    for (int32_t i = 0; i < joined->count; i++) {
        struct wf_removed_entry one = joined->entries[i];
        one.former = (struct wf_former){0}; /* Its ID may mean another entry here. */
        wf_removed_add(list, one.id, one);
    }
}

#endif
