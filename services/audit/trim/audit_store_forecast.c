/* Watches how full the store is, and forecasts when it will be full. */
#include "audit.h"

#include "wf_config.h"

#include <stdio.h>
#include <string.h>

enum { FULL_PERCENT = 99, HOURS_A_DAY = 24, PORTALS_MAX = 200 };
static const wf_time look_every = 5 * WF_SECOND;

/* Writes "; full in 41 days ...", or nothing if use is not growing or there is no history yet. */
static void forecast(struct audit *audit, const struct wf_journals_memory *memory, char *text,
                     size_t size)
{
    struct wf_error error = {0};
    int64_t now = audit_wall(audit) / WF_HOUR, hour = now;
    uint64_t then = memory->used;
    text[0] = '\0';
    if (!audit->index ||
        audit_index_memory(audit->index, now, memory->used, &hour, &then, &error) || hour == now ||
        then >= memory->used || memory->used >= memory->max)
        return;
    uint64_t hours = (memory->max - memory->used) * (uint64_t)(now - hour) / (memory->used - then);
    uint64_t days = hours / HOURS_A_DAY;
    if (days < 2)
        (void)snprintf(text, size, "; full within two days at the current pace");
    else
        (void)snprintf(text, size, "; full in %llu days at the current pace",
                       (unsigned long long)days);
}

/* ---- each portal's share ---- */

struct portals {
    struct {
        char name[WF_ID_MAX + 1];
        uint64_t bytes;
    } rows[PORTALS_MAX];
    size_t count;
    uint64_t bytes;
};

static void take_portal(void *context, const char *name, uint64_t bytes)
{
    struct portals *portals = context;
    portals->bytes += bytes;
    if (portals->count == PORTALS_MAX || !wf_id_is_valid(name))
        return;
    (void)snprintf(portals->rows[portals->count].name, WF_ID_MAX + 1, "%s", name);
    portals->rows[portals->count++].bytes = bytes;
}

/* Estimates a portal's share of the store by its share of all portals' journal bytes.  A portal that
 * publishes alone crowds no one out, and is never held back. */
static void judge_shares(struct audit *audit)
{
    const struct wf_config *config = wf_worker_config(audit->worker);
    const struct wf_journals_memory *memory = &audit->memory;
    double share = (double)wf_config_number(config, "portal_share_percent") / 100;
    wf_date since = wf_time_to_utc_date(wf_worker_now(audit->worker)) -
                    (wf_date)wf_config_number(config, "journal_days");
    struct portals portals = {0};
    struct wf_error error = {0};
    size_t length = 0;
    audit->over[0] = '\0';
    if (!audit->index || !memory->max || (double)memory->used < share * (double)memory->max ||
        audit_index_portals(audit->index, since, take_portal, &portals, &error) ||
        portals.count < 2)
        return;
    for (size_t i = 0; i < portals.count && length + WF_ID_MAX + 4 < sizeof audit->over; i++) {
        double part = (double)portals.rows[i].bytes / (double)portals.bytes;
        if (part * (double)memory->used > share * (double)memory->max)
            length += (size_t)snprintf(audit->over + length, sizeof audit->over - length,
                                       "%s\"%s\"", length ? "," : "", portals.rows[i].name);
    }
}

wf_time audit_memory_turn(struct audit *audit, wf_time now)
{
    struct wf_journals_memory memory = {0};
    struct wf_error error = {0};
    char when[80], detail[160], before[sizeof audit->over];
    if (now < audit->next_memory)
        return audit->next_memory;
    audit->next_memory = now + look_every;
    if (!audit->journals || wf_journals_memory(audit->journals, &memory, &error))
        return audit->next_memory; /* the copy cycle reports a lost store */
    audit->memory = memory;
    memcpy(before, audit->over, sizeof before);
    judge_shares(audit);
    if (strcmp(before, audit->over) != 0)
        wf_worker_report(audit->worker);
    wf_worker_condition(audit->worker, WF_CONDITION_PORTAL_SHARE,
                        audit->over[0] ? audit->over : NULL);
    uint64_t percent = memory.max ? memory.used * 100 / memory.max : 0;
    forecast(audit, &memory, when, sizeof when);
    (void)snprintf(detail, sizeof detail, "%llu%% of %llu MiB%s", (unsigned long long)percent,
                   (unsigned long long)(memory.max >> 20), when);
    bool is_full = percent >= FULL_PERCENT;
    wf_worker_condition(audit->worker, WF_CONDITION_STORE_FULL, is_full ? detail : NULL);
    wf_worker_condition(audit->worker, WF_CONDITION_STORE_FILLING,
                        percent >= WF_STORE_FILLING_PERCENT && !is_full ? detail : NULL);
    return audit->next_memory;
}
