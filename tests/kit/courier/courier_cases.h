/* courier_cases.h - reads a column of the courier's .cases files: a word, then named numbers, as in
 * "failed attempt 6 outcome 101". */
#ifndef COURIER_CASES_H
#define COURIER_CASES_H

#include "case_table.h"

#include <stdint.h>

/* Which of the names the column begins with; "set-on" matches "SET_ON". */
unsigned courier_case_word(const char *column, const char *const *names, unsigned count);
uint32_t courier_case_number(const char *column, const char *name, uint32_t otherwise);
/* Fails unless each event has a case in each state. */
void courier_cases_cover(const struct case_table *table, const char *const *states,
                         unsigned state_count, const char *const *events, unsigned event_count);

#endif
