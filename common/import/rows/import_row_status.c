/* Decides whether a row of an imported list counts, and in which standing, such as lapsed.  A status in its own column,
 * in the endorsement's cell, or in a section heading is taken if `kinds` has its words.  Any other status is a question
 * for the coordinator, and so is an "alarm", a word like "deceased", anywhere else in the row.
 *
 * import_status_survey() decides once how each column is watched.  import_status_read() then goes through all that
 * bears on one row: whether it is hidden or crossed out, its status, the titles above it, and its other cells. */
#include "import_reading.h"

#include "import_person_and_events.h"
#include "wf_names.h"

#include <string.h>

#include "import_reading_texts.def"
#include "import_row_texts.def"

/* The values before OUT are cast to enum import_standing, so they must keep its order. */
enum verdict { FINE = IMPORT_ACTIVE, LAPSED, INACTIVE, EMERITUS, ON_LEAVE, OUT, UNSURE };

#define YES "yes|y|x|true|1|ok"
#define DEATHS                                                                                     \
    "deceased|died|dead|death|passed away|rip|r i p|dec d|in memoriam|fallecida|fallecido"
#define NO "no|n|false|0|000|none|na"
static const struct {
    const char *verdicts[UNSURE]; /* whole cells, without spaces */
    const char *alarms;           /* words in any cell */
} kinds[IMPORT_KIND_COUNT] = {
    [IMPORT_ENDORSEMENTS] =
        {{YES
          "|active|current|endorsed|goodstanding|ingoodstanding|renewed|valid|reinstated|uptodate",
          "lapsed|expired", "inactive", "emeritus|emerita|emeritusstatus",
          "onleave|leave|leaveofabsence|onleaveofabsence|loa",
          "deceased|died|passedaway|sanctioned|suspended|revoked|pending|applicant|applicants|"
          "applied|"
          "inprogress|inprocess|inreview|underreview|deferred|denied|withdrawn|resigned|"
          "transferred|notendorsed"},
         "inactive|lapsed|expired|emeritus|emerita|deceased|died|dead|death|passed "
         "away|sanction|sanctioned|"
         "suspended|revoked|pending|retired|resigned|withdrawn|withdrew|transferred|moved|former|"
         "on leave|"
         "on hold|applicant|applicants|in "
         "progress|denied|deferred|archived|duplicate|canceled|cancelled|emerging|"
         "provisional|not renew|not renewed|not renewing|not endorsed|not active|no longer|do not "
         "import|remove|rip|dec d|fallecida|fallecido|do not list|gave up|dropped|not yet"},
    [IMPORT_MEMBERSHIPS] = {{YES "|active|activeinrenewalperiod|current|graced|member|paid|"
                                 "goodstanding|ingoodstanding|renewed",
                             "lapsed|lapsedinrenewalperiod|expired|inactive", "", "", "",
                             NO "|deceased|suspended|canceled|cancelled|resigned|pending|"
                                "pendingnew|prospect|nonmember|unpaid|notpaid"},
                            "inactive|lapsed|expired|deceased|died|passed "
                            "away|suspended|pending|resigned|former|archived|duplicate|"
                            "canceled|cancelled|unpaid|not paid|refund|refunded|bounced|non "
                            "member|no longer|do not import"},
    [IMPORT_PAYMENTS] =
        {{YES
          "|paid|completed|complete|succeeded|success|successful|settled|cleared|received|captured|"
          "approved|deposited|posted|processed|paidinfull|fullypaid",
          "", "", "", "",
          NO "|failed|denied|declined|refunded|reversed|canceled|cancelled|void|voided|unpaid|"
             "notpaid|pending|"
             "returned|bounced|expired|incomplete|uncaptured|blocked|disputed|chargeback|open|due|"
             "overdue|pastdue"},
         "refund|refunded|reversal|reversed|failed|declined|denied|void|voided|bounced|returned|"
         "nsf|chargeback|"
         "dispute|disputed|unpaid|not "
         "paid|pending|canceled|cancelled|waived|owes|outstanding|balance due|"
         "promised|update to|not received|withdrawal|donation|duplicate|deceased|do not import"},
    [IMPORT_HOURS] =
        {{YES "|attended|completed|complete|approved|verified|present|checkedin|passed", "", "", "",
          "", NO "|noshow|absent|didnotattend|canceled|cancelled|waitlisted|denied|rejected"},
         "no show|absent|not attend|left "
         "early|canceled|cancelled|pending|waitlist|waitlisted|denied|rejected|waiting room|"
         "incomplete|not approved|duplicate|deceased|do not import"},
};

bool import_has_warning_word(const char *text, enum import_kind kind)
{
    g_autofree char *words = import_words(text);
    if (!import_has_any(words, kinds[kind].alarms))
        return false;
    g_autofree char *rest = import_words_without_idioms(text);
    return import_has_any(rest, kinds[kind].alarms);
}

bool import_is_outdated(const char *name)
{
    g_autofree char *words = import_words(name);
    return import_has_any(words, "old|not use|don t use|dont use|obsolete|outdated|superseded|"
                                 "backup|archive|draft|ignore");
}

static enum verdict verdict_of(const char *text, enum import_kind kind)
{
    static const char *const fillers[] = {" members ",      " people ",        " endorsees ",
                                          " endorsements ", " professionals ", " payments ",
                                          " list "};
    g_autofree char *words = import_words(text);
    g_autoptr(GString) rest = g_string_new(words);
    enum verdict verdict = FINE;
    if (strcmp(text, "✓") == 0 || strcmp(text, "✔") == 0 ||
        (kind == IMPORT_HOURS && strcmp(text, "100%") == 0))
        return FINE;
    for (size_t i = 0; i < G_N_ELEMENTS(fillers); i++)
        (void)g_string_replace(rest, fillers[i], " ", 1);
    while (verdict < UNSURE && !import_rank(rest->str, kinds[kind].verdicts[verdict]))
        verdict++;
    return strchr(text, '?') ? UNSURE : verdict;
}

bool import_is_status(const char *text, enum import_kind kind)
{
    return strlen(text) > 3 && verdict_of(text, kind) != UNSURE;
}

bool import_status_agrees(const char *text, const struct import_row *row, enum import_kind kind)
{
    return strlen(text) > 3 && (int)verdict_of(text, kind) == (int)row->standing;
}

/* ---- the list as a whole ---- */

/* What makes a cell alarming, by its column:
 *   UNWATCHED   nothing, since other code reads the column
 *   WORDS       an alarm word
 *   STATUS      an alarm word, or a text without a number that is not a good status
 *   FLAG        anything but an empty cell, a dash, or a "no" */
enum watch { UNWATCHED, WORDS, STATUS, FLAG };
static const enum import_column status_columns[] = {IMPORT_STATUS, IMPORT_PAID};

/* In a cell, "DoD" is an employer. */
static bool names_death_column(const char *heading)
{
    g_autofree char *words = import_words(heading);
    return import_has_any(words, DEATHS) || import_rank(words, "dod");
}

/* Anything under "Deceased" or "Refunded on" matters, and so does what is not plainly good under "Dues status". */
static enum watch watch_of(const char *heading, enum import_kind kind)
{
    g_autofree char *words = import_words(heading);
    if (import_has_any(words, "name|email|address|card|cvc|avs|marital|employment"))
        return WORDS;
    if (import_has_any(words, kinds[kind].alarms) || names_death_column(words))
        return FLAG;
    return import_has_any(words, "status|standing|paid|active|captured|renewed|attended|enabled")
               ? STATUS
               : WORDS;
}

static void choose_watches(struct import_reading *reading)
{
    static const enum import_column read_elsewhere[] = {
        IMPORT_NAME,   IMPORT_FIRST,  IMPORT_LAST,     IMPORT_CATEGORY,   IMPORT_CATEGORY_2,
        IMPORT_STATUS, IMPORT_PAID,   IMPORT_REFUND,   IMPORT_DATE,       IMPORT_ENDORSED,
        IMPORT_UNTIL,  IMPORT_LISTED, IMPORT_UNLISTED, IMPORT_LEAVE_UNTIL};
    const struct import_list *list = reading->list;
    for (size_t index = 0; index < WF_TABLE_COLUMNS_MAX; index++)
        reading->watches[index] = (uint8_t)watch_of(
            wf_table_cell(reading->table, list->header, index), reading->answers->kind);
    for (int column = 0; column < IMPORT_COLUMN_COUNT; column++) {
        if (list->columns[column] >= 0 && list->columns[column] < WF_TABLE_COLUMNS_MAX)
            reading->watches[list->columns[column]] = WORDS;
    }
    for (size_t i = 0; i < G_N_ELEMENTS(read_elsewhere); i++) {
        int32_t index = list->columns[read_elsewhere[i]];
        if (index >= 0 && index < WF_TABLE_COLUMNS_MAX)
            reading->watches[index] = UNWATCHED;
    }
}

/* If the status column marks any row as good, an empty cell there is a question. Otherwise the
 * column marks only the exceptions. */
void import_status_survey(struct import_reading *reading)
{
    enum import_kind kind = reading->answers->kind;
    const struct wf_table *table = reading->table;
    const char *sheet = wf_table_sheet(table, wf_table_chosen(table))->name;
    choose_watches(reading);
    reading->needs_mark[1] = true;
    for (size_t row = reading->list->header + 1;
         row < wf_table_rows(table) && !reading->needs_mark[0]; row++)
        reading->needs_mark[0] = verdict_of(import_cell(reading, row, IMPORT_STATUS), kind) == FINE;
    reading->section_ages = wf_table_sheets(table) > 1 ? import_ages_read(sheet) : 0;
    reading->section = import_has_warning_word(sheet, kind) ? sheet : NULL;
    reading->sheet = import_sheet_name_read(reading, sheet);
    reading->title = import_title_read(reading);
    reading->file_name =
        import_file_name_warns(reading->answers) ? reading->answers->file_name : NULL;
}

/* A line of dashes starts no section. A footnote is remembered, since it may be meant as a heading.
 * A heading such as "Early Childhood" sets the age line and keeps the section's status. */
void import_section_begin(struct import_reading *reading, const char *text)
{
    struct import_named named;
    g_autofree char *words = import_words(text);
    bool is_footnote = strchr("*#`", *text) != NULL;
    if (is_footnote && *text != '`' && !import_title_is_harmless(reading, text))
        reading->footnote = text;
    if (is_footnote || !words[1])
        return;
    import_endorsements_read(text, &named);
    if (named.ages)
        reading->section_ages = *named.rest ? 0 : import_ages_read(text);
    if (reading->answers->kind == IMPORT_ENDORSEMENTS && !*named.rest && !named.has_past &&
        !named.conflicts)
        return;
    reading->section = text;
}

/* ---- one row ---- */

bool import_confirm(const struct import_reading *reading, struct import_row *row, const char *code,
                    const char *about, const char *text)
{
    return import_choose(reading, row,
                         &(struct import_question){.code = code,
                                                   .about = about,
                                                   .text = text,
                                                   .choices = {{"import", TEXT_DO_IMPORT}}}) !=
           NULL;
}

static bool names_sanction(const char *text)
{
    g_autofree char *words = import_words(text);
    return import_has_any(words, "sanction|sanctioned|suspended|suspension|revoked");
}

static void offer(struct import_question *question, const char *answer, const char *label)
{
    size_t index = 0;
    while (index < IMPORT_CHOICES_MAX - 1 && question->choices[index].name)
        index++;
    question->choices[index] = (struct wf_value){answer, label};
}

int32_t import_leave_months(const struct import_reading *reading)
{
    const struct import_answers *answers = reading->answers;
    return answers->policy ? wf_policy_edition(answers->policy, answers->today)->leave_months_max
                           : 0;
}

void import_offer_standings(const struct import_reading *reading, struct import_question *question)
{
    const struct wf_association *policy = reading->answers->policy;
    /* A question takes one answer, and one about being listed must not lose to this one. */
    if (import_may_say_renewed(question->about) && !import_speaks_of_listing(question->about))
        offer(question, IMPORT_AS_RENEWED, TEXT_AS_RENEWED);
    offer(question, "lapsed", TEXT_AS_LAPSED);
    offer(question, "inactive", TEXT_AS_INACTIVE);
    if (!policy || wf_policy_edition(policy, reading->answers->today)->emeritus)
        offer(question, "emeritus", TEXT_AS_EMERITUS);
    g_autofree char *words = import_words(question->about);
    if (import_leave_months(reading) > 0 &&
        import_has_any(words, "leave|loa|fmla|sabbatical|break|hiatus|maternity|parental|medical|"
                              "hold|paus*|away|inactive|back"))
        offer(question, "on-leave", TEXT_AS_ON_LEAVE);
    offer(question, IMPORT_AS_UNLISTED, TEXT_AS_UNLISTED);
}

void import_take_standing(const struct import_reading *reading, struct import_row *row,
                          const struct import_question *question, const char *answer)
{
    enum verdict verdict = answer ? verdict_of(answer, IMPORT_ENDORSEMENTS) : UNSURE;
    if (verdict > FINE && verdict < OUT)
        row->standing = (enum import_standing)verdict;
    import_renewed_take(row, question->text, answer);
    import_listing_take(reading, row, question->about, answer);
}

/* Offers "deceased" or "sanctioned" as an answer where the row suggests it. An import records
 * neither, but "lapsed" would be untrue. */
static void offer_death_or_sanction(const struct import_reading *reading,
                                    const struct import_row *row, struct import_question *question)
{
    if (row->mentions_death) {
        offer(question, "deceased", TEXT_AS_DECEASED);
    } else if (names_sanction(question->text)) {
        question->text =
            import_format_text(reading->list, TEXT_MAY_BE_SANCTION, {"seen", question->text});
        offer(question, "sanctioned", TEXT_AS_SANCTIONED);
    }
}

/* `unchanged` is the label of the answer that leaves the row's standing as it is. */
static void ask_standing(const struct import_reading *reading, struct import_row *row,
                         const char *scope, const char *about, const char *text,
                         const char *unchanged)
{
    struct import_question question = {.code = "status-unclear",
                                       .scope = scope,
                                       .about = about,
                                       .text = text,
                                       .choices = {{"active", unchanged}}};
    if (reading->answers->kind != IMPORT_ENDORSEMENTS) {
        (void)import_choose(reading, row,
                            &(struct import_question){.code = question.code,
                                                      .scope = scope,
                                                      .about = about,
                                                      .text = text,
                                                      .choices = {{"import", TEXT_DO_IMPORT}}});
        return;
    }
    import_offer_standings(reading, &question);
    offer_death_or_sanction(reading, row, &question);
    const char *answer = import_choose(reading, row, &question);
    if (g_strcmp0(answer, "deceased") == 0)
        import_leave_out(row, TEXT_OUT_DECEASED);
    else if (g_strcmp0(answer, "sanctioned") == 0)
        import_add_note(reading->list, row, TEXT_RECORD_SANCTION);
    else
        import_take_standing(reading, row, &question, answer);
}

static void ask_status(const struct import_reading *reading, struct import_row *row,
                       const char *about, const char *text)
{
    ask_standing(reading, row, NULL, about, text, TEXT_AS_ACTIVE);
}

/* Even a title such as "Lapsed, 2025" is only a question, since it may be about some rows only. */
static void ask_title(const struct import_reading *reading, struct import_row *row,
                      const char *scope, const char *title, const char *text)
{
    if (!title)
        return;
    title = import_short(reading->list, title, 200);
    ask_standing(reading, row, scope,
                 import_format_text(reading->list, "under {{heading}}", {"heading", title}),
                 import_format_text(reading->list, text, {"text", title}), TEXT_AS_LISTED);
}

/* Applies a status: takes it, leaves the row out, or asks. If the coordinator has answered a question about this
 * text, the answer overrides its usual meaning, unless it has digits. A "lapsed" membership needs no question if
 * its last day has passed. */
static void apply_status(const struct import_reading *reading, struct import_row *row,
                         const char *text, const char *about, const char *seen)
{
    enum import_kind kind = reading->answers->kind;
    enum verdict verdict =
        import_answer_for(reading, "status-unclear", about) && !strpbrk(text, "0123456789")
            ? UNSURE
            : verdict_of(text, kind);
    if (verdict == ON_LEAVE && import_leave_months(reading) == 0)
        verdict = UNSURE;
    bool contradicts =
        reading->is_marked_active || (row->standing && (int)row->standing != (int)verdict);
    if (verdict == FINE ||
        (verdict == LAPSED && kind == IMPORT_MEMBERSHIPS && row->until < reading->answers->today))
        return;
    row->is_marked_lapsed |= verdict == LAPSED && !contradicts;
    if (verdict == OUT && kind == IMPORT_ENDORSEMENTS && names_sanction(text))
        import_leave_out(row, import_format_text(reading->list, TEXT_OUT_SANCTION, {"seen", seen}));
    else if (verdict == OUT)
        import_leave_out(row, seen);
    else if (verdict != UNSURE && kind == IMPORT_ENDORSEMENTS && !contradicts)
        row->standing = (enum import_standing)verdict;
    else
        ask_status(reading, row, about, seen);
}

const char *import_format_column_quote(const struct import_reading *reading, const char *heading,
                                       const char *text)
{
    return import_format_text(reading->list, *text ? TEXT_COLUMN_SAYS : TEXT_COLUMN_EMPTY,
                              {"column", heading},
                              {"text", import_short(reading->list, text, 200)});
}

void import_status_judge(const struct import_reading *reading, struct import_row *row,
                         const char *heading, const char *text)
{
    apply_status(reading, row, text, import_form(reading, heading, text),
                 import_format_column_quote(reading, heading, text));
}

/* "Paid" may hold a day, or the amount again. */
static bool is_receipt(const struct import_reading *reading, const struct import_row *row,
                       const char *text)
{
    int32_t amount = import_amount_of(reading, text).hundredths;
    return import_is_day_before(reading, text, INT32_MAX) ||
           (amount > 0 && amount >= row->hundredths);
}

static void read_columns(struct import_reading *reading, struct import_row *row)
{
    reading->is_marked_active = false;
    for (size_t i = 0; i < G_N_ELEMENTS(status_columns); i++) {
        enum import_column column = status_columns[i];
        const char *text = import_cell(reading, row->index, column);
        if (reading->list->columns[column] < 0 || (!*text && !reading->needs_mark[i]) ||
            (column == IMPORT_PAID && is_receipt(reading, row, text)))
            continue;
        import_status_judge(reading, row, import_heading(reading, column), text);
        reading->is_marked_active |= verdict_of(text, reading->answers->kind) == FINE;
    }
}

static bool is_good_anywhere(const char *text)
{
    for (enum import_kind kind = 0; kind < IMPORT_KIND_COUNT; kind++) {
        if (verdict_of(text, kind) == FINE)
            return true;
    }
    return false;
}

/* Whether a cell says "conference" or the like. The purpose column is checked elsewhere. */
static bool names_other_purpose(const struct import_reading *reading, size_t index,
                                const char *text)
{
    if (reading->answers->kind != IMPORT_PAYMENTS || reading->watches[index] == UNWATCHED ||
        (int32_t)index == reading->list->columns[IMPORT_PURPOSE] || strchr(text, '@'))
        return false;
    g_autofree char *words = import_words(text);
    return import_has_any(words, "conference|ticket|tickets|workshop|webinar|sponsorship");
}

static bool is_alarming(const struct import_row *row, enum import_kind kind, enum watch watch,
                        const char *text)
{
    if (!*text || watch == UNWATCHED || (strchr(text, '@') && !strchr(text, ' ')))
        return false;
    g_autofree char *words = import_words(text);
    if (watch == FLAG)
        return words[1] ? !import_rank(words, NO) : strcmp(text, "-") != 0;
    if (import_has_any(words, kinds[kind].alarms) && import_has_warning_word(text, kind))
        return !row->standing || (int)verdict_of(text, kind) != (int)row->standing;
    return watch == STATUS && !is_good_anywhere(text) && !strpbrk(text, "123456789");
}

bool import_status_is_good(const struct import_reading *reading, size_t index, const char *text)
{
    return reading->watches[index] == STATUS && is_good_anywhere(text);
}

bool import_status_covers(const struct import_reading *reading, const struct import_row *row,
                          size_t index)
{
    const char *text = wf_table_cell(reading->table, row->index, index);
    enum watch watch = reading->watches[index];
    return watch == FLAG || import_status_is_good(reading, index, text) ||
           is_alarming(row, reading->answers->kind, watch, text) ||
           names_other_purpose(reading, index, text);
}

/* Asks about the row's first alarming cell. The next is asked about once that one is answered. */
static void watch_cells(const struct import_reading *reading, struct import_row *row)
{
    unsigned before = row->questions;
    for (size_t index = 0; index < wf_table_cells(reading->table, row->index) &&
                           row->questions == before && !row->is_left_out;
         index++) {
        const char *text = wf_table_cell(reading->table, row->index, index);
        if (!is_alarming(row, reading->answers->kind, reading->watches[index], text) &&
            !names_other_purpose(reading, index, text) && !strstr(text, "†"))
            continue;
        const char *heading = import_column_title(reading->table, reading->list, index);
        const char *about = import_form(reading, heading, text);
        if ((int32_t)index ==
            reading->list->columns[IMPORT_PURPOSE]) /* its fee is another question */
            about = import_format_text(reading->list, "status {{form}}", {"form", about});
        ask_status(reading, row, about, import_format_column_quote(reading, heading, text));
    }
}

static void read_comment(const struct import_reading *reading, struct import_row *row)
{
    const char *text = wf_table_comment(reading->table, row->index);
    if (*text)
        import_note_read(reading, row, IMPORT_COMMENT, text);
    if (!row->is_left_out &&
        (is_alarming(row, reading->answers->kind, WORDS, text) || strstr(text, "†")))
        ask_status(reading, row, import_form(reading, IMPORT_COMMENT, text),
                   import_format_column_quote(reading, IMPORT_COMMENT, text));
}

/* A star or a dagger after a name is a mark, and may well be a status. */
static bool is_note(const char *text, enum import_kind kind)
{
    return !import_has_warning_word(text, kind) && !strchr(text, '*') && !strstr(text, "†");
}

static void read_mark(const struct import_reading *reading, struct import_row *row,
                      enum wf_table_mark mark)
{
    bool is_hidden = mark == WF_TABLE_HIDDEN;
    if (is_hidden && wf_table_has_mark(reading->table, row->index, mark))
        import_remark(reading->list, row->number, TEXT_REMARK_HIDDEN);
    if (wf_table_has_mark(reading->table, row->index, mark))
        (void)import_confirm(reading, row, is_hidden ? "row-hidden" : "row-struck",
                             is_hidden ? "hidden rows" : "crossed-out rows",
                             is_hidden ? TEXT_ROW_HIDDEN : TEXT_ROW_STRUCK);
}

static bool names_death(const char *text)
{
    if (!text || (strchr(text, '@') && !strchr(text, ' ')))
        return false;
    g_autofree char *words = import_words(text);
    return strstr(text, "†") || import_has_any(words, DEATHS);
}

/* Whether the row may say that the person has died. Names, titles, and topics are not searched: a
 * name can be Rip, and a training can be about death. */
static bool mentions_death(const struct import_reading *reading, const struct import_row *row)
{
    const int32_t *at = reading->list->columns;
    bool does = names_death(reading->addition) || names_death(reading->section) ||
                names_death(wf_table_comment(reading->table, row->index));
    for (int32_t index = 0; !does && (size_t)index < wf_table_cells(reading->table, row->index);
         index++) {
        const char *text = wf_table_cell(reading->table, row->index, (size_t)index);
        if (!*text || index == at[IMPORT_NAME] || index == at[IMPORT_FIRST] ||
            index == at[IMPORT_LAST] || index == at[IMPORT_TITLE] || index == at[IMPORT_TOPIC])
            continue;
        does = names_death(text) || (reading->watches[index] == FLAG &&
                                     is_alarming(row, reading->answers->kind, FLAG, text) &&
                                     names_death_column(wf_table_cell(
                                         reading->table, reading->list->header, (size_t)index)));
    }
    return does;
}

void import_status_read(struct import_reading *reading, struct import_row *row)
{
    row->mentions_death = mentions_death(reading, row);
    read_mark(reading, row, WF_TABLE_HIDDEN);
    read_mark(reading, row, WF_TABLE_STRUCK);
    read_columns(reading, row);
    if (reading->addition && is_note(reading->addition, reading->answers->kind))
        import_note_judge(reading, row, TEXT_AFTER_NAME, reading->addition);
    else if (reading->addition)
        import_status_judge(reading, row, TEXT_AFTER_NAME, reading->addition);
    if (reading->section) {
        const char *heading = import_short(reading->list, reading->section, 200);
        apply_status(reading, row, heading,
                     import_format_text(reading->list, "under {{heading}}", {"heading", heading}),
                     import_format_text(reading->list, TEXT_UNDER_HEADING, {"text", heading}));
    }
    if (reading->sheet != reading->section)
        ask_title(reading, row, "whole-list", reading->sheet, TEXT_ON_SHEET);
    ask_title(reading, row, "whole-list", reading->title, TEXT_HAS_TITLE);
    ask_title(reading, row, "whole-list", reading->file_name, TEXT_IN_FILE);
    ask_title(reading, row, "footnote", reading->footnote, TEXT_UNDER_TITLE);
    watch_cells(reading, row);
    import_notes_read(reading, row);
    read_comment(reading, row);
}

void import_line_judge(const struct import_reading *reading, unsigned number, const char *text)
{
    struct import_list *list = reading->list;
    g_autofree char *words = import_words(text);
    bool is_accounted_for = false, needs_question = import_line_needs_question(reading, text);
    for (guint i = 0; needs_question && i < list->rows->len; i++) {
        struct import_row *row = import_row_at(list, i);
        g_autofree char *bare = wf_name_before_comma(row->name), *name = import_words(bare);
        bool is_named = name[1] && strstr(words, name);
        const char *title = import_cell(reading, row->index, IMPORT_TITLE);
        is_accounted_for |= row->is_left_out && *title && g_str_match_string(title, text, FALSE);
        is_accounted_for |= is_named || row->paid_back_in == number || row->number > number;
        row->mentions_death |= is_named && names_death(text);
        if (is_named && !row->is_left_out && row->paid_back_in != number)
            ask_standing(
                reading, row, "footnote", import_form(reading, bare, text),
                import_format_text(list, TEXT_HAS_LINE, {"text", import_short(list, text, 200)}),
                TEXT_AS_LISTED);
    }
    /* A line below the last row that is about no row in particular may be about all of them. */
    for (guint i = 0; needs_question && !is_accounted_for && i < list->rows->len; i++)
        if (!import_row_at(list, i)->is_left_out)
            ask_title(reading, import_row_at(list, i), "whole-list", text, TEXT_HAS_LAST_LINE);
    for (guint i = 0; needs_question && i < list->rows->len; i++)
        import_renewed_apply(reading, import_row_at(list, i));
}
