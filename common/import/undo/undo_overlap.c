#include "undo_overlap.h"

struct undo_overlap undo_overlap_new(void)
{
    return (struct undo_overlap){.imports = g_ptr_array_new_with_free_func(g_free),
                                 .words =
                                     g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL)};
}

void undo_overlap_free(struct undo_overlap *overlap)
{
    g_clear_pointer(&overlap->imports, g_ptr_array_unref);
    g_clear_pointer(&overlap->words, g_hash_table_destroy);
}

static char *key_of(const char *import, const char *id, enum undo_row_state state, const char *word)
{
    return g_strdup_printf("%s %s %d %s", import, id, (int)state, word);
}

bool undo_overlap_has_import(const struct undo_overlap *overlap, const char *import)
{
    return g_ptr_array_find_with_equal_func(overlap->imports, import, g_str_equal, NULL);
}

bool undo_overlap_has(const struct undo_overlap *overlap, const char *import, const char *id,
                      enum undo_row_state state, const char *word)
{
    g_autofree char *key = key_of(import, id, state, word);
    return g_hash_table_contains(overlap->words, key);
}

json_t *undo_ask_shared(const struct wf_bulk_port *port, const char *bulk)
{
    return wf_bulk_rows(port, WF_MESSAGE_BULKS_READ, "shared", json_pack("{s:s}", "bulk", bulk));
}

static void add_words(struct undo_overlap *overlap, const char *import, const char *id,
                      const json_t *words)
{
    bool is_in_question =
        g_strcmp0(json_string_value(json_array_get(words, 0)), IMPORT_IN_QUESTION) == 0;
    enum undo_row_state state = is_in_question ? UNDO_ROW_IN_QUESTION : UNDO_ROW_IMPORTED;
    if (!undo_overlap_has_import(overlap, import))
        g_ptr_array_add(overlap->imports, g_strdup(import));
    FOR_EACH_IN (word, words)
        (void)g_hash_table_add(overlap->words, key_of(import, id, state, json_string_value(word)));
}

/* A file may be imported in several runs.  What a later run says of a row replaces what an earlier one said, so the
 * runs are read newest first. */
bool undo_overlap_load(struct undo_overlap *overlap, const struct wf_bulk_port *port,
                       const struct import_undo *undo, const char *import, const json_t *history)
{
    const json_t *runs = json_object_get(history, "runs");
    json_auto_t *newest_run_of_row = json_object();
    for (size_t run = json_array_size(runs); run-- > 0;) {
        json_auto_t *rows = undo_ask_shared(port, json_string_value(json_array_get(runs, run)));
        if (!rows)
            return false;
        FOR_EACH_IN (row, rows) {
            const char *number = wf_number(wf_number_in(row, "row"));
            if (wf_number_in(newest_run_of_row, number) > (int64_t)run)
                continue;
            wf_put_number(newest_run_of_row, number, (int64_t)run);
            add_words(overlap, import, import_whom(undo, wf_text_in(row, "id")),
                      json_object_get(row, "what"));
        }
    }
    return true;
}
