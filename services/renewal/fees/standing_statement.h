/* standing_statement.h - an account as people read it: dated rows with a running balance. */
#ifndef STANDING_STATEMENT_H
#define STANDING_STATEMENT_H

#include "standing_judgement.h"
#include "standing_ledger.h"

struct standing_row {
    const char *item; /* public: never change one */
    wf_date on, due;
    int64_t charged, paid, balance; /* a positive balance is owed */
    const struct standing_payment *payment;
    const char *fund; /* that pays for a waiver, or NULL */
};
struct standing_statement {
    struct standing_account account;
    int32_t count;
    struct standing_row rows[(3 + STANDING_EXCEPTIONS_MAX) * STANDING_LINES_MAX +
                             (WF_REFUNDS_MAX + 9) * STANDING_PAYMENTS_MAX];
};
/* The caller frees it with g_free().  The association must have a policy. */
struct standing_statement *standing_statement_new(const struct standing_case *at);

#endif
