/* mail_view.h - shows a file of the sandbox's maildir as text with links.  See SPEC.md, "Sandbox mail, clock, and scores". */
#ifndef MAIL_VIEW_H
#define MAIL_VIEW_H

#include "wf_bytes.h"
#include "wf_time.h"

#include <jansson.h>

enum {
    MAIL_HEADER_MAX = 1000,
    MAIL_FILE_MAX = 200,
    MAIL_BYTES_MAX = 64 * 1024,
    MAIL_PAGE_ROWS = 50
};

struct mail {
    char file[MAIL_FILE_MAX + 1]; /* name in the maildir */
    char to[MAIL_HEADER_MAX + 1];
    char from[MAIL_HEADER_MAX + 1];
    char subject[MAIL_HEADER_MAX + 1];
    char date[MAIL_HEADER_MAX + 1];
    char asker[MAIL_HEADER_MAX + 1]; /* X-Endorse-Case: "<kind>/<id>" of what asked for it */
    wf_time changed;                 /* of the file: newest first */
};

/* Reads the headers and appends the body as UTF-8 text to *body (which may be NULL). */
void mail_read(struct wf_bytes bytes, struct mail *mail, struct wf_buffer *body);
/* True for a plain maildir file name, which cannot escape the folder. */
bool mail_file_is_valid(const char *name);

json_t *mail_list_model(const struct mail *mails, size_t count, size_t page, size_t pages,
                        size_t total);
/* URLs ("http://", "https://") become links. */
json_t *mail_model(const struct mail *mail, struct wf_bytes body);

/* Whose email it is. */
struct mail_case {
    char subject[MAIL_HEADER_MAX + 16];    /* "application/<id>" or "person/<id>" */
    char association[MAIL_HEADER_MAX + 1]; /* of a person's standing; otherwise "" */
};
/* Returns false if no portal may read the email, such as an exam reader's. */
bool mail_case_of(const struct mail *mail, struct mail_case *found);
/* The email as a portal reads it. */
json_t *mail_json(const struct mail *mail, const struct mail_case *its_case, struct wf_bytes body);

#endif
