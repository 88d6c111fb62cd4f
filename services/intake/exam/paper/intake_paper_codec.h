/* intake_paper_codec.h - the paper's stored fields and events.  Stored: "head", one field for each
 * collection item, and the sealed "answers" and "text". */
#ifndef INTAKE_PAPER_CODEC_H
#define INTAKE_PAPER_CODEC_H

#include "intake.h"
#include "intake_paper_core.h"

#include "endorse/v1/exam.pb-c.h"
#include "wf_payload.h"

extern const struct wf_machine intake_paper_machine;

int intake_paper_read(const struct wf_fields *fields, void *state, struct wf_error *error);
void intake_paper_write(const void *state, struct wf_fields *fields);
intake_decode_f intake_paper_decode;

/* Storage for a message's rows, which borrow from the state.  Both functions return its `list`. */
struct intake_paper_token_rows {
    Endorse__V1__ConflictToken rows[INTAKE_PAPER_TOKENS], *list[INTAKE_PAPER_TOKENS];
};
struct intake_paper_hit_rows {
    Endorse__V1__RedactionHit rows[INTAKE_PAPER_HITS], *list[INTAKE_PAPER_HITS];
};
Endorse__V1__ConflictToken **intake_paper_pack_tokens(const struct intake_paper_token *tokens,
                                                      int32_t count,
                                                      struct intake_paper_token_rows *room);
Endorse__V1__RedactionHit **intake_paper_pack_hits(const struct intake_paper_state *state,
                                                   const struct intake_paper_hit *hits,
                                                   int32_t count,
                                                   struct intake_paper_hit_rows *room);
/* Copies at most `max` tokens of a message, and returns how many. */
int32_t intake_paper_take_tokens(struct wf_payload_reader *reader,
                                 Endorse__V1__ConflictToken **from, size_t count,
                                 struct intake_paper_token *to, size_t max);
/* Reads the verified signer from the journaled payload.  Fails with WF_INVALID if the seal was never
 * checked. */
int intake_paper_take_signer(const Endorse__V1__SealChecked *checked,
                             const Endorse__V1__OperatorSeal *seal,
                             struct intake_paper_signer *signer, struct wf_error *error);

#endif
