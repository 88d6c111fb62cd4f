/* Builds an application's statement from its judged fees and its payments.  Money that pays no fee gets a charge of
 * its own, and a fee that is not collected gets a negative one, so that the rows add up to what is owed. */
#include "application_statement.h"

#include <string.h>

static int64_t lesser(int64_t one, int64_t other)
{
    return one < other ? one : other;
}

static bool is_fee(const struct requirement_result *result)
{
    return requirement_row(result->id)->of == REQUIREMENT_OF_FEES;
}

int64_t application_unpaid(const struct requirement_result *result)
{
    return is_fee(result) && !result->met ? result->needed - result->have : 0;
}

int64_t application_covered_by(const struct application_state *state,
                               const struct requirement_list *list,
                               const struct application_exception *scholarship)
{
    int64_t covered = 0;
    for (int32_t i = 0; i < list->count; i++) {
        if (strcmp(requirement_row(list->results[i].id)->code, scholarship->requirement) == 0)
            covered = list->results[i].covered;
    }
    for (const struct application_exception *one = state->exceptions; one < scholarship; one++) {
        if (strcmp(one->requirement, scholarship->requirement) == 0)
            covered -= one->amount_minor;
    }
    return wf_max(lesser(covered, scholarship->amount_minor), 0);
}

int64_t application_carried(const struct application_state *state,
                            const struct requirement_list *list)
{
    int64_t rest = 0;
    for (int32_t r = 0; r < list->count; r++) {
        const struct requirement_result *result = &list->results[r];
        if (result->id != REQUIREMENT_PROCESSING_FEE)
            continue;
        rest = result->have;
        for (int32_t i = 0; i < state->fee_count; i++) {
            if (requirement_set_has(&result->by, i) && state->fees[i].kind == FEE_KIND_PROCESSING)
                rest -= application_fee_counted(&state->fees[i]);
        }
    }
    return rest;
}

int64_t application_paid_for(const struct application_state *state,
                             const struct requirement_list *list,
                             const struct requirement_result *result)
{
    return result->have -
           (result->id == REQUIREMENT_RETURN_FEE ? application_carried(state, list) : 0);
}

/* It is below 0 after a refund that leaves its fee met (application_fee_counted). */
static int64_t held_beyond_fees(const struct application_state *state,
                                const struct requirement_list *list)
{
    int64_t held = 0;
    for (int32_t i = 0; i < state->fee_count; i++) {
        struct wf_payment money = application_fee_money(&state->fees[i]);
        held += wf_payment_net(&money);
    }
    for (int32_t i = 0; i < list->count; i++) {
        const struct requirement_result *result = &list->results[i];
        held -= is_fee(result) ? lesser(result->have, result->needed) : 0;
    }
    return held;
}

int64_t application_surplus(const struct application_state *state,
                            const struct requirement_list *list)
{
    return wf_max(held_beyond_fees(state, list), 0);
}

/* The most that can be a card's surcharge on a fee. */
static int64_t max_surcharge(const struct application_state *state,
                             const struct requirement_result *result)
{
    int64_t paid = 0;
    for (int32_t i = 0; i < state->fee_count; i++) {
        if (requirement_set_has(&result->by, i) && !state->fees[i].has_no_surcharge)
            paid += application_fee_counted(&state->fees[i]);
    }
    return lesser(paid, result->needed / 10);
}

bool application_is_overpaid(const struct application_state *state,
                             const struct requirement_list *list)
{
    int64_t surcharges = 0;
    for (int32_t i = 0; i < list->count; i++) {
        const struct requirement_result *result = &list->results[i];
        int64_t excess = application_paid_for(state, list, result) - result->needed;
        if (is_fee(result) && excess > 0)
            surcharges += lesser(excess, max_surcharge(state, result));
    }
    return application_surplus(state, list) > surcharges;
}

/* ---- the statement ---- */

static void add(struct application_statement *statement, struct application_row row)
{
    if (row.charged == 0 && row.paid == 0)
        return;
    statement->rows[statement->count++] = row;
    statement->owed += row.charged - row.paid;
}

/* A waiver is stored without a day, so it has that of its charge.  The rows of a returned check already leave its
 * refunds owed. */
static void add_charge(struct application_statement *statement,
                       const struct application_state *state, const struct requirement_list *list,
                       const struct requirement_result *result)
{
    const char *code = requirement_row(result->id)->code;
    wf_date on = state->registration.on;
    add(statement, (struct application_row){
                       "fee", on, .charged = result->needed + result->covered - result->paid_back,
                       .requirement = code});
    FOR_EACH (one, exceptions, state) {
        if (strcmp(one->requirement, code) == 0)
            add(statement,
                (struct application_row){"scholarship", one->on,
                                         .charged = -application_covered_by(state, list, one),
                                         .requirement = code, .scholarship = one});
    }
    if (result->met)
        add(statement, (struct application_row){"waiver", on,
                                                .charged = lesser(result->have - result->needed, 0),
                                                .requirement = code});
}

/* Returns the day of its last row.  A reversed refund appears as a refund with the opposite sign. */
static wf_date add_payment(struct application_statement *statement,
                           const struct application_fee *fee, const struct wf_payment *money)
{
    static const char *const items[] = {[WF_CASH_PAYMENT] = "payment",
                                        [WF_CASH_REFUND] = "refund",
                                        [WF_CASH_REVERSAL] = "refund",
                                        [WF_CASH_RETURNED] = "returned"};
    struct wf_cash_lines lines = wf_cash_lines_of(money);
    for (const struct wf_cash_line *line = lines.each; line < lines.each + lines.count; line++) {
        wf_date on = (wf_date)wf_max(line->on, money->paid_on);
        add(statement,
            (struct application_row){items[line->kind], on, .paid = line->minor, .payment = fee});
        add(statement, (struct application_row){"set-aside", on, .charged = line->set_aside_minor,
                                                .payment = fee});
    }
    return lines.last_on;
}

/* No one is asked to pay for an application that has ended without an approval.  An approved one owes only what it has
 * lost since. */
static bool is_collected(const struct application_state *state)
{
    return application_may_owe(state) ||
           (!state->removed_on && !application_state_is_final(state->state) &&
            state->state != APPLICATION_EXAM_ELIGIBLE);
}

void application_statement_of(const struct intake_policy *policy,
                              const struct application_state *state,
                              const struct requirement_list *list,
                              struct application_statement *statement)
{
    int64_t unpaid = 0, unused = held_beyond_fees(state, list);
    wf_date last_on = state->registration.on;
    statement->count = 0;
    statement->owed = 0;
    for (int32_t i = 0; i < list->count; i++) {
        const struct requirement_result *result = &list->results[i];
        if (!is_fee(result))
            continue;
        add_charge(statement, state, list, result);
        /* A refund from a returned check is no fee, and stays owed when the application ends. */
        unpaid += lesser(application_unpaid(result), wf_max(result->needed - result->paid_back, 0));
    }
    for (int32_t i = 0; i < state->fee_count; i++) {
        struct wf_payment money = application_fee_money(&state->fees[i]);
        last_on = (wf_date)wf_max(last_on, add_payment(statement, &state->fees[i], &money));
    }
    add(statement, (struct application_row){unused > 0 ? "overpaid" : "given-back", last_on,
                                            .charged = unused});
    if (!is_collected(state))
        add(statement,
            (struct application_row){"not-collected", application_day(policy, state, state->since),
                                     .charged = -unpaid});
}
