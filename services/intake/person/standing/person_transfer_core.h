/* person_transfer_core.h - takes back the access that a transfer gave, once it is undone.  Pure. */
#ifndef PERSON_TRANSFER_CORE_H
#define PERSON_TRANSFER_CORE_H

#include "person_core.h"

/* Call this when a transfer is asked for.  It notes what the person is to the new association so far. */
void person_note_arrival(struct person_state *state, const struct person_event *transfer);
/* Call this when renewal reports that the association's standing has only undone transfers. */
void person_undo_arrival(struct person_state *state, const char *association,
                         enum person_remains remains);

#endif
