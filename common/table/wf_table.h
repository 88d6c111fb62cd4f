/* wf_table.h - reads files as people save them: CSV with commas, semicolons or tabs, or a spreadsheet (xlsx).
 * The result is rows of trimmed UTF-8 text; the caller decides what the columns mean.
 *
 * A text file is read as UTF-8 if it is that, and as UTF-16 if it begins with that mark.  For any other, the user names its
 * `encoding` as iconv does.  That is "" if they have not, and NULL if they cannot, so that a refusal quotes nothing of the file.
 *
 * A table shows one sheet at a time, at first the first visible one with at least two rows of several cells.  A
 * cell is read as its number format shows it, but is not rounded.  A whole date becomes YYYY-MM-DD, and a time or a
 * duration H:MM.  Empty rows are left out; the others keep their row numbers, and have the merged cells that cover them.
 *
 * What a file unpacks to is limited by its own size, so a small file cannot take much time or memory. */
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

/* The usual encodings take nearly any bytes, so only a person who sees a word in each can tell which one is right. */
enum { WF_ENCODINGS = 2 };
extern const char *const wf_encodings[WF_ENCODINGS];
struct wf_encoding {
    const char *name;
    /* Set if a file was refused for want of a name: its first affected word in each of wf_encodings, or "" if that one cannot
     * read it.  Further files add their words. */
    char words[WF_ENCODINGS][160];
};

/* WF_INVALID names the row, and what to do: no table, too large, damaged, protected, another format. */
int wf_table_read(struct wf_bytes file, const char *encoding, struct wf_table **table,
                  struct wf_error *error) WF_MUST_CHECK;
/* The same for a program that serves others meanwhile: it stops at `rows_max` rows below the headings, and unpacks less. */
int wf_table_read_upload(struct wf_bytes file, struct wf_encoding *encoding, unsigned rows_max,
                         struct wf_table **table, struct wf_error *error) WF_MUST_CHECK;
/* wf_table_read from a path.  WF_CONFIG: it cannot be opened. */
int wf_table_read_file(const char *path, const char *encoding, struct wf_table **table,
                       struct wf_error *error) WF_MUST_CHECK;
/* The same with the LARGE limits, for data sets. */
int wf_table_read_large(const char *path, const char *encoding, struct wf_table **table,
                        struct wf_error *error) WF_MUST_CHECK;
void wf_table_free(struct wf_table **table);

/* For files that are not tables: appends the text as UTF-8, without its byte order mark. */
int wf_table_read_text(const char *path, const char *encoding, struct wf_buffer *text,
                       struct wf_error *error) WF_MUST_CHECK;

/* Whether a program has read the text in a wrong encoding at some time, as with "RamÃ³n". */
bool wf_text_is_garbled(const char *text, bool is_name);

struct wf_table_sheet {
    const char *name;  /* "" for a CSV file */
    const char *fault; /* why it cannot be read, or NULL */
    size_t rows;
    bool is_hidden, has_stray_comments; /* outside its rows */
    bool
        has_1904; /* its workbook counts days from 1904, which only a cell that is formatted as a date shows */
};
size_t wf_table_sheets(const struct wf_table *table);
const struct wf_table_sheet *wf_table_sheet(const struct wf_table *table, size_t sheet);
size_t wf_table_chosen(const struct wf_table *table);
void wf_table_choose(struct wf_table *table, size_t sheet);

/* The rest is about the chosen sheet. */
size_t wf_table_rows(const struct wf_table *table);
/* The number that a spreadsheet shows, from 1. */
unsigned wf_table_row_number(const struct wf_table *table, size_t row);
/* How a spreadsheet sets a row apart.  HIDDEN: also if a format hides a value.  STRUCK: the text of a cell is crossed out. */
enum wf_table_mark { WF_TABLE_HIDDEN = 1, WF_TABLE_STRUCK = 2 };
bool wf_table_has_mark(const struct wf_table *table, size_t row, enum wf_table_mark mark);
/* The comments on the row's cells as one text, or "". */
const char *wf_table_comment(const struct wf_table *table, size_t row);
/* Whether the cell is filled with a color.  That is known for the first 64 columns. */
bool wf_table_has_color(const struct wf_table *table, size_t row, size_t column);
/* How many cells the row has, up to the last that is not empty. */
size_t wf_table_cells(const struct wf_table *table, size_t row);
/* Whether a CSV row ends before `cells` cells, counting empty ones.  Spreadsheet rows are never short. */
bool wf_table_is_short(const struct wf_table *table, size_t row, size_t cells);
/* "" past the end of the row.  Lives as long as the table. */
const char *wf_table_cell(const struct wf_table *table, size_t row, size_t column);

#endif
