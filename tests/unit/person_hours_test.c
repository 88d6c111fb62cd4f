/* links: intake_witness intake_kit wf_intake wf_intake_core wf_policy wf_port wf_base */
/* Hours for renewals, providers, transfers and erasure on the person. */
#include "application_script.h"
#include "check_main.h"
#include "person_belonging_core.h"
#include "person_codec.h"
#include "person_look_up.h"
#include "person_rules.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct application_script rules; /* for its associations One, Row and Two */
static struct person_state *state, *after;
static struct person_effects *effects;
static struct person_event *event;
static struct wf_verdict verdict;
static wf_date today;

static void open_person(void)
{
    application_script_open(&rules);
    state = calloc(1, sizeof *state);
    after = calloc(1, sizeof *after);
    effects = calloc(1, sizeof *effects);
    event = calloc(1, sizeof *event);
    ck_assert(state && after && effects && event);
    today = wf_time_to_utc_date(rules.now);
}
static void close_person(void)
{
    application_script_close(&rules);
    free(state);
    free(after);
    free(effects);
    free(event);
}

static void begin(enum person_event_id kind, const char *actor)
{
    memset(event, 0, sizeof *event);
    event->kind = kind;
    event->meta.self = wf_address_make(WF_INTAKE, "person", "p1");
    (void)snprintf(event->meta.actor, sizeof event->meta.actor, "%s", actor);
}

static void step(void)
{
    const char *broken = "";
    struct wf_fields fields = {0};
    struct wf_error error = {0};
    memset(after, 0, sizeof *after);
    memset(effects, 0, sizeof *effects);
    person_test_look_up(event, state);
    verdict = person_step(&rules.policy, state, event, rules.now, after, effects);
    if (verdict.step == WF_APPLIED)
        *state = *after;
    ck_assert_msg(person_is_valid(state, &broken), "%s", broken);
    person_write(state, &fields);
    memset(after, 0, sizeof *after);
    ck_assert_msg(person_read(&fields, after, &error) == 0, "%s", error.text);
    ck_assert_mem_eq(after, state, sizeof *after);
    wf_fields_fini(&fields);
}

static void refused(const char *code)
{
    ck_assert_int_eq(verdict.step, WF_REFUSED);
    ck_assert_str_eq(person_reasons[verdict.reason].code, code);
}

static int count(enum person_effect_id kind)
{
    int found = 0;
    for (int32_t i = 0; i < effects->count; i++)
        found += effects->list[i].kind == kind;
    return found;
}

static void say_standing(const char *association, int32_t status, wf_date since)
{
    begin(PERSON_EVENT_STANDING_CHANGED, "");
    strcpy(event->is.standing.association, association);
    event->is.standing.category = 6;
    event->is.standing.age_line = 1;
    event->is.standing.status = status;
    event->is.standing.since = since;
    event->is.standing.renewal_due = WF_NO_DATE;
    step();
}

static struct person_activity *begin_hours(const char *id)
{
    begin(PERSON_EVENT_ACTIVITY, "portal/A");
    struct person_activity *hours = &event->is.activity;
    strcpy(hours->id, id);
    hours->topic = 1;
    hours->training = 300;
    hours->from = hours->until = today - 10;
    return hours;
}

START_TEST(spec_3_5_hours_go_to_every_association_of_a_standing)
{
    begin_hours("h1");
    step();
    ck_assert_int_eq(verdict.step, WF_APPLIED);
    ck_assert_int_eq(effects->count, 0); /* nobody yet */
    say_standing("One", 1, today);
    ck_assert_int_eq(count(PERSON_PASS_ACTIVITY), 1); /* what was there */
    say_standing("One", 2, today);
    ck_assert_int_eq(count(PERSON_PASS_ACTIVITY), 0);
    say_standing("Two", 1, today);
    begin_hours("h2");
    step();
    ck_assert_int_eq(count(PERSON_PASS_ACTIVITY), 1);
    ck_assert_str_eq(effects->list[0].association, ""); /* both */
}
END_TEST

static void withdraw_hours(const char *id)
{
    begin(PERSON_EVENT_ACTIVITY_WITHDRAWN, "portal/A");
    strcpy(event->is.withdrawn.activity, id);
    step();
}

START_TEST(spec_3_5_hours_withdrawn_may_be_told_anew)
{
    say_standing("One", 1, today);
    say_standing("Two", 1, today);
    withdraw_hours("h1");
    refused("activity-unknown");
    begin_hours("h1");
    step();
    begin_hours("h2");
    step();
    withdraw_hours("h1");
    ck_assert_int_eq(count(PERSON_PASS_WITHDRAWN), 1);
    ck_assert_int_eq(state->activity_count, 1);
    ck_assert_str_eq(state->activities[0].id, "h2");
    begin_hours("h1")->training = 500; /* what was wrong, now right */
    step();
    ck_assert_int_eq(count(PERSON_PASS_ACTIVITY), 1);
}
END_TEST

START_TEST(spec_3_5_the_same_entry_again)
{
    begin_hours("h1");
    step();
    begin_hours("h1");
    step();
    ck_assert_int_eq(verdict.step, WF_APPLIED);
    ck_assert_int_eq(state->activity_count, 1);
    begin_hours("h1")->training = 301;
    step();
    refused("activity-differs");
    begin_hours("h3");
    strcpy(event->meta.actor, "portal/B");
    step();
    refused("person-of-others");
}
END_TEST

static const struct {
    const char *code;
    int32_t training, rsc, topic;
    int from, until; /* days from today */
    const char *provider;
} bad_hours[] = {
    {"dates-reversed", 100, 0, 1, -5, -6, ""},     {"date-implausible", 100, 0, 1, -5, 2, ""},
    {"hours-missing", 0, 0, 1, -5, -5, ""},        {"hours-missing", -100, 0, 1, -5, -5, ""},
    {"hours-implausible", 2401, 0, 1, -5, -5, ""}, {"hours-implausible", 2400, 1, 1, -5, -5, ""},
    {"topic-missing", 100, 0, 0, -5, -5, ""},      {"provider-is-self", 0, 100, 0, -5, -5, "p1"},
};
START_LOOP_TEST(spec_3_5_impossible_hours_are_refused_with_their_rule, 0,
                sizeof bad_hours / sizeof bad_hours[0])
{
    struct person_activity *hours = begin_hours("h1");
    hours->training = bad_hours[_i].training;
    hours->rsc = bad_hours[_i].rsc;
    hours->topic = bad_hours[_i].topic;
    hours->from = today + bad_hours[_i].from;
    hours->until = today + bad_hours[_i].until;
    strcpy(hours->provider, bad_hours[_i].provider);
    step();
    refused(bad_hours[_i].code);
    ck_assert_int_eq(state->activity_count, 0);
}
END_TEST

static void say_rsc(const char *id, const char *provider, wf_date from, wf_date until)
{
    struct person_activity *hours = begin_hours(id);
    hours->training = hours->topic = 0;
    hours->rsc = 100;
    hours->from = from;
    hours->until = until;
    strcpy(hours->provider, provider);
    step();
}

START_TEST(spec_3_5_the_same_provider_s_days_count_once)
{
    say_rsc("h1", "p9", today - 30, today - 20);
    say_rsc("h2", "p9", today - 20, today - 10);
    refused("activity-overlaps");
    say_rsc("h3", "p9", today - 19, today - 10);
    ck_assert_int_eq(verdict.step, WF_APPLIED);
    say_rsc("h4", "p8", today - 30, today - 20);
    ck_assert_int_eq(verdict.step, WF_APPLIED);
}
END_TEST

START_TEST(spec_3_5_old_hours_make_room)
{
    char id[16];
    for (int i = 0; i < PERSON_ACTIVITIES; i++) {
        (void)snprintf(id, sizeof id, "h%d", i);
        begin_hours(id)->until = today - 10;
        if (i < 2)
            event->is.activity.from = event->is.activity.until = today - 365 * 5;
        step();
        ck_assert_int_eq(verdict.step, WF_APPLIED);
    }
    begin_hours("more");
    step();
    ck_assert_int_eq(verdict.step, WF_APPLIED);
    ck_assert_int_eq(state->activity_count, PERSON_ACTIVITIES - 1);
    begin_hours("most");
    step();
    begin_hours("too-many");
    step();
    refused("activities-full");
    ck_assert_int_eq(state->archived_count, 2);
    withdraw_hours("most");
    begin_hours("h0");
    event->is.activity.from = event->is.activity.until = today - 365 * 5;
    step();
    refused("activity-too-old"); /* It would be on record twice. */
}
END_TEST

/* Each entry is a training of one day, and they are `days_apart`, the last one `days_ago`. */
static void fill(struct person_state *record, char letter, int days_ago, int days_apart)
{
    record->state = PERSON_KNOWN;
    for (int i = 0; i < PERSON_ACTIVITIES; i++) {
        struct person_activity *one = &record->activities[record->activity_count++];
        (void)snprintf(one->id, sizeof one->id, "%c%d", letter, i);
        one->topic = 1;
        one->training = 100;
        one->from = one->until = today - days_ago - i * days_apart;
    }
}

START_TEST(spec_3_5_a_history_is_entered_from_its_start)
{
    fill(state, 'h', 3000, 1);
    begin_hours("oldest");
    event->is.activity.from = event->is.activity.until = today - 4000;
    step();
    refused("activity-too-old");
    for (int i = 0; i < 2; i++) {
        begin_hours(i ? "same-day" : "next");
        event->is.activity.from = event->is.activity.until = today - 3000;
        step();
        ck_assert_int_eq(state->activity_count, 2 + i);
    }
    ck_assert_int_eq(state->archived_count, PERSON_ACTIVITIES - 1);
}
END_TEST

/* In the second round, all entries are of one day. */
START_LOOP_TEST(spec_3_8_a_join_of_full_records_archives_the_oldest, 0, 2)
{
    int days_apart = _i == 0 ? 2 : 0, own = _i == 0 ? PERSON_ACTIVITIES / 2 : 0;
    say_standing("One", 1, today);
    fill(state, 'a', 10, days_apart);
    begin(PERSON_EVENT_SAID, "");
    event->meta.from = wf_address_make(WF_INTAKE, "person", "p2");
    fill(&event->joined, 'b', 10 + days_apart / 2, days_apart);
    strcpy(event->joined.joined, "p1");
    step();
    ck_assert_int_eq(state->activity_count, PERSON_ACTIVITIES);
    ck_assert_int_eq(state->archived_count, PERSON_ACTIVITIES);
    ck_assert_int_eq(count(PERSON_ARCHIVE_OWN), own);
    ck_assert_int_eq(count(PERSON_ARCHIVE_THEIRS), PERSON_ACTIVITIES - own);
    ck_assert_int_eq(count(PERSON_PASS_ACTIVITY), own);
    ck_assert(!ANY(one, activities, state, one->until <= today - 10 - PERSON_ACTIVITIES));
}
END_TEST

START_TEST(spec_3_6_the_provider_is_asked_before_the_hours_go_on)
{
    say_standing("One", 1, today);
    say_rsc("h1", "p9", today - 30, today - 20);
    ck_assert_int_eq(count(PERSON_ASK_PROVIDER), 1);
    ck_assert_int_eq(count(PERSON_PASS_ACTIVITY), 0);
    begin(PERSON_EVENT_PROVIDER_TOLD, "");
    step();
    ck_assert_int_eq(verdict.step, WF_IGNORED); /* it names no provider */
    strcpy(event->is.provided.provider, "p9");
    event->is.provided.spans[event->is.provided.span_count++] =
        (struct person_span){.category = 6, .until = WF_NO_DATE};
    step();
    ck_assert_int_eq(count(PERSON_PASS_ACTIVITY), 1);
    ck_assert_uint_eq(state->activities[0].categories, 1u << 6);
    step();
    ck_assert_int_eq(verdict.step, WF_IGNORED);
}
END_TEST

/* Somebody who had an hour of her on those days asks, and hears: what the provider was endorsed as for her. */
static uint32_t asked_at(const char *association, wf_date from, wf_date until)
{
    static struct person_state asker, heard;
    static struct person_effects passed;
    static struct person_event told;
    begin(PERSON_EVENT_PROVIDER_ASKED, "");
    strcpy(event->is.asked.link.application, "p2");
    event->is.asked.link.role = LINKED_SUPERVISED;
    step();
    ck_assert_int_eq(count(PERSON_FACTS), 1);
    asker =
        (struct person_state){.state = PERSON_KNOWN, .activity_count = 1, .membership_count = 1};
    (void)snprintf(asker.memberships[0].association, sizeof asker.memberships[0].association, "%s",
                   association);
    asker.activities[0] = (struct person_activity){
        .id = "h1", .rsc = 100, .from = from, .until = until, .provider = "p1", .is_asked = true};
    told = (struct person_event){.kind = PERSON_EVENT_PROVIDER_TOLD};
    strcpy(told.is.provided.provider, "p1");
    told.is.provided.span_count = state->span_count;
    memcpy(told.is.provided.spans, state->spans, sizeof told.is.provided.spans);
    memset(&passed, 0, sizeof passed);
    ck_assert_int_eq(person_step(&rules.policy, &asker, &told, rules.now, &heard, &passed).step,
                     WF_APPLIED);
    return heard.activities[0].categories;
}

static uint32_t asked_about(wf_date from, wf_date until)
{
    return asked_at("Row", from, until);
}

static uint32_t asked_on(wf_date on)
{
    return asked_about(on, on);
}

static void say_recognized(const char *as, bool is_undone)
{
    begin(PERSON_EVENT_RECOGNIZED, "");
    strcpy(event->is.recognized.entry.association, "One");
    strcpy(event->is.recognized.entry.as, as);
    event->is.recognized.is_undone = is_undone;
    step();
}

static void say_linked(const char *person, wf_date until)
{
    begin(PERSON_EVENT_PROVIDER_TOLD, "");
    strcpy(event->is.provided.provider, person);
    strcpy(event->is.provided.linked_at, "One");
    event->is.provided.spans[event->is.provided.span_count++] = (struct person_span){
        .association = "Two", .category = 6, .from = today - 100, .until = until};
    step();
}

START_TEST(spec_3_6_a_link_follows_the_other_record_until_it_is_undone)
{
    ck_assert_uint_eq(asked_on(today), 0);
    say_recognized("p1", false);
    refused("linked-to-self");
    say_recognized("p9", false);
    say_linked("p8", WF_NO_DATE);
    ck_assert_int_eq(verdict.step, WF_IGNORED);
    say_linked("p9", WF_NO_DATE);
    ck_assert_int_eq(count(PERSON_FACTS), 1);
    ck_assert_uint_eq(person_endorsed_as(state->spans, state->span_count, today, today), 1u << 6);
    ck_assert_uint_eq(asked_on(today), 0); /* The one who asks is not that association's. */
    say_linked("p9", today - 1);
    ck_assert_int_eq(state->span_count, 1);
    ck_assert_uint_eq(person_endorsed_as(state->spans, state->span_count, today, today), 0);
    say_recognized("", true);
    ck_assert_int_eq(state->span_count, 0);
    ck_assert_ptr_null(person_recognition_at(state, "One"));
    say_linked("p9", WF_NO_DATE); /* It was on its way. */
    ck_assert_int_eq(verdict.step, WF_IGNORED);
}
END_TEST

#define PICK "P-picked-0123456789abcdef0123"

static void say_picked(const char *id, const char *actor, const char *supervisor)
{
    begin(PERSON_EVENT_PICKED, actor);
    event->meta.self = wf_address_make(WF_INTAKE, "person", id);
    strcpy(event->is.recognized.entry.association, "One");
    strcpy(event->is.recognized.entry.as, supervisor);
    step();
}

START_TEST(spec_3_19_a_pick_is_one_persons_word_and_no_person)
{
    memset(state, 0, sizeof *state);
    say_picked("p1", "self/One/p2", "p9");
    refused("not-own-word");
    say_picked(PICK, "self/Two/p2", "p9");
    refused("not-own-word");
    say_picked(PICK, "self/One/p2", "p2");
    refused("provider-is-self");
    say_picked(PICK, "self/One/p2", "p9");
    ck_assert_str_eq(person_unchecked_at(state), "One");
    ck_assert(!person_belongs_to(state, "One"));
    ck_assert_ptr_null(person_recognition_at(state, "One"));
    say_picked(PICK, "self/One/p2", "p8");
    refused("not-own-word");
    say_picked(PICK, "self/One/p3", "p9");
    refused("not-own-word");
    const char *const namers[] = {"self/One/p2", "portal/one", "staff/One/a1"};
    for (size_t i = 0; i < sizeof namers / sizeof *namers; i++) {
        begin(PERSON_EVENT_NAME, namers[i]);
        event->is.sealed.length = 1;
        step();
        ck_assert_int_eq(verdict.step, WF_REFUSED);
    }
}
END_TEST

START_TEST(spec_3_6_a_provider_answers_for_the_day)
{
    ck_assert_uint_eq(asked_on(today), 0); /* nobody knows her */
    say_standing("One", 1, today - 100);
    say_standing("One", 4, today - 50); /* a sanction */
    ck_assert_uint_eq(asked_on(today - 101), 0);
    ck_assert_uint_eq(asked_on(today - 100), 1u << 6);
    ck_assert_uint_eq(asked_on(today - 51), 1u << 6);
    ck_assert_uint_eq(asked_on(today - 50), 0);
    say_standing("One", 1, today - 20);
    ck_assert_uint_eq(asked_on(today), 1u << 6);
    ck_assert_int_eq(state->span_count, 2);
    ck_assert_uint_eq(asked_about(today - 100, today - 51), 1u << 6);
    ck_assert_uint_eq(asked_about(today - 100, today - 50), 0);
    ck_assert_uint_eq(asked_about(today - 100, today), 0);
    ck_assert_uint_eq(asked_about(today - 101, today - 51), 0);
}
END_TEST

static void tell_provider(const char *provider, int32_t spans)
{
    begin(PERSON_EVENT_PROVIDER_TOLD, "");
    strcpy(event->is.provided.provider, provider);
    event->is.provided.span_count = spans;
    event->is.provided.spans[0] =
        (struct person_span){"One", 6, 1, today - 25, WF_NO_DATE, false, ""};
    step();
}

START_TEST(spec_3_6_hours_count_once_somebody_says_who_gave_them)
{
    say_standing("One", 1, today);
    say_rsc("h1", "p9", today - 30, today - 29);
    say_rsc("h2", "p9", today - 20, today - 19);
    say_rsc("h3", "p8", today - 20, today - 19);
    tell_provider("p9", 0); /* nobody knows her */
    ck_assert_int_eq(count(PERSON_PASS_ACTIVITY), 2);
    tell_provider("p9", 0);
    ck_assert_int_eq(verdict.step, WF_IGNORED);
    tell_provider("p9", 1); /* now somebody does: since before the second hours */
    ck_assert_int_eq(count(PERSON_PASS_ACTIVITY), 1);
    ck_assert_int_eq(effects->list[0].index, 1);
    ck_assert_uint_eq(state->activities[0].categories, 0);
    ck_assert_uint_eq(state->activities[1].categories, 1u << 6);
    tell_provider("p9", 0); /* it was a mistake */
    ck_assert_int_eq(count(PERSON_PASS_ACTIVITY), 1);
    ck_assert_uint_eq(state->activities[1].categories, 0);
    withdraw_hours("h1");
    ck_assert_int_eq(count(PERSON_LEAVE_PROVIDER), 0);
    withdraw_hours("h2");
    ck_assert_int_eq(count(PERSON_LEAVE_PROVIDER), 1);
}
END_TEST

START_TEST(spec_3_6_who_had_hours_of_her_hears_of_each_change)
{
    (void)asked_on(today);
    ck_assert_int_eq(state->link_count, 1);
    say_standing("One", 1, today - 100);
    ck_assert_int_eq(count(PERSON_FACTS), 1);
    say_standing("One", 0, today); /* the grant was taken back: she never held it */
    ck_assert_int_eq(count(PERSON_FACTS), 1);
    ck_assert_int_eq(state->standing_count, 0);
    ck_assert_int_eq(state->span_count, 0);
    begin(PERSON_EVENT_PROVIDER_ASKED, "");
    strcpy(event->is.asked.link.application, "p2");
    event->is.asked.link.role = LINKED_SUPERVISED;
    event->is.asked.ended = true;
    step();
    ck_assert_int_eq(state->link_count, 0);
}
END_TEST

/* The second list corrects the first. */
START_TEST(spec_3_6_what_is_imported_as_lapsed_was_held_until_then)
{
    for (wf_date from = today - 900; from <= today - 800; from += 100) {
        begin(PERSON_EVENT_STANDING_CHANGED, "");
        event->is.standing = (struct person_standing){
            "One", 6, 1, .status = 2, .since = today - 100, .renewal_due = WF_NO_DATE};
        event->is.standing.held_from = from;
        step();
        ck_assert_int_eq(state->span_count, 1);
        ck_assert_int_eq(state->spans[0].from, from);
        ck_assert_int_eq(state->spans[0].until, today - 101);
    }
}
END_TEST

START_TEST(spec_3_6_an_end_by_mistake_leaves_no_gap)
{
    say_standing("One", 1, today - 100);
    say_standing("One", 4, today - 50); /* the sanction was another person's */
    say_standing("One", 1, today - 100);
    ck_assert_int_eq(state->span_count, 1);
    ck_assert_int_eq(state->spans[0].from, today - 100);
    ck_assert_int_eq(state->spans[0].until, WF_NO_DATE);
}
END_TEST

START_TEST(spec_3_6_an_application_of_a_provider_hears_of_each_change)
{
    begin(PERSON_EVENT_LINKED, "");
    strcpy(event->is.linked.link.application, "MA-1");
    strcpy(event->is.linked.link.association, "Two");
    strcpy(event->is.linked.portal, "portal/A");
    event->is.linked.link.role = LINKED_PROVIDER;
    step();
    ck_assert_int_eq(count(PERSON_FACTS), 1);
    say_standing("One", 1, today - 100);
    ck_assert_int_eq(count(PERSON_FACTS), 1);
    say_standing("One", 1, today - 100); /* due moved only */
    ck_assert_int_eq(count(PERSON_FACTS), 0);
}
END_TEST

START_TEST(spec_3_6_what_an_association_verified_counts_for_its_days)
{
    begin(PERSON_EVENT_VERIFIED, "portal/A");
    strcpy(event->is.verified.association, "Nowhere");
    event->is.verified.is_verified = true;
    event->is.verified.from = today - 100;
    event->is.verified.until = today - 101;
    step();
    refused("association-unknown");
    memcpy(event->is.verified.association, "One\0\0\0\0", 8);
    step();
    refused("dates-reversed");
    event->is.verified.until = WF_NO_DATE; /* vetted */
    step();
    ck_assert_int_eq(verdict.step, WF_APPLIED);
    ck_assert_uint_eq(asked_at("One", today, today), 1);
    ck_assert_uint_eq(asked_at("Two", today, today), 0); /* Only One vetted her. */
    say_standing("One", 1, today - 10);
    ck_assert_uint_eq(asked_at("One", today, today), 1u << 6 | 1);
    begin(PERSON_EVENT_VERIFIED, "portal/A");
    strcpy(event->is.verified.association, "One");
    event->is.verified.is_verified = true;
    event->is.verified.from = today - 100;
    event->is.verified.until = today - 50;
    step(); /* the end is corrected */
    ck_assert_int_eq(state->span_count, 2);
    ck_assert_uint_eq(asked_at("One", today, today), 1u << 6);
    ck_assert_uint_eq(asked_at("One", today - 50, today - 50), 1);
}
END_TEST

static void say_link(const char *application, int32_t role, bool ended)
{
    begin(PERSON_EVENT_LINKED, "");
    strcpy(event->is.linked.link.application, application);
    strcpy(event->is.linked.link.association, "One");
    strcpy(event->is.linked.portal, "portal/A");
    event->is.linked.link.role = role;
    event->is.linked.ended = ended;
    step();
}

START_TEST(spec_3_3_an_applicant_s_earlier_application_is_known)
{
    say_link("MA-1", LINKED_APPLICANT, false);
    say_link("MA-2", LINKED_RATER, false);
    say_link("MA-3", LINKED_APPLICANT, false);
    ck_assert_str_eq(person_earlier_application(state, &state->links[0]), "");
    ck_assert_str_eq(person_earlier_application(state, &state->links[2]), "MA-1");
    say_link("MA-1", LINKED_APPLICANT, true);
    ck_assert_str_eq(state->links[1].application, "MA-3");
    ck_assert_str_eq(person_earlier_application(state, &state->links[1]), "");
}
END_TEST

START_TEST(spec_3_3_a_paper_hears_of_a_new_name)
{
    say_link("handle-1", LINKED_PAPER, false);
    ck_assert_int_eq(count(PERSON_TOUCHED), 1);
    ck_assert_int_eq(count(PERSON_FACTS), 0);
    begin(PERSON_EVENT_NAME, "portal/A");
    event->is.sealed.length = 50;
    step();
    ck_assert_int_eq(count(PERSON_TOUCHED), 1);
    begin(PERSON_EVENT_ERASURE, "portal/A");
    step();
    ck_assert_int_eq(count(PERSON_TOUCHED), 1);
}
END_TEST

START_TEST(spec_3_4_a_transfer_names_two_known_associations)
{
    begin(PERSON_EVENT_TRANSFERRED, "portal/A");
    strcpy(event->is.fact.association, "One");
    strcpy(event->is.fact.target, "Nowhere");
    step();
    refused("association-unknown");
    strcpy(event->is.fact.target, "Two");
    step();
    ck_assert_int_eq(count(PERSON_PASS_ON), 1);
    say_standing("Two", 1, today);
    ck_assert_int_eq(count(PERSON_NOTIFY_STANDING), 1);
    ck_assert_str_eq(effects->list[0].portal, "portal/A");
    for (int is_in_force = 1; is_in_force >= 0; is_in_force--) {
        begin(PERSON_EVENT_SANCTION_TOLD, "");
        event->is.sanction = (struct person_sanction){
            .association = "Two", .state = is_in_force ? SANCTION_IN_FORCE : SANCTION_NONE};
        step();
        begin(PERSON_EVENT_TRANSFERRED, "portal/A");
        strcpy(event->is.fact.association, "One");
        strcpy(event->is.fact.target, "Two");
        step();
        if (is_in_force)
            refused("transfer-not-possible");
        ck_assert_int_eq(count(PERSON_PASS_ON), !is_in_force);
    }
    state->erasures[state->erasure_count++] = (struct person_erasure){.association = "Two"};
    begin(PERSON_EVENT_TRANSFERRED, "portal/A");
    strcpy(event->is.fact.association, "One");
    strcpy(event->is.fact.target, "Two");
    step();
    refused("transfer-not-possible");
}
END_TEST

START_TEST(spec_3_4_a_membership_that_was_bought_ends_by_the_calendar)
{
    begin(PERSON_EVENT_MEMBERSHIP_VERIFIED, "portal/A");
    strcpy(event->is.fact.association, "One");
    event->is.fact.until = event->is.fact.bought = WF_NO_DATE;
    step();
    refused("membership-undated");
    event->is.fact.bought = today;
    step();
    const struct wf_association *one = wf_policy_association(rules.policy.book, "One");
    ck_assert_int_eq(person_membership_at(state, "One")->until,
                     wf_policy_membership_end(wf_policy_edition(one, today), today));
}
END_TEST

static void say_membership(const char *association, enum person_event_id kind, wf_date day)
{
    begin(kind, "portal/A");
    strcpy(event->is.fact.association, association);
    event->is.fact.until = day;
    event->is.fact.bought = WF_NO_DATE;
    step();
}

START_TEST(spec_3_4_where_any_membership_counts_the_latest_does)
{
    struct wf_policy_book *book = (struct wf_policy_book *)rules.policy.book;
    for (int32_t i = 0; i < book->count; i++) {
        struct wf_association *one = &book->associations[i];
        for (int32_t e = 0; e < one->edition_count && strcmp(one->id, "Two") == 0; e++)
            one->editions[e].membership = WF_MEMBER_OWN_OR_OTHER;
    }
    say_membership("One", PERSON_EVENT_MEMBERSHIP_VERIFIED, today + 100);
    ck_assert_int_eq(count(PERSON_PASS_MEMBERSHIP), 1);
    say_standing("Two", 1, today);
    ck_assert_int_eq(count(PERSON_PASS_MEMBERSHIP), 1); /* known before the standing was */
    ck_assert_int_eq(effects->list[effects->count - 1].until, today + 100);
    say_membership("Two", PERSON_EVENT_MEMBERSHIP_VERIFIED, today + 50);
    ck_assert_int_eq(effects->list[effects->count - 1].until, today + 100);
    say_membership("One", PERSON_EVENT_MEMBERSHIP_EXPIRED, today);
    ck_assert_int_eq(count(PERSON_PASS_MEMBERSHIP), 2);
    ck_assert_int_eq(effects->list[effects->count - 1].until, today + 50);
    ck_assert_int_eq(person_member_until(book, state, "One", today), today - 1);
    ck_assert_int_eq(person_member_until(book, state, "Row", today), WF_NO_DATE);
}
END_TEST

static void say_erasure(const char *actor)
{
    begin(PERSON_EVENT_ERASURE, actor);
    step();
}

START_TEST(spec_3_7_erasure_leaves_references_only)
{
    say_erasure("portal/A");
    refused("person-unknown");
    begin(PERSON_EVENT_NAME, "portal/A");
    event->is.sealed.length = 50;
    step();
    begin(PERSON_EVENT_MEMBERSHIP_VERIFIED, "portal/A");
    strcpy(event->is.fact.association, "Row");
    event->is.fact.until = today;
    event->is.fact.bought = WF_NO_DATE;
    step();
    begin_hours("h1");
    step();
    say_standing("One", 1, today);
    say_erasure("portal/B");
    refused("other-portal");
    say_erasure("portal/A");
    ck_assert_int_eq(verdict.step, WF_APPLIED);
    ck_assert_int_eq(state->state, PERSON_ERASED);
    ck_assert_int_eq(count(PERSON_ERASE_STANDING), 2); /* One and Row */
    ck_assert_int_eq(count(PERSON_DESTROY_KEY), 1);
    ck_assert_int_eq(state->name.length + state->activity_count + state->membership_count, 0);
    say_erasure("portal/A");
    refused("erased");
    begin(PERSON_EVENT_ADDRESS, "portal/A");
    event->is.sealed.length = 50;
    step();
    refused("erased");
}
END_TEST

START_TEST(spec_3_7_the_key_is_tried_until_it_is_gone)
{
    begin(PERSON_EVENT_RESIDENCE, "portal/A");
    step();
    say_erasure("portal/A");
    wf_time due = person_next_deadline(&rules.policy, state);
    ck_assert(due == rules.now + WF_MINUTE);
    begin(PERSON_EVENT_TICK, "");
    step();
    ck_assert_int_eq(verdict.step, WF_IGNORED);
    rules.now = due;
    step();
    ck_assert_int_eq(count(PERSON_DESTROY_KEY), 1);
    ck_assert(person_next_deadline(&rules.policy, state) == due + WF_MINUTE); /* later, not again */
    begin(PERSON_EVENT_KEY_DESTROYED, "");
    step();
    ck_assert_int_eq(count(PERSON_NOTIFY_ERASED), 1);
    ck_assert(person_next_deadline(&rules.policy, state) == WF_NEVER);
    step();
    ck_assert_int_eq(verdict.step, WF_IGNORED);
    say_standing("One", 7, today);
    ck_assert_int_eq(state->state, PERSON_ERASED);
}
END_TEST

START_TEST(spec_3_8_an_undo_that_a_join_overtook_takes_nothing)
{
    for (int is_fee = 0; is_fee < 2; is_fee++) {
        begin(is_fee ? PERSON_EVENT_STANDING_FACT : PERSON_EVENT_ACTIVITY_WITHDRAWN, "operator/o1");
        strcpy(event->meta.message_id, "bulk:1");
        strcpy(event->sent_to, "p2");
        event->is.fact.withdraws_fee = is_fee;
        step();
        refused("joined-since");
    }
}
END_TEST

TEST_MAIN("person hours", .before_each = open_person, .after_each = close_person);
