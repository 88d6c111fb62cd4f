/* Decides whether a note, or a cell in a column that the import does not use, holds a row back.  "Prefers mornings" is
 * skipped, and the trial (the import's dry run) says so.  "Owes $15" is a question for the coordinator, because it is
 * "weighty": it speaks of standing, money, or being listed (import_sheet_titles.c).
 *
 * import_notes_survey() classifies each column by its heading, as an `enum content`.  import_notes_read() then goes
 * through one row, including used cells that say more than belongs in them.  A word such as "deceased" is left to
 * import_row_status.c. */
#include "import_reading.h"
#include "wf_bare.h"

#include "import_person_and_events.h"

#include <string.h>

#include "import_reading_texts.def"

#define WHOLE_COLUMN "import-all"
#define NOTE "note-unclear"

enum { FROM_OTHER_CELL = false, FROM_NOTE = true }; /* the values of `is_note` */

/* The length of the heading in "Notes: call first", or in "Notes" alone.  A heading can have a colon too. */
static size_t heading_length(const struct import_reading *reading, const char *about)
{
    const char *colon = strstr(about, ": ");
    size_t max = colon ? (size_t)(colon - about) : strlen(about);
    for (size_t index = 0; index < wf_table_cells(reading->table, reading->list->header); index++) {
        const char *heading = import_column_title(reading->table, reading->list, index);
        size_t length = strlen(heading);
        if (g_ascii_strncasecmp(about, heading, length) == 0 &&
            (!about[length] || about[length] == ':'))
            max = MAX(max, length);
    }
    return max;
}

/* Collects in `reading->harmless` the headings of the columns that were answered with WHOLE_COLUMN. */
static void survey_answers(struct import_reading *reading)
{
    GHashTableIter each;
    char *about = NULL, *answer = NULL;
    for (g_hash_table_iter_init(&each, reading->meanings);
         g_hash_table_iter_next(&each, (void **)&about, (void **)&answer);) {
        if (strcmp(answer, WHOLE_COLUMN) != 0)
            continue;
        const char *form = about + (g_str_has_prefix(about, NOTE "/") ? strlen(NOTE "/") : 0);
        (void)g_hash_table_add(reading->harmless, g_strndup(form, heading_length(reading, form)));
    }
}

enum content {
    IGNORED, /* used, or about who, where, and how */
    NOTES,
    CODES,
    STOCK,   /* a processor's own texts */
    FIGURES, /* amounts that are no debt */
    BILLED,  /* the amount billed, in a list that also has the amount paid */
    BALANCE,
    QUANTITY,
    SECOND,   /* another fee of ours, or more hours */
    OWED,     /* money that is due, or was paid for something else */
    RECEIVED, /* a zero here means not paid or not attended */
    UNKNOWN
};

static bool has_heading(const struct import_reading *reading, const char *phrases)
{
    for (size_t index = 0; index < wf_table_cells(reading->table, reading->list->header); index++) {
        g_autofree char *words =
            import_words(wf_table_cell(reading->table, reading->list->header, index));
        if (import_rank(words, phrases))
            return true;
    }
    return false;
}

/* Whether a heading is about who or where, such as "Billing address".  Every word has to be known, since "Plan name"
 * is no one's name.  "State" counts only beside a city or a ZIP code, since it may otherwise be a status. */
static bool is_about_person(const struct import_reading *reading, const char *words)
{
    return import_has_only(
               words,
               "name|surname|email|mail|address|street|city|town|suburb|province|county|country|"
               "zip|"
               "postal|postcode|phone|telephone|mobile|employer|agency|organization|company|job|"
               "license|credentials|pronouns|birth|card|cvc|avs|currency|supervisor|trainer|"
               "presenter|instructor|facilitator|location",
               "first|middle|last|full|given|display|member|contact|customer|payer|business|s|of|"
               "to|"
               "from|e|do|not|home|work|primary|billing|shipping|mailing|line|1|2|line1|line2|"
               "state|"
               "region|territory|prefecture|republic|district|neighborhood|code|number|status|type|"
               "title|date|brand|funding|issue|fingerprint|tokenization|method|converted") ||
           (import_rank(words, "state") && has_heading(reading, "city|town|suburb|zip|zipcode"));
}

static bool is_figure(const char *words)
{
    return import_has_only(words, "fee|fees|net|gross|tax|taxes|converted|shipping|insurance",
                           "amount|on|sales|and|handling|paypal|stripe|square|processor|card|bank|"
                           "merchant|transaction") ||
           import_rank(words, "nettotal");
}

/* "Late fee" and "RSC hours", but not "Renewal year" or a processor's "Transaction fee". */
static bool names_second(const char *words, enum import_kind kind)
{
    if (import_has_any(words, "id|ref|reference|code|year|date"))
        return false;
    if (kind == IMPORT_HOURS)
        return import_has_any(words, "hour|hours|hrs|minutes|ceu|ceus|credits|supervision|"
                                     "reflective|group|individual|day 1|day 2|day 3") ||
               (import_topic_read(words) && !import_has_any(words, "number|no"));
    if (kind != IMPORT_PAYMENTS || import_has_any(words, "number|no|due|overdue"))
        return false;
    return import_names_fee(words) || import_has_any(words, "exam|penalty|endorsement fee") ||
           (import_has_any(words, "fee|fees|amount|payment|total|additional|extra|installment") &&
            !is_figure(words));
}

/* Classifies an unused column by its heading. One without a heading holds notes. "Balance" beside
 * "Gross" and "Net" is PayPal's running balance, not a debt. */
static enum content content_of(const struct import_reading *reading, const char *words)
{
    if (!words[1] || import_has_any(words, "note|notes|comment|comments|remark|remarks|"
                                           "description|memo|subject|notas|comentarios"))
        return NOTES;
    if (is_about_person(reading, words) ||
        (reading->list->is_of_meeting && import_has_any(words, "guest|recording")) ||
        (import_rank(words, "balance") && has_heading(reading, "gross") &&
         has_heading(reading, "net")))
        return IGNORED;
    g_autofree char *amount = import_words(import_heading(reading, IMPORT_AMOUNT));
    if (import_rank(words, "amountdue|totaldue|amount|total|invoiceamount|invoicetotal") &&
        import_has_any(amount, "paid|received|collected"))
        return BILLED;
    if ((reading->answers->kind >= IMPORT_PAYMENTS && import_has_any(words, "quantity|qty")) ||
        (reading->answers->kind == IMPORT_HOURS &&
         import_has_any(words, "sessions|meetings|times|days|weeks|months|count")))
        return QUANTITY;
    if (import_has_any(words, "balance|outstanding|owed|owing|owes|remaining|unpaid|bal|saldo|"
                              "adeudo|pendiente|debe") ||
        import_rank(words, "amountdue|openamount"))
        return BALANCE;
    if (names_second(words, reading->answers->kind))
        return SECOND;
    if (import_has_any(words, "id|number|ref|reference") || import_rank(words, "transfer"))
        return CODES;
    if (import_rank(words, "statementdescriptor|sellermessage|islink"))
        return STOCK;
    if (import_has_any(words, "due|open|left|pay|overdue|arrears") ||
        (reading->answers->kind == IMPORT_PAYMENTS && import_names_other(words) &&
         !import_has_any(words, "no|since|member")))
        return OWED;
    if (is_figure(words))
        return FIGURES;
    return import_has_any(words, "paid|received|captured|cleared|settled|collected|deposited")
               ? RECEIVED
               : UNKNOWN;
}

void import_notes_survey(struct import_reading *reading)
{
    const struct import_list *list = reading->list;
    survey_answers(reading);
    for (size_t index = 0; index < WF_TABLE_COLUMNS_MAX; index++) {
        g_autofree char *words = import_words(wf_table_cell(reading->table, list->header, index));
        reading->contents[index] = (uint8_t)content_of(reading, words);
    }
    for (int column = 0; column < IMPORT_COLUMN_COUNT; column++) {
        if (list->columns[column] >= 0 && list->columns[column] < WF_TABLE_COLUMNS_MAX)
            reading->contents[list->columns[column]] = IGNORED;
    }
}

static bool is_answered(const struct import_reading *reading, const char *heading,
                        const char *about)
{
    g_autofree char *column = g_ascii_strdown(heading, -1);
    return import_answer_for(reading, NOTE, about) ||
           g_hash_table_contains(reading->harmless, column);
}

/* Whether a text in a list of endorsed people speaks of being listed.  Someone's safety may depend on such a text,
 * so no answer about a whole column covers it. */
static bool is_of_listing(const struct import_reading *reading, const char *text)
{
    return reading->answers->kind == IMPORT_ENDORSEMENTS && import_speaks_of_listing(text);
}

/* Asks whether a text holds the row back, or applies the answer.  `about` is the question's key, and `seen` quotes
 * the cell.  An answer about the whole column spares the question, unless the text `concerns_listing`. */
static void ask_about_note(const struct import_reading *reading, struct import_row *row,
                           const char *heading, const char *about, const char *seen,
                           bool concerns_listing)
{
    const char *answer = import_answer_for(reading, NOTE, about);
    if (row->is_left_out || (!answer && !concerns_listing && is_answered(reading, heading, about)))
        return;
    struct import_question question = {
        .code = NOTE,
        .about = about,
        .text = import_format_text(reading->list, TEXT_NOTE_UNCLEAR, {"seen", seen}),
        .choices = {{"import", TEXT_NOTE_HARMLESS}, {WHOLE_COLUMN, TEXT_NOTES_HARMLESS}}};
    if (concerns_listing && !answer) {
        question.text = import_format_text(reading->list, TEXT_MAY_WE_LIST, {"seen", seen});
        question.choices[0].value = TEXT_AS_LISTABLE;
        question.choices[1] = (struct wf_value){0};
    }
    if (reading->answers->kind == IMPORT_ENDORSEMENTS)
        import_offer_standings(reading, &question);
    import_take_standing(reading, row, &question, import_choose(reading, row, &question));
}

/* Whether a payment's cell is explained as its purpose. Outside a notes column, "Renewal" may mean
 * a membership, so there it may only repeat the row's fee or name another person. */
static bool is_purpose(const struct import_reading *reading, struct import_row *row,
                       const char *heading, const char *text, bool is_note)
{
    g_autofree char *words = import_words(text);
    bool repeats = row->purpose && import_names_fee(words);
    const char *meant_for = row->meant_for;
    return (is_note || import_names_fee(words)) &&
           import_purpose_takes_note(reading, row, heading, text) &&
           (is_note || repeats || row->meant_for != meant_for);
}

static bool is_blank_note(const char *text)
{
    g_autofree char *words = import_words(text);
    return strcmp(text, "-") == 0 || import_rank(words, "na|none|nonotes");
}

/* Adds the text to the row's note, unless it is blank, and returns whether it needs a question here.  It does not if
 * it has a warning word (import_row_status.c asks then), is a note that agrees with the row's status, or explains a
 * payment's purpose. */
static bool is_unclear(const struct import_reading *reading, struct import_row *row,
                       const char *heading, const char *text, bool is_note)
{
    enum import_kind kind = reading->answers->kind;
    if (is_blank_note(text))
        return false;
    import_add_note(reading->list, row, import_format_column_quote(reading, heading, text));
    return !import_has_warning_word(text, kind) &&
           !(is_note && import_status_agrees(text, row, kind)) &&
           !(kind == IMPORT_PAYMENTS && is_purpose(reading, row, heading, text, is_note));
}

static void ask_about(const struct import_reading *reading, struct import_row *row,
                      const char *heading, const char *text)
{
    ask_about_note(reading, row, heading, import_form(reading, heading, text),
                   import_format_column_quote(reading, heading, text),
                   is_of_listing(reading, text));
}

static void judge_cell(const struct import_reading *reading, struct import_row *row,
                       const char *heading, const char *text)
{
    if (is_unclear(reading, row, heading, text, FROM_OTHER_CELL))
        ask_about(reading, row, heading, text);
}

void import_note_judge(const struct import_reading *reading, struct import_row *row,
                       const char *heading, const char *text)
{
    if (is_unclear(reading, row, heading, text, FROM_NOTE))
        ask_about(reading, row, heading, text);
}

/* Asks about a note that is weighty or has an answer, or about every note after the answer "each".  Any other note
 * is skipped as an assumption.  In the terminal, skipped notes still share one question, since a script may import
 * before anyone reads the trial. */
void import_note_read(const struct import_reading *reading, struct import_row *row,
                      const char *heading, const char *text)
{
    struct import_list *list = reading->list;
    static const struct import_question all = {
        .code = NOTE,
        .about = "all notes",
        .text = TEXT_ALL_NOTES,
        .choices = {{"import", TEXT_NOTE_HARMLESS}, {"each", TEXT_ASK_EACH}}};
    if (!is_unclear(reading, row, heading, text, FROM_NOTE) || row->is_left_out)
        return;
    struct import_remark *skipped =
        import_needs_question(text, reading->answers->kind) ||
                is_answered(reading, heading, import_form(reading, heading, text)) ||
                g_strcmp0(import_answer_for(reading, NOTE, all.about), "each") == 0
            ? NULL
            : import_assume(reading, row->number, "notes", heading,
                            import_format_text(list, TEXT_SKIPPED_NOTES, {"column", heading}));
    if (!skipped) {
        ask_about(reading, row, heading, text);
        return;
    }
    import_quote(list, skipped, text);
    if (!reading->answers->is_on_page)
        (void)import_choose(reading, row, &all);
}

/* ---- columns that are not for notes ---- */

static bool is_number(const char *text)
{
    return strpbrk(text, "0123456789") && !text[strspn(text, "0123456789.,-−+()$€£ USAD")];
}

/* Whether a number in an unused column needs a question.  The first case that fits decides:
 *   a code, or a figure such as a processor's fee   never
 *   zero                                            under RECEIVED; in hours also under UNKNOWN, but not as money
 *   BILLED, or money under RECEIVED                 in payments, if it differs from the row's amount
 *   not in a list of payments                       in memberships, for a BALANCE or for money that is OWED
 *   in a list of payments                           for a BALANCE, OWED, any money, or the row's amount again */
static bool number_matters(const struct import_row *row, enum import_kind kind,
                           enum content content, const char *text)
{
    const char *point = strrchr(text, '.');
    bool is_money = strchr(text, '$') ||
                    (point && point == strchr(text, '.') && strspn(point + 1, "0123456789") <= 2);
    if (content == CODES || content == FIGURES)
        return false;
    if (!strpbrk(text, "123456789"))
        return kind == IMPORT_HOURS ? content >= RECEIVED && !is_money : content == RECEIVED;
    if (content == BILLED || (content == RECEIVED && is_money))
        return kind == IMPORT_PAYMENTS && bare_hundredths(text) != row->hundredths;
    if (kind != IMPORT_PAYMENTS)
        return kind == IMPORT_MEMBERSHIPS && (content == BALANCE || (content == OWED && is_money));
    return content == BALANCE || content == OWED || is_money ||
           bare_hundredths(text) == row->hundredths;
}

/* "A-1204" and "10:30 AM" have no word in them, and "DUES-2027" has. */
static bool is_code(const char *text, const char *words)
{
    unsigned run = 0;
    for (const char *at = words; *at && run < 4; at++)
        run = *at == ' ' || g_ascii_isdigit(*at) ? 0 : run + 1;
    return run < 4 && strpbrk(text, "0123456789") &&
           (!strchr(text, ' ') || import_has_any(words, "am|pm")) &&
           !import_has_any(words, "due|owe|not");
}

/* "Check no. 104", but not "No check". */
static bool is_method(const char *words)
{
    g_autofree char *rest = g_strdelimit(g_strdup(words), "0123456789", ' ');
    return (!import_has_any(words, "no") ||
            (strcmp(rest, words) != 0 && !g_str_has_prefix(words, " no "))) &&
           import_has_only(
               rest,
               "check|cheque|cash|card|credit|debit|visa|mastercard|amex|express|discover|paypal|"
               "stripe|square|venmo|zelle|ach|eft|wire|bank|online|website|charge|payment|live",
               "transfer|american|checkout|mobile|general|by|no|ending|in");
}

/* Whether a cell of an unused column may change what the row means.  Email addresses and dates do not, since
 * import_unused_columns.c judges them.  `kind < IMPORT_PAYMENTS` is a list of endorsed people or of members. */
static bool cell_matters(const struct import_reading *reading, const struct import_row *row,
                         size_t index, const char *text)
{
    enum import_kind kind = reading->answers->kind;
    enum content content = reading->contents[index];
    wf_date day = 0, other = 0;
    if (import_status_covers(reading, row, index) || (strchr(text, '@') && !strchr(text, ' ')))
        return false;
    enum bare_day_result read = bare_day(text, reading->dates, &day, &other);
    if (strpbrk(text + 1, "-/ ") && (read == BARE_DAY_GOOD || read == BARE_DAY_EITHER))
        return false;
    if (is_number(text))
        return kind != IMPORT_ENDORSEMENTS && number_matters(row, kind, content, text);
    g_autofree char *words = import_words(text);
    bool is_mark = import_rank(words, "true|false"),
         agrees = !is_mark && import_status_agrees(text, row, kind);
    if (kind < IMPORT_PAYMENTS && (is_mark || import_rank(words, "yes|y|x|no|n") || !words[1]))
        return false; /* import_unused_columns.c has judged it */
    if (kind < IMPORT_PAYMENTS && !reading->unused[index].may_have_news)
        return !agrees && import_is_status(text, kind);
    if (content == STOCK ||
        (content == CODES && !strchr(text, ' ') && strpbrk(text, "0123456789_")))
        return import_names_other(words) || (content == CODES && kind == IMPORT_PAYMENTS &&
                                             g_ascii_isdigit(*text) && !import_is_reference(text));
    return !agrees && !is_method(words) && (content == BALANCE || !is_code(text, words));
}

/* States or asks once whether a whole unused column can be skipped, since its cells often differ in
 * every row. True if the answer is to ask about each cell. */
static bool asks_each(const struct import_reading *reading, struct import_row *row,
                      const char *heading, const char *text)
{
    enum { QUOTED_BYTES = 40 };
    const struct import_question question = {
        .code = "column-unclear",
        .about = import_shape(reading, heading, "words"),
        .text = import_format_text(reading->list, TEXT_UNKNOWN_COLUMN,
                                   {"seen", import_format_column_quote(reading, heading, text)}),
        .choices = {{"import",
                     import_format_text(reading->list, TEXT_COLUMN_HARMLESS, {"column", heading})},
                    {"each", TEXT_ASK_EACH}}};
    struct import_remark *skipped =
        import_needs_question(heading, reading->answers->kind)
            ? NULL
            : import_assume(
                  reading, row->number, question.code, question.about,
                  import_format_text(reading->list, TEXT_SKIPPED_COLUMN, {"column", heading}));
    if (skipped && skipped->quotes->len < QUOTED_BYTES)
        import_quote(reading->list, skipped, text);
    return !skipped && g_strcmp0(import_choose(reading, row, &question), "each") == 0;
}

void import_mark_read(const struct import_reading *reading, struct import_row *row,
                      const char *heading, const char *text, const char *about)
{
    enum import_kind kind = reading->answers->kind;
    if (kind >= IMPORT_PAYMENTS || import_needs_question(heading, kind) ||
        is_answered(reading, heading, about) || asks_each(reading, row, heading, text))
        ask_about_note(reading, row, heading, about,
                       import_format_column_quote(reading, heading, text),
                       is_of_listing(reading, about));
}

/* Whether this cell gets its own question instead of sharing its column's. A status or a number
 * always does, and so does a text that may say what a payment or hours were for. */
static bool is_asked_singly(const struct import_reading *reading, struct import_row *row,
                            size_t index, const char *heading, const char *text)
{
    enum import_kind kind = reading->answers->kind;
    bool is_weighty = import_needs_question(text, kind) ||
                      (kind >= IMPORT_PAYMENTS && (reading->contents[index] != UNKNOWN ||
                                                   import_needs_question(heading, kind)));
    return row->is_left_out || is_number(text) || is_blank_note(text) ||
           is_of_listing(reading, text) || import_is_status(text, kind) ||
           is_answered(reading, heading, import_form(reading, heading, text)) ||
           (is_weighty && !import_answer_for(reading, "column-unclear",
                                             import_shape(reading, heading, "words"))) ||
           asks_each(reading, row, heading, text);
}

/* True if the cell is a number.  PayPal gives a payment without an item the quantity 0. */
static bool judge_quantity(const struct import_reading *reading, struct import_row *row,
                           size_t index, const char *text)
{
    const char *heading = import_column_title(reading->table, reading->list, index);
    if (!is_number(text))
        return false;
    bool is_plain = strpbrk(text, "123456789") ? bare_hundredths(text) == 100
                                               : reading->answers->kind == IMPORT_PAYMENTS;
    if (!row->is_left_out && !is_plain)
        (void)import_confirm(
            reading, row, "quantity-unclear", import_form(reading, heading, text),
            import_format_text(reading->list,
                               reading->answers->kind == IMPORT_HOURS ? TEXT_SEVERAL_SESSIONS
                                                                      : TEXT_SEVERAL_ITEMS,
                               {"column", import_heading(reading, IMPORT_AMOUNT)},
                               {"seen", import_format_column_quote(reading, heading, text)}));
    return true;
}

/* A row imports one payment or one entry of hours, so a second amount, as under "Late fee", is a
 * question. Returns true if the cell has been dealt with. */
static bool judge_second(const struct import_reading *reading, struct import_row *row, size_t index,
                         const char *text)
{
    bool is_hours = reading->answers->kind == IMPORT_HOURS;
    const char *heading = import_column_title(reading->table, reading->list, index);
    g_autofree char *words = import_words(text),
                    *column =
                        import_words(wf_table_cell(reading->table, reading->list->header, index));
    bool is_marked =
        import_rank(words, "yes|y|x|paid|true") && import_has_any(column, "late|exam|penalty");
    if (is_number(text) && !strpbrk(text, "123456789") &&
        import_has_any(column, "paid|received|captured|cleared|settled|collected|deposited|"
                               "attended|completed|earned") &&
        !import_has_any(column, "late|exam|penalty") &&
        !import_status_covers(reading, row, index)) {
        judge_cell(reading, row, heading, text); /* zero here means not paid or not attended */
        return true;
    }
    if (!is_hours && bare_hundredths(text) == row->hundredths && !import_names_fee(column) &&
        !import_has_any(column, "exam|penalty|fee|fees|additional|extra|installment|second|2|2nd"))
        return true; /* the row's own amount again */
    if (!is_marked && !(is_number(text) && strpbrk(text, "123456789")) &&
        !(is_hours && bare_duration(text, false)))
        return false;
    if (is_hours &&
        import_has_only(column, "hours|hrs|minutes",
                        "total|duration|in|attended|completed|earned") &&
        bare_duration(text, import_has_any(column, "minutes")) == row->hundredths)
        return true; /* the row's own hours again */
    const char *seen = import_format_column_quote(reading, heading, text),
               *used = import_heading(reading, IMPORT_AMOUNT);
    if (!row->is_left_out &&
        import_confirm(reading, row, "second-amount",
                       import_format_text(reading->list, "without {{column}}", {"column", heading}),
                       import_format_text(reading->list,
                                          is_hours ? TEXT_SECOND_HOURS : TEXT_SECOND_FEE,
                                          {"seen", seen}, {"column", used})))
        import_add_note(reading->list, row,
                        import_format_text(reading->list, TEXT_SECOND_UNUSED, {"seen", seen}));
    return true;
}

bool import_has_balance(const struct import_reading *reading, const struct import_row *row)
{
    for (size_t index = 0; index < wf_table_cells(reading->table, row->index); index++) {
        if (reading->contents[index] == BALANCE &&
            is_number(wf_table_cell(reading->table, row->index, index)))
            return true;
    }
    return false;
}

/* Where "25 (cash)" has its note, or NULL.  "(25.00)" and "$(25.00)" are an accountant's negative amounts. */
static const char *find_note(const char *text)
{
    const char *start = strpbrk(text, "([");
    return start && start > text + strspn(text, "USAD$ ") ? start : NULL;
}

const char *import_amount_cell(const struct import_reading *reading, const struct import_row *row)
{
    const char *text = import_cell(reading, row->index, IMPORT_AMOUNT), *note = find_note(text);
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

/* One known word is enough to read the kind, so "Training - signed up" needs a look at the others. */
static bool has_more_than_kind(const struct import_reading *reading, const char *text)
{
    g_autofree char *words = import_words(text);
    return *text && !import_answer_for(reading, "kind", import_short(reading->list, text, 200)) &&
           !import_has_only(
               words,
               "training|trainings|workshop|webinar|conference|course|diversity|dei|"
               "reviewing|advising|peer|peers|reflective|rsc|rs",
               "supervision|consultation|c|equity|inclusion|providing|group|individual|"
               "hours|received|attended|online|virtual|live|person|service|imh|ecmh|"
               "iecmh|infant|early|childhood|mental|health|specialized|applications|"
               "in|with|and|or|on|of");
}

static bool has_more_than_number(const char *phone)
{
    g_autofree char *words = import_words(phone);
    g_autofree char *rest = g_strconcat(" x", g_strdelimit(words, "0123456789", ' '), NULL);
    return !import_has_only(rest, "x", "ext|extension|cell|mobile|home|work|office|c|m|h|w|or");
}

/* Whether a training's title suggests that it was not attended. Only known phrases are caught. */
static bool may_not_be_attended(const char *title)
{
    g_autofree char *words = import_words(title);
    return import_has_any(words, "signed up|registered|will attend|to attend|to "
                                 "come|upcoming|planned|postponed|rescheduled|missed|did not|didn "
                                 "t|not completed|not finished|in progress|tbd|tba");
}

static bool has_more_than_ages(const char *text)
{
    struct import_named named;
    import_endorsements_read(text, &named);
    return import_ages_read(text) && *named.rest;
}

/* Whether a cell that is taken as it is, or read by one word, has more than belongs in its column. */
static bool has_extra_text(const struct import_reading *reading, const struct import_row *row,
                           enum import_column column, const char *text)
{
    bool has_digit = strpbrk(text, "0123456789") != NULL;
    if (column == IMPORT_TITLE)
        return reading->answers->kind == IMPORT_PAYMENTS ? !import_is_reference(text)
                                                         : may_not_be_attended(text);
    if (column == IMPORT_ID)
        return *row->given_id && !row->questions &&
               (strchr(text, ' ') ? !import_is_reference(text)
                                  : !has_digit && reading->are_ids_numbered);
    if (column == IMPORT_AGE_LINE)
        return has_more_than_ages(text);
    if (column == IMPORT_PHONE)
        return has_more_than_number(row->phone);
    if (column == IMPORT_PROVIDER)
        return *row->provider && import_has_aside(text);
    return column >= IMPORT_STREET && column <= IMPORT_ZIP && *row->postal &&
           (import_has_aside(text) || (column == IMPORT_ZIP && !import_is_reference(text)) ||
            (column == IMPORT_STREET && !has_digit &&
             !strpbrk(import_cell(reading, row->index, IMPORT_STREET_2), "0123456789")));
}

/* Asks about words in place of a check's number. Even "none" or "invoice", which are harmless in a
 * note, may mean here that no money came. */
static void judge_reference(const struct import_reading *reading, struct import_row *row,
                            const char *text)
{
    const char *heading = import_heading(reading, IMPORT_TITLE);
    g_autofree char *words = import_words(text);
    if (import_has_any(words, IMPORT_TOTALS))
        return; /* judge_total() asks about it */
    if (import_names_fee(words) || import_has_any(words, "for") ||
        import_has_warning_word(text, IMPORT_PAYMENTS) ||
        import_status_agrees(text, row, IMPORT_PAYMENTS)) {
        import_note_judge(reading, row, heading, text);
        return;
    }
    import_add_note(reading->list, row, import_format_column_quote(reading, heading, text));
    ask_about(reading, row, heading, text);
}

static void judge_used_cells(const struct import_reading *reading, struct import_row *row)
{
    for (enum import_column column = 0; column < IMPORT_COLUMN_COUNT; column++) {
        const char *text = import_cell(reading, row->index, column);
        if (!*text || !has_extra_text(reading, row, column, text))
            continue;
        if (column == IMPORT_TITLE && reading->answers->kind == IMPORT_PAYMENTS)
            judge_reference(reading, row, text);
        else
            import_note_judge(reading, row, import_heading(reading, column), text);
    }
}

void import_notes_read(const struct import_reading *reading, struct import_row *row)
{
    const char *amount = find_note(import_cell(reading, row->index, IMPORT_AMOUNT)),
               *topic = find_note(import_cell(reading, row->index, IMPORT_TOPIC));
    if (amount)
        import_note_judge(reading, row, import_heading(reading, IMPORT_AMOUNT), amount);
    if (topic && row->topic && !names_topic(topic))
        import_note_judge(reading, row, import_heading(reading, IMPORT_TOPIC), topic);
    const char *kind = import_cell(reading, row->index, IMPORT_TOPIC);
    if (!topic && row->topic && has_more_than_kind(reading, kind))
        import_note_judge(reading, row, import_heading(reading, IMPORT_TOPIC), kind);
    judge_used_cells(reading, row);
    size_t width = MAX(wf_table_cells(reading->table, row->index),
                       wf_table_cells(reading->table, reading->list->header));
    for (size_t index = 0; index < width; index++) {
        const char *text = wf_table_cell(reading->table, row->index, index);
        bool is_note = reading->contents[index] == NOTES;
        if (!is_note && import_unused_read(reading, row, index))
            continue;
        if (reading->contents[index] == SECOND && judge_second(reading, row, index, text))
            continue;
        if (reading->contents[index] == QUANTITY && judge_quantity(reading, row, index, text))
            continue;
        if (!*text || reading->contents[index] == IGNORED)
            continue;
        const char *heading = import_column_title(reading->table, reading->list, index);
        if (is_note)
            import_note_read(reading, row, heading, text);
        else if (cell_matters(reading, row, index, text) &&
                 is_asked_singly(reading, row, index, heading, text))
            judge_cell(reading, row, heading, text);
    }
}
