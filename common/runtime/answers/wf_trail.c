#include "wf_trail.h"

#include <string.h>

static struct wf_gap gap_before(const struct wf_trail *trail, uint64_t version)
{
    uint64_t first = trail->sure + 1;
    return (struct wf_gap){first, version > first ? version - first : 0, trail->waiting};
}

struct wf_gap wf_trail_take(struct wf_trail *trail, struct wf_bytes bytes,
                            const Endorse__V1__JournalLine *line, bool is_unproved)
{
    struct wf_gap gap = {0};
    if (!wf_journal_follows(bytes, line, trail->head)) {
        gap = gap_before(trail, line->version);
        trail->waiting = 0;
        if (line->previous.len == WF_CHAIN_SIZE)
            memcpy(trail->head, line->previous.data, WF_CHAIN_SIZE);
        /* A line that was altered may still carry its original hash. The head is spoiled, so that
         * the next line cannot vouch for the altered one. */
        if (!wf_journal_follows(bytes, line, trail->head))
            memset(trail->head, 0xff, WF_CHAIN_SIZE);
    }
    trail->version = line->version;
    trail->waiting = is_unproved ? trail->waiting + 1 : 0;
    if (!is_unproved)
        trail->sure = line->version;
    if (line->ended && !is_unproved)
        *trail = (struct wf_trail){0};
    return gap;
}

struct wf_gap wf_trail_end(const struct wf_trail *trail, const struct wf_entity *entity)
{
    if (entity->stamp && memcmp(trail->head, entity->head, WF_CHAIN_SIZE) == 0)
        return (struct wf_gap){0};
    return gap_before(trail,
                      (entity->stamp ? wf_stamp_version(entity->stamp) : trail->version) + 1);
}
