/* Tracks a renewal that a coordinator enters from paper, so that one step can undo all of it. An event first announces
 * the paper, and begin() saves what was on record. The parts then arrive as ordinary facts, and standing_paper_part()
 * recognizes each by its ID or date. undo() removes the signatures, forms, hours, membership, and check, and reopens
 * the renewal if they had completed it. Only the last paper is kept. */
#include "standing_rules.h"

#include <string.h>

static bool is_kept(const struct standing *standing)
{
    return standing->paper.id[0] != '\0' &&
           standing_cycle_of(standing, standing->paper.due)->due == standing->paper.due;
}

unsigned standing_paper_parts(const struct standing *standing)
{
    return is_kept(standing) ? (unsigned)standing->paper.parts : 0;
}

static bool is_its_hours(const struct standing_paper *paper, const struct standing_activity *hours)
{
    return strncmp(hours->id, paper->id, strlen(paper->id)) == 0;
}

unsigned standing_paper_part(const struct standing *standing, const struct standing_event *event)
{
    const struct standing_paper *paper = &standing->paper;
    if (!event->is_by_coordinator || paper->id[0] == '\0')
        return 0;
    switch ((int)event->kind) {
    case STANDING_ON_ACTIVITY:
        return is_its_hours(paper, &event->hours.entry) ? WF_NEED_TRAINING : 0;
    case STANDING_ON_FEE:
        return strcmp(event->payment.id, paper->id) == 0 ? WF_NEED_FEE : 0;
    case STANDING_ON_MEMBER:
        return event->membership.until == paper->member_until ? WF_NEED_MEMBERSHIP : 0;
    case STANDING_ON_ETHICS:
        return event->dated_on == paper->on ? WF_NEED_ETHICS : 0;
    case STANDING_ON_NO_SANCTION:
        return event->dated_on == paper->on ? WF_NEED_NO_SANCTION : 0;
    case STANDING_ON_SUBMITTED:
        return event->dated_on == paper->on ? WF_NEED_SUBMISSION : 0;
    default:
        return 0;
    }
}

/* Starts to track a paper, and saves in `former` what was on record. A second try of the same paper keeps what
 * the first found, since the first may have stored some parts. */
static struct wf_verdict begin(struct standing_work *work)
{
    const struct standing_event *event = work->event;
    struct standing_paper *paper = &work->after->paper;
    if (strcmp(paper->id, event->paper.id) != 0) {
        const struct standing_cycle *cycle = standing_cycle_on(work, event->dated_on);
        memset(paper, 0, sizeof *paper);
        memcpy(paper->id, event->paper.id, sizeof paper->id);
        paper->due = cycle->due;
        paper->former.ethics_on = cycle->ethics_on;
        paper->former.no_sanction_on = cycle->no_sanction_on;
        paper->former.member_until = event->paper.former_member_until;
        paper->former.forms = (int32_t)THOSE(one, work->after, one->term.renewal_on != 0);
    }
    if ((paper->parts & (WF_NEED_ETHICS | WF_NEED_NO_SANCTION | WF_NEED_SUBMISSION)) == 0 ||
        event->dated_on < paper->on)
        paper->on = event->dated_on;
    paper->member_until = event->paper.member_until;
    return wf_applied();
}

static void remove_signatures(struct standing_cycle *cycle, const struct standing_paper *paper)
{
    bool is_its_cycle = cycle->due == paper->due;
    if ((paper->parts & WF_NEED_ETHICS) != 0 && cycle->ethics_on == paper->on)
        cycle->ethics_on = is_its_cycle ? paper->former.ethics_on : 0;
    if ((paper->parts & WF_NEED_NO_SANCTION) != 0 && cycle->no_sanction_on == paper->on)
        cycle->no_sanction_on = is_its_cycle ? paper->former.no_sanction_on : 0;
}

/* If the person had sent a form of their own, it gets its date back. */
static void remove_form(struct standing_term *term, wf_date on, bool had_form)
{
    if (!had_form)
        term->renewal_on = 0;
    else if (term->renewal_on == on && term->first_on != 0)
        term->renewal_on = term->first_on;
    term->first_on = 0;
}

/* Returns the designations whose complete renewal has lost its form. */
static unsigned remove_forms(struct standing *after, const struct standing_paper *paper)
{
    unsigned lost = 0;
    FOR_EACH_OF (one, after, (paper->parts & WF_NEED_SUBMISSION) != 0 ? ~0u : 0u) {
        bool had_form = ((unsigned)paper->former.forms & standing_bit(after, one)) != 0;
        struct standing_term *term = one->term.renewal_on != 0 ? &one->term : &one->last;
        if (term->due < paper->due ||
            (term->renewal_on != paper->on && term->first_on != paper->on))
            continue;
        remove_form(term, paper->on, had_form);
        if (term == &one->last && !had_form && one->status == STANDING_IS_ACTIVE)
            lost |= standing_bit(after, one);
    }
    return lost;
}

/* The person's record removes the hours and the membership too, and says so next. They go here
 * first, so that a letter about this step lists all that is missing. */
static struct wf_verdict undo(struct standing_work *work)
{
    struct standing *after = work->after;
    const struct standing_paper paper = after->paper;
    if (!is_kept(after) || strcmp(paper.id, work->event->paper.id) != 0)
        return wf_ignored();
    memset(&after->paper, 0, sizeof after->paper);
    remove_signatures(&after->cycle, &paper);
    remove_signatures(&after->last, &paper);
    unsigned lost = remove_forms(after, &paper);
    for (int32_t i = after->activity_count; i-- > 0;) {
        if (is_its_hours(&paper, &after->activities[i]))
            DROP(&after->activities[i], activities, after);
    }
    if (work->event->paper.member_until != 0 &&
        work->event->paper.member_until == after->member_until)
        after->member_until = paper.former.member_until;
    /* A paper's check has the paper's ID. If there is none, the refusal is ignored. */
    bool had_check = standing_withdraw_fee(work).step == WF_APPLIED;
    unsigned complete = lost & THOSE(one, after, one->last.due != 0);
    if (complete != 0)
        standing_reopen(work, complete, STANDING_LOST_FORM);
    else if (!had_check)
        standing_recheck_last_renewal(work, STANDING_LOST_SIGNATURE);
    FOR_EACH_OF (one, after, lost)
        one->reopened.lost = STANDING_LOST_FORM;
    return wf_applied();
}

struct wf_verdict standing_keep_paper(struct standing_work *work)
{
    return work->event->is_undone ? undo(work) : begin(work);
}
