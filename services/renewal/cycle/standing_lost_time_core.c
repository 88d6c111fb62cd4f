/* Gives back the time to renew that a mistake or a delay took. After a mistake, the person gets the days that they
 * had left, and at least STANDING_FAIR_DAYS. A slip, which staff undo on the day of its entry, gives none. */
#include "standing_rules.h"

#include "wf_fees.h"

void standing_add_time(struct standing_work *work, wf_date due, struct standing_time time)
{
    struct standing *after = work->after;
    struct standing_cycle *cycle = due == after->cycle.due ? &after->cycle : &after->last;
    if (due == 0 || cycle->due != due)
        return;
    after->gives_all_days |= time.days != 0;
    standing_deadline_add(&cycle->deadline, due, time);
}

void standing_make_up_days(struct standing_work *work, wf_date due, enum standing_cause cause,
                           int32_t days)
{
    days = standing_deadline_unmade_days(&standing_cycle_of(work->after, due)->deadline, days,
                                         work->today);
    standing_add_time(
        work, due, (struct standing_time){.cause = cause, .days = days, .lost_until = work->today});
}

/* Whoever still has enough days is given no more.  The fair days are noted all the same, in case those that they have
 * are undone. */
static wf_date fair_end(const struct standing_work *work, wf_date until, wf_date from)
{
    bool has_enough = until - work->today >= STANDING_FAIR_DAYS;
    return work->today + standing_later(has_enough ? 0 : until - from, STANDING_FAIR_DAYS);
}

wf_date standing_fair_end(const struct standing_work *work, wf_date from)
{
    wf_date due = work->after->cycle.due;
    if (due == 0 || work->today < standing_opens(work, due))
        return 0;
    return fair_end(work, standing_in_time_until(work, due),
                    standing_later(from, standing_opens(work, due)));
}

void standing_give_time(struct standing_work *work, wf_date from)
{
    standing_add_time(work, work->after->cycle.due,
                      (struct standing_time){.cause = STANDING_FOR_LOST_TIME,
                                             .on_time_until = standing_fair_end(work, from)});
}

bool standing_adopt_extension(struct standing_work *work, wf_date until)
{
    wf_date due = work->after->cycle.due;
    if (until == 0 || until <= standing_in_time_until(work, due))
        return false;
    standing_add_time(
        work, due,
        (struct standing_time){.cause = STANDING_FOR_OTHER_RECORD, .on_time_until = until});
    return true;
}

void standing_give_late_time(struct standing_work *work, wf_date from)
{
    wf_date due = work->after->cycle.due, until = standing_listed_until(work, due);
    work->after->phase = STANDING_GRACE;
    standing_add_time(work, due,
                      (struct standing_time){.cause = STANDING_FOR_LOST_TIME,
                                             .held_until = fair_end(work, until, from)});
}

void standing_give_time_as_of(struct standing_work *work, wf_date from)
{
    bool was_late = from > standing_in_time_until(work, work->after->cycle.due);
    (was_late ? standing_give_late_time : standing_give_time)(work, from);
}

/* If today's act withdrew a delayed letter, the person never learned of their deadline. Its Undo must
 * give time back, so it does not count as a slip. */
void standing_note_slip(struct standing_work *work, wf_date entered_on)
{
    work->is_slip = standing_is_slip(work, entered_on);
    for (int i = 0; i < STANDING_END_COUNT; i++)
        work->is_slip &= work->after->late[i].withdrawn_on != work->today;
}

int32_t standing_fair_days(const struct standing_work *work, int32_t left)
{
    return standing_later(left, work->is_slip ? 0 : STANDING_FAIR_DAYS);
}

void standing_give_leave_time(const struct standing_work *work, struct standing_designation *one,
                              wf_date from)
{
    if (!work->is_slip && one->leave_until - work->today < STANDING_FAIR_DAYS)
        one->leave_until = work->today + standing_fair_days(work, one->leave_until - from);
}

/* Gives lost time back, and sets `back_until` so that one renewal covers the whole gap. */
static void give_time_back(struct standing_work *work, wf_date from)
{
    struct standing *after = work->after;
    wf_date had = standing_dates_of(after, after->cycle.due).extended_until;
    standing_give_time_as_of(work, from);
    wf_date until = standing_dates_of(after, after->cycle.due).extended_until;
    FOR_EACH (one, designations, after) {
        if (until != had && one->status == STANDING_IS_ACTIVE && one->term.due < until)
            one->term.back_until = until;
    }
}

void standing_go_by_dates(struct standing_work *work)
{
    wf_date due = work->after->cycle.due;
    bool has_form = ANY(one, designations, work->after,
                        standing_is_open(one, due) && one->term.renewal_on != 0);
    if (work->today > standing_in_time_until(work, due))
        work->after->phase = STANDING_GRACE;
    else if (has_form || work->today >= wf_fee_cycle_begins(standing_cycle_edition(work), due))
        standing_cycle_open(work);
}

void standing_resume_cycle(struct standing_work *work, wf_date from)
{
    const struct standing *after = work->after;
    /* An unreleased import cannot be renewed yet, so it must not become late. Its release opens the
     * renewal, and gives the person time. */
    if (after->cycle.due == 0 ||
        !ANY(one, designations, after, !one->unreleased && standing_is_open(one, after->cycle.due)))
        return;
    if (work->is_slip) {
        standing_go_by_dates(work);
        return;
    }
    give_time_back(work, from);
    if (after->phase != STANDING_GRACE && work->today >= standing_opens(work, after->cycle.due))
        standing_cycle_open(work);
}
