/* No list of words catches all that a note can mean, so a note is a question.  One answer can settle the notes of a
 * whole column.  It does not reach those with a word such as "deceased", which import_status.c asks about. */
#include "import_reading.h"

#include "import_acts.h"

#include <string.h>

#include "import_reading_texts.def"

#define WHOLE_COLUMN "import-all"

/* An answer is about "Notes: call first", or about "Notes" alone.  A heading can have a colon too. */
static void survey_answers(struct import_reading *reading)
{
    GHashTableIter each;
    char *about = NULL, *answer = NULL;
    for (g_hash_table_iter_init(&each, reading->meanings);
         g_hash_table_iter_next(&each, (void **)&about, (void **)&answer);) {
        if (strcmp(answer, WHOLE_COLUMN) != 0)
            continue;
        (void)g_hash_table_add(reading->harmless, g_strdup(about));
        for (const char *colon = about; (colon = strstr(colon, ": ")); colon++)
            (void)g_hash_table_add(reading->harmless, g_strndup(about, (size_t)(colon - about)));
    }
}

/* People also write their notes beside the list, without a heading. */
void import_notes_survey(struct import_reading *reading)
{
    const struct import_list *list = reading->list;
    survey_answers(reading);
    for (size_t place = 0; place < WF_TABLE_COLUMNS_MAX; place++) {
        g_autofree char *words = import_words(wf_table_cell(reading->table, list->header, place));
        reading->has_notes[place] =
            !words[1] || import_has_any(words, "note|notes|comment|comments|remark|remarks|"
                                               "description|memo|subject|notas|comentarios");
    }
    for (int column = 0; column < IMPORT_COLUMN_COUNT; column++) {
        if (list->columns[column] >= 0 && list->columns[column] < WF_TABLE_COLUMNS_MAX)
            reading->has_notes[list->columns[column]] = false;
    }
}

static void ask(const struct import_reading *reading, struct import_row *row, const char *about,
                const char *seen)
{
    static const struct wf_value standings[] = {[IMPORT_LAPSED] = {"lapsed", TEXT_AS_LAPSED},
                                                [IMPORT_INACTIVE] = {"inactive", TEXT_AS_INACTIVE},
                                                [IMPORT_EMERITUS] = {"emeritus", TEXT_AS_EMERITUS}};
    struct import_question question = {
        .code = "note-unclear",
        .about = about,
        .text = import_say(reading->list, TEXT_NOTE_UNCLEAR, {"seen", seen}),
        .choices = {{"import", TEXT_NOTE_HARMLESS}, {WHOLE_COLUMN, TEXT_NOTES_HARMLESS}}};
    if (reading->answers->kind == IMPORT_ENDORSEMENTS)
        memcpy(question.choices + 2, standings + 1, sizeof standings - sizeof *standings);
    const char *answer = import_choose(reading, row, &question);
    for (size_t i = IMPORT_LAPSED; answer && i < G_N_ELEMENTS(standings); i++)
        row->standing =
            strcmp(answer, standings[i].name) == 0 ? (enum import_standing)i : row->standing;
}

void import_note_judge(const struct import_reading *reading, struct import_row *row,
                       const char *heading, const char *text)
{
    enum import_kind kind = reading->answers->kind;
    g_autofree char *words = import_words(text), *column = g_ascii_strdown(heading, -1);
    const char *seen = import_column_says(reading, heading, text);
    if (strcmp(text, "-") == 0 || import_rank(words, "na|none|nonotes"))
        return;
    import_add_note(reading->list, row, seen);
    if (import_has_alarm(text, kind) || import_status_agrees(text, row, kind) ||
        (kind == IMPORT_PAYMENTS && import_purpose_takes_note(reading, row, heading, text)))
        return;
    const char *about = import_form(reading, heading, text);
    if (!row->is_left_out &&
        (import_meant(reading, about) || !g_hash_table_contains(reading->harmless, column)))
        ask(reading, row, about, seen);
}

/* Where "25 (cash)" has its note, or NULL.  "(25.00)" and "$(25.00)" are an accountant's negative amounts. */
static const char *find_note(const char *text)
{
    const char *start = strpbrk(text, "([");
    return start && start > text + strspn(text, "USAD$ ") ? start : NULL;
}

const char *import_amount_cell(const struct import_reading *reading, const struct import_row *row)
{
    const char *text = import_cell(reading, row->place, IMPORT_AMOUNT), *note = find_note(text);
    if (!note)
        return text;
    return g_strchomp(g_string_chunk_insert_len(reading->list->texts, text, note - text));
}

/* "Training (DEI)" and "RSC (group)" only say more exactly what kind of hours they are. */
static bool names_topic(const char *note)
{
    g_autofree char *words = import_words(note);
    return import_rank(words, "dei|diversity|rsc|peer|peers|group|individual") != 0;
}

void import_notes_read(const struct import_reading *reading, struct import_row *row)
{
    const char *amount = find_note(import_cell(reading, row->place, IMPORT_AMOUNT)),
               *topic = find_note(import_cell(reading, row->place, IMPORT_TOPIC));
    if (amount)
        import_note_judge(reading, row, import_heading(reading, IMPORT_AMOUNT), amount);
    if (topic && row->topic && !names_topic(topic))
        import_note_judge(reading, row, import_heading(reading, IMPORT_TOPIC), topic);
    for (size_t place = 0; place < wf_table_cells(reading->table, row->place); place++) {
        const char *text = wf_table_cell(reading->table, row->place, place);
        if (reading->has_notes[place] && *text)
            import_note_judge(reading, row,
                              import_column_title(reading->table, reading->list, place), text);
    }
}
