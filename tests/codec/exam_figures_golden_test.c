/* links: golden_kit wf_exam_service */
/* The figures of a running exam with 29 and with 30 double readings.  Exam SPEC 3.2 and 6.7. */
#include "check_main.h"
#include "exam_service.h"
#include "exam_stored_fields.h"
#include "golden_words.h"
#include "mem_store.h"
#include "wf_config.h"
#include "wf_worker_state.h"

#include <glib.h>

/* The first reader gives 1 to 3 points.  The second gives one more on every other paper. */
static void release(struct wf_store *store, int number, char form, char language, int category)
{
    static struct paper paper;
    struct wf_fields fields = {0};
    paper = (struct paper){.state = PAPER_RELEASED,
                           .form = {form},
                           .language = {language},
                           .category = category,
                           .round = 1,
                           .seat_count = 2,
                           .result.passed = number % 3,
                           .pack = {.name = "p",
                                    .criteria_count = 1,
                                    .criteria = {{.name = "t", .max = 6, .weight = 1}}}};
    for (int i = 0; i < 2; i++)
        paper.seats[i] = (struct paper_seat){
            {"AB"[i]},
            {"ab"[i]},
            i + 1,
            1,
            PAPER_SEAT_LOCKED,
            .known = i * (1 + number % 3),
            .sheet = {.version = 1, .points = {1 + number % 3 + i * (number % 2)}}};
    paper_write(&paper, &fields);
    g_autofree char *handle = g_strdup_printf("%c%c%d-%d", form, language, category, number);
    struct wf_index row = {WF_INDEX_HASH_PUT, wf_bytes_of("papers"), wf_bytes_of(handle),
                           .value = wf_bytes_of("released")};
    struct wf_commit commit = {.kind = "paper",
                               .id = handle,
                               .version_after = 1,
                               .puts = fields.rows,
                               .put_count = fields.count,
                               .indexes = &row,
                               .index_count = 1};
    ck_assert_int_eq(wf_store_commit(store, &commit, 1, &(struct wf_error){0}), 0);
    wf_fields_fini(&fields);
}

START_TEST(thirty_readings_of_one_cohort_give_coefficients)
{
    static struct wf_worker worker;
    static struct exam_service service;
    const struct wf_domain domain = {.service = WF_EXAM, .program = "endorse-exam"};
    const char *flags[] = {domain.program,   "--state-dir", "/nonexistent",
                           "--secrets-file", "/dev/null",   NULL};
    struct wf_config *config = NULL;
    struct wf_error error = {0};
    g_autoptr(GString) golden = g_string_new("");
    ck_assert_msg(!wf_config_read(&config, &domain, 5, (char **)flags, &error), "%s", error.text);
    worker.config = config;
    service.store = mem_store_create(WF_EXAM);
    for (int i = 0; i < 59; i++)
        release(service.store, i, i < 30 ? 'f' : 'g', 'e', 7);
    release(service.store, 0, 'f', 's', 7);
    release(service.store, 0, 'f', 'e', 6);
    json_auto_t *rows = exam_stats(&service, &worker, &error);
    ck_assert_msg(rows, "%s", error.text);
    for (size_t i = 0; i < json_array_size(rows); i++) {
        g_autofree char *row = json_dumps(json_array_get(rows, i), JSON_REAL_PRECISION(4));
        g_string_append_printf(golden, "%s\n", row);
    }
    ck_assert(golden_is_as_kept(WF_SOURCE_DIR "/tests/codec/golden/exam_figures.txt", golden->str));
    mem_store_fail(service.store, 1, false);
    ck_assert(!exam_stats(&service, &worker, &error) && error.code == WF_AGAIN);
    wf_store_destroy(&service.store);
    wf_config_destroy(&config);
}
END_TEST

TEST_MAIN("all", .timeout = 60);
