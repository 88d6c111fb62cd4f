/* wf_health.h - finds the conditions that hold in an installation, from the heartbeat rows (SPEC 8) and
 * the caller's own observations.  endorsectl status, /ops, /metrics and /readyz all use it.  The
 * sentences are in wf_conditions.def. */
#ifndef WF_HEALTH_H
#define WF_HEALTH_H

#include "wf_address.h"
#include "wf_condition.h"
#include "wf_time.h"

#include <jansson.h>

enum {
    WF_HEALTH_DETAIL = 400,
    WF_HEALTH_STALE_MS = 15 * 1000, /* a worker writes its row every 10 s at least */
};

/* The caller's observations.  JSON is borrowed; NULL means unknown. */
struct wf_snapshot {
    wf_time now; /* wall clock, as all times here */
    /* One object for every program that should run, with "name" ("intake.0"); "state" is "silent" where it was
     * asked and did not answer. */
    const json_t *rows;
    const json_t *supervisor; /* from wf_snapshot_supervisor */
    bool is_store_silent;     /* the caller cannot reach Redis, so the rows are stale */
    wf_time store_heard;      /* when Redis last answered; 0: unknown */
    int64_t disk_free;        /* bytes for the state folder; -1: unknown */
    const char *lost_secret;  /* file of secrets that is missing, or NULL */
};

struct wf_finding {
    bool holds;
    wf_time since; /* 0: unknown */
    int64_t count; /* sum of the counts that programs reported */
    char detail[WF_HEALTH_DETAIL];
};

struct wf_health {
    struct wf_finding findings[WF_CONDITION_COUNT];
    unsigned troubles, watches;
    char starting[WF_HEALTH_DETAIL]; /* programs that are coming up; "": none */
};

/* Pure. */
void wf_health_judge(const struct wf_snapshot *snapshot, struct wf_health *health);
/* The findings as people read them, trouble first: [{"id","kind","sentence","detail","since","remedy"}], `since`
 * in milliseconds, 0 where it is unknown.  The caller owns it. */
json_t *wf_health_list(const struct wf_health *health);

/* ---- wf_snapshot.c: looking, for those who run beside the programs ---- */

/* The rows for struct wf_snapshot, owned by the caller: one for each instance that should run, taken from `beats`
 * ({"intake.0": row}), or silent if it has never reported. */
json_t *wf_snapshot_rows(const json_t *beats, const unsigned instances[static WF_SERVICE_COUNT]);
/* What the supervisor, and the agent of one machine of several, left in `run_dir`.  The caller owns it.
 * NULL: there is no agent, and no supervisor that runs. */
json_t *wf_snapshot_supervisor(const char *run_dir);
/* Bytes that are free for `folder`; -1: unknown. */
int64_t wf_snapshot_disk_free(const char *folder);

#endif
