/* The pure machine that adds, confirms, and revokes exam operators, who sign their acts with a key.  operator_seal.c
 * has verified the signature before an event gets here, so the rules only ask whether the signer's roles allow the act.
 * No one can change their own entry.  To confirm a redactor is to vouch for the email address to which their sign-in
 * links go.  operator_transitions.def names the rule for each event and state. */
#include "operator_core.h"

#include "wf_grid.h"

#include <string.h>

const struct wf_reason operator_reasons[OPERATOR_REASON_COUNT] = {
#define OPERATOR_REASON(symbol, its_code, its_text)                                                \
    [OPERATOR_REASON_##symbol] = {.code = its_code, .text = its_text},
#include "operator_reasons.def"
#undef OPERATOR_REASON
};

const char *operator_state_name(int state)
{
    static const char *const names[OPERATOR_STATE_COUNT] = {
#define OPERATOR_STATE(symbol, name) [OPERATOR_##symbol] = name,
#include "operator_states.def"
#undef OPERATOR_STATE
    };
    return names[state];
}

/* These are bit numbers in `roles`, and equal the protocol's OperatorRole. */
enum { ROLE_IS_COORDINATOR = 1, ROLE_IS_REDACTOR = 2, ROLE_IS_OPERATIONS = 4 };

bool operator_redacts(const struct operator_state *state)
{
    return state->state == OPERATOR_ACTIVE && (state->roles >> ROLE_IS_REDACTOR & 1) &&
           !(state->roles >> ROLE_IS_COORDINATOR & 1);
}

bool operator_checks_at_desk(const struct operator_state *state)
{
    return operator_redacts(state) && state->person[0];
}

struct work {
    const struct operator_event *event;
    wf_time now;
    struct operator_state *after;
    struct operator_effects *effects;
};

static struct wf_verdict refuse(enum operator_reason_id reason)
{
    return wf_refused((uint16_t)reason);
}
static struct wf_verdict rule_nothing(struct work *work)
{
    (void)work;
    return wf_ignored();
}
static struct wf_verdict rule_refuse_unknown(struct work *work)
{
    (void)work;
    return refuse(OPERATOR_REASON_UNKNOWN);
}

static bool is_own(const struct work *work)
{
    return strcmp(work->event->signer.id, work->event->meta.self.id) == 0;
}

/* Redactors and auditors cannot add operators, or they could approve their own requests.  The first
 * operator has no signer. */
static bool may_manage(const struct work *work)
{
    int32_t wanted = 1 << ROLE_IS_COORDINATOR | 1 << ROLE_IS_OPERATIONS;
    return !work->event->signer.id[0] || (work->event->signer.roles & wanted) != 0;
}

/* Refuses to add an operator again.  A key that could be replaced would let one person sign as two. */
static struct wf_verdict rule_refuse_known(struct work *work)
{
    return refuse(is_own(work) ? OPERATOR_REASON_OWN : OPERATOR_REASON_KNOWN);
}

static struct wf_verdict rule_put(struct work *work)
{
    if (strlen(work->event->meta.self.id) > INTAKE_PAPER_OPERATOR)
        return refuse(OPERATOR_REASON_ID_LONG);
    if (is_own(work))
        return refuse(OPERATOR_REASON_OWN);
    if (!may_manage(work))
        return refuse(OPERATOR_REASON_ROLE);
    work->after->state = OPERATOR_ACTIVE;
    work->after->roles = work->event->roles;
    memcpy(work->after->key, work->event->key, sizeof work->after->key);
    memcpy(work->after->person, work->event->person, sizeof work->after->person);
    if (work->after->person[0])
        work->after->vouched_at = work->now;
    work->effects->publishes = true;
    return wf_applied();
}

static struct wf_verdict rule_revoke(struct work *work)
{
    if (is_own(work))
        return refuse(OPERATOR_REASON_OWN);
    if (!may_manage(work))
        return refuse(OPERATOR_REASON_ROLE);
    work->after->state = OPERATOR_REVOKED;
    work->effects->publishes = true;
    return wf_applied();
}

static struct wf_verdict rule_confirm(struct work *work)
{
    if (is_own(work))
        return refuse(OPERATOR_REASON_OWN);
    if (!may_manage(work) || work->event->signer.reads)
        return refuse(OPERATOR_REASON_CONFIRMER);
    memcpy(work->after->person, work->event->person, sizeof work->after->person);
    work->after->vouched_at = work->now;
    work->after->confirmations++;
    work->effects->publishes = true;
    return wf_applied();
}

typedef struct wf_verdict rule_f(struct work *work);
static rule_f *const transitions[OPERATOR_EVENT_COUNT][OPERATOR_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(OPERATOR_STATE_COUNT, rule_, __VA_ARGS__),
#include "operator_transitions.def"
#undef WF_TRANSITIONS
};

struct wf_verdict operator_step(const void *policy, const void *before, const void *event,
                                wf_time now, void *after, void *effects)
{
    const struct operator_state *known = before;
    struct work work = {.event = event, .now = now, .after = after, .effects = effects};
    (void)policy;
    *work.after = *known;
    struct wf_verdict verdict = transitions[work.event->kind][known->state](&work);
    if (verdict.step != WF_APPLIED)
        memset(after, 0, sizeof *work.after);
    return verdict;
}

bool operator_is_valid(const void *state, const char **broken)
{
    const struct operator_state *o = state;
    *broken = "an operator has a role";
    return o->state == OPERATOR_NONE || o->roles != 0;
}
