/* mail_history.h - uses the relay's answers to other letters to tell whether a refusal is about us.  Pure.
 * SPEC 5.1. */
#ifndef MAIL_HISTORY_H
#define MAIL_HISTORY_H

#include "wf_mailer.h"

enum { MAIL_HISTORY_DOMAINS = 3, MAIL_HISTORY_DOUBTS = 64 };

/* Starts empty with the program; forgetting costs a letter one extra attempt. */
struct mail_history {
    uint64_t accepted; /* letters that the relay took */
    char refusal[WF_MAIL_DETAIL];
    uint64_t domains[MAIL_HISTORY_DOMAINS]; /* that got `refusal` since the last accepted letter */
    unsigned domain_count;
    struct mail_doubt {
        uint64_t letter, accepted; /* as it was when the letter was refused */
    } doubts[MAIL_HISTORY_DOUBTS]; /* the oldest is forgotten first */
    unsigned next_doubt;
};

/* An unclear refusal counts as a dead address only after the relay has accepted another letter, and never
 * while everyone gets the same refusal. */
enum wf_mail_result mail_history_judge(struct mail_history *history, const char *id, const char *to,
                                       const struct wf_mail_answer *answer);
/* Whether this refusal is reason enough to say that no mail leaves. */
bool mail_history_is_sure(const struct mail_history *history, const struct wf_mail_answer *answer);

#endif
