/* One pipelined connection to Redis.  The redis_put functions write commands into a buffer in Redis's wire format;
 * hiredis sends that buffer and parses the replies, which callers take in the order of their commands.
 *
 * If replicas must confirm the data, each batch of commands ends with a PUBLISH and a WAIT, and its replies are held
 * back until the WAIT succeeds (redis_link.h says why).  The table at the end turns Redis's error replies into our
 * error codes, with advice for an operator. */
#include "redis_link.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>

/* Waiting for a hung Redis blocks the program, and it will retry soon anyway.  So connecting has a
 * shorter timeout than a command on a working connection. */
enum { SIGN_IN_MS = 400 };

/* ---- life ---- */

static char *copy_text(const char *text)
{
    if (!text)
        return NULL;
    char *copy = strdup(text);
    WF_ASSERT(copy);
    return copy;
}

/* Ignores SIGPIPE, unless the program has installed a handler of its own. */
static void ignore_sigpipe(void)
{
    struct sigaction action;
    if (sigaction(SIGPIPE, NULL, &action) == 0 && action.sa_handler == SIG_DFL)
        (void)signal(SIGPIPE, SIG_IGN);
}

void redis_link_init(struct redis_link *link, const char *socket, const char *user,
                     const char *password, int timeout_ms)
{
    *link = (struct redis_link){.socket = copy_text(socket),
                                .user = copy_text(user),
                                .password = copy_text(password),
                                .timeout_ms = timeout_ms};
    ignore_sigpipe();
}

void redis_link_close(struct redis_link *link)
{
    if (link->context)
        redisFree(link->context);
    link->context = NULL;
    link->pending = link->unsent = link->confirmed = 0;
    g_queue_clear(&link->batches);
    g_queue_clear_full(&link->unread, freeReplyObject);
    wf_buffer_clear(&link->out);
}

void redis_link_fini(struct redis_link *link)
{
    redis_link_close(link);
    if (link->password)
        explicit_bzero(link->password, strlen(link->password));
    free(link->password);
    free(link->user);
    free(link->socket);
    wf_buffer_fini(&link->out);
}

/* A new connection has no identity: signing in is part of connecting. */
static int sign_in(struct redis_link *link, struct wf_error *error)
{
    if (link->user) {
        redis_put_head(link, 3);
        redis_put_text(link, "AUTH");
        redis_put_text(link, link->user);
        redis_put_text(link, link->password ? link->password : "");
        unsigned replicas = link->replicas;
        link->replicas = 0; /* AUTH reads no data, so it needs no WAIT */
        redisReply *reply = redis_link_expect(link, REDIS_REPLY_STATUS, false, "sign in", error);
        link->replicas = replicas;
        /* The command held the password. */
        explicit_bzero(link->out.data, link->out.capacity);
        if (!reply)
            return -1;
        freeReplyObject(reply);
    }
    return 0;
}

static struct timeval limit_of(int milliseconds)
{
    return (struct timeval){.tv_sec = milliseconds / 1000, .tv_usec = milliseconds % 1000 * 1000};
}

static int set_limit(struct redis_link *link, int milliseconds, struct wf_error *error)
{
    if (redisSetTimeout(link->context, limit_of(milliseconds)) == REDIS_OK)
        return 0;
    return wf_fail(error, WF_AGAIN, "cannot set the time limit of the Redis connection");
}

int redis_link_connect(struct redis_link *link, struct wf_error *error)
{
    int sign_in_ms = link->timeout_ms < SIGN_IN_MS ? link->timeout_ms : SIGN_IN_MS;
    redis_link_close(link);
    link->context = redisConnectUnixWithTimeout(link->socket, limit_of(sign_in_ms));
    if (!link->context || link->context->err) {
        int status = wf_fail(error, WF_AGAIN, "cannot connect to Redis at %s: %s", link->socket,
                             link->context ? link->context->errstr : "out of memory");
        redis_link_close(link);
        return status;
    }
    if (set_limit(link, sign_in_ms, error) || sign_in(link, error) ||
        set_limit(link, link->timeout_ms, error)) {
        redis_link_close(link);
        return -1;
    }
    return 0;
}

/* ---- writing ---- */

char *redis_digits(uint64_t number, char text[static 21])
{
    char *at = text + 20;
    *at = '\0';
    do {
        *--at = (char)('0' + number % 10);
        number /= 10;
    } while (number);
    return at;
}

/* "<letter><number>\r\n" */
static void put_count(struct redis_link *link, char letter, size_t number)
{
    char text[24];
    char digits[21];
    const char *first = redis_digits(number, digits);
    size_t length = (size_t)(digits + 20 - first);
    text[0] = letter;
    memcpy(text + 1, first, length);
    memcpy(text + 1 + length, "\r\n", 2);
    wf_buffer_append(&link->out, text, length + 3);
}

void redis_put_head(struct redis_link *link, size_t words)
{
    put_count(link, '*', words);
    link->pending++;
    link->unsent++;
}

void redis_put_bytes(struct redis_link *link, const void *data, size_t length)
{
    put_count(link, '$', length);
    wf_buffer_append(&link->out, data, length);
    wf_buffer_append(&link->out, "\r\n", 2);
}

void redis_put_text(struct redis_link *link, const char *text)
{
    redis_put_bytes(link, text, strlen(text));
}

void redis_put_number(struct redis_link *link, int64_t number)
{
    char text[22];
    /* Negating INT64_MIN would overflow, so the magnitude is unsigned. */
    char *first = redis_digits(number < 0 ? 0 - (uint64_t)number : (uint64_t)number, text + 1);
    if (number < 0)
        *--first = '-';
    redis_put_bytes(link, first, (size_t)(text + 21 - first));
}

void redis_put_pair(struct redis_link *link, struct wf_bytes first, struct wf_bytes second)
{
    put_count(link, '$', first.length + second.length);
    wf_buffer_append(&link->out, first.data, first.length);
    wf_buffer_append(&link->out, second.data, second.length);
    wf_buffer_append(&link->out, "\r\n", 2);
}

/* ---- answers ---- */

static int fail_lost(struct redis_link *link, struct wf_error *error)
{
    int status =
        wf_fail(error, WF_AGAIN, "lost the connection to Redis at %s: %s", link->socket,
                link->context && link->context->err ? link->context->errstr : "not connected");
    redis_link_close(link);
    return status;
}

/* Ends the queued commands as a batch. With replicas, this adds the PUBLISH (the "mark") and the WAIT. They bypass
 * redis_put_head, because no caller takes their replies. */
static void end_batch(struct redis_link *link)
{
    if (link->replicas) {
        g_queue_push_tail(&link->batches, GSIZE_TO_POINTER(link->unsent));
        put_count(link, '*', 3);
        redis_put_text(link, "PUBLISH");
        redis_put_text(link, "wf:mark");
        redis_put_text(link, "");
        put_count(link, '*', 3);
        redis_put_text(link, "WAIT");
        redis_put_number(link, link->replicas);
        redis_put_number(link, link->timeout_ms / 2);
    }
    link->unsent = 0;
}

/* Passes the queued commands to hiredis, which writes them while it waits for a reply. */
static bool hand_over(struct redis_link *link)
{
    if (!link->context)
        return false;
    if (!link->out.length)
        return true;
    end_batch(link);
    int status =
        redisAppendFormattedCommand(link->context, (const char *)link->out.data, link->out.length);
    wf_buffer_clear(&link->out);
    return status == REDIS_OK;
}

void redis_link_send(struct redis_link *link)
{
    int written = 0;
    /* Redis runs no command behind an unanswered WAIT. So new commands stay queued until it is
     * answered, and then share one WAIT. */
    if (link->batches.length)
        return;
    if (!link->out.length || !hand_over(link))
        return;
    while (!written && redisBufferWrite(link->context, &written) == REDIS_OK) {
    }
}

/* Takes ownership of a reply, and holds it back until the replicas confirm its batch. The reply to
 * a WAIT releases the replies before it. */
static int withhold_reply(struct redis_link *link, redisReply *reply, struct wf_error *error)
{
    /* A batch of n commands gets n replies, then that of its mark, and then that of its WAIT. */
    if (link->unread.length <= GPOINTER_TO_SIZE(g_queue_peek_head(&link->batches))) {
        g_queue_push_tail(&link->unread, reply);
        return 0;
    }
    int status = 0;
    redisReply *mark = g_queue_pop_tail(&link->unread);
    if (mark->type != REDIS_REPLY_INTEGER)
        status = redis_reply_fails(mark, "send a mark to a second machine", error);
    else if (reply->type != REDIS_REPLY_INTEGER)
        status = redis_reply_fails(reply, "wait for a second machine", error);
    else if (reply->integer < link->replicas)
        status = wf_fail(error, WF_AGAIN,
                         "no second machine confirms the data: see endorsectl machines status");
    freeReplyObject(mark);
    freeReplyObject(reply);
    link->confirmed = GPOINTER_TO_SIZE(g_queue_pop_head(&link->batches));
    if (status)
        redis_link_close(link);
    else
        redis_link_send(link);
    return status;
}

/* `get` is the hiredis function that waits for a reply, or the one that does not. */
static int next_reply(struct redis_link *link, int (*get)(redisContext *, void **),
                      redisReply **next, struct wf_error *error)
{
    *next = NULL;
    while (!link->confirmed) {
        void *reply = NULL;
        if (!link->context || get(link->context, &reply) != REDIS_OK)
            return fail_lost(link, error);
        if (!reply)
            return 0;
        if (!link->replicas) {
            link->pending--;
            *next = reply;
            return 0;
        }
        if (withhold_reply(link, reply, error))
            return -1;
    }
    link->confirmed--;
    link->pending--;
    *next = g_queue_pop_head(&link->unread);
    return 0;
}

redisReply *redis_link_reply(struct redis_link *link, struct wf_error *error)
{
    redisReply *reply = NULL;
    redis_link_send(link);
    (void)next_reply(link, redisGetReply, &reply, error);
    return reply;
}

int redis_link_read(struct redis_link *link, struct wf_error *error)
{
    if (link->context && redisBufferRead(link->context) == REDIS_OK)
        return 0;
    (void)fail_lost(link, error);
    return -1;
}

int redis_link_arrived(struct redis_link *link, redisReply **reply, struct wf_error *error)
{
    return next_reply(link, redisGetReplyFromReader, reply, error);
}

struct meaning {
    const char *prefix;
    enum wf_error_code code;
    const char *advice;
};

/* First words of Redis' error replies, and what each means for us. */
static const struct meaning meanings[] = {
    {"LOADING", WF_AGAIN, "it is still loading its data"},
    {"BUSY", WF_AGAIN, "a script keeps it busy"},
    {"MISCONF", WF_AGAIN, "it cannot write to its disk: look at its log and the free space"},
    {"READONLY", WF_AGAIN, "it is a replica: it takes no writes"},
    {"ERR WAIT cannot be used with replica", WF_AGAIN,
     "it is a replica: another machine is the active one"},
    {"UNBLOCKED", WF_AGAIN, "it has become a replica"},
    {"MASTERDOWN", WF_AGAIN, "its primary is away"},
    {"TRYAGAIN", WF_AGAIN, "its cluster is being changed"},
    {"CLUSTERDOWN", WF_AGAIN, "its cluster is down"},
    {"ERR Background append only", WF_AGAIN, "it is at it: again when it is done"},
    {"OOM", WF_LIMIT, "it has no memory for more: raise maxmemory or free some"},
    {"WRONGPASS", WF_CONFIG, "it refuses our credential: run deploy/run's setup again"},
    {"NOAUTH", WF_CONFIG, "it wants a credential and we have none"},
    {"NOPERM", WF_CONFIG, "our user may not do this: compare deploy/redis/acl.def"},
    {"ERR The user executing", WF_CONFIG, "our user may not do this: compare deploy/redis/acl.def"},
    {"ERR ACL failure", WF_CONFIG, "our user may not do this: compare deploy/redis/acl.def"},
    {"ERR Function not found", WF_CONFIG,
     "the function library is not loaded: load deploy/redis/endorse.lua as deploy/run does"},
    {"LAYOUT", WF_CONFIG,
     "its functions are of another version: load deploy/redis/endorse.lua of this release"},
    {"ERR max number of clients", WF_AGAIN, "it has too many connections"},
};

int redis_reply_fails(const redisReply *reply, const char *doing, struct wf_error *error)
{
    if (reply->type != REDIS_REPLY_ERROR)
        return wf_fail(error, WF_BROKEN, "Redis answered with an unexpected type %d to: %s",
                       reply->type, doing);
    for (size_t i = 0; i < sizeof meanings / sizeof *meanings; i++) {
        const struct meaning *row = &meanings[i];
        if (strncmp(reply->str, row->prefix, strlen(row->prefix)) == 0)
            return wf_fail(error, row->code, "Redis cannot %s: %s", doing, row->advice);
    }
    /* This error echoes the arguments, which may hold personal data. */
    if (strncmp(reply->str, "ERR unknown command", 19) == 0)
        return wf_fail(error, WF_CONFIG, "Redis cannot %s: it is too old", doing);
    return wf_fail(error, WF_BROKEN, "Redis cannot %s: %.100s", doing, reply->str);
}

redisReply *redis_link_expect(struct redis_link *link, int type, bool or_nil, const char *doing,
                              struct wf_error *error)
{
    redisReply *reply = redis_link_reply(link, error);
    if (!reply)
        return NULL;
    if (reply->type == type || (or_nil && reply->type == REDIS_REPLY_NIL))
        return reply;
    (void)redis_reply_fails(reply, doing, error);
    freeReplyObject(reply);
    return NULL;
}

void redis_link_skip(struct redis_link *link)
{
    while (link->context && link->pending) {
        redisReply *reply = redis_link_reply(link, NULL);
        if (reply)
            freeReplyObject(reply);
    }
}
