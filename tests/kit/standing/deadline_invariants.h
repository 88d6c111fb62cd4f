/* What standing_deadline.h says always holds, for tests to check after each step. */
#ifndef DEADLINE_INVARIANTS_H
#define DEADLINE_INVARIANTS_H

#include "standing_core.h"

#include <check.h>

static inline void check_deadline_invariants(const struct standing *standing)
{
    const struct standing_deadline *all[] = {&standing->cycle.deadline, &standing->last.deadline,
                                             &standing->aside.last.deadline};
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        const struct standing_deadline *one = all[i];
        if (one->extended_until == 0 && (one->extended_late || one->undo.is_possible))
            ck_abort_msg("deadline %zu has no extension, but is late or can be undone", i);
        if (one->undo.extended_until == 0 && one->undo.extended_late)
            ck_abort_msg("an Undo would make deadline %zu late without an extension", i);
    }
}

#endif
