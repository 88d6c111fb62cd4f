/* The desk's shared resources, and the tables of its two machines, `seat` and `reader`. */
#include "desk_service.h"

#include "wf_materials.h"

#include <stdlib.h>
#include <string.h>

enum { ARENA_SIZE = 512 * 1024 };

int desk_service_reload(struct desk_service *service, const char *forms_folder,
                        struct wf_error *error)
{
    return wf_materials_read(service->book, (struct wf_material_folders){.exam = forms_folder},
                             error);
}

int desk_service_init(struct desk_service *service, const char *forms_folder,
                      struct wf_error *error)
{
    service->book = wf_materials_new();
    service->policy.book = service->book;
    wf_arena_init(&service->arena, ARENA_SIZE);
    return desk_service_reload(service, forms_folder, error);
}

void desk_service_fini(struct desk_service *service)
{
    wf_materials_free(service->book);
    wf_arena_fini(&service->arena);
    explicit_bzero(service, sizeof *service);
}

void desk_perform(void *service, struct wf_worker *worker, const struct wf_address *aggregate,
                  const void *job, size_t size)
{
    uint32_t below = 0;
    (void)worker;
    WF_ASSERT(size == sizeof below);
    memcpy(&below, job, sizeof below);
    desk_seat_forget_texts(service, aggregate->id, below);
}

static const struct wf_reason seat_reasons[] = {
#define DESK_SEAT_REASON(symbol, code, text) {code, text},
#include "desk_seat_reasons.def"
#undef DESK_SEAT_REASON
};
static const struct wf_reason reader_reasons[] = {
#define DESK_READER_REASON(symbol, code, text) {code, text},
#include "desk_reader_reasons.def"
#undef DESK_READER_REASON
};

const struct wf_machine desk_seat_machine = {
    .kind = "seat",
    .state_size = sizeof(struct desk_seat_state),
    .event_size = sizeof(struct desk_seat_event),
    .effects_size = sizeof(struct desk_seat_effects),
    .discreet = true, /* the stories of two seats would show who locked first */
    .step = desk_seat_step,
    .next_deadline = desk_seat_next_deadline,
    .is_valid = desk_seat_is_valid,
    .reasons = seat_reasons,
    .reason_count = sizeof seat_reasons / sizeof seat_reasons[0],
    .read = desk_seat_read,
    .write = desk_seat_write,
    .plan = desk_seat_plan,
    .show = desk_seat_show,
};
const struct wf_machine desk_reader_machine = {
    .kind = "reader",
    .state_size = sizeof(struct desk_reader_state),
    .event_size = sizeof(struct desk_reader_event),
    .effects_size = sizeof(struct desk_reader_effects),
    .discreet = true, /* a reader's story would show when their seats change */
    .step = desk_reader_step,
    .next_deadline = desk_reader_next_deadline,
    .is_valid = desk_reader_is_valid,
    .reasons = reader_reasons,
    .reason_count = sizeof reader_reasons / sizeof reader_reasons[0],
    .read = desk_reader_read,
    .write = desk_reader_write,
    .plan = desk_reader_plan,
    .show = desk_reader_show,
};

const struct wf_handler desk_handlers[] = {
    {WF_MESSAGE_SEAT_OFFERED, &desk_seat_machine, desk_seat_seal, desk_seat_decode, NULL},
    {WF_MESSAGE_SEAT_TEXT_REPLACED, &desk_seat_machine, desk_seat_seal, desk_seat_decode, NULL},
    {WF_MESSAGE_SEAT_EXTENDED, &desk_seat_machine, NULL, desk_seat_decode, NULL},
    {WF_MESSAGE_SEAT_PAUSED, &desk_seat_machine, NULL, desk_seat_decode, NULL},
    {WF_MESSAGE_SEAT_CLOSED, &desk_seat_machine, NULL, desk_seat_decode, NULL},
    {WF_MESSAGE_SEAT_CORRECTION_ANSWERED, &desk_seat_machine, NULL, desk_seat_decode, NULL},
    {WF_MESSAGE_SEAT_CORRECTION_ALLOWED, &desk_seat_machine, NULL, desk_seat_decode, NULL},
    {WF_MESSAGE_SEAT_ACTED, &desk_seat_machine, desk_seat_seal, desk_seat_decode, NULL},
    {WF_MESSAGE_SEAT_LISTED, &desk_reader_machine, NULL, desk_reader_decode, NULL},
    {WF_MESSAGE_READER_SIGNED_IN, &desk_reader_machine, NULL, desk_reader_decode, NULL},
    {WF_MESSAGE_READER_SIGNED_OUT, &desk_reader_machine, NULL, desk_reader_decode, NULL},
    {WF_MESSAGE_READER_LINK_ASKED, &desk_reader_machine, NULL, desk_reader_decode, NULL},
    {WF_MESSAGE_READER_LINKS_ENDED, &desk_reader_machine, NULL, desk_reader_decode, NULL},
};
const size_t desk_handler_count = sizeof desk_handlers / sizeof desk_handlers[0];
