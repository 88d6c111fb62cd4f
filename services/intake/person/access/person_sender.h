/* person_sender.h - whom the sender of an event serves, and the findings that person_sender_check.h
 * leaves in the journal.  See SPEC.md, "Whose person it is". */
#ifndef PERSON_SENDER_H
#define PERSON_SENDER_H

#include "intake.h"
#include "person_core.h"

#include "endorse/v1/internal.pb-c.h"

/* No event has a field of this number, and the doors refuse unknown fields, so no sender can supply it. */
enum { PERSON_CHECKED_FIELD = 1000 };

/* Takes the findings off a kept payload, which can then be passed on.  NULL: it has none.  Release them with
 * endorse__v1__sender_checked__free_unpacked(). */
Endorse__V1__SenderChecked *person_check_take(const ProtobufCMessage *payload);

/* Reloads the portals' cards.  Call it before person_served_by(). */
int person_check_refresh(struct intake *intake, struct wf_error *error) WF_MUST_CHECK;
/* The associations of a portal ("portal/<id>") or of staff.  Anyone else has none. */
void person_served_by(const struct intake *intake, const char *actor,
                      struct person_associations *list);
/* A damaged record reads as empty, since its own machine reports the damage. */
int person_check_record(struct intake *intake, const struct wf_machine *machine, const char *id,
                        void *state, struct wf_error *error) WF_MUST_CHECK;
/* Reads the record, or the one in which it continues.  A damaged one reads as unknown. */
int person_check_read(struct intake *intake, const char *id, struct person_state *state,
                      struct wf_error *error) WF_MUST_CHECK;

#endif
