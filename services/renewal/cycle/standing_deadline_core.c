/* Keeps the list of the time that a renewal was given, and computes its dates. The callers decide by the policy and
 * the day how much time is owed. */
#include "standing_deadline.h"

#include "standing_rules.h"

static void apply(struct standing_dates *dates, const struct standing_time *time)
{
    wf_date held_until = standing_later(time->on_time_until, time->held_until);
    dates->on_time_until = standing_later(dates->on_time_until + time->days, time->on_time_until);
    dates->held_until += time->days;
    dates->late_days += time->days + time->late_days;
    dates->given += time->days;
    dates->lost_until = standing_later(dates->lost_until, time->lost_until);
    if (held_until > dates->held_until) {
        dates->held_until = dates->extended_until = held_until;
        dates->given = 0;
        /* A later last day takes the extension's place, unless an outage only put that off. */
        dates->has_extension &= time->cause == STANDING_FOR_OUTAGE;
    }
    dates->has_extension |= time->cause == STANDING_FOR_EXTENSION;
    dates->last_day = standing_later(standing_later(dates->last_day + time->days, time->last_day),
                                     dates->held_until);
}

struct standing_dates standing_deadline_dates(const struct standing_deadline *deadline, wf_date due)
{
    struct standing_dates dates = {.on_time_until = due, .held_until = due, .last_day = due};
    FOR_EACH (time, times, deadline)
        apply(&dates, time);
    return dates;
}

struct standing_deadline standing_deadline_unextended(const struct standing_deadline *deadline)
{
    struct standing_deadline unextended = {0};
    FOR_EACH (time, times, deadline) {
        if (time->cause != STANDING_FOR_EXTENSION)
            unextended.times[unextended.time_count++] = *time;
    }
    return unextended;
}

int32_t standing_deadline_unmade_days(const struct standing_deadline *deadline, int32_t days,
                                      wf_date until)
{
    int32_t unmade = 0;
    for (wf_date day = until; day > until - days; day--)
        unmade += !ANY(time, times, deadline,
                       day <= time->lost_until && day > time->lost_until - time->days);
    return unmade;
}

static bool can_be_undone(const struct standing_time *time)
{
    return time->cause == STANDING_FOR_EXTENSION || time->cause == STANDING_FOR_LEAVE ||
           time->cause == STANDING_FOR_RELEASE;
}

static wf_date later_of_moved(wf_date moved, int32_t days, wf_date other)
{
    return standing_later(moved != 0 ? moved + days : 0, other);
}

/* Sums two neighbors into one item, which changes no date.  It takes the oldest two that no Undo needs, if any. */
static void make_room(struct standing_deadline *deadline)
{
    struct standing_time *first = deadline->times, *last = first + deadline->time_count - 1;
    while (first < last && (can_be_undone(first) || can_be_undone(first + 1)))
        first++;
    first = first < last ? first : deadline->times;
    struct standing_time *sum = first + 1;
    sum->on_time_until = later_of_moved(first->on_time_until, sum->days, sum->on_time_until);
    sum->held_until = later_of_moved(first->held_until, sum->days, sum->held_until);
    sum->last_day = later_of_moved(first->last_day, sum->days, sum->last_day);
    sum->days += first->days;
    sum->late_days += first->late_days;
    sum->cause = can_be_undone(sum) ? STANDING_FOR_EARLIER : sum->cause;
    DROP(first, times, deadline);
}

void standing_deadline_add(struct standing_deadline *deadline, wf_date due,
                           struct standing_time time)
{
    if (time.days == 0 && time.late_days == 0 && time.on_time_until <= due &&
        time.held_until <= due && time.last_day <= due)
        return;
    if (deadline->time_count == STANDING_TIMES_MAX)
        make_room(deadline);
    deadline->times[deadline->time_count++] = time;
}

bool standing_deadline_remove(struct standing_deadline *deadline, enum standing_cause cause,
                              wf_date on_time_until)
{
    struct standing_time *last = NULL;
    FOR_EACH (time, times, deadline) {
        if (time->cause == cause && (on_time_until == 0 || time->on_time_until == on_time_until))
            last = time;
    }
    if (last != NULL)
        DROP(last, times, deadline);
    if (!ANY(time, times, deadline, time->cause == STANDING_FOR_EXTENSION))
        deadline->watched_at = 0;
    return last != NULL;
}

/* The list that runs longer stays whole, so that its extension can still be undone. */
void standing_deadline_join(struct standing_deadline *sum, const struct standing_deadline *other,
                            wf_date due)
{
    struct standing_dates kept = standing_deadline_dates(sum, due),
                          lost = standing_deadline_dates(other, due);
    if (sum->time_count == 0 || lost.held_until > kept.held_until) {
        lost = kept;
        kept = standing_deadline_dates(other, due);
        *sum = *other;
    }
    standing_deadline_add(
        sum, due,
        (struct standing_time){.cause = STANDING_FOR_OTHER_RECORD,
                               .late_days = standing_later(0, lost.late_days - kept.late_days),
                               .on_time_until =
                                   lost.on_time_until > kept.on_time_until ? lost.on_time_until : 0,
                               .last_day = lost.last_day > kept.last_day ? lost.last_day : 0});
}
