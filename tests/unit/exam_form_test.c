/* links: wf_exam wf_materials */
/* The files of deploy/exam/forms: what is read, what is refused with file and line, and that their
 * rubric is the one of the rule pack they name. */
#include "check_main.h"
#include "rule_pack_file.h"
#include "wf_exam_form.h"
#include "wf_materials.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static struct wf_materials *book;
static char folder[64], path[96];
static char *shipped;

static void setup(void)
{
    book = calloc(1, sizeof *book);
    strcpy(folder, "/tmp/endorse-exam-forms-XXXXXX");
    ck_assert_ptr_nonnull(mkdtemp(folder));
    (void)snprintf(path, sizeof path, "%s/1.conf", folder);
    FILE *file = fopen(WF_SOURCE_DIR "/deploy/exam/forms/mentor-clinical-1.conf", "r");
    ck_assert_ptr_nonnull(file);
    shipped = calloc(1, 65536);
    ck_assert_uint_gt(fread(shipped, 1, 65535, file), 1000);
    (void)fclose(file);
}

static void teardown(void)
{
    (void)unlink(path);
    (void)rmdir(folder);
    wf_materials_free(book);
    free(shipped);
}

static void put_changed(const char *old, const char *new)
{
    const char *at = strstr(shipped, old);
    FILE *file = fopen(path, "w");
    ck_assert_msg(at && file, "the shipped form has no %s", old);
    (void)fprintf(file, "%.*s%s%s", (int)(at - shipped), shipped, new, at + strlen(old));
    (void)fclose(file);
}

static void is_refused(const char *old, const char *new, const char *why)
{
    struct wf_error error = {0};
    put_changed(old, new);
    ck_assert_msg(wf_materials_read(book, (struct wf_material_folders){.exam = folder}, &error) ==
                      -1,
                  "%s was taken", new);
    ck_assert_int_eq(error.code, WF_CONFIG);
    ck_assert_msg(strstr(error.text, why) && strstr(error.text, "1.conf"), "%s", error.text);
    ck_assert_uint_eq(book->count, 0);
}

START_TEST(the_shipped_forms_are_read)
{
    struct wf_error error = {0};
    ck_assert_msg(
        !wf_materials_read(
            book, (struct wf_material_folders){.exam = WF_SOURCE_DIR "/deploy/exam/forms"}, &error),
        "%s", error.text);
    ck_assert_uint_ge(book->count, 4);
    const struct wf_exam_form *form = wf_exam_form_named(book, "mentor-clinical-1");
    ck_assert_ptr_nonnull(form);
    ck_assert_int_eq(form->prompt_count, 2);
    ck_assert_str_eq(form->prompts[0].names[0], "Rosalind");
    ck_assert_int_eq(wf_exam_prompt_find(form, "vignette-2"), 1);
    ck_assert_int_eq(wf_exam_prompt_find(form, "vignette-9"), -1);
    ck_assert_int_ge(wf_exam_comment_find(form, "thinking-unknown"), 0);
    ck_assert_ptr_null(wf_exam_form_named(book, "mentor-clinical-9"));
}
END_TEST

START_TEST(the_rubric_is_the_one_of_the_rule_pack)
{
    struct wf_error error = {0};
    struct adjudicate_pack rules;
    ck_assert(!wf_materials_read(
        book, (struct wf_material_folders){.exam = WF_SOURCE_DIR "/deploy/exam/forms"}, &error));
    for (size_t f = 0; f < book->count; f++) {
        char pack[256];
        const struct wf_exam_form *form = book->all[f]->body;
        (void)snprintf(pack, sizeof pack, "%s/deploy/exam/rules/%s.conf", WF_SOURCE_DIR,
                       form->rule_pack);
        ck_assert_msg(!rules_file_read(pack, &rules, &error), "%s", error.text);
        ck_assert_int_eq(form->criterion_count, rules.criteria_count);
        for (int32_t i = 0; i < form->criterion_count; i++) {
            ck_assert_int_eq(form->criteria[i].min, rules.criteria[i].min);
            ck_assert_int_eq(form->criteria[i].max, rules.criteria[i].max);
        }
    }
}
END_TEST

START_TEST(a_wrong_file_is_refused)
{
    is_refused("language = \"en\"", "language = \"\"", "language is missing or empty");
    is_refused("\"MHM_C\"", "\"MHM_X\"", "there is no \"MHM_X\"");
    is_refused("criterion = \"trait1\"", "criterion = \"trait9\"", "no such criterion");
    is_refused("most = 5", "most = 4", "levels: one sentence for each of 0 to 4");
    is_refused("\"mentor-clinical-1\"", "\"Mentor Clinical\"", "a-z, 0-9");
    is_refused("\"MHM_C\"", "CATEGORY_UNSPECIFIED", "there is no");
    is_refused("language = \"en\"", "language = \"e\\t\"", "control character");
    is_refused("prompt \"", "prompt \"-", "prompt: 1 to 40");
    is_refused("criterion \"", "criterion \"a ", "criterion: 1 to 40");
    is_refused("comment \"", "comment \"A", "comment: 1 to 40");
    is_refused("question = ", "questions = ", "questions");
}
END_TEST

enum { PROMPTS, NAMES, CRITERIA, LEVELS, COUNT_MAX, COMMENTS, ID, TITLE, SIZES };

static bool is_read_with(const int sizes[static SIZES])
{
    struct wf_error error = {0};
    FILE *file = fopen(path, "w");
    ck_assert_ptr_nonnull(file);
    (void)fprintf(
        file,
        "name=\"%.*d\" title=\"%.*d\" rule_pack=a language=en introduction=a categories={MHS}\n",
        sizes[ID], 0, sizes[TITLE], 0);
    for (int i = 0; i < sizes[PROMPTS]; i++) {
        (void)fprintf(file, "prompt p%d { title=a vignette=a question=a names={", i);
        for (int k = 0; k < sizes[NAMES]; k++)
            (void)fputs(k ? ",a" : "a", file);
        (void)fputs("} }\n", file);
    }
    for (int i = 0; i < sizes[CRITERIA]; i++) {
        (void)fprintf(file, "criterion c%d { title=a guidance=a least=%d most=%d levels={a", i,
                      sizes[COUNT_MAX] - sizes[LEVELS] + 1, sizes[COUNT_MAX]);
        for (int k = 1; k < sizes[LEVELS]; k++)
            (void)fputs(",a", file);
        (void)fputs("} }\n", file);
    }
    for (int i = 0; i < sizes[COMMENTS]; i++)
        (void)fprintf(file, "comment c%d { criterion=c0 text=a }\n", i);
    (void)fclose(file);
    return wf_materials_read(book, (struct wf_material_folders){.exam = folder}, &error) == 0;
}

START_LOOP_TEST(a_form_may_reach_each_limit_and_pass_none, 0, SIZES)
{
    int min[SIZES] = {1, 0, 1, 2, 1, 0, 1, 1};
    int max[SIZES] = {
        WF_EXAM_PROMPTS_MAX,  WF_EXAM_NAMES_MAX, WF_EXAM_CRITERIA_MAX, WF_EXAM_LEVELS_MAX, 1000,
        WF_EXAM_COMMENTS_MAX, WF_EXAM_ID_MAX,    WF_EXAM_TITLE_MAX};
    ck_assert_int_eq(wf_materials_read(book, (struct wf_material_folders){.exam = folder}, NULL),
                     -1);
    ck_assert(is_read_with(min) && is_read_with(max));
    max[_i]++;
    min[_i]--;
    ck_assert(!is_read_with(max));
    ck_assert(min[_i] < 0 || !is_read_with(min));
}
END_TEST

TEST_MAIN("files", .before_each = setup, .after_each = teardown);
