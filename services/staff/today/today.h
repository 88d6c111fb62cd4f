/* today.h - the lines of Today, for its page and its daily email. */
#ifndef TODAY_H
#define TODAY_H

#include "staff_visit.h"

/* Each line has what staff_todo was given, and "line", the number by which an account remembers it. */
struct today_lines {
    json_t *open, *aside; /* most urgent first */
    bool is_whole;        /* every area could be read */
};

struct today_lines today_gather(struct page *page);
/* Adds a link below the newest line.  With a new `key`, a line that was set aside is back; NULL leaves it aside. */
void today_add_link(struct page *page, const char *key, const char *label, const char *url);
/* 0: this is the first visit. */
wf_time today_visit_before(const struct page *page);

#endif
