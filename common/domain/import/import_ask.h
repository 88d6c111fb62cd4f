/* import_ask.h - what the owners say about a list's rows, for the workspace and the terminal.  Both ask the same
 * questions and read the answers here, so they cannot disagree about whose a row is or what renewal would refuse. */
#ifndef IMPORT_ASK_H
#define IMPORT_ASK_H

#include "import_acts.h"

struct import_source {
    /* Asks a StaffQuestion, takes the arguments, and lends the answer.  NULL: it has not come. */
    json_t *(*ask)(void *context, enum wf_message owner, const char *view, json_t *arguments);
    void *context;
    const struct wf_association *policy; /* may be NULL */
};

/* Takes `arguments`, and asks about its "rows" a few at a time.  Returns a new array with one answer for each, or
 * NULL if any is missing. */
json_t *import_ask_rows(const struct import_source *source, enum wf_message owner, const char *view,
                        json_t *arguments);
/* A new {id, name, email}, with "" for a text that no record could hold. */
json_t *import_row_json(const struct import_row *row, const char *id);
/* For each row, what intake finds among the association's people.  As import_ask_rows(). */
json_t *import_ask_matches(const struct import_source *source, const struct import_list *list);
/* Reads one of those answers, and borrows from it. */
struct import_match import_match_of(const struct import_answers *answers,
                                    const struct import_row *row, const json_t *found);
/* Sets `is_held` and `is_endorsed` of each row, and leaves out the endorsements that renewal would refuse.  False,
 * with nothing changed, if an answer is missing. */
bool import_judge_standings(const struct import_source *source,
                            const struct import_answers *answers, struct import_list *list);

#endif
