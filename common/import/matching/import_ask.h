/* import_ask.h - what the owners say about a list's rows, for the workspace and the terminal.  Both ask the same
 * questions and read the answers here, so they cannot disagree about whose a row is or what renewal would refuse. */
#ifndef IMPORT_ASK_H
#define IMPORT_ASK_H

#include "import_person_and_events.h"

struct import_source {
    /* Asks a StaffQuestion, takes the arguments, and lends the answer.  NULL: it has not come. */
    json_t *(*ask)(void *context, enum wf_message owner, const char *view, json_t *arguments);
    void *context;
    const struct wf_association *policy; /* may be NULL */
    const char *currency;
    const struct wf_table *table; /* the list's cells */
    /* Is told how far each round of questions has come.  May be NULL. */
    void (*show_progress)(void *context, size_t done, size_t all);
};

/* Takes `arguments`, and asks about its "rows" a few at a time.  Returns a new array with one answer for each, or
 * NULL if any is missing. */
json_t *import_ask_rows(const struct import_source *source, enum wf_message owner, const char *view,
                        json_t *arguments);
/* A new {id, name, bare, email}, with "" for a text that no record could hold. */
json_t *import_row_json(const struct import_row *row, const char *id);
/* What intake finds among the association's people for each import_row_json() of `rows`, which it takes.  As import_ask_rows(). */
json_t *import_ask_people(const struct import_source *source, enum import_kind kind, json_t *rows);
/* The same for each row of a list, with what tells namesakes apart. */
json_t *import_ask_matches(const struct import_source *source, enum import_kind kind,
                           const struct import_list *list);
/* Reads one of those answers, and borrows from it. */
struct import_match import_match_of(const struct import_answers *answers,
                                    const struct import_row *row, const json_t *found);
/* The ID of the supervisor whom `typed` names. If there is not exactly one, it is "", *problem is
 * the text to show, and *similar fills its {{name}}. NULL: intake did not answer. */
const char *import_ask_supervisor(const struct import_source *source, const char *typed,
                                  const char **problem, const char **similar);
/* The name of the endorsement {category, ageLine}. */
const char *import_title(const struct import_source *source, const struct import_answers *answers,
                         const json_t *endorsement);

/* The steps of a trial, in order.  Each is false, with nothing changed, if an answer is missing. */
typedef bool import_judge_f(const struct import_source *source,
                            const struct import_answers *answers, struct import_list *list);
/* Gives each row its person and its supervisor, or a question. */
import_judge_f import_judge_people;
/* Sets `is_held` and `is_endorsed` of each row, and leaves out the endorsements that renewal would refuse. */
import_judge_f import_judge_standings;
/* Compares memberships, payments, and hours with those on record, and finds the fee that a payment is for. */
import_judge_f import_judge_entries;
/* Asks about payments that may be for another renewal, and leaves out those that renewal would refuse. */
import_judge_f import_judge_fees;
/* Asks the questions that import_judge_standings() left in `whose.doubt`. Call it last, so that no
 * one answers about a row that is then refused. */
void import_ask_corrections(struct import_list *list);

/* Adds notes to the rows, such as "comes in as lapsed", and leaves out those with nothing new. */
void import_add_notes(struct import_list *list);

#endif
