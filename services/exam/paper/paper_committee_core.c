/* Who may sit on a paper's committee, and their votes. */
#include "paper_core.h"

bool paper_is_marked(const char *word, const char *marks)
{
    size_t length = strlen(word);
    for (const char *at = marks; *at; at++)
        if ((at == marks || at[-1] == ' ') && strncmp(at, word, length) == 0 &&
            (at[length] == ' ' || !at[length]))
            return true;
    return false;
}

bool paper_token_is_marked(const struct exam_token *token, const char *marks)
{
    char hex[2 * EXAM_TOKEN + 1] = "";
    for (int i = 0; i < 2 * EXAM_TOKEN; i++)
        hex[i] = "0123456789abcdef"[token->bytes[i / 2] >> (i % 2 ? 0 : 4) & 15];
    return paper_is_marked(hex, marks);
}

bool paper_has_met(const struct paper *paper, const char *marks)
{
    bool has_met = !marks[0];
    for (int32_t i = 0; i < paper->seat_count; i++)
        has_met |= paper_is_marked(paper->seats[i].reader, marks);
    for (int32_t i = 0; i < paper->lent_count; i++)
        has_met |= paper_is_marked(paper->lent[i].reader, marks);
    for (int32_t i = 0; i < paper->excluded_count; i++)
        has_met |= paper_is_marked(paper->excluded[i].id, marks);
    return has_met;
}

bool paper_bars(const struct paper *paper, const char *marks)
{
    bool bars = paper_has_met(paper, marks);
    for (int32_t i = 0; i < paper->token_count; i++)
        bars |= paper_token_is_marked(&paper->tokens[i], marks);
    return bars;
}

bool paper_has_vote(const struct paper *paper, const char *member)
{
    for (int32_t i = 0; i < paper->vote_count; i++)
        if (strcmp(paper->votes[i].id, member) == 0)
            return true;
    return false;
}

void paper_drop_former_votes(struct paper *paper, const char *seated)
{
    int32_t kept = 0;
    for (int32_t i = 0; i < paper->vote_count; i++)
        if (!seated[0] || paper_is_marked(paper->votes[i].id, seated))
            paper->votes[kept++] = paper->votes[i];
    paper->vote_count = kept;
}

enum paper_reason paper_take_points(const struct paper *paper, const struct exam_scores *scores,
                                    int32_t points[static WF_EXAM_CRITERIA_MAX])
{
    static const enum paper_reason reasons[] = {[EXAM_SCORES_OK] = PAPER_BECAUSE_NONE,
                                                [EXAM_SCORES_UNKNOWN] = PAPER_BECAUSE_CRITERION,
                                                [EXAM_SCORES_MISSING] = PAPER_BECAUSE_MISSING,
                                                [EXAM_SCORES_RANGE] = PAPER_BECAUSE_RANGE};
    return reasons[exam_scores_take(&paper->pack, scores, points)];
}

struct wf_verdict paper_vote(struct paper *paper, const struct paper_event *event)
{
    struct paper_proposal *proposal = &paper->proposal;
    if (!(event->by.roles & (EXAM_CHIEF_READER | EXAM_COMMITTEE)) ||
        paper_bars(paper, event->marks))
        return wf_refused(PAPER_BECAUSE_BARRED);
    if (paper->paused || paper_is_asked(paper))
        return wf_refused(PAPER_BECAUSE_RESTING);
    /* A vote must name the current proposal. With scores, it replaces that proposal and all its votes. Without
     * scores, it agrees to the proposal, so one must stand. */
    if (event->proposal != proposal->number || (!event->scores.count && !proposal->stands))
        return wf_refused(PAPER_BECAUSE_PROPOSAL);
    if (event->scores.count) {
        enum paper_reason reason = paper_take_points(paper, &event->scores, proposal->points);
        if (reason)
            return wf_refused((uint16_t)reason);
        memcpy(proposal->reason, event->reason, sizeof proposal->reason);
        proposal->number++;
        proposal->stands = true;
        paper->vote_count = 0;
    }
    paper_drop_former_votes(paper, event->seated);
    /* A member's repeated vote changes nothing, unless the quorum was lowered and is now met. */
    if (paper_has_vote(paper, event->by.id) || paper->vote_count == PAPER_MEMBERS_MAX)
        return (uint32_t)paper->vote_count < event->quorum ? wf_ignored() : wf_applied();
    memcpy(paper->votes[paper->vote_count++].id, event->by.id, sizeof event->by.id);
    return wf_applied();
}
