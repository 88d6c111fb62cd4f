/* import_ranges.h - the days of a training or of supervision, which people often write as a range. */
#ifndef IMPORT_RANGES_H
#define IMPORT_RANGES_H

#include "import_list.h"

struct import_range {
    wf_date first, last;
};
/* Like import_day_read(), and also for "3/8-3/11/2021", "March 8-11, 2021", or "8 March to 2 April 2021".  A single day
 * is a range of one day. */
enum import_day import_range_read(const char *text, int dates, struct import_range *range,
                                  struct import_range *other);

#endif
