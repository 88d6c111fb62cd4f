/* wf_journals.h - reads and trims the journals of every service, for the audit copy. See
 * services/audit/SPEC.md, "Following the journals". */
#ifndef WF_JOURNALS_H
#define WF_JOURNALS_H

#include "wf_address.h"
#include "wf_bytes.h"
#include "wf_error.h"

struct wf_journals;

/* Asks one stream for the entries after an id, or for that entry only. */
struct wf_journals_ask {
    enum wf_service service;
    unsigned partition;
    uint64_t ms, n; /* zeros: from the beginning */
    size_t max;     /* entries, at least 1 */
    bool is_exact;  /* this one entry, if it is there */
};

struct wf_journals_entry {
    uint64_t ms, n;
    struct wf_bytes
        line; /* borrowed for the call; a foreign entry comes as text, so it can be shown */
};
/* `length` is the whole stream's, measured after its entries were read, or 0 with is_exact.  A missing
 * key, or one that is not a stream, is empty. */
typedef void wf_journals_f(void *context, size_t ask, uint64_t length,
                           const struct wf_journals_entry *entries, size_t count);
/* Sends all requests in one round trip and answers them in order.  WF_AGAIN: answers are missing, and
 * the next call reconnects.  WF_CONFIG: permission denied. */
int wf_journals_read(struct wf_journals *journals, const struct wf_journals_ask *asks, size_t count,
                     wf_journals_f *each, void *context, struct wf_error *error) WF_MUST_CHECK;

/* Trims the stream through this entry. */
struct wf_journals_cut {
    enum wf_service service;
    unsigned partition;
    uint64_t ms, n;
};
int wf_journals_cut(struct wf_journals *journals, const struct wf_journals_cut *cuts, size_t count,
                    struct wf_error *error) WF_MUST_CHECK;

/* What the store uses and may use, in bytes; `max` 0: it has no limit. */
struct wf_journals_memory {
    uint64_t used, max;
};
int wf_journals_memory(struct wf_journals *journals, struct wf_journals_memory *memory,
                       struct wf_error *error) WF_MUST_CHECK;
/* A number that changes with each write to the store, by anyone.  0: the store does not tell. */
uint64_t wf_journals_mark(struct wf_journals *journals);
void wf_journals_destroy(struct wf_journals **journals);

struct wf_journals_ops {
    int (*read)(struct wf_journals *, const struct wf_journals_ask *, size_t, wf_journals_f *,
                void *, struct wf_error *);
    int (*cut)(struct wf_journals *, const struct wf_journals_cut *, size_t, struct wf_error *);
    int (*memory)(struct wf_journals *, struct wf_journals_memory *, struct wf_error *);
    uint64_t (*mark)(struct wf_journals *); /* may be NULL */
    void (*destroy)(struct wf_journals **);
};
/* First member of every adapter's own struct. */
struct wf_journals {
    const struct wf_journals_ops *ops;
};

#endif
