/* The rules for an application's raters, who give the reference ratings.  Each item of state->raters is one request,
 * numbered by its position.  Items are never removed: a canceled one is marked `replaced`, and asking again adds
 * another.  Naming a rater links their record, and the request goes to the reference service once that record has
 * answered.  That service keeps the answers, and reports how each request stands.  A rating with `kept_by` was given
 * elsewhere, as on paper. */
#include "application_judge.h"
#include "application_rules.h"

#include <string.h>

/* How long a rating request waits for a portal with a prefix to describe someone else's person.  Without a prefix,
 * it waits for proof. */
#define DESCRIBED_WITHIN (10 * WF_MINUTE)

enum { CORRECTIONS_MAX = 5 }; /* so that an applicant cannot flood a rater with emails */

bool application_is_rated(const struct application_state *state)
{
    return ANY(rater, raters, state,
               rater->state == RATING_IS_COMPLETED && !rater->discounted && !rater->kept_by[0]);
}

bool application_rating_is_given(const struct application_rater *rater)
{
    return rater->state == RATING_IS_COMPLETED || rater->state == RATING_IS_NOT_COUNTABLE ||
           rater->state == RATING_IS_EXPIRED;
}

bool application_rating_is_against(const struct application_rater *rater)
{
    return (application_rating_is_given(rater) || rater->was_against) && !rater->recommended &&
           !rater->discounted;
}

bool application_is_opposed(const struct application_state *state)
{
    bool is_against = false;
    FOR_EACH (rater, raters, state)
        is_against |= application_rating_is_against(rater);
    return is_against && state->state != APPLICATION_ENDORSED && !state->is_mistaken;
}

/* Links the applicant's record again if application_is_opposed() changed in this step.  Every such link carries that
 * flag, so none is added if the step already has one. */
void application_send_opposed(struct application_work *work)
{
    bool is_up_to_date =
        application_is_opposed(work->before) == application_is_opposed(work->after);
    for (int32_t i = 0; i < work->effects->count; i++)
        is_up_to_date |= work->effects->list[i].kind == APPLICATION_LINK &&
                         work->effects->list[i].link.role == ROLE_APPLICANT;
    if (!is_up_to_date)
        application_link(work, ROLE_APPLICANT, 0, application_state_is_final(work->after->state));
}

bool application_rating_is_open(const struct application_rater *rater)
{
    return !rater->replaced &&
           (rater->state == RATING_IS_REQUESTED || rater->state == RATING_IS_BOUNCED ||
            rater->state == RATING_IS_OPENED);
}

bool application_rater_awaits_proof(const struct application_rater *rater)
{
    return rater->is_held && application_rating_is_open(rater);
}

bool application_rater_is_unreached(const struct application_rater *rater)
{
    return rater->state == RATING_IS_BOUNCED ||
           (rater->state == RATING_IS_SILENT && rater->had_bounced);
}

bool application_rating_is_set_aside(const struct application_rater *rater)
{
    return rater->discounted || rater->repeats != REPEATS_NOBODY;
}

static const char *who_is(const char *id, const char *continues_as)
{
    return continues_as[0] ? continues_as : id;
}

static enum application_repeat whom_it_repeats(const struct application_work *work,
                                               const struct application_rater *rater)
{
    const struct application_state *state = work->after;
    const char *person = who_is(rater->id, rater->continues_as);
    if (rater->state != RATING_IS_COMPLETED && !application_rating_is_open(rater))
        return REPEATS_NOBODY;
    if (strcmp(person, who_is(state->registration.person, state->continues_as)) == 0)
        return REPEATS_APPLICANT;
    FOR_EACH (other, raters, state) {
        bool counts = other->state == RATING_IS_COMPLETED &&
                      !application_rating_is_set_aside(other) &&
                      (other->valid_until == 0 || other->valid_until >= work->now);
        if (counts && strcmp(other->id, rater->id) != 0 &&
            strcmp(who_is(other->id, other->continues_as), person) == 0)
            return REPEATS_RATER;
    }
    return REPEATS_NOBODY;
}

/* The loop runs backward so that a person's first rating stays, unless a later one already
 * counts. */
void application_discount_duplicate_raters(struct application_work *work)
{
    struct application_state *after = work->after;
    if (!application_is_draft(after->state) && !application_is_with_reviewers(after->state))
        return;
    for (int32_t i = after->rater_count; i-- > 0;) {
        struct application_rater *rater = &after->raters[i];
        int32_t repeats = (int32_t)whom_it_repeats(work, rater);
        if (repeats == rater->repeats)
            continue;
        rater->repeats = repeats;
        if (rater->state != RATING_IS_COMPLETED)
            continue;
        application_require_recheck(after);
        application_send_outcome(work, INTAKE_OUTCOME_RATING_CHANGED)->outcome.rater = i;
    }
}

/* The latest request to this person that was not replaced. */
int32_t application_find_rater(const struct application_state *state, const char *person)
{
    for (int32_t i = state->rater_count - 1; i >= 0; i--) {
        if (!state->raters[i].replaced && strcmp(state->raters[i].id, person) == 0)
            return i;
    }
    return -1;
}

bool application_rater_is_superseded(const struct application_state *state,
                                     const struct application_rater *rater)
{
    return !application_rating_is_open(rater) && rater->state != RATING_IS_COMPLETED &&
           ANY(later, raters, state,
               later->request > rater->request && strcmp(later->id, rater->id) == 0);
}

/* Anyone ever named as a rater counts, whether or not they answered. */
bool application_is_rater(const struct application_state *state, const char *person)
{
    return ANY(one, raters, state, strcmp(one->id, person) == 0);
}

static enum application_reason_id may_ask(const struct application_state *state, const char *person)
{
    int32_t index = application_find_rater(state, person);
    if (strcmp(person, state->registration.person) == 0)
        return APPLICATION_REASON_RATER_IS_APPLICANT;
    if (index >= 0 && (application_rating_is_open(&state->raters[index]) ||
                       state->raters[index].state == RATING_IS_COMPLETED))
        return APPLICATION_REASON_RATER_TWICE;
    if (application_find_reviewer(state, person) >= 0)
        return APPLICATION_REASON_CONFLICT;
    if (state->rater_count == APPLICATION_RATERS)
        return APPLICATION_REASON_RATERS_FULL;
    return APPLICATION_REASON_NONE;
}

/* A waiver is chosen for a person, so a new request to them starts with the choice on their last one. */
static bool is_waived_for(const struct application_state *state, const char *person)
{
    int32_t index = application_find_rater(state, person);
    return index >= 0 && state->raters[index].waived;
}

/* A waiver or vetting can arrive before its rater is named. */
static struct application_foretold *early_facts_of_rater(struct application_work *work,
                                                         const char *person)
{
    struct application_state *after = work->after;
    for (int32_t i = 0; i < after->foretold_count; i++) {
        if (strcmp(after->foretold[i].rater, person) == 0)
            return &after->foretold[i];
    }
    if (after->foretold_count == APPLICATION_RATERS)
        return NULL;
    struct application_foretold *early_facts = &after->foretold[after->foretold_count++];
    *early_facts = (struct application_foretold){.waived = is_waived_for(after, person),
                                                 .vetted_until = WF_NO_DATE};
    memcpy(early_facts->rater, person, strlen(person));
    return early_facts;
}

static void apply_early_rater_facts(struct application_state *after,
                                    struct application_rater *rater)
{
    for (int32_t i = 0; i < after->foretold_count; i++) {
        struct application_foretold *early_facts = &after->foretold[i];
        if (strcmp(early_facts->rater, rater->id) != 0)
            continue;
        rater->waived = early_facts->waived;
        rater->vetted = early_facts->vetted;
        rater->vetted_until = early_facts->vetted_until;
        *early_facts = after->foretold[--after->foretold_count];
        memset(&after->foretold[after->foretold_count], 0, sizeof *early_facts);
        return;
    }
}

/* Links the rater's record first and requests the rating only after it answers.  In this order no address is
 * missed: a later one renews the request, and an earlier one is there when the letter is written. */
static void add_rater(struct application_work *work, const char person[static WF_ID_MAX + 1],
                      bool waived)
{
    struct application_state *after = work->after;
    const struct application_rating_change *wish = &work->event->is.rater;
    int32_t index = after->rater_count++;
    struct application_rater *rater = &after->raters[index];
    *rater = (struct application_rater){.request = (uint32_t)index + 1,
                                        .role = wish->role,
                                        .endorsed = wish->endorsed,
                                        .endorsed_category = wish->endorsed_category,
                                        .vetted_until = WF_NO_DATE,
                                        .waived = waived,
                                        .state = RATING_IS_REQUESTED,
                                        .named_at = work->now,
                                        .at = work->now};
    memcpy(rater->language, wish->language, sizeof rater->language);
    memcpy(rater->id, person, sizeof rater->id);
    rater->is_unproven = work->event->names_unproven;
    if (work->event->names_undescribed)
        rater->ask_at = work->now + DESCRIBED_WITHIN;
    apply_early_rater_facts(after, rater);
    application_link(work, ROLE_RATER, index, /*ended=*/false);
}

struct wf_verdict application_rater_linked(struct application_work *work, const char *person)
{
    bool asks = false;
    for (int32_t i = 0; i < work->after->rater_count && !work->after->is_mistaken; i++) {
        struct application_rater *rater = &work->after->raters[i];
        if (rater->asked || rater->is_held || rater->state != RATING_IS_REQUESTED ||
            strcmp(rater->id, person) != 0)
            continue;
        rater->asked = true;
        application_push(work, APPLICATION_ASK_RATER)->rater = i;
        asks = true;
    }
    return asks ? wf_applied() : wf_ignored();
}

struct wf_verdict application_rule_rater_named(struct application_work *work)
{
    const struct application_rating_change *wish = &work->event->is.rater;
    enum application_reason_id reason = may_ask(work->after, wish->rater);
    if (reason != APPLICATION_REASON_NONE)
        return application_refuse(reason);
    add_rater(work, wish->rater, is_waived_for(work->after, wish->rater));
    return wf_applied();
}

static void cancel(struct application_work *work, int32_t index, enum application_cancel cause)
{
    struct application_rater *rater = &work->after->raters[index];
    rater->was_against = application_rating_is_against(rater);
    rater->replaced = true;
    rater->closed = cause != CANCEL_REPLACED;
    rater->state = RATING_IS_CANCELLED;
    rater->at = work->now;
    if (!rater->asked)
        return;
    struct application_effect *effect = application_push(work, APPLICATION_CANCEL_RATER);
    effect->cancel.rater = index;
    effect->cancel.cause = cause;
}

/* The rater was the wrong person, so even an answer that is still on its way is discounted. */
bool application_drop_rater(struct application_work *work, const char *person)
{
    int32_t index = application_find_rater(work->after, person);
    if (index < 0)
        return false;
    struct application_rater *rater = &work->after->raters[index];
    if (rater->kept_by[0] || rater->discounted)
        return false;
    rater->discounted = true;
    if (application_rating_is_open(rater)) {
        cancel(work, index, CANCEL_REPLACED);
        application_link(work, ROLE_RATER, index, /*ended=*/true);
        application_mail_about_rater(work, index);
    } else {
        application_require_recheck(work->after);
    }
    application_send_outcome(work, INTAKE_OUTCOME_RATING_CHANGED)->outcome.rater = index;
    return true;
}

/* A rating that they gave before they died still counts. */
bool application_lose_rater(struct application_work *work, const char *person)
{
    int32_t index = application_find_rater(work->after, person);
    if (index < 0 || !application_rating_is_open(&work->after->raters[index]))
        return false;
    cancel(work, index, CANCEL_REPLACED);
    application_link(work, ROLE_RATER, index, /*ended=*/true);
    application_mail_about_rater(work, index);
    application_send_outcome(work, INTAKE_OUTCOME_RATING_CHANGED)->outcome.rater = index;
    return true;
}

/* The form and the request name the category, so raters who have not answered are asked anew. */
enum application_reason_id application_ask_anew(struct application_work *work)
{
    struct application_state *after = work->after;
    int32_t count = after->rater_count, open = 0;
    if (application_is_rated(after))
        return APPLICATION_REASON_RATED_ALREADY;
    for (int32_t i = 0; i < count; i++)
        open += application_rating_is_open(&after->raters[i]);
    if (count + open > APPLICATION_RATERS)
        return APPLICATION_REASON_RATERS_FULL;
    for (int32_t i = 0; i < count; i++) {
        if (!application_rating_is_open(&after->raters[i]))
            continue;
        cancel(work, i, CANCEL_REPLACED);
        /* application_ask_again() makes a new request for each one that is marked `closed`. */
        after->raters[i].closed = true;
    }
    application_ask_again(work);
    after->is_recategorized = true;
    return APPLICATION_REASON_NONE;
}

/* Whether the rater can still answer, and will be told of a correction: at once, or by their first email. */
static bool takes_correction(const struct application_rater *rater)
{
    return rater->asked ? application_can_resend(rater) : application_rating_is_open(rater);
}

bool application_can_correct_role(const struct application_state *state,
                                  const struct application_rater *rater)
{
    return application_find_rater(state, rater->id) == (int32_t)rater->request - 1 &&
           (takes_correction(rater) || application_rating_is_given(rater));
}

static void report_correction(struct application_work *work, const struct application_rater *rater)
{
    int32_t index = (int32_t)rater->request - 1;
    if (rater->asked && !rater->kept_by[0])
        application_push(work, APPLICATION_CORRECT_RATER)->rater = index;
    application_send_outcome(work, INTAKE_OUTCOME_RATING_CHANGED)->outcome.rater = index;
}

/* A rating that is in stays, and keeps the role that it was given in beside the right one. */
struct wf_verdict application_rule_rater_role(struct application_work *work)
{
    struct application_rater *rater = application_rater_of_act(work);
    int32_t role = work->event->is.act.role;
    if (!rater)
        return application_refuse(APPLICATION_REASON_RATER_UNKNOWN);
    if (!application_can_correct_role(work->after, rater))
        return application_refuse(APPLICATION_REASON_NOT_AWAITED);
    if (rater->role == role)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    if (application_rating_is_given(rater)) {
        int32_t given_as = rater->former_role ? rater->former_role : rater->role;
        rater->former_role = given_as == role ? 0 : given_as;
        application_require_recheck(work->after);
    }
    rater->role = role;
    report_correction(work, rater);
    return wf_applied();
}

/* The request stays, and with it the link, the saved answers, the waiver, and the vetting. */
static struct wf_verdict correct_request(struct application_work *work,
                                         struct application_rater *rater)
{
    const struct application_rating_change *wish = &work->event->is.rater;
    bool is_applicant = wf_is_applicant(work->event->meta.actor);
    if (is_applicant && rater->asked && ++rater->corrections > CORRECTIONS_MAX)
        return application_refuse(APPLICATION_REASON_CORRECTED_OFTEN);
    rater->role = wish->role;
    if (wish->language[0])
        memcpy(rater->language, wish->language, sizeof rater->language);
    /* An applicant cannot say that a rater is endorsed, so their silence takes nothing back. */
    if (!is_applicant) {
        rater->endorsed = wish->endorsed;
        rater->endorsed_category = wish->endorsed_category;
    }
    report_correction(work, rater);
    return wf_applied();
}

/* A completed rating stays and counts beside the new request. */
struct wf_verdict application_rule_rater_replaced(struct application_work *work)
{
    const struct application_rating_change *wish = &work->event->is.rater;
    int32_t index = application_find_rater(work->after, wish->rater);
    if (index < 0)
        return application_refuse(APPLICATION_REASON_RATER_UNKNOWN);
    struct application_rater *rater = &work->after->raters[index];
    bool corrects = strcmp(wish->rater, wish->new_rater) == 0 &&
                    (wish->role != rater->role ||
                     (wish->language[0] && strcmp(wish->language, rater->language) != 0));
    if (corrects && takes_correction(rater))
        return correct_request(work, rater);
    /* A rater who waits for proof gets no email, so the correction is a new request that waits too. */
    bool is_reasked = corrects && application_rating_is_open(rater);
    bool waived = is_waived_for(work->after, wish->new_rater);
    if (is_reasked)
        cancel(work, index, CANCEL_REPLACED);
    enum application_reason_id reason = may_ask(work->after, wish->new_rater);
    if (reason != APPLICATION_REASON_NONE)
        return application_refuse(reason);
    if (!is_reasked && rater->state != RATING_IS_COMPLETED) {
        cancel(work, index, CANCEL_REPLACED);
        application_link(work, ROLE_RATER, index, /*ended=*/true);
    }
    add_rater(work, wish->new_rater, waived);
    return wf_applied();
}

/* A rating received elsewhere counts from its date, and no request is sent. */
struct wf_verdict application_rule_rating_received(struct application_work *work)
{
    struct application_state *after = work->after;
    const struct application_rating_change *wish = &work->event->is.rater;
    const struct wf_edition *edition = application_edition(work, wish->until);
    int32_t index = application_find_rater(after, wish->rater);
    if (application_is_ahead(work, wish->until))
        return application_refuse(APPLICATION_REASON_DATE_AHEAD);
    if (index >= 0 && strcmp(after->raters[index].kept_by, wish->kept_by) == 0)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    if (index >= 0 && application_rating_is_open(&after->raters[index]) &&
        after->rater_count < APPLICATION_RATERS)
        cancel(work, index, CANCEL_REPLACED);
    enum application_reason_id reason = may_ask(after, wish->rater);
    if (reason != APPLICATION_REASON_NONE)
        return application_refuse(reason);
    add_rater(work, wish->rater, /*waived=*/false);
    struct application_rater *rater = &after->raters[after->rater_count - 1];
    rater->asked = true;
    rater->state = RATING_IS_COMPLETED;
    rater->recommended = wish->yes;
    rater->at = application_end_of(work, wish->until) - 1;
    if (edition && edition->rating_valid_days > 0)
        rater->valid_until = application_end_of(work, wish->until + edition->rating_valid_days);
    memcpy(rater->kept_by, wish->kept_by, sizeof rater->kept_by);
    application_send_outcome(work, INTAKE_OUTCOME_RATING_CHANGED)->outcome.rater =
        after->rater_count - 1;
    return wf_applied();
}

/* A submission that a sanction holds up still takes a rating against the applicant, which must not pass unseen. */
struct wf_verdict application_rule_rating_late(struct application_work *work)
{
    struct application_state *after = work->after;
    bool is_held_up =
        after->pending.kind == PENDING_RESUMPTION || after->notified_bar != SANCTION_NONE;
    if (work->event->is.rater.yes || !is_held_up)
        return application_rule_staff_amends(work);
    int32_t count = after->rater_count;
    struct wf_verdict verdict = application_rule_rating_received(work);
    if (after->rater_count > count)
        application_leave_to_coordinator(work);
    return verdict;
}

struct wf_verdict application_rule_rater_vetted(struct application_work *work)
{
    const struct application_rating_change *wish = &work->event->is.rater;
    int32_t index = application_find_rater(work->after, wish->rater);
    struct application_foretold *early_facts =
        index < 0 ? early_facts_of_rater(work, wish->rater) : NULL;
    if (index < 0 && !early_facts)
        return application_refuse(APPLICATION_REASON_RATER_UNKNOWN);
    bool *vetted = early_facts ? &early_facts->vetted : &work->after->raters[index].vetted;
    wf_date *until =
        early_facts ? &early_facts->vetted_until : &work->after->raters[index].vetted_until;
    if (*vetted == wish->yes && *until == wish->until)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    *vetted = wish->yes;
    *until = wish->until;
    return wf_applied();
}

struct wf_verdict application_rule_waiver(struct application_work *work)
{
    const struct application_rating_change *wish = &work->event->is.rater;
    int32_t index = application_find_rater(work->after, wish->rater);
    /* An answer that does not count keeps the terms on which it was given, so the choice is for the next request. */
    if (index >= 0 && (work->after->raters[index].state == RATING_IS_EXPIRED ||
                       work->after->raters[index].state == RATING_IS_NOT_COUNTABLE))
        index = -1;
    struct application_foretold *early_facts =
        index < 0 ? early_facts_of_rater(work, wish->rater) : NULL;
    if (index < 0 && !early_facts)
        return application_refuse(APPLICATION_REASON_RATER_UNKNOWN);
    bool *waived = early_facts ? &early_facts->waived : &work->after->raters[index].waived;
    if (*waived == wish->yes)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    const struct application_rater *rater = index >= 0 ? &work->after->raters[index] : NULL;
    /* The rater was promised that the applicant will not read the rating.  Staff and portals can correct the choice until
     * the rater has answered, and at any time for a rating on paper. */
    bool is_applicant = wf_is_applicant(work->event->meta.actor);
    if (rater && !wish->yes &&
        (rater->state == RATING_IS_COMPLETED ? is_applicant || rater->asked
                                             : is_applicant && application_rating_is_open(rater)))
        return application_refuse(APPLICATION_REASON_WAIVER_STANDS);
    *waived = wish->yes;
    if (index >= 0 && work->after->raters[index].asked)
        application_push(work, APPLICATION_CHANGE_WAIVER)->rater = index;
    return wf_applied();
}

/* Whether the applicant already knows of this failure.  A failure at a new address is news. */
static bool is_failure_known(const struct application_rater *rater,
                             const struct application_rating_report *report)
{
    return rater->is_notified &&
           (report->is_retry || report->state == RATING_IS_BOUNCED ||
            (report->state == RATING_IS_SILENT && application_rater_is_unreached(rater)));
}

static bool says_nothing_new(const struct application_rater *rater,
                             const struct application_rating_report *report)
{
    return rater->state == report->state && rater->valid_until == report->valid_until &&
           rater->not_enough_information == report->not_enough_information &&
           rater->recommended == report->recommended && rater->marked == report->marked &&
           rater->is_notified == is_failure_known(rater, report);
}

/* The applicant hears once of a rater who is slow to answer, and only while a rating is still needed. */
static struct wf_verdict tell_of_overdue(struct application_work *work, int32_t index)
{
    struct application_rater *rater = &work->after->raters[index];
    if (rater->was_overdue || !application_rating_is_open(rater) ||
        rater->state == RATING_IS_BOUNCED || application_rating_is_set_aside(rater) ||
        !application_is_draft(work->after->state) ||
        !application_needs(work->policy, work->after, work->now).ratings)
        return wf_ignored();
    rater->was_overdue = true;
    application_queue_mail(
        work, (struct application_mail_effect){APPLICATION_MAIL_RATER, WF_NO_DATE, .rater = index});
    return wf_applied();
}

/* A rating completed while its cancellation was on the way still counts.  Other reports about a canceled
 * request are ignored. */
struct wf_verdict application_rule_rating_reported(struct application_work *work)
{
    struct application_state *after = work->after;
    const struct application_rating_report *report = &work->event->is.report;
    if (report->request == 0 || report->request > (uint32_t)after->rater_count)
        return wf_ignored();
    int32_t index = (int32_t)report->request - 1;
    struct application_rater *rater = &after->raters[index];
    if (strcmp(rater->id, report->rater) != 0)
        return wf_ignored();
    if (report->is_overdue)
        return tell_of_overdue(work, index);
    if (says_nothing_new(rater, report) ||
        (rater->replaced && report->state != RATING_IS_COMPLETED))
        return wf_ignored();
    bool has_moved = rater->state != report->state;
    /* A correction that crossed the answer never reached the rater, so it does not hold. */
    if (report->role && !application_rating_is_given(rater))
        rater->role = report->role;
    rater->is_notified = is_failure_known(rater, report);
    rater->had_bounced = report->state == RATING_IS_SILENT && application_rater_is_unreached(rater);
    rater->replaced = rater->closed = false;
    rater->state = report->state;
    rater->not_enough_information = report->not_enough_information;
    rater->recommended = report->recommended;
    rater->marked = report->marked;
    rater->at = report->at;
    rater->valid_until = report->valid_until;
    application_send_outcome(work, INTAKE_OUTCOME_RATING_CHANGED)->outcome.rater = index;
    if (has_moved)
        application_mail_about_rater(work, index);
    return wf_applied();
}

/* A canceled request cannot be revived, so the same rater gets a new one if there is room. */
void application_ask_again(struct application_work *work)
{
    struct application_state *after = work->after;
    int32_t asked = after->rater_count;
    for (int32_t i = 0; i < asked && after->rater_count < APPLICATION_RATERS; i++) {
        if (!after->raters[i].closed)
            continue;
        int32_t index = after->rater_count++;
        struct application_rater *rater = &after->raters[index];
        memcpy(rater, &after->raters[i], sizeof *rater);
        after->raters[i].closed = false;
        rater->request = (uint32_t)index + 1;
        rater->closed = rater->replaced = rater->asked = rater->is_notified = false;
        rater->was_overdue = false;
        rater->state = RATING_IS_REQUESTED;
        rater->named_at = rater->at = work->now;
        application_link(work, ROLE_RATER, index, /*ended=*/false);
    }
}

void application_close_ratings(struct application_work *work, enum application_cancel cause)
{
    for (int32_t i = 0; i < work->after->rater_count; i++) {
        if (application_rating_is_open(&work->after->raters[i]))
            cancel(work, i, cause);
    }
}
