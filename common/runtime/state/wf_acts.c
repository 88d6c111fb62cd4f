/* The queue of acts that wait for a turn.
 * An act that depends on other aggregates waits until earlier events have reached its own. For
 * example, a portal sends a membership to the person and then a submission to the application. The
 * submission must not overtake the membership, which travels through the outbox.
 * Later acts on the same aggregate queue behind the waiting one, in the order of their tickets. */
#include "wf_worker_state.h"

#include <stdlib.h>
#include <string.h>

static char *copy_text(char *at, const char *text, const char **copy)
{
    size_t size = strlen(text) + 1;
    *copy = memcpy(at, text, size);
    return at + size;
}

/* Queues a copy of the act.  One allocation holds the slot, its four texts with their NULs, and the payload. */
static struct wf_act_slot *enqueue(struct wf_worker *worker, const struct wf_act *act)
{
    const char *actor = act->actor ? act->actor : "";
    const char *key = act->key ? act->key : "";
    const char *after_key = act->after_key ? act->after_key : "";
    const char *message_id = act->message_id ? act->message_id : "";
    struct wf_act_slot *slot =
        malloc(sizeof *slot + strlen(actor) + strlen(key) + strlen(after_key) + strlen(message_id) +
               4 + act->payload.length);
    WF_ASSERT(slot);
    *slot = (struct wf_act_slot){.act = *act};
    char *at = (char *)(slot + 1);
    at = copy_text(at, actor, &slot->act.actor);
    at = copy_text(at, key, &slot->act.key);
    at = copy_text(at, after_key, &slot->act.after_key);
    at = copy_text(at, message_id, &slot->act.message_id);
    if (act->payload.length)
        memcpy(at, act->payload.data, act->payload.length);
    slot->act.payload.data = (const uint8_t *)at;
    bool was_busy = wf_worker_is_busy(worker);
    *worker->last_act = slot;
    worker->last_act = &slot->next;
    worker->act_count++;
    worker->act_bytes += act->payload.length;
    if (!was_busy && wf_worker_is_busy(worker))
        worker->crowded_at = worker->monotonic;
    return slot;
}

static bool fits(const char *text)
{
    return !text || strlen(text) <= WF_ID_MAX;
}

bool wf_worker_submit(struct wf_worker *worker, const struct wf_act *act)
{
    /* A full queue refuses only acts whose sender waits and can retry. The results of the program's
     * own jobs are always queued, since no one would resend them. */
    bool is_full = worker->act_count >= WF_ACTS_MAX || worker->act_bytes >= WF_ACT_BYTES_MAX;
    if ((is_full && act->done) || !fits(act->actor) || !fits(act->key) || !fits(act->message_id))
        return false;
    if (worker->halt && act->done && wf_actor_portal(act->actor))
        return false;
    (void)enqueue(worker, act);
    return true;
}

void wf_acts_release(struct wf_work *work)
{
    free(work->slot);
    work->slot = NULL;
}

/* ---- acts that wait for their facts ---- */

/* After this long the act goes ahead.  Facts that come later cause a new judgement. */
static const wf_time longest_wait = 2 * WF_SECOND;

/* The acts that wait for one aggregate.  Tickets count from 1, so a slot with ticket 0 is in no line. */
struct wf_await_line {
    char address[WF_ADDRESS_MAX + 1];
    uint64_t last, served; /* the last ticket that was given out, and the last that went ahead */
};

void wf_await_open(struct wf_worker *worker)
{
    worker->awaited = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, free);
    worker->outbox.is_watched = worker->domain->judges != NULL;
}

void wf_await_close(struct wf_worker *worker)
{
    if (worker->awaited)
        g_hash_table_destroy(worker->awaited);
    worker->awaited = NULL;
}

/* Everything accepted before the act is on disk, and no message to or from its aggregate is in flight. */
static bool is_quiet(const struct wf_worker *worker, const char *address, uint64_t batch)
{
    return worker->batches - worker->flight_count >= batch &&
           wf_outbox_is_quiet(&worker->outbox, address);
}

/* Returns the number of the last batch with work that came before an act.  That is the batch being collected if it
 * has `earlier_works`, and otherwise the last one begun. */
static uint64_t last_batch_before(const struct wf_worker *worker, size_t earlier_works)
{
    return worker->batches + (earlier_works > 0);
}

static struct wf_await_line *line_of(struct wf_worker *worker, const char *address)
{
    struct wf_await_line *line = g_hash_table_lookup(worker->awaited, address);
    if (line)
        return line;
    line = calloc(1, sizeof *line);
    WF_ASSERT(line);
    strcpy(line->address, address);
    (void)g_hash_table_insert(worker->awaited, line->address, line);
    return line;
}

static void give_ticket(struct wf_worker *worker, struct wf_act_slot *slot, const char *address,
                        size_t earlier_works)
{
    slot->ticket = ++line_of(worker, address)->last;
    slot->batch = last_batch_before(worker, earlier_works);
    slot->wait_until = worker->monotonic + longest_wait;
}

/* An act waits if others wait for its aggregate already, or if it judges and its aggregate is not quiet. */
static bool must_wait(const struct wf_worker *worker, enum wf_message message, const char *address,
                      size_t earlier_works)
{
    if (!worker->outbox.is_watched)
        return false;
    return g_hash_table_contains(worker->awaited, address) ||
           (worker->domain->judges(message) &&
            !is_quiet(worker, address, last_batch_before(worker, earlier_works)));
}

/* A waiting act goes when it is first in line, and its time is up, it does not judge, or its aggregate is quiet. */
static bool may_go(const struct wf_worker *worker, const struct wf_act_slot *slot,
                   const char *address)
{
    const struct wf_await_line *line = g_hash_table_lookup(worker->awaited, address);
    return slot->ticket == line->served + 1 &&
           (worker->monotonic >= slot->wait_until || !worker->domain->judges(slot->act.message) ||
            is_quiet(worker, address, slot->batch));
}

bool wf_await_must_wait(struct wf_worker *worker, struct wf_act_slot *slot)
{
    char address[WF_ADDRESS_MAX + 1];
    wf_address_format(&slot->act.to, address);
    if (!slot->ticket) {
        if (!must_wait(worker, slot->act.message, address, worker->work_count))
            return false;
        give_ticket(worker, slot, address, worker->work_count);
    }
    if (!may_go(worker, slot, address))
        return true;
    struct wf_await_line *line = g_hash_table_lookup(worker->awaited, address);
    line->served++;
    slot->ticket = 0;
    if (line->served == line->last)
        (void)g_hash_table_remove(worker->awaited, address);
    return false;
}

bool wf_await_takes(struct wf_worker *worker, const struct wf_work *work)
{
    char address[WF_ADDRESS_MAX + 1];
    size_t earlier_works = worker->work_count - 1; /* this work is the batch's last */
    wf_address_format(&work->self, address);
    if (!work->handler || !must_wait(worker, work->handler->message, address, earlier_works))
        return false;
    struct wf_act act = {.message = work->handler->message,
                         .to = work->self,
                         .actor = work->actor,
                         .key = work->key,
                         .after_key = work->after_key,
                         .message_id = work->message_id,
                         .happened = work->happened,
                         .payload = work->payload};
    struct wf_act_slot *slot = enqueue(worker, &act);
    slot->is_request = true;
    slot->peer = work->peer;
    slot->tag = work->tag;
    memcpy(slot->traceparent, work->traceparent, strlen(work->traceparent));
    give_ticket(worker, slot, address, earlier_works);
    return true;
}

wf_time wf_await_wake(const struct wf_worker *worker, const struct wf_act_slot *slot)
{
    char address[WF_ADDRESS_MAX + 1];
    if (!slot->ticket)
        return slot->not_before;
    wf_address_format(&slot->act.to, address);
    return may_go(worker, slot, address) ? 0 : slot->wait_until;
}
