/* mail_branding.h - what the association decides about a letter: branding, language, and text. */
#ifndef MAIL_BRANDING_H
#define MAIL_BRANDING_H

#include "courier.h"
#include "mail_template.h"
#include "wf_branding.h"

struct mail_look {
    const struct wf_association *association; /* NULL: its policy file is gone */
    struct wf_branding branding;
    const char *locale;
    const struct mail_template *standard; /* in that language; NULL: there is no such template */
    struct mail_template own;             /* used if it has a text */
};

/* Fills `look` from the policy and the shipped texts, ignoring the workspace's settings. */
void mail_look_standard(const struct courier *courier, const struct effect_mail *mail,
                        struct mail_look *look);
/* Includes the workspace's settings, cached for a second.  Valid until the next call.  NULL: the
 * store cannot be read. */
const struct mail_look *mail_look_of(struct courier *courier, const struct effect_mail *mail,
                                     struct wf_error *error);
/* Empties the cache. */
void mail_looks_forget(struct courier *courier);

#endif
