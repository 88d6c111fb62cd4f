/* Pairs severe readers with lenient ones. */
#include "assignment_inner.h"

#include <stdlib.h>

enum { TRIES = 24, ROUNDS = 6 };

struct balance {
    struct assignment_plan *plan;
    const int32_t *severities;
    uint32_t *order, begins[ASSIGNMENT_CATEGORIES_MAX + 1];
};

/* Adds up |severity + severity| over the exam's pairs of readers, as if `newcomer` held `slot`.
 * With NONE, the exam is taken as it is. */
static uint64_t sums_of(const struct assignment_plan *plan, const int32_t *severities,
                        uint32_t exam, uint32_t slot, uint32_t newcomer)
{
    uint32_t first = plan->first[exam], readers[ASSIGNMENT_DEMAND_MAX], count = 0;
    uint64_t sums = 0;
    for (uint32_t i = first; i < first + plan->exams[exam].demand; i++)
        if (i == slot || plan->reader[i] != NONE)
            readers[count++] = i == slot ? newcomer : plan->reader[i];
    for (uint32_t i = 0; i < count; i++)
        for (uint32_t j = 0; j < i; j++)
            sums += (uint64_t)abs(severities[readers[i]] + severities[readers[j]]);
    return sums;
}

/* Whether the swap lowers the two exams' combined sums.  Checked first, because it is cheap and rejects most
 * tries. */
static bool is_nearer(const struct balance *balance, uint32_t a, uint32_t b)
{
    const struct assignment_plan *plan = balance->plan;
    uint32_t exam = plan->slots[a].exam, other = plan->slots[b].exam;
    if (plan->reader[a] == NONE || plan->reader[b] == NONE)
        return false;
    return sums_of(plan, balance->severities, exam, a, plan->reader[b]) +
               sums_of(plan, balance->severities, other, b, plan->reader[a]) <
           sums_of(plan, balance->severities, exam, NONE, NONE) +
               sums_of(plan, balance->severities, other, NONE, NONE);
}

/* Swaps one reader between two exams if that balances severity and does not raise their highest
 * pair count. */
static bool try_swap(const struct balance *balance, uint32_t exam, uint32_t other, uint32_t word)
{
    struct assignment_plan *plan = balance->plan;
    uint32_t a = plan->first[exam] + word % plan->exams[exam].demand;
    uint32_t b = plan->first[other] + (word >> 8) % plan->exams[other].demand;
    if (!is_nearer(balance, a, b) || !assignment_can_swap(plan, a, b))
        return false;
    uint32_t max = assignment_max_pair_count(plan, exam);
    uint32_t beside = assignment_max_pair_count(plan, other);
    max = beside > max ? beside : max;
    if (!assignment_swap_is_rarer(plan, a, b, max + 1) ||
        !assignment_swap_is_rarer(plan, b, a, max + 1))
        return false;
    assignment_swap(plan, a, b);
    return true;
}

static uint64_t balance_round(const struct balance *balance, uint32_t round)
{
    const struct assignment_plan *plan = balance->plan;
    uint32_t words[ASSIGNMENT_WORDS];
    uint64_t swaps = 0;
    for (uint32_t exam = 0; exam < plan->exam_count; exam++) {
        const uint32_t *begin = &balance->begins[plan->exams[exam].category];
        uint64_t count = begin[1] - begin[0];
        /* An exam whose readers already cancel out needs no swap. */
        bool is_done = sums_of(plan, balance->severities, exam, NONE, NONE) == 0;
        if (is_done)
            continue;
        assignment_keyed_words(plan, plan->exams[exam].handle, round, 0, words);
        for (uint32_t i = 0; i < TRIES && !is_done; i++) {
            /* Each try takes two random words. The first, scaled to `count`, picks an exam of the same category, and
             * the second picks the two readers. */
            uint32_t other = balance->order[begin[0] + (uint32_t)(words[2 * i] * count >> 32)];
            is_done =
                plan->exams[other].demand > 0 && try_swap(balance, exam, other, words[2 * i + 1]);
        }
        swaps += is_done;
    }
    return swaps;
}

uint64_t assignment_balance(struct assignment_plan *plan, const int32_t *severities)
{
    struct balance balance = {.plan = plan, .severities = severities};
    uint64_t swaps = 0, more = 1;
    balance.order = calloc((size_t)plan->exam_count + 1, sizeof *balance.order);
    WF_ASSERT(balance.order);
    assignment_sort_by_category(plan, balance.order, balance.begins);
    for (uint32_t round = 1; round <= ROUNDS && more > 0; round++) {
        more = balance_round(&balance, ASSIGNMENT_PAIR_ROUNDS + round);
        swaps += more;
    }
    free(balance.order);
    return swaps;
}

double assignment_lottery(const struct assignment_plan *plan, const int32_t *severities)
{
    uint64_t sums = 0, pairs = 0;
    for (uint32_t exam = 0; exam < plan->exam_count; exam++) {
        uint64_t readers = 0;
        for (uint32_t i = 0; i < plan->exams[exam].demand; i++)
            readers += assignment_readers(plan, exam)[i] != NONE;
        pairs += readers > 0 ? readers * (readers - 1) / 2 : 0;
        sums += sums_of(plan, severities, exam, NONE, NONE);
    }
    return pairs ? (double)sums / (double)pairs / 100 : 0;
}
