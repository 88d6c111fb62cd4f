/* The routes for operators and monitors: /ops, /ops/dead/<program>, /metrics, /readyz, and /healthz.  The gateway
 * reads the workers' heartbeat rows ("beats") from the store at intervals, and each request judges the health of the
 * installation from the latest copy.  Only the page of dead letters asks the programs themselves.
 * See SPEC.md, "Operations". */

#include "gateway.h"
#include "wf_format_text.h"

#include "endorse/v1/internal.pb-c.h"

#include <string.h>

#include "gateway_texts.def"

enum { DEAD_LETTERS = 100 };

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

void gateway_read_beats(struct gateway *gateway)
{
    if (gateway->monotonic - gateway->ops_read_at < GATEWAY_OPS_MS)
        return;
    gateway->ops_read_at = gateway->monotonic;
    json_decref(gateway->beats);
    gateway->beats = json_array();
    if (wf_snapshot_read(wf_worker_store(gateway->worker), gateway->config, gateway->beats))
        gateway->store_heard_at = gateway->monotonic;
}

/* Rows and ages are by the wall clock, not by the business clock, which may be advanced. */
static void judge(const struct gateway *gateway, struct wf_health *health)
{
    wf_time silence = gateway->monotonic - gateway->store_heard_at;
    struct wf_snapshot snapshot = {
        .now = gateway_wall(gateway),
        .rows = gateway->beats,
        .is_store_silent = silence > GATEWAY_READY_MS,
        .store_heard = gateway->store_heard_at ? gateway_wall(gateway) - silence : 0};
    wf_health_look(snapshot, wf_config_text(gateway->config, "run_dir"),
                   wf_config_text(gateway->config, "state_dir"), health);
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
    unsigned status = 503;
    const char *text = "the registry is being read\n";
    (void)params;
    judge(gateway, &health);
    if (health.findings[WF_CONDITION_COPIES_UNCONFIRMED].applies) {
        text = "no second machine confirms\n";
    } else if (health.findings[WF_CONDITION_STORE_AWAY].applies) {
        text = "the store does not answer\n";
    } else if (gateway->registry.ready || wf_config_number(gateway->config, "replicas_confirm")) {
        status = 200;
        text = "ready\n";
    }
    page_site_send_plain(&gateway->site, request->ticket, status, text);
}

/* Anyone may ask, so the answer does not say what the trouble is. */
void serve_healthz(void *context, const struct wf_http_request *request,
                   const struct http_params *params)
{
    struct gateway *gateway = context;
    struct wf_health health;
    (void)params;
    judge(gateway, &health);
    page_site_send_plain(&gateway->site, request->ticket, health.troubles ? 503 : 200,
                         health.troubles ? "trouble\n" : "ok\n");
}

void serve_ops(struct page *page)
{
    const struct gateway *gateway = page->gateway;
    struct wf_health health;
    judge(gateway, &health);
    json_t *model = ops_page_model(&health);
    wf_put_text(model, "tier", tier_sentence(gateway));
    wf_put_flag(model, "is_unsure", gateway->tier[0] != 'A' && gateway->tier[0] != 'B');
    wf_put_text(model, "staff_url", wf_config_text(gateway->config, "staff_url"));
    gateway_page_in_english(page, "/ops");
    page->frame.wide = true;
    page_show(page, "ops.html", TEXT_OPERATIONS, model);
}

void serve_metrics(struct page *page)
{
    const struct gateway *gateway = page->gateway;
    struct wf_buffer text = {0};
    struct wf_health health;
    struct ops_own own = {.http = wf_http_counts(gateway->site.http),
                          .registry_entries = registry_feed_count(&gateway->registry)};
    memcpy(own.counters, gateway->counters, sizeof own.counters);
    judge(gateway, &health);
    ops_metrics(&health, &own, WF_VERSION, &text);
    (void)page_send(page, 200, "text/plain; version=0.0.4; charset=utf-8", wf_buffer_bytes(&text));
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

void serve_ops_dead(struct page *page)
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
            wf_append(letters, letter_model(dead->letters[j]));
        is_whole &= dead != NULL;
    }
    wf_put_text(model, "program", wf_service_name(service));
    wf_put_optional(model, "problem", is_whole ? NULL : TEXT_DEAD_LETTERS_INCOMPLETE);
    wf_put_flag(model, "letters_any", json_array_size(letters) > 0);
    wf_put(model, "letters", letters);
    page->frame.wide = true;
    page_show_status(page, is_whole ? 200 : 503, "dead.html", TEXT_DEAD_LETTERS, model);
}
