/* links: exam_witness golden_kit wf_exam_service */
/* What endorse-exam makes of what it is told: papers, their seats and the pool, whole. */
#include "check_main.h"
#include "exam_service.h"
#include "golden.h"
#include "mem_store.h"

#include <stdlib.h>

static struct exam_service service;

static void plan(struct golden *golden, const struct wf_address *pool, bool repair)
{
    struct pool *state = told_state(golden, pool);
    struct pool_event *planned = calloc(1, sizeof *planned);
    struct wf_buffer packed = {0};
    pool_choose(state, WF_NO_DATE, repair, planned); /* good on any day */
    planned->made_on = WF_NO_DATE;
    planned->calibration_percent = service.policy.calibration_percent;
    exam_pack_plan(planned, &packed);
    told_act(golden, WF_MESSAGE_POOL_PLANNED, pool, wf_buffer_bytes(&packed));
    wf_buffer_fini(&packed);
    free(planned);
    free(state);
}

static void job(struct golden *golden, const struct wf_address *aggregate, const void *job,
                size_t size)
{
    const struct exam_job *given = job;
    ck_assert_uint_eq(size, sizeof *given);
    golden_say(golden, "job %s%s",
               given->kind == EXAM_JOB_PLAN   ? "plan"
               : given->kind == EXAM_JOB_GATE ? "gate"
                                              : "seed",
               given->repair ? ", all of it" : "");
    if (given->kind == EXAM_JOB_PLAN)
        plan(golden, aggregate, given->repair);
}

static void setup(void)
{
    struct wf_error error = {0};
    ck_assert_msg(exam_service_init(&service, WF_SOURCE_DIR "/deploy/exam/rules", &error) == 0,
                  "%s", error.text);
    service.store = mem_store_create(WF_EXAM);
    service.policy = (struct exam_policy){.respond_days = 5,
                                          .due_days = 21,
                                          .grace_days = 3,
                                          .attestation_hours = 72,
                                          .committee_members = 3,
                                          .calibration_percent = 5,
                                          .keep_text_days = 400};
}

static void teardown(void)
{
    wf_store_destroy(&service.store);
    exam_service_fini(&service);
}

static const char *const stories[] = {"exam", "exam_longest", "exam_calibration",
                                      "exam_late_email"};
START_LOOP_TEST(spec_6_a_story_is_told_as_it_was, 0, sizeof stories / sizeof stories[0])
{
    char path[200];
    const struct golden_program program = {.service = WF_EXAM,
                                           .context = &service,
                                           .policy = &service.policy,
                                           .handlers = exam_handlers,
                                           .handler_count = exam_handler_count,
                                           .store = service.store,
                                           .aside = exam_lay_aside,
                                           .job = job};
    (void)snprintf(path, sizeof path, WF_SOURCE_DIR "/tests/codec/golden/%s.txt", stories[_i]);
    golden_play(&program, path);
    if (_i == 0)
        golden_decoders(&program, WF_SOURCE_DIR "/tests/codec/decoders/exam.txt");
}
END_TEST

TEST_MAIN("stories", .before_each = setup, .after_each = teardown, .timeout = 60);
