/* A checkpoint: journal lines that hold an aggregate's stored fields, so that no older line needs a
 * replay. See proto/SPEC.md, "Checkpoints". */
#include "wf_commit_path.h"
#include "wf_seal.h"

#include <string.h>

/* A line must fit a frame, in which the audit program sends it back. */
enum { PIECE_BYTES = 64 * 1024 };

bool wf_checkpoint_is_due(const struct wf_worker *worker, const struct wf_entity *entity)
{
    return entity->stamp && strcmp(entity->build, worker->build) != 0;
}

static struct wf_bytes pack_fields(struct wf_pool *pool, const struct wf_fields *fields)
{
    Endorse__V1__Checkpoint checkpoint = ENDORSE__V1__CHECKPOINT__INIT;
    checkpoint.n_names = checkpoint.n_values = fields->count;
    checkpoint.names = wf_pool_take(pool, (2 * fields->count + 1) * sizeof *checkpoint.names);
    checkpoint.values = checkpoint.names + fields->count;
    for (size_t i = 0; i < fields->count; i++) {
        const struct wf_field *row = &fields->rows[i];
        checkpoint.names[i] = (ProtobufCBinaryData){row->name.length, (uint8_t *)row->name.data};
        checkpoint.values[i] = (ProtobufCBinaryData){row->value.length, (uint8_t *)row->value.data};
    }
    return wf_pool_pack(pool, &checkpoint.base);
}

void wf_checkpoint_draft(struct wf_worker *worker, struct wf_entity *entity,
                         const struct wf_fields *fields, struct wf_commit *commit)
{
    struct wf_buffer sealed = {0};
    Endorse__V1__JournalLine line = ENDORSE__V1__JOURNAL_LINE__INIT;
    line.aggregate = wf_pool_format(&worker->pool, "%s/%s", entity->kind, entity->id);
    line.version = wf_stamp_version(commit->version_after);
    line.type = WF_CHECKPOINT_TYPE;
    line.step = ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_CHECKPOINT;
    line.time_ms = worker->business;
    line.release = WF_VERSION;
    line.build = worker->build;

    /* The new key takes the place of the old one, so no earlier checkpoint can be opened again. */
    worker->clock->entropy(worker->clock, entity->checkpoint_key, sizeof entity->checkpoint_key);
    entity->has_checkpoint = true;
    wf_seal(entity->checkpoint_key, line.aggregate, pack_fields(&worker->pool, fields), &sealed);

    size_t count = (sealed.length + PIECE_BYTES - 1) / PIECE_BYTES;
    WF_ASSERT(count <= WF_CHECKPOINT_LINES_MAX);
    struct wf_bytes *lines = wf_pool_take(&worker->pool, count * sizeof *lines);
    for (size_t i = 0; i < count; i++) {
        line.version++;
        line.continues = i + 1 < count;
        line.payload.data = sealed.data + i * PIECE_BYTES;
        line.payload.len = MIN(sealed.length - i * PIECE_BYTES, PIECE_BYTES);
        lines[i] = wf_journal_encode(&worker->pool, &line, entity->head);
    }
    wf_buffer_fini(&sealed);
    commit->checkpoint = lines;
    commit->checkpoint_lines = count;
    commit->version_after = wf_stamp_make(line.version, entity->head);
}

bool wf_checkpoint_read(const struct wf_entity *entity, const Endorse__V1__JournalLine *line,
                        struct wf_buffer *pieces, struct wf_fields *fields)
{
    struct wf_buffer packed = {0};
    wf_buffer_append(pieces, line->payload.data, line->payload.len);
    if (line->continues)
        return false;
    Endorse__V1__Checkpoint *checkpoint =
        wf_unseal(entity->checkpoint_key, line->aggregate, wf_buffer_bytes(pieces), &packed)
            ? endorse__v1__checkpoint__unpack(NULL, packed.length, packed.data)
            : NULL;
    wf_buffer_clear(pieces);
    wf_buffer_fini(&packed);
    if (!checkpoint)
        return false;
    wf_fields_clear(fields);
    for (size_t i = 0; i < MIN(checkpoint->n_names, checkpoint->n_values); i++)
        wf_fields_add(fields,
                      (struct wf_bytes){checkpoint->names[i].data, checkpoint->names[i].len},
                      (struct wf_bytes){checkpoint->values[i].data, checkpoint->values[i].len});
    wf_fields_sort(fields);
    endorse__v1__checkpoint__free_unpacked(checkpoint, NULL);
    return true;
}
