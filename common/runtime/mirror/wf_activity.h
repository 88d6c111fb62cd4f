/* wf_activity.h - the log behind "What happened" on a page: a hash index "<kind>:<id>" with a JSON object for each step.
 * It is written in the step's own commit.  Its members are stored data: never rename one. */
#ifndef WF_ACTIVITY_H
#define WF_ACTIVITY_H

#include "wf_domain.h"

#include <jansson.h>

/* Stores an entry, and adds "at" and "version" to it. Without a `member`, it goes into a ring of
 * `max` places, chosen by the version. With one, it stays until another entry has the same
 * member. */
void wf_activity_put(struct wf_plan *plan, const char *kind, const char *id, const char *member,
                     unsigned max, json_t *entry);
/* Compresses the stored entries into one member, in which the ring no longer overwrites them.
 * Entries whose member begins with `spared` are left alone, and so are all if the store fails. Call
 * it before the step's own wf_activity_put(). */
void wf_activity_fold(struct wf_plan *plan, struct wf_store *store, const char *kind,
                      const char *id, const char *spared);
/* Adds the entries to an array, newest first. */
int wf_activity_read(struct wf_store *store, const char *kind, const char *id, json_t *entries,
                     struct wf_error *error) WF_MUST_CHECK;
/* Adds the "letters" of the entries from `since` on to an array. */
int wf_activity_letters(struct wf_store *store, const char *kind, const char *id, wf_time since,
                        json_t *letters, struct wf_error *error) WF_MUST_CHECK;
/* A new answer with a slice of them (wf_slice.h). */
json_t *wf_activity_slice(const json_t *asked, const json_t *entries, size_t max);

#endif
