/* wf_views.h - answers a StaffQuestion whose arguments name one of several views: {"view": "rows", ...}. */
#ifndef WF_VIEWS_H
#define WF_VIEWS_H

#include "wf_bytes.h"
#include "wf_error.h"
#include "wf_member.h"
#include "wf_messages.h"
#include "wf_removed.h"

#include "endorse/v1/staff.pb-c.h"

#include <jansson.h>

enum wf_view {
    WF_VIEW_NONE,    /* the arguments name no view */
    WF_VIEW_UNKNOWN, /* they name one that the message does not have */
#define WF_VIEW(symbol, ...) WF_VIEW_##symbol,
#include "endorse/v1/views.def"
#undef WF_VIEW
    WF_VIEW_COUNT
};

/* views.def explains these. */
enum wf_stand_in_right {
    WF_STAND_IN_NEVER,
    WF_STAND_IN_ALWAYS,
    WF_STAND_IN_FOR_ONLY,
    WF_STAND_IN_FOR_IDS,
    WF_STAND_IN_FOR_ROWS
};
struct wf_view_row {
    enum wf_message message;
    const char *name;
    enum wf_stand_in_right stand_in;
    bool is_in_own_copy;
};
/* NONE and UNKNOWN have rows that allow nothing. */
const struct wf_view_row *wf_view_row(enum wf_view view);
enum wf_view wf_view_asked(enum wf_message message, const json_t *arguments);
/* Fails with WF_INVALID, and returns -1. */
int wf_view_refuse(struct wf_error *error);

struct wf_view_handler {
    enum wf_view view; /* NONE ends a list, whose views are all of one message */
    /* A new reference, or NULL with the error set. */
    json_t *(*make)(void *context, const json_t *asked, struct wf_error *error);
};
int wf_view_answer(const struct wf_view_handler *views, void *context,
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
