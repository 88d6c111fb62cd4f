/* From a payload to the form that the journal keeps (checked and sealed), and from that to an event. */
#include "wf_commit_path.h"
#include "wf_seal.h"
#include "wf_sealed_fields.h"

#include <string.h>

/* Clears and fills in only the event's meta. The rest is cleared when it is decoded, because a
 * person's event is large and slow to clear. */
static struct wf_event_meta *begin_event(struct wf_worker *worker, const struct wf_work *work,
                                         const uint8_t entropy[32])
{
    struct wf_event_meta *meta = worker->event;
    memset(meta, 0, sizeof *meta);
    meta->message = work->handler ? work->handler->message : WF_TICK;
    strncpy(meta->message_id, work->message_id, WF_ID_MAX);
    strncpy(meta->actor, work->actor, WF_ID_MAX);
    meta->self = work->self;
    meta->from = work->from;
    meta->happened = work->happened;
    meta->undo = work->undo;
    memcpy(meta->entropy, entropy, sizeof meta->entropy);
    return meta;
}

void wf_event_fingerprint(struct wf_worker *worker, struct wf_work *work)
{
    char self[WF_ADDRESS_MAX + 1];
    wf_address_format(&work->self, self);
    wf_buffer_clear(&worker->frame);
    wf_buffer_append(&worker->frame, work->type, strlen(work->type) + 1);
    wf_buffer_append(&worker->frame, self, strlen(self) + 1);
    wf_buffer_append(&worker->frame, work->payload.data, work->payload.length);
    wf_hmac(worker->fingerprint_key, wf_buffer_bytes(&worker->frame), work->fingerprint);
}

/* Lets the service move content out of the message, so that the journal does not keep it. If it does, work->aside
 * gets that content, and `*kept` gets the message without it. */
static int lay_aside(struct wf_worker *worker, struct wf_work *work, ProtobufCMessage *message,
                     struct wf_bytes *kept, struct wf_error *error)
{
    const struct wf_domain *domain = worker->domain;
    work->aside = (struct wf_bytes){0};
    if (!domain->aside)
        return 0;
    wf_buffer_clear(&worker->kept);
    if (domain->aside(worker->service, work->handler->message, message, &worker->kept, error))
        return -1;
    if (worker->kept.length == 0)
        return 0;
    work->aside = wf_pool_copy(&worker->pool, wf_buffer_bytes(&worker->kept));
    *kept = wf_pool_pack(&worker->pool, message);
    return 0;
}

/* Lets the service deny an act before anything is sealed. On a denial, `path` gets the reason
 * code. */
static int screen(struct wf_worker *worker, const struct wf_work *work, const uint8_t entropy[32],
                  const ProtobufCMessage *message, char path[static WF_PATH_MAX],
                  struct wf_error *error)
{
    const char *reason = "";
    if (!worker->domain->screen || work->source != WF_WORK_ACT ||
        !worker->domain->screen(worker->service, begin_event(worker, work, entropy), message,
                                &reason, error))
        return 0;
    (void)g_strlcpy(path, reason, WF_PATH_MAX);
    return -1;
}

struct sealing {
    struct wf_worker *worker;
    const struct wf_event_meta *meta;
};

static int seal_field(void *context, const ProtobufCMessage *message, const char *text,
                      struct wf_buffer *sealed, struct wf_error *error)
{
    const struct sealing *sealing = context;
    const struct wf_domain *domain = sealing->worker->domain;
    if (!domain->seal_text)
        return wf_fail(error, WF_BROKEN, "%s has a personal text, and this program cannot seal it",
                       message->descriptor->short_name);
    return domain->seal_text(sealing->worker->service, sealing->meta, message, text, sealed, error);
}

/* Seals the fields that fields.def marks SEALED. See proto/SPEC.md, "Personal data". */
static int seal_fields(struct wf_worker *worker, const struct wf_work *work,
                       const uint8_t entropy[32], struct wf_bytes *kept, struct wf_error *error)
{
    const ProtobufCMessageDescriptor *descriptor =
        wf_message_row(work->handler->message)->descriptor;
    if (!wf_has_sealed_fields(descriptor))
        return 0;
    struct sealing sealing = {worker, begin_event(worker, work, entropy)};
    wf_buffer_clear(&worker->kept);
    if (wf_sealed_fields_replace(descriptor, *kept, seal_field, &sealing, &worker->kept, error))
        return -1;
    *kept = wf_pool_copy(&worker->pool, wf_buffer_bytes(&worker->kept));
    return 0;
}

int wf_event_keep(struct wf_worker *worker, struct wf_work *work, const uint8_t entropy[32],
                  struct wf_bytes *kept, char path[static WF_PATH_MAX], struct wf_error *error)
{
    path[0] = '\0';
    *kept = work->payload;
    if (work->is_kept || !work->handler)
        return 0;
    wf_arena_clear(&worker->payload);
    ProtobufCMessage *message = wf_unpack(wf_message_row(work->handler->message)->descriptor,
                                          work->payload, &worker->payload);
    if (!message)
        return wf_fail(error, WF_INVALID, "the payload is no %s message", work->type);
    if (wf_validate(message, path, error) || screen(worker, work, entropy, message, path, error))
        return -1;
    if (work->source == WF_WORK_ACT) {
        work->payload = *kept = wf_pool_pack(&worker->pool, message);
        if (work->key[0])
            wf_event_fingerprint(worker, work);
    }
    if (lay_aside(worker, work, message, kept, error))
        return -1;
    if (!work->handler->seal)
        return seal_fields(worker, work, entropy, kept, error);
    wf_buffer_clear(&worker->kept);
    const struct wf_event_meta *meta = begin_event(worker, work, entropy);
    if (work->handler->seal(worker->service, meta, *kept, &worker->kept, error))
        return -1;
    *kept = wf_pool_copy(&worker->pool, wf_buffer_bytes(&worker->kept));
    return seal_fields(worker, work, entropy, kept, error);
}

int wf_event_decode(struct wf_worker *worker, const struct wf_work *work, struct wf_bytes kept,
                    const uint8_t entropy[32], struct wf_error *error)
{
    memset(worker->event, 0, work->machine->event_size - work->machine->event_tail);
    (void)begin_event(worker, work, entropy);
    if (!work->handler)
        return 0; /* a deadline has no payload to decode */
    wf_arena_clear(&worker->payload);
    const ProtobufCMessage *message =
        wf_unpack(wf_message_row(work->handler->message)->descriptor, kept, &worker->payload);
    if (!message)
        return wf_fail(error, WF_BROKEN, "the kept payload of %s cannot be read", work->type);
    return work->handler->decode(worker->service, message, worker->event, error);
}
