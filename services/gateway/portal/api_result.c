/* What became of an event: in its receipt, and at GET /v1/events/{id}. */
#include "api_result.h"

#include "api.h"
#include "wf_format_text.h"
#include "wf_validate.h"

#include "gateway_texts.def"

void gateway_result_add(json_t *object, const Endorse__V1__EventResult *result)
{
    static const char *const words[] = {
        [ENDORSE__V1__RESULT_KIND__RESULT_KIND_APPLIED] = "applied",
        [ENDORSE__V1__RESULT_KIND__RESULT_KIND_HELD] = "held",
        [ENDORSE__V1__RESULT_KIND__RESULT_KIND_REFUSED] = "refused",
        [ENDORSE__V1__RESULT_KIND__RESULT_KIND_UNCHANGED] = "unchanged",
        [ENDORSE__V1__RESULT_KIND__RESULT_KIND_PENDING] = "pending"};
    if (!result || (size_t)result->kind >= sizeof words / sizeof words[0])
        return;
    wf_put_optional(object, "result", words[result->kind]);
    wf_put_optional(object, "reason", result->reason);
    wf_put_optional(object, "text", result->text);
    if (*result->details_json)
        wf_put(object, "details", json_loads(result->details_json, 0, NULL));
}

static void send_result(struct page *page, const Endorse__V1__EventRequest *event)
{
    struct gateway *gateway = page->gateway;
    Endorse__V1__Receipt receipt = ENDORSE__V1__RECEIPT__INIT;
    struct wf_error error = {0};
    struct wf_arena arena;
    wf_arena_init(&arena, WF_RESULT_ARENA);
    int status = wf_result_read(gateway->intake.store, page->portal_slot->id, event, &arena,
                                &receipt, &error);
    if (error.code == WF_NOT_FOUND) {
        (void)api_refuse(page, 404, error.text, NULL, "not-found");
    } else if (gateway_read_went(gateway, &gateway->intake, status, &error)) {
        json_t *object = json_pack("{s:s s:s}", "id", event->id, "subject", event->subject);
        wf_put_optional(object, "receipt", receipt.receipt);
        gateway_result_add(object, receipt.result);
        api_send(page, 200, object);
    } else {
        (void)api_busy(page, 503, 2000, TEXT_UNREADABLE);
    }
    wf_arena_fini(&arena);
}

void serve_event(struct page *page)
{
    Endorse__V1__EventRequest event = ENDORSE__V1__EVENT_REQUEST__INIT;
    struct wf_error error = {0};
    char path[WF_PATH_MAX];
    if (!api_query_only(page, "subject id"))
        return;
    const char *id =
        api_parameter(page, "id"); /* for an ID that no path can carry, such as "a/b" */
    event.id = id ? id : page->web.params.values[0];
    event.subject = api_parameter(page, "subject");
    if (wf_validate(&event.base, path, &error))
        (void)api_refuse(page, 400, error.text, path, "invalid");
    else
        send_result(page, &event);
}
