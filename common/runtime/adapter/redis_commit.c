/* Sends commits to Redis and reads their results.  A commit is one atomic write for one aggregate, which a function of
 * deploy/redis/endorse.lua checks and carries out.  Each is encoded as "words" (MessagePack strings): a binary header,
 * the keys that it touches, and then its arguments.  Their order must match the Lua code.
 *
 * Many commits share one function call, and all calls use the first connection, so results arrive in order.
 * redis_commit waits for them.  redis_send only queues the calls, and redis_collect takes their results later. */
#include "redis_inner.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/epoll.h>

/* Limits of one function call. A batch is split into several calls, so that the program can process
 * one call's results while Redis runs the next. */
enum { CALL_COMMITS = 128, CALL_BYTES = 256 * 1024 };
/* The most bytes that are queued before replies are read. This bounds both sides' buffers. */
enum { BATCH_BYTES = 4 * 1024 * 1024 };
enum { LANE_DIGEST = 12, TRIM_WORDS = 1000 };
enum { MSGPACK_FIXSTR = 0xa0, MSGPACK_STR32 = 0xdb, MSGPACK_ARRAY32 = 0xdd };

/* Which parts a commit has, and how many rows of each. The commit's header encodes this. */
struct layout {
    bool lane, act, end, timer, dead, park;
    size_t lines;       /* of the journal, with those of a checkpoint */
    size_t puts, drops; /* 0 if the commit ends the aggregate */
    size_t keys, args;  /* must equal the number of words that put_keys and put_args write */
};

static struct layout layout_of(const struct wf_commit *commit)
{
    struct layout layout = {
        .lane = commit->lane_from,
        .act = commit->act_key.length > 0,
        .end = commit->end,
        .lines = (commit->journal.length > 0) + commit->checkpoint_lines,
        .timer = commit->timer != WF_TIMER_KEEP || commit->end,
        .dead = commit->dead_id,
        .park = commit->park.length > 0,
        .puts = commit->end ? 0 : commit->put_count,
        .drops = commit->end ? 0 : commit->drop_count,
    };
    layout.keys = 1u + (layout.lane || layout.end) + layout.act + commit->index_count +
                  (layout.lines > 0) + (commit->outgoing_count + commit->trim_count > 0) +
                  layout.timer + layout.dead + (layout.park || commit->unpark);
    layout.args = 2u * layout.act + 3 * commit->index_count + 2 * layout.puts + layout.drops +
                  layout.lines + 2 * commit->outgoing_count + commit->trim_count +
                  2u * layout.timer + 2u * layout.dead + layout.park;
    return layout;
}

static const char *index_type(enum wf_index_op op)
{
    static const char *const types[] = {
        [WF_INDEX_HASH_PUT] = "x:h:",    [WF_INDEX_HASH_DROP] = "x:h:",
        [WF_INDEX_ZSET_PUT] = "x:z:",    [WF_INDEX_ZSET_DROP] = "x:z:",
        [WF_INDEX_LOG_APPEND] = "x:l:",  [WF_INDEX_COUNT_UP] = "x:n:",
        [WF_INDEX_HASH_NUMBER] = "x:h:", [WF_INDEX_VALUE_PUT] = "x:v:",
    };
    return types[op];
}

/* ---- words, as MessagePack strings ---- */

static uint8_t *store_u16(uint8_t *at, size_t number)
{
    *at++ = (uint8_t)(number >> 8);
    *at++ = (uint8_t)number;
    return at;
}

static uint8_t *store_u32(uint8_t *at, size_t number)
{
    return store_u16(store_u16(at, number >> 16), number);
}

/* Writes one word that is `first` followed by `second`. A word of under 32 bytes has MessagePack's short head. */
static void put_pair(struct wf_buffer *call, struct wf_bytes first, struct wf_bytes second)
{
    size_t length = first.length + second.length;
    uint8_t head[5] = {length < 32 ? (uint8_t)(MSGPACK_FIXSTR | length) : MSGPACK_STR32};
    (void)store_u32(head + 1, length);
    wf_buffer_append(call, head, length < 32 ? 1 : sizeof head);
    wf_buffer_append(call, first.data, first.length);
    wf_buffer_append(call, second.data, second.length);
}

static void put(struct wf_buffer *call, struct wf_bytes bytes)
{
    put_pair(call, bytes, (struct wf_bytes){0});
}

static void put_bytes(struct wf_buffer *call, const void *data, size_t length)
{
    put(call, (struct wf_bytes){data, length});
}

static void put_bare_key(struct wf_buffer *call, const struct redis_prefix *prefix,
                         const char *letter)
{
    put_pair(call, redis_prefix_bytes(prefix), wf_bytes_of(letter));
}

/* Writes the keys that the commit touches. Each begins with "{service:partition}:", and `member` is "<kind>:<id>":
 *   a:<member>   the aggregate            j   the journal
 *   l:<member>   its incoming lanes       o   the outbox
 *   y:<act key>  the answer to an act     t   the timers
 *   x:<type>:... an index                 d   the dead letters
 *   k:<member>   its parked messages
 * The prefixes in `aggregate` differ only in their letter, which is overwritten in place. */
static void put_keys(struct redis_store *redis, const struct wf_commit *commit,
                     const struct layout *layout, struct wf_bytes member)
{
    unsigned partition = wf_partition(commit->id);
    struct wf_buffer *call = &redis->call;
    struct redis_prefix prefix = redis_prefix_make(redis->base.service, partition, "");
    struct redis_prefix aggregate = prefix;
    memcpy(aggregate.text + aggregate.length, "a:", 2);
    aggregate.length += 2;
    put_pair(call, redis_prefix_bytes(&aggregate), member);
    if (layout->lane || layout->end) {
        aggregate.text[aggregate.length - 2] = 'l';
        put_pair(call, redis_prefix_bytes(&aggregate), member);
    }
    if (layout->act) {
        aggregate.text[aggregate.length - 2] = 'y';
        put_pair(call, redis_prefix_bytes(&aggregate), commit->act_key);
    }
    for (size_t i = 0; i < commit->index_count; i++) {
        const struct wf_index *index = &commit->indexes[i];
        struct redis_prefix typed =
            redis_prefix_make(redis->base.service, partition, index_type(index->op));
        put_pair(call, redis_prefix_bytes(&typed), index->name);
    }
    if (layout->lines)
        put_bare_key(call, &prefix, "j");
    if (commit->outgoing_count + commit->trim_count > 0)
        put_bare_key(call, &prefix, "o");
    if (layout->timer)
        put_bare_key(call, &prefix, "t");
    if (layout->dead)
        put_bare_key(call, &prefix, "d");
    if (layout->park || commit->unpark) {
        aggregate.text[aggregate.length - 2] = 'k';
        put_pair(call, redis_prefix_bytes(&aggregate), member);
    }
}

/* ---- the header, in one piece ---- */

/* Writes a length byte and up to 255 bytes. */
static uint8_t *store_text(uint8_t *at, const char *text, size_t length)
{
    WF_ASSERT(length <= UINT8_MAX);
    *at++ = (uint8_t)length;
    memcpy(at, text, length);
    return at + length;
}

static uint8_t *store_digits(uint8_t *at, uint64_t number)
{
    char digits[21];
    const char *first = redis_digits(number, digits);
    return store_text(at, first, (size_t)(digits + 20 - first));
}

/* Writes the digest under which a lane's sequence number is stored: the start of the SHA-1 of its
 * name, with six bits of each byte as an ASCII character. Full names took a tenth of the memory of
 * an ended application. */
static uint8_t *store_lane_digest(uint8_t *at, const char *name, size_t length)
{
    uint8_t digest[20];
    gsize size = sizeof digest;
    if (!length)
        return store_text(at, "", 0);
    g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA1);
    g_checksum_update(sum, (const guchar *)name, (gssize)length);
    g_checksum_get_digest(sum, digest, &size);
    for (size_t i = 0; i < LANE_DIGEST; i++)
        digest[i] = (uint8_t)('0' + (digest[i] & 0x3f));
    return store_text(at, (const char *)digest, LANE_DIGEST);
}

/* The lane's name, "<from> <incarnation>", its digest, and the message's number as a big-endian double. */
static uint8_t *store_lane(uint8_t *at, const struct wf_commit *commit)
{
    char field[WF_ADDRESS_MAX + 24] = "";
    char digits[21];
    size_t length = 0;
    double sequence = 0;
    uint64_t bits;
    if (commit->lane_from) {
        const char *incarnation = redis_digits(commit->lane_incarnation, digits);
        int written = snprintf(field, sizeof field, "%s %s", commit->lane_from, incarnation);
        WF_ASSERT(written > 0 && (size_t)written < sizeof field);
        length = (size_t)written;
        sequence = (double)commit->lane_sequence;
    }
    at = store_text(at, field, length);
    at = store_lane_digest(at, field, length);
    memcpy(&bits, &sequence, sizeof bits);
    for (int shift = 56; shift >= 0; shift -= 8)
        *at++ = (uint8_t)(bits >> shift);
    return at;
}

/* Writes the commit's first word, which HEADER in deploy/redis/endorse.lua unpacks. */
static void put_header(struct wf_buffer *call, const struct wf_commit *commit,
                       const struct layout *layout)
{
    uint8_t header[25 + 2 * 21 + 1 + LANE_DIGEST + WF_ADDRESS_MAX + 25 + 8];
    uint8_t *at = header;
    at = store_u32(at, 1 + layout->keys + layout->args);
    at = store_u16(at, layout->keys);
    *at++ = layout->lane;
    *at++ = layout->act;
    *at++ = layout->end;
    *at++ = (uint8_t)layout->lines;
    *at++ = layout->timer;
    *at++ = layout->dead;
    *at++ = layout->park;
    *at++ = commit->unpark;
    *at++ = commit->unmark;
    at = store_u16(at, commit->index_count);
    at = store_u16(at, layout->puts);
    at = store_u16(at, layout->drops);
    at = store_u16(at, commit->outgoing_count);
    at = store_u16(at, commit->trim_count);
    at = store_digits(at, commit->version_before);
    at = store_digits(at, commit->version_after);
    at = store_lane(at, commit);
    put_bytes(call, header, (size_t)(at - header));
}

/* Writes "<score>", or "<score> <lowest score to keep>" if the set is also trimmed. */
static void put_score(struct wf_buffer *call, int64_t score, struct wf_bytes min)
{
    char text[48];
    int length = snprintf(text, sizeof text, min.length ? "%lld %.*s" : "%lld", (long long)score,
                          (int)min.length, (const char *)min.data);
    WF_ASSERT(length > 0 && (size_t)length < sizeof text);
    put_bytes(call, text, (size_t)length);
}

/* Writes an index change as three words.  The first is the letter of its operation; "k" and "y" stand for a log and a
 * sorted set whose old entries are also cut off. */
static void put_index(struct wf_buffer *call, const struct wf_index *index)
{
    static const char letters[] = {
        [WF_INDEX_HASH_PUT] = 'h',    [WF_INDEX_HASH_DROP] = 'H',  [WF_INDEX_ZSET_PUT] = 'z',
        [WF_INDEX_ZSET_DROP] = 'Z',   [WF_INDEX_LOG_APPEND] = 'l', [WF_INDEX_COUNT_UP] = 'n',
        [WF_INDEX_HASH_NUMBER] = 'c', [WF_INDEX_VALUE_PUT] = 'v',
    };
    bool is_log = index->op == WF_INDEX_LOG_APPEND, is_scored = index->op == WF_INDEX_ZSET_PUT;
    const char *letter = is_log && index->member.length     ? "k"
                         : is_scored && index->value.length ? "y"
                                                            : &letters[index->op];
    put_bytes(call, letter, 1);
    if (is_log || index->op == WF_INDEX_VALUE_PUT)
        put_score(call, index->score, index->member);
    else
        put(call, index->member);
    if (is_scored)
        put_score(call, index->score, index->value);
    else
        put(call, index->value);
}

static void put_args(struct wf_buffer *call, const struct wf_commit *commit,
                     const struct layout *layout, struct wf_bytes member)
{
    if (layout->act) {
        put(call, commit->act_answer);
        put_score(call, commit->act_ttl_s, (struct wf_bytes){0});
    }
    for (size_t i = 0; i < commit->index_count; i++)
        put_index(call, &commit->indexes[i]);
    for (size_t i = 0; i < layout->puts; i++) {
        put(call, commit->puts[i].name);
        put(call, commit->puts[i].value);
    }
    for (size_t i = 0; i < layout->drops; i++)
        put(call, commit->drops[i]);
    if (commit->journal.length)
        put(call, commit->journal);
    for (size_t i = 0; i < commit->checkpoint_lines; i++)
        put(call, commit->checkpoint[i]);
    for (size_t i = 0; i < commit->outgoing_count; i++) {
        put_bytes(call, commit->outgoing[i].entry.bytes, sizeof commit->outgoing[i].entry.bytes);
        put(call, commit->outgoing[i].envelope);
    }
    for (size_t i = 0; i < commit->trim_count; i++)
        put_bytes(call, commit->trims[i].bytes, sizeof commit->trims[i].bytes);
    if (layout->timer) {
        put(call, member);
        if (commit->timer == WF_TIMER_SET && !commit->end)
            put_score(call, commit->due, (struct wf_bytes){0});
        else
            put(call, wf_bytes_of(""));
    }
    if (layout->dead) {
        put(call, wf_bytes_of(commit->dead_id));
        put(call, commit->dead_letter);
    }
    if (layout->park)
        put(call, commit->park);
}

/* Encodes one commit, and returns the number of words that it takes. */
static size_t put_commit(struct redis_store *redis, const struct wf_commit *commit)
{
    struct layout layout = layout_of(commit);
    char text[WF_KIND_MAX + WF_ID_MAX + 2];
    size_t kind = strlen(commit->kind), id = strlen(commit->id);
    WF_ASSERT(kind <= WF_KIND_MAX && id <= WF_ID_MAX);
    memcpy(text, commit->kind, kind);
    text[kind] = ':';
    memcpy(text + kind + 1, commit->id, id);
    const struct wf_bytes member = {(const uint8_t *)text, kind + 1 + id};

    put_header(&redis->call, commit, &layout);
    put_keys(redis, commit, &layout, member);
    put_args(&redis->call, commit, &layout, member);
    return 1 + layout.keys + layout.args;
}

/* Queues one function call with as many of the commits as fit, and returns how many. They travel as
 * one argument, because Redis reads a long argument at once, but reads many short ones at 16 KiB
 * per turn of its loop, with a disk flush after each turn. */
static size_t put_call(struct redis_store *redis, struct wf_commit *commits, size_t count)
{
    struct redis_link *link = &redis->links[0];
    size_t taken = 0, words = 0;
    wf_buffer_clear(&redis->call);
    while (taken < MIN(count, CALL_COMMITS) && redis->call.length < CALL_BYTES &&
           commits[taken].must_fit == commits->must_fit)
        words += put_commit(redis, &commits[taken++]);
    uint8_t head[5] = {MSGPACK_ARRAY32};
    (void)store_u32(head + 1, words);
    redis_put_head(link, 5);
    redis_put_text(link, "FCALL");
    redis_put_text(link, commits->must_fit ? "endorse_accept" : "endorse_commit");
    redis_put_text(link, "0");
    redis_put_number(link, REDIS_FUNCTIONS_VERSION);
    redis_put_pair(link, (struct wf_bytes){head, sizeof head}, wf_buffer_bytes(&redis->call));
    redis->sent[redis->sent_count++] = (struct redis_call){commits, taken};
    return taken;
}

/* ---- results ---- */

static int take_id(const redisReply *reply, struct wf_commit *commit, struct wf_error *error)
{
    commit->result = WF_COMMIT_OK;
    if (!reply->len)
        return 0;
    char *end = NULL;
    commit->journal_ms = strtoull(reply->str, &end, 10);
    if (*end != '-')
        return redis_reply_fails(reply, "name the journal entry", error);
    commit->journal_n = strtoull(end + 1, NULL, 10);
    return 0;
}

/* Sets a commit's result from its reply:
 *   string        it was written; the string is its journal entry's ID, or is empty
 *   integer       it was rejected, with that enum wf_commit_result
 *   array of two  it repeats an act, whose earlier answer is the second element
 *   OOM error     Redis is full, which is a result only for a `must_fit` commit */
static int take_verdict(const redisReply *reply, struct wf_commit *commit, struct wf_error *error)
{
    if (reply->type == REDIS_REPLY_STRING)
        return take_id(reply, commit, error);
    if (reply->type == REDIS_REPLY_INTEGER && reply->integer > WF_COMMIT_OK &&
        reply->integer <= WF_COMMIT_BROKEN) {
        commit->result = (enum wf_commit_result)reply->integer;
        return 0;
    }
    if (reply->type == REDIS_REPLY_ARRAY && reply->elements == 2 &&
        reply->element[1]->type == REDIS_REPLY_STRING) {
        commit->result = WF_COMMIT_REPEATED;
        wf_buffer_append(&commit->prior, reply->element[1]->str, reply->element[1]->len);
        return 0;
    }
    if (reply->type == REDIS_REPLY_ERROR && commit->must_fit &&
        strncmp(reply->str, "OOM", 3) == 0) {
        commit->result = WF_COMMIT_FULL;
        return 0;
    }
    return redis_reply_fails(reply, "carry out a commit", error);
}

/* A call that is refused as a whole, such as for lack of memory, has one answer for all its commits. */
static int take_reply(redisReply *reply, struct redis_call call, struct wf_error *error)
{
    bool has_each = reply->type == REDIS_REPLY_ARRAY && reply->elements == call.count;
    bool is_readable = has_each || reply->type == REDIS_REPLY_ERROR;
    int status = is_readable ? 0 : redis_reply_fails(reply, "carry out a commit", error);
    for (size_t i = 0; is_readable && i < call.count; i++) {
        if (take_verdict(has_each ? reply->element[i] : reply, &call.commits[i], error))
            status = -1;
    }
    freeReplyObject(reply);
    return status;
}

static void drop_sent(struct redis_store *redis, size_t count)
{
    redis->sent_count -= count;
    memmove(redis->sent, redis->sent + count, redis->sent_count * sizeof *redis->sent);
}

/* Reads the results of the first `count` calls in flight, even after one fails. */
static int take_sent(struct redis_store *redis, size_t count, struct wf_error *error)
{
    int status = redis->sent_status;
    if (status)
        *error = redis->sent_error;
    for (size_t i = 0; i < count; i++) {
        redisReply *reply = redis_link_reply(&redis->links[0], error);
        if (!reply || take_reply(reply, redis->sent[i], error))
            status = -1;
    }
    drop_sent(redis, count);
    redis->sent_status = 0;
    return status;
}

/* Reads all pending results before another command.  A failure is saved for the next collect. */
static void read_pending_results(struct redis_store *redis)
{
    struct wf_error error;
    if (!redis->sent_count || !take_sent(redis, redis->sent_count, &error))
        return;
    redis->sent_status = -1;
    redis->sent_error = error;
    redis_settle(redis);
}

struct redis_store *redis_of(struct wf_store *store)
{
    struct redis_store *redis = redis_bare(store);
    redis_spread(redis, 1);
    read_pending_results(redis);
    return redis;
}

struct redis_store *redis_for_reads(struct wf_store *store, size_t count)
{
    struct redis_store *redis = store->overtakes ? redis_bare(store) : redis_of(store);
    redis->first_link = store->overtakes ? 1 : 0;
    redis->spread = (unsigned)MIN(count / REDIS_PER_LINK + 1, REDIS_LINKS - redis->first_link);
    return redis;
}

/* ---- sending and waiting ---- */

bool redis_send(struct wf_store *store, struct wf_commit *commits, size_t count)
{
    struct redis_store *redis = redis_bare(store);
    if (redis_under_way(store) + count > REDIS_SENT_MAX)
        return false;
    for (size_t done = 0; done < count;)
        done += put_call(redis, commits + done, count - done);
    return true;
}

void redis_flush(struct wf_store *store)
{
    redis_link_send(&redis_bare(store)->links[0]);
}

/* Reads what has arrived on any link, without waiting. */
static int read_links(struct redis_store *redis, struct wf_error *error)
{
    struct epoll_event events[REDIS_LINKS];
    int count = epoll_wait(redis->ready, events, REDIS_LINKS, 0), status = 0;
    for (int i = 0; i < count; i++) {
        if (redis_link_read(events[i].data.ptr, error))
            status = -1;
    }
    return status;
}

/* Takes the results that have arrived, in order, and counts them in `*taken`. */
static int take_arrived(struct redis_store *redis, size_t *taken, struct wf_error *error)
{
    int status = read_links(redis, error);
    while (!status && *taken < redis->sent_count) {
        redisReply *reply;
        status = redis_link_arrived(&redis->links[0], &reply, error);
        if (!reply)
            break;
        status = take_reply(reply, redis->sent[(*taken)++], error);
    }
    return status;
}

static bool call_contains(struct redis_call call, const struct wf_commit *commit)
{
    return (uintptr_t)commit - (uintptr_t)call.commits < call.count * sizeof *commit;
}

int redis_collect(struct wf_store *store, const struct wf_commit *until, struct wf_error *error)
{
    struct redis_store *redis = redis_bare(store);
    size_t taken = 0;
    redis_spread(redis, 1);
    /* take_sent with a count of 0 only reports the failure that read_pending_results saved. */
    int status = redis->sent_status ? take_sent(redis, 0, error) : 0;
    if (!status)
        status = take_arrived(redis, &taken, error);
    drop_sent(redis, taken);
    /* If `until` is still in flight, this finds its call and waits for all results up to that one. */
    for (taken = 0; until && taken < redis->sent_count && !call_contains(redis->sent[taken], until);
         taken++) {
    }
    if (!status && until && taken < redis->sent_count)
        status = take_sent(redis, taken + 1, error);
    if (status) {
        redis_settle(redis);
        drop_sent(redis, redis->sent_count);
    }
    return status;
}

size_t redis_under_way(const struct wf_store *store)
{
    const struct redis_store *redis = (const void *)store;
    size_t count = 0;
    for (size_t i = 0; i < redis->sent_count; i++)
        count += redis->sent[i].count;
    return count;
}

int redis_commit(struct wf_store *store, struct wf_commit *commits, size_t count,
                 struct wf_error *error)
{
    struct redis_store *redis = redis_bare(store);
    size_t done = 0;
    int status = 0;
    redis_spread(redis, 1);
    do {
        while (done < count && redis->sent_count < REDIS_SENT_MAX &&
               redis->links[0].out.length < BATCH_BYTES)
            done += put_call(redis, commits + done, count - done);
        status = take_sent(redis, redis->sent_count, error);
    } while (done < count && !status);
    if (status)
        redis_settle(redis);
    return status;
}

static void put_trim(struct redis_store *redis, unsigned partition, const struct wf_entry *entries,
                     size_t count)
{
    struct redis_link *link = redis_link_of(redis, partition);
    redis_put_head(link, 2 + count);
    redis_put_text(link, "HDEL");
    redis_put_key(redis, partition, "o", "");
    for (size_t i = 0; i < count; i++)
        redis_put_bytes(link, entries[i].bytes, sizeof entries->bytes);
}

int redis_trim(struct wf_store *store, const struct wf_trim *trims, struct wf_error *error)
{
    struct redis_store *redis = redis_of(store);
    for (unsigned p = 0; p < WF_PARTITIONS; p++) {
        for (size_t done = 0; done < trims[p].count; done += TRIM_WORDS) {
            size_t left = trims[p].count - done;
            put_trim(redis, p, trims[p].entries + done, left < TRIM_WORDS ? left : TRIM_WORDS);
        }
    }
    redis_send_all(redis);
    for (unsigned p = 0; p < WF_PARTITIONS; p++) {
        for (size_t done = 0; done < trims[p].count; done += TRIM_WORDS) {
            redisReply *reply =
                redis_expect(redis, p, REDIS_REPLY_INTEGER, false, "trim an outbox", error);
            if (!reply)
                return -1;
            freeReplyObject(reply);
        }
    }
    return 0;
}
