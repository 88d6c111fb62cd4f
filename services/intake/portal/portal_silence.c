#include "portal_silence.h"

#include <stdio.h>
#include <string.h>

static const wf_time portal_every = 10 * WF_SECOND;
static const wf_time round_every = WF_HOUR;
static const wf_time silence = 14 * WF_DAY;
static const wf_time week = 7 * WF_DAY;

bool intake_habit_is_broken(bool lately, const bool weeks[static INTAKE_HABIT_WEEKS])
{
    bool is_regular = true;
    for (unsigned i = 0; i < INTAKE_HABIT_WEEKS; i++)
        is_regular = is_regular && weeks[i];
    return is_regular && !lately;
}

static void take_portal(void *context, struct wf_bytes id, struct wf_bytes card)
{
    struct intake_habit *habit = context;
    (void)card;
    if (habit->count == INTAKE_HABIT_PORTALS || id.length > PORTAL_ID_MAX)
        return;
    char *portal = habit->portals[habit->count++];
    memcpy(portal, id.data, id.length);
    portal[id.length] = '\0';
}

static int begin(struct intake_habit *habit, struct wf_store *store, struct wf_error *error)
{
    habit->count = habit->at = 0;
    habit->silent[0] = '\0';
    for (unsigned p = 0; p < WF_PARTITIONS; p++) {
        if (wf_store_hash(store, p, "portals", take_portal, habit, error))
            return -1;
    }
    return 0;
}

static void take_first(void *context, struct wf_bytes member, int64_t held_at)
{
    (void)member;
    *(wf_time *)context = held_at;
}

/* Checks whether the portal sent any event in this period. */
static int has_sent(struct wf_store *store, const char *portal, wf_time from, wf_time until,
                    bool *sent, struct wf_error *error)
{
    char name[PORTAL_ID_MAX + 8];
    (void)snprintf(name, sizeof name, "held:%s", portal);
    *sent = false;
    for (unsigned p = 0; p < WF_PARTITIONS && !*sent; p++) {
        wf_time first = WF_NEVER;
        if (wf_store_zset(store, p, name, from, 1, take_first, &first, error))
            return -1;
        *sent = first < until;
    }
    return 0;
}

static int look(struct intake_habit *habit, struct wf_store *store, wf_time now,
                struct wf_error *error)
{
    const char *portal = habit->portals[habit->at++];
    size_t length = strlen(habit->silent);
    bool lately = false;
    bool weeks[INTAKE_HABIT_WEEKS] = {false};
    int result = has_sent(store, portal, now - silence, WF_NEVER, &lately, error);
    /* Stop at the first week without events. */
    for (int i = 0; !result && !lately && i < INTAKE_HABIT_WEEKS && (i == 0 || weeks[i - 1]); i++)
        result = has_sent(store, portal, now - silence - (i + 1) * week, now - silence - i * week,
                          &weeks[i], error);
    if (!result && intake_habit_is_broken(lately, weeks))
        (void)snprintf(habit->silent + length, sizeof habit->silent - length, "%s%s",
                       length ? ", " : "", portal);
    return result;
}

wf_time intake_habit_turn(struct intake_habit *habit, struct wf_worker *worker, wf_time now)
{
    struct wf_error error = {0};
    struct wf_store *store = wf_worker_store(worker);
    if (now < habit->next || wf_worker_is_busy(worker))
        return habit->next > now ? habit->next : now + portal_every;
    habit->next = now + portal_every;
    wf_store_begin_walk(store);
    int result = habit->at == habit->count ? begin(habit, store, &error) : 0;
    if (!result && habit->at < habit->count)
        result = look(habit, store, wf_worker_now(worker), &error);
    if (!wf_store_end_walk(store, result, &error) && habit->at == habit->count) {
        habit->next = now + round_every;
        wf_worker_condition(worker, WF_CONDITION_PORTAL_SILENT,
                            habit->silent[0] ? habit->silent : NULL);
    }
    return habit->next; /* the worker reports a store failure itself */
}
