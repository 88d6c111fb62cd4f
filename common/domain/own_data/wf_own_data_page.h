/* wf_own_data_page.h - what the pages that hand out a person's copy share. */
#ifndef WF_OWN_DATA_PAGE_H
#define WF_OWN_DATA_PAGE_H

#include "page.h"
#include "wf_own_data.h"

/* A source's `read_rating`, whose context is the page. */
json_t *wf_own_data_read_rating(void *context, const char *to, uint32_t request);

struct wf_own_data_file {
    const char *name, *type, *text;
};
/* As JSON if the field "format" says so.  Otherwise it draws held.html, which the program must embed. */
struct wf_own_data_file wf_own_data_file(struct page *page, const json_t *data,
                                         const char *person_name);
/* Answers with that file as a download, for a person who fetches their own copy. */
void wf_own_data_send(struct page *page, const json_t *data, const char *person_name);

#endif
