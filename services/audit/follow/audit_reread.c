/* Finds journal lines that were changed after they were copied, which a stream's length does not show.  Each step reads
 * the next few lines of the copy's newest generation, checks the copy's own hash chain, and fetches the same entries
 * from Redis.  An entry that differs, or is missing without a known cause, raises an alarm.  Damage in the files is
 * reported to the caller.  At the end, the reading starts over.  See SPEC.md, "Following the journals". */
#include "audit_reread.h"

#include "wf_seal.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

int audit_reread_open(struct audit_reread *reread, const char *folder, struct wf_error *error)
{
    *reread = (struct audit_reread){.scan.file = -1};
    reread->folder = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    return reread->folder >= 0
               ? 0
               : wf_fail(error, WF_AGAIN, "cannot open the audit folder: %s", strerror(errno));
}

static void end_scan(struct audit_reread *reread)
{
    audit_scan_close(&reread->scan);
    reread->is_open = false;
}

void audit_reread_close(struct audit_reread *reread)
{
    end_scan(reread);
    if (reread->folder >= 0)
        (void)close(reread->folder);
    reread->folder = -1;
}

/* ---- the files ---- */

static void begin(struct audit_reread *reread, const struct audit_state *state)
{
    struct audit_generation generation = {.generation = state->generation, .files = state->number};
    end_scan(reread);
    memset(reread->chain, 0, sizeof reread->chain);
    reread->generation = state->generation;
    audit_scan_open(&reread->scan, reread->folder, &generation);
    reread->is_open = true;
}

/* Checks the chain hash, in the records that carry one. */
static bool is_sound(const struct audit_reread *reread, const struct audit_record *record,
                     const uint8_t public_key[static AUDIT_HASH])
{
    struct audit_checkpoint checkpoint;
    char claimed[AUDIT_HEX], computed[AUDIT_HEX];
    if (record->kind == AUDIT_CHECKPOINT)
        return audit_checkpoint_read(record->body, public_key, &checkpoint, NULL) == 0 &&
               memcmp(checkpoint.chain, reread->chain, AUDIT_HASH) == 0;
    if (record->kind != AUDIT_FILE)
        return true;
    audit_hex(reread->chain, computed);
    return audit_text_value(record->body, "chain", claimed, sizeof claimed) &&
           strcmp(claimed, computed) == 0;
}

static void report_altered(const struct audit_reread *reread, const char *reason,
                           struct audit_reread_result *result)
{
    char name[AUDIT_FILE_NAME];
    audit_file_name(reread->generation, reread->scan.number, name);
    result->is_altered = true;
    (void)snprintf(result->location, sizeof result->location, "%s at %" PRIu64 ": %.90s", name,
                   reread->scan.begin, reason);
}

/* ---- against Redis ---- */

struct compared {
    unsigned stream;
    uint8_t hash[AUDIT_HASH];
    bool is_there, is_same;
};

struct comparison {
    struct wf_journals_ask *asks;
    struct compared *rows;
    size_t count;
};

static void note_line(struct comparison *comparison, const struct audit_record *record)
{
    struct audit_line line;
    if (!audit_line_read(record->body, &line))
        return;
    unsigned stream = audit_stream_index(line.stream);
    if (stream == AUDIT_NO_STREAM)
        return;
    struct compared *row = &comparison->rows[comparison->count];
    *row = (struct compared){.stream = stream};
    wf_sha256(line.line, row->hash);
    comparison->asks[comparison->count++] =
        (struct wf_journals_ask){.service = (enum wf_service)(stream / WF_PARTITIONS),
                                 .partition = stream % WF_PARTITIONS,
                                 .ms = line.ms,
                                 .n = line.n,
                                 .max = 1,
                                 .is_exact = true};
}

static void compare_answer(void *context, size_t index, uint64_t length,
                           const struct wf_journals_entry *entries, size_t count)
{
    struct comparison *comparison = context;
    uint8_t hash[AUDIT_HASH];
    (void)length;
    if (!count)
        return;
    struct wf_bytes line = entries[0].line;
    if (line.length > AUDIT_LINE_MAX)
        line.length = AUDIT_LINE_MAX;
    wf_sha256(line, hash);
    comparison->rows[index].is_there = true;
    comparison->rows[index].is_same = memcmp(hash, comparison->rows[index].hash, AUDIT_HASH) == 0;
}

static void note_length(void *context, size_t index, uint64_t length,
                        const struct wf_journals_entry *entries, size_t count)
{
    (void)index;
    (void)entries;
    (void)count;
    *(uint64_t *)context = length;
}

/* Raises an alarm for an entry that differs or is missing, unless a trim or an earlier alarm accounts for it. */
static int report_entry(struct audit_writer *writer, struct wf_journals *journals, wf_time now,
                        const struct comparison *comparison, size_t index, bool *is_disk,
                        struct wf_error *error)
{
    const struct audit_state *state = audit_writer_state(writer);
    const struct compared *row = &comparison->rows[index];
    struct audit_alarm alarm = {.kind = row->is_there ? AUDIT_ALARM_ENTRY_DIFFERS
                                                      : AUDIT_ALARM_ENTRY_MISSING,
                                .stream = row->stream,
                                .ms = comparison->asks[index].ms,
                                .n = comparison->asks[index].n,
                                .missing = state->streams[row->stream].missing};
    const struct audit_stream *stream = &state->streams[row->stream];
    bool is_known_missing = !row->is_there && (alarm.missing > (int64_t)stream->cut.lines ||
                                               audit_state_is_cut(stream, alarm.ms, alarm.n));
    if (row->is_same || is_known_missing || audit_state_open_alarm(state, alarm.kind, row->stream))
        return 0;
    /* If the whole stream has just become shorter, leave the alarm to the next cycle, which also
     * counts the missing lines. */
    struct wf_journals_ask ask = comparison->asks[index];
    uint64_t length = 0;
    ask.is_exact = false;
    if (wf_journals_read(journals, &ask, 1, note_length, &length, error))
        return -1;
    if (!row->is_there && (int64_t)length < (int64_t)stream->count - stream->missing)
        return 0;
    *is_disk = audit_writer_alarm(writer, now, &alarm, error) != 0;
    return *is_disk ? -1 : 0;
}

static int compare(struct comparison *comparison, struct audit_writer *writer,
                   struct wf_journals *journals, wf_time now, bool *is_disk, struct wf_error *error)
{
    if (!comparison->count)
        return 0;
    if (wf_journals_read(journals, comparison->asks, comparison->count, compare_answer, comparison,
                         error))
        return -1;
    for (size_t i = 0; i < comparison->count; i++) {
        if (report_entry(writer, journals, now, comparison, i, is_disk, error))
            return -1;
    }
    return 0;
}

/* Reads until it has enough lines, the files end, or it finds them altered. */
static void gather(struct audit_reread *reread, const struct audit_state *state,
                   const uint8_t public_key[static AUDIT_HASH], size_t max,
                   struct comparison *comparison, struct audit_reread_result *result)
{
    struct audit_record record;
    enum audit_scanned scanned = AUDIT_SCAN_RECORD;
    while (comparison->count < max &&
           (scanned = audit_scan_next(&reread->scan, &record)) == AUDIT_SCAN_RECORD) {
        if (!is_sound(reread, &record, public_key)) {
            report_altered(reread, "the chain of the copy does not fit", result);
            break;
        }
        audit_hash_on(reread->chain, record.digest);
        if (record.kind == AUDIT_LINE || record.kind == AUDIT_UNFIT)
            note_line(comparison, &record);
    }
    if (scanned == AUDIT_SCAN_BREAK)
        report_altered(reread, reread->scan.reason, result);
    if (scanned == AUDIT_SCAN_END && reread->scan.number == state->number &&
        memcmp(reread->chain, state->chain, AUDIT_HASH) != 0)
        report_altered(reread, "records are missing at its end", result);
    if (scanned != AUDIT_SCAN_RECORD || result->is_altered)
        end_scan(reread); /* from the beginning again */
}

int audit_reread_step(struct audit_reread *reread, struct audit_writer *writer,
                      const uint8_t public_key[static AUDIT_HASH], struct wf_journals *journals,
                      size_t max, wf_time now, struct audit_reread_result *result, bool *is_disk,
                      struct wf_error *error)
{
    const struct audit_state *state = audit_writer_state(writer);
    struct comparison comparison = {0};
    *result = (struct audit_reread_result){0};
    *is_disk = false;
    if (!max || !state->number)
        return 0;
    if (!reread->is_open || reread->generation != state->generation)
        begin(reread, state);
    comparison.asks = calloc(max, sizeof *comparison.asks);
    comparison.rows = calloc(max, sizeof *comparison.rows);
    WF_ASSERT(comparison.asks && comparison.rows);
    gather(reread, state, public_key, max, &comparison, result);
    result->lines = comparison.count;
    result->rounds = comparison.count > 0;
    int status = compare(&comparison, writer, journals, now, is_disk, error);
    free(comparison.asks);
    free(comparison.rows);
    return status;
}
