/* Builds the statement of a person's account. Each charge and each payment becomes several dated rows, such as a fee
 * with its late fee and waiver, or a payment with its refunds. Rows without an amount are dropped, the rest are sorted
 * by date, and a last pass adds the running balance. Money that pays no charge and is no credit, such as dues or a
 * gift, gets a charge row of its own, so that it does not lower the balance. */
#include "standing_statement.h"

#include "standing_rules.h"

#include <glib.h>

/* Rows of one day stay in the order in which they were added. */
static void add(struct standing_statement *statement, struct standing_row row)
{
    if (row.charged == 0 && row.paid == 0)
        return;
    int32_t index = statement->count++;
    for (; index > 0 && statement->rows[index - 1].on > row.on; index--)
        statement->rows[index] = statement->rows[index - 1];
    statement->rows[index] = row;
}

static void add_charge(struct standing_statement *statement, const struct standing *standing,
                       const struct standing_line *line)
{
    static const char *const items[] = {[STANDING_CHARGE_RENEWAL] = "renewal",
                                        [STANDING_CHARGE_RETURN] = "reinstatement",
                                        [STANDING_CHARGE_EARLIER] = "earlier",
                                        [STANDING_CHARGE_BOUNCED] = "earlier-renewal"};
    const struct standing_charge *charge = &line->charge;
    wf_date due = charge->due;
    /* The rows of a returned check already leave its refunds owed. */
    add(statement, (struct standing_row){items[charge->kind], charge->opens, due,
                                         .charged = charge->fee_minor - line->paid_back});
    add(statement,
        (struct standing_row){"late-fee", charge->in_time_until + 1, due, .charged = line->late});
    int64_t unfunded = line->waived;
    FOR_EACH (one, exceptions, standing) {
        int64_t funded = standing_funded(standing, one, line);
        add(statement, (struct standing_row){"waiver", MAX(one->on, charge->opens), due,
                                             .charged = -funded, .fund = one->fund});
        unfunded -= funded;
    }
    add(statement, (struct standing_row){"waiver", MAX(charge->waived_on, charge->opens), due,
                                         .charged = -unfunded});
}

static void add_rows(struct standing_statement *statement, const struct standing_payment *one,
                     const struct standing_row *rows, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        struct standing_row row = rows[i];
        row.payment = one;
        add(statement, row);
    }
}

/* Adds the rows of one payment. A reversed refund appears as a refund with the opposite sign. */
static void add_payment(struct standing_statement *statement, const struct standing_payment *one,
                        const struct standing_use *use)
{
    struct wf_payment money = standing_money(one);
    struct wf_cash_lines lines = wf_cash_lines_of(&money);
    int64_t aside_back = 0;
    const struct standing_row in[] = {{"earlier-renewal", one->paid_on, .charged = use->earlier},
                                      {"payment", one->paid_on, .paid = one->amount_minor},
                                      {"set-aside", one->paid_on, .charged = one->set_aside_minor},
                                      {"surcharge", one->paid_on, .charged = use->surcharge}};
    add_rows(statement, one, in, G_N_ELEMENTS(in));
    for (const struct wf_cash_line *line = lines.each + 1; line < lines.each + lines.count;
         line++) {
        add(statement, (struct standing_row){line->kind == WF_CASH_RETURNED ? "returned" : "refund",
                                             MAX(line->on, one->paid_on), .paid = line->minor,
                                             .payment = one});
        aside_back += line->set_aside_minor;
    }
    const struct standing_row out[] = {
        {"set-aside", lines.last_on, .charged = aside_back},
        {"given-back", MAX(one->refunded_on, one->paid_on), use->due, .charged = -use->given_back},
        {"gift", one->decided_on, .charged = use->gift}};
    add_rows(statement, one, out, G_N_ELEMENTS(out));
}

struct standing_statement *standing_statement_new(const struct standing_case *at)
{
    struct standing_statement *statement = g_new0(struct standing_statement, 1);
    int64_t balance = 0;
    statement->account = standing_account(VIEW_OF(at));
    FOR_EACH (line, lines, &statement->account)
        add_charge(statement, at->standing, line);
    for (int32_t i = 0; i < at->standing->payment_count; i++)
        add_payment(statement, &at->standing->payments[i], &statement->account.uses[i]);
    for (int32_t i = 0; i < statement->count; i++)
        statement->rows[i].balance = balance +=
            statement->rows[i].charged - statement->rows[i].paid;
    return statement;
}
