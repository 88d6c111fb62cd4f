/* wf_check.h - the check of one paper, between intake's answer, the form, and the page. The desk
 * and the workspace share it.  Nothing here is stored.  See services/desk/SPEC.md, "A redactor's
 * check". */
#ifndef WF_CHECK_H
#define WF_CHECK_H

#include "wf_bytes.h"
#include "wf_exam_form.h"
#include "wf_member.h"

#include "endorse/v1/exam.pb-c.h"

enum { CHECK_SPANS_MAX = 400 };
enum check_step { CHECK_EDIT, CHECK_WRONG, CHECK_PREVIEW, CHECK_RELEASE };

/* What the redactor wants removed.  It borrows from the paper and the post. */
struct check_choice {
    const Endorse__V1__RedactionShown *paper;
    bool chosen[CHECK_SPANS_MAX]; /* by hit */
    const char *words;            /* further passages, one a line */
    size_t span_count, added;
    Endorse__V1__RedactionSpan spans[CHECK_SPANS_MAX], *list[CHECK_SPANS_MAX];
    enum check_step step;
    struct wf_buffer mistake; /* in `words`; the caller frees it */
    bool stale; /* the proposals have changed since the post, so only `words` counts */
};

/* Fills a zeroed choice.  Without a post (the fields of page.h), the advised proposals are chosen. */
void check_choose(const Endorse__V1__RedactionShown *paper, const json_t *post,
                  struct check_choice *choice);
/* It borrows from the choice. */
Endorse__V1__CheckDone check_act(struct check_choice *choice);
/* A form's title and vignettes. */
json_t *check_form_words(const struct wf_materials *book, const char *name);
/* The model of check.html, with a box at each proposal, or of check_preview.html.  Both also need {{&form}}. */
json_t *check_model(const json_t *form, struct check_choice *choice);

#endif
