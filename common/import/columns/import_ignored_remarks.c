/* The remarks of an import's trial (its dry run): what the list has that the import does not use, such as other sheets,
 * columns, comments, and colors.  The trial shows all of it, so that nothing is ignored in silence.  Rows with the same
 * text share one remark.  An assumption is a remark with a key, under which the coordinator can take it back. */
#include "import_reading.h"

#include <string.h>

#include "import_reading_texts.def"

const char *import_short(struct import_list *list, const char *text, size_t max)
{
    const char *end = text;
    (void)g_utf8_validate_len(text, strnlen(text, max), &end);
    g_autofree char *line = g_strdup_printf("%.*s%s", (int)(end - text), text, *end ? "…" : "");
    return g_string_chunk_insert_const(list->texts, g_strdelimit(line, "\r\n\t", ' '));
}

struct import_remark *import_remark(struct import_list *list, unsigned row, const char *text)
{
    struct import_remark *remark = g_hash_table_lookup(list->remarked, text);
    if (!remark) {
        remark = g_new0(struct import_remark, 1);
        remark->text = g_string_chunk_insert_const(list->texts, text);
        remark->rows = g_array_new(FALSE, FALSE, sizeof row);
        remark->quotes = g_string_new(NULL);
        g_ptr_array_add(list->remarks, remark);
        (void)g_hash_table_insert(list->remarked, (void *)(uintptr_t)remark->text, remark);
    }
    if (row &&
        (!remark->rows->len || g_array_index(remark->rows, unsigned, remark->rows->len - 1) != row))
        g_array_append_val(remark->rows, row);
    return remark;
}

struct import_remark *import_assume(const struct import_reading *reading, unsigned row,
                                    const char *scope, const char *about, const char *text)
{
    if (import_answer_for(reading, scope, about))
        return NULL;
    struct import_remark *remark = import_remark(reading->list, row, text);
    remark->change = import_question_key(reading->list,
                                         &(struct import_question){.code = scope, .about = about});
    return remark;
}

void import_quote(struct import_list *list, struct import_remark *remark, const char *text)
{
    const char *quoted =
        import_format_text(list, "\"{{text}}\"", {"text", import_short(list, text, 200)});
    if (!strstr(remark->quotes->str, quoted))
        g_string_append_printf(remark->quotes, "%s%s", remark->quotes->len ? ", " : "", quoted);
}

char *import_rows_named(const GArray *numbers)
{
    const unsigned *rows = (const unsigned *)(void *)numbers->data;
    GString *text = g_string_new(NULL);
    for (guint first = 0, last = 0; first < numbers->len; first = ++last) {
        while (last + 1 < numbers->len && rows[last + 1] == rows[last] + 1)
            last++;
        g_string_append_printf(text, "%s%u", first ? ", " : "", rows[first]);
        if (last > first)
            g_string_append_printf(text, "–%u", rows[last]);
    }
    return g_string_free(text, FALSE);
}

const char *import_format_remark(struct import_list *list, const struct import_remark *remark)
{
    g_autofree char *rows = import_rows_named(remark->rows);
    if (remark->quotes->len)
        return import_format_text(list, "{{text}} {{quotes}}.", {"text", remark->text},
                                  {"quotes", remark->quotes->str});
    if (!*rows)
        return remark->text;
    return import_format_text(list, remark->rows->len > 1 ? TEXT_ABOUT_ROWS : TEXT_ABOUT_ROW,
                              {"rows", rows}, {"text", remark->text});
}

const char *import_column_title(const struct wf_table *table, struct import_list *list,
                                size_t index)
{
    const char *heading = wf_table_cell(table, list->header, index);
    const char letters[] = {(char)('A' + index / 26 - 1), (char)('A' + index % 26), '\0'};
    bool is_repeated = false;
    for (size_t before = 0; *heading && before < index && !is_repeated; before++)
        is_repeated = g_ascii_strcasecmp(heading, wf_table_cell(table, list->header, before)) == 0;
    if (*heading && !is_repeated)
        return import_short(list, heading, 80);
    return import_format_text(list, *heading ? TEXT_HEADING_AGAIN : TEXT_NO_HEADING,
                              {"heading", import_short(list, heading, 80)},
                              {"letter", letters + (index < 26)});
}

void import_remark_sheets(const struct wf_table *table, struct import_list *list)
{
    for (size_t i = 0; i < wf_table_sheets(table); i++) {
        const struct wf_table_sheet *sheet = wf_table_sheet(table, i);
        if (i != wf_table_chosen(table) && sheet->fault)
            import_remark(list, 0,
                          import_format_text(list, TEXT_SHEET_FAULT, {"sheet", sheet->name},
                                             {"why", sheet->fault}));
        else if (i != wf_table_chosen(table) && sheet->rows)
            import_remark(list, 0,
                          import_format_text(
                              list, sheet->is_hidden ? TEXT_UNUSED_HIDDEN_SHEET : TEXT_UNUSED_SHEET,
                              {"sheet", sheet->name},
                              {"read", wf_table_sheet(table, wf_table_chosen(table))->name}));
    }
}

void import_remark_columns(const struct import_reading *reading)
{
    const struct wf_table *table = reading->table;
    struct import_list *list = reading->list;
    bool is_unused[WF_TABLE_COLUMNS_MAX + 1] = {false};
    for (size_t row = list->header; row < wf_table_rows(table); row++) {
        for (size_t index = 0; index < wf_table_cells(table, row); index++)
            is_unused[index] |= *wf_table_cell(table, row, index) != '\0';
    }
    for (int column = 0; column < IMPORT_COLUMN_COUNT; column++) {
        if (list->columns[column] >= 0)
            is_unused[list->columns[column]] = false;
        if (reading->preferred[column])
            is_unused[reading->preferred[column] - 1] = false;
    }
    for (size_t index = 0; index < WF_TABLE_COLUMNS_MAX; index++) {
        if (!is_unused[index] || index + 1 == reading->methods ||
            import_renewed_is_column(reading, index))
            continue;
        struct import_remark *remark = import_remark(list, 0, TEXT_UNUSED_COLUMNS);
        remark->change = IMPORT_BY_COLUMNS;
        import_quote(list, remark, import_column_title(table, list, index));
    }
}

/* Names the rows whose name cell is colored, unless half or more are, or the colors alternate. */
static void remark_colors(const struct wf_table *table, struct import_list *list)
{
    enum { ROWS_NAMED = 8 };
    int32_t name = list->columns[list->columns[IMPORT_NAME] < 0 ? IMPORT_LAST : IMPORT_NAME];
    g_autoptr(GArray) rows = g_array_new(FALSE, FALSE, sizeof(unsigned));
    guint all = 0, odd = 0;
    for (guint i = 0; name >= 0 && i < list->rows->len; i++) {
        const struct import_row *row = import_row_at(list, i);
        all += !row->sibling;
        if (row->sibling || !wf_table_has_color(table, row->index, (size_t)name))
            continue;
        g_array_append_val(rows, row->number);
        odd += row->number % 2;
    }
    guint count = rows->len;
    /* The colors alternate if half of the rows have one, and their numbers are all odd or all even. */
    if (!count || 2 * count >= all || (count > 1 && count == all / 2 && odd % count == 0))
        return;
    g_autofree char *named = import_rows_named(g_array_set_size(rows, MIN(count, ROWS_NAMED)));
    import_remark(list, 0,
                  import_format_text(
                      list, TEXT_UNUSED_COLORS, {"count", wf_counted(count, "row", "rows")},
                      {"rows", count > ROWS_NAMED
                                   ? import_format_text(list, TEXT_AND_MORE_ROWS, {"rows", named})
                                   : named}));
}

void import_remark_comments_and_colors(const struct import_reading *reading)
{
    const struct wf_table *table = reading->table;
    struct import_list *list = reading->list;
    size_t unread = wf_table_sheet(table, wf_table_chosen(table))->has_stray_comments;
    for (size_t index = 0; index < wf_table_rows(table); index++)
        unread += *wf_table_comment(table, index) != '\0';
    for (guint i = 0; i < list->rows->len; i++)
        unread -= !import_row_at(list, i)->sibling &&
                  *wf_table_comment(table, import_row_at(list, i)->index);
    if (unread)
        import_remark(list, 0, TEXT_UNUSED_COMMENTS);
    remark_colors(table, list);
}
