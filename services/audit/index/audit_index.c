/* Opens and queries the SQLite index of the audit copy; audit_index_pass.c fills it.  The index holds no journal lines,
 * only each line's file and offset (the column `place`) and a short digest, so a line is read from its file and checked
 * whenever it is served.  A line is "proved" if a signed checkpoint covers it.  To "doubt" a file is to have it read
 * again.  The index is only a cache, and deletes itself if it is corrupt.  It also keeps the figures on Redis's memory
 * and on each portal's use of it.  See SPEC.md, "What it serves". */
#include "audit_index_pages.h"
#include "audit_index_tables.h"

#include "wf_journal.h"
#include "wf_seal.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

enum { ARENA = 1 << 20, FIRST_PIECE = 4096, MEMORY_HOURS = 14 * 24 };

#define LINES "SELECT aggregate, entry, place, digest, proved FROM lines WHERE stream = ?1 AND "
/* An upsert never downgrades a proved line, even if its stretch is damaged later. */
#define IF_BETTER                                                                                  \
    " WHERE excluded.proved >= proved AND (excluded.digest, excluded.proved) != (digest, proved)"
static const char *const statements[STATEMENTS] = {
    [ADD_LINE] = ("INSERT INTO lines VALUES (?1, ?2, ?3, ?4, ?5, ?6) ON CONFLICT DO UPDATE SET "
                  "digest = ?5, proved = ?6" IF_BETTER),
    [DROP_LINE] = "DELETE FROM lines WHERE (stream, aggregate, entry, place) = (?1, ?2, ?3, ?4)",
    [ONE_FORWARD] = LINES "aggregate = ?2 AND entry > ?3 ORDER BY entry, proved DESC",
    [ONE_BACKWARD] = LINES "aggregate = ?2 AND entry < ?3 ORDER BY entry DESC, proved DESC",
    [ALL_LINES] = LINES "(aggregate, entry) > (?2, ?3) ORDER BY aggregate, entry, proved DESC",
    [ADD_STEP] = "INSERT INTO steps VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8) ON CONFLICT DO UPDATE "
                 "SET digest = ?4, proved = ?5, chain = ?6, previous = ?7, outcome = ?8" IF_BETTER,
    [STEPS] = "SELECT version, proved, chain, previous, outcome FROM steps WHERE portal = ?1 ORDER "
              "BY version DESC, proved DESC",
    [ONE_STEP] =
        "SELECT place, digest, proved, chain FROM steps WHERE portal = ?1 AND version = ?2",
    [PUT_STREAM] = "INSERT OR REPLACE INTO streams VALUES (?1, ?2, ?3)",
    [STREAMS] = "SELECT * FROM streams WHERE stream >= 0 AND stream < ?1",
    [PUT_FILE] = "INSERT OR REPLACE INTO files VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
    [DROP_FILE] = "DELETE FROM files WHERE id = ?1",
    [FILES] = "SELECT extent, marks FROM files WHERE length(extent) = ?1",
    [FILE_STAMP] = "SELECT stamp, checked FROM files WHERE id = ?1 AND inode = ?2",
    [DOUBT_FILE] = "UPDATE files SET checked = 0 WHERE id = ?1",
    [DOUBT_OLDER] = "UPDATE files SET checked = 0 WHERE checked < ?1",
    /* abs(), because a check lies in the future if the clock was set back. */
    [OLDEST_CHECK] =
        "SELECT id, abs(?1 - checked) AS age FROM files WHERE age >= ?2 ORDER BY age DESC LIMIT 1",
    [IS_BUILT] = "PRAGMA user_version",
    [PUT_MEMORY] = "INSERT OR REPLACE INTO memory VALUES (?1, ?2)",
    [DROP_MEMORY] = "DELETE FROM memory WHERE hour < ?1",
    [FIRST_MEMORY] = "SELECT hour, used FROM memory ORDER BY hour LIMIT 1",
    [ADD_PORTAL] = "INSERT INTO portals VALUES (?3, ?1, ?2) ON CONFLICT DO UPDATE SET bytes = "
                   "bytes + excluded.bytes",
    [PORTALS] = "SELECT portal, sum(bytes) FROM portals WHERE day >= ?1 GROUP BY portal",
};
/* The samples of Redis's memory use change often and prove nothing, so they get a separate database
 * without checksums or syncs. */
static const char schema[] =
    "PRAGMA main.locking_mode = EXCLUSIVE; PRAGMA synchronous = NORMAL; PRAGMA journal_mode = WAL;"
    "PRAGMA cache_size = -16000; PRAGMA temp_store = MEMORY;"
    "CREATE TABLE IF NOT EXISTS lines (stream, aggregate, entry, place, digest, proved,"
    " PRIMARY KEY (stream, aggregate, entry, place)) WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS steps (portal, version, place, digest, proved, chain, previous,"
    " outcome, PRIMARY KEY (portal, version, place)) WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS streams (stream INTEGER PRIMARY KEY, ms, n);"
    "CREATE TABLE IF NOT EXISTS files (id INTEGER PRIMARY KEY, inode, stamp, checked, extent,"
    " marks);"
    "CREATE TABLE IF NOT EXISTS portals (portal, day, bytes, PRIMARY KEY (portal, day))"
    " WITHOUT ROWID;"
    "ATTACH '%q-memory' AS samples; PRAGMA samples.synchronous = OFF;"
    "PRAGMA samples.journal_mode = MEMORY;"
    "CREATE TABLE IF NOT EXISTS samples.memory (hour INTEGER PRIMARY KEY, used)";

/* ---- names ---- */

bool audit_answers(enum wf_service service, const char *kind)
{
    static const struct {
        enum wf_service service;
        const char *kind;
    } rows[] = {
#define AUDIT_ANSWER(service, kind) {service, kind},
#include "audit_old_lines.def"
#undef AUDIT_ANSWER
    };
    size_t length = strcspn(kind, "/");
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        if (rows[i].service == service && strlen(rows[i].kind) == length &&
            strncmp(rows[i].kind, kind, length) == 0)
            return true;
    return false;
}

int64_t audit_table_short_hash(const uint8_t *hash)
{
    int64_t number = 0;
    memcpy(&number, hash, sizeof number);
    return number >> 1 ? number >> 1 : 1; /* never 0, which stands for "none" */
}

/* Hashes may collide, so readers also compare the name in the line. */
int64_t audit_table_number(const char *text)
{
    uint8_t hash[AUDIT_HASH];
    wf_sha256(wf_bytes_of(text), hash);
    return audit_table_short_hash(hash);
}

bool audit_table_name(struct wf_bytes line, char name[static WF_ADDRESS_MAX + 1])
{
    struct wf_bytes aggregate = wf_journal_aggregate(line);
    if (!aggregate.data || aggregate.length > WF_ADDRESS_MAX)
        return false;
    memcpy(name, aggregate.data, aggregate.length);
    name[aggregate.length] = '\0';
    return true;
}

/* ---- SQLite ---- */

int audit_table_fails(struct audit_index *index, const char *doing, struct wf_error *error)
{
    int code = sqlite3_errcode(index->data);
    if (code == SQLITE_CORRUPT || code == SQLITE_NOTADB || code == SQLITE_READONLY)
        index->is_corrupt = true;
    index->is_current = false;
    return wf_fail(error, WF_AGAIN, "cannot %s the index of the audit copy: %s", doing,
                   sqlite3_errmsg(index->data));
}

sqlite3_stmt *audit_table_bind(struct audit_index *index, enum audit_statement which,
                               const int64_t values[static 8])
{
    sqlite3_stmt *row = index->rows[which];
    (void)sqlite3_reset(row);
    for (int i = 0; i < sqlite3_bind_parameter_count(row); i++)
        (void)sqlite3_bind_int64(row, i + 1, values[i]);
    return row;
}

bool audit_table_done(sqlite3_stmt *row)
{
    bool is_good = sqlite3_step(row) == SQLITE_DONE;
    (void)sqlite3_reset(row);
    return is_good;
}

bool audit_table_run(struct audit_index *index, const char *text)
{
    return sqlite3_exec(index->data, text, NULL, NULL, NULL) == SQLITE_OK;
}

/* ---- opening ---- */

static bool load(struct audit_index *index)
{
    sqlite3_stmt *row = AUDIT_BIND(index, STREAMS, AUDIT_STREAMS);
    while (sqlite3_step(row) == SQLITE_ROW) {
        index->streams[sqlite3_column_int(row, 0)].ms = (uint64_t)sqlite3_column_int64(row, 1);
        index->streams[sqlite3_column_int(row, 0)].n = (uint64_t)sqlite3_column_int64(row, 2);
    }
    if (sqlite3_reset(row) != SQLITE_OK)
        return false;
    row = AUDIT_BIND(index, FILES, sizeof(struct audit_extent));
    while (sqlite3_step(row) == SQLITE_ROW) {
        struct audit_file *file = audit_file_create(0);
        memcpy(&file->is, sqlite3_column_blob(row, 0), sizeof file->is);
        g_array_append_vals(
            file->marks, sqlite3_column_blob(row, 1),
            (guint)((size_t)sqlite3_column_bytes(row, 1) / sizeof(struct audit_mark)));
        audit_survey_put(&index->survey, file);
    }
    if (sqlite3_reset(row) != SQLITE_OK)
        return false;
    row = AUDIT_BIND(index, IS_BUILT, 0);
    int version = sqlite3_step(row) == SQLITE_ROW ? sqlite3_column_int(row, 0) : 0;
    /* audit_index_pass.c sets user_version to 4 when the index is complete.  Until then it is 0.  Any other value is
     * another format, so loading fails and the index is built anew. */
    index->is_built = version == 4;
    audit_survey_judge(&index->survey);
    return sqlite3_reset(row) == SQLITE_OK && (index->is_built || !version);
}

static bool open_data(struct audit_index *index)
{
    /* Create the files with mode 0600 first. SQLite gives its side files the same mode. */
    (void)close(audit_folder_create(index->folder, "index.sqlite", 0));
    (void)close(audit_folder_create(index->folder, "index.sqlite-memory", 0));
    char *text = sqlite3_mprintf(schema, index->path);
    bool is_good =
        audit_pages_open(index->path, &index->data) == SQLITE_OK && audit_table_run(index, text);
    sqlite3_free(text);
    for (int i = 0; i < STATEMENTS && is_good; i++)
        is_good = sqlite3_prepare_v3(index->data, statements[i], -1, SQLITE_PREPARE_PERSISTENT,
                                     &index->rows[i], NULL) == SQLITE_OK;
    return is_good && load(index);
}

int audit_index_open(struct audit_index **index, const char *folder,
                     const uint8_t public_key[static AUDIT_HASH], struct wf_error *error)
{
    for (int attempt = 0; attempt < 2; attempt++) {
        struct audit_index *made = g_new0(struct audit_index, 1);
        wf_arena_init(&made->arena, ARENA);
        audit_survey_init(&made->survey);
        memcpy(made->public_key, public_key, AUDIT_HASH);
        made->numbers =
            g_hash_table_new_full(g_str_hash, g_str_equal, g_free, audit_table_free_numbers);
        made->folder = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
        made->path = g_strconcat(folder, "/index.sqlite", NULL);
        if (open_data(made)) {
            *index = made;
            return 0;
        }
        (void)audit_table_fails(made, "open", attempt ? error : NULL);
        made->is_corrupt = true; /* closing now deletes it; the index is only a cache */
        audit_index_close(&made);
    }
    return -1;
}

void audit_index_close(struct audit_index **index)
{
    static const char *const names[] = {"index.sqlite-wal", "index.sqlite-shm",
                                        "index.sqlite-memory", "index.sqlite"};
    struct audit_index *old = *index;
    if (!old)
        return;
    for (int i = 0; i < STATEMENTS; i++)
        (void)sqlite3_finalize(old->rows[i]);
    (void)sqlite3_close(old->data);
    for (size_t i = 0; old->is_corrupt && i < G_N_ELEMENTS(names); i++)
        (void)unlinkat(old->folder, names[i], 0);
    struct audit_file *unfinished = old->pass.walk.file;
    audit_walk_close(&old->pass.walk);
    audit_file_free(unfinished);
    g_clear_pointer(&old->pass.lines, g_array_unref);
    g_hash_table_unref(old->numbers);
    audit_survey_fini(&old->survey);
    if (old->folder >= 0)
        (void)close(old->folder);
    wf_arena_fini(&old->arena);
    wf_buffer_fini(&old->record);
    g_free(old->path);
    g_clear_pointer(index, g_free);
}

/* ---- what it knows ---- */

const struct audit_survey *audit_index_survey(const struct audit_index *index)
{
    return &index->survey;
}

bool audit_index_is_built(const struct audit_index *index)
{
    return index->is_built && !index->is_corrupt;
}

bool audit_index_is_current(const struct audit_index *index)
{
    return index->is_current;
}

bool audit_index_is_corrupt(const struct audit_index *index)
{
    return index->is_corrupt;
}

void audit_index_doubt(struct audit_index *index, wf_time before)
{
    if (!audit_table_done(AUDIT_BIND(index, DOUBT_OLDER, before)))
        (void)audit_table_fails(index, "write", NULL);
    else if (sqlite3_changes(index->data))
        index->is_current = false;
}

bool audit_table_doubt(struct audit_index *index, int64_t location)
{
    int64_t file = (int64_t)audit_table_file(location);
    index->is_current = false;
    if (index->pass.walk.file && index->pass.walk.file->is.id == (uint64_t)file)
        index->pass.checked = 0;
    return audit_table_done(AUDIT_BIND(index, DOUBT_FILE, file));
}

void audit_index_doubt_file(struct audit_index *index, uint64_t id)
{
    if (!audit_table_doubt(index, audit_table_location(id, 0)))
        (void)audit_table_fails(index, "write", NULL);
}

void audit_index_through(const struct audit_index *index, unsigned stream, uint64_t *ms,
                         uint64_t *n)
{
    *ms = index->streams[stream].ms;
    *n = index->streams[stream].n;
}

/* ---- memory ---- */

int audit_index_memory(struct audit_index *index, int64_t now_hour, uint64_t used, int64_t *hour,
                       uint64_t *then, struct wf_error *error)
{
    if (!audit_table_done(AUDIT_BIND(index, PUT_MEMORY, now_hour, (int64_t)used)) ||
        !audit_table_done(AUDIT_BIND(index, DROP_MEMORY, now_hour - MEMORY_HOURS)))
        return audit_table_fails(index, "write", error);
    sqlite3_stmt *row = AUDIT_BIND(index, FIRST_MEMORY, 0);
    bool is_there = sqlite3_step(row) == SQLITE_ROW;
    *hour = is_there ? sqlite3_column_int64(row, 0) : now_hour;
    *then = is_there ? (uint64_t)sqlite3_column_int64(row, 1) : used;
    (void)sqlite3_reset(row);
    return 0;
}

int audit_index_portals(struct audit_index *index, wf_date since, audit_portal_f *each,
                        void *context, struct wf_error *error)
{
    sqlite3_stmt *row = AUDIT_BIND(index, PORTALS, since);
    int status;
    while ((status = sqlite3_step(row)) == SQLITE_ROW)
        each(context, (const char *)sqlite3_column_text(row, 0),
             (uint64_t)sqlite3_column_int64(row, 1));
    (void)sqlite3_reset(row);
    return status == SQLITE_DONE ? 0 : audit_table_fails(index, "read", error);
}

/* ---- reading lines ---- */

void audit_table_close(struct audit_opened *opened)
{
    if (opened->is_open)
        (void)close(opened->descriptor);
    opened->is_open = false;
}

bool audit_table_line(struct audit_index *index, struct audit_opened *opened, int64_t location,
                      int64_t digest, struct audit_line *line)
{
    struct audit_record record = {.size = FIRST_PIECE};
    enum audit_reading reading = AUDIT_READ_SHORT;
    if (!opened->is_open || opened->file != audit_table_file(location)) {
        audit_table_close(opened);
        opened->file = audit_table_file(location);
        opened->descriptor = audit_file_open(index->folder, opened->file);
        opened->is_open = opened->descriptor >= 0;
    }
    if (!opened->is_open)
        return false;
    /* Read FIRST_PIECE bytes.  If the record is longer, record.size then has its real size for a second read. */
    for (int piece = 0; piece < 2 && reading == AUDIT_READ_SHORT; piece++) {
        audit_file_read(opened->descriptor,
                        (uint64_t)location & ((UINT64_C(1) << AUDIT_OFFSET_BITS) - 1), record.size,
                        &index->record);
        reading = audit_record_read(wf_buffer_bytes(&index->record), &record);
    }
    return reading == AUDIT_READ_WHOLE && audit_table_short_hash(record.digest) == digest &&
           audit_line_read(record.body, line);
}

/* If the line is no longer in its file, drops it from the index and has the file rechecked. */
static bool read_row(struct audit_index *index, struct audit_opened *opened, unsigned stream,
                     sqlite3_stmt *row, struct audit_line *line)
{
    int64_t location = sqlite3_column_int64(row, 2);
    if (audit_table_line(index, opened, location, sqlite3_column_int64(row, 3), line)) {
        line->is_unproved = !sqlite3_column_int(row, 4);
        return true;
    }
    if (audit_table_doubt(index, location))
        (void)audit_table_done(AUDIT_BIND(index, DROP_LINE, stream, sqlite3_column_int64(row, 0),
                                          sqlite3_column_int64(row, 1), location));
    return false;
}

int audit_index_lines(struct audit_index *index, const struct audit_query *query,
                      audit_found_f *each, void *context, bool *is_all, struct wf_error *error)
{
    bool is_one = query->aggregate[0] != '\0';
    enum audit_statement which = !is_one                  ? ALL_LINES
                                 : query->is_newest_first ? ONE_BACKWARD
                                                          : ONE_FORWARD;
    /* The query continues after the position (number, line).  An after.line of 0 means the first page. */
    int64_t number = is_one              ? audit_table_number(query->aggregate)
                     : query->after.line ? query->after.aggregate
                                         : INT64_MIN;
    int64_t line = which == ONE_BACKWARD && !query->after.line ? INT64_MAX : query->after.line;
    sqlite3_stmt *row = AUDIT_BIND(index, which, query->stream, number, line);
    struct audit_location last = {0};
    struct audit_opened opened = {0};
    size_t count = 0;
    *is_all = true;
    while (*is_all && sqlite3_step(row) == SQLITE_ROW) {
        struct audit_location location = {sqlite3_column_int64(row, 0),
                                          sqlite3_column_int64(row, 1)};
        struct audit_line found;
        char name[WF_ADDRESS_MAX + 1];
        /* Several generations may have a line.  The first that can be read is given. */
        if ((location.aggregate == last.aggregate && location.line == last.line) ||
            !read_row(index, &opened, query->stream, row, &found) ||
            !audit_table_name(found.line, name) || (is_one && strcmp(name, query->aggregate) != 0))
            continue;
        last = location;
        *is_all = count++ < query->max && each(context, &found, &location);
    }
    audit_table_close(&opened);
    return sqlite3_reset(row) == SQLITE_OK ? 0 : audit_table_fails(index, "read", error);
}
