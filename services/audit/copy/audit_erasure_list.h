/* audit_erasure_list.h - the file `erasures`, which lists what a restore must not undo.  See
 * SPEC.md, "The list of erasures". */
#ifndef AUDIT_ERASURE_LIST_H
#define AUDIT_ERASURE_LIST_H

#include "audit_record.h"
#include "wf_error.h"
#include "wf_journal.h"

/* The prefix of the idempotency key with which a restore repeats a revocation. A repeat is not a
 * new decision, so it is not listed. */
#define AUDIT_REPEATED "again-"

/* Lists the line if it is an erasure or a change of access. Call it before the line is copied: a
 * crash may then list something twice, but misses nothing. */
int audit_list_note(int folder, const struct audit_line *location,
                    const Endorse__V1__JournalLine *line, struct wf_error *error) WF_MUST_CHECK;

#endif
