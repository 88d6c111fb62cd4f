/* gateway_page.h - a whole HTML page: a template of templates/ inside the layout.  Pure. */
#ifndef GATEWAY_PAGE_H
#define GATEWAY_PAGE_H

#include "wf_branding.h"
#include "wf_bytes.h"
#include "wf_error.h"
#include "wf_language.h"
#include "wf_member.h"

/* The layout around the content. */
struct gateway_frame {
    const char *title;          /* of the window, for gateway_page() */
    bool quiet;                 /* a rater's page: no links away from it */
    bool wide;                  /* tables */
    bool is_sandbox;            /* the page says so */
    bool local;                 /* links for operations are shown */
    bool sandbox;               /* ... and the one to the kept mail */
    const char *here;           /* path of the page in the main links, or NULL */
    const char *script, *style; /* the page's own files in templates/, or NULL */
    bool is_own;                /* an applicant's page, which has apply.css too */
    bool is_for_passing_on;     /* although it is quiet, its link may be shared */
    bool is_unlisted;           /* search engines should leave it out */
    bool is_embedded;           /* other sites may frame it */
    const char *picture;        /* URL for previews of a shared link, or NULL */
    /* Whose page it is, or NULL.  They hold for one run, since policies may be reloaded while a page waits. */
    const struct wf_association *policy;
    const struct wf_branding *branding;

    const char *locale;           /* NULL: the page exists only in English */
    const char *chosen, *browser; /* languages, or NULL */
    bool remembers;               /* the choice was just made, so a cookie keeps it */
    const char *path;             /* of the link to the other language; NULL: the page's own */
    char query[960];              /* of that link, up to "lang=" */
};

/* Adds all that layout.html needs but the title and the content. */
void gateway_frame_model(const struct gateway_frame *frame, json_t *model);
/* Appends the page; takes the model (and frees it).  WF_BROKEN: template and model do not fit. */
int gateway_page(const char *name, json_t *model, const struct gateway_frame *frame,
                 struct wf_buffer *html, struct wf_error *error) WF_MUST_CHECK;

/* The model of message.html, translated: a heading and one or two paragraphs.  `second` may be NULL. */
json_t *gateway_message(const struct gateway_frame *frame, const char *heading, const char *first,
                        const char *second);

/* The model of a paragraph: "parts", each with "words" or, if it stood between backticks, "code". */
json_t *gateway_paragraph(const char *text);

#endif
