/* Deleting an ended application's ratings or contents, when their time is over or the applicant is
 * erased. */
#include "application_rules.h"

#include "application_judge.h"
#include "wf_id_numbered.h"

#include <string.h>

wf_date application_removal_day(const struct wf_association *association, wf_date ended_on,
                                bool ratings_only)
{
    int32_t months = association->keep_files_months, own = association->keep_ratings_months;
    if (ratings_only && own > 0 && (months == 0 || own < months))
        months = own;
    return months > 0 ? wf_date_add_months(ended_on, months) : WF_NO_DATE;
}

/* Keeps who answered, but forgets the answers, so no rating is against the applicant anymore. */
static void remove_ratings(struct application_work *work)
{
    struct application_state *after = work->after;
    FOR_EACH (rater, raters, after) {
        rater->recommended = true;
        rater->marked = false;
        rater->not_enough_information = 0;
    }
    after->ratings_removed_on = application_today(work);
}

/* Keeps what the lists, the yearly figures, the cash book, and the reports to funders need. */
static void remove_contents(struct application_work *work)
{
    const struct application_state *before = work->before;
    struct application_state *after = work->after;
    wf_date today = application_today(work);
    memset(after, 0, sizeof *after);
    application_forget_dates(after);
    after->state = before->state;
    memcpy(after->portal, before->portal, sizeof after->portal);
    after->registration = before->registration;
    after->registration.sector = 0;
    memset(after->registration.discipline, 0, sizeof after->registration.discipline);
    memcpy(after->edition, before->edition, sizeof after->edition);
    after->since = before->since;
    after->round = before->round;
    after->submitted_on = before->submitted_on;
    after->decided_on = before->decided_on;
    after->first_submitted_on = before->first_submitted_on;
    after->deferred_on = before->deferred_on;
    after->form.on = WF_NO_DATE;
    after->removed_on = today;
    for (int32_t i = 0; i < before->fee_count; i++) {
        struct application_fee *fee = &after->fees[after->fee_count++];
        *fee = before->fees[i];
        fee->method =
            application_fee_method(fee) == WF_METHOD_CHECKOUT ? WF_METHOD_CHECKOUT : fee->method;
        memset(fee->reference, 0, sizeof fee->reference);
        memset(fee->writer, 0, sizeof fee->writer);
        fee->notify_at = 0;
        memset(fee->payment, 0, sizeof fee->payment); /* it may be the reference of a bank */
        wf_id_numbered("payment", (unsigned)i + 1, fee->payment);
    }
    FOR_EACH (was, exceptions, before) {
        if (!application_is_scholarship(was))
            continue;
        struct application_exception *kept = &after->exceptions[after->exception_count++];
        *kept = *was;
        memset(kept->by, 0, sizeof kept->by);
    }
}

/* A removal is dropped if the application was reopened, or a correction began, after the search. */
struct wf_verdict application_rule_removal(struct application_work *work)
{
    const struct application_removal *removal = &work->event->is.removal;
    const struct application_state *before = work->before;
    /* `removal->ended` is when the search saw the application end, and 0 for an erasure. */
    bool is_overtaken = removal->ended && (removal->ended != before->since || before->pending.kind);
    if (is_overtaken || before->removed_on || (removal->ratings_only && before->ratings_removed_on))
        return wf_ignored();
    if (removal->ratings_only)
        remove_ratings(work);
    else
        remove_contents(work);
    return wf_applied();
}

/* For an open application.  An erasure withdraws it first; the contents are deleted in a later
 * step, because this step needs them to tell the people involved. */
struct wf_verdict application_rule_removal_early(struct application_work *work)
{
    return work->event->is.removal.ended ? wf_ignored() : application_rule_withdrawal(work);
}

static bool reopens(enum application_event_id kind)
{
    return kind == APPLICATION_EVENT_REOPENED || kind == APPLICATION_EVENT_EXTENDED ||
           kind == APPLICATION_EVENT_DECISION_WITHDRAWN || kind == APPLICATION_EVENT_RECALL ||
           kind == APPLICATION_EVENT_PART_WITHDRAWN || kind == APPLICATION_EVENT_EXAM_UNRECORDED;
}

bool application_is_too_late(const struct application_work *work)
{
    if (work->after->removed_on)
        return work->event->meta.actor[0];
    return work->after->ratings_removed_on && reopens(work->event->kind);
}
