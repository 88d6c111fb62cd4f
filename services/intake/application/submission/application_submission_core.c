/* Judges a submission, and moves a complete one on to its review or, if it needs none, to its approval.  A portal's
 * submission waits in state->form, and application_judge_form() judges it again after each event, because a missing
 * fact may still arrive.  A submission by staff or the applicant is accepted or refused at once.
 * So as long as no fact is withdrawn, a portal's events lead to the same state in any order and with any delay.
 *
 * The first section chooses the day and the edition by which the requirements are judged, also for pages and
 * letters.  A `partial` submission is enough only for emerging status, and `recheck` means that the approval must
 * judge it again. */
#include "application_rules.h"

#include "application_emerging.h"
#include "application_judge.h"
#include "application_materials.h"
#include "application_statement.h"

#include <string.h>

/* ---- judging ---- */

/* The date that picks the edition, by the association's `judged_by`. */
wf_date application_day_that_judges(const struct application_state *state, enum wf_judged_by by,
                                    wf_date submitted, wf_date decided)
{
    switch (by) {
    case WF_JUDGED_BY_REGISTRATION:
        return state->registration.on;
    case WF_JUDGED_BY_SUBMISSION:
        return submitted;
    case WF_JUDGED_BY_DECISION:
        break;
    }
    return decided;
}

/* Judges the facts as of `on`, under the rules for a submission dated `submitted`. */
static bool judge_by(const struct application_work *work, wf_date submitted, wf_date on,
                     bool looks_back, struct requirement_list *list)
{
    struct requirement_case rules = {.book = work->policy->book,
                                     .ethics = work->policy->materials,
                                     .on = on,
                                     .looks_back = looks_back,
                                     .today = application_today(work),
                                     .category = work->after->registration.category};
    rules.association = application_association(work);
    if (!rules.association || rules.category <= 0 || rules.category >= WF_CATEGORIES) {
        memset(list, 0, sizeof *list);
        return false;
    }
    rules.edition = wf_policy_edition(
        rules.association,
        application_day_that_judges(work->after, rules.association->judged_by, submitted, on));
    /* Validity ends at an instant: a day that is over is judged at its end. */
    rules.at = on < application_today(work) ? application_end_of(work, on) - 1 : work->now;
    requirements_judge(&rules, work->after, list);
    return true;
}

static bool judge(const struct application_work *work, wf_date on, struct requirement_list *list)
{
    return judge_by(work, on, on, false, list);
}

/* The day to judge: today, or tomorrow if an accepted fact has that date (application_is_ahead). */
static wf_date day_of_all_facts(const struct application_work *work)
{
    const struct application_state *state = work->after;
    wf_date next = application_today(work) + 1;
    bool is_used = state->registration.on == next || state->submitted_on == next ||
                   state->ethics_on == next || state->agreement_on == next;
    FOR_EACH (fee, fees, state)
        is_used |= fee->paid_on == next;
    for (int32_t i = 0; i < state->entry_count; i++) {
        const struct application_entry *entry = &state->entries[i];
        is_used |= !entry->withdrawn && (entry->from == next || entry->until == next);
    }
    FOR_EACH (rater, raters, state)
        is_used |= rater->kept_by[0] && application_day(work->policy, state, rater->at) == next;
    return is_used ? next : next - 1;
}

bool application_judge_on(const struct intake_policy *policy, const struct application_state *state,
                          wf_date on, wf_time now, struct requirement_list *list)
{
    /* Judging only reads `after`, so the cast is safe. */
    struct application_work work = {
        .policy = policy, .before = state, .now = now, .after = (struct application_state *)state};
    return judge(&work, on == WF_NO_DATE ? day_of_all_facts(&work) : on, list);
}

bool application_judge(const struct intake_policy *policy, const struct application_state *state,
                       wf_time now, struct requirement_list *list)
{
    return application_judge_on(policy, state, WF_NO_DATE, now, list);
}

/* Whether the list is met, in full or enough for emerging status, and sets `partial` in the second case.  Emerging
 * status is granted only once, so the next submission must be complete. */
static bool is_enough(struct application_work *work, const struct requirement_list *list)
{
    const struct wf_association *association = application_association(work);
    const struct wf_edition *edition = application_edition(
        work, application_day_that_judges(work->after, association->judged_by, list->on, list->on));
    const struct wf_category_policy *category = application_category(work, edition);
    bool met = requirements_met(list);
    bool may_be_partial = category && category->emerging && !work->after->emerging &&
                          !work->after->registration.returning;
    work->after->partial =
        !met && may_be_partial && requirements_met_but(list, category->emerging_without);
    return met || work->after->partial;
}

void application_require_recheck(struct application_state *state)
{
    state->recheck |= application_is_with_reviewers(state->state) ||
                      (!application_is_exempt_from_later_checks(state) && state->round > 0);
}

/* Whether a result as of the submission still holds at the approval.  A transfer's endorsement and
 * transcripts are judged only as of the approval. */
static bool holds_until_approval(const struct requirement_result *result)
{
    return result->met && result->id != REQUIREMENT_TRANSFER &&
           result->id != REQUIREMENT_TRANSCRIPTS;
}

static void drop_doubts(struct requirement_list *list, const struct requirement_result *result)
{
    int32_t kept = 0;
    for (int32_t i = 0; i < list->doubt_count; i++) {
        if (list->doubts[i].of != requirement_row(result->id)->of ||
            !requirement_set_has(&result->by, list->doubts[i].index))
            list->doubts[kept++] = list->doubts[i];
    }
    list->doubt_count = kept;
}

/* The result in `other` that matches the one at `index`.  Several results can have one ID. */
static const struct requirement_result *counterpart(const struct requirement_list *list,
                                                    int32_t index,
                                                    const struct requirement_list *other)
{
    enum requirement_id id = list->results[index].id;
    int32_t earlier = 0;
    for (int32_t i = 0; i < index; i++)
        earlier += list->results[i].id == id;
    for (int32_t i = 0; i < other->count; i++) {
        if (other->results[i].id == id && earlier-- == 0)
            return &other->results[i];
    }
    return NULL;
}

/* Marks an unmet requirement as met if today's evidence meets it as of the day `on`. */
static void also_judge_on(const struct application_work *work, wf_date on,
                          struct requirement_list *list)
{
    struct requirement_list other;
    if (!judge_by(work, work->after->submitted_on, on, true, &other))
        return;
    for (int32_t i = 0; i < list->count; i++) {
        const struct requirement_result *then = counterpart(list, i, &other);
        if (list->results[i].met || !then || !holds_until_approval(then))
            continue;
        list->results[i] = *then;
        drop_doubts(list, then);
    }
}

static bool is_judged_by_decision(const struct application_work *work)
{
    const struct wf_association *association = application_association(work);
    return association && association->judged_by == WF_JUDGED_BY_DECISION;
}

/* Judges a submission again at its approval.  A requirement may be met as of either day, so a later
 * payment counts, and so does a membership that ran out during the review. */
static bool judge_again(const struct application_work *work, wf_date on, bool is_exempt,
                        struct requirement_list *list)
{
    if (!judge_by(work, work->after->submitted_on, on, false, list))
        return false;
    if (!is_exempt && !is_judged_by_decision(work))
        also_judge_on(work, work->after->submitted_on, list);
    return true;
}

/* An accepted submission can fall short later: if the decision date picks the edition, or if evidence was
 * taken back. */
bool application_is_still_enough(struct application_work *work, wf_date on)
{
    struct requirement_list list;
    if ((!is_judged_by_decision(work) && !work->after->recheck) ||
        !judge_again(work, on, application_is_exempt_from_later_checks(work->after), &list))
        return true;
    return is_enough(work, &list);
}

bool application_would_be_emerging(const struct intake_policy *policy,
                                   const struct application_state *state, wf_time now)
{
    struct application_state copy = *state; /* judging changes `partial` */
    struct application_work work = {.policy = policy, .before = state, .now = now, .after = &copy};
    return application_is_with_reviewers(state->state) &&
           application_is_still_enough(&work, application_day_after(&work, state->submitted_on)) &&
           copy.partial;
}

/* Applies every check, as a decision in the workspace would (application_is_exempt_from_later_checks). */
bool application_judge_approval(const struct intake_policy *policy,
                                const struct application_state *state, wf_time now,
                                struct requirement_list *list)
{
    struct application_work work = {
        .policy = policy, .before = state, .now = now, .after = (struct application_state *)state};
    wf_date submitted = state->submitted_on, today = application_day_after(&work, submitted);
    bool is_open = application_is_with_reviewers(state->state);
    if (!state->recheck && !application_may_owe(state) &&
        !(is_open && is_judged_by_decision(&work)))
        return judge(&work, submitted, list);
    if (is_open || state->decided_on == WF_NO_DATE)
        return judge_again(&work, today, false, list);
    if (!judge_again(&work, state->decided_on, false, list))
        return false;
    also_judge_on(&work, today, list); /* a payment was replaced after the approval */
    return true;
}

bool application_may_owe(const struct application_state *state)
{
    return (state->state == APPLICATION_ENDORSED || state->state == APPLICATION_EXAM_ELIGIBLE) &&
           (state->removed_fees.count > 0 || state->has_lost_cover) && !state->removed_on;
}

int64_t application_owed(const struct intake_policy *policy, const struct application_state *state,
                         wf_time now)
{
    struct requirement_list list;
    int64_t owed = 0;
    if (!application_may_owe(state) || !application_judge_approval(policy, state, now, &list))
        return 0;
    for (int32_t i = 0; i < list.count; i++)
        owed += application_unpaid(&list.results[i]);
    return owed;
}

/* ---- accepted ---- */

static int32_t active_reviewers(const struct application_state *state)
{
    int32_t count = 0;
    FOR_EACH (reviewer, reviewers, state)
        count += !reviewer->withdrawn;
    return count;
}

void application_forget_reviews(struct application_state *state)
{
    state->split = false;
    FOR_EACH (reviewer, reviewers, state) {
        reviewer->decision = DECIDES_NOTHING;
        reviewer->decided_on = WF_NO_DATE;
        reviewer->drafted_at = 0;
        memset(reviewer->reasons, 0, sizeof reviewer->reasons);
        memset(reviewer->words, 0, sizeof reviewer->words);
    }
}

static void begin_round(struct application_work *work)
{
    work->after->round++;
    work->after->is_stopped = false;
    memset(&work->after->ruling, 0, sizeof work->after->ruling);
    application_forget_reviews(work->after);
}

/* Requested information goes straight back to the reviewers, and a contested return straight to the
 * coordinator.  Other submissions wait for a window. */
static void await_review(struct application_work *work, wf_date on)
{
    struct application_state *after = work->after;
    const struct wf_edition *edition = application_edition(work, on);
    bool answers = after->state == APPLICATION_MORE_INFORMATION;
    after->review_opens =
        answers || after->contested || !edition ? on : wf_policy_review_opens(edition, on);
    bool open = after->review_opens <= application_day_after(work, on);
    application_enter(work, open && active_reviewers(after) > 0 ? APPLICATION_UNDER_REVIEW
                                                                : APPLICATION_SUBMITTED);
    if (!open)
        after->due = application_end_of(work, after->review_opens - 1);
}

/* Transfers and most reinstatements need no review, unless a rating is against the applicant. */
enum application_route application_route(const struct intake_policy *policy,
                                         const struct application_state *state, wf_date on)
{
    const struct application_registration *registration = &state->registration;
    const struct wf_association *association =
        wf_policy_association(policy->book, registration->association);
    bool is_contested = state->contested || application_needs_coordinator(state);
    if (!association ||
        (!registration->transfer_from[0] &&
         (!registration->returning || wf_policy_edition(association, on)->reinstate_review)))
        return ROUTE_REVIEW;
    FOR_EACH (rater, raters, state)
        is_contested |= application_rating_is_against(rater);
    if (is_contested)
        return ROUTE_DECISION;
    wf_date day = application_day_that_judges(state, association->exam_judged_by, on, on);
    return application_needs_exam(association, state, wf_policy_edition(association, day))
               ? ROUTE_EXAM
               : ROUTE_REGISTRY;
}

/* Notes whether the coordinator must decide although the rules ask for no review.  True if the
 * application needs a review or such a decision. */
static bool needs_decision(struct application_work *work)
{
    enum application_route route =
        application_route(work->policy, work->after, work->after->submitted_on);
    work->after->contested = route == ROUTE_DECISION;
    return route == ROUTE_REVIEW || route == ROUTE_DECISION;
}

void application_conclude(struct application_work *work)
{
    if (needs_decision(work))
        application_resolve(work);
    else
        application_approve(work, work->after->submitted_on);
}

/* The outcome names the submitting event, whichever fact completed the application. */
static void accept(struct application_work *work, const struct requirement_list *list)
{
    struct application_state *after = work->after;
    struct application_form form = after->form;
    memcpy(after->edition, list->edition, sizeof after->edition);
    if (after->round == 1)
        after->first_submitted_on = after->submitted_on;
    after->submitted_on = form.on;
    after->submitted_at = work->now;
    after->was_resident =
        !application_is_exempt_from_later_checks(after) &&
        wf_policy_is_resident(work->policy->book, application_association(work), after->region);
    after->recheck = false;
    after->amendments += form.amends;
    begin_round(work);
    bool is_reviewed = needs_decision(work);
    if (is_reviewed)
        await_review(work, form.on);
    struct application_effect *accepted =
        application_send_outcome(work, INTAKE_OUTCOME_SUBMISSION_ACCEPTED);
    memcpy(accepted->event, form.event, sizeof form.event);
    if (is_reviewed) {
        application_mail(work, APPLICATION_MAIL_SUBMITTED, form.on);
        return;
    }
    if (application_bar_just_ended(work))
        /* Waits for the sanction, or for the hold after it. */
        application_enter(work, APPLICATION_SUBMITTED);
    application_approve(work, form.on);
}

/* ---- a waiting submission ---- */

enum { ANSWERS_TAKE = 10 * WF_MINUTE };

/* Whether someone's record has not answered yet, so that a missing fact may be on its way. */
static bool awaits_a_record(const struct application_state *state)
{
    bool awaits = !state->member_known;
    FOR_EACH (rater, raters, state)
        awaits |= !rater->asked && rater->state == RATING_IS_REQUESTED;
    FOR_EACH (provider, providers, state)
        awaits |= !provider->known;
    return awaits;
}

static void send_form_outcome(struct application_work *work, enum intake_outcome outcome,
                              enum application_reason_id reason)
{
    const struct application_form *form = &work->after->form;
    struct application_effect *effect = application_push(work, APPLICATION_SEND_OUTCOME);
    effect->outcome.id = outcome;
    effect->outcome.reason = reason;
    effect->outcome.about = form->amends ? APPLICATION_EVENT_AMENDED : APPLICATION_EVENT_SUBMITTED;
    effect->outcome.day = form->on;
    memcpy(effect->event, form->event, sizeof effect->event);
}

struct wf_verdict application_judge_form(struct application_work *work, struct wf_verdict verdict)
{
    struct application_state *after = work->after;
    struct application_form *form = &after->form;
    struct requirement_list list;
    bool is_with_reviewers =
        after->state == APPLICATION_SUBMITTED || after->state == APPLICATION_UNDER_REVIEW;
    if (after->partial && is_with_reviewers && verdict.step == WF_APPLIED &&
        judge(work, after->submitted_on, &list))
        after->partial = !requirements_met(&list); /* what was missing may have come in */
    bool is_late = form->notify_by != 0 && work->now >= form->notify_by;
    if (!form->event[0] || (verdict.step != WF_APPLIED && !is_late) ||
        !judge(work, form->on, &list))
        return verdict;
    if (is_enough(work, &list)) {
        accept(work, &list);
        return wf_applied();
    }
    /* An incomplete submission is reported once: when all records have answered, or at `notify_by`.  It keeps
     * waiting. */
    if (form->notify_by == 0 || (!is_late && awaits_a_record(after)))
        return verdict;
    form->notify_by = 0;
    send_form_outcome(work, INTAKE_OUTCOME_EVENT_REFUSED, APPLICATION_REASON_INCOMPLETE);
    return wf_applied();
}

wf_date application_earliest_submission(const struct application_state *state)
{
    return state->submitted_on > state->registration.on ? state->submitted_on
                                                        : state->registration.on;
}

/* Staff and applicants have the file in front of them, so their submission is accepted or refused at once.  It also answers a
 * portal's submission that is still waiting. */
static struct wf_verdict submit_by_hand(struct application_work *work, wf_date on)
{
    struct requirement_list list;
    if (application_why_barred(work->after) != APPLICATION_REASON_NONE)
        return application_refuse(application_why_barred(work->after));
    if (!judge(work, on, &list) || !is_enough(work, &list))
        return application_refuse(APPLICATION_REASON_STILL_MISSING);
    if (application_awaits_competencies(work->policy, work->after, work->now))
        return application_refuse(APPLICATION_REASON_COMPETENCIES_AWAITED);
    work->after->form.on = on;
    accept(work, &list);
    return wf_applied();
}

struct wf_verdict application_rule_submission(struct application_work *work)
{
    struct application_state *after = work->after;
    bool amends = work->event->kind == APPLICATION_EVENT_AMENDED;
    wf_date on = amends ? WF_NO_DATE : work->event->is.submission.on;
    if (on == WF_NO_DATE)
        on = application_day_after(work, application_earliest_submission(after));
    if (application_is_ahead(work, on))
        return application_refuse(APPLICATION_REASON_DATE_AHEAD);
    if (on < application_earliest_submission(after))
        return application_refuse(APPLICATION_REASON_SUBMITTED_EARLY);
    if (!application_association(work))
        return application_refuse(APPLICATION_REASON_ASSOCIATION_UNKNOWN);
    if (application_by_hand(work))
        return submit_by_hand(work, on);
    if (after->form.notify_by != 0) /* the earlier submission has had no answer */
        send_form_outcome(work, INTAKE_OUTCOME_EVENT_UNCHANGED, APPLICATION_REASON_REPLACED);
    memset(&after->form, 0, sizeof after->form);
    after->form.on = on;
    after->form.amends = amends;
    after->form.notify_by = work->now + ANSWERS_TAKE;
    memcpy(after->form.event, work->event->meta.message_id, sizeof after->form.event);
    return wf_applied(); /* application_judge_form follows */
}

/* Only a new submission begins another review. */
struct wf_verdict application_rule_amendment_noted(struct application_work *work)
{
    work->after->amendments++;
    return application_unchanged(work, APPLICATION_REASON_SUBMIT_AGAIN);
}

struct wf_verdict application_rule_submitted_again(struct application_work *work)
{
    return application_unchanged(work, APPLICATION_REASON_SUBMITTED);
}
