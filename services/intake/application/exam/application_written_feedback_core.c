/* When the examinee gets the chief reader's text. */
#include "application_rules.h"

#include "application_exam.h"

#include <string.h>

enum result_state { NO_SUCH_PAPER, RESULT_UNRELEASED, RESULT_RELEASED };

static enum result_state result_of(const struct application_state *state, const char *paper)
{
    const struct application_exam *exam = &state->exam;
    if (state->kept_result.resolution && strcmp(state->kept_result.handle, paper) == 0)
        return RESULT_UNRELEASED;
    if (exam->resolution && strcmp(exam->paper, paper) == 0)
        return exam->is_two_unreleased ? RESULT_UNRELEASED : RESULT_RELEASED;
    for (int32_t i = 0; i < state->attempts.count; i++) {
        const struct application_attempt *attempt = &state->attempts.list[i];
        if (strcmp(attempt->essays, paper) == 0 || strcmp(attempt->paper, paper) == 0)
            return attempt_parts_open(attempt) ? RESULT_UNRELEASED : RESULT_RELEASED;
    }
    return NO_SUCH_PAPER;
}

/* The state has room for one text, and another paper's is still unsent.  So this one leaves at once, without being
 * kept.  If it would have to wait too, which takes a correction of an earlier attempt, the refusal parks it. */
static struct wf_verdict send_without_keeping(struct application_work *work)
{
    if (result_of(work->after, work->event->is.written_feedback.paper) != RESULT_RELEASED)
        return application_refuse(APPLICATION_REASON_FEEDBACK_WAITS);
    application_queue_mail(work, (struct application_mail_effect){APPLICATION_MAIL_WRITTEN_FEEDBACK,
                                                                  WF_NO_DATE, .is_in_event = true});
    return wf_applied();
}

struct wf_verdict application_rule_paper_feedback(struct application_work *work)
{
    struct application_written_feedback *kept = &work->after->written_feedback;
    const struct application_written_feedback *given = &work->event->is.written_feedback;
    bool is_same_paper = strcmp(kept->paper, given->paper) == 0;
    bool is_withdrawn = work->after->state == APPLICATION_WITHDRAWN;
    if (is_withdrawn && !work->after->paper_ends_at)
        return wf_ignored();
    if (work->after->removed_on || result_of(work->after, given->paper) == NO_SUCH_PAPER)
        return wf_ignored();
    /* A withdrawal cannot take back a letter, and an unchanged text needs no second one. */
    if (given->text[0] ? is_same_paper && strcmp(kept->text, given->text) == 0
                       : !is_same_paper || kept->is_sent)
        return wf_ignored();
    if (!is_same_paper && kept->text[0] && !kept->is_sent)
        return is_withdrawn ? wf_ignored() : send_without_keeping(work);
    bool replaces = is_same_paper && (kept->is_sent || kept->replaces);
    *kept = *given;
    kept->replaces = replaces;
    return wf_applied();
}

void application_update_written_feedback(struct application_work *work)
{
    struct application_state *after = work->after;
    struct application_written_feedback *kept = &after->written_feedback;
    if (!kept->paper[0])
        return;
    enum result_state result = result_of(after, kept->paper);
    bool is_open =
        after->state == APPLICATION_EXAM_ELIGIBLE || after->state == APPLICATION_ENDORSED;
    if (result == NO_SUCH_PAPER || after->removed_on) {
        memset(kept, 0, sizeof *kept);
    } else if (result == RESULT_RELEASED && is_open && kept->text[0] && !kept->is_sent) {
        kept->is_sent = true;
        application_mail(work, APPLICATION_MAIL_WRITTEN_FEEDBACK, WF_NO_DATE);
    }
}
