/* material.h - the shell around material_core.h. */
#ifndef MATERIAL_H
#define MATERIAL_H

#include "material_core.h"
#include "own_case.h"

#define MATERIAL_DRAFTS "materials:drafts:" /* and a scope: ID -> its row of the list, as JSON */

extern const struct wf_machine material_machine;
extern const char *const material_part_names[MATERIAL_PARTS];

int material_read(const struct wf_fields *fields, void *state, struct wf_error *error);
void material_write(const void *state, struct wf_fields *fields);
intake_seal_f material_seal, material_seal_adopted;
intake_decode_f material_decode;
/* A part as it is stored, which is sealed for an exam. */
struct wf_bytes material_stored(const struct material_content *content, enum material_part part);
/* A new string with the part's words; NULL if its seal does not open. */
char *material_open(const struct intake *intake, const char *id,
                    const struct material_content *content, enum material_part part);

/* The part of wf_domain.admit that checks the role for an act on a version. */
int material_admit(const struct own *own, const struct wf_staff_request *request,
                   struct wf_error *error) WF_MUST_CHECK;
intake_answer_f material_answer, materials_answer;

#endif
