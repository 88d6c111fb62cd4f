/* audit_index_tables.h - the inside of the index, for its three parts: audit_index.c keeps the tables and finds lines,
 * audit_index_pass.c fills them from the files, and audit_index_outcomes.c numbers outcomes. */
#ifndef AUDIT_INDEX_TABLES_H
#define AUDIT_INDEX_TABLES_H

#include "audit_index.h"
#include "audit_state.h"

#include "wf_arena.h"

#include <sqlite3.h>

/* A place packs a file's generation, its number, and an offset into one integer. An entry packs the
 * two parts of a Redis entry ID likewise.  So the index can address 4,095 generations, each with 131,071 files of up to
 * 32 GiB. */
enum { AUDIT_FILE_BITS = 17, AUDIT_OFFSET_BITS = 35, AUDIT_ENTRY_BITS = 20 };
static inline int64_t audit_table_location(uint64_t id, uint64_t offset)
{
    uint64_t file = audit_generation_of(id) << AUDIT_FILE_BITS | audit_number_of(id);
    return (int64_t)(file << AUDIT_OFFSET_BITS | offset);
}
static inline uint64_t audit_table_file(int64_t location)
{
    uint64_t file = (uint64_t)location >> AUDIT_OFFSET_BITS;
    return audit_file_id(file >> AUDIT_FILE_BITS, file & ((1u << AUDIT_FILE_BITS) - 1));
}

enum audit_statement {
    ADD_LINE,
    DROP_LINE,
    ONE_FORWARD,
    ONE_BACKWARD,
    ALL_LINES,
    ADD_STEP,
    STEPS,
    ONE_STEP,
    PUT_STREAM,
    STREAMS,
    PUT_FILE,
    DROP_FILE,
    FILES,
    FILE_STAMP,
    DOUBT_FILE,
    DOUBT_OLDER,
    OLDEST_CHECK,
    IS_BUILT,
    PUT_MEMORY,
    DROP_MEMORY,
    FIRST_MEMORY,
    ADD_PORTAL,
    PORTALS,
    STATEMENTS
};

struct audit_index {
    int folder;
    char *path;
    uint8_t public_key[AUDIT_HASH];
    sqlite3 *data;
    sqlite3_stmt *rows[STATEMENTS];
    bool is_built;   /* every file has been read once */
    bool is_current; /* no file is known to have changed since */
    bool is_corrupt;
    struct {
        uint64_t ms, n;
        bool is_changed;
    } streams[AUDIT_STREAMS];
    struct audit_survey survey;
    struct {
        struct audit_walk walk; /* owns its file, which is NULL between files */
        int64_t inode, stamp, checked;
        GArray *lines;   /* the lines of the current stretch, not yet indexed */
        uint64_t newest; /* ID of the folder's newest file */
        guint entered;
        enum audit_walked verdict;
    } pass;
    GHashTable *numbers; /* for each portal, how its outcomes are numbered */
    struct wf_arena arena;
    struct wf_buffer record;
};

sqlite3_stmt *audit_table_bind(struct audit_index *index, enum audit_statement which,
                               const int64_t values[static 8]);
#define AUDIT_BIND(index, which, ...)                                                              \
    audit_table_bind(index, which, (const int64_t[8]){__VA_ARGS__})
/* Runs a statement that gives no rows. */
bool audit_table_done(sqlite3_stmt *row);
bool audit_table_run(struct audit_index *index, const char *text);
int audit_table_fails(struct audit_index *index, const char *doing, struct wf_error *error);

/* Shortens a hash to a number that is never 0, INT64_MIN, or INT64_MAX, which are sentinels. */
int64_t audit_table_short_hash(const uint8_t *hash);
int64_t audit_table_number(const char *text);
/* Copies the aggregate's name, which is the first field of a packed line. */
bool audit_table_name(struct wf_bytes line, char name[static WF_ADDRESS_MAX + 1]);
/* The file of the last line, which stays open for one query.  It begins as zeros. */
struct audit_opened {
    uint64_t file;
    int descriptor;
    bool is_open;
};
void audit_table_close(struct audit_opened *opened);
/* Reads the line at `location`. False if the file no longer has a block with that digest there. */
bool audit_table_line(struct audit_index *index, struct audit_opened *opened, int64_t location,
                      int64_t digest, struct audit_line *line);
/* Schedules a recheck of the file that contains `location`. */
bool audit_table_doubt(struct audit_index *index, int64_t location);
void audit_table_free_numbers(void *numbers);

#endif
