/* Decides which letters an application sends, as part of its pure rules.  Rules ask for a letter through
 * application_queue_mail(), which drops those that must not go out.  After each event, application_follow_up() adds
 * the letters that follow from what changed, such as receipts, and sets the reminders.
 *
 * The last section takes the courier's reports.  While a letter that names a deadline is late, that deadline cannot
 * pass (`late_letter`), and afterward it moves by the days that were lost. */
#include "application_rules.h"

#include "application_exam.h"
#include "application_judge.h"
#include "application_materials.h"
#include "application_undo_window.h"
#include "wf_bulk_key.h"
#include "wf_card.h"
#include "wf_days.h"

#include <string.h>

/* Whether to skip this letter because the return is not needed.  The applicant was already told
 * that they need do nothing. */
static bool is_spared(const struct application_state *state, enum application_mail_id mail)
{
    return requirements_bar(state) == BAR_NOT_NEEDED &&
           (mail == APPLICATION_MAIL_RATER || mail == APPLICATION_MAIL_EXPIRING ||
            mail == APPLICATION_MAIL_REMINDER || mail == APPLICATION_MAIL_EXTENDED ||
            mail == APPLICATION_MAIL_EXPIRED || mail == APPLICATION_MAIL_WITHDRAWN ||
            mail == APPLICATION_MAIL_REOPENED || mail == APPLICATION_MAIL_RATED);
}

/* An imported application, or one on paper, is quiet until it is submitted here, except for these letters.  Whoever
 * got one hears of a withdrawal and a reopening too.  Before format 9, only a receipt left a trace. */
static bool breaks_quiet(const struct application_state *state, enum application_mail_id mail)
{
    if (mail == APPLICATION_MAIL_WITHDRAWN || mail == APPLICATION_MAIL_REOPENED)
        return state->was_emailed || ANY(fee, fees, state, fee->has_receipt);
    return mail == APPLICATION_MAIL_CONFIRMATION || mail == APPLICATION_MAIL_ADVICE ||
           mail == APPLICATION_MAIL_ADVISOR_QUESTION || mail == APPLICATION_MAIL_RECEIPT ||
           mail == APPLICATION_MAIL_RECEIPT_WITHDRAWN || mail == APPLICATION_MAIL_CHECK_RETURNED;
}

void application_queue_mail(struct application_work *work, struct application_mail_effect mail)
{
    const struct application_state *after = work->after;
    if (after->is_mistaken)
        return; /* the letter would reach or name a stranger */
    if (after->has_died || work->before->has_died)
        return; /* an advisor must not read that the applicant withdrew, or came back */
    if (is_spared(after, mail.id))
        return;
    if (mail.id == APPLICATION_MAIL_EXPIRING &&
        (exam_awaits_reading(after) || after->exam.retake_parts))
        return; /* it does not expire while a result or a retake is awaited */
    if (mail.id == APPLICATION_MAIL_CORRECTED && !application_revokes(work) &&
        requirements_bar(after) == BAR_NOT_NEEDED)
        return; /* it would promise a decision that will not come */
    bool is_quiet = after->registration.imported && after->round == 0;
    if (is_quiet && !breaks_quiet(after, mail.id))
        return;
    if (mail.id == APPLICATION_MAIL_CORRECTED && work->before->grant.is_awaited &&
        !after->registration.returning)
        return; /* the letter that it would correct has not left */
    work->after->was_emailed |= is_quiet && mail.id != APPLICATION_MAIL_ADVISOR_QUESTION;
    application_push(work, APPLICATION_MAIL)->mail = mail;
}

int32_t application_appeal_news(const struct application_work *work)
{
    const struct application_exam *was = &work->before->exam, *exam = &work->after->exam;
    bool is_same =
        exam->part_two == was->part_two && exam->score_hundredths == was->score_hundredths;
    return EXAM_NEWS_APPEAL | (is_same ? EXAM_NEWS_UNCHANGED : 0);
}

void application_mail(struct application_work *work, enum application_mail_id id, wf_date day)
{
    struct application_mail_effect mail = {.id = id, .day = day};
    if (id == APPLICATION_MAIL_CORRECTED || id == APPLICATION_MAIL_EXAM_CORRECTED) {
        mail.correction.by = work->event->kind;
        mail.correction.revokes_grant = application_revokes(work);
        mail.correction.stays_endorsed = work->event->grant_is_superseded;
    }
    if (id == APPLICATION_MAIL_EXAM_FEEDBACK && work->before->exam.appealed_on &&
        work->after->exam.resolution > work->before->exam.resolution)
        mail.exam_news = application_appeal_news(work);
    application_queue_mail(work, mail);
}

void application_mail_reading(struct application_work *work, int32_t news, wf_date called_off)
{
    application_queue_mail(work, (struct application_mail_effect){APPLICATION_MAIL_EXAM_RESCORED,
                                                                  called_off, .exam_news = news});
}

bool application_is_with_reviewers(enum application_state_id state)
{
    return state == APPLICATION_SUBMITTED || state == APPLICATION_UNDER_REVIEW;
}

bool application_is_draft(enum application_state_id state)
{
    return state == APPLICATION_REGISTERED || state == APPLICATION_MORE_INFORMATION ||
           state == APPLICATION_DEFERRED || state == APPLICATION_EMERGING;
}

/* A bounce is reported only after an hour, because a portal may still send the rater's address. */
void application_mail_about_rater(struct application_work *work, int32_t index)
{
    struct application_rater *rater = &work->after->raters[index];
    if (!application_is_draft(work->after->state))
        return;
    if (rater->state == RATING_IS_BOUNCED)
        rater->notify_at = rater->is_notified ? 0 : work->now + WF_HOUR;
    else if (rater->state == RATING_IS_DECLINED || rater->state == RATING_IS_SILENT ||
             rater->state == RATING_IS_NOT_COUNTABLE || rater->state == RATING_IS_EXPIRED ||
             rater->state == RATING_IS_CANCELLED) /* They were erased, or are someone else. */
        application_queue_mail(work, (struct application_mail_effect){APPLICATION_MAIL_RATER,
                                                                      WF_NO_DATE, .rater = index});
}

/* Tells the applicant of raters whose email has bounced for an hour.  True if a letter was due. */
static bool mail_about_unreached(struct application_work *work)
{
    bool any = false;
    for (int32_t i = 0; i < work->after->rater_count; i++) {
        struct application_rater *rater = &work->after->raters[i];
        if (rater->state != RATING_IS_BOUNCED || !application_is_draft(work->after->state))
            rater->notify_at = 0;
        if (rater->notify_at == 0 || work->now < rater->notify_at ||
            work->event->kind != APPLICATION_EVENT_TICK)
            continue;
        rater->notify_at = 0;
        rater->is_notified = true;
        application_queue_mail(
            work, (struct application_mail_effect){APPLICATION_MAIL_RATER, WF_NO_DATE, .rater = i});
        any = true;
    }
    return any;
}

/* Introduces a new advisor and the applicant to each other, or tells the advisor that the application has moved on. */
static void mail_advisor(struct application_work *work)
{
    const struct application_state *before = work->before, *after = work->after;
    bool is_erased =
        work->event->kind == APPLICATION_EVENT_REMOVAL ||
        (work->event->kind == APPLICATION_EVENT_PERSON_FACTS && work->event->is.facts.erased);
    if (!after->advisor[0] || is_erased)
        return;
    if (strcmp(before->advisor, after->advisor) != 0) {
        application_mail(work, APPLICATION_MAIL_ADVISOR_ASSIGNED, WF_NO_DATE);
        if (!application_state_is_final(after->state))
            application_mail(work, APPLICATION_MAIL_HAS_ADVISOR, WF_NO_DATE);
    } else if (before->state != after->state && !(application_is_with_reviewers(before->state) &&
                                                  application_is_with_reviewers(after->state))) {
        application_mail(work, APPLICATION_MAIL_ADVISOR_UPDATE, WF_NO_DATE);
    }
}

static bool lacks_transfer(const struct application_work *work,
                           const struct application_state *state)
{
    struct requirement_list list;
    (void)application_judge(work->policy, state, work->now, &list);
    for (int32_t i = 0; i < list.count; i++) {
        if (list.results[i].id == REQUIREMENT_TRANSFER)
            return !list.results[i].met;
    }
    return false;
}

static bool awaits_inactive_endorsement(const struct application_work *work)
{
    const struct application_state *after = work->after;
    return after->registration.transfer_from[0] && after->member_known &&
           !application_state_is_final(after->state) && lacks_transfer(work, after);
}

static bool is_transfer_letter_due(const struct application_work *work)
{
    return wf_undo_is_over(&work->event->meta.undo, work->after->no_transfer_at, work->now);
}

void application_watch_transfer(struct application_work *work)
{
    if (!awaits_inactive_endorsement(work))
        work->after->no_transfer_at = 0;
    else if (work->before->member_known && !lacks_transfer(work, work->before))
        work->after->no_transfer_at = work->now + WF_UNDO_WINDOW;
}

/* Tells the applicant that the endorsement to be transferred is not active: once its end can no longer be a
 * slip, or when a submission first fails for that reason. */
static void mail_if_transfer_inactive(struct application_work *work)
{
    struct application_state *after = work->after;
    bool has_failed = false, is_due = is_transfer_letter_due(work);
    bool had_failed = work->before->form.event[0] && work->before->form.notify_by == 0;
    if (is_due)
        after->no_transfer_at = 0;
    if (!awaits_inactive_endorsement(work))
        return;
    for (int32_t i = 0; i < work->effects->count; i++)
        has_failed |= work->effects->list[i].kind == APPLICATION_SEND_OUTCOME &&
                      work->effects->list[i].outcome.reason == APPLICATION_REASON_INCOMPLETE;
    after->recheck |= application_is_with_reviewers(after->state);
    if (is_due || (has_failed && !had_failed)) {
        after->no_transfer_at = 0;
        application_mail(work, APPLICATION_MAIL_NO_TRANSFER, WF_NO_DATE);
    }
}

/* ---- what lies ahead, and receipts ---- */

struct application_outlook application_outlook(const struct intake_policy *policy,
                                               const struct application_state *state, wf_date today)
{
    const struct wf_association *association =
        wf_policy_association(policy->book, state->registration.association);
    bool is_draft = application_is_draft(state->state);
    if (!association || (!is_draft && !application_is_with_reviewers(state->state)) ||
        requirements_bar(state) == BAR_NOT_NEEDED)
        return (struct application_outlook){0};
    wf_date submitted = is_draft ? today : state->submitted_on;
    wf_date decided = state->review_opens > today ? state->review_opens : today;
    wf_date judged =
        application_day_that_judges(state, association->exam_judged_by, submitted, decided);
    struct application_outlook outlook = {
        .has_exam =
            application_needs_exam(association, state, wf_policy_edition(association, judged))};
    const struct wf_edition *edition = wf_policy_edition(association, decided);
    int32_t reviews_in_sequence =
        edition->review_mode != WF_REVIEW_PARALLEL && edition->reviewers > 1 ? edition->reviewers
                                                                             : 1;
    /* A portal sets its own due dates.  The extra week is for assigning and deciding (assumed). */
    if (!state->portal[0] && edition->review_days > 0 &&
        application_route(policy, state, submitted) == ROUTE_REVIEW)
        outlook.review_weeks = (reviews_in_sequence * edition->review_days + 6) / 7 + 1;
    return outlook;
}

/* Only applications that began here get our reminders.  Others have their own. */
static bool began_here(const struct application_state *state)
{
    return !state->portal[0] && !state->registration.imported;
}

static void mail_about_payment(struct application_work *work, enum application_mail_id id,
                               const struct application_fee *fee)
{
    struct application_mail_effect mail = {
        id, fee->paid_on,
        .payment = {.minor = fee->amount_minor - fee->set_aside_minor,
                    .set_aside_minor = fee->set_aside_minor,
                    .method = application_fee_method(fee),
                    .kind = fee->kind,
                    .returned_on = fee->returned_on}};
    memcpy(mail.payment.currency, fee->currency, sizeof mail.payment.currency);
    memcpy(mail.payment.id, fee->payment, sizeof mail.payment.id);
    application_queue_mail(work, mail);
}

/* The number of payments that the applicant has heard of, since the last ones may wait for the collected letter. */
static int32_t count_announced_fees(const struct application_work *work)
{
    const struct application_gathered *gathered = &work->after->gathered;
    return work->before->fee_count - (gathered->until ? gathered->fees : 0);
}

/* Sends a receipt for a payment that staff typed or a card made, wherever the application began.  While confirmations are
 * being collected, that one letter serves as the receipt, until a card payment brings all at once. */
static void mail_receipts(struct application_work *work)
{
    struct application_state *after = work->after;
    const struct wf_event_meta *meta = &work->event->meta;
    int32_t first_new = work->before->fee_count, announced_count = count_announced_fees(work);
    bool sends_receipts = (wf_is_staff(meta->actor) || began_here(after)) &&
                          !wf_bulk_import(meta->actor, meta->message_id)[0];
    bool by_card = wf_is_card_actor(meta->actor) && after->fee_count > first_new;
    if (by_card)
        after->gathered.fees = 0;
    for (int32_t i = by_card ? announced_count : first_new; i < after->fee_count; i++) {
        after->fees[i].has_receipt |= sends_receipts && !began_here(after);
        if (after->gathered.until && !by_card)
            after->gathered.fees++;
        else if (sends_receipts && !after->fees[i].returned_on)
            mail_about_payment(work, APPLICATION_MAIL_RECEIPT, &after->fees[i]);
    }
}

static bool is_about_return(const struct application_event *event)
{
    return event->kind == APPLICATION_EVENT_FEE_RETURNED ||
           (event->kind == APPLICATION_EVENT_FEE_WITHDRAWN && event->is.correction.on > 0);
}

/* Takes back the receipt of a payment that is withdrawn, except for an import's Undo, or if the letter about its
 * returned check has done so. */
static void correct_receipt(struct application_work *work)
{
    const struct application_event *event = work->event;
    if (event->kind != APPLICATION_EVENT_FEE_WITHDRAWN || is_about_return(event))
        return;
    bool is_imports_undo = wf_is_bulk_step(event->meta.actor, event->meta.message_id);
    for (int32_t i = 0; i < work->before->fee_count; i++) {
        const struct application_fee *was = &work->before->fees[i];
        if (strcmp(was->payment, event->is.correction.id) != 0)
            continue;
        /* A payment that still waits for the collected letter has no receipt to correct. */
        if (i >= count_announced_fees(work))
            work->after->gathered.fees--;
        else if ((was->has_receipt || began_here(work->after)) && !is_imports_undo &&
                 (!was->returned_on || was->notify_at))
            mail_about_payment(work, APPLICATION_MAIL_RECEIPT_WITHDRAWN, was);
    }
}

/* ---- a returned check ---- */

/* The letter waits, so that the check's other parts can join it, and so that a quick Undo emails no one.  After it has
 * left, an Undo sends the receipt again.  A core cannot read a check's number, so all waiting letters leave together. */
static void note_return(struct application_work *work)
{
    if (!is_about_return(work->event))
        return;
    for (int32_t i = 0; i < work->before->fee_count; i++) {
        const struct application_fee *was = &work->before->fees[i];
        struct application_fee *fee = &work->after->fees[i];
        if (fee->notify_at && !work->event->is.correction.is_undone)
            fee->notify_at = work->now + WF_UNDO_WINDOW;
        if (was->returned_on == fee->returned_on)
            continue;
        fee->notify_at = fee->returned_on ? work->now + WF_UNDO_WINDOW : 0;
        if (!fee->returned_on && !was->notify_at && i < count_announced_fees(work))
            mail_about_payment(work, APPLICATION_MAIL_RECEIPT, fee);
    }
}

/* Ends the wait of the returned fees, of which the plan makes one letter for each check.  True if any was due. */
static bool mail_about_returns(struct application_work *work)
{
    if (work->event->kind != APPLICATION_EVENT_TICK ||
        !ANY(fee, fees, work->after,
             wf_undo_is_over(&work->event->meta.undo, fee->notify_at, work->now)))
        return false;
    FOR_EACH (fee, fees, work->after)
        fee->notify_at = 0;
    application_queue_mail(work,
                           (struct application_mail_effect){.id = APPLICATION_MAIL_CHECK_RETURNED});
    return true;
}

/* ---- one reminder of a request for more information ---- */

enum { REQUEST_DAYS = 14, REQUEST_LEAD_DAYS = 3, REQUEST_HOUR = 9 }; /* assumed */

/* Whether only the applicant can move a request for more information on: its letter has left, and
 * nothing waits for staff, a sanction, or a newly named rater. */
static bool awaits_applicants_answer(const struct application_state *state)
{
    bool awaits = state->state == APPLICATION_MORE_INFORMATION && began_here(state) &&
                  !state->ruling.late_letter[0] && !state->added_at &&
                  !application_first_notice(state) && requirements_bar(state) == SANCTION_NONE;
    for (int32_t i = 0; awaits && i < state->rater_count; i++)
        awaits = state->raters[i].named_at <= state->since ||
                 !application_rating_is_open(&state->raters[i]);
    return awaits;
}

/* When the wait for an answer begins, sets the reminder for REQUEST_LEAD_DAYS before the answer is due.  If that day
 * is not within the next REQUEST_DAYS, the reminder comes after REQUEST_DAYS. */
static void set_request_reminder(struct application_work *work)
{
    wf_date today = application_today(work);
    wf_date day = work->after->ruling.answer_by - REQUEST_LEAD_DAYS;
    if (day <= today || day > today + REQUEST_DAYS)
        day = today + REQUEST_DAYS;
    if (!awaits_applicants_answer(work->before))
        work->after->remind_at = application_end_of(work, day - 1) + REQUEST_HOUR * WF_HOUR;
}

/* True if the reminder was due.  It is skipped if a coordinator sent one in the last seven days. */
static bool remind_of_request(struct application_work *work)
{
    struct application_state *after = work->after;
    if (work->event->kind != APPLICATION_EVENT_TICK || !awaits_applicants_answer(after) ||
        after->remind_at == 0 || work->now < after->remind_at)
        return false;
    after->remind_at = 0;
    if (after->nudge_at == 0 && work->now >= after->nudged_at + 7 * WF_DAY)
        application_mail(work, APPLICATION_MAIL_REMINDER,
                         application_last_day(work->policy, after));
    return true;
}

/* ---- one reminder before emerging status ends ---- */

static const wf_time emerging_lead = 60 * WF_DAY; /* assumed */

/* A request for more information has its own reminder, which names the same day. */
static bool awaits_the_rest(const struct application_state *state)
{
    return state->emerging &&
           (state->state == APPLICATION_EMERGING || state->state == APPLICATION_DEFERRED);
}

/* What an earlier release stored gets its reminder with its mark.  A reminder whose time has passed is not made up. */
static void set_emerging_reminder(struct application_work *work)
{
    const struct application_state *before = work->before;
    struct application_state *after = work->after;
    wf_time at = after->emerging_ends - emerging_lead;
    if (!awaits_the_rest(before) || before->emerging_ends != after->emerging_ends ||
        before->grant.is_marked != after->grant.is_marked)
        after->remind_at = at > work->now ? at : 0;
}

/* The letter with which reviewers send an application back does not name the last day. */
static bool is_sent_back_near_the_end(const struct application_work *work)
{
    wf_time ends = application_emerging_ends(work->after);
    return application_is_with_reviewers(work->before->state) &&
           application_is_draft(work->after->state) && ends != 0 &&
           ends - emerging_lead <= work->now;
}

/* True if the reminder was due.  Someone who held the endorsement already has nothing to lose. */
static bool remind_of_emerging(struct application_work *work)
{
    struct application_state *after = work->after;
    bool is_due = work->event->kind == APPLICATION_EVENT_TICK && awaits_the_rest(after) &&
                  after->remind_at != 0 && work->now >= after->remind_at &&
                  !application_is_on_hold(after, after->emerging_ends);
    if (is_due)
        after->remind_at = 0;
    if ((is_due || is_sent_back_near_the_end(work)) && after->grant.endorsed_since == 0)
        application_mail(work, APPLICATION_MAIL_REMINDER, after->emerging_until);
    return is_due;
}

/* ---- one reminder before the application expires ---- */

static const wf_time reminder_lead = 30 * WF_DAY, reminder_delay = 30 * WF_MINUTE; /* assumed */

/* A deadline less than reminder_lead away gets no reminder, since a letter has just named it.  No letter names the one
 * that a corrected registration brings, so that one gets its reminder after reminder_delay. */
static void set_reminder(struct application_work *work)
{
    struct application_state *after = work->after;
    bool is_applicants_turn =
        after->state == APPLICATION_REGISTERED ||
        (after->state == APPLICATION_EXAM_ELIGIBLE && !exam_is_under_way(&after->exam));
    wf_time at = after->due - reminder_lead;
    if (awaits_applicants_answer(after))
        set_request_reminder(work);
    else if (awaits_the_rest(after))
        set_emerging_reminder(work);
    else if (!is_applicants_turn)
        after->remind_at = 0;
    else if (after->due != work->before->due && after->due != 0 &&
             work->event->kind == APPLICATION_EVENT_CATEGORY)
        after->remind_at = wf_earlier(wf_max(at, work->now + reminder_delay), after->due);
    else if (after->due != work->before->due)
        after->remind_at = at > work->now ? at : 0;
}

bool application_remind(struct application_work *work)
{
    struct application_state *after = work->after;
    if (after->remind_at == 0 || work->now < after->remind_at ||
        application_is_on_hold(after, after->due))
        return false;
    after->remind_at = 0;
    application_mail(work, APPLICATION_MAIL_EXPIRING,
                     application_day(work->policy, after, after->due - 1));
    return true;
}

/* ---- what happens to a file that was sent back, for Today ---- */

static bool is_evidence(const struct application_work *work)
{
    enum application_event_id kind = work->event->kind;
    for (int32_t i = 0; i < work->effects->count; i++) {
        if (application_outcome_of(&work->effects->list[i]) == INTAKE_OUTCOME_EVENT_UNCHANGED)
            return false;
    }
    return kind == APPLICATION_EVENT_ENTRY || kind == APPLICATION_EVENT_ENTRY_RESTORED ||
           kind == APPLICATION_EVENT_TRANSCRIPT || kind == APPLICATION_EVENT_FEE ||
           kind == APPLICATION_EVENT_ETHICS || kind == APPLICATION_EVENT_AGREEMENT ||
           kind == APPLICATION_EVENT_RATING_RECEIVED || kind == APPLICATION_EVENT_EXCEPTION;
}

static bool asks_for_answer(const struct application_mail *mail)
{
    return strcmp(mail->template_name, "application-more-information") == 0 ||
           strcmp(mail->template_name, "application-deferred") == 0 ||
           strcmp(mail->template_name, "application-reminder") == 0;
}

static bool has_missed_applicant(const struct application_work *work)
{
    for (int32_t i = 0; i < work->effects->count; i++) {
        if (application_outcome_of(&work->effects->list[i]) == INTAKE_OUTCOME_MAIL_FAILED &&
            work->event->kind == APPLICATION_EVENT_MAIL_REPORTED)
            return asks_for_answer(&work->event->is.mail);
    }
    return false;
}

static void note_answer_progress(struct application_work *work)
{
    struct application_state *after = work->after;
    if (after->state != APPLICATION_MORE_INFORMATION && after->state != APPLICATION_DEFERRED)
        after->added_at = after->unreached_at = 0;
    else if (application_by_staff(work) && is_evidence(work))
        after->added_at = work->now;
    else if (has_missed_applicant(work))
        after->unreached_at = work->now;
    if (work->event->kind == APPLICATION_EVENT_NOTE && application_is_draft(after->state)) {
        after->noted_at = work->now;
        after->unreached_at = 0;
    }
}

struct wf_verdict application_follow_up(struct application_work *work, struct wf_verdict verdict)
{
    bool was_due = mail_about_unreached(work);
    was_due |= remind_of_request(work);
    was_due |= remind_of_emerging(work);
    was_due |= mail_about_returns(work);
    if (work->event->kind == APPLICATION_EVENT_TICK)
        was_due |= application_mail_about_bar(work) || is_transfer_letter_due(work);
    if (!was_due && verdict.step != WF_APPLIED)
        return verdict;
    mail_receipts(work);
    correct_receipt(work);
    note_return(work);
    note_answer_progress(work);
    mail_if_transfer_inactive(work);
    mail_advisor(work);
    set_reminder(work);
    application_set_staff_timers(work);
    return wf_applied();
}

/* ---- a deadline waits while its letter has not left, and the lost days are given back ---- */

bool application_is_over(const struct application_state *state, wf_time ends, wf_time now)
{
    return ends != 0 && now >= ends && !application_is_on_hold(state, ends);
}

bool application_waits_for_letter(const struct application_state *state, wf_time ends)
{
    return state->late_letter[0] && ends == state->late_ends;
}

/* The deadline that the letter announced; 0: it no longer applies. */
static wf_time announced_deadline(const struct application_state *state, const char *template_name)
{
    static const struct {
        const char *template_name;
        enum application_state_id state;
    } letters[] = {{"application-registered", APPLICATION_REGISTERED},
                   {"application-exam-eligible", APPLICATION_EXAM_ELIGIBLE},
                   {"exam-feedback", APPLICATION_EXAM_ELIGIBLE},
                   {"application-extended", APPLICATION_REGISTERED},
                   {"application-extended", APPLICATION_EXAM_ELIGIBLE}};
    bool is_extended = strcmp(template_name, "application-extended") == 0 && state->emerging &&
                       state->extension.until == state->emerging_until;
    if (is_extended || strcmp(template_name, "application-emerging") == 0)
        return state->emerging ? state->emerging_ends : 0;
    for (size_t i = 0; i < sizeof letters / sizeof letters[0]; i++) {
        if (strcmp(template_name, letters[i].template_name) == 0 &&
            state->state == letters[i].state && !exam_is_under_way(&state->exam))
            return state->due;
    }
    return 0;
}

/* When the deadline `ends` moves by `days`, so must the copies of it that a late letter's hold and
 * an extension keep. */
static void move_deadline_copies(struct application_work *work, wf_time ends, int32_t days)
{
    struct application_state *after = work->after;
    wf_date last = application_day(work->policy, after, ends - 1);
    if (application_waits_for_letter(after, ends))
        after->late_ends = application_end_of(work, last + days);
    if (after->extension.until != last)
        return;
    application_put_off(&after->extension.until, days);
    if (after->extension.was != 0)
        application_put_off(&after->extension.was, days);
}

void application_give_days(struct application_work *work, wf_time ends, int32_t days)
{
    struct application_state *after = work->after;
    move_deadline_copies(work, ends, days);
    if (after->emerging && ends == after->emerging_ends) {
        application_put_off(&after->emerging_until, days);
        after->emerging_ends = application_end_of(work, after->emerging_until);
        return;
    }
    after->due = application_end_of(work, application_day(work->policy, after, ends - 1) + days);
    if (after->state == APPLICATION_EXAM_ELIGIBLE)
        application_put_off(&after->eligible_until, days);
}

/* Whether the letter names the day by which an answer is due.  That day has its own hold
 * (`ruling.late_letter`), since emerging status can be on hold at the same time. */
static bool names_answer_day(const struct application_work *work)
{
    return strcmp(work->event->is.mail.template_name, "application-more-information") == 0 &&
           work->after->ruling.answer_by != 0;
}

/* Ends the hold on the day by which an answer is due, and adds the days that the letter lost.  A letter that is not
 * awaited counts only if it lost days and belongs to the current request.  True if it counted. */
static bool settle_answer_day(struct application_work *work)
{
    const struct application_mail *mail = &work->event->is.mail;
    struct application_ruling *ruling = &work->after->ruling;
    bool is_awaited = ruling->late_letter[0] && strcmp(ruling->late_letter, mail->letter) == 0;
    bool is_of_earlier_request = ruling->late_letter[0] || mail->state == MAIL_IS_WITHDRAWN ||
                                 mail->days > wf_days_lost(work->after->since, work->now);
    if (!is_awaited && (mail->days <= 0 || is_of_earlier_request))
        return false;
    memset(ruling->late_letter, 0, sizeof ruling->late_letter);
    application_put_off(&ruling->answer_by, mail->days);
    return true;
}

static struct wf_verdict wait_for_letter(struct application_work *work)
{
    const struct application_mail *mail = &work->event->is.mail;
    struct application_state *after = work->after;
    if (names_answer_day(work)) {
        memcpy(after->ruling.late_letter, mail->letter, sizeof after->ruling.late_letter);
        return wf_applied();
    }
    wf_time ends = announced_deadline(after, mail->template_name);
    if (ends == 0 || application_waits_for_letter(after, ends))
        return wf_ignored();
    memcpy(after->late_letter, mail->letter, sizeof after->late_letter);
    after->late_ends = ends;
    after->late_since = work->now;
    return wf_applied();
}

/* Gives a late letter's lost days to a deadline that is not on hold for it, as when the deadline
 * changed after the letter was written.  True if a date moved. */
static bool extend_changed_deadline(struct application_work *work)
{
    const struct application_mail *mail = &work->event->is.mail;
    struct application_state *after = work->after;
    const char *name = mail->template_name;
    wf_time ends = announced_deadline(after, name);
    bool is_draft = strcmp(name, "application-registered") == 0;
    bool is_first_letter = is_draft || strcmp(name, "application-exam-eligible") == 0;
    wf_date last = ends ? application_day(work->policy, after, ends - 1) : after->eligible_until;
    bool is_older =
        is_first_letter || (after->extended_at != 0 && strcmp(name, "application-extended") != 0 &&
                            mail->days >= wf_days_lost(after->extended_at, work->now));
    /* A letter from before an extension names no deadline, so it gives no days. */
    if (mail->state == MAIL_IS_WITHDRAWN || (is_older && last == after->extension.until))
        return false;
    if (ends != 0) {
        application_give_days(work, ends, mail->days);
        return true;
    }
    if (after->state != APPLICATION_EXAM_ELIGIBLE || !exam_is_under_way(&after->exam) || is_draft ||
        strcmp(name, "application-emerging") == 0)
        return false;
    application_put_off(&after->eligible_until, mail->days);
    return true;
}

/* Ends the pause for a letter that has left or failed.  True if it did, or if a deadline moved. */
static bool settle_late_letter(struct application_work *work)
{
    const struct application_mail *mail = &work->event->is.mail;
    struct application_state *after = work->after;
    bool is_awaited = after->late_letter[0] && strcmp(after->late_letter, mail->letter) == 0;
    wf_time ends = is_awaited ? after->late_ends : announced_deadline(after, mail->template_name);
    bool is_current_deadline =
        ends != 0 && (ends == after->due || (after->emerging && ends == after->emerging_ends));
    if (is_awaited) {
        memset(after->late_letter, 0, sizeof after->late_letter);
        after->late_ends = after->late_since = 0;
    }
    if (mail->days > 0 && !(is_awaited && is_current_deadline))
        return extend_changed_deadline(work) || is_awaited;
    if (mail->days > 0)
        application_give_days(work, ends, mail->days);
    return is_awaited;
}

static bool put_off_to(wf_date *day, wf_date named)
{
    int32_t days = wf_days_short(*day, named);
    if (days > 0)
        application_put_off(day, days);
    return days > 0;
}

/* Moves a deadline to the day that a late letter printed, if it is earlier.  True if it moved. */
static bool honor_printed_deadline(struct application_work *work)
{
    const struct application_mail *mail = &work->event->is.mail;
    struct application_state *after = work->after;
    const char *name = mail->template_name;
    if (mail->named == 0)
        return false;
    if (names_answer_day(work))
        return put_off_to(&after->ruling.answer_by, mail->named);
    wf_time ends = announced_deadline(after, name);
    if (ends == 0) {
        bool is_of_exam = strcmp(name, "application-exam-eligible") == 0 ||
                          strcmp(name, "exam-feedback") == 0 ||
                          strcmp(name, "application-extended") == 0;
        return is_of_exam && after->state == APPLICATION_EXAM_ELIGIBLE &&
               put_off_to(&after->eligible_until, mail->named);
    }
    int32_t days = wf_days_short(application_day(work->policy, after, ends - 1), mail->named);
    if (days > 0)
        application_give_days(work, ends, days);
    return days > 0;
}

/* The portal hears only of letters that failed.  Letters to raters belong to endorse-reference, which sends a
 * rating report instead. */
struct wf_verdict application_rule_mail_reported(struct application_work *work)
{
    int32_t state = work->event->is.mail.state;
    if (state == MAIL_IS_LATE)
        return wait_for_letter(work);
    bool is_settled = names_answer_day(work) ? settle_answer_day(work) : settle_late_letter(work);
    is_settled |= honor_printed_deadline(work);
    if (work->event->is.mail.is_retry && work->after->unreached_at &&
        asks_for_answer(&work->event->is.mail)) {
        work->after->unreached_at = 0;
        return wf_applied();
    }
    if (state == MAIL_IS_SENT || state == MAIL_IS_WITHDRAWN)
        return is_settled ? wf_applied() : wf_ignored();
    /* These two always follow another letter, which already reports the missing address. */
    const char *name = work->event->is.mail.template_name;
    bool follows = strcmp(name, "application-ethics") == 0 || strcmp(name, "advisor-update") == 0;
    if (state != MAIL_IS_NO_ADDRESS || !follows)
        application_send_outcome(work, INTAKE_OUTCOME_MAIL_FAILED);
    return wf_applied();
}
