/* table_inner.h - what the readers of each format share: rows are begun, filled with cells, and ended. */
#ifndef TABLE_INNER_H
#define TABLE_INNER_H

#include "wf_table.h"

#include <glib.h>

/* Counts bytes that are unpacked or kept.  Fails once they are out of proportion to the file. */
int table_spend(struct wf_table *table, size_t bytes, struct wf_error *error) WF_MUST_CHECK;
size_t table_cell_max(const struct wf_table *table);
/* Adds a sheet without rows, and returns it for its flags.  It moves when the next is added. */
struct wf_table_sheet *table_add_sheet(struct wf_table *table, const char *name);
/* The rows that follow are this sheet's. */
void table_begin(struct wf_table *table, size_t sheet);
/* Starts a row; numbers must ascend.  A row that stays empty is dropped.  Fails if there are too many. */
int table_row(struct wf_table *table, unsigned number, struct wf_error *error) WF_MUST_CHECK;
/* Adds a trimmed cell; columns must ascend.  Fails if there are too many, or the text is too long. */
int table_cell(struct wf_table *table, size_t column, struct wf_bytes text,
               struct wf_error *error) WF_MUST_CHECK;
void table_mark(struct wf_table *table, enum wf_table_mark mark);
void table_color(struct wf_table *table, size_t column);
/* After the sheet's rows and merges: adds to the comments of the row with that number. */
int table_comment(struct wf_table *table, size_t number, const char *text,
                  struct wf_error *error) WF_MUST_CHECK;
/* After the sheet's rows: repeats a cell of row `first` through row `last`, in the rows that have other cells.
 * An amount is not repeated, since it would count twice. */
int table_merge(struct wf_table *table, size_t column, size_t first, size_t last,
                struct wf_error *error) WF_MUST_CHECK;
/* After the sheet's last cell.  A sheet with a fault keeps no rows. */
struct wf_table_sheet *table_end(struct wf_table *table, const char *fault);

/* Reads a table whose cells may hold whole essays, and takes what it unpacks off `work_left`. */
int table_read_prose(struct wf_bytes file, struct wf_encoding *encoding, unsigned rows_max,
                     size_t *work_left, struct wf_table **table,
                     struct wf_error *error) WF_MUST_CHECK;

/* Fails, and says how to save a file of the format `name` ("a PDF") so that it can be read. */
int table_other_format(const char *name, struct wf_error *error) WF_MUST_CHECK;

/* table_text.c: converts the file to UTF-8 without a byte order mark.  `remedy` tells how to save this kind of file anew. */
int table_text(struct wf_bytes file, struct wf_encoding *encoding, const char *remedy,
               struct wf_buffer *text, struct wf_error *error) WF_MUST_CHECK;
/* table_csv.c: parses the result of table_text. */
int table_csv(struct wf_bytes text, struct wf_table *table, struct wf_error *error) WF_MUST_CHECK;
/* table_format.c: sets `out` to what the format shows of `number`, or of `text` if that is NULL.  It never rounds.
 * False: the format hides the value, which `out` has all the same. */
enum { TABLE_FORMAT_MAX = 500 };
bool table_format(const char *code, const char *text, const double *number, bool has_1904,
                  GString *out);
/* table_xlsx.c */
int table_xlsx(struct wf_bytes file, struct wf_table *table, struct wf_error *error) WF_MUST_CHECK;

#endif
