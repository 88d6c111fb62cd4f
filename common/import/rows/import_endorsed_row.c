/* Reads one row of an imported list of endorsed people: its endorsements (each a category and an age line), the day on
 * which they were earned, and the day through which they are renewed, `until`.  The dates are checked against each
 * other and against the association's renewal policy, and whatever does not fit is a question for the coordinator.
 *
 * import_endorsed_read(), at the end, is the entry point.  A row of the file that names several endorsements becomes
 * several rows of the list, with the same number. */
#include "import_reading.h"

#include "wf_category_names.h"
#include "wf_locale.h"
#include "wf_validate.h"

#include "endorse/v1/events.pb-c.h"

#include <string.h>

#include "import_reading_texts.def"
#include "import_row_texts.def"

/* ---- who is who ---- */

static void judge_contact(const struct import_reading *reading, struct import_row *row)
{
    if (*row->given_id && !wf_id_is_valid(row->given_id))
        import_ask_cell(
            reading, row, IMPORT_ID, "id-invalid", TEXT_CORRECT_CELL,
            import_format_text(reading->list, TEXT_BAD_ID,
                               {"text", import_short(reading->list, row->given_id, 200)}));
    if (!*row->email)
        return;
    struct wf_typed email = wf_typed_address(row->email, NULL);
    import_take(reading, row, IMPORT_EMAIL, "email-invalid", "{{value}}", &email);
}

/* Asks whether two names with one email address are one person, unless both rows have IDs. */
static void judge_address(struct import_reading *reading, struct import_row *row)
{
    char email[260];
    if (!*row->email || row->is_left_out)
        return;
    import_plain(row->email, email, sizeof email);
    /* `emails` has the index + 1 of the first row with each address, so 0 means none. */
    size_t first_position = GPOINTER_TO_SIZE(g_hash_table_lookup(reading->emails, email));
    if (!first_position) {
        (void)g_hash_table_insert(reading->emails, g_strdup(email),
                                  GSIZE_TO_POINTER(reading->list->rows->len + 1));
        return;
    }
    const struct import_row *first = import_row_at(reading->list, first_position - 1);
    const char *name = first->name;
    g_autofree char *one = import_name_key(name), *other = import_name_key(row->name);
    if (strcmp(one, other) == 0 || (*row->given_id && *first->given_id))
        return;
    const char *answer = import_indexed_answer(reading->sharings, row->number);
    if (reading->answers->shared == IMPORT_SHARED_TWO || g_strcmp0(answer, "two") == 0)
        return;
    if (reading->answers->shared == IMPORT_SHARED_ONE || g_strcmp0(answer, "one") == 0)
        row->name = name;
    else
        import_list_ask(reading->list, row, "address-shared", "--shared-address one (or two)",
                        import_format_text(reading->list, TEXT_SHARED,
                                           {"name", import_short(reading->list, name, 200)}));
}

/* ---- endorsements ---- */

/* Where one endorsement of a row is written. */
struct source {
    enum import_column category, endorsed, until;
};

/* If the cell seems to name several endorsements, all of them together are one of the choices. */
static void ask_endorsement(const struct import_reading *reading, struct import_row *row,
                            enum import_column column, const struct import_named *named)
{
    const char *text = import_short(reading->list, import_cell(reading, row->index, column), 200);
    g_autoptr(GString) all = g_string_new(NULL);
    size_t count = 0;
    import_ask_cell(
        reading, row, column, "endorsement-unknown", import_correct_or_skip(reading, row),
        *text ? import_format_text(reading->list, TEXT_WHICH_ENDORSEMENT, {"text", text})
              : TEXT_NO_ENDORSEMENT);
    for (size_t i = 0; i < named->count; i++) {
        for (int32_t ages = 1; ages < WF_AGE_LINES && named->all[i].category > 0; ages++) {
            if (named->all[i].age_line & ages)
                g_string_append_printf(all, "%s%s", count++ ? ", " : "",
                                       wf_category_short(named->all[i].category, ages));
        }
    }
    struct import_question *question = import_last_question(reading->list);
    const char *both = g_string_chunk_insert_const(reading->list->texts, all->str);
    if (*text)
        import_ask_for_all(reading, import_column_meaning(column), text,
                           "IFA\" (or IFS, IMHS, ...)");
    if (count > 1)
        question->choices[0] = (struct wf_value){
            both, import_format_text(reading->list, TEXT_ALL_OF, {"endorsements", both})};
}

/* Leaves `named` empty if the cell is in question. */
static void read_endorsements(const struct import_reading *reading, struct import_row *row,
                              enum import_column column, struct import_named *named)
{
    const char *text = import_cell(reading, row->index, column),
               *heading = import_heading(reading, column);
    const char *meant = import_answer_for(reading, import_column_meaning(column),
                                          import_short(reading->list, text, 200));
    import_endorsements_read(text, named);
    int32_t written = import_ages_read(text);
    if (g_strcmp0(meant, IMPORT_LEAVE_OUT) == 0)
        import_leave_out(row, TEXT_OUT_ASKED);
    if (meant)
        import_endorsements_read(meant, named);
    bool is_status = named->count <= 1 && import_is_status(named->rest, IMPORT_ENDORSEMENTS);
    bool is_clear = named->count > 0 && !named->conflicts && (!*named->rest || is_status);
    if (is_status)
        import_status_judge(reading, row, heading, import_short(reading->list, named->rest, 200));
    if (named->has_past)
        import_remark(reading->list, row->number, TEXT_UNUSED_PAST);
    for (size_t i = 0; i < named->count; i++) {
        is_clear &= named->all[i].age_line != IMPORT_BOTH_AGES;
        named->all[i].age_line = named->all[i].age_line ? named->all[i].age_line : written;
    }
    if (!is_clear)
        ask_endorsement(reading, row, column, named);
    named->count = is_clear ? named->count : 0;
}

/* Finds the row's age line. The first source that names one wins: the endorsement's cell, the
 * column for ages, the heading, the section, the answer. */
static void read_ages(const struct import_reading *reading, struct import_row *row,
                      enum import_column column)
{
    const char *cell = import_cell(reading, row->index, IMPORT_AGE_LINE);
    int32_t listed = import_ages_read(cell);
    /* A range of ages that begins with 0 means infant, and one that begins with 3 means early childhood. */
    if (!listed && (*cell == '0' || *cell == '3'))
        listed = *cell == '0' ? ENDORSE__V1__AGE_LINE__IMH : ENDORSE__V1__AGE_LINE__ECMH;
    if (*cell && (!listed || (row->age_line && row->age_line != listed))) {
        if (!row->age_line || listed)
            import_ask_cell(reading, row, IMPORT_AGE_LINE, "ages-unclear", TEXT_CORRECT_CELL,
                            import_format_text(reading->list,
                                               listed ? TEXT_OTHER_AGES : TEXT_WHICH_AGES,
                                               {"text", import_short(reading->list, cell, 80)}));
        return;
    }
    const int32_t others[] = {listed, import_ages_read(import_heading(reading, column)),
                              reading->section_ages, reading->answers->age_line};
    for (size_t i = 0; i < G_N_ELEMENTS(others) && !row->age_line; i++)
        row->age_line = others[i];
    if (!row->age_line && row->category > 0)
        import_list_ask(reading->list, row, "which-ages", "--ages infant (or early-childhood)",
                        import_format_text(
                            reading->list, TEXT_WHICH_AGES,
                            {"text", import_short(reading->list,
                                                  import_cell(reading, row->index, column), 200)}));
}

/* Asks which kind of Mentor a row means. If the cell names nothing else (`is_alone`), the answer
 * replaces the cell. Otherwise it is a choice, so that the rest of the cell stays. */
static void ask_mentor(const struct import_reading *reading, struct import_row *row,
                       enum import_column column, bool is_alone)
{
    const char *text = import_short(reading->list, import_cell(reading, row->index, column), 200);
    const char *question = import_format_text(reading->list, TEXT_WHICH_MENTOR, {"text", text});
    if (is_alone) {
        import_ask_cell(
            reading, row, column, "which-mentor",
            import_format_text(reading->list, "--read \"{{column}}/{{text}}=IMHM-C\" (or -P, -RF)",
                               {"column", import_column_meaning(column)}, {"text", text}),
            question);
        return;
    }
    const char *answer = import_choose(
        reading, row,
        &(struct import_question){
            .code = "which-mentor",
            .scope = import_format_text(reading->list, "{{column}} {{ages}}",
                                        {"column", import_column_meaning(column)},
                                        {"ages", wf_age_line_code(row->age_line)}),
            .about = import_format_text(reading->list, "row {{row}} mentor",
                                        {"row", wf_number(row->number)}),
            .text = question,
            .choices = {
                {"MHM_C", TEXT_CLINICAL}, {"MHM_P", TEXT_POLICY}, {"MHM_RF", TEXT_RESEARCH}}});
    row->category = answer ? wf_category_find(answer) : row->category;
}

/* ---- the day of the last renewal ---- */

/* The earliest and the latest day through which a renewal can have lasted. They differ only if the
 * rules have no renewal window. */
struct lasting {
    wf_date min, max;
};

/* Works out how long a renewal made on the day `on` lasts. With yearly due dates on December 31,
 * one made late, in January 2026, lasts through 2026. One made in the window before December 31,
 * 2026 lasts through 2027. */
static struct lasting renewal_lasts(const struct wf_association *policy, wf_date on)
{
    const struct wf_edition *edition = wf_policy_edition(policy, on);
    wf_date due = wf_policy_next_due(edition, on - 1), opens = wf_policy_window_opens(edition, due),
            next = wf_policy_next_due(wf_policy_edition(policy, due + 1), due);
    int32_t years = edition->renewal == WF_RENEWAL_FIXED ? edition->cycle_years : 1;
    bool is_late = on <= wf_policy_grace_end(edition, wf_date_add_months(due, -12 * years));
    if (opens == WF_NO_DATE)
        return (struct lasting){is_late ? due : next, next};
    wf_date until = is_late || on < opens ? due : next;
    return (struct lasting){until, until};
}

/* Reads the day of the last renewal, or 0. If the row also has a renewal date, this cell is only a
 * check, so a text that is no date counts as a note. */
static wf_date read_renewed(const struct import_reading *reading, struct import_row *row,
                            bool has_until)
{
    const char *text = import_filled(reading, row, IMPORT_RENEWED);
    unsigned before = row->questions;
    wf_date day = 0;
    if (!*text)
        return 0;
    if (has_until && !import_is_day_before(reading, text, INT32_MAX)) {
        import_note_judge(reading, row, import_heading(reading, IMPORT_RENEWED), text);
        return 0;
    }
    import_day_cell(reading, row, IMPORT_RENEWED, &day);
    if (row->questions == before && day > reading->answers->today)
        import_ask_cell(reading, row, IMPORT_RENEWED, "day-implausible",
                        import_correct_or_skip(reading, row), TEXT_FACT_IN_FUTURE);
    return day;
}

/* Derives the renewal date from the last renewal, and asks once whether to. False if the answer is
 * no. */
static bool work_out_until(const struct import_reading *reading, struct import_row *row,
                           wf_date renewed)
{
    row->until = renewal_lasts(reading->answers->policy, renewed).min;
    const char *answer = import_choose(
        reading, row,
        &(struct import_question){
            .code = "day-missing",
            .about = "last renewed",
            .text = import_format_text(reading->list, TEXT_ONLY_RENEWED,
                                       {"date", wf_day(import_locale_of(reading), renewed)},
                                       {"until", wf_day(import_locale_of(reading), row->until)}),
            .choices = {{"rules", TEXT_BY_RULES}, {"no", TEXT_NOT_BY_RULES}}});
    return g_strcmp0(answer, "no") != 0;
}

/* Asks which date is right if the listed renewal date does not follow from the last renewal. Rows
 * with the same two dates share the question. */
static void check_until(const struct import_reading *reading, struct import_row *row,
                        wf_date renewed)
{
    struct lasting lasts = renewal_lasts(reading->answers->policy, renewed);
    struct import_list *list = reading->list;
    char listed[WF_DATE_TEXT], ruled[WF_DATE_TEXT];
    if (row->until >= lasts.min && row->until <= lasts.max)
        return;
    wf_date_format(row->until, listed);
    wf_date_format(lasts.min, ruled);
    const char *answer = import_choose(
        reading, row,
        &(struct import_question){
            .code = "column-unclear",
            .about = import_format_text(list, "renewed until {{listed}} or {{ruled}}",
                                        {"listed", listed}, {"ruled", ruled}),
            .text = import_format_text(list, TEXT_RENEWED_DIFFERS,
                                       {"listed", wf_day(import_locale_of(reading), row->until)},
                                       {"date", wf_day(import_locale_of(reading), renewed)},
                                       {"until", wf_day(import_locale_of(reading), lasts.min)}),
            .choices = {{"listed", import_format_text(
                                       list, TEXT_RENEWED_THROUGH,
                                       {"date", wf_day(import_locale_of(reading), row->until)})},
                        {"rules", import_format_text(
                                      list, TEXT_RENEWED_THROUGH,
                                      {"date", wf_day(import_locale_of(reading), lasts.min)})}}});
    if (g_strcmp0(answer, "rules") == 0)
        row->until = lasts.min;
}

/* Whether an endorsement that is not active comes in without a date.  Only a script's --renewed-until or an answer about
 * this very text gives it one, since a date for the active rows would be untrue of it. */
static bool is_undated(const struct import_reading *reading, struct import_row *row,
                       enum import_column column)
{
    const char *text = import_cell(reading, row->index, column),
               *heading = import_heading(reading, column);
    if (strpbrk(text, "0123456789") ||
        (!*text && reading->answers->until && !reading->answers->is_on_page) ||
        import_answer_for(reading, "no-such-day", import_form(reading, heading, text)))
        return false;
    unsigned before = row->questions;
    if (import_is_status(text, IMPORT_ENDORSEMENTS))
        import_status_judge(reading, row, heading, text);
    else if (row->standing != IMPORT_ACTIVE && *text)
        import_note_read(reading, row, heading, text);
    return row->standing != IMPORT_ACTIVE || row->questions != before;
}

/* Reads the renewal date from `column` (`has_until`), or derives it from the last renewal. A last renewal on or
 * before the day of the endorsement is ignored. Returns false if the row has no date of its own to go by. A change
 * in `row->questions` means that a step has asked something. */
static bool read_until(const struct import_reading *reading, struct import_row *row,
                       enum import_column column)
{
    const char *text = import_cell(reading, row->index, column);
    bool has_until = *text && strcmp(text, "-") != 0;
    unsigned questions_before = row->questions;
    wf_date renewed = column == IMPORT_UNTIL && reading->answers->policy
                          ? read_renewed(reading, row, has_until)
                          : 0;
    bool has_last_renewal = row->questions == questions_before && !row->is_left_out &&
                            renewed != 0 && renewed > row->endorsed;
    if (!has_until && (row->questions != questions_before ||
                       (has_last_renewal && work_out_until(reading, row, renewed))))
        return true;
    row->until = 0;
    if (is_undated(reading, row, column))
        return false;
    import_day_cell(reading, row, column, &row->until);
    if (has_until && has_last_renewal && row->questions == questions_before && !row->is_left_out)
        check_until(reading, row, renewed);
    return has_until;
}

/* ---- the days of an endorsement ---- */

#define RECENT "just passed"

/* If the grace period is over, asks whether to import the row as lapsed, since renewal would refuse
 * it as active. If it has just ended, the person may be still renewing. Returns whether that
 * applies. */
static bool ask_if_over(const struct import_reading *reading, struct import_row *row,
                        const char *until)
{
    const struct import_answers *answers = reading->answers;
    struct import_question question = {.code = "day-passed",
                                       .about = "too late to renew",
                                       .choices = {{"lapsed", TEXT_AS_LAPSED}}};
    if (!answers->policy)
        return false;
    const struct wf_edition *edition = wf_policy_edition(answers->policy, row->until);
    bool is_recent = wf_policy_renewing_until(edition, row->until) >= answers->today;
    /* A recent row gets the question RECENT, which also offers "renewing". It keeps the general question if only
     * that one has an answer, since scripts answer "too late to renew" for every such row. */
    if (is_recent && (import_answer_for(reading, question.code, RECENT) ||
                      !import_answer_for(reading, question.code, question.about)))
        question = (struct import_question){
            .code = question.code,
            .about = RECENT,
            .choices = {{"renewing", TEXT_AS_RENEWING}, {"lapsed", TEXT_AS_LAPSED}}};
    if ((answers->passed && !import_answer_for(reading, question.code, question.about)) ||
        wf_policy_grace_end(edition, row->until) >= answers->today)
        return false;
    question.text = import_format_text(reading->list, is_recent ? TEXT_JUST_PASSED : TEXT_TOO_LATE,
                                       {"date", until});
    const char *answer = import_choose(reading, row, &question);
    row->is_renewing = g_strcmp0(answer, "renewing") == 0;
    if (answer && !row->is_renewing)
        row->standing = IMPORT_LAPSED;
    return true;
}

static void judge_days(const struct import_reading *reading, struct import_row *row,
                       const struct source *source, bool has_until)
{
    char until[WF_DATE_TEXT];
    const char *leave = import_correct_or_skip(reading, row);
    bool has_passed = row->until < reading->answers->today && row->standing == IMPORT_ACTIVE;
    wf_date_format(row->until, until);
    if (row->questions)
        return; /* the open questions come first */
    if (row->endorsed > reading->answers->today)
        import_ask_cell(reading, row, source->endorsed, "day-implausible", leave, TEXT_IN_FUTURE);
    else if (row->until != 0 && row->until <= row->endorsed)
        import_ask_cell(reading, row, source->until, "days-reversed", leave,
                        import_format_text(reading->list, TEXT_REVERSED, {"date", until}));
    else if (row->is_marked_lapsed && row->standing == IMPORT_LAPSED &&
             row->until >= reading->answers->today && has_until)
        (void)import_confirm(reading, row, "status-unclear", "lapsed before its date",
                             import_format_text(reading->list, TEXT_LAPSED_EARLY, {"date", until}));
    else if (has_passed && ask_if_over(reading, row, until))
        return;
    else if (has_passed && reading->answers->passed == IMPORT_PASSED_LEAVE)
        import_leave_out(row, TEXT_OUT_PASSED);
    else if (has_passed && !reading->answers->passed)
        import_list_ask(reading->list, row, "day-passed", "--passed import (or leave-out)",
                        import_format_text(reading->list, TEXT_PASSED, {"date", until}));
}

/* Checks a renewal date that is not one of the association's due dates. In a cycle of several years
 * that is a question, since it is often a membership's date. A past date waits for the row's other
 * questions, since the row may come in as lapsed. */
static void judge_cycle(const struct import_reading *reading, struct import_row *row)
{
    const struct wf_association *policy = reading->answers->policy;
    if (!policy || (row->questions && row->until < reading->answers->today) || row->is_left_out ||
        row->standing != IMPORT_ACTIVE)
        return;
    const struct wf_edition *edition = wf_policy_edition(policy, row->until);
    wf_date due = wf_policy_next_due(edition, row->until - 1);
    char until[WF_DATE_TEXT];
    wf_date_format(row->until, until);
    if (edition->renewal == WF_RENEWAL_FIXED && due == row->until &&
        due > wf_policy_next_due(edition, wf_date_add_months(reading->answers->today, 12)) &&
        !row->questions)
        import_remark(reading->list, row->number, TEXT_SKIPS_CYCLE);
    if (due == row->until)
        return;
    if (edition->renewal == WF_RENEWAL_ANNUAL && row->questions)
        return; /* its date may not be known yet */
    if (edition->renewal == WF_RENEWAL_ANNUAL)
        import_remark(reading->list, row->number, TEXT_OFF_DUE_DATE);
    else
        (void)import_confirm(
            reading, row, "day-implausible",
            import_format_text(reading->list, "due within a cycle, {{date}}", {"date", until}),
            import_format_text(reading->list, TEXT_WITHIN_CYCLE,
                               {"date", wf_day(import_locale_of(reading), row->until)},
                               {"due", wf_day(import_locale_of(reading), due)}));
}

/* Asks about a category that the association does not offer. It can be held and renewed, but no one
 * can apply for it, which a reinstatement may require. */
static void judge_offered(const struct import_reading *reading, struct import_row *row)
{
    const struct import_answers *answers = reading->answers;
    const struct wf_edition *edition =
        answers->policy ? wf_policy_edition(answers->policy, answers->today) : NULL;
    if (!edition || row->questions || row->standing == IMPORT_EMERITUS ||
        wf_policy_offers(edition, row->category, row->age_line))
        return;
    const char *title = wf_category_title(edition, row->category, row->age_line);
    /* One name may serve both age lines, and the other may be offered. */
    if (strcmp(wf_category_title(edition, row->category, ENDORSE__V1__AGE_LINE__IMH),
               wf_category_title(edition, row->category, ENDORSE__V1__AGE_LINE__ECMH)) == 0)
        title = import_format_text(reading->list, "{{title}} ({{ages}}-E)", {"title", title},
                                   {"ages", wf_age_line_code(row->age_line)});
    (void)import_confirm(
        reading, row, "category-not-offered", title,
        import_format_text(reading->list, TEXT_NOT_OFFERED, {"endorsement", title}));
}

/* ---- a leave, and a break ---- */

/* A leave that is still running under a row that is otherwise active is a question. */
static void judge_leave_cell(const struct import_reading *reading, struct import_row *row)
{
    const char *text = import_filled(reading, row, IMPORT_LEAVE_UNTIL);
    if (*text && row->standing == IMPORT_ACTIVE &&
        !import_is_day_before(reading, text, reading->answers->today))
        import_status_judge(reading, row, import_heading(reading, IMPORT_LEAVE_UNTIL), text);
}

static void read_leave(const struct import_reading *reading, struct import_row *row)
{
    wf_date today = reading->answers->today,
            latest = wf_date_add_months(today, import_leave_months(reading));
    unsigned before = row->questions;
    bool is_given = *import_filled(reading, row, IMPORT_LEAVE_UNTIL) != '\0';
    if (is_given)
        import_day_cell(reading, row, IMPORT_LEAVE_UNTIL, &row->leave_until);
    if (row->questions == before && (row->leave_until <= today || row->leave_until > latest))
        import_ask_cell(
            reading, row, IMPORT_LEAVE_UNTIL, is_given ? "day-implausible" : "day-missing",
            import_correct_or_skip(reading, row),
            import_format_text(reading->list, is_given ? TEXT_LEAVE_UNFIT : TEXT_WHICH_LEAVE_END,
                               {"latest", wf_day(import_locale_of(reading), latest)}));
}

static void read_reinstated(const struct import_reading *reading, struct import_row *row)
{
    unsigned before = row->questions;
    import_day_cell(reading, row, IMPORT_REINSTATED, &row->reinstated);
    if (row->questions == before && row->reinstated > MIN(reading->answers->today, row->until))
        import_ask_cell(reading, row, IMPORT_REINSTATED, "day-implausible",
                        import_correct_or_skip(reading, row), TEXT_REINSTATED_LATE);
    if (row->reinstated <= row->endorsed)
        row->reinstated = 0;
}

/* ---- the day of the endorsement ---- */

static void read_start(const struct import_reading *reading, struct import_row *row,
                       enum import_column column)
{
    g_autofree char *words = import_words(import_cell(reading, row->index, column));
    row->is_start_assumed = import_rank(words, IMPORT_UNKNOWN_DAY "|notknown|unk") != 0;
    if (!row->is_start_assumed)
        import_day_cell(reading, row, column, &row->endorsed);
}

/* Makes up the day of an endorsement that no one knows: January 1, two years back.  That is long enough that no rule
 * for a first renewal applies, and January 1 gives next week's export the same day. */
static void assume_start(const struct import_reading *reading, struct import_row *row)
{
    wf_date known = reading->answers->today;
    known = row->until ? MIN(known, row->until) : known;
    known = row->reinstated ? MIN(known, row->reinstated) : known;
    if (!row->endorsed)
        row->endorsed =
            wf_date_from_civil((struct wf_civil){wf_date_to_civil(known).year - 2, 1, 1});
    if (!row->questions && !row->is_left_out)
        import_remark(reading->list, row->number, TEXT_START_ASSUMED);
}

/* ---- the row ---- */

/* Adds a row for each endorsement in the cell, all with the same number. */
static void add_endorsements(struct import_reading *reading, struct import_row row,
                             struct source source)
{
    struct import_named named;
    read_endorsements(reading, &row, source.category, &named);
    read_start(reading, &row, source.endorsed);
    unsigned asked = row.questions;
    bool has_until = read_until(reading, &row, source.until);
    if (row.questions == asked)
        import_renewed_read(reading, &row);
    judge_days(reading, &row, &source, has_until);
    if (row.questions == asked)
        judge_cycle(reading, &row);
    if (row.standing == IMPORT_ON_LEAVE)
        read_leave(reading, &row);
    if (row.standing == IMPORT_ACTIVE && row.until &&
        *import_filled(reading, &row, IMPORT_REINSTATED))
        read_reinstated(reading, &row);
    if (row.is_start_assumed)
        assume_start(reading, &row);
    if (named.count > 1)
        import_remark(reading->list, row.number, TEXT_SAME_DATES);
    for (size_t i = 0; i < (row.is_left_out ? 1 : MAX(named.count, 1)); i++) {
        struct import_row one = row;
        if (named.count) {
            one.category = named.all[i].category;
            one.age_line = named.all[i].age_line;
            /* The row's one cell for ages is checked only against its first endorsement. */
            if (!one.age_line || (i == 0 && source.category == IMPORT_CATEGORY))
                read_ages(reading, &one, source.category);
        }
        if (one.category < 0) /* a Mentor of an unknown kind */
            ask_mentor(reading, &one, source.category, named.count == 1 && !*named.rest);
        if (!one.is_left_out && one.category > 0)
            judge_offered(reading, &one);
        const GArray *rows = reading->list->rows;
        const struct import_row *before =
            rows->len ? import_row_at(reading->list, rows->len - 1) : NULL;
        one.sibling = before && before->number == one.number ? before->sibling + 1 : 0;
        g_array_append_val(reading->list->rows, one);
    }
}

void import_endorsed_read(struct import_reading *reading, struct import_row *row)
{
    bool has_second = import_filled(reading, row, IMPORT_CATEGORY_2)[0] != '\0';
    import_status_read(reading, row);
    judge_leave_cell(reading, row);
    import_listing_read(reading, row);
    judge_contact(reading, row);
    judge_address(reading, row);
    if (*import_filled(reading, row, IMPORT_MEMBER_UNTIL))
        import_day_cell(reading, row, IMPORT_MEMBER_UNTIL, &row->member_until);
    if (!has_second || *import_filled(reading, row, IMPORT_CATEGORY))
        add_endorsements(reading, *row,
                         (struct source){IMPORT_CATEGORY, IMPORT_ENDORSED, IMPORT_UNTIL});
    if (!has_second)
        return;
    bool has_own_day = reading->list->columns[IMPORT_ENDORSED_2] >= 0;
    if (!has_own_day && *import_filled(reading, row, IMPORT_CATEGORY))
        import_remark(reading->list, row->number, TEXT_SAME_DATES);
    add_endorsements(reading, *row,
                     (struct source){IMPORT_CATEGORY_2,
                                     has_own_day ? IMPORT_ENDORSED_2 : IMPORT_ENDORSED,
                                     reading->list->columns[IMPORT_UNTIL_2] >= 0 ? IMPORT_UNTIL_2
                                                                                 : IMPORT_UNTIL});
}
