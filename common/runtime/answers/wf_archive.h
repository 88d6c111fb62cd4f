/* wf_archive.h - fetches trimmed lines from endorse-audit. Nothing blocks: a question that needs
 * old lines is suspended, and runs again when they arrive. See services/audit/SPEC.md, "What it
 * serves". */
#ifndef WF_ARCHIVE_H
#define WF_ARCHIVE_H

#include "wf_worker_state.h"

#include "endorse/v1/archive.pb-c.h"

/* Lines in the order received. */
struct wf_archived {
    struct wf_buffer bytes;
    size_t *ends;      /* the offset at which each line ends */
    bool *is_unproved; /* of each line (wf_trail.h) */
    size_t count, capacity;
    bool is_away;    /* endorse-audit did not answer */
    bool is_refused; /* the audit does not serve this kind of aggregate */
    bool has_gaps;   /* the copy is damaged somewhere */
    bool has_next;
    struct {
        int64_t aggregate, line;
    } next;
    uint64_t through_ms, through_n; /* only later entries need to be read from the store */
};
struct wf_bytes wf_archived_line(const struct wf_archived *archived, size_t index);
void wf_archived_clear(struct wf_archived *archived);

/* Whether this program may ask the audit.  If not, its journals are never trimmed. */
bool wf_archive_is_there(const struct wf_worker *worker);
/* Asks endorse-audit.  `its_proof` is the member of `wanted` that carries this program's secret, which is filled
 * in here and wiped afterward. */
void wf_archive_ask(struct wf_worker *worker, enum wf_message message,
                    const ProtobufCMessage *wanted, ProtobufCBinaryData *its_proof,
                    wf_act_done_f *done, void *context);
/* Suspends the question until its `archived` is filled.  Fetches pages until it has `lines` lines, or
 * one page if that is 0. */
void wf_archive_suspend(struct wf_worker *worker, const struct wf_ask_in *ask,
                        const Endorse__V1__LinesWanted *wanted, size_t lines);

/* ---- for the loop ---- */
/* Queues the suspended questions whose lines have arrived for this turn. */
void wf_archive_resume(struct wf_worker *worker);
bool wf_archive_is_ready(const struct wf_worker *worker);
/* Frees a suspended question's memory once it has been answered. */
void wf_archive_release(const struct wf_ask_in *ask);
void wf_archive_close(struct wf_worker *worker);

#endif
