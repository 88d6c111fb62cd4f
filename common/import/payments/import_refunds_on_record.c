/* A later export says that money went back, and the payment came in with an earlier one.  An import removes nothing,
 * so the row leads to the person's account, where someone picks the payment. */
#include "import_entries_on_record.h"

#include "import_reading.h"

#include "import_whose_texts.def"

/* Many people have a check 300, so only a processor's ID can mean the payment of someone whom the row does not name. */
static const char *holder_of(const struct import_row *row, const json_t *found, bool is_unique)
{
    const json_t *payers = json_object_get(found, "payers");
    return wf_text_in(FIRST_IN(one, payers, is_unique || import_is_named(row->name, one)),
                      "person");
}

/* Points the row to the account that may have the payment. A failed payment gets that only if it
 * was itself imported, since a good one often follows it. */
static void tell(struct import_list *list, struct import_row *row, const char *holder,
                 const json_t *found)
{
    struct import_match match =
        import_match_of(&(struct import_answers){.kind = IMPORT_PAYMENTS}, row, found);
    if (!holder[0] && row->fate == IMPORT_UNPAID)
        return;
    if (holder[0] || match.is_there)
        row->whose.account =
            g_string_chunk_insert_const(list->texts, holder[0] ? holder : match.id);
    if (row->is_left_out)
        row->whose.hint = TEXT_RETURN_BY_HAND;
    else
        import_remark(list, row->number, TEXT_RETURN_BY_HAND);
}

bool import_judge_returns(const struct import_source *source, struct import_list *list)
{
    g_autoptr(GPtrArray) rows = g_ptr_array_new();
    json_auto_t *named = json_array(), *asked = json_array();
    for (guint i = 0; i < list->rows->len; i++) {
        struct import_row *row = import_row_at(list, i), paid = *row;
        if (!row->fate || !row->on)
            continue;
        import_name_entry(&paid, "", 0);
        g_ptr_array_add(rows, row);
        wf_append(named, import_row_json(row, row->given_id));
        wf_append(asked, json_pack("{s:s s:i s:i}", "id", paid.whose.entry, "on", row->on, "amount",
                                   row->hundredths));
    }
    json_auto_t *matches = import_ask_people(source, IMPORT_PAYMENTS, json_incref(named)),
                *payers = import_ask_payers(source, asked);
    bool is_unique = import_has_transactions(source->table, list);
    for (guint i = 0; matches && payers && i < rows->len; i++)
        tell(list, rows->pdata[i], holder_of(rows->pdata[i], json_array_get(payers, i), is_unique),
             json_array_get(matches, i));
    return matches && payers;
}
