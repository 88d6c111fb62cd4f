#include "wf_hours_form.h"

#include <string.h>

#include "hours_form_texts.def"

/* The form's own limits come first, so that no question is asked about a day that they refuse. */
static void check_days(struct page *page, const struct wf_hours_form *form, const char *field,
                       struct wf_range days, struct wf_plausible_days plausible)
{
    if (form->if_early && days.first < form->earliest)
        page_problem(page, field, form->if_early);
    else if (days.last > form->latest)
        page_problem(page, field, form->if_late ? form->if_late : TEXT_HOURS_AHEAD);
    else
        page_check_day(page, field, days.first, plausible);
}

/* Both days are 0 unless they can be read and are in order. */
static struct wf_range read_days(struct page *page, const struct wf_hours_form *form,
                                 bool *is_month)
{
    struct wf_plausible_days any = page_days(page, WF_ANY_DAY);
    struct wf_typed from = page_written_days_field(page, form->from, any, form->locale);
    struct wf_range days = from.days;
    bool has_until = page_field(page, form->until)[0];
    if (has_until)
        days.last = page_date_field(page, form->until, any);
    if (days.first == WF_NO_DATE || days.last == WF_NO_DATE)
        return (struct wf_range){0};
    *is_month = !has_until && from.is_month;
    wf_date end = *is_month ? wf_date_add_months(days.first, 1) - 1 : days.last;
    struct wf_plausible_days plausible = page_days(page, WF_CYCLE);
    if (days.first <= end && end < form->counts_from) {
        plausible.first = form->counts_from;
        plausible.if_early = form->if_uncounted;
    }
    check_days(page, form, form->from,
               (struct wf_range){days.first, has_until ? days.first : days.last}, plausible);
    if (days.last < days.first) {
        page_problem(page, form->until, TEXT_DAYS_REVERSED);
        return (struct wf_range){0};
    }
    if (has_until && days.last > form->latest)
        check_days(page, form, form->until, (struct wf_range){days.last, days.last}, plausible);
    if (*is_month)
        days.last = MIN(end, form->latest);
    return days;
}

void wf_hours_form_read(struct page *page, const struct wf_hours_form *form, struct import_row *row)
{
    const char *supervisor = page_field(page, form->supervisor);
    *row = import_row_new(0);
    row->topic = import_topic_read(page_field(page, form->topic));
    if (row->topic == IMPORT_NO_TOPIC)
        page_problem(page, form->topic, TEXT_CHOOSE_TOPIC);
    bool is_supervision = row->topic >= IMPORT_SUPERVISION;
    struct wf_plausible_hours plausible = {
        .of = is_supervision ? WF_HOURS_SUPERVISION : WF_HOURS_TRAINING, .has_all_days = true};
    plausible.days = read_days(page, form, &plausible.is_month);
    row->on = plausible.days.first;
    row->until = plausible.days.last;
    row->hundredths = page_hours_field(page, form->amount, plausible);
    if (!is_supervision)
        return;
    /* A field that comes back as it was shown keeps the supervisor, even if it was empty for lack of a name. */
    if (strcmp(supervisor, wf_text_in(form->edited, "provider")) == 0)
        (void)g_strlcpy(row->provider_id, wf_text_in(form->edited, "providerId"),
                        sizeof row->provider_id);
    else if (supervisor[0])
        row->provider = supervisor;
}
