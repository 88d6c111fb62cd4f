/* person_import_ids.h - the ID that a row of an association's list gets, in the workspace and in
 * the terminal.  The number on a list is the association's own, so it never leads to someone else's
 * record. */
#ifndef PERSON_IMPORT_IDS_H
#define PERSON_IMPORT_IDS_H

#include "intake.h"
#include "person_directory.h"

#include <jansson.h>

struct person_number {
    char id[WF_ID_MAX + 1];
    char owner[WF_ID_MAX + 1]; /* who of the association has the number under another name, or "" */
    bool
        is_of_number; /* the number itself or an ID made from it; otherwise made from name and address */
};

/* `row` is {id, name, email}.  The directory must be fresh (person_directory.h). */
int person_number_of(struct intake *intake, const char *association, const json_t *row,
                     struct person_number *number, struct wf_error *error) WF_MUST_CHECK;
/* The row's "bare" name, which has no letters after it, or else its "name". */
const char *person_row_name(const json_t *row);
/* What only an operator may know.  Answers {rows: [{id, answer, name, email, seeksNamesake}]} with {rows: [{id, answer,
 * namesake}]}, each of them {isThere, isListed, isOwn, isErased, others}.  A namesake is a stranger to the association, and
 * also has {id, hasEmail}. */
intake_answer_f person_numbers_answer;

#endif
