/* undo_overlap.h - where imported lists overlap.
 *
 * A row may name something that is already on record, such as a payment that an earlier list brought.  The import then
 * stores a word for that thing (import_share()): the payment's ID, or "phone".  These words say which other lists still
 * need what an Undo would remove. */
#ifndef UNDO_OVERLAP_H
#define UNDO_OVERLAP_H

#include "import_bulk.h"

#include <glib.h>

/* What became of the row that has a word.  One that was left with an open question blocks no Undo. */
enum undo_row_state { UNDO_ROW_IMPORTED, UNDO_ROW_IN_QUESTION };

struct undo_overlap {
    GPtrArray
        *imports; /* the IDs of those that have a word, in the order in which they were loaded */
    GHashTable *words;
};
struct undo_overlap undo_overlap_new(void);
void undo_overlap_free(struct undo_overlap *overlap);

/* A new array with the BulkShared rows that are stored with a bulk act.  NULL: intake did not answer. */
json_t *undo_ask_shared(const struct wf_bulk_port *port, const char *bulk);
/* Loads the words of an import, each under the ID that import_whom() gives.  False: intake did not answer. */
bool undo_overlap_load(struct undo_overlap *overlap, const struct wf_bulk_port *port,
                       const struct import_undo *undo, const char *import, const json_t *history);

bool undo_overlap_has_import(const struct undo_overlap *overlap, const char *import);
/* Whether a row of `import` has this word for the person or application `id`. */
bool undo_overlap_has(const struct undo_overlap *overlap, const char *import, const char *id,
                      enum undo_row_state state, const char *word);

#endif
