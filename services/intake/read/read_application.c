/* An application as its portal reads it.  The portal may show all of it to the applicant, so it has nothing that a
 * rater answered and no exam result before its release.  SPEC 15.1. */
#include "read.h"

#include "application_codec.h"
#include "application_exam_plan.h"
#include "application_judge.h"
#include "application_list.h"
#include "application_outcomes.h"
#include "application_words.h"
#include "intake_machines.h"
#include "intake_service.h"
#include "outcome_plan.h"
#include "requirements_words.h"
#include "wf_say.h"

#include <glib.h>

#include "read_texts.def"

enum { ID_BYTES = 16000 }; /* keeps the fullest application within one frame */

/* ---- what it waits for ---- */

/* The codes are public: never change one. */
static const char window[] = "review-window";
static const char *const state_waits[APPLICATION_STATE_COUNT] = {
    [APPLICATION_REGISTERED] = "submission", [APPLICATION_SUBMITTED] = "reviewer",
    [APPLICATION_UNDER_REVIEW] = "decision", [APPLICATION_MORE_INFORMATION] = "information",
    [APPLICATION_DEFERRED] = "submission",   [APPLICATION_EMERGING] = "submission",
};
static const char *const exam_waits[EXAM_OVER + 1] = {
    [EXAM_ELIGIBLE] = "exam-scheduling",
    [EXAM_SCHEDULED] = "exam-sitting",
    [EXAM_SCORING] = "exam-result",
    [EXAM_FAILED] = "exam-retake",
};

static void add_once(json_t *codes, const char *code)
{
    for (size_t i = 0; i < json_array_size(codes); i++) {
        if (g_strcmp0(json_string_value(json_array_get(codes, i)), code) == 0)
            return;
    }
    if (code)
        (void)json_array_append_new(codes, json_string(code));
}

json_t *read_waits(void)
{
    json_t *codes = json_array();
    for (size_t i = 0; i < G_N_ELEMENTS(state_waits); i++)
        add_once(codes, state_waits[i]);
    add_once(codes, window);
    for (size_t i = 0; i < G_N_ELEMENTS(exam_waits); i++)
        add_once(codes, exam_waits[i]);
    return codes;
}

/* NULL: it has ended. */
static json_t *waiting_json(const struct intake_policy *policy,
                            const struct application_state *state)
{
    const char *code = state_waits[state->state];
    wf_date until = state->state == APPLICATION_EMERGING ? state->emerging_until : WF_NO_DATE;
    if (state->state == APPLICATION_EXAM_ELIGIBLE)
        code = exam_waits[state->exam.step];
    if (state->due != 0 && state->due != WF_NEVER) {
        until = application_day(policy, state, state->due - 1);
        code = state->state == APPLICATION_SUBMITTED ? window : code;
    }
    if (application_lacks_only_grant(policy, state))
        code = state_waits[APPLICATION_UNDER_REVIEW];
    if (!code)
        return NULL;
    if (requirements_bar(state) != SANCTION_NONE)
        code = requirements_bar(state) == BAR_NOT_NEEDED ? state_waits[APPLICATION_UNDER_REVIEW]
                                                         : "sanction";
    wf_date since = application_is_being_scored(state)
                        ? state->exam.essays_on
                        : application_day(policy, state, state->since);
    return json_pack("{s:s s:o s:o*}", "for", code, "since", json_date(since), "until",
                     json_date(until));
}

/* ---- its parts ---- */

static json_t *entries_json(const struct application_state *state)
{
    static const char *const kinds[] = {[ENTRY_EDUCATION] = "education",
                                        [ENTRY_WORK] = "work",
                                        [ENTRY_TRAINING] = "training",
                                        [ENTRY_RSC] = "rsc"};
    json_t *list = json_array();
    for (int32_t i = 0; i < state->entry_count; i++) {
        const struct application_entry *entry = &state->entries[i];
        bool is_period = entry->kind == ENTRY_WORK || entry->kind == ENTRY_RSC;
        if (entry->kind == ENTRY_NONE)
            continue; /* withdrawn before it was added */
        json_t *object = json_pack("{s:s s:s}", "entryId", entry->id, "kind", kinds[entry->kind]);
        if (is_period)
            wf_put(object, "fromOn", json_date(entry->from));
        wf_put(object, is_period ? "untilOn" : "completedOn", json_date(entry->until));
        if (entry->hours_hundredths > 0)
            wf_put_number(object, "hoursHundredths", entry->hours_hundredths);
        wf_put_flag(object, "withdrawn", entry->withdrawn);
        (void)json_array_append_new(list, object);
    }
    return list;
}

static json_t *fees_json(const struct application_state *state)
{
    json_t *list = json_array();
    for (int32_t i = 0; i < state->fee_count; i++) {
        const struct application_fee *fee = &state->fees[i];
        json_t *object = json_object();
        wf_put(object, "paymentId", json_string(fee->payment));
        wf_put(object, "kind", read_name(&endorse__v1__fee_kind__descriptor, fee->kind));
        wf_put_number(object, "amountMinor", fee->amount_minor);
        wf_put(object, "currency", json_string(fee->currency));
        wf_put(object, "paidOn", json_date(fee->paid_on));
        wf_put_number(object, "refundedMinor", fee->refunded_minor);
        (void)json_array_append_new(list, object);
    }
    return list;
}

static json_t *raters_json(const struct application_state *state)
{
    json_t *list = json_array();
    for (int32_t i = 0; i < state->rater_count; i++) {
        const struct application_rater *rater = &state->raters[i];
        json_t *object = application_rater_json(rater);
        wf_put(object, "state", read_name(&endorse__v1__rating_state__descriptor, rater->state));
        wf_put_flag(object, "countable", rater->state == RATING_IS_COMPLETED && !rater->discounted);
        wf_put_flag(object, "waived", rater->waived);
        wf_put(object, "validUntil", json_time(rater->valid_until));
        (void)json_array_append_new(list, object);
    }
    return list;
}

static json_t *reviewers_json(const struct application_state *state)
{
    json_t *list = json_array();
    for (int32_t i = 0; i < state->reviewer_count; i++) {
        const struct application_reviewer *reviewer = &state->reviewers[i];
        json_t *object =
            json_pack("{s:s s:b}", "reviewerId", reviewer->id, "withdrawn", reviewer->withdrawn);
        if (reviewer->enrolled != 0)
            wf_put_flag(object, "enrolled", reviewer->enrolled == 2);
        if (reviewer->decision != DECIDES_NOTHING) {
            wf_put(object, "decision",
                   read_name(&endorse__v1__decision__descriptor, reviewer->decision));
            wf_put(object, "decidedOn", json_date(reviewer->decided_on));
        }
        (void)json_array_append_new(list, object);
    }
    return list;
}

/* The essays' score can be stored before part one has arrived.  It shows only when both parts are decided. */
static json_t *exam_json(const struct intake_policy *policy, const struct application_state *state)
{
    static const char *const statuses[] = {[EXAM_ELIGIBLE] = "canceled",
                                           [EXAM_SCHEDULED] = "scheduled",
                                           [EXAM_SCORING] = "being-scored",
                                           [EXAM_FAILED] = "not-passed",
                                           [EXAM_OVER] = "passed"};
    static const struct application_effect result = {.outcome = INTAKE_OUTCOME_EXAM_RESULT};
    const struct application_exam *exam = &state->exam;
    bool is_released = exam->step == EXAM_FAILED || exam->step == EXAM_OVER;
    bool is_canceled = !is_released && state->state != APPLICATION_EXAM_ELIGIBLE;
    if (exam->attempt == 0)
        return NULL;
    json_t *object = json_pack("{s:s s:i}", "examId", exam->id, "attempt", exam->attempt);
    wf_put(object, "sittingOn", json_date(exam->sitting_on));
    wf_put(object, "status", json_string(statuses[is_canceled ? EXAM_ELIGIBLE : exam->step]));
    if (is_released)
        wf_put(object, "result", application_exam_outcome(policy->forms, state, &result));
    return object;
}

/* ---- its requirements ---- */

static json_t *missing_json(const struct requirement_list *list)
{
    json_t *codes = json_array();
    for (int32_t i = 0; i < list->count; i++) {
        if (!list->results[i].met)
            add_once(codes, requirement_row(list->results[i].id)->code);
    }
    return codes;
}

/* WF_NO_DATE is today. */
static wf_date day_to_judge(const struct intake_policy *policy,
                            const struct application_state *state)
{
    if (application_is_draft(state->state))
        return WF_NO_DATE;
    return state->submitted_on != WF_NO_DATE ? state->submitted_on
                                             : application_day(policy, state, state->since);
}

static void add_judgement(json_t *object, const struct intake_policy *policy,
                          const struct application_state *state, wf_time now)
{
    struct requirement_list list;
    if (!application_judge_on(policy, state, day_to_judge(policy, state), now, &list))
        return;
    bool is_complete = requirements_met(&list);
    wf_put(object, "edition", json_string(list.edition));
    wf_put(object, "judgedOn", json_date(list.on));
    wf_put_flag(object, "complete", is_complete);
    wf_put(object, "missing", missing_json(&list));
    requirements_tell(object, state, &list, ID_BYTES);
    int32_t named = (int32_t)json_array_size(json_object_get(object, "notCounted"));
    if (named < list.doubt_count)
        wf_put_number(object, "notCountedLeftOut", list.doubt_count - named);
    if (!state->form.event[0] || !application_judge_on(policy, state, state->form.on, now, &list))
        return;
    json_t *form = json_object();
    wf_put(form, "event", json_string(state->form.event));
    wf_put(form, "submittedOn", json_date(state->form.on));
    wf_put(form, "missing", missing_json(&list));
    wf_put(form, "text", json_string(is_complete ? TEXT_SUBMIT_AGAIN : TEXT_SUBMISSION_SHORT));
    wf_put(object, "submission", form);
}

/* Nothing is left to judge, but portals expect the members. */
static void add_removal(json_t *object, const struct intake_policy *policy,
                        const struct application_state *state)
{
    (void)json_object_update_new(object,
                                 json_pack("{s:o s:s s:o s:b s:[] s:[] s:[]}", "removedOn",
                                           json_date(state->removed_on), "edition", state->edition,
                                           "judgedOn", json_date(day_to_judge(policy, state)),
                                           "complete", state->state == APPLICATION_ENDORSED,
                                           "missing", "requirements", "notCounted"));
}

/* ---- the whole ---- */

/* Before the registration there is no owner, and each portal sees only the events that it sent. */
static json_t *held_json(const struct intake_policy *policy, const char *portal, const char *id,
                         const struct application_state *state)
{
    const wf_time kept_for = policy->held_days * WF_DAY;
    json_t *events = NULL, *waiting = NULL;
    for (int32_t i = 0; i < state->held_count; i++) {
        const struct application_held *held = &state->held[i];
        uint8_t entry = held->kind == APPLICATION_EVENT_ENTRY ? held->is.entry.kind : 0;
        if (!read_is_portal(held->portal, portal))
            continue;
        if (!events) {
            events = json_array();
            waiting = json_pack("{s:s s:o s:o}", "for", "registration", "since",
                                json_date(wf_time_to_utc_date(held->at)), "until",
                                json_date(wf_time_to_utc_date(held->at + kept_for)));
        }
        json_t *event = json_pack("{s:s s:s}", "event", held->event, "type",
                                  application_event_type(held->kind, entry));
        wf_put(event, "until", json_time(held->at + kept_for));
        (void)json_array_append_new(events, event);
    }
    if (!events)
        return NULL;
    return json_pack("{s:s s:s s:o s:s s:o}", "id", id, "state",
                     application_state_name(state->state), "waiting", waiting, "text", TEXT_HELD,
                     "heldEvents", events);
}

static json_t *head_json(const struct intake_policy *policy, const char *portal, const char *id,
                         const struct application_state *state)
{
    const struct application_registration *registration = &state->registration;
    if (!read_is_portal(state->portal, portal))
        return NULL;
    json_t *object =
        json_pack("{s:s s:s}", "id", id, "state", application_state_name(state->state));
    wf_put(object, "association", json_string(registration->association));
    wf_put(object, "personId", json_string(registration->person));
    wf_put(object, "category", json_category(registration->category));
    wf_put(object, "ageLine", json_age_line(registration->age_line));
    wf_put(object, "registeredOn", json_date(registration->on));
    wf_put(object, "submittedOn", json_date(state->submitted_on));
    wf_put(object, "decidedOn", json_date(state->decided_on));
    wf_put(object, "waiting", waiting_json(policy, state));
    return object;
}

json_t *read_application_json(const struct intake_policy *policy, const char *portal,
                              const char *id, const struct application_state *state, wf_time now)
{
    struct wf_buffer text = {0};
    json_t *object = head_json(policy, portal, id, state);
    if (!object)
        return held_json(policy, portal, id, state);
    json_t *reasons = application_told_reasons(policy, state, NULL);
    application_say_waiting_with(policy, state, reasons, &text);
    wf_put(object, "text", json_string(wf_buffer_string(&text)));
    wf_buffer_fini(&text);
    if (state->state == APPLICATION_MORE_INFORMATION || state->state == APPLICATION_DEFERRED)
        wf_put(object, "reasons", json_incref(reasons));
    json_decref(reasons);
    wf_put_number(object, "round", state->round);
    if (state->advisor[0])
        wf_put(object, "advisorId", json_string(state->advisor));
    if (state->emerging)
        wf_put(object, "emergingUntil", json_date(state->emerging_until));
    if (state->ratings_removed_on)
        wf_put(object, "ratingsRemovedOn", json_date(state->ratings_removed_on));
    if (state->removed_on)
        add_removal(object, policy, state);
    else
        add_judgement(object, policy, state, now);
    wf_put(object, "entries", entries_json(state));
    wf_put(object, "fees", fees_json(state));
    wf_put(object, "raters", raters_json(state));
    wf_put(object, "reviewers", reviewers_json(state));
    wf_put(object, "exam", exam_json(policy, state));
    return object;
}

int read_application(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                     const char *id, const void *state, struct wf_buffer *reply,
                     struct wf_error *error)
{
    const struct intake *intake = service;
    const Endorse__V1__PortalRead *asked = (const Endorse__V1__PortalRead *)payload;
    json_t *object = state ? read_application_json(&intake->policy, asked->portal, id, state,
                                                   wf_worker_now(worker))
                           : NULL;
    return wf_read_reply(object, NULL, reply, error);
}

/* ---- the list ---- */

static json_t *row_json(const struct intake_policy *policy, const Endorse__V1__PortalRead *asked,
                        const char *id, const void *state)
{
    return head_json(policy, asked->portal, id, state);
}

static bool matches(const Endorse__V1__PortalRead *asked, const json_t *row)
{
    static const char *const members[] = {"association", "personId", "state", "category",
                                          "ageLine"};
    for (size_t i = 0; i < G_N_ELEMENTS(members); i++) {
        if (!read_matches(asked, members[i], json_object_get(row, members[i])))
            return false;
    }
    return read_matches(asked, "waitingFor",
                        json_object_get(json_object_get(row, "waiting"), "for"));
}

int read_applications(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                      const char *id, const void *state, struct wf_buffer *reply,
                      struct wf_error *error)
{
    static const struct read_list list = {&application_machine, APPLICATION_INDEX, row_json,
                                          matches};
    (void)worker, (void)id, (void)state;
    return read_slice(&list, service, payload, reply, error);
}
