/* The state machine of a bulk act, such as an import.  It is pure and only counts progress; bulk_run.c does the work
 * whenever a step sets the effect `goes_on`.  A bulk act is STORING while its parts arrive, RUNNING from its begin
 * until the parts have been reported in order, and then DONE.  bulk_transitions.def names the rule for each event and
 * state.  Each of these states has a deadline, which abandons, resumes, or finally deletes the bulk act. */
#include "bulk_core.h"

#include "wf_grid.h"
#include "wf_staff.h"

const struct wf_reason bulk_reasons[BULK_REASON_COUNT] = {
    {"none", ""},
#define BULK_REASON(symbol, code, text) {code, text},
#include "bulk_reasons.def"
#undef BULK_REASON
};

const char *bulk_state_name(int state)
{
    static const char *const names[BULK_STATE_COUNT] = {
#define BULK_STATE(symbol, name) name,
#include "bulk_states.def"
#undef BULK_STATE
    };
    return names[state];
}

struct work {
    const struct bulk_event *event;
    struct bulk *after;
    struct bulk_effects *effects;
    wf_time now;
};
typedef struct wf_verdict rule_f(struct work *work);

static struct wf_verdict rule_nothing(struct work *work)
{
    (void)work;
    return wf_ignored();
}

static struct wf_verdict rule_refuse_begun(struct work *work)
{
    (void)work;
    return wf_refused(BULK_REASON_BEGUN);
}

static struct wf_verdict rule_refuse_incomplete(struct work *work)
{
    (void)work;
    return wf_refused(BULK_REASON_INCOMPLETE);
}

/* Whether the actor may store or begin this bulk act.  Staff must belong to the event's association, and every event
 * after the first must come from the same actor and association. */
static bool may_add_to_bulk(const struct work *work)
{
    const struct bulk *bulk = work->after;
    const char *actor = work->event->meta.actor, *association = work->event->head.association;
    return (!wf_is_staff(actor) || wf_is_staff_of(actor, association)) &&
           (bulk->state == BULK_NONE ||
            (strcmp(bulk->actor, actor) == 0 && strcmp(bulk->head.association, association) == 0));
}

/* Counts a stored part, and forgets any later ones.  A part may repeat an earlier number, because a form that is
 * sent again after a crash starts over with its first part, but it may not skip one. */
static struct wf_verdict rule_store(struct work *work)
{
    struct bulk *after = work->after;
    if (!may_add_to_bulk(work))
        return wf_refused(BULK_REASON_OTHERS);
    if (work->event->number > after->head.parts)
        return wf_refused(BULK_REASON_INCOMPLETE);
    after->state = BULK_STORING;
    after->head = work->event->head;
    after->head.parts = work->event->number + 1;
    memcpy(after->actor, work->event->meta.actor, sizeof after->actor);
    return wf_applied();
}

static struct wf_verdict rule_resume(struct work *work)
{
    work->after->state = BULK_RUNNING;
    work->effects->goes_on = true;
    return wf_applied();
}

static struct wf_verdict rule_begin(struct work *work)
{
    if (!may_add_to_bulk(work))
        return wf_refused(BULK_REASON_OTHERS);
    if (work->event->head.parts != work->after->head.parts)
        return wf_refused(BULK_REASON_INCOMPLETE);
    work->after->head = work->event->head;
    work->after->begun_at = work->now;
    return rule_resume(work);
}

/* Runs an abandoned bulk act with no parts, so that it closes and its secret is destroyed. */
static struct wf_verdict rule_abandon(struct work *work)
{
    work->after->head.parts = 0;
    return rule_resume(work);
}

static struct wf_verdict rule_advance(struct work *work)
{
    struct bulk *after = work->after;
    if (work->event->number != after->parts_done || after->parts_done == after->head.parts)
        return wf_ignored();
    after->parts_done++;
    after->items_done += work->event->items;
    after->items_refused += work->event->refused;
    return rule_resume(work);
}

static struct wf_verdict rule_close(struct work *work)
{
    struct bulk *after = work->after;
    if (after->parts_done < after->head.parts)
        return wf_ignored();
    after->state = BULK_DONE;
    if (after->items_done < after->head.items) /* parts expired before they could run */
        after->items_refused += after->head.items - after->items_done;
    after->items_done = after->head.items;
    return wf_applied();
}

static struct wf_verdict rule_expire(struct work *work)
{
    work->effects->ends = true;
    return wf_applied();
}

static rule_f *const transitions[BULK_EVENT_COUNT][BULK_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(BULK_STATE_COUNT, rule_, __VA_ARGS__),
#include "bulk_transitions.def"
#undef WF_TRANSITIONS
};

struct wf_verdict bulk_step(const void *policy, const void *before, const void *event, wf_time now,
                            void *after, void *effects)
{
    struct bulk bulk = *(const struct bulk *)before;
    struct work work = {event, &bulk, effects, now};
    if (work.event->kind == BULK_EVENT_TICK && now < bulk_next_deadline(policy, before))
        return wf_ignored();
    struct wf_verdict verdict = transitions[work.event->kind][bulk.state](&work);
    bulk.touched_at = now;
    if (verdict.step == WF_APPLIED)
        *(struct bulk *)after = bulk;
    return verdict;
}

wf_time bulk_next_deadline(const void *policy, const void *state)
{
    static const wf_time after[BULK_STATE_COUNT] = {[BULK_STORING] = BULK_STORED_WITHIN,
                                                    [BULK_RUNNING] = BULK_RESUMES_AFTER,
                                                    [BULK_DONE] = BULK_KEPT_FOR};
    const struct bulk *bulk = state;
    (void)policy;
    return bulk->state == BULK_NONE ? WF_NEVER : bulk->touched_at + after[bulk->state];
}

bool bulk_is_valid(const void *state, const char **broken)
{
    const struct bulk *bulk = state;
    *broken = "no more is done than was stored";
    return bulk->parts_done >= 0 && bulk->parts_done <= bulk->head.parts &&
           bulk->items_refused <= bulk->items_done;
}
