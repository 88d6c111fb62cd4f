/* mail_own_wording.h - an association's own text in place of a template's. */
#ifndef MAIL_OWN_WORDING_H
#define MAIL_OWN_WORDING_H

#include "mail_template.h"

/* How the workspace lists a letter. */
struct mail_title {
    const char *name, *group, *title;
};
/* Row n of mail_titles.def; NULL past the last. */
const struct mail_title *mail_title_at(size_t n);
/* NULL: associations cannot reword this letter. */
const struct mail_title *mail_title_of(const char *name);

/* Makes *own from a text that is written like a file; free own->text.  If the text cannot be used, returns
 * false, leaves *own alone, and writes a sentence for its author into the empty `problem`. */
bool mail_wording_take(const struct mail_template *standard, const char *text,
                       struct mail_template *own, struct wf_buffer *problem);

#endif
