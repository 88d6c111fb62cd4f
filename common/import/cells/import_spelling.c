/* Windows and Mac encodings take nearly any bytes, so a wrong choice gives no error, and "D’az" for "Díaz" cannot be told
 * from a real name.  Only a person who sees the names can say whether the encoding is right. */
#include "import_spelling.h"

#include "import_reading.h"

#include "import_reading_texts.def"

enum { NAMES_SHOWN = 5, NAME_SHOWN_MAX = 80 };

/* The row's name or its supervisor's, if the encoding bears on it; else NULL. */
static const char *name_in_doubt(const struct import_row *row)
{
    if (row->is_left_out)
        return NULL;
    if (!g_str_is_ascii(row->name))
        return row->name;
    return row->provider && !g_str_is_ascii(row->provider) ? row->provider : NULL;
}

static const char *question_text(struct import_list *list)
{
    const char *shown[NAMES_SHOWN + 1] = {};
    for (guint i = 0, count = 0; i < list->rows->len && count < NAMES_SHOWN; i++) {
        const char *name = name_in_doubt(import_row_at(list, i));
        name = name ? import_short(list, name, NAME_SHOWN_MAX) : NULL;
        if (name && !g_strv_contains(shown, name))
            shown[count++] = name;
    }
    g_autofree char *names = g_strjoinv("\", \"", (char **)shown);
    return import_format_text(list, TEXT_SPELLED_RIGHT, {"names", names});
}

void import_spelling_judge(const struct import_reading *reading)
{
    const char *encoding = import_answer(reading->answers->readings, IMPORT_ENCODING);
    /* Only a workbook's sheets have names, and a workbook states its own encoding. */
    if (!encoding || !*encoding || *wf_table_sheet(reading->table, 0)->name)
        return;
    struct import_question question = {.code = IMPORT_SPELLING,
                                       .about = "names",
                                       .text = question_text(reading->list),
                                       .choices = {{"right", TEXT_SPELLING_IS_RIGHT}}};
    for (guint i = 0; i < reading->list->rows->len; i++) {
        struct import_row *row = import_row_at(reading->list, i);
        if (name_in_doubt(row))
            (void)import_choose(reading, row, &question);
    }
}
