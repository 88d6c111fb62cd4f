/* A spreadsheet or a CSV file in memory, as sheets of rows of text.  The first section is what table_xlsx.c and
 * table_csv.c call to fill it.  The second recognizes a file's format and reads it, and the third answers questions
 * about the chosen sheet.  Empty rows are dropped, so a row's index differs from its number in the file.
 *
 * Files are untrusted, and a small one can unpack to a great deal.  So reading has a budget that grows with the file's
 * size, and fails once table_spend() has used it up. */
#include "table_inner.h"

#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    /* Lists as programs save them unpack to 10 to 20 times their size. */
    WORK_FREE = 2 << 20,
    WORK_PER_BYTE = 60,
    UPLOAD_WORK_MAX = 64 << 20,
    PROSE_CELL_MAX = 256 << 10,
    ACCENTS_MAX = 64 /* separate accents in a cell */
};

struct row {
    unsigned number, marks;
    size_t first, count; /* in `cells` */
    size_t written;      /* cells in the file, including empty ones at the end */
    uint64_t colors;     /* a bit for each column */
    const char *comment;
};
struct sheet {
    struct wf_table_sheet shown;
    size_t first; /* in `rows` */
};
struct wf_table {
    GStringChunk *texts;
    GPtrArray *cells;
    GArray *rows, *sheets;
    size_t chosen, work_left, cell_max;
    unsigned rows_max, headings; /* The rows of headings are not counted. */
    bool is_csv;
};

static struct sheet *sheet_at(const struct wf_table *table, size_t sheet)
{
    WF_ASSERT(sheet < table->sheets->len);
    return &g_array_index(table->sheets, struct sheet, sheet);
}

/* ---- filling ---- */

/* Trims white space, non-breaking spaces, and invisible characters. */
static struct wf_bytes trim(struct wf_bytes text)
{
    static const char *const unseen[] = {" ",        "\t",           "\r",          "\n",
                                         "\xc2\xa0", "\xe2\x80\x8b", "\xef\xbb\xbf"};
    for (size_t i = 0; i < sizeof unseen / sizeof *unseen; i++) {
        size_t length = strlen(unseen[i]);
        if (text.length < length)
            continue;
        bool is_first = memcmp(text.data, unseen[i], length) == 0;
        if (!is_first && memcmp(text.data + text.length - length, unseen[i], length) != 0)
            continue;
        text.data += is_first ? length : 0;
        text.length -= length;
        i = (size_t)-1; /* from the beginning again */
    }
    return text;
}

int table_spend(struct wf_table *table, size_t bytes, struct wf_error *error)
{
    bool fits = bytes <= table->work_left;
    table->work_left = fits ? table->work_left - bytes : 0;
    return fits ? 0
                : wf_fail(error, WF_INVALID,
                          "the file holds too much: copy only the list to a new file");
}

size_t table_cell_max(const struct wf_table *table)
{
    return table->cell_max;
}

struct wf_table_sheet *table_add_sheet(struct wf_table *table, const char *name)
{
    struct sheet sheet = {.shown.name = g_string_chunk_insert(table->texts, name)};
    g_array_append_val(table->sheets, sheet);
    return &sheet_at(table, table->sheets->len - 1)->shown;
}

void table_begin(struct wf_table *table, size_t sheet)
{
    table->chosen = sheet;
    sheet_at(table, sheet)->first = table->rows->len;
}

static size_t rows_so_far(const struct wf_table *table)
{
    return table->rows->len - sheet_at(table, table->chosen)->first;
}

static struct row *last_row(const struct wf_table *table)
{
    return &g_array_index(table->rows, struct row, table->rows->len - 1);
}

/* Drops the last row if it is empty. */
static void end_row(struct wf_table *table)
{
    if (rows_so_far(table) > 0 && last_row(table)->count == 0)
        g_array_set_size(table->rows, table->rows->len - 1);
}

struct wf_table_sheet *table_end(struct wf_table *table, const char *fault)
{
    struct sheet *sheet = sheet_at(table, table->chosen);
    end_row(table);
    sheet->shown.rows = fault ? 0 : rows_so_far(table);
    sheet->shown.fault = fault ? g_string_chunk_insert(table->texts, fault) : NULL;
    return &sheet->shown;
}

int table_row(struct wf_table *table, unsigned number, struct wf_error *error)
{
    end_row(table);
    struct row row = {.number = number, .first = table->cells->len};
    g_array_append_val(table->rows, row);
    return table_spend(table, sizeof row, error);
}

void table_mark(struct wf_table *table, enum wf_table_mark mark)
{
    last_row(table)->marks |= mark;
}

void table_color(struct wf_table *table, size_t column)
{
    last_row(table)->colors |= column < 64 ? UINT64_C(1) << column : 0;
}

/* Counts combining characters: separate accents, and the parts of Korean syllables. */
static size_t count_accents(const char *text)
{
    size_t accents = 0;
    for (const char *at = text; *at; at = g_utf8_next_char(at)) {
        /* Combining characters start at U+0300, whose first byte is 0xcc.  The Korean parts are U+1100 to U+11FF. */
        gunichar letter = (unsigned char)*at < 0xcc ? 0 : g_utf8_get_char(at);
        accents += letter && (g_unichar_combining_class(letter) || letter >> 8 == 0x11);
    }
    return accents;
}

/* Stores a cell's text, with non-breaking spaces replaced and accents composed. Composing takes
 * quadratic time, so it counts against the file's work limit, and is skipped above ACCENTS_MAX
 * accents. */
static int keep_text(struct wf_table *table, struct wf_bytes bytes, struct wf_error *error)
{
    char *text = g_string_chunk_insert_len(table->texts, (const char *)bytes.data,
                                           (gssize)bytes.length),
         *to = text;
    for (const char *at = text; *at; at++) {
        bool is_blank = at[0] == '\xc2' && at[1] == '\xa0';
        at += is_blank;
        *to++ = is_blank ? ' ' : *at;
    }
    *to = '\0';
    size_t accents = count_accents(text);
    bool composes = accents > 0 && accents <= ACCENTS_MAX;
    g_autofree char *composed = composes ? g_utf8_normalize(text, -1, G_NORMALIZE_NFC) : NULL;
    g_ptr_array_add(table->cells, composed ? g_string_chunk_insert(table->texts, composed) : text);
    return table_spend(table, bytes.length * (composes ? 16 : 1), error);
}

int table_cell(struct wf_table *table, size_t column, struct wf_bytes text, struct wf_error *error)
{
    struct row *row = last_row(table);
    size_t untrimmed_length = text.length;
    row->written = column + 1;
    text = untrimmed_length ? trim(text) : text;
    if (table_spend(table, sizeof(char *) * (1 + untrimmed_length - text.length), error))
        return -1;
    if (!text.length)
        return 0;
    if (rows_so_far(table) > table->rows_max + table->headings)
        return wf_fail(error, WF_INVALID, "the file has more than %u rows; please split it",
                       table->rows_max);
    if (column >= WF_TABLE_COLUMNS_MAX)
        return wf_fail(error, WF_INVALID,
                       "row %u has more than %d columns; please delete the extra ones", row->number,
                       WF_TABLE_COLUMNS_MAX);
    if (text.length > table->cell_max)
        return wf_fail(error, WF_INVALID,
                       "row %u has a text of more than %zu bytes; please shorten it", row->number,
                       table->cell_max);
    if (column < row->count)
        return wf_fail(error, WF_INVALID, "row %u of the file names a column twice", row->number);
    if (table_spend(table, sizeof(char *) * (column - row->count), error))
        return -1;
    while (table->cells->len < row->first + column)
        g_ptr_array_add(table->cells, (gpointer)(uintptr_t) "");
    row->count = column + 1;
    return keep_text(table, text, error);
}

static int by_number(const void *number, const void *row)
{
    size_t wanted = *(const size_t *)number, found = ((const struct row *)row)->number;
    return (wanted > found) - (wanted < found);
}

/* Among the rows of the sheet that is being read, or NULL. */
static struct row *find_row(struct wf_table *table, size_t number)
{
    end_row(table);
    size_t count = rows_so_far(table);
    return count
               ? bsearch(&number, last_row(table) + 1 - count, count, sizeof(struct row), by_number)
               : NULL;
}

int table_comment(struct wf_table *table, size_t number, const char *text, struct wf_error *error)
{
    struct row *row = find_row(table, number);
    sheet_at(table, table->chosen)->shown.has_stray_comments |= !row;
    if (!row)
        return 0;
    g_autofree char *all =
        row->comment ? g_strjoin("; ", row->comment, text, NULL) : g_strdup(text);
    row->comment = g_string_chunk_insert(table->texts, all);
    return table_spend(table, strlen(all), error);
}

/* Whether the text is an amount, such as "$50" or "90 minutes", and not a date or an email
 * address. */
static bool is_quantity(const char *text)
{
    const char *digit = strpbrk(text, "0123456789");
    size_t letters = 0;
    for (; *text; text++)
        letters += g_ascii_isalpha(*text);
    return digit && letters <= strlen("minutes") && !strpbrk(digit, "-/@");
}

int table_merge(struct wf_table *table, size_t column, size_t first, size_t last,
                struct wf_error *error)
{
    struct row *top = find_row(table, first);
    char *text = top && column < top->count ? table->cells->pdata[top->first + column] : NULL;
    if (!text || !*text || is_quantity(text))
        return 0;
    /* A row cannot grow in place, so each gets a new copy of its cells at the end of `cells`. */
    for (struct row *row = top + 1; row <= last_row(table) && row->number <= last; row++) {
        size_t start = table->cells->len, width = MAX(row->count, column + 1);
        if (table_spend(table, sizeof(char *) * width + strlen(text), error))
            return -1;
        for (size_t i = 0; i < width; i++)
            g_ptr_array_add(table->cells, i == column      ? text
                                          : i < row->count ? table->cells->pdata[row->first + i]
                                                           : (gpointer)(uintptr_t) "");
        row->marks |= top->marks & WF_TABLE_STRUCK;
        row->first = start;
        row->count = row->written = width;
    }
    return 0;
}

/* ---- reading ---- */

static bool begins_with(struct wf_bytes file, const char *bytes)
{
    return file.length >= strlen(bytes) &&
           g_ascii_strncasecmp((const char *)file.data, bytes, strlen(bytes)) == 0;
}

int table_other_format(const char *name, struct wf_error *error)
{
    return wf_fail(error, WF_INVALID,
                   "this is %s: open the list in your spreadsheet program, choose Save As or "
                   "Export, and pick Excel Workbook (.xlsx)",
                   name);
}

/* Some programs name a web page or XML ".xls". */
static int check_format(struct wf_bytes file, struct wf_error *error)
{
    static const struct {
        const char *start, *name;
    } formats[] = {{"\xd0\xcf\x11\xe0", "an older Excel file (.xls), or one with a password"},
                   {"%PDF", "a PDF"},
                   {"{\\rtf", "a text document (.rtf)"},
                   {"\x89PNG", "a picture"},
                   {"\xff\xd8\xff", "a picture"},
                   {"<?xml", "an XML file"},
                   {"<!doctype", "a web page"},
                   {"<html", "a web page"},
                   {"<table", "a web page"}};
    for (size_t i = 0; i < G_N_ELEMENTS(formats); i++) {
        if (begins_with(file, formats[i].start))
            return table_other_format(formats[i].name, error);
    }
    return 0;
}

static int read_any(struct wf_bytes file, struct wf_encoding *encoding, struct wf_table *table,
                    struct wf_error *error)
{
    struct wf_buffer text = {0};
    if (begins_with(file, "PK\x03\x04"))
        return table_xlsx(file, table, error);
    table->is_csv = true;
    (void)table_add_sheet(table, "");
    bool fails =
        check_format(file, error) ||
        table_text(file, encoding, "save the list as .xlsx or \"CSV UTF-8\"", &text, error) ||
        check_format(trim(wf_buffer_bytes(&text)), error) ||
        table_csv(wf_buffer_bytes(&text), table, error);
    (void)table_end(table, NULL);
    wf_buffer_fini(&text);
    return fails ? -1 : 0;
}

/* Whether the sheet looks like a table. A cover sheet or a legend has a few lines, and no
 * columns. */
static bool is_table(const struct wf_table *table)
{
    size_t wide = 0;
    for (size_t i = 0; i < wf_table_rows(table) && wide < 2; i++)
        wide += wf_table_cells(table, i) > 1;
    return wide == 2;
}

/* Chooses the first visible sheet that looks like a table.  If there is none, it fails with the first fault of a
 * visible sheet.  Without a fault, it chooses the last one with rows, so that the user can recognize the file. */
static int choose_first(struct wf_table *table, struct wf_error *error)
{
    const char *fault = NULL;
    size_t any = table->sheets->len;
    for (size_t i = 0; i < wf_table_sheets(table); i++) {
        const struct wf_table_sheet *sheet = wf_table_sheet(table, i);
        wf_table_choose(table, i);
        if (sheet->is_hidden)
            continue;
        if (is_table(table))
            return 0;
        fault = fault ? fault : sheet->fault;
        any = sheet->rows ? i : any;
    }
    table->chosen = any;
    return fault || any == table->sheets->len
               ? wf_fail(error, WF_INVALID, "%s", fault ? fault : "the file has no rows")
               : 0;
}

static int read_table(struct wf_bytes file, struct wf_encoding *encoding, unsigned headings,
                      unsigned rows_max, size_t work_max, size_t cell_max, struct wf_table **result,
                      struct wf_error *error)
{
    struct wf_table *table = calloc(1, sizeof *table);
    WF_ASSERT(table);
    table->texts = g_string_chunk_new(64 * 1024);
    table->cells = g_ptr_array_new();
    table->rows = g_array_new(FALSE, FALSE, sizeof(struct row));
    table->sheets = g_array_new(FALSE, FALSE, sizeof(struct sheet));
    table->headings = headings;
    table->rows_max = rows_max;
    table->cell_max = cell_max;
    table->work_left = MIN(work_max, WORK_FREE + WORK_PER_BYTE * file.length);
    *result = table;
    if (read_any(file, encoding, table, error) == 0 && choose_first(table, error) == 0)
        return 0;
    wf_table_free(result);
    return -1;
}

static int check_size(size_t size, size_t max, struct wf_error *error)
{
    return size <= max ? 0
                       : wf_fail(error, WF_INVALID,
                                 "the file has more than %zu MiB; please split it", max >> 20);
}

int wf_table_read(struct wf_bytes file, const char *encoding, struct wf_table **table,
                  struct wf_error *error)
{
    *table = NULL;
    return check_size(file.length, WF_TABLE_FILE_MAX, error)
               ? -1
               : read_table(file, &(struct wf_encoding){.name = encoding}, 0, WF_TABLE_ROWS_MAX,
                            16 * WF_TABLE_FILE_MAX, WF_TABLE_CELL_MAX, table, error);
}

int wf_table_read_upload(struct wf_bytes file, struct wf_encoding *encoding, unsigned rows_max,
                         struct wf_table **table, struct wf_error *error)
{
    return read_table(file, encoding, 1, rows_max, UPLOAD_WORK_MAX, WF_TABLE_CELL_MAX, table,
                      error);
}

int table_read_prose(struct wf_bytes file, struct wf_encoding *encoding, unsigned rows_max,
                     size_t *work_left, struct wf_table **table, struct wf_error *error)
{
    size_t allowed =
        MIN(MIN(*work_left, (size_t)UPLOAD_WORK_MAX), WORK_FREE + WORK_PER_BYTE * file.length);
    int result = read_table(file, encoding, 0, rows_max, allowed, PROSE_CELL_MAX, table, error);
    *work_left -= allowed - (*table ? (*table)->work_left : 0);
    return result;
}

static int load(const char *path, size_t max, struct wf_buffer *bytes, struct wf_error *error)
{
    enum { PIECE = 1 << 16 };
    FILE *file = fopen(path, "rbe");
    if (!file)
        return wf_fail(error, WF_CONFIG, "cannot open %.120s: %s", path, strerror(errno));
    while (bytes->length <= max && !feof(file) && !ferror(file)) {
        wf_buffer_reserve(bytes, PIECE);
        bytes->length += fread(bytes->data + bytes->length, 1, PIECE, file);
    }
    int result = ferror(file)
                     ? wf_fail(error, WF_CONFIG, "cannot read %.120s: %s", path, strerror(errno))
                     : check_size(bytes->length, max, error);
    (void)fclose(file);
    return result;
}

static int read_path(const char *path, const char *encoding, bool is_large, struct wf_table **table,
                     struct wf_error *error)
{
    struct wf_buffer bytes = {0};
    *table = NULL;
    int result = load(path, is_large ? WF_TABLE_LARGE_FILE_MAX : WF_TABLE_FILE_MAX, &bytes, error);
    if (!result && is_large)
        result = read_table(wf_buffer_bytes(&bytes), &(struct wf_encoding){.name = encoding}, 0,
                            WF_TABLE_LARGE_ROWS_MAX, (size_t)16 * WF_TABLE_LARGE_FILE_MAX,
                            WF_TABLE_CELL_MAX, table, error);
    else if (!result)
        result = wf_table_read(wf_buffer_bytes(&bytes), encoding, table, error);
    wf_buffer_fini(&bytes);
    return result;
}

int wf_table_read_file(const char *path, const char *encoding, struct wf_table **table,
                       struct wf_error *error)
{
    return read_path(path, encoding, false, table, error);
}

int wf_table_read_large(const char *path, const char *encoding, struct wf_table **table,
                        struct wf_error *error)
{
    return read_path(path, encoding, true, table, error);
}

int wf_table_read_text(const char *path, const char *encoding, struct wf_buffer *text,
                       struct wf_error *error)
{
    struct wf_error cause;
    struct wf_buffer bytes = {0};
    int result = load(path, WF_TABLE_LARGE_FILE_MAX, &bytes, error);
    if (!result && table_text(wf_buffer_bytes(&bytes), &(struct wf_encoding){.name = encoding},
                              "save it as UTF-8 in an editor", text, &cause))
        result = wf_fail(error, cause.code, "%.120s: %s", path, cause.text);
    if (bytes.data)
        explicit_bzero(bytes.data, bytes.length); /* it may be a key file */
    wf_buffer_fini(&bytes);
    return result;
}

void wf_table_free(struct wf_table **result)
{
    struct wf_table *table = *result;
    if (!table)
        return;
    *result = NULL;
    g_string_chunk_free(table->texts);
    (void)g_ptr_array_free(table->cells, TRUE);
    (void)g_array_free(table->rows, TRUE);
    (void)g_array_free(table->sheets, TRUE);
    free(table);
}

/* ---- asking ---- */

size_t wf_table_sheets(const struct wf_table *table)
{
    return table->sheets->len;
}

const struct wf_table_sheet *wf_table_sheet(const struct wf_table *table, size_t sheet)
{
    return &sheet_at(table, sheet)->shown;
}

size_t wf_table_chosen(const struct wf_table *table)
{
    return table->chosen;
}

void wf_table_choose(struct wf_table *table, size_t sheet)
{
    WF_ASSERT(sheet < table->sheets->len);
    table->chosen = sheet;
}

static const struct row *row_at(const struct wf_table *table, size_t row)
{
    const struct sheet *sheet = sheet_at(table, table->chosen);
    WF_ASSERT(row < sheet->shown.rows);
    return &g_array_index(table->rows, struct row, sheet->first + row);
}

size_t wf_table_rows(const struct wf_table *table)
{
    return wf_table_sheet(table, wf_table_chosen(table))->rows;
}

bool wf_table_has_mark(const struct wf_table *table, size_t row, enum wf_table_mark mark)
{
    return (row_at(table, row)->marks & mark) != 0;
}

const char *wf_table_comment(const struct wf_table *table, size_t row)
{
    return row_at(table, row)->comment ? row_at(table, row)->comment : "";
}

bool wf_table_has_color(const struct wf_table *table, size_t row, size_t column)
{
    return column < 64 && (row_at(table, row)->colors >> column & 1);
}

unsigned wf_table_row_number(const struct wf_table *table, size_t row)
{
    return row_at(table, row)->number;
}

size_t wf_table_cells(const struct wf_table *table, size_t row)
{
    return row_at(table, row)->count;
}

const char *wf_table_cell(const struct wf_table *table, size_t row, size_t column)
{
    const struct row *found = row_at(table, row);
    return column < found->count ? table->cells->pdata[found->first + column] : "";
}

bool wf_table_is_short(const struct wf_table *table, size_t row, size_t cells)
{
    return table->is_csv && row_at(table, row)->written < cells;
}
