/* links: intake_kit wf_intake wf_intake_core wf_policy wf_wire wf_port wf_base */
/* Intake's records with their lists full, and the states that must never be stored. */
#include "application_exam.h"
#include "application_rules.h"
#include "application_script.h"
#include "check_main.h"
#include "links_core.h"
#include "person_rules.h"
#include "portal_core.h"
#include "wf_messages.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void expect(bool (*holds)(const void *, const char **), const void *state, const char *word,
                   int line)
{
    const char *broken = "";
    bool does = holds(state, &broken);
    ck_assert_msg(word ? !does && strstr(broken, word) : does, "line %d: %s", line, broken);
}
/* These change `s`, a copy of `base`.  The word is from the sentence that is then broken, or NULL if none is. */
#define BREAKS(word, ...) (s = base, __VA_ARGS__, expect(holds, &s, word, __LINE__))
#define AT_MOST(member, max)                                                                       \
    (BREAKS(NULL, s.member = (max)), BREAKS("bounded", s.member = (max) + 1))

START_TEST(each_invariant_of_a_person_stands_alone)
{
    static struct person_state s, base;
    bool (*holds)(const void *, const char **) = person_is_valid;
    base.state = PERSON_KNOWN;
    AT_MOST(membership_count, PERSON_MEMBERSHIPS);
    AT_MOST(erasure_count, PERSON_ERASURES);
    AT_MOST(enrolment_count, PERSON_ENROLMENTS);
    AT_MOST(contact_count, PERSON_CONTACTS);
    AT_MOST(link_count, PERSON_LINKS);
    AT_MOST(other_count, PERSON_OTHERS);
    AT_MOST(portal_count, PERSON_PORTALS);
    AT_MOST(standing_count, PERSON_STANDINGS);
    AT_MOST(known.claim_count, PERSON_CLAIMS);
    AT_MOST(known.hold_count, PERSON_ASSOCIATIONS);
    AT_MOST(change_count, PERSON_CHANGES);
    AT_MOST(activity_count, PERSON_ACTIVITIES);
    AT_MOST(span_count, PERSON_SPANS);
    AT_MOST(joint_count, PERSON_JOINT);
    AT_MOST(name.length, PERSON_SEALED);
    AT_MOST(email.length, PERSON_SEALED);
    BREAKS("ends in another", s.joined[0] = 'p');
    BREAKS("ends in another", s.state = PERSON_JOINED);
    BREAKS("key", s.key_due = 1);
    base.state = PERSON_NONE;
    BREAKS("unknown", s.link_count = 1);
    BREAKS("unknown", s.name.length = 1);
    BREAKS("unknown", s.email.length = 1);
    base.state = PERSON_ERASED;
    BREAKS("references", s.name.length = 1);
    BREAKS("references", s.email.length = 1);
    BREAKS("references", s.activity_count = 1);
    BREAKS("references", s.membership_count = 1);
}
END_TEST

START_TEST(each_invariant_of_an_application_stands_alone)
{
    static struct application_state s, base;
    bool (*holds)(const void *, const char **) = application_is_valid;
    BREAKS("table", s.state = APPLICATION_STATE_COUNT);
    BREAKS("owner", s.portal[0] = 'A');
    BREAKS("has entries", s.entry_count = 1);
    BREAKS("deadline", s.state = APPLICATION_HELD, s.held_count = 1);
    base.state = APPLICATION_HELD;
    base.due = 1;
    AT_MOST(held_count, APPLICATION_HELD_EVENTS);
    base.state = APPLICATION_REGISTERED;
    base.registration.association[0] = 'A';
    AT_MOST(entry_count, APPLICATION_ENTRIES);
    AT_MOST(fee_count, APPLICATION_FEES);
    AT_MOST(transcript_count, APPLICATION_TRANSCRIPTS);
    AT_MOST(rater_count, APPLICATION_RATERS);
    AT_MOST(reviewer_count, APPLICATION_REVIEWERS);
    AT_MOST(provider_count, APPLICATION_PROVIDERS);
    AT_MOST(span_count, APPLICATION_SPANS);
    BREAKS("its reviewer", s.pending.kind = PENDING_REVIEW);
    BREAKS("submission", s.early_count = 1);
    BREAKS("round", s.state = APPLICATION_UNDER_REVIEW);
    BREAKS("granted", s.state = APPLICATION_EMERGING);
    BREAKS("waits for nothing", s.state = APPLICATION_WITHDRAWN);
    BREAKS("no longer", s.state = APPLICATION_WITHDRAWN, s.due = 0, s.emerging = true);
}
END_TEST

START_TEST(each_invariant_of_a_portal_stands_alone)
{
    static struct portal_state s, base;
    bool (*holds)(const void *, const char **) = portal_is_valid;
    BREAKS("active", s.key_count = 1);
    BREAKS("active", s.token_count = 1);
    BREAKS("delivered", s.delivered = 1);
    base.state = PORTAL_ACTIVE;
    AT_MOST(association_count, PORTAL_ASSOCIATIONS);
    AT_MOST(type_count, PORTAL_TYPES);
    AT_MOST(key_count, PORTAL_GOOD);
    AT_MOST(token_count, PORTAL_GOOD);
}
END_TEST

START_TEST(a_full_page_of_links_passes_on_what_it_lacks)
{
    static struct page_state s, base;
    static struct page_event event = {.meta.message = WF_MESSAGE_LINKS_TOLD, .person = "p1"};
    static struct page_effects effects;
    static const struct {
        int link;
        bool ends;
        int step, room, passed_on;
    } rows[] = {{0, false, WF_IGNORED, 0, 0},   {999, true, WF_IGNORED, 0, 0},
                {999, false, WF_APPLIED, 0, 1}, {0, true, WF_APPLIED, 1, 0},
                {999, false, WF_APPLIED, 1, 1}, {999, true, WF_APPLIED, 1, 1}};
    bool (*holds)(const void *, const char **) = page_state_is_valid;
    BREAKS(NULL, s.link_count = 0);
    BREAKS("of a person", s.link_count = 1);
    base.person[0] = 'p';
    BREAKS(NULL, s.link_count = PAGE_LINKS);
    BREAKS("at most", s.link_count = PAGE_LINKS + 1);
    BREAKS("at most", s.link_count = -1);
    for (; base.link_count < PAGE_LINKS; base.link_count++)
        (void)snprintf(base.links[base.link_count].application, WF_ID_MAX, "A%03d",
                       base.link_count);
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        (void)snprintf(event.link.application, WF_ID_MAX, "A%03d", rows[i].link);
        event.ended = rows[i].ends;
        effects.count = 0;
        ck_assert_int_eq(page_step(NULL, &base, &event, 0, &s, &effects).step, rows[i].step);
        if (rows[i].step == WF_APPLIED)
            base = s;
        ck_assert_int_eq(PAGE_LINKS - base.link_count, rows[i].room);
        ck_assert_int_eq(effects.count, rows[i].passed_on);
    }
}
END_TEST

START_TEST(the_oldest_portal_of_a_person_makes_room)
{
    static struct person_state s;
    for (int i = 0; i <= PERSON_PORTALS; i++)
        person_remember_portal(&s, "One", (char[]){(char)('a' + i), 0});
    ck_assert_int_eq(s.portal_count, PERSON_PORTALS);
    for (int i = 0; i < PERSON_PORTALS; i++)
        ck_assert_int_eq((unsigned char)s.portals[i].portal[0], 'b' + i);
    ck_assert_str_eq(s.standings[0].association, "");
}
END_TEST

START_TEST(the_oldest_attempt_makes_room_and_leaves_its_pass)
{
    static struct application_state s = {
        .exam = {.id = "ex", .part_one = EXAM_PASSED, .sat_one = 1, .items = 60}};
    struct application_attempts *attempts = &s.attempts;
    for (s.exam.attempt = 1; s.exam.attempt <= EXAM_EARLIER + 1; s.exam.attempt++) {
        s.exam.sitting_on = 100 + s.exam.attempt;
        application_remember_attempt(&s, false);
        application_note_absence(attempts, s.exam.attempt, true);
    }
    ck_assert(attempts->count == EXAM_EARLIER && attempts->absence_count == EXAM_EARLIER);
    for (int i = 0; i < EXAM_EARLIER; i++) {
        ck_assert(attempts->list[i].number == i + 2 && attempts->absences[i].on == i + 2);
        ck_assert_int_eq(attempts->list[i].gained, i ? 0 : EXAM_ONE);
    }
    s.exam.sat_one = 3;
    s.exam.retake_from = 500;
    application_drop_attempt(&s, attempts->list);
    for (int i = 0; i < EXAM_EARLIER - 1; i++)
        ck_assert(attempts->list[i].number == i + 2 && attempts->list[i].sitting_on == 103 + i);
    ck_assert_int_eq(attempts->list[EXAM_EARLIER - 1].number, 0);
    ck_assert(s.exam.sat_one == 2 && s.exam.retake_from == 500);
    application_drop_attempt(&s, attempts->list);
    ck_assert_int_eq(s.exam.sat_one, 0);
}
END_TEST

START_TEST(hours_are_plausible_up_to_whole_days_and_tomorrow)
{
    static const struct {
        int32_t training, rsc, from, until;
        enum person_reason_id reason;
    } rows[] = {{2400, 2400, 10, 11, PERSON_REASON_NONE},
                {2400, 2401, 10, 11, PERSON_REASON_HOURS_IMPLAUSIBLE},
                {1, 0, 10, 12, PERSON_REASON_DATE_IMPLAUSIBLE},
                {-1, 2, 10, 10, PERSON_REASON_HOURS_MISSING},
                {2, -1, 10, 10, PERSON_REASON_HOURS_MISSING}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct person_activity hours = {.topic = 1,
                                        .training = rows[i].training,
                                        .rsc = rows[i].rsc,
                                        .from = rows[i].from,
                                        .until = rows[i].until};
        ck_assert_int_eq(person_hours_fault(&hours, "p1", 10 * WF_DAY), rows[i].reason);
    }
}
END_TEST

START_TEST(endorsements_cover_a_period_only_without_a_gap)
{
    static struct application_state s = {.span_count = 2,
                                         .spans = {{.category = 1, .from = 20, .until = 20},
                                                   {.category = 1, .from = 10, .until = 19}}};
    struct application_asked asked = {.person = "", .from = 10, .until = 20};
    ck_assert(application_was_endorsed(&s, &asked));
    s.spans[1].until--;
    ck_assert(!application_was_endorsed(&s, &asked));
    asked.until = 9;
    ck_assert(!application_was_endorsed(&s, &asked));
}
END_TEST

/* Data format 1 did not store the state before a withdrawal. */
START_TEST(an_old_withdrawal_is_reopened_where_it_was)
{
    static const char *const scenes[] = {"in registered", "in under-review", "in exam-eligible",
                                         "failed two"};
    static struct application_script script;
    for (size_t i = 0; i < sizeof scenes / sizeof scenes[0]; i++) {
        application_script_open(&script);
        application_script_play(&script, scenes[i]);
        enum application_state_id was = script.state.state;
        application_script_play(&script, "withdraw");
        script.state.left.state = APPLICATION_NONE;
        application_script_play(&script, "reopen");
        ck_assert_int_eq(script.state.state, was);
        application_script_close(&script);
    }
}
END_TEST

TEST_MAIN("all", .timeout = 60);
