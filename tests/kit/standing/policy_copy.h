/* policy_copy.h - for tests that copy a policy book for each case: nearly all of its megabytes are unused. */
#ifndef TESTS_POLICY_COPY_H
#define TESTS_POLICY_COPY_H

#include "wf_policy.h"

#include <stddef.h>
#include <string.h>

static inline void policy_copy(struct wf_policy_book *to, const struct wf_policy_book *from)
{
    memcpy(to, from, offsetof(struct wf_policy_book, associations));
    for (int32_t i = 0; i < from->count; i++) {
        const struct wf_association *one = &from->associations[i];
        size_t editions = (size_t)one->edition_count * sizeof one->editions[0];
        memcpy(&to->associations[i], one, offsetof(struct wf_association, editions) + editions);
        to->associations[i].fees = one->fees;
        to->zones[i] = from->zones[i];
    }
}

#endif
