/* person_mixed_records.h - the records that may mix two people, for `status` and `endorsectl people
 * mixed`.  See SPEC.md, "One ID, two people". */
#ifndef PERSON_MIXED_RECORDS_H
#define PERSON_MIXED_RECORDS_H

#include "intake.h"

struct person_state;

/* Updates the list of doubtful records from a record that was just loaded. */
void person_doubts_note(struct intake *intake, const char *id, const struct person_state *state);
/* Updates the condition `people-mixed`.  Returns the monotonic time of its next turn. */
wf_time person_doubts_turn(struct intake *intake, wf_time now);
/* Takes a turn before it is due. */
void person_doubts_look(struct intake *intake);
intake_answer_f person_doubts_answer;
void person_doubts_close(struct intake *intake);

#endif
