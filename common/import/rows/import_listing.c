/* Reads whether a row's person may be listed on the registry.  A list can only take someone off it, and whatever is not
 * a plain yes or no is a question.  A column asks either way: IMPORT_LISTED ("OK to list?") or IMPORT_UNLISTED ("Do not
 * list"). */
#include "import_reading.h"

#include <string.h>

#include "import_reading_texts.def"
#include "import_row_texts.def"

#define NEGATIONS "not|don|dont|out|off|hide|hidden|unlisted|exclude|omit"

int import_listing_heading(const char *words)
{
    g_autoptr(GString) rest = g_string_new(words);
    (void)g_string_replace(rest, " yes no ", " ", 1);
    bool is_one_word = rest->len > 1 && !strchr(rest->str + 1, ' ')[1];
    bool is_shown = import_has_any(rest->str, "show|shown|display") &&
                    import_has_any(rest->str, "website|web|site|online|publicly") &&
                    !import_has_any(rest->str, "list|listed|registry");
    if ((is_one_word && !import_rank(rest->str, "listed|unlisted|publish")) ||
        !import_has_only(rest->str,
                         is_shown ? "show|shown|display"
                                  : "list|listed|listing|unlisted|publish|published|registry",
                         NEGATIONS
                         "|t|do|ok|okay|to|be|on|in|from|for|the|our|public|publicly|website|web|"
                         "site|online|directory|show|include|keep|permission|consent|may|can|"
                         "we|opt|opted|y|n"))
        return -1;
    return import_has_any(rest->str, NEGATIONS) ? IMPORT_UNLISTED : IMPORT_LISTED;
}

bool import_speaks_of_listing(const char *text)
{
    g_autofree char *words = import_words_without_idioms(text);
    return import_has_any(
        words,
        "list|listed|listing|unlist*|delist*|dnl|publi*|unpublish*|registry|directory|"
        "website|web|site|online|internet|priva*|safety|unsafe|confidential*|consent*|"
        "permission|hide|hidden|anonym*|opt out|opted out|initials|name only|stalk*|"
        "restraining|protection order|protective order|ppo|dv|violence|abuser|abusive|harass*");
}

enum choice { UNCLEAR, EMPTY, LISTED, UNLISTED };

/* Reads a cell of either column. An x means yes only under IMPORT_UNLISTED, since under "OK to list?" it may be a
 * check mark or a cross. */
static enum choice choice_of(const char *text, enum import_column column)
{
    g_autofree char *words = import_words(text);
    bool is_ticked = strcmp(text, "✓") == 0 || strcmp(text, "✔") == 0;
    if (!*text)
        return EMPTY;
    if (strchr(text, '?'))
        return UNCLEAR;
    if (import_rank(words, "unlisted|notlisted|donotlist"))
        return UNLISTED;
    if (is_ticked || import_rank(words, "yes|y|true|1") ||
        import_rank(words, column == IMPORT_LISTED ? "ok|listed" : "x"))
        return column == IMPORT_LISTED ? LISTED : UNLISTED;
    if (import_rank(words, "no|n|false|0"))
        return column == IMPORT_LISTED ? UNLISTED : LISTED;
    return UNCLEAR;
}

void import_listing_survey(struct import_reading *reading)
{
    bool has_any = false, has_refusal = false;
    if (reading->list->columns[IMPORT_LISTED] < 0)
        return;
    for (size_t row = reading->list->header + 1; row < wf_table_rows(reading->table); row++) {
        enum choice choice = choice_of(import_cell(reading, row, IMPORT_LISTED), IMPORT_LISTED);
        reading->has_consent |= choice == LISTED;
        has_refusal |= choice == UNLISTED;
        has_any |= choice != EMPTY;
    }
    reading->has_consent |= has_any && !has_refusal;
}

static void read_column(const struct import_reading *reading, struct import_row *row,
                        enum import_column column)
{
    const char *text = import_cell(reading, row->index, column),
               *heading = import_heading(reading, column),
               *about = import_form(reading, heading, text);
    enum choice choice = choice_of(text, column);
    row->is_unlisted |= choice == UNLISTED;
    if (g_strcmp0(import_answer_for(reading, "listing-unclear", about), IMPORT_LEAVE_OUT) == 0) {
        import_leave_out(row, TEXT_OUT_ASKED);
    } else if (choice == UNCLEAR ||
               (choice == EMPTY && column == IMPORT_LISTED && reading->has_consent)) {
        const struct import_question question = {
            .code = "listing-unclear",
            .about = about,
            .text =
                import_format_text(reading->list, TEXT_MAY_WE_LIST,
                                   {"seen", import_format_column_quote(reading, heading, text)}),
            .choices = {{IMPORT_AS_UNLISTED, TEXT_AS_UNLISTED}, {"listed", TEXT_AS_LISTABLE}}};
        import_listing_take(reading, row, about, import_choose(reading, row, &question));
    }
}

void import_listing_read(const struct import_reading *reading, struct import_row *row)
{
    for (enum import_column column = IMPORT_LISTED; column <= IMPORT_UNLISTED; column++) {
        if (reading->list->columns[column] >= 0)
            read_column(reading, row, column);
    }
}

void import_listing_take(const struct import_reading *reading, struct import_row *row,
                         const char *about, const char *answer)
{
    row->is_unlisted |= g_strcmp0(answer, IMPORT_AS_UNLISTED) == 0;
    if (!answer && !row->is_left_out && import_speaks_of_listing(about))
        row->listing_question = reading->list->questions->len;
}

void import_listing_share(struct import_list *list, struct import_row *row,
                          const struct import_row *other)
{
    row->is_unlisted |= other->is_unlisted;
    if (!other->listing_question || row->questions)
        return;
    struct import_question question =
        g_array_index(list->questions, struct import_question, other->listing_question - 1);
    question.row = row->number;
    g_array_append_val(list->questions, question);
    row->questions++;
}
