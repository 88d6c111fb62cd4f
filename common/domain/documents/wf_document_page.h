/* wf_document_page.h - how any page (page.h) lists, takes, gives, and removes documents.  Intake decides who may. */
#ifndef WF_DOCUMENT_PAGE_H
#define WF_DOCUMENT_PAGE_H

#include "page.h"
#include "wf_documents.h"

#include "endorse/v1/internal.pb-c.h"

#define DOCUMENT_ACT(name) ENDORSE__V1__DOCUMENT_ACT_KIND__DOCUMENT_ACT_##name
enum { WF_DOCUMENT_MAX = 8 * 1024 * 1024 };

struct wf_document_visit {
    struct page *page;
    struct wf_documents_of of;
    const char *portal;    /* who asks, unless staff do; else "" */
    const char *reviewer;  /* their ID, if a reviewer asks; else "" */
    const char *applicant; /* their ID, if they ask on their own pages; else NULL */

    /* Set when a function below has failed.  If a function returns false or NULL and this is not
     * set, the page is only waiting for an answer. */
    struct wf_document_failure {
        unsigned status; /* of HTTP; 0: none */
        const char *field, *reason, *text;
    } failure;
    const char *file_name; /* of several files, the one that the failure is about; else NULL */
};

/* An object with the list "documents". */
json_t *wf_documents_list(struct wf_document_visit *visit);

struct wf_document_upload {
    const char
        *id; /* the same upload with the same ID is stored once; NULL: the content makes the ID */
    const char *kind;  /* a name of the enum DocumentKind */
    const char *entry; /* or "" */
};
/* Stores the form's field "file", and returns the document once it is as durable as an accepted
 * event.  It uses page_stash() and page_await_work(), so the caller cannot use them. */
json_t *wf_document_add(struct wf_document_visit *visit, struct wf_document_upload upload);
/* A form may have several files in this field instead.  None is stored unless all are of a kind that we take. */
#define WF_DOCUMENT_FILES "file[]"
/* The index, from 0, of the file that this run of the page stores. */
unsigned wf_document_turn(struct page *page);
/* How many of the form's files, up to the current one, were already stored and undamaged. */
unsigned wf_document_repeats(struct page *page);
/* Call this when the current file is dealt with.  Returns true if it was the last; otherwise the
 * page runs again for the next file. */
bool wf_document_next_file(struct page *page);
/* What to say of a form that the server refused for its size, before any page saw it. */
const char *wf_document_too_large(void);
/* REMOVE or RESTORE. */
bool wf_document_change(struct wf_document_visit *visit, const char *id,
                        Endorse__V1__DocumentActKind kind);
/* Records the read, and then answers with the file as an attachment. */
bool wf_document_send(struct wf_document_visit *visit, const char *id);

#endif
