/* accepted_page.h - one page of a portal's accepted events, merged from all partitions. */
#ifndef ACCEPTED_PAGE_H
#define ACCEPTED_PAGE_H

#include "wf_address.h"
#include "wf_store.h"

#include <jansson.h>

enum {
    ACCEPTED_MEMBER_MAX = 200,
    ACCEPTED_LIMIT_MAX = 500,
    ACCEPTED_CURSOR_MAX = 2 * ACCEPTED_MEMBER_MAX + 64
};

/* A place in the order (acceptance, partition, member). */
struct accepted_row {
    int64_t accepted_ms;
    unsigned partition;
    char member[ACCEPTED_MEMBER_MAX + 1]; /* "<subject> <event id>" */
};

struct accepted_page {
    struct accepted_row *rows; /* sorted, owned */
    size_t count, capacity;
    size_t limit;
    const char *subject; /* borrowed; only rows of it; NULL: all */
    struct accepted_row
        after; /* exclusive; with member "" and partition 0, inclusive of its time */
};

void accepted_page_begin(struct accepted_page *page, int64_t since_ms, size_t limit);
/* True if the row follows `after` and matches the subject. */
bool accepted_page_wants(const struct accepted_page *page, const struct accepted_row *row);
/* Keeps the row if it is among the first `limit`.  Offering a row twice is harmless. */
void accepted_page_offer(struct accepted_page *page, const struct accepted_row *row);
int accepted_order(const struct accepted_row *left, const struct accepted_row *right);
/* Convert between a row's position and its opaque cursor.  Reading returns false for a bad cursor. */
void accepted_cursor_write(const struct accepted_row *row, char cursor[static ACCEPTED_CURSOR_MAX]);
bool accepted_cursor_read(const char *cursor, struct accepted_row *row);
/* Reads the index "held:<portal>": all partitions, or the subject's. */
int accepted_page_read(struct accepted_page *page, struct wf_store *intake, const char *portal,
                       struct wf_error *error) WF_MUST_CHECK;
json_t *accepted_page_json(const struct accepted_page *page, const char *source);
void accepted_page_fini(struct accepted_page *page);

#endif
