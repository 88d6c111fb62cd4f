/* Appends records to the files of the audit copy.  Each record is applied to an audit_state and buffered; a flush syncs
 * the buffer to disk, and then appends and syncs a signed checkpoint.  A new writer first resumes: it reads the newest
 * generation back, and cuts off an end that a crash has torn.  Any other damage is left as it is, and a new generation
 * begins with an alarm.  `reached` marks how far the copy has been signed, so that a missing end is noticed.  The
 * folder is locked only during a turn, so that a repair (a "visitor") can work in between. */
#include "audit_writer.h"

#include "audit_erasure_list.h"

#include "audit_scan.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

enum { BUFFERED_MAX = 1024 * 1024 }; /* bytes that wait for the flush in memory */

struct audit_writer {
    int folder, lock, file; /* file is -1 if the next record starts a new file */
    struct audit_key key;
    uint64_t file_bytes, written; /* the size limit of a file, and the current file's size */
    wf_date day;                  /* of the file's first record */
    struct audit_state *state;
    struct audit_scan scan; /* while resuming */
    bool is_scanning;       /* it is still resuming, and cannot write */
    bool is_dirty;          /* there are records after the last checkpoint */
    bool is_visitor;        /* it writes for a repair, and does not take the file `lock` */
    bool is_refilled;       /* the folder was lost, and then filled from another one */
    char *path;
    uint64_t avoided; /* the highest generation that lost files may have used */
    struct audit_mark reached;
    struct stat left; /* the newest file at the end of the last turn */
    struct wf_buffer buffered, body;
    char name[AUDIT_FILE_NAME];
};

/* ---- the folder ---- */

static int take_lock(struct audit_writer *writer, struct wf_error *error)
{
    writer->lock = openat(writer->folder, "lock", O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
    if (writer->lock < 0)
        return wf_fail(error, WF_CONFIG, "cannot write to the audit folder: %s", strerror(errno));
    if (flock(writer->lock, LOCK_EX | LOCK_NB) == 0)
        return 0;
    return wf_fail(error, WF_AGAIN, "another endorse-audit writes to this folder");
}

/* For convenience only: a verifier should get the key from elsewhere. */
static int write_public_key(const struct audit_writer *writer, struct wf_error *error)
{
    char text[AUDIT_HEX + 1], found[AUDIT_HEX + 1];
    audit_hex(writer->key.public, text);
    text[AUDIT_HEX - 1] = '\n';
    int file = openat(writer->folder, "key.public", O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
    bool is_right = file >= 0 && read(file, found, sizeof found) == AUDIT_HEX &&
                    memcmp(found, text, AUDIT_HEX) == 0;
    if (file >= 0)
        (void)close(file);
    if (is_right)
        return 0;
    file = audit_folder_create(writer->folder, "key.public", O_TRUNC);
    bool good = file >= 0 && write(file, text, AUDIT_HEX) == AUDIT_HEX;
    if (file >= 0)
        (void)close(file);
    return good ? 0
                : wf_fail(error, WF_AGAIN, "cannot write key.public of the audit folder: %s",
                          strerror(errno));
}

static int list_last(const struct audit_writer *writer, struct audit_generation *last,
                     struct wf_error *error)
{
    struct audit_generation *rows = NULL;
    size_t count = 0;
    *last = (struct audit_generation){.generation = 1};
    if (audit_scan_list(writer->folder, &rows, &count, error))
        return -1;
    if (count)
        *last = rows[count - 1];
    free(rows);
    return 0;
}

static int open_folder(struct audit_writer *writer, const char *folder, struct wf_error *error)
{
    struct audit_generation last;
    if (mkdir(folder, 0700) != 0 && errno != EEXIST)
        return wf_fail(error, WF_CONFIG, "cannot make the audit folder %.120s: %s", folder,
                       strerror(errno));
    writer->folder = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (writer->folder < 0)
        return wf_fail(error, WF_CONFIG, "cannot open the audit folder %.120s: %s", folder,
                       strerror(errno));
    if ((!writer->is_visitor && take_lock(writer, error)) || write_public_key(writer, error) ||
        list_last(writer, &last, error))
        return -1;
    writer->state = audit_state_create(last.generation);
    writer->is_scanning = last.files > 0;
    struct audit_mark reached = audit_reached_read(writer->folder);
    writer->is_refilled = reached.file && !reached.point.records;
    audit_writer_expect(writer, &reached);
    audit_scan_open(&writer->scan, writer->folder, &last);
    audit_writer_end_turn(writer);
    return 0;
}

static int create(struct audit_writer **writer, const char *folder, bool is_visitor,
                  const struct audit_key *key, uint64_t file_bytes, struct wf_error *error)
{
    struct audit_writer *made = calloc(1, sizeof *made);
    WF_ASSERT(made);
    made->folder = made->lock = made->file = made->scan.file = -1;
    made->key = *key;
    made->path = g_strdup(folder);
    made->is_visitor = is_visitor;
    made->file_bytes = file_bytes;
    *writer = made;
    if (!open_folder(made, folder, error))
        return 0;
    audit_writer_destroy(writer);
    return -1;
}

int audit_writer_create(struct audit_writer **writer, const char *folder,
                        const struct audit_key *key, uint64_t file_bytes, struct wf_error *error)
{
    return create(writer, folder, false, key, file_bytes, error);
}

int audit_writer_create_for_repair(struct audit_writer **writer, const char *folder,
                                   const struct audit_key *key, struct wf_error *error)
{
    return create(writer, folder, true, key, UINT64_MAX, error);
}

static void close_fd(int *file)
{
    if (*file >= 0)
        (void)close(*file);
    *file = -1;
}

void audit_writer_destroy(struct audit_writer **writer)
{
    struct audit_writer *old = *writer;
    if (!old)
        return;
    audit_scan_close(&old->scan);
    close_fd(&old->file);
    close_fd(&old->lock);
    close_fd(&old->folder);
    audit_state_destroy(&old->state);
    wf_buffer_fini(&old->buffered);
    wf_buffer_fini(&old->body);
    explicit_bzero(&old->key, sizeof old->key);
    g_free(old->path);
    free(old);
    *writer = NULL;
}

const struct audit_state *audit_writer_state(const struct audit_writer *writer)
{
    return writer->state;
}

/* ---- how far the copy goes ---- */

/* Whether `one` is a later position than `other`.  A mark without records is never later. */
static bool is_further(const struct audit_mark *one, const struct audit_mark *other)
{
    return one->point.records &&
           (one->file != other->file ? one->file > other->file
                                     : one->point.records > other->point.records);
}

const struct audit_alarm *audit_first_alarm(const struct audit_state *state)
{
    return state->open_count && state->open->number == 1 &&
                   state->open->kind == AUDIT_ALARM_COPY_ALTERED
               ? state->open
               : NULL;
}

static struct audit_mark signed_so_far(const struct audit_state *state)
{
    struct audit_mark mark = {.kind = AUDIT_MARK_REACHED,
                              .file = audit_file_id(state->generation, state->number),
                              .point.records = state->signed_records};
    mark.alarms = state->open_count - (audit_first_alarm(state) != NULL);
    memcpy(mark.point.chain, state->chain, AUDIT_HASH);
    return mark;
}

struct audit_mark audit_writer_reached(const struct audit_writer *writer)
{
    return writer->reached;
}

void audit_writer_expect(struct audit_writer *writer, const struct audit_mark *reached)
{
    if (!is_further(reached, &writer->reached))
        return;
    writer->reached = *reached;
    writer->is_scanning = writer->is_scanning || !writer->state->records;
}

int audit_writer_mark(struct audit_writer *writer, struct wf_error *error)
{
    struct audit_mark found = audit_reached_read(writer->folder);
    if (is_further(&writer->reached, &found) &&
        audit_reached_write(writer->folder, &writer->reached, error))
        return -1;
    return write_public_key(writer, error);
}

/* Uses stat on the path, not the descriptor, so that a folder that was moved away is noticed. */
static struct stat newest_file(const struct audit_writer *writer)
{
    struct stat status = {0};
    uint64_t number = writer->is_scanning ? writer->scan.generation.files : writer->state->number;
    g_autofree char *path = g_build_filename(
        writer->path, audit_name_of(audit_file_id(writer->state->generation, MAX(number, 1))).text,
        NULL);
    (void)stat(path, &status);
    return status;
}

enum audit_turn audit_writer_begin_turn(struct audit_writer *writer)
{
    if (flock(writer->folder, LOCK_EX | LOCK_NB) != 0)
        return AUDIT_LOCK_TAKEN;
    struct stat newest = newest_file(writer);
    struct audit_mark found = audit_reached_read(writer->folder);
    bool is_same = newest.st_ino == writer->left.st_ino && newest.st_size == writer->left.st_size &&
                   newest.st_mtim.tv_sec == writer->left.st_mtim.tv_sec &&
                   newest.st_mtim.tv_nsec == writer->left.st_mtim.tv_nsec;
    return is_same && !is_further(&found, &writer->reached) ? AUDIT_LOCK_OURS : AUDIT_LOCK_CHANGED;
}

void audit_writer_end_turn(struct audit_writer *writer)
{
    writer->left = newest_file(writer);
    (void)flock(writer->folder, LOCK_UN);
}

/* ---- writing ---- */

static int write_buffered(struct audit_writer *writer, struct wf_error *error)
{
    size_t done = 0;
    while (done < writer->buffered.length) {
        ssize_t count =
            write(writer->file, writer->buffered.data + done, writer->buffered.length - done);
        if (count < 0 && errno == EINTR)
            continue;
        if (count <= 0)
            return wf_fail(error, WF_AGAIN, "cannot write to %s of the audit folder: %s",
                           writer->name, strerror(errno));
        done += (size_t)count;
    }
    writer->written += done;
    wf_buffer_clear(&writer->buffered);
    return 0;
}

static int sync_buffered(struct audit_writer *writer, struct wf_error *error)
{
    if (write_buffered(writer, error))
        return -1;
    if (fdatasync(writer->file) == 0)
        return 0;
    return wf_fail(error, WF_AGAIN, "cannot make %s of the audit folder durable: %s", writer->name,
                   strerror(errno));
}

static int note_buffered(struct audit_writer *writer, struct wf_error *error)
{
    writer->is_dirty = true;
    return writer->buffered.length < BUFFERED_MAX ? 0 : write_buffered(writer, error);
}

/* Appends writer->body as a record.  We wrote it, so the state must accept it. */
static int put_text(struct audit_writer *writer, enum audit_kind kind, struct wf_error *error)
{
    struct audit_record record;
    audit_record_write(&writer->buffered, kind, wf_buffer_bytes(&writer->body), &record);
    if (audit_state_take(writer->state, &record, writer->key.public, error))
        return -1;
    return note_buffered(writer, error);
}

static int begin_file(struct audit_writer *writer, wf_time now, struct wf_error *error)
{
    uint64_t number = writer->state->number + 1;
    audit_file_name(writer->state->generation, number, writer->name);
    writer->file = audit_folder_create(writer->folder, writer->name, O_APPEND);
    if (writer->file < 0 || fsync(writer->folder) != 0)
        return wf_fail(error, WF_AGAIN, "cannot begin %s of the audit folder: %s", writer->name,
                       strerror(errno));
    writer->written = 0;
    writer->day = wf_time_to_utc_date(now);
    wf_buffer_clear(&writer->body);
    audit_file_text(writer->state, number, now, &writer->body);
    return put_text(writer, AUDIT_FILE, error);
}

static int ensure_file(struct audit_writer *writer, wf_time now, struct wf_error *error)
{
    WF_ASSERT(!writer->is_scanning);
    return writer->file >= 0 ? 0 : begin_file(writer, now, error);
}

int audit_writer_alarm(struct audit_writer *writer, wf_time now, struct audit_alarm *alarm,
                       struct wf_error *error)
{
    if (ensure_file(writer, now, error))
        return -1;
    alarm->number = writer->state->alarm_number + 1;
    alarm->time = now;
    for (char *at = alarm->detail; *at; at++)
        *at = (char)(*at > ' ' && *at < 127 ? *at : '-');
    wf_buffer_clear(&writer->body);
    audit_alarm_text(alarm, &writer->body);
    return put_text(writer, AUDIT_ALARM, error);
}

int audit_writer_cut(struct audit_writer *writer, wf_time now, const struct audit_cut *cut,
                     struct wf_error *error)
{
    if (ensure_file(writer, now, error))
        return -1;
    wf_buffer_clear(&writer->body);
    audit_cut_text(cut, now, &writer->body);
    return put_text(writer, AUDIT_CUT, error);
}

int audit_writer_acknowledge(struct audit_writer *writer, wf_time now, uint64_t number,
                             const char *by, struct wf_error *error)
{
    if (ensure_file(writer, now, error))
        return -1;
    wf_buffer_clear(&writer->body);
    wf_buffer_format(&writer->body, "acknowledged time=%" PRId64 " number=%" PRIu64 " by=%s", now,
                     number, by);
    return put_text(writer, AUDIT_ACKNOWLEDGED, error);
}

int audit_writer_note(struct audit_writer *writer, wf_time now, const struct audit_mark *note,
                      const char *by, struct wf_error *error)
{
    if (ensure_file(writer, now, error))
        return -1;
    wf_buffer_clear(&writer->body);
    audit_note_text(note, now, by, &writer->body);
    return put_text(writer, AUDIT_ACKNOWLEDGED, error);
}

int audit_writer_settle_altered(struct audit_writer *writer, wf_time now, const char *by,
                                struct wf_error *error)
{
    return audit_first_alarm(writer->state) ? audit_writer_acknowledge(writer, now, 1, by, error)
                                            : 0;
}

/* The alarm goes before the line, so a crash between them cannot lose it. */
static int raise_chain_alarm(struct audit_writer *writer, wf_time now,
                             const struct audit_line *line, unsigned stream, enum audit_fit fit,
                             struct wf_error *error)
{
    struct audit_alarm alarm = {.kind = fit == AUDIT_IS_NO_LINE ? AUDIT_ALARM_UNREADABLE
                                                                : AUDIT_ALARM_CHAIN,
                                .stream = stream,
                                .ms = line->ms,
                                .n = line->n,
                                .missing = writer->state->streams[stream].missing};
    if (audit_state_open_alarm(writer->state, alarm.kind, stream))
        return 0;
    return audit_writer_alarm(writer, now, &alarm, error);
}

int audit_writer_line(struct audit_writer *writer, wf_time now, unsigned stream, uint64_t ms,
                      uint64_t n, struct wf_bytes bytes, enum audit_fit *fit,
                      struct wf_error *error)
{
    struct audit_line line = {.ms = ms, .n = n, .line = bytes};
    struct audit_record record;
    struct audit_judged judged;
    if (ensure_file(writer, now, error))
        return -1;
    audit_stream_name(stream, line.stream);
    if (line.line.length > AUDIT_LINE_MAX)
        line.line.length = AUDIT_LINE_MAX;
    audit_state_judge(writer->state, stream, line.line, &judged);
    *fit = judged.fit;
    if (judged.line && audit_list_note(writer->folder, &line, judged.line, error))
        return -1;
    if (judged.fit != AUDIT_FITS &&
        raise_chain_alarm(writer, now, &line, stream, judged.fit, error))
        return -1;
    wf_buffer_clear(&writer->body);
    audit_line_write(&writer->body, &line);
    audit_record_write(&writer->buffered, judged.fit == AUDIT_FITS ? AUDIT_LINE : AUDIT_UNFIT,
                       wf_buffer_bytes(&writer->body), &record);
    audit_state_take_line(writer->state, stream, ms, n, &judged, &record);
    return note_buffered(writer, error);
}

/* A file ends only between flushes, so its last record is a checkpoint. */
static void end_file(struct audit_writer *writer, wf_time now)
{
    if (writer->written >= writer->file_bytes || wf_time_to_utc_date(now) != writer->day)
        close_fd(&writer->file);
}

int audit_writer_flush(struct audit_writer *writer, wf_time now, bool anyway,
                       struct wf_error *error)
{
    struct audit_checkpoint checkpoint;
    if (!writer->is_dirty && !anyway)
        return 0;
    if (ensure_file(writer, now, error) || sync_buffered(writer, error))
        return -1;
    audit_state_checkpoint(writer->state, &checkpoint);
    checkpoint.time = now;
    wf_buffer_clear(&writer->body);
    audit_checkpoint_write(&checkpoint, &writer->key, &writer->body);
    if (put_text(writer, AUDIT_CHECKPOINT, error) || sync_buffered(writer, error))
        return -1;
    writer->is_dirty = false;
    writer->reached = signed_so_far(writer->state);
    end_file(writer, now);
    return 0;
}

/* ---- resuming ---- */

static int raise_altered_alarm(struct audit_writer *writer, wf_time now, const char *location,
                               struct wf_error *error)
{
    struct audit_alarm alarm = {.kind = AUDIT_ALARM_COPY_ALTERED, .stream = AUDIT_NO_STREAM};
    (void)snprintf(alarm.detail, sizeof alarm.detail, "%s", location);
    if (audit_writer_alarm(writer, now, &alarm, error))
        return -1;
    return audit_writer_flush(writer, now, true, error);
}

/* A stream's first lines may exist only in the older generation, which may break before it records the
 * cut.  So the new generation accepts each aggregate's first line unchecked. */
static int continue_streams(struct audit_writer *writer, const struct audit_state *before,
                            wf_time now, struct wf_error *error)
{
    for (unsigned stream = 0; stream < AUDIT_STREAMS; stream++) {
        struct audit_cut cut = {.stream = stream,
                                .ms = before->streams[stream].cut.ms,
                                .n = before->streams[stream].cut.n};
        if (audit_service_is_cut((enum wf_service)(stream / WF_PARTITIONS)) &&
            audit_writer_cut(writer, now, &cut, error))
            return -1;
    }
    return 0;
}

static int begin_generation(struct audit_writer *writer, uint64_t generation, wf_time now,
                            const char *location, struct wf_error *error)
{
    struct audit_state *before = writer->state;
    bool had_alarms = writer->reached.alarms > 0;
    close_fd(&writer->file);
    wf_buffer_clear(&writer->buffered);
    writer->state = audit_state_create(generation);
    memcpy(writer->state->previous, before->previous, AUDIT_HASH);
    int status = continue_streams(writer, before, now, error);
    if (!status && writer->reached.file)
        status = audit_writer_note(writer, now, &writer->reached, "audit", error);
    if (!status)
        status = raise_altered_alarm(writer, now, location, error);
    /* A repair acknowledges the alarm above by itself. Open alarms of the older generation need an
     * operator, so they get a second alarm. */
    if (!status && had_alarms)
        status = raise_altered_alarm(
            writer, now, "the generation before has open alarms: acknowledge this one yourself",
            error);
    audit_state_destroy(&before);
    return status;
}

int audit_writer_begin_anew(struct audit_writer *writer, wf_time now, const char *location,
                            struct wf_error *error)
{
    /* Without a `reached` mark, a repair or a refilled folder cannot know which generations have been used. */
    if (!writer->reached.file && (writer->is_visitor || writer->is_refilled))
        return audit_writer_begin_after_loss(writer, now, location, error);
    uint64_t last = MAX(writer->state->generation, audit_generation_of(writer->reached.file));
    return begin_generation(writer, last + 1, now, location, error);
}

int audit_writer_begin_after_loss(struct audit_writer *writer, wf_time now, const char *location,
                                  struct wf_error *error)
{
    /* Start just after a multiple of AUDIT_SEAM (101, 201, ...).  Leave a margin of half a seam, because more
     * generations may have begun since a check recorded `avoided`.  If a second loss takes the folder damage/ too, the
     * same numbers can be taken again, and the lost generations that had them cannot be brought back. */
    uint64_t last = MAX(writer->state->generation, writer->avoided) + AUDIT_SEAM / 2;
    writer->reached = (struct audit_mark){.alarms = writer->reached.alarms};
    return begin_generation(writer, (last / AUDIT_SEAM + 1) * AUDIT_SEAM + 1, now, location, error);
}

void audit_writer_avoid(struct audit_writer *writer, uint64_t generation)
{
    writer->avoided = generation;
}

/* Opens the last file for appending, truncated to its complete records. */
static int open_last(struct audit_writer *writer, uint64_t length, struct wf_error *error)
{
    audit_file_name(writer->state->generation, writer->scan.number, writer->name);
    writer->file =
        openat(writer->folder, writer->name, O_WRONLY | O_APPEND | O_CLOEXEC | O_NOFOLLOW);
    if (writer->file < 0 || ftruncate(writer->file, (off_t)length) != 0 || fsync(writer->file) != 0)
        return wf_fail(error, WF_AGAIN, "cannot continue %s of the audit folder: %s", writer->name,
                       strerror(errno));
    writer->written = length;
    writer->is_dirty = writer->state->records > writer->state->signed_records;
    if (!length) /* not even its first record: begin_file writes it */
        close_fd(&writer->file);
    return 0;
}

/* Ends the resuming.  The scan stopped `length` bytes into its file, and `reason` says why, or is NULL at a clean end.
 * A clean or torn end is continued, unless the copy once reached further.  Anything else begins a new generation. */
static int finish_resuming(struct audit_writer *writer, wf_time now, uint64_t length,
                           const char *reason, struct audit_resumed *resumed,
                           struct wf_error *error)
{
    char name[AUDIT_FILE_NAME];
    struct stat file = {0};
    audit_file_name(writer->state->generation, writer->scan.number, name);
    struct audit_mark found = signed_so_far(writer->state);
    bool is_short = is_further(&writer->reached, &found);
    bool can_continue =
        !is_short && (!reason || audit_scan_is_torn(&writer->scan, writer->key.public));
    if (is_short && !reason)
        (void)snprintf(resumed->location, sizeof resumed->location,
                       "%s: the end of the copy is missing",
                       audit_name_of(writer->reached.file).text);
    if (reason)
        (void)snprintf(resumed->location, sizeof resumed->location, "%s at %" PRIu64 ": %s", name,
                       length, reason);
    if (reason && can_continue && fstat(writer->scan.file, &file) == 0)
        resumed->cut = (uint64_t)file.st_size - length;
    resumed->is_done = true;
    resumed->is_altered = !can_continue;
    resumed->is_refilled = writer->is_refilled && can_continue;
    if (can_continue && found.point.records && writer->state->records == found.point.records)
        writer->reached = found;
    int status = can_continue ? open_last(writer, length, error)
                              : audit_writer_begin_anew(writer, now, resumed->location, error);
    audit_scan_close(&writer->scan);
    /* A crash while a new generation starts must not lose the alarm that explains it. */
    if (!status && writer->state->generation > 1 && !writer->state->alarm_number)
        status = raise_altered_alarm(writer, now, "see-the-generation-before", error);
    return status;
}

/* Returns -1 with `reason` if the record does not belong at this position. */
static int replay_record(struct audit_writer *writer, const struct audit_record *record,
                         struct wf_error *reason)
{
    uint64_t time = 0;
    if (audit_state_take(writer->state, record, writer->key.public, reason))
        return -1;
    if (record->kind == AUDIT_FILE && audit_text_number(record->body, "time", &time))
        writer->day = wf_time_to_utc_date((wf_time)time);
    return 0;
}

int audit_writer_resume(struct audit_writer *writer, wf_time now, uint64_t budget,
                        struct audit_resumed *resumed, struct wf_error *error)
{
    struct audit_record record;
    struct wf_error reason = {0};
    uint64_t seen = 0;
    *resumed = (struct audit_resumed){.is_done = !writer->is_scanning};
    while (writer->is_scanning && seen < budget) {
        enum audit_scanned scanned = audit_scan_next(&writer->scan, &record);
        bool is_taken =
            scanned == AUDIT_SCAN_RECORD && replay_record(writer, &record, &reason) == 0;
        if (is_taken) {
            seen += record.size;
            continue;
        }
        writer->is_scanning = false;
        if (scanned == AUDIT_SCAN_END)
            return finish_resuming(writer, now, writer->scan.offset, NULL, resumed, error);
        return finish_resuming(writer, now, writer->scan.begin,
                               scanned == AUDIT_SCAN_BREAK ? writer->scan.reason : reason.text,
                               resumed, error);
    }
    return 0;
}
