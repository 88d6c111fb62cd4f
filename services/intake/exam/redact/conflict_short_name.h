/* conflict_short_name.h - the beginning of an employer's name that stays the same however people write it.
 * See SPEC.md, "Conflict tokens". */
#ifndef CONFLICT_SHORT_NAME_H
#define CONFLICT_SHORT_NAME_H

#include "wf_bytes.h"

/* Appends the short name, folded and run together.  Returns false if the name has only common words, and so has
 * none. */
bool conflict_short_name(const char *employer, struct wf_buffer *short_name);

#endif
