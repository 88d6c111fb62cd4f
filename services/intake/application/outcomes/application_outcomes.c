/* Builds the JSON data of the outcomes that tell a portal what happened to its application.  The rules only name an
 * outcome in an effect.  application_outcome(), at the end, fills it in from the state after the step, mostly with
 * one function for each kind.  The first section answers an event that was refused or changed nothing, and names the
 * field at fault and a right value where it can. */
#include "application_outcomes.h"

#include "application_codec.h"
#include "application_exam.h"
#include "application_exam_plan.h"
#include "application_judge.h"
#include "outcome_plan.h"
#include "requirements_words.h"
#include "wf_category_names.h"
#include "wf_ethics.h"
#include "wf_format_text.h"
#include "wf_json_array.h"
#include "wf_labels.h"

#include "endorse/v1/events.pb-c.h"
#include "endorse/v1/internal.pb-c.h"

#include <stdio.h>
#include <string.h>

#include "application_texts.def"

static json_t *enum_name_json(const ProtobufCEnumDescriptor *descriptor, int32_t number)
{
    const ProtobufCEnumValue *value = protobuf_c_enum_descriptor_get_value(descriptor, number);
    return value ? json_string(value->name) : NULL;
}

/* ---- an event was refused or changed nothing: why, which field, and what would be right ---- */

enum { RIGHT_VALUE_SIZE = 200 };

/* The field that has the day of an event. */
static const char *day_field(const struct application_effect *effect)
{
    static const char *const fields[APPLICATION_EVENT_COUNT] = {
        [APPLICATION_EVENT_REGISTERED] = "registeredOn",
        [APPLICATION_EVENT_CATEGORY] = "changedOn",
        [APPLICATION_EVENT_FEE] = "paidOn",
        [APPLICATION_EVENT_ETHICS] = "signedOn",
        [APPLICATION_EVENT_AGREEMENT] = "signedOn",
        [APPLICATION_EVENT_SUBMITTED] = "submittedOn",
        [APPLICATION_EVENT_DECISION] = "decidedOn",
        [APPLICATION_EVENT_EXAM_SCHEDULED] = "sittingOn",
        [APPLICATION_EVENT_EXAM_RETAKE] = "requestedOn",
        [APPLICATION_EVENT_RATING_RECEIVED] = "receivedOn",
        [APPLICATION_EVENT_FEE_REFUNDED] = "refundedOn",
        [APPLICATION_EVENT_EXTENDED] = "untilOn",
        [APPLICATION_EVENT_EXCEPTION] = "untilOn",
    };
    if (effect->outcome.about == APPLICATION_EVENT_ENTRY)
        return effect->outcome.entry_kind == ENTRY_WORK || effect->outcome.entry_kind == ENTRY_RSC
                   ? "untilOn"
                   : "completedOn";
    return fields[effect->outcome.about];
}

static void list_versions(const struct wf_materials *book, const char *association,
                          char right[static RIGHT_VALUE_SIZE])
{
    struct wf_buffer all = {0};
    wf_ethics_format_versions(book, association, &all);
    if (snprintf(right, RIGHT_VALUE_SIZE, "%s", wf_buffer_string(&all)) >= RIGHT_VALUE_SIZE)
        *strrchr(right, ' ') = '\0'; /* A part of a version would mislead. */
    wf_buffer_fini(&all);
}

struct answer_context {
    const struct intake_policy *policy;
    const struct application_state *state;
    wf_time now;
};

static void format_right_value(const struct answer_context *context,
                               enum application_reason_id reason,
                               char right[static RIGHT_VALUE_SIZE])
{
    const struct wf_policy_book *book = context->policy->book;
    const char *id = context->state->registration.association;
    const struct wf_association *association = wf_policy_association(book, id);
    if (reason == APPLICATION_REASON_ETHICS_VERSION)
        list_versions(context->policy->materials, id, right);
    if (!association)
        return;
    wf_date today = wf_policy_local_date(book, association, context->now);
    if (reason == APPLICATION_REASON_DATE_AHEAD)
        wf_date_format(today, right);
    else if (reason == APPLICATION_REASON_SUBMITTED_EARLY)
        wf_date_format(application_earliest_submission(context->state), right);
    else if (reason == APPLICATION_REASON_SITTING_EARLY)
        wf_date_format(context->state->decided_on, right);
    else if (reason == APPLICATION_REASON_DECIDED_EARLY)
        wf_date_format(context->state->submitted_on, right);
    else if (reason == APPLICATION_REASON_FEE_CURRENCY)
        (void)snprintf(right, RIGHT_VALUE_SIZE, "%s",
                       wf_policy_edition(association, today)->currency);
}

/* Refusals that one field causes.  A NULL field means the event's date. */
static const struct blame {
    enum application_reason_id reason;
    const char *field, *text;
} blames[] = {
    {APPLICATION_REASON_DATE_AHEAD, NULL, TEXT_RIGHT_LATEST},
    {APPLICATION_REASON_SUBMITTED_EARLY, NULL, TEXT_RIGHT_EARLIEST},
    {APPLICATION_REASON_SITTING_EARLY, NULL, TEXT_RIGHT_EARLIEST},
    {APPLICATION_REASON_DECIDED_EARLY, NULL, TEXT_RIGHT_EARLIEST},
    {APPLICATION_REASON_FEE_CURRENCY, "currency", TEXT_RIGHT_CURRENCY},
    {APPLICATION_REASON_ETHICS_VERSION, "version", TEXT_RIGHT_VERSIONS},
};

static void blame_field(const struct answer_context *context,
                        const struct application_effect *effect, json_t *data)
{
    char right[RIGHT_VALUE_SIZE] = "";
    for (size_t i = 0; i < sizeof blames / sizeof blames[0]; i++) {
        const struct blame *blame = &blames[i];
        const char *field = blame->field ? blame->field : day_field(effect);
        if (blame->reason != effect->outcome.reason || !field)
            continue;
        wf_put(data, "field", json_string(field));
        format_right_value(context, effect->outcome.reason, right);
        if (!right[0])
            return;
        wf_put(data, "right", json_string(right));
        struct wf_buffer text = {0};
        wf_buffer_format(&text, "%s ", application_reasons[effect->outcome.reason].text);
        wf_format_text(&text, blame->text, {"field", field}, {"right", right});
        wf_put(data, "text", json_string(wf_buffer_string(&text)));
        wf_buffer_fini(&text);
    }
}

/* Lists what was missing on the submission's day, since the application's page shows only today. */
static void name_missing(const struct answer_context *context, wf_date day, json_t *data)
{
    struct requirement_list list;
    struct wf_buffer missing = {0}, text = {0};
    if (day == WF_NO_DATE ||
        !application_judge_on(context->policy, context->state, day, context->now, &list))
        return;
    for (int32_t i = 0; i < list.count; i++) {
        const char *code = requirement_row(list.results[i].id)->code;
        if (!list.results[i].met)
            wf_buffer_format(&missing, "%s%s", missing.length ? "; " : "",
                             wf_label("requirement", code, code));
    }
    wf_format_text(&text, TEXT_MISSING_THAT_DAY, {"missing", wf_buffer_string(&missing)});
    if (missing.length)
        wf_put(data, "text", json_string(wf_buffer_string(&text)));
    wf_buffer_fini(&missing);
    wf_buffer_fini(&text);
}

json_t *application_answer(const struct intake_policy *policy,
                           const struct application_state *state,
                           const struct application_effect *effect, const char *type, wf_time now)
{
    struct answer_context context = {.policy = policy, .state = state, .now = now};
    struct requirement_list list;
    json_t *data =
        outcome_plan_refusal(effect->event, type, application_reasons[effect->outcome.reason].code,
                             application_reasons[effect->outcome.reason].text);
    blame_field(&context, effect, data);
    if (effect->outcome.reason == APPLICATION_REASON_STILL_MISSING &&
        effect->outcome.about == APPLICATION_EVENT_SUBMITTED)
        name_missing(&context, effect->outcome.day, data);
    if (effect->outcome.reason != APPLICATION_REASON_INCOMPLETE ||
        !application_judge_on(policy, state, effect->outcome.day, now, &list))
        return data;
    wf_put(data, "edition", json_string(list.edition));
    requirements_put_outcome(data, state, &list, REQUIREMENTS_OUTCOME_BYTES);
    return data;
}

/* ---- steps of an application ---- */

json_t *application_questions_json(const struct application_registration *registration)
{
    const ProtobufCEnumValue *category = protobuf_c_enum_descriptor_get_value(
        &endorse__v1__category__descriptor, registration->category);
    const ProtobufCEnumValue *line = protobuf_c_enum_descriptor_get_value(
        &endorse__v1__age_line__descriptor, registration->age_line);
    return category && line ? json_sprintf("/questions/%s/%s-%s", registration->association,
                                           category->name, line->name)
                            : NULL;
}

static json_t *accepted(const struct application_state *state,
                        const struct application_effect *effect)
{
    const struct application_registration *registration = &state->registration;
    json_t *data = json_object();
    wf_put(data, "association", json_string(registration->association));
    wf_put(data, "personId", json_string(registration->person));
    wf_put(data, "category", json_category(registration->category));
    wf_put(data, "ageLine", json_age_line(registration->age_line));
    wf_put(data, "edition", json_string(state->edition));
    wf_put(data, "questions", application_questions_json(registration));
    wf_put(data, "registeredOn", json_date(registration->on));
    wf_put(data, "draftUntil", json_date(effect->outcome.day));
    if (registration->transfer_from[0])
        wf_put(data, "transferFrom", json_string(registration->transfer_from));
    return data;
}

json_t *application_rater_json(const struct application_rater *rater)
{
    json_t *data = json_object();
    wf_put_number(data, "request", rater->request);
    wf_put(data, "raterId", json_string(rater->id));
    wf_put(data, "role", enum_name_json(&endorse__v1__rater_role__descriptor, rater->role));
    return data;
}

static json_t *rating_changed(const struct application_rater *rater)
{
    json_t *data = application_rater_json(rater);
    wf_put(data, "state", enum_name_json(&endorse__v1__rating_state__descriptor, rater->state));
    wf_put_flag(data, "countable",
                rater->state == RATING_IS_COMPLETED && !application_rating_is_set_aside(rater));
    if (rater->state == RATING_IS_COMPLETED || rater->state == RATING_IS_NOT_COUNTABLE)
        wf_put_number(data, "notEnoughInformation", rater->not_enough_information);
    wf_put(data, "validUntil", json_time(rater->valid_until));
    return data;
}

static json_t *submission_accepted(const struct intake_policy *policy,
                                   const struct application_state *state, wf_time now)
{
    struct requirement_list list;
    json_t *data = json_object();
    if (application_judge_on(policy, state, state->submitted_on, now, &list))
        requirements_put_outcome(data, state, &list, REQUIREMENTS_OUTCOME_BYTES);
    wf_put(data, "edition", json_string(state->edition));
    wf_put_number(data, "round", state->round);
    wf_put(data, "submittedOn", json_date(state->submitted_on));
    wf_put(data, "state", json_string(application_state_name(state->state)));
    wf_put(data, "reviewOpens", json_date(state->review_opens));
    if (state->partial)
        wf_put_flag(data, "emerging", true);
    return data;
}

static json_t *reviewer_named(const struct application_state *state, int32_t index)
{
    json_t *data = json_object();
    wf_put(data, "reviewerId", json_string(state->reviewers[index].id));
    return data;
}

static json_t *decisions_json(const struct application_state *state)
{
    json_t *decisions = json_array();
    FOR_EACH (reviewer, reviewers, state) {
        if (reviewer->withdrawn || reviewer->decision == DECIDES_NOTHING)
            continue;
        json_t *decision = json_object();
        wf_put(decision, "reviewerId", json_string(reviewer->id));
        wf_put(decision, "decision",
               enum_name_json(&endorse__v1__decision__descriptor, reviewer->decision));
        wf_put(decision, "decidedOn", json_date(reviewer->decided_on));
        wf_put_flag(decision, "counts", application_decision_counts(reviewer));
        wf_append(decisions, decision);
    }
    return decisions;
}

static json_t *review_split(const struct application_state *state)
{
    json_t *data = json_object();
    wf_put_number(data, "round", state->round);
    wf_put(data, "decisions", decisions_json(state));
    return data;
}

static void add_reasons(json_t *reasons,
                        const char codes[APPLICATION_REASONS][APPLICATION_CODE + 1])
{
    for (int i = 0; i < APPLICATION_REASONS; i++) {
        if (codes[i][0] && !wf_array_has(reasons, codes[i]))
            wf_append(reasons, json_string(codes[i]));
    }
}

json_t *application_decision_reasons(const struct application_state *state)
{
    json_t *reasons = json_array();
    if (state->ruling.decision != DECIDES_NOTHING) {
        add_reasons(reasons, state->ruling.reasons);
        return reasons;
    }
    FOR_EACH (reviewer, reviewers, state) {
        if (!reviewer->withdrawn && reviewer->enrolled == REVIEWER_IS_ENROLLED)
            add_reasons(reasons, reviewer->reasons);
    }
    return reasons;
}

bool application_waived_any(const struct application_state *state)
{
    return ANY(rater, raters, state, rater->waived && !rater->replaced);
}

/* A rater was promised what the rules said when they were asked, which was some time after the registration. */
bool application_may_disclose(const struct wf_association *association,
                              const struct application_state *state, wf_date on)
{
    wf_date since = state->registration.on < on ? state->registration.on : on;
    for (const struct wf_edition *edition = wf_policy_edition(association, since);
         edition <= wf_policy_edition(association, on); edition++) {
        if (edition->waiver_disclosure == WF_DISCLOSE_NOTHING)
            return false;
    }
    return !application_waived_any(state);
}

json_t *application_sent_reasons(const struct intake_policy *policy,
                                 const struct application_state *state, bool *withheld)
{
    static const char rating_prefix[] = "reference-";
    static const char general_code[] = REASON_RATING;
    const struct wf_association *association =
        wf_policy_association(policy->book, state->registration.association);
    wf_date decided = application_count_decisions(state).last;
    bool discloses = association && state->state == APPLICATION_DEFERRED &&
                     application_may_disclose(association, state, decided);
    json_t *reasons = application_decision_reasons(state);
    json_t *sent = json_array();
    /* Replaces each specific reason about a rating with the general one, unless it may be disclosed. */
    for (size_t i = 0; i < json_array_size(reasons); i++) {
        const char *code = json_string_value(json_array_get(reasons, i));
        bool is_withheld = !discloses && strncmp(code, rating_prefix, strlen(rating_prefix)) == 0 &&
                           strcmp(code, general_code) != 0;
        if (withheld && is_withheld)
            *withheld = true;
        if (!wf_array_has(sent, is_withheld ? general_code : code))
            wf_append(sent, json_string(is_withheld ? general_code : code));
    }
    json_decref(reasons);
    return sent;
}

static void put_reasons(json_t *data, const struct intake_policy *policy,
                        const struct application_state *state)
{
    bool withheld = false;
    wf_put(data, "reasons", application_sent_reasons(policy, state, &withheld));
    if (withheld)
        wf_put_flag(data, "reasonsWithheld", true);
    if (state->ruling.decision != DECIDES_NOTHING)
        wf_put(data, "decidedBy", json_string("coordinator"));
    wf_put(data, "decisions", decisions_json(state));
}

/* Adds the requirements as of the decision's day, if the association judges by that day and they are not met.  This
 * explains a request for more information that follows an approval. */
static void put_unmet_requirements(json_t *data, const struct intake_policy *policy,
                                   const struct application_state *state, wf_time now)
{
    struct requirement_list list;
    const struct wf_association *association =
        wf_policy_association(policy->book, state->registration.association);
    wf_date decided = application_count_decisions(state).last;
    if (!association || association->judged_by != WF_JUDGED_BY_DECISION ||
        !application_judge_on(policy, state, decided, now, &list) || requirements_met(&list))
        return;
    wf_put(data, "judgedBy", json_string(list.edition));
    requirements_put_outcome(data, state, &list, REQUIREMENTS_OUTCOME_BYTES);
}

static json_t *sent_back(const struct intake_policy *policy, const struct application_state *state,
                         wf_time now)
{
    json_t *data = json_object();
    wf_put_number(data, "round", state->round);
    wf_put(data, "edition", json_string(state->edition));
    put_reasons(data, policy, state);
    if (state->ruling.answer_by != 0)
        wf_put(data, "answerBy", json_date(state->ruling.answer_by));
    put_unmet_requirements(data, policy, state, now);
    return data;
}

static json_t *mail_failed(const struct application_mail *mail)
{
    json_t *data = json_object();
    wf_put(data, "personId", json_string(mail->person));
    wf_put(data, "template", json_string(mail->template_name));
    wf_put(data, "state", enum_name_json(&endorse__v1__mail_state__descriptor, mail->state));
    wf_put(data, "detail", json_string(mail->detail));
    return data;
}

static json_t *event_held(const struct application_effect *effect)
{
    json_t *data = json_object();
    wf_put(data, "event", json_string(effect->event));
    wf_put(data, "type",
           json_string(application_event_type(effect->outcome.about, effect->outcome.entry_kind)));
    wf_put(data, "until", json_time(effect->outcome.until));
    return data;
}

static json_t *sanction_changed(int32_t bar)
{
    static const struct wf_value waits[] = {
        [SANCTION_NONE] = {"nothing", TEXT_BAR_GONE},
        [SANCTION_IN_FORCE] = {"lift", TEXT_BAR_SANCTION},
        [SANCTION_STATEMENT_OWED] = {"statement", TEXT_BAR_STATEMENT}};
    return json_pack("{s:s s:s}", "waitsFor", waits[bar].name, "text", waits[bar].value);
}

/* The basis of an approval, and the rule that sets the next step. */
static json_t *approved(const struct intake_policy *policy, const struct application_state *state,
                        const char *key)
{
    bool transferred = state->registration.transfer_from[0];
    json_t *data = json_object();
    wf_put(data, "edition", json_string(state->edition));
    wf_put(data, "rule",
           transferred
               ? json_string("transfers_honoured")
               : json_sprintf("%s.%s", wf_category_code(state->registration.category), key));
    if (transferred)
        wf_put(data, "transferFrom", json_string(state->registration.transfer_from));
    wf_put(data, "submittedOn", json_date(state->submitted_on));
    wf_put(data, "decidedOn", json_date(state->decided_on));
    wf_put_number(data, "round", state->round);
    put_reasons(data, policy, state);
    return data;
}

static json_t *exam_eligible(const struct intake_policy *policy,
                             const struct application_state *state)
{
    json_t *data = approved(policy, state, "exam");
    wf_put(data, "eligibleUntil", json_date(state->eligible_until));
    return data;
}

static json_t *endorsed(const struct intake_policy *policy, const struct application_state *state)
{
    json_t *data = approved(policy, state, "exam");
    wf_put(data, "endorsedOn", json_date(state->decided_on));
    return data;
}

/* The data of an approval with emerging status, and what is still missing. */
static json_t *emerging(const struct intake_policy *policy, const struct application_state *state,
                        wf_time now)
{
    struct requirement_list list;
    json_t *data = approved(policy, state, "emerging");
    wf_put(data, "endorsedOn", json_date(state->decided_on));
    wf_put(data, "emergingUntil", json_date(state->emerging_until));
    if (application_judge_on(policy, state, state->submitted_on, now, &list))
        requirements_put_outcome(data, state, &list, REQUIREMENTS_OUTCOME_BYTES);
    return data;
}

static json_t *emerging_ended(const struct application_effect *effect)
{
    json_t *data = json_object();
    wf_put(data, "from", json_string(application_state_name(effect->outcome.from)));
    wf_put(data, "endedOn", json_date(effect->outcome.day));
    return data;
}

/* The data of a proof of registration.  It is dated, so a portal can show it in place of the
 * letter. */
static json_t *confirmed(const struct application_state *state,
                         const struct application_effect *effect)
{
    json_t *data = json_object();
    wf_put(data, "association", json_string(state->registration.association));
    wf_put(data, "personId", json_string(state->registration.person));
    wf_put(data, "category", json_category(state->registration.category));
    wf_put(data, "ageLine", json_age_line(state->registration.age_line));
    wf_put(data, "registeredOn", json_date(state->registration.on));
    wf_put(data, "confirmedOn", json_date(effect->outcome.day));
    wf_put(data, "state", json_string(application_state_name(state->state)));
    return data;
}

static void put_reason_and_decider(json_t *data, const struct application_event *event)
{
    bool is_exception = event->kind == APPLICATION_EVENT_EXCEPTION;
    const char *by = is_exception ? event->is.exception.by : event->is.correction.by;
    wf_put(data, "reason",
           json_string(is_exception ? event->is.exception.reason : event->is.correction.reason));
    if (by[0])
        wf_put(data, "decidedBy", json_string(by));
}

/* After a correction, exception, or extension: the application's state and requirements now. */
static json_t *corrected(const struct intake_policy *policy, const struct application_state *state,
                         const struct application_effect *effect,
                         const struct application_event *event, wf_time now)
{
    /* A held event's text is gone by now, so its reason is left out.  Its portal knows it. */
    bool has_event = event && event->kind == effect->outcome.about;
    struct requirement_list list;
    json_t *data = json_object();
    wf_put(data, "event", json_string(effect->event));
    wf_put(data, "type", json_string(application_event_type(effect->outcome.about, 0)));
    if (has_event)
        put_reason_and_decider(data, event);
    wf_put(data, "state", json_string(application_state_name(state->state)));
    wf_put_optional(data, "essaysNeededFor", exam_lacking_essays(state));
    if (effect->outcome.about == APPLICATION_EVENT_EXTENDED)
        wf_put(data, "until",
               json_date(state->extension.until != WF_NO_DATE
                             ? state->extension.until
                             : application_last_day(policy, state)));
    if (application_judge(policy, state, now, &list))
        requirements_put_outcome(data, state, &list, REQUIREMENTS_OUTCOME_BYTES);
    return data;
}

static json_t *category_recorded(const struct application_state *state)
{
    json_t *data = json_object();
    wf_put(data, "category", json_category(state->registration.category));
    wf_put(data, "ageLine", json_age_line(state->registration.age_line));
    wf_put(data, "edition", json_string(state->edition));
    return data;
}

static json_t *ended(const struct application_effect *effect)
{
    json_t *data = json_object();
    wf_put(data, "from", json_string(application_state_name(effect->outcome.from)));
    wf_put(data, "expiredOn", json_date(effect->outcome.day));
    return data;
}

json_t *application_outcome(const struct intake_policy *policy,
                            const struct application_state *state,
                            const struct application_effect *effect,
                            const struct application_event *event, wf_time now)
{
    json_t *data;
    switch (effect->outcome.id) {
    case INTAKE_OUTCOME_EVENT_REFUSED:
    case INTAKE_OUTCOME_EVENT_UNCHANGED:
        return application_answer(
            policy, state, effect,
            application_event_type(effect->outcome.about, effect->outcome.entry_kind), now);
    case INTAKE_OUTCOME_EVENT_HELD:
        return event_held(effect);
    case INTAKE_OUTCOME_SANCTION_CHANGED:
        return sanction_changed(effect->outcome.sanction);
    case INTAKE_OUTCOME_ACCEPTED:
        return accepted(state, effect);
    case INTAKE_OUTCOME_RATING_CHANGED:
        return rating_changed(&state->raters[effect->outcome.rater]);
    case INTAKE_OUTCOME_SUBMISSION_ACCEPTED:
        return submission_accepted(policy, state, now);
    case INTAKE_OUTCOME_REVIEW_STARTED:
        data = reviewer_named(state, effect->outcome.reviewer);
        wf_put_number(data, "round", state->round);
        return data;
    case INTAKE_OUTCOME_REVIEWER_CHECKED:
        data = reviewer_named(state, effect->outcome.reviewer);
        wf_put_flag(data, "enrolled",
                    state->reviewers[effect->outcome.reviewer].enrolled == REVIEWER_IS_ENROLLED);
        return data;
    case INTAKE_OUTCOME_REVIEW_SPLIT:
        return review_split(state);
    case INTAKE_OUTCOME_MORE_ASKED:
    case INTAKE_OUTCOME_DEFERRED:
        return sent_back(policy, state, now);
    case INTAKE_OUTCOME_EXAM_ELIGIBLE:
        return exam_eligible(policy, state);
    case INTAKE_OUTCOME_ENDORSED:
        return endorsed(policy, state);
    case INTAKE_OUTCOME_EMERGING:
        return emerging(policy, state, now);
    case INTAKE_OUTCOME_EMERGING_ENDED:
        return emerging_ended(effect);
    case INTAKE_OUTCOME_CORRECTED:
        return corrected(policy, state, effect, event, now);
    case INTAKE_OUTCOME_CONFIRMED:
        return confirmed(state, effect);
    case INTAKE_OUTCOME_CATEGORY_RECORDED:
        return category_recorded(state);
    case INTAKE_OUTCOME_WITHDRAWAL:
    case INTAKE_OUTCOME_EXPIRED:
        return ended(effect);
    case INTAKE_OUTCOME_EXAM_SITTING:
    case INTAKE_OUTCOME_EXAM_PART:
    case INTAKE_OUTCOME_EXAM_IN_REVIEW:
    case INTAKE_OUTCOME_EXAM_RESULT:
    case INTAKE_OUTCOME_EXAM_RETAKE:
    case INTAKE_OUTCOME_EXAM_APPEAL:
        return application_exam_outcome(policy->materials, state, effect);
    case INTAKE_OUTCOME_MAIL_FAILED:
        return mail_failed(&event->is.mail);
    case INTAKE_OUTCOME_NONE:
    case INTAKE_OUTCOME_STAFF_ACTED:
    case INTAKE_OUTCOME_EVENT_APPLIED:
    case INTAKE_OUTCOME_RATER_SILENT:
    case INTAKE_OUTCOME_RATER_DECLINED:
    case INTAKE_OUTCOME_RATER_UNREACHABLE:
    case INTAKE_OUTCOME_FILE_COMPLETED:
    case INTAKE_OUTCOME_RENEWAL_OPENED:
    case INTAKE_OUTCOME_STANDING_CHANGED:
    case INTAKE_OUTCOME_RENEWAL_JUDGED:
    case INTAKE_OUTCOME_AUDIT_CHANGED:
    case INTAKE_OUTCOME_PERSON_ERASED:
    case INTAKE_OUTCOME_WEBHOOK_STOPPED:
    case INTAKE_OUTCOME_SERVICE_RESTORED:
    case INTAKE_OUTCOME_COUNT:
        break;
    }
    return json_object();
}
