/* wf_views.h - answers a StaffQuestion whose arguments name one of several views: {"view": "rows", ...}. */
#ifndef WF_VIEWS_H
#define WF_VIEWS_H

#include "wf_bytes.h"
#include "wf_error.h"
#include "wf_member.h"
#include "wf_removed.h"

#include "endorse/v1/staff.pb-c.h"

#include <jansson.h>

struct wf_view {
    const char *name; /* NULL ends a list */
    /* A new reference, or NULL with the error set. */
    json_t *(*make)(void *context, const json_t *asked, struct wf_error *error);
};
int wf_view_answer(const struct wf_view *views, void *context,
                   const Endorse__V1__StaffQuestion *question, struct wf_buffer *reply,
                   struct wf_error *error) WF_MUST_CHECK;
/* Takes the JSON.  WF_BROKEN: it does not fit a frame. */
int wf_view_reply(json_t *json, struct wf_buffer *reply, struct wf_error *error) WF_MUST_CHECK;

/* A slice (wf_slice.h) whose rows are as many of the IDs as fit a frame. */
json_t *wf_view_ids(const json_t *asked, const char *const *ids, size_t count);
/* Appends to the answer's "removed" the removed entries that may be the same as an import's row.
 * They overlap the row's days ("on" to "until"), and are the same kind of hours ("isSupervision")
 * or a payment of the same "amount". */
void wf_view_removed(json_t *answer, const struct wf_removed *list, const json_t *row,
                     bool is_hours);

#endif
