/* Whether a row of payments is money that came in and stayed. */
#include "import_reading.h"

#include <string.h>

#include "import_reading_texts.def"
#include "import_row_texts.def"

static const char *currency_of(const struct import_reading *reading)
{
    const struct import_answers *answers = reading->answers;
    return answers->policy ? wf_policy_edition(answers->policy, answers->today)->currency : "USD";
}

/* "-25.00", "$-25", and an accountant's "(25.00)". */
static bool is_negative(const char *amount)
{
    const char *sign = amount + strspn(amount, "USAD$ ");
    return (*sign == '-' || *sign == '(' || g_str_has_prefix(sign, "−")) &&
           strpbrk(sign, "123456789");
}

static bool is_zero(const char *amount)
{
    return strchr(amount, '0') && !amount[strspn(amount, "0.,$ ")];
}

/* PayPal lists a refund as a row of its own, and may still call the payment completed. */
void import_payments_survey(struct import_reading *reading)
{
    const struct wf_table *table = reading->table;
    for (size_t row = reading->list->header + 1; row < wf_table_rows(table); row++) {
        if (!is_negative(import_cell(reading, row, IMPORT_AMOUNT)))
            continue;
        for (size_t place = 0; place < wf_table_cells(table, row); place++)
            (void)g_hash_table_insert(reading->returns,
                                      g_ascii_strdown(wf_table_cell(table, row, place), -1),
                                      GUINT_TO_POINTER(wf_table_row_number(table, row)));
    }
}

static void judge_returns(const struct import_reading *reading, struct import_row *row)
{
    static const enum import_column columns[] = {IMPORT_TITLE, IMPORT_EMAIL, IMPORT_NAME,
                                                 IMPORT_LAST};
    unsigned back = 0;
    for (size_t i = 0; !back && i < G_N_ELEMENTS(columns); i++) {
        g_autofree char *text = g_ascii_strdown(import_cell(reading, row->place, columns[i]), -1);
        back = *text ? GPOINTER_TO_UINT(g_hash_table_lookup(reading->returns, text)) : 0;
    }
    if (back)
        (void)import_confirm(
            reading, row, "payment-returned",
            import_say(reading->list, "row {{row}} returned", {"row", wf_number(row->number)}),
            import_say(reading->list, TEXT_RETURNED, {"row", wf_number(back)}));
}

/* True if the row says that some of it went back. */
static bool read_refund(const struct import_reading *reading, struct import_row *row)
{
    const char *text = import_cell(reading, row->place, IMPORT_REFUND),
               *heading = import_heading(reading, IMPORT_REFUND);
    g_autofree char *words = import_words(text);
    int32_t back = import_hundredths(text + (*text == '-'));
    if (!*text || strcmp(text, "-") == 0 || is_zero(text) ||
        import_rank(words, "no|n|false|none|na"))
        return false;
    const char *seen = import_say(reading->list, TEXT_COLUMN_SAYS, {"column", heading},
                                  {"text", import_short(reading->list, text, 200)});
    if ((back && back >= row->hundredths) || import_rank(words, "yes|y|true|refunded"))
        import_leave_out(row, seen);
    else
        (void)import_confirm(reading, row, "refund-unclear", import_form(reading, heading, text),
                             seen);
    return true;
}

static void read_currency(const struct import_reading *reading, struct import_row *row)
{
    const char *text = import_cell(reading, row->place, IMPORT_CURRENCY);
    if (!*text || strcmp(text, "$") == 0 || g_ascii_strcasecmp(text, currency_of(reading)) == 0)
        return;
    const char *seen = import_say(reading->list, TEXT_OTHER_CURRENCY,
                                  {"text", import_short(reading->list, text, 40)},
                                  {"currency", currency_of(reading)});
    if (strlen(text) == 3 && !strchr(text, '$'))
        import_leave_out(row, seen);
    else
        (void)import_confirm(reading, row, "currency-unclear",
                             import_form(reading, import_heading(reading, IMPORT_CURRENCY), text),
                             seen);
}

/* The association's own currency may stand beside the number, as "USD" or "US$".  Any other makes it no amount. */
static int32_t amount_of(const struct import_reading *reading, const char *text)
{
    const char *currency = currency_of(reading);
    g_autoptr(GString) rest = g_string_new(text);
    (void)g_string_replace(rest, currency, "", 1);
    (void)g_string_replace(rest, strcmp(currency, "AUD") == 0 ? "A$" : "US$", "", 1);
    return strpbrk(rest->str, "USA") ? 0 : import_hundredths(rest->str);
}

/* "-25.00" and "(25.00)" without their signs. */
static int32_t size_of(const struct import_reading *reading, const char *text)
{
    g_autoptr(GString) rest = g_string_new(text);
    for (const char *const *sign = (const char *const[]){"-", "−", "(", ")", NULL}; *sign; sign++)
        (void)g_string_replace(rest, *sign, "", 1);
    return amount_of(reading, rest->str);
}

/* In PayPal's row of a refund, the sender is the association. */
static void read_receiver(const struct import_reading *reading, struct import_row *row)
{
    for (size_t place = 0; place < wf_table_cells(reading->table, row->place); place++) {
        g_autofree char *heading =
            import_words(wf_table_cell(reading->table, reading->list->header, place));
        if (import_rank(heading, "toemailaddress|toemail"))
            row->email = wf_table_cell(reading->table, row->place, place);
    }
}

/* A failed attempt is not among these, since it often comes just before a payment that is good. */
static bool says_returned(const struct import_reading *reading, const struct import_row *row)
{
    for (size_t place = 0; place < wf_table_cells(reading->table, row->place); place++) {
        g_autofree char *words = import_words(wf_table_cell(reading->table, row->place, place));
        if (import_has_any(words, "refund|refunded|reversal|reversed|returned|bounced|nsf|"
                                  "chargeback|dispute|disputed|void|voided"))
            return true;
    }
    return false;
}

/* An invoice has its date and amount before anyone pays it. */
static void judge_invoice(const struct import_reading *reading, struct import_row *row)
{
    g_autofree char *date = import_words(import_heading(reading, IMPORT_DATE)),
                    *amount = import_words(import_heading(reading, IMPORT_AMOUNT));
    if ((import_has_any(date, "invoice") || import_has_any(amount, "invoice")) &&
        !import_has_any(amount, "paid|received") && reading->list->columns[IMPORT_PAID] < 0 &&
        !*import_cell(reading, row->place, IMPORT_STATUS) && !import_has_balance(reading, row))
        (void)import_confirm(reading, row, "status-unclear", "invoices", TEXT_ONLY_INVOICED);
}

void import_payment_read(struct import_reading *reading, struct import_row *row)
{
    const char *text = import_amount_cell(reading, row);
    row->hundredths = is_negative(text) ? size_of(reading, text) : amount_of(reading, text);
    if (is_negative(text) || is_zero(text))
        import_leave_out(row, is_zero(text) ? TEXT_OUT_NOTHING_PAID : TEXT_OUT_NEGATIVE);
    else if (!row->hundredths)
        import_ask_cell(reading, row, IMPORT_AMOUNT, "number-invalid", TEXT_CORRECT_CELL,
                        import_say(reading->list, TEXT_BAD_NUMBER,
                                   {"text", import_short(reading->list, text, 200)}));
    read_currency(reading, row);
    bool is_refunded = read_refund(reading, row), is_fee = import_purpose_read(reading, row);
    judge_returns(reading, row);
    judge_invoice(reading, row);
    import_status_read(reading, row);
    if (row->is_left_out && row->title[0])
        row->fate = IMPORT_UNPAID;
    if (is_fee && is_negative(text)) {
        row->fate = IMPORT_PAID_BACK;
        read_receiver(reading, row);
    } else if (is_fee && (row->is_left_out || row->questions) &&
               (is_refunded || says_returned(reading, row))) {
        row->fate = IMPORT_RETURNED;
    }
}
