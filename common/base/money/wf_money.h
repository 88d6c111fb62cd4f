/* wf_money.h - an amount as people write it in a locale: "$40", "$40.50", "A$30". */
#ifndef WF_MONEY_H
#define WF_MONEY_H

#include <stdint.h>

enum { WF_LOCALE_MONEY = 32 };

/* The amount is in minor units of the currency, "USD". */
const char *wf_locale_money(const char *locale, const char *currency, int64_t minor,
                            char text[static WF_LOCALE_MONEY]);
/* The same as a value of a text, which lives until the end of the enclosing block. */
#define wf_money(locale, currency, minor)                                                          \
    wf_locale_money(locale, currency, minor, (char[WF_LOCALE_MONEY]){0})

#endif
