/* wf_column.h - the columns of the table of queues in which unfinished work is counted. */
#ifndef WF_COLUMN_H
#define WF_COLUMN_H

#include "wf_queue.h"

enum wf_column {
    WF_COLUMN_NONE,
    WF_COLUMN_READY,
    WF_COLUMN_RETRY,
    WF_COLUMN_GIVEN_UP,
    WF_COLUMN_COUNT
};
#define FOR_EACH_COLUMN(column)                                                                    \
    for (enum wf_column column = WF_COLUMN_READY; (column) < WF_COLUMN_COUNT; (column)++)

const char *wf_column_word(enum wf_column column); /* "given-up" */
const char *wf_column_name(enum wf_column column); /* "Given up" */
enum wf_column wf_column_find(const char *word);
/* For an aggregate whose work is all in one column, as an email's or a webhook's is. */
enum wf_column wf_column_of(const struct wf_pending *pending);

#endif
