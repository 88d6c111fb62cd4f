/* The entry point of endorse-renewal: its settings, questions, and callbacks. See SPEC.md. */
#include "standing_roster.h"

#include "wf_config.h"
#include "wf_materials.h"
#include "wf_read.h"
#include "wf_shared_settings.h"
#include "wf_worker.h"

#include <stdlib.h>

static const struct wf_setting settings[] = {
    WF_SHARED_POLICY_DIR,
    WF_SHARED_ETHICS_DIR(""),
};

static void close_renewal(void **service)
{
    roster_forget(*service);
    standing_service_fini(*service);
    free(*service);
    *service = NULL;
}

static int read_ethics(void *service, struct wf_error *error)
{
    struct standing_service *renewal = service;
    struct wf_material_folders folders = {
        .ethics = renewal->ethics_folder[0] ? renewal->ethics_folder : NULL};
    return wf_materials_read(renewal->ethics, folders, error);
}

static int amend(void *service, struct wf_store *store, struct wf_error *error)
{
    return wf_materials_load(((struct standing_service *)service)->ethics, store, NULL, error);
}

static int open_renewal(struct wf_worker *worker, void **service, struct wf_error *error)
{
    struct standing_service *renewal = calloc(1, sizeof *renewal);
    WF_ASSERT(renewal != NULL);
    standing_service_init(renewal);
    *service = renewal;
    renewal->policy.ethics = renewal->ethics = wf_materials_new();
    renewal->ethics->withholds_samples = !wf_config_flag(wf_worker_config(worker), "sandbox");
    renewal->ethics_folder = wf_config_text(wf_worker_config(worker), "ethics_dir");
    if (read_ethics(renewal, error) == 0)
        return 0;
    close_renewal(service);
    return -1;
}

static void use_rules(void *service, const void *book)
{
    ((struct standing_service *)service)->policy.book = book;
    roster_forget(service);
}

static const void *policy(void *service)
{
    return &((struct standing_service *)service)->policy;
}

/* The gateway asks only after intake has confirmed that the standing is the portal's own. */
static int read_standing(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                         const char *id, const void *state, struct wf_buffer *reply,
                         struct wf_error *error)
{
    struct standing_case at = standing_case_at(policy(service), state, wf_worker_now(worker));
    (void)payload, (void)id;
    return wf_read_reply(standing_shown(&at, TO_PORTAL, 0), NULL, reply, error);
}

static const struct wf_question questions[] = {
    {WF_MESSAGE_READ_STANDING, &standing_machine, NULL, read_standing},
    {WF_MESSAGE_RENEWAL_READ, &standing_machine, NULL, standing_detail_answer},
    {WF_MESSAGE_RENEWALS_READ, NULL, NULL, standing_lists_answer},
};

int main(int argc, char **argv)
{
    const struct wf_domain domain = {
        .service = WF_RENEWAL,
        .program = "endorse-renewal",
        .summary = "keeps every endorsement renewed or lapsed on time, and the public registry",
        .handlers = standing_handlers,
        .handler_count = standing_handler_count,
        .questions = questions,
        .question_count = sizeof questions / sizeof questions[0],
        .settings = settings,
        .setting_count = sizeof settings / sizeof settings[0],
        .open = open_renewal,
        .close = close_renewal,
        .policy = policy,
        .rules = &wf_policy_rules_with_fees,
        .reload = read_ethics,
        .amend = amend,
        .use_rules = use_rules,
        .turn = roster_turn,
    };
    return wf_program_main(&domain, argc, argv);
}
