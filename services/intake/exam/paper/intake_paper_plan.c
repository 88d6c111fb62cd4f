/* Turns the effects of a decision about a paper into messages, jobs, and index rows.  paper_plan() hands each effect to
 * carry_out(), and the functions above it are grouped by receiver.  The exam program gets the redacted text and the
 * conflict tokens under the paper's random handle, and never the writer or the application.  The application gets the
 * result.  The sentences for `endorsectl show` and the machine's table for the runtime are at the end. */
#include "intake_paper_codec.h"
#include "intake_paper_gather.h"
#include "intake_paper_queue.h"
#include "outcome_plan.h"
#include "wf_format_text.h"
#include "wf_json.h"
#include "wf_messages.h"

#include "endorse/v1/internal.pb-c.h"

#include <stdio.h>
#include <string.h>

#include "intake_paper_texts.def"

struct planning {
    const struct intake *intake;
    struct wf_plan *plan;
    const struct intake_paper_event *event;
    const struct intake_paper_state *before, *after;
    const struct intake_paper_effects *effects;
    const char *handle;
};

static ProtobufCBinaryData data_of(const void *bytes, size_t length)
{
    return (ProtobufCBinaryData){.len = length, .data = (uint8_t *)(uintptr_t)bytes};
}

/* ---- persons ---- */

static void link_person(struct planning *planning, int32_t index, bool ended)
{
    Endorse__V1__ApplicationLinked message = ENDORSE__V1__APPLICATION_LINKED__INIT;
    const struct intake_paper_state *after = planning->after;
    message.application_id = planning->handle;
    message.association = after->association;
    message.role = ENDORSE__V1__LINK_ROLE__LINK_PAPER;
    message.ended = ended;
    wf_plan_send(planning->plan, WF_MESSAGE_APPLICATION_LINKED,
                 index < 0 ? after->person : after->people[index].id, &message.base);
}

/* ---- exam ---- */

/* The key of the new text is passed through and never stored in the paper. */
static ProtobufCBinaryData gathered_key(const struct planning *planning)
{
    struct wf_bytes key = wf_plan_aside(planning->plan);
    return data_of(key.data, key.length);
}

struct scale_rows {
    Endorse__V1__CriterionRange rows[WF_EXAM_CRITERIA_MAX], *list[WF_EXAM_CRITERIA_MAX];
};

static void add_scale(Endorse__V1__PaperSealed *message, const struct wf_exam_form *form,
                      struct scale_rows *scale)
{
    for (int32_t i = 0; i < form->criterion_count; i++) {
        endorse__v1__criterion_range__init(&scale->rows[i]);
        scale->rows[i].criterion = form->criteria[i].id;
        scale->rows[i].min = form->criteria[i].min;
        scale->rows[i].max = form->criteria[i].max;
        scale->rows[i].floor = form->criteria[i].floor;
        scale->list[i] = &scale->rows[i];
    }
    message->criteria = scale->list;
    message->n_criteria = (size_t)form->criterion_count;
    message->pass_percent = (uint32_t)form->pass_percent;
}

static void seal(struct planning *planning)
{
    Endorse__V1__PaperSealed message = ENDORSE__V1__PAPER_SEALED__INIT;
    struct intake_paper_token_rows tokens;
    const struct intake_paper_state *after = planning->after;
    const struct paper_text *text = &after->text;
    const struct wf_exam_form *form = wf_exam_form_named(planning->intake->materials, after->form);
    struct scale_rows scale;
    if (form)
        add_scale(&message, form, &scale);
    message.category = (Endorse__V1__Category)after->category;
    message.age_line = (Endorse__V1__AgeLine)after->age_line;
    message.form = after->form;
    message.language = after->language;
    message.rule_pack = form ? form->rule_pack : after->rule_pack;
    message.text_version = text->version;
    message.text_sha256 = data_of(text->sha256, sizeof text->sha256);
    message.sealed_text = data_of(text->sealed.bytes, text->sealed.length);
    message.sealed_key = gathered_key(planning);
    message.n_tokens = (size_t)after->token_count;
    message.tokens = intake_paper_pack_tokens(after->tokens, after->token_count, &tokens);
    wf_plan_send(planning->plan, WF_MESSAGE_PAPER_SEALED, planning->handle, &message.base);
}

static void replace_text(struct planning *planning)
{
    Endorse__V1__PaperTextReplaced message = ENDORSE__V1__PAPER_TEXT_REPLACED__INIT;
    const struct paper_text *text = &planning->after->text;
    message.text_version = text->version;
    message.text_sha256 = data_of(text->sha256, sizeof text->sha256);
    message.sealed_text = data_of(text->sealed.bytes, text->sealed.length);
    message.sealed_key = gathered_key(planning);
    wf_plan_send(planning->plan, WF_MESSAGE_PAPER_TEXT_REPLACED, planning->handle, &message.base);
}

static void change_tokens(struct planning *planning)
{
    Endorse__V1__PaperTokensChanged message = ENDORSE__V1__PAPER_TOKENS_CHANGED__INIT;
    struct intake_paper_token_rows tokens;
    message.n_tokens = (size_t)planning->after->token_count;
    message.tokens =
        intake_paper_pack_tokens(planning->after->tokens, planning->after->token_count, &tokens);
    wf_plan_send(planning->plan, WF_MESSAGE_PAPER_TOKENS_CHANGED, planning->handle, &message.base);
}

static void send_appeal(struct planning *planning, int32_t kind)
{
    Endorse__V1__PaperAppealed message = ENDORSE__V1__PAPER_APPEALED__INIT;
    message.kind = (Endorse__V1__AppealKind)kind;
    wf_plan_send(planning->plan, WF_MESSAGE_PAPER_APPEALED, planning->handle, &message.base);
}

static void send_hold(struct planning *planning, bool held)
{
    Endorse__V1__PaperHeld message = ENDORSE__V1__PAPER_HELD__INIT;
    message.held = held;
    wf_plan_send(planning->plan, WF_MESSAGE_PAPER_HELD, planning->handle, &message.base);
}

static void send_void(struct planning *planning)
{
    Endorse__V1__PaperVoided message = ENDORSE__V1__PAPER_VOIDED__INIT;
    bool erased = planning->event->kind == INTAKE_PAPER_EVENT_TOUCHED;
    message.reason = erased ? "erased" : "withdrawn";
    wf_plan_send(planning->plan, WF_MESSAGE_PAPER_VOIDED, planning->handle, &message.base);
}

static void exclude(struct planning *planning, int32_t index)
{
    Endorse__V1__OperatorExcluded message = ENDORSE__V1__OPERATOR_EXCLUDED__INIT;
    message.operator_ = planning->after->excluded[index].id;
    wf_plan_send(planning->plan, WF_MESSAGE_OPERATOR_EXCLUDED, planning->handle, &message.base);
}

/* ---- the application ---- */

static void send_result(struct planning *planning)
{
    const struct application_paper_result *result = &planning->effects->result;
    Endorse__V1__PaperResult message = ENDORSE__V1__PAPER_RESULT__INIT;
    Endorse__V1__CriterionResult criteria[WF_EXAM_CRITERIA_MAX];
    Endorse__V1__CriterionResult *list[WF_EXAM_CRITERIA_MAX];
    const char *comments[EXAM_COMMENTS];
    for (int32_t i = 0; i < result->criterion_count; i++) {
        endorse__v1__criterion_result__init(&criteria[i]);
        criteria[i].criterion = result->criteria[i].id;
        criteria[i].hundredths = result->criteria[i].hundredths;
        criteria[i].most = result->criteria[i].max;
        criteria[i].floor = result->criteria[i].floor;
        list[i] = &criteria[i];
    }
    for (int32_t i = 0; i < result->comment_count; i++)
        comments[i] = result->comments[i].code;
    message.handle = planning->handle;
    message.resolution = result->resolution;
    message.passed = result->passed;
    message.score_hundredths = result->score_hundredths;
    message.most = result->max;
    message.pass_percent = result->pass_percent;
    message.n_criteria = (size_t)result->criterion_count;
    message.criteria = list;
    message.n_comments = (size_t)result->comment_count;
    message.comments = comments;
    wf_plan_send(planning->plan, WF_MESSAGE_PAPER_RESULT, planning->after->application,
                 &message.base);
}

static void send_doubt(struct planning *planning)
{
    Endorse__V1__PaperResult message = ENDORSE__V1__PAPER_RESULT__INIT;
    message.handle = planning->handle;
    message.is_doubted = strcmp(planning->after->waiting, "doubted") == 0;
    wf_plan_send(planning->plan, WF_MESSAGE_PAPER_RESULT, planning->after->application,
                 &message.base);
}

static void send_feedback(struct planning *planning)
{
    Endorse__V1__PaperFeedback message = ENDORSE__V1__PAPER_FEEDBACK__INIT;
    message.handle = planning->handle;
    message.text = planning->event->is.feedback;
    wf_plan_send(planning->plan, WF_MESSAGE_PAPER_FEEDBACK, planning->after->application,
                 &message.base);
}

/* ---- jobs and the redactors' queue ---- */

static void perform(struct planning *planning, int kind)
{
    struct intake_paper_job job;
    memset(&job, 0, sizeof job);
    job.kind = kind;
    job.gathering = planning->after->gathering;
    wf_plan_perform(planning->plan, &job, sizeof job);
}

static void queue(struct planning *planning, enum wf_index_op op)
{
    struct wf_index index = {.op = op,
                             .name = wf_bytes_of(INTAKE_PAPER_INDEX_WAITING),
                             .member = wf_bytes_of(planning->handle),
                             .score = planning->after->since};
    wf_plan_index(planning->plan, &index);
}

static void list_hold(struct planning *planning, bool held)
{
    g_autofree char *member =
        g_strconcat(planning->after->association, "/", planning->handle, NULL);
    wf_plan_index(planning->plan,
                  &(struct wf_index){.op = held ? WF_INDEX_ZSET_PUT : WF_INDEX_ZSET_DROP,
                                     .name = wf_bytes_of(INTAKE_PAPER_INDEX_HELD),
                                     .member = wf_bytes_of(member),
                                     .score = wf_plan_now(planning->plan)});
}

static void list_association(struct planning *planning)
{
    wf_plan_index(planning->plan,
                  &(struct wf_index){.op = WF_INDEX_ZSET_PUT,
                                     .name = wf_bytes_of(INTAKE_PAPER_INDEX_EXAMINING),
                                     .member = wf_bytes_of(planning->after->association),
                                     .score = planning->after->since});
}

static void carry_out(struct planning *planning, const struct intake_paper_effect *effect)
{
    switch (effect->kind) {
    case INTAKE_PAPER_LINK:
        link_person(planning, effect->index, false);
        break;
    case INTAKE_PAPER_UNLINK:
        link_person(planning, effect->index, true);
        break;
    case INTAKE_PAPER_GATHER:
        perform(planning, INTAKE_PAPER_JOB_GATHER);
        break;
    case INTAKE_PAPER_SEAL:
        seal(planning);
        break;
    case INTAKE_PAPER_REPLACE_TEXT:
        replace_text(planning);
        break;
    case INTAKE_PAPER_CHANGE_TOKENS:
        change_tokens(planning);
        break;
    case INTAKE_PAPER_SEND_RESULT:
        send_result(planning);
        break;
    case INTAKE_PAPER_SEND_DOUBT:
        send_doubt(planning);
        break;
    case INTAKE_PAPER_SEND_FEEDBACK:
        send_feedback(planning);
        break;
    case INTAKE_PAPER_SEND_APPEAL:
        send_appeal(planning, effect->appeal_kind);
        break;
    case INTAKE_PAPER_SEND_HOLD:
        send_hold(planning, effect->is_held);
        list_hold(planning, effect->is_held);
        break;
    case INTAKE_PAPER_SEND_VOID:
        send_void(planning);
        list_hold(planning, false);
        break;
    case INTAKE_PAPER_FORGET_KEY:
        perform(planning, INTAKE_PAPER_JOB_FORGET);
        break;
    case INTAKE_PAPER_EXCLUDE:
        exclude(planning, effect->index);
        break;
    case INTAKE_PAPER_QUEUE:
        queue(planning, WF_INDEX_ZSET_PUT);
        if (!intake_paper_is_canary(planning->after))
            perform(planning, INTAKE_PAPER_JOB_CALL);
        break;
    case INTAKE_PAPER_UNQUEUE:
        queue(planning, WF_INDEX_ZSET_DROP);
        break;
    case INTAKE_PAPER_EFFECT_NONE:
        break;
    }
}

static int paper_plan(void *service, const void *before, const void *event,
                      struct wf_verdict verdict, const void *after, const void *effects,
                      struct wf_plan *plan, struct wf_error *error)
{
    const struct intake_paper_event *intake_paper_event = event;
    const struct intake_paper_effects *list = effects;
    struct planning planning = {.intake = service,
                                .plan = plan,
                                .event = intake_paper_event,
                                .before = before,
                                .after = after,
                                .effects = effects,
                                .handle = intake_paper_event->meta.self.id};
    (void)error;
    for (int32_t i = 0; verdict.step == WF_APPLIED && i < list->count; i++)
        carry_out(&planning, &list->list[i]);
    if (verdict.step == WF_APPLIED && intake_paper_event->kind == INTAKE_PAPER_EVENT_RECEIVED &&
        !intake_paper_is_canary(after))
        list_association(&planning);
    return 0;
}

/* ---- words ---- */

static void format_event(const void *event, const char *locale, struct wf_buffer *out)
{
    static const char *const texts[INTAKE_PAPER_EVENT_COUNT] = {
#define WF_TRANSITIONS(event, ...) TEXT_##event,
#include "intake_paper_transitions.def"
#undef WF_TRANSITIONS
    };
    (void)locale;
    wf_buffer_text(out, texts[((const struct intake_paper_event *)event)->kind]);
}

static void format_waiting(const void *policy, const void *state, struct wf_buffer *out)
{
    static const char *const texts[INTAKE_PAPER_STATE_COUNT] = {
#define INTAKE_PAPER_STATE(symbol, name) TEXT_IN_##symbol,
#include "intake_paper_states.def"
#undef INTAKE_PAPER_STATE
    };
    (void)policy;
    wf_buffer_text(out, texts[((const struct intake_paper_state *)state)->state]);
}

/* Never reveals the writer. */
static void paper_show(const void *state, struct wf_buffer *json)
{
    const struct intake_paper_state *paper = state;
    json_t *object = json_object();
    int32_t open = 0;
    FOR_EACH (hit, hits, paper)
        open += !hit->certain && hit->judgement == HIT_OPEN;
    wf_put(object, "state", json_string(intake_paper_state_name(paper->state)));
    wf_put(object, "form", json_string(paper->form));
    wf_put(object, "language", json_string(paper->language));
    wf_put(object, "since", json_time(paper->since));
    wf_put_number(object, "textVersion", paper->text.version);
    wf_put_number(object, "spans", paper->hit_count);
    wf_put_number(object, "openSpans", open);
    wf_put_flag(object, "questioned", paper->questioned[0] != '\0');
    wf_json_dump(object, json);
    json_decref(object);
}

static const char *ruled_by(const void *state)
{
    return ((const struct intake_paper_state *)state)->association;
}

const struct wf_machine intake_paper_machine = {
    .kind = "paper",
    .discreet = true, /* its story would join a handle with an application */
    .ruled_by = ruled_by,
    .state_size = sizeof(struct intake_paper_state),
    .event_size = sizeof(struct intake_paper_event),
    .effects_size = sizeof(struct intake_paper_effects),
    .step = intake_paper_step,
    .next_deadline = intake_paper_next_deadline,
    .is_valid = intake_paper_is_valid,
    .reasons = intake_paper_reasons,
    .reason_count = INTAKE_PAPER_REASON_COUNT,
    .read = intake_paper_read,
    .write = intake_paper_write,
    .plan = paper_plan,
    .format_event = format_event,
    .format_waiting = format_waiting,
    .show = paper_show,
};
