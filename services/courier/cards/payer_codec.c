/* Connects the payer's machine (payer_core.c) to the runtime.  A payer holds the card orders of one application or
 * account.  In order, this file decodes messages into events, maps the state to stored fields, turns a decision into a
 * call for card_orders.c, and words events for the story that operators read. */
#include "cards.h"

#include "courier_codec.h"
#include "record_collection.h"

#include "card_texts.def"

static void decode_order(struct wf_payload_reader *reader, const Endorse__V1__CardOrder *from,
                         struct payer_event *event)
{
    struct order *order = &event->order;
    PAYLOAD_FIELD(reader, event->association, card_order, from, association);
    PAYLOAD_FIELD(reader, event->application, card_order, from, application_id);
    PAYLOAD_FIELD(reader, order->id, card_order, from, order_id);
    PAYLOAD_FIELD(reader, order->person, card_order, from, person_id);
    PAYLOAD_FIELD(reader, order->currency, card_order, from, currency);
    PAYLOAD_FIELD(reader, order->language, card_order, from, language);
    PAYLOAD_DATE(reader, order->on, from, ordered_on);
    order->since = from->asked_ms;
    order->fee_count = (int32_t)MIN(from->n_fees, ORDER_FEES);
    for (int32_t i = 0; i < order->fee_count; i++) {
        order->fees[i].kind = (int32_t)from->fees[i]->kind;
        order->fees[i].amount_minor = from->fees[i]->amount_minor;
        PAYLOAD_FIELD(reader, order->fees[i].name, card_fee, from->fees[i], name);
    }
}

static void decode_news(struct wf_payload_reader *reader, const Endorse__V1__CardNews *from,
                        struct payer_event *event)
{
    static const enum payer_kind kinds[] = {
        [CARD_NEWS(OPEN)] = PAYER_ON_OPEN,         [CARD_NEWS(PAID)] = PAYER_ON_PAID,
        [CARD_NEWS(ENDED)] = PAYER_ON_ENDED,       [CARD_NEWS(FAILED)] = PAYER_ON_FAILED,
        [CARD_NEWS(RECORDED)] = PAYER_ON_RECORDED, [CARD_NEWS(REFUND)] = PAYER_ON_RETURNED,
        [CARD_NEWS(DISPUTE)] = PAYER_ON_RETURNED};
    event->kind = (size_t)from->kind < G_N_ELEMENTS(kinds) ? kinds[from->kind] : PAYER_ON_TICK;
    if (from->order)
        decode_order(reader, from->order, event);
    PAYLOAD_TEXT(reader, event->order.id, from, order_id);
    PAYLOAD_TEXT(reader, event->id, from, id);
    PAYLOAD_TEXT(reader, event->url, from, url);
    PAYLOAD_TEXT(reader, event->task.reason, from, reason);
    event->place = (int32_t)from->place;
    if (event->kind != PAYER_ON_RETURNED)
        return;
    PAYLOAD_TEXT(reader, event->task.id, from, id);
    PAYLOAD_DATE(reader, event->task.on, from, made_on);
    event->task.kind = from->kind == CARD_NEWS(REFUND) ? TASK_REFUND : TASK_DISPUTE;
    event->task.amount_minor = from->amount_minor;
    event->task.is_reversed = from->is_reversed;
    event->task.is_pending = from->is_pending;
    if (from->seen_on[0])
        PAYLOAD_DATE(reader, event->seen_on, from, seen_on);
}

int payer_decode(void *service, const ProtobufCMessage *payload, void *event_at,
                 struct wf_error *error)
{
    struct payer_event *event = event_at;
    struct wf_payload_reader reader = {.error = error};
    (void)service;
    if (event->meta.message == WF_MESSAGE_CARD_ORDERED) {
        event->kind = PAYER_ON_ORDERED;
        decode_order(&reader, (const void *)payload, event);
    } else if (event->meta.message == WF_MESSAGE_CARD_CHECK_WANTED) {
        const Endorse__V1__CardCheckWanted *from = (const void *)payload;
        event->kind = from->pretends_to_pay ? PAYER_ON_PRETEND : PAYER_ON_WATCHED;
        PAYLOAD_FIELD(&reader, event->order.id, card_check_wanted, from, order_id);
        (void)g_snprintf(event->id, sizeof event->id, "pi_" CARD_PRETEND "_%s", event->order.id);
    } else if (event->meta.message == WF_MESSAGE_CARD_TASK_SETTLED) {
        const Endorse__V1__CardTaskSettled *from = (const void *)payload;
        event->kind = PAYER_ON_SETTLED;
        PAYLOAD_FIELD(&reader, event->id, card_task_settled, from, task_id);
    } else {
        decode_news(&reader, (const void *)payload, event);
    }
    return reader.bad ? -1 : 0;
}

/* ---- stored fields ---- */

#define FEE_MEMBERS(number, i)                                                                     \
    RECORD((number), INT, order, fees[i].kind),                                                    \
        RECORD((number) + 1, LONG, order, fees[i].amount_minor),                                   \
        RECORD((number) + 2, TEXT, order, fees[i].name)

static const struct record_member head[] = {
    RECORD(1, TEXT, payer, association), RECORD(2, TEXT, payer, application),
    RECORD(3, TEXT, payer, current), RECORD(4, TEXT, payer, url)};
static const struct record_member order_members[] = {RECORD(1, TEXT, order, id),
                                                     RECORD(2, INT, order, state),
                                                     RECORD(3, TEXT, order, person),
                                                     RECORD(4, TEXT, order, currency),
                                                     RECORD(5, TEXT, order, language),
                                                     RECORD(6, DATE, order, on),
                                                     RECORD(7, INT, order, fee_count),
                                                     RECORD(8, INT, order, fees_sent),
                                                     RECORD(9, TEXT, order, checkout),
                                                     RECORD(10, TEXT, order, payment),
                                                     RECORD(11, LONG, order, since),
                                                     RECORD(12, LONG, order, due),
                                                     RECORD(13, INT, order, failures),
                                                     RECORD(14, BOOL, order, is_watched),
                                                     RECORD(15, BOOL, order, must_close),
                                                     FEE_MEMBERS(20, 0),
                                                     FEE_MEMBERS(30, 1),
                                                     FEE_MEMBERS(40, 2)};
static const struct record_member task_members[] = {
    RECORD(1, TEXT, card_task, id),          RECORD(2, TEXT, card_task, order),
    RECORD(3, INT, card_task, kind),         RECORD(4, BOOL, card_task, is_open),
    RECORD(5, DATE, card_task, on),          RECORD(6, LONG, card_task, amount_minor),
    RECORD(7, BOOL, card_task, is_reversed), RECORD(8, TEXT, card_task, reason),
    RECORD(9, BOOL, card_task, is_pending)};
static const struct record_collection collections[] = {
    RECORD_COLLECTION("order", payer, order_count, orders, PAYER_ORDERS, order_members, NULL),
    RECORD_COLLECTION("task", payer, task_count, tasks, PAYER_TASKS, task_members, NULL)};

static void write_payer(const void *state, struct wf_fields *fields)
{
    record_write_field(RECORD_TABLE(head), "head", state, fields);
    record_write_collections(collections, G_N_ELEMENTS(collections), state, fields);
}

static int read_payer(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    const struct wf_field *first = wf_fields_find(fields, "head");
    if (!first)
        return record_read_headless(fields, error);
    if (record_read(RECORD_TABLE(head), first->value, state, error))
        return -1;
    return record_read_collections(collections, G_N_ELEMENTS(collections), fields, state, error);
}

/* ---- plan and story ---- */

static int plan_payer(void *service, const void *before, const void *event,
                      struct wf_verdict verdict, const void *after_at, const void *effects_at,
                      struct wf_plan *plan, struct wf_error *error)
{
    const struct payer *after = after_at;
    const struct payer_effects *effects = effects_at;
    (void)service, (void)before, (void)event, (void)error;
    if (verdict.step != WF_APPLIED)
        return 0;
    const struct order *changed = WITH_ID(orders, after, effects->changed),
                       *called = WITH_ID(orders, after, effects->called);
    if (changed && changed->payment[0])
        card_list_plan(after, changed, plan);
    if (called) {
        struct card_job job = {.order = *called};
        memcpy(job.association, after->association, sizeof job.association);
        memcpy(job.application, after->application, sizeof job.application);
        wf_plan_perform(plan, &job, sizeof job);
    }
    return 0;
}

static void format_event(const void *event, const char *locale, struct wf_buffer *out)
{
    static const char *const texts[] = {
#define WF_TRANSITIONS(event, ...) TEXT_CARD_ON_##event,
#include "payer_transitions.def"
#undef WF_TRANSITIONS
    };
    (void)locale;
    wf_buffer_text(out, texts[((const struct payer_event *)event)->kind]);
}

static void format_waiting(const void *policy, const void *state, struct wf_buffer *out)
{
    wf_buffer_text(out, payer_next_deadline(policy, state) == WF_NEVER ? TEXT_CARD_AT_REST
                                                                       : TEXT_CARD_UNDER_WAY);
}

static void show(const void *state, struct wf_buffer *json)
{
    const struct payer *payer = state;
    json_t *orders = json_array();
    FOR_EACH (one, orders, payer)
        wf_append(orders, card_view(payer, one));
    courier_show(json_pack("{s:o}", "orders", orders), json);
}

static const struct wf_reason reasons[] = {
    [PAYER_REASON_FOREIGN] = {"card-task-unknown", TEXT_CARD_FOREIGN},
    [PAYER_REASON_FULL] = {"card-orders-full", TEXT_CARD_FULL}};

const struct wf_machine payer_machine = {
    .kind = "payer",
    .state_size = sizeof(struct payer),
    .event_size = sizeof(struct payer_event),
    .effects_size = sizeof(struct payer_effects),
    .step = payer_step,
    .next_deadline = payer_next_deadline,
    .is_valid = payer_is_valid,
    .reasons = reasons,
    .reason_count = G_N_ELEMENTS(reasons),
    .read = read_payer,
    .write = write_payer,
    .plan = plan_payer,
    .format_event = format_event,
    .format_waiting = format_waiting,
    .show = show,
};
