/* person_plan.h - what a person's plan and story share with their pages of links. */
#ifndef PERSON_PLAN_H
#define PERSON_PLAN_H

#include "intake.h"
#include "person_core.h"

#include "endorse/v1/internal.pb-c.h"

#include <jansson.h>

int person_plan(void *service, const void *before, const void *event, struct wf_verdict verdict,
                const void *after, const void *effects, struct wf_plan *plan,
                struct wf_error *error);
void person_format_event(const void *event, const char *locale, struct wf_buffer *out);
void person_format_waiting(const void *policy, const void *state, struct wf_buffer *out);
void person_format_link(const struct person_link *link, bool ended, struct wf_buffer *out);
/* Adds the link's role and association to the facts and sends them. */
void person_send_facts(struct wf_plan *plan, const Endorse__V1__PersonFacts *facts,
                       const struct person_link *link);
void person_send_moved(struct wf_plan *plan, const char *person, const struct person_link *link,
                       bool is_erased);
json_t *person_standing_json(const struct person_standing *standing);
json_t *person_links_json(const struct person_link *links, int32_t count);

/* ---- pages of links (links/links_plan.c) ---- */
extern const struct wf_machine page_machine;
intake_decode_f page_decode;
/* "<person>.<number>" */
void page_id(const char *person, int32_t number, char id[static WF_ID_MAX + 1]);

/* The job that destroys a key carries an association, "" for all, or this value for a record that
 * an import's Undo removed. */
#define PERSON_REMOVED "/"

#endif
