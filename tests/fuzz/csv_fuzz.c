/* links: wf_table wf_base */
/* A list in any encoding, with any separator. */
#include "fuzz_files.h"

static void write_quoted(const struct wf_table *table, GString *text)
{
    for (size_t row = 0; row < wf_table_rows(table); row++) {
        for (size_t i = 0; i < wf_table_cells(table, row); i++) {
            g_autoptr(GString) cell = g_string_new(wf_table_cell(table, row, i));
            (void)g_string_replace(cell, "\"", "\"\"", 0);
            g_string_append_printf(text, "%s\"%s\"", i ? ";" : "", cell->str);
        }
        (void)g_string_append(text, "\r\n");
    }
}

/* Saved again with quotes and semicolons, the list has the same cells. */
static void read_again(const struct wf_table *table)
{
    g_autoptr(GString) text = g_string_new("\xef\xbb\xbfsep=;\r\n");
    write_quoted(table, text);
    if (text->len > WF_TABLE_CELL_MAX) /* composing may lengthen a cell past its limit */
        return;
    struct wf_table *again = fuzz_table(wf_bytes_of(text->str));
    WF_ASSERT(again && wf_table_rows(again) == wf_table_rows(table));
    for (size_t row = 0; row < wf_table_rows(table); row++) {
        WF_ASSERT(wf_table_cells(again, row) == wf_table_cells(table, row));
        for (size_t i = 0; i < wf_table_cells(table, row); i++)
            WF_ASSERT(strcmp(wf_table_cell(again, row, i), wf_table_cell(table, row, i)) == 0);
    }
    wf_table_free(&again);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_table *table = fuzz_table((struct wf_bytes){data, size});
    if (table)
        read_again(table);
    wf_table_free(&table);
    return 0;
}
