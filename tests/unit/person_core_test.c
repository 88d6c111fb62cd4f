/* links: intake_witness intake_kit wf_intake wf_intake_core wf_policy wf_port wf_base */
/* Persons: who may say what, links and what goes out over them, standings. */
#include "application_script.h"
#include "check_main.h"
#include "links_core.h"
#include "person_codec.h"
#include "person_look_up.h"
#include "person_rules.h"
#include "wf_messages.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct application_script rules; /* for its associations One, Row and Two */
static struct person_state *state, *after;
static struct person_effects effects;
static struct wf_verdict verdict;

static void open_person(void)
{
    application_script_open(&rules);
    state = calloc(1, sizeof *state);
    after = calloc(1, sizeof *after);
    ck_assert(state && after);
}
static void close_person(void)
{
    application_script_close(&rules);
    free(state);
    free(after);
}

static struct person_event event_of(enum person_event_id kind, const char *actor)
{
    struct person_event event = {.kind = kind};
    event.meta.self = wf_address_make(WF_INTAKE, "person", "p1");
    (void)snprintf(event.meta.actor, sizeof event.meta.actor, "%s", actor);
    if (kind == PERSON_EVENT_SAID)
        event.meta.from = wf_address_make(WF_INTAKE, "person", "p2");
    return event;
}

/* What is stored is the state: every step reads back what it wrote. */
static void assert_stored(void)
{
    struct wf_fields fields = {0};
    struct wf_error error = {0};
    struct person_state *read = calloc(1, sizeof *read);
    ck_assert_ptr_nonnull(read);
    person_write(state, &fields);
    ck_assert_msg(person_read(&fields, read, &error) == 0, "%s", error.text);
    ck_assert_mem_eq(read, state, sizeof *read);
    wf_fields_fini(&fields);
    free(read);
}

static void step(struct person_event *event)
{
    const char *broken = "";
    memset(after, 0, sizeof *after);
    memset(&effects, 0, sizeof effects);
    person_test_look_up(event, state);
    verdict = person_step(&rules.policy, state, event, rules.now, after, &effects);
    if (verdict.step == WF_APPLIED)
        *state = *after;
    ck_assert_msg(person_is_valid(state, &broken), "%s", broken);
    ck_assert(person_next_deadline(&rules.policy, state) == WF_NEVER);
    ck_assert(verdict.step == WF_APPLIED || effects.count == 0);
    assert_stored();
}

static void assert_refused(enum person_reason_id reason)
{
    ck_assert_int_eq(verdict.step, WF_REFUSED);
    ck_assert_str_eq(person_reasons[verdict.reason].code, person_reasons[reason].code);
}

static unsigned count_effects(enum person_effect_id kind)
{
    unsigned count = 0;
    for (int32_t i = 0; i < effects.count; i++)
        count += effects.list[i].kind == kind;
    return count;
}

static void say_address(const char *actor, uint8_t content)
{
    struct person_event event = event_of(PERSON_EVENT_ADDRESS, actor);
    event.is.sealed.length = 50;
    memset(event.is.sealed.bytes, content, 50);
    step(&event);
}

static void say_membership(const char *association, wf_date until)
{
    struct person_event event = event_of(PERSON_EVENT_MEMBERSHIP_VERIFIED, "portal/A");
    (void)snprintf(event.is.fact.association, sizeof event.is.fact.association, "%s", association);
    event.is.fact.until = until;
    event.is.fact.bought = WF_NO_DATE;
    step(&event);
}

static void say_link(const char *application, int32_t role, bool ended)
{
    struct person_event event = event_of(PERSON_EVENT_LINKED, "");
    (void)snprintf(event.is.linked.link.application, sizeof event.is.linked.link.application, "%s",
                   application);
    (void)snprintf(event.is.linked.link.association, sizeof event.is.linked.link.association,
                   "One");
    (void)snprintf(event.is.linked.portal, sizeof event.is.linked.portal, "portal/A");
    event.is.linked.link.role = role;
    event.is.linked.ended = ended;
    step(&event);
}

static void say_enrolled(const char *association, wf_date until)
{
    struct person_event event = event_of(PERSON_EVENT_ENROLLED, "portal/A");
    (void)snprintf(event.is.enrolment.association, sizeof event.is.enrolment.association, "%s",
                   association);
    event.is.enrolment.category = 6;
    event.is.enrolment.age_line = 1;
    event.is.enrolment.until = until;
    step(&event);
}

static void say_standing(const char *association, int32_t category, int32_t status)
{
    struct person_event event = event_of(PERSON_EVENT_STANDING_CHANGED, "");
    (void)snprintf(event.is.standing.association, sizeof event.is.standing.association, "%s",
                   association);
    event.is.standing.category = category;
    event.is.standing.age_line = 1;
    event.is.standing.status = status;
    event.is.standing.renewal_due = WF_NO_DATE;
    step(&event);
}

START_TEST(the_first_portal_keeps_the_person)
{
    say_address("portal/A", 1);
    ck_assert_int_eq(verdict.step, WF_APPLIED);
    ck_assert_str_eq(state->keeper, "portal/A");
    struct person_event event = event_of(PERSON_EVENT_RESIDENCE, "portal/B");
    step(&event);
    assert_refused(PERSON_REASON_OTHER_PORTAL);
    say_address("portal/B", 2);
    ck_assert_uint_eq(state->email.bytes[0], 1);
    ck_assert_str_eq(state->keeper, "portal/A");
}
END_TEST

START_TEST(an_operator_s_word_makes_nobody_the_keeper)
{
    say_address("operator/o1", 1);
    ck_assert_int_eq(verdict.step, WF_APPLIED);
    ck_assert_str_eq(state->keeper, "");
    person_remember_portal(state, "One", "operator/o1"); /* as their import does */
    say_membership("One", 100);
    ck_assert_str_eq(state->keeper, "portal/A");
    say_address("operator/o1", 3);
    assert_refused(PERSON_REASON_OTHER_PORTAL);
}
END_TEST

START_TEST(a_link_does_not_make_its_portal_the_keeper)
{
    say_link("MA-1", LINKED_RATER, false);
    ck_assert_str_eq(state->keeper, "");
    say_address("portal/B", 2);
    ck_assert_int_eq(verdict.step, WF_APPLIED);
    ck_assert_str_eq(state->keeper, "portal/B");
}
END_TEST

START_TEST(an_applicant_hears_of_her_membership)
{
    say_link("MA-1", LINKED_APPLICANT, false);
    ck_assert_uint_eq(count_effects(PERSON_FACTS), 1); /* what is known now */
    say_membership("One", 100);
    ck_assert_uint_eq(count_effects(PERSON_FACTS), 1);
    ck_assert_uint_eq(count_effects(PERSON_PASS_MEMBERSHIP), 1);
    say_membership("Two", 100);
    ck_assert_uint_eq(count_effects(PERSON_FACTS), 0);
    ck_assert_uint_eq(count_effects(PERSON_PASS_MEMBERSHIP), 1);
    ck_assert_int_eq(person_membership_at(state, "One")->until, 100);
    ck_assert_ptr_null(person_membership_at(state, "Row"));
}
END_TEST

struct membership_told {
    const char *actor;
    bool is_expiry;
    wf_date until; /* the last day */
    int days_ago;
};

/* Follows the effects as a standing does, and checks that it ends with the record's date. */
static void tell_membership(const struct membership_told *told, wf_date *at_standing)
{
    struct person_event event = event_of(told->is_expiry ? PERSON_EVENT_MEMBERSHIP_EXPIRED
                                                         : PERSON_EVENT_MEMBERSHIP_VERIFIED,
                                         told->actor);
    strcpy(event.is.fact.association, "One");
    event.is.fact.until = told->until + told->is_expiry;
    event.meta.happened = rules.now - told->days_ago * WF_DAY;
    step(&event);
    ck_assert_int_eq(verdict.step, WF_APPLIED);
    for (int32_t i = 0; i < effects.count; i++) {
        const struct person_effect *one = &effects.list[i];
        if (one->kind == PERSON_PASS_MEMBERSHIP && (one->until < *at_standing) == (one->index != 0))
            *at_standing = one->until;
    }
    ck_assert_int_eq(person_membership_at(state, "One")->until, *at_standing);
}

START_TEST(spec_3_4_a_portal_s_memberships_give_one_date_in_any_order)
{
    static const struct {
        struct membership_told told[3];
        wf_date until;
    } lives[] = {
        {{{"portal/A", false, 100, 9}, {"portal/A", false, 300, 8}, {"portal/A", false, 200, 7}},
         300},
        {{{"portal/A", false, 100, 9}, {"portal/A", true, 100, 8}, {"portal/A", false, 300, 7}},
         300},
        {{{"portal/A", false, 100, 9}, {"portal/A", false, 300, 8}, {"portal/A", true, 200, 7}},
         200}};
    static const int orders[][3] = {{0, 1, 2}, {0, 2, 1}, {1, 0, 2},
                                    {1, 2, 0}, {2, 0, 1}, {2, 1, 0}};
    for (int i = 0; i < 3 * 6; i++) {
        wf_date at_standing = WF_NO_DATE;
        memset(state, 0, sizeof *state);
        for (int k = 0; k < 3; k++)
            tell_membership(&lives[i / 6].told[orders[i % 6][k]], &at_standing);
        ck_assert_msg(at_standing == lives[i / 6].until, "life %d, order %d", i / 6, i % 6);
    }
}
END_TEST

START_TEST(spec_3_4_a_correction_to_an_earlier_date_counts_everywhere)
{
    const struct membership_told mistyped = {"portal/A", false, 900, 9};
    wf_date at_standing = WF_NO_DATE;
    tell_membership(&mistyped, &at_standing);
    tell_membership(&(struct membership_told){"staff/One/robin", false, 100, 0}, &at_standing);
    ck_assert_int_eq(at_standing, 100);
    tell_membership(&mistyped, &at_standing);
    ck_assert(at_standing == 100 && count_effects(PERSON_NOTIFY_UNCHANGED) == 1);
}
END_TEST

static void say_contact(const char *actor, const char *phone, const char *postal, bool removes)
{
    struct person_event event = event_of(PERSON_EVENT_CONTACT, actor);
    strcpy(event.is.contact.texts.association, "One");
    (void)snprintf(event.is.contact.texts.phone, sizeof event.is.contact.texts.phone, "%s", phone);
    (void)snprintf(event.is.contact.texts.postal, sizeof event.is.contact.texts.postal, "%s",
                   postal);
    event.is.contact.removes = removes;
    step(&event);
}

START_TEST(spec_3_16_only_a_form_removes_a_phone_number_or_an_address)
{
    say_contact("staff/One/robin", "555", "", false);
    say_contact("staff/One/robin", "", "Elm", false);
    ck_assert_str_eq(person_contact_at(state, "One")->phone, "555");
    say_contact("staff/Two/sam", "666", "", true);
    assert_refused(PERSON_REASON_OTHER_ASSOCIATION);
    say_contact("staff/One/robin", "", "Elm", true);
    ck_assert(!state->contacts[0].phone[0] && strcmp(state->contacts[0].postal, "Elm") == 0);
    say_contact("staff/One/robin", "", "", true);
    ck_assert_int_eq(state->contact_count, 0);
}
END_TEST

START_TEST(spec_3_8_hours_of_both_records_count_once_and_none_is_lost)
{
    const struct person_activity course = {"h1", 1, 600, .from = 100, .until = 100};
    struct person_event said = event_of(PERSON_EVENT_SAID, "");
    *state = (struct person_state){PERSON_KNOWN, .activity_count = 1, .activities = {course}};
    said.same_hours = true;
    said.joined = (struct person_state){
        PERSON_JOINED, .joined = "p1", .activity_count = 3,
        .activities = {{"h1", 1, 200, .from = 90, .until = 90}, course, course}};
    strcpy(said.joined.activities[1].id, "h2");
    strcpy(said.joined.activities[2].id, "h3");
    step(&said);
    ck_assert_int_eq(state->activity_count, 3);
    ck_assert_str_eq(state->activities[1].id, "h1.002");
    ck_assert_str_eq(state->activities[2].id, "h3");
    /* Without anyone's word, only the same ID shows that two entries are one. */
    *state = (struct person_state){PERSON_KNOWN, .activity_count = 1, .activities = {course}};
    said.same_hours = false;
    said.joined.activities[0] = course;
    step(&said);
    ck_assert_int_eq(state->activity_count, 3);
    ck_assert_str_eq(state->activities[1].id, "h2");
}
END_TEST

START_TEST(a_membership_that_ended_on_a_day_lasted_to_the_day_before)
{
    struct person_event event = event_of(PERSON_EVENT_MEMBERSHIP_EXPIRED, "portal/A");
    say_membership("One", 200);
    (void)snprintf(event.is.fact.association, sizeof event.is.fact.association, "One");
    event.is.fact.until = 100;
    step(&event);
    ck_assert_int_eq(person_membership_at(state, "One")->until, 99);
}
END_TEST

START_TEST(a_rater_s_new_address_reaches_each_of_her_ratings)
{
    say_link("MA-1", LINKED_RATER, false);
    ck_assert_uint_eq(count_effects(PERSON_FACTS), 1); /* now she can be asked */
    say_link("MA-2", LINKED_RATER, false);
    say_link("MA-3", LINKED_APPLICANT, false);
    say_address("portal/A", 1);
    ck_assert_uint_eq(count_effects(PERSON_ADDRESS_MOVED), 2);
    say_link("MA-1", LINKED_RATER, true);
    say_address("portal/A", 2);
    ck_assert_uint_eq(count_effects(PERSON_ADDRESS_MOVED), 1);
    ck_assert_str_eq(state->links[effects.list[0].index].application, "MA-2");
}
END_TEST

/* Returns whether the event changed the record.  The time is in hours from now; NO_TIME: it has none. */
enum { NO_TIME = 1000000 };
static bool say_at(enum person_event_id kind, const char *actor, int hours, char content)
{
    struct person_event event = event_of(kind, actor);
    event.meta.happened = hours == NO_TIME ? 0 : rules.now + hours * WF_HOUR;
    if (kind == PERSON_EVENT_RESIDENCE) {
        event.is.residence.region[0] = content;
    } else if (kind == PERSON_EVENT_PROFILE) {
        event.is.profile.length = 1;
        event.is.profile.bytes[0] = (uint8_t)content;
    } else {
        event.is.sealed.length = 50;
        memset(event.is.sealed.bytes, content, 50);
    }
    step(&event);
    ck_assert_int_eq(verdict.step, WF_APPLIED);
    bool is_notified = count_effects(PERSON_NOTIFY_UNCHANGED) == 1 && effects.count == 1;
    int stored = kind == PERSON_EVENT_RESIDENCE ? state->region[0]
                 : kind == PERSON_EVENT_PROFILE ? state->profile.bytes[0]
                 : kind == PERSON_EVENT_NAME    ? state->name.bytes[0]
                                                : state->email.bytes[0];
    ck_assert_int_eq(stored == content, !is_notified || effects.list[0].index == 0);
    return !is_notified;
}

START_TEST(spec_3_2_a_keepers_changes_count_by_their_times)
{
    static const enum person_event_id kinds[] = {PERSON_EVENT_NAME, PERSON_EVENT_ADDRESS,
                                                 PERSON_EVENT_RESIDENCE, PERSON_EVENT_PROFILE};
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        ck_assert(say_at(kinds[i], "portal/A", -8, 'a')); /* older than the last of another kind */
        ck_assert(!say_at(kinds[i], "portal/A", -9, 'b'));
        ck_assert(say_at(kinds[i], "portal/A", -8, 'c'));
        ck_assert(!say_at(kinds[i], "portal/A", -6, 'c')); /* a repeat, whose time counts */
        ck_assert(!say_at(kinds[i], "portal/A", -7, 'd'));
        ck_assert(say_at(kinds[i], "portal/A", NO_TIME, 'e'));
        ck_assert(!say_at(kinds[i], "portal/A", -7, 'f'));
        ck_assert(say_at(kinds[i], "portal/A", 24, 'g'));
        ck_assert(!say_at(kinds[i], "portal/A", 0, 'h'));
        ck_assert(say_at(kinds[i], "portal/A", 26, 'i'));
        ck_assert(!say_at(kinds[i], "portal/A", 25, 'j'));
        ck_assert(say_at(kinds[i], "portal/A", 0, 'k')); /* the time on record was a mistake */
    }
    *state = (struct person_state){.state = PERSON_KNOWN, .known = state->known}; /* no keeper */
    ck_assert(say_at(PERSON_EVENT_RESIDENCE, "portal/B", -5, 'l'));
    ck_assert(say_at(PERSON_EVENT_PROFILE, "portal/B", -5, 'm'));
}
END_TEST

/* Everything that a portal may say twice: the second time nobody hears of it but the portal. */
static void say_again(struct person_event *event)
{
    step(event);
    ck_assert_int_eq(verdict.step, WF_APPLIED);
    ck_assert_uint_eq(count_effects(PERSON_NOTIFY_UNCHANGED), 0);
    step(event);
    ck_assert_int_eq(verdict.step, WF_APPLIED);
    ck_assert_int_eq(effects.count, 1);
    ck_assert_int_eq(effects.list[0].kind, PERSON_NOTIFY_UNCHANGED);
}

START_TEST(spec_3_2_what_is_said_again_changes_nothing)
{
    struct person_event event = event_of(PERSON_EVENT_ADDRESS, "portal/A");
    say_link("MA-1", LINKED_RATER, false);
    say_link("MA-2", LINKED_APPLICANT, false);
    say_link("MA-3", LINKED_REVIEWER, false);
    say_link("paper-1", LINKED_PAPER, false);
    event.is.sealed.length = 50;
    say_again(&event);
    event.kind = PERSON_EVENT_NAME;
    say_again(&event);
    event = event_of(PERSON_EVENT_PROFILE, "portal/A");
    event.is.profile.length = 60;
    say_again(&event);
    event = event_of(PERSON_EVENT_RESIDENCE, "portal/A");
    strcpy(event.is.residence.region, "US-MA");
    say_again(&event);
    event = event_of(PERSON_EVENT_MEMBERSHIP_VERIFIED, "portal/A");
    strcpy(event.is.fact.association, "One");
    event.is.fact.until = 100;
    say_again(&event);
    event.kind = PERSON_EVENT_MEMBERSHIP_EXPIRED;
    say_again(&event);
    event = event_of(PERSON_EVENT_ENROLLED, "portal/A");
    strcpy(event.is.enrolment.association, "One");
    say_again(&event);
    event = event_of(PERSON_EVENT_VERIFIED, "portal/A");
    event.is.verified = (struct person_span){"One", 2, 1, 10, WF_NO_DATE, true, ""};
    say_again(&event);
    event = event_of(PERSON_EVENT_ACTIVITY, "portal/A");
    event.is.activity = (struct person_activity){.id = "h1", .topic = 1, .training = 100};
    say_again(&event);
}
END_TEST

START_TEST(a_reviewer_hears_whether_she_is_enrolled)
{
    say_link("MA-1", LINKED_REVIEWER, false);
    ck_assert_uint_eq(count_effects(PERSON_FACTS), 1);
    say_enrolled("Two", 100);
    ck_assert_uint_eq(count_effects(PERSON_FACTS), 0);
    say_enrolled("One", 100);
    ck_assert_uint_eq(count_effects(PERSON_FACTS), 1);
    ck_assert_int_eq(person_enrolment_at(state, "One")->until, 100);
    say_enrolled("One", WF_NO_DATE);
    ck_assert_int_eq(state->enrolment_count, 2);
    ck_assert_int_eq(person_enrolment_at(state, "One")->until, WF_NO_DATE);
}
END_TEST

START_TEST(a_link_comes_and_goes_once)
{
    say_link("MA-1", LINKED_RATER, true);
    ck_assert_int_eq(verdict.step, WF_IGNORED);
    say_link("MA-1", LINKED_RATER, false);
    say_link("MA-1", LINKED_RATER, false);
    ck_assert_int_eq(state->link_count, 1);
    say_link("MA-1", LINKED_APPLICANT, false);
    ck_assert_int_eq(state->link_count, 2);
    say_link("MA-1", LINKED_RATER, true);
    ck_assert_int_eq(state->link_count, 1);
    ck_assert_int_eq(state->links[0].role, LINKED_APPLICANT);
}
END_TEST

/* ---- a busy supervisor ---- */

enum { BUSY = 2000 };
static struct page_state pages[PERSON_PAGES], page_after;
static struct page_effects page_effects;

/* What the person told in the last step reaches her page. */
static void step_page(int32_t page, const struct page_event *event)
{
    const char *broken = "";
    memset(&page_after, 0, sizeof page_after);
    memset(&page_effects, 0, sizeof page_effects);
    if (page_step(NULL, &pages[page], event, 0, &page_after, &page_effects).step == WF_APPLIED)
        pages[page] = page_after;
    ck_assert_msg(page_state_is_valid(&pages[page], &broken), "%s", broken);
}

static struct page_event page_event_of(int number, int32_t role, bool ended)
{
    struct page_event event = {.person = "p1", .ended = ended};
    event.meta.message = WF_MESSAGE_LINKS_TOLD;
    (void)snprintf(event.link.application, sizeof event.link.application, "MA-%d", number);
    strcpy(event.link.association, "One");
    event.link.role = role;
    return event;
}

/* Once for each application: on the person or on one page. */
static int linked(int number, int32_t role, bool ended)
{
    struct page_event event = page_event_of(number, role, ended);
    say_link(event.link.application, role, ended);
    ck_assert_int_eq(verdict.step, WF_APPLIED);
    for (int32_t i = 0; i < effects.count; i++) {
        if (effects.list[i].kind == PERSON_KEEP_ON_PAGE)
            step_page(effects.list[i].index, &event);
    }
    return (int)count_effects(PERSON_FACTS);
}

static unsigned heard(uint32_t roles, bool moved)
{
    struct page_event event = {.person = "p1", .roles = roles, .moved = moved};
    unsigned told = 0;
    event.meta.message = WF_MESSAGE_LINKS_TOLD;
    for (int32_t page = 0; page < PERSON_PAGES; page++) {
        step_page(page, &event);
        told += (unsigned)page_effects.count;
    }
    return told;
}

START_TEST(spec_3_3_two_thousand_applications_hear_of_one_person)
{
    memset(pages, 0, sizeof pages);
    for (int i = 0; i < BUSY; i++)
        ck_assert_int_eq(linked(i, i % 2 ? LINKED_RATER : LINKED_PROVIDER, false), 1);
    ck_assert_int_eq(state->link_count, PERSON_OWN_LINKS);
    say_address("portal/A", 1);
    ck_assert_uint_eq(count_effects(PERSON_NOTIFY_PAGES), 1);
    ck_assert_uint_eq(count_effects(PERSON_ADDRESS_MOVED) + heard(0, true), BUSY / 2);
    say_standing("One", 6, 1);
    ck_assert_uint_eq(count_effects(PERSON_FACTS) +
                          heard(1u << LINKED_RATER | 1u << LINKED_PROVIDER, false),
                      BUSY);
    say_link("own", LINKED_APPLICANT, false); /* there is room for her own */
    ck_assert_int_eq(state->link_count, PERSON_OWN_LINKS + 1);
    for (int i = 0; i < BUSY; i++)
        ck_assert_int_eq(linked(i, i % 2 ? LINKED_RATER : LINKED_PROVIDER, true), 0);
    ck_assert_int_eq(state->link_count, 1);
    ck_assert_uint_eq(heard(~0u, true), 0);
}
END_TEST

START_TEST(spec_3_3_a_full_page_goes_on_in_the_next)
{
    struct page_event event;
    memset(pages, 0, sizeof pages);
    for (int i = 0; i < PAGE_LINKS; i++) {
        event = page_event_of(i, LINKED_RATER, false);
        step_page(0, &event);
        ck_assert_int_eq(page_effects.count, 0);
    }
    event = page_event_of(PAGE_LINKS, LINKED_RATER, false);
    step_page(0, &event);
    ck_assert_int_eq(page_effects.list[0].kind, PAGE_PASS_ON);
    event = page_event_of(PAGE_LINKS, LINKED_RATER, true);
    step_page(0, &event);
    ck_assert_int_eq(page_effects.list[0].kind, PAGE_PASS_ON);
    event = (struct page_event){.person = "p1", .roles = 1u << LINKED_RATER};
    event.meta.message = WF_MESSAGE_LINKS_TOLD;
    step_page(0, &event);
    ck_assert_int_eq(page_effects.count, PAGE_LINKS + 1);
}
END_TEST

START_TEST(own_applications_are_bounded)
{
    char application[16];
    for (int i = 0; i < PERSON_LINKS; i++) {
        (void)snprintf(application, sizeof application, "MA-%d", i);
        say_link(application, LINKED_APPLICANT, false);
        ck_assert_int_eq(verdict.step, WF_APPLIED);
    }
    say_link("one-too-many", LINKED_APPLICANT, false);
    assert_refused(PERSON_REASON_LINKS_FULL);
}
END_TEST

START_TEST(facts_of_a_standing_name_a_known_association)
{
    struct person_event event = event_of(PERSON_EVENT_STANDING_FACT, "portal/A");
    step(&event);
    assert_refused(PERSON_REASON_ASSOCIATION_MISSING);
    (void)snprintf(event.is.fact.association, sizeof event.is.fact.association, "Nowhere");
    step(&event);
    assert_refused(PERSON_REASON_ASSOCIATION_UNKNOWN);
    (void)snprintf(event.is.fact.association, sizeof event.is.fact.association, "One");
    step(&event);
    ck_assert_uint_eq(count_effects(PERSON_PASS_ON), 1);
    memset(event.meta.self.id, 'p', 61);
    step(&event);
    assert_refused(PERSON_REASON_PERSON_ID_LONG);
    say_enrolled("Nowhere", WF_NO_DATE);
    assert_refused(PERSON_REASON_ASSOCIATION_UNKNOWN);
}
END_TEST

/* Of the first standing that is told. */
static const char *told_portal(void)
{
    for (int32_t i = 0; i < effects.count; i++) {
        if (effects.list[i].kind == PERSON_NOTIFY_STANDING)
            return effects.list[i].portal;
    }
    return "";
}

START_TEST(a_standing_is_told_to_the_portals_of_its_applications)
{
    say_standing("One", 2, 1);
    ck_assert_int_eq(effects.count, 0); /* nobody has ever spoken of her */
    say_address("portal/K", 1);
    say_standing("One", 2, 2);
    ck_assert_uint_eq(count_effects(PERSON_NOTIFY_STANDING), 1);
    ck_assert_str_eq(told_portal(), "portal/K");
    say_link("MA-0", LINKED_RATER, false); /* whom she rates is not told of her standing */
    say_standing("One", 2, 1);
    ck_assert_str_eq(told_portal(), "portal/K");
    say_link("MA-1", LINKED_APPLICANT, false);
    say_link("MA-1", LINKED_APPLICANT, true);
    say_standing("One", 2, 1);
    ck_assert_uint_eq(count_effects(PERSON_NOTIFY_STANDING), 1);
    ck_assert_str_eq(told_portal(), "portal/A");
    say_standing("Two", 2, 1);
    ck_assert_str_eq(told_portal(), "portal/K");
    ck_assert_int_eq(state->standing_count, 2);
    say_standing("One", 3, 1);
    ck_assert_int_eq(state->standing_count, 3);
}
END_TEST

START_TEST(spec_3_6_a_verified_endorsement_withdrawn)
{
    struct person_event event = event_of(PERSON_EVENT_VERIFIED, "portal/A");
    event.is.verified = (struct person_span){"One", 6, 1, 100, WF_NO_DATE, true, ""};
    step(&event);
    event.kind = PERSON_EVENT_VERIFIED_WITHDRAWN;
    event.is.verified.category = 5;
    step(&event);
    assert_refused(PERSON_REASON_SPAN_UNKNOWN);
    event.is.verified.category = 6;
    step(&event);
    ck_assert_int_eq(verdict.step, WF_APPLIED);
    ck_assert_int_eq(state->span_count, 0);
    step(&event);
    assert_refused(PERSON_REASON_SPAN_UNKNOWN);
}
END_TEST

START_TEST(spec_3_6_hours_of_before_are_asked_about_again)
{
    state->state = PERSON_KNOWN;
    state->activity_count = 3;
    for (int i = 0; i < 3; i++)
        state->activities[i] = (struct person_activity){.rsc = 100, .from = 10, .until = 10};
    strcpy(state->activities[0].provider, "s1");
    strcpy(state->activities[2].provider, "s1");
    say_address("portal/A", 1);
    ck_assert_uint_eq(count_effects(PERSON_ASK_PROVIDER), 1);
    say_address("portal/A", 2);
    ck_assert_uint_eq(count_effects(PERSON_ASK_PROVIDER), 0);
}
END_TEST

static struct person_event joining(const char *other)
{
    struct person_event event = event_of(PERSON_EVENT_JOINING, "");
    event.meta.from = wf_address_make(WF_INTAKE, "person", other);
    strcpy(event.is.join.person, other);
    strcpy(event.is.join.portal, "portal/A");
    return event;
}

/* Two portals' events name the same two records, each the other way round, at once: one of them goes on. */
START_TEST(spec_3_8_records_that_ended_in_each_other)
{
    static const struct {
        const char *other;
        enum person_state_id state;
    } rows[] = {{"a1", PERSON_JOINED}, {"z1", PERSON_KNOWN}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct person_event event = joining(rows[i].other);
        memset(state, 0, sizeof *state);
        step(&event);
        ck_assert_int_eq(state->state, PERSON_JOINED);
        event.kind = PERSON_EVENT_SAID;
        memset(&event.is, 0, sizeof event.is);
        event.joined.state = PERSON_JOINED;
        strcpy(event.joined.joined, "p1");
        step(&event);
        ck_assert_int_eq(state->state, rows[i].state);
    }
}
END_TEST

/* Its end would be told to the record that goes on, which knows of no sanction. */
START_TEST(spec_3_8_a_record_under_a_sanction_goes_on)
{
    for (int32_t status = STANDING_ACTIVE; status <= PERSON_SANCTIONED; status++) {
        struct person_event event = joining("p2");
        memset(state, 0, sizeof *state);
        state->state = PERSON_KNOWN;
        state->standing_count = 1;
        strcpy(state->standings[0].association, "One");
        state->standings[0].status = status;
        step(&event);
        ck_assert_int_eq(verdict.step, status >= PERSON_ON_LEAVE ? WF_REFUSED : WF_APPLIED);
    }
}
END_TEST

START_TEST(spec_3_3_a_rating_against_them_outlasts_its_application_and_a_join)
{
    struct person_event link = event_of(PERSON_EVENT_LINKED, "");
    struct person_event said = event_of(PERSON_EVENT_SAID, "");
    link.is.linked.link = (struct person_link){"a1", "One", LINKED_APPLICANT};
    step(&link);
    link.is.linked.ended = link.is.linked.is_opposed = true;
    step(&link);
    ck_assert(state->link_count == 0 && state->opposed_count == 1);
    said.joined = *state;
    said.joined.state = PERSON_JOINED;
    strcpy(said.joined.joined, "p1");
    link.is.linked.is_opposed = false; /* its ratings were deleted */
    step(&link);
    ck_assert_int_eq(state->opposed_count, 0);
    step(&said);
    ck_assert_str_eq(state->opposed[0].application, "a1");
}
END_TEST

static void link_from(const char *kind, const char *application, bool ended)
{
    struct person_event link = event_of(PERSON_EVENT_LINKED, "");
    link.meta.from = wf_address_make(WF_INTAKE, kind, "x");
    link.is.linked.link = (struct person_link){.association = "One", .role = LINKED_APPLICANT};
    strcpy(link.is.linked.link.application, application);
    link.is.linked.ended = ended;
    step(&link);
}

static bool has_effect(enum person_effect_id kind)
{
    bool has = false;
    for (int32_t i = 0; i < effects.count; i++)
        has |= effects.list[i].kind == kind;
    return has;
}

START_TEST(spec_3_8_the_applications_of_joined_records_keep_one_order)
{
    struct person_event said = event_of(PERSON_EVENT_SAID, "");
    link_from("application", "own", false);
    said.joined = (struct person_state){PERSON_JOINED, .joined = "p1", .joint_count = 1,
                                        .joint = {{"theirs", "One", LINKED_APPLICANT}}};
    said.meta.from = wf_address_make(WF_INTAKE, "person", "p2");
    step(&said);
    link_from("application", "own-later", false);
    ck_assert(has_effect(PERSON_SEND_OTHERS));
    link_from("person", "theirs-later", false);
    ck_assert_int_eq(state->link_count, 2);
    const struct person_link last = state->joint[3];
    const char *const order[] = {"own", "theirs", "own-later"};
    for (size_t i = 0; i < 3; i++) {
        ck_assert_str_eq(person_earlier_application(state, &last), order[i]);
        link_from(i == 1 ? "person" : "application", order[i], true);
        ck_assert(has_effect(PERSON_SEND_OTHERS));
    }
    ck_assert_str_eq(person_earlier_application(state, &last), "");

    struct person_event ending = joining("p0");
    step(&ending);
    link_from("person", "theirs-later", true);
    ck_assert(has_effect(PERSON_PASS_LINK) && state->joint_count == 0);
}
END_TEST

START_TEST(spec_3_8_a_joined_record_reads_no_exams)
{
    for (int i = 0; i < 4; i++) { /* bit 0: she reads, bit 1: the other record does */
        struct person_event event = event_of(PERSON_EVENT_SAID, "");
        memset(state, 0, sizeof *state);
        state->state = PERSON_KNOWN;
        strcpy(state->reader, i & 1 ? "r1" : "");
        event.joined.state = PERSON_JOINED;
        strcpy(event.joined.joined, "p1");
        strcpy(event.joined.reader, i & 2 ? "r2" : "");
        step(&event);
        ck_assert_int_eq(count_effects(PERSON_END_READER), i == 3);
        ck_assert_str_eq(state->reader, i & 1 ? "r1" : event.joined.reader);
    }
}
END_TEST

/* An operator brought her in for One: a portal that speaks for it keeps her, no other. */
START_TEST(spec_3_2_an_import_waits_for_the_portal_of_its_association)
{
    struct person_event event = event_of(PERSON_EVENT_STANDING_FACT, "operator/o1");
    strcpy(event.is.fact.association, "One");
    event.is.fact.imports = true;
    step(&event);
    event = event_of(PERSON_EVENT_RESIDENCE, "portal/B");
    strcpy(event.is.residence.region, "US-MA");
    step(&event);
    event = event_of(PERSON_EVENT_MEMBERSHIP_VERIFIED, "portal/B");
    strcpy(event.is.fact.association, "Two");
    event.is.fact.until = 100;
    step(&event);
    ck_assert_str_eq(state->keeper, "");
    say_membership("One", 100);
    ck_assert_str_eq(state->keeper, "portal/A");
}
END_TEST

START_TEST(spec_3_12_staff_change_only_their_own_people)
{
    say_address("portal/B", 1);
    say_link("app-1", LINKED_RATER, false); /* naming a rater does not take them from there */
    say_address("staff/One/robin", 2);
    assert_refused(PERSON_REASON_OTHER_ASSOCIATION);
    say_address("staff/Two/sam", 3);
    ck_assert_uint_eq(count_effects(PERSON_NOTIFY_STAFF_ACT), 1);
    ck_assert_int_eq(state->email.bytes[0], 3);
    ck_assert_str_eq(state->keeper, "portal/B");
}
END_TEST

START_TEST(spec_3_12_a_record_entered_by_hand_is_the_association_s)
{
    say_address("staff/One/robin", 1);
    ck_assert_str_eq(state->keeper, "");
    ck_assert(person_is_imported(state));
    say_address("staff/Two/sam", 2);
    assert_refused(PERSON_REASON_OTHER_ASSOCIATION);
}
END_TEST

START_TEST(spec_3_4_only_an_ended_membership_makes_room)
{
    wf_date today = wf_time_to_utc_date(rules.now);
    say_address("portal/A", 1);
    for (int i = 0; i < PERSON_MEMBERSHIPS; i++) {
        struct person_membership *one = &state->memberships[state->membership_count++];
        (void)snprintf(one->association, sizeof one->association, "A%02d", i);
        one->until = today + (i != 5);
    }
    say_membership("One", today + 100);
    assert_refused(PERSON_REASON_MEMBERSHIPS_FULL);
    rules.now += WF_DAY;
    say_membership("One", today + 100);
    ck_assert(person_membership_at(state, "One") && person_membership_at(state, "A15"));
    ck_assert_ptr_null(person_membership_at(state, "A05"));
}
END_TEST

START_TEST(spec_3_4_only_ended_enrollments_make_room)
{
    wf_date today = wf_time_to_utc_date(rules.now);
    say_address("portal/A", 1);
    for (int i = 0; i < PERSON_ENROLMENTS; i++) {
        struct person_enrolment *one = &state->enrolments[state->enrolment_count++];
        (void)snprintf(one->association, sizeof one->association, "A%03d", i);
        one->until = i == 9 ? WF_NO_DATE : today + (i == 5);
    }
    say_enrolled("One", WF_NO_DATE);
    assert_refused(PERSON_REASON_ENROLMENTS_FULL);
    rules.now += WF_DAY;
    say_enrolled("One", WF_NO_DATE);
    ck_assert_int_eq(state->enrolment_count, 3);
    ck_assert(person_enrolment_at(state, "One") && person_enrolment_at(state, "A005") &&
              person_enrolment_at(state, "A009"));
}
END_TEST

START_TEST(spec_3_4_only_an_ended_standing_makes_room)
{
    say_address("portal/A", 1);
    for (int i = 0; i < PERSON_STANDINGS; i++) {
        struct person_standing *one = &state->standings[state->standing_count++];
        (void)snprintf(one->association, sizeof one->association, "A%02d", i);
        one->status = STANDING_ACTIVE;
    }
    say_standing("One", 1, STANDING_ACTIVE);
    assert_refused(PERSON_REASON_STANDINGS_FULL);
    state->standings[5].status = PERSON_LAPSED;
    say_standing("One", 1, STANDING_ACTIVE);
    ck_assert_str_eq(state->standings[PERSON_STANDINGS - 1].association, "One");
    for (int i = 0; i < PERSON_STANDINGS; i++)
        ck_assert_int_eq(state->standings[i].status, STANDING_ACTIVE);
}
END_TEST

START_TEST(spec_3_6_the_period_that_ended_first_makes_room)
{
    say_address("portal/A", 1);
    for (int i = 0; i < PERSON_SPANS; i++) {
        struct person_span *one = &state->spans[state->span_count++];
        (void)snprintf(one->association, sizeof one->association, "A%02d", i);
        one->until = i % 2 ? 15000 + abs(i - 5) : WF_NO_DATE;
    }
    say_standing("One", 1, STANDING_ACTIVE);
    ck_assert_str_eq(state->spans[PERSON_SPANS - 1].association, "One");
    for (int i = 0; i < PERSON_SPANS; i++)
        ck_assert_str_ne(state->spans[i].association, "A05");
}
END_TEST

static struct person_event said_by_other(void)
{
    struct person_event event = event_of(PERSON_EVENT_SAID, "");
    memset(&event.is, 0, sizeof event.is);
    strcpy(event.joined.joined, "p1");
    say_address("portal/A", 1);
    return event;
}

START_TEST(a_join_keeps_the_later_end_and_each_period_once)
{
    static const wf_date ends[][3] = {{30000, 30001, 30001},
                                      {30001, 30000, 30001},
                                      {WF_NO_DATE, 30000, WF_NO_DATE},
                                      {30000, WF_NO_DATE, WF_NO_DATE}};
    static const struct person_span spans[] = {
        {"One", 1, 1, 9, 99, false, ""}, {"Two", 1, 1, 9, 99, false, ""},
        {"One", 2, 1, 9, 99, false, ""}, {"One", 1, 2, 9, 99, false, ""},
        {"One", 1, 1, 8, 99, false, ""}, {"One", 1, 1, 9, 99, true, ""}};
    struct person_event event = said_by_other();
    struct person_state *said = &event.joined;
    for (int32_t i = 0; i < 4; i++) {
        state->enrolments[state->enrolment_count++] =
            (struct person_enrolment){"One", 1 + i / 2, 1 + i % 2, ends[i][0]};
        said->enrolments[said->enrolment_count++] = state->enrolments[i];
        said->enrolments[i].until = ends[i][1];
        ck_assert_ptr_eq(person_enrolment_at(state, "One"), &state->enrolments[i < 2 ? i : 2]);
    }
    said->enrolments[said->enrolment_count++] = (struct person_enrolment){"Two", 1, 1, 30002};
    memcpy(state->spans, spans, 2 * sizeof spans[0]);
    memcpy(said->spans, spans, sizeof spans);
    state->span_count = 2;
    said->span_count = 6;
    strcpy(state->country, "AU");
    strcpy(said->country, "US");
    strcpy(state->reader, "R1");
    strcpy(said->reader, "R2");
    step(&event);
    for (int i = 0; i < 4; i++)
        ck_assert_int_eq(state->enrolments[i].until, ends[i][2]);
    ck_assert(state->enrolment_count == 5 && state->span_count == 6);
    ck_assert_str_eq(state->country, "AU");
    ck_assert_uint_eq(count_effects(PERSON_END_READER), 1);
}
END_TEST

START_TEST(a_join_takes_no_more_than_fits)
{
    struct person_event event = said_by_other();
    struct person_state *said = &event.joined;
#define FILL(name, max)                                                                            \
    for (int i = 0; i <= (max); i++) {                                                             \
        struct person_state *to = i < (max)-1 ? state : said;                                      \
        (void)snprintf(to->name##s[to->name##_count++].association, 32, "A%d", i);                 \
    }
    FILL(membership, PERSON_MEMBERSHIPS)
    FILL(enrolment, PERSON_ENROLMENTS)
    FILL(span, PERSON_SPANS)
    FILL(contact, PERSON_CONTACTS)
    state->other_count = PERSON_OTHERS - 1;
    for (int i = 0; i < 2; i++)
        person_try_join(&rules.policy, &event, rules.now, state, &effects);
    ck_assert_int_eq(state->membership_count, PERSON_MEMBERSHIPS);
    ck_assert_int_eq(state->enrolment_count, PERSON_ENROLMENTS);
    ck_assert_int_eq(state->span_count, PERSON_SPANS);
    ck_assert_int_eq(state->contact_count, PERSON_CONTACTS);
    ck_assert_int_eq(state->other_count, PERSON_OTHERS);
}
END_TEST

START_TEST(any_one_use_keeps_an_imported_record_from_its_undo)
{
    struct person_event event = event_of(PERSON_EVENT_IMPORT_UNDONE, "");
    int32_t *uses[] = {&state->link_count,   &state->standing_count,   &state->activity_count,
                       &state->span_count,   &state->membership_count, &state->contact_count,
                       &state->portal_count, (int32_t *)&state->pages, NULL};
    strcpy(event.is.fact.association, "One");
    event.is.fact.part = PERSON_PART_RECORD;
    for (size_t i = 0; i < sizeof uses / sizeof uses[0]; i++) {
        state->state = PERSON_KNOWN;
        state->changes[state->change_count++] =
            (struct person_change){.association = "One", .part = PERSON_PART_RECORD};
        if (uses[i])
            *uses[i] = 1;
        effects.count = 0;
        (void)person_rule_import_undone(
            &(struct person_work){&rules.policy, &event, rules.now, state, &effects});
        ck_assert_int_eq(state->state, uses[i] ? PERSON_KNOWN : PERSON_NONE);
        ck_assert_uint_eq(count_effects(PERSON_DROP_KEY), !uses[i]);
        memset(state, 0, sizeof *state);
    }
}
END_TEST

TEST_MAIN("person", .before_each = open_person, .after_each = close_person);
