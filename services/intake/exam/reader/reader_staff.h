/* reader_staff.h - keeps staff from reading the papers that their role rules out.  SPEC 12.1. */
#ifndef READER_STAFF_H
#define READER_STAFF_H

#include "conflict_tokens.h"

/* Adds all tokens of the person as a reader: those of their staff roles and of their record. */
int reader_tokens(struct intake *intake, const char *person, struct conflict_set *set,
                  struct wf_error *error) WF_MUST_CHECK;

/* Tells an account that its person has changed, or was erased.  Nothing retries this. */
void reader_touch(const struct intake *intake, const char *reader, char *person, bool erased);

/* A job: has this reader (NULL: every reader) gather again if their tokens are out of date.  Failures are logged. */
void reader_recheck(struct intake *intake, const char *reader);

#endif
