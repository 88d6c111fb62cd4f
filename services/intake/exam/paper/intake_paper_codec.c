/* Converts a paper, the essays of one exam attempt, to and from its stored fields, and decodes the messages that it
 * receives into events.  The tables at the top give each member its stored number, and stored numbers and names must
 * never change.  The decoders are grouped by sender, and `decodings` at the end maps each message to one.  A hit is a
 * passage that may identify the writer, and a token is a keyed hash by which the exam program detects a reader's
 * conflict of interest. */
#include "intake_paper_codec.h"

#include "intake.h"
#include "record_collection.h"
#include "wf_messages.h"
#include "wf_named_field.h"
#include "wf_payload.h"

#include "endorse/v1/internal.pb-c.h"

#include <string.h>

static const struct record_member head[] = {
    RECORD_ENUM(1, intake_paper_state, state, intake_paper_state_name, INTAKE_PAPER_STATE_COUNT),
    RECORD(2, LONG, intake_paper_state, since),
    RECORD(3, LONG, intake_paper_state, due),
    RECORD(4, TEXT, intake_paper_state, application),
    RECORD(5, TEXT, intake_paper_state, person),
    RECORD(6, TEXT, intake_paper_state, association),
    RECORD(7, INT, intake_paper_state, category),
    RECORD(8, INT, intake_paper_state, age_line),
    RECORD(9, TEXT, intake_paper_state, form),
    RECORD(10, TEXT, intake_paper_state, language),
    RECORD(11, TEXT, intake_paper_state, rule_pack),
    RECORD(12, INT, intake_paper_state, awaited),
    RECORD(13, INT, intake_paper_state, gathering),
    RECORD(14, INT, intake_paper_state, gathered),
    RECORD(16, TEXT, intake_paper_state, questioned),
    RECORD(17, TEXT, intake_paper_state, waiting),
    RECORD(18, INT, intake_paper_state, resolution),
    RECORD(19, BOOL, intake_paper_state, passed),
    RECORD(20, INT, intake_paper_state, score_hundredths),
    RECORD(21, INT, intake_paper_state, max),
    RECORD(22, INT, intake_paper_state, text.version),
    RECORD(23, BYTES, intake_paper_state, text.sha256),
    RECORD(26, TEXT, intake_paper_state, unblinding.requester),
    RECORD(27, INT, intake_paper_state, unblinding.requester_roles),
    RECORD(28, LONG, intake_paper_state, unblinding.requested),
    RECORD(29, TEXT, intake_paper_state, unblinding.approver),
    RECORD(30, LONG, intake_paper_state, unblinding.approved),
    RECORD(31, BOOL, intake_paper_state, pulled),
    RECORD(32, INT, intake_paper_state, check),
    RECORD(33, BOOL, intake_paper_state, unread),
    RECORD(34, BOOL, intake_paper_state, read),
    RECORD(35, BOOL, intake_paper_state, has_nickname_tokens),
    RECORD(36, BOOL, intake_paper_state, has_short_name_tokens),
};
static const struct record_member prompt_rows[] = {
    RECORD(1, TEXT, intake_paper_prompt, id),
    RECORD(2, INT, intake_paper_prompt, length),
};
static const struct record_member person_rows[] = {
    RECORD(1, TEXT, intake_paper_person, id),
    RECORD(2, INT, intake_paper_person, role),
};
static const struct record_member token_rows[] = {
    RECORD(1, INT, intake_paper_token, kind),
    RECORD(2, BYTES, intake_paper_token, bytes),
};
static const struct record_member hit_rows[] = {
    RECORD(1, INT, intake_paper_hit, prompt),     RECORD(2, INT, intake_paper_hit, begin),
    RECORD(3, INT, intake_paper_hit, end),        RECORD(4, BYTE, intake_paper_hit, kind),
    RECORD(5, BYTE, intake_paper_hit, rule),      RECORD(6, BOOL, intake_paper_hit, certain),
    RECORD(7, BYTE, intake_paper_hit, judgement), RECORD(8, BOOL, intake_paper_hit, blank),
};
static const struct record_member excluded_rows[] = {RECORD(1, TEXT, intake_paper_operator, id)};

static const struct record_collection collections[] = {
    RECORD_COLLECTION("prompt", intake_paper_state, prompt_count, prompts, INTAKE_PAPER_PROMPTS,
                      prompt_rows, NULL),
    RECORD_COLLECTION("person", intake_paper_state, person_count, people, INTAKE_PAPER_PEOPLE,
                      person_rows, NULL),
    RECORD_COLLECTION("token", intake_paper_state, token_count, tokens, INTAKE_PAPER_TOKENS,
                      token_rows, NULL),
    RECORD_COLLECTION("hit", intake_paper_state, hit_count, hits, INTAKE_PAPER_HITS, hit_rows,
                      NULL),
    RECORD_COLLECTION("excluded", intake_paper_state, excluded_count, excluded,
                      INTAKE_PAPER_OPERATORS, excluded_rows, NULL),
};
enum { COLLECTIONS = sizeof collections / sizeof collections[0] };

static void write_blob(const char *name, const struct intake_paper_blob *blob,
                       struct wf_fields *fields)
{
    if (blob->length > 0)
        wf_fields_add(fields, wf_bytes_of(name),
                      (struct wf_bytes){.data = blob->bytes, .length = blob->length});
}

static int read_blob(const struct wf_fields *fields, const char *name,
                     struct intake_paper_blob *blob, struct wf_error *error)
{
    const struct wf_field *field = wf_fields_find(fields, name);
    if (!field)
        return 0;
    if (field->value.length > sizeof blob->bytes)
        return wf_fail(error, WF_BROKEN, "stored %s of a paper is too long", name);
    blob->length = (uint32_t)field->value.length;
    memcpy(blob->bytes, field->value.data, field->value.length);
    return 0;
}

void intake_paper_write(const void *state, struct wf_fields *fields)
{
    const struct intake_paper_state *paper = state;
    record_write_field(RECORD_TABLE(head), "head", state, fields);
    write_blob("answers", &paper->answers, fields);
    write_blob("text", &paper->text.sealed, fields);
    record_write_collections(collections, COLLECTIONS, state, fields);
    wf_fields_sort(fields);
}

int intake_paper_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    struct intake_paper_state *paper = state;
    const struct wf_field *head_field = wf_fields_find(fields, "head");
    if (fields->count == 0)
        return 0;
    if (!head_field)
        return wf_fail(error, WF_BROKEN, "paper has fields but no head");
    if (record_read(RECORD_TABLE(head), head_field->value, state, error) < 0 ||
        read_blob(fields, "answers", &paper->answers, error) < 0 ||
        read_blob(fields, "text", &paper->text.sealed, error) < 0)
        return -1;
    return record_read_collections(collections, COLLECTIONS, fields, state, error);
}

/* ---- rows of messages ---- */

Endorse__V1__ConflictToken **intake_paper_pack_tokens(const struct intake_paper_token *tokens,
                                                      int32_t count,
                                                      struct intake_paper_token_rows *room)
{
    Endorse__V1__ConflictToken *rows = room->rows;
    for (int32_t i = 0; i < count; i++) {
        endorse__v1__conflict_token__init(&rows[i]);
        rows[i].kind = (Endorse__V1__TokenKind)tokens[i].kind;
        rows[i].token =
            (ProtobufCBinaryData){.len = INTAKE_PAPER_TOKEN, .data = (uint8_t *)tokens[i].bytes};
        room->list[i] = &rows[i];
    }
    return room->list;
}

Endorse__V1__RedactionHit **intake_paper_pack_hits(const struct intake_paper_state *state,
                                                   const struct intake_paper_hit *hits,
                                                   int32_t count,
                                                   struct intake_paper_hit_rows *room)
{
    Endorse__V1__RedactionHit *rows = room->rows;
    for (int32_t i = 0; i < count; i++) {
        endorse__v1__redaction_hit__init(&rows[i]);
        rows[i].prompt = state->prompts[hits[i].prompt].id;
        rows[i].begin = hits[i].begin;
        rows[i].end = hits[i].end;
        rows[i].kind = redact_kind_name((enum redact_kind)hits[i].kind);
        rows[i].rule = redact_rule_name((enum redact_rule)hits[i].rule);
        rows[i].certain = hits[i].certain;
        room->list[i] = &rows[i];
    }
    return room->list;
}

/* ---- messages become events ---- */

typedef void decode_f(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                      struct intake_paper_event *event);

static void complain(struct wf_payload_reader *reader, const char *what)
{
    if (reader->bad)
        return;
    reader->bad = true;
    (void)wf_fail(reader->error, WF_INVALID, "%s", what);
}

static void take_blob(struct wf_payload_reader *reader, ProtobufCBinaryData from,
                      struct intake_paper_blob *blob)
{
    if (from.len == 0 || from.len > sizeof blob->bytes) {
        complain(reader, "a sealed text is absent or too long");
        return;
    }
    blob->length = (uint32_t)from.len;
    memcpy(blob->bytes, from.data, from.len);
}

/* ---- from the application ---- */

static void take_form(const struct intake *intake, struct wf_payload_reader *reader,
                      const char *name, struct intake_paper_event *event)
{
    const struct wf_exam_form *form = wf_exam_form_named(intake->materials, name);
    if (!form) {
        complain(reader, "form: there is no form with this name");
        return;
    }
    memcpy(event->is.received.rule_pack, form->rule_pack, sizeof event->is.received.rule_pack);
    for (int32_t i = 0; i < form->prompt_count && i < INTAKE_PAPER_PROMPTS; i++) {
        memcpy(event->is.received.prompts[i].id, form->prompts[i].id,
               sizeof event->is.received.prompts[i].id);
        event->is.received.prompt_count++;
    }
}

static void decode_received(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                            struct intake_paper_event *event)
{
    const Endorse__V1__PaperReceived *from = (const Endorse__V1__PaperReceived *)payload;
    PAYLOAD_TEXT(reader, event->is.received.application, from, application_id);
    PAYLOAD_TEXT(reader, event->is.received.person, from, person_id);
    PAYLOAD_TEXT(reader, event->is.received.association, from, association);
    event->is.received.category = (int32_t)from->category;
    event->is.received.age_line = (int32_t)from->age_line;
    PAYLOAD_TEXT(reader, event->is.received.form, from, form);
    PAYLOAD_TEXT(reader, event->is.received.language, from, language);
    take_blob(reader, from->sealed_answers, &event->is.received.answers);
    for (size_t i = 0; i < from->n_people && i < INTAKE_PAPER_PEOPLE; i++) {
        PAYLOAD_TEXT(reader, event->is.received.people[i].id, from->people[i], person_id);
        event->is.received.people[i].role = (int32_t)from->people[i]->role;
        event->is.received.person_count++;
    }
}

static void decode_appeal(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                          struct intake_paper_event *event)
{
    (void)reader;
    event->is.appeal = (int32_t)((const Endorse__V1__PaperAppealWanted *)payload)->kind;
}

static void decode_nothing(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                           struct intake_paper_event *event)
{
    (void)reader, (void)payload, (void)event;
}

static void decode_touched(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                           struct intake_paper_event *event)
{
    const Endorse__V1__PersonTouched *from = (const Endorse__V1__PersonTouched *)payload;
    PAYLOAD_TEXT(reader, event->is.touched.person, from, person_id);
    event->is.touched.answer = from->answer;
    event->is.touched.erased = from->erased;
}

/* ---- from the job ---- */

int32_t intake_paper_take_tokens(struct wf_payload_reader *reader,
                                 Endorse__V1__ConflictToken **from, size_t count,
                                 struct intake_paper_token *to, size_t max)
{
    size_t i = 0;
    for (; i < count && i < max; i++) {
        if (from[i]->token.len != INTAKE_PAPER_TOKEN) {
            complain(reader, "a token must have 16 bytes");
            break;
        }
        to[i].kind = (int32_t)from[i]->kind;
        memcpy(to[i].bytes, from[i]->token.data, INTAKE_PAPER_TOKEN);
    }
    return (int32_t)i;
}

static void take_text(struct wf_payload_reader *reader, const Endorse__V1__PaperGathered *from,
                      struct paper_text *text)
{
    text->version = from->text_version;
    take_blob(reader, from->sealed_text, &text->sealed);
    if (from->text_sha256.len != sizeof text->sha256) {
        complain(reader, "text_sha256 has a wrong length");
        return;
    }
    memcpy(text->sha256, from->text_sha256.data, sizeof text->sha256);
}

static void decode_gathered(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                            struct intake_paper_event *event)
{
    const Endorse__V1__PaperGathered *from = (const Endorse__V1__PaperGathered *)payload;
    event->is.gathered.gathering = from->gathering;
    event->is.gathered.check = (enum wf_redaction_check)from->check;
    event->is.gathered.without_profile = from->without_profile;
    event->is.gathered.crowded = from->crowded;
    take_text(reader, from, &event->is.gathered.text);
    for (size_t i = 0; i < from->n_lengths && i < INTAKE_PAPER_PROMPTS; i++)
        event->is.gathered.lengths[i] = from->lengths[i];
    event->is.gathered.token_count = intake_paper_take_tokens(
        reader, from->tokens, from->n_tokens, event->is.gathered.tokens, INTAKE_PAPER_TOKENS);
    for (size_t i = 0; i < from->n_hits && i < INTAKE_PAPER_HITS; i++) {
        const Endorse__V1__RedactionHit *row = from->hits[i];
        struct intake_paper_hit *hit = &event->is.gathered.hits[i].hit;
        PAYLOAD_TEXT(reader, event->is.gathered.hits[i].prompt, row, prompt);
        hit->begin = row->begin;
        hit->end = row->end;
        hit->certain = row->certain;
        if (!redact_kind_find(row->kind, &hit->kind) || !redact_rule_find(row->rule, &hit->rule))
            complain(reader, "a hit has an unknown kind or rule");
        event->is.gathered.hit_count++;
    }
}

/* ---- from exam ---- */

static void decode_resolved(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                            struct intake_paper_event *event)
{
    const Endorse__V1__ExamResolved *from = (const Endorse__V1__ExamResolved *)payload;
    struct application_paper_result *result = &event->is.result;
    result->resolution = from->resolution;
    result->passed = from->passed;
    result->score_hundredths = from->score_hundredths;
    result->max = from->most;
    result->pass_percent = from->pass_percent;
    for (size_t i = 0; i < from->n_criteria && i < WF_EXAM_CRITERIA_MAX; i++) {
        PAYLOAD_TEXT(reader, result->criteria[i].id, from->criteria[i], criterion);
        result->criteria[i].hundredths = from->criteria[i]->hundredths;
        result->criteria[i].max = from->criteria[i]->most;
        result->criteria[i].floor = from->criteria[i]->floor;
        result->criterion_count++;
    }
    for (size_t i = 0; i < from->n_comments && i < EXAM_COMMENTS; i++) {
        PAYLOAD_TEXT(reader, result->comments[i].code, from, comments[i]);
        result->comment_count++;
    }
}

static void decode_questioned(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                              struct intake_paper_event *event)
{
    const Endorse__V1__PaperQuestioned *from = (const Endorse__V1__PaperQuestioned *)payload;
    PAYLOAD_TEXT(reader, event->is.prompt, from, prompt);
    if (!event->is.prompt[0])
        memcpy(event->is.prompt, "any", 4);
}

static void decode_feedback(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                            struct intake_paper_event *event)
{
    PAYLOAD_TEXT(reader, event->is.feedback, (const Endorse__V1__FeedbackApproved *)payload, text);
}

static void decode_waiting(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                           struct intake_paper_event *event)
{
    const Endorse__V1__PaperWaiting *from = (const Endorse__V1__PaperWaiting *)payload;
    PAYLOAD_TEXT(reader, event->is.waiting, from, state);
}

/* ---- from operators ---- */

int intake_paper_take_signer(const Endorse__V1__SealChecked *checked,
                             const Endorse__V1__OperatorSeal *seal,
                             struct intake_paper_signer *signer, struct wf_error *error)
{
    struct wf_payload_reader reader = {.error = error};
    if (!checked || !seal || !checked->known)
        return wf_fail(error, WF_INVALID, "the seal was not checked");
    wf_payload_text(&reader, signer->id, sizeof signer->id, seal->operator_, "seal.operator");
    for (size_t i = 0; i < checked->n_roles; i++)
        signer->roles |= 1 << (int)checked->roles[i];
    signer->reads = checked->reads;
    return reader.bad ? -1 : 0;
}

/* Every signed act has the members "checked" and "seal". */
static void decode_signed(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                          struct intake_paper_event *event)
{
    Endorse__V1__SealChecked *const *checked = wf_named_field(payload, "checked");
    Endorse__V1__OperatorSeal *const *seal = wf_named_field(payload, "seal");
    if (intake_paper_take_signer(*checked, *seal, &event->signer, reader->error) < 0)
        reader->bad = true;
}

static void take_spans(struct wf_payload_reader *reader, Endorse__V1__RedactionSpan *const *rows,
                       size_t count, struct intake_paper_event *event)
{
    for (size_t i = 0; i < count && i < INTAKE_PAPER_HITS; i++) {
        const Endorse__V1__RedactionSpan *row = rows[i];
        struct intake_paper_hit *span = &event->is.checked.spans[i].hit;
        PAYLOAD_FIELD(reader, event->is.checked.spans[i].prompt, redaction_span, row, prompt);
        span->begin = row->begin;
        span->end = row->end;
        span->kind = strcmp(row->placeholder, REDACT_OLD_PROGRAM_MARK) == 0 ? REDACT_PROGRAMME
                                                                            : REDACT_OTHER;
        span->blank = row->placeholder[0] == '\0';
        for (unsigned kind = 0; kind < REDACT_KIND_COUNT; kind++) {
            if (strcmp(redact_placeholder((enum redact_kind)kind), row->placeholder) == 0)
                span->kind = (uint8_t)kind;
        }
        event->is.checked.span_count++;
    }
}

static void decode_checked(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                           struct intake_paper_event *event)
{
    const Endorse__V1__RedactionChecked *from = (const Endorse__V1__RedactionChecked *)payload;
    decode_signed(reader, payload, event);
    event->is.checked.version = from->text_version;
    take_spans(reader, from->accepted, from->n_accepted, event);
}

static void decode_check_done(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                              struct intake_paper_event *event)
{
    const Endorse__V1__CheckDone *from = (const Endorse__V1__CheckDone *)payload;
    decode_signed(reader, payload, event);
    event->is.checked.version = from->text_version;
    event->is.checked.gathering = from->gathering;
    event->is.checked.is_complete = true;
    take_spans(reader, from->accepted, from->n_accepted, event);
}

static void decode_hold_ordered(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                                struct intake_paper_event *event)
{
    const Endorse__V1__PaperHoldOrdered *from = (const Endorse__V1__PaperHoldOrdered *)payload;
    event->is.hold = from->held;
    decode_signed(reader, payload, event);
}

static const struct {
    enum intake_paper_event_id kind;
    decode_f *decode; /* NULL: not a message of the paper */
} decodings[WF_MESSAGE_COUNT] = {
    [WF_MESSAGE_PAPER_RECEIVED] = {INTAKE_PAPER_EVENT_RECEIVED, decode_received},
    [WF_MESSAGE_PAPER_APPEAL_WANTED] = {INTAKE_PAPER_EVENT_APPEAL, decode_appeal},
    [WF_MESSAGE_PAPER_ENDED] = {INTAKE_PAPER_EVENT_ENDED, decode_nothing},
    [WF_MESSAGE_PERSON_TOUCHED_PAPER] = {INTAKE_PAPER_EVENT_TOUCHED, decode_touched},
    [WF_MESSAGE_PAPER_GATHERED] = {INTAKE_PAPER_EVENT_GATHERED, decode_gathered},
    [WF_MESSAGE_PAPER_KEY_FORGOTTEN] = {INTAKE_PAPER_EVENT_FORGOTTEN, decode_nothing},
    [WF_MESSAGE_EXAM_RESOLVED] = {INTAKE_PAPER_EVENT_RESULT, decode_resolved},
    [WF_MESSAGE_PAPER_QUESTIONED] = {INTAKE_PAPER_EVENT_QUESTIONED, decode_questioned},
    [WF_MESSAGE_FEEDBACK_APPROVED] = {INTAKE_PAPER_EVENT_FEEDBACK, decode_feedback},
    [WF_MESSAGE_PAPER_WAITING] = {INTAKE_PAPER_EVENT_WAITING, decode_waiting},
    [WF_MESSAGE_REDACTION_CHECKED] = {INTAKE_PAPER_EVENT_CHECKED, decode_checked},
    [WF_MESSAGE_CHECK_DONE] = {INTAKE_PAPER_EVENT_CHECKED, decode_check_done},
    [WF_MESSAGE_CHECK_ENTERED] = {INTAKE_PAPER_EVENT_CHECKED, decode_check_done},
    [WF_MESSAGE_PAPER_HOLD_ORDERED] = {INTAKE_PAPER_EVENT_HOLD_ORDERED, decode_hold_ordered},
    [WF_MESSAGE_UNBLIND_REQUESTED] = {INTAKE_PAPER_EVENT_UNBLIND_REQUESTED, decode_signed},
    [WF_MESSAGE_UNBLIND_APPROVED] = {INTAKE_PAPER_EVENT_UNBLIND_APPROVED, decode_signed},
};

int intake_paper_decode(void *service, const ProtobufCMessage *payload, void *event,
                        struct wf_error *error)
{
    struct intake_paper_event *decoded = event;
    struct wf_payload_reader reader = {.error = error};
    if (!decodings[decoded->meta.message].decode)
        return wf_fail(error, WF_INVALID, "no message for a paper");
    decoded->kind = decodings[decoded->meta.message].kind;
    decodings[decoded->meta.message].decode(&reader, payload, decoded);
    if (decoded->kind == INTAKE_PAPER_EVENT_RECEIVED)
        take_form(service, &reader, decoded->is.received.form, decoded);
    return reader.bad ? -1 : 0;
}
