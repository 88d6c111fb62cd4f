/* wf_mirror.h - lets an owner keep a view of all its aggregates of one kind in memory, for lists and
 * searches.  It covers every partition, whichever instance commits there.
 *
 * A commit that changes the view stamps its aggregate in an index.  A refresh loads only the aggregates with
 * a new stamp, and takes one round trip if there are none. */
#ifndef WF_MIRROR_H
#define WF_MIRROR_H

#include "wf_domain.h"

struct wf_mirror_source {
    const char *kind;
    const char *index;    /* name of the hash index that holds the stamps */
    const char *seeds[3]; /* hash indexes that list aggregates without a stamp; ends with NULL */
    /* Replaces what the view holds of these aggregates.  After a failure they are given again. */
    int (*take)(void *context, const struct wf_load *loads, size_t count, struct wf_error *error);
    /* What people are told is loading, such as "people".  Such a view is read in short steps, and its owner goes on
     * refreshing in each turn until it is loaded.  NULL: in long steps, whenever someone asks. */
    const char *gradual;
};

struct wf_mirror;

/* Borrows the source and the context. */
struct wf_mirror *wf_mirror_create(const struct wf_mirror_source *source, void *context);
void wf_mirror_destroy(struct wf_mirror **mirror);
/* Keeps one thing that was drawn from the view, until the view changes. */
void wf_mirror_stash(struct wf_mirror *mirror, void *thing, void (*release)(void *thing));
void *wf_mirror_stashed(const struct wf_mirror *mirror);

/* Within a plan: the view of this aggregate changes. */
void wf_mirror_touch(struct wf_plan *plan, const struct wf_mirror_source *source, const char *id);
/* Within `take`: reports that this aggregate is damaged. It gets a dead letter, and every refresh
 * reloads it, because a repair does not change its stamp. */
void wf_mirror_damaged(struct wf_mirror *mirror, const char *id);
/* Makes the next refresh reload this aggregate, even if its stamp is unchanged. */
void wf_mirror_invalidate(struct wf_mirror *mirror, const char *id);
/* Brings the view up to what is committed.  If that is too much for one call, it fails as wf_loading.h says, and the
 * next call goes on. */
int wf_mirror_refresh(struct wf_mirror *mirror, struct wf_store *store,
                      struct wf_error *error) WF_MUST_CHECK;
/* After a refresh, for an answer that must be complete: fails with WF_BROKEN if an aggregate is
 * damaged for which the callback returns true. */
typedef bool wf_mirror_matters(const void *context, const char *id);
int wf_mirror_require(const struct wf_mirror *mirror, wf_mirror_matters *matters,
                      const void *context, struct wf_error *error) WF_MUST_CHECK;
/* After a refresh: whether any aggregate is damaged. */
bool wf_mirror_is_incomplete(const struct wf_mirror *mirror);

#endif
