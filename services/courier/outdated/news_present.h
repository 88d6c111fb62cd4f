/* news_present.h - gives a standing's letter that has waited the present amounts and missing items. */
#ifndef NEWS_PRESENT_H
#define NEWS_PRESENT_H

#include "news_core.h"

#include <glib.h>

/* `noted` has the asker's facts.  Nothing changes unless WF_FACT_PRESENT is newer than `written`. */
void news_present_apply(GHashTable *noted, wf_time written, struct effect_mail *mail,
                        struct news_verdict *verdict);

#endif
