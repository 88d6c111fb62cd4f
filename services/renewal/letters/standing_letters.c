/* Turns a letter that the core decided on (struct standing_mail) into a request to the courier, with the named values
 * that fill its template in deploy/mail. standing_letters.def says which fill_...() function serves each letter, and
 * each put_...() adds values. Many sentences of a template appear only if their value is set, so leaving a value out is
 * how this file chooses the wording. The names are in the courier's templates_standing.def. Dates travel as YYYY-MM-DD,
 * so that the courier can move a deadline when a letter is late. The same functions give the present values, which the
 * courier puts into a letter that has waited. */
#include "standing_service.h"

#include "standing_owing.h"
#include "standing_payable.h"
#include "standing_rules.h"
#include "wf_category_names.h"
#include "wf_format_text.h"
#include "wf_json.h"
#include "wf_locale.h"
#include "wf_mail_facts.h"
#include "wf_member.h"
#include "wf_renewal_hours.h"

#include <glib.h>

#include "standing_letter_texts.def"
#include "standing_texts.def"

enum { ARGUMENTS_MAX = 24 };

struct letter {
    const struct standing_case *at;
    const struct standing_event *event;
    const struct standing_effects *effects;
    const struct standing_mail *mail;
    const struct standing_designation *first; /* of those it is about */
    const char *names[ARGUMENTS_MAX];
    struct wf_buffer values[ARGUMENTS_MAX];
    size_t count;
    Endorse__V1__MailArgument rows[ARGUMENTS_MAX], *list[ARGUMENTS_MAX];
};

static struct wf_buffer *argument(struct letter *letter, const char *name)
{
    WF_ASSERT(letter->count < ARGUMENTS_MAX);
    letter->names[letter->count] = name;
    return &letter->values[letter->count++];
}

static void put_text(struct letter *letter, const char *name, const char *text)
{
    wf_buffer_text(argument(letter, name), text);
}

/* Adds a date. The date 0 gives an empty value, which drops its sentence. */
static void put_date(struct letter *letter, const char *name, wf_date date)
{
    put_text(letter, name, DATE_TEXT(date));
}

static void put_money(struct letter *letter, const char *name, const struct wf_edition *edition,
                      int64_t minor)
{
    if (minor > 0)
        put_text(letter, name, wf_money(letter->at->association->locale, edition->currency, minor));
}

/* Ends a list with the days whose hours count for all of the designations. */
static void end_with_period(const struct standing_case *at, unsigned designations,
                            const char *language, struct wf_buffer *lines)
{
    wf_date first = 0, last = 0;
    FOR_EACH_OF (one, at->standing, designations) {
        struct standing_hours hours = standing_hours_for(at->policy, at->standing, one, false);
        first = standing_later(first, hours.first);
        last = (wf_date)wf_earlier(last, hours.last);
    }
    wf_renewal_hours_period(first, last, at->association, language, lines);
}

/* Adds what the renewal lacks or, if `renewal` is NULL, what the return lacks, with one item on each line.  It appends
 * them as a sentence to `sentence`.  True: a fee is among them. */
static bool put_lines(struct letter *letter, const char *name, const struct standing_mail *renewal,
                      const char *language, struct wf_buffer *sentence)
{
    const struct standing_case *at = letter->at;
    struct standing_items items = renewal != NULL ? standing_letter_items(at, renewal, language)
                                                  : standing_return_items(at, language);
    struct wf_buffer *lines = argument(letter, name), unused = {0};
    standing_items_format(&items, sentence != NULL ? sentence : &unused, lines);
    wf_buffer_fini(&unused);
    if (renewal != NULL && items.has_hours)
        end_with_period(at, renewal->designations, language, lines);
    return items.has_fee;
}

/* Where a renewal needs no form, a paper may bring only the signatures. */
static bool has_form(const struct standing *standing, wf_date due)
{
    return ANY(one, designations, standing, one->term.due == due && one->term.renewal_on != 0) ||
           (standing->paper.due == due &&
            (standing_paper_parts(standing) & (WF_NEED_ETHICS | WF_NEED_NO_SANCTION)) != 0);
}

/* Adds the missing items in two forms: `needs` for use within a sentence, and `missing-items` with one on each
 * line. Only the courier knows the reader's language, so the lines go along in Spanish too. `renewal` is NULL
 * for a return.  True: a fee is among them. */
static bool put_items(struct letter *letter, const struct standing_mail *renewal)
{
    put_text(letter, "list-of", renewal != NULL ? DATE_TEXT(renewal->cycle_due) : WF_PART_RETURN);
    struct wf_buffer *needs = argument(letter, "needs");
    bool has_fee = put_lines(letter, "missing-items", renewal, NULL, needs);
    if (needs->length == 0)
        wf_buffer_text(needs, TEXT_NOTHING);
    if (has_fee)
        put_text(letter, "owes-fee", "yes");
    (void)put_lines(letter, "missing-items-es", renewal, "es", NULL);
    /* Whoever has no form to send would not know that the page still needs sending.  Whoever has sent a form in another
     * way does not lack that. */
    if (renewal != NULL && (renewal->missing & WF_NEED_SUBMISSION) == 0 &&
        !has_form(letter->at->standing, renewal->cycle_due) &&
        standing_needs_notice(VIEW_OF(letter->at)))
        put_text(letter, "unsent", "yes");
    return has_fee;
}

/* Names the first designation, whose entry on the registry the courier links. That entry leads to the person's
 * others. */
static void put_designation(struct letter *letter)
{
    wf_buffer_format(argument(letter, "designation"), "%s-%s",
                     wf_category_code(letter->first->category),
                     wf_age_line_code(letter->first->age_line));
}

static void put_categories(struct letter *letter, const char *name, unsigned designations)
{
    struct standing_items categories = standing_category_items(letter->at, (uint16_t)designations);
    standing_items_format(&categories, argument(letter, name), NULL);
}

/* Names the endorsements that are still active, so that the loss of one does not read as the loss of all. */
static void put_still_held(struct letter *letter)
{
    unsigned active = standing_with_status(letter->at->standing, STANDING_BIT(ACTIVE));
    if (active != 0)
        put_categories(letter, "still-held", active);
}

/* Names the money that is left over. If no renewal is to come, the letter calls it unused and promises
 * nothing, since the coordinator decides about it. */
static void put_credit(struct letter *letter, int64_t credit)
{
    const struct standing_case *at = letter->at;
    wf_date due = at->standing->cycle.due;
    if (due != 0 || letter->mail->template != STANDING_MAIL_ACCEPTED)
        put_money(letter,
                  due != 0 && !standing_leaves_before(VIEW_OF(at), due) ? "credit" : "unused",
                  wf_policy_edition(at->association, at->today), credit);
}

/* Names the change that is planned, if any. The name of the date chooses the sentence. */
static void put_plan(struct letter *letter)
{
    const struct standing_planned *planned = &letter->at->standing->planned;
    if (!standing_has_plan(letter->at->standing))
        return;
    put_date(letter,
             planned->change == STANDING_CHANGE_LEAVE        ? "leave-on"
             : planned->change == STANDING_CHANGE_RETIREMENT ? "emeritus-on"
                                                             : "ending-on",
             planned->on);
    if (planned->until != 0)
        put_date(letter, "leave-until", planned->until);
}

/* ---- renewals ---- */

/* Names the part of the fee that money from before the renewal's opening pays. */
static void put_credit_used(struct letter *letter)
{
    const struct standing_case *at = letter->at;
    struct standing_line line = standing_fee_line(VIEW_OF(at), letter->first, false);
    if (line.paid_on < line.charge.opens)
        put_money(letter, "credit-used", standing_edition(at->association, line.charge.due),
                  line.paid);
}

/* Names what is owed apart from any open renewal. */
static void put_debt(struct letter *letter)
{
    const struct standing_case *at = letter->at;
    put_money(letter, "debt", wf_policy_edition(at->association, at->today),
              standing_account(VIEW_OF(at)).debt);
}

/* The late fee is not owed once form and fee are in. After the due date, letters call it a part of the listed fee. */
static void put_late_fee(struct letter *letter, bool lists_fee)
{
    const struct standing_case *at = letter->at;
    const struct standing_mail *mail = letter->mail;
    if (lists_fee || (at->today <= mail->due && (mail->missing & WF_NEED_SUBMISSION) != 0))
        put_money(letter, "late-fee", standing_edition(at->association, mail->cycle_due),
                  standing_late_fee(VIEW_OF(at), mail->cycle_due));
}

/* With `lapsed_on`, the courier takes a text that does not say "does not lapse". */
static void fill_waiting(struct letter *letter)
{
    struct standing_owing owing = standing_owing_for(letter->at, letter->first->term.due);
    if (letter->first->overdue)
        put_date(letter, "lapsed_on", letter->first->since);
    if (letter->mail->template == STANDING_MAIL_WAITING) {
        put_date(letter, "list-of", letter->first->term.due);
        return;
    }
    put_date(letter, "finish-by", owing.finish_by);
    put_late_fee(letter, put_items(letter, letter->mail) && owing.finish_by != 0 &&
                             !standing_is_late(VIEW_OF(letter->at), letter->mail->cycle_due));
}

/* `due_on` is the day to finish by: the due date, and then the last late day. After that it is empty, and a letter
 * about missing items has `closed-on`. */
static void fill_open(struct letter *letter)
{
    const struct standing_mail *mail = letter->mail;
    struct standing_owing owing = standing_owing_for(letter->at, mail->cycle_due);
    put_date(letter, "due_on", owing.finish_by);
    bool has_fee = put_items(letter, mail);
    if (mail->template == STANDING_MAIL_OPENED || mail->template == STANDING_MAIL_REMINDER) {
        put_credit_used(letter);
        put_debt(letter);
    }
    if (!owing.has_lapsed && letter->at->today <= mail->listed_until)
        put_date(letter, "listed-until", mail->listed_until);
    if (owing.has_lapsed && owing.finish_by != 0 &&
        (mail->template == STANDING_MAIL_REMINDER || mail->template == STANDING_MAIL_RECEIVED))
        put_date(letter, "lapsed_on", letter->first->since);
    if (letter->at->today > mail->until && mail->template == STANDING_MAIL_RECEIVED)
        put_date(letter, "closed-on", mail->until);
    if (owing.late_until <= owing.finish_by)
        return;
    put_date(letter, "late-until", owing.late_until);
    put_late_fee(letter, has_fee);
}

/* Fills the letter as for an open renewal, and adds why it reopened. Hours count at every association, so the
 * letter does not say who removed them. */
static void fill_reopened(struct letter *letter)
{
    static const char *const causes[] = {[STANDING_LOST_HOURS] = TEXT_CAUSE_NO_HOURS,
                                         [STANDING_LOST_PAYMENT] = TEXT_CAUSE_NO_PAYMENT,
                                         [STANDING_LOST_FORM] = TEXT_CAUSE_NO_FORM,
                                         [STANDING_LOST_EXCEPTION] = TEXT_CAUSE_NO_EXCEPTION,
                                         [STANDING_LOST_SIGNATURE] = TEXT_CAUSE_NO_SIGNATURE,
                                         [STANDING_LOST_AUDIT] = TEXT_CAUSE_NO_RESULT,
                                         [STANDING_LOST_DATE] = TEXT_CAUSE_WRONG_DATE,
                                         [STANDING_LOST_MEMBERSHIP] = TEXT_CAUSE_NO_MEMBERSHIP};
    fill_open(letter);
    put_text(letter, "cause", causes[letter->first->reopened.lost]);
}

/* Here `due_on` is the due date that was missed, and `until_on` the last late day. */
static void fill_late(struct letter *letter)
{
    const struct standing_mail *mail = letter->mail;
    put_date(letter, mail->template == STANDING_MAIL_LATE ? "lapsed_on" : "due_on", mail->due);
    put_date(letter, "until_on", mail->until);
    put_late_fee(letter, put_items(letter, mail));
    if ((mail->missing & (WF_NEED_SUBMISSION | WF_NEED_TRAINING | WF_NEED_RSC)) != 0)
        put_date(letter, "hours-until",
                 standing_valid_until(letter->at->standing, __builtin_ctz(mail->designations)));
}

/* Whether an earlier letter may have confirmed the same money: the letter for another endorsement,
 * or the one sent before the renewal reopened. */
static bool was_confirmed(const struct letter *letter)
{
    const struct standing *standing = letter->at->standing;
    wf_date due = letter->first->last.due;
    return (THOSE(one, standing, one->last.due == due) & ~(unsigned)letter->mail->designations) !=
               0 ||
           ANY(one, designations, standing, one->reopened.due == due);
}

/* Lists the hours that the next renewal needs, since supervision cannot be made up once it opens. An entry
 * counts for all designations, so the list has the largest need of each kind. */
static void put_next_hours(struct letter *letter)
{
    const struct standing_case *at = letter->at;
    struct wf_renewal_hours max = {0};
    int32_t months = 0;
    wf_date first = 0;
    FOR_EACH_OF (one, at->standing, letter->mail->designations) {
        if (one->term.due != letter->mail->due)
            continue;
        struct standing_hours hours =
            standing_hours_of(at->policy, at->standing, INDEX_OF(one, designations, at->standing),
                              standing_gives_rsc(at->standing, NULL));
        max.training = MAX(max.training, hours.needed.training);
        max.dei = MAX(max.dei, hours.needed.dei);
        max.rsc_training = MAX(max.rsc_training, hours.needed.rsc_training);
        max.rsc = MAX(max.rsc, hours.needed.rsc);
        months = MAX(months, hours.rsc_months_needed);
        first = MAX(first, hours.first);
    }
    struct wf_buffer *english = argument(letter, "hours-needed"),
                     *spanish = argument(letter, "hours-needed-es");
    wf_renewal_hours_list(&max, months, NULL, english);
    wf_renewal_hours_period(first, letter->mail->due, at->association, NULL, english);
    wf_renewal_hours_list(&max, months, "es", spanish);
    wf_renewal_hours_period(first, letter->mail->due, at->association, "es", spanish);
}

static const struct standing_payment *payment_of(const struct letter *letter)
{
    int32_t number = letter->mail->payment;
    return number != 0 ? &letter->at->standing->payments[number - 1] : NULL;
}

static void put_method(struct letter *letter, const struct standing_payment *payment)
{
    const char *method = wf_method_name(standing_method(payment));
    if (method[0] != '\0')
        put_text(letter, "method", method);
}

/* What a portal sent for a renewal beyond its fee, and no one has yet refunded or made a credit. */
static int64_t surplus_of(const struct standing *standing, const struct standing_account *account,
                          const struct standing_charge *charge)
{
    int64_t surplus = 0;
    FOR_EACH (one, payments, standing) {
        const struct standing_use *use = &account->uses[INDEX_OF(one, payments, standing)];
        bool is_spare = use->due == 0 && one->kind != STANDING_FEE_REINSTATEMENT &&
                        one->paid_on >= charge->opens;
        if (use->is_undecided && (use->due == charge->due || is_spare))
            surplus += use->left;
    }
    return surplus;
}

/* Names those that have emerging status, which can end before the day that the letter names. */
static void put_emerging(struct letter *letter)
{
    const struct standing *standing = letter->at->standing;
    unsigned emerging = 0;
    FOR_EACH_OF (one, standing, letter->mail->designations) {
        if (standing_is_emerging(one))
            emerging |= 1U << INDEX_OF(one, designations, standing);
    }
    if (emerging != 0)
        put_categories(letter, "emerging", emerging);
}

static void fill_accepted(struct letter *letter)
{
    const struct standing_case *at = letter->at;
    struct standing_account account = standing_account(VIEW_OF(at));
    const struct standing_line *line = standing_line_of(&account, letter->first->last.due);
    put_credit(letter, account.credit);
    put_debt(letter);
    put_designation(letter);
    put_date(letter, "next_due_on", letter->mail->due);
    put_emerging(letter);
    put_plan(letter);
    if (!standing_leaves_before(VIEW_OF(at), letter->mail->due)) {
        put_text(letter, "next-renewal", TEXT_NEXT_RENEWAL);
        put_next_hours(letter);
    }
    if (letter->mail->until != 0)
        put_date(letter, "lapsed_on", letter->mail->until);
    if (line == NULL)
        return;
    int64_t paid = line->paid;
    for (int32_t i = 0; i < at->standing->payment_count; i++)
        paid += account.uses[i].due == line->charge.due ? account.uses[i].surcharge : 0;
    /* The value "paid" makes the letter a receipt. Money that may have one already is named as
     * "paid-in-all" instead, unless this letter is to be the receipt of `payment`. */
    const struct standing_payment *payment = payment_of(letter);
    bool has_receipt =
        line->paid_on < line->charge.opens || was_confirmed(letter) ||
        ANY(one, payments, at->standing,
            one->has_receipt &&
                account.uses[INDEX_OF(one, payments, at->standing)].due == line->charge.due);
    /* The amount includes the surplus, so it is also true in an association's own wording that names none. */
    const struct wf_edition *edition = standing_edition(at->association, line->charge.due);
    int64_t surplus = surplus_of(at->standing, &account, &line->charge);
    put_money(letter, has_receipt && payment == NULL ? "paid-in-all" : "paid", edition,
              payment == NULL ? paid + surplus : paid);
    put_money(letter, "surplus", edition, surplus);
    if (payment != NULL) {
        put_date(letter, "paid-on", payment->paid_on);
        put_method(letter, payment);
    }
}

static void put_payment(struct letter *letter, int64_t minor)
{
    put_money(letter, "amount", wf_policy_edition(letter->at->association, letter->at->today),
              minor);
    put_date(letter, "paid-on", payment_of(letter)->paid_on);
}

/* The courier makes the paragraph {{returned-check}} of these. */
static void put_returned_check(struct letter *letter)
{
    const struct standing_payment *payment = payment_of(letter);
    const struct standing_case *at = letter->at;
    put_payment(letter, letter->mail->returned_minor);
    put_money(letter, "paid-back", wf_policy_edition(at->association, at->today),
              MIN(letter->mail->paid_back_minor, standing_account(VIEW_OF(at)).debt));
    if (payment->check[0] != '\0')
        put_text(letter, "sealed-check-number", payment->check);
    if (payment->writer[0] != '\0')
        put_text(letter, "sealed-check-writer", payment->writer);
}

/* Adds what is left over, and what is to pay.  False: nothing is. */
static bool put_account(struct letter *letter)
{
    const struct standing_case *at = letter->at;
    const struct wf_edition *edition = wf_policy_edition(at->association, at->today);
    int64_t credit = standing_account(VIEW_OF(at)).credit, owed = standing_owing(at).amount_minor;
    put_credit(letter, credit);
    put_money(letter, "owed", edition, owed);
    if (at->standing->cycle.due == 0 && at->standing->leave_until == 0) /* it is on Today */
        put_money(letter, "undecided", edition, credit);
    return owed > 0;
}

static void fill_returned(struct letter *letter)
{
    if (!put_account(letter) && letter->at->standing->cycle.due >= letter->at->today)
        put_date(letter, "next_due_on", letter->at->standing->cycle.due);
}

/* Says what a payment was for, and how it was made. An employer who reimburses it needs to read that. */
static void put_purpose(struct letter *letter)
{
    const struct standing_case *at = letter->at;
    const struct standing_payment *payment = payment_of(letter);
    struct standing_account account = standing_account(VIEW_OF(at));
    wf_date due = account.uses[letter->mail->payment - 1].due;
    if (due != 0)
        put_date(letter, "for-due", due);
    else
        put_text(letter, "purpose",
                 payment->kind == STANDING_FEE_REINSTATEMENT ? TEXT_PAID_FOR_RETURN
                                                             : TEXT_PAID_FOR_RENEWAL);
    put_money(letter, "set-aside", wf_policy_edition(at->association, at->today),
              payment->set_aside_minor);
    put_method(letter, payment);
}

/* Names the day of a notice about the fee that is still open, as after a payment that fell short. */
static void put_notice(struct letter *letter)
{
    const struct standing_cycle *noticed =
        standing_noticed_cycle(VIEW_OF(letter->at), STANDING_NOTICE_FEE, STANDING_NOTICE_GIVEN);
    if (noticed != NULL)
        put_date(letter, "noticed-on", noticed->notices[STANDING_NOTICE_FEE].on);
}

/* Says how a renewal stands today, and what it lacks. It has `finish-by` in place of `due_on`, because a delayed
 * receipt moves no deadline. True: it lacks a fee. */
static bool put_progress(struct letter *letter, struct standing_owing owing)
{
    const struct standing_mail *needs = &owing.renewal;
    wf_date today = letter->at->today;
    if (standing_awaits_office(VIEW_OF(letter->at), needs->cycle_due))
        put_date(letter, owing.has_lapsed ? "late-waiting-on" : "waiting-on", today);
    if (needs->missing == 0 && (owing.lacks & (WF_NEED_FEE | WF_NEED_MEMBERSHIP)) == 0) {
        put_date(letter, "list-of", needs->cycle_due);
        return false;
    }
    if (owing.finish_by != 0 || owing.kind == OWED_RENEWAL)
        put_date(letter, "unfinished-on", today);
    else
        put_date(letter, "closed-on", needs->until);
    put_date(letter, "finish-by", owing.finish_by);
    if (needs->missing != 0 && !owing.has_lapsed && today <= needs->listed_until)
        put_date(letter, "listed-until", needs->listed_until);
    return put_items(letter, needs);
}

/* Fills a receipt, and lists what the renewal still lacks, because someone who has paid may take the receipt for
 * their renewal. */
static void fill_receipt(struct letter *letter)
{
    const struct standing_case *at = letter->at;
    wf_date due = standing_receipt_due(VIEW_OF(at), payment_of(letter));
    if (due == 0 && standing_account(VIEW_OF(at)).uses[letter->mail->payment - 1].due ==
                        standing_missed_due(at))
        due = standing_missed_due(at);
    put_payment(letter, payment_of(letter)->amount_minor);
    (void)put_account(letter);
    put_purpose(letter);
    put_notice(letter);
    if (due != 0)
        (void)put_progress(letter, standing_owing_for(at, due));
}

/* Names the first day of the audited hours. Older audits did not store it, so it is computed. */
static void put_audited_from(struct letter *letter)
{
    const struct standing_case *at = letter->at;
    wf_date kept = at->standing->audit_from;
    put_date(letter, "hours-from",
             kept != 0 ? kept : standing_audit_from(VIEW_OF(at), letter->mail->designations));
}

static bool corrects_result(const struct letter *letter)
{
    return standing_withdraws(letter->event, STANDING_CHANGE_AUDIT_RESULT);
}

/* The letter asks for the records two thirds of the way to the deadline, which leaves the office time to mark those
 * that come by email or on paper. */
static void fill_audit(struct letter *letter)
{
    const struct standing_case *at = letter->at;
    wf_date until = letter->mail->until;
    put_date(letter, "until_on", until);
    put_date(letter, "records-by", until - (until - at->today) / 3);
    if (corrects_result(letter))
        put_text(letter, "cause", TEXT_AUDIT_WRONG_RESULT);
    else if (at->standing->is_audit_short && letter->mail->template == STANDING_MAIL_AUDIT)
        put_text(letter, "cause", TEXT_CAUSE_SHORT);
    put_audited_from(letter);
    put_text(letter, "consequence",
             wf_policy_edition(at->association, until + 1)->audit_lapses ? TEXT_AUDIT_LAPSES
                                                                         : TEXT_AUDIT_HOLDS);
}

/* An audit also fails if staff did not mark records that reached them, so the letter then blames no one. */
static void fill_audit_failed(struct letter *letter)
{
    enum standing_kind kind = letter->event->kind;
    bool has_run_out =
        kind == STANDING_ON_TICK && letter->at->standing->phase_since != letter->at->today;
    put_text(letter, "cause",
             kind == STANDING_ON_AUDIT ? TEXT_AUDIT_NOT_MET
             : corrects_result(letter) ? TEXT_AUDIT_WRONG_RESULT
             : has_run_out             ? TEXT_AUDIT_TIME_OVER
                                       : TEXT_AUDIT_STILL_OPEN);
    put_audited_from(letter);
}

/* ---- changes of status ---- */

static void put_since(struct letter *letter)
{
    put_date(letter, "since_on", letter->mail->due);
}

/* The first day of an imported leave is unknown. */
static void fill_leave(struct letter *letter)
{
    put_since(letter);
    put_date(letter, "until_on", letter->mail->until);
    if (letter->mail->due == 0)
        put_text(letter, "undated-leave", TEXT_UNDATED_LEAVE);
    put_items(letter, NULL);
}

static void fill_ended(struct letter *letter)
{
    static const char *const causes[] = {[STANDING_ENDED_BY_RESIGNATION] = TEXT_CAUSE_RESIGNATION,
                                         [STANDING_ENDED_BY_RETIREMENT] = TEXT_CAUSE_RETIREMENT,
                                         [STANDING_ENDED_BY_MOVE] = TEXT_CAUSE_MOVE};
    put_since(letter);
    put_text(letter, "cause", causes[letter->first->ended.by]);
    wf_date since = letter->first->ended.since;
    unsigned others = THOSE(one, letter->at->standing,
                            one->ended.status != STANDING_IS_LAPSED || one->ended.since != since);
    if ((letter->mail->designations & others) == 0 && since != 0 && since < letter->mail->due)
        put_date(letter, "lapsed_on", since);
}

static void fill_planned(struct letter *letter)
{
    const struct standing_planned *planned = &letter->at->standing->planned;
    wf_date due = letter->at->standing->cycle.due;
    put_plan(letter);
    if (standing_leaves_before(VIEW_OF(letter->at), due))
        put_date(letter, "spared-due", due);
    else if (due != 0 && planned->on > standing_listed_until(VIEW_OF(letter->at), due))
        put_date(letter, "first-due", standing_renew_by(VIEW_OF(letter->at)));
}

/* A missed renewal asks less than a reinstatement, so every letter to someone who has lapsed says
 * what can still complete it. True: a late renewal is possible, and the letter lists its needs. */
static bool put_missed(struct letter *letter)
{
    const struct standing_case *at = letter->at;
    wf_date due = standing_missed_due(at);
    if (due == 0)
        return false;
    struct standing_mail missed = standing_needs_by(at->policy, at->standing, due, at->today);
    bool is_waiting = standing_awaits_office(VIEW_OF(at), due);
    if ((missed.designations & letter->mail->designations) == 0 ||
        (missed.missing == 0 && !is_waiting))
        return false;
    if (at->today > missed.until && !is_waiting) {
        put_date(letter, "missed-until", missed.until);
        if ((missed.missing & WF_NEED_SUBMISSION) == 0) {
            (void)put_lines(letter, "missed-items", &missed, NULL, NULL);
            (void)put_lines(letter, "missed-items-es", &missed, "es", NULL);
        }
        return false;
    }
    put_categories(letter, "not-covered",
                   letter->mail->designations & ~(unsigned)missed.designations);
    put_date(letter, is_waiting ? "late-waiting-on" : "late-until",
             is_waiting ? at->today : missed.until);
    put_items(letter, &missed);
    return true;
}

/* Says how to become active again. With `by-application`, the courier links to the application
 * instead of the renewal page, or to neither if the value is "closed". */
static void put_way_back(struct letter *letter)
{
    if (put_missed(letter))
        return;
    put_text(letter, "way-back",
             standing_cannot_apply(letter->at) ? TEXT_MAY_RETURN : TEXT_CAN_RETURN);
    put_items(letter, NULL);
    if (standing_returns_by_application(letter->at))
        put_text(letter, "by-application", standing_cannot_apply(letter->at) ? "closed" : "yes");
}

static void fill_lapsed(struct letter *letter)
{
    const char *audit_or_leave_cause =
        letter->effects->audit_changed ? TEXT_CAUSE_AUDIT : TEXT_CAUSE_LEAVE;
    put_date(letter, "lapsed_on", letter->mail->due);
    bool has_lapsed_again = letter->first->last_lapsed_on == letter->mail->due;
    const char *repeated_cause = letter->first->reopened.lost == STANDING_LOST_PAYMENT
                                     ? TEXT_CAUSE_NOT_PAID
                                     : TEXT_CAUSE_NOT_RENEWED;
    put_text(letter, "cause",
             !letter->first->overdue ? audit_or_leave_cause
             : has_lapsed_again      ? repeated_cause
             : (standing_lacks(VIEW_OF(letter->at), letter->first, NULL) & WF_NEED_AUDIT) != 0
                 ? TEXT_CAUSE_BLOCKED
                 : TEXT_CAUSE_RENEWAL);
    put_way_back(letter);
    const struct standing_case *at = letter->at;
    if (at->standing->cycle.due == 0 && standing_returns_by_application(at))
        put_credit(letter,
                   standing_account(VIEW_OF(at)).credit - standing_return_paid(at->standing));
}

/* Sets `opened-on` if the renewal is open. Only then does a delayed letter pause its deadline. */
static void put_opening(struct letter *letter)
{
    const struct standing_case *at = letter->at;
    wf_date owed = standing_owed_due(VIEW_OF(at));
    if (owed != 0 && owed == letter->first->term.due)
        put_date(letter, "opened-on", standing_opens(VIEW_OF(at), owed));
}

static void fill_active(struct letter *letter)
{
    const struct standing_case *at = letter->at;
    put_designation(letter);
    put_date(letter, "next_due_on", letter->mail->due);
    put_opening(letter);
    if (letter->event->kind == STANDING_ON_JOINED &&
        letter->mail->template == STANDING_MAIL_REINSTATED && letter->first->since != at->today)
        return; /* it was active on the other record, and was not reinstated on that day */
    unsigned others = THOSE(one, at->standing, one->since != letter->first->since);
    if ((letter->mail->designations & others) == 0) /* else no one date is true of them all */
        put_date(letter, "since_on", letter->first->since);
}

/* The person may have asked for an ending, a give-up, emeritus status, or a leave, so its Undo blames no one. */
static void fill_restored(struct letter *letter)
{
    const struct standing_event *event = letter->event;
    bool may_be_theirs = event->kind == STANDING_ON_END_WITHDRAWN ||
                         event->kind == STANDING_ON_MISTAKEN ||
                         standing_withdraws(event, STANDING_CHANGE_RETIREMENT) ||
                         standing_withdraws(event, STANDING_CHANGE_LEAVE);
    fill_active(letter);
    put_text(letter, "cause", may_be_theirs ? TEXT_CAUSE_UNDONE : TEXT_CAUSE_OUR_MISTAKE);
}

/* Whether a transferred designation's renewal had reopened. The transfer cancels an unsent letter
 * about that, so its own letter must say so. */
static bool leaves_reopened(const struct letter *letter)
{
    return (letter->mail->designations &
            THOSE(one, letter->at->standing,
                  one->reopened.due != 0 && one->reopened.due == one->left.due)) != 0;
}

/* The letter names no due date, which depends on facts that only the other standing knows. */
static void fill_transferred(struct letter *letter)
{
    const struct standing_case *at = letter->at;
    const struct wf_association *target =
        wf_policy_association(at->policy->book, letter->event->transfer.to_association);
    put_since(letter);
    bool is_undo = letter->first->moved.on == 0;
    if (letter->first->status == STANDING_IS_ACTIVE)
        put_text(letter, "cause", TEXT_CAUSE_MOVED_BACK_OWN);
    else if (leaves_reopened(letter))
        put_text(letter, "cause", is_undo ? TEXT_CAUSE_MOVED_BACK_OPEN : TEXT_CAUSE_MOVED_OPEN);
    else if (is_undo || letter->event->is_undone)
        put_text(letter, "cause", TEXT_CAUSE_MOVED_BACK);
    put_still_held(letter);
    put_text(letter, "new-association", target->name);
    put_text(letter, "new-coordinator", target->contact.name);
    put_text(letter, "new-contact",
             target->contact.phone[0] != '\0' ? target->contact.phone : target->contact.email);
}

/* ---- sending ---- */

/* The designations that a letter names. The receipt for a form names only those with a form,
 * although its list of missing items covers all that are open. */
static unsigned named_in(const struct letter *letter)
{
    const struct standing_mail *mail = letter->mail;
    unsigned sent = THOSE(one, letter->at->standing,
                          standing_is_open(one, mail->cycle_due) && one->term.renewal_on != 0);
    return mail->template == STANDING_MAIL_RECEIVED && sent != 0 ? sent : mail->designations;
}

/* The name under which a letter has its `corrects`. */
static const char *corrected_day(enum standing_template letter)
{
    if (letter == STANDING_MAIL_WAITING || letter == STANDING_MAIL_UNCONFIRMED)
        return "reopened-on";
    return letter == STANDING_MAIL_EXTENDED ? "lapsed_on" : "withdrawn-until";
}

static void fill(struct letter *letter)
{
    const struct standing_mail *mail = letter->mail;
    WF_ASSERT(letter->at->association != NULL); /* no rule writes a letter without a policy */
    int first = mail->designations != 0 ? __builtin_ctz(mail->designations) : 0;
    letter->first = &letter->at->standing->designations[first];
    put_categories(letter, "categories", named_in(letter));
    if (mail->returned_minor != 0)
        put_returned_check(letter);
    switch ((int)mail->template) {
#define LETTER(symbol, name, deadline, ...)                                                        \
    case STANDING_MAIL_##symbol:                                                                   \
        __VA_ARGS__;                                                                               \
        break;
#include "standing_letters.def"
#undef LETTER
    }
    if (mail->template == STANDING_MAIL_LATE || mail->template == STANDING_MAIL_LAPSED)
        put_still_held(letter);
    if (letter->at->standing->is_unlisted)
        put_text(letter, "unlisted", "yes");
    if (mail->corrects != 0)
        put_date(letter, corrected_day(mail->template), mail->corrects);
}

/* The message borrows from the letter. */
static Endorse__V1__MailRequested request_of(struct letter *letter)
{
    Endorse__V1__MailRequested message = ENDORSE__V1__MAIL_REQUESTED__INIT;
    if (letter->mail->template != STANDING_MAIL_LINK)
        fill(letter);
    for (size_t i = 0; i < letter->count; i++) {
        endorse__v1__mail_argument__init(&letter->rows[i]);
        letter->rows[i].name = letter->names[i];
        letter->rows[i].value = wf_buffer_string(&letter->values[i]);
        letter->list[i] = &letter->rows[i];
    }
    message.template_name = standing_template_name(letter->mail->template);
    message.to_person_id = letter->at->standing->person;
    message.association = letter->at->standing->association;
    message.arguments = letter->list;
    message.n_arguments = letter->count;
    return message;
}

static void letter_fini(struct letter *letter)
{
    while (letter->count > 0)
        wf_buffer_fini(&letter->values[--letter->count]);
}

void standing_letter(const struct standing_case *at, const struct standing_event *event,
                     const struct standing_effects *effects, int32_t ordinal, struct wf_plan *plan)
{
    struct letter letter = {
        .at = at, .event = event, .effects = effects, .mail = &effects->mails[ordinal]};
    Endorse__V1__MailRequested message = request_of(&letter);
    char effect[33];
    message.not_before_ms = effects->not_before;
    if (effects->not_before != 0)
        standing_letter_id(&at->standing->recent_acts[at->standing->recent_act_count - 1], ordinal,
                           effect);
    else
        wf_plan_effect_id(plan, (unsigned)ordinal, effect);
    wf_plan_send(plan, WF_MESSAGE_MAIL_REQUESTED, effect, &message.base);
    letter_fini(&letter);
}

json_t *standing_letter_json(const struct standing_case *at, const struct standing_mail *mail)
{
    struct letter letter = {.at = at, .mail = mail};
    Endorse__V1__MailRequested message = request_of(&letter);
    json_t *json = wf_json_write(&message.base);
    letter_fini(&letter);
    return json;
}

/* ---- the present values, for letters that wait (wf_mail_facts.h) ---- */

/* Moves the letter's values into a part of `parts`. */
static void end_part(struct letter *letter, json_t *parts, const char *name)
{
    json_t *part = json_object();
    for (size_t i = 0; i < letter->count; i++)
        wf_put_optional(part, letter->names[i], wf_buffer_string(&letter->values[i]));
    wf_put(parts, name, part);
    letter_fini(letter);
}

static void add_renewal_part(const struct standing_case *at, wf_date due, json_t *parts)
{
    struct standing_owing owing = standing_owing_for(at, due);
    struct letter letter = {.at = at, .mail = &owing.renewal};
    if (owing.renewal.designations != 0) {
        letter.first = &at->standing->designations[__builtin_ctz(owing.renewal.designations)];
        put_late_fee(&letter, put_progress(&letter, owing));
        put_credit_used(&letter);
    }
    end_part(&letter, parts, DATE_TEXT(due));
}

json_t *standing_present_values(const struct standing_case *at)
{
    const struct standing *standing = at->standing;
    const struct wf_edition *edition = wf_policy_edition(at->association, at->today);
    struct letter letter = {.at = at, .mail = &(struct standing_mail){0}};
    json_t *parts = json_object();
    (void)put_account(&letter);
    put_debt(&letter);
    put_notice(&letter);
    /* The courier knows a payment only by its date and amount. If one of two equal payments is removed, both
     * receipts therefore leave. */
    struct wf_buffer *payments = argument(&letter, "payments");
    FOR_EACH (one, payments, standing) {
        const char *amount =
            wf_money(at->association->locale, edition->currency, one->amount_minor);
        wf_buffer_format(payments, WF_PAYMENT, DATE_TEXT(one->paid_on),
                         one->returned_on != 0 ? WF_PAYMENT_RETURNED : amount);
    }
    end_part(&letter, parts, WF_PART_ACCOUNT);
    if (ANY(one, designations, standing, standing_can_return(one)))
        (void)put_items(&letter, NULL);
    end_part(&letter, parts, WF_PART_RETURN);
    if (standing->last.due != 0)
        add_renewal_part(at, standing->last.due, parts);
    if (standing->cycle.due != 0 && standing->phase != STANDING_CURRENT)
        add_renewal_part(at, standing->cycle.due, parts);
    return parts;
}
