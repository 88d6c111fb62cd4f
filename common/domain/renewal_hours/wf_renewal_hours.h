/* wf_renewal_hours.h - the hours of a coming renewal, in the letters of intake and of renewal. */
#ifndef WF_RENEWAL_HOURS_H
#define WF_RENEWAL_HOURS_H

#include "wf_bytes.h"
#include "wf_policy.h"

/* Appends a line "- ..." for each kind of hours that is needed, and so nothing if none is.  `rsc_months` is the span over
 * which the supervision must be spread.  `language` is NULL for English. */
void wf_renewal_hours_list(const struct wf_renewal_hours *hours, int32_t rsc_months,
                           const char *language, struct wf_buffer *lines);
/* Ends a list that has hours with the days that count.  An empty list stays empty. */
void wf_renewal_hours_period(wf_date first, wf_date last, const struct wf_association *association,
                             const char *language, struct wf_buffer *lines);

#endif
