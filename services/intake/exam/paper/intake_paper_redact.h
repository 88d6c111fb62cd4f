/* intake_paper_redact.h - redacts all answers of a paper.  See SPEC.md, "Redaction". */
#ifndef INTAKE_PAPER_REDACT_H
#define INTAKE_PAPER_REDACT_H

#include "intake_paper_core.h"
#include "intake_paper_record.h"
#include "wf_exam_form.h"
#include "wf_lists.h"

struct redact_result {
    bool unattended;       /* set by the caller: no one will check, so uncertain passages go too */
    const char *terms;     /* set by the caller: the association's own terms, or NULL */
    bool crowded;          /* there was no room for every proposal */
    struct wf_buffer text; /* packed PaperText */
    int32_t hit_count;
    struct intake_paper_hit hits[INTAKE_PAPER_HITS];
    uint32_t lengths[INTAKE_PAPER_PROMPTS]; /* of the answers as they were written, by prompt */
};
#define COUNT_OF_hits hit_count

/* The answer to the form's prompt with this index and ID, or NULL if the writer chose others. */
const char *intake_paper_answer_to(const Endorse__V1__EssaySubmitted *essay, int32_t index,
                                   const char *id);

void redact_learn_writer(struct redact_dictionary *dictionary,
                         const struct intake_paper_record *writer);
void redact_learn_companion(struct redact_dictionary *dictionary,
                            const struct intake_paper_record *person);

/* Finds dictionary matches and writes the text with certain and accepted ones replaced.  A redactor's
 * earlier decisions still apply. */
void redact_essay(const struct redact_dictionary *dictionary, const struct wf_exam_form *form,
                  const struct intake_paper_state *state, const Endorse__V1__EssaySubmitted *essay,
                  struct redact_result *result);
/* Wipes and frees the text. */
void redact_result_fini(struct redact_result *result);

#endif
