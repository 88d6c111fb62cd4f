/* The pure machine of an association's fees and its instructions for paying.  Fees are a list of changes, each of which
 * begins on a day after it was set.  A change is never edited or removed, only marked as withdrawn.  A struct fees_deed
 * records who acted, on which day, and why. */
#include "fees_core.h"

#include "intake_policy.h"
#include "wf_grid.h"
#include "wf_staff.h"

#include <string.h>

/* An act in a day's last minute belongs to the next day, so that every program knows of it before it counts. */
#define PROPAGATION_DELAY WF_MINUTE

struct work {
    const struct wf_association *association;
    const struct fees_event *event;
    struct fees_state *after;
    struct fees_deed deed;
};

static struct wf_verdict rule_nothing(const struct work *work)
{
    (void)work;
    return wf_ignored();
}

static struct wf_verdict rule_set(const struct work *work)
{
    const struct fees_event *event = work->event;
    struct fees_state *after = work->after;
    wf_date from = event->covers_season ? work->deed.on + 1 : event->from;
    if (from <= work->deed.on)
        return wf_refused(BRANDING_REASON_NOT_AHEAD);
    if (event->version != after->version)
        return wf_refused(BRANDING_REASON_CHANGED);
    if (after->count == WF_FEE_CHANGES_MAX)
        return wf_refused(BRANDING_REASON_FEES_FULL);
    struct fees_change *change = &after->changes[after->count++];
    change->from = from;
    change->covers_season = event->covers_season;
    change->set = work->deed;
    memcpy(change->currency, wf_policy_edition(work->association, from)->currency,
           sizeof change->currency);
    memcpy(change->amounts, event->amounts, sizeof change->amounts);
    after->version++;
    return wf_applied();
}

static struct wf_verdict rule_withdraw(const struct work *work)
{
    uint32_t number = work->event->number;
    if (number == 0 || number > (uint32_t)work->after->count)
        return wf_refused(BRANDING_REASON_NO_CHANGE);
    struct fees_change *change = &work->after->changes[number - 1];
    if (change->withdrawn.on != 0)
        return wf_ignored();
    change->withdrawn = work->deed;
    work->after->version++;
    return wf_applied();
}

static struct wf_verdict rule_paying(const struct work *work)
{
    const struct wf_paying *wanted = &work->event->paying;
    struct fees_state *after = work->after;
    if (strcmp(wanted->text, after->paying.text) == 0 &&
        strcmp(wanted->link, after->paying.link) == 0 &&
        strcmp(wanted->join_link, after->paying.join_link) == 0)
        return wf_ignored();
    if (work->event->version != after->version)
        return wf_refused(BRANDING_REASON_CHANGED);
    after->paying = *wanted;
    after->paying_set = work->deed;
    after->version++;
    return wf_applied();
}

typedef struct wf_verdict rule_f(const struct work *work);
static rule_f *const transitions[FEES_EVENT_COUNT][BRANDING_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(BRANDING_STATE_COUNT, rule_, __VA_ARGS__),
#include "fees_transitions.def"
#undef WF_TRANSITIONS
};

struct wf_verdict fees_step(const void *policy, const void *before, const void *event, wf_time now,
                            void *after, void *effects)
{
    const struct wf_policy_book *book = ((const struct intake_policy *)policy)->book;
    struct work work = {.event = event, .after = after};
    const struct wf_event_meta *meta = &work.event->meta;
    (void)effects;
    work.association = wf_policy_association(book, meta->self.id);
    bool may_act = work.association && wf_is_staff_of(meta->actor, meta->self.id);
    if (!may_act && work.event->kind != FEES_EVENT_TICK)
        return wf_refused(BRANDING_REASON_NOT_YOURS);
    if (may_act)
        work.deed.on = wf_policy_local_date(book, work.association, now + PROPAGATION_DELAY);
    memcpy(work.deed.actor, meta->actor, sizeof work.deed.actor);
    memcpy(work.deed.reason, work.event->reason, sizeof work.deed.reason);
    memcpy(after, before, sizeof *work.after);
    return transitions[work.event->kind][work.after->version ? BRANDING_OWN : BRANDING_STANDARD](
        &work);
}

bool fees_is_valid(const void *state, const char **broken)
{
    const struct fees_state *fees = state;
    *broken = "a change of fees begins after the day on which it was set";
    for (int32_t i = 0; i < fees->count; i++) {
        if (fees->changes[i].from <= fees->changes[i].set.on)
            return false;
    }
    return true;
}
