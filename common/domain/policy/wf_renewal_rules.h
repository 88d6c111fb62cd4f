/* wf_renewal_rules.h - rules about a renewal's hours that other programs must foresee as renewal applies them. */
#ifndef WF_RENEWAL_RULES_H
#define WF_RENEWAL_RULES_H

#include "wf_policy.h"

/* Whether supervision that began on `given` counts for a `category` that was applied for on `started`.  `categories` has a bit for
 * each Category that the provider held on all of its days, and bit 0 if they were vetted. */
bool wf_policy_provider_counts(const struct wf_association *association, int category,
                               wf_date started, wf_date given, unsigned categories);
/* Takes away the hours from which a first renewal is `exempt` (WF_NEED_... bits). */
void wf_policy_exempt_hours(struct wf_renewal_hours *hours, unsigned exempt);

#endif
