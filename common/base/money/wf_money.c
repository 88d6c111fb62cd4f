#include "wf_money.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* The currency sign that local readers know; any other currency is named. */
static const char *sign_of(const char *locale, const char *currency)
{
    if (strcmp(currency, "USD") == 0)
        return strcmp(locale, "en-AU") == 0 ? "US$" : "$";
    return strcmp(currency, "AUD") == 0 ? "A$" : NULL;
}

const char *wf_locale_money(const char *locale, const char *currency, int64_t minor,
                            char text[static WF_LOCALE_MONEY])
{
    const char *sign = sign_of(locale, currency);
    char cents[8] = "";
    if (minor % 100 != 0)
        (void)snprintf(cents, sizeof cents, ".%02d", (int)(minor % 100));
    (void)snprintf(text, WF_LOCALE_MONEY, "%.4s%s%" PRId64 "%s", sign ? sign : currency,
                   sign ? "" : " ", minor / 100, cents);
    return text;
}
