/* The rules for what only staff do to an application, apart from deciding it: notes, discounting a rating, resending
 * a rater's link, a coordinator's reminder (a nudge), and an advisor's comments.  Reminders and the letter about
 * comments wait for WF_UNDO_WINDOW before they leave.  The last section keeps those timers and the
 * reviewers' due dates; a tick fires the timers that are due. */
#include "application_rules.h"

#include "application_judge.h"
#include "wf_staff.h"

#include <string.h>

enum { REVIEW_REMINDER_DAYS = 3, REVIEW_REMINDER_HOUR = 9 };

/* ---- evidence ---- */

/* A note changes no state.  The plan stores its text. */
struct wf_verdict application_rule_note(struct application_work *work)
{
    (void)work;
    return wf_applied();
}

struct application_rater *application_rater_of_act(struct application_work *work)
{
    uint32_t request = work->event->is.act.request;
    bool is_known = request > 0 && request <= (uint32_t)work->after->rater_count;
    return is_known ? &work->after->raters[request - 1] : NULL;
}

/* Discounts a completed rating, or undoes that.  With `makes_way`, a discounted paper rating is also marked
 * `replaced`, so that its rater can rate again. */
struct wf_verdict application_rule_discount(struct application_work *work)
{
    struct application_rater *rater = application_rater_of_act(work);
    bool discounted = !work->event->is.act.is_undone;
    if (!rater || rater->state != RATING_IS_COMPLETED)
        return application_refuse(APPLICATION_REASON_RATER_UNKNOWN);
    if (!discounted && rater->repeats != REPEATS_NOBODY)
        return application_refuse(rater->repeats == REPEATS_APPLICANT
                                      ? APPLICATION_REASON_RATER_IS_APPLICANT
                                      : APPLICATION_REASON_RATER_TWICE);
    bool makes_way = discounted && work->event->is.act.makes_way && rater->kept_by[0];
    if (rater->discounted == discounted && (rater->replaced || !makes_way))
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    /* A rater counts only once.  If this rating had made way for another on paper, that other one is discounted now. */
    int32_t other = rater->replaced ? application_find_rater(work->after, rater->id) : -1;
    if (other >= 0) {
        if (!work->after->raters[other].kept_by[0])
            return application_refuse(APPLICATION_REASON_RATER_TWICE);
        work->after->raters[other].replaced = work->after->raters[other].discounted = true;
        application_send_outcome(work, INTAKE_OUTCOME_RATING_CHANGED)->outcome.rater = other;
    }
    rater->replaced = makes_way;
    rater->discounted = discounted;
    application_require_recheck(work->after);
    application_send_outcome(work, INTAKE_OUTCOME_RATING_CHANGED)->outcome.rater =
        (int32_t)rater->request - 1;
    return wf_applied();
}

bool application_can_resend(const struct application_rater *rater)
{
    return rater->asked && !rater->replaced && !rater->is_held &&
           (application_rating_is_open(rater) || rater->state == RATING_IS_SILENT);
}

struct wf_verdict application_rule_resend(struct application_work *work)
{
    const struct application_rater *rater = application_rater_of_act(work);
    if (!rater || !application_can_resend(rater) ||
        application_find_rater(work->after, rater->id) != (int32_t)rater->request - 1)
        return application_refuse(APPLICATION_REASON_NOT_AWAITED);
    application_push(work, APPLICATION_RESEND)->rater = (int32_t)rater->request - 1;
    return wf_applied();
}

/* ---- a coordinator's reminder, to whomever the file waits for ---- */

/* Whether the applicant has yet to answer a request or deferral.  Naming a rater counts as an
 * answer. */
static bool owes_answer(const struct application_state *state)
{
    bool owes = state->added_at == 0 && (state->state == APPLICATION_MORE_INFORMATION ||
                                         state->state == APPLICATION_DEFERRED);
    FOR_EACH (one, raters, state)
        owes &= one->named_at <= state->since;
    return owes;
}

struct application_needs application_needs(const struct intake_policy *policy,
                                           const struct application_state *state, wf_time now)
{
    struct requirement_list list;
    struct application_needs needs = {.applicant = owes_answer(state),
                                      .materials =
                                          application_awaits_competencies(policy, state, now)};
    wf_date on = application_is_draft(state->state) ? WF_NO_DATE : state->submitted_on;
    if (!application_judge_on(policy, state, on, now, &list))
        return (struct application_needs){.ratings = true, .applicant = true};
    for (int32_t i = 0; i < list.count; i++) {
        bool is_rating = requirement_row(list.results[i].id)->of == REQUIREMENT_OF_RATERS;
        if (application_is_withheld(policy, state, now, &list, i)) {
            needs.materials = true;
            continue;
        }
        needs.ratings |= !list.results[i].met && is_rating;
        needs.applicant |= !list.results[i].met && !is_rating;
    }
    return needs;
}

struct application_reminded application_whom_to_remind(const struct intake_policy *policy,
                                                       const struct application_state *state,
                                                       wf_time now)
{
    struct application_reminded whom = {0};
    if (requirements_bar(state) == BAR_NOT_NEEDED)
        return whom;
    for (int32_t i = 0; i < state->rater_count; i++) {
        const struct application_rater *rater = &state->raters[i];
        if (rater->asked && !rater->is_held && application_rating_is_open(rater) &&
            rater->state != RATING_IS_BOUNCED && rater->repeats == REPEATS_NOBODY)
            whom.raters |= 1u << i;
    }
    for (int32_t i = 0; i < state->reviewer_count; i++) {
        if (state->reviewers[i].by_staff && application_awaits_reviewer(policy, state, i))
            whom.reviewers |= 1u << i;
    }
    bool is_quiet = state->registration.imported && state->round == 0;
    bool owes_exam = state->state == APPLICATION_EXAM_ELIGIBLE &&
                     (state->exam.step == EXAM_ELIGIBLE || state->exam.step == EXAM_FAILED);
    struct application_needs needs = application_needs(policy, state, now);
    bool is_up_to_raters = whom.raters && needs.ratings && !needs.applicant;
    struct requirement_list list;
    bool is_up_to_staff =
        state->by_applicant && !owes_answer(state) &&
        application_judge(policy, state, now, &list) &&
        application_count_waiting(policy, state, now, /*with_questions=*/true, &list) &&
        requirements_met(&list);
    bool owes_draft = application_is_draft(state->state) && !is_up_to_raters && !is_up_to_staff &&
                      !application_needs_only_materials(needs);
    whom.applicant = !is_quiet && (owes_exam || owes_draft);
    /* Raters who are not needed are skipped, unless no one else is left.  Refusing that reminder
     * would change the replay of journals that accepted it. */
    if (!needs.ratings && (whom.applicant || whom.reviewers))
        whom.raters = 0;
    return whom;
}

static void send_reminder(struct application_work *work)
{
    struct application_state *after = work->after;
    struct application_reminded whom = application_whom_to_remind(work->policy, after, work->now);
    after->nudge_at = 0;
    after->nudged_at = work->now;
    if (whom.applicant) /* it is the applicant's turn again */
        after->added_at = after->unreached_at = 0;
    for (int32_t i = 0; i < after->rater_count; i++) {
        if (whom.raters >> i & 1)
            application_push(work, APPLICATION_RESEND)->rater = i;
    }
    for (int32_t i = 0; i < after->reviewer_count; i++) {
        if (whom.reviewers >> i & 1)
            application_push(work, APPLICATION_REMIND_REVIEWER)->reviewer = i;
    }
    if (whom.applicant)
        application_mail(work, APPLICATION_MAIL_REMINDER,
                         application_last_day(work->policy, after));
}

static struct wf_verdict undo_reminder(struct application_work *work)
{
    if (work->after->nudge_at == 0)
        return application_refuse(APPLICATION_REASON_NOTHING_HELD);
    work->after->nudge_at = 0;
    return wf_applied();
}

struct wf_verdict application_rule_nudge(struct application_work *work)
{
    struct application_state *after = work->after;
    struct application_reminded whom = application_whom_to_remind(work->policy, after, work->now);
    wf_date last = application_last_day(work->policy, after);
    if (work->event->is.act.is_undone)
        return undo_reminder(work);
    if (after->pending.kind)
        return application_refuse(APPLICATION_REASON_DECISION_HELD);
    if (after->nudge_at != 0 ||
        (after->nudged_at != 0 && work->now < after->nudged_at + 7 * WF_DAY))
        return application_refuse(APPLICATION_REASON_REMINDED);
    if (!whom.applicant && !whom.raters && !whom.reviewers)
        return application_refuse(APPLICATION_REASON_NO_ONE_TO_REMIND);
    after->nudge_at = work->now + WF_UNDO_WINDOW;
    if (last != WF_NO_DATE && application_end_of(work, last) <= after->nudge_at)
        send_reminder(work); /* the deadline would pass during the hold */
    return wf_applied();
}

/* ---- an advisor's comments ---- */

struct wf_verdict application_rule_advice(struct application_work *work)
{
    const struct application_advising *comment = &work->event->is.advice;
    struct application_state *after = work->after;
    struct application_advice *advice = &after->advice[comment->section];
    const char *by = wf_staff_account(work->event->meta.actor), *words = work->event->words;
    if (!after->advisor[0] || strcmp(comment->advisor, after->advisor) != 0)
        return application_refuse(APPLICATION_REASON_NOT_ADVISOR);
    if (comment->digest == advice->digest)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    /* If no letter is waiting, this comment starts a new one, and the earlier comments are no longer news. */
    for (int32_t i = 0; after->advice_at == 0 && i < after->advice_count; i++)
        after->advice[i].is_news = false;
    memset(advice, 0, sizeof *advice);
    after->advice_at = work->now + WF_UNDO_WINDOW;
    if (!words)
        return wf_applied();
    advice->digest = comment->digest;
    advice->on = application_today(work);
    advice->is_news = true;
    memcpy(advice->by, by, strlen(by));
    memcpy(advice->words, words, strlen(words));
    if (after->advice_count <= comment->section)
        after->advice_count = comment->section + 1;
    return wf_applied();
}

static void send_advice(struct application_work *work)
{
    bool has_news = false;
    for (int32_t i = 0; i < work->after->advice_count; i++)
        has_news |= work->after->advice[i].is_news;
    work->after->advice_at = 0;
    if (has_news)
        application_mail(work, APPLICATION_MAIL_ADVICE, WF_NO_DATE);
}

/* Cancels the letter about an advisor's comments once the draft is submitted, and drops their text
 * from the state when the application ends. */
static void expire_advice(struct application_state *after)
{
    if (!application_is_draft(after->state))
        after->advice_at = 0;
    for (int32_t i = 0; application_state_is_final(after->state) && i < after->advice_count; i++)
        memset(after->advice[i].words, 0, sizeof after->advice[i].words);
}

/* ---- timers ---- */

/* Only reviewers whom staff assigned get a due date.  A portal sets its own. */
static void time_review(struct application_work *work, int32_t index)
{
    struct application_reviewer *reviewer = &work->after->reviewers[index];
    if (!reviewer->by_staff || !application_awaits_reviewer(work->policy, work->after, index)) {
        reviewer->due = 0;
        reviewer->remind_at = 0;
    } else if (reviewer->due == 0) {
        wf_date today = application_today(work);
        int32_t days = application_edition(work, today)->review_days;
        reviewer->due = days > 0 ? today + days : 0;
        if (days > REVIEW_REMINDER_DAYS)
            reviewer->remind_at =
                application_end_of(work, reviewer->due - REVIEW_REMINDER_DAYS - 1) +
                REVIEW_REMINDER_HOUR * WF_HOUR;
    }
}

void application_set_staff_timers(struct application_work *work)
{
    if (work->after->state != work->before->state)
        work->after->nudge_at = 0; /* the reminder was for the previous stage */
    expire_advice(work->after);
    application_pass_question_on(work);
    for (int32_t i = 0; i < work->after->reviewer_count; i++)
        time_review(work, i);
}

wf_time application_next_staff_timer(const struct application_state *state)
{
    wf_time next = state->nudge_at != 0 ? state->nudge_at : WF_NEVER;
    if (state->advice_at != 0 && state->advice_at < next)
        next = state->advice_at;
    if (application_question_timer(state) < next)
        next = application_question_timer(state);
    if (state->gathered.until != 0 && state->gathered.until < next)
        next = state->gathered.until;
    FOR_EACH (reviewer, reviewers, state) {
        wf_time at = reviewer->remind_at;
        if (at != 0 && at < next)
            next = at;
    }
    return next;
}

void application_fire_staff_timers(struct application_work *work)
{
    struct application_state *after = work->after;
    if (wf_undo_is_over(&work->event->meta.undo, after->nudge_at, work->now))
        send_reminder(work);
    if (wf_undo_is_over(&work->event->meta.undo, after->advice_at, work->now))
        send_advice(work);
    application_pass_question_on(work);
    if (wf_undo_is_over(&work->event->meta.undo, after->gathered.until, work->now))
        application_send_gathered(work);
    for (int32_t i = 0; i < after->reviewer_count; i++) {
        struct application_reviewer *reviewer = &after->reviewers[i];
        if (reviewer->remind_at == 0 || reviewer->remind_at > work->now)
            continue;
        reviewer->remind_at = 0;
        application_push(work, APPLICATION_REMIND_REVIEWER)->reviewer = i;
    }
}
