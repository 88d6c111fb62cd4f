/* Takes a person's renewal form, and withdraws it. A form is stored as its date, `renewal_on`, in the term of each
 * designation that it covers. That date, and not the day of arrival, must lie within the renewal. A form whose hours
 * fall short is kept, and later hours complete it. If it is sent again, as to correct it, `first_on` keeps the first
 * date, which decides whether the renewal is late. */
#include "standing_rules.h"

#include <string.h>

wf_date standing_form_day(const struct standing_term *term)
{
    return term->first_on != 0 && term->first_on < term->renewal_on ? term->first_on
                                                                    : term->renewal_on;
}

/* Whether the form is dated within a renewal that a return has replaced. */
static bool is_before_return(const struct standing_work *work,
                             const struct standing_designation *one)
{
    wf_date on = work->event->dated_on, missed = work->after->last.due;
    return one->status == STANDING_IS_ACTIVE && one->last.due == 0 &&
           one->since > one->endorsed_on && on <= one->since && on >= one->endorsed_on &&
           missed != 0 && missed < one->term.due && on >= standing_opens(work, missed) &&
           on <= standing_last_day(work, missed) && on < standing_opens(work, one->term.due);
}

/* Checks that the form is dated within its renewal. */
static enum standing_reason form_date_refusal(const struct standing_work *work,
                                              const struct standing_designation *one)
{
    wf_date on = work->event->dated_on;
    wf_date due = one->term.due;
    wf_date opens = standing_opens(work, due);
    bool is_for_last = one->last.due != 0 && on <= standing_last_day(work, one->last.due);
    if (standing_is_future(work))
        return STANDING_BECAUSE_DATE_IMPLAUSIBLE;
    if (is_before_return(work, one))
        return STANDING_BECAUSE_RETURNED_SINCE;
    /* This designation's renewal has opened, but another's is due first. */
    if (!one->overdue && due > work->after->cycle.due && !is_for_last && on >= opens &&
        wf_date_add_months(on, 12) > due)
        return STANDING_BECAUSE_OTHER_FIRST;
    if (!one->overdue && (due > work->after->cycle.due || (is_for_last && on < opens)))
        return STANDING_BECAUSE_ALREADY_RENEWED;
    if (on > standing_last_day(work, due) ||
        (one->overdue && work->today > standing_next_due(work, due)))
        return STANDING_BECAUSE_LAPSED;
    return on < opens ? STANDING_BECAUSE_WINDOW_NOT_OPEN : STANDING_BECAUSE_NONE;
}

void standing_date_form(struct standing_term *term, const struct standing_event *event)
{
    term->first_on = standing_form_day(term);
    term->renewal_on = event->dated_on;
}

/* Stores the form in its designation. Unless the policy wants a form for each category, it also covers the other
 * open designations of that due date that have none. */
static void note_form(struct standing_work *work, struct standing_designation *designation)
{
    struct standing *after = work->after;
    wf_date due = designation->term.due;
    bool needs_own_form = standing_edition(work->association, due)->renewal_each_category;
    after->gives_rsc = work->event->form.gives_rsc;
    FOR_EACH (one, designations, after) {
        bool is_meant = one == designation || (!needs_own_form && one->term.renewal_on == 0);
        if (!is_meant || !standing_is_open(one, due))
            continue;
        standing_date_form(&one->term, work->event);
        one->term.gives_rsc = standing_gives_rsc(after, work->event);
        one->takes_later_hours = true;
    }
}

/* Tells the sender which hours are short, and remembers whom to tell when they no longer are. */
static void keep_short_form(struct standing_work *work, struct standing_designation *one)
{
    const struct standing_event *event = work->event;
    work->effects->reason =
        (uint16_t)standing_hours_for(work->policy, work->after, one, one->term.gives_rsc).lacks;
    if (event->is_by_staff || event->fact_event[0] == '\0')
        return;
    memcpy(one->short_form.portal, event->fact_portal, sizeof one->short_form.portal);
    memcpy(one->short_form.event, event->fact_event, sizeof one->short_form.event);
}

void standing_forget_short_forms(struct standing_work *work)
{
    FOR_EACH (one, designations, work->after) {
        int32_t index = INDEX_OF(one, designations, work->after);
        if (one->short_form.event[0] != '\0' &&
            (one->term.renewal_on == 0 ||
             standing_form_of(work->policy, work->after, index) == STANDING_FORM_RECEIVED))
            memset(&one->short_form, 0, sizeof one->short_form);
    }
}

/* Corrects the form's date for every designation that it covers. Only `first_on` changes, so the
 * hours that the form counted keep counting. */
static void correct_date(struct standing *standing, const struct standing_designation *named,
                         wf_date on)
{
    const struct standing_term was = named->term;
    FOR_EACH (one, designations, standing) {
        struct standing_term *term = &one->term;
        if (term->due == was.due && term->renewal_on == was.renewal_on)
            term->first_on = on;
    }
}

struct wf_verdict standing_submit(struct standing_work *work)
{
    struct standing *after = work->after;
    struct standing_designation *one = STANDING_LIKE(after, work->event);
    if (one == NULL || (one->status != STANDING_IS_ACTIVE && !one->overdue))
        return standing_refuse(after->phase == STANDING_LAPSED ? STANDING_BECAUSE_LAPSED
                                                               : STANDING_BECAUSE_NOT_HELD);
    enum standing_reason reason = form_date_refusal(work, one);
    wf_date on = work->event->dated_on;
    if (reason == STANDING_BECAUSE_ALREADY_RENEWED && work->event->is_by_staff &&
        on < standing_form_day(&one->last) && on >= standing_opens(work, one->last.due))
        reason = STANDING_BECAUSE_FORM_DIFFERS;
    if (reason != STANDING_BECAUSE_NONE)
        return standing_refuse(reason);
    int32_t index = INDEX_OF(one, designations, after);
    /* Staff who enter a form again mean to correct its date.  An earlier one can only help the person. */
    if (standing_form_of(work->policy, after, index) == STANDING_FORM_RECEIVED) {
        if (!work->event->is_by_staff || on == one->term.renewal_on || on == one->term.first_on)
            return wf_ignored();
        if (on > standing_form_day(&one->term))
            return standing_refuse(STANDING_BECAUSE_FORM_DIFFERS);
        correct_date(after, one, on);
        standing_try(work);
        return wf_applied();
    }
    wf_date due = one->term.due;
    note_form(work, one);
    if (standing_form_of(work->policy, after, index) == STANDING_FORM_SHORT)
        keep_short_form(work, one);
    /* The form of a missed renewal says nothing about the running one. */
    if (after->phase == STANDING_CURRENT && !one->overdue)
        standing_cycle_open(work);
    standing_try(work);
    if (one->term.due == due)
        standing_schedule_missing_letter(work);
    return wf_applied();
}

struct wf_verdict standing_withdraw_form(struct standing_work *work)
{
    struct standing_designation *one = STANDING_LIKE(work->after, work->event);
    if (one == NULL || (one->term.renewal_on == 0 && one->last.renewal_on == 0))
        return standing_refuse(STANDING_BECAUSE_FORM_UNKNOWN);
    if (one->term.renewal_on != 0) {
        one->term.renewal_on = one->term.first_on = 0;
        return wf_applied();
    }
    if (one->status != STANDING_IS_ACTIVE)
        return standing_refuse(STANDING_BECAUSE_FORM_UNKNOWN);
    one->last.renewal_on = one->last.first_on = 0;
    standing_reopen(work, standing_bit(work->after, one), STANDING_LOST_FORM);
    return wf_applied();
}
