/* Reads days, ranges of days, and times as people and programs write them.  The first three sections parse a text.
 * "3/4/2021" has two meanings, so they take the order of month and day as `dates`, and give both readings as
 * IMPORT_DAY_EITHER if it is unknown.
 *
 * The last section serves the import of a list.  import_days_survey() works out the order from all its dates, and
 * import_day_cell() reads one cell, or asks the coordinator about a date that is missing, ambiguous, or implausible. */
#include "import_ranges.h"
#include "import_reading.h"
#include "import_typed.h"

#include "wf_locale.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "import_reading_texts.def"
#include "import_row_texts.def"

enum { DAY_TEXT_MAX = 100, FIRST_DAY = 3652 /* January 1, 1980 */ };
enum {
    SERIAL_MIN = 20000,
    SERIAL_END = 80000,
    SERIAL_OF_1970 = 25569
};                            /* a spreadsheet's day numbers */
enum { DUE_DATES_AHEAD = 3 }; /* as many as renewal allows when a due date is corrected */

/* ---- times ---- */

struct clock {
    const char *start; /* NULL if the text has no time */
    const char *zone;  /* all that follows the time */
    long minutes;
};

/* "3:05 PM", "T15:05:00.000Z" */
static struct clock find_clock(const char *text)
{
    const char *colon = strchr(text, ':');
    char *at = NULL;
    if (!colon || colon == text || !g_ascii_isdigit(colon[-1]) ||
        strspn(colon + 1, "0123456789") != 2)
        return (struct clock){.zone = ""};
    struct clock clock = {.start = colon - 1 - (colon - text > 1 && g_ascii_isdigit(colon[-2]))};
    long hours = strtol(clock.start, NULL, 10), minutes = strtol(colon + 1, &at, 10);
    at += strspn(at, ":.0123456789");
    at += strspn(at, " ");
    at += g_str_has_prefix(at, "\xe2\x80\xaf")
              ? 3
              : 0; /* the narrow space that some programs put before PM */
    if (*at && strchr("aApP", *at) && g_ascii_tolower(at[1 + (at[1] == '.')]) == 'm') {
        hours = hours % 12 + (g_ascii_tolower(*at) == 'p' ? 12 : 0);
        at += at[1] == '.' ? 3 : 2;
    }
    clock.minutes = hours * 60 + minutes;
    clock.zone = at + strspn(at, ". ");
    return clock;
}

int32_t import_clock_read(const char *text, bool *is_sure)
{
    text += strspn(text, " ");
    int digits = (int)strspn(text, "0123456789");
    bool is_hour = (digits == 1 || digits == 2) && !strchr(text, ':');
    g_autofree char *whole =
        is_hour ? g_strdup_printf("%.*s:00%s", digits, text, text + digits) : g_strdup(text);
    struct clock clock = find_clock(whole);
    if (!clock.start || clock.minutes > 24 * 60 || (is_hour && *clock.zone))
        return -1;
    const char *mark = strpbrk(clock.start, "aApP");
    /* The half of the day is sure with AM or PM, with a leading zero, or from 13:00 on. */
    *is_sure = (mark && mark < clock.zone) || *clock.start == '0' || clock.minutes >= 13 * 60;
    return (int32_t)clock.minutes;
}

/* Minutes east of UTC, for "PST", "Z", "-05:00", or "GMT+0800 (its name)". */
static bool read_zone(const char *zone, long *minutes)
{
    static const struct {
        const char *names;
        long minutes;
    } zones[] = {{"|z|ut|utc|gmt", 0}, {"edt", -240},      {"est|cdt", -300}, {"cst|mdt", -360},
                 {"mst|pdt", -420},    {"pst|akdt", -480}, {"akst", -540},    {"hst", -600},
                 {"bst|cet", 60},      {"cest", 120},      {"awst", 480},     {"acst", 570},
                 {"aest", 600},        {"acdt", 630},      {"aedt", 660}};
    const char *sign = zone + strcspn(zone, "+-");
    g_autofree char *name = g_ascii_strdown(zone, sign - zone);
    bool is_utc = !*name || import_rank(name, zones[0].names);
    if (*sign && is_utc && g_ascii_isdigit(sign[1]) && strspn(sign + 1, "0123456789") <= 4) {
        char *end = NULL;
        long number = strtol(sign + 1, &end, 10);
        *minutes = end - sign > 3 ? number / 100 * 60 + number % 100 : number * 60;
        if (end[0] == ':' && strspn(end + 1, "0123456789") == 2)
            *minutes += strtol(end + 1, &end, 10);
        *minutes *= *sign == '-' ? -1 : 1;
        return labs(*minutes) <= 14 * 60 && (!*end || g_str_has_prefix(end, " ("));
    }
    for (size_t i = 0; !*sign && i < G_N_ELEMENTS(zones); i++) {
        *minutes = zones[i].minutes;
        if (import_rank(name, zones[i].names))
            return true;
    }
    return false;
}

/* Moves a day to the association's own, if the text has a time with a zone.  `zone` is for a text without one, or "".
 * Midnight in UTC is how programs write a day that has no time, so it stays.  Returns an unknown zone, or NULL. */
static const char *localize(const struct import_answers *answers, const char *text,
                            const char *zone, wf_date *day)
{
    struct clock clock = find_clock(text);
    long offset = 0;
    zone = *clock.zone ? clock.zone : zone;
    if (!clock.start || !*zone)
        return NULL;
    if (!read_zone(zone, &offset) || !answers->policy)
        return zone;
    if (clock.minutes || offset)
        *day = wf_policy_local_date(answers->book, answers->policy,
                                    wf_time_from_utc_date(*day) +
                                        (clock.minutes - offset) * WF_MINUTE);
    return NULL;
}

/* ---- days ---- */

static int find_month(const char *word)
{
    static const char *const months[] = {
        "january", "february", "march",      "april",   "may",       "june",
        "july",    "august",   "september",  "october", "november",  "december",
        "enero",   "febrero",  "marzo",      "abril",   "mayo",      "junio",
        "julio",   "agosto",   "septiembre", "octubre", "noviembre", "diciembre"};
    for (size_t i = 0; strlen(word) >= 3 && i < G_N_ELEMENTS(months); i++) {
        if (g_str_has_prefix(months[i], word))
            return (int)i % 12 + 1;
    }
    return 0;
}

/* A two-digit year means 1970 to 2069. */
static bool make_date(long year, long month, long day, wf_date *date)
{
    char text[72];
    if (year < 100)
        year += year < 70 ? 2000 : 1900;
    (void)snprintf(text, sizeof text, "%04ld-%02ld-%02ld", year, month, day);
    return wf_date_parse(text, date);
}

struct parts {
    long numbers[3];
    size_t digits[3];
    int count, month; /* 0: no name of a month */
    char between;     /* the first sign between two numbers */
};

static bool take_word(const char *start, size_t length, struct parts *parts)
{
    g_autofree char *word = g_ascii_strdown(start, (gssize)length);
    int month = find_month(word);
    if (month && parts->month)
        return false;
    parts->month = month ? month : parts->month;
    return month ||
           import_rank(
               word,
               "st|nd|rd|th|t|of|de|del|at|mon|tue|tues|wed|thu|thur|thurs|fri|sat|sun|monday|"
               "tuesday|wednesday|thursday|friday|saturday|sunday");
}

/* False if the text is more than a date and a time: "12/31/2026 (lapsed)" is not just a day. */
static bool split_date(const char *text, struct parts *parts)
{
    struct clock clock = find_clock(text);
    long offset = 0;
    *parts = (struct parts){0};
    if (strlen(text) > DAY_TEXT_MAX || strpbrk(text, "?*") ||
        (!read_zone(clock.zone, &offset) &&
         (strlen(clock.zone) > 5 || clock.zone[strspn(clock.zone, "ABCDEFGHIJKLMNOPQRSTUVWXYZ")])))
        return false;
    for (const char *at = text; *at && (!clock.start || at < clock.start);) {
        size_t length = 0;
        while (g_ascii_isalpha(at[length]))
            length++;
        if (length && !take_word(at, length, parts))
            return false;
        if (g_ascii_isdigit(*at)) {
            if (parts->count == 3)
                return false;
            length = strspn(at, "0123456789");
            parts->between = parts->count ? parts->between : at[length];
            parts->numbers[parts->count] = strtol(at, NULL, 10);
            parts->digits[parts->count++] = length;
        }
        at += length ? length : 1;
    }
    return true;
}

/* 12 for a year alone, 1 for a month and year, and *first is its first day.  Otherwise 0. */
static int read_months(const char *text, wf_date *first)
{
    struct parts parts;
    if (!split_date(text, &parts) || parts.count == 0 || parts.count + (parts.month > 0) > 2)
        return 0;
    bool is_year_last = parts.count == 2 && parts.digits[1] == 4;
    long month = parts.count == 2 ? parts.numbers[!is_year_last] : parts.month;
    if (parts.digits[is_year_last] != 4 || (parts.count == 2 && !month) ||
        !make_date(parts.numbers[is_year_last], month ? month : 1, 1, first))
        return 0;
    return month ? 1 : 12;
}

bool import_month_read(const char *text, wf_date *first)
{
    return read_months(text, first) == 1;
}

/* Reads a date of three numbers.  A first number of four digits is the year.
 * For IMPORT_DAY_EITHER, *day is the month-first reading and *other the day-first one. */
static enum import_day read_numbers(const struct parts *parts, int dates, wf_date *day,
                                    wf_date *other)
{
    const long *n = parts->numbers;
    if (parts->digits[0] == 4)
        return make_date(n[0], n[1], n[2], day) ? IMPORT_DAY_GOOD : IMPORT_DAY_WRONG;
    bool month_first = make_date(n[2], n[0], n[1], day);
    bool day_first = make_date(n[2], n[1], n[0], other);
    if (dates == IMPORT_DAY_FIRST) {
        *day = *other;
        return day_first ? IMPORT_DAY_GOOD : IMPORT_DAY_WRONG;
    }
    if (dates == IMPORT_MONTH_FIRST)
        return month_first ? IMPORT_DAY_GOOD : IMPORT_DAY_WRONG;
    if (month_first && day_first && *day != *other)
        return IMPORT_DAY_EITHER;
    if (!month_first)
        *day = *other;
    return month_first || day_first ? IMPORT_DAY_GOOD : IMPORT_DAY_WRONG;
}

/* The 11 in "March 8-11", "8-11 March", and "3/8-11" is a day, and not the year 2011. */
static bool is_range_without_year(const char *text)
{
    static GRegex *pattern;
    if (g_once_init_enter(&pattern))
        g_once_init_leave(&pattern,
                          g_regex_new("^(?:(?:\\pL+\\.? |\\d\\d?/)\\d\\d? ?[-–—] ?\\d\\d?|"
                                      "\\d\\d? ?[-–—] ?\\d\\d? \\pL+\\.?)$",
                                      0, 0, NULL));
    return g_utf8_validate(text, -1, NULL) && g_regex_match(pattern, text, 0, NULL);
}

enum import_day import_day_read(const char *text, int dates, wf_date *day, wf_date *other)
{
    struct parts parts;
    *day = *other = 0;
    if (!*text || strcmp(text, "-") == 0)
        return IMPORT_DAY_NONE;
    if (!split_date(text, &parts) || is_range_without_year(text))
        return IMPORT_DAY_WRONG;
    if (parts.month && parts.count == 2) { /* "May 3, 2014", "3 May 2014", "2014 May 3" */
        bool is_year_first = parts.digits[0] == 4;
        return make_date(parts.numbers[!is_year_first], parts.month, parts.numbers[is_year_first],
                         day)
                   ? IMPORT_DAY_GOOD
                   : IMPORT_DAY_WRONG;
    }
    /* A spreadsheet date without its format: days since the end of 1899.  Accepted for 1954 to 2119. */
    if (parts.count == 1 && !parts.month && parts.digits[0] == 5 &&
        parts.numbers[0] >= SERIAL_MIN && parts.numbers[0] < SERIAL_END && strlen(text) == 5) {
        *day = (wf_date)parts.numbers[0] - SERIAL_OF_1970;
        return IMPORT_DAY_GOOD;
    }
    return parts.count == 3 && !parts.month ? read_numbers(&parts, dates, day, other)
                                            : IMPORT_DAY_WRONG;
}

/* ---- ranges ---- */

static int pieces_of(const struct parts *parts)
{
    return parts->count + (parts->month > 0);
}

/* The day and month of "March 8", "3/8", or "8.3.".  A day alone has month 0. */
static bool read_start(const struct parts *start, int dates, long *month, long *day)
{
    bool is_day_first = dates == IMPORT_DAY_FIRST;
    if (start->count == 0 || start->digits[0] > 2 || (start->count == 2 && start->digits[1] > 2))
        return false;
    *month = start->count == 2 ? start->numbers[is_day_first] : start->month;
    *day = start->numbers[start->count == 2 && !is_day_first];
    return start->count == 1 || *month > 0;
}

/* Each end takes what it lacks from the other.  `dates` is one of the two orders. */
static bool read_ends(const char *from, const char *until, int dates, struct import_range *range)
{
    struct parts start, end;
    long month = 0, day = 0;
    if (!split_date(from, &start) || !split_date(until, &end))
        return false;
    bool is_whole = pieces_of(&end) == 3 &&
                    import_day_read(until, dates, &range->last, &(wf_date){0}) == IMPORT_DAY_GOOD;
    if (pieces_of(&start) >= 3)
        return is_whole &&
               import_day_read(from, dates, &range->first, &(wf_date){0}) == IMPORT_DAY_GOOD;
    if (!read_start(&start, dates, &month, &day))
        return false;
    if (!is_whole) /* "March 8-11, 2021", "3/8-11/2021" */
        return (start.month || (start.between == '/' && dates == IMPORT_MONTH_FIRST)) &&
               !end.month && end.count == 2 && end.digits[1] == 4 &&
               make_date(end.numbers[1], month, day, &range->first) &&
               make_date(end.numbers[1], month, end.numbers[0], &range->last);
    struct wf_civil last = wf_date_to_civil(range->last);
    if (!month) /* "8-11 March 2021", "8-11/3/2021" */
        return (end.month ||
                (end.between != '-' && end.digits[0] <= 2 && dates == IMPORT_DAY_FIRST)) &&
               make_date(last.year, last.month, day, &range->first);
    /* "12/30-1/2/2022" begins in the year before. */
    return make_date(last.year - (month > last.month), month, day, &range->first);
}

/* Reads two days with a dash or a word such as "to" between them.  A hyphen can also be part of either day, so each
 * position is tried. */
static bool read_range(const char *text, int dates, struct import_range *range)
{
    static const char *const signs[] = {"-",         "–",      "—",    " to ",
                                        " through ", " thru ", " al ", " a "};
    if (strlen(text) > DAY_TEXT_MAX || strchr(text, ':'))
        return false;
    for (const char *at = text; *at; at++) {
        for (size_t i = 0; i < G_N_ELEMENTS(signs); i++) {
            if (g_ascii_strncasecmp(at, signs[i], strlen(signs[i])) != 0)
                continue;
            g_autofree char *from = g_strndup(text, (size_t)(at - text));
            if (read_ends(from, at + strlen(signs[i]), dates, range) && range->first <= range->last)
                return true;
        }
    }
    return false;
}

enum import_day import_range_read(const char *text, int dates, struct import_range *range,
                                  struct import_range *other)
{
    enum import_day read = import_day_read(text, dates, &range->first, &other->first);
    range->last = range->first;
    other->last = other->first;
    if (read != IMPORT_DAY_WRONG)
        return read;
    bool month_first = dates != IMPORT_DAY_FIRST && read_range(text, IMPORT_MONTH_FIRST, range);
    bool day_first = dates != IMPORT_MONTH_FIRST && read_range(text, IMPORT_DAY_FIRST, other);
    if (month_first && day_first && (range->first != other->first || range->last != other->last))
        return IMPORT_DAY_EITHER;
    if (!month_first)
        *range = day_first ? *other : (struct import_range){0};
    return month_first || day_first ? IMPORT_DAY_GOOD : IMPORT_DAY_WRONG;
}

int import_day_order(const char *text)
{
    struct import_range days, other;
    bool is_month_first =
        import_range_read(text, IMPORT_MONTH_FIRST, &days, &other) == IMPORT_DAY_GOOD;
    bool is_day_first = import_range_read(text, IMPORT_DAY_FIRST, &days, &other) == IMPORT_DAY_GOOD;
    if (is_month_first == is_day_first || strspn(text, "0123456789") == 4)
        return IMPORT_DATES_UNKNOWN;
    return is_month_first ? IMPORT_MONTH_FIRST : IMPORT_DAY_FIRST;
}

/* ---- the days of a list ---- */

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
static const struct wf_value orders[] = {
    [IMPORT_MONTH_FIRST] = {"month-first", TEXT_MONTH_IS_FIRST},
    [IMPORT_DAY_FIRST] = {"day-first", TEXT_DAY_IS_FIRST}};

/* The order for a list whose cells show none: that of the last list with these headings, or else the country's. */
static int assumed_order(const struct import_reading *reading)
{
    int usual = is_american(reading) ? IMPORT_MONTH_FIRST : IMPORT_DATES_UNKNOWN;
    const char *recalled = import_recall(reading, &order_question);
    if (!recalled)
        return import_answer_for(reading, order_question.code, order_question.about)
                   ? IMPORT_DATES_UNKNOWN
                   : usual;
    int order = strcmp(recalled, orders[IMPORT_DAY_FIRST].name) == 0 ? IMPORT_DAY_FIRST
                                                                     : IMPORT_MONTH_FIRST;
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
            seen[import_day_order(import_cell(reading, row, columns[i]))] = true;
    reading->dates = reading->answers->dates;
    if (reading->dates == IMPORT_DATES_UNKNOWN &&
        seen[IMPORT_MONTH_FIRST] != seen[IMPORT_DAY_FIRST]) {
        reading->dates = seen[IMPORT_MONTH_FIRST] ? IMPORT_MONTH_FIRST : IMPORT_DAY_FIRST;
        /* One mistyped cell would otherwise turn an American list around unnoticed. */
        if (reading->dates == IMPORT_DAY_FIRST &&
            !import_assume(reading, 0, order_question.code, order_question.about,
                           TEXT_READ_DAY_FIRST))
            reading->dates = IMPORT_DATES_UNKNOWN;
    }
    if (reading->dates != IMPORT_DATES_UNKNOWN)
        import_remember(reading, &order_question, orders[reading->dates].name, NULL);
    else if (!seen[IMPORT_DAY_FIRST])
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
    int months = read_months(text, day);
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
    enum import_day read = import_day_read(answer ? answer : text, reading->dates, day, &other);
    if (read == IMPORT_DAY_WRONG && may_be_range(reading, row, column)) {
        struct import_range days, others;
        read = import_range_read(answer ? answer : text, reading->dates, &days, &others);
        /* If both readings begin on the same day, the question must show their last days to tell them apart. */
        bool shows_last = read == IMPORT_DAY_EITHER && days.first == others.first;
        *day = shows_last ? days.last : days.first;
        other = shows_last ? others.last : others.first;
        row->until = days.last;
    }
    switch (is_meeting_day && read == IMPORT_DAY_NONE ? IMPORT_DAY_WRONG : read) {
    case IMPORT_DAY_GOOD:
        apply_epoch(reading, row, what, answer ? answer : text, day);
        apply_zone(reading, row, column, day);
        break;
    case IMPORT_DAY_EITHER:
        import_list_ask(reading->list, row, "month-or-day-first",
                        "--dates month-first (or day-first)",
                        import_format_text(reading->list, TEXT_WHICH_DATE, {"column", what},
                                           {"text", answer ? answer : text},
                                           {"first", wf_day(import_locale_of(reading), *day)},
                                           {"second", wf_day(import_locale_of(reading), other)}));
        break;
    case IMPORT_DAY_NONE:
        *day = is_end ? reading->answers->until : 0;
        if (!*day)
            import_ask_cell(
                reading, row, column, "day-missing",
                is_end ? "--renewed-until YYYY-MM-DD" : import_correct_or_skip(reading, row),
                import_format_text(reading->list, is_start(column) ? TEXT_NO_START : TEXT_NO_DATE,
                                   {"column", what}));
        break;
    case IMPORT_DAY_WRONG:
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

/* Reads a date, and asks about one before 1980 or a due date too far ahead.  A distant end of a membership needs
 * only a confirmation, since it may be for life.  Callers check the other dates in the future. */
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
    } else if (is_membership && !about &&
               *day > wf_date_add_months(answers->today, 12 * IMPORT_YEARS_AHEAD)) {
        char until[WF_DATE_TEXT];
        wf_date_format(*day, until);
        (void)import_confirm(
            reading, row, "day-implausible",
            import_format_text(reading->list, "member through {{date}}", {"date", until}),
            import_format_text(reading->list, TEXT_LONG_MEMBERSHIP,
                               {"date", wf_day(import_locale_of(reading), *day)}));
    }
}
