/* endorse-renewal: SPEC.md.  Wiring only. */
#include "standing_service.h"

#include "wf_worker.h"

#include <stdlib.h>

static const struct wf_setting settings[] = {
    {"policy_dir", WF_SETTING_TEXT, "deploy/policy", 0, 0,
     "folder of the associations' policy files"},
};

static int open_renewal(struct wf_worker *worker, void **service, struct wf_error *error)
{
    (void)worker, (void)error;
    *service = calloc(1, sizeof(struct standing_service));
    WF_ASSERT(*service != NULL);
    standing_service_init(*service);
    return 0;
}

static void close_renewal(void **service)
{
    standing_service_fini(*service);
    free(*service);
    *service = NULL;
}

static void use_rules(void *service, const void *book)
{
    ((struct standing_service *)service)->policy.book = book;
}

static const void *policy(void *service)
{
    return &((struct standing_service *)service)->policy;
}

int main(int argc, char **argv)
{
    const struct wf_domain domain = {
        .service = WF_RENEWAL,
        .program = "endorse-renewal",
        .summary = "keeps every endorsement renewed or lapsed on time, and the public registry",
        .handlers = standing_handlers,
        .handler_count = standing_handler_count,
        .settings = settings,
        .setting_count = sizeof settings / sizeof settings[0],
        .open = open_renewal,
        .close = close_renewal,
        .policy = policy,
        .rules = &wf_policy_rules,
        .use_rules = use_rules,
    };
    return wf_program_main(&domain, argc, argv);
}
