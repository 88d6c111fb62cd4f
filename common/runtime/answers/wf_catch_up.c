/* A program's side of the barrier (wf_barrier.h): it answers whether it has caught up.  The answer leaves at the end of
 * the turn, when the service's background jobs have had their say. */
#include "wf_answers.h"

/* Whether the runtime itself has nothing to do.  A message stays in its sender's outbox until its receiver has
 * committed it, so nothing can hide between two programs. */
static bool is_idle(const struct wf_worker *worker)
{
    for (unsigned p = 0; p < WF_PARTITIONS && worker->domain->handler_count; p++) {
        if (wf_owns(worker, p) && wf_timers_needs_load(&worker->timers, p))
            return false;
    }
    return !worker->is_store_lost && !worker->is_draining && !worker->act_count &&
           !worker->flight_count && wf_outbox_is_empty(&worker->outbox) &&
           !wf_requests_have_work(worker) && !worker->next_repair &&
           wf_timers_next(&worker->timers) > worker->business &&
           (worker->upgrade.next == WF_NEVER || worker->upgrade.waits_for_room) &&
           !(worker->domain->is_engaged && worker->domain->is_engaged(worker->service));
}

/* Why work waits here for a person, if any does. */
static Endorse__V1__Block find_block(const struct wf_worker *worker)
{
    const struct wf_catch_up *own = &worker->catch_up;
    bool is_due = wf_timers_next(&worker->timers) <= worker->business;
    if ((wf_worker_is_paused(worker) && (own->has_turned_away || own->is_working)) ||
        (is_due && worker->deadlines_from == WF_NEVER))
        return ENDORSE__V1__BLOCK__BLOCK_PAUSE;
    if (own->has_turned_away)
        return ENDORSE__V1__BLOCK__BLOCK_RULES;
    /* Someone may have made room since a refusal that is older than this wait. */
    if (worker->full_until > MAX(worker->monotonic, own->full_until))
        return ENDORSE__V1__BLOCK__BLOCK_STORE;
    return is_due && worker->is_clock_stopped ? ENDORSE__V1__BLOCK__BLOCK_CLOCK
                                              : ENDORSE__V1__BLOCK__BLOCK_NONE;
}

static void answer(struct wf_worker *worker, const struct wf_peer *peer, uint64_t request,
                   bool is_caught_up)
{
    Endorse__V1__CaughtUp said = ENDORSE__V1__CAUGHT_UP__INIT;
    struct wf_buffer packed = {0};
    wf_time next_due = wf_timers_next(&worker->timers);
    said.block = find_block(worker);
    said.is_caught_up = is_caught_up && !said.block;
    said.offset_ms = worker->offset;
    /* Only a sandbox's clock needs to know where to stop.  Elsewhere, an exam's deadline would tell of its scores. */
    said.next_due_ms =
        next_due != WF_NEVER && (worker->is_sandbox || !worker->domain->is_discreet) ? next_due : 0;
    wf_pack(&said.base, &packed);
    wf_settle_reply(worker, peer, request,
                    &(struct wf_outcome){.reply = WF_REPLY_OK,
                                         .reason = "",
                                         .text = "",
                                         .payload = wf_buffer_bytes(&packed),
                                         .receipt = ""});
    wf_buffer_fini(&packed);
}

void wf_catch_up_take(struct wf_worker *worker, const struct wf_ask_in *ask)
{
    struct wf_catch_up *own = &worker->catch_up;
    const Endorse__V1__CatchUp *asked =
        (const void *)wf_unpack(&endorse__v1__catch_up__descriptor, ask->payload, &worker->frames);
    if (!asked || own->is_asked) { /* The second asker in one turn will ask again. */
        answer(worker, &ask->peer, ask->request, false);
        return;
    }
    own->is_asked = true;
    own->peer = ask->peer;
    own->request = ask->request;
    own->confirms = asked->confirms;
    if (own->wait != asked->wait)
        own->full_until = worker->full_until;
    if (!asked->confirms) {
        own->wait = asked->wait;
        own->batches = worker->batches;
    }
    own->is_same_wait = own->wait == asked->wait;
}

/* Whether the program has been idle ever since the first question of this wait. */
static bool has_stayed_idle(const struct wf_worker *worker)
{
    const struct wf_catch_up *own = &worker->catch_up;
    return own->is_same_wait && own->batches == worker->batches && is_idle(worker);
}

void wf_catch_up_begin_jobs(struct wf_worker *worker)
{
    struct wf_catch_up *own = &worker->catch_up;
    own->is_working = false;
    own->hurries = own->is_asked && own->confirms && has_stayed_idle(worker);
    if (own->hurries)
        worker->amended_at = 0; /* What staff have set is read again before its next use. */
}

void wf_catch_up_end_jobs(struct wf_worker *worker)
{
    struct wf_catch_up *own = &worker->catch_up;
    if (own->is_asked)
        answer(worker, &own->peer, own->request, !own->is_working && has_stayed_idle(worker));
    own->is_asked = own->hurries = false;
}
