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

/* Adds the entries that the row repeats to `listed`, which is {<person>: {<ID>: true}}.  False: there are none. */
static bool note_repeated(json_t *listed, const struct import_row *row, const json_t *found)
{
    bool has_any = false;
    FOR_EACH_IN (one, json_object_get(found, "alike")) {
        if (!repeats(row, one))
            continue;
        if (!json_object_get(listed, row->id))
            wf_put(listed, row->id, json_object());
        wf_put_flag(json_object_get(listed, row->id), wf_text_in(one, "id"), true);
        has_any = true;
    }
    return has_any;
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
    json_auto_t *listed = json_object(), *asked = json_array(), *found = NULL, *standings = NULL;
    g_autoptr(GPtrArray) fresh = g_ptr_array_new(), rows = g_ptr_array_new();
    for (guint i = 0; i < comparison->rows->len; i++) {
        struct import_row *row = comparison->rows->pdata[i];
        if (!note_repeated(listed, row, json_array_get(comparison->people, i)) &&
            !row->whose.corrects)
            g_ptr_array_add(fresh, row);
    }
    for (guint i = 0; i < fresh->len; i++) {
        struct import_row *row = fresh->pdata[i];
        if (!json_object_get(listed, row->id))
            continue;
        g_ptr_array_add(rows, row);
        wf_append(asked, query_of(row, json_object_get(listed, row->id)));
    }
    if (!import_ask_entries(comparison->source, IMPORT_HOURS, asked, &found, &standings))
        return false;
    for (guint i = 0; i < rows->len; i++) {
        struct import_row *row = rows->pdata[i];
        /* A training without a title is on the row's day, and so is asked about anyway. */
        const json_t *old =
            FIRST_IN(one, json_object_get(json_array_get(found, i), "alike"),
                     row->topic >= IMPORT_SUPERVISION || wf_text_in(one, "title")[0]);
        if (old)
            row->whose.corrects = question_about(comparison, row, old);
    }
    return true;
}
