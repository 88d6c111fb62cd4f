/* links: wf_base */
/* A payment's lines in the cash book, and its method. */
#include "check_main.h"
#include "wf_payment.h"

#include <stdio.h>

static void refund(struct wf_payment *payment, wf_date on, int64_t minor)
{
    payment->refunds =
        minor < 0 ? wf_refunds_reversed(payment, on) : wf_refunds_with(payment, on, minor, false);
    payment->refunded_minor += minor;
    payment->refunded_on = payment->refunded_minor > 0 ? on : 0;
}

START_TEST(a_check_has_one_number_however_it_is_written)
{
    ck_assert(wf_is_same_check_number("9001", "#9001"));
    ck_assert(wf_is_same_check_number("No. 0300a", "# 300A"));
    ck_assert(!wf_is_same_check_number("9001", "900"));
    ck_assert(!wf_is_same_check_number("900", "9001"));
    ck_assert(!wf_is_same_check_number("", ""));
}
END_TEST

static void lines_are(const struct wf_payment *payment, const char *expected)
{
    static const char *const kinds[] = {"", "paid", "refund", "back", "returned"};
    struct wf_cash_lines lines = wf_cash_lines_of(payment);
    char found[512] = "";
    size_t length = 0;
    for (const struct wf_cash_line *one = lines.each; one < lines.each + lines.count; one++)
        length += (size_t)snprintf(found + length, sizeof found - length, "%s%d %s %d/%d",
                                   one > lines.each ? ", " : "", one->on, kinds[one->kind],
                                   (int)one->minor, (int)one->set_aside_minor);
    ck_assert_str_eq(found, expected);
}

START_TEST(a_refund_comes_off_the_fee_before_what_was_set_aside)
{
    struct wf_payment payment = {.paid_on = 1, .amount_minor = 80, .set_aside_minor = 30};
    refund(&payment, 2, 40);
    ck_assert_int_eq(wf_payment_net(&payment), 10);
    refund(&payment, 3, 25);
    lines_are(&payment, "1 paid 80/30, 2 refund -40/0, 3 refund -25/-15");
    ck_assert_int_eq(wf_payment_net(&payment), 0);
}
END_TEST

START_TEST(a_refund_of_an_earlier_release_keeps_its_line_when_another_follows)
{
    struct wf_payment payment = {
        .paid_on = 1, .amount_minor = 80, .refunded_minor = 30, .refunded_on = 2};
    lines_are(&payment, "1 paid 80/0, 2 refund -30/0");
    refund(&payment, 3, 5);
    lines_are(&payment, "1 paid 80/0, 2 refund -30/0, 3 refund -5/0");
}
END_TEST

START_TEST(the_bank_takes_back_the_whole_check_whatever_was_refunded)
{
    struct wf_payment payment = {.paid_on = 1, .amount_minor = 60, .returned_on = 3};
    refund(&payment, 2, 35);
    lines_are(&payment, "1 paid 60/0, 2 refund -35/0, 3 returned -60/0");
    ck_assert_int_eq(wf_payment_paid_back(&payment), 35);
}
END_TEST

START_TEST(only_the_refund_that_failed_comes_back)
{
    struct wf_payment payment = {.paid_on = 1, .amount_minor = 80};
    refund(&payment, 2, 10);
    refund(&payment, 3, 20);
    refund(&payment, 4, -30);
    refund(&payment, 4, 10);
    lines_are(&payment, "1 paid 80/0, 2 refund -10/0, 3 refund -20/0, 4 back 20/0");
}
END_TEST

START_TEST(refunds_beyond_the_list_share_its_last_line)
{
    struct wf_payment payment = {.paid_on = 1, .amount_minor = 80};
    for (wf_date on = 2; on < WF_REFUNDS_MAX + 5; on++)
        refund(&payment, on, 1);
    struct wf_cash_lines lines = wf_cash_lines_of(&payment);
    ck_assert_int_eq(lines.count, WF_REFUNDS_MAX + 2);
    ck_assert_int_eq(lines.each[lines.count - 1].minor, -3);
}
END_TEST

START_TEST(a_returned_check_takes_its_dues_with_it)
{
    struct wf_payment payment = {
        .paid_on = 1, .returned_on = 9, .amount_minor = 80, .set_aside_minor = 30};
    lines_are(&payment, "1 paid 80/30, 9 returned -80/-30");
    ck_assert_int_eq(wf_payment_net(&payment), 0);
}
END_TEST

START_TEST(only_a_payment_without_a_mark_is_known_by_its_id)
{
    ck_assert_int_eq(wf_method_of(WF_METHOD_UNMARKED, "pi_1-3", false), WF_METHOD_CHECKOUT);
    ck_assert_int_eq(wf_method_of(wf_method_to_store(0, "portal-1"), "pi_1", false),
                     WF_METHOD_UNKNOWN);
    ck_assert_int_eq(wf_method_to_store(WF_METHOD_CHECKOUT, "portal-1"), WF_METHOD_CARD);
}
END_TEST

TEST_MAIN("payment");
