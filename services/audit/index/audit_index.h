/* audit_index.h - finds an aggregate's lines in the files of the copy.  It is an SQLite cache,
 * rebuilt from the files if it is deleted.  See SPEC.md, "What it serves". */
#ifndef AUDIT_INDEX_H
#define AUDIT_INDEX_H

#include "audit_survey.h"

#include "wf_address.h"
#include "wf_error.h"
#include "wf_time.h"

struct audit_index;

/* Whether the lines of this kind of aggregate are indexed and served. */
bool audit_answers(enum wf_service service, const char *kind);

/* WF_AGAIN: the disk fails. */
int audit_index_open(struct audit_index **index, const char *folder,
                     const uint8_t public_key[static AUDIT_HASH],
                     struct wf_error *error) WF_MUST_CHECK;
void audit_index_close(struct audit_index **index);
/* Proves and indexes about `budget` bytes of the files that are new, changed, or to be checked.  Sets *is_done when
 * none are left.  After a failure, close the index. */
int audit_index_follow(struct audit_index *index, wf_time now, uint64_t budget, bool *is_done,
                       struct wf_error *error) WF_MUST_CHECK;
/* Starts to recheck the file whose last check is oldest, and returns that check's age. Returns 0 if
 * no check is as old as `age`. */
wf_time audit_index_recheck(struct audit_index *index, wf_time now, wf_time age);
/* Schedules a recheck of every file whose last check began before `before`. */
void audit_index_doubt(struct audit_index *index, wf_time before);
void audit_index_doubt_file(struct audit_index *index, uint64_t id);
/* The damage as it was when the index was last current. */
const struct audit_survey *audit_index_survey(const struct audit_index *index);
bool audit_index_is_built(const struct audit_index *index);
bool audit_index_is_current(const struct audit_index *index);
bool audit_index_is_corrupt(const struct audit_index *index);
/* The last proved entry of a stream; zeros if there is none. */
void audit_index_through(const struct audit_index *index, unsigned stream, uint64_t *ms,
                         uint64_t *n);

/* Records this hour's memory use, and returns the oldest sample of the last two weeks. */
int audit_index_memory(struct audit_index *index, int64_t now_hour, uint64_t used, int64_t *hour,
                       uint64_t *then, struct wf_error *error) WF_MUST_CHECK;

/* For each portal, the bytes of its own events' lines since a business day. */
typedef void audit_portal_f(void *context, const char *portal, uint64_t bytes);
int audit_index_portals(struct audit_index *index, wf_date since, audit_portal_f *each,
                        void *context, struct wf_error *error) WF_MUST_CHECK;

struct audit_location {
    int64_t aggregate, line;
};
struct audit_query {
    unsigned stream;
    const char *aggregate;       /* "application/A-1"; "": all of the stream, one after the other */
    bool is_newest_first;        /* only with a single aggregate */
    struct audit_location after; /* the last one returned; zeros: none */
    size_t max;
};
/* `line` is the packed JournalLine, borrowed for the call.  Return false to stop without taking it. */
typedef bool audit_found_f(void *context, const struct audit_line *line,
                           const struct audit_location *location);
/* Sets *is_all if no lines remain. */
int audit_index_lines(struct audit_index *index, const struct audit_query *query,
                      audit_found_f *each, void *context, bool *is_all,
                      struct wf_error *error) WF_MUST_CHECK;

struct audit_outcomes_query {
    const char *portal;
    uint64_t after;
    size_t max, anchor_count;
    struct {
        uint64_t sequence;
        uint8_t id_hash[AUDIT_HASH];
    } anchors[6];
};
/* The lines of a portal's outcomes with numbers above `after`, without those that are lost. */
typedef bool audit_outcome_f(void *context, uint64_t sequence, const struct audit_line *line);
int audit_index_outcomes(struct audit_index *index, const struct audit_outcomes_query *query,
                         audit_outcome_f *each, void *context, uint64_t *last,
                         struct wf_error *error) WF_MUST_CHECK;

#endif
