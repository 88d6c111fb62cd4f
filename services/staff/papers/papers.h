/* papers.h - the chief reader's papers, and the committee's.  See services/exam/office/SPEC.md. */
#ifndef PAPERS_H
#define PAPERS_H

#include "staff_page.h"

#include "endorse/v1/exam.pb-c.h"

#include "papers_texts.def"

#define PAPERS_OWNER "exam/office/papers"

/* These give a new model, or NULL while it has not come.  The list is this page's rows of a kind. */
json_t *papers_ask_list(struct page *page, const char *kind);
json_t *papers_ask_one(struct page *page, const char *view);
/* A new array with a tab for each kind that the list has counted. */
json_t *papers_tabs(struct page *page, const json_t *list, const char *current);

page_f papers_list, papers_show, papers_direct, papers_call;
page_f committee_list, committee_show;

#endif
