#include "import_list.h"

#include "wf_locale.h"
#include "wf_validate.h"

#include "endorse/v1/events.pb-c.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "import_row_texts.def"

/* What is known of the whole list before its rows are read. */
struct reading {
    const struct wf_table *table;
    const struct import_answers *answers;
    struct import_list *list;
    int dates;           /* the order of month and day, as answered or as other rows show */
    bool is_last_first;  /* most names are "Sample, Blake" */
    GHashTable *persons; /* key of a person and endorsement -> struct import_row's place + 1 */
    GHashTable *emails;  /* -> first name seen with it */
};

/* ---- answers and questions ---- */

const char *import_answer(const GPtrArray *answers, const char *about)
{
    for (guint i = 0; answers && i < answers->len; i++) {
        const char *answer = answers->pdata[i], *equals = strrchr(answer, '=');
        if (equals && strlen(about) == (size_t)(equals - answer) &&
            g_ascii_strncasecmp(answer, about, strlen(about)) == 0)
            return equals + 1;
    }
    return NULL;
}

const char *import_row_answer(const GPtrArray *answers, unsigned row)
{
    char number[24];
    (void)snprintf(number, sizeof number, "%u", row);
    return import_answer(answers, number);
}

const char *import_say_values(struct import_list *list, const char *text,
                              const struct wf_value *values, size_t count)
{
    struct wf_buffer said = {0};
    wf_say_values(&said, text, values, count);
    const char *kept = g_string_chunk_insert_const(list->texts, wf_buffer_string(&said));
    wf_buffer_fini(&said);
    return kept;
}

static bool is_listed(const char *rows, unsigned number)
{
    for (const char *at = rows; at && *at;) {
        char *end = NULL;
        if (strtoul(at, &end, 10) == number && end != at)
            return true;
        at = end == at ? at + 1 : end;
    }
    return false;
}

void import_list_ask(struct import_list *list, struct import_row *row, const char *code,
                     const char *option, const char *text)
{
    struct import_question question = {.row = row->number,
                                       .code = code,
                                       .text = g_string_chunk_insert(list->texts, text),
                                       .option = g_string_chunk_insert(list->texts, option)};
    g_array_append_val(list->questions, question);
    row->questions++;
}

void import_list_about(struct import_list *list, enum import_column column, const char *cell)
{
    struct import_question *last =
        &g_array_index(list->questions, struct import_question, list->questions->len - 1);
    last->column = column;
    last->cell = cell;
}

void import_leave_out(struct import_row *row, const char *why)
{
    if (!row->is_left_out)
        row->why = why;
    row->is_left_out = true;
}

/* ---- the list as a whole ---- */

static const char *cell(const struct reading *reading, size_t row, enum import_column column)
{
    int32_t place = reading->list->columns[column];
    char about[48];
    (void)snprintf(about, sizeof about, "%u %s", wf_table_row_number(reading->table, row),
                   import_column_meaning(column));
    const char *corrected = import_answer(reading->answers->cells, about);
    if (corrected)
        return corrected;
    return place < 0 ? "" : wf_table_cell(reading->table, row, (size_t)place);
}

static void ask_about(const struct reading *reading, struct import_row *row,
                      enum import_column column, const char *code, const char *option,
                      const char *text)
{
    import_list_ask(reading->list, row, code, option, text);
    import_list_about(reading->list, column, cell(reading, row->place, column));
}

/* A date that can be read only one way settles the order for all, unless another contradicts it. */
static void look_at_dates(struct reading *reading)
{
    bool seen[3] = {false};
    for (size_t row = reading->list->header + 1; row < wf_table_rows(reading->table); row++)
        for (int column = IMPORT_ENDORSED; column <= IMPORT_UNTIL; column++) {
            const char *text = cell(reading, row, (enum import_column)column);
            wf_date day = 0, other = 0;
            if (!strchr(text, '/') ||
                import_day_read(text, IMPORT_DATES_UNKNOWN, &day, &other) != IMPORT_DAY_GOOD ||
                strspn(text, "0123456789") == 4)
                continue;
            wf_date month_first = 0;
            bool is_month_first =
                import_day_read(text, IMPORT_MONTH_FIRST, &month_first, &other) == IMPORT_DAY_GOOD;
            bool is_day_first =
                import_day_read(text, IMPORT_DAY_FIRST, &month_first, &other) == IMPORT_DAY_GOOD;
            if (is_month_first != is_day_first)
                seen[is_month_first ? IMPORT_MONTH_FIRST : IMPORT_DAY_FIRST] = true;
        }
    reading->dates = reading->answers->dates;
    if (reading->dates == IMPORT_DATES_UNKNOWN &&
        seen[IMPORT_MONTH_FIRST] != seen[IMPORT_DAY_FIRST])
        reading->dates = seen[IMPORT_MONTH_FIRST] ? IMPORT_MONTH_FIRST : IMPORT_DAY_FIRST;
}

/* "Sample, Blake" in most rows; in a few it is "Blake Sample, LCSW". */
static void look_at_names(struct reading *reading)
{
    size_t names = 0, commas = 0;
    for (size_t row = reading->list->header + 1; row < wf_table_rows(reading->table); row++) {
        const char *name = cell(reading, row, IMPORT_NAME);
        names += *name != '\0';
        commas += strstr(name, ", ") != NULL;
    }
    reading->is_last_first = names && commas * 5 > names * 4;
}

/* ---- one row ---- */

static const char *read_name(const struct reading *reading, size_t row)
{
    const char *name = cell(reading, row, IMPORT_NAME);
    const char *first = cell(reading, row, IMPORT_FIRST), *last = cell(reading, row, IMPORT_LAST);
    const char *comma = strstr(name, ", ");
    char text[WF_TABLE_CELL_MAX];
    if (*last)
        (void)snprintf(text, sizeof text, "%.200s%s%.200s", first, *first ? " " : "", last);
    else if (reading->is_last_first && comma)
        (void)snprintf(text, sizeof text, "%.200s %.*s", comma + 2, (int)(comma - name), name);
    else
        (void)snprintf(text, sizeof text, "%s", name);
    return g_string_chunk_insert_const(reading->list->texts, text);
}

/* True for a total row, a header repeated on each page, or a comment. */
static bool is_no_person(const struct reading *reading, size_t row, const char *name)
{
    static const char *const totals[] = {"total", "sum", "count", "grandtotal", "subtotal"};
    char plain[200];
    size_t filled = 0;
    for (size_t i = 0; i < wf_table_cells(reading->table, row); i++)
        filled += *wf_table_cell(reading->table, row, i) != '\0';
    if (filled < 2 || (*cell(reading, row, IMPORT_CATEGORY) &&
                       strcmp(cell(reading, row, IMPORT_CATEGORY),
                              cell(reading, reading->list->header, IMPORT_CATEGORY)) == 0))
        return true;
    import_plain(wf_table_cell(reading->table, row, 0), plain, sizeof plain);
    for (size_t i = 0; i < sizeof totals / sizeof *totals; i++) {
        size_t length = strlen(totals[i]);
        if (strncmp(plain, totals[i], length) == 0 &&
            strspn(plain + length, "0123456789") == strlen(plain + length) &&
            !*cell(reading, row, IMPORT_EMAIL) && !*cell(reading, row, IMPORT_ENDORSED))
            return true;
    }
    return !*name && !*cell(reading, row, IMPORT_DATE) && !*cell(reading, row, IMPORT_EMAIL) &&
           !*cell(reading, row, IMPORT_ENDORSED);
}

static void read_category(const struct reading *reading, size_t at, struct import_row *row)
{
    const char *text = cell(reading, at, IMPORT_CATEGORY);
    const char *meant = import_answer(reading->answers->readings, text);
    int32_t other = 0, line = 0;
    char option[200];
    import_category(meant ? meant : text, &row->category, &row->age_line);
    if (meant && !row->age_line)
        import_category(text, &other, &row->age_line);
    if (*cell(reading, at, IMPORT_AGE_LINE)) {
        const char *ages = cell(reading, at, IMPORT_AGE_LINE);
        import_category(ages, &other, &line);
        if (!line && *ages == '0')
            line = ENDORSE__V1__AGE_LINE__IMH;
        if (!line && *ages == '3')
            line = ENDORSE__V1__AGE_LINE__ECMH;
        row->age_line = line ? line : row->age_line;
    }
    if (!row->age_line)
        row->age_line = reading->answers->age_line;
    (void)snprintf(option, sizeof option, "--read \"%.80s=%s", text,
                   row->category < 0 ? "IMHM-C\" (or -P, -RF)" : "IFA\" (or IFS, IMHS, ...)");
    if (row->category < 0)
        ask_about(reading, row, IMPORT_CATEGORY, "which-mentor", option,
                  import_say(reading->list, TEXT_WHICH_MENTOR, {"text", text}));
    else if (!row->category)
        ask_about(reading, row, IMPORT_CATEGORY, "endorsement-unknown", option,
                  *text ? import_say(reading->list, TEXT_WHICH_ENDORSEMENT, {"text", text})
                        : TEXT_NO_ENDORSEMENT);
    else if (!row->age_line)
        import_list_ask(reading->list, row, "which-ages", "--ages infant (or early-childhood)",
                        import_say(reading->list, TEXT_WHICH_AGES, {"text", text}));
}

static const char *correct_or_skip(const struct reading *reading, const struct import_row *row)
{
    char option[32];
    (void)snprintf(option, sizeof option, "--leave-out %u", row->number);
    return import_say(reading->list, TEXT_CORRECT_OR, {"option", option});
}

static const char *date_name(const struct reading *reading, enum import_column column)
{
    if (reading->answers->kind == IMPORT_ENDORSEMENTS)
        return column == IMPORT_UNTIL ? TEXT_RENEWAL_DATE : TEXT_ENDORSED_DATE;
    return column == IMPORT_UNTIL ? TEXT_END_DATE : TEXT_PLAIN_DATE;
}

static void read_day(const struct reading *reading, size_t at, enum import_column column,
                     struct import_row *row, wf_date *day)
{
    const char *text = cell(reading, at, column);
    const char *what = date_name(reading, column);
    wf_date other = 0;
    const char *leave = correct_or_skip(reading, row);
    switch (import_day_read(text, reading->dates, day, &other)) {
    case IMPORT_DAY_GOOD:
        break;
    case IMPORT_DAY_EITHER:
        import_list_ask(
            reading->list, row, "month-or-day-first", "--dates month-first (or day-first)",
            import_say(reading->list, TEXT_WHICH_DATE, {"column", what}, {"text", text},
                       {"first", wf_day("en-US", *day)}, {"second", wf_day("en-US", other)}));
        break;
    case IMPORT_DAY_NONE:
        *day = column == IMPORT_UNTIL ? reading->answers->until : 0;
        if (!*day)
            ask_about(reading, row, column, "day-missing",
                      column == IMPORT_UNTIL ? "--renewed-until YYYY-MM-DD" : leave,
                      import_say(reading->list, TEXT_NO_DATE, {"column", what}));
        break;
    case IMPORT_DAY_WRONG:
        ask_about(reading, row, column, "no-such-day", leave,
                  import_say(reading->list, TEXT_BAD_DATE, {"column", what}, {"text", text}));
        break;
    }
}

static void judge_days(const struct reading *reading, struct import_row *row)
{
    char until[WF_DATE_TEXT];
    const char *leave = correct_or_skip(reading, row);
    wf_date_format(row->until, until);
    if (row->questions)
        return; /* the open questions come first */
    if (row->endorsed > reading->answers->today || row->endorsed < 3653 /* 1980 */)
        ask_about(reading, row, IMPORT_ENDORSED, "day-implausible", leave,
                  row->endorsed < 3653 ? TEXT_TOO_EARLY : TEXT_IN_FUTURE);
    else if (row->until <= row->endorsed)
        ask_about(reading, row, IMPORT_UNTIL, "days-reversed", leave,
                  import_say(reading->list, TEXT_REVERSED, {"date", until}));
    else if (row->until < reading->answers->today &&
             reading->answers->passed == IMPORT_PASSED_LEAVE)
        import_leave_out(row, TEXT_OUT_PASSED);
    else if (row->until < reading->answers->today && !reading->answers->passed)
        import_list_ask(reading->list, row, "day-passed", "--passed import (or leave-out)",
                        import_say(reading->list, TEXT_PASSED, {"date", until}));
}

/* ---- who is who ---- */

static const char *person_key(const struct reading *reading, const struct import_row *row)
{
    char bare[200], name[200], email[260], key[500];
    import_name_bare(row->name, bare, sizeof bare);
    import_plain(bare, name, sizeof name);
    (void)snprintf(email, sizeof email, "%.254s", row->email);
    for (char *at = email; *at; at++)
        *at = g_ascii_tolower(*at);
    (void)snprintf(key, sizeof key, "%s%s", *row->given_id ? row->given_id : email,
                   *row->given_id ? "" : name);
    return g_string_chunk_insert_const(reading->list->texts, key);
}

static void judge_person(struct reading *reading, struct import_row *row)
{
    char leave[80], key[600];
    if (*row->given_id && !wf_id_is_valid(row->given_id))
        ask_about(reading, row, IMPORT_ID, "id-invalid", TEXT_CORRECT_CELL,
                  import_say(reading->list, TEXT_BAD_ID, {"text", row->given_id}));
    if (*row->email && !wf_email_is_valid(row->email))
        ask_about(reading, row, IMPORT_EMAIL, "email-invalid", TEXT_CORRECT_CELL,
                  import_say(reading->list, TEXT_BAD_EMAIL, {"text", row->email}));
    (void)snprintf(key, sizeof key, "%d.%d.%s", row->category, row->age_line,
                   person_key(reading, row));
    size_t before = GPOINTER_TO_SIZE(g_hash_table_lookup(reading->persons, key));
    if (!before) {
        (void)g_hash_table_insert(reading->persons, g_strdup(key),
                                  GSIZE_TO_POINTER(reading->list->rows->len + 1));
        return;
    }
    const struct import_row *first =
        &g_array_index(reading->list->rows, struct import_row, before - 1);
    (void)snprintf(leave, sizeof leave, "--leave-out %u (or %u)", row->number, first->number);
    row->same_as = first->number;
    if (first->endorsed == row->endorsed && first->until == row->until)
        import_leave_out(row, TEXT_OUT_REPEATED);
    else if (!first->is_left_out)
        import_list_ask(reading->list, row, "twice", leave,
                        import_say(reading->list, TEXT_TWICE, {"row", wf_number(first->number)}));
}

/* An address that two names share: two people, or one whose name was written twice? */
static void judge_address(struct reading *reading, struct import_row *row)
{
    char email[260], one[200], other[200];
    if (!*row->email || *row->given_id)
        return;
    import_plain(row->email, email, sizeof email);
    const char *name = g_hash_table_lookup(reading->emails, email);
    if (!name) {
        (void)g_hash_table_insert(reading->emails, g_strdup(email), (gpointer)(uintptr_t)row->name);
        return;
    }
    import_plain(name, one, sizeof one);
    import_plain(row->name, other, sizeof other);
    const char *answer = import_row_answer(reading->answers->sharings, row->number);
    if (strcmp(one, other) == 0 || reading->answers->shared == IMPORT_SHARED_TWO ||
        g_strcmp0(answer, "two") == 0)
        return;
    if (reading->answers->shared == IMPORT_SHARED_ONE || g_strcmp0(answer, "one") == 0)
        row->name = name;
    else
        import_list_ask(reading->list, row, "address-shared", "--shared-address one (or two)",
                        import_say(reading->list, TEXT_SHARED, {"name", name}));
}

/* ---- memberships, payments, and hours ---- */

static void read_amount(const struct reading *reading, struct import_row *row)
{
    const char *text = cell(reading, row->place, IMPORT_AMOUNT);
    read_day(reading, row->place, IMPORT_DATE, row, &row->on);
    row->until = row->on;
    if (*cell(reading, row->place, IMPORT_UNTIL))
        read_day(reading, row->place, IMPORT_UNTIL, row, &row->until);
    if (!row->questions && row->until < row->on)
        ask_about(reading, row, IMPORT_UNTIL, "days-reversed", TEXT_CORRECT_CELL,
                  TEXT_FACT_REVERSED);
    if (!row->questions && row->until > reading->answers->today)
        ask_about(reading, row, row->on > reading->answers->today ? IMPORT_DATE : IMPORT_UNTIL,
                  "day-implausible", TEXT_CORRECT_CELL, TEXT_FACT_IN_FUTURE);
    row->hundredths = import_hundredths(text);
    if (!row->hundredths)
        ask_about(reading, row, IMPORT_AMOUNT, "number-invalid", TEXT_CORRECT_CELL,
                  import_say(reading->list, TEXT_BAD_NUMBER, {"text", text}));
}

static void read_topic(const struct reading *reading, struct import_row *row)
{
    const char *text = cell(reading, row->place, IMPORT_TOPIC);
    const char *meant = import_answer(reading->answers->readings, text);
    row->topic = import_topic_read(meant ? meant : text);
    if (!row->topic)
        ask_about(reading, row, IMPORT_TOPIC, "topic-unknown", TEXT_CORRECT_CELL,
                  import_say(reading->list, TEXT_BAD_TOPIC, {"text", text}));
    if (row->topic >= IMPORT_SUPERVISION)
        row->provider = cell(reading, row->place, IMPORT_PROVIDER);
}

/* Takes the key, and returns how often it came before. */
static unsigned count_seen(struct reading *reading, char *key)
{
    unsigned before = GPOINTER_TO_UINT(g_hash_table_lookup(reading->persons, key));
    (void)g_hash_table_insert(reading->persons, key, GUINT_TO_POINTER(before + 1));
    return before;
}

/* Two rows with the same facts both count if any cell differs, such as the title of a training. */
static void read_fact(struct reading *reading, struct import_row *row)
{
    GString *cells = g_string_new(NULL);
    if (reading->answers->kind == IMPORT_MEMBERSHIPS)
        read_day(reading, row->place, IMPORT_UNTIL, row, &row->until);
    else
        read_amount(reading, row);
    if (reading->answers->kind == IMPORT_HOURS)
        read_topic(reading, row);
    for (size_t i = 0; i < wf_table_cells(reading->table, row->place); i++)
        g_string_append_printf(cells, "\t%s", wf_table_cell(reading->table, row->place, i));
    if (count_seen(reading, g_string_free(cells, FALSE)) > 0)
        import_leave_out(row, TEXT_OUT_REPEATED);
}

static void read_row(struct reading *reading, size_t at)
{
    struct import_row row = {.number = wf_table_row_number(reading->table, at),
                             .name = read_name(reading, at),
                             .email = cell(reading, at, IMPORT_EMAIL),
                             .given_id = cell(reading, at, IMPORT_ID),
                             .place = at,
                             .phone = "",
                             .postal = "",
                             .title = "",
                             .provider = "",
                             .why = ""};
    if (is_no_person(reading, at, row.name))
        return;
    if (is_listed(reading->answers->left_out, row.number))
        import_leave_out(&row, TEXT_OUT_ASKED);
    else if (wf_table_has_mark(reading->table, at, WF_TABLE_HIDDEN))
        import_leave_out(&row, TEXT_OUT_HIDDEN);
    else if (!*row.name)
        import_leave_out(&row, TEXT_OUT_NAMELESS);
    if (!row.is_left_out && reading->answers->kind != IMPORT_ENDORSEMENTS) {
        read_fact(reading, &row);
    } else if (!row.is_left_out) {
        judge_address(reading, &row);
        read_category(reading, at, &row);
        read_day(reading, at, IMPORT_ENDORSED, &row, &row.endorsed);
        read_day(reading, at, IMPORT_UNTIL, &row, &row.until);
        judge_days(reading, &row);
        if (!row.is_left_out)
            judge_person(reading, &row);
    }
    g_array_append_val(reading->list->rows, row);
}

int import_list_read(const struct wf_table *table, const struct import_answers *answers,
                     struct import_list *list, struct wf_error *error)
{
    *list =
        (struct import_list){.rows = g_array_new(FALSE, FALSE, sizeof(struct import_row)),
                             .questions = g_array_new(FALSE, FALSE, sizeof(struct import_question)),
                             .texts = g_string_chunk_new(16 * 1024)};
    struct reading reading = {.table = table, .answers = answers, .list = list};
    if (import_columns_find(table, answers, list, error)) {
        import_list_free(list);
        return -1;
    }
    reading.persons = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    reading.emails = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    look_at_dates(&reading);
    look_at_names(&reading);
    for (size_t row = list->header + 1; row < wf_table_rows(table); row++)
        read_row(&reading, row);
    g_hash_table_destroy(reading.persons);
    g_hash_table_destroy(reading.emails);
    return 0;
}

void import_list_free(struct import_list *list)
{
    if (!list->rows)
        return;
    (void)g_array_free(list->rows, TRUE);
    (void)g_array_free(list->questions, TRUE);
    g_string_chunk_free(list->texts);
    list->rows = list->questions = NULL;
    list->texts = NULL;
}
