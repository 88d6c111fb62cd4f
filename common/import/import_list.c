/* Reads an association's spreadsheet into rows to import, questions for the coordinator, and remarks on what was
 * assumed or skipped.  The code in matching/ later compares the rows with what is on record.  import_list_read() finds
 * the columns, lets each "survey" look over the whole list, reads the rows one by one, and ends with the checks that
 * span rows.
 *
 * After each round of answers, the whole list is read again.  So import_choose() either returns the answer or adds the
 * question to the row, and a row with an open question is not imported. */
#include "import_reading.h"

#include "import_spelling.h"
#include "wf_card.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "import_reading_texts.def"
#include "import_row_texts.def"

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

const char *import_format_values(struct import_list *list, const char *text,
                                 const struct wf_value *values, size_t count)
{
    struct wf_buffer formatted = {0};
    wf_format_values(&formatted, text, values, count);
    const char *kept = g_string_chunk_insert_const(list->texts, wf_buffer_string(&formatted));
    wf_buffer_fini(&formatted);
    return kept;
}

struct import_question *import_last_question(const struct import_list *list)
{
    return &g_array_index(list->questions, struct import_question, list->questions->len - 1);
}

void import_list_ask(struct import_list *list, struct import_row *row, const char *code,
                     const char *option, const char *text)
{
    if (row->whose.has_died)
        text = import_format_text(list, TEXT_ABOUT_DEAD, {"question", text});
    struct import_question question = {.row = row->number,
                                       .category = row->category,
                                       .age_line = row->age_line,
                                       .code = code,
                                       .text = g_string_chunk_insert(list->texts, text),
                                       .option = g_string_chunk_insert(list->texts, option)};
    g_array_append_val(list->questions, question);
    row->questions++;
}

void import_list_about(struct import_list *list, enum import_column column, const char *cell)
{
    import_last_question(list)->column = column;
    import_last_question(list)->cell = cell;
}

void import_leave_out(struct import_row *row, const char *why)
{
    if (!row->is_left_out)
        row->why = why;
    row->is_left_out = true;
}

const struct import_row *import_question_row(const struct import_list *list,
                                             const struct import_question *question)
{
    guint low = 0;
    for (guint high = list->rows->len; low < high;) {
        guint middle = (low + high) / 2;
        if (import_row_at(list, middle)->number < question->row)
            low = middle + 1;
        else
            high = middle;
    }
    const struct import_row *found = NULL;
    for (; low < list->rows->len && import_row_at(list, low)->number == question->row; low++) {
        const struct import_row *row = import_row_at(list, low);
        bool is_meant = row->category == question->category && row->age_line == question->age_line;
        if (row->questions && !row->is_left_out && (!found || is_meant))
            found = row;
    }
    return found;
}

static const char *scope_of(const struct import_question *question)
{
    return question->scope ? question->scope : question->code;
}

const char *import_question_key(const struct import_list *list,
                                const struct import_question *question)
{
    g_autofree char *key = g_strconcat(scope_of(question), "/", question->about, NULL);
    return g_string_chunk_insert_const(list->texts, key);
}

bool import_question_is_of_file(const struct import_question *question)
{
    return g_strv_contains((const char *const[]){"whole-list", "column-unclear", "unit-unclear",
                                                 "month-or-day-first", IMPORT_SPELLING, NULL},
                           scope_of(question));
}

const char *import_answer_for(const struct import_reading *reading, const char *scope,
                              const char *about)
{
    if (g_hash_table_size(reading->meanings) == 0)
        return NULL;
    g_autofree char *written = g_strconcat(scope, "/", about, NULL),
                    *key = g_ascii_strdown(written, -1);
    const char *answer = g_hash_table_lookup(reading->meanings, key);
    /* An answer may also be given under `about` alone, without its scope. */
    return answer ? answer : g_hash_table_lookup(reading->meanings, key + strlen(scope) + 1);
}

const char *import_locale_of(const struct import_reading *reading)
{
    return reading->answers->policy ? reading->answers->policy->locale : "en-US";
}

bool import_is_left_out(const struct import_reading *reading, unsigned row)
{
    return g_hash_table_contains(reading->left_out, GUINT_TO_POINTER(row));
}

const char *import_shape(const struct import_reading *reading, const char *heading,
                         const char *shape)
{
    return import_format_text(reading->list, "{{heading}}: {{shape}}", {"heading", heading},
                              {"shape", shape});
}

/* Each run of digits in the cell becomes "#", so that "Owes $15" and "Owes $20" share one key.  A cell of one or two
 * characters is a code, so its digits stay.  A cell that says "empty" or "date" is quoted, so that its key differs
 * from that of the shape. */
const char *import_form(const struct import_reading *reading, const char *heading, const char *cell)
{
    static const char *const shapes[] = {"empty", "words", "date", "email", "year", "month"};
    for (size_t i = 0; i < G_N_ELEMENTS(shapes); i++) {
        if (g_ascii_strcasecmp(cell, shapes[i]) == 0)
            return import_shape(reading, heading,
                                import_format_text(reading->list, "'{{cell}}'", {"cell", cell}));
    }
    g_autoptr(GString) form = g_string_new(heading);
    (void)g_string_append(form, *cell ? ": " : ": empty");
    for (const char *at = import_short(reading->list, cell, 200); *at; at++) {
        if (!g_ascii_isdigit(*at) || strnlen(cell, 3) < 3)
            (void)g_string_append_c(form, *at);
        else if (!g_ascii_isdigit(at[1]))
            (void)g_string_append_c(form, '#');
    }
    return g_string_chunk_insert_const(reading->list->texts, form->str);
}

void import_ask_for_all(const struct import_reading *reading, const char *scope, const char *about,
                        const char *answers)
{
    struct import_question *question = import_last_question(reading->list);
    question->scope = scope;
    question->about = about;
    question->option = import_format_text(reading->list, "--read \"{{key}}={{answers}}",
                                          {"key", import_question_key(reading->list, question)},
                                          {"answers", answers});
}

const char *import_choose(const struct import_reading *reading, struct import_row *row,
                          const struct import_question *question)
{
    const char *answer = import_answer_for(reading, scope_of(question), question->about);
    answer = answer ? answer : import_recall(reading, question);
    if (g_strcmp0(answer, IMPORT_LEAVE_OUT) == 0) {
        import_leave_out(row, TEXT_OUT_ASKED);
        return NULL;
    }
    for (size_t i = 0; answer && i < IMPORT_CHOICES_MAX; i++) {
        if (g_strcmp0(answer, question->choices[i].name) != 0)
            continue;
        import_remember(reading, question, answer, question->choices[i].value);
        return answer;
    }
    g_autoptr(GString) option = g_string_new(NULL);
    g_string_printf(option, "%s\" (or ", question->choices[0].name);
    for (size_t i = 1; i < IMPORT_CHOICES_MAX && question->choices[i].name; i++)
        g_string_append_printf(option, "%s, ", question->choices[i].name);
    import_list_ask(reading->list, row, question->code, "", question->text);
    import_ask_for_all(reading, question->scope, question->about,
                       g_string_append(option, IMPORT_LEAVE_OUT ")")->str);
    memcpy(import_last_question(reading->list)->choices, question->choices,
           sizeof question->choices);
    return NULL;
}

void import_take(const struct import_reading *reading, struct import_row *row,
                 enum import_column column, const char *code, const char *about,
                 const struct wf_typed *typed)
{
    struct import_list *list = reading->list;
    if (typed->verdict == WF_TYPED_PROBLEM)
        import_ask_cell(
            reading, row, column, code, TEXT_CORRECT_CELL,
            import_format_text(
                list, TEXT_CELL_SAYS, {"problem", typed->sentence},
                {"text", import_short(list, import_cell(reading, row->index, column), 200)}));
    else if (typed->verdict == WF_TYPED_QUESTION)
        (void)import_confirm(
            reading, row, code, import_format_text(list, about, {"value", typed->text}),
            import_format_text(list, TEXT_ONLY_IF_RIGHT, {"question", typed->sentence}));
}

/* ---- cells ---- */

const char *import_cell(const struct import_reading *reading, size_t row, enum import_column column)
{
    int32_t index = reading->list->columns[column];
    if (g_hash_table_size(reading->corrections) > 0) {
        char about[48];
        (void)snprintf(about, sizeof about, "%u %s", wf_table_row_number(reading->table, row),
                       import_column_meaning(column));
        const char *corrected = g_hash_table_lookup(reading->corrections, about);
        if (corrected)
            return corrected;
    }
    size_t preferred = reading->preferred[column];
    const char *better = preferred ? wf_table_cell(reading->table, row, preferred - 1) : "";
    if (strpbrk(better, "@0123456789"))
        return better;
    const char *for_all = column == IMPORT_DATE    ? reading->meeting_day
                          : column == IMPORT_TITLE ? reading->meeting_title
                                                   : NULL;
    if (index < 0)
        return for_all ? for_all : "";
    return wf_table_cell(reading->table, row, (size_t)index);
}

const char *import_heading(const struct import_reading *reading, enum import_column column)
{
    int32_t index = reading->list->columns[column];
    return index < 0 ? "" : import_column_title(reading->table, reading->list, (size_t)index);
}

void import_ask_cell(const struct import_reading *reading, struct import_row *row,
                     enum import_column column, const char *code, const char *option,
                     const char *text)
{
    import_list_ask(reading->list, row, code, option, text);
    import_list_about(reading->list, column, import_cell(reading, row->index, column));
}

const char *import_correct_or_skip(const struct import_reading *reading,
                                   const struct import_row *row)
{
    char option[32];
    (void)snprintf(option, sizeof option, "--leave-out %u", row->number);
    return import_format_text(reading->list, TEXT_CORRECT_OR, {"option", option});
}

/* ---- the rows ---- */

/* The row's first cell that is not empty, or "".  Adds the number of such cells to *filled. */
static const char *first_text(const struct wf_table *table, size_t row, size_t *filled)
{
    const char *first = "";
    for (size_t i = wf_table_cells(table, row); i-- > 0;) {
        *filled += *wf_table_cell(table, row, i) != '\0';
        first = *wf_table_cell(table, row, i) ? wf_table_cell(table, row, i) : first;
    }
    return first;
}

static bool repeats_header(const struct import_reading *reading, size_t row)
{
    unsigned same = 0;
    for (enum import_column column = 0; column < IMPORT_COLUMN_COUNT; column++) {
        const char *text = import_cell(reading, row, column);
        same += *text && strcmp(text, import_heading(reading, column)) == 0;
    }
    return same > 1;
}

/* A printed list repeats its title with the headings on each page, and the section goes on below them. */
static bool repeats_title(const struct import_reading *reading, size_t row, const char *text)
{
    size_t header = reading->list->header, filled = 0;
    for (size_t above = 0; above < header; above++) {
        if (row + header - above < wf_table_rows(reading->table) &&
            strcmp(text, first_text(reading->table, above, &filled)) == 0 &&
            repeats_header(reading, row + header - above))
            return !import_is_status(text, reading->answers->kind) && !import_ages_read(text);
    }
    return false;
}

/* Whether the cell may have an address or a date.  An empty cell has neither, nor has an amount under the addresses
 * or a number of up to three digits under the dates, which may be a total. */
static bool has_fact(const struct import_reading *reading, size_t row, enum import_column column)
{
    const char *text = import_cell(reading, row, column);
    return column == IMPORT_EMAIL ? strchr(text, '@') || !strchr("$0123456789", *text)
                                  : strlen(text) > 3 || text[strspn(text, "0123456789")];
}

/* True for a total, a header repeated on each page, a comment, or the heading of a section. */
static bool take_other_row(struct import_reading *reading, const struct import_row *row)
{
    size_t filled = 0;
    const char *text = first_text(reading->table, row->index, &filled);
    g_autofree char *words = g_strdelimit(import_words(text), "0123456789", ' ');
    bool is_person = has_fact(reading, row->index, IMPORT_EMAIL) ||
                     has_fact(reading, row->index, IMPORT_ENDORSED);
    bool lacks_facts = !is_person && !has_fact(reading, row->index, IMPORT_DATE);
    bool is_total =
        (!is_person && import_rank(words, "total|totals|sum|count|grandtotal|subtotal")) ||
        (lacks_facts && g_str_has_prefix(words, " total "));
    bool begins_with_id = *import_cell(reading, row->index, IMPORT_ID) &&
                          strpbrk(text, "0123456789") && !strchr(text, ' ');
    bool is_heading =
        filled < 2 || (lacks_facts && ((!*row->name && !begins_with_id) ||
                                       import_is_status(text, reading->answers->kind)));
    if (!is_heading && !is_total && !repeats_header(reading, row->index))
        return false;
    const char *quoted = import_short(reading->list, text, 80);
    if (!import_assume(reading, row->number, "skipped",
                       import_format_text(reading->list, "skip {{text}}", {"text", quoted}),
                       import_format_text(reading->list,
                                          is_total ? TEXT_IS_TOTAL : TEXT_NO_ONES_ROW,
                                          {"text", quoted})))
        return false;
    if (is_heading && !is_total && !repeats_title(reading, row->index, text)) {
        import_section_begin(reading, text);
        g_array_append_val(reading->lines, row->index);
    }
    return true;
}

/* The payer's name and address at Stripe may be anyone's, so the row is known by its description alone. */
static bool is_card_payment(const struct import_reading *reading, size_t row)
{
    for (size_t index = 0; index < wf_table_cells(reading->table, row); index++) {
        const char *found = strstr(wf_table_cell(reading->table, row, index), CARD_DESCRIPTION);
        if (found &&
            strspn(found + strlen(CARD_DESCRIPTION), "0123456789abcdef") == CARD_ORDER_LENGTH)
            return true;
    }
    return false;
}

static void read_row(struct import_reading *reading, size_t index)
{
    bool is_endorsed = reading->answers->kind == IMPORT_ENDORSEMENTS;
    struct import_row row = import_row_new(wf_table_row_number(reading->table, index));
    row.index = index;
    reading->addition = import_name_read(reading, &row);
    if (take_other_row(reading, &row))
        return;
    import_contact_read(reading, &row);
    row.mentions_refund =
        reading->answers->kind == IMPORT_PAYMENTS && import_mentions_refund(reading, &row);
    if (import_is_left_out(reading, row.number))
        import_leave_out(&row, TEXT_OUT_ASKED);
    else if (reading->answers->kind == IMPORT_PAYMENTS && is_card_payment(reading, index))
        import_leave_out(&row, TEXT_OUT_BY_CARD);
    else if (!*row.name && (is_endorsed || !*row.email))
        import_leave_out(&row, TEXT_OUT_NAMELESS);
    if (row.is_left_out) {
        g_array_append_val(reading->list->rows, row);
        return;
    }
    import_name_judge(reading, &row);
    import_id_judge(reading, &row);
    if (is_endorsed)
        import_endorsed_read(reading, &row);
    else
        import_fact_read(reading, &row);
}

/* Zoom can put the meeting above its people, as a row of headings and a row of cells. */
static const char *find_above(const struct import_reading *reading, enum import_column column,
                              const char *heading)
{
    const struct import_list *list = reading->list;
    if (!list->is_of_meeting || list->header < 2 || list->columns[column] >= 0)
        return NULL;
    for (size_t index = 0; index < wf_table_cells(reading->table, 0); index++) {
        const char *title = wf_table_cell(reading->table, 0, index),
                   *cell = wf_table_cell(reading->table, 1, index);
        if (g_ascii_strcasecmp(title, heading) != 0 || !*cell)
            continue;
        import_remark(reading->list, 0,
                      import_format_text(reading->list, TEXT_FOR_ALL_ROWS, {"column", title},
                                         {"text", import_short(reading->list, cell, 200)}));
        return cell;
    }
    return NULL;
}

static void free_remark(void *remark)
{
    g_array_unref(((struct import_remark *)remark)->rows);
    (void)g_string_free(((struct import_remark *)remark)->quotes, TRUE);
    g_free(remark);
}

static GHashTable *new_table(GDestroyNotify free_value)
{
    return g_hash_table_new_full(g_str_hash, g_str_equal, g_free, free_value);
}

/* If there are several answers under one key, the first counts. */
GHashTable *import_answers_index(const GPtrArray *answers)
{
    GHashTable *index = new_table(NULL);
    for (guint i = answers ? answers->len : 0; i-- > 0;) {
        char *answer = answers->pdata[i], *equals = strrchr(answer, '=');
        if (equals)
            (void)g_hash_table_insert(index, g_ascii_strdown(answer, equals - answer), equals + 1);
    }
    return index;
}

const char *import_indexed_answer(GHashTable *index, unsigned row)
{
    char number[24];
    (void)snprintf(number, sizeof number, "%u", row);
    return index ? g_hash_table_lookup(index, number) : NULL;
}

static GHashTable *index_rows(const char *rows)
{
    GHashTable *index = g_hash_table_new(NULL, NULL);
    for (const char *at = rows; at && *(at += strcspn(at, "0123456789"));
         at += strspn(at, "0123456789"))
        (void)g_hash_table_add(index, GSIZE_TO_POINTER(strtoul(at, NULL, 10)));
    return index;
}

int import_list_read(struct wf_table *table, const struct import_answers *answers,
                     struct import_list *list, struct wf_error *error)
{
    *list =
        (struct import_list){.rows = g_array_new(FALSE, FALSE, sizeof(struct import_row)),
                             .questions = g_array_new(FALSE, FALSE, sizeof(struct import_question)),
                             .remarks = g_ptr_array_new_with_free_func(free_remark),
                             .remarked = g_hash_table_new(g_str_hash, g_str_equal),
                             .texts = g_string_chunk_new(16 * 1024)};
    if (import_columns_find(table, answers, list, error)) {
        import_list_free(list);
        return -1;
    }
    g_autoptr(GHashTable) meanings = import_answers_index(answers->readings),
                          corrections = import_answers_index(answers->cells),
                          left_out = index_rows(answers->left_out), persons = new_table(NULL),
                          emails = new_table(NULL), ids = new_table(g_free),
                          paybacks = new_table(g_free), harmless = new_table(NULL),
                          sharings = import_answers_index(answers->sharings);
    g_autoptr(GArray) lines = g_array_new(FALSE, FALSE, sizeof(size_t));
    struct import_reading reading = {table,
                                     answers,
                                     list,
                                     meanings,
                                     corrections,
                                     left_out,
                                     persons,
                                     emails,
                                     ids,
                                     .lines = lines,
                                     .paybacks = paybacks,
                                     .sharings = sharings,
                                     .harmless = harmless};
    import_unused_survey(&reading);
    import_remark_sheets(table, list);
    reading.meeting_day = find_above(&reading, IMPORT_DATE, "Start Time");
    reading.meeting_title = find_above(&reading, IMPORT_TITLE, "Topic");
    import_days_survey(&reading);
    import_times_survey(&reading);
    import_names_survey(&reading);
    import_ids_survey(&reading);
    import_status_survey(&reading);
    import_notes_survey(&reading);
    import_listing_survey(&reading);
    if (answers->kind == IMPORT_PAYMENTS)
        import_methods_survey(&reading);
    import_remark_columns(&reading);
    if (answers->kind == IMPORT_PAYMENTS)
        import_payments_survey(&reading);
    for (size_t row = list->header + 1; row < wf_table_rows(table); row++)
        read_row(&reading, row);
    import_spelling_judge(&reading);
    import_remark_comments_and_colors(&reading);
    if (answers->kind == IMPORT_PAYMENTS)
        import_paybacks_judge(&reading);
    for (size_t i = 0, filled = 0; i < lines->len; i++) {
        size_t index = g_array_index(lines, size_t, i);
        import_line_judge(&reading, wf_table_row_number(table, index),
                          first_text(table, index, &filled));
    }
    if (answers->kind == IMPORT_PAYMENTS)
        import_payments_split(&reading);
    if (answers->kind == IMPORT_ENDORSEMENTS)
        import_namesakes_judge(&reading);
    return 0;
}

void import_list_free(struct import_list *list)
{
    if (!list->rows)
        return;
    (void)g_array_free(list->rows, TRUE);
    (void)g_array_free(list->questions, TRUE);
    g_ptr_array_unref(list->remarks);
    g_hash_table_unref(list->remarked);
    json_decref(g_steal_pointer(&list->layout));
    json_decref(g_steal_pointer(&list->recalled));
    g_string_chunk_free(list->texts);
    list->rows = list->questions = NULL;
    list->remarks = NULL;
    list->texts = NULL;
}
