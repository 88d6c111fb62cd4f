/* Messages -> events of a reader, and what a decision sends.  See SPEC.md, "A reader". */
#include "desk_service.h"

#include "wf_payload.h"

#include <string.h>

/* ---- events ---- */

static int decode_listed(const Endorse__V1__SeatListed *from, struct desk_reader_event *event,
                         struct wf_error *error)
{
    struct wf_payload_reader reader = {.error = error};
    struct desk_reader_seat *seat = &event->seat;
    event->kind = DESK_READER_EVENT_LISTED;
    PAYLOAD_TEXT(&reader, seat->code, from, code);
    PAYLOAD_TEXT(&reader, seat->state, from, state);
    PAYLOAD_DATE(&reader, seat->due, from, due_on);
    PAYLOAD_DATE(&reader, seat->respond_by, from, respond_by_on);
    if (!reader.bad && !wf_id_is_valid(seat->code))
        return wf_fail(error, WF_INVALID, "code is not valid");
    return reader.bad ? -1 : 0;
}

int desk_reader_decode(void *service, const ProtobufCMessage *payload, void *event,
                       struct wf_error *error)
{
    struct desk_reader_event *reader = event;
    (void)service;
    switch (reader->meta.message) {
    case WF_MESSAGE_SEAT_LISTED:
        return decode_listed((const Endorse__V1__SeatListed *)payload, reader, error);
    case WF_MESSAGE_READER_SIGNED_IN: {
        const Endorse__V1__ReaderSignedIn *from = (const Endorse__V1__ReaderSignedIn *)payload;
        reader->kind = DESK_READER_EVENT_SIGNED_IN;
        reader->link = from->link;
        reader->until_day = from->until_day;
        memcpy(reader->session_sha256, from->session_sha256.data, sizeof reader->session_sha256);
        return 0;
    }
    case WF_MESSAGE_READER_SIGNED_OUT:
        reader->kind = DESK_READER_EVENT_SIGNED_OUT;
        memcpy(reader->session_sha256,
               ((const Endorse__V1__ReaderSignedOut *)payload)->session_sha256.data,
               sizeof reader->session_sha256);
        return 0;
    case WF_MESSAGE_READER_LINKS_ENDED:
        reader->kind = DESK_READER_EVENT_LINKS_ENDED;
        reader->link = ((const Endorse__V1__ReaderLinksEnded *)payload)->through;
        return 0;
    default:
        reader->kind = DESK_READER_EVENT_LINK_ASKED;
        return 0;
    }
}

/* ---- what a decision sends ---- */

int desk_reader_plan(void *service, const void *before, const void *event,
                     struct wf_verdict verdict, const void *after, const void *effects,
                     struct wf_plan *plan, struct wf_error *error)
{
    const struct desk_reader_effects *done = effects;
    const struct desk_reader_event *what = event;
    Endorse__V1__ReaderLinkWanted message = ENDORSE__V1__READER_LINK_WANTED__INIT;
    (void)service;
    (void)before;
    (void)after;
    (void)error;
    if (verdict.step == WF_APPLIED && done->want_link)
        wf_plan_send(plan, WF_MESSAGE_READER_LINK_WANTED, what->meta.self.id, &message.base);
    return 0;
}
