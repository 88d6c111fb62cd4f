/* recheck.h - the second implementation of an exam's result, computed from raw events.  It is
 * written from SPEC.md in this folder and shares no source with the first, so a mistake in both must
 * be a mistake in the SPEC.  The release gate calls it (SPEC 6.5, E4). */
#ifndef RECHECK_H
#define RECHECK_H

/* SPEC 7.1 in, SPEC 7.4 out; both UTF-8 JSON.  The answer is freed by the caller with free().  Never
 * fails: what cannot be read is unsound, with one sentence why. */
char *recheck(const char *json);

#endif
