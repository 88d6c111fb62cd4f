/* papers.h - the chief reader's papers, and the committee's. */
#ifndef PAPERS_H
#define PAPERS_H

#include "staff_page.h"

#include "endorse/v1/exam.pb-c.h"

#include "papers_texts.def"

#define PAPERS_OWNER "exam/office/papers"

/* These give a new model, or NULL while it has not come.  The list is this page's rows of a kind. */
json_t *papers_ask_list(struct page *page, const char *kind);
json_t *papers_ask_one(struct page *page, const char *view);
/* The exam form of this name; NULL while it has not come, or if its file was removed. */
const json_t *papers_ask_form(struct page *page, const char *form);
/* What exam's answer has sealed, opened by intake: {sheets: [{feedback, note}], edited}, each text a
 * list of {text, isName}.  Unless readers' names are marked, they are hidden.  NULL: not yet. */
json_t *papers_ask_words(struct page *page, const json_t *paper, bool marks_names);
/* {reader: name} for the office's own readers among the {reader} rows in this member of each holder. */
const json_t *papers_ask_names(struct page *page, const json_t *holders, const char *member);
/* A new array with a tab for each kind that the list has counted. */
json_t *papers_tabs(struct page *page, const json_t *list, const char *current);

page_f papers_list, papers_show, papers_direct, papers_call;
page_f committee_list, committee_show;
page_f papers_feedback, papers_agreement;

#endif
