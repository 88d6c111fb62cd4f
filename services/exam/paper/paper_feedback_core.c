/* The chief reader's text for the examinee. */
#include "paper_core.h"

/* A reader who turns out to know the writer may have named them. */
bool paper_gives_feedback(const struct paper_seat *seat)
{
    return seat->is_source && seat->has_feedback && seat->known != EXAM_KNOWN_YES;
}

bool paper_takes_feedback(const struct paper *paper)
{
    return paper->feedback.round && !paper->forgotten;
}

bool paper_awaits_feedback(const struct paper *paper)
{
    bool has_words = paper->feedback.text[0];
    for (int32_t i = 0; i < paper->seat_count; i++)
        has_words |= paper_gives_feedback(&paper->seats[i]);
    return has_words && paper_takes_feedback(paper) && !paper->feedback.is_done;
}

void paper_drop_feedback(struct paper *paper)
{
    struct paper_feedback *feedback = &paper->feedback;
    if (feedback->version)
        *feedback = (struct paper_feedback){.version = feedback->version + 1,
                                            .was_sent = feedback->was_sent};
    for (int32_t i = 0; i < paper->seat_count; i++)
        paper->seats[i].is_source = false;
}

void paper_recall_feedback(struct paper *paper)
{
    paper->feedback.round = 0;
    paper->feedback.is_done = false;
    paper->feedback.send_at = 0;
}

/* The chief reader sees what this does, so it must not depend on whether an appeal was won. */
void paper_open_feedback(struct paper *paper)
{
    struct paper_feedback *feedback = &paper->feedback;
    if (feedback->round == paper->round)
        return;
    feedback->round = paper->round;
    feedback->version++;
    feedback->is_done = false;
    feedback->is_earlier = feedback->text[0];
    feedback->send_at = 0;
    for (struct paper_seat *seat = paper->seats; seat < paper->seats + paper->seat_count; seat++) {
        bool stays = seat->is_source && seat->state == PAPER_SEAT_LOCKED && !seat->avoids;
        seat->is_source = stays || paper_rests_on(paper, seat);
    }
}

struct wf_verdict paper_edit_feedback(struct paper *paper, const struct paper_event *event,
                                      wf_time now)
{
    struct paper_feedback *feedback = &paper->feedback;
    if (!(event->by.roles & EXAM_CHIEF_READER) || paper_has_met(paper, event->marks))
        return wf_refused(PAPER_BECAUSE_BARRED);
    if (!paper_takes_feedback(paper))
        return wf_refused(PAPER_BECAUSE_NO_CALL);
    if (event->feedback_version != feedback->version)
        return wf_refused(PAPER_BECAUSE_FEEDBACK_CHANGED);
    if (event->action == PAPER_FEEDBACK_SEND && !feedback->text[0])
        return wf_refused(PAPER_BECAUSE_FEEDBACK_EMPTY);
    if (event->action == PAPER_FEEDBACK_SEND && feedback->is_done)
        return wf_ignored();
    if (event->action !=
        PAPER_FEEDBACK_SEND) { /* skipping brings no text, and so drops the draft */
        memcpy(feedback->text, event->feedback, sizeof feedback->text);
        feedback->version++;
    }
    feedback->is_earlier = false;
    feedback->is_done = event->action != PAPER_FEEDBACK_SAVE;
    feedback->send_at = event->action == PAPER_FEEDBACK_SEND ? now + WF_UNDO_WINDOW : 0;
    return wf_applied();
}
