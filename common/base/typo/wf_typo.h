/* wf_typo.h - whether one word may be a slip of the fingers for another. */
#ifndef WF_TYPO_H
#define WF_TYPO_H

#include <stddef.h>

/* Whether they are at most one edit apart: a byte added, dropped, or replaced, or two neighbors swapped. */
bool wf_is_one_edit_apart(const char *one, size_t one_length, const char *other,
                          size_t other_length);

#endif
