/* wf_store.h - the durable store, as the runtime sees it. Two adapters pass the same conformance
 * suite: redis_store (common/runtime/adapter) and mem_store (tests/kit). For the protocol, which
 * deploy/redis/endorse.lua carries out, see proto/SPEC.md, "The commit".
 * Everything here is batched: n requests, one round trip, one flush. A call returns 0 when every
 * request has its own result, or -1 with WF_AGAIN when the store did not answer. Each commit's
 * result is then WF_COMMIT_UNKNOWN, and the caller reloads and decides again, which the gates make
 * safe. */
#ifndef WF_STORE_H
#define WF_STORE_H

#include "wf_address.h"
#include "wf_bytes.h"
#include "wf_error.h"
#include "wf_time.h"

#include <stddef.h>

struct wf_store; /* one per process, one service, one thread */

/* ---- keys: {service:partition}:... ----
 *   a:<kind>:<id>   hash    aggregate: _v version, _h head, _p parked mark, _><address> lane sequences
 *                           out, _b build, _k key of its checkpoint, and the machine's own fields (never beginning with '_')
 *   l:<kind>:<id>   hash    lanes in: digest of "<from address> <incarnation>" -> sequence of the last taken
 *   j               stream  journal of the partition: m=<bytes>; audit trims old lines
 *   o               hash    outbox: <entry id, 16 bytes> -> packed Envelope
 *   t               zset    timers: member "<kind>:<id>", score due time in ms
 *   k:<kind>:<id>   list    parked messages of an aggregate, in order
 *   d               hash    dead letters: <dead id> -> packed DeadLetter
 *   y:<actor>:<key> string  what an act with this idempotency key was answered
 *   x:<type>:<name> any     indexes that a service writes in its commits; <type> is h, z, l, n or v
 *                           (hash, zset, log, count, value): two uses of one name never meet in one key
 *   s:<name>        string  key of one person or paper, wrapped; destroyed at erasure */

struct wf_field {
    struct wf_bytes name;
    struct wf_bytes value;
};

/* Fields of one aggregate: sorted by name, owned by whoever filled it (wf_fields_fini). */
struct wf_fields {
    struct wf_field *rows;
    size_t count;
    size_t capacity;
    struct wf_buffer memory; /* the bytes of all rows */
};
void wf_fields_fini(struct wf_fields *fields);
/* Appends a copy; call wf_fields_sort when done. */
void wf_fields_add(struct wf_fields *fields, struct wf_bytes name, struct wf_bytes value);
void wf_fields_sort(struct wf_fields *fields);
void wf_fields_clear(struct wf_fields *fields);
/* NULL if absent. */
const struct wf_field *wf_fields_find(const struct wf_fields *fields, const char *name);

struct wf_load {
    const char *kind; /* borrowed */
    const char *id;
    struct wf_fields fields; /* result, owned by the caller; empty: no such aggregate */
};
int wf_store_load(struct wf_store *store, struct wf_load *loads, size_t count,
                  struct wf_error *error) WF_MUST_CHECK;

enum wf_commit_result {
    WF_COMMIT_UNKNOWN = 0, /* no answer: it may or may not have happened */
    WF_COMMIT_OK,
    WF_COMMIT_DUPLICATE, /* the lane had this sequence already: nothing written */
    WF_COMMIT_GAP,       /* the lane expects an earlier one: nothing written */
    WF_COMMIT_CONFLICT,  /* another version is stored: nothing written; load and decide again */
    WF_COMMIT_REPEATED,  /* the act's key was used: `prior` is what was stored then; nothing written
                          */
    WF_COMMIT_FULL,      /* the store has no memory for new work: nothing written */
    WF_COMMIT_BROKEN /* a log index already has this or a later entry, or a list of the commit is too
                            long: nothing written; the same commit never fits, so the aggregate must
                            be parked */
};

/* Most rows of each list of one commit (puts, drops, outgoing, trims, indexes). */
enum { WF_COMMIT_ROWS_MAX = 20000, WF_CHECKPOINT_LINES_MAX = 254 };
/* From this share of the store's memory on, operators are warned, and an upgrade's checkpoints wait. */
enum { WF_STORE_FILLING_PERCENT = 70 };

enum wf_index_op {
    WF_INDEX_HASH_PUT,  /* name, member, value */
    WF_INDEX_HASH_DROP, /* name, member */
    WF_INDEX_ZSET_PUT, /* name, member, score; value: the least score that stays, as digits, or empty */
    WF_INDEX_ZSET_DROP,  /* name, member */
    WF_INDEX_LOG_APPEND, /* stream: name, score = its id "<score>-0", value; member: lowest score that must be kept, or empty */
    WF_INDEX_COUNT_UP,   /* string: name; increments by one: readers' change mark */
    WF_INDEX_HASH_NUMBER, /* name, member: gets a permanent number 0, 1, 2, ...; never drop from this hash */
    WF_INDEX_VALUE_PUT /* string: name, value; score: seconds until it expires */
};
struct wf_index {
    enum wf_index_op op;
    struct wf_bytes name; /* behind "x:<type>:" */
    struct wf_bytes member;
    struct wf_bytes value;
    int64_t score; /* within +-2^53 */
};

enum wf_timer_op { WF_TIMER_KEEP = 0, WF_TIMER_SET, WF_TIMER_CLEAR };

/* Name of an outbox entry: the first 16 bytes of SHA-256 over from, to, incarnation and sequence,
 * so that the same decision made twice writes the same entry. */
struct wf_entry {
    uint8_t bytes[16];
};

struct wf_outgoing {
    struct wf_entry entry;
    struct wf_bytes envelope;
};

/* One commit: all of it or nothing.  Everything it points to is borrowed for the call. */
struct wf_commit {
    const char *kind;
    const char *id;
    uint64_t version_before; /* 0: the aggregate must not exist */
    uint64_t version_after;  /* equal to before: only the lane moves */

    const char *lane_from; /* NULL: not from a lane */
    uint64_t lane_incarnation;
    uint64_t lane_sequence;

    struct wf_bytes act_key; /* "<actor>:<key>", empty: none */
    struct wf_bytes act_answer;
    uint32_t act_ttl_s;

    const struct wf_field *puts;
    size_t put_count;
    const struct wf_bytes *drops;
    size_t drop_count;
    bool end; /* delete the aggregate, its lanes and its timer; puts and drops are then ignored */

    struct wf_bytes journal;           /* empty: none */
    const struct wf_bytes *checkpoint; /* more lines of the journal, behind that one */
    size_t checkpoint_lines;
    const struct wf_outgoing *outgoing;
    size_t outgoing_count;
    const struct wf_entry *trims; /* acknowledged outbox entries of the same partition */
    size_t trim_count;
    enum wf_timer_op timer;
    wf_time due;
    const struct wf_index *indexes;
    size_t index_count;

    /* Parking. dead_id: put dead_letter (not empty) under it, or with dead_drop take it away; park:
     * append this frame to the parked list and set the mark; unpark: drop the first parked frame;
     * unmark: clear the mark. See proto/SPEC.md, "Parking". */
    const char *dead_id;
    struct wf_bytes dead_letter;
    bool dead_drop;
    struct wf_bytes park;
    bool unpark;
    bool unmark;

    /* true at the doors: refused as FULL when memory is short; else always written */
    bool must_fit;

    enum wf_commit_result result;
    struct wf_buffer prior; /* REPEATED: owned by the caller */
    uint64_t journal_ms;    /* OK: id of the last journal entry */
    uint64_t journal_n;
};
int wf_store_commit(struct wf_store *store, struct wf_commit *commits, size_t count,
                    struct wf_error *error) WF_MUST_CHECK;
/* Queues commits after those already in flight.  They must stay in place until each has a result other than
 * WF_COMMIT_UNKNOWN.  Every later call is ordered after them, except a read with `overtakes`.  False: nothing was
 * queued, because the store cannot pipeline or has too many in flight. */
bool wf_store_queue(struct wf_store *store, struct wf_commit *commits, size_t count) WF_MUST_CHECK;
/* Sends the queued commits without waiting.  So does any call that must follow them. */
void wf_store_flush(struct wf_store *store);
/* Takes the results that have arrived, in sending order, and waits for that of `until` unless it is
 * NULL.  On -1, commits without a result stay WF_COMMIT_UNKNOWN. */
int wf_store_collect(struct wf_store *store, const struct wf_commit *until,
                     struct wf_error *error) WF_MUST_CHECK;
/* The number of commits in flight. */
size_t wf_store_under_way(const struct wf_store *store);

/* Deletes acknowledged outbox entries of a partition when no commit came along to carry them. */
int wf_store_trim(struct wf_store *store, unsigned partition, const struct wf_entry *entries,
                  size_t count, struct wf_error *error) WF_MUST_CHECK;
/* The same for every partition, in one round trip, since each write waits for the disk. */
struct wf_trim {
    const struct wf_entry *entries;
    size_t count;
};
int wf_store_trims(struct wf_store *store, const struct wf_trim trims[static WF_PARTITIONS],
                   struct wf_error *error) WF_MUST_CHECK;

/* ---- walking through the partitions ----
 * On three machines, each read waits for a replica's confirmation, so a walk through all partitions
 * would wait 128 times. Between these two calls, reads of outboxes, timers, dead letters, hashes,
 * and sorted sets do not wait; the end waits once for all of them. Reveal nothing that was read
 * until then. The end returns the walk's own `result`, or -1 with WF_AGAIN. Walks may nest. */
void wf_store_begin_walk(struct wf_store *store);
int wf_store_end_walk(struct wf_store *store, int result, struct wf_error *error) WF_MUST_CHECK;

/* ---- resuming and sweeping: one call per partition, called once at start and slowly afterwards
 * ---- */
typedef void wf_store_outbox_f(void *context, unsigned partition, struct wf_entry entry,
                               struct wf_bytes envelope);
int wf_store_outbox(struct wf_store *store, unsigned partition, wf_store_outbox_f *each,
                    void *context, struct wf_error *error) WF_MUST_CHECK;
typedef void wf_store_timer_f(void *context, const char *kind, const char *id, wf_time due);
/* Timers due up to `until`, at most `limit`, earliest first. */
int wf_store_timers(struct wf_store *store, unsigned partition, wf_time until, size_t limit,
                    wf_store_timer_f *each, void *context, struct wf_error *error) WF_MUST_CHECK;

/* ---- parked and dead ---- */
int wf_store_parked_first(struct wf_store *store, const char *kind, const char *id,
                          struct wf_buffer *frame, size_t *count,
                          struct wf_error *error) WF_MUST_CHECK;
typedef void wf_store_dead_f(void *context, const char *dead_id, struct wf_bytes letter);
int wf_store_dead(struct wf_store *store, unsigned partition, wf_store_dead_f *each, void *context,
                  struct wf_error *error) WF_MUST_CHECK;

/* ---- reading back: the story of an aggregate, an index, a value ---- */
typedef bool wf_store_journal_f(void *context, uint64_t ms, uint64_t n, struct wf_bytes line);
/* The partition's journal from `from_ms`, in order, until the callback returns false. */
int wf_store_journal(struct wf_store *store, unsigned partition, uint64_t from_ms,
                     wf_store_journal_f *each, void *context, struct wf_error *error) WF_MUST_CHECK;
typedef void wf_store_log_f(void *context, uint64_t sequence, struct wf_bytes value);
/* Entries of a log index with sequence > after, at most limit; *last: highest sequence there is. */
int wf_store_log(struct wf_store *store, unsigned partition, const char *name, uint64_t after,
                 size_t limit, wf_store_log_f *each, void *context, uint64_t *last,
                 struct wf_error *error) WF_MUST_CHECK;
typedef void wf_store_hash_f(void *context, struct wf_bytes member, struct wf_bytes value);
/* Members that change during the call may be given twice. */
int wf_store_hash(struct wf_store *store, unsigned partition, const char *name,
                  wf_store_hash_f *each, void *context, struct wf_error *error) WF_MUST_CHECK;
/* The same for a hash of another service, which this one's user must be allowed to read. */
int wf_store_hash_of(struct wf_store *store, enum wf_service owner, unsigned partition,
                     const char *name, wf_store_hash_f *each, void *context,
                     struct wf_error *error) WF_MUST_CHECK;
/* Members with score >= from, lowest first, at most limit. */
typedef void wf_store_zset_f(void *context, struct wf_bytes member, int64_t score);
int wf_store_zset(struct wf_store *store, unsigned partition, const char *name, int64_t from,
                  size_t limit, wf_store_zset_f *each, void *context,
                  struct wf_error *error) WF_MUST_CHECK;
/* Like wf_store_hash and wf_store_zset for each partition that is `wanted` (NULL: all), in order,
 * but in one round trip. Each of 128 separate reads might wait for another program's disk write. */
int wf_store_hashes(struct wf_store *store, const bool *wanted, const char *name,
                    wf_store_hash_f *each, void *context, struct wf_error *error) WF_MUST_CHECK;
/* Tells for each ID, in one round trip, whether the hash "<kind>:<ID>" in its partition has a member. */
int wf_store_find_hashes(struct wf_store *store, const char *kind, const char *const *ids,
                         size_t count, bool *are_there, struct wf_error *error) WF_MUST_CHECK;
int wf_store_zsets(struct wf_store *store, const bool *wanted, const char *name, int64_t from,
                   size_t limit, wf_store_zset_f *each, void *context,
                   struct wf_error *error) WF_MUST_CHECK;
/* The values of a COUNT_UP index in every partition, in one round trip: what a reader compares to
 * see where something changed.  Absent: 0. */
int wf_store_counts(struct wf_store *store, const char *name, uint64_t counts[static WF_PARTITIONS],
                    struct wf_error *error) WF_MUST_CHECK;
/* Reads a value that expires: an act's answer by its key, or a VALUE_PUT index by its name.  *value is
 * empty if there is none. */
enum wf_value_kind { WF_VALUE_ACT, WF_VALUE_INDEX };
int wf_store_value(struct wf_store *store, unsigned partition, enum wf_value_kind kind,
                   const char *name, struct wf_buffer *value, struct wf_error *error) WF_MUST_CHECK;

/* ---- keys of persons and papers, outside every journal so that they can be destroyed ----
 * Gives the value stored under s:<name>; if there is none, stores `fresh` and gives that.  With an
 * empty `fresh` it only reads: WF_NOT_FOUND. */
int wf_store_secret(struct wf_store *store, unsigned partition, const char *name,
                    struct wf_bytes fresh, struct wf_buffer *value,
                    struct wf_error *error) WF_MUST_CHECK;
/* The same for a key that comes with work already accepted: it is stored even when the store is full,
 * where wf_store_secret fails with WF_LIMIT. */
int wf_store_accepted_secret(struct wf_store *store, unsigned partition, const char *name,
                             struct wf_bytes fresh, struct wf_buffer *value,
                             struct wf_error *error) WF_MUST_CHECK;
/* Reads the values of many names in one round trip; `value` stays empty where there is none. */
struct wf_secret_read {
    unsigned partition;
    const char *name;       /* borrowed */
    struct wf_buffer value; /* result, owned by the caller */
};
int wf_store_secrets(struct wf_store *store, struct wf_secret_read *reads, size_t count,
                     struct wf_error *error) WF_MUST_CHECK;
/* The same for the values of VALUE_PUT indexes. */
int wf_store_values(struct wf_store *store, struct wf_secret_read *reads, size_t count,
                    struct wf_error *error) WF_MUST_CHECK;
int wf_store_forget(struct wf_store *store, unsigned partition, const char *name,
                    struct wf_error *error) WF_MUST_CHECK;
/* Destroys many keys with one write to the disk. */
int wf_store_forget_all(struct wf_store *store, const struct wf_secret_read *keys, size_t count,
                        struct wf_error *error) WF_MUST_CHECK;
/* Makes the store rewrite its log, which removes destroyed keys from disk too.  WF_AGAIN while another
 * rewrite runs, since it may have started too early: retry. */
int wf_store_rewrite(struct wf_store *store, unsigned partition,
                     struct wf_error *error) WF_MUST_CHECK;

/* ---- things of the whole installation ----
 * The data format is a number and the first release that reads it.  It is recorded in the key
 * "wf:format" and as `data_format` in the endorse.conf of the state folder, where deploy/run puts it before
 * the first program writes.  Format 1 had no number: the first release, which refuses a settings file with a
 * name it does not know.  Raise the number whenever an earlier release would misread the data. */
#define WF_DATA_FORMAT "9 0.9.0"
/* WF_CONFIG, and what to do, if `stored` is newer than that. */
int wf_store_check_format(const char *stored, struct wf_error *error) WF_MUST_CHECK;
/* Heartbeat row of a worker: hash "wf:workers", field "<program>.<instance>", a JSON object. */
int wf_store_beat(struct wf_store *store, const char *field, struct wf_bytes json,
                  struct wf_error *error) WF_MUST_CHECK;
/* The same without a write to disk: a restart of the store may bring back the last row of wf_store_beat. */
int wf_store_beat_in_memory(struct wf_store *store, const char *field, struct wf_bytes json,
                            struct wf_error *error) WF_MUST_CHECK;
/* Every heartbeat row there is; field and json are borrowed for the call. */
typedef void wf_store_beat_f(void *context, const char *field, struct wf_bytes json);
int wf_store_beats(struct wf_store *store, wf_store_beat_f *each, void *context,
                   struct wf_error *error) WF_MUST_CHECK;
/* Operations' history (wf_history.h): the one field of the hash "wf:history", given to `take` if it is there. */
int wf_store_history(struct wf_store *store, wf_store_beat_f *take, void *context,
                     struct wf_error *error) WF_MUST_CHECK;
int wf_store_set_history(struct wf_store *store, struct wf_bytes json,
                         struct wf_error *error) WF_MUST_CHECK;
/* The hash "wf:restores": by association, which letters the last restore holds up, as a JSON object. */
int wf_store_restores(struct wf_store *store, wf_store_beat_f *each, void *context,
                      struct wf_error *error) WF_MUST_CHECK;
int wf_store_set_restore(struct wf_store *store, const char *association, struct wf_bytes json,
                         struct wf_error *error) WF_MUST_CHECK;
/* Offset of the business clock, key "wf:clock"; 0 if unset. */
int wf_store_clock_offset(struct wf_store *store, wf_time *offset,
                          struct wf_error *error) WF_MUST_CHECK;
int wf_store_set_clock_offset(struct wf_store *store, wf_time offset,
                              struct wf_error *error) WF_MUST_CHECK;

/* The last trusted reading of the machine's clock (wf_anchor.h), key "wf:clock-anchor"; *text is empty
 * if unset. */
enum { WF_STORE_ANCHOR = 96 };
int wf_store_clock_anchor(struct wf_store *store, char text[static WF_STORE_ANCHOR],
                          struct wf_error *error) WF_MUST_CHECK;
int wf_store_set_clock_anchor(struct wf_store *store, const char *text,
                              struct wf_error *error) WF_MUST_CHECK;

/* Drops the connection and opens a new one; AUTH is done again.  WF_AGAIN while the store is away,
 * loading or read-only; WF_CONFIG when it refuses our credential. */
int wf_store_reconnect(struct wf_store *store, struct wf_error *error) WF_MUST_CHECK;
/* A descriptor that becomes readable when commit results arrive or the connection dies; -1 if there is
 * none. */
int wf_store_fd(const struct wf_store *store);
void wf_store_destroy(struct wf_store **store);

struct wf_hash_read {
    unsigned partition;
    const char *name;
    void *context; /* for the callback */
};

/* The adapters' table; each opens a store with its own function (redis_store.h, mem_store.h). */
struct wf_store_ops {
    int (*load)(struct wf_store *, struct wf_load *, size_t, struct wf_error *);
    int (*commit)(struct wf_store *, struct wf_commit *, size_t, struct wf_error *);
    /* These four are NULL in a store that only commits synchronously. */
    bool (*send)(struct wf_store *, struct wf_commit *, size_t); /* it may wait for `flush` */
    void (*flush)(struct wf_store *); /* also NULL if `send` never waits */
    int (*collect)(struct wf_store *, const struct wf_commit *, struct wf_error *);
    size_t (*under_way)(const struct wf_store *);
    int (*trim)(struct wf_store *, const struct wf_trim *, struct wf_error *);
    int (*outbox)(struct wf_store *, unsigned, wf_store_outbox_f *, void *, struct wf_error *);
    int (*timers)(struct wf_store *, unsigned, wf_time, size_t, wf_store_timer_f *, void *,
                  struct wf_error *);
    int (*parked_first)(struct wf_store *, const char *, const char *, struct wf_buffer *, size_t *,
                        struct wf_error *);
    int (*dead)(struct wf_store *, unsigned, wf_store_dead_f *, void *, struct wf_error *);
    int (*journal)(struct wf_store *, unsigned, uint64_t, wf_store_journal_f *, void *,
                   struct wf_error *);
    int (*log)(struct wf_store *, unsigned, const char *, uint64_t, size_t, wf_store_log_f *,
               void *, uint64_t *, struct wf_error *);
    int (*hash)(struct wf_store *, unsigned, const char *, wf_store_hash_f *, void *,
                struct wf_error *);
    int (*zset)(struct wf_store *, unsigned, const char *, int64_t, size_t, wf_store_zset_f *,
                void *, struct wf_error *);
    /* These three are NULL where a round trip costs nothing. */
    int (*values)(struct wf_store *, const char *prefix, struct wf_secret_read *, size_t,
                  struct wf_error *);
    int (*hashes)(struct wf_store *, const struct wf_hash_read *, size_t, wf_store_hash_f *,
                  struct wf_error *);
    int (*zsets)(struct wf_store *, const bool *, const char *, int64_t, size_t, wf_store_zset_f *,
                 void *, struct wf_error *);
    int (*counts)(struct wf_store *, const char *, uint64_t *, struct wf_error *);
    int (*value)(struct wf_store *, unsigned, const char *prefix, const char *, struct wf_buffer *,
                 struct wf_error *);
    int (*secret)(struct wf_store *, unsigned, const char *, struct wf_bytes, bool must_fit,
                  struct wf_buffer *, struct wf_error *);
    int (*secrets)(struct wf_store *, struct wf_secret_read *, size_t, struct wf_error *);
    /* Stores new keys in one round trip, even when full.  WF_AGAIN if one of the names is taken. */
    int (*add_secrets)(struct wf_store *, const struct wf_secret_read *, size_t, struct wf_error *);
    int (*forget)(struct wf_store *, const struct wf_secret_read *, size_t, struct wf_error *);
    int (*rewrite)(struct wf_store *, unsigned, struct wf_error *);
    /* These two write a field, and read all fields, of a hash that belongs to no partition. */
    int (*put_row)(struct wf_store *, const char *key, const char *, struct wf_bytes,
                   bool is_durable, struct wf_error *);
    int (*rows)(struct wf_store *, const char *key, wf_store_beat_f *, void *, struct wf_error *);
    int (*clock_offset)(struct wf_store *, wf_time *, struct wf_error *);
    int (*set_clock_offset)(struct wf_store *, wf_time, struct wf_error *);
    int (*clock_anchor)(struct wf_store *, char *, struct wf_error *);
    int (*set_clock_anchor)(struct wf_store *, const char *, struct wf_error *);
    /* Needed only by a store that sets `has_unconfirmed`. */
    int (*confirm)(struct wf_store *, struct wf_error *);
    int (*reconnect)(struct wf_store *, struct wf_error *);
    int (*fd)(const struct wf_store *);
    void (*destroy)(struct wf_store **);
};
/* First member of every adapter's own struct. */
struct wf_store {
    const struct wf_store_ops *ops;
    enum wf_service service;
    bool is_dry; /* during a dry run: a fresh key is given back without being stored */
    /* The loads and keys that are read now are changed by no commit in flight, so they need not follow those. */
    bool overtakes;
    unsigned walks;       /* begun and not ended */
    bool has_unconfirmed; /* a read in this walk still awaits the replicas' confirmation */
    /* Whoever loads a damaged aggregate tells the store's worker through this.  NULL without a worker. */
    void (*on_damage)(void *worker, const char *kind, const char *id);
    void *worker;
};

#endif
