/* Parses days, ranges of days, and times as people and programs write them.  "3/4/2021" has two meanings, so the parsers
 * take the order of month and day as `dates`, and give both readings if it is unknown. */
#include "wf_bare.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { DAY_TEXT_MAX = 100 };
enum {
    SERIAL_MIN = 20000,
    SERIAL_END = 80000,
    SERIAL_OF_1970 = 25569
}; /* a spreadsheet's day numbers */

/* ---- times ---- */

struct bare_clock bare_clock(const char *text)
{
    const char *colon = strchr(text, ':');
    char *at = NULL;
    if (!colon || colon == text || !g_ascii_isdigit(colon[-1]) ||
        strspn(colon + 1, "0123456789") != 2)
        return (struct bare_clock){.zone = ""};
    struct bare_clock clock = {.start =
                                   colon - 1 - (colon - text > 1 && g_ascii_isdigit(colon[-2]))};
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

bool bare_zone(const char *zone, long *minutes)
{
    static const struct {
        const char *name;
        long minutes;
    } zones[] = {{"edt", -240}, {"est", -300}, {"cdt", -300}, {"cst", -360},  {"mdt", -360},
                 {"mst", -420}, {"pdt", -420}, {"pst", -480}, {"akdt", -480}, {"akst", -540},
                 {"hst", -600}, {"bst", 60},   {"cet", 60},   {"cest", 120},  {"awst", 480},
                 {"acst", 570}, {"aest", 600}, {"acdt", 630}, {"aedt", 660},  {"z", 0},
                 {"ut", 0},     {"utc", 0},    {"gmt", 0}};
    const char *sign = zone + strcspn(zone, "+-");
    g_autofree char *name = g_strstrip(g_ascii_strdown(zone, sign - zone));
    bool is_utc = IS_ONE_OF(name, "", "z", "ut", "utc", "gmt");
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
        if (strcmp(name, zones[i].name) == 0)
            return true;
    }
    return false;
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
           IS_ONE_OF(word, "st", "nd", "rd", "th", "t", "of", "de", "del", "at", "mon", "tue",
                     "tues", "wed", "thu", "thur", "thurs", "fri", "sat", "sun", "monday",
                     "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday");
}

/* False if the text is more than a date and a time: "12/31/2026 (lapsed)" is not just a day. */
static bool split_date(const char *text, struct parts *parts)
{
    struct bare_clock clock = bare_clock(text);
    long offset = 0;
    *parts = (struct parts){0};
    if (strlen(text) > DAY_TEXT_MAX || strpbrk(text, "?*") ||
        (!bare_zone(clock.zone, &offset) &&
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

int bare_months(const char *text, wf_date *first)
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

bool bare_month(const char *text, wf_date *first)
{
    return bare_months(text, first) == 1;
}

/* Reads a date of three numbers.  A first number of four digits is the year.
 * For BARE_DAY_EITHER, *day is the month-first reading and *other the day-first one. */
static enum bare_day_result read_numbers(const struct parts *parts, int dates, wf_date *day,
                                         wf_date *other)
{
    const long *n = parts->numbers;
    if (parts->digits[0] == 4)
        return make_date(n[0], n[1], n[2], day) ? BARE_DAY_GOOD : BARE_DAY_WRONG;
    bool month_first = make_date(n[2], n[0], n[1], day);
    bool day_first = make_date(n[2], n[1], n[0], other);
    if (dates == WF_DAY_FIRST) {
        *day = *other;
        return day_first ? BARE_DAY_GOOD : BARE_DAY_WRONG;
    }
    if (dates == WF_MONTH_FIRST)
        return month_first ? BARE_DAY_GOOD : BARE_DAY_WRONG;
    if (month_first && day_first && *day != *other)
        return BARE_DAY_EITHER;
    if (!month_first)
        *day = *other;
    return month_first || day_first ? BARE_DAY_GOOD : BARE_DAY_WRONG;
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

enum bare_day_result bare_day(const char *text, int dates, wf_date *day, wf_date *other)
{
    struct parts parts;
    *day = *other = 0;
    if (!*text || strcmp(text, "-") == 0)
        return BARE_DAY_NONE;
    if (!split_date(text, &parts) || is_range_without_year(text))
        return BARE_DAY_WRONG;
    if (parts.month && parts.count == 2) { /* "May 3, 2014", "3 May 2014", "2014 May 3" */
        bool is_year_first = parts.digits[0] == 4;
        return make_date(parts.numbers[!is_year_first], parts.month, parts.numbers[is_year_first],
                         day)
                   ? BARE_DAY_GOOD
                   : BARE_DAY_WRONG;
    }
    /* A spreadsheet date without its format: days since the end of 1899.  Accepted for 1954 to 2119. */
    if (parts.count == 1 && !parts.month && parts.digits[0] == 5 &&
        parts.numbers[0] >= SERIAL_MIN && parts.numbers[0] < SERIAL_END && strlen(text) == 5) {
        *day = (wf_date)parts.numbers[0] - SERIAL_OF_1970;
        return BARE_DAY_GOOD;
    }
    return parts.count == 3 && !parts.month ? read_numbers(&parts, dates, day, other)
                                            : BARE_DAY_WRONG;
}

/* ---- ranges ---- */

static int pieces_of(const struct parts *parts)
{
    return parts->count + (parts->month > 0);
}

/* The day and month of "March 8", "3/8", or "8.3.".  A day alone has month 0. */
static bool read_start(const struct parts *start, int dates, long *month, long *day)
{
    bool is_day_first = dates == WF_DAY_FIRST;
    if (start->count == 0 || start->digits[0] > 2 || (start->count == 2 && start->digits[1] > 2))
        return false;
    *month = start->count == 2 ? start->numbers[is_day_first] : start->month;
    *day = start->numbers[start->count == 2 && !is_day_first];
    return start->count == 1 || *month > 0;
}

/* Each end takes what it lacks from the other.  `dates` is one of the two orders. */
static bool read_ends(const char *from, const char *until, int dates, struct wf_range *range)
{
    struct parts start, end;
    long month = 0, day = 0;
    if (!split_date(from, &start) || !split_date(until, &end))
        return false;
    bool is_whole = pieces_of(&end) == 3 &&
                    bare_day(until, dates, &range->last, &(wf_date){0}) == BARE_DAY_GOOD;
    if (pieces_of(&start) >= 3)
        return is_whole && bare_day(from, dates, &range->first, &(wf_date){0}) == BARE_DAY_GOOD;
    if (!read_start(&start, dates, &month, &day))
        return false;
    if (!is_whole) /* "March 8-11, 2021", "3/8-11/2021" */
        return (start.month || (start.between == '/' && dates == WF_MONTH_FIRST)) && !end.month &&
               end.count == 2 && end.digits[1] == 4 &&
               make_date(end.numbers[1], month, day, &range->first) &&
               make_date(end.numbers[1], month, end.numbers[0], &range->last);
    struct wf_civil last = wf_date_to_civil(range->last);
    if (!month) /* "8-11 March 2021", "8-11/3/2021" */
        return (end.month || (end.between != '-' && end.digits[0] <= 2 && dates == WF_DAY_FIRST)) &&
               make_date(last.year, last.month, day, &range->first);
    /* "12/30-1/2/2022" begins in the year before. */
    return make_date(last.year - (month > last.month), month, day, &range->first);
}

/* Reads two days with a dash or a word such as "to" between them.  A hyphen can also be part of either day, so each
 * position is tried. */
static bool read_range(const char *text, int dates, struct wf_range *range)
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

enum bare_day_result bare_range(const char *text, int dates, struct wf_range *range,
                                struct wf_range *other)
{
    enum bare_day_result read = bare_day(text, dates, &range->first, &other->first);
    range->last = range->first;
    other->last = other->first;
    if (read != BARE_DAY_WRONG)
        return read;
    bool month_first = dates != WF_DAY_FIRST && read_range(text, WF_MONTH_FIRST, range);
    bool day_first = dates != WF_MONTH_FIRST && read_range(text, WF_DAY_FIRST, other);
    if (month_first && day_first && (range->first != other->first || range->last != other->last))
        return BARE_DAY_EITHER;
    if (!month_first)
        *range = day_first ? *other : (struct wf_range){0};
    return month_first || day_first ? BARE_DAY_GOOD : BARE_DAY_WRONG;
}

enum wf_day_order wf_day_order_of(const char *text)
{
    struct wf_range days, other;
    bool is_month_first = bare_range(text, WF_MONTH_FIRST, &days, &other) == BARE_DAY_GOOD;
    bool is_day_first = bare_range(text, WF_DAY_FIRST, &days, &other) == BARE_DAY_GOOD;
    if (is_month_first == is_day_first || strspn(text, "0123456789") == 4)
        return WF_ORDER_UNKNOWN;
    return is_month_first ? WF_MONTH_FIRST : WF_DAY_FIRST;
}
