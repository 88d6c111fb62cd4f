/* Which work counts under which queue. */
#include "wf_worker_state.h"

#include "wf_timeline.h"

#include <string.h>

static bool is_of_exam(const struct wf_address *address)
{
    return address->service == WF_EXAM || address->service == WF_DESK ||
           strcmp(address->kind, "paper") == 0 || strcmp(address->kind, "reader") == 0;
}

bool wf_is_confidential(const struct wf_worker *worker, const char *type,
                        const struct wf_address *from, const struct wf_address *to)
{
    const struct wf_machine *machine =
        to->service == worker->domain->service ? wf_work_machine(worker, to->kind) : NULL;
    return worker->domain->is_discreet || (machine && machine->discreet) || is_of_exam(from) ||
           is_of_exam(to) || wf_type_is_of_exam(type);
}

bool wf_work_follows_exam(const struct wf_work *work)
{
    return work->follows_exam || is_of_exam(&work->self) || is_of_exam(&work->from) ||
           (work->type && wf_type_is_of_exam(work->type));
}

enum wf_queue wf_queue_of(const struct wf_worker *worker, const char *type,
                          const struct wf_address *from, const struct wf_address *to)
{
    if (wf_is_confidential(worker, type, from, to))
        return WF_QUEUE_NONE;
    /* The courier's queues count emails and outcomes, not the other messages about them. */
    if (to->service == WF_COURIER)
        return strcmp(type, wf_message_row(WF_MESSAGE_MAIL_REQUESTED)->type) == 0 ? WF_QUEUE_EMAIL
               : strcmp(type, wf_message_row(WF_MESSAGE_WEBHOOK_REQUESTED)->type) == 0
                   ? WF_QUEUE_WEBHOOKS
                   : WF_QUEUE_NONE;
    FOR_EACH_QUEUE (queue) {
        if (wf_queue_row(queue)->first == to->service)
            return queue;
    }
    return WF_QUEUE_NONE;
}

/* The courier's dead letters count nowhere, because a damaged email does not show whether it was for an exam reader. */
void wf_count_dead_letter(struct wf_worker *worker, const char *dead_id, struct wf_bytes bytes)
{
    struct wf_address from = {0}, to = {0};
    Endorse__V1__DeadLetter *letter =
        bytes.length ? endorse__v1__dead_letter__unpack(NULL, bytes.length, bytes.data) : NULL;
    FOR_EACH_QUEUE (queue)
        wf_tally_put(&worker->tallies[queue], dead_id, (struct wf_pending){0});
    if (!letter)
        return;
    (void)wf_address_parse(letter->from, &from); /* an actor is no address */
    if (wf_address_parse(letter->aggregate, &to) && to.service != WF_COURIER)
        wf_worker_pending(
            worker, dead_id,
            (struct wf_pending){.queue = wf_queue_of(worker, letter->type, &from, &to),
                                .given_up = 1});
    endorse__v1__dead_letter__free_unpacked(letter, NULL);
}

void wf_worker_pending(struct wf_worker *worker, const char *id, struct wf_pending pending)
{
    if (pending.queue)
        wf_tally_put(&worker->tallies[pending.queue], id, pending);
}

void wf_worker_pending_since(struct wf_worker *worker, enum wf_queue queue, const char *id,
                             wf_time since)
{
    wf_tally_set_since(&worker->tallies[queue], id, since);
}
