/* A plan collects what a decision does besides changing its aggregate's state: messages to send, index changes, jobs to
 * perform, and the result for the sender.  A machine's `plan` function fills it through the functions here.  They only
 * copy into the turn's pool and advance the sender's lane counters; nothing leaves before the commit is on disk.
 *
 * Messages from one aggregate to another are numbered, and their IDs derive from those numbers.  A message to a
 * "one-shot" machine always has number 1, so its sender keeps no counter for it. */
#include "wf_plan.h"

#include "wf_seal.h"
#include "wf_staff.h"
#include "wf_worker_state.h"

#include "endorse/v1/envelope.pb-c.h"
#include "endorse/v1/journal.pb-c.h"

#include <stdio.h>
#include <string.h>

/* A sender cannot see the receiver's machines, so each one-shot machine needs a row here.
 * wf_dispatch_open checks that at the owner's start. */
static const struct {
    enum wf_service service;
    const char *kind;
} one_shots[] = {{WF_COURIER, "effect"}, {WF_COURIER, "recall"}};

bool wf_plan_is_one_shot(enum wf_service service, const char *kind)
{
    for (size_t i = 0; i < sizeof one_shots / sizeof one_shots[0]; i++) {
        if (one_shots[i].service == service && strcmp(one_shots[i].kind, kind) == 0)
            return true;
    }
    return false;
}

static uint8_t *put_big_endian(uint8_t *at, uint64_t number)
{
    for (int shift = 56; shift >= 0; shift -= 8)
        *at++ = (uint8_t)(number >> shift);
    return at;
}

/* Whether a message enters or leaves the blind exam. Such a message carries no trace IDs, which
 * could link a paper to its writer. See services/exam/SPEC.md, "Who may know what". */
static bool crosses_blind_border(enum wf_service from, enum wf_service to)
{
    static const bool is_blind[WF_SERVICE_COUNT] = {[WF_EXAM] = true, [WF_DESK] = true};
    return from != to && (is_blind[from] || is_blind[to]);
}

struct wf_entry wf_plan_entry(const char *from, const char *to, uint64_t incarnation,
                              uint64_t sequence)
{
    uint8_t text[2 * (WF_ADDRESS_MAX + 1) + 16];
    uint8_t digest[32];
    struct wf_entry entry;
    size_t from_size = strlen(from) + 1;
    size_t to_size = strlen(to) + 1;
    WF_ASSERT(from_size + to_size + 16 <= sizeof text);
    memcpy(text, from, from_size);
    memcpy(text + from_size, to, to_size);
    uint8_t *end = put_big_endian(text + from_size + to_size, incarnation);
    end = put_big_endian(end, sequence);
    wf_sha256((struct wf_bytes){.data = text, .length = (size_t)(end - text)}, digest);
    memcpy(entry.bytes, digest, sizeof entry.bytes);
    return entry;
}

void wf_plan_entry_text(struct wf_entry entry, char text[static WF_ENTRY_TEXT])
{
    static const char digits[] = "0123456789abcdef";
    for (size_t i = 0; i < sizeof entry.bytes; i++) {
        text[2 * i] = digits[entry.bytes[i] >> 4];
        text[2 * i + 1] = digits[entry.bytes[i] & 15];
    }
    text[WF_ENTRY_TEXT - 1] = '\0';
}

struct wf_plan *wf_plan_begin(struct wf_pool *pool, const struct wf_work *work,
                              struct wf_entity *entity, wf_time now)
{
    char self[WF_ADDRESS_MAX + 1];
    struct wf_plan *plan = wf_pool_take(pool, sizeof *plan);
    wf_address_format(&work->self, self);
    *plan = (struct wf_plan){.pool = pool,
                             .work = work,
                             .entity = entity,
                             .from_text = wf_pool_text(pool, self),
                             .now = now,
                             .version = wf_stamp_version(entity->stamp) + 1,
                             .incarnation = entity->incarnation};
    plan->last_job = &plan->first_job;
    return plan;
}

/* Room for one more row of a growing array in the pool. */
static void *grow(struct wf_pool *pool, void *rows, size_t count, size_t *capacity, size_t size)
{
    if (count < *capacity)
        return rows;
    *capacity = *capacity ? *capacity * 2 : 4;
    void *grown = wf_pool_take(pool, *capacity * size);
    if (count)
        memcpy(grown, rows, count * size);
    return grown;
}

const char *wf_plan_origin(const struct wf_plan *plan, char text[static WF_ORIGIN])
{
    const struct wf_work *work = plan->work;
    if (work->source == WF_WORK_LANE)
        return work->origin && work->origin[0] ? work->origin : wf_service_name(work->from.service);
    if (work->source == WF_WORK_TICK)
        return "deadline";
    if (strncmp(work->actor, "operator/", strlen("operator/")) == 0 || wf_is_staff(work->actor))
        return "operator";
    if (strncmp(work->actor, "portal/", strlen("portal/")) != 0)
        return wf_service_name(work->self.service);
    (void)snprintf(text, WF_ORIGIN, "%s %s/%s %s", work->actor, work->self.kind, work->self.id,
                   work->message_id);
    return text;
}

void wf_plan_send(struct wf_plan *plan, enum wf_message message, const char *id,
                  const ProtobufCMessage *payload)
{
    const struct wf_message_row *row = wf_message_row(message);
    WF_ASSERT(row->to < WF_ANY && row->kind[0] && payload->descriptor == row->descriptor);
    WF_ASSERT(wf_id_is_valid(id));
    plan->sends =
        grow(plan->pool, plan->sends, plan->send_count, &plan->send_capacity, sizeof *plan->sends);
    struct wf_plan_send *send = &plan->sends[plan->send_count++];
    send->to = wf_address_make(row->to, row->kind, id);
    wf_address_format(&send->to, send->to_text);
    send->type = row->type;
    send->sequence = 1;
    if (!wf_plan_is_one_shot(row->to, row->kind)) {
        struct wf_lane_out *lane = wf_entity_lane(plan->entity, send->to_text);
        lane->is_dirty = true;
        send->sequence = ++lane->sequence;
    }
    send->entry =
        wf_plan_entry(plan->from_text, send->to_text, plan->entity->incarnation, send->sequence);

    char message_id[WF_ENTRY_TEXT], origin[WF_ORIGIN];
    wf_plan_entry_text(send->entry, message_id);
    struct wf_bytes packed = wf_pool_pack(plan->pool, payload);
    const struct wf_work *work = plan->work;
    Endorse__V1__Envelope envelope = ENDORSE__V1__ENVELOPE__INIT;
    envelope.message_id = message_id;
    envelope.type = row->type;
    envelope.from = plan->from_text;
    envelope.to = send->to_text;
    envelope.incarnation = plan->entity->incarnation;
    envelope.sequence = send->sequence;
    if (!crosses_blind_border(work->self.service, row->to)) {
        envelope.origin = wf_plan_origin(plan, origin);
        envelope.follows_exam = wf_work_follows_exam(work);
        envelope.causation_id = work->message_id;
        envelope.correlation_id = work->correlation[0] ? work->correlation : work->message_id;
        envelope.traceparent = work->traceparent;
    }
    envelope.time_ms = plan->now;
    envelope.payload = (ProtobufCBinaryData){.data = (uint8_t *)packed.data, .len = packed.length};
    send->envelope = wf_pool_pack(plan->pool, &envelope.base);
}

void wf_plan_effect_id(const struct wf_plan *plan, unsigned ordinal, char id[static 33])
{
    /* After a restore, version numbers repeat, and receivers drop a webhook or an email whose ID
     * they have seen. So the ID also depends on the time of the restore. */
    uint64_t life = plan->entity->incarnation ^ plan->restored_ms;
    struct wf_entry entry =
        wf_plan_entry(plan->from_text, "effect", life ^ (uint64_t)ordinal << 52, plan->version);
    wf_plan_entry_text(entry, id);
}

void wf_plan_index(struct wf_plan *plan, const struct wf_index *index)
{
    plan->indexes = grow(plan->pool, plan->indexes, plan->index_count, &plan->index_capacity,
                         sizeof *plan->indexes);
    struct wf_index *copy = &plan->indexes[plan->index_count++];
    *copy = *index;
    copy->name = wf_pool_copy(plan->pool, index->name);
    copy->member = wf_pool_copy(plan->pool, index->member);
    copy->value = wf_pool_copy(plan->pool, index->value);
}

void wf_plan_pending(struct wf_plan *plan, struct wf_pending pending, bool is_one_done)
{
    plan->pending = pending;
    plan->is_one_done = is_one_done;
}

void wf_plan_skip(struct wf_plan *plan)
{
    plan->skips_work = true;
}

void wf_plan_perform(struct wf_plan *plan, const void *job, size_t size)
{
    struct wf_plan_job *added = wf_pool_take(plan->pool, sizeof *added);
    added->bytes = wf_pool_copy(plan->pool, (struct wf_bytes){.data = job, .length = size});
    *plan->last_job = added;
    plan->last_job = &added->next;
}

struct wf_index wf_plan_later_result(struct wf_pool *pool, const char *act_key,
                                     const ProtobufCMessage *result)
{
    return (struct wf_index){
        .op = WF_INDEX_VALUE_PUT,
        .name = {.data = (const uint8_t *)wf_pool_text(pool, act_key), .length = strlen(act_key)},
        .value = wf_pool_pack(pool, result),
        .score = WF_ACT_TTL_S};
}

void wf_plan_result(struct wf_plan *plan, const char *actor, const char *key,
                    const ProtobufCMessage *result)
{
    const struct wf_work *work = plan->work;
    char act_key[WF_ACT_KEY];
    /* The result of the act that is being decided goes into its answer. That of an earlier act, such as one that was
     * held or parked, is stored under that act's key. */
    if (work->source == WF_WORK_ACT && !work->is_from_parked && strcmp(work->actor, actor) == 0 &&
        strcmp(work->message_id, key) == 0) {
        plan->result = wf_pool_pack(plan->pool, result);
        return;
    }
    wf_work_act_key(actor, &work->self, key, act_key);
    plan->ends =
        grow(plan->pool, plan->ends, plan->end_count, &plan->end_capacity, sizeof *plan->ends);
    plan->ends[plan->end_count++] = wf_plan_later_result(plan->pool, act_key, result);
}

bool wf_plan_is_dry(const struct wf_plan *plan)
{
    return plan->work->is_dry;
}

void wf_plan_edition(struct wf_plan *plan, const char *edition)
{
    plan->edition = wf_pool_text(plan->pool, edition);
}

void wf_plan_judgement(struct wf_plan *plan, const ProtobufCMessage *judgement)
{
    WF_ASSERT(judgement->descriptor == &endorse__v1__judgement__descriptor);
    plan->judgement = wf_pool_pack(plan->pool, judgement);
}

void wf_plan_end(struct wf_plan *plan)
{
    plan->is_ending = true;
}

void wf_plan_erase(struct wf_plan *plan)
{
    plan->is_erasing = true;
}

struct wf_bytes wf_plan_aside(const struct wf_plan *plan)
{
    return plan->work->aside;
}

uint64_t wf_plan_version(const struct wf_plan *plan)
{
    return plan->version;
}

uint64_t wf_plan_lane_sequence(const struct wf_plan *plan, const struct wf_address *to)
{
    char text[WF_ADDRESS_MAX + 1];
    wf_address_format(to, text);
    for (size_t i = 0; i < plan->entity->lane_count; i++) {
        if (strcmp(plan->entity->lanes[i].to, text) == 0)
            return plan->entity->lanes[i].sequence;
    }
    return 0;
}

wf_time wf_plan_now(const struct wf_plan *plan)
{
    return plan->now;
}
