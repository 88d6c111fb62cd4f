/* links: intake_witness intake_kit wf_intake wf_intake_core wf_policy wf_port wf_base wf_import */
/* Who may erase a person where, what the other associations keep, and when the name goes. */
#include "application_script.h"
#include "check_main.h"
#include "person_belonging_core.h"
#include "person_codec.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#define STAFF(association) "staff/" association "/staff.00000000000000000000"

static struct application_script rules; /* for its associations One, Row, and Two */
static struct person_state state, after, stored;
static struct person_effects effects;
static struct person_event event;

/* Portal A serves One, B serves Two, and AB serves both. */
static void serve(const char *actor, struct person_associations *list)
{
    if (strstr(actor, "portal/A") || strstr(actor, "/One/"))
        person_associations_add(list, "One");
    if (g_str_has_suffix(actor, "B") || strstr(actor, "/Two/"))
        person_associations_add(list, "Two");
}

static struct person_event *begin(enum person_event_id kind, const char *actor)
{
    memset(&event, 0, sizeof event);
    event.kind = kind;
    event.meta.self = wf_address_make(WF_INTAKE, "person", "p1");
    strcpy(event.meta.actor, actor);
    serve(actor, &event.sender.serves);
    serve(actor[0] ? state.keeper : "", &event.sender.keeper_serves);
    return &event;
}

/* Returns the code of the refusal, or "".  The state goes through the store, as across a restart. */
static const char *step(void)
{
    const char *broken = "";
    struct wf_fields fields = {0};
    memset(&after, 0, sizeof after);
    memset(&effects, 0, sizeof effects);
    struct wf_verdict verdict =
        person_step(&rules.policy, &state, &event, rules.now, &after, &effects);
    if (verdict.step != WF_APPLIED)
        return verdict.step == WF_REFUSED ? person_reasons[verdict.reason].code : "";
    ck_assert_msg(person_is_valid(&after, &broken), "%s", broken);
    memset(&stored, 0, sizeof stored);
    person_write(&after, &fields);
    ck_assert_int_eq(person_read(&fields, &stored, NULL), 0);
    wf_fields_fini(&fields);
    ck_assert_mem_eq(&stored, &after, sizeof after);
    state = stored;
    return "";
}

static const char *order(enum person_event_id kind, const char *actor, const char *association)
{
    strcpy(begin(kind, actor)->is.erasure.association, association);
    return step();
}

static void pass(wf_time time)
{
    rules.now += time;
    begin(PERSON_EVENT_TICK, "");
    step();
}

static int count(enum person_effect_id kind, const char *whom)
{
    int found = 0;
    for (int32_t i = 0; i < effects.count; i++)
        found += effects.list[i].kind == kind && (strcmp(effects.list[i].association, whom) == 0 ||
                                                  strcmp(effects.list[i].portal, whom) == 0);
    return found;
}

static void join(const char *association, const char *portal)
{
    strcpy(state.portals[state.portal_count].association, association);
    strcpy(state.portals[state.portal_count++].portal, portal);
    strcpy(state.memberships[state.membership_count].association, association);
    state.memberships[state.membership_count++].until = 30000;
    strcpy(state.spans[state.span_count++].association, association);
    strcpy(state.known.claims[state.known.claim_count].association, association);
    state.known.claims[state.known.claim_count++].finding = PERSON_SAME;
}

static void make(const char *keeper, const char *at_one, const char *at_two)
{
    memset(&state, 0, sizeof state);
    state.state = PERSON_KNOWN;
    state.name.length = state.email.length = 50;
    strcpy(state.keeper, keeper);
    if (at_one)
        join("One", at_one);
    if (at_two)
        join("Two", at_two);
}

static const struct {
    const char *keeper, *at_one, *at_two; /* the portal of their case there, or NULL */
    const char *actor, *association;
    const char *refusal, *erased; /* "One", "Two", "all", or "" */
    const char *keeper_after;
} cases[] = {
    {"portal/A", "portal/A", "portal/B", "portal/A", "", "", "One", ""},
    {"portal/A", "portal/A", "portal/B", "portal/B", "", "", "Two", "portal/A"},
    {"portal/A", "portal/A", "portal/B", STAFF("One"), "One", "", "One", ""},
    {"portal/A", "portal/A", "portal/B", STAFF("Two"), "Two", "", "Two", "portal/A"},
    {"portal/A", "portal/A", "portal/B", STAFF("Two"), "One", "other-association", "", "portal/A"},
    {"portal/A", "portal/A", "portal/B", "operator/ann", "Two", "", "Two", "portal/A"},
    {"portal/A", "portal/A", "portal/B", "operator/ann", "Row", "other-association", "",
     "portal/A"},
    {"portal/A", "portal/A", NULL, "portal/A", "", "", "all", "portal/A"},
    {"portal/A", "portal/A", NULL, STAFF("One"), "One", "", "all", "portal/A"},
    {"portal/A", "portal/A", NULL, "portal/B", "", "other-portal", "", "portal/A"},
    {"portal/A", "portal/A", NULL, STAFF("Two"), "Two", "other-association", "", "portal/A"},
    {"portal/AB", "portal/AB", "portal/AB", "portal/AB", "", "", "all", "portal/AB"},
    {"portal/AB", "portal/AB", "portal/AB", "portal/AB", "One", "", "One", "portal/AB"},
    {"portal/AB", "portal/AB", "portal/AB", STAFF("One"), "One", "", "One", "portal/AB"},
    /* a rater or an exam reader, who has no case */
    {"portal/A", NULL, NULL, STAFF("One"), "One", "", "all", "portal/A"},
    {"portal/A", NULL, NULL, STAFF("Two"), "Two", "other-association", "", "portal/A"},
    {"portal/AB", NULL, NULL, "portal/AB", "", "", "all", "portal/AB"},
    {"portal/AB", NULL, NULL, "operator/ann", "One", "", "all", "portal/AB"},
    /* Two's portal entered them as a rater, and they have a case at One */
    {"portal/B", "portal/A", NULL, STAFF("One"), "One", "", "One", "portal/B"},
    {"portal/B", "portal/A", NULL, "portal/B", "", "", "Two", ""},
    /* imported */
    {"", "staff/", NULL, STAFF("One"), "One", "", "all", ""},
    {"", "staff/", NULL, "portal/B", "", "other-portal", "", ""},
};

START_LOOP_TEST(each_erases_only_its_own_and_the_name_goes_with_the_last, 0, G_N_ELEMENTS(cases))
{
    bool is_portal = person_is_portal(cases[_i].actor),
         is_all = strcmp(cases[_i].erased, "all") == 0;
    make(cases[_i].keeper, cases[_i].at_one, cases[_i].at_two);
    ck_assert_str_eq(order(is_portal ? PERSON_EVENT_ERASURE : PERSON_EVENT_SCHEDULED,
                           cases[_i].actor, cases[_i].association),
                     cases[_i].refusal);
    if (!is_portal) {
        pass(WF_UNDO_WINDOW - 1);
        ck_assert(!person_is_erased_at(&state, cases[_i].association) && effects.count == 0);
        pass(1);
    }
    ck_assert_int_eq(state.name.length == 0, is_all);
    ck_assert_str_eq(state.keeper, cases[_i].keeper_after);
    for (int i = 0; i < 2; i++) {
        const char *association = i ? "Two" : "One";
        bool is_this = strcmp(cases[_i].erased, association) == 0;
        bool had = (i ? cases[_i].at_two : cases[_i].at_one) != NULL;
        ck_assert_int_eq(person_is_erased_at(&state, association), is_this || is_all);
        ck_assert_int_eq(person_membership_at(&state, association) != NULL,
                         had && !is_this && !is_all);
        ck_assert_int_eq(count(PERSON_ERASE_STANDING, association), is_this || (is_all && had));
        ck_assert_int_eq(count(PERSON_DESTROY_KEY, association), is_this);
    }
}
END_TEST

START_TEST(an_undo_leaves_no_trace_and_only_its_own_association_can)
{
    static struct person_state before;
    make("portal/A", "portal/A", "portal/B");
    state.is_listed = true;
    before = state;
    order(PERSON_EVENT_SCHEDULED, STAFF("One"), "One");
    ck_assert_int_eq(effects.count, 0);
    ck_assert(person_next_deadline(&rules.policy, &state) == rules.now + WF_UNDO_WINDOW);
    strcpy(begin(PERSON_EVENT_JOINED, "portal/A")->is.join.person, "p2");
    ck_assert_str_eq(step(), "erasure-waiting");
    const char *const undoers[][2] = {
        {STAFF("Two"), "other-association"}, {STAFF("One"), ""}, {STAFF("One"), "no-erasure"}};
    for (size_t i = 0; i < G_N_ELEMENTS(undoers); i++) {
        strcpy(begin(PERSON_EVENT_SCHEDULED, undoers[i][0])->is.erasure.association, "One");
        event.is.erasure.is_undone = true;
        ck_assert_str_eq(step(), undoers[i][1]);
    }
    ck_assert_mem_eq(&state, &before, sizeof state);
}
END_TEST

START_TEST(the_other_goes_on_and_each_portal_hears_only_of_its_own)
{
    make("portal/A", "portal/A", "portal/B");
    order(PERSON_EVENT_ERASURE, "portal/A", "");
    pass(WF_MINUTE);
    ck_assert_int_eq(count(PERSON_DESTROY_KEY, "One"), 1);
    order(PERSON_EVENT_KEY_DESTROYED, "", "One");
    ck_assert(effects.count == 1 && count(PERSON_NOTIFY_ERASED, "portal/A") == 1);
    ck_assert(person_next_deadline(&rules.policy, &state) == WF_NEVER);
    begin(PERSON_EVENT_RESIDENCE, "portal/A");
    ck_assert_str_eq(step(), "erased");
    begin(PERSON_EVENT_RESIDENCE, "portal/B");
    ck_assert_str_eq(step(), "");
    order(PERSON_EVENT_ERASURE, "portal/B", "");
    ck_assert_int_eq(state.state, PERSON_ERASED);
    order(PERSON_EVENT_KEY_DESTROYED, "", "");
    ck_assert(effects.count == 1 && count(PERSON_NOTIFY_ERASED, "portal/B") == 1);
}
END_TEST

START_TEST(a_repeated_erasure_at_one_association_never_takes_the_name)
{
    make("portal/A", "portal/A", NULL);
    ck_assert_str_eq(order(PERSON_EVENT_ERASURE, "operator/ann", "One"), "");
    ck_assert(person_is_erased_at(&state, "One") && state.name.length > 0);
    ck_assert_str_eq(order(PERSON_EVENT_ERASURE, "operator/ann", "One"), "erased");
    ck_assert_str_eq(order(PERSON_EVENT_ERASURE, "operator/ann", ""), "");
    ck_assert_int_eq(state.name.length, 0);
}
END_TEST

START_TEST(a_membership_that_another_association_accepts_goes_on_counting_there)
{
    struct wf_association *two = (void *)wf_policy_association(rules.policy.book, "Two");
    wf_date today = wf_time_to_utc_date(rules.now);
    for (int32_t i = 0; i < two->edition_count; i++)
        two->editions[i].membership = WF_MEMBER_OWN_OR_OTHER;
    make("portal/A", "portal/A", "portal/B");
    state.memberships[0].until = 31000;
    order(PERSON_EVENT_ERASURE, "portal/A", "");
    ck_assert_int_eq(person_member_until(rules.policy.book, &state, "Two", today), 31000);
    ck_assert_ptr_null(person_membership_at(&state, "One"));
}
END_TEST

START_TEST(a_join_does_not_bring_an_erased_person_back)
{
    make("portal/AB", "portal/AB", "portal/AB");
    strcpy(begin(PERSON_EVENT_JOINING, "portal/AB")->is.join.portal, "portal/AB");
    person_associations_add(&event.is.join.erased, "One");
    ck_assert_str_eq(step(), "joined-erased");
    order(PERSON_EVENT_ERASURE, "portal/AB", "One");
    begin(PERSON_EVENT_SAID, "")->joined = state;
    strcpy(event.joined.joined, "p1");
    event.meta.from = wf_address_make(WF_INTAKE, "person", "p2");
    make("portal/AB", NULL, "portal/AB");
    step();
    ck_assert(state.other_count == 1 && !person_belongs_to(&state, "One"));
}
END_TEST

static void open_rules(void)
{
    application_script_open(&rules);
}

static void close_rules(void)
{
    application_script_close(&rules);
}

START_LOOP_TEST(periods_end_with_the_erasure, 0, 2)
{
    bool is_shared = _i;
    make("portal/A", "portal/A", is_shared ? "portal/B" : NULL);
    state.spans[0].until = WF_NO_DATE;
    state.spans[state.span_count++] =
        (struct person_span){.association = "One", .from = 40000, .until = WF_NO_DATE};
    begin(PERSON_EVENT_ERASURE, "portal/A");
    ck_assert_str_eq(step(), "");
    ck_assert_int_eq(state.span_count, is_shared + 1);
    ck_assert(state.spans[0].until == wf_time_to_utc_date(rules.now));
    struct person_span elsewhere = {.association = "Two", .until = WF_NO_DATE};
    ck_assert(person_cut_span_for(&state, "One", &elsewhere));
    state.erasures[0].done_on = 0; /* an erasure that is stored without its day kept none */
    ck_assert(!person_cut_span_for(&state, "One", &elsewhere));
}
END_TEST

/* ---- a join by staff has the same wait ---- */

static const char *end_in(const char *actor, const char *into, bool has_waited, int64_t holdings)
{
    strcpy(begin(PERSON_EVENT_JOINING, actor)->is.join.portal, actor);
    strcpy(event.is.join.person, into);
    event.is.join.has_waited = has_waited;
    event.is.join.holdings = holdings;
    return step();
}

static const char *undo_join(const char *actor)
{
    strcpy(begin(PERSON_EVENT_JOIN_UNDONE, actor)->is.join.person, "p2");
    return step();
}

START_TEST(a_join_by_staff_waits)
{
    make("portal/A", "portal/A", NULL);
    ck_assert_str_eq(end_in(STAFF("One"), "p2", false, 7), "");
    ck_assert(state.state == PERSON_KNOWN && effects.count == 0);
    ck_assert(person_next_deadline(&rules.policy, &state) == rules.now + WF_UNDO_WINDOW);
    ck_assert_str_eq(end_in(STAFF("One"), "p3", false, 7), "join-waiting");
    ck_assert_str_eq(undo_join(STAFF("Two")), "no-join");
    pass(WF_UNDO_WINDOW - 1);
    ck_assert_int_eq(count(PERSON_REPEAT_JOIN, ""), 0);
    pass(1);
    ck_assert_int_eq(count(PERSON_REPEAT_JOIN, ""), 1);
    ck_assert(person_next_deadline(&rules.policy, &state) == WF_NEVER);
    ck_assert_str_eq(end_in(STAFF("One"), "p3", true, 7), "join-outdated");
    ck_assert_str_eq(end_in(STAFF("One"), "p2", true, 8), "join-outdated");
    ck_assert_str_eq(end_in(STAFF("One"), "p2", true, 7), "");
    ck_assert_int_eq(state.state, PERSON_JOINED);
    ck_assert_str_eq(undo_join(STAFF("One")), "no-join");
}
END_TEST

START_TEST(an_undo_wins_over_a_join_that_is_on_its_way)
{
    make("portal/A", "portal/A", NULL);
    ck_assert_str_eq(end_in(STAFF("One"), "p2", false, 0), "");
    pass(WF_UNDO_WINDOW);
    ck_assert_str_eq(undo_join(STAFF("One")), "");
    ck_assert_str_eq(end_in(STAFF("One"), "p2", true, 0), "join-outdated");
    ck_assert_str_eq(end_in("portal/A", "p2", false, 0), "");
    ck_assert_int_eq(state.state, PERSON_JOINED);
}
END_TEST

TEST_MAIN("core", .before_each = open_rules, .after_each = close_rules, .timeout = 30);
