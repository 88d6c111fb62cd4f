/* Turns an uploaded or pasted spreadsheet of trainings into the form fields that apply_paste.c judges.
 * apply_read_sheet() parses it on a thread, chooses a sheet, finds the row of headings, and gives each column a
 * "meaning", such as title, day, or hours.  It guesses from the headings and the cells, and asks the visitor when it
 * is unsure.  Each cell then becomes a field named for its meaning and row, such as "day7".  The meaning UNITS is
 * continuing education units (CEUs), and SAID is the row's topic in the sheet's own words. */
#include "apply_trainings.h"

#include "import_reading.h"
#include "import_typed.h"
#include "page_encoding.h"

#include "apply_trainings_texts.def"

enum meaning {
    UNUSED,
    TITLE,
    DAY,
    HOURS,
    MINUTES,
    UNITS,
    SAID,
    PRESENTER,
    DESCRIPTION,
    BEGAN /* only in a renewal */,
    MEANINGS
};
/* The file or text comes back in one form and the rows in another, and each must fit in a request. */
enum { FILE_MAX = 2 << 20, CELLS_MAX = 300000, ROWS_MAX = 300, ROWS_READ = 5000 };
enum { SHEETS_MAX = 30, TITLES_MAX = 30, COLUMNS_MAX = 30, SAMPLES = 3, SAMPLE_MAX = 40 };

static const struct wf_value meanings[MEANINGS] = {{"unused", TEXT_COLUMN_UNUSED},
                                                   {"title", TEXT_COLUMN_TITLE},
                                                   {"day", TEXT_COLUMN_DAY},
                                                   {"hours", TEXT_COLUMN_HOURS},
                                                   {"minutes", TEXT_COLUMN_MINUTES},
                                                   {"units", TEXT_COLUMN_UNITS},
                                                   {"said", TEXT_COLUMN_TOPIC},
                                                   {"presenter", TEXT_COLUMN_PRESENTER},
                                                   {"description", TEXT_COLUMN_DESCRIPTION},
                                                   {"began", TEXT_COLUMN_BEGAN}};

/* What was sent.  A thread of its own reads it, since a workbook can take long to unpack. */
struct source {
    struct wf_buffer bytes;
    struct wf_encoding encoding;
    struct wf_table *table; /* NULL if it cannot be read */
    json_t *model;          /* once the rows are fields: what the page says about the sheet */
};

struct sheet {
    struct visit *visit;
    const char *field; /* of the form: "file" or "text" */
    struct wf_table *table;
    size_t first, rows, width; /* the first row below the headings */
    size_t known;              /* how many headings have a meaning */
    bool has_tabs, is_unsure;
    enum meaning columns[COLUMNS_MAX];
};

/* Minutes and CEUs fill a row's hours too. */
static enum meaning cell_for(enum meaning meaning)
{
    return meaning == MINUTES || meaning == UNITS ? HOURS : meaning;
}

static enum meaning by_heading(const char *heading, bool *is_sure)
{
    static const enum meaning of[IMPORT_COLUMN_COUNT + 1] = {
        [IMPORT_TITLE] = TITLE,        [IMPORT_DATE] = DAY,   [IMPORT_UNTIL] = DAY,
        [IMPORT_AMOUNT] = HOURS,       [IMPORT_TOPIC] = SAID, [IMPORT_PROVIDER] = PRESENTER,
        [IMPORT_PURPOSE] = DESCRIPTION};
    g_autofree char *words = import_words(heading);
    enum meaning meaning = of[import_pasted_heading(heading, is_sure)];
    if ((!meaning || meaning == HOURS) && import_is_units(words))
        return UNITS;
    if (!meaning && import_has_only(words, "presenter|supervisor|ponente", "or|o|sponsor|trainer"))
        return PRESENTER;
    return meaning == HOURS && import_has_any(words, "minutes|minutos") ? MINUTES : meaning;
}

static enum meaning by_content(const char *cell)
{
    struct wf_typed day =
        wf_typed_written_days(cell, WF_ORDER_UNKNOWN, wf_plausible_days(WF_ANY_DAY, 0), NULL);
    bool is_hours =
        wf_typed_hours(cell, (struct wf_plausible_hours){}, NULL).verdict != WF_TYPED_PROBLEM;
    if (day.is_ambiguous || (day.verdict != WF_TYPED_PROBLEM && !(day.is_month && is_hours)))
        return DAY;
    return is_hours || apply_units_in(cell) ? HOURS : cell[0] ? TITLE : UNUSED;
}

/* Sets `rows`, `width`, and `first`, which stays 0 if there are no headings.  The headings are the row with the most
 * known words (at least two, and no date or hours) above the first row of data.  A row is data if it has a date and
 * hours, or just a date once more than two headings are known. */
static void find_headings(struct sheet *sheet)
{
    sheet->rows = wf_table_rows(sheet->table);
    for (size_t row = 0; row < sheet->rows; row++)
        sheet->width = MIN(MAX(sheet->width, wf_table_cells(sheet->table, row)), COLUMNS_MAX);
    for (size_t row = 0; row < MIN(sheet->rows, TITLES_MAX); row++) {
        size_t known = 0, seen[MEANINGS] = {0};
        for (size_t i = 0; i < sheet->width; i++) {
            const char *cell = wf_table_cell(sheet->table, row, i);
            seen[by_content(cell)]++;
            known += by_heading(cell, &(bool){0}) != UNUSED;
        }
        if (seen[DAY] && (seen[HOURS] || sheet->known > 2))
            return;
        if (known > MAX(sheet->known, 1) && !seen[DAY] && !seen[HOURS]) {
            sheet->first = row + 1;
            sheet->known = known;
        }
    }
}

static const char *heading_of(const struct sheet *sheet, size_t column)
{
    return sheet->first ? wf_table_cell(sheet->table, sheet->first - 1, column) : "";
}

static size_t count_of(const struct sheet *sheet, enum meaning meaning)
{
    size_t count = 0;
    for (size_t i = 0; i < sheet->width; i++)
        count += sheet->columns[i] == meaning || cell_for(sheet->columns[i]) == meaning;
    return count;
}

/* What most cells of a column look like: a title, a day, or hours.  `seen` gets the count of each. */
static enum meaning usual_content(const struct sheet *sheet, size_t column,
                                  size_t seen[static MEANINGS])
{
    for (size_t row = sheet->first; row < sheet->rows; row++)
        seen[by_content(wf_table_cell(sheet->table, row, column))]++;
    if (seen[TITLE] > seen[DAY] + seen[HOURS])
        return TITLE;
    return seen[DAY] > seen[HOURS] ? DAY : seen[HOURS] ? HOURS : UNUSED;
}

/* Scores a column for a meaning, from 1 up.  Of two columns, the better one is decided by, in this order:
 *   1. Most of its cells look like that meaning.
 *   2. Its heading: a clear one beats CEUs, which beat a vague one such as "Time".
 *   3. More of its cells look like that meaning.
 *   4. It has the last day rather than the first. */
static size_t merit_of(const struct sheet *sheet, size_t column, enum meaning meaning)
{
    size_t seen[MEANINGS] = {0};
    bool is_sure = false;
    bool is_end = import_pasted_heading(heading_of(sheet, column), &is_sure) == IMPORT_UNTIL;
    enum meaning kind = meaning > UNITS ? TITLE : cell_for(meaning);
    size_t rank = meaning == UNITS ? 1 : is_sure ? 2 : 0;
    rank += usual_content(sheet, column, seen) == kind ? 4 : 0;
    return (rank * (ROWS_MAX + 1) + seen[kind]) * 2 + is_end + 1;
}

/* If column `last` is headed as a last day, makes the nearest unused column of days to its left BEGAN.  A renewal
 * needs both, because it counts hours by their days. */
static void guess_first_day(struct sheet *sheet, size_t last)
{
    if (import_pasted_heading(heading_of(sheet, last), &(bool){0}) != IMPORT_UNTIL)
        return;
    while (last-- > 0 && !count_of(sheet, BEGAN)) {
        if (!sheet->columns[last] && usual_content(sheet, last, (size_t[MEANINGS]){0}) == DAY)
            sheet->columns[last] = BEGAN;
    }
}

/* The first pass gives each meaning to the best column whose heading names it.  The second gives the meanings that
 * are left to columns without a known heading, by their cells.  The guess is marked unsure if no heading clearly
 * names the hours, or, in a sheet without headings, if two columns look like the same thing. */
static void guess_columns(struct sheet *sheet)
{
    size_t best_merit[MEANINGS] = {0}, best_column[MEANINGS] = {0};
    for (size_t i = 0; i < sheet->width; i++) {
        enum meaning meaning = by_heading(heading_of(sheet, i), &(bool){0}),
                     cell = cell_for(meaning);
        size_t merit = meaning ? merit_of(sheet, i, meaning) : 0;
        if (merit <= best_merit[cell])
            continue;
        if (best_merit[cell])
            sheet->columns[best_column[cell]] = UNUSED;
        sheet->columns[i] = meaning;
        best_merit[cell] = merit;
        best_column[cell] = i;
    }
    for (size_t i = 0; i < sheet->width; i++) {
        bool is_sure = false;
        enum meaning meaning = by_heading(heading_of(sheet, i), &is_sure)
                                   ? UNUSED
                                   : usual_content(sheet, i, (size_t[MEANINGS]){0});
        if (by_heading(heading_of(sheet, i), &(bool){0}) == UNITS && !count_of(sheet, UNITS))
            sheet->columns[i] = UNITS; /* for the rows that have no hours */
        bool is_taken = count_of(sheet, meaning) > 0;
        if (meaning && !is_taken)
            sheet->columns[i] = meaning;
        sheet->is_unsure |=
            sheet->first ? sheet->columns[i] == HOURS && !is_sure : meaning && is_taken;
    }
    if (sheet->visit->renewal && best_merit[DAY])
        guess_first_day(sheet, best_column[DAY]);
}

/* Takes the visitor's choice for each column, or else guesses.  False: the form has a problem, as when a needed
 * column is missing, a meaning is given twice, or a guess must be confirmed. */
static bool settle_columns(struct sheet *sheet)
{
    struct page *page = sheet->visit->page;
    const json_t *chosen = page_fields(page, "column");
    bool is_answered = json_array_size(chosen) == sheet->width, is_valid = true;
    for (size_t n = 0; is_answered && n < sheet->width * MEANINGS; n++) {
        if (g_strcmp0(json_string_value(json_array_get(chosen, n / MEANINGS)),
                      meanings[n % MEANINGS].name) == 0)
            sheet->columns[n / MEANINGS] = (enum meaning)(n % MEANINGS);
    }
    (void)json_object_del(page->web.fields, "column"); /* the kit would choose each in all lists */
    if (!is_answered)
        guess_columns(sheet);
    for (enum meaning meaning = TITLE; meaning < MEANINGS; meaning++) {
        size_t count = count_of(sheet, meaning);
        bool is_needed = meaning <= HOURS && !(meaning == TITLE && sheet->visit->renewal);
        /* A needed meaning must have a column, and none may have two, except that CEUs may stand beside hours. */
        is_valid &=
            count >= is_needed && count <= 1 + (meaning == HOURS ? count_of(sheet, UNITS) : 0);
    }
    /* In another language, the page stays at this step. */
    if (!is_valid || sheet->is_unsure || (is_answered && page->web.typed) ||
        strcmp(page_field(page, "reads"), "columns") == 0)
        page_problem(page, "columns",
                     is_valid      ? TEXT_CHECK_COLUMNS
                     : is_answered ? TEXT_CHOOSE_COLUMNS
                                   : TEXT_COLUMN_MISSING);
    return !page_has_problems(page);
}

static const char *words_of(const struct visit *visit, enum meaning meaning)
{
    return apply_in(visit, visit->renewal && meaning == PRESENTER ? TEXT_COLUMN_PROVIDER
                                                                  : meanings[meaning].value);
}

static void add_columns(const struct sheet *sheet)
{
    struct visit *visit = sheet->visit;
    json_t *columns = json_array();
    for (size_t i = 0; i < sheet->width; i++) {
        json_t *samples = json_array(), *choices = json_array();
        for (size_t row = sheet->first - (sheet->first > 0);
             row < sheet->rows && json_array_size(samples) < SAMPLES; row++) {
            const char *cell = wf_table_cell(sheet->table, row, i);
            g_autofree char *cut =
                g_utf8_substring(cell, 0, MIN(g_utf8_strlen(cell, -1), SAMPLE_MAX));
            if (cell[0])
                wf_append(samples, json_string(cut));
        }
        for (enum meaning one = UNUSED; one < (visit->renewal ? MEANINGS : BEGAN); one++)
            wf_append(choices,
                      json_pack("{s:s s:s s:b}", "value", meanings[one].name, "label",
                                words_of(visit, one), "is_chosen", one == sheet->columns[i]));
        wf_append(
            columns,
            json_pack("{s:i s:o s:o s:s s:s}", "place", (int)i + 1, "samples", samples, "choices",
                      choices, "begins",
                      json_array_size(samples) ? json_string_value(json_array_get(samples, 0)) : "",
                      "means", sheet->columns[i] ? words_of(visit, sheet->columns[i]) : ""));
    }
    wf_put(visit->model, "columns", columns);
    wf_put_flag(visit->model, "has_columns", true);
    if (sheet->first > 1)
        wf_put_number(visit->model, "headings_row",
                      wf_table_row_number(sheet->table, sheet->first - 1) - sheet->has_tabs);
}

/* How many cells a row has if no comma splits one, as it does in "1,5". */
static size_t usual_cells(const struct sheet *sheet)
{
    size_t min = sheet->width;
    for (size_t row = sheet->first - (sheet->first > 0);
         row < (sheet->first ? sheet->first : sheet->rows); row++) {
        while (wf_table_cells(sheet->table, row) > 2 && wf_table_is_short(sheet->table, row, min))
            min--;
    }
    return min;
}

/* Whether this cell is skipped because the sheet has both hours and CEUs, and the row takes the other one.  A row
 * takes its CEUs only if they have a number and its hours have none. */
static bool is_unused_hours_cell(const struct sheet *sheet, size_t row, size_t column)
{
    bool has[2] = {false, false}; /* hours, and CEUs */
    for (size_t i = 0; i < sheet->width; i++) {
        if (cell_for(sheet->columns[i]) == HOURS)
            has[sheet->columns[i] == UNITS] =
                strpbrk(wf_table_cell(sheet->table, row, i), "123456789");
    }
    return cell_for(sheet->columns[column]) == HOURS && count_of(sheet, HOURS) > 1 &&
           (sheet->columns[column] == UNITS) != (has[1] && !has[0]);
}

/* Makes a form field of each used cell.  A row that apply_paste.c must ask about also gets a field "split": "marked"
 * if it is hidden or struck out, and "yes" if a comma may have split one of its cells. */
static void fill_rows(const struct sheet *sheet)
{
    struct page *page = sheet->visit->page;
    json_t *numbers = json_array();
    size_t usual = usual_cells(sheet);
    bool has_commas = !sheet->has_tabs && !wf_table_sheet(sheet->table, 0)->name[0];
    for (size_t row = sheet->first; row < sheet->rows; row++) {
        unsigned number = wf_table_row_number(sheet->table, row) - sheet->has_tabs;
        wf_append(numbers, json_sprintf("%u", number));
        for (size_t i = 0; i < sheet->width; i++) {
            enum meaning meaning = sheet->columns[i];
            const char *cell = wf_table_cell(sheet->table, row, i);
            if (meaning != cell_for(meaning) && cell[0] && !cell[strspn(cell, "0123456789.,/ ")])
                cell = page_format(page, "%s %s", cell, meaning == UNITS ? "CEU" : "min");
            if (meaning && !is_unused_hours_cell(sheet, row, i))
                apply_fill(page,
                           page_format(page, "%s%u", meanings[cell_for(meaning)].name, number),
                           cell);
        }
        if (wf_table_has_mark(sheet->table, row, WF_TABLE_HIDDEN) ||
            wf_table_has_mark(sheet->table, row, WF_TABLE_STRUCK))
            apply_fill(page, page_format(page, "split%u", number), "marked");
        if (has_commas && wf_table_cells(sheet->table, row) > usual)
            apply_fill(page, page_format(page, "split%u", number), "yes");
    }
    wf_put(page->web.fields, "row", numbers);
}

/* Unless the applicant has chosen, the first sheet whose headings name a title, a day, and hours is read. */
static void choose_sheet(struct wf_table *table, const struct visit *visit)
{
    json_t *others = json_array();
    size_t chosen = wf_table_chosen(table), best = 0;
    for (size_t i = 0; i < MIN(wf_table_sheets(table), SHEETS_MAX); i++) {
        const struct wf_table_sheet *about = wf_table_sheet(table, i);
        struct sheet sheet = {.table = table};
        wf_table_choose(table, i);
        find_headings(&sheet);
        if (about->is_hidden || about->fault || sheet.width < 3)
            continue;
        for (size_t column = 0; column < sheet.width; column++)
            sheet.columns[column] = by_heading(heading_of(&sheet, column), &(bool){0});
        bool is_whole = count_of(&sheet, TITLE) && count_of(&sheet, DAY) && count_of(&sheet, HOURS);
        size_t merit = strcmp(about->name, page_field(visit->page, "sheet")) == 0 ? 2 : is_whole;
        chosen = merit > best ? i : chosen;
        best = MAX(best, merit);
        wf_append(others, json_pack("{s:s}", "other", about->name));
    }
    wf_table_choose(table, chosen);
    const char *name = wf_table_sheet(table, chosen)->name;
    json_t *read = wf_array_find(others, "other", name);
    if (read)
        wf_put_text(read, "other", "");
    wf_put_text(visit->model, "sheet", name);
    wf_put_flag(visit->model, "has_sheets", json_array_size(others) > (read != NULL));
    wf_put(visit->model, "sheets", others);
}

static bool is_too_much(const struct sheet *sheet)
{
    size_t bytes = 0;
    for (size_t n = 0; n < MIN(sheet->rows, ROWS_MAX) * sheet->width; n++)
        bytes += strlen(wf_table_cell(sheet->table, n / sheet->width, n % sheet->width));
    return sheet->rows > ROWS_MAX || bytes > CELLS_MAX;
}

static void read_sheet(struct sheet *sheet)
{
    struct page *page = sheet->visit->page;
    choose_sheet(sheet->table, sheet->visit);
    find_headings(sheet);
    const char *fault = is_too_much(sheet)           ? TEXT_PASTE_LONG
                        : sheet->width < 3           ? TEXT_PASTE_NARROW
                        : sheet->first < sheet->rows ? NULL
                                                     : TEXT_ONLY_HEADINGS;
    if (fault) {
        page_problem(page, sheet->field, fault);
        return;
    }
    if (settle_columns(sheet))
        fill_rows(sheet);
    add_columns(sheet);
}

static void read_source(struct page_work *work, void *context)
{
    struct source *source = context;
    (void)work;
    if (wf_table_read_upload(wf_buffer_bytes(&source->bytes), &source->encoding, ROWS_READ,
                             &source->table, &(struct wf_error){0}))
        source->table = NULL;
}

static void free_source(void *pointer)
{
    struct source *source = pointer;
    wf_buffer_fini(&source->bytes);
    wf_table_free(&source->table);
    json_decref(source->model);
    g_free(source);
}

bool apply_read_sheet(struct visit *visit)
{
    struct page *page = visit->page;
    struct source *source = page_stashed(page);
    if (source && source->model) /* The page runs again, after a question about the rows. */
        return json_object_update(visit->model, source->model) == 0;
    if (page_field(page, "row")[0])
        return true;
    struct page_file file = page_upload(page, "file");
    const char *text = page_field(page, "text");
    bool has_text = text[strspn(text, " \t\n")],
         is_pasted =
             !file.bytes.length && (has_text || (json_object_get(page->web.fields, "text") &&
                                                 strcmp(page_field(page, "reads"), "file") != 0));
    struct wf_bytes sent = is_pasted ? wf_bytes_of(text) : file.bytes;
    /* A spreadsheet copies with tabs, and its cells may well have more commas than that. */
    struct sheet sheet = {.visit = visit,
                          .field = is_pasted ? "text" : "file",
                          .has_tabs = is_pasted && strchr(text, '\t')};
    if (has_text && !is_pasted)
        page_problem(page, "file", TEXT_FILE_AND_ROWS);
    else if (is_pasted ? !has_text : !sent.length)
        page_problem(page, sheet.field, is_pasted ? TEXT_PASTE_EMPTY : TEXT_NO_SHEET);
    else if (sent.length > (is_pasted ? CELLS_MAX : FILE_MAX))
        page_problem(page, sheet.field, is_pasted ? TEXT_PASTE_LONG : TEXT_SHEET_LARGE);
    if (page_has_problems(page))
        return false;
    if (!source) {
        source = g_new0(struct source, 1);
        source->encoding = page_encoding(page, "file");
        /* The line "sep=" names the separator.  It shifts the row numbers by one, so `has_tabs` is subtracted from
         * them. */
        wf_buffer_text(&source->bytes, sheet.has_tabs ? "sep=\t\n" : "");
        wf_buffer_append(&source->bytes, sent.data, sent.length);
        page_stash(page, source, free_source);
    }
    if (!page_await_work(page, read_source, source) ||
        page_ask_encoding(page, "file", &source->encoding))
        return false;
    sheet.table = source->table;
    if (sheet.table)
        read_sheet(&sheet);
    else
        page_problem(page, sheet.field, is_pasted ? TEXT_PASTE_UNREAD : TEXT_SHEET_UNREAD);
    wf_put_text(visit->model, "source",
                is_pasted ? page_hidden(page, "text", text) : page_carry_upload(page, "file"));
    if (!page_has_problems(page))
        source->model = json_copy(visit->model);
    return !page_has_problems(page);
}
