/* How the handlers answer. */

#include "gateway.h"
#include "wf_json.h"
#include "wf_log.h"
#include "wf_say.h"

#include <stdio.h>
#include <stdlib.h>

#include "gateway_texts.def"

static void send_bytes(struct gateway *gateway, uint64_t ticket, unsigned status, const char *type,
                       const struct wf_buffer *body)
{
    struct wf_http_response response = {
        .status = status, .type = type, .body = wf_buffer_bytes(body)};
    if (status == 503)
        http_field(&response, "Retry-After", "5");
    wf_http_answer(gateway->http, ticket, &response);
}

/* A page that fails to render is our bug, so the visitor gets a plain 500. */
static void send_page(struct gateway *gateway, uint64_t ticket, unsigned status, int made,
                      struct wf_buffer *html, const struct wf_error *error)
{
    if (made != 0) {
        wf_log(WF_LOG_PAGE_BROKEN, "why=%s", error->text);
        gateway_send_problem(gateway, ticket, 500, TEXT_PAGE_BROKEN, NULL, NULL);
    } else {
        send_bytes(gateway, ticket, status, "text/html; charset=utf-8", html);
    }
    wf_buffer_fini(html);
}

void gateway_send_html(struct gateway *gateway, uint64_t ticket, unsigned status,
                       const char *template_name, json_t *model, const struct gateway_frame *frame)
{
    struct wf_buffer html = {0};
    struct wf_error error = {0};
    int made = gateway_page(template_name, model, frame, &html, &error);
    send_page(gateway, ticket, status, made, &html, &error);
}

void gateway_send_message(struct gateway *gateway, uint64_t ticket, unsigned status,
                          const struct gateway_frame *frame, const char *heading, const char *first,
                          const char *second)
{
    struct wf_buffer html = {0};
    struct wf_error error = {0};
    int made = gateway_message_page(frame, heading, first, second, &html, &error);
    send_page(gateway, ticket, status, made, &html, &error);
}

void gateway_send_json(struct gateway *gateway, uint64_t ticket, unsigned status, json_t *object)
{
    struct wf_buffer body = {0};
    wf_json_dump(object, &body);
    json_decref(object);
    send_bytes(gateway, ticket, status, "application/json", &body);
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

struct gateway_frame gateway_public_frame(const struct gateway *gateway,
                                          const struct wf_http_request *request, const char *title,
                                          const char *here)
{
    return (struct gateway_frame){.title = title,
                                  .here = here,
                                  .local = gateway_is_operator(gateway, request),
                                  .sandbox = gateway->sandbox_mail};
}
