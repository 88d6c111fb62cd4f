/* Reads the days of an imported list.  import_days_survey() works out the order of month and day from all its dates, and
 * import_day_cell() reads one cell, or asks the coordinator about a date that is missing, ambiguous, or implausible. */
#include "import_reading.h"

#include "wf_bare.h"
#include "wf_locale.h"

#include <string.h>

#include "import_reading_texts.def"
#include "import_row_texts.def"

enum { YEARS_BACK = 25, FIRST_DAY = 3652 /* January 1, 1980 */ };
enum { DUE_DATES_AHEAD = 3 }; /* as many as renewal allows when a due date is corrected */

int32_t import_clock_read(const char *text, bool *is_sure)
{
    text += strspn(text, " ");
    int digits = (int)strspn(text, "0123456789");
    bool is_hour = (digits == 1 || digits == 2) && !strchr(text, ':');
    g_autofree char *whole =
        is_hour ? g_strdup_printf("%.*s:00%s", digits, text, text + digits) : g_strdup(text);
    struct bare_clock clock = bare_clock(whole);
    if (!clock.start || clock.minutes > 24 * 60 || (is_hour && *clock.zone))
        return -1;
    const char *mark = strpbrk(clock.start, "aApP");
    /* The half of the day is sure with AM or PM, with a leading zero, or from 13:00 on. */
    *is_sure = (mark && mark < clock.zone) || *clock.start == '0' || clock.minutes >= 13 * 60;
    return (int32_t)clock.minutes;
}

/* Moves a day to the association's own, if the text has a time with a zone.  `zone` is for a text without one, or "".
 * Midnight in UTC is how programs write a day that has no time, so it stays.  Returns an unknown zone, or NULL. */
static const char *localize(const struct import_answers *answers, const char *text,
                            const char *zone, wf_date *day)
{
    struct bare_clock clock = bare_clock(text);
    long offset = 0;
    zone = *clock.zone ? clock.zone : zone;
    if (!clock.start || !*zone)
        return NULL;
    if (!bare_zone(zone, &offset) || !answers->policy)
        return zone;
    if (clock.minutes || offset)
        *day = wf_policy_local_date(answers->book, answers->policy,
                                    wf_time_from_utc_date(*day) +
                                        (clock.minutes - offset) * WF_MINUTE);
    return NULL;
}

/* Whether dates are month first because every row has an American time zone, as in PayPal's export.
 * PayPal gives foreign accounts its own zone too, so the association must also be American. */
static bool is_american(const struct import_reading *reading)
{
    const struct wf_association *policy = reading->answers->policy;
    bool is_us = policy && g_str_has_suffix(policy->locale, "-US"), has_zone = false;
    for (size_t row = reading->list->header + 1; is_us && row < wf_table_rows(reading->table);
         row++) {
        g_autofree char *zone = import_words(import_cell(reading, row, IMPORT_ZONE));
        has_zone |= zone[1] != '\0';
        is_us = !zone[1] || import_rank(zone, "est|edt|cst|cdt|mst|mdt|pst|pdt|akst|akdt|hst");
    }
    return is_us && has_zone;
}

/* The question about the order of month and day, under whose key the order is remembered for the next list. */
static const struct import_question order_question = {
    .code = "month-or-day-first", .about = "dates", .text = TEXT_WHICH_FIRST};
static const struct wf_value orders[] = {[WF_MONTH_FIRST] = {"month-first", TEXT_MONTH_IS_FIRST},
                                         [WF_DAY_FIRST] = {"day-first", TEXT_DAY_IS_FIRST}};

/* The order for a list whose cells show none: that of the last list with these headings, or else the country's. */
static int assumed_order(const struct import_reading *reading)
{
    int usual = is_american(reading) ? WF_MONTH_FIRST : WF_ORDER_UNKNOWN;
    const char *recalled = import_recall(reading, &order_question);
    if (!recalled)
        return import_answer_for(reading, order_question.code, order_question.about)
                   ? WF_ORDER_UNKNOWN
                   : usual;
    int order = strcmp(recalled, orders[WF_DAY_FIRST].name) == 0 ? WF_DAY_FIRST : WF_MONTH_FIRST;
    import_remember(reading, &order_question, recalled,
                    order == usual ? NULL : orders[order].value);
    return order;
}

/* A date that can be read only one way settles the order for all, unless another contradicts it. */
void import_days_survey(struct import_reading *reading)
{
    static const enum import_column columns[] = {
        IMPORT_ENDORSED,     IMPORT_DATE,    IMPORT_UNTIL,       IMPORT_ENDORSED_2, IMPORT_UNTIL_2,
        IMPORT_MEMBER_UNTIL, IMPORT_RENEWED, IMPORT_LEAVE_UNTIL, IMPORT_REINSTATED};
    bool seen[3] = {false};
    for (size_t row = reading->list->header + 1; row < wf_table_rows(reading->table); row++)
        for (size_t i = 0; i < G_N_ELEMENTS(columns); i++)
            seen[wf_day_order_of(import_cell(reading, row, columns[i]))] = true;
    reading->dates = reading->answers->dates;
    if (reading->dates == WF_ORDER_UNKNOWN && seen[WF_MONTH_FIRST] != seen[WF_DAY_FIRST]) {
        reading->dates = seen[WF_MONTH_FIRST] ? WF_MONTH_FIRST : WF_DAY_FIRST;
        /* One mistyped cell would otherwise turn an American list around unnoticed. */
        if (reading->dates == WF_DAY_FIRST &&
            !import_assume(reading, 0, order_question.code, order_question.about,
                           TEXT_READ_DAY_FIRST))
            reading->dates = WF_ORDER_UNKNOWN;
    }
    if (reading->dates != WF_ORDER_UNKNOWN)
        import_remember(reading, &order_question, orders[reading->dates].name, NULL);
    else if (!seen[WF_DAY_FIRST])
        reading->dates = assumed_order(reading);
}

static const char *date_name(const struct import_reading *reading, enum import_column column)
{
    bool is_end = column == IMPORT_UNTIL || column == IMPORT_UNTIL_2;
    if (column == IMPORT_MEMBER_UNTIL)
        return TEXT_MEMBERSHIP_DATE;
    if (column == IMPORT_LEAVE_UNTIL || column == IMPORT_REINSTATED)
        return column == IMPORT_LEAVE_UNTIL ? TEXT_LEAVE_DATE : TEXT_REINSTATED_DATE;
    if (column == IMPORT_RENEWED)
        return TEXT_RENEWED_DATE;
    if (reading->answers->kind == IMPORT_ENDORSEMENTS)
        return is_end ? TEXT_RENEWAL_DATE : TEXT_ENDORSED_DATE;
    return is_end ? TEXT_END_DATE : TEXT_PLAIN_DATE;
}

/* The zone can be in the cell, in a column of its own, or in the heading. */
static void apply_zone(const struct import_reading *reading, struct import_row *row,
                       enum import_column column, wf_date *day)
{
    const char *text = import_cell(reading, row->index, column),
               *zone = import_cell(reading, row->index, IMPORT_ZONE);
    const char *time = strchr(text, ':') ? text : import_cell(reading, row->index, IMPORT_TIME);
    if (!*time)
        return;
    g_autofree char *heading = import_words(import_heading(reading, column));
    zone = localize(reading->answers, time,
                    !*zone && import_has_any(heading, "utc|gmt") ? "UTC" : zone, day);
    if (!zone)
        return;
    zone = import_short(reading->list, zone, 40);
    (void)import_confirm(reading, row, "zone-unknown",
                         import_format_text(reading->list, "zone {{zone}}", {"zone", zone}),
                         import_format_text(reading->list, TEXT_UNKNOWN_ZONE, {"zone", zone}));
}

/* Asks which day a bare serial number means in a workbook that counts from 1904. It may have been
 * pasted from a workbook that counts from 1900, which is 1,462 days earlier. */
static void apply_epoch(const struct import_reading *reading, struct import_row *row,
                        const char *what, const char *text, wf_date *day)
{
    enum { DAYS_TO_1904 = 1462 };
    if (text[strspn(text, "0123456789")] ||
        !wf_table_sheet(reading->table, wf_table_chosen(reading->table))->has_1904)
        return;
    const char *answer =
        import_choose(reading, row,
                      &(struct import_question){
                          .code = "no-such-day",
                          .about = "dates as numbers",
                          .text = import_format_text(
                              reading->list, TEXT_WHICH_DATE, {"column", what}, {"text", text},
                              {"first", wf_day(import_locale_of(reading), *day)},
                              {"second", wf_day(import_locale_of(reading), *day + DAYS_TO_1904)}),
                          .choices = {{"earlier", TEXT_EARLIER_DAY}, {"later", TEXT_LATER_DAY}}});
    if (g_strcmp0(answer, "later") == 0)
        *day += DAYS_TO_1904;
}

static bool is_start(enum import_column column)
{
    return column == IMPORT_ENDORSED || column == IMPORT_ENDORSED_2;
}

/* For a cell such as "2019" or "May 2019", asks once per column whether to use the first or the
 * last day. The day of an endorsement may also stay unknown. False for any other cell. */
static bool read_part_of_day(const struct import_reading *reading, struct import_row *row,
                             enum import_column column, wf_date *day)
{
    const char *text = import_cell(reading, row->index, column);
    int months = bare_months(text, day);
    if (!months)
        return false;
    const char *answer = import_choose(
        reading, row,
        &(struct import_question){
            .code = "no-such-day",
            .about = import_shape(reading, import_heading(reading, column),
                                  months > 1 ? "year" : "month"),
            .text = import_format_text(reading->list, months > 1 ? TEXT_ONLY_YEAR : TEXT_ONLY_MONTH,
                                       {"column", date_name(reading, column)}, {"text", text}),
            .choices = {{"first-day", TEXT_FIRST_DAY},
                        {"last-day", TEXT_LAST_DAY},
                        {is_start(column) ? IMPORT_UNKNOWN_DAY : NULL, TEXT_NO_DAY}}});
    row->is_start_assumed |= g_strcmp0(answer, IMPORT_UNKNOWN_DAY) == 0;
    if (g_strcmp0(answer, "last-day") == 0)
        *day = wf_date_add_months(*day, months) - 1;
    return true;
}

/* Hours can have both of their days in one cell, which then also sets the row's `until`. */
static bool may_be_range(const struct import_reading *reading, const struct import_row *row,
                         enum import_column column)
{
    return reading->answers->kind == IMPORT_HOURS && column == IMPORT_DATE &&
           !*import_cell(reading, row->index, IMPORT_UNTIL);
}

/* Reads the date in a cell, or asks. A word in place of an end date, such as "Lifetime", is asked
 * about once for all rows; a start date is asked about row by row. Returns the key of such a shared
 * question, or NULL. */
static const char *read_cell(const struct import_reading *reading, struct import_row *row,
                             enum import_column column, wf_date *day)
{
    const char *text = import_short(reading->list, import_cell(reading, row->index, column), 200);
    const char *what = date_name(reading, column), *about = NULL;
    bool is_end = column == IMPORT_UNTIL || column == IMPORT_UNTIL_2;
    wf_date other = 0;
    if ((is_end || column == IMPORT_MEMBER_UNTIL) && *text && strcmp(text, "-") != 0 &&
        !strpbrk(text, "0123456789"))
        about = import_form(reading, import_heading(reading, column), text);
    bool is_meeting_day = column == IMPORT_DATE && reading->list->columns[column] < 0 && !*text;
    if (is_meeting_day)
        about = "day of the meeting";
    const char *answer = about ? import_answer_for(reading, "no-such-day", about) : NULL;
    if (g_strcmp0(answer, IMPORT_LEAVE_OUT) == 0)
        import_leave_out(row, TEXT_OUT_ASKED);
    enum bare_day_result read = bare_day(answer ? answer : text, reading->dates, day, &other);
    if (read == BARE_DAY_WRONG && may_be_range(reading, row, column)) {
        struct wf_range days, others;
        read = bare_range(answer ? answer : text, reading->dates, &days, &others);
        /* If both readings begin on the same day, the question must show their last days to tell them apart. */
        bool shows_last = read == BARE_DAY_EITHER && days.first == others.first;
        *day = shows_last ? days.last : days.first;
        other = shows_last ? others.last : others.first;
        row->until = days.last;
    }
    switch (is_meeting_day && read == BARE_DAY_NONE ? BARE_DAY_WRONG : read) {
    case BARE_DAY_GOOD:
        apply_epoch(reading, row, what, answer ? answer : text, day);
        apply_zone(reading, row, column, day);
        break;
    case BARE_DAY_EITHER:
        import_list_ask(reading->list, row, "month-or-day-first",
                        "--dates month-first (or day-first)",
                        import_format_text(reading->list, TEXT_WHICH_DATE, {"column", what},
                                           {"text", answer ? answer : text},
                                           {"first", wf_day(import_locale_of(reading), *day)},
                                           {"second", wf_day(import_locale_of(reading), other)}));
        break;
    case BARE_DAY_NONE:
        *day = is_end ? reading->answers->until : 0;
        if (!*day)
            import_ask_cell(
                reading, row, column, "day-missing",
                is_end ? "--renewed-until YYYY-MM-DD" : import_correct_or_skip(reading, row),
                import_format_text(reading->list, is_start(column) ? TEXT_NO_START : TEXT_NO_DATE,
                                   {"column", what}));
        break;
    case BARE_DAY_WRONG:
        if (read_part_of_day(reading, row, column, day))
            break;
        import_ask_cell(reading, row, column, "no-such-day", import_correct_or_skip(reading, row),
                        is_meeting_day
                            ? TEXT_WHICH_MEETING_DAY
                            : import_format_text(reading->list,
                                                 is_start(column) ? TEXT_BAD_START : TEXT_BAD_DATE,
                                                 {"column", what}, {"text", text}));
        if (about)
            import_ask_for_all(reading, NULL, about, "YYYY-MM-DD\"");
        break;
    }
    return about;
}

static wf_date latest_due(const struct import_answers *answers)
{
    wf_date due = answers->today - 1;
    for (int i = 0; i < DUE_DATES_AHEAD; i++)
        due = answers->policy ? wf_policy_next_due(wf_policy_edition(answers->policy, due + 1), due)
                              : wf_date_add_months(due, 12);
    return due;
}

/* Renewal takes no date before 1980 and no due date too far ahead, so those must be corrected.  Other implausible dates
 * need only a confirmation.  Callers check the dates in the future, except the end of a membership. */
void import_day_cell(const struct import_reading *reading, struct import_row *row,
                     enum import_column column, wf_date *day)
{
    const struct import_answers *answers = reading->answers;
    unsigned before = row->questions;
    const char *about = read_cell(reading, row, column, day);
    bool is_membership = column == IMPORT_MEMBER_UNTIL || answers->kind == IMPORT_MEMBERSHIPS;
    bool is_due = answers->kind == IMPORT_ENDORSEMENTS &&
                  (column == IMPORT_UNTIL || column == IMPORT_UNTIL_2);
    if (row->questions != before || row->is_left_out)
        return;
    if (*day < FIRST_DAY || (is_due && *day > latest_due(answers))) {
        import_ask_cell(
            reading, row, column, "day-implausible", import_correct_or_skip(reading, row),
            import_format_text(reading->list, *day < FIRST_DAY ? TEXT_TOO_EARLY : TEXT_TOO_FAR,
                               {"column", date_name(reading, column)},
                               {"date", wf_day(import_locale_of(reading), *day)}));
    } else if (!about && (is_membership || answers->kind != IMPORT_ENDORSEMENTS)) {
        /* A list may hold the whole history of an association. */
        struct wf_plausible_days plausible = {
            .first = wf_date_add_months(answers->today, -12 * YEARS_BACK),
            .last =
                is_membership ? wf_plausible_days(WF_MEMBERSHIP, answers->today).last : INT32_MAX};
        struct wf_typed typed = wf_typed_judge_day(*day, plausible, NULL);
        import_take(reading, row, column, "day-implausible",
                    is_membership ? "member through {{value}}" : "day {{value}}", &typed);
    }
}

bool import_is_day_before(const struct import_reading *reading, const char *text, wf_date limit)
{
    wf_date day = 0, other = 0;
    enum bare_day_result read = bare_day(text, reading->dates, &day, &other);
    return day < limit && (read == BARE_DAY_GOOD || (read == BARE_DAY_EITHER && other < limit));
}

bool import_take_until(struct import_answers *answers, const char *text)
{
    wf_date day = 0, other = 0;
    answers->until = bare_day(text, WF_ORDER_UNKNOWN, &day, &other) == BARE_DAY_GOOD ? day : 0;
    return answers->until != 0;
}
