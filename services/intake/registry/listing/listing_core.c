/* The pure machine of a listing: what a person lets the public registry show beside their name.  The person asks for a
 * link by email, and can choose while that link is valid.  A link is identified by the minute in which it expires,
 * `link_until`, and only the newest one counts. */
#include "listing_core.h"

#include "wf_grid.h"

const struct wf_reason listing_reasons[LISTING_REASON_COUNT] = {
    {"none", ""},
#define LISTING_REASON(symbol, code, text) {code, text},
#include "listing_reasons.def"
#undef LISTING_REASON
};

struct work {
    const struct listing *before;
    const struct listing_event *event;
    wf_time now;
    struct listing *after;
};
typedef struct wf_verdict rule_f(struct work *work);

static bool has_live_link(const struct work *work)
{
    return !work->before->is_ended && work->now < work->before->link_until * WF_MINUTE;
}

static struct wf_verdict rule_nothing(struct work *work)
{
    (void)work;
    return wf_ignored();
}

static struct wf_verdict rule_refuse_expired(struct work *work)
{
    (void)work;
    return wf_refused(LISTING_REASON_EXPIRED);
}

/* Anyone can press the button, so it sends one letter a week at most. */
static struct wf_verdict rule_invite(struct work *work)
{
    if (has_live_link(work))
        return wf_refused(LISTING_REASON_SENT);
    *work->after = *work->before;
    uint32_t until = (uint32_t)((work->now + LISTING_LINK_LASTS) / WF_MINUTE);
    /* Links differ only in their minute of expiry, so a new link must expire later than the
     * last. */
    work->after->link_until =
        until > work->before->link_until ? until : work->before->link_until + 1;
    work->after->is_ended = false;
    return wf_applied();
}

static struct wf_verdict rule_end_link(struct work *work)
{
    if (!has_live_link(work))
        return wf_ignored();
    *work->after = *work->before;
    work->after->is_ended = true;
    return wf_applied();
}

static struct wf_verdict rule_choose(struct work *work)
{
    if (!has_live_link(work) || work->event->link_until != work->before->link_until)
        return rule_refuse_expired(work);
    *work->after = *work->before;
    work->after->choice = work->event->choice;
    return wf_applied();
}

static rule_f *const transitions[LISTING_EVENT_COUNT][LISTING_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(LISTING_STATE_COUNT, rule_, __VA_ARGS__),
#include "listing_transitions.def"
#undef WF_TRANSITIONS
};

struct wf_verdict listing_step(const void *policy, const void *before, const void *event,
                               wf_time now, void *after, void *effects)
{
    struct work work = {.before = before, .event = event, .now = now, .after = after};
    (void)policy, (void)effects;
    return transitions[work.event->kind][work.before->link_until ? LISTING_KNOWN : LISTING_NONE](
        &work);
}

bool listing_is_valid(const void *state, const char **broken)
{
    const struct listing *listing = state;
    *broken = "nothing is shown unless the person had a link";
    return listing->link_until || !(listing->choice.shows_number || listing->choice.location[0]);
}
