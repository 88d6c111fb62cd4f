/* mail_template.h - the texts of mails and what may be filled into them. */
#ifndef MAIL_TEMPLATE_H
#define MAIL_TEMPLATE_H

#include "wf_bytes.h"
#include "wf_error.h"
#include "wf_format_text.h"

struct mail_templates; /* all of them, immutable */

struct mail_template {
    const char *name;
    bool never_resends; /* do not resend after an unknown result */
    bool has_link;
    const char *arguments; /* names, separated by spaces; "name?" may be left out */
    char *text;            /* the file, cut at its line ends where needed */
    const char *subject;
    const char *body;
    const struct mail_template *spanish; /* NULL: there is none */
};

/* The placeholders that a letter must never lose: link, privacy, and words.  Ends with NULL. */
extern const char *const mail_template_needed[];

/* Reads and checks every template of templates.def, and its Spanish in es/.
 * One that the folder lacks keeps its shipped text.
 * WF_CONFIG names the file, the line, and the fix. */
int mail_templates_load(struct mail_templates **templates, const char *folder,
                        struct wf_error *error) WF_MUST_CHECK;
void mail_templates_free(struct mail_templates **templates);
/* NULL if there is none of that name. */
const struct mail_template *mail_template_find(const struct mail_templates *templates,
                                               const char *name);

/* Whether the template's body, or its subject, may have this placeholder. */
bool mail_template_allows(const struct mail_template *which, const char *name, bool in_subject);
/* Points subject and body into which->text, which must have the shape of a file. */
void mail_template_split(struct mail_template *which);

/* Walks the argument names of a template: *at begins as template->arguments.  False at the end. */
bool mail_template_next_argument(const char **at, char *name, size_t size, bool *optional);

/* Fills the empty buffers as wf_format_text does; the lines of the body end in LF. */
void mail_template_render(const struct mail_template *which, const struct wf_value *values,
                          size_t count, struct wf_buffer *subject, struct wf_buffer *body);

#endif
