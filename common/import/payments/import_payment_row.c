/* Reads the amount of a row in an imported list of payments, and decides whether it is money that came in and stayed.
 * Exports of banks and card processors also have refunds, debits, unpaid invoices, and other currencies; such a row is
 * left out or becomes a question for the coordinator.
 *
 * import_payments_survey() runs before the rows are read, and collects the "paybacks": rows that take money back from a
 * payment that they name by its ID.  import_payment_read() then reads one row.  Refunds that name no ID are matched in
 * import_refunds_in_list.c. */
#include "import_reading.h"

#include "wf_payment.h"

#include <string.h>

#include "import_reading_texts.def"
#include "import_row_texts.def"

static const char *currency_of(const struct import_reading *reading)
{
    const struct import_answers *answers = reading->answers;
    return answers->policy ? wf_policy_edition(answers->policy, answers->today)->currency : "USD";
}

/* "-25.00", "$-25", a bank's "25.00-", and an accountant's "(25.00)". */
static bool is_negative(const char *amount)
{
    const char *sign = amount + strspn(amount, "USAD$ ");
    return (*sign == '-' || *sign == '(' || g_str_has_prefix(sign, "−") ||
            g_str_has_suffix(sign, "-")) &&
           strpbrk(sign, "123456789");
}

/* The index of a cell that marks the row as a debit, or -1.  A bank may give every amount without a sign, and its
 * direction in a column.  "Debit" can also be the payer's card. */
static int32_t debit_column(const struct import_reading *reading, size_t row)
{
    for (size_t index = 0; index < wf_table_cells(reading->table, row); index++) {
        const char *text = wf_table_cell(reading->table, row, index);
        g_autofree char *words = import_words(text);
        g_autofree char *heading =
            import_words(wf_table_cell(reading->table, reading->list->header, index));
        bool names_card = import_has_any(heading, "card|funding|method|tender") ||
                          import_has_any(words, "debit card");
        /* Under a heading such as "Debit", any value but zero or "credit" counts. Elsewhere the cell must say so
         * itself. */
        if (import_has_any(heading, "debit|debits|withdrawal|withdrawals|paid out|money out")
                ? !import_rank(words, "credit|c|cr|crdt") && strspn(text, "0.,$- ") < strlen(text)
                : !names_card && !strchr(text, '@') &&
                      import_has_any(words, "debit|debited|dbit|outgoing|outflow|payout|paid out|"
                                            "money out|expense"))
            return (int32_t)index;
    }
    return -1;
}

static bool is_zero(const char *amount)
{
    return strchr(amount, '0') && !amount[strspn(amount, "0.,$ ")];
}

struct wf_typed import_amount_of(const struct import_reading *reading, const char *text)
{
    return wf_typed_amount(text, (struct wf_plausible_amount){.currency = currency_of(reading)},
                           NULL);
}

/* Cents must be a whole number, also where a spreadsheet has made "$4,500.00" of it.  0: the text is no amount. */
static int32_t amount_of(const struct import_reading *reading, const char *text)
{
    size_t digits = strspn(text, "0123456789");
    if (reading->is_in_cents && digits <= 6 && !text[digits])
        return (int32_t)g_ascii_strtoll(text, NULL, 10);
    int32_t amount = import_amount_of(reading, text).hundredths;
    return !reading->is_in_cents ? amount : amount % 100 == 0 ? amount / 100 : 0;
}

/* "-25.00" and "(25.00)" without their signs. */
static int32_t unsigned_amount(const struct import_reading *reading, const char *text)
{
    g_autoptr(GString) rest = g_string_new(text);
    for (const char *const *sign = (const char *const[]){"-", "−", "(", ")", NULL}; *sign; sign++)
        (void)g_string_replace(rest, *sign, "", 1);
    return amount_of(reading, rest->str);
}

/* The ID of the payment that a row is about, if the list gives payments their IDs, or "". */
static const char *reference_of(const struct import_reading *reading, size_t row)
{
    return reading->reference < 0 ? ""
                                  : wf_table_cell(reading->table, row, (size_t)reading->reference);
}

/* Whether the row is a completed refund. A hold is negative too, and a refund can fail. */
static bool is_sure_refund(const struct import_reading *reading, size_t row)
{
    const char *status = import_cell(reading, row, IMPORT_STATUS);
    bool names_refund = false;
    for (size_t index = 0; index < wf_table_cells(reading->table, row); index++) {
        g_autofree char *words = import_words(wf_table_cell(reading->table, row, index));
        names_refund |= import_has_any(words, "refund");
    }
    const struct import_row blank = import_row_new(0);
    return names_refund && (!*status || import_status_agrees(status, &blank, IMPORT_PAYMENTS));
}

static struct import_payback *payback_of(const struct import_reading *reading, const char *id)
{
    return *id ? g_hash_table_lookup(reading->paybacks, id) : NULL;
}

int32_t import_size_of(const struct import_reading *reading, const struct import_row *row)
{
    return unsigned_amount(reading, import_amount_cell(reading, row));
}

bool import_is_matched_refund(const struct import_reading *reading, const struct import_row *row)
{
    return payback_of(reading, row->title) ||
           (is_negative(import_amount_cell(reading, row)) && *reference_of(reading, row->index));
}

bool import_has_transactions(const struct wf_table *table, const struct import_list *list)
{
    int32_t index = list->columns[IMPORT_TITLE];
    g_autofree char *heading =
        import_words(index < 0 ? "" : wf_table_cell(table, list->header, (size_t)index));
    return import_has_any(heading, "id|transaction");
}

static void add_payback(struct import_reading *reading, size_t row)
{
    const char *id = reference_of(reading, row);
    if (!payback_of(reading, id))
        (void)g_hash_table_insert(reading->paybacks, g_strdup(id),
                                  g_new0(struct import_payback, 1));
    struct import_payback *back = payback_of(reading, id);
    back->row = wf_table_row_number(reading->table, row);
    if (is_sure_refund(reading, row))
        back->refunded += unsigned_amount(reading, import_cell(reading, row, IMPORT_AMOUNT));
}

/* Reads the answer about cents, finds the column in which a refund names its payment, and collects the paybacks.
 * PayPal lists a refund as a row of its own, and may still call the payment completed. */
void import_payments_survey(struct import_reading *reading)
{
    const struct import_question unit = {
        .code = "unit-unclear", .about = IMPORT_AMOUNTS_UNIT, .text = TEXT_WHICH_MONEY};
    reading->is_in_cents = g_strcmp0(import_answer_or_last(reading, &unit), "cents") == 0;
    if (reading->is_in_cents)
        import_remember(reading, &unit, "cents", TEXT_ARE_CENTS);
    const struct wf_table *table = reading->table;
    size_t header = reading->list->header;
    reading->reference = -1;
    for (size_t index = 0;
         reading->list->columns[IMPORT_TITLE] >= 0 && index < wf_table_cells(table, header);
         index++) {
        g_autofree char *words = import_words(wf_table_cell(table, header, index));
        if (import_rank(words, "referencetxnid|referencetransactionid"))
            reading->reference = (int32_t)index;
    }
    for (size_t row = header + 1; row < wf_table_rows(table); row++) {
        if (*reference_of(reading, row) && (is_negative(import_cell(reading, row, IMPORT_AMOUNT)) ||
                                            debit_column(reading, row) >= 0))
            add_payback(reading, row);
    }
    for (size_t row = header + 1; row < wf_table_rows(table); row++) {
        struct import_payback *back = payback_of(reading, import_cell(reading, row, IMPORT_TITLE));
        if (back)
            back->is_listed = true;
    }
}

/* True if a row takes money back from this very payment.  Those that only may are left to import_paybacks_judge(). */
static bool judge_returns(const struct import_reading *reading, struct import_row *row)
{
    const struct import_payback *own = payback_of(reading, row->title);
    if (!own)
        return false;
    row->paid_back_in = is_negative(import_amount_cell(reading, row)) ? 0 : own->row;
    if (row->hundredths && own->refunded >= row->hundredths)
        import_leave_out(row, import_format_text(reading->list, TEXT_PAID_BACK_IN,
                                                 {"row", wf_number(own->row)}));
    else
        (void)import_confirm(
            reading, row, "payment-returned",
            import_format_text(reading->list, "row {{row}} returned",
                               {"row", wf_number(row->number)}),
            import_format_text(reading->list, TEXT_PARTLY_PAID_BACK, {"row", wf_number(own->row)}));
    return true;
}

bool import_is_outgoing(const struct import_reading *reading, const struct import_row *row)
{
    return is_negative(import_amount_cell(reading, row)) || debit_column(reading, row->index) >= 0;
}

/* True if the row says that some of it went back. */
static bool read_refund(const struct import_reading *reading, struct import_row *row)
{
    const char *text = import_cell(reading, row->index, IMPORT_REFUND),
               *heading = import_heading(reading, IMPORT_REFUND);
    g_autofree char *words = import_words(text);
    int32_t back = amount_of(reading, text + (*text == '-'));
    if (!*text || strcmp(text, "-") == 0 || is_zero(text) ||
        import_rank(words, "no|n|false|none|na"))
        return false;
    const char *seen = import_format_text(reading->list, TEXT_COLUMN_SAYS, {"column", heading},
                                          {"text", import_short(reading->list, text, 200)});
    if ((back && back >= row->hundredths) || import_rank(words, "yes|y|true|refunded"))
        import_leave_out(row, seen);
    else
        (void)import_confirm(reading, row, "refund-unclear", import_form(reading, heading, text),
                             import_format_text(reading->list, TEXT_PART_REFUND, {"seen", seen}));
    return true;
}

/* Reads a column of dues, and asks whether they are part of the amount, are to be added to it, or are separate.
 * Nothing in a list shows which. */
static void read_set_aside(const struct import_reading *reading, struct import_row *row)
{
    const char *text = import_cell(reading, row->index, IMPORT_SET_ASIDE),
               *heading = import_heading(reading, IMPORT_SET_ASIDE);
    if (!*text || strcmp(text, "-") == 0 || is_zero(text) || row->is_left_out || !row->hundredths)
        return;
    int32_t dues = amount_of(reading, text);
    if (!dues) {
        import_note_judge(reading, row, heading, text);
        return;
    }
    const char *answer = import_choose(
        reading, row,
        &(struct import_question){
            .code = "dues-unclear",
            .about = import_shape(reading, heading, "amounts"),
            .text = import_format_text(reading->list, TEXT_ARE_DUES_IN, {"dues", heading},
                                       {"amount", import_heading(reading, IMPORT_AMOUNT)}),
            .choices = {{"included", TEXT_DUES_ARE_IN},
                        {"added", TEXT_DUES_ARE_ADDED},
                        {"separate", TEXT_DUES_ARE_APART}}});
    if (g_strcmp0(answer, "added") == 0)
        row->hundredths += dues;
    else if (g_strcmp0(answer, "included") != 0)
        return;
    if (dues == row->hundredths)
        import_leave_out(row,
                         import_format_text(reading->list, TEXT_OTHER_PURPOSE, {"text", heading}));
    else if (dues > row->hundredths)
        import_ask_cell(reading, row, IMPORT_SET_ASIDE, "number-invalid", TEXT_CORRECT_CELL,
                        import_format_text(reading->list, TEXT_BAD_DUES,
                                           {"text", import_short(reading->list, text, 200)}));
    else
        row->set_aside = dues;
}

/* The method of a cell that says nothing else, or 0. */
static int32_t method_in(const char *text)
{
    static const char *const methods[] = {
        [WF_METHOD_CHECK] = "check|cheque",
        [WF_METHOD_CASH] = "cash",
        [WF_METHOD_TRANSFER] = "ach|eft|wire|transfer|banktransfer|wiretransfer",
        [WF_METHOD_CARD] = "card|creditcard|debitcard|paypal|stripe|square|online"};
    g_autofree char *words = import_words(text);
    for (int32_t method = WF_METHOD_CHECK; method < (int32_t)G_N_ELEMENTS(methods); method++) {
        if (import_rank(words, methods[method]))
            return method;
    }
    return 0;
}

void import_methods_survey(struct import_reading *reading)
{
    const struct wf_table *table = reading->table;
    size_t header = reading->list->header;
    for (size_t column = 0; column < wf_table_cells(table, header); column++) {
        g_autofree char *heading = import_words(wf_table_cell(table, header, column));
        if (!import_has_any(heading, "method|tender|payment type|paid by|paid with"))
            continue;
        for (size_t row = header + 1; !reading->methods && row < wf_table_rows(table); row++)
            reading->methods = method_in(wf_table_cell(table, row, column)) ? column + 1 : 0;
    }
}

static void read_method(const struct import_reading *reading, struct import_row *row)
{
    row->method = reading->methods
                      ? method_in(wf_table_cell(reading->table, row->index, reading->methods - 1))
                      : 0;
    if (!row->method && row->has_check_number && strpbrk(row->title, "0123456789"))
        row->method = WF_METHOD_CHECK;
}

static void read_currency(const struct import_reading *reading, struct import_row *row)
{
    const char *text = import_cell(reading, row->index, IMPORT_CURRENCY);
    if (!*text || strcmp(text, "$") == 0 || g_ascii_strcasecmp(text, currency_of(reading)) == 0)
        return;
    const char *seen = import_format_text(reading->list, TEXT_OTHER_CURRENCY,
                                          {"text", import_short(reading->list, text, 40)},
                                          {"currency", currency_of(reading)});
    if (strlen(text) == 3 && !strchr(text, '$'))
        import_leave_out(row, seen);
    else
        (void)import_confirm(reading, row, "currency-unclear",
                             import_form(reading, import_heading(reading, IMPORT_CURRENCY), text),
                             seen);
}

static bool asks_for_money(const struct import_reading *reading, const struct import_row *row)
{
    bool does = false;
    for (size_t index = 0; index < wf_table_cells(reading->table, row->index); index++) {
        g_autofree char *words = import_words(wf_table_cell(reading->table, row->index, index));
        does |= import_rank(words, "invoicesent|requestsent") != 0;
    }
    return does;
}

/* Takes the person's address from "To Email". In PayPal's refunds and invoices, the sender is the
 * association. */
static void read_receiver(const struct import_reading *reading, struct import_row *row)
{
    for (size_t index = 0; index < wf_table_cells(reading->table, row->index); index++) {
        g_autofree char *heading =
            import_words(wf_table_cell(reading->table, reading->list->header, index));
        if (import_rank(heading, "toemailaddress|toemail"))
            row->email = wf_table_cell(reading->table, row->index, index);
    }
}

/* Asks about a row if the headings speak of invoices and nothing says that it was paid. An invoice has its date
 * and amount before anyone pays it. */
static void judge_invoice(const struct import_reading *reading, struct import_row *row)
{
    g_autofree char *date = import_words(import_heading(reading, IMPORT_DATE)),
                    *amount = import_words(import_heading(reading, IMPORT_AMOUNT));
    if ((import_has_any(date, "invoice") || import_has_any(amount, "invoice")) &&
        !import_has_any(amount, "paid|received") && reading->list->columns[IMPORT_PAID] < 0 &&
        !*import_cell(reading, row->index, IMPORT_STATUS) && !import_has_balance(reading, row))
        (void)import_confirm(reading, row, "status-unclear", "invoices", TEXT_ONLY_INVOICED);
}

static void judge_debit(const struct import_reading *reading, struct import_row *row)
{
    int32_t index = row->is_left_out || row->questions ? -1 : debit_column(reading, row->index);
    if (index < 0)
        return;
    const char *heading = import_column_title(reading->table, reading->list, (size_t)index),
               *text = wf_table_cell(reading->table, row->index, (size_t)index);
    (void)import_choose(
        reading, row,
        &(struct import_question){.code = "status-unclear",
                                  .scope = "debit",
                                  .about = import_form(reading, heading, text),
                                  .text = import_format_text(
                                      reading->list, TEXT_MAY_BE_DEBIT,
                                      {"seen", import_format_column_quote(reading, heading, text)}),
                                  .choices = {{"import", TEXT_DO_IMPORT}}});
}

/* Whether the amount is plausible is judged once its fee is known. */
static void judge_amount_and_number(const struct import_reading *reading, struct import_row *row)
{
    struct wf_typed amount = import_amount_of(reading, ""),
                    number = wf_typed_check_number(row->title, NULL);
    if (!row->hundredths)
        import_take(reading, row, IMPORT_AMOUNT, "number-invalid", "", &amount);
    /* A longer reference is only left off the payment. */
    if (row->has_check_number && number.verdict == WF_TYPED_QUESTION)
        import_take(reading, row, IMPORT_TITLE, "number-invalid", "check {{value}}", &number);
}

void import_payment_read(struct import_reading *reading, struct import_row *row)
{
    const char *text = import_amount_cell(reading, row);
    row->hundredths = is_negative(text) ? unsigned_amount(reading, text) : amount_of(reading, text);
    if (is_negative(text) || is_zero(text) || (!*text && debit_column(reading, row->index) >= 0))
        import_leave_out(row, is_zero(text) ? TEXT_OUT_NOTHING_PAID : TEXT_OUT_NEGATIVE);
    else
        judge_amount_and_number(reading, row);
    read_currency(reading, row);
    read_method(reading, row);
    bool is_refunded = read_refund(reading, row), is_fee = import_purpose_read(reading, row);
    is_refunded |= judge_returns(reading, row);
    judge_invoice(reading, row);
    import_status_read(reading, row);
    judge_debit(reading, row);
    read_set_aside(reading, row);
    if (row->is_left_out && row->title[0])
        row->fate = IMPORT_UNPAID;
    const struct import_payback *back = payback_of(reading, reference_of(reading, row->index));
    if (is_negative(text) && back && back->is_listed) {
        row->fate = IMPORT_KEPT; /* the payment's own row says what is on record */
    } else if (is_fee && is_negative(text)) {
        row->fate = IMPORT_PAID_BACK;
        read_receiver(reading, row);
    } else if (is_fee && (row->is_left_out || row->questions) &&
               (is_refunded || row->mentions_refund)) {
        row->fate = IMPORT_RETURNED;
    }
    if (asks_for_money(reading, row))
        read_receiver(reading, row);
}
