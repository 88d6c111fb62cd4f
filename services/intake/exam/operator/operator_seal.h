/* operator_seal.h - checking operators' seals where an act is taken in. */
#ifndef OPERATOR_SEAL_H
#define OPERATOR_SEAL_H

#include "intake.h"
#include "operator_core.h"

#include "endorse/v1/exam.pb-c.h"

/* wf_handler.seal for operators' acts: verifies the seal and fills in `checked`.  Fails with WF_DENIED
 * if the seal is missing, invalid, or not from an active operator. */
intake_seal_f operator_seal_act;
/* Verifies the seal of a question, as operator_seal_act does for an act. */
int operator_check(const struct intake *intake, const char *type, const struct wf_address *self,
                   const ProtobufCMessage *act, const Endorse__V1__OperatorSeal *seal,
                   struct intake_paper_signer *signer, struct wf_error *error);
/* Fails with WF_DENIED if the operator was added as the person who wrote this paper. */
int operator_check_not_writer(const struct intake *intake, const char *id, const char *handle,
                              struct wf_error *error) WF_MUST_CHECK;

/* The IDs of all current and former operators, for g_strfreev(); NULL if the store fails. */
char **operator_ids(const struct intake *intake, struct wf_error *error);
/* Reads an operator, and what they would be as a signer.  An unknown one has the state NONE. */
int operator_load(const struct intake *intake, const char *id, struct operator_state *state,
                  struct intake_paper_signer *signer, struct wf_error *error) WF_MUST_CHECK;

struct person_state;
/* Reads a person's record, following any joins, and leaves the final record's ID in `id`. */
int operator_load_record(const struct intake *intake, char id[static WF_ID_MAX + 1],
                         struct person_state *state, struct wf_error *error) WF_MUST_CHECK;

#endif
