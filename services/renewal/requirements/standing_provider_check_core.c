/* Hours with a provider whom the coordinator has yet to check. They do not count, but no one is
 * asked for them again, audited, or lapsed because of them. */
#include "standing_rules.h"

/* Peers need no endorsement. */
bool standing_is_unchecked(const struct standing_activity *activity)
{
    return (activity->provider_categories & WF_PROVIDER_UNCHECKED) != 0 && !activity->peer;
}

bool standing_has_unchecked(const struct standing *standing)
{
    return ANY(one, activities, standing, standing_is_unchecked(one));
}

void standing_trust_providers(struct standing *copy)
{
    FOR_EACH (one, activities, copy) {
        if (standing_is_unchecked(one))
            one->provider_categories = WF_PROVIDER_UNCHECKED - 1;
    }
}

struct standing_hours standing_hours_if_confirmed(const struct standing_work *work,
                                                  const struct standing_designation *one)
{
    if (!standing_has_unchecked(work->after))
        return standing_hours_for(work->policy, work->after, one, one->term.gives_rsc);
    struct standing copy = *work->after;
    standing_trust_providers(&copy);
    return standing_hours_for(work->policy, &copy, one, one->term.gives_rsc);
}

bool standing_supervision_waits(const struct standing_work *work,
                                const struct standing_designation *one)
{
    if (!standing_has_unchecked(work->after))
        return false;
    struct standing_hours hours = standing_hours_if_confirmed(work, one);
    return hours.rsc >= hours.needed.rsc && hours.rsc_months >= hours.rsc_months_needed;
}
