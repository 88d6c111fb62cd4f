/* Parks a message that cannot be applied: it is stored with its cause, and only its own aggregate
 * is blocked. See proto/SPEC.md, "Parking". */
#include "wf_commit_path.h"

#include "endorse/v1/journal.pb-c.h"

#include <string.h>

static struct wf_bytes pack_parked(struct wf_worker *worker, const struct wf_work *work,
                                   struct wf_bytes payload, bool is_kept)
{
    char self[WF_ADDRESS_MAX + 1];
    Endorse__V1__ParkedMessage parked = ENDORSE__V1__PARKED_MESSAGE__INIT;
    wf_address_format(&work->self, self);
    parked.self = self;
    parked.type = work->type;
    parked.message_id = work->message_id;
    parked.from = work->from_text;
    parked.incarnation = work->incarnation;
    parked.sequence = work->sequence;
    parked.actor = work->actor;
    parked.key = work->key;
    parked.causation_id = work->causation;
    parked.origin = work->origin ? work->origin : "";
    parked.correlation_id = work->correlation;
    parked.traceparent = work->traceparent;
    parked.happened_ms = work->happened;
    parked.payload = (ProtobufCBinaryData){.data = (uint8_t *)payload.data, .len = payload.length};
    parked.kept = is_kept;
    if (is_kept)
        parked.aside =
            (ProtobufCBinaryData){.data = (uint8_t *)work->aside.data, .len = work->aside.length};
    return wf_pool_pack(&worker->pool, &parked.base);
}

/* Packs the work as a ParkedMessage. If a payload needs sealing and that failed (`kept` is NULL),
 * the payload is left out, because it may hold a name. */
static struct wf_bytes frame_of(struct wf_worker *worker, const struct wf_work *work,
                                const struct wf_bytes *kept)
{
    if (kept)
        return pack_parked(worker, work, *kept, work->handler != NULL);
    bool is_private = work->handler && work->handler->seal && !work->is_kept;
    return pack_parked(worker, work, is_private ? (struct wf_bytes){0} : work->payload,
                       work->is_kept);
}

static void put_letter(struct wf_worker *worker, struct wf_work *work, struct wf_commit *commit,
                       struct wf_bytes frame, const char *cause)
{
    char self[WF_ADDRESS_MAX + 1];
    char id[WF_DEAD_ID];
    Endorse__V1__DeadLetter letter = ENDORSE__V1__DEAD_LETTER__INIT;
    wf_address_format(&work->self, self);
    wf_draft_dead_id(work, id);
    letter.id = id;
    letter.time_ms = work->dead_since ? work->dead_since : worker->clock->wall(worker->clock);
    letter.aggregate = self;
    letter.type = work->type;
    letter.from = work->source == WF_WORK_LANE ? work->from_text : work->actor;
    letter.cause = cause;
    letter.frame = (ProtobufCBinaryData){.data = (uint8_t *)frame.data, .len = frame.length};
    commit->dead_id = wf_pool_text(&worker->pool, id);
    commit->dead_drop = false;
    commit->dead_letter = wf_pool_pack(&worker->pool, &letter.base);
    work->intent = WF_END_PARKED;
    work->reason = "parked";
    work->text = wf_pool_text(&worker->pool, cause);
}

static bool is_harmless(enum wf_message message, const char *reason)
{
    static const struct {
        enum wf_message message;
        const char *reason;
    } rows[] = {
#define WF_HARMLESS(message, reason) {WF_MESSAGE_##message, reason},
#include "harmless_refusals.def"
#undef WF_HARMLESS
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        if (rows[i].message == message && strcmp(rows[i].reason, reason) == 0)
            return true;
    }
    return false;
}

int wf_parking_check_refusal(const struct wf_work *work, const struct wf_plan *plan,
                             struct wf_verdict verdict, struct wf_error *error)
{
    const struct wf_reason *reason = &work->machine->reasons[verdict.reason];
    /* The plan of a refusal sends and stores nothing but answers. */
    bool is_answered = plan->send_count > 0 || plan->end_count > 0;
    if (work->source != WF_WORK_LANE || is_answered ||
        is_harmless(work->handler->message, reason->code))
        return 0;
    return wf_fail(error, WF_BROKEN, "refused (%s): %s", reason->code, reason->text);
}

void wf_parking_park(struct wf_worker *worker, struct wf_work *work, const struct wf_bytes *kept,
                     const char *cause)
{
    struct wf_commit *commit = wf_draft_begin(worker, work);
    struct wf_bytes frame = frame_of(worker, work, kept);
    put_letter(worker, work, commit, frame, cause);
    if (work->is_from_parked) { /* it stays where it is in the list */
        work->entity->is_parked = work->entity->is_parked || commit->unmark;
        commit->unpark = commit->unmark = false;
    } else {
        commit->park = frame;
        work->entity->is_parked = true;
    }
    wf_draft_act_record(worker, work, WF_REPLY_OK);
    wf_log(WF_LOG_PARKED, "aggregate=%s/%s type=%s portal=%s dead=%s cause=%s", work->self.kind,
           work->self.id, work->type, wf_work_portal(worker, work), commit->dead_id, cause);
}

void wf_parking_dead_letter_only(struct wf_worker *worker, struct wf_work *work, const char *cause)
{
    if (work->source == WF_WORK_TICK) {
        wf_work_hold_tick(worker, work);
        wf_work_end(worker, work, WF_END_IGNORED, "stray", cause);
        return;
    }
    if (work->source == WF_WORK_ACT) {
        wf_work_end(worker, work, WF_END_INVALID, "type", cause);
        return;
    }
    struct wf_commit *commit = wf_draft_begin(worker, work);
    put_letter(worker, work, commit, frame_of(worker, work, NULL), cause);
    wf_count(&worker->metrics, WF_METRIC_DENIED);
    wf_log(WF_LOG_PARKED, "aggregate=%s/%s type=%s portal=%s dead=%s cause=%s", work->self.kind,
           work->self.id, work->type, wf_work_portal(worker, work), commit->dead_id, cause);
}

void wf_parking_queue(struct wf_worker *worker, struct wf_work *work, const struct wf_bytes *kept)
{
    if (work->source == WF_WORK_TICK) { /* the deadline is set again after the retry */
        wf_work_hold_tick(worker, work);
        wf_work_end(worker, work, WF_END_IGNORED, "parked", "");
        return;
    }
    struct wf_commit *commit = wf_draft_begin(worker, work);
    commit->park = frame_of(worker, work, kept);
    work->intent = WF_END_PARKED;
    work->reason = "parked";
    work->text = "an earlier message of this aggregate could not be applied";
    wf_draft_act_record(worker, work, WF_REPLY_OK);
}

bool wf_parking_restore(struct wf_worker *worker, struct wf_bytes frame, struct wf_work *work)
{
    Endorse__V1__ParkedMessage *parked = (Endorse__V1__ParkedMessage *)wf_unpack(
        &endorse__v1__parked_message__descriptor, frame, &worker->frames);
    if (!parked || !wf_address_parse(parked->self, &work->self))
        return false;
    bool is_lane = parked->from[0] != '\0';
    if (is_lane && !wf_address_parse(parked->from, &work->from))
        return false;
    bool is_tick = strcmp(parked->type, wf_message_row(WF_MESSAGE_TICK)->type) == 0;
    work->source = is_tick ? WF_WORK_TICK : is_lane ? WF_WORK_LANE : WF_WORK_ACT;
    work->from_text = parked->from;
    work->incarnation = parked->incarnation;
    work->sequence = parked->sequence;
    work->actor = parked->actor;
    work->key = parked->key;
    work->type = parked->type;
    work->message_id = parked->message_id;
    work->causation = parked->causation_id;
    work->origin = parked->origin;
    work->correlation = parked->correlation_id;
    work->traceparent = parked->traceparent;
    work->happened = parked->happened_ms;
    work->payload = (struct wf_bytes){.data = parked->payload.data, .length = parked->payload.len};
    work->is_kept = parked->kept;
    work->aside = (struct wf_bytes){.data = parked->aside.data, .length = parked->aside.len};
    work->is_from_parked = true;
    if (!is_tick) {
        wf_work_route(worker, work);
        return true;
    }
    work->machine = wf_work_machine(worker, work->self.kind);
    return work->machine != NULL;
}
