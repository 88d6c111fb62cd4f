/* wf_exam_form.h - the forms of the exam's second part: prompts, rubric and comment bank, read from
 * deploy/exam/forms.  intake takes the allow-list of redaction and the texts of the letter from
 * them, the desk shows them; the rule pack that a form names settles disagreements. */
#ifndef WF_EXAM_FORM_H
#define WF_EXAM_FORM_H

#include "wf_error.h"
#include "wf_exam_criteria.h"
#include "wf_material.h"

#include <stddef.h>
#include <stdint.h>

enum {
    WF_EXAM_PROMPTS_MAX = 6,
    WF_EXAM_NAMES_MAX = 24, /* of one prompt */
    WF_EXAM_NAME_MAX = 60,
    WF_EXAM_LEVELS_MAX = 11,
    WF_EXAM_COMMENTS_MAX = 40,
    WF_EXAM_ID_MAX = 40,
    WF_EXAM_TITLE_MAX = 120,
    WF_EXAM_TEXT_MAX = 10000,   /* bytes of a vignette, and of its questions */
    WF_EXAM_ANSWER_MAX = 60000, /* bytes of all answers together */
    WF_EXAM_REMARK_MAX = 1000,  /* bytes of a remark on one criterion */
    WF_EXAM_REMARKS_MAX = 4000  /* bytes of the notes on the whole paper */
};

/* Something to answer; the order is that of EssaySubmitted.answers. */
struct wf_exam_prompt {
    char id[WF_EXAM_ID_MAX + 1];
    char title[WF_EXAM_TITLE_MAX + 1];
    char vignette[WF_EXAM_TEXT_MAX + 1]; /* paragraphs, separated by an empty line */
    char question[WF_EXAM_TEXT_MAX + 1];
    /* Invented people and places of the vignette: never redacted. */
    char names[WF_EXAM_NAMES_MAX][WF_EXAM_NAME_MAX + 1];
    int32_t name_count;
    bool is_required; /* among those that an examinee chooses */
};

struct wf_exam_criterion {
    char id[WF_EXAM_ID_MAX + 1]; /* "trait1" */
    char title[WF_EXAM_TITLE_MAX + 1];
    char guidance[1201]; /* may be empty */
    int32_t min, max;
    int32_t floor; /* its minimum: a combined score below it fails the paper; 0: none */
    char levels[WF_EXAM_LEVELS_MAX][601]; /* what each score means, from least to most */
};

/* A sentence that a reader can choose for the writer's results letter. */
struct wf_exam_comment {
    char id[WF_EXAM_ID_MAX + 1];
    char criterion[WF_EXAM_ID_MAX + 1];
    char text[401];
};

struct wf_exam_form {
    const struct wf_material *material; /* whose it is, and since when */
    char name[WF_EXAM_ID_MAX + 1];      /* with its version: what the messages call `form` */
    char title[WF_EXAM_TITLE_MAX + 1];
    char language[9];
    char rule_pack[WF_EXAM_ID_MAX + 1];
    char introduction[4001]; /* may be empty */
    uint16_t categories;     /* bit 1 << proto enum Category */
    struct wf_exam_prompt prompts[WF_EXAM_PROMPTS_MAX];
    int32_t prompt_count;
    int32_t answer_count; /* how many of the prompts an examinee answers */
    struct wf_exam_criterion criteria[WF_EXAM_CRITERIA_MAX];
    int32_t criterion_count;
    int32_t pass_percent;      /* 0: that of the rule pack */
    bool has_rubric_in_letter; /* the result's letter quotes the sentence for each score */
    struct wf_exam_comment comments[WF_EXAM_COMMENTS_MAX];
    int32_t comment_count;
};

/* Fills the material from its sources, for wf_materials.h.  WF_CONFIG names file, line, and reason. */
int wf_exam_form_parse(struct wf_material *material, const struct wf_materials *others,
                       struct wf_error *error) WF_MUST_CHECK;
/* NULL if there is none. */
const struct wf_exam_form *wf_exam_form_named(const struct wf_materials *book, const char *name);
/* Their indexes in the form, or -1. */
int32_t wf_exam_prompt_find(const struct wf_exam_form *form, const char *id);
int32_t wf_exam_criterion_find(const struct wf_exam_form *form, const char *id);
int32_t wf_exam_comment_find(const struct wf_exam_form *form, const char *id);

/* The length of the "a)", "(ii)", "1b.", or "2." with which a line begins; or 0. */
size_t wf_exam_letter_length(const char *text);

/* A hash by which an import knows essays again without reading those on record. */
enum { WF_EXAM_MARK = 24 };
void wf_exam_essays_mark(const char *form, const char *language, const char *const *answers,
                         size_t count, char mark[static WF_EXAM_MARK + 1]);

#endif
