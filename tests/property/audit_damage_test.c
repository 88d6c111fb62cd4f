/* links: wf_audit_kit */
/* Folders are damaged at random.  Only what was hit is lost, nothing forged passes as proved,
 * the damage is named, and repairing or giving up ends it.  The number of a loop is its seed. */
#include "audit_index.h"
#include "audit_kit.h"
#include "audit_repair.h"
#include "check_main.h"

#include "wf_trail.h"

#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    SEEDS = 70 / WF_FEWER,
    PEOPLE = 6,
    FILES = 4,
    STRETCHES = 3,
    LINES = 8,
    ALL = FILES * STRETCHES * LINES
};
enum harm { FLIP, ZEROS, INSERT, FORGE, CUT, CUT_AT_CHECKPOINT, REMOVE, HARMS };

static struct audit_kit kit, source, replaced;
static struct audit_entry entries[ALL];
static GString *written[FILES];
static size_t first_stretch[FILES];
static struct audit_index *found_in;
static struct audit_survey survey;
static struct wf_error error;
static uint64_t seen;

/* Nothing here loses power, and waiting for the disk would take most of the time. */
int fsync(int fd)
{
    return fd < 0 ? -1 : 0;
}

int fdatasync(int fildes)
{
    return fsync(fildes);
}

static size_t any(size_t below)
{
    return (size_t)g_random_int_range(0, (gint32)below);
}

static const char *name_of(size_t file)
{
    return wf_pool_format(&kit.pool, "0001-%06zu.log", file + 1);
}

static const char *path_of(const struct audit_kit *folder, size_t file)
{
    return wf_pool_format(&kit.pool, "%s/%s", folder->folder, name_of(file));
}

static GString *load(size_t file)
{
    g_autofree char *bytes = NULL;
    gsize length = 0;
    (void)g_file_get_contents(path_of(&kit, file), &bytes, &length, NULL);
    return g_string_new_len(bytes, (gssize)length);
}

static void save(const struct audit_kit *folder, size_t file, const GString *bytes)
{
    ck_assert(g_file_set_contents_full(path_of(folder, file), bytes->str, (gssize)bytes->len,
                                       G_FILE_SET_CONTENTS_NONE, 0600, NULL));
    audit_kit_cut(folder, name_of(file), bytes->len); /* GLib 2.74 leaves a longer file long */
}

static void setup(void)
{
    audit_kit_open(&kit);
    audit_kit_open(&source);
    audit_kit_open(&replaced);
    audit_survey_init(&survey);
    audit_kit_start(&kit);
    for (size_t file = 0, count = 0; file < FILES; file++) {
        for (int stretch = 1; stretch <= STRETCHES; stretch++) {
            for (int line = 0; line < LINES; line++, count++) {
                entries[count] = audit_kit_line(&kit, (unsigned)count % PEOPLE);
                (void)audit_kit_copy(&kit, &entries[count]);
            }
            kit.now += stretch == STRETCHES ? WF_DAY : 0;
            audit_kit_flush(&kit);
            if (stretch == 1)
                first_stretch[file] = audit_kit_size(&kit, name_of(file));
        }
        written[file] = load(file);
        save(&source, file, written[file]);
    }
    ck_assert(!audit_writer_mark(kit.writer, &error));
    audit_kit_stop(&kit);
}

static void teardown(void)
{
    for (size_t file = 0; file < FILES; file++)
        g_string_free(written[file], TRUE);
    audit_index_close(&found_in);
    audit_survey_fini(&survey);
    audit_kit_close(&kit);
    audit_kit_close(&source);
    audit_kit_close(&replaced);
}

/* Changes a line, and gives its block the right hash. */
static void forge(GString *bytes, const struct audit_entry *entry)
{
    struct wf_buffer block = {0};
    struct audit_record record;
    char *line = memmem(bytes->str, bytes->len, entry->line.data, entry->line.length), *head = line;
    while (memcmp(head, "EA\1L", 4) != 0)
        head--;
    line[30] ^= 1;
    audit_record_write(&block, AUDIT_LINE,
                       (struct wf_bytes){(uint8_t *)head + AUDIT_HEAD,
                                         (size_t)(line - head) - AUDIT_HEAD + entry->line.length},
                       &record);
    memcpy(head, block.data, block.length);
    wf_buffer_fini(&block);
}

static void harm(size_t file, enum harm kind)
{
    g_autoptr(GString) bytes = load(file);
    size_t at = any(bytes->len);
    if (kind == FLIP)
        bytes->str[at] ^= (char)(1 << any(8));
    else if (kind == ZEROS)
        memset(bytes->str + at, 0, MIN(bytes->len - at, 1024));
    else if (kind == INSERT)
        g_string_insert(bytes, (gssize)at, "stray");
    else if (kind == FORGE)
        forge(bytes, &entries[file * (ALL / FILES) + any(ALL / FILES)]);
    else
        g_string_truncate(bytes, kind == CUT ? at : first_stretch[file]);
    save(&kit, file, bytes);
    if (kind == REMOVE)
        audit_kit_remove(&kit, name_of(file));
}

/* As the program does, it opens a corrupt index again. */
static const struct audit_survey *follow(void)
{
    for (bool is_done = false; !is_done;) {
        ck_assert_msg(found_in || !audit_index_open(&found_in, kit.folder, kit.key.public, &error),
                      "%s", error.text);
        if (audit_index_follow(found_in, kit.now, 3000, &is_done, &error)) {
            ck_assert_msg(audit_index_is_corrupt(found_in), "%s", error.text);
            audit_index_close(&found_in);
        }
    }
    return audit_index_survey(found_in);
}

/* What an owner makes of the lines that it is given. */
struct story {
    struct wf_trail trail;
    bool is_true[ALL];
    size_t told, served;
    bool has_gap;
};

static void take_gap(struct story *story, struct wf_gap gap)
{
    story->told -= gap.untrusted;
    story->has_gap = story->has_gap || gap.count;
}

static bool take(void *context, const struct audit_line *line, const struct audit_location *place)
{
    struct story *story = context;
    bool is_true = memcmp(entries[line->ms - entries[0].ms].line.data, line->line.data,
                          line->line.length) == 0;
    Endorse__V1__JournalLine *read =
        endorse__v1__journal_line__unpack(NULL, line->line.length, line->line.data);
    (void)place;
    ck_assert(is_true || line->is_unproved);
    take_gap(story, wf_trail_take(&story->trail, line->line, read, line->is_unproved));
    story->is_true[story->told++] = is_true;
    story->served += is_true;
    endorse__v1__journal_line__free_unpacked(read, NULL);
    return true;
}

/* Returns how many true lines are served, or -1 if the index fails. */
static int read_stories(void)
{
    size_t served = 0;
    for (unsigned who = 0; who < PEOPLE; who++) {
        struct story story = {0};
        struct wf_entity stored = {.stamp = wf_stamp_make(ALL / PEOPLE, kit.people[who].head)};
        struct audit_query query = {.stream = entries[who].stream,
                                    .aggregate = wf_pool_format(&kit.pool, "application/A-%u", who),
                                    .max = ALL};
        bool is_all = false;
        memcpy(stored.head, kit.people[who].head, AUDIT_HASH);
        if (audit_index_lines(found_in, &query, take, &story, &is_all, &error))
            return -1;
        take_gap(&story, wf_trail_end(&story.trail, &stored));
        ck_assert(!memchr(story.is_true, false, story.told));
        ck_assert_int_eq(story.has_gap, story.served < ALL / PEOPLE);
        ck_assert(story.has_gap || story.told == ALL / PEOPLE);
        served += story.served;
    }
    return (int)served;
}

static int blocks_left(size_t file)
{
    g_autoptr(GString) bytes = load(file);
    struct audit_record record;
    int count = 0;
    for (size_t at = 0; at < written[file]->len; at += record.size) {
        (void)audit_record_read(
            (struct wf_bytes){(uint8_t *)written[file]->str + at, written[file]->len - at},
            &record);
        count += record.kind == AUDIT_LINE &&
                 memmem(bytes->str, bytes->len, written[file]->str + at, record.size);
    }
    return count;
}

static guint repair(void)
{
    g_autoptr(GArray) repaired = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    ck_assert_msg(!audit_repair(kit.folder, source.folder, replaced.folder, kit.key.public,
                                repaired, &survey, &error),
                  "%s", error.text);
    return repaired->len;
}

static void assert_as_written(void)
{
    for (size_t file = 0; file < FILES; file++) {
        g_autoptr(GString) bytes = load(file);
        ck_assert_msg(g_string_equal(bytes, written[file]), "%s differs", name_of(file));
    }
    ck_assert_uint_eq(survey.damage->len + follow()->damage->len, 0);
    ck_assert(!audit_kit_verify(&kit, NULL)->breaks.is_found);
    ck_assert_int_eq(read_stories(), ALL);
}

static void give_up(void)
{
    ck_assert_msg(!audit_give_up(kit.folder, &kit.key, seen, kit.now, "ann", &survey, &error), "%s",
                  error.text);
    ck_assert(follow()->damage->len && !audit_survey_open(follow(), 0));
    const struct audit_report *report = audit_kit_verify(&kit, NULL);
    ck_assert(!report->breaks.is_found && !report->alarms);
}

START_LOOP_TEST(damage_is_confined_named_and_ended, 0, SEEDS)
{
    g_random_set_seed((guint32)_i);
    size_t file = any(FILES), other = any(FILES);
    int left = 0;
    if (any(2))
        (void)follow();
    harm(file, (enum harm)(_i % HARMS));
    if (other > file + 1)
        harm(other, (enum harm)any(HARMS));
    ck_assert_str_eq(audit_kit_verify(&kit, NULL)->breaks.file, name_of(file));
    audit_kit_start(&kit);
    ck_assert(kit.resumed.is_altered && !audit_writer_mark(kit.writer, &error));
    if (found_in)
        audit_index_doubt(found_in, ++kit.now);
    ck_assert_uint_eq(audit_survey_open(follow(), 0)->file, audit_file_id(1, file + 1));
    for (size_t i = 0; i < FILES; i++)
        left += blocks_left(i);
    ck_assert_int_eq(read_stories(), left);
    if (any(2))
        give_up();
    ck_assert_uint_eq(repair(), other > file + 1 ? 2 : 1);
    assert_as_written();
}
END_TEST

START_LOOP_TEST(a_shorter_source_with_other_damage_repairs, 0, 10)
{
    g_random_set_seed((guint32)_i);
    size_t file = any(FILES), half = first_stretch[file] / 2,
           places[] = {any(half - 300), half + any(half)};
    audit_kit_flip(&kit, name_of(file), places[_i % 2]);
    audit_kit_flip(&source, name_of(file), places[1 - _i % 2]);
    audit_kit_cut(&source, name_of(file), first_stretch[file]);
    ck_assert_uint_eq(repair(), 1);
    ck_assert_uint_eq(audit_kit_size(&replaced, name_of(file)), written[file]->len);
    assert_as_written();
}
END_TEST

START_TEST(a_forged_source_or_another_history_repairs_nothing)
{
    g_autoptr(GString) forged = load(1);
    const struct audit_entry *entry = &entries[ALL / FILES];
    audit_kit_flip(
        &kit, name_of(1),
        (size_t)((char *)memmem(forged->str, forged->len, entry->line.data, entry->line.length) -
                 forged->str));
    forge(forged, entry);
    save(&source, 1, forged);
    ck_assert_uint_eq(repair(), 0);
    for (size_t file = 1; file < FILES; file++)
        audit_kit_remove(&source, name_of(file));
    audit_kit_cut(&source, name_of(0), first_stretch[0]);
    audit_kit_start(&source);
    for (int i = 0; i < 30; i++)
        ck_assert(!audit_writer_flush(source.writer, source.now, true, &error));
    audit_kit_flip(&kit, name_of(0), first_stretch[0] + 50);
    ck_assert_uint_eq(repair(), 0);
    audit_kit_remove(&kit, name_of(0));
    ck_assert_uint_eq(repair(), 0);
}
END_TEST

START_LOOP_TEST(a_lost_folder_is_filled_again_also_after_giving_up, 0, 2)
{
    for (size_t file = 0; file < FILES; file++)
        audit_kit_remove(&kit, name_of(file));
    audit_kit_remove(&kit, "reached");
    if (_i)
        give_up();
    ck_assert_uint_eq(repair(), FILES);
    assert_as_written();
}
END_TEST

/* A day's work in the newest generation.  Returns its line. */
static struct audit_entry work_a_day(void)
{
    struct audit_entry entry = audit_kit_line(&kit, 0);
    kit.now += WF_DAY;
    entry.ms = (uint64_t)kit.now;
    (void)audit_kit_copy(&kit, &entry);
    audit_kit_flush(&kit);
    return entry;
}

/* Returns the bytes of all files of the copy.  Saves them in `backup`, if there is one. */
static size_t read_folder(const struct audit_kit *backup)
{
    g_autoptr(GDir) folder = g_dir_open(kit.folder, 0, NULL);
    size_t all = 0;
    for (const char *name = g_dir_read_name(folder); name; name = g_dir_read_name(folder)) {
        g_autofree char *bytes = NULL;
        gsize length = 0;
        if (!g_str_has_suffix(name, ".log"))
            continue;
        ck_assert(g_file_get_contents(wf_pool_format(&kit.pool, "%s/%s", kit.folder, name), &bytes,
                                      &length, NULL));
        ck_assert(!backup ||
                  g_file_set_contents(wf_pool_format(&kit.pool, "%s/%s", backup->folder, name),
                                      bytes, (gssize)length, NULL));
        all += length;
    }
    return all;
}

static void lose_all_but(const char *spared)
{
    g_autoptr(GDir) folder = g_dir_open(kit.folder, 0, NULL);
    seen = audit_writer_state(kit.writer)->generation;
    ck_assert(!audit_writer_mark(kit.writer, &error));
    audit_kit_stop(&kit);
    audit_index_close(&found_in);
    for (const char *name = g_dir_read_name(folder); name; name = g_dir_read_name(folder))
        if (strcmp(name, spared) != 0)
            audit_kit_remove(&kit, name);
}

/* The whole folder is lost.  The loop's number picks one of all combinations. */
START_LOOP_TEST(what_was_given_up_comes_back_or_stays_missing, 0, 48)
{
    bool is_twice = _i & 1, is_backup_old = _i & 2, is_redis_lost = _i & 4;
    int more_generations = _i & 8 ? 2 : 0;
    const char *spared = (const char *[]){"", "reached", name_of(1)}[_i / 16];
    size_t saved = 0, kept = _i / 16 == 2 ? written[1]->len : 0;
    audit_kit_start(&kit);
    for (int loss = 0; loss <= is_twice; loss++) {
        for (int i = 0; i < more_generations; i++) {
            (void)work_a_day();
            ck_assert(!audit_writer_begin_anew(kit.writer, kit.now, "here", &error));
        }
        struct audit_entry in_redis = work_a_day();
        saved += read_folder(&source) - kept;
        for (int day = 0; is_backup_old && day < 2; day++)
            in_redis = work_a_day();
        lose_all_but(spared);
        kit.now += WF_HOUR;
        give_up();
        audit_kit_start(&kit);
        if (!is_redis_lost)
            (void)audit_kit_copy(&kit, &in_redis);
        audit_kit_flush(&kit);
    }
    size_t before = read_folder(NULL);
    (void)repair();
    ck_assert_uint_eq(read_folder(NULL), before + saved);
    bool may_lack = is_backup_old || (is_redis_lost && strcmp(spared, "reached") != 0);
    ck_assert_int_eq(survey.damage->len > 0, may_lack);
    ck_assert_uint_eq(follow()->damage->len, survey.damage->len);
    ck_assert(!audit_kit_verify(&kit, NULL)->breaks.is_found);
}
END_TEST

START_TEST(lines_are_served_after_many_losses)
{
    audit_kit_start(&kit);
    lose_all_but("");
    seen = 3801;
    give_up();
    audit_kit_start(&kit);
    for (size_t i = 0; i < ALL; i++)
        (void)audit_kit_copy(&kit, &entries[i]);
    audit_kit_flush(&kit);
    (void)follow();
    ck_assert_int_eq(read_stories(), ALL);
}
END_TEST

START_TEST(giving_up_hides_neither_later_damage_nor_other_alarms)
{
    audit_kit_start(&kit);
    ck_assert(!audit_writer_alarm(kit.writer, kit.now,
                                  &(struct audit_alarm){.kind = AUDIT_ALARM_SHORTER}, &error));
    audit_kit_flush(&kit);
    ck_assert(!audit_writer_mark(kit.writer, &error));
    audit_kit_flip(&kit, name_of(0), 300);
    ck_assert(!audit_give_up(kit.folder, &kit.key, seen, kit.now, "ann", &survey, &error));
    ck_assert_uint_eq(audit_kit_verify(&kit, NULL)->alarms, 1);
    audit_kit_flip(&kit, name_of(0), 900);
    ck_assert(audit_kit_verify(&kit, NULL)->breaks.is_found);
}
END_TEST

START_TEST(the_slow_pass_finds_a_silent_flip_and_keeps_its_place)
{
    struct stat was;
    audit_kit_start(&kit);
    ck_assert(!audit_writer_begin_anew(kit.writer, kit.now, "here", &error));
    (void)follow();
    ck_assert(!stat(path_of(&kit, 2), &was));
    audit_kit_flip(&kit, name_of(2), 500);
    ck_assert(
        !utimensat(AT_FDCWD, path_of(&kit, 2), (struct timespec[]){was.st_atim, was.st_mtim}, 0));
    ck_assert(!audit_index_recheck(found_in, kit.now, WF_DAY) && !follow()->damage->len);
    kit.now += WF_DAY;
    for (int file = 0; file <= FILES; file++) {
        ck_assert(audit_index_recheck(found_in, kit.now, WF_DAY));
        (void)follow();
        audit_index_close(&found_in);
        (void)follow();
    }
    ck_assert(!audit_index_recheck(found_in, kit.now, WF_DAY));
    ck_assert_uint_eq(follow()->damage->len, 1);
}
END_TEST

START_TEST(a_flipped_bit_in_the_index_changes_no_answer)
{
    g_random_set_seed(1);
    for (int round = 0; round < SEEDS; round++) {
        (void)follow();
        audit_index_close(&found_in);
        audit_kit_flip(&kit, "index.sqlite", any(audit_kit_size(&kit, "index.sqlite")));
        (void)follow();
        int served = read_stories();
        ck_assert_uint_eq(follow()->damage->len, 0);
        ck_assert_int_eq(served < 0 ? read_stories() : served, ALL);
    }
}
END_TEST

TEST_MAIN("damage", .before_each = setup, .after_each = teardown, .timeout = 60);
