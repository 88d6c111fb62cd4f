/* shipped_policies.h - the policies of deploy/policy, read once. */
#ifndef SHIPPED_POLICIES_H
#define SHIPPED_POLICIES_H

#include "wf_policy.h"

#include <stdio.h>
#include <stdlib.h>

/* Lives as long as the program.  Call it from main() too, so that Check's forked tests share one reading. */
static inline struct wf_policy_book *shipped_policies(void)
{
    static struct wf_policy_book *book;
    struct wf_error error = {0};
    if (!book && wf_policy_open(WF_SOURCE_DIR "/deploy/policy", &book, &error) != 0) {
        (void)fprintf(stderr, "%s\n", error.text);
        abort();
    }
    return book;
}

/* Whether hours count whose provider held a qualifying endorsement, or was vetted, on the day of the hours. */
static inline bool provider_counts(const struct wf_association *association, wf_date started,
                                   wf_date given, bool endorsed, bool vetted)
{
    struct wf_rsc_rule rule = wf_policy_rsc_rule(association, started, given);
    return endorsed || rule.anybody || (vetted && rule.vetted);
}

#endif
