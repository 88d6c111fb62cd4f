/* wf_days.h - days that people lost because a letter left late.  Pure. */
#ifndef WF_DAYS_H
#define WF_DAYS_H

#include "wf_time.h"

#include <stdint.h>

/* Whole days between the moment a letter was asked for and the one it left.  Deadlines are days: half a day late is
 * still the same day to whoever reads the letter, and more than half counts as one. */
static inline int32_t wf_days_lost(wf_time asked, wf_time left)
{
    wf_time late = left - asked;
    return late <= 0 ? 0 : (int32_t)((late + WF_DAY / 2 - 1) / WF_DAY);
}

/* The deadlines that a delayed letter named as it left; 0: none.  Only a renewal has more than the last. */
struct wf_named_days {
    wf_date last, on_time, listed;
};

/* The days that a deadline must move so that its letter is true. */
static inline int32_t wf_days_short(wf_date deadline, wf_date named)
{
    return deadline > 0 && named > deadline && named - deadline < INT16_MAX ? named - deadline : 0;
}

#endif
