/* wf_ethics_text.h - a code of ethics or an agreement as people read it, on a page or in a letter. */
#ifndef WF_ETHICS_TEXT_H
#define WF_ETHICS_TEXT_H

#include "wf_ethics.h"

/* Appends the text, without its title, as HTML for ethics.css.  `level` is that of its headings.  Lists nest,
 * which a template could not express. */
void wf_ethics_html(const struct wf_ethics *code, int level, struct wf_buffer *html);
/* Appends it as plain text, with a line of "=" below each heading. */
void wf_ethics_plain(const struct wf_ethics *code, struct wf_buffer *text);

#endif
