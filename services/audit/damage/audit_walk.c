/* Walks through one file of the audit copy, block by block, and does not stop at damage.  Bytes that form no block are
 * a "hole", and are skipped.  A "point" is a count of records with the chain hash so far.  At each checkpoint, the
 * stretch before it is proved if it has no hole and the computed point equals the signed one.  The findings go into a
 * `struct audit_file`: its extent (`is`), and marks for damage and for the notes in proved stretches.
 * See SPEC.md, "Damage". */
#include "audit_walk.h"

#include "audit_scan.h"
#include "audit_state.h"

#include <fcntl.h>
#include <inttypes.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    SECTOR = 4096,
    BLOCK_MAX = AUDIT_HEAD + AUDIT_BODY_MAX + AUDIT_TAIL,
    WINDOW = 4 * BLOCK_MAX
};

/* ---- points and notes ---- */

bool audit_point_equals(const struct audit_point *one, const struct audit_point *other)
{
    return one->records == other->records && memcmp(one->chain, other->chain, AUDIT_HASH) == 0;
}

void audit_point_advance(struct audit_point *point, const struct audit_record *record)
{
    audit_hash_on(point->chain, record->digest);
    point->records++;
}

static bool read_point(struct wf_bytes body, struct audit_point *point)
{
    char chain[AUDIT_HEX];
    return audit_text_number(body, "records", &point->records) &&
           audit_text_value(body, "chain", chain, sizeof chain) && audit_unhex(chain, point->chain);
}

bool audit_point_claimed(const struct audit_record *record, uint64_t file,
                         const uint8_t *public_key, struct audit_point *before)
{
    struct audit_checkpoint checkpoint;
    uint64_t generation = 0, number = 0;
    bool is_ours =
        record->kind == AUDIT_FILE
            ? audit_text_number(record->body, "number", &number) && number == audit_number_of(file)
            : record->kind == AUDIT_CHECKPOINT &&
                  !audit_checkpoint_read(record->body, public_key, &checkpoint, NULL);
    return is_ours && audit_text_number(record->body, "generation", &generation) &&
           generation == audit_generation_of(file) && read_point(record->body, before);
}

void audit_note_text(const struct audit_mark *note, wf_time time, const char *by,
                     struct wf_buffer *text)
{
    char chain[AUDIT_HEX];
    audit_hex(note->point.chain, chain);
    wf_buffer_format(text, "acknowledged time=%" PRId64 " number=0 by=%s", time, by);
    if (note->kind == AUDIT_MARK_REACHED)
        wf_buffer_format(text, " reached=%s records=%" PRIu64 " chain=%s alarms=%" PRIu64,
                         audit_name_of(note->file).text, note->point.records, chain, note->alarms);
    else if (note->kind == AUDIT_MARK_FOUND)
        wf_buffer_format(text, " found=%s", audit_name_of(note->file).text);
    else
        wf_buffer_format(text, " lost=%s at=%" PRIu64 " bytes=%" PRIu64,
                         audit_name_of(note->file).text, note->at, note->bytes);
}

bool audit_note_read(const struct audit_record *record, struct audit_mark *note)
{
    char name[AUDIT_FILE_NAME];
    uint64_t generation = 0, number = 0;
    if (record->kind != AUDIT_ACKNOWLEDGED || !audit_text_number(record->body, "number", &number) ||
        number)
        return false;
    bool is_lost = audit_text_value(record->body, "lost", name, sizeof name);
    bool is_found = !is_lost && audit_text_value(record->body, "found", name, sizeof name);
    if ((!is_lost && !is_found && !audit_text_value(record->body, "reached", name, sizeof name)) ||
        !audit_file_parse(name, &generation, &number))
        return false;
    *note = (struct audit_mark){.kind = is_lost ? AUDIT_MARK_GIVEN_UP : AUDIT_MARK_REACHED,
                                .file = audit_file_id(generation, number)};
    if (is_found) {
        note->kind = AUDIT_MARK_FOUND;
        return true;
    }
    return is_lost ? audit_text_number(record->body, "at", &note->at) &&
                         audit_text_number(record->body, "bytes", &note->bytes)
                   : read_point(record->body, &note->point) &&
                         audit_text_number(record->body, "alarms", &note->alarms);
}

/* ---- files ---- */

struct audit_name audit_name_of(uint64_t file)
{
    struct audit_name name;
    audit_file_name(audit_generation_of(file), audit_number_of(file), name.text);
    return name;
}

int audit_file_open(int folder, uint64_t file)
{
    return openat(folder, audit_name_of(file).text, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
}

void audit_file_read(int opened, uint64_t offset, size_t length, struct wf_buffer *bytes)
{
    wf_buffer_clear(bytes);
    wf_buffer_reserve(bytes, length + 1);
    while (bytes->length < length) {
        uint64_t at = offset + bytes->length;
        size_t rest = length - bytes->length, sector = MIN(rest, SECTOR - at % SECTOR);
        ssize_t count = pread(opened, bytes->data + bytes->length, rest, (off_t)at);
        if (count <= 0)
            memset(bytes->data + bytes->length, 0, sector);
        bytes->length += count > 0 ? (size_t)count : sector;
    }
}

struct audit_file *audit_file_create(uint64_t id)
{
    struct audit_file *file = g_new0(struct audit_file, 1);
    file->is.id = id;
    file->is.since = UINT64_MAX;
    file->marks = g_array_new(FALSE, FALSE, sizeof(struct audit_mark));
    return file;
}

void audit_file_free(void *file)
{
    if (file)
        g_array_unref(((struct audit_file *)file)->marks);
    g_free(file);
}

/* ---- walking ---- */

void audit_walk_open(struct audit_walk *walk, struct audit_file *file, int opened,
                     const uint8_t *public_key)
{
    struct stat status = {0};
    file->is.is_unreadable = opened < 0 || fstat(opened, &status) != 0;
    file->is.size = (uint64_t)status.st_size;
    *walk = (struct audit_walk){.file = file,
                                .public_key = public_key,
                                .opened = opened,
                                .offset = file->is.signed_size,
                                .point = file->is.end,
                                .holes = g_array_new(FALSE, FALSE, sizeof(struct audit_mark)),
                                .notes = g_array_new(FALSE, FALSE, sizeof(struct audit_mark))};
    /* Drop the page cache, so that the check reads the disk. */
    if (opened >= 0 && !walk->offset)
        (void)posix_fadvise(opened, 0, 0, POSIX_FADV_DONTNEED);
}

void audit_walk_close(struct audit_walk *walk)
{
    if (!walk->file)
        return;
    if (walk->opened >= 0)
        (void)close(walk->opened);
    g_array_unref(walk->holes);
    g_array_unref(walk->notes);
    wf_buffer_fini(&walk->window);
    walk->file = NULL;
}

/* Returns the bytes at the offset: enough for the longest block, or the rest of the file. */
static struct wf_bytes bytes_ahead(struct audit_walk *walk)
{
    uint64_t rest = walk->file->is.size - walk->offset;
    if (walk->offset + MIN(rest, BLOCK_MAX) > walk->window_at + walk->window.length) {
        audit_file_read(walk->opened, walk->offset, MIN(rest, WINDOW), &walk->window);
        walk->window_at = walk->offset;
    }
    size_t at = walk->offset - walk->window_at;
    return (struct wf_bytes){walk->window.data + at, walk->window.length - at};
}

static enum audit_walked skip_hole(struct audit_walk *walk, uint64_t bytes)
{
    struct audit_mark hole = {
        .kind = AUDIT_MARK_CHANGED, .file = walk->file->is.id, .at = walk->offset, .bytes = bytes};
    struct audit_mark *last =
        walk->holes->len ? &g_array_index(walk->holes, struct audit_mark, walk->holes->len - 1)
                         : NULL;
    if (last && last->at + last->bytes == hole.at)
        last->bytes += bytes;
    else
        g_array_append_val(walk->holes, hole);
    walk->offset += bytes;
    return AUDIT_WALK_HOLE;
}

/* Judges the stretch that `checkpoint` ends.  The file gets the stretch's notes if it is proved, and otherwise its
 * holes, or one UNSIGNED mark if it has none.  The chain restarts from the checkpoint's signed value, so damage
 * spoils only its own stretch. */
static enum audit_walked end_stretch(struct audit_walk *walk, const struct audit_record *checkpoint,
                                     const struct audit_point *claimed)
{
    struct audit_extent *is = &walk->file->is;
    struct audit_mark stretch = {.kind = AUDIT_MARK_UNSIGNED,
                                 .file = is->id,
                                 .at = is->signed_size,
                                 .bytes = walk->offset - is->signed_size};
    bool is_proved = !walk->holes->len && audit_point_equals(&walk->point, claimed);
    if (!is_proved && !walk->holes->len)
        g_array_append_val(walk->holes, stretch);
    const GArray *found = is_proved ? walk->notes : walk->holes;
    g_array_append_vals(walk->file->marks, found->data, found->len);
    g_array_set_size(walk->holes, 0);
    g_array_set_size(walk->notes, 0);
    walk->point = *claimed;
    audit_point_advance(&walk->point, checkpoint);
    is->end = walk->point;
    is->signed_size = walk->offset;
    is->proved += is_proved ? stretch.bytes : 0;
    if (audit_text_number(checkpoint->body, "time", &is->until))
        is->since = MIN(is->since, is->until);
    return is_proved ? AUDIT_WALK_PROVED : AUDIT_WALK_UNPROVED;
}

/* Lowers is->since to the line's time if the line is older and its stream is one that gets trimmed. */
static void note_age(struct audit_extent *is, const struct audit_record *record)
{
    struct audit_line line;
    if (record->kind != AUDIT_LINE || !audit_line_read(record->body, &line) || line.ms >= is->since)
        return;
    unsigned stream = audit_stream_index(line.stream);
    if (stream != AUDIT_NO_STREAM &&
        audit_service_is_cut((enum wf_service)(stream / WF_PARTITIONS)))
        is->since = line.ms;
}

enum audit_walked audit_walk_next(struct audit_walk *walk, struct audit_record *record)
{
    struct audit_extent *is = &walk->file->is;
    struct audit_point claimed;
    struct audit_mark note;
    walk->begin = walk->offset;
    if (walk->offset >= is->size)
        return AUDIT_WALK_END;
    struct wf_bytes rest = bytes_ahead(walk);
    if (audit_record_read(rest, record) != AUDIT_READ_WHOLE) {
        /* Skip to the next byte that could begin a block: 'E' is the first magic byte. */
        const uint8_t *next = memchr(rest.data + 1, 'E', rest.length - 1);
        return skip_hole(walk, next ? (size_t)(next - rest.data) : rest.length);
    }
    bool has_claim = audit_point_claimed(record, is->id, walk->public_key, &claimed);
    walk->offset += record->size;
    if (has_claim && record->kind == AUDIT_CHECKPOINT)
        return end_stretch(walk, record, &claimed);
    if (has_claim && !walk->begin) {
        is->has_begin = true;
        is->begin = walk->point = claimed;
    } else if (!walk->begin) {
        walk->point.records = UINT32_MAX; /* no valid file record: the stretch must not be proved */
    }
    audit_point_advance(&walk->point, record);
    note_age(is, record);
    if (audit_note_read(record, &note))
        g_array_append_val(walk->notes, note);
    return AUDIT_WALK_BLOCK;
}

struct audit_file *audit_walk_all(uint64_t id, int opened, const uint8_t *public_key,
                                  audit_walked_f *each, void *context)
{
    struct audit_file *file = audit_file_create(id);
    struct audit_walk walk;
    struct audit_record record = {0};
    enum audit_walked walked;
    audit_walk_open(&walk, file, opened, public_key);
    do {
        walked = audit_walk_next(&walk, &record);
        if (each)
            each(context, walked, &record);
    } while (walked != AUDIT_WALK_END);
    audit_walk_close(&walk);
    return file;
}
