/* endorse-desk: wiring only. */
#include "desk.h"

#include "wf_materials.h"

static const void *policy(void *service)
{
    return &((struct desk *)service)->service.policy;
}

static wf_time turn(void *service, struct wf_worker *worker, wf_time now)
{
    (void)worker;
    return page_site_turn(&((struct desk *)service)->site, now);
}

static int amend(void *service, struct wf_store *store, struct wf_error *error)
{
    struct desk *desk = service;
    return wf_materials_load(desk->service.book, store, desk->service.desk_key, error);
}

int main(int argc, char **argv)
{
    const struct wf_domain domain = {
        .service = WF_DESK,
        .program = "endorse-desk",
        .is_discreet = true,
        .summary = "Where exam readers score anonymous papers.",
        .handlers = desk_handlers,
        .handler_count = desk_handler_count,
        .settings = desk_settings,
        .setting_count = desk_setting_count,
        .open = desk_create,
        .start = desk_start,
        .close = desk_destroy,
        .policy = policy,
        .reload = desk_reload,
        .amend = amend,
        .perform = desk_perform,
        .turn = turn,
    };
    return wf_program_main(&domain, argc, argv);
}
