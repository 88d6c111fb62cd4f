/* endorse-staff: wiring only. */
#include "staff_visit.h"

#include "program/wf_reader_store.h"
#include "wf_config.h"
#include "wf_shared_settings.h"

static const struct wf_setting settings[] = {
    WF_SHARED_HTTP_ADDRESS,
    WF_SHARED_TRUSTED_PROXIES,
    {"staff_port", WF_SETTING_NUMBER, "8083", 0, 65535, "Port of the staff workspace."},
    WF_SHARED_STAFF_URL("http://127.0.0.1:8083"),
    WF_SHARED_PUBLIC_URL,
    WF_SHARED_POLICY_DIR,
    WF_SHARED_RULES_DIR,
    WF_SHARED_FORMS_DIR,
};

static int start(void *service, struct wf_worker *worker, struct wf_error *error)
{
    struct staff_server *server = service;
    const struct wf_config *config = wf_worker_config(worker);
    if (wf_program_open_reader(&server->intake, config, WF_STAFF, WF_INTAKE, error))
        return -1;
    return staff_listen(server, error);
}

static void use_rules(void *service, const void *book)
{
    ((struct staff_server *)service)->book = book;
}

static bool is_engaged(void *service)
{
    const struct staff_server *server = service;
    for (const GList *link = server->site.pages.head; link; link = link->next) {
        const struct page_base *web = link->data;
        if (web->is_post && web->ticket_count)
            return true;
    }
    return false;
}

int main(int argc, char **argv)
{
    const struct wf_domain domain = {
        .service = WF_STAFF,
        .program = "endorse-staff",
        .summary = "The workspace of coordinators, reviewers, operations staff, and auditors.",
        .settings = settings,
        .setting_count = G_N_ELEMENTS(settings),
        .open = staff_open,
        .start = start,
        .close = staff_close,
        .rules = &wf_policy_rules,
        .use_rules = use_rules,
        .is_engaged = is_engaged,
        .turn = staff_turn,
    };
    return wf_program_main(&domain, argc, argv);
}
