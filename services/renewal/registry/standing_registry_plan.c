/* Writes a step's changes into the registry's indexes. */
#include "standing_registry.h"
#include "standing_service.h"

#include <glib.h>
#include <string.h>

/* An empty value drops the designation's entry. */
static void put(struct wf_plan *plan, const char *index, const struct standing *after,
                int32_t position, const char *value)
{
    char member[STANDING_MEMBER_TEXT];
    standing_registry_member(after, position, member);
    wf_plan_index(plan, &(struct wf_index){.op = value[0] ? WF_INDEX_HASH_PUT : WF_INDEX_HASH_DROP,
                                           .name = wf_bytes_of(index),
                                           .member = wf_bytes_of(member),
                                           .value = wf_bytes_of(value)});
}

/* Earlier releases stored no first day, so it is also written whenever the entry's row is.  True: it was written. */
static bool put_first_day(struct wf_plan *plan, const struct standing *before,
                          const struct standing *after, int32_t position, bool has_new_row)
{
    char old[STANDING_VALUE_TEXT], new[STANDING_VALUE_TEXT];
    standing_registry_first(before, position, old);
    standing_registry_first(after, position, new);
    bool is_due = strcmp(old, new) != 0 || (has_new_row && new[0] != '\0');
    if (is_due)
        put(plan, "registry-first", after, position, new);
    return is_due;
}

void standing_registry_plan(const struct standing *before, const struct standing *after,
                            struct wf_plan *plan)
{
    static const struct {
        const char *name;
        typeof(standing_registry_value) *value_of;
    } indexes[] = {{"registry", standing_registry_value},
                   {"registry-ended", standing_registry_ending}};
    bool changed = false;
    for (int32_t i = 0; i < after->designation_count; i++) {
        /* Until its standing is indexed, an inactive designation has an earlier release's rows. */
        bool is_stale =
            standing_is_unindexed(before) && after->designations[i].status != STANDING_IS_ACTIVE;
        bool has_new_row = false;
        for (size_t n = 0; n < G_N_ELEMENTS(indexes); n++) {
            char old[STANDING_VALUE_TEXT], new[STANDING_VALUE_TEXT];
            indexes[n].value_of(before, i, old);
            indexes[n].value_of(after, i, new);
            if (strcmp(old, new) == 0 && !is_stale)
                continue;
            put(plan, indexes[n].name, after, i, new);
            has_new_row = true;
        }
        changed |= put_first_day(plan, before, after, i, has_new_row) || has_new_row;
    }
    if (changed)
        wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_COUNT_UP,
                                               .name = wf_bytes_of("registry-mark")});
}
