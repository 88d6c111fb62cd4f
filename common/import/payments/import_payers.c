/* Finds whose a payment of an imported list is where its row does not say, as when an employer pays.  The coordinator
 * can answer with one or more people, such as "Jo Sample 60, Lu Sample", and import_payments_split() then makes a row
 * of each part.  import_find_payers() settles an unclear row without a question if an earlier import has already given
 * that payment to one person. */
#include "import_entries_on_record.h"

#include "import_reading.h"
#include "wf_locale.h"

#include "import_row_texts.def"
#include "import_whose_texts.def"

const char *import_whom_for_key(struct import_list *list, const struct import_row *row)
{
    return import_format_text(list, "row {{row}} for", {"row", wf_number(row->number)});
}

void import_ask_whom_for(struct import_list *list, struct import_row *row, const char *seen)
{
    row->is_unplaced = true;
    import_list_ask(list, row, IMPORT_PAYMENT_FOR, "",
                    import_format_text(list, TEXT_WHOM_FOR, {"seen", seen}));
    import_ask_for_all(&(struct import_reading){.list = list}, NULL, import_whom_for_key(list, row),
                       "NAME AMOUNT, NAME AMOUNT\"");
}

/* Reads "Jo Sample $40" or "jo@home.example".  Without an amount, the part has 0. */
static struct import_row part_of(const struct import_reading *reading, struct import_row row,
                                 char *text)
{
    struct import_list *list = reading->list;
    char *last = strrchr(g_strstrip(text), ' ');
    row.payer = row.name[0] ? row.name : row.email;
    row.hundredths = last ? import_amount_of(reading, last + 1).hundredths : 0;
    if (row.hundredths)
        *last = '\0';
    const char *who = g_string_chunk_insert_const(list->texts, g_strchomp(text));
    row.name = strchr(who, '@') ? "" : who;
    row.email = strchr(who, '@') ? who : "";
    row.given_id = "";
    row.has_more_than_fee |= row.set_aside > 0; /* The list does not say whose dues they are. */
    row.set_aside = 0;
    import_add_note(list, &row, import_format_text(list, TEXT_PAID_BY, {"payer", row.payer}));
    return row;
}

/* Appends a row to `rows` for each person in the answer. Those without an amount share the rest evenly. Returns
 * false, and appends nothing, if the parts do not add up to the payment. */
static bool add_parts(const struct import_reading *reading, GArray *rows,
                      const struct import_row *row, const char *answer)
{
    g_auto(GStrv) each = g_regex_split_simple("(?i)[,;]| and | & ", answer, 0, 0);
    g_autoptr(GArray) parts = g_array_new(FALSE, FALSE, sizeof *row);
    int64_t rest = row->hundredths, sharing = 0;
    for (char **text = each; *text; text++) {
        struct import_row part = part_of(reading, *row, *text);
        part.sibling = parts->len;
        if (!part.name[0] && !part.email[0])
            continue;
        rest -= part.hundredths;
        sharing += !part.hundredths;
        g_array_append_val(parts, part);
    }
    if (sharing ? rest <= 0 || rest % sharing != 0 : rest != 0)
        return false;
    for (guint i = 0; sharing && i < parts->len; i++) {
        struct import_row *part = &g_array_index(parts, struct import_row, i);
        part->hundredths = part->hundredths ? part->hundredths : (int32_t)(rest / sharing);
    }
    (void)g_array_append_vals(rows, parts->data, parts->len);
    return true;
}

void import_payments_split(const struct import_reading *reading)
{
    struct import_list *list = reading->list;
    g_autoptr(GArray) listed = list->rows;
    list->rows = g_array_new(FALSE, FALSE, sizeof(struct import_row));
    for (guint i = 0; i < listed->len; i++) {
        struct import_row *row = &g_array_index(listed, struct import_row, i);
        /* A row that is the same as one before is asked about later, and may count. */
        bool is_out = row->is_left_out && strcmp(row->why, TEXT_OUT_REPEATED) != 0;
        const char *answer =
            is_out || !row->hundredths
                ? NULL
                : import_answer_for(reading, IMPORT_PAYMENT_FOR, import_whom_for_key(list, row));
        if (answer && add_parts(reading, list->rows, row, answer))
            continue;
        if (answer)
            import_ask_whom_for(
                list, row,
                import_format_text(list, TEXT_PARTS_DIFFER,
                                   {"amount", wf_hundredths(row->hundredths, "", "")}));
        g_array_append_val(list->rows, *row);
    }
}

/* Whether the row's payment is among the entries that intake (`file`) or renewal (`standing`) has for one person. */
static bool has_entry(const struct import_row *row, const json_t *file, const json_t *standing)
{
    struct import_row named = *row;
    json_auto_t *all = import_both_alike(file, standing);
    bool has = false;
    import_name_entry(&named, "", 0);
    for (size_t i = 0; i < json_array_size(all); i++)
        has |= strcmp(wf_text_in(json_array_get(all, i), "id"), named.whose.entry) == 0;
    return has;
}

bool import_find_payers(const struct import_source *source, const struct import_answers *answers,
                        const struct import_list *list, json_t *found)
{
    json_auto_t *asked = json_array(), *transactions = json_array(), *files = NULL,
                *standings = NULL;
    g_autoptr(GArray) row_indexes = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint i = 0; i < list->rows->len; i++) {
        const struct import_row *row = import_row_at(list, i);
        json_t *all = json_object_get(json_array_get(found, i), "matches");
        if (row->is_left_out || !row->title[0] || !row->on || import_person_answer(answers, row) ||
            import_match_of(answers, row, json_array_get(found, i)).is_there)
            continue;
        struct import_row paid = *row;
        import_name_entry(&paid, "", 0);
        if (!row->payer && strpbrk(row->title, "0123456789") && source->table &&
            import_has_transactions(source->table, list))
            wf_append(transactions, json_pack("{s:s s:i s:i s:i}", "id", paid.whose.entry, "on",
                                              row->on, "amount", row->hundredths, "i", i));
        for (void *next = json_object_iter(all); next; next = json_object_iter_next(all, next)) {
            g_array_append_val(row_indexes, i);
            wf_append(asked, json_pack("{s:s s:i s:i}", "person", json_object_iter_key(next), "on",
                                       row->on, "until", row->on));
        }
    }
    if (!import_ask_entries(source, IMPORT_PAYMENTS, asked, &files, &standings))
        return false;
    /* `asked` has an item for each candidate of each row, and `row_indexes` has that item's row. A row is settled
     * if exactly one of its candidates has the payment. "isOfNumber" makes import_ask.c treat the person as if the
     * row gave their ID. */
    for (guint next = 0; next < row_indexes->len;) {
        guint index = g_array_index(row_indexes, guint, next), count = 0;
        json_auto_t *settled = json_copy(json_array_get(found, index));
        for (; next < row_indexes->len && g_array_index(row_indexes, guint, next) == index;
             next++) {
            if (!has_entry(import_row_at(list, index), json_array_get(files, next),
                           json_array_get(standings, next)))
                continue;
            wf_put_text(settled, "id", wf_text_in(json_array_get(asked, next), "person"));
            count++;
        }
        wf_put_flag(settled, "isThere", true);
        wf_put_flag(settled, "isOfNumber", true);
        if (count == 1)
            (void)json_array_set(found, index, settled);
    }
    /* An earlier import may have given the transaction to someone whom the row does not name. */
    json_auto_t *holders = import_ask_payers(source, transactions);
    for (size_t i = 0; i < json_array_size(holders); i++) {
        const json_t *who = json_object_get(json_array_get(holders, i), "payers"),
                     *one = json_array_get(who, 0);
        json_t *match =
            json_array_get(found, (size_t)wf_number_in(json_array_get(transactions, i), "i"));
        if (json_array_size(who) == 1 && !wf_flag_in(match, "isOfNumber"))
            (void)json_object_update_new(
                match, json_pack("{s:s s:s s:b s:b}", "id", wf_text_in(one, "person"), "name",
                                 wf_text_in(one, "name"), "isThere", true, "isOfNumber", true));
    }
    return holders != NULL;
}
