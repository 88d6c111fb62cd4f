/* Matches an imported payment with the fee that it pays, and asks the coordinator if that is unclear or if the
 * amount or the day does not fit. */
#include "import_entry_comparison.h"

#include "wf_locale.h"
#include "wf_member.h"

#include <string.h>

#include "import_row_texts.def"
#include "import_whose_texts.def"

enum { EARLY_DAYS = 90 };

/* ---- which fee a payment is for ---- */

/* "renewal", or "A-7:processing" */
static const char *fee_value(const struct entry_comparison *comparison, const json_t *fee)
{
    static const char *const words[] = {[FEE(REGISTRATION)] = "registration",
                                        [FEE(PROCESSING)] = "processing",
                                        [FEE(RENEWAL)] = "renewal",
                                        [FEE(LATE)] = "late",
                                        [FEE(REINSTATEMENT)] = "reinstatement"};
    const char *application = wf_text_in(fee, "application");
    g_autofree char *value =
        g_strconcat(application, application[0] ? ":" : "", words[wf_number_in(fee, "kind")], NULL);
    return g_string_chunk_insert_const(comparison->list->texts, value);
}

static const char *fee_label(const struct entry_comparison *comparison, const json_t *fee)
{
    const char *name = import_fee_name(wf_number_in(fee, "kind"));
    if (!json_object_get(fee, "application"))
        return name;
    return import_format_text(
        comparison->list, TEXT_FEE_OF_APPLICATION, {"fee", name},
        {"endorsement", import_title(comparison->source, comparison->answers, fee)});
}

/* A new array of the fees that the row may pay. If a reinstatement requires an application, its fee
 * can be paid only on that application, and *lacks_application is set for such a row. */
static json_t *candidate_fees(const struct import_row *row, const json_t *application_fees,
                              const json_t *standing, bool *lacks_application)
{
    json_t *fees = json_array();
    const json_t *way_back = json_object_get(standing, "wayBack");
    bool has_no_purpose = row->purpose == IMPORT_FOR_UNSAID;
    bool must_apply = wf_flag_in(way_back, "isByApplication");
    bool can_renew =
        row->is_endorsed && (!must_apply || row->on <= wf_number_in(standing, "lastDay"));
    FOR_EACH_IN (fee, application_fees) {
        /* A closed application's fee is skipped if a row without a purpose pays another amount than it owes, or if
         * the row is for a reinstatement and the standing has a "wayBack".  A debt may be paid in parts. */
        bool is_for_another = has_no_purpose ? !wf_flag_in(fee, "isDebt") &&
                                                   wf_number_in(fee, "owed") != amount_for_fees(row)
                                             : row->purpose == IMPORT_FOR_REINSTATEMENT && way_back;
        if (wf_flag_in(fee, "isClosed") && is_for_another)
            continue;
        if (row->purpose == IMPORT_FOR_APPLICATION ||
            wf_number_in(fee, "kind") == import_named_fee(row) ||
            (row->purpose == IMPORT_FOR_REINSTATEMENT && wf_flag_in(fee, "isReturn")) ||
            (has_no_purpose && (wf_number_in(fee, "owed") > 0 || !can_renew)))
            (void)json_array_append(fees, fee);
    }
    *lacks_application = row->purpose == IMPORT_FOR_REINSTATEMENT && must_apply;
    /* An endorsed person's row may also pay a fee of their standing, unless it must be for an application. */
    bool is_of_application = row->purpose >= IMPORT_FOR_APPLICATION || *lacks_application ||
                             (has_no_purpose && !can_renew && json_array_size(fees) > 0);
    if (row->is_endorsed && !is_of_application)
        wf_append(fees, json_pack("{s:i}", "kind",
                                  has_no_purpose ? FEE(RENEWAL) : import_purpose_fee(row)));
    return fees;
}

/* The fee that the answer names, or else the only fee that the row can mean, or NULL. An
 * application's fee is recognized by the row's purpose or by the amount owed. */
static const json_t *fee_meant(const struct entry_comparison *comparison,
                               const struct import_row *row, const json_t *fees, const char *answer)
{
    const json_t *meant = NULL;
    size_t count = 0;
    FOR_EACH_IN (fee, fees) {
        bool is_standing_fee = !json_object_get(fee, "application");
        if (g_strcmp0(answer, fee_value(comparison, fee)) == 0)
            return fee;
        if (is_standing_fee && json_array_size(fees) > 1)
            count += 2; /* beside other fees, it always makes the row ambiguous */
        bool is_named =
            wf_number_in(fee, "kind") == import_named_fee(row) && wf_number_in(fee, "owed") > 0;
        if (is_standing_fee ||
            ((is_named || wf_number_in(fee, "owed") == amount_for_fees(row)) &&
             !json_object_get(comparison->paid_fees, fee_value(comparison, fee)))) {
            meant = fee;
            count++;
        }
    }
    /* An answer that names none of these fees rules out a guess, except for a part of a split payment
     * (`row->payer`): the parts share one answer, which may be about another part. A withdrawn or expired
     * application ("isGivenUp") is never guessed, since the money may be meant for a new one. */
    bool may_guess = !answer || row->payer;
    return count == 1 && may_guess && !wf_flag_in(meant, "isGivenUp") ? meant : NULL;
}

/* Chooses the wording of the question which fee is meant. If the amount is the sum of two fees, it
 * warns that a payment counts for only one, except that a reinstatement fee covers processing. */
static const char *fee_question(const struct import_row *row, const json_t *fees)
{
    json_auto_t *sums = json_object();
    FOR_EACH_IN (fee, fees) {
        const char *application = wf_text_in(fee, "application");
        int64_t before = wf_number_in(sums, application), owed = wf_number_in(fee, "owed");
        if (before > 0 && owed > 0 && before + owed == amount_for_fees(row))
            return wf_flag_in(fee, "isReturn") ? TEXT_WHICH_FEE_OF_RETURN : TEXT_WHICH_FEE_OF_TWO;
        wf_put_number(sums, application, before + owed);
    }
    return TEXT_WHICH_FEE;
}

static void ask_fee(const struct entry_comparison *comparison, struct import_row *row,
                    const json_t *fees)
{
    g_autoptr(GString) option = g_string_new(NULL);
    g_string_printf(option, "--fee %u=", row->number);
    for (size_t i = 0; i < json_array_size(fees); i++) {
        const json_t *fee = json_array_get(fees, i);
        int64_t owed = wf_number_in(fee, "owed");
        g_string_append_printf(option, "%s%s", fee_value(comparison, fee), i ? ", " : " (or ");
        import_offer(comparison->list, row, fee_value(comparison, fee),
                     owed > 0 ? import_format_text(comparison->list, TEXT_FEE_OWED,
                                                   {"fee", fee_label(comparison, fee)},
                                                   {"amount", format_amount(comparison, owed)})
                              : fee_label(comparison, fee));
    }
    import_offer(comparison->list, row, "skip", TEXT_NO_FEE);
    import_list_ask(comparison->list, row, "which-fee", g_string_append(option, "skip)")->str,
                    import_format_text(comparison->list, fee_question(row, fees),
                                       {"person", import_row_person(comparison->list, row)},
                                       {"amount", format_amount(comparison, row->hundredths)}));
}

/* Prepares a question if the payment may be for an earlier renewal that the account never charged,
 * such as one before the import. It would become a credit. Rows of one month share the question. */
static void judge_earlier(const struct entry_comparison *comparison, struct import_row *row,
                          const json_t *standing)
{
    char on[WF_DATE_TEXT], due[WF_DATE_TEXT];
    if (row->on > wf_number_in(standing, "earlierUntil"))
        return;
    wf_date_format(row->on, on);
    wf_date_format((wf_date)wf_number_in(standing, "due"), due);
    g_autofree char *about = g_strdup_printf("paid in %.7s, due %s", on, due);
    row->whose.doubt_about = g_string_chunk_insert_const(comparison->list->texts, about);
    row->whose.renewal_doubt = import_format_text(comparison->list, TEXT_MAY_BE_EARLIER,
                                                  {"date", format_day(comparison, row->on)});
}

/* ---- an amount that does not fit ---- */

/* A payment that is much older than its application may have a mistyped year. */
static void judge_day(const struct entry_comparison *comparison, struct import_row *row,
                      const json_t *fee)
{
    wf_date registered = (wf_date)wf_number_in(fee, "registeredOn");
    if (row->on + EARLY_DAYS < registered)
        (void)is_confirmed(comparison, row, "paid-early",
                           import_format_text(comparison->list, "row {{row}} paid early",
                                              {"row", wf_number(row->number)}),
                           import_format_text(comparison->list, TEXT_PAID_EARLY,
                                              {"date", format_day(comparison, row->on)},
                                              {"registered", format_day(comparison, registered)}));
}

/* Asks about an amount far from the debt. Rows with the same amount and debt share the answer. */
static void judge_amount(const struct entry_comparison *comparison, struct import_row *row,
                         int64_t owed)
{
    struct wf_typed typed =
        wf_typed_judge_amount(row->hundredths,
                              (struct wf_plausible_amount){comparison->source->currency, owed,
                                                           row->set_aside, .is_payment = true},
                              import_locale(comparison->source));
    if (!row->has_more_than_fee && typed.verdict == WF_TYPED_QUESTION)
        (void)is_confirmed(comparison, row, row->hundredths < owed ? "amount-low" : "amount-high",
                           import_format_text(comparison->list, "{{amount}} for {{owed}}",
                                              {"amount", typed.text},
                                              {"owed", wf_hundredths(owed, "", "")}),
                           import_format_text(comparison->list, TEXT_DOUBTFUL_AMOUNT,
                                              {"question", typed.sentence}));
}

/* Returns what is owed on `fee`. For a reinstatement fee it adds the other fees of the same application, since the
 * rest of that payment counts for them. */
static int64_t owed_in_all(const struct import_row *row, const json_t *fee, const json_t *open)
{
    int64_t owed = wf_number_in(fee, "owed");
    for (size_t i = 0; row->whose.fee_kind == FEE(REINSTATEMENT) && i < json_array_size(open);
         i++) {
        const json_t *one = json_array_get(open, i);
        if (one != fee && strcmp(wf_text_in(one, "application"), row->whose.application) == 0)
            owed += wf_number_in(one, "owed");
    }
    return owed;
}

/* Notes what a payment leaves owed or over. import_judge_fees() repeats that as a remark, since a
 * long list hides its ready rows. */
void import_note_balance(const struct import_source *source, struct import_list *list,
                         struct import_row *row, const char *text, int64_t balance)
{
    if (balance <= 0)
        return;
    row->whose.balance = import_format_text(
        list, text, {"amount", wf_money(import_locale(source), source->currency, balance)});
    import_add_note(list, row, row->whose.balance);
}

/* Sets aside what a payment has too much, if an answer asks for that, and says what is set aside.  A payment that no fee needs
 * at all is left as it is, so that the list shows what it leaves over.  Returns what this added. */
int64_t import_set_rest_aside(const struct import_source *source, struct import_list *list,
                              struct import_row *row, int64_t extra)
{
    bool sets_extra_aside =
        row->has_more_than_fee && !row->set_aside && extra > 0 && extra < row->hundredths;
    row->set_aside += sets_extra_aside ? (int32_t)extra : 0;
    if (row->set_aside)
        import_add_note(list, row,
                        import_format_text(list, TEXT_SETS_ASIDE,
                                           {"amount", wf_money(import_locale(source),
                                                               source->currency, row->set_aside)}));
    return sets_extra_aside ? extra : 0;
}

/* Notes what remains owed or overpaid on an application's fee, counting the list's earlier rows. */
static void note_excess(const struct entry_comparison *comparison, struct import_row *row,
                        const json_t *fee, int64_t owed)
{
    if (!import_has_part(row, IMPORT_PART_FACT))
        return;
    g_autofree char *key = g_strconcat("sum ", fee_value(comparison, fee), NULL);
    (void)import_set_rest_aside(comparison->source, comparison->list, row,
                                wf_number_in(comparison->paid_fees, key) + row->hundredths - owed);
    int64_t paid = amount_for_fees(row), sum = wf_number_in(comparison->paid_fees, key) + paid,
            excess = MIN(sum - owed, paid);
    wf_put_number(comparison->paid_fees, key, sum);
    import_note_balance(comparison->source, comparison->list, row, TEXT_PAYS_TOO_MUCH, excess);
    import_note_balance(comparison->source, comparison->list, row, TEXT_LEAVES_OWED, owed - sum);
}

/* Sets *owes if any of the debts is open.  True if the amount is 100 times one of them, or their sum. */
static bool is_hundredfold(const struct import_row *row, const json_t *debts, bool *owes)
{
    int64_t sum = 0;
    bool matches = false;
    for (size_t i = 0; i < json_array_size(debts); i++) {
        int64_t owed = wf_number_in(json_array_get(debts, i), "owed");
        sum += owed;
        matches |= row->hundredths == 100 * owed || row->hundredths == 100 * sum;
    }
    *owes |= sum > 0;
    return matches;
}

/* Asks whether the amounts are cents, if each row that has a debt pays 100 times as much.
 * import_payment_row.c applies the answer. */
void import_ask_cents(const struct entry_comparison *comparison, const json_t *standings)
{
    const struct import_reading reading = {.list = comparison->list,
                                           .meanings = comparison->meanings};
    const struct import_row *example = NULL;
    for (guint i = 0; i < comparison->rows->len; i++) {
        const struct import_row *row = comparison->rows->pdata[i];
        json_auto_t *own = json_pack("[O]", json_array_get(standings, i));
        bool owes = false;
        if (is_hundredfold(row, json_object_get(json_array_get(comparison->people, i), "fees"),
                           &owes) ||
            is_hundredfold(row, own, &owes))
            example = example ? example : row;
        else if (owes || row->hundredths % 100 != 0)
            return;
    }
    if (!example)
        return;
    const struct import_question question = {
        .code = "unit-unclear",
        .about = IMPORT_AMOUNTS_UNIT,
        .text = import_format_text(comparison->list, TEXT_MAY_BE_CENTS,
                                   {"amount", format_amount(comparison, example->hundredths)},
                                   {"owed", format_amount(comparison, example->hundredths / 100)}),
        .choices = {{"cents", TEXT_IN_CENTS}, {"dollars", TEXT_IN_DOLLARS}}};
    for (guint i = 0; i < comparison->rows->len; i++)
        (void)import_choose(&reading, comparison->rows->pdata[i], &question);
}

void import_choose_fee(const struct entry_comparison *comparison, struct import_row *row,
                       const json_t *open, const json_t *standing)
{
    const char *answer = import_indexed_answer(comparison->fees, row->number);
    bool lacks_application = false;
    json_auto_t *fees = candidate_fees(row, open, standing, &lacks_application);
    const json_t *fee = fee_meant(comparison, row, fees, answer);
    if (json_array_size(fees) == 0 && lacks_application) {
        import_leave_out(row, TEXT_OUT_RETURN_APPLICATION);
    } else if (json_array_size(fees) == 0) {
        import_leave_out(row, row->purpose >= IMPORT_FOR_APPLICATION ? TEXT_OUT_NO_APPLICATION
                                                                     : TEXT_OUT_NOT_ENDORSED);
    } else if (g_strcmp0(answer, "skip") == 0) {
        import_leave_out(row, TEXT_OUT_ASKED);
    } else if (!fee) {
        ask_fee(comparison, row, fees);
    } else {
        row->whose.fee_kind = (int32_t)wf_number_in(fee, "kind");
        if (json_object_get(fee, "application"))
            row->whose.application = g_string_chunk_insert_const(comparison->list->texts,
                                                                 wf_text_in(fee, "application"));
        wf_put_flag(comparison->paid_fees, fee_value(comparison, fee), true);
        if (row->whose.fee_kind != FEE(RENEWAL) && row->whose.fee_kind != FEE(LATE))
            import_add_note(comparison->list, row,
                            import_format_text(comparison->list, TEXT_PAYS_FOR,
                                               {"fee", fee_label(comparison, fee)}));
        else
            judge_earlier(comparison, row, standing);
        judge_day(comparison, row, fee);
        int64_t owed =
            row->whose.application ? owed_in_all(row, fee, open) : wf_number_in(standing, "owed");
        judge_amount(comparison, row, owed);
        if (row->whose.application)
            note_excess(comparison, row, fee, owed);
    }
}
