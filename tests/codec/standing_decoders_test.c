/* links: golden_kit wf_renewal */
/* What endorse-renewal reads of each message, and of each event that a person's record may pass on. */
#include "check_main.h"
#include "golden.h"
#include "standing_service.h"

#include <string.h>

static int decode_as_fact(void *service, const ProtobufCMessage *payload, void *event,
                          struct wf_error *error)
{
    struct wf_event_meta *meta = event;
    struct wf_buffer packed = {0};
    Endorse__V1__StandingFact fact = ENDORSE__V1__STANDING_FACT__INIT;
    wf_pack(payload, &packed);
    fact.type = wf_message_row(meta->message)->type;
    fact.data = (ProtobufCBinaryData){packed.length, packed.data};
    meta->message = WF_MESSAGE_STANDING_FACT;
    int result = standing_decode(service, &fact.base, event, error);
    wf_buffer_fini(&packed);
    return result;
}

START_TEST(each_field_reaches_the_event)
{
    static struct standing_service service;
    static struct wf_handler handlers[WF_MESSAGE_COUNT];
    struct golden_program program = {WF_RENEWAL, &service, .handlers = handlers,
                                     .handler_count = standing_handler_count};
    memcpy(handlers, standing_handlers, standing_handler_count * sizeof *handlers);
    for (enum wf_message message = 1; message < WF_MESSAGE_COUNT; message++) {
        const struct wf_message_row *row = wf_message_row(message);
        if (row->from & (WF_FROM_PORTAL | WF_FROM_STAFF) && strcmp(row->kind, "person") == 0)
            handlers[program.handler_count++] =
                (struct wf_handler){message, &standing_machine, .decode = decode_as_fact};
    }
    standing_service_init(&service);
    golden_decoders(&program, WF_SOURCE_DIR "/tests/codec/decoders/renewal.txt");
    standing_service_fini(&service);
}
END_TEST

TEST_MAIN("fields");
