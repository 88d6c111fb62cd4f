/* Builds one file of the audit copy from two versions in memory, ours and theirs, for a repair.  It works by
 * "stretches", each of which is the blocks up to and including a signed checkpoint.  A stretch is put together from the
 * blocks that are whole in either version, and is proved if their hash chain gives the value that the checkpoint
 * signed.  One that cannot be proved is carried over with its damage.  See SPEC.md, "Damage". */
#include "audit_stitch.h"

#include <string.h>

enum { SHIFT_MAX = 64 * 1024 }; /* the longest insertion that is searched past */

static struct wf_bytes bytes_after(struct wf_bytes bytes, size_t count)
{
    return count < bytes.length ? (struct wf_bytes){bytes.data + count, bytes.length - count}
                                : (struct wf_bytes){0};
}

/* Appends the next stretch if its checkpoint proves it.  Each block comes from `first` if it is whole there. */
static bool take_proved(const struct audit_stitching *stitching, struct wf_bytes first,
                        struct wf_bytes second, struct audit_point point,
                        struct audit_record *record, struct wf_buffer *made)
{
    size_t begin = made->length;
    struct audit_point claimed;
    while (
        audit_record_read(bytes_after(first, made->length - begin), record) == AUDIT_READ_WHOLE ||
        audit_record_read(bytes_after(second, made->length - begin), record) == AUDIT_READ_WHOLE) {
        bool has_claim =
            audit_point_claimed(record, stitching->file, stitching->public_key, &claimed);
        if (!made->length && (!has_claim || record->kind != AUDIT_FILE))
            break;
        if (!made->length)
            point = claimed;
        wf_buffer_append(made, record->body.data - AUDIT_HEAD, record->size);
        if (record->kind == AUDIT_CHECKPOINT && has_claim && audit_point_equals(&point, &claimed))
            return true;
        if (record->kind == AUDIT_CHECKPOINT)
            break;
        audit_point_advance(&point, record);
    }
    made->length = begin;
    return false;
}

/* The length of `bytes` up to the end of their next checkpoint; 0 if there is none. */
static size_t find_checkpoint(const struct audit_stitching *stitching, struct wf_bytes bytes,
                              struct audit_record *record)
{
    struct audit_point claimed;
    for (size_t at = 0; at + AUDIT_HEAD < bytes.length; at++)
        if (bytes.data[at + 3] == AUDIT_CHECKPOINT &&
            audit_record_read(bytes_after(bytes, at), record) == AUDIT_READ_WHOLE &&
            audit_point_claimed(record, stitching->file, stitching->public_key, &claimed))
            return at + record->size;
    return 0;
}

/* Appends a stretch that neither version can prove, so that later stretches keep their offsets. */
static bool take_damaged(const struct audit_stitching *stitching, struct audit_record *checkpoint,
                         struct wf_buffer *made)
{
    size_t length = find_checkpoint(stitching, stitching->ours, checkpoint);
    if (!length)
        length = find_checkpoint(stitching, stitching->theirs, checkpoint);
    if (!length)
        return false;
    size_t blocks = length - checkpoint->size, own = MIN(blocks, stitching->ours.length);
    wf_buffer_append(made, stitching->ours.data, own);
    wf_buffer_append(made, bytes_after(stitching->theirs, own).data, blocks - own);
    wf_buffer_append(made, checkpoint->body.data - AUDIT_HEAD, checkpoint->size);
    return true;
}

/* Returns the bytes after a stretch. It searches for the stretch's checkpoint, because damage may
 * have inserted or removed bytes. */
static struct wf_bytes skip_stretch(struct wf_bytes bytes, size_t length,
                                    const struct audit_record *checkpoint)
{
    const uint8_t *found = bytes.length ? memmem(bytes.data, MIN(bytes.length, length + SHIFT_MAX),
                                                 checkpoint->digest, AUDIT_TAIL)
                                        : NULL;
    return bytes_after(bytes, found ? (size_t)(found - bytes.data) + AUDIT_TAIL : length);
}

void audit_stitch(struct audit_stitching stitching, struct wf_buffer *made)
{
    struct audit_point point = {0};
    struct audit_record checkpoint;
    for (;;) {
        size_t begin = made->length;
        bool is_at_end = stitching.end && audit_point_equals(&point, stitching.end);
        if ((is_at_end || !stitching.may_grow) &&
            !find_checkpoint(&stitching, stitching.ours, &checkpoint))
            return; /* anything else that we have was never signed */
        if (!take_proved(&stitching, stitching.ours, stitching.theirs, point, &checkpoint, made) &&
            !take_proved(&stitching, stitching.theirs, stitching.ours, point, &checkpoint, made) &&
            !take_damaged(&stitching, &checkpoint, made))
            break;
        (void)audit_point_claimed(&checkpoint, stitching.file, stitching.public_key, &point);
        audit_point_advance(&point, &checkpoint);
        stitching.ours = skip_stretch(stitching.ours, made->length - begin, &checkpoint);
        stitching.theirs = skip_stretch(stitching.theirs, made->length - begin, &checkpoint);
    }
    wf_buffer_append(made, stitching.ours.data, stitching.ours.length);
}
