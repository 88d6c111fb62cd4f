#include "audit_index.h"

#include "audit_scan.h"
#include "audit_state.h"

#include "wf_journal.h"
#include "wf_messages.h"
#include "wf_seal.h"

#include <fcntl.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* A position is one increasing number: generation, file, offset. */
enum {
    OFFSET_BITS = 36,
    FILE_BITS = 20,
    ARENA = 1 << 20,
    FIRST_PIECE = 4096,
    MEMORY_HOURS = 14 * 24
};

enum statement {
    ADD_LINE,
    ADD_OUTCOME,
    LAST_OUTCOME,
    OUTCOMES,
    ONE_FORWARD,
    ONE_BACKWARD,
    ALL,
    PUT_STREAM,
    PUT_MARK,
    PUT_MEMORY,
    DROP_MEMORY,
    FIRST_MEMORY,
    ADD_PORTAL,
    PORTALS,
    STATEMENTS
};
static const char *const statements[STATEMENTS] = {
    [ADD_LINE] = "INSERT OR IGNORE INTO lines VALUES (?1, ?2, ?3)",
    [ADD_OUTCOME] = "INSERT OR IGNORE INTO outcomes VALUES (?1, ?2, ?3)",
    [LAST_OUTCOME] = "SELECT max(sequence) FROM outcomes WHERE portal = ?1",
    [OUTCOMES] = "SELECT sequence, line FROM outcomes WHERE portal = ?1 AND sequence > ?2 "
                 "ORDER BY sequence LIMIT ?3",
    [ONE_FORWARD] = "SELECT aggregate, line FROM lines WHERE stream = ?1 AND aggregate = ?2 AND "
                    "line > ?3 ORDER BY line LIMIT ?4",
    [ONE_BACKWARD] = "SELECT aggregate, line FROM lines WHERE stream = ?1 AND aggregate = ?2 AND "
                     "line < ?3 ORDER BY line DESC LIMIT ?4",
    [ALL] = "SELECT aggregate, line FROM lines WHERE stream = ?1 AND (aggregate, line) > (?2, ?3) "
            "ORDER BY aggregate, line LIMIT ?4",
    [PUT_STREAM] = "INSERT OR REPLACE INTO streams VALUES (?1, ?2, ?3)",
    [PUT_MARK] = "INSERT OR REPLACE INTO mark VALUES (1, ?1)",
    [PUT_MEMORY] = "INSERT OR REPLACE INTO memory VALUES (?1, ?2)",
    [DROP_MEMORY] = "DELETE FROM memory WHERE hour < ?1",
    [ADD_PORTAL] = "INSERT INTO portals VALUES (?4, ?1, ?2) "
                   "ON CONFLICT DO UPDATE SET bytes = bytes + excluded.bytes",
    [PORTALS] = "SELECT portal, sum(bytes) FROM portals WHERE day >= ?1 GROUP BY portal",
    [FIRST_MEMORY] = "SELECT hour, used FROM memory ORDER BY hour LIMIT 1",
};
static const char schema[] =
    "PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA cache_size = -16000;"
    "CREATE TABLE IF NOT EXISTS lines (stream INTEGER, aggregate INTEGER, line INTEGER,"
    " PRIMARY KEY (stream, aggregate, line)) WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS outcomes (portal INTEGER, sequence INTEGER, line INTEGER,"
    " PRIMARY KEY (portal, sequence)) WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS streams (stream INTEGER PRIMARY KEY, ms INTEGER, n INTEGER);"
    "CREATE TABLE IF NOT EXISTS memory (hour INTEGER PRIMARY KEY, used INTEGER);"
    "CREATE TABLE IF NOT EXISTS portals (portal TEXT, day INTEGER, bytes INTEGER,"
    " PRIMARY KEY (portal, day)) WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS mark (one INTEGER PRIMARY KEY, place INTEGER);"
    "PRAGMA user_version = 1";

struct audit_index {
    int folder;
    sqlite3 *data;
    sqlite3_stmt *rows[STATEMENTS];
    struct audit_scan scan;
    struct {
        uint64_t ms, n;
        bool is_changed;
    } streams[AUDIT_STREAMS];
    struct wf_arena arena;
    int file; /* that was read last */
    int64_t file_place;
    struct wf_buffer record;
};

/* ---- names and places ---- */

bool audit_answers(enum wf_service service, const char *kind)
{
    static const struct {
        enum wf_service service;
        const char *kind;
    } rows[] = {
#define AUDIT_ANSWER(service, kind) {service, kind},
#include "audit_answers.def"
#undef AUDIT_ANSWER
    };
    size_t length = strcspn(kind, "/");
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        if (rows[i].service == service && strlen(rows[i].kind) == length &&
            strncmp(rows[i].kind, kind, length) == 0)
            return true;
    return false;
}

static int64_t place_of(const struct audit_scan *scan, uint64_t offset)
{
    return (int64_t)((scan->generation.generation << FILE_BITS | scan->number) << OFFSET_BITS |
                     offset);
}

/* Hashes may collide, so readers also compare the name in the line. */
static int64_t number_of(const char *aggregate)
{
    uint8_t hash[AUDIT_HASH];
    int64_t number = 0;
    wf_sha256(wf_bytes_of(aggregate), hash);
    memcpy(&number, hash, sizeof number);
    return number >> 1; /* leaves room for sentinels at both ends */
}

/* The first field of a line. */
static bool name_of(struct wf_bytes line, char name[static WF_ADDRESS_MAX + 1])
{
    if (line.length < 2 || line.data[0] != 0x0a || line.data[1] > WF_ADDRESS_MAX ||
        line.length < 2u + line.data[1])
        return false;
    memcpy(name, line.data + 2, line.data[1]);
    name[line.data[1]] = '\0';
    return true;
}

/* ---- SQLite ---- */

static int fails(const struct audit_index *index, const char *doing, struct wf_error *error)
{
    return wf_fail(error, WF_AGAIN, "cannot %s the index of the audit copy: %s", doing,
                   index->data ? sqlite3_errmsg(index->data) : "out of memory");
}

static sqlite3_stmt *bind(struct audit_index *index, enum statement which, int64_t one,
                          int64_t other, int64_t third, int64_t last)
{
    sqlite3_stmt *row = index->rows[which];
    const int64_t values[] = {one, other, third, last};
    (void)sqlite3_reset(row);
    for (int i = 0; i < sqlite3_bind_parameter_count(row); i++)
        (void)sqlite3_bind_int64(row, i + 1, values[i]);
    return row;
}

static bool done(struct audit_index *index, enum statement which, int64_t one, int64_t other,
                 int64_t third)
{
    sqlite3_stmt *row = bind(index, which, one, other, third, 0);
    bool is_good = sqlite3_step(row) == SQLITE_DONE;
    (void)sqlite3_reset(row);
    return is_good;
}

static bool run(struct audit_index *index, const char *text)
{
    return sqlite3_exec(index->data, text, NULL, NULL, NULL) == SQLITE_OK;
}

/* ---- opening ---- */

static int take_stream(void *context, int count, char **values, char **names)
{
    struct audit_index *index = context;
    unsigned long stream = strtoul(values[0], NULL, 10);
    (void)count;
    (void)names;
    if (stream < AUDIT_STREAMS) {
        index->streams[stream].ms = strtoull(values[1], NULL, 10);
        index->streams[stream].n = strtoull(values[2], NULL, 10);
    }
    return 0;
}

static int take_mark(void *context, int count, char **values, char **names)
{
    int64_t *mark = context;
    (void)count;
    (void)names;
    *mark = strtoll(values[0], NULL, 10);
    return 0;
}

static bool open_data(struct audit_index *index, const char *path, int64_t *mark)
{
    /* SQLite gives the files beside it the same mode. */
    int file = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
    if (file >= 0)
        (void)close(file);
    bool is_good =
        sqlite3_open(path, &index->data) == SQLITE_OK && run(index, schema) &&
        sqlite3_exec(index->data, "SELECT * FROM streams", take_stream, index, NULL) == SQLITE_OK &&
        sqlite3_exec(index->data, "SELECT place FROM mark", take_mark, mark, NULL) == SQLITE_OK;
    for (int i = 0; i < STATEMENTS && is_good; i++)
        is_good = sqlite3_prepare_v3(index->data, statements[i], -1, SQLITE_PREPARE_PERSISTENT,
                                     &index->rows[i], NULL) == SQLITE_OK;
    return is_good;
}

static void close_data(struct audit_index *index)
{
    for (int i = 0; i < STATEMENTS; i++)
        (void)sqlite3_finalize(index->rows[i]);
    memset(index->rows, 0, sizeof index->rows);
    (void)sqlite3_close(index->data);
    index->data = NULL;
}

static void remove_data(const char *path)
{
    static const char *const ends[] = {"", "-wal", "-shm"};
    char name[520];
    for (size_t i = 0; i < sizeof ends / sizeof *ends; i++) {
        (void)snprintf(name, sizeof name, "%s%s", path, ends[i]);
        (void)unlink(name);
    }
}

/* False: the index was built from other files. */
static bool begin_at(struct audit_index *index, int64_t mark)
{
    uint64_t place = (uint64_t)mark;
    struct audit_generation generation = {.generation = place >> (OFFSET_BITS + FILE_BITS)};
    audit_scan_open(&index->scan, index->folder, &generation);
    return !mark || audit_scan_seek(&index->scan, place >> OFFSET_BITS & ((1u << FILE_BITS) - 1),
                                    place & ((UINT64_C(1) << OFFSET_BITS) - 1));
}

int audit_index_open(struct audit_index **index, const char *folder, struct wf_error *error)
{
    struct audit_index *made = calloc(1, sizeof *made);
    char path[500];
    int64_t mark = 0;
    WF_ASSERT(made);
    made->file = made->scan.file = -1;
    wf_arena_init(&made->arena, ARENA);
    made->folder = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    (void)snprintf(path, sizeof path, "%s/index.sqlite", folder);
    bool is_good = open_data(made, path, &mark) && begin_at(made, mark);
    if (!is_good) { /* nothing is lost with it */
        close_data(made);
        remove_data(path);
        audit_scan_close(&made->scan);
        memset(made->streams, 0, sizeof made->streams);
        is_good = open_data(made, path, &mark) && begin_at(made, 0);
    }
    if (is_good) {
        *index = made;
        return 0;
    }
    int status = fails(made, "open", error);
    audit_index_close(&made);
    return status;
}

void audit_index_close(struct audit_index **index)
{
    struct audit_index *old = *index;
    if (!old)
        return;
    close_data(old);
    audit_scan_close(&old->scan);
    if (old->file >= 0)
        (void)close(old->file);
    if (old->folder >= 0)
        (void)close(old->folder);
    wf_arena_fini(&old->arena);
    wf_buffer_fini(&old->record);
    free(old);
    *index = NULL;
}

/* ---- taking in ---- */

/* Numbers outcomes as the portal's aggregate does: one for each applied outcome since its first line
 * (intake SPEC 5). */
static bool note_portal(struct audit_index *index, struct wf_bytes bytes, int64_t portal,
                        int64_t place)
{
    wf_arena_clear(&index->arena);
    const Endorse__V1__JournalLine *line = wf_journal_decode(bytes, &index->arena);
    if (!line)
        return true;
    if (line->version == 1)
        return done(index, ADD_OUTCOME, portal, 0, place);
    if (line->step != ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_APPLIED ||
        wf_message_find(line->type) != WF_MESSAGE_OUTCOME_RECORDED)
        return true;
    sqlite3_stmt *row = bind(index, LAST_OUTCOME, portal, 0, 0, 0);
    bool is_known = sqlite3_step(row) == SQLITE_ROW && sqlite3_column_type(row, 0) != SQLITE_NULL;
    int64_t last = is_known ? sqlite3_column_int64(row, 0) : 0;
    (void)sqlite3_reset(row);
    return !is_known || done(index, ADD_OUTCOME, portal, last + 1, place);
}

/* Adds the line's size to its portal's total for the day. */
static bool note_sender(struct audit_index *index, struct wf_bytes bytes)
{
    static const char portal[] = "portal/";
    if (!memmem(bytes.data, bytes.length, portal, sizeof portal - 1))
        return true;
    wf_arena_clear(&index->arena);
    const Endorse__V1__JournalLine *line = wf_journal_decode(bytes, &index->arena);
    if (!line || strncmp(line->actor, portal, sizeof portal - 1) != 0)
        return true;
    sqlite3_stmt *row =
        bind(index, ADD_PORTAL, wf_time_to_utc_date(line->time_ms), (int64_t)bytes.length, 0, 0);
    (void)sqlite3_bind_text(row, 4, line->actor + sizeof portal - 1, -1, SQLITE_TRANSIENT);
    bool is_good = sqlite3_step(row) == SQLITE_DONE;
    (void)sqlite3_reset(row);
    return is_good;
}

static bool note_line(struct audit_index *index, const struct audit_record *record)
{
    struct audit_line line;
    char name[WF_ADDRESS_MAX + 1];
    if ((record->kind != AUDIT_LINE && record->kind != AUDIT_UNFIT) ||
        !audit_line_read(record->body, &line))
        return true;
    unsigned stream = audit_stream_index(line.stream);
    if (stream == AUDIT_NO_STREAM || line.ms < index->streams[stream].ms ||
        (line.ms == index->streams[stream].ms && line.n <= index->streams[stream].n))
        return true; /* an older generation had it */
    index->streams[stream].ms = line.ms;
    index->streams[stream].n = line.n;
    index->streams[stream].is_changed = true;
    if (stream / WF_PARTITIONS == WF_INTAKE && !note_sender(index, line.line))
        return false;
    if (!name_of(line.line, name) ||
        !audit_answers((enum wf_service)(stream / WF_PARTITIONS), name))
        return true;
    int64_t number = number_of(name), place = place_of(&index->scan, index->scan.begin);
    return done(index, ADD_LINE, stream, number, place) &&
           (strncmp(name, "portal/", 7) != 0 || note_portal(index, line.line, number, place));
}

static bool put_marks(struct audit_index *index)
{
    bool is_good = done(index, PUT_MARK, place_of(&index->scan, index->scan.offset), 0, 0);
    for (unsigned stream = 0; stream < AUDIT_STREAMS && is_good; stream++) {
        if (index->streams[stream].is_changed)
            is_good = done(index, PUT_STREAM, stream, (int64_t)index->streams[stream].ms,
                           (int64_t)index->streams[stream].n);
        index->streams[stream].is_changed = false;
    }
    return is_good;
}

/* Picks up new files.  At the end or break of a generation, moves on to the next one. */
static int find_files(struct audit_index *index, bool is_at_end, bool *goes_on,
                      struct wf_error *error)
{
    struct audit_generation *rows = NULL;
    size_t count = 0;
    uint64_t now = index->scan.generation.generation;
    *goes_on = false;
    if (audit_scan_list(index->folder, &rows, &count, error))
        return -1;
    for (size_t i = 0; i < count && !*goes_on; i++) {
        if (rows[i].generation == now && rows[i].files > index->scan.generation.files) {
            index->scan.generation.files = rows[i].files;
            *goes_on = true;
        } else if (rows[i].generation > now && is_at_end) {
            audit_scan_close(&index->scan);
            audit_scan_open(&index->scan, index->folder, &rows[i]);
            *goes_on = true;
        }
    }
    free(rows);
    return 0;
}

static int take_in(struct audit_index *index, uint64_t budget, bool *is_done,
                   struct wf_error *error)
{
    struct audit_record record;
    uint64_t seen = 0;
    bool goes_on = true;
    while (seen < budget && goes_on) {
        enum audit_scanned scanned = audit_scan_next(&index->scan, &record);
        if (scanned != AUDIT_SCAN_RECORD) {
            if (find_files(index, true, &goes_on, error))
                return -1;
            continue;
        }
        seen += record.size;
        if (!note_line(index, &record))
            return fails(index, "write", error);
    }
    *is_done = !goes_on;
    return 0;
}

int audit_index_follow(struct audit_index *index, uint64_t budget, bool *is_done,
                       struct wf_error *error)
{
    bool goes_on = false;
    if (find_files(index, false, &goes_on, error) || !run(index, "BEGIN"))
        return fails(index, "write", error);
    if (take_in(index, budget, is_done, error) == 0 && put_marks(index) && run(index, "COMMIT"))
        return 0;
    (void)run(index, "ROLLBACK");
    return fails(index, "write", error); /* reopening restores the committed state */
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
    if (!done(index, PUT_MEMORY, now_hour, (int64_t)used, 0) ||
        !done(index, DROP_MEMORY, now_hour - MEMORY_HOURS, 0, 0))
        return fails(index, "write", error);
    sqlite3_stmt *row = bind(index, FIRST_MEMORY, 0, 0, 0, 0);
    bool is_there = sqlite3_step(row) == SQLITE_ROW;
    *hour = is_there ? sqlite3_column_int64(row, 0) : now_hour;
    *then = is_there ? (uint64_t)sqlite3_column_int64(row, 1) : used;
    (void)sqlite3_reset(row);
    return 0;
}

int audit_index_portals(struct audit_index *index, wf_date since, audit_portal_f *each,
                        void *context, struct wf_error *error)
{
    sqlite3_stmt *row = bind(index, PORTALS, since, 0, 0, 0);
    int status;
    while ((status = sqlite3_step(row)) == SQLITE_ROW)
        each(context, (const char *)sqlite3_column_text(row, 0),
             (uint64_t)sqlite3_column_int64(row, 1));
    (void)sqlite3_reset(row);
    return status == SQLITE_DONE ? 0 : fails(index, "read", error);
}

/* ---- giving back ---- */

static bool read_bytes(struct audit_index *index, size_t length, uint64_t offset)
{
    wf_buffer_clear(&index->record);
    wf_buffer_reserve(&index->record, length);
    ssize_t count = pread(index->file, index->record.data, length, (off_t)offset);
    index->record.length = count > 0 ? (size_t)count : 0;
    return count > 0;
}

static bool open_file(struct audit_index *index, int64_t place)
{
    char name[AUDIT_FILE_NAME];
    uint64_t file = (uint64_t)place >> OFFSET_BITS;
    if (index->file >= 0 && index->file_place == (int64_t)file)
        return true;
    if (index->file >= 0)
        (void)close(index->file);
    audit_file_name(file >> FILE_BITS, file & ((1u << FILE_BITS) - 1), name);
    index->file = openat(index->folder, name, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
    index->file_place = (int64_t)file;
    return index->file >= 0;
}

/* False: the bytes were changed.  The rereading raises that alarm. */
static bool read_line(struct audit_index *index, int64_t place, struct audit_line *line)
{
    struct audit_record record = {.size = FIRST_PIECE};
    uint64_t offset = (uint64_t)place & ((UINT64_C(1) << OFFSET_BITS) - 1);
    enum audit_reading reading = AUDIT_READ_SHORT;
    for (int piece = 0; piece < 2 && reading == AUDIT_READ_SHORT; piece++) {
        if (!open_file(index, place) || !read_bytes(index, record.size, offset))
            return false;
        reading = audit_record_read(wf_buffer_bytes(&index->record), &record);
    }
    return reading == AUDIT_READ_WHOLE &&
           (record.kind == AUDIT_LINE || record.kind == AUDIT_UNFIT) &&
           audit_line_read(record.body, line);
}

int audit_index_lines(struct audit_index *index, const struct audit_query *query,
                      audit_found_f *each, void *context, bool *is_all, struct wf_error *error)
{
    bool is_one = query->aggregate[0] != '\0';
    enum statement which = !is_one ? ALL : query->is_newest_first ? ONE_BACKWARD : ONE_FORWARD;
    int64_t number = is_one              ? number_of(query->aggregate)
                     : query->after.line ? query->after.aggregate
                                         : INT64_MIN;
    int64_t line = which == ONE_BACKWARD && !query->after.line ? INT64_MAX : query->after.line;
    sqlite3_stmt *row = bind(index, which, query->stream, number, line, (int64_t)query->most);
    size_t count = 0;
    int status = SQLITE_ROW;
    bool goes_on = true;
    while (goes_on && (status = sqlite3_step(row)) == SQLITE_ROW) {
        struct audit_place place = {sqlite3_column_int64(row, 0), sqlite3_column_int64(row, 1)};
        struct audit_line found;
        char name[WF_ADDRESS_MAX + 1];
        count++;
        if (read_line(index, place.line, &found) && name_of(found.line, name) &&
            (!is_one || strcmp(name, query->aggregate) == 0))
            goes_on = each(context, &found, &place);
    }
    (void)sqlite3_reset(row);
    *is_all = goes_on && count < query->most;
    return status == SQLITE_ROW || status == SQLITE_DONE ? 0 : fails(index, "read", error);
}

int audit_index_outcomes(struct audit_index *index, const char *portal, uint64_t after, size_t most,
                         audit_outcome_f *each, void *context, uint64_t *last,
                         struct wf_error *error)
{
    char name[WF_ADDRESS_MAX + 1];
    (void)snprintf(name, sizeof name, "portal/%s", portal);
    int64_t number = number_of(name);
    sqlite3_stmt *row = bind(index, LAST_OUTCOME, number, 0, 0, 0);
    int status = sqlite3_step(row);
    *last = status == SQLITE_ROW ? (uint64_t)sqlite3_column_int64(row, 0) : 0;
    (void)sqlite3_reset(row);
    row = bind(index, OUTCOMES, number, (int64_t)after, (int64_t)most, 0);
    bool goes_on = true;
    while (goes_on && (status = sqlite3_step(row)) == SQLITE_ROW) {
        struct audit_line found;
        goes_on = read_line(index, sqlite3_column_int64(row, 1), &found) &&
                  each(context, (uint64_t)sqlite3_column_int64(row, 0), &found);
    }
    (void)sqlite3_reset(row);
    return status == SQLITE_ROW || status == SQLITE_DONE ? 0 : fails(index, "read", error);
}
