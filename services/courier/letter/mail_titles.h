/* mail_titles.h - what people call a letter.  The workspace and the terminal link none of the courier's code. */
#ifndef MAIL_TITLES_H
#define MAIL_TITLES_H

#include "wf_format_text.h"

#include <string.h>

#include "mail_titles_texts.def"

/* A template without a title keeps its name. */
static inline const char *mail_letter_title(const char *template)
{
    static const struct wf_value titles[] = {
#define MAIL_TITLE(name, group, title) {name, title},
#include "mail_titles.def"
#undef MAIL_TITLE
        {"address-changed", TEXT_LETTER_FORMER}, {"records-joined", TEXT_LETTER_JOINED}};
    for (size_t i = 0; i < sizeof titles / sizeof *titles; i++) {
        if (strcmp(titles[i].name, template) == 0)
            return titles[i].value;
    }
    return template;
}

#endif
