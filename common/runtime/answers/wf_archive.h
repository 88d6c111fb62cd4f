/* wf_archive.h - what has left the store, from endorse-audit (services/audit/SPEC.md 5).  Nobody waits for it: a
 * question that needs old lines is kept, and runs again when they have come. */
#ifndef WF_ARCHIVE_H
#define WF_ARCHIVE_H

#include "wf_worker_state.h"

#include "endorse/v1/archive.pb-c.h"

/* Lines in the order in which they were given. */
struct wf_archived {
    struct wf_buffer bytes;
    size_t *ends; /* of each line in them */
    size_t count, capacity;
    bool is_away;    /* nobody answered */
    bool is_refused; /* these lines are never given back: the store has them all */
    bool has_next;
    struct {
        int64_t aggregate, line;
    } next;
    uint64_t through_ms, through_n; /* the store need be asked only for what is behind */
};
struct wf_bytes wf_archived_line(const struct wf_archived *archived, size_t index);
void wf_archived_clear(struct wf_archived *archived);

/* Whether this program may ask at all; else its store holds everything. */
bool wf_archive_is_there(const struct wf_worker *worker);
/* The secret by which endorse-audit knows this program; false: it has none. */
bool wf_archive_proof(const struct wf_worker *worker, uint8_t proof[static 32]);
/* Keeps the question until the answer is in its `archived`, then it runs again.  `lines`: page after page until
 * there are so many; 0: one page. */
void wf_archive_keep(struct wf_worker *worker, const struct wf_ask_in *ask,
                     const Endorse__V1__LinesWanted *wanted, size_t lines);

/* ---- for the loop ---- */
/* Kept questions whose answer has come are asked again in this turn. */
void wf_archive_resume(struct wf_worker *worker);
bool wf_archive_is_ready(const struct wf_worker *worker);
/* The question was answered. */
void wf_archive_release(const struct wf_ask_in *ask);
void wf_archive_close(struct wf_worker *worker);

#endif
