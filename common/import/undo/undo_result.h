/* undo_result.h - fills the struct import_undo that the plan of an Undo or of a release returns. */
#ifndef UNDO_RESULT_H
#define UNDO_RESULT_H

#include "import_bulk.h"

struct import_undo import_undo_new(void);
/* Begins an item of the bulk act.  A person may have several items, but is in undo->items once; `listed` is the set
 * that keeps track of that. */
void import_undo_add_item(struct import_undo *undo, json_t *listed, const char *id,
                          bool is_application);
/* For `letters` and `kept`, which have a set of IDs for each group. */
void import_undo_add_to_group(json_t *groups, const char *group, const char *id);

#endif
