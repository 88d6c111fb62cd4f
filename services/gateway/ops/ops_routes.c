/* /ops, /ops/dead/<program>, /metrics.  GATEWAY 5. */

#include "gateway.h"
#include "wf_say.h"

#include "endorse/v1/internal.pb-c.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "gateway_texts.def"

enum { DEAD_LETTERS = 100 };

/* Rows and ages are by the wall clock, not by the business clock, which may be advanced. */
static wf_time wall(const struct gateway *gateway)
{
    struct wf_clock *clock = wf_worker_clock(gateway->worker);
    return clock->wall(clock);
}

static const char *tier_sentence(const struct gateway *gateway)
{
    if (wf_config_number(gateway->config, "replicas_confirm"))
        return TEXT_TIER_MACHINES;
    switch (gateway->tier[0]) {
    case 'A':
        return TEXT_TIER_A;
    case 'B':
        return TEXT_TIER_B;
    default:
        return TEXT_TIER_UNKNOWN;
    }
}

/* ---- reading ---- */

/* Checks that an instance ("endorse-intake.1") is still configured; heartbeats of removed instances
 * stay in Redis. */
static bool is_expected(const struct gateway *gateway, const char *field)
{
    static const char prefix[] = "endorse-";
    char program[OPS_NAME_MAX + 1];
    enum wf_service service;
    unsigned instance = 0;
    char end = '\0';
    if (strncmp(field, prefix, sizeof prefix - 1) == 0)
        field += sizeof prefix - 1;
    return sscanf(field, "%31[a-z].%u%c", program, &instance, &end) == 2 &&
           wf_service_find(program, &service) &&
           instance < wf_config_instances(gateway->config, service);
}

static void take_beat(void *context, const char *field, struct wf_bytes json)
{
    struct gateway *gateway = context;
    if (is_expected(gateway, field))
        (void)ops_view_add(&gateway->ops, field, json);
}

void gateway_read_beats(struct gateway *gateway)
{
    struct wf_error error = {0};
    if (gateway->monotonic - gateway->ops_read_at < GATEWAY_OPS_MS)
        return;
    gateway->ops_read_at = gateway->monotonic;
    ops_view_clear(&gateway->ops);
    if (wf_store_beats(wf_worker_store(gateway->worker), take_beat, gateway, &error) == 0)
        gateway->store_heard_at = gateway->monotonic;
    ops_view_close(&gateway->ops, gateway->monotonic);
}

static json_t *expected_rows(const struct gateway *gateway)
{
    unsigned instances[WF_SERVICE_COUNT];
    json_auto_t *reported = ops_view_rows(&gateway->ops), *beats = json_object();
    for (unsigned i = 0; i < gateway->ops.row_count; i++)
        (void)json_object_set(beats, gateway->ops.rows[i].worker, json_array_get(reported, i));
    for (unsigned i = 0; i < WF_SERVICE_COUNT; i++)
        instances[i] = wf_config_instances(gateway->config, (enum wf_service)i);
    return wf_snapshot_rows(beats, instances);
}

static void judge(const struct gateway *gateway, struct wf_health *health)
{
    wf_time silence = gateway->monotonic - gateway->store_heard_at;
    json_t *rows = expected_rows(gateway);
    json_t *supervisor = wf_snapshot_supervisor(wf_config_text(gateway->config, "run_dir"));
    struct wf_snapshot snapshot = {
        .now = wall(gateway),
        .rows = rows,
        .supervisor = supervisor,
        .is_store_silent = silence > GATEWAY_READY_MS,
        .store_heard = gateway->store_heard_at ? wall(gateway) - silence : 0,
        .disk_free = wf_snapshot_disk_free(wf_config_text(gateway->config, "state_dir"))};
    wf_health_judge(&snapshot, health);
    json_decref(supervisor);
    json_decref(rows);
}

/* ---- the pages ---- */

/* Ready means that the store can commit and the registry is loaded.  Trouble in other programs
 * is no reason to turn visitors away.  On three machines, this answer opens every door after a
 * switch, so it does not wait for the registry, which takes as long as it is large. */
void serve_readyz(void *context, const struct wf_http_request *request,
                  const struct http_params *params)
{
    struct gateway *gateway = context;
    struct wf_health health;
    struct wf_http_response response = {.status = 503, .type = "text/plain; charset=utf-8"};
    const char *text = "the registry is being read\n";
    (void)params;
    judge(gateway, &health);
    if (health.findings[WF_CONDITION_COPIES_UNCONFIRMED].holds) {
        text = "no second machine confirms\n";
    } else if (health.findings[WF_CONDITION_STORE_AWAY].holds) {
        text = "the store does not answer\n";
    } else if (gateway->registry.ready || wf_config_number(gateway->config, "replicas_confirm")) {
        response.status = 200;
        text = "ready\n";
    }
    response.body = wf_bytes_of(text);
    wf_http_answer(gateway->site.http, request->ticket, &response);
}

/* Scripts, and whoever brings the token or its cookie, get the plain page.  It works while the workspace does not. */
static bool wants_workspace(const struct wf_http_request *request)
{
    const char *accept = wf_http_header(request, "Accept"),
               *cookies = wf_http_header(request, "Cookie");
    return accept && strstr(accept, "text/html") && !strstr(request->query, "plain") &&
           !wf_http_header(request, "Authorization") &&
           !(cookies && strstr(cookies, "endorse-ops="));
}

void serve_ops(void *context, const struct wf_http_request *request,
               const struct http_params *params)
{
    struct gateway *gateway = context;
    struct gateway_frame frame = gateway_public_frame(gateway, request, TEXT_OPERATIONS, "/ops");
    const char *staff_url = wf_config_text(gateway->config, "staff_url");
    json_auto_t *workspace = *staff_url ? json_sprintf("%s/staff/ops", staff_url) : NULL;
    (void)params;
    if (workspace && wants_workspace(request)) {
        struct wf_http_response response = {.status = 303};
        http_field(&response, "Location", json_string_value(workspace));
        wf_http_answer(gateway->site.http, request->ticket, &response);
        return;
    }
    if (!gateway_admits_operator(gateway, request))
        return;
    struct wf_health health;
    frame.wide = true;
    judge(gateway, &health);
    struct ops_facts facts = {.now = wall(gateway),
                              .tier = tier_sentence(gateway),
                              .tier_known = gateway->tier[0] == 'A' || gateway->tier[0] == 'B',
                              .health = &health};
    json_t *model = ops_page_model(&gateway->ops, &facts);
    wf_put_optional(model, "workspace", json_string_value(workspace));
    gateway_send_html(gateway, request->ticket, 200, "ops.html", model, &frame);
}

void serve_metrics(void *context, const struct wf_http_request *request,
                   const struct http_params *params)
{
    struct gateway *gateway = context;
    struct wf_buffer text = {0};
    struct wf_health health;
    struct ops_own own = {.http = wf_http_counts(gateway->site.http),
                          .registry_entries = registry_feed_count(&gateway->registry)};
    (void)params;
    if (!gateway_admits_operator(gateway, request))
        return;
    memcpy(own.counters, gateway->counters, sizeof own.counters);
    judge(gateway, &health);
    ops_metrics(&gateway->ops, &health, &own, WF_VERSION, wall(gateway), &text);
    struct wf_http_response response = {.status = 200,
                                        .type = "text/plain; version=0.0.4; charset=utf-8",
                                        .body = wf_buffer_bytes(&text)};
    wf_http_answer(gateway->site.http, request->ticket, &response);
    wf_buffer_fini(&text);
}

/* ---- dead letters: a question to each instance of the program ---- */

static json_t *letter_model(const Endorse__V1__DeadLetter *letter)
{
    char time[WF_TIME_TEXT];
    json_t *row = json_object();
    wf_time_format(letter->time_ms, time);
    wf_put_text(row, "time", time);
    wf_put_text(row, "aggregate", letter->aggregate);
    wf_put_text(row, "type", letter->type);
    wf_put_text(row, "cause", letter->cause);
    wf_put_number(row, "behind", letter->behind);
    return row;
}

static void show_dead(struct page *page)
{
    Endorse__V1__DeadList list = ENDORSE__V1__DEAD_LIST__INIT;
    enum wf_service service;
    bool is_whole = true;
    gateway_page_in_english(page, "/ops");
    if (!wf_service_find(page->web.params.values[0], &service) || service >= WF_GATEWAY) {
        gateway_show_message(page, 404, TEXT_NOT_FOUND, TEXT_NO_PROGRAM, NULL);
        return;
    }
    json_t *model = json_object(), *letters = json_array();
    list.limit = DEAD_LETTERS;
    for (unsigned i = 0; i < page_instances(page, service); i++) {
        const Endorse__V1__DeadPage *dead =
            page_unpack(page_query(page, &(struct page_call){.message = WF_MESSAGE_DEAD_LIST,
                                                             .to = wf_service_name(service),
                                                             .instance = i,
                                                             .payload = &list.base,
                                                             .is_optional = true}),
                        &endorse__v1__dead_page__descriptor);
        for (size_t j = 0; dead && j < dead->n_letters; j++)
            (void)json_array_append_new(letters, letter_model(dead->letters[j]));
        is_whole &= dead != NULL;
    }
    wf_put_text(model, "program", wf_service_name(service));
    wf_put_optional(model, "problem", is_whole ? NULL : TEXT_DEAD_LETTERS_INCOMPLETE);
    wf_put_flag(model, "letters_any", json_array_size(letters) > 0);
    wf_put(model, "letters", letters);
    page->frame.wide = true;
    page_show_status(page, is_whole ? 200 : 503, "dead.html", TEXT_DEAD_LETTERS, model);
}

void serve_ops_dead(void *context, const struct wf_http_request *request,
                    const struct http_params *params)
{
    if (gateway_admits_operator(context, request))
        gateway_serve_page(context, request, params, show_dead, true);
}
