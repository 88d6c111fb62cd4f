/* Gives each imported payment or entry of hours an ID that is made from its facts, so that a second import finds it
 * on record. */
#include "import_entry_comparison.h"

#include "wf_member.h"

#include <string.h>

static char *digest_of(const struct wf_table *table)
{
    g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
    for (size_t row = 0; row < wf_table_rows(table); row++) {
        for (size_t i = 0; i < wf_table_cells(table, row); i++) {
            const char *cell = wf_table_cell(table, row, i);
            g_checksum_update(sum, (const guchar *)cell, (gssize)strlen(cell) + 1);
        }
    }
    return g_strdup(g_checksum_get_string(sum));
}

static char *facts_of(const struct import_row *row)
{
    g_autofree char *title = g_utf8_casefold(row->title, -1);
    return g_strdup_printf("%d %d %d %d %s", (int)row->on, (int)row->until, (int)row->topic,
                           (int)row->hundredths, title);
}

void import_name_entry(struct import_row *row, const char *file, int index)
{
    char on[WF_DATE_TEXT];
    g_autofree char *facts = facts_of(row),
                    *text = g_strdup_printf("%s\n%s %d", facts, file, index),
                    *mark = g_compute_checksum_for_string(G_CHECKSUM_SHA256, text, -1);
    wf_date_format(row->on, on);
    (void)g_snprintf(row->whose.entry, sizeof row->whose.entry, "list-%s-%.*s", on, MARK_DIGITS,
                     mark);
}

/* Returns the first row with this person, day, and title (or kind, if there is no title), or 0, and adds this row
 * to `sessions`. A row with times of day matches only a row without them, which has a second key with a leading
 * space. Two rows that both have times are left to import_times_judge(). */
static unsigned find_session(json_t *sessions, const struct import_row *row)
{
    g_autofree char *title = g_utf8_casefold(row->title, -1),
                    *any = g_strdup_printf("%s %d %d %s", row->id, (int)row->on,
                                           title[0] ? 0 : (int)row->topic, title),
                    *untimed = g_strconcat(" ", any, NULL);
    unsigned first = (unsigned)wf_number_in(sessions, row->times.to ? untimed : any);
    if (!json_object_get(sessions, any))
        wf_put_number(sessions, any, row->number);
    if (!row->times.to && !json_object_get(sessions, untimed))
        wf_put_number(sessions, untimed, row->number);
    return first;
}

/* Gives each row its entry ID. With a title or reference, the ID is the same in any file, so a
 * second import is idempotent. Without one, it depends on this file and the row's position, and the
 * same facts in another file are a question. Sets `same_as` if an earlier row has the same
 * facts. */
void import_name_entries(const struct entry_comparison *comparison)
{
    g_autofree char *file_digest = digest_of(comparison->source->table);
    json_auto_t *seen = json_object(), *first = json_object(), *sessions = json_object();
    for (guint i = 0; i < comparison->rows->len; i++) {
        struct import_row *row = comparison->rows->pdata[i];
        g_autofree char *facts = facts_of(row), *key = g_strconcat(row->id, " ", facts, NULL);
        int64_t earlier_count = wf_number_in(seen, key);
        wf_put_number(seen, key, earlier_count + 1);
        row->same_as = (unsigned)wf_number_in(first, key);
        /* Same-day hours with one supervisor are no question: import_judge_overlaps() drops
         * them. */
        bool is_supervised = row->topic >= IMPORT_SUPERVISION && row->provider_id[0];
        unsigned session = row->topic && !is_supervised ? find_session(sessions, row) : 0;
        row->whose.repeats = row->same_as && !row->times.to ? row->same_as : session;
        if (!earlier_count)
            wf_put_number(first, key, row->number);
        import_name_entry(row, row->title[0] ? "" : file_digest,
                          row->title[0] ? (int)earlier_count : (int)row->index);
        g_autofree char *own = g_strconcat(row->id, " ", row->whose.entry, NULL);
        wf_put_flag(comparison->own_keys, own, true);
        if (!json_object_get(comparison->listed, row->id))
            wf_put(comparison->listed, row->id, json_array());
        wf_append(json_object_get(comparison->listed, row->id),
                  json_pack("{s:i s:i s:i}", "row", (int)row->number, "on", row->on, "amount",
                            row->hundredths));
    }
}
