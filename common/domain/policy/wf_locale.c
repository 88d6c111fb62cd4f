#include "wf_locale.h"

#include <stdio.h>
#include <string.h>

static const char *const months[] = {"January",   "February", "March",    "April",
                                     "May",       "June",     "July",     "August",
                                     "September", "October",  "November", "December"};
static const char *const spanish_months[] = {"enero",      "febrero", "marzo",     "abril",
                                             "mayo",       "junio",   "julio",     "agosto",
                                             "septiembre", "octubre", "noviembre", "diciembre"};

const char *wf_locale_date(const char *locale, wf_date date, char text[static WF_LOCALE_DATE])
{
    text[0] = '\0';
    if (date == WF_NO_DATE)
        return text;
    struct wf_civil civil = wf_date_to_civil(date);
    const char *month = months[(unsigned)(civil.month - 1) % 12];
    if (strcmp(locale, "en-AU") == 0)
        (void)snprintf(text, WF_LOCALE_DATE, "%d %s %d", civil.day, month, civil.year);
    else if (strcmp(locale, "es-US") == 0)
        (void)snprintf(text, WF_LOCALE_DATE, "%d de %s de %d", civil.day,
                       spanish_months[(unsigned)(civil.month - 1) % 12], civil.year);
    else
        (void)snprintf(text, WF_LOCALE_DATE, "%s %d, %d", month, civil.day, civil.year);
    return text;
}

const char *wf_locale_month(const char *locale, wf_date date, char text[static WF_LOCALE_DATE])
{
    struct wf_civil civil = wf_date_to_civil(date);
    bool is_spanish = strcmp(locale, "es-US") == 0;
    (void)snprintf(text, WF_LOCALE_DATE, "%s %s%d",
                   (is_spanish ? spanish_months : months)[(unsigned)(civil.month - 1) % 12],
                   is_spanish ? "de " : "", civil.year);
    return text;
}

const char *wf_locale_time(const char *locale, int minute, char text[static WF_LOCALE_DATE])
{
    int hour = minute / 60;
    const char *half = hour < 12 ? "AM" : "PM";
    if (strcmp(locale, "en-AU") == 0)
        half = hour < 12 ? "am" : "pm";
    else if (strcmp(locale, "es-US") == 0)
        half = hour < 12 ? "a. m." : "p. m.";
    (void)snprintf(text, WF_LOCALE_DATE, "%d:%02d %s", (hour + 11) % 12 + 1, minute % 60, half);
    return text;
}
