/* The service as the runtime takes it: its parts, its settings, and the tiers' functions that serve all of it. */
#include "intake_service.h"

#include "application_essay.h"
#include "application_overdue.h"
#include "application_plan.h"
#include "bulk.h"
#include "door.h"
#include "erasure_texts.h"
#include "intake_paper_gather.h"
#include "own_witness.h"
#include "person_mixed_records.h"
#include "policy_watch.h"
#include "portal_admit.h"
#include "wf_materials.h"
#include "wf_shared_settings.h"

#define INTAKE_TIER(name) extern const struct intake_part name##_part;
#include "intake_tiers.def"
#undef INTAKE_TIER

const struct intake_part *const intake_parts[INTAKE_TIERS] = {
#define INTAKE_TIER(name) &name##_part,
#include "intake_tiers.def"
#undef INTAKE_TIER
};

static const struct wf_setting settings[] = {
    WF_SHARED_POLICY_DIR,
    WF_SHARED_FORMS_DIR_OR(""),
    WF_SHARED_EXAM_FORMS_DIR,
    WF_SHARED_RULES_DIR_OR(""),
    {"exam_office", WF_SETTING_TEXT, "Alliance", 0, 0,
     "code in whose name mails go to exam readers"},
    WF_SHARED_KEEP_TEXT_DAYS,
    WF_SHARED_ETHICS_DIR(""),
    {"held_days", WF_SETTING_NUMBER, "30", 1, 3650,
     "how long events wait for the registration of their application"},
    WF_SHARED_PUBLIC_URL,
    WF_SHARED_WEBHOOK_ALLOW_PRIVATE,
    {"door_endpoint", WF_SETTING_TEXT, "", 0, 0,
     "ZeroMQ endpoint of the portals' door, which instance 0 holds; empty: no door"},
};

static int reload(void *service, struct wf_error *error)
{
    struct intake *intake = service;
    if (intake_read_texts(intake, error))
        return -1;
    /* If a policy file is missing, the answer to the reload must say whether even the newest records need it. */
    if (intake->owns_door)
        person_doubts_look(intake);
    policy_watch_reloaded(intake);
    return 0;
}

static int amend(void *service, struct wf_store *store, struct wf_error *error)
{
    struct intake *intake = service;
    return wf_materials_load(intake->materials, store, intake->desk_key, error);
}

static int open_intake(struct wf_worker *worker, void **service, struct wf_error *error)
{
    struct intake *intake = *service = g_new0(struct intake, 1);
    intake->worker = worker;
    intake_add_tiers(intake, intake_parts);
    return intake_open(intake, error) ? -1 : reload(intake, error);
}

static void use_rules(void *service, const void *book)
{
    ((struct intake *)service)->policy.book = book;
}

static const void *policy(void *service)
{
    return &((struct intake *)service)->policy;
}

static int lay_aside(void *service, enum wf_message message, ProtobufCMessage *payload,
                     struct wf_buffer *aside, struct wf_error *error)
{
    if (message == WF_MESSAGE_TRANSCRIPT_RECEIVED)
        application_lay_aside(payload, aside);
    return intake_paper_lay_aside(service, message, payload, aside, error);
}

/* True for the acts whose decision depends on the records of several people. */
static bool judges(enum wf_message message)
{
    return message == WF_MESSAGE_APPLICATION_SUBMITTED ||
           message == WF_MESSAGE_APPLICATION_AMENDED || message == WF_MESSAGE_RENEWAL_SUBMITTED ||
           message == WF_MESSAGE_REINSTATEMENT_REQUESTED;
}

const struct wf_domain *intake_domain(void)
{
    static struct wf_domain domain = {
        .service = WF_INTAKE,
        .program = "endorse-intake",
        .summary = "takes portals' events, keeps persons and applications, tells outcomes",
        .settings = settings,
        .setting_count = sizeof settings / sizeof settings[0],
        .open = open_intake,
        .start = intake_start,
        .close = intake_close,
        .policy = policy,
        .rules = &wf_policy_rules_with_fees,
        .reload = reload,
        .amend = amend,
        .use_rules = use_rules,
        .perform = intake_perform,
        .screen = portal_admit,
        .aside = lay_aside,
        .seal_text = erasure_seal_text,
        .foresee_keys = erasure_foresee_keys,
        .show = erasure_show,
        .show_outcome = erasure_show_outcome,
        .discard = application_discard_essay,
        .is_engaged = bulk_is_running,
        .judges = judges,
        .admit = own_admit,
        .door = portal_at_door,
        .turn = intake_turn,
        .report = policy_watch_report,
    };
    if (!domain.handlers)
        intake_declare(intake_parts, &domain);
    domain.watched = intake_watched;
    domain.watched_count = intake_watched_count;
    return &domain;
}
