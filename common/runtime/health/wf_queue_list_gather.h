/* wf_queue_list_gather.h - asks the programs for a queue's list, for the workspace and the terminal alike. */
#ifndef WF_QUEUE_LIST_GATHER_H
#define WF_QUEUE_LIST_GATHER_H

#include "wf_health.h"
#include "wf_queue_list.h"

/* Returns a new reference to the answer, or NULL if there is none. */
typedef json_t *wf_queue_list_ask_f(void *context, enum wf_message message, enum wf_service service,
                                    unsigned instance, const ProtobufCMessage *question);

/* A new object {"queue", "name", "column", "heading", "more", "incomplete", "rows": [{"record", "kind", "id", "time_ms",
 * "age", "what", "portal", "cause"}]}.  "incomplete" means that a program was silent.  NULL: there is no such list. */
json_t *wf_queue_list_gather(const struct wf_health *health, const char *queue, const char *column,
                             wf_queue_list_ask_f *ask, void *context);

#endif
