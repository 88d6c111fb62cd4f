/* Judges an audit folder as a whole.  audit_walk.c reports on single files; this file keeps those reports sorted by
 * file ID, and adds what shows only between files: a missing file, a missing end, or a gap after a lost folder.  Signed
 * "notes" in the copy say how far it once reached, and which damage was given up; other damage is "open".  After a lost
 * folder, the numbers of generations jump past the next multiple of AUDIT_SEAM, which is called a "seam".
 * See SPEC.md, "Damage".
 *
 * The numbers jump because file names are signed, so lost files need their old numbers if they turn up. */
#include "audit_survey.h"

#include "audit_scan.h"
#include "wf_member.h"

#include <errno.h>
#include <fcntl.h>
#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* ---- the folder ---- */

int audit_folder_create(int folder, const char *name, int flags)
{
    struct stat owner;
    flags |= O_WRONLY | O_CLOEXEC | O_NOFOLLOW;
    int file = openat(folder, name, flags | O_CREAT | O_EXCL, 0600);
    if (file < 0)
        return errno == EEXIST && !(flags & O_EXCL) ? openat(folder, name, flags) : -1;
    /* If root made the file, give it to the folder's owner, so that the service can use it. */
    if (geteuid() != 0 || (fstat(folder, &owner) == 0 &&
                           (!owner.st_uid || fchown(file, owner.st_uid, owner.st_gid) == 0)))
        return file;
    (void)close(file);
    return -1;
}

struct audit_mark audit_reached_read(int folder)
{
    uint8_t bytes[512];
    struct audit_record record;
    struct audit_mark note;
    int file = openat(folder, "reached", O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
    ssize_t count = file >= 0 ? read(file, bytes, sizeof bytes) : 0;
    if (file >= 0)
        (void)close(file);
    bool is_good =
        count > 0 &&
        audit_record_read((struct wf_bytes){bytes, (size_t)count}, &record) == AUDIT_READ_WHOLE &&
        audit_note_read(&record, &note) && note.kind == AUDIT_MARK_REACHED;
    return is_good ? note : (struct audit_mark){0};
}

/* No fsync is needed. A crash leaves an older `reached` or none, and neither raises a false
 * alarm. */
int audit_reached_write(int folder, const struct audit_mark *reached, struct wf_error *error)
{
    struct wf_buffer text = {0}, bytes = {0};
    struct audit_record record;
    audit_note_text(reached, 0, "audit", &text);
    audit_record_write(&bytes, AUDIT_ACKNOWLEDGED, wf_buffer_bytes(&text), &record);
    int file = audit_folder_create(folder, "reached", 0);
    int status =
        file >= 0 && write(file, bytes.data, bytes.length) == (ssize_t)bytes.length
            ? 0
            : wf_fail(error, WF_AGAIN, "cannot write to the audit folder: %s", strerror(errno));
    if (file >= 0)
        (void)close(file);
    wf_buffer_fini(&text);
    wf_buffer_fini(&bytes);
    return status;
}

GArray *audit_folder_list(int folder, struct wf_error *error)
{
    struct audit_generation *rows = NULL;
    size_t count = 0;
    if (audit_scan_list(folder, &rows, &count, error))
        return NULL;
    GArray *ids = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    for (size_t i = 0; i < count; i++) {
        for (uint64_t number = 1; number <= rows[i].files; number++) {
            uint64_t id = audit_file_id(rows[i].generation, number);
            if (faccessat(folder, audit_name_of(id).text, F_OK, 0) == 0)
                g_array_append_val(ids, id);
        }
    }
    free(rows);
    return ids;
}

uint64_t audit_generation_seen(const char *state_dir)
{
    g_autofree char *path = g_build_filename(state_dir, "damage/conditions.json", NULL);
    json_auto_t *report = json_load_file(path, 0, NULL);
    uint64_t seen = (uint64_t)wf_number_in(report, "generation");
    /* a corrupt number must not exhaust the 4,095 generations */
    return seen < 39 * AUDIT_SEAM ? seen : 0;
}

/* ---- its files ---- */

void audit_survey_init(struct audit_survey *survey)
{
    *survey = (struct audit_survey){.files = g_ptr_array_new_with_free_func(audit_file_free),
                                    .notes = g_array_new(FALSE, FALSE, sizeof(struct audit_mark)),
                                    .damage = g_array_new(FALSE, FALSE, sizeof(struct audit_mark))};
}

void audit_survey_fini(struct audit_survey *survey)
{
    g_clear_pointer(&survey->files, g_ptr_array_unref);
    g_clear_pointer(&survey->notes, g_array_unref);
    g_clear_pointer(&survey->damage, g_array_unref);
}

/* Returns 0 for an index out of range.  Callers rely on that when `index - 1` wraps around. */
static uint64_t id_at(const struct audit_survey *survey, guint index)
{
    return index < survey->files->len
               ? ((const struct audit_file *)survey->files->pdata[index])->is.id
               : 0;
}

/* How many files come before this one. */
static guint index_of(const struct audit_survey *survey, uint64_t id)
{
    guint low = 0, high = survey->files->len;
    while (low < high) {
        guint middle = (low + high) / 2;
        if (id_at(survey, middle) < id)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

struct audit_file *audit_survey_file(const struct audit_survey *survey, uint64_t id)
{
    guint index = index_of(survey, id);
    return id && id_at(survey, index) == id ? survey->files->pdata[index] : NULL;
}

void audit_survey_put(struct audit_survey *survey, struct audit_file *file)
{
    guint index = index_of(survey, file->is.id);
    if (id_at(survey, index) == file->is.id)
        g_ptr_array_remove_index(survey->files, index);
    g_ptr_array_insert(survey->files, (gint)index, file);
}

int audit_survey_take(struct audit_survey *survey, int folder, const uint8_t *public_key,
                      audit_walked_f *each, void *context, struct wf_error *error)
{
    /* read first, because the files may grow meanwhile */
    survey->reached = audit_reached_read(folder);
    g_autoptr(GArray) ids = audit_folder_list(folder, error);
    if (!ids)
        return -1;
    g_ptr_array_set_size(survey->files, 0);
    for (guint i = 0; i < ids->len; i++) {
        uint64_t id = g_array_index(ids, uint64_t, i);
        audit_survey_put(
            survey, audit_walk_all(id, audit_file_open(folder, id), public_key, each, context));
    }
    audit_survey_judge(survey);
    return 0;
}

/* ---- judging ---- */

uint64_t audit_survey_newest(const struct audit_survey *survey)
{
    return MAX(id_at(survey, survey->files->len - 1), survey->reached.file);
}

const struct audit_point *audit_survey_end(const struct audit_survey *survey, uint64_t id)
{
    const struct audit_file *next = audit_survey_file(survey, id + 1);
    if (next && next->is.has_begin)
        return &next->is.begin;
    for (guint i = 0; i < survey->notes->len; i++) {
        const struct audit_mark *note = &g_array_index(survey->notes, struct audit_mark, i);
        if (note->kind == AUDIT_MARK_REACHED && note->file == id)
            return &note->point;
    }
    return NULL;
}

/* The ID of the generation's last file that exists or that a note names, and at least that of its first file. */
static uint64_t last_of(const struct audit_survey *survey, uint64_t generation)
{
    uint64_t last = id_at(survey, index_of(survey, audit_file_id(generation + 1, 0)) - 1);
    for (guint i = 0; i < survey->notes->len; i++) {
        uint64_t file = g_array_index(survey->notes, struct audit_mark, i).file;
        if (audit_generation_of(file) == generation)
            last = MAX(last, file);
    }
    return MAX(last, audit_file_id(generation, 1));
}

bool audit_survey_may_go_on(const struct audit_survey *survey, uint64_t id)
{
    uint64_t last = last_of(survey, audit_generation_of(id));
    return audit_generation_of(id) < audit_generation_of(audit_survey_newest(survey)) &&
           id >= last && !audit_survey_end(survey, last);
}

static void add_damage(struct audit_survey *survey, struct audit_mark damage)
{
    for (guint i = 0; i < survey->notes->len; i++) {
        const struct audit_mark *note = &g_array_index(survey->notes, struct audit_mark, i);
        /* A note covers only the range that was given up. Other damage in the file is reported. */
        bool covers = note->bytes
                          ? damage.bytes && damage.at + damage.bytes <= note->at + note->bytes
                          : !damage.bytes;
        if (note->kind == AUDIT_MARK_GIVEN_UP && note->file == damage.file &&
            note->at <= damage.at && covers)
            damage.is_given_up = true;
    }
    g_array_append_val(survey->damage, damage);
}

/* Whether a file ends too early or with unsigned bytes. Only the newest file may have bytes after
 * its last checkpoint. See SPEC.md, "Damage". */
static bool lacks_end(const struct audit_survey *survey, const struct audit_extent *is)
{
    const struct audit_point *end = audit_survey_end(survey, is->id);
    const struct audit_file *next = audit_survey_file(survey, is->id + 1);
    if (end && !audit_point_equals(end, &is->end) &&
        (end->records >= is->end.records || (next && next->is.has_begin)))
        return true;
    return is->id != audit_survey_newest(survey) && (!is->size || is->size > is->signed_size);
}

static void judge_file(struct audit_survey *survey, uint64_t id)
{
    const struct audit_file *file = audit_survey_file(survey, id);
    if (!file || file->is.is_unreadable) {
        add_damage(survey,
                   (struct audit_mark){.kind = file ? AUDIT_MARK_UNREADABLE : AUDIT_MARK_NO_FILE,
                                       .file = id});
        return;
    }
    for (guint i = 0; i < file->marks->len; i++)
        if (g_array_index(file->marks, struct audit_mark, i).kind < AUDIT_MARK_GIVEN_UP)
            add_damage(survey, g_array_index(file->marks, struct audit_mark, i));
    if (lacks_end(survey, &file->is))
        add_damage(survey, (struct audit_mark){
                               .kind = AUDIT_MARK_NO_END, .file = id, .at = file->is.signed_size});
}

/* True if nothing shows that this generation, or a later one up to the next seam, has existed. */
static bool is_skipped(const struct audit_survey *survey, uint64_t generation)
{
    uint64_t seam = (generation + AUDIT_SEAM - 1) / AUDIT_SEAM * AUDIT_SEAM;
    uint64_t first = audit_file_id(generation, 0), behind = audit_file_id(seam + 1, 0);
    for (guint i = 0; i < survey->notes->len; i++) {
        const struct audit_mark *note = &g_array_index(survey->notes, struct audit_mark, i);
        if (note->kind == AUDIT_MARK_REACHED && note->file > first && note->file < behind)
            return false;
    }
    return generation > 1 && behind < audit_survey_newest(survey) &&
           index_of(survey, first) == index_of(survey, behind);
}

/* Reports a gap between the files from before and after a lost folder. Lines leave Redis oldest
 * first, so there is none if the older files reach the oldest line that was copied again.  For example, the folder is lost
 * on June 30, when Redis has the lines since May 31.  A backup of June 10 leaves no gap.  A backup of May 20 leaves one,
 * even if nothing happened in between. */
static void judge_seam(struct audit_survey *survey, uint64_t id)
{
    uint64_t until = 0, since = UINT64_MAX;
    for (guint i = 0; i < survey->files->len; i++) {
        const struct audit_file *file = survey->files->pdata[i];
        if (file->is.id < id)
            until = MAX(until, file->is.until);
        else
            since = MIN(since, file->is.since);
    }
    if (until < since)
        add_damage(survey, (struct audit_mark){.kind = AUDIT_MARK_SEAM, .file = id});
}

static void judge_generation(struct audit_survey *survey, uint64_t generation)
{
    uint64_t id = audit_file_id(generation, 1);
    if (!is_skipped(survey, generation))
        for (uint64_t last = last_of(survey, generation); id <= last; id++)
            judge_file(survey, id);
    else if (generation % AUDIT_SEAM == 0)
        judge_seam(survey, id);
}

/* Appends the note.  A FOUND note first removes the earlier GIVEN_UP notes of its file. */
static void take_note(GArray *notes, struct audit_mark note)
{
    for (guint i = notes->len; note.kind == AUDIT_MARK_FOUND && i-- > 0;) {
        const struct audit_mark *older = &g_array_index(notes, struct audit_mark, i);
        if (older->kind == AUDIT_MARK_GIVEN_UP && older->file == note.file)
            g_array_remove_index(notes, i);
    }
    g_array_append_val(notes, note);
}

void audit_survey_judge(struct audit_survey *survey)
{
    g_array_set_size(survey->notes, 0);
    g_array_set_size(survey->damage, 0);
    for (guint i = 0; i < survey->files->len; i++) {
        const GArray *marks = ((const struct audit_file *)survey->files->pdata[i])->marks;
        for (guint n = 0; n < marks->len; n++)
            if (g_array_index(marks, struct audit_mark, n).kind >= AUDIT_MARK_GIVEN_UP)
                take_note(survey->notes, g_array_index(marks, struct audit_mark, n));
    }
    if (survey->reached.point.records)
        g_array_append_val(survey->notes, survey->reached);
    for (uint64_t generation = 1; generation <= audit_generation_of(audit_survey_newest(survey));
         generation++)
        judge_generation(survey, generation);
}

const struct audit_mark *audit_survey_open(const struct audit_survey *survey, uint64_t from)
{
    for (guint i = 0; i < survey->damage->len; i++) {
        const struct audit_mark *damage = &g_array_index(survey->damage, struct audit_mark, i);
        if (!damage->is_given_up && damage->file >= from)
            return damage;
    }
    return NULL;
}

const char *audit_damage_why(const struct audit_mark *damage)
{
    static const char *const words[AUDIT_MARK_GIVEN_UP] = {
        [AUDIT_MARK_CHANGED] = "the bytes are not those that were written",
        [AUDIT_MARK_UNSIGNED] = "the blocks are not those that were signed",
        [AUDIT_MARK_NO_END] = "its end is damaged or missing",
        [AUDIT_MARK_NO_FILE] = "the file is missing",
        [AUDIT_MARK_UNREADABLE] = "the file cannot be read",
        [AUDIT_MARK_SEAM] = "this name stands for the end of a lost folder, which is missing"};
    return words[damage->kind];
}
