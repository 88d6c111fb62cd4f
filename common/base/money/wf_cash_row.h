/* wf_cash_row.h - a payment as its owner sends it to the workspace for the cash book.
 *
 * The view "book" {from, until} answers, in slices (wf_slice.h), with a row for each payment that has a line on one of
 * these days: {person, application?, id?, kind, method, reference?, isForEarlier?, paidOn, returnedOn?, hasRefund?,
 * lines: [[kind, day, minor, set aside]]}.  The reference is sealed. */
#ifndef WF_CASH_ROW_H
#define WF_CASH_ROW_H

#include "wf_member.h"
#include "wf_payment.h"

enum { WF_CASH_ROWS_MAX = 100 }; /* fit one frame, with all the lines that a payment can have */

static inline bool wf_cash_is_asked(const json_t *asked, wf_date first_on, wf_date last_on)
{
    return last_on >= wf_required_number(asked, "from") &&
           first_on <= wf_required_number(asked, "until");
}

static inline json_t *wf_cash_line_json(struct wf_cash_line line)
{
    return json_pack("[i i I I]", line.kind, line.on, (json_int_t)line.minor,
                     (json_int_t)line.set_aside_minor);
}

/* A new row, to which the owner adds whose it is, its kind, and its reference. */
static inline json_t *wf_cash_row(const json_t *asked, const char *id, enum wf_method method,
                                  const struct wf_payment *payment)
{
    struct wf_cash_lines all = wf_cash_lines_of(payment);
    json_t *lines = json_array();
    for (int32_t i = 0; i < all.count; i++) {
        if (wf_cash_is_asked(asked, all.each[i].on, all.each[i].on))
            wf_append(lines, wf_cash_line_json(all.each[i]));
    }
    return json_pack("{s:s s:i s:i s:i s:b s:o}", "id", id, "method", method, "paidOn",
                     payment->paid_on, "returnedOn", payment->returned_on, "hasRefund",
                     payment->refunded_minor > 0, "lines", lines);
}

#endif
