#include "wf_tally.h"

void wf_tally_init(struct wf_tally *tally)
{
    tally->entries = g_sequence_new(g_free);
    tally->indexes = g_hash_table_new(g_str_hash, g_str_equal);
    tally->ready = tally->retry = tally->given_up = 0;
}

void wf_tally_fini(struct wf_tally *tally)
{
    g_hash_table_destroy(tally->indexes);
    g_sequence_free(tally->entries);
}

void wf_tally_forget_pending(struct wf_tally *tally)
{
    wf_tally_fini(tally);
    wf_tally_init(tally);
}

static int by_age(const void *one_at, const void *other_at, void *unused)
{
    const struct wf_pending *one = one_at, *other = other_at;
    (void)unused;
    return (one->since > other->since) - (one->since < other->since);
}

void wf_tally_put(struct wf_tally *tally, const char *id, struct wf_pending pending)
{
    GSequenceIter *place = g_hash_table_lookup(tally->indexes, id);
    wf_time owed_since = pending.since;
    if (place) {
        const struct wf_tally_entry *before = g_sequence_get(place);
        const struct wf_pending *old = &before->pending;
        owed_since = MIN(owed_since, before->owed_since);
        tally->ready -= old->ready;
        tally->retry -= old->retry;
        tally->given_up -= old->given_up;
        pending.since = MIN(pending.since, old->since);
        (void)g_hash_table_remove(tally->indexes, id);
        g_sequence_remove(place);
    }
    tally->server_failed |= pending.server_failed;
    if (!pending.ready && !pending.retry && !pending.given_up)
        return;
    if (!pending.ready && !pending.retry)
        pending.since = WF_NEVER;
    struct wf_tally_entry *entry = g_new(struct wf_tally_entry, 1);
    entry->pending = pending;
    entry->owed_since = owed_since;
    (void)g_strlcpy(entry->id, id, sizeof entry->id);
    tally->ready += pending.ready;
    tally->retry += pending.retry;
    tally->given_up += pending.given_up;
    (void)g_hash_table_insert(tally->indexes, entry->id,
                              g_sequence_insert_sorted(tally->entries, entry, by_age, NULL));
}

void wf_tally_set_since(struct wf_tally *tally, const char *id, wf_time since)
{
    GSequenceIter *place = g_hash_table_lookup(tally->indexes, id);
    struct wf_tally_entry *entry = place ? g_sequence_get(place) : NULL;
    if (!entry || entry->pending.given_up)
        return;
    entry->pending.since = entry->owed_since = since;
    g_sequence_sort_changed(place, by_age, NULL);
}

wf_time wf_tally_since(const struct wf_tally *tally)
{
    if (g_sequence_is_empty(tally->entries))
        return WF_NEVER;
    const struct wf_pending *oldest = g_sequence_get(g_sequence_get_begin_iter(tally->entries));
    return oldest->since;
}

void wf_tally_count_done(struct wf_tally *tally, wf_time wall)
{
    int64_t passed = wall / WF_HOUR - tally->hour;
    for (int64_t i = WF_DONE_HOURS - 1; passed > 0 && i >= 0; i--)
        tally->hours[i] = i >= passed ? tally->hours[i - passed] : 0;
    tally->hour += passed;
    tally->hours[0]++;
    tally->total++;
    tally->server_failed = false;
}
