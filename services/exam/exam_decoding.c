/* Copies parts of messages into fixed-size structs.  A bad field from another program is a bug and
 * parks the aggregate. */
#include "exam_service.h"

#include <string.h>

void exam_complain(struct wf_payload_reader *reader, const char *what)
{
    if (reader->bad)
        return;
    reader->bad = true;
    (void)wf_fail(reader->error, WF_INVALID, "%s", what);
}

static_assert((int)EXAM_TOKEN_AUTHOR == (int)ENDORSE__V1__TOKEN_KIND__TOKEN_AUTHOR,
              "one number for both");

void exam_take_tokens(struct wf_payload_reader *reader, Endorse__V1__ConflictToken **rows,
                      size_t count, struct exam_token *tokens, int32_t *token_count)
{
    if (count > EXAM_TOKENS_MAX)
        exam_complain(reader, "there are too many tokens");
    for (size_t i = 0; i < count && !reader->bad; i++) {
        if (rows[i]->token.len != EXAM_TOKEN) {
            exam_complain(reader, "a token must have 16 bytes");
            return;
        }
        tokens[i].kind = (int32_t)rows[i]->kind;
        memcpy(tokens[i].bytes, rows[i]->token.data, EXAM_TOKEN);
        *token_count = (int32_t)i + 1;
    }
}

void exam_take_text(struct wf_payload_reader *reader, uint32_t version, ProtobufCBinaryData sha256,
                    ProtobufCBinaryData text, struct exam_text *to)
{
    if (!version || sha256.len != sizeof to->sha256)
        exam_complain(reader, "textVersion or textSha256 is missing");
    if (!text.len || text.len > EXAM_TEXT_MAX)
        exam_complain(reader, "sealedText has an invalid size");
    if (reader->bad)
        return;
    to->version = version;
    memcpy(to->sha256, sha256.data, sha256.len);
    to->length = (uint32_t)text.len;
    memcpy(to->sealed, text.data, text.len);
}

/* The field in which this message carries a text's key; NULL if it has none. */
static ProtobufCBinaryData *key_of(enum wf_message message, ProtobufCMessage *payload)
{
    Endorse__V1__SeatOrdered *ordered;
    switch ((int)message) { /* most messages have none */
    case WF_MESSAGE_PAPER_SEALED:
        return &((Endorse__V1__PaperSealed *)payload)->sealed_key;
    case WF_MESSAGE_PAPER_TEXT_REPLACED:
        return &((Endorse__V1__PaperTextReplaced *)payload)->sealed_key;
    case WF_MESSAGE_SEAT_WANTED:
        return &((Endorse__V1__SeatWanted *)payload)->sealed_key;
    case WF_MESSAGE_SEAT_ORDERED:
        ordered = (Endorse__V1__SeatOrdered *)payload;
        return ordered->text ? &ordered->text->sealed_key : NULL;
    default:
        return NULL;
    }
}

int exam_lay_aside(void *service, enum wf_message message, ProtobufCMessage *payload,
                   struct wf_buffer *aside, struct wf_error *error)
{
    ProtobufCBinaryData *key = key_of(message, payload);
    (void)service;
    if (!key)
        return 0;
    if (!key->len || key->len > EXAM_KEY_MAX)
        return wf_fail(error, WF_INVALID, "sealedKey has an invalid size");
    wf_buffer_append(aside, key->data, key->len);
    *key = (ProtobufCBinaryData){0};
    return 0;
}

void exam_take_scores(struct wf_payload_reader *reader, Endorse__V1__SeatScore **rows, size_t count,
                      struct exam_scores *scores)
{
    enum { COUNT_MAX = sizeof scores->points / sizeof scores->points[0] };
    if (count > COUNT_MAX)
        exam_complain(reader, "there are too many scores");
    for (size_t i = 0; i < count && !reader->bad; i++) {
        EXAM_NEED(reader, scores->criterion[i], rows[i], criterion);
        scores->points[i] = rows[i]->points;
        scores->count = (int32_t)i + 1;
    }
}

void exam_take_sheet(struct wf_payload_reader *reader, const Endorse__V1__SeatSubmitted *from,
                     struct exam_sheet *sheet, struct exam_scores *scores)
{
    if (!from->sheet_version || from->sheet_sha256.len != sizeof sheet->sha256) {
        exam_complain(reader, "sheetVersion or sheetSha256 is missing");
        return;
    }
    if (from->n_comments > EXAM_COMMENTS_MAX)
        exam_complain(reader, "there are too many comments");
    sheet->version = from->sheet_version;
    sheet->text_version = from->text_version;
    memcpy(sheet->sha256, from->sheet_sha256.data, sizeof sheet->sha256);
    for (size_t i = 0; i < from->n_comments && !reader->bad; i++) {
        PAYLOAD_ITEM(reader, sheet->comments[i].code, seat_sheet, from, comments, i);
        sheet->comment_count++;
    }
    exam_take_scores(reader, from->scores, from->n_scores, scores);
}

void exam_take_by(struct wf_payload_reader *reader, const Endorse__V1__OperatorSeal *seal,
                  const Endorse__V1__OperatorChecked *checked, struct exam_operator *by)
{
    if (!seal || !checked) {
        exam_complain(reader, "seal is missing");
        return;
    }
    for (size_t i = 0; i < checked->n_roles; i++)
        by->roles |= 1u << (unsigned)checked->roles[i];
    by->members_known = checked->members_known;
    EXAM_NEED(reader, by->id, seal, operator_);
}

void exam_take_delay(struct wf_payload_reader *reader, const Endorse__V1__NoticeDelayed *from,
                     struct exam_delay *delay)
{
    EXAM_NEED(reader, delay->reader, from, reader);
    PAYLOAD_DATE(reader, delay->due, from, due_on);
    delay->waiting = from->waiting;
    delay->days = from->days > INT16_MAX ? INT16_MAX : (int32_t)from->days;
}

void exam_send_delay(struct wf_plan *plan, enum wf_message type, const char *to,
                     const struct exam_delay *delay)
{
    char due[WF_DATE_TEXT];
    Endorse__V1__NoticeDelayed message = ENDORSE__V1__NOTICE_DELAYED__INIT;
    wf_date_format(delay->due, due);
    message.reader = delay->reader;
    message.due_on = due;
    message.waiting = delay->waiting;
    message.days = (uint32_t)delay->days;
    wf_plan_send(plan, type, to, &message.base);
}
