/* Single values: keys of persons and papers, heartbeats, the business clock. */
#include "redis_inner.h"

#include <stdio.h>
#include <stdlib.h>

enum { SECRETS_BATCH = 512 };

int redis_value(struct wf_store *store, unsigned partition, const char *prefix, const char *name,
                struct wf_buffer *value, struct wf_error *error)
{
    struct redis_store *redis = redis_of(store);
    redis_put_head(redis_link_of(redis, partition), 2);
    redis_put_text(redis_link_of(redis, partition), "GET");
    redis_put_key(redis, partition, prefix, name);
    redisReply *reply =
        redis_expect(redis, partition, REDIS_REPLY_STRING, true, "read a value", error);
    if (!reply)
        return -1;
    if (reply->type == REDIS_REPLY_STRING)
        wf_buffer_append(value, reply->str, reply->len);
    freeReplyObject(reply);
    return 0;
}

/* ---- keys of persons and papers ---- */

/* Reads a key, or stores `fresh` if there is none yet. The command depends on the arguments:
 *   no `fresh`              GET
 *   `fresh` and `must_fit`  SET NX GET, which a full Redis refuses
 *   `fresh` alone           the function endorse_secret, which a full Redis still runs
 * Each answers with the key that was there before, or with nil. */
int redis_secret(struct wf_store *store, unsigned partition, const char *name,
                 struct wf_bytes fresh, bool must_fit, struct wf_buffer *value,
                 struct wf_error *error)
{
    struct redis_store *redis = redis_of(store);
    struct redis_link *link = redis_link_of(redis, partition);
    wf_buffer_clear(value);
    redis_put_head(link, fresh.length ? 5 : 2);
    if (fresh.length && !must_fit) {
        redis_put_text(link, "FCALL");
        redis_put_text(link, "endorse_secret");
        redis_put_text(link, "1");
    } else {
        redis_put_text(link, fresh.length ? "SET" : "GET");
    }
    redis_put_key(redis, partition, "s:", name);
    if (fresh.length)
        redis_put(link, fresh);
    if (fresh.length && must_fit) {
        redis_put_text(link, "NX");
        redis_put_text(link, "GET");
    }
    redisReply *reply =
        redis_expect(redis, partition, REDIS_REPLY_STRING, true, "read a key", error);
    /* A wrapped key is not secret by itself, but it need not stay in memory. */
    if (fresh.length && link->out.data)
        explicit_bzero(link->out.data, link->out.capacity);
    if (!reply)
        return -1;
    int status = 0;
    if (reply->type == REDIS_REPLY_STRING)
        wf_buffer_append(value, reply->str, reply->len);
    else if (fresh.length)
        wf_buffer_append(value, fresh.data, fresh.length);
    else
        status = wf_fail(error, WF_NOT_FOUND, "there is no key under this name");
    freeReplyObject(reply);
    return status;
}

static int take_secret(struct redis_store *redis, struct wf_secret_read *read,
                       struct wf_error *error)
{
    redisReply *reply =
        redis_expect(redis, read->partition, REDIS_REPLY_STRING, true, "read keys", error);
    if (!reply)
        return -1;
    if (reply->type == REDIS_REPLY_STRING)
        wf_buffer_append(&read->value, reply->str, reply->len);
    freeReplyObject(reply);
    return 0;
}

int redis_values(struct wf_store *store, const char *prefix, struct wf_secret_read *reads,
                 size_t count, struct wf_error *error)
{
    struct redis_store *redis = redis_for_reads(store, count);
    for (size_t done = 0; done < count;) {
        size_t end = count - done < SECRETS_BATCH ? count : done + SECRETS_BATCH;
        for (size_t i = done; i < end; i++) {
            struct redis_link *link = redis_link_of(redis, reads[i].partition);
            wf_buffer_clear(&reads[i].value);
            redis_put_head(link, 2);
            redis_put_text(link, "GET");
            redis_put_key(redis, reads[i].partition, prefix, reads[i].name);
        }
        redis_send_all(redis);
        for (; done < end; done++) {
            if (take_secret(redis, &reads[done], error))
                return -1;
        }
    }
    return 0;
}

int redis_secrets(struct wf_store *store, struct wf_secret_read *reads, size_t count,
                  struct wf_error *error)
{
    return redis_values(store, "s:", reads, count, error);
}

int redis_add_secrets(struct wf_store *store, const struct wf_secret_read *keys, size_t count,
                      struct wf_error *error)
{
    struct redis_store *redis = redis_of(store);
    struct redis_link *link = &redis->links[0];
    bool is_taken = false, is_lost = false;
    for (size_t i = 0; i < count; i++) {
        redis_put_head(link, 5);
        redis_put_text(link, "FCALL");
        redis_put_text(link, "endorse_secret");
        redis_put_text(link, "1");
        redis_put_key(redis, keys[i].partition, "s:", keys[i].name);
        redis_put(link, wf_buffer_bytes(&keys[i].value));
    }
    for (size_t i = 0; i < count && !is_lost; i++) {
        redisReply *reply = redis_expect(redis, 0, REDIS_REPLY_STRING, true, "store keys", error);
        is_lost = !reply;
        is_taken |= reply && reply->type == REDIS_REPLY_STRING;
        freeReplyObject(reply);
    }
    if (link->out.data)
        explicit_bzero(link->out.data, link->out.capacity);
    if (is_lost)
        return -1;
    return is_taken ? wf_fail(error, WF_AGAIN, "another process has just made the same key") : 0;
}

/* Reads and discards a command's reply. */
static int expect_reply(struct redis_store *redis, unsigned partition, int type, const char *doing,
                        struct wf_error *error)
{
    redisReply *reply = redis_expect(redis, partition, type, false, doing, error);
    if (!reply)
        return -1;
    freeReplyObject(reply);
    return 0;
}

int redis_forget(struct wf_store *store, const struct wf_secret_read *keys, size_t count,
                 struct wf_error *error)
{
    struct redis_store *redis = redis_of(store);
    redis_put_head(&redis->links[0], 1 + count);
    redis_put_text(&redis->links[0], "DEL");
    for (size_t i = 0; i < count; i++)
        redis_put_key(redis, keys[i].partition, "s:", keys[i].name);
    return expect_reply(redis, 0, REDIS_REPLY_INTEGER, "destroy a key", error);
}

int redis_rewrite(struct wf_store *store, unsigned partition, struct wf_error *error)
{
    struct redis_store *redis = redis_of(store);
    redis_put_head(redis_link_of(redis, partition), 1);
    redis_put_text(redis_link_of(redis, partition), "BGREWRITEAOF");
    return expect_reply(redis, partition, REDIS_REPLY_STATUS, "rewrite the append-only file",
                        error);
}

/* ---- the whole installation ---- */

/* With replicas, every row is written durably, so that the replicas also
 * show which programs are alive. */
int redis_put_row(struct wf_store *store, const char *key, const char *field, struct wf_bytes json,
                  bool is_durable, struct wf_error *error)
{
    struct redis_store *redis = redis_of(store);
    struct redis_link *link = &redis->links[0];
    redis_put_head(link, 7);
    redis_put_text(link, "FCALL");
    redis_put_text(link, "endorse_beat");
    redis_put_text(link, "1");
    redis_put_text(link, key);
    redis_put_text(link, field);
    redis_put(link, json);
    redis_put_text(link, is_durable || link->replicas ? "disk" : "memory");
    return expect_reply(redis, 0, REDIS_REPLY_INTEGER, "write a heartbeat", error);
}

int redis_clock_offset(struct wf_store *store, wf_time *offset, struct wf_error *error)
{
    struct redis_store *redis = redis_of(store);
    struct redis_link *link = &redis->links[0];
    redis_put_head(link, 2);
    redis_put_text(link, "GET");
    redis_put_text(link, "wf:clock");
    redisReply *reply =
        redis_expect(redis, 0, REDIS_REPLY_STRING, true, "read the business clock", error);
    if (!reply)
        return -1;
    *offset = reply->type == REDIS_REPLY_STRING ? strtoll(reply->str, NULL, 10) : 0;
    freeReplyObject(reply);
    return 0;
}

int redis_set_clock_offset(struct wf_store *store, wf_time offset, struct wf_error *error)
{
    struct redis_store *redis = redis_of(store);
    struct redis_link *link = &redis->links[0];
    redis_put_head(link, 3);
    redis_put_text(link, "SET");
    redis_put_text(link, "wf:clock");
    redis_put_number(link, offset);
    return expect_reply(redis, 0, REDIS_REPLY_STATUS, "set the business clock", error);
}

int redis_clock_anchor(struct wf_store *store, char *text, struct wf_error *error)
{
    struct redis_store *redis = redis_of(store);
    struct redis_link *link = &redis->links[0];
    redis_put_head(link, 3);
    redis_put_text(link, "HGET");
    redis_put_text(link, "wf:clock-anchor");
    redis_put_text(link, "at");
    redisReply *reply =
        redis_expect(redis, 0, REDIS_REPLY_STRING, true, "read when the clock was right", error);
    if (!reply)
        return -1;
    (void)snprintf(text, WF_STORE_ANCHOR, "%s",
                   reply->type == REDIS_REPLY_STRING ? reply->str : "");
    freeReplyObject(reply);
    return 0;
}

/* Uses the heartbeat function, because a full Redis refuses a plain SET. */
int redis_set_clock_anchor(struct wf_store *store, const char *text, struct wf_error *error)
{
    struct redis_store *redis = redis_of(store);
    struct redis_link *link = &redis->links[0];
    redis_put_head(link, 6);
    redis_put_text(link, "FCALL");
    redis_put_text(link, "endorse_beat");
    redis_put_text(link, "1");
    redis_put_text(link, "wf:clock-anchor");
    redis_put_text(link, "at");
    redis_put_text(link, text);
    return expect_reply(redis, 0, REDIS_REPLY_INTEGER, "note that the clock is right", error);
}
