/* Writes a step's changes into the registry's indexes. */
#include "standing_registry.h"
#include "standing_service.h"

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

void standing_registry_plan(const struct standing *before, const struct standing *after,
                            struct wf_plan *plan)
{
    bool changed = false;
    for (int32_t i = 0; i < after->designation_count; i++) {
        char old[STANDING_VALUE_TEXT] = "", new[STANDING_VALUE_TEXT] = "",
             ended[STANDING_VALUE_TEXT];
        (void)standing_registry_value(before, i, old);
        /* Until its standing is indexed, an inactive designation can still have an entry. */
        bool is_left_over =
            !standing_registry_value(after, i, new) && standing_is_unindexed(before);
        if (strcmp(old, new) != 0 || is_left_over) {
            put(plan, "registry", after, i, new);
            changed = true;
        }
        /* Someone with a link to a removed entry is shown since when it is gone. */
        if (standing_registry_ending(before, after, i, ended)) {
            put(plan, "registry-ended", after, i, ended);
            changed = true;
        }
    }
    if (changed)
        wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_COUNT_UP,
                                               .name = wf_bytes_of("registry-mark")});
}
