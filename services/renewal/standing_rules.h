/* standing_rules.h - what the files of the pure core share. */
#ifndef STANDING_RULES_H
#define STANDING_RULES_H

#include "standing_core.h"

/* One step in hand. */
struct standing_work {
    const struct standing_policy *policy;
    const struct wf_association *association; /* NULL: no policy for it */
    const struct standing_event *event;
    wf_time now;
    wf_date today; /* there */
    const struct standing *before;
    struct standing *after;
    struct standing_effects *effects;
};

/* ---- standing_days_core.c: the days of a cycle, by its due day.  SPEC 2.9, 3 ---- */
/* The edition that judges the current cycle; the association is known. */
const struct wf_edition *standing_cycle_edition(const struct standing_work *work);
/* The first day of the renewal due on a day; 0: any day. */
wf_date standing_opens(const struct standing_work *work, wf_date due);
/* Until then nothing is late: the due day, or later where more time was given. */
wf_date standing_in_time_until(const struct standing_work *work, wf_date due);
/* The last day on which the name stands without a renewal. */
wf_date standing_listed_until(const struct standing_work *work, wf_date due);
/* The last day whose facts count for the renewal, with the late fee where there is one. */
wf_date standing_last_day(const struct standing_work *work, wf_date due);
/* The deadline after one; those that passed while more time was given are skipped. */
wf_date standing_next_due(const struct standing_work *work, wf_date due);
/* Turns to the cycle that ends on a day, 0: to none; the one that ran is kept as the last one. */
void standing_turn(struct standing *standing, wf_date due);
/* A due day that was stored under a rule which was a mistake, and is corrected, moves with it. */
bool standing_mind_days(struct standing_work *work);
/* Where a deadline was lost by somebody else's mistake, it is given anew: as many days as were left on
 * `from`, STANDING_FAIR_DAYS at least.  SPEC 2.16 */
void standing_give_time(struct standing_work *work, wf_date from);

/* ---- standing_needs_core.c: SPEC 2.7 ---- */
/* Is it renewed by what is there for the cycle that ends on a day? */
bool standing_is_open(const struct standing_designation *one, wf_date due);
/* WF_NEED_... that a designation lacks for its term, and the fee that is still owed. */
uint16_t standing_lacks(const struct standing_work *work, const struct standing_designation *one,
                        int64_t *fee_owed);
/* Payments until this day are used up by its renewal; 0: it cost nothing. */
wf_date standing_paid_until(const struct standing_work *work,
                            const struct standing_designation *one);
/* A mail about the designations whose renewal is due on a day; NULL: there are none. */
struct standing_mail *standing_cycle_mail(struct standing_work *work,
                                          enum standing_template template, wf_date due);
struct standing_mail *standing_mail_add(struct standing_work *work,
                                        enum standing_template template);

/* A while from now the person hears what is missing, if anything is.  SPEC 3 */
void standing_ask_later(struct standing_work *work);
/* That letter. */
struct wf_verdict standing_ask(struct standing_work *work);

/* ---- standing_cycle_core.c: SPEC 2.7, 3 ---- */
/* Turns to the earliest due day of the active designations.  SPEC 1. */
void standing_cycle_settle(struct standing_work *work);
/* From CURRENT to OPEN; skips the reminders that would have come before. */
void standing_cycle_open(struct standing_work *work);
/* Renews what lacks nothing. */
void standing_cycle_try(struct standing_work *work);
struct wf_verdict standing_cycle_time(struct standing_work *work);

/* ---- standing_facts_core.c: SPEC 2.4 to 2.6 ---- */
struct wf_verdict standing_submit(struct standing_work *work);
struct wf_verdict standing_pay(struct standing_work *work);
struct wf_verdict standing_sign(struct standing_work *work);
struct wf_verdict standing_attest(struct standing_work *work);
struct wf_verdict standing_keep_member(struct standing_work *work);
struct wf_verdict standing_cut_member(struct standing_work *work);
/* After each fact: the renewal, and the return. */
void standing_try(struct standing_work *work);

/* ---- standing_hours_core.c: SPEC 2.11 ---- */
struct wf_verdict standing_activity_keep(struct standing_work *work);
struct wf_verdict standing_activity_drop(struct standing_work *work);
struct standing_hours standing_hours_for(const struct standing_policy *policy,
                                         const struct standing *standing,
                                         const struct standing_designation *one, bool gives_rsc);
/* Hundredths of training hours in the twelve months up to today. */
int32_t standing_training_of_a_year(const struct standing_work *work);
/* Somebody is named who gave RSC in the twelve months up to today. */
bool standing_provider_of_a_year(const struct standing_work *work);
/* The first day whose hours count for the cycle that ends on a due day, where no earlier one was. */
wf_date standing_hours_begin(const struct standing_work *work, wf_date due);

/* ---- standing_audit_core.c: SPEC 2.12 ---- */
void standing_audit_draw(struct standing_work *work, const struct wf_edition *edition);
struct wf_verdict standing_audit_answer(struct standing_work *work);
wf_time standing_audit_ends(const struct standing_work *work);
bool standing_audit_is_over(const struct standing_work *work);
struct wf_verdict standing_audit_overdue(struct standing_work *work);
/* Who is not active has nothing audited; it comes with the next renewal. */
void standing_audit_put_off(struct standing *standing);

/* ---- standing_late_core.c: SPEC 3.1 ---- */
/* The letter that announces it has not left: it does not end. */
bool standing_waits(const struct standing *standing, enum standing_end end);
/* A day of the cycle that ends on `due`, later by what letters were late, and the one that has not left is by now. */
wf_date standing_given(const struct standing_work *work, wf_date due, wf_date day);
struct wf_verdict standing_hear_mail(struct standing_work *work);
void standing_recall(struct standing_work *work);

/* ---- standing_ways_core.c: SPEC 2.10, 2.13 to 2.15 ---- */
struct wf_verdict standing_archive(struct standing_work *work);
struct wf_verdict standing_unarchive(struct standing_work *work);
struct wf_verdict standing_move_away(struct standing_work *work);
struct wf_verdict standing_sanction(struct standing_work *work);
struct wf_verdict standing_lift(struct standing_work *work);
struct wf_verdict standing_take_leave(struct standing_work *work);
struct wf_verdict standing_retire(struct standing_work *work);
/* A way out that was told by mistake: all is as it was before. */
struct wf_verdict standing_undo_change(struct standing_work *work);
/* Turns to that state. */
void standing_rest(struct standing_work *work);
/* The state that the designations leave when one of them was changed by a correction. */
void standing_rest_again(struct standing_work *work);
/* An audit that failed, where the association's rule is so. */
void standing_lapse_all(struct standing_work *work);
/* The state that the designations leave where none of them is active. */
enum standing_phase standing_resting(const struct standing *standing);
/* Whether a return would be the first one since a sanction. */
bool standing_is_after_sanction(const struct standing *standing);
/* The end of a leave. */
struct wf_verdict standing_leave_time(struct standing_work *work);
wf_time standing_leave_ends(const struct standing_work *work);

/* ---- standing_return_core.c: SPEC 2.10 ---- */
struct wf_verdict standing_come_back(struct standing_work *work);
/* A mail about what the return lacks. */
void standing_return_mail(struct standing_work *work);
/* Reinstates who asked for it, once nothing is lacking. */
void standing_return_try(struct standing_work *work);
/* The first day of those that could return; 0: none could. */
wf_date standing_out_since(const struct standing *standing);
/* The due day of who comes back today. */
wf_date standing_return_due(const struct standing_work *work);

/* ---- standing_mend_core.c: corrections and judgement.  SPEC 2.15, 2.16 ---- */
struct wf_verdict standing_withdraw_fee(struct standing_work *work);
struct wf_verdict standing_refund_fee(struct standing_work *work);
struct wf_verdict standing_withdraw_form(struct standing_work *work);
struct wf_verdict standing_withdraw_grant(struct standing_work *work);
struct wf_verdict standing_extend(struct standing_work *work);
struct wf_verdict standing_except(struct standing_work *work);
struct wf_verdict standing_withdraw_exception(struct standing_work *work);
/* Opens again what was renewed on the strength of something that is there no more. */
void standing_judge_last(struct standing_work *work);

/* ---- standing_import_core.c: SPEC 2.17, 2.18 ---- */
/* Another record of the person goes on: what is held here is held there from now on. */
struct wf_verdict standing_join(struct standing_work *work);
void standing_hand_on(struct standing_work *work);
struct wf_verdict standing_keep_older(struct standing_work *work, struct standing_designation *one);
struct wf_verdict standing_import(struct standing_work *work);
struct wf_verdict standing_release(struct standing_work *work);
struct wf_verdict standing_withdraw_import(struct standing_work *work);
/* Nobody has checked what was imported: no letters, no deadlines. */
bool standing_is_unreleased(const struct standing *standing);

/* ---- standing_core.c ---- */
struct wf_verdict standing_refuse(enum standing_reason reason);
/* The designation of a kind; NULL: none. */
struct standing_designation *standing_find(struct standing *standing, int32_t category,
                                           int32_t age_line);
void standing_report(struct standing_work *work, const struct standing_designation *designation);
/* Among the active designations; 0 if none is active. */
wf_date standing_earliest_due(const struct standing *standing);
/* The event names a day after tomorrow or later. */
bool standing_is_future(const struct standing_work *work);

#endif
