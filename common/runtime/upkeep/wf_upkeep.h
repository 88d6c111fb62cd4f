/* wf_upkeep.h - what a worker does between commits: clock, rules, recovery, heartbeat. */
#ifndef WF_UPKEEP_H
#define WF_UPKEEP_H

#include "wf_commit_path.h"

/* ---- wf_clock_guard.c ---- */
/* Reads all clocks: worker->monotonic, ->business, ->is_held. */
void wf_clock_guard_read(struct wf_worker *worker);
/* At startup, reads the anchor: the last moment at which the clock was trusted. */
int wf_clock_guard_load(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;
/* Stores the anchor from time to time. While deadlines are held, it checks instead whether an
 * operator has accepted the clock. */
int wf_clock_guard_turn(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;
/* Accepts the machine's clock after a jump, for `endorsectl clock accept`. */
int wf_clock_guard_accept(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;

/* ---- wf_rules.c ---- */
int wf_rules_open(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;
/* At the start: reads the files again, now that the store can say which own ones should be there. */
int wf_rules_resume(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;
/* Adds what the store has to a block of rules: those in force, new ones, or those of a replay. */
int wf_rules_amend(struct wf_worker *worker, void *rules, struct wf_error *error) WF_MUST_CHECK;
/* Before a turn's work: amends the rules in force again if that is due. */
int wf_rules_turn(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;
/* Puts *rules in force, and leaves the previous rules in *rules. */
void wf_rules_swap(struct wf_worker *worker, void **rules);
/* Rereads the files that may change without a restart. On -1, the old ones stay in force. */
int wf_worker_reload(struct wf_worker *worker, struct wf_error *error);

/* ---- wf_flow.c ---- */
/* The aggregate that keeps a program's Flow, and its one field. */
#define WF_FLOW_KIND "queue"
#define WF_FLOW_ID "all"
#define WF_FLOW_FIELD "flow"
int wf_flow_load(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;
/* Instances that do not own that aggregate read it now and then. */
int wf_flow_turn(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;

/* ---- wf_resume.c ---- */
/* A ZSET index of the aggregates on whose dead letters an operator has acted lately. */
#define WF_REPAIRED_INDEX "mended"
int wf_resume_all(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;
/* Drops the cached state after the store stopped answering, and schedules a reconnect. */
void wf_resume_lost(struct wf_worker *worker, const struct wf_error *error);
/* Watches the store's descriptor, so that its death is seen at once. */
void wf_resume_watch(struct wf_worker *worker);
wf_time wf_resume_wake(const struct wf_worker *worker);
/* Reconnects to the store if a retry is due. -1: the store refuses this program's credential. */
int wf_resume_try(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;
/* Background work: loads timers and uncached outbox entries, deletes acknowledged entries that no
 * commit carried, and slowly rechecks each partition. */
int wf_resume_sweep(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;

/* ---- wf_checkpoint_sweep.c ---- */
int wf_upgrade_turn(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;
/* Prints "<kind>/<id>" for each aggregate that awaits a checkpoint but is damaged.  Writes nothing to the store. */
int wf_upgrade_check(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;

/* ---- wf_watch.c ---- */
/* Looks at what no single event tells: refused events, aggregates that wait too long. */
int wf_watch_turn(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;

/* ---- wf_beat.c ---- */
void wf_beat_write(const struct wf_worker *worker, struct wf_buffer *json);
/* Takes the ages of conditions from the last row of the previous process, once. See
 * proto/SPEC.md, "Heartbeat rows". */
int wf_beat_recall(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;
int wf_beat_turn(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;

#endif
