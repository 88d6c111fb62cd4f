/* links: standing_kit standing_core wf_intake_core wf_policy wf_base */
/* Thirty years of weekly supervision and 20 trainings a year, through the cores of a person and of their standing. */
#include "check_main.h"
#include "person_core.h"
#include "standing_script.h"

#include <stdio.h>
#include <string.h>

enum { YEARS = 30, ENTRIES_MAX = 2300, ANY_CATEGORY = 0x1fe };

static struct person_state person, after;
static struct person_effects done;
static struct person_event event;
static wf_date today;
static char today_text[WF_DATE_TEXT];
static wf_date entered[ENTRIES_MAX];
static int32_t entered_count, archived_count;

static void begin(enum person_event_id kind)
{
    memset(&event, 0, offsetof(struct person_event, joined));
    event.kind = kind;
    event.meta.self = wf_address_make(WF_INTAKE, "person", "p1");
}

static void pass_to_standing(const struct person_activity *hours)
{
    struct standing_event fact = event_of(STANDING_ON_ACTIVITY, NULL);
    fact.hours.closed_before = person.closed_before;
    fact.hours.entry =
        (struct standing_activity){.topic = hours->topic,
                                   .training_hundredths = hours->training,
                                   .rsc_hundredths = hours->rsc,
                                   .from = hours->from,
                                   .until = hours->until,
                                   .provider_named = hours->rsc > 0,
                                   .provider_categories = hours->rsc ? ANY_CATEGORY : 0};
    memcpy(fact.hours.entry.id, hours->id, sizeof fact.hours.entry.id);
    ck_assert_int_eq(step(&fact, noon(today_text)).step, WF_APPLIED);
}

static void step_person(void)
{
    done.count = 0;
    struct wf_verdict verdict = person_step(&(struct intake_policy){.book = policy.book}, &person,
                                            &event, noon(today_text), &after, &done);
    ck_assert_msg(verdict.step == WF_APPLIED, "%s: %s", today_text,
                  person_reasons[verdict.reason].code);
    person = after;
    for (int32_t i = 0; i < done.count; i++) {
        archived_count += done.list[i].kind == PERSON_ARCHIVE_OWN;
        if (done.list[i].kind == PERSON_PASS_ACTIVITY)
            pass_to_standing(&person.activities[done.list[i].index]);
    }
}

static void tell_due_date(void)
{
    begin(PERSON_EVENT_STANDING_CHANGED);
    event.is.standing = (struct person_standing){.category = FS,
                                                 .age_line = IMH,
                                                 .status = STANDING_ACTIVE,
                                                 .since = state.designations[0].since,
                                                 .renewal_due = standing_valid_until(&state, 0)};
    strcpy(event.is.standing.association, association);
    step_person();
}

/* No entry is lost, and the standing has every one of its last two cycles. */
static void check_entries(void)
{
    const struct standing_designation *one = &state.designations[0];
    wf_date from = (one->last.due != 0 ? one->last : one->term).hours_from;
    int32_t needed = 0;
    for (int32_t i = 0; i < entered_count; i++)
        needed += entered[i] >= from;
    int64_t kept = 0;
    FOR_EACH (hours, activities, &state)
        kept += hours->until >= from;
    ck_assert_int_eq(kept, needed);
    ck_assert_int_eq(state.activity_count, person.activity_count);
    ck_assert_int_eq(person.activity_count + archived_count, entered_count);
    ck_assert_int_eq(person.archived_count, archived_count);
}

static void enter(int32_t topic, int32_t training, int32_t rsc)
{
    begin(PERSON_EVENT_ACTIVITY);
    event.is.activity = (struct person_activity){
        .topic = topic, .training = training, .rsc = rsc, .from = today, .until = today};
    (void)snprintf(event.is.activity.id, sizeof event.is.activity.id, "h%d", entered_count);
    entered[entered_count++] = today;
    step_person();
    check_entries();
}

static void renew(void)
{
    wf_date due = state.cycle.due;
    char words[100], member_until[WF_DATE_TEXT];
    wf_date_format(wf_date_add_months(due, 18), member_until);
    (void)snprintf(words, sizeof words, "member %s", member_until);
    script_act(words, today_text);
    script_act("ethics", today_text);
    script_act("attest", today_text);
    ck_assert_int_eq(standing_hours_of(&policy, &state, 0, false).lacks, STANDING_BECAUSE_NONE);
    script_act("submit", today_text);
    (void)snprintf(words, sizeof words, "fee renewal %d p%d", (int)fee_missing(today_text) / 100,
                   due);
    script_act(words, today_text);
    if (state.audit == STANDING_AUDIT_ASKED)
        script_act("audit yes", today_text);
    ck_assert_msg(state.cycle.due > due, "not renewed on %s", today_text);
    tell_due_date();
}

static const struct {
    const char *start;
    int renewals;
} careers[] = {{"at SCIMHA; 2026-03-01 grant FS endorsed 2022-06-01", YEARS},
               {"at NAIMH; 2026-03-01 grant FS endorsed 2022-06-01", YEARS / 3},
               {"at First3Years; 2026-03-01 grant FS endorsed 2022-06-01", YEARS / 3}};

/* Each renewal is made on its last day, when the two cycles are at their fullest. */
START_LOOP_TEST(a_career_fits, 0, 3)
{
    int renewals = 0;
    memset(&person, 0, sizeof person);
    entered_count = archived_count = 0;
    script_play(careers[_i].start);
    wf_date first = day("2026-03-02"), end = wf_date_add_months(first, 12 * YEARS);
    for (today = first; today < end; today++) {
        wf_date_format(today, today_text);
        ticks_until(today_text);
        if (today == first)
            tell_due_date();
        if ((today - first) % 7 == 0)
            enter(0, 0, 100);
        if ((today - first) % 18 == 0)
            enter(1 + entered_count % 3, 300, 0);
        if (today == state.cycle.due) {
            renew();
            renewals++;
        }
    }
    ck_assert_int_eq(renewals, careers[_i].renewals);
    ck_assert_int_ge(entered_count, 72 * YEARS);
}
END_TEST

TEST_MAIN("career", .shared_fixture = add_tests_of_standing, .timeout = 120);
