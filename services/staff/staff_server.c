/* The HTTP server of the staff's workspace.  It answers for static files and health checks itself.  Every other request
 * becomes a "visit", which runs staff_gate() and then its route's page.  Before a body is read, admit() sets how large
 * and how slow it may be, by the route's method.  Uploads have their own shares of the slots, so that they cannot crowd
 * out pages. */
#include "staff_visit.h"

#include "http_asset.h"
#include "http_guard.h"
#include "staff_assets.h"
#include "wf_config.h"

#include "page_kit_texts.def"
#include "staff_texts.def"

enum { SHARE_PAGES, SHARE_UPLOADS, SHARE_DOCUMENTS };
enum {
    PAGE_SLOTS = 128,
    UPLOAD_SLOTS = 4,
    DOCUMENT_SLOTS = 16,
    VISITS_MAX = 256,
    FORM_MAX = 512 * 1024,
    UPLOAD_MAX = 8 * 1024 * 1024,
    FILES_MAX = 32 * 1024 * 1024
};

int staff_open(struct wf_worker *worker, void **service, struct wf_error *error)
{
    const struct wf_config *config = wf_worker_config(worker);
    struct staff_server *server = *service = g_new0(struct staff_server, 1);
    server->site = (struct page_site){.style = &staff_style, .worker = worker};
    server->site.is_secure = g_str_has_prefix(wf_config_text(config, "staff_url"), "https://");
    server->sent_forms = json_object();
    server->ops_sessions = json_object();
    server->sessions = json_object();
    server->today_read = json_object();
    server->to_notify = json_array();
    for (const struct wf_asset *asset = staff_assets; asset->name; asset++) {
        if (g_str_has_suffix(asset->name, ".css"))
            wf_buffer_append(&server->style, asset->bytes.data, asset->bytes.length);
    }
    server->restored_ms = wf_config_number(config, "restored_ms");
    if (wf_config_key(config, "staff-key", server->site.key, error))
        return -1;
    return wf_config_key(config, "staff-link-key", server->link_key, error);
}

void staff_close(void **service)
{
    struct staff_server *server = g_steal_pointer(service);
    if (!server)
        return;
    page_site_close(&server->site);
    wf_store_destroy(&server->intake);
    wf_buffer_fini(&server->style);
    json_decref(server->sent_forms);
    json_decref(server->ops_sessions);
    json_decref(server->sessions);
    json_decref(server->today_read);
    json_decref(server->to_notify);
    explicit_bzero(server, sizeof *server);
    g_free(server);
}

wf_time staff_wall(const struct staff_server *server)
{
    struct wf_clock *clock = wf_worker_clock(server->site.worker);
    return clock->wall(clock);
}

void staff_remember(json_t *memory, const char *key, json_t *value)
{
    wf_put(memory, key, value);
    if (json_object_size(memory) > STAFF_REMEMBERED)
        json_object_del(memory, json_object_iter_key(json_object_iter(memory)));
}

static bool serve_file(struct staff_server *server, const struct wf_http_request *request)
{
    const struct wf_asset style[] = {{"style.css", wf_buffer_bytes(&server->style)}, {0}};
    const char *path = request->path;
    if (strcmp(path, "/staff/style.css") == 0)
        http_asset_answer(server->site.http, request, style, "style.css",
                          "text/css; charset=utf-8");
    else if (strcmp(path, "/staff/icon.svg") == 0)
        http_asset_answer(server->site.http, request, staff_assets, "icon.svg", "image/svg+xml");
    else
        return page_site_serve_plain(&server->site, request);
    return true;
}

static void on_request(void *context, const struct wf_http_request *request)
{
    struct staff_server *server = context;
    struct wf_http_request asked = *request;
    if (request->method != WF_HTTP_POST && serve_file(server, request))
        return;
    if (server->site.pages.length >= VISITS_MAX) {
        page_site_send_plain(&server->site, request->ticket, 503, TEXT_TRY_AGAIN);
        return;
    }
    if (strcmp(asked.path, "/") == 0 || strcmp(asked.path, "/staff/") == 0)
        asked.path = "/staff";
    struct staff_visit *visit = staff_visit_create(server, staff_gate);
    struct page *page = &visit->page;
    bool is_read = page_read(page, &asked, true);
    visit->route =
        staff_route_find(page->web.is_post, asked.path, visit->association, &page->web.params);
    if (!is_read)
        page_site_send_plain(&server->site, request->ticket, 400, TEXT_UNREADABLE);
    if (!is_read || (visit->route && visit->route->roles && page_joins_its_twin(page)))
        page_free(page);
    else
        page_run(page);
}

static enum staff_method method_of(const struct wf_http_request *request)
{
    char association[STAFF_SCOPE_MAX + 1];
    struct http_params params;
    const struct staff_route *route =
        request->method == WF_HTTP_POST
            ? staff_route_find(true, request->path, association, &params)
            : NULL;
    return route ? route->method : STAFF_GET;
}

static bool may_take_long(enum staff_method method)
{
    return method == STAFF_DOCUMENT || method == STAFF_FILES;
}

/* Sets a request's limits before its body is read.  A document or files may be slow only for someone signed in.
 *   method                     share      longest body
 *   STAFF_FILES, signed in     uploads    as the server set it
 *   STAFF_DOCUMENT, signed in  documents  at most HTTP_UPLOAD_MAX
 *   either, not signed in      uploads    at most HTTP_UPLOAD_MAX
 *   STAFF_UPLOAD               uploads    UPLOAD_MAX
 *   any other                  pages      FORM_MAX */
static void admit(void *context, const struct wf_http_request *request, struct wf_http_slot *slot)
{
    enum staff_method method = method_of(request);
    slot->is_slow = may_take_long(method) && staff_was_signed_in(context, request);
    if (method == STAFF_UPLOAD || may_take_long(method))
        slot->share = slot->is_slow && method == STAFF_DOCUMENT ? SHARE_DOCUMENTS : SHARE_UPLOADS;
    if (!may_take_long(method))
        slot->longest_body = method == STAFF_UPLOAD ? UPLOAD_MAX : FORM_MAX;
    else if (method == STAFF_DOCUMENT || !slot->is_slow)
        slot->longest_body = MIN(slot->longest_body, HTTP_UPLOAD_MAX);
}

/* Answers a request that the server refuses.  A document or files that are too large lead back to their page, which
 * says so.  That redirect is safe: a route has matched the path, so it is one of our own. */
static void refuse(void *context, const struct wf_http_request *request,
                   struct wf_http_response *response, struct wf_buffer *body)
{
    if (response->status != 413 || !may_take_long(method_of(request))) {
        page_site_refuse(context, request, response, body);
        return;
    }
    g_autofree char *path = g_uri_escape_string(request->path, "/", FALSE);
    wf_buffer_clear(body);
    wf_buffer_format(body, "%s?" STAFF_TOO_LARGE "=yes", path);
    *response = (struct wf_http_response){.status = 303};
    http_field(response, "Location", wf_buffer_string(body));
}

int staff_listen(struct staff_server *server, struct wf_error *error)
{
    const struct wf_http_front front = {.handler = on_request,
                                        .admit = admit,
                                        .refuse = refuse,
                                        .context = server,
                                        .longest_body = UPLOAD_MAX,
                                        .longest_upload = FILES_MAX,
                                        .slots = {[SHARE_PAGES] = PAGE_SLOTS,
                                                  [SHARE_UPLOADS] = UPLOAD_SLOTS,
                                                  [SHARE_DOCUMENTS] = DOCUMENT_SLOTS}};
    return page_site_listen(&server->site, "staff_port", front, error);
}

wf_time staff_turn(void *service, struct wf_worker *worker, wf_time now)
{
    struct staff_server *server = service;
    if (!wf_worker_is_draining(worker))
        staff_daily_turn(server, now);
    wf_time next = page_site_turn(&server->site, now);
    for (const struct staff_area *const *area = staff_areas; *area; area++) {
        wf_time wanted = (*area)->turn ? (*area)->turn(worker, now) : WF_NEVER;
        next = MIN(next, wanted);
    }
    return next;
}
