/* Reads the hours and days that people type into the form of an entry, with the parsers that read imported lists, and
 * writes stored values back as their fields show them.  Hours are counted in hundredths.  The last two functions divide
 * an entry of supervision that is longer than the period in which its hours must fall. */
#include "import_typed.h"

#include "import_reading.h"
#include "wf_hours.h"
#include "wf_locale.h"

#include <string.h>

enum { HOUR = 100, HALF_HOUR = 50, DAY = 24 * HOUR, WEEK_MAX = 100 * HOUR };

int32_t import_typed_hours(const char *text)
{
    /* "1,500" is an hour and a half to some, and 1500 hours to others. */
    return g_regex_match_simple(",[0-9]{3}", text, 0, 0) ? 0 : import_duration(text, false);
}

wf_date import_typed_days(const char *text, const char *locale, bool *is_month, wf_date *last)
{
    int order = g_strcmp0(locale, "en-US") == 0 ? WF_MONTH_FIRST : WF_ORDER_UNKNOWN;
    struct wf_range days = {0}, other;
    *is_month = import_month_read(text, &days.first);
    days.last = days.first;
    /* A bare number is a day only in a spreadsheet. */
    bool is_read = *is_month || (text[strspn(text, "0123456789")] &&
                                 import_range_read(text, order, &days, &other) == IMPORT_DAY_GOOD);
    *last = is_read ? days.last : WF_NO_DATE;
    return is_read ? days.first : WF_NO_DATE;
}

wf_date import_typed_day(const char *text, const char *locale, bool *is_month)
{
    wf_date last = WF_NO_DATE;
    (void)import_typed_days(text, locale, is_month, &last);
    return last;
}

bool import_put_week(json_t *data, const char *text)
{
    int32_t hundredths = import_typed_hours(text);
    wf_put_number(data, "hoursPerWeek", (hundredths + HALF_HOUR) / HOUR);
    if (hundredths % HOUR != 0)
        wf_put_number(data, "hoursPerWeekHundredths", hundredths);
    return hundredths >= HOUR && hundredths <= WEEK_MAX;
}

static wf_date day_in(const json_t *data, const char *member)
{
    wf_date day = WF_NO_DATE;
    (void)wf_date_parse(wf_text_in(data, member), &day);
    return day;
}

char *import_as_typed(const json_t *data, const char *member, const char *locale)
{
    const json_t *value = json_object_get(data, member);
    int64_t week = wf_number_in(data, "hoursPerWeekHundredths");
    wf_date day = day_in(data, member);
    if (week && strcmp(member, "hoursPerWeek") == 0)
        return g_strdup(wf_hundredths(week, "", ""));
    if (json_object_get(data, "topic") && strcmp(member, "completedOn") == 0)
        return g_strdup(wf_flag_in(data, "monthOnly") ? wf_month(locale, day)
                                                      : wf_day(locale, day));
    if (value && strcmp(member, "providerCategory") == 0)
        return g_strconcat(wf_text_in(data, member), "-", wf_text_in(data, "providerAgeLine"),
                           NULL);
    if (json_is_boolean(value))
        return g_strdup(json_is_true(value) ? "yes" : "no");
    if (json_is_integer(value))
        return g_strdup_printf("%.10g", (double)json_integer_value(value) /
                                            (g_str_has_suffix(member, "Hundredths") ? HOUR : 1));
    return g_strdup(wf_text_in(data, member));
}

struct import_division import_division_of(const json_t *data, int32_t months, const json_t *latest)
{
    wf_date began = day_in(data, "fromOn"), until = day_in(data, "untilOn");
    if (months == 0 || began == WF_NO_DATE || until == WF_NO_DATE ||
        began >= wf_date_add_months(until, -months))
        return (struct import_division){0};
    wf_date end = day_in(latest, "untilOn");
    if (end < until || wf_date_add_months(end, -months) > until)
        end = until;
    wf_date from = wf_date_add_months(end, -months);
    int64_t even = wf_hours_within(wf_number_in(data, "hoursHundredths"), began, until, from, end);
    return (struct import_division){from, end, (int32_t)even};
}

bool import_divide(json_t *data, wf_date from, const char *typed, const char *id, json_t *earlier)
{
    int64_t within = import_typed_hours(typed),
            rest = wf_number_in(data, "hoursHundredths") - within;
    char day[WF_DATE_TEXT];
    if (within == 0 || rest < 0 || rest > (int64_t)DAY * (from - day_in(data, "fromOn")))
        return false;
    if (rest > 0) {
        (void)json_object_update(earlier, data);
        wf_date_format(from - 1, day);
        wf_put_text(earlier, "entryId", id);
        wf_put_text(earlier, "untilOn", day);
        wf_put_number(earlier, "hoursHundredths", rest);
        wf_put_flag(earlier, "replaces", false);
    }
    wf_date_format(from, day);
    wf_put_text(data, "fromOn", day);
    wf_put_number(data, "hoursHundredths", within);
    return true;
}
