/* Reads a test vendor's spreadsheet of scores or essays, for the import of exam results.  exam_read_sheet() finds the
 * header row, and guesses each column's meaning from its heading and its cells.  Each guess is shown to the registrar
 * as a question with an assumed answer, and no row is read while a column is UNSURE.
 *
 * Each row is then matched with an examinee (exam_whose.c) and checked for an absence, a note, or a status that puts it
 * in doubt.  Its score goes to exam_score.c, and its essays go to exam_essay.c. */
#include "exam_reading.h"

#include "wf_exam_form.h"

enum meaning {
#define EXAM_COLUMN(symbol, ...) symbol,
#include "exam_columns.def"
#undef EXAM_COLUMN
    FIRST_ESSAY, /* and one for each further prompt */
    UNUSED = FIRST_ESSAY + WF_EXAM_PROMPTS_MAX,
    SCORE, /* a count or a percentage */
    UNSURE
};
static const struct {
    const char *label, *answer;
    bool repeats;
    const char *headings;
} meanings[FIRST_ESSAY] = {
#define EXAM_COLUMN(symbol, ...) {TEXT_EXAM_COLUMN_##symbol, __VA_ARGS__},
#include "exam_columns.def"
#undef EXAM_COLUMN
};
enum { HEADINGS_WITHIN = 30, PROSE_WORDS = 25, CLAUSE_WORDS = 6, SCORES_TO_TELL = 5 };

static const char people[] = "candidate|examinee|student|applicant|participant|taker|candidato";
static const char nothing[] = "na|none|no|n|false|0";
static const char alarms[] =
    "void|voided|invalid|invalidated|cancelled|canceled|misconduct|irregularity|incomplete|"
    "withdrawn|withdrew|rescheduled|provisional|preliminary|under review|on hold|no show|absent";

struct sheet {
    struct exam_reading *reading;
    const char *where;
    const json_t *rows;
    size_t header, width;
    int essay_columns; /* the highest number in their headings, even above an empty one */
    bool has_prose;    /* under the heading of an essay */
    enum meaning columns[WF_TABLE_COLUMNS_MAX];
};

static const json_t *cells_of(const struct sheet *sheet, size_t row)
{
    return json_object_get(json_array_get(sheet->rows, row), "cells");
}

static const char *cell(const struct sheet *sheet, size_t row, size_t column)
{
    return exam_text_at(cells_of(sheet, row), column);
}

/* How many columns have a meaning from `from` to `through`, in the order of exam_columns.def. */
static size_t count_columns(const struct sheet *sheet, enum meaning from, enum meaning through)
{
    size_t count = 0;
    for (size_t i = 0; i < sheet->width; i++)
        count += sheet->columns[i] >= from && sheet->columns[i] <= through;
    return count;
}

/* A dash or "n/a" is an empty cell. */
static bool is_filled(const struct sheet *sheet, const char *text)
{
    return exam_words(sheet->reading, text)[1] && g_ascii_strcasecmp(text, "n/a") != 0;
}

/* The row's text in the columns with this meaning, or "".  Several columns are joined.  Each column of an essay gets
 * its question's letter if its heading has one. */
static const char *text_for(const struct sheet *sheet, size_t row, enum meaning meaning)
{
    GString *all = g_string_new(NULL);
    for (size_t i = 0; i < sheet->width; i++) {
        const char *text = cell(sheet, row, i);
        if (sheet->columns[i] != meaning || !is_filled(sheet, text))
            continue;
        char letter = exam_letter_in(cell(sheet, sheet->header, i));
        g_string_append(all, all->len ? "\n" : "");
        if (letter && meaning >= FIRST_ESSAY)
            g_string_append_printf(all, "\n%c)\n", letter);
        g_string_append(all, text);
    }
    return exam_keep(sheet->reading, g_string_free(all, FALSE));
}

static const char *row_where(const struct sheet *sheet, size_t row)
{
    return exam_format_text(
        sheet->reading, TEXT_EXAM_IN_ROW, {"file", sheet->where},
        {"row", wf_number((int32_t)wf_number_in(json_array_get(sheet->rows, row), "number"))});
}

static const char *column_where(const struct sheet *sheet, const char *where, size_t column)
{
    char letters[] = {(char)('A' + column / 26 - 1), (char)('A' + column % 26), '\0'};
    return exam_format_text(sheet->reading, TEXT_EXAM_IN_COLUMN, {"file", where},
                            {"column", letters + (column < 26)});
}

static const char *row_start(const struct sheet *sheet, size_t row)
{
    size_t column = 0;
    while (column < sheet->width && !cell(sheet, row, column)[0])
        column++;
    return exam_excerpt(sheet->reading, cell(sheet, row, column));
}

/* ---- columns ---- */

/* Guesses a column's meaning from its heading alone. */
static enum meaning heading_means(struct exam_reading *reading, const char *heading)
{
    static const char *const ignored_words[] = {
        "candidate", "examinee", "student", "applicant", "participant",    "taker",
        "exam",      "test",     "partone", "part1",     "multiplechoice", "mcq"};
    g_autoptr(GString) plain = g_string_new(exam_excerpt(reading, heading));
    (void)g_string_replace(plain, "%", " percent ", 0);
    const char *words = exam_words(reading, plain->str);
    if (import_rank(words, "examname|testname|examid|testid|no|number"))
        return UNUSED;
    g_string_assign(plain, words);
    (void)g_string_replace(plain, " part i ", " ", 0);
    (void)g_string_replace(plain, " ", "", 0);
    for (size_t i = 0; i < G_N_ELEMENTS(ignored_words); i++)
        (void)g_string_replace(plain, ignored_words[i], "", 0);
    for (enum meaning meaning = 0; meaning < FIRST_ESSAY; meaning++) {
        if (import_rank(plain->str, meanings[meaning].headings))
            return meaning;
    }
    if (!plain->len && import_has_any(words, people))
        return strchr(heading, '#') ? ID : NAME;
    if (import_rank(plain->str,
                    "score|totalscore|finalscore|points|mark|puntaje|puntuacion|calificacion") ||
        (!plain->len && import_has_any(words, "part|choice|mcq")))
        return SCORE;
    int number = exam_prompt_of(reading, heading);
    if (number && number <= WF_EXAM_PROMPTS_MAX)
        return (enum meaning)(FIRST_ESSAY + number - 1);
    return import_has_any(words, "score|correct|percent|points|grade") &&
                   !import_has_any(words, "scaled|passing|cut|domain|section")
               ? UNSURE
               : UNUSED;
}

/* Takes as the header the row, among the first ones, that has the most known headings. */
static void find_header(struct sheet *sheet)
{
    size_t best = 0;
    for (size_t row = 0; row < MIN(json_array_size(sheet->rows) - 1, HEADINGS_WITHIN); row++) {
        size_t known = 0;
        for (size_t i = 0; i < sheet->width; i++)
            known += exam_word_count(cell(sheet, row, i)) < PROSE_WORDS &&
                     heading_means(sheet->reading, cell(sheet, row, i)) != UNUSED;
        if (known > best) {
            best = known;
            sheet->header = row;
        }
    }
}

struct survey {
    const char *first;   /* NULL: the column is empty */
    size_t words;        /* of its longest cell */
    size_t bare, marked; /* numbers alone, and those with more, such as "52/60" */
    double highest;
    bool has_word, has_sentence;
};

static struct survey survey_of(const struct sheet *sheet, size_t column)
{
    struct survey survey = {0};
    for (size_t row = sheet->header + 1; row < json_array_size(sheet->rows); row++) {
        const char *at = cell(sheet, row, column);
        size_t words = exam_word_count(at);
        survey.first = survey.first || !*at ? survey.first : at;
        survey.words = MAX(survey.words, words);
        survey.has_sentence |=
            words >= CLAUSE_WORDS || (words > 1 && strchr(".?!", at[strlen(at) - 1]));
        double number = exam_take_number(&at, &(int){0});
        survey.has_word |= number < 0 && strlen(at) > 1 && g_ascii_strcasecmp(at, "n/a") != 0;
        survey.bare += number >= 0 && !*at;
        survey.marked += number >= 0 && *at;
        survey.highest = *at ? survey.highest : MAX(survey.highest, number);
    }
    return survey;
}

/* Decides whether a column "Score" has counts (CORRECT) or percentages (PERCENT).  Beside a column of counts, it is
 * PERCENT only if it has no bare numbers and there is no other such column.  Otherwise bare numbers are counts only
 * if the highest fits the number of questions, and another column or at least five rows back that up: 55 passes as a
 * count and fails as a percentage. */
static enum meaning score_means(const struct sheet *sheet, const struct survey *survey)
{
    int64_t items = sheet->reading->count ? sheet->reading->examinees[0].record.questions : 0;
    bool is_backed = count_columns(sheet, PERCENT, ITEMS) || survey->bare >= SCORES_TO_TELL;
    if (count_columns(sheet, CORRECT, CORRECT))
        return survey->bare || count_columns(sheet, PERCENT, PERCENT) ? UNSURE : PERCENT;
    return !survey->bare || (is_backed && survey->highest > 1 && survey->highest <= (double)items)
               ? CORRECT
               : UNSURE;
}

/* Whether an unknown column beside essays may hold the end of one. Even a single word may. */
static bool may_continue(const struct sheet *sheet, size_t column, const struct survey *survey)
{
    const char *words = exam_words(sheet->reading, cell(sheet, sheet->header, column));
    bool is_named_so =
        !words[1] || sheet->columns[column] != UNUSED ||
        import_has_any(words, "continued|continuation|cont|contd|overflow|more|rest|addendum|"
                              "continuacion|essay|answer|response|vignette|ensayo|respuesta");
    return sheet->has_prose && (survey->has_sentence || (is_named_so && survey->has_word));
}

/* Corrects the guess from a column's heading by what its cells hold. */
static enum meaning column_means(const struct sheet *sheet, size_t column,
                                 const struct survey *survey)
{
    enum meaning meaning = sheet->columns[column];
    if (!survey->first)
        return UNUSED;
    if (meaning == SCORE || (meaning == STATUS && (survey->marked || survey->highest > 1)))
        return score_means(sheet, survey);
    /* "Q1" may also head the letters or the points of a multiple-choice question. */
    if (meaning >= ESSAY && meaning < UNUSED && survey->words < 2)
        meaning = UNUSED;
    if (meaning == NAME && count_columns(sheet, LAST, LAST) && !count_columns(sheet, FIRST, FIRST))
        return FIRST;
    return meaning == UNUSED &&
                   (survey->words >= PROSE_WORDS || may_continue(sheet, column, survey))
               ? UNSURE
               : meaning;
}

static const char *answer_of(struct exam_reading *reading, enum meaning meaning)
{
    if (meaning >= UNUSED)
        return meaning == UNUSED ? EXAM_OUT : NULL;
    return meaning < FIRST_ESSAY ? meanings[meaning].answer
                                 : exam_keep(reading, g_strdup_printf("essay-%u", meaning - ESSAY));
}

static const char *label_of(struct exam_reading *reading, enum meaning meaning)
{
    return meaning < FIRST_ESSAY ? meanings[meaning].label
                                 : exam_format_text(reading, TEXT_EXAM_ESSAY_NUMBER,
                                                    {"number", wf_number(meaning - ESSAY)});
}

static bool is_doubled(const struct sheet *sheet, enum meaning meaning)
{
    return meaning < UNUSED && (meaning >= FIRST_ESSAY || !meanings[meaning].repeats) &&
           count_columns(sheet, meaning, meaning) > 1;
}

/* Asks what a column means.  The guess is the assumed answer, unless it is UNSURE or is_doubled().  Returns UNSURE
 * while there is no answer. */
static enum meaning ask_column(const struct sheet *sheet, size_t column, const char *first_cell)
{
    struct exam_reading *reading = sheet->reading;
    const char *heading = cell(sheet, sheet->header, column)[0]
                              ? exam_excerpt(reading, cell(sheet, sheet->header, column))
                              : TEXT_EXAM_NO_HEADING;
    struct exam_question question = {column_where(sheet, sheet->where, column),
                                     exam_format_text(reading, TEXT_EXAM_WHAT_COLUMN,
                                                      {"heading", heading},
                                                      {"cell", exam_excerpt(reading, first_cell)}),
                                     exam_options_new(),
                                     .assumed = is_doubled(sheet, sheet->columns[column])
                                                    ? NULL
                                                    : answer_of(reading, sheet->columns[column])};
    if (sheet->has_prose && !question.assumed)
        question.text =
            exam_format_text(reading, TEXT_EXAM_MAY_CONTINUE, {"question", question.text});
    enum meaning meaning = 0;
    for (enum meaning each = 0; each < UNUSED; each++)
        exam_offer(question.options, answer_of(reading, each), label_of(reading, each));
    const char *answer = exam_answer(reading, &question);
    if (!answer)
        return UNSURE;
    while (g_strcmp0(answer, answer_of(reading, meaning)) != 0)
        meaning++;
    if (meaning == UNUSED)
        (void)exam_note(reading, "remarks", question.where,
                        exam_format_text(reading, TEXT_EXAM_COLUMN_UNUSED, {"heading", heading}));
    return meaning;
}

/* Guesses each column's meaning from its heading, then from its cells, and then asks.  False: the rows cannot be
 * read yet. */
static bool settle_columns(struct sheet *sheet)
{
    const char *firsts[WF_TABLE_COLUMNS_MAX] = {0}, *fault = NULL;
    for (size_t i = 0; i < sheet->width; i++) {
        sheet->columns[i] = heading_means(sheet->reading, cell(sheet, sheet->header, i));
        sheet->has_prose |= sheet->columns[i] >= ESSAY && sheet->columns[i] < UNUSED &&
                            survey_of(sheet, i).words > 1;
        if (sheet->columns[i] >= FIRST_ESSAY && sheet->columns[i] < UNUSED)
            sheet->essay_columns = MAX(sheet->essay_columns, (int)(sheet->columns[i] - ESSAY));
    }
    struct sheet guessed = *sheet;
    for (size_t i = 0; i < sheet->width; i++) {
        struct survey survey = survey_of(sheet, i);
        guessed.columns[i] = column_means(sheet, i, &survey);
        firsts[i] = survey.first;
    }
    for (size_t i = 0; i < sheet->width; i++)
        sheet->columns[i] = firsts[i] ? ask_column(&guessed, i, firsts[i]) : UNUSED;
    if (count_columns(sheet, UNSURE, UNSURE))
        return false;
    for (enum meaning meaning = 0; meaning < ESSAY; meaning++) {
        if (is_doubled(sheet, meaning))
            fault = exam_format_text(sheet->reading, TEXT_EXAM_COLUMN_TWICE,
                                     {"meaning", label_of(sheet->reading, meaning)});
    }
    /* A sheet needs a column that names the examinee, and one with scores or essays. */
    if (!count_columns(sheet, ID, LAST) ||
        count_columns(sheet, CORRECT, PERCENT) + count_columns(sheet, ESSAY, UNUSED - 1) == 0)
        fault = TEXT_EXAM_COLUMNS_LACKING;
    if (fault)
        (void)exam_note(sheet->reading, "refused", sheet->where, fault);
    return !fault;
}

/* ---- rows ---- */

/* Whether the cell is empty, or is one of the ways to write the day of the sitting. */
static bool is_sitting_day(struct exam_reading *reading, const char *text)
{
    static const char *const formats[] = {
        " %Y %m %d",    " %Y %-m %-d ", " %Y%m%d ",     " %m %d %Y ",
        " %-m %-d %Y ", " %m %d %y ",   " %-m %-d %y ", " %d %m %Y ",
        " %-d %-m %Y ", " %B %-d %Y ",  " %b %-d %Y ",  " %-d %B %Y ",
        " %-d %b %Y ",  " %d %b %Y ",   " %d %b %y ",   " %-d %b %y "};
    g_autoptr(GDateTime) day =
        g_date_time_new_from_unix_utc(reading->terms->on * (WF_DAY / WF_SECOND));
    const char *words = exam_words(reading, text);
    bool matches = !text[0];
    for (size_t i = 0; day && !matches && i < G_N_ELEMENTS(formats); i++) {
        g_autofree char *written = g_date_time_format(day, formats[i]);
        matches = strcasestr(words, written) != NULL;
    }
    return matches;
}

static bool confirm_note(const struct sheet *sheet, size_t row, struct examinee *examinee,
                         const char *note)
{
    return exam_confirm(sheet->reading, examinee, row_where(sheet, row),
                        exam_format_text(sheet->reading, TEXT_EXAM_ROW_NOTED,
                                         {"name", examinee->name},
                                         {"text", exam_excerpt(sheet->reading, note)}));
}

/* Whether the row may be imported as far as this cell goes.  The registrar must first confirm a note, an unknown
 * status, or a cell of an unused column that has no heading or has one of the `alarms` in it or above it. */
static bool cell_allows_row(const struct sheet *sheet, size_t row, size_t column,
                            struct examinee *examinee)
{
    struct exam_reading *reading = sheet->reading;
    enum meaning meaning = sheet->columns[column];
    const char *text = cell(sheet, row, column), *words = exam_words(reading, text),
               *heading = cell(sheet, sheet->header, column);
    if (!words[1] || (meaning != STATUS && import_rank(words, nothing)))
        return true;
    if (meaning == NOTE || (meaning == UNUSED && (!heading[0] || import_has_any(words, alarms))) ||
        (meaning == STATUS && exam_is_marked_absent(words)))
        return confirm_note(sheet, row, examinee, text);
    if (meaning == UNUSED && import_has_any(exam_words(reading, heading), alarms))
        return confirm_note(sheet, row, examinee,
                            exam_keep(reading, g_strjoin(": ", heading, text, NULL)));
    if (meaning != STATUS ||
        import_rank(words,
                    EXAM_PASS_WORDS "|" EXAM_FAIL_WORDS
                                    "|complete|completed|finished|scored|graded|submitted|tested|"
                                    "attended|present|delivered|valid|final|ok|yes|y|true"))
        return true;
    return exam_confirm(
        reading, examinee, column_where(sheet, sheet->where, column),
        exam_format_text(reading, TEXT_EXAM_OTHER_STATUS, {"text", exam_excerpt(reading, text)}));
}

static bool has_essays(const struct sheet *sheet, size_t row)
{
    bool has = false;
    for (enum meaning meaning = ESSAY; meaning < UNUSED; meaning++)
        has |= text_for(sheet, row, meaning)[0] != '\0';
    return has;
}

/* The cell that says that the examinee was absent, or NULL. If the row also has a score or an
 * essay, this is NULL, and the cell becomes a question. */
static const char *absence_in(const struct sheet *sheet, size_t row,
                              const struct exam_score_cells *score)
{
    if (strtod(score->correct, NULL) > 0 || strtod(score->percent, NULL) > 0 ||
        has_essays(sheet, row))
        return NULL;
    for (size_t i = 0; i < sheet->width; i++) {
        if (sheet->columns[i] >= CORRECT && sheet->columns[i] <= NOTE &&
            exam_is_marked_absent(exam_words(sheet->reading, cell(sheet, row, i))))
            return exam_excerpt(sheet->reading, cell(sheet, row, i));
    }
    return NULL;
}

static void read_essays(const struct sheet *sheet, size_t row, struct examinee *examinee)
{
    bool is_read[UNUSED] = {0};
    if (text_for(sheet, row, LANGUAGE)[0])
        examinee->language = text_for(sheet, row, LANGUAGE);
    for (size_t i = 0; i < sheet->width; i++) {
        enum meaning meaning = sheet->columns[i];
        if (meaning < ESSAY || meaning >= UNUSED || is_read[meaning] ||
            !is_filled(sheet, cell(sheet, row, i)))
            continue;
        is_read[meaning] = true;
        const char *heading =
            meaning == ESSAY ? text_for(sheet, row, PROMPT) : cell(sheet, sheet->header, i);
        int named = exam_prompt_of(sheet->reading, heading),
            number = meaning == ESSAY ? named : (int)(meaning - ESSAY);
        struct exam_essay essay = {column_where(sheet, row_where(sheet, row), i),
                                   text_for(sheet, row, meaning),
                                   number,
                                   .form = text_for(sheet, row, FORM),
                                   .heading = number == named ? heading : "",
                                   .columns = sheet->essay_columns};
        exam_read_essay(sheet->reading, examinee, &essay);
    }
}

static void read_content(const struct sheet *sheet, size_t row, struct examinee *examinee)
{
    struct exam_reading *reading = sheet->reading;
    struct exam_score_cells score = {text_for(sheet, row, CORRECT), text_for(sheet, row, PERCENT),
                                     text_for(sheet, row, ITEMS), ""};
    const char *absence = absence_in(sheet, row, &score),
               *note = wf_text_in(json_array_get(sheet->rows, row), "note");
    bool has_score = score.correct[0] || score.percent[0];
    if (absence || (!has_score && !has_essays(sheet, row))) {
        const char *why =
            exam_format_text(reading, absence ? TEXT_EXAM_ABSENT : TEXT_EXAM_ROW_EMPTY,
                             {"name", examinee->name}, {"text", absence});
        wf_put_text(exam_note(reading, "left_out", row_where(sheet, row), why), "id",
                    examinee->record.id);
        return;
    }
    bool is_allowed = !note[0] || confirm_note(sheet, row, examinee, note);
    for (size_t i = 0; i < sheet->width; i++) {
        is_allowed = is_allowed && cell_allows_row(sheet, row, i, examinee);
        if (sheet->columns[i] == STATUS && import_rank(exam_words(reading, cell(sheet, row, i)),
                                                       EXAM_PASS_WORDS "|" EXAM_FAIL_WORDS))
            score.status = cell(sheet, row, i);
    }
    if (is_allowed && has_score)
        exam_read_score(reading, examinee, row_where(sheet, row), &score);
    if (is_allowed && has_essays(sheet, row))
        read_essays(sheet, row, examinee);
}

static void read_row(const struct sheet *sheet, size_t row)
{
    struct exam_reading *reading = sheet->reading;
    struct exam_clues clues = {0};
    const char *day = text_for(sheet, row, DAY), *start = row_start(sheet, row);
    g_autofree char *name =
        g_strjoin(" ", text_for(sheet, row, FIRST), text_for(sheet, row, LAST), NULL);
    exam_clue(reading, &clues, text_for(sheet, row, NAME), true);
    exam_clue(reading, &clues, g_strstrip(name), true);
    for (size_t i = 0; i < sheet->width; i++) {
        if (sheet->columns[i] == ID)
            exam_clue(reading, &clues, cell(sheet, row, i), false);
    }
    /* A row that fits no examinee is left out unasked if it is a lone caption, the header again, or a total. */
    if (!clues.count &&
        ((json_array_size(cells_of(sheet, row)) == 1 && sheet->columns[0] <= LAST) ||
         json_equal(cells_of(sheet, row), cells_of(sheet, sheet->header)) ||
         import_rank(exam_words(reading, start),
                     "total|totals|average|mean|median|count|promedio"))) {
        (void)exam_note(reading, "left_out", row_where(sheet, row),
                        exam_format_text(reading, TEXT_EXAM_ROW_OF_NO_ONE, {"text", start}));
        return;
    }
    if (!is_sitting_day(reading, day) &&
        !exam_confirm(
            reading, NULL, sheet->where,
            exam_format_text(reading, TEXT_EXAM_OTHER_DAY, {"text", exam_excerpt(reading, day)})))
        return;
    struct examinee *examinee = exam_whose(reading, &clues, row_where(sheet, row));
    if (examinee)
        read_content(sheet, row, examinee);
}

void exam_read_sheet(struct exam_reading *reading, const json_t *file)
{
    struct sheet sheet = {reading, wf_text_in(file, "where"),
                          .rows = json_object_get(file, "rows")};
    size_t count = json_array_size(sheet.rows);
    if (count < 2) {
        (void)exam_note(reading, "refused", sheet.where, TEXT_EXAM_NO_ROWS);
        return;
    }
    if ((wf_flag_in(file, "isHidden") || import_is_outdated(wf_text_in(file, "sheet"))) &&
        !exam_confirm(reading, NULL, sheet.where, TEXT_EXAM_SHEET_DOUBTED))
        return;
    if (wf_flag_in(file, "hasComments"))
        (void)exam_note(reading, "remarks", sheet.where, TEXT_EXAM_STRAY_COMMENTS);
    for (size_t row = 0; row < count; row++)
        sheet.width =
            CLAMP(json_array_size(cells_of(&sheet, row)), sheet.width, WF_TABLE_COLUMNS_MAX);
    find_header(&sheet);
    for (size_t row = 0; row < sheet.header; row++)
        (void)exam_note(
            reading, "remarks", row_where(&sheet, row),
            exam_format_text(reading, TEXT_EXAM_ABOVE_HEADINGS, {"text", row_start(&sheet, row)}));
    if (!settle_columns(&sheet))
        return;
    for (size_t row = sheet.header + 1; row < count; row++)
        read_row(&sheet, row);
}
