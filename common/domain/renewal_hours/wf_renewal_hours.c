#include "wf_renewal_hours.h"

#include "wf_format_text.h"
#include "wf_language.h"
#include "wf_locale.h"
#include "wf_locale_choice.h"

#include "renewal_hours_texts.def"

static struct wf_buffer *next_line(struct wf_buffer *lines)
{
    wf_buffer_text(lines, lines->length ? "\n- " : "- ");
    return lines;
}

static void list_kind(int32_t hundredths, const char *subject, const char *language,
                      struct wf_buffer *lines)
{
    if (hundredths > 0)
        wf_format_text(next_line(lines), wf_in(language, TEXT_ALL_HOURS),
                       {"hours", wf_hundredths(hundredths, wf_in(language, TEXT_HOUR),
                                               wf_in(language, TEXT_HOURS))},
                       {"subject", wf_in(language, subject)});
}

void wf_renewal_hours_list(const struct wf_renewal_hours *hours, int32_t rsc_months,
                           const char *language, struct wf_buffer *lines)
{
    list_kind(hours->training, TEXT_TRAINING, language, lines);
    list_kind(hours->dei, TEXT_DEI, language, lines);
    list_kind(hours->rsc_training, TEXT_RSC_TRAINING, language, lines);
    list_kind(hours->rsc, TEXT_RSC, language, lines);
    if (hours->rsc > 0 && rsc_months > 0)
        wf_format_text(next_line(lines), wf_in(language, TEXT_RSC_MONTHS),
                       {"months", wf_counted(rsc_months, wf_in(language, TEXT_MONTH),
                                             wf_in(language, TEXT_MONTHS))});
}

void wf_renewal_hours_period(wf_date first, wf_date last, const struct wf_association *association,
                             const char *language, struct wf_buffer *lines)
{
    const char *locale =
        language ? wf_locale_choose(language, association, NULL) : association->locale;
    if (lines->length == 0)
        return;
    wf_buffer_text(lines, "\n\n");
    wf_format_text(lines, wf_in(language, TEXT_HOURS_PERIOD), {"from", wf_day(locale, first)},
                   {"until", wf_day(locale, last)});
}
