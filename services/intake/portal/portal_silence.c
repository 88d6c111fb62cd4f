/* Warns operators of a portal that has gone silent: one that has sent nothing for 14 days, but sent events in each of
 * the PORTAL_SILENCE_WEEKS weeks before.  A round runs about once an hour.  It looks at one portal in each turn, in the
 * index of that portal's accepted events, and sets the condition when it has seen them all. */
#include "portal_silence.h"

#include <stdio.h>
#include <string.h>

static const wf_time portal_every = 10 * WF_SECOND;
static const wf_time round_every = WF_HOUR;
static const wf_time lately_span = 14 * WF_DAY;
static const wf_time week = 7 * WF_DAY;

bool portal_silence_is_unusual(bool lately, const bool weeks[static PORTAL_SILENCE_WEEKS])
{
    bool is_regular = true;
    for (unsigned i = 0; i < PORTAL_SILENCE_WEEKS; i++)
        is_regular = is_regular && weeks[i];
    return is_regular && !lately;
}

static void take_portal(void *context, struct wf_bytes id, struct wf_bytes card)
{
    struct portal_silence *silence = context;
    (void)card;
    if (silence->count == PORTAL_SILENCE_PORTALS || id.length > PORTAL_ID_MAX)
        return;
    char *portal = silence->portals[silence->count++];
    memcpy(portal, id.data, id.length);
    portal[id.length] = '\0';
}

static int begin_round(struct portal_silence *silence, struct wf_store *store,
                       struct wf_error *error)
{
    silence->count = silence->at = 0;
    silence->silent[0] = '\0';
    return wf_store_hashes(store, NULL, "portals", take_portal, silence, error);
}

static void take_first(void *context, struct wf_bytes member, int64_t accepted_at)
{
    (void)member;
    if (accepted_at < *(wf_time *)context)
        *(wf_time *)context = accepted_at;
}

/* Checks whether the portal sent any event in this period. */
static int has_sent(struct wf_store *store, const char *portal, wf_time from, wf_time until,
                    bool *sent, struct wf_error *error)
{
    char name[PORTAL_ID_MAX + 8];
    (void)snprintf(name, sizeof name, "held:%s", portal);
    wf_time first = WF_NEVER;
    int result = wf_store_zsets(store, NULL, name, from, 1, take_first, &first, error);
    *sent = first < until;
    return result;
}

static int check_next_portal(struct portal_silence *silence, struct wf_store *store, wf_time now,
                             struct wf_error *error)
{
    const char *portal = silence->portals[silence->at++];
    size_t length = strlen(silence->silent);
    bool lately = false;
    bool weeks[PORTAL_SILENCE_WEEKS] = {false};
    int result = has_sent(store, portal, now - lately_span, WF_NEVER, &lately, error);
    /* Stop at the first week without events. */
    for (int i = 0; !result && !lately && i < PORTAL_SILENCE_WEEKS && (i == 0 || weeks[i - 1]); i++)
        result = has_sent(store, portal, now - lately_span - (i + 1) * week,
                          now - lately_span - i * week, &weeks[i], error);
    if (!result && portal_silence_is_unusual(lately, weeks))
        (void)snprintf(silence->silent + length, sizeof silence->silent - length, "%s%s",
                       length ? ", " : "", portal);
    return result;
}

wf_time portal_silence_turn(struct portal_silence *silence, struct wf_worker *worker, wf_time now)
{
    struct wf_error error = {0};
    struct wf_store *store = wf_worker_store(worker);
    if (now < silence->next || wf_worker_is_busy(worker))
        return silence->next > now ? silence->next : now + portal_every;
    silence->next = now + portal_every;
    wf_store_begin_walk(store);
    int result = silence->at == silence->count ? begin_round(silence, store, &error) : 0;
    if (!result && silence->at < silence->count)
        result = check_next_portal(silence, store, wf_worker_now(worker), &error);
    if (!wf_store_end_walk(store, result, &error) && silence->at == silence->count) {
        /* A portal that sends again should not stay in the status for an hour. */
        silence->next = now + (silence->silent[0] ? portal_every : round_every);
        wf_worker_condition(worker, WF_CONDITION_PORTAL_SILENT,
                            silence->silent[0] ? silence->silent : NULL);
    }
    return silence->next; /* the worker reports a store failure itself */
}
