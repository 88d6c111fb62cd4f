/* links: golden_kit wf_exam */
/* What is read from a score file or an assignment problem, or why it is refused.  Exam SPEC 2 and 4.6. */
#include "assignment_problem.h"
#include "check_main.h"
#include "golden_words.h"
#include "scores_file.h"

#include <glib.h>
#include <unistd.h>

static void tell_points(GString *golden, const int32_t *points, size_t count)
{
    for (size_t i = 0; i < count; i++)
        g_string_append_printf(golden, points[i] == SCORES_MISSING ? "-" : "%d,", points[i]);
    g_string_append(golden, "/");
}

static int tell_scores(const char *path, GString *golden, struct wf_error *error)
{
    struct scores_file file;
    if (scores_file_read(path, "", &file, error))
        return -1;
    if (file.crossed)
        tell_points(golden, file.crossed_scores, file.count * file.readers);
    for (size_t i = 0; !file.crossed && i < file.count; i++) {
        const struct scores_row *row = &file.rows[i];
        g_string_append_printf(golden, "row %u %s set %d ", row->line, row->essay, row->set);
        for (size_t reader = 0; reader < 3; reader++) {
            tell_points(golden, row->domain[reader], 2);
            tell_points(golden, row->trait[reader], WF_EXAM_CRITERIA_MAX);
        }
        tell_points(golden, row->recorded, 2);
    }
    g_string_append(golden, wf_buffer_string(&file.warnings));
    scores_file_free(&file);
    return 0;
}

static void tell_list(GString *golden, const char *name, struct assignment_list list)
{
    for (uint32_t i = 0; i < list.count; i++)
        g_string_append_printf(golden, "%s %u", i ? "" : name, list.items[i]);
}

static int tell_problem(const char *path, GString *golden, struct wf_error *error)
{
    struct assignment_problem problem;
    int result = assignment_problem_read(path, "", &problem, error);
    for (uint32_t i = 0; !result && i < problem.reviewer_count; i++) {
        g_string_append_printf(golden, " capacity %u reads %lld", problem.reviewers[i].capacity,
                               (long long)problem.reviewers[i].qualifications);
        if (problem.severity_given)
            g_string_append_printf(golden, " severity %d", problem.severities[i]);
        tell_list(golden, " tokens", problem.reviewers[i].tokens);
    }
    for (uint32_t i = 0; !result && i < problem.exam_count; i++) {
        const struct assignment_exam *exam = &problem.exams[i];
        g_string_append_printf(golden, " exam %04x demand %u category %u%s", (uint16_t)exam->handle,
                               exam->demand, exam->category, exam->listed ? " listed" : "");
        tell_list(golden, " eligible", exam->eligible);
        tell_list(golden, " excluded", exam->excluded);
        tell_list(golden, " tokens", exam->tokens);
    }
    assignment_problem_free(&problem);
    return result;
}

static gboolean repeat(const GMatchInfo *match, GString *text, gpointer unused)
{
    g_autofree char *count = g_match_info_fetch(match, 1), *part = g_match_info_fetch(match, 2);
    (void)unused;
    for (long i = 1; i <= strtol(count, NULL, 10); i++) {
        g_autofree char *number = g_strdup_printf("%ld", i);
        g_autoptr(GString) one = g_string_new(part);
        (void)g_string_replace(one, "$", number, 0);
        g_string_append(text, one->str);
    }
    return false;
}

static void tell_file(const char *path, const char *frame, const char *value, GString *golden)
{
    struct wf_error error = {0};
    g_autoptr(GRegex) repeated = g_regex_new("<(\\d+) (.*?)>", 0, 0, NULL);
    g_autoptr(GString) filled = g_string_new(frame), said = g_string_new("");
    (void)g_string_replace(filled, "%", value, 0);
    g_autofree char *text =
        g_regex_replace_eval(repeated, filled->str, -1, 0, 0, repeat, NULL, NULL);
    ck_assert(g_file_set_contents_full(path, g_strdelimit(text, "~", '\n'), -1,
                                       G_FILE_SET_CONTENTS_NONE, 0600, NULL));
    if ((*frame == '{' ? tell_problem : tell_scores)(path, said, &error))
        g_string_append_printf(said, "refused: %s", error.text);
    ck_assert_int_eq(unlink(path), 0);
    (void)g_string_replace(said, path, "FILE", 0);
    g_string_append_printf(golden, "  %s: %s\n", value,
                           g_strstrip(g_strdelimit(said->str, "\n", ' ')));
}

START_TEST(each_value_is_read_or_refused)
{
    const char *transcript = WF_SOURCE_DIR "/tests/codec/golden/exam_files.txt";
    char folder[] = "/tmp/endorse-exam-files-XXXXXX";
    ck_assert_ptr_nonnull(g_mkdtemp(folder));
    g_autofree char *kept = NULL, *path = g_strconcat(folder, "/file", NULL);
    g_autoptr(GString) golden = g_string_new("");
    ck_assert(g_file_get_contents(transcript, &kept, NULL, NULL));
    g_auto(GStrv) lines = g_strsplit(kept, "\n", 0);
    for (char **line = lines; *line; line++) {
        if (!**line || **line == ' ')
            continue;
        g_auto(GStrv) parts = g_strsplit(*line, "|", 0);
        g_string_append_printf(golden, "%s\n", *line);
        for (size_t i = 1; parts[i]; i++)
            tell_file(path, parts[0], parts[i], golden);
    }
    ck_assert_int_eq(rmdir(folder), 0);
    ck_assert(golden_is_as_kept(transcript, golden->str));
}
END_TEST

TEST_MAIN("all", .timeout = 60);
