/* rules_timeline.h - the days and the renewals from which an association's rules may differ. */
#ifndef STAFF_RULES_TIMELINE_H
#define STAFF_RULES_TIMELINE_H

#include "wf_fees.h"

#include <glib.h>

struct rules_period {
    wf_date day;           /* its first day, or the due date of its renewal */
    struct wf_fee_case at; /* with the edition that judges it */
};

struct rules_timeline {
    GArray *days;     /* of periods: today, and each later day on which something changes */
    GArray *renewals; /* of periods: the next renewal, and those until nothing changes any more */
    struct rules_period last_renewal;
    /* From this day, the newly endorsed get another due date than the next renewal's; or WF_NO_DATE. */
    wf_date new_calendar;
};

struct rules_timeline rules_timeline_make(const struct wf_association *association,
                                          const struct wf_fees *fees, wf_date today);
void rules_timeline_fini(struct rules_timeline *timeline);

#endif
