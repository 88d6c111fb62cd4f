/* wf_former.h - the IDs that an entry had before its person's record was joined into another. A
 * join may renumber entries, so an event sent to the old record finds its entry by these. Pure. */
#ifndef WF_FORMER_H
#define WF_FORMER_H

#include "hash/wf_fnv.h"

#include <stdint.h>
#include <string.h>

enum { WF_FORMER_MAX = 8 };

/* A digest of a record's ID and an entry's, since the two texts would be larger than the entry.  Zero means none. */
struct wf_former_id {
    uint8_t bytes[8];
};
struct wf_former {
    struct wf_former_id ids[WF_FORMER_MAX];
};

/* The digest is FNV-1a. It is stored, so it must never change. If `record` is "", the digest stands
 * for a duplicate's ID on the continuing record, which the join merged into this entry. */
static inline struct wf_former_id wf_former_id(const char *record, const char *entry)
{
    uint64_t hash = wf_fnv64_text(WF_FNV64_START, record);
    hash = wf_fnv64_byte(hash, '/');
    hash = wf_fnv64_text(hash, entry);
    struct wf_former_id id;
    for (size_t i = 0; i < sizeof id.bytes; i++)
        id.bytes[i] = (uint8_t)(hash >> 8 * i);
    id.bytes[0] |= 1;
    return id;
}

static inline bool wf_former_is_set(struct wf_former_id id)
{
    return id.bytes[0] != 0;
}

static inline bool wf_former_has(const struct wf_former *former, struct wf_former_id id)
{
    for (int i = 0; i < WF_FORMER_MAX && wf_former_is_set(former->ids[i]); i++) {
        if (memcmp(former->ids[i].bytes, id.bytes, sizeof id.bytes) == 0)
            return true;
    }
    return false;
}

/* Adds an ID. If the list is full, the ID is dropped, and an event that uses it finds no entry. */
static inline void wf_former_add(struct wf_former *former, struct wf_former_id id)
{
    for (int i = 0; i < WF_FORMER_MAX && !wf_former_has(former, id); i++) {
        if (!wf_former_is_set(former->ids[i]))
            former->ids[i] = id;
    }
}

/* Adds the ID that an entry has on a record that ends, and those that it had before. */
static inline void wf_former_take(struct wf_former *former, const char *record, const char *entry,
                                  const struct wf_former *earlier)
{
    wf_former_add(former, wf_former_id(record, entry));
    for (int i = 0; i < WF_FORMER_MAX && wf_former_is_set(earlier->ids[i]); i++)
        wf_former_add(former, earlier->ids[i]);
}

#endif
