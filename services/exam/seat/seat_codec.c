/* Messages -> events of a seat. */
#include "exam_service.h"

enum { DAYS_MIN = 7 }; /* of more time, so that all of its reminders lie ahead */

static void decode_wanted(struct wf_payload_reader *reader, const Endorse__V1__SeatWanted *from,
                          struct seat_event *event)
{
    event->kind = SEAT_EVENT_WANTED;
    event->place = from->place;
    event->round = from->round;
    event->calibration = from->calibration;
    event->key_hundredths = from->key_hundredths;
    EXAM_NEED(reader, event->handle, from, handle);
    EXAM_NEED(reader, event->reader, from, reader);
    EXAM_NEED(reader, event->form, from, form);
    EXAM_NEED(reader, event->language, from, language);
    if (!reader->bad && exam_pack_read((struct wf_bytes){from->pack.data, from->pack.len},
                                       &event->pack, reader->error))
        reader->bad = true;
    exam_take_text(reader, from->text_version, from->text_sha256, from->sealed_text, &event->text);
}

static void decode_ordered(struct wf_payload_reader *reader, const Endorse__V1__SeatOrdered *from,
                           struct seat_event *event)
{
    static const enum seat_event_kind kinds[] = {
        [ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_UNSPECIFIED] = SEAT_EVENT_COUNT,
        [ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_CLOSE] = SEAT_EVENT_CLOSE,
        [ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_SET_ASIDE] = SEAT_EVENT_ASIDE,
        [ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_COUNT] = SEAT_EVENT_COUNTED,
        [ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_PAUSE] = SEAT_EVENT_PAUSE,
        [ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_RESUME] = SEAT_EVENT_RESUME,
        [ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_CORRECT] = SEAT_EVENT_CORRECT,
        [ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_WITHDRAW] = SEAT_EVENT_WITHDRAW,
        [ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_LATE] = SEAT_EVENT_LATE,
        [ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_RESCORED] = SEAT_EVENT_RESCORED,
        [ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_REPLACE] = SEAT_EVENT_REPLACE,
        [ENDORSE__V1__SEAT_ORDER_KIND__SEAT_ORDER_STAY] = SEAT_EVENT_STAY,
    };
    const Endorse__V1__SeatTextReplaced *text = from->text;
    /* SEAT_EVENT_COUNT is the number of event kinds, and here marks "no event".  It is not SEAT_EVENT_COUNTED. */
    if ((size_t)from->kind >= sizeof kinds / sizeof kinds[0] ||
        kinds[from->kind] == SEAT_EVENT_COUNT) {
        exam_complain(reader, "kind is missing or unknown");
        return;
    }
    event->kind = kinds[from->kind];
    PAYLOAD_TEXT(reader, event->why, from, why);
    if (event->kind != SEAT_EVENT_RESUME)
        return;
    if (text)
        exam_take_text(reader, text->text_version, text->text_sha256, text->sealed_text,
                       &event->text);
    else
        exam_complain(reader, "text is missing");
}

static void decode_submitted(struct wf_payload_reader *reader,
                             const Endorse__V1__SeatSubmitted *from, struct seat_event *event)
{
    event->kind = SEAT_EVENT_SUBMITTED;
    exam_take_sheet(reader, from, &event->sheet, &event->scores);
    PAYLOAD_FIELD(reader, event->words.feedback, seat_sheet, from, feedback);
    PAYLOAD_FIELD(reader, event->words.committee_note, seat_sheet, from, committee_note);
}

static void decode_of_desk(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                           struct seat_event *event)
{
    switch (event->meta.message) {
    case WF_MESSAGE_SEAT_ACCEPTED:
        event->kind = SEAT_EVENT_ACCEPTED;
        return;
    case WF_MESSAGE_SEAT_DECLINED:
        event->kind = SEAT_EVENT_DECLINED;
        PAYLOAD_FIELD(reader, event->why, seat_act, (const Endorse__V1__SeatDeclined *)payload,
                      reason);
        return;
    case WF_MESSAGE_SEAT_OPENED:
        event->kind = SEAT_EVENT_OPENED;
        return;
    case WF_MESSAGE_SEAT_RECUSED:
        event->kind = SEAT_EVENT_RECUSED;
        PAYLOAD_FIELD(reader, event->why, seat_act, (const Endorse__V1__SeatRecused *)payload,
                      reason);
        return;
    case WF_MESSAGE_SEAT_TIME_TAKEN:
        event->kind = SEAT_EVENT_TIME_TAKEN;
        PAYLOAD_DATE(reader, event->due, (const Endorse__V1__SeatTimeTaken *)payload, due_on);
        return;
    case WF_MESSAGE_SEAT_SUBMITTED:
        decode_submitted(reader, (const void *)payload, event);
        return;
    case WF_MESSAGE_SEAT_QUESTIONED:
        event->kind = SEAT_EVENT_QUESTIONED;
        PAYLOAD_FIELD(reader, event->prompt, seat_act, (const Endorse__V1__SeatQuestioned *)payload,
                      prompt);
        return;
    case WF_MESSAGE_SEAT_WRITER_KNOWN:
        event->kind = SEAT_EVENT_KNOWN;
        event->known = (int32_t)((const Endorse__V1__SeatWriterKnown *)payload)->known;
        return;
    default:
        event->kind = SEAT_EVENT_ASKED; /* WF_MESSAGE_SEAT_CORRECTION_REQUESTED */
    }
}

static void decode_directed(struct wf_payload_reader *reader, const Endorse__V1__SeatDirected *from,
                            struct seat_event *event)
{
    static const enum seat_event_kind kinds[] = {
        [ENDORSE__V1__SEAT_DIRECTION__SEAT_DIRECTION_REMIND] = SEAT_EVENT_REMIND,
        [ENDORSE__V1__SEAT_DIRECTION__SEAT_DIRECTION_TAKE_BACK] = SEAT_EVENT_TAKE_BACK,
        [ENDORSE__V1__SEAT_DIRECTION__SEAT_DIRECTION_ALLOW] = SEAT_EVENT_ALLOW,
        [ENDORSE__V1__SEAT_DIRECTION__SEAT_DIRECTION_DECLINE] = SEAT_EVENT_KEEP,
        [ENDORSE__V1__SEAT_DIRECTION__SEAT_DIRECTION_RESCORE] = SEAT_EVENT_RESCORE,
        [ENDORSE__V1__SEAT_DIRECTION__SEAT_DIRECTION_GIVE_TIME] = SEAT_EVENT_GIVE_TIME,
    };
    if (!from->direction || (size_t)from->direction >= sizeof kinds / sizeof kinds[0]) {
        exam_complain(reader, "direction is missing or unknown");
        return;
    }
    event->kind = kinds[from->direction];
    event->days = (int32_t)from->days;
    if (event->kind == SEAT_EVENT_GIVE_TIME && event->days < DAYS_MIN)
        exam_complain(reader, "days must be at least 7");
    PAYLOAD_FIELD(reader, event->handle, seat_directed, from, handle);
    exam_take_by(reader, from->seal, from->checked, &event->by);
}

int seat_decode(void *service, const ProtobufCMessage *payload, void *event, struct wf_error *error)
{
    struct seat_event *seat = event;
    struct wf_payload_reader reader = {.error = error};
    (void)service;
    switch (seat->meta.message) {
    case WF_MESSAGE_SEAT_WANTED:
        decode_wanted(&reader, (const void *)payload, seat);
        break;
    case WF_MESSAGE_NOTICE_DELAYED_SEAT:
        seat->kind = SEAT_EVENT_DELAYED;
        exam_take_delay(&reader, (const void *)payload, &seat->delay);
        break;
    case WF_MESSAGE_SEAT_ORDERED:
        decode_ordered(&reader, (const void *)payload, seat);
        break;
    case WF_MESSAGE_SEAT_DIRECTED:
        decode_directed(&reader, (const void *)payload, seat);
        break;
    case WF_MESSAGE_CORRECTION_APPROVED: {
        const Endorse__V1__CorrectionApproved *from = (const void *)payload;
        seat->kind = SEAT_EVENT_APPROVED;
        exam_take_by(&reader, from->seal, from->checked, &seat->by);
        break;
    }
    default:
        decode_of_desk(&reader, payload, seat);
    }
    return reader.bad ? -1 : 0;
}
