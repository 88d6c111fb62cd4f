/* news_present.h - gives a standing's letter that has waited the present amounts and missing items. */
#ifndef NEWS_PRESENT_H
#define NEWS_PRESENT_H

#include "news_core.h"

#include <glib.h>

/* `noted` has the asker's facts.  Nothing changes unless WF_FACT_PRESENT is newer than `written`. */
void news_present_apply(GHashTable *noted, wf_time written, struct effect_mail *mail,
                        struct news_verdict *verdict);
/* Gives the letter about a wait its text for someone who has lapsed.  Call it last, for every letter. */
void news_present_choose_template(struct effect_mail *mail);

#endif
