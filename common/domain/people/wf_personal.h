/* wf_personal.h - free text about a person, sealed so that erasure destroys it.
 * See proto/SPEC.md, "Personal data".
 *
 * A text's key is derived from up to three secrets in intake's store, and is gone when any of them is:
 *
 *   s:person:<person>                          the person's own key
 *   s:texts:person/<person>/<association>      at one association
 *   s:texts:application/<application>          of one application
 *
 * A mark, s:texts:erased/..., stays in place of a destroyed secret.  It keeps the secret from being made anew, and
 * hides what earlier releases stored in the clear.
 *
 * A sealed text is one line of ASCII that names its owner, "sealed:<person>/<association>/<application>/<base64url>".
 * So it travels in the field that held the text, and cores copy and compare it without opening it. */
#ifndef WF_PERSONAL_H
#define WF_PERSONAL_H

#include "wf_error.h"
#include "wf_sealed_text.h"
#include "wf_store.h"

#include <jansson.h>

/* Whom a text is about.  Each part may be empty, but an association counts only with a person. */
struct wf_about {
    char person[WF_ID_MAX + 1];
    char association[WF_ID_MAX + 1];
    char application[WF_ID_MAX + 1];
};

/* Appends the sealed text, and makes the secrets that are missing from `fresh` (intake only).  Appends nothing
 * after an erasure.  The same text gives the same bytes, so a repeat is recognized. */
int wf_personal_seal(struct wf_store *intake, const uint8_t master_key[static 32],
                     const struct wf_about *about, const char *text, const uint8_t fresh[static 32],
                     struct wf_buffer *sealed, struct wf_error *error) WF_MUST_CHECK;

/* Does wf_store_foresee() for every secret and mark that sealing or opening reads. */
void wf_personal_foresee(struct wf_store *intake, const struct wf_about *about);

/* Appends the text, or nothing where its key was destroyed.  What is not sealed is appended as it is. */
int wf_personal_open(struct wf_store *intake, const uint8_t master_key[static 32],
                     const char *sealed, struct wf_buffer *text,
                     struct wf_error *error) WF_MUST_CHECK;

/* Replaces each member, a sealed JSON object, with that object, or with an empty one where its key was destroyed.
 * Those of one owner share the round trips for their key. */
int wf_personal_open_objects(struct wf_store *intake, const uint8_t master_key[static 32],
                             json_t *sealed, struct wf_error *error) WF_MUST_CHECK;

/* Marks the narrowest part of `about` as erased, and destroys its secret (intake only).  That stays in the store's
 * log until wf_store_rewrite().  A repeat changes nothing. */
int wf_personal_forget(struct wf_store *intake, const struct wf_about *about,
                       struct wf_error *error) WF_MUST_CHECK;

/* Removes the erasure mark of a staff account that is invited again, so that it can get a new key.
 * Texts sealed under the old key stay unreadable. */
int wf_personal_admit(struct wf_store *intake, const char *account,
                      struct wf_error *error) WF_MUST_CHECK;

/* Whether any part of `about` was erased.  One round trip. */
int wf_personal_is_erased(struct wf_store *intake, const struct wf_about *about, bool *is_erased,
                          struct wf_error *error) WF_MUST_CHECK;

/* False: the text is not sealed. */
bool wf_personal_owner(const char *sealed, struct wf_about *about);

/* ---- wf_personal_show.c: for readers ----
 * `about` is the owner of what an earlier release stored in the clear; a sealed text names its own. */

/* Appends the text, or WF_ERASED_TEXT.  Appends nothing of another association than that of `about`. */
int wf_personal_show(struct wf_store *intake, const uint8_t master_key[static 32],
                     const struct wf_about *about, const char *stored, struct wf_buffer *text,
                     struct wf_error *error) WF_MUST_CHECK;

/* Appends a coordinator's note or words, or nothing after an erasure.  `what` is the scope of an older
 * encoding, which common/migrations/personal_encodings.c reads. */
int wf_personal_open_words(struct wf_store *intake, const uint8_t master_key[static 32],
                           const struct wf_about *about, const char *what, const char *stored,
                           struct wf_buffer *text, struct wf_error *error) WF_MUST_CHECK;

/* Appends the location beside a name on the registry.  common/migrations/personal_encodings.c also reads its older
 * encoding. */
int wf_personal_open_location(struct wf_store *intake, const uint8_t master_key[static 32],
                              const char *person, const char *stored, struct wf_buffer *location,
                              struct wf_error *error) WF_MUST_CHECK;

/* Does wf_personal_show() in place to each "reason" in the tree that a person wrote.  A code of ours has a "text" beside it. */
int wf_personal_reveal(struct wf_store *intake, const uint8_t master_key[static 32],
                       const struct wf_about *about, json_t *json,
                       struct wf_error *error) WF_MUST_CHECK;

/* Like wf_personal_reveal(), for JSON text. Appends the result to `shown`. */
int wf_personal_reveal_text(struct wf_store *intake, const uint8_t master_key[static 32],
                            const struct wf_about *about, const char *json, struct wf_buffer *shown,
                            struct wf_error *error) WF_MUST_CHECK;

/* Appends a packed Outcome as its portal reads it. */
int wf_personal_reveal_outcome(struct wf_store *intake, const uint8_t master_key[static 32],
                               struct wf_bytes outcome, struct wf_buffer *shown,
                               struct wf_error *error) WF_MUST_CHECK;

#endif
