/* Gives endorse-audit the journals in Redis (wf_journals.h): it reads entries for the audit copy, trims old ones, and
 * reports how much memory Redis uses.  A journal is one Redis stream for each service and partition, and an entry's ID
 * is "<ms>-<n>".  An entry that is not a journal line is passed on as text and not skipped.  The connection is opened
 * on first use, and again after it is lost. */
#include "redis_journals.h"

#include "redis_inner.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct redis_journals {
    struct wf_journals base;
    struct redis_link link;
    struct wf_journals_entry *entries; /* of one reply */
    size_t capacity;
    struct wf_buffer foreign_text; /* text of foreign entries: those that are not journal lines */
};

static struct redis_journals *journals_of(struct wf_journals *journals)
{
    return (struct redis_journals *)(void *)journals;
}

/* ---- asking ---- */

static void put_stream(struct redis_link *link, enum wf_service service, unsigned partition)
{
    struct redis_prefix key = redis_prefix_make(service, partition, "j");
    redis_put(link, redis_prefix_bytes(&key));
}

/* Queues an XRANGE for the one entry with that ID if `is_exact`. Otherwise it asks for the entries after that ID,
 * and then for the stream's length. In that order, a concurrent append can only make the length too long. */
static void put_ask(struct redis_link *link, const struct wf_journals_ask *ask)
{
    char id[48];
    (void)snprintf(id, sizeof id, "%s%llu-%llu", ask->is_exact ? "" : "(",
                   (unsigned long long)ask->ms, (unsigned long long)ask->n);
    redis_put_head(link, 6);
    redis_put_text(link, "XRANGE");
    put_stream(link, ask->service, ask->partition);
    redis_put_text(link, id);
    redis_put_text(link, ask->is_exact ? id : "+");
    redis_put_text(link, "COUNT");
    redis_put_number(link, (int64_t)ask->max);
    if (ask->is_exact)
        return;
    redis_put_head(link, 2);
    redis_put_text(link, "XLEN");
    put_stream(link, ask->service, ask->partition);
}

/* ---- answers ---- */

static bool parse_id(const redisReply *reply, struct wf_journals_entry *entry)
{
    char text[48];
    char *end = NULL;
    if (reply->type != REDIS_REPLY_STRING || reply->len >= sizeof text)
        return false;
    memcpy(text, reply->str, reply->len);
    text[reply->len] = '\0';
    entry->ms = strtoull(text, &end, 10);
    entry->n = *end == '-' ? strtoull(end + 1, NULL, 10) : 0;
    return true;
}

/* Copies the field names and values of a foreign entry (one that is no journal line), each with a
 * line feed. The entry is found by its offset, because the buffer may move. */
static size_t keep_foreign_entry(struct redis_journals *journals, const redisReply *fields)
{
    size_t begin = journals->foreign_text.length;
    for (size_t i = 0; i < fields->elements; i++) {
        if (fields->element[i]->type == REDIS_REPLY_STRING)
            wf_buffer_append(&journals->foreign_text, fields->element[i]->str,
                             fields->element[i]->len);
        wf_buffer_append(&journals->foreign_text, "\n", 1);
    }
    return journals->foreign_text.length - begin;
}

/* Parses [ "<ms>-<n>", [ "m", line ] ].  A line with NULL data refers to the buffer of foreign entries. */
static bool take_entry(struct redis_journals *journals, const redisReply *reply,
                       struct wf_journals_entry *entry)
{
    if (reply->type != REDIS_REPLY_ARRAY || reply->elements != 2 ||
        reply->element[1]->type != REDIS_REPLY_ARRAY || !parse_id(reply->element[0], entry))
        return false;
    const redisReply *fields = reply->element[1];
    bool is_ours = fields->elements == 2 && fields->element[0]->len == 1 &&
                   fields->element[0]->str[0] == 'm' &&
                   fields->element[1]->type == REDIS_REPLY_STRING;
    entry->line = is_ours ? (struct wf_bytes){(const uint8_t *)fields->element[1]->str,
                                              fields->element[1]->len}
                          : (struct wf_bytes){NULL, keep_foreign_entry(journals, fields)};
    return true;
}

/* Points the line of each foreign entry at its text, now that the buffer no longer moves. */
static void point_at_foreign_text(const struct redis_journals *journals, size_t count)
{
    const uint8_t *at = journals->foreign_text.data;
    for (size_t i = 0; i < count; i++) {
        struct wf_journals_entry *entry = &journals->entries[i];
        if (entry->line.data)
            continue;
        entry->line.data = at;
        at += entry->line.length;
    }
}

/* A key that is no longer a stream counts as empty. */
static bool is_no_stream(const redisReply *reply)
{
    return reply->type == REDIS_REPLY_ERROR && strncmp(reply->str, "WRONGTYPE", 9) == 0;
}

static int take_entries(struct redis_journals *journals, const redisReply *reply, size_t *count,
                        struct wf_error *error)
{
    *count = 0;
    if (is_no_stream(reply))
        return 0;
    if (reply->type != REDIS_REPLY_ARRAY)
        return redis_reply_fails(reply, "read a journal", error);
    if (reply->elements > journals->capacity) {
        journals->capacity = reply->elements;
        journals->entries =
            realloc(journals->entries, journals->capacity * sizeof *journals->entries);
        WF_ASSERT(journals->entries);
    }
    wf_buffer_clear(&journals->foreign_text);
    for (size_t i = 0; i < reply->elements; i++)
        if (!take_entry(journals, reply->element[i], &journals->entries[i]))
            return wf_fail(error, WF_BROKEN, "Redis answered with something that is not an entry");
    *count = reply->elements;
    point_at_foreign_text(journals, *count);
    return 0;
}

static int take_length(struct redis_journals *journals, uint64_t *length, struct wf_error *error)
{
    redisReply *reply = redis_link_reply(&journals->link, error);
    if (!reply)
        return -1;
    int status = 0;
    *length = 0;
    if (reply->type == REDIS_REPLY_INTEGER)
        *length = (uint64_t)reply->integer;
    else if (!is_no_stream(reply))
        status = redis_reply_fails(reply, "count a journal", error);
    freeReplyObject(reply);
    return status;
}

static int take_answer(struct redis_journals *journals, const struct wf_journals_ask *ask,
                       size_t index, wf_journals_f *each, void *context, struct wf_error *error)
{
    uint64_t length = 0;
    size_t count = 0;
    redisReply *reply = redis_link_reply(&journals->link, error);
    if (!reply)
        return -1;
    int status = take_entries(journals, reply, &count, error);
    if (!status && !ask->is_exact)
        status = take_length(journals, &length, error);
    if (!status)
        each(context, index, length, journals->entries, count);
    freeReplyObject(reply);
    return status;
}

static int read_journals(struct wf_journals *base, const struct wf_journals_ask *asks, size_t count,
                         wf_journals_f *each, void *context, struct wf_error *error)
{
    struct redis_journals *journals = journals_of(base);
    if (!journals->link.context && redis_link_connect(&journals->link, error))
        return -1;
    for (size_t i = 0; i < count; i++)
        put_ask(&journals->link, &asks[i]);
    for (size_t i = 0; i < count; i++) {
        if (take_answer(journals, &asks[i], i, each, context, error)) {
            redis_link_skip(&journals->link);
            return -1;
        }
    }
    return 0;
}

/* ---- cutting ---- */

/* MINID is the lowest id that is kept. */
static void put_cut(struct redis_link *link, const struct wf_journals_cut *cut)
{
    char id[48];
    (void)snprintf(id, sizeof id, "%llu-%llu", (unsigned long long)cut->ms,
                   (unsigned long long)cut->n + 1);
    redis_put_head(link, 5);
    redis_put_text(link, "XTRIM");
    put_stream(link, cut->service, cut->partition);
    redis_put_text(link, "MINID");
    redis_put_text(link, "=");
    redis_put_text(link, id);
}

static int cut_journals(struct wf_journals *base, const struct wf_journals_cut *cuts, size_t count,
                        struct wf_error *error)
{
    struct redis_journals *journals = journals_of(base);
    if (!journals->link.context && redis_link_connect(&journals->link, error))
        return -1;
    for (size_t i = 0; i < count; i++)
        put_cut(&journals->link, &cuts[i]);
    for (size_t i = 0; i < count; i++) {
        redisReply *reply = redis_link_reply(&journals->link, error);
        bool is_good = reply && (reply->type == REDIS_REPLY_INTEGER || is_no_stream(reply));
        if (reply && !is_good)
            (void)redis_reply_fails(reply, "take old lines out of a journal", error);
        if (reply)
            freeReplyObject(reply);
        if (!is_good) {
            redis_link_skip(&journals->link);
            return -1;
        }
    }
    return 0;
}

/* ---- the whole store ---- */

static uint64_t info_number(const char *text, const char *name)
{
    const char *at = strstr(text, name);
    return at ? strtoull(at + strlen(name), NULL, 10) : 0;
}

static redisReply *read_info(struct wf_journals *base, const char *section, struct wf_error *error)
{
    struct redis_link *link = &journals_of(base)->link;
    if (!link->context && redis_link_connect(link, error))
        return NULL;
    redis_put_head(link, 2);
    redis_put_text(link, "INFO");
    redis_put_text(link, section);
    return redis_link_expect(link, REDIS_REPLY_STRING, false, "tell its size", error);
}

/* Returns a number that changes with every write to Redis, from the size of its append-only file.
 * That file grows before a write is answered, and shrinks only by a rewrite. */
static uint64_t read_mark(struct wf_journals *base)
{
    redisReply *reply = read_info(base, "persistence", &(struct wf_error){0});
    uint64_t size = reply ? info_number(reply->str, "\naof_current_size:") : 0;
    uint64_t mark = size ? size + (info_number(reply->str, "\naof_rewrites:") << 48) : 0;
    freeReplyObject(reply);
    return mark;
}

static int read_memory(struct wf_journals *base, struct wf_journals_memory *memory,
                       struct wf_error *error)
{
    redisReply *reply = read_info(base, "memory", error);
    if (!reply)
        return -1;
    memory->used = info_number(reply->str, "\nused_memory:");
    memory->max = info_number(reply->str, "\nmaxmemory:");
    freeReplyObject(reply);
    return 0;
}

static void destroy_journals(struct wf_journals **base)
{
    struct redis_journals *journals = journals_of(*base);
    redis_link_fini(&journals->link);
    wf_buffer_fini(&journals->foreign_text);
    free(journals->entries);
    free(journals);
    *base = NULL;
}

struct wf_journals *redis_journals_open(const char *socket, const char *user, const char *password,
                                        int timeout_ms)
{
    static const struct wf_journals_ops ops = {.read = read_journals,
                                               .cut = cut_journals,
                                               .memory = read_memory,
                                               .mark = read_mark,
                                               .destroy = destroy_journals};
    struct redis_journals *journals = calloc(1, sizeof *journals);
    WF_ASSERT(journals);
    journals->base.ops = &ops;
    redis_link_init(&journals->link, socket, user, password, timeout_ms);
    return &journals->base;
}

void redis_journals_confirm(struct wf_journals *journals, unsigned replicas)
{
    journals_of(journals)->link.replicas = replicas;
}
