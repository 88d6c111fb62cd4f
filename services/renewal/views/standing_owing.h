/* standing_owing.h - the one answer to "what is missing, how much, and what is next". Pages, lists, downloads, and
 * letters show it, and work out none of it. The association must have a policy. */
#ifndef STANDING_OWING_H
#define STANDING_OWING_H

#include "standing_service.h"

/* What the person can complete now. A return is by request, and an application is for a reinstatement. */
enum standing_owed { OWED_NOTHING, OWED_RENEWAL, OWED_RETURN, OWED_APPLICATION };
enum standing_next { NEXT_NOTHING, NEXT_HOURS, NEXT_SEND, NEXT_PAY, NEXT_JOIN, NEXT_AUDIT };

struct standing_owing {
    enum standing_owed kind;
    struct standing_mail renewal; /* that is owed, or else the next one; zero if there is neither */
    unsigned lacks;               /* WF_NEED_...: all that the renewal or the return lacks */
    unsigned owes;                /* the part of that which does not wait for the office */
    unsigned awaited;             /* WF_NEED_...: all that the office has yet to confirm */
    bool is_waiting;              /* only the office's answer is missing, so no deadline runs */
    bool has_lapsed;              /* it is off the registry until the renewal is complete */
    int64_t fee_minor;            /* what the renewal or the return lacks, with any late fee */
    int64_t amount_minor;         /* to pay today: that fee if it is owed, and any debt */
    wf_date finish_by;            /* the due date, then `late_until`; never a day that has passed */
    wf_date late_until;           /* 0: there is no late period, it is over, or it waits */
    int32_t returned;             /* 1 + the index of a returned check that is not replaced; or 0 */
    bool is_fee_returned;         /* that check was for this fee, and not for an earlier one */
    enum standing_next next;      /* the person's */
};

struct standing_owing standing_owing(const struct standing_case *at);
/* The same for the renewal due on `due`, which may be a missed one or lie ahead. */
struct standing_owing standing_owing_for(const struct standing_case *at, wf_date due);
/* What the office has yet to confirm, in words that follow "their". */
struct standing_items standing_awaited_items(const struct standing_case *at,
                                             const struct standing_owing *owing);

#endif
