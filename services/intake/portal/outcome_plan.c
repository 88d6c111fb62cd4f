/* Adds to the plan of a decision what the sender of an event learns from it.  An outcome is a message to the portal's
 * own aggregate, which logs it for the portal to read.  A result is the stored answer to one event, such as applied,
 * refused, or pending; staff get only results.  Each event that is accepted from a portal is also listed in the index
 * "held:<portal>".  Helpers for the outcomes' JSON are at the end.  See intake/SPEC.md, "Outcomes". */
#include "outcome_plan.h"

#include "cause.h"
#include "wf_bulk_key.h"
#include "wf_messages.h"
#include "wf_results.h"
#include "wf_staff.h"

#include "endorse/v1/door.pb-c.h"
#include "endorse/v1/events.pb-c.h"
#include "endorse/v1/internal.pb-c.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "door_texts.def"

#define PORTAL_ACTOR "portal/"
enum { ACCEPTED_TRIM_EVERY = 8 };
static const wf_time accepted_kept_for = 30 * WF_DAY;

const char *intake_outcome_type(enum intake_outcome outcome)
{
    static const char *const types[INTAKE_OUTCOME_COUNT] = {
#define INTAKE_OUTCOME(symbol, type, members) [INTAKE_OUTCOME_##symbol] = type,
#include "outcomes.def"
#undef INTAKE_OUTCOME
    };
    return types[outcome];
}

/* Returns NULL if the actor is not a portal. */
static const char *portal_id(const char *actor)
{
    size_t length = strlen(PORTAL_ACTOR);
    return strncmp(actor, PORTAL_ACTOR, length) == 0 && wf_id_is_valid(actor + length)
               ? actor + length
               : NULL;
}

/* "application/MA-1" */
static void subject_of(const struct wf_address *self, char subject[static WF_ADDRESS_MAX + 1])
{
    (void)snprintf(subject, WF_ADDRESS_MAX + 1, "%s/%s", self->kind, self->id);
}

/* ---- results ---- */

#define RESULT(kind) ENDORSE__V1__RESULT_KIND__RESULT_KIND_##kind

static void set_result(struct outcome_plan *outcomes, Endorse__V1__ResultKind kind,
                       const char *judge)
{
    Endorse__V1__EventResult result = ENDORSE__V1__EVENT_RESULT__INIT;
    result.kind = kind;
    result.judged_by = judge ? judge : "";
    if (kind == RESULT(PENDING) && wf_plan_is_dry(outcomes->plan) &&
        portal_id(outcomes->meta->actor))
        result.text = TEXT_NOT_JUDGED;
    wf_plan_result(outcomes->plan, outcomes->meta->actor, outcomes->meta->message_id, &result.base);
}

void outcome_plan_pending(struct outcome_plan *outcomes, const char *judge)
{
    outcomes->is_answered = true;
    if (portal_id(outcomes->meta->actor) ||
        wf_awaits_result(outcomes->meta->actor, outcomes->meta->message_id))
        set_result(outcomes, RESULT(PENDING), judge);
}

static Endorse__V1__ResultKind result_kind_of(enum intake_outcome outcome)
{
    static const Endorse__V1__ResultKind kinds[INTAKE_OUTCOME_COUNT] = {
        [INTAKE_OUTCOME_EVENT_REFUSED] = RESULT(REFUSED),
        [INTAKE_OUTCOME_EVENT_APPLIED] = RESULT(APPLIED),
        [INTAKE_OUTCOME_EVENT_HELD] = RESULT(HELD),
        [INTAKE_OUTCOME_EVENT_UNCHANGED] = RESULT(UNCHANGED),
        [INTAKE_OUTCOME_SUBMISSION_ACCEPTED] = RESULT(APPLIED)};
    return kinds[outcome];
}

static void note_result(struct outcome_plan *outcomes, const struct outcome_report *report,
                        char *data_json)
{
    Endorse__V1__EventResult result = ENDORSE__V1__EVENT_RESULT__INIT;
    result.kind = result_kind_of(report->outcome);
    if (result.kind == RESULT(UNSPECIFIED) || !report->cause[0])
        return;
    if (strcmp(report->portal, outcomes->meta->actor) == 0 &&
        strcmp(report->cause, outcomes->meta->message_id) == 0)
        outcomes->is_answered = true;
    result.reason = wf_text_in(report->data, "reason");
    result.text = wf_text_in(report->data, "text");
    if (wf_plan_is_dry(outcomes->plan))
        result.details_json = data_json;
    wf_plan_result(outcomes->plan, report->portal, report->cause, &result.base);
}

/* ---- accepted events and outcomes ---- */

void outcome_plan_accept(struct outcome_plan *outcomes)
{
    const char *portal = portal_id(outcomes->meta->actor);
    char subject[WF_ADDRESS_MAX + 1];
    char name[WF_ID_MAX + 8];
    char member[WF_ADDRESS_MAX + WF_ID_MAX + 4];
    if (wf_awaits_result(outcomes->meta->actor, outcomes->meta->message_id))
        set_result(outcomes, RESULT(APPLIED), NULL);
    if (!portal)
        return;
    subject_of(&outcomes->meta->self, subject);
    (void)snprintf(name, sizeof name, "held:%s", portal);
    (void)snprintf(member, sizeof member, "%s %s", subject, outcomes->meta->message_id);
    /* Old rows are trimmed now and then, once their idempotency keys have expired. */
    char trim_before[24] = "";
    if (wf_plan_version(outcomes->plan) % ACCEPTED_TRIM_EVERY == 0)
        (void)snprintf(trim_before, sizeof trim_before, "%lld",
                       (long long)(wf_plan_now(outcomes->plan) - accepted_kept_for));
    struct wf_index index = {.op = WF_INDEX_ZSET_PUT,
                             .name = wf_bytes_of(name),
                             .member = wf_bytes_of(member),
                             .value = wf_bytes_of(trim_before),
                             .score = wf_plan_now(outcomes->plan)};
    wf_plan_index(outcomes->plan, &index);
    set_result(outcomes, RESULT(APPLIED), NULL);
}

void outcome_plan_effect_id(struct outcome_plan *outcomes, char id[static 33])
{
    wf_plan_effect_id(outcomes->plan, outcomes->ordinal++, id);
}

/* Staff have no log of outcomes: their page, or a bulk act, waits for the result. */
static void set_staff_result(struct outcome_plan *outcomes, const struct outcome_report *report)
{
    char *data = json_dumps(report->data, JSON_COMPACT);
    WF_ASSERT(data);
    note_result(outcomes, report, data);
    free(data);
}

void outcome_plan_add(struct outcome_plan *outcomes, struct outcome_report report)
{
    Endorse__V1__OutcomeRecorded message = ENDORSE__V1__OUTCOME_RECORDED__INIT;
    const char *portal = portal_id(report.portal);
    char subject[WF_ADDRESS_MAX + 1];
    char id[33];
    if (wf_awaits_result(report.portal, report.cause))
        set_staff_result(outcomes, &report);
    if (!portal) {
        json_decref(report.data);
        return;
    }
    if (wf_is_staff(outcomes->meta->actor) && strcmp(report.cause, outcomes->meta->message_id) == 0)
        report.cause = ""; /* the portal sent no such event */
    struct wf_address to = wf_address_make(WF_INTAKE, "portal", portal);
    char cause[WF_ORIGIN];
    message.cause = cause_add(outcomes, &report, cause);
    char *data = json_dumps(report.data, JSON_COMPACT);
    WF_ASSERT(data);
    note_result(outcomes, &report, data);
    json_decref(report.data);
    subject_of(&outcomes->meta->self, subject);
    outcome_plan_effect_id(outcomes, id);
    message.id = id;
    message.type = intake_outcome_type(report.outcome);
    message.subject = subject;
    message.time_ms = wf_plan_now(outcomes->plan);
    message.data_json = data;
    /* An aggregate sends a portal only outcomes, so the lane's sequence numbers them. */
    message.number = wf_plan_lane_sequence(outcomes->plan, &to) + 1;
    wf_plan_send(outcomes->plan, WF_MESSAGE_OUTCOME_RECORDED, portal, &message.base);
    free(data);
}

void outcome_plan_applied(struct outcome_plan *outcomes, const char *portal, const char *event,
                          const char *type)
{
    json_t *data = json_pack("{s:s s:s}", "event", event, "type", type);
    outcome_plan_add(outcomes, (struct outcome_report){.outcome = INTAKE_OUTCOME_EVENT_APPLIED,
                                                       .portal = portal,
                                                       .cause = event,
                                                       .data = data});
}

void outcome_plan_answer_retried(struct outcome_plan *outcomes)
{
    const struct wf_event_meta *meta = outcomes->meta;
    if (wf_result_was_pending(outcomes->plan) && portal_id(meta->actor) && !outcomes->is_answered)
        outcome_plan_applied(outcomes, meta->actor, meta->message_id,
                             wf_message_row((enum wf_message)meta->message)->type);
}

void outcome_plan_staff_act(struct outcome_plan *outcomes, const char *portal, const char *actor,
                            const char *type)
{
    if (!wf_is_staff(actor))
        return;
    json_t *data = json_pack("{s:s, s:s}", "type", type, "staffId", wf_staff_account(actor));
    outcome_plan_add(outcomes, (struct outcome_report){.outcome = INTAKE_OUTCOME_STAFF_ACTED,
                                                       .portal = portal,
                                                       .cause = "",
                                                       .data = data});
}

json_t *outcome_plan_refusal(const char *event, const char *type, const char *reason,
                             const char *text)
{
    json_t *data = json_object();
    wf_put(data, "event", json_string(event));
    wf_put(data, "type", json_string(type));
    wf_put(data, "reason", json_string(reason));
    wf_put(data, "text", json_string(text));
    return data;
}

json_t *json_time(wf_time time)
{
    char text[WF_TIME_TEXT];
    if (time == 0 || time == WF_NEVER)
        return NULL;
    wf_time_format(time, text);
    return json_string(text);
}

static json_t *json_enum(const ProtobufCEnumDescriptor *descriptor, int32_t number)
{
    const ProtobufCEnumValue *value = protobuf_c_enum_descriptor_get_value(descriptor, number);
    return value ? json_string(value->name) : NULL;
}

json_t *json_category(int32_t category)
{
    return json_enum(&endorse__v1__category__descriptor, category);
}

json_t *json_age_line(int32_t age_line)
{
    return json_enum(&endorse__v1__age_line__descriptor, age_line);
}

json_t *json_enum_name(const ProtobufCEnumDescriptor *descriptor, int32_t number)
{
    return number != 0 ? json_enum(descriptor, number) : NULL;
}
