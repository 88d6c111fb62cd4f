/* Messages -> events of the pool. */
#include "exam_service.h"

#include <string.h>

static void take_tokens(struct wf_payload_reader *reader, Endorse__V1__ConflictToken **rows,
                        size_t count, struct pool_token *tokens, int32_t *token_count)
{
    struct exam_token whole[EXAM_TOKENS_MAX];
    exam_take_tokens(reader, rows, count, whole, token_count);
    for (int32_t i = 0; i < *token_count; i++)
        tokens[i] = pool_token_of(&whole[i]);
}

/* ---- a reader's card ---- */

static void take_qualifications(struct wf_payload_reader *reader,
                                const Endorse__V1__ReaderCard *from, struct pool_card *card)
{
    for (size_t i = 0; i < from->n_qualifications; i++) {
        const Endorse__V1__ReaderQualification *row = from->qualifications[i];
        struct pool_qualification *to = &card->qualifications[card->qualification_count++];
        to->category = (int32_t)row->category;
        PAYLOAD_FIELD(reader, to->form, reader_qualification, row, form);
        PAYLOAD_DATE(reader, to->until, row, until_on);
    }
}

static void take_times(struct wf_payload_reader *reader, const Endorse__V1__ReaderCard *from,
                       struct pool_card *card)
{
    for (size_t i = 0; i < from->n_unavailable; i++) {
        struct pool_span *span = &card->spans[card->span_count++];
        PAYLOAD_DATE(reader, span->from, from->unavailable[i], from_on);
        PAYLOAD_DATE(reader, span->until, from->unavailable[i], until_on);
        if (span->until == WF_NO_DATE)
            span->until = INT32_MAX;
    }
}

static void decode_card(struct wf_payload_reader *reader, const Endorse__V1__ReaderCard *from,
                        struct pool_event *event)
{
    struct pool_card *card = &event->card;
    event->kind = POOL_EVENT_CARD;
    EXAM_NEED(reader, event->reader, from, reader);
    event->too_large =
        from->n_tokens > EXAM_TOKENS_MAX || from->n_avoids > POOL_AVOIDS_MAX ||
        from->n_offices > POOL_OFFICES_MAX || from->n_qualifications > POOL_QUALIFICATIONS_MAX ||
        from->n_languages > POOL_LANGUAGES_MAX || from->n_unavailable > POOL_SPANS_MAX;
    if (event->too_large)
        return;
    event->has_left = from->has_left;
    PAYLOAD_DATE(reader, event->answered_on, from, answered_on);
    card->active = from->active;
    card->capacity = from->capacity > INT16_MAX ? INT16_MAX : (int32_t)from->capacity;
    card->window_days = from->window_days > INT16_MAX ? INT16_MAX : (int32_t)from->window_days;
    take_tokens(reader, from->tokens, from->n_tokens, card->tokens, &card->token_count);
    take_tokens(reader, from->avoids, from->n_avoids, card->avoids, &card->avoid_count);
    card->has_offices = from->has_offices;
    take_tokens(reader, from->offices, from->n_offices, card->offices, &card->office_count);
    take_qualifications(reader, from, card);
    take_times(reader, from, card);
    for (size_t i = 0; i < from->n_languages; i++)
        PAYLOAD_ITEM(reader, card->languages[card->language_count++].code, exam_reader_enrolled,
                     from, languages, i);
}

/* ---- what a paper needs ---- */

static void take_names(struct wf_payload_reader *reader, const char **from, size_t count,
                       struct pool_name *to, int32_t *to_count, int32_t max)
{
    if (count > (size_t)max)
        exam_complain(reader, "a paper names too many readers");
    for (size_t i = 0; i < count && !reader->bad; i++)
        wf_payload_text(reader, to[(*to_count)++].id, sizeof to->id, from[i], "held");
}

static void decode_needs(struct wf_payload_reader *reader, const Endorse__V1__PaperNeeds *from,
                         struct pool_event *event)
{
    event->kind = POOL_EVENT_NEEDS;
    event->round = from->round;
    event->seen = from->seen;
    event->calibrates = from->calibrates;
    event->resting = from->resting;
    event->lent = from->lent > EXAM_LENT_MAX ? EXAM_LENT_MAX : (int32_t)from->lent;
    event->category = (int32_t)from->category;
    if (strlen(event->meta.from.id) > EXAM_ID_MAX || from->n_slots > EXAM_SLOTS)
        exam_complain(reader, "the handle is too long, or there are too many slots");
    PAYLOAD_TEXT(reader, event->form, from, form);
    PAYLOAD_TEXT(reader, event->language, from, language);
    take_tokens(reader, from->tokens, from->n_tokens, event->tokens, &event->token_count);
    for (size_t i = 0; i < from->n_slots && !reader->bad; i++) {
        struct pool_wish *wish = &event->wishes[event->wish_count++];
        wish->place = (int32_t)from->slots[i]->place;
        wish->opened = from->slots[i]->opened;
        PAYLOAD_TEXT(reader, wish->reader, from->slots[i], reader);
    }
    take_names(reader, from->held, from->n_held, event->held, &event->held_count, POOL_SEATS_MAX);
    take_names(reader, from->pinned, from->n_pinned, event->pinned, &event->pinned_count,
               POOL_PINNED_MAX);
}

/* ---- what a seat tells ---- */

static void decode_notice(struct wf_payload_reader *reader, const Endorse__V1__ReaderTold *from,
                          struct pool_event *event)
{
    event->kind = POOL_EVENT_NOTICE;
    if (!from->notice) {
        exam_complain(reader, "notice is missing");
        return;
    }
    event->notice = (int32_t)from->notice->kind;
    PAYLOAD_DATE(reader, event->due, from->notice, due_on);
    PAYLOAD_DATE(reader, event->scores_due, from->notice, scores_due_on);
}

static void decode_told(struct wf_payload_reader *reader, const Endorse__V1__ReaderTold *from,
                        struct pool_event *event)
{
    event->kind = POOL_EVENT_CALIBRATION;
    EXAM_NEED(reader, event->reader, from, reader);
    switch (from->kind) {
    case ENDORSE__V1__READER_TOLD_KIND__READER_TOLD_OPENED:
        event->notice_kind = POOL_NOTICE_OPENED;
        break;
    case ENDORSE__V1__READER_TOLD_KIND__READER_TOLD_GONE:
        event->notice_kind = POOL_NOTICE_GONE;
        break;
    case ENDORSE__V1__READER_TOLD_KIND__READER_TOLD_CALIBRATION:
        event->notice_kind = from->within ? POOL_NOTICE_WITHIN : POOL_NOTICE_OUTSIDE;
        break;
    case ENDORSE__V1__READER_TOLD_KIND__READER_TOLD_OVERDUE:
        event->kind = POOL_EVENT_OVERDUE;
        break;
    case ENDORSE__V1__READER_TOLD_KIND__READER_TOLD_DECLINED:
        event->kind = POOL_EVENT_DECLINED;
        break;
    case ENDORSE__V1__READER_TOLD_KIND__READER_TOLD_NOTICE:
        decode_notice(reader, from, event);
        return;
    case ENDORSE__V1__READER_TOLD_KIND__READER_TOLD_UNSPECIFIED:
    case _ENDORSE__V1__READER_TOLD_KIND_IS_INT_SIZE:
        exam_complain(reader, "kind is missing or unknown");
    }
    EXAM_NEED(reader, event->handle, from, handle);
}

/* ---- a plan ---- */

static void decode_planned(struct wf_payload_reader *reader, const Endorse__V1__PoolPlanned *from,
                           struct pool_event *event)
{
    event->kind = POOL_EVENT_PLANNED;
    event->plan = from->plan;
    event->repaired = from->repaired;
    PAYLOAD_DATE(reader, event->made_on, from, made_on);
    event->calibration_percent = (int32_t)from->calibration_percent;
    event->rules = (struct pool_rules){(int32_t)from->rules, (int32_t)from->respond_days,
                                       (int32_t)from->due_days};
    if (from->rules > POOL_RULES_NEWEST || from->respond_days > 365 || from->due_days > 365)
        exam_complain(reader, "a plan names rules that this release does not have");
    if (from->calibration_percent > 50 || from->n_slots > POOL_ROWS_MAX ||
        from->n_lacking > POOL_LACKS_MAX) {
        exam_complain(reader, "a plan has too many rows, or calibrates above 50 percent");
        return;
    }
    for (size_t i = 0; i < from->n_slots; i++) {
        struct pool_row *row = &event->rows[event->row_count++];
        row->place = (int32_t)from->slots[i]->place;
        EXAM_NEED(reader, row->handle, from->slots[i], handle);
        EXAM_NEED(reader, row->reader, from->slots[i], reader);
    }
    for (size_t i = 0; i < from->n_lacking; i++) {
        struct pool_lack *lack = &event->lacks[event->lack_count++];
        EXAM_NEED(reader, lack->handle, from->lacking[i], handle);
        PAYLOAD_TEXT(reader, lack->certificate, from->lacking[i], certificate);
    }
}

int pool_decode(void *service, const ProtobufCMessage *payload, void *event, struct wf_error *error)
{
    struct pool_event *pool = event;
    struct wf_payload_reader reader = {.error = error};
    (void)service;
    switch (pool->meta.message) {
    case WF_MESSAGE_READER_CARD:
        decode_card(&reader, (const void *)payload, pool);
        break;
    case WF_MESSAGE_PAPER_NEEDS:
        decode_needs(&reader, (const void *)payload, pool);
        break;
    case WF_MESSAGE_READER_TOLD:
        decode_told(&reader, (const void *)payload, pool);
        break;
    case WF_MESSAGE_NOTICE_DELAYED_POOL:
        pool->kind = POOL_EVENT_DELAYED;
        exam_take_delay(&reader, (const void *)payload, &pool->delay);
        break;
    case WF_MESSAGE_POOL_PLANNED:
        decode_planned(&reader, (const void *)payload, pool);
        break;
    default:
        exam_complain(&reader, "this message is not for the pool");
    }
    return reader.bad ? -1 : 0;
}
