/* desk_check.h - a redactor's check of one paper, between intake's answer, the form, and the page.
 * Nothing here is stored.  DESK 6. */
#ifndef DESK_CHECK_H
#define DESK_CHECK_H

#include "desk_view.h"

enum { CHECK_SPANS_MAX = 400 };

/* What the redactor wants removed.  It borrows from the paper and the post. */
struct check_choice {
    const Endorse__V1__RedactionShown *paper;
    bool chosen[CHECK_SPANS_MAX]; /* by hit */
    const char *words;            /* further passages, one a line */
    size_t span_count, added;
    Endorse__V1__RedactionSpan spans[CHECK_SPANS_MAX];
    struct wf_buffer mistake; /* in `words`; the caller frees it */
    bool stale;               /* the post was about other hits, so only its words count */
};

/* Fills a zeroed choice.  Without a post (the fields of page.h), every new proposal is chosen. */
void check_choose(const Endorse__V1__RedactionShown *paper, const json_t *post,
                  struct check_choice *choice);
/* The answers with a box at each proposal, or, as a preview, as readers would get them. */
json_t *check_model(const struct wf_exam_form *form, const struct check_choice *choice,
                    bool preview);
json_t *check_list_model(const struct wf_exam_book *book, const Endorse__V1__RedactionPage *page);

#endif
