/* Turns a time zone's name into a table of its offsets from UTC for the years 2000 to 2060, so that policy_core.c can
 * work out local dates without I/O.  It steps through those years, and bisects wherever GLib shows that the zone has
 * changed. */
#include "policy_zone.h"

#include <glib.h>
#include <string.h>

enum { FIRST_YEAR = 2000, LAST_YEAR = 2060 };

#define STEP (128 * WF_DAY)

/* GLib numbers the intervals between a zone's changes, but does not say where they end. */
struct moment {
    wf_time time;
    int interval;
};

static struct moment moment_at(GTimeZone *zone, wf_time time)
{
    return (struct moment){
        time, g_time_zone_find_interval(zone, G_TIME_TYPE_UNIVERSAL, time / WF_SECOND)};
}

/* Bisects for the first second of the next interval, which has begun by `after`. Each lookup is
 * slow and nearly all changes are on the hour, so it tries whole hours first. */
static struct moment next_change(GTimeZone *zone, struct moment before, struct moment after)
{
    while (after.time - before.time > WF_SECOND) {
        wf_time gap = after.time - before.time, unit = gap >= 2 * WF_HOUR ? WF_HOUR : WF_SECOND;
        struct moment middle =
            moment_at(zone, after.time - (gap == WF_HOUR ? WF_SECOND : gap / (2 * unit) * unit));
        if (middle.interval == before.interval)
            before = middle;
        else
            after = middle;
    }
    return after;
}

static int fill(GTimeZone *zone, const char *name, struct wf_zone *table, struct wf_error *error)
{
    size_t capacity = sizeof table->from / sizeof table->from[0];
    struct moment at = moment_at(
        zone, wf_time_from_utc_date(wf_date_from_civil((struct wf_civil){FIRST_YEAR, 1, 1})));
    wf_time end = wf_time_from_utc_date(wf_date_from_civil((struct wf_civil){LAST_YEAR + 1, 1, 1}));
    table->from[0] = at.time;
    table->offset_s[0] = g_time_zone_get_offset(zone, at.interval);
    table->count = 1;
    while (at.time < end) {
        struct moment later = moment_at(zone, MIN(at.time + STEP, end));
        at = later.interval == at.interval ? later : next_change(zone, at, later);
        int32_t next = g_time_zone_get_offset(zone, at.interval);
        if (next == table->offset_s[table->count - 1])
            continue;
        if ((size_t)table->count == capacity)
            return wf_fail(error, WF_INVALID, "time zone %s changes too often", name);
        table->from[table->count] = at.time;
        table->offset_s[table->count] = next;
        table->count++;
    }
    return 0;
}

int wf_policy_zone_read(const char *name, struct wf_zone *zone, struct wf_error *error)
{
    /* A cache, since associations share a few zones and reading one is slow. It keeps the GTimeZone
     * too, so that GLib does not read the file again. */
    struct known {
        GTimeZone *found;
        struct wf_zone table;
    };
    static GHashTable *zones;
    if (!zones)
        zones = g_hash_table_new(g_str_hash, g_str_equal);
    const struct known *known = g_hash_table_lookup(zones, name);
    if (known) {
        *zone = known->table;
        return 0;
    }
    memset(zone, 0, sizeof *zone);
    GTimeZone *found = g_time_zone_new_identifier(name);
    if (found == NULL)
        return wf_fail(error, WF_INVALID,
                       "time_zone: the time zone database has no \"%s\"; use a name such as "
                       "America/Chicago (is tzdata installed?)",
                       name);
    if (fill(found, name, zone, error) < 0) {
        g_time_zone_unref(found);
        return -1;
    }
    g_hash_table_insert(zones, g_strdup(name),
                        g_memdup2(&(struct known){found, *zone}, sizeof(struct known)));
    return 0;
}
