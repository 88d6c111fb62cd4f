/* audit_reread.h - slowly rereads the newest generation and compares it with Redis.
 * See SPEC.md, "Following the journals". */
#ifndef AUDIT_REREAD_H
#define AUDIT_REREAD_H

#include "audit_scan.h"
#include "audit_writer.h"

#include "wf_journals.h"

enum { AUDIT_REREAD_MAX = 10000 };

struct audit_reread {
    int folder; /* -1: not open */
    struct audit_scan scan;
    bool is_open;
    uint8_t chain[AUDIT_HASH];
    uint64_t generation;
};
int audit_reread_open(struct audit_reread *reread, const char *folder,
                      struct wf_error *error) WF_MUST_CHECK;
void audit_reread_close(struct audit_reread *reread);

struct audit_reread_result {
    uint64_t rounds, lines;
    bool is_altered; /* the copy's files were changed: `location` says where */
    char location[160];
};
/* Compares the next `max` copied lines with Redis, and writes an alarm for a difference. Call it
 * after a flush. It fails like audit_follow_step. */
int audit_reread_step(struct audit_reread *reread, struct audit_writer *writer,
                      const uint8_t public_key[static AUDIT_HASH], struct wf_journals *journals,
                      size_t max, wf_time now, struct audit_reread_result *result, bool *is_disk,
                      struct wf_error *error) WF_MUST_CHECK;

#endif
