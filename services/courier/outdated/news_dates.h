/* news_dates.h - what a delay does to each date in a letter. */
#ifndef NEWS_DATES_H
#define NEWS_DATES_H

#include "effect_core.h"

enum news_date { NEWS_DATE_NONE, NEWS_DATE_MOVES, NEWS_DATE_FIXED, NEWS_DATE_FACT };

enum news_date news_date_of(const char *template_name, const char *argument);
/* The first day that was still to come when the letter was written and is over now; 0: there is none. */
wf_date news_date_missed(const struct effect_mail *mail, wf_date written_on, wf_date today);

#endif
