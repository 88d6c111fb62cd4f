#include "table_inner.h"

#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct row {
    unsigned number;
    size_t first, count; /* in `cells` */
    size_t written;      /* cells in the file, including empty ones at the end */
};
struct wf_table {
    GStringChunk *texts;
    GPtrArray *cells;
    GArray *rows;
    unsigned rows_max;
    bool is_csv;
};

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

/* Drops the last row's trailing empty cells, and the row itself if nothing is left. */
void table_end(struct wf_table *table)
{
    if (!table->rows->len)
        return;
    struct row *row = &g_array_index(table->rows, struct row, table->rows->len - 1);
    row->count = table->cells->len - row->first;
    while (row->count && !*(const char *)table->cells->pdata[row->first + row->count - 1])
        row->count--;
    g_ptr_array_set_size(table->cells, (gint)(row->first + row->count));
    if (!row->count)
        g_array_set_size(table->rows, table->rows->len - 1);
}

void table_clear(struct wf_table *table)
{
    g_string_chunk_clear(table->texts);
    g_ptr_array_set_size(table->cells, 0);
    g_array_set_size(table->rows, 0);
}

int table_row(struct wf_table *table, unsigned number, struct wf_error *error)
{
    table_end(table);
    if (table->rows->len == table->rows_max)
        return wf_fail(error, WF_INVALID, "the file has more than %u rows; please split it",
                       table->rows_max);
    struct row row = {.number = number, .first = table->cells->len};
    g_array_append_val(table->rows, row);
    return 0;
}

int table_cell(struct wf_table *table, size_t column, struct wf_bytes text, struct wf_error *error)
{
    struct row *row = &g_array_index(table->rows, struct row, table->rows->len - 1);
    row->written = column + 1;
    text = trim(text);
    if (!text.length)
        return 0;
    if (column >= WF_TABLE_COLUMNS_MAX)
        return wf_fail(error, WF_INVALID, "row %u has more than %d columns", row->number,
                       WF_TABLE_COLUMNS_MAX);
    if (text.length > WF_TABLE_CELL_MAX)
        return wf_fail(error, WF_INVALID, "row %u has a text of more than %d characters",
                       row->number, WF_TABLE_CELL_MAX);
    while (table->cells->len < row->first + column)
        g_ptr_array_add(table->cells, (gpointer)(uintptr_t) "");
    if (table->cells->len > row->first + column)
        return wf_fail(error, WF_INVALID, "row %u of the file names a column twice", row->number);
    /* Compose accents that are stored separately, and replace non-breaking spaces. */
    char *whole = g_utf8_normalize((const char *)text.data, (gssize)text.length, G_NORMALIZE_NFC);
    for (char *blank = whole; blank && (blank = strstr(blank, "\xc2\xa0"));) {
        *blank++ = ' ';
        memmove(blank, blank + 1, strlen(blank));
    }
    g_ptr_array_add(table->cells, g_string_chunk_insert(table->texts, whole ? whole : ""));
    g_free(whole);
    return 0;
}

/* ---- reading ---- */

static bool begins_with(struct wf_bytes file, const char *bytes, size_t length)
{
    return file.length >= length && memcmp(file.data, bytes, length) == 0;
}

static int read_any(struct wf_bytes file, struct wf_table *table, struct wf_error *error)
{
    struct wf_buffer text = {0};
    if (begins_with(file, "PK\x03\x04", 4))
        return table_xlsx(file, table, error);
    if (begins_with(file, "\xd0\xcf\x11\xe0", 4))
        return wf_fail(error, WF_INVALID,
                       "this spreadsheet has the old format (xls) or a password: save it as .xlsx "
                       "without a password");
    if (begins_with(file, "%PDF", 4))
        return wf_fail(error, WF_INVALID, "this is a PDF: save the list as .xlsx or .csv");
    table->is_csv = true;
    int result = table_text(file, &text, error);
    if (!result)
        result = table_csv(wf_buffer_bytes(&text), table, error);
    wf_buffer_fini(&text);
    return result;
}

static int read_table(struct wf_bytes file, unsigned rows_max, struct wf_table **result,
                      struct wf_error *error)
{
    struct wf_table *table = calloc(1, sizeof *table);
    WF_ASSERT(table);
    table->texts = g_string_chunk_new(64 * 1024);
    table->cells = g_ptr_array_new();
    table->rows = g_array_new(FALSE, FALSE, sizeof(struct row));
    *result = table;
    table->rows_max = rows_max;
    int status = read_any(file, table, error);
    table_end(table);
    if (!status && !table->rows->len)
        status = wf_fail(error, WF_INVALID, "the file has no rows");
    if (status)
        wf_table_free(result);
    return status;
}

static int check_size(size_t size, size_t most, struct wf_error *error)
{
    return size <= most ? 0
                        : wf_fail(error, WF_INVALID,
                                  "the file has more than %zu MiB; please split it", most >> 20);
}

int wf_table_read(struct wf_bytes file, struct wf_table **table, struct wf_error *error)
{
    *table = NULL;
    return check_size(file.length, WF_TABLE_FILE_MAX, error)
               ? -1
               : read_table(file, WF_TABLE_ROWS_MAX, table, error);
}

static int load(const char *path, size_t most, struct wf_buffer *bytes, struct wf_error *error)
{
    enum { PIECE = 1 << 16 };
    FILE *file = fopen(path, "rbe");
    if (!file)
        return wf_fail(error, WF_CONFIG, "cannot open %.120s: %s", path, strerror(errno));
    while (bytes->length <= most && !feof(file) && !ferror(file)) {
        wf_buffer_reserve(bytes, PIECE);
        bytes->length += fread(bytes->data + bytes->length, 1, PIECE, file);
    }
    int result = ferror(file)
                     ? wf_fail(error, WF_CONFIG, "cannot read %.120s: %s", path, strerror(errno))
                     : check_size(bytes->length, most, error);
    (void)fclose(file);
    return result;
}

static int read_path(const char *path, size_t bytes_max, unsigned rows_max, struct wf_table **table,
                     struct wf_error *error)
{
    struct wf_buffer bytes = {0};
    *table = NULL;
    int result = load(path, bytes_max, &bytes, error);
    if (!result)
        result = read_table(wf_buffer_bytes(&bytes), rows_max, table, error);
    wf_buffer_fini(&bytes);
    return result;
}

int wf_table_read_file(const char *path, struct wf_table **table, struct wf_error *error)
{
    return read_path(path, WF_TABLE_FILE_MAX, WF_TABLE_ROWS_MAX, table, error);
}

int wf_table_read_large(const char *path, struct wf_table **table, struct wf_error *error)
{
    return read_path(path, WF_TABLE_LARGE_FILE_MAX, WF_TABLE_LARGE_ROWS_MAX, table, error);
}

int wf_table_read_text(const char *path, struct wf_buffer *text, struct wf_error *error)
{
    struct wf_buffer bytes = {0};
    int result = load(path, WF_TABLE_LARGE_FILE_MAX, &bytes, error);
    if (!result && table_text(wf_buffer_bytes(&bytes), text, NULL))
        result = wf_fail(error, WF_INVALID, "%.120s is not a text file", path);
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
    free(table);
}

/* ---- asking ---- */

static const struct row *row_at(const struct wf_table *table, size_t row)
{
    WF_ASSERT(row < table->rows->len);
    return &g_array_index(table->rows, struct row, row);
}

size_t wf_table_rows(const struct wf_table *table)
{
    return table->rows->len;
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
