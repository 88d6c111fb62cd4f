/* relay_refusals.h - uses the relay's answers to other letters to tell whether a refusal is about
 * us.  Pure. */
#ifndef RELAY_REFUSALS_H
#define RELAY_REFUSALS_H

#include "wf_mailer.h"

enum { RELAY_REFUSALS_DOMAINS = 3, RELAY_REFUSALS_DOUBTS = 1024 };

struct mail_domains {
    uint64_t digests[RELAY_REFUSALS_DOMAINS];
    unsigned count;
};

/* Starts empty with the program; forgetting costs a letter one extra attempt. */
struct relay_refusals {
    uint64_t accepted; /* letters that the relay took */
    char refusal[WF_MAIL_DETAIL];
    struct mail_domains alike;  /* domains that got `refusal` since the last accepted letter */
    uint64_t open_domain;       /* of the last accepted letter */
    struct mail_domains closed; /* domains refused while only `open_domain` got mail */
    struct mail_doubt {
        uint64_t letter, accepted;   /* the ID's digest; `accepted` at its refusal */
        uint64_t blocked;            /* its address, once the refusal proved to be about it alone */
    } doubts[RELAY_REFUSALS_DOUBTS]; /* the oldest is forgotten first */
    unsigned next_doubt;
};

/* A refusal that may be about one recipient counts as a failed attempt only after the relay has
 * accepted another letter, and never while everyone is refused.  `to` is the recipient's
 * address. */
enum wf_mail_result relay_refusals_judge(struct relay_refusals *history, const char *id,
                                         const char *to, const struct wf_mail_answer *answer);
/* Whether this refusal is reason enough to say that no mail leaves. */
bool relay_refusals_is_sure(const struct relay_refusals *history,
                            const struct wf_mail_answer *answer);
/* Whether a judged answer refuses us, and not perhaps one recipient alone. */
bool relay_refusals_is_about_us(const struct relay_refusals *history,
                                const struct wf_mail_answer *answer);

#endif
