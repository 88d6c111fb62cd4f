/* The archive of a person's oldest hours.  When a record is full, the core picks the entries that leave it, and
 * person_archive_plan() writes them to an index in the same commit.  person_archive_read() gathers them, with those of
 * joined records, for the person's copy of their data.  See SPEC.md, "Hours for renewals". */
#include "person_hours_archive.h"

#include "person_codec.h"
#include "person_hours_details.h"

#include <string.h>

/* The index is "archived-hours:<person>".  Its members count from 0, so an erasure can drop them without reading it. */
static char *index_name(const char *person)
{
    return g_strconcat(PERSON_ARCHIVE ":", person, NULL);
}

/* Without an entry, it drops the row. */
static void write_row(struct wf_plan *plan, const char *person, int32_t number,
                      const struct person_activity *entry)
{
    g_autofree char *name = index_name(person), *member = g_strdup_printf("%d", number);
    struct wf_buffer value = {0};
    if (entry)
        person_write_activity(entry, &value);
    wf_plan_index(plan, &(struct wf_index){.op = entry ? WF_INDEX_HASH_PUT : WF_INDEX_HASH_DROP,
                                           .name = wf_bytes_of(name),
                                           .member = wf_bytes_of(member),
                                           .value = wf_buffer_bytes(&value)});
    wf_buffer_fini(&value);
}

/* Writes a row for each entry that the effects archive.  If `archived_count` fell, as in an erasure, drops the rows
 * beyond it. */
void person_archive_plan(struct wf_plan *plan, const struct person_event *event,
                         const struct person_state *before, const struct person_state *after,
                         const struct person_effects *effects)
{
    const char *id = event->meta.self.id;
    int32_t number = before->archived_count;
    for (int32_t i = 0; i < effects->count; i++) {
        const struct person_effect *effect = &effects->list[i];
        if (effect->kind == PERSON_ARCHIVE_THEIRS)
            write_row(plan, id, number++, &event->joined.activities[effect->index]);
        if (effect->kind != PERSON_ARCHIVE_OWN)
            continue;
        struct person_activity own = before->activities[effect->index];
        own.details = effect->details;
        write_row(plan, id, number++, &own);
    }
    while (number > after->archived_count)
        write_row(plan, id, --number, NULL);
}

struct reading {
    GArray *entries;
    struct wf_error *error;
    bool is_damaged;
};

static void take_row(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct reading *reading = context;
    struct person_activity entry = {0};
    (void)member;
    reading->is_damaged |= person_read_activity(value, &entry, reading->error) < 0;
    g_array_append_val(reading->entries, entry);
}

/* Of two entries that are otherwise alike, the one with details comes first. */
static int by_date(const void *left, const void *right)
{
    const struct person_activity *a = left, *b = right;
    if (a->until != b->until)
        return a->until < b->until ? -1 : 1;
    int by_id = strcmp(a->id, b->id);
    return by_id ? by_id : (a->details < b->details) - (a->details > b->details);
}

static bool is_repeat(const struct person_activity *a, const struct person_activity *b)
{
    return a->until == b->until && strcmp(a->id, b->id) == 0 && person_hours_are_same(a, b);
}

/* A join cannot see the duplicates that one record has archived, so they are left out here. */
static GArray *without_repeats(const GArray *all, const struct person_state *state)
{
    GArray *entries = g_array_new(false, false, sizeof(struct person_activity));
    for (guint i = 0; i < all->len; i++) {
        const struct person_activity *entry = &g_array_index(all, struct person_activity, i);
        if ((i == 0 || !is_repeat(entry, entry - 1)) &&
            !ANY(one, activities, state, is_repeat(one, entry)))
            g_array_append_vals(entries, entry, 1);
    }
    return entries;
}

GArray *person_archive_read(const struct intake *intake, const char *id,
                            const struct person_state *state, struct wf_error *error)
{
    g_autoptr(GPtrArray) records = person_hours_records(intake, id, state, error);
    g_autoptr(GArray) all = g_array_new(false, false, sizeof(struct person_activity));
    struct reading reading = {all, error, false};
    if (!records)
        return NULL;
    for (guint i = 0; i < records->len; i++) {
        g_autofree char *name = index_name(records->pdata[i]);
        if (wf_store_hash(wf_worker_store(intake->worker), wf_partition(records->pdata[i]), name,
                          take_row, &reading, error) ||
            reading.is_damaged)
            return NULL;
    }
    g_array_sort(all, by_date);
    return without_repeats(all, state);
}
