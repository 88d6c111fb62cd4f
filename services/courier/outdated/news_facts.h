/* news_facts.h - brings a delayed letter up to date with what its asker has noted since
 * (wf_mail_facts.h).  It reads nothing itself. */
#ifndef NEWS_FACTS_H
#define NEWS_FACTS_H

#include "news_core.h"

#include <glib.h>

struct news_facts {
    GHashTable *noted; /* member -> value */
    wf_date today;
    int32_t days_given; /* for the letter's earlier tries */
    int32_t days_late;  /* of this try; its dates have them already */
};

/* Counts the days that an earlier attempt lost.  `days_late` must be set. */
void news_facts_add_try(struct news_facts *facts, const struct effect_mail *mail, int32_t days);
/* Gives corrected categories their new titles, so that letters from before and after can be compared. */
bool news_facts_rename(const struct news_facts *facts, wf_time written, struct effect_mail *mail);
/* Rewords the letter by the facts, and adds the result to the verdict. */
void news_facts_apply(const struct news_facts *facts, wf_time written, struct effect_mail *mail,
                      struct news_verdict *verdict);
/* The same by the facts of the recipient's standing, whoever asked for the letter: it calls no one endorsed who is
 * not, and follows their choice to be listed if it `names_registry`. */
void news_facts_follow_standing(GHashTable *noted, wf_time written, bool names_registry,
                                struct effect_mail *mail, struct news_verdict *verdict);
/* Reads the deadlines from the arguments as they are printed. */
struct wf_named_days news_facts_named(struct effect_mail *mail);

#endif
