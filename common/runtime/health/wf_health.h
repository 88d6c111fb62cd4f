/* wf_health.h - judges the installation's health (programs, queues, pauses, and conditions) from
 * the heartbeat rows and the caller's own observations. The workspace, /ops, /metrics, /readyz, and
 * endorsectl only display the result. The sentences are in wf_conditions.def.
 * See proto/SPEC.md, "Heartbeat rows". */
#ifndef WF_HEALTH_H
#define WF_HEALTH_H

#include "wf_address.h"
#include "wf_condition.h"
#include "wf_config.h"
#include "wf_format_text.h"
#include "wf_queue.h"
#include "wf_store.h"
#include "wf_time.h"

#include <jansson.h>

/* The name of Redis among those of the programs. */
#define WF_STORE_NAME "redis"

enum {
    WF_HEALTH_DETAIL = 400,
    WF_STORE_CRASHES_MAX = 100,     /* as many as deploy/redis/watched lists */
    WF_HEALTH_STALE_MS = 15 * 1000, /* a worker writes its row every 10 s at least */
};

/* The caller's observations.  JSON is borrowed; NULL means unknown. */
struct wf_snapshot {
    wf_time now; /* wall clock, as all times here */
    /* One object for every program that should run, with "name" ("intake.0"), a program's instances in
     * order; "state" is "silent" where it has not reported or answered. */
    const json_t *rows;
    const json_t *supervisor; /* what the supervisor and the agent of this machine say */
    json_t *hangs;            /* by name, when a program or Redis was last restarted for a hang */
    const json_t *store_crashes; /* when Redis started again after a crash, the oldest first */
    bool is_store_silent;        /* the caller cannot reach Redis, so the rows are stale */
    wf_time store_heard;         /* when Redis last answered; 0: unknown */
    int64_t disk_free;           /* bytes for the state folder; -1: unknown */
    int disk_used_percent;       /* of that disk, rounded down */
    const char *lost_secret;     /* file of secrets that is missing, or NULL */
    const json_t *damage;        /* what the checks of the files have found, or NULL */
    bool is_rehearsal;
};

struct wf_finding {
    bool applies;
    wf_time since; /* 0: unknown */
    int64_t count; /* sum of the counts that programs reported */
    char detail[WF_HEALTH_DETAIL];
    bool is_repeat; /* other findings say the same more exactly, so only scripts get this one */
};

/* Sums over the rows of one program, or of all. */
struct wf_sums {
    unsigned instances, reported, live;
    int64_t ready, in_flight, parked, dead;
    int64_t timers;   /* -1: a discreet program does not tell */
    wf_time oldest;   /* age of the oldest waiting message; 0: none waits */
    wf_time next_due; /* by the wall clock; WF_NEVER: none */
};

struct wf_program_health {
    struct wf_sums own;
    const json_t *halt; /* {"mode", "since"} while an operator has stopped it */
    wf_time hung;       /* when an instance was last restarted for a hang; 0: never */
};

struct wf_queue_health {
    int64_t ready, retry;
    wf_time oldest;      /* the age of the oldest of both */
    wf_time oldest_owed; /* the same, with the webhooks that were given up */
    int64_t done, total; /* in the last WF_DONE_HOURS, and ever */
    int64_t given_up;    /* owed, but no longer tried */
    bool is_running, is_failing;
    const json_t *halt; /* of one of its programs */
    /* A blind queue has only the daily count of its unreleased papers. */
    struct {
        bool is_counted;
        int64_t papers, weeks; /* both 0: only a few */
    } unreleased;
};

/* It borrows the snapshot's rows. */
struct wf_health {
    wf_time now;
    const json_t *rows;
    struct wf_program_health programs[WF_SERVICE_COUNT];
    struct wf_queue_health queues[WF_QUEUE_COUNT];
    struct wf_sums all;
    const char *digest; /* of the rules in force; "": unknown */
    bool is_sandbox;
    bool is_container; /* wf_health_look sets it */
    struct wf_finding findings[WF_CONDITION_COUNT];
    wf_time store_crashes[WF_STORE_CRASHES_MAX]; /* as in the snapshot, and then zeros */
    int disk_used_percent;
    unsigned troubles, watches;
    char starting[WF_HEALTH_DETAIL]; /* programs that are coming up; "": none */
};

/* Pure. */
void wf_health_judge(const struct wf_snapshot *snapshot, struct wf_health *health);
bool wf_health_has_reported(const json_t *row);
bool wf_health_is_live(const struct wf_health *health, const json_t *row);
/* The row of an instance that can be asked; NULL if it is silent. */
const json_t *wf_health_live_row(const struct wf_health *health, enum wf_service service,
                                 unsigned instance);
/* True if all its instances are live. */
bool wf_health_is_running(const struct wf_health *health, enum wf_service service);
/* The findings as people read them, trouble first: [{"id","kind","sentence","detail","since","remedy"}], `since`
 * in milliseconds, 0 where it is unknown; a note also has "is_note", a repeat "is_repeat", and a pause "queues".
 * The caller owns it. */
json_t *wf_health_list(const struct wf_health *health);
/* What to show beside the sentence of a finding in that list. */
const char *wf_health_detail(const json_t *finding);
const char *wf_health_remedy(enum wf_condition condition, bool is_container);

/* ---- wf_health_queues.c ---- */

/* A step of wf_health_judge. */
void wf_health_sum_queues(struct wf_health *health);
/* {"queue", "name", "state", "shown_state", "blind"}, and unless it is blind {"reported", "ready", "retry", "given_up",
 * "oldest_ms", "oldest", "oldest_owed", "done_24h", "failing", "failing_portals": [{"portal", "owed"}]}.  "state" tells only whether
 * its programs work; "shown_state" is the same, but says "failing" where a running queue fails.
 * A blind queue has "summary", in words, and "unreleased": {"few", "papers", "oldest_weeks"}, with no numbers if "few".
 * What only a program knows that has not reported is null.  The caller owns it. */
json_t *wf_health_queue(const struct wf_health *health, enum wf_queue queue);
json_t *wf_health_queues(const struct wf_health *health); /* a list of all */

/* ---- wf_waiting.c ---- */

/* Gives its "cause" to each row of a timeline (wf_timeline.h) that waits in an outbox. */
void wf_health_explain_waiting(const struct wf_health *health, json_t *timeline);

/* ---- wf_snapshot.c: gathers the observations, on the machine where the programs run ---- */

/* Appends the rows for struct wf_snapshot.  False: the store does not answer. */
bool wf_snapshot_read(struct wf_store *store, const struct wf_config *config, json_t *rows);
/* Replaces the row of the same name with this heartbeat. The heartbeat of an instance that was
 * removed stays in Redis, matches no row, and is ignored. */
void wf_snapshot_take(void *rows, const char *field, struct wf_bytes json);
/* What restores and repairs on this machine gave up, for wf_history_note_losses; or NULL.  The caller owns it. */
json_t *wf_snapshot_losses(const char *state_dir);
bool wf_snapshot_is_container(void);
/* Whether the supervisor says that the program, such as "intake.0", is coming up. */
bool wf_snapshot_is_starting(const char *run_dir, const char *name);
/* Adds the supervisor's report and the free disk space, and judges. */
void wf_health_look(struct wf_snapshot snapshot, const char *run_dir, const char *state_dir,
                    struct wf_health *health);

/* ---- wf_figures.c: durations ---- */

/* "90 s" in tables, "9 minutes" in the workspace.  Each lives until the end of the enclosing block. */
#define wf_age(length) wf_age_text(length, (char[WF_FIGURE]){0})
#define wf_age_words(length) wf_age_in_words(length, (char[WF_FIGURE]){0})
const char *wf_age_text(wf_time length, char text[static WF_FIGURE]);
const char *wf_age_in_words(wf_time length, char text[static WF_FIGURE]);

#endif
