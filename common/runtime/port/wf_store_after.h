/* wf_store_after.h - the owner's side of a list that stays in the store.  Its cursor is the last ID that was given. */
#ifndef WF_STORE_AFTER_H
#define WF_STORE_AFTER_H

#include "wf_store.h"

#include <glib.h>

/* A new tree of a hash index's members that sort behind `after`, each with its value.  NULL: see the error. */
GTree *wf_store_after(struct wf_store *store, unsigned partition, const char *name,
                      const char *after, struct wf_error *error);
struct wf_bytes wf_store_after_value(GTreeNode *node);

#endif
