/* recheck.h - the second implementation of an exam's result, computed from raw events.  It is
 * written from SPEC.md in this folder and shares no source with the first, so a mistake in both
 * must be a mistake in the SPEC.  The release gate calls it.
 * See paper/SPEC.md, "The release gate". */
#ifndef RECHECK_H
#define RECHECK_H

/* Computes a result from raw events; input and output are UTF-8 JSON.  Free the answer with free().
 * Never fails: unreadable input is reported as unsound, with a reason.  See SPEC.md, "Input" and
 * "The result of the paper, and the output". */
char *recheck(const char *json);

#endif
