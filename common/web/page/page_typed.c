/* Reads a form's fields with the readers of wf_typed.h, and makes sure that each of their questions can be answered. */
#include "page_site.h"

#include "wf_language.h"

#include <string.h>

#include "page_kit_texts.def"

static const char *locale_of(const struct page *page)
{
    return page_base(page)->locale;
}

struct wf_typed page_typed(struct page *page, const char *field, struct wf_typed typed)
{
    if (typed.verdict == WF_TYPED_PROBLEM)
        page_problem(page, field, typed.sentence);
    else if (typed.verdict == WF_TYPED_QUESTION)
        page_ask_sure(
            page, field, typed.text,
            page_join(page, typed.sentence, " ", wf_in(locale_of(page), TEXT_CORRECT_OR_CHECK)),
            typed.yes);
    return typed;
}

int32_t page_amount_field(struct page *page, const char *name, struct wf_plausible_amount plausible)
{
    return page_typed(page, name,
                      wf_typed_amount(page_field(page, name), plausible, locale_of(page)))
        .hundredths;
}

int32_t page_hours_field(struct page *page, const char *name, struct wf_plausible_hours plausible)
{
    return page_typed(page, name,
                      wf_typed_hours(page_field(page, name), plausible, locale_of(page)))
        .hundredths;
}

struct wf_plausible_days page_days(const struct page *page, enum wf_period period)
{
    return wf_plausible_days(period, wf_time_to_utc_date(page_base(page)->now));
}

wf_date page_date_field(struct page *page, const char *name, struct wf_plausible_days days)
{
    return page_typed(page, name, wf_typed_day(page_field(page, name), days, locale_of(page)))
        .days.first;
}

struct wf_typed page_written_days_field(struct page *page, const char *name,
                                        struct wf_plausible_days days, const char *locale)
{
    const char *text = page_field(page, name);
    enum wf_day_order order = g_strcmp0(locale, "en-US") == 0 ? WF_MONTH_FIRST : WF_ORDER_UNKNOWN;
    /* A bare number is a day only in a spreadsheet. */
    return page_typed(page, name,
                      wf_typed_written_days(text[strspn(text, "0123456789")] ? text : "", order,
                                            days, locale_of(page)));
}

void page_check_day(struct page *page, const char *field, wf_date day,
                    struct wf_plausible_days days)
{
    (void)page_typed(page, field, wf_typed_judge_day(day, days, locale_of(page)));
}

static const char *text_field(struct page *page, const char *name, typeof(wf_typed_name) *reader)
{
    const char *text = page_field(page, name);
    struct wf_typed typed = page_typed(page, name, reader(text, locale_of(page)));
    return typed.verdict == WF_TYPED_PROBLEM ? text : page_own(page, g_strdup(typed.text));
}

const char *page_address_field(struct page *page, const char *name)
{
    return text_field(page, name, wf_typed_address);
}

const char *page_name_field(struct page *page, const char *name)
{
    return text_field(page, name, wf_typed_name);
}

const char *page_check_number_field(struct page *page, const char *name)
{
    return text_field(page, name, wf_typed_check_number);
}

const char *page_add_boxes(struct page *page, const char *html)
{
    FOR_EACH_IN (box, page_base(page)->run.boxes) {
        const char *field = wf_text_in(box, "field"), *name = page_escape(page, field);
        const char *at = strstr(html, page_format(page, " name=\"%s\"", name));
        if (!at && page_has_problems(page))
            at = strstr(html, " method=\"post\"");
        const char *end = at ? strstr(at, "</form>") : NULL,
                   *button = at ? strstr(at, "<button") : NULL;
        if (!end || strstr(html, page_format(page, " name=\"sure-%s\"", name)))
            continue;
        at = button && button < end ? button : end;
        html =
            page_format(page, "%.*s%s%s", (int)(at - html), html, page_error_of(page, field), at);
    }
    return html;
}
