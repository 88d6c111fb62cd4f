/* audit_walk.h - reads one file past any damage, and proves it stretch by stretch.  A stretch is
 * the blocks up to a checkpoint.  See SPEC.md, "Damage". */
#ifndef AUDIT_WALK_H
#define AUDIT_WALK_H

#include "audit_checkpoint.h"

#include <glib.h>

/* A position in a generation: the number of records before it, and their chain hash. */
struct audit_point {
    uint64_t records;
    uint8_t chain[AUDIT_HASH];
};
bool audit_point_equals(const struct audit_point *one, const struct audit_point *other);
/* Reads the position that a block claims for itself. Only this file's first block and a checkpoint
 * of this generation and key claim one; for all other blocks it returns false. */
bool audit_point_claimed(const struct audit_record *record, uint64_t file,
                         const uint8_t *public_key, struct audit_point *before);
void audit_point_advance(struct audit_point *point, const struct audit_record *record);

/* A file's ID holds its generation and number, and sorts as they do. */
enum { AUDIT_NUMBER_BITS = 20 };
static inline uint64_t audit_file_id(uint64_t generation, uint64_t number)
{
    return generation << AUDIT_NUMBER_BITS | number;
}
static inline uint64_t audit_generation_of(uint64_t file)
{
    return file >> AUDIT_NUMBER_BITS;
}
static inline uint64_t audit_number_of(uint64_t file)
{
    return file & ((1u << AUDIT_NUMBER_BITS) - 1);
}
struct audit_name {
    char text[32];
};
struct audit_name audit_name_of(uint64_t file);
int audit_file_open(int folder, uint64_t file);
/* Replaces `bytes` by a part of the file.  What the disk cannot read comes as zeros. */
void audit_file_read(int opened, uint64_t offset, size_t length, struct wf_buffer *bytes);

enum audit_mark_kind {
    AUDIT_MARK_CHANGED,
    AUDIT_MARK_UNSIGNED,
    AUDIT_MARK_NO_END,
    AUDIT_MARK_NO_FILE,
    AUDIT_MARK_UNREADABLE,
    AUDIT_MARK_SEAM,
    /* The kinds from here on are notes about a file, not damage. */
    AUDIT_MARK_GIVEN_UP,
    AUDIT_MARK_REACHED,
    AUDIT_MARK_FOUND /* the file is whole again, which cancels its GIVEN_UP notes */
};
struct audit_mark {
    enum audit_mark_kind kind;
    bool is_given_up;
    uint64_t file, at, bytes; /* bytes is 0 if the damage runs from `at` to an unknown end */
    struct audit_point point; /* for REACHED: how far the copy went */
    uint64_t alarms;          /* for REACHED: how many alarms about journals were open */
};
/* A note is written as an acknowledgement of alarm 0. */
void audit_note_text(const struct audit_mark *note, wf_time time, const char *by,
                     struct wf_buffer *text);
bool audit_note_read(const struct audit_record *record, struct audit_mark *note);

/* What a walk has found. */
struct audit_file {
    struct audit_extent {
        uint64_t id, size;
        uint64_t signed_size; /* bytes up to the end of the last checkpoint */
        uint64_t proved;      /* bytes */
        bool has_begin, is_unreadable;
        struct audit_point begin, end;
        /* Wall-clock times. `since` is the file's first checkpoint, or its oldest line of a trimmed
         * service if that is earlier. `until` is its last checkpoint. */
        uint64_t since, until;
    } is;
    GArray *marks; /* before signed_size: its damage, and the notes that are proved */
};
struct audit_file *audit_file_create(uint64_t id);
void audit_file_free(void *file);

struct audit_walk {
    struct audit_file *file; /* borrowed */
    const uint8_t *public_key;
    int opened;
    uint64_t begin, offset; /* of the last block, and of the next */
    struct audit_point point;
    GArray *holes, *notes; /* of this stretch */
    struct wf_buffer window;
    uint64_t window_at;
};
/* Takes ownership of `opened` (may be -1). Resumes after the last checkpoint that `file` knows. */
void audit_walk_open(struct audit_walk *walk, struct audit_file *file, int opened,
                     const uint8_t *public_key);
void audit_walk_close(struct audit_walk *walk);

enum audit_walked {
    AUDIT_WALK_BLOCK,    /* an intact block, unproved until the next checkpoint */
    AUDIT_WALK_HOLE,     /* bytes that are no block */
    AUDIT_WALK_PROVED,   /* a checkpoint that proves the blocks since the one before */
    AUDIT_WALK_UNPROVED, /* a checkpoint that fails to prove those blocks */
    AUDIT_WALK_END       /* blocks since the last checkpoint are not proved */
};
/* The record's body is borrowed until the next call. */
enum audit_walked audit_walk_next(struct audit_walk *walk, struct audit_record *record);

typedef void audit_walked_f(void *context, enum audit_walked walked,
                            const struct audit_record *record);
/* A whole walk.  `each` may be NULL. */
struct audit_file *audit_walk_all(uint64_t id, int opened, const uint8_t *public_key,
                                  audit_walked_f *each, void *context);

#endif
