/* Parses amounts and durations as people write them.  Both are counted in hundredths. */
#include "wf_bare.h"

#include <stdlib.h>
#include <string.h>

int32_t bare_hundredths(const char *text)
{
    enum { HUNDREDTHS_MAX = 10000 * 100 };
    const char *at = text + strspn(text, "USA$ ");
    int32_t number = 0, step = 10;
    for (; number <= HUNDREDTHS_MAX; at++) {
        bool is_grouping = *at == ',' && number > 0 && strspn(at + 1, "0123456789") == 3;
        if (g_ascii_isdigit(*at))
            number = number * 10 + 100 * (*at - '0');
        else if (!is_grouping)
            break;
    }
    if (*at == '.' || *at == ',') {
        for (at++; g_ascii_isdigit(*at) && step > 0; at++, step /= 10)
            number += step * (*at - '0');
    }
    return at[strspn(at, " ")] == '\0' && number <= HUNDREDTHS_MAX ? number : 0;
}

/* Reads "1.5", "1 1/2", or "1½" in hundredths, and moves on.  0 if there is no such number. */
static int32_t take_number(const char **at)
{
    static const struct {
        const char *text;
        int32_t hundredths;
    } fractions[] = {{"1/2", 50}, {"½", 50},   {"1/4", 25}, {"¼", 25},   {"3/4", 75},
                     {"¾", 75},   {"1/3", 33}, {"⅓", 33},   {"2/3", 67}, {"⅔", 67}};
    size_t length = strspn(*at, "0123456789.,");
    length = (*at)[length] == '/' ? 0 : length;
    g_autofree char *number = g_strndup(*at, length);
    /* A spreadsheet that divides 20 minutes by 60 writes 0.3333333. */
    int32_t hundredths = g_regex_match_simple("^[0-9]{1,4}\\.[0-9]{4,}$", number, 0, 0)
                             ? (int32_t)(g_ascii_strtod(number, NULL) * 200 + 1) / 2
                             : bare_hundredths(number);
    *at += length + strspn(*at + length, " ");
    for (size_t i = 0; i < G_N_ELEMENTS(fractions); i++) {
        if (g_str_has_prefix(*at, fractions[i].text)) {
            *at += strlen(fractions[i].text);
            return hundredths + fractions[i].hundredths;
        }
    }
    return hundredths;
}

/* 60 for hours, 1 for minutes, or `fallback` if no unit follows. */
static int32_t take_unit(const char **at, int32_t fallback)
{
    *at += strspn(*at, " ");
    g_autofree char *unit = g_ascii_strdown(*at, (gssize)strspn(*at, "hoursminteaHOURSMINTEA"));
    int32_t minutes = IS_ONE_OF(unit, "h", "hr", "hrs", "hour", "hours", "hora", "horas")
                          ? 60
                          : IS_ONE_OF(unit, "m", "min", "mins", "minute", "minutes", "minutos");
    if (minutes)
        *at += strlen(unit) + strspn(*at + strlen(unit), ". ");
    return minutes ? minutes : fallback;
}

int32_t bare_duration(const char *text, bool is_minutes)
{
    const char *at = text, *colon = text + strspn(text, "0123456789");
    int32_t minutes = 0; /* in hundredths */
    if (*colon == ':') {
        if (colon - text > 3 || strspn(colon + 1, "0123456789") != 2 || colon[1] > '5' ||
            is_minutes)
            return 0;
        minutes = 100 * (int32_t)(60 * strtol(text, NULL, 10) + strtol(colon + 1, NULL, 10));
        at = colon + (g_str_has_prefix(colon + 3, ":00") ? 6 : 3);
        minutes = take_unit(&at, 60) == 60 ? minutes : 0;
    } else {
        int32_t number = take_number(&at), unit = take_unit(&at, 0);
        minutes = number * (unit ? unit : is_minutes ? 1 : 60);
        /* Fewer than 60 minutes may follow the hours, as in "1 hr 30 min". */
        if (unit == 60 && *at) {
            number = take_number(&at);
            minutes = number && number < 6000 && take_unit(&at, 1) == 1 ? minutes + number : 0;
        }
    }
    return *at ? 0 : (minutes + 30) / 60;
}
