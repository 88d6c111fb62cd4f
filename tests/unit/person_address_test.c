/* links: intake_kit wf_intake wf_intake_core wf_policy wf_port wf_base */
/* A person's address, an exam reader's sign-in, and whose an imported record is. */
#include "application_script.h"
#include "check_main.h"
#include "person_look_up.h"

#include <stdio.h>
#include <string.h>

#define PORTAL "portal/MA"
#define STAFF "staff/One/staff.00000000000000000000"
#define IMPORT "operator/ann"

static struct application_script rules; /* for its associations One and Two */
static struct person_state state, before;
static struct person_effects effects;
static struct person_event event;

static void open_person(void)
{
    application_script_open(&rules);
    memset(&state, 0, sizeof state);
}
static void close_person(void)
{
    application_script_close(&rules);
}

static struct person_event *begin(enum person_event_id kind, const char *actor)
{
    memset(&event, 0, sizeof event);
    event.kind = kind;
    event.meta.self = wf_address_make(WF_INTAKE, "person", "p1");
    (void)snprintf(event.meta.actor, sizeof event.meta.actor, "%s", actor);
    return &event;
}

/* Returns the code of a refusal, or "". */
static const char *step(void)
{
    static struct person_state after;
    memset(&effects, 0, sizeof effects);
    before = state;
    person_test_look_up(&event, &state);
    struct wf_verdict verdict =
        person_step(&rules.policy, &state, &event, rules.now, &after, &effects);
    if (verdict.step == WF_APPLIED)
        state = after;
    return verdict.step == WF_REFUSED ? person_reasons[verdict.reason].code : "";
}

static bool has_effect(enum person_effect_id kind)
{
    for (int32_t i = 0; i < effects.count; i++) {
        if (effects.list[i].kind == kind)
            return true;
    }
    return false;
}

static void address(const char *actor, const char *sealed)
{
    begin(PERSON_EVENT_ADDRESS, actor)->is.sealed.length = (uint16_t)strlen(sealed);
    memcpy(event.is.sealed.bytes, sealed, strlen(sealed));
    ck_assert_str_eq(step(), "");
}

static const char *enroll(const char *actor)
{
    strcpy(begin(PERSON_EVENT_READER, actor)->is.reader.name, "READER");
    return step();
}

static const char *claim(const char *association)
{
    strcpy(begin(PERSON_EVENT_IMPORT_CLAIMED, IMPORT)->is.fact.association, association);
    return step();
}

static void bounce(wf_time sent_at)
{
    begin(PERSON_EVENT_BOUNCED, "")->is.sent_at = sent_at;
    (void)step();
}

START_TEST(a_late_bounce_of_the_former_address_does_not_silence_the_new_one)
{
    address(PORTAL, "first");
    bounce(rules.now);
    address(PORTAL, "second");
    ck_assert(!has_effect(PERSON_NOTIFY_FORMER));
    bounce(rules.now - 1);
    address(PORTAL, "third");
    ck_assert(has_effect(PERSON_NOTIFY_FORMER));
}
END_TEST

START_TEST(staff_cannot_give_a_reader_their_first_address)
{
    ck_assert_str_eq(claim("One"), "");
    ck_assert_str_eq(enroll(PORTAL), "");
    address(STAFF, "private");
    ck_assert_int_eq(state.sign_in.length, PERSON_NOWHERE);
    address(PORTAL, "private");
    ck_assert_int_eq(state.sign_in.length, 0);
    ck_assert(person_ends_sign_ins(&before, &state));
}
END_TEST

START_TEST(the_sign_in_outlasts_several_corrections_and_goes_with_an_erasure)
{
    ck_assert_str_eq(claim("One"), "");
    address(PORTAL, "own");
    ck_assert_str_eq(enroll(PORTAL), "");
    address(STAFF, "first");
    address(STAFF, "second");
    ck_assert_str_eq((const char *)state.sign_in.bytes, "own");
    address(STAFF, "own");
    ck_assert_int_eq(state.sign_in.length, 0);
    address(STAFF, "third");
    begin(PERSON_EVENT_ERASURE, IMPORT);
    ck_assert_str_eq(step(), "");
    ck_assert(state.sign_in.length == 0 && !has_effect(PERSON_NOTIFY_FORMER));
}
END_TEST

START_TEST(a_reader_of_an_earlier_release_is_their_keepers)
{
    address(PORTAL, "own");
    strcpy(state.reader, "READER");
    ck_assert_str_eq(enroll("portal/VA"), "reader-elsewhere");
    ck_assert_str_eq(enroll(PORTAL), "");
}
END_TEST

START_TEST(of_two_imports_at_once_the_second_is_refused)
{
    ck_assert_str_eq(claim("One"), "");
    ck_assert(person_has_portal(&state, IMPORT, "One"));
    ck_assert_str_eq(claim("Two"), "other-association");
    ck_assert_str_eq(claim("One"), "");
}
END_TEST

/* ---- corrections ---- */

#define SELF "self/One/p1"
#define ADDRESS (&state.known.corrections[PERSON_DETAIL_ADDRESS])

static const enum person_event_id detail_kinds[PERSON_DETAILS] = {
    PERSON_EVENT_NAME, PERSON_EVENT_ADDRESS, PERSON_EVENT_RESIDENCE, PERSON_EVENT_LANGUAGE,
    PERSON_EVENT_PROFILE};
static wf_time clock_ahead;

/* The values have two letters, so that "en" and "es" serve for every detail. */
static void fill(enum person_detail detail, const char *actor, const char *value, wf_time time)
{
    begin(detail_kinds[detail], actor)->meta.happened = time;
    event.sender.clock_ahead = clock_ahead;
    if (detail == PERSON_DETAIL_RESIDENCE) {
        strcpy(event.is.residence.region, value);
    } else if (detail == PERSON_DETAIL_LANGUAGE) {
        strcpy(event.is.language, value);
    } else if (detail == PERSON_DETAIL_PROFILE) {
        memcpy(event.is.profile.bytes, value, event.is.profile.length = 2);
    } else {
        memcpy(event.is.sealed.bytes, value, event.is.sealed.length = 2);
    }
}

/* Returns the detail's value afterward. */
static const char *say(enum person_detail detail, const char *actor, const char *value,
                       wf_time time)
{
    const void *values[PERSON_DETAILS] = {state.name.bytes, state.email.bytes, state.region,
                                          state.language, state.profile.bytes};
    if (state.state == PERSON_NONE)
        ck_assert_str_eq(claim("One"), "");
    fill(detail, actor, value, time);
    ck_assert_str_eq(step(), "");
    return values[detail];
}

static const char *say_address(const char *actor, const char *value, wf_time time)
{
    return say(PERSON_DETAIL_ADDRESS, actor, value, time);
}

static void correct_address(void)
{
    say_address(PORTAL, "en", 0);
    say_address(STAFF, "es", 0);
}

START_TEST(an_older_event_undoes_no_correction_and_a_later_one_is_noticed)
{
    for (enum person_detail detail = 0; detail < PERSON_DETAILS; detail++) {
        const struct person_correction *correction = &state.known.corrections[detail];
        bool is_own = detail == PERSON_DETAIL_LANGUAGE;
        say(detail, PORTAL, "en", rules.now - WF_DAY);
        say(detail, is_own ? SELF : STAFF, "es", 0);
        ck_assert_str_eq(say(detail, PORTAL, "en", rules.now - 1), "es");
        ck_assert(effects.count == 1 && effects.list[0].is_outdated && !correction->reversed_at);
        ck_assert_str_eq(say(detail, PORTAL, "en", is_own ? 0 : rules.now), "en");
        ck_assert(correction->reversed_at == rules.now);
        ck_assert_str_eq(correction->association, "One");
    }
}
END_TEST

START_TEST(a_sandbox_takes_a_portals_time_by_either_clock)
{
    clock_ahead = 30 * WF_DAY;
    wf_time real = rules.now - clock_ahead, ours = rules.now;
    correct_address();
    begin(PERSON_EVENT_MEMBERSHIP_VERIFIED, STAFF)->is.fact.until = 900;
    strcpy(event.is.fact.association, "One");
    event.sender.clock_ahead = clock_ahead;
    ck_assert_str_eq(step(), "");
    rules.now += WF_DAY;
    clock_ahead += WF_DAY;
    ck_assert_str_eq(say_address(PORTAL, "en", real - 1), "es");
    ck_assert_str_eq(say_address(PORTAL, "en", ours - 1), "es");
    ck_assert_str_eq(say_address(PORTAL, "en", real + 1), "en");
    for (int later = 0; later < 2; later++) {
        begin(PERSON_EVENT_MEMBERSHIP_EXPIRED, PORTAL)->is.fact.until = 801;
        strcpy(event.is.fact.association, "One");
        event.meta.happened = later ? real + 1 : real - 1;
        event.sender.clock_ahead = clock_ahead;
        ck_assert_str_eq(step(), "");
        ck_assert_int_eq(state.memberships[0].until, later ? 800 : 900);
    }
    clock_ahead = 0;
}
END_TEST

START_TEST(an_import_or_a_repeated_value_dates_nothing)
{
    say_address(PORTAL, "en", 0);
    say_address(STAFF, "en", 0);
    fill(PERSON_DETAIL_ADDRESS, STAFF, "es", 0);
    strcpy(event.meta.message_id, "bulk:1:1:import-1");
    ck_assert_str_eq(step(), "");
    ck_assert_str_eq(say_address(PORTAL, "en", rules.now - 1), "en");
    ck_assert(!ADDRESS->reversed_at);
}
END_TEST

START_TEST(only_a_correction_that_a_portal_agrees_with_moves_a_sign_in)
{
    correct_address();
    ck_assert_str_eq(enroll(PORTAL), "");
    say_address(STAFF, "fr", 0);
    say_address(PORTAL, "en", rules.now - 1);
    ck_assert_int_ne(state.sign_in.length, 0);
    say_address(PORTAL, "fr", rules.now - 1);
    ck_assert_int_eq(state.sign_in.length, 0);
}
END_TEST

START_TEST(a_new_portal_is_still_compared_but_brings_no_replaced_value_back)
{
    say_address(STAFF, "en", 0);
    say_address(STAFF, "es", 0);
    ck_assert_str_eq(say_address(PORTAL, "en", rules.now - 1), "es");
    say_address(PORTAL, "fr", rules.now - 1);
    ck_assert(state.known.claims[0].email_differs);
}
END_TEST

START_TEST(a_reversal_is_of_the_value_that_the_portal_had)
{
    static const struct {
        const char *steps; /* who, and the value's letter; the portal began with "a" */
        bool is_reversed;
    } lives[] = {{"Sb Pc", false},      {"Sb Pc Pa", false}, {"Sb Sc Pa", true},
                 {"Sb Pb Sc Pb", true}, {"Sb Sa Pa", false}, {"Sb Sa Sc Pa", true},
                 {"Sb Pa Pa", true},    {"Sb Pa Sb", false}, {"Sb Pa Pb", false},
                 {"Sb Pa Sb Pa", true}};
    for (size_t i = 0; i < sizeof lives / sizeof lives[0]; i++) {
        memset(&state, 0, sizeof state);
        say_address(PORTAL, "a", 0);
        for (size_t at = 0; at < strlen(lives[i].steps); at += 3)
            say_address(lives[i].steps[at] == 'S' ? STAFF : PORTAL,
                        (char[]){lives[i].steps[at + 1], 0}, 0);
        ck_assert_msg((ADDRESS->reversed_at != 0) == lives[i].is_reversed, "%s", lives[i].steps);
    }
}
END_TEST

static void accept_as(const char *actor)
{
    begin(PERSON_EVENT_REVERSAL_ACCEPTED, actor);
    ck_assert_str_eq(step(), "");
}

START_TEST(only_the_correcting_association_accepts_a_reversal)
{
    correct_address();
    say_address(PORTAL, "en", 0);
    begin(PERSON_EVENT_MEMBERSHIP_VERIFIED, PORTAL)->is.fact.until = 900;
    strcpy(event.is.fact.association, "Row");
    ck_assert_str_eq(step(), "");
    accept_as("staff/Row/staff.00000000000000000000");
    ck_assert(ADDRESS->reversed_at);
    accept_as(STAFF);
    ck_assert(!ADDRESS->reversed_at && ADDRESS->replaced.length == 0);
}
END_TEST

START_TEST(a_correction_outlasts_a_join)
{
    static struct person_state ended;
    correct_address();
    ended = state;
    strcpy(ended.joined, "p1");
    memset(&state, 0, sizeof state);
    say(PERSON_DETAIL_NAME, PORTAL, "en", 0);
    begin(PERSON_EVENT_SAID, "")->joined = ended;
    event.meta.from = wf_address_make(WF_INTAKE, "person", "p2");
    ck_assert_str_eq(step(), "");
    ck_assert_str_eq(say_address(PORTAL, "en", rules.now - 1), "es");
    say_address(PORTAL, "en", rules.now);
    ck_assert(ADDRESS->reversed_at);
}
END_TEST

START_TEST(an_erasure_removes_the_replaced_value)
{
    static const struct person_correction none[PERSON_DETAILS];
    correct_address();
    say_address(PORTAL, "en", 0);
    strcpy(begin(PERSON_EVENT_ERASURE, IMPORT)->is.erasure.association, "One");
    ck_assert_str_eq(step(), "");
    ck_assert(state.state == PERSON_KNOWN && !ADDRESS->reversed_at &&
              ADDRESS->replaced.length == 0);
    begin(PERSON_EVENT_ERASURE, IMPORT);
    ck_assert_str_eq(step(), "");
    ck_assert_mem_eq(state.known.corrections, none, sizeof none);
}
END_TEST

TEST_MAIN("person", .before_each = open_person, .after_each = close_person);
