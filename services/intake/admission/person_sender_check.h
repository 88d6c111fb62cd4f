/* person_sender_check.h - looks up which associations the sender of an event serves, and whether it
 * means the person whom the event names.  See SPEC.md, "Whose person it is".
 *
 * The cores cannot read portals or other records, and a journal line must always decide the same
 * way.  So the findings are journaled after the event's own fields, as a SenderChecked. */
#ifndef PERSON_SENDER_CHECK_H
#define PERSON_SENDER_CHECK_H

#include "application_core.h"
#include "person_sender.h"

/* Makes the check follow the handler's seal step, if its message needs one. */
void person_check_add(struct wf_handler *handler);
/* Sets the flags that say why the endorsement that application `id` granted cannot be withdrawn. */
void person_check_grant(const struct person_state *person, const char *id,
                        const struct application_state *file, bool *has_moved, bool *is_superseded);

#endif
