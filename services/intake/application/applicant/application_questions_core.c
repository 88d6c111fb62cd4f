/* An applicant's questions and their answers.  The words are in the file's log; the state only knows who owes an
 * answer. */
#include "application_judge.h"
#include "application_rules.h"

#include <string.h>

#define ADVISOR_TIMEOUT (7 * WF_DAY)

static bool has_advisor(const struct application_state *state)
{
    return state->advisor[0] && application_is_draft(state->state);
}

/* One letter covers all questions until the next answer, so no one can flood the advisor. */
static void ask(struct application_work *work, int32_t topic)
{
    struct application_state *after = work->after;
    if (after->noticed_at[topic] || (topic == NOTICE_FOR_ADVISOR && after->advisor_asked_at))
        return;
    if (topic == NOTICE_FOR_ADVISOR && has_advisor(after)) {
        after->advisor_asked_at = work->now;
        application_mail(work, APPLICATION_MAIL_ADVISOR_QUESTION, WF_NO_DATE);
    } else {
        after->noticed_at[topic] = work->now;
    }
}

/* An answer is taken although no question waits, since the advisor and the coordinator may write at the same time. */
struct wf_verdict application_take_question(struct application_work *work)
{
    const struct application_notice *notice = &work->event->is.notice;
    struct application_state *after = work->after;
    bool has_words = work->event->note && work->event->note[0];
    bool waits = after->noticed_at[notice->topic] ||
                 (notice->topic == NOTICE_FOR_ADVISOR && after->advisor_asked_at);
    if (notice->advisor[0] && (!has_advisor(after) || strcmp(notice->advisor, after->advisor) != 0))
        return application_refuse(APPLICATION_REASON_NOT_ADVISOR);
    if (!has_words && !(notice->ends && waits))
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    after->message_count++;
    if (!notice->ends) {
        ask(work, notice->topic);
        return wf_applied();
    }
    after->noticed_at[notice->topic] = 0;
    if (notice->topic == NOTICE_FOR_ADVISOR)
        after->advisor_asked_at = 0;
    if (has_words && application_by_staff(work))
        application_mail(work, APPLICATION_MAIL_REPLIED, WF_NO_DATE);
    return wf_applied();
}

/* A question that waited at the approval can still be answered. */
struct wf_verdict application_rule_late_answer(struct application_work *work)
{
    const struct application_notice *notice = &work->event->is.notice;
    bool is_answer =
        notice->topic > NOTICE_ANSWER && notice->ends && work->after->noticed_at[notice->topic];
    return is_answer ? application_take_question(work) : application_rule_refuse_ended(work);
}

wf_time application_question_timer(const struct application_state *state)
{
    return state->advisor_asked_at ? state->advisor_asked_at + ADVISOR_TIMEOUT : WF_NEVER;
}

void application_pass_question_on(struct application_work *work)
{
    struct application_state *after = work->after;
    if (!after->advisor_asked_at ||
        (has_advisor(after) && strcmp(work->before->advisor, after->advisor) == 0 &&
         work->now < application_question_timer(after)))
        return;
    if (!application_state_is_final(after->state))
        after->noticed_at[NOTICE_FOR_ADVISOR] = after->advisor_asked_at;
    after->advisor_asked_at = 0;
}
