/* badge_dates_core.h - the dates in the credential of an active endorsement.  Pure.  See SPEC.md, "Credentials". */
#ifndef BADGE_DATES_CORE_H
#define BADGE_DATES_CORE_H

#include "person_core.h"
#include "wf_policy.h"

enum { BADGE_PUBLIC_DAYS = 7 };

struct badge_dates {
    wf_time awarded, from, until; /* awardedDate, validFrom, and validUntil */
};
/* Of the holder's copy. */
struct badge_dates badge_dates(const struct wf_policy_book *book,
                               const struct wf_association *association,
                               const struct person_standing *standing, wf_time now);
/* The day of `awardedDate`: that of the endorsement or, if it is not known, the day since which it has been active. */
wf_date badge_awarded_on(const struct person_standing *standing);
/* Of the copy that anyone can download, for an endorsement that was awarded on that day. */
struct badge_dates badge_public_dates(const struct wf_policy_book *book,
                                      const struct wf_association *association, wf_date awarded_on,
                                      wf_time now);

/* The `valid_from` to store when a report turns `was` into `reported`.  `was` is all zeros for a new standing. */
wf_time badge_next_valid_from(const struct wf_policy_book *book, const struct person_standing *was,
                              const struct person_standing *reported, wf_time now);
/* Makes each of the person's credentials newer. */
void badge_note_new_name(const struct wf_policy_book *book, struct person_state *person,
                         wf_time now);

#endif
