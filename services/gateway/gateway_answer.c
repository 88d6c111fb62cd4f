/* Connects the gateway to the page kit (page.h), and sends the answers that many routes share.  gateway_serve_page()
 * turns a request into a page and runs its function.  gateway_style holds the hooks by which the kit gets the layout
 * (the "frame"), the actor, and the pages for failures.  The last part serves handlers that answer without the kit,
 * and turns the HTTP server's own refusals into HTML for people. */

#include "api.h"
#include "apply.h"
#include "gateway_assets.h"
#include "wf_format_text.h"
#include "wf_loading.h"

#include "gateway_texts.def"

/* ---- what the page kit asks of the gateway (page_site.h) ---- */

static void refuse_form(struct page *page)
{
    gateway_show_message(page, 400, TEXT_PAGE_AWAY, TEXT_FORM_UNREADABLE, NULL);
}

bool gateway_is_for_programs(const char *path)
{
    static const char *const others[] = {"/metrics", "/livez", "/readyz", "/healthz", NULL};
    return g_str_has_prefix(path, "/v1/") || g_str_has_prefix(path, "/.well-known/") ||
           g_strv_contains(others, path);
}

void gateway_serve_page(struct gateway *gateway, const struct wf_http_request *request,
                        const struct http_params *params, page_f *serve, bool trims)
{
    gateway_serve_at(gateway, &gateway->site, request, params, serve, trims);
}

void gateway_serve_at(struct gateway *gateway, struct page_site *site,
                      const struct wf_http_request *request, const struct http_params *params,
                      page_f *serve, bool trims)
{
    struct page *page = page_create(site, serve);
    page->gateway = gateway;
    page->web.params = *params;
    page->client = request->client;
    if (!gateway_read_request(page, request, trims))
        page->web.serve = refuse_form;
    page_run(page);
}

void gateway_show_message(struct page *page, unsigned status, const char *heading,
                          const char *first, const char *second)
{
    page_show_status(page, status, "message.html", heading,
                     gateway_message(&page->frame, heading, first, second));
}

void gateway_send_tagged(struct page *page, const char *type, struct wf_bytes body,
                         const char *cache_control)
{
    char etag[HTTP_ETAG_SIZE];
    http_etag(body, etag);
    if (http_etag_matches(page_header(page, "If-None-Match"), etag)
            ? !page_send(page, 304, NULL, (struct wf_bytes){0})
            : !page_send(page, 200, type, body))
        return;
    http_field(&page->web.run.response, "ETag", page_format(page, "%s", etag));
    http_field(&page->web.run.response, "Cache-Control", cache_control);
}

static void begin_run(struct page *page)
{
    page->frame = page->first_frame;
    page->web.locale = page->frame.locale;
}

static void show_failure(struct page *page, enum page_failure failure)
{
    if (page->portal_slot)
        api_busy(page, 503, WF_SECOND, NULL);
    else if (failure == PAGE_NOTHING)
        gateway_show_message(page, 404, TEXT_NOT_FOUND, TEXT_NOT_FOUND_HELP, NULL);
    else if (page->web.run.loading)
        gateway_show_message(
            page, 503, TEXT_PAGE_AWAY,
            page_format_text(page, wf_in(page->frame.locale, TEXT_PAGE_LOADING),
                             {"percent", wf_number(wf_loading_percent(page->web.run.loading))}),
            TEXT_PAGE_AWAY_HELP);
    else if (failure == PAGE_UNAVAILABLE)
        gateway_show_message(page, 503, TEXT_PAGE_AWAY, TEXT_PAGE_AWAY_HELP, NULL);
    else
        gateway_show_message(page, 500, TEXT_PAGE_AWAY, TEXT_PAGE_BROKEN, NULL);
}

static void before_answer(struct page *page)
{
    struct wf_http_response *response = &page->web.run.response;
    if (!g_str_has_prefix(response->type ? response->type : "", "text/html"))
        return;
    response->may_be_framed = page->frame.is_embedded;
    if (page->frame.remembers)
        http_field(response, "Set-Cookie",
                   page_format(page,
                               "lang=%.2s; Path=/; Max-Age=31536000; HttpOnly; SameSite=Lax%s",
                               page->frame.chosen, page->gateway->is_https ? "; Secure" : ""));
    if (response->status == 503)
        http_field(response, "Retry-After", "5");
}

static void add_frame(struct page *page, json_t *model, const json_t *content)
{
    (void)content;
    if (page->web.is_post)
        gateway_keep_place(page);
    wf_put_flag(model, "answers_post", page->web.is_post);
    wf_put_flag(model, "is_judged", page_has_problems(page) || page->had_problems);
    gateway_frame_model(&page->frame, model);
}

static const char *actor(struct page *page)
{
    return page->actor ? page->actor : "";
}

static void sign(const struct page *page, Endorse__V1__StaffQuestion *question)
{
    question->association = page->frame.policy ? page->frame.policy->id : "";
    if (page->applicant)
        question->person = page->applicant;
}

const struct page_style gateway_style = {.size = sizeof(struct page),
                                         .assets = gateway_assets,
                                         .cookie_prefix = "endorse-",
                                         .cookie_path = "/pay",
                                         .show_failure = show_failure,
                                         .begin_run = begin_run,
                                         .before_answer = before_answer,
                                         .release = api_release,
                                         .frame = add_frame,
                                         .actor = actor,
                                         .sign = sign};

/* ---- for handlers that answer by themselves ---- */

void gateway_send_problem(struct gateway *gateway, uint64_t ticket, unsigned status,
                          const char *detail, const char *field, const char *reason)
{
    struct wf_buffer body = {0};
    struct wf_http_response response = {0};
    http_problem(&response, &body, status, detail, field, reason);
    if (status == 401)
        http_field(&response, "WWW-Authenticate", "Bearer");
    if (status == 503)
        http_field(&response, "Retry-After", "3");
    wf_http_answer(gateway->site.http, ticket, &response);
    wf_buffer_fini(&body);
}

void gateway_send_not_found(struct gateway *gateway, const struct wf_http_request *request)
{
    gateway_serve_page(gateway, request, &(struct http_params){0}, page_not_found, true);
}

void gateway_refuse(void *context, const struct wf_http_request *request,
                    struct wf_http_response *response, struct wf_buffer *body)
{
    if (gateway_is_for_programs(request->path) || apply_refuse_document(request, response, body))
        return;
    struct gateway_frame frame = gateway_visitor_frame(context, request);
    struct wf_buffer html = {0};
    struct wf_error error = {0};
    bool is_file = response->status == 413 && strcmp(request->path, "/check") == 0;
    frame.title = is_file ? TEXT_CHECK : TEXT_PAGE_REFUSED;
    /* A file that is too large gets the form again, where its number can be typed. */
    json_t *model = is_file ? json_pack("{s:s s:[{s:s}]}", "typed_credential", "", "problems",
                                        "sentence", wf_in(frame.locale, TEXT_FILE_TOO_LARGE))
                            : gateway_message(&frame, frame.title,
                                              page_site_why_refused(response->status), NULL);
    if (gateway_page(is_file ? "check.html" : "message.html", model, &frame, &html, &error) == 0) {
        wf_buffer_clear(body);
        wf_buffer_append(body, html.data, html.length);
        response->type = "text/html; charset=utf-8";
        response->body = wf_buffer_bytes(body);
    }
    wf_buffer_fini(&html);
}
