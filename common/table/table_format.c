/* What a spreadsheet's number format shows of a value.  A format has up to four sections, which are for positive
 * numbers, negative ones, zero, and text unless they state conditions such as [=1]. */
#include "table_inner.h"

#include <string.h>

enum {
    DAY_OF_1970 = 25569, /* as spreadsheets count, from the last day of 1899 */
    DAYS_TO_1904 = 1462,
    DAYS_MAX =
        2958465 - DAYS_TO_1904 /* the last day of 9999, whose last second would round past it */
};

struct section {
    /* The signs that stand for the value, in lower case, and the literal text before and after them. */
    char signs[TABLE_FORMAT_MAX + 1], before[TABLE_FORMAT_MAX + 1], after[TABLE_FORMAT_MAX + 1];
    const char *condition; /* or NULL */
};

/* Writes no NUL, and so relies on the rest of `text` being zeroed. */
static void append(char *text, const char *more, size_t length)
{
    memcpy(text + strlen(text), more, length);
}

static void add_literal(struct section *section, const char *text, size_t length)
{
    append(section->signs[0] ? section->after : section->before, text, length);
}

/* Adds a sign, and drops the literal text since the previous one, such as the "/" in "m/d". */
static void add_sign(struct section *section, char sign)
{
    append(section->signs, &(char){g_ascii_tolower(sign)}, 1);
    memset(section->after, 0, strlen(section->after));
}

/* Brackets hold a currency and a locale as in [$€-407], a condition, a duration as in [h], or a color. */
static void read_brackets(struct section *section, const char *inner)
{
    if (*inner == '$') {
        add_literal(section, inner + 1, strcspn(inner + 1, "-]"));
    } else if (strspn(inner, "<=>")) {
        section->condition = inner;
    } else if (inner[strspn(inner, "hHmMsS")] == ']') {
        add_sign(section, '[');
    }
}

/* Returns the next section, or NULL. */
static const char *read_section(const char *at, struct section *section)
{
    *section = (struct section){0};
    for (size_t length = 1; *at && *at != ';'; at += length) {
        length = (size_t)(g_utf8_next_char(at) - at);
        if (*at == '"' || *at == '[') {
            length = strcspn(at + 1, *at == '"' ? "\"" : "]");
            if (*at == '"')
                add_literal(section, at + 1, length);
            else
                read_brackets(section, at + 1);
            length += at[length + 1] ? 2 : 1;
        } else if (strchr("\\_*", *at) && at[1]) { /* `_` and `*` only add padding */
            length = (size_t)(g_utf8_next_char(at + 1) - at);
            add_literal(section, at + 1, *at == '\\' ? length - 1 : 0);
        } else if (g_ascii_isalpha(*at) || strchr("0#?@%", *at) || (*at == '.' && at[1] == '0')) {
            add_sign(section, *at);
        } else {
            add_literal(section, at, length);
        }
    }
    return *at ? at + 1 : NULL;
}

static bool meets(double number, const char *condition)
{
    size_t length = strspn(condition, "<=>");
    double limit = g_ascii_strtod(condition + length, NULL);
    return memchr(condition, number < limit ? '<' : number > limit ? '>' : '=', length) != NULL;
}

/* Finds the section for a number, or for text if `number` is NULL.  Text takes the first section that has "@" or is
 * the fourth.  A number takes the first of the others that fits, by the first of these rules that applies:
 *   it has a condition              the number meets it
 *   it is the last or the third     any number
 *   it is the second                a negative number
 *   it is the first                 a positive number, or zero if there is no third section
 * Without a section for it, a value is shown plainly. */
static void choose_section(const char *code, const double *number, struct section *section)
{
    for (int index = 0; code; index++) {
        code = read_section(code, section);
        bool is_for_text = index == 3 || strchr(section->signs, '@');
        if (is_for_text != !number)
            continue;
        bool is_last = !code || strcmp(code, "@") == 0;
        if (!number || (section->condition      ? meets(*number, section->condition)
                        : is_last || index == 2 ? true
                        : index == 1            ? *number < 0
                                     : *number > 0 || (*number == 0 && !strchr(code, ';'))))
            return;
    }
    *section = (struct section){.signs = "@"};
}

/* Whether a format's literal text has words that matter. Dollar signs, dashes, and parentheses do
 * not. */
static bool has_words(const char *text)
{
    while (*text && !g_ascii_isalnum(*text) && !(*text & 0x80))
        text++;
    return *text != '\0';
}

/* Writes a date or time. It is a full date only if the format shows day, month, and year, because
 * Excel invents the parts that were not typed. */
static void format_moment(const char *signs, double days, bool has_1904, GString *out)
{
    long minutes = (long)(days * 86400 + 0.5) / 60;
    /* The sign "m" means minutes in a format that has a time and neither "d" nor "y".  "[" stands for a duration. */
    bool has_time = strpbrk(signs, "hs["), has_year = strchr(signs, 'y'), has_day = false,
         has_month = strchr(signs, 'm') && (!has_time || strpbrk(signs, "dy"));
    for (const char *at = signs; (at = strchr(at, 'd')); at += strspn(at, "d"))
        has_day |= strspn(at, "d") < 3; /* "ddd" and "dddd" are weekdays */
    if (has_time && !strpbrk(signs, "dy") && (days < 1 || strchr(signs, '['))) {
        g_string_append_printf(out, "%ld:%02ld", minutes / 60, minutes % 60);
        return;
    }
    g_autoptr(GDateTime) moment = g_date_time_new_from_unix_utc(
        60 * (minutes + 1440L * ((has_1904 ? DAYS_TO_1904 : 0) - DAY_OF_1970)));
    const char *form = has_year && has_month ? (has_day ? "%F" : "%b %Y")
                       : has_year            ? "%Y"
                       : has_month           ? (has_day ? "%b %-d" : "%b")
                       : has_day             ? "%-d"
                       : strchr(signs, 'd')  ? "%a"
                                             : "%F";
    g_autofree char *day = g_date_time_format(moment, form);
    (void)g_string_append(out, day);
    if (has_time && minutes % 1440)
        g_string_append_printf(out, " %ld:%02ld", minutes % 1440 / 60, minutes % 60);
}

static void format_number(const char *signs, double number, bool has_1904, GString *out)
{
    int width = strcmp(signs, "00000") == 0 ? 5 : 0; /* a ZIP code keeps its leading zeros */
    if (strpbrk(signs, "ydmhs[") && number >= (strpbrk(signs, "hs[") ? 0 : 1) && number < DAYS_MAX)
        format_moment(signs, number, has_1904, out);
    else if (strchr(signs, '%'))
        g_string_append_printf(out, "%.15g%%", 100 * number);
    else
        g_string_append_printf(out, "%0*.15g", width, number);
}

bool table_format(const char *code, const char *text, const double *number, bool has_1904,
                  GString *out)
{
    struct section section;
    choose_section(code, number, &section);
    bool is_worded = has_words(section.before) || has_words(section.after);
    (void)g_string_assign(out, is_worded ? section.before : "");
    if (is_worded && !section.signs[0])
        return true;
    if (number)
        format_number(section.signs, *number, has_1904, out);
    else
        (void)g_string_append(out, text);
    (void)g_string_append(out, is_worded ? section.after : "");
    return section.signs[0] || (number && *number == 0);
}
