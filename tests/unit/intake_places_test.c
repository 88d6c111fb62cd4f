/* links: intake_kit wf_intake wf_intake_core wf_runtime wf_policy wf_wire wf_port wf_base */
/* What a file waits for and who can move it, on the day when that changes and beside it. */
#include "application_briefs.h"
#include "application_policies.h"
#include "check_main.h"

#include <glib.h>

enum { TODAY = 20500, LATE = TODAY - EXAM_LATE_DAYS };
#define AGO(days) ((wf_time)(TODAY - (days)) * WF_DAY)

static struct read_asked asked;
static struct read_brief *b;

static void begin(enum application_state_id state)
{
    static struct intake intake;
    intake.policy.book = application_policies_create();
    asked = (struct read_asked){.intake = &intake,
                                .association = intake.policy.book->associations,
                                .now = AGO(0),
                                .today = TODAY};
    b = g_malloc0(sizeof *b + 3 * sizeof b->reviewers[0] + sizeof(struct read_exam));
    b->state = state;
    b->category = 2; /* It takes three ratings. */
    b->since = AGO(10);
    b->registered_on = b->submitted_on = TODAY - 10;
    b->tally.last = WF_NO_DATE;
}

static void end(void)
{
    free((void *)asked.intake->policy.book);
    g_free(b);
}

static void expect(const char *wanted, int line)
{
    struct read_progress place = read_progress_of(&asked, b);
    g_autofree char *told =
        g_strdup_printf("%s %s %d", place.wait, place.side, TODAY - (int)(place.since / WF_DAY));
    ck_assert_msg(strcmp(told, wanted) == 0, "line %d: %s", line, told);
}
/* Each line changes the file further.  The text has what it waits for, for whom, and for how many days so far. */
#define THEN(wanted, ...) (__VA_ARGS__, expect(wanted, __LINE__))

START_TEST(a_file_with_its_applicant)
{
    begin(APPLICATION_REGISTERED);
    THEN("applicant applicant 180", b->since = AGO(180) + 1);
    THEN("long me 180", b->since--);
    THEN("applicant applicant 180", b->due = AGO(-1));
    THEN("long me 180", b->due = WF_NEVER);
    THEN("applicant applicant 180", b->due = 0, b->is_answer_held = true);
    THEN("applicant applicant 180", b->is_answer_held = false, b->followed_at = AGO(30));
    THEN("statement me 180", b->bar = SANCTION_STATEMENT_OWED);
    THEN("statement applicant 180", b->followed_at++);
    THEN("statement me 180", b->by_hand = true);
    THEN("notice me 2", b->noticed_at = AGO(2));
    THEN("held  180", b->is_held = true);
    THEN("ready me 12", b->is_held = false, b->noticed_at = b->bar = 0, b->since = AGO(10),
         b->registered_on = TODAY - 12);
    THEN("ready me 10", b->state = APPLICATION_EMERGING);
    THEN("applicant applicant 10", b->state = APPLICATION_MORE_INFORMATION, b->answer_by = TODAY);
    THEN("late-answer me 10", b->answer_by--);
    THEN("late-answer me 10", b->ratings = 1, b->rated_at[0] = AGO(10), b->rated_at[1] = AGO(1));
    THEN("answered me 5", b->rated_at[0] = AGO(5));
    THEN("answered me 5", b->state = APPLICATION_DEFERRED);
    THEN("late-answer me 10", b->by_hand = false);
    THEN("late-answer me 10", b->trouble = RATING_IS_SILENT, b->troubled_since = AGO(10) - 1);
    THEN("silent me 10", b->troubled_since++);
    THEN("answered me 3", b->added_at = b->unreached_at = AGO(3));
    THEN("rater rater 7", b->needs.ratings = true, b->awaited = 2, b->awaited_since = AGO(7));
    THEN("silent me 10", b->awaited = 1);
    THEN("silent me 10", b->awaited = 0, b->ratings = 3);
    THEN("answered me 3", b->by_applicant = true);
    THEN("provider me 10",
         b->question_count = 1); /* The zeros behind the brief are such a question. */
    THEN("answered me 3", b->question_count = 0);
    THEN("untold me 3", b->unreached_at++);
    end();
}
END_TEST

START_TEST(a_file_in_review)
{
    begin(APPLICATION_UNDER_REVIEW);
    struct read_reviewer *all = b->reviewers;
    THEN("reviewer reviewer 90", b->reviewer_count = 3, b->since = AGO(90));
    THEN("slow-review me 91", b->since--);
    THEN("reviewer reviewer 91", all[0].due = TODAY);
    THEN("late-review me 91", all[0].due--);
    THEN("slow-review me 91", all[0].is_refused = true);
    THEN("gone me 91", asked.association++); /* There, two reviewers take turns. */
    THEN("late-review me 91", all[0].is_refused = false, all[1].is_refused = true);
    THEN("gone me 91", b->reviewer_count = 2);
    THEN("assignment me 91", b->reviewer_count = 1);
    THEN("decision me 91", b->is_contested = true);
    THEN("decision me 4", b->tally.decided = 1, b->tally.last = TODAY - 4);
    end();
}
END_TEST

START_TEST(a_file_that_has_enough_reviews_but_not_all)
{
    begin(APPLICATION_UNDER_REVIEW);
    struct read_reviewer *all = b->reviewers;
    b->reviewer_count = 3; /* The second is a portal's. */
    all[0] = (struct read_reviewer){.by_staff = true, .decision = DECIDES_APPROVE};
    all[2] = (struct read_reviewer){.by_staff = true, .due = TODAY + 1};
    b->tally = (struct application_tally){
        .decided = 1, .of[DECIDES_APPROVE] = 1, .last = TODAY - 4, .asked = 2, .awaited = 1};
    THEN("reviewer reviewer 10", b->is_contested = true);
    THEN("reviewer reviewer 10", b->is_contested = false);
    THEN("last-review me 10", all[2].due--);
    THEN("last-review me 10", all[2].due--);
    THEN("gone me 10", all[2].is_refused = true);
    THEN("decision me 4", all[2].has_left = true, b->tally.awaited = 0);
    end();
}
END_TEST

START_TEST(a_file_with_the_exam_office)
{
    begin(APPLICATION_EXAM_ELIGIBLE);
    b->has_exam = true;
    struct application_exam *exam = &((struct read_exam *)read_exam_of(b))->exam;
    THEN("exam-office me 10", exam->step = EXAM_ELIGIBLE);
    THEN("sitting exam 10", exam->step = EXAM_SCHEDULED, exam->sitting_on = TODAY,
         exam->part_one = EXAM_OPEN);
    THEN("exam-results me 1", exam->sitting_on--);
    THEN("exam-results exam 13", asked.has_registrar = true, exam->sitting_on = LATE + 1);
    THEN("exam-results me 14", exam->sitting_on--);
    THEN("exam-results exam 2", exam->step = EXAM_FAILED, exam->owed_on = TODAY - 2);
    THEN("exam-held me 14", exam->owed_on = 0, exam->ready_on = LATE);
    THEN("sitting exam 10", exam->ready_on++);
    THEN("exam-office me 10", exam->retake_parts = EXAM_ONE, exam->retake_on = LATE);
    THEN("sitting exam 10", exam->retake_on++);
    THEN("exam-held me 13", asked.has_registrar = false);
    THEN("exam-office me 10", exam->ready_on = 0);
    end();
}
END_TEST

TEST_MAIN("all", .timeout = 60);
