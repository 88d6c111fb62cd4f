/* Derives the dates of a renewal from its due date, which also identifies its cycle. In order, they are the opening,
 * the last day on time (standing_in_time_until), the last day on the registry (standing_listed_until), and the last day
 * for a late renewal (standing_last_day). The last three start from the policy, and add the time that the
 * cycle was given. This file also switches between the two cycles that a standing keeps,
 * and moves due dates when the policy has changed them. */
#include "standing_rules.h"

enum { MONTHS = 12 };

wf_date standing_due_after(const struct wf_association *association, wf_date due)
{
    return wf_policy_next_due(wf_policy_edition(association, due + 1), due);
}

const struct wf_edition *standing_edition(const struct wf_association *association, wf_date due)
{
    const struct wf_edition *edition = wf_policy_edition_of_due(association, due);
    return edition != NULL ? edition : wf_policy_edition(association, due);
}

const struct wf_edition *standing_cycle_edition(const struct standing_work *work)
{
    return standing_edition(work->association, work->after->cycle.due);
}

const struct standing_cycle *standing_cycle_of(const struct standing *standing, wf_date due)
{
    static const struct standing_cycle none = {0};
    if (due == standing->cycle.due)
        return &standing->cycle;
    return due == standing->last.due ? &standing->last : &none;
}

wf_date standing_opens(const struct standing_work *work, wf_date due)
{
    wf_date opens = wf_policy_window_opens(standing_edition(work->association, due), due);
    return opens == WF_NO_DATE ? 0 : opens;
}

struct standing_dates standing_dates_of(const struct standing *standing, wf_date due)
{
    return standing_deadline_dates(&standing_cycle_of(standing, due)->deadline, due);
}

wf_date standing_in_time_until(const struct standing_work *work, wf_date due)
{
    return standing_add_running_delay(work, due, standing_dates_of(work->after, due).on_time_until);
}

wf_date standing_late_end(const struct standing_dates *dates, wf_date due, wf_date end,
                          wf_date least)
{
    return standing_later(end > due ? end + dates->late_days : 0, least);
}

wf_date standing_calendar_grace_end(const struct wf_edition *edition, wf_date due)
{
    while (wf_policy_grace_end(edition, due) > due)
        due = wf_policy_grace_end(edition, due);
    return due;
}

wf_date standing_grace_end(const struct standing_work *work, wf_date due)
{
    const struct wf_edition *edition = standing_edition(work->association, due);
    return due <= work->after->long_grace_through ? standing_calendar_grace_end(edition, due)
                                                  : wf_policy_grace_end(edition, due);
}

wf_date standing_listed_until(const struct standing_work *work, wf_date due)
{
    bool is_listed = standing_edition(work->association, due)->grace_listed;
    struct standing_dates dates = standing_dates_of(work->after, due);
    wf_date end = is_listed ? standing_grace_end(work, due) : due;
    return standing_add_running_delay(work, due,
                                      standing_late_end(&dates, due, end, dates.held_until));
}

/* Someone who was imported as still renewing gets their deadline from the release, so until then no day is too late. */
wf_date standing_last_day(const struct standing_work *work, wf_date due)
{
    struct standing_dates dates = standing_dates_of(work->after, due);
    wf_date end = standing_add_running_delay(
        work, due, standing_late_end(&dates, due, standing_grace_end(work, due), dates.last_day));
    bool awaits_release = ANY(one, designations, work->after,
                              one->unreleased && one->status == STANDING_IS_ACTIVE &&
                                  one->term.due == due && one->imported_on > end);
    return awaits_release ? standing_later(end, work->today) : end;
}

wf_date standing_counts_until(const struct standing_work *work, wf_date due)
{
    wf_date last_day = standing_last_day(work, due);
    return work->today > last_day && standing_awaits_office(work, due) ? work->today : last_day;
}

bool standing_is_late(const struct standing_work *work, wf_date due)
{
    wf_date in_time_until = standing_in_time_until(work, due);
    return work->today > in_time_until && standing_counts_until(work, due) > in_time_until;
}

wf_date standing_renew_by(const struct standing_work *work)
{
    wf_date due = work->after->cycle.due;
    return work->after->phase == STANDING_GRACE ? standing_listed_until(work, due)
                                                : standing_in_time_until(work, due);
}

wf_date standing_next_due(const struct standing_work *work, wf_date due)
{
    wf_date next = standing_following_due(work, due);
    /* An extension, or the late period of an imported due date, can pass the next regular one. */
    wf_date until = standing_last_day(work, due);
    while (next <= until && next < work->today)
        next = standing_due_after(work->association, next);
    return next;
}

/* Makes the cycle that ends on `due` the running one:
 *   `due` is that of `last`    the two cycles swap
 *   `due` is not later         the running cycle keeps its facts, and gets that date
 *   `due` is later, or 0       the running cycle, if any, becomes `last`, and an empty one begins */
void standing_switch_cycle(struct standing *standing, wf_date due)
{
    struct standing_cycle was = standing->cycle;
    bool is_forward = due == 0 || due > was.due;
    if (due != 0 && due == standing->last.due) {
        standing->cycle = standing->last;
        standing->last = was.due != 0 ? was : (struct standing_cycle){0};
    } else if (!is_forward) {
        standing->cycle.due = due;
    } else {
        if (was.due != 0)
            standing->last = was;
        standing->cycle = (struct standing_cycle){.due = due};
    }
}

bool standing_realign_due_dates(struct standing_work *work)
{
    bool is_moved = false;
    FOR_EACH (one, designations, work->after) {
        bool is_given = one->is_due_given && one->last.due == 0;
        if (one->status != STANDING_IS_ACTIVE || is_given)
            continue;
        wf_date due = wf_policy_due_now(work->association, one->term.due);
        if (due == one->term.due)
            continue;
        one->term.due = due;
        standing_report(work, one);
        is_moved = true;
    }
    if (is_moved)
        standing_cycle_settle(work);
    return is_moved;
}

wf_date standing_hours_begin(const struct standing_work *work, wf_date due)
{
    return wf_policy_hours_begin(standing_edition(work->association, due), due);
}

/* A first term counts the hours of a full cycle, even those from before the endorsement. The associations' public
 * pages set no later start. */
struct standing_term standing_first_term(const struct standing_work *work, wf_date due)
{
    return (struct standing_term){.due = due, .hours_from = standing_hours_begin(work, due)};
}

wf_date standing_valid_until(const struct standing *standing, int32_t designation)
{
    const struct standing_designation *one = &standing->designations[designation];
    return standing_later(one->time_brought, standing_dates_of(standing, one->term.due).held_until);
}
