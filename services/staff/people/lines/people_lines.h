/* people_lines.h - Today's lines about endorsed people.  See SPEC.md, "Today". */
#ifndef PEOPLE_LINES_H
#define PEOPLE_LINES_H

#include "people/people.h"

/* ---- people_deadlines.c ---- */
extern const struct staff_deadline people_deadlines[]; /* ends with a row without a name */
/* Those who have this deadline in Today's span of days.  NULL: not yet. */
GPtrArray *people_deadline_ids(struct page *page, const char *list);

/* ---- people_lines.c ---- */
void people_lines_today(struct page *page);
/* Like people_list, but with the field "line" only those whom Today counts on that line. */
GPtrArray *people_list_on_line(struct page *page, const char *list);

#endif
