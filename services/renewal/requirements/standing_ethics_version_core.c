/* Handles a signature on a version of the Code of Ethics that we do not know. Such a signature does not count yet: it
 * waits in the cycle's `doubted` until the coordinator accepts or refuses it. Accepting it sets `ethics_on` to the day
 * of signing. Refusing it asks the person for another, and can reopen a renewal that relied on it. A cycle whose `due`
 * is 0 holds the signature for a return. */
#include "standing_rules.h"

#include "wf_ethics.h"

#include <string.h>

/* ---- waiting ---- */

bool standing_knows_version(const struct standing_work *work)
{
    return work->event->signature.is_checked ||
           wf_ethics_was_in_force(work->policy->ethics, work->after->association,
                                  work->event->signature.version);
}

bool standing_signature_waits(const struct standing *standing, wf_date due)
{
    return standing_cycle_of(standing, due)->doubted.state == STANDING_DOUBTED_WAITS;
}

/* Whether the cycle still needs a signature. It does not after a waiver or an exemption. */
static bool lacks_signature(const struct standing_work *work, const struct standing_cycle *cycle)
{
    const struct standing *standing = work->after;
    if (cycle->due == 0)
        return standing_out_since(standing) != 0 &&
               (standing_return_needs(work->policy, standing, work->today).missing &
                WF_NEED_ETHICS) != 0;
    return ANY(one, designations, standing,
               standing_is_open(one, cycle->due) &&
                   (standing_lacks(work, one, NULL) & WF_NEED_ETHICS) != 0);
}

struct standing_cycle *standing_to_decide(const struct standing_work *work)
{
    struct standing_cycle *cycles[] = {&work->after->cycle, &work->after->last};
    for (size_t i = 0; i < sizeof cycles / sizeof cycles[0]; i++) {
        if (cycles[i]->doubted.state == STANDING_DOUBTED_WAITS && lacks_signature(work, cycles[i]))
            return cycles[i];
    }
    return NULL;
}

struct standing_cycle *standing_doubted_cycle(const struct standing_work *work)
{
    struct standing_cycle *cycle = standing_to_decide(work);
    if (cycle == NULL)
        cycle = work->after->cycle.doubted.on != 0 ? &work->after->cycle : &work->after->last;
    return cycle->doubted.on != 0 ? cycle : NULL;
}

/* Only one signature waits at a time. A refused one (same date and version) is refused again. */
struct wf_verdict standing_doubt_signature(struct standing_work *work, struct standing_cycle *cycle)
{
    const struct standing_event *event = work->event;
    struct standing_doubted *doubted = &cycle->doubted;
    bool is_same_signature =
        doubted->on == event->dated_on && strcmp(doubted->version, event->signature.version) == 0;
    bool has_earlier_waiting =
        doubted->state == STANDING_DOUBTED_WAITS && doubted->on <= event->dated_on;
    if (cycle->ethics_on != 0)
        return wf_ignored();
    if (is_same_signature && doubted->state == STANDING_DOUBTED_REFUSED)
        return standing_refuse(STANDING_BECAUSE_SIGNATURE_REFUSED);
    work->effects->reason = STANDING_BECAUSE_ETHICS_VERSION;
    work->effects->reported_unchanged = true;
    if (has_earlier_waiting)
        return wf_applied();
    *doubted = (struct standing_doubted){
        .state = STANDING_DOUBTED_WAITS, .on = event->dated_on, .heard_on = work->today};
    memcpy(doubted->version, event->signature.version, sizeof doubted->version);
    standing_try(work);
    return wf_applied();
}

/* ---- the decision ---- */

static void ask_for_another(struct standing_work *work, const struct standing_cycle *cycle)
{
    if (!lacks_signature(work, cycle))
        return;
    if (cycle == &work->after->cycle)
        standing_give_time_after_wait(work, false);
    else if (standing_awaited_office(work, cycle->due))
        return; /* The end of that wait gives time, and brings its own letter. */
    if (work->after->phase == STANDING_RETURNING)
        standing_return_mail(work);
    else if (cycle->due != 0 && work->today <= standing_last_day(work, cycle->due))
        (void)standing_cycle_mail(work, STANDING_MAIL_REMINDER, cycle->due);
}

/* Accepts or refuses the signature. Either decision can replace the other, to fix a mistake. */
struct wf_verdict standing_decide_signature(struct standing_work *work)
{
    struct standing_cycle *cycle = standing_doubted_cycle(work);
    bool is_accepted = work->event->signature_decision.is_accepted;
    enum standing_doubted_state decided =
        is_accepted ? STANDING_DOUBTED_ACCEPTED : STANDING_DOUBTED_REFUSED;
    if (cycle == NULL)
        return standing_refuse(STANDING_BECAUSE_SIGNATURE_UNKNOWN);
    if (cycle->doubted.state == decided)
        return wf_ignored();
    cycle->doubted.state = decided;
    cycle->ethics_on = is_accepted ? cycle->doubted.on : 0;
    if (is_accepted) {
        standing_try(work);
        return wf_applied();
    }
    ask_for_another(work, cycle);
    standing_recheck_last_renewal(work, STANDING_LOST_SIGNATURE);
    return wf_applied();
}
