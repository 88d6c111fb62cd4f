/* Fills the index from the files of the audit copy: new and changed files at once, and all others again in a slow pass.
 * audit_index_follow does a budget of work in one transaction, and continues from `index->pass` on the next call.  A
 * file is walked block by block.  Its lines wait in memory until the next checkpoint shows whether they are proved, and
 * are entered then.  A portal's own lines also go into the table `steps`, from which its outcomes are numbered.
 * See SPEC.md, "Damage". */
#include "audit_index_tables.h"

#include "wf_journal.h"
#include "wf_messages.h"

#include "endorse/v1/internal.pb-c.h"

#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>

/* indexing a line costs as much of the budget as reading this many bytes */
enum { LINE_COST = 256 };

/* A line that is indexed once the next checkpoint shows whether it is proved. */
struct pending_line {
    unsigned stream;
    uint64_t ms, n;
    int64_t aggregate, location, digest;       /* aggregate 0: it is not served */
    int64_t version, chain, previous, outcome; /* set only for a line of a portal's aggregate */
    const char *sender;                        /* a portal, or NULL */
    int64_t day, bytes;
};

/* ---- lines ---- */

static void note_step(struct audit_index *index, struct wf_bytes bytes,
                      const Endorse__V1__JournalLine *line, struct pending_line *row)
{
    uint8_t head[WF_CHAIN_SIZE];
    if (line->previous.len != sizeof head)
        return;
    memcpy(head, line->previous.data, sizeof head);
    if (!wf_journal_follows(bytes, line, head))
        return;
    row->version = (int64_t)line->version;
    row->chain = audit_table_short_hash(head);
    row->previous = audit_table_short_hash(line->previous.data);
    if (line->version == 1 || line->step != ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_APPLIED ||
        wf_message_find(line->type) != WF_MESSAGE_OUTCOME_RECORDED)
        return;
    const Endorse__V1__OutcomeRecorded *outcome = (const void *)wf_unpack(
        &endorse__v1__outcome_recorded__descriptor,
        (struct wf_bytes){line->payload.data, line->payload.len}, &index->arena);
    row->outcome = audit_table_number(outcome ? outcome->id : "");
}

static void note_portal(struct audit_index *index, struct wf_bytes bytes, struct pending_line *row)
{
    static const char portal[] = "portal/";
    if (row->stream / WF_PARTITIONS != WF_INTAKE || !wf_journal_may_mention(bytes, portal))
        return;
    wf_arena_clear(&index->arena);
    const Endorse__V1__JournalLine *line = wf_journal_decode(bytes, &index->arena);
    if (line && g_str_has_prefix(line->aggregate, portal))
        note_step(index, bytes, line, row);
    if (line && g_str_has_prefix(line->actor, portal)) {
        row->sender = g_intern_string(line->actor + sizeof portal - 1);
        row->day = wf_time_to_utc_date(line->time_ms);
        row->bytes = (int64_t)bytes.length;
    }
}

static void note_line(struct audit_index *index, const struct audit_record *record)
{
    const struct audit_walk *walk = &index->pass.walk;
    struct audit_line line;
    char name[WF_ADDRESS_MAX + 1];
    if ((record->kind != AUDIT_LINE && record->kind != AUDIT_UNFIT) ||
        !audit_line_read(record->body, &line))
        return;
    struct pending_line row = {.stream = audit_stream_index(line.stream),
                               .ms = line.ms,
                               .n = line.n,
                               .location = audit_table_location(walk->file->is.id, walk->begin),
                               .digest = audit_table_short_hash(record->digest)};
    if (row.stream == AUDIT_NO_STREAM)
        return;
    if (audit_table_name(line.line, name) &&
        audit_answers((enum wf_service)(row.stream / WF_PARTITIONS), name))
        row.aggregate = audit_table_number(name);
    note_portal(index, line.line, &row);
    g_array_append_val(index->pass.lines, row);
}

/* Advances the stream's last indexed entry, and counts the line's bytes for its portal. Owners read
 * Redis only after that entry, so only a proved line may advance it. */
static bool count_line(struct audit_index *index, const struct pending_line *row)
{
    if (row->ms < index->streams[row->stream].ms ||
        (row->ms == index->streams[row->stream].ms && row->n <= index->streams[row->stream].n))
        return true;
    index->streams[row->stream].ms = row->ms;
    index->streams[row->stream].n = row->n;
    index->streams[row->stream].is_changed = true;
    if (!row->sender)
        return true;
    sqlite3_stmt *sum = AUDIT_BIND(index, ADD_PORTAL, row->day, row->bytes);
    (void)sqlite3_bind_text(sum, 3, row->sender, -1, SQLITE_STATIC);
    return audit_table_done(sum);
}

static bool enter_line(struct audit_index *index, const struct pending_line *row, bool is_proved)
{
    int64_t entry = (int64_t)((row->ms << AUDIT_ENTRY_BITS) + row->n);
    return (!is_proved || count_line(index, row)) &&
           (!row->aggregate ||
            audit_table_done(AUDIT_BIND(index, ADD_LINE, row->stream, row->aggregate, entry,
                                        row->location, row->digest, is_proved))) &&
           (!row->version || audit_table_done(AUDIT_BIND(
                                 index, ADD_STEP, row->aggregate, row->version, row->location,
                                 row->digest, is_proved, row->chain, row->previous, row->outcome)));
}

/* ---- files ---- */

/* Sets the pass's `inode` and `stamp`, and returns the size.  The stamp is a sum of the file's time, mode, owner,
 * and size, and only serves to notice a change.  A missing file gives zeros. */
static uint64_t stat_file(struct audit_index *index, uint64_t id)
{
    struct stat status = {0};
    (void)fstatat(index->folder, audit_name_of(id).text, &status, AT_SYMLINK_NOFOLLOW);
    index->pass.inode = (int64_t)status.st_ino;
    index->pass.stamp =
        (int64_t)((uint64_t)status.st_mtim.tv_sec * 1000000000 + (uint64_t)status.st_mtim.tv_nsec +
                  status.st_mode + status.st_uid + (uint64_t)status.st_size);
    return (uint64_t)status.st_size;
}

/* With `known`, only what was appended is read. */
static void begin_file(struct audit_index *index, uint64_t id, const struct audit_file *known,
                       wf_time checked)
{
    struct audit_file *file = audit_file_create(id);
    if (known) {
        file->is = known->is;
        g_array_append_vals(file->marks, known->marks->data, known->marks->len);
    }
    if (!index->pass.lines)
        index->pass.lines = g_array_new(FALSE, FALSE, sizeof(struct pending_line));
    index->pass.checked = checked;
    index->pass.verdict = AUDIT_WALK_BLOCK;
    audit_walk_open(&index->pass.walk, file, audit_file_open(index->folder, id), index->public_key);
}

static bool end_file(struct audit_index *index)
{
    struct audit_file *file = index->pass.walk.file;
    audit_walk_close(&index->pass.walk);
    audit_survey_put(&index->survey, file);
    if (index->survey.damage->len)
        g_hash_table_remove_all(index->numbers);
    sqlite3_stmt *row = AUDIT_BIND(index, PUT_FILE, (int64_t)file->is.id, index->pass.inode,
                                   index->pass.stamp, index->pass.checked);
    (void)sqlite3_bind_blob(row, 5, &file->is, sizeof file->is, SQLITE_TRANSIENT);
    (void)sqlite3_bind_blob64(row, 6, file->marks->data,
                              file->marks->len * sizeof(struct audit_mark), SQLITE_TRANSIENT);
    return audit_table_done(row);
}

/* Starts to walk the file if it is new, changed, or marked for a recheck. */
static bool begin_if_changed(struct audit_index *index, uint64_t id, wf_time now)
{
    const struct audit_file *known = audit_survey_file(&index->survey, id);
    uint64_t size = stat_file(index, id);
    sqlite3_stmt *row = AUDIT_BIND(index, FILE_STAMP, (int64_t)id, index->pass.inode);
    /* `checked` is 0 for a file that is new, replaced, or doubted.  Such a file is read from its start.  A file that
     * has grown, and is proved so far, is read only from its last checkpoint. */
    wf_time checked = sqlite3_step(row) == SQLITE_ROW && known ? sqlite3_column_int64(row, 1) : 0;
    bool is_same = checked && sqlite3_column_int64(row, 0) == index->pass.stamp;
    bool has_grown = checked && size > known->is.size && known->is.proved == known->is.signed_size;
    if (!is_same)
        begin_file(index, id, has_grown ? known : NULL, has_grown ? checked : now);
    return sqlite3_reset(row) == SQLITE_OK;
}

static bool forget_missing(struct audit_index *index, const GArray *ids)
{
    GPtrArray *files = index->survey.files;
    for (guint i = 0; i < files->len;) {
        uint64_t id = ((const struct audit_file *)files->pdata[i])->is.id;
        if (i < ids->len && g_array_index(ids, uint64_t, i) == id) {
            i++;
            continue;
        }
        if (!audit_table_done(AUDIT_BIND(index, DROP_FILE, (int64_t)id)))
            return false;
        g_ptr_array_remove_index(files, i);
    }
    return true;
}

/* Starts on the next new or changed file. Only if there is none is the damage listed anew. */
static int find_work(struct audit_index *index, wf_time now, struct wf_error *error)
{
    index->survey.reached = audit_reached_read(index->folder);
    g_autoptr(GArray) ids = audit_folder_list(index->folder, error);
    if (!ids)
        return -1;
    index->pass.newest = ids->len ? g_array_index(ids, uint64_t, ids->len - 1) : 0;
    for (guint i = 0; i < ids->len && !index->pass.walk.file; i++)
        if (!begin_if_changed(index, g_array_index(ids, uint64_t, i), now))
            return audit_table_fails(index, "read", error);
    index->is_current = !index->pass.walk.file;
    if (!index->is_current)
        return 0;
    if (!forget_missing(index, ids) ||
        (!index->is_built && !audit_table_run(index, "PRAGMA user_version = 4")))
        return audit_table_fails(index, "write", error);
    index->is_built = true;
    audit_survey_judge(&index->survey);
    return 0;
}

/* Reads one block, or, once a stretch has ended, indexes one of its lines. */
static bool step(struct audit_index *index, uint64_t *spent)
{
    struct audit_record record;
    enum audit_walked *verdict = &index->pass.verdict;
    if (*verdict == AUDIT_WALK_BLOCK || *verdict == AUDIT_WALK_HOLE) {
        *verdict = audit_walk_next(&index->pass.walk, &record);
        *spent += index->pass.walk.offset - index->pass.walk.begin;
        if (*verdict == AUDIT_WALK_BLOCK)
            note_line(index, &record);
        return true;
    }
    *spent += LINE_COST;
    /* Lines after the newest file's last checkpoint are not entered yet.  They are read again when it grows. */
    bool is_being_written =
        *verdict == AUDIT_WALK_END && index->pass.walk.file->is.id == index->pass.newest;
    if (!is_being_written && index->pass.entered < index->pass.lines->len)
        return enter_line(
            index, &g_array_index(index->pass.lines, struct pending_line, index->pass.entered++),
            *verdict == AUDIT_WALK_PROVED);
    g_array_set_size(index->pass.lines, 0);
    index->pass.entered = 0;
    if (*verdict == AUDIT_WALK_END)
        return end_file(index);
    *verdict = AUDIT_WALK_BLOCK;
    return true;
}

static bool put_streams(struct audit_index *index)
{
    bool is_good = true;
    for (unsigned stream = 0; stream < AUDIT_STREAMS && is_good; stream++) {
        if (index->streams[stream].is_changed)
            is_good = audit_table_done(AUDIT_BIND(index, PUT_STREAM, stream,
                                                  (int64_t)index->streams[stream].ms,
                                                  (int64_t)index->streams[stream].n));
        index->streams[stream].is_changed = false;
    }
    return is_good;
}

int audit_index_follow(struct audit_index *index, wf_time now, uint64_t budget, bool *is_done,
                       struct wf_error *error)
{
    *is_done = false;
    if (index->is_corrupt || !audit_table_run(index, "BEGIN"))
        return audit_table_fails(index, "write", error);
    for (uint64_t spent = 0; spent < budget && !*is_done;) {
        if (!index->pass.walk.file && find_work(index, now, error))
            return -1;
        *is_done = !index->pass.walk.file;
        if (!*is_done && !step(index, &spent))
            return audit_table_fails(index, "write", error);
    }
    /* Pages get their checksum only when they move from the WAL to the database, so empty the
     * WAL. */
    if (put_streams(index) && audit_table_run(index, "COMMIT") &&
        (!*is_done || audit_table_run(index, "PRAGMA main.wal_checkpoint(TRUNCATE)")))
        return 0;
    return audit_table_fails(index, "write", error);
}

wf_time audit_index_recheck(struct audit_index *index, wf_time now, wf_time age)
{
    if (index->pass.walk.file)
        return 0;
    sqlite3_stmt *row = AUDIT_BIND(index, OLDEST_CHECK, now, age);
    wf_time waited = sqlite3_step(row) == SQLITE_ROW ? sqlite3_column_int64(row, 1) : 0;
    if (waited) {
        uint64_t id = (uint64_t)sqlite3_column_int64(row, 0);
        (void)stat_file(index, id);
        begin_file(index, id, NULL, now);
    }
    if (sqlite3_reset(row) != SQLITE_OK)
        (void)audit_table_fails(index, "read", NULL);
    return waited;
}
