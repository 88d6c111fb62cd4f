/* The rules for an appeal against the result of an exam's essays. */
#include "application_exam_rules.h"

#include <string.h>

/* endorse-exam keeps the text a week longer, so an appeal accepted here still finds it. */
static bool is_text_gone(const struct application_work *work, wf_date resolved_on)
{
    int32_t days = work->policy->keep_text_days;
    return days && resolved_on != WF_NO_DATE && application_today(work) > resolved_on + days;
}

static enum application_reason_id open_appeal(struct application_work *work,
                                              struct application_exam *exam, int32_t earlier)
{
    int32_t kind = work->event->is.appeal.kind;
    if (exam->appeals >> kind & 1)
        return APPLICATION_REASON_APPEAL_TWICE;
    bool lacks_text =
        (exam->is_paper_gone || kind == APPEAL_RESCORE) && is_text_gone(work, exam->resolved_on);
    if (lacks_text &&
        application_today(work) > exam_appeal_until(exam, work->policy->keep_text_days))
        return APPLICATION_REASON_APPEAL_LATE;
    if (exam->appealed_on) /* endorse-exam takes one at a time */
        return APPLICATION_REASON_APPEAL_OPEN;
    exam->appealed_on = application_today(work);
    exam->appeals |= exam->is_doubted ? EXAM_APPEAL_FREE : 1 << kind;
    /* The appeal is in time because the result was released late, but the text is gone.  The essays
     * must be handed in again. */
    if (lacks_text && !exam->is_paper_gone) {
        application_push(work, APPLICATION_PAPER_END)->attempt = earlier;
        exam->is_paper_gone = true;
    }
    exam->are_essays_lost = exam->is_paper_gone;
    int32_t first = work->effects->count;
    if (!exam->is_paper_gone)
        application_push(work, APPLICATION_PAPER_APPEAL)->appeal_kind = kind;
    application_send_outcome(work, INTAKE_OUTCOME_EXAM_APPEAL)->outcome.appeal_kind = kind;
    application_queue_mail(work, (struct application_mail_effect){APPLICATION_MAIL_EXAM_APPEAL,
                                                                  application_today(work),
                                                                  .appeal_kind = kind});
    exam_tag_effects_with_attempt(work, first, earlier);
    return APPLICATION_REASON_NONE;
}

static enum application_reason_id appeal_earlier(struct application_work *work, int32_t earlier)
{
    struct application_attempt *attempt = &work->after->attempts.list[earlier - 1];
    struct application_exam exam = application_exam_at(work->after, earlier);
    enum application_reason_id reason = open_appeal(work, &exam, earlier);
    if (reason != APPLICATION_REASON_NONE)
        return reason;
    attempt->is_appealed = true;
    attempt->appealed_on = exam.appealed_on;
    attempt->appeals = exam.appeals;
    if (exam.is_paper_gone)
        memset(attempt->paper, 0, sizeof attempt->paper);
    if (strcmp(work->after->exam_here.paper, exam.paper) == 0) /* that copy lacks the appeal */
        memset(&work->after->exam_here, 0, sizeof work->after->exam_here);
    return APPLICATION_REASON_NONE;
}

struct wf_verdict application_rule_exam_appeal(struct application_work *work)
{
    struct application_exam *exam = &work->after->exam;
    const struct application_attempts *attempts = &work->after->attempts;
    const char *id = work->event->is.appeal.exam;
    int32_t earlier = is_current(exam, id) ? 0 : exam_earlier_with_id(attempts, id);
    if (!earlier && !is_current(exam, id))
        return application_refuse(APPLICATION_REASON_EXAM_UNKNOWN);
    earlier = application_essays_attempt(exam, attempts, earlier);
    if (!application_has_failed_reading(exam, attempts, earlier))
        return application_refuse(APPLICATION_REASON_NOTHING_FAILED);
    enum application_reason_id reason =
        earlier ? appeal_earlier(work, earlier) : open_appeal(work, exam, 0);
    return reason == APPLICATION_REASON_NONE ? wf_applied() : application_refuse(reason);
}
