/* wf_trail.h - follows one aggregate's journal lines, oldest first, and finds where some are
 * missing. A line that no signed checkpoint proves counts only if its hash chain leads to a proved
 * line, or to the stored head. See services/audit/SPEC.md, "What it serves". */
#ifndef WF_TRAIL_H
#define WF_TRAIL_H

#include "wf_cache.h"
#include "wf_journal.h"

/* Zeros: before the first line. */
struct wf_trail {
    uint8_t head[WF_CHAIN_SIZE];
    uint64_t version; /* of the last line */
    uint64_t sure;    /* of the last line that counts for certain */
    size_t waiting;   /* unproved lines since then */
};
struct wf_gap {
    uint64_t first, count; /* versions that are missing */
    size_t untrusted;      /* how many of the preceding lines cannot be trusted after all */
};

/* Returns what is missing before this line. */
struct wf_gap wf_trail_take(struct wf_trail *trail, struct wf_bytes bytes,
                            const Endorse__V1__JournalLine *line, bool is_unproved);
/* Returns what is missing behind the last line. */
struct wf_gap wf_trail_end(const struct wf_trail *trail, const struct wf_entity *entity);

#endif
