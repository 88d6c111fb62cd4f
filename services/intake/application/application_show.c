/* The head of an application as JSON, for the operator's view.  References only. */
#include "application_plan.h"

#include "application_exam_plan.h"
#include "application_judge.h"
#include "application_outcomes.h"
#include "outcome_plan.h"
#include "requirements_words.h"
#include "wf_sector.h"

#include "endorse/v1/internal.pb-c.h"

#include <stdlib.h>

static const char *rating_state_name(int32_t state)
{
    const ProtobufCEnumValue *value =
        protobuf_c_enum_descriptor_get_value(&endorse__v1__rating_state__descriptor, state);
    return value ? value->name : "unknown";
}

static json_t *raters_json(const struct application_state *state)
{
    json_t *list = json_array();
    for (int32_t i = 0; i < state->rater_count; i++) {
        const struct application_rater *rater = &state->raters[i];
        json_t *object = json_object();
        wf_put_number(object, "request", rater->request);
        wf_put(object, "raterId", json_string(rater->id));
        wf_put(object, "state", json_string(rating_state_name(rater->state)));
        wf_put(object, "validUntil", json_time(rater->valid_until));
        bool is_answered = rater->state == RATING_IS_COMPLETED;
        wf_put_flag(object, "marked", is_answered && (rater->marked || !rater->recommended));
        if (rater->kept_by[0])
            wf_put(object, "keptBy", json_string(rater->kept_by));
        (void)json_array_append_new(list, object);
    }
    return list;
}

static json_t *reviewers_json(const struct application_state *state)
{
    static const char *const known[] = {"not known yet", "no", "yes"};
    json_t *list = json_array();
    for (int32_t i = 0; i < state->reviewer_count; i++) {
        const struct application_reviewer *reviewer = &state->reviewers[i];
        json_t *object = json_object();
        wf_put(object, "reviewerId", json_string(reviewer->id));
        wf_put(object, "enrolled", json_string(known[reviewer->enrolled % 3]));
        wf_put_flag(object, "withdrawn", reviewer->withdrawn);
        wf_put_flag(object, "decided", reviewer->decision != DECIDES_NOTHING);
        (void)json_array_append_new(list, object);
    }
    return list;
}

/* A submission that is waiting for more facts. */
static json_t *form_json(const struct application_form *form)
{
    if (!form->event[0])
        return NULL;
    json_t *object = json_object();
    wf_put(object, "event", json_string(form->event));
    wf_put(object, "submittedOn", json_date(form->on));
    wf_put(object, "answerBy", json_time(form->tell_by));
    return object;
}

static json_t *exceptions_json(const struct application_state *state)
{
    json_t *list = json_array();
    for (int32_t i = 0; i < state->exception_count; i++)
        (void)json_array_append_new(list, exception_json(&state->exceptions[i]));
    return list;
}

static json_t *extension_json(const struct application_extension *extension)
{
    if (extension->until == WF_NO_DATE)
        return NULL;
    json_t *object = json_object();
    wf_put(object, "until", json_date(extension->until));
    wf_put(object, "reason", json_string(extension->reason));
    wf_put(object, "decidedBy", json_string(extension->by));
    return object;
}

/* Payments with a refund. */
static json_t *refunds_json(const struct application_state *state)
{
    json_t *list = json_array();
    for (int32_t i = 0; i < state->fee_count; i++) {
        const struct application_fee *fee = &state->fees[i];
        if (fee->refunded_minor == 0)
            continue;
        json_t *object = json_object();
        wf_put(object, "paymentId", json_string(fee->payment));
        wf_put_number(object, "refundedMinor", fee->refunded_minor);
        wf_put(object, "currency", json_string(fee->currency));
        wf_put(object, "refundedOn", json_date(fee->refunded_on));
        (void)json_array_append_new(list, object);
    }
    return list;
}

static void write_json(json_t *object, struct wf_buffer *json)
{
    char *text = json_dumps(object, JSON_COMPACT);
    json_decref(object);
    if (text)
        wf_buffer_text(json, text);
    free(text);
}

void application_show(const void *state, struct wf_buffer *json)
{
    const struct application_state *application = state;
    const struct application_registration *registration = &application->registration;
    json_t *object = json_object();
    wf_put(object, "state", json_string(application_state_name(application->state)));
    wf_put(object, "association", json_string(registration->association));
    wf_put(object, "personId", json_string(registration->person));
    wf_put(object, "category", json_category(registration->category));
    wf_put(object, "ageLine", json_age_line(registration->age_line));
    if (registration->sector)
        wf_put(object, "sector", json_string(wf_sector(registration->sector)->code));
    if (registration->discipline[0])
        wf_put(object, "discipline", json_string(registration->discipline));
    wf_put(object, "owner", json_string(application->portal));
    wf_put(object, "edition", json_string(application->edition));
    wf_put(object, "since", json_time(application->since));
    wf_put(object, "due", json_time(application->due));
    wf_put(object, "form", form_json(&application->form));
    wf_put(object, "submittedOn", json_date(application->submitted_on));
    wf_put(object, "decidedOn", json_date(application->decided_on));
    wf_put(object, "transferFrom", json_string(registration->transfer_from));
    wf_put_flag(object, "returning", registration->returning);
    wf_put_flag(object, "imported", registration->imported);
    wf_put(object, "reviewOpens", json_date(application->review_opens));
    wf_put_flag(object, "emerging", application->emerging);
    wf_put(object, "emergingUntil", json_date(application->emerging_until));
    wf_put(object, "earlierApplication", json_string(application->earlier));
    wf_put_number(object, "round", application->round);
    wf_put_flag(object, "split", application->split);
    wf_put(object, "reasons", application_decision_reasons(application));
    wf_put(object, "advisorId", json_string(application->advisor));
    wf_put_number(object, "entries", application->entry_count);
    wf_put_number(object, "fees", application->fee_count);
    wf_put(object, "refunds", refunds_json(application));
    wf_put(object, "exceptions", exceptions_json(application));
    wf_put(object, "extension", extension_json(&application->extension));
    wf_put_number(object, "held", application->held_count);
    wf_put(object, "exam", application_exam_json(&application->exam));
    wf_put(object, "raters", raters_json(application));
    wf_put(object, "reviewers", reviewers_json(application));
    write_json(object, json);
}

void application_judged(const void *policy, const void *state, wf_time now, struct wf_buffer *json)
{
    const struct application_state *application = state;
    struct requirement_list list;
    bool decided = application->decided_on != WF_NO_DATE && application->submitted_on != WF_NO_DATE;
    wf_date on = application->form.event[0] ? application->form.on
                 : decided                  ? application->submitted_on
                                            : WF_NO_DATE; /* today */
    if (application->state == APPLICATION_NONE || application->state == APPLICATION_HELD ||
        application->removed_on || !application_judge_on(policy, application, on, now, &list))
        return;
    json_t *object = json_object();
    requirements_tell(object, application, &list, REQUIREMENTS_ALL_BYTES);
    write_json(object, json);
}
