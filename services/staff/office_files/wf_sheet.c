/* Writes spreadsheets for download.  A caller adds cells row by row, with the headings first, and the sheet is then
 * written as CSV or, through libxlsxwriter, as .xlsx. */
#include "wf_sheet.h"

#include "wf_time.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>
#include <xlsxwriter.h>

enum { DAYS_1900_TO_1970 = 25569, WIDTH_MAX = 60, WIDTH_MARGIN = 4, COLUMNS_FITTED = 64 };

enum cell_kind { CELL_TEXT, CELL_NUMBER, CELL_DATE, CELL_KINDS };
struct cell {
    enum cell_kind kind;
    uint32_t row;
    uint16_t column;
    const char *text;
    double number;
};

struct wf_sheet {
    const char *title;
    GArray *cells;
    GStringChunk *texts;
    uint32_t row;
    uint16_t column, columns;
    long widths[COLUMNS_FITTED];
    bool has_numbers[COLUMNS_FITTED]; /* or dates */
};

struct wf_sheet *wf_sheet_create(const char *title)
{
    struct wf_sheet *sheet = g_new0(struct wf_sheet, 1);
    sheet->cells = g_array_new(FALSE, FALSE, sizeof(struct cell));
    sheet->texts = g_string_chunk_new(16 * 1024);
    sheet->title = g_string_chunk_insert(sheet->texts, title);
    return sheet;
}

void wf_sheet_free(struct wf_sheet **sheet)
{
    if (!*sheet)
        return;
    g_array_unref((*sheet)->cells);
    g_string_chunk_free((*sheet)->texts);
    g_free(*sheet);
    *sheet = NULL;
}

static void add_cell(struct wf_sheet *sheet, enum cell_kind kind, const char *text, double number)
{
    text = text ? text : "";
    g_autofree char *mended = g_utf8_validate(text, -1, NULL) ? NULL : g_utf8_make_valid(text, -1);
    const char *valid = mended ? mended : text;
    struct cell cell = {kind, sheet->row, sheet->column,
                        valid[0] ? g_string_chunk_insert(sheet->texts, valid) : "", number};
    long width = g_utf8_strlen(valid, -1);
    g_array_append_val(sheet->cells, cell);
    if (cell.column < COLUMNS_FITTED && width > sheet->widths[cell.column])
        sheet->widths[cell.column] = MIN(width, WIDTH_MAX);
    if (cell.column < COLUMNS_FITTED && kind != CELL_TEXT)
        sheet->has_numbers[cell.column] = true;
    if (++sheet->column > sheet->columns)
        sheet->columns = sheet->column;
}

void wf_sheet_text(struct wf_sheet *sheet, const char *text)
{
    add_cell(sheet, CELL_TEXT, text, 0);
}

void wf_sheet_number(struct wf_sheet *sheet, double number)
{
    char text[G_ASCII_DTOSTR_BUF_SIZE];
    add_cell(sheet, CELL_NUMBER, g_ascii_formatd(text, sizeof text, "%.15g", number), number);
}

void wf_sheet_date(struct wf_sheet *sheet, const char *date)
{
    wf_date day = 0;
    bool is_date = date && wf_date_parse(date, &day);
    add_cell(sheet, is_date ? CELL_DATE : CELL_TEXT, date, day + DAYS_1900_TO_1970);
}

void wf_sheet_end_row(struct wf_sheet *sheet)
{
    sheet->row++;
    sheet->column = 0;
}

/* ---- CSV ---- */

/* A text that begins like a formula gets an apostrophe, so that a spreadsheet program does not run it. */
static void write_quoted(const char *text, struct wf_buffer *file)
{
    char first = text[strspn(text, " \t\r\n")];
    wf_buffer_text(file, first && strchr("=+-@", first) ? "\"'" : "\"");
    for (const char *at = text; *at; at++) {
        if (*at == '"')
            wf_buffer_text(file, "\"");
        wf_buffer_append(file, at, 1);
    }
    wf_buffer_text(file, "\"");
}

static void write_csv(const struct wf_sheet *sheet, struct wf_buffer *file)
{
    wf_buffer_text(file, "\xEF\xBB\xBF"); /* without it, Excel misreads accents */
    for (guint i = 0; i < sheet->cells->len; i++) {
        const struct cell *cell = &g_array_index(sheet->cells, struct cell, i);
        if (i > 0)
            wf_buffer_text(file, cell->column > 0 ? "," : "\r\n");
        if (cell->kind == CELL_TEXT)
            write_quoted(cell->text, file);
        else
            wf_buffer_text(file, cell->text);
    }
    wf_buffer_text(file, "\r\n");
}

/* ---- xlsx ---- */

/* A book's sheets share these.  libxlsxwriter would search for the twin of a repeated format at every cell. */
struct formats {
    lxw_format *heading, *of[CELL_KINDS];
};

static struct formats add_formats(lxw_workbook *book)
{
    struct formats formats = {
        workbook_add_format(book),
        {[CELL_TEXT] = workbook_add_format(book), [CELL_DATE] = workbook_add_format(book)}};
    format_set_bold(formats.heading);
    format_set_num_format(formats.of[CELL_TEXT], "@");      /* also after someone edits the cell */
    format_set_num_format_index(formats.of[CELL_DATE], 14); /* the reader's own short date */
    return formats;
}

/* A column of texts has their format, so its empty cells need not be written. */
static bool is_of_texts(const struct wf_sheet *sheet, uint16_t column)
{
    return column < COLUMNS_FITTED && !sheet->has_numbers[column];
}

static lxw_error write_cells(const struct wf_sheet *sheet, const struct formats *formats,
                             lxw_worksheet *page)
{
    lxw_error result = LXW_NO_ERROR;
    for (guint i = 0; i < sheet->cells->len && result == LXW_NO_ERROR; i++) {
        const struct cell *cell = &g_array_index(sheet->cells, struct cell, i);
        lxw_format *format = cell->row == 0 ? formats->heading : formats->of[cell->kind];
        if (!cell->text[0] && cell->column > 0 && is_of_texts(sheet, cell->column))
            continue;
        if (cell->kind == CELL_TEXT)
            result = worksheet_write_string(page, cell->row, cell->column, cell->text, format);
        else
            result = worksheet_write_number(page, cell->row, cell->column, cell->number, format);
    }
    return result;
}

static lxw_error write_page(const struct wf_sheet *sheet, const struct formats *formats,
                            lxw_workbook *book)
{
    bool is_named = workbook_validate_sheet_name(book, sheet->title) == LXW_NO_ERROR;
    lxw_worksheet *page = workbook_add_worksheet(book, is_named ? sheet->title : NULL);
    if (!page)
        return LXW_ERROR_CREATING_TMPFILE;
    for (uint16_t i = 0; i < sheet->columns && i < COLUMNS_FITTED; i++)
        (void)worksheet_set_column(page, i, i, (double)(sheet->widths[i] + WIDTH_MARGIN),
                                   is_of_texts(sheet, i) ? formats->of[CELL_TEXT] : NULL);
    worksheet_freeze_panes(page, 1, 0);
    if (sheet->row > 0 && sheet->columns > 0)
        (void)worksheet_autofilter(page, 0, 0, sheet->row - 1, (lxw_col_t)(sheet->columns - 1));
    return write_cells(sheet, formats, page);
}

static lxw_error write_book(const struct wf_sheet *const *sheets, size_t count, const char *path)
{
    /* A workbook of everything can have millions of cells, so its rows are written as they come. */
    lxw_workbook_options options = {.constant_memory = count > 1};
    lxw_workbook *book = workbook_new_opt(path, &options);
    lxw_error written = LXW_NO_ERROR;
    WF_ASSERT(book);
    struct formats formats = add_formats(book);
    for (size_t i = 0; i < count && written == LXW_NO_ERROR; i++)
        written = write_page(sheets[i], &formats, book);
    lxw_error closed = workbook_close(book);
    return written != LXW_NO_ERROR ? written : closed;
}

/* libxlsxwriter writes only to a path, so it is given the path of a file in memory. */
int wf_sheet_write_book(const struct wf_sheet *const *sheets, size_t count, struct wf_buffer *file,
                        struct wf_error *error)
{
    char path[40], block[16 * 1024];
    ssize_t length = 0;
    int memory = memfd_create("sheet", MFD_CLOEXEC);
    if (memory < 0)
        return wf_fail(error, WF_BROKEN, "there is no room for a spreadsheet");
    (void)snprintf(path, sizeof path, "/proc/self/fd/%d", memory);
    lxw_error result = write_book(sheets, count, path);
    while (result == LXW_NO_ERROR && (length = read(memory, block, sizeof block)) > 0)
        wf_buffer_append(file, block, (size_t)length);
    (void)close(memory);
    return result == LXW_NO_ERROR ? 0 : wf_fail(error, WF_BROKEN, "%s", lxw_strerror(result));
}

int wf_sheet_write(const struct wf_sheet *sheet, enum wf_sheet_format format,
                   struct wf_buffer *file, struct wf_error *error)
{
    if (format == WF_SHEET_XLSX)
        return wf_sheet_write_book(&sheet, 1, file, error);
    write_csv(sheet, file);
    return 0;
}

const char *wf_sheet_media_type(enum wf_sheet_format format)
{
    return format == WF_SHEET_CSV
               ? "text/csv; charset=utf-8"
               : "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
}
