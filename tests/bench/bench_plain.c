/* The commits of bench_store.c as one plain transaction for each batch, which shows the most that a commit without Lua
 * could gain.  It has the round trip that such a design needs first, for its fence and the keys of its acts.  It keeps
 * none of the promises itself: a real one must also count lanes in memory, and let accepted work into a full store. */
#include "bench_plain.h"

#include "redis_inner.h"

static void put_key(struct redis_link *link, enum wf_service service,
                    const struct wf_commit *commit, const char *letters, struct wf_bytes name)
{
    struct redis_prefix prefix = redis_prefix_make(service, wf_partition(commit->id), letters);
    redis_put_pair(link, redis_prefix_bytes(&prefix), name);
}

static void begin(struct redis_link *link, const char *command, size_t words)
{
    redis_put_head(link, 1 + words);
    redis_put_text(link, command);
}

static void take_replies(struct redis_link *link)
{
    struct wf_error error;
    while (link->pending) {
        redisReply *reply = redis_link_reply(link, &error);
        WF_ASSERT(reply && reply->type != REDIS_REPLY_ERROR);
        freeReplyObject(reply);
    }
}

static void read_gates(struct redis_link *link, enum wf_service service,
                       const struct wf_commit *commits, size_t count)
{
    size_t acts = 0;
    for (size_t i = 0; i < count; i++)
        acts += commits[i].act_key.length > 0;
    begin(link, "WATCH", 1);
    redis_put_text(link, "owner");
    begin(link, "MGET", 1 + acts);
    redis_put_text(link, "owner");
    for (size_t i = 0; i < count; i++) {
        if (commits[i].act_key.length)
            put_key(link, service, &commits[i], "y:", commits[i].act_key);
    }
    take_replies(link);
}

static void put_marks(struct redis_link *link, enum wf_service service,
                      const struct wf_commit *commit)
{
    if (commit->act_key.length) {
        begin(link, "SET", 4);
        put_key(link, service, commit, "y:", commit->act_key);
        redis_put(link, commit->act_answer);
        redis_put_text(link, "EX");
        redis_put_number(link, commit->act_ttl_s);
    }
    if (commit->lane_from) {
        begin(link, "HSET", 3);
        put_key(link, service, commit, "l:", wf_bytes_of(commit->id));
        redis_put_text(link, commit->lane_from);
        redis_put_number(link, (int64_t)commit->lane_sequence);
    }
}

static void put_writes(struct redis_link *link, enum wf_service service,
                       const struct wf_commit *commit)
{
    begin(link, "HSET", 3 + 2 * commit->put_count);
    put_key(link, service, commit, "a:", wf_bytes_of(commit->id));
    redis_put_text(link, "_v");
    redis_put_number(link, (int64_t)commit->version_after);
    for (size_t i = 0; i < commit->put_count; i++) {
        redis_put(link, commit->puts[i].name);
        redis_put(link, commit->puts[i].value);
    }
    begin(link, "XADD", 4);
    put_key(link, service, commit, "j", wf_bytes_of(""));
    redis_put_text(link, "*");
    redis_put_text(link, "m");
    redis_put(link, commit->journal);
    for (size_t i = 0; i < commit->outgoing_count; i++) {
        begin(link, "HSET", 3);
        put_key(link, service, commit, "o", wf_bytes_of(""));
        redis_put_bytes(link, commit->outgoing[i].entry.bytes, sizeof(struct wf_entry));
        redis_put(link, commit->outgoing[i].envelope);
    }
    for (size_t i = 0; i < commit->trim_count; i++) {
        begin(link, "HDEL", 2);
        put_key(link, service, commit, "o", wf_bytes_of(""));
        redis_put_bytes(link, commit->trims[i].bytes, sizeof(struct wf_entry));
    }
}

void bench_plain_commit(struct redis_link *link, enum wf_service service,
                        const struct wf_commit *commits, size_t count)
{
    read_gates(link, service, commits, count);
    begin(link, "MULTI", 0);
    for (size_t i = 0; i < count; i++) {
        put_marks(link, service, &commits[i]);
        put_writes(link, service, &commits[i]);
    }
    begin(link, "EXEC", 0);
    take_replies(link);
}
