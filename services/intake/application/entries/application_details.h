/* application_details.h - an entry's title, employer, competencies, and the like: sealed in the
 * journal, with a working copy in an index. */
#ifndef APPLICATION_DETAILS_H
#define APPLICATION_DETAILS_H

#include "application_core.h"
#include "intake.h"

#include <jansson.h>

/* wf_handler.seal of an application's entries, and of a person's hours. */
intake_seal_f application_details_seal;
intake_owner_f application_find_owner;
void application_details_decode(const ProtobufCMessage *payload, struct application_event *event);
void application_details_plan(const struct intake *intake, struct wf_plan *plan,
                              const struct application_event *event,
                              const struct application_state *before,
                              const struct application_state *after);

/* A new object with the details of the entries at those indexes, each under its ID, or NULL.
 * Those that no journal has any more are missing.
 * Only inside the answer to a question about that application, which must fail at once on NULL. */
json_t *application_details_open(const struct intake *intake, const char *id,
                                 const struct application_state *state, const int32_t *indexes,
                                 size_t count, struct wf_error *error);
/* Like application_details_open(), but only for work and supervision.  It reads the working copy,
 * so it can be called anywhere. */
json_t *application_supervision_open(const struct intake *intake, const char *id,
                                     const struct application_state *state, struct wf_error *error);
/* The same for trainings. */
json_t *application_trainings_open(const struct intake *intake, const char *id,
                                   const struct application_state *state, struct wf_error *error);
/* A new object with a list of names for each identifying detail of the entries, or NULL. */
json_t *application_identifiers_open(const struct intake *intake, const char *id,
                                     struct wf_error *error);

/* A new object with the time `at` which the last round of review ended, and an outline of its entries.  It is empty
 * if no such outline is kept, and NULL after a failure. */
json_t *application_reviewed_open(const struct intake *intake, const char *id,
                                  const struct application_state *state, struct wf_error *error);
/* How the entry differs from that outline, as a new object; `shifted` lists the competencies that it gained or lost.
 * NULL: there is nothing to compare. */
json_t *application_entry_change(const json_t *reviewed, const struct application_entry *entry,
                                 json_t *details);

/* Whether a person whom someone else typed in has been erased.  That text is sealed under the
 * typist's key and so survives, but must not be shown.  Without an association, only an erasure
 * everywhere counts. */
int application_named_is_erased(const struct intake *intake, const char *person,
                                const char *association, bool *is_erased,
                                struct wf_error *error) WF_MUST_CHECK;
/* Takes an erased supervisor's name and address out of one entry's details, which may be NULL. */
int application_details_hide_erased(const struct intake *intake, const char *supervisor,
                                    const char *association, json_t *details,
                                    struct wf_error *error) WF_MUST_CHECK;

/* Tells the versions of a sealed text apart, and is never 0. */
int32_t application_digest(const char *sealed);

/* The codes of the sections on which an advisor comments, by their stored index. */
extern const char *const application_sections[APPLICATION_SECTIONS];
int32_t application_section_named(const char *code); /* -1: there is none */
/* Like application_details_open, with the words of each comment under its section.  They are still sealed. */
json_t *application_advice_find(const struct intake *intake, const struct application_state *state,
                                struct wf_error *error);

#endif
