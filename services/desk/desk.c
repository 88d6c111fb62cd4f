/* Starting and stopping the desk: settings, routes, static files, and health checks. */
#include "desk.h"

#include "desk_assets.h"
#include "http_asset.h"
#include "wf_bus.h"
#include "wf_shared_settings.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

enum { DESK_PLACES = 512 }; /* GATEWAY 1.3 */

const struct wf_setting desk_settings[] = {
    WF_SHARED_HTTP_ADDRESS,
    WF_SHARED_TRUSTED_PROXIES,
    {"desk_port", WF_SETTING_NUMBER, "8081", 0, 65535, "Port of the readers' pages."},
    WF_SHARED_DESK_URL,
    WF_SHARED_EXAM_FORMS_DIR,
};
const size_t desk_setting_count = sizeof desk_settings / sizeof desk_settings[0];

const struct http_route desk_routes[] = {
#define DESK_ROUTE(post, pattern, function) {post, pattern, function, 0},
#include "desk_routes.def"
#undef DESK_ROUTE
};
const size_t desk_route_count = sizeof desk_routes / sizeof desk_routes[0];

int desk_create(struct desk **out, struct wf_worker *worker, struct wf_error *error)
{
    struct desk *desk = calloc(1, sizeof *desk);
    WF_ASSERT(desk);
    desk->worker = worker;
    desk->config = wf_worker_config(worker);
    desk->service.clock = wf_worker_clock(worker);
    desk->secure = strncmp(wf_config_text(desk->config, "desk_url"), "https://", 8) == 0;
    *out = desk;
    if (wf_config_key(desk->config, "desk-key", desk->service.desk_key, error) ||
        wf_config_key(desk->config, "desk-link-key", desk->link_key, error) ||
        desk_service_init(&desk->service, wf_config_text(desk->config, "exam_forms_dir"), error)) {
        desk_destroy(out);
        return -1;
    }
    return 0;
}

void desk_destroy(struct desk **out)
{
    struct desk *desk = *out;
    if (!desk)
        return;
    wf_http_close(&desk->http);
    desk_service_fini(&desk->service);
    explicit_bzero(desk, sizeof *desk);
    free(desk);
    *out = NULL;
}

int desk_reload(struct desk *desk, struct wf_error *error)
{
    return desk_service_reload(&desk->service, wf_config_text(desk->config, "exam_forms_dir"),
                               error);
}

/* Every unknown address gets the same page, including one with an overlong seat code. */
static void send_nowhere(struct desk *desk, const struct wf_http_request *request, unsigned status)
{
    const char *other = request->method == WF_HTTP_POST ? "GET, HEAD" : "POST";
    const struct desk_page page = {.title = TEXT_TITLE_NOWHERE,
                                   .allow = status == 405 ? other : NULL};
    desk_send_message(
        desk, request->ticket, status,
        &(struct desk_message){.heading = TEXT_NOWHERE_HEADING, .first = TEXT_NOWHERE}, &page);
}

static void on_request(void *context, const struct wf_http_request *request)
{
    struct desk *desk = context;
    struct http_params params;
    unsigned status = 0;
    const struct http_route *route = http_route_find(desk_routes, desk_route_count, request->method,
                                                     request->path, &params, &status);
    if (route)
        route->serve(desk, request, &params);
    else
        send_nowhere(desk, request, status);
}

static void on_ready(void *context, int fd, int ready)
{
    struct desk *desk = context;
    (void)fd;
    (void)ready;
    (void)wf_http_turn(desk->http, desk->monotonic);
}

int desk_start(struct desk *desk, struct wf_error *error)
{
    desk->service.store = wf_worker_store(desk->worker);
    const struct wf_http_front front = {
        .address = wf_config_text(desk->config, "http_address"),
        .port = (uint16_t)wf_config_number(desk->config, "desk_port"),
        .trusted_proxies = wf_config_text(desk->config, "trusted_proxies"),
        .handler = on_request,
        .context = desk,
        .places = {DESK_PLACES}};
    if (wf_http_open(&desk->http, &front, error))
        return -1;
    wf_bus_watch(wf_worker_bus(desk->worker), wf_http_fd(desk->http), WF_WATCH_READ, on_ready,
                 desk);
    return 0;
}

uint16_t desk_port(const struct desk *desk)
{
    return wf_http_port(desk->http);
}

wf_time desk_turn(struct desk *desk, wf_time now)
{
    desk->monotonic = now;
    if (wf_worker_is_draining(desk->worker))
        wf_http_quiesce(desk->http);
    return wf_http_turn(desk->http, now);
}

void desk_ask(struct desk *desk, enum wf_message message, const char *handle,
              const ProtobufCMessage *payload, wf_act_done_f *done, void *context)
{
    struct wf_buffer packed = {0};
    g_autofree char *to = handle ? g_strconcat("intake/paper/", handle, NULL) : g_strdup("intake");
    g_autofree char *key = g_uuid_string_random();
    wf_pack(payload, &packed);
    wf_worker_ask(desk->worker, &(struct wf_ask){.message = message,
                                                 .to = to,
                                                 .actor = "desk",
                                                 .key = key,
                                                 .traceparent = "",
                                                 .payload = wf_buffer_bytes(&packed),
                                                 .timeout = 10 * WF_SECOND,
                                                 .done = done,
                                                 .context = context});
    desk_wipe(&packed);
}

/* ---- files and health ---- */

static void serve_file(struct desk *desk, const struct wf_http_request *request, const char *name,
                       const char *type)
{
    http_asset_answer(desk->http, request, desk_assets, name, type);
}

void serve_style(void *context, const struct wf_http_request *request,
                 const struct http_params *params)
{
    (void)params;
    serve_file(context, request, "style.css", "text/css; charset=utf-8");
}

void serve_desk_style(void *context, const struct wf_http_request *request,
                      const struct http_params *params)
{
    (void)params;
    serve_file(context, request, "desk.css", "text/css; charset=utf-8");
}

void serve_script(void *context, const struct wf_http_request *request,
                  const struct http_params *params)
{
    (void)params;
    serve_file(context, request, "desk.js", "text/javascript; charset=utf-8");
}

void serve_autosave(void *context, const struct wf_http_request *request,
                    const struct http_params *params)
{
    (void)params;
    serve_file(context, request, "autosave.js", "text/javascript; charset=utf-8");
}

void serve_icon(void *context, const struct wf_http_request *request,
                const struct http_params *params)
{
    (void)params;
    serve_file(context, request, "icon.svg", "image/svg+xml");
}

void serve_robots(void *context, const struct wf_http_request *request,
                  const struct http_params *params)
{
    (void)params;
    desk_send_plain(context, request->ticket, 200, "User-agent: *\nDisallow: /\n");
}

void serve_livez(void *context, const struct wf_http_request *request,
                 const struct http_params *params)
{
    (void)params;
    desk_send_plain(context, request->ticket, 200, "ok\n");
}

void serve_readyz(void *context, const struct wf_http_request *request,
                  const struct http_params *params)
{
    struct desk *desk = context;
    bool busy = wf_worker_is_busy(desk->worker);
    (void)params;
    desk_send_plain(desk, request->ticket, busy ? 503 : 200, busy ? "not ready\n" : "ok\n");
}
