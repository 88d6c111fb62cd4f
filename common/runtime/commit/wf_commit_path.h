/* wf_commit_path.h - from a work to its commit and its answer.  Each file uses only those named before it. */
#ifndef WF_COMMIT_PATH_H
#define WF_COMMIT_PATH_H

#include "wf_plan.h"
#include "wf_worker_state.h"

/* ---- wf_event.c ---- */
void wf_event_fingerprint(struct wf_worker *worker, struct wf_work *work);
/* Validates and seals the payload into the form that the journal keeps, and fills in the meta of
 * worker->event. On WF_INVALID, `path` names the field. */
int wf_event_keep(struct wf_worker *worker, struct wf_work *work, const uint8_t entropy[32],
                  struct wf_bytes *kept, char path[static WF_PATH_MAX],
                  struct wf_error *error) WF_MUST_CHECK;
/* Unpacked payload -> event of the work's machine; the journal's reader uses it too. */
int wf_event_decode(struct wf_worker *worker, const struct wf_work *work, struct wf_bytes kept,
                    const uint8_t entropy[32], struct wf_error *error) WF_MUST_CHECK;

/* ---- wf_draft.c ---- */
enum { WF_DEAD_ID = 27 }; /* two hexadecimal digits of the partition, 24 of the work */
void wf_draft_dead_id(const struct wf_work *work, char id[static WF_DEAD_ID]);
/* The next free commit, begun with the aggregate's name and version and the work's lane. */
struct wf_commit *wf_draft_begin(struct wf_worker *worker, struct wf_work *work);
/* Adds the changed fields to the commit, and makes `after` the entity's fields. NULL: no change. */
void wf_draft_fields(struct wf_worker *worker, struct wf_entity *entity, struct wf_commit *commit,
                     struct wf_fields *after);
void wf_draft_copy_fields(const struct wf_fields *from, struct wf_fields *to);
/* Adds the journal line to the commit, and advances the entity's hash chain. */
void wf_draft_line(struct wf_worker *worker, struct wf_work *work, struct wf_commit *commit,
                   Endorse__V1__JournalStep step, const char *reason, struct wf_bytes payload,
                   const uint8_t entropy[32]);
/* Adds the stored answer that repeats of the act will get. Call it after wf_draft_line. */
void wf_draft_act_record(struct wf_worker *worker, struct wf_work *work, enum wf_reply reply);
const char *wf_draft_receipt(struct wf_worker *worker, const struct wf_entity *entity);

/* ---- wf_checkpoint.c ---- */
/* A ZSET index of the aggregates that await a checkpoint.  deploy/redis/list-upgrade.lua fills it. */
#define WF_UPGRADE_INDEX "awaits-checkpoint"
/* Whether another build has decided its lines since the newest checkpoint. */
bool wf_checkpoint_is_due(const struct wf_worker *worker, const struct wf_entity *entity);
/* Adds the lines of a checkpoint to the commit, after wf_draft_line and before wf_draft_fields. */
void wf_checkpoint_draft(struct wf_worker *worker, struct wf_entity *entity,
                         const struct wf_fields *fields, struct wf_commit *commit);
/* Appends a checkpoint line to `pieces`. True if that completes the entity's newest checkpoint,
 * whose contents are then in `fields`. */
bool wf_checkpoint_read(const struct wf_entity *entity, const Endorse__V1__JournalLine *line,
                        struct wf_buffer *pieces, struct wf_fields *fields);

/* ---- wf_parking.c ---- */
/* Fails if a refused message of another aggregate must be parked, because its plan answers no one
 * and no row declares the refusal harmless. See proto/SPEC.md, "Refusals". */
int wf_parking_check_refusal(const struct wf_work *work, const struct wf_plan *plan,
                             struct wf_verdict verdict, struct wf_error *error) WF_MUST_CHECK;
/* Makes the work's commit one that parks its message, with a dead letter for `cause`. `kept` is the
 * sealed payload, or NULL if sealing failed. */
void wf_parking_park(struct wf_worker *worker, struct wf_work *work, const struct wf_bytes *kept,
                     const char *cause);
/* Stores a dead letter for a message that no handler takes. Nothing is parked or blocked. */
void wf_parking_dead_letter_only(struct wf_worker *worker, struct wf_work *work, const char *cause);
/* Appends the message to the parked list of an aggregate that is already blocked. */
void wf_parking_queue(struct wf_worker *worker, struct wf_work *work, const struct wf_bytes *kept);
/* Reconstructs a work from a parked message, whose bytes must outlive it. False if unreadable. */
bool wf_parking_restore(struct wf_worker *worker, struct wf_bytes frame, struct wf_work *work);

/* ---- wf_await_rules.c ---- */
/* Call it with the state in worker->before.  True if the work must wait; it has then been answered BUSY. */
bool wf_await_rules(struct wf_worker *worker, struct wf_work *work, struct wf_bytes kept);

/* ---- wf_order.c ---- */
/* Whether a portal's event is next in its order. If not, the work has been answered BUSY, or waits
 * for the next round. */
bool wf_order_admits(struct wf_worker *worker, struct wf_work *work);
void wf_order_note_end(const struct wf_work *work);

/* ---- wf_settle.c ---- */
/* Whether the commit stores the sealed payload, because the message is applied or parked. */
bool wf_settle_uses_kept(const struct wf_work *work);
/* Destroys any key that was made to seal the work's payload, which will not be stored. */
void wf_settle_discard(struct wf_worker *worker, struct wf_work *work);
void wf_settle_commit(struct wf_worker *worker, struct wf_work *work);
/* Ends an act whose key was used before, as a duplicate or a conflict.  `prior` is the stored ActRecord. */
void wf_settle_repeated(struct wf_worker *worker, struct wf_work *work, struct wf_bytes prior);
struct wf_outcome wf_settle_outcome(const struct wf_work *work);
/* Tells the work's sender how it ended. */
void wf_settle_notify(struct wf_worker *worker, struct wf_work *work);
void wf_settle_acks(struct wf_worker *worker);
void wf_settle_reply(struct wf_worker *worker, const struct wf_peer *peer, uint64_t request,
                     const struct wf_outcome *outcome);

/* ---- wf_step_one.c ---- */
/* Decides one work on its loaded entity: sets intent and, if there is something to write, a commit.
 * Or ends it at once. */
void wf_step_one(struct wf_worker *worker, struct wf_work *work);
/* Ends a work that failed, so that its sender retries or corrects it.  False: it must be parked instead. */
bool wf_step_return_to_sender(struct wf_worker *worker, struct wf_work *work, const char *path,
                              const struct wf_error *error);
/* Gives an unreadable record a deadline, which becomes a dead letter: so operators see it and can repair it. */
void wf_step_expose_damage(struct wf_worker *worker, const struct wf_entity *entity);
/* Raises record-lost for damage that no dead letter can show: unreadable runtime fields, or a key that does not open.
 * The condition does not name the aggregate, since it may be an exam's paper or reader. */
void wf_step_report_lost(struct wf_worker *worker, const struct wf_entity *entity,
                         const char *cause);
/* Reads the entity's fields into worker->before. */
int wf_step_read(struct wf_worker *worker, const struct wf_machine *machine,
                 const struct wf_entity *entity, struct wf_error *error) WF_MUST_CHECK;
/* The same, but fails too if the state breaks an invariant. */
int wf_step_read_sound(struct wf_worker *worker, const struct wf_machine *machine,
                       const struct wf_entity *entity, struct wf_error *error) WF_MUST_CHECK;

/* ---- wf_outages.c ---- */
/* Keeps a reference to the last heartbeat row of the previous process. */
void wf_outages_recall(struct wf_worker *worker, struct json_t *row);
/* Whether others wait for a row that says that this program went on when a sandbox's clock moved. */
bool wf_outages_must_report(const struct wf_worker *worker);
/* A new list, for the heartbeat row of this turn. */
struct json_t *wf_outages_own(const struct wf_worker *worker);
void wf_outages_reported(struct wf_worker *worker); /* that row is stored */
/* Fills worker->undo.outages and .is_unsure. */
int wf_outages_read(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;

/* ---- wf_undo_waits.c ---- */
/* Notes in the work which waits of worker->before are held up. */
int wf_undo_waits_judge(struct wf_worker *worker, struct wf_work *work,
                        struct wf_error *error) WF_MUST_CHECK;
/* Ends a tick for which only held waits are due, and moves its timer in memory.  True if it did. */
bool wf_undo_waits_defer(struct wf_worker *worker, struct wf_work *work);
/* Brings back the timers that waited for a coordinator. */
int wf_undo_waits_turn(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;
void wf_undo_waits_close(struct wf_worker *worker);

/* ---- wf_batch.c ---- */
/* Loads, steps, commits and settles the works of the batch.  -1 with WF_AGAIN: the store is lost and
 * every work was settled as such. */
int wf_batch_run(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;
/* Loads an aggregate and reads its state into worker->before. */
int wf_batch_state(struct wf_worker *worker, const struct wf_machine *machine, const char *id,
                   struct wf_entity **entity, struct wf_error *error) WF_MUST_CHECK;
void wf_flight_open(struct wf_worker *worker);
void wf_flight_close(struct wf_worker *worker);

enum wf_flight_wait { WF_FLIGHT_ARRIVED, WF_FLIGHT_FIRST, WF_FLIGHT_ALL };
/* Settles the batches in flight whose results have arrived. `wait` says whether to wait for the
 * first, or for all. -1 as in wf_batch_run. */
int wf_flight_land(struct wf_worker *worker, enum wf_flight_wait wait,
                   struct wf_error *error) WF_MUST_CHECK;
/* At the start of a turn, settles batches in flight. It waits for them only if the turn needs
 * that. */
int wf_flight_turn(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;
/* Sends the batch that was queued, if there is one. */
void wf_flight_flush(struct wf_worker *worker);
/* Ends all batches in flight with BUSY, because the store stopped answering. */
void wf_flight_lose(struct wf_worker *worker);
wf_time wf_flight_wake(const struct wf_worker *worker);

#endif
