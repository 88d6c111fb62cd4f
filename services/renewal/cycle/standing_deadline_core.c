/* Everything that can happen to the deadline of a renewal. The callers decide by the policy and the day how much time
 * is owed, and this file records it. */
#include "standing_deadline.h"

#include "standing_rules.h"

#include <string.h>

wf_date standing_chosen_due(const struct standing_deadline *deadline, wf_date due)
{
    return standing_later(due, deadline->extended_late ? deadline->on_time_until
                                                       : deadline->extended_until);
}

wf_date standing_moved_due(const struct standing_deadline *deadline, wf_date due)
{
    return standing_later(due, deadline->extended_until) + deadline->given;
}

wf_date standing_on_time_if_undone(const struct standing_deadline *deadline, wf_date due)
{
    wf_date chosen = deadline->undo.extended_until;
    if (deadline->undo.extended_late)
        chosen = deadline->undo.on_time_until != 0 ? deadline->undo.on_time_until
                                                   : deadline->on_time_until;
    return standing_later(due, chosen) + deadline->undo.given + deadline->given;
}

/* A new last day includes the days that were given so far, so from now on they lengthen only the late period. */
static void end_on(struct standing_deadline *deadline, wf_date until, bool is_late)
{
    deadline->extended_until = until;
    deadline->extended_late = is_late;
    deadline->late_given += deadline->given;
    deadline->given = 0;
}

static void end_after_undo_on(struct standing_deadline *deadline, wf_date until, bool is_late)
{
    deadline->undo.extended_until = until;
    deadline->undo.extended_late = is_late;
    deadline->undo.given = 0;
}

void standing_deadline_extend(struct standing_deadline *deadline, wf_date until, bool is_late,
                              wf_date on_time_until, wf_time now)
{
    if (is_late && !deadline->extended_late)
        deadline->on_time_until = on_time_until;
    deadline->undo.is_possible = true;
    deadline->undo.extended_until = deadline->extended_until;
    deadline->undo.extended_late = deadline->extended_late;
    deadline->undo.given = deadline->given;
    deadline->undo.on_time_until = 0;
    deadline->undo.watched_at = now;
    end_on(deadline, until, is_late);
}

void standing_deadline_undo_extension(struct standing_deadline *deadline)
{
    deadline->extended_until = deadline->undo.extended_until;
    deadline->extended_late = deadline->undo.extended_late;
    if (deadline->undo.on_time_until != 0)
        deadline->on_time_until = deadline->undo.on_time_until;
    /* The extension had moved the given days to the late period, so move them back. */
    deadline->given += deadline->undo.given;
    deadline->late_given = standing_later(0, deadline->late_given - deadline->undo.given);
    wf_time watched_at = deadline->extended_until != 0 ? deadline->undo.watched_at : 0;
    memset(&deadline->undo, 0, sizeof deadline->undo);
    deadline->undo.watched_at = watched_at;
}

void standing_deadline_promise(struct standing_deadline *deadline, wf_date due, wf_date until,
                               bool is_late)
{
    if (deadline->undo.is_possible &&
        standing_later(due, deadline->undo.extended_until) + deadline->undo.given < until)
        end_after_undo_on(deadline, until, is_late);
}

void standing_deadline_restart(struct standing_deadline *deadline, wf_date until)
{
    end_on(deadline, until, false);
    deadline->undo.is_possible = false;
}

void standing_deadline_restart_late(struct standing_deadline *deadline, wf_date until,
                                    wf_date on_time_until)
{
    end_on(deadline, until, true);
    deadline->on_time_until = on_time_until;
    deadline->undo.is_possible = false;
}

void standing_deadline_end_wait(struct standing_deadline *deadline, wf_date until, bool is_late)
{
    end_on(deadline, until, is_late);
}

void standing_deadline_adopt(struct standing_deadline *deadline, wf_date until)
{
    deadline->extended_until = until;
    deadline->extended_late = deadline->undo.is_possible = false;
}

void standing_deadline_undo_release(struct standing_deadline *deadline,
                                    const struct standing_released *gave)
{
    deadline->extended_until = gave->extended_until;
    deadline->extended_late = gave->extended_late;
    deadline->undo.is_possible = gave->could_undo;
    deadline->given = gave->given;
}

void standing_deadline_give_days(struct standing_deadline *deadline, int32_t days)
{
    deadline->given += days;
}

void standing_deadline_take_days_back(struct standing_deadline *deadline, int32_t days)
{
    deadline->given -= days;
}

void standing_deadline_make_up_days(struct standing_deadline *deadline, int32_t days)
{
    if (!deadline->undo.is_possible || deadline->undo.extended_late)
        return;
    deadline->undo.given += days;
    deadline->late_given += days;
}

void standing_deadline_promise_after_outage(struct standing_deadline *deadline, wf_date due,
                                            wf_date until)
{
    if (!deadline->undo.is_possible || standing_on_time_if_undone(deadline, due) >= until)
        return;
    int32_t given_after_undo = deadline->given + deadline->undo.given;
    deadline->undo.extended_until = until - given_after_undo;
    deadline->undo.extended_late = false;
}

void standing_deadline_restart_after_outage(struct standing_deadline *deadline, wf_date due,
                                            wf_date until, wf_date on_time_until, wf_date promised)
{
    if (deadline->undo.is_possible) {
        deadline->undo.on_time_until = standing_on_time_if_undone(deadline, due);
        end_after_undo_on(deadline, promised, true);
    }
    end_on(deadline, until, true);
    deadline->on_time_until = on_time_until;
}

void standing_deadline_match_outage(struct standing_deadline *deadline, wf_date due, int32_t days,
                                    wf_date on_time_until)
{
    deadline->late_given += days;
    if (on_time_until == 0)
        return;
    deadline->extended_until =
        standing_later(deadline->extended_until, on_time_until - deadline->given);
    if (deadline->undo.is_possible)
        deadline->undo.given +=
            standing_later(0, on_time_until - standing_on_time_if_undone(deadline, due));
}

void standing_deadline_note_outage_check(struct standing_deadline *deadline, wf_time now)
{
    if (deadline->undo.watched_at != 0)
        deadline->undo.watched_at = now;
}

static void take_extension(struct standing_deadline *sum, const struct standing_deadline *one)
{
    sum->extended_until = one->extended_until;
    sum->extended_late = one->extended_late;
    sum->on_time_until = one->on_time_until;
    sum->undo = one->undo;
}

void standing_deadline_merge(struct standing_deadline *sum, const struct standing_deadline *one)
{
    if (one->extended_until > sum->extended_until)
        take_extension(sum, one);
    sum->given = standing_later(sum->given, one->given);
}

void standing_deadline_keep_later_days(struct standing_deadline *sum, wf_date due,
                                       const struct standing_deadline *const all[], int count)
{
    const struct standing_deadline *longest = NULL;
    wf_date on_time = 0;
    int32_t late_days = 0;
    for (int i = 0; i < count; i++) {
        const struct standing_deadline *one = all[i];
        on_time = standing_later(on_time, standing_chosen_due(one, due) + one->given);
        late_days = standing_later(late_days, one->given + one->late_given);
        if (longest == NULL || standing_moved_due(one, due) > standing_moved_due(longest, due))
            longest = one;
    }
    if (longest == NULL || late_days == 0)
        return;
    take_extension(sum, longest);
    sum->on_time_until = longest->extended_late ? on_time - longest->given : 0;
    sum->given = longest->given;
    sum->late_given = late_days - longest->given;
}
