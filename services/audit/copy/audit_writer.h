/* audit_writer.h - appends to the copy.  See SPEC.md.
 *
 * After any call returns -1, memory is ahead of the files: destroy the writer and create a new one,
 * which resumes from disk. */
#ifndef AUDIT_WRITER_H
#define AUDIT_WRITER_H

#include "audit_state.h"
#include "audit_survey.h"

/* Longer entries are copied only up to this size.  No line of ours is that long. */
enum { AUDIT_LINE_MAX = AUDIT_BODY_MAX - 64 };

struct audit_writer;

/* Opens (and makes) the folder and takes its lock.  WF_AGAIN: another writer has it, or the disk
 * fails; WF_CONFIG: the folder cannot be made or is not ours. */
int audit_writer_create(struct audit_writer **writer, const char *folder,
                        const struct audit_key *key, uint64_t file_bytes,
                        struct wf_error *error) WF_MUST_CHECK;
void audit_writer_destroy(struct audit_writer **writer);
/* Opens a second writer for a repair, while the program may be running. The caller must hold the
 * flock on the folder itself. See SPEC.md, "Damage". */
int audit_writer_create_for_repair(struct audit_writer **writer, const char *folder,
                                   const struct audit_key *key,
                                   struct wf_error *error) WF_MUST_CHECK;

enum audit_turn {
    AUDIT_LOCK_OURS,
    AUDIT_LOCK_TAKEN,  /* a repair holds the folder's flock */
    AUDIT_LOCK_CHANGED /* someone has changed the end of the copy: a new writer must read it */
};
/* These take and release the flock on the folder. The program writes only while it holds it. */
enum audit_turn audit_writer_begin_turn(struct audit_writer *writer);
void audit_writer_end_turn(struct audit_writer *writer);

/* The last checkpoint known to have been signed. A new writer is told to expect it, and treats a
 * copy that ends earlier as altered. */
struct audit_mark audit_writer_reached(const struct audit_writer *writer);
void audit_writer_expect(struct audit_writer *writer, const struct audit_mark *reached);
/* Brings the files `reached` and `key.public` up to date. */
int audit_writer_mark(struct audit_writer *writer, struct wf_error *error) WF_MUST_CHECK;

/* What the writer found in the folder when it started. */
struct audit_resumed {
    bool is_done;
    uint64_t cut;       /* bytes of a torn tail that were cut off */
    bool is_altered;    /* a new generation was begun */
    bool is_refilled;   /* a repair has filled a lost folder, which may have held more */
    char location[160]; /* where the copy was torn or altered: "0001-000002.log at 1234: reason" */
};
/* Reads about `budget` bytes of the existing files.  Call it until is_done before writing anything. */
int audit_writer_resume(struct audit_writer *writer, wf_time now, uint64_t budget,
                        struct audit_resumed *resumed, struct wf_error *error) WF_MUST_CHECK;

const struct audit_state *audit_writer_state(const struct audit_writer *writer);

/* This and the next calls append a record, which is on disk only after the next flush. */
int audit_writer_line(struct audit_writer *writer, wf_time now, unsigned stream, uint64_t ms,
                      uint64_t n, struct wf_bytes line, enum audit_fit *fit,
                      struct wf_error *error) WF_MUST_CHECK;
/* Fills in the alarm's number and time. */
int audit_writer_alarm(struct audit_writer *writer, wf_time now, struct audit_alarm *alarm,
                       struct wf_error *error) WF_MUST_CHECK;
/* Records a cut.  After the next flush, the lines up to its entry must be trimmed from Redis. */
int audit_writer_cut(struct audit_writer *writer, wf_time now, const struct audit_cut *cut,
                     struct wf_error *error) WF_MUST_CHECK;
int audit_writer_acknowledge(struct audit_writer *writer, wf_time now, uint64_t number,
                             const char *by, struct wf_error *error) WF_MUST_CHECK;
/* Records damage as given up, or how far a generation went. */
int audit_writer_note(struct audit_writer *writer, wf_time now, const struct audit_mark *note,
                      const char *by, struct wf_error *error) WF_MUST_CHECK;
/* The copy-altered alarm with which this generation began, or NULL if it is not open. */
const struct audit_alarm *audit_first_alarm(const struct audit_state *state);
/* Acknowledges the alarm that audit_first_alarm returns, and no other. */
int audit_writer_settle_altered(struct audit_writer *writer, wf_time now, const char *by,
                                struct wf_error *error) WF_MUST_CHECK;

/* Syncs all records and signs a checkpoint. With no new records, it does so only if `anyway`. */
int audit_writer_flush(struct audit_writer *writer, wf_time now, bool anyway,
                       struct wf_error *error) WF_MUST_CHECK;
/* Starts a new generation, because the current one was found altered at `location`. */
int audit_writer_begin_anew(struct audit_writer *writer, wf_time now, const char *location,
                            struct wf_error *error) WF_MUST_CHECK;
/* Starts a new generation after files of unknown extent were lost. It skips generation numbers,
 * since the lost files may turn up again. See SPEC.md, "Damage". */
int audit_writer_begin_after_loss(struct audit_writer *writer, wf_time now, const char *location,
                                  struct wf_error *error) WF_MUST_CHECK;
/* Names a generation that lost files may have reached, so it is skipped. Call it before
 * resuming. */
void audit_writer_avoid(struct audit_writer *writer, uint64_t generation);

#endif
