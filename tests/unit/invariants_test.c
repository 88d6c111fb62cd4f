/* links: wf_intake_core wf_renewal ratings_kit */
/* The invariants of intake, renewal, and reference take a full record, and notice each kind of damage. */
#include "application_core.h"
#include "check_main.h"
#include "intake_paper_core.h"
#include "person_core.h"
#include "portal_core.h"
#include "ratings_core.h"
#include "reader_core.h"
#include "standing_core.h"

#include <string.h>

/* Each test has a sound `state` and its `holds`.  These change one member, and put it back. */
#define WITH(member, value, is_sound)                                                              \
    do {                                                                                           \
        typeof(state.member) kept = state.member;                                                  \
        state.member = value;                                                                      \
        expect(holds, &state, is_sound, #member " = " #value);                                     \
        state.member = kept;                                                                       \
    } while (0)
#define BREAKS(member, value)                                                                      \
    WITH(member, state.member, true);                                                              \
    WITH(member, value, false)
#define AT_MOST(member, max)                                                                       \
    WITH(member, max, true);                                                                       \
    WITH(member, (max) + 1, false)

typedef bool holds_f(const void *state, const char **broken);

static void expect(holds_f *holds, const void *state, bool is_sound, const char *change)
{
    const char *broken = NULL;
    bool does_hold = holds(state, &broken);
    ck_assert_msg(does_hold == is_sound, "%s: %s", change, broken ? broken : "not noticed");
    ck_assert(is_sound || broken);
}

START_TEST(of_an_application)
{
    static struct application_state state = {
        .state = APPLICATION_UNDER_REVIEW, .round = 1, .registration.association = "A"};
    holds_f *holds = application_is_valid;
    AT_MOST(entry_count, APPLICATION_ENTRIES);
    AT_MOST(fee_count, APPLICATION_FEES);
    AT_MOST(transcript_count, APPLICATION_TRANSCRIPTS);
    AT_MOST(provider_count, APPLICATION_PROVIDERS);
    AT_MOST(span_count, APPLICATION_SPANS);
    BREAKS(state, APPLICATION_STATE_COUNT);
    BREAKS(state, APPLICATION_NONE);
    BREAKS(pending.kind, PENDING_REVIEW);
    BREAKS(registration.association[0], 0);
    BREAKS(held_count, 1);
    BREAKS(early_count, 1);
    BREAKS(round, 0);
    BREAKS(state, APPLICATION_EMERGING);
    AT_MOST(rater_count, APPLICATION_RATERS);
    AT_MOST(reviewer_count, APPLICATION_REVIEWERS);
    state.state = APPLICATION_ENDORSED;
    BREAKS(due, 1);
    BREAKS(emerging, true);
}
END_TEST

START_TEST(of_a_person)
{
    static struct person_state state = {.state = PERSON_KNOWN};
    holds_f *holds = person_is_valid;
    AT_MOST(membership_count, PERSON_MEMBERSHIPS);
    AT_MOST(erasure_count, PERSON_ERASURES);
    AT_MOST(enrolment_count, PERSON_ENROLMENTS);
    AT_MOST(contact_count, PERSON_CONTACTS);
    AT_MOST(link_count, PERSON_LINKS);
    AT_MOST(other_count, PERSON_OTHERS);
    AT_MOST(portal_count, PERSON_PORTALS);
    AT_MOST(standing_count, PERSON_STANDINGS);
    AT_MOST(change_count, PERSON_CHANGES);
    AT_MOST(span_count, PERSON_SPANS);
    AT_MOST(known.claim_count, PERSON_CLAIMS);
    AT_MOST(known.hold_count, PERSON_ASSOCIATIONS);
    AT_MOST(activity_count, PERSON_ACTIVITIES);
    AT_MOST(joint_count, PERSON_JOINT);
    AT_MOST(name.length, PERSON_SEALED);
    AT_MOST(email.length, PERSON_SEALED);
    BREAKS(state, PERSON_JOINED);
    BREAKS(joined[0], 'p');
    BREAKS(key_due, 1);
    state.state = PERSON_NONE;
    BREAKS(link_count, 1);
    BREAKS(name.length, 1);
    BREAKS(email.length, 1);
    state.state = PERSON_ERASED;
    BREAKS(name.length, 1);
    BREAKS(email.length, 1);
    BREAKS(activity_count, 1);
    BREAKS(membership_count, 1);
}
END_TEST

START_TEST(of_a_portal)
{
    static struct portal_state state = {0};
    holds_f *holds = portal_is_valid;
    BREAKS(key_count, 1);
    BREAKS(token_count, 1);
    state.state = PORTAL_ACTIVE;
    AT_MOST(association_count, PORTAL_ASSOCIATIONS);
    AT_MOST(type_count, PORTAL_TYPES);
    AT_MOST(key_count, PORTAL_GOOD);
    AT_MOST(token_count, PORTAL_GOOD);
    AT_MOST(delivered, state.outcomes);
}
END_TEST

START_TEST(of_a_paper)
{
    static struct intake_paper_state state = {0};
    holds_f *holds = intake_paper_is_valid;
    AT_MOST(hit_count, INTAKE_PAPER_HITS);
    AT_MOST(token_count, INTAKE_PAPER_TOKENS);
    AT_MOST(person_count, INTAKE_PAPER_PEOPLE);
    AT_MOST(prompt_count, INTAKE_PAPER_PROMPTS);
    AT_MOST(excluded_count, INTAKE_PAPER_OPERATORS);
    BREAKS(answers.length, 1);
    BREAKS(text.sealed.length, 1);
    state.state = INTAKE_PAPER_GATHERING;
    state.answers.length = 1;
    state.due = 1;
    BREAKS(answers.length, 0);
    BREAKS(due, 0);
    BREAKS(state, INTAKE_PAPER_SEALED);
    BREAKS(state, INTAKE_PAPER_RESOLVED);
    BREAKS(state, INTAKE_PAPER_VOIDING);
    BREAKS(state, INTAKE_PAPER_VOID);
}
END_TEST

START_TEST(of_a_reader)
{
    static struct reader_state state = {0};
    holds_f *holds = reader_is_valid;
    AT_MOST(token_count, INTAKE_PAPER_TOKENS);
    AT_MOST(avoid_count, READER_AVOIDS);
    AT_MOST(enrolment.qualification_count, READER_QUALIFICATIONS);
    AT_MOST(enrolment.language_count, READER_LANGUAGES);
    AT_MOST(enrolment.span_count, READER_SPANS);
    BREAKS(state, READER_KNOWN);
    BREAKS(person[0], 'p');
}
END_TEST

START_TEST(of_a_standing)
{
    static struct standing state = {0};
    holds_f *holds = standing_is_valid;
    AT_MOST(replaced_count, STANDING_DESIGNATIONS_MAX);
    AT_MOST(returned_count, STANDING_DESIGNATIONS_MAX);
    AT_MOST(designation_count, STANDING_DESIGNATIONS_MAX);
    AT_MOST(payment_count, STANDING_PAYMENTS_MAX);
    AT_MOST(activity_count, STANDING_ACTIVITIES_MAX);
    AT_MOST(sanction_count, STANDING_SANCTIONS_MAX);
    AT_MOST(exception_count, STANDING_EXCEPTIONS_MAX);
    AT_MOST(cycle.reminders, WF_REMINDERS_MAX);
    AT_MOST(audit, STANDING_AUDIT_NEXT);
    BREAKS(phase, STANDING_STATE_COUNT);
    BREAKS(phase, STANDING_CURRENT);
    BREAKS(phase, STANDING_OPEN);
    BREAKS(phase, STANDING_GRACE);
    BREAKS(phase, STANDING_LEAVE);
    BREAKS(phase, STANDING_RETURNING);
    BREAKS(cycle.due, 1);
    BREAKS(leave_until, 1);
    BREAKS(audit_until, 1);
    BREAKS(return_on, 1);
}
END_TEST

START_TEST(of_ratings)
{
    static struct ratings_state state = {.applicant_id = "p",
                                         .request_count = 1,
                                         .requests = {{.number = 1,
                                                       .state = RATINGS_REQUESTED,
                                                       .rater_id = "r",
                                                       .form = "f",
                                                       .generation = 1,
                                                       .link_until = 1}}};
    holds_f *holds = ratings_are_valid;
    BREAKS(applicant_id[0], 0);
    BREAKS(request_count, -1);
    BREAKS(request_count, RATINGS_REQUESTS_MAX + 1);
    BREAKS(requests[0].number, 0);
    BREAKS(requests[0].state, RATINGS_UNKNOWN);
    BREAKS(requests[0].state, RATINGS_STATE_COUNT);
    BREAKS(requests[0].rater_id[0], 0);
    BREAKS(requests[0].form[0], 0);
    BREAKS(requests[0].generation, 0);
    BREAKS(requests[0].recommendation, WF_FORM_DO_NOT_RECOMMEND);
    BREAKS(requests[0].paper.length, 1);
    BREAKS(requests[0].change.length, 1);
    BREAKS(requests[0].link_until, 0);
    BREAKS(requests[0].link_until, WF_NEVER);
    BREAKS(requests[0].reminders, -1);
    AT_MOST(requests[0].reminders, WF_REMINDERS_MAX);
    AT_MOST(requests[0].promise, WF_FORM_PROMISE_FORM);
    state.requests[0].state = RATINGS_COMPLETED;
    state.requests[0].recommendation = WF_FORM_DO_NOT_RECOMMEND;
    state.requests[0].paper.length = 1;
    state.requests[0].answered_at = 1;
    AT_MOST(requests[0].paper.length, RATINGS_PAPER_MAX);
    AT_MOST(requests[0].recommendation, WF_FORM_DO_NOT_RECOMMEND);
    BREAKS(requests[0].paper.length, 0);
    BREAKS(requests[0].answered_at, 0);
    BREAKS(requests[0].late_letter[0], 'l');
}
END_TEST

TEST_MAIN("records");
