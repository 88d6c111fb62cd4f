/* reader_knows.h - whom a reader knows and where they work: sealed, opened, and as tokens. */
#ifndef READER_KNOWS_H
#define READER_KNOWS_H

#include "conflict_tokens.h"
#include "intake.h"
#include "reader_core.h"

#include <jansson.h>

/* wf_handler.seal of ReaderDetailsSet. */
intake_seal_f reader_knows_seal;
/* Decrypts the lists into "knownPeople" and "workplaces"; an empty list is left out. */
int reader_knows_open(const struct intake *intake, const struct reader_knows *knows, json_t *object,
                      struct wf_error *error) WF_MUST_CHECK;
int reader_knows_tokens(const struct intake *intake, const struct reader_knows *knows,
                        struct conflict_set *set, struct wf_error *error) WF_MUST_CHECK;

#endif
