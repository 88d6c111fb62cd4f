/* news_other_letters.h - finds the other letters from one asker to one person, for news_core.h. */
#ifndef NEWS_OTHER_LETTERS_H
#define NEWS_OTHER_LETTERS_H

#include "courier.h"
#include "news_core.h"
#include "wf_people.h"
#include "wf_worker.h"

#include "endorse/v1/internal.pb-c.h"

/* A letter is in the index from its request until its removal. */
void effect_news_plan(const struct effect_event *event, const struct effect *after, bool is_removed,
                      struct wf_plan *plan);
/* Keeps the days that a try has just reported as lost, in case the letter is sent again. */
void effect_news_keep_days(const char *id, const struct effect *after, struct wf_plan *plan);
/* Updates the letter's arguments.  Reads the store only for a letter that has waited, corrects another, or says
 * that its recipient is endorsed. */
int effect_news_judge(struct courier *courier, const char *id, struct effect *effect,
                      struct news_verdict *verdict, struct wf_error *error) WF_MUST_CHECK;
/* Follows joins to the recipient's surviving record.  Without a join, the ID in `joined` stays empty. */
int effect_news_joined(struct courier *courier, const struct effect_mail *mail,
                       struct wf_person_card *joined, struct wf_error *error) WF_MUST_CHECK;
Endorse__V1__NamedDays effect_news_named(struct wf_named_days days);

#endif
