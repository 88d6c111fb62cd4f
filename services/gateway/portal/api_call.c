#include "api_call.h"

#include "wf_json.h"
#include "wf_say.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "developer_texts.def"
#include "gateway_texts.def"

void *gateway_call_begin(struct gateway *gateway, const struct wf_http_request *request,
                         const struct gateway_call_kind *kind)
{
    struct portal_place *place = gateway_portal(gateway, request);
    if (!place)
        return NULL;
    if (!portal_take_batch(place, gateway->monotonic, kind->cost)) {
        gateway_send_busy(gateway, request->ticket, 429, WF_SECOND, TEXT_TOO_MANY);
        return NULL;
    }
    struct gateway_call *call = g_malloc0(kind->size);
    *call = (struct gateway_call){.kind = kind,
                                  .gateway = gateway,
                                  .place = place,
                                  .ticket = request->ticket,
                                  .began = gateway->monotonic,
                                  .wake = WF_NEVER,
                                  .next = gateway->calls};
    gateway->calls = call;
    return call;
}

void gateway_call_ask(struct gateway_call *call, enum wf_message message, const char *to,
                      unsigned instance, const ProtobufCMessage *payload, wf_act_done_f *done)
{
    char actor[WF_ID_MAX + 8];
    struct wf_buffer packed = {0};
    (void)snprintf(actor, sizeof actor, "portal/%s", call->place->id);
    wf_pack(payload, &packed);
    struct wf_ask ask = {.message = message,
                         .to = to,
                         .partition = instance,
                         .actor = actor,
                         .key = call->key,
                         .traceparent = "",
                         .payload = wf_buffer_bytes(&packed),
                         .timeout = GATEWAY_ASK_MS,
                         .done = done,
                         .context = call};
    wf_worker_ask(call->gateway->worker, &ask);
    wf_buffer_fini(&packed);
}

void gateway_call_later(struct gateway_call *call, wf_time delay, gateway_call_f *resume)
{
    call->wake = call->gateway->monotonic + delay;
    call->resume = resume;
}

unsigned gateway_call_count(const struct gateway_call *call)
{
    unsigned count = 0;
    for (const struct gateway_call *each = call->gateway->calls; each; each = each->next)
        count += each->kind == call->kind && each->place == call->place;
    return count;
}

void gateway_call_end(struct gateway_call *call)
{
    struct gateway_call **at = &call->gateway->calls;
    while (*at != call)
        at = &(*at)->next;
    *at = call->next;
    if (call->kind->release)
        call->kind->release(call);
    portal_done(call->place);
    g_free(call);
}

void gateway_call_answer(struct gateway_call *call, unsigned status, json_t *object)
{
    gateway_send_json(call->gateway, call->ticket, status, object);
    gateway_call_end(call);
}

void gateway_call_refuse(struct gateway_call *call, unsigned status, const char *detail,
                         const char *field, const char *reason)
{
    gateway_send_problem(call->gateway, call->ticket, status, detail, field, reason);
    gateway_call_end(call);
}

void gateway_call_busy(struct gateway_call *call, unsigned status, const char *detail)
{
    gateway_send_busy(call->gateway, call->ticket, status, WF_SECOND,
                      detail          ? detail
                      : status == 429 ? TEXT_TOO_MANY
                                      : TEXT_BUSY);
    gateway_call_end(call);
}

wf_time gateway_calls_turn(struct gateway *gateway)
{
    wf_time next = WF_NEVER;
    for (struct gateway_call *call = gateway->calls, *after; call; call = after) {
        after = call->next;
        next = MIN(next, call->wake); /* a call that is resumed gets another turn at once */
        if (call->wake <= gateway->monotonic) {
            call->wake = WF_NEVER;
            call->resume(call);
        }
    }
    return next;
}

void gateway_calls_close(struct gateway *gateway)
{
    for (struct gateway_call *call = gateway->calls, *after; call; call = after) {
        after = call->next;
        gateway_call_end(call);
    }
}

/* ---- checks before a call begins ---- */

bool gateway_has_no_query(struct gateway *gateway, const struct wf_http_request *request)
{
    struct http_form query;
    if (!gateway_query_only(gateway, request, &query, ""))
        return false;
    http_form_fini(&query);
    return true;
}

bool gateway_is_sandbox(struct gateway *gateway, const struct wf_http_request *request)
{
    if (gateway->is_sandbox)
        return true;
    gateway_send_problem(gateway, request->ticket, 403, TEXT_SANDBOX_ONLY, NULL, "not-a-sandbox");
    return false;
}

static void send_unknown(struct gateway *gateway, uint64_t ticket, const char *name,
                         const struct gateway_field *fields)
{
    const char *names[8];
    size_t count = 0;
    struct wf_buffer list = {0}, detail = {0};
    for (; count < G_N_ELEMENTS(names) && fields[count].name; count++)
        names[count] = fields[count].name;
    wf_say_list(&list, names, count);
    wf_buffer_append(&list, "", 1);
    wf_say(&detail, TEXT_FIELD_UNKNOWN, {"fields", (const char *)list.data});
    wf_buffer_append(&detail, "", 1);
    gateway_send_problem(gateway, ticket, 400, (const char *)detail.data,
                         wf_id_is_valid(name) ? name : "body", "unknown-field");
    wf_buffer_fini(&list);
    wf_buffer_fini(&detail);
}

json_t *gateway_body(struct gateway *gateway, const struct wf_http_request *request,
                     const struct gateway_field *fields)
{
    struct wf_error error = {0};
    const char *name;
    json_t *value;
    if (!gateway_has_no_query(gateway, request))
        return NULL;
    json_t *body = request->body.length ? wf_json_load(request->body, &error) : json_object();
    if (!body) {
        gateway_send_problem(gateway, request->ticket, 400, TEXT_BODY_NO_OBJECT, "body", "invalid");
        return NULL;
    }
    json_object_foreach(body, name, value)
    {
        const struct gateway_field *field = fields;
        while (field->name && strcmp(field->name, name) != 0)
            field++;
        if (field->name && field->is_valid(value))
            continue;
        if (field->name)
            gateway_send_problem(gateway, request->ticket, 400, field->rule, name, "invalid");
        else
            send_unknown(gateway, request->ticket, name, fields);
        json_decref(body);
        return NULL;
    }
    return body;
}
