/* links: wf_materials */
/* A form's rubric laid over a rule pack, and what the preview says of it. */
#include "check_main.h"
#include "wf_exam_page.h"
#include "wf_exam_scoring.h"
#include "wf_member.h"

#include <stdio.h>
#include <string.h>

#define SHIPPED WF_SOURCE_DIR "/deploy/exam/rules"
#define WEIGHTED WF_SOURCE_DIR "/tests/released/own-43bc138e/exam/rules"

static struct wf_exam_form form;

static void make_form(const char *pack, int count, int min, int max, int percent)
{
    memset(&form, 0, sizeof form);
    (void)snprintf(form.rule_pack, sizeof form.rule_pack, "%s", pack);
    form.criterion_count = count;
    form.pass_percent = percent;
    for (int i = 0; i < count; i++) {
        (void)snprintf(form.criteria[i].id, sizeof form.criteria[i].id, "trait%d", i + 1);
        (void)snprintf(form.criteria[i].title, sizeof form.criteria[i].title, "Skill %d", i + 1);
        form.criteria[i].min = min;
        form.criteria[i].max = max;
    }
}

static struct adjudicate_pack read_pack(const char *path)
{
    struct adjudicate_pack pack;
    ck_assert(!rules_file_read(path, &pack, &(struct wf_error){0}));
    return pack;
}

static struct adjudicate_pack laid_over(struct adjudicate_pack pack)
{
    struct rubric rubric = wf_exam_rubric(&form);
    rubric_apply(&rubric, &pack);
    return pack;
}

/* Spreads each total evenly over the criteria.  A third total of 0 is no sheet. */
static struct adjudicate_result result_of(const struct adjudicate_pack *pack, int first, int second,
                                          int third)
{
    struct adjudicate_sheet sheets[3] = {0};
    struct adjudicate_result result;
    const int totals[] = {first, second, third};
    for (int i = 0; i < (third ? 3 : 2); i++) {
        sheets[i].whole = sheets[i].detailed = true;
        for (int k = 0; k < form.criterion_count; k++)
            sheets[i].criteria[k] = (totals[i] + k) / form.criterion_count;
        sheets[i].total = adjudicate_total(pack, sheets[i].criteria);
    }
    adjudicate(pack, sheets, &result);
    return result;
}

static void assert_rule(const char *rules_dir, size_t index, const char *expected)
{
    json_auto_t *preview = wf_exam_preview(&form, rules_dir);
    ck_assert_pstr_eq(json_string_value(json_array_get(json_object_get(preview, "scoring"), index)),
                      expected);
}

START_TEST(every_scale_passes_at_its_own_mark)
{
    const struct adjudicate_pack shipped = read_pack(SHIPPED "/endorsement.conf");
    for (int count = 1; count <= WF_EXAM_CRITERIA_MAX; count++)
        for (int max = 2; max <= 10; max++)
            for (int percent = 0; percent <= 100; percent += 25) {
                int min = max % 2 == 0;
                make_form("endorsement", count, min, max, percent);
                struct adjudicate_pack pack = laid_over(shipped);
                for (int total = count * min; total <= count * max; total++)
                    ck_assert_int_eq(result_of(&pack, total, total, 0).passed,
                                     100 * total >= (percent ? percent : 80) * count * max);
            }
}
END_TEST

START_TEST(the_preview_says_what_happens)
{
    make_form("endorsement", 5, 1, 4, 75);
    struct adjudicate_pack pack = laid_over(read_pack(SHIPPED "/endorsement.conf"));
    assert_rule(SHIPPED, 0, "A paper passes with 15 of 20 points (75%).");
    assert_rule(SHIPPED, 2,
                "A third reader scores it if the totals differ by 2 points or more, or if the "
                "scores for a criterion differ by 2 points or more, or if only one reader passes "
                "it. The result then goes by the middle one of the three totals.");
    ck_assert_int_eq(result_of(&pack, 16, 17, 0).path, ADJUDICATE_PATH_PAIR);
    ck_assert_int_eq(result_of(&pack, 16, 18, 0).path, ADJUDICATE_PATH_THIRD_WANTED);
    ck_assert_int_eq(result_of(&pack, 14, 15, 0).path, ADJUDICATE_PATH_THIRD_WANTED);
    assert_rule(SHIPPED, 3,
                "After three readings, the committee decides if the totals differ by 4 points or "
                "more, or if the scores for a criterion differ by 3 points or more.");
    ck_assert_int_eq(result_of(&pack, 16, 18, 15).path, ADJUDICATE_PATH_THIRD);
    ck_assert_int_eq(result_of(&pack, 16, 18, 14).path, ADJUDICATE_PATH_COMMITTEE_WANTED);
    make_form("endorsement", 3, 1, 4, 66);
    assert_rule(SHIPPED, 0, "A paper passes with 8 of 12 points (66%).");
    pack = laid_over(read_pack(SHIPPED "/endorsement.conf"));
    ck_assert_int_eq(result_of(&pack, 9, 10, 0).path, ADJUDICATE_PATH_PAIR);
    ck_assert_int_eq(result_of(&pack, 9, 11, 0).path, ADJUDICATE_PATH_THIRD_WANTED);
}
END_TEST

START_TEST(only_a_matching_pack_keeps_its_weights_and_floors)
{
    struct adjudicate_pack weighted = read_pack(WEIGHTED "/prairie.conf");
    weighted.criteria[1].floor = 2;
    make_form("prairie", 2, 0, 3, 50);
    ck_assert_int_eq(laid_over(weighted).criteria[1].floor, 2);
    assert_rule(WEIGHTED, 0, "A paper passes with 4.5 of 9 points (50%).");
    assert_rule(WEIGHTED, 1, "\"Skill 1\" counts 2 times.");
    make_form("prairie", 2, 1, 3, 0);
    ck_assert_int_eq(laid_over(weighted).criteria[1].floor, -1);
    assert_rule(WEIGHTED, 0, "A paper passes with 5 of 6 points (80%).");
}
END_TEST

START_TEST(a_forms_floor_holds_on_any_scale_and_for_the_average)
{
    const struct adjudicate_pack shipped = read_pack(SHIPPED "/endorsement.conf");
    for (int min = 0; min <= 1; min++) { /* From 0, the scale is the pack's own. */
        make_form("endorsement", 4, min, 5, 50);
        struct adjudicate_pack without = laid_over(shipped);
        form.criteria[0].floor = 3;
        struct adjudicate_pack pack = laid_over(shipped);
        struct rubric rubric = wf_exam_rubric(&form);
        ck_assert(rubric_is_applied(&rubric, &pack) && !rubric_is_applied(&rubric, &without));
        pack.cusp = without.cusp = ADJUDICATE_CUSP_OFF;
        ck_assert_int_eq(result_of(&pack, 11, 12, 0).criteria[0], 250);
        ck_assert(!result_of(&pack, 11, 12, 0).passed && result_of(&without, 11, 12, 0).passed);
        ck_assert(result_of(&pack, 12, 12, 0).passed);
    }
}
END_TEST

START_TEST(a_form_needs_a_pack_and_a_pass_mark)
{
    static const char *const packs[] = {"absent", "asap-1"};
    for (size_t i = 0; i < 2; i++) {
        make_form(packs[i], 4, 0, 5, 0);
        json_auto_t *preview = wf_exam_preview(&form, SHIPPED);
        ck_assert_ptr_nonnull(strstr(wf_text_in(preview, "problem"), packs[i]));
    }
}
END_TEST

START_TEST(lettered_questions_are_paragraphs)
{
    json_auto_t *questions = wf_exam_questions("Tell us:\na) Who is\nthere?\n\nb) Why?\n 3. How?");
    json_auto_t *expected =
        json_pack("[ssss]", "Tell us:", "a) Who is\nthere?", "b) Why?", "3. How?");
    ck_assert(json_equal(questions, expected));
}
END_TEST

TEST_MAIN("exam_rubric");
