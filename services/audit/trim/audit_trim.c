#include "audit_trim.h"

#include <stdio.h>
#include <string.h>

int audit_trim_decide(struct audit_writer *writer, wf_time now, wf_date day, size_t *count,
                      struct wf_error *error)
{
    struct audit_cut cut;
    *count = 0;
    for (unsigned stream = 0; stream < AUDIT_STREAMS; stream++) {
        if (!audit_state_cut(audit_writer_state(writer), stream, day, &cut))
            continue;
        if (audit_writer_cut(writer, now, &cut, error))
            return -1;
        ++*count;
    }
    return 0;
}

static bool has_cuts(const struct audit_state *state)
{
    for (unsigned stream = 0; stream < AUDIT_STREAMS; stream++)
        if (state->streams[stream].cut.ms)
            return true;
    return false;
}

bool audit_trim_is_replicated(const struct audit_state *state, const char *run_dir)
{
    char path[512], ours[AUDIT_HEX], theirs[AUDIT_HEX];
    if (!has_cuts(state))
        return true;
    (void)snprintf(path, sizeof path, "%s/audit-held", run_dir);
    FILE *file = fopen(path, "re");
    if (!file)
        return false;
    audit_hex(state->last.chain, ours);
    bool is_held = fgets(theirs, sizeof theirs, file) && strcmp(ours, theirs) == 0;
    (void)fclose(file);
    return is_held;
}

int audit_trim_carry_out(const struct audit_state *state, struct wf_journals *journals,
                         struct wf_error *error)
{
    struct wf_journals_cut cuts[AUDIT_STREAMS];
    size_t count = 0;
    for (unsigned stream = 0; stream < AUDIT_STREAMS; stream++) {
        const struct audit_cut *cut = &state->streams[stream].cut;
        if (cut->ms)
            cuts[count++] =
                (struct wf_journals_cut){.service = (enum wf_service)(stream / WF_PARTITIONS),
                                         .partition = stream % WF_PARTITIONS,
                                         .ms = cut->ms,
                                         .n = cut->n};
    }
    return count ? wf_journals_cut(journals, cuts, count, error) : 0;
}
