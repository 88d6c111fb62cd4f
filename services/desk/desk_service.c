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
    seat_forget_texts(service, aggregate->id, below);
}

static const struct wf_reason seat_reasons[] = {
#define SEAT_REASON(symbol, code, text) {code, text},
#include "seat_reasons.def"
#undef SEAT_REASON
};
static const struct wf_reason reader_reasons[] = {
#define READER_REASON(symbol, code, text) {code, text},
#include "reader_reasons.def"
#undef READER_REASON
};

const struct wf_machine seat_machine = {
    .kind = "seat",
    .state_size = sizeof(struct seat_state),
    .event_size = sizeof(struct seat_event),
    .effects_size = sizeof(struct seat_effects),
    .discreet = true, /* the stories of two seats would show who locked first */
    .step = seat_step,
    .next_deadline = seat_next_deadline,
    .is_valid = seat_is_valid,
    .reasons = seat_reasons,
    .reason_count = sizeof seat_reasons / sizeof seat_reasons[0],
    .read = seat_read,
    .write = seat_write,
    .plan = seat_plan,
    .show = seat_show,
};
const struct wf_machine reader_machine = {
    .kind = "reader",
    .state_size = sizeof(struct reader_state),
    .event_size = sizeof(struct reader_event),
    .effects_size = sizeof(struct reader_effects),
    .discreet = true, /* a reader's story would show when their seats change */
    .step = reader_step,
    .next_deadline = reader_next_deadline,
    .is_valid = reader_is_valid,
    .reasons = reader_reasons,
    .reason_count = sizeof reader_reasons / sizeof reader_reasons[0],
    .read = reader_read,
    .write = reader_write,
    .plan = reader_plan,
    .show = reader_show,
};

const struct wf_handler desk_handlers[] = {
    {WF_MESSAGE_SEAT_OFFERED, &seat_machine, seat_seal, seat_decode, NULL},
    {WF_MESSAGE_SEAT_TEXT_REPLACED, &seat_machine, seat_seal, seat_decode, NULL},
    {WF_MESSAGE_SEAT_EXTENDED, &seat_machine, NULL, seat_decode, NULL},
    {WF_MESSAGE_SEAT_PAUSED, &seat_machine, NULL, seat_decode, NULL},
    {WF_MESSAGE_SEAT_CLOSED, &seat_machine, NULL, seat_decode, NULL},
    {WF_MESSAGE_SEAT_CORRECTION_ANSWERED, &seat_machine, NULL, seat_decode, NULL},
    {WF_MESSAGE_SEAT_CORRECTION_ALLOWED, &seat_machine, NULL, seat_decode, NULL},
    {WF_MESSAGE_SEAT_ACTED, &seat_machine, seat_seal, seat_decode, NULL},
    {WF_MESSAGE_SEAT_LISTED, &reader_machine, NULL, reader_decode, NULL},
    {WF_MESSAGE_READER_SIGNED_IN, &reader_machine, NULL, reader_decode, NULL},
    {WF_MESSAGE_READER_SIGNED_OUT, &reader_machine, NULL, reader_decode, NULL},
    {WF_MESSAGE_READER_LINK_ASKED, &reader_machine, NULL, reader_decode, NULL},
    {WF_MESSAGE_READER_LINKS_ENDED, &reader_machine, NULL, reader_decode, NULL},
};
const size_t desk_handler_count = sizeof desk_handlers / sizeof desk_handlers[0];
