/* redis_link.h - one connection to Redis: pipelining, time limits, and what an error means.  Shared
 * by the files of redis_store only.
 *
 * With `replicas`, every batch of commands ends with WAIT, and its replies are held back until that many replicas have
 * confirmed.  Reads too: what a portal has seen must not vanish with a machine.  From Redis 7.2 on, WAIT covers only
 * what reached the replicas' stream up to the connection's own last write.  So a mark is published before it, which enters
 * that stream, costs no write to a disk, and is allowed in a full store.
 *
 * A WAIT that falls short takes nothing
 * back, so it counts as a lost connection: the result is unknown. */
#ifndef WF_REDIS_LINK_H
#define WF_REDIS_LINK_H

#include "wf_bytes.h"
#include "wf_error.h"

#include <glib.h>
#include <hiredis/hiredis.h>

struct redis_link {
    redisContext *context; /* NULL: not connected; a context with an error is never used again */
    char *socket;
    char *user; /* NULL: none */
    char *password;
    int timeout_ms;
    struct wf_buffer out; /* commands not yet handed to the connection */
    size_t pending;       /* commands whose replies have not been read */
    unsigned replicas;
    size_t unsent;    /* commands in `out` */
    GQueue batches;   /* number of commands in each batch whose WAIT is unanswered */
    GQueue unread;    /* replies that have not been returned to the caller yet */
    size_t confirmed; /* how many of `unread` the replicas have confirmed */
};

/* Copies the texts; opens nothing. */
void redis_link_init(struct redis_link *link, const char *socket, const char *user,
                     const char *password, int timeout_ms);
/* Closes what is open, connects and signs in. */
int redis_link_connect(struct redis_link *link, struct wf_error *error) WF_MUST_CHECK;
void redis_link_close(struct redis_link *link);
void redis_link_fini(struct redis_link *link);

/* ---- writing: a command is a head and then exactly so many words ---- */
void redis_put_head(struct redis_link *link, size_t words);
void redis_put_bytes(struct redis_link *link, const void *data, size_t length);
void redis_put_text(struct redis_link *link, const char *text);
void redis_put_number(struct redis_link *link, int64_t number);
/* Writes one argument that is the concatenation of the two parts. */
void redis_put_pair(struct redis_link *link, struct wf_bytes first, struct wf_bytes second);
static inline void redis_put(struct redis_link *link, struct wf_bytes bytes)
{
    redis_put_bytes(link, bytes.data, bytes.length);
}

/* Decimal digits of a number at the end of `text`; returns where they begin. */
char *redis_digits(uint64_t number, char text[static 21]);

/* Flushes the queued commands, so Redis can start while other connections are written.  A lost
 * connection is reported with the reply. */
void redis_link_send(struct redis_link *link);

/* ---- answers ---- */

/* Next reply, in the order of the commands; the caller frees it with freeReplyObject.  NULL: the
 * connection is lost and closed (WF_AGAIN).  An error reply is a reply: redis_reply_fails. */
redisReply *redis_link_reply(struct redis_link *link, struct wf_error *error);
/* Returns the next reply if it has this `type` (or is nil, where allowed).  Otherwise frees it, fills
 * the error, and returns NULL. */
redisReply *redis_link_expect(struct redis_link *link, int type, bool or_nil, const char *doing,
                              struct wf_error *error);
/* Buffers incoming bytes; call it when the connection is readable.  -1: the connection is lost and
 * closed. */
int redis_link_read(struct redis_link *link, struct wf_error *error);
/* The next reply if it was read already; NULL: not yet.  -1: the connection is lost and closed. */
int redis_link_arrived(struct redis_link *link, redisReply **reply, struct wf_error *error);
/* Discards pending replies, so the next command gets its own. */
void redis_link_skip(struct redis_link *link);
/* Translates a Redis error reply into an error code. */
int redis_reply_fails(const redisReply *reply, const char *doing, struct wf_error *error);

#endif
