/* mail_format1.h - letters that programs of data format 1 asked for, and that still wait or are
 * retried.  Their arguments have codes and one-line lists where the templates expect words. */
#ifndef MAIL_FORMAT1_H
#define MAIL_FORMAT1_H

#include "effect_core.h"
#include "wf_policy.h"

/* Rewrites such arguments, and leaves any other letter as it is.  `edition` may be NULL. */
void mail_format1_reword(struct effect_mail *mail, const struct wf_edition *edition,
                         const char *locale);

#endif
