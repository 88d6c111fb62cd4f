/* links: ratings_core ratings_kit */
/* The rules for the states and times of a rating request, and the domain's acceptance rows 2 and 3. */
#include "check_main.h"
#include "ratings_policy.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct ratings_state state;
static struct ratings_effects effects;
static struct ratings_event event;

static void setup(void)
{
    memset(&state, 0, sizeof state);
}

/* Steps; keeps the new state if it was applied. */
static struct wf_verdict step(wf_time now)
{
    static struct ratings_state after;
    memset(&after, 0, sizeof after);
    memset(&effects, 0, sizeof effects);
    struct wf_verdict verdict =
        ratings_step(ratings_policy_small(), &state, &event, now, &after, &effects);
    if (verdict.step == WF_APPLIED)
        state = after;
    return verdict;
}

static void fresh(enum ratings_event_kind kind, uint32_t request)
{
    memset(&event, 0, sizeof event);
    event.kind = kind;
    event.request = request;
    event.generation = 1;
}

static struct wf_verdict ask(uint32_t request, const char *rater, wf_time now)
{
    fresh(RATINGS_EVENT_ASKED, request);
    strcpy(event.rater_id, rater);
    strcpy(event.applicant_id, "P-1");
    strcpy(event.association, "PA");
    event.category = 5;
    event.age_line = 1;
    strcpy(event.form, "small");
    event.form_version = 3;
    return step(now);
}

static struct wf_verdict submit(uint32_t request, int not_enough, wf_time now)
{
    fresh(RATINGS_EVENT_SUBMITTED, request);
    event.answers = ratings_answers(not_enough);
    event.paper.length = 10;
    event.paper_bytes[0] = 1;
    return step(now);
}

static struct wf_verdict tick(wf_time now)
{
    fresh(RATINGS_EVENT_TICK, 0);
    return step(now);
}

static wf_time deadline(void)
{
    return ratings_next_deadline(ratings_policy_small(), &state);
}

START_TEST(a_new_raters_language_is_theirs_alone)
{
    ck_assert_int_eq(ask(1, "R-1", ratings_day(0)).step, WF_APPLIED);
    event.request = 2;
    strcpy(event.rater_id, "R-2");
    strcpy(event.language, "es");
    ck_assert_int_eq(step(ratings_day(0)).step, WF_APPLIED);
    ck_assert_str_eq(state.requests[1].language, "es");
    ck_assert_str_eq(state.requests[0].language, "");
}
END_TEST

START_TEST(domain_9_row_2_six_are_not_countable_five_count)
{
    ck_assert_int_eq(ask(1, "R-1", ratings_day(0)).step, WF_APPLIED);
    ck_assert_int_eq(ask(2, "R-2", ratings_day(0)).step, WF_APPLIED);
    ck_assert_int_eq(submit(1, 6, ratings_day(1)).step, WF_APPLIED);
    ck_assert_int_eq(state.requests[0].state, RATINGS_NOT_COUNTABLE);
    ck_assert_int_eq(state.requests[0].not_enough, 6);
    ck_assert(state.requests[0].valid_until == WF_NEVER);
    ck_assert_int_eq(effects.paper[0], RATINGS_PAPER_PUT); /* stored all the same */
    ck_assert_int_eq(submit(2, 5, ratings_day(1)).step, WF_APPLIED);
    ck_assert_int_eq(state.requests[1].state, RATINGS_COMPLETED);
}
END_TEST

START_TEST(domain_9_row_3_the_366th_day_is_too_late)
{
    (void)ask(1, "R-1", ratings_day(0));
    (void)submit(1, 0, ratings_day(0));
    ck_assert(deadline() == state.requests[0].valid_until);
    /* Answered on local day 0: day 365 is the last, whatever the time of day. */
    ck_assert_int_eq(tick(ratings_day(364)).step, WF_IGNORED);
    ck_assert_int_eq(tick(ratings_day(365) + 13 * WF_HOUR + 59 * WF_MINUTE).step, WF_IGNORED);
    ck_assert(deadline() == ratings_day(365) + 14 * WF_HOUR);
    ck_assert_int_eq(tick(ratings_day(366)).step, WF_APPLIED);
    ck_assert_int_eq(state.requests[0].state, RATINGS_EXPIRED);
    ck_assert(effects.report[0]);
    ck_assert(deadline() == WF_NEVER);
}
END_TEST

START_TEST(reminders_come_each_once_and_end_with_the_link)
{
    static const int days[] = {7, 14, 21};
    (void)ask(1, "R-1", ratings_day(0));
    ck_assert_int_eq(effects.mail[0], RATINGS_MAIL_REQUEST);
    for (int i = 0; i < 3; i++) {
        ck_assert(deadline() == ratings_day(days[i]) - WF_HOUR); /* 09:00; asked at 10:00 */
        ck_assert_int_eq(tick(deadline()).step, WF_APPLIED);
        ck_assert_int_eq(effects.mail[0], RATINGS_MAIL_REMINDER);
        ck_assert(!effects.report[0]);
        ck_assert_int_eq(effects.overdue[0],
                         i > 0); /* day 14 is the last in the first half of 30 */
    }
    ck_assert(deadline() == ratings_day(31) - 10 * WF_HOUR);
    ck_assert_int_eq(tick(deadline() - 1).step, WF_IGNORED);
    ck_assert_int_eq(tick(deadline()).step, WF_APPLIED);
    ck_assert_int_eq(state.requests[0].state, RATINGS_SILENT);
    ck_assert_int_eq(effects.mail[0], RATINGS_MAIL_NONE);
    ck_assert(deadline() == WF_NEVER);
}
END_TEST

START_TEST(reminders_missed_during_an_outage_are_one_mail)
{
    (void)ask(1, "R-1", ratings_day(0));
    ck_assert_int_eq(tick(ratings_day(15)).step, WF_APPLIED);
    ck_assert_int_eq(effects.mail[0], RATINGS_MAIL_REMINDER);
    ck_assert_int_eq(state.requests[0].reminders, 2);
    ck_assert_int_eq(tick(ratings_day(40)).step, WF_APPLIED);
    ck_assert_int_eq(state.requests[0].state, RATINGS_SILENT);
    ck_assert_int_eq(effects.mail[0], RATINGS_MAIL_NONE);
}
END_TEST

START_TEST(a_bounce_pauses_reminders_and_a_new_address_starts_anew)
{
    (void)ask(1, "R-1", ratings_day(0));
    ck_assert_int_eq(tick(ratings_day(7)).step, WF_APPLIED);
    fresh(RATINGS_EVENT_MAIL_FAILED, 1);
    ck_assert_int_eq(step(ratings_day(8)).step, WF_APPLIED);
    ck_assert_int_eq(state.requests[0].state, RATINGS_BOUNCED);
    ck_assert(deadline() == state.requests[0].link_until);
    ck_assert_int_eq(tick(ratings_day(15)).step, WF_IGNORED);
    fresh(RATINGS_EVENT_ADDRESS, 0);
    strcpy(event.rater_id, "R-1");
    ck_assert_int_eq(step(ratings_day(16)).step, WF_APPLIED);
    ck_assert_int_eq(state.requests[0].state, RATINGS_REQUESTED);
    ck_assert_uint_eq(state.requests[0].generation, 2);
    ck_assert_int_eq(effects.mail[0], RATINGS_MAIL_REQUEST);
    ck_assert(deadline() == ratings_day(23) - WF_HOUR);
    /* The bounce of the old link's mail, and the old link itself, do nothing any more. */
    fresh(RATINGS_EVENT_MAIL_FAILED, 1);
    ck_assert_int_eq(step(ratings_day(16)).step, WF_IGNORED);
    ck_assert_uint_eq(submit(1, 0, ratings_day(16)).reason, RATINGS_LINK_NOT_VALID);
    ck_assert_ptr_null(ratings_by_link(&state, 1, 1, ratings_day(16)));
    ck_assert_ptr_nonnull(ratings_by_link(&state, 1, 2, ratings_day(16)));
}
END_TEST

START_TEST(a_new_address_of_somebody_else_is_ignored)
{
    (void)ask(1, "R-1", ratings_day(0));
    fresh(RATINGS_EVENT_ADDRESS, 0);
    strcpy(event.rater_id, "R-9");
    ck_assert_int_eq(step(ratings_day(1)).step, WF_IGNORED);
    memset(event.rater_id, 0, sizeof event.rater_id); /* free places have no rater either */
    ck_assert_int_eq(step(ratings_day(1)).step, WF_IGNORED);
}
END_TEST

START_TEST(a_new_address_is_for_the_latest_request_alone)
{
    (void)ask(1, "R-1", ratings_day(0));
    ck_assert_int_eq(tick(state.requests[0].link_until).step, WF_APPLIED);
    ck_assert_int_eq(state.requests[0].state, RATINGS_SILENT);
    (void)ask(2, "R-1", ratings_day(35)); /* the same person, asked again */
    fresh(RATINGS_EVENT_ADDRESS, 0);
    strcpy(event.rater_id, "R-1");
    ck_assert_int_eq(step(ratings_day(36)).step, WF_APPLIED);
    ck_assert_int_eq(state.requests[0].state, RATINGS_SILENT);
    ck_assert_uint_eq(state.requests[1].generation, 2);
    ck_assert_int_eq(effects.mail[0], RATINGS_MAIL_NONE);
}
END_TEST

START_TEST(an_act_after_the_end_is_refused_before_any_tick)
{
    (void)ask(1, "R-1", ratings_day(0));
    wf_time end = state.requests[0].link_until;
    ck_assert_uint_eq(submit(1, 0, end).reason, RATINGS_LINK_NOT_VALID);
    ck_assert_ptr_null(ratings_by_link(&state, 1, 1, end));
    ck_assert_int_eq(ratings_due_on(ratings_policy_small(), &state, &state.requests[0]),
                     wf_date_from_civil((struct wf_civil){2026, 4, 1}));
    ck_assert_int_eq(submit(1, 0, end - 1).step, WF_APPLIED);
}
END_TEST

START_TEST(a_form_that_is_not_complete_is_refused_with_its_reason)
{
    (void)ask(1, "R-1", ratings_day(0));
    fresh(RATINGS_EVENT_SUBMITTED, 1);
    event.answers = ratings_answers(0);
    event.answers.count = 7;
    event.paper.length = 5;
    ck_assert_uint_eq(step(ratings_day(1)).reason, RATINGS_FORM_REASONS + WF_FORM_MISSING);
    event.kind = RATINGS_EVENT_DRAFT;
    ck_assert_int_eq(step(ratings_day(1)).step, WF_APPLIED);
    event.answers.rows[0].score = 9;
    ck_assert_uint_eq(step(ratings_day(1)).reason, RATINGS_FORM_REASONS + WF_FORM_OUT_OF_SCALE);
    event.problem = WF_FORM_UNKNOWN_ITEM;
    ck_assert_uint_eq(step(ratings_day(1)).reason, RATINGS_FORM_REASONS + WF_FORM_UNKNOWN_ITEM);
    strcpy(state.requests[0].form, "gone");
    ck_assert_uint_eq(step(ratings_day(1)).reason, RATINGS_FORM_UNKNOWN);
}
END_TEST

START_TEST(the_recommendation_decides_nothing)
{
    (void)ask(1, "R-1", ratings_day(0));
    fresh(RATINGS_EVENT_SUBMITTED, 1);
    event.answers = ratings_answers(0);
    event.answers.recommendation = WF_FORM_DO_NOT_RECOMMEND;
    event.paper.length = 5;
    ck_assert_int_eq(step(ratings_day(1)).step, WF_APPLIED);
    ck_assert_int_eq(state.requests[0].state, RATINGS_COMPLETED);
    ck_assert_int_eq(state.requests[0].recommendation, WF_FORM_DO_NOT_RECOMMEND);
}
END_TEST

/* One who answers `score` to every question. */
static void rate(uint32_t request, int32_t score, enum wf_form_recommendation recommendation)
{
    char rater[8];
    (void)snprintf(rater, sizeof rater, "R-%u", request);
    (void)ask(request, rater, ratings_day(0));
    fresh(RATINGS_EVENT_SUBMITTED, request);
    event.answers = ratings_answers(0);
    event.answers.recommendation = recommendation;
    for (int32_t i = 0; i < event.answers.count; i++)
        event.answers.rows[i].score = score;
    event.paper.length = 5;
    ck_assert_int_eq(step(ratings_day((int)request)).step, WF_APPLIED);
}

/* Cases 65 to 67: reviewers are told which rating to read, and nothing is decided by it. */
START_TEST(spec_2_7_who_does_not_recommend_is_marked)
{
    rate(1, 3, WF_FORM_RECOMMEND);
    ck_assert(!state.requests[0].marked);
    rate(2, 3, WF_FORM_DO_NOT_RECOMMEND);
    ck_assert(state.requests[1].marked && !state.requests[0].marked);
    ck_assert_int_eq(state.requests[1].state, RATINGS_COMPLETED);
    ck_assert(effects.report[1] && !effects.report[0]);
}
END_TEST

START_TEST(spec_2_7_two_points_below_the_others_is_marked)
{
    rate(1, 1, WF_FORM_RECOMMEND); /* there is nobody to compare with */
    ck_assert(!state.requests[0].marked);
    rate(2, 3, WF_FORM_RECOMMEND); /* the earlier one stands out only now, and is told again */
    ck_assert(state.requests[0].marked && !state.requests[1].marked);
    ck_assert(effects.report[0] && effects.report[1]);
    rate(3, 3, WF_FORM_RECOMMEND);
    ck_assert(state.requests[0].marked);
    ck_assert(!effects.report[0]);
    rate(4, 2, WF_FORM_RECOMMEND); /* the others' mean is 2.67 now */
    ck_assert(!state.requests[0].marked);
    ck_assert(effects.report[0]);
    ck_assert_int_eq(state.requests[0].means[0], 100);
}
END_TEST

START_TEST(spec_5_1_only_what_was_answered_is_read)
{
    (void)ask(1, "R-1", ratings_day(0));
    fresh(RATINGS_EVENT_READ, 0);
    ck_assert_uint_eq(step(ratings_day(1)).reason, RATINGS_NOT_ANSWERED);
    rate(2, 3, WF_FORM_RECOMMEND);
    fresh(RATINGS_EVENT_READ, 0);
    strcpy(event.reader, "V-1");
    ck_assert_int_eq(step(ratings_day(3)).step, WF_APPLIED);
    ck_assert(!ratings_may_read(&state.requests[0], "V-1", ratings_day(3)));
    ck_assert(ratings_may_read(&state.requests[1], "V-1", ratings_day(3) + 5 * WF_MINUTE));
    ck_assert(!ratings_may_read(&state.requests[1], "V-1", ratings_day(3) + 5 * WF_MINUTE + 1));
    ck_assert(!ratings_may_read(&state.requests[1], "", ratings_day(3)));
}
END_TEST

/* Promised by the form, allowed by the rule, and only without a waiver. */
START_TEST(spec_5_2_an_applicant_learns_no_more_than_was_promised)
{
    static const enum wf_form_promise expected[3][4] = {
        /* by the rule of today: nothing, reasons, the form; by the promise: unsaid, ... */
        {WF_FORM_PROMISE_NOTHING, WF_FORM_PROMISE_NOTHING, WF_FORM_PROMISE_NOTHING,
         WF_FORM_PROMISE_NOTHING},
        {WF_FORM_PROMISE_REASONS, WF_FORM_PROMISE_NOTHING, WF_FORM_PROMISE_REASONS,
         WF_FORM_PROMISE_REASONS},
        {WF_FORM_PROMISE_REASONS, WF_FORM_PROMISE_NOTHING, WF_FORM_PROMISE_REASONS,
         WF_FORM_PROMISE_FORM}};
    struct wf_policy_book *book = calloc(1, sizeof *book);
    struct ratings_policy policy = {book, ratings_policy_small()->forms};
    rate(1, 3, WF_FORM_RECOMMEND);
    for (int rule = 0; rule < 3; rule++) {
        memcpy(book, ratings_policy_small()->book, sizeof *book);
        book->associations[0].editions[0].waiver_disclosure = (enum wf_disclosure)rule;
        for (int promise = 0; promise < 4; promise++) {
            state.requests[0].waived = false;
            state.requests[0].promise = (enum wf_form_promise)promise;
            ck_assert_int_eq(
                ratings_applicant_learns(&policy, &state, &state.requests[0], ratings_day(1)),
                expected[rule][promise]);
            state.requests[0].waived = true;
            ck_assert_int_eq(
                ratings_applicant_learns(&policy, &state, &state.requests[0], ratings_day(1)),
                WF_FORM_PROMISE_NOTHING);
        }
    }
    free(book);
}
END_TEST

START_TEST(a_rater_keeps_their_language_when_the_category_is_corrected)
{
    (void)ask(1, "R-1", ratings_day(0));
    fresh(RATINGS_EVENT_BEGUN, 1);
    strcpy(event.language, "es");
    ck_assert_int_eq(step(ratings_day(0)).step, WF_APPLIED);
    (void)ask(2, "R-2", ratings_day(0));
    event.is_corrected = true;
    for (event.request = 3; event.request <= 4; event.request++) {
        strcpy(event.rater_id, event.request == 3 ? "R-1" : "R-2");
        ck_assert_int_eq(step(ratings_day(1)).step, WF_APPLIED);
    }
    ck_assert_str_eq(state.requests[2].language, "es");
    ck_assert_str_eq(state.requests[3].language, "");
}
END_TEST

START_TEST(a_request_keeps_its_items_when_the_category_is_corrected)
{
    struct wf_form *form = ratings_policy_small()->forms->all[0]->body;
    form->items[0].categories = 1u << 5;
    (void)ask(1, "R-1", ratings_day(0));
    event.is_corrected = true;
    event.request = 2;
    event.category = 2;
    strcpy(event.rater_id, "R-2");
    ck_assert_int_eq(step(ratings_day(0)).step, WF_APPLIED);
    ck_assert_int_eq(submit(1, 0, ratings_day(1)).step, WF_APPLIED);
    ck_assert_uint_eq(submit(2, 0, ratings_day(1)).reason,
                      RATINGS_FORM_REASONS + (int)WF_FORM_UNKNOWN_ITEM);
    form->items[0].categories = 0;
}
END_TEST

START_TEST(new_requests_are_checked)
{
    char rater[8] = "R-a";
    ck_assert_uint_eq(ask(0, "R-1", ratings_day(0)).reason, RATINGS_REQUEST_EXISTS);
    for (uint32_t i = 1; i <= RATINGS_REQUESTS_MAX; i++, rater[2]++)
        ck_assert_int_eq(ask(i, rater, ratings_day(0)).step, WF_APPLIED);
    ck_assert_uint_eq(ask(3, "R-z", ratings_day(0)).reason, RATINGS_REQUEST_EXISTS);
    ck_assert_uint_eq(ask(13, "R-z", ratings_day(0)).reason, RATINGS_TOO_MANY);
    state.request_count--;
    event.category = 4;
    ck_assert_uint_eq(step(ratings_day(0)).reason, RATINGS_APPLICATION_DIFFERS);
    strcpy(event.association, "Nowhere");
    ck_assert_uint_eq(step(ratings_day(0)).reason, RATINGS_ASSOCIATION_UNKNOWN);
    memset(&state, 0, sizeof state);
    strcpy(event.association, "PA");
    event.form[0] = '\0';
    ck_assert_uint_eq(step(ratings_day(0)).reason, RATINGS_FORM_UNKNOWN);
}
END_TEST

START_TEST(the_edition_of_the_link_judges)
{
    (void)ask(1, "R-1", ratings_day(290)); /* 2026-12-17: the old edition */
    (void)ask(2, "R-2", ratings_day(310)); /* 2027-01-06: the new one */
    ck_assert_int_eq(submit(1, 5, ratings_day(311)).step, WF_APPLIED);
    ck_assert_int_eq(state.requests[0].state, RATINGS_COMPLETED);
    ck_assert(state.requests[0].valid_until != WF_NEVER);
    ck_assert(deadline() == ratings_day(315) - WF_HOUR);
    ck_assert_int_eq(submit(2, 3, ratings_day(312)).step, WF_APPLIED);
    ck_assert_int_eq(state.requests[1].state, RATINGS_NOT_COUNTABLE);
    (void)ask(3, "R-3", ratings_day(320));
    (void)submit(3, 2, ratings_day(321));
    ck_assert(state.requests[2].valid_until == WF_NEVER);
}
END_TEST

START_TEST(a_request_survives_the_loss_of_its_policy)
{
    (void)ask(1, "R-1", ratings_day(0));
    strcpy(state.association, "Nowhere");
    ck_assert(deadline() == state.requests[0].link_until);
    ck_assert_uint_eq(submit(1, 0, ratings_day(1)).reason, RATINGS_ASSOCIATION_UNKNOWN);
    fresh(RATINGS_EVENT_ADDRESS, 0);
    strcpy(event.rater_id, "R-1");
    ck_assert_uint_eq(step(ratings_day(1)).reason, RATINGS_ASSOCIATION_UNKNOWN);
    ck_assert_int_eq(tick(ratings_day(10)).step, WF_IGNORED);
    ck_assert_int_eq(tick(deadline()).step, WF_APPLIED);
}
END_TEST

/* Whether the record still holds with this one value. */
#define HOLDS(member, value)                                                                       \
    (copy = state, copy.member = (value), ratings_are_valid(&copy, &broken))

START_TEST(each_invariant_breaks_alone)
{
    static struct ratings_state copy;
    const char *broken = NULL;
    (void)ask(1, "R-1", ratings_day(0));
    (void)ask(2, "R-2", ratings_day(0));
    (void)submit(2, 0, ratings_day(1));
    ck_assert(!HOLDS(request_count, -1) && !HOLDS(applicant_id[0], 0));
    ck_assert(!HOLDS(requests[0].number, 0) && !HOLDS(requests[0].number, 2));
    ck_assert(!HOLDS(requests[0].state, RATINGS_UNKNOWN) &&
              !HOLDS(requests[0].state, RATINGS_STATE_COUNT));
    ck_assert(!HOLDS(requests[0].rater_id[0], 0) && !HOLDS(requests[0].form[0], 0));
    ck_assert(!HOLDS(requests[0].generation, 0) && !HOLDS(requests[1].answered_at, 0));
    ck_assert(!HOLDS(requests[0].paper.length, 1) && !HOLDS(requests[1].paper.length, 0));
    ck_assert(HOLDS(requests[1].paper.length, RATINGS_PAPER_MAX) &&
              !HOLDS(requests[1].paper.length, RATINGS_PAPER_MAX + 1));
    ck_assert(HOLDS(requests[1].promise, WF_FORM_PROMISE_FORM) &&
              !HOLDS(requests[1].promise, WF_FORM_PROMISE_FORM + 1));
    ck_assert(!HOLDS(requests[1].change.length, 1) && !HOLDS(requests[1].late_letter[0], 'a'));
    ck_assert(!HOLDS(requests[0].link_until, ratings_day(0)) &&
              !HOLDS(requests[0].link_until, WF_NEVER));
    ck_assert(HOLDS(requests[0].reminders, WF_REMINDERS_MAX) &&
              !HOLDS(requests[0].reminders, WF_REMINDERS_MAX + 1) &&
              !HOLDS(requests[0].reminders, -1));
    state.requests[0].may_change = true;
    ck_assert(!HOLDS(requests[0].paper.length, 1));
    state.request_count = 0;
    ck_assert(HOLDS(applicant_id[0], 0));
}
END_TEST

START_TEST(spec_4_links_are_renewed_and_copied_up_to_their_limits)
{
    const wf_time now = ratings_day(1);
    struct ratings_request *request = &state.requests[0];
    (void)ask(1, "R-1", ratings_day(0));
    request->renewed_at = request->copied_at = now;
    request->renewals = 9;
    ck_assert_int_eq(ratings_renewal_refused(request, now + 10 * WF_MINUTE - 1),
                     RATINGS_LINK_JUST_SENT);
    ck_assert_int_eq(ratings_renewal_refused(request, now + 10 * WF_MINUTE), RATINGS_NO_REASON);
    request->renewals = 10;
    ck_assert_int_eq(ratings_renewal_refused(request, ratings_day(2)), RATINGS_LINK_NOT_VALID);
    ck_assert(ratings_may_read_link(&state, 1, now + 5 * WF_MINUTE));
    ck_assert(!ratings_may_read_link(&state, 1, now + 5 * WF_MINUTE + 1));
    ck_assert(!ratings_may_read_link(&state, 2, now));
    request->link_until = now;
    ck_assert(!ratings_may_read_link(&state, 1, now));
}
END_TEST

TEST_MAIN("rules", .before_each = setup);
