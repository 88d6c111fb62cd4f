/* exam_import.h - turns a testing vendor's files into the scores and essays of a sitting.  No I/O.
 * See SPEC.md, "Imports". */
#ifndef EXAM_IMPORT_H
#define EXAM_IMPORT_H

#include "wf_member.h"
#include "wf_unpack_file.h"

/* ---- exam_files.c: what is kept of the uploads, which is far smaller than they are ---- */

struct exam_files {
    /* {name, where}, and a `fault`, a `text` with `leftOut` and `margins`, or one sheet's `rows` of {number, cells, note}. */
    json_t *list;
    struct wf_unpacking unpacking;
    size_t size;
};
void exam_files_add(struct exam_files *files, const char *name, struct wf_bytes file);
/* Compresses the list for the next form to carry. Bytes that do not unpack give an empty list. */
void exam_files_pack(const json_t *list, struct wf_buffer *packed);
json_t *exam_files_unpack(struct wf_bytes packed);

/* ---- exam_roster.c: what is on record about an examinee ---- */

struct exam_part {
    bool is_on_record, is_wanted;
    bool was_absent; /* ask only of a part that is not on record */
};
struct exam_record {
    const char *id, *exam_id, *person, *name, *email, *association, *category_name;
    int64_t category;
    struct exam_part part_one, essays;
    int64_t correct, items;             /* of the score on record */
    int64_t questions, pass_mark;       /* of Part One */
    const char *sitting_form;           /* the form that they were scheduled with, or "" */
    const char *form, *essays_language; /* of the essays that they handed in */
    const char *essays_mark;            /* NULL until intake has been asked for it */
    const json_t *answer_marks;         /* intake's list, by prompt */
    const json_t *earlier_marks;        /* intake's list for the previous attempt */
    bool is_earlier;                    /* they have gone on to a retake */
    bool has_result, has_lost_essays, is_endorsed, can_correct;
};
/* Reads a row of a sitting's roster, and borrows from it. */
struct exam_record exam_record_of(const json_t *row);

/* ---- exam_trial.c ---- */

struct exam_terms {
    wf_date on;
    const json_t *
        examinees; /* intake's rows, with `categoryName`, `passMark`, `essaysMark`, `answerMarks`, and `earlierMarks` */
    /* {name, title, label, association, categories, offeredTo: {association: categories}, prompts: [title], isSecret, isEarly}.
     * Without either flag, a form also has an `introduction`, the bits of the `required` prompts, the `spare` count of prompts that stay
     * unanswered, and lists by prompt: `promptIds`, `texts` (vignettes), and `questions`. */
    const json_t *forms;
    const json_t *answers; /* by a question's `field`: a list with the `value` of an option */
};
/* The model of the trial run's page, as a new object of lists:
 *   refused, left_out, remarks   {where, text}, and the `id` of an examinee whose page has the remedy
 *   questions                    {field, where, text, options, is_open, is_assumed, takes_anyone}
 *   scores, essays               what is ready: {id, examId, name, replaces}, and {where, correct, items, before} or
 *                                {form, language, answers: [{prompt, promptId, where, text, dropped, has_prompt}]}
 *   known, missing               {where: a name, text: the parts} that are on record already, or awaited afterward
 *   everyone                     {where: an application, text}: the further options of a question that `takes_anyone` */
json_t *exam_trial(const json_t *files, const struct exam_terms *terms);

#endif
