/* audit.h - the audit service: it opens the copy, copies new journal lines in cycles, and answers
 * operators. See SPEC.md. */
#ifndef AUDIT_H
#define AUDIT_H

#include "audit_follow.h"
#include "audit_index.h"
#include "audit_reread.h"

#include "wf_worker.h"

struct audit {
    struct wf_worker *worker; /* borrowed */
    struct audit_key key;
    char folder[400];
    struct wf_journals *journals;
    struct audit_writer *writer; /* NULL after a disk error, until retry_at */
    bool is_reading;             /* the copy's files are being verified, before the first cycle */
    bool is_last;                /* the current cycle started during a drain */
    bool is_drained;             /* the last cycle of a drain is done */
    bool is_in_cycle;
    wf_time next_cycle, retry_at; /* monotonic */
    uint64_t pieces_read;         /* of the copy, since the program started */
    wf_time followed;             /* wall-clock time of the last finished cycle, or 0 */
    char error[200];              /* why the last cycle failed, or "" */
    uint64_t last_logged;         /* number of the last alarm that was logged */
    struct audit_follow follow;
    struct audit_reread reread;
    bool is_cut_done;           /* every cut in the copy has been carried out in Redis */
    wf_time standby_wait_since; /* monotonic; since when a trim waits for a standby, or 0 */
    struct audit_index *index;  /* NULL: reopened in the next cycle */
    bool is_index_behind;
    bool is_passing, is_hurried; /* the slow pass is running; it is late and skips its pauses */
    bool is_judged;              /* the damage that the index found has been acted on */
    struct json_t *heard;        /* the files that other checks found damaged, and when */
    wf_time next_look;           /* monotonic; the next check of the files between cycles */
    const char *files;           /* "whole", "damaged", "gaps" (all damage is given up), or NULL */
    struct audit_mark reached;   /* how far the previous writer had signed */
    wf_time next_memory;         /* monotonic */
    struct wf_journals_memory memory;
    char over[1000]; /* the portals over their share of Redis, as JSON array elements */
};

extern const struct wf_setting audit_settings[];
extern const size_t audit_setting_count;
extern const struct wf_question audit_questions[];
extern const size_t audit_question_count;

int audit_create(struct audit **audit, struct wf_worker *worker,
                 struct wf_error *error) WF_MUST_CHECK;
void audit_destroy(struct audit **audit);
/* Takes ownership of `journals`. Fails with WF_CONFIG if the audit folder cannot be used. */
int audit_start(struct audit *audit, struct wf_journals **journals,
                struct wf_error *error) WF_MUST_CHECK;
wf_time audit_turn(struct audit *audit, wf_time now);
bool audit_is_engaged(void *service);
void audit_report(const void *service, struct wf_buffer *json);
/* Logs and counts new alarms. */
void audit_report_alarms(struct audit *audit);
/* Acknowledges all alarms up to `number`. That is on disk when the call returns. */
int audit_acknowledge(struct audit *audit, uint64_t number, const char *by,
                      struct wf_error *error) WF_MUST_CHECK;
/* The state in a word: "reading" (the copy's files), "following" (the journals), or "failing". */
const char *audit_word(const struct audit *audit);
wf_time audit_wall(const struct audit *audit);

/* Starts a new generation of the copy, because the current one was found altered at `location`. */
int audit_begin_anew(struct audit *audit, const char *location,
                     struct wf_error *error) WF_MUST_CHECK;

/* ---- audit_damage_watch.c ---- */
int audit_follow_index(struct audit *audit, struct wf_error *error) WF_MUST_CHECK;
/* Reports and acts on damage that the index found. Call it between cycles. -1: the writer
 * failed. */
int audit_judge_damage(struct audit *audit, struct wf_error *error) WF_MUST_CHECK;
void audit_report_damage(struct audit *audit);
bool audit_has_gaps(const struct audit *audit);
wf_time audit_next_look(const struct audit *audit, wf_time now);

/* ---- audit_store_forecast.c ---- */
/* Checks the memory of Redis and reports its conditions.  Returns the time of the next check. */
wf_time audit_memory_turn(struct audit *audit, wf_time now);

/* ---- audit_old_lines.c: serves lines that were trimmed from Redis ---- */
int audit_answer_lines(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                       const char *id, const void *state, struct wf_buffer *reply,
                       struct wf_error *error);
int audit_answer_outcomes(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                          const char *id, const void *state, struct wf_buffer *reply,
                          struct wf_error *error);

#endif
