/* Decides whether a row duplicates an entry on record.  A row whose ID is on record is left out, and one that only
 * resembles an entry is a question for the coordinator.  To "share" an entry is to note that a row relies on it, so
 * that the Undo of an earlier import leaves it in place. */
#include "import_entry_comparison.h"

#include "import_reading.h"
#include "wf_member.h"

#include <string.h>

#include "import_row_texts.def"
#include "import_whose_texts.def"

/* ---- a row that may be on record ---- */

/* True if the row is to come in.  Otherwise it is left out, or has the question. */
bool import_confirm_not_duplicate(const struct entry_comparison *comparison, struct import_row *row,
                                  const char *text, bool was_removed)
{
    const char *answer = import_indexed_answer(comparison->on_record, row->number);
    bool is_membership = comparison->answers->kind == IMPORT_MEMBERSHIPS;
    if (g_strcmp0(answer, "take") == 0)
        return true;
    if (g_strcmp0(answer, "skip") == 0 || comparison->skips_all) {
        import_leave_out(row, was_removed ? TEXT_OUT_REMOVED : TEXT_OUT_HERE);
        return false;
    }
    g_autofree char *option =
        g_strdup_printf("--on-record %u=skip (or %u=take, or rest=skip)", row->number, row->number);
    import_list_ask(comparison->list, row, "on-record", option, text);
    import_offer(comparison->list, row, "skip",
                 is_membership ? TEXT_RECORD_IS_RIGHT : TEXT_SAME_ONE);
    import_offer(comparison->list, row, "take",
                 is_membership ? TEXT_ROW_IS_RIGHT
                 : was_removed ? TEXT_COUNTS_AFTER_ALL
                               : TEXT_ANOTHER_ONE);
    import_offer(comparison->list, row, "skip-rest",
                 is_membership ? TEXT_RECORD_ALL : TEXT_SAME_ALL);
    return false;
}

/* Whether another row's entry may stand for this row too. Joining two records merges entries with
 * the same day and amount, whatever their titles. A row that repeats an earlier row is excluded,
 * since it has its own question. */
static bool may_be_joined(const struct import_row *row, const json_t *entry)
{
    return !(row->same_as && row->whose.repeats) && wf_number_in(entry, "on") == row->on &&
           wf_number_in(entry, "amount") == row->hundredths;
}

/* A late fee often costs as much as the renewal.  It is surely another payment than an imported renewal fee if it is
 * later and has another reference. */
static bool is_later_fee(const struct import_row *row, const json_t *entry)
{
    struct import_row same = *row;
    same.on = same.until = (wf_date)wf_number_in(entry, "on");
    if (row->purpose != IMPORT_FOR_LATE || !row->title[0] || row->on <= same.on ||
        wf_number_in(entry, "kind") != FEE(RENEWAL) ||
        wf_number_in(entry, "amount") != row->hundredths ||
        !g_str_has_prefix(wf_text_in(entry, "id"), "list-"))
        return false;
    import_name_entry(&same, "", 0);
    return strcmp(same.whose.entry, wf_text_in(entry, "id")) != 0;
}

/* A new array of the entries that the row may duplicate, without those of this list's other
 * rows. */
static json_t *near_in_list(const struct entry_comparison *comparison, const struct import_row *row,
                            const json_t *entries)
{
    json_auto_t *foreign = json_array(), *beside = json_array();
    FOR_EACH_IN (one, entries) {
        g_autofree char *key = g_strconcat(row->id, " ", wf_text_in(one, "id"), NULL);
        if (is_later_fee(row, one))
            continue;
        if (!json_object_get(comparison->own_keys, key) ||
            strcmp(wf_text_in(one, "id"), row->whose.entry) == 0 || may_be_joined(row, one))
            (void)json_array_append(foreign, one);
    }
    const json_t *listed = json_object_get(comparison->listed, row->id);
    for (size_t i = 0; json_array_size(foreign) > 0 && i < json_array_size(listed); i++) {
        if (wf_number_in(json_array_get(listed, i), "row") != row->number)
            (void)json_array_append(beside, json_array_get(listed, i));
    }
    return import_near_entries(comparison->answers->kind, row, foreign, beside);
}

/* Picks the entry that the row most likely duplicates: its own, or else the nearest in date,
 * preferring one that no earlier row was matched with. */
static const json_t *likeliest_duplicate(const struct entry_comparison *comparison,
                                         const struct import_row *row, const json_t *entries)
{
    const json_t *other = NULL;
    int64_t min = INT64_MAX;
    FOR_EACH_IN (one, entries) {
        g_autofree char *key = g_strconcat(row->id, " ", wf_text_in(one, "id"), NULL);
        /* The lowest distance wins. Being shared weighs most, then each day apart, then a different amount. */
        int64_t distance = (json_object_get(comparison->shared, key) ? INT32_MAX : 0) +
                           2 * ABS(wf_number_in(one, "on") - row->on) +
                           (wf_number_in(one, "amount") != row->hundredths);
        if (strcmp(wf_text_in(one, "id"), row->whose.entry) == 0)
            return one;
        if (distance > min)
            continue;
        other = one;
        min = distance;
    }
    return other;
}

static void share_entry(const struct entry_comparison *comparison, struct import_row *row,
                        const json_t *one)
{
    g_autofree char *key = g_strconcat(row->id, " ", wf_text_in(one, "id"), NULL);
    wf_put_flag(comparison->shared, key, true);
    import_share(comparison->list, row, wf_text_in(one, "id"));
    if (json_object_get(one, "application"))
        row->whose.shared_with =
            g_string_chunk_insert_const(comparison->list->texts, wf_text_in(one, "application"));
}

static const char *question_about(const struct entry_comparison *comparison,
                                  const struct import_row *row, const json_t *other,
                                  bool was_removed)
{
    int64_t entry_amount = wf_number_in(other, "amount");
    size_t other_parts = json_array_size(json_object_get(other, "with"));
    const char *application = wf_text_in(other, "application"), *title = wf_text_in(other, "title");
    const char *text = was_removed ? TEXT_HOURS_WERE_REMOVED
                       : title[0]  ? TEXT_MAY_BE_TITLED
                                   : TEXT_MAY_BE_ENTERED;
    if (comparison->answers->kind == IMPORT_PAYMENTS)
        text = was_removed                         ? TEXT_PAYMENT_WAS_REMOVED
               : wf_number_in(other, "returnedOn") ? TEXT_PAYMENT_WAS_RETURNED
               : other_parts                       ? TEXT_MAY_BE_SUM
               : wf_flag_in(other, "isClose")      ? TEXT_MAY_BE_NET
               : entry_amount > row->hundredths    ? TEXT_MAY_BE_PART
               : application[0]                    ? TEXT_MAY_BE_FEE
                                                   : TEXT_MAY_BE_PAID;
    return import_format_text(
        comparison->list, text, {"person", import_row_person(comparison->list, row)},
        {"amount", format_amount(comparison, other_parts ? row->hundredths : entry_amount)},
        {"date", format_day(comparison, wf_number_in(other, "on"))},
        {"count", wf_number((int64_t)other_parts + 1)}, {"application", application},
        {"title", import_short(comparison->list, title, 80)},
        {"fee", import_fee_name(wf_number_in(other, "kind"))});
}

/* ---- what the ID of an entry does not say: its supervisor, or its fee ---- */

/* The fee of an application that the row's purpose names, or 0. */
int import_named_fee(const struct import_row *row)
{
    static const int kinds[] = {[IMPORT_FOR_REINSTATEMENT] = FEE(REINSTATEMENT),
                                [IMPORT_FOR_REGISTRATION] = FEE(REGISTRATION),
                                [IMPORT_FOR_PROCESSING] = FEE(PROCESSING)};
    return kinds[row->purpose];
}

/* The fee of any kind that the row's purpose names, or 0. */
int import_purpose_fee(const struct import_row *row)
{
    return row->purpose == IMPORT_FOR_RENEWAL ? FEE(RENEWAL)
           : row->purpose == IMPORT_FOR_LATE  ? FEE(LATE)
                                              : import_named_fee(row);
}

static const char *listed_fee(const struct import_row *row)
{
    return import_purpose_fee(row) ? import_fee_name(import_purpose_fee(row))
                                   : TEXT_APPLICATION_FEE;
}

/* Whether the entry names another supervisor or fee than the row. A row for an application or a reinstatement fits
 * any fee of an application. */
static bool has_other_details(const struct import_row *row, const json_t *entry)
{
    int64_t kind = wf_number_in(entry, "kind");
    if (row->topic >= IMPORT_SUPERVISION)
        return strcmp(wf_text_in(entry, "provider"), row->provider_id) != 0;
    if (json_object_get(entry, "application") &&
        (row->purpose == IMPORT_FOR_APPLICATION || row->purpose == IMPORT_FOR_REINSTATEMENT))
        return false;
    return row->purpose && kind && kind != import_purpose_fee(row);
}

/* Returns the entry that has the row's ID but another supervisor or fee, or NULL. The row then gets
 * an ID that includes those details, so that both can be on record and a second import finds it
 * again. */
static const json_t *separate_from_same_id(struct import_row *row, const json_t *entries)
{
    FOR_EACH_IN (one, entries) {
        if (strcmp(wf_text_in(one, "id"), row->whose.entry) != 0 || !has_other_details(row, one))
            continue;
        g_autofree char *details = g_strconcat(row->whose.entry, " ", row->provider_id, NULL);
        import_name_entry(row, details, (int)row->purpose);
        return one;
    }
    return NULL;
}

static const char *difference_from(const struct entry_comparison *comparison,
                                   const struct import_row *row, const json_t *entry)
{
    const char *name = wf_text_in(entry, "providerName");
    if (!name[0])
        name = wf_text_in(entry, "provider")[0] ? TEXT_SOMEONE_ELSE : TEXT_NOT_NAMED;
    return import_format_text(
        comparison->list, row->topic ? TEXT_OTHER_SUPERVISOR : TEXT_OTHER_FEE,
        {"person", import_row_person(comparison->list, row)},
        {"amount", format_amount(comparison, wf_number_in(entry, "amount"))},
        {"date", format_day(comparison, wf_number_in(entry, "on"))},
        {"kept", row->topic ? name : import_fee_name(wf_number_in(entry, "kind"))},
        {"listed",
         row->topic ? (row->provider_id[0] ? row->provider : TEXT_NOT_NAMED) : listed_fee(row)});
}

/* Adds to the question that the row and the entry name different fees. They may still be one
 * payment, since two people may label one check differently. */
static const char *with_fees(const struct entry_comparison *comparison,
                             const struct import_row *row, const char *question,
                             const json_t *entry)
{
    if (comparison->answers->kind != IMPORT_PAYMENTS || !has_other_details(row, entry))
        return question;
    return import_format_text(comparison->list, TEXT_FEES_DIFFER, {"question", question},
                              {"kept", import_fee_name(wf_number_in(entry, "kind"))},
                              {"listed", listed_fee(row)});
}

/* A row gets only one answer, so this adds its other possible duplicates to the question: a
 * `removed` entry (may be NULL), and an earlier row. */
static const char *with_other_doubts(const struct entry_comparison *comparison,
                                     const struct import_row *row, const char *question,
                                     const json_t *removed)
{
    if (removed)
        question = import_format_text(
            comparison->list, TEXT_OR_REMOVED, {"question", question},
            {"amount", format_amount(comparison, wf_number_in(removed, "amount"))},
            {"date", format_day(comparison, wf_number_in(removed, "on"))});
    if (row->whose.repeats)
        question = import_format_text(comparison->list, TEXT_OR_REPEAT, {"question", question},
                                      {"row", wf_number(row->whose.repeats)});
    return question;
}

/* Asks about a row that differs from an entry only in its supervisor or fee, and returns true if it
 * is to come in. "Skip the rest" does not answer this, since someone has to see the difference. */
static bool confirm_separate_entry(const struct entry_comparison *comparison,
                                   struct import_row *row, const json_t *entry,
                                   const json_t *removed)
{
    const char *answer = import_indexed_answer(comparison->on_record, row->number);
    if (g_strcmp0(answer, "take") == 0) {
        import_share(comparison->list, row, row->whose.entry);
        return true;
    }
    if (g_strcmp0(answer, "correct") == 0) {
        import_leave_out(row, TEXT_OUT_CORRECTS_ENTRY);
        return false;
    }
    share_entry(comparison, row, entry);
    if (g_strcmp0(answer, "skip") == 0) {
        import_leave_out(row, TEXT_OUT_HERE);
        return false;
    }
    g_autofree char *option = g_strdup_printf("--on-record %u=take (or %u=correct, or %u=skip)",
                                              row->number, row->number, row->number);
    import_list_ask(
        comparison->list, row, "on-record", option,
        with_other_doubts(comparison, row,
                          import_with_refund(comparison->source, comparison->list,
                                             difference_from(comparison, row, entry), entry),
                          removed));
    import_offer(comparison->list, row, "take", TEXT_IS_ANOTHER_ENTRY);
    import_offer(comparison->list, row, "correct", TEXT_CORRECTS_ENTRY);
    import_offer(comparison->list, row, "skip", TEXT_IS_SAME_ENTRY);
    return false;
}

/* Rows of supervision seldom have a title, and so get another ID in each file.  Their facts are enough, since hours
 * with one supervisor cannot share a day. */
static bool is_on_record_as(const struct import_row *row, const json_t *entry)
{
    return strcmp(wf_text_in(entry, "id"), row->whose.entry) == 0 ||
           (wf_flag_in(entry, "isSameProvider") && wf_number_in(entry, "on") == row->on &&
            wf_number_in(entry, "until") == row->until &&
            wf_number_in(entry, "amount") == row->hundredths);
}

static const char *overlap_with(const struct entry_comparison *comparison,
                                const struct import_row *row, const json_t *entry)
{
    return import_format_text(comparison->list, TEXT_OUT_SUPERVISED,
                              {"person", import_row_person(comparison->list, row)},
                              {"amount", format_amount(comparison, wf_number_in(entry, "amount"))},
                              {"date", format_day(comparison, wf_number_in(entry, "on"))});
}

/* Compares a payment or hours with the answers of intake (`found`) and renewal (`standing`, NULL for hours), and
 * returns true if the row is to come in. The first case that applies decides:
 *   its ID or its supervision is on record                the row is left out
 *   an entry differs only in its supervisor or fee        confirm_separate_entry() asks
 *   it resembles a live or removed entry, may correct
 *   one, or repeats an earlier row                        import_confirm_not_duplicate() asks
 *   none of these                                         the row comes in */
bool import_compare_entry(const struct entry_comparison *comparison, struct import_row *row,
                          const json_t *found, const json_t *standing)
{
    json_auto_t *alike = import_both_alike(found, standing), *removed = json_array();
    (void)json_array_extend(removed, json_object_get(found, "removed"));
    (void)json_array_extend(removed, json_object_get(standing, "removed"));
    const json_t *twin = separate_from_same_id(row, alike);
    FOR_EACH_IN (one, alike) {
        if (is_on_record_as(row, one))
            import_leave_out(row, TEXT_OUT_HERE);
        else if (wf_flag_in(one, "isSameProvider"))
            import_leave_out(row, overlap_with(comparison, row, one));
        else
            continue;
        share_entry(comparison, row, one);
    }
    json_auto_t *near = near_in_list(comparison, row, alike),
                *near_removed = near_in_list(comparison, row, removed);
    const json_t *live_match = likeliest_duplicate(comparison, row, near),
                 *removed_match = likeliest_duplicate(comparison, row, near_removed),
                 *match = live_match ? live_match : removed_match;
    if (!twin && live_match && row->topic && has_other_details(row, live_match))
        twin = live_match;
    if (!row->is_left_out && twin)
        return confirm_separate_entry(comparison, row, twin, removed_match);
    if (!row->is_left_out && row->whose.corrects && !match)
        return import_confirm_not_duplicate(comparison, row, row->whose.corrects, false);
    if (row->is_left_out || (!match && !row->whose.repeats))
        return !row->is_left_out;
    if (!match)
        return import_confirm_not_duplicate(
            comparison, row,
            import_format_text(comparison->list,
                               row->same_as ? TEXT_MAY_BE_ROW : TEXT_MAY_BE_SESSION,
                               {"row", wf_number(row->whose.repeats)}),
            false);
    const char *question =
        live_match && row->whose.corrects
            ? row->whose.corrects
            : with_fees(comparison, row, question_about(comparison, row, match, !live_match),
                        match);
    bool comes_in = import_confirm_not_duplicate(
        comparison, row,
        with_other_doubts(comparison, row, question, live_match ? removed_match : NULL),
        !live_match);
    /* Share the entry even while the question is open, so that its Undo can warn about this row. */
    if (live_match && comes_in)
        import_share(comparison->list, row, row->whose.entry);
    else if (live_match)
        share_entry(comparison, row, live_match);
    for (size_t i = 0; !comes_in && i < json_array_size(json_object_get(live_match, "with")); i++)
        share_entry(comparison, row, json_array_get(json_object_get(live_match, "with"), i));
    return comes_in;
}
