/* links: intake_witness intake_kit wf_intake wf_intake_core wf_policy wf_port wf_base */
/* Whose person it is, and who means them by their ID. */
#include "application_script.h"
#include "check_main.h"
#include "person_belonging_core.h"
#include "person_codec.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define EAST "portal/east" /* serves One */
#define WEST "portal/west" /* serves Two */
#define BOTH "portal/both"
#define OPERATOR "operator/o1"
#define STAFF_ONE "staff/One/robin"
#define STAFF_TWO "staff/Two/sam"
enum { ALICE = 1, BOB = 2, CAROL = 3 };

static struct application_script rules;
static struct person_state *state, *after;
static struct person_event *event;
static struct person_effects effects;

static void open_person(void)
{
    application_script_open(&rules);
    state = calloc(1, sizeof *state);
    after = calloc(1, sizeof *after);
    event = calloc(1, sizeof *event);
    ck_assert(state && after && event);
}

static void close_person(void)
{
    application_script_close(&rules);
    free(state);
    free(after);
    free(event);
}

static struct person_associations served_by(const char *actor)
{
    struct person_associations list = {0};
    if (!strcmp(actor, EAST) || !strcmp(actor, BOTH) || !strcmp(actor, STAFF_ONE))
        person_associations_add(&list, "One");
    if (!strcmp(actor, WEST) || !strcmp(actor, BOTH) || !strcmp(actor, STAFF_TWO))
        person_associations_add(&list, "Two");
    return list;
}

static void begin(enum person_event_id kind, const char *actor)
{
    memset(event, 0, sizeof *event);
    event->kind = kind;
    event->meta.self = wf_address_make(WF_INTAKE, "person", "1001");
    strcpy(event->meta.actor, actor);
    event->sender = (struct person_sender){.serves = served_by(actor),
                                           .keeper_serves = served_by(state->keeper)};
}

/* Returns the code of the refusal that the sender gets, or "none". */
static const char *step(void)
{
    struct wf_fields fields = {0};
    struct wf_error error = {0};
    memset(after, 0, sizeof *after);
    memset(&effects, 0, sizeof effects);
    struct wf_verdict verdict =
        person_step(&rules.policy, state, event, rules.now, after, &effects);
    if (verdict.step != WF_APPLIED)
        return person_reasons[verdict.reason].code;
    person_write(after, &fields);
    memset(state, 0, sizeof *state);
    ck_assert_msg(person_read(&fields, state, &error) == 0, "%s", error.text);
    wf_fields_fini(&fields);
    for (int32_t i = 0; i < effects.count; i++) {
        if (effects.list[i].kind == PERSON_NOTIFY_REFUSED)
            return person_reasons[effects.list[i].index].code;
    }
    return "none";
}

static const char *tell(enum person_event_id kind, const char *actor, uint8_t whose)
{
    const struct person_sealed *stored =
        person_compared_with(state, actor, kind == PERSON_EVENT_NAME);
    begin(kind, actor);
    event->is.sealed = (struct person_sealed){1, {whose}};
    event->sender.is_alike = stored && stored->bytes[0] == whose;
    return step();
}

static const char *tell_both(const char *actor, uint8_t whose)
{
    (void)tell(PERSON_EVENT_NAME, actor, whose);
    return tell(PERSON_EVENT_ADDRESS, actor, whose);
}

/* An event of that kind which the rules would take, about the association that the actor serves last. */
static const char *send(enum person_event_id kind, const char *actor)
{
    struct person_associations serves = served_by(actor);
    const char *association = serves.count ? serves.ids[serves.count - 1] : "One";
    if (kind == PERSON_EVENT_NAME || kind == PERSON_EVENT_ADDRESS)
        return tell(kind, actor, CAROL);
    begin(kind, actor);
    if (kind == PERSON_EVENT_ACTIVITY) {
        event->is.activity = (struct person_activity){.id = "h1", .topic = 1, .training = 100};
    } else if (kind == PERSON_EVENT_ACTIVITY_WITHDRAWN) {
        state->activities[0] = (struct person_activity){.id = "h0", .topic = 1, .training = 100};
        state->activity_count = 1;
        strcpy(event->is.withdrawn.activity, "h0");
    } else if (kind == PERSON_EVENT_JOINED || kind == PERSON_EVENT_JOINING) {
        strcpy(event->is.join.person, "other");
        strcpy(event->is.join.portal, actor);
    } else if (kind == PERSON_EVENT_ENROLLED) {
        strcpy(event->is.enrolment.association, association);
    } else if (kind == PERSON_EVENT_VERIFIED) {
        strcpy(event->is.verified.association, association);
    } else if (kind == PERSON_EVENT_MEMBERSHIP_VERIFIED || kind == PERSON_EVENT_STANDING_FACT) {
        strcpy(event->is.fact.association, association);
        event->is.fact.until = 30000;
        event->is.fact.imports = strcmp(actor, OPERATOR) == 0;
    }
    return step();
}

static void link_as(int32_t role, const char *portal, const char *association, bool ended)
{
    begin(PERSON_EVENT_LINKED, "");
    event->is.linked.link.role = role;
    (void)snprintf(event->is.linked.link.application, WF_ID_MAX, "%s-1", association);
    strcpy(event->is.linked.link.association, association);
    strcpy(event->is.linked.portal, portal);
    event->is.linked.ended = ended;
    ck_assert_str_eq(step(), "none");
}

static const char *rule(const char *portal, const char *association, enum person_finding finding)
{
    begin(PERSON_EVENT_RULED, OPERATOR);
    event->sender.serves = served_by(portal);
    strcpy(event->is.ruled.portal, portal);
    strcpy(event->is.ruled.association, association);
    event->is.ruled.finding = finding;
    return step();
}

static enum person_tie tie_to(const char *association)
{
    struct person_associations keeper_serves = served_by(state->keeper);
    return person_tie_to(state, association, &keeper_serves);
}

static enum person_doubt doubt_at(const char *association)
{
    struct person_associations keeper_serves = served_by(state->keeper);
    return person_doubt_at(state, association, &keeper_serves);
}

/* The ways in which Alice can be association One's. */
enum { KEPT, RATER, BY_STAFF, IMPORTED, APPLICANT, WAYS };
static void enter_alice(int way)
{
    memset(state, 0, sizeof *state);
    if (way == IMPORTED)
        ck_assert_str_eq(send(PERSON_EVENT_STANDING_FACT, OPERATOR), "none");
    if (way == KEPT || way == APPLICANT)
        link_as(LINKED_APPLICANT, EAST, "One", false);
    if (way != APPLICANT)
        ck_assert_str_eq(tell_both(way == BY_STAFF   ? STAFF_ONE
                                   : way == IMPORTED ? OPERATOR
                                                     : EAST,
                                   ALICE),
                         "none");
}

static const enum person_event_id guarded[] = {PERSON_EVENT_NAME,
                                               PERSON_EVENT_ADDRESS,
                                               PERSON_EVENT_RESIDENCE,
                                               PERSON_EVENT_PROFILE,
                                               PERSON_EVENT_MEMBERSHIP_VERIFIED,
                                               PERSON_EVENT_STANDING_FACT,
                                               PERSON_EVENT_ACTIVITY,
                                               PERSON_EVENT_ACTIVITY_WITHDRAWN,
                                               PERSON_EVENT_JOINED,
                                               PERSON_EVENT_JOINING,
                                               PERSON_EVENT_ERASURE};
enum { GUARDED = sizeof guarded / sizeof guarded[0] };

START_LOOP_TEST(naming_someone_gives_no_right_over_them, 0, WAYS)
{
    static const char *const strangers[] = {WEST, STAFF_TWO}, *const owners[] = {EAST, STAFF_ONE};
    for (int i = 0; i < 2 * GUARDED; i++) {
        enum person_event_id kind = guarded[i / 2];
        enter_alice(_i);
        link_as(LINKED_RATER, WEST, "Two", false);
        link_as(LINKED_REVIEWER, WEST, "Two", false);
        link_as(LINKED_PROVIDER, WEST, "Two", false);
        ck_assert_str_eq(send(PERSON_EVENT_ENROLLED, WEST), "none");
        ck_assert_str_eq(send(PERSON_EVENT_VERIFIED, WEST), "none");
        ck_assert_str_ne(state->keeper, WEST);
        ck_assert_msg(strcmp(send(kind, strangers[i % 2]), "none") != 0, "%s sent %d",
                      strangers[i % 2], kind);
        ck_assert_int_eq(tie_to("Two"), PERSON_STRANGER);
        ck_assert_int_eq(state->name.bytes[0], _i == APPLICANT ? 0 : ALICE);
        if (kind != PERSON_EVENT_ERASURE)
            ck_assert_msg(strcmp(send(kind, owners[i % 2]), "none") == 0, "%s sent %d",
                          owners[i % 2], kind);
    }
}
END_TEST

/* The name and the address, in either order, with a membership before, between, and after them. */
START_LOOP_TEST(another_name_and_address_are_another_person, 0, 2 * APPLICANT)
{
    enum person_event_id first = _i % 2 ? PERSON_EVENT_NAME : PERSON_EVENT_ADDRESS;
    enum person_event_id second = _i % 2 ? PERSON_EVENT_ADDRESS : PERSON_EVENT_NAME;
    enter_alice(_i / 2);
    ck_assert_str_eq(send(PERSON_EVENT_MEMBERSHIP_VERIFIED, WEST), "person-of-others");
    ck_assert_str_eq(tell(first, WEST, BOB), "other-portal");
    ck_assert_str_eq(send(PERSON_EVENT_MEMBERSHIP_VERIFIED, WEST), "person-of-others");
    ck_assert_str_eq(tell(second, WEST, BOB), "different-person");
    ck_assert_str_eq(tell_both(WEST, ALICE), "different-person");
    ck_assert_str_eq(send(PERSON_EVENT_ENROLLED, WEST), "different-person");
    for (int i = 0; i < GUARDED; i++)
        ck_assert_str_eq(send(guarded[i], WEST), "different-person");
    ck_assert(state->name.bytes[0] == ALICE && state->email.bytes[0] == ALICE);

    ck_assert_str_eq(rule(WEST, "", PERSON_SAME), "none");
    ck_assert_str_eq(send(PERSON_EVENT_MEMBERSHIP_VERIFIED, WEST), "none");
    ck_assert_int_eq(tie_to("Two"), PERSON_OWN);
    ck_assert_str_eq(rule(WEST, "", PERSON_DIFFERENT), "none");
    ck_assert_int_eq(tie_to("Two"), PERSON_MISTAKEN);
    ck_assert_str_eq(send(PERSON_EVENT_NAME, STAFF_TWO), "other-association");
    ck_assert_int_ge(tie_to("One"), PERSON_ENTERED);
}
END_TEST

START_LOOP_TEST(the_same_address_is_proof_and_the_same_name_leaves_a_doubt, 0, 2 * APPLICANT)
{
    enter_alice(_i / 2);
    (void)tell(PERSON_EVENT_NAME, WEST, _i % 2 ? ALICE : BOB);
    (void)tell(PERSON_EVENT_ADDRESS, WEST, _i % 2 ? BOB : ALICE);
    ck_assert(state->name.bytes[0] == ALICE && state->email.bytes[0] == ALICE);
    ck_assert_str_ne(state->keeper, WEST);
    link_as(LINKED_APPLICANT, WEST, "Two", false);
    ck_assert_int_eq(tie_to("Two"), _i % 2 ? PERSON_UNPROVEN : PERSON_OWN);
    ck_assert_int_eq(doubt_at("Two"), _i % 2 ? PERSON_DOUBT_UNPROVEN : PERSON_NO_DOUBT);
    ck_assert_int_eq(person_is_held_at(state, "Two"), _i % 2);
    ck_assert(!person_is_held_at(state, "One"));
}
END_TEST

static bool asks_raters_again(void)
{
    bool does = false;
    for (int32_t i = 0; i < effects.count; i++)
        does |= effects.list[i].kind == PERSON_ADDRESS_MOVED;
    return does;
}

/* A new link drops the rater's draft. */
START_LOOP_TEST(a_name_and_then_the_right_address_leave_a_rating_link_alone, 0, 2)
{
    enter_alice(KEPT);
    link_as(LINKED_RATER, WEST, "Two", false);
    (void)tell(PERSON_EVENT_NAME, WEST, ALICE);
    ck_assert(person_is_held_at(state, "Two") && !asks_raters_again());
    rules.now += _i * WF_HOUR;
    (void)tell(PERSON_EVENT_ADDRESS, WEST, ALICE);
    ck_assert(!person_is_held_at(state, "Two"));
    ck_assert_int_eq(asks_raters_again(), _i);
}
END_TEST

START_LOOP_TEST(an_association_that_means_someone_else_does_not_write_to_the_person, 0, 2)
{
    enter_alice(KEPT);
    link_as(LINKED_APPLICANT, WEST, "Two", false);
    ck_assert(!person_is_held_at(state, "Two"));
    ck_assert_str_eq(rule(_i ? WEST : "", _i ? "" : "Two", PERSON_DIFFERENT), "none");
    ck_assert(person_is_held_at(state, "Two") && !person_is_held_at(state, "One"));
    ck_assert_str_eq(rule(_i ? WEST : "", _i ? "" : "Two", PERSON_SAME), "none");
    ck_assert(!person_is_held_at(state, "Two"));
}
END_TEST

/* The application has not asked them yet, so it needs the news, and they need no second link. */
START_TEST(a_rater_who_was_named_while_the_address_was_in_doubt_is_asked_once)
{
    enter_alice(KEPT);
    (void)tell(PERSON_EVENT_NAME, WEST, ALICE);
    link_as(LINKED_RATER, WEST, "Two", false);
    ck_assert(person_is_held_at(state, "Two"));
    (void)tell(PERSON_EVENT_ADDRESS, WEST, ALICE);
    ck_assert(!person_is_held_at(state, "Two") && !asks_raters_again());
    ck_assert_int_eq(effects.list[effects.count - 1].kind, PERSON_FACTS);
}
END_TEST

START_TEST(the_keeper_reports_a_marriage_and_a_new_address)
{
    enter_alice(KEPT);
    ck_assert_str_eq(tell_both(EAST, CAROL), "none");
    ck_assert(state->name.bytes[0] == CAROL && state->email.bytes[0] == CAROL);
}
END_TEST

/* The association's own portal may number its people otherwise than the imported list did. */
START_LOOP_TEST(a_first_portal_that_means_someone_else_changes_nothing, 0, 4)
{
    enter_alice(IMPORTED);
    if (_i & 2)
        ck_assert_str_eq(send(PERSON_EVENT_MEMBERSHIP_VERIFIED, EAST), "none");
    for (int again = 0; again < 2; again++)
        ck_assert_str_eq(tell(_i & 1 ? PERSON_EVENT_NAME : PERSON_EVENT_ADDRESS, EAST, BOB),
                         "none");
    ck_assert_str_eq(tell(_i & 1 ? PERSON_EVENT_ADDRESS : PERSON_EVENT_NAME, EAST, BOB),
                     "different-person");
    ck_assert(state->name.bytes[0] == ALICE && state->email.bytes[0] == ALICE);
    ck_assert(!state->keeper[0] && state->known.replaced.length == 0);
    ck_assert_int_eq(tie_to("One"), PERSON_OWN);
    ck_assert_str_eq(rule(EAST, "", PERSON_SAME), "none");
    ck_assert_str_eq(tell_both(EAST, BOB), "none");
    ck_assert(state->name.bytes[0] == BOB && state->email.bytes[0] == BOB);
    ck_assert_str_eq(rule(EAST, "", PERSON_DIFFERENT), "none");
    ck_assert(!state->keeper[0] && tie_to("One") == PERSON_OWN);
}
END_TEST

START_LOOP_TEST(a_first_portal_changes_one_thing_at_a_time, 0, 2)
{
    enter_alice(IMPORTED);
    ck_assert_str_eq(tell(PERSON_EVENT_NAME, EAST, CAROL), "none");
    if (_i)
        rules.now += 8 * WF_DAY;
    else
        ck_assert_str_eq(tell(PERSON_EVENT_ADDRESS, EAST, ALICE), "none");
    ck_assert_str_eq(tell(PERSON_EVENT_ADDRESS, EAST, CAROL), "none");
    ck_assert(state->name.bytes[0] == CAROL && state->known.replaced.length == 0);
}
END_TEST

/* As an earlier release left it, or a registration that overtook the first name. */
START_LOOP_TEST(a_case_that_came_without_proof_is_a_doubt, 0, WAYS)
{
    enter_alice(_i);
    link_as(LINKED_APPLICANT, WEST, "Two", false);
    ck_assert_int_eq(doubt_at("Two"), PERSON_DOUBT_UNPROVEN);
    ck_assert_int_eq(doubt_at("One"), PERSON_NO_DOUBT);
    ck_assert_str_eq(send(PERSON_EVENT_NAME, STAFF_TWO), "other-association");
    ck_assert_str_eq(send(PERSON_EVENT_ACTIVITY_WITHDRAWN, WEST), "other-portal");
    ck_assert_str_eq(rule("", "Two", PERSON_DIFFERENT), "none");
    ck_assert_str_eq(rule("", "One", PERSON_DIFFERENT), "own-record");
    ck_assert_int_eq(doubt_at("Two"), PERSON_DOUBT_LEFT);
    link_as(LINKED_APPLICANT, WEST, "Two", true);
    ck_assert_int_eq(doubt_at("Two"), PERSON_NO_DOUBT);
    ck_assert_str_eq(rule("", "Two", PERSON_SAME), "none");
    ck_assert_str_eq(send(PERSON_EVENT_NAME, STAFF_TWO), "none");
}
END_TEST

START_LOOP_TEST(an_erasure_at_the_first_association_proves_nothing_for_the_second, 0, 2)
{
    enter_alice(_i ? IMPORTED : KEPT);
    link_as(LINKED_APPLICANT, WEST, "Two", false);
    begin(PERSON_EVENT_ERASURE, OPERATOR);
    strcpy(event->is.erasure.association, "One");
    ck_assert_str_eq(step(), "none");
    ck_assert_int_eq(tie_to("Two"), PERSON_UNPROVEN);
    ck_assert_str_eq(send(PERSON_EVENT_ADDRESS, WEST), "other-portal");
}
END_TEST

START_LOOP_TEST(what_renewal_may_refuse_gives_the_person_to_no_one, KEPT, WAYS)
{
    static const struct {
        const char *actor, *association, *target;
    } acts[] = {{STAFF_ONE, "One", "Two"}, {OPERATOR, "One", "Two"}, {BOTH, "One", "Two"},
                {OPERATOR, "Two", "One"},  {BOTH, "Two", "One"},     {OPERATOR, "Two", ""},
                {BOTH, "Two", ""}};
    for (size_t i = 0; i < sizeof acts / sizeof acts[0]; i++) {
        if (_i == RATER && strcmp(acts[i].actor, BOTH) == 0)
            continue; /* it cannot open a case for another portal's rater */
        enter_alice(_i);
        begin(acts[i].target[0] ? PERSON_EVENT_TRANSFERRED : PERSON_EVENT_STANDING_FACT,
              acts[i].actor);
        strcpy(event->is.fact.association, acts[i].association);
        strcpy(event->is.fact.target, acts[i].target);
        ck_assert_str_eq(step(), "none");
        ck_assert_msg(!person_belongs_to(state, "Two") &&
                          person_association_finding(state, "Two") == PERSON_OPEN,
                      "act %zu", i);
    }
}
END_TEST

/* The report of either standing may come first. */
START_LOOP_TEST(an_accepted_transfer_brings_the_person_along, 0, 2)
{
    enter_alice(KEPT);
    begin(PERSON_EVENT_STANDING_CHANGED, "");
    event->is.standing = (struct person_standing){.category = 1, .age_line = 1, .since = 20000};
    event->is.standing.status = STANDING_ACTIVE;
    strcpy(event->is.standing.association, _i ? "Two" : "One");
    strcpy(event->transfer.from, "One");
    strcpy(event->transfer.to, "Two");
    strcpy(event->transfer.sender, BOTH);
    ck_assert_str_eq(step(), "none");
    ck_assert_int_eq(tie_to("Two"), PERSON_OWN);
    ck_assert(person_has_portal(state, BOTH, "Two"));
}
END_TEST

static void report_standing(const char *association, int32_t status, const char *from,
                            const char *to)
{
    begin(PERSON_EVENT_STANDING_CHANGED, "");
    event->is.standing =
        (struct person_standing){.category = 1, .age_line = 1, .since = 20000, .status = status};
    strcpy(event->is.standing.association, association);
    strcpy(event->transfer.from, from);
    strcpy(event->transfer.to, to);
    strcpy(event->transfer.sender, strcmp(from, "One") == 0 ? STAFF_ONE : STAFF_TWO);
    ck_assert_str_eq(step(), "none");
}

static void transfer(const char *from, const char *to, bool is_undo)
{
    enum { ARCHIVED = 5 };
    begin(PERSON_EVENT_TRANSFERRED, OPERATOR);
    strcpy(event->is.fact.association, from);
    strcpy(event->is.fact.target, to);
    event->is.fact.undoes_transfer = is_undo;
    ck_assert_str_eq(step(), "none");
    report_standing(from, ARCHIVED, from, to);
    report_standing(to, STANDING_ACTIVE, from, to);
}

static const struct {
    enum { NO_CASE, PROVEN_BEFORE, UNPROVEN_BEFORE, APPLIES_MEANWHILE } its_case;
    bool is_of_earlier_release;
    const char *about;
    enum person_tie tie;
} undone[] = {{NO_CASE, false, "sent-back", PERSON_STRANGER},
              {NO_CASE, true, "sent-back", PERSON_STRANGER},
              {NO_CASE, false, "sent-back-paid", PERSON_UNPROVEN},
              {PROVEN_BEFORE, false, "sent-back", PERSON_OWN},
              {PROVEN_BEFORE, true, "sent-back", PERSON_OWN},
              {UNPROVEN_BEFORE, false, "sent-back", PERSON_UNPROVEN},
              {APPLIES_MEANWHILE, false, "sent-back", PERSON_OWN}};

START_LOOP_TEST(an_undone_transfer_takes_back_only_what_it_gave, 0,
                sizeof undone / sizeof undone[0])
{
    enter_alice(KEPT);
    report_standing("One", STANDING_ACTIVE, "", "");
    if (undone[_i].its_case == PROVEN_BEFORE)
        (void)tell_both(WEST, ALICE);
    if (undone[_i].its_case == PROVEN_BEFORE || undone[_i].its_case == UNPROVEN_BEFORE) {
        link_as(LINKED_APPLICANT, WEST, "Two", false);
        link_as(LINKED_APPLICANT, WEST, "Two", true);
    }
    transfer("One", "Two", false);
    ck_assert_int_eq(tie_to("Two"), PERSON_OWN);
    if (undone[_i].its_case == APPLIES_MEANWHILE)
        link_as(LINKED_APPLICANT, WEST, "Two", false);
    if (undone[_i].is_of_earlier_release)
        state->arrival_count = 0;
    transfer("Two", "One", true);
    begin(PERSON_EVENT_NOTED, "");
    strcpy(event->is.note.association, "Two");
    strcpy(event->is.note.about, undone[_i].about);
    ck_assert_str_eq(step(), "none");
    ck_assert_int_eq(tie_to("Two"), undone[_i].tie);
    ck_assert_int_eq(tie_to("One"), PERSON_OWN);
    if (undone[_i].its_case == NO_CASE)
        ck_assert_str_eq(send(PERSON_EVENT_ACTIVITY, STAFF_TWO), "other-association");
    transfer("One", "Two", false);
    ck_assert_int_eq(tie_to("Two"), PERSON_OWN);
}
END_TEST

START_TEST(a_portal_of_two_associations_enters_a_rater_for_one)
{
    ck_assert_str_eq(tell_both(BOTH, ALICE), "none");
    link_as(LINKED_RATER, BOTH, "One", false);
    link_as(LINKED_RATER, BOTH, "One", true);
    link_as(LINKED_REVIEWER, BOTH, "Two", false);
    ck_assert_str_eq(send(PERSON_EVENT_ADDRESS, STAFF_TWO), "other-association");
    ck_assert_str_eq(send(PERSON_EVENT_ADDRESS, STAFF_ONE), "none");
}
END_TEST

START_TEST(many_mistaken_portals_do_not_overflow_the_record)
{
    char portal[32];
    enter_alice(KEPT);
    for (int i = 0; i < 2 * PERSON_CLAIMS; i++) {
        (void)snprintf(portal, sizeof portal, "portal/p%d", i);
        ck_assert_str_eq(tell_both(portal, BOB), "different-person");
    }
    ck_assert_str_eq(send(PERSON_EVENT_ACTIVITY, "portal/p0"), "different-person");
    ck_assert_str_eq(send(PERSON_EVENT_ACTIVITY, "portal/p30"), "person-of-others");
}
END_TEST

/* What Two may know of someone. */
enum {
    MEMBER_ONE = 1,
    MEMBER_TWO = 2,
    ENDORSED = 4,
    RATES = 8,
    REVIEWS = 16,
    HELD = 32,
    PROVEN = 64,
    SAME = 128,
    DIFFERENT = 256,
    ERASED = 512
};
static const struct {
    const char *keeper;
    int facts;
    bool shows_name, is_in_doubt;
} sights[] = {
    {"", 0, false, false},
    {"", MEMBER_ONE, false, true},
    {WEST, 0, true, false},
    {BOTH, MEMBER_ONE, true, false},
    {EAST, 0, false, true},
    {EAST, MEMBER_TWO, true, false},
    {EAST, ENDORSED, true, false},
    {EAST, ENDORSED | HELD, true, true},
    {EAST, ENDORSED | DIFFERENT, false, false},
    {EAST, ENDORSED | ERASED, false, false},
    {EAST, RATES, true, true},
    {EAST, RATES | PROVEN, true, false},
    {EAST, RATES | SAME, true, false},
    {EAST, REVIEWS, true, false},
};

static void put_facts(const char *keeper, int facts)
{
    memset(state, 0, sizeof *state);
    state->state = PERSON_KNOWN;
    strcpy(state->keeper, keeper);
    if (facts & MEMBER_ONE)
        strcpy(state->memberships[state->membership_count++].association, "One");
    if (facts & MEMBER_TWO)
        strcpy(state->memberships[state->membership_count++].association, "Two");
    if (facts & ENDORSED)
        strcpy(state->standings[state->standing_count++].association, "One");
    if (facts & RATES)
        state->links[state->link_count++] = (struct person_link){"Two-1", "Two", LINKED_RATER};
    if (facts & REVIEWS)
        strcpy(state->enrolments[state->enrolment_count++].association, "Two");
    if (facts & HELD)
        strcpy(state->known.holds[state->known.hold_count++].association, "Two");
    if (facts & ERASED)
        strcpy(state->erasures[state->erasure_count++].association, "Two");
    if (facts & (SAME | DIFFERENT))
        state->known.claims[state->known.claim_count++] =
            (struct person_claim){"Two", .finding = facts & SAME ? PERSON_SAME : PERSON_DIFFERENT};
}

START_LOOP_TEST(a_stranger_s_name_needs_a_reason, 0, sizeof sights / sizeof sights[0])
{
    struct person_associations serves = served_by(sights[_i].keeper),
                               proven = served_by(sights[_i].facts & PROVEN ? WEST : "");
    put_facts(sights[_i].keeper, sights[_i].facts);
    ck_assert_int_eq(person_shows_name(state, "Two", &serves), sights[_i].shows_name);
    ck_assert_int_eq(person_name_is_in_doubt(state, "Two", &serves, &proven),
                     sights[_i].is_in_doubt);
}
END_TEST

START_TEST(only_a_portal_that_has_nothing_but_the_id_has_not_described_them)
{
    struct person_associations east = served_by(EAST), both = served_by(BOTH);
    ck_assert(!person_is_undescribed(state, WEST, "Two", &east));
    put_facts(BOTH, MEMBER_ONE);
    ck_assert(!person_is_undescribed(state, WEST, "Two", &both));
    put_facts(EAST, MEMBER_TWO);
    ck_assert(!person_is_undescribed(state, WEST, "Two", &east));
    put_facts(EAST, MEMBER_ONE);
    ck_assert(person_is_undescribed(state, WEST, "Two", &east));
    ck_assert(!person_is_undescribed(state, EAST, "Two", &east));
    ck_assert(!person_is_undescribed(state, STAFF_TWO, "Two", &east));
    (void)tell_both(EAST, ALICE);
    (void)tell(PERSON_EVENT_NAME, WEST, ALICE);
    ck_assert(!person_is_undescribed(state, WEST, "Two", &east));
}
END_TEST

/* Only these associations find the person by the name that the record had. */
START_TEST(a_joined_record_was_known_where_it_had_a_case_or_was_named)
{
    struct person_associations east = served_by(EAST), both = served_by(BOTH);
    ck_assert(person_was_known_at(state, "One", &east) &&
              !person_was_known_at(state, "Two", &east));
    ck_assert(!person_was_known_at(state, "One", &both));
    put_facts(BOTH, ENDORSED);
    strcpy(state->portals[state->portal_count++].association, "Two");
    strcpy(state->known.named[state->known.named_count++].association, "Row");
    ck_assert(person_was_known_at(state, "One", &both) &&
              person_was_known_at(state, "Two", &both) && person_was_known_at(state, "Row", &both));
    ck_assert(!person_was_known_at(state, "Four", &both));
}
END_TEST

/* Only One owns the record that continues, so only its word can show that record to Two. */
START_LOOP_TEST(a_join_is_proof_only_if_one_association_owns_both_records, 0, 2)
{
    bool owns_both = _i;
    if (owns_both)
        link_as(LINKED_APPLICANT, BOTH, "One", false);
    link_as(LINKED_APPLICANT, BOTH, "Two", false);
    ck_assert_str_eq(tell_both(BOTH, ALICE), "none");
    static struct person_state ended;
    ended = *state;
    strcpy(ended.joined, "1001");
    enter_alice(KEPT);
    link_as(LINKED_APPLICANT, WEST, "Two", false);
    begin(PERSON_EVENT_JOINING, BOTH);
    event->meta.from = wf_address_make(WF_INTAKE, "person", "other");
    event->joined = ended;
    person_try_join(&rules.policy, event, rules.now, state, &effects);
    ck_assert_int_eq(state->other_count, 1);
    ck_assert_int_eq(tie_to("Two"), owns_both ? PERSON_OWN : PERSON_UNPROVEN);
}
END_TEST

START_TEST(a_held_association_inherits_the_record_without_what_the_keeper_said)
{
    (void)tell_both(EAST, ALICE);
    (void)send(PERSON_EVENT_MEMBERSHIP_VERIFIED, EAST);
    (void)tell(PERSON_EVENT_NAME, WEST, ALICE);
    (void)send(PERSON_EVENT_MEMBERSHIP_VERIFIED, WEST);
    ck_assert(person_is_held_at(state, "Two"));
    strcpy(state->region, "US-MA");
    strcpy(state->country, "US");
    strcpy(state->language, "es");
    state->profile.length = 1;
    ck_assert_str_eq(send(PERSON_EVENT_ERASURE, EAST), "none");
    ck_assert(!state->email.length && !state->profile.length && !state->region[0] &&
              !state->country[0] && !state->language[0]);
    ck_assert(!person_is_held_at(state, "Two"));
    ck_assert_int_eq(person_portal_finding(state, WEST), PERSON_SAME);
    ck_assert_int_eq(person_association_finding(state, "Two"), PERSON_SAME);
    ck_assert_str_eq(tell(PERSON_EVENT_ADDRESS, WEST, BOB), "none");
}
END_TEST

static bool has_effect(enum person_effect_id kind)
{
    bool has = false;
    for (int32_t i = 0; i < effects.count; i++)
        has |= effects.list[i].kind == kind;
    return has;
}

static const char *invite(const char *actor, bool is_first, uint8_t name, uint8_t email)
{
    begin(PERSON_EVENT_INVITED, actor);
    strcpy(event->is.reader.name, "reader-1");
    event->is.reader.size = is_first;
    event->is.reader.known_as = (struct person_sealed){1, {name}};
    event->is.reader.email = (struct person_sealed){1, {email}};
    return step();
}

START_TEST(an_invited_reader_belongs_to_the_office_that_invited_them)
{
    ck_assert_str_eq(invite(STAFF_ONE, true, ALICE, ALICE), "none");
    ck_assert(person_only_reads(state) && has_effect(PERSON_PUT_READER));
    ck_assert_str_eq(invite(STAFF_ONE, true, BOB, BOB), "other-association");
    ck_assert_str_eq(invite(STAFF_TWO, false, BOB, BOB), "other-association");
    ck_assert_str_eq(invite(STAFF_ONE, false, BOB, ALICE), "none");
    ck_assert(has_effect(PERSON_TOUCH_READER) && !has_effect(PERSON_NOTIFY_FORMER));
    ck_assert_str_eq(invite("staff/network/kit", false, BOB, CAROL), "none");
    ck_assert(has_effect(PERSON_NOTIFY_FORMER));
    ck_assert(state->name.bytes[0] == BOB && state->email.bytes[0] == CAROL);
    event->is.reader.erases = true;
    ck_assert_str_eq(step(), "none");
    ck_assert(state->state == PERSON_ERASED && has_effect(PERSON_DESTROY_KEY));
}
END_TEST

static const struct {
    struct person_amendment amendment;
    enum person_effect_id effect;
} amendments[] = {{{.confirms_address = true}, PERSON_TOUCH_READER},
                  {{.enroller = WEST}, PERSON_TOUCH_READER},
                  {{.sets_active = true}, PERSON_PUT_READER},
                  {{.sets_capacity = true}, PERSON_PUT_READER}};

START_LOOP_TEST(exam_staff_amend_only_what_they_name, 0, sizeof amendments / sizeof amendments[0])
{
    const struct person_amendment *amendment = &amendments[_i].amendment;
    (void)tell_both(EAST, ALICE);
    begin(PERSON_EVENT_READER_AMENDED, OPERATOR);
    event->is.amendment = *amendment;
    ck_assert_str_eq(step(), person_reasons[PERSON_REASON_OPERATOR_ROLE].code);
    event->is.amendment.is_by_exam_staff = true;
    ck_assert_str_eq(step(), person_reasons[PERSON_REASON_READER_UNKNOWN].code);
    strcpy(state->reader, "reader-1");
    strcpy(state->enroller, EAST);
    state->sign_in = (struct person_sealed){2, {BOB}};
    ck_assert_str_eq(step(), "none");
    ck_assert(effects.count == 1 && has_effect(amendments[_i].effect));
    ck_assert_str_eq(state->enroller, amendment->enroller[0] ? WEST : EAST);
    ck_assert_int_eq(state->sign_in.length, amendment->confirms_address ? 0 : 2);
}
END_TEST

TEST_MAIN("belonging", .before_each = open_person, .after_each = close_person);
