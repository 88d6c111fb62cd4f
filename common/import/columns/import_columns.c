/* Finds the sheet of an imported list, its header row, and the meaning of its columns.  Each heading is scored against
 * the rules of import_headings.def, and each meaning gets its best heading; an answer such as --column outranks them
 * all.  The header is the first row that has all needed columns, or else the one with the most known headings, and the
 * sheet is chosen likewise.  A needed column that is still missing is then looked for by what its cells hold. */
#include "import_reading.h"
#include "wf_bare.h"

#include "wf_validate.h"

#include <string.h>

#include "import_reading_texts.def"
#include "import_row_texts.def"

enum {
    LOOKED_AT = 30, /* the header is within this many rows, and the list within this many sheets */
    HEADING_MAX = 80,
    /* The scores of a heading.  EXACT and LAST_RESORT are lowered by the heading's rank in its rule. */
    EXACT = 300,
    CLOSE = 200,
    LAST_RESORT = 100,
    ANSWERED = 1000,
    ALL_NEEDED = 1000 /* the score of a header row that has all needed columns */
};

const char *import_column_meaning(enum import_column column)
{
    static const char *const meanings[] = {
#define IMPORT_X(symbol, meaning) meaning,
        IMPORT_COLUMNS(IMPORT_X)
#undef IMPORT_X
    };
    return meanings[column];
}

#define BIT(column) ((uint64_t)1 << IMPORT_##column)
static const struct {
    uint64_t needed, optional; /* besides the columns that name the person */
} kinds[IMPORT_KIND_COUNT] = {
    [IMPORT_ENDORSEMENTS] = {BIT(CATEGORY) | BIT(ENDORSED),
                             BIT(AGE_LINE) | BIT(UNTIL) | BIT(STATUS) | BIT(CATEGORY_2) |
                                 BIT(ENDORSED_2) | BIT(UNTIL_2) | BIT(MEMBER_UNTIL) | BIT(RENEWED) |
                                 BIT(PHONE) | BIT(STREET) | BIT(STREET_2) | BIT(CITY) | BIT(STATE) |
                                 BIT(ZIP) | BIT(LISTED) | BIT(UNLISTED) | BIT(LEAVE_UNTIL) |
                                 BIT(REINSTATED)},
    [IMPORT_MEMBERSHIPS] = {BIT(UNTIL), BIT(STATUS) | BIT(PAID)},
    [IMPORT_PAYMENTS] = {BIT(DATE) | BIT(AMOUNT), BIT(STATUS) | BIT(PAID) | BIT(REFUND) |
                                                      BIT(CURRENCY) | BIT(PURPOSE) | BIT(TITLE) |
                                                      BIT(TIME) | BIT(ZONE) | BIT(SET_ASIDE)},
    [IMPORT_HOURS] = {BIT(DATE) | BIT(AMOUNT),
                      BIT(TOPIC) | BIT(UNTIL) | BIT(PROVIDER) | BIT(STATUS) | BIT(TITLE)},
};

bool import_column_is_of(enum import_column column, enum import_kind kind)
{
    return column <= IMPORT_ID || ((kinds[kind].needed | kinds[kind].optional) >> column & 1);
}

/* A list of endorsed people needs their names.  Other lists are about people on record, so an email address is
 * enough. */
enum import_column import_column_missing(const struct import_list *list, enum import_kind kind)
{
    const int32_t *columns = list->columns;
    uint64_t needed =
        (kinds[kind].needed & ~(list->is_of_meeting ? BIT(DATE) : 0)) | list->undecided;
    int column = 0;
    if (columns[IMPORT_NAME] < 0 && (columns[IMPORT_FIRST] < 0 || columns[IMPORT_LAST] < 0) &&
        (kind == IMPORT_ENDORSEMENTS || columns[IMPORT_EMAIL] < 0))
        return IMPORT_NAME;
    while (column < IMPORT_COLUMN_COUNT && (columns[column] >= 0 || !(needed >> column & 1)))
        column++;
    return (enum import_column)column;
}

/* ---- one heading ---- */

enum {
    ENDORSED = 1 << IMPORT_ENDORSEMENTS,
    MEMBERS = 1 << IMPORT_MEMBERSHIPS,
    PAYMENTS = 1 << IMPORT_PAYMENTS,
    HOURS = 1 << IMPORT_HOURS,
    PASTED = 1 << IMPORT_KIND_COUNT, /* one person's own trainings */
    ALL = ENDORSED | MEMBERS | PAYMENTS | HOURS
};
static const struct rule {
    enum import_column column;
    unsigned kinds;
    const char *exact, *keys, *harmless, *last_resort;
} rules[] = {
#define IMPORT_HEADING(column, ...) {IMPORT_##column, __VA_ARGS__},
#include "import_headings.def"
#undef IMPORT_HEADING
};

bool import_has_only(const char *words, const char *keys, const char *harmless)
{
    if (!import_has_any(words, keys))
        return false;
    g_auto(GStrv) each = g_strsplit(words, " ", 0);
    for (size_t i = 0; each[i]; i++) {
        if (*each[i] && !import_rank(each[i], keys) && !import_rank(each[i], harmless))
            return false;
    }
    return true;
}

static bool is_close(const char *words, const struct rule *rule)
{
    /* A single word needs an exact match; as a mere key it says too little. */
    return import_has_only(words, rule->keys, rule->harmless) && strchr(words + 1, ' ')[1];
}

static unsigned score_of(const char *words, const struct rule *rule)
{
    unsigned exact = import_rank(words, rule->exact),
             resort = import_rank(words, rule->last_resort);
    if (exact || resort)
        return exact ? EXACT - exact : LAST_RESORT - resort;
    return is_close(words, rule) ? CLOSE : 0;
}

struct match {
    int column; /* or -1 */
    unsigned score;
};

static struct match best_rule(const char *words, enum import_kind kind)
{
    struct match best = {-1, 0};
    for (size_t i = 0; i < G_N_ELEMENTS(rules); i++) {
        unsigned score = rules[i].kinds >> kind & 1 ? score_of(words, &rules[i]) : 0;
        if (score > best.score)
            best = (struct match){(int)rules[i].column, score};
    }
    return best;
}

enum import_column import_pasted_heading(const char *heading, bool *is_sure)
{
    g_autofree char *lower = g_utf8_strdown(heading, -1), *words = import_words(lower);
    struct match best = {IMPORT_COLUMN_COUNT, 0};
    for (const struct rule *rule = rules; rule < rules + G_N_ELEMENTS(rules); rule++) {
        bool applies = rule->kinds & (HOURS | PASTED) && rule->column > IMPORT_ID;
        if (applies && score_of(words, rule) > best.score)
            best = (struct match){(int)rule->column, score_of(words, rule)};
    }
    *is_sure = best.score >= CLOSE;
    return (enum import_column)best.column;
}

static const enum import_column pairs[][2] = {{IMPORT_CATEGORY, IMPORT_CATEGORY_2},
                                              {IMPORT_ENDORSED, IMPORT_ENDORSED_2},
                                              {IMPORT_UNTIL, IMPORT_UNTIL_2}};

/* "ECMH Category" and "Endorsed on 2" are about a second endorsement, "IMH-E Date" about the first. */
static struct match by_pair(const char *words)
{
    static const char *const tags[] = {" imh e ",  " ecmh e ",          " imh ", " ecmh ",
                                       " infant ", " early childhood ", " 1 ",   " 2 ",
                                       " 2nd ",    " second "};
    g_autoptr(GString) rest = g_string_new(words);
    for (size_t i = 0; i < G_N_ELEMENTS(tags); i++)
        (void)g_string_replace(rest, tags[i], " ", 0);
    if (rest->len == strlen(words))
        return (struct match){-1, 0};
    struct match match = best_rule(rest->str, IMPORT_ENDORSEMENTS);
    if (import_rank(rest->str, "date") || (rest->len == 1 && import_has_any(words, "imh|ecmh")))
        match = (struct match){rest->len > 1 ? IMPORT_ENDORSED : IMPORT_CATEGORY, CLOSE};
    for (size_t i = 0; i < G_N_ELEMENTS(pairs); i++) {
        if (match.column == (int)pairs[i][0])
            return (struct match){(int)pairs[i][import_has_any(words, "ecmh|early|2|2nd|second")],
                                  match.score};
    }
    return (struct match){-1, 0};
}

/* The meaning that an answer gives to the heading.  The answer "unused" has the score ANSWERED, but no column. */
static struct match by_answer(const char *heading, const struct import_answers *answers)
{
    const char *meaning = import_answer(answers->columns, heading);
    for (int i = 0; meaning && i < IMPORT_COLUMN_COUNT; i++)
        if (strcmp(import_column_meaning((enum import_column)i), meaning) == 0)
            return (struct match){i, ANSWERED};
    return (struct match){-1, meaning ? ANSWERED : 0};
}

/* ---- one row of headings ---- */

static bool has_heading(const struct wf_table *table, size_t row, const char *phrases)
{
    for (size_t index = 0; index < wf_table_cells(table, row); index++) {
        char plain[HEADING_MAX];
        import_plain(wf_table_cell(table, row, index), plain, sizeof plain);
        if (import_rank(plain, phrases))
            return true;
    }
    return false;
}

/* The meaning of a heading by its words.  `is_export` says that the list comes from a known program.  In a
 * membership program's export, the dates of renewal are the membership's.  In Stripe's, "id" is the payment's. */
static struct match by_words(const char *heading, enum import_kind kind, bool is_export)
{
    if (!*heading || strlen(heading) > HEADING_MAX)
        return (struct match){-1, 0};
    g_autofree char *words = import_words(heading);
    if (is_export && kind == IMPORT_ENDORSEMENTS && import_rank(words, "renewaldue|expirationdate"))
        return (struct match){IMPORT_MEMBER_UNTIL, EXACT};
    if (is_export && kind == IMPORT_PAYMENTS && import_rank(words, "id"))
        return (struct match){IMPORT_TITLE, EXACT};
    if (strchr(heading, '#') && import_rank(words, "member|membership"))
        return (struct match){IMPORT_ID, CLOSE};
    if (kind == IMPORT_ENDORSEMENTS && import_listing_heading(words) >= 0)
        return (struct match){import_listing_heading(words), CLOSE};
    struct match match = best_rule(words, kind);
    if (is_export && match.column == IMPORT_RENEWED)
        return (struct match){-1, 0};
    return match.score || kind != IMPORT_ENDORSEMENTS ? match : by_pair(words);
}

/* Whether the list has no date column (`index` is negative), or only the invoice's date. */
static bool is_date_replaceable(const struct wf_table *table, size_t header, int32_t index)
{
    g_autofree char *words =
        import_words(index < 0 ? "" : wf_table_cell(table, header, (size_t)index));
    return index < 0 || import_has_any(words, "invoice");
}

/* Uses the column "Paid" as the date or the amount if its first cell is one, and the list has no
 * other such column (or only the invoice's date). */
static void share_paid(const struct wf_table *table, size_t header, int32_t *columns)
{
    const char *cell = "";
    wf_date day = 0, other = 0;
    for (size_t row = header + 1; columns[IMPORT_PAID] >= 0 && !*cell && row < wf_table_rows(table);
         row++)
        cell = wf_table_cell(table, row, (size_t)columns[IMPORT_PAID]);
    enum bare_day_result read = bare_day(cell, WF_ORDER_UNKNOWN, &day, &other);
    if (is_date_replaceable(table, header, columns[IMPORT_DATE]) &&
        (read == BARE_DAY_GOOD || read == BARE_DAY_EITHER))
        columns[IMPORT_DATE] = columns[IMPORT_PAID];
    else if (columns[IMPORT_AMOUNT] < 0 && bare_hundredths(cell) > 100)
        columns[IMPORT_AMOUNT] = columns[IMPORT_PAID];
}

/* Drops columns that say nothing without another. */
static void drop_lone_columns(int32_t *columns)
{
    bool has_two = columns[IMPORT_CATEGORY] >= 0 && columns[IMPORT_CATEGORY_2] >= 0;
    for (size_t i = 0; !has_two && i < G_N_ELEMENTS(pairs); i++) {
        if (columns[pairs[i][0]] < 0)
            columns[pairs[i][0]] = columns[pairs[i][1]];
        columns[pairs[i][1]] = -1;
    }
    for (int column = IMPORT_STREET_2; columns[IMPORT_STREET] < 0 && column <= IMPORT_ZIP; column++)
        columns[column] = -1;
    if (columns[IMPORT_NAME] < 0 && (columns[IMPORT_FIRST] < 0 || columns[IMPORT_LAST] < 0))
        columns[IMPORT_FIRST] = columns[IMPORT_LAST] = -1;
}

/* Gives each meaning its best heading, and returns how good a header the row is: ALL_NEEDED, or else the number of
 * meanings found.  If two headings fit a date, an amount, or the endorsement equally well, that meaning gets no
 * column and is set in `undecided`, so that someone has to choose. */
static unsigned name_columns(const struct wf_table *table, const struct import_answers *answers,
                             struct import_list *list)
{
    const uint64_t facts = BIT(CATEGORY) | BIT(ENDORSED) | BIT(DATE) | BIT(UNTIL) | BIT(AMOUNT);
    bool is_export = has_heading(table, list->header,
                                 answers->kind == IMPORT_PAYMENTS
                                     ? "createdutc|createddateutc|amountrefunded"
                                     : "renewaldatelastchanged|membershiplevel|profileid|namelast");
    unsigned scores[IMPORT_COLUMN_COUNT] = {0}, found = 0;
    uint64_t tied = 0;
    list->is_of_meeting =
        answers->kind == IMPORT_HOURS && has_heading(table, list->header, "nameoriginalname");
    memset(list->columns, -1, sizeof list->columns);
    for (size_t index = 0; index < wf_table_cells(table, list->header); index++) {
        const char *heading = wf_table_cell(table, list->header, index);
        struct match match = by_answer(heading, answers);
        match = match.score ? match : by_words(heading, answers->kind, is_export);
        if (match.column < 0 || match.score < scores[match.column])
            continue;
        uint64_t bit = (uint64_t)1 << match.column;
        found += scores[match.column] == 0;
        tied = match.score == scores[match.column] && match.score < ANSWERED ? tied | bit
                                                                             : tied & ~bit;
        if (match.score > scores[match.column])
            list->columns[match.column] = (int32_t)index;
        scores[match.column] = match.score;
    }
    if (answers->kind == IMPORT_PAYMENTS)
        share_paid(table, list->header, list->columns);
    drop_lone_columns(list->columns);
    list->undecided = 0;
    bool is_whole = import_column_missing(list, answers->kind) == IMPORT_COLUMN_COUNT;
    list->undecided = tied & facts;
    for (int column = 0; column < IMPORT_COLUMN_COUNT; column++)
        list->columns[column] = list->undecided >> column & 1 ? -1 : list->columns[column];
    return is_whole ? ALL_NEEDED : found;
}

/* ---- a column whose heading is unknown ---- */

static bool looks_like(enum import_column column, const char *cell)
{
    struct import_named named;
    wf_date day = 0, other = 0;
    if (column == IMPORT_EMAIL) {
        g_autofree char *address = wf_email_read(cell);
        return wf_email_is_valid(address);
    }
    if (column == IMPORT_AMOUNT)
        return g_regex_match_simple("^\\$ ?[0-9,.]+$|^[0-9,]+\\.[0-9][0-9]$", cell, 0, 0);
    import_endorsements_read(cell, &named);
    bool is_category = named.count > 0 && !*named.rest && !g_ascii_isdigit(*cell);
    if (column == IMPORT_CATEGORY)
        return is_category;
    if (column == IMPORT_NAME)
        return !is_category &&
               g_regex_match_simple("^\\p{Lu}[^0-9@]* \\p{Lu}[^0-9@]*$", cell, 0, 0);
    enum bare_day_result read = bare_day(cell, WF_ORDER_UNKNOWN, &day, &other);
    return strpbrk(cell, "-/ ") && (read == BARE_DAY_GOOD || read == BARE_DAY_EITHER);
}

/* Whether over two thirds of the column's first cells look like `column`. If the heading looks so
 * too, it is really a row of data, and taking it as a heading would lose that row. */
static bool cells_look_like(const struct wf_table *table, const struct import_list *list,
                            size_t index, enum import_column column)
{
    size_t filled = 0, fitting = 0, end = MIN(wf_table_rows(table), list->header + LOOKED_AT);
    for (size_t row = list->header + 1; row < end; row++) {
        filled += *wf_table_cell(table, row, index) != '\0';
        fitting += looks_like(column, wf_table_cell(table, row, index));
    }
    return 3 * fitting > 2 * filled &&
           (column == IMPORT_NAME ||
            !looks_like(column, wf_table_cell(table, list->header, index)));
}

/* Takes the one column with an unknown heading whose cells fit.  False: there is none, or there are several. */
static bool find_by_cells(const struct wf_table *table, const struct import_answers *answers,
                          struct import_list *list, enum import_column column)
{
    size_t count = 0, found = 0;
    for (size_t index = 0; index < wf_table_cells(table, list->header); index++) {
        const char *heading = wf_table_cell(table, list->header, index);
        if (by_answer(heading, answers).score || by_words(heading, answers->kind, false).score ||
            import_heading_rules_out_guess(heading, answers->kind) ||
            !cells_look_like(table, list, index, column))
            continue;
        found = index;
        count++;
    }
    if (count != 1 || list->undecided >> column & 1)
        return false;
    list->columns[column] = (int32_t)found;
    if (!answers->positions || answers->positions[column] == (int32_t)found)
        import_remark(list, 0,
                      import_format_text(
                          list, TEXT_BY_CELLS, {"column", import_column_title(table, list, found)},
                          {"meaning", column == IMPORT_ENDORSED ? TEXT_ENDORSED_DATE
                                      : column == IMPORT_UNTIL  ? TEXT_MEMBERSHIP_DATE
                                                                : import_column_meaning(column)}))
            ->change = IMPORT_BY_COLUMNS;
    return true;
}

/* Besides the email address, only a column that the list cannot do without is looked for. */
static void find_all_by_cells(const struct wf_table *table, const struct import_answers *answers,
                              struct import_list *list)
{
    enum import_column missing = IMPORT_COLUMN_COUNT;
    if (import_column_missing(list, answers->kind) == IMPORT_NAME)
        (void)find_by_cells(table, answers, list, IMPORT_NAME);
    if (list->columns[IMPORT_EMAIL] < 0)
        (void)find_by_cells(table, answers, list, IMPORT_EMAIL);
    do
        missing = import_column_missing(list, answers->kind);
    while (missing < IMPORT_COLUMN_COUNT && find_by_cells(table, answers, list, missing));
}

/* ---- the sheet ---- */

static unsigned find_header(const struct wf_table *table, const struct import_answers *answers,
                            struct import_list *list)
{
    struct import_list tried = {0};
    unsigned best = 0;
    list->header = list->undecided = 0;
    memset(list->columns, -1, sizeof list->columns);
    for (; tried.header < MIN(wf_table_rows(table), LOOKED_AT) && best < ALL_NEEDED;
         tried.header++) {
        unsigned score = name_columns(table, answers, &tried);
        if (score <= best)
            continue;
        best = score;
        list->header = tried.header;
        list->undecided = tried.undecided;
        list->is_of_meeting = tried.is_of_meeting;
        memcpy(list->columns, tried.columns, sizeof tried.columns);
    }
    return best;
}

/* The first visible sheet that has all needed columns, or else the one that has most. */
static int choose_sheet(struct wf_table *table, const struct import_answers *answers,
                        struct import_list *list, struct wf_error *error)
{
    size_t chosen = wf_table_chosen(table);
    unsigned best = 0;
    for (size_t i = 0; i < wf_table_sheets(table); i++) {
        const struct wf_table_sheet *sheet = wf_table_sheet(table, i);
        if (answers->sheet && *answers->sheet) {
            if (g_ascii_strcasecmp(answers->sheet, sheet->name) != 0 || !sheet->rows)
                continue;
            wf_table_choose(table, i);
            return 0;
        }
        if (sheet->is_hidden || sheet->rows < 2 || i >= LOOKED_AT || best > 2 * ALL_NEEDED)
            continue;
        wf_table_choose(table, i);
        /* The score is doubled, so that a name that is not outdated only breaks a tie. */
        unsigned score = 2 * find_header(table, answers, list);
        score += score > 0 && !import_is_outdated(sheet->name);
        chosen = score > best ? i : chosen;
        best = MAX(best, score);
    }
    wf_table_choose(table, chosen);
    return answers->sheet && *answers->sheet ? wf_fail(error, WF_CONFIG, "%s", TEXT_NO_SHEET) : 0;
}

static int check_answers(const struct import_answers *answers, struct wf_error *error)
{
    for (guint i = 0; answers->columns && i < answers->columns->len; i++) {
        const char *answer = answers->columns->pdata[i], *equals = strrchr(answer, '=');
        bool known = equals && strcmp(equals + 1, "unused") == 0;
        for (int c = 0; equals && c < IMPORT_COLUMN_COUNT; c++)
            known =
                known || (import_column_is_of((enum import_column)c, answers->kind) &&
                          strcmp(import_column_meaning((enum import_column)c), equals + 1) == 0);
        if (!known)
            return wf_fail(error, WF_CONFIG, "%s", TEXT_BAD_MEANING);
    }
    return 0;
}

/* Takes the header row that an answer names, or else a row whose headings an earlier import had, or else the guess
 * of find_header(). */
static int choose_header(const struct wf_table *table, const struct import_answers *answers,
                         struct import_list *list, struct wf_error *error)
{
    const char *chosen = import_answer(answers->readings, IMPORT_HEADINGS);
    (void)find_header(table, answers, list);
    for (size_t row = 0; row < wf_table_rows(table) && (chosen || row < LOOKED_AT); row++) {
        if (chosen ? wf_table_row_number(table, row) != g_ascii_strtoull(chosen, NULL, 10)
                   : !import_layout_knows(table, answers, row))
            continue;
        list->header = row;
        (void)name_columns(table, answers, list);
        return 0;
    }
    return chosen ? wf_fail(error, WF_CONFIG, "%s", TEXT_NO_SUCH_ROW) : 0;
}

int import_columns_find(struct wf_table *table, const struct import_answers *answers,
                        struct import_list *list, struct wf_error *error)
{
    int result = check_answers(answers, error) || choose_sheet(table, answers, list, error);
    result |= choose_header(table, answers, list, error) != 0;
    find_all_by_cells(table, answers, list);
    import_layout_begin(table, answers, list);
    enum import_column missing = import_column_missing(list, answers->kind);
    if (result || missing == IMPORT_COLUMN_COUNT)
        return -result;
    const char *meaning = import_column_meaning(missing);
    return wf_fail(
        error, WF_INVALID, "%s",
        import_format_text(list, list->undecided >> missing & 1 ? TEXT_TWO_COLUMNS : TEXT_NO_COLUMN,
                           {"column", missing == IMPORT_ENDORSED ? TEXT_ENDORSED_DATE : meaning},
                           {"meaning", meaning}));
}
