/* application_staff.h - the shell around staff's acts on an application, and the log that their
 * pages read. */
#ifndef APPLICATION_STAFF_H
#define APPLICATION_STAFF_H

#include "application_plan.h"
#include "intake.h"

/* In place of a coordinator's reason wherever a portal can read it.  Judgements contain it: never reword it. */
#define APPLICATION_STAFF_REASON "Decided by the association's staff."
/* The labels under which staff's texts are sealed (wf_people.h).  The courier opens the second. */
#define APPLICATION_SEALED_WHY "file"
#define APPLICATION_SEALED_WORDS "words"

/* wf_handler.seal and decode of FILE_ACT */
intake_seal_f application_seal_act;
intake_decode_f application_decode_act, application_decode_drop;

/* Tells the owning portal of staff's acts, and reviewers that it is their turn. */
void application_notify_of_staff(const struct application_news *news,
                                 const struct application_event *event);
void application_note_review(struct wf_plan *plan, const struct application_state *state,
                             int32_t index, bool is_reminder);

/* Logs what the state does not remember: staff's acts and words, letters, and decisions that were left behind. */
void application_log_plan(const struct application_news *news,
                          const struct application_event *event);
/* Compresses the log, when the application ends. */
void application_log_fold(struct wf_plan *plan, struct wf_store *store, const char *id);
/* Appends the entries to the array, newest first.  `why` and `words` are still sealed. */
int application_log_read(struct wf_store *store, const char *id, json_t *entries,
                         struct wf_error *error) WF_MUST_CHECK;
/* The entry with the sealed "name" and "email" that the applicant typed for this rater, or NULL.  A rater who is asked
 * again, as after a reopening, has it under an earlier request. */
const json_t *application_log_rater(const json_t *entries, const struct application_state *state,
                                    int32_t index);
/* Takes out the words of the questions that are only for the coordinator, and of their answers. */
void application_log_drop_private(json_t *entries);

/* A reviewer reads a file only while it is in review with them.  NULL: it is not. */
const struct application_reviewer *
application_reading_reviewer(const struct application_state *state, const char *person);
/* An advisor reads a file only while it is with the applicant. */
bool application_advisor_reads(const struct application_state *state, const char *person);

#endif
