/* Messages -> events of a seat.  A bad field from exam is a bug and parks the seat.  A reader's
 * mistake goes on to the core, which refuses it with a reason. */
#include "desk_service.h"

#include "wf_payload.h"
#include "wf_seal.h"
#include "wf_validate.h"

#include <string.h>

/* Only exam's seat with the same code may send: any other address could carry a handle.
 * See SPEC.md, "Storage". */
static int check_sender(const struct wf_event_meta *meta, struct wf_error *error)
{
    if (strcmp(meta->from.kind, "seat") != 0 || strcmp(meta->from.id, meta->self.id) != 0)
        return wf_fail(error, WF_INVALID, "only exam's seat with the same code may send this");
    return 0;
}

/* ---- texts ---- */

static int check_prompts(const struct wf_exam_form *form, const Endorse__V1__PaperText *text,
                         struct wf_error *error)
{
    char path[WF_PATH_MAX];
    if (wf_validate(&text->base, path, error))
        return -1;
    for (size_t i = 0; form && i < text->n_answers; i++)
        if (wf_exam_prompt_find(form, text->answers[i]->prompt) < 0)
            return wf_fail(error, WF_INVALID, "the form has no prompt %.40s",
                           text->answers[i]->prompt);
    return 0;
}

/* Opens the text on arrival, so one that cannot be shown is parked before a reader gets it.
 * See SPEC.md, "A seat". */
static int check_text(struct desk_service *service, const struct desk_seat_event *event,
                      const struct wf_exam_form *form, struct wf_error *error)
{
    struct wf_buffer plain = {0};
    uint8_t sha256[32];
    struct wf_bytes sealed = {event->bytes, event->text.length};
    int result = desk_seat_open_text(service, event->meta.self.id, event->text_version, sealed,
                                     &plain, error);
    if (!result) {
        wf_sha256(wf_buffer_bytes(&plain), sha256);
        const Endorse__V1__PaperText *text = (const Endorse__V1__PaperText *)wf_unpack(
            &endorse__v1__paper_text__descriptor, wf_buffer_bytes(&plain), &service->arena);
        if (memcmp(sha256, event->text_sha256, sizeof sha256) != 0 || !text)
            result = wf_fail(error, WF_INVALID, "the text is not the one that was announced");
        else
            result = check_prompts(form, text, error);
        wf_arena_clear(&service->arena);
    }
    wf_buffer_wipe(&plain);
    return result;
}

static int take_text(struct desk_seat_event *event, uint32_t version, ProtobufCBinaryData sha256,
                     ProtobufCBinaryData sealed, struct wf_error *error)
{
    if (sha256.len != sizeof event->text_sha256 || !sealed.len || sealed.len > DESK_SEAT_TEXT_MAX)
        return wf_fail(error, WF_INVALID, "textSha256 or sealedText has an invalid size");
    event->text_version = version;
    memcpy(event->text_sha256, sha256.data, sha256.len);
    memcpy(event->bytes, sealed.data, sealed.len);
    event->text.length = (uint32_t)sealed.len;
    wf_sha256((struct wf_bytes){sealed.data, sealed.len}, event->text.sha256);
    return 0;
}

/* A rule about other criteria than the form's stays unknown, since its total would mislead. */
static struct desk_seat_pass_rule pass_rule_of(const struct wf_exam_form *form,
                                               const Endorse__V1__PassRule *from)
{
    if (!from || from->pass_percent < 0 || from->n_criteria != (size_t)form->criterion_count)
        return (struct desk_seat_pass_rule){0};
    struct desk_seat_pass_rule rule = {.pass_percent = from->pass_percent,
                                       .total_max = from->total_max};
    for (size_t i = 0; i < from->n_criteria; i++) {
        int32_t index = wf_exam_criterion_find(form, from->criteria[i]->criterion);
        if (index < 0)
            return (struct desk_seat_pass_rule){0};
        rule.weights[index] = from->criteria[i]->weight;
        rule.floors[index] = from->criteria[i]->floor;
    }
    return rule;
}

static int decode_offer(struct desk_service *service, const Endorse__V1__SeatOffered *from,
                        struct desk_seat_event *event, struct wf_error *error)
{
    struct wf_payload_reader reader = {.error = error};
    event->kind = DESK_SEAT_EVENT_OFFERED;
    PAYLOAD_TEXT(&reader, event->reader, from, reader);
    PAYLOAD_TEXT(&reader, event->form, from, form);
    PAYLOAD_FIELD(&reader, event->language, essay_submitted, from, language);
    PAYLOAD_DATE(&reader, event->respond_by, from, respond_by_on);
    PAYLOAD_DATE(&reader, event->due, from, due_on);
    if (!reader.bad && !wf_id_is_valid(event->reader))
        return wf_fail(error, WF_INVALID, "reader is not a valid ID");
    if (reader.bad ||
        take_text(event, from->text_version, from->text_sha256, from->sealed_text, error))
        return -1;
    const struct wf_exam_form *form = wf_exam_form_named(service->book, event->form);
    if (!form)
        return wf_fail(error, WF_INVALID, "the desk has no form %s", event->form);
    if (strlen(event->meta.self.id) > DESK_READER_CODE_MAX)
        return wf_fail(error, WF_INVALID, "the seat's code is too long");
    event->pass_rule = pass_rule_of(form, from->pass_rule);
    return check_text(service, event, form, error);
}

static int decode_text(struct desk_service *service, const Endorse__V1__SeatTextReplaced *from,
                       struct desk_seat_event *event, struct wf_error *error)
{
    event->kind = DESK_SEAT_EVENT_TEXT;
    if (take_text(event, from->text_version, from->text_sha256, from->sealed_text, error))
        return -1;
    return check_text(service, event, NULL, error);
}

static int decode_extended(const Endorse__V1__SeatExtended *from, struct desk_seat_event *event,
                           struct wf_error *error)
{
    struct wf_payload_reader reader = {.error = error};
    event->kind = DESK_SEAT_EVENT_EXTENDED;
    PAYLOAD_DATE(&reader, event->respond_by, from, respond_by_on);
    PAYLOAD_DATE(&reader, event->due, from, due_on);
    return reader.bad ? -1 : 0;
}

/* ---- a reader's acts ---- */

/* fields.def allows no more rows than the arrays have. */
static void take_sheet(struct wf_payload_reader *reader, const Endorse__V1__SeatSheet *from,
                       struct seat_sheet *sheet)
{
    for (size_t i = 0; i < from->n_scores && i < WF_EXAM_CRITERIA_MAX; i++) {
        struct seat_score *score = &sheet->scores[sheet->score_count++];
        PAYLOAD_FIELD(reader, score->criterion, sheet_score, from->scores[i], criterion);
        score->points = from->scores[i]->points;
    }
    for (size_t i = 0; i < from->n_comments && i < WF_EXAM_COMMENTS_MAX; i++)
        PAYLOAD_ITEM(reader, sheet->comments[sheet->comment_count++], seat_sheet, from, comments,
                     i);
    PAYLOAD_FIELD(reader, sheet->feedback, seat_sheet, from, feedback);
    PAYLOAD_FIELD(reader, sheet->committee_note, seat_sheet, from, committee_note);
}

static int open_sheet(struct desk_service *service, ProtobufCBinaryData sealed,
                      struct desk_seat_event *event, struct wf_error *error)
{
    struct wf_buffer plain = {0};
    if (!sealed.len || sealed.len > DESK_SEAT_SHEET_MAX)
        return wf_fail(error, WF_INVALID, "kept.sealed has an invalid size");
    memcpy(event->bytes, sealed.data, sealed.len);
    event->sheet.length = (uint32_t)sealed.len;
    struct wf_bytes bytes = {event->bytes, sealed.len};
    wf_sha256(bytes, event->sheet.sha256);
    int result = desk_seat_open_sheet(service, event->meta.self.id, bytes, &plain, error);
    if (!result) {
        wf_sha256(wf_buffer_bytes(&plain), event->sheet_sha256);
        const Endorse__V1__SeatSheet *sheet = (const Endorse__V1__SeatSheet *)wf_unpack(
            &endorse__v1__seat_sheet__descriptor, wf_buffer_bytes(&plain), &service->arena);
        struct wf_payload_reader reader = {.error = error};
        if (sheet)
            take_sheet(&reader, sheet, &event->entered);
        else
            result = wf_fail(error, WF_BROKEN, "the sealed sheet cannot be read");
        result = reader.bad ? -1 : result;
        wf_arena_clear(&service->arena);
    }
    wf_buffer_wipe(&plain);
    return result;
}

/* Returns DESK_SEAT_EVENT_TICK, which is no act, for an unknown kind. */
static enum desk_seat_event_kind kind_of(Endorse__V1__SeatActKind kind)
{
    switch (kind) {
    case ENDORSE__V1__SEAT_ACT_KIND__SEAT_ACT_ACCEPT:
        return DESK_SEAT_EVENT_ACCEPT;
    case ENDORSE__V1__SEAT_ACT_KIND__SEAT_ACT_DECLINE:
        return DESK_SEAT_EVENT_DECLINE;
    case ENDORSE__V1__SEAT_ACT_KIND__SEAT_ACT_OPEN:
        return DESK_SEAT_EVENT_OPEN;
    case ENDORSE__V1__SEAT_ACT_KIND__SEAT_ACT_SAVE:
        return DESK_SEAT_EVENT_SAVE;
    case ENDORSE__V1__SEAT_ACT_KIND__SEAT_ACT_SUBMIT:
        return DESK_SEAT_EVENT_SUBMIT;
    case ENDORSE__V1__SEAT_ACT_KIND__SEAT_ACT_RECUSE:
        return DESK_SEAT_EVENT_RECUSE;
    case ENDORSE__V1__SEAT_ACT_KIND__SEAT_ACT_QUESTION:
        return DESK_SEAT_EVENT_QUESTION;
    case ENDORSE__V1__SEAT_ACT_KIND__SEAT_ACT_KNOWN:
        return DESK_SEAT_EVENT_KNOWN;
    case ENDORSE__V1__SEAT_ACT_KIND__SEAT_ACT_CORRECT:
        return DESK_SEAT_EVENT_CORRECT;
    case ENDORSE__V1__SEAT_ACT_KIND__SEAT_ACT_TAKE_TIME:
        return DESK_SEAT_EVENT_TIME;
    case ENDORSE__V1__SEAT_ACT_KIND__SEAT_ACT_UNSPECIFIED:
    case _ENDORSE__V1__SEAT_ACT_KIND_IS_INT_SIZE:
        break;
    }
    return DESK_SEAT_EVENT_TICK;
}

static int decode_act(struct desk_service *service, const Endorse__V1__SeatAct *from,
                      struct desk_seat_event *event, struct wf_error *error)
{
    struct wf_payload_reader reader = {.error = error};
    event->kind = kind_of(from->kind);
    if (event->kind == DESK_SEAT_EVENT_TICK)
        return wf_fail(error, WF_INVALID, "kind is unknown");
    PAYLOAD_FIELD(&reader, event->reader, seat_act, from, reader);
    PAYLOAD_FIELD(&reader, event->reason, seat_act, from, reason);
    PAYLOAD_FIELD(&reader, event->prompt, seat_act, from, prompt);
    if (reader.bad)
        return -1;
    event->known = (enum desk_seat_known)from->known;
    event->sheet_version = from->sheet_version;
    event->text_version = from->text_version;
    if (event->kind != DESK_SEAT_EVENT_SAVE && event->kind != DESK_SEAT_EVENT_SUBMIT)
        return 0;
    if (!from->kept)
        return wf_fail(error, WF_INVALID, "sheet is missing");
    return open_sheet(service, from->kept->sealed, event, error);
}

int desk_seat_decode(void *service, const ProtobufCMessage *payload, void *event,
                     struct wf_error *error)
{
    struct desk_seat_event *seat = event;
    if (seat->meta.message == WF_MESSAGE_SEAT_ACTED)
        return decode_act(service, (const Endorse__V1__SeatAct *)payload, seat, error);
    if (check_sender(&seat->meta, error))
        return -1;
    switch (seat->meta.message) {
    case WF_MESSAGE_SEAT_OFFERED:
        return decode_offer(service, (const Endorse__V1__SeatOffered *)payload, seat, error);
    case WF_MESSAGE_SEAT_TEXT_REPLACED:
        return decode_text(service, (const Endorse__V1__SeatTextReplaced *)payload, seat, error);
    case WF_MESSAGE_SEAT_PAUSED:
        seat->kind = DESK_SEAT_EVENT_PAUSED;
        return 0;
    case WF_MESSAGE_SEAT_EXTENDED:
        return decode_extended((const Endorse__V1__SeatExtended *)payload, seat, error);
    case WF_MESSAGE_SEAT_CLOSED:
        seat->kind = DESK_SEAT_EVENT_CLOSED;
        return 0;
    case WF_MESSAGE_SEAT_CORRECTION_ANSWERED: {
        struct wf_payload_reader reader = {.error = error};
        seat->kind = DESK_SEAT_EVENT_ANSWERED;
        PAYLOAD_TEXT(&reader, seat->reason, (const Endorse__V1__SeatCorrectionAnswered *)payload,
                     answer);
        return reader.bad ? -1 : 0;
    }
    default: /* WF_MESSAGE_SEAT_CORRECTION_ALLOWED */
        seat->kind = DESK_SEAT_EVENT_ALLOWED;
        seat->sheet_version = ((const Endorse__V1__SeatCorrectionAllowed *)payload)->sheet_version;
        return 0;
    }
}
