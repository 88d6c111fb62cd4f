/* audit_state.h - the state that a copy's records add up to: each stream's counts and hashes, the
 * aggregates' heads, the open alarms, and the last checkpoint.  Writer and verifier share this
 * code, so they cannot disagree.  See SPEC.md, "The files". */
#ifndef AUDIT_STATE_H
#define AUDIT_STATE_H

#include "audit_checkpoint.h"

#include "wf_address.h"

#include <glib.h>

enum audit_alarm_kind {
#define AUDIT_ALARM_KIND(symbol, name, sentence) AUDIT_ALARM_##symbol,
#include "audit_alarms.def"
#undef AUDIT_ALARM_KIND
    AUDIT_ALARM_COUNT
};
const char *audit_alarm_name(enum audit_alarm_kind kind);
const char *audit_alarm_sentence(enum audit_alarm_kind kind);

enum { AUDIT_STREAMS = WF_SERVICE_COUNT * WF_PARTITIONS, AUDIT_NO_STREAM = AUDIT_STREAMS };
enum { AUDIT_DETAIL = 100 };

struct audit_alarm {
    uint64_t number; /* 1, 2, ...; assigned by the writer */
    wf_time time;
    enum audit_alarm_kind kind;
    unsigned stream;           /* AUDIT_NO_STREAM: about the copy */
    uint64_t ms, n;            /* entry, or zeros */
    int64_t missing;           /* the stream's total of lines that Redis lacks */
    char detail[AUDIT_DETAIL]; /* words joined by hyphens, or a file's name and place */
};

/* A cut records a trim: all lines of a stream up to the entry ms-n leave Redis because of age. */
struct audit_cut {
    unsigned stream;
    uint64_t ms, n;
    uint64_t lines;   /* lines that this generation has copied, up to the entry */
    int64_t missing;  /* the stream's total of lines that Redis lacks after the cut */
    int64_t doubtful; /* Redis may hold this many more, if the cut covered lines already missing */
};

/* A stream's line count and last entry ID at the end of a business day. */
struct audit_day {
    wf_date day;
    uint64_t count, ms, n;
};

struct audit_stream {
    uint64_t count; /* lines copied */
    uint64_t last_ms, last_n;
    int64_t missing; /* copied lines that Redis is known to lack; below zero: it has more */
    uint8_t running[AUDIT_HASH];
    GHashTable *heads;      /* each aggregate's last chain hash; may be NULL */
    struct audit_cut cut;   /* the latest cut; its entry is 0-0 if there is none */
    bool is_continued;      /* an older generation has its first lines */
    struct audit_day *days; /* the days after the cut, in order */
    size_t day_count, day_capacity;
    uint8_t leaf[AUDIT_HASH], heads_leaf[AUDIT_HASH];
    bool is_stale; /* the leaf hashes must be recomputed */
};

struct audit_state {
    struct audit_stream streams[AUDIT_STREAMS];
    uint64_t generation, number; /* of the file that is being read or written */
    uint64_t records, lines, unfit, checkpoints;
    uint64_t aggregates; /* how many aggregates have a head */
    uint8_t chain[AUDIT_HASH];
    struct audit_checkpoint last; /* sequence 0: none yet */
    uint8_t previous[AUDIT_HASH]; /* hash of the last checkpoint's text */
    uint64_t signed_records;      /* records that the last checkpoint covers, itself included */
    uint64_t proved_records;      /* checkpoints within this many records need no signature check */
    struct audit_alarm *open;     /* not acknowledged, in order */
    size_t open_count, open_capacity;
    uint64_t alarm_number; /* of the last alarm */
    struct wf_arena *arena;
};
struct audit_state *audit_state_create(uint64_t generation);
void audit_state_destroy(struct audit_state **state);

/* ---- names ---- */
unsigned audit_stream_index(const char *name); /* AUDIT_NO_STREAM: there is no such stream */
void audit_stream_name(unsigned stream, char name[static AUDIT_STREAM_NAME]);

/* ---- checking that a line continues its aggregate's hash chain ---- */
enum audit_fit { AUDIT_FITS, AUDIT_FITS_NOT, AUDIT_IS_NO_LINE };
struct audit_judged {
    enum audit_fit fit;
    bool is_ended;
    /* NULL unless the line fits. Valid until the next line is checked. */
    const struct Endorse__V1__JournalLine *line;
    wf_time time;            /* business time; 0 for AUDIT_IS_NO_LINE */
    uint8_t key[AUDIT_TAIL]; /* of the aggregate; not for AUDIT_IS_NO_LINE */
    uint8_t head[AUDIT_HASH];
};
void audit_state_judge(struct audit_state *state, unsigned stream, struct wf_bytes line,
                       struct audit_judged *judged);
/* Applies a line that was checked against this same state. */
void audit_state_take_line(struct audit_state *state, unsigned stream, uint64_t ms, uint64_t n,
                           const struct audit_judged *judged, const struct audit_record *record);

/* ---- taking records in order ---- */
/* Applies a record, or fails with WF_BROKEN and changes nothing.  With a NULL `public_key`, each
 * checkpoint is verified with the key it names. */
int audit_state_take(struct audit_state *state, const struct audit_record *record,
                     const uint8_t *public_key, struct wf_error *error) WF_MUST_CHECK;

/* ---- writing ---- */
/* The checkpoint over everything taken so far, all but its time and signature. */
void audit_state_checkpoint(struct audit_state *state, struct audit_checkpoint *checkpoint);
void audit_file_text(const struct audit_state *state, uint64_t number, wf_time time,
                     struct wf_buffer *text);
void audit_alarm_text(const struct audit_alarm *alarm, struct wf_buffer *text);
void audit_cut_text(const struct audit_cut *cut, wf_time time, struct wf_buffer *text);
const struct audit_alarm *audit_state_open_alarm(const struct audit_state *state,
                                                 enum audit_alarm_kind kind, unsigned stream);

/* ---- trimming Redis. See SPEC.md, "What leaves Redis". ---- */
/* Whether a service's journals are trimmed.  Exam's stay: it reads them before it releases a result. */
bool audit_service_is_cut(enum wf_service service);
/* Computes the cut that covers all days before `day`.  False if there is nothing to cut. */
bool audit_state_cut(const struct audit_state *state, unsigned stream, wf_date day,
                     struct audit_cut *cut);
/* Whether the stream's latest cut covers the entry ms-n. */
bool audit_state_is_cut(const struct audit_stream *stream, uint64_t ms, uint64_t n);
/* Records the business time of the stream's newest line, which is already counted. */
void audit_days_note(struct audit_stream *stream, wf_time time);
int audit_cut_take(struct audit_state *state, const struct audit_record *record,
                   struct wf_error *error) WF_MUST_CHECK;

#endif
