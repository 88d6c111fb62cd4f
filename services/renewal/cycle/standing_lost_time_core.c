/* Gives back the time to renew that a mistake or an outage took. After a mistake, the person gets the days that they
 * had left, and at least STANDING_FAIR_DAYS. A slip, which staff undo on the day of its entry, gives none.
 * See docs/undo.md, "Lost time". */
#include "standing_rules.h"

#include "wf_fees.h"

void standing_give_time(struct standing_work *work, wf_date from)
{
    struct standing_cycle *cycle = &work->after->cycle;
    if (cycle->due == 0)
        return;
    wf_date opens = standing_opens(work, cycle->due);
    wf_date until = standing_in_time_until(work, cycle->due);
    if (work->today < opens)
        return;
    if (until - work->today >= STANDING_FAIR_DAYS) {
        standing_deadline_promise(&cycle->deadline, cycle->due, work->today + STANDING_FAIR_DAYS,
                                  false);
        return;
    }
    wf_date left = until - standing_later(from, opens);
    standing_deadline_restart(&cycle->deadline,
                              work->today + standing_later(left, STANDING_FAIR_DAYS));
}

bool standing_adopt_extension(struct standing_work *work, wf_date until)
{
    struct standing_cycle *cycle = &work->after->cycle;
    if (until == 0 || until <= standing_in_time_until(work, cycle->due))
        return false;
    standing_deadline_adopt(&cycle->deadline, until);
    return true;
}

void standing_give_late_time(struct standing_work *work, wf_date from)
{
    struct standing_cycle *cycle = &work->after->cycle;
    wf_date until = standing_listed_until(work, cycle->due);
    work->after->phase = STANDING_GRACE;
    if (until - work->today >= STANDING_FAIR_DAYS) {
        standing_deadline_promise(&cycle->deadline, cycle->due, work->today + STANDING_FAIR_DAYS,
                                  true);
        return;
    }
    standing_deadline_restart_late(&cycle->deadline,
                                   work->today + standing_later(until - from, STANDING_FAIR_DAYS),
                                   standing_in_time_until(work, cycle->due));
}

void standing_give_time_as_of(struct standing_work *work, wf_date from)
{
    bool was_late = from > standing_in_time_until(work, work->after->cycle.due);
    (was_late ? standing_give_late_time : standing_give_time)(work, from);
}

/* The days that an outage gives if it swallows a reminder: the longest reminder lead time that is
 * at most `max` days, and at least STANDING_OUTAGE_DAYS. */
static int32_t days_at_reminder(const struct standing_work *work, int32_t max)
{
    const struct wf_edition *edition = standing_cycle_edition(work);
    int32_t days = STANDING_OUTAGE_DAYS;
    for (int32_t i = 0; i < edition->renewal_reminders; i++) {
        if (edition->renewal_reminder_days[i] <= max)
            days = standing_later(days, edition->renewal_reminder_days[i]);
    }
    return days;
}

/* An extension must not leave someone worse off after an outage. Without it, their deadline would
 * have been earlier, and the outage would have moved it by more days. Adds that difference to the
 * late period and to the date that an Undo of the extension restores. The outage is assumed to have
 * begun right after our last letter, which favors the person. */
static void add_outage_days_lost_to_extension(struct standing_work *work, int32_t days)
{
    struct standing_cycle *cycle = &work->after->cycle;
    wf_date unextended_last_day = standing_on_time_if_undone(&cycle->deadline, cycle->due);
    int32_t days_after_letter = unextended_last_day - days -
                                standing_later(work->after->asked_on, work->after->reminded_on);
    int32_t days_left = standing_in_time_until(work, cycle->due) - work->today;
    int32_t extra_days =
        work->today +
        days_at_reminder(work, days_after_letter < days_left ? days_after_letter : days_left) -
        unextended_last_day;
    if (days_after_letter >= 0 && extra_days > 0)
        standing_deadline_make_up_days(&cycle->deadline, extra_days);
}

void standing_give_outage_days(struct standing_work *work, int32_t days)
{
    struct standing_cycle *cycle = &work->after->cycle;
    wf_date promised = work->today + STANDING_OUTAGE_DAYS;
    if (work->after->phase == STANDING_GRACE) {
        standing_deadline_restart_after_outage(&cycle->deadline, cycle->due,
                                               standing_listed_until(work, cycle->due) + days,
                                               standing_in_time_until(work, cycle->due), promised);
        return;
    }
    standing_deadline_give_days(&cycle->deadline, days);
    add_outage_days_lost_to_extension(work, days);
    standing_deadline_promise_after_outage(&cycle->deadline, cycle->due, promised);
}

/* If today's act withdrew a delayed letter, the days of that delay were lost with it. Its Undo must
 * give time back, so it does not count as a slip. */
void standing_note_slip(struct standing_work *work, wf_date entered_on)
{
    work->is_slip = standing_is_slip(work, entered_on);
    for (int i = 0; i < STANDING_END_COUNT; i++)
        work->is_slip &= work->after->late[i].given_on != work->today;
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
    wf_date had = after->cycle.deadline.extended_until;
    standing_give_time_as_of(work, from);
    wf_date until = after->cycle.deadline.extended_until;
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
