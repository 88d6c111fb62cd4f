/* wf_worker_state.h - the inside of a worker, for the runtime alone.  ../CMakeLists.txt names the layers. */
#ifndef WF_WORKER_STATE_H
#define WF_WORKER_STATE_H

#include "wf_anchor.h"
#include "wf_cache.h"
#include "wf_config.h"
#include "wf_log.h"
#include "wf_loss.h"
#include "wf_metrics.h"
#include "wf_outbox.h"
#include "wf_pool.h"
#include "wf_tally.h"
#include "wf_timers.h"
#include "wf_validate.h"
#include "wf_work.h"

#include "endorse/v1/envelope.pb-c.h"
#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/ops.pb-c.h"

enum {
    WF_BATCH_MAX = 256,          /* works of one turn: one pipeline, one flush */
    WF_FLIGHTS = 8,              /* batches whose commits are under way */
    WF_ACT_BYTES_MAX = 64 << 20, /* bytes of all acts that wait for a turn */
    WF_QUESTIONS_MAX = 64,       /* questions of one turn */
    /* Acts that wait for a turn; from three quarters on, the doors answer BUSY. */
    WF_ACTS_MAX = 4096,
    WF_ROUNDS_MAX = 5,          /* decisions on one work within a turn */
    WF_BUSY_MS = 1000,          /* what BUSY says when nothing better is known */
    WF_FULL_MS = 5000,          /* the same when the store is full */
    WF_ACT_TTL_S = 30 * 86400,  /* how long an idempotency key is remembered */
    WF_ARENA_FRAMES = 8 << 20,  /* unpacked frames of a turn */
    WF_ARENA_PAYLOAD = 1 << 20, /* one payload */
    WF_STOPS_MAX = 16,          /* that a heartbeat row lists */
    WF_CACHE_BYTES = 16 << 20,
    WF_OUTBOX_BYTES = 32 << 20
};

/* A submitted act; its texts and payload are behind it in the same piece of memory. */
struct wf_act_slot {
    struct wf_act_slot *next;
    struct wf_act act;
    wf_time not_before;     /* monotonic: the retry time after a WF_LATER */
    uint64_t tried_version; /* stamp of a commit that had no answer; 0: none */
    uint64_t ticket;        /* its index in its aggregate's queue (wf_acts.c); 0: not waiting */
    uint64_t batch;         /* the batch that must be on disk before the act is decided */
    wf_time wait_until;
    bool is_request; /* it came as a Request, which the next members answer */
    struct wf_peer peer;
    uint64_t tag;
    char traceparent[65];
};

/* Acknowledgements and replies of a turn, by peer. */
struct wf_ack {
    struct wf_peer peer;
    uint64_t delivery;
    Endorse__V1__AckStatus status;
    uint32_t retry_after_ms;
    const char *reason;
};

/* A question, or an operator's act on parked messages. It runs after the batch is settled. */
struct wf_ask_in {
    struct wf_peer peer;
    uint64_t request;
    enum wf_message message;
    enum wf_service from;
    const struct wf_question *question; /* NULL: the runtime's own */
    const char *actor, *key;            /* these and the payload outlive the turn's frames */
    struct wf_address to;               /* where the question has a machine */
    struct wf_bytes payload;
    bool is_dry_run;              /* of the act `message` */
    wf_time happened;             /* dry run */
    struct wf_archived *archived; /* old lines that it waited for (wf_archive); NULL: it did not */
};

/* The memory of a turn, which its batch keeps until its commits have their results. */
struct wf_flight {
    struct wf_pool pool;
    struct wf_arena frames;
    struct wf_work *works;
    size_t work_count;
    struct wf_commit *commits;
    struct wf_work **committed;
    size_t commit_count;
    wf_time since; /* monotonic */
};

/* What the program needs to answer whether it has caught up (wf_catch_up.c). */
struct wf_catch_up {
    bool is_asked, confirms, is_same_wait; /* the question of this turn */
    struct wf_peer peer;
    uint64_t request;
    uint32_t wait;      /* the one that asked last without confirming */
    uint64_t batches;   /* begun by then */
    wf_time full_until; /* the worker's, when that wait began */
    bool hurries;       /* the background jobs run now, whatever their schedule */
    bool is_working;    /* one of them has said in this turn that it has more to do */
    bool
        has_turned_away; /* work, because of a pause or missing rules that have not changed since */
};

struct wf_requests;
struct wf_archive_kept;

struct wf_worker {
    const struct wf_domain *domain;
    const struct wf_config *config;
    struct wf_store *store;
    struct wf_bus *bus;
    struct wf_clock *clock;
    void *service;
    unsigned instance, instances;
    uint64_t incarnation; /* of this process */
    const char *build;    /* the build ID, a digest of the sources */
    uint8_t fingerprint_key[32];

    /* time */
    wf_time monotonic, business, offset, offset_read_at;
    bool is_sandbox;
    bool is_clock_stopped;   /* the machine's clock jumped, so no deadline fires */
    struct wf_moment anchor; /* when the clock was last trusted */
    wf_time next_anchor, next_pulse;

    /* states of the whole */
    bool is_stopping, is_draining, is_reload_wanted;
    bool is_store_lost;
    wf_time next_bad_log;
    wf_time reconnect_at, reconnect_ms, lost_since, full_until, progress_at;
    wf_time room_until;            /* so long, the store is believed to have room for new work */
    struct wf_error store_loading; /* what Redis last told of its progress (wf_loading.h) */
    wf_time store_loading_until;   /* how long that is believed */
    int watched_fd;

    /* parts */
    struct wf_metrics metrics;
    struct wf_cache cache;
    struct wf_outbox outbox;
    struct wf_timers timers;
    struct wf_tally tallies[WF_QUEUE_COUNT];
    struct wf_requests *requests;
    GHashTable *handlers;  /* type -> struct wf_handler */
    GHashTable *questions; /* type -> struct wf_question */

    /* acts that wait */
    struct wf_act_slot *first_act, **last_act;
    size_t act_count, act_bytes;
    GHashTable *awaited; /* address -> the acts that wait for messages in transit */
    uint64_t batches;    /* begun, ever */

    /* the turn's memory and batch */
    struct wf_pool pool;
    struct wf_arena frames, payload;
    struct wf_work *works;
    size_t work_count;
    struct wf_commit *commits;
    struct wf_work **committed;
    size_t commit_count;
    struct wf_flight flights[WF_FLIGHTS]; /* a ring: flight_count from flight_first on */
    size_t flight_first, flight_count;
    bool has_queued; /* the newest batch in flight waits for wf_flight_flush() */
    bool has_loaded; /* this batch needed the store before it could be decided */
    struct wf_ack *acks;
    size_t ack_count, ack_capacity;
    struct wf_ask_in *asks;
    size_t ask_count;
    struct wf_fields scratch;
    struct wf_buffer kept, frame;
    void *before, *after, *event, *effects;
    const struct wf_machine *before_machine,
        *after_machine; /* whose state each held last, or NULL */

    /* slow work and figures */
    uint64_t parked_count, dead_count;
    bool has_open_dead; /* one that is not confidential has come since there were none */
    unsigned sweep_partition;
    wf_time next_sweep, next_slow, next_beat, latest_beat, domain_wake;
    uint64_t beat_mark;
    wf_time durable_beat; /* wall clock of the last row that went to disk; 0: the next one must */
    wf_time started_wall;
    struct wf_stop {
        wf_time from, until; /* the last row of one process, and the start of the next */
        int64_t crashes;     /* in a row, none a day after the one before; 0: it stopped cleanly */
    } stops[WF_STOPS_MAX];   /* the newest first */
    struct wf_loss losses[WF_LOSSES_MAX]; /* the newest first */
    struct {
        wf_time since;   /* wall clock; 0: does not hold */
        wf_time earlier; /* `since` before the restart, until the condition is judged again */
        int64_t count;   /* of what `detail` names; 0: no number is told */
        char detail[160];
        uint64_t counted_mark; /* wf_current_mark() when a watched one was last counted */
        wf_time counted_until; /* business time at which one more has waited too long */
    } conditions[WF_CONDITION_COUNT];
    wf_time recalled_at; /* when the last row of the previous process was read; 0: not yet */
    wf_time crowded_at;  /* when an act last filled the queue to the busy mark; 0: never */
    wf_time stuck_since, refusing_since, refused_at, next_watch, watched_hour;
    unsigned watched; /* the next of the domain's watched conditions */
    uint64_t recount; /* bit per condition whose count a commit has changed */
    wf_time next_recount;

    struct {
        wf_time next;  /* monotonic; WF_NEVER: nothing is left */
        int64_t index; /* in each partition's list */
        bool waits_for_room;
    } upgrade;
    struct wf_catch_up catch_up;

    struct {
        struct json_t *row;                /* what its last heartbeat row said of outages */
        bool is_restarted;                 /* an earlier process wrote that row */
        struct json_t *outages, *restores; /* of the installation, as last read */
        wf_time read_at;                   /* business time; 0: they must be read again */
        bool is_unsure; /* a program has yet to say that it went on when a sandbox's clock moved */
        bool awaits_list; /* a timer was taken out until `restores` change */
        bool must_reload; /* they have changed */
    } undo;

    /* what operators have ordered */
    Endorse__V1__Flow *halt; /* owned; NULL: the queue runs */
    wf_time next_flow;
    wf_time deadlines_from;           /* monotonic: none fires before */
    wf_time next_repair;              /* 0: no retry can have been cut short */
    bool was_repaired[WF_PARTITIONS]; /* has rows in WF_REPAIRED_INDEX */
    GHashTable *heard;                /* portal -> the minute in which it was last noted */

    /* the rules in force: since when, and what is wrong with newer ones ("": nothing) */
    void *rules;
    wf_time rules_since;
    wf_time amended_at; /* business time, so that a sandbox's jump makes it stale */
    char rules_error[200];
    struct wf_replay *replay;              /* the one under way, or NULL */
    const struct wf_ask_in *asking;        /* being answered; NULL once it waits for old lines */
    uint64_t question_round;               /* counts the calls of wf_questions_run */
    struct wf_archive_kept *archive_ready; /* questions whose old lines have come */
    struct wf_buffer over_share;           /* names of the portals that are held back (wf_share) */
    wf_time next_share;
};

/* ---- ownership ---- */
static inline bool wf_owns(const struct wf_worker *worker, unsigned partition)
{
    return partition % worker->instances == worker->instance;
}

/* ---- wf_worker_state.c ---- */
/* The portal's id if the actor is one, else NULL. */
const char *wf_actor_portal(const char *actor);

/* Zero worker->before and worker->after, for a state of this machine. */
void wf_worker_clear_before(struct wf_worker *worker, const struct wf_machine *machine);
void wf_worker_clear_after(struct wf_worker *worker, const struct wf_machine *machine);

/* ---- wf_work.c ---- */
/* The portal whose event began this work, for the log; "" if none did. */
const char *wf_work_portal(struct wf_worker *worker, const struct wf_work *work);
/* A work of its own, zeroed but for empty texts; NULL: the batch is full. */
struct wf_work *wf_work_new(struct wf_worker *worker);
/* The machine of a kind of aggregates; NULL: none of ours. */
const struct wf_machine *wf_work_machine(const struct wf_worker *worker, const char *kind);
/* Fills handler and machine by type, or `stray` with the reason; the aggregate must be set. */
void wf_work_route(struct wf_worker *worker, struct wf_work *work);
void wf_work_end(struct wf_worker *worker, struct wf_work *work, enum wf_end end,
                 const char *reason, const char *text);
void wf_work_busy(struct wf_worker *worker, struct wf_work *work, uint32_t retry_after_ms);
void wf_work_hold_tick(struct wf_worker *worker, struct wf_work *work);

/* ---- wf_counting.c ---- */
/* Whether a message could reveal something about an exam paper or its readers. `from` has no kind
 * if no aggregate sent it. */
bool wf_is_confidential(const struct wf_worker *worker, const char *type,
                        const struct wf_address *from, const struct wf_address *to);
/* Whether the work is a step of the exam, or follows from one through any number of messages. */
bool wf_work_follows_exam(const struct wf_work *work);
/* The queue under which a message counts while it waits. */
enum wf_queue wf_queue_of(const struct wf_worker *worker, const char *type,
                          const struct wf_address *from, const struct wf_address *to);
/* Counts a packed DeadLetter as given up in its queue.  Without bytes, the letter is gone. */
void wf_count_dead_letter(struct wf_worker *worker, const char *dead_id, struct wf_bytes bytes);

/* ---- wf_acts.c ---- */
void wf_acts_release(struct wf_work *work);
void wf_await_open(struct wf_worker *worker);
void wf_await_close(struct wf_worker *worker);
/* Whether the act must stay in the queue, because earlier messages have not reached its
 * aggregate. */
bool wf_await_must_wait(struct wf_worker *worker, struct wf_act_slot *slot);
/* Moves a request that has to wait from the end of the batch into the queue. True if it did; the
 * work then answers no one. */
bool wf_await_takes(struct wf_worker *worker, const struct wf_work *work);
/* When an act of the queue wants a turn at the latest; monotonic. */
wf_time wf_await_wake(const struct wf_worker *worker, const struct wf_act_slot *slot);

/* ---- wf_requests.c ---- */
struct wf_requests *wf_requests_create(void);
void wf_requests_destroy(struct wf_requests **requests);
/* True for the workspace's requests about one case at reference or renewal, which must go through
 * intake to be checked. See proto/SPEC.md, "Acts". */
bool wf_requests_pass_intake(const struct wf_message_row *row, const struct wf_address *to);
void wf_requests_reply(struct wf_worker *worker, const Endorse__V1__Reply *reply);
void wf_requests_turn(struct wf_worker *worker);
wf_time wf_requests_wake(const struct wf_worker *worker);
size_t wf_requests_count(const struct wf_worker *worker);
/* Whether a request is open, other than the question whether a program has caught up. */
bool wf_requests_have_work(const struct wf_worker *worker);

#endif
