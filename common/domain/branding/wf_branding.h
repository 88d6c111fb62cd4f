/* wf_branding.h - how an association shows itself: name, logo, color, contact, language, and its own email texts.
 * The policy gives the defaults, and what the workspace sets wins.  Intake keeps that (services/intake/staff/branding);
 * gateway, courier, and staff read it here, and their Redis users may read {intake:*}:x:h:branding:*.
 *
 * `intake` is always a store of service WF_INTAKE. */
#ifndef WF_BRANDING_H
#define WF_BRANDING_H

#include "wf_branding_data.h"
#include "wf_store.h"

/* The policy's defaults alone. */
void wf_branding_default(const struct wf_association *association, struct wf_branding *branding);
/* The branding as of now, in one round trip, or two for an inactive registry.  On an error, *branding has the defaults. */
int wf_branding_read(struct wf_store *intake, const struct wf_association *association,
                     struct wf_branding *branding, struct wf_error *error) WF_MUST_CHECK;

/* A cache, so that pages need not read the store each time. Zero-initialize it; it owns no
 * memory. */
struct wf_brandings {
    struct wf_kept_branding {
        char id[WF_ID_MAX + 1];
        wf_time until;
        struct wf_branding branding;
    } kept[WF_ASSOCIATIONS_MAX];
};
/* The branding as of a second ago at most; `now` is monotonic.  Never fails: while the store is away (or NULL), it is
 * the last one read, or the defaults.  It lives as long as `branding`. */
const struct wf_branding *wf_brandings_of(struct wf_brandings *brandings, struct wf_store *intake,
                                          const struct wf_association *association, wf_time now);

/* Appends the logo's file, or nothing if there is none. */
int wf_branding_logo(struct wf_store *intake, const char *association, struct wf_buffer *picture,
                     struct wf_error *error) WF_MUST_CHECK;
/* "image/png" or "image/jpeg"; NULL for anything else, which is never stored.  SVG could carry scripts. */
const char *wf_branding_logo_type(struct wf_bytes picture);

/* The page on privacy and accessibility is kept like a letter of this name.  privacy_texts.def has its standard text. */
#define WF_BRANDING_PRIVACY "privacy-page"
/* The ID of the aggregate that keeps an association's own text of one letter in one language. */
void wf_branding_wording_id(const char *association, const char *letter, const char *language,
                            char id[static WF_ID_MAX + 1]);
/* What is kept under that ID.  Appends the text in use, written like a file of deploy/mail, or nothing if the
 * standard text is in use.  `has_draft` may be NULL. */
int wf_branding_wording(struct wf_store *intake, const char *id, struct wf_buffer *text,
                        bool *has_draft, struct wf_error *error) WF_MUST_CHECK;

/* The hash indexes that intake writes, each in the partition of the ID that follows its name. */
/* The fields of wf_branding_fields.def, "logo", "version", "inactive-list", "own-pages", "pay-text", and "pay-link". */
#define WF_BRANDING_DETAILS "face:details:"
#define WF_BRANDING_LOGO "face:logo:"       /* "value": the file */
#define WF_BRANDING_WORDING "face:wording:" /* "value": the text in use; "draft": there is one */
/* In partition 0, written by deploy/state.sh into a new store: each association whose policy had an inactive
 * registry from the first day.  No one there needs to confirm it. */
#define WF_BRANDING_INACTIVE_FROM_START "face:inactive-from-start"

#endif
