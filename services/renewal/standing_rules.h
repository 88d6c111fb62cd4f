/* standing_rules.h - what the files of the pure core share. */
#ifndef STANDING_RULES_H
#define STANDING_RULES_H

#include "standing_ledger.h"
#include "wf_provider_bits.h"

#include <string.h>

/* The inputs and outputs of one step. */
struct standing_work {
    const struct standing_policy *policy;
    const struct wf_association *association; /* NULL: no policy for it */
    const struct standing_event *event;
    wf_time now;
    wf_date today; /* in the association's time zone */
    const struct standing *before;
    struct standing *after;
    struct standing_effects *effects;
    bool is_scheduled; /* the step's letter is one of the policy's reminders */
    bool is_slip;      /* the step undoes a slip, so it moves no deadline */
};

/* Decides what an event, or a part of one, does. */
typedef struct wf_verdict standing_rule_f(struct standing_work *work);

/* Wraps a state so that rules can be queried outside a step. There is no event, and the caller must
 * not change `after`. */
static inline struct standing_work standing_view(const struct standing_policy *policy,
                                                 const struct standing *standing, wf_date today)
{
    return (struct standing_work){.policy = policy,
                                  .association =
                                      wf_policy_association(policy->book, standing->association),
                                  .today = today,
                                  .after = (struct standing *)standing};
}

/* Like standing_view(), but makes a pointer from a struct standing_case. */
#define VIEW_OF(at)                                                                                \
    (&(struct standing_work){.policy = (at)->policy,                                               \
                             .association = (at)->association,                                     \
                             .today = (at)->today,                                                 \
                             .after = (struct standing *)(at)->standing})

static inline wf_time standing_midnight(const struct standing_work *work, wf_date day)
{
    return wf_policy_midnight(work->policy->book, work->association, day);
}

/* Whether to forward a grant's withdrawal: applications from before a join still write here. */
static inline bool standing_passes_on(const struct standing *standing,
                                      const struct standing_event *event)
{
    return (event->kind == STANDING_ON_GRANT_WITHDRAWN ||
            event->kind == STANDING_ON_EMERGING_ENDED ||
            event->kind == STANDING_ON_EMERGING_MARKED) &&
           event->is_of_application && standing->joined_to[0] != '\0' &&
           standing->phase != STANDING_ERASED;
}

/* The association at the other end of a transfer, or "" if the event is none. */
static inline const char *standing_other_association(const struct standing_event *event)
{
    if (event->kind == STANDING_ON_TRANSFERRED)
        return event->transfer.to_association;
    return event->kind == STANDING_ON_GRANTED ? event->grant.from_association : "";
}

static inline wf_date standing_later(wf_date a, wf_date b)
{
    return a > b ? a : b;
}

/* Whether the designation is active, and due on `due`. */
static inline bool standing_is_due(const struct standing_designation *one, wf_date due)
{
    return one->status == STANDING_IS_ACTIVE && one->term.due == due;
}

/* Whether staff are undoing an act that was entered today (a slip). Such an Undo moves no deadline,
 * and forgives no fee. */
static inline bool standing_is_slip(const struct standing_work *work, wf_date entered_on)
{
    return work->event->is_by_staff && work->event->kind != STANDING_ON_FEE_RETURNED &&
           entered_on == work->today;
}

/* The codes of the exceptions that waive money: the fee of an open renewal or return, the debt of a
 * complete return, and any debt. */
#define STANDING_FEE_CODE "renewal-fee"
#define STANDING_RETURN_FEE "reinstatement-fee"
#define STANDING_DEBT_CODE "debt"

static inline bool standing_waives_debt(const struct standing_event *event)
{
    return event->kind == STANDING_ON_EXCEPTION &&
           strcmp(event->exception.requirement, STANDING_DEBT_CODE) == 0;
}

/* The bit of one status in a set of statuses. */
#define STANDING_BIT(status) (1u << STANDING_IS_##status)

/* Needs that are checked only when a renewal is completed. Later changes leave it complete. */
#define STANDING_NEEDS_OF_THE_DAY ((unsigned)(WF_NEED_MEMBERSHIP | WF_NEED_AUDIT))

/* Letters go out in the morning, not at midnight. */
#define STANDING_MORNING (9 * WF_HOUR)

/* ---- standing_core.c ---- */
struct wf_verdict standing_refuse(enum standing_reason reason);
/* The designation with this category and age line, or NULL. */
struct standing_designation *standing_find(const struct standing *standing, int32_t category,
                                           int32_t age_line);
/* The designation with the category and age line of `other`, a designation or an event. */
#define STANDING_LIKE(standing, other) standing_find(standing, (other)->category, (other)->age_line)
void standing_report(struct standing_work *work, const struct standing_designation *designation);
/* Reports the designations that can still be renewed in the cycle ending on `due`. */
void standing_report_open(struct standing_work *work, wf_date due);
/* The earliest due date of the active designations; 0 if none is active. */
wf_date standing_earliest_due(const struct standing *standing);
/* Clears a designation as if it had never been held. Its slot in the list stays. */
void standing_vacate(struct standing_work *work, struct standing_designation *one);
/* Whether the event is dated later than tomorrow. */
bool standing_is_future(const struct standing_work *work);

/* ---- cycle/standing_cycle_core.c ---- */
/* Switches to the cycle with the earliest due date among the active designations. */
void standing_cycle_settle(struct standing_work *work);
/* From CURRENT to OPEN; skips the reminders that would have come before. */
void standing_cycle_open(struct standing_work *work);
/* Renews every designation that meets its requirements. */
void standing_cycle_try(struct standing_work *work);
/* Completes a renewal again if only a wrong date of endorsement had reopened it. `was` is the
 * designation with the wrong date. */
void standing_renew_again(struct standing_work *work, struct standing_designation *one,
                          const struct standing_designation *was);
/* Completes the renewal or the return if it can.  Called after each fact. */
void standing_try(struct standing_work *work);
/* Reports the new dates of the cycle that ends on `due`, and tries the renewal by them. */
void standing_follow_dates(struct standing_work *work, wf_date due);
/* Tries the renewal, and returns true if that ended the cycle. Called before each letter and each
 * deadline, because no event announces that a new rule or release asks for less. */
bool standing_renews_now(struct standing_work *work);

/* ---- cycle/standing_phases_core.c ---- */
/* When the phase CURRENT ends. */
wf_time standing_opening(const struct standing_work *work);
/* Lapses a designation for a missed renewal. Facts that are dated in time can still complete it. */
void standing_lapse_overdue(struct standing_work *work, struct standing_designation *one,
                            wf_date since);
/* Takes a lapse back: the designation is active again, with its old start date. */
void standing_undo_lapse(struct standing_work *work, struct standing_designation *one);
/* Like standing_undo_lapse(), but saves the progress of a return, so that an Undo can restore it. */
void standing_revive(struct standing_work *work, struct standing_designation *one);
standing_rule_f standing_cycle_time;

/* ---- cycle/standing_due_dates_core.c ---- */
/* The edition that judges the current cycle; the association is known. */
const struct wf_edition *standing_cycle_edition(const struct standing_work *work);
/* The first day of the renewal due on a day; 0: any day. */
wf_date standing_opens(const struct standing_work *work, wf_date due);
/* The last day to renew without being late: the due date, or its extension. */
wf_date standing_in_time_until(const struct standing_work *work, wf_date due);
/* The last day on the registry without a renewal. */
wf_date standing_listed_until(const struct standing_work *work, wf_date due);
/* The last day whose facts count for the renewal, with the late fee where there is one. */
wf_date standing_last_day(const struct standing_work *work, wf_date due);
/* The last day whose payments, memberships, and signatures count: that day, or today while the renewal waits for the
 * office. */
wf_date standing_counts_until(const struct standing_work *work, wf_date due);
/* The end of a late period that the policy ends on `end`, with the time in `dates`.  It is `least`, or later. */
wf_date standing_late_end(const struct standing_dates *dates, wf_date due, wf_date end,
                          wf_date least);
/* The policy's calendar day that ends late periods, on or after `due`, however far away. */
wf_date standing_calendar_grace_end(const struct wf_edition *edition, wf_date due);
/* The last late day by the policy.  After an import, the next due date can come before it. */
wf_date standing_grace_end(const struct standing_work *work, wf_date due);
/* Whether a renewal sent today is late. Never true if there is no late period. */
bool standing_is_late(const struct standing_work *work, wf_date due);
/* The deadline to name in a letter: the last day on time or, during the grace period, the last day
 * on the registry. */
wf_date standing_renew_by(const struct standing_work *work);
/* The next due date.  Skips any that passed during an extension or the late period, so it is never before a day
 * that standing_last_day() allows. */
wf_date standing_next_due(const struct standing_work *work, wf_date due);
/* standing_due_after(), but at least six months after a due date that a transfer brought. */
wf_date standing_following_due(const struct standing_work *work, wf_date due);
/* Switches to the cycle ending on `due` (0: none) and keeps the current one as `last`. */
void standing_switch_cycle(struct standing *standing, wf_date due);
/* Moves due dates that came from a policy file that has since been corrected.  True if any
 * moved. */
bool standing_realign_due_dates(struct standing_work *work);
/* A new term with this due date, for a designation that has not been renewed here. */
struct standing_term standing_first_term(const struct standing_work *work, wf_date due);
/* The first day whose hours count in a designation's first cycle. */
wf_date standing_hours_begin(const struct standing_work *work, wf_date due);

/* ---- cycle/standing_extension_core.c ---- */
standing_rule_f standing_extend, standing_withdraw_extension;
/* The due date of the missed renewal, if there is one, or else of the running cycle. */
wf_date standing_overdue_due(const struct standing *standing);
/* It lapsed before its import, and no form has come since.  It neither renews by itself nor brings a reminder. */
bool standing_is_imported_lapse(const struct standing_designation *one);

/* ---- cycle/standing_lost_time_core.c ---- */
/* Adds an item to the deadline of the cycle that ends on `due`, if that cycle is kept. */
void standing_add_time(struct standing_work *work, wf_date due, struct standing_time time);
/* Moves every date of that cycle by those of the last `days` that have not been made up for yet. */
void standing_make_up_days(struct standing_work *work, wf_date due, enum standing_cause cause,
                           int32_t days);
/* The last day on time for someone who could not renew since `from`: they get the days that were left then, and at
 * least STANDING_FAIR_DAYS.  0: the running renewal has not opened. */
wf_date standing_fair_end(const struct standing_work *work, wf_date from);
/* Keeps the running renewal on time through that day. */
void standing_give_time(struct standing_work *work, wf_date from);
/* Adopts another standing's extension for the running cycle. False if it adds no day. */
bool standing_adopt_extension(struct standing_work *work, wf_date until);
/* Like standing_give_time, for a renewal that was late already.  It stays late. */
void standing_give_late_time(struct standing_work *work, wf_date from);
/* Calls standing_give_late_time() if the renewal was late on `from`, else standing_give_time(). */
void standing_give_time_as_of(struct standing_work *work, wf_date from);
/* Sets `is_slip`. An Undo calls it with the day on which the undone act was entered. */
void standing_note_slip(struct standing_work *work, wf_date entered_on);
/* Returns `left`, raised to STANDING_FAIR_DAYS unless the step undoes a slip. */
int32_t standing_fair_days(const struct standing_work *work, int32_t left);
/* Extends a leave that is nearly over, because a mistake interrupted it on `from`. */
void standing_give_leave_time(const struct standing_work *work, struct standing_designation *one,
                              wf_date from);
/* Enters GRACE or OPEN if today's date calls for it, without moving any deadline. */
void standing_go_by_dates(struct standing_work *work);
/* For someone who was inactive by mistake: gives time back, and opens the renewal if its window has begun. */
void standing_resume_cycle(struct standing_work *work, wf_date from);

/* ---- cycle/standing_code_wait_core.c ---- */
/* Handles a tick that begins, continues, or ends the wait for a Code of Ethics.  False: it is no such tick. */
bool standing_looks_for_code(struct standing_work *work);
/* Does the same after any applied step, and gives back the days of the wait. */
void standing_follow_code(struct standing_work *work);

/* ---- cycle/standing_reopen_core.c ---- */
/* Reopens a renewal that depended on something just withdrawn. */
void standing_recheck_last_renewal(struct standing_work *work, enum standing_loss lost);
/* Called after each step. If a designation is active again, reopens its last renewal when that
 * depended on something withdrawn while it was inactive. */
void standing_recheck_after_inactive(struct standing_work *work);
/* Whether the last renewal of an inactive designation lacks something that was withdrawn meanwhile. */
bool standing_has_lost_while_out(const struct standing_policy *policy,
                                 const struct standing *standing, int32_t index, wf_date today);
/* Whether the last renewal is complete with the dates of `was`, but not with those of `one`. */
bool standing_was_spared(const struct standing_work *work, const struct standing *standing,
                         const struct standing_designation *one,
                         const struct standing_designation *was);
/* Whether the last renewal would be complete if it were judged today. */
bool standing_last_is_complete(const struct standing_work *work,
                               const struct standing_designation *one);
/* Drops the charge of a renewal that has just reopened, and gives the person time for it. */
void standing_ask_again(struct standing_work *work, bool is_late);
/* Puts a designation back into its last term, and notes why. */
void standing_revert_to_last_term(const struct standing_work *work,
                                  struct standing_designation *one, enum standing_loss lost);
/* Reopens a renewal that depended on the date of endorsement that `was` had. */
void standing_judge_redated(struct standing_work *work, const struct standing_designation *one,
                            const struct standing_designation *was);
void standing_reopen(struct standing_work *work, unsigned designations, enum standing_loss lost);

/* ---- endorsement/standing_correction_core.c ---- */
standing_rule_f standing_correct;
/* Makes a corrected due date final, so that an Undo of the correction leaves it. */
void standing_settle_due(struct standing_designation *one);
/* Makes an event about a grant name the designation as it was corrected since. */
void standing_follow_correction(const struct standing *standing, struct standing_event *event);

/* ---- endorsement/standing_grant_core.c ---- */
standing_rule_f standing_grant;

/* ---- endorsement/standing_grant_undo_core.c ---- */
/* Saves what a grant is about to replace, for its Undo. */
void standing_save_before_grant(struct standing_work *work, const struct standing_designation *one);
/* Saves an inactive person's progress toward a return, for an Undo. */
void standing_keep_way_back(struct standing *standing);
void standing_keep_replaced(struct standing *standing, const struct standing_designation *one);
/* The saved copy of a designation from before its last grant, or NULL. */
const struct standing_designation *standing_replaced(const struct standing *standing,
                                                     const struct standing_designation *one);
/* Removes and returns that saved copy. Its status is NOTHING if there was none. */
struct standing_designation standing_take_replaced(struct standing *standing,
                                                   const struct standing_designation *one);
/* If an Undo leaves nothing active, restores the progress toward a return that the grant had ended.
 * If a sanction (`later`) came since, that progress is restored by the sanction's Undo. */
void standing_restore_before_grant(struct standing_work *work, struct standing_sanction *later);
/* Whether the grant is a transfer that brings back what this standing sent away. */
bool standing_is_moving_back(const struct standing_work *work,
                             const struct standing_designation *one);
/* Restores the start date and origin from before a grant that turned out to be unnecessary. */
void standing_supersede_grant(struct standing_work *work, struct standing_designation *one);
standing_rule_f standing_withdraw_grant;

/* ---- endorsement/standing_emerging_core.c ---- */
standing_rule_f standing_hear_emerging;
bool standing_is_full(const struct standing_emerging *emerging);
/* The emerging status that a grant gives to a designation that was `was`. */
struct standing_emerging standing_emerging_of(const struct standing_event *event,
                                              const struct standing_designation *was);
/* Keeps the first approval of `of` as the second of `one`, unless it is emerging and would push out a full one. */
void standing_keep_second(struct standing_designation *one, const struct standing_designation *of);
/* Applies a grant, its withdrawal, a mark, or an end to the emerging approval that it is about. True: one changed. */
bool standing_follow_emerging(struct standing_work *work);
/* Called after each step: archives what has no approval left, and reports a change of emerging status. */
void standing_settle_emerging(struct standing_work *work);

/* ---- endorsement/standing_import_core.c ---- */
standing_rule_f standing_import, standing_release, standing_withdraw_import;
/* An import has no letters or deadlines until someone checks and releases it. */
bool standing_is_unreleased(const struct standing *standing);

/* ---- endorsement/standing_transfer_core.c ---- */
standing_rule_f standing_move_away;
/* If `one` has just come by a transfer, saves `own` to take its place when that is undone. */
void standing_keep_own(struct standing_work *work, struct standing_designation *one,
                       const struct standing_designation *own);
/* After a join, a transfer that brought one of the two records can still be undone. */
void standing_join_transfers(struct standing_work *work);

/* ---- fees/standing_price_core.c ---- */
/* The case by which the fees of the renewal due on `due` are looked up. A renewal keeps the fees of the day it
 * opened (`began`). Where there is no window, an earlier form opens it. */
struct wf_fee_case standing_fee_case(const struct standing_work *work, wf_date due);
/* A category's fee for the renewal that is due on a day. */
int64_t standing_renewal_fee(const struct standing_work *work, wf_date due, int32_t category);
/* What being late adds to the renewal that is due on a day. */
int64_t standing_late_fee(const struct standing_work *work, wf_date due);
/* Whether the running cycle's renewal has opened, and so is charged. */
bool standing_has_opened(const struct standing_work *work);
/* Stores today's fees of the renewal due on `due` as the most that it can cost.  True if that changed anything. */
bool standing_keep_fees_of(struct standing_work *work, wf_date due);
/* Does that for each open renewal.  Called after each step. */
bool standing_keep_fees(struct standing_work *work);
/* What the renewal due on `due` costs now, in every category. */
struct standing_fees standing_fees_of(const struct standing_work *work, wf_date due);
/* Whether a renewal is open without stored fees, as one that an earlier release opened. */
bool standing_lacks_kept_fees(const struct standing_work *work);
/* Two records of one person keep the lower of each fee. */
void standing_join_fees(struct standing_fees *sum, const struct standing_fees *other);

/* ---- fees/standing_charge_core.c ---- */
/* The stored charges and those that are open today, with what the payments make of them. */
struct standing_account standing_account(const struct standing_work *work);
/* The account's last line for the renewal due on `due` (0: for a return), or NULL. */
struct standing_line *standing_line_of(struct standing_account *account, wf_date due);
/* The fee of a designation's term, whether or not that has opened.  `is_ready`: nothing else is missing. */
struct standing_line standing_fee_line(const struct standing_work *work,
                                       const struct standing_designation *one, bool is_ready);
/* The fee of a return, whether or not it was requested. */
struct standing_line standing_return_line(const struct standing_work *work);
/* The highest fee of the designations that have completed the renewal due on a day; -1: none has. */
int64_t standing_fee_of_renewed(const struct standing_work *work, wf_date due);
/* Gives a charge the waivers of the fee that were granted for a due date. */
void standing_apply_waivers(const struct standing *standing, wf_date due,
                            struct standing_charge *charge);
/* The last stored charge for the renewal due on `due` (0: for a return), or NULL. */
struct standing_charge *standing_find_charge(const struct standing *standing, wf_date due);
void standing_keep_charge(struct standing_work *work, const struct standing_charge *charge);
/* Stores the charge of a term that is about to be renewed. */
void standing_charge_renewal(struct standing_work *work, const struct standing_designation *one);
/* Drops the charge of a reopened renewal, or lowers it to the fee of those that stay renewed. */
void standing_uncharge(struct standing_work *work, wf_date due);

/* ---- fees/standing_opening_core.c ---- */
struct standing_charge *standing_opening_line(struct standing *standing);
void standing_sum_line(struct standing_charge *opening, const struct standing_line *line);
/* Sums the oldest charge with its payments into the opening line, or else the oldest payment alone. */
void standing_sum_oldest(struct standing_work *work, bool is_charge);
/* Makes room for a payment. False: the oldest is not used up. */
bool standing_make_room(struct standing_work *work);

/* ---- fees/standing_payment_core.c ---- */
standing_rule_f standing_pay;
/* The day on which the last endorsement ended or became inactive, other than by a lapse; 0: none did, or one is active. */
wf_date standing_left_on(const struct standing *standing);
/* Whether the event is a payment entered by staff, or dated no later than standing_left_on(). */
bool standing_is_always_taken(const struct standing_work *work);
/* What is owed for the last return, which is complete. */
int64_t standing_return_debt(const struct standing_work *work);
/* Stores a payment. Returns its index, or -1 if the list is full. */
int32_t standing_keep_payment(struct standing_work *work, const struct standing_payment *payment);
/* Stores a note about the event's payment, which the coordinator sees on Today. */
void standing_note_fee(struct standing_work *work, enum standing_reason refusal);
/* Called after each step. Drops the receipts that are no longer needed. */
void standing_schedule_receipts(struct standing_work *work);
void standing_send_receipts(struct standing_work *work);
/* The due date of the renewal whose missing items the payment's receipt lists: the open one, or else a missed one whose
 * form is in, and for which it came in time.  0: there is none. */
wf_date standing_receipt_due(const struct standing_work *work,
                             const struct standing_payment *payment);

/* ---- fees/standing_money_out_core.c ---- */
standing_rule_f standing_withdraw_fee, standing_bounce, standing_refund_fee, standing_decide_credit;
/* Call these before and after removing a payment or a waiver that was entered on `heard_on`. A
 * refunded duplicate does not replace the lost money. The last renewal accepts a new payment as if
 * it had reopened, and an earlier one is left with a debt. A renewal that was on time becomes late
 * only if the lost payment or waiver was entered late. */
void standing_before_loss(struct standing_work *work, wf_date heard_on);
void standing_after_loss(struct standing_work *work, wf_date heard_on);

/* ---- join/standing_join_core.c ---- */
standing_rule_f standing_join;
/* If a grant reaches a record that was joined into another, forwards the designation there. */
void standing_hand_on(struct standing_work *work);
/* The Undo of a transfer shows that the joined record had no break, so the designation takes its
 * earlier start date. A designation that has just become active keeps its own. */
struct wf_verdict standing_take_start(struct standing_work *work, struct standing_designation *one);

/* ---- join/standing_join_entries_core.c ---- */
void standing_take_entries(struct standing_work *work, const struct standing *theirs);
/* Whether two payments have the same day, amount, and purpose. */
bool standing_is_alike(const struct standing_payment *a, const struct standing_payment *b);
/* After a step, notes each form that only an ended record has sent. */
void standing_note_joined_forms(struct standing_work *work);
/* Translates the entry IDs in an event that a joined record forwarded into the IDs used here.
 * Returns a reason if it cannot. */
enum standing_reason standing_follow_join(const struct standing *standing,
                                          struct standing_event *event);
/* Points each exception that awaits a joined record's hours at those hours, once they are here. */
void standing_find_awaited(struct standing *standing);

/* ---- letters/standing_delayed_letter_core.c ---- */
/* Whether this deadline is paused for an unsent letter. */
bool standing_waits(const struct standing *standing, enum standing_end end);
/* Adds a letter's delay that is still running to one of the cycle's dates. */
wf_date standing_add_running_delay(const struct standing_work *work, wf_date due, wf_date day);
/* Restarts the count of a letter's delay, so that a new last day moves only by the delay from today
 * on. Returns the days waited so far. */
int32_t standing_restart_wait(struct standing_work *work, enum standing_end end);
standing_rule_f standing_hear_mail;
void standing_withdraw_outdated_letters(struct standing_work *work);

/* ---- letters/standing_letters_core.c ---- */
standing_rule_f standing_send_link, standing_notify_former;
/* Adds a letter about the designations that lack something for the renewal due on `due`. Returns
 * NULL if none does, or if the person plans to leave first. */
struct standing_mail *standing_cycle_mail(struct standing_work *work,
                                          enum standing_template template, wf_date due);
/* Adds the letter that says that the renewal due on `due` has reopened. False: none is owed. */
bool standing_notify_reopened(struct standing_work *work, wf_date due);
struct standing_mail *standing_mail_add(struct standing_work *work,
                                        enum standing_template template);
/* Schedules a letter about missing items for STANDING_ASK_MINUTES from now. */
void standing_schedule_missing_letter(struct standing_work *work);
struct standing_mail *standing_waiting_mail(struct standing_work *work);
/* Sends the scheduled letter about missing items, if anything is still missing. */
standing_rule_f standing_ask;
/* Records what later letters need to know about the letters of this step. */
void standing_note_letters(struct standing_work *work);

/* ---- letters/standing_undo_window_core.c ---- */
/* Delays the letters of a coordinator's act. An Undo cancels the delayed ones, and drops its own. */
void standing_delay_or_cancel_letters(struct standing_work *work);
/* Receipts and the letter about missing items are not written while an Undo may still come. */
void standing_delay_missing_letter(struct standing_work *work);
/* Whether the letters about a recent act wait beyond their `due`.  The letter about missing items waits with them. */
bool standing_letters_are_held(const struct standing_work *work);
/* Like standing_next_deadline(), without the waits for an Undo that are held up. */
wf_time standing_running_deadline(const struct standing_work *work,
                                  const struct standing *standing);

/* ---- requirements/standing_paper_core.c ---- */
standing_rule_f standing_keep_paper;

/* ---- letters/standing_reminder_core.c ---- */
standing_rule_f standing_remind, standing_send_reminder, standing_withdraw_reminder,
    standing_remind_on_schedule, standing_remind_late;
/* Runs after every step, so the reminder follows a late deadline whatever has moved it. */
void standing_schedule_late_reminder(struct standing_work *work);
/* The due date of the renewal that is open or can still be done late; 0: none. */
wf_date standing_owed_due(const struct standing_work *work);
/* Why the person cannot be reminded today; NONE if they can. */
enum standing_reason standing_remind_refusal(const struct standing_work *work);
/* Whether a deadline would pass while a reminder is held. */
bool standing_is_urgent(const struct standing_work *work);
/* When the policy's reminder `number` is due, and how many reminders have come due by now. */
wf_time standing_reminder_at(const struct standing_work *work, int32_t number);
int32_t standing_reminders_past(const struct standing_work *work);

/* ---- requirements/standing_audit_core.c ---- */
standing_rule_f standing_audit_answer, standing_audit_undo_result, standing_audit_order,
    standing_audit_withdraw, standing_audit_overdue, standing_audit_records;
/* Whether an audit has failed, including one that is on hold until the person returns. */
bool standing_audit_has_failed(const struct standing *standing);
/* Decides whether a renewal that was just accepted is audited. */
void standing_audit_draw(struct standing_work *work, const struct wf_edition *edition,
                         unsigned renewed);
/* Schedules a recount if added or removed hours belong to an attested renewal. */
void standing_audit_schedule_recount(struct standing_work *work,
                                     const struct standing_activity *activity);
void standing_audit_recount(struct standing_work *work);
/* Whether an audit opened for short hours, and they still fall short. */
bool standing_audit_is_short(const struct standing_work *work);
bool standing_audit_can_undo_result(const struct standing *standing);
/* Whether the audit can be undone: no renewal was drawn for it, and either staff started it or the
 * hours that opened it are no longer short. */
bool standing_audit_can_withdraw(const struct standing_work *work);
/* When an import is undone, ends the audit that its hours had opened. */
void standing_audit_undo_with_import(struct standing_work *work);
wf_time standing_audit_ends(const struct standing_work *work);
/* Whether nothing is active, and a failed audit blocks the renewal that was missed. */
bool standing_audit_outlasts_lapse(const struct standing *standing);
/* Whether an audit has no result yet, including one that is on hold until the person returns. */
bool standing_audit_is_pending(const struct standing *standing);
/* Sends the letter of an open audit again, with its new last day. */
void standing_audit_ask_again(struct standing_work *work);
/* Postpones an audit to the next renewal.  Inactive people are not audited. */
void standing_audit_put_off(struct standing *standing);
/* Postpones an audit once nothing is active. One that staff started is put on hold through a lapse
 * instead, and the person is told. */
void standing_audit_suspend(struct standing_work *work);
/* Postpones an open audit when its renewal no longer stands, and tells the person. */
void standing_audit_postpone(struct standing_work *work);
/* Brings back the audit that was set aside, with its lost time. */
void standing_audit_resume(struct standing_work *work, unsigned designations);
/* Saves the audit as it was before this step, so that it can be resumed. */
void standing_audit_keep(struct standing_work *work);
/* Resumes an audit that was set aside, once any designation is active again for whatever reason. */
void standing_audit_come_back(struct standing_work *work);
/* The first day whose hours an audit of these designations would ask for, if it began today. */
wf_date standing_audit_from(const struct standing_work *work, unsigned designations);

/* ---- requirements/standing_ethics_version_core.c ---- */
bool standing_knows_version(const struct standing_work *work);
/* Keeps the event's signature for the coordinator. */
struct wf_verdict standing_doubt_signature(struct standing_work *work,
                                           struct standing_cycle *cycle);
standing_rule_f standing_decide_signature;
/* The cycle whose signature needs a decision; NULL: none does. */
struct standing_cycle *standing_to_decide(const struct standing_work *work);
/* Like standing_to_decide(), or else the latest cycle with such a signature; NULL: none. */
struct standing_cycle *standing_doubted_cycle(const struct standing_work *work);

/* ---- requirements/standing_office_core.c ---- */
/* WF_NEED_... bits that the designation lacks, without those that wait for the coordinator. */
unsigned standing_owes(const struct standing_work *work, const struct standing_designation *one);
bool standing_lacks_only_decision(const struct standing_work *work,
                                  const struct standing_designation *one);
/* Whether the running or the missed renewal that is due on `due` lacks only the office's answer. */
bool standing_awaits_office(const struct standing_work *work, wf_date due);
/* Whether it did before this step. */
bool standing_awaited_office(const struct standing_work *work, wf_date due);
/* The due date of the renewal that does now; 0: none. */
wf_date standing_awaited_due(const struct standing_work *work);
/* Whether a lapsed designation would be waiting on the registry, but for a portal's delay or a mistake of the office. */
bool standing_lapsed_by_accident(const struct standing_work *work,
                                 const struct standing_designation *one);
/* Gives back the days that a signature or a provider has waited, or only keeps today open. */
void standing_give_time_after_wait(struct standing_work *work, bool is_only_today);
/* Gives time back if the step ended a pause during which the deadline passed. */
void standing_end_pause(struct standing_work *work);
/* Schedules the letter that says so, if this step began a wait for the office. */
void standing_begin_pause(struct standing_work *work);

/* ---- requirements/standing_notice_core.c.  A topic is an enum standing_notice_topic. ---- */
standing_rule_f standing_keep_notice, standing_answer_notice;
/* WF_NEED_... bits for which the deadline waits, if they are not met. */
unsigned standing_noticed_needs(const struct standing_cycle *cycle);
/* The cycle that lacks the topic's requirement, and has a notice in that state; NULL: none. */
struct standing_cycle *standing_noticed_cycle(const struct standing_work *work, int topic,
                                              enum standing_notice_state state);
/* The day of the oldest notice that waits; 0: none does. */
wf_date standing_noticed_since(const struct standing_work *work);
bool standing_takes_notice(const struct standing_work *work, int topic);
/* Whether sending the renewal page would make the deadline wait for a fee or a membership. */
bool standing_needs_notice(const struct standing_work *work);
/* Call before the rule of each event. */
/* False if only a returned check or a refund has ended the notice. */
bool standing_office_said_no(const struct standing *standing, const struct standing_cycle *cycle,
                             int topic);
void standing_spend_notice(struct standing_work *work);

/* ---- requirements/standing_provider_check_core.c ---- */
bool standing_is_unchecked(const struct standing_activity *activity);
bool standing_has_unchecked(const struct standing *standing);
/* Marks an answer about a provider, or its Undo, as the coordinator's act. */
void standing_follow_provider_answer(const struct standing *standing, struct standing_event *event);
/* Changes a copy as if the coordinator had confirmed each provider who waits for that. */
void standing_trust_providers(struct standing *copy);
struct standing_hours standing_hours_if_confirmed(const struct standing_work *work,
                                                  const struct standing_designation *one);
/* True if a provider waits to be checked, and the supervision is enough once they are confirmed. */
bool standing_supervision_waits(const struct standing_work *work,
                                const struct standing_designation *one);

/* ---- requirements/standing_exception_core.c ---- */
standing_rule_f standing_except, standing_withdraw_exception;
/* What the fund of one of the standing's waivers pays of a line: the part of `waived` that no earlier waiver had
 * forgiven. 0 if it names no fund. */
int64_t standing_funded(const struct standing *standing, const struct standing_exception *waiver,
                        const struct standing_line *line);
/* WF_NEED_... bits that exceptions waive for the cycle that ends on a day. */
unsigned standing_waived(const struct standing *standing, wf_date due);

/* ---- requirements/standing_form_core.c ---- */
standing_rule_f standing_submit, standing_withdraw_form;
/* The day that says whether the form was in time: that of the first, if it was repeated.  0: there is no form. */
wf_date standing_form_day(const struct standing_term *term);
/* Gives the term the date of the event's form.  A repeated form cannot make the renewal late. */
void standing_date_form(struct standing_term *term, const struct standing_event *event);
/* Ends each `short_form` that is enough now, or gone.  standing_plan.c tells the portal of the former. */
void standing_forget_short_forms(struct standing_work *work);

/* ---- requirements/standing_hours_core.c ---- */
standing_rule_f standing_activity_keep, standing_activity_drop;
/* The entry that ended first, which a full standing drops.  Intake archives in the same order when a join brings too many. */
struct standing_activity *standing_oldest_hours(struct standing *standing);
struct standing_hours standing_hours_for(const struct standing_policy *policy,
                                         const struct standing *standing,
                                         const struct standing_designation *one, bool gives_rsc);
/* Hundredths of training hours in the twelve months up to today. */
int32_t standing_training_of_a_year(const struct standing_work *work);
/* Whether an entry of the last twelve months names an RSC provider. */
bool standing_provider_of_a_year(const struct standing_work *work);

/* ---- requirements/standing_membership_core.c ---- */
standing_rule_f standing_keep_member, standing_cut_member;

/* ---- requirements/standing_requirements_core.c ---- */
/* Whether the designation can still be renewed in the cycle ending on `due`. */
bool standing_is_open(const struct standing_designation *one, wf_date due);
/* The WF_NEED_... bits that a designation's term lacks. Sets `fee_owed` unless it is NULL. */
uint16_t standing_lacks(const struct standing_work *work, const struct standing_designation *one,
                        int64_t *fee_owed);
/* The day a membership must reach: the due day, or that of a later form. */
wf_date standing_member_through(const struct standing_work *work,
                                const struct standing_designation *one);

/* ---- requirements/standing_signature_core.c ---- */
/* The previous or the current cycle, whichever is the first that this date can belong to. */
struct standing_cycle *standing_cycle_on(const struct standing_work *work, wf_date day);
standing_rule_f standing_sign, standing_attest;

/* ---- status/standing_ending_core.c ---- */
standing_rule_f standing_end, standing_undo_end, standing_archive, standing_unarchive;
/* Whether the person may give it up by themselves, which takes another endorsement that is active. */
bool standing_may_give_up(const struct standing *standing, const struct standing_designation *one);
/* Removes a designation that was never held, or puts back one that was taken out. */
standing_rule_f standing_repair;
/* Called after each step: someone who has died holds nothing, and gets no letter. */
void standing_apply_death(struct standing_work *work);
/* Why an ending rules the event out; NONE if it does not. */
enum standing_reason standing_ended_refusal(const struct standing_work *work);

/* ---- status/standing_leave_core.c ---- */
standing_rule_f standing_take_leave, standing_retire;
void standing_end_leave_on(struct standing *standing, wf_date until);
void standing_notify_leave(struct standing_work *work);
/* Reopens a leave that ran out, through the event's last day. False: no leave had run out. */
bool standing_resume_leave(struct standing_work *work);
/* The reminder before a leave ends, then its end. */
standing_rule_f standing_leave_time;
wf_time standing_leave_deadline(const struct standing_work *work);

/* ---- status/standing_planned_core.c ---- */
/* Whether staff dated the event after today. */
bool standing_is_ahead(const struct standing_work *work);
/* The rule of a leave, a retirement, or an ending calls this for such an event, after its own checks. */
standing_rule_f standing_plan_ahead;
/* Whether the event is the Undo of the plan's kind of change.  It then undoes the plan alone. */
bool standing_undoes_plan(const struct standing *standing, const struct standing_event *event);
standing_rule_f standing_undo_plan;
/* Keeps the earlier plan of two records. */
void standing_join_plans(struct standing *after, const struct standing *theirs);
wf_time standing_plan_begins(const struct standing_work *work);
/* The act that a tick stands for on the plan's day. */
struct standing_event standing_planned_act(const struct standing_planned *planned,
                                           const struct standing_event *tick);
/* Keeps the plan for the coordinator, and tells the person that it was not carried out. */
void standing_refuse_plan(struct standing_work *work, enum standing_reason reason);
/* Whether a planned ending or emeritus status comes no later than the lapse that follows `last_day`. */
bool standing_leaves_by(const struct standing *standing, wf_date last_day);
/* Whether it comes before the lapse of the renewal due on `due`.  No one then asks for that renewal. */
bool standing_leaves_before(const struct standing_work *work, wf_date due);
/* Called after each step.  Drops a plan that is done or needless, and gives back the time that a fallen one took. */
void standing_follow_plan(struct standing_work *work);

/* ---- status/standing_reinstatement_core.c ---- */
standing_rule_f standing_come_back;
/* Adds a letter about what the return still lacks, if anything. */
void standing_return_mail(struct standing_work *work);
/* Schedules that letter if the request lacks something that the person was not told of. */
void standing_return_check_new_needs(struct standing_work *work);
/* Completes a requested reinstatement once nothing is missing. */
void standing_return_try(struct standing_work *work);
/* From now on, the last return cannot be taken back. */
void standing_settle_return(struct standing *standing);
/* The earliest date on which a designation that can return became inactive; 0 if none can. */
wf_date standing_out_since(const struct standing *standing);
/* Whether a return was requested, or money was sent for one that needs no application. */
bool standing_is_returning(const struct standing_work *work);
struct standing_charge standing_return_charge(const struct standing_work *work);
/* The due date for someone who returns on a day.  Skips any before today. */
wf_date standing_return_due(const struct standing_work *work, wf_date on);

/* ---- status/standing_sanction_core.c ---- */
standing_rule_f standing_sanction, standing_lift;
/* Makes a designation that arrives under a sanction inactive. */
void standing_arrive_sanctioned(struct standing_work *work, struct standing_designation *one);
/* Every Undo that restores a status calls this.  While the person is barred, the sanction applies to that status. */
void standing_keep_under_sanction(struct standing_work *work, struct standing_designation *one);
/* The letter that a sanction in force made this designation inactive. */
void standing_notify_sanctioned(struct standing_work *work, const struct standing_designation *one);
/* Call after a withdrawn grant's designation is restored, so that a sanction reported since applies
 * to the restored one. Returns the sanction that had made the grant inactive, or NULL. */
struct standing_sanction *standing_sanction_instead(struct standing_work *work,
                                                    struct standing_designation *one,
                                                    wf_date sanctioned_on);
/* The index of a sanction that the last lift ended, if no sanction began since; else -1. */
int32_t standing_last_lifted(const struct standing *standing);
/* Refused if something was granted since the lift, because ending that could not be undone. */
standing_rule_f standing_undo_lift;
/* Removes the last sanction from the list, and returns it. */
struct standing_sanction standing_take_last_sanction(struct standing *standing);
/* Tells the person that the sanction was a mistake, even if they go back to a leave or to
 * retirement, whose own letters do not say so. */
void standing_notify_unsanctioned(struct standing_work *work, wf_date on);
/* Undoes a sanction that was reported while another was in force. No status depends on it. */
void standing_undo_further_sanction(struct standing_work *work,
                                    const struct standing_sanction *last);

/* ---- status/standing_status_core.c ---- */
/* Enters the state that standing_resting() returns. */
void standing_rest(struct standing_work *work);
/* Recomputes the state after a correction changed a designation. */
void standing_recompute_phase(struct standing_work *work);
/* Ends the designations that have one of `statuses`, after a failed audit or a leave. */
void standing_lapse_all(struct standing_work *work, unsigned statuses, wf_date since);
/* The state of a standing that has no active designation. */
enum standing_phase standing_resting(const struct standing *standing);
/* Whether a return would be the first one since a sanction. */
bool standing_is_after_sanction(const struct standing *standing);
/* The event's date, or today if it has none or a later one. */
wf_date standing_change_day(const struct standing_work *work);
/* The only way to give a designation an inactive status, other than by restoring a saved one. It keeps what an Undo
 * needs, and reports it. A day before the last period is raised to its first, so no act can pass a return. */
void standing_stop(struct standing_work *work, struct standing_designation *one,
                   enum standing_status to, wf_date on);
/* Whether a leave, a retirement, or a sanction can decide this status: it is held, and has not ended. */
bool standing_follows_changes(enum standing_status status);
/* Whether a sanction is in force, or was lifted and the person is not back yet. No Undo makes them active then. */
bool standing_is_barred(const struct standing *standing);
/* Whether everything had lapsed by the event's date. */
bool standing_has_lapsed_before(const struct standing_work *work);
/* Gives a new status to every designation that has one of `statuses`, or would have had it in place of its lapse.
 * Returns a bit for each one changed. */
unsigned standing_change_all(struct standing_work *work, unsigned statuses, enum standing_status to,
                             wf_date since);
/* Bits of the designations that have one of `statuses`. */
unsigned standing_with_status(const struct standing *standing, unsigned statuses);
/* A letter about these designations, unless there are none. */
void standing_notify(struct standing_work *work, enum standing_template template,
                     unsigned designations, wf_date since);
/* Enters a state that has no renewal cycle. */
void standing_rest_in(struct standing_work *work, enum standing_phase phase);
bool standing_has_overdue(const struct standing *standing);
/* For an import, a transfer, or a join, none of which ever lists someone again. */
void standing_unlist(struct standing *standing, bool is_by_import);
bool standing_can_return(const struct standing_designation *one);
/* Whether someone in this state can return. */
bool standing_is_out(enum standing_phase phase);

/* ---- status/standing_status_undo_core.c ---- */
/* Gives a sanctioned designation the status that it would have had otherwise. */
void standing_without_sanction(struct standing_designation *one, wf_date today);
/* Undoes a sanction, lift, leave, retirement, or return that was a mistake. */
standing_rule_f standing_undo_change;
/* A return that staff completed today is a request again if it needed what they now take back. */
void standing_reopen_return(struct standing_work *work);
/* Called after each step. If the last active designation ended, saves what an Undo would need. */
void standing_set_aside(struct standing_work *work);
/* Restores what standing_set_aside() saved, if this step made that cycle run again. */
void standing_restore_aside(struct standing_work *work);
/* Restores an inactive person's progress toward a return. */
void standing_restore_way_back(struct standing *standing, const struct standing_way_back *way);
/* When a return proves unnecessary, restores the term of `was`, unless a renewal has followed.
 * Otherwise the return would skip a renewal. */
void standing_take_term_back(struct standing_designation *one,
                             const struct standing_designation *was);

#endif
