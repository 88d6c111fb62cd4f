/* How the handlers answer. */

#include "api.h"
#include "gateway_assets.h"
#include "wf_json.h"
#include "wf_log.h"
#include "wf_say.h"

#include <stdio.h>
#include <stdlib.h>

#include "gateway_texts.def"

enum { COOKIE_MOST = 96 };

static struct wf_http_response response_of(unsigned status, const char *type,
                                           const struct wf_buffer *body)
{
    struct wf_http_response response = {
        .status = status, .type = type, .body = wf_buffer_bytes(body)};
    if (status == 503)
        http_field(&response, "Retry-After", "5");
    return response;
}

static struct gateway_frame with_branding(const struct gateway *gateway,
                                          const struct gateway_frame *frame)
{
    struct gateway_frame dressed = *frame;
    dressed.policy = wf_policy_association(gateway->policies, frame->association);
    dressed.branding = dressed.policy ? gateway_branding(gateway, dressed.policy) : NULL;
    return dressed;
}

static void add_frame_headers(const struct gateway *gateway, const struct gateway_frame *frame,
                              struct wf_http_response *response, char cookie[static COOKIE_MOST])
{
    response->may_be_framed = frame->is_embedded;
    if (!frame->remembers)
        return;
    (void)snprintf(cookie, COOKIE_MOST,
                   "lang=%.2s; Path=/; Max-Age=31536000; HttpOnly; SameSite=Lax%s", frame->chosen,
                   gateway->is_https ? "; Secure" : "");
    http_field(response, "Set-Cookie", cookie);
}

/* ---- what the page kit asks of the gateway (page_site.h) ---- */

static void refuse_form(struct page *page)
{
    gateway_show_message(page, 400, TEXT_PAGE_AWAY, TEXT_FORM_UNREADABLE, NULL);
}

void gateway_serve_page(struct gateway *gateway, const struct wf_http_request *request,
                        const struct http_params *params, page_f *serve, bool trims)
{
    struct page *page = page_create(&gateway->site, serve);
    page->gateway = gateway;
    page->web.params = *params;
    page->first_frame = gateway_visitor_frame(gateway, request, NULL);
    if (!page_read(page, request, trims))
        page->web.serve = refuse_form;
    page_run(page);
}

void gateway_page_for(struct page *page, const struct wf_association *association)
{
    gateway_frame_for(page->gateway, &page->frame, association);
    page->web.locale = page->frame.locale;
}

void gateway_show_message(struct page *page, unsigned status, const char *heading,
                          const char *first, const char *second)
{
    page_show_status(page, status, "message.html", heading,
                     gateway_message(&page->frame, heading, first, second));
}

static void begin_run(struct page *page)
{
    page->frame = page->first_frame;
    page->web.locale = page->frame.locale;
}

static void show_failure(struct page *page, enum page_failure failure)
{
    if (page->place)
        api_busy(page, 503, WF_SECOND, NULL);
    else if (failure == PAGE_NOTHING)
        gateway_show_message(page, 404, TEXT_NOT_FOUND, TEXT_NOT_FOUND_HELP, NULL);
    else
        gateway_show_message(page, failure == PAGE_UNAVAILABLE ? 503 : 500, TEXT_PAGE_AWAY,
                             TEXT_PAGE_AWAY_HELP, NULL);
}

static void before_answer(struct page *page)
{
    struct wf_http_response *response = &page->web.run.response;
    if (!g_str_has_prefix(response->type ? response->type : "", "text/html"))
        return;
    add_frame_headers(page->gateway, &page->frame, response,
                      (char *)page_own(page, g_malloc0(COOKIE_MOST)));
    if (response->status == 503)
        http_field(response, "Retry-After", "5");
}

static void add_frame(struct page *page, json_t *model, const json_t *content)
{
    struct gateway_frame dressed = with_branding(page->gateway, &page->frame);
    (void)content;
    gateway_frame_model(&dressed, model);
}

static const char *actor(struct page *page)
{
    return page->actor ? page->actor : "";
}

static void sign(const struct page *page, Endorse__V1__StaffQuestion *question)
{
    question->association = (char *)page->frame.association;
}

const struct page_style gateway_style = {.size = sizeof(struct page),
                                         .assets = gateway_assets,
                                         .show_failure = show_failure,
                                         .begin_run = begin_run,
                                         .before_answer = before_answer,
                                         .release = api_release,
                                         .frame = add_frame,
                                         .actor = actor,
                                         .sign = sign};

/* ---- for handlers that answer by themselves ---- */

/* A page that fails to render is our bug, so the visitor gets a plain 500. */
void gateway_send_html(struct gateway *gateway, uint64_t ticket, unsigned status,
                       const char *template_name, json_t *model, const struct gateway_frame *frame)
{
    char cookie[COOKIE_MOST];
    struct wf_buffer html = {0};
    struct wf_error error = {0};
    struct gateway_frame dressed = with_branding(gateway, frame);
    if (gateway_page(template_name, model, &dressed, &html, &error) != 0) {
        wf_log(WF_LOG_PAGE_BROKEN, "why=%s", error.text);
        gateway_send_problem(gateway, ticket, 500, TEXT_PAGE_BROKEN, NULL, NULL);
        wf_buffer_fini(&html);
        return;
    }
    struct wf_http_response response = response_of(status, "text/html; charset=utf-8", &html);
    add_frame_headers(gateway, frame, &response, cookie);
    wf_http_answer(gateway->site.http, ticket, &response);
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
    wf_http_answer(gateway->site.http, ticket, &response);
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
    wf_http_answer(gateway->site.http, ticket, &response);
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
    wf_http_answer(gateway->site.http, ticket, &response);
    wf_buffer_fini(&body);
}

void gateway_redirect(struct gateway *gateway, uint64_t ticket, const char *location)
{
    struct wf_http_response response = {.status = 303};
    http_field(&response, "Location", location);
    wf_http_answer(gateway->site.http, ticket, &response);
}

void gateway_send_not_found(struct gateway *gateway, const struct wf_http_request *request)
{
    struct gateway_frame frame = gateway_visitor_frame(gateway, request, TEXT_NOT_FOUND);
    gateway_send_message(gateway, request->ticket, 404, &frame, TEXT_NOT_FOUND, TEXT_NOT_FOUND_HELP,
                         NULL);
}
