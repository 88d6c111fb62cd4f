/* The reading half of the Redis store (wf_store.h): aggregates, outboxes, timers, dead letters, indexes, and journals.
 * Most functions queue their commands, wait for the replies, and pass each row to the caller's callback.
 *
 * Letters in a key say what it holds: "a" an aggregate's fields, "k" its parked messages, and for a whole partition "o"
 * the outbox, "t" the timers, "d" the dead letters, and "j" the journal.  Named indexes are "x:h:" (hash), "x:z:"
 * (sorted set), "x:l:" (log), and "x:n:" (counter). */
#include "redis_inner.h"

#include <stdio.h>
#include <stdlib.h>

enum { LOAD_BATCH = 512, SCAN_COUNT = 500, PAGE = 200 };

static struct wf_bytes bytes_of(const redisReply *reply)
{
    return (struct wf_bytes){(const uint8_t *)reply->str, reply->len};
}

/* Copies a reply of at most `max` bytes as a C string. */
static bool text_of(const redisReply *reply, char *text, size_t max)
{
    if (reply->type != REDIS_REPLY_STRING || reply->len > max)
        return false;
    memcpy(text, reply->str, reply->len);
    text[reply->len] = '\0';
    return strlen(text) == reply->len;
}

/* Returns the reply to the one queued command. During a walk (wf_store_begin_walk), it does not
 * wait for the replicas. */
static redisReply *expect_rows(struct redis_store *redis, unsigned partition, const char *doing,
                               struct wf_error *error)
{
    struct redis_link *link = redis_link_of(redis, partition);
    unsigned replicas = link->replicas;
    if (replicas && redis->base.walks && link->pending == 1) {
        link->replicas = 0;
        redis->base.has_unconfirmed = true;
    }
    redisReply *reply = redis_expect(redis, partition, REDIS_REPLY_ARRAY, false, doing, error);
    link->replicas = replicas;
    return reply;
}

/* ---- aggregates ---- */

static int take_fields(struct redis_store *redis, struct wf_load *load, struct wf_error *error)
{
    redisReply *reply = redis_expect(redis, wf_partition(load->id), REDIS_REPLY_ARRAY, false,
                                     "load an aggregate", error);
    if (!reply)
        return -1;
    for (size_t i = 0; i + 1 < reply->elements; i += 2)
        wf_fields_add(&load->fields, bytes_of(reply->element[i]), bytes_of(reply->element[i + 1]));
    wf_fields_sort(&load->fields);
    freeReplyObject(reply);
    return 0;
}

int redis_load(struct wf_store *store, struct wf_load *loads, size_t count, struct wf_error *error)
{
    struct redis_store *redis = redis_for_reads(store, count);
    for (size_t done = 0; done < count;) {
        size_t batch = count - done < LOAD_BATCH ? count - done : LOAD_BATCH;
        for (size_t i = 0; i < batch; i++) {
            struct redis_link *link = redis_link_of(redis, wf_partition(loads[done + i].id));
            redis_put_head(link, 2);
            redis_put_text(link, "HGETALL");
            redis_put_aggregate_key(redis, "a", loads[done + i].kind, loads[done + i].id);
        }
        redis_send_all(redis);
        for (size_t i = 0; i < batch; i++) {
            if (take_fields(redis, &loads[done + i], error))
                return -1;
        }
        done += batch;
    }
    return 0;
}

/* ---- hashes, read in pages so that a long one does not block Redis ---- */

/* One HSCAN reply: rows to `each`, the cursor for the next into `cursor`. */
static int take_page(redisReply *reply, const char *doing, wf_store_hash_f *each, void *context,
                     char cursor[static 24], struct wf_error *error)
{
    if (!reply)
        return -1;
    if (reply->elements != 2 || !text_of(reply->element[0], cursor, 23) ||
        reply->element[1]->type != REDIS_REPLY_ARRAY) {
        (void)redis_reply_fails(reply, doing, error);
        return -1;
    }
    const redisReply *rows = reply->element[1];
    for (size_t i = 0; i + 1 < rows->elements; i += 2)
        each(context, bytes_of(rows->element[i]), bytes_of(rows->element[i + 1]));
    return 0;
}

static void put_scan(struct redis_store *redis, unsigned partition, const char *letters,
                     const char *name, const char *cursor)
{
    struct redis_link *link = redis_link_of(redis, partition);
    redis_put_head(link, 5);
    redis_put_text(link, "HSCAN");
    redis_put_key(redis, partition, letters, name);
    redis_put_text(link, cursor);
    redis_put_text(link, "COUNT");
    redis_put_number(link, SCAN_COUNT);
}

static int scan_from(struct redis_store *redis, unsigned partition, const char *letters,
                     const char *name, char cursor[static 24], const char *doing,
                     wf_store_hash_f *each, void *context, struct wf_error *error)
{
    int status = 0;
    do {
        put_scan(redis, partition, letters, name, cursor);
        redisReply *reply = expect_rows(redis, partition, doing, error);
        status = take_page(reply, doing, each, context, cursor, error);
        freeReplyObject(reply);
    } while (!status && strcmp(cursor, "0") != 0);
    return status;
}

static int scan_hash(struct redis_store *redis, unsigned partition, const char *letters,
                     const char *name, const char *doing, wf_store_hash_f *each, void *context,
                     struct wf_error *error)
{
    return scan_from(redis, partition, letters, name, (char[24]){"0"}, doing, each, context, error);
}

/* Reads all replies before any is processed, because a callback may send commands of its own. */
static int expect_each(struct redis_store *redis, const bool *wanted,
                       redisReply *replies[static WF_PARTITIONS], struct wf_error *error)
{
    redis_send_all(redis);
    for (unsigned p = 0; p < WF_PARTITIONS; p++) {
        if (wanted[p] && !(replies[p] = redis_expect(redis, p, REDIS_REPLY_ARRAY, false,
                                                     "read an index", error)))
            return -1;
    }
    return 0;
}

/* Reads all replies before any is processed, because a callback may send commands of its own. */
int redis_hashes(struct wf_store *store, const struct wf_hash_read *reads, size_t count,
                 wf_store_hash_f *each, struct wf_error *error)
{
    static const char doing[] = "read an index";
    struct redis_store *redis = redis_of(store);
    redisReply **replies = calloc(count + 1, sizeof(redisReply *));
    int status = 0;
    WF_ASSERT(replies);
    for (size_t i = 0; i < count; i++)
        put_scan(redis, reads[i].partition, "x:h:", reads[i].name, "0");
    redis_send_all(redis);
    for (size_t i = 0; !status && i < count; i++) {
        replies[i] =
            redis_expect(redis, reads[i].partition, REDIS_REPLY_ARRAY, false, doing, error);
        status = replies[i] ? 0 : -1;
    }
    for (size_t i = 0; i < count; i++) {
        char cursor[24] = "0";
        if (!status)
            status = take_page(replies[i], doing, each, reads[i].context, cursor, error);
        if (!status && strcmp(cursor, "0") != 0)
            status = scan_from(redis, reads[i].partition, "x:h:", reads[i].name, cursor, doing,
                               each, reads[i].context, error);
        freeReplyObject(replies[i]);
    }
    free((void *)replies);
    return status;
}

int redis_hash(struct wf_store *store, unsigned partition, const char *name, wf_store_hash_f *each,
               void *context, struct wf_error *error)
{
    return scan_hash(redis_of(store), partition, "x:h:", name, "read an index", each, context,
                     error);
}

struct outbox_visit {
    wf_store_outbox_f *each;
    void *context;
    unsigned partition;
    bool broken;
};

static void visit_entry(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct outbox_visit *visit = context;
    struct wf_entry entry;
    if (member.length != sizeof entry.bytes) {
        visit->broken = true;
        return;
    }
    memcpy(entry.bytes, member.data, sizeof entry.bytes);
    visit->each(visit->context, visit->partition, entry, value);
}

int redis_outbox(struct wf_store *store, unsigned partition, wf_store_outbox_f *each, void *context,
                 struct wf_error *error)
{
    struct outbox_visit visit = {each, context, partition, false};
    if (scan_hash(redis_of(store), partition, "o", "", "read an outbox", visit_entry, &visit,
                  error))
        return -1;
    return visit.broken
               ? wf_fail(error, WF_BROKEN,
                         "the outbox of partition %u holds an entry that is not ours", partition)
               : 0;
}

struct text_visit {
    wf_store_dead_f *each; /* wf_store_beat_f has the same signature */
    void *context;
};

static void visit_text(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct text_visit *visit = context;
    char text[256];
    if (member.length >= sizeof text)
        return; /* we never write such a name */
    memcpy(text, member.data, member.length);
    text[member.length] = '\0';
    visit->each(visit->context, text, value);
}

int redis_dead(struct wf_store *store, unsigned partition, wf_store_dead_f *each, void *context,
               struct wf_error *error)
{
    struct text_visit visit = {each, context};
    return scan_hash(redis_of(store), partition, "d", "", "read the dead letters", visit_text,
                     &visit, error);
}

int redis_rows(struct wf_store *store, const char *key, wf_store_beat_f *each, void *context,
               struct wf_error *error)
{
    struct redis_store *redis = redis_of(store);
    struct redis_link *link = &redis->links[0];
    struct text_visit visit = {each, context};
    redis_put_head(link, 2);
    redis_put_text(link, "HGETALL");
    redis_put_text(link, key);
    redisReply *reply =
        redis_expect(redis, 0, REDIS_REPLY_ARRAY, false, "read the heartbeats", error);
    if (!reply)
        return -1;
    for (size_t i = 0; i + 1 < reply->elements; i += 2)
        visit_text(&visit, bytes_of(reply->element[i]), bytes_of(reply->element[i + 1]));
    freeReplyObject(reply);
    return 0;
}

/* ---- sorted sets ---- */

/* ZRANGE key from until BYSCORE LIMIT 0 limit WITHSCORES; pairs of member and score. */
static void put_scores(struct redis_store *redis, unsigned partition, const char *letters,
                       const char *name, int64_t from, int64_t until, size_t limit)
{
    struct redis_link *link = redis_link_of(redis, partition);
    bool is_limited = limit < INT32_MAX;
    /* Most reads find nothing in most partitions, so parsing the words is most of their cost. */
    redis_put_head(link, is_limited ? 9 : 6);
    redis_put_text(link, "ZRANGE");
    redis_put_key(redis, partition, letters, name);
    redis_put_number(link, from);
    if (until == INT64_MAX)
        redis_put_text(link, "+inf");
    else
        redis_put_number(link, until);
    redis_put_text(link, "BYSCORE");
    if (is_limited) {
        redis_put_text(link, "LIMIT");
        redis_put_text(link, "0");
        redis_put_number(link, (int64_t)limit);
    }
    redis_put_text(link, "WITHSCORES");
}

/* Scores are integers below 2^53, so their text is exact. */
static int64_t score_of(const redisReply *reply)
{
    return (int64_t)strtod(reply->str, NULL);
}

int redis_timers(struct wf_store *store, unsigned partition, wf_time until, size_t limit,
                 wf_store_timer_f *each, void *context, struct wf_error *error)
{
    put_scores(redis_of(store), partition, "t", "", INT64_MIN, until, limit);
    redisReply *reply = expect_rows(redis_of(store), partition, "read the timers", error);
    if (!reply)
        return -1;
    int status = 0;
    for (size_t i = 0; i + 1 < reply->elements; i += 2) {
        char text[WF_KIND_MAX + WF_ID_MAX + 2];
        char *colon = text_of(reply->element[i], text, sizeof text - 1) ? strchr(text, ':') : NULL;
        if (!colon) {
            status =
                wf_fail(error, WF_BROKEN,
                        "the timers of partition %u hold an entry that is not ours", partition);
            continue;
        }
        *colon = '\0';
        each(context, text, colon + 1, score_of(reply->element[i + 1]));
    }
    freeReplyObject(reply);
    return status;
}

static void take_scores(const redisReply *reply, wf_store_zset_f *each, void *context)
{
    for (size_t i = 0; i + 1 < reply->elements; i += 2)
        each(context, bytes_of(reply->element[i]), score_of(reply->element[i + 1]));
}

int redis_zset(struct wf_store *store, unsigned partition, const char *name, int64_t from,
               size_t limit, wf_store_zset_f *each, void *context, struct wf_error *error)
{
    put_scores(redis_of(store), partition, "x:z:", name, from, INT64_MAX, limit);
    redisReply *reply = expect_rows(redis_of(store), partition, "read an index", error);
    if (!reply)
        return -1;
    take_scores(reply, each, context);
    freeReplyObject(reply);
    return 0;
}

int redis_zsets(struct wf_store *store, const bool *wanted, const char *name, int64_t from,
                size_t limit, wf_store_zset_f *each, void *context, struct wf_error *error)
{
    redisReply *replies[WF_PARTITIONS] = {NULL};
    for (unsigned p = 0; p < WF_PARTITIONS; p++) {
        if (wanted[p])
            put_scores(redis_of(store), p, "x:z:", name, from, INT64_MAX, limit);
    }
    int status = expect_each(redis_of(store), wanted, replies, error);
    for (unsigned p = 0; p < WF_PARTITIONS; p++) {
        if (!status && replies[p])
            take_scores(replies[p], each, context);
        freeReplyObject(replies[p]);
    }
    return status;
}

/* ---- streams ---- */

struct stream_row {
    uint64_t ms, n;
    struct wf_bytes value;
};

/* [ "<ms>-<n>", [ "m", value ] ] */
static bool row_of(const redisReply *entry, struct stream_row *row)
{
    char id[44];
    if (entry->type != REDIS_REPLY_ARRAY || entry->elements != 2 ||
        !text_of(entry->element[0], id, sizeof id - 1))
        return false;
    const redisReply *fields = entry->element[1];
    if (fields->type != REDIS_REPLY_ARRAY || fields->elements != 2)
        return false;
    char *end = NULL;
    row->ms = strtoull(id, &end, 10);
    row->n = *end == '-' ? strtoull(end + 1, NULL, 10) : 0;
    row->value = bytes_of(fields->element[1]);
    return true;
}

static void put_range(struct redis_store *redis, unsigned partition, const char *letters,
                      const char *name, const char *from, size_t limit)
{
    struct redis_link *link = redis_link_of(redis, partition);
    redis_put_head(link, 6);
    redis_put_text(link, "XRANGE");
    redis_put_key(redis, partition, letters, name);
    redis_put_text(link, from);
    redis_put_text(link, "+");
    redis_put_text(link, "COUNT");
    redis_put_number(link, (int64_t)limit);
}

static int broken_row(unsigned partition, struct wf_error *error)
{
    return wf_fail(error, WF_BROKEN, "a stream of partition %u holds an entry that is not ours",
                   partition);
}

/* Passes one page of journal lines to the callback. Sets *more if another page may follow
 * `last`. */
static int journal_page(const redisReply *page, unsigned partition, wf_store_journal_f *each,
                        void *context, struct stream_row *last, bool *more, struct wf_error *error)
{
    *more = page->elements == PAGE;
    for (size_t i = 0; i < page->elements; i++) {
        if (!row_of(page->element[i], last))
            return broken_row(partition, error);
        if (!each(context, last->ms, last->n, last->value)) {
            *more = false;
            return 0;
        }
    }
    return 0;
}

int redis_journal(struct wf_store *store, unsigned partition, uint64_t from_ms,
                  wf_store_journal_f *each, void *context, struct wf_error *error)
{
    struct redis_store *redis = redis_of(store);
    char from[48];
    bool more = true;
    int status = 0;
    (void)snprintf(from, sizeof from, "%llu-0", (unsigned long long)from_ms);
    while (more && !status) {
        put_range(redis, partition, "j", "", from, PAGE);
        redisReply *page =
            redis_expect(redis, partition, REDIS_REPLY_ARRAY, false, "read a journal", error);
        if (!page)
            return -1;
        struct stream_row last = {0};
        status = journal_page(page, partition, each, context, &last, &more, error);
        freeReplyObject(page);
        (void)snprintf(from, sizeof from, "(%llu-%llu", (unsigned long long)last.ms,
                       (unsigned long long)last.n);
    }
    return status;
}

/* The newest entry's sequence; 0 if the log is empty. */
static int take_last(struct redis_store *redis, unsigned partition, uint64_t *last,
                     struct wf_error *error)
{
    redisReply *newest =
        redis_expect(redis, partition, REDIS_REPLY_ARRAY, false, "read a log's end", error);
    if (!newest)
        return -1;
    struct stream_row row = {0};
    if (newest->elements)
        (void)row_of(newest->element[0], &row);
    *last = row.ms;
    freeReplyObject(newest);
    return 0;
}

int redis_log(struct wf_store *store, unsigned partition, const char *name, uint64_t after,
              size_t limit, wf_store_log_f *each, void *context, uint64_t *last,
              struct wf_error *error)
{
    struct redis_store *redis = redis_of(store);
    struct redis_link *link = redis_link_of(redis, partition);
    char from[24];
    /* Sequences are the ids' milliseconds, "<sequence>-0". */
    (void)snprintf(from, sizeof from, "(%llu", (unsigned long long)after);
    put_range(redis, partition, "x:l:", name, from, limit);
    redis_put_head(link, 6);
    redis_put_text(link, "XREVRANGE");
    redis_put_key(redis, partition, "x:l:", name);
    redis_put_text(link, "+");
    redis_put_text(link, "-");
    redis_put_text(link, "COUNT");
    redis_put_text(link, "1");
    redisReply *page =
        redis_expect(redis, partition, REDIS_REPLY_ARRAY, false, "read a log", error);
    if (!page)
        return -1;
    int status = take_last(redis, partition, last, error);
    for (size_t i = 0; i < page->elements && !status; i++) {
        struct stream_row row;
        if (row_of(page->element[i], &row))
            each(context, row.ms, row.value);
        else
            status = broken_row(partition, error);
    }
    freeReplyObject(page);
    return status;
}

/* ---- parked, counts ---- */

int redis_parked_first(struct wf_store *store, const char *kind, const char *id,
                       struct wf_buffer *frame, size_t *count, struct wf_error *error)
{
    struct redis_store *redis = redis_of(store);
    unsigned partition = wf_partition(id);
    struct redis_link *link = redis_link_of(redis, partition);
    redis_put_head(link, 3);
    redis_put_text(link, "LINDEX");
    redis_put_aggregate_key(redis, "k", kind, id);
    redis_put_text(link, "0");
    redis_put_head(link, 2);
    redis_put_text(link, "LLEN");
    redis_put_aggregate_key(redis, "k", kind, id);
    redisReply *first =
        redis_expect(redis, partition, REDIS_REPLY_STRING, true, "read a parked list", error);
    if (!first)
        return -1;
    wf_buffer_clear(frame);
    if (first->type == REDIS_REPLY_STRING)
        wf_buffer_append(frame, first->str, first->len);
    freeReplyObject(first);
    redisReply *length =
        redis_expect(redis, partition, REDIS_REPLY_INTEGER, false, "count a parked list", error);
    if (!length)
        return -1;
    *count = (size_t)length->integer;
    freeReplyObject(length);
    return 0;
}

/* Reads the counters of all partitions with one command. Every web page needs them several times,
 * and 128 separate commands would cost Redis ten times as much. */
int redis_counts(struct wf_store *store, const char *name, uint64_t *counts, struct wf_error *error)
{
    struct redis_store *redis = redis_of(store);
    struct redis_link *link = redis_link_of(redis, 0);
    redis_put_head(link, 1 + WF_PARTITIONS);
    redis_put_text(link, "MGET");
    for (unsigned partition = 0; partition < WF_PARTITIONS; partition++) {
        struct redis_prefix prefix = redis_prefix_make(store->service, partition, "x:n:");
        redis_put_pair(link, redis_prefix_bytes(&prefix), wf_bytes_of(name));
    }
    redisReply *reply =
        redis_expect(redis, 0, REDIS_REPLY_ARRAY, false, "read the change marks", error);
    if (!reply)
        return -1;
    for (size_t i = 0; i < WF_PARTITIONS; i++) {
        bool is_set = i < reply->elements && reply->element[i]->type == REDIS_REPLY_STRING;
        counts[i] = is_set ? strtoull(reply->element[i]->str, NULL, 10) : 0;
    }
    freeReplyObject(reply);
    return 0;
}
