/* Builds the parts of a struct wf_commit for one work (a message, act, or deadline).  wf_draft_begin takes the batch's
 * next free commit and sets its gates, which the store checks before it writes: the aggregate's expected version, and a
 * message's number in its lane.  The other functions add the journal line, the changed fields, and the answer that a
 * repeated act gets.  They also advance the cached aggregate (the "entity"), as if the commit had succeeded. */
#include "wf_commit_path.h"
#include "wf_seal.h"

#include <stdio.h>
#include <string.h>

enum { OWN_FIELDS_MAX = 4 }; /* that put_own_fields adds, besides those of lanes */

/* Derives a dead letter's ID from the work, so that a work that is decided twice is parked once. */
void wf_draft_dead_id(const struct wf_work *work, char id[static WF_DEAD_ID])
{
    char self[WF_ADDRESS_MAX + 1];
    uint8_t digest[32];
    struct wf_buffer text = {0};
    wf_address_format(&work->self, self);
    if (work->source == WF_WORK_LANE)
        wf_buffer_format(&text, "lane %s %s %llu %llu", self, work->from_text,
                         (unsigned long long)work->incarnation, (unsigned long long)work->sequence);
    else if (work->source == WF_WORK_ACT)
        wf_buffer_format(&text, "act %s %s %s %s", self, work->type, work->actor,
                         work->key[0] ? work->key : work->message_id);
    else
        wf_buffer_format(&text, "tick %s %lld", self, (long long)work->happened);
    wf_sha256(wf_buffer_bytes(&text), digest);
    wf_buffer_fini(&text);
    (void)snprintf(id, WF_DEAD_ID, "%02x", wf_partition(work->self.id));
    for (unsigned i = 0; i < 12; i++)
        (void)snprintf(id + 2 + 2 * i, 3, "%02x", digest[i]);
}

struct wf_commit *wf_draft_begin(struct wf_worker *worker, struct wf_work *work)
{
    struct wf_commit *commit = &worker->commits[worker->commit_count];
    struct wf_entity *entity = work->entity;
    struct wf_buffer prior = commit->prior;
    worker->committed[worker->commit_count++] = work;
    *commit = (struct wf_commit){.kind = entity->kind,
                                 .id = entity->id,
                                 .version_before = entity->stamp,
                                 .version_after = entity->stamp,
                                 .prior = prior};
    if (work->source == WF_WORK_LANE && !work->is_from_parked) {
        commit->lane_from = work->from_text;
        commit->lane_incarnation = work->incarnation;
        commit->lane_sequence = work->sequence;
    }
    /* Only new work that its sender can retry may be refused for lack of memory. */
    commit->must_fit =
        !work->is_from_parked && !work->operator_act &&
        (work->reply_to == WF_REPLY_TO_CALLER || work->reply_to == WF_REPLY_TO_PEER_REPLY);
    if (work->is_from_parked) {
        char id[WF_DEAD_ID];
        wf_draft_dead_id(work, id);
        commit->dead_id = wf_pool_text(&worker->pool, id);
        commit->dead_drop = true;
        commit->unpark = !work->is_unlisted_letter;
        commit->unmark = commit->unpark && work->is_last_parked;
        if (commit->unmark)
            entity->is_parked = false;
    }
    commit->trims = wf_outbox_trims(&worker->outbox, entity->partition, &commit->trim_count);
    work->commit = commit;
    return commit;
}

static void put(struct wf_field *rows, size_t *count, const char *name, size_t name_length,
                struct wf_bytes value)
{
    rows[*count].name = (struct wf_bytes){.data = (const uint8_t *)name, .length = name_length};
    rows[*count].value = value;
    (*count)++;
}

static struct wf_bytes pool_number(struct wf_worker *worker, uint64_t number)
{
    const char *text = wf_pool_format(&worker->pool, "%llu", (unsigned long long)number);
    return wf_bytes_of(text);
}

/* Adds the runtime's own fields to a commit's rows:
 *   _h      the head of the journal's hash chain
 *   _i      the incarnation, in the first commit
 *   _b      the build, in the first commit and with a checkpoint
 *   _k      the key of the checkpoint
 *   _><to>  the last sequence number of each lane that has changed */
static void put_own_fields(struct wf_worker *worker, struct wf_entity *entity, bool has_checkpoint,
                           struct wf_field *rows, size_t *count)
{
    put(rows, count, "_h", 2,
        wf_pool_copy(&worker->pool,
                     (struct wf_bytes){.data = entity->head, .length = WF_CHAIN_SIZE}));
    if (entity->stamp == 0)
        put(rows, count, "_i", 2, pool_number(worker, entity->incarnation));
    if (entity->stamp == 0 || has_checkpoint) {
        (void)g_strlcpy(entity->build, worker->build, sizeof entity->build);
        put(rows, count, "_b", 2, wf_bytes_of(worker->build));
    }
    if (has_checkpoint)
        put(rows, count, "_k", 2,
            wf_pool_copy(&worker->pool,
                         (struct wf_bytes){entity->checkpoint_key, sizeof entity->checkpoint_key}));
    for (size_t i = 0; i < entity->lane_count; i++) {
        struct wf_lane_out *lane = &entity->lanes[i];
        if (!lane->is_dirty)
            continue;
        const char *name = wf_pool_format(&worker->pool, "_>%s", lane->to);
        put(rows, count, name, strlen(name), pool_number(worker, lane->sequence));
        lane->is_dirty = false;
    }
}

static int compare(struct wf_bytes one, struct wf_bytes other)
{
    size_t shorter = one.length < other.length ? one.length : other.length;
    int order = shorter ? memcmp(one.data, other.data, shorter) : 0;
    return order ? order : (one.length > other.length) - (one.length < other.length);
}

/* Both lists are sorted by name.  Writes changed fields and drops fields that are gone. */
static void put_changes(struct wf_worker *worker, const struct wf_fields *old,
                        const struct wf_fields *new, struct wf_field *puts, size_t *put_count,
                        struct wf_bytes *drops, size_t *drop_count)
{
    size_t i = 0;
    size_t k = 0;
    while (i < old->count || k < new->count) {
        int order = i == old->count   ? 1
                    : k == new->count ? -1
                                      : compare(old->rows[i].name, new->rows[k].name);
        if (order < 0) {
            drops[(*drop_count)++] = wf_pool_copy(&worker->pool, old->rows[i++].name);
            continue;
        }
        if (order > 0 || compare(old->rows[i].value, new->rows[k].value) != 0) {
            puts[*put_count].name = wf_pool_copy(&worker->pool, new->rows[k].name);
            puts[*put_count].value = wf_pool_copy(&worker->pool, new->rows[k].value);
            (*put_count)++;
        }
        i += order == 0;
        k++;
    }
}

void wf_draft_fields(struct wf_worker *worker, struct wf_entity *entity, struct wf_commit *commit,
                     struct wf_fields *after)
{
    size_t max = entity->lane_count + OWN_FIELDS_MAX + (after ? after->count : 0);
    struct wf_field *puts = wf_pool_take(&worker->pool, max * sizeof *puts);
    put_own_fields(worker, entity, commit->checkpoint_lines > 0, puts, &commit->put_count);
    if (after) {
        struct wf_bytes *drops =
            wf_pool_take(&worker->pool, (entity->fields.count + 1) * sizeof *drops);
        put_changes(worker, &entity->fields, after, puts, &commit->put_count, drops,
                    &commit->drop_count);
        commit->drops = drops;
        struct wf_fields old = entity->fields;
        entity->fields = *after;
        *after = old;
    }
    commit->puts = puts;
}

void wf_draft_copy_fields(const struct wf_fields *from, struct wf_fields *to)
{
    wf_fields_clear(to);
    for (size_t i = 0; i < from->count; i++)
        wf_fields_add(to, from->rows[i].name, from->rows[i].value);
    wf_fields_sort(to);
}

void wf_draft_line(struct wf_worker *worker, struct wf_work *work, struct wf_commit *commit,
                   Endorse__V1__JournalStep step, const char *reason, struct wf_bytes payload,
                   const uint8_t entropy[32])
{
    Endorse__V1__JournalLine line = ENDORSE__V1__JOURNAL_LINE__INIT;
    line.aggregate = wf_pool_format(&worker->pool, "%s/%s", work->self.kind, work->self.id);
    line.version = wf_stamp_version(commit->version_before) + 1;
    line.type = work->type;
    line.message_id = work->message_id;
    line.from = work->from_text;
    line.incarnation = work->incarnation;
    line.sequence = work->sequence;
    line.actor = work->actor;
    line.key = work->key;
    line.causation_id = work->causation;
    line.correlation_id = work->correlation;
    line.time_ms = worker->business;
    line.happened_ms = work->happened;
    line.held_from_ms = work->undo.held_from;
    line.held_until_ms = work->undo.held_until;
    line.step = step;
    line.reason = reason;
    if (work->plan && work->plan->edition)
        line.edition = work->plan->edition;
    if (work->plan && (work->plan->edition || work->plan->judgement.length) &&
        worker->domain->rules)
        line.rules = worker->domain->rules->digest(worker->rules);
    if (work->plan)
        line.judgement = (ProtobufCBinaryData){.data = (uint8_t *)work->plan->judgement.data,
                                               .len = work->plan->judgement.length};
    line.payload = (ProtobufCBinaryData){.data = (uint8_t *)payload.data, .len = payload.length};
    if (entropy)
        line.entropy = (ProtobufCBinaryData){.data = (uint8_t *)entropy, .len = 32};
    line.release = WF_VERSION;
    line.build = worker->build;
    line.ended = step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_APPLIED && work->plan &&
                 work->plan->is_ending;
    struct wf_buffer pinned = {0};
    if (work->plan && work->machine->pin)
        work->machine->pin(worker->domain->policy(worker->service),
                           step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_APPLIED ? worker->after
                                                                                   : worker->before,
                           worker->business, &pinned);
    line.pinned = (ProtobufCBinaryData){.data = pinned.data, .len = pinned.length};
    commit->journal = wf_journal_encode(&worker->pool, &line, work->entity->head);
    wf_buffer_fini(&pinned);
    commit->version_after = wf_stamp_make(line.version, work->entity->head);
}

const char *wf_draft_receipt(struct wf_worker *worker, const struct wf_entity *entity)
{
    char text[17];
    for (unsigned i = 0; i < 8; i++) {
        text[2 * i] = "0123456789abcdef"[entity->head[i] >> 4];
        text[2 * i + 1] = "0123456789abcdef"[entity->head[i] & 15];
    }
    text[16] = '\0';
    return wf_pool_format(&worker->pool, "%u-%llu-%s", entity->partition,
                          (unsigned long long)wf_stamp_version(entity->stamp), text);
}

void wf_draft_act_record(struct wf_worker *worker, struct wf_work *work, enum wf_reply reply)
{
    work->receipt = wf_draft_receipt(worker, work->entity);
    if (work->source != WF_WORK_ACT || !work->key[0] || work->is_from_parked)
        return;
    Endorse__V1__ActRecord record = ENDORSE__V1__ACT_RECORD__INIT;
    char act_key[WF_ACT_KEY];
    wf_work_act_key(work->actor, &work->self, work->key, act_key);
    const char *key = wf_pool_text(&worker->pool, act_key);
    record.fingerprint = (ProtobufCBinaryData){.data = work->fingerprint, .len = 32};
    record.reply = reply;
    record.reason = work->reason;
    record.text = work->text;
    record.payload =
        (ProtobufCBinaryData){.data = (uint8_t *)work->result.data, .len = work->result.length};
    record.receipt = work->receipt;
    work->commit->act_key = wf_bytes_of(key);
    work->commit->act_answer = wf_pool_pack(&worker->pool, &record.base);
    work->commit->act_ttl_s = WF_ACT_TTL_S;
}
