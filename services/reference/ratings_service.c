/* Describes the machine `ratings` to the runtime: its callbacks, the reasons for its refusals, and the messages that it
 * handles. A handler's row can also name a function that prepares the message before it is stored, and one that finds
 * the application from a link's token. The service's forms are loaded here too. */
#include "ratings_service.h"

#include "wf_materials.h"

#include <stdlib.h>
#include <string.h>

enum { ARENA_SIZE = 256 * 1024 };

int ratings_service_reload(struct ratings_service *service, const char *forms_folder,
                           struct wf_error *error)
{
    return wf_materials_read(service->forms, (struct wf_material_folders){.rating = forms_folder},
                             error);
}

int ratings_service_init(struct ratings_service *service, const char *forms_folder,
                         struct wf_error *error)
{
    service->forms = wf_materials_new();
    service->policy = (struct ratings_policy){.forms = service->forms};
    wf_arena_init(&service->arena, ARENA_SIZE);
    return ratings_service_reload(service, forms_folder, error);
}

void ratings_service_fini(struct ratings_service *service)
{
    wf_materials_free(service->forms);
    wf_arena_fini(&service->arena);
    explicit_bzero(service, sizeof *service);
}

/* Reasons of the core, then those of the form's check, in the order of the core's numbers. */
static const struct wf_reason reasons[] = {
#define RATINGS_REASON(symbol, code, text) {code, text},
#include "ratings_reasons.def"
#define FORM_REASON RATINGS_REASON
#include "wf_form_reasons.def"
#undef FORM_REASON
#undef RATINGS_REASON
};

static const char *ruled_by(const void *state)
{
    return ((const struct ratings_state *)state)->association;
}

const struct wf_machine ratings_machine = {
    .kind = "ratings",
    .is_ruled = true,
    .ruled_by = ruled_by,
    .state_size = sizeof(struct ratings_state),
    .event_size = sizeof(struct ratings_event),
    .effects_size = sizeof(struct ratings_effects),
    .step = ratings_step,
    .next_deadline = ratings_next_deadline,
    .is_valid = ratings_are_valid,
    .reasons = reasons,
    .reason_count = sizeof reasons / sizeof reasons[0],
    .read = ratings_read,
    .write = ratings_write,
    .plan = ratings_plan,
    .locale = ratings_locale,
    .format_event = ratings_format_event,
    .format_waiting = ratings_format_waiting,
    .show = ratings_show,
};

const struct wf_handler ratings_handlers[] = {
    {WF_MESSAGE_RATING_REQUESTED, &ratings_machine, ratings_pin_form, ratings_decode, NULL},
    {WF_MESSAGE_RATING_WAIVER_CHANGED, &ratings_machine, NULL, ratings_decode, NULL},
    {WF_MESSAGE_RATING_CORRECTED, &ratings_machine, NULL, ratings_decode, NULL},
    {WF_MESSAGE_RATING_CANCELLED, &ratings_machine, NULL, ratings_decode, NULL},
    {WF_MESSAGE_RATER_ADDRESS_CHANGED, &ratings_machine, NULL, ratings_decode, NULL},
    {WF_MESSAGE_MAIL_REPORTED_RATINGS, &ratings_machine, NULL, ratings_decode, NULL},
    {WF_MESSAGE_RATING_LINK_COPIED, &ratings_machine, NULL, ratings_decode, NULL},
    {WF_MESSAGE_RATINGS_READ, &ratings_machine, NULL, ratings_decode, NULL},
    {WF_MESSAGE_RATINGS_CLOSED, &ratings_machine, NULL, ratings_decode, NULL},
    {WF_MESSAGE_RATINGS_ERASED, &ratings_machine, ratings_destroy_key, ratings_decode, NULL},
    {WF_MESSAGE_RATING_RESENT, &ratings_machine, NULL, ratings_decode, NULL},
    {WF_MESSAGE_RATING_LINK_RENEWED, &ratings_machine, ratings_seal, ratings_decode,
     ratings_resolve},
    {WF_MESSAGE_RATING_BEGUN, &ratings_machine, ratings_seal, ratings_decode, ratings_resolve},
    {WF_MESSAGE_RATING_DRAFT_SAVED, &ratings_machine, ratings_seal, ratings_decode,
     ratings_resolve},
    {WF_MESSAGE_RATING_SUBMITTED, &ratings_machine, ratings_seal, ratings_decode, ratings_resolve},
    {WF_MESSAGE_RATING_DECLINED, &ratings_machine, ratings_seal, ratings_decode, ratings_resolve},
};
const size_t ratings_handler_count = sizeof ratings_handlers / sizeof ratings_handlers[0];
