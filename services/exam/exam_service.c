/* Exam's shared resources, and the tables of its machines. */
#include "exam_service.h"

#include "office_board.h"
#include "office_scales.h"
#include "rule_pack_file.h"

#include <glib.h>
#include <string.h>

enum { ARENA_SIZE = 512 * 1024 };

int exam_service_reload(struct exam_service *service, const char *rules_folder,
                        struct wf_error *error)
{
    struct rule_packs *packs = rule_packs_read(rules_folder, error);
    if (!packs)
        return -1;
    g_free(service->packs);
    service->packs = packs;
    return 0;
}

int exam_service_init(struct exam_service *service, const char *rules_folder,
                      struct wf_error *error)
{
    wf_arena_init(&service->arena, ARENA_SIZE);
    return exam_service_reload(service, rules_folder, error);
}

void exam_service_fini(struct exam_service *service)
{
    office_board_close(service);
    office_scales_free(service->scales);
    g_free(service->packs);
    wf_arena_fini(&service->arena);
    memset(service, 0, sizeof *service);
}

/* ---- machines ---- */

static const struct wf_reason paper_reasons[] = {
#define PAPER_REASON(symbol, code, text) {code, text},
#include "paper_reasons.def"
#undef PAPER_REASON
};
static const struct wf_reason seat_reasons[] = {
#define SEAT_REASON(symbol, code, text) {code, text},
#include "seat_reasons.def"
#undef SEAT_REASON
};
static const struct wf_reason pool_reasons[] = {
#define POOL_REASON(symbol, code, text) {code, text},
#include "pool_reasons.def"
#undef POOL_REASON
};
static const struct wf_reason operator_reasons[] = {{.code = "", .text = ""}};

static void name_waits(void *state, struct wf_waits *waits)
{
    wf_waits_add(waits, &((struct paper *)state)->feedback.send_at, NULL, WF_UNDO_PLAIN);
}

const struct wf_machine paper_machine = {
    .kind = "paper",
    .discreet = true,
    .state_size = sizeof(struct paper),
    .event_size = sizeof(struct paper_event),
    .effects_size = sizeof(struct paper_effects),
    .step = paper_step,
    .next_deadline = paper_next_deadline,
    .waits = name_waits,
    .is_valid = paper_is_valid,
    .reasons = paper_reasons,
    .reason_count = PAPER_REASON_COUNT,
    .read = paper_read,
    .write = paper_write,
    .plan = paper_plan,
};
const struct wf_machine seat_machine = {
    .kind = "seat",
    .discreet = true,
    .state_size = sizeof(struct seat),
    .event_size = sizeof(struct seat_event),
    .effects_size = sizeof(struct seat_effects),
    .step = seat_step,
    .next_deadline = seat_next_deadline,
    .is_valid = seat_is_valid,
    .reasons = seat_reasons,
    .reason_count = SEAT_REASON_COUNT,
    .read = seat_read,
    .write = seat_write,
    .plan = seat_plan,
};
const struct wf_machine pool_machine = {
    .kind = "pool",
    .discreet = true,
    .state_size = sizeof(struct pool),
    .event_size = sizeof(struct pool_event),
    .effects_size = sizeof(struct pool_effects),
    .step = pool_step,
    .next_deadline = pool_next_deadline,
    .is_valid = pool_is_valid,
    .reasons = pool_reasons,
    .reason_count = POOL_REASON_COUNT,
    .read = pool_read,
    .write = pool_write,
    .plan = pool_plan,
};
const struct wf_machine exam_operator_machine = {
    .kind = "operator",
    .state_size = sizeof(struct exam_operator_card),
    .event_size = sizeof(struct exam_operator_event),
    .effects_size = sizeof(struct exam_operator_effects),
    .step = exam_operator_step,
    .next_deadline = exam_operator_next_deadline,
    .is_valid = exam_operator_is_valid,
    .reasons = operator_reasons,
    .reason_count = 1,
    .read = exam_operator_read,
    .write = exam_operator_write,
    .plan = exam_operator_plan,
};

#define ROW(message, machine, decode)                                                              \
    {                                                                                              \
        WF_MESSAGE_##message, &machine, NULL, decode, NULL                                         \
    }
#define ACT(message, machine, decode)                                                              \
    {                                                                                              \
        WF_MESSAGE_##message, &machine, exam_seal_act, decode, NULL                                \
    }
const struct wf_handler exam_handlers[] = {
    ROW(PAPER_SEALED, paper_machine, paper_decode),
    ROW(PAPER_TEXT_REPLACED, paper_machine, paper_decode),
    ROW(PAPER_TOKENS_CHANGED, paper_machine, paper_decode),
    ROW(PAPER_HELD, paper_machine, paper_decode),
    ROW(PAPER_VOIDED, paper_machine, paper_decode),
    ROW(PAPER_APPEALED, paper_machine, paper_decode),
    ROW(OPERATOR_EXCLUDED, paper_machine, paper_decode),
    ROW(READERS_CHOSEN, paper_machine, paper_decode),
    ROW(CALIBRATION_CHOSEN, paper_machine, paper_decode),
    ROW(SEAT_TOLD, paper_machine, paper_decode),
    ROW(PAPER_GATED, paper_machine, paper_decode),
    ROW(NOTICE_DELAYED_PAPER, paper_machine, paper_decode),
    ACT(SPLIT_DECIDED, paper_machine, paper_decode),
    ACT(COMMITTEE_CALLED, paper_machine, paper_decode),
    ACT(COMMITTEE_VOTED, paper_machine, paper_decode),
    ACT(FEEDBACK_EDITED, paper_machine, paper_decode),
    ACT(NON_CONFLICT_PINNED, paper_machine, paper_decode),
    ROW(SEAT_WANTED, seat_machine, seat_decode),
    ROW(SEAT_ORDERED, seat_machine, seat_decode),
    ROW(NOTICE_DELAYED_SEAT, seat_machine, seat_decode),
    ROW(SEAT_ACCEPTED, seat_machine, seat_decode),
    ROW(SEAT_DECLINED, seat_machine, seat_decode),
    ROW(SEAT_OPENED, seat_machine, seat_decode),
    ROW(SEAT_TIME_TAKEN, seat_machine, seat_decode),
    ROW(SEAT_RECUSED, seat_machine, seat_decode),
    ROW(SEAT_SUBMITTED, seat_machine, seat_decode),
    ROW(SEAT_QUESTIONED, seat_machine, seat_decode),
    ROW(SEAT_WRITER_KNOWN, seat_machine, seat_decode),
    ROW(SEAT_CORRECTION_REQUESTED, seat_machine, seat_decode),
    ACT(SEAT_DIRECTED, seat_machine, seat_decode),
    ACT(CORRECTION_APPROVED, seat_machine, seat_decode),
    ROW(READER_CARD, pool_machine, pool_decode),
    ROW(PAPER_NEEDS, pool_machine, pool_decode),
    ROW(READER_TOLD, pool_machine, pool_decode),
    ROW(POOL_PLANNED, pool_machine, pool_decode),
    ROW(NOTICE_DELAYED_POOL, pool_machine, pool_decode),
    ROW(OPERATOR_CARD, exam_operator_machine, exam_operator_decode),
};
const size_t exam_handler_count = sizeof exam_handlers / sizeof exam_handlers[0];
