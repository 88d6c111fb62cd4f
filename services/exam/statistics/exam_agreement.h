/* exam_agreement.h - counting readers' agreement in groups of papers, for the registrar and for the chief reader. */
#ifndef EXAM_AGREEMENT_H
#define EXAM_AGREEMENT_H

#include "exam_service.h"

#include <jansson.h>

/* Calls `take` for each of these papers that exists, in their order. */
int agreement_each_paper(const struct exam_service *service, const json_t *handles,
                         void (*take)(void *context, const struct paper *paper), void *context,
                         struct wf_error *error) WF_MUST_CHECK;
/* The last seat that locked a sheet in this place in the first round, which no appeal or withdrawal changes; or NULL. */
const struct paper_seat *agreement_first_seat(const struct paper *paper, int32_t place);
/* Notes in a group, which is {forms, criteria}, how far apart a paper's readers were on one score. */
void agreement_count(json_t *group, const char *score, int32_t gap, int32_t tolerance);
/* Adds a full group to the {forms, criteria: {id: {papers, same, near}}} of its rubric. */
void agreement_add_group(json_t *rubric, const json_t *group);
/* The member of this name, which is added as an empty object if it is missing. */
json_t *agreement_member(json_t *object, const char *name);

/* exam_partners.c: the chief reader's answer, or NULL on failure. */
json_t *exam_partners(const struct exam_service *service, const json_t *asked,
                      struct wf_error *error);

#endif
