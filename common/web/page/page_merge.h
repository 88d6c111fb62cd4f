/* page_merge.h - keeps a form that edits something from overwriting a newer change.
 *
 * The form has <input type="hidden" name="seen-fields" value="{{seen_fields}}">, with a digest of each field as it was
 * stored when the form was drawn.  That tells who changed what:
 *   only the form changed a field      its value is saved
 *   only someone else did              the newer value takes its place among the fields that were sent
 *   both did, to different values      a problem of that field; sent again, the form's value is saved
 * A form without the hidden field is taken as it is. */
#ifndef PAGE_MERGE_H
#define PAGE_MERGE_H

#include "page.h"

#define PAGE_SEEN_FIELD "seen-fields"

/* Call it before the fields are read, also for a GET.  Returns the hidden field's value.  It takes `stored`, which has a
 * member for each field: a text as the form would show it, a list of chosen codes, or, for a field that does not start
 * with what it replaces, {"words"} that name that. */
const char *page_merge(struct page *page, json_t *stored);
/* Only the hidden field's value.  Borrows `stored`. */
const char *page_seen(struct page *page, json_t *stored);
/* Whether the form may be saved.  False if the record has changed since the form was drawn
 * (`is_overtaken`), unless this same form changed it, as in a double click. */
bool page_passes(struct page *page, bool is_overtaken);

#endif
