/* wf_queue_list.h - the records behind one figure of a queue, such as the emails that wait for a retry.
 * Each record is listed with the oldest row of its timeline (wf_timeline.h) that counts in that figure.  So a list
 * cannot show what the timeline hides. */
#ifndef WF_QUEUE_LIST_H
#define WF_QUEUE_LIST_H

#include "wf_column.h"
#include "wf_timeline.h"

#include "endorse/v1/ops.pb-c.h"

#include <glib.h>

enum { WF_QUEUE_LIST_MAX = 200 };

struct wf_queue_list {
    enum wf_queue queue;
    enum wf_column column;
    json_t *rows; /* an object: each record's row */
    bool is_cut;  /* the search ended before it had seen everything */
};

/* WF_INVALID: there is no such list.  Otherwise wf_queue_list_close() must follow. */
int wf_queue_list_open(struct wf_queue_list *list, const Endorse__V1__TimelineAsked *asked,
                       struct wf_error *error) WF_MUST_CHECK;
void wf_queue_list_close(struct wf_queue_list *list);
/* Lists the record if its timeline shows a row with this list's "column". */
void wf_queue_list_offer(struct wf_queue_list *list, const char *record, const json_t *timeline);
/* Whoever offers the oldest records first can stop now. */
bool wf_queue_list_is_full(const struct wf_queue_list *list);
/* A new array of the oldest rows.  Each has its "record". */
json_t *wf_queue_list_oldest(const struct wf_queue_list *list);
/* Writes `answer` with these "rows", their "ageMs", and "isCut". */
void wf_queue_list_reply(const struct wf_queue_list *list, wf_time now, json_t *answer,
                         struct wf_buffer *reply);
/* Takes in the rows of such an answer. */
void wf_queue_list_merge(struct wf_queue_list *list, const json_t *answer);

/* A new array with the IDs of this instance's aggregates that have work in the list's column, oldest first.  The texts
 * last until the next commit. */
GPtrArray *wf_queue_list_pending(const struct wf_queue_list *list, const struct wf_worker *worker);

#endif
