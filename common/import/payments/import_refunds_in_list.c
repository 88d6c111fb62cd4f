/* Finds the payments of an imported list that another row of the same list takes back.  A treasurer often writes a
 * return as a second row with the same amount and no sign.  The first row then looks as good as any, so it can be
 * judged only when all rows are read.
 *
 * import_paybacks_judge() indexes the payments by person, reference, and amount, and looks up each row or footnote that
 * may be a return.  In the code, `paid` is the payment and `back` the return.  The payment is left out if the match is
 * certain, and is otherwise a question for the coordinator. */
#include "import_reading.h"

#include "wf_email.h"
#include "wf_payment.h"

#include <string.h>

#include "import_reading_texts.def"

#define FAILED "failed|declined|denied|rejected|canceled|cancelled"
#define SURELY_BACK "refunded|reversed|returned|bounced|void|voided|chargeback"
/* Words that say that money went back. FAILED is not among them, since a failed attempt often comes
 * just before a good payment. */
static const char back_words[] = SURELY_BACK
    "|refund|refunds|reversal|reversals|returns|bounce|nsf|chargebacks|charge back|charged back|"
    "dispute|disputes|disputed|voids|insufficient|dishonored|dishonoured|stop payment|stopped|"
    "sent back|paid back|reimbursed|reimbursement|return item|ach return|check return|credit memo|"
    "reembolso|devuelto";

static bool names_return(const char *text)
{
    g_autofree char *words = import_words(text);
    return (!strchr(text, '@') || strchr(text, ' ')) &&
           (import_has_any(words, back_words) || import_rank(words, "return"));
}

/* Counts the row's cells that speak of a return, or that hold anything but zero or "no" under a heading that does. */
static unsigned count_refund_cells(const struct import_reading *reading, size_t row)
{
    unsigned count = 0;
    for (size_t index = 0; index < wf_table_cells(reading->table, row); index++) {
        const char *text = wf_table_cell(reading->table, row, index);
        if (!text[strspn(text, "0.,$- ")])
            continue;
        g_autofree char *words = import_words(text);
        count += names_return(text) ||
                 (!import_rank(words, "no|n|false|none|na") &&
                  names_return(wf_table_cell(reading->table, reading->list->header, index)));
    }
    return count;
}

/* A status that we do not know, such as "Rtn", may be a bank's word for it. */
static bool is_unknown_status(const char *status)
{
    g_autofree char *words = import_words(status);
    return strpbrk(words, "abcdefghijklmnopqrstuvwxyz") &&
           !import_is_status(status, IMPORT_PAYMENTS) && !import_has_any(words, FAILED) &&
           !import_rank(words, "yes|y|x|ok|no|n|na|due");
}

static bool is_called_return(const struct import_reading *reading, const struct import_row *row)
{
    return count_refund_cells(reading, row->index) > 0 ||
           names_return(wf_table_comment(reading->table, row->index)) ||
           is_unknown_status(import_cell(reading, row->index, IMPORT_STATUS));
}

bool import_mentions_refund(const struct import_reading *reading, const struct import_row *row)
{
    return (reading->section && names_return(reading->section)) || is_called_return(reading, row) ||
           import_is_outgoing(reading, row);
}

/* ---- the payments that a row can be about ---- */

/* Adds the key "<sort> <text>", unless the text is blank. Frees `text`. */
static void add_key(GPtrArray *keys, const char *sort, char *text)
{
    if (text[strspn(text, " ")])
        g_ptr_array_add(keys, g_strconcat(sort, " ", text, NULL));
    g_free(text);
}

static void add_reference(GPtrArray *keys, const char *text)
{
    add_key(keys, "reference", import_words(wf_check_number_bare(text)));
}

static GPtrArray *keys_of_person(const struct import_row *row)
{
    GPtrArray *keys = g_ptr_array_new_with_free_func(g_free);
    add_key(keys, "name", import_name_key(row->name));
    add_key(keys, "name", import_name_key(row->meant_for ? row->meant_for : ""));
    add_key(keys, "email", wf_email_key(row->email));
    add_key(keys, "id", g_ascii_strdown(row->given_id, -1));
    return keys;
}

/* A reference may stand in any cell, or among its words: "check 300 bounced". */
static GPtrArray *keys_of_references(const struct import_reading *reading, size_t row)
{
    GPtrArray *keys = g_ptr_array_new_with_free_func(g_free);
    const int32_t *at = reading->list->columns;
    for (int32_t index = 0; (size_t)index < wf_table_cells(reading->table, row); index++) {
        const char *text = wf_table_cell(reading->table, row, (size_t)index);
        if (index == at[IMPORT_AMOUNT] || index == at[IMPORT_DATE] || index == at[IMPORT_ID])
            continue;
        g_auto(GStrv) each = g_strsplit_set(text, " #,;:()", 0);
        add_reference(keys, text);
        for (char **word = each; *word; word++)
            add_reference(keys, *word);
    }
    return keys;
}

/* Each word of a name.  Initials say too little. */
static void add_words(GPtrArray *keys, const char *text)
{
    g_autofree char *words = import_words(text);
    g_auto(GStrv) each = g_strsplit(words, " ", 0);
    for (char **word = each; *word; word++) {
        if (strlen(*word) > 1)
            add_key(keys, "word", g_strdup(*word));
    }
}

static void index_payment(GHashTable *index, struct import_row *row)
{
    g_autoptr(GPtrArray) keys = keys_of_person(row);
    const char *number = row->title + strcspn(row->title, "0123456789");
    add_reference(keys, row->title);
    if (number > row->title && strchr(" #", number[-1])) /* as in "check 300" */
        add_reference(keys, number);
    add_words(keys, row->name);
    add_key(keys, "amount", g_strdup_printf("%d", (int)row->hundredths));
    for (guint i = 0; i < keys->len; i++) {
        if (!g_hash_table_contains(index, keys->pdata[i]))
            (void)g_hash_table_insert(index, g_strdup(keys->pdata[i]), g_ptr_array_new());
        g_ptr_array_add(g_hash_table_lookup(index, keys->pdata[i]), row);
    }
}

/* Takes the keys.  A new array, which may have a row twice. */
static GPtrArray *find_payments(GHashTable *index, GPtrArray *keys)
{
    GPtrArray *rows = g_ptr_array_new();
    for (guint i = 0; i < keys->len; i++) {
        GPtrArray *found = g_hash_table_lookup(index, keys->pdata[i]);
        if (found)
            g_ptr_array_extend(rows, found, NULL, NULL);
    }
    g_ptr_array_unref(keys);
    return rows;
}

/* ---- what becomes of them ---- */

static void ask_if_returned(const struct import_reading *reading, struct import_row *paid,
                            const struct import_row *back)
{
    if (paid->paid_back_in || paid == back)
        return;
    paid->paid_back_in = back->number;
    (void)import_confirm(
        reading, paid, "payment-returned",
        import_format_text(reading->list, "row {{row}} returned", {"row", wf_number(paid->number)}),
        import_format_text(reading->list, TEXT_MAY_BE_BACK, {"row", wf_number(back->number)}));
}

/* Whether `back` surely cancels `paid`: a later row with the same reference and amount, and just
 * one cell that says so. Anything less is a question, since a refund can itself be reversed. */
static bool is_certain(const struct import_reading *reading, const struct import_row *paid,
                       const struct import_row *back)
{
    g_autofree char *status = import_words(import_cell(reading, back->index, IMPORT_STATUS));
    return back->is_left_out && import_rank(status, SURELY_BACK) && back->on > paid->on &&
           back->hundredths == paid->hundredths && strpbrk(paid->title, "0123456789") &&
           g_ascii_strcasecmp(back->title, paid->title) == 0 &&
           count_refund_cells(reading, back->index) == 1;
}

/* Whether `back` has the payment's reference and is later, or failed on the same day. */
static bool may_undo(const struct import_reading *reading, const struct import_row *paid,
                     const struct import_row *back)
{
    g_autofree char *status = import_words(import_cell(reading, back->index, IMPORT_STATUS));
    bool has_failed = import_has_any(status, FAILED);
    return g_ascii_strcasecmp(back->title, paid->title) == 0 &&
           (back->on > paid->on || (has_failed && back->on == paid->on));
}

static bool goes_back(const struct import_row *row)
{
    return row->mentions_refund && (row->is_left_out || row->questions);
}

/* Asks about earlier payments with the same amount, last name, and initial: "B. Sample". */
static void ask_namesakes(const struct import_reading *reading, GHashTable *index,
                          const struct import_row *back)
{
    GPtrArray *keys = g_ptr_array_new_with_free_func(g_free);
    const char *last = strrchr(back->name, ' ');
    add_words(keys, last ? last : back->name);
    g_autoptr(GPtrArray) rows = find_payments(index, keys);
    for (guint i = 0; i < rows->len; i++) {
        struct import_row *paid = rows->pdata[i];
        if (paid->hundredths == back->hundredths && paid->on <= back->on &&
            g_ascii_tolower(*paid->name) == g_ascii_tolower(*back->name))
            ask_if_returned(reading, paid, back);
    }
}

/* Asks about each payment that a free-standing line, such as "Check 300 bounced", may refer to. */
static void judge_footnote(const struct import_reading *reading, GHashTable *index, size_t position)
{
    GPtrArray *keys = keys_of_references(reading, position);
    for (size_t i = 0; i < wf_table_cells(reading->table, position); i++)
        add_words(keys, wf_table_cell(reading->table, position, i));
    g_autoptr(GPtrArray) rows = find_payments(index, keys);
    const struct import_row back = import_row_new(wf_table_row_number(reading->table, position));
    for (guint i = 0; i < rows->len; i++)
        ask_if_returned(reading, rows->pdata[i], &back);
}

/* Finds the payments that `back` may take back, and asks about them or leaves them out.
 * If `is_return` is false, the row does not speak of a return but is left out or in question, as a failed payment
 * is. It then affects only the same person's payment with the same reference.
 * A return is matched by reference. Unless that finds a payment of the same person, it is also matched by person,
 * or else by last name or by amount alone. */
static void judge_row(const struct import_reading *reading, GHashTable *index,
                      const struct import_row *back, bool is_return)
{
    g_autoptr(GPtrArray) theirs = find_payments(index, keys_of_person(back)),
                         by_reference =
                             find_payments(index, keys_of_references(reading, back->index));
    bool has_own_reference = false;
    for (guint i = 0; i < by_reference->len; i++) {
        struct import_row *paid = by_reference->pdata[i];
        bool is_theirs = g_ptr_array_find(theirs, paid, NULL);
        if (!is_return && !(is_theirs && may_undo(reading, paid, back)))
            continue;
        has_own_reference |= is_theirs;
        if (is_theirs && !paid->paid_back_in && is_certain(reading, paid, back)) {
            paid->paid_back_in = back->number;
            import_leave_out(paid, import_format_text(reading->list, TEXT_PAID_BACK_IN,
                                                      {"row", wf_number(back->number)}));
        }
        ask_if_returned(reading, paid, back);
    }
    if (!is_return || has_own_reference)
        return;
    if (theirs->len == 0)
        ask_namesakes(reading, index, back);
    /* A bank's "Returned item" names no one, so only its amount is left to go by. */
    bool is_more_than_debit = is_called_return(reading, back) || !import_is_outgoing(reading, back);
    if (is_more_than_debit && by_reference->len == 0 && theirs->len == 0 &&
        ((!*back->name && !*back->email) || names_return(back->name))) {
        g_autofree char *key = g_strdup_printf("amount %d", (int)import_size_of(reading, back));
        GPtrArray *alike = g_hash_table_lookup(index, key);
        if (alike)
            g_ptr_array_extend(theirs, alike, NULL, NULL);
    }
    g_autofree char *email = wf_email_key(back->email),
                    *address = g_strconcat("email ", email, NULL);
    bool has_payer = g_hash_table_contains(index, address);
    for (guint i = 0; i < theirs->len; i++) {
        struct import_row *paid = theirs->pdata[i];
        /* Two kinds of payment are spared: a namesake's, if another payment has the return's email address, and a
         * later one that replaces what was returned. */
        bool is_namesake = has_payer && *paid->email && !wf_email_is_same(paid->email, email) &&
                           !paid->meant_for && !back->meant_for &&
                           (!*paid->given_id || strcmp(paid->given_id, back->given_id) != 0);
        bool is_replacement = *paid->title && *back->title && back->on && paid->on > back->on;
        if (!is_replacement && !is_namesake)
            ask_if_returned(reading, paid, back);
    }
}

void import_paybacks_judge(const struct import_reading *reading)
{
    g_autoptr(GHashTable) index =
        g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_ptr_array_unref);
    g_autoptr(GPtrArray) returns = g_ptr_array_new(), others = g_ptr_array_new();
    for (guint i = 0; i < reading->list->rows->len; i++) {
        struct import_row *row = import_row_at(reading->list, i);
        if (goes_back(row))
            g_ptr_array_add(returns, row);
        else if (*row->title && (row->is_left_out || row->questions) && !row->paid_back_in)
            g_ptr_array_add(others, row);
    }
    for (guint i = 0; i < reading->list->rows->len; i++) {
        struct import_row *row = import_row_at(reading->list, i);
        if (!row->is_left_out && !goes_back(row))
            index_payment(index, row);
    }
    for (guint i = 0; i < returns->len; i++) {
        const struct import_row *row = returns->pdata[i];
        if (!import_is_matched_refund(reading, row))
            judge_row(reading, index, row, true);
    }
    for (guint i = 0; i < others->len; i++)
        judge_row(reading, index, others->pdata[i], false);
    /* A line of the table that did not become a row of the list may be a footnote about a return. */
    for (size_t position = reading->list->header + 1, next = 0;
         position < wf_table_rows(reading->table); position++) {
        if (next < reading->list->rows->len &&
            import_row_at(reading->list, next)->index == position)
            next++;
        else if (count_refund_cells(reading, position) > 0)
            judge_footnote(reading, index, position);
    }
}
