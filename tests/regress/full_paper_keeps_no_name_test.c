/* links: wf_intake wf_intake_core wf_base wf_port PkgConfig::GLIB */
/* An answer that found the list of passages full pushed out a passage of the answer before it, so readers got that
 * name, or that whole answer.  Intake SPEC 10.3. */
#include "check_main.h"
#include "intake_paper_redact.h"
#include "redact_fold.h"

#include <glib.h>

static struct intake_paper_state paper;
static struct redact_result result;

/* Whether readers get `words`, if the first of three answers has `name` that often and the others name the writer. */
static bool shows(const char *name, int count, const char *words)
{
    static struct redact_dictionary dictionary;
    static const struct wf_exam_form form = {.prompt_count = 3};
    Endorse__V1__EssaySubmitted essay = ENDORSE__V1__ESSAY_SUBMITTED__INIT;
    g_autoptr(GString) first = g_string_new("So ");
    while (count--)
        g_string_append_printf(first, "%s, ", name);
    const char *answers[] = {first->str, "Zorvane, Zorvane", "A café for Zorvane"};
    essay.answers = answers;
    essay.n_answers = 3;
    ck_assert(redact_learn(&dictionary, REDACT_NAME, "Zorvane", true));
    result = (struct redact_result){0};
    redact_essay(&dictionary, &form, &paper, &essay, &result);
    bool has = memmem(result.text.data, result.text.length, words, strlen(words)) != NULL;
    redact_result_fini(&result);
    return has;
}

START_TEST(no_name_stays_however_full_the_list_is)
{
    for (int count = INTAKE_PAPER_HITS - 4; count <= INTAKE_PAPER_HITS + 1; count++) {
        ck_assert_msg(!shows("Zorvane", count, "Zorvane"), "%d", count);
        ck_assert(shows("Zorvane", count, "[REMOVED]") == (count + 3 > INTAKE_PAPER_HITS));
    }
    ck_assert_int_eq(result.hit_count, 4);
    for (int count = INTAKE_PAPER_PROPOSALS - 3; count <= INTAKE_PAPER_PROPOSALS + 1; count++) {
        ck_assert(shows("Vrindle", count, "Vrindle") && result.hit_count == INTAKE_PAPER_PROPOSALS);
        ck_assert(result.crowded == (count + 3 > INTAKE_PAPER_PROPOSALS));
    }
}
END_TEST

START_TEST(a_redactors_passage_takes_whole_letters_and_what_it_overlaps)
{
    const struct {
        uint32_t begin, end;
        const char *then;
    } rows[] = {{6, 7, "A caf[PLACE] for"}, {2, 6, "A [PLACE] for"}, {8, 12, "café [PLACE][NAME]"},
                {8, 19, "café [PLACE]"},    {12, 13, "for [NAME]"},  {0, 20, "for [NAME]"}};
    paper.hit_count = 1;
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        paper.hits[0] = (struct intake_paper_hit){.prompt = 2,
                                                  .begin = rows[i].begin,
                                                  .end = rows[i].end,
                                                  .kind = REDACT_PLACE,
                                                  .rule = REDACT_BY_HUMAN};
        ck_assert_msg(shows("", 0, rows[i].then), "%s", rows[i].then);
    }
    paper.hit_count = 0;
}
END_TEST

TEST_MAIN("all", .timeout = 60);
