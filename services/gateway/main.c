/* endorse-gateway: wiring only. */
#include "gateway.h"

#include "program/wf_reader_store.h"
#include "wf_materials.h"
#include "wf_personal.h"

static int open_gateway(struct wf_worker *worker, void **service, struct wf_error *error)
{
    struct gateway *gateway = NULL;
    int result = gateway_create(&gateway, worker, error);
    *service = gateway;
    return result;
}

static int start(void *service, struct wf_worker *worker, struct wf_error *error)
{
    struct wf_store *intake = NULL, *renewal = NULL;
    if (wf_program_open_reader(&intake, wf_worker_config(worker), WF_GATEWAY, WF_INTAKE, error) !=
            0 ||
        wf_program_open_reader(&renewal, wf_worker_config(worker), WF_GATEWAY, WF_RENEWAL, error) !=
            0) {
        wf_store_destroy(&intake);
        return -1;
    }
    return gateway_start(service, &intake, &renewal, error);
}

static void close_gateway(void **service)
{
    struct gateway *gateway = *service;
    gateway_destroy(&gateway);
    *service = NULL;
}

static wf_time turn(void *service, struct wf_worker *worker, wf_time now)
{
    (void)worker;
    return gateway_turn(service, now);
}

static int show_outcome(void *service, struct wf_bytes stored, struct wf_buffer *shown,
                        struct wf_error *error)
{
    const struct gateway *gateway = service;
    return wf_personal_reveal_outcome(gateway->intake.store, gateway->person_key, stored, shown,
                                      error);
}

static int amend(void *service, struct wf_store *store, struct wf_error *error)
{
    return wf_materials_load(((struct gateway *)service)->materials, store, NULL, error);
}

int main(int argc, char **argv)
{
    struct wf_domain domain = {
        .service = WF_GATEWAY,
        .program = "endorse-gateway",
        .summary = "Serves portals, raters, the public and operations over HTTP.",
        .settings = gateway_settings,
        .setting_count = gateway_setting_count,
        .open = open_gateway,
        .start = start,
        .close = close_gateway,
        .rules = &wf_policy_rules,
        .reload = gateway_read_texts,
        .amend = amend,
        .use_rules = gateway_use_rules,
        .show_outcome = show_outcome,
        .turn = turn,
    };
    return wf_program_main(&domain, argc, argv);
}
