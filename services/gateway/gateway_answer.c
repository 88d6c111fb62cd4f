/* How the handlers answer. */

#include "gateway.h"
#include "wf_json.h"
#include "wf_log.h"
#include "wf_say.h"

#include <stdio.h>
#include <stdlib.h>

#include "gateway_texts.def"

static struct wf_http_response response_of(unsigned status, const char *type,
                                           const struct wf_buffer *body)
{
    struct wf_http_response response = {
        .status = status, .type = type, .body = wf_buffer_bytes(body)};
    if (status == 503)
        http_field(&response, "Retry-After", "5");
    return response;
}

/* A page that fails to render is our bug, so the visitor gets a plain 500. */
void gateway_send_html(struct gateway *gateway, uint64_t ticket, unsigned status,
                       const char *template_name, json_t *model, const struct gateway_frame *frame)
{
    char cookie[96];
    struct wf_buffer html = {0};
    struct wf_error error = {0};
    struct gateway_frame dressed = *frame;
    dressed.policy = wf_policy_association(gateway->policies, frame->association);
    dressed.branding = dressed.policy ? gateway_branding(gateway, dressed.policy) : NULL;
    if (gateway_page(template_name, model, &dressed, &html, &error) != 0) {
        wf_log(WF_LOG_PAGE_BROKEN, "why=%s", error.text);
        gateway_send_problem(gateway, ticket, 500, TEXT_PAGE_BROKEN, NULL, NULL);
        wf_buffer_fini(&html);
        return;
    }
    struct wf_http_response response = response_of(status, "text/html; charset=utf-8", &html);
    response.may_be_framed = frame->is_embedded;
    if (frame->remembers) {
        (void)snprintf(cookie, sizeof cookie,
                       "lang=%.2s; Path=/; Max-Age=31536000; HttpOnly; SameSite=Lax%s",
                       frame->chosen, gateway->is_https ? "; Secure" : "");
        http_field(&response, "Set-Cookie", cookie);
    }
    wf_http_answer(gateway->http, ticket, &response);
    wf_buffer_fini(&html);
}

void gateway_send_message(struct gateway *gateway, uint64_t ticket, unsigned status,
                          const struct gateway_frame *frame, const char *heading, const char *first,
                          const char *second)
{
    gateway_send_html(gateway, ticket, status, "message.html",
                      gateway_message(frame, heading, first, second), frame);
}

void gateway_send_json(struct gateway *gateway, uint64_t ticket, unsigned status, json_t *object)
{
    struct wf_buffer body = {0};
    wf_json_dump(object, &body);
    json_decref(object);
    struct wf_http_response response = response_of(status, "application/json", &body);
    wf_http_answer(gateway->http, ticket, &response);
    wf_buffer_fini(&body);
}

void gateway_send_problem(struct gateway *gateway, uint64_t ticket, unsigned status,
                          const char *detail, const char *field, const char *reason)
{
    struct wf_buffer body = {0};
    struct wf_http_response response = {0};
    http_problem(&response, &body, status, detail, field, reason);
    if (status == 401)
        http_field(&response, "WWW-Authenticate", "Bearer");
    wf_http_answer(gateway->http, ticket, &response);
    wf_buffer_fini(&body);
}

void gateway_send_busy(struct gateway *gateway, uint64_t ticket, unsigned status,
                       uint32_t retry_after_ms, const char *detail)
{
    char seconds[16];
    struct wf_buffer body = {0};
    struct wf_http_response response = {0};
    http_problem(&response, &body, status, detail, NULL, "busy");
    (void)snprintf(seconds, sizeof seconds, "%u", retry_after_ms / 1000 + 1);
    http_field(&response, "Retry-After", seconds);
    wf_http_answer(gateway->http, ticket, &response);
    wf_buffer_fini(&body);
}

void gateway_redirect(struct gateway *gateway, uint64_t ticket, const char *location)
{
    struct wf_http_response response = {.status = 303};
    http_field(&response, "Location", location);
    wf_http_answer(gateway->http, ticket, &response);
}

void gateway_send_not_found(struct gateway *gateway, const struct wf_http_request *request)
{
    struct gateway_frame frame = gateway_visitor_frame(gateway, request, TEXT_NOT_FOUND);
    gateway_send_message(gateway, request->ticket, 404, &frame, TEXT_NOT_FOUND, TEXT_NOT_FOUND_HELP,
                         NULL);
}
