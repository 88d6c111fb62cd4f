/* Lists the periods in which an association's rules may differ, for the page "Rules and dates".  Rules change when a
 * new edition of the policy begins, or a change of fees begins or is withdrawn.  `days` has a period for today and for
 * each such day.  `renewals` follows the regular due dates, until no change is left that could reach a later one. */
#include "rules_timeline.h"

enum { NEVER = INT32_MAX, RENEWALS_MAX = 100 };

static wf_date first_after(wf_date after, wf_date first, wf_date candidate)
{
    return candidate > after ? MIN(first, candidate) : first;
}

static wf_date next_change(const struct wf_association *association, const struct wf_fees *fees,
                           wf_date after)
{
    wf_date next = NEVER;
    for (int32_t i = 0; i < association->edition_count; i++)
        next = first_after(after, next, association->editions[i].from);
    for (int32_t i = 0; i < fees->count; i++) {
        next = first_after(after, next, fees->changes[i].from);
        next = first_after(after, next, fees->changes[i].withdrawn_on + 1);
    }
    return next;
}

/* A renewal keeps the fees of the day on which it opens. */
static struct rules_period renewal_of(const struct wf_association *association,
                                      const struct wf_fees *fees, wf_date due, wf_date today)
{
    const struct wf_edition *edition = wf_policy_edition_of_due(association, due);
    if (!edition)
        edition = wf_policy_edition(association, due);
    wf_date opens = wf_fee_cycle_begins(edition, due);
    return (struct rules_period){due, {fees, edition, opens, MAX(opens, today)}};
}

static wf_date due_after(const struct wf_association *association, wf_date due)
{
    return wf_policy_next_due(wf_policy_edition(association, due + 1), due);
}

/* A new edition never moves a due date, so this follows someone who has renewed from the beginning. */
static wf_date last_due(const struct wf_association *association, wf_date today)
{
    wf_date due = MIN(association->editions[0].from, today) - 1;
    while (due_after(association, due) < today)
        due = due_after(association, due);
    return due;
}

static wf_date new_calendar(const struct wf_association *association, wf_date last)
{
    wf_date due = due_after(association, last);
    for (int32_t i = 0; i < association->edition_count; i++) {
        const struct wf_edition *edition = &association->editions[i];
        if (edition->from > last && edition->from <= due &&
            wf_policy_next_due(edition, edition->from - 1) != due)
            return edition->from;
    }
    return WF_NO_DATE;
}

struct rules_timeline rules_timeline_make(const struct wf_association *association,
                                          const struct wf_fees *fees, wf_date today)
{
    struct rules_period renewal =
        renewal_of(association, fees, last_due(association, today), today);
    struct rules_timeline timeline = {.days = g_array_new(FALSE, FALSE, sizeof renewal),
                                      .renewals = g_array_new(FALSE, FALSE, sizeof renewal),
                                      .last_renewal = renewal,
                                      .new_calendar = new_calendar(association, renewal.day)};
    for (wf_date day = today; day != NEVER; day = next_change(association, fees, day)) {
        struct rules_period period = {day, {fees, wf_policy_edition(association, day), day, day}};
        g_array_append_val(timeline.days, period);
    }
    for (bool is_final = false; !is_final && timeline.renewals->len < RENEWALS_MAX;) {
        wf_date before = renewal.day;
        renewal = renewal_of(association, fees, due_after(association, before), today);
        g_array_append_val(timeline.renewals, renewal);
        is_final = next_change(association, fees, MIN(before, renewal.at.began)) == NEVER;
    }
    return timeline;
}

void rules_timeline_fini(struct rules_timeline *timeline)
{
    g_array_unref(timeline->days);
    g_array_unref(timeline->renewals);
}
