/* wf_documents.h - the sealed files of documents, in the state folder. */
#ifndef WF_DOCUMENTS_H
#define WF_DOCUMENTS_H

#include "wf_bytes.h"
#include "wf_error.h"

enum { WF_DOCUMENT_HEX = 32 /* digits of a shelf's ID and of a file's */ };

/* Whose documents they are: an application's, or else a person's at one association.  Unused parts are "". */
struct wf_documents_of {
    const char *application, *person, *association;
};
/* The ID of their aggregate, `intake/documents/<shelf>`.  It is a hash, so no file's name holds an ID. */
void wf_documents_shelf(struct wf_documents_of of, char shelf[static WF_DOCUMENT_HEX + 1]);

struct wf_document_location {
    const char *state_dir, *shelf, *file;
};
/* Returns once the file is on disk, or leaves nothing of it.  Any thread may call it. */
int wf_document_write(struct wf_document_location location, const uint8_t key[static 32],
                      struct wf_bytes content, struct wf_error *error) WF_MUST_CHECK;
/* Appends the content.  Fails if the file is missing, cut off, or changed. */
int wf_document_read(struct wf_document_location location, const uint8_t key[static 32],
                     struct wf_buffer *content, struct wf_error *error) WF_MUST_CHECK;
/* Whether the file is missing, or a check has found that it does not open.  Reads none of it. */
bool wf_document_is_lost(struct wf_document_location location);
/* Has the shelf checked now, and not only by the slow pass (services/admin/README.md). */
void wf_document_ask_for_check(struct wf_document_location location, const char *run_dir);
/* Deletes the file, or with the file "" all of the shelf, and what a crash left of them.  A repeat changes nothing. */
int wf_document_delete(struct wf_document_location location, struct wf_error *error) WF_MUST_CHECK;

#endif
