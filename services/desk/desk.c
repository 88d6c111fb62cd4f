/* Starting and stopping the desk: settings, routes, and static files. */
#include "desk.h"

#include "desk_assets.h"
#include "http_asset.h"
#include "wf_shared_settings.h"

#include <sodium.h>

enum { DESK_SLOTS = 512 }; /* the HTTP server's share of connections */

const struct wf_setting desk_settings[] = {
    WF_SHARED_HTTP_ADDRESS,
    WF_SHARED_TRUSTED_PROXIES,
    {"desk_port", WF_SETTING_NUMBER, "8081", 0, 65535, "Port of the readers' pages."},
    WF_SHARED_DESK_URL,
    WF_SHARED_EXAM_FORMS_DIR,
    WF_SHARED_CALIBRATION_PERCENT,
};
const size_t desk_setting_count = sizeof desk_settings / sizeof desk_settings[0];

static const struct http_route routes[] = {
#define DESK_ROUTE(takes_post, path, page) {.post = (takes_post), .pattern = (path)},
#include "desk_routes.def"
#undef DESK_ROUTE
};
static page_f *const pages[] = {
#define DESK_ROUTE(takes_post, path, page) page,
#include "desk_routes.def"
#undef DESK_ROUTE
};

int desk_create(struct wf_worker *worker, void **service, struct wf_error *error)
{
    struct desk *desk = g_new0(struct desk, 1);
    desk->config = wf_worker_config(worker);
    desk->service.clock = wf_worker_clock(worker);
    desk->site = (struct page_site){
        .style = &desk_style,
        .worker = worker,
        .is_secure = g_str_has_prefix(wf_config_text(desk->config, "desk_url"), "https://")};
    randombytes_buf(desk->site.key,
                    sizeof desk->site.key); /* nothing that survives a restart uses this key */
    /* Form fields, cookies, and page models are JSON, so jansson zeroes all that it frees. */
    json_set_alloc_funcs(malloc, page_wipe);
    desk->restored_ms = wf_config_number(desk->config, "restored_ms");
    *service = desk;
    if (wf_config_key(desk->config, "desk-key", desk->service.desk_key, error) ||
        wf_config_key(desk->config, "desk-link-key", desk->link_key, error) ||
        desk_service_init(&desk->service, wf_config_text(desk->config, "exam_forms_dir"), error)) {
        desk_destroy(service);
        return -1;
    }
    return 0;
}

void desk_destroy(void **service)
{
    struct desk *desk = *service;
    if (!desk)
        return;
    page_site_close(&desk->site);
    desk_service_fini(&desk->service);
    explicit_bzero(desk, sizeof *desk);
    g_free(desk);
    *service = NULL;
}

int desk_reload(void *service, struct wf_error *error)
{
    struct desk *desk = service;
    return desk_service_reload(&desk->service, wf_config_text(desk->config, "exam_forms_dir"),
                               error);
}

static void show_nowhere(struct page *page, unsigned status)
{
    desk_show_message(page, status,
                      (struct desk_message){.title = TEXT_TITLE_NOWHERE,
                                            .heading = TEXT_NOWHERE_HEADING,
                                            .first = TEXT_NOWHERE});
}

/* Every unknown address gets the same page, including one with an overlong seat code. */
static void serve_nowhere(struct page *page)
{
    show_nowhere(page, 404);
}

static void refuse_method(struct page *page)
{
    http_field(&page->web.run.response, "Allow", page->web.is_post ? "GET, HEAD" : "POST");
    show_nowhere(page, 405);
}

static bool has_form_type(const struct page *page)
{
    static const char form[] = "application/x-www-form-urlencoded";
    const char *type = page_header(page, "Content-Type");
    return type && g_ascii_strncasecmp(type, form, strlen(form)) == 0;
}

static void refuse_form(struct page *page)
{
    desk_show_message(page, has_form_type(page) ? 400 : 415,
                      (struct desk_message){.title = TEXT_TITLE_UNREADABLE,
                                            .heading = TEXT_UNREADABLE_HEADING,
                                            .first = TEXT_UNREADABLE});
}

static void serve_file(struct desk *desk, const struct wf_http_request *request)
{
    const char *name = strrchr(request->path, '/') + 1, *type = "image/svg+xml";
    if (g_str_has_suffix(name, ".css"))
        type = "text/css; charset=utf-8";
    else if (g_str_has_suffix(name, ".js"))
        type = "text/javascript; charset=utf-8";
    http_asset_answer(desk->site.http, request, desk_assets, name, type);
}

static void on_request(void *context, const struct wf_http_request *request)
{
    struct desk *desk = context;
    struct http_params params = {0};
    unsigned status = 0;
    const struct http_route *route = http_route_find(routes, G_N_ELEMENTS(routes), request->method,
                                                     request->path, &params, &status);
    page_f *refuse = status == 405 ? refuse_method : serve_nowhere;
    page_f *serve = route ? pages[route - routes] : refuse;
    /* A route without a page function is a static file or a plain answer such as /livez. */
    if (!serve) {
        if (!page_site_serve_plain(&desk->site, request))
            serve_file(desk, request);
        return;
    }
    struct page *page = page_create(&desk->site, serve);
    page->desk = desk;
    page->client = request->client;
    page->web.params = params;
    page->id = page->web.params.values[0];
    /* Ignores the URL's query, which is not part of a sheet.  Values are not trimmed, because a
     * draft is saved in the middle of typing. */
    struct wf_http_request form = *request;
    form.query = "";
    bool is_read = page_read(page, &form, false);
    if (route && (!is_read || (request->body.length && !has_form_type(page))))
        page->web.serve = refuse_form;
    page_run(page);
}

int desk_start(void *service, struct wf_worker *worker, struct wf_error *error)
{
    struct desk *desk = service;
    desk->service.store = wf_worker_store(worker);
    return page_site_listen(
        &desk->site, "desk_port",
        (struct wf_http_front){.handler = on_request, .context = desk, .slots = {DESK_SLOTS}},
        error);
}
