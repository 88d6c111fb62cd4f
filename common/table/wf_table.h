/* wf_table.h - reads files as people save them: CSV with commas, semicolons or tabs, in UTF-8, UTF-16 or
 * Windows-1252, or a spreadsheet (xlsx).  The result is rows of trimmed UTF-8 text; the caller decides what
 * the columns mean.
 *
 * From a spreadsheet, it takes the first visible sheet with at least two rows of several cells.  A cell
 * formatted as a date becomes YYYY-MM-DD.  Empty rows are left out; the others keep their row numbers. */
#ifndef WF_TABLE_H
#define WF_TABLE_H

#include "wf_bytes.h"
#include "wf_error.h"

enum {
    WF_TABLE_FILE_MAX = 16 << 20,
    WF_TABLE_ROWS_MAX = 50000,
    WF_TABLE_LARGE_FILE_MAX = 256 << 20,
    WF_TABLE_LARGE_ROWS_MAX = 1 << 20, /* as many as a spreadsheet holds */
    WF_TABLE_COLUMNS_MAX = 256,
    WF_TABLE_CELL_MAX = 8000 /* bytes */
};

struct wf_table; /* owned by the caller */

/* WF_INVALID names the row, and what to do: no table, too large, damaged, protected, another format. */
int wf_table_read(struct wf_bytes file, struct wf_table **table,
                  struct wf_error *error) WF_MUST_CHECK;
/* The same from a path.  WF_CONFIG: it cannot be opened. */
int wf_table_read_file(const char *path, struct wf_table **table,
                       struct wf_error *error) WF_MUST_CHECK;
/* The same with the LARGE limits, for data sets. */
int wf_table_read_large(const char *path, struct wf_table **table,
                        struct wf_error *error) WF_MUST_CHECK;
void wf_table_free(struct wf_table **table);

/* For files that are not tables: appends the text, in any of these encodings, as UTF-8 without a byte order mark. */
int wf_table_read_text(const char *path, struct wf_buffer *text,
                       struct wf_error *error) WF_MUST_CHECK;

size_t wf_table_rows(const struct wf_table *table);
/* The number that a spreadsheet shows, from 1. */
unsigned wf_table_row_number(const struct wf_table *table, size_t row);
/* How many cells the row has, up to the last that is not empty. */
size_t wf_table_cells(const struct wf_table *table, size_t row);
/* Whether a CSV row ends before `cells` cells, counting empty ones.  Spreadsheet rows are never short. */
bool wf_table_is_short(const struct wf_table *table, size_t row, size_t cells);
/* "" past the end of the row.  Lives as long as the table. */
const char *wf_table_cell(const struct wf_table *table, size_t row, size_t column);

#endif
