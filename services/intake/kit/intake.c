/* What the tiers share: opening, closing, and the acts that intake gives itself. */
#include "intake_part.h"

#include "rule_pack_file.h"
#include "wf_arena.h"
#include "wf_config.h"
#include "wf_materials.h"

#include <glib.h>
#include <string.h>

void intake_add_tiers(struct intake *intake, const struct intake_part *const *parts)
{
    intake->parts = parts;
    for (size_t i = 0; i < INTAKE_TIERS; i++)
        intake->tiers[i] = g_malloc0(parts[i]->state_size);
}

static const char *folder_or_none(const struct wf_config *config, const char *setting)
{
    const char *folder = wf_config_text(config, setting);
    return folder[0] ? folder : NULL;
}

int intake_read_texts(struct intake *intake, struct wf_error *error)
{
    const struct wf_config *config = wf_worker_config(intake->worker);
    const char *forms = folder_or_none(config, "forms_dir"),
               *codes = folder_or_none(config, "ethics_dir");
    struct wf_material_folders folders = {.ethics = codes,
                                          .agreement = codes,
                                          .competencies = forms,
                                          .rating = forms,
                                          .exam = wf_config_text(config, "exam_forms_dir")};
    const char *rules = folder_or_none(config, "rules_dir");
    g_autofree struct rule_packs *packs = rules ? rule_packs_read(rules, error) : NULL;
    if ((rules && !packs) || wf_materials_read(intake->materials, folders, error))
        return -1;
    g_free(intake->policy.packs);
    intake->policy.packs = g_steal_pointer(&packs);
    return 0;
}

int intake_open(struct intake *intake, struct wf_error *error)
{
    const struct wf_config *config = wf_worker_config(intake->worker);
    intake->policy.keep_text_days = (int32_t)wf_config_number(config, "keep_text_days");
    intake->policy.held_days = (int32_t)wf_config_number(config, "held_days");
    intake->policy.webhooks = wf_reach_allowed(wf_config_flag(config, "sandbox"),
                                               wf_config_flag(config, "webhook_allow_private"));
    intake->exam_office = wf_config_text(config, "exam_office");
    if (!wf_id_is_valid(intake->exam_office))
        return wf_fail(error, WF_CONFIG, "exam_office must be the code of an association");
    intake->policy.materials = intake->materials = wf_materials_new();
    intake->materials->withholds_samples = !wf_config_flag(config, "sandbox");
    if (wf_config_key(config, "person-key", intake->person_key, error) < 0 ||
        wf_config_key(config, "essay-key", intake->essay_key, error) < 0 ||
        wf_config_key(config, "desk-key", intake->desk_key, error) < 0)
        return -1;
    for (size_t i = 0; i < INTAKE_TIERS; i++) {
        if (intake->parts[i]->open && intake->parts[i]->open(intake, config, error) < 0)
            return -1;
    }
    return 0;
}

int intake_start(void *service, struct wf_worker *worker, struct wf_error *error)
{
    struct intake *intake = service;
    for (size_t i = 0; i < INTAKE_TIERS; i++) {
        if (intake->parts[i]->start &&
            intake->parts[i]->start(intake, wf_worker_config(worker), error) < 0)
            return -1;
    }
    return 0;
}

void intake_close(void **service)
{
    struct intake *intake = *service;
    if (!intake)
        return;
    for (size_t i = INTAKE_TIERS; i-- > 0;) {
        const struct intake_part *part = intake->parts[i];
        for (size_t k = 0; k < INTAKE_STEPS && part->closes[k]; k++)
            part->closes[k](intake);
        if (part->state_size)
            explicit_bzero(intake->tiers[i], part->state_size);
        g_free(intake->tiers[i]);
    }
    wf_materials_free(intake->materials);
    g_free(intake->policy.packs);
    explicit_bzero(intake, sizeof *intake);
    g_clear_pointer(service, g_free);
}

bool intake_submit(const struct intake *intake, enum wf_message message, struct wf_address to,
                   const char *message_id, const ProtobufCMessage *payload)
{
    struct wf_buffer packed = {0};
    if (payload)
        wf_pack(payload, &packed);
    struct wf_act act = {.message = message,
                         .to = to,
                         .actor = "",
                         .key = "",
                         .message_id = message_id,
                         .happened = wf_worker_now(intake->worker),
                         .payload = payload ? wf_buffer_bytes(&packed) : wf_bytes_of("")};
    bool is_taken = wf_worker_submit(intake->worker, &act);
    wf_buffer_fini(&packed);
    return is_taken;
}

static void ignore_answer(void *context, const struct wf_outcome *outcome)
{
    (void)context, (void)outcome;
}

void intake_request(const struct intake *intake, enum wf_message message, const char *actor,
                    const char *to, const ProtobufCMessage *payload)
{
    struct wf_buffer packed = {0};
    g_autofree char *key = g_uuid_string_random();
    wf_pack(payload, &packed);
    wf_worker_ask(intake->worker, &(struct wf_ask){.message = message,
                                                   .to = to,
                                                   .actor = actor,
                                                   .key = key,
                                                   .traceparent = "",
                                                   .payload = wf_buffer_bytes(&packed),
                                                   .timeout = 10 * WF_SECOND,
                                                   .done = ignore_answer});
    wf_buffer_fini(&packed);
}

int intake_load(const struct intake *intake, const struct wf_machine *machine, const char *id,
                void *state, struct wf_error *error)
{
    struct wf_load load = {.kind = machine->kind, .id = id};
    int result = wf_store_load(wf_worker_store(intake->worker), &load, 1, error);
    if (result == 0)
        result = machine->read(&load.fields, state, error);
    wf_fields_fini(&load.fields);
    return result;
}

wf_time intake_no_deadline(const void *policy, const void *state)
{
    (void)policy, (void)state;
    return WF_NEVER;
}
