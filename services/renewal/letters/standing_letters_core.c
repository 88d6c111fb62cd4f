/* Decides which letters a step sends, and what they ask for. A letter is only a struct standing_mail in the step's
 * effects here; standing_letters.c fills in its words. The letter about missing items is not sent at once: rules set
 * the timer `asks_at`, so that facts that were sent together can arrive first, and standing_ask() writes it when the
 * timer fires. After each step, standing_note_letters() records what the person was told. */
#include "standing_rules.h"

#include <string.h>

/* Adds an empty letter to the step's effects. If the list is full, the letter is not counted, and so is never
 * sent. */
struct standing_mail *standing_mail_add(struct standing_work *work, enum standing_template template)
{
    struct standing_effects *effects = work->effects;
    struct standing_mail *mail = &effects->mails[effects->mail_count];
    if (effects->mail_count < STANDING_MAILS_MAX)
        effects->mail_count++;
    memset(mail, 0, sizeof *mail);
    mail->template = template;
    return mail;
}

/* Makes the letter about the open designations in `among`, so that it asks only for what those lack. */
static void make_about(const struct standing_work *work, struct standing_mail *mail, unsigned among)
{
    mail->designations =
        (uint16_t)(among & THOSE(one, work->after, standing_is_open(one, mail->cycle_due)));
    mail->missing = 0;
    mail->member_through = 0;
    FOR_EACH_OF (one, work->after, mail->designations) {
        mail->missing |= (uint16_t)standing_owes(work, one);
        mail->member_through =
            standing_later(mail->member_through, standing_member_through(work, one));
    }
}

static struct standing_mail needs_of(const struct standing_work *work, wf_date due)
{
    struct standing_mail needs = {.cycle_due = due,
                                  .due = standing_in_time_until(work, due),
                                  .until = standing_last_day(work, due),
                                  .listed_until = standing_listed_until(work, due)};
    make_about(work, &needs, ~0u);
    return needs;
}

struct standing_mail standing_needs_by(const struct standing_policy *policy,
                                       const struct standing *standing, wf_date due, wf_date today)
{
    struct standing_work work = standing_view(policy, standing, today);
    return needs_of(&work, due);
}

struct standing_mail *standing_cycle_mail(struct standing_work *work,
                                          enum standing_template template, wf_date due)
{
    struct standing_mail needs = needs_of(work, due);
    needs.designations = (uint16_t)THOSE(
        one, work->after, standing_is_open(one, due) && standing_owes(work, one) != 0);
    if (needs.designations == 0)
        return NULL;
    if (standing_leaves_before(work, due)) {
        work->after->planned.has_held_letter = true;
        return NULL;
    }
    struct standing_mail *mail = standing_mail_add(work, template);
    *mail = needs;
    mail->template = template;
    return mail;
}

bool standing_notify_reopened(struct standing_work *work, wf_date due)
{
    unsigned unnotified = THOSE(one, work->after,
                                standing_is_reopened(one) && one->term.due == due &&
                                    !one->reopened.is_notified && standing_owes(work, one) != 0);
    struct standing_mail *mail =
        unnotified != 0 ? standing_cycle_mail(work, STANDING_MAIL_REOPENED, due) : NULL;
    if (mail == NULL)
        return false;
    FOR_EACH_OF (one, work->after, unnotified)
        one->reopened.is_notified = true;
    make_about(work, mail, unnotified); /* the other open ones were never confirmed as renewed */
    return true;
}

/* Adds the letter for a renewal that waits only for the office.  If a fee or a membership has not reached us, the
 * letter names it, since the person may have yet to pay or join. */
struct standing_mail *standing_waiting_mail(struct standing_work *work)
{
    wf_date due = standing_awaited_due(work);
    bool is_noticed = standing_noticed_since(work) != 0;
    struct standing_mail *mail =
        standing_mail_add(work, is_noticed ? STANDING_MAIL_UNCONFIRMED : STANDING_MAIL_WAITING);
    if (is_noticed) {
        *mail = needs_of(work, due);
        mail->template = STANDING_MAIL_UNCONFIRMED;
    }
    mail->designations = (uint16_t)THOSE(
        one, work->after, standing_is_open(one, due) && standing_lacks_only_decision(work, one));
    return mail;
}

/* One act brings one letter, so a receipt that says what the renewal lacks takes the place of any other. */
static bool has_receipt_about(const struct standing_work *work, wf_date due)
{
    return ANY(one, payments, work->after,
               one->is_notice_unsent && one->returned_on == 0 &&
                   standing_receipt_due(work, one) == due);
}

/* Tells the person once that nothing is missing but the office's answer, unless a receipt says so. If they were told
 * that the renewal was complete, the letter corrects that. */
static void notify_waiting(struct standing_work *work)
{
    struct standing *after = work->after;
    wf_date due = standing_awaited_due(work);
    if (due == 0 || after->is_wait_notified)
        return;
    unsigned unnotified =
        THOSE(one, after,
              standing_is_due(one, due) && standing_is_reopened(one) && !one->reopened.is_notified);
    if (unnotified == 0 && has_receipt_about(work, due))
        return;
    struct standing_mail *mail = standing_waiting_mail(work);
    FOR_EACH_OF (one, after, unnotified) {
        mail->corrects = one->reopened.on;
        one->reopened.is_notified = true;
    }
}

void standing_schedule_missing_letter(struct standing_work *work)
{
    if (work->after->asks_at == 0)
        work->after->asks_at = work->now + STANDING_ASK_MINUTES * WF_MINUTE;
}

struct wf_verdict standing_ask(struct standing_work *work)
{
    struct standing *after = work->after;
    wf_date due = 0;
    after->asks_at = 0;
    standing_try(work);
    standing_audit_recount(work);
    if (after->phase == STANDING_RETURNING)
        standing_return_mail(work);
    FOR_EACH (one, designations, after) {
        if ((one->term.renewal_on != 0 && standing_is_open(one, one->term.due)) ||
            (standing_is_reopened(one) && !one->reopened.is_notified))
            due = one->term.due;
    }
    /* A request to return takes the place of the missed renewal. */
    bool is_replaced = after->phase == STANDING_RETURNING && after->before_return.is_kept;
    /* A letter about money that came too late, or was returned too late, replaces it too. */
    is_replaced |= due != 0 && ANY(one, payments, after,
                                   one->is_notice_unsent &&
                                       (one->returned_on != 0 ? work->today : one->paid_on) >
                                           standing_counts_until(work, due));
    is_replaced |= has_receipt_about(work, due);
    if (due != 0 && after->phase != STANDING_SANCTIONED && !standing_notify_reopened(work, due) &&
        !is_replaced)
        (void)standing_cycle_mail(work, STANDING_MAIL_RECEIVED, due);
    notify_waiting(work);
    standing_send_receipts(work);
    return wf_applied();
}

struct wf_verdict standing_send_link(struct standing_work *work)
{
    if (standing_is_unreleased(work->after))
        return standing_refuse(STANDING_BECAUSE_UNRELEASED);
    (void)standing_mail_add(work, STANDING_MAIL_LINK);
    return wf_applied();
}

/* Notifies the former email address, unless it bounced, and clears the bounce mark.  The links in earlier letters have
 * ended, so someone with an open renewal gets a new one. */
struct wf_verdict standing_notify_former(struct standing_work *work)
{
    wf_date due = standing_owed_due(work);
    if (work->event->former_address[0] != '\0' && work->after->bounced_at == 0)
        (void)standing_mail_add(work, STANDING_MAIL_FORMER);
    work->after->bounced_at = work->after->had_bounced_at = 0;
    if (due != 0 && standing_cycle_mail(work, STANDING_MAIL_REMINDER, due) == NULL &&
        standing_awaits_office(work, due))
        (void)standing_waiting_mail(work);
    return wf_applied();
}

/* Clears `released` if the letter names the deadline: that is a promise, so an import's Undo can no longer take
 * the time back. Also makes the first letter after an undone extension correct the date that was given
 * (`withdrawn_until`), if it is a reminder or about a late renewal or a lapse. */
static void note_deadline(struct standing *after, struct standing_mail *mail)
{
    enum standing_template letter = mail->template;
    bool names_deadline =
        mail->cycle_due != 0 || letter == STANDING_MAIL_RESTORED || letter == STANDING_MAIL_REDATED;
    for (int32_t i = 0; names_deadline && i < after->designation_count; i++)
        memset(&after->designations[i].released, 0, sizeof after->designations[i].released);
    if (letter == STANDING_MAIL_REMINDER || letter == STANDING_MAIL_OVERDUE ||
        letter == STANDING_MAIL_LATE || letter == STANDING_MAIL_LAPSED)
        mail->corrects = after->withdrawn_until;
    after->withdrawn_until = 0;
}

/* A new letter tests the address again, so the bounce mark moves to `had_bounced_at`. */
void standing_note_letters(struct standing_work *work)
{
    if (work->effects->mail_count > 0)
        work->after->had_bounced_at = work->after->bounced_at;
    FOR_EACH (mail, mails, work->effects) {
        enum standing_template letter = mail->template;
        work->after->bounced_at = 0;
        note_deadline(work->after, mail);
        bool says_waiting = letter == STANDING_MAIL_WAITING || letter == STANDING_MAIL_UNCONFIRMED;
        if (mail->missing != 0 || letter == STANDING_MAIL_ACCEPTED || says_waiting)
            work->after->is_wait_notified = says_waiting;
        if (letter == STANDING_MAIL_RECEIPT)
            work->after->is_wait_notified = standing_awaited_due(work) != 0;
        if (letter == STANDING_MAIL_REMINDER || letter == STANDING_MAIL_OVERDUE ||
            letter == STANDING_MAIL_LATE)
            work->after->reminded_on = work->today;
        if (letter == STANDING_MAIL_OPENED || letter == STANDING_MAIL_RECEIVED ||
            letter == STANDING_MAIL_EXTENDED || letter == STANDING_MAIL_REOPENED ||
            ((letter == STANDING_MAIL_REMINDER || letter == STANDING_MAIL_UNCONFIRMED) &&
             !work->is_scheduled))
            work->after->asked_on = work->today;
    }
}
