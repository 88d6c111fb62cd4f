/* Repairs damaged files of the audit copy from another copy, such as a backup, or gives the damage up.  For each file
 * that needs it, audit_stitch.c combines our version with the source's ("theirs") into a draft.  The draft replaces our
 * file only if is_better accepts it, and our version is set aside first.  Giving up changes no damaged file: it appends
 * a signed note for each loss, so that the loss is no longer reported as open.  See SPEC.md, "Damage".
 *
 * A repaired file must fit the files beside it, because after a restore the same key has signed two histories. */
#include "audit_repair.h"

#include "audit_stitch.h"
#include "audit_writer.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

static const char draft[] = ".mending";

static int open_folder(const char *path, struct wf_error *error)
{
    int folder = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    return folder >= 0 ? folder
                       : wf_fail(error, WF_NOT_FOUND, "cannot open the folder %.120s: %s", path,
                                 strerror(errno));
}

/* Waits up to a minute for the folder's flock, which the running program holds only briefly. */
static int lock_folder(int folder, struct wf_error *error)
{
    gint64 until = g_get_monotonic_time() + G_TIME_SPAN_MINUTE;
    while (flock(folder, LOCK_EX | LOCK_NB) != 0) {
        if (g_get_monotonic_time() > until)
            return wf_fail(error, WF_AGAIN,
                           "another program is busy with the audit folder: try again");
        g_usleep(200);
    }
    return 0;
}

/* Touches each damaged file. The program rechecks a file whose mtime has changed, so it learns of
 * the damage before its slow pass gets there. */
static void touch_damaged(int folder, const struct audit_survey *survey)
{
    for (const struct audit_mark *damage = audit_survey_open(survey, 0); damage;
         damage = audit_survey_open(survey, damage->file + 1))
        (void)utimensat(folder, audit_name_of(damage->file).text, NULL, AT_SYMLINK_NOFOLLOW);
}

void audit_touch_damaged(const char *path, const struct audit_survey *survey)
{
    int folder = open_folder(path, NULL);
    if (folder < 0)
        return;
    touch_damaged(folder, survey);
    (void)close(folder);
}

/* ---- repairing ---- */

struct repair {
    int folder, source;
    const char *replaced;
    const uint8_t *public_key;
    struct audit_survey *survey;
    bool is_refilling; /* the whole folder was lost */
    uint64_t id;       /* of the file at hand */
    struct wf_buffer ours, theirs, made;
    GHashTable *checkpoints;       /* digests of our checkpoints not yet found in the new file */
    const struct audit_point *end; /* a point that the file is known to have reached, or NULL */
    bool meets_end;                /* one of the draft's checkpoints ends at that point */
};

static void load(int folder, uint64_t id, struct wf_buffer *bytes)
{
    struct stat status;
    int file = audit_file_open(folder, id);
    wf_buffer_clear(bytes);
    if (file < 0)
        return;
    if (fstat(file, &status) == 0)
        audit_file_read(file, 0, (size_t)status.st_size, bytes);
    (void)close(file);
}

/* Closes `file`. */
static int save(int file, const struct wf_buffer *bytes, const char *where, struct wf_error *error)
{
    size_t done = 0;
    ssize_t count = 0;
    while (file >= 0 && done < bytes->length &&
           (count = write(file, bytes->data + done, bytes->length - done)) > 0)
        done += (size_t)count;
    int status =
        file >= 0 && done == bytes->length && fsync(file) == 0
            ? 0
            : wf_fail(error, WF_AGAIN, "cannot write to %.120s: %s", where, strerror(errno));
    if (file >= 0)
        (void)close(file);
    return status;
}

static int set_aside(const struct repair *repair, struct wf_error *error)
{
    if (!repair->ours.length)
        return 0;
    g_autofree char *path =
        g_build_filename(repair->replaced, audit_name_of(repair->id).text, NULL);
    g_autofree char *another = g_strconcat(path, ".XXXXXX", NULL);
    (void)g_mkdir_with_parents(repair->replaced, 0700);
    int file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    return save(file >= 0 ? file : g_mkstemp(another), &repair->ours, repair->replaced, error);
}

static void note_our_checkpoint(void *context, enum audit_walked walked,
                                const struct audit_record *record)
{
    struct repair *repair = context;
    if (walked == AUDIT_WALK_PROVED || walked == AUDIT_WALK_UNPROVED)
        g_hash_table_add(repair->checkpoints, g_base64_encode(record->digest, AUDIT_HASH));
}

static void note_draft_checkpoint(void *context, enum audit_walked walked,
                                  const struct audit_record *record)
{
    struct repair *repair = context;
    struct audit_point point;
    if ((walked != AUDIT_WALK_PROVED && walked != AUDIT_WALK_UNPROVED) ||
        !audit_point_claimed(record, repair->id, repair->public_key, &point))
        return;
    g_autofree char *digest = g_base64_encode(record->digest, AUDIT_HASH);
    g_hash_table_remove(repair->checkpoints, digest);
    audit_point_advance(&point, record);
    repair->meets_end =
        repair->meets_end || (repair->end && audit_point_equals(&point, repair->end));
}

/* Whether the repaired file (`is`) should replace ours (`was`). After a restore, an older backup can
 * hold another history under the same names and key. So a signature is not enough: the new file
 * must also fit our checkpoints, and the files on both sides. */
static bool is_better(const struct repair *repair, const struct audit_extent *was,
                      const struct audit_extent *is)
{
    const struct audit_file *before = audit_survey_file(repair->survey, repair->id - 1);
    const struct audit_file *next = audit_survey_file(repair->survey, repair->id + 1);
    /* Accept a draft that is wholly proved and ends where the next file begins. */
    if (is->size && is->proved == is->size && next && next->is.has_begin &&
        audit_point_equals(&is->end, &next->is.begin))
        return true;
    /* Refuse a draft in any of these cases:
     *   - It lacks one of our checkpoints, or proves fewer bytes than ours.
     *   - It has as many records as the known end, but does not pass through that point.
     *   - It does not meet the known end, and the previous file reaches its start but ends at another point. */
    if (g_hash_table_size(repair->checkpoints) || is->proved < was->proved ||
        (repair->end && !repair->meets_end && is->end.records >= repair->end->records) ||
        (!repair->meets_end && before && is->has_begin &&
         before->is.end.records >= is->begin.records &&
         !audit_point_equals(&before->is.end, &is->begin)))
        return false;
    /* Otherwise it must prove more, reach further, or meet the known end in fewer bytes. */
    return is->proved > was->proved || is->end.records > was->end.records ||
           (repair->meets_end && is->size < was->size);
}

/* Stitches a draft from `ours` and the source's version, and replaces our file with it if it is better.  An empty
 * `ours` makes the draft from the source alone.  Returns 1 if the file was replaced, 0 if not, and -1 on an error. */
static int try_version(struct repair *repair, struct wf_bytes ours, bool may_grow,
                       struct wf_error *error)
{
    wf_buffer_clear(&repair->made);
    audit_stitch((struct audit_stitching){repair->id, repair->public_key, ours,
                                          wf_buffer_bytes(&repair->theirs), repair->end, may_grow},
                 &repair->made);
    if (!repair->made.length ||
        (repair->made.length == repair->ours.length &&
         memcmp(repair->made.data, repair->ours.data, repair->ours.length) == 0))
        return 0;
    (void)unlinkat(repair->folder, draft, 0);
    if (save(audit_folder_create(repair->folder, draft, O_EXCL), &repair->made, "the audit folder",
             error))
        return -1;
    g_hash_table_remove_all(repair->checkpoints);
    repair->meets_end = false;
    struct audit_file *was = audit_walk_all(repair->id, audit_file_open(repair->folder, repair->id),
                                            repair->public_key, note_our_checkpoint, repair);
    struct audit_file *made =
        audit_walk_all(repair->id, openat(repair->folder, draft, O_RDONLY | O_CLOEXEC | O_NOFOLLOW),
                       repair->public_key, note_draft_checkpoint, repair);
    /* A file made from the source alone must be whole, or we could lose blocks that only we
     * have. */
    int result = is_better(repair, &was->is, &made->is) &&
                 (ours.length == repair->ours.length ||
                  (made->is.proved == made->is.size && repair->meets_end));
    if (result && set_aside(repair, error))
        result = -1;
    else if (result && (renameat(repair->folder, draft, repair->folder,
                                 audit_name_of(repair->id).text) != 0 ||
                        fsync(repair->folder) != 0))
        result = wf_fail(error, WF_AGAIN, "cannot replace %s: %s", audit_name_of(repair->id).text,
                         strerror(errno));
    if (result > 0)
        audit_survey_put(repair->survey, g_steal_pointer(&made));
    audit_file_free(was);
    audit_file_free(made);
    return result;
}

/* Whether the file at hand is damaged or may be too short.  `may_grow` is set for the latter: the folder is being
 * refilled, nothing records the end of the file's generation, or its damage has no known end. */
static bool needs_repair(const struct repair *repair, bool *may_grow)
{
    const struct audit_survey *survey = repair->survey;
    bool is_damaged = false;
    *may_grow = (repair->is_refilling && repair->id >= audit_survey_newest(survey)) ||
                audit_survey_may_go_on(survey, repair->id);
    for (guint i = 0; i < survey->damage->len; i++) {
        const struct audit_mark *damage = &g_array_index(survey->damage, struct audit_mark, i);
        is_damaged = is_damaged || damage->file == repair->id;
        *may_grow = *may_grow || (damage->file == repair->id && !damage->bytes);
    }
    return is_damaged || *may_grow;
}

static int repair_file(struct repair *repair, struct wf_error *error)
{
    bool may_grow = false;
    if (!needs_repair(repair, &may_grow))
        return 0;
    if (lock_folder(repair->folder, error))
        return -1;
    load(repair->folder, repair->id, &repair->ours);
    load(repair->source, repair->id, &repair->theirs);
    repair->end = audit_survey_end(repair->survey, repair->id);
    int result = try_version(repair, wf_buffer_bytes(&repair->ours), may_grow, error);
    if (!result && repair->ours.length)
        result = try_version(repair, (struct wf_bytes){0}, true, error);
    /* A `reached` mark without records tells the writer that the folder was refilled. */
    if (result > 0 && repair->is_refilling && !audit_reached_read(repair->folder).file &&
        audit_reached_write(repair->folder,
                            &(struct audit_mark){.kind = AUDIT_MARK_REACHED, .file = repair->id},
                            error))
        result = -1;
    (void)unlinkat(repair->folder, draft, 0);
    (void)flock(repair->folder, LOCK_UN);
    audit_survey_judge(repair->survey);
    return result;
}

/* A repaired file can show that the one before it is too short, so this goes on until nothing changes. */
static int repair_all(struct repair *repair, GArray *repaired, struct wf_error *error)
{
    struct audit_survey *survey = repair->survey;
    g_autoptr(GArray) ids = audit_folder_list(repair->source, error);
    if (!ids || audit_survey_take(survey, repair->folder, repair->public_key, NULL, NULL, error))
        return -1;
    repair->is_refilling =
        !survey->reached.point.records && (survey->reached.file || !survey->files->len);
    for (guint before = G_MAXUINT; before != ids->len;) {
        before = ids->len;
        for (guint i = 0; i < ids->len;) {
            repair->id = g_array_index(ids, uint64_t, i);
            int result = repair_file(repair, error);
            if (result < 0)
                return -1;
            if (result) {
                g_array_append_val(repaired, repair->id);
                g_array_remove_index(ids, i);
            } else {
                i++;
            }
        }
    }
    if (!audit_survey_newest(survey)) {
        survey->reached.file = audit_file_id(1, 1); /* an empty folder is not whole */
        audit_survey_judge(survey);
    }
    return 0;
}

int audit_repair(const char *folder, const char *source, const char *replaced,
                 const uint8_t *public_key, GArray *repaired, struct audit_survey *survey,
                 struct wf_error *error)
{
    g_autoptr(GHashTable) checkpoints =
        g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    struct repair repair = {.folder = open_folder(folder, error),
                            .replaced = replaced,
                            .public_key = public_key,
                            .survey = survey,
                            .checkpoints = checkpoints};
    if (repair.folder < 0)
        return -1;
    repair.source = open_folder(source, error);
    int status = repair.source < 0 ? -1 : repair_all(&repair, repaired, error);
    touch_damaged(repair.folder, survey);
    if (repair.source >= 0)
        (void)close(repair.source);
    (void)close(repair.folder);
    wf_buffer_fini(&repair.ours);
    wf_buffer_fini(&repair.theirs);
    wf_buffer_fini(&repair.made);
    return status;
}

/* ---- giving up ---- */

static int sign_losses(int folder, struct audit_writer *writer, struct audit_survey *survey,
                       wf_time now, const char *by, struct wf_error *error)
{
    touch_damaged(folder, survey);
    for (guint i = 0; i < survey->damage->len; i++) {
        struct audit_mark *damage = &g_array_index(survey->damage, struct audit_mark, i);
        if (!damage->is_given_up && audit_writer_note(writer, now, damage, by, error))
            return -1;
        damage->is_given_up = true;
    }
    return audit_writer_settle_altered(writer, now, by, error) ||
                   audit_writer_flush(writer, now, false, error) || audit_writer_mark(writer, error)
               ? -1
               : 0;
}

int audit_give_up(const char *path, const struct audit_key *key, uint64_t seen, wf_time now,
                  const char *by, struct audit_survey *survey, struct wf_error *error)
{
    struct audit_writer *writer = NULL;
    struct audit_resumed resumed;
    int folder = open_folder(path, error);
    if (folder < 0)
        return -1;
    /* Resume the writer before the survey: it may start a new generation, which changes how the
     * survey judges the end of the old one. */
    bool has_failed =
        lock_folder(folder, error) || audit_writer_create_for_repair(&writer, path, key, error);
    if (!has_failed)
        audit_writer_avoid(writer, seen);
    has_failed = has_failed || audit_writer_resume(writer, now, UINT64_MAX, &resumed, error) ||
                 (!audit_writer_state(writer)->records &&
                  audit_writer_begin_anew(writer, now, "the folder was lost", error)) ||
                 audit_survey_take(survey, folder, key->public, NULL, NULL, error) ||
                 sign_losses(folder, writer, survey, now, by, error);
    audit_writer_destroy(&writer);
    (void)close(folder);
    return has_failed ? -1 : 0;
}
