/* Finds the corrected rows of a list of hours that comes again.  Such a list repeats some of a person's entries, lacks
 * the one that was wrong, and has a new row in its place, which may be months away or have another title. */
#include "import_entry_comparison.h"

#include "wf_member.h"

#include <string.h>

#include "import_whose_texts.def"

static bool repeats(const struct import_row *row, const json_t *entry)
{
    return strcmp(wf_text_in(entry, "id"), row->whose.entry) == 0 ||
           (!wf_flag_in(entry, "isOtherTitle") && wf_number_in(entry, "until") == row->until &&
            wf_number_in(entry, "amount") == row->hundredths);
}

/* Adds the entries that the row stands for to `listed`, which is {<ID>: true}: those that it repeats, or else those
 * that it overlaps.  False: it repeats none. */
static bool note_listed(json_t *listed, const struct import_row *row, const json_t *found)
{
    const json_t *alike = json_object_get(found, "alike");
    bool is_repeat = ANY_IN(one, alike, repeats(row, one));
    FOR_EACH_IN (one, alike) {
        if (is_repeat ? repeats(row, one) : !wf_flag_in(one, "isOtherTitle"))
            wf_put_flag(listed, wf_text_in(one, "id"), true);
    }
    return is_repeat;
}

static json_t *query_of(const struct import_row *row, json_t *listed)
{
    json_t *query = import_entry_query(IMPORT_HOURS, row);
    wf_put(query, "listed", json_incref(listed));
    /* This cycle's list lacks the yearly trainings of earlier cycles. */
    wf_put_number(query, "since", row->until < row->whose.hours_from ? 0 : row->whose.hours_from);
    return query;
}

static const char *question_about(const struct entry_comparison *comparison,
                                  const struct import_row *row, const json_t *entry)
{
    const char *title = import_short(comparison->list, wf_text_in(entry, "title"), 80);
    return import_format_text(
        comparison->list, title[0] ? TEXT_MAY_REPLACE : TEXT_MAY_REPLACE_SUPERVISION,
        {"person", import_row_person(comparison->list, row)},
        {"amount", format_amount(comparison, wf_number_in(entry, "amount"))},
        {"date", format_day(comparison, wf_number_in(entry, "on"))}, {"title", title});
}

bool import_find_replaced(const struct entry_comparison *comparison)
{
    /* Both are by person: the entries that the list stands for, and whether it repeats any. */
    json_auto_t *listed = json_object(), *again = json_object();
    json_auto_t *asked = json_array(), *found = NULL, *standings = NULL;
    g_autoptr(GPtrArray) fresh = g_ptr_array_new(), rows = g_ptr_array_new();
    for (guint i = 0; i < comparison->rows->len; i++) {
        struct import_row *row = comparison->rows->pdata[i];
        if (!json_object_get(listed, row->id))
            wf_put(listed, row->id, json_object());
        if (note_listed(json_object_get(listed, row->id), row,
                        json_array_get(comparison->people, i)))
            wf_put_flag(again, row->id, true);
        else if (!row->whose.corrects)
            g_ptr_array_add(fresh, row);
    }
    for (guint i = 0; i < fresh->len; i++) {
        struct import_row *row = fresh->pdata[i];
        if (!wf_flag_in(again, row->id))
            continue;
        g_ptr_array_add(rows, row);
        wf_append(asked, query_of(row, json_object_get(listed, row->id)));
    }
    if (!import_ask_entries(comparison->source, IMPORT_HOURS, asked, &found, &standings))
        return false;
    for (guint i = 0; i < rows->len; i++) {
        struct import_row *row = rows->pdata[i];
        json_t *taken = json_object_get(listed, row->id);
        /* A training without a title is on the row's day, and so is asked about anyway. */
        const json_t *old =
            FIRST_IN(one, json_object_get(json_array_get(found, i), "alike"),
                     !wf_flag_in(taken, wf_text_in(one, "id")) &&
                         (row->topic >= IMPORT_SUPERVISION || wf_text_in(one, "title")[0]));
        if (!old)
            continue;
        wf_put_flag(taken, wf_text_in(old, "id"), true);
        row->whose.corrects = question_about(comparison, row, old);
    }
    return true;
}
