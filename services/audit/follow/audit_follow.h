/* audit_follow.h - one cycle over the journals: copies new lines and raises alarms about changed
 * streams.  See SPEC.md, "Following the journals". */
#ifndef AUDIT_FOLLOW_H
#define AUDIT_FOLLOW_H

#include "audit_compare_core.h"
#include "audit_writer.h"

#include "wf_journals.h"

/* The current cycle, and what earlier cycles found. */
struct audit_follow {
    struct {
        int64_t surplus;
        unsigned looks;
    } streams[AUDIT_STREAMS];
    unsigned service; /* index in audit_services of the next service to read */
    struct wf_journals_ask asks[WF_PARTITIONS];
    size_t ask_count;
    unsigned rounds; /* of this service in this cycle */
    uint64_t mark;   /* Redis's change marker at the last read; 0 forces another read */
    unsigned rests;  /* cycles skipped since the last read */
};

/* What a step did. */
struct audit_step {
    bool is_done; /* the cycle is over; the writer has been flushed */
    uint64_t rounds, lines;
};
/* Runs one round trip of the cycle.  On -1, restart the cycle (WF_AGAIN) or stop (WF_CONFIG).  If
 * `*is_disk` is set, reopen the writer. */
int audit_follow_step(struct audit_follow *follow, struct audit_writer *writer,
                      struct wf_journals *journals, wf_time now, struct audit_step *step,
                      bool *is_disk, struct wf_error *error) WF_MUST_CHECK;

/* The services whose journals are copied; ends with WF_ANY. */
extern const enum wf_service audit_services[];

#endif
