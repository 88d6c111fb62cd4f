#include "courier_acts.h"

#include "wf_arena.h"

#include <stdio.h>

void courier_submit(struct wf_worker *worker, enum wf_message message, const char *kind,
                    const char *id, const char *message_id, const ProtobufCMessage *payload)
{
    struct wf_buffer packed = {0};
    wf_pack(payload, &packed);
    struct wf_act act = {.message = message,
                         .to = wf_address_make(WF_COURIER, kind, id),
                         .actor = "",
                         .key = "",
                         .message_id = message_id,
                         .happened = wf_worker_now(worker),
                         .payload = wf_buffer_bytes(&packed)};
    bool is_taken = wf_worker_submit(worker, &act);
    WF_ASSERT(is_taken); /* even a full worker accepts an act that no one waits for */
    wf_buffer_fini(&packed);
}

void courier_report(struct wf_worker *worker, enum wf_message message, const char *kind,
                    const char *id, uint32_t attempt, const ProtobufCMessage *payload)
{
    char message_id[WF_ID_MAX + 1];
    /* The attempt's number comes first, because a long ID is truncated. */
    (void)snprintf(message_id, sizeof message_id, "%u.%.50s", attempt, id);
    courier_submit(worker, message, kind, id, message_id, payload);
}
