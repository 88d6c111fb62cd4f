/* Opens sealed texts in stored values for readers, with the service's `show` function.
 * See proto/SPEC.md, "Personal data". */
#include "wf_answers.h"
#include "wf_sealed_fields.h"

#include <string.h>

static int show(struct wf_worker *worker, const struct wf_address *aggregate, enum wf_shown_as form,
                struct wf_bytes *bytes, struct wf_error *error)
{
    struct wf_buffer shown = {0};
    if (!worker->domain->show || !bytes->length)
        return 0;
    int result = worker->domain->show(worker->service, aggregate, form, *bytes, &shown, error);
    bytes->length = shown.length;
    wf_buffer_append(&shown, "", 1);
    bytes->data = wf_pool_copy(&worker->pool, wf_buffer_bytes(&shown)).data;
    wf_buffer_fini(&shown);
    return result;
}

int wf_shown_json(struct wf_worker *worker, const struct wf_address *aggregate, const char **json,
                  struct wf_error *error)
{
    struct wf_bytes bytes = {(const uint8_t *)*json, strlen(*json)};
    int result = show(worker, aggregate, WF_SHOWN_AS_JSON, &bytes, error);
    *json = (char *)bytes.data;
    return result;
}

int wf_shown_judgement(struct wf_worker *worker, const struct wf_address *aggregate,
                       ProtobufCBinaryData *judgement, struct wf_error *error)
{
    struct wf_bytes bytes = {judgement->data, judgement->len};
    int result = show(worker, aggregate, WF_SHOWN_AS_JUDGEMENT, &bytes, error);
    *judgement = (ProtobufCBinaryData){.data = (uint8_t *)bytes.data, .len = bytes.length};
    return result;
}

struct showing {
    struct wf_worker *worker;
    const struct wf_address *aggregate;
};

static int show_field(void *context, const ProtobufCMessage *message, const char *text,
                      struct wf_buffer *shown, struct wf_error *error)
{
    const struct showing *showing = context;
    const struct wf_worker *worker = showing->worker;
    (void)message;
    return worker->domain->show(worker->service, showing->aggregate, WF_SHOWN_AS_TEXT,
                                wf_bytes_of(text), shown, error);
}

int wf_shown_payload(struct wf_worker *worker, const struct wf_address *aggregate, const char *type,
                     struct wf_bytes *payload, struct wf_error *error)
{
    const ProtobufCMessageDescriptor *descriptor =
        wf_message_row(wf_message_find(type))->descriptor;
    struct showing showing = {worker, aggregate};
    struct wf_buffer shown = {0};
    if (!worker->domain->show || !descriptor)
        return 0;
    int result =
        wf_sealed_fields_replace(descriptor, *payload, show_field, &showing, &shown, error);
    *payload = wf_pool_copy(&worker->pool, wf_buffer_bytes(&shown));
    wf_buffer_fini(&shown);
    return result;
}
