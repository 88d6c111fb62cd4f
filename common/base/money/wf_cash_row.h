/* wf_cash_row.h - a line of the cash book as its owner sends it to the workspace.
 *
 * The view "book" {from, until} answers, in slices (wf_slice.h), with a row for each line of these days, oldest first:
 * {cashKind, on, minor, aside, method}, and of its payment {person, application?, id?, kind, reference?, isForEarlier?,
 * paidOn, returnedOn?}.  The reference is sealed.
 *   numbered   leaves out the payments that have no check number and no ID of Stripe's
 *   besides    is an application or a person whose payments `numbered` keeps all the same
 *   summed     adds "days" as [[day, count of lines]], and "sums" as one line for each method and kind */
#ifndef WF_CASH_ROW_H
#define WF_CASH_ROW_H

#include "wf_member.h"
#include "wf_payment.h"

enum { WF_CASH_ROWS_MAX = 100 }; /* fit one frame */

static inline json_t *wf_cash_line_json(struct wf_cash_line line, enum wf_method method)
{
    return json_pack("{s:i s:i s:I s:I s:i}", "cashKind", line.kind, "on", line.on, "minor",
                     (json_int_t)line.minor, "aside", (json_int_t)line.set_aside_minor, "method",
                     method);
}

/* A new row, to which the owner adds whose it is, its kind, and its reference.  NULL: the payment has no such line. */
static inline json_t *wf_cash_row(const char *id, enum wf_method method,
                                  const struct wf_payment *payment, int32_t position)
{
    struct wf_cash_lines all = wf_cash_lines_of(payment);
    if (position >= all.count)
        return NULL;
    json_t *row = wf_cash_line_json(all.each[position], method);
    wf_put_text(row, "id", id);
    wf_put_number(row, "paidOn", payment->paid_on);
    wf_put_number(row, "returnedOn", payment->returned_on);
    return row;
}

#endif
