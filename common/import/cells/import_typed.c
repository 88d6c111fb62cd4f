/* Writes an entry's stored values back as their fields show them.  Hours are counted in hundredths.  The last two functions
 * divide an entry of supervision that is longer than the period in which its hours must fall. */
#include "import_typed.h"

#include "wf_hours.h"
#include "wf_locale.h"
#include "wf_typed.h"

#include <glib.h>
#include <string.h>

enum { HOUR = 100, HALF_HOUR = 50, DAY = 24 * HOUR };

void import_put_week(json_t *data, int32_t hundredths)
{
    wf_put_number(data, "hoursPerWeek", (hundredths + HALF_HOUR) / HOUR);
    if (hundredths % HOUR != 0)
        wf_put_number(data, "hoursPerWeekHundredths", hundredths);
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
    /* A part raises no question that the whole has not raised. */
    int64_t within = wf_typed_hours(typed, (struct wf_plausible_hours){0}, NULL).hundredths,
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
