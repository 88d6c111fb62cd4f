/* news_core.h - whether a letter that has waited is still true, judged by the other letters from
 * its asker to its recipient.  Pure. */
#ifndef NEWS_CORE_H
#define NEWS_CORE_H

#include "effect_core.h"

#include <stddef.h>

/* Sets of topics; news.def explains them. */
struct news_row {
    uint32_t announces, ends, corrects;
};

struct news {
    struct news_row row;
    wf_time written; /* by its asker's clock */
    bool may_have_left;
    bool announces_opening;     /* a correction that also says that the renewal is open */
    const char *categories;     /* the endorsements that it is about; "" for all */
    char matter[WF_ID_MAX + 1]; /* the one rater, review, payment, or entry, or "" */
};

struct news_verdict {
    bool is_dropped;
    bool is_overtaken;          /* a newer letter may arrive before it */
    bool lacks_original;        /* it corrects a letter that never left */
    bool is_extended;           /* a newer letter gives more time */
    bool is_old;                /* it was written a day ago or more */
    bool is_changed;            /* a category that it named was corrected, or is gone */
    bool has_moved, has_passed; /* its deadline */
    wf_date missed_on;          /* a day that it names passed while it waited; 0: none did */
};

/* NULL if news.def lacks the template. */
const struct news_row *news_row_of(const char *template_name);
/* Without `written` and `may_have_left`.  The result borrows from `mail`. */
struct news news_of(const struct effect_mail *mail);
/* Whether the letter is pointless once its endorsements are gone. */
bool news_needs_endorsement(const struct effect_mail *mail);
/* Whether the letter says that its recipient is endorsed, renewed, or on the registry. */
bool news_says_endorsed(const struct effect_mail *mail);
/* Whether the letter is about a renewal that is still to be done. */
bool news_is_about_renewing(const struct effect_mail *mail);
/* Whether the letter is pointless once its application is closed. */
bool news_needs_application(const struct effect_mail *mail);
/* Whether the letter is pointless once its deadline has passed. */
bool news_only_asks(const struct effect_mail *mail);
struct news_verdict news_judge(const struct news *letter, const struct news *others, size_t count);

#endif
