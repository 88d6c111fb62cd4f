/* An import never records a death.  If a row of a list may say that someone has died, this looks the person up in
 * intake, and adds a remark that names them, so that the coordinator can record it. */
#include "import_entries_on_record.h"

#include "import_reading.h"

#include "import_whose_texts.def"

/* Adds the remark above all other remarks. It stays even if the row is left out. */
static void tell_death(struct import_list *list, const struct import_row *row, const char *id,
                       const json_t *person)
{
    guint before = list->remarks->len;
    const char *email = wf_text_in(person, "email");
    import_remark(list, row->number,
                  import_format_text(
                      list, TEXT_MAY_HAVE_DIED,
                      {"person", import_format_text(
                                     list, TEXT_PERSON_AT, {"name", wf_text_in(person, "name")},
                                     {"email", email[0] ? email : TEXT_NO_ADDRESS})}));
    if (list->remarks->len == before)
        return;
    struct import_remark *remark = g_ptr_array_steal_index(list->remarks, before);
    guint index = 0;
    while (index < before && ((struct import_remark *)list->remarks->pdata[index])->died)
        index++;
    remark->died = g_string_chunk_insert_const(list->texts, id);
    g_ptr_array_insert(list->remarks, (gint)index, remark);
}

bool import_judge_deaths(const struct import_source *source, struct import_list *list)
{
    g_autoptr(GPtrArray) rows = g_ptr_array_new();
    json_t *named = json_array();
    for (guint i = 0; i < list->rows->len; i++) {
        struct import_row *row = import_row_at(list, i);
        if (!row->mentions_death)
            continue;
        g_ptr_array_add(rows, row);
        wf_append(named, import_row_json(row, row->given_id));
    }
    json_auto_t *matches =
        import_ask_rows(source, WF_MESSAGE_PEOPLE_READ, "match", json_pack("{s:o}", "rows", named));
    for (guint i = 0; matches && i < rows->len; i++) {
        const struct import_row *row = rows->pdata[i];
        json_t *found = json_array_get(matches, i), *all = json_object_get(found, "matches");
        const char *id = NULL;
        const json_t *person = NULL;
        if (wf_flag_in(found, "isThere") && json_object_get(found, "name")) {
            if (!wf_flag_in(found, "hasDied"))
                tell_death(list, row, wf_text_in(found, "id"), found);
            continue;
        }
        json_object_foreach(all, id, person)
        {
            if (!wf_flag_in(person, "hasDied") &&
                (import_is_named(row->name, person) || strcmp(id, row->id) == 0))
                tell_death(list, row, id, person);
        }
    }
    return matches != NULL;
}
