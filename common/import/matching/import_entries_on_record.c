/* Compares the memberships, payments, and hours of an imported list with what their people have on record, so that
 * nothing comes in twice.  import_judge_entries() runs once the rows have their people.  It gives each payment or
 * entry of hours its ID, looks for duplicates, and matches each payment with a fee.  For a list of endorsed people,
 * it compares memberships and contact details, and asks about sanctions and other endings.
 * import_entry_comparison.h says where each step is. */
#include "import_entry_comparison.h"

#include "wf_labels.h"
#include "wf_member.h"

#include "import_whose_texts.def"

const char *import_locale(const struct import_source *source)
{
    return source->policy ? source->policy->locale : "en-US";
}

const char *import_fee_name(int64_t kind)
{
    const ProtobufCEnumValue *value =
        protobuf_c_enum_descriptor_get_value(&endorse__v1__fee_kind__descriptor, (int)kind);
    return wf_label("fee", value ? value->name : "",
                    kind == FEE(LATE) ? TEXT_FEE_LATE : TEXT_FEE_RENEWAL);
}

static bool skips_all(const GPtrArray *answers)
{
    bool does = g_strcmp0(import_answer(answers, "rest"), "skip") == 0;
    for (guint i = 0; answers && i < answers->len; i++)
        does |= g_str_has_suffix(answers->pdata[i], "=skip-rest");
    return does;
}

static void compare_hours(const struct entry_comparison *comparison, struct import_row *row,
                          const json_t *found)
{
    if (json_object_get(found, "refusal")) { /* so that no row is asked about and then refused */
        import_leave_out(row, g_string_chunk_insert_const(comparison->list->texts,
                                                          wf_text_in(found, "refusal")));
        return;
    }
    if (!import_compare_entry(comparison, row, found, NULL))
        return;
    if (wf_text_in(found, "providerName")[0])
        import_add_note(comparison->list, row,
                        import_format_text(comparison->list, TEXT_SUPERVISED_BY,
                                           {"name", wf_text_in(found, "providerName")}));
    if (row->until < row->whose.hours_from)
        import_add_note(comparison->list, row, TEXT_HOURS_TOO_OLD);
    if (wf_flag_in(found, "isApplying") &&
        (row->is_endorsed || is_confirmed(comparison, row, "hours-of-applicant",
                                          "hours of applicants", TEXT_ONLY_APPLICANT)))
        import_add_note(comparison->list, row, TEXT_NOT_FOR_APPLICATION);
}

static void compare_payment(const struct entry_comparison *comparison, struct import_row *row,
                            const json_t *found, const json_t *standing)
{
    if (import_has_part(row, IMPORT_PART_FACT) &&
        import_compare_entry(comparison, row, found, standing))
        import_choose_fee(comparison, row, json_object_get(found, "fees"), standing);
}

bool import_judge_entries(const struct import_source *source, const struct import_answers *answers,
                          struct import_list *list)
{
    bool is_payments = answers->kind == IMPORT_PAYMENTS, is_hours = answers->kind == IMPORT_HOURS;
    if (is_hours)
        import_times_judge(answers, list);
    g_autoptr(GPtrArray) ready = import_ready_rows(list), rows = g_ptr_array_new();
    json_auto_t *asked = json_array(), *people = NULL, *standings = NULL;
    for (guint i = 0; i < ready->len; i++) {
        struct import_row *row = ready->pdata[i];
        if (answers->kind == IMPORT_ENDORSEMENTS && !row->member_until && !row->phone[0] &&
            !row->postal[0] && !import_may_bypass_reinstatement(row))
            continue;
        g_ptr_array_add(rows, row);
        wf_append(asked, import_entry_query(answers->kind, row));
    }
    if (!import_ask_entries(source, answers->kind, asked, &people, &standings) ||
        !import_judge_returns(source, list) || !import_judge_deaths(source, list))
        return false;
    json_auto_t *own = json_object(), *paid = json_object(), *shared = json_object(),
                *listed = json_object();
    g_autoptr(GHashTable) on_record = import_answers_index(answers->on_record),
                          fees = import_answers_index(answers->fees),
                          meanings = import_answers_index(answers->readings);
    struct entry_comparison comparison = {source,
                                          answers,
                                          list,
                                          rows,
                                          people,
                                          own,
                                          paid,
                                          shared,
                                          listed,
                                          on_record,
                                          fees,
                                          meanings,
                                          skips_all(answers->on_record)};
    if (!is_payments && !is_hours) {
        import_note_replaced_days(&comparison, ready);
        import_judge_sanctions(&comparison);
        import_ask_endings(&comparison, ready);
        import_compare_memberships(&comparison);
        import_compare_contacts(&comparison);
        return true;
    }
    import_name_entries(&comparison);
    if (!import_find_corrected(source, answers->kind, list, rows, own) ||
        (is_hours && !import_find_replaced(&comparison)))
        return false;
    if (is_payments)
        import_ask_cents(&comparison, standings);
    for (guint i = 0; i < rows->len; i++) {
        if (is_hours)
            compare_hours(&comparison, rows->pdata[i], json_array_get(people, i));
        else
            compare_payment(&comparison, rows->pdata[i], json_array_get(people, i),
                            json_array_get(standings, i));
    }
    return true;
}
