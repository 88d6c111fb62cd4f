/* recheck.h - the second implementation of an exam's result, computed from raw events.  It is
 * written from the rulebook and shares no source with the first, so a mistake in both must be a
 * mistake in the rulebook.  The release gate calls it.
 * See deploy/manual/rulebook/exams.md, "The exact rules". */
#ifndef RECHECK_H
#define RECHECK_H

/* Computes a result from raw events; input and output are UTF-8 JSON.  Free the answer with free().
 * Never fails: unreadable input is reported as unsound, with a reason. */
char *recheck(const char *json);

#endif
