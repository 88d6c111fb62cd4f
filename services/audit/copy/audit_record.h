/* audit_record.h - the byte format of a record (block) of the copy. See SPEC.md, "The files". */
#ifndef AUDIT_RECORD_H
#define AUDIT_RECORD_H

#include "wf_bytes.h"

#include <stdint.h>

enum {
    AUDIT_HASH = 32,
    AUDIT_HEX = 2 * AUDIT_HASH + 1, /* a hash as text, with the NUL */
    AUDIT_HEAD = 8,
    AUDIT_TAIL = 16,
    AUDIT_BODY_MAX = 256 * 1024,
    AUDIT_STREAM_NAME = 24 /* "reference:127" and the NUL, with room */
};

enum audit_kind {
    AUDIT_FILE = 'F',
    AUDIT_LINE = 'L',
    AUDIT_UNFIT = 'X', /* a line whose chain does not fit */
    AUDIT_ALARM = 'A',
    AUDIT_ACKNOWLEDGED = 'K',
    AUDIT_CHECKPOINT = 'C',
    AUDIT_CUT = 'T' /* old lines of a stream are trimmed from Redis */
};

struct audit_record {
    enum audit_kind kind;
    struct wf_bytes body;       /* borrowed */
    uint8_t digest[AUDIT_HASH]; /* SHA-256 of the head and body */
    size_t size;                /* with head and tail */
};

/* Appends a framed record to `bytes` and describes it in `made`, whose body points into `bytes`. */
void audit_record_write(struct wf_buffer *bytes, enum audit_kind kind, struct wf_bytes body,
                        struct audit_record *made);

enum audit_reading {
    AUDIT_READ_WHOLE,
    AUDIT_READ_SHORT, /* incomplete: `size` says how many bytes are needed */
    AUDIT_READ_BAD    /* no record, or its digest is wrong */
};
/* The record at the beginning of `bytes`. */
enum audit_reading audit_record_read(struct wf_bytes bytes, struct audit_record *record);

/* hash = SHA-256(hash, digest): the chain of the copy, the running hash of a stream. */
void audit_hash_on(uint8_t hash[static AUDIT_HASH], const uint8_t digest[static AUDIT_HASH]);
void audit_hex(const uint8_t hash[static AUDIT_HASH], char text[static AUDIT_HEX]);
bool audit_unhex(const char *text, uint8_t hash[static AUDIT_HASH]);

/* ---- bodies ---- */

/* The body of an AUDIT_LINE or AUDIT_UNFIT record: one byte of length and the stream's name ("intake:12"), the entry's ID
 * as two big-endian 64-bit numbers, and the packed JournalLine exactly as Redis has it.  `line` is borrowed from the
 * record. */
struct audit_line {
    char stream[AUDIT_STREAM_NAME];
    uint64_t ms, n; /* id of the entry in Redis */
    struct wf_bytes line;
    bool is_unproved; /* it lies in a damaged stretch, so no checkpoint proves it */
};
void audit_line_write(struct wf_buffer *body, const struct audit_line *line);
bool audit_line_read(struct wf_bytes body, struct audit_line *line);

/* Copies the value after " name=" in a text body.  False if it is missing or too long. */
bool audit_text_value(struct wf_bytes body, const char *name, char *value, size_t size);
bool audit_text_number(struct wf_bytes body, const char *name, uint64_t *number);
bool audit_text_signed(struct wf_bytes body, const char *name, int64_t *number);
/* "<ms>-<n>" */
bool audit_entry_parse(const char *text, uint64_t *ms, uint64_t *n);

#endif
