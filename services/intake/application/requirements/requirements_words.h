/* requirements_words.h - judged requirements become a Judgement message.  The journal keeps it, and
 * the JSON for portals and operators and the lists in letters are made from it.  Sentences are in
 * the language of the list's `locale`, which a caller may change after judging. */
#ifndef REQUIREMENTS_WORDS_H
#define REQUIREMENTS_WORDS_H

#include "requirements_core.h"
#include "wf_bytes.h"
#include "wf_judgement.h"

/* Bytes to spend on IDs.  An outcome must fit its message; `endorsectl show` names everything. */
enum { REQUIREMENTS_OUTCOME_BYTES = 3000, REQUIREMENTS_ALL_BYTES = 1 << 20 };

/* Rules and doubts are in the order of the list. lists decisions and results.  The caller frees it. */
Endorse__V1__Judgement *requirements_judgement(const struct application_state *state,
                                               const struct requirement_list *list,
                                               const char *decision, const char *result);
/* Adds `requirements` and `notCounted` to an object. */
void requirements_put_outcome(json_t *data, const struct application_state *state,
                              const struct requirement_list *list, size_t budget);

/* Appends a line for each requirement that is not met: "- 6 more hours of training (you have 24 of 30)". */
void requirements_format_missing(const struct application_state *state,
                                 const struct requirement_list *list, struct wf_buffer *out);
/* Why the item does not count, and for hours what would. */
void requirements_format_doubt(const struct application_state *state,
                               const struct requirement_list *list,
                               const struct requirement_doubt *doubt, const char *locale,
                               struct wf_buffer *out);
/* Where hours are missing, appends a line for each reason why some that were entered do not count. */
void requirements_format_uncounted(const struct application_state *state,
                                   const struct requirement_list *list, struct wf_buffer *out);
/* "a colleague"; "" for an unknown RaterRole. */
const char *requirements_role_name(int32_t role);
/* Fills an empty buffer from bits by RaterRole: "a colleague or a supervisee". */
void requirements_format_roles(uint16_t roles, struct wf_buffer *out);
void requirements_format_roles_in(uint16_t roles, const char *locale, struct wf_buffer *out);

#endif
