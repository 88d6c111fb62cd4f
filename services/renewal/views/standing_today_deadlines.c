/* Adds a standing's deadlines to its summary, for the coordinator's Today page. For each kind, such as the end of a
 * leave or of the late period, `ends` gets the next last day, and `ended` the latest one that has passed. A paused
 * deadline is left out. */
#include "standing_summary.h"

#include "standing_rules.h"

const char *const standing_deadline_names[STANDING_DEADLINE_COUNT] = {
#define STANDING_X(symbol, name) name,
    STANDING_DEADLINES(STANDING_X)
#undef STANDING_X
};

/* Keeps, for each kind, the next deadline and the last one that has passed. */
static void note(struct standing_summary *summary, wf_date today, enum standing_deadline_kind kind,
                 wf_date last_day)
{
    if (last_day >= today && (summary->ends[kind] == 0 || last_day < summary->ends[kind]))
        summary->ends[kind] = last_day;
    if (last_day < today && last_day > summary->ended[kind])
        summary->ended[kind] = last_day;
}

static enum standing_deadline_kind cause_of_lapse(const struct standing_designation *one)
{
    if (one->leave_on != 0 && one->leave_until < one->since)
        return STANDING_DEADLINE_LEAVE;
    return one->term.due < one->since ? STANDING_DEADLINE_LISTING : STANDING_DEADLINE_AUDIT;
}

void standing_note_deadlines(const struct standing_case *at, struct standing_summary *summary)
{
    const struct standing *standing = at->standing;
    bool runs = !standing_is_paused(at->policy, standing);
    FOR_EACH (one, designations, standing) {
        if (one->imported_on >= one->since && one->status != STANDING_IS_ACTIVE)
            continue; /* it ended before its import */
        if (one->status == STANDING_IS_LAPSED)
            note(summary, at->today, cause_of_lapse(one), one->since - 1);
        if (one->overdue && standing->phase != STANDING_SANCTIONED &&
            !standing_awaits_office(VIEW_OF(at), one->term.due) &&
            standing_last_day(VIEW_OF(at), one->term.due) >= one->since)
            note(summary, at->today, STANDING_DEADLINE_LATE,
                 standing_last_day(VIEW_OF(at), one->term.due));
        if (one->status == STANDING_IS_ARCHIVED && one->term.due >= one->since &&
            one->ended.by == STANDING_ENDED_BY_NOTHING && !standing_is_taken_out(one))
            note(summary, at->today, STANDING_DEADLINE_ARCHIVE, one->term.due);
    }
    if (runs && standing->leave_until >= at->today)
        note(summary, at->today, STANDING_DEADLINE_LEAVE, standing->leave_until);
    /* The renewal that is owed may be one that has lapsed, beside another endorsement that is active. */
    if (!runs || summary->listed_until < at->today || summary->due != standing->cycle.due)
        return;
    note(summary, at->today, STANDING_DEADLINE_LISTING, summary->listed_until);
    /* After an extension of a late renewal, the passed due date is no longer worth showing. */
    struct standing_dates dates = standing_dates_of(standing, summary->due);
    if (summary->in_time_until < summary->listed_until && dates.held_until == dates.on_time_until)
        note(summary, at->today,
             summary->in_time_until > summary->due ? STANDING_DEADLINE_MORE_TIME
                                                   : STANDING_DEADLINE_DUE,
             summary->in_time_until);
}
