/* reader_people.h - who works at the exam desk and who cannot sign in, for endorsectl, and a reader's own copy. */
#ifndef READER_PEOPLE_H
#define READER_PEOPLE_H

#include "intake.h"
#include "reader_core.h"

struct json_t *reader_terms_json(const struct reader_enrolment *terms);
/* Sets "held" to what the reader's own copy is made from (wf_own_data.h). */
int reader_put_own_copy(const struct intake *intake, const struct reader_state *reader,
                        struct json_t *details, struct wf_error *error) WF_MUST_CHECK;
/* Whether a reader's links go to another address than the one on record. */
int reader_is_unconfirmed(const struct intake *intake, const char *person, bool *is_unconfirmed,
                          struct wf_error *error) WF_MUST_CHECK;
/* Updates the index of the readers whose address is unconfirmed. */
void reader_people_plan(struct wf_plan *plan, const char *account,
                        const struct reader_state *before, const struct reader_state *after);
/* Keeps the conditions desk-address-waits and desk-no-redactor.  Returns the monotonic time of its next turn. */
wf_time reader_people_turn(struct intake *intake, wf_time now);
/* Answers DeskPeopleAsked. */
intake_answer_f reader_people_answer;

#endif
