/* wf_personal.h - free text about a person, sealed so that erasure destroys it.  SPEC 6.
 *
 * A text's key is derived from up to three secrets in intake's store, and is gone when any of them is:
 *
 *   s:person:<person>                          the person's own key        wf_people_forget()
 *   s:texts:person/<person>/<association>      at one association          wf_personal_forget()
 *   s:texts:application/<application>          of one application          wf_personal_forget()
 *
 * A sealed text is one line of ASCII that names its owner, "sealed:<person>/<association>/<application>/<base64url>".
 * So it travels in the field that held the text, and cores copy and compare it without opening it. */
#ifndef WF_PERSONAL_H
#define WF_PERSONAL_H

#include "wf_error.h"
#include "wf_sealed_text.h"
#include "wf_store.h"

/* Whom a text is about.  Each part may be empty, but an association counts only with a person. */
struct wf_about {
    char person[WF_ID_MAX + 1];
    char association[WF_ID_MAX + 1];
    char application[WF_ID_MAX + 1];
};

/* Appends the sealed text, and makes the secrets that are missing from `fresh` (intake only).  The caller sees to
 * it that nobody it names is erased.  The same text gives the same bytes, so a repeat is recognized. */
int wf_personal_seal(struct wf_store *intake, const uint8_t master_key[static 32],
                     const struct wf_about *about, const char *text, const uint8_t fresh[static 32],
                     struct wf_buffer *sealed, struct wf_error *error) WF_MUST_CHECK;

/* Appends the text, or nothing where its key was destroyed.  What is not sealed is appended as it is. */
int wf_personal_open(struct wf_store *intake, const uint8_t master_key[static 32],
                     const char *sealed, struct wf_buffer *text,
                     struct wf_error *error) WF_MUST_CHECK;

/* Destroys one secret: the application's if `about` names one, or else the person's at the association (intake
 * only).  A missing one counts as success.  It stays in the store's log until wf_store_rewrite(). */
int wf_personal_forget(struct wf_store *intake, const struct wf_about *about,
                       struct wf_error *error) WF_MUST_CHECK;

#endif
