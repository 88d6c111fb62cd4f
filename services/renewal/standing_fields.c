/* Writes a standing to its stored fields, and reads it back. The field "head" holds the single members, and each list,
 * such as the payments, is a collection. A RECORD row gives one member its stored number and type. Never change a
 * number or a name, and reuse none that a file in migrations/ reads. A missing date is 0, as in the state. */
#include "standing_service.h"

#include "record_words.h"

/* A member of a struct that is stored in several places has a number for each. */
#define CYCLE(type, member, in_cycle, in_last, in_aside_last)                                      \
    RECORD(in_cycle, type, standing, cycle.member), RECORD(in_last, type, standing, last.member),  \
        RECORD(in_aside_last, type, standing, aside.last.member)
#define TERM(type, member, in_term, in_last, in_left, in_left_last, in_reopened_next)              \
    RECORD(in_term, type, standing_designation, term.member),                                      \
        RECORD(in_last, type, standing_designation, last.member),                                  \
        RECORD(in_left, type, standing_designation, left.member),                                  \
        RECORD(in_left_last, type, standing_designation, left_last.member),                        \
        RECORD(in_reopened_next, type, standing_designation, reopened.next.member)
#define MOVE(type, member, in_moved, in_came)                                                      \
    RECORD(in_moved, type, standing_designation, moved.member),                                    \
        RECORD(in_came, type, standing_designation, came.member)

static const struct record_member head[] = {
    RECORD_ENUM(1, standing, phase, standing_phase_name, STANDING_STATE_COUNT),
    RECORD(2, TEXT, standing, association),
    RECORD(3, TEXT, standing, person),
    RECORD(5, INT, standing, member_until),
    RECORD(8, INT, standing, leave_until),
    RECORD(9, INT, standing, return_on),
    RECORD(10, INT, standing, audit),
    RECORD(12, BOOL, standing, gives_rsc),
    RECORD(13, INT, standing, audit_until),
    RECORD(14, LONG, standing, audit_seed),
    RECORD(15, INT, standing, phase_since),
    RECORD(28, LONG, standing, asks_at),
    RECORD(29, TEXT, standing, joined_to),
    RECORD(32, TEXT, standing, late[STANDING_END_RENEWAL].letter),
    RECORD(33, INT, standing, late[STANDING_END_RENEWAL].since),
    RECORD(34, INT, standing, late[STANDING_END_RENEWAL].due),
    RECORD(35, INT, standing, late[STANDING_END_RENEWAL].given_on),
    RECORD(36, TEXT, standing, late[STANDING_END_AUDIT].letter),
    RECORD(37, INT, standing, late[STANDING_END_AUDIT].since),
    RECORD(38, INT, standing, late[STANDING_END_AUDIT].given_on),
    RECORD(39, TEXT, standing, late[STANDING_END_LEAVE].letter),
    RECORD(40, INT, standing, late[STANDING_END_LEAVE].since),
    RECORD(41, INT, standing, late[STANDING_END_LEAVE].given_on),
    RECORD(42, INT, standing, lifted_on),
    RECORD(43, INT, standing, reminded_of),
    RECORD(44, LONG, standing, reminds_at),
    RECORD(45, LONG, standing, bounced_at),
    RECORD(46, INT, standing, reminded_on),
    RECORD(47, INT, standing, reminded_by_hand_on),
    RECORD(64, INT, standing, audited_due),
    RECORD(65, BOOL, standing, is_audit_short),
    RECORD(66, BOOL, standing, recounts),
    RECORD(67, BOOL, standing, is_indexed),
    RECORD(68, INT, standing, aside.due),
    RECORD(69, INT, standing, aside.audit),
    RECORD(70, INT, standing, aside.audit_days),
    RECORD(88, BOOL, standing, before_grant.is_kept),
    RECORD(89, INT, standing, before_grant.out_since),
    RECORD(90, INT, standing, before_grant.ethics_on),
    RECORD(91, INT, standing, before_grant.audit),
    RECORD(92, INT, standing, before_grant.way_back.lifted_on),
    RECORD(93, INT, standing, before_grant.way_back.no_sanction_on),
    RECORD(94, INT, standing, before_grant.way_back.return_on),
    RECORD(120, INT, standing, died_on),
    RECORD(121, BOOL, standing, ordered.is_so),
    RECORD(122, BOOL, standing, ordered.was_owed),
    RECORD(123, BOOL, standing, ordered.was_short),
    RECORD(124, INT, standing, asked_on),
    RECORD(130, BOOL, standing, before_return.is_kept),
    RECORD(131, INT, standing, before_return.on),
    RECORD(132, INT, standing, before_return.due),
    RECORD(133, INT, standing, before_return.last_due),
    RECORD(134, INT, standing, before_return.ethics_on),
    RECORD(135, INT, standing, before_return.lifted_on),
    RECORD(136, INT, standing, before_return.no_sanction_on),
    RECORD(137, INT, standing, before_return.audit),
    RECORD(160, INT, standing, result.on),
    RECORD(161, BOOL, standing, result.is_satisfied),
    RECORD(162, BOOL, standing, result.was_short),
    RECORD(163, INT, standing, result.audit),
    RECORD(164, INT, standing, result.until),
    RECORD(165, INT, standing, result.audited_due),
    RECORD(166, BOOL, standing, result.ordered.is_so),
    RECORD(167, BOOL, standing, result.ordered.was_owed),
    RECORD(168, BOOL, standing, result.ordered.was_short),
    RECORD(170, INT, standing, withdrawn_until),
    RECORD(190, INT, standing, return_notified),
    RECORD(191, INT, standing, audit_from),
    RECORD(192, INT, standing, result.from),
    RECORD(193, INT, standing, before_return.cut_off_on),
    RECORD(194, BOOL, standing, gives_all_days),
    RECORD(195, LONG, standing, had_bounced_at),
    RECORD(196, BOOL, standing, is_behind),
    RECORD(300, INT, standing, sent_back),
    RECORD(220, BOOL, standing, has_ledger),
    RECORD(221, TEXT, standing, fee_note.id),
    RECORD(222, BOOL, standing, fee_note.is_refused),
    RECORD(223, INT, standing, fee_note.on),
    RECORD(224, LONG, standing, fee_note.amount_minor),
    RECORD(225, INT, standing, long_grace_through),
    RECORD(226, INT, standing, entered.leave),
    RECORD(227, INT, standing, entered.retirement),
    RECORD(228, INT, standing, entered.due_date),
    RECORD(229, INT, standing, entered.revival),
    RECORD(230, INT, standing, before_return.asked_on),
    RECORD(231, INT, standing, before_return.given),
    RECORD(280, TEXT, standing, paper.id),
    RECORD(281, INT, standing, paper.on),
    RECORD(282, INT, standing, paper.due),
    RECORD(283, INT, standing, paper.member_until),
    RECORD(284, INT, standing, paper.parts),
    RECORD(285, INT, standing, paper.former.ethics_on),
    RECORD(286, INT, standing, paper.former.no_sanction_on),
    RECORD(287, INT, standing, paper.former.member_until),
    RECORD(288, INT, standing, paper.former.forms),
    RECORD(289, BOOL, standing, is_wait_notified),
    RECORD(290, LONG, standing, late_reminder_at),
    RECORD(291, BOOL, standing, is_unlisted),
    RECORD(292, BOOL, standing, is_unlisted_by_import),
    RECORD(310, INT, standing, code_awaited_on),
    RECORD(311, INT, standing, late[STANDING_END_RENEWAL].withdrawn_on),
    RECORD(312, INT, standing, late[STANDING_END_AUDIT].withdrawn_on),
    RECORD(313, INT, standing, late[STANDING_END_LEAVE].withdrawn_on),
    CYCLE(INT, due, 4, 20, 71),
    CYCLE(INT, ethics_on, 6, 21, 72),
    CYCLE(INT, reminders, 7, 27, 78),
    CYCLE(INT, no_sanction_on, 11, 22, 73),
    CYCLE(INT, paid_from, 18, 25, 76),
    CYCLE(INT, paid_until, 19, 26, 77),
    CYCLE(INT, doubted.state, 56, 60, 84),
    CYCLE(INT, doubted.on, 57, 61, 85),
    CYCLE(INT, doubted.heard_on, 58, 62, 86),
    CYCLE(TEXT, doubted.version, 59, 63, 87),
    CYCLE(INT, member_from, 150, 151, 152),
    CYCLE(LONG, deadline.watched_at, 203, 204, 205),
    CYCLE(BOOL, had_check_time, 206, 207, 208),
    CYCLE(BOOL, had_notice_time, 240, 241, 242),
    CYCLE(INT, notices[STANDING_NOTICE_FEE].state, 243, 244, 245),
    CYCLE(INT, notices[STANDING_NOTICE_FEE].on, 246, 247, 248),
    CYCLE(BOOL, notices[STANDING_NOTICE_FEE].pauses_deadline, 249, 250, 251),
    CYCLE(INT, notices[STANDING_NOTICE_MEMBERSHIP].state, 252, 253, 254),
    CYCLE(INT, notices[STANDING_NOTICE_MEMBERSHIP].on, 255, 256, 257),
    CYCLE(BOOL, notices[STANDING_NOTICE_MEMBERSHIP].pauses_deadline, 258, 259, 260),
};
static const struct record_member designation[] = {
    RECORD(1, INT, standing_designation, category),
    RECORD(2, INT, standing_designation, age_line),
    RECORD(3, INT, standing_designation, status),
    RECORD(4, INT, standing_designation, since),
    RECORD(6, INT, standing_designation, applied_on),
    RECORD(7, INT, standing_designation, endorsed_on),
    RECORD(9, TEXT, standing_designation, application),
    RECORD(10, TEXT, standing_designation, edition),
    RECORD(17, BOOL, standing_designation, overdue),
    RECORD(18, INT, standing_designation, active_since),
    RECORD(19, INT, standing_designation, leave_on),
    RECORD(20, INT, standing_designation, leave_until),
    RECORD(21, INT, standing_designation, retired_on),
    RECORD(22, INT, standing_designation, sanctioned_on),
    RECORD(23, INT, standing_designation, imported_on),
    RECORD(24, BOOL, standing_designation, unreleased),
    RECORD(25, INT, standing_designation, status_over),
    RECORD(26, INT, standing_designation, since_over),
    RECORD(27, BOOL, standing_designation, is_due_given),
    RECORD(40, INT, standing_designation, imported_as),
    RECORD(41, INT, standing_designation, imported_beside),
    RECORD(42, INT, standing_designation, imported_into),
    RECORD(50, INT, standing_designation, ended.by),
    RECORD(51, INT, standing_designation, ended.number),
    RECORD(52, INT, standing_designation, ended.recorded_on),
    RECORD(53, INT, standing_designation, ended.status),
    RECORD(54, INT, standing_designation, ended.since),
    RECORD(55, INT, standing_designation, ended.return_on),
    RECORD(56, BOOL, standing_designation, ended.was_overdue),
    RECORD(57, INT, standing_designation, granted.category),
    RECORD(58, INT, standing_designation, granted.age_line),
    RECORD(59, INT, standing_designation, granted.endorsed_on),
    RECORD(60, INT, standing_designation, granted.applied_on),
    RECORD(61, INT, standing_designation, granted.due),
    RECORD(64, INT, standing_designation, reopened.due),
    RECORD(65, INT, standing_designation, reopened.on),
    RECORD(66, INT, standing_designation, reopened.lost),
    RECORD(67, BOOL, standing_designation, reopened.is_notified),
    RECORD(68, BOOL, standing_designation, is_last_redated),
    RECORD(69, INT, standing_designation, last_hours_until),
    RECORD(85, INT, standing_designation, also.on),
    RECORD(86, INT, standing_designation, also.applied_on),
    RECORD(87, TEXT, standing_designation, also.application),
    RECORD(88, INT, standing_designation, last_lapsed_on),
    RECORD(89, INT, standing_designation, lost_while_out),
    RECORD(90, BOOL, standing_designation, began_earlier),
    RECORD(95, INT, standing_designation, last_done_on),
    RECORD(96, INT, standing_designation, due_at_result),
    RECORD(97, INT, standing_designation, renewed_before),
    RECORD(98, INT, standing_designation, lapsed_since),
    RECORD(100, INT, standing_designation, released.due),
    RECORD(101, INT, standing_designation, released.until),
    RECORD(107, INT, standing_designation, time_brought),
    RECORD(108, BOOL, standing_designation, reopened.precedes_failure),
    RECORD(112, INT, standing_designation, joined_form_due),
    RECORD(118, INT, standing_designation, lost_on),
    RECORD(119, INT, standing_designation, assumed_due),
    RECORD(120, INT, standing_designation, assumed_start),
    RECORD(121, BOOL, standing_designation, takes_later_hours),
    RECORD(122, TEXT, standing_designation, short_form.portal),
    RECORD(123, TEXT, standing_designation, short_form.event),
    TERM(INT, due, 5, 13, 30, 35, 78),
    TERM(INT, renewal_on, 8, 15, 32, 37, 80),
    TERM(INT, hours_from, 11, 14, 31, 36, 79),
    TERM(BOOL, gives_rsc, 12, 16, 33, 38, 81),
    TERM(INT, brought, 28, 29, 34, 39, 82),
    TERM(INT, first_on, 70, 71, 72, 73, 83),
    TERM(INT, back_until, 74, 75, 76, 77, 84),
    TERM(INT, exemptions, 140, 141, 142, 143, 144),
    MOVE(TEXT, association, 62, 113),
    MOVE(INT, on, 63, 114),
    MOVE(INT, found, 109, 115),
    MOVE(INT, category, 110, 116),
    MOVE(INT, age_line, 111, 117),
};
static const struct record_member payment[] = {
    RECORD(1, TEXT, standing_payment, id),
    RECORD(2, LONG, standing_payment, amount_minor),
    RECORD(3, INT, standing_payment, paid_on),
    RECORD(4, INT, standing_payment, kind),
    RECORD(5, LONG, standing_payment, refunded_minor),
    RECORD(6, LONG, standing_payment, lost_minor),
    RECORD(7, INT, standing_payment, heard_on),
    RECORD(8, INT, standing_payment, after_due),
    RECORD(9, INT, standing_payment, counts_on),
    RECORD(10, BYTES, standing_payment, former),
    RECORD(11, TEXT, standing_payment, check),
    RECORD(12, INT, standing_payment, returned_on),
    RECORD(13, INT, standing_payment, refunded_on),
    RECORD(14, INT, standing_payment, refund_heard_on),
    RECORD(15, LONG, standing_payment, gift_minor),
    RECORD(16, INT, standing_payment, decided_on),
    RECORD(17, BOOL, standing_payment, is_by_staff),
    RECORD(18, BOOL, standing_payment, is_freed),
    RECORD(19, BOOL, standing_payment, is_refund_undated),
    RECORD(20, BOOL, standing_payment, is_notice_unsent),
    RECORD(21, LONG, standing_payment, confirmed_at),
    RECORD(22, BOOL, standing_payment, is_for_earlier),
    RECORD(23, INT, standing_payment, method),
    RECORD(24, LONG, standing_payment, set_aside_minor),
    RECORD(25, BYTES, standing_payment, refunds),
    RECORD(26, BOOL, standing_payment, has_receipt),
    RECORD(30, TEXT, standing_payment, writer),
    RECORD(31, TEXT, standing_payment, check_key),
    RECORD(27, INT, standing_payment, debt.lost_on),
    RECORD(28, INT, standing_payment, debt.waived_on),
    RECORD(29, LONG, standing_payment, debt.unwaived_minor),
};
static const struct record_member charge[] = {
    RECORD(1, INT, standing_charge, kind),
    RECORD(2, INT, standing_charge, due),
    RECORD(3, LONG, standing_charge, fee_minor),
    RECORD(4, LONG, standing_charge, late_minor),
    RECORD(5, LONG, standing_charge, unwaived_minor),
    RECORD(6, INT, standing_charge, opens),
    RECORD(7, INT, standing_charge, in_time_until),
    RECORD(8, INT, standing_charge, last_day),
    RECORD(9, INT, standing_charge, ready_on),
    RECORD(10, INT, standing_charge, done_on),
    RECORD(11, INT, standing_charge, waived_on),
    RECORD(12, BOOL, standing_charge, is_late),
    RECORD(13, BOOL, standing_charge, is_unpriced),
    RECORD(14, INT, standing_charge, lost_on),
};
static const struct record_member activity[] = {
    RECORD(1, TEXT, standing_activity, id),
    RECORD(2, INT, standing_activity, topic),
    RECORD(3, INT, standing_activity, training_hundredths),
    RECORD(4, INT, standing_activity, rsc_hundredths),
    RECORD(5, INT, standing_activity, from),
    RECORD(6, INT, standing_activity, until),
    RECORD(7, BOOL, standing_activity, peer),
    RECORD(8, BOOL, standing_activity, reviewing),
    RECORD(9, BOOL, standing_activity, provider_named),
    RECORD(10, INT, standing_activity, provider_categories),
    RECORD(11, BYTES, standing_activity, former),
};
static const struct record_member exception[] = {
    RECORD(1, TEXT, standing_exception, id),
    RECORD(2, TEXT, standing_exception, requirement),
    RECORD(3, TEXT, standing_exception, entry),
    RECORD(4, TEXT, standing_exception, decided_by),
    RECORD(5, TEXT, standing_exception, why),
    RECORD(6, INT, standing_exception, due),
    RECORD(7, INT, standing_exception, on),
    RECORD(8, BYTES, standing_exception, former),
    RECORD(9, BYTES, standing_exception, awaited),
    RECORD(10, LONG, standing_exception, unwaived_minor),
    RECORD(11, TEXT, standing_exception, fund),
};
static const struct record_member sanction[] = {
    RECORD(1, INT, standing_sanction, on),
    RECORD(2, INT, standing_sanction, lifted_on),
    RECORD(3, INT, standing_sanction, spared),
    RECORD(4, INT, standing_sanction, found.lifted_on),
    RECORD(5, INT, standing_sanction, found.no_sanction_on),
    RECORD(6, INT, standing_sanction, found.return_on),
    RECORD(7, INT, standing_sanction, lift),
    RECORD(8, BOOL, standing_sanction, dates_arrivals),
    RECORD(9, INT, standing_sanction, heard_on),
};
static const struct record_member recent_act[] = {
    RECORD(1, LONG, standing_recent_act, at),
    RECORD(2, LONG, standing_recent_act, letters_at),
    RECORD(3, INT, standing_recent_act, topics),
    RECORD(4, BOOL, standing_recent_act, is_undo),
    RECORD(5, BYTES, standing_recent_act, letter_seed),
    RECORD(6, INT, standing_recent_act, letter_count),
    RECORD(7, BYTES, standing_recent_act, digests),
    RECORD(8, LONG, standing_recent_act, asks_at),
    RECORD(9, LONG, standing_recent_act, bounced_at),
    RECORD(10, INT, standing_recent_act, asked_on),
    RECORD(11, INT, standing_recent_act, reminded_on),
    RECORD(12, INT, standing_recent_act, withdrawn_until),
    RECORD(13, INT, standing_recent_act, return_notified),
    RECORD(14, INT, standing_recent_act, unnotified_reopened),
    RECORD(15, BOOL, standing_recent_act, is_wait_notified),
    RECORD(16, BOOL, standing_recent_act, was_current),
};
static const struct record_member given_time[] = {
    RECORD(1, INT, standing_time, cause),         RECORD(2, INT, standing_time, days),
    RECORD(3, INT, standing_time, lost_until),    RECORD(4, INT, standing_time, late_days),
    RECORD(5, INT, standing_time, on_time_until), RECORD(6, INT, standing_time, held_until),
    RECORD(7, INT, standing_time, last_day),
};
#define TIMES(name, cycle)                                                                         \
    RECORD_COLLECTION(name, standing, cycle.deadline.time_count, cycle.deadline.times,             \
                      STANDING_TIMES_MAX, given_time, NULL)
static const struct record_member removed[] = {WF_REMOVED_RECORD};

static const struct record_collection collections[] = {
    RECORD_COLLECTION("designation", standing, designation_count, designations,
                      STANDING_DESIGNATIONS_MAX, designation, NULL),
    RECORD_COLLECTION("payment", standing, payment_count, payments, STANDING_PAYMENTS_MAX, payment,
                      NULL),
    RECORD_COLLECTION("activity", standing, activity_count, activities, STANDING_ACTIVITIES_MAX,
                      activity, NULL),
    RECORD_COLLECTION("exception", standing, exception_count, exceptions, STANDING_EXCEPTIONS_MAX,
                      exception, NULL),
    RECORD_COLLECTION("sanction", standing, sanction_count, sanctions, STANDING_SANCTIONS_MAX,
                      sanction, NULL),
    RECORD_COLLECTION("replaced", standing, replaced_count, replaced, STANDING_DESIGNATIONS_MAX,
                      designation, NULL),
    RECORD_COLLECTION("returned", standing, returned_count, returned, STANDING_DESIGNATIONS_MAX,
                      designation, NULL),
    RECORD_COLLECTION("removed", standing, removed_payments.count, removed_payments.entries,
                      WF_REMOVED_MAX, removed, NULL),
    RECORD_COLLECTION("withdrawn", standing, removed_exceptions.count, removed_exceptions.entries,
                      WF_REMOVED_MAX, removed, NULL),
    RECORD_COLLECTION("charge", standing, charge_count, charges, STANDING_CHARGES_MAX, charge,
                      NULL),
    RECORD_COLLECTION("recent", standing, recent_act_count, recent_acts, STANDING_RECENT_ACTS_MAX,
                      recent_act, NULL),
    TIMES("time", cycle),
    TIMES("last-time", last),
    TIMES("aside-time", aside.last),
};
enum { COLLECTIONS = sizeof collections / sizeof collections[0] };

void standing_write(const void *state, struct wf_fields *fields)
{
    if (((const struct standing *)state)->person[0] == '\0')
        return;
    record_write_field(RECORD_TABLE(head), "head", state, fields);
    record_write_collections(collections, COLLECTIONS, state, fields);
    wf_fields_sort(fields);
}

/* ---- what releases before format 2 stored, as words ---- */

static const uint32_t head_words[] = {RECORD_FORMAT, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10};
static const uint32_t more_words[] = {RECORD_FORMAT, 11, 12, 13, 14 | RECORD_HEX, 15};
static const uint32_t designation_words[] = {RECORD_FORMAT, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11};
static const uint32_t payment_words[] = {RECORD_FORMAT, 1, 2, 3};
static const uint32_t activity_words[] = {
    RECORD_FORMAT, 1, 2, 3, 4, 5, 6, 7 | RECORD_BIT, 8 | RECORD_BIT, 9 | RECORD_BIT, 10};
static const struct record_words format_1[] = {
    RECORD_WORDS("head", head, head_words, NULL),
    RECORD_WORDS("more", head, more_words, NULL),
    RECORD_WORDS("d", designation, designation_words, &collections[0]),
    RECORD_WORDS("p", payment, payment_words, &collections[1]),
    RECORD_WORDS("a", activity, activity_words, &collections[2]),
};

/* Fills in the members that format 1 did not store. That format cleared the payments with each cycle, so those
 * still stored belong to the current cycle, and earlier ones must not count again. */
static void convert_format_1(struct standing *standing)
{
    FOR_EACH (one, designations, standing) {
        one->active_since = one->status == STANDING_IS_ACTIVE ? one->since : one->endorsed_on;
        one->term.gives_rsc = one->term.renewal_on != 0 && standing->gives_rsc;
        if (one->status == STANDING_IS_SANCTIONED)
            one->sanctioned_on = one->since;
        if (one->status == STANDING_IS_EMERITUS)
            one->retired_on = one->since;
        if (one->status == STANDING_IS_ON_LEAVE) {
            one->leave_on = one->since;
            one->leave_until = standing->leave_until;
        }
        if (one->status == STANDING_IS_ACTIVE && one->term.due == standing->cycle.due)
            standing->cycle.paid_from = one->term.hours_from;
    }
    FOR_EACH (one, payments, standing) {
        one->kind = standing->phase == STANDING_RETURNING ? STANDING_FEE_REINSTATEMENT
                                                          : STANDING_FEE_RENEWAL;
        if (one->paid_on < standing->cycle.paid_from)
            standing->cycle.paid_from = one->paid_on;
    }
}

static int read_fields(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    const struct wf_field *field = wf_fields_find(fields, "head");
    if (record_is_words(fields, "head")) {
        if (record_read_words(format_1, sizeof format_1 / sizeof format_1[0], fields, state,
                              error) != 0)
            return -1;
        convert_format_1(state);
        return 0;
    }
    if (field == NULL)
        return record_read_headless(fields, error);
    if (record_read(RECORD_TABLE(head), field->value, state, error) != 0 ||
        record_read_collections(collections, COLLECTIONS, fields, state, error) != 0)
        return -1;
    return standing_convert_deadlines(fields, state, error);
}

int standing_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    struct standing *standing = state;
    if (read_fields(fields, state, error) != 0)
        return -1;
    if (standing->person[0] == '\0' || standing->has_ledger)
        return 0;
    standing_convert_money(standing);
    /* Before format 5, letters about an open renewal named the calendar day as the end of any late period. */
    wf_date due = standing->phase == STANDING_CURRENT ? 0 : standing->cycle.due;
    standing->long_grace_through = due > standing->last.due ? due : standing->last.due;
    return 0;
}
