/* wf_worker.h - the one loop of every program.  One thread.
 *
 *   turn:  take what has arrived (bounded) -> group by aggregate -> load what is not cached (one
 * round trip) -> step in order on memory -> commit all (one round trip, one flush) -> acknowledge,
 *          answer, perform -> relay the outbox -> due timers -> heartbeat -> wait
 *
 * Only this loop changes state; messages, acts, timers and results of jobs share it. */
#ifndef WF_WORKER_H
#define WF_WORKER_H

#include "wf_bus.h"
#include "wf_clock.h"
#include "wf_condition.h"
#include "wf_domain.h"
#include "wf_metrics.h"
#include "wf_store.h"

/* Exit codes a supervisor can tell apart (sysexits). */
enum {
    WF_EXIT_OK = 0,
    WF_EXIT_UNAVAILABLE = 75 /* temporary: restart the program */,
    WF_EXIT_CONFIG = 78 /* a restart would not help */
};

struct wf_config; /* wf_config.h */

/* Takes store and bus (nulls the giver's pointers); borrows domain, clock and config, which must
 * outlive it.  Opens nothing yet. */
int wf_worker_create(struct wf_worker **worker, const struct wf_domain *domain,
                     const struct wf_config *config, struct wf_store **store, struct wf_bus **bus,
                     struct wf_clock *clock, struct wf_error *error) WF_MUST_CHECK;
/* Resumes outbox and timers of the owned partitions, starts the service. */
int wf_worker_resume(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;
/* One turn; waits at most `timeout` ms (0: not at all).  Returns -1 only for what a restart must
 * repair. */
int wf_worker_turn(struct wf_worker *worker, wf_time timeout, struct wf_error *error) WF_MUST_CHECK;
/* Turns until wf_worker_stop, then drains: takes nothing new, finishes what is in hand. */
int wf_worker_run(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;
void wf_worker_stop(struct wf_worker *worker); /* safe in a signalfd callback */
void wf_worker_destroy(struct wf_worker **worker);

/* The whole main() of a service: configuration, adapters, signals, readiness, loop, exit code. */
int wf_program_main(const struct wf_domain *domain, int argc, char **argv);

/* ---- for services ---- */

/* How an act ended.  `payload` and texts are borrowed for the call. */
struct wf_outcome {
    enum wf_reply {
        WF_REPLY_OK = 1,
        WF_REPLY_REFUSED,
        WF_REPLY_INVALID,
        WF_REPLY_NOT_FOUND,
        WF_REPLY_DENIED,
        WF_REPLY_BUSY,
        WF_REPLY_DUPLICATE,
        WF_REPLY_CONFLICT
    } reply;
    const char *reason; /* stable code; INVALID: the offending field, as a JSON path */
    const char *text;   /* one sentence for a person */
    uint32_t retry_after_ms;
    struct wf_bytes payload;
    const char *receipt; /* the same for each repeat of an act; "" if nothing was stored */
};
typedef void wf_act_done_f(void *context, const struct wf_outcome *outcome);

/* An act that somebody waits for: a portal's event, a form, an operator's command. */
struct wf_act {
    enum wf_message message;
    struct wf_address to;
    const char *actor;     /* "portal/MA", "operator/ann"; part of the idempotency key */
    const char *key;       /* idempotency key; empty: none (our own, e.g. the result of a job).  The
                              same key with another content (HMAC over type, address and canonical
                              packing) is a CONFLICT */
    const char *after_key; /* of the unanswered event that this must follow, or NULL */
    const char *message_id; /* what the journal and the outcomes call it */
    wf_time happened;
    struct wf_bytes payload; /* packed; copied.  Unpacked, validated and packed canonically here */
    wf_act_done_f *done;     /* called once, after the commit is durable or when it cannot be done;
                                NULL: nobody waits, it is retried until done */
    void *context;
};
/* Queues an act for the next turn; false (and nothing queued, done not called) when full: answer
 * BUSY. */
bool wf_worker_submit(struct wf_worker *worker, const struct wf_act *act);

/* The request side, for the gateway: asks the owner.  Texts and payload are copied. */
struct wf_ask {
    enum wf_message message;
    const char *to;          /* an aggregate's address, or a service's name and `partition` */
    unsigned partition;      /* used when `to` is a service's name */
    const char *actor;       /* "portal/MA", or "" */
    const char *key;         /* idempotency key of an act; "" for a question */
    const char *after_key;   /* of the unanswered event that this must follow, or NULL */
    const char *traceparent; /* or "" */
    wf_time happened;        /* as the sender says; 0 if unknown */
    struct wf_bytes payload; /* packed */
    bool is_dry;             /* the act is judged and nothing is written */
    wf_time timeout;         /* ms */
    wf_act_done_f *done;     /* called once: WF_REPLY_BUSY if no answer came in time */
    void *context;
    bool frees_context; /* it is from malloc, and goes with the request */
};
void wf_worker_ask(struct wf_worker *worker, const struct wf_ask *ask);
/* Reasons of WF_REPLY_BUSY that concern one aggregate, not the whole program. */
#define WF_REASON_EARLY "early"            /* the event of `after_key` was not taken right before */
#define WF_REASON_DAMAGED "damaged"        /* the aggregate waits for its repair */
#define WF_REASON_NO_RULES "rules-missing" /* its association waits for its policy file */

/* A search for one applied message in an aggregate's journal. */
struct wf_payload_search {
    bool (*is_candidate)(enum wf_message message); /* the same for all searches of one question */
    bool (*take)(void *context, enum wf_message message, struct wf_bytes payload); /* true: found */
    void *context;
    /* A business time by which the message was applied, or 0.  It only saves time: if that is long ago, the audit
     * copy is asked before Redis. */
    wf_time applied_by;
};
/* Only inside wf_question.answer: searches the journal of the question's aggregate, in Redis and in the
 * audit copy.  WF_BROKEN: no line has it.  On WF_AGAIN the answer must fail at once; the question runs again
 * when the old lines have arrived, or is answered BUSY if they cannot be had. */
int wf_worker_find_payload(struct wf_worker *worker, const struct wf_payload_search *search,
                           struct wf_error *error) WF_MUST_CHECK;

/* Takes nothing new and finishes what is in hand. */
bool wf_worker_is_draining(const struct wf_worker *worker);
/* Whether an operator has paused the queue. The service then starts no work of its own.
 * See proto/SPEC.md, "Pause and drain". */
bool wf_worker_is_paused(const struct wf_worker *worker);
/* A ZSET index of portals, by the business time of their last event in that partition, to the minute. */
#define WF_HEARD_INDEX "heard"
/* Has the heartbeat row rewritten in this turn or the next, because something in it has changed. */
void wf_worker_report(struct wf_worker *worker);
/* Raises a condition, with a detail ("" for none; never personal data), or clears it if `detail` is
 * NULL. The heartbeat row shows it from this turn on. Repeating a call changes nothing. */
void wf_worker_condition(struct wf_worker *worker, enum wf_condition condition, const char *detail);
bool wf_worker_is_busy(const struct wf_worker *worker); /* the doors answer BUSY */
bool wf_worker_has_store(const struct wf_worker *worker);
wf_time wf_worker_now(const struct wf_worker *worker); /* business time of this turn */
/* How far business time is ahead of the real time; 0 outside a sandbox. */
wf_time wf_worker_clock_ahead(const struct wf_worker *worker);
/* For pages: when the wait for an Undo really ends (wf_waits_add), as far as is known now.  WF_NEVER: it lasts until
 * a coordinator has seen the list of lost work. */
wf_time wf_worker_undo_end(struct wf_worker *worker, wf_time due, const char *association,
                           enum wf_undo_kind kind);
/* After a restore of the data of `since`, by the machine's clock: holds up the association's WF_UNDO_UNTIL_SEEN waits. */
int wf_worker_hold_until_seen(struct wf_worker *worker, const char *association, wf_time since,
                              struct wf_error *error) WF_MUST_CHECK;
/* A coordinator has seen the list, so those waits begin anew.  Without the store, they stay held. */
void wf_worker_note_seen(struct wf_worker *worker, const char *association);
/* For the background jobs of wf_domain.turn, so that a wait until all has caught up (wf_barrier.h) includes them.
 * A job that runs at intervals asks whether its monotonic time `at` has come: such a wait makes it come at once.
 * A job that takes several turns says in each whether it has more to do. */
bool wf_worker_is_time(const struct wf_worker *worker, wf_time at);
void wf_worker_still_working(struct wf_worker *worker, bool has_more);
/* One more of a counter of wf_metrics.def: in the heartbeat row, and so on /metrics. */
void wf_worker_count(struct wf_worker *worker, enum wf_metric metric);
/* For wf_domain.find_pending: as wf_plan_pending, of a stored aggregate. */
void wf_worker_pending(struct wf_worker *worker, const char *id, struct wf_pending pending);
/* Corrects the age of what an aggregate has pending. */
void wf_worker_pending_since(struct wf_worker *worker, enum wf_queue queue, const char *id,
                             wf_time since);
struct wf_store *wf_worker_store(struct wf_worker *worker); /* for reading only */
/* Runs the domain's `amend` for a page, unless it ran in the last second.  Without the store, the page shows what the
 * program knew last. */
void wf_worker_amend(struct wf_worker *worker);
/* The clock, for the entropy of new keys. Randomness that a replay must reproduce comes from the
 * event instead. */
struct wf_clock *wf_worker_clock(struct wf_worker *worker);
struct wf_bus *wf_worker_bus(struct wf_worker *worker);
const struct wf_config *wf_worker_config(const struct wf_worker *worker);
const struct wf_domain *wf_worker_domain(const struct wf_worker *worker);

#endif
