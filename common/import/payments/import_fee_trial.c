/* Has renewal try a list's payments on the people's accounts, and notes what each would leave owed or over.
 * import_judge_fees() runs after import_judge_entries(). */
#include "import_entry_comparison.h"

#include "wf_locale.h"
#include "wf_member.h"

#include <string.h>

#include "import_row_texts.def"
#include "import_whose_texts.def"

static int by_person(const void *left, const void *right)
{
    const struct import_row *one = *(void *const *)left, *other = *(void *const *)right;
    return strcmp(one->id, other->id); /* GLib's sort is stable */
}

/* Asks whether payments are for an earlier renewal. It runs after the dry runs, so that no row is
 * asked about and then refused. It runs before the payments are tried on the accounts, where each
 * affects the next. */
static void ask_earlier(const struct import_reading *reading)
{
    g_autoptr(GPtrArray) ready = import_ready_rows(reading->list);
    for (guint i = 0; i < ready->len; i++) {
        struct import_row *row = ready->pdata[i];
        const struct import_question question = {
            .code = "which-renewal",
            .about = row->whose.doubt_about,
            .text = row->whose.renewal_doubt,
            .choices = {{"earlier", TEXT_FOR_EARLIER}, {"import", TEXT_FOR_NEXT}}};
        row->is_for_earlier =
            question.text && g_strcmp0(import_choose(reading, row, &question), "earlier") == 0;
    }
}

/* Asks about a payment for a renewal that is already paid, and returns true if the row may come in.
 * It does not ask if an answer has already called the row a separate payment. */
static bool is_no_repeat(const struct import_reading *reading, GHashTable *on_record,
                         struct import_row *row, const json_t *tried)
{
    return !wf_flag_in(tried, "paysTwice") || row->whose.renewal_doubt ||
           import_indexed_answer(on_record, row->number) ||
           import_confirm(reading, row, "paid-twice",
                          import_format_text(reading->list, "row {{row}} paid twice",
                                             {"row", wf_number(row->number)}),
                          TEXT_MAY_BE_TWICE);
}

bool import_judge_fees(const struct import_source *source, const struct import_answers *answers,
                       struct import_list *list)
{
    g_autoptr(GHashTable) meanings = import_answers_index(answers->readings),
                          on_record = import_answers_index(answers->on_record);
    const struct import_reading reading = {.list = list, .meanings = meanings};
    ask_earlier(&reading);
    g_autoptr(GPtrArray) ready = import_ready_rows(list), paying = g_ptr_array_new();
    json_t *rows = json_array();
    g_ptr_array_sort(ready, by_person);
    for (guint i = 0; answers->kind == IMPORT_PAYMENTS && i < ready->len; i++) {
        struct import_row *row = ready->pdata[i];
        if (row->whose.application)
            continue;
        g_ptr_array_add(paying, row);
        wf_append(rows, json_pack("{s:i s:b s:s s:s s:i s:i s:i}", "setAside", row->set_aside,
                                  "isForEarlier", row->is_for_earlier, "person", row->id, "id",
                                  row->whose.entry, "kind", row->whose.fee_kind, "amount",
                                  row->hundredths, "on", row->on));
    }
    json_auto_t *trials =
        import_ask_rows(source, WF_MESSAGE_RENEWALS_READ, "fees",
                        json_pack("{s:o s:s}", "rows", rows, "currency", source->currency));
    /* By person: the amounts that were tried, and will not reach the account. */
    json_auto_t *not_credited = json_object();
    for (guint i = 0; trials && i < paying->len; i++) {
        struct import_row *row = paying->pdata[i];
        const json_t *trial = json_array_get(trials, i);
        const char *why = wf_text_in(trial, "text");
        wf_put_more(not_credited, row->id,
                    import_set_rest_aside(source, list, row, wf_number_in(trial, "left")));
        int64_t spared = wf_number_in(not_credited, row->id),
                credit = wf_number_in(trial, "credit") - spared;
        if (!wf_flag_in(trial, "isTaken"))
            import_leave_out(row, why[0] ? import_format_text(list, TEXT_OUT_REFUSED, {"why", why})
                                         : TEXT_OUT_HERE);
        else if (!is_no_repeat(&reading, on_record, row, trial))
            wf_put_number(not_credited, row->id, spared + row->hundredths);
        else if (row->is_for_earlier)
            row->whose.pays = TEXT_PAYS_EARLIER;
        else if (credit > 0)
            import_note_balance(source, list, row, TEXT_LEAVES_CREDIT, credit);
        /* What is still owed is noted only on a person's last row. */
        else if (i + 1 == paying->len || by_person(paying->pdata + i, paying->pdata + i + 1))
            import_note_balance(source, list, row, TEXT_LEAVES_OWED, wf_number_in(trial, "owed"));
        wf_date due = (wf_date)wf_number_in(trial, "due");
        if (due && !row->whose.balance)
            row->whose.pays = import_format_text(list, TEXT_PAYS_RENEWAL,
                                                 {"due", wf_day(import_locale(source), due)});
    }
    for (guint i = 0; i < list->rows->len; i++) {
        const struct import_row *row = import_row_at(list, i);
        const char *paid = wf_money(import_locale(source), source->currency, row->hundredths);
        if (row->whose.balance && !row->is_left_out)
            import_remark(
                list, row->number,
                import_format_text(list, TEXT_PAID_AND,
                                   {"name", row->whose.name ? row->whose.name : row->name},
                                   {"amount", paid}, {"balance", row->whose.balance}));
    }
    return trials != NULL;
}
