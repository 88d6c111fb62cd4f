/* links: wf_exam_service */
/* Whose words the chief reader gets, and what becomes of their text. */
#include "check_main.h"
#include "paper_core.h"

#include <stdio.h>

static const struct exam_policy policy = {.keep_text_days = 400};
static struct paper paper;
static struct paper_event event;
static struct paper_effects effects;
static wf_time now;

static bool applies(enum paper_event_kind kind)
{
    event.kind = kind;
    effects = (struct paper_effects){0};
    return paper_step(&policy, &paper, &event, now, &paper, &effects).step == WF_APPLIED;
}

static struct paper_seat *add_sheet(bool counts)
{
    struct paper_seat *seat = &paper.seats[paper.seat_count++];
    *seat = (struct paper_seat){
        .round = paper.round, .state = PAPER_SEAT_LOCKED, .counted = counts, .has_feedback = true};
    (void)snprintf(seat->code, sizeof seat->code, "S%d", paper.seat_count % 100);
    (void)snprintf(seat->reader, sizeof seat->reader, "R%d", paper.seat_count % 100);
    return seat;
}

static void release(void)
{
    paper.state = PAPER_RESOLVED;
    paper.result.decided = event.agrees = true;
    paper.gate_at = now;
    event.resolution = paper.resolution + 1;
    ck_assert(applies(PAPER_EVENT_GATED));
}

static bool edits(enum paper_feedback_step action, const char *text)
{
    event.action = action;
    event.feedback_version = paper.feedback.version;
    (void)snprintf(event.feedback, sizeof event.feedback, "%s", text);
    return applies(PAPER_EVENT_FEEDBACK);
}

static bool sends_after(wf_time wait)
{
    now += wait;
    return applies(PAPER_EVENT_TICK) && effects.feedback;
}

static void setup(void)
{
    now = 20500 * WF_DAY;
    paper = (struct paper){.round = 1, .state = PAPER_IN_REVIEW};
    event = (struct paper_event){.by.roles = EXAM_CHIEF_READER, .marks = "R9"};
    add_sheet(true);
    add_sheet(true);
}

START_LOOP_TEST(only_the_sheets_that_counted_give_feedback, 0, 2)
{
    struct paper_seat *third = add_sheet(false), *left_out = add_sheet(false);
    left_out->avoids = true;
    paper.result.by_committee = _i;
    ck_assert(!paper_awaits_feedback(&paper) && !edits(PAPER_FEEDBACK_SAVE, "early"));
    release();
    ck_assert(paper_awaits_feedback(&paper) && paper_gives_feedback(paper.seats));
    ck_assert_int_eq(paper_gives_feedback(third), _i);
    ck_assert(!paper_gives_feedback(left_out));
    paper.seats[0].known = EXAM_KNOWN_YES;
    ck_assert(!paper_gives_feedback(paper.seats));
}
END_TEST

START_TEST(nothing_waits_if_no_reader_wrote_any)
{
    paper.seats[0].has_feedback = paper.seats[1].has_feedback = false;
    release();
    ck_assert(!paper_awaits_feedback(&paper) && !edits(PAPER_FEEDBACK_SEND, ""));
    ck_assert(edits(PAPER_FEEDBACK_SAVE, "own") && paper_awaits_feedback(&paper));
    ck_assert(edits(PAPER_FEEDBACK_SKIP, "") && !paper_awaits_feedback(&paper));
    ck_assert(!sends_after(WF_DAY));
}
END_TEST

START_TEST(only_a_chief_reader_who_did_not_read_it_edits_the_newest_text)
{
    release();
    strcpy(event.marks, "R9 R2");
    ck_assert(!edits(PAPER_FEEDBACK_SAVE, "one"));
    strcpy(event.marks, "R9");
    event.by.roles = EXAM_COMMITTEE | EXAM_COORDINATOR;
    ck_assert(!edits(PAPER_FEEDBACK_SAVE, "one"));
    event.by.roles = EXAM_CHIEF_READER;
    ck_assert(edits(PAPER_FEEDBACK_SAVE, "one"));
    event.action = PAPER_FEEDBACK_SEND; /* from a page that showed the text before */
    ck_assert(!applies(PAPER_EVENT_FEEDBACK));
}
END_TEST

START_TEST(an_approved_text_waits_and_goes_once_even_during_an_appeal)
{
    release();
    ck_assert(edits(PAPER_FEEDBACK_SAVE, "one") && edits(PAPER_FEEDBACK_SEND, ""));
    ck_assert(edits(PAPER_FEEDBACK_SAVE, "two") && !sends_after(WF_DAY));
    ck_assert(edits(PAPER_FEEDBACK_SEND, "") && !sends_after(WF_UNDO_WINDOW - 1));
    event.rescore = true;
    ck_assert(applies(PAPER_EVENT_APPEALED) && paper.round == 2);
    ck_assert_int_eq(paper_next_deadline(&policy, &paper), now + 1);
    ck_assert(sends_after(1) && !sends_after(WF_DAY) && !edits(PAPER_FEEDBACK_SEND, ""));
    ck_assert_str_eq(paper.feedback.text, "two");
}
END_TEST

/* A new reading up to its release.  Returns the seat of a reader who writes nothing. */
static struct paper_seat *read_on_appeal(bool is_earlier_kept)
{
    event.rescore = true;
    ck_assert(applies(PAPER_EVENT_APPEALED));
    struct paper_seat *seat = add_sheet(true);
    seat->has_feedback = false;
    paper.result.kept = is_earlier_kept;
    release();
    return seat;
}

enum progress { UNTOUCHED, DRAFTED, SKIPPED, APPROVED, GONE_OUT, PROGRESS_COUNT };

static void edit_until(enum progress progress)
{
    ck_assert(progress == UNTOUCHED || edits(PAPER_FEEDBACK_SAVE, "one"));
    ck_assert(progress != SKIPPED || edits(PAPER_FEEDBACK_SKIP, ""));
    ck_assert(progress < APPROVED || edits(PAPER_FEEDBACK_SEND, ""));
    ck_assert(progress != GONE_OUT || sends_after(WF_DAY));
}

/* Each row has the same outcome for both verdicts, which the chief reader must not learn. */
START_LOOP_TEST(an_appeal_loses_no_words, 0, 2 * PROGRESS_COUNT)
{
    enum progress progress = _i / 2;
    release();
    edit_until(progress);
    uint32_t version = paper.feedback.version;
    struct paper_seat *later = read_on_appeal(_i % 2);
    ck_assert(paper_gives_feedback(paper.seats) && paper_awaits_feedback(&paper));
    ck_assert_str_eq(paper.feedback.text,
                     progress == UNTOUCHED || progress == SKIPPED ? "" : "one");
    ck_assert_uint_eq(paper.feedback.version, version + 1);
    ck_assert(!paper.feedback.is_done && !sends_after(WF_DAY));
    later->has_feedback = true;
    ck_assert(paper_gives_feedback(later) && paper_awaits_feedback(&paper));
}
END_TEST

START_TEST(an_appeal_brings_back_no_reader_with_a_conflict)
{
    const struct paper_seat *uncounted = add_sheet(false);
    struct paper_seat *aside = add_sheet(true), *avoiding = add_sheet(true);
    release();
    paper.seats[1].known = EXAM_KNOWN_YES;
    aside->state = PAPER_SEAT_ASIDE;
    avoiding->avoids = true;
    read_on_appeal(false);
    ck_assert(paper_gives_feedback(paper.seats) && !paper_gives_feedback(&paper.seats[1]));
    ck_assert(!paper_gives_feedback(uncounted));
    ck_assert(!paper_gives_feedback(aside) && !paper_gives_feedback(avoiding));
}
END_TEST

static void score_again(void)
{
    paper.seats[0].is_late_doubt = true;
    strcpy(event.meta.from.id, "S1");
    ck_assert(applies(PAPER_EVENT_RESCORE));
}

/* Exam cannot know whether intake still holds a text back, so even one that has gone there is kept. */
START_LOOP_TEST(scoring_again_stops_the_text_and_keeps_it_as_a_draft, 0, PROGRESS_COUNT)
{
    bool has_text = _i != UNTOUCHED && _i != SKIPPED;
    release();
    edit_until(_i);
    score_again();
    ck_assert_int_eq(effects.withdraws, _i == GONE_OUT);
    ck_assert(!paper_takes_feedback(&paper) && !sends_after(WF_DAY));
    const struct paper_seat *rescorer = add_sheet(true);
    release();
    ck_assert_str_eq(paper.feedback.text, has_text ? "one" : "");
    ck_assert_int_eq(paper.feedback.is_earlier, has_text);
    ck_assert(paper_awaits_feedback(&paper) && !sends_after(WF_DAY));
    ck_assert(paper_gives_feedback(rescorer) && paper_gives_feedback(&paper.seats[1]));
    ck_assert(edits(PAPER_FEEDBACK_SAVE, "two") && !paper.feedback.is_earlier);
}
END_TEST

/* Earlier releases passed a paper by its middle scores, whatever its readers' verdicts were. */
START_TEST(a_recount_leaves_a_released_verdict)
{
    static const int32_t points[3][2] = {{5, 4}, {4, 3}, {7, 2}};
    paper.pack = (struct adjudicate_pack){
        .criteria_count = 2,
        .criteria = {{.max = 7, .weight = 1}, {.max = 5, .weight = 1, .floor = 3}},
        .total_max = 10,
        .pass_percent = 80,
        .cusp = ADJUDICATE_CUSP_SIDES,
        .combine = ADJUDICATE_COMBINE_MEDIAN};
    add_sheet(true);
    for (int32_t i = 0; i < 3; i++) {
        paper.seats[i].place = i + 1;
        memcpy(paper.seats[i].sheet.points, points[i], sizeof points[i]);
    }
    struct adjudicate_result result;
    paper_compare(&paper, &result);
    ck_assert_int_eq(result.path, ADJUDICATE_PATH_COMMITTEE_WANTED);
    release();
    ck_assert(applies(PAPER_EVENT_APPEALED) && paper.recounted);
    ck_assert(paper.state == PAPER_RESOLVED && paper.result.passed && paper.result.score == 900);
}
END_TEST

START_TEST(a_void_paper_keeps_no_draft)
{
    release();
    edit_until(APPROVED);
    score_again();
    ck_assert(applies(PAPER_EVENT_VOIDED) && !paper.feedback.text[0]);
}
END_TEST

START_LOOP_TEST(changing_or_dropping_an_approved_text_withdraws_it, 0, 2)
{
    release();
    ck_assert(edits(PAPER_FEEDBACK_SAVE, "one") && edits(PAPER_FEEDBACK_SEND, ""));
    ck_assert(sends_after(WF_DAY) && !effects.withdraws);
    ck_assert(_i ? edits(PAPER_FEEDBACK_SAVE, "two") : edits(PAPER_FEEDBACK_SKIP, ""));
    ck_assert(effects.withdraws && !effects.feedback && !sends_after(WF_DAY));
}
END_TEST

START_TEST(a_void_paper_sends_nothing)
{
    release();
    ck_assert(edits(PAPER_FEEDBACK_SAVE, "one") && edits(PAPER_FEEDBACK_SEND, ""));
    ck_assert(applies(PAPER_EVENT_VOIDED) && !sends_after(WF_DAY) && !paper.feedback.text[0]);
}
END_TEST

TEST_MAIN("feedback", .before_each = setup);
