/* wf_locale.h - dates and amounts as an association's people write them: `locale` of its policy.
 *
 *   en-US   December 31, 2026   $40, $40.50
 *   en-AU   31 December 2026    A$30; US$40
 *   es-US   31 de diciembre de 2026, for readers of Spanish (wf_language.h)
 *
 * Any other locale writes as en-US does; `policy check` says which there are. */
#ifndef WF_LOCALE_H
#define WF_LOCALE_H

#include "wf_money.h"
#include "wf_time.h"

enum { WF_LOCALE_DATE = 32 };

/* "" for WF_NO_DATE. */
const char *wf_locale_date(const char *locale, wf_date date, char text[static WF_LOCALE_DATE]);
/* "December 2026" */
const char *wf_locale_month(const char *locale, wf_date date, char text[static WF_LOCALE_DATE]);
/* "3:12 PM", from the minutes since local midnight. */
const char *wf_locale_time(const char *locale, int minute, char text[static WF_LOCALE_DATE]);

/* The same as values of a text (wf_format_text.h); each lives until the end of the enclosing block. */
#define wf_day(locale, date) wf_locale_date(locale, date, (char[WF_LOCALE_DATE]){0})
#define wf_month(locale, date) wf_locale_month(locale, date, (char[WF_LOCALE_DATE]){0})
#define wf_clock_time(locale, minute) wf_locale_time(locale, minute, (char[WF_LOCALE_DATE]){0})

#endif
