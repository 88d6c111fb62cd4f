/* renew_ethics.h - the Code of Ethics and the agreement, for the pages on which they are signed. */
#ifndef RENEW_ETHICS_H
#define RENEW_ETHICS_H

#include "gateway.h"

/* These are for a page that has its association. */

/* The text that is signed now.  NULL only for an agreement, if no folder of the setting ethics_dir has one. */
const struct wf_material *gateway_text_to_sign(struct page *page, enum wf_material_kind kind);
/* The association's day on which a text was published, or 0 for a file. */
wf_date gateway_published_on(const struct page *page, const struct wf_material *text);
/* A new model of ethics_text.html, with `title` and `version`, in the page's language if the text has that.  `level` is that of
 * its headings. */
json_t *gateway_ethics(const struct page *page, const struct wf_material *text, int level);

#endif
