/* The one check of a day that was typed into a form.  An implausible day is only asked about, because old paper does
 * get entered late, and some memberships are for life. */
#include "page_site.h"

#include "wf_language.h"

#include "page_kit_texts.def"

struct page_days page_days(const struct page *page, enum page_period period)
{
    /* Some forms about the past take a day that is soon to come, and the others' owners refuse it in their own words. */
    static const struct {
        int32_t back, ahead; /* months */
        bool is_past;
    } periods[] = {[PAGE_RECENT] = {36, 6, true},   [PAGE_CYCLE] = {60, 6, true},
                   [PAGE_CAREER] = {720, 6, true},  [PAGE_TERM] = {720, 120, false},
                   [PAGE_COMING] = {36, 48, false}, [PAGE_MEMBERSHIP] = {36, 120, false}};
    wf_date today = wf_time_to_utc_date(page_base(page)->now);
    if (period == PAGE_ANY_DAY)
        return (struct page_days){.first = INT32_MIN, .last = INT32_MAX};
    return (struct page_days){.first = wf_date_add_months(today, -periods[period].back),
                              .last = wf_date_add_months(today, periods[period].ahead),
                              .is_past = periods[period].is_past};
}

void page_check_day(struct page *page, const char *field, wf_date day, struct page_days days)
{
    const char *locale = page_base(page)->locale;
    char iso[WF_DATE_TEXT];
    if (day == WF_NO_DATE || (day >= days.first && day <= days.last))
        return;
    wf_date_format(day, iso);
    const char *why = day > days.last ? wf_in(locale, TEXT_DAY_FAR_AHEAD)
                      : days.if_early ? days.if_early
                                      : wf_in(locale, TEXT_DAY_LONG_AGO);
    const char *year = page_format(page, "%.4s", iso);
    /* A box would lead nowhere, since what has happened cannot lie that far ahead. */
    if (day > days.last && days.is_past) {
        page_problem(page, field,
                     page_format_text(page, wf_in(locale, TEXT_YEAR_TO_COME), {"year", year}));
        return;
    }
    page_ask_sure(
        page, field, iso,
        page_format_text(page, wf_in(locale, TEXT_CHECK_YEAR), {"year", year}, {"why", why}),
        page_format_text(page, wf_in(locale, TEXT_YEAR_IS_RIGHT), {"year", year}));
}

wf_date page_date_field(struct page *page, const char *name, struct page_days days)
{
    wf_date date = WF_NO_DATE;
    if (!wf_date_parse(page_field(page, name), &date))
        page_problem(page, name, TEXT_NO_DATE);
    page_check_day(page, name, date, days);
    return date;
}
