/* The coordinator's pages for card payments: each month's list, one order, and the lines on Today, the home page.  The
 * courier keeps the orders, each of which is one payment through Stripe for one or more fees.  A refund, a dispute, or
 * a payment that could not be recorded leaves a "task" on the order for the coordinator to settle.
 *
 * compare() sets what Stripe has kept beside what the application or the person's account holds.  If they differ, the
 * coordinator can have make_agree() enter payments and refunds until they match.  Amounts are in minor units. */
#include "import_entries_on_record.h"
#include "people/import_trial.h"
#include "staff_page.h"
#include "wf_card.h"
#include "wf_payment.h"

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
    /* By whether it is a dispute, is pending, and is reversed. */
    static const char *const titles[2][2][2] = {
        {{TEXT_REFUNDED, TEXT_REFUND_FAILED}, {TEXT_REFUND_HELD, TEXT_REFUND_FAILED}},
        {{TEXT_DISPUTED, TEXT_DISPUTE_WON}, {TEXT_INQUIRY, TEXT_INQUIRY_CLOSED}}};
    return page_format_text(page,
                            staff_is(task, "kind", "refused")
                                ? TEXT_REFUSED
                                : titles[staff_is(task, "kind", "dispute")][wf_flag_in(
                                      task, "isPending")][wf_flag_in(task, "isReversed")],
                            {"name", name_of(page, order)},
                            {"amount", staff_money(page, wf_required_number(task, "amountMinor"))});
}

/* What to do at Stripe about an open task, or "". */
static const char *advice_of(const json_t *task)
{
    bool is_dispute = staff_is(task, "kind", "dispute");
    if (!wf_flag_in(task, "isOpen") || wf_flag_in(task, "isReversed"))
        return "";
    if (wf_flag_in(task, "isPending"))
        return is_dispute ? TEXT_ANSWER_INQUIRY : TEXT_ADD_FUNDS;
    return is_dispute ? TEXT_ANSWER_DISPUTE : "";
}

static void today(struct page *page)
{
    const json_t *orders = ask_list(page, "open");
    FOR_EACH_IN (order, orders) {
        FOR_EACH_IN (task, json_object_get(order, "tasks")) {
            if (!wf_flag_in(task, "isOpen"))
                continue;
            const char *title = title_of(page, order, task);
            staff_todo(
                page,
                &(struct staff_todo){
                    .key = page_format(page, "card/%s/%d", wf_text_in(task, "id"),
                                       wf_flag_in(task, "isReversed") +
                                           2 * wf_flag_in(task, "isPending")),
                    .title = title,
                    .detail = page_format_text(
                        page, TEXT_LINE, {"advice", advice_of(task)},
                        {"amount", staff_money(page, wf_required_number(order, "amountMinor"))},
                        {"date", staff_day(page, (wf_date)wf_required_number(order, "on"))}),
                    .url = staff_url(page, "/cards/%s", wf_text_in(order, "order")),
                    .button = TEXT_OPEN,
                    .person = wf_text_in(order, "person"),
                    .name = name_of(page, order),
                    .since = wf_policy_midnight(page->book, page->policy,
                                                (wf_date)wf_required_number(task, "on"))});
        }
    }
}

/* ---- Stripe's figures beside the record's ---- */

static const char *fee_id(struct page *page, const json_t *order, const json_t *fee)
{
    return page_format(page, CARD_FEE_ID, wf_text_in(order, "payment"),
                       (int)wf_number_in(fee, "kind"));
}

static int64_t kept_at_stripe(const json_t *order)
{
    return MAX(wf_required_number(order, "amountMinor") - wf_required_number(order, "backMinor"),
               0);
}

static int64_t amount_on_record(const json_t *order)
{
    return SUM_IN(fee, json_object_get(order, "fees"), wf_required_number(fee, "heldMinor"));
}

/* An entry by hand may stand for this very payment, or for its refund.  Only a person can tell. */
static void note_lookalikes(json_t *order, const json_t *entries)
{
    FOR_EACH_IN (entry, entries) {
        if (wf_number_in(entry, "method") == WF_METHOD_CHECKOUT)
            continue;
        if (wf_required_number(entry, "refunded") > 0)
            wf_put_flag(order, "has_other_refund", true);
        else if (wf_required_number(entry, "on") == wf_required_number(order, "on") &&
                 wf_required_number(entry, "amount") == kept_at_stripe(order))
            wf_put_flag(order, "has_twin", true);
    }
}

/* True if the payer's record was joined to another, whose ID the order then gets. */
static bool follow_join(struct page *page, json_t *order)
{
    struct page_call call = {
        .message = WF_MESSAGE_PEOPLE_READ,
        .to = "intake",
        .data = json_pack("{s:s s:s}", "view", "one", "person", wf_text_in(order, "person")),
        .is_optional = true};
    const char *joined = wf_text_in(page_query(page, &call)->json, "joinedTo");
    wf_put_optional(order, "person", joined);
    return joined[0];
}

/* Gives each fee of the orders its "heldMinor" on the application or the account, and "isOnRecord".  An order is not
 * "isCompared" if its payer is unknown or is the coordinator herself.  False: the owners have not answered yet. */
static bool compare(struct page *page, const json_t *orders)
{
    bool has_joined = false;
    struct import_source source = people_source(page);
    json_auto_t *people = NULL, *standings = NULL, *asked = json_array();
    FOR_EACH_IN (order, orders) {
        json_int_t on = wf_required_number(order, "on");
        wf_append(asked,
                  json_pack("{s:s s:I s:I s:i}", "person", wf_text_in(order, "person"), "on",
                            on - IMPORT_NEAR_DAYS, "until", on + IMPORT_NEAR_DAYS, "amount", 1));
    }
    if (!import_ask_entries(&source, IMPORT_PAYMENTS, asked, &people, &standings))
        return false;
    FOR_EACH_IN (order, orders) {
        const json_t *found = json_array_get(people, order_at);
        json_auto_t *entries = import_both_alike(found, json_array_get(standings, order_at));
        wf_put_flag(order, "isCompared",
                    json_object_get(found, "alike") && !staff_is(order, "state", "recording"));
        has_joined |= !json_object_get(found, "alike") && follow_join(page, order);
        note_lookalikes(order, entries);
        FOR_EACH_IN (fee, json_object_get(order, "fees")) {
            const json_t *entry = wf_array_find(entries, "id", fee_id(page, order, fee));
            wf_put_flag(fee, "isOnRecord", entry != NULL);
            wf_put_number(fee, "heldMinor",
                          wf_required_number(entry, "amount") -
                              wf_required_number(entry, "refunded"));
        }
    }
    return has_joined ? compare(page, orders) : !page_is_waiting(page);
}

static json_t *order_model(struct page *page, const json_t *order)
{
    const char *application = wf_text_in(order, "application");
    json_t *model = json_deep_copy(order);
    int64_t kept = kept_at_stripe(order), on_record = amount_on_record(order);
    FOR_EACH_IN (task, json_object_get(model, "tasks")) {
        wf_put_text(task, "title", title_of(page, order, task));
        wf_put_text(task, "day", staff_day(page, (wf_date)wf_required_number(task, "on")));
        wf_put_text(task, "advice", advice_of(task));
    }
    wf_put_flag(model, "is_open",
                ANY_IN(task, json_object_get(order, "tasks"), wf_flag_in(task, "isOpen")));
    wf_put_text(model, "name", name_of(page, order));
    wf_put_text(model, "day", staff_day(page, (wf_date)wf_required_number(order, "on")));
    wf_put_text(model, "amount", staff_money(page, wf_required_number(order, "amountMinor")));
    wf_put_text(model, "kept", staff_money(page, kept));
    wf_put_text(model, "held", staff_money(page, on_record));
    if (wf_flag_in(order, "isCompared") && kept != on_record)
        wf_put(model, "differs",
               json_pack("{s:b s:s}", "has_more", on_record > kept, "by",
                         staff_money(page, ABS(on_record - kept))));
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
    wf_date first = wf_day_to_look_up(page_format(page, "%s-01", page_field(page, "month")));
    if (first == WF_NO_DATE)
        first = wf_day_to_look_up(page_format(page, "%s-01", month_of(page, page->today)));
    const json_t *offered = page_ask(page, WF_MESSAGE_CARDS_OFFERED, "courier", NULL),
                 *orders = ask_list(page, month_of(page, first));
    if (!orders || !compare(page, orders))
        return;
    int64_t total = SUM_IN(order, orders, wf_required_number(order, "amountMinor")),
            kept = SUM_IN(order, orders, kept_at_stripe(order));
    const char *next = month_of(page, first + 31);
    json_t *model = json_pack(
        "{s:o s:s s:s s:s s:s s:b}", "rows",
        staff_models(page, staff_sorted(page, staff_sorted(page, orders, "at"), "on"), order_model),
        "month", wf_month(page->locale, first), "total", staff_money(page, total), "earlier",
        month_of(page, first - 1), "later",
        strcmp(next, month_of(page, page->today)) <= 0 ? next : "", "is_offered",
        wf_flag_in(offered, "isOffered"));
    wf_put_optional(model, "count",
                    total ? wf_counted(json_array_size(orders), TEXT_PAYMENT, TEXT_PAYMENTS)
                          : NULL);
    wf_put_optional(model, "kept", kept < total ? staff_money(page, kept) : NULL);
    page_show(page, "cards.html", TEXT_TITLE, model);
}

/* NULL: the page waits, or has answered. */
static const json_t *open_order(struct page *page)
{
    json_t *order = wf_is_card_order(page->id)
                        ? page_ask(page, WF_MESSAGE_CARD_ORDER_ASKED, payer_of(page),
                                   json_pack("{s:s}", "order", page->id))
                        : NULL;
    if (wf_text_in(order, "payment")[0])
        return compare(page, page_keep(page, json_pack("[O]", order))) ? order : NULL;
    page_not_found(page);
    return NULL;
}

/* ---- making the record agree with Stripe ---- */

enum correction { ENTER, REFUND, UNDO_REFUNDS };

/* The act that makes one correction to a fee, addressed to the application or else to the person. A `minor` of 0
 * sends no amount. A dispute counts as a refund, since the money went back either way. The act's date is:
 *   ENTER          the order's day
 *   REFUND         the day of the latest task that is not pending
 *   UNDO_REFUNDS   the same if Stripe has reversed a refund; else none, since they were entered by mistake */
static struct page_call correction_of(struct page *page, const json_t *order, const json_t *fee,
                                      enum correction what, int64_t minor)
{
    const char *application = wf_text_in(order, "application"), *id = fee_id(page, order, fee);
    const json_t *tasks = json_object_get(order, "tasks");
    int64_t on = what == ENTER
                     ? wf_required_number(order, "on")
                     : MAX_IN(task, tasks,
                              wf_flag_in(task, "isPending") ? 0 : wf_required_number(task, "on"));
    bool is_dated =
        what != UNDO_REFUNDS ||
        ANY_IN(task, tasks, wf_flag_in(task, "isReversed") && !wf_flag_in(task, "isPending"));
    const char *day = staff_iso(page, (wf_date)MAX(on, wf_required_number(order, "on")));
    struct page_call call = {
        .to = application[0] ? page_format(page, "intake/application/%s", application)
                             : page_format(page, "intake/person/%s", wf_text_in(order, "person")),
        .number = (unsigned)wf_number_in(fee, "kind") << 2 | what};
    if (what == ENTER) {
        call.message = application[0] ? WF_MESSAGE_FEE_PAID : WF_MESSAGE_STANDING_FEE_PAID;
        call.data = json_pack("{s:s s:s s:s s:s s:s}", "paymentId", id, "kind", kind_of(fee),
                              "method", "METHOD_CHECKOUT", "currency",
                              wf_required_text(order, "currency"), "paidOn", day);
    } else if (application[0]) {
        call.message = WF_MESSAGE_FILE_ACT;
        call.data =
            json_pack("{s:s s:s s:s* s:s s:b}", "kind", "FILE_REFUND", "itemId", id, "untilOn",
                      is_dated ? day : NULL, "why", TEXT_WHY, "undone", what == UNDO_REFUNDS);
    } else {
        call.message = what == REFUND ? WF_MESSAGE_STANDING_FEE_REFUNDED
                                      : WF_MESSAGE_STANDING_REFUND_WITHDRAWN;
        call.data = json_pack("{s:s s:s* s:s}", "paymentId", id,
                              what == REFUND ? "refundedOn" : "reversedOn", is_dated ? day : NULL,
                              "reason", TEXT_WHY);
    }
    wf_put(call.data, "amountMinor", minor ? json_integer(minor) : NULL);
    wf_put_optional(call.data, "association", application[0] ? "" : page->association);
    return call;
}

/* Sends a correction, and fails if it changed nothing. That happens when someone else has just made the same one. */
static bool correct(struct page *page, struct page_call call)
{
    const struct page_answer *answer = page_act(page, &call);
    if (answer->is_unchanged)
        page_problem(page, NULL, TEXT_TAKEN_FOR_REPEAT);
    return answer->is_ok && !answer->is_unchanged;
}

/* A record that holds too little first gets the whole payment back, because refunds can only be undone together.  A refund
 * then comes from the fee of just that amount, or else from the last fee first. */
static bool make_agree(struct page *page, const json_t *order)
{
    const json_t *fees = json_object_get(order, "fees");
    bool has_too_little = amount_on_record(order) < kept_at_stripe(order);
    const char *recorded_member = has_too_little ? "amountMinor" : "heldMinor";
    FOR_EACH_IN (fee, has_too_little ? fees : NULL) {
        int64_t whole = wf_required_number(fee, "amountMinor");
        bool is_there = wf_flag_in(fee, "isOnRecord");
        if (wf_required_number(fee, "heldMinor") < whole &&
            !correct(page, correction_of(page, order, fee, is_there ? UNDO_REFUNDS : ENTER,
                                         is_there ? 0 : whole)))
            return false;
    }
    int64_t excess = SUM_IN(fee, fees, wf_number_in(fee, recorded_member)) - kept_at_stripe(order);
    const json_t *exact = FIRST_IN(fee, fees, wf_number_in(fee, recorded_member) == excess);
    for (size_t i = json_array_size(fees); excess > 0 && i-- > 0;) {
        const json_t *fee = exact ? exact : json_array_get(fees, i);
        int64_t part = MIN(excess, wf_number_in(fee, recorded_member));
        if (part > 0 && !correct(page, correction_of(page, order, fee, REFUND, part)))
            return false;
        excess -= part;
    }
    return true;
}

/* False if the order is the coordinator's own case, or intake is busy or has not answered. Only intake knows an own
 * case, so this asks with a dry run of a payment of one cent, and ignores any other refusal. */
static bool may_settle(struct page *page, const json_t *order)
{
    struct page_call call =
        correction_of(page, order, json_array_get(json_object_get(order, "fees"), 0), ENTER, 1);
    call.is_dry = call.is_optional = true;
    const struct page_answer *answer = page_act(page, &call);
    if (staff_is_own_case(answer) || answer->reply == WF_REPLY_BUSY)
        page_problem(page, NULL, answer->text);
    return answer->has_come && !page_has_problems(page);
}

static void settle(struct page *page, const json_t *order)
{
    const char *application = wf_text_in(order, "application");
    bool makes_agree = page_field(page, "record")[0] && wf_flag_in(order, "isCompared") &&
                       amount_on_record(order) != kept_at_stripe(order);
    if (!may_settle(page, order))
        return;
    staff_record(page,
                 &(struct staff_record_entry){
                     .what = makes_agree ? TEXT_RECORD_AGREED : TEXT_RECORD_DISMISSED,
                     .about = application[0]
                                  ? page_format(page, "application/%s", application)
                                  : page_format(page, "person/%s", wf_text_in(order, "person"))});
    bool is_done = !makes_agree || make_agree(page, order);
    FOR_EACH_IN (task, json_object_get(order, "tasks")) {
        if (is_done && wf_flag_in(task, "isOpen"))
            is_done = page_act(page, &(struct page_call){.message = WF_MESSAGE_CARD_TASK_SETTLED,
                                                         .to = payer_of(page),
                                                         .data = json_pack("{s:s}", "taskId",
                                                                           wf_text_in(task, "id")),
                                                         .number = (unsigned)task_at})
                          ->is_ok;
    }
    if (is_done)
        page_done(page, page->web.path, makes_agree ? TEXT_RECORDED : TEXT_DISMISSED);
}

static void serve_order(struct page *page)
{
    const json_t *order = open_order(page);
    if (order && page->web.is_post)
        settle(page, order);
    if (order)
        page_show(page, "cards_order.html", TEXT_TITLE_ONE, order_model(page, order));
}

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/cards", READERS, show_month},
    {STAFF_GET, "/A/cards/{}", READERS, serve_order},
    {STAFF_POST, "/A/cards/{}", STAFF_COORDINATOR, serve_order},
    {0},
};
static const struct staff_link links[] = {{STAFF_MORE_LISTS, 25, "/A/cards", TEXT_TITLE, TEXT_HINT},
                                          {0}};

const struct staff_area cards_area = {.routes = routes, .links = links, .today = today};
