/* Tells what became of an event: whether it was applied, changed nothing, was refused, or is still pending.  The first
 * result is stored with the event's receipt.  An event that was held or parked gets a later result under the same key,
 * and that one may name another aggregate that judges it (`judged_by`), where the search then goes on. */
#include "wf_results.h"

#include "wf_format_text.h"
#include "wf_plan.h"
#include "wf_validate.h"
#include "wf_work.h"

#include "endorse/v1/journal.pb-c.h"

#include <stdio.h>
#include <string.h>

#include "result_texts.def"

enum { HOPS_MAX = 8 /* through joined records of one person */ };

static Endorse__V1__EventResult *unpack(struct wf_bytes packed, struct wf_arena *arena)
{
    return (Endorse__V1__EventResult *)wf_unpack(&endorse__v1__event_result__descriptor, packed,
                                                 arena);
}

Endorse__V1__EventResult *wf_result_of(const struct wf_outcome *outcome, struct wf_arena *arena)
{
    Endorse__V1__EventResult *result = unpack(outcome->payload, arena);
    if (!result || outcome->payload.length)
        return result;
    /* The machine's plan set no result, so it is derived from the runtime's own reason. */
    if (strcmp(outcome->reason, "ignored") == 0) {
        result->kind = ENDORSE__V1__RESULT_KIND__RESULT_KIND_UNCHANGED;
    } else if (strcmp(outcome->reason, "parked") == 0) {
        result->kind = ENDORSE__V1__RESULT_KIND__RESULT_KIND_PENDING;
        result->text = TEXT_RESULT_PARKED;
    } else if (outcome->reason[0]) {
        result->kind = ENDORSE__V1__RESULT_KIND__RESULT_KIND_REFUSED;
        result->reason = outcome->reason;
        result->text = outcome->text;
    } else {
        return NULL;
    }
    return result;
}

bool wf_result_was_pending(const struct wf_plan *plan)
{
    return plan->work->source == WF_WORK_ACT && plan->work->is_from_parked;
}

struct search {
    struct wf_store *store;
    struct wf_arena *arena;
    char actor[WF_ID_MAX + 8];
    struct wf_address at; /* the aggregate that is searched now */
    const char *id;       /* of the event */
    struct wf_buffer value;
};

static int read_value(struct search *search, enum wf_value_kind kind, struct wf_error *error)
{
    char key[WF_ACT_KEY];
    wf_work_act_key(search->actor, &search->at, search->id, key);
    return wf_store_value(search->store, wf_partition(search->at.id), kind, key, &search->value,
                          error);
}

static int read_first(struct search *search, Endorse__V1__Receipt *receipt, struct wf_error *error)
{
    if (read_value(search, WF_VALUE_ACT, error))
        return -1;
    const Endorse__V1__ActRecord *record = (const Endorse__V1__ActRecord *)wf_unpack(
        &endorse__v1__act_record__descriptor, wf_buffer_bytes(&search->value), search->arena);
    if (!record || !search->value.length)
        return 0;
    struct wf_outcome outcome = {
        .reason = record->reason,
        .text = record->text,
        .payload = {.data = record->payload.data, .length = record->payload.len}};
    receipt->receipt = record->receipt;
    receipt->result = wf_result_of(&outcome, search->arena);
    return 0;
}

/* Whether no later result can replace this one. A refusal is not final: even a refused form can be accepted later,
 * when the fact that it lacked arrives. */
static bool is_final(const Endorse__V1__EventResult *result)
{
    return result && (result->kind == ENDORSE__V1__RESULT_KIND__RESULT_KIND_APPLIED ||
                      result->kind == ENDORSE__V1__RESULT_KIND__RESULT_KIND_UNCHANGED);
}

static int read_later(struct search *search, Endorse__V1__EventResult **result,
                      struct wf_error *error)
{
    for (unsigned hop = 0; hop < HOPS_MAX && !is_final(*result); hop++) {
        if (read_value(search, WF_VALUE_INDEX, error))
            return -1;
        if (search->value.length)
            *result = unpack(wf_buffer_bytes(&search->value), search->arena);
        const char *judge = *result ? (*result)->judged_by : "";
        if (!wf_id_is_valid(judge) || strcmp(judge, search->at.id) == 0)
            break;
        strcpy(search->at.id, judge);
    }
    return 0;
}

int wf_result_read(struct wf_store *store, const char *portal,
                   const Endorse__V1__EventRequest *event, struct wf_arena *arena,
                   Endorse__V1__Receipt *receipt, struct wf_error *error)
{
    struct search search = {.store = store, .arena = arena, .id = event->id};
    (void)snprintf(search.actor, sizeof search.actor, "%s%s", strchr(portal, '/') ? "" : "portal/",
                   portal);
    WF_ASSERT(wf_subject_parse(event->subject, search.at.kind, search.at.id));
    bool has_failed =
        read_first(&search, receipt, error) || read_later(&search, &receipt->result, error);
    wf_buffer_fini(&search.value);
    if (has_failed)
        return -1;
    /* A result can outlive its receipt, as when the event was held for 30 days before it ended. */
    if (!receipt->receipt[0] && !receipt->result)
        return wf_fail(error, WF_NOT_FOUND, "%s", TEXT_RESULT_NOT_FOUND);
    receipt->id = event->id;
    receipt->status = ENDORSE__V1__RECEIPT_STATUS__RECEIPT_STATUS_ACCEPTED;
    return 0;
}
