/* Connects a program's pages to its HTTP server and to the worker's loop.  In each turn, page_site_turn serves the
 * sockets, sends the calls that waiting pages have queued, and runs the pages whose pause is over.  The requests that
 * need no page, such as /livez and /robots.txt, are answered here too. */
#include "page_site.h"

#include "wf_config.h"
#include "wf_format_text.h"
#include "wf_log.h"

#include "page_kit_texts.def"

static void on_ready(void *context, int fd, int ready)
{
    struct page_site *site = context;
    struct wf_clock *clock = wf_worker_clock(site->worker);
    (void)fd, (void)ready;
    (void)wf_http_turn(site->http, clock->monotonic(clock));
}

const char *page_site_why_refused(unsigned status)
{
    if (status == 413)
        return TEXT_REFUSED_SIZE;
    return status == 503 ? TEXT_REFUSED_BUSY : TEXT_REFUSED_ADDRESS;
}

/* Nothing is known of the visitor yet, so the page has no layout. */
void page_site_refuse(void *context, const struct wf_http_request *request,
                      struct wf_http_response *response, struct wf_buffer *body)
{
    const char *why = page_site_why_refused(response->status);
    (void)context, (void)request;
    wf_buffer_clear(body);
    wf_buffer_format(
        body,
        "<!doctype html>\n<html lang=\"en\"><meta name=\"viewport\" "
        "content=\"width=device-width\"><title>%s</title><main><p>%s</p></main></html>\n",
        why, why);
    response->type = "text/html; charset=utf-8";
    response->body = wf_buffer_bytes(body);
}

int page_site_listen(struct page_site *site, const char *port_setting, struct wf_http_front front,
                     struct wf_error *error)
{
    const struct wf_config *config = wf_worker_config(site->worker);
    front.address = wf_config_text(config, "http_address");
    front.port = (uint16_t)wf_config_number(config, port_setting);
    front.trusted_proxies = wf_config_text(config, "trusted_proxies");
    front.refuse = front.refuse ? front.refuse : page_site_refuse;
    if (wf_http_open(&site->http, &front, error))
        return -1;
    wf_bus_watch(wf_worker_bus(site->worker), wf_http_fd(site->http), WF_WATCH_READ, on_ready,
                 site);
    site->failed = json_object();
    return 0;
}

/* Only the route's pattern names the page, because its path may hold a token, a person, or a paper's code. */
void page_report_failure(struct page *page, const char *format, ...)
{
    const struct page_base *web = page_base(page);
    const char *program = wf_service_name(wf_worker_domain(web->worker)->service);
    const char *route =
        web->params.pattern
            ? page_format(page, "%s %s", web->is_post ? "POST" : "GET", web->params.pattern)
            : "(no route)";
    va_list arguments;
    va_start(arguments, format);
    g_autofree char *cause = g_strdup_vprintf(format, arguments);
    va_end(arguments);
    wf_log(WF_LOG_PAGE_BROKEN, "route=%s %s", route, cause);
    wf_put_number(web->site->failed, page_format(page, "%s %s", program, route),
                  wf_worker_now(web->worker));
}

/* A page that opens again may not be fixed, since it may fail for only one record.  So only time ends this. */
static void judge_failures(struct page_site *site)
{
    g_autoptr(GString) routes = g_string_new("");
    for (void *at = json_object_iter(site->failed); at;
         at = json_object_iter_next(site->failed, at)) {
        if (wf_worker_now(site->worker) - json_integer_value(json_object_iter_value(at)) < WF_DAY)
            g_string_append_printf(routes, "%s%s", routes->len ? ", " : "",
                                   json_object_iter_key(at));
    }
    wf_worker_condition(site->worker, WF_CONDITION_PAGE_FAILED, routes->len ? routes->str : NULL);
}

wf_time page_site_turn(struct page_site *site, wf_time monotonic)
{
    if (wf_worker_is_draining(site->worker))
        wf_http_quiesce(site->http); /* kept connections end with their answers */
    wf_time next = wf_http_turn(site->http, monotonic);
    wf_time pages = page_site_turn_pages(site, monotonic);
    judge_failures(site);
    return MIN(next, pages);
}

wf_time page_site_turn_pages(struct page_site *site, wf_time monotonic)
{
    wf_time next = WF_NEVER;
    for (GList *link = site->pages.head, *after = NULL; link; link = after) {
        struct page_base *web = link->data;
        wf_time detaches = page_work_turn(link->data, monotonic);
        wf_time wanted = MIN(page_calls_send(link->data), detaches);
        after = link->next;
        next = MIN(next,
                   MIN(wanted, web->resume_at)); /* a page that resumes gets another turn at once */
        if (web->resume_at <= monotonic) {
            web->resume_at = WF_NEVER;
            page_run(link->data);
        }
    }
    return next;
}

void page_site_close(struct page_site *site)
{
    while (site->pages.head)
        page_give_up(site->pages.head->data);
    wf_http_close(&site->http);
    g_clear_pointer(&site->failed, json_decref);
    explicit_bzero(site->key, sizeof site->key);
}

void page_site_send_plain(struct page_site *site, uint64_t ticket, unsigned status,
                          const char *text)
{
    wf_http_answer(site->http, ticket,
                   &(struct wf_http_response){.status = status,
                                              .type = "text/plain; charset=utf-8",
                                              .body = wf_bytes_of(text)});
}

bool page_site_serve_plain(struct page_site *site, const struct wf_http_request *request)
{
    const char *path = request->method == WF_HTTP_POST ? "" : request->path;
    if (strcmp(path, "/robots.txt") == 0)
        page_site_send_plain(site, request->ticket, 200, "User-agent: *\nDisallow: /\n");
    else if (strcmp(path, "/readyz") == 0 && wf_worker_is_busy(site->worker))
        page_site_send_plain(site, request->ticket, 503, "not ready\n");
    else if (strcmp(path, "/livez") == 0 || strcmp(path, "/readyz") == 0)
        page_site_send_plain(site, request->ticket, 200, "ok\n");
    else
        return false;
    return true;
}
