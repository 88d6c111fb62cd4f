/* links: case_table_kit standing_kit ratings_kit wf_renewal wf_policy wf_wire wf_base */
/* What is told of standings: what each state waits for, what a refusal and an audit say, what a transfer grants; and
 * that all of a standing is stored. */
#include "case_table.h"
#include "check_main.h"
#include "plan_recorder.h"
#include "standing_history.h"
#include "standing_judgement.h"
#include "standing_registry.h"
#include "standing_script.h"
#include "standing_service.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct standing_service service;
static struct wf_plan plan;
static struct wf_arena arena;

static void open_all(void)
{
    service.policy = policy;
    plan_recorder_begin(&plan, 0, 1);
    wf_arena_init(&arena, 64 * WF_KIB);
}

static void close_all(void)
{
    plan_recorder_end(&plan);
    wf_arena_fini(&arena);
}

/* ---- since when, until when, what then ---- */

static struct case_table waits;

START_LOOP_TEST(spec_2_1_each_state_says_what_it_waits_for, 0, waits.count)
{
    const struct case_row *row = &waits.rows[_i];
    struct wf_buffer text = {0};
    script_play(row->column[1]);
    ck_assert_str_eq(standing_phase_name(state.phase), row->column[2]);
    standing_format_waiting(&policy, &state, &text);
    ck_assert_msg(strcmp(wf_buffer_string(&text), row->column[3]) == 0,
                  "standing_waiting.cases:%d: got %s", row->line, wf_buffer_string(&text));
    wf_buffer_fini(&text);
}
END_TEST

START_TEST(spec_2_1_no_state_is_left_out)
{
    bool seen[STANDING_STATE_COUNT] = {false};
    for (int i = 0; i < waits.count; i++) {
        state = (struct standing){0};
        association = "SCIMHA";
        script_play(waits.rows[i].column[1]);
        seen[state.phase] = true;
    }
    for (int phase = 0; phase < STANDING_STATE_COUNT; phase++)
        ck_assert_msg(seen[phase], "%s", standing_phase_name((enum standing_phase)phase));
}
END_TEST

/* ---- stored ---- */

START_LOOP_TEST(spec_1_everything_is_stored, 0, waits.count)
{
    static struct standing again;
    struct wf_fields fields = {0};
    struct wf_error error = {.code = WF_OK};
    script_play(waits.rows[_i].column[1]);
    if (state.phase != STANDING_ERASED)
        script_play("2027-01-01 hours x1 training 2.5 giving rsc 3 peer reviewing by MHS "
                    "2026-01-02..2026-02-03");
    standing_write(&state, &fields);
    memset(&again, 0, sizeof again);
    ck_assert_msg(standing_read(&fields, &again, &error) == 0, "%s", error.text);
    ck_assert_mem_eq(&again, &state, sizeof state);
    wf_fields_fini(&fields);
}
END_TEST

/* ---- told ---- */

static void plan_it(const struct standing *before, const struct standing_event *event, wf_time now)
{
    static struct standing after;
    static struct standing_effects done;
    struct wf_error error = {.code = WF_OK};
    memset(&after, 0, sizeof after);
    memset(&done, 0, sizeof done);
    struct wf_verdict verdict = standing_step(&service.policy, before, event, now, &after, &done);
    bool applied = verdict.step == WF_APPLIED;
    plan_recorder_end(&plan);
    plan_recorder_begin(&plan, now, 1);
    ck_assert_int_eq(standing_plan(&service, before, event, verdict, applied ? &after : NULL,
                                   applied ? &done : NULL, &plan, &error),
                     0);
}

static void *sent(enum wf_message message, const char *id)
{
    for (size_t i = 0; i < plan.send_count; i++) {
        if (plan.sends[i].message == message && strcmp(plan.sends[i].id, id) == 0) {
            ck_assert_uint_le(plan.sends[i].payload.length, wf_message_row(message)->bytes_max);
            return wf_unpack(wf_message_row(message)->descriptor,
                             wf_buffer_bytes(&plan.sends[i].payload), &arena);
        }
    }
    ck_abort_msg("%s was not sent", wf_message_row(message)->type);
}

/* The longest ids, as many entries as there can be: the refusal still fits its message. */
START_TEST(spec_4_a_refusal_lists_what_was_judged_and_fits)
{
    script_play("at MI-AIMH; 2024-11-01 grant FS endorsed 2022-11-01");
    for (int i = 0; i < STANDING_ACTIVITIES_MAX; i++) {
        struct standing_activity *one = &state.activities[state.activity_count++];
        (void)snprintf(one->id, sizeof one->id, "%064d", i);
        one->topic = STANDING_TOPIC_IMH;
        one->training_hundredths = 1;
        one->rsc_hundredths = 1;
        one->from = one->until = day("2024-02-01");
    }
    struct standing_event event = event_of(STANDING_ON_SUBMITTED, "2024-11-02");
    strcpy(event.fact_event, "e1");
    strcpy(event.fact_portal, "portal/A");
    strcpy(event.fact_type, "org.endorse.renewal.submitted.v1");
    plan_it(&state, &event, noon("2024-11-02"));
    const Endorse__V1__StandingFactAnswered *refused =
        sent(WF_MESSAGE_STANDING_FACT_ANSWERED, "p1");
    ck_assert_str_eq(refused->reason, "training-short");
    ck_assert_str_eq(refused->edition, "2024-01-01");
    json_t *rows = json_loads(refused->requirements_json, 0, NULL);
    const json_t *training = json_array_get(rows, 0);
    ck_assert_int_eq(json_integer_value(json_object_get(training, "needed")), 1500);
    ck_assert_int_eq(json_integer_value(json_object_get(training, "have")), 512);
    ck_assert_int_eq(json_integer_value(json_object_get(training, "short")), 988);
    ck_assert_int_eq(json_integer_value(json_object_get(training, "byLeftOut")), 500);
    ck_assert_str_eq(json_string_value(json_object_get(training, "text")),
                     "Still missing: 9.88 more hours of training (5.12 of 15 so far).");
    ck_assert_str_eq(json_string_value(json_object_get(training, "rule")),
                     "renewal_training_hours");
    json_decref(rows);
    rows = json_loads(refused->not_counted_json, 0, NULL);
    ck_assert_str_eq(json_string_value(json_object_get(json_array_get(rows, 0), "why")),
                     "provider");
    json_decref(rows);
}
END_TEST

/* The late fee was missing until the payment turned out to be in time. */
START_TEST(spec_4_2_a_judgement_names_no_more_money_than_came)
{
    script_play("2026-03-01 grant FA endorsed 2022-06-01; 2026-11-01 member 2030-06-30; "
                "2026-11-01 hours h1 training 15 dei 2026-02-01..2026-09-01; 2026-11-01 ethics; "
                "2026-11-01 attest; 2026-11-01 submit FA; 2027-01-10 comes");
    const struct standing before = state;
    struct standing_event payment = event_of(STANDING_ON_FEE, "2026-12-20");
    ck_assert_int_eq(step(&payment, noon("2027-01-10")).step, WF_APPLIED);
    Endorse__V1__Judgement *judgement =
        standing_judge_event(&policy, &before, &payment, &state, noon("2027-01-10"));
    ck_assert_str_eq(judgement->result, "renewed");
    int64_t needed = 0, have = 0;
    for (size_t i = 0; i < judgement->n_rules; i++) {
        if (strcmp(judgement->rules[i]->requirement, "renewal-fee") == 0) {
            needed = judgement->rules[i]->needed;
            have = judgement->rules[i]->have;
        }
    }
    ck_assert_int_eq(needed, payment.payment.amount_minor);
    ck_assert_int_eq(have, payment.payment.amount_minor);
    wf_judgement_free(judgement);
}
END_TEST

START_LOOP_TEST(spec_4_2_a_form_after_a_lapse_is_judged, 0, 2)
{
    const char *today = _i == 0 ? "2027-01-10" : "2027-03-10";
    script_play("at MI-AIMH; 2026-03-01 grant FA endorsed 2022-06-01; 2027-01-10 comes");
    ck_assert_int_eq(state.phase, STANDING_LAPSED);
    const struct standing before = state;
    struct standing_event form = event_of(STANDING_ON_SUBMITTED, today);
    form.category = state.designations[0].category;
    const struct standing *after = step(&form, noon(today)).step == WF_APPLIED ? &state : NULL;
    Endorse__V1__Judgement *judgement =
        standing_judge_event(&policy, &before, &form, after, noon(today));
    ck_assert_ptr_nonnull(judgement);
    ck_assert_str_eq(judgement->result, _i == 0 ? "received" : "refused");
    ck_assert_uint_gt(judgement->n_rules, 0);
    wf_judgement_free(judgement);
}
END_TEST

START_TEST(spec_4_operations_see_each_requirement)
{
    struct wf_buffer json = {0};
    script_play("at MI-AIMH; 2024-11-01 grant FS endorsed 2022-11-01; 2024-11-01 grant FS ECMH "
                "endorsed 2022-11-01; "
                "2024-11-02 hours h1 training 15 imh 2024-02-01..2024-03-01; "
                "2024-11-02 hours h2 training 15 imh 2023-12-31..2024-03-01");
    standing_judged(&policy, &state, noon("2024-11-02"), &json);
    wf_buffer_append(&json, "", 1);
    json_t *judged = json_loads((const char *)json.data, 0, NULL);
    ck_assert_uint_eq(json_array_size(json_object_get(judged, "requirements")), 18);
    const json_t *doubt = json_array_get(json_object_get(judged, "notCounted"), 0);
    ck_assert_str_eq(json_string_value(json_object_get(doubt, "id")), "h2");
    ck_assert_str_eq(json_string_value(json_object_get(doubt, "why")), "divided");
    ck_assert_int_eq(json_integer_value(json_object_get(doubt, "countedHundredths")), 1476);
    json_decref(judged);
    wf_buffer_fini(&json);
}
END_TEST

static void assert_texts_agree(const json_t *rows)
{
    ck_assert_uint_gt(json_array_size(rows), 0);
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);
        const char *text = json_string_value(json_object_get(row, "text"));
        ck_assert_msg(json_is_false(json_object_get(row, "met")) ==
                          (strstr(text, "Still missing: ") != NULL),
                      "%s", text);
    }
}

START_TEST(spec_4_an_unmet_requirement_says_what_is_missing)
{
    script_play("at MI-AIMH; 2024-11-01 grant FS endorsed 2022-11-01; 2025-11-02 hours h1 training "
                "1 imh 2025-02-01..2025-03-01");
    struct standing_case at = standing_case_at(&policy, &state, noon("2025-11-02"));
    json_t *told = standing_shown(&at, TO_PORTAL, 0);
    assert_texts_agree(json_object_get(json_object_get(told, "reinstatement"), "requirements"));
    assert_texts_agree(
        json_object_get(json_array_get(json_object_get(told, "categories"), 0), "requirements"));
    json_decref(told);
}
END_TEST

/* Intake has so much room for a sentence; a longer one would park the person. */
START_TEST(spec_4_every_reason_fits)
{
    enum { TEXT_MAX = 200, CODE_MAX = 32 };
    for (size_t i = 1; i < standing_machine.reason_count; i++) {
        ck_assert_uint_le(strlen(standing_machine.reasons[i].text), TEXT_MAX);
        ck_assert_uint_le(strlen(standing_machine.reasons[i].code), CODE_MAX);
    }
}
END_TEST

START_TEST(spec_2_14_a_transfer_is_granted_as_it_was_earned)
{
    script_play("at CT-AIMH; 2025-03-01 grant FS endorsed 2022-03-01 applied 2021-11-05 app app-7");
    struct standing_event event = event_of(STANDING_ON_TRANSFERRED, "2025-06-01");
    strcpy(event.transfer.to_association, "SCIMHA");
    plan_it(&state, &event, noon("2025-06-01"));
    const Endorse__V1__EndorsementGranted *granted =
        sent(WF_MESSAGE_ENDORSEMENT_GRANTED, "SCIMHA~p1");
    ck_assert_str_eq(granted->association, "SCIMHA");
    ck_assert_str_eq(granted->endorsed_on, "2022-03-01");
    ck_assert_str_eq(granted->submitted_on, "2021-11-05");
    ck_assert_str_eq(granted->application_id, "app-7");
    const Endorse__V1__StandingChanged *changed = sent(WF_MESSAGE_STANDING_CHANGED, "p1");
    ck_assert_int_eq(changed->status, ENDORSE__V1__STANDING_STATUS__STANDING_ARCHIVED);
}
END_TEST

/* ---- a transfer, with both standings ---- */

static struct standing other; /* the standing that is not `state` */
static enum standing_figure arrival;
static struct history {
    struct standing_point points[16];
    size_t count;
} histories[2]; /* of Massachusetts and Virginia */

static void begin_with_other(const char *life)
{
    memset(histories, 0, sizeof histories);
    if (life != NULL)
        script_play(life);
    other = state;
    state = (struct standing){0};
}

/* The board's figure under which the step that led to `state` counts. */
static enum standing_figure count_step(const struct standing_event *event,
                                       const struct standing *before, const char *today)
{
    struct history *kept = &histories[strcmp(association, "VAIMH") == 0];
    struct standing_point passed[2];
    size_t found = standing_points_passed(event, before, &state, 0, day(today), passed);
    for (size_t i = 0; i < found; i++)
        kept->count = standing_history_add(kept->points, kept->count, passed[i]);
    struct history all = *kept;
    all.count =
        standing_history_add(all.points, all.count, standing_point_of(&state.designations[0]));
    return all.count == 0 ? STANDING_FIGURE_COUNT
                          : (enum standing_figure)all.points[all.count - 1].figure;
}

/* Transfers through the real message.  The two standings change places, and the plan is that of the arrival. */
static void transfer_to(const char *target, const char *today)
{
    static struct standing sender;
    struct wf_error error = {.code = WF_OK};
    char from[WF_ID_MAX + 1], to[WF_ID_MAX + 1];
    (void)snprintf(from, sizeof from, "%s~p1", association);
    (void)snprintf(to, sizeof to, "%s~p1", target);
    ticks_until(today);
    struct standing_event event = event_of(STANDING_ON_TRANSFERRED, today);
    strcpy(event.transfer.to_association, target);
    strcpy(event.transfer.mover, "portal/east");
    plan_it(&state, &event, noon(today));
    sender = state;
    ck_assert_int_eq(step(&event, noon(today)).step, WF_APPLIED);
    (void)count_step(&event, &sender, today);
    sender = state;
    state = other;
    association = target;
    event =
        (struct standing_event){.meta = {.message = WF_MESSAGE_ENDORSEMENT_GRANTED,
                                         .self = wf_address_make(WF_RENEWAL, "standing", to),
                                         .from = wf_address_make(WF_RENEWAL, "standing", from)}};
    ck_assert_int_eq(
        standing_decode(&service, sent(WF_MESSAGE_ENDORSEMENT_GRANTED, to), &event, &error), 0);
    plan_it(&state, &event, noon(today));
    ck_assert_int_eq(step(&event, noon(today)).step, WF_APPLIED);
    arrival = count_step(&event, &other, today);
    other = sender;
}

/* The person's record begins a provider's period on the day that is reported. */
static void is_active_since(const char *since)
{
    char value[STANDING_VALUE_TEXT];
    const Endorse__V1__StandingChanged *changed = sent(WF_MESSAGE_STANDING_CHANGED, "p1");
    standing_registry_value(&state, 0, value);
    ck_assert_msg(strncmp(value + strlen("active|"), since, strlen(since)) == 0, "%s", value);
    ck_assert_str_eq(changed->since_on, since);
}

#define SINCE_2019 "at VAIMH; 2025-03-01 grant FS endorsed 2019-08-01"
#define SHORT_LEAVE(FROM, BACK)                                                                    \
    FROM " leave 2026-11-30; " BACK " member 2030-12-31; " BACK " ethics; " BACK " return"

static const struct {
    const char *life, *since;
} movers[] = {
    {"at VAIMH; 2026-03-01 grant FS endorsed 2019-08-01", "2019-08-01"},
    {SINCE_2019 "; 2026-06-15 grant FS back asked", "2026-06-15"},
    {SINCE_2019
     "; 2025-04-01 sanction; 2026-06-01 lift; 2026-06-02 attest; 2026-06-15 grant FS back asked",
     "2026-06-15"},
    {"at VAIMH; 2026-03-01 grant FS endorsed 2019-08-01; " SHORT_LEAVE("2026-04-01", "2026-06-15"),
     "2026-06-15"},
    {"at VAIMH; 2026-03-01 grant FS endorsed 2019-08-01; 2026-04-01 archive FS; 2026-06-15 "
     "unarchive FS",
     "2026-06-15"},
    {"at VAIMH; 2026-03-01 grant FS endorsed 2019-08-01; 2026-04-01 sanction; 2026-06-15 no-change "
     "sanction",
     "2019-08-01"},
    {"at VAIMH; 2026-03-01 import FS i1 endorsed 2019-08-01 until 2024-12-31 lapsed; 2026-03-01 "
     "release i1; "
     "2026-06-15 grant FS back asked",
     "2026-06-15"},
    {"at VAIMH; 2026-06-15 grant FS back asked", "2026-06-15"}};

/* There, back by the Undo, there again, and back after the time for an Undo. */
START_LOOP_TEST(spec_2_14_a_transfer_changes_nothing_of_the_past, 0,
                sizeof movers / sizeof movers[0])
{
    static const char *const days[] = {"2026-07-01", "2026-07-02", "2026-07-03", "2026-09-01"};
    begin_with_other(NULL);
    script_play(movers[_i].life);
    state.gives_rsc = true;
    const struct standing_designation was = state.designations[0], *is = &state.designations[0];
    for (int i = 0; i < 4; i++) {
        transfer_to(i % 2 == 0 ? "MassAIMH" : "VAIMH", days[i]);
        is_active_since(movers[_i].since);
        ck_assert_int_eq(is->endorsed_on, was.endorsed_on);
        ck_assert_int_eq(is->began_earlier, was.began_earlier);
        ck_assert_int_eq(is->term.due, was.term.due);
        ck_assert(state.gives_rsc);
        ck_assert_int_eq(arrival,
                         i == 1 ? standing_point_of(&was).figure : STANDING_FIGURE_MOVED_IN);
    }
}
END_TEST

START_LOOP_TEST(spec_2_14_a_break_at_the_other_association_comes_back_too, 0, 2)
{
    begin_with_other(NULL);
    script_play("at MassAIMH; 2026-03-01 grant FS endorsed 2019-08-01");
    transfer_to("VAIMH", "2026-07-01");
    script_play(SHORT_LEAVE("2026-07-05", "2026-07-20"));
    transfer_to("MassAIMH", _i == 0 ? "2026-07-21" : "2026-09-01");
    is_active_since("2026-07-20");
    ck_assert_int_eq(arrival, STANDING_FIGURE_MOVED_IN);
}
END_TEST

START_TEST(spec_2_14_one_that_is_held_there_already_keeps_its_start)
{
    begin_with_other("at MassAIMH; 2026-05-01 grant FS app app-2");
    script_play(movers[1].life);
    transfer_to("MassAIMH", "2026-07-01");
    is_active_since("2026-05-01");
    ck_assert_int_eq(state.designations[0].endorsed_on, day("2019-08-01"));
    ck_assert_int_eq(arrival, STANDING_FIGURE_ENDORSED);
}
END_TEST

START_TEST(spec_2_14_extra_time_waits_behind_an_earlier_renewal)
{
    begin_with_other("at MassAIMH; 2026-03-01 import FA i1 endorsed 2019-05-20 until 2026-11-30; "
                     "2026-03-01 release i1");
    script_play("at VAIMH; 2026-03-01 grant FS endorsed 2019-08-01; 2026-10-15 extend 2027-04-30");
    transfer_to("MassAIMH", "2026-11-01");
    ck_assert_int_eq(standing_valid_until(&state, 0), day("2026-11-30"));
    ck_assert_int_eq(standing_valid_until(&state, 1), day("2027-04-30"));
    ticks_until("2027-04-30");
    ck_assert_int_eq(state.phase, STANDING_OPEN);
    ck_assert_int_eq(state.designations[1].status, STANDING_IS_ACTIVE);
    ticks_until("2027-05-01");
    ck_assert_int_ne(state.phase, STANDING_OPEN);
}
END_TEST

#define HELD(AT) "at " AT "; 2026-03-01 grant FA endorsed 2019-08-01"
#define NEW_IN(AT) "at " AT "; 2026-03-01 grant FA"

/* Enters all that the running renewal needs, and returns the due date that follows. */
static wf_date renew_on(const char *today)
{
    char steps[600];
    (void)snprintf(steps, sizeof steps,
                   "%s member 2035-12-31; %s ethics; %s attest; %s hours h1 training 45 dei "
                   "%s..%s; %s submit FA; %s except x1 waive renewal-fee",
                   today, today, today, today, today, today, today, today);
    wf_date due = state.designations[0].term.due;
    script_play(steps);
    ck_assert_int_eq(state.designations[0].last.due, due);
    return state.designations[0].term.due;
}

/* Arizona is due on December 15, Western Australia on June 30, and the others on December 31: Nebraska in every third
 * year, as in 2027.  `hours` is the training that the renewal then needs, and `next` follows once it is made. */
static const struct {
    const char *life, *to, *on, *due, *last_day, *hours_from;
    int hours;
    const char *next;
} moves[] = {
    /* An open renewal keeps its date, whether the new association's is past, soon, or far. */
    {HELD("VAIMH"), "AzAIMH", "2026-12-28", "2026-12-31", "2027-01-27", "2026-01-01", 15,
     "2027-12-15"},
    {HELD("VAIMH"), "AzAIMH", "2026-10-01", "2026-12-31", "2026-12-31", "2026-01-01", 15,
     "2027-12-15"},
    {HELD("AzAIMH"), "VAIMH", "2026-11-01", "2026-12-15", "2026-12-15", "2025-12-16", 15,
     "2027-12-31"},
    {HELD("AzAIMH"), "VAIMH", "2026-12-15", "2026-12-15", "2027-01-14", "2025-12-16", 15,
     "2027-12-31"},
    {HELD("VAIMH"), "AAIMH-WA", "2026-11-01", "2026-12-31", "2026-12-31", "2026-01-01", 15,
     "2027-06-30"},
    {HELD("AAIMH-WA"), "VAIMH", "2026-06-20", "2026-06-30", "2026-07-20", "2025-07-01", 15,
     "2026-12-31"},
    /* Her hours' period goes along, and a longer cycle asks for its share. */
    {HELD("VAIMH"), "NAIMH", "2026-11-01", "2026-12-31", "2026-12-31", "2026-01-01", 15,
     "2027-12-31"},
    {HELD("NAIMH"), "VAIMH", "2027-11-01", "2027-12-31", "2027-12-31", "2025-01-01", 15,
     "2028-12-31"},
    {"at AzAIMH; 2027-03-01 grant FA endorsed 2019-08-01", "NAIMH", "2027-11-01", "2027-12-15",
     "2027-12-15", "2026-12-16", 15, "2030-12-31"},
    /* So does an extension, even after the due date. */
    {HELD("VAIMH") "; 2026-12-01 extend 2027-03-31", "AzAIMH", "2027-01-10", "2026-12-31",
     "2027-03-31", "2026-01-01", 15, "2027-12-15"},
    {HELD("VAIMH") "; 2026-12-01 extend 2027-01-15", "AzAIMH", "2027-01-10", "2026-12-31",
     "2027-02-09", "2026-01-01", 15, "2027-12-15"},
    /* South Carolina spares a first renewal only the training. */
    {NEW_IN("SCIMHA"), "AzAIMH", "2026-12-28", "2026-12-31", "2027-01-27", "2026-01-01", 0,
     "2027-12-15"},
    /* A renewal that has not opened is due on the later date. */
    {HELD("VAIMH"), "NAIMH", "2026-09-30", "2027-12-31", "2027-12-31", "2025-01-01", 45, NULL},
    {HELD("AzAIMH"), "VAIMH", "2026-09-30", "2026-12-31", "2026-12-31", "2026-01-01", 15, NULL},
    {NEW_IN("VAIMH"), "AzAIMH", "2026-09-30", "2026-12-15", "2026-12-15", "2025-12-16", 0, NULL}};

START_LOOP_TEST(spec_2_14_a_transfer_skips_no_renewal, 0, sizeof moves / sizeof moves[0])
{
    begin_with_other(NULL);
    script_play(moves[_i].life);
    transfer_to(moves[_i].to, moves[_i].on);
    struct standing_hours hours = standing_hours_of(&policy, &state, 0, false);
    ck_assert_int_eq(state.cycle.due, day(moves[_i].due));
    ck_assert_int_eq(standing_valid_until(&state, 0), day(moves[_i].last_day));
    ck_assert_int_eq(hours.first, day(moves[_i].hours_from));
    ck_assert_int_eq(hours.needed.training, moves[_i].hours * 100);
    if (moves[_i].next == NULL)
        return;
    static struct standing arrived;
    arrived = state;
    ck_assert_int_eq(renew_on(moves[_i].on), day(moves[_i].next));
    /* Had she sent nothing, she would be off the registry after the longest late period. */
    state = arrived;
    ticks_until(DATE_TEXT(day(moves[_i].last_day) + 32));
    ck_assert_int_eq(state.designations[0].status, STANDING_IS_LAPSED);
}
END_TEST

/* She comes back by the Undo or after its time, and has or has not renewed meanwhile. */
START_LOOP_TEST(spec_2_14_nor_does_a_move_there_and_back, 0, 12)
{
    const char *const there[] = {"AzAIMH", "NAIMH", "MassAIMH"};
    bool renews = _i / 3 % 2 == 1;
    begin_with_other(NULL);
    script_play(HELD("VAIMH"));
    transfer_to(there[_i % 3], "2026-11-10");
    wf_date due = renews ? renew_on("2026-11-11") : day("2026-12-31");
    transfer_to("VAIMH", _i < 6 ? "2026-11-20" : "2026-12-12");
    ck_assert_int_eq(state.cycle.due, due);
    if (state.audit == STANDING_AUDIT_ASKED) /* Nebraska drew one, and it moved along */
        script_play("2026-12-12 audit yes");
    ck_assert_int_eq(renew_on(renews ? "2027-12-01" : "2026-12-13"),
                     day(renews ? "2028-12-31" : "2027-12-31"));
}
END_TEST

START_TEST(spec_2_14_a_first_renewal_keeps_its_exemptions)
{
    int64_t fee = 0;
    begin_with_other(NULL);
    script_play(NEW_IN("VAIMH"));
    transfer_to("AzAIMH", "2026-12-28");
    ck_assert_uint_eq(standing_missing(&policy, &state, 0, day("2026-12-28"), &fee),
                      WF_NEED_MEMBERSHIP);
    script_play("2026-12-29 correct FA 2019-08-01");
    ck_assert_uint_ne(standing_missing(&policy, &state, 0, day("2026-12-29"), &fee) & WF_NEED_FEE,
                      0);
}
END_TEST

START_TEST(spec_2_14_the_date_that_she_brought_can_be_extended)
{
    begin_with_other(NULL);
    script_play(HELD("AzAIMH"));
    transfer_to("VAIMH", "2026-12-10");
    script_play("2026-12-20 extend 2027-02-28");
    ck_assert_int_eq(standing_valid_until(&state, 0), day("2027-02-28"));
}
END_TEST

START_TEST(spec_2_14_one_renewal_serves_an_endorsement_that_is_due_soon_after)
{
    begin_with_other("at VAIMH; 2026-03-01 grant FS endorsed 2019-08-01; 2026-10-05 ethics");
    script_play(HELD("AzAIMH"));
    transfer_to("VAIMH", "2026-11-01");
    ck_assert_int_eq(state.designations[1].term.due, day("2026-12-31"));
    ck_assert_int_eq(state.cycle.ethics_on, day("2026-10-05"));
}
END_TEST

/* Western Australia opens on April 1, and her renewal there waits behind that of another endorsement. */
START_LOOP_TEST(spec_2_14_she_has_30_days_in_which_she_can_renew, 0, 2)
{
    begin_with_other(_i == 0 ? NULL
                             : "at AAIMH-WA; 2026-03-01 import FS i1 endorsed 2019-05-20 until "
                               "2026-03-31; 2026-03-01 release i1");
    script_play("at VAIMH; 2026-03-01 import FA i1 endorsed 2019-05-20 until 2026-04-05; "
                "2026-03-01 release i1");
    transfer_to("AAIMH-WA", "2026-03-25");
    ck_assert_int_eq(standing_valid_until(&state, _i), day("2026-05-01"));
}
END_TEST

START_TEST(spec_2_14_an_open_audit_moves_along)
{
    begin_with_other(NULL);
    script_play("at VAIMH; 2026-03-01 grant FS endorsed 2019-08-01; 2026-06-20 order");
    transfer_to("MassAIMH", "2026-07-01");
    ck_assert_int_eq(state.audit, STANDING_AUDIT_ASKED);
}
END_TEST

START_LOOP_TEST(spec_2_14_the_last_renewal_comes_back_with_a_transfer, 0, 2)
{
    begin_with_other(NULL);
    script_play("at VAIMH; 2026-03-01 grant FA endorsed 2022-06-01; 2026-03-01 member 2030-06-30; "
                "2026-11-01 hours h1 training 15 dei 2026-02-01..2026-09-01; 2026-11-01 ethics; "
                "2026-11-01 attest; 2026-11-01 submit FA; 2026-11-01 fee renewal 40");
    transfer_to("MassAIMH", "2026-11-10");
    transfer_to("VAIMH", _i == 0 ? "2026-11-11" : "2027-02-01");
    ck_assert_int_eq(state.designations[0].last.due, day("2026-12-31"));
    ck_assert_int_eq(state.designations[0].last.renewal_on, day("2026-11-01"));
}
END_TEST

START_LOOP_TEST(spec_2_14_a_return_can_be_taken_back_after_moving_back, 0, 2)
{
    begin_with_other(NULL);
    script_play(SINCE_2019 "; 2026-06-15 grant FS back asked");
    transfer_to("MassAIMH", "2026-07-01");
    transfer_to("VAIMH", _i == 0 ? "2026-07-02" : "2026-09-01");
    script_play("2026-09-02 no-grant FS on 2026-06-15");
    ck_assert_int_eq(state.designations[0].status, STANDING_IS_LAPSED);
}
END_TEST

/* Whoever has the journal's random bytes can make the draw again. */
START_TEST(spec_2_12_the_draw_is_told_with_its_seed)
{
    script_play("at NAIMH; 2022-03-01 grant FS; 2024-10-05 member 2035-12-31; 2024-10-05 ethics; "
                "2024-10-05 attest");
    for (int draw = 0; draw < 100; draw += 3) {
        struct standing_event event = event_of(STANDING_ON_SUBMITTED, "2024-10-05");
        event.meta.entropy[6] = 0x03;
        event.meta.entropy[7] = (uint8_t)draw; /* behind 3 times 256 */
        struct standing before = state;
        struct wf_verdict verdict = step(&event, noon("2024-10-05"));
        ck_assert_int_eq(verdict.step, WF_APPLIED);
        ck_assert_uint_eq(state.audit_seed, 768u + (unsigned)draw);
        bool drawn = (768 + draw) % 100 < 10;
        ck_assert_int_eq(state.audit == STANDING_AUDIT_ASKED, drawn);
        ck_assert_int_eq(effects.audit_changed, drawn);
        state = before;
        if (!drawn)
            continue;
        plan_it(&state, &event, noon("2024-10-05"));
        for (size_t i = 0; i < plan.send_count; i++) {
            if (plan.sends[i].message != WF_MESSAGE_RENEWAL_NOTED)
                continue;
            const Endorse__V1__RenewalNoted *note = (const Endorse__V1__RenewalNoted *)wf_unpack(
                &endorse__v1__renewal_noted__descriptor, wf_buffer_bytes(&plan.sends[i].payload),
                &arena);
            if (strcmp(note->about, "audit") == 0)
                ck_assert_ptr_nonnull(strstr(note->data_json, "\"seed\":\"00000000000003"));
        }
        wf_arena_clear(&arena);
    }
}
END_TEST

START_TEST(the_history_has_the_associations_own_names)
{
    script_play("at AAIMH-WA; 2024-08-01 grant FA endorsed 2022-06-01");
    const struct standing_designation *one = &state.designations[0];
    const struct standing_case at = {.association = wf_policy_association(policy.book, "AAIMH-WA"),
                                     .standing = &state,
                                     .today = one->since};
    const struct standing_event event = {
        .kind = STANDING_ON_GRANTED, .category = one->category, .age_line = one->age_line};
    struct wf_buffer said = {0};
    standing_log_plan(&at, &state, &event, &(struct standing_effects){0}, &plan);
    for (size_t i = 0; i < 3; i++)
        wf_buffer_text(&said, wf_buffer_string(&plan.memory[0][i]));
    ck_assert_ptr_nonnull(strstr(wf_buffer_string(&said), "Endorsed as an Infant Family Worker."));
    struct standing_designation reopened = *one;
    reopened.reopened.lost = STANDING_LOST_HOURS;
    standing_format_reopened(&at, &reopened, &said);
    ck_assert_ptr_nonnull(strstr(wf_buffer_string(&said), "renewal as an Infant Family Worker"));
    wf_buffer_fini(&said);
}
END_TEST

START_LOOP_TEST(the_history_says_that_an_outage_moved_the_last_day, 0, 2)
{
    struct standing_event tick = event_of(STANDING_ON_TICK, NULL);
    struct wf_buffer said = {0};
    script_play("2026-03-01 grant FS endorsed 2022-06-01");
    ticks_until(_i == 0 ? "2026-12-31" : "2027-01-31");
    tick.meta.happened = standing_next_deadline(&policy, &state);
    const struct standing before = state;
    ck_assert_int_eq(step(&tick, noon("2027-02-10")).step, WF_APPLIED);
    const struct standing_case at = standing_case_at(&policy, &state, noon("2027-02-10"));
    standing_log_plan(&at, &before, &tick, &effects, &plan);
    for (size_t i = 0; i < 3; i++)
        wf_buffer_text(&said, wf_buffer_string(&plan.memory[0][i]));
    ck_assert_ptr_nonnull(strstr(wf_buffer_string(&said), "February 17, 2027, because Endorse"));
    wf_buffer_fini(&said);
}
END_TEST

static void load(void)
{
    case_table_read(&waits, WF_SOURCE_DIR "/tests/table/standing_waiting.cases");
}

static void unload(void)
{
    case_table_free(&waits);
}

TEST_MAIN("told", .load = load, .unload = unload, .shared_fixture = add_tests_of_standing,
          .before_each = open_all, .after_each = close_all);
