/* redis_inner.h - what the files of redis_store share: the store, its keys, its rows. */
#ifndef WF_REDIS_INNER_H
#define WF_REDIS_INNER_H

#include "redis_link.h"
#include "redis_store.h"

#include <string.h>

/* The version of deploy/redis/endorse.lua that this adapter speaks: its layout of keys and
 * arguments, and its results.  Raise both together. */
enum { REDIS_FUNCTIONS_VERSION = 8 };

/* Redis reads about 20 KiB of short commands per connection in one turn of its loop, and a turn may
 * wait for the disk. So a large batch of reads uses several connections. Commits all use the first,
 * which keeps them in order. */
enum { REDIS_LINKS = 8, REDIS_PER_LINK = 12, REDIS_SENT_MAX = 1024 };

/* The commits of one function call. */
struct redis_call {
    struct wf_commit *commits;
    size_t count;
};

struct redis_store {
    struct wf_store base;
    struct redis_link links[REDIS_LINKS];
    int ready;                              /* an epoll descriptor, readable when any link is */
    unsigned first_link, spread;            /* the links that this batch of reads uses */
    struct wf_buffer call;                  /* the words of the call that is being laid out */
    struct redis_call sent[REDIS_SENT_MAX]; /* in flight, in order */
    size_t sent_count;
    int sent_status; /* from results that were read early */
    struct wf_error sent_error;
};

static inline struct redis_link *redis_link_of(struct redis_store *redis, unsigned partition)
{
    return &redis->links[redis->first_link + partition % redis->spread];
}
/* Chooses how many links a batch of reads uses. Call it before the batch's first command. */
static inline void redis_spread(struct redis_store *redis, size_t commands)
{
    size_t wanted = commands / REDIS_PER_LINK + 1;
    redis->first_link = 0;
    redis->spread = wanted < REDIS_LINKS ? (unsigned)wanted : REDIS_LINKS;
}
/* Flushes the links of this batch before the first reply is awaited. */
void redis_send_all(struct redis_store *redis);
/* Returns the partition's next reply if it has this `type` (or is nil, where allowed); the caller frees
 * it.  Otherwise returns NULL with the error and leaves no reply pending: they are discarded, or all
 * links are closed if one was lost. */
redisReply *redis_expect(struct redis_store *redis, unsigned partition, int type, bool or_nil,
                         const char *doing, struct wf_error *error);
void redis_settle(struct redis_store *redis);

static inline struct redis_store *redis_bare(struct wf_store *store)
{
    return (struct redis_store *)(void *)store;
}
/* Every call except a commit starts with this, because pending commit results arrive before its replies. */
struct redis_store *redis_of(struct wf_store *store);

/* The same for a batch of reads that honors wf_store.overtakes, by leaving the commits' link alone. */
struct redis_store *redis_for_reads(struct wf_store *store, size_t count);

/* The beginning of a key, "{intake:12}:a:"; what follows is written by redis_put_pair. */
struct redis_prefix {
    char text[WF_SERVICE_MAX + 16];
    size_t length;
};
static inline struct wf_bytes redis_prefix_bytes(const struct redis_prefix *prefix)
{
    return (struct wf_bytes){(const uint8_t *)prefix->text, prefix->length};
}
/* "{service:partition}:" and the letters. */
struct redis_prefix redis_prefix_make(enum wf_service service, unsigned partition,
                                      const char *letters);
/* Writes the key as one word to the partition's link. */
void redis_put_key(struct redis_store *redis, unsigned partition, const char *letters,
                   const char *name);
/* "{service:partition}:<letter>:<kind>:<id>" */
void redis_put_aggregate_key(struct redis_store *redis, const char *letter, const char *kind,
                             const char *id);

/* redis_commit.c */
int redis_commit(struct wf_store *store, struct wf_commit *commits, size_t count,
                 struct wf_error *error);
bool redis_send(struct wf_store *store, struct wf_commit *commits, size_t count);
int redis_collect(struct wf_store *store, const struct wf_commit *until, struct wf_error *error);
void redis_flush(struct wf_store *store);
size_t redis_under_way(const struct wf_store *store);
int redis_trim(struct wf_store *store, const struct wf_trim *trims, struct wf_error *error);

/* redis_read.c */
int redis_load(struct wf_store *store, struct wf_load *loads, size_t count, struct wf_error *error);
int redis_outbox(struct wf_store *store, unsigned partition, wf_store_outbox_f *each, void *context,
                 struct wf_error *error);
int redis_timers(struct wf_store *store, unsigned partition, wf_time until, size_t limit,
                 wf_store_timer_f *each, void *context, struct wf_error *error);
int redis_parked_first(struct wf_store *store, const char *kind, const char *id,
                       struct wf_buffer *frame, size_t *count, struct wf_error *error);
int redis_dead(struct wf_store *store, unsigned partition, wf_store_dead_f *each, void *context,
               struct wf_error *error);
int redis_journal(struct wf_store *store, unsigned partition, uint64_t from_ms,
                  wf_store_journal_f *each, void *context, struct wf_error *error);
int redis_log(struct wf_store *store, unsigned partition, const char *name, uint64_t after,
              size_t limit, wf_store_log_f *each, void *context, uint64_t *last,
              struct wf_error *error);
int redis_hash(struct wf_store *store, unsigned partition, const char *name, wf_store_hash_f *each,
               void *context, struct wf_error *error);
int redis_hashes(struct wf_store *store, const struct wf_hash_read *reads, size_t count,
                 wf_store_hash_f *each, struct wf_error *error);
int redis_zsets(struct wf_store *store, const bool *wanted, const char *name, int64_t from,
                size_t limit, wf_store_zset_f *each, void *context, struct wf_error *error);
int redis_zset(struct wf_store *store, unsigned partition, const char *name, int64_t from,
               size_t limit, wf_store_zset_f *each, void *context, struct wf_error *error);
int redis_counts(struct wf_store *store, const char *name, uint64_t *counts,
                 struct wf_error *error);

/* redis_values.c */
int redis_secret(struct wf_store *store, unsigned partition, const char *name,
                 struct wf_bytes fresh, bool must_fit, struct wf_buffer *value,
                 struct wf_error *error);
int redis_value(struct wf_store *store, unsigned partition, const char *prefix, const char *name,
                struct wf_buffer *value, struct wf_error *error);
int redis_values(struct wf_store *store, const char *prefix, struct wf_secret_read *reads,
                 size_t count, struct wf_error *error);
int redis_secrets(struct wf_store *store, struct wf_secret_read *reads, size_t count,
                  struct wf_error *error);
int redis_add_secrets(struct wf_store *store, const struct wf_secret_read *keys, size_t count,
                      struct wf_error *error);
int redis_forget(struct wf_store *store, const struct wf_secret_read *keys, size_t count,
                 struct wf_error *error);
int redis_rewrite(struct wf_store *store, unsigned partition, struct wf_error *error);
int redis_put_row(struct wf_store *store, const char *key, const char *field, struct wf_bytes json,
                  bool is_durable, struct wf_error *error);
int redis_rows(struct wf_store *store, const char *key, wf_store_beat_f *each, void *context,
               struct wf_error *error);
int redis_clock_offset(struct wf_store *store, wf_time *offset, struct wf_error *error);
int redis_set_clock_offset(struct wf_store *store, wf_time offset, struct wf_error *error);
int redis_clock_anchor(struct wf_store *store, char *text, struct wf_error *error);
int redis_set_clock_anchor(struct wf_store *store, const char *text, struct wf_error *error);

#endif
