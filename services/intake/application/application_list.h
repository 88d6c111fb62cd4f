/* application_list.h - the list of all applications.  The index holds only what never changes, and each row is read
 * from the stored application, so a row cannot be out of date and only the registration pays for a write.  SPEC 2.17. */
#ifndef APPLICATION_LIST_H
#define APPLICATION_LIST_H

#include "application_core.h"
#include "wf_domain.h"

#define APPLICATION_INDEX "applications" /* deploy/redis/list-applications.lua names it too */

void application_list_plan(struct wf_plan *plan, const char *id,
                           const struct application_state *before,
                           const struct application_state *after);
/* wf_question.answer of APPLICATION_LIST */
int application_list_answer(void *service, struct wf_worker *worker,
                            const ProtobufCMessage *payload, const char *id, const void *state,
                            struct wf_buffer *reply, struct wf_error *error);

#endif
