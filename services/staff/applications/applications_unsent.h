/* applications_unsent.h - marks the emails of a person or a file that have not left. */
#ifndef APPLICATIONS_UNSENT_H
#define APPLICATIONS_UNSENT_H

#include "applications.h"

/* `emails` are lines of applications_add_line() with the template's name as "letter", and a rater's number as "request".
 * Marks those of this asker, and returns the courier's letters, also those that have no line.
 * Sets "unsent_unknown" on the model if the courier is paused or does not answer. */
const json_t *applications_mark_unsent(struct page *page, json_t *model, json_t *emails,
                                       const char *kind, const char *id);
/* Sets "is_marked", and one of "unsent", "is_queued", and "failed". */
void applications_mark_as(json_t *line, const json_t *letter);
/* For the line of a log's step that has "failed".  applications_mark_unsent() turns it to "resent" once a retry has left. */
void applications_mark_failed(json_t *line, const json_t *step);

#endif
