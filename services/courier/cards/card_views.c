/* What the payer's page and the workspace are told of orders. */
#include "cards.h"

#include "wf_json.h"
#include "wf_slice.h"

#include "card_texts.def"

enum { ROWS_IN_SLICE = 20 }; /* a row with all its tasks has about 5 KiB */

/* The state in the words of the payer's page, which keeps asking while it is "starting", "checking", or "recording". */
static const char *state_name(const struct order *order)
{
    static const char *const names[] = {
        [ORDER_QUEUED] = "starting", [ORDER_CREATING] = "starting", [ORDER_OPEN] = "open",
        [ORDER_PAID] = "recording",  [ORDER_RECORDED] = "paid",     [ORDER_ENDED] = "ended"};
    if (order->state == ORDER_ENDED && !order->checkout[0])
        return "unavailable";
    if (order->state == ORDER_OPEN && order->failures >= CARD_QUICK_TRIES)
        return "unsure";
    bool is_checked = order->state == ORDER_OPEN && (order->is_watched || order->must_close);
    return is_checked ? "checking" : names[order->state];
}

static json_t *task_view(const struct card_task *task)
{
    const char *kind = task->kind == TASK_REFUSED  ? "refused"
                       : task->kind == TASK_REFUND ? "refund"
                                                   : "dispute";
    return json_pack("{s:s s:s s:i s:I s:s s:b s:b s:b}", "id", task->id, "kind", kind, "on",
                     task->on, "amountMinor", (json_int_t)task->amount_minor, "reason",
                     task->reason, "isOpen", task->is_open, "isReversed", task->is_reversed,
                     "isPending", task->is_pending);
}

json_t *card_view(const struct payer *payer, const struct order *order)
{
    json_t *tasks = json_array(), *fees = json_array();
    FOR_EACH (task, tasks, payer) {
        if (strcmp(task->order, order->id) == 0)
            wf_append(tasks, task_view(task));
    }
    FOR_EACH (fee, fees, order)
        wf_append(fees, json_pack("{s:i s:I}", "kind", fee->kind, "amountMinor",
                                  (json_int_t)fee->amount_minor));
    return json_pack("{s:I s:s s:s s:s s:s s:s s:i s:I s:I s:s s:s s:b s:o s:o}", "at",
                     (json_int_t)order->since, "order", order->id, "state", state_name(order),
                     "association", payer->association, "application", payer->application, "person",
                     order->person, "on", order->on, "amountMinor", (json_int_t)order_total(order),
                     "backMinor", (json_int_t)payer_went_back(payer, order->id), "currency",
                     order->currency, "payment", order->payment, "isRefused",
                     payer_refused(payer, order->id) != NULL, "fees", fees, "tasks", tasks);
}

/* Each association has a list for each month, such as "2027-01", and the list "open" of orders with an open task. */
static char *list_name(const char *association, const char *which)
{
    return g_strdup_printf("cards:%s:%.7s", association, which);
}

void card_list_plan(const struct payer *payer, const struct order *order, struct wf_plan *plan)
{
    struct wf_buffer row = {0};
    char day[WF_DATE_TEXT];
    json_auto_t *view = card_view(payer, order);
    bool is_open = ANY_IN(task, json_object_get(view, "tasks"), wf_flag_in(task, "isOpen"));
    wf_date_format(order->on, day);
    wf_json_dump(view, &row);
    g_autofree char *month = list_name(payer->association, day),
                    *open = list_name(payer->association, "open");
    struct wf_index index = {.op = WF_INDEX_HASH_PUT,
                             .name = wf_bytes_of(month),
                             .member = wf_bytes_of(order->id),
                             .value = wf_buffer_bytes(&row)};
    wf_plan_index(plan, &index);
    index.name = wf_bytes_of(open);
    index.op = is_open ? WF_INDEX_HASH_PUT : WF_INDEX_HASH_DROP;
    index.value.length = is_open ? row.length : 0;
    wf_plan_index(plan, &index);
    wf_buffer_fini(&row);
}

static bool may_read(const Endorse__V1__StaffQuestion *question, const char *association)
{
    return strcmp(question->association, association) == 0 &&
           (question->role == STAFF_COORDINATOR || question->role == STAFF_AUDITOR);
}

/* Answers with the order that was asked for.  If that has ended, it answers with the payer's current order, so that
 * an old tab shows what became of the payment.  It does the same for an unknown order if the question sets
 * "current". */
int card_answer_order(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                      const char *id, const void *state, struct wf_buffer *reply,
                      struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    const struct payer *payer = state;
    json_auto_t *asked = json_loads(question->json, 0, NULL);
    (void)service, (void)worker, (void)id;
    const struct order *order = WITH_ID(orders, payer, wf_text_in(asked, "order"));
    if (order ? order->state == ORDER_ENDED : wf_flag_in(asked, "current"))
        order = WITH_ID(orders, payer, payer->current);
    /* Only staff, who have an account, need a role.  The gateway asks without one: to it, an order's ID is the proof
     * that the order is the visitor's. */
    if (!order || (question->account[0] && !may_read(question, payer->association)))
        return wf_fail(error, WF_NOT_FOUND, "%s", TEXT_CARD_FOREIGN);
    json_auto_t *view = card_view(payer, order);
    wf_put_text(view, "url", order->state == ORDER_OPEN && !question->account[0] ? payer->url : "");
    wf_json_dump(view, reply);
    return 0;
}

int card_answer_offered(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                        const char *id, const void *state, struct wf_buffer *reply,
                        struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    json_auto_t *answer =
        json_pack("{s:b}", "isOffered", cards_are_offered(service, question->association));
    (void)worker, (void)id, (void)state, (void)error;
    wf_json_dump(answer, reply);
    return 0;
}

static void take_row(void *rows, struct wf_bytes order, struct wf_bytes row)
{
    (void)json_object_setn_new(rows, (const char *)order.data, order.length,
                               json_loadb((const char *)row.data, row.length, 0, NULL));
}

static int by_id(const void *one, const void *other)
{
    return strcmp(*(const char *const *)one, *(const char *const *)other);
}

int card_answer_list(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                     const char *id, const void *state, struct wf_buffer *reply,
                     struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    json_auto_t *asked = json_loads(question->json, 0, NULL), *rows = json_object();
    g_autofree char *name = list_name(question->association, wf_text_in(asked, "list"));
    g_autoptr(GPtrArray) ids = g_ptr_array_new();
    uint32_t mark = 0;
    (void)service, (void)id, (void)state;
    if (!may_read(question, question->association))
        return wf_fail(error, WF_DENIED, "only coordinators and auditors read card payments");
    if (wf_store_hashes(wf_worker_store(worker), NULL, name, take_row, rows, error))
        return -1;
    for (void *at = json_object_iter(rows); at; at = json_object_iter_next(rows, at))
        g_ptr_array_add(ids, (char *)json_object_iter_key(at));
    g_ptr_array_sort(ids, by_id);
    for (guint i = 0; i < ids->len; i++)
        mark = wf_slice_mark(mark, ids->pdata[i]);
    struct wf_slice slice = wf_slice_of(asked, ids->len, ROWS_IN_SLICE, mark);
    for (size_t i = slice.from; i < slice.to; i++)
        (void)json_array_append(slice.rows, json_object_get(rows, ids->pdata[i]));
    wf_json_dump(slice.answer, reply);
    json_decref(slice.answer);
    return 0;
}
