/* Reads a table of readers' scores for the exam's statistics and for trying rule packs.  The header decides the shape:
 * recorded readings, with up to three readers for each essay, or a "crossed" table, in which every reader scored every
 * exam.  The files come from spreadsheets, so headings match regardless of case and punctuation, and title and summary
 * rows are skipped.  A bad cell is an error with its line; a doubtful row gets a warning. */
#include "scores_file.h"

#include "wf_table.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TITLE_ROWS = 30, WORD = 32 };

struct column {
    enum { COLUMN_OTHER, COLUMN_ID, COLUMN_SET, COLUMN_SCORE, COLUMN_READER } kind;
    size_t position; /* SET, SCORE: offset in struct scores_row; READER: the reader, from 0 */
};

struct reading {
    struct scores_file *file;
    const struct wf_table *table;
    struct wf_error *error;
    size_t header, row;
    size_t label; /* the column that names an exam; column_count if there is none */
    size_t column_count;
    struct column columns[WF_TABLE_COLUMNS_MAX];
    int64_t sums[WF_TABLE_COLUMNS_MAX]; /* of the rows read so far */
    GHashTable *exams;                  /* set and name -> number of the first row with them */
};

void scores_file_warn(struct scores_file *file, uint32_t line, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    char *text = g_strdup_vprintf(format, arguments);
    va_end(arguments);
    wf_buffer_format(&file->warnings, "%s:%u: %s\n", file->path, line,
                     g_strdelimit(text, "\r\n", ' '));
    g_free(text);
}

static const char *cell(const struct reading *reading, size_t column)
{
    return wf_table_cell(reading->table, reading->row, column);
}

static uint32_t line_of(const struct reading *reading)
{
    return wf_table_row_number(reading->table, reading->row);
}

static int fail_at_row(const struct reading *reading, const char *what, const char *text)
{
    return wf_fail(reading->error, WF_INVALID, "%s:%u: %s%s%.40s%s", reading->file->path,
                   line_of(reading), what, text ? " \"" : "", text ? text : "", text ? "\"" : "");
}

/* "Rater 1_Domain1" becomes "rater1domain1". */
static const char *normalize(const char *text, char word[static WORD])
{
    size_t length = 0;
    for (; *text && length + 1 < WORD; text++)
        if (g_ascii_isalnum(*text) || (unsigned char)*text >= 0x80)
            word[length++] = g_ascii_tolower(*text);
    word[length] = '\0';
    return word;
}

/* ---- the header ---- */

static struct column score_at(size_t array, int index)
{
    return (struct column){COLUMN_SCORE, array + sizeof(int32_t) * (size_t)index};
}

static struct column column_named(const char *heading)
{
    int reader = 0, number = 0, used = 0;
    const char *name = normalize(heading, (char[WORD]){0});
    if (strcmp(name, "essayid") == 0)
        return (struct column){COLUMN_ID, 0};
    if (strcmp(name, "essayset") == 0)
        return (struct column){COLUMN_SET, offsetof(struct scores_row, set)};
    if (strcmp(name, "domain1score") == 0 || strcmp(name, "domain2score") == 0)
        return score_at(offsetof(struct scores_row, recorded), name[6] - '1');
    if (sscanf(name, "rater%3d%n", &reader, &used) != 1 || reader < 1)
        return (struct column){0};
    name += used;
    if (!*name)
        return (struct column){COLUMN_READER, (size_t)reader - 1};
    if (reader <= 3 && (strcmp(name, "domain1") == 0 || strcmp(name, "domain2") == 0))
        return score_at(offsetof(struct scores_row, domain), 2 * (reader - 1) + name[6] - '1');
    if (reader <= 3 && sscanf(name, "trait%2d%n", &number, &used) == 1 && !name[used] &&
        number >= 1 && number <= WF_EXAM_CRITERIA_MAX)
        return score_at(offsetof(struct scores_row, trait),
                        WF_EXAM_CRITERIA_MAX * (reader - 1) + number - 1);
    return (struct column){0};
}

/* The first column with the same meaning as `heading`, or column_count. */
static size_t find_column(const struct reading *reading, const char *heading)
{
    struct column wanted = column_named(heading);
    size_t i = 0;
    while (i < reading->column_count && (reading->columns[i].kind != wanted.kind ||
                                         reading->columns[i].position != wanted.position))
        i++;
    return i;
}

static int require_column(const struct reading *reading, const char *heading)
{
    return find_column(reading, heading) < reading->column_count
               ? 0
               : fail_at_row(reading, "the column is missing:", heading);
}

/* The header is the first row with two known headings; a title may come before it. */
static size_t find_header(const struct wf_table *table)
{
    for (size_t row = 0; row < wf_table_rows(table) && row < TITLE_ROWS; row++) {
        unsigned known = 0;
        for (size_t i = 0; i < wf_table_cells(table, row); i++)
            known += column_named(wf_table_cell(table, row, i)).kind != COLUMN_OTHER;
        if (known >= 2)
            return row;
    }
    return 0;
}

static int check_crossed(struct reading *reading)
{
    if (reading->file->readers > SCORES_READERS_MAX)
        return fail_at_row(reading, "a table has at most 100 readers", NULL);
    for (uint32_t i = 1; i <= reading->file->readers; i++) {
        char heading[WORD];
        (void)snprintf(heading, sizeof heading, "rater_%u", i);
        if (require_column(reading, heading))
            return -1;
    }
    /* Without an essay_id, the first column with an unknown heading names the exams. */
    if (reading->label == reading->column_count)
        reading->label = find_column(reading, "");
    return 0;
}

static int read_header(struct reading *reading)
{
    static const char *const needed[] = {"essay_id", "essay_set", "rater1_domain1",
                                         "rater2_domain1"};
    size_t found = 0;
    reading->row = reading->header = find_header(reading->table);
    reading->column_count = wf_table_cells(reading->table, reading->row);
    for (size_t i = 0; i < reading->column_count; i++) {
        reading->columns[i] = column_named(cell(reading, i));
        reading->file->readers += reading->columns[i].kind == COLUMN_READER;
        if (reading->columns[i].kind != COLUMN_OTHER && find_column(reading, cell(reading, i)) < i)
            return fail_at_row(reading, "the column is there twice:", cell(reading, i));
    }
    reading->label = find_column(reading, "essay_id");
    while (found < G_N_ELEMENTS(needed) &&
           find_column(reading, needed[found]) < reading->column_count)
        found++;
    if (found == G_N_ELEMENTS(needed))
        return 0; /* columns such as "Rater 1" then hold the readers' names */
    reading->file->crossed = reading->file->readers >= 2;
    return reading->file->crossed ? check_crossed(reading) : require_column(reading, needed[found]);
}

/* ---- the rows ---- */

/* Reads "4", "4.0", or "4,0".  Returns SCORES_MISSING for the ways of writing "no value", and -1 for anything else.
 * "4,000" is refused, because it could mean four thousand. */
static int32_t points_in(const char *text)
{
    static const char *const missing[] = {"", "NA", "N/A", "#N/A", "NaN", "NULL", "-", "."};
    size_t digits = strspn(text, "0123456789");
    const char *rest = text + digits;
    for (size_t i = 0; !digits && i < G_N_ELEMENTS(missing); i++)
        if (g_ascii_strcasecmp(text, missing[i]) == 0)
            return SCORES_MISSING;
    if ((*rest == '.' || *rest == ',') && rest[1] && strcmp(rest, ",000") != 0)
        rest += 1 + strspn(rest + 1, "0");
    return digits < 1 || digits > 9 || *rest ? -1 : (int32_t)strtol(text, NULL, 10);
}

static bool is_score(const struct reading *reading, size_t column)
{
    return reading->columns[column].kind == (reading->file->crossed ? COLUMN_READER : COLUMN_SCORE);
}

/* A summary row is known by its label, or by holding the sums of the rows above and no exam number. */
static bool is_summary(const struct reading *reading)
{
    static const char *const labels[] = {"total",   "totals", "subtotal", "grandtotal", "sum",
                                         "average", "mean",   "median",   "count",      "minimum",
                                         "maximum", "stdev",  NULL};
    const char *label = cell(reading, reading->label);
    char word[WORD];
    unsigned sums = 0;
    if (g_strv_contains(labels, normalize(label, word)))
        return true;
    if (strpbrk(label, "0123456789"))
        return false;
    if (!*label && g_strv_contains(labels, normalize(cell(reading, 0), word)))
        return true;
    for (size_t i = 0; i < reading->column_count; i++) {
        if (!is_score(reading, i) || !*cell(reading, i))
            continue;
        if (points_in(cell(reading, i)) != reading->sums[i])
            return false;
        sums += reading->sums[i] > 0;
    }
    return sums >= 2 && reading->file->count >= 5; /* with fewer rows, a sum can match by chance */
}

static int read_points(struct reading *reading, size_t column, int32_t *points)
{
    *points = points_in(cell(reading, column));
    if (*points == -1)
        return fail_at_row(reading, "a score is a whole number, not", cell(reading, column));
    if (*points > SCORES_POINTS_MAX)
        return fail_at_row(reading, "a score is 1000 points at most, not", cell(reading, column));
    reading->sums[column] += *points == SCORES_MISSING ? 0 : *points;
    return 0;
}

/* A repeated exam still counts, because resampled files repeat exams on purpose. */
static void note_exam(struct reading *reading, int32_t set)
{
    const char *label = cell(reading, reading->label);
    char *key = g_strdup_printf("%d %s", set, label);
    unsigned first = GPOINTER_TO_UINT(g_hash_table_lookup(reading->exams, key));
    if (first && *label)
        scores_file_warn(reading->file, line_of(reading),
                         "Exam %s is also in row %u. Both rows count.", label, first);
    (void)g_hash_table_insert(reading->exams, key,
                              GUINT_TO_POINTER(first ? first : line_of(reading)));
}

static int read_crossed(struct reading *reading)
{
    struct scores_file *file = reading->file;
    for (size_t i = 0; i < reading->column_count; i++) {
        if (!is_score(reading, i))
            continue;
        int32_t *to =
            &file->crossed_scores[file->count * file->readers + reading->columns[i].position];
        if (read_points(reading, i, to))
            return -1;
        if (*to == SCORES_MISSING)
            return fail_at_row(reading, "a fully crossed table needs every score, also that of",
                               wf_table_cell(reading->table, reading->header, i));
    }
    note_exam(reading, 0);
    return 0;
}

static int read_recorded(struct reading *reading)
{
    struct scores_row *row = &reading->file->rows[reading->file->count];
    const char *id = cell(reading, reading->label);
    for (size_t reader = 0; reader < 3; reader++) {
        row->domain[reader][0] = row->domain[reader][1] = SCORES_MISSING;
        for (size_t i = 0; i < WF_EXAM_CRITERIA_MAX; i++)
            row->trait[reader][i] = SCORES_MISSING;
    }
    row->recorded[0] = row->recorded[1] = SCORES_MISSING;
    row->line = line_of(reading);
    if (!*id || g_strlcpy(row->essay, id, sizeof row->essay) > SCORES_ID)
        return fail_at_row(reading, "essay_id has 1 to 32 characters, not", id);
    for (size_t i = 0; i < reading->column_count; i++) {
        int32_t points;
        if (reading->columns[i].kind == COLUMN_SET)
            row->set = points_in(cell(reading, i));
        if (!is_score(reading, i))
            continue;
        if (read_points(reading, i, &points))
            return -1;
        memcpy((char *)row + reading->columns[i].position, &points, sizeof points);
    }
    if (row->set < 1 || row->set > SCORES_SETS_MAX)
        return fail_at_row(reading, "essay_set is a whole number from 1 to 64, not",
                           cell(reading, find_column(reading, "essay_set")));
    note_exam(reading, row->set);
    return 0;
}

static int read_row(struct reading *reading)
{
    struct scores_file *file = reading->file;
    if (is_summary(reading)) {
        scores_file_warn(file, line_of(reading),
                         "This row sums up other rows, so it does not count as an exam.");
        return 0;
    }
    if (wf_table_cells(reading->table, reading->row) > reading->column_count)
        return fail_at_row(reading, "a cell has no heading; add one (in R, use row.names = FALSE)",
                           NULL);
    if (wf_table_is_short(reading->table, reading->row, reading->column_count))
        scores_file_warn(file, line_of(reading),
                         "This row has fewer cells than the header. The last ones count as empty.");
    if (file->crossed ? read_crossed(reading) : read_recorded(reading))
        return -1;
    file->count++;
    return 0;
}

static int read_rows(struct reading *reading)
{
    struct scores_file *file = reading->file;
    size_t rows = wf_table_rows(reading->table);
    if (read_header(reading))
        return -1;
    if (file->crossed)
        file->crossed_scores = g_new0(int32_t, rows * file->readers);
    else
        file->rows = g_new0(struct scores_row, rows);
    while (++reading->row < rows)
        if (read_row(reading))
            return -1;
    return file->count
               ? 0
               : wf_fail(reading->error, WF_INVALID, "%s has no rows of scores", file->path);
}

int scores_file_read(const char *path, const char *encoding, struct scores_file *file,
                     struct wf_error *error)
{
    struct wf_table *table = NULL;
    struct wf_error cause;
    *file = (struct scores_file){0};
    (void)g_strlcpy(file->path, path, sizeof file->path);
    if (wf_table_read_large(path, encoding, &table, &cause))
        return cause.code == WF_CONFIG ? wf_fail(error, cause.code, "%s", cause.text)
                                       : wf_fail(error, cause.code, "%s: %s", path, cause.text);
    struct reading reading = {.file = file,
                              .table = table,
                              .error = error,
                              .exams =
                                  g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL)};
    int result = read_rows(&reading);
    g_hash_table_destroy(reading.exams);
    wf_table_free(&table);
    if (result)
        scores_file_free(file);
    return result;
}

void scores_file_free(struct scores_file *file)
{
    g_free(file->rows);
    g_free(file->crossed_scores);
    wf_buffer_fini(&file->warnings);
    *file = (struct scores_file){0};
}
