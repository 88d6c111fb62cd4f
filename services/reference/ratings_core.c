/* The pure rules of the machine `ratings`, whose state is all the rating requests of one application. A request emails
 * a rater a link to a form, reminds them, and judges whether their answer counts. ratings_step() finds the requests
 * that an event is about, and for each runs the rule_...() that the grid in ratings_transitions.def names for the event and
 * the request's state. A tick visits every request. A link works only while its `generation` is the request's. A
 * "paper" is a rater's sealed draft or answer, of which the state keeps only the length and the hash. */
#include "ratings_core.h"

#include "wf_days.h"
#include "wf_grid.h"

#include <string.h>

/* The inputs and outputs of one step, and the request being handled. */
struct rater_step {
    const struct ratings_policy *policy;
    const struct wf_association *association; /* NULL: its policy is gone */
    const struct ratings_event *event;
    wf_time now;
    struct ratings_state *after;
    struct ratings_effects *effects;
    int32_t index; /* in requests[] */
};

static int32_t index_of(const struct ratings_state *state, uint32_t number)
{
    for (int32_t i = 0; i < state->request_count; i++)
        if (state->requests[i].number == number)
            return i;
    return -1;
}

static bool waits_for_rater(const struct ratings_request *request)
{
    return request->state == RATINGS_REQUESTED || request->state == RATINGS_BOUNCED ||
           request->state == RATINGS_OPENED;
}

static bool takes_changes(const struct ratings_request *request)
{
    return request->may_change &&
           (request->state == RATINGS_COMPLETED || request->state == RATINGS_NOT_COUNTABLE);
}

bool ratings_link_is_over(const struct ratings_request *request, wf_time now)
{
    return !request->late_letter[0] && now >= request->link_until;
}

const struct ratings_request *ratings_by_link(const struct ratings_state *state, uint32_t number,
                                              uint32_t generation, wf_time now)
{
    int32_t index = index_of(state, number);
    if (index < 0)
        return NULL;
    const struct ratings_request *request = &state->requests[index];
    bool good = (waits_for_rater(request) || takes_changes(request)) &&
                request->generation == generation && !ratings_link_is_over(request, now);
    return good ? request : NULL;
}

const struct ratings_request *ratings_numbered(const struct ratings_state *state, uint32_t number)
{
    int32_t index = index_of(state, number);
    return index < 0 ? NULL : &state->requests[index];
}

const struct ratings_request *ratings_latest(const struct ratings_state *state,
                                             const struct ratings_request *request)
{
    const struct ratings_request *latest = &state->requests[state->request_count - 1];
    while (strcmp(latest->rater_id, request->rater_id) != 0)
        latest--;
    return latest;
}

const struct ratings_paper *ratings_newest_paper(const struct ratings_request *request)
{
    return request->change.length ? &request->change : &request->paper;
}

enum ratings_reason ratings_renewal_refused(const struct ratings_request *request, wf_time now)
{
    bool takes_answers = request->state == RATINGS_REQUESTED || request->state == RATINGS_OPENED ||
                         (request->state == RATINGS_SILENT && request->may_change) ||
                         takes_changes(request);
    if (takes_answers && request->renewals &&
        now - request->renewed_at < RATINGS_RENEW_MINUTES * WF_MINUTE)
        return RATINGS_LINK_JUST_SENT;
    return takes_answers && request->renewals < RATINGS_RENEWALS_MAX ? RATINGS_NO_REASON
                                                                     : RATINGS_LINK_NOT_VALID;
}

bool ratings_may_read_link(const struct ratings_state *state, uint32_t number, wf_time now)
{
    int32_t index = index_of(state, number);
    const struct ratings_request *request = index < 0 ? NULL : &state->requests[index];
    return request && waits_for_rater(request) &&
           ratings_by_link(state, number, request->generation, now) && request->copied_at != 0 &&
           now - request->copied_at <= RATINGS_COPY_MINUTES * WF_MINUTE;
}

/* ---- forms ---- */

const struct wf_form *ratings_asked_form(const struct ratings_policy *policy,
                                         const struct ratings_request *request,
                                         struct wf_form *copy)
{
    return wf_form_select(wf_form_named(policy->forms, request->form, request->form_version),
                          request->category, request->age_line, copy);
}

/* ---- time ---- */

/* The edition that judges a link: the one in force on the local day it was sent. */
static const struct wf_edition *edition_of(const struct ratings_policy *policy,
                                           const struct wf_association *association,
                                           const struct ratings_request *request)
{
    return wf_policy_edition(association,
                             wf_policy_local_date(policy->book, association, request->link_at));
}

static wf_time next_reminder(const struct ratings_policy *policy,
                             const struct wf_association *association,
                             const struct ratings_request *request)
{
    const struct wf_edition *edition = edition_of(policy, association, request);
    if (request->reminders >= edition->rating_reminders || request->reminders >= WF_REMINDERS_MAX)
        return WF_NEVER;
    wf_date sent = wf_policy_local_date(policy->book, association, request->link_at);
    wf_date day = sent + edition->rating_reminder_days[request->reminders] + request->late_days;
    wf_time at =
        wf_policy_midnight(policy->book, association, day) + RATINGS_REMINDER_HOUR * WF_HOUR;
    return at < request->link_until ? at : WF_NEVER;
}

static wf_time deadline_of(const struct ratings_policy *policy,
                           const struct wf_association *association,
                           const struct ratings_request *request)
{
    if (request->state == RATINGS_COMPLETED)
        return request->valid_until;
    if (!waits_for_rater(request) || request->late_letter[0])
        return WF_NEVER;
    if (request->state == RATINGS_BOUNCED || !association)
        return request->link_until;
    wf_time reminder = next_reminder(policy, association, request);
    return reminder < request->link_until ? reminder : request->link_until;
}

wf_time ratings_request_deadline(const struct ratings_policy *policy,
                                 const struct ratings_state *state,
                                 const struct ratings_request *request)
{
    return deadline_of(policy, wf_policy_association(policy->book, state->association), request);
}

wf_time ratings_next_deadline(const void *policy, const void *state)
{
    const struct ratings_state *ratings = state;
    wf_time earliest = WF_NEVER;
    for (int32_t i = 0; i < ratings->request_count; i++) {
        wf_time due = ratings_request_deadline(policy, ratings, &ratings->requests[i]);
        if (due < earliest)
            earliest = due;
    }
    return earliest;
}

wf_date ratings_local_date(const struct ratings_policy *policy, const struct ratings_state *state,
                           wf_time time)
{
    const struct wf_association *association =
        wf_policy_association(policy->book, state->association);
    return association ? wf_policy_local_date(policy->book, association, time)
                       : wf_time_to_utc_date(time);
}

wf_date ratings_due_on(const struct ratings_policy *policy, const struct ratings_state *state,
                       const struct ratings_request *request)
{
    return ratings_local_date(policy, state, request->link_until - 1);
}

int32_t ratings_uncounted_from(const struct ratings_policy *policy,
                               const struct ratings_state *state,
                               const struct ratings_request *request)
{
    const struct wf_association *association =
        wf_policy_association(policy->book, state->association);
    if (!association)
        return 0;
    int32_t limit = edition_of(policy, association, request)->rating_not_enough_max + 1;
    struct wf_form copy;
    const struct wf_form *form = ratings_asked_form(policy, request, &copy);
    /* On a very short form, the policy's number alone would count a rating without any score. */
    return form && form->item_count < limit ? form->item_count : limit;
}

/* ---- rules ---- */

static struct ratings_request *request_of(const struct rater_step *step)
{
    return &step->after->requests[step->index];
}

/* Withdraws unsent letters, which would now be out of date. */
static void recall_letters(const struct rater_step *step)
{
    struct ratings_request *request = request_of(step);
    char(*recall)[WF_ID_MAX + 1] = step->effects->recall[step->index];
    memcpy(recall[0], request->late_letter, sizeof request->late_letter);
    /* The failed letter is withdrawn too, unless this event is about that letter and replaces it. */
    if (strcmp(request->failed_letter, step->event->letter) != 0)
        memcpy(recall[1], request->failed_letter, sizeof request->failed_letter);
    memset(request->late_letter, 0, sizeof request->late_letter);
    memset(request->failed_letter, 0, sizeof request->failed_letter);
}

static void enter(const struct rater_step *step, enum ratings_state_name state)
{
    request_of(step)->state = state;
    if (!waits_for_rater(request_of(step)) && state != RATINGS_SILENT)
        recall_letters(step);
    step->effects->report[step->index] = true;
}

static void put_paper(const struct rater_step *step)
{
    request_of(step)->paper = step->event->paper;
    request_of(step)->change = (struct ratings_paper){0};
    step->effects->paper[step->index] = RATINGS_PAPER_PUT;
}

static void drop_paper(const struct rater_step *step)
{
    struct ratings_request *request = request_of(step);
    if (!request->paper.length)
        return;
    memset(&request->paper, 0, sizeof request->paper);
    step->effects->paper[step->index] = RATINGS_PAPER_DROP;
}

static void drop_change(const struct rater_step *step)
{
    if (request_of(step)->change.length)
        step->effects->paper[step->index] = RATINGS_PAPER_DROP;
    request_of(step)->change = (struct ratings_paper){0};
}

/* From now on an answer is final, and an expired link stays dead. */
static struct wf_verdict rule_close(struct rater_step *step)
{
    struct ratings_request *request = request_of(step);
    if (!request->may_change)
        return wf_ignored();
    request->may_change = false;
    drop_change(step);
    if (request->state == RATINGS_SILENT)
        drop_paper(step);
    return wf_applied();
}

/* Makes the rater's earlier requests final, so that one person does not count twice. */
static void close_earlier(const struct rater_step *step)
{
    struct rater_step earlier = *step;
    for (earlier.index = 0; earlier.index < step->index; earlier.index++) {
        if (strcmp(request_of(&earlier)->rater_id, request_of(step)->rater_id) == 0)
            (void)rule_close(&earlier);
    }
}

static wf_time end_of_new_link(const struct rater_step *step)
{
    wf_date sent = wf_policy_local_date(step->policy->book, step->association, step->now);
    int32_t days = wf_policy_edition(step->association, sent)->rating_link_days;
    return wf_policy_midnight(step->policy->book, step->association, sent + days + 1);
}

static void send_link(const struct rater_step *step)
{
    struct ratings_request *request = request_of(step);
    recall_letters(step);
    request->late_days = 0;
    request->generation++;
    request->link_at = step->now;
    request->mailed_at = 0;
    request->copied_at = 0;
    request->reminders = 0;
    const struct wf_edition *edition = edition_of(step->policy, step->association, request);
    request->link_until = end_of_new_link(step);
    request->promise = ratings_promise_of(
        edition, wf_form_named(step->policy->forms, request->form, request->form_version));
    step->effects->mail[step->index] = RATINGS_MAIL_REQUEST;
    enter(step, request->paper.length ? RATINGS_OPENED : RATINGS_REQUESTED);
}

static bool is_same_application(const struct ratings_state *state,
                                const struct ratings_event *event)
{
    return !strcmp(state->applicant_id, event->applicant_id) &&
           !strcmp(state->association, event->association) &&
           (event->is_corrected ||
            (state->category == event->category && state->age_line == event->age_line));
}

/* A rater who is asked again, as after a corrected category, keeps the language that they chose. */
static void keep_language(const struct rater_step *step)
{
    struct ratings_request *request = request_of(step);
    for (const struct ratings_request *earlier = step->after->requests; earlier < request;
         earlier++) {
        if (earlier->language[0] && strcmp(earlier->rater_id, request->rater_id) == 0)
            memcpy(request->language, earlier->language, sizeof request->language);
    }
}

/* Adds a request and pins its form and items.  All requests must describe the same application. */
static struct wf_verdict rule_ask(struct rater_step *step)
{
    const struct ratings_event *event = step->event;
    struct ratings_state *after = step->after;
    step->index = after->request_count;
    if (!event->request)
        return wf_refused(RATINGS_REQUEST_EXISTS);
    if (step->index == RATINGS_REQUESTS_MAX)
        return wf_refused(RATINGS_TOO_MANY);
    step->association = wf_policy_association(step->policy->book, event->association);
    if (!step->association)
        return wf_refused(RATINGS_ASSOCIATION_UNKNOWN);
    if (after->applicant_id[0] && !is_same_application(after, event))
        return wf_refused(RATINGS_APPLICATION_DIFFERS);
    const struct wf_form *form =
        wf_form_named(step->policy->forms, event->form, event->form_version);
    if (!form)
        return wf_refused(RATINGS_FORM_UNKNOWN);
    memcpy(after->applicant_id, event->applicant_id, sizeof after->applicant_id);
    memcpy(after->association, event->association, sizeof after->association);
    after->category = event->category;
    after->age_line = event->age_line;
    struct ratings_request *request = request_of(step);
    after->request_count++;
    request->number = event->request;
    memcpy(request->rater_id, event->rater_id, sizeof request->rater_id);
    request->role = event->role;
    request->waived = event->waived;
    request->asked_at = step->now;
    memcpy(request->form, form->name, sizeof request->form);
    request->form_version = form->version;
    request->category = event->category;
    request->age_line = event->age_line;
    request->may_change = event->may_change;
    memcpy(request->language, event->language, sizeof request->language);
    if (event->is_corrected)
        keep_language(step);
    close_earlier(step);
    send_link(step);
    return wf_applied();
}

/* Intake repeats a request whenever its link is sent again, in case the first never arrived. */
static struct wf_verdict rule_ask_again(struct rater_step *step)
{
    bool is_same = strcmp(request_of(step)->rater_id, step->event->rater_id) == 0;
    return is_same ? wf_ignored() : wf_refused(RATINGS_REQUEST_EXISTS);
}

static struct wf_verdict rule_waive(struct rater_step *step)
{
    struct ratings_request *request = request_of(step);
    if (request->waived == step->event->waived)
        return wf_ignored();
    request->waived = step->event->waived;
    return wf_applied();
}

/* Tells an awaited rater of a withdrawal.  The courier drops that letter if the request never left. */
static struct wf_verdict rule_cancel(struct rater_step *step)
{
    enum ratings_state_name state = request_of(step)->state;
    if (step->event->is_withdrawn && (state == RATINGS_REQUESTED || state == RATINGS_OPENED))
        step->effects->mail[step->index] = RATINGS_MAIL_WITHDRAWN;
    drop_paper(step);
    enter(step, RATINGS_CANCELLED);
    return wf_applied();
}

/* Whether the link went to an address that the rater no longer has. */
static bool has_moved(const struct rater_step *step)
{
    return step->event->kind == RATINGS_EVENT_ADDRESS ||
           step->event->addressed_at > request_of(step)->link_at;
}

/* Replaces the link.  A new address drops the draft, because someone else may have had the old one. */
static struct wf_verdict rule_new_link(struct rater_step *step)
{
    if (!step->association)
        return wf_refused(RATINGS_ASSOCIATION_UNKNOWN);
    if (step->event->kind == RATINGS_EVENT_AGAIN &&
        request_of(step)->generation != step->event->generation)
        return wf_ignored();
    if (has_moved(step))
        drop_paper(step);
    send_link(step);
    return wf_applied();
}

/* Ends the link after a change of address, so the old address cannot read or change the answers. */
static struct wf_verdict rule_end_link(struct rater_step *step)
{
    if (!request_of(step)->may_change)
        return wf_ignored();
    request_of(step)->generation++;
    return wf_applied();
}

/* Emails the current link, or a new one if it has expired. */
static struct wf_verdict rule_renew(struct rater_step *step)
{
    struct ratings_request *request = request_of(step);
    enum ratings_reason refused = ratings_renewal_refused(request, step->now);
    if (refused != RATINGS_NO_REASON)
        return wf_refused((uint16_t)refused);
    if (!step->association)
        return wf_refused(RATINGS_ASSOCIATION_UNKNOWN);
    if (takes_changes(request)) { /* only the link changes, not the edition or promise */
        request->generation++;
        request->link_until = end_of_new_link(step);
    } else if (request->state == RATINGS_SILENT || ratings_link_is_over(request, step->now)) {
        send_link(step);
    }
    request->renewals++;
    request->renewed_at = step->now;
    step->effects->mail[step->index] = RATINGS_MAIL_LINK;
    return wf_applied();
}

static struct wf_verdict rule_note_mail(struct rater_step *step)
{
    struct ratings_request *request = request_of(step);
    if (request->generation != step->event->generation || request->mailed_at)
        return wf_ignored();
    request->mailed_at = step->now;
    return wf_applied();
}

static struct wf_verdict rule_bounce(struct rater_step *step)
{
    if (request_of(step)->generation != step->event->generation)
        return wf_ignored();
    memcpy(request_of(step)->failed_letter, step->event->letter, sizeof step->event->letter);
    enter(step, RATINGS_BOUNCED);
    return wf_applied();
}

/* Pauses the rater's deadlines until the letter is sent or fails. */
static struct wf_verdict rule_wait_for_letter(struct rater_step *step)
{
    struct ratings_request *request = request_of(step);
    if (request->generation != step->event->generation || request->late_letter[0])
        return wf_ignored();
    memcpy(request->late_letter, step->event->letter, sizeof request->late_letter);
    return wf_applied();
}

/* Handles the courier's report that a letter was sent or has failed.  It ends the wait for that letter, and extends
 * the link by the days of delay, even if the courier could not report the delay earlier, and at least to the day
 * that the letter named.  Returns true if it changed the request. */
static bool extend_by_lost_days(const struct rater_step *step)
{
    struct ratings_request *request = request_of(step);
    const struct ratings_event *event = step->event;
    bool is_mail = event->kind == RATINGS_EVENT_MAILED || event->kind == RATINGS_EVENT_MAIL_FAILED;
    bool is_awaited = request->late_letter[0] && strcmp(request->late_letter, event->letter) == 0;
    bool was_delayed = event->days > 0 || event->named != 0;
    bool is_about_link = is_awaited || (was_delayed && request->generation == event->generation);
    if (!is_mail || !is_about_link || !waits_for_rater(request))
        return false;
    if (is_awaited)
        memset(request->late_letter, 0, sizeof request->late_letter);
    if (!step->association || !was_delayed)
        return is_awaited;
    wf_date last =
        wf_policy_local_date(step->policy->book, step->association, request->link_until - 1);
    int32_t days = event->days + wf_days_short(last + event->days, event->named);
    if (days == 0)
        return is_awaited;
    request->late_days += days;
    request->link_until =
        wf_policy_midnight(step->policy->book, step->association, last + days + 1);
    return true;
}

/* Resends a failed letter with the same link. */
static struct wf_verdict rule_mail_again(struct rater_step *step)
{
    const struct ratings_request *request = request_of(step);
    if (step->event->kind == RATINGS_EVENT_AGAIN && request->generation != step->event->generation)
        return wf_ignored();
    if (has_moved(step))
        return rule_new_link(step);
    step->effects->mail[step->index] =
        request->mailed_at ? RATINGS_MAIL_REMINDER : RATINGS_MAIL_REQUEST;
    return wf_applied();
}

/* Takes a new role or language, and emails the rater.  Their link stays if they may have it.  Otherwise a new one
 * ends the first letter, which could still leave with what was wrong. */
static struct wf_verdict rule_correct(struct rater_step *step)
{
    struct ratings_request *request = request_of(step);
    bool has_new_role = request->role != step->event->role;
    bool has_link =
        request->state == RATINGS_OPENED ||
        (request->state == RATINGS_REQUESTED && (request->mailed_at || request->copied_at));
    request->role = step->event->role;
    if (!has_link || has_moved(step))
        return rule_new_link(step);
    recall_letters(step);
    step->effects->mail[step->index] = has_new_role ? RATINGS_MAIL_ROLE : RATINGS_MAIL_REQUEST;
    return wf_applied();
}

/* A correction that crossed the answer is dropped, and intake learns the role from the report of that answer. */
static struct wf_verdict rule_correct_role(struct rater_step *step)
{
    struct ratings_request *request = request_of(step);
    int32_t given_as = request->former_role ? request->former_role : request->role;
    if (!step->event->is_after_answer)
        return wf_ignored();
    request->role = step->event->role;
    request->former_role = given_as == request->role ? 0 : given_as;
    return wf_applied();
}

/* Ends an expired link, or sends one letter for all reminders that are due. */
static struct wf_verdict rule_pass_time(struct rater_step *step)
{
    struct ratings_request *request = request_of(step);
    if (request->late_letter[0])
        return wf_ignored();
    if (step->now >= request->link_until) {
        if (!request->may_change) /* otherwise a new link restores the draft */
            drop_paper(step);
        enter(step, RATINGS_SILENT);
        return wf_applied();
    }
    if (request->state == RATINGS_BOUNCED || !step->association)
        return wf_ignored();
    int32_t before = request->reminders;
    while (next_reminder(step->policy, step->association, request) <= step->now)
        request->reminders++;
    if (request->reminders == before)
        return wf_ignored();
    step->effects->mail[step->index] = RATINGS_MAIL_REMINDER;
    /* Waiting for another reminder would leave the applicant less than half of the link's time. */
    step->effects->overdue[step->index] =
        next_reminder(step->policy, step->association, request) >
        request->link_at + (request->link_until - request->link_at) / 2;
    return wf_applied();
}

static struct wf_verdict rule_expire(struct rater_step *step)
{
    if (step->now < request_of(step)->valid_until)
        return wf_ignored();
    drop_change(step);
    enter(step, RATINGS_EXPIRED);
    return wf_applied();
}

static struct wf_verdict rule_open_form(struct rater_step *step)
{
    enter(step, RATINGS_OPENED);
    return wf_applied();
}

/* Checks the event's answers under the form that the request was made with.  Returns wf_applied(), or a refusal for
 * the first problem. */
static struct wf_verdict check_answers(const struct rater_step *step, bool is_draft)
{
    const struct ratings_request *request = request_of(step);
    const struct ratings_event *event = step->event;
    struct wf_form copy;
    const struct wf_form *form = ratings_asked_form(step->policy, request, &copy);
    if (!form)
        return wf_refused(RATINGS_FORM_UNKNOWN);
    if (event->is_merged &&
        memcmp(event->based_on, ratings_newest_paper(request)->sha256, sizeof event->based_on) != 0)
        return wf_refused(RATINGS_DRAFT_CHANGED);
    enum wf_form_problem problem = event->problem;
    if (problem == WF_FORM_OK)
        problem = wf_form_check(form, &event->answers, is_draft, NULL);
    if (problem != WF_FORM_OK)
        return wf_refused((uint16_t)(RATINGS_FORM_REASONS + (int)problem));
    return wf_applied();
}

static struct wf_verdict rule_save_draft(struct rater_step *step)
{
    struct wf_verdict verdict = check_answers(step, true);
    if (verdict.step != WF_APPLIED)
        return verdict;
    put_paper(step);
    if (request_of(step)->state != RATINGS_OPENED)
        enter(step, RATINGS_OPENED);
    return verdict;
}

/* The answer that was sent keeps counting until the change is sent too. */
static struct wf_verdict rule_save_change(struct rater_step *step)
{
    struct wf_verdict verdict = check_answers(step, true);
    if (verdict.step != WF_APPLIED)
        return verdict;
    request_of(step)->change = step->event->paper;
    step->effects->paper[step->index] = RATINGS_PAPER_PUT;
    return verdict;
}

static wf_time end_of_validity(const struct rater_step *step, int32_t valid_days)
{
    if (!valid_days)
        return WF_NEVER;
    wf_date answered = wf_policy_local_date(step->policy->book, step->association, step->now);
    return wf_policy_midnight(step->policy->book, step->association, answered + valid_days + 1);
}

/* A valid answer counts unless too many items say "not enough information".  The recommendation
 * decides nothing. */
static struct wf_verdict rule_judge(struct rater_step *step)
{
    if (!step->association)
        return wf_refused(RATINGS_ASSOCIATION_UNKNOWN);
    struct wf_verdict verdict = check_answers(step, false);
    if (verdict.step != WF_APPLIED)
        return verdict;
    struct ratings_request *request = request_of(step);
    const struct wf_edition *edition = edition_of(step->policy, step->association, request);
    request->not_enough = wf_form_not_enough(&step->event->answers);
    request->recommendation = step->event->answers.recommendation;
    request->answered_at = step->now;
    bool counts = request->not_enough < ratings_uncounted_from(step->policy, step->after, request);
    request->valid_until = counts ? end_of_validity(step, edition->rating_valid_days) : WF_NEVER;
    put_paper(step);
    step->effects->mail[step->index] = RATINGS_MAIL_THANKS;
    enter(step, counts ? RATINGS_COMPLETED : RATINGS_NOT_COUNTABLE);
    ratings_mark(step->policy, step->after, step->index, &step->event->answers, step->effects);
    return verdict;
}

static struct wf_verdict rule_decline(struct rater_step *step)
{
    request_of(step)->answered_at = step->now;
    put_paper(step);
    enter(step, RATINGS_DECLINED);
    return wf_applied();
}

/* Hides the reason for declining from readers.  The sealed bytes stay in the journal, under the application's key. */
static struct wf_verdict rule_erase_reason(struct rater_step *step)
{
    if (request_of(step)->is_reason_erased)
        return wf_ignored();
    request_of(step)->is_reason_erased = true;
    return wf_applied();
}

/* Lets an operator fetch the link for a few minutes.  The journal records who, when, and why. */
static struct wf_verdict rule_copy_link(struct rater_step *step)
{
    struct ratings_request *request = request_of(step);
    if (ratings_link_is_over(request, step->now))
        return wf_refused(RATINGS_LINK_NOT_VALID);
    request->copied_at = step->now;
    return wf_applied();
}

/* Lets one reader fetch the answer for a few minutes.  The journal records who. */
static struct wf_verdict rule_note_reader(struct rater_step *step)
{
    struct ratings_request *request = request_of(step);
    request->read_at = step->now;
    memcpy(request->reader, step->event->reader, sizeof request->reader);
    return wf_applied();
}

static struct wf_verdict rule_erase(struct rater_step *step)
{
    recall_letters(step);
    step->effects->paper[step->index] = RATINGS_PAPER_DROP;
    return wf_applied();
}

/* ---- the grid ---- */

#define FIXED_CELL(cell, verdict)                                                                  \
    static struct wf_verdict rule_##cell(struct rater_step *step)                                  \
    {                                                                                              \
        (void)step;                                                                                \
        return verdict;                                                                            \
    }
FIXED_CELL(nothing, wf_ignored())
FIXED_CELL(refuse_unknown, wf_refused(RATINGS_REQUEST_UNKNOWN))
FIXED_CELL(refuse_answered, wf_refused(RATINGS_ALREADY_ANSWERED))
FIXED_CELL(refuse_link, wf_refused(RATINGS_LINK_NOT_VALID))
FIXED_CELL(refuse_unanswered, wf_refused(RATINGS_NOT_ANSWERED))
#undef FIXED_CELL

typedef struct wf_verdict rule_f(struct rater_step *step);
static rule_f *const transitions[RATINGS_EVENT_COUNT][RATINGS_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(RATINGS_STATE_COUNT, rule_, __VA_ARGS__),
#include "ratings_transitions.def"
#undef WF_TRANSITIONS
};

bool ratings_may_read(const struct ratings_request *request, const char *reader, wf_time now)
{
    return transitions[RATINGS_EVENT_READ][request->state] == rule_note_reader &&
           strcmp(request->reader, reader) == 0 && request->read_at != 0 &&
           now - request->read_at <= RATINGS_READ_MINUTES * WF_MINUTE;
}

/* ---- the step ---- */

static bool comes_by_link(enum ratings_event_kind kind)
{
    return kind == RATINGS_EVENT_BEGUN || kind == RATINGS_EVENT_DRAFT ||
           kind == RATINGS_EVENT_SUBMITTED || kind == RATINGS_EVENT_DECLINED;
}

/* An event about one request. */
static struct wf_verdict step_one(struct rater_step *step)
{
    const struct ratings_event *event = step->event;
    int32_t index = index_of(step->after, event->request);
    enum ratings_state_name state = RATINGS_UNKNOWN;
    /* A rater may ask for a new link from an old one.  That applies to their latest request. */
    if (index >= 0 && event->kind == RATINGS_EVENT_RENEWED)
        index = index_of(step->after,
                         ratings_latest(step->after, &step->after->requests[index])->number);
    if (index >= 0)
        state = step->after->requests[index].state;
    if (comes_by_link(event->kind) &&
        !ratings_by_link(step->after, event->request, event->generation, step->now))
        return wf_refused(RATINGS_LINK_NOT_VALID);
    step->index = index >= 0 ? index : 0;
    if (index >= 0 && event->language[0])
        memcpy(request_of(step)->language, event->language, sizeof event->language);
    bool has_noted_delay = index >= 0 && extend_by_lost_days(step);
    struct wf_verdict verdict = transitions[event->kind][state](step);
    return has_noted_delay && verdict.step == WF_IGNORED ? wf_applied() : verdict;
}

/* Runs an event on every request.  It is applied if any request applies it. */
static struct wf_verdict step_all(struct rater_step *step, struct wf_verdict whole)
{
    for (int32_t i = 0; i < step->after->request_count; i++) {
        step->index = i;
        if (transitions[step->event->kind][request_of(step)->state](step).step == WF_APPLIED)
            whole = wf_applied();
    }
    return whole;
}

/* A new address or an erasure affects the latest request to that rater, and each that they
 * declined. */
static struct wf_verdict step_rater(struct rater_step *step)
{
    struct wf_verdict whole = wf_ignored();
    bool is_latest = true;
    for (int32_t i = step->after->request_count - 1; i >= 0; i--) {
        const struct ratings_request *request = &step->after->requests[i];
        if (strcmp(request->rater_id, step->event->rater_id) != 0 ||
            (!is_latest && request->state != RATINGS_DECLINED))
            continue;
        step->index = i;
        struct wf_verdict verdict = transitions[step->event->kind][request->state](step);
        if (is_latest || verdict.step == WF_APPLIED)
            whole = verdict;
        is_latest = false;
    }
    return whole;
}

/* Drops every request, so that no later step depends on the erased answers. */
static struct wf_verdict step_erased(struct rater_step *step)
{
    struct wf_verdict verdict = step_all(step, wf_ignored());
    memset(step->after->requests, 0, sizeof step->after->requests);
    step->after->request_count = 0;
    return verdict;
}

static struct wf_verdict step_event(struct rater_step *step)
{
    if (step->event->kind == RATINGS_EVENT_ERASED)
        return step_erased(step);
    if (step->event->kind == RATINGS_EVENT_TICK || step->event->kind == RATINGS_EVENT_CLOSED)
        return step_all(step, wf_ignored());
    if (step->event->kind == RATINGS_EVENT_READ && !step->event->request)
        return step_all(step, wf_refused(RATINGS_NOT_ANSWERED));
    if (step->event->kind == RATINGS_EVENT_ADDRESS || step->event->kind == RATINGS_EVENT_RATER_GONE)
        return step_rater(step);
    return step_one(step);
}

struct wf_verdict ratings_step(const void *policy, const void *before, const void *event,
                               wf_time now, void *after, void *effects)
{
    struct ratings_state next = *(const struct ratings_state *)before;
    struct ratings_effects done = {0};
    struct rater_step step = {
        .policy = policy, .event = event, .now = now, .after = &next, .effects = &done};
    step.association = wf_policy_association(step.policy->book, next.association);
    struct wf_verdict verdict = step_event(&step);
    if (verdict.step == WF_APPLIED) {
        *(struct ratings_state *)after = next;
        *(struct ratings_effects *)effects = done;
    }
    return verdict;
}

/* ---- invariants ---- */

static const char *broken_request(const struct ratings_request *request)
{
    bool answered = request->state == RATINGS_COMPLETED ||
                    request->state == RATINGS_NOT_COUNTABLE || request->state == RATINGS_EXPIRED;
    bool may_have_paper = answered || request->state == RATINGS_OPENED ||
                          request->state == RATINGS_DECLINED ||
                          (request->state == RATINGS_SILENT && request->may_change);
    if (request->state == RATINGS_UNKNOWN || request->state >= RATINGS_STATE_COUNT)
        return "a request has a state";
    if (!request->rater_id[0] || !request->form[0] || request->generation < 1)
        return "a request has a rater, a form and a link";
    if (answered != (request->recommendation != WF_FORM_NO_RECOMMENDATION))
        return "what was answered has a recommendation, and nothing else has";
    if (answered && (!request->paper.length || !request->answered_at))
        return "what was answered has a paper and a time";
    if (request->recommendation > WF_FORM_DO_NOT_RECOMMEND ||
        request->promise > WF_FORM_PROMISE_FORM || request->paper.length > RATINGS_PAPER_MAX)
        return "recommendation, promise and paper are bounded";
    if (request->paper.length && !may_have_paper)
        return "only what was begun has a paper";
    if (request->change.length && !takes_changes(request))
        return "only an answer that can be changed has a change";
    if (request->link_until <= request->link_at || request->link_until == WF_NEVER)
        return "a link ends, after it was sent";
    if (request->late_letter[0] && request->state != RATINGS_REQUESTED &&
        request->state != RATINGS_OPENED && request->state != RATINGS_BOUNCED)
        return "only who is waited for is sent a letter";
    if (request->reminders < 0 || request->reminders > WF_REMINDERS_MAX)
        return "reminders are bounded";
    return NULL;
}

static bool is_twice(const struct ratings_state *state, int32_t index)
{
    for (int32_t i = 0; i < index; i++)
        if (state->requests[i].number == state->requests[index].number)
            return true;
    return false;
}

bool ratings_are_valid(const void *state, const char **broken)
{
    const struct ratings_state *ratings = state;
    *broken = NULL;
    if (ratings->request_count < 0 || ratings->request_count > RATINGS_REQUESTS_MAX)
        *broken = "requests are bounded";
    for (int32_t i = 0; !*broken && i < ratings->request_count; i++) {
        *broken = broken_request(&ratings->requests[i]);
        if (!ratings->requests[i].number || is_twice(ratings, i))
            *broken = "a number is given once";
    }
    if (!*broken && ratings->request_count > 0 && !ratings->applicant_id[0])
        *broken = "requests belong to an applicant";
    return !*broken;
}
