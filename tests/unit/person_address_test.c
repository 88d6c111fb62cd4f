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

TEST_MAIN("person", .before_each = open_person, .after_each = close_person);
