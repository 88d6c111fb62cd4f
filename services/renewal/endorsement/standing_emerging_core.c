/* Emerging status: an endorsement whose holder has yet to meet some requirements. Each of a designation's two approvals
 * is full or emerging, and the designation is emerging while neither is full. The application keeps the deadline, and
 * its events change only its own approval. They do so in the saved copies too, or an Undo would bring back an earlier
 * state of it. When no approval is left, standing_settle_emerging() archives the designation. */
#include "standing_rules.h"

#include <string.h>

bool standing_is_full(const struct standing_emerging *emerging)
{
    return emerging->application[0] == '\0' || emerging->full_on != 0;
}

bool standing_is_emerging(const struct standing_designation *one)
{
    return !standing_is_full(&one->emerging) &&
           (one->also.on == 0 || !standing_is_full(&one->also.emerging));
}

static bool has_run_out(const struct standing_designation *one)
{
    return one->emerging.is_over && (one->also.on == 0 || one->also.emerging.is_over);
}

/* A return, or a grant that comes back from another standing, involves no review, and so keeps emerging status. */
struct standing_emerging standing_emerging_of(const struct standing_event *event,
                                              const struct standing_designation *was)
{
    struct standing_emerging emerging = {0};
    bool comes_back =
        !standing_is_approval(event) && strcmp(was->application, event->grant.application) == 0;
    bool is_return = event->grant.is_return && !has_run_out(was);
    if (event->grant.is_emerging)
        memcpy(emerging.application, event->grant.application, sizeof emerging.application);
    else if ((is_return || comes_back) && was->status != STANDING_IS_NOTHING &&
             standing_is_emerging(was))
        emerging = was->emerging.is_over && was->also.on != 0 ? was->also.emerging : was->emerging;
    return emerging;
}

void standing_keep_second(struct standing_designation *one, const struct standing_designation *of)
{
    if (one->also.on != 0 && standing_is_full(&one->also.emerging) &&
        !standing_is_full(&of->emerging))
        return;
    one->also.on = of->active_since;
    one->also.applied_on = of->applied_on;
    one->also.emerging = of->emerging;
    memcpy(one->also.application, of->application, sizeof one->also.application);
}

/* Applies the event to one approval, which came from the application `origin`. True: it changed. */
static bool follow(const struct standing_event *event, const char *origin,
                   struct standing_emerging *emerging)
{
    bool is_grant = event->kind == STANDING_ON_GRANTED;
    const char *sender = is_grant ? event->grant.application : event->application;
    bool marks = (event->kind == STANDING_ON_EMERGING_MARKED || event->is_unmarked) &&
                 emerging->application[0] == '\0' && strcmp(origin, sender) == 0;
    if (marks)
        memcpy(emerging->application, sender, sizeof emerging->application);
    const struct standing_emerging was = *emerging;
    /* A portal names a grant by its date alone. */
    if (was.application[0] == '\0' || (sender[0] != '\0' && strcmp(was.application, sender) != 0))
        return false;
    if (is_grant && was.full_on == 0) { /* a second review, or the application was reopened */
        emerging->is_over = false;
        emerging->full_on = event->grant.is_emerging ? 0 : event->grant.endorsed_on;
    }
    if (event->kind == STANDING_ON_EMERGING_ENDED)
        emerging->is_over = was.full_on == 0;
    if (event->kind == STANDING_ON_GRANT_WITHDRAWN &&
        was.full_on == event->grant_withdrawal.endorsed_on)
        emerging->full_on = 0;
    return marks || emerging->is_over != was.is_over || emerging->full_on != was.full_on;
}

static bool follow_both(const struct standing_event *event, struct standing_designation *one)
{
    if (one->status == STANDING_IS_NOTHING && !standing_is_taken_out(one))
        return false;
    if (!IS_SAME_KIND(one, event) && !IS_SAME_KIND(&one->granted, event))
        return false;
    bool has_changed = one->imported_on == 0 && follow(event, one->application, &one->emerging);
    return (one->also.on != 0 && follow(event, one->also.application, &one->also.emerging)) ||
           has_changed;
}

bool standing_follow_emerging(struct standing_work *work)
{
    bool has_changed = false;
    FOR_EACH (one, designations, work->after)
        has_changed |= follow_both(work->event, one);
    FOR_EACH (one, replaced, work->after)
        has_changed |= follow_both(work->event, one);
    FOR_EACH (one, returned, work->after)
        has_changed |= follow_both(work->event, one);
    return has_changed;
}

/* A death also withdraws the application, but its Undo reopens that, so nothing ends here. */
struct wf_verdict standing_hear_emerging(struct standing_work *work)
{
    if (work->event->kind == STANDING_ON_EMERGING_ENDED && work->after->died_on != 0)
        return wf_ignored();
    return standing_follow_emerging(work) || standing_passes_on(work->after, work->event)
               ? wf_applied()
               : wf_ignored();
}

/* Only a new grant brings it back: it keeps no term to restore, and `ended.status` makes the Undo of an ending leave it
 * archived.  `ended.since` keeps the day on which it left the registry. */
static void archive(struct standing_work *work, struct standing_designation *one)
{
    struct standing *after = work->after;
    bool is_held = one->status != STANDING_IS_ARCHIVED, had_cycle = after->cycle.due != 0;
    /* Unless it was inactive before any ending, these dates precede its last period. */
    if ((is_held ? one->status : one->ended.status) <= STANDING_IS_ACTIVE)
        one->leave_on = one->retired_on = one->sanctioned_on = 0;
    if (one->ended.by == STANDING_ENDED_BY_NOTHING) {
        memset(&one->ended, 0, sizeof one->ended); /* staff can no longer put it back */
        one->ended.since = one->since;
    }
    if (one->status == STANDING_IS_ACTIVE || one->ended.status == STANDING_IS_ACTIVE)
        one->ended.since = work->today;
    if (is_held)
        standing_stop(work, one, STANDING_IS_ARCHIVED, work->today);
    one->ended.status = STANDING_IS_ARCHIVED;
    one->overdue = one->ended.was_overdue = false;
    one->term = (struct standing_term){0};
    standing_cycle_settle(work);
    if (had_cycle || after->phase == STANDING_SANCTIONED)
        return;
    /* The person's other endorsements keep their way back. */
    struct standing_way_back way = {after->lifted_on, 0, after->return_on};
    standing_recompute_phase(work);
    standing_restore_way_back(after, &way);
    standing_try(work);
}

/* What is archived for good, or was transferred, has no term. */
void standing_settle_emerging(struct standing_work *work)
{
    FOR_EACH (one, designations, work->after) {
        const struct standing_designation *was = STANDING_LIKE(work->before, one);
        if (one->status == STANDING_IS_NOTHING || one->status == STANDING_IS_ERASED)
            continue;
        if (has_run_out(one) && one->term.due != 0 && work->association != NULL)
            archive(work, one);
        if (was != NULL && one->status != STANDING_IS_ARCHIVED &&
            standing_is_emerging(was) != standing_is_emerging(one))
            standing_report(work, one);
    }
}
