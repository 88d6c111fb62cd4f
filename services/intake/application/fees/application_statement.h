/* application_statement.h - an application's money as people read it: its charges, scholarships, and payments, and what
 * is still owed.  Pages, invoices, and the workbook only show these figures.  Pure. */
#ifndef APPLICATION_STATEMENT_H
#define APPLICATION_STATEMENT_H

#include "application_judge.h"

struct application_row {
    const char *item;
    wf_date on;
    int64_t charged, paid;
    const char *requirement; /* the code of the fee that is charged or lowered, or NULL */
    const struct application_exception *scholarship;
    const struct application_fee *payment;
};
/* A requirement has its charge and a waiver.  A line of the cash book has its money and the part that was set aside. */
enum {
    APPLICATION_ROWS = 2 * REQUIREMENT_RESULTS + APPLICATION_EXCEPTIONS +
                       2 * (WF_REFUNDS_MAX + 3) * APPLICATION_FEES + 2
};
struct application_statement {
    int64_t owed; /* all that the rows charge, less all that they pay; never below 0 */
    int32_t count;
    struct application_row rows[APPLICATION_ROWS];
};

/* `list` is the judgement of `state`.  The rows point into `state`. */
void application_statement_of(const struct intake_policy *policy,
                              const struct application_state *state,
                              const struct requirement_list *list,
                              struct application_statement *statement);

/* What is missing of a fee; 0 if it is met or waived, and for any other requirement. */
int64_t application_unpaid(const struct requirement_result *result);
/* The part of a scholarship that covers its fee.  It is less than the amount if the fee fell after the award, as when
 * the category is corrected.  The earlier scholarships then cover the fee first. */
int64_t application_covered_by(const struct application_state *state,
                               const struct requirement_list *list,
                               const struct application_exception *scholarship);
/* The part of the processing fee that was paid with the reinstatement fee. */
int64_t application_carried(const struct application_state *state,
                            const struct requirement_list *list);
/* What was paid for a fee.  Money that carries over counts only for the fee that it pays. */
int64_t application_paid_for(const struct application_state *state,
                             const struct requirement_list *list,
                             const struct requirement_result *result);
/* What is held for some fees beyond their cost.  It pays no other fee. */
int64_t application_surplus(const struct application_state *state,
                            const struct requirement_list *list);
/* Whether that is more than a card's surcharge, which is up to a tenth of the fee that it came with.  A check,
 * cash, or a transfer has none. */
bool application_is_overpaid(const struct application_state *state,
                             const struct requirement_list *list);

#endif
