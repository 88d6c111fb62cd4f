/* Card payments: each month's list, and what about them waits for the coordinator.  See services/courier/cards/SPEC.md. */
#include "staff_page.h"
#include "wf_card.h"
#include "wf_labels.h"

#include "endorse/v1/internal.pb-c.h"

#include "cards_texts.def"

enum { READERS = STAFF_COORDINATOR | STAFF_AUDITOR };

static json_t *ask_list(struct page *page, const char *list)
{
    return staff_ask_rows(page, WF_MESSAGE_CARDS_READ, "courier", json_pack("{s:s}", "list", list));
}

static const char *payer_of(struct page *page)
{
    return page_format(page, "courier/payer/%.*s", CARD_PAYER_LENGTH, page->id);
}

static const char *name_of(struct page *page, const json_t *order)
{
    const char *name = staff_name(page, wf_text_in(order, "person"));
    return name[0] ? name : wf_text_in(order, "person");
}

static const char *kind_of(const json_t *part)
{
    const ProtobufCEnumValue *kind = protobuf_c_enum_descriptor_get_value(
        &endorse__v1__fee_kind__descriptor, (int)wf_number_in(part, "kind"));
    return kind ? kind->name : "";
}

static const char *title_of(struct page *page, const json_t *order, const json_t *task)
{
    bool is_reversed = wf_flag_in(task, "isReversed");
    return page_say(page,
                    staff_is(task, "kind", "refused") ? TEXT_REFUSED
                    : staff_is(task, "kind", "refund")
                        ? (is_reversed ? TEXT_REFUND_FAILED : TEXT_REFUNDED)
                        : (is_reversed ? TEXT_DISPUTE_WON : TEXT_DISPUTED),
                    {"name", name_of(page, order)},
                    {"amount", staff_money(page, wf_number_in(task, "amountMinor"))});
}

static void today(struct page *page)
{
    const json_t *orders = ask_list(page, "open");
    FOR_EACH_IN (order, orders) {
        FOR_EACH_IN (task, json_object_get(order, "tasks")) {
            if (!wf_flag_in(task, "isOpen"))
                continue;
            const char *title = title_of(page, order, task);
            staff_todo(page,
                       &(struct staff_todo){
                           .key = page_format(page, "card/%s/%d", wf_text_in(task, "id"),
                                              wf_flag_in(task, "isReversed")),
                           .title = title,
                           .detail = page_say(
                               page, TEXT_LINE,
                               {"amount", staff_money(page, wf_number_in(order, "amountMinor"))},
                               {"date", staff_day(page, (wf_date)wf_number_in(order, "on"))}),
                           .url = staff_url(page, "/cards/%s", wf_text_in(order, "order")),
                           .button = TEXT_OPEN,
                           .person = wf_text_in(order, "person"),
                           .name = name_of(page, order),
                           .since = wf_policy_midnight(page->book, page->policy,
                                                       (wf_date)wf_number_in(task, "on"))});
        }
    }
}

static json_t *task_model(struct page *page, const json_t *order, json_t *task)
{
    json_t *model = json_copy(task), *lines = staff_put_list(model, "lines");
    FOR_EACH_IN (part, json_object_get(task, "parts")) {
        wf_append(lines, json_sprintf("%s: %s", wf_label("fee", kind_of(part), TEXT_ON_ACCOUNT),
                                      staff_money(page, wf_number_in(part, "amountMinor"))));
    }
    wf_put_text(model, "title", title_of(page, order, task));
    wf_put_text(model, "day", staff_day(page, (wf_date)wf_number_in(task, "on")));
    wf_put_flag(model, page_format(page, "is_%s", wf_text_in(task, "kind")), true);
    wf_put_flag(model, "can_record", json_array_size(lines) && !wf_flag_in(task, "isReversed"));
    return model;
}

static json_t *order_model(struct page *page, const json_t *order)
{
    const char *application = wf_text_in(order, "application");
    json_t *model = json_copy((json_t *)order), *tasks = json_array();
    FOR_EACH_IN (task, json_object_get(order, "tasks"))
        wf_append(tasks, task_model(page, order, task));
    wf_put(model, "tasks", tasks);
    wf_put_text(model, "name", name_of(page, order));
    wf_put_text(model, "day", staff_day(page, (wf_date)wf_number_in(order, "on")));
    wf_put_text(model, "amount", staff_money(page, wf_number_in(order, "amountMinor")));
    wf_put_flag(model, "is_recording", staff_is(order, "state", "recording"));
    wf_put_text(model, "record_url",
                application[0] ? staff_url(page, "/applications/%s", application)
                               : staff_url(page, "/people/%s", wf_text_in(order, "person")));
    return model;
}

static const char *month_of(struct page *page, wf_date day)
{
    return page_format(page, "%.7s", staff_iso(page, day));
}

static void show_month(struct page *page)
{
    wf_date first = 0;
    int64_t total = 0;
    if (!wf_date_parse(page_format(page, "%s-01", page_field(page, "month")), &first))
        (void)wf_date_parse(page_format(page, "%s-01", month_of(page, page->today)), &first);
    const json_t *offered = page_ask(page, WF_MESSAGE_CARDS_OFFERED, "courier", NULL),
                 *orders = ask_list(page, month_of(page, first));
    if (!orders)
        return;
    FOR_EACH_IN (order, orders)
        total += wf_number_in(order, "amountMinor");
    const char *next = month_of(page, first + 31);
    json_t *model = json_pack("{s:o s:s s:s s:s s:s s:b}", "rows",
                              staff_models(page, staff_sorted(page, orders, "on"), order_model),
                              "month", wf_month(page->locale, first), "total",
                              staff_money(page, total), "earlier", month_of(page, first - 1),
                              "later", strcmp(next, month_of(page, page->today)) <= 0 ? next : "",
                              "is_offered", wf_flag_in(offered, "isOffered"));
    wf_put_optional(model, "count",
                    total ? wf_counted(json_array_size(orders), TEXT_PAYMENT, TEXT_PAYMENTS)
                          : NULL);
    page_show(page, "cards.html", TEXT_TITLE, model);
}

static const json_t *open_order(struct page *page)
{
    const json_t *order = wf_is_card_order(page->id)
                              ? page_ask(page, WF_MESSAGE_CARD_ORDER_ASKED, payer_of(page),
                                         json_pack("{s:s}", "order", page->id))
                              : NULL;
    if (wf_text_in(order, "payment")[0])
        return order;
    page_not_found(page);
    return NULL;
}

static void show_order(struct page *page)
{
    const json_t *order = open_order(page);
    if (order)
        page_show(page, "cards_order.html", TEXT_TITLE_ONE, order_model(page, order));
}

/* The act that enters one fee's part of a task.  A dispute counts as a refund, since the money went back either way. */
static struct page_call entry_of(struct page *page, const json_t *order, const json_t *task,
                                 const json_t *part)
{
    const char *application = wf_text_in(order, "application"),
               *day = staff_iso(page, (wf_date)wf_number_in(task, "on")),
               *why = staff_is(task, "kind", "refund") ? TEXT_WHY_REFUND : TEXT_WHY_DISPUTE;
    int kind = (int)wf_number_in(part, "kind");
    const char *id = page_format(page, CARD_FEE_ID, wf_text_in(order, "payment"), kind);
    struct page_call call = {
        .to = application[0] ? page_format(page, "intake/application/%s", application)
                             : page_format(page, "intake/person/%s", wf_text_in(order, "person")),
        .number = (unsigned)kind};
    if (staff_is(task, "kind", "refused")) {
        call.message = application[0] ? WF_MESSAGE_FEE_PAID : WF_MESSAGE_STANDING_FEE_PAID;
        call.data = json_pack("{s:s s:s s:s s:s}", "paymentId", id, "kind", kind_of(part),
                              "currency", wf_text_in(order, "currency"), "paidOn", day);
    } else if (application[0]) {
        call.message = WF_MESSAGE_FILE_ACT;
        call.data = json_pack("{s:s s:s s:s s:s}", "kind", "FILE_REFUND", "itemId", id, "untilOn",
                              day, "why", why);
    } else {
        call.message = WF_MESSAGE_STANDING_FEE_REFUNDED;
        call.data = json_pack("{s:s s:s s:s}", "paymentId", id, "refundedOn", day, "reason", why);
    }
    wf_put_number(call.data, "amountMinor", wf_number_in(part, "amountMinor"));
    wf_put_optional(call.data, "association", application[0] ? "" : page->association);
    return call;
}

/* Only intake knows a coordinator's own case, so a dry run asks it before a task is dismissed. */
static bool is_own_case(struct page *page, const json_t *order, const json_t *task)
{
    struct page_call call = entry_of(
        page, order, task, page_keep(page, json_pack("{s:i s:i}", "kind", 1, "amountMinor", 1)));
    call.is_dry = call.is_optional = true;
    const struct page_answer *answer = page_act(page, &call);
    if (staff_is_own_case(answer) || answer->reply == WF_REPLY_BUSY)
        page_problem(page, NULL, answer->text);
    return !answer->has_come || page_has_problems(page);
}

static void settle(struct page *page)
{
    const json_t *order = open_order(page);
    const json_t *task = wf_list_find(json_object_get(order, "tasks"), "id", page->second_id);
    const char *here = staff_url(page, "/cards/%s", page->id);
    bool is_undo = g_str_has_suffix(page->web.path, "/undo");
    bool records = !is_undo && page_field(page, "record")[0] && !wf_flag_in(task, "isReversed");
    if (!task || wf_flag_in(task, "isOpen") == is_undo || wf_flag_in(task, "isRecorded")) {
        page_done(page, here, TEXT_SETTLED_BEFORE);
        return;
    }
    bool is_ready = !is_own_case(page, order, task);
    const char *application = wf_text_in(order, "application");
    if (is_ready)
        staff_record(
            page, &(struct staff_record_entry){
                      .what = is_undo                             ? TEXT_RECORD_REOPENED
                              : !records                          ? TEXT_RECORD_DISMISSED
                              : staff_is(task, "kind", "refused") ? TEXT_RECORD_ENTERED
                                                                  : TEXT_RECORD_WENT_BACK,
                      .about = application[0]
                                   ? page_format(page, "application/%s", application)
                                   : page_format(page, "person/%s", wf_text_in(order, "person"))});
    FOR_EACH_IN (part, records ? json_object_get(task, "parts") : NULL) {
        struct page_call call = entry_of(page, order, task, part);
        if (is_ready)
            is_ready = page_act(page, &call)->is_ok;
        else
            json_decref(call.data);
    }
    if (!is_ready ||
        !page_act(page, &(struct page_call){.message = WF_MESSAGE_CARD_TASK_SETTLED,
                                            .to = payer_of(page),
                                            .data = json_pack("{s:s s:b s:b}", "taskId",
                                                              page->second_id, "isRecorded",
                                                              records, "isUndone", is_undo)})
             ->is_ok)
        show_order(page);
    else if (records || is_undo)
        page_done(page, here, is_undo ? TEXT_REOPENED : TEXT_RECORDED);
    else
        page_done_undo(page, here, TEXT_DISMISSED, page_format(page, "%s/undo", page->web.path));
}

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/cards", READERS, show_month},
    {STAFF_GET, "/A/cards/{}", READERS, show_order},
    {STAFF_POST, "/A/cards/{}/{}", STAFF_COORDINATOR, settle},
    {STAFF_POST, "/A/cards/{}/{}/undo", STAFF_COORDINATOR, settle},
    {0},
};
static const struct staff_link links[] = {{STAFF_MORE_LISTS, 25, "/A/cards", TEXT_TITLE, TEXT_HINT},
                                          {0}};

const struct staff_area cards_area = {.routes = routes, .links = links, .today = today};
