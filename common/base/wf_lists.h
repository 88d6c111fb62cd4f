/* wf_lists.h - loops over an array in a struct that also holds its count, and questions about it.  Pure.
 *
 * The struct's header names the count: `#define COUNT_OF_payments payment_count`.  `one` names the pointer to each entry,
 * which `test` may use: ANY(one, payments, standing, one->is_notice_unsent). */
#ifndef WF_LISTS_H
#define WF_LISTS_H

#include <stdint.h>
#include <string.h>

/* clang-format off */
#define FOR_EACH(one, list, owner)                                                                 \
    for (typeof(&(owner)->list[0]) one = (owner)->list; one < (owner)->list + (owner)->COUNT_OF_##list; one++)
#define INDEX_OF(one, list, owner) ((int32_t)((one) - (owner)->list))

/* The first entry that passes the test, or NULL. */
#define FIRST(one, list, owner, test) __extension__({                                              \
    typeof(&(owner)->list[0]) one##_found = NULL;                                              \
    FOR_EACH(one, list, owner) if (test) { one##_found = one; break; }                             \
    one##_found; })
#define ANY(one, list, owner, test) (FIRST(one, list, owner, test) != NULL)
#define WITH_ID(list, owner, its_id) FIRST(entry, list, owner, strcmp(entry->id, its_id) == 0)

/* Removes an entry, and keeps the order of the others. */
#define DROP(one, list, owner) wf_drop(one, (owner)->list + --(owner)->COUNT_OF_##list, sizeof (owner)->list[0])
/* clang-format on */

static inline int64_t wf_max(int64_t a, int64_t b)
{
    return a > b ? a : b;
}

/* The earlier of two dates or times, where 0 stands for none. */
static inline int64_t wf_earlier(int64_t a, int64_t b)
{
    return a == 0 || (b != 0 && b < a) ? b : a;
}

static inline void wf_drop(void *one, void *last, size_t size)
{
    memmove(one, (char *)one + size, (size_t)((char *)last - (char *)one));
    memset(last, 0, size);
}

#endif
