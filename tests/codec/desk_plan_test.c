/* links: ratings_kit wf_desk */
/* The largest sheet reaches exam whole.  services/desk/SPEC.md. */
#include "check_main.h"
#include "desk_service.h"
#include "plan_recorder.h"

/* The recorder has no jobs, and a report needs none. */
void wf_plan_perform(struct wf_plan *plan, const void *job, size_t size)
{
    (void)plan;
    (void)job;
    ck_abort_msg("a job of %zu bytes", size);
}

START_TEST(a_full_sheet_is_reported)
{
    static struct desk_seat_event event = {
        .kind = DESK_SEAT_EVENT_SUBMIT,
        .meta.self.id = "C1",
        .entered = {.score_count = WF_EXAM_CRITERIA_MAX,
                    .comment_count = WF_EXAM_COMMENTS_MAX,
                    .scores[WF_EXAM_CRITERIA_MAX - 1].points = 5,
                    .comments[WF_EXAM_COMMENTS_MAX - 1] = "last"}};
    static struct wf_plan plan;
    struct desk_seat_state seat = {0};
    struct desk_seat_effects effects = {.report = true};
    struct wf_error error = {0};
    plan_recorder_begin(&plan, 0, 1);
    ck_assert_int_eq(
        desk_seat_plan(NULL, &seat, &event, wf_applied(), &seat, &effects, &plan, &error), 0);
    Endorse__V1__SeatSubmitted *sheet = endorse__v1__seat_submitted__unpack(
        NULL, plan.sends[0].payload.length, plan.sends[0].payload.data);
    ck_assert_uint_eq(sheet->n_scores, WF_EXAM_CRITERIA_MAX);
    ck_assert_uint_eq(sheet->n_comments, WF_EXAM_COMMENTS_MAX);
    ck_assert_int_eq(sheet->scores[WF_EXAM_CRITERIA_MAX - 1]->points, 5);
    ck_assert_str_eq(sheet->comments[WF_EXAM_COMMENTS_MAX - 1], "last");
    endorse__v1__seat_submitted__free_unpacked(sheet, NULL);
    plan_recorder_end(&plan);
}
END_TEST

TEST_MAIN("sheets");
