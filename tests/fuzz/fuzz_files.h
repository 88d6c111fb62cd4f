/* fuzz_files.h - what the harnesses of uploaded files share. */
#ifndef FUZZ_FILES_H
#define FUZZ_FILES_H

#include "fuzz.h"

#include "wf_table.h"

#include <zip.h>

/* A changed byte of an archive fails its checksum, so the fuzzer changes the entries, and this packs them.
 * A line "== NAME" begins an entry.  Input that begins otherwise is the file itself. */
static inline void fuzz_pack(const uint8_t *data, size_t size, struct wf_buffer *file)
{
    if (size < 3 || memcmp(data, "== ", 3) != 0) {
        wf_buffer_append(file, data, size);
        return;
    }
    zip_source_t *memory = zip_source_buffer_create(NULL, 0, 0, NULL);
    zip_t *archive = zip_open_from_source(memory, ZIP_TRUNCATE, NULL);
    WF_ASSERT(archive);
    zip_source_keep(memory);
    for (const uint8_t *at = data + 3, *end = data + size, *body;
         (body = memchr(at, '\n', (size_t)(end - at)));) {
        g_autofree char *name = g_strndup((const char *)at, (size_t)(body++ - at));
        const uint8_t *next = memmem(body, (size_t)(end - body), "\n== ", 4);
        zip_source_t *entry =
            zip_source_buffer(archive, body, (size_t)((next ? next : end) - body), 0);
        zip_int64_t index = zip_file_add(archive, name, entry, 0);
        if (index < 0)
            zip_source_free(entry);
        else
            (void)zip_set_file_compression(archive, (zip_uint64_t)index, ZIP_CM_STORE, 0);
        at = next ? next + 4 : end;
    }
    WF_ASSERT(zip_close(archive) == 0);
    if (zip_source_open(memory) == 0) {
        char piece[4096];
        for (zip_int64_t length; (length = zip_source_read(memory, piece, sizeof piece)) > 0;)
            wf_buffer_append(file, piece, (size_t)length);
    }
    zip_source_free(memory);
}

static inline void fuzz_check_row(const struct wf_table *table, size_t row)
{
    size_t cells = wf_table_cells(table, row);
    WF_ASSERT(cells > 0 && cells <= WF_TABLE_COLUMNS_MAX);
    WF_ASSERT(wf_table_row_number(table, row) > (row ? wf_table_row_number(table, row - 1) : 0));
    WF_ASSERT(fuzz_is_text(wf_table_comment(table, row)));
    for (size_t i = 0; i < cells; i++) {
        const char *cell = wf_table_cell(table, row, i);
        WF_ASSERT(fuzz_is_text(cell));
        WF_ASSERT(!*cell || (*cell != ' ' && cell[strlen(cell) - 1] != ' '));
    }
    WF_ASSERT(*wf_table_cell(table, row, cells - 1));
}

/* What wf_table.h promises of every table. */
static inline void fuzz_check_table(struct wf_table *table, size_t rows_max)
{
    size_t chosen = wf_table_chosen(table);
    WF_ASSERT(wf_table_rows(table) > 0 && !wf_table_sheet(table, chosen)->is_hidden);
    for (size_t i = 0; i < wf_table_sheets(table); i++) {
        const struct wf_table_sheet *sheet = wf_table_sheet(table, i);
        WF_ASSERT(fuzz_is_text(sheet->name) && sheet->rows <= rows_max);
        WF_ASSERT(!sheet->fault || (*sheet->fault && !sheet->rows));
        wf_table_choose(table, i);
        for (size_t row = 0; row < sheet->rows; row++)
            fuzz_check_row(table, row);
    }
    wf_table_choose(table, chosen);
}

/* A checked table, or NULL after a refusal with a reason.  The limit of rows is low enough to be reached. */
static inline struct wf_table *fuzz_table(struct wf_bytes file)
{
    enum { ROWS = 40 };
    struct wf_table *table = NULL;
    struct wf_error error = {0};
    if (wf_table_read_upload(file, &(struct wf_encoding){.name = ""}, ROWS, &table, &error) == 0)
        fuzz_check_table(table, ROWS + 1);
    else
        WF_ASSERT(!table && error.text[0] && fuzz_is_text(error.text));
    return table;
}

#endif
