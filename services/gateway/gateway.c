/* The gateway's settings, start and shutdown, routing, and periodic work.  The gateway is the HTTP server for the
 * public, applicants, raters, portals, and operations.  on_head() runs before a request's body is read: it sets the
 * size limit and the "share", a pool of slots that keeps one kind of visitor from crowding out the others.
 * on_request() then hands the request to its route in gateway_routes.def.  gateway_turn() runs in each pass of the
 * loop: it reconnects the two readers of Redis (for intake's and renewal's keys), updates the registry, and resumes
 * pages. */
#include "gateway.h"

#include "api.h"
#include "apply.h"
#include "draw_queue.h"
#include "http_address.h"
#include "http_guard.h"
#include "registry_preferences.h"
#include "renew.h"
#include "wf_format_text.h"
#include "wf_log.h"
#include "wf_materials.h"
#include "wf_reach.h"
#include "wf_rehearsal.h"
#include "wf_shared_settings.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gateway_texts.def"

enum { RECONNECT_MS = 2000, DRAWING_LOOK_MS = 10, CHECKED_FILE_MAX = 1000 * 1000 };

const struct wf_setting gateway_settings[] = {
    WF_SHARED_HTTP_ADDRESS,
    WF_SHARED_TRUSTED_PROXIES,
    {"http_port", WF_SETTING_NUMBER, "8080", 0, 65535, "Port of pages and of the HTTP door."},
    WF_SHARED_PUBLIC_URL,
    WF_SHARED_STAFF_URL(""),
    {"portal_rate", WF_SETTING_NUMBER, "500", 1, 1000000,
     "Events a second that one portal may send over HTTP; it may send twice as many at once."},
    WF_SHARED_POLICY_DIR,
    WF_SHARED_FORMS_DIR,
    WF_SHARED_ETHICS_DIR("deploy/ethics"),
    WF_SHARED_SMTP_URL,
    {"portals_move_clock", WF_SETTING_FLAG, "no", 0, 0,
     "Portals may move the clock of a sandbox that has a public address and a mail relay."},
    {"durability_tier", WF_SETTING_TEXT, "A", 0, 0,
     "How Redis is run, shown to operations: A one node, B with replicas. "
     "Not used on three machines."},
};
const size_t gateway_setting_count = sizeof gateway_settings / sizeof gateway_settings[0];

const struct http_route gateway_routes[] = {
#define GATEWAY_ROUTE(share, post, pattern, function) {post, pattern, function, share},
#define GATEWAY_PAGE_ROUTE(share, post, pattern, function) {post, pattern, NULL, share},
#include "gateway_routes.def"
#undef GATEWAY_ROUTE
#undef GATEWAY_PAGE_ROUTE
};
static page_f *const pages[] = {
#define GATEWAY_ROUTE(share, post, pattern, function) NULL,
#define GATEWAY_PAGE_ROUTE(share, post, pattern, function) function,
#include "gateway_routes.def"
#undef GATEWAY_ROUTE
#undef GATEWAY_PAGE_ROUTE
};
const size_t gateway_route_count = sizeof gateway_routes / sizeof gateway_routes[0];

/* ---- life ---- */

static bool is_loopback(const char *url)
{
    return wf_reach_of_url(url) == WF_REACH_LOOPBACK;
}

static int read_settings(struct gateway *gateway, struct wf_error *error)
{
    const struct wf_config *config = gateway->config;
    const char *token = wf_config_secret(config, "ops-token");
    if (token && (strlen(token) < 16 || strlen(token) >= sizeof gateway->ops_token))
        return wf_fail(error, WF_CONFIG, "the secret ops-token must have 16 to %zu characters",
                       sizeof gateway->ops_token - 1);
    (void)snprintf(gateway->ops_token, sizeof gateway->ops_token, "%s", token ? token : "");
    (void)snprintf(gateway->mail_folder, sizeof gateway->mail_folder, "%s/mail",
                   wf_config_text(config, "state_dir"));
    (void)snprintf(gateway->tier, sizeof gateway->tier, "%s",
                   wf_config_text(config, "durability_tier"));
    const char *url = wf_config_text(config, "public_url");
    struct http_networks trusted;
    if (http_networks_read(wf_config_text(config, "trusted_proxies"), &trusted, error))
        return -1; /* fail before anything starts */
    gateway->is_sandbox = wf_config_flag(config, "sandbox");
    gateway->is_open = gateway->is_sandbox && is_loopback(url);
    const char *staff_url = wf_config_text(config, "staff_url");
    gateway->links_workspace = *staff_url && (is_loopback(url) || !is_loopback(staff_url));
    gateway->portals.rate = wf_config_number(config, "portal_rate");
    gateway->is_https = gateway->site.is_secure = strncmp(url, "https://", 8) == 0;
    gateway->ops_links_after = gateway_wall(gateway);
    gateway->sandbox_mail = !*wf_config_text(config, "smtp_url") &&
                            !wf_is_rehearsal(wf_config_text(config, "state_dir"));
    return wf_config_key(config, "person-key", gateway->person_key, error);
}

int gateway_create(struct gateway **out, struct wf_worker *worker, struct wf_error *error)
{
    struct gateway *gateway = calloc(1, sizeof *gateway);
    WF_ASSERT(gateway);
    gateway->worker = worker;
    gateway->site = (struct page_site){.style = &gateway_style, .worker = worker};
    gateway->config = wf_worker_config(worker);
    gateway->materials = wf_materials_new();
    gateway->materials->withholds_samples = !wf_config_flag(gateway->config, "sandbox");
    gateway->brandings = g_new0(struct wf_brandings, 1);
    gateway->preferences = registry_preferences_create();
    gateway->drawings = draw_queue_create();
    if (read_settings(gateway, error) != 0 || gateway_read_texts(gateway, error) != 0) {
        gateway_destroy(&gateway);
        return -1;
    }
    *out = gateway;
    return 0;
}

int gateway_read_texts(void *service, struct wf_error *error)
{
    struct gateway *gateway = service;
    const char *codes = wf_config_text(gateway->config, "ethics_dir");
    struct wf_material_folders folders = {.ethics = codes,
                                          .agreement = codes,
                                          .rating = wf_config_text(gateway->config, "forms_dir")};
    return wf_materials_read(gateway->materials, folders, error);
}

const struct wf_materials *gateway_materials(struct gateway *gateway)
{
    wf_worker_amend(gateway->worker);
    return gateway->materials;
}

void gateway_destroy(struct gateway **out)
{
    struct gateway *gateway = *out;
    if (!gateway)
        return;
    draw_queue_destroy(&gateway->drawings);
    apply_close(gateway);
    renew_close(gateway);
    page_site_close(&gateway->site);
    gateway_mail_close(gateway);
    g_free(gateway->move);
    wf_store_destroy(&gateway->intake.store);
    wf_store_destroy(&gateway->renewal.store);
    registry_feed_close(&gateway->registry);
    gateway_kept_fini(&gateway->badges);
    portal_door_fini(&gateway->portals);
    for (int limit = 0; limit < LIMIT_COUNT; limit++)
        g_clear_pointer(&gateway->limits[limit].uses, g_array_unref);
    json_decref(gateway->beats);
    json_decref(gateway->served);
    wf_materials_free(gateway->materials);
    g_free(gateway->brandings);
    registry_preferences_destroy(&gateway->preferences);
    explicit_bzero(gateway->person_key, sizeof gateway->person_key);
    free(gateway);
    *out = NULL;
}

static void send_no_route(struct gateway *gateway, const struct wf_http_request *request,
                          unsigned status)
{
    struct wf_buffer body = {0};
    struct wf_http_response response = {0};
    http_problem(&response, &body, status, status == 405 ? TEXT_BAD_METHOD : TEXT_NO_ROUTE, NULL,
                 NULL);
    if (status == 405)
        http_field(&response, "Allow", request->method == WF_HTTP_POST ? "GET, HEAD" : "POST");
    gateway_refuse(gateway, request, &response, &body);
    wf_http_answer(gateway->site.http, request->ticket, &response);
    wf_buffer_fini(&body);
}

/* People type the registry's addresses from paper, in any letter case and with a slash at the end. */
static const struct http_route *find_route(const struct wf_http_request *request,
                                           struct http_params *params, unsigned *status)
{
    const struct http_route *route = http_route_find(
        gateway_routes, gateway_route_count, request->method, request->path, params, status);
    /* The language switch posts a page's form to that page, even if the form itself goes elsewhere. */
    if (!route && strstr(request->query, "lang=") && !gateway_is_for_programs(request->path))
        route = http_route_find(gateway_routes, gateway_route_count, WF_HTTP_GET, request->path,
                                params, status);
    g_autofree char *path = route ? NULL : g_ascii_strdown(request->path, -1);
    if (route || !(g_str_has_prefix(path, "/registry") || g_str_has_prefix(path, "/check")))
        return route;
    if (g_str_has_suffix(path, "/"))
        path[strlen(path) - 1] = '\0';
    return http_route_find(gateway_routes, gateway_route_count, request->method, path, params,
                           status);
}

static bool allows_cors(const char *path)
{
    return g_str_has_prefix(path, "/v1/registry/") || g_str_has_prefix(path, "/v1/keys/") ||
           strcmp(path, "/.well-known/jwks.json") == 0;
}

static bool is_for_portals(const struct http_route *route)
{
    return route->share == GATEWAY_PORTALS || route->share == GATEWAY_DOCUMENTS;
}

static bool is_renewal(const struct http_route *route)
{
    return g_str_has_prefix(route->pattern, "/renew/");
}

/* No page needs to tell an association whose rules are missing from one that does not exist. */
static page_f *page_of(const struct gateway *gateway, const struct http_route *route,
                       const struct http_params *params)
{
    return gateway_lacks_rules(gateway, params->values[0]) ? gateway_show_unread
                                                           : pages[route - gateway_routes];
}

static void on_request(void *context, const struct wf_http_request *request)
{
    struct gateway *gateway = context;
    struct http_params params;
    unsigned status = 0;
    const struct http_route *route = find_route(request, &params, &status);
    /* A route without `serve` has a page function, at the same index in `pages`. */
    page_f *serve = route ? page_of(gateway, route, &params) : NULL;
    if (route && !route->serve && is_for_portals(route)) {
        api_serve(gateway, request, &params, serve, route->share == GATEWAY_DOCUMENTS);
    } else if (route && is_renewal(route)) {
        renew_serve(gateway, request, &params, serve);
    } else if (route &&
               (route->share == GATEWAY_APPLICANTS || route->share == GATEWAY_OWN_DOCUMENTS)) {
        apply_serve(gateway, request, &params, serve);
    } else if (route && !route->serve && route->share == GATEWAY_OPERATIONS) {
        ops_serve(gateway, request, &params, serve);
    } else if (route && !route->serve) {
        /* A rater's text is saved while it is being typed, so it keeps the space at its end. */
        gateway_serve_page(gateway, request, &params, serve, route->share != GATEWAY_RATERS);
    } else if (route) {
        route->serve(gateway, request, &params);
    } else if (strncmp(request->path, "/rate/", 6) == 0) {
        /* The path is no rater's link: its token is too long, or has something after it. */
        gateway_serve_page(gateway, request, &(struct http_params){0}, rate_show_dead_link, true);
    } else if (status == 405 || strncmp(request->path, "/v1/", 4) == 0) {
        send_no_route(gateway, request, status);
    } else {
        gateway_send_not_found(gateway, request);
    }
}

/* A portal is authenticated before its body is read, and counts as one client whatever its address. */
static void on_head(void *context, const struct wf_http_request *request, struct wf_http_slot *slot)
{
    struct gateway *gateway = context;
    struct http_params params;
    unsigned status = 0;
    const struct http_route *route = find_route(request, &params, &status);
    size_t longest = slot->longest_body == HTTP_BATCH_MAX ? HTTP_BATCH_MAX : HTTP_BODY_MAX;
    slot->longest_body = HTTP_BODY_MAX;
    if (!route) {
        on_request(gateway, request);
        return;
    }
    slot->share = route->share;
    if (route->share == GATEWAY_UPLOADS)
        slot->longest_body = CHECKED_FILE_MAX;
    if (route->share == GATEWAY_OWN_DOCUMENTS && is_renewal(route))
        renew_admit_sheet(gateway, &params, slot);
    else if (route->share == GATEWAY_OWN_DOCUMENTS)
        apply_admit_document(gateway, request, &params, slot);
    if (!is_for_portals(route))
        return;
    const struct portal_slot *portal = gateway_portal(gateway, request);
    slot->client = (uintptr_t)portal;
    if (route->share == GATEWAY_DOCUMENTS) {
        slot->longest_body = route->post ? HTTP_UPLOAD_MAX : HTTP_BODY_MAX;
        slot->is_slow = true;
        return;
    }
    slot->longest_body = longest;
    slot->decodes = true;
    if (longest > HTTP_BODY_MAX)
        slot->share = GATEWAY_BATCHES;
}

int gateway_start(struct gateway *gateway, struct wf_store **intake, struct wf_store **renewal,
                  struct wf_error *error)
{
    gateway->intake.store = *intake;
    gateway->renewal.store = *renewal;
    *intake = *renewal = NULL;
    const struct wf_http_front front = {.handler = on_request,
                                        .admit = on_head,
                                        .refuse = gateway_refuse,
                                        .allows_cors = allows_cors,
                                        .context = gateway,
                                        .slots = {[GATEWAY_PUBLIC] = 256,
                                                  [GATEWAY_RATERS] = 256,
                                                  [GATEWAY_PORTALS] = 512,
                                                  [GATEWAY_BATCHES] = 64,
                                                  [GATEWAY_OPERATIONS] = 32,
                                                  [GATEWAY_UPLOADS] = 16,
                                                  [GATEWAY_DOCUMENTS] = 16,
                                                  [GATEWAY_APPLICANTS] = 256,
                                                  [GATEWAY_OWN_DOCUMENTS] = 32},
                                        .longest_upload = HTTP_UPLOAD_MAX};
    if (page_site_listen(&gateway->site, "http_port", front, error))
        return -1;
    apply_start(gateway);
    renew_start(gateway);
    return 0;
}

void gateway_use_rules(void *service, const void *book)
{
    struct gateway *gateway = service;
    if (gateway->policies)
        registry_feed_renumber(&gateway->registry, book);
    else
        registry_feed_open(&gateway->registry, book);
    gateway->policies = book;
}

wf_time gateway_wall(const struct gateway *gateway)
{
    struct wf_clock *clock = wf_worker_clock(gateway->worker);
    return clock->wall(clock);
}

const struct wf_edition *gateway_edition(const struct gateway *gateway,
                                         const struct wf_association *association)
{
    return wf_policy_edition(association, wf_policy_local_date(gateway->policies, association,
                                                               wf_worker_now(gateway->worker)));
}

/* ---- reading ---- */

/* Marks both readers as lost until the next retry.  They connect to the same Redis, so if one hangs, trying the
 * other would only stall all requests again. */
static void lose_readers(struct gateway *gateway)
{
    gateway->intake.lost = gateway->renewal.lost = true;
    gateway->intake.retry_at = gateway->renewal.retry_at = gateway->monotonic + RECONNECT_MS;
}

bool gateway_read_went(struct gateway *gateway, struct gateway_reader *reader, int result,
                       const struct wf_error *error)
{
    if (result == 0) {
        gateway->store_heard_at = gateway->monotonic;
        return true;
    }
    if (!reader->lost)
        wf_log(WF_LOG_STORE_LOST, "reader=%s why=%s", wf_service_name(reader->store->service),
               error->text);
    lose_readers(gateway);
    return false;
}

static void reconnect_if_due(struct gateway *gateway, struct gateway_reader *reader)
{
    struct wf_error error = {0};
    if (!reader->lost || gateway->monotonic < reader->retry_at)
        return;
    if (wf_store_reconnect(reader->store, &error) != 0) {
        lose_readers(gateway);
        return;
    }
    reader->lost = false;
    wf_log(WF_LOG_STORE_BACK, "reader=%s", wf_service_name(reader->store->service));
}

static wf_time feed_registry(struct gateway *gateway)
{
    struct wf_error error = {0};
    struct registry_sources sources = {.renewal = gateway->renewal.store,
                                       .intake = gateway->intake.store,
                                       .person_key = gateway->person_key,
                                       .policies = gateway->policies,
                                       .is_awaited = wf_worker_is_time(gateway->worker, WF_NEVER)};
    if (gateway->renewal.lost || gateway->intake.lost)
        return gateway->monotonic + RECONNECT_MS;
    int result = registry_feed_turn(&gateway->registry, &sources, gateway->monotonic, &error);
    /* We cannot tell which one failed, so both reconnect. */
    if (!gateway_read_went(gateway, &gateway->renewal, result, &error))
        (void)gateway_read_went(gateway, &gateway->intake, result, &error);
    return registry_feed_next(&gateway->registry);
}

static wf_time earlier(wf_time one, wf_time other)
{
    return one < other ? one : other;
}

wf_time gateway_turn(struct gateway *gateway, wf_time now)
{
    gateway->monotonic = now;
    reconnect_if_due(gateway, &gateway->intake);
    reconnect_if_due(gateway, &gateway->renewal);
    wf_time next = feed_registry(gateway);
    gateway_read_beats(gateway);
    gateway_limits_turn(gateway);
    next = earlier(next, gateway->ops_read_at + GATEWAY_OPS_MS);
    next = earlier(next, page_site_turn(&gateway->site, now));
    next = earlier(next, page_site_turn_pages(&gateway->own_site, now));
    next = earlier(next, page_site_turn_pages(&gateway->renew_site, now));
    if (draw_queue_turn(gateway->drawings))
        next = earlier(next, now + DRAWING_LOOK_MS);
    bool reads_preferences = registry_preferences_turn(gateway);
    if (reads_preferences)
        next = now;
    wf_worker_still_working(gateway->worker, reads_preferences || gateway->registry.behind);
    return gateway_mail_turn(gateway) ? now : next;
}
