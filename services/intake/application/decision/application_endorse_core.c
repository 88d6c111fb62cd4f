/* Makes an approved application an endorsement, in full or with emerging status, which lets some requirements be met
 * later.  It takes two steps.  application_endorse() changes the state and sends a grant to the person's standing,
 * which the renewal service keeps.  The portal and the applicant are told only when the standing has answered.  If
 * it refuses the grant, as for a sanction, the change of state is taken back. */
#include "application_rules.h"

#include "application_judge.h"
#include "application_materials.h"

#include <string.h>

/* Sends the grant to the standing, which can refuse it for a sanction that is not known here
 * yet. */
static void ask_standing(struct application_work *work, enum intake_outcome outcome)
{
    struct application_grant *grant = &work->after->grant;
    struct application_effect *effect = application_push(work, APPLICATION_GRANT);
    effect->grant.endorsed_on = work->after->decided_on;
    effect->grant.outcome = outcome;
    grant->asked++;
    grant->is_awaited = true;
    grant->was_emerging = work->after->emerging;
    grant->emerging_ends = work->after->emerging_ends;
    grant->decided_on = work->before->decided_on;
    memcpy(grant->event, effect->event, sizeof grant->event);
}

static void endorse_emerging(struct application_work *work, wf_date on, int32_t months)
{
    struct application_state *after = work->after;
    ask_standing(work, INTAKE_OUTCOME_EMERGING);
    after->emerging = after->grant.is_marked = true;
    after->emerging_until = months > 0 ? wf_date_add_months(on, months) : WF_NO_DATE;
    after->emerging_ends = months > 0 ? application_end_of(work, after->emerging_until) : 0;
    application_enter(work, APPLICATION_EMERGING);
}

void application_endorse(struct application_work *work, wf_date on)
{
    struct application_state *after = work->after;
    const struct wf_edition *edition = application_edition(work, after->submitted_on);
    const struct wf_category_policy *category =
        edition ? application_category(work, edition) : NULL;
    if (application_is_barred(work))
        return; /* application_resume calls this again */
    after->decided_on = on;
    if (after->partial && category) {
        endorse_emerging(work, on, category->emerging_months);
        return;
    }
    ask_standing(work, INTAKE_OUTCOME_ENDORSED);
    after->emerging = false;
    after->emerging_ends = 0;
    application_end(work, APPLICATION_ENDORSED, CANCEL_CLOSED);
}

/* Someone who held the endorsement already holds it in full. */
bool application_owes_mark(const struct application_state *state)
{
    return state->emerging && !state->grant.is_marked && state->grant.endorsed_since == 0;
}

bool application_mark(struct application_work *work)
{
    if (!application_owes_mark(work->after))
        return false;
    work->after->grant.is_marked = true;
    (void)application_push(work, APPLICATION_MARK);
    return true;
}

void application_ungrant(struct application_work *work)
{
    struct application_state *after = work->after;
    application_push(work, APPLICATION_UNGRANT)->ungrant.endorsed_on = after->decided_on;
    after->emerging = after->state == APPLICATION_ENDORSED && after->grant.was_emerging;
    after->emerging_ends = 0;
    if (!after->emerging)
        return;
    /* The days on which they believed that they were done do not count against them. */
    application_put_off(&after->emerging_until,
                        application_today(work) -
                            application_day(work->policy, after, after->since));
    if (after->emerging_until != WF_NO_DATE)
        after->emerging_ends = application_end_of(work, after->emerging_until);
    after->decided_on = after->grant.decided_on;
    (void)application_mark(work);
}

/* ---- the standing's answer ---- */

static void announce(struct application_work *work)
{
    const struct application_state *after = work->after;
    struct application_effect *effect = application_push(work, APPLICATION_SEND_OUTCOME);
    effect->outcome.id = after->emerging ? INTAKE_OUTCOME_EMERGING : INTAKE_OUTCOME_ENDORSED;
    memcpy(effect->event, after->grant.event, sizeof effect->event);
    if (after->grant.endorsed_since != 0)
        application_mail(work, APPLICATION_MAIL_HELD, after->decided_on);
    else if (after->emerging)
        application_mail(work, APPLICATION_MAIL_EMERGING, after->emerging_until);
    else if (!after->registration.returning) /* renewal sends the letter for a return */
        application_mail(work, APPLICATION_MAIL_ENDORSED, after->decided_on);
}

/* Undoes a grant that the standing refused for a sanction.  The approval stays, and the application
 * returns to the state in which it would have waited. */
static void take_back(struct application_work *work)
{
    struct application_state *after = work->after;
    bool is_endorsed = after->state == APPLICATION_ENDORSED;
    after->emerging = after->grant.was_emerging;
    after->emerging_ends = after->grant.emerging_ends;
    after->decided_on = after->grant.decided_on;
    if (!after->emerging)
        after->emerging_until = WF_NO_DATE;
    if (!is_endorsed && after->state != APPLICATION_EMERGING)
        return; /* they have submitted again meanwhile */
    application_enter(work, after->exam.step == EXAM_OVER ? APPLICATION_EXAM_ELIGIBLE
                            : application_count_decisions(after).decided > 0
                                ? APPLICATION_UNDER_REVIEW
                                : APPLICATION_SUBMITTED);
    if (is_endorsed)
        application_relink_people(work);
}

struct wf_verdict application_rule_grant_answered(struct application_work *work)
{
    struct application_state *after = work->after;
    const struct application_grant_answer *answer = &work->event->is.answer;
    if (!after->grant.is_awaited || answer->asked != after->grant.asked ||
        (after->state != APPLICATION_ENDORSED && !after->emerging))
        return wf_ignored();
    after->grant.is_awaited = false;
    after->grant.endorsed_since = answer->endorsed_since;
    after->grant.endorsed_until = answer->endorsed_until;
    after->grant.is_unlisted = answer->is_unlisted;
    if (answer->stopped_by.state == SANCTION_NONE) {
        announce(work);
        return wf_applied();
    }
    take_back(work);
    if (answer->stopped_by.state == SANCTION_BEING_ASKED)
        return wf_applied(); /* the standing is erased; the applicant's record reports that */
    (void)application_take_sanction(work, &answer->stopped_by);
    application_delay_resumption(work); /* the sanction may already be lifted */
    return wf_applied();
}

/* ---- the end of emerging status ---- */

/* Whoever has submitted again in time does not lose the status to the time that the review takes. */
wf_time application_emerging_ends(const struct application_state *state)
{
    return state->emerging && !application_is_with_reviewers(state->state) ? state->emerging_ends
                                                                           : 0;
}

void application_resume_emerging(struct application_work *work)
{
    enum { DAYS_TO_GO_ON = 30 }; /* assumed */
    struct application_state *after = work->after;
    if (!application_is_with_reviewers(work->before->state) ||
        application_emerging_ends(after) == 0)
        return;
    wf_date answer_by = after->state == APPLICATION_MORE_INFORMATION ? after->ruling.answer_by : 0;
    wf_date last = (wf_date)wf_max(application_today(work) + DAYS_TO_GO_ON, answer_by);
    if (last > after->emerging_until)
        application_give_days(work, after->emerging_ends, last - after->emerging_until);
}

bool application_emerging_over(struct application_work *work)
{
    struct application_state *after = work->after;
    if (!application_is_over(after, application_emerging_ends(after), work->now))
        return false;
    if (after->state == APPLICATION_EMERGING)
        application_remember_where_it_was(work);
    struct application_effect *effect = application_push(work, APPLICATION_SEND_OUTCOME);
    effect->outcome.id = INTAKE_OUTCOME_EMERGING_ENDED;
    effect->outcome.from = after->state;
    effect->outcome.day = after->emerging_until;
    (void)application_push(work, APPLICATION_ARCHIVE);
    if (after->grant.endorsed_since == 0) /* otherwise they were already endorsed, and stay so */
        application_mail(work, APPLICATION_MAIL_EMERGING_ENDED, after->emerging_until);
    after->emerging = false;
    after->emerging_ends = 0;
    if (after->state == APPLICATION_EMERGING)
        application_end(work, APPLICATION_EXPIRED, CANCEL_CLOSED);
    return true;
}

struct wf_verdict application_rule_tick_emerging(struct application_work *work)
{
    return application_emerging_over(work) ? wf_applied() : wf_ignored();
}
