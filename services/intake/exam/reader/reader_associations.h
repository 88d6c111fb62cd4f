/* reader_associations.h - whose papers an exam reader gets. */
#ifndef READER_ASSOCIATIONS_H
#define READER_ASSOCIATIONS_H

#include "conflict_tokens.h"
#include "reader_roll.h"

/* For these two, call person_check_refresh() first. */
bool reader_enroller_serves(const struct intake *intake, const struct reader_entry *reader,
                            const char *association);
bool reader_reads_for(const struct intake *intake, const struct reader_entry *reader,
                      const char *association);

/* Fills `offices` with the tokens of the reader's associations, or with none if they read for all. */
int reader_find_offices(struct intake *intake, const char *reader, struct conflict_set *offices,
                        struct wf_error *error) WF_MUST_CHECK;
/* Has each reader whose associations have changed send a new card.  This has to be polled, because a change of a
 * portal or of the policies sends no message to a reader. */
int reader_recheck_offices(struct intake *intake, struct wf_error *error) WF_MUST_CHECK;

#endif
