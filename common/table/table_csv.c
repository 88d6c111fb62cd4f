/* CSV by RFC 4180, with the deviations of common programs. */
#include "table_inner.h"

#include <string.h>

enum { LOOKED_AT = 100 }; /* lines, to find what separates the cells */

struct csv {
    struct wf_table *table;
    const uint8_t *at, *end;
    uint8_t separator;
    unsigned row;
    struct wf_buffer cell;
};

static bool is_line_end(uint8_t byte)
{
    return byte == '\n' || byte == '\r';
}

static const uint8_t *next_line(const uint8_t *at, const uint8_t *end)
{
    if (at < end && *at == '\r' && at + 1 < end && at[1] == '\n')
        at++;
    return at < end ? at + 1 : end;
}

/* Rates a separator by the best product of separators per line and lines with that many. */
static unsigned score(struct wf_bytes text, uint8_t separator)
{
    unsigned lines[WF_TABLE_COLUMNS_MAX] = {0}, count = 0, seen = 0, best = 0;
    bool quoted = false;
    for (size_t i = 0; i <= text.length && seen < LOOKED_AT; i++) {
        uint8_t byte = i < text.length ? text.data[i] : '\n';
        if (byte == '"')
            quoted = !quoted;
        else if (byte == separator && !quoted)
            count++;
        else if (is_line_end(byte) && (!quoted || i == text.length)) {
            seen += count > 0;
            lines[count < WF_TABLE_COLUMNS_MAX ? count : WF_TABLE_COLUMNS_MAX - 1]++;
            count = 0;
        }
    }
    for (unsigned i = 1; i < WF_TABLE_COLUMNS_MAX; i++)
        best = lines[i] * i > best ? lines[i] * i : best;
    return best;
}

/* Uses Excel's "sep=;" line if there is one, or else the separator with the best score. */
static void find_separator(struct csv *csv)
{
    static const char separators[] = ",;\t|";
    struct wf_bytes text = {csv->at, (size_t)(csv->end - csv->at)};
    unsigned best = 0;
    csv->separator = ',';
    if (text.length > 5 && memcmp(csv->at, "sep=", 4) == 0 && is_line_end(csv->at[5])) {
        csv->separator = csv->at[4];
        csv->at = next_line(csv->at + 5, csv->end);
        csv->row++;
        return;
    }
    for (const char *each = separators; *each; each++) {
        unsigned found = score(text, (uint8_t)*each);
        if (found > best) {
            best = found;
            csv->separator = (uint8_t)*each;
        }
    }
    if (!best && text.length && *text.data == '"' && score(text, ' '))
        csv->separator = ' '; /* R's write.table */
}

/* A quoted cell may contain separators, line breaks and doubled quotes. */
static int read_quoted(struct csv *csv, struct wf_error *error)
{
    for (csv->at++; csv->at < csv->end; csv->at++) {
        if (*csv->at == '"') {
            csv->at++;
            if (csv->at == csv->end || *csv->at != '"')
                return 0;
        }
        wf_buffer_append(&csv->cell, csv->at, 1);
        if (csv->cell.length > table_cell_max(csv->table))
            break;
    }
    return wf_fail(error, WF_INVALID,
                   "row %u has a quotation mark (\") that is not closed: close or remove it",
                   csv->row);
}

static int read_cell(struct csv *csv, struct wf_error *error)
{
    wf_buffer_clear(&csv->cell);
    const uint8_t *first = csv->at;
    while (first < csv->end && *first == ' ')
        first++;
    if (first < csv->end && *first == '"') {
        csv->at = first;
        if (read_quoted(csv, error))
            return -1;
        if (csv->at < csv->end && *csv->at >= '0' && *csv->at <= '9') /* "2"3 is not 23 */
            return wf_fail(error, WF_INVALID,
                           "row %u has a digit right after a closing quotation mark", csv->row);
    }
    const uint8_t *rest = csv->at;
    while (csv->at < csv->end && *csv->at != csv->separator && !is_line_end(*csv->at))
        csv->at++;
    wf_buffer_append(&csv->cell, rest, (size_t)(csv->at - rest));
    return 0;
}

static int read_row(struct csv *csv, struct wf_error *error)
{
    if (table_row(csv->table, csv->row, error))
        return -1;
    for (size_t column = 0;; column++) {
        if (read_cell(csv, error) ||
            table_cell(csv->table, column, wf_buffer_bytes(&csv->cell), error))
            return -1;
        if (csv->at == csv->end || *csv->at != csv->separator)
            break;
        csv->at++;
    }
    csv->at = next_line(csv->at, csv->end);
    return 0;
}

int table_csv(struct wf_bytes text, struct wf_table *table, struct wf_error *error)
{
    if (!text.length)
        return 0;
    struct csv csv = {.table = table, .at = text.data, .end = text.data + text.length, .row = 1};
    int result = 0;
    find_separator(&csv);
    for (; !result && csv.at < csv.end; csv.row++)
        result = read_row(&csv, error);
    wf_buffer_fini(&csv.cell);
    return result;
}
