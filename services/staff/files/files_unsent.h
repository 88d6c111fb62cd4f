/* files_unsent.h - marks the emails of a person or a file that ended without leaving.
 * See services/courier/SPEC-delays.md, "Letters that were not sent". */
#ifndef FILES_UNSENT_H
#define FILES_UNSENT_H

#include "files.h"

/* `emails` are lines of files_add_line() with the template's name as "letter", and a rater's number as "request".
 * Sets "unsent" on those of this asker, or "unsent_unknown" on the model if the courier does not answer. */
void files_mark_unsent(struct page *page, json_t *model, json_t *emails, const char *kind,
                       const char *id);
/* For the line of a log's step that has "failed".  files_mark_unsent() turns it to "resent" once a retry has left. */
void files_mark_failed(json_t *line, const json_t *step);

#endif
