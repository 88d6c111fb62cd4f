/* Describes the machine `standing` to the runtime: its callbacks, the reasons for its refusals, and the messages that
 * it handles. It also sets up and frees the service's resources. */
#include "standing_service.h"

#include "standing_rules.h"
#include "wf_materials.h"

#include <stdlib.h>
#include <string.h>

enum { ARENA_SIZE = 32 * 1024 };

void standing_service_init(struct standing_service *service)
{
    wf_arena_init(&service->arena, ARENA_SIZE);
}

void standing_service_fini(struct standing_service *service)
{
    wf_arena_fini(&service->arena);
    wf_materials_free(service->ethics);
    memset(service, 0, sizeof *service);
}

/* Intake rejects a longer sentence (PERSON_TEXT), which would park the person and leave the
 * portal uninformed. */
#define STANDING_REASON(symbol, its_code, its_text)                                                \
    static_assert(sizeof(its_text) <= STANDING_SENTENCE_MAX + 1,                                   \
                  "the sentence of " its_code " is too long");
#include "standing_reasons.def"
#undef STANDING_REASON

static const struct wf_reason reasons[STANDING_REASON_COUNT] = {
#define STANDING_REASON(symbol, its_code, its_text)                                                \
    [STANDING_BECAUSE_##symbol] = {.code = its_code, .text = its_text},
#include "standing_reasons.def"
#undef STANDING_REASON
};

/* The runtime makes no plan for an ignored event, so one that a portal awaits is applied without a change. */
static struct wf_verdict step(const void *policy, const void *before, const void *event,
                              wf_time now, void *after, void *effects)
{
    struct wf_verdict verdict = standing_step(policy, before, event, now, after, effects);
    struct standing_effects *done = effects;
    if (verdict.step != WF_IGNORED || !standing_is_awaited(event))
        return verdict;
    if (((const struct standing *)before)->person[0] == '\0')
        return wf_refused(STANDING_BECAUSE_NOT_ENDORSED); /* there is no standing to store */
    memcpy(after, before, sizeof(struct standing));
    done->reason = STANDING_BECAUSE_UNCHANGED;
    done->reported_unchanged = true;
    return wf_applied();
}

static const char *ruled_by(const void *state)
{
    return ((const struct standing *)state)->association;
}

/* The courier holds the letters about a recent act, and finds the same end for them. */
static void name_waits(void *state, struct wf_waits *waits)
{
    struct standing *standing = state;
    wf_time letters_due = standing_letters_due(standing);
    wf_waits_add(waits, &standing->reminds_at, standing->association, WF_UNDO_PLAIN);
    FOR_EACH (act, recent_acts, standing) {
        wf_time last_undo = act->letters_at - STANDING_UNDO_MARGIN;
        wf_waits_add(waits, &last_undo, standing->association, WF_UNDO_UNTIL_SEEN);
        wf_waits_add(waits, &act->letters_at, standing->association, WF_UNDO_UNTIL_SEEN);
    }
    if (standing->asks_at != 0 && standing_letters_due(standing) > letters_due)
        standing->asks_at = wf_max(standing->asks_at, standing_letters_due(standing));
}

static void pin_fees(const void *policy, const void *state, wf_time now, struct wf_buffer *pinned)
{
    struct standing_case at = standing_case_at(policy, state, now);
    const struct standing_cycle *cycles[] = {&at.standing->last, &at.standing->cycle};
    for (size_t i = 0; at.association != NULL && i < sizeof cycles / sizeof *cycles; i++) {
        wf_date due = cycles[i]->due;
        if (due == 0 || !cycles[i]->fees.is_kept)
            continue;
        struct standing_pinned one = {due, standing_fees_of(VIEW_OF(&at), due)};
        wf_buffer_append(pinned, &one, sizeof one);
    }
}

static void recall_fees(struct wf_bytes pinned, void *event)
{
    struct standing_event *replayed = event;
    if (pinned.length != 0 && pinned.length <= sizeof replayed->pinned)
        memcpy(replayed->pinned, pinned.data, pinned.length);
}

const struct wf_machine standing_machine = {
    .kind = "standing",
    .is_ruled = true,
    .ruled_by = ruled_by,
    .state_size = sizeof(struct standing),
    .layout = &standing_layout,
    .event_size = sizeof(struct standing_event),
    .effects_size = sizeof(struct standing_effects),
    .step = step,
    .next_deadline = standing_next_deadline,
    .waits = name_waits,
    .is_valid = standing_is_valid,
    .reasons = reasons,
    .reason_count = STANDING_REASON_COUNT,
    .read = standing_read,
    .write = standing_write,
    .plan = standing_plan,
    .locale = standing_locale,
    .format_event = standing_format_event,
    .format_waiting = standing_format_waiting,
    .show = standing_show,
    .judged = standing_judged,
    .charges = standing_charges,
    .pin = pin_fees,
    .recall = recall_fees,
};

const struct wf_handler standing_handlers[] = {
    {WF_MESSAGE_ENDORSEMENT_GRANTED, &standing_machine, NULL, standing_decode, NULL},
    {WF_MESSAGE_STANDING_FACT, &standing_machine, NULL, standing_decode, NULL},
    {WF_MESSAGE_STANDING_HANDED, &standing_machine, NULL, standing_decode, NULL},
    {WF_MESSAGE_SANCTION_ASKED, &standing_machine, NULL, standing_decode, NULL},
    {WF_MESSAGE_RENEWAL_LINK_WANTED, &standing_machine, NULL, standing_decode, NULL},
    {WF_MESSAGE_RENEWAL_NOTICE_GIVEN, &standing_machine, NULL, standing_decode, NULL},
    {WF_MESSAGE_ADDRESS_REPLACED, &standing_machine, NULL, standing_decode, NULL},
    {WF_MESSAGE_STANDING_INDEXED, &standing_machine, NULL, standing_decode, NULL},
    {WF_MESSAGE_PERSON_ERASED, &standing_machine, NULL, standing_decode, NULL},
    {WF_MESSAGE_MAIL_REPORTED_STANDING, &standing_machine, NULL, standing_decode, NULL},
};
const size_t standing_handler_count = sizeof standing_handlers / sizeof standing_handlers[0];
