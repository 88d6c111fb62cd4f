/* exam_reading.h - what the parts of a trial run share.  Every text and list lives as long as the reading. */
#ifndef EXAM_READING_H
#define EXAM_READING_H

#include "exam_import.h"
#include "import_reading.h"
#include "wf_exam_form.h"

#include "exam_import_texts.def"

#define EXAM_OUT "out" /* the answer that leaves something out */

struct exam_prompt {
    const char *id, *title, *title_words;
    bool is_required;
    const GPtrArray *passages; /* the paragraphs and questions that the exam itself prints */
};
struct exam_form {
    const char *name, *title, *label, *introduction;
    const char *association;  /* "" for a form of the network */
    int64_t categories;       /* a bit for each category's number */
    const json_t *offered_to; /* intake's object: such bits by association */
    bool is_secret, is_early;
    int prompt_count, answer_count;
    struct exam_prompt prompts[WF_EXAM_PROMPTS_MAX];
};

/* What the files hold for an examinee: scores, and pieces of text that each answer one prompt. */
struct exam_score {
    const char *where;
    int correct;
};
struct exam_piece {
    const char *where, *text;
    int number;          /* of its prompt, from 1; or 0 */
    const char *dropped; /* the cover lines that were left out; NULL in a joined or blank answer */
    bool has_prompt;     /* the prompt's own text was left out */
};
struct examinee {
    struct exam_record record;
    const char *name, *label;
    const char *name_words, *initials, *id_words[3];
    const struct exam_form *form; /* NULL until an essay needs it */
    const char *language;         /* as a file gives it, or NULL */
    GPtrArray *scores;            /* of struct exam_score */
    GPtrArray *pieces;            /* of struct exam_piece */
    bool is_asked_about;          /* an open question may change what is theirs */
};

/* Each table leads from a text to a "group": a GPtrArray of examinees, in the roster's order. */
struct exam_index {
    GHashTable *by_id;          /* the words of an ID or an email address */
    GHashTable *by_name;        /* a whole name, in each of its spellings */
    GHashTable *by_name_word;   /* any word of a name */
    GHashTable *by_family_name; /* a word that does not begin the name, or also ends it */
    GHashTable *by_answer_mark; /* the mark of an answer on record */
};
/* For whom and which prompt the files first gave a text. */
struct exam_use {
    const struct examinee *examinee;
    int number;
    bool is_shared; /* they gave it for another examinee or prompt too */
};
struct exam_reading {
    const struct exam_terms *terms;
    json_t *trial;
    struct examinee *examinees;
    size_t count;
    struct exam_form *forms;
    size_t form_count;
    struct exam_index index;
    GHashTable *asked; /* by a question's field: its answer, or "" */
    GHashTable *uses;  /* by a piece's text: its struct exam_use */
    GPtrArray *kept, *lists;
};

/* ---- exam_roster.c ---- */
void exam_read_terms(struct exam_reading *reading); /* into `examinees` and `forms` */

/* ---- exam_questions.c ---- */
const char *exam_keep(struct exam_reading *reading, char *text); /* takes one from g_malloc */
GPtrArray *exam_list(struct exam_reading *reading, GDestroyNotify free_element);
const char *exam_format_values(struct exam_reading *reading, const char *text,
                               const struct wf_value *values, size_t count);
#define exam_format_text(reading, text, ...)                                                       \
    exam_format_values(reading, text, (const struct wf_value[]){__VA_ARGS__},                      \
                       sizeof(const struct wf_value[]){__VA_ARGS__} / sizeof(struct wf_value))
/* The beginning of a text, on one line. */
const char *exam_excerpt(struct exam_reading *reading, const char *text);
/* import_words() of its beginning, without accents. */
const char *exam_words(struct exam_reading *reading, const char *text);
const char *exam_text_at(const json_t *list, size_t index); /* "" if there is none */
/* Adds to one of the trial's lists, and lends the row. */
json_t *exam_note(struct exam_reading *reading, const char *list, const char *where,
                  const char *text);

struct exam_options {
    GPtrArray *values;  /* in the order in which they were offered */
    GHashTable *labels; /* by value */
};
struct exam_options *exam_options_new(void);
struct exam_options *exam_option(const char *value, const char *label); /* new, with this one */
void exam_options_free(struct exam_options *options);
/* Copies the value, and borrows the label.  A value that is offered again only gets the new label. */
void exam_offer(struct exam_options *options, const char *value, const char *label);

/* A question is identified by its `where` and `text`: it is asked once, and answered by those. */
struct exam_question {
    const char *where, *text;
    struct exam_options *options; /* taken.  EXAM_OUT is added. */
    const char *assumed;          /* the answer until someone gives another, or NULL */
    struct examinee *about;       /* may be NULL */
    bool takes_anyone;            /* any examinee's application is an answer too */
    const char *left_out;         /* the note for EXAM_OUT, if not the usual one */
};
/* The answer, which may be EXAM_OUT, or NULL. */
const char *exam_answer(struct exam_reading *reading, const struct exam_question *question);
/* Like exam_answer(), but for EXAM_OUT it adds a note to "left_out" and returns NULL. */
const char *exam_ask(struct exam_reading *reading, const struct exam_question *question);
bool exam_confirm(struct exam_reading *reading, struct examinee *about, const char *where,
                  const char *text);

/* ---- exam_whose.c ---- */
enum { EXAM_CLUES = 12 };
struct exam_clues {
    const GPtrArray *groups[EXAM_CLUES]; /* for each clue that fits anyone: whom it fits */
    size_t count;
    const char *summary;  /* all of them, for a question */
    const char *stranger; /* a name that is no examinee's */
    const char *path;     /* the words of a file's name, without IDs */
};
void exam_index_open(struct exam_reading *reading);
void exam_index_close(struct exam_index *index);
bool exam_is_among(const GPtrArray *group, const struct examinee *examinee);
/* The group that the whole text names by an ID, an address, or a name; or NULL. */
const GPtrArray *exam_named(struct exam_reading *reading, const char *text);
void exam_clue(struct exam_reading *reading, struct exam_clues *clues, const char *text,
               bool is_name);
/* A line that may name someone among other words, such as a page's header. */
void exam_clue_within(struct exam_reading *reading, struct exam_clues *clues, const char *line);
void exam_doubt_by_family(struct exam_reading *reading, struct exam_clues *clues, const char *line);
void exam_clues_of_path(struct exam_reading *reading, struct exam_clues *clues, const char *path);
/* The examinee whom the clues name. NULL if that is still a question, or the item is left out. */
struct examinee *exam_whose(struct exam_reading *reading, const struct exam_clues *clues,
                            const char *where);
struct examinee *exam_examinee(const struct exam_reading *reading, const char *application);

/* ---- exam_sheet.c, exam_score.c ---- */
void exam_read_sheet(struct exam_reading *reading, const json_t *sheet);
struct exam_score_cells {
    const char *correct, *percent, *items, *status;
};
#define EXAM_PASS_WORDS "pass|passed|p|aprobado|aprobada"
#define EXAM_FAIL_WORDS "fail|failed|f|notpassed|didnotpass|nopass|reprobado|reprobada|noaprobado"
bool exam_is_marked_absent(const char *words);
/* Reads "52" or "86,7" and the spaces after it, and moves on.  Below zero: there is no number. */
double exam_take_number(const char **at, int *decimals);
void exam_read_score(struct exam_reading *reading, struct examinee *examinee, const char *where,
                     const struct exam_score_cells *cells);

/* ---- exam_cover.c: what a file holds beside its answers ---- */
void exam_read_cover(struct exam_reading *reading, struct exam_clues *clues, const char *text);
enum exam_label { EXAM_NO_LABEL, EXAM_NAME_LABEL, EXAM_ID_LABEL, EXAM_OTHER_LABEL };
struct exam_line {
    enum exam_label label;
    const char *value;      /* what follows the label, or the whole line */
    const GPtrArray *named; /* whom the value names, or NULL */
};
/* Splits a line into label and value. In a table the value is on the line after its label, so
 * `above` is the previous line's label if that had no value. */
struct exam_line exam_line_of(struct exam_reading *reading, const char *line,
                              enum exam_label above);
enum exam_location { EXAM_ON_COVER, EXAM_ABOVE_ANSWER, EXAM_IN_ANSWER };
bool exam_is_cover_line(struct exam_reading *reading, const struct examinee *examinee,
                        const struct exam_line *line, enum exam_location location);
const GPtrArray *exam_passages_of(struct exam_reading *reading, const char *vignette,
                                  const char *questions);
/* Skips the prompt's own passages at the start of `text`, and returns the rest.  Appends the letter of each skipped question
 * to `letters`, as a paragraph.  Sets `is_altered` if the text begins like a passage and then differs. */
const char *exam_after_passages(const GPtrArray *passages, const char *text, GString *letters,
                                bool *is_altered);
const char *exam_after_introduction(const struct exam_form *form, const char *text);

/* ---- exam_letters.c ---- */
const char *exam_after_letter(const char *text);
char exam_letter_in(const char *heading); /* the "b" of "Vignette 1b", or 0 */
/* Letters that are a line of their own, or all that begin a line. */
enum exam_letters { EXAM_LONE_LETTERS, EXAM_ALL_LETTERS };
char *exam_without_letters(const char *text, enum exam_letters which); /* a new text */
/* migrations/: a new list of the text's marks with and without its letters, and whether the essays on record lack
 * only those. */
GStrv exam_marks_of(const char *text);
bool exam_lack_only_letters(const struct examinee *examinee, const char *const *texts,
                            const char *language);

/* ---- exam_essay.c ---- */
void exam_read_document(struct exam_reading *reading, const json_t *file);
/* The prompt that a heading names, from 1; or 0. */
int exam_prompt_of(struct exam_reading *reading, const char *heading);
struct exam_essay {
    const char *where, *text;
    int number;          /* of its prompt, if that is known from outside the text; or 0 */
    const char *form;    /* as a file gives it, or "" */
    bool has_cover;      /* it is a whole file, so it may begin with a cover */
    const char *heading; /* the words that gave `number`, or "" */
    int columns;         /* the highest number among a sheet's essay columns, or 0 */
};
void exam_read_essay(struct exam_reading *reading, struct examinee *examinee,
                     const struct exam_essay *essay);
/* If a prompt has no answer, asks whether it was left blank or is part of another answer. False if
 * the question is open, or the essays are left out. */
bool exam_settle_lacking(struct exam_reading *reading, const struct examinee *examinee,
                         unsigned number, const char *title);

/* ---- exam_choice.c ---- */
const struct exam_form *exam_form_named(const struct exam_reading *reading, const char *name);
/* NULL if that is still a question, or the essay is left out. */
const struct exam_form *exam_form_for(struct exam_reading *reading, struct examinee *examinee,
                                      const struct exam_essay *essay);
bool exam_is_required(const struct exam_form *form, int number);
bool exam_is_placeholder(const char *text);
/* The prompts whose answers go in, as bits by their numbers.  0 if a question is open, or the essays are left out. */
unsigned exam_settle_choice(struct exam_reading *reading, const struct examinee *examinee);

/* ---- exam_markup.c ---- */
char *exam_without_markup(const char *text); /* a new text */
bool exam_has_markup(const char *text);

/* ---- exam_prose.c ---- */
/* A new text that intake accepts: every break is a line feed, and invisible characters are gone. */
char *exam_tidy(const char *text);
size_t exam_word_count(const char *text);
/* "en", "es", or NULL if the words do not tell. */
const char *exam_language_of(const char *text);
/* Whether it looks as if it was saved in one encoding and read in another. */

#endif
