/* registry_view.h - the public registry in memory: each partition's rows, and one list per association
 * sorted and indexed by name.  Reloading a partition touches only the entries that differ, so the cost
 * follows the number of changes. */
#ifndef REGISTRY_VIEW_H
#define REGISTRY_VIEW_H

#include "wf_address.h"
#include "wf_branding_data.h"
#include "wf_entry.h"
#include "wf_time.h"

#include <stddef.h>

enum {
    REGISTRY_ASSOCIATION_MAX = 31,
    REGISTRY_STATUS_MAX = 24,
    REGISTRY_HANDLE_TEXT = 33,
    REGISTRY_NEAR_MAX = 10,
    REGISTRY_HELD_MAX = 16,    /* each category on both lines */
    REGISTRY_SEARCH_MAX = 120, /* bytes of a name that is searched for */
    REGISTRY_SEARCH_ROWS = 50, /* on a page of the search over all associations */
    REGISTRY_PAGE_ROWS = 100,
    REGISTRY_LIMIT_MAX = 1000
};

/* A row of the index, as it was read. */
struct registry_row {
    char association[REGISTRY_ASSOCIATION_MAX + 1];
    char person[WF_ID_MAX + 1];
    int category;                         /* proto enum Category */
    int line;                             /* proto enum AgeLine */
    char status[REGISTRY_STATUS_MAX + 1]; /* "active", "inactive", or "ended" */
    wf_date since, due;                   /* ended: `due` is the first day off the registry */
    wf_date first;              /* the day of the endorsement, if before `since`; else 0 */
    bool is_inactive;           /* ended, and the inactive registry would name it */
    bool is_emerging;           /* it rests, or rested, on an emerging approval alone */
    bool is_unlisted;           /* it opens only by its link or number */
    bool is_damaged;            /* only its member could be read */
    char joined[WF_ID_MAX + 1]; /* ended, because it went to this record of the same person */
};
/* Member "<association>~<person>~<CATEGORY>~<LINE>" and value "<status>|<since>|<due>" of the
 * index.  False if the member is not shaped so; a value that is not gives a damaged row. */
bool registry_row_read(const char *member, const char *value, struct registry_row *row);
/* Makes it what the public may know.  Once the inactive registry is or was public, its rows have no dates, so
 * that nothing further on can tell a lapse from a sanction. */
void registry_row_publish(struct registry_row *row, enum wf_inactive_list list);

/* By full name, a result has each entry, one line after the other, as the JSON does.  By last name, it has people, as
 * the pages do: one entry stands for all that registry_held() gives, and every count is of people. */
enum registry_order { REGISTRY_BY_FULL_NAME, REGISTRY_BY_LAST_NAME, REGISTRY_ORDERS };
enum registry_visibility {
    REGISTRY_NAMELESS,
    REGISTRY_TO_SORT,
    REGISTRY_SHOWN,
    REGISTRY_BY_LINK_ONLY,
    REGISTRY_GONE
};

struct registry_entry {
    struct registry_row row;
    unsigned home;                     /* partition of the person */
    bool wants_name;                   /* has not been named, or must be named again */
    char handle[REGISTRY_HANDLE_TEXT]; /* its public name; "" until it has been named */
    enum registry_visibility visibility;
    char *name;                    /* owned; NULL or "" while unknown: then not shown */
    char *keys[REGISTRY_ORDERS];   /* owned; for sorting */
    uint32_t name_id;              /* in the index of names */
    struct registry_entry *alike;  /* a ring of the named entries with this name, or NULL */
    struct registry_entry *fellow; /* a ring of this person's entries in this list */
    bool has_died;                 /* as any association recorded it */
    bool is_spared;                /* so its row says "ended" in place of "inactive" */
    bool is_damaged;               /* its row or name cannot be read, so it has no name */
    bool is_hit;                   /* only during a search */
};

struct registry_list; /* one association */

struct registry_list *registry_list_create(void);
void registry_list_destroy(struct registry_list **list);

/* Replaces a partition's rows.  Existing entries keep their names, new ones need one, and missing ones
 * are removed.  Duplicate rows count once. */
void registry_list_put(struct registry_list *list, unsigned partition,
                       const struct registry_row *rows, size_t count);
size_t registry_list_count(
    const struct registry_list *list); /* named or not, but neither ended nor unlisted */

/* ---- names ---- */
/* Up to `max` entries that want a name, borrowed until the next put. */
size_t registry_list_wanting(struct registry_list *list, struct registry_entry **entries,
                             size_t max);
/* NULL or "": unknown; the entry is then not shown. */
void registry_list_name(struct registry_list *list, struct registry_entry *entry, const char *name);
/* In place of registry_list_name(), for an entry whose row or name cannot be read. */
void registry_list_note_damage(struct registry_list *list, struct registry_entry *entry);
/* No inactive registry lists someone who has died, whichever association recorded that. */
void registry_list_note_death(struct registry_list *list, struct registry_entry *entry,
                              bool has_died);
/* Marks the names of all people in these partitions for reloading. */
void registry_list_rename(struct registry_list *list, const bool homes[static WF_PARTITIONS]);

/* ---- looking ---- */
/* The named entry with this handle, or with these digits of a number, or NULL.  It may have ended.  For an entry of
 * a record that was joined, it is the one that goes on.
 * Borrowed until the list changes. */
const struct registry_entry *registry_list_find(struct registry_list *list, const char *handle);
/* True if registry_list_find() has no such entry only because it is damaged. */
bool registry_list_is_damaged(struct registry_list *list, const char *handle);
/* False if the entry was found by the handle or number of a record that was joined. */
bool registry_is_own_handle(const struct registry_entry *entry, const char *handle);
/* `entry` may be NULL. */
enum wf_shown registry_shown(const struct registry_entry *entry);
/* Does someone else have the same name?  People whose endorsement has ended count too, but no one who is unlisted. */
bool registry_has_namesake(const struct registry_entry *entry);
/* Is anyone listed past the due date of their renewal? */
bool registry_list_has_overdue(const struct registry_list *list, wf_date today);

struct registry_query {
    const char *name;   /* matched as wf_names.h says; "" all */
    int category;       /* 0 all */
    int line;           /* 0 all */
    const char *status; /* "" all */
    enum registry_order order;
    size_t offset, limit;
};
struct registry_result {
    bool is_incomplete; /* a damaged entry may match */
    size_t all;         /* of this status, whatever the rest */
    size_t total;       /* that match */
    size_t by_line[3];  /* that match but for the line; 0: on either */
    size_t count;       /* of them in rows */
    const struct registry_entry *rows[REGISTRY_LIMIT_MAX]; /* borrowed until the list changes */
    /* Near matches: on the first page only, and in none of the counts above. */
    size_t near_count;
    const struct registry_entry *near[REGISTRY_NEAR_MAX];
};
void registry_list_query(struct registry_list *list, const struct registry_query *query,
                         struct registry_result *result);
/* Adds this list's matches of a name to `result`, which starts zeroed: `total`, `near`, `is_incomplete`, and the first `limit`
 * people by last name.  Someone whom two associations list counts twice, since neither tells the public that they are
 * one person. */
void registry_list_gather(struct registry_list *list, const struct registry_query *query,
                          struct registry_result *result);
/* The listed entries of this entry's person that have the query's status and line, whatever its category.  The highest
 * comes first.  Returns how many they are. */
size_t registry_held(const struct registry_entry *entry, const struct registry_query *query,
                     const struct registry_entry *held[static REGISTRY_HELD_MAX]);

#endif
