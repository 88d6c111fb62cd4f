/* The deadline of one renewal is a list of the time that was given for it. Its dates are computed from the due date and
 * that list, so an Undo only removes an item. Pure. */
#ifndef STANDING_DEADLINE_H
#define STANDING_DEADLINE_H

#include "wf_days.h"

#include <stdint.h>

/* Why time was given.  Stored. */
enum standing_cause {
    STANDING_FOR_EARLIER, /* the cause is not kept */
    STANDING_FOR_EXTENSION,
    STANDING_FOR_LEAVE,
    STANDING_FOR_RELEASE, /* of an import */
    STANDING_FOR_LETTER,
    STANDING_FOR_OUTAGE,
    STANDING_FOR_OFFICE,
    STANDING_FOR_CODE,        /* the association had no Code of Ethics */
    STANDING_FOR_LOST_TIME,   /* after a mistake, a transfer, or a fact that came late */
    STANDING_FOR_OTHER_RECORD /* the person had it there */
};

/* One item first moves every date by `days`, and then puts each off to the day that it names, if that is later. */
struct standing_time {
    enum standing_cause cause;
    int32_t days;
    wf_date lost_until;    /* `days` make up for as many that ended on this day; 0: for none */
    int32_t late_days;     /* added to the policy's late period alone */
    wf_date on_time_until; /* the renewal is on time through this day */
    wf_date held_until;    /* it is late, but the person stays on the registry */
    wf_date last_day;      /* it can still be done, from off the registry */
};

enum { STANDING_TIMES_MAX = 12 }; /* beyond that, old items are summed */
#define COUNT_OF_times time_count
struct standing_deadline {
    wf_time watched_at; /* while it is extended: the last check for an outage; 0: none is made */
    int32_t time_count;
    struct standing_time times[STANDING_TIMES_MAX]; /* oldest first */
};

/* What a deadline comes to, before the policy's late period.  Each of the three days is the due date or later. */
struct standing_dates {
    wf_date on_time_until, held_until, last_day;
    int32_t late_days;      /* by which the policy's late period has moved */
    wf_date extended_until; /* the last day that was set as a date; 0: none was */
    int32_t given;          /* the days that were added since */
    wf_date lost_until;     /* the latest day that was made up for; 0: none */
    bool has_extension;     /* staff gave one, and can undo it */
};
struct standing_dates standing_deadline_dates(const struct standing_deadline *deadline,
                                              wf_date due);
/* The deadline that the person would have without any extension by staff. */
struct standing_deadline standing_deadline_unextended(const struct standing_deadline *deadline);
/* How many of the `days` that end on `until` no item has made up for yet. */
int32_t standing_deadline_unmade_days(const struct standing_deadline *deadline, int32_t days,
                                      wf_date until);

void standing_deadline_add(struct standing_deadline *deadline, wf_date due,
                           struct standing_time time);
/* Removes the last item with this cause and, unless that is 0, this `on_time_until`.  False: there is none. */
bool standing_deadline_remove(struct standing_deadline *deadline, enum standing_cause cause,
                              wf_date on_time_until);
/* Gives `sum` the later of each date of two records.  The days of one are never added to those of the other. */
void standing_deadline_join(struct standing_deadline *sum, const struct standing_deadline *other,
                            wf_date due);

#endif
