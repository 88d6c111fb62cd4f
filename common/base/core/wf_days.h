/* wf_days.h - days that people lost because a letter left late.  Pure. */
#ifndef WF_DAYS_H
#define WF_DAYS_H

#include "wf_time.h"

#include <stdint.h>

/* The days between the moment a letter was requested and the moment it was sent, rounded: a delay
 * of 12 hours counts as 0 days, and one of 13 hours as 1. */
static inline int32_t wf_days_lost(wf_time asked, wf_time left)
{
    wf_time late = left - asked;
    return late <= 0 ? 0 : (int32_t)((late + WF_DAY / 2 - 1) / WF_DAY);
}

/* The deadlines that a delayed letter named when it was sent; 0: none. Only renewals use more than
 * `last`. */
struct wf_named_days {
    wf_date last, on_time, listed;
};

/* By how many days `deadline` must be extended to reach the date that a letter named. */
static inline int32_t wf_days_short(wf_date deadline, wf_date named)
{
    return deadline > 0 && named > deadline && named - deadline < INT16_MAX ? named - deadline : 0;
}

#endif
