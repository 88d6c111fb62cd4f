/* mail_html.h - a letter's text once more as simple HTML: no images, nothing fetched. */
#ifndef MAIL_HTML_H
#define MAIL_HTML_H

#include "wf_bytes.h"

struct mail_html {
    const char *locale, *sender, *color, *subject;
    const char *body;    /* lines end in LF; an empty one ends a paragraph */
    const char *trusted; /* only URLs in this text become links, so that a name cannot inject one */
    const char *link, *button; /* the secure link or "", and the words of its button */
};
/* Appends a whole document. */
void mail_html_write(const struct mail_html *letter, struct wf_buffer *html);

#endif
