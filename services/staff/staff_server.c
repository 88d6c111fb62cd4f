/* The HTTP door: static files, health checks, and a visit for every other request. */
#include "staff_visit.h"

#include "http_asset.h"
#include "staff_assets.h"
#include "wf_config.h"

#include "staff_texts.def"

enum { SHARE_PAGES, SHARE_UPLOADS };
enum {
    PLACES = 128,
    UPLOAD_PLACES = 4,
    VISITS_MOST = 256,
    FORM_MOST = 512 * 1024,
    UPLOAD_MOST = 8 * 1024 * 1024
};

int staff_open(struct wf_worker *worker, void **service, struct wf_error *error)
{
    const struct wf_config *config = wf_worker_config(worker);
    struct staff_server *server = *service = g_new0(struct staff_server, 1);
    server->worker = worker;
    server->is_secure = g_str_has_prefix(wf_config_text(config, "staff_url"), "https://");
    server->sent_forms = json_object();
    server->ops_sessions = json_object();
    server->today_read = json_object();
    server->to_tell = json_array();
    for (const struct wf_asset *asset = staff_assets; asset->name; asset++) {
        if (g_str_has_suffix(asset->name, ".css"))
            wf_buffer_append(&server->style, asset->bytes.data, asset->bytes.length);
    }
    if (wf_config_key(config, "staff-key", server->key, error))
        return -1;
    return wf_config_key(config, "staff-link-key", server->link_key, error);
}

void staff_close(void **service)
{
    struct staff_server *server = g_steal_pointer(service);
    if (!server)
        return;
    while (server->visits.head)
        staff_visit_free(server->visits.head->data);
    wf_http_close(&server->http);
    wf_store_destroy(&server->intake);
    wf_buffer_fini(&server->style);
    json_decref(server->sent_forms);
    json_decref(server->ops_sessions);
    json_decref(server->today_read);
    json_decref(server->to_tell);
    explicit_bzero(server, sizeof *server);
    g_free(server);
}

wf_time staff_wall(const struct staff_server *server)
{
    struct wf_clock *clock = wf_worker_clock(server->worker);
    return clock->wall(clock);
}

void staff_remember(json_t *memory, const char *key, json_t *value)
{
    wf_put(memory, key, value);
    if (json_object_size(memory) > STAFF_REMEMBERED)
        json_object_del(memory, json_object_iter_key(json_object_iter(memory)));
}

static void send_plain(struct staff_server *server, uint64_t ticket, unsigned status,
                       const char *text)
{
    wf_http_answer(server->http, ticket,
                   &(struct wf_http_response){.status = status,
                                              .type = "text/plain; charset=utf-8",
                                              .body = wf_bytes_of(text)});
}

static bool serve_file(struct staff_server *server, const struct wf_http_request *request)
{
    const struct wf_asset style[] = {{"style.css", wf_buffer_bytes(&server->style)}, {0}};
    const char *path = request->path;
    if (strcmp(path, "/staff/style.css") == 0)
        http_asset_answer(server->http, request, style, "style.css", "text/css; charset=utf-8");
    else if (strcmp(path, "/staff/icon.svg") == 0)
        http_asset_answer(server->http, request, staff_assets, "icon.svg", "image/svg+xml");
    else if (strcmp(path, "/robots.txt") == 0)
        send_plain(server, request->ticket, 200, "User-agent: *\nDisallow: /\n");
    else if (strcmp(path, "/readyz") == 0 && wf_worker_is_busy(server->worker))
        send_plain(server, request->ticket, 503, "not ready\n");
    else if (strcmp(path, "/livez") == 0 || strcmp(path, "/readyz") == 0)
        send_plain(server, request->ticket, 200, "ok\n");
    else
        return false;
    return true;
}

/* A second click on a button waits for the answer to the first. */
static bool joins_its_twin(struct staff_visit *visit)
{
    for (GList *link = visit->server->visits.head; link; link = link->next) {
        struct staff_visit *twin = link->data;
        if (twin == visit || strcmp(twin->form_id, visit->form_id) != 0 ||
            g_strcmp0(twin->cookies, visit->cookies) != 0 || twin->ticket_count == STAFF_TICKETS ||
            !twin->route || !twin->route->roles)
            continue;
        twin->tickets[twin->ticket_count++] = visit->tickets[0];
        return true;
    }
    return false;
}

static void on_request(void *context, const struct wf_http_request *request)
{
    struct staff_server *server = context;
    if (request->method != WF_HTTP_POST && serve_file(server, request))
        return;
    if (server->visits.length >= VISITS_MOST) {
        send_plain(server, request->ticket, 503, TEXT_TRY_AGAIN);
        return;
    }
    const char *site = wf_http_header(request, "Sec-Fetch-Site");
    struct staff_visit *visit = staff_visit_create(server, staff_gate);
    visit->tickets[visit->ticket_count++] = request->ticket;
    visit->page.is_post = request->method == WF_HTTP_POST;
    visit->is_from_elsewhere = site && strcmp(site, "same-origin") != 0;
    visit->path = g_strdup(strcmp(request->path, "/") == 0 || strcmp(request->path, "/staff/") == 0
                               ? "/staff"
                               : request->path);
    visit->query = g_strdup(request->query);
    visit->cookies = g_strdup(wf_http_header(request, "Cookie"));
    visit->route =
        staff_route_find(visit->page.is_post, visit->path, visit->association, &visit->params);
    bool is_read = staff_input_read(visit, request);
    if (!is_read)
        send_plain(server, request->ticket, 400, TEXT_UNREADABLE);
    if (!is_read || joins_its_twin(visit))
        staff_visit_free(visit);
    else
        staff_visit_run(visit);
}

static void admit(void *context, const struct wf_http_request *request, struct wf_http_place *place)
{
    char association[STAFF_PLACE_MAX + 1];
    struct http_params params;
    (void)context;
    const struct staff_route *route =
        request->method == WF_HTTP_POST
            ? staff_route_find(true, request->path, association, &params)
            : NULL;
    if (route && route->method == STAFF_UPLOAD)
        place->share = SHARE_UPLOADS;
    else
        place->longest_body = FORM_MOST;
}

static void on_ready(void *context, int fd, int ready)
{
    struct staff_server *server = context;
    struct wf_clock *clock = wf_worker_clock(server->worker);
    (void)fd, (void)ready;
    (void)wf_http_turn(server->http, clock->monotonic(clock));
}

int staff_listen(struct staff_server *server, struct wf_error *error)
{
    const struct wf_config *config = wf_worker_config(server->worker);
    const struct wf_http_front front = {
        .address = wf_config_text(config, "http_address"),
        .port = (uint16_t)wf_config_number(config, "staff_port"),
        .trusted_proxies = wf_config_text(config, "trusted_proxies"),
        .handler = on_request,
        .admit = admit,
        .context = server,
        .longest_body = UPLOAD_MOST,
        .places = {[SHARE_PAGES] = PLACES, [SHARE_UPLOADS] = UPLOAD_PLACES}};
    if (wf_http_open(&server->http, &front, error))
        return -1;
    wf_bus_watch(wf_worker_bus(server->worker), wf_http_fd(server->http), WF_WATCH_READ, on_ready,
                 server);
    return 0;
}

wf_time staff_turn(void *service, struct wf_worker *worker, wf_time now)
{
    struct staff_server *server = service;
    if (wf_worker_is_draining(worker))
        wf_http_quiesce(server->http);
    else
        staff_daily_turn(server);
    wf_time next = wf_http_turn(server->http, now);
    for (const struct staff_area *const *area = staff_areas; *area; area++) {
        wf_time wanted = (*area)->turn ? (*area)->turn(worker, now) : WF_NEVER;
        next = MIN(next, wanted);
    }
    for (GList *link = server->visits.head; link; link = link->next) {
        wf_time wanted = staff_calls_send(link->data);
        next = MIN(next, wanted);
    }
    return next;
}
