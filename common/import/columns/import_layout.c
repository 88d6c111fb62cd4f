/* How a list was read, kept with its import, so that next week's export asks less.  A layout has the columns, the order
 * of dates, and the units, and never an answer about rows, notes, or people.  Whatever is recalled is shown as an
 * assumption. */
#include "import_reading.h"

#include "wf_json.h"
#include "wf_member.h"
#include "wf_payload.h"

#include <string.h>

#include "import_reading_texts.def"

enum { DIGEST_DIGITS = 16 };

static char *digest_of(const struct wf_table *table, size_t row)
{
    g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
    size_t count = wf_table_cells(table, row);
    while (count > 0 && !*wf_table_cell(table, row, count - 1))
        count--;
    for (size_t index = 0; index < count; index++) {
        const char *heading = wf_table_cell(table, row, index);
        g_checksum_update(sum, (const guchar *)heading, (gssize)strlen(heading) + 1);
    }
    return g_strndup(g_checksum_get_string(sum), DIGEST_DIGITS);
}

/* The newest layout with these headings, as a new object; or NULL. */
static json_t *find_layout(const struct import_answers *answers, const char *digest)
{
    FOR_EACH_IN (text, answers->layouts) {
        json_auto_t *layout = json_loads(json_string_value(text), 0, NULL);
        if (strcmp(wf_text_in(layout, "headings"), digest) == 0)
            return json_incref(layout);
    }
    return NULL;
}

bool import_layout_knows(const struct wf_table *table, const struct import_answers *answers,
                         size_t row)
{
    g_autofree char *digest = digest_of(table, row);
    json_auto_t *layout = find_layout(answers, digest);
    return layout != NULL;
}

/* ---- columns ---- */

static json_t *columns_json(const struct import_list *list)
{
    json_t *columns = json_object();
    for (enum import_column column = 0; column < IMPORT_COLUMN_COUNT; column++) {
        if (list->columns[column] >= 0)
            wf_put_number(columns, import_column_meaning(column), list->columns[column]);
    }
    return columns;
}

static void take_columns(struct import_list *list, const json_t *columns)
{
    for (enum import_column column = 0; column < IMPORT_COLUMN_COUNT; column++) {
        const json_t *index = json_object_get(columns, import_column_meaning(column));
        list->columns[column] = index ? (int32_t)json_integer_value(index) : -1;
    }
}

void import_layout_begin(const struct wf_table *table, const struct import_answers *answers,
                         struct import_list *list)
{
    g_autofree char *digest = digest_of(table, list->header);
    json_auto_t *guessed = columns_json(list);
    list->recalled = find_layout(answers, digest);
    list->layout = json_pack("{s:s}", "headings", digest);
    const json_t *recalled = json_object_get(list->recalled, "columns");
    if (answers->positions)
        memcpy(list->columns, answers->positions, sizeof list->columns);
    else if (recalled)
        take_columns(list, recalled);
    else
        return;
    list->undecided = 0;
    json_auto_t *chosen = columns_json(list);
    if (json_equal(chosen, guessed))
        return;
    (void)json_object_set(list->layout, "columns", chosen);
    if (json_equal(chosen, recalled))
        import_remark(list, 0, TEXT_SAME_COLUMNS)->change = IMPORT_BY_COLUMNS;
}

/* ---- answers ---- */

/* Whether the answer to this question is kept in the layout.  A question about two dates that disagree ("renewed
 * until ...") has the code of a question about a column, but is about those rows, so it is not kept. */
static bool is_of_layout(const struct import_question *question)
{
    if (strcmp(question->code, "column-unclear") == 0)
        return !g_str_has_prefix(question->about, "renewed until ");
    return strcmp(question->code, "unit-unclear") == 0 ||
           strcmp(question->code, "month-or-day-first") == 0 ||
           strcmp(question->about, "last renewed") == 0;
}

static bool is_answered(const struct import_reading *reading,
                        const struct import_question *question)
{
    return import_answer_for(reading, question->code, question->about) != NULL;
}

const char *import_recall(const struct import_reading *reading,
                          const struct import_question *question)
{
    if (!reading->list->recalled || !is_of_layout(question) || is_answered(reading, question))
        return NULL;
    return json_string_value(
        json_object_get(reading->list->recalled, import_question_key(reading->list, question)));
}

const char *import_answer_or_last(const struct import_reading *reading,
                                  const struct import_question *question)
{
    const char *answer = import_answer_for(reading, question->code, question->about);
    return answer ? answer : import_recall(reading, question);
}

void import_remember(const struct import_reading *reading, const struct import_question *question,
                     const char *answer, const char *label)
{
    struct import_list *list = reading->list;
    if (!is_of_layout(question))
        return;
    const char *key = import_question_key(list, question);
    if (json_object_get(list->layout, key))
        return;
    wf_put_text(list->layout, key, answer);
    if (label && import_recall(reading, question))
        (void)import_assume(reading, 0, question->code, question->about,
                            import_format_text(list, TEXT_AS_LAST_TIME,
                                               {"question", question->text}, {"answer", label}));
}

/* What does not fit is left out, and is then asked again. */
char *import_layout_text(const struct import_list *list)
{
    json_auto_t *fitting = json_object();
    const char *key = NULL;
    json_t *value = NULL;
    json_object_foreach(list->layout, key, value)
    {
        (void)json_object_set(fitting, key, value);
        if (json_dumpb(fitting, NULL, 0, JSON_COMPACT | JSON_ENSURE_ASCII) >
            WF_MAX_bulk_begun_layout)
            (void)json_object_del(fitting, key);
    }
    char *text = g_malloc0(WF_MAX_bulk_begun_layout + 1);
    (void)json_dumpb(fitting, text, WF_MAX_bulk_begun_layout, JSON_COMPACT | JSON_ENSURE_ASCII);
    return text;
}
