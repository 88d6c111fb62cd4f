/* table_inner.h - what the readers of each format share: rows are begun, filled with cells, and ended. */
#ifndef TABLE_INNER_H
#define TABLE_INNER_H

#include "wf_table.h"

/* Starts a row; numbers must ascend.  A row that stays empty is dropped.  Fails if there are too many. */
int table_row(struct wf_table *table, unsigned number, struct wf_error *error) WF_MUST_CHECK;
/* Adds a trimmed cell; columns must ascend.  Fails if there are too many, or the text is too long. */
int table_cell(struct wf_table *table, size_t column, struct wf_bytes text,
               struct wf_error *error) WF_MUST_CHECK;
/* After the last cell of the last row. */
void table_end(struct wf_table *table);
/* As if nothing had been read. */
void table_clear(struct wf_table *table);

/* table_text.c: converts the file to UTF-8 without a byte order mark. */
int table_text(struct wf_bytes file, struct wf_buffer *text, struct wf_error *error) WF_MUST_CHECK;
/* table_csv.c: parses the result of table_text. */
int table_csv(struct wf_bytes text, struct wf_table *table, struct wf_error *error) WF_MUST_CHECK;
/* table_xlsx.c */
int table_xlsx(struct wf_bytes file, struct wf_table *table, struct wf_error *error) WF_MUST_CHECK;

#endif
