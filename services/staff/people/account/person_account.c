/* The account on a person's page: one statement with a running balance.  Its rows come from the account that renewal
 * keeps, and from those of the person's applications ("files"), which intake keeps.  Each row has an amount charged
 * and an amount paid, in minor units.  person_add_account(), at the end, puts them in order. */
#include "people/people.h"

#include "applications/applications.h"
#include "wf_labels.h"

#include "account_texts.def"

/* Rows of one day stay in the order in which they were added. */
static json_t *add_row(json_t *rows, wf_date on, const char *item, int64_t charged, int64_t paid)
{
    json_t *row = json_pack("{s:i s:s s:I s:I}", "on", on, "item", item, "chargedMinor",
                            (json_int_t)charged, "paidMinor", (json_int_t)paid);
    size_t index = json_array_size(rows);
    while (index > 0 && people_int(json_array_get(rows, index - 1), "on") > on)
        index--;
    (void)json_array_insert_new(rows, index, row);
    return row;
}

const char *person_account_item(const char *item)
{
    static const struct wf_value names[] = {{"earlier", TEXT_ROW_EARLIER},
                                            {"renewal", TEXT_ROW_RENEWAL},
                                            {"late-fee", TEXT_ROW_LATE},
                                            {"reinstatement", TEXT_ROW_REINSTATEMENT},
                                            {"waiver", TEXT_ROW_WAIVER},
                                            {"surcharge", TEXT_ROW_SURCHARGE},
                                            {"refund", TEXT_ROW_REFUND},
                                            {"given-back", TEXT_ROW_GIVEN_BACK},
                                            {"gift", TEXT_ROW_GIFT},
                                            {"set-aside", TEXT_ROW_SET_ASIDE},
                                            {"earlier-renewal", TEXT_ROW_EARLIER_RENEWAL},
                                            {NULL, NULL}};
    return staff_look_up(names, item);
}

/* Completes the model's payments, which are in the order of the person's. */
static void add_payments(struct page *page, json_t *model, const json_t *person)
{
    const json_t *payments = json_object_get(person, "payments");
    json_t *earlier = staff_put_list(model, "earlier_payments");
    for (size_t i = 0; i < json_array_size(payments); i++) {
        const json_t *payment = json_array_get(payments, i);
        const char *number = wf_text_in(payment, "reference");
        json_t *shown = json_array_get(json_object_get(model, "payments"), i);
        wf_put_text(shown, "check_name",
                    number[0] ? page_format_text(page, TEXT_ROW_CHECK, {"number", number}) : "");
        if (wf_number_in(payment, "left") > 0 && !json_object_get(model, "left_entry"))
            wf_put_text(model, "left_entry", wf_text_in(payment, "id"));
        if (i > 0)
            (void)json_array_append(earlier, shown);
    }
    wf_put_flag(model, "has_freed", staff_find(payments, "isFreed", json_true()) != NULL);
}

static void add_entry(json_t *rows, json_t *model, const json_t *entry)
{
    const json_t *payments = json_object_get(model, "payments");
    json_t *payment = staff_find(payments, "entry", json_object_get(entry, "paymentId"));
    const char *name = person_account_item(wf_text_in(entry, "item")),
               *check = wf_text_in(payment, "check_name");
    if (!name)
        name = check[0]                            ? check
               : wf_flag_in(payment, "is_by_card") ? TEXT_ROW_CARD
                                                   : TEXT_ROW_PAYMENT;
    json_t *row =
        add_row(rows, people_int(entry, "on"), name, wf_required_number(entry, "chargedMinor"),
                wf_required_number(entry, "paidMinor"));
    wf_put_flag(row, "is_bounce", staff_is(entry, "item", "returned"));
    wf_put_text(row, "fund", wf_text_in(entry, "fund"));
    if (staff_is(entry, "item", "gift"))
        wf_put_flag(model, "has_gift", true);
    if (staff_is(entry, "item", "payment") && payment == json_array_get(payments, 0))
        (void)json_object_set(row, "newest", payment);
}

const char *person_file_item(struct page *page, const json_t *entry)
{
    static const struct wf_value names[] = {{"payment", TEXT_ROW_PAYMENT},
                                            {"returned", TEXT_ROW_RETURNED},
                                            {"overpaid", TEXT_ROW_OVERPAID},
                                            {"not-collected", TEXT_ROW_NOT_COLLECTED},
                                            {NULL, NULL}};
    const char *item = wf_text_in(entry, "item"), *name = staff_look_up(names, item),
               *fee = wf_label("requirement", wf_text_in(entry, "requirement"), "");
    if (staff_is(entry, "item", "fee"))
        return fee;
    if (staff_is(entry, "item", "scholarship"))
        return page_format_text(page, TEXT_ROW_SCHOLARSHIP, {"fee", fee});
    return name ? name : person_account_item(item);
}

static void add_file(struct page *page, json_t *rows, const json_t *file)
{
    /* Intake refuses to show staff their own application, so this question may fail. */
    const json_t *evidence = applications_try(page, wf_text_in(file, "id"), "evidence", 0)->json;
    const json_t *entries = json_object_get(json_object_get(evidence, "account"), "entries");
    FOR_EACH_IN (entry, entries) {
        const char *name =
            page_format_text(page, TEXT_ROW_OF_FILE, {"item", person_file_item(page, entry)});
        json_t *row =
            add_row(rows, people_int(entry, "on"), name, wf_required_number(entry, "chargedMinor"),
                    wf_required_number(entry, "paidMinor"));
        wf_put_text(row, "fund", wf_text_in(entry, "fund"));
    }
}

static const char *signed_money(struct page *page, int64_t minor)
{
    return minor ? page_format(page, "%s%s", minor < 0 ? "−" : "", staff_money(page, ABS(minor)))
                 : "";
}

static const char *balance_words(struct page *page, int64_t balance)
{
    const char *amount = staff_money(page, ABS(balance));
    return balance ? page_format_text(page, balance > 0 ? TEXT_BALANCE_OWED : TEXT_BALANCE_CREDIT,
                                      {"amount", amount})
                   : amount;
}

/* The date of the newest payment, if that date alone makes a late fee owed: the form came in time, the payment came
 * after the due date and was not returned, and money is still owed.  Otherwise "". */
static const char *late_payment(struct page *page, const json_t *person)
{
    const json_t *account = json_object_get(person, "account"),
                 *entries = json_object_get(account, "entries"),
                 *due_endorsement =
                     staff_find(json_object_get(person, "endorsements"), "isDue", json_true()),
                 *newest_payment = json_array_get(json_object_get(person, "payments"), 0);
    wf_date due = people_int(person, "due"), opens = people_int(person, "opensOn");
    bool has_late_fee =
        ANY_IN(one, entries, staff_is(one, "item", "late-fee") && people_int(one, "due") >= opens);
    return has_late_fee && wf_required_number(account, "owedMinor") > 0 &&
                   people_int(due_endorsement, "formOn") >= opens &&
                   people_int(due_endorsement, "formOn") <= due && due != 0 &&
                   people_int(newest_payment, "on") > due &&
                   people_int(newest_payment, "returnedOn") == 0
               ? people_day(page, newest_payment, "on")
               : "";
}

/* The values of people_money_notes.html.  A debt for a return has a sentence of its own. */
static void add_notes(struct page *page, json_t *model, const json_t *person)
{
    const json_t *account = json_object_get(person, "account"),
                 *note = json_object_get(person, "feeNote");
    int64_t of_return = wf_number_in(person, "returnFeeRemoved");
    wf_put_text(model, "money_left", signed_money(page, wf_number_in(person, "moneyLeft")));
    wf_put_flag(model, "is_paid_twice", wf_flag_in(person, "isPaidTwice"));
    wf_put_text(model, "late_payment", late_payment(page, person));
    wf_put_text(model, "return_fee", signed_money(page, of_return));
    wf_put_text(model, "old_debt",
                signed_money(page, MAX(0, wf_required_number(account, "debtMinor") - of_return)));
    wf_put_flag(model, "has_credit", wf_required_number(account, "creditMinor") > 0);
    if (note)
        wf_put(model, "fee_note",
               json_pack("{s:s s:s s:b s:b}", "day", people_day(page, note, "on"), "amount",
                         staff_money(page, wf_required_number(note, "amount")), "was_refused",
                         wf_flag_in(note, "isRefused"), "is_of_refund",
                         wf_flag_in(note, "isOfRefund")));
}

void person_add_account(struct page *page, json_t *model, const json_t *person)
{
    const json_t *entries = json_object_get(json_object_get(person, "account"), "entries"),
                 *files = json_object_get(model, "files");
    json_t *rows = staff_put_list(model, "statement");
    int64_t balance = 0;
    add_payments(page, model, person);
    add_notes(page, model, person);
    FOR_EACH_IN (file, files)
        add_file(page, rows, file);
    FOR_EACH_IN (entry, entries)
        add_entry(rows, model, entry);
    FOR_EACH_IN (row, rows) {
        wf_date on = people_int(row, "on");
        balance += wf_required_number(row, "chargedMinor") - wf_required_number(row, "paidMinor");
        wf_put_text(row, "date", on > 1 ? people_short_day(page, on) : "");
        wf_put_text(row, "charged", signed_money(page, wf_required_number(row, "chargedMinor")));
        wf_put_text(row, "paid", signed_money(page, wf_required_number(row, "paidMinor")));
        wf_put_text(row, "balance", balance_words(page, balance));
    }
    wf_put_text(model, "balance", json_array_size(rows) > 0 ? balance_words(page, balance) : "");
}
