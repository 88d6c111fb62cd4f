/* An application waits while a sanction is in its way, and goes on by itself afterward.  SPEC 2.22. */
#include "application_rules.h"

#include "application_judge.h"

bool application_take_sanction(struct application_work *work,
                               const struct application_sanction *told)
{
    struct application_sanction *known = &work->after->sanction;
    if (told->as_of < known->as_of)
        return false;
    bool is_news = told->state != known->state || told->ended_on != known->ended_on;
    *known = *told;
    return is_news;
}

enum application_reason_id application_why_barred(const struct application_state *state)
{
    int32_t bar = requirements_bar(state);
    return bar == SANCTION_IN_FORCE         ? APPLICATION_REASON_SANCTIONED
           : bar == SANCTION_STATEMENT_OWED ? APPLICATION_REASON_STATEMENT_OWED
                                            : APPLICATION_REASON_NONE;
}

/* The first letter asks for the fees, so it leaves only once the applicant's record allows that. */
void application_welcome(struct application_work *work)
{
    struct application_state *after = work->after;
    const struct wf_edition *edition = application_edition(work, after->registration.on);
    if (!after->owes_welcome || after->sanction.state == SANCTION_IN_FORCE ||
        after->sanction.state == SANCTION_BEING_ASKED)
        return;
    after->owes_welcome = false;
    if (after->state != APPLICATION_REGISTERED)
        return;
    application_mail(work, APPLICATION_MAIL_REGISTERED, application_last_day(work->policy, after));
    if (edition && edition->code_of_ethics)
        application_mail(work, APPLICATION_MAIL_ETHICS, WF_NO_DATE);
}

void application_resume(struct application_work *work)
{
    struct application_state *after = work->after;
    if (requirements_bar(after) != SANCTION_NONE || !application_association(work))
        return;
    if (after->state == APPLICATION_EXAM_ELIGIBLE && after->exam.step == EXAM_OVER)
        application_endorse(work, application_today(work));
    else if (application_is_with_reviewers(after->state))
        application_conclude(work);
}

static bool is_writing_to_applicant(const struct application_effects *effects)
{
    for (int32_t i = 0; i < effects->count; i++) {
        if (effects->list[i].kind == APPLICATION_MAIL || effects->list[i].kind == APPLICATION_GRANT)
            return true;
    }
    return false;
}

/* Good news needs no letter of its own if this step brings the next one anyway. */
void application_mind_sanction(struct application_work *work)
{
    struct application_state *after = work->after;
    int32_t bar = requirements_bar(after);
    bool is_closed = after->state == APPLICATION_WITHDRAWN || after->state == APPLICATION_EXPIRED;
    if (bar == after->told_bar || is_closed)
        return;
    after->told_bar = bar;
    application_tell(work, INTAKE_OUTCOME_SANCTION_CHANGED, bar);
    application_resume(work);
    if (bar != SANCTION_NONE)
        application_mail(work, APPLICATION_MAIL_PAUSED, WF_NO_DATE);
    else if (!is_writing_to_applicant(work->effects))
        application_mail(work, APPLICATION_MAIL_RESUMED, WF_NO_DATE);
}
