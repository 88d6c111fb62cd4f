/* wf_held_page.h - what the pages that hand out a person's copy share. */
#ifndef WF_HELD_PAGE_H
#define WF_HELD_PAGE_H

#include "page.h"
#include "wf_held.h"

/* A source's `read_rating`, whose context is the page. */
json_t *wf_held_read_rating(void *context, const char *to, uint32_t request);

struct wf_held_file {
    const char *name, *type, *text;
};
/* As JSON if the field "format" says so.  Otherwise it draws held.html, which the program must embed. */
struct wf_held_file wf_held_file(struct page *page, const json_t *held, const char *person_name);

#endif
