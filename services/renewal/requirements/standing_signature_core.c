/* Records a signature on the Code of Ethics (standing_sign) or on the statement about sanctions (standing_attest). Each
 * is stored as a date in a cycle, and serves all of the person's endorsements. The date of signing picks the cycle, so
 * a signature that arrives late can still complete a missed renewal. While the person is inactive, `cycle` has no due
 * date, and holds the signatures for their return. */
#include "standing_rules.h"

#include <string.h>

struct standing_cycle *standing_cycle_on(const struct standing_work *work, wf_date day)
{
    struct standing_cycle *earlier = &work->after->last;
    struct standing_cycle *later = &work->after->cycle;
    /* Order the two cycles by due date.  A cycle without one (0) counts as the earlier. */
    if (later->due == 0 || (earlier->due != 0 && earlier->due > later->due)) {
        earlier = &work->after->cycle;
        later = &work->after->last;
    }
    if (earlier->due == 0)
        return later;
    wf_date opens = later->due != 0 ? standing_opens(work, later->due) : 0;
    bool is_in_later = later->due != 0 && (day > standing_counts_until(work, earlier->due) ||
                                           (opens != 0 && day >= opens));
    return is_in_later ? later : earlier;
}

/* Checks a signature's date. A return needs one from after the endorsement became inactive. A
 * renewal needs one from its opening through its last day, or later while it waits for the
 * office. */
static enum standing_reason day_refusal(const struct standing_work *work,
                                        const struct standing_cycle *cycle, bool is_return)
{
    wf_date on = work->event->dated_on;
    if (is_return)
        return on < standing_out_since(work->after) ? STANDING_BECAUSE_BEFORE_INACTIVE
                                                    : STANDING_BECAUSE_NONE;
    if (cycle->due == 0 || on > standing_counts_until(work, cycle->due))
        return STANDING_BECAUSE_LAPSED;
    return on < standing_opens(work, cycle->due) ? STANDING_BECAUSE_WINDOW_NOT_OPEN
                                                 : STANDING_BECAUSE_NONE;
}

/* Stores the event's date in `*stored_on` (0: not signed yet), and tries to complete the renewal or the return.  If
 * a date is stored already, the later of the two stays with `keeps_latest`, and otherwise the earlier.  A return
 * keeps the latest signature, and a renewal the earliest. */
static struct wf_verdict store_signature(struct standing_work *work, wf_date *stored_on,
                                         bool keeps_latest)
{
    wf_date dated_on = work->event->dated_on;
    if (keeps_latest ? dated_on <= *stored_on : *stored_on != 0 && *stored_on <= dated_on)
        return wf_ignored();
    *stored_on = dated_on;
    standing_try(work);
    return wf_applied();
}

/* After a lapse, a signature dated within the missed renewal still belongs to that renewal. */
static bool is_for_return(const struct standing_work *work, const struct standing_cycle *cycle)
{
    const struct standing *after = work->after;
    bool is_for_renewal = after->phase == STANDING_LAPSED && standing_has_overdue(after) &&
                          work->event->dated_on <= standing_counts_until(work, cycle->due);
    return standing_is_out(after->phase) && !is_for_renewal;
}

struct wf_verdict standing_sign(struct standing_work *work)
{
    struct standing_cycle *cycle = standing_cycle_on(work, work->event->dated_on);
    if (standing_is_future(work))
        return standing_refuse(STANDING_BECAUSE_DATE_IMPLAUSIBLE);
    bool is_return = is_for_return(work, cycle);
    enum standing_reason reason = day_refusal(work, cycle, is_return);
    if (reason != STANDING_BECAUSE_NONE)
        return standing_refuse(reason);
    if (is_return)
        cycle = &work->after->cycle;
    if (!standing_knows_version(work))
        return standing_doubt_signature(work, cycle);
    if (cycle->doubted.on != 0) { /* a known version replaces the unknown one */
        memset(&cycle->doubted, 0, sizeof cycle->doubted);
        cycle->ethics_on = 0;
    }
    return store_signature(work, &cycle->ethics_on, is_return);
}

/* A return takes the statement only after a sanction, dated on or after the day it was lifted. */
struct wf_verdict standing_attest(struct standing_work *work)
{
    struct standing *after = work->after;
    struct standing_cycle *cycle = standing_cycle_on(work, work->event->dated_on);
    bool follows_sanction = standing_is_after_sanction(after);
    if (standing_is_out(after->phase) && after->phase != STANDING_LAPSED && !follows_sanction)
        return standing_refuse(STANDING_BECAUSE_INACTIVE);
    if (standing_is_future(work))
        return standing_refuse(STANDING_BECAUSE_DATE_IMPLAUSIBLE);
    bool is_return = is_for_return(work, cycle);
    if (is_return && !follows_sanction)
        return standing_refuse(STANDING_BECAUSE_LAPSED);
    if (is_return && work->event->dated_on < after->lifted_on)
        return standing_refuse(STANDING_BECAUSE_SANCTIONED);
    enum standing_reason reason = day_refusal(work, cycle, is_return);
    if (reason != STANDING_BECAUSE_NONE)
        return standing_refuse(reason);
    /* After a sanction, `after->cycle` keeps the latest statement that is dated on or after the lifting, for the
     * return.  One statement can serve both that return and a late renewal, whose cycle is `cycle`:
     *   is_latest_for_return  is_return  the date is stored
     *   no                    yes        nowhere
     *   no                    no         in `cycle`, which keeps the earliest
     *   yes                   yes        in `after->cycle`
     *   yes                   no         in `after->cycle`, and also in `cycle` if that has none */
    bool is_latest_for_return = follows_sanction && after->cycle.due == 0 &&
                                work->event->dated_on >= after->lifted_on &&
                                work->event->dated_on > after->cycle.no_sanction_on;
    if (!is_latest_for_return)
        return is_return ? wf_ignored()
                         : store_signature(work, &cycle->no_sanction_on, /* keeps_latest */ false);
    if (!is_return && cycle->no_sanction_on == 0)
        cycle->no_sanction_on = work->event->dated_on;
    return store_signature(work, &after->cycle.no_sanction_on, /* keeps_latest */ true);
}
